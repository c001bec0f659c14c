//! A macro for enums whose variants have stable text names, for use in scenario files, share links and command-line
//! options.

/// Declares an enum together with a table: each variant is followed by a row with its name and any other static data.
///
/// A variant without a row does not compile, and `ALL` is generated, so there is no second list to keep up to date.
#[doc(hidden)]
#[macro_export]
macro_rules! named_enum {
    (
        $(#[$about:meta])*
        pub enum $Enum:ident: $Row:ident {
            $( $(#[$doc:meta])* $Variant:ident = $row:expr, )+
        }
    ) => {
        $(#[$about])*
        pub enum $Enum {
            $( $(#[$doc])* $Variant, )+
        }

        impl $Enum {
            /// All variants, in declaration order.
            pub const ALL: [$Enum; [$($Enum::$Variant),+].len()] = [$($Enum::$Variant),+];

            // Inlined, so that a binary contains only the columns of the table that it uses.
            #[inline(always)]
            const fn row(self) -> $Row {
                match self {
                    $( $Enum::$Variant => $row, )+
                }
            }

            /// Returns the name that is used in files and on the command line.
            pub fn name(self) -> &'static str {
                self.row().name
            }

            /// Returns the variant with this name, if there is one.
            pub fn named(name: &str) -> Option<Self> {
                Self::ALL.into_iter().find(|known| known.name() == name)
            }
        }
    };
}

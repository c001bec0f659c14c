//! Enums whose variants have names in files, links and commands.

/// Declares an enum as one table: beside each variant stands its row, with its name and whatever else
/// is said about it.
///
/// A variant without a row does not compile, and `ALL` cannot lack one, so that there is no second
/// list to forget.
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
            /// All of them, in the order of their table.
            pub const ALL: [$Enum; [$($Enum::$Variant),+].len()] = [$($Enum::$Variant),+];

            // Inlined, so that a program has only those texts of the table that it asks for.
            #[inline(always)]
            const fn row(self) -> $Row {
                match self {
                    $( $Enum::$Variant => $row, )+
                }
            }

            /// The name in files and on the command line.
            pub fn name(self) -> &'static str {
                self.row().name
            }

            /// The one with this name, if there is one.
            pub fn named(name: &str) -> Option<Self> {
                Self::ALL.into_iter().find(|known| known.name() == name)
            }
        }
    };
}

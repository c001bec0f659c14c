//! The current thread's translations.
//!
//! The crate `paxos-locales` compiles a `.po` file to these lines:
//! 1. the language tag;
//! 2. a digit for each count below 200, which is its plural form; a larger count takes that of `100 + count % 100`;
//! 3. the [`key`] of each message, as seven hexadecimal digits;
//! 4. a line for each message, with tabs between its plural forms.
//!
//! Several catalogs of one language may follow each other.

use std::cell::RefCell;

#[derive(Default)]
struct Catalog {
    text: &'static str,
    language: &'static str,
    plural_forms: &'static [u8],
    /// Sorted by key.
    entries: Vec<(u32, &'static str)>,
}

thread_local! {
    /// Every catalog that this thread has used, with the current one last. Their texts are never freed.
    static CATALOGS: RefCell<Vec<Catalog>> = const { RefCell::new(Vec::new()) };
}

/// Returns the key of a message: 28 bits of its FNV-1a hash. `www/i18n.js` computes the same.
pub fn key(source: &str) -> u32 {
    let add = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    source.bytes().fold(0x811c_9dc5, add) >> 4
}

/// Makes a compiled catalog the current one. An empty text selects English.
pub fn set_catalog(text: &str) {
    CATALOGS.with_borrow_mut(|all| {
        let catalog = match all.iter().position(|it| it.text == text) {
            Some(index) => all.remove(index),
            None => parse(String::from(text).leak()),
        };
        all.push(catalog);
    });
}

fn parse(text: &'static str) -> Catalog {
    let mut catalog = Catalog {
        text,
        ..Catalog::default()
    };
    let mut lines = text.lines();
    while let [Some(language), Some(forms), Some(mut keys)] =
        [lines.next(), lines.next(), lines.next()]
    {
        (catalog.language, catalog.plural_forms) = (language, forms.as_bytes());
        while let Some((key, rest)) = keys.split_at_checked(7) {
            if let (Ok(key), Some(line)) = (u32::from_str_radix(key, 16), lines.next()) {
                catalog.entries.push((key, line));
            }
            keys = rest;
        }
    }
    // Of two translations of a message, the later catalog's comes first, and is the one that is found.
    catalog.entries.reverse();
    catalog
        .entries
        .sort_by_cached_key(|&(key, _)| u64::from(key));
    catalog
}

impl Catalog {
    fn place(&self, key: u32) -> usize {
        self.entries.partition_point(|it| it.0 < key)
    }
}

/// Returns the tag of the current language, such as `zh`.
pub fn language() -> &'static str {
    let language = CATALOGS.with_borrow(|all| all.last().map(|it| it.language));
    language.filter(|it| !it.is_empty()).unwrap_or("en")
}

fn find(source: &str, count: usize) -> Option<&'static str> {
    CATALOGS.with_borrow(|all| {
        let catalog = all.last().filter(|it| !it.entries.is_empty())?;
        let key = key(source);
        let (_, forms) = catalog
            .entries
            .get(catalog.place(key))
            .filter(|it| it.0 == key)?;
        let form = catalog.plural_forms.get(count.min(100 + count % 100))?;
        // A message without a plural has only the first form.
        forms
            .split('\t')
            .take(usize::from(form.wrapping_sub(b'0')) + 1)
            .last()
    })
}

/// Returns the translation of a message in the plural form for `count`, or else its English text.
pub(super) fn template(source: &'static str, count: usize) -> &'static str {
    find(source, count).unwrap_or_else(|| {
        let text = source.split_once('\u{4}').map_or(source, |it| it.1);
        text.split_once('\0')
            .map_or(text, |(one, other)| if count == 1 { one } else { other })
    })
}

/// Translates a message without placeholders.
#[inline(never)]
pub fn translate(source: &'static str) -> &'static str {
    template(source, 1)
}

/// Translates a text from a data file, if the catalog has it under this context.
pub fn translate_in<'a>(context: &str, text: &'a str) -> &'a str {
    find(&[context, "\u{4}", text].concat(), 1).unwrap_or(text)
}

/// Translates a marked text that a link or file has stored in English.
pub fn translate_stored(text: &str) -> &str {
    find(text, 1).unwrap_or(text)
}

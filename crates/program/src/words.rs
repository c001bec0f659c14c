//! Lists and counts in sentences.

/// Such as "1 crash" or "2 crashes".
pub fn count(number: u64, one: &str, several: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { several })
}

/// Such as "a, b and c".
pub fn list(items: &[impl AsRef<str>]) -> String {
    let items = Vec::from_iter(items.iter().map(AsRef::as_ref));
    match items.split_last() {
        Some((last, [])) => (*last).into(),
        Some((last, others)) => format!("{} and {last}", others.join(", ")),
        None => String::new(),
    }
}

/// A command with the id that the program sees, as `harness/show.js` writes it.
pub fn command(id: i64, text: &str) -> String {
    format!("<#{id} {}>", without_number(text))
}

/// A command without the number that tells it from an equal one.
pub fn without_number(text: &str) -> &str {
    text.split('#').next().unwrap_or(text).trim()
}

/// The most characters of a value in a sentence.
pub const SHOWN: usize = 120;

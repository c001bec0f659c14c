//! Formats counts, lists and client commands for the texts that users read.

/// Formats a count, as in “1 crash” or “2 crashes”.
pub fn count(number: u64, one: &str, several: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { several })
}

/// Formats a list, as in “a, b and c”.
pub fn list(items: &[impl AsRef<str>]) -> String {
    let items = Vec::from_iter(items.iter().map(AsRef::as_ref));
    match items.split_last() {
        Some((last, [])) => (*last).into(),
        Some((last, others)) => format!("{} and {last}", others.join(", ")),
        None => String::new(),
    }
}

/// Formats a command with its id, as `harness/show.js` does: `<#3 set x 1>`.
pub fn command(id: i64, text: &str) -> String {
    format!("<#{id} {}>", without_number(text))
}

/// Strips the `#n` suffix that distinguishes otherwise equal commands.
pub fn without_number(text: &str) -> &str {
    text.split('#').next().unwrap_or(text).trim()
}

/// The maximum length of a value in a sentence, in characters.
pub const MAX_SHOWN: usize = 120;

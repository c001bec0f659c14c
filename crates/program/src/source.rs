//! Removes what surrounds a pasted program's code, such as Markdown fences, without changing its line numbers.

/// The maximum size of a program, in bytes.
pub const LIMIT: usize = 64_000;

/// Returns the code without a byte order mark, carriage returns, a `#!` line or Markdown fences.
pub fn clean(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}');
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let is_fence = |line: &str| ["```", "~~~"].iter().any(|it| line.trim().starts_with(it));
    if is_fence(text.trim_start()) {
        // Blank the fences, and every line outside them.
        let mut is_code = false;
        let lines = text.split('\n').map(|line| {
            is_code ^= is_fence(line);
            if is_code && !is_fence(line) { line } else { "" }
        });
        return Vec::from_iter(lines).join("\n");
    }
    match text.strip_prefix("#!") {
        Some(rest) => format!("//{rest}"),
        None => text,
    }
}

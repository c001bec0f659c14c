//! Writes to standard output and standard error, with colors.
//!
//! Names, values and file contents are untrusted and could contain terminal escape sequences, so all text that reaches
//! a terminal goes through [`escaped`].

use std::fmt::{Display, Write as _};
use std::io::{self, BufWriter, ErrorKind, IsTerminal as _, Write};

use anstream::stream::RawStream;
use anstream::{AutoStream, ColorChoice};
use anstyle::{AnsiColor, Style};
use serde::Serialize;

use super::status::Status;

/// Unstyled text.
pub const PLAIN: Style = Style::new();
/// Success, such as a chosen value.
pub const GOOD: Style = AnsiColor::Green.on_default().bold();
/// A violation or an error.
pub const BAD: Style = AnsiColor::Red.on_default().bold();
/// A fault or an inconclusive result.
pub const WARNING: Style = AnsiColor::Yellow.on_default();
/// Secondary text, such as a timestamp.
pub const ASIDE: Style = Style::new().dimmed();

/// The line prefixes that are colored, with their styles.
const OUTCOMES: [(&str, Style); 10] = [
    // The first match wins, so this must precede the next entry.
    ("chosen: nothing", WARNING),
    ("chosen: ", GOOD),
    ("violated: ", BAD),
    ("missed: ", BAD),
    ("as expected: ", GOOD),
    ("holds: ", GOOD),
    ("conforms: ", GOOD),
    ("undecided: ", WARNING),
    ("incomplete: ", WARNING),
    ("paxos: ", BAD),
];

/// Returns whether a character controls the terminal or the layout instead of being visible: a control character
/// (including U+009B, which starts an escape sequence), a line separator, or a bidirectional control.
fn is_control_character(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Escapes every control character in the form `\u009b`. That is also JSON's syntax, so a line of JSON keeps its
/// meaning. Balanced bidirectional isolates are left in place, because the descriptions of events put them around names
/// and values, to contain right-to-left text.
pub fn escaped(line: &str) -> String {
    // An unbalanced isolate would affect the text after this line, so such a line has all its isolates escaped.
    let is_balanced = has_balanced_isolates(line);
    let mut shown = String::with_capacity(line.len());
    for c in line.chars() {
        if is_control_character(c) && !(is_balanced && matches!(c, '\u{2068}' | '\u{2069}')) {
            // All these characters are below U+10000, so four digits suffice. Writing to a `String` cannot fail.
            let _ = write!(shown, "\\u{:04x}", u32::from(c));
        } else {
            shown.push(c);
        }
    }
    shown
}

/// Returns whether the isolates U+2068 and U+2069 are balanced.
fn has_balanced_isolates(line: &str) -> bool {
    let mut open = 0_usize;
    for c in line.chars() {
        match c {
            '\u{2068}' => open += 1,
            '\u{2069}' if open == 0 => return false,
            '\u{2069}' => open -= 1,
            _ => {}
        }
    }
    open == 0
}

/// A line-oriented writer for standard output or standard error.
pub struct Output<W: Write> {
    out: W,
    is_colored: bool,
    /// Whether the reader has closed the pipe, as in `paxos run hello | head`. The command still runs to its end, to
    /// compute the exit status.
    closed: bool,
}

/// Returns a buffered writer for standard output.
pub fn output() -> Output<impl Write> {
    let is_colored = AutoStream::choice(&io::stdout()) != ColorChoice::Never;
    Output::new(BufWriter::new(stream(io::stdout(), is_colored)), is_colored)
}

/// Returns a writer for standard error.
pub fn errors() -> Output<impl Write> {
    let is_colored = AutoStream::choice(&io::stderr()) != ColorChoice::Never;
    Output::new(stream(io::stderr(), is_colored), is_colored)
}

/// Wraps a stream so that colors also work in old Windows consoles. Elsewhere this changes nothing.
fn stream<S: RawStream>(out: S, is_colored: bool) -> AutoStream<S> {
    match is_colored {
        true => AutoStream::always(out),
        // No color codes are written in this case, so choose the mode that passes text through without looking for
        // codes to strip.
        false => AutoStream::always_ansi(out),
    }
}

impl<W: Write> Output<W> {
    fn new(out: W, is_colored: bool) -> Self {
        Self {
            out,
            is_colored,
            closed: false,
        }
    }

    /// Writes one line from styled pieces.
    pub fn pieces(&mut self, pieces: &[(Style, &str)]) -> Result<(), String> {
        let mut line = String::new();
        for (style, text) in pieces {
            match self.is_colored && *style != PLAIN {
                true => line += &format!("{style}{}{style:#}", escaped(text)),
                false => line += &escaped(text),
            }
        }
        line.push('\n');
        self.write(line.as_bytes())
    }

    /// Writes one line. A prefix in [`OUTCOMES`] is colored.
    pub fn line(&mut self, text: impl Display) -> Result<(), String> {
        let text = text.to_string();
        let outcome = OUTCOMES.iter().find(|(begin, _)| text.starts_with(begin));
        // Only the prefix is colored, not the user's text after it.
        let (style, word) =
            outcome.map_or((PLAIN, ""), |(begin, style)| (*style, begin.trim_end()));
        self.pieces(&[(style, word), (PLAIN, &text[word.len()..])])
    }

    /// Writes each line of a text.
    pub fn text(&mut self, text: &str) -> Result<(), String> {
        text.lines().try_for_each(|line| self.line(line))
    }

    /// Writes a value as one line of JSON.
    pub fn json(&mut self, value: &impl Serialize) -> Result<(), String> {
        let line = serde_json::to_string(value).map_err(|error| error.to_string())?;
        self.write((escaped(&line) + "\n").as_bytes())
    }

    fn write(&mut self, bytes: &[u8]) -> Result<(), String> {
        let written = match self.closed {
            true => Ok(()),
            false => self.out.write_all(bytes),
        };
        self.unless_closed(written)
    }

    /// Flushes the output.
    pub fn end(mut self) -> Result<(), String> {
        let arrived = match self.closed {
            true => Ok(()),
            false => self.out.flush(),
        };
        self.unless_closed(arrived)
    }

    /// Turns a failed write into an error message, or sets `closed` if the reader has closed the pipe.
    fn unless_closed(&mut self, done: io::Result<()>) -> Result<(), String> {
        match done {
            // A reader such as `head` has closed the pipe. That is not an error, and the exit status is still computed.
            Err(error) if error.kind() == ErrorKind::BrokenPipe => self.closed = true,
            Err(error) => return Err(format!("cannot write the output: {error}")),
            Ok(()) => {}
        }
        Ok(())
    }
}

/// Prints a text to standard output.
pub fn print(text: &str) -> Result<Status, String> {
    let mut screen = output();
    screen.text(text)?;
    screen.end()?;
    Ok(Status::AsExpected)
}

/// Prints a file's contents byte for byte, except to a terminal, where control characters are escaped.
pub fn print_file(text: &str) -> Result<Status, String> {
    if io::stdout().is_terminal() {
        return print(text);
    }
    // Bypass `AutoStream`, which could alter escape sequences.
    let mut screen = Output::new(io::stdout(), false);
    screen.write(text.as_bytes())?;
    screen.end()?;
    Ok(Status::AsExpected)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(is_colored: bool, print: impl Fn(&mut Output<&mut Vec<u8>>)) -> String {
        let mut bytes = Vec::new();
        print(&mut Output::new(&mut bytes, is_colored));
        String::from_utf8(bytes).unwrap()
    }

    #[test]
    fn control_characters_are_escaped() {
        for code in (0..=0x20ff).filter(|&code| code != 0x0a) {
            let c = char::from_u32(code).unwrap();
            let line = escaped(&format!("a{c}b"));
            match is_control_character(c) {
                true => assert_eq!(line, format!("a\\u{code:04x}b")),
                false => assert_eq!(line, format!("a{c}b")),
            }
        }
        for order in
            "\0\t\r\u{1b}\u{7f}\u{80}\u{9b}\u{9f}\u{61c}\u{200e}\u{2028}\u{202e}\u{2066}".chars()
        {
            assert!(is_control_character(order), "{order:?}");
        }
        for text in ["Hello", "żółw 🐢", "שלום", "👩\u{200d}🚀", "a\u{a0}b"] {
            assert_eq!(escaped(text), text);
        }
    }

    #[test]
    fn only_balanced_bidi_isolates_are_preserved() {
        assert_eq!(escaped("“\u{2068}שלום\u{2069}”"), "“\u{2068}שלום\u{2069}”");
        assert_eq!(escaped("a\u{2068}b"), "a\\u2068b");
        assert_eq!(escaped("a\u{2069}\u{2068}b"), "a\\u2069\\u2068b");
    }

    #[test]
    fn escaping_preserves_the_meaning_of_json() {
        let value = serde_json::json!({"a\u{9b}": "\u{1b}[31m\u{9b}31m\u{202e}\u{7f}\n\"\\ż"});
        let line = shown(true, |screen| screen.json(&value).unwrap());
        assert!(!line.trim_end().contains(is_control_character), "{line:?}");
        assert_eq!(
            serde_json::from_str::<serde_json::Value>(&line).unwrap(),
            value
        );
    }

    #[test]
    fn escape_sequences_in_the_text_do_not_reach_the_terminal() {
        let print =
            |screen: &mut Output<&mut Vec<u8>>| screen.text("chosen: \u{1b}[2J\n  at 5\n").unwrap();
        assert_eq!(shown(false, print), "chosen: \\u001b[2J\n  at 5\n");
        let colored = shown(true, print);
        assert_eq!(
            colored,
            format!("{GOOD}chosen:{GOOD:#} \\u001b[2J\n  at 5\n")
        );
    }
}

//! What is printed. Names, values, file names and what a file says are text that somebody else may
//! have written, so nothing reaches the screen but through [`escaped`].

use std::fmt::{Display, Write as _};
use std::io::{self, BufWriter, ErrorKind, IsTerminal as _, Write};

use anstream::stream::RawStream;
use anstream::{AutoStream, ColorChoice};
use anstyle::{AnsiColor, Style};
use serde::Serialize;

use super::status::Status;

/// No style at all.
pub const PLAIN: Style = Style::new();
/// What is good to see.
pub const GOOD: Style = AnsiColor::Green.on_default().bold();
/// What failed.
pub const BAD: Style = AnsiColor::Red.on_default().bold();
/// What went wrong without being a failure.
pub const WARNING: Style = AnsiColor::Yellow.on_default();
/// What stands beside the matter.
pub const ASIDE: Style = Style::new().dimmed();

/// Lines that begin like this are the outcome, and are coloured like it.
const OUTCOMES: [(&str, Style); 10] = [
    // Before the next one, which fits too: the first that fits counts.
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

/// Whether a character is an order to the terminal, or to whoever lays out the line, rather than
/// something to be seen: control characters (U+009B begins an order as ESC [ does), new lines of
/// other kinds, and what turns the direction of writing.
fn is_order(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// A line with every such character as `\u009b`, which is also how JSON writes it: what is JSON
/// stays the same JSON. What keeps text from right to left apart from its surroundings stays, if it
/// is closed on the line; sentences put it around names and values.
pub fn escaped(line: &str) -> String {
    // Isolates keep text apart that runs from right to left. One that is not closed would reach
    // beyond its line.
    let apart = is_closed(line);
    let mut shown = String::with_capacity(line.len());
    for c in line.chars() {
        if is_order(c) && !(apart && matches!(c, '\u{2068}' | '\u{2069}')) {
            // Every one of them is below U+10000, and a String can always be written to.
            let _ = write!(shown, "\\u{:04x}", u32::from(c));
        } else {
            shown.push(c);
        }
    }
    shown
}

/// Whether each U+2068 is closed by a U+2069 after it, and none of these closes nothing.
fn is_closed(line: &str) -> bool {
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

/// Standard output or standard error, line by line.
pub struct Screen<W: Write> {
    out: W,
    coloured: bool,
    /// Whether whoever reads has seen enough, as in `paxos run hello | head`. What would have come
    /// out is still worked out: it is the exit status.
    closed: bool,
}

/// Standard output.
pub fn output() -> Screen<impl Write> {
    let coloured = AutoStream::choice(&io::stdout()) != ColorChoice::Never;
    Screen::new(BufWriter::new(stream(io::stdout(), coloured)), coloured)
}

/// Standard error.
pub fn errors() -> Screen<impl Write> {
    let coloured = AutoStream::choice(&io::stderr()) != ColorChoice::Never;
    Screen::new(stream(io::stderr(), coloured), coloured)
}

/// Old consoles of Windows need to be told that colours come; anywhere else this does nothing.
fn stream<S: RawStream>(out: S, coloured: bool) -> AutoStream<S> {
    match coloured {
        true => AutoStream::always(out),
        // Nothing has been coloured, so there is nothing to take out on the way.
        false => AutoStream::always_ansi(out),
    }
}

impl<W: Write> Screen<W> {
    fn new(out: W, coloured: bool) -> Self {
        Self {
            out,
            coloured,
            closed: false,
        }
    }

    /// One line in pieces, each in its style.
    pub fn pieces(&mut self, pieces: &[(Style, &str)]) -> Result<(), String> {
        let mut line = String::new();
        for (style, text) in pieces {
            match self.coloured && *style != PLAIN {
                true => line += &format!("{style}{}{style:#}", escaped(text)),
                false => line += &escaped(text),
            }
        }
        line.push('\n');
        self.write(line.as_bytes())
    }

    /// One line; if it is an outcome, its first word is coloured.
    pub fn line(&mut self, text: impl Display) -> Result<(), String> {
        let text = text.to_string();
        let outcome = OUTCOMES.iter().find(|(begin, _)| text.starts_with(begin));
        // Only the word that says how it went has a colour, not what users have typed behind it.
        let (style, word) =
            outcome.map_or((PLAIN, ""), |(begin, style)| (*style, begin.trim_end()));
        self.pieces(&[(style, word), (PLAIN, &text[word.len()..])])
    }

    /// All lines of a text.
    pub fn text(&mut self, text: &str) -> Result<(), String> {
        text.lines().try_for_each(|line| self.line(line))
    }

    /// One line of JSON.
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

    /// Has everything arrive.
    pub fn end(mut self) -> Result<(), String> {
        let arrived = match self.closed {
            true => Ok(()),
            false => self.out.flush(),
        };
        self.unless_closed(arrived)
    }

    fn unless_closed(&mut self, done: io::Result<()>) -> Result<(), String> {
        match done {
            // Whoever reads has seen enough, as `head` does. That is no mistake, and the exit status
            // still counts.
            Err(error) if error.kind() == ErrorKind::BrokenPipe => self.closed = true,
            Err(error) => return Err(format!("cannot write the output: {error}")),
            Ok(()) => {}
        }
        Ok(())
    }
}

/// Prints a text that was asked for.
pub fn print(text: &str) -> Result<Status, String> {
    let mut screen = output();
    screen.text(text)?;
    screen.end()?;
    Ok(Status::AsExpected)
}

/// Prints what is for a file or another program, byte for byte; but a terminal obeys no file.
pub fn print_file(text: &str) -> Result<Status, String> {
    // To a file or another program the bytes go as they are; only a terminal would take them for
    // commands.
    if io::stdout().is_terminal() {
        return print(text);
    }
    // Past all that looks for colours: a file goes out byte for byte.
    let mut screen = Screen::new(io::stdout(), false);
    screen.write(text.as_bytes())?;
    screen.end()?;
    Ok(Status::AsExpected)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(coloured: bool, print: impl Fn(&mut Screen<&mut Vec<u8>>)) -> String {
        let mut bytes = Vec::new();
        print(&mut Screen::new(&mut bytes, coloured));
        String::from_utf8(bytes).unwrap()
    }

    #[test]
    fn no_character_that_a_terminal_obeys_is_printed() {
        for code in (0..=0x20ff).filter(|&code| code != 0x0a) {
            let c = char::from_u32(code).unwrap();
            let line = escaped(&format!("a{c}b"));
            match is_order(c) {
                true => assert_eq!(line, format!("a\\u{code:04x}b")),
                false => assert_eq!(line, format!("a{c}b")),
            }
        }
        for order in
            "\0\t\r\u{1b}\u{7f}\u{80}\u{9b}\u{9f}\u{61c}\u{200e}\u{2028}\u{202e}\u{2066}".chars()
        {
            assert!(is_order(order), "{order:?}");
        }
        for text in ["Hello", "żółw 🐢", "שלום", "👩\u{200d}🚀", "a\u{a0}b"] {
            assert_eq!(escaped(text), text);
        }
    }

    #[test]
    fn text_from_right_to_left_is_kept_apart_if_what_does_it_is_closed() {
        assert_eq!(escaped("“\u{2068}שלום\u{2069}”"), "“\u{2068}שלום\u{2069}”");
        assert_eq!(escaped("a\u{2068}b"), "a\\u2068b");
        assert_eq!(escaped("a\u{2069}\u{2068}b"), "a\\u2069\\u2068b");
    }

    #[test]
    fn json_says_the_same_after_it() {
        let value = serde_json::json!({"a\u{9b}": "\u{1b}[31m\u{9b}31m\u{202e}\u{7f}\n\"\\ż"});
        let line = shown(true, |screen| screen.json(&value).unwrap());
        assert!(!line.trim_end().contains(is_order), "{line:?}");
        assert_eq!(
            serde_json::from_str::<serde_json::Value>(&line).unwrap(),
            value
        );
    }

    #[test]
    fn colours_are_ours_alone() {
        let print =
            |screen: &mut Screen<&mut Vec<u8>>| screen.text("chosen: \u{1b}[2J\n  at 5\n").unwrap();
        assert_eq!(shown(false, print), "chosen: \\u001b[2J\n  at 5\n");
        let coloured = shown(true, print);
        assert_eq!(
            coloured,
            format!("{GOOD}chosen:{GOOD:#} \\u001b[2J\n  at 5\n")
        );
    }
}

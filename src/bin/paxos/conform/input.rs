//! Opens a trace's files, whatever their compression and encoding.

use std::fs::File;
use std::io::{self, Cursor, ErrorKind, IsTerminal as _, Read, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use encoding_rs::{UTF_16BE, UTF_16LE};
use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::read::MultiGzDecoder;
use paxos_playground::conform::{Log, Reader};

/// What standard input is called in the output.
pub const STDIN: &str = "<stdin>";

/// Reads the files in order.
pub fn read(mut reader: Reader, sources: &[PathBuf]) -> Result<Log, String> {
    let mut progress = Progress::new();
    let mut chunk = vec![0; 1 << 16];
    for source in sources {
        let name = if source == Path::new("-") {
            STDIN.into()
        } else {
            source.to_string_lossy()
        };
        reader.file(&name).map_err(|why| why.to_string())?;
        let mut input = open(source).map_err(|why| format!("{name}: {why}"))?;
        loop {
            match input.read(&mut chunk) {
                Ok(0) => break,
                Ok(length) => reader
                    .bytes(&chunk[..length])
                    .map_err(|why| why.to_string())?,
                Err(why) if why.kind() == ErrorKind::Interrupted => {}
                Err(why) if why.kind() == ErrorKind::UnexpectedEof => {
                    return Err(format!("{name}: the gzip file is cut off"));
                }
                Err(why) => return Err(format!("{name}: {why}")),
            }
            progress.show(reader.lines());
        }
    }
    reader.finish_files().map_err(|why| why.to_string())
}

/// Returns a file's text as UTF-8.
pub fn open(source: &Path) -> io::Result<Box<dyn Read>> {
    let raw: Box<dyn Read> = match source == Path::new("-") {
        true => Box::new(io::stdin()),
        false => Box::new(File::open(source)?),
    };
    let (start, input) = match peek(raw)? {
        (start, raw) if start == [0x1f, 0x8b] => peek(Box::new(MultiGzDecoder::new(raw)))?,
        plain => plain,
    };
    // Without a byte order mark, the zero half of an ASCII character gives UTF-16 away.
    let encoding = match start[..] {
        [0xff, 0xfe] | [1..=255, 0] => UTF_16LE,
        [0xfe, 0xff] | [0, 1..=255] => UTF_16BE,
        _ => return Ok(input),
    };
    Ok(Box::new(
        DecodeReaderBytesBuilder::new()
            .encoding(Some(encoding))
            .build(input),
    ))
}

/// Returns the first two bytes, and the whole input.
fn peek(mut input: Box<dyn Read>) -> io::Result<(Vec<u8>, Box<dyn Read>)> {
    let mut start = Vec::new();
    input.by_ref().take(2).read_to_end(&mut start)?;
    Ok((start.clone(), Box::new(Cursor::new(start).chain(input))))
}

/// Shows on a terminal how many lines of a long trace are read.
struct Progress {
    shown: Instant,
    is_terminal: bool,
    is_visible: bool,
}

impl Progress {
    fn new() -> Self {
        Self {
            shown: Instant::now(),
            is_terminal: io::stderr().is_terminal(),
            is_visible: false,
        }
    }

    fn show(&mut self, lines: u32) {
        if self.is_terminal && self.shown.elapsed() > Duration::from_millis(500) {
            (self.shown, self.is_visible) = (Instant::now(), true);
            let _ = write!(io::stderr(), "\r{lines} lines\x1b[K");
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if self.is_visible {
            let _ = write!(io::stderr(), "\r\x1b[K");
        }
    }
}

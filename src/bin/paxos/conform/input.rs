//! Reads the files of a trace for `paxos conform`. A [`Log`] is the parsed trace.

use std::io::{self, ErrorKind, IsTerminal as _, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use paxos_playground::conform::{Log, Reader};

use crate::file::{open, read_error};

/// The file name of standard input in the output.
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
        let mut input = open(source).map_err(|why| format!("{name}: {}", read_error(&why)))?;
        loop {
            match input.read(&mut chunk) {
                Ok(0) => break,
                Ok(length) => reader
                    .bytes(&chunk[..length])
                    .map_err(|why| why.to_string())?,
                Err(why) if why.kind() == ErrorKind::Interrupted => {}
                Err(why) => return Err(format!("{name}: {}", read_error(&why))),
            }
            progress.show(reader.lines());
        }
    }
    reader.finish_files().map_err(|why| why.to_string())
}

/// Shows on a terminal how many lines of a long trace have been read.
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

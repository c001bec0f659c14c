//! Records the files of a trace and what the reader skipped in them. Lines are numbered across all files, and this
//! module maps those numbers back to a file and a position.

use crate::base::shorten;

/// The largest number of names of ignored fields or skipped steps that are remembered.
const MAX_NAMES: usize = 8;

/// One of a trace's files.
#[derive(Debug)]
pub struct File {
    pub name: Option<String>,
    /// How many lines the earlier files have.
    pub offset: u32,
    /// The unit of positions in the file: `line`, `state`, or `item` of a JSON array on one line.
    pub unit: &'static str,
}

/// A line of a file.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Location<'a> {
    pub file: Option<&'a str>,
    pub unit: &'static str,
    pub line: u32,
}

/// The files of a trace, and a record of the input that did not become a step.
#[derive(Debug)]
pub struct Source {
    pub files: Vec<File>,
    /// How many unrelated lines were skipped.
    pub unrelated: usize,
    /// How many steps were skipped as irrelevant to safety. `skipped_names` has their names.
    pub skipped: usize,
    pub skipped_names: Vec<String>,
    /// The names of the fields that were not read.
    pub ignored: Vec<String>,
    /// Lines that were cut off, and so skipped.
    pub cut: Vec<u32>,
    /// Logfmt lines at the end of a file without a line break, whose last value may be cut off.
    pub unterminated: Vec<u32>,
    /// The first line that suggests a membership change.
    pub membership: Option<u32>,
    /// Whether the trace is one text that holds a whole run, rather than one logged step per line: TLC's output, an ITF
    /// or ShiViz file, or lecture notation.
    pub is_whole_run: bool,
}

impl Default for Source {
    fn default() -> Self {
        Self {
            files: vec![File {
                name: None,
                offset: 0,
                unit: "line",
            }],
            unrelated: 0,
            skipped: 0,
            skipped_names: Vec::new(),
            ignored: Vec::new(),
            cut: Vec::new(),
            unterminated: Vec::new(),
            membership: None,
            is_whole_run: false,
        }
    }
}

impl Source {
    /// Returns the index of the file that has this line.
    pub fn file_of(&self, line: u32) -> usize {
        self.files
            .partition_point(|file| file.offset < line)
            .saturating_sub(1)
    }

    pub fn locate(&self, line: u32) -> Location<'_> {
        let File { name, offset, unit } = &self.files[self.file_of(line)];
        Location {
            file: name.as_deref(),
            unit,
            line: line - offset,
        }
    }

    /// Returns "line 3", or "a.log:3" if there are several files.
    pub fn cite(&self, line: u32) -> String {
        let Location { file, unit, line } = self.locate(line);
        match file.filter(|_| self.files.len() > 1) {
            Some(file) => format!("{file}:{line}"),
            None => format!("{unit} {line}"),
        }
    }

    pub fn set_unit(&mut self, unit: &'static str) {
        if let Some(file) = self.files.last_mut() {
            file.unit = unit;
        }
    }

    pub fn skip(&mut self, step: &str) {
        self.skipped += 1;
        remember(&mut self.skipped_names, step);
    }

    pub fn ignore(&mut self, field: &str) {
        remember(&mut self.ignored, field);
    }
}

fn remember(names: &mut Vec<String>, name: &str) {
    if names.len() < MAX_NAMES && !names.iter().any(|known| known == name) {
        let name = shorten(name, 40);
        if !names.contains(&name) {
            names.push(name);
        }
    }
}

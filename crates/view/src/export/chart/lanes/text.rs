//! Writes the lanes as plain text, and as sentences for a text alternative.

use unicode_width::UnicodeWidthStr as _;

use crate::base::t;

use super::{Column, Lanes};

/// The width at which the lanes continue in a further band, in columns of text.
const MAX_WIDTH: usize = 100;

impl Lanes {
    /// Returns the lines of the lanes. A star marks the votes of a quorum that chooses a value.
    pub fn text(&self) -> Vec<String> {
        let opening = numbers(&self.opening);
        let names = [opening.trim_start()]
            .into_iter()
            .chain(self.lanes.iter().map(|lane| &*lane.0));
        let names = padded(Vec::from_iter(names.map(String::from)));
        let (mut lines, mut band) = (Vec::new(), names.clone());
        for column in &self.columns {
            let texts = padded(self.texts(column));
            if band[1..] != names[1..] && band[0].width() + texts[0].width() > MAX_WIDTH {
                lines.append(&mut band);
                lines.push(String::new());
                band.clone_from(&names);
                band[0] = " ".repeat(names[0].width());
            }
            band.iter_mut()
                .zip(texts)
                .for_each(|(line, text)| *line += &text);
        }
        lines.append(&mut band);
        let choices = self.columns.iter().flat_map(|column| &column.choice);
        lines.extend(choices.map(|(text, ..)| format!("* {text}")));
        lines
    }

    /// Returns a column's heading, and its text in each lane.
    fn texts(&self, column: &Column) -> Vec<String> {
        let heading = column.heading.as_ref().map_or("", |it| &it.0);
        let heading = heading.to_owned() + &numbers(&column.notes);
        let cell = |lane| match column.cell(lane) {
            Some(cell) if cell.quorum.is_some() => format!("{} *", cell.text),
            Some(cell) => cell.text.clone(),
            None => String::new(),
        };
        [heading]
            .into_iter()
            .chain((0..self.lanes.len()).map(cell))
            .collect()
    }

    /// Describes each column in sentences.
    pub fn sentences(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for column in &self.columns {
            sentences.extend(column.heading.iter().map(|it| it.0.clone()));
            let cells = column.cells.iter().filter(|cell| cell.is_up.is_none());
            sentences.extend(cells.map(|cell| {
                t!(
                    "{label}: {text}",
                    label = self.lanes[cell.lane].0,
                    text = cell.text
                )
            }));
            sentences.extend(column.choice.iter().map(|it| it.0.clone()));
        }
        sentences
    }
}

fn numbers(notes: &[(usize, usize)]) -> String {
    notes
        .iter()
        .map(|(note, _)| format!(" [{}]", note + 1))
        .collect()
}

/// Pads texts to one width, with a gap after them.
fn padded(texts: Vec<String>) -> Vec<String> {
    let width = texts.iter().map(|text| text.width()).max().unwrap_or(0) + 2;
    let pad = |text: String| {
        let spaces = " ".repeat(width - text.width());
        text + &spaces
    };
    texts.into_iter().map(pad).collect()
}

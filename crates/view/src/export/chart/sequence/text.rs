//! Writes a sequence diagram as plain text, and as sentences for a text alternative.

use unicode_width::UnicodeWidthStr as _;

use crate::base::t;
use crate::export::language::comma_list;

use super::{Body, Fate, Leg, Message, Own, Remark, Sequence};

/// The least distance between two lifelines, in columns.
const SPACING: usize = 6;

impl Sequence {
    /// Returns the lines of the diagram, and its key. The labels are to the right of the lifelines.
    pub fn text(&self) -> Vec<String> {
        let (mut names, mut columns) = (String::new(), Vec::new());
        for lifeline in &self.lifelines {
            let column = columns
                .last()
                .map_or(0, |last| (last + SPACING).max(names.width() + 2));
            names += &" ".repeat(column - names.width());
            names += &lifeline.name;
            columns.push(column);
        }
        let mut blank = vec![' '; columns.last().map_or(0, |last| last + 1)];
        for (lifeline, &column) in self.lifelines.iter().zip(&columns) {
            blank[column] = if lifeline.is_up { '|' } else { ':' };
        }
        let mut lines = vec![names + &self.numbers(0)];
        for (index, row) in self.rows.iter().enumerate() {
            lines.extend(self.departures(index, &blank, &columns));
            let mut add = |cells: &[char], label: &str| {
                lines.push(format!("{}  {label}", String::from_iter(cells)));
            };
            match &row.body {
                Body::Message(message) => {
                    for legs in message.lines() {
                        add(
                            &arrows(&blank, &columns, message, &legs),
                            &message.text(&legs),
                        );
                    }
                }
                Body::Remark(text, _, kind) => add(&remark(&mut blank, &columns, kind), text),
            }
            if let Some(last) = lines.last_mut() {
                *last += &self.numbers(index + 1);
            }
        }
        let key = [
            (Fate::Lost, format!("x {}", t!("lost"))),
            (Fate::Waiting, format!("? {}", t!("not yet arrived"))),
        ];
        let key = key
            .into_iter()
            .filter(|it| self.has_leg(&|leg| leg.fate == it.0));
        let has_own = self.has_leg(&|leg| leg.from == leg.to && leg.fate == Fate::Arrived);
        lines.extend(has_own.then(|| format!("@ {}", t!("to itself"))));
        lines.extend(key.map(|it| it.1).chain(self.omissions()));
        lines
    }

    /// Returns a line for each message that is sent below this many rows, and whose arrow is below its sender's crash.
    fn departures(&self, rows: usize, blank: &[char], columns: &[usize]) -> Vec<String> {
        let mut lines = Vec::new();
        for row in &self.rows {
            let Body::Message(message) = &row.body else {
                continue;
            };
            for leg in &message.legs {
                if !leg.is_orphan || leg.late_since != Some(rows) || leg.sent < self.start {
                    continue;
                }
                let mut cells = blank.to_vec();
                cells[columns[leg.from]] = '+';
                let text = t!(
                    "{name} sends {value}",
                    name = self.lifelines[leg.from].name,
                    value = message.label
                );
                let line = format!("{}  {text}", String::from_iter(cells));
                if !lines.contains(&line) {
                    lines.push(line);
                }
            }
        }
        lines
    }

    /// Returns the numbers of the notes that follow this many rows.
    fn numbers(&self, rows: usize) -> String {
        let marks = (1..).zip(&self.marks).filter(|(_, mark)| mark.0 == rows);
        marks.map(|(number, _)| format!(" [{number}]")).collect()
    }

    /// Describes each row in a sentence.
    pub fn sentences(&self) -> Vec<String> {
        let list = |legs: &[Leg], end: fn(&Leg) -> usize| {
            let places = self.lifelines.iter().enumerate();
            let named = places.filter(|(place, _)| legs.iter().any(|leg| end(leg) == *place));
            comma_list(named.map(|(_, it)| &*it.name))
        };
        let mut sentences = Vec::new();
        for row in &self.rows {
            let message = match &row.body {
                Body::Message(message) => message,
                Body::Remark(text, ..) => {
                    sentences.push(text.clone());
                    continue;
                }
            };
            for line in message.lines() {
                for fate in [Fate::Arrived, Fate::Lost, Fate::Waiting] {
                    let legs = Vec::from_iter(line.iter().copied().filter(|leg| leg.fate == fate));
                    let (from, to) = (list(&legs, |leg| leg.from), list(&legs, |leg| leg.to));
                    let sentence =
                        || t!("{from} to {to}: {message}", message = message.text(&legs));
                    sentences.extend((!legs.is_empty()).then(sentence));
                }
            }
        }
        sentences
    }
}

impl Message {
    fn text(&self, legs: &[Leg]) -> String {
        let mut text = self.label.clone();
        for (vote, _) in &self.reports {
            text = t!("{message}, voted {vote}", message = text);
        }
        text.extend(self.remarks(legs).map(|remarks| format!(" {remarks}")));
        text
    }
}

/// Draws a line of messages. A sender is `o`, or `@` if it is a receiver too. If it has crashed, the line starts beside
/// its lifeline, with `~`.
fn arrows(blank: &[char], columns: &[usize], message: &Message, legs: &[Leg]) -> Vec<char> {
    let mut cells = blank.to_vec();
    for leg in legs {
        let (from, to) = (columns[leg.from], columns[leg.to]);
        let span = cells
            .iter_mut()
            .enumerate()
            .take(from.max(to))
            .skip(from.min(to));
        for (column, cell) in span {
            *cell = if message.is_reply && column % 2 == 1 {
                ' '
            } else {
                '-'
            };
        }
    }
    for leg in legs {
        let from = columns[leg.from];
        cells[from] = if leg.is_orphan { blank[from] } else { 'o' };
        if leg.is_orphan && leg.from != leg.to {
            cells[if leg.from < leg.to {
                from + 1
            } else {
                from - 1
            }] = '~';
        }
    }
    for leg in legs {
        let mut end = columns[leg.to];
        // The fate of a message to oneself must not hide its sender.
        if cells[end] == 'o' && leg.fate != Fate::Arrived && cells.len() > 1 {
            end = if end + 1 < cells.len() {
                end + 1
            } else {
                end - 1
            };
        }
        cells[end] = match leg.fate {
            Fate::Lost => 'x',
            Fate::Waiting => '?',
            Fate::Arrived if legs.iter().any(|it| it.from == leg.to) => '@',
            Fate::Arrived if leg.from < leg.to => '>',
            Fate::Arrived => '<',
        };
    }
    cells
}

/// Draws the row of a remark, and updates the lifelines for the rows below.
fn remark(blank: &mut [char], columns: &[usize], kind: &Remark) -> Vec<char> {
    let mut cells = blank.to_vec();
    match *kind {
        Remark::Own(at, Own::Start | Own::Step | Own::Adoption) => cells[columns[at]] = '+',
        Remark::Own(at, Own::Crash) => (cells[columns[at]], blank[columns[at]]) = ('X', ':'),
        Remark::Own(at, Own::Restart) => (cells[columns[at]], blank[columns[at]]) = ('+', '|'),
        Remark::Choice(ref voters, _) => voters.iter().for_each(|&at| cells[columns[at]] = '*'),
        Remark::Change => cells.fill('='),
    }
    cells
}

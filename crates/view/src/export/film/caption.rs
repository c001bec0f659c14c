//! What is written below the stage: the notes of the scenario, or, where there are none, what happens.

use std::fmt::Write as _;

use crate::base::hundredths;
use crate::base::visible;
use crate::export::markup::escape;
use crate::protocol::Milestone;
use crate::scenario::{Scenario, Story};
use crate::simulation::{Cluster, Event, Fact};
use crate::view::description::Described;
use crate::view::letters::{bold_width, width};

/// How long it takes to read a word, and the least that anything is shown for, in milliseconds.
const WORD: u32 = 250;
const LEAST: u32 = 2_000;
/// The size of the letters, and how far one line is below the other.
const TITLE: f64 = 15.0;
const LETTERS: f64 = 17.0;
const LINE: f64 = 24.0;
/// So many lines have room below the title.
const LINES: usize = 3;

/// Something to read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// What is read first; it may be empty.
    pub title: String,
    /// The rest.
    pub text: String,
    /// How long it takes to read, in milliseconds.
    pub reading: u32,
}

impl Caption {
    fn new(title: String, text: String) -> Self {
        let words = [&title, &text].map(|text| text.split_whitespace().count() as u32);
        let reading = (WORD * (words[0] + words[1])).max(LEAST);
        Self {
            title,
            text,
            reading,
        }
    }

    /// Its lines, from this place on and this wide; what has no room is cut off.
    #[inline(never)]
    pub fn draw(&self, (x, y): (f64, f64), room: f64) -> String {
        let mut svg = String::new();
        let mut write = |class: &str, size: f64, y: f64, says: &str| {
            let (x, y, size) = (hundredths(x), hundredths(y), hundredths(size));
            let says = escape(says);
            let _ = write!(
                svg,
                "<text{class} x=\"{x}\" y=\"{y}\" font-size=\"{size}\">{says}</text>"
            );
        };
        let mut line = y;
        if !self.title.is_empty() {
            let title = lines(&self.title, room, 1, |text| bold_width(text, TITLE));
            write(" class=\"who prose\"", TITLE, line, &title.concat());
            line += LINE;
        }
        for says in lines(&self.text, room, LINES, |text| width(text, LETTERS)) {
            write(" class=\"prose\"", LETTERS, line, &says);
            line += LINE;
        }
        svg
    }
}

/// A text in lines of this width, at most so many.
#[inline(never)]
fn lines(text: &str, room: f64, most: usize, width: impl Fn(&str) -> f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let last = lines.last_mut();
        match last.filter(|last| width(last) + width(" ") + width(word) <= room) {
            Some(last) => *last = format!("{last} {word}"),
            None => lines.push(word.to_owned()),
        }
    }
    let is_cut = lines.len() > most;
    lines.truncate(most);
    for (index, line) in lines.iter_mut().enumerate() {
        // A word may be longer than a line.
        let is_wide = width(line) > room;
        if is_wide || (is_cut && index + 1 == most) {
            while width(line) + width("…") > room {
                line.pop();
            }
            line.push('…');
        }
    }
    lines
}

/// Says what there is to read at each step.
pub struct Captions<'a> {
    scenario: &'a Scenario,
    title: &'a str,
    story: Story,
    /// How many of its beats were told.
    told: usize,
}

impl<'a> Captions<'a> {
    /// Those of this run.
    pub fn of(scenario: &'a Scenario, title: &'a str) -> Self {
        Self {
            scenario,
            title,
            story: scenario.story(),
            told: 0,
        }
    }

    /// What there is to read once the cluster has made so many steps, of which the last brought these events;
    /// `over` if it was the last of all.
    #[inline(never)]
    pub fn at<P: Described>(
        &mut self,
        steps: u64,
        cluster: &Cluster<P>,
        events: &[Event<P>],
        over: bool,
    ) -> Vec<Caption> {
        let scenario = self.scenario;
        let rest = &self.story.beats[self.told..];
        let now = rest.iter().take_while(|beat| beat.steps <= steps);
        let now: Vec<_> = now.collect();
        // While there are notes to come, they tell the run.
        let is_told = !rest.is_empty();
        self.told += now.len();
        // A note that comes after all has happened, and speaks of nothing that is seen, tells its reader what to
        // try next: whoever looks at a film cannot.
        let read = now
            .iter()
            .filter(|beat| !over || steps == 0 || !beat.about.is_empty());
        let mut captions: Vec<Caption> = read
            .map(|beat| {
                let note = &scenario.notes[beat.note];
                let [title, text] = [&note.title, &note.text].map(|text| scenario.filled_in(text));
                Caption::new(title, text)
            })
            .collect();
        if steps == 0 && captions.is_empty() {
            captions.push(Caption::new(
                visible(self.title),
                visible(&scenario.summary),
            ));
        }
        if !is_told {
            captions.extend(self.happens(cluster, events));
        }
        captions
    }

    /// What matters most of what has happened, as a sentence.
    #[inline(never)]
    fn happens<P: Described>(&self, cluster: &Cluster<P>, events: &[Event<P>]) -> Option<Caption> {
        let weighed = events.iter().map(|event| (weight(&event.fact), event));
        // Of what matters as much, the first.
        let most = weighed.reduce(|best, next| if next.0 > best.0 { next } else { best });
        let (_, event) = most.filter(|(weight, _)| *weight > 0)?;
        let setup = &self.scenario.setup;
        let names = P::names(setup, cluster);
        let mut says = names.fact(&event.fact).to_string();
        // In the log a sentence has a row to itself, and no full stop.
        if !says.ends_with('.') {
            says.push('.');
        }
        Some(Caption::new(String::new(), says))
    }
}

/// How much a fact matters to whoever watches; 0 for what the picture says alone.
fn weight<P: Described>(fact: &Fact<P>) -> u8 {
    match fact {
        Fact::Violated { .. } => 8,
        Fact::Chosen { before: None, .. } => 7,
        Fact::Step { step, .. } => {
            let summary = P::summary(step);
            match summary.milestone {
                Some(Milestone::Contradicted) => 6,
                Some(Milestone::Adopted) => 4,
                // The table shows what each server learns of each slot.
                _ if summary.slot.is_some() => 0,
                Some(Milestone::Learned) => 5,
                _ if summary.quorum.is_some() => 3,
                _ if summary.name == "narrated" => 1,
                // What a proposer begins.
                _ if summary.role == "proposer" && summary.counted.is_none() => {
                    u8::from(matches!(summary.name, "ballot-started" | "suggested"))
                }
                _ => 0,
            }
        }
        Fact::Crashed { .. }
        | Fact::Restarted { .. }
        | Fact::Reconfigured { .. }
        | Fact::ClockChanged { .. }
        | Fact::Joined { .. }
        | Fact::Cut { .. }
        | Fact::Healed { .. }
        | Fact::Partitioned { .. } => 2,
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_broken_where_its_room_ends() {
        let letters = |text: &str| text.chars().count() as f64;
        let broken = |text, room, most| lines(text, room, most, letters);
        assert_eq!(broken("one two three", 7.0, 3), ["one two", "three"]);
        assert_eq!(broken("one two three four", 7.0, 2), ["one two", "three…"]);
        assert_eq!(broken("incomprehensible", 7.0, 2), ["incomp…"]);
        assert_eq!(broken("", 7.0, 2), [""; 0]);
    }
}

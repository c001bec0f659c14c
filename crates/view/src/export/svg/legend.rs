//! Samples of the lines and marks that are in a drawing, and what they stand for.

use crate::view::diagram::{Fate, Sign, class};

use super::Drawing;
use super::visible;

const KINDS: [(&str, &str); 3] = [
    ("one", "thin: Prepare and Promise"),
    ("two", "thick: Accept and Accepted"),
    ("nack", "gray: Nack"),
];
const SIGNS: [(Sign, &str); 5] = [
    (Sign::Chosen, "a value is chosen"),
    (Sign::Learned, "a value is learned"),
    (Sign::Crash, "a crash"),
    (Sign::Restart, "a restart"),
    (Sign::Violated, "an invariant is violated"),
];

impl Drawing<'_> {
    /// Samples of lines and marks that are in the drawing, and what they stand for. So many lines
    /// have no text.
    #[inline(never)]
    pub(super) fn legend(&self, silent: usize) -> Vec<(String, String)> {
        let strokes = self.diagram.strokes();
        let setup = &self.played.scenario().setup;
        let mut legend = Vec::new();
        let mut add = |sample: String, says: &str| legend.push((sample, says.to_owned()));
        let line = |classes: &str| format!("<path class=\"s {classes}\" d=\"M0 0H48\"/>");
        let has_ballots = setup.protocol.has_ballots();
        let what = if has_ballots { "ballots" } else { "proposals" };
        for id in setup.ids() {
            if strokes.iter().any(|stroke| stroke.proposer == id) {
                let name = visible(&setup.spec(id).name);
                add(line(self.hue(id)), &format!("{what} of {name}"));
            }
        }
        for (kind, says) in KINDS.into_iter().filter(|_| has_ballots) {
            if strokes.iter().any(|stroke| class(stroke.kind) == kind) {
                add(line(&format!("h0 {kind}")), says);
            }
        }
        if strokes.iter().any(|stroke| stroke.fate == Fate::Lost) {
            let sample = "<path class=\"lost\" d=\"M24 0m-4-4l8 8m0-8l-8 8\"/>";
            add(sample.to_owned(), "a message is lost");
        }
        for (sign, says) in SIGNS {
            if self.diagram.marks().iter().any(|mark| mark.sign == sign) {
                let (class, d) = sign.drawn();
                let sample = format!(
                    "<path class=\"mark {class}\" transform=\"translate(24 0)\" d=\"{d}\"/>"
                );
                add(sample, says);
            }
        }
        if !self.axis.cuts.is_empty() {
            let sample = "<rect class=\"cut\" x=\"8\" y=\"-9\" width=\"32\" height=\"18\"/>";
            add(sample.to_owned(), "idle time is skipped");
        }
        if !self.axis.instants().is_empty() {
            let sample = "<path class=\"axis\" d=\"M4-3v6h40v-6\"/>";
            let says = "one instant: effects are drawn to the right of their causes";
            add(sample.to_owned(), says);
        }
        match silent {
            0 => {}
            1 => add(
                String::new(),
                "1 line has no room for its label: hover over it to read it",
            ),
            _ => {
                let says = "lines have no room for their labels: hover over one to read it";
                add(String::new(), &format!("{silent} {says}"));
            }
        }
        legend
    }
}

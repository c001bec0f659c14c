//! What may stand in the place of the notes of an embedded page.

use yew::prelude::*;

use crate::history::Run;
use crate::scenario::{Note, Scenario};
use crate::simulation::visible;

use crate::app::state::Page;

/// What is said where the scenario says nothing about itself before its first note.
pub const SILENT: &str = "Press Play, or Next for the first note.";

/// So many things stand beside the notes in the place of the notes, before them.
const BESIDE: usize = 1;

/// What may stand in the place of the notes of an embedded page, all of it at once, and whether it is
/// shown: what the scenario is about before its first note, and each note.
pub fn note_texts(
    page: &Page,
    run: &Run,
    mut draw: impl FnMut(usize, &str, &str, bool) -> Html,
) -> Html {
    let scenario: &Scenario = run.scenario();
    let changed = run.is_changed();
    let shown = page.latest_note(run).filter(|_| !changed);
    let opening = match scenario.summary.as_str() {
        "" => SILENT,
        summary => summary,
    };
    let mut all = vec![draw(0, "", &visible(opening), shown.is_none() && !changed)];
    let told = |(index, note): (usize, &Note)| {
        let [title, text] =
            [&note.title, &note.text].map(|text| visible(&scenario.filled_in(text)));
        draw(index + BESIDE, &title, &text, shown == Some(index))
    };
    let notes = run.beats().iter().map(|beat| &scenario.notes[beat.note]);
    all.extend(notes.enumerate().map(told));
    all.into_iter().collect()
}

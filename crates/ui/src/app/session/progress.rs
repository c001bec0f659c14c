//! Which scenarios the reader has seen to their last note.

use yew::prelude::*;

use crate::scenario::{BUILT_IN, COURSE};

use crate::app::browser::storage::{read, write};
use crate::app::state::Page;

/// Where their ids are kept.
const SEEN: &str = "paxos-seen";

/// The scenarios that were seen, as far as this browser knows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Progress(String);

impl Progress {
    /// What the browser has kept.
    pub fn read() -> Self {
        Self(read(SEEN).unwrap_or_default())
    }

    /// Whether the scenario with this id was seen.
    pub fn has_seen(&self, id: &str) -> bool {
        self.0.split(' ').any(|seen| seen == id)
    }

    /// The first lesson that was not seen, unless all were.
    pub fn next(&self) -> Option<&'static str> {
        let mut ids = COURSE.iter().map(|lesson| lesson.id);
        ids.find(|id| !self.has_seen(id))
    }
}

/// Keeps that the scenario on the stage was seen, once its last note is shown; draws nothing.
pub fn seen(page: &Page) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let scenario = run.scenario();
    let is_last = page.shown_note(run).map(|note| note + 1) == Some(scenario.notes.len());
    let is_known = BUILT_IN.iter().any(|(id, _)| *id == scenario.id);
    match is_last && is_known && !run.is_changed() && run.narration().is_none() {
        true => html! { <Seen id={scenario.id.clone()} /> },
        false => Html::default(),
    }
}

#[derive(Properties, PartialEq)]
struct SeenProps {
    id: AttrValue,
}

#[component]
fn Seen(props: &SeenProps) -> Html {
    use_effect_with(props.id.clone(), |id| {
        let progress = Progress::read();
        if !progress.has_seen(id) {
            write(SEEN, format!("{} {id}", progress.0).trim_start());
        }
    });
    Html::default()
}

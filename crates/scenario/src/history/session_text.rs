//! A session as text, to be kept and opened again: JSON with a link for each run.
//!
//! So there is one way to write a run, and what a link can say a session can keep. Only the limits are
//! wider: a link is to pass through mail and chats, and a session stays with its reader.

use crate::scenario::fields::{Field, Read};
use crate::scenario::limits::{KEPT, KEPT_EVENTS};
use crate::scenario::{ScenarioError, json};

use super::link::LinkLimits;
use super::{Run, Session};

/// The version that is written. The one before is read too.
const VERSION: u32 = 2;

impl Session {
    /// The session as text.
    pub fn save(&self) -> String {
        let runs: Vec<String> = self
            .runs()
            .iter()
            // No character of a link has to be escaped.
            .map(|run| format!("\"{}\"", run.to_link()))
            .collect();
        let (current, runs) = (self.number() - 1, runs.join(",\n"));
        format!("{{\"version\":{VERSION},\"current\":{current},\"runs\":[\n{runs}]}}")
    }

    /// The session that was written.
    ///
    /// # Errors
    /// If the text is not what [`Session::save`] writes, or wrote in an earlier version: a sentence
    /// that names the field.
    pub fn restore(text: &str) -> Result<Self, ScenarioError> {
        Self::restore_within(KEPT_EVENTS, text)
    }

    /// The same if playing it again does not cost more than this, in events.
    ///
    /// # Errors
    /// As [`Session::restore`].
    pub fn restore_within(work: u64, text: &str) -> Result<Self, ScenarioError> {
        let wrong = |why: String| Err(ScenarioError(why));
        if text.len() > KEPT {
            return wrong(format!("the session has more than {KEPT} bytes"));
        }
        let tree = match json::parse(text) {
            Ok(tree) => tree,
            Err(problem) => {
                return wrong(format!("the session is not valid JSON: {}", problem.why));
            }
        };
        let root = Field::root(text, &tree);
        let object = root.object(&["version", "current", "runs"])?;
        let version = object.need("version")?.small(1..=VERSION)?;
        let list = object.need("runs")?;
        let items = list.items(KEPT)?;
        let mut limits = LinkLimits::of_sessions(work);
        let runs = items.map(|item| {
            let field = item.of(&list);
            match version {
                // Sessions from before runs were kept as links.
                1 => Run::from_json(&field, &mut limits.playing),
                _ => run(&field, &mut limits),
            }
        });
        let runs = runs.collect::<Read<Vec<Run>>>()?;
        let current = object.need("current")?;
        let index = current.small(0..=KEPT as u32)? as usize;
        match Session::of(runs, index) {
            Some(session) => Ok(session),
            None => current.wrong("is not a run"),
        }
    }
}

/// The run of a link in a session.
fn run(field: &Field, limits: &mut LinkLimits) -> Read<Run> {
    let run = Run::from_long_link(field.text(KEPT)?, limits);
    run.or_else(|why| field.wrong(format_args!("cannot be opened: {why}")))
}

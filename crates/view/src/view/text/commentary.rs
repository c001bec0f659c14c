//! *Commentary*: generated captions that describe a run before and between its *notes*, the captions that an author
//! wrote.
//!
//! A *stop* (a `beat` in the API) is a position at which playback pauses for a caption. *Key events* are the most
//! important events, such as proposals, chosen values and faults.

use crate::history::{Run, Stops};
use crate::simulation::Fact;

use crate::view::description::Described;
use crate::view::style::Weight;

/// Returns the commentary for the run's current position, or `None` if nothing worth describing has happened since the
/// last stop. `passed` is the number of stops that playback has reached.
pub fn commentary<P: Described>(run: &Run<P>, stops: &Stops, passed: usize) -> Option<String> {
    let has_notes = match run.narration() {
        Some(narration) if narration.notes_only && run.has_notes() => return None,
        Some(_) => run.has_notes(),
        // The notes of a lesson tell its whole story.
        None if run.is_lesson() => return None,
        None if run.cluster().is_scripted() && !run.scenario().notes.is_empty() => {
            return line_in_progress(run, stops, passed);
        }
        None => !run.scenario().notes.is_empty(),
    };
    let (passed, ahead) = stops.story.beats.split_at_checked(passed)?;
    // `expires` says whether any notable step may replace the current caption, or only a key event. Any such step
    // replaces the opening, and a note, whose description of the state may soon be outdated. But the caption of a key
    // event stays true, and the last note is the conclusion, so only a key event replaces those.
    let expires = passed.is_empty() || has_notes && !ahead.is_empty();
    let is_notable = |fact: &Fact<P>| match fact {
        Fact::Step { step, .. } => expires && P::weight(step) == Weight::Notable,
        Fact::TimedOut { .. } => expires,
        _ => false,
    };
    let names = P::names(&run.scenario().setup, run.cluster());
    let since = passed.last().map_or(0, |it| it.steps);
    super::ticks::describe_latest(run)
        .or_else(|| {
            // Manual delivery is slow enough for a caption on every step.
            run.cluster().is_in_hand().then(|| {
                run.caption_since(run.cursor().steps.saturating_sub(1), &names, &is_notable)
            })?
        })
        .filter(|_| run.cursor().steps > since)
        .or_else(|| run.caption_since(since, &names, &is_notable))
}

/// Returns the caption of the text script's line whose messages are moving. Its stop comes only once they have arrived,
/// and the caption of the previous line would describe other messages until then.
fn line_in_progress<P: Described>(run: &Run<P>, stops: &Stops, passed: usize) -> Option<String> {
    let [previous, next] = stops.story.beats.get(passed.checked_sub(1)?..=passed)? else {
        return None;
    };
    (run.cursor().steps > previous.steps).then(|| stops.captions[next.note][1].clone())
}

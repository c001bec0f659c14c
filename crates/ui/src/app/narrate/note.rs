//! One note in the editor for a run's notes. A note is a text attached to an event. It is drawn as a row, or as its
//! fields while it is selected.

use yew::prelude::*;

use crate::app::browser::focus::focusing;
use crate::app::state::{Action, Dispatch, Editing, NarrateAction, Page};
use crate::app::widgets::buttons::{plain_button, press, press_unless, send_typed, sender};
use crate::app::widgets::choice::Choice;
use crate::base::t;
use crate::history::Run;
use crate::scenario::{EventNote, Subject};
use crate::simulation::{Names, shorten};

/// The maximum number of messages in flight that are offered as the subject of a note.
const MAX_MESSAGES: usize = 50;
/// The value of the option that points a note at the ballot table.
const TABLE: &str = "table";

pub(super) fn narrate(dispatch: &Dispatch, action: NarrateAction) -> Callback<MouseEvent> {
    press(dispatch, Action::Narrate(action))
}

/// Draws the note with this index.
pub(super) fn note(page: &Page, run: &Run, dispatch: &Dispatch, index: usize) -> Html {
    let (Some(narration), stops) = (run.narration(), run.stops()) else {
        return Html::default();
    };
    let (note, moment) = (&narration.notes[index], stops.moments[index]);
    let is_from_other_branch = stops.from_other_branch.contains(&index);
    let when = match moment {
        Some(_) if is_from_other_branch => {
            t!("⚠ Written for a different sequence of events").into()
        }
        Some(at) if stops.shows(at) => run.cluster().moment(at.time),
        Some(at) => t!("{time}, trimmed off", time = run.cluster().moment(at.time)),
        None => t!("⚠ Its event no longer happens").into(),
    };
    let class = (moment.is_none() || is_from_other_branch).then_some("flagged");
    if page.notes.selected != Some(index) {
        let select = narrate(dispatch, NarrateAction::Select(index));
        let onclick = select.reform(focusing(".narration textarea"));
        return html! {
            <li key={index} {class}>
                <button type="button" {onclick}><small>{ when }</small><span dir="auto">{ shorten(&note.text, 200) }</span></button>
            </li>
        };
    }
    let typed = |action: fn(usize, String) -> NarrateAction| {
        send_typed(dispatch, move |text| {
            Some(Action::Narrate(action(index, text)))
        })
    };
    let is_here = moment.is_some_and(|at| at.steps == run.cursor().steps);
    let confirms = is_here && is_from_other_branch;
    let off = (is_here && !confirms).then_some(t!("go to another moment first"));
    let onmove = press_unless(dispatch, Action::Narrate(NarrateAction::Move(index)), off);
    let ondelete = narrate(dispatch, NarrateAction::Delete(index)).reform(focusing(".add-note"));
    html! {
        <li key={index} class={classes!("selected", class)}>
            <small>{ when }{ " · " }{ t!("plain text") }</small>
            <textarea aria-label={t!("Note")} rows="3" dir="auto" value={note.text.clone()} oninput={typed(NarrateAction::SetText)} />
            <label class="field">
                <span>{ t!("Heading") }</span>
                <input type="text" dir="auto" autocomplete="off" placeholder={t!("optional")} value={note.title.clone()}
                    oninput={typed(NarrateAction::SetHeading)} />
            </label>
            { pointer(run, dispatch, index, note, is_here) }
            <div class="actions">
                <button type="button" aria-disabled={off.is_some().to_string()} title={off} onclick={onmove}>{ if confirms { t!("Mark as true here") } else { t!("Move here") } }</button>
                { plain_button(t!("Delete").into(), ondelete) }
            </div>
        </li>
    }
}

/// Draws the dropdown for the note's subject: a process or, if the note's moment is displayed (`is_here`), a message in
/// flight.
fn pointer(run: &Run, dispatch: &Dispatch, index: usize, note: &EventNote, is_here: bool) -> Html {
    let processes = run.scenario().setup.processes.iter();
    let messages = run.cluster().under_way();
    let messages = messages.filter(|it| is_here && !it.is_own());
    let mut subjects: Vec<Subject> = processes
        .map(|spec| Subject::Process(spec.name.clone()))
        .chain(messages.take(MAX_MESSAGES).map(|it| run.subject_of(it)))
        .collect();
    let current = note.about.first();
    subjects.extend(current.filter(|it| !subjects.contains(it)).cloned());
    let names = Names::new(&run.scenario().setup, run.cluster());
    let label = |subject: &Subject| match subject {
        Subject::Process(name) => shorten(name, 40),
        Subject::Message { kind, from, to, .. } => {
            let (from, to) = (shorten(from, 18), shorten(to, 18));
            format!("{} {from} → {to}", names.kind(*kind))
        }
    };
    let mut options = vec![("".into(), t!("points at" @ "nothing").into())];
    if Page::has_ballot_table(run.scenario()) {
        options.push((TABLE.into(), t!("the ballot table").into()));
    }
    for (place, subject) in subjects.iter().enumerate() {
        options.push((place.to_string().into(), label(subject).into()));
    }
    let place = subjects.iter().position(|it| Some(it) == current);
    let value = if note.is_about_table {
        TABLE.into()
    } else {
        place.map_or_default(|place| place.to_string())
    };
    let onchoose = sender(dispatch, move |chosen: String| {
        if chosen == TABLE {
            return Some(Action::Narrate(NarrateAction::PointAtTable(index)));
        }
        let subject = chosen.parse().ok().and_then(|at: usize| subjects.get(at));
        let point = NarrateAction::Point(index, subject.cloned());
        Some(Action::Narrate(point))
    });
    html! { <Choice label={t!("Points at")} {options} {value} {onchoose} /> }
}

//! Writes the *notes* (captions that playback shows at given events) for a counterexample of a user's program: what is
//! unusual in the run, the first effect of the user's edit, and what goes wrong.
//!
//! Throughout, `passed` is the same schedule, run with the code from before the edit.

mod events;
mod remarks;
mod topic;

use paxos_scenario::compare::Parting;
use paxos_scenario::scenario::{EventNote, Narration, Origin, limits};
use paxos_sim::base::shorten;
use paxos_sim::simulation::{Envelope, Millis};

use crate::diff::{code_of, hunks};
use crate::picture::still_violates;
use crate::program::Program;
use crate::property::Property;
use crate::protocol::{Message, Step, step_of, violated_by};
use crate::words::{MAX_SHOWN, list};
use events::{MAX_VARIABLES, Played, delivered, describe_differences};
use remarks::{decision, log_milestone, remark, second_choice};
use topic::Topic;

/// The maximum number of notes about late messages, duplicates and crashes.
const MAX_REMARKS: usize = 8;

/// If a run already has at least this many notes, the only generated notes that are added are the opening, the first
/// difference and the violation.
const NARRATED: usize = 4;

/// Why the code differs from the version that passed.
#[derive(Clone, Copy, PartialEq)]
pub enum Difference {
    /// The user has edited it.
    Edit,
    /// It is an example with a planted bug.
    Bug,
}

impl Difference {
    /// Returns `edit` or `bug`.
    pub fn noun(self) -> &'static str {
        match self {
            Self::Edit => "edit",
            Self::Bug => "bug",
        }
    }
}

/// Returns a sentence that says what a violation of a property means.
pub fn headline(property: Property, program: &Program) -> &'static str {
    match property {
        Property::Agreement if program.traits.takes_requests || !program.traits.uses_learn => {
            "Two different values can be committed."
        }
        Property::Agreement => "Two different values can be learned.",
        Property::Linearizability => "A client can get a wrong reply.",
        Property::Validity => "A value that was never proposed can be learned.",
        Property::Exception => "A handler can throw.",
        Property::Assertion => "An assertion can fail.",
        Property::Termination => "Even without faults, a value may never be learned.",
        Property::Progress => "It can get stuck, although a majority is up.",
    }
}

/// Returns the narration of a counterexample: generated notes, followed by the notes that the scenario's author wrote.
/// `passed` is the same schedule, run with an earlier version of the code that did not violate the property.
pub fn explain(run: &Played, passed: Option<(&Played, Difference)>) -> Option<Narration> {
    let property = violated_by(run)?;
    let mut narration = run.narration().cloned().unwrap_or_default();
    narration
        .notes
        .retain(|note| note.origin != Origin::Explanation);
    let is_slow = narration
        .notes
        .iter()
        .any(|note| note.origin == Origin::SlowCommand);
    let is_narrated = narration.notes.len() >= NARRATED;
    let mut run = run.clone();
    run.seek_to(run.end());
    let program = run.cluster().config().program.clone();
    if !still_violates(run.cluster(), property) {
        let violates = match property {
            Property::Exception => "makes a handler throw".into(),
            Property::Assertion => "fails an assertion".into(),
            _ => format!("violates {}", property.name()),
        };
        let text = format!("With this code, the schedule no longer {violates}.");
        let end = format!("The schedule ends here, and no longer {violates}.");
        let notes = [
            note(EventNote::default(), Topic::Fixed, text),
            note(run.note_here(), Topic::Fixed, end),
        ];
        prepend(&mut narration, notes);
        return Some(narration);
    }
    let text = match is_slow {
        true => "Nothing fails in this run. Count the round trips of the last command.".into(),
        false => headline(property, &program).into(),
    };
    let mut notes = vec![note(EventNote::default(), Topic::Opening, text)];
    notes.extend(notes_on_steps(&mut run, passed));
    if property.is_liveness() && !is_slow {
        let text = format!(
            "The schedule ends here, and violates {}. {}",
            property.name(),
            headline(property, &program)
        );
        notes.push(note(run.note_here(), Topic::Violation, text));
    }
    notes.retain(|(topic, _)| {
        !is_narrated
            || matches!(
                topic,
                Topic::Opening | Topic::Difference(_) | Topic::Violation
            )
    });
    prepend(&mut narration, notes);
    Some(narration)
}

/// Puts generated notes first, except on events for which a user has written or rewritten a note.
fn prepend(narration: &mut Narration, generated: impl IntoIterator<Item = (Topic, EventNote)>) {
    let mut notes = Vec::from_iter(generated.into_iter().map(|(_, note)| note));
    notes.retain(|note| {
        let mut written = narration
            .notes
            .iter()
            .filter(|own| own.origin == Origin::Author && own.history.is_some());
        written.all(|own| own.event != note.event)
    });
    narration.notes.splice(..0, notes);
}

/// Replays a run, which must be at its end, and returns the notes on its steps.
fn notes_on_steps(
    run: &mut Played,
    passed: Option<(&Played, Difference)>,
) -> Vec<(Topic, EventNote)> {
    let (passed, kind) = passed.unzip();
    let noun = kind.unwrap_or(Difference::Edit).noun();
    let mut notes = Vec::new();
    let conflict = run.cluster().observer().conflict.clone().map(|it| it.0);
    // The first event that differs between the two versions.
    let divergence = passed.and_then(|passed| Some((passed, Parting::of(passed, run)?.event)));
    let monitor = run.cluster().observer();
    // Playback gets a note where the second of two conflicting values is proposed. This is that value's hue (color
    // index), which identifies it in messages. After an edit the note is omitted, because the notes about the edit
    // explain more.
    let second = monitor
        .second
        .as_ref()
        .and_then(|it| monitor.values.hue(&it.json))
        .filter(|_| passed.is_none());
    let mut remarks = 0;
    run.seek_to(Default::default());
    while run.cursor().steps < run.end().steps {
        let before = &run.cluster().clone();
        run.step();
        let here = || run.note_here();
        let events = run.last_step()..run.events().len();
        if let Some((passed, event)) = divergence.filter(|(_, event)| events.contains(event)) {
            notes.extend(
                difference(passed, run, event, noun)
                    .map(|text| note(here(), Topic::Difference(noun), text)),
            );
        } else if let Some(text) = passed
            .filter(|_| notes.iter().all(|(topic, _)| *topic != Topic::Spread))
            .and_then(|it| changed_message(it, run, noun))
        {
            notes.push(note(here(), Topic::Spread, text));
        } else if let Some((topic, text)) = remark(run, before).filter(|_| remarks < MAX_REMARKS) {
            remarks += 1;
            // Begin with the event's own description, except after a violation: that description would name the
            // violation, which has a note of its own.
            let text = match run.cluster().observer().violations.is_empty() {
                true => format!("{} {text}", here().text),
                false => text,
            };
            notes.push(note(here(), topic, text));
        }
        if let Some(text) = second.and_then(|it| second_choice(run, it)) {
            // Keep only the latest such note: an earlier attempt with that value has not led to the violation.
            notes.retain(|(topic, _)| *topic != Topic::Choice);
            notes.push(note(here(), Topic::Choice, text));
        }
        let milestone =
            decision(run, before).or_else(|| log_milestone(run, before, conflict.as_deref()));
        notes.extend(milestone.map(|(topic, text)| note(here(), topic, text)));
    }
    notes
}

fn note(mut note: EventNote, topic: Topic, text: String) -> (Topic, EventNote) {
    (note.title, note.text) = (topic.heading(), shorten(&text, limits::TEXT));
    note.origin = Origin::Explanation;
    (topic, note)
}

/// Returns the time at which two versions of the code first send or learn different things in the same schedule.
pub fn first_change(runs: [&Played; 2]) -> Option<Millis> {
    let [old, new] = runs.map(|run| {
        let steps = run.recorded().iter().filter_map(|event| {
            let (process, step) = step_of(event)?;
            let sent = step.messages.iter().map(|(_, it)| it.label(MAX_SHOWN));
            let learned = step.outcome.learns.iter().map(|it| it.text.clone());
            Some((event.at, process, Vec::from_iter(sent.chain(learned))))
        });
        Vec::from_iter(steps)
    });
    let same = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
    [old, new]
        .iter()
        .filter_map(|it| Some(it.get(same)?.0))
        .min()
}

/// Describes both versions of the message that the last step has delivered, if the edit has changed its contents.
fn changed_message(passed: &Played, run: &Played, noun: &str) -> Option<String> {
    let new = run
        .events()
        .iter()
        .skip(run.last_step())
        .find_map(delivered)?;
    let trip = |it: &Envelope<Message>| (it.from, it.to, it.since, it.message.name.clone());
    let same_time = passed
        .recorded()
        .iter()
        .filter(|it| it.at == run.cursor().time);
    let old = same_time
        .filter_map(delivered)
        .find(|it| trip(it) == trip(new))?;
    let [from, to] = [new.from, new.to].map(|it| run.cluster().config().program.name(it));
    let [old, new] = [old, new].map(|it| it.message.label(MAX_SHOWN));
    (old != new)
        .then(|| format!("{to} receives {new} from {from}. Without the {noun}, it receives {old}."))
}

/// Describes what a step has sent and decided, or that it has failed.
fn outputs(step: &Step) -> String {
    let sent = step
        .messages
        .iter()
        .map(|(_, it)| format!("sends {}", it.label(MAX_SHOWN)));
    let failure = step
        .outcome
        .failure
        .iter()
        .map(|it| format!("fails in line {}", it.line));
    let mut all = Vec::from_iter(sent.chain(step.decisions()).chain(failure));
    all.dedup();
    all.truncate(MAX_VARIABLES);
    Some(list(&all))
        .filter(|it| !it.is_empty())
        .unwrap_or("sends and learns nothing".into())
}

/// Describes the edited lines, and the states of both versions, at the first event that differs.
fn difference(passed: &Played, run: &Played, event: usize, noun: &str) -> Option<String> {
    let (process, step) = step_of(run.recorded().get(event)?)?;
    let mut passed = passed.clone();
    passed.seek_event(event);
    let [old, new] = [&passed, run].map(|it| &it.cluster().config().program);
    let (name, start) = (
        new.name(process),
        step.handler.as_ref().map_or(0, |it| it.1 as usize),
    );
    let changes = hunks(&old.source, &new.source);
    // Quote the first change that is not above the handler, or else the last change.
    let change = changes
        .iter()
        .find(|it| it.new.end >= start)
        .or(changes.last())?;
    let quote = |source: &str, lines: &std::ops::Range<usize>| {
        let lines = source.lines().skip(lines.start).take(lines.len());
        let text = Vec::from_iter(lines.map(code_of)).join(" ");
        (!text.is_empty()).then(|| format!("“{}”", shorten(&text, 2 * MAX_SHOWN)))
    };
    let line = change.new.start + 1;
    let edit = match (
        quote(&old.source, &change.old),
        quote(&new.source, &change.new),
    ) {
        (Some(old), Some(new)) => format!("changes {old} to {new} at line {line}"),
        (Some(old), None) => format!("deletes {old} at line {line}"),
        (None, new) => format!("adds {} at line {line}", new?),
    };
    let states = describe_differences([passed.cluster(), run.cluster()], process, |_| true);
    let outputs = [
        outputs(step_of(passed.recorded().get(event)?)?.1),
        outputs(step),
    ];
    let contrast = contrast(name, noun, states, outputs);
    Some(format!(
        "{name} {}. {contrast} The {noun} {edit}.",
        step.action(new)
    ))
}

/// Compares two versions of a step by the variables that differ, or else by what each has sent and learned. A variable
/// that only one version has is the last resort.
fn contrast(name: &str, noun: &str, states: [Option<String>; 2], outputs: [String; 2]) -> String {
    let [was, is] = match states {
        [Some(was), Some(is)] => [was, is].map(|state| format!("has {state}")),
        [Some(was), None] if outputs[0] == outputs[1] => {
            return format!("Without the {noun}, {name} has {was}.");
        }
        [None, Some(is)] if outputs[0] == outputs[1] => {
            return format!("With the {noun}, {name} has {is}.");
        }
        _ => outputs,
    };
    format!("Without the {noun}, {name} {was}; with it, {name} {is}.")
}

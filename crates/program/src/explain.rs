//! Writes the notes of a counterexample: what is unusual in it, where an edit first matters, and what goes wrong.

use paxos_scenario::compare::Parting;
use paxos_scenario::history::Run;
use paxos_scenario::scenario::{EventNote, Narration, limits};
use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::simulation::{Cluster, Envelope, Event, Fact, Millis};

use crate::diff::{code_of, hunks};
use crate::picture::{still_violates, used_variables};
use crate::property::Property;
use crate::protocol::{Cause, Message, Programmed, Step, violated_by};
use crate::words::{SHOWN, list};

/// The headings of these notes, which tell them from an author's.
const OPENING: &str = "Counterexample";
const FIXED: &str = "A former counterexample";
const DIFFERENCE: &str = "The edit first matters here";
const SPREAD: &str = "The difference spreads";
const LATE: &str = "A late message";
const DUPLICATE: &str = "A duplicate";
const CRASH: &str = "A crash";
const REUSE: &str = "A number is used again";
const DECISION: &str = "A value is learned";
/// The check writes this note, which `explain` keeps.
pub const RETRIES: &str = "The retries start";
const VIOLATION: &str = "The violation";
const HEADINGS: [&str; 11] = [
    OPENING, FIXED, DIFFERENCE, SPREAD, LATE, DUPLICATE, CRASH, REUSE, DECISION, RETRIES, VIOLATION,
];

/// The most remarks on messages and crashes, and the most variables in a sentence.
const REMARKS: usize = 8;
const VARIABLES: usize = 6;

type Played = Run<Programmed>;

/// Whether [`explain`] or the check has written a note.
pub fn is_generated(note: &EventNote) -> bool {
    HEADINGS.contains(&&*note.title)
}

/// What a violation of a property means, as a sentence.
pub fn headline(property: Property) -> &'static str {
    match property {
        Property::Agreement => "Two different values can be learned.",
        Property::Linearizability => "A client can get a wrong reply.",
        Property::Validity => "A value that was never proposed can be learned.",
        Property::Exception => "A handler can throw.",
        Property::Assertion => "An assertion can fail.",
        Property::Termination => "Even without faults, a value may never be learned.",
        Property::Progress => "It can get stuck, although a majority is up.",
    }
}

/// The notes for a counterexample that is played to its end, with those of its author. `passed` is the same schedule
/// with an earlier version of the code.
pub fn explain(run: &Played, passed: Option<&Played>) -> Option<Narration> {
    let property = violated_by(run.scenario())?;
    let mut narration = run.narration().cloned().unwrap_or_default();
    narration
        .notes
        .retain(|it| !is_generated(it) || it.title == RETRIES);
    let mut run = run.clone();
    run.seek_to(run.end());
    if !still_violates(run.cluster(), property) {
        let text = format!(
            "With this code, the schedule no longer violates {}.",
            property.name()
        );
        let end = format!(
            "The schedule ends here, and no longer violates {}.",
            property.name()
        );
        let notes = [
            note(EventNote::default(), FIXED, text),
            note(run.note_here(), FIXED, end),
        ];
        narration.notes.splice(..0, notes);
        return Some(narration);
    }
    let text = format!(
        "{} Messages that never arrive are not drawn.",
        headline(property)
    );
    let mut notes = vec![note(EventNote::default(), OPENING, text)];
    let parting = passed.and_then(|passed| Some((passed, Parting::of(passed, &run)?.event)));
    let mut remarks = 0;
    run.seek_to(Default::default());
    while run.cursor().steps < run.end().steps {
        let before = &run.cluster().clone();
        run.step();
        let here = || run.note_here();
        let events = run.last_step()..run.events().len();
        if let Some((passed, event)) = parting.filter(|(_, event)| events.contains(event)) {
            notes
                .extend(difference(passed, &run, event).map(|text| note(here(), DIFFERENCE, text)));
        } else if let Some(text) = passed
            .filter(|_| notes.iter().all(|it| it.title != SPREAD))
            .and_then(|it| changed_message(it, &run))
        {
            notes.push(note(here(), SPREAD, text));
        } else if let Some((title, text)) = remark(&run, before).filter(|_| remarks < REMARKS) {
            remarks += 1;
            // The latest event's sentence would name the violation, which has a note of its own.
            let text = match run.cluster().observer().violations.is_empty() {
                true => format!("{} {text}", here().text),
                false => text,
            };
            notes.push(note(here(), title, text));
        }
        notes.extend(decision(&run, before).map(|(title, text)| note(here(), title, text)));
    }
    if property.is_liveness() {
        let text = format!(
            "The schedule ends here, and violates {}. {}",
            property.name(),
            headline(property)
        );
        notes.push(note(run.note_here(), VIOLATION, text));
    }
    narration.notes.splice(..0, notes);
    Some(narration)
}

fn note(mut note: EventNote, title: &str, text: String) -> EventNote {
    (note.title, note.text) = (title.into(), shorten(&text, limits::TEXT));
    note
}

fn state(
    cluster: &Cluster<Programmed>,
    id: ProcessId,
    keeps: impl Fn(&str) -> bool,
) -> Option<String> {
    let variables = used_variables(cluster, id)
        .into_iter()
        .filter(|it| keeps(&it.name))
        .take(VARIABLES);
    let texts = variables.map(|it| {
        format!(
            "{} = {}",
            shorten(&it.name, SHOWN),
            shorten(&it.text, SHOWN)
        )
    });
    Some(list(&Vec::from_iter(texts))).filter(|it| !it.is_empty())
}

fn step_of(event: &Event<Programmed>) -> Option<(ProcessId, &Step)> {
    match &event.fact {
        Fact::Step { process, step } => Some((*process, step)),
        _ => None,
    }
}

fn delivered(event: &Event<Programmed>) -> Option<&Envelope<Message>> {
    match &event.fact {
        Fact::Delivered(envelope) => Some(envelope),
        _ => None,
    }
}

/// When two versions of the code first send or learn something else in the same schedule.
pub fn first_change(runs: [&Played; 2]) -> Option<Millis> {
    let [old, new] = runs.map(|run| {
        let steps = run.recorded().iter().filter_map(|event| {
            let (process, step) = step_of(event)?;
            let sent = step.messages.iter().map(|(_, it)| it.label(SHOWN));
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

/// Both versions of the message that the last step has delivered, if the edit has changed what it says.
fn changed_message(passed: &Played, run: &Played) -> Option<String> {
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
    let [old, new] = [old, new].map(|it| it.message.label(SHOWN));
    (old != new)
        .then(|| format!("{to} receives {new} from {from}. Without the edit, it receives {old}."))
}

/// What a step has sent and decided, or that it has failed.
fn outputs(step: &Step) -> String {
    let sent = step
        .messages
        .iter()
        .map(|(_, it)| format!("sends {}", it.label(SHOWN)));
    let learned = step
        .outcome
        .learns
        .iter()
        .map(|it| format!("learns {}", shorten(&it.text, SHOWN)));
    let failure = step
        .outcome
        .failure
        .iter()
        .map(|it| format!("fails in line {}", it.line));
    let mut all = Vec::from_iter(sent.chain(learned).chain(step.decisions()).chain(failure));
    all.dedup();
    all.truncate(VARIABLES);
    Some(list(&all))
        .filter(|it| !it.is_empty())
        .unwrap_or("sends and learns nothing".into())
}

/// The lines and the states of both versions at the first event that differs.
fn difference(passed: &Played, run: &Played, event: usize) -> Option<String> {
    let (process, step) = step_of(run.recorded().get(event)?)?;
    let mut passed = passed.clone();
    passed.seek_event(event);
    let [old, new] = [&passed, run].map(|it| &it.cluster().config().program);
    let (name, start) = (
        new.name(process),
        step.handler.as_ref().map_or(0, |it| it.1 as usize),
    );
    let changes = hunks(&old.source, &new.source);
    let change = changes
        .iter()
        .find(|it| it.new.end >= start)
        .or(changes.last())?;
    let quote = |source: &str, lines: &std::ops::Range<usize>| {
        let lines = source.lines().skip(lines.start).take(lines.len());
        let text = Vec::from_iter(lines.map(code_of)).join(" ");
        (!text.is_empty()).then(|| format!("“{}”", shorten(&text, 2 * SHOWN)))
    };
    let line = change.new.start + 1;
    let edit = match (
        quote(&old.source, &change.old),
        quote(&new.source, &change.new),
    ) {
        (Some(old), Some(new)) => format!("changes line {line} from {old} to {new}"),
        (Some(old), None) => format!("deletes {old} at line {line}"),
        (None, new) => format!("adds {} at line {line}", new?),
    };
    let [was, is] = [&passed, run].map(|it| used_variables(it.cluster(), process));
    let differs =
        |name: &str| was.iter().find(|it| it.name == name) != is.iter().find(|it| it.name == name);
    let [was, is] = [&passed, run].map(|it| {
        let outputs = outputs(step_of(it.recorded().get(event)?)?.1);
        Some(state(it.cluster(), process, differs).map_or(outputs, |state| format!("has {state}")))
    });
    Some(format!(
        "{name} {}. Without the edit, {name} {}; with it, {name} {}. The edit {edit}.",
        step.action(new),
        was?,
        is?
    ))
}

/// What is unusual about the last step, if that has had an effect.
fn remark(run: &Played, before: &Cluster<Programmed>) -> Option<(&'static str, String)> {
    let (events, program) = (run.events(), &before.config().program);
    let (earlier, mut last) = (
        events.range(0..run.last_step()),
        events.iter().skip(run.last_step()),
    );
    if let Some(Fact::Crashed { process, .. }) = last.clone().next().map(|it| &it.fact) {
        let changed = &before.process(*process)?.node.changed;
        let is_lost =
            |name: &str| !name.starts_with("disk.") && changed.iter().any(|it| it == name);
        return Some((
            CRASH,
            format!("It loses {}.", state(before, *process, is_lost)?),
        ));
    }
    let (process, step) = last.find_map(step_of)?;
    let (name, roles) = (program.name(process), program.roles(process));
    let sent = earlier.iter().filter_map(|it| match &it.fact {
        Fact::Sent(it) if it.from == process => Some(it),
        _ => None,
    });
    let received = earlier
        .iter()
        .filter_map(delivered)
        .filter(|it| it.to == process);
    if let Some((_, new)) = step.messages.first().filter(|_| !roles.acceptor)
        && let Some(old) = sent
            .clone()
            .find(|it| it.message.name == new.name && it.message.number() == new.number())
        && new.number().is_some()
        && old.message.args != new.args
    {
        return Some((
            REUSE,
            format!(
                "{name} sends {}, after {}.",
                new.label(SHOWN),
                old.message.label(SHOWN)
            ),
        ));
    }
    let Cause::Delivery(from, message) = &step.cause else {
        return None;
    };
    if step.changes.is_empty() && step.messages.is_empty() && step.outcome.learns.is_empty() {
        return None;
    }
    if received
        .clone()
        .any(|it| it.from == *from && it.message == *message)
    {
        return Some((
            DUPLICATE,
            format!("{name} has received this message before."),
        ));
    }
    let highest = |all: &mut dyn Iterator<Item = &Envelope<Message>>| {
        let highest = all.map(|it| &it.message).max_by_key(|it| it.number())?;
        (highest.number()? > message.number()?).then(|| highest.label(SHOWN))
    };
    let text = match (roles.acceptor, roles.proposer) {
        (true, _) => format!(
            "{name} has already received {}, which is higher.",
            highest(&mut received.clone())?
        ),
        (_, true) => format!(
            "{name} has already moved on to {}, which is higher.",
            highest(&mut sent.clone())?
        ),
        _ => return None,
    };
    Some((LATE, text))
}

/// The first learned value or the first violation, if the last step has brought it.
fn decision(run: &Played, before: &Cluster<Programmed>) -> Option<(&'static str, String)> {
    let (was, is, program) = (
        before.observer(),
        run.cluster().observer(),
        &before.config().program,
    );
    let support = is.support.decisions[was.support.decisions.len()..]
        .first()
        .map(|it| {
            let names = Vec::from_iter(it.supporters.iter().map(|id| program.name(*id)));
            format!(
                " {} rests on messages from {}.",
                shorten(&it.value.text, SHOWN),
                list(&names)
            )
        });
    let support = support.unwrap_or_default();
    if let Some(violation) = is.violations.first().filter(|_| was.violations.is_empty()) {
        let text = match violation.property {
            Property::Exception | Property::Assertion => {
                format!("{}.", violation.text.trim_end_matches('.'))
            }
            property => format!(
                "{}{support} This violates {}.",
                violation.text,
                property.name()
            ),
        };
        return Some((VIOLATION, text));
    }
    let (learner, value) = is.first.as_ref().filter(|_| was.first.is_none())?;
    Some((
        DECISION,
        format!(
            "{} learns {}.{support}",
            program.name(*learner),
            shorten(&value.text, SHOWN)
        ),
    ))
}

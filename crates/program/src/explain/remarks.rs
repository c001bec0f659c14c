//! Decides whether the latest step of a program's counterexample deserves a *note* (a caption during playback), and
//! writes the note's heading and text. Throughout, `before` is the cluster before that step.

use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::simulation::{Cluster, Envelope, Event, Fact};

use super::events::{
    Played, delivered, describe_differences, describe_variables, last_step, sent_envelope,
};
use super::topic::Topic;
use crate::monitor::describe_key;
use crate::property::Property;
use crate::protocol::{Cause, Message, Programmed, Step, step_of};
use crate::reply::Variable;
use crate::words::{MAX_SHOWN, list};

/// If the last step has delivered a stale reply, returns the request that it answers. A reply is stale if `process` has
/// proposed again since it sent the request.
fn stale_request(run: &Played, process: ProcessId) -> Option<String> {
    if run.cluster().config().program.traits.takes_requests {
        return None;
    }
    let events = run.events().to_vec();
    let sent_at = |envelope: &Envelope<Message>| {
        events
            .iter()
            .position(|it| sent_envelope(it).is_some_and(|it| it.id == envelope.id))
    };
    let answer = events[run.last_step()..].iter().find_map(delivered)?;
    let before = &events[..sent_at(answer)?];
    // The request is the last delivery before the reply was sent, provided that this delivery caused the reply.
    let request = before
        .iter()
        .rev()
        .find_map(delivered)
        .filter(|it| it.from == process && it.to == answer.from)?;
    let is_answer = matches!(
        before.iter().rev().find_map(step_of)?.1.cause,
        Cause::Delivery(..)
    );
    let mut later = events[sent_at(request)?..].iter().filter_map(step_of);
    let has_moved_on =
        later.any(|(id, step)| id == process && matches!(step.cause, Cause::Proposal(..)));
    (is_answer && has_moved_on).then(|| request.message.label(MAX_SHOWN))
}

/// Describes the last step if, in it, a proposer receives a message and then sends the value with this hue (color
/// index).
pub fn second_choice(run: &Played, hue: usize) -> Option<String> {
    let (process, step) = last_step(run)?;
    let (program, cluster) = (&run.cluster().config().program, run.cluster());
    // An acceptor's messages may contain the value merely to report a vote, so skip a proposer that is also an
    // acceptor.
    let is_informed = matches!(step.cause, Cause::Delivery(..))
        && program.roles(process).proposer
        && !program.roles(process).acceptor;
    let (_, message) = step
        .messages
        .iter()
        .find(|it| is_informed && it.1.hue == Some(hue))?;
    let state = describe_variables(cluster, process, |_| true).map(|it| format!(" It has {it}."));
    Some(format!(
        "{} sends {}.{}",
        program.name(process),
        message.label(MAX_SHOWN),
        state.unwrap_or_default()
    ))
}

/// Returns a note about what is unusual in the last step: a crash, a restart that overwrites the disk, a reused ballot,
/// or a late or duplicated message that has an effect.
pub fn remark(run: &Played, before: &Cluster<Programmed>) -> Option<(Topic, String)> {
    if let Some(Fact::Crashed { process, .. }) =
        run.events().iter().nth(run.last_step()).map(|it| &it.fact)
    {
        let changed = &before.process(*process)?.node.changed;
        let is_lost = |it: &Variable| !it.is_on_disk() && changed.contains(&it.name);
        return Some((
            Topic::Crash,
            format!(
                "It loses {}.",
                describe_variables(before, *process, is_lost)?
            ),
        ));
    }
    let (process, step) = last_step(run)?;
    overwritten_disk(run, before, process, step)
        .or_else(|| reused_ballot(run, process, step))
        .or_else(|| unusual_delivery(run, process, step))
}

/// Returns a note if the last step is a restart that has changed what was on the disk.
fn overwritten_disk(
    run: &Played,
    before: &Cluster<Programmed>,
    process: ProcessId,
    step: &Step,
) -> Option<(Topic, String)> {
    if step.cause != Cause::Restart {
        return None;
    }
    let [old, new] = describe_differences([before, run.cluster()], process, Variable::is_on_disk);
    let new = new.map_or("that is gone".into(), |it| format!("it has {it}"));
    let text = format!("It had {}. After the file has run again, {new}.", old?);
    Some((Topic::Overwrite, text))
}

/// Returns the messages that were sent, or delivered, before the last step.
fn earlier(
    run: &Played,
    message_of: fn(&Event<Programmed>) -> Option<&Envelope<Message>>,
) -> impl Iterator<Item = &Envelope<Message>> + Clone {
    run.events()
        .range(0..run.last_step())
        .iter()
        .filter_map(message_of)
}

/// Returns a note if, in the last step, a process other than an acceptor has sent a message with the same name and
/// ballot (first argument) as one that it sent earlier, but with different contents.
fn reused_ballot(run: &Played, process: ProcessId, step: &Step) -> Option<(Topic, String)> {
    let program = &run.cluster().config().program;
    let (name, roles) = (program.name(process), program.roles(process));
    let mut sent = earlier(run, sent_envelope).filter(|it| it.from == process);
    if let Some((_, new)) = step.messages.first().filter(|_| !roles.acceptor)
        && let Some(old) =
            sent.find(|it| it.message.name == new.name && it.message.number() == new.number())
        && new.number().is_some()
        && old.message.args != new.args
    {
        return Some((
            Topic::Reuse,
            format!(
                "{name} sends {}, after {}.",
                new.label(MAX_SHOWN),
                old.message.label(MAX_SHOWN)
            ),
        ));
    }
    None
}

/// Returns a note if the last step has delivered a late or duplicated message, and that has had an effect.
fn unusual_delivery(run: &Played, process: ProcessId, step: &Step) -> Option<(Topic, String)> {
    let program = &run.cluster().config().program;
    let (name, roles) = (program.name(process), program.roles(process));
    let sent = earlier(run, sent_envelope).filter(|it| it.from == process);
    let received = earlier(run, delivered).filter(|it| it.to == process);
    let Cause::Delivery(from, message) = &step.cause else {
        return None;
    };
    if step.changes.is_empty() && step.messages.is_empty() && step.outcome.learns.is_empty() {
        return None;
    }
    if let Some(request) = stale_request(run, process) {
        return Some((
            Topic::Late,
            format!("This answers {request}, which {name} sent before its latest attempt."),
        ));
    }
    // A retry sends the same message again. So a delivery is a duplicate only if every copy that was sent has already
    // arrived.
    let is_same =
        |it: &&Envelope<Message>| (it.from, it.to) == (*from, process) && it.message == *message;
    let copies = earlier(run, sent_envelope).filter(is_same).count();
    if received.clone().filter(is_same).count() >= copies.max(1) {
        return Some((
            Topic::Duplicate,
            format!("{name} has received this message before."),
        ));
    }
    // Returns the message with the highest ballot (first argument), if that is above the delivered message's.
    let highest = |all: &mut dyn Iterator<Item = &Envelope<Message>>| {
        let highest = all.map(|it| &it.message).max_by_key(|it| it.number())?;
        (highest.number()? > message.number()?).then(|| highest.label(MAX_SHOWN))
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
    Some((Topic::Late, text))
}

/// Returns a note if the last step has caused the run's first violation or first learned value.
pub fn decision(run: &Played, before: &Cluster<Programmed>) -> Option<(Topic, String)> {
    let (was, is, program) = (
        before.observer(),
        run.cluster().observer(),
        &before.config().program,
    );
    // If the step has learned a new value, name the processes whose messages led to it.
    let support = is.support.decisions[was.support.decisions.len()..]
        .first()
        .map(|it| {
            let names = Vec::from_iter(it.supporters.iter().map(|id| program.name(*id)));
            format!(
                " {} rests on messages from {}.",
                shorten(&it.value.text, MAX_SHOWN),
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
        return Some((Topic::Violation, text));
    }
    let (learner, value) = is.first.as_ref().filter(|_| was.first.is_none())?;
    Some((
        Topic::Decision,
        format!(
            "{} learns {}.{support}",
            program.name(*learner),
            shorten(&value.text, MAX_SHOWN)
        ),
    ))
}

/// Returns a note if the last step has elected a leader, has first committed the key `conflict` (for which the run
/// later commits another value), or, in a run without a conflict, has answered a client.
pub fn log_milestone(
    run: &Played,
    before: &Cluster<Programmed>,
    conflict: Option<&str>,
) -> Option<(Topic, String)> {
    let (process, step) = last_step(run)?;
    let name = before.config().program.name(process);
    let is_first = |key: &&str| !before.observer().committed.contains_key(*key);
    let commit = conflict
        .filter(is_first)
        .and_then(|key| step.outcome.commits.iter().find(|it| it.0 == key));
    if let Some((key, value)) = commit {
        let (key, value) = (describe_key(key), shorten(&value.text, MAX_SHOWN));
        return Some((
            Topic::Commit,
            format!(
                "{name} commits {value} for {key}. From now on, no server may commit anything else for it."
            ),
        ));
    }
    let status = step.outcome.status.as_ref().filter(|it| it.is_leader());
    if let Some(status) = status.filter(|_| {
        before
            .process(process)
            .is_some_and(|it| !it.node.is_leader())
    }) {
        let term = Some(&status.term)
            .filter(|it| !it.is_empty())
            .map(|it| format!(" in term or ballot {it}"));
        return Some((
            Topic::Leader,
            format!("{name} becomes leader{}.", term.unwrap_or_default()),
        ));
    }
    let is_open = |id: &i64| {
        before
            .observer()
            .commands
            .get(id)
            .is_none_or(|it| it.answered.is_none())
    };
    let id = step
        .outcome
        .replies
        .iter()
        .map(|it| it.id)
        .find(is_open)
        .filter(|_| conflict.is_none())?;
    let command = run.cluster().observer().commands.get(&id)?;
    Some((
        Topic::Answer,
        format!("{name} replies: {}.", command.outcome(id)),
    ))
}

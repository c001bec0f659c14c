//! Says where a run that decides nothing stops. It states only what the run shows, and does not guess what the program
//! was meant to do. The first of these that exists is reported:
//!
//! 1. a slot that stays open below a committed one;
//! 2. the slot of a command that is committed, but not answered;
//! 3. of the kinds of message that keep arriving, the one that appeared last, or a more usual answer to its request;
//! 4. the kinds of message after which nothing is ever sent or decided.
//!
//! The last two follow the lines in which the servers ignore a client's retries.

use super::traced::Traced;
use crate::live::command_id;
use crate::program::Program;
use crate::protocol::{Cause, Message, Step};
use crate::reply::{Handler, Learned};
use crate::status::slot_of;
use crate::test::message_kind;
use crate::words::{MAX_SHOWN, count, list};

/// A kind of message keeps arriving if the second half of the steps has it this often.
const MIN_REPEATS: usize = 3;
/// The most handlers that a sentence names.
const MAX_NAMED: usize = 4;

pub struct Diagnosis {
    pub says: String,
    /// Whether an exchange repeats.
    pub repeats: bool,
    /// The number of steps that show what it says.
    pub length: usize,
}

/// Diagnoses the steps from `start` on, which have no faults.
pub fn diagnose(program: &Program, steps: &[Traced], start: usize) -> Diagnosis {
    if let Some((says, length)) = gap(steps, start).or_else(|| unanswered(program, steps, start)) {
        return Diagnosis {
            says,
            repeats: false,
            length,
        };
    }
    let repeated = repeated_delivery(program, steps, start);
    let mut sentences = match repeated {
        Some(index) => vec![describe_exchange(program, steps, index)],
        None => silent_handlers(program, &steps[start..]),
    };
    // If no retry ever sends anything, the silent handlers already include `request`.
    let has_acted = steps[start..]
        .iter()
        .any(|it| matches!(it.step.cause, Cause::Proposal(..)) && !it.step.outcome.is_silent());
    let ignored =
        ignored_retries(program, steps, start).filter(|_| repeated.is_some() || has_acted);
    sentences.splice(..0, ignored.iter().map(|it| it.0.clone()));
    sentences.extend(never_ran(program, steps).filter(|_| start == 0));
    let last_delivery = || {
        steps
            .iter()
            .rposition(|traced| delivered(traced.step).is_some())
    };
    Diagnosis {
        says: sentences.join(" "),
        repeats: repeated.is_some(),
        length: repeated
            .or_else(last_delivery)
            .max(ignored.map(|it| it.1))
            .map_or(0, |index| index + 1),
    }
}

/// Returns each commit of a slot, after the index of its step.
fn commits<'a>(steps: &'a [Traced]) -> impl Iterator<Item = (usize, u32, &'a Learned)> + Clone {
    steps.iter().enumerate().flat_map(|(index, traced)| {
        let commits = traced.step.outcome.commits.iter();
        commits.filter_map(move |(key, value)| Some((index, slot_of(key)?, value)))
    })
}

/// Describes the first slot that no step commits, if a later one is committed in the first half of the retries.
fn gap(steps: &[Traced], start: usize) -> Option<(String, usize)> {
    let early = commits(&steps[..(start + steps.len()) / 2]);
    let open = (1..).find(|&slot| commits(steps).all(|it| it.1 != slot))?;
    let first = early
        .clone()
        .map(|it| it.1)
        .filter(|&slot| slot > open)
        .min()?;
    let when = |slot| early.clone().find(|it| it.1 == slot).map(|it| it.0 + 1);
    let times = Vec::from_iter((first..).map_while(when).take(MAX_NAMED));
    let committed = match times.len() as u32 {
        1 => format!("Slot {first} is"),
        2 => format!("Slots {first} and {} are", first + 1),
        count => format!("Slots {first} to {} are", first + count - 1),
    };
    Some((
        format!("{committed} committed, but slot {open} never is."),
        times.into_iter().max()?,
    ))
}

/// Names the slot of the retried command, if it is committed.
fn unanswered(program: &Program, steps: &[Traced], start: usize) -> Option<(String, usize)> {
    let id = steps[start..]
        .iter()
        .find_map(|traced| match traced.step.cause {
            Cause::Proposal(value, _) => Some(command_id(value).to_string()),
            _ => None,
        })?;
    let (index, slot, value) =
        commits(steps).find(|it| it.2.command.as_ref().is_some_and(|it| it[0] == id))?;
    let (name, line) = (
        program.name(steps[index].process),
        steps[index].step.at_line(value.line),
    );
    Some((
        format!("{name} commits that command for slot {slot}{line}, but no server replies to it."),
        index + 1,
    ))
}

/// Says where each server returns from a client's retries, if none acts on them in the second half. Also returns the index
/// of the step by which all have first done so.
fn ignored_retries(program: &Program, steps: &[Traced], start: usize) -> Option<(String, usize)> {
    let retries = |from| {
        (from..steps.len()).filter(|&index| matches!(steps[index].step.cause, Cause::Proposal(..)))
    };
    let late = Vec::from_iter(retries((start + steps.len()) / 2).map(|index| &steps[index]));
    let (mut exits, mut shown) = (Vec::new(), 0);
    for last in program
        .ids()
        .filter_map(|id| late.iter().rfind(|it| it.process == id))
    {
        let is_alike = |&index: &usize| {
            steps[index].process == last.process && steps[index].step.exit() == last.step.exit()
        };
        shown = shown.max(retries(start).find(is_alike)?);
        exits.extend(last.step.exit().map(|it| (program.name(last.process), it)));
    }
    let clauses = Vec::from_iter(exits.chunk_by(|one, next| one.1 == next.1).map(|alike| {
        let names = list(&Vec::from_iter(alike.iter().map(|it| it.0)));
        match alike {
            [(_, exit)] => format!("{names} {exit}"),
            _ => format!("each of {names} {}", alike[0].1),
        }
    }));
    let is_ignored = program.traits.takes_requests && late.iter().all(|it| !has_effect(it.step));
    let says = format!(
        "In the end, no retry makes `request` send anything: {}.",
        list(&clauses)
    );
    (is_ignored && !clauses.is_empty()).then_some((says, shown))
}

fn delivered(step: &Step) -> Option<&Message> {
    match &step.cause {
        Cause::Delivery(_, message) => Some(message),
        _ => None,
    }
}

/// Returns the index of the handler to which a step delivers a message.
fn handler_of(step: &Step) -> Option<usize> {
    Some(delivered(step)?.payload.handler)
}

fn has_effect(step: &Step) -> bool {
    !step.changes.is_empty() || !step.outcome.is_silent()
}

fn with_line(name: &str, line: u32) -> String {
    format!("`{name}` (line {line})")
}

fn named(step: &Step) -> String {
    let (name, line) = step.handler.clone().unwrap_or_default();
    with_line(&name, line)
}

/// Says where a step's handler has returned, unless it has run to its end.
fn exit(step: &Step) -> String {
    step.exit()
        .map_or_else(String::new, |exit| format!(" It {exit}."))
}

/// Returns the step that sent a step's message, if it was itself handling one.
fn request_of<'a>(steps: &'a [Traced], traced: &Traced) -> Option<&'a Traced<'a>> {
    Some(&steps[traced.sent_by?]).filter(|request| delivered(request.step).is_some())
}

/// Returns whether two steps run the same handler, change the same variables, send as many messages and return in the
/// same line.
fn act_alike(step: &Step, other: &Step) -> bool {
    let [mine, theirs] = [step, other].map(|step| step.changes.iter().map(|(name, _)| name));
    step.handler == other.handler
        && step.messages.len() == other.messages.len()
        && step.outcome.return_line == other.outcome.return_line
        && mine.eq(theirs)
}

/// Returns whether no earlier step acts like this one.
pub fn is_new(earlier: &[Traced], traced: &Traced) -> bool {
    !earlier.iter().any(|it| act_alike(it.step, traced.step))
}

/// Returns a delivery of the newest kind of message that keeps arriving, or of a more usual answer to the same request.
/// It is from soon after the run has stopped doing anything new.
fn repeated_delivery(program: &Program, steps: &[Traced], start: usize) -> Option<usize> {
    let middle = (start + steps.len()) / 2;
    let kind_of = |traced: &Traced| Some(message_kind(program, &delivered(traced.step)?.payload));
    let kinds = Vec::from_iter(steps.iter().map(kind_of));
    // A broadcast is not a repetition, so the same sender must reach the same process again.
    let route = |index: usize| match steps[index].step.cause {
        Cause::Delivery(from, _) => Some((from, steps[index].process, kinds[index])),
        _ => None,
    };
    let recurs = |index: usize| {
        (start..steps.len()).any(|other| other != index && route(other) == route(index))
    };
    // Without timers, each retry is one attempt. A message that few attempts lead to says little about the stall.
    let is_retry = |&index: &usize| matches!(steps[index].step.cause, Cause::Proposal(..));
    let retries = Vec::from_iter((middle..steps.len()).filter(is_retry));
    let is_rare = |index: usize| {
        let attempts = retries
            .array_windows()
            .map(|&[start, end]| &kinds[start..end]);
        let without = attempts.clone().filter(|it| !it.contains(&kinds[index]));
        !program.traits.uses_timers && 2 * without.count() > attempts.count()
    };
    let newest = (start..steps.len()).rfind(|&index| {
        let repeats =
            (middle..steps.len()).filter(|&other| kinds[other] == kinds[index] && recurs(other));
        kinds[index].is_some()
            && !kinds[start..index].contains(&kinds[index])
            && repeats.take(MIN_REPEATS).count() == MIN_REPEATS
            && !is_rare(index)
    })?;
    let asked = |index: usize| request_of(steps, &steps[index]).and_then(kind_of);
    let answers = Vec::from_iter(
        (middle..steps.len())
            .filter(|&index| kinds[index].is_some() && asked(index) == asked(newest)),
    );
    let frequency = |index: &&usize| {
        answers
            .iter()
            .filter(|&&other| kinds[other] == kinds[**index])
            .count()
    };
    let usual = answers
        .iter()
        .max_by_key(frequency)
        .filter(|_| asked(newest).is_some())
        .map_or(newest, |index| *index);
    // A program without timers has no start-up, such as an election, that would have to be skipped.
    let settles_by = if program.traits.uses_timers {
        middle
    } else {
        start
    };
    let settled = (start..settles_by).rfind(|index| {
        has_effect(steps[*index].step) && is_new(&steps[start..*index], &steps[*index])
    });
    // What the step does is reported as repeating, but a first delivery often changes more than the later ones.
    let is_typical = |index: usize| {
        (middle..steps.len()).any(|later| {
            route(later) == route(index) && act_alike(steps[later].step, steps[index].step)
        })
    };
    (start..steps.len()).find(|&index| {
        steps[index].sent_by >= settled
            && kinds[index] == kinds[usual]
            && recurs(index)
            && is_typical(index)
    })
}

fn describe_exchange(program: &Program, steps: &[Traced], index: usize) -> String {
    let last = &steps[index];
    let request = request_of(steps, last);
    let sends = [request, Some(last)]
        .into_iter()
        .flatten()
        .filter_map(|traced| {
            let Cause::Delivery(from, message) = &traced.step.cause else {
                return None;
            };
            let [from, to] = [*from, traced.process].map(|id| program.name(id));
            let line = traced
                .sent_by
                .map(|sender| steps[sender].step.at_line(message.line));
            Some(format!(
                "{from} sends {} to {to}{}",
                message.label(MAX_SHOWN),
                line.unwrap_or_default()
            ))
        });
    let ending = match handler_of(last.step).and_then(|handler| program.callee(handler)) {
        Some(called) => describe_result(program, called, request, last.step),
        None => describe_delivery(request, last.step),
    };
    format!(
        "This kind of exchange repeats: {}. {ending}",
        Vec::from_iter(sends).join(", and ")
    )
}

/// Names the parts of the variables that a step changes, or else what it writes to.
fn changes(step: &Step) -> Option<String> {
    let paths = step.changed_paths().into_iter().take(MAX_NAMED);
    let changed =
        Vec::from_iter(paths.map(|(path, _, line)| format!("`{path}`{}", step.at_line(line))));
    match (&changed[..], &step.outcome.trail.mutation) {
        ([], mutation) => mutation
            .as_ref()
            .map(|(name, line)| format!("writes to {}", with_line(name, *line))),
        _ => Some(format!("changes {}", list(&changed))),
    }
}

/// Says what the handler of an exchange's last message does.
fn describe_delivery(request: Option<&Traced>, last: &Step) -> String {
    let sends = if last.messages.is_empty() {
        "sends nothing"
    } else {
        "sends a message"
    };
    let effect = changes(last).map_or(sends.into(), |changes| format!("{changes}, and {sends}"));
    // A refusal repeats because of the condition under which its sender has returned.
    let refusal = request.and_then(|Traced { step, .. }| {
        Some(format!(" Before that, {} {}.", named(step), step.exit()?))
    });
    format!(
        "At the receiver, {} {effect}.{}{}",
        named(last),
        exit(last),
        refusal.unwrap_or_default()
    )
}

/// Says where the result of a call comes from. What the caller does with it is mostly hidden in local variables.
fn describe_result(
    program: &Program,
    called: usize,
    request: Option<&Traced>,
    last: &Step,
) -> String {
    let Handler { name, line, .. } = &program.handlers[called];
    // If the called handler has awaited, the step that sends its result has only resumed it.
    let exit = request
        .filter(|traced| handler_of(traced.step) == Some(called))
        .map(|traced| exit(traced.step));
    let changes = changes(last).map(|changes| format!(" The caller {changes}."));
    format!(
        "That result comes from {}.{}{}",
        with_line(name, *line),
        exit.unwrap_or_default(),
        changes.unwrap_or_default()
    )
}

/// Names the kinds of input after which nothing is ever sent or decided, with what the last one does instead.
fn silent_handlers(program: &Program, steps: &[Traced]) -> Vec<String> {
    let mut inputs = Vec::from_iter(steps.iter().filter_map(|Traced { step, .. }| {
        let kind = match &step.cause {
            Cause::Proposal(..) => (0, 0),
            Cause::Delivery(_, it) => (it.payload.handler, message_kind(program, &it.payload)),
            _ => return None,
        };
        Some((kind, *step))
    }));
    inputs.sort_by_key(|it| it.0);
    let kinds = inputs.chunk_by(|one, next| one.0 == next.0);
    let silent = kinds.filter(|calls| calls.iter().all(|it| it.1.outcome.is_silent()));
    let describe = |calls: &[((usize, u32), &Step)]| {
        let (kind, last) = calls[calls.len() - 1];
        let times = match calls.len() {
            1 => "once".into(),
            times => count(times as u64, "time", "times"),
        };
        let called = program.callee(kind.0);
        let has_other_kinds = inputs.iter().any(|it| it.0.0 == kind.0 && it.0 != kind);
        let runs = match (called, delivered(last).filter(|_| has_other_kinds)) {
            (Some(called), _) => {
                let Handler { name, line, .. } = &program.handlers[called];
                format!(
                    "A caller gets a result of {} {times}",
                    with_line(name, *line)
                )
            }
            (None, Some(message)) => format!(
                "{} runs {times} for a message like {}",
                named(last),
                message.label(MAX_SHOWN)
            ),
            (None, None) => format!("{} runs {times}", named(last)),
        };
        let changes = changes(last).map(|changes| format!(" The last time, it {changes}."));
        format!(
            "{runs}, but sends and decides nothing.{}{}",
            changes.unwrap_or_default(),
            exit(last)
        )
    };
    silent.take(MAX_NAMED).map(describe).collect()
}

fn never_ran(program: &Program, steps: &[Traced]) -> Option<String> {
    let ran = Vec::from_iter(steps.iter().filter_map(|traced| handler_of(traced.step)));
    // The handlers of clients' messages have the name of the entry point.
    let unused = program
        .handlers
        .iter()
        .enumerate()
        .filter(|(_, handler)| handler.name != program.handlers[0].name);
    let unused = unused.filter(|(index, handler)| !handler.is_result && !ran.contains(index));
    let names = Vec::from_iter(unused.map(|(_, handler)| with_line(&handler.name, handler.line)));
    let more = names.len().saturating_sub(MAX_NAMED);
    let names = [
        &names[..names.len() - more],
        &Vec::from_iter((more > 0).then(|| format!("{more} more"))),
    ]
    .concat();
    (!names.is_empty()).then(|| format!("In this run, {} never ran.", list(&names)))
}

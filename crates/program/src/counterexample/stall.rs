//! Says where a run that decides nothing stops: at an exchange that repeats, or else at the last step with an effect.
//! It states only what the run shows, and does not guess what the program was meant to do.

use std::cmp::Reverse;

use super::traced::Traced;
use crate::program::Program;
use crate::protocol::{Cause, Message, Step};
use crate::reply::Handler;
use crate::words::{MAX_SHOWN, count, list};

/// An exchange repeats if the second half of the steps has it this often, or if a timer sends messages this often.
const MIN_REPEATS: usize = 3;
/// The most handlers that a sentence names.
const MAX_NAMED: usize = 4;

pub struct Diagnosis {
    pub says: String,
    /// Whether an exchange repeats.
    pub repeats: bool,
    /// The number of steps that show that exchange once, or else that reach the last delivery.
    pub length: usize,
}

/// Diagnoses the steps from `start` on, which have no faults.
pub fn diagnose(program: &Program, steps: &[Traced], start: usize) -> Diagnosis {
    let repeated = repeated_delivery(program, steps, start);
    let mut sentences = match repeated {
        Some(index) => vec![describe_exchange(program, steps, index)],
        None => describe_end(program, &steps[start..]),
    };
    sentences.extend(never_ran(program, steps).filter(|_| start == 0));
    let last_delivery = || {
        steps
            .iter()
            .rposition(|traced| delivered(traced.step).is_some())
    };
    Diagnosis {
        says: sentences.join(" "),
        repeats: repeated.is_some(),
        length: repeated.or_else(last_delivery).map_or(0, |index| index + 1),
    }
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
    let line = step.outcome.return_line;
    line.map_or_else(String::new, |line| format!(" It returns at line {line}."))
}

/// Returns the step that sent a step's message, if it was itself handling one.
fn request_of<'a>(steps: &'a [Traced], traced: &Traced) -> Option<&'a Traced<'a>> {
    Some(&steps[traced.sent_by?]).filter(|request| delivered(request.step).is_some())
}

/// Returns whether no earlier step runs the same handler, changes the same variables and sends as many messages.
pub fn is_new(earlier: &[Traced], Traced { step, .. }: &Traced) -> bool {
    earlier.iter().all(|Traced { step: other, .. }| {
        let [mine, theirs] = [step, other].map(|step| step.changes.iter().map(|(name, _)| name));
        step.handler != other.handler
            || step.messages.len() != other.messages.len()
            || mine.ne(theirs)
    })
}

/// Returns whether the same timer keeps sending messages, on any process.
fn is_periodic(steps: &[Traced]) -> bool {
    let timers = steps.iter().map(|traced| traced.step);
    let timers =
        Vec::from_iter(timers.filter(|step| step.cause == Cause::Timer && !step.is_tick()));
    timers.last().is_some_and(|last| {
        let same = timers.iter().filter(|step| step.handler == last.handler);
        same.count() >= MIN_REPEATS
    })
}

/// Returns a delivery that keeps recurring, from soon after the run has stopped doing anything new. A reply without an
/// effect is preferred, because the process that ignores it is the one that fails to move on. Of several such replies,
/// the most frequent one to the request that was reached last belongs to the phase that fails.
fn repeated_delivery(program: &Program, steps: &[Traced], start: usize) -> Option<usize> {
    let middle = (start + steps.len()) / 2;
    let shape = |traced: &Traced| {
        let Cause::Delivery(from, message) = &traced.step.cause else {
            return None;
        };
        let (request, is_ignored) = (request_of(steps, traced), !has_effect(traced.step));
        let rank = (
            is_ignored,
            request.is_some(),
            traced.step.messages.is_empty(),
        );
        let phase = handler_of(request.filter(|_| is_ignored).unwrap_or(traced).step);
        let route = Reverse((message.payload.handler, *from, traced.process));
        Some((rank, phase, route))
    };
    let mut counts = Vec::new();
    for shape in steps[middle..].iter().filter_map(shape) {
        match counts.iter_mut().find(|(known, _)| *known == shape) {
            Some((_, count)) => *count += 1,
            None => counts.push((shape, 1)),
        }
    }
    // If processes take turns, as candidates do, their timer repeats long before any route does.
    let (best, _) = counts
        .iter()
        .max_by_key(|&&((rank, phase, route), count)| {
            let first_run = steps
                .iter()
                .position(|traced| handler_of(traced.step) == phase);
            (count >= MIN_REPEATS, rank, first_run, count, route)
        })
        .filter(|(_, count)| *count >= MIN_REPEATS || is_periodic(&steps[start..]))?;
    // A program without timers has no start-up, such as an election, that would have to be skipped.
    let settles_by = if program.traits.uses_timers {
        middle
    } else {
        start
    };
    let settled = (start..settles_by).rfind(|index| {
        has_effect(steps[*index].step) && is_new(&steps[start..*index], &steps[*index])
    });
    (start..steps.len()).find(|&index| {
        steps[index].sent_by >= settled && shape(&steps[index]).as_ref() == Some(best)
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
            Some(format!("{from} sends {} to {to}", message.label(MAX_SHOWN)))
        });
    let handler = handler_of(last.step).map(|index| &program.handlers[index]);
    let result = handler.filter(|handler| handler.is_result);
    let ending = match result.and_then(|result| program.receiver(&result.name)) {
        Some(called) => describe_result(program, called, request, last.step),
        None => describe_delivery(request, last.step),
    };
    format!(
        "This exchange repeats: {}. {ending}",
        Vec::from_iter(sends).join(", and ")
    )
}

/// Names the variables that a step changes, if there are any.
fn changes(step: &Step) -> Option<String> {
    let changed = step.changes.iter().take(MAX_NAMED);
    let changed = Vec::from_iter(changed.map(|(name, _)| format!("`{name}`")));
    (!changed.is_empty()).then(|| format!("changes {}", list(&changed)))
}

/// Says what the handler of an exchange's last message does.
fn describe_delivery(request: Option<&Traced>, last: &Step) -> String {
    let changes = changes(last);
    let effect = changes.as_deref().unwrap_or(if last.messages.is_empty() {
        "changes nothing and sends nothing"
    } else {
        "changes nothing"
    });
    // A refusal repeats because of the condition under which its sender has returned.
    let refusal = request.and_then(|Traced { step, .. }| {
        let (sender, line) = (named(step), step.outcome.return_line?);
        Some(format!(" Before that, {sender} returns at line {line}."))
    });
    format!(
        "There, {} {effect}.{}{}",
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

/// Names the last step with an effect, and the handlers that never had one.
fn describe_end(program: &Program, steps: &[Traced]) -> Vec<String> {
    let mut effective = steps
        .iter()
        .filter(|traced| has_effect(traced.step) && !traced.step.is_tick());
    let last = effective.next_back().map(|Traced { process, step, .. }| {
        let line = step.handler.as_ref().map_or(0, |(_, line)| *line);
        let (name, action) = (program.name(*process), step.action_with_sender(program));
        format!("Nothing changes after {name} {action} (line {line}).")
    });
    // Then the proposals themselves have had no effect.
    let last = last.or_else(|| {
        let is_proposal = |traced: &&Traced| matches!(traced.step.cause, Cause::Proposal(..));
        let Traced { step, .. } = steps.iter().rfind(is_proposal)?;
        Some(format!("{} does nothing.{}", named(step), exit(step)))
    });
    let idle = (1..program.handlers.len()).filter_map(|handler| {
        let is_call = |step: &&Step| handler_of(step) == Some(handler);
        let calls = Vec::from_iter(steps.iter().map(|traced| traced.step).filter(is_call));
        let first = calls
            .first()
            .filter(|_| !calls.iter().any(|step| has_effect(step)))?;
        let messages = count(calls.len() as u64, "message", "messages");
        Some(format!(
            "{} gets {messages}, and does nothing.{}",
            named(first),
            exit(calls.last()?)
        ))
    });
    last.into_iter().chain(idle.take(MAX_NAMED)).collect()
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

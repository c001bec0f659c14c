//! Checks a finished run of a program for violations of termination (without faults, a single proposal is learned) and
//! progress (retries succeed while a majority is up).

use paxos_scenario::history::Run;
use paxos_sim::base::{ProcessId, Value};
use paxos_sim::simulation::{Fact, LossReason};

use crate::live::command_id;
use crate::monitor::Monitor;
use crate::program::Program;
use crate::property::Property;
use crate::protocol::{Cause, Programmed};
use crate::words::without_number;

/// Returns the liveness property that a finished run violates, with a description. One run cannot prove that progress
/// is impossible, or that timers will never help, so those cases count only if the scenario expects the violation.
pub fn violation(
    run: &Run<Programmed>,
    program: &Program,
    expected: Option<Property>,
) -> Option<(Property, String)> {
    let (cluster, monitor) = (run.cluster(), run.cluster().observer());
    let is_at_rest =
        cluster.count_under_way() == 0 && cluster.processes().all(|(_, it)| it.node.due.is_none());
    let is_expected = expected.is_some_and(Property::is_liveness);
    if !monitor.violations.is_empty() || !(is_expected || is_at_rest && program.traits.decides()) {
        return None;
    }
    // The proposals since the last fault, whether there was a fault, and the processes that have received a message.
    let (mut proposals, mut has_faults, mut receivers) = (Vec::new(), false, Vec::new());
    let mut latest = None;
    for event in run.events().iter() {
        match &event.fact {
            Fact::Step { process, step } => match step.cause {
                Cause::Proposal(value, _) => proposals.push(*latest.insert((*process, value))),
                Cause::Delivery(..) if !receivers.contains(process) => receivers.push(*process),
                _ => {}
            },
            // A message to a process that is down is not a further fault.
            Fact::Lost {
                why: LossReason::ReceiverDown,
                ..
            } => {}
            Fact::Lost { .. } | Fact::Duplicated { .. } | Fact::Crashed { .. } => {
                (proposals, has_faults) = (Vec::new(), true)
            }
            _ => {}
        }
    }
    let (last, value) = latest?;
    let is_up = |id: &ProcessId| cluster.process(*id).is_some_and(|it| it.up);
    let has_decided =
        monitor.first.is_some() || !program.traits.uses_learn && !monitor.committed.is_empty();
    if expected == Some(Property::Progress) {
        let acceptors = program.having(|roles| roles.acceptor);
        let has_majority = 2 * acceptors.iter().filter(|id| is_up(id)).count() > acceptors.len();
        let (is_stuck, text) =
            describe_retries(monitor, program, &proposals, (last, value), has_decided);
        return (has_majority && is_stuck).then_some((Property::Progress, text));
    }
    let mut learners = program.having(|roles| roles.learner);
    learners.retain(is_up);
    // Every learner must learn if the scenario expects a violation. Otherwise, a decision by any process suffices if
    // the learners receive no message, or if the program runs on servers, which each have every role.
    let needs_learners = is_expected
        || !program.traits.uses_servers && learners.iter().any(|id| receivers.contains(id));
    let who = match learners.iter().find(|id| !monitor.learned.contains_key(id)) {
        Some(id)
            if needs_learners && program.traits.uses_learn
                || !has_decided && !program.traits.uses_servers =>
        {
            format!("{} has not", program.name(*id))
        }
        _ => (!has_decided).then(|| "no process has".into())?,
    };
    let messages = if cluster.count_under_way() == 0 {
        "Every message has arrived"
    } else {
        "The run ends with messages in flight"
    };
    let text = format!("{messages}, and {who} learned a value.");
    let applies =
        proposals.len() == 1 && !program.traits.takes_requests && (!has_faults || is_expected);
    applies.then_some((Property::Termination, text))
}

/// Returns whether the latest proposal is still without a result, and a sentence that says how often it was tried.
/// `proposals` are those since the last fault.
fn describe_retries(
    monitor: &Monitor,
    program: &Program,
    proposals: &[(ProcessId, Value)],
    (last, value): (ProcessId, Value),
    has_decided: bool,
) -> (bool, String) {
    // A client command may be retried at any server, whereas a proposal is retried by the same proposer.
    let is_retry = |it: &&(ProcessId, _)| {
        if program.traits.takes_requests {
            it.1 == value
        } else {
            it.0 == last
        }
    };
    let tries = proposals.iter().rev().take_while(is_retry).count();
    match monitor.commands.get(&command_id(value)) {
        Some(command) if tries < 2 => (
            command.answered.is_none(),
            format!("“{}” has no reply.", without_number(&command.text)),
        ),
        None if tries < 2 => (!has_decided, "No value is learned.".into()),
        Some(command) => (
            command.answered.is_none(),
            format!(
                "“{}” has been sent {tries} times, and has no reply.",
                without_number(&command.text)
            ),
        ),
        None => (
            !has_decided,
            format!(
                "{} has tried {tries} times alone, and no value is learned.",
                program.name(last)
            ),
        ),
    }
}

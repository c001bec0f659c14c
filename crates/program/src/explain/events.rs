//! Accessors for the events and the variables of a program's run, used to write the captions that explain a
//! counterexample.

use paxos_scenario::history::Run;
use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::simulation::{Cluster, Envelope, Event, Fact};

use crate::picture::used_variables;
use crate::protocol::{Message, Programmed, Step, step_of};
use crate::words::{MAX_SHOWN, list};

/// The maximum number of variables that one caption lists.
pub const MAX_VARIABLES: usize = 6;

/// A recorded run of a program.
pub type Played = Run<Programmed>;

/// Lists a process's variables whose names pass `keeps`, as in “a = 1 and b = 2”. Returns `None` if there are none.
pub fn describe_variables(
    cluster: &Cluster<Programmed>,
    id: ProcessId,
    keeps: impl Fn(&str) -> bool,
) -> Option<String> {
    let variables = used_variables(cluster, id)
        .into_iter()
        .filter(|it| keeps(&it.name))
        .take(MAX_VARIABLES);
    let texts = variables.map(|it| {
        format!(
            "{} = {}",
            shorten(&it.name, MAX_SHOWN),
            shorten(&it.text, MAX_SHOWN)
        )
    });
    Some(list(&Vec::from_iter(texts))).filter(|it| !it.is_empty())
}

/// Like [`describe_variables`] for each of two clusters, but lists only the variables that differ between them.
pub fn describe_differences(
    clusters: [&Cluster<Programmed>; 2],
    id: ProcessId,
    keeps: impl Fn(&str) -> bool,
) -> [Option<String>; 2] {
    let [was, is] = clusters.map(|it| used_variables(it, id));
    let differs =
        |name: &str| was.iter().find(|it| it.name == name) != is.iter().find(|it| it.name == name);
    clusters.map(|it| describe_variables(it, id, |name| keeps(name) && differs(name)))
}

/// Returns the process and the handler call of the run's latest step, if it has one.
pub fn last_step(run: &Played) -> Option<(ProcessId, &Step)> {
    run.events().iter().skip(run.last_step()).find_map(step_of)
}

pub fn sent_envelope(event: &Event<Programmed>) -> Option<&Envelope<Message>> {
    match &event.fact {
        Fact::Sent(envelope) => Some(envelope),
        _ => None,
    }
}

pub fn delivered(event: &Event<Programmed>) -> Option<&Envelope<Message>> {
    match &event.fact {
        Fact::Delivered(envelope) => Some(envelope),
        _ => None,
    }
}

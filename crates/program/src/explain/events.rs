//! Accessors for the events and the variables of a program's run, used to write the captions that explain a
//! counterexample.

use paxos_scenario::history::Run;
use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::simulation::{Cluster, Envelope, Event, Fact};

use crate::picture::used_variables;
use crate::protocol::{Message, Programmed, Step, step_of};
use crate::reply::Variable;
use crate::words::{MAX_SHOWN, list};

/// The maximum number of variables that one caption lists.
pub const MAX_VARIABLES: usize = 6;

/// A recorded run of a program.
pub type Played = Run<Programmed>;

/// Lists variables, as in “a = 1 and b = 2”. Returns `None` if there are none.
fn describe<'a>(variables: impl Iterator<Item = &'a Variable>) -> Option<String> {
    let texts = variables.take(MAX_VARIABLES).map(|it| {
        format!(
            "{} = {}",
            shorten(&it.name, MAX_SHOWN),
            shorten(&it.text, MAX_SHOWN)
        )
    });
    Some(list(&Vec::from_iter(texts))).filter(|it| !it.is_empty())
}

/// Lists the variables that a process uses and that pass `keeps`. Returns `None` if there are none.
pub fn describe_variables(
    cluster: &Cluster<Programmed>,
    id: ProcessId,
    keeps: impl Fn(&Variable) -> bool,
) -> Option<String> {
    describe(
        used_variables(cluster, id)
            .into_iter()
            .filter(|it| keeps(it)),
    )
}

/// Returns a process's variable, or a field of one, even if the process has not used it.
fn variable<'a>(
    cluster: &'a Cluster<Programmed>,
    id: ProcessId,
    name: &str,
) -> Option<&'a Variable> {
    let variables = cluster.process(id)?.node.variables.iter();
    variables
        .flat_map(|it| it.rows())
        .find(|it| it.name == name)
}

/// Like [`describe_variables`] for each of two clusters, but lists the variables that differ between them and that the
/// process uses in either one.
pub fn describe_differences(
    clusters: [&Cluster<Programmed>; 2],
    id: ProcessId,
    keeps: impl Fn(&Variable) -> bool,
) -> [Option<String>; 2] {
    let mut pairs = Vec::new();
    for used in clusters.into_iter().flat_map(|it| used_variables(it, id)) {
        let pair = clusters.map(|it| variable(it, id, &used.name));
        if keeps(used) && pair[0] != pair[1] && !pairs.contains(&pair) {
            pairs.push(pair);
        }
    }
    [0, 1].map(|side| describe(pairs.iter().filter_map(|pair| pair[side])))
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

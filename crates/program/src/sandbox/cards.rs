//! What a process's card shows.

use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::simulation::Cluster;
use serde_json::{Value, json};

use crate::program::Program;
use crate::protocol::Programmed;
use crate::reply::Variable;

/// The most variables of a process, and the most characters of a value.
const VARIABLES: usize = 60;
const LENGTH: usize = 300;

/// The name of a variable or handler as the page gets it. A link must not be able to flood the page with text.
pub fn shown_name(name: &str) -> String {
    shorten(name, 100)
}

/// The state of a process.
pub fn card(cluster: &Cluster<Programmed>, id: ProcessId) -> Value {
    let Some(process) = cluster.process(id) else {
        return Value::Null;
    };
    let variable = |it: &Variable| json!({"name": shown_name(&it.name), "text": shorten(&it.text, LENGTH), "brief": shorten(&it.brief, LENGTH)});
    json!({
        "isUp": process.up,
        "hasTimer": process.node.due.is_some(),
        "learned": process.node.learned.as_ref().map(|it| shorten(it, LENGTH)),
        "variables": Vec::from_iter(process.node.variables.iter().take(VARIABLES).map(variable)),
    })
}

/// Every process has all of the file's variables. Those that matter to it are the ones that a process with the same
/// roles has changed by the end of one of these runs.
pub fn rows(program: &Program, ends: [&Cluster<Programmed>; 2], id: ProcessId) -> Vec<String> {
    let processes = ends.into_iter().flat_map(Cluster::processes);
    let peers = processes.filter(|(other, _)| program.roles(*other) == program.roles(id));
    let peers = Vec::from_iter(peers.map(|(_, it)| &it.node));
    let mut names = Vec::new();
    for Variable { name, .. } in peers.iter().flat_map(|node| &*node.variables) {
        if names.len() < VARIABLES
            && !names.contains(name)
            && peers.iter().any(|node| node.changed.contains(name))
        {
            names.push(name.clone());
        }
    }
    names.iter().map(|name| shown_name(name)).collect()
}

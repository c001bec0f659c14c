//! A snapshot of a replicated log: its slots, what its servers have executed, and the replies that its clients got.

use std::collections::BTreeMap;

use serde::{Serialize, Serializer};

use crate::base::ProcessId;
use crate::clients::{Answer, History, Linearizability, chosen_log, overflows, unanswered};
use crate::protocol::multi::{Request, Store};
use crate::simulation::{Cluster, Process, Setup};

/// The state of a replicated log and its clients.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct LogState {
    /// The chosen command of each slot, from slot 1, with `None` for a gap.
    pub slots: Vec<Option<String>>,
    /// The servers that execute the log.
    pub servers: Vec<ServerState>,
    /// The commands that clients have sent, in order, with their replies.
    pub clients: Vec<ClientCommand>,
    /// The answered commands that were proposed directly to a server. Their `client` is the name of that server.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub direct: Vec<ClientCommand>,
    /// How many of the clients' commands have no reply, including those that are still queued.
    pub unanswered: usize,
    /// Whether a single server could have given those replies; `None` if that is unchecked or unknown.
    pub linearizable: Option<bool>,
    /// The full verdict on linearizability, which distinguishes a history that was not checked from one whose check
    /// gave no answer.
    #[serde(serialize_with = "by_name")]
    pub linearizability: Linearizability,
    /// The `add` commands that had no effect because the sum was out of range.
    pub overflows: Vec<String>,
    /// The sets of acceptors so far, oldest first, if the membership can change.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub configurations: Vec<ConfigurationState>,
    /// How many replies said only "done", without a result.
    #[serde(skip)]
    pub without_result: usize,
}

/// The acceptors that govern a range of slots.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct ConfigurationState {
    /// The first slot of the range.
    pub from: u32,
    /// The names of the acceptors.
    pub members: Vec<String>,
}

fn by_name<S: Serializer>(verdict: &Linearizability, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(verdict.name())
}

/// A value in the key-value store. In JavaScript it becomes the nearest floating-point number, as with `JSON.parse`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number(pub i64);

impl Serialize for Number {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match cfg!(target_arch = "wasm32") {
            true => serializer.serialize_f64(self.0 as f64),
            false => serializer.serialize_i64(self.0),
        }
    }
}

/// A client's command, with its reply.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct ClientCommand {
    /// The client's name.
    pub client: String,
    /// The command's text, such as `set x 1`.
    pub command: String,
    /// Whether the client has received a reply.
    pub answered: bool,
    /// The number in the reply. It is `None` if there is no reply, if the key has no number, or if the reply says only
    /// "done".
    pub told: Option<Number>,
    /// Whether the reply says that the key has no number.
    #[serde(skip)]
    pub is_unset: bool,
}

/// The state of a replica.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct ServerState {
    /// The server's name.
    pub process: String,
    /// The number of slots that the server has executed.
    pub executed: u32,
    /// The contents of the server's key-value store.
    pub numbers: BTreeMap<String, Number>,
    /// Whether the server is up and believes that it is the leader.
    pub leads: bool,
    /// The remaining milliseconds of the server's lease by its own clock, if it holds one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lease: Option<u64>,
    /// For a former member: `leaving` while the cluster still needs it, and `removed` once it can be switched off.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub membership: Option<&'static str>,
}

impl ServerState {
    /// Returns the state of a process, if it is a Multi-Paxos replica.
    fn of(setup: &Setup, cluster: &Cluster, id: ProcessId, process: &Process) -> Option<Self> {
        let node = process.node.multi()?;
        let (replica, mut store) = (node.replica.as_ref()?, Store::default());
        for request in replica
            .done()
            .iter()
            .flat_map(|command| Request::parse(cluster.text(*command)))
        {
            store.apply(&request);
        }
        let mut numbers = BTreeMap::new();
        numbers.extend(
            store
                .all()
                .map(|(key, number)| (key.to_owned(), Number(number))),
        );
        Some(Self {
            process: setup.spec(id).name.to_string(),
            executed: replica.executed(),
            numbers,
            leads: process.up && node.leader.as_ref().is_some_and(|leader| leader.leads()),
            lease: cluster.lease_of(id),
            membership: cluster.is_removed(id).then(|| {
                if cluster.is_still_needed(id) {
                    "leaving"
                } else {
                    "removed"
                }
            }),
        })
    }
}

impl LogState {
    /// Returns the state of a cluster's replicated log, if its protocol has one.
    pub fn of(setup: &Setup, cluster: &Cluster) -> Option<Self> {
        if !setup.protocol.has_log() {
            return None;
        }
        let server = |(id, process)| ServerState::of(setup, cluster, id, process);
        let (history, mut linearizability) = History::checked(cluster);
        // Report a run without clients as unchecked, unless there is a violation. Users' programs rely on that.
        if cluster.operations().is_empty() && linearizability != Linearizability::Violated {
            linearizability = Linearizability::Unchecked;
        }
        let mut commands = history.commands.iter().map(|asked| ClientCommand {
            client: setup.spec(asked.client).name.to_string(),
            command: asked.command.to_string(),
            answered: asked.answer.is_some(),
            is_unset: asked.answer == Some(Answer::Number(None)),
            told: match asked.answer {
                Some(Answer::Number(number)) => number.map(Number),
                _ => None,
            },
        });
        let slots = chosen_log(cluster).into_iter();
        let configurations = cluster
            .membership()
            .map_or(&[][..], |all| all.configurations())
            .iter();
        let configurations = configurations.map(|its| ConfigurationState {
            from: its.from,
            members: its
                .quorums
                .acceptors()
                .iter()
                .map(|id| setup.spec(id).name.to_string())
                .collect(),
        });
        Some(Self {
            configurations: configurations.collect(),
            slots: slots.map(|command| Some(command?.to_string())).collect(),
            servers: cluster.processes().filter_map(server).collect(),
            // The history lists the clients' commands first, and then those that were proposed directly to a server.
            clients: commands.by_ref().take(cluster.operations().len()).collect(),
            direct: commands.collect(),
            unanswered: unanswered(cluster),
            without_result: history
                .commands
                .iter()
                .filter(|asked| asked.answer == Some(Answer::Done))
                .count(),
            linearizable: match linearizability {
                Linearizability::Holds => Some(true),
                Linearizability::Violated => Some(false),
                Linearizability::Unchecked | Linearizability::Unknown => None,
            },
            linearizability,
            overflows: overflows(cluster).iter().map(ToString::to_string).collect(),
        })
    }
}

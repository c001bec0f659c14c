//! Tools for scripting a counterexample about leases or membership changes.
//!
//! Each command is executed on a simulated cluster as it is added to the script. The network holds every message, and
//! the script releases them one at a time.

use std::sync::Arc;

use crate::base::ProcessId;
use crate::checker::ModelNames;
use crate::clients::{History, Linearizability};
use crate::protocol::{Invariant, Kind};
use crate::scenario::{Expected, Note, Scenario, When};
use crate::simulation::{
    Cluster, Command, Millis, Network, Nth, ProcessSpec, Roles, Selector, Setup,
};

use super::counterexample::drop_undelivered;
use super::evidence;
use super::extension::EXTENDED;
use super::replay::{DELAY, STEP};

/// The two leaders. The first has the lower ballot.
pub(super) const LEADERS: [ProcessId; 2] = [ProcessId(0), ProcessId(1)];

/// Returns the process id of the model's acceptor with this number.
pub(super) fn acceptor(number: u32) -> ProcessId {
    ProcessId(2 + number as u16)
}

/// Returns a Multi-Paxos setup with two leaders, the model's acceptors and these clients, whose network holds every
/// message.
pub(super) fn two_leader_setup(names: &ModelNames, clients: &[&str]) -> Setup {
    let mut processes = Vec::<ProcessSpec>::new();
    let spare = ["P", "Q"].map(Arc::from);
    let leaders = names
        .proposers
        .iter()
        .chain(&spare)
        .take(2)
        .map(|name| (&**name, Roles::PROPOSER));
    let acceptors = names
        .acceptors
        .iter()
        .map(|name| (&**name, Roles::ACCEPTOR));
    for (name, roles) in leaders
        .chain(acceptors)
        .chain(clients.iter().map(|name| (*name, Roles::CLIENT)))
    {
        let mut name = name.to_owned();
        // Make the name unique by adding primes.
        while processes.iter().any(|spec| *spec.name == name) {
            name.push('′');
        }
        processes.push(ProcessSpec {
            name: name.into(),
            roles,
        });
    }
    let network = Network {
        hold: true,
        ..Network::with_delay(DELAY.0 as u32, DELAY.0 as u32).unwrap_or_default()
    };
    Setup {
        protocol: EXTENDED,
        processes,
        network,
        nack: false,
        ..Setup::default()
    }
}

/// Applies commands to a cluster, and records them as a script.
pub(super) struct ScriptBuilder {
    scenario: Scenario,
    cluster: Cluster,
}

impl ScriptBuilder {
    pub(super) fn new(setup: Setup) -> Result<Self, String> {
        let cluster = Cluster::new(&setup).map_err(|why| why.to_string())?;
        Ok(Self {
            scenario: Scenario::new(setup, Vec::new()),
            cluster,
        })
    }

    /// Applies a command now, and appends it to the script.
    pub(super) fn command(&mut self, command: Command) {
        self.scenario
            .script
            .push((self.cluster.now(), command.clone()));
        self.cluster.apply(command, &mut Vec::new());
    }

    pub(super) fn propose(&mut self, process: ProcessId, value: &str) {
        self.command(Command::Propose {
            process,
            value: value.into(),
        });
    }

    pub(super) fn wait(&mut self, time: Millis) {
        self.cluster
            .run_before(self.cluster.now().after(time), &mut Vec::new());
    }

    /// Delivers the held messages of a kind one by one, and waits for `STEP` after each, so that it arrives. `None`
    /// stands for any sender or any slot.
    pub(super) fn deliver(
        &mut self,
        kind: Kind,
        from: Option<ProcessId>,
        to: ProcessId,
        slot: Option<u32>,
    ) {
        let held = self.cluster.held().filter(|its| {
            (its.message.kind(), its.to) == (kind, to)
                && from.is_none_or(|from| from == its.from)
                && slot.is_none_or(|slot| its.message.slot() == Some(slot))
        });
        for name in held.map(Nth::of).collect::<Vec<_>>() {
            self.command(Command::Release {
                message: Some(Selector::Nth(name)),
            });
            self.wait(STEP);
        }
    }

    /// Returns the script as a scenario with captions (`notes`). Fails if the cluster has not violated the invariant.
    pub(super) fn finish(
        self,
        invariant: Invariant,
        steps: usize,
        summary: &str,
    ) -> Result<Scenario, String> {
        let (mut scenario, name) = (self.scenario, invariant.name());
        if self.cluster.failure(invariant).is_none() {
            return Err(format!(
                "the simulator does not violate {name} on this schedule"
            ));
        }
        scenario.until = self.cluster.now();
        drop_undelivered(&mut scenario);
        scenario.id = format!("{name}-in-{steps}-steps");
        scenario.title = format!("Counterexample to {name}: {steps} steps in the model");
        scenario.summary = summary.into();
        // The script's steps differ from the model's, so pass `usize::MAX` as the model's step count, which keeps the
        // titles from saying "Step 1 of N". The opening note, which would show that count, is replaced below.
        scenario.notes = evidence::notes(&scenario, invariant, usize::MAX);
        let cause = evidence::cause(&scenario);
        if let Some(opening) = scenario.notes.first_mut() {
            opening.text = format!("This run violates {name}. {}{cause}", invariant.violation());
        }
        if invariant == Invariant::FreshReads
            && History::checked(&self.cluster).1 == Linearizability::Violated
        {
            // Add a note for the moment when the client gets the stale result, which is the last message to arrive.
            scenario.notes.push(Note {
                when: When::At(Millis(scenario.until.0 - (STEP.0 - DELAY.0))),
                title: "The stale read arrives".into(),
                text: format!(
                    "The client gets a result from before the acknowledged write.{cause}"
                ),
                about: Vec::new(),
            });
        }
        scenario.expect.violation = Expected::Just(invariant);
        Ok(scenario)
    }
}

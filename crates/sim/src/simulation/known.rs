//! The cluster as one of its processes knows it.

use crate::base::ProcessId;
use crate::protocol::Protocol;

use super::links::Links;
use super::plan::Plan;
use super::process::All;
use super::{Cluster, Event, Fact, Process};

impl<P: Protocol> Cluster<P> {
    /// Returns the cluster as one process knows it, after these events of its run: of the others only what
    /// their messages have told it, as chosen what it can tell by those, and on their way the messages
    /// that it sent itself. It is there to be looked at, and does not go on.
    pub fn known_by<'a>(
        &self,
        id: ProcessId,
        events: impl IntoIterator<Item = &'a Event<P>>,
    ) -> Self
    where
        P: 'a,
    {
        let mut known = self.clone();
        let config = known.setup.clone();
        // Whether somebody else is up nobody can know: silence says nothing.
        let strangers = (0..).map(ProcessId).zip(&self.processes);
        let strangers = strangers.map(|(other, process)| match other == id {
            true => process.clone(),
            false => Process {
                joined: process.joined,
                ..Process::new(P::node(&config.protocol, other, self.roles(other)))
            },
        });
        let strangers: Vec<Process<P>> = strangers.collect();
        known.processes.clone_from(&strangers);
        let mut steps: Vec<(ProcessId, P::Step)> = Vec::new();
        for event in events {
            match &event.fact {
                Fact::Delivered(envelope) if envelope.to == id && envelope.from != id => {
                    let from = usize::from(envelope.from.0);
                    let vote = P::hear(&mut known.processes[from].node, &envelope.message);
                    steps.extend(vote.map(|step| (envelope.from, step)));
                }
                Fact::Step { process, step } if *process == id => steps.push((id, step.clone())),
                // What others said was only in its memory. What it did itself can be read from its storage.
                Fact::Crashed { process, .. } if *process == id => {
                    known.processes.clone_from(&strangers);
                    steps.retain(|(process, _)| *process == id);
                }
                _ => {}
            }
        }
        known.observer = match self.processes.get(usize::from(id.0)) {
            Some(process) => P::observer_at(&config.protocol, &process.node),
            None => P::observer(&config.protocol),
        };
        // Invariants are about the whole cluster, and this is not it.
        P::unwatch(&mut known.observer);
        for (process, step) in &steps {
            let nodes = All(&known.processes);
            P::saw_step(
                &mut known.observer,
                &config.protocol,
                &nodes,
                *process,
                step,
            );
        }
        known.transit.keep_those_of(id);
        // Neither the network nor the script is known to anybody in the cluster.
        known.links = Links::default();
        known.script = Plan::default();
        known.asked = Plan::default();
        known
    }
}

//! Reconstructs what one process knows about the cluster, from its own steps and the messages that it has received.

use crate::base::ProcessId;
use crate::protocol::Protocol;

use super::links::Links;
use super::process::AllNodes;
use super::queue::SharedQueue;
use super::{Cluster, Event, Fact, Process};

impl<P: Protocol> Cluster<P> {
    /// Returns the cluster as the process `id` knows it after these events.
    ///
    /// The other processes show only what their messages have revealed, and a value counts as chosen only if those
    /// messages prove it. The only messages in flight are those that `id` sent. The result is for display, and is not
    /// meant to be run.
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
        // Every other process appears to be up, because silence does not prove a crash.
        let blank_processes = (0..).map(ProcessId).zip(&self.processes);
        let blank_processes = blank_processes.map(|(other, process)| match other == id {
            true => process.clone(),
            false => Process {
                joined: process.joined,
                ..Process::new(P::node(&config.protocol, other, self.roles(other)))
            },
        });
        let blank_processes: Vec<Process<P>> = blank_processes.collect();
        known.processes.clone_from(&blank_processes);
        let mut steps: Vec<(ProcessId, P::Step)> = Vec::new();
        for event in events {
            match &event.fact {
                Fact::Delivered(envelope) if envelope.to == id && envelope.from != id => {
                    let from = usize::from(envelope.from.0);
                    let vote = P::hear(&mut known.processes[from].node, &envelope.message);
                    steps.extend(vote.map(|step| (envelope.from, step)));
                }
                Fact::Step { process, step } if *process == id => steps.push((id, step.clone())),
                // A crash erases what the process had heard from others. Its own steps still count, because their
                // results are in its durable state.
                Fact::Crashed { process, .. } if *process == id => {
                    known.processes.clone_from(&blank_processes);
                    steps.retain(|(process, _)| *process == id);
                }
                _ => {}
            }
        }
        // The *observer* is the part of the simulator that determines what is chosen. Start a new one, and show it only
        // the steps that this process knows of.
        known.observer = match self.processes.get(usize::from(id.0)) {
            Some(process) => P::observer_at(&config.protocol, &process.node),
            None => P::observer(&config.protocol),
        };
        // Turn off the invariant checks, because they concern the real cluster and not this partial view.
        P::unwatch(&mut known.observer);
        for (process, step) in &steps {
            let nodes = AllNodes(&known.processes);
            P::saw_step(
                &mut known.observer,
                &config.protocol,
                &nodes,
                *process,
                step,
            );
        }
        known.transit.retain_sent_by(id);
        // Clear what no process can know: the state of the network links, and the commands that are scheduled for
        // later.
        known.links = Links::default();
        known.script = SharedQueue::default();
        known.replayed = SharedQueue::default();
        known
    }
}

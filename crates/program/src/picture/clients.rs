//! Collects the clients' operations in a program's run into a [`Ledger`], from which the page draws each command's
//! start and reply on a timeline.

use std::collections::BTreeMap;

use paxos_scenario::history::Run;
use paxos_sim::base::{ProcessId, Value};
use paxos_sim::clients::Answer;
use paxos_sim::protocol::multi::ClientStep;
use paxos_sim::simulation::{Event, Fact, Millis};
use paxos_view::view::event_reader::EventReader;
use paxos_view::view::ledger::{Ledger, Operation, conflicting};

use crate::live::command_id;
use crate::monitor::Monitor;
use crate::protocol::{Cause, Programmed};

/// Keeps a [`Ledger`] up to date with a program's run.
#[derive(Default)]
pub struct Clients {
    reader: EventReader<Programmed>,
    /// The index of each command's operation, by the command's id.
    indices: BTreeMap<i64, usize>,
    /// The operations and their verdict.
    pub ledger: Ledger,
}

impl Clients {
    /// Updates the ledger to the run's current position. Moving forward reads only the new events.
    pub fn update(&mut self, run: &Run<Programmed>) {
        let ((starts_over, events), monitor) = (self.reader.read(run), run.cluster().observer());
        if starts_over {
            (self.indices, self.ledger) = Default::default();
        }
        events.iter().for_each(|event| self.see(event, monitor));
        self.ledger.verdict = monitor.linearizability();
        // Once a reply violates linearizability, find the operations that it conflicts with. `conflicting` works on
        // positions in id order, which are then mapped to the ledger's indices.
        if let Some(wrong) = monitor
            .wrong_reply
            .filter(|_| self.ledger.conflict.is_empty())
        {
            let ids = Vec::from_iter(monitor.commands.keys());
            let wrong = ids.partition_point(|it| **it < wrong);
            let spans = monitor.operations().into_iter().map(|it| {
                (
                    Some(it.request),
                    it.asked..it.answered.map_or(u32::MAX, |it| it.0),
                )
            });
            let conflict = conflicting(&Vec::from_iter(spans), wrong).into_iter();
            self.ledger.conflict = conflict
                .filter_map(|it| self.indices.get(ids[it]).copied())
                .collect();
        }
    }

    fn see(&mut self, Event { at, fact }: &Event<Programmed>, monitor: &Monitor) {
        match fact {
            Fact::Step { process, step } => {
                match &step.cause {
                    Cause::Proposal(command, _)
                    | Cause::Client(ClientStep::Asked { command, .. }, ..) => {
                        self.ask(*process, *command, *at)
                    }
                    Cause::Client(ClientStep::Told { .. }, _, Some(reply)) => {
                        self.answer(reply.id, *at, monitor)
                    }
                    _ => {}
                }
                // A command that was given directly to a server ends with the call of `reply`.
                for reply in &step.outcome.replies {
                    if monitor
                        .commands
                        .get(&reply.id)
                        .is_some_and(|it| it.client.is_none())
                    {
                        self.answer(reply.id, *at, monitor);
                    }
                }
            }
            Fact::Crashed { process, .. } => {
                // A client that crashes stops waiting for its latest open command.
                let is_own = |it: &&mut Operation| {
                    let command = monitor.commands.get(&command_id(it.command));
                    command.is_some_and(|it| it.client == Some(*process))
                };
                if let Some(latest) = self
                    .ledger
                    .operations
                    .iter_mut()
                    .filter(|it| it.ended.is_none())
                    .rfind(is_own)
                {
                    latest.ended = Some(*at);
                }
            }
            _ => {}
        }
    }

    /// Records that a command has been sent, for the first time or again.
    fn ask(&mut self, client: ProcessId, command: Value, at: Millis) {
        let operations = &mut self.ledger.operations;
        let index = *self.indices.entry(command_id(command)).or_insert_with(|| {
            operations.push(Operation::new(client, command, at));
            operations.len() - 1
        });
        if operations[index].ended.is_none() {
            operations[index].last_asked = at;
        }
    }

    fn answer(&mut self, id: i64, at: Millis, monitor: &Monitor) {
        let answer = monitor
            .commands
            .get(&id)
            .and_then(|it| Some(it.answered?.1));
        let operation = self
            .indices
            .get(&id)
            .map(|&it| &mut self.ledger.operations[it]);
        if let Some(operation) = operation.filter(|it| it.answer.is_none()) {
            (operation.ended, operation.answer) = (Some(at), answer);
            self.ledger.has_bare_replies |= answer == Some(Answer::Done);
        }
    }
}

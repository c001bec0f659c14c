//! The actions (*acts*) that the user can take next in manual delivery, and a preview of what each would do.
//!
//! In *manual delivery*, which the API calls `in_hand`, nothing happens by itself: the user picks each delivery and
//! timeout.

use crate::base::{ProcessId, phrase, tp};
use crate::history::Run;
use crate::protocol::{AnyMessage, HasKind, Kind, Unfinished};
use crate::scenario::wording::as_sentences;
use crate::simulation::{Cluster, Command, Envelope, Event, Fact, Names, Phrase, Selector};
use crate::view::description::Described;

use crate::view::events::has_row;

/// A possible next action in manual delivery.
#[derive(Clone, Debug, PartialEq)]
pub struct Act<M = AnyMessage> {
    /// The command that performs it.
    pub command: Command,
    /// The message that it would deliver, if any.
    pub envelope: Option<Envelope<M>>,
    /// A short description, such as "Prepare P → A".
    pub says: Phrase,
    /// Whether it would cause a value to be chosen.
    pub chooses: bool,
}

/// The most actions for which [`Act::chooses`] is computed, since each has to be simulated. With more actions, or for a
/// protocol that the user wrote, `chooses` is always false.
const MAX_SIMULATED: usize = 40;

/// Returns all possible next actions of a run in manual delivery.
pub fn acts<P: Described + 'static>(run: &Run<P>) -> Vec<Act<P::Message>> {
    let cluster = run.cluster();
    let names = Names::new(&run.scenario().setup, cluster);
    let all = cluster.possible();
    let simulates = all.len() <= MAX_SIMULATED && cluster.built_in().is_some();
    let act = |command: Command| {
        let envelope = arrives(cluster, &command).cloned();
        Act {
            says: match (&envelope, &command) {
                (Some(its), _) => phrase![
                    names.kind_title(its.message.kind()),
                    " ",
                    names.process(its.from),
                    " → ",
                    names.process(its.to)
                ],
                (_, Command::Timeout { process }) if sends_heartbeats(cluster, *process) => {
                    tp!("{name} sends a heartbeat", name = names.process(*process))
                }
                (_, Command::Timeout { process }) => {
                    tp!("{name} times out", name = names.process(*process))
                }
                _ => names.plan(&command),
            },
            chooses: simulates && chooses(&cluster.foresee(command.clone()).1),
            envelope,
            command,
        }
    };
    all.into_iter().map(act).collect()
}

/// Returns whether a process is a leader whose timer sends heartbeats.
fn sends_heartbeats<P: Described + 'static>(cluster: &Cluster<P>, id: ProcessId) -> bool {
    let process = cluster.process(id);
    let unfinished = process.and_then(|process| P::unfinished(&process.node));
    unfinished == Some(Unfinished::Heartbeat)
}

/// Returns the message that a command delivers.
fn arrives<'a, P: Described + 'static>(
    cluster: &'a Cluster<P>,
    command: &Command,
) -> Option<&'a Envelope<P::Message>> {
    let Command::Deliver {
        message: Selector::Id(id),
    } = *command
    else {
        return None;
    };
    cluster.under_way().find(|envelope| envelope.id == id)
}

fn chooses<P: Described + 'static>(events: &[Event<P>]) -> bool {
    events
        .iter()
        .any(|event| matches!(event.fact, Fact::Chosen { .. }))
}

/// Describes in sentences what a command would do if it were given now.
pub fn foreseen<P: Described + 'static>(run: &Run<P>, command: &Command) -> String {
    let (after, events) = run.cluster().foresee(command.clone());
    describe(run, &after, events.iter())
}

/// Describes in sentences what the last action did.
pub fn just_done<P: Described + 'static>(run: &Run<P>) -> String {
    let last = run.events().iter().skip(run.last_step());
    super::ticks::describe_latest(run).unwrap_or_else(|| describe(run, run.cluster(), last))
}

pub(super) fn describe<'a, P: Described + 'static>(
    run: &Run<P>,
    cluster: &Cluster<P>,
    events: impl Iterator<Item = &'a Event<P>>,
) -> String {
    let names = Names::new(&run.scenario().setup, cluster);
    let events = events.filter(|event| has_row(&event.fact));
    as_sentences(&mut events.map(|event| names.fact(&event.fact)))
}

/// A filter for the messages that the user holds back while all others are delivered. It matches the messages from one
/// sender, optionally only those of one kind or to one receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldBack {
    /// The sender.
    pub from: ProcessId,
    /// The kind of message, or `None` for any.
    pub kind: Option<Kind>,
    /// The receiver, or `None` for any.
    pub to: Option<ProcessId>,
}

impl HeldBack {
    /// Returns whether this message is held back.
    pub fn holds(&self, envelope: &Envelope<impl HasKind>) -> bool {
        self.from == envelope.from
            && self.kind.is_none_or(|kind| kind == envelope.message.kind())
            && self.to.is_none_or(|to| to == envelope.to)
    }

    /// Describes the filter, such as "every Accept of P".
    pub fn says<P: Described + 'static>(&self, names: &Names<P>) -> Phrase {
        let from = names.process(self.from);
        match (self.kind, self.to) {
            (Some(kind), _) => tp!(
                "every {message} of {from}",
                message = names.kind_title(kind)
            ),
            (_, Some(to)) => tp!("messages" @ "all from {from} to {to}", to = names.process(to)),
            _ => tp!("messages" @ "all from {from}"),
        }
    }
}

/// Returns the default next action: delivering the oldest message that is not held back, or else the script's next
/// command. It is never a timeout.
pub fn next_act<P: Described + 'static>(
    cluster: &Cluster<P>,
    held_back: Option<HeldBack>,
) -> Option<Command> {
    let mut all = cluster.possible().into_iter();
    all.find(|command| match command {
        Command::Timeout { .. } => false,
        _ => arrives(cluster, command)
            .is_none_or(|envelope| !held_back.is_some_and(|its| its.holds(envelope))),
    })
}

/// Returns whether nothing more will happen in a run until the user acts.
pub fn is_at_rest<P: Described + 'static>(run: &Run<P>, held_back: Option<HeldBack>) -> bool {
    let cluster = run.cluster();
    let acts = cluster.is_in_hand() && next_act(cluster, held_back).is_some();
    run.next_due().is_none() && !acts
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::scenario::built_in;

    fn hello() -> Run {
        let run = Run::new(Arc::new(built_in("hello").unwrap())).unwrap();
        run.in_hand().unwrap()
    }

    #[test]
    fn exactly_one_action_of_hello_chooses_a_value() {
        let mut run = hello();
        assert_eq!(acts(&run)[0].says.to_string(), "P will propose “Hello”");
        let mut chose = 0;
        while let Some(command) = next_act(run.cluster(), None) {
            let act = acts(&run).into_iter().find(|act| act.command == command);
            let act = act.unwrap();
            let says = foreseen(&run, &command);
            assert_eq!(
                act.chooses,
                says.contains(". “Hello” is chosen: "),
                "{says}"
            );
            chose += u32::from(act.chooses);
            run.apply(command);
        }
        assert_eq!(chose, 1);
        assert!(run.cluster().chosen().is_some());
    }

    #[test]
    fn held_back_messages_wait_while_all_others_arrive() {
        let mut run = hello();
        let p = run.scenario().setup.id_of("P").unwrap();
        let accepts = HeldBack {
            from: p,
            kind: Some(Kind::Accept),
            to: None,
        };
        while let Some(command) = next_act(run.cluster(), Some(accepts)) {
            run.apply(command);
        }
        let left: Vec<Kind> = run.cluster().held().map(|its| its.message.kind()).collect();
        assert_eq!(left, [Kind::Accept; 3]);
        let names = Names::new(&run.scenario().setup, run.cluster());
        assert_eq!(accepts.says(&names).to_string(), "every Accept of P");
    }
}

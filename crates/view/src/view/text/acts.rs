//! What somebody who has the network in hand may do next, and what would come of it.

use crate::base::{ProcessId, phrase};
use crate::history::Run;
use crate::protocol::{AnyMessage, HasKind, Kind, Unfinished};
use crate::simulation::{Cluster, Command, Envelope, Event, Fact, Names, Phrase, Selector};
use crate::view::description::Described;

use crate::view::events::has_row;

/// One thing that may happen next.
#[derive(Clone, Debug, PartialEq)]
pub struct Act<M = AnyMessage> {
    /// What does it.
    pub command: Command,
    /// The message that would arrive, if one would.
    pub envelope: Option<Envelope<M>>,
    /// What it is, in a few words.
    pub says: Phrase,
    /// Whether a value would be chosen by it.
    pub chooses: bool,
}

/// Of more acts than this nobody is told which one chooses: each is tried for that.
const TRIED: usize = 40;

/// All that may happen next in a run whose network is in hand.
pub fn acts<P: Described + 'static>(run: &Run<P>) -> Vec<Act<P::Message>> {
    let cluster = run.cluster();
    let names = Names::new(&run.scenario().setup, cluster);
    let all = cluster.possible();
    let tries = all.len() <= TRIED && cluster.built_in().is_some();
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
                    phrase![names.process(*process), " sends a heartbeat"]
                }
                (_, Command::Timeout { process }) => {
                    phrase![names.process(*process), " times out"]
                }
                _ => names.plan(&command),
            },
            chooses: tries && chooses(&cluster.foresee(command.clone()).1),
            envelope,
            command,
        }
    };
    all.into_iter().map(act).collect()
}

/// Whether a process leads, and others wait to hear from it.
fn sends_heartbeats<P: Described + 'static>(cluster: &Cluster<P>, id: ProcessId) -> bool {
    let process = cluster.process(id);
    let unfinished = process.and_then(|process| P::unfinished(&process.node));
    unfinished == Some(Unfinished::Heartbeat)
}

/// The message that a command lets arrive.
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

/// What would come of a command if it were given now, in sentences.
pub fn foreseen<P: Described + 'static>(run: &Run<P>, command: &Command) -> String {
    let (after, events) = run.cluster().foresee(command.clone());
    told(run, &after, events.iter())
}

/// What came of the last act, in sentences.
pub fn just_done<P: Described + 'static>(run: &Run<P>) -> String {
    let last = run.events().iter().skip(run.last_step());
    told(run, run.cluster(), last)
}

fn told<'a, P: Described + 'static>(
    run: &Run<P>,
    cluster: &Cluster<P>,
    events: impl Iterator<Item = &'a Event<P>>,
) -> String {
    let names = Names::new(&run.scenario().setup, cluster);
    let sentences = events.filter(|event| has_row(&event.fact));
    let sentences: Vec<String> = sentences
        .map(|event| format!("{}.", names.fact(&event.fact)))
        .collect();
    sentences.join(" ")
}

/// Messages that wait while all others arrive: those of a kind from one sender, or those on one way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldBack {
    /// The sender.
    pub from: ProcessId,
    /// Of which kind, if only one is meant.
    pub kind: Option<Kind>,
    /// To whom, if only one is meant.
    pub to: Option<ProcessId>,
}

impl HeldBack {
    /// Whether this message waits.
    pub fn holds(&self, envelope: &Envelope<impl HasKind>) -> bool {
        self.from == envelope.from
            && self.kind.is_none_or(|kind| kind == envelope.message.kind())
            && self.to.is_none_or(|to| to == envelope.to)
    }

    /// Which messages these are, in words.
    pub fn says<P: Described + 'static>(&self, names: &Names<P>) -> Phrase {
        let from = names.process(self.from);
        match (self.kind, self.to) {
            (Some(kind), _) => phrase![format!("every {} of ", names.kind_title(kind)), from],
            (_, Some(to)) => phrase!["all from ", from, " to ", names.process(to)],
            _ => phrase!["all from ", from],
        }
    }
}

/// What happens next if nobody chooses: the oldest message arrives that is not held back, or else the script gets what
/// it wants. Nobody loses patience by themselves.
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

/// Whether nothing is left to happen in a run unless somebody asks for it.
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
    fn hello_goes_through_act_by_act_and_one_of_them_chooses() {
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
    fn what_is_held_back_waits_while_all_else_arrives() {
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

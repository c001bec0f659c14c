//! A trace of the model as commands to a cluster, which then goes the same way.
//!
//! The cluster holds every message, and the commands let go those that the trace receives, one
//! step after the other. Each ballot has a proposer of its own, since the model lets a proposer
//! work on several ballots at once and a process works on one.

pub(super) mod planned_accepts;

use std::fmt;
use std::sync::Arc;

use crate::base::{Amnesia, Ballot, ProcessId, ProcessSet, Round, Value, Vote};
use crate::protocol::{Invariant, Kind, Mutation, Mutations};
use crate::simulation::{
    Cluster, Command, Envelope, Millis, Network, Nth, PROCESS_LIMIT, PrepareTo, ProcessSpec, Roles,
    Selector, Setup, Uneven,
};

use crate::checker::{Action, Model};
use crate::checker::{ModelNames, Sets, first_free};
use planned_accepts::{Given, PlannedAccept, planned_accepts};

/// The commands that make a cluster go the way of a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replay {
    /// The cluster.
    pub setup: Setup,
    /// What is done to it, and when.
    pub script: Vec<(Millis, Command)>,
    /// When the last step is done.
    pub end: Millis,
}

/// A step of the trace that the cluster cannot take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplayError<A = Action> {
    /// Which step, from 1.
    pub step: usize,
    /// What it is.
    pub action: A,
}

impl<A: fmt::Debug> fmt::Display for ReplayError<A> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { step, action } = self;
        write!(
            f,
            "step {step} of the trace, {action:?}, cannot be replayed in a cluster"
        )
    }
}

impl<A: fmt::Debug> std::error::Error for ReplayError<A> {}

/// How long a message takes, and how long a step.
pub(super) const WAY: Millis = Millis(60);
// Longer than a way, so that what a step lets go has arrived before the next one.
pub(super) const STEP: Millis = Millis(100);

/// The trace as commands. The cluster they make breaks the same invariant at the last step.
///
/// # Errors
/// If the trace is not one of the model's.
pub fn replay(
    model: &Model,
    trace: &[Action],
    invariant: Invariant,
    names: &ModelNames,
) -> Result<Replay, ReplayError> {
    let mut player = Player::new(model, trace, names, invariant);
    // Before the trace: ballots that it does not use must be there from the start to count as a
    // danger.
    player.begin_unused(trace);
    for (index, &action) in trace.iter().enumerate() {
        let failed = ReplayError {
            step: index + 1,
            action,
        };
        player.play(action, &trace[index + 1..]).ok_or(failed)?;
    }
    // The model has no learners of its own: what could be learned is learned in the cluster only if
    // it is told.
    if invariant == Invariant::LearnedImpliesChosen {
        player.tell_learners();
    }
    Ok(Replay {
        setup: player.setup,
        script: player.script,
        end: player.now,
    })
}

/// The trace as it is played, on a cluster that shows which messages there are.
struct Player<'a> {
    model: &'a Model,
    names: &'a ModelNames,
    setup: Setup,
    cluster: Cluster,
    script: Vec<(Millis, Command)>,
    now: Millis,
    /// The ballots that there are, lowest first: those that the trace uses, as a rule.
    ballots: Vec<u32>,
    slots: Vec<ProposerSlot>,
    planned_accepts: Vec<PlannedAccept>,
    /// What the proposer of a ballot wants for which the trace does not say it: not what the last
    /// step proposes, if that is to contradict it.
    otherwise: u32,
}

/// The process that proposes a value in a ballot.
#[derive(Clone, Copy)]
struct ProposerSlot {
    ballot: u32,
    /// The value, if the ballot is one that several share.
    value: Option<u32>,
    process: ProcessId,
}

impl<'a> Player<'a> {
    fn new(
        model: &'a Model,
        trace: &[Action],
        names: &'a ModelNames,
        invariant: Invariant,
    ) -> Self {
        let mut ballots: Vec<u32> = trace.iter().filter_map(ballot_of).collect();
        if invariant == Invariant::AcceptIsSafe && !model.has_one_proposer() {
            // What is safe depends on which lower ballots there could be.
            ballots.extend(0..model.ballots);
        }
        // In the cluster a ballot is the place of its proposer in the list, so they have to be in
        // order.
        ballots.sort_by_cached_key(|ballot| u64::from(*ballot));
        ballots.dedup();
        let (setup, slots) = setup(model, trace, names, &ballots, invariant);
        let cluster = Cluster::new(&setup).expect("names differ and sizes are the model's");
        let last = trace.last();
        let zero = matches!(last, Some(Action::Phase2a { value: 0, .. }));
        Self {
            planned_accepts: planned_accepts(model, trace),
            otherwise: u32::from(zero && model.values > 1),
            model,
            names,
            setup,
            cluster,
            script: Vec::new(),
            now: Millis(0),
            ballots,
            slots,
        }
    }

    fn command(&mut self, after: u64, command: Command) {
        let at = Millis(self.now.0 + after);
        self.cluster.run_until(at, &mut Vec::new());
        self.cluster.apply(command.clone(), &mut Vec::new());
        self.script.push((at, command));
    }

    /// Lets a held message go, and keeps a copy if it is received again later.
    fn receive(&mut self, again: bool, wanted: impl Fn(&Envelope) -> bool) -> Option<()> {
        // Every message is held, as if the network were the model: it arrives when the trace says so,
        // and not before.
        let envelope = self.cluster.held().find(|envelope| wanted(envelope))?;
        let message = Selector::Nth(Nth::of(envelope));
        if again {
            self.command(0, Command::Duplicate { message });
        }
        let message = Some(message);
        self.command(0, Command::Release { message });
        Some(())
    }

    /// One step of the trace; `None` if the cluster cannot take it.
    fn play(&mut self, action: Action, later: &[Action]) -> Option<()> {
        // In the model a message can be received again and again. In a cluster it is gone then,
        // unless there is a copy.
        let again = later.contains(&action);
        match action {
            Action::Phase1a { ballot } => {
                self.prepare(ballot);
                Some(())
            }
            Action::Phase1b { acceptor, ballot } => {
                let (from, to) = (self.slot(ballot, None)?, self.acceptor(acceptor));
                let number = self.number(ballot)?;
                self.receive(again, |envelope| {
                    (envelope.from, envelope.to) == (from, to)
                        && envelope.message.kind() == Kind::Prepare
                        && envelope.message.ballot() == Some(number)
                })
            }
            Action::Phase2a { ballot, value } => self.propose(ballot, value),
            Action::Phase2b {
                acceptor,
                ballot,
                value,
            } => {
                let (from, to) = (self.slot(ballot, Some(value))?, self.acceptor(acceptor));
                let (number, sent) = (self.number(ballot)?, self.value(Value(value))?);
                self.receive(again, |envelope| {
                    (envelope.from, envelope.to) == (from, to)
                        && envelope.message.kind() == Kind::Accept
                        && envelope.message.ballot() == Some(number)
                        && envelope.message.value() == Some(sent)
                })
            }
            Action::Suggest { proposal, value } => {
                let process = self.slot(proposal, None)?;
                let value = self.names.values[value as usize].clone();
                self.command(0, Command::Propose { process, value });
                Some(())
            }
            Action::Vote {
                acceptor, proposal, ..
            } => {
                let (from, to) = (self.slot(proposal, None)?, self.acceptor(acceptor));
                self.receive(again, |envelope| {
                    (envelope.from, envelope.to) == (from, to)
                        && envelope.message.kind() == Kind::Suggest
                })
            }
            Action::Forget { acceptor, lost } => {
                let process = self.acceptor(acceptor);
                let amnesia = lost;
                self.command(0, Command::Crash { process, amnesia });
                // Back before anything else happens: the model knows no acceptor that is down.
                self.command(WAY.0 / 2, Command::Restart { process });
                Some(())
            }
        }?;
        self.now = self.now.after(STEP);
        self.cluster.run_until(self.now, &mut Vec::new());
        Some(())
    }

    /// The ballots that there are beside the trace begin, and get no further: their values have to
    /// be wanted by somebody to be a danger.
    fn begin_unused(&mut self, trace: &[Action]) {
        if self.model.has_one_proposer() {
            // It has only one ballot at a time, and what it does not use is over.
            return;
        }
        let used: Vec<u32> = trace.iter().filter_map(ballot_of).collect();
        let unused = self.ballots.iter().copied();
        let unused: Vec<u32> = unused.filter(|ballot| !used.contains(ballot)).collect();
        for ballot in unused {
            self.prepare(ballot);
        }
    }

    /// Every proposer of the ballot asks for promises.
    fn prepare(&mut self, ballot: u32) {
        let slots = self.slots.iter().filter(|slot| slot.ballot == ballot);
        for ProposerSlot { value, process, .. } in slots.copied().collect::<Vec<_>>() {
            let planned = self
                .planned_accepts
                .iter()
                .find(|planned| planned.ballot == ballot);
            let owned = self.model.own_values.as_ref();
            let owned = owned.map(|own_values| own_values[ballot as usize]);
            let wanted = value
                .or(planned.map(|planned| planned.wanted))
                .or(owned)
                .unwrap_or(self.otherwise);
            let value = self.names.values[wanted as usize].clone();
            self.command(0, Command::Propose { process, value });
            if self.shares() {
                // Rounds are all that tells shared ballots apart.
                let earlier = self.ballots.iter().filter(|&&other| other < ballot).count();
                for _ in 0..earlier {
                    self.command(0, Command::Timeout { process });
                }
            }
        }
    }

    /// The promises that lead to this `Accept` arrive.
    fn propose(&mut self, ballot: u32, value: u32) -> Option<()> {
        let to = self.slot(ballot, Some(value))?;
        let mut planned_accepts = self.planned_accepts.iter();
        let place = planned_accepts
            .position(|planned| (planned.ballot, planned.sent) == (ballot, value))?;
        let planned = &self.planned_accepts[place];
        let promises = planned.promises.clone();
        // Promises that come again, now or for a later `Accept`, need a copy.
        let later = self.planned_accepts[place + 1..].iter();
        let later: Vec<Given> = later.flat_map(|its| its.promises.clone()).collect();
        // Where ballots are shared, another one is there for each value.
        let forgets = self.model.mutations.has(Mutation::ForgetfulProposer) && !self.shares();
        if forgets
            && self.planned_accepts[..place]
                .iter()
                .any(|its| its.ballot == ballot)
        {
            self.forget(to, planned.wanted);
        }
        for (index, promise) in promises.iter().enumerate() {
            let again = promises[index + 1..].contains(promise) || later.contains(promise);
            if promises[..index].contains(promise) {
                // Its copy has the same name, so that the first one has to be gone.
                self.now = self.now.after(WAY).after(Millis(1));
                self.cluster.run_until(self.now, &mut Vec::new());
            }
            let from = self.acceptor(promise.acceptor);
            let number = self.number(promise.ballot)?;
            let vote = match promise.vote {
                Some(vote) => Some(Vote {
                    ballot: self.number(vote.ballot.round.0)?,
                    value: self.value(vote.value)?,
                }),
                None => None,
            };
            self.receive(again, |envelope| {
                (envelope.from, envelope.to) == (from, to)
                    && envelope.message.kind() == Kind::Promise
                    && envelope.message.ballot() == Some(number)
                    && envelope.message.reported() == vote
            })?;
        }
        Some(())
    }

    /// A proposer crashes, comes back without knowing which ballots it has used, and is asked for another
    /// value.
    fn forget(&mut self, process: ProcessId, wanted: u32) {
        let amnesia = Amnesia::NONE;
        self.command(0, Command::Crash { process, amnesia });
        self.command(0, Command::Restart { process });
        let value = self.names.values[wanted as usize].clone();
        self.command(0, Command::Propose { process, value });
    }

    /// Every vote reaches every learner.
    fn tell_learners(&mut self) {
        let mut held = self.cluster.held().cloned().collect::<Vec<Envelope>>();
        held.retain(|envelope| {
            let learns = self.setup.spec(envelope.to).roles.learner;
            learns && envelope.message.kind() == Kind::Accepted
        });
        for Envelope { id, .. } in held {
            self.receive(false, |envelope| envelope.id == id);
        }
        self.now = self.now.after(STEP);
        self.cluster.run_until(self.now, &mut Vec::new());
    }

    fn shares(&self) -> bool {
        self.model.mutations.has(Mutation::SharedBallots)
    }

    fn acceptor(&self, acceptor: u32) -> ProcessId {
        // The list has the proposers first, and then the acceptors.
        let proposers = self.setup.processes.iter();
        let proposers = proposers.filter(|spec| spec.roles.proposer).count();
        ProcessId((proposers + acceptor as usize) as u16)
    }

    /// Who sends the messages of a ballot.
    fn slot(&self, ballot: u32, value: Option<u32>) -> Option<ProcessId> {
        let mut slots = self.slots.iter();
        let slot = slots.find(|slot| {
            slot.ballot == ballot
                && (value.is_none() || slot.value.is_none() || slot.value == value)
        });
        slot.map(|slot| slot.process)
    }

    /// The cluster's number of a ballot of the model.
    fn number(&self, ballot: u32) -> Option<Ballot> {
        let place = self.ballots.iter().position(|&used| used == ballot)?;
        Some(match self.shares() || self.model.has_one_proposer() {
            true => Ballot {
                round: Round(place as u32 + 1),
                proposer: ProcessId(0),
            },
            false => Ballot {
                round: Round(1),
                proposer: self.slot(ballot, None)?,
            },
        })
    }

    /// The cluster's number of a value of the model, which it has once it was proposed.
    fn value(&self, value: Value) -> Option<Value> {
        let text = &self.names.values[value.0 as usize];
        let place = self
            .cluster
            .values()
            .iter()
            .position(|known| known == text)?;
        Some(Value(place as u32))
    }
}

fn ballot_of(action: &Action) -> Option<u32> {
    match *action {
        Action::Phase1a { ballot }
        | Action::Phase1b { ballot, .. }
        | Action::Phase2a { ballot, .. }
        | Action::Phase2b { ballot, .. }
        // Each proposal has a proposer of its own, as each ballot has.
        | Action::Suggest {
            proposal: ballot, ..
        }
        | Action::Vote {
            proposal: ballot, ..
        } => Some(ballot),
        Action::Forget { .. } => None,
    }
}

/// Proposers first, so that the order of ballots is the order of processes.
fn setup(
    model: &Model,
    trace: &[Action],
    names: &ModelNames,
    ballots: &[u32],
    invariant: Invariant,
) -> (Setup, Vec<ProposerSlot>) {
    let mut processes = Vec::new();
    let mut slots = Vec::new();
    for &ballot in ballots {
        let sent = trace.iter().filter_map(|action| match *action {
            Action::Phase2a { ballot: of, value } if of == ballot => Some(value),
            _ => None,
        });
        let mut values: Vec<Option<u32>> = sent.map(Some).collect();
        if !model.mutations.has(Mutation::SharedBallots) || values.is_empty() {
            // One proposer for the ballot, unless several have sent something in it.
            values = vec![None];
        }
        for value in values {
            if model.has_one_proposer() && !processes.is_empty() {
                slots.push(ProposerSlot {
                    ballot,
                    value,
                    process: ProcessId(0),
                });
                continue;
            }
            let process = ProcessId(processes.len() as u16);
            let name = match model.mutations.has(Mutation::SharedBallots) {
                true => match names.proposers.get(processes.len()) {
                    Some(name) => name.clone(),
                    None => free_name(names, &processes, "P"),
                },
                false => names.proposers[ballot as usize].clone(),
            };
            let roles = Roles::PROPOSER;
            processes.push(ProcessSpec { name, roles });
            slots.push(ProposerSlot {
                ballot,
                value,
                process,
            });
        }
    }
    // Where the acceptors begin.
    let first = processes.len() as u16;
    let acceptors = names.acceptors.iter().map(|name| (name, Roles::ACCEPTOR));
    let extra = [free_name(names, &processes, "L")];
    // Somebody has to be there to learn what should not be learned.
    let learners = match names.learners.is_empty() {
        true if invariant == Invariant::LearnedImpliesChosen => extra.as_slice(),
        _ => &names.learners,
    };
    // A cluster that is full of learners has no room for more proposers: some of them go.
    let room = PROCESS_LIMIT.saturating_sub(processes.len() + names.acceptors.len());
    let learners = learners
        .iter()
        .map(|name| (name, Roles::LEARNER))
        .take(room);
    processes.extend(acceptors.chain(learners).map(|(name, roles)| ProcessSpec {
        name: name.clone(),
        roles,
    }));
    let setup = Setup {
        protocol: model.protocol,
        // Any seed will do: all delays are equal, and nothing is lost by chance.
        seed: 0,
        processes,
        phase1: Some(model.phase1 as u16),
        phase2: Some(model.phase2 as u16),
        uneven: Uneven {
            weights: Vec::new(),
            promises: sets(&model.promise_sets, first),
            votes: sets(&model.vote_sets, first),
        },
        network: Network {
            hold: true,
            ..Network::with_delay(WAY.0 as u32, WAY.0 as u32).expect("a range of one number")
        },
        mutations: without_amnesia(model.mutations),
        // The specification has no refusals. They would be held, and nobody would let them go.
        nack: false,
        prepare_to: PrepareTo::All,
        ..Setup::default()
    };
    (setup, slots)
}

/// Sets of a model's acceptors as those of a cluster in which they begin here.
pub(super) fn sets(sets: &Sets, first: u16) -> Vec<ProcessSet> {
    let members = |set: &u32| {
        let places = (0..32).filter(|place| set >> place & 1 == 1);
        places.map(|place| ProcessId(first + place)).collect()
    };
    sets.0.iter().map(members).collect()
}

/// A name that nobody has: with a number if need be.
fn free_name(names: &ModelNames, before: &[ProcessSpec], name: &str) -> Arc<str> {
    let numbered = (before.len() + 1..).map(|number| Arc::from(format!("{name}{number}")));
    first_free(std::iter::once(Arc::from(name)).chain(numbered), |name| {
        names.names().any(|known| known == name) || before.iter().any(|spec| spec.name == *name)
    })
}

/// Each crash of the replay says itself what it loses.
fn without_amnesia(mutations: Mutations) -> Mutations {
    let storage = [
        Mutation::Amnesia,
        Mutation::AmnesiaPromise,
        Mutation::AmnesiaVote,
    ];
    Mutations::of(
        mutations
            .iter()
            .filter(|mutation| !storage.contains(mutation)),
    )
}

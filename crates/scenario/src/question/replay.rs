//! Turns a trace of the single-decree model into commands that make a simulated cluster take the same steps.
//!
//! A *trace* is the list of the model's actions that the model checker found. The network holds every message, and the
//! commands release those that the trace receives, one step at a time. Each ballot normally gets its own proposer,
//! because the model can have several ballots in progress at once while a simulated proposer works on only one.
//!
//! Two broken rules are exceptions. If a proposer counts promises for its own older ballots, one proposer has all
//! ballots (`Model::has_one_proposer`). If ballots are shared, a ballot has one proposer for each value sent in it.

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
use planned_accepts::{PlannedAccept, SentPromise, planned_accepts};

/// A setup and a script that make a simulated cluster follow a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replay {
    /// The cluster's setup.
    pub setup: Setup,
    /// The commands, with their times.
    pub script: Vec<(Millis, Command)>,
    /// The time at which the last step is complete.
    pub end: Millis,
}

/// A step of the trace that the cluster cannot take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplayError<A = Action> {
    /// The number of the step, from 1.
    pub step: usize,
    /// The step's action.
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

/// The delay of every message.
pub(super) const DELAY: Millis = Millis(60);
/// The time per step of the trace. It exceeds the delay, so that a released message arrives before the next step.
pub(super) const STEP: Millis = Millis(100);

/// Converts a trace into commands. A cluster that runs them violates the same invariant at the end.
///
/// # Errors
/// Fails if the trace is not a trace of the model.
pub fn replay(
    model: &Model,
    trace: &[Action],
    invariant: Invariant,
    names: &ModelNames,
) -> Result<Replay, ReplayError> {
    let mut player = Player::new(model, trace, names, invariant);
    player.begin_unused(trace);
    for (index, &action) in trace.iter().enumerate() {
        let failed = ReplayError {
            step: index + 1,
            action,
        };
        player.play(action, &trace[index + 1..]).ok_or(failed)?;
    }
    // The model has no learner processes, so the trace delivers nothing to them. Deliver the votes now, or no learner
    // of the cluster could learn a wrong value.
    if invariant == Invariant::LearnedImpliesChosen {
        player.deliver_votes_to_learners();
    }
    Ok(Replay {
        setup: player.setup,
        script: player.script,
        end: player.now,
    })
}

/// Executes a trace on a simulated cluster, to see which messages exist, and records the commands as a script.
struct Player<'a> {
    model: &'a Model,
    names: &'a ModelNames,
    setup: Setup,
    cluster: Cluster,
    script: Vec<(Millis, Command)>,
    now: Millis,
    /// The model's ballots that exist in the cluster, in ascending order. Usually those are the ballots that the trace
    /// uses.
    ballots: Vec<u32>,
    owners: Vec<BallotOwner>,
    planned_accepts: Vec<PlannedAccept>,
    /// The value for a proposer whose value the trace leaves open. If the trace ends with an `Accept`, this is another
    /// value where possible, so that the two can conflict.
    default_value: u32,
}

/// The simulated process that acts as a ballot's proposer.
#[derive(Clone, Copy)]
struct BallotOwner {
    ballot: u32,
    /// The proposer's value, if several proposers share the ballot.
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
            // Whether an `Accept` is safe depends on all lower ballots, so include even those that the trace does not
            // use.
            ballots.extend(0..model.ballots);
        }
        // The cluster orders ballots by their proposers' ids, so the proposers must be created in ballot order.
        ballots.sort_unstable();
        ballots.dedup();
        let (setup, owners) = setup(model, trace, names, &ballots, invariant);
        let cluster = Cluster::new(&setup).expect("names differ and sizes are the model's");
        let last = trace.last();
        let ends_with_value_0 = matches!(last, Some(Action::Phase2a { value: 0, .. }));
        Self {
            planned_accepts: planned_accepts(model, trace),
            default_value: u32::from(ends_with_value_0 && model.values > 1),
            model,
            names,
            setup,
            cluster,
            script: Vec::new(),
            now: Millis(0),
            ballots,
            owners,
        }
    }

    /// Applies and records a command, `after` milliseconds into the current step.
    fn command(&mut self, after: u64, command: Command) {
        let at = Millis(self.now.0 + after);
        self.cluster.run_until(at, &mut Vec::new());
        self.cluster.apply(command.clone(), &mut Vec::new());
        self.script.push((at, command));
    }

    /// Releases the first held message that matches. `again` says that the trace receives the message again later, in
    /// which case it is duplicated first.
    fn receive(&mut self, again: bool, wanted: impl Fn(&Envelope) -> bool) -> Option<()> {
        let envelope = self.cluster.held().find(|envelope| wanted(envelope))?;
        let message = Selector::Nth(Nth::of(envelope));
        if again {
            self.command(0, Command::Duplicate { message });
        }
        let message = Some(message);
        self.command(0, Command::Release { message });
        Some(())
    }

    /// Executes one step of the trace. Returns `None` if the cluster cannot take it.
    fn play(&mut self, action: Action, later: &[Action]) -> Option<()> {
        // The model can receive a message any number of times, but the cluster consumes it. So a message that is
        // received again later must be duplicated.
        let again = later.contains(&action);
        match action {
            Action::Phase1a { ballot } => {
                self.prepare(ballot);
                Some(())
            }
            Action::Phase1b { acceptor, ballot } => {
                let (from, to) = (self.proposer_of(ballot, None)?, self.acceptor(acceptor));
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
                let (from, to) = (
                    self.proposer_of(ballot, Some(value))?,
                    self.acceptor(acceptor),
                );
                let (number, sent) = (self.number(ballot)?, self.value(Value(value))?);
                self.receive(again, |envelope| {
                    (envelope.from, envelope.to) == (from, to)
                        && envelope.message.kind() == Kind::Accept
                        && envelope.message.ballot() == Some(number)
                        && envelope.message.value() == Some(sent)
                })
            }
            Action::Suggest { proposal, value } => {
                let process = self.proposer_of(proposal, None)?;
                let value = self.names.values[value as usize].clone();
                self.command(0, Command::Propose { process, value });
                Some(())
            }
            Action::Vote {
                acceptor, proposal, ..
            } => {
                let (from, to) = (self.proposer_of(proposal, None)?, self.acceptor(acceptor));
                self.receive(again, |envelope| {
                    (envelope.from, envelope.to) == (from, to)
                        && envelope.message.kind() == Kind::Suggest
                })
            }
            Action::Forget { acceptor, lost } => {
                let process = self.acceptor(acceptor);
                let amnesia = lost;
                self.command(0, Command::Crash { process, amnesia });
                // Restart before the next step, because an acceptor is never down in the model.
                self.command(DELAY.0 / 2, Command::Restart { process });
                Some(())
            }
        }?;
        self.now = self.now.after(STEP);
        self.cluster.run_until(self.now, &mut Vec::new());
        Some(())
    }

    /// Starts the ballots that the trace does not use, without delivering their messages. The cluster's check of
    /// whether an `Accept` is safe considers a lower ballot only once a proposer has started it with a value.
    fn begin_unused(&mut self, trace: &[Action]) {
        if self.model.has_one_proposer() {
            // Nothing to start: a single proposer works on one ballot at a time, so it would abandon the unused ones.
            return;
        }
        let used: Vec<u32> = trace.iter().filter_map(ballot_of).collect();
        let unused = self.ballots.iter().copied();
        let unused: Vec<u32> = unused.filter(|ballot| !used.contains(ballot)).collect();
        for ballot in unused {
            self.prepare(ballot);
        }
    }

    /// Makes every proposer of the ballot send its `Prepare`.
    fn prepare(&mut self, ballot: u32) {
        let owners = self.owners.iter().filter(|owner| owner.ballot == ballot);
        for BallotOwner { value, process, .. } in owners.copied().collect::<Vec<_>>() {
            let planned = self
                .planned_accepts
                .iter()
                .find(|planned| planned.ballot == ballot);
            let owned = self.model.own_values.as_ref();
            let owned = owned.map(|own_values| own_values[ballot as usize]);
            let wanted = value
                .or(planned.map(|planned| planned.own_value))
                .or(owned)
                .unwrap_or(self.default_value);
            let value = self.names.values[wanted as usize].clone();
            self.command(0, Command::Propose { process, value });
            if self.shares_ballots() {
                // Shared ballots differ only in their round, and each timeout raises the round. So time out once per
                // lower ballot.
                let earlier = self.ballots.iter().filter(|&&other| other < ballot).count();
                for _ in 0..earlier {
                    self.command(0, Command::Timeout { process });
                }
            }
        }
    }

    /// Delivers the promises that make the proposer send this `Accept`.
    fn propose(&mut self, ballot: u32, value: u32) -> Option<()> {
        let to = self.proposer_of(ballot, Some(value))?;
        let mut planned_accepts = self.planned_accepts.iter();
        let place = planned_accepts
            .position(|planned| (planned.ballot, planned.sent) == (ballot, value))?;
        let planned = &self.planned_accepts[place];
        let promises = planned.promises.clone();
        // A promise that is delivered again, now or for a later `Accept`, must be duplicated first.
        let later = self.planned_accepts[place + 1..].iter();
        let later: Vec<SentPromise> = later.flat_map(|its| its.promises.clone()).collect();
        // A forgetful proposer must crash before it sends a second `Accept` in one ballot. That is unnecessary with
        // shared ballots, where each value has its own proposer.
        let forgets =
            self.model.mutations.has(Mutation::ForgetfulProposer) && !self.shares_ballots();
        if forgets
            && self.planned_accepts[..place]
                .iter()
                .any(|its| its.ballot == ballot)
        {
            self.forget(to, planned.own_value);
        }
        for (index, promise) in promises.iter().enumerate() {
            let again = promises[index + 1..].contains(promise) || later.contains(promise);
            if promises[..index].contains(promise) {
                // The copy has the same selector as the original, so wait until the original has arrived.
                self.now = self.now.after(DELAY).after(Millis(1));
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

    /// Crashes and restarts a proposer, which forgets the ballots that it has used, and has it propose another value.
    fn forget(&mut self, process: ProcessId, wanted: u32) {
        let amnesia = Amnesia::NONE;
        self.command(0, Command::Crash { process, amnesia });
        self.command(0, Command::Restart { process });
        let value = self.names.values[wanted as usize].clone();
        self.command(0, Command::Propose { process, value });
    }

    /// Delivers every vote to every learner.
    fn deliver_votes_to_learners(&mut self) {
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

    fn shares_ballots(&self) -> bool {
        self.model.mutations.has(Mutation::SharedBallots)
    }

    fn acceptor(&self, acceptor: u32) -> ProcessId {
        // The setup lists the proposers first, then the acceptors.
        let proposers = self.setup.processes.iter();
        let proposers = proposers.filter(|spec| spec.roles.proposer).count();
        ProcessId((proposers + acceptor as usize) as u16)
    }

    /// Returns the process that sends a ballot's messages. `value` selects among proposers that share the ballot.
    fn proposer_of(&self, ballot: u32, value: Option<u32>) -> Option<ProcessId> {
        let mut owners = self.owners.iter();
        let owner = owners.find(|owner| {
            owner.ballot == ballot
                && (value.is_none() || owner.value.is_none() || owner.value == value)
        });
        owner.map(|owner| owner.process)
    }

    /// Converts a ballot of the model to the cluster's ballot.
    fn number(&self, ballot: u32) -> Option<Ballot> {
        let place = self.ballots.iter().position(|&used| used == ballot)?;
        Some(
            match self.shares_ballots() || self.model.has_one_proposer() {
                true => Ballot {
                    round: Round(place as u32 + 1),
                    proposer: ProcessId(0),
                },
                false => Ballot {
                    round: Round(1),
                    proposer: self.proposer_of(ballot, None)?,
                },
            },
        )
    }

    /// Converts a value of the model to the cluster's value, which exists once it has been proposed.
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

/// Returns the ballot that an action belongs to. In a protocol without ballots, the number of the proposal serves
/// instead.
fn ballot_of(action: &Action) -> Option<u32> {
    match *action {
        Action::Phase1a { ballot }
        | Action::Phase1b { ballot, .. }
        | Action::Phase2a { ballot, .. }
        | Action::Phase2b { ballot, .. }
        | Action::Suggest {
            proposal: ballot, ..
        }
        | Action::Vote {
            proposal: ballot, ..
        } => Some(ballot),
        Action::Forget { .. } => None,
    }
}

/// Creates the proposers for these ballots. Returns their processes, and which of them acts for each ballot.
fn proposers(
    model: &Model,
    trace: &[Action],
    names: &ModelNames,
    ballots: &[u32],
) -> (Vec<ProcessSpec>, Vec<BallotOwner>) {
    let mut processes = Vec::new();
    let mut owners = Vec::new();
    for &ballot in ballots {
        let sent = trace.iter().filter_map(|action| match *action {
            Action::Phase2a { ballot: of, value } if of == ballot => Some(value),
            _ => None,
        });
        let mut values: Vec<Option<u32>> = sent.map(Some).collect();
        if !model.mutations.has(Mutation::SharedBallots) || values.is_empty() {
            // A ballot has one proposer, unless ballots are shared: then each value sent in it has one.
            values = vec![None];
        }
        for value in values {
            if model.has_one_proposer() && !processes.is_empty() {
                owners.push(BallotOwner {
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
            owners.push(BallotOwner {
                ballot,
                value,
                process,
            });
        }
    }
    (processes, owners)
}

/// Builds the cluster's setup. Proposers come first, in ballot order, then acceptors and learners.
fn setup(
    model: &Model,
    trace: &[Action],
    names: &ModelNames,
    ballots: &[u32],
    invariant: Invariant,
) -> (Setup, Vec<BallotOwner>) {
    let (mut processes, owners) = proposers(model, trace, names, ballots);
    // The id of the first acceptor.
    let first = processes.len() as u16;
    let acceptors = names.acceptors.iter().map(|name| (name, Roles::ACCEPTOR));
    let extra = [free_name(names, &processes, "L")];
    // Violating this invariant takes a learner, so add one if there is none.
    let learners = match names.learners.is_empty() {
        true if invariant == Invariant::LearnedImpliesChosen => extra.as_slice(),
        _ => &names.learners,
    };
    // Drop learners if the added proposers would exceed the process limit.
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
        // The seed does not matter: all delays are equal, and nothing is lost at random.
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
            ..Network::with_delay(DELAY.0 as u32, DELAY.0 as u32)
                .expect("equal bounds are a valid range")
        },
        mutations: without_amnesia(model.mutations),
        // The model never receives a `Nack`, so turn them off. They would stay held forever.
        nack: false,
        prepare_to: PrepareTo::All,
        ..Setup::default()
    };
    (setup, owners)
}

/// Converts bit sets of acceptor numbers to sets of process ids, given the id of the first acceptor.
pub(super) fn sets(sets: &Sets, first: u16) -> Vec<ProcessSet> {
    let members = |set: &u32| {
        let places = (0..32).filter(|place| set >> place & 1 == 1);
        places.map(|place| ProcessId(first + place)).collect()
    };
    sets.0.iter().map(members).collect()
}

/// Returns `name` if it is unused, or else `name` with a number.
fn free_name(names: &ModelNames, before: &[ProcessSpec], name: &str) -> Arc<str> {
    let numbered = (before.len() + 1..).map(|number| Arc::from(format!("{name}{number}")));
    first_free(std::iter::once(Arc::from(name)).chain(numbered), |name| {
        names.names().any(|known| known == name) || before.iter().any(|spec| spec.name == *name)
    })
}

/// Removes the amnesia rules, because each crash in the script specifies what it loses.
fn without_amnesia(mutations: Mutations) -> Mutations {
    let storage = [
        Mutation::Amnesia,
        Mutation::AmnesiaPromise,
        Mutation::AmnesiaVote,
    ];
    storage
        .into_iter()
        .fold(mutations, |all, rule| all.with(rule, false))
}

//! The sandbox's caption: one short sentence about the latest *turning point*, which is an event that changes the course
//! of a run. The caption depends only on the events before the cursor.

use crate::base::{Ballot, Phrase, ProcessId, ProcessSet, Roles, Value, Vote, tp};
use crate::history::{Events, Run, is_fault};
use crate::protocol::{Invariant, Kind, Unfinished};
use crate::simulation::{Cluster, Envelope, Fact, Millis, Names};
use crate::view::events::sentence;
use crate::view::gist::Adoption;
use crate::view::protocols::turns::{Turn, skips_phase_1, turn};

/// Only this many events are searched, because a search runs for every rendering.
const MAX_SEARCHED: usize = 1_500;
/// The most steps that are simulated to find the next turning point.
const MAX_STEPS_AHEAD: usize = 200;
/// Larger sets of processes are counted instead of listed.
const MAX_LISTED: u16 = 5;

/// An event that changes the course of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TurningPoint {
    /// The index of the event.
    pub event: usize,
    /// The time of the event.
    pub at: Millis,
    /// Whether the event violates an invariant.
    pub is_violation: bool,
}

/// The kind of a turning point. Of those in one millisecond, the caption describes the highest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Fault,
    Rejection,
    Start,
    Proposal,
    Quorum,
    Adoption,
    Gap,
    Learning,
    Choice,
    Violation,
}

/// Returns the rank of the event at `index`, if it is a turning point.
fn rank(names: &Names, events: &Events, index: usize) -> Option<Rank> {
    // While clients keep sending commands, choosing one is routine.
    let is_live = names.setup().workload.is_some();
    let (process, step) = match &events.get(index)?.fact {
        Fact::Step { process, step } => (*process, step),
        Fact::Violated { .. } => return Some(Rank::Violation),
        Fact::Chosen { slot, before, .. } if !is_live && (slot.is_none() || before.is_none()) => {
            return Some(Rank::Choice);
        }
        Fact::Reconfigured { .. } => return Some(Rank::Choice),
        Fact::BacksOff { .. } => return Some(Rank::Rejection),
        fact if is_fault(fact) => return Some(Rank::Fault),
        _ => return None,
    };
    let this = turn(names, process, step)?;
    let is_repeated = || {
        turns(names, events, index).any(|(_, _, earlier)| match (&earlier, &this) {
            (Turn::Rejects(one, _), Turn::Rejects(other, _)) => one == other,
            _ => earlier == this,
        })
    };
    // Without phase 1, a leader takes over with its first proposal.
    let takes_over =
        || skips_phase_1(names) && turns(names, events, index).all(|(_, id, _)| id != process);
    Some(match this {
        Turn::Rejects(..) | Turn::Learns(_) if is_repeated() => return None,
        Turn::Appends(..) if is_live && !takes_over() => return None,
        Turn::Rejects(..) => Rank::Rejection,
        Turn::Starts(..) => Rank::Start,
        Turn::Appends(..) => Rank::Proposal,
        Turn::IsFree(..) | Turn::IsElected(..) => Rank::Quorum,
        Turn::Adopts(..) => Rank::Adoption,
        Turn::FillsGap(..) => Rank::Gap,
        Turn::Learns(_) => Rank::Learning,
    })
}

/// Returns the turns before the event at `end`, the latest first, each with its time and its process.
fn turns<'a>(
    names: &'a Names,
    events: &Events<'a>,
    end: usize,
) -> impl Iterator<Item = (Millis, ProcessId, Turn<'a>)> {
    let earlier = events.range(0..end).iter().rev().take(MAX_SEARCHED);
    earlier.filter_map(|event| match &event.fact {
        Fact::Step { process, step } => Some((event.at, *process, turn(names, *process, step)?)),
        _ => None,
    })
}

/// Returns the processes that reach enough running acceptors for both phases, and are running proposers.
pub fn proposers_with_quorum(cluster: &Cluster) -> ProcessSet {
    let (running, quorums) = (running(cluster), cluster.quorums());
    let has_quorum = |&proposer: &ProcessId| {
        let is_reached =
            |&id: &ProcessId| quorums.is_acceptor(id) && cluster.are_linked(proposer, id);
        let reached = running.iter().filter(is_reached).collect();
        quorums.promises().is_filled_by(&reached) && quorums.votes().is_filled_by(&reached)
    };
    let proposers = running.iter().filter(|&id| cluster.roles(id).proposer);
    proposers.filter(has_quorum).collect()
}

fn running(cluster: &Cluster) -> ProcessSet {
    let up = cluster.processes().filter(|(_, process)| process.up);
    up.map(|(id, _)| id).collect()
}

impl TurningPoint {
    /// Returns the latest turning point before the run's cursor.
    pub fn latest(run: &Run) -> Option<Self> {
        let events = run.events();
        let names = Names::new(&run.scenario().setup, run.cluster());
        let mut best: Option<(Rank, Self)> = None;
        for event in (0..events.len()).rev().take(MAX_SEARCHED) {
            let at = events[event].at;
            if best.is_some_and(|(_, best)| at < best.at) {
                break;
            }
            let Some(rank) = rank(&names, &events, event) else {
                continue;
            };
            if best.is_none_or(|(best, _)| rank > best) {
                let is_violation = rank == Rank::Violation;
                let point = Self {
                    event,
                    at,
                    is_violation,
                };
                best = Some((rank, point));
            }
            // A user's command replaces the caption, however important the events before it were.
            if matches!(rank, Rank::Fault | Rank::Start) {
                break;
            }
        }
        best.map(|(_, point)| point)
    }

    /// Returns the time of the first turning point after this one's millisecond, if that comes soon.
    pub fn next_at(self, run: &Run) -> Option<Millis> {
        let mut ahead = run.clone();
        for _ in 0..MAX_STEPS_AHEAD {
            if !ahead.step() {
                break;
            }
            let (events, at) = (ahead.events(), ahead.cursor().time);
            let names = Names::new(&ahead.scenario().setup, ahead.cluster());
            let mut new = ahead.last_step()..events.len();
            if at > self.at && new.any(|index| rank(&names, &events, index).is_some()) {
                return Some(at);
            }
        }
        None
    }

    /// Says what happened and why, in one sentence. This must be the run's [latest](Self::latest) turning point.
    pub fn sentence(self, run: &Run, names: &Names) -> Phrase {
        let events = run.events();
        let caption = Caption {
            names,
            events,
            index: self.event,
        };
        let event = &events[self.event];
        caption
            .of_fact(&event.fact)
            .unwrap_or_else(|| tp!("{sentence}.", sentence = sentence(names, run, event)))
    }
}

/// Writes the short sentence for the event at `index`. Where a method returns `None`, the event's row in the event list
/// is short enough.
struct Caption<'a> {
    names: &'a Names<'a>,
    events: Events<'a>,
    index: usize,
}

impl Caption<'_> {
    fn acceptors(&self, set: &ProcessSet) -> Phrase {
        if set.len() <= MAX_LISTED {
            return self.names.list(set);
        }
        let count = set.len();
        tp!("{count} acceptor" | "{count} acceptors")
    }

    fn of_fact(&self, fact: &Fact) -> Option<Phrase> {
        let names = self.names;
        let is_proposer = |id| names.cluster().roles(id) == Roles::PROPOSER;
        Some(match *fact {
            Fact::Step { process, ref step } => self.of_turn(process, turn(names, process, step)?),
            Fact::Violated { invariant } => self.violation(invariant),
            Fact::Chosen {
                slot,
                vote,
                ref voted_by,
                before,
            } => {
                let (value, voters) = (names.value(vote.value), self.acceptors(voted_by));
                match (slot, before) {
                    (_, Some(before)) if before.value != vote.value => {
                        tp!("{value} is chosen too, because the votes of {voters} make a quorum.")
                    }
                    (_, Some(_)) => tp!(
                        "Ballot {ballot} chooses {value} again, so the decision stands.",
                        ballot = names.ballot(vote.ballot)
                    ),
                    (Some(slot), _) => {
                        tp!("{value} is chosen for slot {slot}, because {voters} voted for it.")
                    }
                    _ => tp!(
                        "{value} is chosen, because the votes of {voters} already make a quorum."
                    ),
                }
            }
            Fact::BacksOff {
                process, ballot, ..
            } => tp!(
                "Too many acceptors have rejected {ballot}, so {me} prepares to retry.",
                ballot = names.ballot(ballot),
                me = names.process(process)
            ),
            Fact::Crashed {
                process,
                ref stored,
                ..
            } if stored.is_unharmed() => self.crash(process),
            Fact::Joined { process } if is_proposer(process) => tp!(
                "{me} joins, and waits for a value to propose.",
                me = names.process(process)
            ),
            Fact::Restarted {
                process,
                ref stored,
            } if stored.is_unharmed() && is_proposer(process) => tp!(
                "{me} restarts without its value, because a proposer stores only its round.",
                me = names.process(process)
            ),
            Fact::Partitioned { .. } => self.reach(tp!("The network splits")),
            Fact::Healed { link: None } => self.reach(tp!("The network heals")),
            Fact::Cut { .. } | Fact::Healed { .. } => self.reach(names.fact(fact)),
            Fact::Lost { ref envelope, .. } => self.drop(envelope)?,
            _ => return None,
        })
    }

    fn of_turn(&self, process: ProcessId, turn: Turn) -> Phrase {
        let (names, me) = (self.names, self.names.process(process));
        match turn {
            Turn::Starts(ballot, value) => self.start(process, ballot, value),
            Turn::IsFree(quorum, vote) => tp!(
                "{acceptors} promised {ballot} and reported no vote, so {me} is free to propose {value}.",
                acceptors = self.acceptors(quorum),
                ballot = names.ballot(vote.ballot),
                value = names.value(vote.value)
            ),
            Turn::Adopts(adoption, value) => self.adoption(process, adoption, value),
            Turn::IsElected(quorum, ballot) => tp!(
                "{me} has become the leader, because {acceptors} promised {ballot} for all slots.",
                acceptors = self.acceptors(quorum),
                ballot = names.ballot(ballot)
            ),
            Turn::Appends(slot, value) if skips_phase_1(names) => tp!(
                "{me} has skipped phase 1, so it proposes {value} for slot {slot} without any promises.",
                value = names.value(value)
            ),
            Turn::Appends(slot, value) => tp!(
                "{me} leads, so it proposes {value} for slot {slot} without new promises.",
                value = names.value(value)
            ),
            Turn::FillsGap(slot, value) => tp!(
                "{me} takes over, and fills the gap in slot {slot} with {value}.",
                value = names.value(value)
            ),
            Turn::Rejects(ballot, promised)
                if ballot.round == promised.round && ballot != promised =>
            {
                tp!(
                    "{me} rejects {ballot}, because it has promised {promised}: in a tie, {winner} outranks {loser}.",
                    winner = names.process(promised.proposer),
                    loser = names.process(ballot.proposer),
                    ballot = names.ballot(ballot),
                    promised = names.ballot(promised)
                )
            }
            Turn::Rejects(ballot, promised) => tp!(
                "{me} rejects {ballot}, because it has promised the higher ballot {promised}.",
                ballot = names.ballot(ballot),
                promised = names.ballot(promised)
            ),
            Turn::Learns(value) => tp!(
                "{me} learns {value} from the votes that have reached it.",
                value = names.value(value)
            ),
        }
    }

    fn start(&self, process: ProcessId, started: Ballot, value: Option<Value>) -> Phrase {
        let names = self.names;
        let (me, ballot) = (names.process(process), names.ballot(started));
        let now = self.events[self.index].at;
        let earlier = self.events.range(0..self.index).iter().rev();
        let mut earlier = earlier.take_while(|event| event.at == now);
        let timeout = earlier.find_map(|event| match event.fact {
            Fact::TimedOut {
                process: id, left, ..
            } if id == process => Some(left),
            _ => None,
        });
        if timeout.is_none()
            && let Some(sentence) = self.competition(process, started)
        {
            return sentence;
        }
        match (timeout, value.map(|value| names.value(value))) {
            (_, Some(value)) if started.is_none() => {
                tp!("{me} asks the acceptors to vote for {value}.")
            }
            (Some(Unfinished::Ballot(old)), _) if self.was_preparing(process) => tp!(
                "{me} has received too few promises in {old}, so it retries with {ballot}.",
                old = names.ballot(old)
            ),
            (Some(Unfinished::Ballot(old)), _) => tp!(
                "{me} has received too few votes in {old}, so it retries with {ballot}.",
                old = names.ballot(old)
            ),
            (Some(Unfinished::Leader), _) => {
                tp!("{me} has heard from no leader, so it starts an election with ballot {ballot}.")
            }
            (_, Some(value)) if !names.setup().protocol.has_log() => {
                tp!("{me} starts ballot {ballot}: it needs promises to propose {value}.")
            }
            _ => tp!("{me} starts ballot {ballot}: it needs promises to become the leader."),
        }
    }

    /// Says whose ballot is the highest, if other proposers have started theirs in the same millisecond.
    fn competition(&self, process: ProcessId, started: Ballot) -> Option<Phrase> {
        let (names, now) = (self.names, self.events[self.index].at);
        let (mut all, mut highest) = (ProcessSet::from_iter([process]), started);
        let (mut is_shared, mut is_one_round) = (false, true);
        for (_, rival, turn) in
            turns(names, &self.events, self.index).take_while(|(at, ..)| *at == now)
        {
            if let Turn::Starts(ballot, _) = turn {
                all.insert(rival);
                is_shared |= ballot == started;
                is_one_round &= ballot.round == started.round;
                highest = highest.max(ballot);
            }
        }
        if started.is_none() || !(2..=MAX_LISTED).contains(&all.len()) {
            return None;
        }
        let (proposers, highest) = (names.list(&all), names.ballot(highest));
        Some(if is_shared {
            tp!("{proposers} compete for promises, and share ballot numbers.")
        } else if is_one_round {
            tp!(
                "{proposers} compete in the same round, so the name breaks the tie: {highest} is the highest ballot."
            )
        } else {
            tp!("{proposers} compete for promises, and {highest} is the highest ballot.")
        })
    }

    /// Returns whether a proposer's previous ballot ended in phase 1.
    fn was_preparing(&self, process: ProcessId) -> bool {
        for (_, id, turn) in turns(self.names, &self.events, self.index) {
            match turn {
                _ if id != process => {}
                Turn::Rejects(..) | Turn::Learns(_) => {}
                turn => return matches!(turn, Turn::Starts(..)),
            }
        }
        true
    }

    fn adoption(&self, process: ProcessId, adoption: Adoption, proposed: Value) -> Phrase {
        let names = self.names;
        let (me, value) = (names.process(process), names.value(adoption.vote.value));
        match (adoption.slot, adoption.instead_of) {
            _ if proposed != adoption.vote.value => tp!(
                "{me} hears of a vote for {value}, but proposes {other} anyway.",
                other = names.value(proposed)
            ),
            (Some(slot), _) => {
                tp!(
                    "{me} takes over, and adopts {value} for slot {slot}: it may already be chosen."
                )
            }
            (_, Some(own)) => tp!(
                "{me} hears of a vote for {value}, so it must propose that instead of {own}.",
                own = names.value(own)
            ),
            _ => tp!("{me} hears of a vote for {value}, so it proposes that value again."),
        }
    }

    /// Describes the proposal that violates an invariant, or else the violation itself.
    fn violation(&self, invariant: Invariant) -> Phrase {
        let earlier = self.events.range(0..self.index).iter().rev();
        let mut causes = earlier.filter(|event| !matches!(event.fact, Fact::Violated { .. }));
        let names = self.names;
        let says = match causes.next().map(|event| &event.fact) {
            Some(fact @ Fact::Chosen { .. }) => self.of_fact(fact),
            Some(Fact::Step { process, step }) => match turn(names, *process, step) {
                Some(Turn::Adopts(adoption, value)) if adoption.vote.value != value => {
                    Some(self.adoption(*process, adoption, value))
                }
                Some(Turn::Adopts(_, value) | Turn::Appends(_, value))
                | Some(Turn::IsFree(_, Vote { value, .. }))
                    if invariant == Invariant::AcceptIsSafe =>
                {
                    Some(tp!(
                        "{me} proposes {value}, which is unsafe: another ballot may choose another value.",
                        me = names.process(*process),
                        value = names.value(value)
                    ))
                }
                _ => None,
            },
            _ => None,
        };
        says.unwrap_or_else(|| Phrase(vec![invariant.violation().into()]))
    }

    fn crash(&self, process: ProcessId) -> Phrase {
        let (cluster, me) = (self.names.cluster(), self.names.process(process));
        let quorums = cluster.quorums();
        let running = running(cluster);
        let proposes = |id| cluster.roles(id).proposer;
        if proposes(process) && !running.iter().any(proposes) {
            return tp!("{me} crashes, so no proposer is left to start a ballot.");
        }
        if !quorums.is_acceptor(process) {
            return tp!("{me} crashes, but it is not an acceptor, so no quorum needs it.");
        }
        let left: ProcessSet = running
            .iter()
            .filter(|&id| quorums.is_acceptor(id))
            .collect();
        if !quorums.promises().is_filled_by(&left) || !quorums.votes().is_filled_by(&left) {
            return tp!("{me} crashes, and too few acceptors remain for a quorum.");
        }
        // Acceptors on different sides of a cut are of no use as a quorum.
        if running
            .iter()
            .any(|one| left.iter().any(|other| cluster.is_cut(one, other)))
        {
            return self.reach(tp!("{me} crashes"));
        }
        tp!(
            "{me} crashes, but a quorum is still up: {acceptors}.",
            acceptors = self.acceptors(&left)
        )
    }

    /// Says which proposers can reach a quorum after the network has changed.
    fn reach(&self, event: Phrase) -> Phrase {
        let cluster = self.names.cluster();
        let (connected, running) = (proposers_with_quorum(cluster), running(cluster));
        let mut proposers = running.iter().filter(|&id| cluster.roles(id).proposer);
        let are_all = proposers.all(|id| connected.contains(id));
        let has_servers = self.names.setup().protocol.has_log();
        if connected.is_empty() && has_servers {
            tp!("{event}, and no server can reach a quorum.")
        } else if connected.is_empty() {
            tp!("{event}, and no proposer can reach a quorum.")
        } else if are_all && has_servers {
            tp!("{event}, and every running server can reach a quorum.")
        } else if are_all {
            tp!("{event}, and every running proposer can reach a quorum.")
        } else {
            tp!(
                "{event}, and only {proposers} can reach a quorum.",
                proposers = self.names.list(&connected)
            )
        }
    }

    /// Says whether the proposer that has lost a request or a reply can do without it.
    fn drop(&self, envelope: &Envelope) -> Option<Phrase> {
        let (names, cluster) = (self.names, self.names.cluster());
        let proposer = envelope.message.ballot()?.proposer;
        let is_routine = envelope.message.kind() == Kind::Heartbeat;
        if is_routine || proposer != envelope.from && proposer != envelope.to {
            return None;
        }
        let message = names.travels(envelope);
        if cluster.is_proposer_stuck(proposer, envelope.message.slot()) {
            return Some(tp!(
                "{message} is dropped, and {me} needs a retry to get a quorum.",
                me = names.process(proposer)
            ));
        }
        let quorums = cluster.quorums();
        let has_spare = quorums.phase1().max(quorums.phase2()) < quorums.acceptors().len();
        (has_spare && proposers_with_quorum(cluster).contains(proposer))
            .then(|| tp!("{message} is dropped, but a quorum does not need every acceptor."))
    }
}

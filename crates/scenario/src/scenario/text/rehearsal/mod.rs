//! Tries the actions of a text script on a cluster under manual delivery, to find out which messages they name and
//! whether they can happen, and schedules the same deliveries in waves.

mod ballots;
mod selection;

use crate::base::i18n::full_stop;
use crate::base::{Amnesia, Ballot, ProcessId, ProcessSet, Roles, t};
use crate::protocol::{Any, Kind, ProtocolName};
use crate::scenario::limits;
use crate::simulation::{
    Cluster, Command, Envelope, Event, Fact, LossReason, Millis, Names, Network, Nth, Selector,
    Setup, refusal,
};

use super::caption::late_reports;
use super::dialect::{Act, Dialect, Standing, act_in};
use super::label::Label;
use super::names::process;
use super::statement::{Action, Arrow, Fault};
use super::words::Checked;

pub(super) use ballots::first_ballot;
pub(super) use selection::is_request;

/// The delay of every message, in milliseconds.
const DELAY: u32 = 40;
/// The pause before each line, and before duplicates.
const PAUSE: Millis = Millis(10);

/// A message that was sent.
struct Letter {
    envelope: Envelope,
    /// The number of ballots that the sender had started.
    ballots: usize,
    fate: Option<Fate>,
}

/// How a message left the network.
#[derive(Clone, Copy)]
struct Fate {
    line: usize,
    loss: Option<LossReason>,
    /// Whether the original was lost, so that a copy is a retransmission.
    is_original_lost: bool,
    /// The index of the command that released it.
    release: usize,
}

/// The messages that an arrow names.
#[derive(Default)]
pub(super) struct Selection {
    pub originals: Vec<Nth>,
    pub duplicates: Vec<Nth>,
}

/// What a line did.
pub(super) struct Performance {
    pub events: Vec<Event>,
    /// The number of replies that it left delayed.
    pub delayed: usize,
}

pub(super) struct Rehearsal {
    /// The setup of the compiled run. Its rounds and labels grow as ballots start.
    pub setup: Setup,
    pub cluster: Cluster,
    /// The time at which the last line ends.
    pub now: Millis,
    /// The latest line in which a decisive vote was reported after the quorum, and who reported it.
    pub late_reports: Option<(usize, ProcessSet)>,
    /// Each acceptor that has rejected a ballot, with that ballot.
    pub rejections: Vec<(ProcessId, Ballot)>,
    /// Whether a ballot without a label is shown as a number too, like all the script's others.
    pub counts_in_numbers: bool,
    /// The ballots of each process, with their labels.
    started: Vec<Vec<(Ballot, Option<Label>)>>,
    /// The timed commands so far, and how many of them belong to lines that could happen.
    script: Vec<(Millis, Command)>,
    committed: usize,
    /// The messages to duplicate, each with the index of the command that this has to precede.
    duplicates: Vec<(usize, Nth)>,
    /// The processes that the current partition does not list, because they had not appeared yet.
    unlisted: ProcessSet,
    /// The proposers whose latest ballot is a retry.
    retrying: ProcessSet,
    /// The messages of each [route](Self::route), in sending order.
    sent: Vec<Vec<Letter>>,
    sent_count: usize,
    /// The current line and its events.
    line: usize,
    events: Vec<Event>,
}

impl Rehearsal {
    /// Prepares a run of a cluster's processes, quorums and rules.
    pub fn new(cluster: &Setup, has_partition: bool) -> Checked<Self> {
        let mut setup = Setup {
            protocol: cluster.protocol,
            processes: cluster.processes.clone(),
            phase1: cluster.phase1,
            phase2: cluster.phase2,
            mutations: cluster.mutations,
            log_mutations: cluster.log_mutations,
            network: Network::in_hand(),
            ..Setup::default()
        };
        let extensions = &mut setup.extensions;
        extensions.is_scripted = true;
        extensions.is_loopback_off = true;
        extensions.starts_above_promise = setup.protocol == ProtocolName::Paxos;
        extensions.is_textbook = setup.protocol.has_log() || has_partition;
        let cluster = Cluster::new(&setup).map_err(|why| full_stop(&why))?;
        setup.network = Network {
            hold: true,
            ..Network::with_delay(DELAY, DELAY).unwrap_or_default()
        };
        let count = setup.processes.len();
        Ok(Self {
            started: vec![Vec::new(); count],
            sent: (0..count * count * Kind::ALL.len())
                .map(|_| Vec::new())
                .collect(),
            setup,
            cluster,
            now: Millis(0),
            late_reports: None,
            rejections: Vec::new(),
            counts_in_numbers: false,
            script: Vec::new(),
            committed: 0,
            duplicates: Vec::new(),
            unlisted: ProcessSet::new(),
            retrying: ProcessSet::new(),
            sent_count: 0,
            line: 0,
            events: Vec::new(),
        })
    }

    pub fn names(&self) -> Names<'_> {
        Names::new(&self.setup, &self.cluster)
    }

    /// Returns the commands of the lines that could happen.
    pub fn commands(&self) -> Vec<(Millis, Command)> {
        let mut duplicates = self.duplicates.clone();
        duplicates.sort_by_cached_key(|&(index, _)| index as u64);
        let (mut duplicates, mut commands) = (duplicates.into_iter().peekable(), Vec::new());
        for (index, entry) in self.script[..self.committed].iter().enumerate() {
            while let Some((_, which)) = duplicates.next_if(|&(before, _)| before == index) {
                commands.push((
                    entry.0,
                    Command::Duplicate {
                        message: Selector::Nth(which),
                    },
                ));
            }
            commands.push(entry.clone());
        }
        commands
    }

    /// Returns the message with this ordinal.
    pub fn envelope(&self, which: Nth) -> &Envelope {
        &self.letters(which.from, which.to, which.kind)[which.nth as usize - 1].envelope
    }

    /// Performs the action of a line. After an error, only the earlier lines' commands remain valid.
    pub fn perform(&mut self, line: usize, action: &Action) -> Checked<Performance> {
        (self.line, self.now) = (line, self.now.after(PAUSE));
        let (duplicates, mut delayed) = (self.duplicates.len(), 0);
        let done = match action {
            Action::Deliver(arrow) => self.deliver(arrow).map(|count| delayed = count),
            Action::Start {
                proposer,
                value,
                label,
            } => self.start(
                process(&self.setup, proposer)?,
                value.as_deref(),
                label.as_ref(),
            ),
            Action::Crash(names) => self.each(names, |process| Command::Crash {
                process,
                amnesia: Amnesia::NONE,
            }),
            Action::Restart(names) => self.each(names, |process| Command::Restart { process }),
            Action::Partition(sides) => self.partition(sides),
            Action::Heal => {
                self.unlisted.clear();
                self.command(Command::Heal { link: None }, &|_| {
                    t!("there is no partition to heal.").into()
                })
            }
        };
        done.inspect_err(|_| self.duplicates.truncate(duplicates))?;
        self.committed = self.script.len();
        let events = std::mem::take(&mut self.events);
        Ok(Performance { events, delayed })
    }

    /// Returns the index in `sent` of the messages of one kind between two processes.
    fn route(&self, from: ProcessId, to: ProcessId, kind: Kind) -> usize {
        (usize::from(from.0) * self.started.len() + usize::from(to.0)) * Kind::ALL.len()
            + kind as usize
    }

    fn letters(&self, from: ProcessId, to: ProcessId, kind: Kind) -> &[Letter] {
        &self.sent[self.route(from, to, kind)]
    }

    fn standing(&self, id: ProcessId) -> Option<Standing<'_>> {
        Any::standing(&self.cluster.process(id)?.node)
    }

    fn ballots_of(&self, id: ProcessId) -> &[(Ballot, Option<Label>)] {
        &self.started[usize::from(id.0)]
    }

    fn each(&mut self, names: &[String], command: fn(ProcessId) -> Command) -> Checked<()> {
        for name in names {
            let process = process(&self.setup, name)?;
            let command = command(process);
            let is_crash = matches!(command, Command::Crash { .. });
            self.command(command, &|reason| match is_crash {
                true => t!("{name} cannot crash: {reason}."),
                false => t!("{name} cannot restart: {reason}."),
            })?;
        }
        Ok(())
    }

    fn partition(&mut self, sides: &[Vec<String>]) -> Checked<()> {
        let side = |names: &Vec<String>| {
            names
                .iter()
                .map(|name| process(&self.setup, name))
                .collect()
        };
        let mut groups: Vec<Vec<ProcessId>> = sides.iter().map(side).collect::<Checked<_>>()?;
        let is_unlisted = |id: &ProcessId| !groups.iter().flatten().any(|listed| listed == id);
        let mut unlisted: ProcessSet = self.setup.ids().filter(is_unlisted).collect();
        if groups.len() == 1 {
            groups.push(std::mem::take(&mut unlisted).iter().collect());
        }
        let has_appeared = |&id: &ProcessId| {
            self.cluster.roles(id) != Roles::PROPOSER || !self.ballots_of(id).is_empty()
        };
        let missing: ProcessSet = unlisted.iter().filter(has_appeared).collect();
        if !missing.is_empty() {
            return Err(self.needs_side(&missing));
        }
        self.unlisted = unlisted;
        let why =
            t!("this changes nothing. Separate the sides with a bar, as in “partition P A | B C”.");
        self.command(Command::Partition { groups }, &|_| why.into())
    }

    fn needs_side(&self, processes: &ProcessSet) -> String {
        t!(
            "the partition does not list {who}. Put each process on a side, or on both if it reaches both.",
            who = self.names().list(processes)
        )
    }

    /// Schedules and applies a command. `explain` turns the reason for a refusal into the error.
    fn command(&mut self, command: Command, explain: &dyn Fn(&str) -> String) -> Checked<()> {
        let start = self.events.len();
        self.apply(command, explain)?;
        self.record(start).map(drop)
    }

    /// Like `command`, but leaves recording the events to the caller.
    fn apply(&mut self, command: Command, explain: &dyn Fn(&str) -> String) -> Checked<()> {
        self.cluster
            .check(&command)
            .map_err(|why| explain(refusal(why)))?;
        self.script.push((self.now, command.clone()));
        self.cluster.apply(command, &mut self.events);
        Ok(())
    }

    /// Takes note of the events from `start` on, and returns the replies that they send.
    fn record(&mut self, start: usize) -> Checked<Vec<Nth>> {
        let mut replies = Vec::new();
        for event in &self.events[start..] {
            if let Some((acceptor, Act::Rejected(ballot, _))) = act_in(event) {
                self.rejections.push((acceptor, ballot));
            }
            if let Fact::Sent(envelope) = &event.fact {
                let which = Nth::of(envelope);
                let route = self.route(which.from, which.to, which.kind);
                self.sent[route].push(Letter {
                    envelope: envelope.clone(),
                    ballots: self.started[usize::from(which.from.0)].len(),
                    fate: None,
                });
                self.sent_count += 1;
                replies.extend(which.kind.is_answer().then_some(which));
            }
        }
        if self
            .sent_count
            .max(self.script.len() + self.duplicates.len())
            > limits::TEXT_MESSAGES
        {
            return Err(t!(
                "the run exceeds the limit of {limit} messages and commands.",
                limit = limits::TEXT_MESSAGES
            ));
        }
        Ok(replies)
    }

    /// Carries out an arrow, and returns the number of replies that stay delayed.
    fn deliver(&mut self, arrow: &Arrow) -> Checked<usize> {
        let Selection {
            originals,
            duplicates,
        } = self.select(arrow)?;
        let is_lost = arrow.fault == Some(Fault::Lost);
        let mut replies = self.wave(&originals, is_lost)?;
        if !duplicates.is_empty() {
            // An original and its duplicate have the same ordinal, so the original must be gone.
            self.now = self.now.after(PAUSE);
            replies.extend(self.wave(&duplicates, false)?);
        }
        if arrow.has_replies {
            self.wave(&std::mem::take(&mut replies), false)?;
        }
        let late = late_reports(&self.events);
        if !late.is_empty() {
            self.late_reports = Some((self.line, late));
        }
        Ok(replies.len())
    }

    /// Lets messages travel together, and arrive in order or be lost halfway. Returns their replies.
    fn wave(&mut self, messages: &[Nth], is_lost: bool) -> Checked<Vec<Nth>> {
        let mut replies = Vec::new();
        for &which in messages {
            let (message, start) = (Selector::Nth(which), self.events.len());
            let route = self.route(which.from, which.to, which.kind);
            let letter = &mut self.sent[route][which.nth as usize - 1];
            let release = letter.fate.map_or(self.script.len(), |fate| fate.release);
            self.script.push((
                self.now,
                Command::Release {
                    message: Some(message),
                },
            ));
            if letter.fate.is_some() {
                self.duplicates.push((release, which));
                self.cluster
                    .deliver_again(letter.envelope.clone(), &mut self.events);
            } else if is_lost {
                self.cluster
                    .apply(Command::Drop { message }, &mut self.events);
            } else {
                self.cluster
                    .apply(Command::Deliver { message }, &mut self.events);
            }
            let loss = match self.events.get(start).map(|event| &event.fact) {
                Some(Fact::Lost { why, .. }) => Some(*why),
                _ => None,
            };
            let is_original_lost = letter
                .fate
                .map_or(loss.is_some(), |fate| fate.is_original_lost);
            // The caption must not call a retransmission a duplicate.
            if is_original_lost
                && let Some(Fact::Delivered(envelope)) =
                    self.events.get_mut(start).map(|event| &mut event.fact)
            {
                envelope.copy = false;
            }
            letter.fate = Some(Fate {
                line: self.line,
                loss,
                is_original_lost,
                release,
            });
            replies.extend(self.record(start)?);
        }
        if is_lost {
            let halfway = self.now.after(Millis((DELAY / 2).into()));
            let drop = |&which: &Nth| {
                (
                    halfway,
                    Command::Drop {
                        message: Selector::Nth(which),
                    },
                )
            };
            self.script.extend(messages.iter().map(drop));
        }
        if !messages.is_empty() {
            self.now = self.now.after(Millis(DELAY.into()));
        }
        Ok(replies)
    }
}

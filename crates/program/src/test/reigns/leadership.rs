//! Elects a chosen leader and steers its messages, without knowing the protocol. A candidate has won once replies make it
//! send a new request. `won` is the index of that message, and `turn` that of the first message of its campaign.

use std::ops::Range;

use paxos_sim::base::ProcessId;

use crate::error::ProgramError;
use crate::test::echo::echoes;
use crate::test::group::Group;
use crate::test::setting::Setting;
use crate::test::world::{Action, World};

/// The most deliveries of one exchange, for each server.
const DELIVERIES: usize = 12;

pub struct Reigns<'a, 'w> {
    pub world: &'a mut World<'w>,
    pub setting: &'a mut Setting<'w>,
    /// The number of further broadcasts that a candidate needs to win, as seen in the first election. A pre-vote adds one.
    phases: Option<usize>,
    /// How often a candidate may time out: twice as often as the first leader did.
    attempts: Option<u8>,
    /// The messages that started the latest election.
    campaign: Range<usize>,
    /// The most heartbeats of a leader.
    pub heartbeats: u8,
}

impl<'a, 'w> Reigns<'a, 'w> {
    pub fn new(world: &'a mut World<'w>, setting: &'a mut Setting<'w>) -> Self {
        Self {
            heartbeats: setting.random.pick(&[0, 0, 0, 2]),
            phases: (!world.program.traits.takes_requests).then_some(1),
            world,
            setting,
            attempts: None,
            campaign: 0..0,
        }
    }

    pub fn may_continue(&self) -> bool {
        self.world.may_continue(&self.setting.limits.properties)
    }

    pub fn half(&self) -> usize {
        self.world.processes.len() / 2
    }

    /// Returns all servers in a random order, with those in `avoided` last.
    pub fn shuffled(&mut self, avoided: Group) -> Vec<ProcessId> {
        let mut servers = Vec::from_iter(self.world.program.ids());
        self.setting.random.shuffle(&mut servers);
        let (last, first): (Vec<_>, Vec<_>) =
            servers.iter().partition(|&&server| avoided.has(server));
        [first, last].concat()
    }

    pub fn with_others(&mut self, leader: ProcessId, count: usize, avoided: Group) -> Group {
        Group::of(
            self.shuffled(avoided)
                .into_iter()
                .filter(|&server| server != leader)
                .take(count)
                .chain([leader]),
        )
    }

    pub fn deliver(&mut self, message: usize) -> Result<(), ProgramError> {
        if self.may_continue() {
            self.world.deliver(message)
        } else {
            Ok(())
        }
    }

    /// Returns the first message of the new leader, or `None` if it loses.
    pub fn elect(
        &mut self,
        leader: ProcessId,
        voters: Group,
    ) -> Result<Option<usize>, ProgramError> {
        // A former leader first has to hear that it was replaced.
        self.deliver_held(self.campaign.clone(), Group::of([leader]))?;
        for attempt in 1..=self.attempts.unwrap_or(3) {
            let first = self.world.messages.len();
            if !self.may_continue() {
                break;
            }
            if self.setting.tempo.is_leaderless {
                self.ask(leader)?;
            }
            if first == self.world.messages.len() {
                self.world.time_out(leader, self.setting.tempo)?;
            }
            self.campaign = first..self.world.messages.len();
            if let Some(won) = self.flow(first, voters, Some(leader), None)? {
                self.attempts.get_or_insert(2 * attempt);
                // A pre-vote alone tells a former leader nothing.
                self.campaign.end = won.max(self.campaign.end);
                return Ok(Some(won));
            }
        }
        Ok(None)
    }

    /// Returns all servers in a random order. In a log, the last one is elected first, because the first election runs to
    /// its end to count its phases.
    pub fn warm_up(&mut self) -> Result<Vec<ProcessId>, ProgramError> {
        let servers = self.shuffled(Group::default());
        if self.phases.is_none() {
            self.elect(
                servers[servers.len() - 1],
                Group::of(self.world.program.ids()),
            )?;
        }
        Ok(servers)
    }

    /// Gives a server a new command or proposal, if any is left.
    pub fn ask(&mut self, server: ProcessId) -> Result<(), ProgramError> {
        match self
            .setting
            .workload
            .next(server, 0, &mut self.setting.random)
        {
            Some(command) if self.may_continue() => {
                self.world.take(Action::Propose(server, command))
            }
            _ => Ok(()),
        }
    }

    /// Gives a leader commands, and lets it wait if it sends them only on a timer.
    pub fn command(&mut self, leader: ProcessId, count: usize) -> Result<(), ProgramError> {
        let first = self.world.messages.len();
        (0..count).try_for_each(|_| self.ask(leader))?;
        if count > 0
            && !self.setting.tempo.is_leaderless
            && first == self.world.messages.len()
            && self.may_continue()
        {
            self.world.time_out(leader, self.setting.tempo)?;
        }
        Ok(())
    }

    /// Restarts a server with this chance, if the limits allow it, and returns whether it did.
    pub fn restart(&mut self, server: ProcessId, chance: u8) -> Result<bool, ProgramError> {
        let restarts = self.may_continue()
            && self.world.activity.crashes < self.setting.limits.crashes.into()
            && self.setting.random.percent(chance);
        if restarts {
            self.world.take(Action::Restart(server))?;
        }
        Ok(restarts)
    }

    pub fn deliver_held(
        &mut self,
        messages: Range<usize>,
        recipients: Group,
    ) -> Result<(), ProgramError> {
        for index in messages {
            let message = &self.world.messages[index];
            if recipients.has(message.name.route.1) && message.deliveries == 0 {
                self.deliver(index)?;
            }
        }
        Ok(())
    }

    /// Delivers a leader's messages within a group. Unless that decides something, its heartbeats may follow, because
    /// some leaders correct a follower only then.
    pub fn replicate(
        &mut self,
        leader: ProcessId,
        won: usize,
        group: Group,
        abstainer: Option<ProcessId>,
    ) -> Result<(), ProgramError> {
        let before = self.world.decisions;
        self.flow(won, group, None, abstainer)?;
        for _ in 0..self.heartbeats {
            if self.may_continue() && self.world.decisions == before && group != Group::of([leader])
            {
                self.world.time_out(leader, self.setting.tempo)?;
                self.flow(won, group, None, abstainer)?;
            }
        }
        Ok(())
    }

    pub fn echo(&mut self, leader: ProcessId, turn: usize, won: usize) -> Result<(), ProgramError> {
        echoes(self.world, leader, turn, won)
            .into_iter()
            .try_for_each(|reply| self.deliver(reply))
    }

    /// Returns whether a reply is the last message to a group, and repeats none that was delivered since `first`.
    fn is_last_news(&self, first: usize, reply: usize, group: Group) -> bool {
        let messages = &self.world.messages;
        let mut delivered = messages[first..reply].iter().filter(|it| it.deliveries > 0);
        let mut later = messages[reply + 1..].iter();
        later.all(|it| !group.has(it.name.route.1))
            && !delivered.any(|it| it.is_like(&messages[reply]))
    }

    /// Delivers the messages within a group from `first` on, except those of `abstainer` to itself. It stops once a
    /// `candidate` has won, and returns the first message of its latest phase.
    pub fn flow(
        &mut self,
        first: usize,
        group: Group,
        candidate: Option<ProcessId>,
        abstainer: Option<ProcessId>,
    ) -> Result<Option<usize>, ProgramError> {
        let (mut next, mut phases, decisions) = (first, Vec::new(), self.world.decisions);
        for _ in 0..DELIVERIES * self.world.processes.len() {
            let is_inside = |&index: &usize| {
                let message = &self.world.messages[index];
                let (from, to, _) = message.name.route;
                message.deliveries == 0
                    && group.has(from)
                    && group.has(to)
                    && !(from == to && Some(to) == abstainer)
            };
            let sent = self.world.messages.len();
            let Some(message) = (next..sent)
                .find(is_inside)
                .filter(|_| Some(phases.len()) != self.phases)
            else {
                break;
            };
            let (to, is_reply) = (
                self.world.messages[message].name.route.1,
                self.world.messages[message].answers.is_some(),
            );
            next = message + 1;
            self.deliver(message)?;
            // After a reply, a leader's short timer may correct a follower, but is often just its heartbeat.
            if self.may_continue()
                && (!is_reply
                    || Some(to) == candidate
                    || self.is_last_news(first, message, group)
                        && self.world.decisions == decisions
                        && self.setting.random.percent(60))
            {
                self.world.follow_up(to, self.setting.tempo)?;
            }
            let mut requests = self.world.messages[sent..]
                .iter()
                .filter(|message| message.answers.is_none());
            let is_phase =
                Some(to) == candidate && (phases.is_empty() || self.world.decisions == decisions);
            match requests
                .next()
                .filter(|_| is_phase)
                .map(|request| request.kind)
            {
                // The same request again is a heartbeat, so the election is over.
                Some(kind)
                    if self.phases.is_none()
                        && phases.last().is_some_and(|&(_, last)| last == kind) =>
                {
                    break;
                }
                kind => phases.extend(kind.map(|kind| (sent, kind))),
            }
        }
        let Some(&(won, kind)) = phases.last() else {
            return Ok(None);
        };
        if self.phases.is_none() {
            // The last kind of message may repeat, as heartbeats do. It may also come after the election, so sometimes stop earlier.
            let count = 1 + phases.iter().take_while(|phase| phase.1 != kind).count();
            self.phases = Some(if self.setting.random.percent(75) {
                count
            } else {
                1
            });
        }
        Ok(Some(won))
    }
}

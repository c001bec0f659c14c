//! What can happen during a reign. Each pattern tests one assumption that replicated logs make about their leaders.

use paxos_sim::base::ProcessId;

use super::leadership::Reigns;
use crate::error::ProgramError;
use crate::test::group::Group;
use crate::test::world::Action;

/// The most commands by which a leader runs ahead.
const MAX_BACKLOG: usize = 12;
/// How many of the latest messages a scramble chooses from.
const SCRAMBLED: usize = 6;
/// How often a rival's requests arrive.
const RIVAL_REQUESTS: usize = 16;
/// The most heartbeats of a leader that is about to be replaced.
const MAX_RENEWALS: usize = 12;

impl Reigns<'_, '_> {
    /// Plays an ordinary reign. Returns the servers that it has reached, if its commit is worth chasing.
    pub fn lead(
        &mut self,
        leader: ProcessId,
        turn: usize,
        won: usize,
    ) -> Result<Option<Group>, ProgramError> {
        let (half, commands) = (self.half(), self.setting.random.pick(&[0, 1, 1, 2]));
        self.command(leader, commands)?;
        let votes_by_message = self.world.messages[won..]
            .iter()
            .any(|message| message.name.route.1 == leader);
        let random = &mut self.setting.random;
        let is_short = commands > 0 && !random.percent(15);
        let abstainer = (is_short && votes_by_message && random.percent(50)).then_some(leader);
        let others = if !is_short || abstainer.is_some() {
            half
        } else if random.percent(75) {
            half.saturating_sub(1)
        } else {
            random.below(half)
        };
        let reached = self.with_others(leader, others, Group::default());
        let before = self.world.decisions;
        let holders = Group::of(reached.iter().filter(|&server| Some(server) != abstainer));
        self.replicate(leader, won, reached, abstainer)?;
        let legitimate = if is_short {
            before
        } else {
            self.world.decisions
        };
        self.echo(leader, turn, won)?;
        Ok(
            (self.world.decisions > legitimate).then_some(if self.setting.random.percent(50) {
                holders
            } else {
                reached
            }),
        )
    }

    /// Lets a leader run far ahead of its followers before their replies arrive. If it commits then, it is chased.
    pub fn backlog(
        &mut self,
        leader: ProcessId,
        won: usize,
        voters: Group,
    ) -> Result<Option<Group>, ProgramError> {
        let [early, late] = [4, MAX_BACKLOG].map(|most| 1 + self.setting.random.below(most));
        self.command(leader, early)?;
        let (sent, before) = (self.world.messages.len(), self.world.decisions);
        self.command(leader, late)?;
        let replies = self.world.messages.len();
        self.deliver_held(won..sent, voters)?;
        self.deliver_held(replies..self.world.messages.len(), Group::of([leader]))?;
        Ok((self.world.decisions > before).then(|| Group::of([leader])))
    }

    /// Mixes a burst of commands with deliveries in any order. After a decision, each follower gets one old message of
    /// each kind, which may undo what it has acknowledged, and then the leader is chased.
    pub fn scramble(
        &mut self,
        leader: ProcessId,
        won: usize,
    ) -> Result<Option<Group>, ProgramError> {
        let (length, commands) = (
            10 + self.setting.random.below(50),
            self.setting.random.pick(&[20, 35]),
        );
        for step in 0..2 * length {
            let held = Vec::from_iter(
                (won..self.world.messages.len())
                    .filter(|&index| self.world.messages[index].deliveries == 0),
            );
            if held.is_empty() || self.setting.random.percent(commands) {
                self.command(leader, 1)?;
            } else {
                let message = self
                    .setting
                    .random
                    .pick(&held[held.len().saturating_sub(SCRAMBLED)..]);
                self.deliver(message)?;
            }
            if step >= length && self.world.has_decided {
                break;
            }
        }
        let mut seen = Vec::new();
        for index in won..self.world.messages.len() {
            let message = &self.world.messages[index];
            let key = (message.name.route.1, message.kind);
            if key.0 != leader && !seen.contains(&key) && self.setting.random.percent(50) {
                seen.push(key);
                self.deliver(index)?;
            }
        }
        Ok(Some(Group::of([leader])))
    }

    /// Ends a reign after one follower has got a single message: the first, or one that has overtaken it. That follower
    /// may also restart, before any timer can write to its disk.
    pub fn interrupt(&mut self, leader: ProcessId, won: usize) -> Result<ProcessId, ProgramError> {
        let (victim, overtakes) = (
            self.shuffled(Group::of([leader]))[0],
            self.setting.random.percent(50),
        );
        let first = if overtakes {
            self.world.messages.len()
        } else {
            won
        };
        self.command(leader, overtakes.into())?;
        if let Some(message) = (first..self.world.messages.len())
            .find(|&index| self.world.messages[index].name.route.1 == victim)
        {
            self.deliver(message)?;
        }
        self.restart(victim, if overtakes { 25 } else { 85 })?;
        Ok(victim)
    }

    /// Lets two leaders alternate, while one follower's replies to the first reign are delayed or remembered until the
    /// third. Random reigns rarely line up like that.
    pub fn comeback(&mut self) -> Result<(), ProgramError> {
        let servers = self.shuffled(Group::default());
        let [first, second, slow, ref rest @ ..] = servers[..] else {
            return Ok(());
        };
        let (ally, other) = rest.split_at(self.half() - 1);
        let group =
            |some: &[ProcessId], more: &[ProcessId]| Group::of(some.iter().chain(more).copied());
        self.heartbeats = 3;
        // Each row has a leader, its voters, its most commands, and the servers that it reaches.
        let reigns = [
            (
                first,
                group(&servers, &[]),
                8,
                group(&[slow], &[self.setting.random.pick(&[slow, first])]),
            ),
            (
                second,
                group(&[second], rest),
                1,
                group(&[first, second], rest),
            ),
            (first, group(&[first], rest), 2, group(&[first], ally)),
            (
                second,
                group(&[second, slow], other),
                2,
                group(&[second, slow], other),
            ),
        ];
        for (leader, voters, most, reached) in reigns {
            let (turn, commands) = (
                self.world.messages.len(),
                self.setting.random.pick(&[most / 2, most]),
            );
            let Some(won) = self.elect(leader, voters)? else {
                break;
            };
            self.command(leader, commands)?;
            if reached.has(leader) {
                self.replicate(leader, won, reached, None)?;
            } else {
                self.deliver_held(won..self.world.messages.len(), reached)?;
            }
            self.echo(leader, turn, won)?;
        }
        Ok(())
    }

    /// Elects two leaders before either replicates, and then lets both do so. Only the memory of their common voters, which
    /// may restart, stops the earlier one.
    pub fn overlap(&mut self) -> Result<(), ProgramError> {
        let (leaders, has_log) = (self.warm_up()?, self.world.program.traits.takes_requests);
        let (mut reigns, rivals) = (Vec::new(), Group::of(leaders.iter().copied().take(2)));
        for &leader in leaders.iter().take(2) {
            let voters = self.with_others(leader, self.half(), rivals);
            let Some(won) = self.elect(leader, voters)? else {
                return Ok(());
            };
            self.command(leader, has_log.into())?;
            reigns.push((leader, won, voters));
        }
        for &voter in leaders.iter().skip(2) {
            self.restart(voter, 70)?;
        }
        reigns
            .into_iter()
            .try_for_each(|(leader, won, voters)| self.replicate(leader, won, voters, None))
    }

    /// Replaces a leader without its knowledge. It then gets commands, before and after all its old inputs arrive again:
    /// clients' retries, and then messages. An old reply may thus meet a later request.
    pub fn zombie(&mut self) -> Result<(), ProgramError> {
        let reads = self.setting.random.pick(&[30, 60]);
        self.setting.workload.set_reads(reads);
        let [old, new, ref rest @ ..] = self.shuffled(Group::default())[..] else {
            return Ok(());
        };
        let all = Group::of(self.world.program.ids());
        let [old_side, new_side] =
            [old, new].map(|leader| Group::of(rest.iter().copied().chain([leader])));
        self.serve(old, all)?;
        // The old leader renews its lease, if it has one, until the successor is about to time out.
        let until = self.world.monitor.clock + self.setting.tempo.timeout;
        for _ in 0..MAX_RENEWALS {
            let first = self.world.messages.len();
            if !self.may_continue() {
                break;
            }
            self.world.time_out(old, self.setting.tempo)?;
            if self.world.monitor.clock > until {
                self.deliver_held(first..self.world.messages.len(), old_side)?;
                break;
            }
            self.flow(first, old_side, None, None)?;
        }
        for &voter in rest {
            self.restart(voter, 50)?;
        }
        let (turn, retries) = (
            self.world.messages.len(),
            self.setting.workload.resendable(),
        );
        self.serve(new, new_side)?;
        // Even an isolated server gets its own messages.
        let (isolated, alone) = (self.world.messages.len(), Group::of([old]));
        self.ask(old)?;
        self.flow(isolated, alone, None, None)?;
        for command in retries {
            if self.may_continue() && self.setting.random.percent(50) {
                self.world.take(Action::Propose(old, command))?;
            }
        }
        self.flow(isolated, alone, None, None)?;
        for message in 0..turn {
            if self.world.messages[message].name.route.1 == old {
                self.deliver(message)?;
            }
        }
        self.ask(old)?;
        self.flow(isolated, alone, None, None).map(drop)
    }

    /// Elects a leader within a group, and gives each member a command.
    fn serve(&mut self, leader: ProcessId, group: Group) -> Result<(), ProgramError> {
        let Some(won) = self.elect(leader, group)? else {
            return Ok(());
        };
        for server in group.iter() {
            self.flow(won, group, None, None)?;
            if server == leader {
                self.command(server, 1)?;
            } else {
                self.ask(server)?;
            }
        }
        self.replicate(leader, won, group, None)
    }

    /// Keeps a rival's campaign alive while the winner of the same election hears nothing, or its voters restart. A server
    /// that forgets its vote then elects both.
    pub fn rivalry(&mut self) -> Result<(), ProgramError> {
        let [rival, leader, ..] = self.warm_up()?[..] else {
            return Ok(());
        };
        let turn = self.world.messages.len();
        self.world.time_out(rival, self.setting.tempo)?;
        let (requests, voters) = (
            turn..self.world.messages.len(),
            self.with_others(leader, self.half(), Group::of([rival])),
        );
        let Some(won) = self.elect(leader, voters)? else {
            return Ok(());
        };
        let victim = self.setting.random.pick(&Vec::from_iter(voters.iter()));
        let side = Group::of(
            self.world
                .program
                .ids()
                .filter(|&server| server == victim || !voters.has(server)),
        );
        for _ in 0..RIVAL_REQUESTS {
            if !self.restart(victim, 5)? && self.may_continue() {
                self.world.wait(
                    Group::of([victim]),
                    self.world.monitor.clock + self.setting.tempo.timeout / 3,
                )?;
            }
            let first = self.world.messages.len();
            for request in requests.clone() {
                if side.has(self.world.messages[request].name.route.1) {
                    self.deliver(request)?;
                }
            }
            if let Some(also_won) = self.flow(first, side, Some(rival), None)? {
                for (server, won, group) in [(leader, won, voters), (rival, also_won, side)] {
                    self.command(server, 1)?;
                    self.replicate(server, won, group, None)?;
                }
                break;
            }
        }
        Ok(())
    }
}

//! Draws the proposals or client commands for one random run of a user's JavaScript program.

use std::sync::Arc;

use paxos_sim::base::ProcessId;

use super::limits::Limits;
use super::random::Random;
use super::world::World;
use crate::file::VALUES;

/// Alternative sets of proposed values. The first can provoke bugs: strings that look like numbers have a different
/// order as text than as numbers, and JavaScript lists them first among an object's keys.
const OTHER_VALUES: [[&str; 4]; 2] = [
    ["10", "9", "0", "200"],
    ["Hello", "World", "pizza", "a cup of tea"],
];

/// The operations of a run that mixes all kinds of write.
const MIXED: &[&str] = &["add", "add", "add", "add", "set", "cas"];
/// Each run draws its writes from one of these lists. Some lists have only one or two kinds of write, because a program
/// may support only those kinds, or have a bug that other kinds of write would hide.
const WRITES: [&[&str]; 5] = [MIXED, MIXED, &["add"], &["set"], &["set", "cas"]];

pub struct Workload {
    /// The value that each process proposes. Empty if the program takes commands.
    values: Vec<Arc<str>>,
    /// The commands so far.
    commands: Vec<Arc<str>>,
    /// The number of proposals or new commands that are still allowed.
    left: u32,
    /// Whether a command may be sent again.
    resends: bool,
    /// The chance of a read, in percent.
    reads: u8,
    /// The operations of the writes. One that is listed more often is drawn more often.
    writes: &'static [&'static str],
}

impl Workload {
    pub fn draw(world: &World, limits: &Limits, random: &mut Random) -> Self {
        let traits = world.program.traits;
        let pool = match random.percent(30) {
            true => random.pick(&OTHER_VALUES),
            false => VALUES,
        };
        let proposers = world.program.having(|roles| roles.proposer);
        let mut shuffled =
            Vec::from_iter((0..proposers.len()).map(|rank| value_of_rank(&pool, rank)));
        random.shuffle(&mut shuffled);
        let value = |id| {
            proposers
                .iter()
                .position(|it| *it == id)
                .map_or_else(Arc::default, |rank| shuffled[rank].clone())
        };
        let (least, most) = limits.proposals;
        Self {
            values: world
                .program
                .ids()
                .filter(|_| !traits.takes_requests)
                .map(value)
                .collect(),
            commands: Vec::new(),
            // `has_entry` is false for a program without `propose` or `request`, which gets no proposal or command.
            left: u32::from(traits.has_entry)
                * (least + random.below((most - least + 1) as usize) as u32),
            resends: !limits.distinct_commands,
            reads: random.pick(&[0, 30, 60]),
            writes: random.pick(&WRITES),
        }
    }

    /// Allows this many commands in the whole run.
    pub fn allow(&mut self, commands: u32) {
        self.left = commands.saturating_sub(self.commands.len() as u32);
    }

    /// Sets the chance of a read, in percent.
    pub fn set_reads(&mut self, reads: u8) {
        self.reads = reads;
    }

    /// Returns the commands so far, if they may be sent again.
    pub fn resendable(&self) -> Vec<Arc<str>> {
        self.commands
            .iter()
            .filter(|_| self.resends)
            .cloned()
            .collect()
    }

    pub fn is_exhausted(&self) -> bool {
        self.left == 0
    }

    /// Returns the process's own value, which is the same on every call, or a new command if the program takes
    /// commands.
    fn fresh(&mut self, process: ProcessId, random: &mut Random) -> Arc<str> {
        if let Some(value) = self.values.get(usize::from(process.0)) {
            return value.clone();
        }
        // Distinct numbers make a lost or repeated write show in later results. A read has no operand, so it gets the
        // number as a `#n` suffix, which keeps it from counting as a retry of an earlier read.
        let number = self.commands.len() + 1;
        let command = match random.pick(self.writes) {
            _ if random.percent(self.reads) => format!("get x #{number}"),
            "cas" => format!("cas x {} {number}", random.below(number)),
            write => format!("{write} x {number}"),
        };
        self.commands.push(command.into());
        self.commands[number - 1].clone()
    }

    /// Returns the proposal or command that tests liveness. Half of the time, that is the latest command without a
    /// reply, because a new command can hide a stall by making a leader send the earlier ones again.
    pub fn last(&mut self, world: &World, process: ProcessId, random: &mut Random) -> Arc<str> {
        let unanswered = self
            .commands
            .iter()
            .rfind(|command| !world.is_answered(command));
        match unanswered {
            Some(command) if self.resends && random.percent(50) => command.clone(),
            _ => self.fresh(process, random),
        }
    }

    /// Returns the next proposal or command, or `None` if no more are allowed. If commands may be resent, a recent one
    /// is repeated with the chance `retry`, in percent, and always once the allowed new commands are used up.
    pub fn next(&mut self, process: ProcessId, retry: u8, random: &mut Random) -> Option<Arc<str>> {
        if self.resends && !self.commands.is_empty() && (random.percent(retry) || self.left == 0) {
            let reach = random.pick(&[1, 2, 4.max(self.commands.len() / 2), self.commands.len()]);
            let recent = &self.commands[self.commands.len().saturating_sub(reach)..];
            return Some(random.pick(recent));
        }
        self.left = self.left.checked_sub(1)?;
        Some(self.fresh(process, random))
    }
}

/// Returns the value of the proposer with index `rank`. Once `pool` is used up, a numeric suffix keeps the values
/// distinct.
pub fn value_of_rank(pool: &[&str; 4], rank: usize) -> Arc<str> {
    match rank / pool.len() {
        0 => pool[rank].into(),
        round => format!("{}{round}", pool[rank % pool.len()]).into(),
    }
}

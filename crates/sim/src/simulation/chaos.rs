//! Chaos mode: seeded random faults, at a pace that a viewer can follow.
//!
//! A fault depends only on the seed and the cluster's state, and is an ordinary [`Command`]. A run with chaos can
//! therefore be rewound, saved and shared like any other. Unlike the fault generator that the tests use (`nemesis`),
//! chaos keeps few faults active at a time and repairs them soon, so the cluster makes progress in between.

use crate::base::{Amnesia, ProcessId};
use crate::protocol::Protocol;

use super::rng::Rng;
use super::{Cluster, Command, Link, Millis, Selector};

/// The number of attempts to draw a command that can be executed, before giving up for this instant.
const MAX_DRAWS: usize = 32;
/// The values that chaos proposes in a single-value protocol.
const VALUES: [&str; 3] = ["red", "green", "blue"];

impl<P: Protocol + 'static> Cluster<P> {
    /// Returns the next instant at which chaos acts. These instants are evenly spaced, a little more than one round
    /// trip apart.
    pub fn next_fault_at(&self) -> Millis {
        let period = u64::from(self.fault_period());
        Millis((self.now.0 / period + 1) * period)
    }

    /// Returns the milliseconds between two faults: three times the longest message delay, but at least 30.
    fn fault_period(&self) -> u32 {
        self.network.delay.longest().max(10).saturating_mul(3)
    }

    /// Returns a random command that the cluster can execute now, if one is found. No crash loses stored state unless
    /// the run deliberately breaks a storage rule.
    pub fn fault(&self, seed: u64) -> Option<Command> {
        // Mix the time into the seed, so that each instant has its own draws. The multiplier is 2^64 divided by the
        // golden ratio.
        let mut rng = Rng::new(seed ^ self.now.0.wrapping_mul(0x9e37_79b9_7f4a_7c15));
        let mut drawn = (0..MAX_DRAWS).filter_map(|_| self.draw_fault(&mut rng));
        drawn.find(|command| self.check(command).is_ok())
    }

    /// Draws a command, or `None` if the drawn kind does not apply now. The width of each range below is its
    /// probability in percent.
    fn draw_fault(&self, rng: &mut Rng) -> Option<Command> {
        let all = self
            .processes()
            .map(|(id, _)| id)
            .filter(|&id| !self.is_retired(id));
        let (clients, servers): (Vec<_>, Vec<_>) = all.partition(|&id| self.roles(id).client);
        let is_down = |id: &ProcessId| self.process(*id).is_some_and(|process| !process.up);
        let down: Vec<ProcessId> = servers.iter().copied().filter(is_down).collect();
        let process = *pick(rng, &servers)?;
        let messages: Vec<_> = self.in_flight().collect();
        let message = pick(rng, &messages).map(|envelope| Selector::Id(envelope.id));
        Some(match rng.between(0, 99) {
            0..22 => Command::Restart {
                process: *pick(rng, &down)?,
            },
            22..36 => Command::Heal { link: None },
            // One crash is always allowed, and more while a majority stays up.
            36..52 if down.is_empty() || 2 * (down.len() + 1) < servers.len() => Command::Crash {
                process,
                amnesia: Amnesia::NONE,
            },
            52..60 if !self.links.any_cut() => {
                let (near, far): (Vec<_>, _) = servers.iter().partition(|_| rng.between(0, 1) == 0);
                let groups = vec![[near, clients].concat(), far];
                Command::Partition { groups }
            }
            60..64 => Command::Cut {
                link: Link::both_ways(process, *pick(rng, &servers)?),
            },
            64..72 => Command::Drop { message: message? },
            72..76 => Command::Duplicate { message: message? },
            76..82 => Command::Delay {
                message: message?,
                by: self.fault_period().saturating_mul(3),
            },
            82..88 => Command::Timeout { process },
            // Propose something, unless clients already send commands by themselves because the setup has a workload.
            88.. if self.setup.workload.is_none() || clients.is_empty() => {
                let process = pick(rng, &clients).copied().unwrap_or(process);
                let value = match P::takes_commands(self.config()) {
                    true => self.numbered(&"add x 1".into()),
                    false => (*pick(rng, &VALUES)?).into(),
                };
                Command::Propose { process, value }
            }
            _ => return None,
        })
    }
}

fn pick<'a, T>(rng: &mut Rng, all: &'a [T]) -> Option<&'a T> {
    let last = all.len().checked_sub(1)?;
    all.get(rng.between(0, last as u32) as usize)
}

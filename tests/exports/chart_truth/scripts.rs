//! Writes random text scripts.

use paxos_playground::scenario::Scenario;
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

struct Writer {
    random: Pcg32,
    proposers: &'static [&'static str],
    acceptors: &'static [&'static str],
    has_log: bool,
}

impl Writer {
    fn below(&mut self, count: usize) -> usize {
        self.random.next_u32() as usize % count
    }

    fn pick(&mut self, words: &[&'static str]) -> &'static str {
        words[self.below(words.len())]
    }

    fn some_acceptors(&mut self) -> String {
        let (first, count) = (self.below(3), 1 + self.below(3));
        let names = self.acceptors.iter().cycle().skip(first).take(count);
        Vec::from_iter(names.copied()).join(" ")
    }

    /// Returns a line, which may be one that cannot happen.
    fn line(&mut self, number: usize) -> String {
        let everyone = [self.proposers, self.acceptors].concat();
        let (proposer, anyone) = (self.pick(self.proposers), self.pick(&everyone));
        let acceptors = self.some_acceptors();
        let end = self.pick(&["", "", "", ", no reply", ", no reply", " lost", " twice"]);
        let slot = match self.below(6) {
            slot @ 1..=3 if self.has_log => format!(" slot {slot}"),
            _ => String::new(),
        };
        match self.below(40) {
            0..=3 => format!("{proposer} proposes v{number}"),
            4 => format!("{proposer} retries"),
            5..=12 => format!("{proposer} prepare -> {acceptors}{end}"),
            13..=23 => format!("{proposer} accept{slot} -> {acceptors}{end}"),
            24 => format!("{proposer} accept in round 1 -> {acceptors}{end}"),
            25..=32 => {
                let kind = self.pick(&["promise", "promise", "accepted", "accepted", "nack"]);
                let end = self.pick(&["", "", " lost", " twice"]);
                format!("{} {kind} -> {proposer}{end}", self.pick(self.acceptors))
            }
            33 => format!("crash {anyone}"),
            34 | 35 => format!("restart {anyone}"),
            36 => format!("partition {anyone}"),
            37 | 38 => "heal".into(),
            _ => format!("note: Line {number}."),
        }
    }
}

/// Returns a script of either protocol, with separate roles or with servers that send messages to themselves.
pub fn random_script(seed: u64) -> String {
    let (has_log, has_servers) = (seed % 2 == 1, seed % 4 >= 2);
    let mut writer = Writer {
        random: Pcg32::seed_from_u64(seed),
        proposers: if has_servers {
            &["A", "C"]
        } else {
            &["P", "Q"]
        },
        acceptors: &["A", "B", "C"],
        has_log,
    };
    let mut script = String::from(if has_log {
        "protocol multi-paxos\n"
    } else {
        ""
    });
    script += match (has_servers, has_log) {
        (true, _) => "servers A B C\n",
        (false, true) => "proposers P Q\nacceptors A B C\n",
        (false, false) => "proposers P Q\nacceptors A B C\nlearners L\n",
    };
    script += &format!("{} proposes v\n", writer.proposers[0]);
    for number in 0..20 + writer.below(50) {
        let longer = format!("{script}{}\n", writer.line(number));
        if Scenario::parse(&longer).is_ok() {
            script = longer;
        }
    }
    script
}

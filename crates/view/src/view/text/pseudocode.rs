//! The pseudocode of each protocol, line by line, and which lines an event has executed.

use crate::base::ProcessId;
use crate::base::i18n::translate;
use crate::protocol::{Any, Mutation, ProtocolName};
use crate::simulation::Fact;

use crate::view::description::Described as _;
use crate::view::profile::CodeLine;
use crate::view::registry::profile;

/// A line of the pseudocode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Its id: a letter for the role and a number, such as "P4".
    pub id: &'static str,
    /// Its indentation level.
    pub indent: u8,
    /// Its text.
    pub text: &'static str,
    /// The mutations (broken rules and safe variants) that change this line.
    pub mutations: Vec<Mutation>,
}

fn lines(protocol: ProtocolName, code: &[CodeLine]) -> Vec<Line> {
    let line = |&(id, indent, text): &CodeLine| Line {
        id,
        indent,
        text: translate(text),
        mutations: (Mutation::ALL.into_iter())
            .filter(|its| its.line() == id && protocol.has_rule_of(*its))
            .collect(),
    };
    code.iter().map(line).collect()
}

/// Returns the name and pseudocode of each role of a protocol.
pub fn of(protocol: ProtocolName) -> Vec<(&'static str, Vec<Line>)> {
    let roles = profile(protocol).code.iter();
    roles
        .map(|(name, code)| (translate(name), lines(protocol, code)))
        .collect()
}

/// Returns the lines that membership changes add to Multi-Paxos, and those that leases add.
pub fn of_extensions() -> [Vec<Line>; 2] {
    [0, 1].map(|index| {
        let of = |protocol| lines(protocol, profile(protocol).extensions[index]);
        ProtocolName::ALL.into_iter().flat_map(of).collect()
    })
}

/// Returns the process that acted in an event, and the ids of the pseudocode lines that it executed. Returns `None` if
/// the event corresponds to no line.
pub fn ran(fact: &Fact) -> Option<(ProcessId, &'static [&'static str])> {
    Any::lines_run(fact).filter(|(_, lines)| !lines.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{BUILT_IN, built_in};

    fn all(protocol: ProtocolName) -> impl Iterator<Item = Line> {
        let roles = of(protocol).into_iter();
        roles.flat_map(|(_, lines)| lines)
    }

    #[test]
    fn each_rule_of_a_protocol_belongs_to_exactly_one_line() {
        for protocol in ProtocolName::ALL {
            for mutation in Mutation::ALL {
                let lines = all(protocol).filter(|line| line.mutations.contains(&mutation));
                let wanted = usize::from(protocol.has_rule_of(mutation));
                assert_eq!(lines.count(), wanted, "{}", mutation.name());
            }
        }
    }

    #[test]
    fn every_row_of_the_table_names_a_line() {
        for rule in crate::protocol::rule::Rule::ALL {
            assert!(
                all(ProtocolName::Paxos).any(|line| line.id == rule.line()),
                "{rule:?}"
            );
        }
    }

    #[test]
    fn every_line_is_run_by_some_scenario_and_every_run_line_exists() {
        for protocol in ProtocolName::ALL {
            let mut seen = Vec::new();
            let scenarios = BUILT_IN.iter().map(|(id, _)| built_in(id).unwrap());
            for scenario in scenarios.filter(|its| its.setup.protocol == protocol) {
                let play = scenario.play(|_, events| {
                    let lines = events.iter().filter_map(|event| ran(&event.fact));
                    seen.extend(lines.flat_map(|(_, lines)| lines.iter().copied()));
                });
                play.unwrap();
            }
            for line in all(protocol) {
                assert!(seen.contains(&line.id), "{} never runs", line.id);
            }
            for id in seen {
                let mut lines = all(protocol).chain(of_extensions().into_iter().flatten());
                assert!(lines.any(|line| line.id == id), "{id} is not a line");
            }
        }
    }

    #[test]
    fn hello_runs_the_lines_in_order() {
        let mut order: Vec<&str> = Vec::new();
        let scenario = built_in("hello").unwrap();
        let play = scenario.play(|_, events| {
            for (_, lines) in events.iter().filter_map(|event| ran(&event.fact)) {
                for line in lines {
                    if !order.contains(line) {
                        order.push(line);
                    }
                }
            }
        });
        play.unwrap();
        let expected = "P1 P2 P3 A2 A3 P4 P6 A5 A6 A7";
        assert!(order.join(" ").starts_with(expected), "{order:?}");
        assert!(!order.contains(&"P5"), "no vote was reported");
    }
}

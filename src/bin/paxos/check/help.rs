//! The text around the options in `paxos check --help`.

use paxos_playground::checker::Property;
use paxos_playground::protocol::{Mutation, ProtocolName, multi};
use paxos_playground::question::EVENTS;

use crate::model::LOG;

pub const USAGE: &str = "paxos check --acceptors <n> --values <n> --ballots <n> [options]
       paxos check <file or id> [options]";

pub const INTRODUCTION: &str = "\
Model-check a cluster: explore every order, delay, loss and duplication of its messages.

The model follows Lamport's TLA+ specification of Paxos: a message, once sent, can be received at
any time, any number of times, or never. A ballot is a proposal number, and a vote is an accepted
proposal.

Without a scenario, any ballot may propose any value. With a scenario, the model uses its acceptors,
quorums and broken rules, and assigns its proposals to ballots in order. If the scenario proposes
only one value, the checker adds a proposer with a second value and says so. A scenario that uses
another protocol is checked against a model of that protocol. If the protocol can get stuck with
nothing chosen, the shortest such schedule is printed too.";

const NOTES: &str = "\
Ctrl-C stops the search and reports what was covered. A second Ctrl-C exits immediately.

Exit status:
  0    the property holds in every schedule within these bounds, or the state is reachable
  1    the property is violated (the shortest counterexample is printed), or the state is unreachable
  2    invalid input
  3    inconclusive: a limit was reached, or the check proves nothing, for example because the model
       omits one of the scenario's faults or the property does not apply to the protocol

";

/// Returns the help that follows the options.
pub fn notes() -> String {
    let line = |its: Mutation| format!("  {:<26}{}\n", its.name(), its.meaning());
    let rules: String = Mutation::broken_rules().map(line).collect();
    let variants: String = Mutation::variants().map(line).collect();
    let invariants = ProtocolName::Paxos.invariants().iter();
    let invariants = invariants.map(|known| format!("  {:<26}{}\n", known.name(), known.meaning()));
    let invariants: String = invariants.collect();
    let decides = "Liveness: a value is eventually chosen if the --fair processes keep running.";
    let invariants = format!("{invariants}  {:<26}{decides}\n", Property::Decides.name());
    let events = EVENTS.iter();
    let events: String = events
        .map(|(name, what)| format!("  {name:<26}{what}\n"))
        .collect();
    let line = |its: multi::Mutation| format!("  {:<29}{}\n", its.name(), its.meaning());
    let log_rules: String = multi::Mutation::ALL.into_iter().map(line).collect();
    let line = |its: multi::Property| format!("  {:<29}{}\n", its.name(), its.meaning());
    let log_properties: String = multi::Property::ALL.into_iter().map(line).collect();
    format!(
        "{NOTES}Rules for --break:\n{rules}\nVariants:\n{variants}\nProperties:\n{invariants}\nEvents for \
         --reach:\n{events}\nRules of {LOG}:\n{log_rules}\nProperties of {LOG}:\n{log_properties}"
    )
}

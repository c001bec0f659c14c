//! What `paxos check --help` says.

use paxos_playground::checker::Property;
use paxos_playground::protocol::{Mutation, ProtocolName, multi};
use paxos_playground::question::EVENTS;

/// The name of the protocol of logs.
pub const LOG: &str = "multi-paxos";
/// The protocols that can be named; those of scenarios are theirs.
pub const PROTOCOLS: [&str; 2] = ["paxos", LOG];

pub const HELP: &str = "\
Model-check a cluster: explore every order, delay, loss and duplication of its messages.

Usage: paxos check --acceptors <n> --values <n> --ballots <n> [options]
       paxos check <file or id> [options]

The model follows Lamport's TLA+ specification of Paxos: a message, once sent, can be received at
any time, any number of times, or never. A ballot is a proposal number, and a vote is an accepted
proposal.

Without a scenario, any ballot may propose any value. With a scenario, the model uses its acceptors,
quorums and broken rules, and assigns its proposals to ballots in order. If the scenario proposes
only one value, the checker adds a proposer with a second value and says so. A scenario that uses
another protocol is checked against a model of that protocol. If the protocol can get stuck with
nothing chosen, the shortest such schedule is printed too.

Options:
      --acceptors <n>      number of acceptors (default: 3)
      --values <n>         number of values (default: 2); with a scenario, this lets any ballot
                           propose any value
      --ballots <n>        number of ballots (default: 2). With a scenario, the default is one per
                           proposal: at least 2 and at most 4 (3 with five or six acceptors, 2 with
                           more)
      --phase1 <quorum>    the phase 1 quorum (default: a majority). Give a size, or sets: 'A,B|C,D'
                           means either pair, and '2 of A,B,C + 1 of D,E' needs both parts
      --phase2 <quorum>    the phase 2 quorum, in the same notation
      --quorums <shape>    both quorums at once: 'grid: A,B|C,D' (phase 1 needs a full row, phase 2
                           one acceptor from each row) or '2 of each: A,B,C|D,E,F'
      --weight <who>:<n>   give an acceptor weight n instead of 1; quorum sizes then mean total
                           weight (repeatable)
      --protocol <name>    paxos (single-decree) or multi-paxos (a replicated log, with its own
                           rules and properties)
      --slots <n>          number of Multi-Paxos log slots (default: 2)
      --style <name>       how Multi-Paxos leaders fill slots: free (in any order), log (in order,
                           with no-ops in gaps) or view (like log, with one quorum of promises for
                           all slots; the default)
      --break <rule>       break this rule of the protocol (repeatable)
      --variant <name>     use this safe variant of a rule (repeatable)
      --forgets <who>:<n>  with an amnesia rule, let only this acceptor lose its state, at most n
                           times (repeatable; default: any acceptor, any number of times)
      --property <name>    the property to check, or `all` for every single-decree invariant
                           (default: the one the scenario expects to fail, or else agreement).
                           In Multi-Paxos, a broken rule selects the property that it threatens
      --reach <state>      find the shortest path to a state, or to an event listed below. A state
                           is a comma-separated list of terms that must all hold: A=1:x (A's latest
                           vote is for x in ballot 1), A=- (A has no vote), A^2 (A has promised
                           ballot 2), chosen=x, chosen=- (nothing is chosen). x, y and z are the
                           first three values, and ballots are numbered in order
      --fair <who>         for --property decides, assume that this acceptor, or this ballot's
                           proposer, keeps taking steps while it can (repeatable; default: the last
                           ballot's proposer and a quorum)
      --model <name>       check for livelock instead, with two proposers that retry when rejected:
                           duel (both retry at once), one-leader (only one retries) or patience
                           (each waits while the other is active)
      --symmetry <name>    merge states that differ only in names: none, acceptors, values or both
                           (default: none; with a scenario, as much as is sound)
      --max-states <n>     stop after this many distinct states
      --max-memory <MiB>   stop before using more memory than this (default: 4096)
      --threads <n>        number of threads (default: one per core)
      --save <file>        save the counterexample or path, if there is one, as a scenario
      --progress           print progress to standard error every second (always on in a terminal)
      --json               print the result as one line of JSON
  -h, --help               print this help

Ctrl-C stops the search and reports what was covered. A second Ctrl-C exits immediately.

Exit status:
  0    the property holds in every schedule within these bounds, or the state is reachable
  1    the property is violated (the shortest counterexample is printed), or the state is unreachable
  2    invalid input
  3    inconclusive: a limit was reached, or the check proves nothing, for example because the model
       omits one of the scenario's faults or the property does not apply to the protocol

";

pub fn help() -> String {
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
        "{HELP}Rules for --break:\n{rules}\nVariants:\n{variants}\nProperties:\n{invariants}\nEvents for \
         --reach:\n{events}\nRules of {LOG}:\n{log_rules}\nProperties of {LOG}:\n{log_properties}"
    )
}

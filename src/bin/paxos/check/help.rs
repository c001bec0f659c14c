//! What `paxos check --help` says.

use paxos_playground::checker::Property;
use paxos_playground::protocol::{Mutation, ProtocolName, multi};
use paxos_playground::question::EVENTS;

/// The name of the protocol of logs.
pub const LOG: &str = "multi-paxos";
/// The protocols that can be named; those of scenarios are theirs.
pub const PROTOCOLS: [&str; 2] = ["paxos", LOG];

pub const HELP: &str = "\
Try every schedule of a cluster: every order, delay, loss and duplication of its messages.

Usage: paxos check --acceptors <n> --values <n> --ballots <n> [options]
       paxos check <file or id> [options]

The model is Lamport's TLA+ module Paxos: every message that was sent can be received at any time,
any number of times, or never. Without a file, any ballot may propose any value. With a file, the
acceptors, quorums, broken rules and proposals are the scenario's, and its proposals take the
ballots in turn. If all of them are for one value, a proposer with a second value is added, and the
output says so. A scenario of another protocol than Paxos is checked with a model of that protocol;
if it can get stuck with nothing chosen, the shortest way there is printed too.

Options:
      --acceptors <n>     how many acceptors (3)
      --values <n>        how many values (2); with a file: any ballot may propose any of them
      --ballots <n>       how many ballots (2); with a file one for each proposal, from 2 to 4; to 3
                          for five or six acceptors, and 2 for more
      --phase1 <quorum>   how many promises phase 1 needs (a majority), or whose: A,B|C,D is either
                          pair, and 2 of A,B,C + 1 of D,E any two and any one
      --phase2 <quorum>   the same of votes in phase 2
      --quorums <shape>   both at once: grid: A,B|C,D (a row promises, and one of each row votes), or
                          2 of each: A,B,C|D,E,F
      --weight <who>:<n>  this acceptor weighs so much and not 1, and sizes are what quorums weigh; may be
                          given more than once
      --protocol <name>   paxos, or multi-paxos: a log of slots with one first phase for all of them, and rules
                          and properties of its own
      --slots <n>         how many slots the log has (2)
      --style <name>      how much its leaders keep to: free, log or view (view)
      --break <rule>      without this rule of the protocol; may be given more than once
      --variant <name>    with this rule kept in another way; may be given more than once
      --forgets <who>:<n> if a rule of storage is broken, only this acceptor may forget, at most n
                          times (all, any number of times); may be given more than once
      --property <name>   what is to hold (agreement, or what the file expects to fail); `all` is
                          every invariant. For multi-paxos, a broken rule selects the property it threatens
      --reach <state>     look for this state of the acceptors, or for one of the events below, and
                          print the shortest way there: A=1:x (A's vote is x, in ballot 1), A=- (it
                          has none), A^2 (it has promised ballot 2), chosen=x, chosen=-; several with
                          commas between them all hold at once
      --fair <who>        for the property decides: this acceptor, or the proposer of this ballot, goes
                          on as long as there is something to do (the last ballot's, and a quorum);
                          may be given more than once
      --model <name>      instead of all that, two proposers that try again whenever they are refused:
                          duel; or one-leader (only one tries again), or patience (each waits while the
                          other is at it). Whether a value is chosen in the end, or a run goes round
      --symmetry <name>   count states that differ only in names as one: none, acceptors, values, both
                          (none; with a file as much as is sound)
      --max-states <n>    give up after so many distinct states
      --max-memory <MiB>  give up before using more memory than this (4096)
      --threads <n>       how many threads (one for each core)
      --save <file>       write the way that was found, if there is one, as a scenario that plays
      --progress          print the progress every second on standard error, as always in a terminal
      --json              the result as one JSON object on one line
  -h, --help              this text

Ctrl-C ends the check and prints what was covered; once more ends it at once.

Exit status:
  0    the property holds in every schedule within these bounds; or the state is reachable
  1    it does not, and the shortest way to break it is printed; or the state is unreachable
  2    bad input
  3    no answer: a limit was reached first, or the check proves nothing, for example because the
       model leaves out a fault of the scenario or the property does not apply to the protocol

";

pub fn help() -> String {
    let line = |its: Mutation| format!("  {:<26}{}\n", its.name(), its.meaning());
    let rules: String = Mutation::broken_rules().map(line).collect();
    let variants: String = Mutation::variants().map(line).collect();
    let invariants = ProtocolName::Paxos.invariants().iter();
    let invariants = invariants.map(|known| format!("  {:<26}{}\n", known.name(), known.meaning()));
    let invariants: String = invariants.collect();
    let decides = "a value is chosen in the end, if those go on that --fair names";
    let invariants = format!("{invariants}  {:<26}{decides}\n", Property::Decides.name());
    let events = EVENTS.iter();
    let events: String = events
        .map(|(name, what)| format!("  {name:<26}{what}\n"))
        .collect();
    let line = |its: multi::Mutation| format!("  {:<28}{}\n", its.name(), its.meaning());
    let log_rules: String = multi::Mutation::ALL.into_iter().map(line).collect();
    let line = |its: multi::Property| format!("  {:<28}{}\n", its.name(), its.meaning());
    let log_properties: String = multi::Property::ALL.into_iter().map(line).collect();
    format!(
        "{HELP}Rules:\n{rules}\nVariants:\n{variants}\nProperties:\n{invariants}\nEvents:\n{events}\n\
         Rules of {LOG}:\n{log_rules}\nProperties of {LOG}:\n{log_properties}"
    )
}

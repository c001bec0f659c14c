//! What is looked for, as an invariant that TLC finds broken where `paxos check` finds it.

use crate::checker::{Fair, Term, Wanted};

use super::module::set;

/// The name of the definition.
pub(super) const NAME: &str = "NotThere";

/// The definition; acceptors and values are strings of the module.
pub(super) fn definition(
    wanted: &Wanted,
    acceptors: &[String],
    values: &[String],
    ballots: u32,
) -> String {
    match wanted {
        Wanted::State(terms) => {
            let terms = terms.iter().map(|term| holds(*term, acceptors, values));
            let terms: String = terms.map(|term| format!("    /\\ {term}\n")).collect();
            format!(
                "\\* The target state. TLC reports the path to it as a violation.\n{NAME} == ~ (\n{terms})"
            )
        }
        Wanted::Rest(fair) => {
            let rests = rests(
                *fair,
                acceptors,
                ballots,
                r"\A v \in Values : ~ ENABLED <<Phase2a(b, v)>>_vars",
            );
            format!("{rests}{NAME} == Rests => \\E v \\in Values : IsChosen(v)")
        }
    }
}

fn holds(term: Term, acceptors: &[String], values: &[String]) -> String {
    let who = |acceptor: u32| format!("\"{}\"", acceptors[acceptor as usize]);
    let value = |value: u32| format!("\"{}\"", values[value as usize]);
    match term {
        Term::Vote {
            acceptor,
            vote: None,
        } => format!("maxVBal[{}] = NoBallot", who(acceptor)),
        Term::Vote {
            acceptor,
            vote: Some((ballot, voted)),
        } => {
            let (who, voted) = (who(acceptor), value(voted));
            format!("maxVBal[{who}] = {ballot} /\\ maxVal[{who}] = {voted}")
        }
        Term::HasVoted { acceptor } => format!("maxVBal[{}] # NoBallot", who(acceptor)),
        Term::Promise { acceptor, ballot } => format!("maxBal[{}] = {ballot}", who(acceptor)),
        Term::Chosen(None) => r"\A v \in Values : ~ IsChosen(v)".into(),
        Term::Chosen(Some(chosen)) => format!("IsChosen({})", value(chosen)),
        Term::ChosenTwice => {
            r"\E v \in Values, b, c \in Ballots : b # c /\ IsChosenIn(b, v) /\ IsChosenIn(c, v)"
                .into()
        }
        Term::GaveWay => r#"\E m \in Sent("2a") : m.val \notin Wishes(m.bal)"#.into(),
    }
}

/// Every run of the model comes to rest, so that whether something happens in the end is told from there. `proposes`
/// says that the leader of a ballot `b` has nothing to send.
pub(super) fn rests(fair: Fair, acceptors: &[String], ballots: u32, proposes: &str) -> String {
    let numbers = |set: u32| {
        let meant = (0..ballots).filter(|ballot| set >> ballot & 1 == 1);
        let meant: Vec<String> = meant.map(|ballot| ballot.to_string()).collect();
        format!("{{{}}}", meant.join(", "))
    };
    let meant = (0..).zip(acceptors);
    let meant = meant.filter(|(place, _)| fair.acceptors >> place & 1 == 1);
    let meant: Vec<String> = meant.map(|(_, name)| name.clone()).collect();
    format!(
        "\\* A terminal state: no fair process can take a step.\n\
         Rests ==\n    \
         /\\ \\A b \\in {starts} : ~ ENABLED <<Phase1a(b)>>_vars\n    \
         /\\ \\A b \\in {leaders} : {proposes}\n    \
         /\\ \\A a \\in {acceptors} : ~ ENABLED <<Phase1b(a) \\/ Phase2b(a)>>_vars\n",
        starts = numbers(fair.starts),
        leaders = numbers(fair.proposes),
        acceptors = set(&meant),
    )
}

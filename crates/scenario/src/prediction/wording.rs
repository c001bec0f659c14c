//! The wording of the quiz questions about single-decree Paxos and of their answers.

use crate::base::{Ballot, Durable, ProcessId, Value, Vote};
use crate::simulation::{Cluster, Names};

use super::question::Answer;

/// A vote that an acceptor reports with its promise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reported {
    /// The acceptor that reports the vote.
    pub acceptor: ProcessId,
    pub vote: Vote,
}

/// The text of a question, and its answers.
type Wording = (String, Vec<Answer>);

/// The maximum number of values that a question offers as answers.
const MAX_VALUES: usize = 3;

fn quoted(names: &Names, value: Value) -> String {
    format!("“{}”", names.value_text(value))
}

/// Asks which value a proposer proposes once it has a quorum of promises. `binding` is the highest reported vote, and
/// `why` is the event list's description of that proposal.
pub fn value(
    names: &Names,
    cluster: &Cluster,
    proposer: ProcessId,
    right: Value,
    binding: Option<Reported>,
    why: String,
) -> Wording {
    let name = names.name(proposer);
    let attempt = cluster.process(proposer).and_then(|its| its.node.attempt());
    let own = attempt.and_then(|attempt| attempt.own_value);
    let broken = cluster.mutations().iter().next().is_some();
    let right_why = match binding {
        // With a broken rule the usual reasoning does not apply, so explain with the event's own description.
        _ if broken => why,
        Some(Reported { acceptor, vote }) => format!(
            "{} voted for {} in {}, and {name} must adopt the highest reported vote.",
            names.name(acceptor),
            quoted(names, vote.value),
            names.ballot_text(vote.ballot)
        ),
        None => format!("No promise reports a vote, so {name} may propose its own value."),
    };
    let wrong_why = |value: Value| {
        let value_text = quoted(names, value);
        match binding {
            _ if broken => String::new(),
            None => format!("No promise reports a vote for {value_text} to {name}."),
            Some(_) if own == Some(value) => {
                format!("{name} wanted {value_text}, but a reported vote takes priority.")
            }
            Some(_) => format!("The highest vote reported to {name} is not for {value_text}."),
        }
    };
    // As wrong answers, prefer the proposer's own value, then values that have votes.
    let voted = cluster.votes_cast().iter().map(|tally| tally.vote.value);
    let mut values: Vec<Value> = Vec::new();
    for value in [right].into_iter().chain(own).chain(voted) {
        if !values.contains(&value) && values.len() < MAX_VALUES {
            values.push(value);
        }
    }
    let mut answers: Vec<Answer> = values
        .iter()
        .map(|&value| match value == right {
            true => Answer::new(quoted(names, value), true, right_why.clone()),
            false => Answer::new(quoted(names, value), false, wrong_why(value)),
        })
        .collect();
    // With only two values to pick from, add a third answer.
    if answers.len() == 2 {
        let why = format!("Enough acceptors have promised, so {name} continues.");
        answers.push(Answer::new("Nothing", false, why));
    }
    (format!("What will {name} propose?"), answers)
}

/// Asks whose promise decides what a proposer proposes. `stored` is the acceptors' state when the question is asked,
/// `counted` has the votes that the proposer's quorum reports, and `adopted` is the highest of those votes.
pub fn memory(
    names: &Names,
    proposer: ProcessId,
    stored: &[(ProcessId, Durable)],
    counted: &[Reported],
    adopted: Vote,
) -> Wording {
    let proposer = names.name(proposer);
    let prompt = format!(
        "{proposer} asks for promises. Whose promise will decide what {proposer} proposes? Pick one."
    );
    let answers = stored.iter().map(|&(acceptor, stored)| {
        let name = names.name(acceptor);
        let voted = |vote: Vote| {
            let (value, ballot) = (quoted(names, vote.value), names.ballot_text(vote.ballot));
            format!("{name} voted for {value} in {ballot}")
        };
        let reported = counted.iter().find(|its| its.acceptor == acceptor);
        let reported = reported.map(|its| its.vote);
        let why = match (reported, stored.vote()) {
            (Some(vote), _) if vote == adopted => format!(
                "{}, and no promise in {proposer}’s quorum reports a higher vote.",
                voted(vote)
            ),
            (Some(vote), _) => format!(
                "{}, but another promise reports a higher vote.",
                voted(vote)
            ),
            (None, Some(vote)) => format!(
                "{}, but {proposer} reaches its quorum without hearing of that vote from {name}.",
                voted(vote)
            ),
            (None, None) => format!("{name} has not voted."),
        };
        Answer {
            acceptor: Some(acceptor),
            ..Answer::new(&*name, reported == Some(adopted), why)
        }
    });
    (prompt, answers.collect())
}

/// Asks whether an acceptor that has promised another ballot promises `ballot`.
pub fn promise(
    names: &Names,
    acceptor: ProcessId,
    ballot: Ballot,
    stored: Durable,
    promises: bool,
    why: String,
) -> Wording {
    let (name, asked) = (names.name(acceptor), names.ballot_text(ballot));
    let promised = stored.promised().map(|its| names.ballot_text(its));
    let prompt = format!(
        "{name} has promised {}. {} asks it to promise {asked}. What does it do?",
        promised.unwrap_or_default(),
        names.name(ballot.proposer)
    );
    let answers = ["It promises", "It refuses"];
    (prompt, one_of(answers, promises, why))
}

/// Asks whether an acceptor that has promised or voted in another ballot casts this vote.
pub fn vote(
    names: &Names,
    acceptor: ProcessId,
    vote: Vote,
    stored: Durable,
    votes: bool,
    why: String,
) -> Wording {
    let name = names.name(acceptor);
    let promised = stored.promised().filter(|its| *its != vote.ballot);
    let has = match (promised, stored.vote()) {
        (Some(promised), _) => format!("has promised {}", names.ballot_text(promised)),
        (None, Some(vote)) => format!("has voted in {}", names.ballot_text(vote.ballot)),
        (None, None) => String::from("has not voted"),
    };
    let prompt = format!(
        "{name} {has}. {} asks it to vote for {} in {}. What does it do?",
        names.name(vote.ballot.proposer),
        quoted(names, vote.value),
        names.ballot_text(vote.ballot)
    );
    (prompt, one_of(["It votes", "It refuses"], votes, why))
}

/// Returns two opposite answers, of which `yes` is right if `is_yes` is set. Only the right one gets the explanation.
fn one_of([yes, no]: [&str; 2], is_yes: bool, why: String) -> Vec<Answer> {
    let answer = |text: &str, right: bool| {
        let why = if right { why.clone() } else { String::new() };
        Answer::new(text, right, why)
    };
    vec![answer(yes, is_yes), answer(no, !is_yes)]
}

/// Asks whether an acceptor's next vote makes the value chosen. If it does, `chosen` describes that event.
pub fn choice(
    names: &Names,
    cluster: &Cluster,
    acceptor: ProcessId,
    vote: Vote,
    chosen: Option<String>,
) -> Wording {
    let value = quoted(names, vote.value);
    let quorums = cluster.quorums();
    let (all, needed) = (quorums.acceptors().len(), quorums.phase2());
    let tally = cluster.votes_cast().iter().find(|its| its.vote == vote);
    let have = tally.map_or(1, |tally| tally.voted_by.len());
    // It is too obvious that a first vote alone is not a quorum, so return no answers, which makes the caller drop the
    // question.
    if chosen.is_none() && have < 2 {
        return Wording::default();
    }
    let prompt = format!(
        "{} is about to vote for {value}. Will it then be chosen?",
        names.name(acceptor)
    );
    let enough = format!("{needed} of {all} acceptors are enough.");
    let mut answers = vec![Answer::new(
        "Yes, permanently",
        chosen.is_some(),
        chosen.clone().unwrap_or_default(),
    )];
    match chosen {
        Some(_) if needed < all => {
            answers.push(Answer::new(
                format!("No, all {all} must vote"),
                false,
                enough,
            ));
        }
        Some(_) => {}
        None => {
            let why = format!("It has {have} of {needed} votes.");
            answers.push(Answer::new(
                format!("No, it needs {needed} votes"),
                true,
                why,
            ));
        }
    }
    let mut learners = cluster
        .processes()
        .filter(|(_, its)| its.node.learner().is_some());
    if let Some((learner, _)) = learners.next() {
        let name = names.name(learner);
        let why = format!("Votes choose a value, whether or not {name} has received them.");
        answers.push(Answer::new(format!("Not until {name} knows"), false, why));
    }
    (prompt, answers)
}

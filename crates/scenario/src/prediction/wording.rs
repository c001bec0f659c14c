//! The wording of the quiz questions about single-decree Paxos and of their answers.

use crate::base::i18n::sentences;
use crate::base::{Ballot, Durable, ProcessId, Value, Vote, t};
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
    let broken = cluster.mutations().rules().next().is_some();
    let right_why = match binding {
        // With a broken rule the usual reasoning does not apply, so explain with the event's own description.
        _ if broken => why,
        Some(Reported { acceptor, vote }) => t!(
            "{acceptor} voted for {value} in {ballot}, and {name} must adopt the highest reported vote.",
            acceptor = names.name(acceptor),
            value = quoted(names, vote.value),
            ballot = names.ballot_text(vote.ballot)
        ),
        None => t!("No promise reports a vote, so {name} may propose its own value."),
    };
    let wrong_why = |value: Value| {
        let is_own = own == Some(value);
        let value = quoted(names, value);
        match binding {
            _ if broken => String::new(),
            None => t!("No promise reports a vote for {value} to {name}."),
            Some(_) if is_own => {
                t!("{name} wanted {value}, but a reported vote takes priority.")
            }
            Some(_) => t!("The highest vote reported to {name} is not for {value}."),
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
        let why = t!("Enough acceptors have promised, so {name} continues.");
        answers.push(Answer::new(
            t!("what a proposer proposes" @ "Nothing"),
            false,
            why,
        ));
    }
    (t!("What will {name} propose?"), answers)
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
    let prompt = t!(
        "{proposer} asks for promises. Whose promise will decide what {proposer} proposes? Pick one."
    );
    let answers = stored.iter().map(|&(acceptor, stored)| {
        let name = names.name(acceptor);
        let reported = counted.iter().find(|its| its.acceptor == acceptor);
        let reported = reported.map(|its| its.vote);
        let why = match reported.or(stored.vote()) {
            Some(vote) => {
                let (value, ballot) = (quoted(names, vote.value), names.ballot_text(vote.ballot));
                match reported {
                    Some(_) if vote == adopted => t!(
                        "{name} voted for {value} in {ballot}, and no promise in {proposer}’s quorum reports a higher vote."
                    ),
                    Some(_) => t!(
                        "{name} voted for {value} in {ballot}, but another promise reports a higher vote."
                    ),
                    None => t!(
                        "{name} voted for {value} in {ballot}, but {proposer} reaches its quorum without hearing of that vote from {name}."
                    ),
                }
            }
            None => t!("{name} has not voted."),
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
    let prompt = t!(
        "{name} has promised {promised}. {proposer} asks it to promise {asked}. What does it do?",
        promised = promised.unwrap_or_default(),
        proposer = names.name(ballot.proposer)
    );
    let answers = [t!("It promises"), t!("It refuses")];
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
    let state = match (promised, stored.vote()) {
        (Some(ballot), _) => t!(
            "{name} has promised {ballot}.",
            ballot = names.ballot_text(ballot)
        ),
        (None, Some(vote)) => t!(
            "{name} has voted in {ballot}.",
            ballot = names.ballot_text(vote.ballot)
        ),
        (None, None) => t!("{name} has not voted."),
    };
    let question = t!(
        "{proposer} asks it to vote for {value} in {ballot}. What does it do?",
        proposer = names.name(vote.ballot.proposer),
        value = quoted(names, vote.value),
        ballot = names.ballot_text(vote.ballot)
    );
    let prompt = sentences([state, question]);
    (
        prompt,
        one_of([t!("It votes"), t!("It refuses")], votes, why),
    )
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
    let prompt = t!(
        "{name} is about to vote for {value}. Will it then be chosen?",
        name = names.name(acceptor)
    );
    let enough = t!("{needed} of {all} acceptors are enough.");
    let mut answers = vec![Answer::new(
        t!("Yes, permanently"),
        chosen.is_some(),
        chosen.clone().unwrap_or_default(),
    )];
    match chosen {
        Some(_) if needed < all => {
            answers.push(Answer::new(t!("No, all {all} must vote"), false, enough));
        }
        Some(_) => {}
        None => {
            let why = t!("It has {have} of {needed} votes.");
            answers.push(Answer::new(
                t!(
                    "No, it needs {count} vote" | "No, it needs {count} votes",
                    count = needed
                ),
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
        let why = t!("Votes choose a value, whether or not {name} has received them.");
        answers.push(Answer::new(t!("Not until {name} knows"), false, why));
    }
    (prompt, answers)
}

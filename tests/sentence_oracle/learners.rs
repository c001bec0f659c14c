//! The learner's part of the oracle that predicts the sentences describing events: computes the sentence for each vote
//! that a learner receives. A sentence's kind is a label that shows which cases the tests have covered.

use paxos_playground::base::{Ballot, ProcessId, Value, Vote};
use paxos_playground::protocol::single::{Invariant, Mutation};
use paxos_playground::simulation::{Fact, Names};

use super::record::{Record, list, quoted};

/// The votes that a learner has received since its last crash, and the value that it has learned.
#[derive(Clone, Debug, Default)]
pub struct Heard {
    votes: Vec<(ProcessId, Vote)>,
    learned: Option<Value>,
}

impl Heard {
    /// Returns the voter and ballot of each acceptor's first vote that counts toward the same quorum as `vote`. With
    /// `adds_ballots`, votes for the same value in any ballot count.
    fn counted_with(&self, vote: Vote, adds_ballots: bool) -> Vec<(ProcessId, Ballot)> {
        let counts_with = |other: &Vote| {
            other.value == vote.value && (adds_ballots || other.ballot == vote.ballot)
        };
        let mut counted: Vec<(ProcessId, Ballot)> = Vec::new();
        for (who, other) in self.votes.iter().filter(|(_, other)| counts_with(other)) {
            if counted.iter().all(|(known, _)| known != who) {
                counted.push((*who, other.ballot));
            }
        }
        counted
    }
}

impl Record {
    /// Records a vote that reaches a learner, and returns the kind and text of the expected sentence. `next` is what
    /// happened in the following event.
    pub fn learner(
        &mut self,
        process: ProcessId,
        from: ProcessId,
        vote: Vote,
        next: Option<&Fact>,
        names: &Names,
    ) -> Option<(&'static str, String)> {
        let adds_ballots = self.mutations.has(Mutation::LearnerAddsBallots);
        let was_cast = self.cast.contains(&(vote.ballot, vote.value, from));
        assert!(was_cast, "{from:?} never voted for {vote:?}");
        let heard = self.heard.get_mut(&process).expect("it is a learner");
        let mut counted = heard.counted_with(vote, adds_ballots);
        heard.votes.push((from, vote));
        let (who, ballot) = (names.name(process), names.ballot_text(vote.ballot));
        let value = quoted(vote.value, names);
        let unneeded = |why: String| {
            let sentence = format!("{who} ignores a vote in {ballot}: {why}");
            Some(("unneeded", sentence))
        };
        if let Some((_, known)) = counted.iter().find(|(known, _)| *known == from) {
            return unneeded(match *known == vote.ballot {
                true => "it has already counted that acceptor".into(),
                false => format!(
                    "it has already counted that acceptor, in {}",
                    names.ballot_text(*known)
                ),
            });
        }
        counted.push((from, vote.ballot));
        counted.sort();
        let need = match self.mutations.has(Mutation::OneVoteLearns) {
            true => 1,
            false => self.phase2,
        };
        let have = counted.len();
        if have > need {
            return unneeded(match adds_ballots {
                true => "it already had a quorum for that value".into(),
                false => "it already had a quorum".into(),
            });
        }
        let voter = names.name(from);
        if have < need {
            let sentence = format!(
                "{voter}’s vote for {value} in ballot {ballot} reaches {who}: {have} of {need} needed"
            );
            return Some(match adds_ballots {
                true => ("counted-in-any", sentence + " across all ballots"),
                false => ("counted", sentence),
            });
        }
        let before = heard.learned;
        heard.learned = before.or(Some(vote.value));
        self.expect(
            Invariant::LearnedImpliesChosen,
            self.is_chosen(vote.value),
            next,
        );
        Some(quorum_sentence(process, vote, before, &counted, names))
    }

    pub fn is_chosen(&self, value: Value) -> bool {
        self.chosen.iter().any(|chosen| chosen.value == value)
    }
}

/// Returns the kind and text of the sentence for a vote that completes a quorum. `before` is the value that the learner
/// had already learned.
fn quorum_sentence(
    process: ProcessId,
    vote: Vote,
    before: Option<Value>,
    counted: &[(ProcessId, Ballot)],
    names: &Names,
) -> (&'static str, String) {
    let (who, ballot) = (names.name(process), names.ballot_text(vote.ballot));
    let value = quoted(vote.value, names);
    let (across, evidence) = evidence(counted, names);
    match before {
        None => (
            if across { "learned-across" } else { "learned" },
            format!("{who} learns {value}: {evidence}"),
        ),
        Some(known) if known == vote.value => (
            "confirmed",
            format!(
                "{who} hears that ballot {ballot} also chose {value}, which it has already \
                 learned"
            ),
        ),
        Some(known) => (
            "contradicted",
            format!(
                "{who} has a quorum of votes for {value}: {evidence}. But it had already \
                 learned {}",
                quoted(known, names)
            ),
        ),
    }
}

/// Returns whether the votes span several ballots, and a phrase that lists the voters by ballot.
fn evidence(counted: &[(ProcessId, Ballot)], names: &Names) -> (bool, String) {
    let mut ballots: Vec<Ballot> = counted.iter().map(|(_, ballot)| *ballot).collect();
    ballots.sort();
    ballots.dedup();
    let voters_in = |ballot: Ballot| {
        let votes = counted.iter().filter(|(_, cast_in)| *cast_in == ballot);
        let who: Vec<ProcessId> = votes.map(|(who, _)| *who).collect();
        (list(&who, names), names.ballot_text(ballot))
    };
    let (who, ballot) = voters_in(ballots[0]);
    if ballots.len() == 1 {
        return (false, format!("{who} voted in ballot {ballot}"));
    }
    let mut sentence = format!("{who} voted in {ballot}");
    for &other in &ballots[1..] {
        let (who, ballot) = voters_in(other);
        sentence += &format!(", {who} in {ballot}");
    }
    (
        true,
        sentence + ", which are different ballots (broken rule)",
    )
}

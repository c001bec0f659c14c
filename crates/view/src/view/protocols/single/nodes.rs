//! Describes the proposers, acceptors and learners of single-decree Paxos as `Node`s, the form in which the drawing
//! code sees a process.
//!
//! It also covers first-vote-wins (`naive`), a simpler protocol without ballots.

use crate::base::{
    Ballot, Phrase, ProcessId, ProcessSet, Quorums, Roles, Token, Value, Vote, phrase, shorten,
    shorten_name, t, tp,
};
use crate::protocol::single::{Phase, Proposer};
use crate::protocol::{Any, Tally};
use crate::simulation::{Names, Process};
use crate::view::description::Moment;
use crate::view::face::parts::Tint;
use crate::view::node::{Badge, Field, Node};
use crate::view::progress::{out_of_reach, progress};

/// Describes a process. `planned` is the value that the scenario's script will tell the process to propose.
pub fn node(
    names: &Names,
    quorums: &Quorums,
    roles: Roles,
    process: &Process,
    planned: Option<&str>,
) -> Node {
    let value = |value| Token::Value(names.value_text(value));
    let mut node = Node::default();
    if let Some(stored) = process.node.acceptor() {
        let promise = stored.promised();
        let promise = promise.map(|it| (Tint::Ballot(it), ballot_texts(names, it)));
        let vote = stored.vote().map(|vote| {
            let with = |ballot| phrase![value(vote.value), " "].and(ballot);
            let texts = match vote.ballot.is_none() {
                true => vec![phrase![value(vote.value)]],
                false => Vec::from_iter(ballot_texts(names, vote.ballot).into_iter().map(with)),
            };
            (Tint::Vote(vote), texts)
        });
        let (promised, voted) = (
            Field::new(t!("promised"), promise),
            Field::new(t!("voted"), vote),
        );
        node.emblem = Some((promised.tint, voted.tint));
        // First-vote-wins has no promises.
        node.fields
            .extend(process.node.naive().is_none().then_some(promised));
        node.fields.push(voted);
    }
    if roles.proposer {
        node.fields.push(proposal(names, process, planned));
        node.activity = activity(names, process);
        node.meter = answers(quorums, process).map(|(count, _)| count);
    }
    if roles.learner {
        let learned = learned(process).map(|it| (Tint::Learned, vec![phrase![value(it.value)]]));
        node.badges.extend(learned.as_ref().map(|_| Badge::Learned));
        node.fields.push(Field::new(t!("learned"), learned));
        if let Some(tally) = latest_tally(process).filter(|_| roles == Roles::LEARNER) {
            node.activity = vec![phrase![progress(
                quorums.votes().count(&tally.voted_by),
                "vote"
            )]];
        }
    }
    node
}

/// Returns whether a proposer's ballot can no longer get its quorum. A single process's point of view cannot show that.
pub fn is_proposer_stuck(moment: &Moment<Any>, id: ProcessId) -> bool {
    moment.viewer.is_none() && moment.cluster.is_proposer_stuck(id, None)
}

/// Like [`is_proposer_stuck`], for the ballot whose votes a learner shows.
pub fn is_learner_stuck(moment: &Moment<Any>, id: ProcessId) -> bool {
    let Some(process) = moment.cluster.process(id) else {
        return false;
    };
    let is_stuck = |tally: &Tally| {
        moment
            .cluster
            .is_tally_stuck(Some(id), tally.vote, &tally.voted_by)
    };
    moment.viewer.is_none()
        && learned(process).is_none()
        && latest_tally(process).is_some_and(is_stuck)
}

/// Returns the texts for a stuck learner, longest first. They name the ballot, because a later one may still succeed.
pub fn stuck_activity(names: &Names, process: &Process) -> Vec<Phrase> {
    let mut texts = Vec::new();
    if let Some(tally) = latest_tally(process).filter(|tally| !tally.vote.ballot.is_none()) {
        let ballot = names.ballot(tally.vote.ballot);
        texts.extend(out_of_reach().map(|progress| tp!("{progress} in {ballot}")));
    }
    let [_, brief] = out_of_reach();
    texts.push(phrase![brief]);
    texts
}

/// Returns the texts for a proposer's phase and ballot, longest first. An idle proposer has none.
fn activity(names: &Names, process: &Process) -> Vec<Phrase> {
    let Some(
        phase @ (Phase::Preparing { ballot, .. }
        | Phase::Accepting { ballot, .. }
        | Phase::Done { ballot, .. }),
    ) = phase(process)
    else {
        return Vec::new();
    };
    let ballot = names.ballot(*ballot);
    let mut texts = match (refusals(process).map(ProcessSet::len), phase) {
        (Some(count), _) => {
            let nacks = t!("{count} Nack" | "{count} Nacks");
            vec![tp!("{label}: {text}", label = ballot, text = nacks)]
        }
        (_, Phase::Preparing { .. }) => vec![tp!("a proposer’s phase" @ "prepare {ballot}")],
        (_, Phase::Accepting { .. }) => vec![tp!("a proposer’s phase" @ "accept {ballot}")],
        _ => vec![tp!("a proposer’s phase" @ "done {ballot}")],
    };
    texts.push(phrase![ballot]);
    texts
}

/// Returns the texts for a ballot: the full one, and ones with only the first letters of a long proposer name, or
/// with its last letters if another proposer's name begins the same way.
pub fn ballot_texts(names: &Names, ballot: Ballot) -> Vec<Phrase> {
    let name = names.name(ballot.proposer);
    let whole = phrase![names.ballot(ballot)];
    if name.chars().count() <= 2 {
        return vec![whole];
    }
    let brief = |letters| {
        let start = String::from_iter(name.chars().take(letters));
        let mut all = names.setup().processes.iter();
        let is_shared =
            all.any(|it| it.roles.proposer && it.name != name && it.name.starts_with(&start));
        let abbreviate = |name: &str| {
            if is_shared {
                return shorten_name(name, letters.max(2));
            }
            start.clone()
        };
        phrase![Token::Ballot(
            ballot,
            names.ballot_with(ballot, &abbreviate)
        )]
    };
    let mut texts = vec![whole, brief(3), brief(1)];
    texts.dedup();
    texts
}

/// Returns the field with a proposer's own value, or with the value that it proposes instead.
fn proposal(names: &Names, process: &Process, planned: Option<&str>) -> Field {
    let own = process.node.proposer().and_then(Proposer::own_value);
    let own = own.or(process.node.naive().and_then(|node| node.own_value));
    let proposed = match phase(process) {
        Some(Phase::Accepting { value, .. } | Phase::Done { value, .. }) => Some(*value),
        _ => None,
    };
    let name = match phase(process) {
        Some(Phase::Accepting { .. }) => t!("proposes"),
        Some(Phase::Done { .. }) => t!("chosen"),
        _ => t!("wants"),
    };
    let displaced = own.filter(|own| proposed.is_some_and(|value| value != *own));
    let tint = displaced.map_or(Tint::Own, |_| Tint::GivesWay);
    let text = |value: Value| names.value_text(value);
    // A value that is only `planned` is shown without a color.
    let content = proposed.or(own).map(|value| (tint, text(value)));
    let content = content.or(planned.map(|text| (Tint::Nobody, shorten(text, 24))));
    Field {
        displaced: displaced.map(text),
        ..Field::new(
            name,
            content.map(|(tint, text)| (tint, vec![phrase![Token::Value(text)]])),
        )
    }
}

/// Returns the state of a process as lines of text. If it is seen from another process's point of view, its count of
/// replies is left out.
pub fn lines(moment: &Moment<Any>, id: ProcessId, process: &Process) -> Vec<Phrase> {
    let (names, quorums) = (&moment.names, moment.cluster.quorums());
    let progress = |counted, reply, is_stuck| {
        if is_stuck {
            return out_of_reach()[0].to_owned();
        }
        progress(counted, reply)
    };
    let mut lines = Vec::new();
    let is_done = matches!(phase(process), Some(Phase::Done { .. }));
    if let Some((counted, what)) = answers(quorums, process)
        && !moment.is_remote(id)
        && !is_done
    {
        lines.push(phrase![progress(
            counted,
            what,
            is_proposer_stuck(moment, id)
        )]);
        lines.extend(
            refusals(process).map(|acceptors| tp!("refused by {who}", who = names.list(acceptors))),
        );
    }
    let own = process.node.proposer().and_then(Proposer::own_value);
    let value = |value: &Value| names.value(*value);
    lines.extend(match phase(process) {
        Some(Phase::Preparing { .. }) => own.map(|it| tp!("wants {value}", value = value(&it))),
        Some(Phase::Accepting { value: it, .. }) => Some(tp!("sends {value}", value = value(it))),
        Some(Phase::Done { value: it, .. }) => Some(tp!("knows {value}", value = value(it))),
        Some(Phase::Idle) => None,
        None => {
            let own = process.node.naive().and_then(|node| node.own_value);
            own.map(|it| tp!("proposes {value}", value = value(&it)))
        }
    });
    if let Some(stored) = process.node.acceptor() {
        let promised = stored.promised().map(|it| names.ballot(it));
        lines.extend(promised.map(|ballot| tp!("promised {ballot}")));
        if let Some(vote) = stored.vote() {
            let value = value(&vote.value);
            lines.push(match vote.ballot.is_none() {
                true => tp!("voted {value}"),
                false => tp!(
                    "voted {value} in {ballot}",
                    ballot = names.ballot(vote.ballot)
                ),
            });
        }
    }
    if let Some(vote) = learned(process) {
        lines.push(tp!("learned {value}", value = value(&vote.value)));
    } else if let Some(Tally {
        vote,
        voted_by,
        elsewhere,
    }) = latest_tally(process)
    {
        let progress = progress(
            quorums.votes().count(voted_by),
            "vote",
            is_learner_stuck(moment, id),
        );
        // Name the value instead of the ballot if there are no ballots, or if a broken rule has added votes from other
        // ballots (`elsewhere`).
        lines.push(match elsewhere.is_empty() && !vote.ballot.is_none() {
            true => tp!("{progress} in {ballot}", ballot = names.ballot(vote.ballot)),
            false => tp!("{progress} for {value}", value = value(&vote.value)),
        });
    }
    lines
}

/// Returns the acceptors whose refusals of an unfinished ballot have reached its proposer, if there are any.
fn refusals(process: &Process) -> Option<&ProcessSet> {
    let proposer = process.node.proposer()?;
    proposer
        .unfinished()
        .and(Some(proposer.refused_by()))
        .filter(|acceptors| !acceptors.is_empty())
}

fn phase(process: &Process) -> Option<&Phase> {
    process.node.proposer().map(Proposer::phase)
}

/// Returns the number of replies that a proposer has and needs, and whether each is a "promise" or a "vote".
fn answers(quorums: &Quorums, process: &Process) -> Option<((u16, u16), &'static str)> {
    match phase(process)? {
        Phase::Idle => None,
        Phase::Preparing { promised_by, .. } => {
            Some((quorums.promises().count(promised_by), "promise"))
        }
        Phase::Accepting { voted_by, .. } | Phase::Done { voted_by, .. } => {
            Some((quorums.votes().count(voted_by), "vote"))
        }
    }
}

fn learned(process: &Process) -> Option<Vote> {
    process.node.learner()?.learned()
}

/// Returns a learner's tally of the highest ballot. A learner counts several ballots at once, and the highest is the
/// one in progress.
fn latest_tally(process: &Process) -> Option<&Tally> {
    let tallies = process.node.learner()?.tallies();
    tallies.iter().max_by_key(|tally| tally.vote.ballot)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    #[test]
    fn brief_ballots_tell_proposers_with_similar_names_apart() {
        let mut scenario = built_in("late-proposer").unwrap();
        for (old, new) in [("P", "node-1"), ("Q", "node-2")] {
            let id = scenario.setup.id_of(old).unwrap();
            scenario.setup.processes[usize::from(id.0)].name = new.into();
        }
        let cluster = scenario.play(|_, _| {}).unwrap();
        let names = Names::new(&scenario.setup, &cluster);
        for tally in cluster.votes_cast() {
            let ballot = tally.vote.ballot;
            let last = names.name(ballot.proposer).chars().last().unwrap();
            for text in ballot_texts(&names, ballot) {
                assert!(text.to_string().ends_with(last), "{text}");
            }
        }
    }
}

//! The ballot table: what each acceptor did in each ballot, including the earlier votes that it no longer stores.
//!
//! Each column is an [`Attempt`]: one proposer's use of a ballot. One vote may be highlighted as the [`Source`] of a
//! ballot's value or of a violation.

use crate::base::{Ballot, ProcessId, ProcessSet, Value, Vote, mark, phrase, shorten, t};
use crate::protocol::{Any, Invariant, StepSummary};
use crate::simulation::{Cluster, Event, Fact, Names, Stored};
use crate::view::description::{Moment, Tabulator};
use crate::view::hues::Hues;
use crate::view::progress::progress;
use crate::view::table::{Cell, Column, Mark, Row, Table, Tone};

const LEGEND: [(Mark, &str); 4] = [
    (Mark::Ring, mark!("promised")),
    (Mark::Filled, mark!("voted")),
    (Mark::Pale, mark!("earlier vote")),
    (Mark::Cross, mark!("refused")),
];

/// If two values share a prefix of at least this many characters, they could look alike in a cell.
const MIN_SHARED_PREFIX: usize = 5;

/// One use of a ballot. With a broken rule, a ballot can be used twice.
struct Attempt {
    ballot: Ballot,
    proposer: ProcessId,
    own_value: Value,
    /// The value of phase 2, once that has begun.
    proposal: Option<Value>,
    /// The highest vote in the promises that the proposer counted, and the acceptor that reported it.
    highest: Option<(ProcessId, Vote)>,
    promised_by: ProcessSet,
    voted_by: ProcessSet,
    /// Each acceptor that has refused the ballot, with the index of the event.
    refusals: Vec<(ProcessId, usize)>,
    /// Each acceptor's first promise and first vote in this attempt, as the index of the event.
    events: Vec<(ProcessId, usize)>,
    /// The first acceptor that voted in this attempt after promising a higher ballot, and that higher ballot.
    breach: Option<(ProcessId, Ballot)>,
    /// The acceptors that have since lost their promise for this ballot in a crash.
    promise_lost_by: ProcessSet,
    /// The acceptors that have since lost their vote in this ballot in a crash.
    vote_lost_by: ProcessSet,
    /// The first acceptor whose counted promise left out an earlier vote, and the index of that vote's attempt.
    omitted: Option<(ProcessId, usize)>,
}

/// The vote that the table highlights, because it explains a ballot's value or a violation.
struct Source {
    acceptor: ProcessId,
    /// The index of the attempt in which the vote was cast.
    attempt: usize,
    /// The index of the event in which the acceptor reported the vote with a promise.
    report: Option<usize>,
    reason: String,
}

impl Attempt {
    fn new(ballot: Ballot, proposer: ProcessId, own_value: Value) -> Self {
        Self {
            ballot,
            proposer,
            own_value,
            proposal: None,
            highest: None,
            promised_by: ProcessSet::new(),
            voted_by: ProcessSet::new(),
            events: Vec::new(),
            refusals: Vec::new(),
            breach: None,
            promise_lost_by: ProcessSet::new(),
            vote_lost_by: ProcessSet::new(),
            omitted: None,
        }
    }

    /// Returns the event in which an acceptor refused the ballot, unless it has voted in it.
    fn refusal(&self, id: ProcessId) -> Option<usize> {
        let (_, event) = self.refusals.iter().find(|(acceptor, _)| *acceptor == id)?;
        (!self.voted_by.contains(id)).then_some(*event)
    }

    fn refusers(&self) -> ProcessSet {
        self.refusals
            .iter()
            .map(|(id, _)| *id)
            .filter(|id| !self.voted_by.contains(*id))
            .collect()
    }

    fn vote(&self) -> Option<Vote> {
        let (ballot, value) = (self.ballot, self.proposal?);
        Some(Vote { ballot, value })
    }

    /// Returns the highest reported vote, if the proposer gave up its own value or ignored that vote.
    fn source(&self) -> Option<(ProcessId, Vote)> {
        let proposal = self.proposal?;
        self.highest
            .filter(|(_, vote)| proposal != self.own_value || proposal != vote.value)
    }

    fn tone(&self, cluster: &Cluster) -> Tone {
        let Some((vote, first)) = self.vote().zip(cluster.chosen()) else {
            return Tone::Plain;
        };
        let mut tallies = cluster.votes_cast().iter();
        let quorum = cluster.quorums().votes();
        match tallies.any(|it| it.vote == vote && quorum.is_filled_by(&it.voted_by)) {
            false => Tone::Plain,
            true if vote.value == first.value => Tone::Chosen,
            true => Tone::Violation,
        }
    }
}

/// The ballots of a run, in the order in which they started.
#[derive(Default)]
pub struct Ballots {
    attempts: Vec<Attempt>,
    /// The sender of the latest delivered message, and the vote that it reports.
    delivered: Option<(ProcessId, Option<Vote>)>,
    /// The number of recorded events.
    recorded: usize,
}

impl Ballots {
    /// Records a step of a proposer or an acceptor. The `Option` only serves to return early.
    fn record_step(&mut self, process: ProcessId, step: &StepSummary) -> Option<()> {
        let ballot = step.ballot?;
        if step.name == "ballot-started" {
            self.attempts
                .push(Attempt::new(ballot, process, step.value?));
            return Some(());
        }
        let (sender, reported) = self.delivered?;
        // An acceptor's step belongs to the attempt of the proposer whose message it has just received.
        let proposer = match step.role {
            "proposer" => process,
            _ => sender,
        };
        // Find a higher promise that this vote breaks, and an earlier vote that this promise fails to report.
        let is_higher = |it: &&Attempt| it.ballot > ballot && it.promised_by.contains(process);
        let broken =
            (step.name == "voted").then(|| Some(self.attempts.iter().rfind(is_higher)?.ballot));
        let omitted = (step.role == "proposer" && reported.is_none())
            .then(|| self.vote_before_promise(sender, ballot));
        let attempts = self.attempts.iter_mut().rev();
        let mut attempts = attempts.filter(|it| (it.ballot, it.proposer) == (ballot, proposer));
        match step.name {
            "promised" | "promised-again" => {
                let attempt = attempts.next()?;
                if attempt.promised_by.insert(process) && !attempt.voted_by.contains(process) {
                    attempt.events.push((process, self.recorded));
                }
            }
            "voted" => {
                let attempt = attempts.find(|it| it.proposal == step.value)?;
                if attempt.voted_by.insert(process) {
                    attempt.breach = attempt.breach.or(broken.flatten().map(|it| (process, it)));
                    attempt.events.push((process, self.recorded));
                }
            }
            "prepare-refused" | "accept-refused" | "not-promised" | "has-voted" => {
                attempts.next()?.refusals.push((process, self.recorded))
            }
            "promise-counted" | "promise-quorum" => {
                let attempt = attempts.next()?;
                // Among equal votes, credit the first acceptor, as the stage does.
                let reports = attempt
                    .highest
                    .into_iter()
                    .chain(reported.map(|vote| (sender, vote)));
                attempt.highest = reports.reduce(|best, next| {
                    if next.1.ballot > best.1.ballot || next.1 == best.1 && next.0 < best.0 {
                        next
                    } else {
                        best
                    }
                });
                attempt.omitted = attempt.omitted.or(omitted.flatten().map(|it| (sender, it)));
                attempt.proposal = step.value;
            }
            _ => {}
        }
        Some(())
    }

    fn record_crash(&mut self, process: ProcessId, Stored { before, after }: &Stored) {
        for attempt in &mut self.attempts {
            if before.promised() == Some(attempt.ballot) && after.promised() != before.promised() {
                attempt.promise_lost_by.insert(process);
            }
            if before.vote() == attempt.vote() && after.vote() != before.vote() {
                attempt.vote_lost_by.insert(process);
            }
        }
    }

    /// Returns the index of the latest attempt in which an acceptor voted before it promised a ballot.
    fn vote_before_promise(&self, acceptor: ProcessId, ballot: Ballot) -> Option<usize> {
        let events = |it: &Attempt| {
            Vec::from_iter(
                it.events
                    .iter()
                    .filter(|it| it.0 == acceptor)
                    .map(|it| it.1),
            )
        };
        let promised = *events(self.attempts.iter().rfind(|it| it.ballot == ballot)?).first()?;
        self.attempts
            .iter()
            .rposition(|it| it.voted_by.contains(acceptor) && events(it).last() < Some(&promised))
    }

    /// Returns the earlier vote that an acceptor failed to report in its promise to `attempt`, unless the attempt
    /// proposes that vote's value anyway.
    fn omission(&self, attempt: &Attempt, names: &Names) -> Option<Source> {
        let (acceptor, index) = attempt.omitted?;
        let (voted, ballot) = (&self.attempts[index], names.ballot_text(attempt.ballot));
        (attempt.proposal != voted.proposal).then(|| Source {
            acceptor,
            attempt: index,
            report: None,
            reason: match voted.vote_lost_by.contains(acceptor) {
                true => t!("lost in a crash, not told to {ballot}"),
                false => t!("missing from its promise to {ballot}"),
            },
        })
    }

    /// Returns the reported vote that an attempt adopted or ignored.
    fn source_of(&self, attempt: &Attempt, names: &Names) -> Option<Source> {
        let (acceptor, vote) = attempt.source()?;
        // Compare ballots with `<=`, because with a broken rule an acceptor can report a higher ballot than it voted
        // in.
        let was_cast = |it: &Attempt| {
            it.proposal == Some(vote.value)
                && it.ballot <= vote.ballot
                && it.voted_by.contains(acceptor)
        };
        let ballot = names.ballot_text(attempt.ballot);
        Some(Source {
            acceptor,
            attempt: self.attempts.iter().rposition(was_cast)?,
            report: attempt
                .events
                .iter()
                .find(|(it, _)| *it == acceptor)
                .map(|(_, event)| *event),
            reason: match attempt.proposal == Some(vote.value) {
                true => t!("highest reported to {ballot}, adopted"),
                false => t!("highest reported to {ballot}, ignored"),
            },
        })
    }

    /// Returns the latest vote that broke a promise.
    fn breach(&self, names: &Names) -> Option<Source> {
        let attempt = self.attempts.iter().rposition(|it| it.breach.is_some())?;
        let (acceptor, promised) = self.attempts[attempt].breach?;
        let is_lost = |it: &Attempt| it.ballot == promised && it.promise_lost_by.contains(acceptor);
        let promised = names.ballot_text(promised);
        Some(Source {
            acceptor,
            attempt,
            report: None,
            reason: match self.attempts.iter().any(is_lost) {
                true => t!("promise to {promised} lost in a crash"),
                false => t!("voted after promising {promised}"),
            },
        })
    }
}

impl Tabulator<Any> for Ballots {
    fn record(&mut self, event: &Event) {
        match &event.fact {
            Fact::Delivered(it) => self.delivered = Some((it.from, it.message.reported())),
            Fact::Step { process, step } => _ = self.record_step(*process, &step.summary()),
            Fact::Crashed {
                process, stored, ..
            } => self.record_crash(*process, stored),
            _ => {}
        }
        self.recorded += 1;
    }

    fn is_optional(&self) -> bool {
        true
    }

    fn columns(&self) -> (f64, usize) {
        (78.0, 3)
    }

    fn table(&self, moment: &Moment<Any>, most: usize) -> Table {
        let (cluster, all) = (moment.cluster, &self.attempts);
        let chosen = all
            .iter()
            .position(|it| it.vote().is_some() && it.vote() == cluster.chosen());
        let rival = cluster.failure(Invariant::Agreement).and_then(|_| {
            all.iter()
                .position(|it| it.tone(cluster) == Tone::Violation)
        });
        // Explain the attempt that chose a second value, or else the latest that adopted, ignored or missed a vote.
        let explained = rival.or_else(|| {
            all.iter()
                .rposition(|it| it.source().is_some() || it.omitted.is_some())
        });
        let source = explained.and_then(|index| {
            self.omission(&all[index], &moment.names)
                .or_else(|| self.source_of(&all[index], &moment.names))
        });
        let source = source.or_else(|| self.breach(&moment.names));
        // The columns in `pinned` get priority, and the newest ballots fill the rest.
        let newest = all.len().checked_sub(1);
        let pinned = [
            chosen,
            rival,
            newest,
            explained,
            source.as_ref().map(|it| it.attempt),
        ];
        let mut shown = Vec::new();
        for index in pinned.into_iter().flatten().chain((0..all.len()).rev()) {
            if shown.len() < most && !shown.contains(&index) {
                shown.push(index);
            }
        }
        // The sort is stable, so attempts with the same ballot keep their order.
        shown = Vec::from_iter((0..all.len()).filter(|index| shown.contains(index)));
        shown.sort_by_cached_key(|&index| {
            let Ballot { round, proposer } = all[index].ballot;
            (u64::from(round.0), u64::from(proposer.0))
        });
        let source = source.filter(|it| shown.contains(&it.attempt));
        let row = |id: ProcessId| {
            let process = cluster.process(id)?;
            let stored = process.node.acceptor()?.vote();
            let cell = |&index: &usize| {
                let mut cell = cell(moment, &all[index], id, stored);
                if let Some(source) = source
                    .as_ref()
                    .filter(|it| (it.acceptor, it.attempt) == (id, index))
                {
                    (cell.is_source, cell.event) = (true, source.report.or(cell.event));
                }
                cell
            };
            let cells = shown.iter().map(cell).collect();
            Some(Row {
                id,
                is_up: process.up,
                is_leader: false,
                cells,
            })
        };
        let has_refusal = shown.iter().any(|&index| !all[index].refusers().is_empty());
        Table {
            columns: shown
                .iter()
                .map(|&it| column(moment, it, &all[it]))
                .collect(),
            rows: moment.setup.ids().filter_map(row).collect(),
            legend: LEGEND[..LEGEND.len() - usize::from(!has_refusal)].to_vec(),
            source: source.map(|it| it.reason),
        }
    }
}

/// Returns a value's text without the prefix that it shares with another value, since a narrow cell cuts off the end.
fn distinct_text(Moment { cluster, names, .. }: &Moment<Any>, value: Value) -> String {
    let (values, index) = (cluster.values(), value.0 as usize);
    let others = values.iter().filter(|it| Some(*it) != values.get(index));
    values
        .get(index)
        .and_then(|text| distinct_end(text, others.map(|it| &**it)))
        .unwrap_or_else(|| names.value_text(value))
}

/// Returns the end of a text from where it differs from the `others`, or `None` if it is short or shares no long
/// prefix.
fn distinct_end<'a>(text: &str, others: impl Iterator<Item = &'a str>) -> Option<String> {
    let shared = |other: &str| {
        let pairs = text.chars().zip(other.chars());
        pairs.take_while(|(a, b)| a == b).count()
    };
    let (letters, shared) = (Vec::from_iter(text.chars()), others.map(shared).max()?);
    if shared < MIN_SHARED_PREFIX || letters.len() <= MIN_SHARED_PREFIX + 2 {
        return None;
    }
    // Start at the beginning of the word that differs, if that is near. Otherwise start two characters before the
    // difference.
    let near = shared + 1 - MIN_SHARED_PREFIX..shared.min(letters.len() - 1);
    let gap = near.rev().find(|&it| !letters[it].is_alphanumeric());
    let start = gap.map_or(shared - 2, |it| it + 1);
    let end = String::from_iter(&letters[start..]);
    Some(format!("…{}", shorten(&end, 16)))
}

fn column(moment: &Moment<Any>, key: usize, attempt: &Attempt) -> Column {
    let Moment { cluster, names, .. } = moment;
    let (tone, quorums) = (attempt.tone(cluster), cluster.quorums());
    let value = attempt.proposal.unwrap_or(attempt.own_value);
    let is_stuck = |vote| cluster.is_tally_stuck(None, vote, &attempt.voted_by);
    let summary = match tone {
        Tone::Chosen => t!("◆ chosen").into(),
        Tone::Violation => t!("◆ also chosen").into(),
        Tone::Plain if attempt.voted_by.is_empty() => match attempt.refusers().len() {
            0 => t!(
                "{count} promised" | "{count} promised",
                count = attempt.promised_by.len()
            ),
            count => t!("{count} refused" | "{count} refused"),
        },
        Tone::Plain if moment.viewer.is_none() && attempt.vote().is_some_and(is_stuck) => {
            t!("ballot stuck").into()
        }
        Tone::Plain => progress(quorums.votes().count(&attempt.voted_by), "vote"),
    };
    Column {
        key,
        title: phrase![names.ballot(attempt.ballot)],
        remark: None,
        value: Some(
            attempt
                .proposal
                .map_or("–".into(), |value| distinct_text(moment, value)),
        ),
        displaced: (value != attempt.own_value).then(|| distinct_text(moment, attempt.own_value)),
        summary,
        tone,
    }
}

/// Returns the cell for an acceptor's promise or vote in an attempt. `stored` is the vote that it holds now.
fn cell(moment: &Moment<Any>, attempt: &Attempt, id: ProcessId, stored: Option<Vote>) -> Cell {
    let vote = attempt.vote().filter(|_| attempt.voted_by.contains(id));
    let event = attempt.events.iter().rfind(|(acceptor, _)| *acceptor == id);
    let refusal = attempt.refusal(id);
    Cell {
        event: refusal.or(event.map(|(_, index)| *index)),
        mark: match vote {
            Some(_) if vote == stored => Mark::Filled,
            Some(_) => Mark::Pale,
            None if refusal.is_some() => Mark::Cross,
            None if attempt.promised_by.contains(id) => Mark::Ring,
            None => Mark::Blank,
        },
        hue: Some(Hues(moment.setup).of(attempt.ballot.proposer)),
        text: vote.map_or(String::new(), |it| distinct_text(moment, it.value)),
        ..Cell::default()
    }
}

#[cfg(test)]
mod tests;

//! Finds the messages that an arrow names, or explains why there are none.

use crate::base::{Ballot, ProcessId, ProcessSet, t};
use crate::protocol::Kind;
use crate::simulation::{LossReason, Nth};

use super::super::advice::advised;
use super::super::caption::{in_slot, promises_so_far};
use super::super::dialect::Progress;
use super::super::names::process;
use super::super::statement::{Arrow, Fault};
use super::super::words::Checked;
use super::{Fate, Letter, Rehearsal, Selection};

/// Returns whether messages of this kind belong to their sender's ballot.
pub(in super::super) fn is_request(kind: Kind) -> bool {
    matches!(kind, Kind::Prepare | Kind::Accept)
}

/// Says that the message that an arrow names was never sent.
fn unsent(sender: &str, receiver: &str, message: &str, arrow: &Arrow) -> String {
    match (arrow.slot, arrow.label.as_ref().map(|label| &label.text)) {
        (None, None) => t!("{sender} has sent no {message} to {receiver}."),
        (Some(slot), None) => t!("{sender} has sent no {message} to {receiver} in slot {slot}."),
        (None, Some(round)) => t!("{sender} has sent no {message} to {receiver} in round {round}."),
        (Some(slot), Some(round)) => {
            t!("{sender} has sent no {message} to {receiver} in slot {slot} in round {round}.")
        }
    }
}

impl Rehearsal {
    /// Returns the messages that an arrow names. Each named process needs one, while `all` takes what is left.
    pub fn select(&self, arrow: &Arrow) -> Checked<Selection> {
        let processes = |names: &Option<Vec<String>>, are_acceptors: bool| match names {
            Some(names) => names
                .iter()
                .map(|name| process(&self.setup, name))
                .collect(),
            None if are_acceptors => {
                Checked::Ok(Vec::from_iter(self.cluster.quorums().acceptors().iter()))
            }
            None => {
                let listens = |&id: &ProcessId| {
                    !self.ballots_of(id).is_empty() || self.cluster.roles(id).learner
                };
                Ok(self.setup.ids().filter(listens).collect())
            }
        };
        let is_reply = arrow.kind.is_answer();
        let receivers = processes(&arrow.receivers, !is_reply)?;
        let (mut found, mut first_missing) = (Vec::new(), None);
        for from in processes(&arrow.senders, is_reply)? {
            for &to in &receivers {
                let letters = self.find(from, to, arrow);
                if letters.is_empty() && arrow.senders.is_some() && arrow.receivers.is_some() {
                    return Err(self.why_missing(from, to, arrow));
                }
                first_missing = first_missing.or(Some((from, to)));
                found.extend(letters);
            }
        }
        if found.is_empty() {
            let why = first_missing.map(|(from, to)| self.why_missing(from, to, arrow));
            return Err(why.unwrap_or(t!("no process has proposed a value yet.").into()));
        }
        found.sort_by_cached_key(|letter| u64::from(letter.envelope.message.slot().unwrap_or(0)));
        let mut selection = Selection::default();
        for letter in found {
            let which = Nth::of(&letter.envelope);
            selection
                .originals
                .extend(letter.fate.is_none().then_some(which));
            selection
                .duplicates
                .extend((arrow.fault == Some(Fault::Twice)).then_some(which));
        }
        Ok(selection)
    }

    /// Iterates over the messages that fit an arrow, whether or not they still wait. Unless the arrow names a ballot,
    /// a request is of the sender's latest.
    fn fitting(
        &self,
        from: ProcessId,
        to: ProcessId,
        arrow: &Arrow,
    ) -> impl DoubleEndedIterator<Item = &Letter> {
        let latest = self.ballots_of(from).len();
        self.letters(from, to, arrow.kind)
            .iter()
            .filter(move |letter| {
                let message = &letter.envelope.message;
                arrow.slot.is_none_or(|slot| message.slot() == Some(slot))
                    && match &arrow.label {
                        Some(label) => message
                            .ballot()
                            .is_some_and(|ballot| self.denotes(label, ballot)),
                        None => !is_request(arrow.kind) || letter.ballots == latest,
                    }
            })
    }

    /// Finds the oldest waiting message, or with a log those of its ballot. If none waits, `twice` takes the last
    /// that a line has named.
    fn find(&self, from: ProcessId, to: ProcessId, arrow: &Arrow) -> Vec<&Letter> {
        let waiting = self
            .fitting(from, to, arrow)
            .find(|letter| letter.fate.is_none());
        let gone = || {
            self.fitting(from, to, arrow)
                .next_back()
                .filter(|_| arrow.fault == Some(Fault::Twice))
        };
        let Some(first) = waiting.or_else(gone) else {
            return Vec::new();
        };
        if !self.setup.protocol.has_log() || arrow.slot.is_some() {
            return vec![first];
        }
        let group = |letter: &Letter| {
            (
                letter.envelope.message.ballot(),
                letter.fate.map(|fate| fate.line),
            )
        };
        self.fitting(from, to, arrow)
            .filter(|letter| group(letter) == group(first))
            .collect()
    }

    fn why_missing(&self, from: ProcessId, to: ProcessId, arrow: &Arrow) -> String {
        let names = self.names();
        let (sender, receiver, message) = (
            names.name(from),
            names.name(to),
            names.kind_title(arrow.kind),
        );
        let message = in_slot(message, arrow.slot);
        let latest = self.ballots_of(from).len();
        let older = (self.letters(from, to, arrow.kind).iter())
            .rfind(|letter| {
                letter.ballots < latest
                    && arrow
                        .slot
                        .is_none_or(|slot| letter.envelope.message.slot() == Some(slot))
            })
            .filter(|letter| {
                letter.fate.is_none() && arrow.label.is_none() && is_request(arrow.kind)
            })
            .and_then(|letter| letter.envelope.message.ballot());
        let advice = older.map(|ballot| {
            t!(
                "For its earlier {message}, add “in round {round}”.",
                round = self.label_of(ballot).text
            )
        });
        let Some(Fate { line, loss, .. }) = self
            .fitting(from, to, arrow)
            .next_back()
            .and_then(|it| it.fate)
        else {
            return advised(
                self.why_unsent(from, to, arrow),
                &advice.unwrap_or_default(),
            );
        };
        let what = match loss {
            None => t!("line {line} has already delivered {sender}’s {message} to {receiver}."),
            Some(LossReason::ReceiverDown) => {
                t!("{sender}’s {message} was lost in line {line}, because {receiver} was down.")
            }
            Some(_) => t!("{sender}’s {message} to {receiver} was lost in line {line}."),
        };
        let advice = advice.unwrap_or_else(|| match arrow.kind.is_answer() && loss.is_none() {
            true => t!("An arrow delivers the replies too, unless it ends with “no reply”.").into(),
            false => t!("To send it again, end the line with “twice”.").into(),
        });
        advised(what, &advice)
    }

    fn why_unsent(&self, from: ProcessId, to: ProcessId, arrow: &Arrow) -> String {
        let names = self.names();
        let (sender, receiver, message) = (
            names.name(from),
            names.name(to),
            names.kind_title(arrow.kind),
        );
        let unsent = unsent(&sender, &receiver, &message, arrow);
        if !is_request(arrow.kind) {
            return advised(unsent, &self.advice_on_reply(from, to, arrow.kind));
        }
        let Some(standing) = self
            .standing(from)
            .filter(|_| !self.ballots_of(from).is_empty())
        else {
            let name = &sender;
            let advice = match self.setup.protocol.has_log() {
                true => t!(
                    "Start a ballot with “{name} proposes …”, or with “{name} retries” if it has no command."
                ),
                false => t!("Start a ballot with “{name} proposes …”."),
            };
            return advised(
                t!("{sender} has not proposed a value, so it has sent no {message}."),
                &advice,
            );
        };
        let is_meant = |ballot| {
            arrow
                .label
                .as_ref()
                .is_none_or(|label| self.denotes(label, ballot))
        };
        match (standing.progress, standing.first_slot) {
            _ if !self.cluster.roles(to).acceptor => {
                t!("{receiver} is not an acceptor, so it gets no {message}.")
            }
            (
                Progress::Preparing {
                    ballot,
                    promised_by,
                    refused_by,
                },
                _,
            ) if is_meant(ballot) => {
                match promised_by.is_empty()
                    && refused_by.is_empty()
                    && self.has_further_value(from, to)
                {
                    true => self.why_phase_1_again(from),
                    false => self.why_no_quorum(from, ballot, promised_by, refused_by),
                }
            }
            _ if arrow.label.is_some() => advised(
                unsent,
                t!("A ballot gets its round where it starts, as in “P proposes x in round 3”."),
            ),
            (Progress::Idle, _) => t!(
                "{sender} crashed before it sent this {message}. Start a new ballot with “{sender} proposes …”."
            ),
            (_, Some(first)) if arrow.slot.is_some_and(|slot| slot < first) => advised(
                unsent,
                t!("It knew that slot to be chosen when its ballot started."),
            ),
            _ => advised(
                unsent,
                &t!("A leader uses the next free slot for each “{sender} proposes …”."),
            ),
        }
    }

    /// Returns what may help if a reply or a request to catch up was not sent, to follow another sentence.
    fn advice_on_reply(&self, from: ProcessId, to: ProcessId, wanted: Kind) -> String {
        let is_delayed = |&kind: &Kind| {
            kind != wanted
                && self
                    .letters(from, to, kind)
                    .iter()
                    .any(|it| it.fate.is_none())
        };
        match [Kind::Nack, Kind::Promise, Kind::Accepted].into_iter().find(is_delayed) {
            _ if wanted == Kind::Ask => {
                t!(
                    "A server asks the leader once an Accept shows it a chosen slot whose votes it has not received."
                ).into()
            }
            Some(kind) => t!("Its delayed reply is “{keyword}”.", keyword = kind.name()),
            None => String::new(),
        }
    }

    fn why_no_quorum(
        &self,
        proposer: ProcessId,
        ballot: Ballot,
        promised_by: &ProcessSet,
        refused_by: &ProcessSet,
    ) -> String {
        let names = self.names();
        let counted = self.cluster.quorums().promises().count(promised_by);
        let why = t!(
            "{clause}, so it has sent no Accept.",
            clause = promises_so_far(&names.name(proposer), counted)
        );
        let (who, ballot) = (names.list(refused_by), names.ballot_text(ballot));
        match refused_by.len() {
            0 => why,
            count => advised(
                why,
                &t!("{who} rejected {ballot}, having promised a higher ballot."
                    | "{who} rejected {ballot}, having promised a higher ballot."),
            ),
        }
    }

    /// Returns whether a proposer has reached phase 2 before, and has since proposed again.
    fn has_further_value(&self, from: ProcessId, to: ProcessId) -> bool {
        !self.letters(from, to, Kind::Accept).is_empty() && !self.retrying.contains(from)
    }

    fn why_phase_1_again(&self, proposer: ProcessId) -> String {
        let name = self.names().name(proposer);
        let again =
            t!("{name}’s new ballot has no promises yet, so it needs its own “{name} prepare”.");
        let advice = match self.setup.protocol.has_log() {
            true => t!(
                "A leader starts a new ballot after a crash, and once it has heard of a higher one."
            ),
            false => t!(
                "This script decides one value. For several commands, put “protocol multi-paxos” at the top."
            ),
        };
        advised(again, advice)
    }
}

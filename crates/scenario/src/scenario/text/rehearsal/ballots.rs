//! Starts the ballots of a rehearsal, and relates them to the labels that the script gives them.

use crate::base::i18n::full_stop;
use crate::base::{Ballot, ProcessId, Round, t};
use crate::protocol::{Kind, Rounds};
use crate::simulation::{Command, Event, Fact};

use super::super::advice::{advised, shown};
use super::super::dialect::{Act, Progress, act_in};
use super::super::label::Label;
use super::super::words::Checked;
use super::Rehearsal;

/// Returns the ballot of the first message that these events send.
pub(in super::super) fn first_ballot(events: &[Event]) -> Option<Ballot> {
    events.iter().find_map(|event| match &event.fact {
        Fact::Sent(envelope) => envelope.message.ballot(),
        _ => None,
    })
}

impl Rehearsal {
    /// Returns the ballot that a process's next value would join, if it would not start a new one.
    pub fn ongoing(&self, process: ProcessId) -> Option<Ballot> {
        self.standing(process)?.ongoing
    }

    /// Returns the round of a new ballot with this label. A name is above all earlier ballots, unless it is repeated.
    pub fn round_for(&self, label: &Label) -> Round {
        let namesake = self.labeled().find(|(_, other)| other.text == label.text);
        (label.round.or(namesake.map(|(ballot, _)| ballot.round)))
            .unwrap_or_else(|| self.above_all())
    }

    /// Returns how a later line can refer to a ballot.
    pub fn label_of(&self, ballot: Ballot) -> Label {
        let written = self.labeled().find(|(other, _)| *other == ballot);
        written.map_or_else(|| Label::number(ballot.round), |(_, label)| label.clone())
    }

    /// Returns whether a label can mean a ballot: as it was written, by its round, or as it is shown.
    pub fn denotes(&self, label: &Label, ballot: Ballot) -> bool {
        let (own, proposer) = (
            self.label_of(ballot),
            &self.setup.spec(ballot.proposer).name,
        );
        let has_tie = |tie: &String| own.tie.as_ref() == Some(tie) || **proposer == **tie;
        label.text == own.text
            || label.text == format!("{}.{proposer}", own.text)
            || label.round.is_some()
                && label.round == own.round
                && label.tie.as_ref().is_none_or(has_tie)
    }

    /// Finds the one ballot that a label means.
    pub fn ballot(&self, label: &Label) -> Checked<Ballot> {
        let mut all = Vec::new();
        for &(ballot, _) in self.started.iter().flatten() {
            // A broken rule lets a ballot start twice.
            all.extend((!all.contains(&ballot)).then_some(ballot));
        }
        let meant = Vec::from_iter(
            all.iter()
                .copied()
                .filter(|&ballot| self.denotes(label, ballot)),
        );
        let list = |ballots: &[Ballot]| {
            let latest = &ballots[ballots.len().saturating_sub(8)..];
            Vec::from_iter(
                latest
                    .iter()
                    .map(|&ballot| self.names().ballot_text(ballot)),
            )
            .join(", ")
        };
        match meant[..] {
            [ballot] => Ok(ballot),
            [] if all.is_empty() => Err(t!("no ballot has started yet.").into()),
            [] => Err(t!(
                "{word} is not a ballot so far. Use one of these: {choices}.",
                word = shown(&label.text),
                choices = list(&all)
            )),
            _ => Err(t!(
                "{word} could mean several ballots. Use one of these: {choices}.",
                word = shown(&label.text),
                choices = list(&meant)
            )),
        }
    }

    fn labeled(&self) -> impl Iterator<Item = (Ballot, &Label)> {
        let all = self.started.iter().flatten();
        all.filter_map(|(ballot, label)| Some((*ballot, label.as_ref()?)))
    }

    fn above_all(&self) -> Round {
        let highest = self
            .started
            .iter()
            .flatten()
            .map(|(ballot, _)| ballot.round.0)
            .max();
        Round(highest.unwrap_or(0) + 1)
    }

    /// Proposes a value, or retries without one.
    pub(super) fn start(
        &mut self,
        process: ProcessId,
        value: Option<&str>,
        label: Option<&Label>,
    ) -> Checked<()> {
        let name = self.names().name(process);
        if self.unlisted.contains(process) {
            return Err(self.needs_side(&[process].into_iter().collect()));
        }
        let ongoing = value.and(self.ongoing(process));
        let has_value = value.is_some() || self.standing(process).is_some_and(|it| it.has_value);
        match (ongoing, label) {
            (Some(ballot), Some(label)) if !self.denotes(label, ballot) => {
                return Err(t!(
                    "{name} keeps ballot {ballot} for all slots. Leave the round out, or start a new ballot first with “{name} retries in round {round}”.",
                    ballot = self.names().ballot_text(ballot),
                    round = label.text
                ));
            }
            _ if !has_value && !self.setup.protocol.has_log() => {
                return Err(self.why_no_retry(process));
            }
            (None, Some(label)) => self.pick_round(process, self.round_for(label))?,
            (None, None) if !has_value => self.pick_round(process, self.above_all())?,
            _ => {}
        }
        let command = match value {
            Some(value) => Command::Propose {
                process,
                value: value.into(),
            },
            None => Command::Timeout { process },
        };
        self.apply(command, &|reason| match value {
            Some(_) => t!("{name} cannot propose: {reason}."),
            None => t!("{name} cannot retry: {reason}."),
        })?;
        if let Some(value) = value.filter(|_| self.is_repeated(process, ongoing)) {
            return Err(t!(
                "{name} already has the command {command}, and treats the same text as a retry. Give a new command its own label, or resend an Accept with “twice”.",
                command = shown(value)
            ));
        }
        if let Some(ballot) = first_ballot(&self.events).filter(|_| ongoing.is_none()) {
            self.add_ballot(process, ballot, label)?;
            self.retrying.remove(process);
            if value.is_none() {
                self.retrying.insert(process);
            }
        }
        self.record(0).map(drop)
    }

    /// Returns whether the proposal that just happened was of a command that the server already had.
    fn is_repeated(&self, process: ProcessId, ongoing: Option<Ballot>) -> bool {
        match (
            self.events.iter().find_map(act_in),
            self.cluster.quorums().acceptors().iter().next(),
        ) {
            (Some((_, Act::Proposed(slot, ..))), Some(acceptor)) => {
                let mut earlier = self
                    .letters(process, acceptor, Kind::Accept)
                    .iter()
                    .map(|it| &it.envelope.message);
                earlier.any(|accept| (accept.ballot(), accept.slot()) == (ongoing, slot))
            }
            (act, _) => act.is_none(),
        }
    }

    fn why_no_retry(&self, process: ProcessId) -> String {
        let name = self.names().name(process);
        let why = match self.standing(process).map(|standing| standing.progress) {
            _ if self.ballots_of(process).is_empty() => {
                t!("{name} has not proposed a value yet, so it has nothing to retry.")
            }
            Some(Progress::Done) => {
                t!("{name} knows that a value is chosen, so it has nothing to retry.")
            }
            _ => t!("{name} lost its value in the crash, so it has nothing to retry."),
        };
        advised(why, &t!("Start a ballot with “{name} proposes …”."))
    }

    fn pick_round(&mut self, process: ProcessId, round: Round) -> Checked<()> {
        let name = self.names().name(process);
        if let Err(why) = self.cluster.check_round(process, round) {
            let why = full_stop(&format!("{name} {why}"));
            let has_crashed = self
                .standing(process)
                .is_some_and(|it| matches!(it.progress, Progress::Idle));
            return Err(match self.ballots_of(process).last() {
                Some((_, Some(last))) if !last.is_number() => {
                    t!(
                        "{name} has already used ballot {ballot}, so its next ballot needs a higher round.",
                        ballot = last.text
                    )
                }
                _ if has_crashed && !self.setup.protocol.has_log() => advised(
                    why,
                    t!("With “break forgetful-proposer”, a crash erases that."),
                ),
                _ => why,
            });
        }
        let index = self.cluster.ballots_started(process);
        if !self.setup.extensions.rounds.set(process, index, round) {
            return Err(t!(
                "at most {limit} ballots can name their round. Leave it out for the next higher one.",
                limit = Rounds::CAPACITY
            ));
        }
        self.cluster.pick_round(process, round);
        Ok(())
    }

    fn add_ballot(
        &mut self,
        process: ProcessId,
        ballot: Ballot,
        label: Option<&Label>,
    ) -> Checked<()> {
        if let Some(label) = label {
            let contradicts = |&(other, its): &(Ballot, &Label)| {
                label
                    .evident_order(its)
                    .is_some_and(|order| ballot != other && order != ballot.cmp(&other))
            };
            if let Some(earlier) = self.labeled().find(contradicts) {
                return Err(self.why_out_of_order((ballot, label), earlier));
            }
        }
        let earlier = self
            .ballots_of(process)
            .last()
            .and_then(|(_, label)| label.as_ref());
        let label = (label.cloned())
            .or(earlier.map(|earlier| earlier.successor(ballot.round)))
            .or(self.counts_in_numbers.then(|| Label::number(ballot.round)));
        // A ballot whose label does not fit shows its round and its proposer.
        let label = label.filter(|label| self.setup.extensions.labels.set(ballot, &label.text));
        self.started[usize::from(process.0)].push((ballot, label));
        Ok(())
    }

    fn why_out_of_order(&self, one: (Ballot, &Label), other: (Ballot, &Label)) -> String {
        let [(lower, reads_higher), (higher, reads_lower)] = if one.0 < other.0 {
            [one, other]
        } else {
            [other, one]
        };
        let problem = t!(
            "{ballot} reads as higher than {other}, but it would be lower in this run.",
            ballot = reads_higher.text,
            other = reads_lower.text
        );
        let [first, second] = [higher, lower].map(|ballot| self.names().name(ballot.proposer));
        let advice = match lower.round == higher.round {
            true => t!(
                "In a tie of rounds, the proposer that is named later wins, so declare {first} before {second}, as in “proposers {first} {second}”."
            ),
            false => t!(
                "A ballot that is written as a name is above all earlier ones, so start them in order, or write numbers."
            )
            .into(),
        };
        advised(problem, &advice)
    }
}

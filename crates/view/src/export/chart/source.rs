//! The part of a run that a diagram shows, and the sentences that the views share.

use crate::base::{Ballot, ProcessId, ProcessSet, Vote, t};
use crate::export::delivery::{Disregard, Repetition, disregard, repetition};
use crate::export::film::{Script, broken_rules, unusual_quorums};
use crate::export::language::comma_list;
use crate::export::names::visible;
use crate::simulation::{Cluster, Envelope, Event, Fact, LossReason, Names, Setup, Stored};
use crate::view::description::{Described, Moment};
use crate::view::frame::Frame;
use crate::view::gist::Adoption;
use crate::view::hues::{CLASSES, Hues};
use crate::view::table::Tone;

use super::sheet::Footer;

/// The most characters of a value. Labels wrap, so this is more than the stage shows.
const MAX_VALUE: usize = 60;

/// A run up to the end of its diagram.
pub struct Source<'a, P: Described> {
    pub names: Names<'a, P>,
    pub setup: &'a Setup,
    pub cluster: &'a Cluster<P>,
    pub events: Vec<Event<P>>,
    /// The number of events that are trimmed off the start.
    pub start: usize,
    /// The notes, each with the number of events before it.
    pub notes: Vec<(usize, String)>,
    /// The numbers of events at which one part of the story ends: at each note, and at each line of a text script.
    /// Nothing is merged across them.
    pub breaks: Vec<usize>,
}

impl<'a, P: Described> Source<'a, P> {
    pub fn of(script: &'a Script<P>) -> Self {
        let run = &script.run;
        let (setup, cluster) = (&run.scenario().setup, run.cluster());
        let events = run.events().to_vec();
        let notes = script.notes();
        let stops = script.reached();
        let breaks = match cluster.is_scripted() {
            true => Vec::from_iter(stops.map(|stop| script.events_at(stop))),
            false => Vec::from_iter(notes.iter().map(|note| note.0)),
        };
        Self {
            names: P::names(setup, cluster).shortened(MAX_VALUE),
            start: script
                .stops
                .start
                .map_or(0, |start| run.events_at(start).min(events.len())),
            setup,
            cluster,
            events,
            notes,
            breaks,
        }
    }

    /// Returns the outcome in a few words.
    pub fn status(&self) -> Option<(String, Tone)> {
        let moment = Moment::new(self.setup, self.cluster, Frame::UNMEASURED);
        let names = self.names;
        P::status(&Moment { names, ..moment })
    }

    /// Returns the footer. `shows_choice` says that the picture already has a chosen value.
    pub fn footer(&self, shows_choice: bool) -> Footer {
        let violated = self
            .events
            .iter()
            .rposition(|it| matches!(it.fact, Fact::Violated { .. }));
        Footer {
            outcome: self
                .status()
                .filter(|(_, tone)| *tone != Tone::Chosen || !shows_choice),
            warning: broken_rules(self.setup),
            quorums: unusual_quorums(self.setup),
            notes: self.notes.clone(),
            events: violated.map_or(self.events.len(), |index| index + 1),
        }
    }

    pub fn disregard(&self, index: usize) -> Option<Disregard> {
        disregard(&self.names, &self.events, index)
    }

    pub fn repetition(&self, index: usize, envelope: &Envelope<P::Message>) -> Option<Repetition> {
        repetition(&self.names, &self.events[..index], envelope)
    }

    /// Returns whether a process is running after this many events.
    pub fn is_up(&self, id: ProcessId, events: usize) -> bool {
        let switch = |event: &Event<P>| match event.fact {
            Fact::Crashed { process, .. } if process == id => Some(false),
            Fact::Restarted { process, .. } if process == id => Some(true),
            _ => None,
        };
        self.events[..events].iter().rev().find_map(switch) != Some(false)
    }

    pub fn name(&self, id: ProcessId) -> String {
        visible(&self.names.name(id))
    }

    /// Returns the class of a process's color, which its ballots share.
    pub fn color(&self, id: ProcessId) -> &'static str {
        CLASSES[Hues(self.setup).of(id)]
    }

    pub fn color_of_vote(&self, vote: Vote) -> &'static str {
        CLASSES[Hues(self.setup).of_vote(vote)]
    }

    /// Formats a promise, such as `promise 1.P`.
    pub fn promise(&self, ballot: Ballot) -> String {
        t!("promise {ballot}", ballot = self.names.ballot_text(ballot))
    }

    /// Formats a rejection, with the acceptor's promise if that is higher: `reject 1.P < 1.Q`.
    pub fn rejection(&self, ballot: Ballot, promised: Option<Ballot>) -> String {
        let higher = promised.filter(|&promised| promised > ballot);
        let (has_ballot, ballot) = (!ballot.is_none(), self.names.ballot_text(ballot));
        match higher.map(|it| self.names.ballot_text(it)) {
            Some(promised) => t!("reject {ballot} < {promised}"),
            None if has_ballot => t!("reject {ballot}"),
            None => t!("reject").into(),
        }
    }

    /// Formats a vote, such as `vote 1.P: Hello`.
    pub fn vote(&self, vote: Vote) -> String {
        let value = self.names.value_text(vote.value);
        match vote.ballot.is_none() {
            true => t!("vote {value}"),
            false => t!(
                "vote {ballot}: {value}",
                ballot = self.names.ballot_text(vote.ballot)
            ),
        }
    }

    /// Formats a reported vote, such as `(1.P, Hello)`.
    pub fn report(&self, slot: Option<u32>, vote: Vote) -> String {
        let (ballot, value) = (
            self.names.ballot_text(vote.ballot),
            self.names.value_text(vote.value),
        );
        match slot {
            Some(slot) => format!("({ballot}, {}, {value})", t!("slot {slot}")),
            None => format!("({ballot}, {value})"),
        }
    }

    /// Describes the start of a ballot, whose event has this index.
    pub fn start_of(&self, index: usize, id: ProcessId, value: Option<&str>) -> String {
        let previous = index.checked_sub(1).map(|it| &self.events[it].fact);
        let is_retry = matches!(previous, Some(Fact::TimedOut { process, .. }) if *process == id);
        let name = self.name(id);
        match value {
            Some(_) if is_retry => t!("{name} retries"),
            Some(value) => t!("{name} proposes {value}"),
            None => t!("{name} runs for leader"),
        }
    }

    /// Describes an adoption. `has_reason` adds why that vote counts, for a picture in which no arrow shows it.
    pub fn adoption(&self, id: ProcessId, it: &Adoption, has_reason: bool) -> (String, Tone) {
        let (name, value) = (self.name(id), self.names.value_text(it.vote.value));
        let own = it.instead_of.map(|own| self.names.value_text(own));
        let text = match (it.is_ignored, it.slot, own) {
            (true, None, _) => t!("{name} ignores the vote for {value}"),
            (true, Some(slot), _) => t!("{name} ignores the vote for {value} in slot {slot}"),
            (_, Some(slot), _) if it.is_known => {
                t!("{name} already knows that {value} is chosen in slot {slot}")
            }
            (_, Some(slot), _) => t!("{name} adopts the highest vote in slot {slot}: {value}"),
            (_, _, Some(own)) if has_reason => {
                t!("{name} adopts the highest vote: {value} instead of {own}")
            }
            _ if has_reason => t!("{name} adopts the highest vote: {value}"),
            (_, _, Some(own)) => t!("{name} adopts {value} instead of {own}"),
            _ => t!("{name} adopts {value}"),
        };
        match it.is_ignored {
            true => (text, Tone::Violation),
            false => (text, Tone::Chosen),
        }
    }

    /// Describes a choice. `before` is an earlier one.
    pub fn choice(&self, slot: Option<u32>, vote: Vote, before: Option<Vote>) -> (String, Tone) {
        let value = self.names.value_text(vote.value);
        let is_same = before.map(|before| before.value == vote.value);
        let text = match (is_same, slot) {
            (None, None) => t!("{value} is chosen"),
            (None, Some(slot)) => t!("{value} is chosen in slot {slot}"),
            (Some(true), None) => t!("{value} is chosen again"),
            (Some(true), Some(slot)) => t!("{value} is chosen again in slot {slot}"),
            (Some(false), None) => t!("{value} is also chosen"),
            (Some(false), Some(slot)) => t!("{value} is also chosen in slot {slot}"),
        };
        match is_same {
            Some(false) => (format!("✗ {text}"), Tone::Violation),
            _ => (format!("◆ {text}"), Tone::Chosen),
        }
    }

    /// Describes a choice that is trimmed off.
    pub fn earlier_choice(&self, vote: Vote, voters: &ProcessSet) -> String {
        let voters = comma_list(voters.iter().map(|id| self.name(id)));
        let value = self.names.value_text(vote.value);
        format!("◆ {}", t!("{value} was chosen by {voters}"))
    }

    /// Describes a crash, and what it erases.
    pub fn crash(&self, id: ProcessId, stored: &Stored) -> String {
        let name = self.name(id);
        match (stored.lost_promise(), stored.lost_vote()) {
            (None, None) => t!("{name} crashes"),
            (Some(_), None) => t!("{name} crashes and loses its promise"),
            (_, Some(_)) => t!("{name} crashes and loses its vote"),
        }
    }

    /// Describes a change of the network or of the membership.
    pub fn change(&self, fact: &Fact<P>) -> Option<String> {
        // Without spaces, a side of short names is not wrapped.
        let is_short = || {
            self.setup
                .ids()
                .all(|id| self.name(id).chars().count() <= 2)
        };
        let side = |group: &Vec<ProcessId>| {
            let names = Vec::from_iter(group.iter().map(|&id| self.name(id)));
            names.join(if is_short() { "," } else { ", " })
        };
        match fact {
            Fact::Partitioned { groups } if groups.len() > 1 => Some(t!(
                "Partition: {sides}",
                sides = Vec::from_iter(groups.iter().map(side)).join(" | ")
            )),
            Fact::Partitioned { .. }
            | Fact::Cut { .. }
            | Fact::Healed { .. }
            | Fact::Joined { .. }
            | Fact::Reconfigured { .. }
            | Fact::ClockChanged { .. } => Some(self.names.fact(fact).to_string()),
            _ => None,
        }
    }
}

/// Returns whether a crash or a cut in the diagram causes a loss, which must then come after that.
pub fn has_cause(loss: LossReason) -> bool {
    !matches!(loss, LossReason::Chance | LossReason::ByHand)
}

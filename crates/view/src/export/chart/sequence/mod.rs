//! The sequence diagram: a vertical *lifeline* for each process, and a row for each broadcast, for each set of equal
//! replies, and for each remark. A *leg* is one message of a row.

mod delays;
mod drawing;
mod heads;
mod rows;
mod text;
mod twins;

use std::collections::BTreeMap;

use crate::base::{Ballot, ProcessId, t};
use crate::export::delivery::{Disregard, Repetition};
use crate::export::language::comma_list;
use crate::view::description::Described;
use crate::view::gist::Background;
use crate::view::table::Tone;

use super::block::INK;
use super::source::Source;

/// The content of a sequence diagram. Lifelines are identified by their index from the left.
#[derive(Default)]
pub struct Sequence {
    lifelines: Vec<Lifeline>,
    rows: Vec<Row>,
    /// For each note, the number of rows and the number of events before it.
    marks: Vec<(usize, usize)>,
    /// The number of messages of each kind that are left out.
    omitted: BTreeMap<Omission, usize>,
    /// The number of events that are trimmed off the start.
    start: usize,
}

/// Why a message is only counted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Omission {
    Background(Background),
    /// It has not arrived, and its receiver was down when it was sent, and still is.
    ToCrashed,
    /// It has not arrived, and neither have too many others.
    Waiting,
}

struct Lifeline {
    id: ProcessId,
    name: String,
    color: &'static str,
    /// Whether the process is running at the top of the diagram.
    is_up: bool,
}

struct Row {
    /// The number of events after which it appears.
    events: usize,
    body: Body,
}

enum Body {
    Message(Message),
    Remark(String, Tone, Remark),
}

/// The subject of a remark, with its lifelines.
enum Remark {
    /// Something that one process does or suffers.
    Own(usize, Own),
    /// A choice by these acceptors, and whether it is a routine one, as in each slot of a log.
    Choice(Vec<usize>, bool),
    /// A change that concerns all processes.
    Change,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Own {
    /// The start of a ballot.
    Start,
    Step,
    Adoption,
    Crash,
    Restart,
}

struct Message {
    label: String,
    color: &'static str,
    /// The text and color of each vote that it reports.
    reports: Vec<(String, &'static str)>,
    is_reply: bool,
    is_rejection: bool,
    /// Its ballot, and whether it is past phase 1.
    stage: Option<(Ballot, bool)>,
    repetition: Option<Repetition>,
    /// Why the receiver has no use for it, if readers could expect otherwise.
    disregard: Option<Disregard>,
    legs: Vec<Leg>,
}

#[derive(Clone, Copy)]
struct Leg {
    from: usize,
    to: usize,
    fate: Fate,
    /// The number of events after which it appears.
    events: usize,
    /// The index of the event that sends it.
    sent: usize,
    /// Whether its receiver already has a message that was sent later.
    is_overtaken: bool,
    /// If its row would misplace its sending, the number of rows above that.
    late_since: Option<usize>,
    /// Whether its sender has crashed between its sending and its row.
    is_orphan: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Arrived,
    Lost,
    /// It has not arrived by the end of the run.
    Waiting,
}

impl Sequence {
    /// Creates the lifelines. The acceptors are in the middle, so that rivals approach them from both sides.
    fn between<P: Described>(source: &Source<P>) -> Self {
        let roles = |id: ProcessId| source.setup.spec(id).roles;
        let is_outside = |id: &ProcessId| roles(*id).proposer && !roles(*id).acceptor;
        let proposers = Vec::from_iter(source.setup.ids().filter(is_outside));
        let left = &proposers[..proposers.len().div_ceil(2)];
        let rank = |id: ProcessId| match roles(id) {
            roles if roles.client => 0,
            _ if left.contains(&id) => 1,
            roles if roles.acceptor => 2,
            roles if roles.proposer => 3,
            _ => 4,
        };
        let ids = (0..5).flat_map(|it| source.setup.ids().filter(move |&id| rank(id) == it));
        let lifeline = |id| Lifeline {
            id,
            name: source.name(id),
            color: if is_outside(&id) {
                source.color(id)
            } else {
                INK
            },
            is_up: source.is_up(id, source.start),
        };
        Self {
            lifelines: ids.map(lifeline).collect(),
            ..Self::default()
        }
    }

    fn place(&self, id: ProcessId) -> usize {
        let place = self.lifelines.iter().position(|it| it.id == id);
        place.unwrap_or_default()
    }

    /// Returns the number of rows.
    pub fn length(&self) -> usize {
        self.rows.len()
    }

    pub fn shows_choice(&self) -> bool {
        let is_choice = |row: &Row| matches!(row.body, Body::Remark(.., Remark::Choice(..)));
        self.rows.iter().any(is_choice)
    }

    fn has_leg(&self, test: &dyn Fn(&Leg) -> bool) -> bool {
        self.rows.iter().flat_map(Row::legs).any(test)
    }

    /// Returns the sentences on what the diagram leaves out.
    fn omissions(&self) -> Vec<String> {
        let sentence = |(omission, &count): (&Omission, &usize)| match omission {
            Omission::Background(Background::Heartbeat) => {
                t!("{count} heartbeat is not drawn." | "{count} heartbeats are not drawn.")
            }
            Omission::Background(Background::Grant) => {
                t!("{count} grant is not drawn." | "{count} grants are not drawn.")
            }
            Omission::Background(Background::Vote) => {
                t!("{count} vote sent to a follower is not drawn."
                    | "{count} votes sent to followers are not drawn.")
            }
            Omission::ToCrashed => {
                t!("{count} message to a crashed process is not drawn."
                    | "{count} messages to crashed processes are not drawn.")
            }
            Omission::Waiting => {
                t!("{count} more message has not arrived."
                    | "{count} more messages have not arrived.")
            }
        };
        let trimmed = (self.start > 0).then(|| t!("Earlier events are not drawn.").into());
        Vec::from_iter(trimmed.into_iter().chain(self.omitted.iter().map(sentence)))
    }

    fn omit(&mut self, omission: Omission) {
        *self.omitted.entry(omission).or_default() += 1;
    }
}

impl Row {
    fn legs(&self) -> &[Leg] {
        match &self.body {
            Body::Message(message) => &message.legs,
            Body::Remark(..) => &[],
        }
    }
}

impl Message {
    /// Splits the legs into lines, on each of which every sender's message has the same fate at a receiver.
    fn lines(&self) -> Vec<Vec<Leg>> {
        let senders = |leg: &Leg| {
            let alike = self
                .legs
                .iter()
                .filter(|it| (it.to, it.fate, it.is_orphan) == (leg.to, leg.fate, leg.is_orphan));
            Vec::from_iter(alike.map(|it| it.from))
        };
        let mut lines: Vec<(Vec<usize>, Vec<Leg>)> = Vec::new();
        for leg in &self.legs {
            let own = senders(leg);
            let is_same = |other: &[usize]| {
                other.len() == own.len() && other.iter().all(|it| own.contains(it))
            };
            match lines.iter_mut().find(|line| is_same(&line.0)) {
                Some(line) => line.1.push(*leg),
                None => lines.push((own, vec![*leg])),
            }
        }
        lines.into_iter().map(|line| line.1).collect()
    }

    /// Returns what is unusual about the messages of a line.
    fn remarks(&self, line: &[Leg]) -> Option<String> {
        let all = |fate| line.iter().all(|leg| leg.fate == fate);
        let is_orphan = line.iter().any(|leg| leg.is_orphan);
        let is_late = !is_orphan && line.iter().any(|leg| leg.late_since.is_some());
        let has_arrival = line.iter().any(|leg| leg.fate == Fate::Arrived);
        let words = [
            (
                self.repetition.is_some(),
                self.repetition.map_or("", Repetition::remark),
            ),
            (is_orphan, t!("sent before the crash")),
            (is_late && has_arrival, t!("late")),
            (is_late && !has_arrival, t!("sent earlier")),
            (
                self.disregard == Some(Disregard::Surplus),
                t!("not counted"),
            ),
            (self.disregard == Some(Disregard::Ignored), t!("ignored")),
            (all(Fate::Lost), t!("lost")),
            (all(Fate::Waiting), t!("not yet arrived")),
        ];
        let words = comma_list(words.into_iter().filter(|it| it.0).map(|it| it.1));
        (!words.is_empty()).then(|| format!("({words})"))
    }
}

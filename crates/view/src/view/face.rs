//! What is on the card of a process: an acceptor's two slots, what a proposer wants and asks for, how
//! full its quorum is. All of it fits: a text that would not is shortened, or gives way to its sign.
//!
//! Lengths are in the card's own pixels, from its centre: it is magnified as a whole.

mod parts;

pub use parts::{Anchor, Badge, Face, Meter, Slot, Text, Tint};

use crate::base::{Phrase, Quorums, Roles, Token, Value, Vote, phrase, shorten, shorten_name};
use crate::protocol::single::Phase;
use crate::simulation::{Names, Process, ProcessSpec};

use super::area::Area;
use super::cards::{Cards, Form};
use super::geometry::Point;
use super::letters::{bold_width, phrase_width, width};

/// With more room than this two values are shortened rather than one left out.
const WIDE: f64 = 100.0;
/// The least gap between a slot's label and its content.
const BETWEEN: f64 = 3.0;

/// Where the parts of an acceptor's card are: the sign's centre and radius from the left edge and the
/// top, the first slot with its size, and how far the next one is.
struct Plan {
    badge: (f64, f64, f64),
    slot: (f64, f64, f64, f64),
    next: (f64, f64),
    letters: f64,
}

impl Form {
    fn plan(self) -> Plan {
        let plan = |badge, slot, next, letters| Plan {
            badge,
            slot,
            next,
            letters,
        };
        match self {
            Form::Wide => plan(
                (41.0, 40.0, 25.0),
                (78.0, 11.0, 134.0, 27.0),
                (0.0, 31.0),
                13.0,
            ),
            Form::Compact => plan(
                (35.0, 36.0, 22.0),
                (65.0, 8.0, 102.0, 26.0),
                (0.0, 30.0),
                13.0,
            ),
            Form::Small => plan(
                (21.0, 30.0, 15.0),
                (40.0, 5.0, 73.0, 24.0),
                (0.0, 26.0),
                12.0,
            ),
            Form::Flat => plan(
                (18.0, 16.0, 13.0),
                (36.0, 4.0, 56.0, 24.0),
                (59.0, 0.0),
                12.0,
            ),
            Form::Tall => plan(
                (33.0, 13.0, 10.0),
                (4.0, 25.0, 58.0, 20.0),
                (0.0, 22.0),
                12.0,
            ),
        }
    }
}

/// The card of one process while it is written.
struct Writer<'a> {
    names: &'a Names<'a>,
    form: Form,
    letters: f64,
    /// The value that the script is going to give it.
    planned: Option<&'a str>,
    face: Face,
}

/// What is on the card of a process; `planned` is the value that the script is going to give it.
pub fn face(
    cards: &Cards,
    names: &Names,
    quorums: &Quorums,
    spec: &ProcessSpec,
    process: &Process,
    planned: Option<&str>,
) -> Face {
    let form = cards.form;
    let plan = form.plan();
    let mut writer = Writer {
        names,
        form,
        letters: plan.letters,
        planned,
        face: Face::default(),
    };
    let (w, h) = cards.natural(spec.roles);
    let corner = Point { x: -w, y: -h };
    let rows = match spec.roles.acceptor {
        true => writer.acceptor(&plan, corner, spec, process),
        false => writer.proposer(corner, (w, h), spec, process),
    };
    writer.further(rows, (w, h), spec.roles, quorums, process);
    writer.face
}

/// What is on the sign of a learner, and below it on a line that reaches so far to either side.
pub fn below(
    cards: &Cards,
    names: &Names,
    quorums: &Quorums,
    spec: &ProcessSpec,
    process: &Process,
    reach: f64,
) -> Face {
    let form = cards.form;
    let mut writer = Writer {
        names,
        form,
        letters: 12.5,
        planned: None,
        face: Face::default(),
    };
    let (half, _) = cards.natural(spec.roles);
    // Enlarged with the card, this is never less than 12 pixels, which can still be read.
    let size = (half * 0.42).max(12.0 / cards.scale);
    let name = writer.name(&spec.name, size, half * 1.1);
    // Letters stand on their line: for them to be in the middle of something, the line is about a
    // third of their size below it.
    let middle = |y| Point { x: 0.0, y };
    writer.text(
        middle(size * 0.36),
        Anchor::Middle,
        size,
        "who",
        phrase![name],
    );
    let learner = process.node.learner();
    // Votes of several ballots may be counted at a time. The highest ballot is the one that is
    // still worked on.
    let tally = learner.and_then(|learner| learner.tallies().iter().max_by_key(|t| t.vote.ballot));
    let room = 2.0 * reach / cards.scale;
    let says = match (learner.and_then(|learner| learner.learned()), tally) {
        (Some(vote), _) => {
            let left = room - width("learned ", writer.letters);
            let value = writer.fitting(&names.value_text(vote.value), left);
            phrase!["learned ", Token::Value(value)]
        }
        (None, Some(tally)) => {
            let (have, need) = quorums.votes().count(&tally.voted_by);
            phrase![format!("{have} of {need} votes")]
        }
        (None, None) => phrase!["learner"],
    };
    writer.text(middle(half + 15.0), Anchor::Middle, 12.5, "caption", says);
    writer.face
}

/// Where the next slots come: the first one, and how far it is from one to the next.
type Rows = (Area, f64);

/// What a slot may be called, each with the room that it needs: the two of an acceptor have words or signs, which
/// are those of its badge: a ring for the promise, a disc for the vote.
fn labels(label: &'static str, room: f64) -> Vec<(&'static str, f64)> {
    let (word, sign) = (width(label, 12.0), width("○", 12.0));
    // Both slots of a card have words, or none: a ballot must have room beside the longer one.
    let has_words = width("promised", 12.0) + 28.0 <= room;
    match label {
        "promised" if has_words => vec![(label, word), ("○", sign)],
        "voted" if has_words => vec![(label, word), ("●", sign)],
        "promised" => vec![("○", sign)],
        "voted" => vec![("●", sign)],
        _ => vec![(label, word)],
    }
}

impl Writer<'_> {
    fn text(&mut self, at: Point, anchor: Anchor, size: f64, kind: &'static str, says: Phrase) {
        self.face.texts.push(Text {
            at,
            anchor,
            size,
            kind,
            says,
        });
    }

    /// The sign with the name, and the two slots.
    fn acceptor(
        &mut self,
        plan: &Plan,
        corner: Point,
        spec: &ProcessSpec,
        process: &Process,
    ) -> Rows {
        let acceptor = process.node.acceptor();
        let promised = acceptor.as_ref().and_then(|acceptor| acceptor.promised());
        let vote = acceptor.as_ref().and_then(|acceptor| acceptor.vote());
        let (x, y, radius) = plan.badge;
        let at = Point {
            x: corner.x + x,
            y: corner.y + y,
        };
        self.face.badge = Some(Badge {
            at,
            radius,
            promise: promised.map_or(Tint::Nobody, Tint::Ballot),
            vote: vote.map_or(Tint::Nobody, Tint::Vote),
        });
        let size = (radius * 0.68).max(12.0);
        // A name that does not fit inside its ring is written across it, in small letters.
        let (size, room) = match bold_width(&spec.name, size) <= radius * 1.5 {
            true => (size, radius * 1.5),
            false => (12.0, 2.0 * x - 2.0),
        };
        let name = self.name(&spec.name, size, room);
        let line = Point {
            y: at.y + size * 0.36,
            ..at
        };
        self.text(line, Anchor::Middle, size, "who", phrase![name]);

        let (x, y, wide, high) = plan.slot;
        let slot = |index: f64| Area {
            at: Point {
                x: corner.x + x + wide / 2.0 + plan.next.0 * index,
                y: corner.y + y + high / 2.0 + plan.next.1 * index,
            },
            w: wide / 2.0,
            h: high / 2.0,
        };
        let (first, mut second) = (slot(0.0), slot(1.0));
        if self.form == Form::Flat {
            // The vote says more than the promise.
            second.w += 18.0;
            second.at.x += 18.0;
        }
        // Where the first vote wins nobody promises anything.
        if process.node.naive().is_none() {
            let ballot = promised.map(|ballot| vec![phrase![self.names.ballot(ballot)]]);
            let tint = promised.map_or(Tint::Nobody, Tint::Ballot);
            self.slot(first, "promised", tint, ballot);
        }
        let tint = vote.map_or(Tint::Nobody, Tint::Vote);
        self.slot(second, "voted", tint, vote.map(|vote| self.vote(vote)));
        // In this form both slots stand beside each other, so further ones begin a line of their
        // own.
        let next = match self.form {
            Form::Flat => Area {
                at: Point {
                    x: corner.x + x + 75.0,
                    y: first.at.y + 26.0,
                },
                w: 75.0,
                h: high / 2.0,
            },
            _ => slot(2.0),
        };
        (next, plan.next.1.max(26.0))
    }

    /// A vote, with less and less of it.
    fn vote(&self, vote: Vote) -> Vec<Phrase> {
        let value = self.value(vote.value);
        match vote.ballot.is_none() {
            true => vec![phrase![value]],
            false => vec![
                phrase![value.clone(), " ", self.names.ballot(vote.ballot)],
                phrase![value],
            ],
        }
    }

    fn value(&self, value: Value) -> Token {
        Token::Value(self.names.value_text(value))
    }

    /// Name and ballot, above what it wants.
    fn proposer(
        &mut self,
        corner: Point,
        (w, _): (f64, f64),
        spec: &ProcessSpec,
        process: &Process,
    ) -> Rows {
        let (top, size, slot, high) = match self.form {
            Form::Wide => (28.0, 18.0, 42.0, 27.0),
            Form::Compact | Form::Flat => (25.0, 17.0, 36.0, 26.0),
            Form::Small | Form::Tall => (19.0, 15.0, 26.0, 23.0),
        };
        let doing = self.doing(process);
        let room = 2.0 * w - 32.0;
        // The name comes first: whatever is written beside it leaves room for two or three of its
        // letters.
        let fits = doing
            .into_iter()
            .find(|doing| phrase_width(doing, 12.5) < room - 2.0 * size);
        let doing = fits.unwrap_or_default();
        let left = room - phrase_width(&doing, 12.5);
        let name = self.name(&spec.name, size, left);
        let line = corner.y + top;
        let start = Point {
            x: corner.x + 14.0,
            y: line,
        };
        self.text(start, Anchor::Start, size, "who", phrase![name]);
        if !doing.0.is_empty() {
            let end = Point {
                x: -corner.x - 13.0,
                y: line - 1.0,
            };
            self.text(end, Anchor::End, 12.5, "doing", doing);
        }
        let area = Area {
            at: Point {
                x: 0.0,
                y: corner.y + slot + high / 2.0,
            },
            w: w - 10.0,
            h: high / 2.0,
        };
        (area, 31.0_f64.min(high + 4.0))
    }

    /// What a proposer does, with less and less of it.
    fn doing(&self, process: &Process) -> Vec<Phrase> {
        let (verb, ballot) = match process.node.proposer().map(|proposer| proposer.phase()) {
            Some(Phase::Preparing { ballot, .. }) => ("prepare ", *ballot),
            Some(Phase::Accepting { ballot, .. }) => ("accept ", *ballot),
            Some(Phase::Done { ballot, .. }) => ("done ", *ballot),
            Some(Phase::Idle) | None => return vec![phrase!["proposer"]],
        };
        let ballot = self.names.ballot(ballot);
        vec![phrase![verb, ballot.clone()], phrase![ballot]]
    }

    /// The slots of a proposer and of a learner, and how full the quorum is.
    fn further(
        &mut self,
        (mut area, next): Rows,
        (w, h): (f64, f64),
        roles: Roles,
        quorums: &Quorums,
        process: &Process,
    ) {
        if roles.proposer {
            self.wanted(area, process);
            let phase = process.node.proposer().map(|proposer| proposer.phase());
            let quorum = match phase {
                Some(Phase::Preparing { promised_by, .. }) => {
                    Some(quorums.promises().count(promised_by))
                }
                Some(Phase::Accepting { voted_by, .. } | Phase::Done { voted_by, .. }) => {
                    Some(quorums.votes().count(voted_by))
                }
                Some(Phase::Idle) | None => None,
            };
            if let Some((have, need)) = quorum {
                // The last slot of an acceptor's card ends close to its lower edge: less is free
                // there.
                let thick = if roles.acceptor { 1.5 } else { 2.5 };
                let edge = if roles.acceptor { 3.5 } else { 9.0 };
                self.face.meter = Some(Meter {
                    area: Area {
                        at: Point {
                            x: 0.0,
                            y: h - edge,
                        },
                        w: w - 12.0,
                        h: thick,
                    },
                    have,
                    need,
                });
            }
            area.at.y += next;
        }
        if roles.learner {
            let learned = process.node.learner().and_then(|learner| learner.learned());
            let tint = learned.map_or(Tint::Nobody, |_| Tint::Learned);
            self.slot(
                area,
                "learned",
                tint,
                learned.map(|vote| vec![phrase![self.value(vote.value)]]),
            );
        }
    }

    /// What a proposer wants, or what it must ask for instead.
    fn wanted(&mut self, area: Area, process: &Process) {
        let proposer = process.node.proposer();
        let naive = process.node.naive().and_then(|node| node.own_value);
        let wanted = proposer.and_then(|proposer| proposer.own_value()).or(naive);
        let asked = match proposer.map(|proposer| proposer.phase()) {
            Some(Phase::Accepting { value, .. } | Phase::Done { value, .. }) => Some(*value),
            _ => None,
        };
        match (wanted, asked) {
            (Some(wanted), Some(asked)) if wanted != asked => self.gives_way(area, wanted, asked),
            (wanted, asked) => {
                let label = if asked.is_some() { "proposes" } else { "wants" };
                let value = asked.or(wanted).map(|value| self.value(value));
                // What the script will only give it later has no colour yet: nothing has been
                // proposed.
                let tint = value.as_ref().map_or(Tint::Nobody, |_| Tint::Own);
                let planned = self.planned.map(|text| Token::Value(shorten(text, 24)));
                let says = value.or(planned).map(|value| vec![phrase![value]]);
                self.slot(area, label, tint, says);
            }
        }
    }

    /// The value that it wanted, and the one that it must ask for.
    fn gives_way(&mut self, area: Area, wanted: Value, asked: Value) {
        let tint = Tint::GivesWay;
        self.face.slots.push(Slot { area, tint });
        const ARROW: f64 = 22.0;
        let room = 2.0 * area.w - 16.0 - ARROW;
        let size = self.letters;
        let y = area.at.y + size * 0.36;
        let end = |x| Point { x, y };
        let (wanted, asked) = (self.names.value_text(wanted), self.names.value_text(asked));
        let whole = bold_width(&wanted, size) + bold_width(&asked, size) <= room;
        // Where both have no room, what it wanted gives way here as well.
        let (old, new) = match whole || room > WIDE {
            true => (
                self.fitting(&wanted, room / 2.0),
                self.fitting(&asked, room / 2.0),
            ),
            false => (String::new(), self.fitting(&asked, room)),
        };
        // Where both fit as they are, the longer one may take more than its half.
        let (old, new) = if whole { (wanted, asked) } else { (old, new) };
        let old_end = area.at.x - area.w + 8.0 + bold_width(&old, size);
        let new_end = area.at.x + area.w - 8.0;
        let new_start = new_end - bold_width(&new, size);
        if !old.is_empty() {
            let start = end(area.at.x - area.w + 8.0);
            self.text(
                start,
                Anchor::Start,
                size,
                "old",
                phrase![Token::Value(old)],
            );
        }
        let middle = end((old_end + new_start) / 2.0);
        self.text(middle, Anchor::Middle, size, "label", phrase!["→"]);
        let new = phrase![Token::Value(new)];
        self.text(end(new_end), Anchor::End, size, "says", new);
    }

    /// A slot with what it holds, of which the first way to say it is taken that fits; and with its label
    /// if there is room for that as well.
    fn slot(&mut self, area: Area, label: &'static str, tint: Tint, says: Option<Vec<Phrase>>) {
        self.face.slots.push(Slot { area, tint });
        let padding = if area.w < 60.0 { 4.0 } else { 7.0 };
        let whole = 2.0 * (area.w - padding);
        let labels = labels(label, whole);
        // Without its sign, a vote looks like a promise. Other labels may go.
        let sign = labels.last().filter(|(sign, _)| *sign != label);
        let room = whole - sign.map_or(0.0, |(_, wide)| wide + BETWEEN);
        let size = self.letters;
        let ways = says.unwrap_or_else(|| vec![phrase!["–"]]);
        let fits = ways.iter().find(|says| phrase_width(says, size) <= room);
        // The shortest way to say it is still too long, and is cut.
        let says = fits.cloned().unwrap_or_else(|| {
            let shortest = ways.last().map(ToString::to_string).unwrap_or_default();
            phrase![Token::Value(self.fitting(&shortest, room))]
        });
        let y = area.at.y + size * 0.36;
        let start = Point {
            x: area.at.x - area.w + padding,
            y,
        };
        let left = whole - phrase_width(&says, size) - BETWEEN;
        if let Some((label, _)) = labels.iter().find(|(_, wide)| *wide <= left).or(sign) {
            self.text(start, Anchor::Start, 12.0, "label", phrase![*label]);
        }
        let end = Point {
            x: area.at.x + area.w - padding,
            y,
        };
        self.text(end, Anchor::End, size, "says", says);
    }

    /// As much of a text as has room.
    fn fitting(&self, text: &str, room: f64) -> String {
        let count = text.chars().count();
        let short = |length: usize| shorten(text, length);
        let fits = (2..=count).rev().map(short);
        let mut fits = fits.filter(|text| bold_width(text, self.letters) <= room);
        fits.next().unwrap_or_else(|| short(1))
    }

    /// As much of a name as has room.
    fn name(&self, name: &str, size: f64, room: f64) -> String {
        let count = name.chars().count();
        let short = (count.min(4)..=count)
            .rev()
            .map(|length| shorten_name(name, length));
        // Where there is hardly any room, the end of a name like node-1a tells it apart. The end of a word does not.
        let is_word = name.chars().all(char::is_alphabetic) || shorten_name(name, count) != name;
        let last = [3, 2].into_iter().map(|length| match is_word {
            true => shorten(name, length),
            false => ['…']
                .into_iter()
                .chain(name.chars().skip((count + 1).saturating_sub(length)))
                .collect(),
        });
        let mut fits = short
            .chain(last)
            .filter(|name: &String| bold_width(name, size) <= room);
        fits.next().unwrap_or_else(|| shorten_name(name, 1))
    }
}

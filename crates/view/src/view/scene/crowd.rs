//! Draws a process in a *crowd*: a cluster that has no room for *cards*, the boxes that list each process's state. The
//! process is a small shape with its name inside, and as many caption lines below it as fit.
//!
//! Lengths are pixels, and `w` and `h` are half sizes.

use crate::base::i18n::translate;
use crate::base::{Phrase, ProcessId, Token, phrase, shorten, shorten_name, t};
use crate::simulation::ProcessSpec;
use crate::view::area::Area;
use crate::view::captions::{FIRST, LINE, SIDES};
use crate::view::element::Element;
use crate::view::face::parts::{Meter, Tint};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape};
use crate::view::hues::Hues;
use crate::view::letters::{bold_width, characters_in, columns, fitting, phrase_width};
use crate::view::node::Node;

use super::text::{line, meter, spans, tint};

/// The approximate width of a character in a caption.
const CAPTION_CHAR_WIDTH: f64 = 6.9;
/// The approximate width of a character in a name.
const NAME_CHAR_WIDTH: f64 = 9.2;
/// The approximate width of a character in a name in the small font.
const SMALL_CHAR_WIDTH: f64 = 7.4;
/// The total horizontal padding of a caption's background.
const CAPTION_PADDING: f64 = 8.0;
/// The fewest characters to which a name is shortened.
const MIN_NAME_LENGTH: usize = 3;

/// Everything that the drawing of a process depends on, besides its identity and state, which are in `Figure`.
#[derive(Clone, Copy, PartialEq)]
pub struct DrawOptions {
    pub at: Point,
    pub shape: Shape,
    pub is_selected: bool,
    /// Whether the picture shows only what another process knows about this one. The `process` module then gives it a
    /// CSS class that fades it.
    pub is_remote: bool,
    /// Whether it is dimmed, because the current note on the run is about other processes or messages.
    pub is_dim: bool,
    /// The kind of the lease that a server's card shows.
    pub lease: Option<&'static str>,
    /// The number of caption lines that fit below it.
    pub room: usize,
    /// The distance that each caption line may extend to either side.
    pub reach: [f64; SIDES],
}

/// A process with its description and its position, ready to be drawn.
pub struct Figure<'a> {
    pub id: ProcessId,
    pub spec: &'a ProcessSpec,
    pub hues: Hues<'a>,
    pub frame: Frame,
    pub is_up: bool,
    pub node: Node,
    pub lines: Vec<Phrase>,
    pub options: DrawOptions,
}

impl Figure<'_> {
    /// Draws the process. The text of its caption lines is returned separately, because it is painted over messages.
    pub fn draw(&self) -> (Element, Vec<Element>) {
        let (plates, lines): (Vec<_>, _) = self.caption().unzip();
        let parts = [self.outline(), self.inner_text()];
        (Element::default().with_all(parts).with_all(plates), lines)
    }

    /// Draws the shape. An acceptor's ring and disc show its promise and its vote, and a proposer has a bar for its
    /// progress toward a quorum.
    fn outline(&self) -> Element {
        let class = |color| tint(self.hues, self.id, color);
        let (ring, disc) = self.node.emblem.unwrap_or((Tint::Nobody, Tint::Nobody));
        let classes = match self.spec.roles.proposer {
            true => ["outline", "owner", class(Tint::Own)],
            false => ["outline", "ring", class(ring)],
        };
        let inner = match (self.options.shape, self.node.meter) {
            (Shape::Circle(r), _) => {
                Element::shape(&["vote", class(disc)], Shape::Circle(r * 0.68))
            }
            (Shape::Box(w, h), Some((have, need))) => {
                let area = Area {
                    at: Point { x: 0.0, y: h - 6.5 },
                    w: w - 10.0,
                    h: 1.5,
                };
                meter(class(Tint::Own), Meter { area, have, need }, 0)
            }
            _ => Element::default(),
        };
        Element::default()
            .with(Element::shape(&classes, self.options.shape))
            .with(inner)
    }

    fn shown_name(&self) -> String {
        let fits = match self.options.shape {
            // The most characters to show. Shapes are smaller on a narrow (compact) stage.
            Shape::Box(..) if !self.frame.compact() => 11,
            Shape::Box(..) => 8,
            _ => 6,
        };
        // Shorten the name to the width of the shape.
        let fits = match self.frame.has_captions() {
            true if self.frame.is_small() => {
                fits.min(self.room_inside(4.0, SMALL_CHAR_WIDTH).max(MIN_NAME_LENGTH))
            }
            true => fits.min(self.room_inside(10.0, NAME_CHAR_WIDTH).max(MIN_NAME_LENGTH)),
            false => fits,
        };
        let (name, room) = (
            shorten_name(
                &self.spec.name,
                characters_in(fits, &self.spec.name).max(MIN_NAME_LENGTH),
            ),
            2.0 * self.options.shape.half_width(),
        );
        // Small shapes are close together, so shorten the name further if it is a plain word. A name with a number is
        // left alone, because it would no longer be recognizable.
        let is_word = self.spec.name.chars().all(char::is_alphabetic)
            && self.spec.name.chars().count() > MIN_NAME_LENGTH;
        match self.frame.is_small() && is_word && bold_width(&name, 12.0) > room {
            true => fitting(&self.spec.name, 12.0, room),
            false => name,
        }
    }

    /// Returns how many characters of this width fit in the process's shape.
    fn room_inside(&self, margin: f64, character: f64) -> usize {
        ((2.0 * self.options.shape.half_width() - margin) / character) as usize
    }

    /// Returns the process's *activity*, such as "prepare 1.P", or else its roles.
    fn activity(&self) -> Phrase {
        let activity = self.node.activity.first().cloned();
        activity.unwrap_or_else(|| Phrase(vec![self.role_names().into()]))
    }

    /// Returns `activity` if it fits, and otherwise only its ballot.
    fn shown_activity(&self) -> Phrase {
        let doing = self.activity();
        let fits = columns(&doing.to_string()) <= self.room_inside(4.0, CAPTION_CHAR_WIDTH);
        if fits { doing } else { main_token(&doing) }
    }

    /// Returns whether there is room for the activity below the name.
    fn shows_activity(&self) -> bool {
        self.frame.has_captions() && !self.frame.is_small()
    }

    fn inner_text(&self) -> Element {
        if !self.frame.has_names() {
            return Element::default();
        }
        let at = |y| Point { x: 0.0, y };
        let name = Element::text(self.shown_name());
        match self.options.shape {
            Shape::Box(_, h) if self.shows_activity() => {
                let doing = line(
                    "doing",
                    at((h * 0.36).max(9.0)),
                    spans(Some(self.hues), &self.shown_activity()),
                );
                line("who", at(-h * 0.22), name).with(doing)
            }
            _ => line("who", at(5.0), name),
        }
    }

    /// Returns the name for screen readers: the visible text in order, then the roles, which only color and shape show,
    /// and then the text that did not fit. If there is no room for captions, the state is omitted, and appears only in
    /// the panel that opens when the process is selected.
    pub fn label(&self) -> String {
        let mut parts = vec![self.shown_name()];
        let mut whole = Vec::new();
        if matches!(self.options.shape, Shape::Box(..)) {
            if self.shows_activity() {
                parts.push(self.shown_activity().to_string());
            }
            whole.push(self.activity());
        }
        parts.extend(self.shown_lines().iter().map(ToString::to_string));
        if self.frame.has_captions() {
            whole.extend(self.all_lines());
        }
        let roles = self
            .spec
            .roles
            .names()
            .map(|role| String::from(translate(role)));
        let roles = roles
            .reduce(|list, last| t!("{list} and {last}"))
            .unwrap_or_default();
        let mut label = parts.join(" ");
        if parts.last() != Some(&roles) {
            label += &format!(", {roles}");
        }
        let whole = whole.iter().map(ToString::to_string);
        let whole = whole.chain([self.spec.shown()]);
        for missing in whole.filter(|text| !parts.contains(text)) {
            label += ", ";
            label += &missing;
        }
        label
    }

    fn role_names(&self) -> String {
        let roles: Vec<&str> = self.spec.roles.names().collect();
        let many = match roles.as_slice() {
            [one] => return translate(one).into(),
            [_, _, _] => t!("all three roles").into(),
            // Two roles are abbreviated.
            many => {
                let short = many.iter().map(|role| match *role {
                    "proposer" => t!("short for proposer" @ "prop."),
                    "acceptor" => t!("short for acceptor" @ "acc."),
                    _ => t!("short for learner" @ "learn."),
                });
                short.collect::<Vec<_>>().join(" ")
            }
        };
        if self.frame.compact() || columns(&many) > self.room_inside(4.0, CAPTION_CHAR_WIDTH) {
            return t!("{count} role" | "{count} roles", count = roles.len());
        }
        many
    }

    /// Returns the caption lines: the state of the process, or else its roles.
    fn all_lines(&self) -> Vec<Phrase> {
        match self.options.shape {
            Shape::Circle(_) | Shape::Diamond(_) if self.lines.is_empty() => {
                vec![Phrase(vec![self.role_names().into()])]
            }
            _ => self.lines.clone(),
        }
    }

    /// Returns the caption lines that fit, shortened to their width.
    fn shown_lines(&self) -> Vec<Phrase> {
        let mut lines = self.all_lines();
        // Keep the last lines, which matter most, since an acceptor's ring and disc show the rest. The first line of a
        // crashed process says "down", and is always kept.
        let first = usize::from(!self.is_up);
        let room = self.options.room.max(first);
        lines.drain(first..first + lines.len().saturating_sub(room));
        let mut above = None;
        for (line, reach) in lines.iter_mut().zip(self.options.reach) {
            // `width` only estimates, and is too low for a proposer's line, whose value is bold. The proposers beside
            // it have equally long lines, which leave no spare room. So measure that line more exactly too.
            let is_proposer = !self.spec.roles.acceptor && self.spec.roles.proposer;
            let has_value = is_proposer && line.0.iter().any(|it| matches!(it, Token::Value(_)));
            let is_wide = |line: &Phrase| {
                width(line) > 2.0 * reach + CAPTION_PADDING
                    || has_value && phrase_width(line, 12.5) > 2.0 * reach
            };
            let room = (2.0 * reach / CAPTION_CHAR_WIDTH) as usize;
            let find = |is_it: fn(&&Token) -> bool| line.0.iter().find(is_it).cloned();
            let value = find(|it| matches!(it, Token::Value(_)));
            let ballot = find(|it| matches!(it, Token::Ballot(..)));
            let is_repeated = std::mem::replace(&mut above, ballot.clone()) == ballot;
            if let Some(ballot) = ballot.filter(|_| is_wide(line)) {
                match (value, &line.0[..]) {
                    // A vote keeps its ballot, unless the promise above it shows that ballot, or only the ballot keeps
                    // the value from being whole.
                    (Some(Token::Value(value)), _) if !is_repeated => {
                        let beside = room.saturating_sub(columns(&ballot.to_string()) + 1);
                        let shown = fitting_value(&value, beside);
                        *line = if shown != *value && fitting_value(&value, room) == *value {
                            phrase![Token::Value(value)]
                        } else {
                            phrase![Token::Value(shown), " ", ballot]
                        };
                        continue;
                    }
                    (_, [_, .., Token::Words(_), Token::Ballot(..)]) => {
                        line.0.truncate(line.0.len() - 2)
                    }
                    (Some(value), _) => *line = phrase![value],
                    _ => {}
                }
            }
            if is_wide(line) {
                // If it is still too wide, keep only the ballot or value of an acceptor or a proposer, and drop any
                // other line. An acceptor's ring still distinguishes a promise from a vote, and its shape tells its role.
                let circle = matches!(self.options.shape, Shape::Circle(_));
                *line = if circle && !self.lines.is_empty() || has_value {
                    main_token(line)
                } else {
                    Phrase::default()
                };
            }
            if let [Token::Value(value)] = &mut line.0[..] {
                *value = fitting_value(value, room);
            }
        }
        lines.retain(|line| !line.0.is_empty());
        lines
    }

    /// Returns the background and the text of each caption line. The background hides the network links behind the
    /// text.
    fn caption(&self) -> impl Iterator<Item = (Element, Element)> {
        let (has_captions, shape) = (self.frame.has_captions(), self.options.shape);
        let is_shown = has_captions || !self.is_up && self.frame.has_names();
        let lines = is_shown.then(|| self.shown_lines());
        lines
            .into_iter()
            .flatten()
            .zip(0..)
            .map(move |(words, row)| {
                // If no line fits below the process, "down" goes beside it. The exception is an upright stage, where
                // the processes of one role form a row rather than a column, and so have neighbors at their sides.
                let at = match self.options.room {
                    0 if !self.frame.upright() => Point {
                        x: shape.half_width() + width(&words) / 2.0,
                        y: 4.0,
                    },
                    _ => Point {
                        x: 0.0,
                        y: shape.half_height() + FIRST + LINE * f64::from(row),
                    },
                };
                let plate = Area {
                    at: Point {
                        y: at.y - 13.0 + LINE / 2.0,
                        ..at
                    },
                    w: width(&words) / 2.0,
                    h: LINE / 2.0,
                };
                let words = spans(Some(self.hues), &words);
                (
                    Element::rectangle(&["plate"], plate, 0.0),
                    line("caption", at, words),
                )
            })
    }
}

/// Returns the first token of a phrase that is not plain words, such as the promised ballot or the voted value.
fn main_token(phrase: &Phrase) -> Phrase {
    let is_not_words = |part: &&Token| !matches!(part, Token::Words(_));
    match phrase.0.iter().find(is_not_words) {
        Some(token) => Phrase(vec![token.clone()]),
        None => phrase.clone(),
    }
}

/// Shortens a value to `room` columns, but not below two characters.
fn fitting_value(value: &str, room: usize) -> String {
    shorten(value, characters_in(room, value).max(2))
}

/// Estimates the width of a caption line, including its padding.
fn width(line: &Phrase) -> f64 {
    columns(&line.to_string()) as f64 * CAPTION_CHAR_WIDTH + CAPTION_PADDING
}

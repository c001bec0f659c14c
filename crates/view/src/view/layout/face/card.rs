//! Lays out a process on a card, or a learner on a diamond.
//!
//! A *card* is a box with the process's name and a *slot* for each field: a colored box with the field's name and
//! value, unrelated to the slots of a replicated log. A *variable* is a field that a user's program defines.
//!
//! Lengths are pixels from the card's center, before magnification. `w` and `h` are always half sizes, and 0.36 of a
//! font size is the distance from the middle of a text to its baseline.

use crate::base::{Phrase, Roles, Token, phrase, tp};
use crate::simulation::ProcessSpec;
use crate::view::area::Area;
use crate::view::cards::{Cards, ExtraRows, Form};
use crate::view::geometry::Point;
use crate::view::letters::{bold_width, is_wide, phrase_width, width};
use crate::view::node::{self, Field, Node};

use super::label::{LABEL_FONT_SIZE, fitting_label, label_width, shortened_label};
use super::parts::{Anchor, Badge, Face, Meter, Slot, Text, Tint};
use super::shortening::{fitting_name, fitting_value};

/// The font size of a vote's label and ballot, where the label would otherwise be left out.
const TIGHT_FONT_SIZE: f64 = 11.0;
/// The minimum gap between a slot's label and its value.
const LABEL_GAP: f64 = 3.0;
/// The half height below which two lines barely fit in a slot.
const LOW_SLOT: f64 = 12.5;
/// The width of the arrow from a proposer's own value to the value that it has adopted instead.
const ARROW_WIDTH: f64 = 15.0;

/// The positions on an acceptor's card, measured from its top left corner.
struct Plan {
    /// The x, y and radius of the circle around the name.
    badge: (f64, f64, f64),
    /// The x, y, width and height of the first slot.
    slot: (f64, f64, f64, f64),
    /// The offset from the first slot to the second.
    next: (f64, f64),
    /// The font size of values.
    font_size: f64,
}

impl Form {
    fn plan(self) -> Plan {
        let plan = |badge, slot, next, font_size| Plan {
            badge,
            slot,
            next,
            font_size,
        };
        match self {
            Form::Wide => plan(
                (37.0, 40.0, 25.0),
                (70.0, 11.0, 150.0, 27.0),
                (0.0, 31.0),
                13.0,
            ),
            Form::Compact => plan(
                (21.0, 29.0, 14.0),
                (38.0, 5.0, 114.0, 23.0),
                (0.0, 25.0),
                12.0,
            ),
            Form::Small => plan(
                (59.0, 13.0, 10.0),
                (3.0, 25.0, 112.0, 21.0),
                (0.0, 23.0),
                12.0,
            ),
            Form::Flat => plan(
                (18.0, 16.0, 13.0),
                (33.0, 4.0, 103.0, 24.0),
                (112.0, 0.0),
                12.0,
            ),
            Form::Tall => plan(
                (31.5, 13.0, 10.0),
                (2.0, 25.0, 59.0, 30.0),
                (0.0, 32.0),
                12.0,
            ),
        }
    }
}

/// Builds the `Face` of one process.
struct Writer {
    form: Form,
    /// Whether a slot has its label and its value on separate lines.
    has_tall_slots: bool,
    font_size: f64,
    face: Face,
}

/// Lays out the card of an acceptor or a proposer.
pub fn card(cards: &Cards, extra: ExtraRows, spec: &ProcessSpec, node: &Node) -> Face {
    let (mut plan, growth) = (cards.form.plan(), cards.form.growth(spec.roles, extra));
    plan.slot.2 += if cards.form == Form::Flat {
        growth / 2.0
    } else {
        growth
    };
    match cards.form {
        Form::Flat => plan.next.0 += growth / 2.0,
        Form::Small | Form::Tall => plan.badge.0 += growth / 2.0,
        Form::Wide | Form::Compact => {}
    }
    let title_growth = cards.form.title_growth(spec.roles, extra);
    plan.badge.0 += title_growth / 2.0;
    plan.slot.0 += title_growth;
    let mut writer = Writer {
        form: cards.form,
        font_size: plan.font_size,
        has_tall_slots: cards.form == Form::Tall && spec.roles.acceptor,
        face: Face::default(),
    };
    let (w, h) = cards.natural_with(spec.roles, extra);
    let more = rows(spec.roles) + usize::from(extra.of(spec.roles));
    let corner = Point { x: -w, y: -h };
    // An acceptor has two slots of its own, for its promise and its vote. Count the variables for which no slot is
    // left.
    let beyond = node
        .fields
        .iter()
        .skip(more + 2 * usize::from(spec.roles.acceptor));
    let hidden = beyond.filter(|it| it.is_variable()).count();
    let slots = match spec.roles.acceptor {
        true => writer.name_in_circle(&plan, corner, spec, node, more),
        false => writer.heading(corner, spec, node, more, hidden),
    };
    let last_slot_end = slots.last().map_or(0.0, |slot| slot.at.y + slot.h);
    if spec.roles.acceptor && hidden > 0 {
        writer.count_hidden(corner, hidden);
    }
    for (index, (field, area)) in node.fields.iter().zip(slots).enumerate() {
        // Always show the names of an acceptor's two fields and of a program's variables, even if that shortens their
        // values, because the values alone look alike.
        writer.field(
            area,
            field,
            spec.roles.acceptor && index < 2 || field.is_variable(),
        );
    }
    // The bar that shows the progress toward a quorum is centered between the last slot and the lower edge.
    let area = Area {
        at: Point {
            x: 0.0,
            y: last_slot_end.midpoint(h),
        },
        w: w - 12.0,
        h: if spec.roles.acceptor { 1.5 } else { 2.5 },
    };
    writer.face.meter = node.meter.map(|(have, need)| Meter { area, have, need });
    writer.face
}

/// Lays out the diamond of a learner, and a caption below it that extends at most `reach` pixels to either side.
pub fn diamond(cards: &Cards, spec: &ProcessSpec, node: &Node, reach: f64) -> Face {
    let mut writer = Writer {
        form: cards.form,
        font_size: 12.5,
        has_tall_slots: false,
        face: Face::default(),
    };
    let (half, _) = cards.natural(spec.roles);
    // After magnification, the font size is at least 12 pixels, which is still readable.
    let size = (half * 0.42).max(12.0 / cards.scale);
    let (size, room) = match bold_width(&spec.name, size) <= half * 1.1 {
        true => (size, half * 1.1),
        false => (12.0 / cards.scale, half * 2.5),
    };
    let name = fitting_name(&spec.name, size, room);
    let middle = |y| Point { x: 0.0, y };
    writer.text(
        middle(size * 0.36),
        Anchor::Middle,
        size,
        "who",
        phrase![name],
    );
    let filled = node
        .fields
        .iter()
        .find_map(|its| Some((&*its.name, its.texts.last()?)));
    let says = match filled {
        Some((name, text)) => {
            let mut name = fitting_label(name, reach / cards.scale) + " ";
            // The value matters more than the word before it.
            if width(&name, writer.font_size) + phrase_width(text, writer.font_size)
                > 2.0 * reach / cards.scale
                && node.has(node::Badge::Learned)
            {
                name = "✓ ".into();
            }
            let room = 2.0 * reach / cards.scale - width(&name, writer.font_size);
            phrase![
                name,
                Token::Value(fitting_value(writer.font_size, &text.to_string(), room))
            ]
        }
        None => {
            let fits =
                |text: &&Phrase| phrase_width(text, writer.font_size) <= 2.0 * reach / cards.scale;
            let activity = node.activity.iter().find(fits).or(node.activity.last());
            activity.cloned().unwrap_or(tp!("learner"))
        }
    };
    writer.text(middle(half + 15.0), Anchor::Middle, 12.5, "caption", says);
    writer.face
}

/// Returns the baseline position of a text of this font size that is vertically centered in a slot, offset by `dx`
/// and `dy`.
fn baseline(slot: Area, size: f64, dx: f64, dy: f64) -> Point {
    Point {
        x: slot.at.x + dx,
        y: slot.at.y + size * 0.36 + dy,
    }
}

/// Returns `count` slots in a column, `step` pixels apart.
fn column(first: Area, count: usize, step: f64) -> impl Iterator<Item = Area> {
    (0..count).map(move |row| Area {
        at: Point {
            y: first.at.y + step * row as f64,
            ..first.at
        },
        ..first
    })
}

/// Returns the number of rows that the proposer and learner roles add to a card.
fn rows(roles: Roles) -> usize {
    usize::from(roles.proposer) + usize::from(roles.learner)
}

impl Writer {
    fn text(&mut self, at: Point, anchor: Anchor, size: f64, kind: &'static str, says: Phrase) {
        self.face.texts.push(Text {
            at,
            anchor,
            size,
            kind,
            says,
        });
    }

    /// Adds an acceptor's name inside its circle, and returns the areas of the slots: two, and `more` additional ones.
    fn name_in_circle(
        &mut self,
        plan: &Plan,
        corner: Point,
        spec: &ProcessSpec,
        node: &Node,
        more: usize,
    ) -> Vec<Area> {
        let (x, y, radius) = plan.badge;
        let at = Point {
            x: corner.x + x,
            y: corner.y + y,
        };
        let size = (radius * 0.68).max(12.0);
        // A long name gets a small font, and replaces the circle if it still does not fit.
        let (size, room) = match bold_width(&spec.name, size) <= radius * 1.5 {
            true => (size, radius * 1.5),
            false => (12.0, 2.0 * x - 2.0),
        };
        let name = fitting_name(&spec.name, size, room);
        let (promise, vote) = node.emblem.unwrap_or((Tint::Nobody, Tint::Nobody));
        self.face.badge = (bold_width(&name, size) <= 1.7 * radius).then_some(Badge {
            at,
            radius,
            promise,
            vote,
        });
        let line = Point {
            y: at.y + size * 0.36,
            ..at
        };
        self.text(line, Anchor::Middle, size, "who", phrase![name]);

        let (x, y, wide, high) = plan.slot;
        let slot = |across: f64, down: f64, wide: f64| Area {
            at: Point {
                x: corner.x + x + across + wide / 2.0,
                y: corner.y + y + down + high / 2.0,
            },
            w: wide / 2.0,
            h: high / 2.0,
        };
        // A single field is centered in the room for two.
        let is_single = more == 0 && node.fields.get(1).is_none_or(|field| field.name.is_empty());
        let first = slot(0.0, if is_single { plan.next.1 / 2.0 } else { 0.0 }, wide);
        match plan.next {
            (0.0, step) => column(first, 2 + more, step).collect(),
            // In the flat form, the first two slots share a line, and each further slot has its own.
            (step, _) => [first, slot(step, 0.0, wide - 17.0)]
                .into_iter()
                .chain(column(slot(0.0, 26.0, wide + step - 17.0), more, 26.0))
                .collect(),
        }
    }

    /// Adds the number of variables that have no slot, in a free corner of an acceptor's card.
    fn count_hidden(&mut self, corner: Point, count: usize) {
        let (x, y, anchor) = match self.form {
            Form::Wide | Form::Compact => (corner.x + 6.0, -corner.y - 6.0, Anchor::Start),
            Form::Small | Form::Tall => (-corner.x - 3.0, corner.y + 17.0, Anchor::End),
            Form::Flat => (corner.x - 2.0, corner.y + 20.0, Anchor::End),
        };
        let says = phrase![format!("+{count}")];
        self.text(Point { x, y }, anchor, LABEL_FONT_SIZE, "label", says);
    }

    /// Adds a proposer's heading: its name, and what it is doing (its *activity*) or else the number of `hidden`
    /// variables. Returns the areas of its `more` slots.
    fn heading(
        &mut self,
        corner: Point,
        spec: &ProcessSpec,
        node: &Node,
        more: usize,
        hidden: usize,
    ) -> Vec<Area> {
        // These are the heading's baseline and font size, and the top and the height of the first slot.
        let (top, size, slot, high) = match self.form {
            Form::Wide => (28.0, 18.0, 42.0, 27.0),
            _ => (19.0, 15.5, 26.0, 23.0),
        };
        let w = -corner.x;
        let room = 2.0 * w - 32.0;
        let idle = node.activity.is_empty().then(|| match hidden {
            0 => tp!("proposer"),
            count => tp!("+{count} more" | "+{count} more"),
        });
        // Reserve room for the name, but at most 70% of the line. Then take the first activity text that fits in the
        // rest.
        let needed = bold_width(&spec.name, size).min(0.7 * room).max(2.0 * size);
        let mut texts = node.activity.iter().cloned().chain(idle);
        let doing = texts.find(|doing| phrase_width(doing, 12.5) < room - needed);
        let doing = doing.unwrap_or_default();
        let name = fitting_name(&spec.name, size, room - phrase_width(&doing, 12.5));
        let line = |x, by: f64| Point {
            x,
            y: corner.y + top - by,
        };
        self.text(
            line(14.0 - w, 0.0),
            Anchor::Start,
            size,
            "who",
            phrase![name],
        );
        if !doing.0.is_empty() {
            self.text(line(w - 13.0, 1.0), Anchor::End, 12.5, "doing", doing);
        }
        let first = Area {
            at: Point {
                x: 0.0,
                y: corner.y + slot + high / 2.0,
            },
            w: w - match self.form {
                Form::Wide => 10.0,
                Form::Compact | Form::Flat => 7.0,
                Form::Small | Form::Tall => 4.0,
            },
            h: high / 2.0,
        };
        column(first, more, (high + 4.0).min(self.form.row())).collect()
    }

    /// Adds a field in a slot. Its name is left out if it does not fit, unless `requires_name` is set.
    fn field(&mut self, area: Area, field: &Field, requires_name: bool) {
        // Skip an unused row: a user's program may have fewer variables than its card has rows.
        if field.name.is_empty() {
            return;
        }
        let tint = field.tint;
        self.face.slots.push(Slot { area, tint });
        let size = self.font_size;
        let current = field.texts.last().map(ToString::to_string);
        let changed = field.displaced.as_ref().zip(current);
        let padding = match self.form {
            Form::Wide => 7.0,
            Form::Small => 2.0,
            _ => 3.0,
        };
        let reach = area.w - padding;
        let needs_two_lines = changed.as_ref().is_some_and(|(old, new)| {
            let (old, new) = (bold_width(old, size), ARROW_WIDTH + bold_width(new, size));
            // In one line, the old value gives way to a new one that needs at most half of it.
            old + new > 2.0 * reach && new > reach && old.max(new) <= 2.0 * reach
        });
        if self.is_long_vote(reach, field) {
            self.stacked_vote(area, field);
        } else if self.has_tall_slots || needs_two_lines {
            self.two_lines(area, field, changed);
        } else if let Some((old, new)) = changed {
            self.replaced_value(area, reach, old, &new);
        } else {
            self.name_and_value(area, reach, field, requires_name);
        }
    }

    /// Returns the room for a line that has a slot to itself. It exceeds the slot, because widths are overestimated and
    /// the card is wider still.
    fn line_width(&self, slot: Area) -> f64 {
        2.0 * slot.w + if self.has_tall_slots { 5.0 } else { 2.0 }
    }

    /// Returns whether a field is a vote that gets two lines. In tall slots, all votes do, so that they look alike.
    fn is_long_vote(&self, reach: f64, field: &Field) -> bool {
        let room = 2.0 * reach - label_width(&field.name) - LABEL_GAP;
        let is_long = |text: &Phrase| {
            matches!(text.0[..], [Token::Value(_), _, Token::Ballot(..)])
                && (self.has_tall_slots || phrase_width(text, self.font_size) > room)
        };
        field.texts.last().is_some_and(is_long)
    }

    /// Fills a slot with a vote in two lines: the field's name with the ballot, and below it the value. Only the value
    /// is ever cut off, and the name gives way to a long ballot.
    fn stacked_vote(&mut self, area: Area, field: &Field) {
        let room = self.line_width(area) + 2.0;
        let ballots = field.texts.iter().map(|text| Phrase(text.0[2..].into()));
        let name = |ballot| phrase![field.name.to_string(), " "].and(ballot);
        let mut above = Phrase::default();
        for text in ballots.clone().map(name).chain(ballots) {
            above = text;
            if phrase_width(&above, TIGHT_FONT_SIZE) <= room {
                break;
            }
        }
        // Rather than leave out the name, put the ballot beside the value.
        let fits = |text: &Phrase| phrase_width(text, self.font_size) <= self.line_width(area);
        if above.0.len() == 1 && area.h >= LOW_SLOT && field.texts.iter().any(fits) {
            return self.two_lines(area, field, None);
        }
        let value = Phrase(field.texts[0].0[..1].into()).to_string();
        // Wide characters are also too tall for two lines in a low slot, so there the name gives way.
        if area.h < LOW_SLOT && format!("{above}{value}").contains(is_wide) {
            let ballot = field
                .texts
                .last()
                .map(|text| Phrase(text.0[1..].into()))
                .unwrap_or_default();
            let value = fitting_value(
                self.font_size,
                &value,
                room - 6.0 - phrase_width(&ballot, self.font_size),
            );
            let (at, line) = (
                baseline(area, self.font_size, 0.0, 0.0),
                phrase![Token::Value(value)].and(ballot),
            );
            return self.text(at, Anchor::Middle, self.font_size, "says", line);
        }
        let below = phrase![Token::Value(fitting_value(
            self.font_size,
            &value,
            room - 2.0
        ))];
        let is_tight = phrase_width(&above, LABEL_FONT_SIZE) > room;
        let size = if is_tight {
            TIGHT_FONT_SIZE
        } else {
            LABEL_FONT_SIZE
        };
        self.stack(area, ("label", size), above, below);
    }

    /// Fills a slot with two lines: the field's name or its replaced value, and below it the current value.
    fn two_lines(&mut self, area: Area, field: &Field, changed: Option<(&String, String)>) {
        let room = self.line_width(area);
        let (kind, above, below) = match changed {
            Some((old, new)) => {
                let new = Token::Value(fitting_value(self.font_size, &new, room - ARROW_WIDTH));
                (
                    "old",
                    phrase![Token::Value(fitting_value(self.font_size, old, room))],
                    phrase!["→", new],
                )
            }
            None => (
                "label",
                phrase![fitting_label(&field.name, room)],
                self.value(field, room),
            ),
        };
        self.stack(area, (kind, LABEL_FONT_SIZE), above, below);
    }

    /// Centers two lines in a slot. The upper one has the CSS class `kind` and the font size `upper`.
    fn stack(
        &mut self,
        area: Area,
        (kind, upper): (&'static str, f64),
        above: Phrase,
        below: Phrase,
    ) {
        let size = self.font_size.min(LABEL_FONT_SIZE);
        let apart = if self.has_tall_slots { 7.0 } else { 6.1 };
        let line = |dy| baseline(area, size, 0.0, dy);
        self.text(line(-apart), Anchor::Middle, upper, kind, above);
        self.text(line(apart), Anchor::Middle, size, "says", below);
    }

    /// Fills a slot with "old → new", extending `reach` to either side of its center.
    fn replaced_value(&mut self, area: Area, reach: f64, old: &str, new: &str) {
        let size = self.font_size;
        let line = |x| baseline(area, size, x, 0.0);
        // Each value gets half of the width, plus whatever the other does not use.
        let room = 2.0 * reach - ARROW_WIDTH;
        let wide = |text: &str| bold_width(text, size);
        let new = fitting_value(self.font_size, new, (room / 2.0).max(room - wide(old)));
        let old = fitting_value(self.font_size, old, room - wide(&new));
        let middle = line((wide(&old) - wide(&new)) / 2.0);
        self.text(
            line(-reach),
            Anchor::Start,
            size,
            "old",
            phrase![Token::Value(old)],
        );
        self.text(middle, Anchor::Middle, size, "label", phrase!["→"]);
        self.text(
            line(reach),
            Anchor::End,
            size,
            "says",
            phrase![Token::Value(new)],
        );
    }

    /// Fills a slot with the field's name on the left and its value on the right, each `reach` from its center.
    fn name_and_value(&mut self, area: Area, reach: f64, field: &Field, requires_name: bool) {
        let size = self.font_size;
        let line = |x| baseline(area, size, x, 0.0);
        // Shorten a long name enough to leave room for a few letters of the value.
        let mut name = fitting_label(&field.name, 2.0 * reach - 48.0);
        // A truncated ballot would look like another ballot, and a truncated `null` would be unreadable, so shorten the
        // name instead.
        if let Some(text @ Phrase(tokens)) = field.texts.last()
            && field.is_variable()
            && (matches!(tokens[..], [Token::Ballot(..)])
                || text.to_string().chars().count() <= "false".len())
        {
            name = shortened_label(
                &field.name,
                4,
                2.0 * reach - LABEL_GAP - phrase_width(text, size),
            );
        }
        let label = width(&name, LABEL_FONT_SIZE) + LABEL_GAP;
        let says = self.value(field, 2.0 * reach - if requires_name { label } else { 0.0 });
        if requires_name || label + phrase_width(&says, size) <= 2.0 * reach {
            self.text(
                line(-reach),
                Anchor::Start,
                LABEL_FONT_SIZE,
                "label",
                phrase![name],
            );
        }
        self.text(line(reach), Anchor::End, size, "says", says);
    }

    /// Returns the first of a field's alternative texts that fits, or else the last one, shortened.
    fn value(&self, field: &Field, room: f64) -> Phrase {
        let Some(shortest) = field.texts.last() else {
            return phrase!["–"];
        };
        let mut texts = field.texts.iter();
        let fits = texts.find(|text| phrase_width(text, self.font_size) <= room);
        fits.cloned().unwrap_or_else(|| {
            phrase![Token::Value(fitting_value(
                self.font_size,
                &shortest.to_string(),
                room
            ))]
        })
    }
}

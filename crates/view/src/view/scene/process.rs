//! Draws one process: as a *card* (a box that lists its state), as a server or client in the *ring* of a Multi-Paxos
//! cluster, or as a small shape in a *crowd*, where cards do not fit.
//!
//! `w` and `h` are half sizes.

use crate::base::i18n::translate;
use crate::base::{Phrase, shorten_name, t};
use crate::view::area::Area;
use crate::view::cards::Cards;
use crate::view::element::{Element, ORIGIN, class_if};
use crate::view::face::card::{card, diamond};
use crate::view::face::parts::Face;
use crate::view::face::round::{CROWN, TIMER_GAP, server_or_client};
use crate::view::geometry::{Point, Shape};
use crate::view::hues::CLASSES;
use crate::view::node::Badge;

use super::crowd::Figure;
use super::text;

/// Draws the process as a button. Returns that drawing, and separately the text that is painted over messages, which is
/// only text that has no card behind it.
///
/// A card's text is a sibling of the button instead of a child, because the button's accessible name already has that
/// content.
#[inline(never)]
pub fn draw(figure: &Figure) -> [Element; 2] {
    let Figure {
        spec,
        node,
        options,
        ..
    } = figure;
    let state = if figure.is_up { "up" } else { "down" };
    let cards = figure.frame.cards();
    let is_server = figure.frame.has_ring();
    let conditions = [
        class_if(is_server, "server"),
        node.role.unwrap_or(state),
        class_if(options.is_selected, "selected"),
        class_if(options.is_dim, "dim"),
        class_if(options.is_remote, "stranger"),
        class_if(node.has(Badge::Learned), "learned"),
        class_if(node.has(Badge::Leader), "leads"),
        class_if(node.has(Badge::Stale), "stale"),
        class_if(cards.is_some(), "detailed"),
    ];
    let group = |class: &str| Element::new("g", &[&[class], &conditions[..]].concat());
    let (face, scale) = match cards {
        Some(cards) => (Some(card_face(figure, cards)), cards.scale),
        None => (
            is_server.then(|| server_or_client(node, &spec.name, options.shape)),
            1.0,
        ),
    };
    let button = button(group("process"), figure, face.as_ref(), state);
    let words = |class, lines| {
        group(class)
            .set("aria-hidden", "true")
            .placed(options.at, scale)
            .with_all(lines)
    };
    let Some(face) = face else {
        let (shapes, lines) = figure.draw();
        return [button.with(shapes), words("words bare", lines)];
    };
    let owns = cards.is_some() && spec.roles.proposer && !spec.roles.acceptor;
    let outline = [
        "outline",
        class_if(matches!(options.shape, Shape::Diamond(_)), "lone"),
        class_if(owns, "owner"),
        class_if(owns, CLASSES[figure.hues.of(figure.id)]),
    ];
    let [shapes, lines] = text::face(figure.hues, figure.id, &face, owns);
    let crown = node.has(Badge::Leader).then(|| {
        let y = -options.shape.half_height() - TIMER_GAP;
        Element::path(&["crown"], CROWN).placed(Point { x: 0.0, y }, 1.0)
    });
    let button = button
        .with(Element::shape(&outline, options.shape))
        .with(
            Element::new("g", &[])
                .placed(ORIGIN, scale)
                .with_all(shapes),
        )
        .with_all(crown);
    let down = cards
        .filter(|_| !figure.is_up)
        .map(|it| down_label(it, options.at, options.shape));
    let words = words("words", lines);
    match is_server {
        true => [button, words],
        false => [
            Element::default().with(button).with(words).with_all(down),
            Element::default(),
        ],
    }
}

/// Makes a group the button of a process: adds its attributes, its tooltip and its focus ring.
fn button(group: Element, figure: &Figure, face: Option<&Face>, state: &str) -> Element {
    let (spec, node, options) = (figure.spec, &figure.node, &figure.options);
    // The `title` is a tooltip, because the name on the card may be shortened.
    let mut button = group
        .set("role", "button")
        .set("tabindex", "0")
        .set(
            "aria-label",
            face.map_or_else(|| figure.label(), |it| label(figure, it)),
        )
        .set("aria-pressed", options.is_selected.to_string())
        .set("data-process", &*spec.name)
        .set(
            "data-roles",
            spec.roles.names().collect::<Vec<_>>().join(" "),
        )
        .set("data-state", state)
        .set("transform", format!("translate({})", options.at))
        .with(
            Element::new("title", &[])
                .with(Element::text(shorten_name(&spec.name, 40)))
                .page_only(),
        )
        .with(halo(figure));
    button
        .attributes
        .extend(node.role.map(|role| ("data-role", role.into())));
    button
}

/// Draws the word "down" on the card of a crashed process, whose darker color alone is hard to see in the dark theme.
fn down_label(cards: Cards, at: Point, shape: Shape) -> Element {
    let Area { at, w, h } = cards.down_label((at, shape));
    let plate = Area {
        at: ORIGIN,
        w: w / cards.scale,
        h: h / cards.scale,
    };
    Element::new("g", &["down-label"])
        .set("aria-hidden", "true")
        .placed(at, cards.scale)
        .with(Element::rectangle(&[], plate, plate.h))
        .with(text::line(
            "",
            Point { x: 0.0, y: 4.0 },
            Element::text(t!("down")),
        ))
}

/// Lays out the content of a card. Only a learner has a caption, and is drawn as a diamond.
fn card_face(figure: &Figure, cards: Cards) -> Face {
    match figure
        .frame
        .caption((figure.options.at, figure.options.shape))
    {
        Some(line) => diamond(&cards, figure.spec, &figure.node, line.w),
        None => card(&cards, figure.frame.extra_rows(), figure.spec, &figure.node),
    }
}

/// Draws the ring that shows focus and selection, and makes small shapes easier to touch.
fn halo(figure: &Figure) -> Element {
    let shape = match figure.options.shape {
        Shape::Circle(r) if figure.frame.has_ring() => Shape::Circle(r + TIMER_GAP + 4.0),
        Shape::Circle(r) => Shape::Circle(r + 7.0),
        Shape::Box(w, h) => Shape::Box(w + 7.0, h + 7.0),
        // Moving a diamond's sides out by 7 pixels moves its corners by 7 × √2.
        Shape::Diamond(half) => Shape::Diamond(half + 9.8),
    };
    Element::shape(&["halo"], shape).page_only()
}

/// Returns the accessible name, which begins with the visible name.
fn label(figure: &Figure, face: &Face) -> String {
    let Figure { spec, node, .. } = figure;
    let name = face.texts.iter().find(|text| text.kind == "who");
    let mut parts = Vec::from_iter(name.map(|text| text.says.to_string()));
    let first = |texts: &[Phrase]| texts.first().map(ToString::to_string);
    if figure.frame.has_ring() {
        parts.push(spec.shown());
        parts.extend(first(&node.activity));
        parts.extend(node.fields.iter().filter_map(|field| first(&field.texts)));
    } else {
        parts.extend(spec.roles.names().map(|role| translate(role).to_owned()));
        parts.extend(first(&node.activity).filter(|_| spec.roles.proposer));
        parts.extend(figure.lines.iter().map(ToString::to_string));
        parts.push(spec.shown());
    }
    let is_new = |(index, part): &(usize, &String)| !parts[..*index].contains(part);
    let new = parts.iter().enumerate().filter(is_new);
    new.map(|(_, part)| &**part).collect::<Vec<_>>().join(", ")
}

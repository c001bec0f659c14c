//! Draws one process: as a *card* (a box that lists its state), as a small shape in the *ring* of a Multi-Paxos
//! cluster, or as one in a *crowd*, where cards do not fit.
//!
//! `w` and `h` are half sizes.

use crate::base::i18n::translate;
use crate::base::{Phrase, shorten_name, t};
use crate::view::area::Area;
use crate::view::cards::Cards;
use crate::view::element::{Element, ORIGIN, class_if};
use crate::view::face::card::{card, diamond};
use crate::view::face::parts::{Face, Tint};
use crate::view::face::round::{CROWN, TIMER_GAP, server_or_client};
use crate::view::face::server::ServerCard;
use crate::view::geometry::{Point, Shape};
use crate::view::node::Badge;

use super::crowd::Figure;
use super::text;

/// Draws the process as a button. Returns that drawing, and separately the text that is painted over messages, which is
/// the sign "down" and text that has no card behind it.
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
    let is_server = figure.frame.has_ring();
    let server_card = figure.frame.server_card().filter(|_| !spec.roles.client);
    let scale = figure.frame.cards().map(|cards| cards.scale);
    let scale = scale.or(server_card.map(|card| card.scale));
    let has_card = scale.is_some();
    let scale = scale.unwrap_or(1.0);
    let conditions = [
        class_if(is_server, "server"),
        node.role.unwrap_or(state),
        class_if(options.is_selected, "selected"),
        class_if(options.is_dim, "dim"),
        class_if(options.is_remote, "stranger"),
        class_if(node.has(Badge::Learned), "learned"),
        class_if(node.has(Badge::Leader), "leads"),
        class_if(node.has(Badge::Stale), "stale"),
        class_if(has_card, "detailed"),
    ];
    let group = |class: &str| Element::new("g", &[&[class], &conditions[..]].concat());
    let face = match (figure.frame.cards(), server_card) {
        (Some(cards), _) => Some(card_face(figure, cards)),
        (_, Some(card)) => Some(card.face(node, &spec.name, figure.is_up, options.lease)),
        _ => is_server.then(|| server_or_client(node, &spec.name, options.shape)),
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
    let is_proposer = !is_server && spec.roles.proposer && !spec.roles.acceptor;
    let [shapes, lines] = text::face(figure.hues, figure.id, &face, is_proposer);
    let content = Element::new("g", &[]).placed(ORIGIN, scale);
    let button = button.with(outline(figure, is_proposer, has_card)).with(
        content
            .with_all(shapes)
            .with_all(crown(figure, server_card)),
    );
    let words = words("words", lines);
    if !has_card {
        return [button, words];
    }
    let down = figure.frame.down_label((options.at, options.shape));
    let down = down
        .filter(|_| !figure.is_up)
        .map(|area| down_label(area, scale));
    [
        Element::default().with(button).with(words),
        Element::default().with_all(down),
    ]
}

/// Draws the border of a process. That of a proposer, or of a leader's card, has the color of its ballots.
fn outline(figure: &Figure, is_proposer: bool, has_card: bool) -> Element {
    let color = match figure.node.emblem {
        _ if is_proposer => Some(Tint::Own),
        Some((ballot, _)) if has_card && figure.node.has(Badge::Leader) => Some(ballot),
        _ => None,
    };
    let classes = [
        "outline",
        class_if(matches!(figure.options.shape, Shape::Diamond(_)), "lone"),
        class_if(color.is_some(), "owner"),
        color.map_or("", |color| text::tint(figure.hues, figure.id, color)),
    ];
    Element::shape(&classes, figure.options.shape)
}

/// Draws the crown of a leader, above its name.
fn crown(figure: &Figure, card: Option<ServerCard>) -> Option<Element> {
    let top = -figure.options.shape.half_height();
    let at = match card {
        Some(card) => Point {
            x: card.name_center().x + 3.0,
            y: top / card.scale - 0.5,
        },
        None => Point {
            x: 0.0,
            y: top - 2.0,
        },
    };
    let draw = || Element::path(&["crown"], CROWN).placed(at, 0.85);
    figure.node.has(Badge::Leader).then(draw)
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
fn down_label(Area { at, w, h }: Area, scale: f64) -> Element {
    let plate = Area {
        at: ORIGIN,
        w: w / scale,
        h: h / scale,
    };
    Element::new("g", &["down-label"])
        .set("aria-hidden", "true")
        .placed(at, scale)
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
        // Tall cards stand close together.
        Shape::Box(w, h) if h > w => Shape::Box(w + 4.0, h + 4.0),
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

//! The card of a process: what it holds, drawn as [`face`](crate::view::face) lays it out.

use yew::prelude::*;

use crate::app::look::Look;
use crate::base::ProcessId;
use crate::view::area::Area;
use crate::view::cards::Cards;
use crate::view::face::{Anchor, Badge, Face, Meter, Slot, Text, Tint};
use crate::view::geometry::{Point, px};

/// With more than this a quorum is one bar, and not one for each member.
const PIPS: u16 = 7;

/// The kind of the text that is the name of a process.
const NAME: &str = "who";

/// Draws the cards of one stage.
pub(super) struct Drawer<'a, 'b> {
    pub(super) look: &'a Look<'b>,
    pub(super) cards: Cards,
    pub(super) id: ProcessId,
}

impl Drawer<'_, '_> {
    /// What is on a card but its words.
    pub(super) fn face(&self, face: &Face) -> Html {
        let name = face.texts.iter().filter(|text| text.kind == NAME);
        html! {
            <g transform={self.scale()}>
                { for face.badge.map(|badge| self.badge(badge)) }
                { for face.slots.iter().map(|slot| self.slot(slot)) }
                { for face.meter.map(|meter| self.meter(meter)) }
                { for name.map(|text| self.text(text)) }
            </g>
        }
    }

    /// Its words. They stand beside the process, whose label says all of it in sentences: who speaks to a
    /// browser can use any word that is written in a button.
    pub(super) fn words(&self, face: &Face, at: Point, conditions: Classes) -> Html {
        let words = face.texts.iter().filter(|text| text.kind != NAME);
        html! {
            <g class={classes!("words", conditions)} aria-hidden="true" transform={format!("translate({at}) {}", self.scale())}>
                { for words.map(|text| self.text(text)) }
            </g>
        }
    }

    fn scale(&self) -> String {
        format!("scale({})", px(self.cards.scale))
    }

    fn hue(&self, tint: Tint) -> &'static str {
        match tint {
            Tint::Nobody => "none",
            Tint::Ballot(ballot) => self.look.hue(ballot),
            Tint::Vote(vote) => self.look.hue_of_vote(vote),
            Tint::Own => self.look.hue_of(self.id),
            Tint::Learned => "known",
            Tint::GivesWay => "gives-way",
        }
    }

    fn badge(&self, badge: Badge) -> Html {
        let Badge {
            at,
            radius,
            promise,
            vote,
        } = badge;
        let circle = |kind: &'static str, tint, radius: f64| {
            html! { <circle class={classes!(kind, self.hue(tint))} cx={px(at.x)} cy={px(at.y)} r={px(radius)} /> }
        };
        html! { <>{ circle("ring", promise, radius) }{ circle("vote", vote, radius * 0.68) }</> }
    }

    fn slot(&self, slot: &Slot) -> Html {
        rectangle(classes!("slot", self.hue(slot.tint)), &slot.area, 7.0)
    }

    /// A piece of the bar for each member that the quorum takes.
    fn meter(&self, meter: Meter) -> Html {
        const GAP: f64 = 4.0;
        let Meter { area, have, need } = meter;
        let pips = if need > PIPS { 1 } else { need.max(1) };
        let each = (2.0 * area.w + GAP) / f64::from(pips) - GAP;
        let pip = |index: u16| {
            let left = area.at.x - area.w + (each + GAP) * f64::from(index);
            let full = match need > PIPS {
                true => each * f64::from(have.min(need)) / f64::from(need),
                false => each * f64::from(u8::from(index < have)),
            };
            let part = |wide: f64| Area {
                at: Point {
                    x: left + wide / 2.0,
                    ..area.at
                },
                w: wide / 2.0,
                h: area.h,
            };
            html! {
                <>
                    { rectangle(classes!("track"), &part(each), area.h) }
                    if full > 0.0 { { rectangle(classes!("full"), &part(full), area.h) } }
                </>
            }
        };
        html! { <g class={classes!("meter", self.look.hue_of(self.id))}>{ for (0..pips).map(pip) }</g> }
    }

    fn text(&self, text: &Text) -> Html {
        let anchor = match text.anchor {
            Anchor::Start => "start",
            Anchor::Middle => "middle",
            Anchor::End => "end",
        };
        html! {
            <>
                <text class={text.kind} x={px(text.at.x)} y={px(text.at.y)} text-anchor={anchor} font-size={px(text.size)}>
                    { self.look.spans(&text.says) }
                </text>
                // Without it, the words would run together where the text of the drawing is read as
                // one.
                { " " }
            </>
        }
    }
}

fn rectangle(class: Classes, area: &Area, radius: f64) -> Html {
    html! {
        <rect {class} x={px(area.at.x - area.w)} y={px(area.at.y - area.h)}
            width={px(2.0 * area.w)} height={px(2.0 * area.h)} rx={px(radius)} />
    }
}

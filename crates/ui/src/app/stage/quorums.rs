//! The quorums that form, and where two of them meet.

use yew::prelude::*;

use crate::app::look::Look;
use crate::view::geometry::px;
use crate::view::outlines::{Outline, OutlineKind, Tag};
use crate::view::partial_quorums::PartialQuorum;

/// The outlines, with both colours where two of them meet, and the crack between two chosen values.
pub(super) fn draw_outlines(
    look: &Look,
    all: &[PartialQuorum],
    outlines: &[Outline],
    crack: Option<String>,
) -> Html {
    let hue = |outline: &Outline| look.quorum(&all[outline.quorum]).0;
    let draw = |outline: &Outline| {
        let kind = match outline.kind {
            OutlineKind::Forming => "forming",
            OutlineKind::Chosen => "chosen",
            OutlineKind::Rival => "rival",
        };
        html! { <path class={classes!(hue(outline), kind)} d={outline.path.clone()} /> }
    };
    let pairs = outlines.iter().enumerate().flat_map(|(index, outline)| {
        let before = outlines[..index].iter().enumerate();
        let before = before.filter(|(_, first)| all[first.quorum].meets(&all[outline.quorum]));
        before.map(move |(other, first)| (format!("meet-{other}-{index}"), first, outline))
    });
    // No path says where two others overlap, but one can be shown through the other.
    let meet = |(id, one, other): (String, &Outline, &Outline)| {
        html! {
            <>
                <clipPath id={id.clone()}><path d={one.path.clone()} /></clipPath>
                <path class="meet" fill="url(#hatch)" clip-path={format!("url(#{id})")} d={other.path.clone()} />
            </>
        }
    };
    html! {
        <>
            { for outlines.iter().map(draw) }
            if outlines.len() > 1 {
                <pattern id="hatch" width="14" height="14" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <rect class="one" width="7" height="14" />
                    <rect class="other" x="7" width="7" height="14" />
                </pattern>
                { for pairs.map(meet) }
            }
            if let Some(d) = crack {
                <path class="crack" {d} />
            }
        </>
    }
}

/// What is written at them.
pub(super) fn draw_tags(look: &Look, all: &[PartialQuorum], tags: &[Tag]) -> Html {
    let draw = |tag: &Tag| {
        let area = &tag.area;
        let (x, y) = (area.at.x - area.w, area.at.y - area.h);
        html! {
            <g class={classes!("tag", look.quorum(&all[tag.quorum]).0)}>
                <rect class="plate" x={px(x)} y={px(y)} width={px(2.0 * area.w)} height={px(2.0 * area.h)} rx="9" />
                <text x={px(area.at.x)} y={px(area.at.y + 4.0)}>{ &tag.text }</text>
            </g>
        }
    };
    tags.iter().map(draw).collect()
}

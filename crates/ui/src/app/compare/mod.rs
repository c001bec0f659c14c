//! The Compare screen: two runs side by side at the same time, with their differences highlighted and the rest dimmed.
//!
//! Each side has a *stage*, which is the picture of its cluster. The *scrubber* is the slider that seeks in time. The
//! *rails* are the space-time diagram of both runs, below the scrubber. A *pair* is two example programs that run the
//! same script side by side. An *embed* is this page inside a frame of another site, the *host page*.

mod animator;
mod header;
mod rails;
mod scrubber;

use std::rc::Rc;

use yew::prelude::*;

use crate::app::browser::identity::ByAddress;
use crate::app::browser::size::use_size;
use crate::app::embed::open_in_playground;
use crate::app::log_table::TablePlace;
use crate::app::log_table::log_stage::stage_of;
use crate::app::notices::notices;
use crate::app::panels::sheet::lower_sheet;
use crate::app::parts::PARTS;
use crate::app::playback::clock::use_clock;
use crate::app::rich_text::{with_label, with_space};
use crate::app::state::{Action, CompareAction, Comparing, Dispatch, Page, SideBySide};
use crate::base::i18n::full_stop;
use crate::base::t;
use crate::compare::{Comparison, Parting};
use crate::view::address::Controls;

use animator::Animator;
use header::header;
use scrubber::Scrubber;

/// The props of [`Compare`].
#[derive(Properties, PartialEq)]
pub struct CompareProps {
    pub page: Page,
    pub side_by_side: ByAddress<SideBySide>,
    pub dispatch: Dispatch,
}

/// The Compare screen: both stages, one scrubber, and a diagram of where the runs diverge.
#[component]
pub fn Compare(props: &CompareProps) -> Html {
    let (page, side_by_side, dispatch) = (&props.page, &props.side_by_side.0, &props.dispatch);
    let embed = page.embed;
    let animator = use_memo((), |()| Animator::default());
    let stages = [use_node_ref(), use_node_ref()];
    let area = use_node_ref();
    let size = use_size(&area);
    use_clock(Some(page), dispatch, None, {
        let animator = animator.clone();
        Rc::new(move |instant| animator.animate(instant))
    });
    // Show the scrubber without the diagram in a small embed, and for a pair, whose runs have no events in common.
    let alone = embed.is_some_and(|controls| controls != Controls::Full)
        || (PARTS.pair.pair_title)(page).is_some();
    let lanes = scrubber::lanes(&side_by_side.comparison, size);
    let has_lanes = lanes.is_some();
    let rails = scrubber::rails(
        &side_by_side.comparison,
        size.width,
        lanes.unwrap_or([1; 2]),
    );
    // The diagram does not depend on the displayed time, so memoize it.
    let comparison = ByAddress(side_by_side.comparison.clone());
    let drawing = use_memo((comparison.clone(), rails.clone(), alone), |_| {
        (!alone).then(|| rails::draw(&comparison.0, &rails, has_lanes))
    });
    // Memoize the header too, which would otherwise list all rules again at each event.
    let header = use_memo((comparison, page.dialog), |_| match embed {
        None => header(page, side_by_side, dispatch),
        Some(_) => Html::default(),
    });
    let (moved, layout) = (animator.clone(), rails.clone());
    let instant = side_by_side.instant.clone();
    use_effect(move || {
        moved.rails.replace(Some(layout));
        moved.point(instant.get());
    });
    let scrubber = Scrubber {
        page,
        side_by_side,
        animator: &animator,
        dispatch,
        area,
        has_lanes,
    };
    let class = screen_class(embed);
    let shown = embed != Some(Controls::None);
    html! {
        <>
            { (*header).clone() }
            <main {class}>
                if embed.is_some() { <h1 class="unseen">{ page.scenario().shown_title() }</h1> }
                if shown { { notices(page, dispatch) } }
                <div class="pair">{ for halves(props, &animator, &stages) }</div>
                if shown {
                    { scrubber.draw(&rails, Option::as_ref(&drawing)) }
                    { (PARTS.pair.pair_tools)(page, side_by_side, dispatch).unwrap_or_else(|| divergence(&side_by_side.comparison)) }
                    if embed.is_some() { { open_in_playground(&(PARTS.sharing.playground_url)(page)) } }
                }
            </main>
        </>
    }
}

/// Returns the CSS classes of the screen, which is smaller in an embed.
fn screen_class(embed: Option<Controls>) -> &'static str {
    match embed {
        None => "beside",
        Some(Controls::None) => "beside figure none",
        Some(_) => "beside figure",
    }
}

/// Draws both stages, each with its name and outcome.
fn halves(props: &CompareProps, animator: &Animator, stages: &[NodeRef; 2]) -> Vec<Html> {
    let (side_by_side, dispatch) = (&props.side_by_side.0, &props.dispatch);
    let standings = side_by_side.standings();
    // “Open this one” chooses between branches of the user's run. Do not offer it for two versions of a program's code,
    // which share one branch, or for a pair, which is not the user's run.
    let is_about_code = Page::compares_versions(&side_by_side.comparison)
        || (PARTS.pair.pair_title)(&props.page).is_some();
    let half = |(index, standing): (usize, &crate::compare::Standing)| {
        let side = &side_by_side.comparison.sides[index];
        let dispatch_keep = dispatch.clone();
        let keep = move |_| {
            dispatch_keep.dispatch(Action::Compare(CompareAction::Keep(index)));
            lower_sheet(&dispatch_keep);
        };
        let painter = ByAddress(animator.painters[index].clone());
        let ending = html! { <p class={classes!("ending", standing.chosen.then_some("chosen"))}>{ &standing.says }</p> };
        html! {
            <section key={index} class={classes!("half", standing.wrong.then_some("wrong"))} aria-label={side.name.clone()}>
                <header role="none">
                    <h2><b>{ &side.name }</b>if !side.title.is_empty() { <span>{ with_label("", &side.title) }</span> }</h2>
                    if props.page.embed.is_none() && !is_about_code {
                        <button type="button" onclick={keep} aria-label={t!("Open this one: {name}", name = side.name)}
                            title={t!("Leave Compare and continue with this run")}>{ t!("Open this one") }</button>
                    }
                </header>
                // The stage is read-only here, so its controls are inert.
                <div class="seen" inert={true}>
                    { stage_of(&side_by_side.pages[index], &painter, dispatch, &stages[index], TablePlace::Behind) }
                </div>
                { (PARTS.pair.pair_caption)(&props.page, side_by_side, index).unwrap_or(ending) }
            </section>
        }
    };
    standings.iter().enumerate().map(half).collect()
}

/// Describes where the runs diverge.
fn divergence(comparison: &Comparison) -> Html {
    let Some(Parting {
        at, says, event, ..
    }) = &comparison.parting
    else {
        return html! { <p class="parted"><b>{ t!("Both runs are the same.") }</b></p> };
    };
    let says = comparison.sides.iter().zip(says).map(|(side, says)| {
        // A later event may well happen in both runs.
        let says = match side.run.recorded().get(*event) {
            Some(next) if next.at > *at => t!("nothing else happens at that moment"),
            _ => says.as_deref().unwrap_or(t!("nothing more happens")),
        };
        html! { <span><b>{ with_label(&side.name, "") }</b>{ full_stop(&says) }</span> }
    });
    html! { <p class="parted"><b>{ with_space(&t!("The runs diverge at {time}.", time = comparison.moment(*at))) }</b>{ for says }</p> }
}

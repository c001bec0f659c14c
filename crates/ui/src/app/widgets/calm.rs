//! Keeps controls from rendering again for each event of playback.

use yew::prelude::*;

use crate::app::browser::throttle::use_throttled;
use crate::app::state::{CalmRevision, Dispatch, Mode, Page};

/// How long a part beside the picture may lag behind it without the reader noticing, in milliseconds.
const MAX_LAG: f64 = 100.0;
/// The same in a crowd of messages, in which the reader follows no single one.
const MAX_LAG_IN_CROWD: f64 = 500.0;

/// Draws a part of the page that changes only when the user acts.
pub fn calm(
    page: &Page,
    dispatch: &Dispatch,
    draw: impl Fn(&Page, &Dispatch) -> Html + 'static,
) -> Html {
    calm_if(true, page, dispatch, draw)
}

/// Like [`calm`], but follows playback unless `is_calm`. The part keeps its state when that changes.
pub fn calm_if(
    is_calm: bool,
    page: &Page,
    dispatch: &Dispatch,
    draw: impl Fn(&Page, &Dispatch) -> Html + 'static,
) -> Html {
    let revision = is_calm.then(|| page.calm_revision());
    let (page, dispatch) = (page.clone(), dispatch.clone());
    html! { <Calm {revision} draw={Callback::from(move |()| draw(&page, &dispatch))} /> }
}

/// Draws a part that follows playback, but renders only once for a burst of events.
pub fn throttled(
    page: &Page,
    dispatch: &Dispatch,
    draw: impl Fn(&Page, &Dispatch) -> Html + 'static,
) -> Html {
    let (drawn, dispatch) = (page.clone(), dispatch.clone());
    html! { <Throttled page={page.clone()} draw={Callback::from(move |()| draw(&drawn, &dispatch))} /> }
}

#[derive(Properties, PartialEq)]
struct ThrottledProps {
    page: Page,
    draw: Callback<(), Html>,
}

#[component]
fn Throttled(ThrottledProps { page, draw }: &ThrottledProps) -> Html {
    let lag = if page.is_crowded() {
        MAX_LAG_IN_CROWD
    } else {
        MAX_LAG
    };
    let edits = use_throttled(&page.playback(), lag).edits;
    let revision = (page.time.mode == Mode::Playing).then(|| page.calm_revision());
    html! { <Calm {revision} {edits} {draw} /> }
}

#[derive(Properties)]
struct CalmProps {
    revision: Option<CalmRevision>,
    #[prop_or_default]
    edits: u32,
    draw: Callback<(), Html>,
}

impl PartialEq for CalmProps {
    fn eq(&self, other: &Self) -> bool {
        self.revision.is_some() && self.revision == other.revision && self.edits == other.edits
    }
}

#[component]
fn Calm(props: &CalmProps) -> Html {
    props.draw.emit(())
}

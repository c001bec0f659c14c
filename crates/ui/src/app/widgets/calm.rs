//! Keeps controls from rendering again for each event of playback.

use yew::prelude::*;

use crate::app::state::{CalmRevision, Dispatch, Page};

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

#[derive(Properties)]
struct CalmProps {
    revision: Option<CalmRevision>,
    draw: Callback<(), Html>,
}

impl PartialEq for CalmProps {
    fn eq(&self, other: &Self) -> bool {
        self.revision.is_some() && self.revision == other.revision
    }
}

#[component]
fn Calm(props: &CalmProps) -> Html {
    props.draw.emit(())
}

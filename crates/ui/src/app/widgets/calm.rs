//! Keeps controls from rendering again for each event of playback.

use yew::prelude::*;

use crate::app::state::{CalmRevision, Dispatch, Page};

/// Draws a part of the page that changes only when the user acts.
pub fn calm(
    page: &Page,
    dispatch: &Dispatch,
    draw: impl Fn(&Page, &Dispatch) -> Html + 'static,
) -> Html {
    let (revision, page, dispatch) = (page.calm_revision(), page.clone(), dispatch.clone());
    html! { <Calm {revision} draw={Callback::from(move |()| draw(&page, &dispatch))} /> }
}

#[derive(Properties)]
struct CalmProps {
    revision: CalmRevision,
    draw: Callback<(), Html>,
}

impl PartialEq for CalmProps {
    fn eq(&self, other: &Self) -> bool {
        self.revision == other.revision
    }
}

#[component]
fn Calm(props: &CalmProps) -> Html {
    props.draw.emit(())
}

//! Markup that Yew skips while it does not change.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::browser::identity::ByAddress;

/// Shows markup, and reconciles it only when it is a different `Rc`.
pub fn cached(markup: Rc<Html>) -> Html {
    html! { <Cached markup={ByAddress(markup)} /> }
}

#[derive(Properties, PartialEq)]
struct CachedProps {
    markup: ByAddress<Html>,
}

#[component]
fn Cached(props: &CachedProps) -> Html {
    Html::clone(&props.markup.0)
}

//! Markup that is reconciled only when it is replaced.

use yew::prelude::*;

use super::identity::ByAddress;

#[derive(Properties, PartialEq)]
pub struct UnchangedProps {
    /// What is shown.
    pub shown: ByAddress<Html>,
}

/// Shows markup that its owner keeps between renderings. Yew skips it as long as it has the same address.
#[component]
pub fn Unchanged(props: &UnchangedProps) -> Html {
    Html::clone(&props.shown.0)
}

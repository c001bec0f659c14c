//! Icons, from [Lucide](https://lucide.dev).

pub use icondata_core::Icon;
use yew::prelude::*;

/// Draws an icon, such as `icondata_lu::LuPlay`. It is decoration, so its control needs a name of its own.
pub fn icon(icon: Icon) -> Html {
    let start = r#"<svg class="icon" viewBox="0 0 24 24" aria-hidden="true">"#;
    Html::from_html_unchecked([start, icon.data, "</svg>"].concat().into())
}

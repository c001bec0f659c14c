//! Sets the document's title, and prepares the page for printing.

use web_sys::Element;

use crate::app::browser::dom::find;
use crate::base::hundredths;

/// Sets the title of the browser tab.
pub fn show_title(title: &str) {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(document) = document {
        document.set_title(title);
    }
}

/// Loads the print style sheet. A script adds it, rather than the HTML, so that it does not delay the first rendering.
pub fn load_print_styles() {
    let document = web_sys::window().and_then(|window| window.document());
    let link = document
        .as_ref()
        .map(|document| document.create_element("link"));
    let head = find::<Element>("head");
    if let (Some(Ok(link)), Some(head)) = (link, head) {
        for (name, value) in [
            ("rel", "stylesheet"),
            ("media", "print"),
            ("href", "./print.css"),
        ] {
            let _ = link.set_attribute(name, value);
        }
        let _ = head.append_child(&link);
    }
}

/// Scales the pictures of the cluster and of the timeline to the paper's width if `prints` is set, and otherwise undoes
/// that.
pub fn fit_to_paper(prints: bool) {
    // Skip the cluster's picture in presentation mode, where it is already scaled.
    for picture in [":root:not([data-presents]) svg.stage", ".diagram"] {
        let Some(picture) = find::<Element>(picture) else {
            continue;
        };
        let area = picture.get_bounding_client_rect();
        let _ = match prints {
            // A drawing with a `viewBox` is scaled to the paper. Without one its right side would
            // be cut off.
            true => {
                let all = format!(
                    "0 0 {} {}",
                    hundredths(area.width()),
                    hundredths(area.height())
                );
                picture.set_attribute("viewBox", &all)
            }
            false => picture.remove_attribute("viewBox"),
        };
    }
}

//! What the document shows beside the page itself: its title, and the page on paper.

use web_sys::Element;

use crate::app::browser::dom::find;
use crate::base::hundredths;

/// The document says what is shown.
pub fn show_title(title: &str) {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(document) = document {
        document.set_title(title);
    }
}

/// The rules for paper come with the rest of the page: nobody waits for them.
pub fn know_paper() {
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

/// On paper the stage and the diagram are as wide as the paper, with all that is seen of them.
pub fn fit_paper(prints: bool) {
    // For a hall the stage is scaled already.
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

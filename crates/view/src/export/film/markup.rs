//! The back end that writes elements of a scene as SVG text.

use crate::export::names::put;
use crate::export::svg::escape;
use crate::view::element::Element;

/// The markup of an element, without what only the page needs.
pub fn markup(element: &Element) -> String {
    let mut svg = String::new();
    write(&mut svg, element);
    svg
}

fn write(svg: &mut String, element: &Element) {
    let is_empty_path = element
        .attributes
        .iter()
        .any(|(name, data)| *name == "d" && data.is_empty());
    if element.is_page_only || is_empty_path {
        return;
    }
    let mut content = escape(&element.text);
    element
        .children
        .iter()
        .for_each(|child| write(&mut content, child));
    if element.tag.is_empty() || element.tag == "g" && content.is_empty() {
        return svg.push_str(&content);
    }
    put(svg, &["<", element.tag]);
    for (name, value) in &element.attributes {
        if !["aria-", "data-", "role", "tabindex"]
            .iter()
            .any(|it| name.starts_with(it))
        {
            put(svg, &[" ", name, "=\"", &escape(value), "\""]);
        }
    }
    match content.is_empty() {
        true => svg.push_str("/>"),
        false => put(svg, &[">", &content, "</", element.tag, ">"]),
    }
}

//! Writes a tree of drawing elements as SVG text, and escapes text for XML.

use crate::export::names::{one_line, put};
use crate::view::element::Element;

/// Returns the markup of an element, without the elements and attributes that only the interactive web page needs.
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
    // An element without a tag is only its content, and an empty group is omitted.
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

/// Escapes a text for XML, and replaces the characters that XML forbids.
pub fn escape(text: &str) -> String {
    let mut safe = String::new();
    for c in one_line(text).chars() {
        match c {
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            '&' => safe.push_str("&amp;"),
            '"' => safe.push_str("&quot;"),
            _ => safe.push(c),
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escape_replaces_markup_characters() {
        assert_eq!(escape("<b a=\"1\">&'"), "&lt;b a=&quot;1&quot;&gt;&amp;'");
    }
}

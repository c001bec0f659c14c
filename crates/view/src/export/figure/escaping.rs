//! Escapes text so that a figure passes unchanged through Markdown and template engines.

use std::fmt::Write as _;

use crate::base::visible;
use crate::export::names::{one_line, put};

/// The signs that HTML, or the engines of Hugo, Jekyll, Eleventy and Vue, interpret anywhere.
const MARKUP: &str = "<>&\"{}";
/// The signs that Pandoc and MDX also interpret between tags.
const MARKDOWN: &str = "*_`[]\\~^$|@#'";

fn push_escaped(html: &mut String, sign: char) {
    match sign {
        '<' => html.push_str("&lt;"),
        '>' => html.push_str("&gt;"),
        '&' => html.push_str("&amp;"),
        _ => drop(write!(html, "&#{};", u32::from(sign))),
    }
}

/// Escapes a user's text as the content of an element.
pub fn text(text: &str) -> String {
    // First remove the bidirectional isolates (U+2068 and U+2069) that an earlier call of `visible` may have added.
    let text = one_line(&visible(&text.replace(['\u{2068}', '\u{2069}'], "")));
    let first_space = text.find(' ');
    let (mut html, mut previous) = (String::new(), ' ');
    for (index, sign) in text.char_indices() {
        // Pandoc turns `--` into a dash and `...` into an ellipsis, and starts a list at `1.`, `a)` or `+`.
        let is_list_mark = first_space == Some(index + 1) && ".)-+:".contains(sign);
        let is_repeated = sign == previous && "-.".contains(sign);
        if MARKUP.contains(sign) || MARKDOWN.contains(sign) || is_list_mark || is_repeated {
            push_escaped(&mut html, sign);
        } else {
            html.push(sign);
        }
        previous = sign;
    }
    html
}

/// Appends a space and an attribute.
#[inline(never)]
pub fn attribute(tag: &mut String, name: &str, value: &str) {
    put(tag, &[" ", name, "=\""]);
    for sign in value.chars() {
        if MARKUP.contains(sign) || sign.is_control() {
            push_escaped(tag, sign);
        } else {
            tag.push(sign);
        }
    }
    tag.push('"');
}

/// Quotes the attributes in our own markup with apostrophes, which neither JSON, HTML nor a URL has to escape.
pub fn with_apostrophes(markup: &str) -> String {
    markup.replace('\'', "&#39;").replace('"', "'")
}

/// Returns the URL that contains an SVG file. It compresses much better than Base64.
pub fn data_url(svg: &str) -> String {
    let mut url = String::from("data:image/svg+xml,");
    for byte in with_apostrophes(svg).bytes() {
        if byte.is_ascii_alphanumeric() || b"-.,:;=/'()".contains(&byte) {
            url.push(char::from(byte));
        } else {
            let _ = write!(url, "%{byte:02X}");
        }
    }
    url
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_has_nothing_that_a_template_engine_or_pandoc_interprets() {
        for (plain, escaped) in [
            ("{{x}} #}", "&#123;&#123;x&#125;&#125; &#35;&#125;"),
            ("two -- @three...", "two -&#45; &#64;three.&#46;&#46;"),
            ("1. *First*", "1&#46; &#42;First&#42;"),
            ("A well-known ballot, 1.P.", "A well-known ballot, 1.P."),
        ] {
            assert_eq!(text(plain), escaped);
        }
    }
}

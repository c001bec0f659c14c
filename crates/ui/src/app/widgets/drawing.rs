//! Converts the SVG elements that the `view` crate builds into Yew markup, for the static parts of a picture, and into
//! plain DOM nodes, for the moving messages.

use std::rc::Rc;

use web_sys::{Document, Node};
use yew::prelude::*;
use yew::virtual_dom::VTag;

use crate::app::browser::identity::ByAddress;
use crate::app::browser::keyed::svg_element;
use crate::view::element::Element;

/// Converts an element to Yew markup.
pub fn markup(element: &Element) -> Html {
    let mut nodes = Vec::new();
    flatten(element, &mut nodes);
    nodes.into_iter().collect()
}

/// Returns the attribute that keeps a translator from a picture's text, which is laid out for its width.
fn translation<'a>(element: &Element) -> Option<(&'static str, &'a str)> {
    (element.tag == "text").then_some(("translate", "no"))
}

/// Appends an element's markup to `nodes`. An element without a tag stands for only its text and its children.
fn flatten(element: &Element, nodes: &mut Vec<Html>) {
    if element.tag.is_empty() {
        nodes.extend((!element.text.is_empty()).then(|| Html::from(element.text.clone())));
        for child in &element.children {
            flatten(child, nodes);
        }
        return;
    }
    let mut tag = VTag::new(element.tag);
    for (name, value) in &element.attributes {
        tag.add_attribute(name, value.clone());
    }
    if let Some((name, value)) = translation(element) {
        tag.add_attribute(name, value);
    }
    let mut children = Vec::new();
    for child in &element.children {
        flatten(child, &mut children);
    }
    tag.add_children(children);
    nodes.push(tag.into());
}

/// Like [`markup`], but skips rendering while the element is the same `Rc`.
pub fn shared(key: usize, element: &Rc<Element>) -> Html {
    html! { <Drawn {key} element={ByAddress(Rc::clone(element))} /> }
}

#[derive(Properties, PartialEq)]
struct DrawnProps {
    element: ByAddress<Element>,
}

#[component]
fn Drawn(props: &DrawnProps) -> Html {
    let mut nodes = Vec::new();
    flatten(&props.element.0, &mut nodes);
    // Key each node by its index. Without keys, Yew matches siblings from the last one, so a new label would replace a
    // process's focused button.
    for (index, node) in nodes.iter_mut().enumerate() {
        if let Html::VTag(tag) = node {
            Rc::make_mut(tag).key = Some(index.into());
        }
    }
    nodes.into_iter().collect()
}

/// Appends an element to a DOM node.
pub fn append(document: &Document, parent: &Node, element: &Element) -> Option<()> {
    let mut node = parent.clone();
    if !element.tag.is_empty() {
        let own = element.attributes.iter().map(|(name, it)| (*name, &**it));
        let attributes = Vec::from_iter(own.chain(translation(element)));
        let created = svg_element(document, element.tag, &attributes)?;
        node = parent.append_child(&created).ok()?;
    } else if !element.text.is_empty() {
        let text = document.create_text_node(&element.text);
        parent.append_child(&text).ok()?;
    }
    let mut children = element.children.iter();
    children.try_for_each(|child| append(document, &node, child))
}

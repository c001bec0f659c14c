//! A keyed list of DOM nodes that is updated without Yew.
//!
//! A busy cluster has a thousand messages in flight, of which only a few change at a time. Only the nodes of those few
//! are created or removed, and the rest are not touched.

use super::dom::set_attribute;
use std::cell::{Cell, OnceCell, RefCell};

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Node, SvgGraphicsElement, SvgTransform};

use crate::view::geometry::Point;

/// The children of an element, each with its key and a signature `S` that describes its content. A child is recreated
/// when its signature changes.
pub struct Keyed<S> {
    shown: RefCell<Vec<(u64, S, Child)>>,
}

impl<S> Default for Keyed<S> {
    fn default() -> Self {
        let shown = RefCell::default();
        Self { shown }
    }
}

/// A child node, which usually draws a message, with cached copies of the attributes that change during animation.
pub struct Child {
    /// The DOM element.
    pub node: Element,
    /// The element's translation, which is set with numbers to avoid allocating a string per frame.
    slide: OnceCell<Option<SvgTransform>>,
    /// The position that was set last.
    pub last: Cell<Option<Point>>,
    /// The time and point at which the drawn message starts its flight, or `None` if it starts at its sender.
    pub from: Cell<Option<(f64, Point)>>,
    /// Whether the message shows its label.
    pub labelled: CachedAttribute,
    /// Whether the message is hidden behind another message's label, or behind a process.
    pub behind: CachedAttribute,
    /// Whether the Tab key reaches the element.
    pub focusable: CachedAttribute,
    /// Whether the element is dimmed.
    pub dim: CachedAttribute,
}

/// A boolean attribute of a node, cached because reading it from the DOM is slower.
pub struct CachedAttribute {
    name: &'static str,
    value: &'static str,
    is: Cell<bool>,
}

impl CachedAttribute {
    fn new(name: &'static str, value: &'static str) -> Self {
        let is = Cell::new(false);
        Self { name, value, is }
    }

    /// Returns whether the node has the attribute.
    pub fn get(&self) -> bool {
        self.is.get()
    }

    /// Adds or removes the attribute, if that changes anything.
    pub fn set(&self, node: &Element, is: bool) {
        if self.is.replace(is) != is {
            set_attribute(node, self.name, is.then_some(self.value));
        }
    }
}

impl<S: PartialEq + Clone> Keyed<S> {
    /// Updates the children of `parent` to match `wanted`, which must be sorted by key. `make` creates the node for an
    /// index into `wanted`.
    pub fn sync(
        &self,
        parent: &Element,
        wanted: &[(u64, S)],
        mut make: impl FnMut(&Document, usize) -> Option<Element>,
    ) {
        let Some(document) = parent.owner_document() else {
            return;
        };
        let mut shown = self.shown.borrow_mut();
        // If the parent element was replaced, the old nodes are not its children, so forget them and create all nodes
        // again.
        let first = shown.first().map(|(_, _, child)| &child.node);
        if first.is_some_and(|node| node.parent_element().as_ref() != Some(parent)) {
            shown.clear();
        }
        let old = std::mem::take(&mut *shown);
        let mut old = old.into_iter().peekable();
        let mut next = Vec::with_capacity(wanted.len());
        // Both lists are sorted by key, so one pass finds the additions and removals.
        for (index, (key, signature)) in wanted.iter().enumerate() {
            while let Some((_, _, gone)) = old.next_if(|(known, _, _)| known < key) {
                gone.node.remove();
            }
            let same = old.next_if(|(known, _, _)| known == key);
            let mut from = Cell::default();
            if let Some((_, known, child)) = same {
                if known == *signature {
                    next.push((*key, known, child));
                    continue;
                }
                child.node.remove();
                // A node that is recreated with new content keeps its flight path.
                from = child.from;
            }
            if let Some(node) = make(&document, index) {
                let before = old.peek().map(|(_, _, child)| -> &Node { &child.node });
                let _ = parent.insert_before(&node, before);
                let child = Child {
                    node,
                    slide: OnceCell::new(),
                    last: Cell::default(),
                    from,
                    labelled: CachedAttribute::new("data-labelled", "true"),
                    behind: CachedAttribute::new("data-behind", "true"),
                    focusable: CachedAttribute::new("tabindex", "0"),
                    dim: CachedAttribute::new("data-dim", "true"),
                };
                next.push((*key, signature.clone(), child));
            }
        }
        for (_, _, gone) in old {
            gone.node.remove();
        }
        *shown = next;
    }

    /// Removes all nodes. Call this when the keys of the next list are unrelated to the current ones.
    pub fn forget(&self) {
        for (_, _, gone) in self.shown.take() {
            gone.node.remove();
        }
    }

    /// Calls `with` for each child and its index, in key order.
    pub fn each(&self, mut with: impl FnMut(usize, &Child)) {
        for (index, (_, _, child)) in self.shown.borrow().iter().enumerate() {
            with(index, child);
        }
    }
}

/// A cache of nodes to clone. Cloning takes a hundredth of the DOM calls that building a node takes.
pub struct Templates<S>(RefCell<Vec<(S, Element)>>);

/// The capacity of the cache.
const MAX_TEMPLATES: usize = 128;

impl<S: PartialEq + Clone> Templates<S> {
    /// Returns a copy of the node with this signature, which `make` builds if it is not cached.
    pub fn copy(&self, signature: &S, make: impl FnOnce() -> Option<Element>) -> Option<Element> {
        let mut templates = self.0.borrow_mut();
        let known = templates.iter().position(|(known, _)| known == signature);
        let template = match known {
            Some(index) => templates.remove(index),
            None => (signature.clone(), make()?),
        };
        let copy = template.1.clone_node_with_deep(true).ok()?;
        templates.truncate(MAX_TEMPLATES - 1);
        // Keep the most recently used template first.
        templates.insert(0, template);
        copy.dyn_into().ok()
    }
}

impl<S> Default for Templates<S> {
    fn default() -> Self {
        Self(RefCell::default())
    }
}

impl Child {
    /// Moves the node to a point. The node must already have a `transform` attribute.
    pub fn put(&self, at: Point) {
        // Compare with the cached position, because reading the node's would take longer than setting it.
        if self.last.replace(Some(at)) == Some(at) {
            return;
        }
        if let Some(slide) = self.slide.get_or_init(|| self.first_transform()) {
            let _ = slide.set_translate(at.x as f32, at.y as f32);
        }
    }

    /// Returns the first transform in the node's `transform` attribute.
    fn first_transform(&self) -> Option<SvgTransform> {
        let svg_element = self.node.dyn_ref::<SvgGraphicsElement>()?;
        svg_element.transform().base_val().get_item(0).ok()
    }
}

/// Creates an SVG element with these attributes.
pub fn svg_element(
    document: &Document,
    name: &str,
    attributes: &[(&str, &str)],
) -> Option<Element> {
    let space = Some("http://www.w3.org/2000/svg");
    let element = document.create_element_ns(space, name).ok()?;
    set_all(&element, attributes);
    Some(element)
}

/// Sets these attributes.
pub fn set_all(element: &Element, attributes: &[(&str, &str)]) {
    for (name, value) in attributes {
        let _ = element.set_attribute(name, value);
    }
}

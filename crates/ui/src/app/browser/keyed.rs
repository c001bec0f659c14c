//! Many nodes that come and go, without a rendering of all of them for each that does.
//!
//! A crowded cluster has a thousand messages in flight and changes a few of them at a time. Their
//! nodes are made and taken away one by one; those that stay are not touched.

use std::cell::{Cell, OnceCell, RefCell};

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Node, SvgGraphicsElement, SvgTransform};

use crate::view::geometry::Point;

/// The children of an element, each with the signature of what it shows.
pub struct Keyed<S> {
    shown: RefCell<Vec<(u64, S, Child)>>,
}

impl<S> Default for Keyed<S> {
    fn default() -> Self {
        let shown = RefCell::default();
        Self { shown }
    }
}

/// A child, and where it was put last.
pub struct Child {
    /// The element.
    pub node: Element,
    /// Its translation, to be set as numbers: a text for each would be much to throw away.
    slide: OnceCell<Option<SvgTransform>>,
    /// Its place; nothing yet at first.
    pub last: Cell<Option<Point>>,
    /// From where it flies, and since when; nothing if it flies all of its way.
    pub from: Cell<Option<(f64, Point)>>,
    /// Whether it shows its label.
    pub labelled: Mark,
    /// Whether another message's label hides it.
    pub behind: Mark,
    /// Whether Tab reaches it.
    pub focusable: Mark,
    /// Whether it is dimmed.
    pub dim: Mark,
}

/// An attribute that a node has or has not; to ask the node would take longer.
pub struct Mark {
    name: &'static str,
    value: &'static str,
    is: Cell<bool>,
}

impl Mark {
    fn new(name: &'static str, value: &'static str) -> Self {
        let is = Cell::new(false);
        Self { name, value, is }
    }

    /// Whether the node has it.
    pub fn get(&self) -> bool {
        self.is.get()
    }

    /// Says whether the node has it.
    pub fn set(&self, node: &Element, is: bool) {
        if self.is.replace(is) == is {
            return;
        }
        let _ = match is {
            true => node.set_attribute(self.name, self.value),
            false => node.remove_attribute(self.name),
        };
    }
}

impl<S: PartialEq + Clone> Keyed<S> {
    /// Brings the children of `parent` in line with what is wanted, in the order of its keys;
    /// `make` makes the node of one.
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
        // Another element has none of the nodes.
        let stray = shown.first().is_some_and(|(_, _, child)| {
            let own: Option<&Node> = Some(parent);
            child.node.parent_node().as_ref() != own
        });
        if stray {
            shown.clear();
        }
        let old = std::mem::take(&mut *shown);
        let mut old = old.into_iter().peekable();
        let mut next = Vec::with_capacity(wanted.len());
        // Both are in the order of their keys, so one pass finds who came and who went.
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
                // What looks otherwise now is still where it was.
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
                    labelled: Mark::new("data-labelled", "true"),
                    behind: Mark::new("data-behind", "true"),
                    focusable: Mark::new("tabindex", "0"),
                    dim: Mark::new("data-dim", "true"),
                };
                next.push((*key, signature.clone(), child));
            }
        }
        for (_, _, gone) in old {
            gone.node.remove();
        }
        *shown = next;
    }

    /// Takes all nodes away: what is wanted next has nothing to do with them.
    pub fn forget(&self) {
        for (_, _, gone) in self.shown.take() {
            gone.node.remove();
        }
    }

    /// Calls back for each node, in the order of the keys.
    pub fn each(&self, mut with: impl FnMut(usize, &Child)) {
        for (index, (_, _, child)) in self.shown.borrow().iter().enumerate() {
            with(index, child);
        }
    }
}

/// Nodes that others are made after: to copy one takes a hundredth of the calls that it takes to
/// make one.
pub struct Templates<S>(RefCell<Vec<(S, Element)>>);

/// So many are kept.
const TEMPLATES: usize = 24;

impl<S: PartialEq + Clone> Templates<S> {
    /// A node that shows this, made with `make` unless there is one like it.
    pub fn copy(&self, signature: &S, make: impl FnOnce() -> Option<Element>) -> Option<Element> {
        let mut templates = self.0.borrow_mut();
        let known = templates.iter().position(|(known, _)| known == signature);
        let template = match known {
            Some(index) => templates.remove(index),
            None => (signature.clone(), make()?),
        };
        let copy = template.1.clone_node_with_deep(true).ok()?;
        templates.truncate(TEMPLATES - 1);
        // The one that was asked for last comes first.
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
    /// Puts it there. Its node must have a transform to begin with.
    pub fn put(&self, at: Point) {
        // To ask the node where it is would take longer than to set it.
        if self.last.replace(Some(at)) == Some(at) {
            return;
        }
        if let Some(slide) = self.slide.get_or_init(|| self.begin()) {
            let _ = slide.set_translate(at.x as f32, at.y as f32);
        }
    }

    fn begin(&self) -> Option<SvgTransform> {
        let drawn = self.node.dyn_ref::<SvgGraphicsElement>()?;
        drawn.transform().base_val().get_item(0).ok()
    }
}

/// A new element of a drawing with these attributes.
pub fn drawn(document: &Document, name: &str, attributes: &[(&str, &str)]) -> Option<Element> {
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

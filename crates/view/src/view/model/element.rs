//! An SVG element as data. The drawing code produces these elements. The web page converts them to DOM nodes, and the
//! exporters to text.

use crate::view::area::Area;
use crate::view::geometry::{Point, Shape, px};

/// An element, a text, or a list of both. Texts and lists have an empty tag.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Element {
    /// The SVG tag.
    pub tag: &'static str,
    /// The attributes, unescaped.
    pub attributes: Vec<(&'static str, String)>,
    /// The unescaped content of a text node.
    pub text: String,
    /// The children.
    pub children: Vec<Element>,
    /// Whether exported files omit the element, because it only serves mouse interaction or needs an id.
    pub is_page_only: bool,
}

impl Element {
    /// Creates an element with these classes. Empty class names are skipped.
    #[inline(never)]
    pub fn new(tag: &'static str, classes: &[&str]) -> Self {
        let element = Self {
            tag,
            ..Self::default()
        };
        let classes = classes.iter().filter(|class| !class.is_empty());
        match classes.copied().collect::<Vec<_>>().join(" ") {
            class if class.is_empty() => element,
            class => element.set("class", class),
        }
    }

    /// Creates a text node.
    pub fn text(text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }

    /// Creates a path.
    #[inline(never)]
    pub fn path(classes: &[&str], data: &str) -> Self {
        Self::new("path", classes).set("d", data)
    }

    /// Creates a rectangle with round corners. The area's `w` and `h` are half of its width and height.
    #[inline(never)]
    pub fn rectangle(classes: &[&str], Area { at, w, h }: Area, radius: f64) -> Self {
        Self::new("rect", classes)
            .length("x", at.x - w)
            .length("y", at.y - h)
            .length("width", 2.0 * w)
            .length("height", 2.0 * h)
            .length("rx", radius)
    }

    /// Creates a circle.
    #[inline(never)]
    pub fn circle(classes: &[&str], at: Point, radius: f64) -> Self {
        let circle = Self::new("circle", classes).length("r", radius);
        match at == ORIGIN {
            true => circle,
            false => circle.length("cx", at.x).length("cy", at.y),
        }
    }

    /// Creates the outline of a process, centered on the origin.
    #[inline(never)]
    pub fn shape(classes: &[&str], shape: Shape) -> Self {
        let around = |w, h| Area { at: ORIGIN, w, h };
        match shape {
            Shape::Circle(radius) => Self::circle(classes, ORIGIN, radius),
            Shape::Box(w, h) => Self::rectangle(classes, around(w, h), 12.0),
            Shape::Diamond(half) => {
                let half = half * std::f64::consts::FRAC_1_SQRT_2;
                Self::rectangle(classes, around(half, half), 8.0).set("transform", "rotate(45)")
            }
        }
    }

    /// Adds an attribute.
    pub fn set(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.attributes.push((name, value.into()));
        self
    }

    /// Adds an attribute that is a length.
    #[inline(never)]
    pub fn length(self, name: &'static str, value: f64) -> Self {
        self.set(name, px(value))
    }

    /// Adds a transform that scales the element and moves its origin to `at`.
    #[inline(never)]
    pub fn placed(self, at: Point, scale: f64) -> Self {
        let moved = (at != ORIGIN).then(|| format!("translate({at})"));
        let scaled = (px(scale) != "1").then(|| format!("scale({})", px(scale)));
        match moved
            .into_iter()
            .chain(scaled)
            .collect::<Vec<_>>()
            .join(" ")
        {
            transform if transform.is_empty() => self,
            transform => self.set("transform", transform),
        }
    }

    /// Adds a child.
    #[inline(never)]
    pub fn with(mut self, child: Element) -> Self {
        self.children.push(child);
        self
    }

    /// Adds children.
    pub fn with_all(self, children: impl IntoIterator<Item = Element>) -> Self {
        children.into_iter().fold(self, Self::with)
    }

    /// Excludes the element from exported files.
    pub fn page_only(mut self) -> Self {
        self.is_page_only = true;
        self
    }
}

/// The origin of an element's own coordinates.
pub const ORIGIN: Point = Point { x: 0.0, y: 0.0 };

/// Returns `class` if the condition holds, and otherwise an empty class name.
pub fn class_if(condition: bool, class: &'static str) -> &'static str {
    if condition { class } else { "" }
}

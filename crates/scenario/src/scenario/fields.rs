//! Typed access to the values of a JSON tree. A value of the wrong type or out of range becomes an error that names its
//! path, line and column.

use std::fmt::{Display, Write as _};
use std::ops::RangeInclusive;

use crate::base::hundredths;
use crate::simulation::shorten;

use super::json::{Json, Node, Position};
use super::{ScenarioError, limits};

/// A JSON value with its path from the root. The path is turned into text only if there is an error to report.
#[derive(Clone, Copy)]
pub struct Field<'n> {
    text: &'n str,
    node: &'n Node<'n>,
    path: Path<'n>,
}

#[derive(Clone, Copy)]
enum Path<'n> {
    Root,
    Name(&'n Path<'n>, &'static str),
    Index(&'n Path<'n>, usize),
}

impl Path<'_> {
    fn write(&self, into: &mut String) {
        match *self {
            Path::Root => {}
            Path::Name(parent, name) => {
                parent.write(into);
                if !into.is_empty() {
                    into.push('.');
                }
                into.push_str(name);
            }
            Path::Index(parent, index) => {
                parent.write(into);
                let _ = write!(into, "[{index}]");
            }
        }
    }
}

/// The result of reading a value from a file.
pub type Read<T> = Result<T, ScenarioError>;

impl<'n> Field<'n> {
    /// Wraps the root of the tree that was parsed from `text`.
    pub fn root(text: &'n str, node: &'n Node<'n>) -> Self {
        let path = Path::Root;
        Self { text, node, path }
    }

    /// Wraps the root of a tree without its text, so that errors have no line and column.
    pub fn alone(node: &'n Node<'n>) -> Self {
        Self::root("", node)
    }

    /// Returns this field with `name` appended to its path.
    pub fn called<'a>(&'a self, name: &'static str) -> Field<'a> {
        Field {
            path: Path::Name(&self.path, name),
            ..*self
        }
    }

    /// Returns an error about this field, which consists of its path followed by `why`.
    pub fn wrong<T>(&self, why: impl Display) -> Read<T> {
        self.wrong_at(self.node.at, "", &why)
    }

    /// Returns an error at the byte offset `at`, about this field or, unless `below` is empty, about its child of that
    /// name.
    fn wrong_at<T>(&self, at: usize, below: &str, why: &dyn Display) -> Read<T> {
        let mut path = String::new();
        self.path.write(&mut path);
        if !path.is_empty() && !below.is_empty() {
            path.push('.');
        }
        path.push_str(below);
        if path.is_empty() {
            path.push_str("the scenario");
        }
        // A value that is not from a file, such as a command from JavaScript, has no line and column.
        if self.text.is_empty() {
            return Err(ScenarioError(format!("{path} {why}")));
        }
        let Position { line, column } = Position::of(self.text, at);
        Err(ScenarioError(format!(
            "{path} {why} (line {line}, column {column})"
        )))
    }

    /// Describes the value for an error message: a scalar by its shortened text, and a list or object by its type.
    pub fn shown(&self) -> String {
        match &self.node.json {
            Json::Number(number) => shorten(number, 24),
            Json::Text(text) => quoted(text),
            other => other.kind().into(),
        }
    }

    fn must_be<T>(&self, what: impl Display) -> Read<T> {
        self.wrong(format_args!("is {}, but must be {what}", self.shown()))
    }

    pub fn is_null(&self) -> bool {
        self.node.json == Json::Null
    }

    pub fn bool(&self) -> Read<bool> {
        match self.node.json {
            Json::Bool(bool) => Ok(bool),
            _ => self.must_be("true or false"),
        }
    }

    /// Returns the value if it is a string.
    pub fn as_text(&self) -> Option<&'n str> {
        match &self.node.json {
            Json::Text(text) => Some(text),
            _ => None,
        }
    }

    /// Reads a string of at most `limit` characters.
    pub fn text(&self, limit: usize) -> Read<&'n str> {
        let Some(text) = self.as_text() else {
            return self.must_be("a string");
        };
        // Count only up to the limit, so that a huge string is rejected quickly.
        match text.chars().nth(limit) {
            None => Ok(text),
            Some(_) => self.wrong(format_args!("must be at most {limit} characters long")),
        }
    }

    /// Reads a string that must be one of `words`, and returns the associated value.
    pub fn word<T: Copy>(&self, words: &[(&'static str, T)]) -> Read<T> {
        let found = self.as_text().and_then(|text| {
            let mut words = words.iter();
            words.find(|(word, _)| *word == text)
        });
        match found {
            Some((_, meaning)) => Ok(*meaning),
            None => self.must_be(one_of(words.iter().map(|(word, _)| *word))),
        }
    }

    /// Reads an integer within `range`.
    pub fn whole(&self, range: RangeInclusive<u64>) -> Read<u64> {
        let Json::Number(number) = self.node.json else {
            return self.must_be("a number");
        };
        // This also rejects `1e3` and `2.0`: a count must be written as an integer.
        if let Ok(whole) = number.parse()
            && range.contains(&whole)
        {
            return Ok(whole);
        }
        let (low, high) = (range.start(), range.end());
        self.must_be(format_args!("a whole number from {low} to {high}"))
    }

    /// Reads a 32-bit integer within `range`.
    pub fn small(&self, range: RangeInclusive<u32>) -> Read<u32> {
        let whole = self.whole(u64::from(*range.start())..=u64::from(*range.end()))?;
        Ok(whole as u32)
    }

    /// Reads a floating-point number within `range`.
    pub fn number(&self, range: RangeInclusive<f64>) -> Read<f64> {
        let Json::Number(number) = self.node.json else {
            return self.must_be("a number");
        };
        match crate::base::decimal(number) {
            Some(number) if range.contains(&number) => Ok(number),
            _ => self.must_be(format_args!(
                "from {} to {}",
                hundredths(*range.start()),
                hundredths(*range.end())
            )),
        }
    }

    pub fn is_list(&self) -> bool {
        matches!(self.node.json, Json::List(_))
    }

    /// Reads an object with arbitrary keys whose values are integers within `range`.
    pub fn numbers(&self, range: RangeInclusive<u32>) -> Read<Vec<(&str, u32)>> {
        let Json::Object(fields) = &self.node.json else {
            return self.must_be("an object");
        };
        let mut numbers = Vec::new();
        for (name, node) in fields {
            let value = Field { node, ..*self };
            let Ok(number) = value.small(range.clone()) else {
                let (shown, (least, most)) = (value.shown(), (range.start(), range.end()));
                let why = format!("is {shown}, but must be a whole number from {least} to {most}");
                return self.wrong_at(node.at, &shorten(name, limits::NAME), &why);
            };
            numbers.push((&**name, number));
        }
        Ok(numbers)
    }

    /// Reads a list of at most `limit` items.
    pub fn items(&self, limit: usize) -> Read<impl ExactSizeIterator<Item = Item<'n>> + use<'n>> {
        let Json::List(items) = &self.node.json else {
            return self.must_be("a list");
        };
        let count = items.len();
        if count > limit {
            return self.wrong(format_args!(
                "has {count} entries, but the limit is {limit}"
            ));
        }
        let text = self.text;
        let items = items.iter().enumerate();
        Ok(items.map(move |(index, node)| Item { text, node, index }))
    }

    /// Reads one required field of an object, without checking the names of the others.
    pub fn peek(&self, name: &'static str) -> Read<Field<'_>> {
        let Json::Object(fields) = &self.node.json else {
            return self.must_be("an object");
        };
        Object {
            field: self,
            fields,
        }
        .need(name)
    }

    /// Reads an object whose field names must all be among `names`.
    pub fn object(&self, names: &[&'static str]) -> Read<Object<'_>> {
        let Json::Object(fields) = &self.node.json else {
            return self.must_be("an object");
        };
        // Reject unknown fields, because ignoring a misspelled one would silently change the scenario.
        for (name, node) in fields {
            if !names.contains(&&**name) {
                let known = one_of(names.iter().copied());
                let why = format!("is not a known field; expected {known}");
                return self.wrong_at(node.at, &shorten(name, limits::NAME), &why);
            }
        }
        Ok(Object {
            field: self,
            fields,
        })
    }
}

/// An item of a list. It is not a [`Field`] yet, because a field's path borrows the path of its list. [`Item::of`]
/// supplies the list.
pub struct Item<'n> {
    text: &'n str,
    node: &'n Node<'n>,
    index: usize,
}

impl<'n> Item<'n> {
    /// Returns the item as a field of `list`.
    pub fn of<'a>(&self, list: &'a Field<'a>) -> Field<'a>
    where
        'n: 'a,
    {
        Field {
            text: self.text,
            node: self.node,
            path: Path::Index(&list.path, self.index),
        }
    }
}

/// A JSON object. Its field names have been checked, except in the temporary one that `Field::peek` creates.
pub struct Object<'a> {
    field: &'a Field<'a>,
    fields: &'a [(std::borrow::Cow<'a, str>, Node<'a>)],
}

impl<'a> Object<'a> {
    /// Returns the number of fields.
    pub fn len(&self) -> usize {
        self.fields.len()
    }

    /// Returns whether the object has no fields.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns an optional field.
    pub fn get(&self, name: &'static str) -> Option<Field<'a>> {
        let (_, node) = self.fields.iter().find(|(known, _)| known == name)?;
        Some(Field {
            text: self.field.text,
            node,
            path: Path::Name(&self.field.path, name),
        })
    }

    /// Returns a required field, or an error if it is missing.
    pub fn need(&self, name: &'static str) -> Read<Field<'a>> {
        match self.get(name) {
            Some(field) => Ok(field),
            None => {
                let at = self.field.node.at;
                self.field.wrong_at(at, name, &"is missing")
            }
        }
    }
}

/// Shortens a text and puts it in quotation marks, for an error message.
pub fn quoted(text: &str) -> String {
    format!("\"{}\"", shorten(text, limits::NAME))
}

/// Joins words as in "a, b or c".
pub fn one_of(words: impl ExactSizeIterator<Item = &'static str>) -> String {
    let last = words.len().saturating_sub(1);
    let mut list = String::new();
    for (index, word) in words.enumerate() {
        if index > 0 {
            list.push_str(if index == last { " or " } else { ", " });
        }
        list.push_str(word);
    }
    list
}

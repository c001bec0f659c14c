//! Parses TLA+ values as the model checker TLC prints them. The result is the JSON tree that the Informal Trace Format
//! (ITF) has for the same value, so that one reader serves both formats.

use std::borrow::Cow;

use crate::scenario::json::{Json, Node};

/// Parses the value at the start of a text: a number, string, name, set, tuple, record or function. Any text after it
/// is ignored.
pub fn parse(text: &str) -> Result<Node<'static>, String> {
    Parser { rest: text }.value(0)
}

fn short(text: &str) -> String {
    crate::base::shorten(text, 40)
}

struct Parser<'a> {
    rest: &'a str,
}

/// The deepest nesting of values that is accepted.
const MAX_DEPTH: u32 = 16;

fn node(json: Json<'static>) -> Node<'static> {
    Node { at: 0, json }
}

/// Wraps items as ITF does, such as `{"#set": […]}`.
fn tagged(tag: &'static str, items: Vec<Node<'static>>) -> Node<'static> {
    node(Json::Object(vec![(
        Cow::Borrowed(tag),
        node(Json::List(items)),
    )]))
}

impl Parser<'_> {
    /// Consumes a token if it comes next, and returns whether it did.
    fn take(&mut self, token: &str) -> bool {
        self.rest = self.rest.trim_start();
        let rest = self.rest.strip_prefix(token);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    fn need(&mut self, token: &str) -> Result<(), String> {
        let found = self.take(token);
        found
            .then_some(())
            .ok_or_else(|| format!("{token} is expected before {}", short(self.rest)))
    }

    fn value(&mut self, depth: u32) -> Result<Node<'static>, String> {
        if depth == MAX_DEPTH {
            return Err("values are nested too deeply".into());
        }
        if self.take("{") {
            return Ok(tagged("#set", self.items("}", depth)?));
        }
        if self.take("<<") {
            return Ok(tagged("#tup", self.items(">>", depth)?));
        }
        if self.take("[") {
            return self.record(depth);
        }
        if self.take("(") {
            return self.function(depth);
        }
        self.word()
    }

    fn items(&mut self, end: &str, depth: u32) -> Result<Vec<Node<'static>>, String> {
        let mut items = Vec::new();
        if self.take(end) {
            return Ok(items);
        }
        loop {
            items.push(self.value(depth + 1)?);
            if self.take(end) {
                return Ok(items);
            }
            self.need(",")?;
        }
    }

    fn record(&mut self, depth: u32) -> Result<Node<'static>, String> {
        let mut fields = Vec::new();
        loop {
            let name = self.name()?;
            self.need("|->")?;
            fields.push((Cow::Owned(name), self.value(depth + 1)?));
            if self.take("]") {
                return Ok(node(Json::Object(fields)));
            }
            self.need(",")?;
        }
    }

    /// Parses a function such as `(a :> 1 @@ b :> 2)`, or a value in parentheses.
    fn function(&mut self, depth: u32) -> Result<Node<'static>, String> {
        let mut pairs = Vec::new();
        loop {
            let key = self.value(depth + 1)?;
            if pairs.is_empty() && self.take(")") {
                return Ok(key);
            }
            self.need(":>")?;
            let value = self.value(depth + 1)?;
            pairs.push(node(Json::List(vec![key, value])));
            if self.take(")") {
                return Ok(tagged("#map", pairs));
            }
            self.need("@@")?;
        }
    }

    fn name(&mut self) -> Result<String, String> {
        self.rest = self.rest.trim_start();
        let is_part = |c: char| c.is_alphanumeric() || c == '_';
        let end = self.rest.find(|c| !is_part(c)).unwrap_or(self.rest.len());
        let (name, rest) = self.rest.split_at(end);
        self.rest = rest;
        match name {
            "" => Err(format!("a value is expected before {}", short(rest))),
            _ => Ok(name.into()),
        }
    }

    /// Parses a string, a number or a name.
    fn word(&mut self) -> Result<Node<'static>, String> {
        if self.take("\"") {
            let end = self.rest.find('"').ok_or("a string is not closed")?;
            let text = self.rest[..end].to_owned();
            self.rest = &self.rest[end + 1..];
            return Ok(node(Json::Text(text.into())));
        }
        let sign = if self.take("-") { "-" } else { "" };
        let name = sign.to_owned() + &self.name()?;
        Ok(node(match name.parse::<i64>() {
            // ITF wraps whole numbers like this.
            Ok(_) => Json::Object(vec![("#bigint".into(), node(Json::Text(name.into())))]),
            Err(_) => Json::Text(name.into()),
        }))
    }
}

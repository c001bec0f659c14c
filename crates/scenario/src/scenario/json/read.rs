//! The JSON parser. It follows RFC 8259 strictly, except in [`parse_start`], and limits the nesting depth.

use std::borrow::Cow;

use super::{Json, Node};

/// The maximum nesting depth. A scenario needs 5. The lenient parser allows four times as much.
const DEPTH_LIMIT: u32 = 16;

/// A JSON syntax error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The byte offset of the error.
    pub at: usize,
    /// A description of the error, in lowercase and without a period.
    pub why: Cow<'static, str>,
}

/// Parses a JSON text.
///
/// # Errors
/// Fails with the offset and description of the first syntax error.
pub fn parse(text: &str) -> Result<Node<'_>, Problem> {
    let mut parser = Parser {
        text,
        at: 0,
        depth: 0,
        is_lenient: false,
    };
    // Skip the byte order mark with which some editors start a file.
    if text.starts_with('\u{feff}') {
        parser.at = '\u{feff}'.len_utf8();
    }
    let node = parser.value()?;
    parser.space();
    match parser.peek() {
        None => Ok(node),
        Some(_) => parser.error("unexpected text after the JSON value"),
    }
}

/// Parses the JSON value at the start of a text, and returns it with its length in bytes.
///
/// This lenient parser is for logs from users' own Paxos implementations, which logging libraries write and people
/// edit. It allows comments, trailing commas, a field repeated with the same value, and any number of fields.
///
/// # Errors
/// Fails with the offset and description of the first syntax error.
pub fn parse_start(text: &str) -> Result<(Node<'_>, usize), Problem> {
    let mut parser = Parser {
        text,
        at: 0,
        depth: 0,
        is_lenient: true,
    };
    Ok((parser.value()?, parser.at))
}

struct Parser<'a> {
    text: &'a str,
    at: usize,
    depth: u32,
    is_lenient: bool,
}

type Parsed<T> = Result<T, Problem>;

impl<'a> Parser<'a> {
    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn error<T>(&self, why: &'static str) -> Parsed<T> {
        let at = self.at;
        // For a common mistake, such as truncated input, name the mistake instead of the expected token.
        let (before, rest) = self.text.as_bytes().split_at(at.min(self.text.len()));
        let why = match rest {
            [] => "unexpected end of input",
            [b'`', b'`', b'`', ..] => "remove the Markdown code fence",
            [b'/', b'/' | b'*', ..] | [b'#', ..] => "JSON does not allow comments",
            [b']' | b'}', ..] if before.trim_ascii_end().ends_with(b",") => {
                "JSON does not allow a trailing comma"
            }
            _ => why,
        };
        Err(Problem {
            at,
            why: why.into(),
        })
    }

    #[inline]
    fn space(&mut self) {
        // Check one byte first, which is the fast path: most generated JSON has no whitespace at all.
        if self.peek().is_some_and(|byte| byte <= b' ' || byte == b'/') {
            self.skip_space();
        }
    }

    fn skip_space(&mut self) {
        loop {
            match self.peek() {
                Some(b' ' | b'\t' | b'\n' | b'\r') => self.at += 1,
                Some(b'/') if self.is_lenient => {
                    let rest = &self.text[self.at..];
                    let end = match rest.as_bytes() {
                        [_, b'/', ..] => "\n",
                        [_, b'*', ..] => "*/",
                        _ => return,
                    };
                    self.at += rest.find(end).map_or(rest.len(), |at| at + end.len());
                }
                _ => return,
            }
        }
    }

    /// After a comma, consumes the closing bracket if trailing commas are allowed.
    fn ends_after_comma(&mut self, close: u8) -> bool {
        self.space();
        self.is_lenient && self.take(close)
    }

    /// Consumes the next byte if it is `byte`, and returns whether it was.
    fn take(&mut self, byte: u8) -> bool {
        let is_next = self.peek() == Some(byte);
        self.at += usize::from(is_next);
        is_next
    }

    fn value(&mut self) -> Parsed<Node<'a>> {
        self.space();
        let at = self.at;
        let json = match self.peek() {
            Some(b'"') => Json::Text(self.string()?),
            Some(b'{') => self.nested(Self::object)?,
            Some(b'[') => self.nested(Self::list)?,
            Some(b'-' | b'0'..=b'9') => Json::Number(self.number()?),
            _ => self.word()?,
        };
        Ok(Node { at, json })
    }

    fn word(&mut self) -> Parsed<Json<'a>> {
        let words = [
            ("null", Json::Null),
            ("true", Json::Bool(true)),
            ("false", Json::Bool(false)),
        ];
        for (word, json) in words {
            if self.text.as_bytes()[self.at..].starts_with(word.as_bytes()) {
                self.at += word.len();
                return Ok(json);
            }
        }
        self.error("expected a value")
    }

    fn nested(&mut self, inside: fn(&mut Self) -> Parsed<Json<'a>>) -> Parsed<Json<'a>> {
        // Each level takes a stack frame, and untrusted input must not overflow the stack.
        if self.depth == DEPTH_LIMIT * if self.is_lenient { 4 } else { 1 } {
            return self.error("values are nested too deeply");
        }
        self.at += 1;
        self.depth += 1;
        let json = inside(self)?;
        self.depth -= 1;
        Ok(json)
    }

    fn list(&mut self) -> Parsed<Json<'a>> {
        let mut items = Vec::new();
        self.space();
        if self.take(b']') {
            return Ok(Json::List(items));
        }
        loop {
            items.push(self.value()?);
            self.space();
            if self.take(b']') {
                return Ok(Json::List(items));
            }
            if !self.take(b',') {
                return self.error("expected a comma or ]");
            }
            if self.ends_after_comma(b']') {
                return Ok(Json::List(items));
            }
        }
    }

    fn object(&mut self) -> Parsed<Json<'a>> {
        let mut fields: Vec<(Cow<'a, str>, Node<'a>)> =
            Vec::with_capacity(if self.is_lenient { 6 } else { 0 });
        self.space();
        if self.take(b'}') {
            return Ok(Json::Object(fields));
        }
        loop {
            self.space();
            let at = self.at;
            if self.peek() != Some(b'"') {
                return self.error("expected a field name in double quotes");
            }
            let name = self.string()?;
            if fields.len() == FIELD_LIMIT && !self.is_lenient {
                let why = "this object has too many fields".into();
                return Err(Problem { at, why });
            }
            self.space();
            if !self.take(b':') {
                return self.error("expected a colon");
            }
            let value = self.value()?;
            // Reject a duplicate field, although most parsers would silently take the last value. Only the first
            // `FIELD_LIMIT` fields are compared.
            let mut first = fields.iter().take(FIELD_LIMIT);
            if first.any(|(other, known)| {
                *other == name && !(self.is_lenient && known.json == value.json)
            }) {
                let name = crate::simulation::shorten(&name, 40);
                let why = format!("the field {name} appears twice").into();
                return Err(Problem { at, why });
            }
            fields.push((name, value));
            self.space();
            if self.take(b'}') {
                return Ok(Json::Object(fields));
            }
            if !self.take(b',') {
                return self.error("expected a comma or }");
            }
            if self.ends_after_comma(b'}') {
                return Ok(Json::Object(fields));
            }
        }
    }

    fn digits(&mut self) -> Parsed<()> {
        if !matches!(self.peek(), Some(b'0'..=b'9')) {
            return self.error("expected a digit");
        }
        while matches!(self.peek(), Some(b'0'..=b'9')) {
            self.at += 1;
        }
        Ok(())
    }

    fn number(&mut self) -> Parsed<&'a str> {
        let start = self.at;
        self.take(b'-');
        if self.take(b'0') {
            if matches!(self.peek(), Some(b'0'..=b'9')) {
                return self.error("a number must not have a leading zero");
            }
        } else {
            self.digits()?;
        }
        if self.take(b'.') {
            self.digits()?;
        }
        if self.take(b'e') || self.take(b'E') {
            let _sign = self.take(b'+') || self.take(b'-');
            self.digits()?;
        }
        Ok(&self.text[start..self.at])
    }

    /// Skips the part of a string that needs no decoding.
    #[inline]
    fn skip_plain(&mut self) {
        let rest = &self.text.as_bytes()[self.at..];
        let end = rest
            .iter()
            .position(|&byte| byte < 0x20 || byte == b'"' || byte == b'\\');
        self.at += end.unwrap_or(rest.len());
    }

    #[inline]
    fn string(&mut self) -> Parsed<Cow<'a, str>> {
        self.at += 1;
        let start = self.at;
        // Scanning bytes is safe, because a quotation mark or backslash is never part of a multi-byte character.
        self.skip_plain();
        if self.take(b'"') {
            return Ok(Cow::Borrowed(&self.text[start..self.at - 1]));
        }
        // This string has an escape or an error, so it cannot be borrowed.
        let mut text = self.text[start..self.at].to_owned();
        loop {
            let plain = self.at;
            self.skip_plain();
            text.push_str(&self.text[plain..self.at]);
            match self.peek() {
                Some(b'"') => {
                    self.at += 1;
                    return Ok(Cow::Owned(text));
                }
                Some(b'\\') => text.push(self.escape()?),
                _ => {
                    return self.error("escape line breaks and control characters as \\n or \\u…");
                }
            }
        }
    }

    fn escape(&mut self) -> Parsed<char> {
        let start = self.at;
        self.at += 1;
        let c = match self.peek() {
            Some(b'"') => '"',
            Some(b'\\') => '\\',
            Some(b'/') => '/',
            Some(b'b') => '\u{8}',
            Some(b'f') => '\u{c}',
            Some(b'n') => '\n',
            Some(b'r') => '\r',
            Some(b't') => '\t',
            Some(b'u') => {
                self.at += 1;
                let first = self.unit()?;
                // JSON escapes a character beyond U+FFFF as a UTF-16 surrogate pair.
                let paired = (0xd800..0xdc00).contains(&first) && self.take(b'\\');
                let code = match paired && self.take(b'u') {
                    true => {
                        let second = self.unit()?;
                        let low = (0xdc00..0xe000).contains(&second);
                        low.then(|| 0x10000 + ((first - 0xd800) << 10) + (second - 0xdc00))
                    }
                    false => Some(first),
                };
                return code.and_then(char::from_u32).ok_or(Problem {
                    at: start,
                    why: "unpaired surrogate".into(),
                });
            }
            _ => return self.error("invalid escape sequence"),
        };
        self.at += 1;
        Ok(c)
    }

    /// Reads the four hexadecimal digits of a UTF-16 code unit.
    fn unit(&mut self) -> Parsed<u32> {
        let mut unit = 0;
        for _ in 0..4 {
            let digit = self.peek().and_then(|byte| char::from(byte).to_digit(16));
            let Some(digit) = digit else {
                return self.error("expected four hexadecimal digits");
            };
            unit = unit * 16 + digit;
            self.at += 1;
        }
        Ok(unit)
    }
}

/// The maximum number of fields in an object for the strict parser. It is more than a scenario needs, and keeps the
/// quadratic search for duplicates fast.
const FIELD_LIMIT: usize = 64;

#[cfg(test)]
mod tests {
    use super::*;

    fn text(json: &str) -> String {
        match parse(json).map(|node| node.json) {
            Ok(Json::Text(text)) => text.into_owned(),
            other => panic!("{json} is {other:?}"),
        }
    }

    #[test]
    fn values_are_parsed_with_their_offsets() {
        let node = parse(" {\"a\": [1, -2.5e+3, null], \"b\": true}\n").unwrap();
        let Json::Object(fields) = node.json else {
            panic!()
        };
        assert_eq!((node.at, fields[0].1.at, fields[1].1.at), (1, 7, 32));
        let Json::List(items) = &fields[0].1.json else {
            panic!()
        };
        assert_eq!(items[1].json, Json::Number("-2.5e+3"));
        assert!(parse("\u{feff}[]").is_ok());
    }

    #[test]
    fn escapes_are_decoded_and_unpaired_surrogates_rejected() {
        assert_eq!(text(r#""a\n\u0041\/\ud83d\udc22ż""#), "a\nA/🐢ż");
        assert_eq!(text(r#""\"\\\b\f\n\r\t""#), "\"\\\u{8}\u{c}\n\r\t");
        for half in [
            r#""\ud83d""#,
            r#""\ud83dx""#,
            r#""\ud83d\n""#,
            r#""\udc22""#,
            r#""\ud83d\u0041""#,
        ] {
            let problem = parse(half).unwrap_err();
            assert_eq!(
                (problem.at, &*problem.why),
                (1, "unpaired surrogate"),
                "{half}"
            );
        }
    }

    #[test]
    fn invalid_json_is_reported_with_its_offset() {
        for (json, at, why) in [
            ("", 0, "unexpected end of input"),
            ("[1", 2, "unexpected end of input"),
            ("[1 2]", 3, "a comma or ]"),
            ("[1,]", 3, "a trailing comma"),
            ("{a: 1}", 1, "a field name"),
            (r#"{"a" 1}"#, 5, "a colon"),
            (r#"{"a": 1, "a": 2}"#, 9, "the field a appears twice"),
            ("01", 1, "a leading zero"),
            ("-", 1, "unexpected end of input"),
            ("NaN", 0, "expected a value"),
            ("Infinity", 0, "expected a value"),
            ("1.x", 2, "a digit"),
            ("{} {}", 3, "unexpected text after"),
            ("\"a\nb\"", 2, "escape line breaks"),
            ("\"\\x\"", 2, "invalid escape"),
            ("\"\\u12g4\"", 5, "four hexadecimal"),
        ] {
            let problem = parse(json).unwrap_err();
            assert_eq!(problem.at, at, "{json}: {problem:?}");
            assert!(problem.why.contains(why), "{json}: {problem:?}");
        }
    }

    #[test]
    fn deep_nesting_and_endless_fields_are_refused() {
        let deep = "[".repeat(1_000_000);
        assert_eq!(
            parse(&deep).unwrap_err().why,
            "values are nested too deeply"
        );
        let deep = "{\"a\":".repeat(1_000_000);
        assert_eq!(
            parse(&deep).unwrap_err().why,
            "values are nested too deeply"
        );
        let fields: Vec<String> = (0..100_000).map(|n| format!("\"{n}\":0")).collect();
        let wide = format!("{{{}}}", fields.join(","));
        assert!(parse(&wide).unwrap_err().why.contains("too many fields"));
    }
}

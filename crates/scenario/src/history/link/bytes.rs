//! The low-level encoding of share links: integers, strings and lists as bytes, and bytes as base64url.
//!
//! The bytes are those of the postcard format. An unsigned integer is a varint: seven bits per byte, lowest bits first.
//! A signed integer is first zigzag-encoded (0, -1, 1, -2, … become 0, 1, 2, 3, …). Strings and lists start with their
//! length, and an optional value with 0 or 1. The format is implemented by hand, because the postcard crate with
//! derived readers would add 12 KB to the web page.

/// The base64url alphabet, whose characters need no escaping in a URL.
const CHARACTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Appends the bytes to `into` as base64url, without padding.
pub fn to_base64url(bytes: &[u8], into: &mut String) {
    for group in bytes.chunks(3) {
        let bits = (0..3).fold(0, |bits, at| {
            bits << 8 | usize::from(*group.get(at).unwrap_or(&0))
        });
        // The 24 bits make four characters of six bits each, highest first. A group of n bytes needs only n + 1 of
        // them.
        for place in 0..=group.len() {
            into.push(char::from(CHARACTERS[bits >> (18 - 6 * place) & 63]));
        }
    }
}

/// Returns a character's index in [`CHARACTERS`]. It is computed instead of searched for, because a saved session has
/// millions of characters.
fn six_bits(character: u8) -> Option<usize> {
    let place = match character {
        b'A'..=b'Z' => character - b'A',
        b'a'..=b'z' => character - b'a' + 26,
        b'0'..=b'9' => character - b'0' + 52,
        b'-' => 62,
        b'_' => 63,
        _ => return None,
    };
    Some(usize::from(place))
}

/// Decodes base64url without padding. Returns `None` if the text is invalid.
pub fn from_base64url(text: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    for group in text.as_bytes().chunks(4) {
        let mut bits = 0_usize;
        for place in 0..4 {
            let six = match group.get(place) {
                Some(&character) => six_bits(character)?,
                None => 0,
            };
            bits = bits << 6 | six;
        }
        // Reject a group of one character, which is too short for a byte, and a last character whose unused bits are
        // not 0.
        let count = group.len() - 1;
        if count == 0 || bits & (0xff_ffff >> (8 * count)) != 0 {
            return None;
        }
        // The 24 bits fill only the last three bytes of the `u32`.
        bytes.extend_from_slice(&(bits as u32).to_be_bytes()[1..=count]);
    }
    Some(bytes)
}

/// Appends encoded values to a buffer.
#[derive(Default)]
pub struct Writer(pub Vec<u8>);

impl Writer {
    #[inline(never)]
    pub fn byte(&mut self, byte: u8) {
        self.0.push(byte);
    }

    pub fn number(&mut self, number: impl Into<u64>) {
        self.varint(number.into());
    }

    #[inline(never)]
    fn varint(&mut self, mut number: u64) {
        // The high bit of a byte says that another byte follows.
        while number > 0x7f {
            self.byte(number as u8 | 0x80);
            number >>= 7;
        }
        self.byte(number as u8);
    }

    pub fn signed(&mut self, number: i64) {
        // Zigzag encoding keeps numbers near 0 short, whatever their sign.
        self.varint((number << 1 ^ number >> 63) as u64);
    }

    #[inline(never)]
    pub fn text(&mut self, text: &str) {
        self.varint(text.len() as u64);
        self.0.extend_from_slice(text.as_bytes());
    }

    pub fn option<T>(&mut self, what: Option<T>, write: impl FnOnce(&mut Self, T)) {
        self.byte(u8::from(what.is_some()));
        if let Some(what) = what {
            write(self, what);
        }
    }

    pub fn list<T>(
        &mut self,
        items: impl ExactSizeIterator<Item = T>,
        mut write: impl FnMut(&mut Self, T),
    ) {
        self.varint(items.len() as u64);
        items.for_each(|item| write(self, item));
    }
}

/// Decodes values from a buffer.
///
/// The methods do not return errors. The reader remembers its first error and returns default values from then on, so
/// the caller checks [`Reader::end`] once, after reading everything.
pub struct Reader<'a> {
    rest: &'a [u8],
    error: Option<&'static str>,
}

impl<'a> Reader<'a> {
    pub fn new(rest: &'a [u8]) -> Self {
        let error = None;
        Self { rest, error }
    }

    /// Records an error, unless there is one already, and returns a default value.
    pub fn fail<T: Default>(&mut self, what: &'static str) -> T {
        self.record_error(what);
        T::default()
    }

    #[inline(never)]
    fn record_error(&mut self, what: &'static str) {
        self.error.get_or_insert(what);
        // With no input left, every later list has length 0, so reading ends quickly.
        self.rest = &[];
    }

    /// Returns whether input remains. After an error, none does.
    pub fn has_more(&self) -> bool {
        self.error.is_none() && !self.rest.is_empty()
    }

    /// Returns the first error, if any. Unread input counts as an error.
    pub fn end(&self) -> Option<&'static str> {
        let more = "scenario has trailing data";
        self.error.or((!self.rest.is_empty()).then_some(more))
    }

    #[inline(never)]
    pub fn byte(&mut self) -> u8 {
        match self.rest.split_first() {
            Some((byte, rest)) => {
                self.rest = rest;
                *byte
            }
            None => self.fail("scenario is cut off"),
        }
    }

    #[inline(never)]
    pub fn varint(&mut self) -> u64 {
        let mut number = 0;
        for place in 0..10 {
            let byte = self.byte();
            let bits = u64::from(byte & 0x7f);
            // Ten bytes carry 70 bits but only 64 fit, so the tenth byte may hold only one bit.
            if place == 9 && bits > 1 {
                break;
            }
            number |= bits << (7 * place);
            if byte < 0x80 {
                return number;
            }
        }
        self.fail("numbers are too large")
    }

    /// Reads an unsigned integer that must fit into `T`.
    pub fn number<T: TryFrom<u64> + Default>(&mut self) -> T {
        match T::try_from(self.varint()) {
            Ok(number) => number,
            Err(_) => self.fail("numbers are too large"),
        }
    }

    #[inline(never)]
    pub fn signed(&mut self) -> i64 {
        let number = self.varint();
        // Undo the zigzag encoding: the lowest bit is the sign.
        (number >> 1) as i64 ^ -((number & 1) as i64)
    }

    #[inline(never)]
    pub fn text(&mut self) -> &'a str {
        let count = self.count();
        let (text, rest) = self.rest.split_at(count);
        self.rest = rest;
        match std::str::from_utf8(text) {
            Ok(text) => text,
            Err(_) => self.fail("text is not valid UTF-8"),
        }
    }

    /// Reads a boolean: a byte that is 0 or 1.
    #[inline(never)]
    pub fn flag(&mut self) -> bool {
        match self.byte() {
            0 => false,
            1 => true,
            _ => self.fail("flags are invalid"),
        }
    }

    pub fn option<T>(&mut self, read: impl FnOnce(&mut Self) -> T) -> Option<T> {
        self.flag().then(|| read(self))
    }

    /// Reads the length of a list or string. It cannot exceed the remaining bytes, since each item takes at least one.
    #[inline(never)]
    pub fn count(&mut self) -> usize {
        let count = self.varint();
        match usize::try_from(count) {
            // Without this check, a few bytes could request an enormous allocation.
            Ok(count) if count <= self.rest.len() => count,
            _ => self.fail("lists or strings are longer than the link"),
        }
    }

    pub fn list<T>(&mut self, mut read: impl FnMut(&mut Self) -> T) -> Vec<T> {
        (0..self.count()).map(|_| read(self)).collect()
    }

    /// Reads a one-byte index, and returns that entry of `list`.
    pub fn listed<T: Copy>(&mut self, list: &[T]) -> Option<T> {
        let place = self.byte();
        let found = list.get(usize::from(place)).copied();
        found.or_else(|| self.fail("scenario has an unknown kind of entry"))
    }
}

/// Returns the index of `what` in one of the tables in `wire.rs`. The fallback of 0 is never used, because a test
/// checks that the tables are complete.
pub fn place<T: PartialEq>(list: &[T], what: &T) -> u8 {
    list.iter().position(|known| known == what).unwrap_or(0) as u8
}

/// Packs up to eight booleans into a byte, with the first in the lowest bit.
pub fn packed<const N: usize>(bits: [bool; N]) -> u8 {
    let bits = (0..).zip(bits);
    bits.fold(0, |all, (place, bit)| all | u8::from(bit) << place)
}

/// Unpacks a byte into booleans, lowest bit first.
pub fn unpacked<const N: usize>(bits: u8) -> [bool; N] {
    std::array::from_fn(|place| bits >> place & 1 == 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base64url_round_trips_and_rejects_invalid_text() {
        let known = [
            ("", ""),
            ("f", "Zg"),
            ("fo", "Zm8"),
            ("foo", "Zm9v"),
            ("foob", "Zm9vYg"),
        ];
        for (bytes, characters) in known {
            let mut text = String::new();
            to_base64url(bytes.as_bytes(), &mut text);
            assert_eq!(text, characters);
            assert_eq!(
                from_base64url(characters).as_deref(),
                Some(bytes.as_bytes())
            );
        }
        for invalid in ["Z", "Zh", "Zm9vY", "Zm9=", "Zm+v", "Zmż"] {
            assert_eq!(from_base64url(invalid), None, "{invalid}");
        }
    }

    #[test]
    fn six_bits_matches_the_alphabet() {
        let places = (0..=u8::MAX).map(six_bits);
        let known = |character| CHARACTERS.iter().position(|&known| known == character);
        assert!(places.eq((0..=u8::MAX).map(known)));
    }

    #[test]
    fn integers_round_trip_and_invalid_ones_are_reported() {
        let mut writer = Writer::default();
        let numbers = [0, 1, 127, 128, 300, u64::MAX];
        numbers.iter().for_each(|&number| writer.number(number));
        let signed = [0, -1, 1, -64, 64, i64::MIN, i64::MAX];
        signed.iter().for_each(|&number| writer.signed(number));
        let mut reader = Reader::new(&writer.0);
        assert_eq!(numbers.map(|_| reader.varint()), numbers);
        assert_eq!(signed.map(|_| reader.signed()), signed);
        assert_eq!(reader.end(), None);
        assert_eq!(reader.byte(), 0);
        assert_eq!(reader.end(), Some("scenario is cut off"));
        let mut endless = Reader::new(&[0xff; 11]);
        endless.varint();
        assert_eq!(endless.end(), Some("numbers are too large"));
    }
}

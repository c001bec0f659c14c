//! Measures and shortens the name of a field, which labels its slot on a card.

use crate::base::shorten;
use crate::view::letters::width;

/// The font size of a slot's label.
pub(super) const LABEL_FONT_SIZE: f64 = 12.0;

/// Returns the width of a field's name, in pixels.
pub fn label_width(name: &str) -> f64 {
    width(name, LABEL_FONT_SIZE)
}

/// Shortens a field's name to fit. The built-in names are never shortened, because they get at least the room of the
/// longest ones.
pub(super) fn fitting_label(name: &str, room: f64) -> String {
    let room = room
        .max(width("promised", LABEL_FONT_SIZE))
        .max(width("proposes", LABEL_FONT_SIZE));
    shortened_label(name, 2, room)
}

/// Shortens a name to fit in `room` pixels, but not below `least` characters.
pub(super) fn shortened_label(name: &str, least: usize, room: f64) -> String {
    let mut shorter = (least..=name.chars().count())
        .rev()
        .map(|length| abbreviated(name, length));
    let fitting = shorter.find(|text| width(text, LABEL_FONT_SIZE) <= room);
    fitting.unwrap_or_else(|| abbreviated(name, least))
}

/// Shortens a name to `length` characters. It keeps the last word, which distinguishes `acceptedValue` from
/// `acceptedBallot`.
fn abbreviated(name: &str, length: usize) -> String {
    let starts_word = |&(at, letter): &(usize, char)| {
        name[..at].ends_with(['.', '_'])
            || letter.is_ascii_uppercase()
                && name[..at].ends_with(|it: char| it.is_ascii_lowercase())
    };
    match name.char_indices().rfind(starts_word) {
        Some((at, _)) if (4..name.chars().count()).contains(&length) => {
            let last = String::from_iter(name[at..].chars().take(length - 2));
            shorten(&name[..at], length - last.chars().count()) + &shorten(&last, length)
        }
        _ => shorten(name, length),
    }
}

#[cfg(test)]
mod tests {
    use super::abbreviated;

    #[test]
    fn shortened_name_keeps_its_last_word() {
        let names = [
            "acceptedValue",
            "acceptedProposal",
            "accepted_n",
            "state.vote",
            "promises",
            "myValue",
        ];
        assert_eq!(
            names.map(|it| abbreviated(it, 7)),
            [
                "a…Value",
                "a…Propo",
                "accep…n",
                "st…vote",
                "promis…",
                "myValue"
            ]
        );
    }
}

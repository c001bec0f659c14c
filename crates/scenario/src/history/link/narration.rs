//! Encodes and decodes an author's notes ([`Narration`]), which are the last part of a share link.
//!
//! A note is a caption that is shown during playback. An [`Anchor`] identifies the event that a note is attached to,
//! and a [`Subject`] is a process or message that the note is about.

use crate::protocol::Kind;
use crate::scenario::{Anchor, EventNote, Narration, Subject};

use super::bytes::{Reader, Writer, place};
use super::wire::KINDS;

pub fn write(out: &mut Writer, narration: &Narration) {
    out.text(&narration.title);
    out.option(narration.start.as_ref(), write_anchor);
    out.option(narration.end.as_ref(), write_anchor);
    out.list(narration.notes.iter(), |out, note| {
        out.option(note.event.as_ref(), write_anchor);
        out.text(&note.title);
        out.text(&note.text);
        out.list(note.about.iter(), write_subject);
    });
    // The flag is written only if it is set, so that links without it are the same as in earlier releases.
    if narration.notes_only {
        out.byte(1);
    }
}

pub fn read(from: &mut Reader) -> Narration {
    Narration {
        title: from.text().into(),
        start: from.option(read_anchor),
        end: from.option(read_anchor),
        notes: from.list(|from| EventNote {
            event: from.option(read_anchor),
            title: from.text().into(),
            text: from.text().into(),
            about: from.list(read_subject),
        }),
        // The writer omits a false flag, so a byte of 0 here is an error.
        notes_only: from.has_more() && (from.flag() || from.fail("narration has unknown flags")),
    }
}

fn write_anchor(out: &mut Writer, anchor: &Anchor) {
    anchor.fields.iter().for_each(|field| out.text(field));
    out.number(anchor.nth);
}

fn read_anchor(from: &mut Reader) -> Anchor {
    Anchor {
        fields: std::array::from_fn(|_| from.text().into()),
        nth: from.number(),
    }
}

pub fn write_subject(out: &mut Writer, subject: &Subject) {
    match subject {
        Subject::Process(name) => {
            out.byte(0);
            out.text(name);
        }
        Subject::Message {
            kind,
            from,
            to,
            nth,
        } => {
            out.byte(1);
            out.byte(place(&KINDS, kind));
            out.text(from);
            out.text(to);
            out.number(*nth);
        }
    }
}

pub fn read_subject(from: &mut Reader) -> Subject {
    match from.flag() {
        false => Subject::Process(from.text().into()),
        true => Subject::Message {
            kind: from.listed(&KINDS).unwrap_or(Kind::Prepare),
            from: from.text().into(),
            to: from.text().into(),
            nth: from.number(),
        },
    }
}

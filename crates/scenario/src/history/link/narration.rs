//! Encodes and decodes an author's notes and choices of table and view ([`Authoring`]), which are the last part of a share link.
//!
//! A note is a caption that is shown during playback. An [`Anchor`] identifies the event that a note is attached to,
//! and a [`Subject`] is a process or message that the note is about.

use crate::protocol::Kind;
use crate::scenario::{Anchor, Authoring, EventNote, Narration, Origin, Subject, View};

use super::bytes::{Reader, Writer, packed, place, unpacked};
use super::wire::KINDS;

pub fn write(out: &mut Writer, authoring: &Authoring) {
    let (notes, table) = (authoring.narration.as_ref(), authoring.table);
    let empty = Narration::default();
    let narration = notes.unwrap_or(&empty);
    out.text(&narration.title);
    out.option(narration.start.as_ref(), write_anchor);
    out.option(narration.end.as_ref(), write_anchor);
    out.list(narration.notes.iter(), |out, note| {
        out.option(note.event.as_ref(), write_anchor);
        out.text(&note.title);
        out.text(&note.text);
        out.list(note.about.iter(), write_subject);
    });
    // The flags are written only if one is set, so that links without them are the same as in earlier releases.
    let has_origins = narration.notes.iter().any(EventNote::has_origin);
    let points_at_table = narration.notes.iter().any(|note| note.is_about_table);
    let flags = packed([
        narration.notes_only,
        has_origins,
        points_at_table,
        table == Some(true),
        table == Some(false),
        notes.is_none(),
        authoring.source.is_some(),
        authoring.view.is_some(),
    ]);
    if flags != 0 {
        out.byte(flags);
    }
    if points_at_table {
        for note in &narration.notes {
            out.byte(note.is_about_table.into());
        }
    }
    if has_origins {
        for note in &narration.notes {
            out.byte(note.origin as u8);
            out.option(note.history, Writer::number);
        }
    }
    if let Some(source) = &authoring.source {
        out.text(source);
    }
    if let Some(view) = authoring.view {
        out.byte(view as u8);
    }
}

pub fn read(from: &mut Reader) -> Authoring {
    let mut narration = Narration {
        title: from.text().into(),
        start: from.option(read_anchor),
        end: from.option(read_anchor),
        notes: from.list(|from| EventNote {
            event: from.option(read_anchor),
            title: from.text().into(),
            text: from.text().into(),
            about: from.list(read_subject),
            ..EventNote::default()
        }),
        notes_only: false,
    };
    // The writer omits a byte without flags, so 0 is an error.
    let [
        notes_only,
        has_origins,
        points_at_table,
        is_on,
        is_off,
        has_no_notes,
        has_source,
        has_view,
    ] = match from.has_more().then(|| from.byte()) {
        None => [false; 8],
        Some(flags @ 1..) => unpacked(flags),
        Some(_) => from.fail("narration has unknown flags"),
    };
    narration.notes_only = notes_only;
    if points_at_table {
        for note in &mut narration.notes {
            note.is_about_table = from.flag();
        }
    }
    if has_origins {
        for note in &mut narration.notes {
            (_, note.origin) = from.listed(&Origin::NAMES).unwrap_or_default();
            note.history = from.option(Reader::number);
        }
    }
    Authoring {
        narration: (!has_no_notes).then_some(narration),
        table: (is_on || is_off).then_some(is_on),
        source: has_source.then(|| from.text().into()),
        lang: None,
        view: has_view.then(|| from.listed(&View::ALL)).flatten(),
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

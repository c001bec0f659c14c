//! The log view: the table of a replicated log that animations show too, with room for whole names and commands.
//!
//! It has a *panel* for each state of the log that a note is about, and one for the end of the run. Slots that do not
//! fit continue in a further *band* below.

mod drawing;

use std::cmp::Reverse;

use crate::base::i18n::list;
use crate::base::{ProcessId, Value, phrase, t, tp};
use crate::export::film::Script;
use crate::export::language::comma_list;
use crate::protocol::{HasKind as _, Kind};
use crate::simulation::{Cluster, Envelope, Event, Fact};
use crate::view::description::{Described, Moment, Tabulator};
use crate::view::frame::Frame;
use crate::view::gist::Gist;
use crate::view::table::{Cell, Column, Mark, Row, Table, Tone};

use super::source::Source;

/// The most slots that are shown. A longer log shows its newest.
const MAX_SLOTS: usize = 24;

/// A replicated log at its notes, and at the end of a run.
pub struct Log<'a, P: Described> {
    source: &'a Source<'a, P>,
    script: &'a Script<P>,
    tabulator: Box<dyn Tabulator<P>>,
    /// The index of an event, its slot, and what it does there.
    remarks: Vec<(usize, u32, Remark)>,
    panels: Vec<Panel>,
}

/// One state of the log.
struct Panel {
    table: Table,
    /// The sentence on the commands in flight that no entry shows.
    in_flight: Option<String>,
    /// The number of events up to the last moment that it stands for.
    events: usize,
    /// The indexes of the notes that are about it.
    notes: Vec<usize>,
}

/// What the entries of a slot do not show.
enum Remark {
    /// A new leader has adopted a vote.
    Recovered,
    /// A new leader has proposed a command that it knew to be chosen.
    Known,
    /// These two commands are chosen.
    Conflict(String),
}

impl<'a, P: Described> Log<'a, P> {
    pub fn of(source: &'a Source<'a, P>, script: &'a Script<P>) -> Option<Self> {
        let mut log = Self {
            source,
            script,
            tabulator: P::tabulator(source.setup)?,
            remarks: Vec::from_iter(
                (0..source.events.len()).filter_map(|index| remark(source, index)),
            ),
            panels: Vec::new(),
        };
        let mut run = script.run.clone();
        run.seek_to(script.stops.start.unwrap_or_default());
        for (note, &(events, _)) in source.notes.iter().enumerate() {
            while run.events().len() < events && run.step() {}
            log.add_panel(run.cluster(), events, vec![note]);
        }
        log.add_panel(source.cluster, source.events.len(), Vec::new());
        let has = |mark| log.panels.iter().any(|panel| panel.table.has(mark));
        let mut legend = Vec::new();
        for &entry @ (mark, _) in log.panels.iter().flat_map(|panel| &panel.table.legend) {
            if has(mark) && !legend.contains(&entry) {
                legend.push(entry);
            }
        }
        for panel in &mut log.panels {
            panel.table.legend.clear();
        }
        log.panels.last_mut()?.table.legend = legend;
        Some(log)
    }

    /// Adds the state after this many events, or extends the last panel if that has the same.
    fn add_panel(&mut self, cluster: &Cluster<P>, events: usize, notes: Vec<usize>) {
        let (table, in_flight) = self.state(cluster, events);
        // Leave out the empty slots at the end.
        let is_used = |&index: &usize| table.rows.iter().any(|row| !is_blank(&row.cells[index]));
        let count = (0..table.columns.len()).rfind(is_used).unwrap_or(0) + 1;
        let table = slots(
            &table,
            &table,
            table.columns.get(..count).unwrap_or_default(),
        );
        match self.panels.last_mut() {
            Some(last) if last.table == table => {
                (last.events, last.in_flight) = (events, in_flight);
                last.notes.extend(notes);
            }
            _ => self.panels.push(Panel {
                table,
                in_flight,
                events,
                notes,
            }),
        }
    }

    /// Returns the log after this many events, which says what those did to each slot, and [`Panel::in_flight`].
    fn state(&self, cluster: &Cluster<P>, events: usize) -> (Table, Option<String>) {
        let setup = self.source.setup;
        let moment = Moment {
            names: P::names(setup, cluster),
            ..Moment::new(setup, cluster, Frame::UNMEASURED)
        };
        let mut table = self.tabulator.table(&moment, MAX_SLOTS);
        for column in &mut table.columns {
            let slot = column.key;
            let own = self
                .remarks
                .iter()
                .filter(|(event, key, _)| *event < events && *key as usize == slot);
            for (.., remark) in own {
                match remark {
                    Remark::Recovered => column.remark = Some(t!("a slot" @ "recovered")),
                    Remark::Known => column.remark = Some(t!("known to be chosen")),
                    Remark::Conflict(values) => column.summary.clone_from(values),
                }
            }
        }
        let in_flight = self.add_in_flight(&mut table, cluster, events);
        (table, in_flight)
    }

    /// Writes each command that is sent, but has no vote yet, into the empty entries of its receivers. Returns
    /// a sentence on those that have no such entry.
    fn add_in_flight(
        &self,
        table: &mut Table,
        cluster: &Cluster<P>,
        events: usize,
    ) -> Option<String> {
        let source = self.source;
        let proposal = |envelope: &Envelope<P::Message>| {
            (
                P::style_of(source.setup, envelope).slot,
                P::subject(&envelope.message),
            )
        };
        let has_vote = |request: &Envelope<P::Message>| {
            let is_vote = |event: &Event<P>| match &event.fact {
                Fact::Sent(reply) => {
                    reply.message.kind() == Kind::Accepted && proposal(reply) == proposal(request)
                }
                _ => false,
            };
            let earlier = source.events[..events].iter().rev();
            earlier
                .take_while(|event| event.at >= request.sent)
                .any(is_vote)
        };
        let mut requests = Vec::from_iter(cluster.under_way());
        requests.retain(|envelope| {
            envelope.message.kind() == Kind::Accept && !envelope.copy && !has_vote(envelope)
        });
        // An entry has room for one command, so the newest comes first.
        requests.sort_by_key(|envelope| Reverse(envelope.id));
        // Each slot and command, and whether an entry shows it.
        let mut commands: Vec<((u32, Value), bool)> = Vec::new();
        for envelope in requests {
            let slot = P::style_of(source.setup, envelope).slot;
            let Some(command @ (slot, value)) = slot.zip(P::subject(&envelope.message).1) else {
                continue;
            };
            let text = source.names.value_text(value);
            let is_shown = write_in_flight(table, envelope.to, slot as usize, text);
            match commands.iter_mut().find(|(other, _)| *other == command) {
                Some((_, was_shown)) => *was_shown |= is_shown,
                None => commands.push((command, is_shown)),
            }
        }
        commands.retain(|(_, is_shown)| !is_shown);
        commands.sort_by_key(|&((slot, _), _)| slot);
        let names = commands.iter().map(|&((slot, value), _)| {
            t!(
                "{item} in slot {slot}",
                item = source.names.value_text(value)
            )
        });
        (!commands.is_empty()).then(|| {
            t!(
                "Sent, but not yet arrived: {commands}.",
                commands = comma_list(names)
            )
        })
    }

    pub fn shows_choice(&self) -> bool {
        let mut columns = self.panels.iter().flat_map(|panel| &panel.table.columns);
        columns.any(|column| column.tone == Tone::Chosen)
    }

    /// Returns the slot that a note is about: the last one with a remark in the part of the story that
    /// the note ends, or else that of its latest message. A note on a crash, for example, has none.
    fn slot_of(&self, note: usize) -> Option<usize> {
        let end = self.source.notes[note].0;
        let start = self.source.breaks.iter().rfind(|&&it| it < end);
        let events = start.map_or(0, |&it| it)..end;
        let sent = |event: &Event<P>| match &event.fact {
            Fact::Sent(envelope) | Fact::Delivered(envelope) => {
                P::style_of(self.source.setup, envelope).slot
            }
            _ => None,
        };
        let remarked = self
            .remarks
            .iter()
            .rfind(|it| events.contains(&it.0))
            .map(|it| it.1);
        let slot = remarked.or_else(|| self.source.events[events].iter().rev().find_map(sent))?;
        Some(slot as usize)
    }

    /// Describes each slot of each panel in a sentence, followed by the panel's notes.
    pub fn sentences(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for Panel {
            table,
            in_flight,
            notes,
            ..
        } in &self.panels
        {
            for (index, column) in table.columns.iter().enumerate() {
                let cells = table.rows.iter().map(|row| (row.id, &row.cells[index]));
                let entries = cells.filter(|(_, cell)| cell.mark != Mark::Empty);
                let entries = entries.map(|(id, cell)| {
                    t!(
                        "{name} has {command} {ballot}",
                        name = self.source.name(id),
                        command = cell.text,
                        ballot = cell.detail
                    )
                });
                let mut cells = table.rows.iter().map(|row| &row.cells[index]);
                let sent = cells.find(|cell| cell.mark == Mark::Empty && !is_blank(cell));
                let text = comma_list(
                    entries.chain(sent.map(|cell| format!("{} {}", cell.text, cell.detail))),
                );
                let title = [column.title.to_string()]
                    .into_iter()
                    .chain(column.remark.map(String::from));
                let label = format!("{} {}", comma_list(title), column.summary);
                if !text.is_empty() {
                    sentences.push(t!("{label}: {text}"));
                }
            }
            sentences.extend(in_flight.clone());
            sentences.extend(notes.iter().map(|&note| self.source.notes[note].1.clone()));
        }
        sentences
    }
}

fn is_blank(cell: &Cell) -> bool {
    cell.mark == Mark::Empty && cell.text.is_empty()
}

/// Writes a command in flight into an entry, if that is empty. Returns whether the entry then shows the command.
fn write_in_flight(table: &mut Table, receiver: ProcessId, slot: usize, text: String) -> bool {
    let next = table.columns.last().map_or(1, |column| column.key + 1);
    for key in next..=slot.min(next + MAX_SLOTS) {
        table.columns.push(Column {
            key,
            title: phrase![t!("slot {slot}", slot = key)],
            ..Column::default()
        });
        for row in &mut table.rows {
            row.cells.push(Cell {
                mark: Mark::Empty,
                ..Cell::default()
            });
        }
    }
    // In a chosen slot, another command would look like a candidate.
    let is_open = |column: &Column| column.key == slot && column.tone != Tone::Chosen;
    let column = table.columns.iter().position(is_open);
    let row = table
        .rows
        .iter_mut()
        .find(|row| row.id == receiver && row.is_up);
    let Some(cell) = row.zip(column).map(|(row, column)| &mut row.cells[column]) else {
        return false;
    };
    if is_blank(cell) {
        (cell.text, cell.detail) = (text.clone(), tp!("in flight"));
    }
    cell.text == text
}

fn remark<P: Described>(source: &Source<P>, index: usize) -> Option<(usize, u32, Remark)> {
    match source.events[index].fact {
        Fact::Step { process, ref step } => match P::gist(&source.names, process, step)? {
            Gist::Adopts(it) if it.is_known => Some((index, it.slot?, Remark::Known)),
            Gist::Adopts(it) if !it.is_ignored => Some((index, it.slot?, Remark::Recovered)),
            _ => None,
        },
        Fact::Chosen {
            slot, vote, before, ..
        } => {
            let before = before.filter(|before| before.value != vote.value)?;
            let [first, second] = [before, vote].map(|it| source.names.value_text(it.value));
            Some((
                index,
                slot?,
                Remark::Conflict(format!("✗ {}", list(vec![first, second]))),
            ))
        }
        _ => None,
    }
}

/// Returns a state of the log with the rows of `last` and these columns. What it does not have yet is empty.
fn slots(table: &Table, last: &Table, columns: &[Column]) -> Table {
    let place = |column: &Column| table.columns.iter().position(|it| it.key == column.key);
    let row = |row: &Row| {
        let own = table.rows.iter().find(|it| it.id == row.id);
        let cell = |column| {
            let cell = own
                .zip(place(column))
                .map(|(own, place)| own.cells[place].clone());
            cell.unwrap_or(Cell {
                mark: Mark::Empty,
                ..Cell::default()
            })
        };
        Row {
            id: row.id,
            is_up: own.is_none_or(|own| own.is_up),
            is_leader: own.is_some_and(|own| own.is_leader),
            cells: columns.iter().map(cell).collect(),
        }
    };
    let column = |column: &Column| match place(column) {
        Some(place) => table.columns[place].clone(),
        None => Column {
            title: column.title.clone(),
            ..Column::default()
        },
    };
    Table {
        columns: columns.iter().map(column).collect(),
        rows: last.rows.iter().map(row).collect(),
        legend: last.legend.clone(),
        source: None,
    }
}

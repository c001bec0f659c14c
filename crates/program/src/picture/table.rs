//! The newest slots of a program's replicated log as a table, with a row for each server. The entries come from the
//! program's optional `status()` function. Without that, the table shows only committed entries.

use paxos_sim::base::{ProcessId, phrase};
use paxos_sim::simulation::{Cluster, Process};
use paxos_view::view::description::{Moment, Tabulator};
use paxos_view::view::log_table::{ending, numbered};
use paxos_view::view::table::{Cell, Column, Mark, Row, Table, Tone};

use crate::protocol::Programmed;
use crate::reply::Learned;
use crate::status::{LogEntry, hue_of, slot_of};

/// The legend's words for an entry that a server has stored.
pub const STORED: &str = "stored";
/// The legend's words for an entry that a server has committed.
pub const COMMITTED: &str = "known to be committed";

const LEGEND: [(Mark, &str); 2] = [(Mark::Pale, STORED), (Mark::Framed, COMMITTED)];

/// The log's [`Tabulator`]. It reads the cluster's state, and needs no events.
pub struct Log;

impl Tabulator<Programmed> for Log {
    fn columns(&self) -> (f64, usize) {
        // The minimum width of a column in pixels, and the number of columns in a wide picture.
        (62.0, 6)
    }

    fn table(&self, moment: &Moment<Programmed>, most: usize) -> Table {
        log_table(moment.cluster, most)
    }
}

/// Returns the table of the newest `most` slots. A column's key is its slot.
pub fn log_table(cluster: &Cluster<Programmed>, most: usize) -> Table {
    let monitor = cluster.observer();
    let servers = || cluster.processes().filter(|it| !cluster.roles(it.0).client);
    let lengths = servers().filter_map(|(_, it)| it.node.status.as_ref()?.length);
    let longest = lengths.max();
    let used = longest.unwrap_or(0).max(monitor.slots.last());
    let most = most.clamp(1, 15);
    // A table of more than four columns ends with an empty column for the next command.
    let mut slots = ending(used + u32::from(most > 4), most);
    // The first column shows an earlier slot if one matters more: a conflict (two values committed for one slot), or
    // else the first uncommitted slot, which holds up execution.
    let conflict = monitor.conflict.as_ref().and_then(|it| slot_of(&it.0));
    slots[0] = slots[0].min(conflict.unwrap_or(monitor.slots.prefix + 1));
    let column = |&slot: &u32| {
        let is_committed = monitor.slots.contains(slot);
        let (tone, summary) = match is_committed {
            _ if conflict == Some(slot) => (Tone::Violation, "conflict"),
            true => (Tone::Chosen, ""),
            false if slot < monitor.slots.last() => (Tone::Plain, "gap"),
            false => (Tone::Plain, ""),
        };
        Column {
            key: slot as usize,
            title: phrase![format!(
                "{}slot {slot}{}",
                if is_committed { "◆ " } else { "" },
                omission_after(slot as usize, slots.get(1).map(|&second| second as usize))
            )],
            summary: summary.into(),
            tone,
            ..Column::default()
        }
    };
    let row = |(id, process): (ProcessId, &Process<Programmed>)| Row {
        id,
        is_up: process.up,
        is_leader: process.node.is_leader(),
        cells: Vec::from_iter(slots.iter().map(|&it| cell(cluster, id, process, it))),
    };
    Table {
        columns: slots.iter().map(column).collect(),
        rows: servers().map(row).collect(),
        // Only `status()` reports entries that are not committed.
        legend: LEGEND[usize::from(longest.is_none())..].to_vec(),
        source: None,
    }
}

/// Returns an ellipsis if the table leaves out slots after this one. It does so only before its `second` column.
pub fn omission_after(slot: usize, second: Option<usize>) -> &'static str {
    if second > Some(slot + 1) { " …" } else { "" }
}

/// Returns the cell for one server and slot: the entry that `status()` reports, or else the value that the server has
/// committed.
fn cell(
    cluster: &Cluster<Programmed>,
    id: ProcessId,
    process: &Process<Programmed>,
    slot: u32,
) -> Cell {
    let (monitor, node, key) = (cluster.observer(), &process.node, slot.to_string());
    let conflict = monitor.conflict.as_ref().filter(|it| it.0 == key);
    let is_committed = node.committed.contains(slot);
    let first = monitor.committed.get(&key).map(|(_, value)| value);
    // The value that this server has committed, if it has committed one.
    let own = conflict
        .filter(|(_, second, _)| *second == id)
        .map(|(.., value)| value)
        .or(first);
    let committed = || {
        let value = own?;
        Some(LogEntry {
            term: String::new(),
            command: as_command(value).into(),
            request: value.command.clone(),
        })
    };
    let status = node.status.as_deref();
    let stored = status.and_then(|it| it.entry(slot)).cloned();
    let Some(entry) = stored.or_else(|| is_committed.then(committed)?) else {
        let is_omitted = status.is_some_and(|it| it.omits(slot));
        return Cell {
            mark: Mark::Empty,
            text: if is_omitted { "…" } else { "" }.into(),
            ..Cell::default()
        };
    };
    Cell {
        mark: match is_committed {
            true if conflict.is_some() => Mark::Wrong,
            true => Mark::Framed,
            false => Mark::Pale,
        },
        hue: hue_of(&entry.term),
        // If the conflicting commands have the same text, show their ids too.
        text: match (conflict, first.zip(own)) {
            (Some((.., second)), Some((first, own)))
                if is_committed && as_command(first) == as_command(second) =>
            {
                own.command
                    .as_deref()
                    .map_or(own.text.clone(), |[id, text]| format!("#{id} {text}"))
            }
            _ => match entry.request.as_deref() {
                Some([id, text]) if cluster.is_workload_command(text) => numbered(text, id),
                _ => entry.command,
            },
        },
        detail: phrase![entry.term],
        ..Cell::default()
    }
}

/// Returns the client command in a committed value, `no-op` for `null`, or else the value's text.
fn as_command(value: &Learned) -> &str {
    match value.command.as_deref() {
        Some([_, text]) => text,
        None if value.json == "null" => "no-op",
        None => &value.text,
    }
}

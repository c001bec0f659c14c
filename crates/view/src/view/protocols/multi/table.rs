//! The end of the replicated log, for exports.

use crate::base::{Phrase, phrase, shorten, shorten_name};
use crate::simulation::{Cluster, Names, Setup};
use crate::view::area::Area;
use crate::view::element::Element;
use crate::view::face::parts::{Anchor, Text};
use crate::view::frame::Frame;
use crate::view::geometry::Point;
use crate::view::hues::{CLASSES, Hues};
use crate::view::log_table::{LogTable, Row, State, in_cell};
use crate::view::scene::text::text;

/// How many slots and servers it shows.
const SLOTS: usize = 6;
const ROWS: usize = 15;
/// The width of a slot, and of the servers' names before the first one.
const SLOT: f64 = 62.0;
const NAMES: f64 = 44.0;

/// Draws the head and each row of the table, to the right of the stage. Empty if the cluster has no log.
pub fn table(setup: &Setup, names: &Names, cluster: &Cluster, stage: Frame) -> Vec<Element> {
    let Some(table) = LogTable::newest(cluster, SLOTS) else {
        return Vec::new();
    };
    let hues = Hues(setup);
    let rows = &table.rows[..table.rows.len().min(ROWS)];
    let high = ((stage.height - 24.0) / (rows.len() + 1) as f64).min(48.0);
    let top = (stage.height - high * rows.len() as f64) / 2.0;
    let center = |row: usize, column: usize| Point {
        x: stage.width + NAMES + SLOT * (column as f64 + 0.5),
        y: top + high * row as f64,
    };
    let write = |Point { x, y }: Point, by: f64, kind, says: Phrase| {
        let words = Text {
            at: Point { x, y: y + by + 4.0 },
            anchor: Anchor::Middle,
            size: 11.5,
            kind,
            says,
        };
        text(hues, &words)
    };
    let head = table.slots.iter().enumerate().map(|(index, column)| {
        write(
            center(0, index),
            0.0,
            "label",
            phrase![format!("slot {}", column.slot)],
        )
    });
    let draw = |(line, row): (usize, &Row)| {
        let at = Point {
            x: stage.width + NAMES / 2.0,
            ..center(line, 0)
        };
        let name = phrase![shorten_name(&setup.spec(row.id).name, 5)];
        let mut parts = vec![write(at, 0.0, "who", name)];
        for (index, cell) in row.cells.iter().enumerate() {
            let at = center(line, index);
            let (w, h) = (SLOT / 2.0 - 1.5, high / 2.0 - 3.0);
            let hue = cell.vote.map_or("none", |vote| CLASSES[hues.of_vote(vote)]);
            let classes = match cell.state {
                _ if table.is_wrong(row, index, cluster) => ["slot", "bad", "framed"],
                State::Empty | State::Voted => ["slot", hue, ""],
                State::Chosen | State::Executed => ["slot", hue, "framed"],
            };
            parts.push(Element::rectangle(&classes, Area { at, w, h }, 7.0));
            let Some(vote) = cell.vote else { continue };
            let command = phrase![shorten(&in_cell(cluster, vote.value).0, 8)];
            if h < 16.0 {
                parts.push(write(at, 0.0, "says", command));
            } else {
                let state = phrase![names.ballot(vote.ballot), " ", cell.state.sign()];
                parts.extend([
                    write(at, -8.0, "says", command),
                    write(at, 8.0, "label", state),
                ]);
            }
        }
        Element::default().with_all(parts)
    };
    let head = Element::default().with_all(head);
    [head]
        .into_iter()
        .chain((1..).zip(rows).map(draw))
        .collect()
}

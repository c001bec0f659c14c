//! Multi-Paxos in a film: its servers and clients, and the end of the replicated log beside them.

use std::fmt::Write as _;

use crate::base::{ProcessId, hundredths, phrase, shorten, shorten_name};
use crate::export::svg::CLASSES;
use crate::simulation::{Cluster, Names};
use crate::view::area::Area;
use crate::view::face::{Anchor, Text};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape};
use crate::view::log_table::{LogTable, Row, State};
use crate::view::server::{CROWN, Role, Status, TIMER_GAP};

use super::draw::{Pen, rectangle, shape};

/// The width of the table.
pub const WIDTH: f64 = 420.0;
/// How many slots and servers it shows.
const SLOTS: usize = 4;
const ROWS: usize = 15;
/// The width of a slot, and of the servers' names before the first one.
const SLOT: f64 = 88.0;
const NAMES: f64 = 56.0;

/// Draws a server or a client.
pub fn process(
    pen: Pen,
    names: &Names,
    id: ProcessId,
    status: &Status,
    (at, outline): (Point, Shape),
) -> String {
    let mut svg = format!("<g transform=\"translate({at})\">");
    let mut face = status.face(names, &pen.0.0.spec(id).name, outline);
    // The dark look of a crashed process must not reach its captions, which stand on the paper.
    let captions = face
        .texts
        .split_off(face.texts.partition_point(|text| text.kind == "who"));
    svg += if status.role == Role::Down {
        "<g class=\"down\">"
    } else {
        "<g>"
    };
    if face.badge.is_none() {
        shape(&mut svg, &["card"], Point { x: 0.0, y: 0.0 }, outline);
    }
    pen.face(&mut svg, id, &face);
    svg += "</g>";
    captions.iter().for_each(|text| pen.text(&mut svg, text));
    if status.role == Role::Leader {
        let y = hundredths(-outline.half_height() - TIMER_GAP);
        let _ = write!(
            svg,
            "<path class=\"c gold\" transform=\"translate(0 {y})\" d=\"{CROWN}\"/>"
        );
    }
    svg + "</g>"
}

/// Draws the head and each row of the table, to the right of the stage. Empty if the cluster has no log.
pub fn table(pen: Pen, names: &Names, cluster: &Cluster, stage: Frame) -> Vec<String> {
    let Some(table) = LogTable::newest(cluster, SLOTS) else {
        return Vec::new();
    };
    let rows = &table.rows[..table.rows.len().min(ROWS)];
    let high = ((stage.height - 24.0) / (rows.len() + 1) as f64).min(48.0);
    let top = (stage.height - high * rows.len() as f64) / 2.0;
    let center = |row: usize, column: usize| Point {
        x: stage.width + NAMES + SLOT * (column as f64 + 0.5),
        y: top + high * row as f64,
    };
    let write = |svg: &mut String, Point { x, y }: Point, kind, says| {
        let at = Point { x, y: y + 4.0 };
        pen.text(
            svg,
            &Text {
                at,
                anchor: Anchor::Middle,
                size: 12.0,
                kind,
                says,
            },
        );
    };
    let mut head = String::new();
    for (index, column) in table.slots.iter().enumerate() {
        write(
            &mut head,
            center(0, index),
            "label",
            phrase![format!("slot {}", column.slot)],
        );
    }
    let draw = |(line, row): (usize, &Row)| {
        let mut svg = String::new();
        let name = Point {
            x: stage.width + NAMES / 2.0,
            ..center(line, 0)
        };
        write(
            &mut svg,
            name,
            "who",
            phrase![shorten_name(&pen.0.0.spec(row.id).name, 6)],
        );
        for (index, cell) in row.cells.iter().enumerate() {
            let area = Area {
                at: center(line, index),
                w: SLOT / 2.0 - 3.0,
                h: high / 2.0 - 3.0,
            };
            let hue = cell
                .vote
                .map_or("none", |vote| CLASSES[pen.0.of_vote(vote)]);
            let classes = match cell.state {
                _ if table.is_wrong(row, index, cluster) => ["slot", "bad"],
                State::Empty | State::Voted => ["slot", hue],
                State::Chosen => ["chosen", ""],
                State::Executed => ["slot", "known"],
            };
            rectangle(&mut svg, &classes, &area, 7.0);
            let Some(vote) = cell.vote else { continue };
            let command = phrase![shorten(cluster.text(vote.value), 11)];
            if area.h < 16.0 {
                write(&mut svg, area.at, "says", command);
            } else {
                let line = |by: f64| Point {
                    y: area.at.y + by,
                    ..area.at
                };
                write(&mut svg, line(-8.0), "says", command);
                write(
                    &mut svg,
                    line(8.0),
                    "label",
                    phrase![names.ballot(vote.ballot), " ", cell.state.sign()],
                );
            }
        }
        svg
    };
    [head]
        .into_iter()
        .chain((1..).zip(rows).map(draw))
        .collect()
}

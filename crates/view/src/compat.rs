//! Deprecated public items that the web page no longer uses. `docs/upgrading.md` lists their replacements.
//!
//! The *stage* is the picture of a cluster, and a *card* is a box on it that lists a process's state.

use crate::base::Quorums;
use crate::export::lamport::State;
use crate::protocol::{Any, AnyMessage, Mutations};
use crate::scenario::{PLANE_HEIGHT, PLANE_WIDTH, Place};
use crate::simulation::{Cluster, Envelope, Event, Names, Process, ProcessSpec};
use crate::view::area::Area;
use crate::view::cards::Cards;
use crate::view::description::{Described as _, Moment, Placement};
use crate::view::diagram::strip::{BUDGET, is_in, place_labels, segment};
use crate::view::diagram::{OrientedBox, Space, Stroke};
use crate::view::face::card::{card, diamond};
use crate::view::face::parts::Face;
use crate::view::face::round::server_or_client;
use crate::view::flights::layout::{Flight, lay_out};
use crate::view::frame::{Frame, LEAST_AREA, PLANE};
use crate::view::geometry::{Point, Shape};
use crate::view::protocols::{multi, single};
use crate::view::server::Status;
use crate::view::time_scale::TimeScale;

/// Lays out the card of a process. `planned` is the value that the scenario's script will tell it to propose.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn face(
    cards: &Cards,
    names: &Names,
    quorums: &Quorums,
    spec: &ProcessSpec,
    process: &Process,
    planned: Option<&str>,
) -> Face {
    card(
        cards,
        Default::default(),
        spec,
        &single::node(names, quorums, spec.roles, process, planned),
    )
}

/// Lays out the diamond of a learner and the caption below it, which may extend `reach` pixels to either side.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn below(
    cards: &Cards,
    names: &Names,
    quorums: &Quorums,
    spec: &ProcessSpec,
    process: &Process,
    reach: f64,
) -> Face {
    diamond(
        cards,
        spec,
        &single::node(names, quorums, spec.roles, process, None),
        reach,
    )
}

/// Lays out the first `most` messages in flight, avoiding the `written` areas, which have text. `figures` has each
/// process's center and outline, and `still` says whether playback is paused.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn flights(
    names: &Names,
    cluster: &Cluster,
    most: usize,
    frame: Frame,
    figures: &[(Point, Shape)],
    written: &[Area],
    still: bool,
) -> Vec<Flight> {
    let moment = Moment {
        setup: names.setup(),
        cluster,
        names: *names,
        viewer: None,
        key_ballot: None,
        left_behind: Vec::new(),
        shows_only_cited: false,
        extra_rows: Default::default(),
    };
    let placement = Placement {
        frame,
        figures,
        subject: &[],
    };
    let mut envelopes = cluster.by_number(most).into_iter();
    let all = lay_out(&moment, most, placement, written, still).into_iter();
    all.filter_map(|flight| {
        Some(Flight {
            envelope: envelopes.find(|its| its.id == flight.envelope.id)?.clone(),
            way: flight.way,
            label: flight.label,
            labelled: flight.labelled,
            half: flight.half,
            pose: flight.pose,
        })
    })
    .collect()
}

/// Returns whether a message is drawn small, with a label only while the user points at it.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn is_quiet(envelope: &Envelope) -> bool {
    matches!(&envelope.message, AnyMessage::Multi(it) if multi::is_quiet(it, envelope.to))
}

/// A label along a message's line in the space-time diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The middle of the label's baseline, in pixels.
    pub at: Point,
    /// The rotation, in degrees.
    pub turn: f64,
    /// The label's text.
    pub text: String,
    /// The message that it labels.
    pub stroke: Stroke,
}

/// Returns the brief label of a message.
#[deprecated(note = "`export::space_time_diagram` draws the whole diagram")]
pub fn brief(names: &Names, message: &AnyMessage) -> String {
    Any::label(names, message, true).to_string()
}

/// Places as many message labels as fit without covering each other or the `taken` points. Of several messages with the
/// same content from or to one process, only one gets a label.
#[deprecated(note = "`export::space_time_diagram` draws the whole diagram")]
pub fn lines<'a>(
    strokes: impl Iterator<Item = &'a Stroke>,
    scale: &TimeScale,
    words: impl Fn(&Stroke) -> String,
    taken: Vec<Point>,
) -> Vec<Line> {
    let strokes = Vec::from_iter(strokes.filter(|it| is_in(it, scale)));
    let lines = strokes.iter().map(|it| segment(it, scale)).collect();
    let mut space = Space::new(scale, f64::MAX, lines, BUDGET);
    for at in taken {
        space.take(OrientedBox::level(at, (6.5, 6.5)));
    }
    let texts = |stroke: &Stroke| Vec::from_iter(Some(words(stroke)).filter(|it| !it.is_empty()));
    // A label's baseline lies 4 pixels from the center of its box, across the message's line.
    let line = |(stroke, place, text): (&Stroke, OrientedBox, String)| Line {
        at: Point {
            x: place.center.x + 4.0 * place.across().x,
            y: place.center.y + 4.0 * place.across().y,
        },
        turn: place.along.y.atan2(place.along.x).to_degrees(),
        text,
        stroke: stroke.clone(),
    };
    let placed = place_labels(&strokes, scale, &texts, &|_| false, &mut space, false);
    placed.into_iter().map(line).collect()
}

impl Status {
    /// Lays out the name inside an outline of this shape, and as much of the status below it as fits.
    #[deprecated(note = "`export::Film` draws the whole stage")]
    pub fn face(&self, names: &Names, name: &str, shape: Shape) -> Face {
        server_or_client(&multi::of_status(names, self), name, shape)
    }
}

#[doc(hidden)]
impl State {
    #[deprecated(note = "use `apply`")]
    pub fn follow(&mut self, events: &[Event], rules: Mutations) -> bool {
        self.apply(events, rules)
    }
}

#[doc(hidden)]
impl Frame {
    #[deprecated(note = "use `of`")]
    pub fn fitted(mut self, places: &[Place]) -> Self {
        let span = |of: fn(&Place) -> f64, whole: f64| {
            let low = places.iter().map(of).fold(whole, f64::min);
            let high = places.iter().map(of).fold(0.0, f64::max);
            let padding = (whole * LEAST_AREA - (high - low)).max(0.0) / 2.0;
            (low - padding, high + padding)
        };
        let (left, right) = span(|place| place.x, PLANE_WIDTH);
        let (top, bottom) = span(|place| place.y, PLANE_HEIGHT);
        self.area = (
            Place { x: left, y: top },
            Place {
                x: right,
                y: bottom,
            },
        );
        self
    }

    #[deprecated(note = "use `area`")]
    pub fn is_fitted(&self) -> bool {
        self.area != PLANE
    }
}

//! Keeps the messages of a paused run where they rest while the user breaks things.

use crate::simulation::{MessageId, Millis};
use crate::view::flights::Flight;
use crate::view::geometry::Point;
use crate::view::style::Style;

/// The most positions that are kept from earlier pauses.
const MAX_EARLIER: usize = 200;
/// Messages stay clear of each other for about one part in this many of their flight.
const SOON: u64 = 6;

/// The messages as they were first laid out at the latest pause, sorted by id.
#[derive(Default)]
pub struct Rests {
    time: Millis,
    flights: Vec<Flight<Style>>,
    /// Where messages rested before, latest last, so that the cross of a dropped one outlasts the next pause.
    earlier: Vec<Rest>,
}

struct Rest {
    time: Millis,
    id: MessageId,
    at: Point,
}

impl Rests {
    /// Puts the messages back where they were, if no time has passed and none is new. A fault in the past opens a
    /// branch, so this also holds across branches. If this pause `interrupts` playback soon after the previous one, they
    /// stay where they have flown since.
    pub fn keep(&mut self, time: Millis, flights: &mut [Flight<Style>], interrupts: bool) {
        let known = |flight: &Flight<Style>| {
            let (known, envelope) = (self.find(self.time, flight.envelope.id)?, &flight.envelope);
            if known.label != flight.label {
                return None;
            }
            // A partition shortens the paths that it cuts.
            if known.way != flight.way {
                return Some((flight.pose, flight.labelled));
            }
            let (mut pose, mut labelled) = (known.pose, known.labelled);
            let passed = time.0.checked_sub(self.time.0)?;
            if passed > 0 {
                let from = Some((self.time.0 as f64, pose.at));
                labelled = flight.labelled;
                pose.at = if labelled {
                    flight.label_at(time.0 as f64, from)
                } else {
                    flight.at(time.0 as f64, from)
                };
            }
            let is_soon = passed * SOON <= envelope.arrives.since(envelope.since).0;
            (passed == 0 || interrupts && is_soon && !envelope.held).then_some((pose, labelled))
        };
        if let Some(rests) = flights.iter().map(known).collect::<Option<Vec<_>>>() {
            for (flight, rest) in flights.iter_mut().zip(rests) {
                (flight.pose, flight.labelled) = rest;
            }
            if time == self.time {
                return;
            }
            hide_covering_labels(flights);
        }
        self.earlier.extend(self.flights.iter().map(|flight| Rest {
            time: self.time,
            id: flight.envelope.id,
            at: flight.pose.at,
        }));
        self.earlier
            .drain(..self.earlier.len().saturating_sub(MAX_EARLIER));
        (self.time, self.flights) = (time, flights.to_vec());
    }

    /// Returns where a message was shown at this time, if the run was paused then.
    pub fn position(&self, time: Millis, id: MessageId) -> Option<Point> {
        if let Some(flight) = self.find(time, id) {
            return Some(flight.pose.at);
        }
        let mut earlier = self.earlier.iter();
        Some(earlier.rfind(|rest| rest.time == time && rest.id == id)?.at)
    }

    fn find(&self, time: Millis, id: MessageId) -> Option<&Flight<Style>> {
        let index = self.flights.binary_search_by_key(&id, |it| it.envelope.id);
        (self.time == time).then_some(&self.flights[index.ok()?])
    }
}

/// Turns each label that covers another message into a marker.
fn hide_covering_labels(flights: &mut [Flight<Style>]) {
    let area = |flight: &Flight<Style>| flight.label_area(flight.pose.at);
    for index in 0..flights.len() {
        let own = area(&flights[index]);
        let covered = flights
            .iter()
            .filter(|other| own.covers(&area(other)) > 0.0);
        // A label also covers itself.
        let is_clear = covered.count() == 1;
        flights[index].labelled &= is_clear;
    }
}

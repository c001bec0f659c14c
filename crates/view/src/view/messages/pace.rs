//! Chooses the playback speed: slow enough to follow each message, and fast while no message is in flight.

use crate::history::Run;
use crate::protocol::Protocol;
use crate::simulation::Millis;
use crate::view::description::Described;

use crate::view::geometry::within;

/// The default speed, in virtual milliseconds per real millisecond. A message with a delay of 60 ms takes 1.5 s.
const DEFAULT_SPEED: f64 = 0.04;
/// The shortest time for which a message is shown in flight, in real milliseconds, so that its label can be read.
pub const SHORTEST_FLIGHT: f64 = 800.0;
/// The longest time for which a message is shown in flight, in real milliseconds. It takes longer if a faster message,
/// or a large number of messages, slows playback down.
pub const LONGEST_FLIGHT: f64 = 2_500.0;
/// The most message arrivals per real second. More would be impossible to follow, and each redraws the picture. This
/// limit never slows playback below the default speed.
const MAX_ARRIVALS: f64 = 40.0;
/// The longest wait for the next event while no message is in flight, in real milliseconds.
const LONGEST_WAIT: f64 = 800.0;

/// Returns the playback speed until the next event or the next pause for a caption, in virtual milliseconds per real
/// millisecond.
///
/// The message in flight with the shortest delay decides. A longer delay never gives a lower speed, so the other
/// messages are shown for at least as long as each would be alone.
pub fn pace<P: Described + 'static>(run: &Run<P>) -> f64 {
    pace_until(run, &|| run.next_beat().or(run.next_due()))
}

/// Like [`pace`], for any protocol. If no message is in flight, `next` returns the time at which there is something to
/// show.
#[doc(hidden)]
pub fn pace_until<P: Protocol>(run: &Run<P>, next: &dyn Fn() -> Option<Millis>) -> f64 {
    let cluster = run.cluster();
    // Ignore messages from a process to itself, which arrive at once and are not animated.
    let flights = cluster.in_flight().filter(|its| !its.is_own());
    let delays = flights.map(|its| its.arrives.since(its.since).0);
    let delays = delays.filter(|&delay| delay > 0);
    let (count, quickest) = delays.fold((0, None), |(count, quickest), delay| {
        (
            count + 1,
            Some(quickest.map_or(delay, |other| delay.min(other))),
        )
    });
    match quickest {
        Some(delay) => {
            let delay = delay as f64;
            let longest = LONGEST_FLIGHT.max(f64::from(count) * 1_000.0 / MAX_ARRIVALS);
            delay / within(delay / DEFAULT_SPEED, SHORTEST_FLIGHT, longest)
        }
        None => {
            let wait = next().map_or(0, |next| next.since(cluster.now()).0);
            // If the cluster has heartbeats, wait longer, so that the user can watch its election timers run down.
            let longest = match run.scenario().setup.heartbeat {
                Some(_) => LONGEST_FLIGHT,
                None => LONGEST_WAIT,
            };
            DEFAULT_SPEED.max(wait as f64 / longest)
        }
    }
}

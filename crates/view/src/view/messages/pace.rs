//! How fast time passes in a run that plays: so that each message can be followed, and nobody waits
//! where nothing flies.

use crate::history::Run;
use crate::protocol::Protocol;
use crate::simulation::Millis;
use crate::view::description::Described;

use crate::view::geometry::within;

/// Virtual milliseconds that pass in a real one, where nothing is too quick or too slow for it: a
/// message of 60 ms flies for 1.5 s.
const USUAL: f64 = 0.04;
/// No message flies for less, in real milliseconds: its label could not be read.
pub const SHORTEST_FLIGHT: f64 = 800.0;
/// None flies for longer, unless a quicker one has to be seen meanwhile.
pub const LONGEST_FLIGHT: f64 = 2_500.0;
/// Nor do more than so many arrive in a real second, where that is possible at the usual pace: nobody could
/// follow them, and each changes the picture.
const MOST_ARRIVALS: f64 = 40.0;
/// Where nothing flies, the next event takes no longer than this to come.
const LONGEST_WAIT: f64 = 800.0;

/// Virtual milliseconds that pass in a real one until something happens.
///
/// The quickest message in the air decides. What it passes at does not fall with its delay, so a
/// slower one never flies for less than it would alone.
pub fn pace<P: Described + 'static>(run: &Run<P>) -> f64 {
    pace_until(run, &|| run.next_beat().or(run.next_due()))
}

/// The same for any protocol. `next` says when playback has something to show, if no message is in flight.
#[doc(hidden)]
pub fn pace_until<P: Protocol>(run: &Run<P>, next: &dyn Fn() -> Option<Millis>) -> f64 {
    let cluster = run.cluster();
    // What a process tells itself arrives at once and is not seen flying.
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
            let longest = LONGEST_FLIGHT.max(f64::from(count) * 1_000.0 / MOST_ARRIVALS);
            delay / within(delay / USUAL, SHORTEST_FLIGHT, longest)
        }
        None => {
            let wait = next().map_or(0, |next| next.since(cluster.now()).0);
            // Election timers are there to be watched.
            let longest = match run.scenario().setup.heartbeat {
                Some(_) => LONGEST_FLIGHT,
                None => LONGEST_WAIT,
            };
            USUAL.max(wait as f64 / longest)
        }
    }
}

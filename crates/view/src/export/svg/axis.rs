//! The time axis of the exported space-time diagram, which maps each *moment* to a position in pixels. A moment is a
//! time plus a logical step, which orders the events within one millisecond.
//!
//! The scale adapts to the run. A message with the median delay is as wide as its label needs, so networks with delays
//! of milliseconds and of minutes look alike. Idle periods are shortened (*cut*), and an axis that is too wide is
//! wrapped into several *strips*, like lines of text. A [`Stroke`] is a message's line, and a *lane* is a process's
//! row.
//!
//! In a text script or a manual run, the times only put the events in order. Such an axis is not to scale: it gives
//! each message the room that its label needs.

use crate::view::diagram::{Fate, Stroke, tick};

use super::moments::{Moment, Moments};
use super::wrap::{MAX_STRIP_WIDTH, breaks};

/// The width of a message with the median delay.
const MESSAGE_WIDTH: f64 = 160.0;
/// The area that a label needs with its margins, in square pixels.
const LABEL_AREA: f64 = 7_000.0;
/// The widest idle period that is drawn to scale.
const MAX_IDLE_WIDTH: f64 = 280.0;
/// The width to which a longer idle period is shortened.
const CUT_WIDTH: f64 = 40.0;
/// The width of a delivered message on an axis that is not to scale, by the number of messages that arrive with it.
const ORDERED_WIDTHS: [f64; 6] = [140.0, 140.0, 140.0, 170.0, 200.0, 230.0];
/// The width of a message that is not delivered, on such an axis.
const STUB_WIDTH: f64 = 80.0;
/// The least distance between two moments on such an axis.
const STEP_WIDTH: f64 = 16.0;
/// The average width of a strip, if a run is so long that the number of strips is limited.
const STRIP_WIDTH: f64 = 530.0;
/// The largest factor by which a strip is widened to fill the column.
const MAX_EXPANSION: f64 = 1.3;
/// The minimum width of the axis.
const MIN_WIDTH: f64 = 550.0;
/// The width up to which the axis is never compressed, even if it must stay in one strip.
const MAX_UNWRAPPED_WIDTH: f64 = 6_000.0;
/// The maximum height of all strips together.
const MAX_TOTAL_HEIGHT: f64 = 26_000.0;
/// If a strip is taller than this, the diagram is not wrapped into several strips.
const MAX_WRAPPED_HEIGHT: f64 = 1_500.0;

/// A range of the axis, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch {
    pub from: f64,
    pub to: f64,
}

/// An idle period that is shortened.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cut {
    pub stretch: Stretch,
    /// Its real duration, in milliseconds.
    pub time: u64,
}

/// The position of every moment, in pixels from the start, before the axis is wrapped into strips.
#[derive(Debug)]
pub struct Axis {
    /// Each moment with its position, in ascending order.
    places: Vec<(Moment, f64)>,
    pub cuts: Vec<Cut>,
    pub strips: Vec<Stretch>,
    /// Pixels per millisecond, or `None` if the axis shows only the order of events.
    pub scale: Option<f64>,
}

impl Axis {
    /// Lays out the axis for these moments, to scale if the run `is_timed`. The strips are `height` pixels high, and
    /// `gap` pixels apart.
    #[inline(never)]
    pub fn of<M>(
        strokes: &[Stroke<M>],
        moments: &Moments,
        is_timed: bool,
        height: f64,
        gap: f64,
    ) -> Self {
        // The axis begins at time 0, even if nothing happens then.
        let mut all = vec![Moment::default()];
        for &(start, end) in &moments.strokes {
            all.extend([start, end]);
        }
        all.extend_from_slice(&moments.marks);
        all.sort_unstable();
        all.dedup();
        let mut axis = Self {
            places: Vec::with_capacity(all.len()),
            cuts: Vec::new(),
            strips: Vec::new(),
            scale: is_timed.then(|| scale(strokes, &all, height)),
        };
        match axis.scale {
            Some(scale) => axis.lay_out_to_scale(&all, scale),
            None => axis.lay_out_in_order(&all, strokes, moments),
        }
        let max_strips = match height > MAX_WRAPPED_HEIGHT {
            true => 1.0,
            false => (MAX_TOTAL_HEIGHT / (height + gap)).floor(),
        };
        let max_width = (max_strips * STRIP_WIDTH).max(MAX_UNWRAPPED_WIDTH);
        // If the run is too long, compress the whole axis instead of leaving a part out.
        if axis.width() > max_width {
            axis.stretch(max_width / axis.width());
        }
        axis.strips = vec![Stretch {
            from: 0.0,
            to: axis.width(),
        }];
        if max_strips > 1.0 {
            axis.wrap(&axis.in_flight(strokes, moments), max_strips);
        }
        // Let the widest strip fill the column.
        let widths = axis.strips.iter().map(|strip| strip.to - strip.from);
        let widest = widths.fold(0.0, f64::max);
        if widest > 0.0 && widest < MIN_WIDTH {
            axis.stretch(MIN_WIDTH / widest);
        }
        axis
    }

    /// Puts each of these sorted moments as far left as the messages that end in it allow.
    fn lay_out_in_order<M>(&mut self, all: &[Moment], strokes: &[Stroke<M>], moments: &Moments) {
        self.places.extend(all.iter().map(|&moment| (moment, 0.0)));
        // For each moment, the messages that end in it: the index of their start, and whether they arrive.
        let mut ending = vec![Vec::new(); all.len()];
        for (stroke, &(start, end)) in strokes.iter().zip(&moments.strokes) {
            if stroke.from != stroke.to {
                let arrives = matches!(stroke.fate, Fate::Arrived | Fate::Open);
                ending[self.index(end)].push((self.index(start), arrives));
            }
        }
        for (index, messages) in ending.iter().enumerate().skip(1) {
            let ends = messages.iter().map(|&(start, arrives)| {
                let width = ORDERED_WIDTHS[messages.len().min(ORDERED_WIDTHS.len()) - 1];
                self.places[start].1 + if arrives { width } else { STUB_WIDTH }
            });
            self.places[index].1 = ends.fold(self.places[index - 1].1 + STEP_WIDTH, f64::max);
        }
    }

    /// Assigns a position to each of these sorted moments, and records the idle periods that it shortens.
    fn lay_out_to_scale(&mut self, all: &[Moment], scale: f64) {
        let mut place = 0.0;
        let mut last: Option<Moment> = None;
        for &moment in all {
            if let Some(last) = last {
                // Time is drawn to scale, with two exceptions: each step within one instant gets its own width, and a
                // long idle period is shortened.
                let wide = (moment.at - last.at) as f64 * scale;
                let from = place;
                place += match moment.at == last.at {
                    true => MESSAGE_WIDTH,
                    false if wide > MAX_IDLE_WIDTH => CUT_WIDTH,
                    false => wide,
                };
                if moment.at != last.at && wide > MAX_IDLE_WIDTH {
                    self.cuts.push(Cut {
                        stretch: Stretch { from, to: place },
                        time: moment.at - last.at,
                    });
                }
            }
            self.places.push((moment, place));
            last = Some(moment);
        }
    }

    /// Returns the total width.
    pub fn width(&self) -> f64 {
        self.places.last().map_or(0.0, |&(_, place)| place)
    }

    /// Multiplies all positions by a factor.
    fn stretch(&mut self, factor: f64) {
        self.scale = self.scale.map(|scale| scale * factor);
        self.remap(&|place| place * factor);
    }

    /// Replaces each position with its image under an increasing function.
    fn remap(&mut self, moved: &dyn Fn(f64) -> f64) {
        for (_, place) in &mut self.places {
            *place = moved(*place);
        }
        let cuts = self.cuts.iter_mut().map(|cut| &mut cut.stretch);
        for stretch in cuts.chain(&mut self.strips) {
            (stretch.from, stretch.to) = (moved(stretch.from), moved(stretch.to));
        }
    }

    /// Returns the position of a moment.
    pub fn place(&self, moment: Moment) -> f64 {
        self.places
            .get(self.index(moment))
            .map_or(0.0, |&(_, place)| place)
    }

    /// Returns the index in `places` of the last moment at or before this one.
    fn index(&self, moment: Moment) -> usize {
        let after = self.places.partition_point(|&(known, _)| known <= moment);
        after.saturating_sub(1)
    }

    /// Returns the position of each moment, and the number of lines that a break at that position would cut.
    fn in_flight<M>(&self, strokes: &[Stroke<M>], moments: &Moments) -> Vec<(f64, i32)> {
        let mut changes = vec![0; self.places.len()];
        for (stroke, &(start, end)) in strokes.iter().zip(&moments.strokes) {
            if stroke.from != stroke.to && start < end {
                changes[self.index(start) + 1] += 1;
                changes[self.index(end)] -= 1;
            }
        }
        let mut count = 0;
        let with_count = |(&(_, place), change)| {
            count += change;
            (place, count)
        };
        self.places.iter().zip(changes).map(with_count).collect()
    }

    /// Splits the axis into about `max_strips` strips at most, and fits each to the column.
    fn wrap(&mut self, in_flight: &[(f64, i32)], max_strips: f64) {
        let strips = breaks(in_flight, (self.width() / max_strips).min(STRIP_WIDTH));
        let strips = Vec::from_iter(
            strips
                .array_windows()
                .map(|&[from, to]| Stretch { from, to }),
        );
        // The new start of each strip, and the factor for its lengths.
        let (mut start, mut fitted) = (0.0, Vec::new());
        for Stretch { from, to } in &strips {
            let factor = (MAX_STRIP_WIDTH / (to - from)).min(MAX_EXPANSION);
            fitted.push((start, factor));
            start += (to - from) * factor;
        }
        self.strips.clone_from(&strips);
        self.remap(&|place| {
            let index = strips.partition_point(|strip| strip.to < place);
            let (start, factor) = fitted[index];
            start + (place - strips[index].from) * factor
        });
    }

    /// Returns the position and time of each tick: round times, the start, and the first time after each cut. Times
    /// that are among the [`instants`](Self::instants) get no tick, because they have a label of their own.
    pub fn ticks(&self) -> Vec<(f64, u64)> {
        let Some(scale) = self.scale else {
            return Vec::new();
        };
        // Ticks are about 80 pixels apart or more, so that their labels do not touch.
        let step = tick(80.0 / scale);
        let instants = self.instants();
        let mut ticks: Vec<(f64, u64)> = Vec::new();
        let mut cuts = self.cuts.iter().map(|cut| cut.stretch.from).peekable();
        // This is true at the start of the axis and right after a cut, where the time gets a tick even if it is not
        // round.
        let mut is_first = true;
        for &[(moment, from), (next, to)] in self.places.array_windows() {
            if is_first {
                ticks.push((from, moment.at));
            }
            is_first = cuts.next_if_eq(&from).is_some() && next.at > moment.at;
            if is_first || next.at == moment.at {
                continue;
            }
            let first = moment.at.div_ceil(step) * step;
            let times = (0..).map(|number| first + number * step);
            for time in times.take_while(|&time| time < next.at) {
                let share = (time - moment.at) as f64 / (next.at - moment.at) as f64;
                ticks.push((from + share * (to - from), time));
            }
        }
        let last = self
            .places
            .last()
            .map(|&(moment, place)| (place, moment.at));
        ticks.extend(last.filter(|&(_, at)| is_first || at.is_multiple_of(step)));
        ticks.dedup();
        ticks.retain(|(_, at)| {
            let instant = instants.partition_point(|(_, instant)| instant < at);
            instants
                .get(instant)
                .is_none_or(|(_, instant)| instant != at)
        });
        ticks
    }

    /// Returns the range and time of each instant that is widened because it has several steps.
    pub fn instants(&self) -> Vec<(Stretch, u64)> {
        let mut instants: Vec<(Stretch, u64)> = Vec::new();
        for &(moment, place) in self.places.iter().filter(|_| self.scale.is_some()) {
            match instants.last_mut() {
                Some((stretch, at)) if *at == moment.at => stretch.to = place,
                _ => {
                    let stretch = Stretch {
                        from: place,
                        to: place,
                    };
                    instants.push((stretch, moment.at));
                }
            }
        }
        instants.retain(|(stretch, _)| stretch.to > stretch.from);
        instants
    }
}

/// Returns the pixels per millisecond. A message with the median delay is as wide as its label, or up to three times
/// wider if so many messages are in flight at once that their labels would not fit. `height` is the height of a strip.
fn scale<M>(strokes: &[Stroke<M>], all: &[Moment], height: f64) -> f64 {
    // Measure only delivered messages, since lost ones end early. If none has arrived yet, measure all.
    let is_arrived = |stroke: &Stroke<M>| stroke.fate == Fate::Arrived && stroke.end > stroke.start;
    let none_arrived = !strokes.iter().any(is_arrived);
    let mut delays = Vec::new();
    for stroke in strokes {
        if is_arrived(stroke) || (none_arrived && stroke.end > stroke.start) {
            delays.push(stroke.end - stroke.start);
        }
    }
    delays.sort_unstable();
    let last = all.last().map_or(0, |moment| moment.at).max(1) as f64;
    // Use the median, so that a few slow messages do not make all others narrow.
    let Some(&median) = delays.get(delays.len() / 2) else {
        // Without messages, choose a scale at which no idle period is shortened.
        return MAX_IDLE_WIDTH / last;
    };
    // Widen the messages of a tall diagram, whose lines would otherwise be too steep.
    let by_message = MESSAGE_WIDTH * (height / MAX_WRAPPED_HEIGHT).clamp(1.0, 3.0) / median as f64;
    let between = all.array_windows().map(|[one, next]| next.at - one.at);
    // Count only busy time, which excludes gaps of more than twice the median delay, because labels can be placed only
    // where messages are.
    let busy: u64 = between.filter(|&time| time <= 2 * median).sum();
    let by_label = delays.len() as f64 * LABEL_AREA / (busy.max(1) as f64 * height);
    by_message.max(by_label.min(3.0 * by_message))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Played;
    use crate::scenario::{Scenario, built_in};
    use crate::simulation::{Command, DelayRange, Millis};
    use crate::view::diagram::Diagram;

    /// Returns the axis of a run with these delays, in which P proposes at these times.
    fn axis(delay: (u32, u32), times: &[u64]) -> Axis {
        let mut scenario: Scenario = built_in("hello").unwrap();
        let process = scenario.setup.id_of("P").unwrap();
        let (least, most) = delay;
        scenario.setup.network.delay = DelayRange::new(least, most).unwrap();
        let propose = |value: &str| Command::Propose {
            process,
            value: value.into(),
        };
        scenario.script = times.iter().map(|&at| (Millis(at), propose("x"))).collect();
        of(scenario)
    }

    fn of(scenario: Scenario) -> Axis {
        let played = Played::of(scenario).unwrap();
        let mut diagram = Diagram::default();
        played.events().iter().for_each(|event| diagram.push(event));
        let moments = Moments::of(played.events(), &diagram, 5);
        Axis::of(diagram.strokes(), &moments, true, 5.0 * 56.0, 84.0)
    }

    #[test]
    fn a_run_of_milliseconds_is_as_wide_as_one_of_minutes() {
        let widths = [(1, 3), (40, 80), (1_000, 60_000)].map(|delay| axis(delay, &[0]).width());
        assert!(
            widths.iter().all(|width| (500.0..1_300.0).contains(width)),
            "{widths:?}"
        );
    }

    #[test]
    fn messages_without_delay_are_drawn_from_left_to_right() {
        let axis = axis((0, 0), &[0]);
        let steps: Vec<u32> = axis.places.iter().map(|(moment, _)| moment.step).collect();
        assert_eq!(steps, [0, 1, 2, 3, 4]);
        assert_eq!(
            axis.instants(),
            [(
                Stretch {
                    from: 0.0,
                    to: axis.width()
                },
                0
            )]
        );
        assert_eq!(axis.ticks(), [], "a widened instant has its own label");
    }

    #[test]
    fn idle_period_is_shortened_and_followed_by_a_tick() {
        let axis = axis((1, 3), &[0, 400]);
        let [cut] = &*axis.cuts else {
            panic!("{:?}", axis.cuts)
        };
        assert!(cut.time > 380 && cut.time < 400, "{cut:?}");
        assert!(cut.stretch.to - cut.stretch.from < 100.0);
        assert!(
            axis.ticks().contains(&(cut.stretch.to, 400)),
            "{:?}",
            axis.ticks()
        );
        assert!(axis.width() < 4_000.0);
    }

    #[test]
    fn run_without_delivered_messages_is_not_shortened() {
        let mut scenario = built_in("hello").unwrap();
        let crash = scenario.setup.id_of("A").unwrap();
        let amnesia = crate::base::Amnesia::NONE;
        for (until, script) in [
            (0, scenario.script.clone()),
            (
                100_000,
                vec![(
                    Millis(100_000),
                    Command::Crash {
                        process: crash,
                        amnesia,
                    },
                )],
            ),
        ] {
            scenario.script = script;
            scenario.until = Millis(until);
            let axis = of(scenario.clone());
            assert_eq!(axis.cuts, [], "{until}");
            assert!((axis.width() - MIN_WIDTH).abs() < 1e-6, "{until}");
        }
    }

    #[test]
    fn long_run_wraps_into_strips_of_similar_width() {
        let times: Vec<u64> = (0..40).map(|round| 300 * round).collect();
        let axis = axis((40, 80), &times);
        assert!(axis.strips.len() > 5, "{:?}", axis.strips);
        let mut end = 0.0;
        for strip in &axis.strips {
            assert_eq!(strip.from, end);
            end = strip.to;
            assert!(
                (0.4 * MAX_STRIP_WIDTH..MAX_STRIP_WIDTH + 1e-6).contains(&(strip.to - strip.from)),
                "{strip:?}"
            );
        }
        assert_eq!(end, axis.width());
    }

    #[test]
    fn positions_and_ticks_increase_with_time() {
        for delay in [(0, 2), (40, 80), (1_000, 60_000)] {
            let axis = axis(delay, &[0, 500]);
            let rises = axis
                .places
                .windows(2)
                .all(|pair| pair[0].0 < pair[1].0 && pair[0].1 < pair[1].1);
            assert!(rises, "{:?}", axis.places);
            let ticks = axis.ticks();
            assert!(
                ticks
                    .windows(2)
                    .all(|pair| pair[0].0 < pair[1].0 && pair[0].1 < pair[1].1),
                "{ticks:?}"
            );
            for (place, time) in ticks {
                let found = axis
                    .places
                    .iter()
                    .find(|(moment, _)| moment.at == time && moment.step == 0);
                assert!(found.is_none_or(|&(_, known)| known == place), "{time}");
            }
        }
    }

    #[test]
    fn height_of_a_very_long_run_is_bounded() {
        let times: Vec<u64> = (0..3_000).map(|round| 300 * round).collect();
        let axis = axis((40, 80), &times);
        let high = axis.strips.len() as f64 * (5.0 * 56.0 + 84.0);
        assert!(
            high < 1.3 * MAX_TOTAL_HEIGHT && axis.strips.len() > 50,
            "{high}"
        );
    }
}

//! Orders the events within one millisecond by causality, so that the space-time diagram can draw an effect to the
//! right of its cause even if messages take no time. A *stroke* is a message's line, and a *mark* is the symbol for an
//! event such as a crash.

use litemap::LiteMap;

use crate::base::ProcessId;
use crate::simulation::{Envelope, Event, Fact, MessageId};
use crate::view::description::Described;
use crate::view::diagram::Diagram;

/// A time, and a logical step within that time. A message that takes no time arrives one step after it was sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    /// The time, in milliseconds.
    pub at: u64,
    pub step: u32,
}

/// The moments of all messages and marks of a diagram.
#[derive(Debug, Default)]
pub struct Moments {
    /// The start and end of each message, in the order of `Diagram::strokes`.
    pub strokes: Vec<(Moment, Moment)>,
    /// The moment of each mark, in the order of `Diagram::all_marks`.
    pub marks: Vec<Moment>,
}

impl Moments {
    #[inline(never)]
    pub fn of<P: Described>(events: &[Event<P>], diagram: &Diagram<P>, processes: usize) -> Self {
        let mut moments = Self::default();
        let mut open: LiteMap<MessageId, usize> = LiteMap::new();
        let mut steps = Steps {
            of_process: vec![Moment::default(); processes],
            latest: Moment::default(),
        };
        let mut marks = diagram.all_marks().iter().peekable();
        for (index, event) in events.iter().enumerate() {
            let at = event.at.0;
            match &event.fact {
                Fact::Sent(envelope) | Fact::Duplicated { envelope, .. } => {
                    // The diagram adds a stroke for exactly these events too, so both lists have the same indices.
                    open.insert(envelope.id, moments.strokes.len());
                    let start = steps.now(at, envelope.from);
                    moments.strokes.push((start, start));
                }
                Fact::Delivered(envelope) | Fact::Lost { envelope, .. } => {
                    if let Some(index) = open.remove(&envelope.id) {
                        let lost = matches!(event.fact, Fact::Lost { .. });
                        let end = diagram.strokes()[index].end;
                        let (start, last) = &mut moments.strokes[index];
                        *last = match lost {
                            // A lost message does not advance its receiver's step.
                            true => end_of_lost(*start, end, envelope),
                            false => steps.arrive(*start, at, envelope),
                        };
                    }
                }
                _ => {}
            }
            while let Some(mark) = marks.next_if(|mark| mark.event == index) {
                moments.marks.push(match mark.process {
                    Some(process) => steps.now(at, process),
                    // A mark of the whole cluster goes at the latest step of this instant.
                    None => steps.latest(at),
                });
            }
        }
        // These messages are still in flight or held at the end of the run.
        for &index in open.values() {
            let stroke = &diagram.strokes()[index];
            let (start, last) = &mut moments.strokes[index];
            let step = match stroke.end == start.at {
                true => start.step + u32::from(stroke.from != stroke.to),
                false => 0,
            };
            *last = Moment {
                at: stroke.end,
                step,
            };
        }
        moments
    }
}

/// Returns the moment at which a lost message ends.
fn end_of_lost<M>(start: Moment, end: u64, envelope: &Envelope<M>) -> Moment {
    let step = match end == start.at {
        true => start.step + u32::from(envelope.from != envelope.to),
        false => 0,
    };
    Moment { at: end, step }
}

/// The latest moment of each process, and of the whole cluster.
struct Steps {
    of_process: Vec<Moment>,
    latest: Moment,
}

impl Steps {
    fn now(&self, at: u64, process: ProcessId) -> Moment {
        let last = self.of_process.get(usize::from(process.0));
        let last = last.filter(|moment| moment.at == at);
        last.copied().unwrap_or(Moment { at, step: 0 })
    }

    fn latest(&self, at: u64) -> Moment {
        match self.latest.at == at {
            true => self.latest,
            false => Moment { at, step: 0 },
        }
    }

    /// Records the arrival of a message that was sent at `start`, and returns its moment.
    fn arrive<M>(&mut self, start: Moment, at: u64, envelope: &Envelope<M>) -> Moment {
        let now = self.now(at, envelope.to);
        let after = match start.at == at && envelope.from != envelope.to {
            true => Moment {
                at,
                step: start.step + 1,
            },
            false => now,
        };
        // The message cannot arrive before the receiver's earlier steps in this instant.
        let moment = now.max(after);
        if let Some(known) = self.of_process.get_mut(usize::from(envelope.to.0)) {
            *known = moment;
        }
        self.latest = self.latest(at).max(moment);
        moment
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Played;
    use crate::scenario::built_in;
    use crate::simulation::DelayRange;

    fn moments(least: u32, most: u32) -> (Moments, Diagram) {
        let mut scenario = built_in("hello").unwrap();
        scenario.setup.network.delay = DelayRange::new(least, most).unwrap();
        let played = Played::of(scenario).unwrap();
        let mut diagram = Diagram::default();
        played.events().iter().for_each(|event| diagram.push(event));
        (Moments::of(played.events(), &diagram, 5), diagram)
    }

    #[test]
    fn every_message_ends_at_a_later_time_or_step() {
        for most in [0, 1, 2, 80] {
            let (moments, diagram) = moments(0, most);
            assert_eq!(moments.strokes.len(), diagram.strokes().len());
            assert_eq!(moments.marks.len(), diagram.marks().len());
            for (stroke, (start, end)) in diagram.strokes().iter().zip(&moments.strokes) {
                assert_eq!((start.at, end.at), (stroke.start, stroke.end));
                assert!(start < end, "{stroke:?}: {start:?}, {end:?}");
            }
        }
    }

    #[test]
    fn messages_with_a_delay_need_no_extra_steps() {
        let (moments, _) = moments(40, 80);
        let all = moments.strokes.iter().flat_map(|(start, end)| [start, end]);
        assert!(all.chain(&moments.marks).all(|moment| moment.step == 0));
    }
}

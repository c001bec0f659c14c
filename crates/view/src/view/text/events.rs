//! The rows of the event list: which events have one, their text, and which are collapsed because they changed nothing.

use crate::base::{Phrase, phrase, tp};
use crate::history::Run;
use crate::simulation::{Command, Event, Fact, LossReason, MessageId, Millis, Names, Selector};

use crate::view::description::Described;
use crate::view::style::Weight;

/// Returns whether an event has a row. Sending, delivery, a step that its protocol hides (such as sending a heartbeat)
/// and a waiting script command have none, because the rows of their effects describe them.
pub fn has_row<P: Described + 'static>(fact: &Fact<P>) -> bool {
    match fact {
        Fact::Step { step, .. } => P::weight(step) != Weight::Hidden,
        _ => !matches!(
            fact,
            Fact::Sent(_) | Fact::Delivered(_) | Fact::Waits { .. }
        ),
    }
}

/// Returns the text of an event's row. A message that the user or chaos dropped gets its own wording, to tell it apart
/// from one that the script dropped.
pub fn sentence<P: Described + 'static>(
    names: &Names<P>,
    run: &Run<P>,
    event: &Event<P>,
) -> Phrase {
    match &event.fact {
        Fact::Lost {
            envelope,
            why: LossReason::ByHand,
        } if user_dropped(run, event, envelope.id) => tp!(
            "{message} is lost: it was dropped on purpose",
            message = names.travels(envelope)
        ),
        Fact::Step { process, step } => P::step_row(run.cluster(), step).map_or_else(
            || names.fact(&event.fact),
            |row| phrase![names.process(*process), row],
        ),
        fact => names.fact(fact),
    }
}

/// Returns the lines that an event has printed.
#[doc(hidden)]
pub fn output<P: Described + 'static>(fact: &Fact<P>) -> &[String] {
    match fact {
        Fact::Step { step, .. } => P::output(step),
        _ => &[],
    }
}

fn user_dropped<P: Described + 'static>(run: &Run<P>, event: &Event<P>, id: MessageId) -> bool {
    let message = Selector::Id(id);
    // In manual delivery (`is_in_hand`), an action takes one unit of time, so its event is recorded one unit after the
    // command.
    let takes = Millis(u64::from(run.cluster().is_in_hand()));
    // `commands` has only the user's commands, not the script's.
    run.commands().any(|(at, command)| {
        at.time.after(takes) == event.at && *command == Command::Drop { message }
    })
}

/// Returns whether a message arrived without effect, because it was already known or came too late. The event list
/// collapses these.
pub fn changed_nothing<P: Described + 'static>(fact: &Fact<P>) -> bool {
    matches!(fact, Fact::Step { step, .. } if P::weight(step) == Weight::Routine)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::scenario::built_in;

    #[test]
    fn only_the_users_own_drops_are_attributed_to_them() {
        let scenario = Arc::new(built_in("late-proposer").unwrap());
        let mut run = Run::new(scenario.clone()).unwrap();
        run.step();
        let first = run.cluster().under_way().next().unwrap().id;
        let message = Selector::Id(first);
        run.apply(Command::Drop { message });
        while run.step() {}
        let names = Names::new(&scenario.setup, run.cluster());
        let events = run.events();
        let lost = events
            .iter()
            .filter(|event| matches!(event.fact, Fact::Lost { .. }));
        let says: Vec<String> = lost
            .map(|event| sentence(&names, &run, event).to_string())
            .collect();
        assert!(
            says[0].ends_with(" is lost: it was dropped on purpose"),
            "{says:?}"
        );
        let others = &says[1..];
        assert!(
            others.iter().any(|says| says.ends_with(" is dropped")),
            "{says:?}"
        );
        assert!(!others.iter().any(|says| says.contains("you")), "{says:?}");
    }

    #[test]
    fn a_third_promise_and_a_third_vote_change_nothing() {
        let mut idle = 0;
        let mut rows = 0;
        let hello = built_in("hello").unwrap();
        hello
            .play(|_, events| {
                for event in events.iter().filter(|event| has_row(&event.fact)) {
                    rows += 1;
                    idle += u32::from(changed_nothing(&event.fact));
                }
            })
            .unwrap();
        // A quorum is two, so the third promise and the third vote come too late for P, and the third vote also for L.
        assert_eq!(idle, 3, "of {rows}");
    }
}

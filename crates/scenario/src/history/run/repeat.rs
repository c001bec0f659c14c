//! Repeats the commands of one run in another, such as a run of the same cluster with one more acceptor.

use crate::base::ProcessId;
use crate::protocol::Protocol;
use crate::simulation::{Command, Fact, Millis, Nth, Refusal, Selector};

use super::Run;

/// The maximum number of simulator steps that [`Run::repeat`] takes between commands, in total.
const MAX_STEPS: u32 = 200_000;

/// A command from the script or the user, in a form that another run can repeat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenCommand {
    /// The time at which the command was given.
    pub at: Millis,
    /// The command. It selects a message by kind, sender, receiver and ordinal, because message ids differ between
    /// runs.
    pub command: Command,
}

impl<P: Protocol + 'static> Run<P> {
    /// Returns the commands that the script and the user have given up to the cursor (the position shown), in order.
    pub fn given_commands(&self) -> Vec<GivenCommand> {
        if self.scenario().setup.network.hand {
            // In manual delivery (`hand`), the user triggers the script's commands, so the user's actions already
            // include them.
            let actions = self.actions(self.cursor()).into_iter();
            return actions
                .map(|(at, command)| GivenCommand { at, command })
                .collect();
        }
        let scenario = self.scenario();
        let mut is_excluded = vec![false; scenario.script.len()];
        let mut unnumbered = Vec::new();
        // Exclude the script's commands that are still pending or were canceled.
        let mut exclude = |entry: Option<u32>, command: &Command| match entry {
            Some(entry) => is_excluded[entry as usize] = true,
            None => unnumbered.push(command.clone()),
        };
        self.cluster()
            .planned()
            .for_each(|(_, entry, command)| exclude(entry, command));
        for event in self.events().iter() {
            if let Fact::Cancelled { entry, command } = &event.fact {
                exclude(*entry, command);
            }
        }
        // `scenario.asked` has the user's commands from the run that the scenario was saved from. Find how many of them
        // have been given. Those still pending have no entry number, so they are at the start of `unnumbered`, followed
        // by commands that were waiting for a message. So look for the longest tail of `scenario.asked` with which
        // `unnumbered` begins.
        let is_tail = |from: &usize| {
            let tail = &scenario.asked[*from..];
            tail.iter()
                .map(|its| &its.command)
                .eq(unnumbered.iter().take(tail.len()))
        };
        let count = scenario.asked.len();
        let asked = (0..count).find(is_tail).unwrap_or(count);
        let mut all: Vec<GivenCommand> = Vec::new();
        let mut add = |at: Millis, command: &Command| {
            // Skip joins, because in the other run all processes exist from the start, and cancellations, because the
            // canceled commands are already left out.
            if matches!(command, Command::Join { .. } | Command::Cancel { .. }) {
                return;
            }
            let command = self.with_message_by_ordinal(command.clone());
            all.push(GivenCommand { at, command });
        };
        for (index, (at, command)) in scenario.script.iter().enumerate() {
            if !is_excluded[index] {
                add(*at, command);
            }
        }
        for its in &scenario.asked[..asked] {
            add(its.at, &its.command);
        }
        for (at, command) in self.commands() {
            if at.steps < self.cursor().steps {
                add(at.time, command);
            }
        }
        // Merge the script's and the user's commands by time.
        all.sort_by_cached_key(|given| given.at.0);
        all
    }

    /// Rewrites a command to select its message by kind, sender, receiver and ordinal instead of by id.
    #[doc(hidden)]
    pub fn with_message_by_ordinal(&self, mut command: Command) -> Command {
        if let Some(Selector::Id(id)) = command.message()
            && let Some(sent) = self.sent(id)
        {
            let envelope = sent.envelope();
            command.set_message(Selector::Nth(Nth::of(envelope)));
        }
        command
    }

    /// Repeats the commands of `other` in this run, and advances to the time that `other` shows.
    ///
    /// Returns the commands that could not be repeated, each with the reason. The reason is `None` if the step limit
    /// had been reached.
    pub fn repeat(&mut self, other: &Self) -> Vec<(GivenCommand, Option<Refusal>)> {
        let mut skipped = Vec::new();
        let mut steps = MAX_STEPS;
        for given in other.given_commands() {
            // In manual delivery each action advances the clock itself, so a skipped action leaves no gap.
            let is_manual = self.cluster().is_in_hand();
            let GivenCommand { at, mut command } = given.clone();
            // First take all steps before this millisecond, as the other run did.
            if let Some(before) = at.0.checked_sub(1).filter(|_| !is_manual) {
                self.advance_within(Millis(before), &mut steps);
            }
            if steps == 0 {
                skipped.push((given, None));
                continue;
            }
            // Advance the clock only if no step is due in this very millisecond. Such steps must come after the
            // command, as they do after a script's command.
            if !is_manual && self.next_due().is_none_or(|due| due > at) {
                self.run_until(at);
            }
            let is_join = matches!(command, Command::Join { .. });
            // Match processes by name, because their ids may differ between the clusters.
            let here = |id: ProcessId| {
                let here = self.namesake(other, id)?;
                (is_join || self.cluster().process(here).is_some()).then_some(here)
            };
            let checked = match command.map_ids(&here) {
                true => self.cluster().check(&command),
                false => Err(Refusal::UnknownProcess),
            };
            match checked {
                // A command about a message that has not been sent yet is applied too, and waits for that message. In
                // manual delivery it is skipped.
                Ok(()) => self.apply(command),
                Err(Refusal::MessageNotSent) if !is_manual => self.apply(command),
                Err(why) => skipped.push((given, Some(why))),
            }
        }
        if !self.cluster().is_in_hand() {
            self.advance_within(other.cursor().time, &mut steps);
        }
        skipped
    }

    /// Advances to `time`, including the steps due then, unless the budget in `steps` runs out first.
    fn advance_within(&mut self, time: Millis, steps: &mut u32) {
        while self.next_due().is_some_and(|due| due <= time) {
            if *steps == 0 || !self.step() {
                return;
            }
            *steps -= 1;
        }
        self.run_until(time);
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::base::Amnesia;
    use crate::history::Session;
    use crate::scenario::{Place, Scenario, built_in};
    use crate::simulation::{Link, Names, Roles};

    const SPOT: Place = Place { x: 500.0, y: 300.0 };

    fn hello() -> Run {
        Run::new(Arc::new(built_in("hello").unwrap())).unwrap()
    }

    /// Returns a new run of the same cluster with one more acceptor and an empty script.
    fn larger(run: &Run) -> Run {
        let mut scenario = Scenario::clone(run.scenario());
        scenario.add(Roles::ACCEPTOR, SPOT);
        scenario.script.clear();
        Run::new(Arc::new(scenario)).unwrap()
    }

    fn sentences(run: &Run) -> Vec<String> {
        let names = Names::new(&run.scenario().setup, run.cluster());
        let events = run.events();
        events
            .iter()
            .map(|event| names.fact(&event.fact).to_string())
            .collect()
    }

    #[test]
    fn script_and_user_commands_are_repeated_in_a_larger_cluster() {
        let mut run = hello();
        run.run_until(Millis(30));
        let first = run.cluster().in_flight().next().unwrap().id;
        let message = Some(Selector::Id(first));
        run.apply(Command::Hold { message });
        run.run_until(Millis(400));
        let mut new = larger(&run);
        assert_eq!(new.repeat(&run), []);
        assert_eq!(new.cursor().time, run.cursor().time);
        assert_eq!(new.cluster().quorums().acceptors().len(), 4);
        let text = sentences(&new).join("\n");
        assert!(text.contains("P starts ballot 1.P"), "{text}");
        assert!(text.contains("is held"), "{text}");
        assert_eq!(new.commands().count(), 2, "and each can be taken back");
    }

    #[test]
    fn manual_delivery_skips_actions_on_unsent_messages() {
        let mut run = hello().in_hand().unwrap();
        run.apply(run.cluster().possible()[0].clone());
        let last = run.cluster().held().last().unwrap().id;
        let message = Selector::Id(last);
        run.apply(Command::Drop { message });
        while let Some(act) = run.cluster().possible().first().cloned() {
            run.apply(act);
        }
        let mut new = larger(&run);
        let skipped = new.repeat(&run);
        // Two promises of four are not a quorum, so P has not sent its Accepts.
        assert!(!skipped.is_empty());
        let sent =
            |(_, why): &(GivenCommand, Option<Refusal>)| *why == Some(Refusal::MessageNotSent);
        assert!(skipped.iter().all(sent), "{skipped:?}");
        assert!(new.cluster().waiting().is_empty());
        let actions = run.commands().count() - skipped.len();
        assert_eq!(new.cursor().time, Millis(actions as u64), "no gaps");
    }

    #[test]
    fn given_commands_exclude_future_and_canceled_ones() {
        let mut run = hello();
        assert_eq!(run.given_commands(), [], "nothing yet");
        run.apply(Command::Cancel { entry: Some(0) });
        run.run_until(Millis(100));
        assert_eq!(run.given_commands(), [], "it will not be");
        let (process, amnesia) = (ProcessId(1), Amnesia::NONE);
        run.apply(Command::Crash { process, amnesia });
        assert_eq!(run.given_commands().len(), 1);
        run.seek(Millis(50));
        assert_eq!(run.given_commands(), [], "it lies ahead");
    }

    #[test]
    fn commands_that_cannot_be_repeated_are_reported() {
        let mut run = hello();
        run.run_until(Millis(20));
        let c = run.scenario().setup.id_of("C").unwrap();
        let link = Link::both_ways(ProcessId(0), c);
        run.apply(Command::Cut { link });
        let mut scenario = Scenario::clone(run.scenario());
        scenario.remove(c);
        scenario.script.clear();
        let mut new = Run::new(Arc::new(scenario)).unwrap();
        let skipped = new.repeat(&run);
        let [(given, why)] = skipped.as_slice() else {
            panic!("{skipped:?}")
        };
        assert_eq!(given.command, Command::Cut { link });
        assert_eq!(*why, Some(Refusal::UnknownProcess));
        assert!(sentences(&new).join("\n").contains("P starts ballot 1.P"));
    }

    #[test]
    fn a_run_that_never_ends_is_repeated_up_to_a_limit() {
        let text = r#"{"version": 1, "processes": [{"id": "P", "roles": ["proposer"]},
            {"id": "A", "roles": ["acceptor"]}], "network": {"delay": [0, 0]},
            "retry": {"timeout": 1, "backoff": "fixed"},
            "script": [{"at": 0, "do": "crash", "process": "A"}]}"#;
        let mut run = Run::new(Arc::new(Scenario::parse(text).unwrap())).unwrap();
        run.run_until(Millis(1));
        let value = "x".into();
        run.apply(Command::Propose {
            process: ProcessId(0),
            value,
        });
        let mut other = Run::new(run.scenario().clone()).unwrap();
        other.run_until(Millis(1_000_000));
        let end = other.cursor();
        let (process, amnesia) = (ProcessId(0), Amnesia::NONE);
        other.seek(end.time);
        other.apply(Command::Crash { process, amnesia });
        let skipped = run.repeat(&other);
        assert_eq!(
            skipped.last().map(|(_, why)| *why),
            Some(None),
            "{skipped:?}"
        );
        assert!(run.recorded().len() < 10 * MAX_STEPS as usize);
    }

    #[test]
    fn a_repeated_run_can_be_saved_and_linked() {
        let mut run = hello();
        run.run_until(Millis(60));
        let mut new = larger(&run);
        new.repeat(&run);
        let text = Session::from_run(new.clone()).save();
        let restored = Session::restore(&text).unwrap();
        assert_eq!(sentences(restored.run()), sentences(&new));
        assert_eq!(
            sentences(&Run::from_link(&new.to_link()).unwrap()),
            sentences(&new)
        );
    }
}

//! What was done in one run, done again in another.

use crate::base::ProcessId;
use crate::protocol::Protocol;
use crate::simulation::{Command, Fact, Millis, Nth, Refusal, Selector};

use super::Run;

/// No more steps than this are let happen to do again what was done.
const STEPS: u32 = 200_000;

/// What was done, and when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenCommand {
    /// When it was done.
    pub at: Millis,
    /// The command. A message is named by its kind, its ends and its count: its number means nothing in
    /// another run.
    pub command: Command,
}

impl<P: Protocol + 'static> Run<P> {
    /// Returns what was done up to the cursor, by the script and by the user, in its order.
    pub fn given_commands(&self) -> Vec<GivenCommand> {
        if self.cluster().is_in_hand() {
            // Whoever does what the script wants does it in its place, and it is there only once.
            let acts = self.acts(self.cursor()).into_iter();
            return acts
                .map(|(at, command)| GivenCommand { at, command })
                .collect();
        }
        let scenario = self.scenario();
        let mut left = vec![false; scenario.script.len()];
        let mut unnumbered = Vec::new();
        // What the script still plans, and what was dropped from it, was not done.
        let mut leave = |entry: Option<u32>, command: &Command| match entry {
            Some(entry) => left[entry as usize] = true,
            None => unnumbered.push(command.clone()),
        };
        self.cluster()
            .planned()
            .for_each(|(_, entry, command)| leave(entry, command));
        for event in self.events().iter() {
            if let Fact::Cancelled { entry, command } = &event.fact {
                leave(*entry, command);
            }
        }
        // They are the tail of `asked`, followed by any commands that were waiting for a message.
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
            // In the other run everybody is there from the start, and what was dropped is not done.
            if matches!(command, Command::Join { .. } | Command::Cancel { .. }) {
                return;
            }
            let command = self.by_count(command.clone());
            // Script and user are two lists in order; together they are in the order in which things
            // were done.
            let place = all.partition_point(|given| given.at <= at);
            all.insert(place, GivenCommand { at, command });
        };
        for (index, (at, command)) in scenario.script.iter().enumerate() {
            if !left[index] {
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
        all
    }

    /// Returns the same command, with its message named by its count.
    #[doc(hidden)]
    pub fn by_count(&self, mut command: Command) -> Command {
        if let Some(Selector::Id(id)) = command.message()
            && let Some(sent) = self.sent(id)
        {
            let envelope = sent.envelope();
            command.set_message(Selector::Nth(Nth::of(envelope)));
        }
        command
    }

    /// Does again here what was done in another run, and lets pass as much time as had passed
    /// there. Returns what could not be done, with the reason; without one, this run had become too
    /// long by then.
    pub fn repeat(&mut self, other: &Self) -> Vec<(GivenCommand, Option<Refusal>)> {
        let mut undone = Vec::new();
        let mut steps = STEPS;
        // There each act takes its own time, and one that is left out leaves no gap.
        let hand = self.cluster().is_in_hand();
        for given in other.given_commands() {
            let GivenCommand { at, mut command } = given.clone();
            // All that happened before that instant comes first, as it did there.
            if let Some(before) = at.0.checked_sub(1).filter(|_| !hand) {
                self.pass(Millis(before), &mut steps);
            }
            if steps == 0 {
                undone.push((given, None));
                continue;
            }
            // What is due at this very instant comes after, as after what a script does.
            if !hand && self.next_due().is_none_or(|due| due > at) {
                self.run_until(at);
            }
            // By name: in another cluster the numbers may be those of others.
            let here = |id: ProcessId| {
                let name = &other
                    .scenario()
                    .setup
                    .processes
                    .get(usize::from(id.0))?
                    .name;
                let here = self.scenario().setup.id_of(name)?;
                self.cluster().process(here).map(|_| here)
            };
            let checked = match command.map_ids(&here) {
                true => self.cluster().check(&command),
                false => Err(Refusal::UnknownProcess),
            };
            match checked {
                // A command about a message that is still to be sent waits for it.
                Ok(()) => self.apply(command),
                Err(Refusal::MessageNotSent) if !hand => self.apply(command),
                Err(why) => undone.push((given, Some(why))),
            }
        }
        if !hand {
            self.pass(other.cursor().time, &mut steps);
        }
        undone
    }

    /// Lets time pass up to and at this time, with no more steps than these.
    fn pass(&mut self, time: Millis, steps: &mut u32) {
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

    /// A run of the same cluster with another acceptor, in which nothing was done.
    fn larger(run: &Run) -> Run {
        let mut scenario = Scenario::clone(run.scenario());
        scenario.add(Roles::ACCEPTOR, SPOT);
        scenario.script.clear();
        Run::new(Arc::new(scenario)).unwrap()
    }

    fn says(run: &Run) -> Vec<String> {
        let names = Names::new(&run.scenario().setup, run.cluster());
        let events = run.events();
        events
            .iter()
            .map(|event| names.fact(&event.fact).to_string())
            .collect()
    }

    #[test]
    fn what_the_script_and_the_user_did_is_done_again_in_another_configuration() {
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
        let said = says(&new).join("\n");
        assert!(said.contains("P starts ballot 1.P"), "{said}");
        assert!(said.contains("is held"), "{said}");
        assert_eq!(new.commands().count(), 2, "and each can be taken back");
    }

    #[test]
    fn by_hand_what_was_done_is_done_again_and_what_is_not_sent_there_does_not_wait() {
        let mut run = hello().in_hand().unwrap();
        run.apply(run.cluster().possible()[0].clone());
        let last = run.cluster().held().last().unwrap().id;
        let message = Selector::Id(last);
        run.apply(Command::Drop { message });
        while let Some(act) = run.cluster().possible().first().cloned() {
            run.apply(act);
        }
        let mut new = larger(&run);
        let undone = new.repeat(&run);
        // With two promises of four there is no quorum yet, so P has not asked for votes.
        assert!(!undone.is_empty());
        let sent =
            |(_, why): &(GivenCommand, Option<Refusal>)| *why == Some(Refusal::MessageNotSent);
        assert!(undone.iter().all(sent), "{undone:?}");
        assert!(new.cluster().waiting().is_empty());
        let acts = run.commands().count() - undone.len();
        assert_eq!(new.cursor().time, Millis(acts as u64), "no gaps");
    }

    #[test]
    fn what_lies_ahead_and_what_was_dropped_was_not_done() {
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
    fn what_cannot_be_done_again_is_said() {
        let mut run = hello();
        run.run_until(Millis(20));
        let c = run.scenario().setup.id_of("C").unwrap();
        let link = Link::both_ways(ProcessId(0), c);
        run.apply(Command::Cut { link });
        let mut scenario = Scenario::clone(run.scenario());
        scenario.remove(c);
        scenario.script.clear();
        let mut new = Run::new(Arc::new(scenario)).unwrap();
        let undone = new.repeat(&run);
        let [(given, why)] = undone.as_slice() else {
            panic!("{undone:?}")
        };
        assert_eq!(given.command, Command::Cut { link });
        assert_eq!(*why, Some(Refusal::UnknownProcess));
        assert!(says(&new).join("\n").contains("P starts ballot 1.P"));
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
        let undone = run.repeat(&other);
        assert_eq!(undone.last().map(|(_, why)| *why), Some(None), "{undone:?}");
        assert!(run.recorded().len() < 10 * STEPS as usize);
    }

    #[test]
    fn a_repeated_run_is_kept_like_any_other() {
        let mut run = hello();
        run.run_until(Millis(60));
        let mut new = larger(&run);
        new.repeat(&run);
        let text = Session::from_run(new.clone()).save();
        let restored = Session::restore(&text).unwrap();
        assert_eq!(says(restored.run()), says(&new));
        assert_eq!(says(&Run::from_link(&new.to_link()).unwrap()), says(&new));
    }
}

//! Replaces the value that a scenario's script proposes, and keeps the scenario's *notes* (captions) if they remain
//! true.

use std::sync::Arc;

use crate::base::ProcessId;
use crate::simulation::{Command, Millis};

use super::{Expected, Scenario};

impl Scenario {
    /// Makes a process propose `value` at time 0, instead of whatever the script has it propose.
    ///
    /// If only the value's text changes, the notes still apply and this returns `true`. If the run becomes a different
    /// one, the notes and expectations are dropped and this returns `false`.
    pub fn propose_instead(&mut self, process: ProcessId, value: &Arc<str>) -> bool {
        let proposes = |command: &Command| matches!(command, Command::Propose { process: by, .. } if *by == process);
        let command = Command::Propose {
            process,
            value: value.clone(),
        };
        let mut planned = (0..)
            .zip(&self.script)
            .filter(|(_, (_, its))| proposes(its));
        // The notes can survive only if the process proposes exactly once.
        let only = match (planned.next(), planned.next()) {
            (Some((only, _)), None) if self.changes_only_text(only, value) => Some(only),
            _ => None,
        };
        if let Some(only) = only {
            let old = std::mem::replace(&mut self.script[only].1, command);
            self.expect_instead(&old, value);
        } else {
            self.keep_entries(&mut |_, its| !proposes(its));
            self.insert_entry(0, Millis(0), command);
            // The notes no longer describe the run.
            self.forget_story();
        }
        only.is_some()
    }

    /// Returns whether putting `value` into this script entry changes only the value's text. The entry must be at time
    /// 0, no other command may propose the old or new value, and no note may mention the old value literally.
    fn changes_only_text(&self, index: usize, value: &Arc<str>) -> bool {
        let (at, Command::Propose { value: old, .. }) = &self.script[index] else {
            return false;
        };
        // If the value is unchanged, the run changes only if the proposal has to move to time 0.
        if old == value {
            return *at == Millis(0);
        }
        let script = self.script.iter().enumerate();
        let others = script.filter(|(other, _)| *other != index);
        let others = others.map(|(_, (_, command))| command);
        let mut others = others.chain(self.asked.iter().map(|asked| &asked.command));
        let taken = others.any(|command| matches!(command, Command::Propose { value: other, .. } if other == value || other == old));
        let mut notes = self.notes.iter();
        let is_mentioned =
            notes.any(|note| contains_word(&note.title, old) || contains_word(&note.text, old));
        *at == Millis(0) && !taken && !is_mentioned
    }

    /// Replaces the old value in the expectations about what is chosen and learned.
    fn expect_instead(&mut self, old: &Command, value: &Arc<str>) {
        let Command::Propose { value: old, .. } = old else {
            return;
        };
        for expected in [&mut self.expect.chosen, &mut self.expect.learned] {
            if matches!(expected, Expected::Just(it) if it == old) {
                *expected = Expected::Just(value.clone());
            }
        }
    }
}

/// Returns whether `text` contains `word` as a whole word.
fn contains_word(text: &str, word: &str) -> bool {
    let continues_word = |c: Option<char>| c.is_some_and(char::is_alphanumeric);
    !word.is_empty()
        && text.match_indices(word).any(|(at, _)| {
            let before = text[..at].chars().next_back();
            let after = text[at + word.len()..].chars().next();
            !continues_word(before) && !continues_word(after)
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    fn instead(id: &str, process: &str, value: &str) -> (Scenario, bool) {
        let mut scenario = built_in(id).unwrap();
        let process = scenario.setup.id_of(process).unwrap();
        let keeps_notes = scenario.propose_instead(process, &value.into());
        (scenario, keeps_notes)
    }

    #[test]
    fn changing_only_the_text_of_a_value_preserves_the_run() {
        let before = built_in("late-proposer").unwrap();
        let (scenario, keeps_notes) = instead("late-proposer", "P", "Ahoy");
        assert!(keeps_notes);
        assert_eq!(scenario.notes, before.notes);
        assert_eq!(scenario.expect.chosen, Expected::Just("Ahoy".into()));
        let times = |scenario: &Scenario| -> Vec<_> {
            let mut times = Vec::new();
            let all = |_: &_, events: &[crate::simulation::Event]| {
                times.extend(events.iter().map(|event| event.at));
            };
            let end = scenario.play(all).unwrap();
            assert_eq!(scenario.expect.missed(&end), []);
            times
        };
        assert_eq!(times(&scenario), times(&before));
    }

    #[test]
    fn a_change_that_alters_the_run_drops_the_notes() {
        for (id, process, value) in [
            // The proposal would move to another time.
            ("late-proposer", "Q", "Ahoy"),
            // Both proposers would have the same value.
            ("late-proposer", "P", "World"),
            // The script has this process propose twice.
            ("learner-adds-ballots", "P", "Ahoy"),
        ] {
            let (scenario, keeps_notes) = instead(id, process, value);
            assert!(!keeps_notes, "{id}");
            assert_eq!(scenario.notes, [], "{id}");
            assert_eq!(scenario.expect, Default::default(), "{id}");
            let first = &scenario.script[0];
            assert_eq!(
                (first.0, first.1.process()),
                (Millis(0), scenario.setup.id_of(process))
            );
            let process = scenario.setup.id_of(process).unwrap();
            assert_eq!(
                scenario.proposes(process).map(|value| &**value),
                Some(value)
            );
        }
    }

    #[test]
    fn notes_are_dropped_if_one_mentions_the_old_value_literally() {
        let mut scenario = built_in("hello").unwrap();
        let process = scenario.setup.id_of("P").unwrap();
        scenario.notes[1].text = "It sends Accept(1.P, Hello).".into();
        assert!(!scenario.clone().propose_instead(process, &"Ahoy".into()));
        assert!(scenario.clone().propose_instead(process, &"Hello".into()));
        scenario.notes[1].text = "Helloes are no hello.".into();
        assert!(scenario.propose_instead(process, &"Ahoy".into()));
    }

    #[test]
    fn an_empty_value_is_a_value_too() {
        let mut scenario = built_in("hello").unwrap();
        let process = scenario.setup.id_of("P").unwrap();
        assert!(scenario.propose_instead(process, &"".into()));
        assert!(scenario.propose_instead(process, &"Ahoy".into()));
        assert_eq!(scenario.filled_in("{P.value}"), "Ahoy");
    }
}

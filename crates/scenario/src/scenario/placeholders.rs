//! Placeholders in a scenario's *notes* (its captions), which keep a note correct when the user renames a process or
//! changes the value that it proposes.
//!
//! In a note's title and text, `{P}` is the name of the process `P`, and `{P.value}` is the first value that the script
//! has `P` propose. Anything else in braces is plain text.

use std::sync::Arc;

use crate::base::ProcessId;
use crate::base::i18n::{translate_in, translate_stored};
use crate::base::t;
use crate::simulation::{
    Command, ProcessSpec, Setup, SetupError, as_read, is_name, shorten, shorten_value,
};

use super::{CHALLENGE, CHANGED};
use super::{Note, Scenario, Subject, limits};

/// The suffix that makes a placeholder mean a process's proposed value.
const VALUE_SUFFIX: &str = ".value";

/// The most placeholders that are expanded in one text. The limit is needed because each may take a search through a
/// thousand names.
const MAX_REFERENCES: usize = 40;

/// The meaning of a placeholder in braces.
#[derive(Clone, Copy)]
enum Reference {
    Name(ProcessId),
    Value(ProcessId),
}

impl Reference {
    /// Parses the text between the braces. A process that is literally named `P.value` takes precedence over the value
    /// of `P`.
    fn read(inside: &str, setup: &Setup) -> Option<Self> {
        let name = setup.id_of(inside).map(Self::Name);
        name.or_else(|| {
            let owner = inside.strip_suffix(VALUE_SUFFIX)?;
            setup.id_of(owner).map(Self::Value)
        })
    }
}

/// Replaces each placeholder in `text` with the result of `expand`. A placeholder stays as it is if `expand` returns
/// `None`.
fn filled(text: &str, setup: &Setup, expand: impl Fn(Reference) -> Option<String>) -> String {
    let mut filled = String::new();
    let mut rest = text;
    for _ in 0..MAX_REFERENCES {
        let Some((before, after)) = rest.split_once('}') else {
            break;
        };
        // Only the last opening brace before this closing one can start a placeholder.
        let expanded = before.rsplit_once('{').and_then(|(before, inside)| {
            let reference = Reference::read(inside, setup)?;
            Some((before, expand(reference)?))
        });
        match expanded {
            Some((before, expanded)) => filled.extend([before, &expanded]),
            None => filled.extend([before, "}"]),
        }
        rest = after;
    }
    filled + rest
}

impl Scenario {
    /// Expands the placeholders in a note's title or text with this scenario's names and values.
    pub fn filled_in(&self, text: &str) -> String {
        // The notes of a text script are plain text.
        if self.setup.extensions.is_scripted {
            return text.into();
        }
        filled(
            translate_in(&self.id, text),
            &self.setup,
            |reference| match reference {
                Reference::Name(id) => Some(shorten(&self.setup.spec(id).name, limits::NAME)),
                Reference::Value(id) => self.proposes(id).map(|value| shorten_value(value)),
            },
        )
    }

    /// Returns the title, in the reader's language if the scenario is built in.
    #[doc(hidden)]
    pub fn shown_title(&self) -> String {
        // Links store the titles that the page makes up in English.
        if let Some(title) = self
            .title
            .strip_prefix(CHALLENGE)
            .filter(|_| self.id.starts_with("goal-"))
        {
            return t!("Challenge: {title}", title = translate_stored(title));
        }
        match self.title.strip_suffix(CHANGED) {
            Some(title) => t!("{title}, changed", title = translate_in(&self.id, title)),
            None => translate_in(&self.id, &self.title).into(),
        }
    }

    /// Returns the summary, in the reader's language if the scenario is built in.
    #[doc(hidden)]
    pub fn shown_summary(&self) -> &str {
        translate_stored(translate_in(&self.id, &self.summary))
    }

    /// Returns the first value that the script has this process propose.
    pub fn proposes(&self, id: ProcessId) -> Option<&Arc<str>> {
        let planned = self
            .script
            .iter()
            .filter_map(|(at, command)| match command {
                Command::Propose { process, value } if *process == id => Some((*at, value)),
                _ => None,
            });
        // `min_by_key` returns the first of simultaneous proposals.
        planned.min_by_key(|(at, _)| *at).map(|(_, value)| value)
    }

    /// Renames a process, including in the notes that refer to it.
    ///
    /// # Errors
    /// Fails without changing anything if the name is invalid, or is or looks like the name of another process.
    pub fn rename(&mut self, id: ProcessId, name: &str) -> Result<(), SetupError> {
        let mut setup = self.setup.clone();
        let index = usize::from(id.0);
        if let Some(ProcessSpec { name: old, .. }) = setup.processes.get_mut(index) {
            // An old share link may contain a name that is invalid today, so allow leaving it unchanged.
            if **old != *name && !is_name(name) {
                return Err(SetupError::Name { index });
            }
            let mut others = self.setup.processes.iter().enumerate();
            if others.any(|(other, spec)| other != index && as_read(&spec.name) == as_read(name)) {
                let name = name.into();
                return Err(SetupError::DoubleName { index, name });
            }
            *old = name.into();
        }
        setup.validate()?;
        // Update the notes first, while `self.setup` still has the old names that they use.
        self.rename_in_notes(&setup);
        self.setup = setup;
        Ok(())
    }

    /// Rewrites the notes to use the names that the same process ids have in `setup`.
    pub(crate) fn rename_in_notes(&mut self, setup: &Setup) {
        let renamed = |text: &str, limit: usize| {
            let text = filled(text, &self.setup, |reference| {
                let (Reference::Name(id) | Reference::Value(id)) = reference;
                let spec = setup.processes.get(usize::from(id.0))?;
                Some(match reference {
                    Reference::Name(_) => format!("{{{}}}", spec.name),
                    Reference::Value(_) => format!("{{{}{VALUE_SUFFIX}}}", spec.name),
                })
            });
            // Keep the old text if the new one would exceed the limit, because the file could not be opened again.
            (text.chars().count() <= limit).then_some(text)
        };
        let new_name = |name: &Arc<str>| {
            let id = self.setup.id_of(name);
            let spec = id.and_then(|id| setup.processes.get(usize::from(id.0)));
            spec.map_or_else(|| name.clone(), |spec| spec.name.clone())
        };
        let about = |subject: &Subject| match subject {
            Subject::Process(name) => Subject::Process(new_name(name)),
            Subject::Message {
                kind,
                from,
                to,
                nth,
            } => Subject::Message {
                kind: *kind,
                from: new_name(from),
                to: new_name(to),
                nth: *nth,
            },
        };
        let notes = self.notes.iter().map(|note| Note {
            title: renamed(&note.title, limits::TITLE).unwrap_or_else(|| note.title.clone()),
            text: renamed(&note.text, limits::TEXT).unwrap_or_else(|| note.text.clone()),
            when: note.when,
            about: note.about.iter().map(about).collect(),
        });
        self.notes = notes.collect();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    fn id(scenario: &Scenario, name: &str) -> ProcessId {
        scenario.setup.id_of(name).unwrap()
    }

    #[test]
    fn references_are_names_and_values_and_all_else_is_text() {
        let late = built_in("late-proposer").unwrap();
        for (text, filled) in [
            ("{A} votes for “{P.value}”.", "A votes for “Hello”."),
            ("{Q.value}{P}", "WorldP"),
            ("1.{Q}, {Z}, {A.value}, {}", "1.Q, {Z}, {A.value}, {}"),
            ("{{P}} { {P", "{P} { {P"),
            ("{P {Q}} }{A}", "{P Q} }A"),
            ("", ""),
        ] {
            assert_eq!(late.filled_in(text), filled);
        }
    }

    #[test]
    fn references_beyond_the_limit_are_not_expanded() {
        let late = built_in("late-proposer").unwrap();
        let filled = late.filled_in(&"{A}".repeat(MAX_REFERENCES + 2));
        assert_eq!(filled, "A".repeat(MAX_REFERENCES) + "{A}{A}");
    }

    #[test]
    fn no_process_gets_a_name_that_reads_like_that_of_another() {
        let mut late = built_in("late-proposer").unwrap();
        let p = id(&late, "P");
        for name in ["Q", " Q", "Q\u{a0}"] {
            let refused = late.rename(p, name);
            assert!(
                matches!(refused, Err(SetupError::DoubleName { .. })),
                "{name:?}"
            );
        }
        assert_eq!(late.rename(p, "P "), Ok(()));
    }

    #[test]
    fn value_reference_means_the_earliest_proposal() {
        let mut late = built_in("late-proposer").unwrap();
        let p = id(&late, "P");
        let mut propose = |at: u64, value: &str| {
            let (process, value) = (p, value.into());
            let command = Command::Propose { process, value };
            late.script.push((crate::simulation::Millis(at), command));
        };
        propose(0, "later in the file");
        propose(10, "later");
        late.script.rotate_left(1);
        assert_eq!(late.filled_in("{P.value}"), "later in the file");
    }

    #[test]
    fn references_follow_a_new_name_also_if_two_swap_theirs() {
        let mut late = built_in("late-proposer").unwrap();
        let [p, q] = ["P", "Q"].map(|name| id(&late, name));
        late.notes[0].text = "{P} {P.value} {Q} {A}".into();
        late.rename(p, "leader").unwrap();
        assert_eq!(late.notes[0].text, "{leader} {leader.value} {Q} {A}");
        assert_eq!(late.filled_in(&late.notes[0].text), "leader Hello Q A");
        let mut swapped = late.setup.clone();
        swapped.processes[usize::from(p.0)].name = "Q".into();
        swapped.processes[usize::from(q.0)].name = "leader".into();
        late.rename_in_notes(&swapped);
        assert_eq!(late.notes[0].text, "{Q} {Q.value} {leader} {A}");
        assert!(late.rename(p, "A").is_err());
        assert!(late.rename(p, "").is_err());
        assert_eq!(&*late.setup.spec(p).name, "leader", "nothing changed");
    }

    #[test]
    fn a_process_name_takes_precedence_over_a_value_reference() {
        let mut late = built_in("late-proposer").unwrap();
        let a = id(&late, "A");
        late.rename(a, "P.value").unwrap();
        assert_eq!(late.filled_in("{P.value} {P}"), "P.value P");
    }

    #[test]
    fn a_note_that_would_become_too_long_for_a_file_stays_as_it_is() {
        let mut late = built_in("late-proposer").unwrap();
        let a = id(&late, "A");
        late.notes[0].text = "{A}".repeat(limits::TEXT / 3);
        late.rename(a, "a longer name").unwrap();
        let text = late.to_json();
        assert_eq!(Scenario::parse(&text).as_ref(), Ok(&late));
    }
}

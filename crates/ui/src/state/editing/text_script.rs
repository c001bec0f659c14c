//! The run as a text script, which the user edits beside the stage.

use std::rc::Rc;
use std::sync::Arc;

use crate::base::t;
use crate::scenario::text::{Compiled, EMPTY_NOTE, check_size};
use crate::scenario::{Authoring, View};

use crate::state::{LessonAction, Page, Runs, Tab};

impl Page {
    /// Returns the typed script, if it describes the current run.
    pub fn source(&self) -> Option<Arc<str>> {
        self.run().source().cloned()
    }

    /// Returns the script that the user has last typed, if the current run has moved on from it.
    pub fn earlier_source(&self) -> Option<Arc<str>> {
        let session = self.session.borrow();
        let mut runs = session.runs().iter().chain([session.run()]);
        let typed = runs.rfind(|run| run.has_source())?;
        typed.authoring().source.filter(|_| self.source().is_none())
    }

    /// Compiles a script, unless it is the same as last time.
    pub fn compiled(&self, text: &Arc<str>) -> Rc<Compiled> {
        let cache = &self.sandbox.compiled;
        let compiled = match cache.take() {
            Some((known, compiled)) if known == *text => compiled,
            _ => Rc::new(Compiled::of(text)),
        };
        cache.set(Some((text.clone(), compiled.clone())));
        compiled
    }

    /// Writes the current run as a script.
    ///
    /// # Errors
    /// Returns what text cannot express.
    pub fn as_text(&self) -> Result<String, String> {
        let run = &*self.run();
        let run = run.built_in().ok_or("a program")?;
        let text = run.to_its_end().as_text()?;
        check_size(&text)
            .map(|()| text)
            .map_err(|_| t!("text cannot express" @ "a run of this length").into())
    }

    /// Returns whether the typed script has an error, and the stage still shows a different version of it.
    pub fn is_script_ahead(&self) -> bool {
        self.source().is_some_and(|text| {
            let compiled = self.compiled(&text);
            compiled.error.is_some() && compiled.scenario.script != self.scenario().script
        })
    }

    /// Returns the line of the typed script that is playing or has just played.
    pub fn playing_line(&self) -> Option<usize> {
        let compiled = self.compiled(&self.source().filter(|_| !self.is_script_ahead())?);
        let now = self.run().cursor().time;
        let current = self.run().beats().partition_point(|stop| stop.time < now);
        let note = self.notes.next_stop.or(self.notes.shown).unwrap_or(current);
        compiled.lines.get(note).copied()
    }

    /// Returns the action that shows the state after a line of the typed script.
    pub fn jump_to_line(&self, line: usize) -> Option<LessonAction> {
        let compiled = self.compiled(&self.source()?);
        let notes = compiled.lines.partition_point(|&other| other <= line);
        let notes = notes.max(1).min(self.run().beats().len());
        notes.checked_sub(1).map(LessonAction::JumpTo)
    }

    /// Opens a script as a new run, as far as it can happen.
    ///
    /// # Errors
    /// Fails if the script is too large.
    pub fn open_script(&mut self, text: &str) -> Result<(), String> {
        check_size(text).map_err(|error| error.to_string())?;
        // A text field has only one kind of line break.
        let text = text
            .trim_start_matches('\u{feff}')
            .replace("\r\n", "\n")
            .replace('\r', "\n")
            .into();
        (self.dialog, self.challenge, self.stage.selected) = (None, None, None);
        self.panels.tab = Some(Tab::Text);
        self.begin_keeping_if(self.compiled(&text).scenario.clone(), None, self.is_own());
        self.set_authoring(Authoring {
            source: Some(text),
            ..Authoring::default()
        });
        Ok(())
    }

    /// Returns the diagram that takes the cluster's place while the user writes a script that publishes it.
    pub fn previewed_view(&self) -> Option<View> {
        let view = self.run().view()?;
        (view.is_diagram() && self.takes_notes_as_text()).then_some(view)
    }

    /// Returns whether a new note goes into the typed script, because the user has that in front of them.
    pub fn takes_notes_as_text(&self) -> bool {
        self.tab() == Some(Tab::Text) && self.source().is_some()
    }

    /// Adds an empty note to the typed script, after the line that is playing.
    ///
    /// # Errors
    /// Fails if the script becomes too large.
    pub fn annotate_script(&mut self) -> Result<(), String> {
        let Some(text) = self.source() else {
            return Ok(());
        };
        let line = self.playing_line().unwrap_or(usize::MAX);
        let text = self.compiled(&text).with_note_after(&text, line);
        let note = text.lines().position(|line| line == EMPTY_NOTE);
        self.edit_script(&text, note.map_or(line, |index| index + 1))
    }

    /// Follows an edit in this line. After an error, the last good run stays with the new text.
    ///
    /// # Errors
    /// Fails if the script is too large.
    pub fn edit_script(&mut self, text: &str, line: usize) -> Result<(), String> {
        check_size(text).map_err(|error| error.to_string())?;
        if self.source().is_none() {
            self.open_script(&self.as_text().unwrap_or_default())?;
        }
        let (text, old) = (text.into(), self.run().clone());
        let compiled = self.compiled(&text);
        if compiled.error.is_none() {
            let mut scenario = compiled.scenario.clone();
            if scenario.setup.processes == old.scenario().setup.processes {
                scenario.places.clone_from(&old.scenario().places);
            }
            self.put_run(scenario.into(), old.is_touched())?;
            self.substitute_run(old.id());
            self.on_run_switched();
        }
        self.set_authoring(Authoring {
            table: old.authoring().changed_table(old.scenario()),
            source: Some(text),
            ..Authoring::default()
        });
        if let Some(jump) = self.jump_to_line(line) {
            self.reduce_lesson(jump, None);
        }
        Ok(())
    }
}

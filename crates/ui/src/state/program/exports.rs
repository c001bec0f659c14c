//! Exports the shown run of a user's JavaScript program as a file or an animation (a `Film`).

use paxos_program::playground::{export, scenario_file};
use paxos_view::export::{ExportFile, Film, Options, stem};

use crate::history::Run;
use crate::scenario::View;
use crate::state::{Build, Page};

impl Page {
    /// Returns the shown run with the document's title. With `is_whole`, it extends as far as the worker has computed
    /// it. Otherwise it ends at the displayed moment.
    fn exported_run(&self, is_whole: bool) -> Result<Run, String> {
        if !self.is_current() {
            return Err(match self.editor.problem {
                Some(_) => "fix the error in the code first".into(),
                None => "the code has not run yet, so try again in a moment".into(),
            });
        }
        let run = &*self.run();
        let completed = || self.without_waiting(|| run.completed()).0;
        let mut run = if is_whole { completed() } else { run.clone() };
        let mut narration = run.narration().cloned().unwrap_or_default();
        narration.title = self.shared_title();
        if !is_whole {
            narration.end = run.note_here().event;
        }
        run.set_narration(Some(narration));
        Ok(run)
    }

    /// Exports the whole shown run. If `playground` gives the playground's URL, an HTML figure includes a link that
    /// opens the program in it.
    ///
    /// # Errors
    /// If the code has an error or has not run yet, or the format cannot hold the run.
    pub fn export(
        &self,
        format: &str,
        playground: Option<&str>,
        view: Option<View>,
    ) -> Result<ExportFile, String> {
        let run = self.exported_run(true)?;
        let link = self.document_with(&self.run()).to_link();
        let page = playground.and_then(|url| url.split(['?', '#']).next());
        let url = page
            .zip(link)
            .map(|(page, link)| format!("{page}?code=link#{link}"));
        let options = Options {
            playground: url.as_deref(),
            view,
            width: None,
        };
        let passed = self.editor.before_edit.as_deref();
        let scenario = || {
            let mut so_far = self.run().clone();
            so_far.set_narration(run.narration().cloned());
            // A live run has no end, and the worker may have computed more of it than the user has seen.
            let is_live = so_far.scenario().setup.workload.is_some() && !so_far.is_fresh();
            scenario_file(if is_live { &so_far } else { &run })
        };
        let (file, _) =
            self.without_waiting(|| export(run.clone(), format, &options, passed, &scenario));
        let mut file = file.map_err(|why| why.cause)?;
        // Name the file after the program instead of the scenario.
        let name = self.editor.document.file_stem();
        file.name = file.name.replacen(&stem(&run.scenario().id), &name, 1);
        Ok(file)
    }

    /// Returns the animation of the shown run: all of it, or only up to the displayed moment.
    ///
    /// # Errors
    /// If the code has an error or has not run yet, or the run is empty or too long.
    pub fn film(&self, is_whole: bool) -> Result<Film, String> {
        let run = self.exported_run(is_whole)?;
        if run.events().is_empty() {
            return Err("nothing has happened yet: play the run first".into());
        }
        let (film, _) = self.without_waiting(|| Film::of_program(&run));
        film.map_err(|why| why.to_string())
    }
}

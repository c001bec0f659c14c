//! Opens what a URL, a share link, a file or the saved session contains, in the build for the built-in protocols.
//!
//! A *run* is a scenario plus the user's commands. The *session* holds all runs, of which one is shown. A *note* is a
//! caption for one moment of a run. A *link* here is always a share link: a run encoded in a URL's fragment. `Wanted`
//! holds the settings that the page's URL requests. A `Goal` is a challenge. An *embed* is this page inside a frame of
//! another site, the *host page*. `has_tools` is false in the small executable for embeds, which lacks the sandbox and
//! the panels.

use std::cell::RefCell;
use std::rc::Rc;

use crate::base::i18n::{full_stop, sentences};
use crate::base::t;
use crate::goals::{GOALS, StartedGoal};
use crate::history::{Run, Session};
use crate::scenario::sniff::is_text_script;
use crate::scenario::wording::without_full_stop;
use crate::scenario::{Authoring, LIVE, Scenario, built_in, limits};
use crate::state::TimeAction;
use crate::view::address::{BETWEEN, Wanted};
use crate::view::frame::View;

use crate::state::edition::has_tools;
use crate::state::notices::MAX_NOTICES;
use crate::state::runs::history::OPEN;
use crate::state::{
    Build, ChallengeAction, Comparing, HistoryEntry, LessonAction, Mode, Offer, OpenAction, Page,
    ReadError, Runs, Screen,
};

impl Page {
    /// Creates the page that a URL asks for. `saved` is the saved session, if there is one, or the reason that it
    /// cannot be read.
    pub fn open(
        wanted: &Wanted,
        saved: Option<Result<Session, String>>,
        reduced_motion: fn() -> bool,
    ) -> Self {
        let mut page = Self::new(wanted, reduced_motion);
        page.tools.asked_rule = wanted.compare_any.filter(|_| wanted.embed.is_some());
        for complaint in &wanted.complaints {
            page.warn(complaint.clone());
        }
        if let Some(saved) = saved
            && has_tools()
        {
            page.reopen(saved);
        }
        // With a link, the link's run is the attempt at the challenge, so no other run is started.
        if let Some(challenge) = wanted.goal
            && has_tools()
            && wanted.link.is_none()
        {
            page.reduce_challenge(ChallengeAction::Start(Some(challenge)));
            page.screen = Screen::Build;
        }
        // The page is in a frame, although its URL does not ask for an embed. It has no storage then, so tell the user.
        if wanted.framed {
            let text = t!(
                "The playground saves and restores nothing inside another page. Open it in its own tab to use your session."
            );
            page.notify(text.into());
        }
        // Whether the link could be opened, or `None` if there is no link.
        let opened = wanted.link.as_ref().map(|link| {
            // Opening the link clears the notices, so save the errors about the rest of the URL.
            let mut errors = page.feedback.notices.clone();
            errors.retain(|notice| notice.is_error);
            let opened = page.open_link(link);
            if opened {
                // The link's run is an attempt at the challenge.
                if wanted.goal.is_some() {
                    page.screen = Screen::Build;
                }
                if has_tools() {
                    page.challenge = wanted
                        .goal
                        .map(|challenge| Rc::new(StartedGoal::begin(challenge).0));
                }
                page.feedback.notices.splice(..0, errors);
            }
            opened
        });
        if let Some(rule) = wanted.compare_any
            && has_tools()
            && opened != Some(false)
            && page.unavailable.is_none()
        {
            page.compare_rule(rule);
        }
        if page.side_by_side().is_none() && opened.is_none() {
            page.narrate_embed();
        }
        if page.teaching.presents && has_tools() {
            page.narrate_presentation();
        }
        // Do not autoplay if opening failed.
        if wanted.autoplay && opened != Some(false) && page.unavailable.is_none() {
            // A lesson begins with its current note. A link with notes that opens in the sandbox plays on from its own
            // moment.
            match page.follows_notes() || page.shows_notes() && wanted.link.is_none() {
                _ if page.side_by_side().is_some() => page.reduce_comparison_time(TimeAction::Play),
                true => page.reduce_lesson(LessonAction::Begin, None),
                false if page.shows_notes() => page.time.mode = Mode::Playing,
                false => page.play_with_notes(),
            }
        }
        page.reset_bookmark();
        page.time.latest_mode.set(page.clock_mode());
        page.update_clock();
        page
    }

    /// Creates the page after a reload of its tab, from the session that it showed and its entry in the browser's
    /// history. The URL still names what was opened first, so its link, challenge and lesson are not opened again.
    pub fn reloaded(
        wanted: &Wanted,
        session: Session,
        entry: Option<&HistoryEntry>,
        reduced_motion: fn() -> bool,
    ) -> Self {
        let was_comparing = entry.is_none_or(|entry| entry.screen == Screen::Compare);
        let wanted = Wanted {
            link: None,
            goal: None,
            compare_any: wanted.compare_any.filter(|_| was_comparing),
            autoplay: wanted.autoplay && session.run().scenario().setup.workload.is_some(),
            ..wanted.clone()
        };
        let mut page = Self::open(&wanted, Some(Ok(session)), reduced_motion);
        entry
            .into_iter()
            .for_each(|entry| page.restore_history_entry(entry));
        page
    }

    /// Returns to the screen and the challenge of an entry in the browser's history.
    pub fn restore_history_entry(&mut self, entry: &HistoryEntry) {
        if entry.screen != Screen::Compare {
            self.screen = entry.screen;
        }
        self.resume_challenge(entry);
    }

    /// Resumes the challenge of a history entry. Its run is already in the session, so no new one is started.
    pub(super) fn resume_challenge(&mut self, entry: &HistoryEntry) {
        if self.challenge_id() != entry.challenge {
            let challenge = GOALS.iter().find(|goal| goal.id == entry.challenge);
            self.challenge = challenge.map(|challenge| Rc::new(StartedGoal::begin(challenge).0));
        }
    }

    /// Returns whether a reload needs the session, because opening the URL again would show something else. `scenario`
    /// is the id of the URL's scenario, and `has_link` says whether the URL has a link.
    pub fn has_left_url(&self, scenario: &str, has_link: bool) -> bool {
        match has_link {
            // A comparison is not part of the session, so only its link can restore it.
            true => self.side_by_side().is_none(),
            false => {
                self.session.borrow().runs().len() > 1 + self.tools.included_runs
                    || self.is_own()
                    || self.scenario().id != scenario
            }
        }
    }

    /// Restores the saved session, or reports why it cannot be read.
    fn reopen(&mut self, saved: Result<Session, String>) {
        match saved {
            Ok(session) => {
                self.session = Rc::new(RefCell::new(session));
                self.on_run_switched();
                self.notify(t!("Restored your last session.").into());
                self.offer(Offer::StartFresh);
            }
            Err(why) => {
                self.warn(why);
                self.offer(Offer::SaveUnreadable);
            }
        }
    }

    /// Adds the saved session's runs to those that the URL names, so that they are not lost when this page saves its
    /// session.
    pub fn include_saved(&mut self, mut saved: Session) {
        self.tools.included_runs = saved.runs().len();
        let lesson = self.scenario().id.clone();
        // Find the last saved run in which the user wrote notes on this scenario.
        let mut noted = saved.runs().iter().filter(|run| run.has_notes());
        let noted = noted.rfind(|run| run.scenario().id == lesson).map(Run::id);
        {
            let mut session = self.session.borrow_mut();
            for run in session.runs() {
                saved.add(run.clone());
            }
            saved.show(session.run().id());
            *session = saved;
        }
        if let Some(run) =
            noted.filter(|_| self.challenge.is_none() && self.side_by_side().is_none())
        {
            self.notify(t!("You have saved notes on this scenario.").into());
            self.offer(Offer::Notes(run));
        }
    }

    pub(super) fn open_requested(&mut self, action: OpenAction) {
        match action {
            OpenAction::Link(link) => {
                self.open_link(&link);
            }
            OpenAction::Sent(scenario, authoring) => self.open_from_host(&scenario, *authoring),
            OpenAction::Nothing(why) => {
                self.unavailable = Some(why.into());
                self.time.mode = Mode::Paused;
            }
            _ if !has_tools() => {}
            OpenAction::BuiltIn(id) => {
                self.dialog = None;
                self.challenge = None;
                if let Some(scenario) = built_in(id) {
                    self.stage.selected = None;
                    let is_own = self.is_own();
                    self.begin_keeping_if(scenario, None, is_own);
                    if id == LIVE {
                        self.play_with_notes();
                    }
                }
            }
            OpenAction::Starter(protocol) => self.open_starter(protocol),
            // A cluster without notes is already fit for the sandbox, so keep it.
            OpenAction::Sandbox if !self.shows_notes() => {}
            OpenAction::Sandbox => self.open_sandbox(false),
            OpenAction::Blank => self.open_sandbox(true),
            OpenAction::Servers => self.open_servers(),
            OpenAction::Script(text) => {
                self.open_script(&text).unwrap_or_else(|why| self.warn(why))
            }
            OpenAction::Edited(text, line) => self
                .edit_script(&text, line)
                .unwrap_or_else(|why| self.warn(why)),
            OpenAction::Annotated => self.annotate_script().unwrap_or_else(|why| self.warn(why)),
            OpenAction::Next(id) => {
                // A speaker, or a reader who has pressed Next, starts the lesson themselves.
                let plays = self.notes.auto_advances && !self.teaching.presents;
                self.reduce_open(OpenAction::BuiltIn(id));
                if plays {
                    self.reduce_lesson(LessonAction::Begin, None);
                }
            }
            OpenAction::Own(scenario, authoring) => {
                self.dialog = None;
                self.challenge = None;
                self.stage.selected = None;
                self.begin_keeping_if(Scenario::clone(&scenario), None, true);
                self.set_authoring(*authoring);
                self.report_ignored_parts();
            }
            OpenAction::Counterexample(scenario) => self.open_counterexample(&scenario),
            OpenAction::Failure(scenario) => self.show_failure(&scenario),
            OpenAction::Loop(scenario, cycle) => {
                let run = self.begin_counterexample(&scenario);
                self.checks.cycle = Some((run, cycle));
                self.time.mode = Mode::Playing;
            }
            OpenAction::Import(input) => {
                self.dialog = None;
                self.imports.unread.set(Some(input));
            }
            OpenAction::Trace(action) => self.reduce_trace(action),
            OpenAction::Files { files, left } => self.open_files(files, left),
        }
    }

    /// Replaces an embed's run with a scenario from its host page.
    fn open_from_host(&mut self, scenario: &Scenario, authoring: Authoring) {
        self.stage.selected = None;
        self.unavailable = None;
        self.feedback.notices.clear();
        self.begin_keeping_if(scenario.clone(), None, false);
        self.set_authoring(authoring);
        if has_tools() {
            self.compare_as_asked();
        }
        if self.side_by_side().is_none() {
            self.narrate_embed();
        }
    }

    /// Tells the author of a scenario which of its notes and settings have no effect, and why.
    fn report_ignored_parts(&mut self) {
        let run_notes = self.run().story().clone();
        // Leave room for one more notice, about the opening itself.
        let ignored = self
            .scenario()
            .setup
            .ignored_setting()
            .into_iter()
            .chain(run_notes.left_out.iter().map(ToString::to_string))
            .take(MAX_NOTICES - 1);
        for left_out in ignored {
            self.warn(full_stop(&left_out));
        }
    }

    /// Returns whether a run is more than an unchanged built-in scenario.
    pub fn is_own_run(run: &Run) -> bool {
        let scenario = run.scenario();
        let differs_from_built_in = built_in(&scenario.id).is_none_or(|known| known != **scenario);
        differs_from_built_in || run.narration().is_some() || run.is_touched()
    }

    /// Adds the run of a link to the session and shows it. If the session has a run that differs only in the shown
    /// moment or branch, that run is replaced, so that opening a link twice adds it once. If the link is invalid, shows
    /// a notice, changes nothing else and returns `false`.
    pub(in crate::state) fn open_link(&mut self, link: &str) -> bool {
        // Two links in one URL are compared side by side.
        if let Some((one, other)) = link.split_once(BETWEEN)
            && has_tools()
        {
            return self.compare_links(one, other);
        }
        let run = match Run::from_link(link) {
            Ok(run) => run,
            Err(error) => {
                self.warn(t!("Cannot open this run: {reason}.", reason = error));
                return false;
            }
        };
        // The link's run replaces the shown run only if that is a built-in scenario in which nothing has happened.
        let is_saved = self.is_own() || !self.run().is_fresh();
        let old = self.session.borrow().number();
        let mut replaced = None;
        self.switch_run(OPEN, |session| {
            let mut runs = session.runs().iter();
            replaced = runs.find(|known| known.is_same_choice(&run)).map(Run::id);
            match replaced {
                Some(same) => {
                    session.show(same);
                }
                None if is_saved => session.add(run.clone()),
                None => {}
            }
            // Overwrite the run even if the session already had it, because the link may show another moment.
            *session.run_mut() = run;
            true
        });
        if let Some(same) = replaced {
            self.substitute_run(same);
        }
        let new = self.session.borrow().number();
        // The challenge stays active if the link is another attempt at it.
        let challenge = self.challenge.take();
        self.challenge = challenge.filter(|challenge| {
            challenge.is_attempted(self.run().cluster(), &self.scenario().setup)
        });
        self.notes.shown = None;
        if self.tools.asked_rule.is_none() {
            self.narrate_embed();
        }
        self.stage.view = View::default();
        self.sandbox.drafts.clear();
        self.feedback.notices.clear();
        if new != old {
            self.notify(t!("The link opened as run {new}. Run {old} is saved."));
        }
        true
    }

    /// Opens every valid file, and reports those that are invalid. `left` more files were skipped.
    pub(in crate::state) fn open_files(
        &mut self,
        files: Vec<(String, Result<String, ReadError>)>,
        left: u32,
    ) {
        let count = files.len();
        let mut errors = Vec::new();
        for (name, text) in files {
            let opened = match text {
                Ok(text) if is_text_script(&name, &text) => self.open_script(&text),
                Ok(text) => self.open_text(&text),
                Err(ReadError::Refused) => Err(t!("it cannot be read").into()),
                Err(ReadError::TooLarge) => {
                    let limit = limits::KEPT / 1_000_000;
                    Err(t!("it is larger than {limit} MB"))
                }
            };
            if let Err(why) = opened {
                errors.push(t!(
                    "{name} cannot be opened: {reason}.",
                    reason = without_full_stop(&why)
                ));
            }
        }
        // Opening a file clears the notices, so report only after the last one.
        if count > 1 && errors.len() < count {
            let runs = self.session.borrow().runs().len();
            let opened = count - errors.len();
            self.notify(t!(
                    "Opened {opened} of {count} files. This is run {runs}; the scenario menu lists the others."
                ));
        }
        if left > 0 {
            errors.push(t!(
                "{count} more file was not opened: open at most {limit} at a time."
                    | "{count} more files were not opened: open at most {limit} at a time.",
                count = left,
                limit = count
            ));
        }
        // Merge the remaining errors into one notice, so that none is dropped by the limit on notices.
        let rest = errors.split_off(errors.len().min(MAX_NOTICES - 2));
        for text in errors.into_iter().chain([sentences(rest)]) {
            if !text.is_empty() {
                self.warn(text);
            }
        }
    }

    /// Opens the text of a file: a scenario, or a session whose runs are added to the current one.
    fn open_text(&mut self, text: &str) -> Result<(), String> {
        // Only the content tells which kind of file this is, so try a scenario first.
        let scenario = match Scenario::parse(text) {
            Ok(scenario) => {
                let authoring = Authoring::parse(text).map_err(|error| error.to_string())?;
                self.challenge = None;
                self.stage.selected = None;
                self.begin_keeping_if(scenario, None, true);
                self.set_authoring(authoring);
                self.report_ignored_parts();
                return Ok(());
            }
            Err(error) => error,
        };
        match Session::restore(text) {
            Ok(opened) => {
                self.switch_run(OPEN, |session| {
                    // The sessions of two tabs share their older runs, so skip duplicates. Always add the last run, so
                    // that it is shown.
                    let known = Vec::from_iter(session.runs().iter().map(Run::to_link));
                    for (run, number) in opened.runs().iter().zip(1..) {
                        if number == opened.runs().len() || !known.contains(&run.to_link()) {
                            session.add(run.clone());
                        }
                    }
                    true
                });
                Ok(())
            }
            // Only a session has a `runs` field, so report the session's error.
            Err(error) if text.contains("\"runs\"") => Err(error.to_string()),
            // Text that is not JSON at all may be meant as a trace of the user's own implementation, so point to that
            // format.
            Err(_) if !text.contains('{') => Err(t!(
                "{error}. For the format of a trace, see Check your implementation in the list of scenarios",
                error = scenario
            )),
            Err(_) => Err(scenario.to_string()),
        }
    }
}

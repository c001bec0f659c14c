//! Compare: two read-only runs side by side, on one shared clock.
//!
//! Each side is drawn from its own `Page`. A comparison's `parting` is the point where the runs diverge, and a side's
//! `Standing` is its outcome so far. A *run* is a scenario plus the user's commands. A command given in the past opens
//! a new *branch* of the run. An *embed* is this page inside a frame of another site, the *host page*.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use crate::base::i18n::{full_stop, sentences};
use crate::base::t;
use crate::compare::{Comparison, Side, Standing};
use crate::history::{Branch, Run, Session};
use crate::scenario::About;
use crate::simulation::Millis;
use crate::view::address::Controls;
use crate::view::frame::View;
use crate::view::geometry::within;
use crate::view::pace::pace;
use crate::view::title::{branch_cause, changed_rules, of_branch};

use crate::state::edition::has_tools;
use crate::state::{
    Action, BranchRef, CompareAction, Comparing, Dialog, DialogAction, Mode, Page, Screen,
    SideBySide, TimeAction,
};

/// The number of other branches and runs that are tried in search of one that differs.
const MAX_CANDIDATES: usize = 4;

impl SideBySide {
    /// Returns the outcome of each side at the displayed time.
    pub fn standings(&self) -> [Standing; 2] {
        [0, 1].map(|side| self.pages[side].standing_as(&self.comparison.sides[side]))
    }
}

/// Returns the reference to a run's shown branch.
pub fn shown_branch(run: &Run) -> BranchRef {
    (run.id(), run.branch().id())
}

/// Returns a branch's name, with the run's number only if the session has several runs.
pub fn branch_name(session: &Session, run: &Run, branch: &Branch) -> String {
    let number = session
        .number_of(run.id())
        .filter(|_| session.runs().len() > 1);
    match (number, run.branches().len()) {
        (Some(number), 1) => t!("Run {number}"),
        (Some(number), _) => t!("Run {number}, {branch}", branch = of_branch(branch)),
        (None, _) => of_branch(branch),
    }
}

/// Compares two branches of the session, if both still exist.
fn comparison_of(session: &Session, branches: [BranchRef; 2]) -> Option<Comparison> {
    let [(left, _), (right, _)] = branches;
    let is_one_run = left == right;
    let [one, other] = branches.map(|(run, branch)| {
        let mut run = session.get(run)?.clone();
        run.switch(branch).ok()?;
        Some(run)
    });
    let runs = [one?, other?];
    let played = runs[0].end().time.max(runs[1].end().time);
    let sides = runs.map(|run| {
        let (name, title) = if is_one_run {
            (
                of_branch(run.branch()),
                branch_cause(&run, run.branch()).unwrap_or_default(),
            )
        } else {
            (
                branch_name(session, &run, run.branch()),
                run.scenario().shown_title(),
            )
        };
        // Without this, a violation would seem to be a failure of correct Paxos.
        let has_bug = changed_rules(&run.scenario().setup, false).is_some();
        let title = if !has_bug {
            title
        } else if title.is_empty() {
            t!("with a bug").into()
        } else {
            t!("{title}, with a bug")
        };
        Side::reaching(run, name, title, played)
    });
    Some(Comparison::new(sides))
}

/// Returns the time of the next recorded step. A compared run is never simulated beyond its recorded end.
fn next_recorded(run: &Run) -> Option<Millis> {
    run.next_due()
        .filter(|_| run.cursor().steps < run.end().steps)
}

impl Page {
    /// Returns the comparison, if the Compare screen is shown.
    #[inline(always)]
    pub fn side_by_side(&self) -> Option<&Rc<SideBySide>> {
        match has_tools() && self.screen == Screen::Compare {
            true => self.comparing.shown.as_ref(),
            false => None,
        }
    }

    /// Returns the page after an action on the Compare screen.
    pub(in crate::state) fn reduce_while_comparing(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut page = Page::clone(&self);
        page.revision += 1;
        match action {
            Action::Time(action) => page.reduce_comparison_time(action),
            Action::Compare(action) => page.reduce_compare(action),
            Action::Notice(action) => page.reduce_notice(action),
            // Other dialogs are not shown on this screen, and would block playback.
            Action::Dialog(
                action @ (DialogAction::Close(_) | DialogAction::Open(Dialog::Share)),
            ) => {
                page.time.mode = Mode::Paused;
                page.reduce_dialog(action);
            }
            // Navigating elsewhere ends the comparison.
            Action::Screen(_) | Action::Open(_) | Action::Challenge(_) => {
                page.leave_comparison();
                return Rc::new(page).apply(action);
            }
            _ => return self,
        }
        page.time.latest_mode.set(page.clock_mode());
        page.into()
    }

    pub(in crate::state) fn reduce_compare(&mut self, action: CompareAction) {
        match action {
            CompareAction::Rule(rule) => self.compare_rule(rule),
            CompareAction::AnyRule => self.compare_any_rule(),
            CompareAction::Branches(branches) => self.compare_branches(branches),
            CompareAction::Automatic => self.compare_automatically(),
            CompareAction::Swap => {
                if let Some(side_by_side) = self.comparing.shown.clone() {
                    let swapped = Comparison::clone(&side_by_side.comparison).swapped();
                    self.show_comparison(swapped, Some(side_by_side.instant.get()));
                }
            }
            CompareAction::Keep(side) => self.keep_side(side),
            CompareAction::Close => self.leave_comparison(),
        }
    }

    /// Compares the shown run with a branch or run that differs from it. If none does, compares it with and without a
    /// rule of Paxos.
    fn compare_automatically(&mut self) {
        let differing = {
            let session = self.session.borrow();
            let run = session.run();
            let shown = shown_branch(run);
            // The candidates, in order: the parent branch, the other branches, and the other runs of this protocol in
            // which something has happened. Newer ones come first.
            let branches = run.branches().iter().rev().map(|branch| branch.id());
            let branches = run
                .branch()
                .parent()
                .into_iter()
                .chain(branches)
                .map(|branch| (run.id(), branch));
            let runs = session
                .runs()
                .iter()
                .rev()
                .filter(|other| !other.is_fresh());
            let runs = runs
                .filter(|other| other.scenario().setup.protocol == run.scenario().setup.protocol);
            let others = branches
                .chain(runs.map(shown_branch))
                .filter(|other| *other != shown);
            others
                .take(MAX_CANDIDATES)
                .filter_map(|other| comparison_of(&session, [other, shown]))
                .find(|both| both.parting.is_some())
        };
        match differing {
            Some(comparison) => self.show_comparison(comparison, None),
            None => self.compare_any_rule(),
        }
    }

    pub(in crate::state) fn compare_branches(&mut self, branches: [BranchRef; 2]) {
        let comparison = comparison_of(&self.session.borrow(), branches);
        // Either branch may have been deleted in the meantime.
        if let Some(comparison) = comparison {
            self.show_comparison(comparison, None);
        }
    }

    /// Shows a comparison at the time `at`, or else at its end, where both outcomes are visible.
    pub(in crate::state) fn show_comparison(&mut self, comparison: Comparison, at: Option<f64>) {
        let end = comparison.end.0 as f64;
        let from = match &self.comparing.shown {
            Some(before) if self.screen == Screen::Compare => before.from,
            _ => self.screen,
        };
        self.screen = Screen::Compare;
        self.time.mode = Mode::Paused;
        self.dialog = None;
        self.stage.selected = None;
        let instant = Rc::new(Cell::new(at.unwrap_or(end).min(end)));
        let pages = comparison
            .sides
            .each_ref()
            .map(|side| self.side_page(side.run.clone(), &instant));
        self.comparing.shown = Some(Rc::new(SideBySide {
            comparison: Rc::new(comparison),
            pages,
            instant,
            next: end,
            pause: None,
            pace: 1.0,
            from,
        }));
        self.follow_instant();
    }

    /// Returns a read-only page that shows one side's run.
    fn side_page(&self, run: Run, instant: &Rc<Cell<f64>>) -> Page {
        let mut page = Page {
            session: Rc::new(RefCell::new(Session::from_run(run))),
            // Draw it like an embed without controls, which shows neither planned commands nor notes.
            embed: Some(Controls::None),
            challenge: None,
            ..self.clone()
        };
        page.time.instant = instant.clone();
        (page.stage.view, page.stage.seen_as) = (View::default(), None);
        (page.notes.shown, page.notes.next_stop) = (None, None);
        page.feedback = Default::default();
        page.comparing.shown = None;
        page
    }

    /// Seeks both sides to the displayed time. During playback only one side is updated per frame, because rendering
    /// both would take too long.
    fn follow_instant(&mut self) {
        let Some(before) = &self.comparing.shown else {
            return;
        };
        let instant = before.instant.get();
        let now = Millis(instant as u64);
        let due =
            |side: usize| next_recorded(&before.pages[side].run()).map_or(u64::MAX, |due| due.0);
        let plays = self.time.mode == Mode::Playing;
        // The side whose next event comes first.
        let next_side = usize::from(due(1) < due(0));
        // A side is ahead of the displayed time when playback starts over from the end. Then update both sides at once.
        let is_ahead = before
            .pages
            .iter()
            .any(|page| page.run().cluster().now() > now);
        let is_updated = |side: usize| !plays || is_ahead || side == next_side;
        for (side, page) in before.pages.iter().enumerate() {
            if is_updated(side) {
                page.session.borrow_mut().run_mut().seek(now);
            }
        }
        let (mut pages, mut next, mut slowest) =
            (before.pages.clone(), f64::INFINITY, f64::INFINITY);
        {
            let sessions = before.pages.each_ref().map(|page| page.session.borrow());
            let runs = sessions.each_ref().map(|session| session.run());
            for run in runs {
                if let Some(due) = next_recorded(run) {
                    next = next.min(due.0 as f64);
                    slowest = slowest.min(pace(run));
                }
            }
            // Highlight differences only while both sides are at the displayed time. If one lags behind, they would be
            // false.
            let are_in_step = (!plays || next > instant) && !self.compares_programs();
            let differs: Option<[Rc<[About]>; 2]> =
                are_in_step.then(|| Self::differing(runs).map(Rc::from));
            for (side, page) in pages.iter_mut().enumerate() {
                let differs = differs.as_ref().map(|sides| sides[side].clone());
                let differs = differs.filter(|now| page.comparing.differing.as_ref() != Some(now));
                // A side renders again only if its revision changes.
                if is_updated(side) || differs.is_some() || page.time.mode != self.time.mode {
                    page.revision = self.revision;
                }
                page.comparing.differing = differs.or(page.comparing.differing.take());
                page.time.mode = self.time.mode;
            }
        }
        let pause = self
            .next_caption(&before.comparison, now)
            .map(|it| it.0 as f64);
        self.comparing.shown = Some(Rc::new(SideBySide {
            comparison: before.comparison.clone(),
            instant: before.instant.clone(),
            pages,
            next: next.min(pause.unwrap_or(next)),
            pause,
            pace: if slowest.is_finite() { slowest } else { 1.0 },
            from: before.from,
        }));
        // An embed reports its own run and time to the host page, so move both to the comparison's time.
        if self.embed.is_some() {
            self.time.instant.set(instant);
            self.session.borrow_mut().run_mut().seek(now);
        }
    }

    /// Applies a playback action to the clock that both sides share.
    pub(in crate::state) fn reduce_comparison_time(&mut self, action: TimeAction) {
        let Some(side_by_side) = self.comparing.shown.clone() else {
            return;
        };
        let (now, end) = (
            side_by_side.instant.get(),
            side_by_side.comparison.end.0 as f64,
        );
        let go = |time: f64| side_by_side.instant.set(within(time, 0.0, end));
        let mut mode = Mode::Paused;
        match action {
            TimeAction::Play | TimeAction::PlayThrough => {
                // At the end, Play starts from the beginning.
                if now >= end {
                    go(0.0);
                }
                mode = Mode::Playing;
            }
            TimeAction::Due => {
                // Keep playing until the next caption, or else the end.
                let stop = side_by_side.pause.unwrap_or(end);
                if now < stop && self.time.mode == Mode::Playing {
                    mode = Mode::Playing;
                }
                go(now.min(stop));
            }
            TimeAction::SetSpeed(speed) => {
                self.time.speed = speed;
                mode = self.time.mode;
            }
            TimeAction::Pause => {}
            TimeAction::Step | TimeAction::FinishStep => go(side_by_side.next),
            TimeAction::StepBack => go(side_by_side
                .comparison
                .moment_before(Millis(now.ceil() as u64))
                .0 as f64),
            TimeAction::Restart => go(0.0),
            TimeAction::Seek(time) | TimeAction::RunTo(time) => go(time.0 as f64),
            TimeAction::SeekEvent(_) => go(end),
        }
        self.time.mode = mode;
        self.follow_instant();
        self.announce_outcomes();
    }

    /// Announces both outcomes to screen readers while playback is paused.
    fn announce_outcomes(&mut self) {
        let Some(side_by_side) = self
            .comparing
            .shown
            .as_ref()
            .filter(|_| self.time.mode == Mode::Paused)
        else {
            return;
        };
        let sides = side_by_side
            .comparison
            .sides
            .iter()
            .zip(side_by_side.standings());
        let says = sides.map(|(side, standing)| {
            t!(
                "{side}: {outcome}",
                side = side.name,
                outcome = standing.says
            )
        });
        let time = Millis(side_by_side.instant.get() as u64);
        let time = side_by_side.comparison.moment(time);
        self.feedback.live_region = sentences([full_stop(&time)].into_iter().chain(says)).into();
    }

    /// Leaves Compare and shows one side's run at the same moment. The run is added to the session if it is not there
    /// yet.
    fn keep_side(&mut self, side: usize) {
        let Some(side_by_side) = self.comparing.shown.clone() else {
            return;
        };
        let Some(chosen) = side_by_side.comparison.sides.get(side) else {
            return;
        };
        // The other run may last longer. Do not add idle time to this one.
        let last = chosen.run.recorded().last().map(|event| event.at);
        let now = Millis(side_by_side.instant.get() as u64).min(last.unwrap_or_default());
        self.leave_comparison();
        self.screen = Screen::Build;
        self.switch_run(crate::state::runs::history::OPEN, |session| {
            match session.show(chosen.run.id()) {
                true => {
                    // If the branch has been deleted since the comparison began, stay on the run's current branch.
                    let _ = session.run_mut().switch(chosen.run.branch().id());
                }
                false => session.add(chosen.run.clone()),
            }
            let run = session.run_mut();
            match run.end().time < now {
                true => run.run_until(now),
                false => run.seek(now),
            }
            true
        });
    }

    /// Returns to the screen from which Compare was opened.
    pub(in crate::state) fn leave_comparison(&mut self) {
        let Some(side_by_side) = self.comparing.shown.clone() else {
            return;
        };
        self.time.mode = Mode::Paused;
        self.screen = side_by_side.from;
        self.on_comparison_closed();
        self.dialog = None;
        self.feedback.live_region = "".into();
        self.sync_clock();
    }
}

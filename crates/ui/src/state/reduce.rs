//! The top-level reducer: does the bookkeeping around every action, and dispatches it to its group's reducer.
//!
//! A *run* is a scenario plus the user's commands. The *session* holds all runs, of which one is shown. The *stage* is
//! the picture of the cluster. A *card* is the popover of the selected process, message or network link. A *note* is a
//! text attached to a moment of a run. An *embed* is this page inside a frame of another site, the *host page*.
//! `has_tools` is false in the small executable for embeds, which lacks the sandbox and the panels.

use std::rc::Rc;

use crate::base::t;
use crate::goals::StartedGoal;
use crate::view::address::Controls;

use super::edition::has_tools;
use super::notices::MAX_NOTICES;
use super::{
    Action, Build, ChallengeAction, ClusterAction, Editing, LessonAction, Mode, Notice,
    NoticeAction, Offer, OpenAction, Page, Runs, StageItem, Tab, TimeAction, ViewAction,
};

impl Page {
    /// Returns the page after an action, assuming that every step that it needs can be computed at once.
    pub(super) fn reduce_now(self: Rc<Self>, action: Action) -> Rc<Self> {
        match action {
            action if self.side_by_side().is_some() => self.reduce_while_comparing(action),
            // A dialog changes nothing in the session, so it needs none of the bookkeeping.
            Action::Dialog(action) if has_tools() => self.with_dialog(action),
            action if self.allows(&action) => self.apply(action),
            _ => self,
        }
    }

    /// Returns the page after a permitted action, with all of the bookkeeping.
    pub(super) fn apply(self: Rc<Self>, action: Action) -> Rc<Self> {
        let action = self.with_tool(action);
        let mut page = Page::clone(&self);
        page.revision += 1;
        // Count the action as an edit unless it cannot change the session: a view action while paused, or queuing a
        // file that is not read yet (it may be a program for the code editor).
        let is_passive = matches!(
            action,
            Action::View(_) | Action::Open(OpenAction::Import(_))
        );
        if !page.time.mode.is_still() || !is_passive || page.is_demo() {
            page.edits += 1;
        }
        // Record the position before catching up, so that the events of the catch-up are announced to screen readers
        // too.
        let (before, by_clock) = (page.moment(), action.is_by_clock());
        page.user_actions += u32::from(!by_clock);
        // Bring the run up to the displayed time before the action applies.
        page.catch_up();
        // Identify the selected message first: after the action, its id may belong to another message.
        let subject = page.subject();
        page.prepare(&action);
        // If catching up has just reached a note, Next is ignored below: it would skip a note that the user has not
        // seen.
        let arrived = self.time.mode == Mode::Playing && page.time.mode.is_still();
        let had_quiz = page.has_open_quiz();
        let is_edit = matches!(action, Action::Cluster(_));
        page.history.has_work |= action.is_work();
        page.update_bookmark();
        // If the action switches runs, this decides whether the bookmark of the lesson still applies.
        let departure = action.departure(page.checked_run());
        let run = page.run().id();
        if !(arrived && matches!(action, Action::Lesson(LessonAction::Next))) {
            page.reduce_with(action);
        }
        if page.run().id() != run {
            page.on_departure(departure);
        }
        page.notes.is_editing &= page.is_narrated();
        page.update_bookmark();
        page.check_exercise();
        if had_quiz && is_edit && page.run().is_touched() {
            page.notify(
                t!("The quiz covers only the unchanged run. Restart for its questions.").into(),
            );
        }
        // The action may have removed the process or message of the open card.
        page.close_stale_card(subject);
        page.wait_for_choice();
        page.announce(before, &self.feedback.live_region, by_clock);
        page.time.latest_mode.set(page.clock_mode());
        page.update_clock();
        page.into()
    }

    /// Clears what this action makes obsolete: the notices, the shown note, and the plan to resume playback.
    fn prepare(&mut self, action: &Action) {
        if !action.keeps_notices() {
            let building = action.continues_building();
            // Errors stay. While the user builds a cluster, so does the offer to replay earlier commands. The offer
            // to open notes outlasts the automatic start of the run that has replaced them.
            self.feedback.notices.retain(|notice| {
                notice.is_error
                    || match notice.offers {
                        Offer::Replay(_) => building,
                        Offer::Notes(_) => matches!(action, Action::Lesson(LessonAction::Begin)),
                        _ => false,
                    }
            });
        }
        if matches!(
            action,
            Action::Lesson(LessonAction::Next | LessonAction::Back | LessonAction::GoTo(_))
        ) {
            self.stop_auto_advance();
        }
        self.feedback.describes_step = match action {
            Action::Time(
                TimeAction::Step
                | TimeAction::FinishStep
                | TimeAction::StepBack
                | TimeAction::SeekEvent(_),
            ) => true,
            Action::Cluster(ClusterAction::Do(command)) => command.message().is_some(),
            Action::View(ViewAction::Draft(..)) => false,
            Action::View(_) | Action::Notice(_) => self.feedback.describes_step,
            _ => false,
        };
        if action.ends_tool() {
            self.end_tool();
        }
        if !action.keeps_shown_note() {
            self.notes.shown = None;
        }
        // Cancel a pending resume of playback for any other action: a user who takes control of playback, or goes
        // elsewhere, does not expect it.
        self.time.resumes &= matches!(
            action,
            Action::View(_)
                | Action::Notice(_)
                | Action::Time(TimeAction::SetSpeed(_))
                | Action::Cluster(
                    ClusterAction::Do(_)
                        | ClusterAction::ProposeDraft(_)
                        | ClusterAction::ProposeAlone(_)
                        | ClusterAction::Replace(_)
                )
        );
    }

    /// Passes an action to the reducer of its group.
    fn reduce_with(&mut self, action: Action) {
        // Any action on time or on the run cancels playback toward a note. `reduce_lesson` needs to know which note that
        // was.
        let next_stop = match action.keeps_next_stop() {
            true => None,
            false => self.notes.next_stop.take(),
        };
        self.screen = self.screen_for(&action);
        if has_tools() && self.reduce_during_question(&action) {
            return;
        }
        match action {
            Action::Screen(_)
            | Action::History(_)
            | Action::Compare(_)
            | Action::Challenge(_)
            | Action::Narrate(_)
            | Action::Dialog(_)
                if !has_tools() => {}
            Action::Screen(action) => self.reduce_screen(action),
            Action::Time(action) => self.reduce_time(action),
            Action::History(action) => self.reduce_history(action),
            Action::Cluster(action) => self.reduce_cluster(action),
            Action::Delivery(action) => self.reduce_delivery(action),
            Action::Compare(action) => self.reduce_compare(action),
            Action::Open(action) => self.reduce_open(action),
            Action::Lesson(action) => self.reduce_lesson(action, next_stop),
            Action::Narrate(action) => self.reduce_narrate(action),
            Action::Teach(action) => self.reduce_teach(action),
            Action::Challenge(action) => self.reduce_challenge(action),
            Action::View(action) => self.reduce_view(action),
            Action::Dialog(action) => self.reduce_dialog(action),
            Action::Notice(action) => self.reduce_notice(action),
            #[cfg_attr(
                not(feature = "programs"),
                expect(unreachable_code, reason = "this build has no editor")
            )]
            Action::Code(action) => self.reduce_editor(action),
        }
    }

    pub(super) fn reduce_challenge(&mut self, action: ChallengeAction) {
        match action {
            ChallengeAction::Start(challenge) => {
                self.dialog = None;
                self.challenge = challenge.map(|challenge| {
                    let (started, scenario) = StartedGoal::begin(challenge);
                    self.stage.selected = None;
                    self.begin_keeping_if(scenario, None, true);
                    Rc::new(started)
                });
            }
            ChallengeAction::Proved(setup, says) => {
                if let Some(challenge) = &mut self.challenge {
                    Rc::make_mut(challenge).prove(&setup, says);
                }
            }
        }
    }

    fn reduce_view(&mut self, action: ViewAction) {
        match action {
            ViewAction::Select(Some(StageItem::Process(id))) if self.is_demo() => {
                self.toggle_process(id)
            }
            ViewAction::Select(_) if self.is_demo() => {}
            ViewAction::Select(item) => self.select(item),
            ViewAction::SetTool(tool) => self.set_tool(tool),
            ViewAction::ShowTab(tab) => {
                self.set_tab(Some(tab));
                // The selection's bar would cover a phone's panel.
                if self.has_card() {
                    self.stage.selected = None;
                }
            }
            ViewAction::PickDiagram(picked) => self.panels.diagram = Some(picked),
            ViewAction::StartCheck => self.start_check(),
            ViewAction::ClosePanel => self.set_tab(None),
            ViewAction::ShowBallots(open) => {
                self.show_ballots(open);
                self.turn_to_ballots(open);
                self.edits += 1;
            }
            ViewAction::TurnToBallots(to_ballots) => self.turn_to_ballots(to_ballots),
            ViewAction::Draft(id, text) => self.set_draft(id, text),
            ViewAction::SetView(view) => self.stage.view = view,
            ViewAction::SeeAs(id) => {
                let run = self.run().id();
                self.stage.seen_as = id.map(|id| (run, id));
                // Close the card if it would cover the replicated log's panel.
                self.stage.selected = self.stage.selected.filter(|_| !self.profile().has_panel);
            }
        }
    }

    /// Opens the model checker's tab, and starts a check.
    pub(super) fn start_check(&mut self) {
        let requests = self.panels.check_requests + 1;
        self.set_tab(Some(Tab::Check));
        self.panels.check_requests = requests;
    }

    /// Returns whether this page permits the action. Only an embed with full controls lets the reader edit its cluster,
    /// and without controls the reader changes nothing.
    fn allows(&self, action: &Action) -> bool {
        let needs_tools = action.needs_tools(Self::PROPOSES_OUTSIDE_SANDBOX);
        let needs_page =
            action.opens_file() || matches!(action, Action::Compare(_) | Action::Narrate(_));
        match self.embed {
            None => true,
            Some(Controls::Full) => !needs_page,
            Some(Controls::Minimal) => !needs_page && !needs_tools,
            Some(Controls::None) => !needs_page && !needs_tools && !action.uses_stage(),
        }
    }

    pub(super) fn reduce_notice(&mut self, action: NoticeAction) {
        match action {
            NoticeAction::Warn(text) => self.warn(text),
            NoticeAction::OtherSessionMoved => {
                let why = t!(
                    "Another tab had saved a session in this browser. It was moved to Recovered sessions."
                );
                self.warn(why.into());
                self.offer(Offer::OpenOther);
            }
            NoticeAction::Explain(why) => self.explain(why),
            NoticeAction::Announce(text) => self.feedback.live_region = text.into(),
            NoticeAction::Dismiss(id) => self.feedback.notices.retain(|notice| notice.id != id),
        }
    }

    /// Shows why an action is not possible.
    pub(super) fn refuse(&mut self, reason: &dyn std::fmt::Display) {
        self.warn(crate::base::t!("Cannot do that: {reason}."));
    }

    /// Shows why an action has to wait.
    pub(super) fn explain(&mut self, reason: &str) {
        self.notify(t!("Not possible now: {reason}."));
    }

    /// Shows a notice.
    pub(super) fn notify(&mut self, text: String) {
        self.add_notice(text, false);
    }

    /// Shows an error notice.
    pub(super) fn warn(&mut self, text: String) {
        self.add_notice(text, true);
    }

    fn add_notice(&mut self, text: String, is_error: bool) {
        // Show each text only once.
        self.feedback.notices.retain(|notice| *notice.text != text);
        // Drop the oldest notices to stay within the limit.
        let excess = (self.feedback.notices.len() + 1).saturating_sub(MAX_NOTICES);
        self.feedback.notices.drain(..excess);
        self.feedback.notices.push(Notice {
            id: self.feedback.next_notice,
            text: text.into(),
            is_error,
            offers: Offer::Nothing,
        });
        self.feedback.next_notice += 1;
    }

    /// Adds a button to the latest notice.
    pub(super) fn offer(&mut self, offer: Offer) {
        if let Some(notice) = self.feedback.notices.last_mut() {
            notice.offers = offer;
        }
    }
}

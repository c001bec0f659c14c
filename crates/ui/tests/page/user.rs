//! A simulated user of the page, without a browser: actions go to the reducer, and simulated real time to its clock.
//! The tests of `paxos-ui-programs` include this file too, with their own `protocol` module.

use std::cell::Ref;
use std::rc::Rc;

use paxos_scenario::history::{Run, Session};
use paxos_sim::base::{Amnesia, ProcessId};
use paxos_sim::simulation::{Command, Names, Roles};
use paxos_ui::Active;
use paxos_ui::state::{
    Action, Clock, ClusterAction, HistoryAction, Mode, Offer, OpenAction, Page, Runs, Screen,
    ScreenAction, TimeAction,
};
use paxos_view::view::address;
use paxos_view::view::events::{has_row, sentence};

use crate::protocol;

/// Real milliseconds between two animation frames.
pub const FRAME: u32 = 20;

pub struct User {
    pub page: Rc<Page>,
    /// Real milliseconds since the page's timer started or last fired.
    timer: u32,
}

impl User {
    /// Opens the page with URL parameters such as `scenario=duel&autoplay`.
    pub fn open(query: &str) -> Self {
        Self::open_with(query, || false)
    }

    /// Like [`User::open`], but `reduced_motion` says whether the user prefers reduced motion.
    pub fn open_with(query: &str, reduced_motion: fn() -> bool) -> Self {
        let pairs = query
            .split('&')
            .map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        let wanted = address::read(
            pairs
                .map(|(name, value)| (name.into(), value.into()))
                .collect(),
        );
        assert_eq!(wanted.complaints, [""; 0]);
        let page = Rc::new(protocol::open(&wanted, reduced_motion));
        Self { page, timer: 0 }
    }

    /// Sends an action to the reducer. The timer restarts if this changes how the clock advances (by frames or by a
    /// timer) or which note (lesson caption) is shown.
    pub fn act(&mut self, action: Action) {
        let before = (self.page.clock(), self.page.notes.shown);
        self.page = protocol::reduce(self.page.clone(), action);
        if before != (self.page.clock(), self.page.notes.shown) {
            self.timer = 0;
        }
    }

    /// Lets real time pass.
    pub fn wait(&mut self, millis: u32) {
        for _ in 0..millis / FRAME {
            self.timer += FRAME;
            let due = match self.page.clock() {
                Clock::Stopped => return,
                Clock::Frames => self.page.tick(Some(FRAME.into())),
                Clock::Timer(interval) if self.timer < interval => None,
                Clock::Timer(_) => {
                    self.timer = 0;
                    self.page.tick(None)
                }
            };
            if let Some(action) = due {
                self.act(action);
            }
        }
    }

    /// Lets real time pass until `holds` is true, and panics after ten simulated minutes.
    #[track_caller]
    pub fn wait_until(&mut self, what: &str, holds: impl Fn(&Self) -> bool) {
        for _ in 0..600_000 / FRAME {
            if holds(self) {
                return;
            }
            self.wait(FRAME);
        }
        panic!("timed out waiting until {what}");
    }

    /// Waits until playback pauses.
    #[track_caller]
    pub fn settle(&mut self) {
        self.wait_until("playback stops", |user| user.page.time.mode == Mode::Paused);
    }

    pub fn play(&mut self) {
        self.act(Action::Time(TimeAction::Play));
        self.settle();
    }

    pub fn step(&mut self) {
        self.act(Action::Time(TimeAction::Step));
        self.settle();
    }

    pub fn step_back(&mut self) {
        self.act(Action::Time(TimeAction::StepBack));
    }

    pub fn undo(&mut self) {
        self.act(Action::History(HistoryAction::Undo));
    }

    pub fn redo(&mut self) {
        self.act(Action::History(HistoryAction::Redo));
    }

    pub fn edit(&mut self, action: ClusterAction) {
        self.act(Action::Cluster(action));
    }

    pub fn add(&mut self, roles: Roles) {
        self.edit(ClusterAction::Add(roles, None));
    }

    pub fn remove(&mut self, name: &str) {
        self.edit(ClusterAction::Remove(self.id(name)));
    }

    pub fn rename(&mut self, old: &str, new: &str) {
        self.edit(ClusterAction::Rename(self.id(old), new.into()));
    }

    pub fn propose(&mut self, name: &str, value: &str) {
        let (process, value) = (self.id(name), value.into());
        self.edit(ClusterAction::Do(Command::Propose { process, value }));
    }

    pub fn crash(&mut self, name: &str) {
        let (process, amnesia) = (self.id(name), Amnesia::NONE);
        self.edit(ClusterAction::Do(Command::Crash { process, amnesia }));
    }

    /// Opens a built-in scenario in the sandbox.
    pub fn open_scenario(&mut self, id: &'static str) {
        self.act(Action::Open(OpenAction::BuiltIn(id)));
        self.act(Action::Screen(ScreenAction::Enter(Screen::Build)));
    }

    pub fn show_run(&mut self, index: usize) {
        let id = self.page.session.borrow().runs()[index].id();
        self.act(Action::History(HistoryAction::ShowRun(id)));
    }

    /// Accepts the notice that offers to replay the previous run's commands on the edited cluster.
    pub fn replay(&mut self) {
        let offered = self
            .page
            .feedback
            .notices
            .iter()
            .find_map(|notice| match notice.offers {
                Offer::Replay(run) => Some(run),
                _ => None,
            });
        self.act(Action::History(HistoryAction::Replay(
            offered.expect("a replay is offered"),
        )));
    }

    pub fn run(&self) -> Ref<'_, Run<Active>> {
        Ref::map(self.page.session.borrow(), Session::run)
    }

    pub fn runs(&self) -> usize {
        self.page.session.borrow().runs().len()
    }

    pub fn id(&self, name: &str) -> ProcessId {
        self.run()
            .scenario()
            .setup
            .id_of(name)
            .expect("the process exists")
    }

    /// Returns the virtual time that is shown, in milliseconds.
    pub fn time(&self) -> u64 {
        self.page.shown_instant() as u64
    }

    /// Returns the names of the cluster's current processes, sorted.
    pub fn processes(&self) -> Vec<String> {
        let run = self.run();
        let name = |(id, _)| run.scenario().setup.spec(id).shown();
        let mut names: Vec<_> = run.cluster().processes().map(name).collect();
        names.sort();
        names
    }

    /// Returns the rows of the event list.
    pub fn events(&self) -> Vec<String> {
        let run = self.run();
        let names = Names::new(&run.scenario().setup, run.cluster());
        let events = run.events();
        let rows = events.iter().filter(|event| has_row(&event.fact));
        rows.map(|event| sentence(&names, &run, event).to_string())
            .collect()
    }

    /// Returns whether a row of the event list contains `words`.
    pub fn sees(&self, words: &str) -> bool {
        self.events().iter().any(|row| row.contains(words))
    }

    pub fn has_notice(&self, words: &str) -> bool {
        self.page
            .feedback
            .notices
            .iter()
            .any(|notice| notice.text.contains(words))
    }

    pub fn chosen(&self) -> Option<String> {
        self.page.decided()[0].clone()
    }

    pub fn learned(&self) -> Option<String> {
        self.page.decided()[1].clone()
    }

    /// Returns the index of the note that is shown, if any.
    pub fn note(&self) -> Option<usize> {
        self.page.shown_note(&self.run())
    }
}

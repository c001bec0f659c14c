//! Adds, removes and edits processes. Depending on the change, a process joins the current run, the membership changes
//! through the replicated log, or a new run starts.
//!
//! A *run* is a scenario plus the user's commands. A run is *fresh* until its first step, and *touched* once the user
//! has given a command. The *stage* is the picture of the cluster. A `Place` is a position on it, and a *tidy* cluster
//! has every process at its default place.

use crate::base::i18n::translate;
use crate::base::{ProcessId, t};
use crate::history::RunId;
use crate::scenario::{Place, Scenario, built_in, tidy};
use crate::simulation::{Backoff, Cluster, Command, Link, Names, Roles, refusal};
use crate::view::area::Area;
use crate::view::arrange::{arranged, is_tidy};
use crate::view::frame::Frame;
use crate::view::free_place::free_place;
use crate::view::seats::waiting;

use crate::state::editing::new_run::{Change, make_timed};
use crate::state::{Editing, ManualDelivery, Mode, Offer, Page, StageItem, Tool};

/// The maximum number of commands that a notice lists as impossible to replay.
const MAX_LISTED: usize = 3;

/// Returns the processes that the best connected one cannot reach. Clients are left out, because they forward nothing.
fn unreachable(cluster: &Cluster) -> Vec<ProcessId> {
    let ids = || cluster.processes().map(|(id, _)| id);
    let cut_from = |from| Vec::from_iter(ids().filter(|&to| cluster.is_cut(from, to)));
    let peers = ids().filter(|&id| !cluster.roles(id).client);
    peers.map(cut_from).min_by_key(Vec::len).unwrap_or_default()
}

impl Page {
    /// Returns the current cluster as a scenario without a script, to start the user's own run from.
    pub(in crate::state) fn own_cluster_scenario(&self) -> Scenario {
        let mut scenario = Scenario::clone(&self.scenario());
        // Store the current places explicitly. Default places depend on the set of processes, so they would shift with
        // the next change.
        scenario.places = self.places();
        // A counterexample's network holds every message until the script releases it.
        let setup = &mut scenario.setup;
        let needs_script = setup.network.hold && !setup.network.hand && !scenario.script.is_empty();
        setup.nack |= needs_script;
        if std::mem::take(&mut setup.extensions.is_scripted) || needs_script {
            setup.network = Default::default();
        }
        // A lesson or a counterexample turns retries off to stay short. Turn them on again, so that the user's own
        // cluster does not get stuck.
        let is_lesson = !scenario.notes.is_empty() && built_in(&scenario.id).is_some();
        if (is_lesson || needs_script) && setup.retry.backoff == Backoff::None {
            setup.retry.backoff = self.profile().backoff;
        }
        let run = &*self.run();
        // Majorities stay majorities when the acceptors change.
        let majority = Some(run.cluster().quorums().acceptors().len() / 2 + 1);
        if [setup.phase1, setup.phase2] == [majority; 2] && setup.uneven == Default::default() {
            (setup.phase1, setup.phase2) = (None, None);
        }
        let (was_tidy, count) = (is_tidy(&scenario), scenario.places.len());
        scenario.script.clear();
        scenario.setup.extensions.rounds = Default::default();
        scenario.setup.extensions.labels = Default::default();
        // A recorded schedule needs manual delivery, but the user has not asked for it.
        if self.is_manual() && !self.lists_next_actions() {
            make_timed(&mut scenario);
        }
        scenario.asked.clear();
        // Drop former members, last first, because each removal shifts the later ids.
        for id in (0..scenario.setup.processes.len() as u16)
            .rev()
            .map(ProcessId)
        {
            if run.cluster().is_removed(id) {
                scenario.remove(id);
            }
        }
        // Of the processes that were to join during the run, keep only those that really do, and include them from the
        // start.
        scenario.settle(&|name| self.takes_part(name));
        // A replacement server is drawn beside the server that it replaces. In the new run it is an ordinary member, so
        // rearrange the processes to give it a regular place.
        let needs_seat = !waiting(run.scenario(), run.cluster()).is_empty();
        if needs_seat || was_tidy && scenario.places.len() < count {
            scenario.places = tidy(&scenario.setup.processes);
        }
        scenario
    }

    /// Returns whether a process is on the stage, or joins later on the shown branch. Later joins count, so that the
    /// answer does not depend on how far the user has rewound.
    pub(in crate::state) fn takes_part(&self, name: &str) -> bool {
        let run = &*self.run();
        let joins = |process| {
            let scripted = run.scenario().commands().map(|(_, command)| command);
            let mut commands = scripted.chain(run.commands().map(|(_, command)| command));
            commands.any(|command| *command == Command::Join { process })
        };
        run.has(name) || run.scenario().setup.id_of(name).is_some_and(joins)
    }

    /// Starts a run of the edited cluster, and offers to replay the user's commands from the old run in it. `why` says
    /// what changed, and `because` why that needs a new run.
    fn begin_edited_cluster(&mut self, scenario: Scenario, why: String, because: &'static str) {
        let old = self.run().id();
        let has_commands = !self.run().given_commands().is_empty();
        // Proposals of single values survive as typed text in the input fields. The rest of the script is lost.
        let is_carried = |(_, command): &(_, Command)| {
            matches!(command, Command::Propose { .. }) && !self.profile().input.is_sequence
        };
        let loses_script = !self.scenario().script.iter().all(is_carried);
        self.draft_proposals(&scenario);
        // Read this before `begin`, which clears the notices.
        let offers = self.feedback.notices.iter().map(|notice| notice.offers);
        let is_replay = |offer: &Offer| matches!(offer, Offer::Replay(_));
        let offered = offers.rev().find(is_replay);
        let change = Change {
            why,
            because: Some(because),
        };
        let is_saved = self.begin(scenario, Some(change.clone()));
        match offered {
            // The previous run was discarded, because nothing had happened in it. Repeat the notice that it had.
            Some(offer) if !is_saved => {
                self.notify_of_change(change, false);
                self.offer(offer);
            }
            _ if is_saved && has_commands => self.offer(Offer::Replay(old)),
            // The old run is discarded, and its script with it, so tell the user.
            _ if !is_saved && loses_script => {
                let text = t!(
                    "This is your own cluster now, so the rest of the script was removed. Undo brings it back."
                );
                self.notify(text.into());
            }
            _ => {}
        }
    }

    /// Adds a process, at a free place unless one is given. A proposer or a learner usually joins the current run.
    pub(in crate::state) fn add(&mut self, roles: Roles, place: Option<Place>) {
        self.add_or_swap(roles, place, None);
    }

    /// Returns the processes that the user has moved, if the others can make room for a new process around them.
    fn moved_processes(&self, roles: Roles) -> Option<Vec<(ProcessId, Place)>> {
        let mut tidied = Scenario::clone(&self.scenario());
        if is_tidy(&tidied) {
            return Some(Vec::new());
        }
        tidied.places = tidy(&tidied.setup.processes);
        let usual = arranged(&tidied);
        let places = tidied.setup.ids().zip(self.places());
        let moved = Vec::from_iter(places.filter(|(id, place)| *place != usual[usize::from(id.0)]));
        tidied.add(roles, usual[0]);
        tidied.places = tidy(&tidied.setup.processes);
        // The size of the stage is not known here, so assume the default size.
        let frame = Frame::UNMEASURED.canvas(&tidied.setup.processes);
        let area = |id, place| {
            Area::around((frame.point(place), frame.shape(tidied.setup.spec(id).roles)))
        };
        let is_moved = |id| moved.iter().any(|&(other, _)| other == id);
        let mut others = tidied
            .setup
            .ids()
            .zip(arranged(&tidied))
            .filter(|&(id, _)| !is_moved(id));
        let has_room = others.all(|(id, place)| {
            moved
                .iter()
                .all(|&(other, there)| area(id, place).covers(&area(other, there)) == 0.0)
        });
        // Servers that join through the log take their seats in the ring instead.
        (has_room && !self.changes_through_log()).then_some(moved)
    }

    /// Adds a process, in place of the server `replaces` if that is given. Processes that the user has not moved make
    /// room for it.
    fn add_or_swap(&mut self, roles: Roles, place: Option<Place>, replaces: Option<ProcessId>) {
        self.set_tool(Tool::Drag);
        let frame = Frame::UNMEASURED.canvas(&self.scenario().setup.processes);
        let free = free_place(frame, roles, &self.places());
        let kept = match place {
            Some(_) => None,
            None => self.moved_processes(roles),
        };
        let before = self.process_ids().len();
        match replaces {
            Some(_) => self.join(roles, free, replaces),
            None => self.add_at(roles, place.unwrap_or(free)),
        }
        // Rearrange the processes that were at their default places, to make room.
        if let Some(kept) = kept {
            let mut session = self.session.borrow_mut();
            session.run_mut().tidy();
            for (id, place) in kept {
                session.run_mut().move_process(id, place);
            }
        }
        let ids = self.process_ids();
        if let Some(&id) = ids.get(before..).and_then(<[_]>::last) {
            self.suggest_value(id);
        }
        // Select a new client, so that the user can type its command, unless it sends its own.
        if roles.client && ids.len() > before && self.scenario().setup.workload.is_none() {
            self.stage.selected = ids.last().copied().map(StageItem::Process);
        }
    }

    fn process_ids(&self) -> Vec<ProcessId> {
        self.run().cluster().processes().map(|(id, _)| id).collect()
    }

    /// Has a new process join the current run if that is possible, and otherwise starts a new run with it.
    fn add_at(&mut self, roles: Roles, place: Place) {
        let fresh = self.run().is_fresh();
        // Clients know every proposer from the start, so a proposer that joined would change their past requests. That
        // needs a new run.
        let has_clients = self
            .scenario()
            .setup
            .processes
            .iter()
            .any(|spec| spec.roles.client);
        let alters_past = has_clients && roles.proposer && !roles.acceptor;
        let may_join = !alters_past && Self::CHANGES_PROCESSES_MID_RUN;
        if may_join && (!fresh && !roles.acceptor || self.changes_through_log()) {
            return self.join(roles, place, None);
        }
        let because = if alters_past {
            t!("Clients know their servers from the start")
        } else {
            self.why_fixed()
        };
        let mut scenario = self.own_cluster_scenario();
        let id = scenario.add(roles, place);
        let name = scenario.setup.spec(id).name.clone();
        self.begin_edited_cluster(scenario, t!("{name} joins."), because);
    }

    /// Returns whether adding or removing a server is a membership change through the replicated log. Before the run
    /// starts, it only edits the scenario.
    pub fn changes_through_log(&self) -> bool {
        let run = &*self.run();
        run.cluster().membership().is_some() && !run.is_fresh()
    }

    /// Returns why a change of the acceptors needs a new run.
    fn why_fixed(&self) -> &'static str {
        match self.changes_through_log() {
            true => t!("Acceptors are fixed within a run"),
            false => translate(self.profile().why_fixed),
        }
    }

    /// Replaces a member with a new server.
    pub(in crate::state) fn replace(&mut self, id: ProcessId) {
        let roles = self.run().cluster().roles(id);
        self.add_or_swap(roles, None, Some(id));
    }

    /// Adds a process to the current run. An acceptor joins through a membership change.
    fn join(&mut self, roles: Roles, place: Place, replaces: Option<ProcessId>) {
        if roles.acceptor {
            let checked = self.run().cluster().check_addition(replaces);
            if let Err(why) = checked {
                return self.explain(refusal(why));
            }
        }
        let was_at_rest = self.is_at_rest();
        let places = self.places();
        let (before, unreachable) = (
            self.run().commands_done(),
            unreachable(self.run().cluster()),
        );
        let mut run = self.run_to_command();
        let joined = match run.built_in_mut() {
            Some(run) if roles.acceptor => run.add_server(roles, place, replaces),
            Some(run) => run.join(roles, place),
            None => return,
        };
        if let Ok(new) = joined {
            // A new process must not bridge a partition.
            for other in unreachable {
                run.apply(Command::Cut {
                    link: Link::both_ways(new, other),
                });
            }
            // Keep the other processes where they were.
            for (id, place) in (0..).map(ProcessId).zip(places) {
                run.move_process(id, place);
            }
        }
        drop(run);
        self.group_commands_since(before);
        if let Err(error) = joined {
            self.refuse(&error);
        } else if roles.acceptor && was_at_rest && !self.is_manual() {
            self.time.mode = Mode::Playing;
        }
    }

    /// Removes a process, through the replicated log if possible and otherwise in a new run.
    pub(in crate::state) fn remove(&mut self, id: ProcessId) {
        let Some(name) = self.name_of(id) else { return };
        if self.changes_through_log() && self.scenario().setup.spec(id).roles.acceptor {
            return self.do_command(Command::change_server(None, Some(id)));
        }
        let mut scenario = self.own_cluster_scenario();
        // Look the id up again: processes that never joined are gone from this scenario, so later ids have shifted.
        let Some(id) = scenario.setup.id_of(&name) else {
            return;
        };
        let because = match scenario.setup.spec(id).roles.acceptor {
            true => self.why_fixed(),
            false => t!("Processes never leave a run"),
        };
        let is_tidy = is_tidy(&self.scenario());
        self.sandbox
            .drafts
            .retain(|(known, _)| *known != scenario.setup.spec(id).name);
        scenario.remove(id);
        // If all processes were at their default places, close the gap.
        if is_tidy {
            scenario.places = tidy(&scenario.setup.processes);
        }
        self.stage.selected = None;
        self.begin_edited_cluster(scenario, t!("{name} is removed."), because);
    }

    /// Changes the roles of a process, in a new run.
    pub(in crate::state) fn set_roles(&mut self, id: ProcessId, roles: Roles) {
        let Some(name) = self.name_of(id) else { return };
        let mut scenario = self.own_cluster_scenario();
        let Some(id) = scenario.setup.id_of(&name) else {
            return;
        };
        let because = match scenario.setup.spec(id).roles.acceptor != roles.acceptor {
            true => self.why_fixed(),
            false => t!("Roles are fixed within a run"),
        };
        scenario.set_roles(id, roles);
        self.begin_edited_cluster(scenario, t!("{name} changes roles."), because);
        self.stage.selected = Some(StageItem::Process(id));
    }

    /// Renames a process in a new run, because a program can read the names of its processes.
    pub(in crate::state) fn begin_renamed(&mut self, id: ProcessId, name: &str) {
        let Some(old) = self.name_of(id).filter(|old| old != name) else {
            return;
        };
        let mut scenario = self.own_cluster_scenario();
        match scenario.rename(id, name) {
            Ok(()) => self.begin_edited_cluster(
                scenario,
                t!("{name} is renamed.", name = old),
                self.why_fixed(),
            ),
            Err(error) => self.warn(t!("Invalid name: {reason}.", reason = error)),
        }
    }

    fn name_of(&self, id: ProcessId) -> Option<String> {
        let run = &*self.run();
        run.cluster().process(id)?;
        Some(run.scenario().setup.spec(id).shown())
    }

    /// Repeats the user's commands from another run in the shown one, and reports those that were not possible.
    pub(in crate::state) fn replay(&mut self, source: RunId) {
        let report = {
            let session = self.session.borrow();
            let Some((number, other)) = session.number_of(source).zip(session.get(source).cloned())
            else {
                return;
            };
            drop(session);
            let all = other.given_commands().len();
            let refused = self.run_to_command().repeat(&other);
            let names = Names::new(&other.scenario().setup, other.cluster());
            let mut actions = String::new();
            for (index, (given, why)) in refused.iter().enumerate().take(MAX_LISTED + 1) {
                let reason = why.map_or(t!("the run would be too long"), refusal);
                let next = t!(
                    "{action} ({reason})",
                    action = names.command(&given.command)
                );
                actions = match index {
                    0 => next,
                    MAX_LISTED => t!("{list}; and more", list = actions),
                    _ => t!("{list}; {next}", list = actions),
                };
            }
            match refused.len() {
                0 => t!("Replayed your actions from run {number}."),
                count => t!("{count} of {all} actions could not be replayed: {actions}."),
            }
        };
        // The replay has proposed the values that were carried over into the input fields, so clear those fields.
        self.drop_proposed_drafts();
        self.pause();
        self.notify(report);
    }
}

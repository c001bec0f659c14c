//! The sandbox, where the user builds a cluster: its starting clusters, its layout, and drafts, which are values that
//! are typed but not proposed yet.
//!
//! The *stage* is the picture of the cluster. A *card* is the popover of the selected process, message or network link.
//! An input `is_sequence` if a process takes one command after another, as in a replicated log, and not a single value.

use std::sync::Arc;

use crate::base::i18n::translate;
use crate::base::{ProcessId, t};
use crate::history::RunId;
use crate::scenario::{Place, Scenario, first, limits};
use crate::simulation::{Backoff, Command, Refusal, Roles, Setup, refusal};
use crate::view::address::Controls;
use crate::view::frame::Frame;
use crate::view::scene::{Extent, Layout};
use crate::view::seats::places;

use crate::state::edition::has_tools;
use crate::state::features::Drafts;
use crate::state::{Editing, Page, Runs, Screen, StageItem, Tab};

const SUGGESTED_VALUES: [&str; 6] = ["Hello", "World", "tea", "coffee", "juice", "milk"];

impl Page {
    /// Returns whether the page shows the tools for building a cluster.
    #[inline(always)]
    pub fn is_sandbox(&self) -> bool {
        has_tools()
            && match self.embed {
                Some(controls) => controls == Controls::Full && self.screen != Screen::Compare,
                None => self.screen == Screen::Build && !self.teaching.presents,
            }
    }

    /// Returns whether a card is open for the selection. A selected message has none while the message list is open,
    /// because the list shows its actions.
    pub fn has_card(&self) -> bool {
        let is_listed = self.is_sandbox() && self.tab() == Some(Tab::Messages);
        self.stage
            .selected
            .is_some_and(|item| !(is_listed && matches!(item, StageItem::Message(_))))
    }

    /// Returns the place of each process on the stage.
    pub fn places(&self) -> Vec<Place> {
        let run = &*self.run();
        places(run.scenario(), run.cluster())
    }

    /// Returns the layout of a stage of this size.
    pub fn layout(&self, size: Frame) -> Layout {
        let run = &*self.run();
        let extent = if self.is_sandbox() {
            Extent::Plane
        } else {
            Extent::Processes
        };
        Layout::of(run.scenario(), run.cluster(), size, extent, self.stage.view)
    }

    /// Opens a new cluster: the first lesson's, with a value ready to propose, or with `blank` one without processes.
    pub(in crate::state) fn open_sandbox(&mut self, blank: bool) {
        let setup = if blank {
            Setup::default()
        } else {
            first().setup
        };
        self.open_cluster(setup);
        if !blank {
            self.set_draft(ProcessId(0), SUGGESTED_VALUES[0].into());
        }
    }

    /// Starts a run of this cluster, with retries and without a script.
    pub(in crate::state) fn open_cluster(&mut self, mut setup: Setup) {
        setup.retry.backoff = Backoff::Random;
        (self.dialog, self.challenge, self.stage.selected) = (None, None, None);
        let keep = self.is_own();
        self.begin_keeping_if(Scenario::new(setup, Vec::new()), None, keep);
    }

    /// Returns what is typed on this process.
    pub fn draft(&self, id: ProcessId) -> &str {
        let scenario = self.scenario();
        let Some(spec) = scenario.setup.processes.get(usize::from(id.0)) else {
            return "";
        };
        let mut drafts = self.sandbox.drafts.iter();
        let draft = drafts.find(|(known, _)| *known == spec.name);
        draft.map_or("", |(_, text)| text)
    }

    /// Sets what is typed on this process.
    pub fn set_draft(&mut self, id: ProcessId, text: String) {
        if let Some(spec) = self.scenario().setup.processes.get(usize::from(id.0)) {
            self.sandbox.drafts.retain(|(known, _)| *known != spec.name);
            self.sandbox.drafts.push((spec.name.clone(), text));
        }
    }

    /// Gives a new proposer a value that no other has, so that one press of Play starts a duel. Once the run has begun,
    /// Play only resumes it, so the field stays empty, unless manual delivery offers to propose the value.
    pub(in crate::state) fn suggest_value(&mut self, id: ProcessId) {
        let setup = &self.scenario().setup;
        if setup.spec(id).roles != Roles::PROPOSER
            || self.profile().input.is_sequence
            || !self.run().is_fresh() && !self.is_manual()
        {
            return;
        }
        let proposed = self.proposals();
        let is_free = |value: &&str| {
            setup.ids().all(|other| self.draft(other) != *value)
                && proposed.iter().all(|(_, other)| **other != **value)
        };
        if let Some(value) = SUGGESTED_VALUES.into_iter().find(is_free) {
            self.set_draft(id, value.into());
        }
    }

    /// Sets the drafts that are restored if Undo returns to the previous run.
    pub fn set_left_drafts(&mut self, drafts: Drafts) {
        if let Some(step) = self.history.undo_stack.last() {
            self.sandbox.left_drafts.push((step.target.run(), drafts));
        }
    }

    /// Stores the drafts with the run that was left, and restores those of the shown run.
    pub(in crate::state) fn switch_drafts(&mut self, left: RunId) {
        let session = self.session.borrow();
        self.sandbox.round = None;
        let typed = std::mem::take(&mut self.sandbox.drafts);
        let others = &mut self.sandbox.left_drafts;
        others.push((left, typed));
        let shown = session.run().id();
        if let Some((_, drafts)) = others.iter().rfind(|(run, _)| *run == shown) {
            self.sandbox.drafts = drafts.clone();
        }
        others.retain(|(run, _)| *run != shown && session.get(*run).is_some());
    }

    /// Returns the script's proposals and the user's, the latest last.
    pub(in crate::state) fn proposals(&self) -> Vec<(ProcessId, Arc<str>)> {
        let run = &*self.run();
        let planned = run.scenario().script.iter().map(|(_, command)| command);
        let all = planned.chain(run.commands().map(|(_, command)| command));
        let proposal = |command: &Command| match command {
            Command::Propose { process, value } => Some((*process, value.clone())),
            _ => None,
        };
        all.filter_map(proposal).collect()
    }

    /// Puts each proposer's latest value back into its field, for a new run of the `next` scenario.
    pub(in crate::state) fn draft_proposals(&mut self, next: &Scenario) {
        let scenario = self.scenario();
        for (id, value) in self.proposals().into_iter().rev() {
            let stays = next.setup.id_of(&scenario.setup.spec(id).name).is_some();
            if stays && !self.profile().input.is_sequence && self.draft(id).is_empty() {
                self.set_draft(id, value.to_string());
            }
        }
    }

    /// Empties the fields whose values the shown run proposes anyway, so that Play does not propose them twice.
    pub(in crate::state) fn drop_proposed_drafts(&mut self) {
        for (id, value) in self.proposals() {
            if self.draft(id) == &*value {
                self.set_draft(id, String::new());
            }
        }
    }

    /// Returns the command that proposes this process's draft.
    ///
    /// # Errors
    /// Returns a message for the user that says why the draft cannot be proposed.
    pub fn proposal(&self, process: ProcessId) -> Result<Command, String> {
        let run = &*self.run();
        let (setup, cluster) = (&run.scenario().setup, run.cluster());
        if cluster.process(process).is_none() {
            return Err(t!("That process no longer exists.").into());
        }
        let (value, input) = (self.valid_draft(process)?, self.profile().input);
        let propose = |value| Command::Propose { process, value };
        match cluster.check(&propose(value.into())) {
            // `asked_anew` tags a command that a server would otherwise take for a retry.
            Ok(()) => Ok(propose(cluster.asked_anew(process, &value.into()))),
            Err(Refusal::EmptyValue) => Err(translate(input.missing).into()),
            Err(why) => Err(t!(
                "{name} cannot propose: {reason}.",
                name = setup.spec(process).shown(),
                reason = refusal(why)
            )),
        }
    }

    /// Returns this process's draft, or why it is not a value of the protocol.
    fn valid_draft(&self, process: ProcessId) -> Result<&str, String> {
        let value = self.draft(process);
        if value.chars().count() > limits::VALUE {
            let limit = limits::VALUE;
            return Err(t!("A value can have at most {limit} characters."));
        }
        if !value.is_empty() {
            (self.profile().input.check)(value)?;
        }
        Ok(value)
    }

    /// Returns the drafts as proposals, including those of proposers that are down or have not joined yet.
    pub(in crate::state) fn typed_proposals(&self) -> Vec<Command> {
        let run = &*self.run();
        let (setup, cluster) = (&run.scenario().setup, run.cluster());
        let proposal = |process: ProcessId| {
            let value = cluster.asked_anew(process, &self.valid_draft(process).ok()?.into());
            let command = Command::Propose { process, value };
            let roles = setup.spec(process).roles;
            match cluster.check(&command) {
                Ok(()) => Some(command),
                Err(Refusal::Down | Refusal::NotJoined) if roles.proposer || roles.client => {
                    Some(command)
                }
                Err(_) => None,
            }
        };
        let is_typed = |&id: &ProcessId| self.is_sandbox() && !self.draft(id).is_empty();
        setup.ids().filter(is_typed).filter_map(proposal).collect()
    }

    /// Returns the processes whose drafts Play would propose.
    pub fn prepared(&self) -> Vec<ProcessId> {
        let scenario = self.scenario();
        let is_ready = |&id: &ProcessId| !self.draft(id).is_empty() && self.proposal(id).is_ok();
        match self.is_sandbox() && !self.sandbox.drafts.is_empty() {
            true => scenario.setup.ids().filter(is_ready).collect(),
            false => Vec::new(),
        }
    }

    /// Proposes this process's draft. If it is a single value, the drafts of `together` start at the same instant.
    pub(in crate::state) fn propose_draft(&mut self, id: ProcessId, together: Vec<ProcessId>) {
        match self.proposal(id) {
            // The card stays open for the next command.
            Ok(_) if self.profile().input.is_sequence => {
                let card = self.stage.selected.filter(|_| self.is_sandbox());
                let is_busy = self.has_open_request(id);
                self.propose_all(vec![id]);
                if is_busy {
                    let name = self.scenario().setup.spec(id).shown();
                    self.notify(t!("{name} sends this after its earlier commands."));
                }
                self.stage.selected = card;
                self.resume();
            }
            Ok(_) => self.propose_all(together),
            Err(why) => self.notify(why),
        }
    }

    /// Returns whether this is a built-in client that waits for a reply.
    fn has_open_request(&self, id: ProcessId) -> bool {
        let run = &*self.run();
        let process = run.built_in().and_then(|run| run.cluster().process(id));
        let client = process.and_then(|process| process.node.multi()?.client.as_ref());
        client.is_some_and(|client| client.wanted().next().is_some())
    }

    /// Proposes the drafts of these processes at the same instant.
    pub(in crate::state) fn propose_all(&mut self, ids: Vec<ProcessId>) {
        // A draft replaces a scripted proposal only while nothing has happened, so processes with a scripted proposal
        // go first.
        let script = &self.scenario().script;
        let is_scripted = |id: &ProcessId| {
            script.iter().any(
                |(_, command)| matches!(command, Command::Propose { process, .. } if process == id),
            )
        };
        let (first, rest): (Vec<_>, Vec<_>) = ids.into_iter().partition(is_scripted);
        // The run and the range of steps of these proposals, which Undo takes back together.
        let mut group = None;
        for id in first.into_iter().chain(rest) {
            let Ok(command) = self.proposal(id) else {
                continue;
            };
            let before = self.edit_count();
            self.do_command(command);
            // Clear the field only if the command was accepted. A session that has reached its size limit refuses it,
            // and the text must not be lost then.
            let (run, steps) = self.edit_count();
            if (run, steps) != before {
                self.set_draft(id, String::new());
            }
            if run == before.0 {
                group.get_or_insert((run, before.1..steps)).1.end = steps;
            }
        }
        self.history.started_together.extend(group);
        // The lesson's next caption was written for a run without these proposals, so stop heading for it.
        if self.run().is_changed() {
            self.notes.next_stop = None;
        }
    }

    /// Returns the shown run and its step count. One of them changes when a command is accepted.
    pub(in crate::state) fn edit_count(&self) -> (crate::history::RunId, u64) {
        let run = &*self.run();
        (run.id(), run.cursor().steps)
    }
}

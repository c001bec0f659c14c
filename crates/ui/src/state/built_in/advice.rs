//! Explains what blocks a run of a built-in protocol, and suggests what the user can do about it.

use std::sync::Arc;

use crate::base::i18n::translate;
use crate::base::{ProcessId, t};
use crate::history::Run;
use crate::simulation::{Cluster, Command, Names, Obstacle, Roles, shorten};
use crate::state::{
    Action, Advice, ClusterAction, Editing, Page, Runs, Tab, TimeAction, ViewAction,
};
use crate::view::log_status::stranded;
use crate::view::turning_points::proposers_with_quorum;

impl Advice {
    /// Adds a button that proposes `value` again, if any process can.
    fn offer_proposal(&mut self, cluster: &Cluster, names: &Names, value: &Arc<str>) {
        let can_propose = |&process: &ProcessId| {
            let value = value.clone();
            cluster.check(&Command::Propose { process, value }).is_ok()
        };
        if let Some(process) = cluster.processes().map(|(id, _)| id).find(can_propose) {
            // Append a tag to the value if necessary, so that a server does not take it for a retry of the earlier
            // command.
            let value = cluster.asked_anew(process, value);
            let label = t!("Have {name} propose again", name = names.name(process));
            self.offer(cluster, label, Command::Propose { process, value });
        }
    }

    /// Adds a button that retries the first proposer that waits for a quorum, and returns that proposer.
    fn offer_retry(&mut self, cluster: &Cluster, names: &Names) -> Option<ProcessId> {
        let mut ids = cluster.processes().map(|(id, _)| id);
        let process = ids.find(|&process| cluster.check(&Command::Timeout { process }).is_ok())?;
        let label = t!("Retry {name} now", name = names.name(process));
        self.offer(cluster, label, Command::Timeout { process });
        Some(process)
    }
}

/// Returns whether some learner is running, and none of those that are has learned a value.
fn have_learners_missed_the_value(cluster: &Cluster) -> bool {
    let running = cluster.processes().filter(|(_, process)| process.up);
    let mut learners = running
        .filter_map(|(_, process)| process.node.learner())
        .peekable();
    learners.peek().is_some() && learners.all(|learner| learner.learned().is_none())
}

impl Page {
    /// Returns the button for the next step toward two chosen values: add a bug, find a schedule that triggers it, or
    /// skip to where this run does.
    pub fn next_toward_conflict(&self, run: &Run, advice: &Advice) -> Option<(String, Action)> {
        let (setup, cluster) = (&run.scenario().setup, run.cluster());
        // The status of a log, or a chosen value, needs the room of a second button.
        let is_long = setup.protocol.has_log() || cluster.chosen().is_some();
        let room = if is_long { 1 } else { 2 };
        if advice.moves.len() >= room
            || matches!(
                advice.obstacle,
                Some(Obstacle::NoAcceptor | Obstacle::NoProposer)
            )
            || self.challenge.is_some()
            || Self::has_stopping_violation(run)
        {
            return None;
        }
        if setup.rules().iter().all(|rule| rule.is_variant()) && cluster.quorums().intersect() {
            if run.is_fresh() || setup.possible_rules().is_empty() {
                return None;
            }
            let rules = Action::View(ViewAction::ShowTab(Tab::Rules));
            return Some((t!("Add a bug").into(), rules));
        }
        if self.shows_notes() {
            return None;
        }
        if let Some(at) = self.forecast().failure() {
            let skip = Action::Time(TimeAction::RunTo(at));
            return Some((t!("Skip to the failure").into(), skip));
        }
        // In manual delivery, the user can still cause the failure until a value is chosen.
        let is_settled = !self.is_manual() || cluster.chosen().is_some();
        let is_harmless = is_settled && Self::violation(run).is_none();
        let find = Action::Cluster(ClusterAction::FindFailure);
        is_harmless.then(|| (t!("Find a failing run").into(), find))
    }

    /// Completes `advice` with what blocks a decision, and with the actions that would unblock it.
    pub(super) fn explain_obstacles(
        &self,
        cluster: &Cluster,
        names: &Names,
        mut advice: Advice,
    ) -> Advice {
        if cluster.chosen().is_some() || self.scenario().setup.workload.is_some() {
            // A replicated log never finishes, so keep offering to repair the cluster.
            if self.profile().input.is_sequence {
                // A stranded server is running but has never been a member, so offer to add it.
                if let Some(id) = stranded(cluster) {
                    let add = Command::change_server(Some(id), None);
                    advice.offer(cluster, t!("Add {name}", name = names.name(id)), add);
                }
                self.offer_restarts(cluster, names, &mut advice);
            } else if advice.obstacle.is_some() && self.explains_play() {
                self.offer_restarts(cluster, names, &mut advice);
            } else if let Some(value) = cluster.proposed_values().last()
                && self.is_at_rest()
            {
                if have_learners_missed_the_value(cluster) {
                    advice.offer_proposal(cluster, names, value);
                } else if self.explains_play() {
                    advice.offer_retry(cluster, names);
                }
            }
            return advice;
        }
        self.advise_undecided(cluster, names, advice)
    }

    /// Completes the advice for a run in which nothing is chosen yet.
    fn advise_undecided(&self, cluster: &Cluster, names: &Names, mut advice: Advice) -> Advice {
        let obstacle = advice.obstacle;
        let add = |roles| Action::Cluster(ClusterAction::Add(roles, None));
        let can_add = |roles| self.is_sandbox() && self.profile().offers(roles);
        let mut offer = |label: &str, action| advice.moves.push((label.into(), action));
        match obstacle {
            Some(Obstacle::NoAcceptor) if can_add(Roles::ACCEPTOR) => {
                offer(t!("Add an acceptor"), add(Roles::ACCEPTOR))
            }
            Some(Obstacle::NoProposer) if can_add(Roles::PROPOSER) => {
                offer(t!("Add a proposer"), add(Roles::PROPOSER))
            }
            Some(Obstacle::SplitVote { .. }) => {
                offer(t!("Start over"), Action::Time(TimeAction::Restart))
            }
            None if !self.is_at_rest() => {
                // Events are still pending. The only possible button so far is Heal, so a button means that the network
                // is impaired.
                advice.why = match (self.time.resumes, advice.moves.is_empty()) {
                    (true, _) => t!("Paused while you choose; playback resumes afterward."),
                    (_, true) => "",
                    _ if !proposers_with_quorum(cluster).is_empty() => t!("Some links are cut."),
                    _ => t!("No proposer can reach a quorum."),
                }
                .into();
                return advice;
            }
            _ => {}
        }
        if obstacle.is_none() {
            advice.why = self.why_stopped(cluster, names, &mut advice);
        }
        // Do not offer restarts before the first proposal.
        if obstacle.is_some() || !cluster.proposed_values().is_empty() {
            self.offer_restarts(cluster, names, &mut advice);
        }
        advice
    }

    /// Explains why nothing is happening although a value could still be chosen, and may add a button to `advice`.
    fn why_stopped(&self, cluster: &Cluster, names: &Names, advice: &mut Advice) -> String {
        match self.prepared()[..] {
            [] => {}
            [id] => {
                let value = shorten(self.draft(id), 24);
                return t!("Press Play to propose “{value}”.");
            }
            _ => return t!("Press Play or Enter to propose the values together.").into(),
        }
        // Blame held messages, except in manual delivery (`is_in_hand`), where every message is held.
        if cluster.held().next().is_some() && !cluster.is_in_hand() {
            let release = Command::Release { message: None };
            advice.offer(cluster, t!("Release them").into(), release);
            return t!("The remaining messages are held.").into();
        }
        if !cluster.proposed_values().is_empty()
            && let Some(process) = advice.offer_retry(cluster, names)
        {
            let name = names.name(process);
            return t!("{name} did not hear from a quorum and has no retry timer.");
        }
        let Some(value) = cluster.proposed_values().last() else {
            // The list of next actions has its own instruction.
            let prompt = (!cluster.is_in_hand()).then_some(translate(self.profile().input.prompt));
            return prompt.unwrap_or_default().into();
        };
        advice.offer_proposal(cluster, names, value);
        t!("No proposal is in progress.").into()
    }
}

//! One-click experiments on a live Multi-Paxos cluster. Each consists of ordinary commands.

use crate::base::{Amnesia, ProcessId};
use crate::clients::{History, Linearizability};
use crate::history::Run;
use crate::protocol::{Kind, LeaseTerms};
use crate::scenario::Scenario;
use crate::simulation::{Cluster, Command, Millis, Names, Selector};
use crate::view::log_status::leader;

use super::begin::Change;
use super::{Experiment, Mode, NoticeAction, Page};

/// How many steps an experiment waits for the cluster to get ready.
const PATIENCE: usize = 3_000;
/// The lease that the stale read switches on, in heartbeat intervals.
const LEASE_HEARTBEATS: u32 = 4;
/// The speed of the old leader's clock, in percent.
const SLOW_CLOCK: u8 = 5;

/// What to watch, or why the experiment is not possible.
type Outcome = Result<String, &'static str>;

const NO_LEADER: &str = "this cluster does not elect a leader";

/// A crash that keeps the disk.
pub(super) fn crash(process: ProcessId) -> Command {
    let amnesia = Amnesia::NONE;
    Command::Crash { process, amnesia }
}

fn isolate(cluster: &Cluster, process: ProcessId) -> Command {
    let others = cluster.processes().map(|(id, _)| id);
    let groups = vec![vec![process], others.filter(|id| *id != process).collect()];
    Command::Partition { groups }
}

fn propose(cluster: &Cluster, process: ProcessId, command: &str) -> Command {
    let value = cluster.asked_anew(process, &command.into());
    Command::Propose { process, value }
}

fn name(run: &Run, id: ProcessId) -> String {
    let names = Names::new(&run.scenario().setup, run.cluster());
    names.name(id).to_string()
}

/// Plays a copy of the run until `attempt` succeeds on it with the current leader. Failed attempts leave no trace.
fn when_ready<T>(run: &mut Run, attempt: fn(&mut Run, ProcessId) -> Option<T>) -> Option<T> {
    let mut waiting = run.clone();
    for _ in 0..PATIENCE {
        if let Some(leader) = leader(waiting.cluster()) {
            let mut tried = waiting.clone();
            if let Some(result) = attempt(&mut tried, leader) {
                *run = tried;
                return Some(result);
            }
        }
        waiting.step().then_some(())?;
    }
    None
}

/// Heals all links and restarts the servers that may safely return.
fn repair(run: &mut Run) {
    let cluster = run.cluster();
    let stopped = cluster.processes();
    let stopped = stopped.filter(|(id, its)| !its.has_lost_state() && !cluster.is_retired(*id));
    let restarts = stopped.map(|(process, _)| Command::Restart { process });
    let repairs = [
        Command::Heal { link: None },
        Command::Release { message: None },
    ];
    let repairs = repairs.into_iter().chain(restarts);
    let repairs: Vec<_> = repairs.filter(|its| cluster.check(its).is_ok()).collect();
    repairs.into_iter().for_each(|command| run.apply(command));
}

fn crash_leader(run: &mut Run, leader: ProcessId) -> Option<String> {
    run.apply(crash(leader));
    Some(format!(
        "{} has crashed. Watch the election timers: the first server whose timer runs out asks for promises.",
        name(run, leader)
    ))
}

fn isolate_leader(run: &mut Run, leader: ProcessId) -> Option<String> {
    run.apply(isolate(run.cluster(), leader));
    Some(format!(
        "{} is cut off but still acts as leader. Watch the others elect a second one: only its commands get chosen.",
        name(run, leader)
    ))
}

/// Gives the leader a command, and returns the Accepts that it sends at once.
fn send_accepts(run: &mut Run, leader: ProcessId, command: &str) -> Option<Vec<Selector>> {
    let newest = run.cluster().in_flight().map(|its| its.id).max();
    run.apply(propose(run.cluster(), leader, command));
    let sent = run
        .cluster()
        .in_flight()
        .filter(|its| Some(its.id) > newest);
    let accepts = sent.filter(|its| its.message.kind() == Kind::Accept);
    let accepts: Vec<_> = accepts.map(|its| Selector::Id(its.id)).collect();
    (!accepts.is_empty()).then_some(accepts)
}

fn leave_gap(run: &mut Run, leader: ProcessId) -> Option<String> {
    for message in send_accepts(run, leader, "set y 1")? {
        run.apply(Command::Drop { message });
    }
    send_accepts(run, leader, "set z 2")?;
    run.apply(crash(leader));
    Some(format!(
        "{} lost its Accepts for “set y 1” and crashed. Watch the log: “set z 2” waits until the next leader fills the empty slot before it.",
        name(run, leader)
    ))
}

/// A member other than the leader, preferably one that has lost its disk or is down.
fn replaceable(run: &mut Run, leader: ProcessId) -> Option<ProcessId> {
    let cluster = run.cluster();
    let members = cluster.processes().filter(|(id, _)| {
        let is_member = cluster.roles(*id).acceptor && !cluster.is_removed(*id);
        is_member && *id != leader && cluster.check_addition(Some(*id)).is_ok()
    });
    Some(
        members
            .min_by_key(|(_, its)| (!its.has_lost_state(), its.up))?
            .0,
    )
}

/// Finds a script under which the scenario's leaseholder answers a stale read.
fn stale_read_script(scenario: &Scenario, lease: u64) -> Option<Vec<(Millis, Command)>> {
    let (mut cluster, events) = (scenario.cluster().ok()?, &mut Vec::new());
    // A leaseholder with a pending write answers no read, so not every moment will do.
    for start in (1..200).map(|tick| Millis(tick * lease / 20)) {
        cluster.run_before(start, events);
        let Some(process) = leader(&cluster) else {
            continue;
        };
        let speed = SLOW_CLOCK;
        let faults = [
            Command::Clock { process, speed },
            isolate(&cluster, process),
        ];
        let mut isolated = cluster.clone();
        for fault in &faults {
            isolated.apply(fault.clone(), events);
        }
        for at in (1..24).map(|tick| start.after(Millis(tick * lease / 2))) {
            isolated.run_before(at, events);
            let (mut reading, read) = (isolated.clone(), propose(&isolated, process, "get x"));
            reading.apply(read.clone(), events);
            events.clear();
            // The read is stale for all to see only once a client has heard of the newer write.
            if History::checked(&reading).1 == Linearizability::Violated {
                let faults = faults.into_iter().map(|fault| (start, fault));
                return Some(faults.chain([(at, read)]).collect());
            }
        }
    }
    None
}

impl Page {
    /// Whether the cluster on the stage offers experiments.
    pub fn offers_experiments(&self) -> bool {
        let is_live = self.scenario().setup.heartbeat.is_some();
        let is_free = self.embed.is_none() && self.goal.is_none() && self.lesson().is_none();
        self.is_sandbox() && is_live && is_free && !self.is_in_hand()
    }

    /// What to watch, while the latest experiment is part of the shown run.
    pub fn watch(&self) -> Option<&str> {
        let (id, commands, text) = self.sandbox.watch.as_ref()?;
        let session = self.session.borrow();
        let run = session.run();
        (run.id() == *id && run.commands_done() == *commands).then_some(text)
    }

    pub(super) fn run_experiment(&mut self, experiment: Experiment) {
        if !self.offers_experiments() || self.is_full() {
            return;
        }
        let before = self.session.borrow().run().commands_done();
        let outcome = match experiment {
            Experiment::CrashLeader => self.attempt(crash_leader, NO_LEADER),
            Experiment::IsolateLeader => self.attempt(isolate_leader, NO_LEADER),
            Experiment::LeaveGap => self.attempt(
                leave_gap,
                "a gap needs a leader that can fill two slots at once; widen the window in Settings",
            ),
            Experiment::ReplaceServer => self.replace_any(),
            Experiment::StaleRead => self.stage_stale_read(),
        };
        let watch = match outcome {
            Ok(watch) => watch,
            Err(why) => return self.reduce_notice(NoticeAction::Explain(why)),
        };
        {
            let session = self.session.borrow();
            let run = session.run();
            self.sandbox.watch = Some((run.id(), run.commands_done(), watch.into()));
            // Undo takes back all of its commands at once.
            if let Some((first, _)) = run.commands().nth(before) {
                self.history
                    .started_together
                    .push((run.id(), first.steps..run.cursor().steps));
            }
        }
        (self.stage.selected, self.time.past_end) = (None, true);
        self.sync_clock();
        self.time.mode = Mode::Playing;
    }

    /// Repairs what earlier experiments broke, so that a quorum remains, and carries out the next one.
    fn attempt<T>(
        &mut self,
        attempt: fn(&mut Run, ProcessId) -> Option<T>,
        otherwise: &'static str,
    ) -> Result<T, &'static str> {
        let mut run = self.session.borrow().run().clone();
        repair(&mut run);
        let result = when_ready(&mut run, attempt).ok_or(otherwise)?;
        *self.run_to_command() = run;
        Ok(result)
    }

    fn replace_any(&mut self) -> Outcome {
        const FIXED: &str = "no server can be replaced; set a window in Settings";
        if self.scenario().setup.extensions.window.is_none() {
            return Err(FIXED);
        }
        let server = self.attempt(replaceable, "no leader can replace a server now")?;
        let before = self.session.borrow().run().commands_done();
        self.replace(server);
        if self.session.borrow().run().commands_done() == before {
            return Err("this run cannot take another server");
        }
        Ok(format!(
            "Replacing {} is a command in the log. Watch it get chosen: the new server votes a few slots later, and catches up.",
            name(self.session.borrow().run(), server)
        ))
    }

    /// Leases are fixed within a run, so this begins a new one.
    fn stage_stale_read(&mut self) -> Outcome {
        let mut scenario = self.own();
        let heartbeat = scenario.setup.heartbeat.ok_or(NO_LEADER)?.0 as u32;
        let duration = heartbeat.saturating_mul(LEASE_HEARTBEATS);
        let mut extensions = scenario.setup.extensions;
        let clock_error = duration / 10;
        let lease = *extensions.lease.get_or_insert(LeaseTerms {
            duration,
            clock_error,
        });
        scenario.set_extensions(extensions);
        scenario.setup.workload.get_or_insert(Millis(40));
        scenario.script = stale_read_script(&scenario, lease.duration.into())
            .ok_or("no stale read was found; this needs a client, three servers and a lease that outlasts a heartbeat")?;
        let [(start, Command::Clock { process, .. }), .., (end, _)] = scenario.script[..] else {
            return Err(NO_LEADER);
        };
        scenario.until = end.after(Millis(lease.duration.into()));
        let why = "The stale read needs a lease and a script.".into();
        self.begin(
            scenario,
            Some(Change::terms(why, "They are fixed within a run")),
        );
        self.feedback.notices.clear();
        self.session.borrow_mut().run_mut().run_until(start);
        Ok(format!(
            "In this new run, {0} holds a lease, is cut off, and has a clock that is far too slow. Watch a new leader change x; at {end} ms, {0} answers a read with the old value.",
            name(self.session.borrow().run(), process)
        ))
    }
}

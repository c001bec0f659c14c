//! One-click experiments on a running Multi-Paxos cluster, such as crashing the leader. Each consists of ordinary
//! commands.
//!
//! An experiment applies its commands and returns a `Plan`, which has its captions and recognizes its result. A *live*
//! cluster has a `workload`: its clients keep sending commands.

use std::rc::Rc;

use crate::base::i18n::translate;
use crate::base::{Ballot, ProcessId, mark, t};
use crate::history::Run;
use crate::protocol::{Invariant, Kind, LeaseTerms};
use crate::scenario::Scenario;
use crate::simulation::{Cluster, Command, Fact, Millis, Names, Process, Selector};
use crate::view::log_status::leader;
use crate::view::server::{Role, Status};
use paxos_sim::clients::{History, Linearizability};

use super::experiment_forecast::{ExperimentForecast, Plan};
use crate::state::editing::cluster::crash;
use crate::state::editing::new_run::Change;
use crate::state::{Experiment, Mode, Page};

/// The maximum number of steps that an experiment waits for the cluster to get ready.
const MAX_WAIT_STEPS: usize = 3_000;
/// The duration of the lease that the stale-read experiment switches on, in heartbeat intervals.
const LEASE_HEARTBEATS: u32 = 4;
/// The speed of the old leader's clock in the stale-read experiment, in percent.
const SLOW_CLOCK: u8 = 5;

/// The plan of an experiment, or the reason that it is not possible.
type Outcome = Result<Plan, &'static str>;

const NO_LEADER: &str = mark!("this cluster does not elect a leader");

fn isolate(cluster: &Cluster, process: ProcessId) -> Command {
    let others = cluster.processes().map(|(id, _)| id);
    let groups = vec![vec![process], others.filter(|id| *id != process).collect()];
    Command::Partition { groups }
}

/// Returns the command that proposes this text, tagged if a server would otherwise take it for a retry.
fn propose(cluster: &Cluster, process: ProcessId, command: &str) -> Command {
    let value = cluster.asked_anew(process, &command.into());
    Command::Propose { process, value }
}

fn name(run: &Run, id: ProcessId) -> String {
    let names = Names::new(&run.scenario().setup, run.cluster());
    names.name(id).to_string()
}

/// Returns the leader, if no other server leads or tries to.
fn sole_leader(cluster: &Cluster) -> Option<ProcessId> {
    let roles = cluster
        .processes()
        .filter_map(|(id, _)| Some(Status::of(cluster, id, None)?.role));
    let contenders = roles.filter(|role| matches!(role, Role::Leader | Role::Candidate));
    leader(cluster).filter(|_| contenders.count() == 1)
}

fn ballot_of(run: &Run, server: ProcessId) -> Option<Ballot> {
    Status::of(run.cluster(), server, None)?.ballot
}

/// Returns the leader, if its ballot is higher than `ballot`.
fn successor(run: &Run, ballot: Option<Ballot>) -> Option<ProcessId> {
    leader(run.cluster()).filter(|&new| ballot_of(run, new) > ballot)
}

/// Returns whether a server has executed this slot or a later one in the run's latest step.
fn has_just_executed(run: &Run, server: ProcessId, slot: u32) -> bool {
    let events = run.events().range(run.last_step()..usize::MAX);
    events.iter().any(|event| match &event.fact {
        Fact::Step { process, step } => {
            *process == server
                && step.summary().name == "executed"
                && step.summary().slot >= Some(slot)
        }
        _ => false,
    })
}

/// Advances the run until there is a sole leader and `attempt` succeeds. Each attempt works on a copy, so if none
/// succeeds, the run is unchanged.
fn when_ready<T>(run: &mut Run, attempt: fn(&mut Run, ProcessId) -> Option<T>) -> Option<T> {
    let mut waiting = run.clone();
    for _ in 0..MAX_WAIT_STEPS {
        if let Some(leader) = sole_leader(waiting.cluster()) {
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

/// Heals all network links, releases held messages, fixes slow clocks, and restarts the servers that may safely return,
/// except the `spared` one. Returns whether there was anything to repair.
fn repair(run: &mut Run, spared: Option<ProcessId>) -> bool {
    let cluster = run.cluster();
    let stopped = cluster.processes();
    // This filter also keeps servers that are running. `check` drops their restarts below.
    let stopped = stopped.filter(|(id, its)| {
        !its.has_lost_state() && !cluster.is_retired(*id) && Some(*id) != spared
    });
    let restarts = stopped.map(|(process, _)| Command::Restart { process });
    let repairs = [
        Command::Heal { link: None },
        Command::Release { message: None },
    ];
    let slow = cluster
        .processes()
        .filter(|(id, _)| cluster.clock_speed(*id) < 100);
    let clocks = slow.map(|(process, _)| Command::Clock {
        process,
        speed: 100,
    });
    let repairs = repairs.into_iter().chain(restarts).chain(clocks);
    let repairs: Vec<_> = repairs.filter(|its| cluster.check(its).is_ok()).collect();
    let is_needed = !repairs.is_empty();
    repairs.into_iter().for_each(|command| run.apply(command));
    is_needed
}

fn crash_leader(run: &mut Run, leader: ProcessId) -> Option<Plan> {
    let (old, ballot, start) = (name(run, leader), ballot_of(run, leader), run.cursor().time);
    run.apply(crash(leader));
    Some(Plan {
        intro: t!(
            "{old} has crashed. Watch the election timers: the first server whose timer runs out asks for promises."
        ),
        result: Box::new(move |run| {
            let (new, wait) = (
                name(run, successor(run, ballot)?),
                run.cursor().time.since(start),
            );
            Some(t!(
                "{wait} ms after {old} crashed, {new} became the leader."
            ))
        }),
        otherwise: t!("no new leader had been elected"),
    })
}

fn isolate_leader(run: &mut Run, leader: ProcessId) -> Option<Plan> {
    let (old, ballot) = (name(run, leader), ballot_of(run, leader));
    let has_commands = run.scenario().setup.workload.is_some();
    let slot = (1..).find(|&slot| run.cluster().chosen_in(slot).is_none())?;
    run.apply(isolate(run.cluster(), leader));
    Some(Plan {
        intro: t!(
            "{old} was cut off while it led. Watch the others elect a new leader: only the new one gets commands chosen."
        ),
        result: Box::new(move |run| {
            let new = successor(run, ballot)
                .filter(|&new| !has_commands || has_just_executed(run, new, slot))?;
            let new = name(run, new);
            Some(match has_commands {
                true => t!(
                    "While {old} was cut off, the majority elected {new} and chose slot {slot} without it."
                ),
                false => t!("While {old} was cut off, the majority elected {new} without it."),
            })
        }),
        otherwise: t!("the others had not taken over"),
    })
}

/// Gives the leader a command, and returns its slot and the Accepts that the leader sends at once.
fn send_accepts(run: &mut Run, leader: ProcessId, command: &str) -> Option<(u32, Vec<Selector>)> {
    let newest = run.cluster().in_flight().map(|its| its.id).max();
    run.apply(propose(run.cluster(), leader, command));
    let sent = run
        .cluster()
        .in_flight()
        .filter(|its| Some(its.id) > newest);
    let accepts = Vec::from_iter(sent.filter(|its| its.message.kind() == Kind::Accept));
    let slot = accepts.first()?.message.slot()?;
    Some((
        slot,
        accepts.iter().map(|its| Selector::Id(its.id)).collect(),
    ))
}

/// Has the leader start two slots, drops its Accepts for the first slot, and crashes the leader.
fn leave_gap(run: &mut Run, leader: ProcessId) -> Option<Plan> {
    let (old, ballot) = (name(run, leader), ballot_of(run, leader));
    let (gap, lost) = send_accepts(run, leader, "set y 1")?;
    for message in lost {
        run.apply(Command::Drop { message });
    }
    let (next, _) = send_accepts(run, leader, "set z 2")?;
    run.apply(crash(leader));
    Some(Plan {
        intro: t!(
            "{old} lost its Accepts for slot {gap} and crashed. Watch the log: slot {next} waits until the next leader fills the gap."
        ),
        result: Box::new(move |run| {
            let new = successor(run, ballot).filter(|&new| has_just_executed(run, new, next))?;
            let command = |slot| Some(run.cluster().text(run.cluster().chosen_in(slot)?.value));
            Some(t!(
                "{new} took over from {old} and filled slot {gap} with “{filler}”, so “{command}” in slot {next} could be executed.",
                new = name(run, new),
                filler = command(gap)?,
                command = command(next)?
            ))
        }),
        otherwise: t!("the gap had not been filled"),
    })
}

fn members(cluster: &Cluster) -> impl Iterator<Item = (ProcessId, &Process)> {
    let processes = cluster.processes();
    processes.filter(|&(id, _)| cluster.roles(id).acceptor && !cluster.is_removed(id))
}

/// Returns a member other than the leader, preferably one that has lost its disk or is down.
fn replaceable(run: &mut Run, leader: ProcessId) -> Option<ProcessId> {
    let cluster = run.cluster();
    let others = members(cluster)
        .filter(|&(id, _)| id != leader && cluster.check_addition(Some(id)).is_ok());
    let (id, _) = others.min_by_key(|(_, its)| (!its.has_lost_state(), its.up))?;
    Some(id)
}

/// Finds a script under which the scenario's leaseholder answers a stale read. `lease` is the lease's duration in
/// milliseconds.
fn stale_read_script(scenario: &Scenario, lease: u64) -> Option<Vec<(Millis, Command)>> {
    let (mut cluster, events) = (scenario.cluster().ok()?, &mut Vec::new());
    // A leaseholder with a pending write answers no read, so not every moment will do. Try isolating it at intervals of
    // a twentieth of a lease, for ten leases.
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
        // Try a read every half lease.
        for at in (1..24).map(|tick| start.after(Millis(tick * lease / 2))) {
            isolated.run_before(at, events);
            let (mut reading, read) = (isolated.clone(), propose(&isolated, process, "get x"));
            reading.apply(read.clone(), events);
            events.clear();
            // A stale read violates linearizability only after a client has seen the newer write complete.
            if History::checked(&reading).1 == Linearizability::Violated {
                let faults = faults.into_iter().map(|fault| (start, fault));
                return Some(faults.chain([(at, read)]).collect());
            }
        }
    }
    None
}

impl Page {
    /// Returns whether the shown cluster offers experiments.
    pub fn offers_experiments(&self) -> bool {
        let is_live = self.scenario().setup.heartbeat.is_some();
        let is_free = self.embed.is_none() && self.challenge.is_none() && self.lesson().is_none();
        self.is_sandbox() && is_live && is_free && !self.is_manual()
    }

    /// Returns the caption of the latest experiment: first what to watch for, then what happened.
    pub fn experiment_caption(&self) -> Option<&str> {
        self.tools.experiment.as_ref()?.text(&self.run())
    }

    pub(super) fn start_experiment(&mut self, experiment: Experiment) {
        if !self.offers_experiments() || self.is_full() {
            return;
        }
        let before = self.run().commands_done();
        let outcome = match experiment {
            Experiment::CrashLeader => self.attempt(crash_leader, None, translate(NO_LEADER)),
            Experiment::IsolateLeader => self.attempt(isolate_leader, None, translate(NO_LEADER)),
            Experiment::LeaveGap => self.attempt(
                leave_gap,
                None,
                t!("a gap needs a leader that can fill two slots at once; widen the window in Settings"),
            ),
            Experiment::ReplaceServer => self.replace_any(),
            Experiment::StaleRead => self.stage_stale_read(),
        };
        let plan = match outcome {
            Ok(plan) => plan,
            Err(why) => return self.explain(why),
        };
        let forecast = ExperimentForecast::new(&self.run(), plan);
        self.tools.experiment = Some(Rc::new(forecast));
        self.group_commands_since(before);
        (self.stage.selected, self.time.past_end) = (None, true);
        self.sync_clock();
        self.time.mode = Mode::Playing;
    }

    /// Repairs what earlier experiments broke, so that a quorum remains, and carries out `attempt` once there is a sole
    /// leader. If that never succeeds, changes nothing and returns `otherwise` as the error.
    fn attempt<T>(
        &mut self,
        attempt: fn(&mut Run, ProcessId) -> Option<T>,
        spared: Option<ProcessId>,
        otherwise: &'static str,
    ) -> Result<T, &'static str> {
        let mut run = self.run().clone();
        let has_repaired = repair(&mut run, spared);
        let result = when_ready(&mut run, attempt).ok_or(otherwise)?;
        *self.run_to_command() = run;
        if has_repaired {
            self.notify(t!("Earlier faults were repaired first.").into());
        }
        Ok(result)
    }

    /// Replaces a follower with a new server, through the replicated log.
    fn replace_any(&mut self) -> Outcome {
        if self.scenario().setup.extensions.window.is_none() {
            return Err(t!("no server can be replaced; set a window in Settings"));
        }
        // A crashed server stays down while it is replaced, unless the others cannot elect a leader.
        let down = members(self.run().cluster()).find_map(|(id, its)| (!its.up).then_some(id));
        let otherwise = t!("no leader can replace a server now");
        let server = self
            .attempt(replaceable, down, otherwise)
            .or_else(|_| self.attempt(replaceable, None, otherwise))?;
        let before = self.run().commands_done();
        self.replace(server);
        if self.run().commands_done() == before {
            return Err(t!("this run cannot take another server"));
        }
        let run = &*self.run();
        let (old, cluster) = (name(run, server), run.cluster());
        let new = cluster.processes().last().map_or(server, |(id, _)| id);
        Ok(Plan {
            intro: t!(
                "Replacing {old} is a command in the log. Watch it get chosen: the new server votes a few slots later, and catches up."
            ),
            result: Box::new(move |run| {
                let members = run.cluster().membership()?.current();
                // The first slot in which the new server is a member. It has caught up once it has executed the slot
                // before.
                if !members.quorums.is_acceptor(new) {
                    return None;
                }
                let from = members.from;
                has_just_executed(run, new, from - 1).then(|| {
                    t!(
                        "The change was chosen in the log: {new} caught up, and replaced {old} from slot {from} on.",
                        new = name(run, new)
                    )
                })
            }),
            otherwise: t!("the new server had not caught up"),
        })
    }

    /// Sets up the stale-read experiment. The lease settings cannot change within a run, so this starts a new run.
    fn stage_stale_read(&mut self) -> Outcome {
        let mut scenario = self.own_cluster_scenario();
        let heartbeat = scenario.setup.heartbeat.ok_or(translate(NO_LEADER))?.0 as u32;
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
            .ok_or(t!("no stale read was found; this needs a client, three servers and a lease that outlasts a heartbeat"))?;
        let [(start, Command::Clock { process, .. }), .., (end, _)] = scenario.script[..] else {
            return Err(translate(NO_LEADER));
        };
        scenario.until = end.after(Millis(lease.duration.into()));
        let why = t!("A stale read is set up.").into();
        self.begin(scenario, Some(Change { why, because: None }));
        self.session.borrow_mut().run_mut().run_until(start);
        let old = name(&self.run(), process);
        Ok(Plan {
            intro: t!(
                "In this new run, {old} holds a lease, is cut off, and has a clock that is far too slow. Watch a new leader change x; at {end} ms, {old} answers a read with the old value."
            ),
            result: Box::new(move |run| {
                run.cluster().failure(Invariant::FreshReads)?;
                Some(t!(
                    "{old} answered a read with an old value of x: by its slow clock, its lease had not yet expired."
                ))
            }),
            otherwise: t!("no read had been stale"),
        })
    }
}

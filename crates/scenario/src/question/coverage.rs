//! Checks whether a model checker's model accounts for everything in a scenario.
//!
//! A search that finds no violation shows that a scenario is safe only if the model contains everything that can affect
//! the property. Every setting and command is therefore classified here, in patterns without `..` or wildcards: a new
//! one does not compile until it has a [`Treatment`]. Anything left out makes a passing result inconclusive.
//!
//! Each protocol has a main model. Leases and membership changes are *extensions*, with smaller models of their own.

use crate::base::{ProcessId, Quorums};
use crate::protocol::multi::Property;
use crate::protocol::{AnyMutation, Change, Invariant, LeaseTerms};
use crate::scenario::{Limit, Scenario};
use crate::simulation::{Command, Network, Retry, Setup};

use super::about::{About, AboutModel, listed};

/// The prefix that marks the last line of [`About::says`] as a warning.
const WARNING: &str = "warning: ";

/// What a model does with one part of a scenario.
enum Treatment {
    /// The model contains this part, within the bounds that the verdict names.
    Modeled,
    /// The part cannot affect the property, or it only selects among schedules that the model explores anyway.
    Irrelevant,
    /// The part can affect the property, but the model lacks it. The string names the part.
    LeftOut(String),
}

use Treatment::{Irrelevant, LeftOut, Modeled};

#[cold]
fn modeled_if(is_modeled: bool, name: &dyn Fn() -> String) -> Treatment {
    if is_modeled { Modeled } else { LeftOut(name()) }
}

/// The effect of a command, as far as a model is concerned.
enum Effect<'a> {
    /// The command decides when messages arrive, or when a process takes a step.
    Schedule,
    /// The command supplies a value.
    Proposal,
    /// A process stops or resumes with its storage intact.
    Pause,
    /// An acceptor loses durable state.
    Amnesia(ProcessId),
    /// A clock runs at this percentage of real time.
    Clock(ProcessId, u8),
    Reconfiguration(&'a Change),
}

impl<'a> Effect<'a> {
    fn of(command: &'a Command) -> Self {
        match command {
            Command::Propose {
                process: _,
                value: _,
            } => Self::Proposal,
            Command::Crash { process, amnesia } if !amnesia.is_none() => Self::Amnesia(*process),
            Command::Crash {
                process: _,
                amnesia: _,
            }
            | Command::Restart { process: _ } => Self::Pause,
            Command::Clock { process, speed } => Self::Clock(*process, *speed),
            Command::Reconfigure { process: _, change } => Self::Reconfiguration(change),
            Command::Timeout { process: _ }
            | Command::Join { process: _ }
            | Command::Cancel { entry: _ }
            | Command::Cut { link: _ }
            | Command::Heal { link: _ }
            | Command::Partition { groups: _ }
            | Command::Drop { message: _ }
            | Command::Duplicate { message: _ }
            | Command::Hold { message: _ }
            | Command::Release { message: _ }
            | Command::Deliver { message: _ }
            | Command::Delay { message: _, by: _ }
            | Command::Network { change: _ }
            | Command::Link { link: _, delay: _ } => Self::Schedule,
        }
    }
}

/// Returns whether a check can depend on a command. The other commands only select a schedule.
#[doc(hidden)]
pub fn matters_to_check(command: &Command) -> bool {
    !matches!(Effect::of(command), Effect::Schedule)
}

/// Returns whether a command can invalidate an earlier passing result, because not every model contains it.
#[doc(hidden)]
pub fn voids_check(command: &Command) -> bool {
    match Effect::of(command) {
        Effect::Schedule | Effect::Proposal | Effect::Pause => false,
        Effect::Amnesia(_) | Effect::Clock(..) | Effect::Reconfiguration(_) => true,
    }
}

/// A scenario and the description of its model, to be compared.
struct Coverage<'a> {
    scenario: &'a Scenario,
    about: &'a About,
}

impl Coverage<'_> {
    /// Returns whether the model has leases, with or without clocks.
    fn has_leases(&self) -> bool {
        matches!(self.about.model, Some(AboutModel::Lease { .. }))
            || self.about.property == Property::FreshReads.name()
    }

    /// Returns whether this is a protocol's main model rather than an extension's. Only a main model supports the
    /// cluster's quorums and storage faults.
    fn is_main_model(&self) -> bool {
        self.about.model.is_none() && !self.has_leases()
    }

    /// Returns whether the property is about the replicated log alone. A lease cannot affect such a property, since it
    /// only delays ballots and answers reads outside the log.
    fn ignores_reads(&self) -> bool {
        use Property::*;
        Property::named(self.about.property).is_some_and(|property| match property {
            Agreement | PrefixConsistency | ExactlyOnce | AckedIsChosen | CommandsOnce | Reach => {
                true
            }
            RealTimeOrder | Decides | All | FreshReads => false,
        })
    }

    fn name(&self, id: ProcessId) -> String {
        let spec = self.scenario.setup.processes.get(usize::from(id.0));
        spec.map_or_else(String::new, |spec| spec.shown())
    }

    /// Classifies every setting and command of the scenario.
    #[cold]
    fn treatments(&self) -> Vec<Treatment> {
        let Scenario {
            setup,
            script: _, // `Scenario::commands` below covers both `script` and `asked` (recorded user commands).
            asked: _,
            // These describe a run, and do not change the cluster.
            id: _,
            title: _,
            summary: _,
            places: _,
            notes: _,
            expect: _,
            until: _,
        } = self.scenario;
        let Setup {
            // The protocol selects the model.
            protocol: _,
            // Classified by `Self::processes`.
            processes: _,
            late: _,
            // Classified by `Self::quorums`.
            phase1: _,
            phase2: _,
            uneven: _,
            // Classified by `Self::rule`.
            mutations: _,
            log_mutations: _,
            extensions,
            // Irrelevant: a model's messages may be delayed, lost or duplicated at will, and its ballots may start at
            // any time and propose any command. Liveness is checked under stated fairness assumptions instead.
            seed: _,
            network:
                Network {
                    delay: _,
                    loss: _,
                    duplicate: _,
                    hold: _,
                    hand: _,
                },
            nack: _,
            prepare_to: _,
            retry: Retry {
                timeout: _,
                backoff: _,
            },
            heartbeat: _,
            workload: _,
        } = setup;
        let (window, lease, _rules) = extensions.fields();
        let mut all = vec![self.processes(), self.quorums(), self.lease(lease)];
        all.extend(setup.rules().into_iter().map(|rule| self.rule(rule)));
        let mut changes = Vec::new();
        for (_, command) in self.scenario.commands() {
            all.push(match Effect::of(command) {
                Effect::Schedule | Effect::Pause => Irrelevant,
                Effect::Proposal => Modeled,
                Effect::Amnesia(process) => self.amnesia(process),
                Effect::Clock(process, speed) => self.clock(lease, process, speed),
                Effect::Reconfiguration(change) => {
                    changes.push(change);
                    continue;
                }
            });
        }
        // A `window` turns membership changes on. Without it, the cluster refuses every change.
        changes.retain(|_| window.is_some());
        all.push(self.membership(window.unwrap_or_default(), &changes));
        all
    }

    #[cold]
    fn processes(&self) -> Treatment {
        let setup = &self.scenario.setup;
        let acceptors = self.scenario.names(|roles| roles.acceptor).len();
        let outsider = setup
            .ids()
            .find(|id| setup.spec(*id).roles.proposer && !setup.spec(*id).roles.acceptor);
        match (&self.about.model, outsider) {
            // Classified by `Self::membership`.
            (Some(AboutModel::Reconfiguration { .. }), _) => Modeled,
            // The lease model assumes that the leaseholder is itself an acceptor, and thus notices when it promises the
            // rival leader's ballot. So it does not cover a leader that is not an acceptor.
            (Some(AboutModel::Lease { .. }), Some(id)) => LeftOut(format!(
                "leader {}, which is not an acceptor",
                self.name(id)
            )),
            (Some(AboutModel::Lease { .. }) | None, _) => {
                modeled_if(acceptors == self.about.acceptors as usize, &|| {
                    format!(
                        "{acceptors} acceptors (the model has {})",
                        self.about.acceptors
                    )
                })
            }
        }
    }

    #[cold]
    fn quorums(&self) -> Treatment {
        let Ok(quorums) = self.scenario.setup.quorums() else {
            return Irrelevant;
        };
        let members = quorums.acceptors();
        // An extension's model has only majority quorums.
        modeled_if(
            self.is_main_model() || quorums == Quorums::majority(members.clone()),
            &|| match self.scenario.setup.uneven.is_none() {
                true => format!(
                    "quorums of {} and {} among {}",
                    quorums.phase1(),
                    quorums.phase2(),
                    members.len()
                ),
                false => "custom quorums".into(),
            },
        )
    }

    #[cold]
    fn rule(&self, rule: AnyMutation) -> Treatment {
        let (modeled, kind) = match rule.is_variant() {
            true => (&self.about.variants, "variant"),
            false => (&self.about.broken, "broken rule"),
        };
        modeled_if(modeled.contains(&rule.name()), &|| {
            format!("{kind} {}", rule.name())
        })
    }

    #[cold]
    fn lease(&self, terms: Option<LeaseTerms>) -> Treatment {
        match terms {
            None => Irrelevant,
            // The model represents the duration and the clock error in ticks.
            Some(LeaseTerms {
                duration: _,
                clock_error: _,
            }) if self.has_leases() => Modeled,
            Some(_) if self.ignores_reads() => Irrelevant,
            Some(_) => LeftOut("leases".into()),
        }
    }

    #[cold]
    fn amnesia(&self, process: ProcessId) -> Treatment {
        let spec = self.scenario.setup.processes.get(usize::from(process.0));
        if !spec.is_some_and(|spec| spec.roles.acceptor) || self.scenario.retires(process) {
            return Irrelevant;
        }
        modeled_if(self.is_main_model(), &|| {
            format!("loss of {}'s disk", self.name(process))
        })
    }

    #[cold]
    fn clock(&self, terms: Option<LeaseTerms>, process: ProcessId, speed: u8) -> Treatment {
        let Some(terms) = terms else {
            return Irrelevant;
        };
        // The time that the clock loses during one lease, in hundredths of a millisecond.
        let lost = u64::from(100_u8.saturating_sub(speed)) * u64::from(terms.duration);
        let is_bounded = lost <= 100 * u64::from(terms.clock_error);
        let is_asked = self.about.property_because == "asked" || self.about.reach.is_some();
        // A slow clock affects only reads. Still, if it exceeds the clock error, it counts as left out unless the user
        // explicitly asked for a property that ignores reads.
        match self.about.model {
            _ if lost == 0 || self.ignores_reads() && (is_bounded || is_asked) => Irrelevant,
            Some(AboutModel::Lease {
                clock_error: 1.., ..
            }) if is_bounded => Modeled,
            _ => LeftOut(format!(
                "clock of {} at {speed}% speed{}",
                self.name(process),
                if is_bounded {
                    ""
                } else {
                    " (beyond the clock error)"
                }
            )),
        }
    }

    /// Classifies the scenario's membership changes. The reconfiguration model covers exactly one, with the same
    /// acceptors before and after it and the same window.
    #[cold]
    fn membership(&self, window: u32, changes: &[&Change]) -> Treatment {
        let Some(AboutModel::Reconfiguration { old, new, alpha }) = &self.about.model else {
            return match changes {
                [] => Irrelevant,
                _ => LeftOut("membership changes".into()),
            };
        };
        let before: Vec<String> = self
            .scenario
            .names(|roles| roles.acceptor)
            .iter()
            .map(|name| name.to_string())
            .collect();
        let [change] = changes else {
            return LeftOut(match changes.len() {
                0 => format!("{} acceptors", before.len()),
                count => format!("{count} membership changes"),
            });
        };
        let names = |ids: &[ProcessId]| ids.iter().map(|id| self.name(*id)).collect::<Vec<_>>();
        let (mut after, removed) = (before.clone(), names(&change.remove));
        after.retain(|name| !removed.contains(name));
        after.extend(names(&change.add));
        let is_same = |one: &[String], other: &[String]| {
            one.len() == other.len() && one.iter().all(|name| other.contains(name))
        };
        modeled_if(
            is_same(&before, old) && is_same(&after, new) && window == *alpha,
            &|| {
                format!(
                    "change from {{{}}} to {{{}}} with a window of {window}",
                    before.join(", "),
                    after.join(", ")
                )
            },
        )
    }
}

impl Scenario {
    /// Returns the invariants that the scenario's own run violates, within the default limit of `paxos run`.
    #[cold]
    fn violations(&self) -> Vec<String> {
        let Ok((cluster, _)) = self.play_within(Limit::default(), |_, _| {}) else {
            return Vec::new();
        };
        let failed = Invariant::ALL
            .into_iter()
            .filter(|one| cluster.failure(*one).is_some());
        failed.map(|one| one.name().into()).collect()
    }
}

impl About {
    /// Returns the reason, if any, why a search without a violation would not show that the scenario is safe.
    pub(super) fn warning(&self) -> Option<String> {
        Some(self.says.last()?.strip_prefix(WARNING)?.into())
    }

    /// Adds sentences about what the model leaves out of the scenario. `same_cluster` is false if the user's query
    /// overrides the scenario's quorums or faults, in which case the scenario's run cannot contradict the model.
    #[cold]
    pub(super) fn account_for(&mut self, scenario: &Scenario, same_cluster: bool) {
        /// The most omissions to name. A script may have thousands of slow clocks.
        const MAX_NAMED: usize = 4;
        let coverage = Coverage {
            scenario,
            about: self,
        };
        let skips_reads = scenario.setup.extensions.lease.is_some() && !coverage.has_leases();
        let mut left_out = Vec::new();
        for treatment in coverage.treatments() {
            match treatment {
                LeftOut(what) if left_out.len() < MAX_NAMED && !left_out.contains(&what) => {
                    left_out.push(what)
                }
                LeftOut(_) | Modeled | Irrelevant => {}
            }
        }
        if skips_reads {
            self.says.push(
                "not checked: reads under the scenario's lease, which the model lease covers"
                    .into(),
            );
        }
        self.compare_with_run(scenario, same_cluster);
        if !left_out.is_empty() {
            self.says.push(format!(
                "{WARNING}the model leaves out the scenario's {}",
                listed("and", left_out)
            ));
        }
    }

    /// Adds a warning or note if the scenario's own run violates an invariant. The search can still pass, because the
    /// model is bounded and checks one property.
    #[cold]
    fn compare_with_run(&mut self, scenario: &Scenario, same_cluster: bool) {
        let violated = scenario.violations();
        let property = self.property;
        if !violated.is_empty() && property != "reach" {
            // The run's violation does not call the check into question if the user asked for a different property.
            let relevant = self.property_because != "asked"
                || property == "all"
                || violated.iter().any(|name| name == property);
            let (level, scope) = match (same_cluster, relevant) {
                (true, true) => (WARNING, "within its bounds"),
                (true, false) => ("note: ", "as requested"),
                (false, _) => ("note: ", "for the modified cluster"),
            };
            let violated = listed("and", violated);
            let limit = match level == WARNING && violated == property {
                true => "a model may be too small to show that".into(),
                false => format!("the model only checks property {property}, {scope}"),
            };
            self.says.push(format!(
                "{level}the scenario's own run violates {violated}; {limit}"
            ));
        }
    }
}

/// Explains a search that passed although a rule is broken. Larger bounds or another property may still fail.
#[cold]
pub(super) fn no_effect(cause: &str, property: &str) -> String {
    format!(
        "{cause} is unsafe in general, but does not affect property {property} with these bounds and quorums"
    )
}

//! The result of a check of a user's program. It has the same JSON fields as the reports on the built-in protocols.
//!
//! A check consists of random runs and several exhaustive searches. It is *vacuous* if it passes but could not have
//! failed.

use serde::Serialize;

use super::phases::Check;
use super::stages::{BUDGET_WITH_GROWTH, Exhaustive, Limit, MAX_CALLS, SPARE_RETRIES, Stage};
use crate::bounds::{role_counts, scope};
use crate::counterexample::TraceStep;
use crate::error::ProgramError;
use crate::property::Property;
use crate::test::Activity;
use crate::words::{count, list};

/// The result of a check.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Report {
    /// `holds`, `violated` or `incomplete`.
    pub verdict: &'static str,
    /// The violated property, or else the property that the options selected.
    pub property: &'static str,
    /// The number of distinct states, summed over all searches.
    pub distinct: u64,
    /// The number of transitions, summed over all searches.
    pub generated: u64,
    /// The number of states on the longest path that the last search has taken. If that search only repeated an
    /// unfinished one with fewer retries, this and `within` describe the unfinished one.
    pub depth: u32,
    /// For an incomplete check, the number of steps up to which the last search has tried every run, if that is known.
    pub within: Option<u32>,
    /// The number of states that were found but not expanded.
    pub frontier: u64,
    /// The number of calls to the JavaScript engine.
    pub calls: u64,
    /// The length of the counterexample.
    pub steps: Option<usize>,
    /// How long the check took.
    pub seconds: f64,
    /// An estimate of the peak memory, in bytes.
    pub bytes: u64,
    /// The counterexample. It is a shortest one unless there is a `limit`.
    pub trace: Vec<TraceStep>,
    /// For a violation of progress, the first steps of the retries that fail to get a value learned.
    pub retries: Vec<TraceStep>,
    /// What goes wrong at the end of the counterexample, as a sentence.
    pub cause: Option<String>,
    /// For a violation of termination or progress, the end of `cause` that says where the run stops.
    pub diagnosis: Option<String>,
    /// Always `None`. The field exists because the built-in checkers' reports have it.
    stuck: Option<()>,
    /// Why the search ended early, if it did: `stopped`, `max-states`, `max-memory`, `max-calls`, `growth` (the state
    /// grows without bound), `recovery` (too many orders of retries to try), `unsupported` (the program's state cannot
    /// be stored) or `shortening` (the search did not find a shortest version of a random run's counterexample).
    pub limit: Option<&'static str>,
    /// The reason for `limit`, as a clause.
    #[serde(rename = "limitSays")]
    pub limit_says: Option<String>,
    /// Always `none`: the search does not merge states that differ only in names.
    symmetry: &'static str,
    /// Why a passing check proves nothing, if it is vacuous.
    pub vacuous: Option<String>,
    /// Whether the check is vacuous because its only learner keeps its first value.
    #[serde(rename = "needsSecondLearner")]
    needs_second_learner: bool,
    /// The random runs.
    pub tests: Tests,
    /// What to try next.
    pub advice: Vec<String>,
    /// What was checked.
    pub about: About,
    /// The counterexample as a scenario file.
    #[serde(skip)]
    pub scenario: Option<String>,
}

/// The random runs of a check.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Tests {
    /// Whether the runs have finished, are not vacuous, and have found no violation.
    pub passed: bool,
    /// The statistics of the runs.
    pub activity: Activity,
    /// The statistics as a clause.
    pub says: String,
    /// Why the runs prove nothing, if they are vacuous.
    pub vacuous: Option<&'static str>,
    /// Sentences about what the runs did not reach or could not check.
    pub gaps: Vec<String>,
}

/// The scope of a check.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct About {
    protocol: &'static str,
    /// The name of the program's file.
    pub program: String,
    acceptors: usize,
    proposers: usize,
    learners: usize,
    /// The number of proposals in the last search.
    pub proposals: u32,
    crashes: u32,
    /// A description of the cluster.
    pub scope: String,
    /// A description of each search that has passed.
    pub covered: Vec<String>,
    /// Sentences about what the check leaves out.
    pub says: Vec<String>,
    /// Always `None`. The field exists because the built-in checkers' reports have it.
    pub warning: Option<String>,
    /// Whether the program mentions `learn`, `commit` or `reply`. If not, the check can only find exceptions and failed
    /// assertions.
    pub decides: bool,
}

/// Why a pass proves nothing.
#[derive(Clone, Copy, PartialEq)]
enum Vacuity {
    NeverLearns,
    NeverAsserts,
    /// A lone learner that keeps its first value never disagrees with itself, whatever the acceptors do.
    OneLearner,
    OneProposer,
    OneProposal,
}

impl Vacuity {
    fn clause(self) -> &'static str {
        match self {
            Self::NeverLearns => "the program never learns a value",
            Self::NeverAsserts => {
                "the program never calls learn, commit or reply, and no schedule reaches an assert"
            }
            Self::OneLearner => {
                "the only learner can learn either of two values first, so a second learner could disagree"
            }
            Self::OneProposer | Self::OneProposal => {
                "only one value is proposed, so nothing can disagree with it"
            }
        }
    }
}

impl Check {
    /// Returns the result of a check that has ended.
    ///
    /// # Errors
    /// Fails if the counterexample cannot be replayed.
    pub fn report(&mut self, seconds: f64) -> Result<Report, ProgramError> {
        self.confirm()?;
        let (mut report, search) = (self.report_without_violation(seconds), &self.search);
        let limit = report.limit;
        // Prefer the search's counterexample, unless it violates only liveness and a random run has violated safety.
        let shortest = self
            .shortest
            .as_ref()
            .filter(|it| Some(it.property) == self.found());
        // A stall after faults says less than one without any.
        let simpler = shortest
            .filter(|it| it.property == Property::Progress)
            .and(self.test.without_faults.as_ref());
        let shortest = simpler.or(shortest).cloned();
        let is_shortest = shortest.is_some();
        let Some(found) = shortest.map_or_else(|| self.test.counterexample(), |it| Ok(Some(it)))?
        else {
            let vacuity = search.vacuity().filter(|_| limit.is_none());
            report.vacuous = vacuity.map(|it| it.clause().into());
            report.needs_second_learner = vacuity == Some(Vacuity::OneLearner);
            report.advice = search.advice(vacuity);
            return Ok(report);
        };
        // If the counterexample is from a random run, claim no passed searches: random runs propose other values, so
        // they can fail within bounds that the search has passed.
        report.about.covered.retain(|_| is_shortest);
        if !is_shortest {
            let (program, about) = (self.test.program()?, &mut report.about);
            [about.acceptors, about.proposers, about.learners] = role_counts(&program.processes);
            about.scope = scope(&program.processes, program.traits);
        }
        if !is_shortest && limit.is_none() {
            (report.limit, report.limit_says) =
                Some(search.describe_limit(Limit::Shortening)).unzip();
        }
        if is_shortest && found.property.is_liveness() {
            // The searches that followed the liveness violation checked only safety, so do not report their number of
            // proposals, or a limit that they reached.
            report.about.proposals = search.stall_proposals;
            if search.limit != Some(Limit::Stopped) {
                (report.limit, report.limit_says) = (None, None);
            }
        }
        (report.verdict, report.property, report.steps) =
            ("violated", found.property.name(), Some(found.trace.len()));
        (report.trace, report.retries, report.advice) = (found.trace, found.retries, found.advice);
        (report.cause, report.scenario) = (Some(found.cause), Some(found.scenario));
        report.diagnosis = found.diagnosis;
        Ok(report)
    }

    /// Returns a report with the statistics and the limit, as if no property were violated.
    fn report_without_violation(&self, seconds: f64) -> Report {
        let search = &self.search;
        let progress = search.progress();
        let (limit, limit_says) = search.limit.map(|it| search.describe_limit(it)).unzip();
        // Only a search that has left nothing out covers every run up to its depth.
        let is_exact = !search.is_greedy && !search.space.is_shallow && !search.space.is_truncated;
        let depth = search.exhausted.unwrap_or(progress).depth;
        let vacuous = self.test.vacuity();
        Report {
            verdict: if limit.is_some() {
                "incomplete"
            } else {
                "holds"
            },
            property: search.plan.property,
            distinct: progress.distinct,
            generated: progress.generated,
            depth,
            // Subtract 2, because `depth` counts states rather than steps, and its last level is unfinished.
            within: limit
                .filter(|_| {
                    is_exact && search.unsupported.is_none() && !search.has_permutations_left()
                })
                .map(|_| depth.saturating_sub(2)),
            frontier: progress.frontier,
            calls: search.earlier_calls + search.space.machine.calls(),
            steps: None,
            seconds,
            bytes: progress.bytes,
            trace: Vec::new(),
            retries: Vec::new(),
            cause: None,
            diagnosis: None,
            stuck: None,
            limit,
            limit_says,
            symmetry: "none",
            vacuous: None,
            needs_second_learner: false,
            tests: Tests {
                passed: self.test.found().is_none()
                    && vacuous.is_none()
                    && search.limit != Some(Limit::Stopped),
                activity: self.test.activity(),
                says: self.test.summary(),
                gaps: self.test.gaps(),
                vacuous,
            },
            advice: Vec::new(),
            about: self.about(),
            scenario: None,
        }
    }

    fn about(&self) -> About {
        let (processes, traits, search) =
            (&self.program.processes, self.program.traits, &self.search);
        let [acceptors, proposers, learners] = role_counts(processes);
        let says = [
            (
                self.limits.crashes == 0,
                "Crashes were not checked (add --crashes 1).",
            ),
            (
                traits.decides() && !search.plan.properties.contains(&Property::Progress),
                "Progress was not checked (use --property progress).",
            ),
            (
                search.space.machine.compares_values,
                "The program reads its values, and only the random runs had others than x, y, z and w.",
            ),
            (
                self.file.has_scenario,
                "The scenario's script and network were not used.",
            ),
        ];
        About {
            protocol: "program",
            program: self.file.name.clone(),
            acceptors,
            proposers,
            learners,
            proposals: if search.unsupported.is_some() || search.limit == Some(Limit::Shortening) {
                self.limits.proposals.1
            } else {
                search.proposals()
            },
            crashes: self.limits.crashes,
            scope: scope(processes, traits),
            covered: search.covered(),
            warning: None,
            decides: traits.decides(),
            says: says
                .iter()
                .filter(|it| it.0)
                .map(|it| it.1.into())
                .collect(),
        }
    }
}

impl Exhaustive {
    /// Returns the number of proposals of the current stage (one of the check's exhaustive searches), or of the first
    /// stage while termination is checked.
    pub(super) fn proposals(&self) -> u32 {
        match self.stage {
            Stage::Safety(proposals)
            | Stage::Progress(proposals)
            | Stage::FewRetries(proposals) => proposals,
            Stage::Termination => self.plan.proposals[0],
        }
    }

    /// Describes each search that has passed.
    fn covered(&self) -> Vec<String> {
        let (crashes, decides) = (
            self.plan.crashes,
            self.space.machine.program.traits.decides(),
        );
        let bounds = |proposals: u32| {
            let crashes = if crashes == 0 {
                "no crash".into()
            } else {
                count(crashes.into(), "crash", "crashes")
            };
            format!(
                "up to {} and {crashes}",
                count(proposals.into(), "proposal", "proposals")
            )
        };
        let safety = self.plan.properties.iter().filter(|it| {
            !it.is_liveness()
                && (decides || matches!(it, Property::Exception | Property::Assertion))
        });
        let safety = list(&Vec::from_iter(safety.map(|it| it.name())));
        let covered = self.passed.iter().map(|(stage, _)| match *stage {
            Stage::Safety(proposals) | Stage::FewRetries(proposals) => {
                format!("{safety}, in every schedule of {}", bounds(proposals))
            }
            Stage::Termination => "termination, in every order of one proposal's messages".into(),
            Stage::Progress(proposals) => {
                format!(
                    "progress within {} retries, after every schedule of {}",
                    proposals + SPARE_RETRIES,
                    bounds(proposals)
                )
            }
        });
        // A program that inspects its values is searched once for each assignment of values to proposers. Claim no
        // search as passed while some of those remain to be tried.
        covered.filter(|_| !self.has_permutations_left()).collect()
    }

    /// Returns the texts for [`Report::limit`] and [`Report::limit_says`].
    fn describe_limit(&self, limit: Limit) -> (&'static str, String) {
        match limit {
            Limit::Stopped => ("stopped", "the check was interrupted".into()),
            Limit::States => ("max-states", "max-states was reached".into()),
            Limit::Memory => ("max-memory", "max-memory was reached".into()),
            Limit::Calls => (
                "max-calls",
                format!("the processes have too many states for {MAX_CALLS} handler calls"),
            ),
            Limit::Growth => (
                "growth",
                format!(
                    "{} grows without bound",
                    self.space.growth.as_deref().unwrap_or("the state")
                ),
            ),
            Limit::Shortening => ("shortening", "a random run has found this one".into()),
            Limit::Unsupported => {
                let (line, cause) = self
                    .unsupported
                    .as_ref()
                    .map_or((None, ""), |it| (it.line, &it.cause));
                let line = line
                    .map(|line| format!(" (line {line})"))
                    .unwrap_or_default();
                // Keep only the error's first sentence.
                let cause = cause.split(". ").next().unwrap_or_default();
                (
                    "unsupported",
                    format!("not every schedule can be searched, because {cause}{line}"),
                )
            }
            Limit::Recovery => (
                "recovery",
                "a proposer's retries in order fail, and there are too many other orders to try"
                    .into(),
            ),
        }
    }

    /// Returns why a passing check would prove nothing, if it is vacuous.
    fn vacuity(&self) -> Option<Vacuity> {
        let machine = &self.space.machine;
        let program = &machine.program;
        let learners = Vec::from_iter(program.ids().filter(|id| program.roles(*id).learner));
        if !program.traits.decides() {
            (!machine.has_asserted).then_some(Vacuity::NeverAsserts)
        } else if self.never_learns {
            Some(Vacuity::NeverLearns)
        } else if self.plan.properties.contains(&Property::Agreement)
            && matches!(learners[..], [only] if self.ambiguous_learners >> only.0 & 1 == 1)
        {
            Some(Vacuity::OneLearner)
        } else if self.plan.property != Property::Agreement.name() {
            None
        } else if machine.proposers.len() == 1 {
            Some(Vacuity::OneProposer)
        } else {
            (self.proposals() == 1).then_some(Vacuity::OneProposal)
        }
    }

    /// Returns what to try next after a check that has found no violation.
    fn advice(&self, vacuity: Option<Vacuity>) -> Vec<String> {
        let machine = &self.space.machine;
        let mut advice = Vec::new();
        match self.limit {
            None if vacuity == Some(Vacuity::OneLearner) => {
                advice.push("check again with two learners (--learners 2)".into())
            }
            None if vacuity == Some(Vacuity::OneProposer) => {
                advice.push("check again with two proposers (--proposers 2)".into())
            }
            None if self.proposals() < 3 => advice.push(
                "several real bugs need three proposals: check those too (--proposals 3)".into(),
            ),
            Some(Limit::Stopped) => {}
            Some(Limit::Unsupported) => advice.push(
                "`paxos test` tries more proposals, values and crashes, on every core".into(),
            ),
            None => {}
            Some(_) if self.space.growth.is_some() => {
                advice.push("messages are duplicated without limit: keep a Set of senders, not a counter or a list".into());
                advice.push(
                    "do not retry from a handler: the checker retries by calling propose again"
                        .into(),
                );
                advice.push(format!(
                    "to search further, give max-states a number above {}",
                    BUDGET_WITH_GROWTH.0
                ));
            }
            Some(_) => {
                // Sample the newest process states, to name the variable that multiplies them.
                let latest = machine.state_count().saturating_sub(64)..machine.state_count();
                let name = machine.most_varied(latest);
                advice.extend(name.map(|name| format!("`{name}` has the most values: if its order does not matter, make it a Set or a Map")));
                advice.push(
                    "reset variables once they are no longer needed, so that fewer states differ"
                        .into(),
                );
                advice.push("lower the bounds, or raise max-states and max-memory".into());
            }
        }
        advice
    }
}

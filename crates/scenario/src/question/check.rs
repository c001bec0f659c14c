//! Starts and drives a model check of any protocol. The command line and the JavaScript module both use this module.
//!
//! A query is first *posed*: turned into a bounded model with names for its acceptors, ballots and values. A parallel
//! search has workers, which the API calls [`Part`]s, and a coordinator, which it calls the [`Lead`].

use paxos_sim::with_protocol;

use crate::checker::{
    Bounded, Lead, LeaseModel, Limits, ModelError, Outcome, Part, Progress, ReconfigurationModel,
    Search, Stop, Verdict,
};
use crate::scenario::Scenario;

use super::about::About;
use super::checkable::Checkable;
use super::extension::Extension;
use super::lease::{PosedLease, pose_recovery, reads_before_recovery};
use super::query::Query;
use super::reconfiguration::PosedReconfiguration;
use super::report::{ActionOf, PosedModel, Report};

/// A check in progress. It does nothing until [`Check::advance`] or [`Check::lead`] is called.
pub trait Check {
    /// Returns the description of what is checked.
    fn about(&mut self) -> &mut About;

    /// Expands up to `states` states, and returns whether the check has ended.
    fn advance(&mut self, states: usize) -> bool;

    /// Restarts the search in parallel on `parts` workers (see [`Query::part`]), which [`Check::lead`] then
    /// coordinates.
    ///
    /// # Errors
    /// Fails if the model's states need too many bits.
    fn divide(&mut self, parts: usize) -> Result<(), ModelError>;

    /// Abandons the workers, and resumes the local search where [`Check::divide`] left it.
    fn unite(&mut self);

    /// Runs one round of a parallel search. Takes the workers' replies to the previous order (an encoded instruction),
    /// and returns the next order for all of them, or `None` once the check has ended. `states` is the number of states
    /// that each worker expands per order.
    fn lead(&mut self, answers: &[Vec<u8>], states: u32) -> Option<Vec<u8>>;

    /// Ends the check early, with an incomplete verdict.
    fn stop(&mut self);

    /// Returns the progress of the search.
    fn progress(&self) -> Progress;

    /// Returns the result once the check has ended. `seconds` is the elapsed time to report.
    fn report(&self, seconds: f64) -> Option<Report<'_>>;

    /// Returns the path that the search found as a scenario, if the check has ended with one. The error says why the
    /// simulator cannot follow it.
    fn counterexample(&self) -> Option<Result<Scenario, String>>;
}

/// Evaluates `$body` with `$posed` bound to the model that answers a query, whatever its type.
macro_rules! with_posed {
    ($query:expr, $scenario:expr, $posed:pat => $body:expr) => {
        match $query.extension_for($scenario) {
            Some(Extension::Lease) if reads_before_recovery($query, $scenario) => {
                let $posed = pose_recovery($query, $scenario)?;
                $body
            }
            Some(Extension::Lease) => {
                let $posed = PosedLease::new($query, $scenario)?;
                $body
            }
            Some(Extension::Reconfiguration) => {
                let $posed = PosedReconfiguration::new($query, $scenario)?;
                $body
            }
            None => with_protocol!($query.protocol_of($scenario)?, P => {
                let $posed = P::pose_query($query, $scenario)?;
                $body
            }),
        }
    };
}

/// The model of a Multi-Paxos extension, for exporting it to another tool.
pub enum ExtensionModel {
    /// The model of leader leases.
    Lease(LeaseModel),
    /// The model of a membership change.
    Reconfiguration(ReconfigurationModel),
}

impl Query {
    /// If this query is about leases or membership changes, returns the model of that extension and the reason, if any,
    /// why a passing check would prove nothing.
    ///
    /// # Errors
    /// Fails like [`Query::start`].
    #[doc(hidden)]
    pub fn extension_model(
        &self,
        scenario: Option<&Scenario>,
    ) -> Result<Option<(ExtensionModel, Option<String>)>, ModelError> {
        Ok(match self.extension_for(scenario) {
            None => None,
            Some(Extension::Lease) => {
                let posed = PosedLease::new(self, scenario)?;
                Some((
                    ExtensionModel::Lease(posed.model().clone()),
                    posed.vacuous().or(posed.about().warning()),
                ))
            }
            Some(Extension::Reconfiguration) => {
                let posed = PosedReconfiguration::new(self, scenario)?;
                Some((
                    ExtensionModel::Reconfiguration(posed.model().clone()),
                    posed.vacuous().or(posed.about().warning()),
                ))
            }
        })
    }

    /// Starts the check on `threads` threads. In WebAssembly it always uses one thread.
    ///
    /// ```
    /// # use paxos_scenario::question::Query;
    /// let mut query = Query::default();
    /// query.broken.push("amnesia".into());
    /// let mut check = query.start(None, Default::default(), 1)?;
    /// while !check.advance(10_000) {}
    /// assert_eq!(check.report(0.0).unwrap().steps, Some(13));
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    ///
    /// # Errors
    /// Fails if the protocol does not have one of the names or options, or a size is out of range.
    pub fn start(
        &self,
        scenario: Option<Scenario>,
        limits: Limits,
        threads: usize,
    ) -> Result<Box<dyn Check>, ModelError> {
        with_posed!(self, scenario.as_ref(), mut posed => {
            self.note_ignored(posed.about_mut());
            Running::start(posed, scenario, limits, threads)
        })
    }

    /// Adds a line to `about` for the options `fair` and `property` if they were given but have no effect on this
    /// check.
    fn note_ignored(&self, about: &mut About) {
        if !self.fair.is_empty() && about.property != "decides" {
            about.says.insert(
                0,
                "note: fair is ignored; it applies only to the property decides".into(),
            );
        }
        if self.reach.is_some() && self.property.is_some() {
            about.says.insert(
                0,
                "note: property is ignored; reach only searches for a state".into(),
            );
        }
    }

    /// Starts worker number `me`, counted from 0, of a search by `parts` workers that share no memory.
    ///
    /// # Errors
    /// Fails like [`Query::start`].
    pub fn part(
        &self,
        scenario: Option<&Scenario>,
        limits: Limits,
        me: usize,
        parts: usize,
    ) -> Result<Box<dyn Part>, ModelError> {
        with_posed!(self, scenario, posed => posed.model().part(limits, me, parts))
    }
}

/// The [`Check`] of one model.
struct Running<P: PosedModel> {
    posed: P,
    scenario: Option<Scenario>,
    limits: Limits,
    search: Box<dyn Search<ActionOf<P>>>,
    /// The coordinator of the workers, while the search is divided.
    lead: Option<Box<dyn Lead<ActionOf<P>>>>,
    outcome: Option<Outcome<ActionOf<P>>>,
}

impl<P: PosedModel + 'static> Running<P> {
    fn start(
        mut posed: P,
        scenario: Option<Scenario>,
        limits: Limits,
        threads: usize,
    ) -> Result<Box<dyn Check>, ModelError> {
        posed.about_mut().within(&limits);
        let search = posed.model().search(threads, limits)?;
        Ok(Box::new(Self {
            posed,
            scenario,
            limits,
            search,
            lead: None,
            outcome: None,
        }))
    }

    fn end(&mut self, verdict: Verdict<ActionOf<P>>) {
        self.outcome = Some(Outcome {
            progress: self.progress(),
            ..self.search.outcome(verdict)
        });
    }
}

impl<P: PosedModel + 'static> Check for Running<P> {
    fn about(&mut self) -> &mut About {
        self.posed.about_mut()
    }

    fn advance(&mut self, states: usize) -> bool {
        if self.outcome.is_none()
            && let Some(verdict) = self.search.advance(states)
        {
            self.end(verdict);
        }
        self.outcome.is_some()
    }

    fn divide(&mut self, parts: usize) -> Result<(), ModelError> {
        self.lead = Some(self.posed.model().lead(self.limits, parts)?);
        Ok(())
    }

    fn unite(&mut self) {
        self.lead = None;
    }

    fn lead(&mut self, answers: &[Vec<u8>], states: u32) -> Option<Vec<u8>> {
        let lead = self.lead.as_mut().filter(|_| self.outcome.is_none())?;
        let order = lead.next(answers, states);
        if order.is_none() {
            self.outcome = lead.outcome();
        }
        order
    }

    fn stop(&mut self) {
        if self.outcome.is_none() {
            self.end(Verdict::Incomplete(Stop::Asked));
        }
    }

    fn progress(&self) -> Progress {
        self.lead
            .as_ref()
            .map_or_else(|| self.search.progress(), |lead| lead.progress())
    }

    fn report(&self, seconds: f64) -> Option<Report<'_>> {
        Some(Report::new(&self.posed, self.outcome.as_ref()?, seconds))
    }

    fn counterexample(&self) -> Option<Result<Scenario, String>> {
        self.posed
            .replay(&self.outcome.as_ref()?.verdict, self.scenario.as_ref())
    }
}

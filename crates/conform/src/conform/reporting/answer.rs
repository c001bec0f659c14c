//! The result of validating a trace: the verdict, the offending line, the likely cause, and what was and was not
//! checked.
//!
//! Some released names differ from the usual terms: a [`Log`] is a trace, [`Judging`] has the options, a *harm* is a
//! counterexample, and a *mutation* is a broken rule of Paxos.

use serde::Serialize;

use crate::protocol::{Mutation, ProtocolName};
use crate::scenario::{Scenario, limits};

use super::counterexample::shortest_counterexample;
use super::coverage::{self, Counts};
use super::explain::explain;
use super::play::Playback;
use super::played_slot::played_slot;
use super::recent::recent;
use super::sentences::{self, Describer, count};
use crate::conform::checking::finding::{Finding, Reason};
use crate::conform::checking::promises::Obstacle;
use crate::conform::checking::validator::{Conclusion, Validator};
use crate::conform::reading::changes::CHANGE;
use crate::conform::reading::tables::NONE;
use crate::conform::reading::trace::{Log, Step};

/// Options for validating a trace. Those that a trace's header can also set go to
/// [`Reader::declare`](crate::conform::Reader::declare) instead.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Judging {
    /// Whether promises that are not in the trace may be assumed.
    pub is_partial: bool,
    /// Whether to also turn the trace into a scenario, which the simulator can replay.
    pub is_played: bool,
}

/// The conclusion of validating a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// The trace justifies every step.
    Conforms,
    /// A step endangers safety, whatever is missing from the trace.
    Violated,
    /// A missing line could explain a suspicious step, or there is too little to check.
    Undecided,
}

/// The result of validating a trace, as English text and as data. A *finding* is a step that the trace does not
/// justify.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// The conclusion.
    pub verdict: Verdict,
    /// The unit that `line` counts: `line`, `state`, or `item` of a JSON array on one line.
    pub unit: &'static str,
    /// The line that the verdict is about, from 1.
    pub line: Option<u32>,
    /// The name of the file that has that line.
    pub file: Option<String>,
    /// The process that logged `line`.
    pub node: Option<String>,
    /// The finding in a sentence, without the line number.
    pub says: String,
    /// The other lines that are evidence for the finding.
    pub related: Vec<Related>,
    /// For an undecided trace, what to log or declare.
    pub help: Option<String>,
    /// The label, such as `A3`, of the violated line in the playground's pseudocode of Paxos.
    pub rule: Option<&'static str>,
    /// The broken rule that is the likeliest cause.
    pub mutation: Option<&'static str>,
    /// All broken rules that could each be the cause.
    pub mutations: Vec<&'static str>,
    /// How many steps were validated.
    pub steps: usize,
    /// How many lines were skipped: unrelated output, nacks and the like.
    pub skipped: usize,
    /// How many processes took steps.
    pub processes: usize,
    /// The chosen values, up to a hundred.
    pub chosen: Vec<Choice>,
    /// How many missing promises were assumed, as [`Judging::is_partial`] allows.
    pub supposed: usize,
    /// How many lines of a long trace are left out of `scenario`, because they do not affect the part that it replays.
    pub left_out: usize,
    /// The safe variants that the trace shows.
    pub variants: Vec<&'static str>,
    /// For a trace that conforms, the rules that its steps exercised.
    pub checked: Vec<&'static str>,
    /// For a trace that conforms, the rules that its steps did not exercise, and why.
    pub unchecked: Vec<String>,
    /// Fields that were unknown or missing, and so not checked.
    pub unseen: Vec<String>,
    /// Sentences about variants, assumptions and skipped lines.
    pub notes: Vec<String>,
    /// Sentences about what may be wrong although it is not a violation.
    pub warnings: Vec<String>,
    /// Two values that are both chosen, with the lines of their votes.
    pub disagreement: Option<String>,
    /// The shortest counterexample for the likely cause.
    pub harm: Option<HarmShape>,
    /// The likely cause in a sentence.
    #[serde(skip)]
    pub explained: Option<String>,
    /// The trace as a scenario, which the simulator can replay. If the trace has several independent runs of the
    /// protocol, this has the run with the finding, or else the first. For Multi-Paxos it has only one slot.
    #[serde(skip)]
    pub scenario: Option<Scenario>,
}

/// A line of the trace that is evidence for a finding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Related {
    /// The name of the file that has the line.
    pub file: Option<String>,
    /// The unit that `line` counts, as in [`Answer::unit`].
    pub unit: &'static str,
    /// The line, from 1.
    pub line: u32,
    /// A description of the step on that line.
    pub says: String,
}

/// A chosen value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Choice {
    /// The `key`, and in single-decree Paxos the `slot`, if the trace has them.
    pub about: Option<String>,
    /// The slot, in Multi-Paxos.
    pub slot: Option<u64>,
    /// The value, as JSON.
    pub value: String,
}

/// The length of the shortest counterexample for a broken rule, and a share link that replays the counterexample.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct HarmShape {
    /// The number of steps in the counterexample.
    pub steps: usize,
    /// The counterexample, encoded as the part after `#` of a URL of the playground. It is `None` if the simulator
    /// cannot replay it.
    pub link: Option<String>,
}

/// How many lines of a long trace go into its scenario. The smaller numbers are tried if the scenario gets too large.
const PLAYED_LINES: [usize; 3] = [2_500, 1_200, 500];

/// The largest number of chosen values that an answer lists.
const MAX_CHOICES: usize = 100;

const REGISTER: &str = "CASPaxos and other registers that change their value are not supported";

impl Answer {
    /// Validates a trace.
    pub fn of(trace: &Log, options: Judging) -> Self {
        let validator = Validator::new(trace, options.is_partial);
        let (describer, conclusion) = (Describer(&validator), validator.conclusion());
        let mut answer = Self::undecided(&validator, conclusion == Conclusion::Conforms);
        if let Some(finding) = conclusion.finding() {
            answer.describe(&validator, finding);
        }
        let disagreement = validator
            .disagreement()
            .map(|found| describer.disagreement(found));
        match conclusion {
            Conclusion::Conforms => answer.conforms(&validator),
            Conclusion::Step(finding) if finding.is_certain => answer.blame(&validator, finding),
            Conclusion::Step(finding) => {
                answer.help = Some(describer.help(finding, &explain(&validator.index, finding)))
            }
            Conclusion::Cause(finding, proof) => {
                answer.blame(&validator, finding);
                answer
                    .related
                    .push(related(trace, proof.entry, describer.finding(proof).0));
            }
            Conclusion::Split => {
                let (says, votes) = disagreement.clone().unwrap_or_default();
                let why = if trace.header.quorums.intersect() {
                    ""
                } else {
                    ", because the quorums do not intersect"
                };
                (answer.verdict, answer.says) = (Verdict::Violated, says + why);
                // The slot argument matters only for describing a promise. These steps are votes, so any slot will do.
                answer.relate(&validator, &votes, 1);
            }
            Conclusion::Register(_) => {
                answer.help = Some(format!(
                    "This looks like CASPaxos. {REGISTER}. If each key has one value for good, this is a bug: pass --protocol paxos."
                ));
            }
            Conclusion::Membership(line) => {
                answer.point_at(trace, line);
                answer.says = "the set of acceptors seems to change here".into();
                answer.help = Some(format!(
                    "Declare the new acceptors and their first slot, as in {CHANGE}."
                ));
            }
            Conclusion::NoAcceptors => {
                let seen = crate::base::shorten(&trace.header.acceptors.join(","), 200);
                answer.says =
                    "the trace does not say who the acceptors are, so its quorums are unknown"
                        .into();
                answer.help = Some(format!(
                    "Name all acceptors, silent ones too, in a header line or as in --acceptors {seen}."
                ));
            }
            Conclusion::NoSteps => {
                answer.says = "the trace has no promise and no vote".into();
                answer.help = Some("Check that logging is on. If the steps have other names, pass --map, as in --map step=event.".into());
            }
        }
        let is_violated = answer.verdict == Verdict::Violated;
        answer.disagreement = disagreement.filter(|_| is_violated).map(|(says, _)| says);
        if options.is_played {
            answer.scenario = answer.play(&validator, conclusion.finding());
        }
        answer
    }

    /// Returns an undecided answer with everything that does not depend on the finding.
    fn undecided(validator: &Validator, conforms: bool) -> Self {
        let (trace, counts) = (validator.trace, Counts::of(validator));
        let chosen = validator
            .order
            .chosen
            .iter()
            .filter(|&&proposal| proposal != NONE)
            .take(MAX_CHOICES)
            .map(|&proposal| {
                let entry = trace.entry(validator.index.author(proposal));
                let instance = trace.participant(entry).instance;
                let value = Describer(validator).value(validator.index.proposal(proposal).1.value);
                Choice {
                    about: trace.instance_name(instance),
                    slot: trace.slot(instance, entry.slot),
                    value,
                }
            });
        Self {
            verdict: Verdict::Undecided,
            unit: trace.source.locate(1).unit,
            line: None,
            file: None,
            node: None,
            says: String::new(),
            related: Vec::new(),
            help: None,
            rule: None,
            mutation: None,
            mutations: Vec::new(),
            steps: trace.entries.len(),
            skipped: trace.source.unrelated + trace.source.skipped + trace.source.cut.len(),
            processes: trace.processes(),
            chosen: chosen.collect(),
            supposed: validator.findings.assumed,
            left_out: 0,
            variants: validator
                .findings
                .variants
                .iter()
                .map(|(variant, _)| variant.name())
                .collect(),
            checked: if conforms {
                coverage::checked(validator, counts)
            } else {
                Vec::new()
            },
            unchecked: if conforms {
                coverage::unchecked_rules(validator, counts)
            } else {
                Vec::new()
            },
            unseen: coverage::unchecked_fields(validator, counts),
            notes: [
                if conforms {
                    coverage::variants(validator)
                } else {
                    Vec::new()
                },
                coverage::notes(validator),
            ]
            .concat(),
            warnings: coverage::warnings(validator, conforms),
            disagreement: None,
            harm: None,
            explained: None,
            scenario: None,
        }
    }

    /// Sets the line, the process, the description and the related lines for a finding.
    fn describe(&mut self, validator: &Validator, finding: Finding) {
        let (trace, describer) = (validator.trace, Describer(validator));
        let (says, related) = describer.finding(finding);
        self.point_at(trace, trace.entry(finding.entry).line);
        (self.node, self.says) = (Some(trace.node(trace.entry(finding.entry)).into()), says);
        self.relate(validator, &related, describer.slot(finding));
        if trace.entry(finding.entry).step.is_in_slot() && !trace.header.changes.is_empty() {
            let members = describer.acceptors(trace.quorums_at(finding.entry).acceptors().iter());
            self.says += &format!("; only {members} count in this slot");
        }
    }

    fn point_at(&mut self, trace: &Log, line: u32) {
        let place = trace.source.locate(line);
        (self.file, self.unit, self.line) =
            (place.file.map(str::to_owned), place.unit, Some(place.line));
    }

    /// Adds these steps as related lines. A promise is described by what it reports for `slot`.
    fn relate(&mut self, validator: &Validator, entries: &[u32], slot: u32) {
        self.related.extend(
            entries
                .iter()
                .map(|&at| related(validator.trace, at, Describer(validator).step(at, slot))),
        );
    }

    /// Sets the verdict and its summary for a trace that conforms.
    fn conforms(&mut self, validator: &Validator) {
        let chosen = match self.chosen.as_slice() {
            [] => "nothing".into(),
            [one] => one.value.clone(),
            some if some.len() <= 5 => {
                let shown = some.iter().map(|Choice { about, slot, value }| {
                    let place = about
                        .iter()
                        .cloned()
                        .chain(slot.map(|slot| format!("slot {slot}")));
                    format!("{value} for {}", place.collect::<Vec<_>>().join(" "))
                });
                shown.collect::<Vec<_>>().join(", ")
            }
            _ => format!(
                "{} values",
                validator
                    .order
                    .chosen
                    .iter()
                    .filter(|&&proposal| proposal != NONE)
                    .count()
            ),
        };
        let (steps, processes) = (
            count(self.steps, "step", "steps"),
            count(self.processes, "process", "processes"),
        );
        self.verdict = Verdict::Conforms;
        self.says = format!("no violation in {steps} of {processes}; chosen: {chosen}");
        if self.supposed > 0 {
            self.says += &format!(
                "; assumed: {}",
                count(self.supposed, "missing promise", "missing promises")
            );
        }
    }

    /// Sets the verdict, the broken rule and the likely causes for a finding that is certainly a violation.
    fn blame(&mut self, validator: &Validator, finding: Finding) {
        let found = explain(&validator.index, finding);
        self.verdict = Verdict::Violated;
        self.rule = Some(rule(validator, finding));
        self.mutations = found.iter().map(|cause| cause.name).collect();
        self.mutation = self.mutations.first().copied();
        self.explained = sentences::causes(&Describer(validator).node(finding.entry), &found);
        if finding.why == Reason::Circular && !validator.trace.header.is_complete() {
            let advice = "the other acceptors have no lines; if their traces are missing, add them or put \"complete\": false in the header";
            self.notes.push(advice.into());
        }
        let is_chosen_again =
            validator.overwrite(finding).is_some() && validator.disagreement().is_some();
        if is_chosen_again && validator.trace.may_be_register() {
            self.notes
                .push(format!("{REGISTER}; their traces fail like this"));
        }
    }

    /// Converts the trace to a scenario, leaving out older lines until the scenario is small enough. Returns `None` if
    /// the simulator cannot replay the trace.
    fn play(&mut self, validator: &Validator, finding: Option<Finding>) -> Option<Scenario> {
        let trace = validator.trace;
        let first = trace
            .entries
            .iter()
            .find(|entry| entry.step.needs_acceptor());
        let sentences: Vec<&str> = [Some(&*self.says), self.explained.as_deref()]
            .into_iter()
            .flatten()
            .collect();
        let fault = finding.map(|finding| trace.entry(finding.entry));
        let instance = trace.participant(fault.or(first)?).instance;
        let mut playback = Playback {
            validator,
            instance,
            slot: if trace.is_multi() {
                played_slot(validator, instance, fault)
            } else {
                1
            },
            violation: finding.filter(|_| self.verdict == Verdict::Violated),
            mutation: self.mutation.and_then(Mutation::named),
            says: sentences.join(". ") + ".",
            only: None,
        };
        if !playback.is_playable() {
            return None;
        }
        for most in PLAYED_LINES {
            playback.only = None;
            let recent = recent(&playback, most);
            self.left_out = recent.as_ref().map_or(0, |(_, left_out)| *left_out);
            playback.only = recent.map(|(only, _)| only);
            let scenario = playback
                .scenario()
                .filter(|it| !it.script.is_empty() || playback.violation.is_some())?;
            // Try fewer lines if the scenario is too large to be opened, or if its note (the caption that explains the
            // violation) would never be shown.
            let is_small = scenario.script.len() <= limits::SCRIPT
                && scenario.to_json().len() <= limits::FILE
                && scenario.story().left_out.is_empty();
            if is_small {
                return Some(scenario);
            }
        }
        None
    }

    /// Sets [`Answer::harm`] to the model checker's shortest counterexample for the likely cause. This can take a few
    /// seconds.
    pub fn find_harm(&mut self, protocol: ProtocolName) {
        self.harm = self
            .mutation
            .and_then(|name| shortest_counterexample(name, protocol))
            .map(|found| HarmShape {
                steps: found.steps,
                link: found.scenario.and_then(|scenario| {
                    Some(crate::history::Run::new(scenario.into()).ok()?.to_link())
                }),
            });
    }

    /// Returns the messages to print after the finding and its related lines, each with a label such as `help:` or
    /// `warning:`.
    pub fn remarks(&self) -> Vec<String> {
        let disagreement = self
            .disagreement
            .iter()
            .filter(|found| !self.says.starts_with(*found));
        let checked = (!self.checked.is_empty()).then(|| self.checked.join("; "));
        let labeled = |label: &str, all: &mut dyn Iterator<Item = &String>| {
            all.map(|text| format!("{label}: {text}")).collect()
        };
        let all: [Vec<String>; 6] = [
            labeled("result", &mut disagreement.into_iter()),
            labeled("help", &mut self.help.iter()),
            labeled("warning", &mut self.warnings.iter()),
            labeled("note", &mut self.notes.iter()),
            labeled("checked", &mut checked.iter()),
            labeled(
                "not checked",
                &mut self.unchecked.iter().chain(&self.unseen),
            ),
        ];
        all.concat()
    }
}

fn related(trace: &Log, entry: u32, says: String) -> Related {
    let place = trace.source.locate(trace.entry(entry).line);
    Related {
        file: place.file.map(str::to_owned),
        unit: place.unit,
        line: place.line,
        says,
    }
}

/// Returns the label of the pseudocode line that a finding violates.
fn rule(validator: &Validator, Finding { entry, why, .. }: Finding) -> &'static str {
    match why {
        Reason::BelowPromise(_) => "A5",
        Reason::HidesVote(_) | Reason::NeverCast(_) => "A3",
        Reason::BallotHasOtherValue(_) => "P2",
        Reason::Variant(variant) => variant.rule(),
        _ if matches!(validator.trace.entry(entry).step, Step::Learn { .. }) => "L2",
        Reason::BelowVote(_) => "A6",
        Reason::Circular => "P4",
        _ if matches!(
            validator.obstacle(entry, why),
            Some(Obstacle::TooFew { .. })
        ) =>
        {
            "P4"
        }
        _ => "P5",
    }
}

//! The result of a model check, and how the panel displays it.

use std::rc::Rc;

use serde::Deserialize;
use serde_wasm_bindgen::{Error, from_value};
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::app::browser::dom::{get, text};
use crate::app::state::{OpenAction, Page};
use crate::protocol::AnyMutation;
use crate::scenario::Scenario;
use crate::simulation::{Millis, Setup};
use paxos_scenario::question::{violation, voids_check};

/// The statistics of a search.
#[derive(Clone, Copy, Default, Deserialize, PartialEq)]
#[serde(default)]
pub(super) struct Statistics {
    /// The number of distinct states so far.
    distinct: f64,
    depth: f64,
    bytes: f64,
    seconds: f64,
    /// The estimated total number of states, once there is an estimate.
    expected: Option<f64>,
    threads: f64,
}

/// The result of a search, read from the worker's report.
#[derive(Default, Deserialize, PartialEq)]
#[serde(default)]
pub(super) struct Outcome {
    /// `holds`, `violated`, `reachable`, `unreachable` or `incomplete`.
    verdict: String,
    /// Why a passing result proves nothing, if that is so.
    vacuous: Option<String>,
    about: About,
    advice: Vec<String>,
    /// The property that was checked or violated.
    property: String,
    /// The name of the limit that ended an incomplete search.
    limit: Option<String>,
    /// The steps of the counterexample.
    #[serde(skip)]
    trace: Vec<String>,
    /// The length of the counterexample.
    steps: Option<f64>,
    /// A shortest path to a terminal state in which nothing is chosen, if there is one.
    #[serde(skip)]
    stuck: Option<Vec<String>>,
    /// For a livelock, the number of steps in its cycle.
    cycle: Option<f64>,
    /// The times at which that cycle starts and ends in the counterexample.
    #[serde(skip)]
    cycle_times: Option<(Millis, Millis)>,
    #[serde(skip)]
    statistics: Statistics,
    #[serde(skip)]
    pub(super) counterexample: Option<Scenario>,
    /// The cluster that was checked.
    #[serde(skip)]
    pub(super) setup: Setup,
    /// The result of [`hazards`] at the time of the check. If the user adds one, the result is out of date.
    #[serde(skip)]
    hazards: usize,
}

/// What was checked.
#[derive(Default, Deserialize, PartialEq)]
#[serde(default, rename_all = "camelCase")]
struct About {
    says: Vec<String>,
    /// The bound on the number of ballots.
    ballots: Option<f64>,
    /// The number of slots, if the protocol has a replicated log.
    slots: Option<f64>,
    /// The number of ballots that a broken rule needs to cause a violation, if the check tried fewer than that.
    takes_more_ballots: Option<u32>,
    /// The bounds and the model, in words.
    scope: String,
    /// The names of the broken rules.
    broken: Vec<String>,
}

/// Reads a list of steps as sentences. The check of two dueling proposers reports plain strings.
fn read_steps(steps: JsValue) -> Option<Vec<String>> {
    let steps: js_sys::Array = steps.dyn_into().ok()?;
    let sentence = |step: JsValue| step.as_string().or_else(|| text(&step, "says"));
    steps.iter().map(sentence).collect()
}

impl Outcome {
    /// Reads a worker's final message about this scenario.
    pub(super) fn of(data: &JsValue, checked: &Scenario) -> Result<Self, Error> {
        let result = get(data, "result");
        let found = text(data, "counterexample");
        let round: Option<(u64, u64)> = from_value(get(data, "round"))?;
        Ok(Self {
            statistics: from_value(result.clone())?,
            counterexample: found.and_then(|found| Scenario::parse_json(&found).ok()),
            cycle_times: round.map(|(start, end)| (Millis(start), Millis(end))),
            setup: checked.setup.clone(),
            hazards: hazards(checked),
            trace: read_steps(get(&result, "trace")).unwrap_or_default(),
            stuck: read_steps(get(&result, "stuck")),
            ..from_value(result)?
        })
    }

    /// Creates the result of a search that the user has stopped.
    pub(super) fn stopped(statistics: Statistics, setup: Setup) -> Self {
        Self {
            verdict: "incomplete".into(),
            limit: Some("stopped".into()),
            statistics,
            setup,
            ..Self::default()
        }
    }

    /// Returns the number of steps of the counterexample, formatted.
    fn length(&self) -> String {
        with_separators(self.steps.unwrap_or_default())
    }

    /// Returns the verdict for the `data-check` attribute. A pass that proves nothing is `vacuous`, not `holds`.
    pub(super) fn name(&self) -> String {
        match self.vacuous {
            Some(_) => "vacuous".into(),
            None => self.verdict.clone(),
        }
    }

    /// Explains why a passing result does not apply to the shown run, if that is so. The user may have changed the
    /// cluster or its faults since the check. Or the run, for example one in which the user delivers each message by
    /// hand, may reach a violation that is outside the checked model or its bounds.
    pub(super) fn contradiction(&self, page: &Page) -> Option<String> {
        if self.name() != "holds" {
            return None;
        }
        let shown = page.as_played();
        if !self.setup.is_like(&shown.setup) || hazards(&shown) > self.hazards {
            return Some(
                "Out of date: the cluster or its faults have changed. Check again.".into(),
            );
        }
        let run = &*page.run();
        let invariants = run.cluster().invariants();
        let mut violated =
            invariants.filter_map(|(invariant, failure)| failure.map(|_| invariant.name()));
        // A pass of `agreement` or `all` claims safety as a whole, so any violation contradicts it. A pass of another
        // property is contradicted only by a violation of that property.
        let name =
            violated.find(|name| ["agreement", "all", name].contains(&self.property.as_str()))?;
        Some(format!(
            "Not safe: the run on the stage violates {name}, and this check did not cover that run."
        ))
    }

    /// Returns the counterexample, if it violates a safety property.
    pub(super) fn failing_run(&self) -> Option<Rc<Scenario>> {
        if self.verdict != "violated" || self.property == "decides" {
            return None;
        }
        self.counterexample.clone().map(Rc::new)
    }

    /// Returns how many ballots might find something, if the check found nothing with fewer.
    pub(super) fn more_ballots(&self) -> Option<u32> {
        // After a violation, more ballots would tell nothing new.
        (self.verdict == "holds").then_some(self.about.takes_more_ballots?)
    }

    /// Describes what was proved, if the property holds.
    pub(super) fn proof(&self) -> Option<String> {
        let (states, bounds) = (with_separators(self.statistics.distinct), &self.about.scope);
        (self.name() == "holds").then(|| {
            format!("It is impossible. The model checker tried every schedule of {bounds}, {states} states.")
        })
    }
}

/// Counts the commands that can invalidate a result, such as lost disks, slow clocks and membership changes.
fn hazards(scenario: &Scenario) -> usize {
    let commands = scenario.commands();
    commands.filter(|(_, command)| voids_check(command)).count()
}

/// Formats a number with thousands separators.
fn with_separators(number: f64) -> String {
    let mut digits = (number as u64).to_string();
    for at in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(at, ',');
    }
    digits
}

/// Formats an estimate with two significant digits.
fn rounded(number: f64) -> String {
    let mut unit = 1.0;
    while number / unit >= 100.0 {
        unit *= 10.0;
    }
    with_separators((number / unit).round() * unit)
}

fn draw_statistics(statistics: &Statistics) -> Html {
    let row =
        |name: &'static str, value: String| html! { <><dt>{ name }</dt><dd>{ value }</dd></> };
    html! {
        // The statistics change ten times a second, so keep screen readers from announcing them.
        <dl class="figures" aria-live="off">
            { row("states", with_separators(statistics.distinct)) }
            { row("depth", with_separators(statistics.depth)) }
            { row("seconds", one_decimal(statistics.seconds)) }
            { row("MiB", with_separators((statistics.bytes / 1_048_576.0).ceil())) }
            if statistics.threads > 0.0 {
                { row("threads", with_separators(statistics.threads)) }
            }
        </dl>
    }
}

fn one_decimal(number: f64) -> String {
    let tenths = (number * 10.0).round() as u64;
    format!("{}.{}", tenths / 10, tenths % 10)
}

pub(super) fn progress(statistics: &Statistics) -> Html {
    let says = match statistics.expected {
        None => "Trying every schedule…".into(),
        Some(all) => {
            let left = (all - statistics.distinct).max(0.0) * statistics.seconds
                / statistics.distinct.max(1.0);
            format!(
                "Trying every schedule: about {} states in total, {} s left.",
                rounded(all),
                with_separators(left.ceil())
            )
        }
    };
    html! { <>{ draw_statistics(statistics) }<p class="soft" aria-live="off">{ says }</p></> }
}

/// Draws the result. `wider` checks again with the given number of ballots.
pub(super) fn result(
    outcome: &Rc<Outcome>,
    page: &Page,
    play: &Callback<OpenAction>,
    wider: &Callback<u32>,
) -> Html {
    // The result is outdated unless the shown cluster is equivalent to the checked cluster or to the counterexample's.
    // Names and delays may differ, because they do not matter to a check.
    let found = outcome.counterexample.as_ref().map(|found| &found.setup);
    let shown = page.as_played().setup;
    let mut known = [Some(&outcome.setup), found].into_iter().flatten();
    let changed = !known.any(|known| known.is_like(&shown));
    html! {
        <>
            if changed {
                <p class="outdated">{ "This result is for a different cluster from the one on the stage." }</p>
            }
            { verdict(outcome, outcome.contradiction(page)) }
            if let Some(stuck) = &outcome.stuck {
                <p class="verdict bad">{ format!("✗ It can get stuck: after {} steps nothing is chosen, and nothing more can happen.", stuck.len()) }</p>
            }
            { play_counterexample(outcome, play) }
            { check_wider(outcome, wider) }
            { steps(&outcome.trace) }
            { outcome.stuck.as_deref().map(steps) }
            <details>
                <summary>{ "What was checked" }</summary>
                { sentences("", &outcome.about.says) }
                { draw_statistics(&outcome.statistics) }
            </details>
        </>
    }
}

fn verdict(outcome: &Outcome, contradiction: Option<String>) -> Html {
    let vacuous = outcome
        .vacuous
        .as_ref()
        .map(|why| format!("Inconclusive: {why}. Nothing was found in any schedule of {}, but that proves nothing.", outcome.about.scope));
    if let Some(says) = contradiction.or(vacuous) {
        return html! { <p class="verdict">{ says }</p> };
    }
    let statistics = &outcome.statistics;
    let states = with_separators(statistics.distinct);
    match outcome.name().as_str() {
        "holds" => holds(outcome, &states),
        "reachable" => html! {
            <p class="verdict ok">{ format!("✓ Possible. The shortest run has {} steps.", outcome.length()) }</p>
        },
        "unreachable" => html! {
            <p class="verdict bad">
                { format!("✗ Not possible: {states} states, every schedule of {}.", outcome.about.scope) }
            </p>
        },
        "violated" if outcome.property == "decides" => liveness_violation(outcome),
        "violated" => {
            let broken = outcome.about.broken.iter().map(|name| {
                // Both protocols have rules of the same name.
                let mut rules = outcome.setup.rules().into_iter();
                let own = rules.find(|own| own.name() == name);
                let rule = own.or(AnyMutation::named(name));
                format!(" Broken rule: {}.", rule.map_or(&**name, |it| it.label()))
            });
            html! {
                <>
                    <p class="verdict bad">
                        { format!("✗ A run of {} steps violates {}.", outcome.length(), outcome.property) }
                    </p>
                    // The search is breadth-first, so the first counterexample is a shortest one.
                    <p>{ violation(&outcome.property) }{ broken.collect::<String>() }{ " No counterexample is shorter." }</p>
                </>
            }
        }
        _ => {
            let why = match outcome.limit.as_deref() {
                Some("stopped") => "Stopped",
                Some("max-memory") => "Out of memory",
                _ => "Too many states",
            };
            // The search did not finish its deepest level, so claim only the levels before that one.
            let steps = (statistics.depth - 1.0).max(0.0);
            html! {
                <>
                    <p class="verdict">
                        { format!("{why}: no violation in the {states} states explored, which include all states within {} steps.", with_separators(steps)) }
                    </p>
                    { sentences("What to try:", &outcome.advice) }
                </>
            }
        }
    }
}

/// Draws the verdict that the property holds. `states` is the formatted number of states.
fn holds(outcome: &Outcome, states: &str) -> Html {
    let what = match outcome.property.as_str() {
        "agreement" if outcome.about.slots.is_none() => "Safe".into(),
        "all" => "Safe".into(),
        "decides" if outcome.about.ballots.is_none() => {
            let says =
                format!("✓ It always terminates: {states} states, and every run chooses a value.");
            return html! { <p class="verdict ok">{ says }</p> };
        }
        "decides" if outcome.about.slots.is_some() => {
            "Every gap in the log is eventually filled".into()
        }
        "decides" => "A value is eventually chosen".into(),
        other => format!("{other} holds"),
    };
    html! {
        <p class="verdict ok">
            { format!("✓ {what}: {states} states, every schedule of {}.", outcome.about.scope) }
            if outcome.property == "decides" { { " This assumes that proposers then stop outbidding each other, and that the last ballot’s messages arrive." } }
        </p>
    }
}

/// Draws the verdict that a run can fail to decide, through a livelock or a terminal state. A process is *fair* if the
/// check assumes that it keeps taking steps.
fn liveness_violation(outcome: &Outcome) -> Html {
    let says = match outcome.cycle {
        Some(cycle) => format!(
            "✗ Livelock: after {} steps, the same {} steps can repeat forever.",
            outcome.length(),
            with_separators(cycle)
        ),
        None => format!(
            "✗ After {} steps {}, and no fair process can take another step.",
            outcome.length(),
            match outcome.about.slots {
                Some(_) => "the log is empty or has a gap",
                None => "nothing is chosen",
            }
        ),
    };
    html! { <p class="verdict bad">{ says }</p> }
}

fn play_counterexample(outcome: &Outcome, play: &Callback<OpenAction>) -> Option<Html> {
    let scenario = Rc::new(outcome.counterexample.clone()?);
    let (label, open) = match outcome.cycle_times {
        Some(times) => ("Play the livelock", OpenAction::Loop(scenario, times)),
        None => ("Play it", OpenAction::Counterexample(scenario)),
    };
    let onclick = play.reform(move |_: MouseEvent| open.clone());
    Some(html! { <button type="button" class="primary" {onclick}>{ label }</button> })
}

/// Offers to check again if nothing was found, but more ballots might find something.
fn check_wider(outcome: &Outcome, wider: &Callback<u32>) -> Option<Html> {
    let more = outcome.more_ballots()?;
    let onclick = wider.reform(move |_: MouseEvent| more);
    Some(html! {
        <>
            if outcome.vacuous.is_none() {
                <p>{ format!("The broken rule needs {more} ballots to cause a violation.") }</p>
            }
            <button type="button" {onclick}>{ format!("Check {more} ballots") }</button>
        </>
    })
}

fn steps(steps: &[String]) -> Html {
    if steps.is_empty() {
        return Html::default();
    }
    html! {
        <details>
            <summary>{ format!("All {} steps", steps.len()) }</summary>
            <ol>{ for steps.iter().map(|says| html! { <li>{ says }</li> }) }</ol>
        </details>
    }
}

fn sentences(title: &'static str, sentences: &[String]) -> Html {
    if sentences.is_empty() {
        return Html::default();
    }
    html! {
        // Screen readers should announce the verdict, but not all of these sentences.
        <div class="soft" aria-live="off">
            { title }
            <ul>{ for sentences.iter().map(|says| html! { <li>{ says }</li> }) }</ul>
        </div>
    }
}

//! The result for people.

use std::path::Path;

use paxos_playground::checker::{Model, Outcome, Progress, Property, Stop, Vacuous, Verdict};
use paxos_playground::question::{Posed, Report};

pub fn words(posed: &Posed, outcome: &Outcome, report: &Report, saved: Option<&Path>) -> String {
    let mut text = asked(posed);
    text += &verdict(&posed.model, outcome, report);
    text += &figures(&outcome.progress, report.seconds);
    match &outcome.verdict {
        Verdict::Violated { trace, .. } | Verdict::Found { trace } => {
            text.push('\n');
            for (number, action) in (1..).zip(trace) {
                text += &format!("{number:>4}  {}\n", posed.names.describe(action));
            }
        }
        Verdict::Holds => {
            // Where somebody has asked for one value, more ballots would say no more. Where the
            // ballots are a scenario's, more of them bring a second value.
            let helps = posed.model.own_values.is_some()
                || matches!(posed.model.vacuous(), None | Some(Vacuous::Ballots(..)));
            if let Some((mutation, more)) = posed.model.takes_more_ballots().filter(|_| helps) {
                let mutation = mutation.name();
                text += &format!(
                    "\n{mutation} needs {more} ballots to cause a violation: try --ballots {more}\n"
                );
            }
        }
        Verdict::Incomplete(_) => text += &helps(&report.advice),
    }
    // That the property holds is safety alone, which is also kept by a cluster that never chooses.
    if let Some(steps) = &report.stuck {
        let count = steps.len();
        text += &format!(
            "\nbut it can get stuck: after {count} steps nothing is chosen and no further step is possible\n"
        );
        for (number, step) in (1..).zip(steps) {
            text += &format!("{number:>4}  {}\n", step.says);
        }
    }
    if let Some(path) = saved {
        text += &written(path);
    }
    text
}

/// What would let a search end that a limit has stopped.
pub fn helps(advice: &[String]) -> String {
    let mut text = "\nsuggestions:\n".to_owned();
    for advice in advice {
        text += &format!("  {advice}\n");
    }
    text
}

/// Where the way that was found is, and what to do with it.
pub fn written(path: &Path) -> String {
    let path = path.display();
    format!("\nsaved: {path}; replay it with `paxos run {path}`\n")
}

/// What is asked.
fn asked(Posed { model, about, .. }: &Posed) -> String {
    let Model {
        acceptors,
        values,
        ballots,
        phase1,
        phase2,
        ..
    } = *model;
    let quorums = match &about.quorums {
        Some(_) => String::new(),
        None => format!(", quorums {phase1} and {phase2}"),
    };
    let mut text = match model.protocol.has_ballots() {
        true => format!("acceptors {acceptors}, values {values}, ballots {ballots}{quorums}\n"),
        false => format!("acceptors {acceptors}, values {values}, quorums {phase2}\n"),
    };
    for mutation in &about.broken {
        text += &format!("broken rule: {mutation}\n");
    }
    for variant in &about.variants {
        text += &format!("variant: {variant}\n");
    }
    for says in &about.says {
        text += says;
        text.push('\n');
    }
    text
}

fn verdict(model: &Model, outcome: &Outcome, report: &Report) -> String {
    let Progress {
        distinct, depth, ..
    } = outcome.progress;
    let (property, ballots) = (model.property.name(), model.ballots);
    match (&outcome.verdict, &report.vacuous) {
        (Verdict::Holds, _) if model.property == Property::Reach => {
            format!("unreachable: no schedule of up to {ballots} ballots reaches this state\n")
        }
        (Verdict::Holds, Some(why)) => format!("holds, but that proves nothing: {why}\n"),
        (Verdict::Holds, None) => {
            let what = match model.protocol.has_ballots() {
                true => format!("up to {ballots} ballots"),
                false => format!("{ballots} proposals"),
            };
            format!("holds: {property}, in every schedule of {what}\n")
        }
        (Verdict::Found { trace }, _) => {
            let steps = trace.len();
            match model.property {
                Property::Reach => format!("reachable: in {steps} steps (the shortest path)\n"),
                _ => format!(
                    "violated: {property}; after {steps} steps nothing is chosen and no fair process can take a step\n"
                ),
            }
        }
        (Verdict::Violated { invariant, trace }, _) => {
            let name = invariant.name();
            format!(
                "violated: {name}, in {} steps (the shortest counterexample)\n",
                trace.len()
            )
        }
        (Verdict::Incomplete(stop), _) => {
            let why = match stop {
                Stop::Asked => String::from("interrupted"),
                limit => format!("{} was reached", limit.name()),
            };
            format!(
                "incomplete: {why}; {property} holds in the {distinct} states found, which include every \
                 state within {} steps\n",
                depth - 1
            )
        }
    }
}

pub fn figures(progress: &Progress, seconds: f64) -> String {
    let Progress {
        distinct,
        generated,
        depth,
        frontier,
        bytes,
        ..
    } = *progress;
    format!(
        "{distinct} distinct states, {generated} generated, depth {depth}, {frontier} left to explore\n\
         {seconds:.3} s, {:.2} million distinct states/s, {} MiB\n",
        distinct as f64 / seconds / 1e6,
        bytes.div_ceil(1 << 20)
    )
}

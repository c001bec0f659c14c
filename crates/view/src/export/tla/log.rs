//! A log as a module: `tests/tla/MultiPaxos.tla`, with this cluster and the definitions that its broken rules change.
//!
//! Where the question is about replicas and clients, they are there too, as in `tests/tla/MultiPaxosExec.tla`.

use std::sync::Arc;

use crate::checker::{LogModel, ModelError};
use crate::protocol::multi::{Property, Style};
use crate::question::LogQuestion;
use crate::scenario::Played;

use super::super::itf::NO_VALUE;
use super::super::names::put;
use super::module::{Module, head_of_cfg, quorums, set, strings};
use super::wanted::rests;

mod definitions;

use definitions::{DECIDES, PROPERTIES, execution, steps};

pub fn write(played: &Played, question: &LogQuestion) -> Result<Module, ModelError> {
    let scenario = played.scenario();
    let posed = question.pose(Some(scenario))?;
    let name = Module::name_of(&scenario.id);
    let acceptors = played.cluster().quorums().acceptors().iter();
    let acceptors: Vec<Arc<str>> = acceptors
        .map(|id| scenario.setup.spec(id).name.clone())
        .collect();
    // The no-op, what was asked for in the run, and as many more as the model has.
    let known = played.cluster().values();
    let others = posed
        .names
        .values
        .iter()
        .filter(|name| !known.contains(name));
    let values = known.iter().chain(others).cloned();
    let values: Vec<Arc<str>> = values.take(1 + posed.model.commands as usize).collect();
    let cfg = cfg(&name, posed.model.property);
    let says = module(&posed.model, &acceptors, &values);
    let vacuous = scenario.unmodeled_fault().or_else(|| posed.model.vacuous());
    Ok(Module::of(name, &says, cfg, vacuous))
}

/// The name of a property in the module.
fn definition(property: Property) -> &'static str {
    match property {
        Property::Agreement => "Agreement",
        Property::CommandsOnce => "CommandsOnce",
        Property::Decides => "Decides",
        Property::PrefixConsistency => "PrefixConsistency",
        Property::ExactlyOnce => "ExactlyOnce",
        Property::AckedIsChosen => "AckedIsChosen",
        Property::RealTimeOrder => "RealTimeOrder",
    }
}

fn cfg(name: &str, asked: Property) -> String {
    let mut text = head_of_cfg(name);
    for property in Property::ALL {
        let has = match property {
            Property::Agreement | Property::CommandsOnce => true,
            // Who executes the log has a model of their own, and so has the order in which a client asks.
            Property::PrefixConsistency | Property::ExactlyOnce | Property::AckedIsChosen => {
                asked.is_about_execution()
            }
            Property::Decides | Property::RealTimeOrder => property == asked,
        };
        if has {
            let off = if property == asked { "" } else { "\\* " };
            put(&mut text, &[off, "INVARIANT ", definition(property), "\n"]);
        }
    }
    text
}

fn module(model: &LogModel, acceptors: &[Arc<str>], values: &[Arc<str>]) -> String {
    let mut text = String::new();
    let mut say = |lines: &str| put(&mut text, &[lines, "\n"]);
    say(
        "\\* A TLC model of Multi-Paxos for one cluster: a replicated log in which one promise covers all",
    );
    say(
        "\\* slots. A message, once sent, can be received at any time, any number of times, or never.",
    );
    let style = model.style;
    say(&format!("\\* Style {}: {}.", style.name(), style.meaning()));
    for mutation in model.mutations.iter() {
        say(&format!("\\* Broken rule: {}.", mutation.name()));
    }
    say("EXTENDS Integers, FiniteSets, Sequences\n");
    let (acceptors, comments) = strings('a', acceptors);
    let (values, more) = strings('v', values);
    let (noop, commands) = values.split_at(1);
    say((comments + &more).trim_end());
    say(&format!("Acceptors == {}", set(&acceptors)));
    say(&format!("Commands == {}", set(commands)));
    say(&format!("NoOp == \"{}\"", noop[0]));
    say(match style {
        Style::Free => "Values == Commands",
        Style::Log | Style::View => "Values == Commands \\cup {NoOp}",
    });
    say(&format!("Slots == 1..{}", model.slots));
    say(&format!("Ballots == 0..{}", model.ballots - 1));
    say("NoBallot == -1");
    say(&format!(
        "NoVote == [bal |-> NoBallot, val |-> \"{NO_VALUE}\"]\n"
    ));
    say("\\* The quorums for phase 1 (promises) and phase 2 (votes).");
    say(&format!("PromiseQuorums == {}", quorums(model.phase1)));
    say(&format!("VoteQuorums == {}\n", quorums(model.phase2)));
    say(&steps(model));
    if model.property.is_about_execution() {
        let command = |place: usize| commands.get(place).map_or("", String::as_str);
        say(&execution(model, [command(0), command(1)]));
    }
    say(PROPERTIES);
    if model.property == Property::Decides {
        let proposes = r"\A s \in Slots, v \in Values : ~ ENABLED <<Phase2a(b, s, v)>>_vars";
        say(&rests(model.fair, &acceptors, model.ballots, proposes));
        say(DECIDES);
    }
    text
}

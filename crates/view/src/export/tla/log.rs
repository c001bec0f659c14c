//! Exports a Multi-Paxos cluster, which has a replicated log, as a TLA+ module. The result equals
//! `tests/tla/MultiPaxos.tla`, except for this cluster's constants and the definitions that its *mutations* (broken
//! rules and safe variants) change.
//!
//! If the property concerns replicas and clients, the module has those too, as `tests/tla/MultiPaxosExec.tla` does. The
//! file `wanted.rs` writes the targets of searches: a state to reach, or the terminal states in which liveness is
//! checked.

use std::sync::Arc;

use crate::checker::{LogModel, ModelError};
use crate::protocol::multi::{Property, Style};
use crate::question::LogQuestion;
use crate::scenario::Played;

use super::super::itf::NO_VALUE;
use super::super::names::put;
use super::module::{Module, head_of_cfg, members, quorums, set, specification, strings};
use super::wanted;

mod definitions;

use definitions::{DECIDES, PROPERTIES, crashes, execution, execution_properties, steps};

pub fn write(played: &Played, question: &LogQuestion) -> Result<Module, ModelError> {
    let scenario = played.scenario();
    let posed = question.pose(Some(scenario))?;
    let name = Module::name_of(&scenario.id);
    // The values are the no-op, the commands of the run, and as many more as the model needs.
    let known = played.cluster().values();
    let others = posed
        .names
        .values
        .iter()
        .filter(|name| !known.contains(name));
    let values = known.iter().chain(others).cloned();
    let values: Vec<Arc<str>> = values.take(1 + posed.model.commands as usize).collect();
    let cfg = cfg(&name, &posed.model);
    let body = module(&posed.model, &posed.names.acceptors, &values);
    Ok(Module::of(name, &body, cfg, posed.model.vacuous()))
}

/// Returns the name of a property in the module.
fn definition(property: Property) -> &'static str {
    match property {
        Property::Agreement => "Agreement",
        Property::CommandsOnce => "CommandsOnce",
        Property::Decides => "Decides",
        Property::PrefixConsistency => "PrefixConsistency",
        Property::ExactlyOnce => "ExactlyOnce",
        Property::AckedIsChosen => "AckedIsChosen",
        Property::RealTimeOrder => "RealTimeOrder",
        // Only `Reach` really gets here. `cfg` never lists `All` itself, and a query cannot name `FreshReads` for this
        // model.
        Property::All | Property::Reach | Property::FreshReads => wanted::NAME,
    }
}

/// Returns the TLC configuration. A property that the module defines but the query does not check is commented out.
fn cfg(name: &str, model: &LogModel) -> String {
    let mut text = head_of_cfg(name);
    for property in Property::ALL {
        let is_defined = match property {
            Property::Agreement | Property::CommandsOnce => true,
            // These three are defined only in a model with replicas.
            Property::PrefixConsistency | Property::ExactlyOnce | Property::AckedIsChosen => {
                model.executes()
            }
            // These four are listed only if they are checked.
            Property::Decides
            | Property::RealTimeOrder
            | Property::Reach
            | Property::FreshReads => model.checks(property),
            Property::All => false,
        };
        if is_defined {
            let off = if model.checks(property) { "" } else { "\\* " };
            put(&mut text, &[off, "INVARIANT ", definition(property), "\n"]);
        }
    }
    text
}

/// Returns the body of the module. The first of the `values` is the no-op.
fn module(model: &LogModel, acceptors: &[Arc<str>], values: &[Arc<str>]) -> String {
    let mut text = String::new();
    write_header(&mut text, model);
    let (acceptors, comments) = strings('a', acceptors);
    let (values, more) = strings('v', values);
    let (noop, commands) = values.split_at(1);
    put(&mut text, &[(comments + &more).trim_end(), "\n"]);
    write_constants(&mut text, model, &acceptors, &noop[0], commands);
    let mut say = |lines: &str| put(&mut text, &[lines, "\n"]);
    let command = |place: usize| commands.get(place).map_or("", String::as_str);
    let steps = steps(model);
    let next = match model.executes() {
        true => format!("{steps}\n{}", execution(model, [command(0), command(1)])),
        false => steps,
    };
    say(&(next + &specification(&crashes(model), model.forgets.as_deref(), &acceptors)));
    if model.executes() {
        say(&execution_properties(model));
    }
    say(PROPERTIES);
    if model.property == Property::Decides {
        // The last argument says that the model has slots.
        say(&wanted::terminal_state(
            model.fair,
            &acceptors,
            model.ballots,
            true,
        ));
        say(DECIDES);
    }
    if model.property == Property::Reach {
        let slots: Vec<_> = model
            .wanted
            .iter()
            .map(|(slot, wanted)| (Some(slot + 1), wanted))
            .collect();
        say(&wanted::definition(
            &slots,
            &acceptors,
            &[commands, noop].concat(),
            model.ballots,
        ));
    }
    text
}

/// Writes the opening comment, which lists the mutations, and the `EXTENDS` line.
fn write_header(text: &mut String, model: &LogModel) {
    let mut say = |lines: &str| put(text, &[lines, "\n"]);
    say(
        "\\* A TLC model of Multi-Paxos for one cluster: a replicated log in which one promise covers all",
    );
    say(
        "\\* slots. A message, once sent, can be received at any time, any number of times, or never.",
    );
    let style = model.style;
    say(&format!("\\* Style {}: {}.", style.name(), style.meaning()));
    for mutation in model.mutations.iter() {
        let what = if mutation.is_variant() {
            "Variant"
        } else {
            "Broken rule"
        };
        say(&format!("\\* {what}: {}.", mutation.name()));
    }
    say("EXTENDS Integers, FiniteSets, Sequences\n");
}

/// Writes the definitions of the cluster: its acceptors, values, bounds and quorums.
fn write_constants(
    text: &mut String,
    model: &LogModel,
    acceptors: &[String],
    noop: &str,
    commands: &[String],
) {
    let mut say = |lines: &str| put(text, &[lines, "\n"]);
    say(&format!("Acceptors == {}", set(acceptors)));
    say(&format!("Commands == {}", set(commands)));
    say(&format!("NoOp == \"{noop}\""));
    say(match model.style {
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
    let promises = match model.promise_sets.is_empty() {
        true => quorums(model.phase1, &model.promise_sets, acceptors),
        // A leader stops collecting promises at its first quorum. So instead of all supersets of the given sets, list
        // only those that become a quorum with their last promise.
        false => {
            let sets = model
                .electorates()
                .into_iter()
                .map(|set| members(set, acceptors));
            format!("{{{}}}", sets.collect::<Vec<_>>().join(", "))
        }
    };
    say(&format!("PromiseQuorums == {promises}"));
    say(&format!(
        "VoteQuorums == {}\n",
        quorums(model.phase2, &model.vote_sets, acceptors)
    ));
    // If the search is for a leader that adopts a command other than its own in some slot, give each leader a command
    // of its own for that slot.
    if let Some(slot) = model.contested_slot() {
        let own = (0..model.ballots as usize)
            .map(|ballot| format!("b = {ballot} -> \"{}\"", commands[ballot % commands.len()]));
        say(&format!(
            "\\* In slot {0}, each leader has one command of its own.\nIsOwn(b, s, v) == s # {0} \\/ v = NoOp \\/ v = CASE {1}\n",
            slot + 1,
            own.collect::<Vec<_>>().join(" [] ")
        ));
    }
}

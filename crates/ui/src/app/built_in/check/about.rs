//! Describes in words what the model checker would check.
//!
//! An `Outline` summarizes the model that the checker builds from a scenario.

use crate::base::{ProcessId, Quorum};
use crate::scenario::Scenario;
use crate::view::terms::of_check;
use paxos_checker::checker::ModelError;
use paxos_scenario::question::{Extension, Outline};

use super::worker::Bounds;

/// Describes the check of this scenario's cluster within these bounds.
pub(super) fn about(
    scenario: &Scenario,
    outline: &Result<Outline, ModelError>,
    bounds: &Bounds,
) -> String {
    let setup = &scenario.setup;
    let is_member = |&id: &ProcessId| setup.spec(id).roles.acceptor && !setup.late.contains(id);
    let count = setup.ids().filter(is_member).count();
    let quorums = match setup.quorums() {
        Ok(quorums) if !setup.protocol.has_ballots() => format!("{} votes", quorums.phase2()),
        Ok(quorums) => match [quorums.promises(), quorums.votes()] {
            [Quorum::Size(promises), Quorum::Size(votes)] => {
                format!("{promises} in phase 1 and {votes} in phase 2")
            }
            _ => String::from("custom sets or weights"),
        },
        Err(_) => String::from("majorities"),
    };
    let acceptors = if count == 1 { "acceptor" } else { "acceptors" };
    let details = match outline {
        Ok(outline) if setup.protocol.has_ballots() => {
            let proposers = setup.processes.iter().filter(|it| it.roles.proposer);
            let rival = if proposers.count() < 2 {
                " A counterexample may add a proposer."
            } else {
                ""
            };
            rules(outline) + &describe_bounds(outline, bounds) + rival
        }
        Ok(outline) => rules(outline),
        Err(why) => format!(" {}", of_check(&why.to_string())),
    };
    format!(
        "Explores every order, delay, loss and duplication of messages in this cluster: {count} {acceptors}, quorums of {quorums}.{details}"
    )
}

/// Describes the check of a cluster that changes its membership or uses leases.
pub(super) fn about_extension(extension: Extension) -> String {
    format!(
        "Explores every schedule of a small model of {}. The result says what it leaves out of this cluster.",
        extension.subject()
    )
}

/// Lists the rules that are broken, and those that are replaced by safe variants.
fn rules(outline: &Outline) -> String {
    let say = |what: &str, variants: bool| {
        let rules = outline
            .rules
            .iter()
            .filter(|it| it.is_variant() == variants);
        match Vec::from_iter(rules.map(|rule| rule.label())).join("; ") {
            names if names.is_empty() => names,
            names => format!(" {what}: {names}."),
        }
    };
    say("Broken rules", false) + &say("Variants", true)
}

/// Says how many ballots are tried, and how many slots of a replicated log.
fn describe_bounds(outline: &Outline, bounds: &Bounds) -> String {
    let plural = |count| if count == 1 { "" } else { "s" };
    let ballots = bounds.ballots.unwrap_or(outline.ballots);
    let slots = outline.slots.map_or_default(|usual| {
        let slots = bounds.slots.unwrap_or(usual);
        format!(" and {slots} slot{}", plural(slots))
    });
    format!(" Tries up to {ballots} ballot{}{slots}.", plural(ballots))
}

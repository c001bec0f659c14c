//! What would be checked, in a sentence.

use crate::base::Quorum;
use crate::protocol::{ProtocolName, multi};
use crate::question::{LogQuestion, most_ballots};
use crate::scenario::Scenario;

use super::worker::Bounds;

/// What would be checked of the cluster of this scenario within these bounds.
pub(super) fn about(scenario: &Scenario, bounds: &Bounds) -> String {
    let setup = &scenario.setup;
    let acceptors = setup.processes.iter().filter(|spec| spec.roles.acceptor);
    let count = acceptors.count();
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
    format!(
        "Explores every order, delay, loss and duplication of messages in this cluster: {count} {acceptors}, quorums of {quorums}.{}{}",
        rules(scenario),
        tries(scenario, bounds, count)
    )
}

/// Which rules are not the usual ones.
fn rules(scenario: &Scenario) -> String {
    let rules = scenario.broken_rules();
    let names = |variants: bool| {
        let rules = rules.iter().filter(|rule| rule.is_variant() == variants);
        rules.map(|rule| rule.name()).collect::<Vec<&str>>()
    };
    let of_log = scenario.setup.log_mutations.iter();
    let broken = names(false)
        .into_iter()
        .chain(of_log.map(multi::Mutation::name));
    let say = |what: &str, names: Vec<&str>| match names.is_empty() {
        true => String::new(),
        false => format!(" {what}: {}.", names.join(", ")),
    };
    say("Broken rules", broken.collect()) + &say("Variants", names(true))
}

/// How many ballots are tried, and of a log how many slots.
fn tries(scenario: &Scenario, bounds: &Bounds, acceptors: usize) -> String {
    let protocol = scenario.setup.protocol;
    if protocol == ProtocolName::MultiPaxos {
        let question = LogQuestion {
            ballots: bounds.ballots,
            slots: bounds.slots,
            ..LogQuestion::default()
        };
        return question.model(Some(scenario)).map_or_else(
            |why| format!(" {why}."),
            |model| {
                let (ballots, slots) = (model.ballots, model.slots);
                format!(" Tries up to {ballots} ballots and {slots} slots.")
            },
        );
    }
    match (
        protocol.has_ballots(),
        bounds.ballots,
        most_ballots(acceptors),
    ) {
        (false, ..) => String::new(),
        (true, Some(1), _) => String::from(" Tries 1 ballot."),
        (true, Some(most), _) | (true, None, most @ 2) => format!(" Tries up to {most} ballots."),
        (true, None, most) => {
            format!(" Tries one ballot per proposal: at least 2, at most {most}.")
        }
    }
}

//! The options about a model: `check` asks our checker about it, and `export --as tla` writes it for TLC.

use lexopt::Arg;
use lexopt::prelude::Long;
use paxos_playground::checker::Property;
use paxos_playground::protocol::{Invariant, Mutation, multi};
use paxos_playground::question::{LogQuestion, Question};
use paxos_playground::simulation::WEIGHT_LIMIT;

use super::options::{named, small};

/// The option of this argument, if it is about a model: of Paxos, of a log, or of either.
pub fn of_a_model(arg: &Arg) -> Option<&'static str> {
    let known = [
        "values", "ballots", "phase1", "phase2", "break", "property", "variant", "quorums",
        "weight", "reach", "fair", "slots", "style",
    ];
    known.into_iter().find(|known| *arg == Long(known))
}

/// Reads what such an option says of Paxos.
pub fn read_into(
    question: &mut Question,
    option: &'static str,
    args: &mut lexopt::Parser,
) -> Result<(), String> {
    match option {
        "values" => question.values = Some(small(option, args)?),
        "ballots" => question.ballots = Some(small(option, args)?),
        "phase1" | "phase2" => quorum(question, option, args)?,
        "break" => {
            let known: Vec<_> = Mutation::broken_rules().map(Mutation::name).collect();
            let others = multi::Mutation::ALL.map(multi::Mutation::name);
            let mutation = rule(args, Mutation::broken_rule, &known, &others, "multi-paxos")?;
            question.mutations.push(mutation);
        }
        "property" => {
            let known = Invariant::ALL.into_iter().map(Invariant::name);
            let known: Vec<_> = known.chain(["all", "decides"]).collect();
            question.property = Some(named(option, args, Property::named, &known)?);
        }
        "variant" => {
            let known: Vec<_> = Mutation::variants().map(Mutation::name).collect();
            let mutation = named(option, args, Mutation::variant, &known)?;
            question.mutations.push(mutation);
        }
        "quorums" => question.quorums.shape = Some(text(args)?),
        "weight" => question.quorums.weights.push(weight(args)?),
        "reach" => {
            let text = text(args)?;
            // All terms hold at once, wherever they stand.
            question.reach = Some(match question.reach.take() {
                Some(before) => format!("{before}, {text}"),
                None => text,
            });
        }
        "fair" => {
            let names = text(args)?;
            let names = names.split(',').map(|name| name.trim().to_owned());
            question.fair.extend(names);
        }
        _ => {
            text(args)?;
            return Err(format!("--{option} requires --protocol multi-paxos"));
        }
    }
    Ok(())
}

/// Reads what it says of a log.
pub fn read_into_log(
    question: &mut LogQuestion,
    option: &'static str,
    args: &mut lexopt::Parser,
) -> Result<(), String> {
    match option {
        "values" => question.values = Some(small(option, args)?),
        "ballots" => question.ballots = Some(small(option, args)?),
        "slots" => question.slots = Some(small(option, args)?),
        "phase1" => question.phase1 = Some(small(option, args)?),
        "phase2" => question.phase2 = Some(small(option, args)?),
        "style" => {
            let known = multi::Style::ALL.map(multi::Style::name);
            question.style = named(option, args, multi::Style::named, &known)?;
        }
        "break" => {
            let known = multi::Mutation::ALL.map(multi::Mutation::name);
            let others: Vec<_> = Mutation::broken_rules().map(Mutation::name).collect();
            let mutation = rule(args, multi::Mutation::named, &known, &others, "paxos")?;
            question.mutations = question.mutations.with(mutation);
        }
        "property" => {
            let known = multi::Property::ALL.map(multi::Property::name);
            question.property = Some(named(option, args, multi::Property::named, &known)?);
        }
        _ => return Err(of_other_protocols(option)),
    }
    Ok(())
}

/// Why an option is refused where the question is about a log.
pub fn of_other_protocols(option: &str) -> String {
    format!("--{option} does not apply to multi-paxos")
}

fn text(args: &mut lexopt::Parser) -> Result<String, String> {
    let text = args.value().map_err(|error| error.to_string())?;
    Ok(text.to_string_lossy().into_owned())
}

/// How many acceptors a phase needs, or which.
fn quorum(
    question: &mut Question,
    option: &'static str,
    args: &mut lexopt::Parser,
) -> Result<(), String> {
    let text = text(args)?;
    let (size, sets) = match option {
        "phase1" => (&mut question.phase1, &mut question.quorums.phase1),
        _ => (&mut question.phase2, &mut question.quorums.phase2),
    };
    // An acceptor may be called 2; but a quorum of one is rare, and can be written `1 of 2`.
    match text.trim().parse::<u64>() {
        Ok(number) => {
            let number = u32::try_from(number);
            *size = Some(number.map_err(|_| format!("--{option} is {text}, which is too large"))?);
        }
        Err(_) => *sets = Some(text),
    }
    Ok(())
}

/// Who weighs how much: `A:2`.
fn weight(args: &mut lexopt::Parser) -> Result<(String, u32), String> {
    let text = text(args)?;
    let parts = text.rsplit_once(':');
    let parts = parts.and_then(|(who, weight)| Some((who, weight.parse::<u16>().ok()?)));
    match parts {
        Some((who, weight)) if (1..=WEIGHT_LIMIT).contains(&weight) => {
            Ok((who.into(), weight.into()))
        }
        _ => Err(format!(
            "--weight is {text:?}, but must be an acceptor and a number from 1 to {WEIGHT_LIMIT}, as in A:2"
        )),
    }
}

/// A rule to break. One that another protocol has instead is said to be its.
fn rule<T>(
    args: &mut lexopt::Parser,
    find: fn(&str) -> Option<T>,
    known: &[&str],
    others: &[&str],
    protocol: &str,
) -> Result<T, String> {
    let text = args.clone().value().unwrap_or_default();
    let text = text.to_string_lossy();
    match find(&text).is_none() && others.contains(&&*text) {
        true => Err(format!(
            "--break is {text:?}, which is a rule of another protocol: use --protocol {protocol}"
        )),
        false => named("break", args, find, known),
    }
}

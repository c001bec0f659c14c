//! Reads this project's own export for ShiViz, a visualizer of distributed logs, as a trace. The export describes each
//! event in an English sentence. Those about sent messages, learned values and crashes become steps.

use crate::base::Vote;
use crate::record::CONFIGURATION_MARK;
use crate::scenario::json::{Json, list, parse_start, quote};

use super::builder::{Builder, LineError};
use super::json_value::{node, quoted};
use super::tables::Texts;
use super::trace::{Place, Step, Votes};

/// Reads the events. `first` is the line at which the text begins.
pub fn read(builder: &mut Builder, first: u32, text: &str) -> Result<(), LineError> {
    let mut acceptors = Texts::default();
    // An export of Multi-Paxos says so in its header. An export that has slots but no header is in an older format, so
    // reject it.
    let has_slots = text.contains("\"protocol\":\"multi-paxos\"");
    if !has_slots
        && let Some(at) = text
            .lines()
            .position(|line| line.contains(" sends Accept(") && line.contains(", slot "))
        && !text.contains(CONFIGURATION_MARK)
    {
        return Err((
            first + at as u32,
            "this Multi-Paxos export is too old to be read: export it again".into(),
        ));
    }
    for (line, text) in (first..).zip(text.lines()) {
        let Some((time, mut says)) = text.split_once(": ") else {
            continue;
        };
        // A sentence may end with the cluster's configuration, as a header in JSON.
        if let Some((event, json)) = says
            .rsplit_once(CONFIGURATION_MARK)
            .filter(|_| builder.declarations.line.is_none() || has_slots)
            && let Ok((
                crate::scenario::json::Node {
                    json: Json::Object(header),
                    ..
                },
                _,
            )) = parse_start(json)
        {
            builder
                .declarations
                .add(line, &header)
                .map_err(|why| (line, why))?;
            says = event;
        }
        let time = time
            .strip_suffix(" ms")
            .and_then(|time| time.parse().ok())
            .unwrap_or(f64::NAN);
        if let Some((who, place, step)) =
            event(builder, &mut acceptors, says, has_slots).map_err(|why| (line, why))?
        {
            builder.push(line, time, who, place, step);
        }
    }
    let acceptors = acceptors.into_list();
    if acceptors.len() == 0 && builder.declarations.line.is_none() {
        return Err((
            first,
            "no Prepare or Accept is sent, so no acceptor is known".into(),
        ));
    }
    let mut json = String::new();
    list(&mut json, 0..acceptors.len(), |json, number| {
        quote(json, acceptors.get(number))
    });
    for (name, json) in [
        ("acceptors", &*json),
        ("complete", "true"),
        ("clock", "\"shared\""),
        ("protocol", "\"paxos\""),
    ] {
        builder.declarations.default_to(name, json.into());
    }
    Ok(())
}

/// Converts a sentence to a process's name, a slot and a step, if it describes one. Adds the recipients of `Prepare`
/// and `Accept` to `acceptors`.
fn event<'t>(
    builder: &mut Builder,
    acceptors: &mut Texts,
    says: &'t str,
    has_slots: bool,
) -> Result<Option<(&'t str, Place, Step)>, String> {
    let sent = says
        .split_once(" sends ")
        .and_then(|(from, rest)| Some((from, rest.rsplit_once(") to ")?)));
    // The sentence about a process's step may also mention a message that it sends, after a colon or as "it sends".
    // Skip those mentions.
    if let Some((from, (message, to))) =
        sent.filter(|(from, _)| !from.contains(": ") && !from.ends_with(" it"))
    {
        let (kind, content) = message.split_once('(').unwrap_or_default();
        if matches!(kind, "Prepare" | "Accept") {
            acceptors.whole(to);
        }
        return Ok(message_step(builder, kind, content, has_slots)?
            .map(|(place, step)| (from, place, step)));
    }
    if let Some((who, rest)) = says
        .split_once(" learns ")
        .filter(|(who, _)| !who.contains(": "))
    {
        let slot = rest
            .strip_prefix("that slot ")
            .and_then(|rest| rest.split_once(" is "));
        let place = slot
            .and_then(|(slot, _)| slot.parse().ok())
            .map_or(Place::NOWHERE, |slot| Place::NOWHERE.in_slot(slot));
        let value = slot
            .map_or(rest, |(_, rest)| rest)
            .strip_prefix('“')
            .and_then(|rest| rest.split_once("”:").or(rest.split_once('”')));
        return Ok(value.map(|(value, _)| {
            (
                who,
                place,
                Step::Learn {
                    value: builder.value(&quoted(value)),
                },
            )
        }));
    }
    Ok(says
        .split_once(" crashes")
        .map(|(who, _)| (who, Place::NOWHERE, Step::Crash)))
}

/// Converts a sent message, written as `kind(content)`, to a step and its slot.
fn message_step(
    builder: &mut Builder,
    kind: &str,
    content: &str,
    has_slots: bool,
) -> Result<Option<(Place, Step)>, String> {
    if !matches!(kind, "Prepare" | "Promise" | "Accept" | "Accepted") {
        return Ok(None);
    }
    let vote = |builder: &mut Builder, ballot: &str, value: &str| -> Result<Vote, String> {
        Ok(Vote {
            ballot: builder.ballot("the ballot", &node(Json::Text(ballot.into())))?,
            value: builder.value(&quoted(value)),
        })
    };
    let (ballot, rest) = content.split_once(", ").unwrap_or((content, ""));
    let slot = rest
        .strip_prefix("slot ")
        .and_then(|rest| rest.split_once(", "))
        .filter(|_| has_slots);
    let place = slot
        .and_then(|(slot, _)| slot.parse().ok())
        .map_or(Place::NOWHERE, |slot| Place::NOWHERE.in_slot(slot));
    let sent_vote = vote(builder, ballot, slot.map_or(rest, |(_, value)| value))?;
    Ok(Some(match kind {
        "Prepare" => (
            Place::NOWHERE,
            Step::Prepare {
                ballot: sent_vote.ballot,
            },
        ),
        // The text of a Multi-Paxos promise does not list its votes, so mark them as not logged.
        "Promise" if has_slots => (
            Place::NOWHERE,
            Step::Promise {
                ballot: sent_vote.ballot,
                votes: Votes::UNLOGGED,
            },
        ),
        "Promise" => {
            let reported = rest
                .split_once(' ')
                .map(|(ballot, value)| vote(builder, ballot, value))
                .transpose()?;
            (
                place,
                Step::Promise {
                    ballot: sent_vote.ballot,
                    votes: builder.report(reported.map(|vote| (place, vote))),
                },
            )
        }
        "Accept" => (place, Step::Propose { vote: sent_vote }),
        _ => (place, Step::Accept { vote: sent_vote }),
    }))
}

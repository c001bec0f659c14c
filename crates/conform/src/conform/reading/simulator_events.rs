//! Reads the simulator's own events, as `paxos run --json` prints them, as a trace. Promises, proposals and votes are
//! taken from the sent messages, which have more detail than the events for steps.

use std::collections::HashMap;

use crate::base::Vote;
use crate::scenario::json::Json;

use super::builder::Builder;
use super::json_value::{Object, field, quoted, word};
use super::trace::{Place, Step};

/// The state that is carried from one event to the next.
#[derive(Debug, Default)]
pub struct SimulatorEvents {
    /// The first slot that each ballot's `Prepare` covers.
    first: HashMap<String, Place>,
}

fn text<'a>(object: &'a Object, name: &str) -> Result<&'a str, String> {
    field(object, name)
        .and_then(word)
        .ok_or_else(|| format!("{name} is missing"))
}

fn place(object: &Object) -> Place {
    let slot = text(object, "slot").ok().and_then(|slot| slot.parse().ok());
    slot.map_or(Place::NOWHERE, |slot| Place::NOWHERE.in_slot(slot))
}

fn vote(builder: &mut Builder, object: &Object) -> Result<Vote, String> {
    let ballot = builder.ballot(
        "ballot",
        field(object, "ballot").ok_or("ballot is missing")?,
    )?;
    Ok(Vote {
        ballot,
        value: builder.value(&quoted(text(object, "value").unwrap_or(""))),
    })
}

impl SimulatorEvents {
    /// Reads one event.
    pub fn read(&mut self, builder: &mut Builder, line: u32, event: &Object) -> Result<(), String> {
        let (who, place, step) = match text(event, "event")? {
            "sent" => {
                let Some(Json::Object(message)) = field(event, "message").map(|node| &node.json)
                else {
                    return Err("message is missing".into());
                };
                let Some((place, step)) = self.sent(builder, message)? else {
                    return Ok(());
                };
                (text(message, "from")?, place, step)
            }
            "learned" | "slot-learned" | "slot-heard" => {
                let value = builder.value(&quoted(text(event, "value")?));
                (text(event, "process")?, place(event), Step::Learn { value })
            }
            "crashed" => (text(event, "process")?, Place::NOWHERE, Step::Crash),
            "restarted" => (text(event, "process")?, Place::NOWHERE, Step::Restart),
            "reconfigured" => {
                let [from, members] = ["slot", "members"].map(|name| {
                    field(event, name)
                        .cloned()
                        .ok_or_else(|| format!("{name} is missing"))
                });
                let change = [("from".into(), from?), ("acceptors".into(), members?)];
                return builder.declarations.add_change(line, &change).map(drop);
            }
            _ => return Ok(()),
        };
        if builder.len() == 0 {
            builder
                .declarations
                .default_to("clock", "\"shared\"".into());
        }
        builder.push(
            line,
            text(event, "at")?.parse().unwrap_or(f64::NAN),
            who,
            place,
            step,
        );
        Ok(())
    }

    /// Converts a sent message to a step and its slot.
    fn sent(
        &mut self,
        builder: &mut Builder,
        message: &Object,
    ) -> Result<Option<(Place, Step)>, String> {
        let kind = text(message, "kind")?;
        if !matches!(kind, "prepare" | "promise" | "accept" | "accepted") {
            return Ok(None);
        }
        let (sent_vote, name) = (vote(builder, message)?, text(message, "ballot")?);
        Ok(Some(match kind {
            "prepare" => {
                self.first.insert(name.into(), place(message));
                (
                    Place::NOWHERE,
                    Step::Prepare {
                        ballot: sent_vote.ballot,
                    },
                )
            }
            "promise" => {
                let votes = match field(message, "votes").map(|node| &node.json) {
                    Some(Json::List(votes)) => votes,
                    _ => field(message, "vote")
                        .map(std::slice::from_ref)
                        .unwrap_or_default(),
                };
                let mut reports = Vec::new();
                for report in votes {
                    let Json::Object(report) = &report.json else {
                        return Err("message.vote is not an object".into());
                    };
                    reports.push((place(report), vote(builder, report)?));
                }
                let first = self.first.get(name).copied().unwrap_or(Place::NOWHERE);
                (
                    first,
                    Step::Promise {
                        ballot: sent_vote.ballot,
                        votes: builder.report(reports),
                    },
                )
            }
            "accept" => (place(message), Step::Propose { vote: sent_vote }),
            _ => (place(message), Step::Accept { vote: sent_vote }),
        }))
    }
}

//! The actions of a schedule, written as the entries of a scenario's script.

use paxos_scenario::scenario::Scenario;
use paxos_sim::base::{Amnesia, shorten};
use paxos_sim::simulation::{Cluster, Command, Envelope, Selector};
use serde_json::Value;

use crate::program::Program;
use crate::protocol::{Message, Programmed, name_message};

/// The most actions of a schedule.
pub const ACTIONS: usize = 1_000;

/// How a schedule names a message.
pub fn selector(program: &Program, envelope: &Envelope<Message>) -> Value {
    let route = (envelope.from, envelope.to, envelope.message.payload.handler);
    name_message(program, route, envelope.nth, envelope.id.0)
}

/// The command that an action stands for now, or the reason to skip the action.
pub fn command(
    scenario: &Scenario,
    program: &Program,
    cluster: &Cluster<Programmed>,
    action: &Value,
) -> Result<Command, String> {
    let name = action["do"].as_str().unwrap_or_default();
    let message = || find(program, cluster, &action["message"]);
    let mut fields = action.as_object().cloned().unwrap_or_default();
    fields.retain(|field, _| field != "do");
    match name {
        "deliver" => Ok(Command::Deliver {
            message: message()?,
        }),
        "drop" => Ok(Command::Drop {
            message: message()?,
        }),
        "duplicate" => Ok(Command::Duplicate {
            message: message()?,
        }),
        "propose" | "timeout" | "crash" | "restart" | "cut" | "heal" | "partition" => {
            match scenario.command(name, &Value::from(fields).to_string()) {
                Ok(Command::Crash { amnesia, .. }) if amnesia != Amnesia::NONE => {
                    Err("a program has no amnesia: it loses whatever is not on disk".into())
                }
                result => result.map_err(|why| why.to_string()),
            }
        }
        _ => Err(format!(
            "“{}” has no meaning in manual delivery",
            shorten(name, 20)
        )),
    }
}

/// The oldest message in flight that has this name.
fn find(
    program: &Program,
    cluster: &Cluster<Programmed>,
    wanted: &Value,
) -> Result<Selector, String> {
    let text = |field: &str| wanted[field].as_str().unwrap_or_default();
    let nth = wanted["nth"].as_u64().unwrap_or(1);
    let id = wanted["id"].as_u64();
    let handler = program.receiver(text("kind"));
    let is_meant = |it: &&Envelope<Message>| match id {
        Some(id) => it.id.0 == id,
        None => {
            Some(it.message.payload.handler) == handler
                && program.name(it.from) == text("from")
                && program.name(it.to) == text("to")
                && u64::from(it.nth) == nth
        }
    };
    let found = cluster.under_way().filter(is_meant).min_by_key(|it| it.id);
    found.map(|it| Selector::Id(it.id)).ok_or_else(|| {
        let [kind, from, to] = ["kind", "from", "to"].map(|field| shorten(text(field), 40));
        match (id, nth) {
            (Some(id), _) => format!("message {id} is not in flight"),
            (_, 1) => format!("no {kind} from {from} to {to} is in flight"),
            _ => format!("a later {kind} from {from} to {to} is not in flight"),
        }
    })
}

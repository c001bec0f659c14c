//! The functions that the web page needs to run a user's program like a built-in protocol.

use std::rc::Rc;

use paxos_scenario::history::Run;
use paxos_scenario::scenario::{About, Asked, Scenario};
use paxos_sim::base::ProcessId;
use paxos_sim::protocol::Kind;
use paxos_sim::simulation::{Cluster, Command, Envelope, Nth, ProcessSpec, Selector, Setup};
use serde_json::{Value, json};

use crate::engine::Engine;
use crate::error::ProgramError;
use crate::file::{BUILT_IN_ONLY, ProgramFile, write};
use crate::program::Program;
use crate::protocol::kind_of;

pub use crate::bounds::AgreementIn;
pub use crate::diff::{find_code, hunks, is_rewrite};
pub use crate::engine::STOPPED;
pub use crate::explain::{Difference, explain, first_change, headline};
pub use crate::export::export;
pub use crate::file::check_supported;
pub use crate::picture::{
    COMMITTED, Clients, STORED, console, log_table, omission_after, outcome, reaches_majority,
    startup_output, unmarked_outcome, used_variables,
};
pub use crate::protocol::{Cause, Message, Programmed, Step, start_run, violated_by};
pub use crate::remote::{Batch, Remote, Request};

/// A stub engine that accepts any program: it gives the same empty reply to every request. It is never asked for a
/// step.
struct Idle;

impl Engine for Idle {
    fn call(&self, _: &str) -> Result<String, String> {
        Ok("[[],null,0,null]".into())
    }
}

/// Returns a run without processes or code, for a page that has not loaded a program yet.
pub fn empty_run() -> Run<Programmed> {
    let program = Program::load("", "", Box::new(Idle), |_| Ok(Vec::new()));
    let run = program.and_then(|it| {
        start_run(
            &it.into(),
            Scenario::new(Setup::default(), Vec::new()),
            None,
        )
    });
    run.expect("there is no code that could fail")
}

/// Returns a file without code, which has the default script for a loaded program and its cluster. These `clients` join
/// the cluster unless their names are taken.
pub fn default_file(
    program: &Program,
    mut clients: Vec<ProcessSpec>,
) -> Result<ProgramFile, ProgramError> {
    let own = &program.processes;
    clients.retain(|client| own.iter().all(|process| process.name != client.name));
    let processes = [own.clone(), clients].concat();
    ProgramFile::with_default_script(&program.file, "", program.traits, processes)
}

impl ProgramFile {
    /// Returns the program's code.
    #[doc(hidden)]
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns whether the scenario is a counterexample.
    #[doc(hidden)]
    pub fn expects_violation(&self) -> bool {
        self.expect.violation.is_some()
    }

    /// Returns the scenario, if the user wrote one. The message kinds in its script are still placeholders.
    #[doc(hidden)]
    pub fn written_scenario(&self) -> Option<&Scenario> {
        self.has_scenario.then_some(&self.scenario)
    }

    /// Starts the file's scenario with `program`, which may be an edited version of the file's own. Script entries that
    /// name a message unknown to `program` are dropped.
    #[doc(hidden)]
    pub fn start(&self, program: &Rc<Program>) -> Result<Run<Programmed>, ProgramError> {
        let mut file = self.suited_to(program.traits)?;
        let mut root: Value =
            serde_json::from_str(file.text.trim_start_matches('\u{feff}')).unwrap_or_default();
        let is_known = |entry: &Value| {
            entry["message"]["kind"]
                .as_str()
                .is_none_or(|it| program.receiver(it).is_some())
        };
        if let Some(script) = root.get_mut("script").and_then(Value::as_array_mut) {
            script.retain(is_known);
            file.text = root.to_string();
        }
        let mut run = start_run(program, file.resolved(program)?, file.expect.violation)?;
        run.set_narration(file.narration);
        Ok(run)
    }
}

/// Returns a scenario file with these processes and no script, for a check.
pub fn cluster_file(source: &str, processes: &[ProcessSpec]) -> String {
    write(processes, source, &[])
}

/// Rewrites a command for the program `old` so that it names the same message in `new`. A command names a message by a
/// [`Kind`], which stands for the position of its handler. Returns `false` if `new` has no such message.
pub fn translate(command: &mut Command, old: &Program, new: &Program) -> bool {
    let Some(Selector::Nth(nth)) = command.message() else {
        return true;
    };
    let handler = message_name(old, nth.kind).and_then(|it| new.receiver(it));
    let kind = handler.map(|it| kind_of(new, it).0);
    kind.inspect(|&kind| command.set_message(Selector::Nth(Nth { kind, ..nth })))
        .is_some()
}

/// Parses a script command for a program's run. `fields` is a JSON object.
pub fn command(run: &Run<Programmed>, name: &str, fields: &str) -> Result<Command, String> {
    let (mut fields, program): (Value, _) = (
        serde_json::from_str(fields).unwrap_or_default(),
        &run.cluster().config().program,
    );
    if let Some(kind) = fields.pointer_mut("/message/kind") {
        let handler = kind.as_str().and_then(|it| program.receiver(it));
        let handler = handler.ok_or_else(|| format!("the program has no message {kind}"))?;
        *kind = kind_of(program, handler).0.name().into();
    }
    let mut scenario = Scenario::new(run.scenario().setup.clone(), Vec::new());
    let command = scenario
        .command(name, &fields.to_string())
        .map_err(|why| why.to_string())?;
    scenario.script.push((Default::default(), command.clone()));
    check_supported(&scenario).map(|()| command)
}

/// Returns the name of the message that a [`Kind`] stands for. Handler 0 is `propose` or `request`, so the kinds start
/// at handler 1.
fn message_name(program: &Program, kind: Kind) -> Option<&str> {
    program.handlers.get(kind as usize + 1)?.message()
}

/// Returns a scenario file with a run's current branch (the history that is shown), its program and its captions.
pub fn scenario_file(run: &Run<Programmed>) -> Result<String, ProgramError> {
    let mut whole = run.clone();
    let mut scenario = Scenario::clone(run.scenario());
    // The commands that the user has given during the run, each with its time and the number of events that precede it.
    let mut asked = Vec::new();
    for (at, command) in run.commands() {
        whole.seek_to(at);
        asked.push(Asked {
            at: at.time,
            after: whole.events().len() as u64,
            command: command.clone(),
        });
    }
    whole.seek_to(run.end());
    // In manual delivery, once the user has acted, the actions that were taken become the script.
    if run.cluster().is_in_hand() && run.is_touched() {
        scenario = whole.actions_as_script();
    } else {
        scenario.asked.splice(..0, asked);
        scenario.asked.sort_by_cached_key(|it| (it.at.0, it.after));
    }
    // Clients that keep sending commands never stop, so save the run so far.
    if scenario.setup.workload.is_some() && !run.is_fresh() {
        scenario.until = run.end().time;
    }
    let text = run
        .narration()
        .map_or_else(|| scenario.to_json(), |it| it.to_json(&scenario));
    let (mut fields, program): (serde_json::Map<_, _>, _) = (
        serde_json::from_str(&text).unwrap_or_default(),
        &run.cluster().config().program,
    );
    fields.retain(|name, _| {
        !BUILT_IN_ONLY.contains(&&**name) && !["version", "$schema", "expect"].contains(&&**name)
    });
    // Replace the built-in message kinds with the names of the program's messages.
    let entries = fields
        .iter_mut()
        .filter(|(name, _)| ["script", "asked"].contains(&&***name));
    for entry in entries
        .filter_map(|(_, list)| list.as_array_mut())
        .flatten()
    {
        if let Some(kind) = entry.pointer_mut("/message/kind") {
            *kind = json!(
                kind.as_str()
                    .and_then(Kind::named)
                    .and_then(|it| message_name(program, it))
            );
        }
    }
    // The file expects the run's safety violation, or else the liveness violation of an unchanged counterexample.
    let found = whole
        .cluster()
        .observer()
        .violations
        .first()
        .map(|it| it.property);
    let stall = violated_by(run).filter(|it| it.is_liveness() && !run.is_touched());
    fields.extend(
        found
            .or(stall)
            .map(|it| ("expect".into(), json!({"violation": it}))),
    );
    let fields = Vec::from_iter(fields.iter().map(|(name, it)| (&**name, it.clone())));
    let text = write(&[], &program.source, &fields);
    // Fail now rather than save a file that cannot be opened.
    ProgramFile::parse("the scenario", &text)?.resolved(program)?;
    Ok(text)
}

/// Returns, for each of two runs, the processes and the messages that differ from the other run.
pub fn differing([one, other]: [&Run<Programmed>; 2]) -> [Vec<About>; 2] {
    let differing = |here: &Cluster<Programmed>, there: &Cluster<Programmed>| {
        let state = |cluster: &Cluster<Programmed>, id: ProcessId| {
            let variables = used_variables(cluster, id).into_iter().cloned();
            cluster
                .process(id)
                .map(|it| (it.up, it.node.learned.clone(), Vec::from_iter(variables)))
        };
        let ids = here.processes().map(|(id, _)| id);
        let text = |it: &Envelope<Message>| (it.from, it.to, it.message.label(usize::MAX));
        let others = Vec::from_iter(there.under_way().map(text));
        let messages = here.under_way().filter(|it| !others.contains(&text(it)));
        let processes = ids.filter(|id| state(here, *id) != state(there, *id));
        processes
            .map(About::Process)
            .chain(messages.map(|it| About::Message(it.id)))
            .collect()
    };
    [
        differing(one.cluster(), other.cluster()),
        differing(other.cluster(), one.cluster()),
    ]
}

/// Validates a client command that the user has typed.
///
/// # Errors
/// Returns a sentence that says what is wrong with it.
pub fn check_command(text: &str) -> Result<(), String> {
    let request = paxos_sim::protocol::multi::Request::parse(text);
    request.map(drop).map_err(|why| format!("This {why}."))
}

//! Builds the JSON requests that start and step *live* processes, whose state stays in the JavaScript engine.
//! `harness/main.js` answers them inside the engine.

use paxos_sim::base::{ProcessId, Value};
use paxos_sim::protocol::multi::Request;
use rand_core::Rng as _;
use rand_pcg::Pcg32;
use serde_json::json;

/// In manual delivery, where the user triggers every step, proposing the same value again advances the program's clock
/// to at least this many milliseconds after the previous proposal.
pub const RETRY_INTERVAL: u64 = 300;

/// The index under which the engine holds a live process. The simulator uses odd indices and the random tests use even
/// ones, so both can share an engine.
#[derive(Clone, Copy)]
pub struct Slot {
    pub process: ProcessId,
    pub index: u16,
    /// Whether each reply also includes the information that the simulator shows: messages and values as text, their
    /// source lines, `console.log` output and the variables.
    is_detailed: bool,
}

impl Slot {
    pub fn of_test(process: ProcessId) -> Self {
        Self {
            process,
            index: 2 * process.0,
            is_detailed: false,
        }
    }

    pub fn of_simulation(process: ProcessId) -> Self {
        Self {
            process,
            index: 2 * process.0 + 1,
            is_detailed: true,
        }
    }

    /// Returns the request for a call. `names` has the name of each process as JSON.
    pub fn request(self, clock: u64, call: Call, names: &[String]) -> String {
        let Self {
            process,
            index,
            is_detailed,
        } = self;
        match call {
            Call::Start {
                seed,
                restarts,
                disk,
            } => {
                // Each process gets different random numbers, and new ones after each restart.
                let stream = u64::from(restarts) << 16 | u64::from(process.0);
                let seed = Pcg32::new(seed, stream).next_u32();
                format!(
                    r#"["start",{is_detailed},{index},{clock},{},{seed},{restarts},{disk}]"#,
                    process.0
                )
            }
            Call::Handle {
                handler,
                sender,
                args,
            } => {
                let sender = sender.map_or("null", |id| &names[usize::from(id.0)]);
                format!(r#"["handle",{is_detailed},{index},{clock},{handler},{sender},{args}]"#)
            }
            Call::Fire => format!(r#"["fire",{is_detailed},{index},{clock}]"#),
        }
    }

    /// Returns the request for the process's `disk`, which survives a crash.
    pub fn disk_request(self) -> String {
        format!(r#"["disk",false,{}]"#, self.index)
    }
}

/// An input that makes a live process take a step.
#[derive(Clone, Copy)]
pub enum Call<'a> {
    /// Starts or restarts the process by running the top-level code. `disk` is its persistent storage, as JSON.
    Start {
        seed: u64,
        restarts: u32,
        disk: &'a str,
    },
    /// Calls a handler with encoded arguments.
    Handle {
        handler: usize,
        sender: Option<ProcessId>,
        args: &'a str,
    },
    /// Fires the earliest timer.
    Fire,
}

impl Call<'_> {
    pub fn first_start(seed: u64) -> Self {
        Self::Start {
            seed,
            restarts: 0,
            disk: "null",
        }
    }
}

/// Returns the id under which the program sees a command.
pub fn command_id(value: Value) -> i64 {
    i64::from(value.0) + 1
}

/// Returns the JSON arguments for the program's `request` handler.
pub fn command_args(id: i64, request: &Request) -> String {
    let key = json!(request.key());
    let (op, rest) = match request {
        Request::Get(_) => ("get", "null".into()),
        Request::Set(_, value) => ("set", value.to_string()),
        Request::Add(_, value) => ("add", value.to_string()),
        Request::Cas(_, expected, value) => ("cas", format!(r#"{value},"expected":{expected}"#)),
    };
    format!(r#"[{{"id":{id},"op":"{op}","key":{key},"value":{rest}}}]"#)
}

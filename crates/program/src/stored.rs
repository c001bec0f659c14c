//! A program's handlers as pure functions of a state that is stored as JSON, for the exhaustive search. This module
//! builds the requests, and `harness/stored.js` answers them inside the JavaScript engine.
//!
//! A *boot* is one run of the program's top-level code, at a process's start or restart. It creates what JSON cannot
//! hold, such as functions, so each state records its boot. A call restores the state's variables into that boot, runs
//! the handler, and saves them again.
//!
//! The JSON sorts each *container* (`Set`, `Map` or object), so that states which differ only in insertion order are
//! equal. If a step iterates over a container, `harness/order.js` repeats the step with the entries in every other
//! order. If a result differs, the outcome says so, and the search restarts with states that keep that kind of
//! container in insertion order.
//!
//! Requests that call no handler pass 1 as the line to blame for an error, because they concern the whole file.

use paxos_sim::base::ProcessId;
use serde_json::json;

use crate::error::ProgramError;
use crate::program::Program;
use crate::reply::{Failure, Learned, Payload, Reply, Sent, Variable};
use crate::stored_state::State;

/// What makes a process take a step.
#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    /// A call of `propose` with this value.
    Propose(&'a str),
    /// A message from this sender.
    Deliver(ProcessId, &'a Payload),
    /// A crash and the restart after it.
    Restart,
}

/// The result of a step. A step that fails has no effect except its log lines.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// The state after the step.
    pub state: State,
    /// The messages, in the order in which they were sent.
    pub sends: Vec<Sent>,
    /// The arguments of `learn`.
    pub learns: Vec<Learned>,
    /// The output of `console.log`, if the step was run with `is_detailed`.
    pub logs: Vec<String>,
    /// Why the step failed, if it did.
    pub failure: Option<Failure>,
    /// Whether the step has reached an `assert`.
    pub(crate) asserts: bool,
    /// How much JavaScript the step has executed, as a multiple of an ordinary step.
    pub(crate) cost: u64,
    /// Bit mask of the kinds of container whose iteration order has affected the step, although the state does not
    /// preserve it.
    pub(crate) depends_on_order: u32,
    /// Whether the step may have inspected a proposed value, so that it can matter which proposer has which value.
    pub(crate) compares_values: bool,
}

impl Outcome {
    fn new(state: State, reply: Reply, line: u32) -> Self {
        let (depends_on_order, compares_values) = (reply.depends_on_order, reply.compares_values);
        let effects = reply.effects(line);
        Self {
            state,
            sends: effects.sends,
            learns: effects.learns,
            logs: effects.logs,
            failure: effects.failure,
            asserts: effects.asserts,
            cost: effects.cost,
            depends_on_order,
            compares_values,
        }
    }
}

impl Program {
    /// Returns the state of a process that has taken no step. If it cannot be stored, [`Program::step`] says why.
    pub fn initial(&self, id: ProcessId) -> &State {
        &self.initial.get_or_init(|| self.initial_states(0))[usize::from(id.0)]
    }

    /// Returns the initial state of every process. `ordered` is a bit mask of the kinds of container whose order the
    /// states preserve.
    pub(crate) fn initial_states(&self, ordered: u32) -> Vec<State> {
        let state = |id| {
            let started = self
                .boot(id, ordered, "null", false)
                .and_then(|(state, reply)| {
                    state.ok_or_else(|| ProgramError {
                        needs_live_state: true,
                        ..self.start_error(id, reply.effects(1).failure)
                    })
                });
            // If the boot has failed, store the error in its place. The first step from this state then returns that
            // error.
            started.unwrap_or_else(|error| State {
                boot: self
                    .boots
                    .borrow_mut()
                    .insert_full((id, ordered, String::new()), Err(error))
                    .0 as u32,
                json: "".into(),
            })
        };
        self.ids().map(state).collect()
    }

    /// Runs one step. With `is_detailed`, the outcome also has the `console.log` output, and a readable text and a
    /// source line for each message and learned value.
    ///
    /// # Errors
    /// Fails if the step exceeds its limit on time or memory, if it breaks the rules in `docs/programs.md`, or if its
    /// state cannot be stored.
    pub fn step(
        &self,
        state: &State,
        input: Input,
        is_detailed: bool,
    ) -> Result<Outcome, ProgramError> {
        let (handler, sender, args) = match input {
            Input::Propose(value) => (0, None, json!(value).to_string().into()),
            Input::Deliver(from, it) => (it.handler, Some(self.name(from)), it.args.clone()),
            Input::Restart => return self.restart(state, is_detailed),
        };
        let (state_args, sender, line) = (
            self.state_arguments(state)?,
            json!(sender),
            self.handlers[handler].line,
        );
        let request =
            format!(r#"["storedCall",{is_detailed},{state_args},{handler},{sender},{args}]"#);
        let mut reply = self.ask(&request, line)?;
        let after = reply.state.take().map(|json| State {
            boot: state.boot,
            json: json.into(),
        });
        Ok(Outcome::new(
            after.unwrap_or_else(|| state.clone()),
            reply,
            line,
        ))
    }

    /// Returns the name and text of each variable.
    pub(crate) fn variables(&self, state: &State) -> Result<Vec<Variable>, ProgramError> {
        let request = format!(
            r#"["storedVariables",false,{}]"#,
            self.state_arguments(state)?
        );
        Ok(self.ask(&request, 1)?.variables)
    }

    /// Crashes and restarts a process: reads its disk, and boots again with it.
    fn restart(&self, state: &State, is_detailed: bool) -> Result<Outcome, ProgramError> {
        let disk = self.ask(
            &format!(r#"["storedDisk",false,{}]"#, self.state_arguments(state)?),
            1,
        )?;
        let boots = self.boots.borrow();
        let (&(id, ordered, _), _) = boots
            .get_index(state.boot as usize)
            .expect("it was started");
        drop(boots);
        let (after, reply) = self.boot(
            id,
            ordered,
            disk.state.as_deref().unwrap_or("null"),
            is_detailed,
        )?;
        Ok(Outcome::new(
            after.unwrap_or_else(|| state.clone()),
            reply,
            1,
        ))
    }

    /// Runs the top-level code with a disk, given as JSON. Returns no state if that code fails.
    fn boot(
        &self,
        id: ProcessId,
        ordered: u32,
        disk: &str,
        is_detailed: bool,
    ) -> Result<(Option<State>, Reply), ProgramError> {
        let arguments = format!("{},{ordered},{disk}", id.0);
        let mut reply = self.ask(&format!(r#"["storedStart",{is_detailed},{arguments}]"#), 1)?;
        let state = reply.state.take().map(|json| {
            // The shape describes what the boot has created apart from the state. Boots with the same shape are
            // interchangeable, so they share an entry in `boots`, which holds the request arguments for repeating the
            // first such boot.
            let mut boots = self.boots.borrow_mut();
            let entry = boots.entry((id, ordered, std::mem::take(&mut reply.shape)));
            let boot = entry.index() as u32;
            entry.or_insert_with(|| Ok(format!("[{boot},{arguments}]")));
            State {
                boot,
                json: json.into(),
            }
        });
        Ok((state, reply))
    }

    /// Returns the two comma-separated request arguments that identify a state: how to repeat its boot, and its JSON.
    fn state_arguments(&self, state: &State) -> Result<String, ProgramError> {
        match &self.boots.borrow()[state.boot as usize] {
            Ok(boot) => Ok([boot, ",", &state.json].concat()),
            Err(error) => Err(error.clone()),
        }
    }
}

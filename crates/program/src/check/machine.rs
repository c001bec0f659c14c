//! A program's handlers as a memoized function on small integers, for the exhaustive search.
//!
//! Each distinct process state, message and learned value gets an id. [`Machine::step`] maps the ids of a state and an
//! input to an [`Effect`], and calls the JavaScript engine only the first time. Those calls are rationed by
//! [`Machine::fuel`], so that a search can run in short slices.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use hashbrown::{DefaultHashBuilder, HashMap};
use indexmap::{IndexMap, IndexSet};
use paxos_sim::base::ProcessId;

use crate::error::ProgramError;
use crate::program::Program;
use crate::property::Property;
use crate::reply::Payload;
use crate::reply::Variable;
use crate::stored::Input;
use crate::stored_state::State;

/// The cost of a handler call, in ordinary steps, that counts as one extra call against `Machine::fuel`.
const WORK_PER_CALL: usize = 4;

/// `PROPOSE` and `CRASH` are the two inputs that are not messages. Any other input is an index into
/// [`Machine::messages`].
pub const PROPOSE: u32 = u32::MAX;
pub const CRASH: u32 = u32::MAX - 1;

/// Why a computation has not finished. Calling the same function again is always safe.
#[derive(Debug)]
pub enum Halt {
    /// The current time slice has no engine calls left.
    Pause,
    /// The computation has exceeded its own budget.
    Limit,
    /// The engine has refused a step, because the program has an error or its state cannot be stored.
    Rejected(ProgramError),
    /// A step depends on the iteration order of these kinds of container (a bit each for `Set`, `Map` and object).
    /// Stored states normally sort their containers, so the search must restart with states that preserve that order.
    NeedsOrder(u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub from: ProcessId,
    pub to: ProcessId,
    pub payload: Payload,
}

/// The result of a step.
#[derive(Debug)]
pub struct Effect {
    pub state: u32,
    /// The messages, in the order in which they were sent.
    pub sends: Box<[u32]>,
    /// The ids of the learned values. The proposers' values have the ids from 1, in the order of the proposers.
    pub learns: Box<[u32]>,
    pub failure: Option<Property>,
}

pub struct Machine {
    pub program: Rc<Program>,
    pub proposers: Vec<ProcessId>,
    /// The value of each proposer, in their order.
    pub proposals: Vec<Arc<str>>,
    /// Whether a step has inspected a proposed value, in which case it may matter which proposer has which value.
    pub compares_values: bool,
    /// Whether any step has reached an `assert`.
    pub has_asserted: bool,
    /// The number of engine calls so far, with an expensive call counting as several.
    pub cost: u64,
    pub messages: IndexSet<Message, DefaultHashBuilder>,
    /// The process states, each with its process. A state's index is its id.
    states: IndexMap<State, ProcessId, DefaultHashBuilder>,
    /// The proposed and learned values, as JSON. A value's id is its index plus 1, so that 0 can mean none.
    values: IndexSet<String, DefaultHashBuilder>,
    /// The result of each step so far, by state and input.
    effects: HashMap<(u32, u32), Rc<Effect>>,
    /// How many more engine calls the current slice may make.
    pub fuel: usize,
    /// An estimate of the memory in use.
    pub bytes: u64,
}

impl Machine {
    /// Creates a machine. `ordered` is a bit mask of the kinds of container (`Set`, `Map` or object) that the states
    /// keep in insertion order, rather than sorted.
    pub fn new(program: Rc<Program>, proposals: Vec<Arc<str>>, ordered: u32) -> Self {
        let proposers = program.having(|roles| roles.proposer);
        Self {
            // The id of each process's initial state is the id of that process.
            states: program
                .initial_states(ordered)
                .into_iter()
                .zip(program.ids())
                .collect(),
            values: proposals
                .iter()
                .map(|value| format!("\"{value}\""))
                .collect(),
            proposals,
            compares_values: false,
            has_asserted: false,
            cost: 0,
            messages: IndexSet::default(),
            effects: HashMap::new(),
            program,
            proposers,
            fuel: 0,
            bytes: 0,
        }
    }

    /// Returns the number of engine calls so far.
    pub fn calls(&self) -> u64 {
        self.effects.len() as u64
    }

    pub fn state_count(&self) -> u32 {
        self.states.len() as u32
    }

    /// Returns the index of a process among the proposers.
    pub fn rank(&self, process: ProcessId) -> usize {
        self.proposers
            .iter()
            .position(|it| *it == process)
            .unwrap_or_default()
    }

    /// Returns the effect of an input on a process state.
    pub fn step(&mut self, state: u32, input: u32) -> Result<Rc<Effect>, Halt> {
        match self.effects.get(&(state, input)) {
            Some(effect) => Ok(effect.clone()),
            None => self.call(state, input),
        }
    }

    /// Runs a new step in the engine, assigns ids to its results, and memoizes it.
    fn call(&mut self, id: u32, input: u32) -> Result<Rc<Effect>, Halt> {
        self.fuel = self.fuel.checked_sub(1).ok_or(Halt::Pause)?;
        let (state, &process) = self.states.get_index(id as usize).expect("it was numbered");
        let cause = match input {
            PROPOSE => Input::Propose(&self.proposals[self.rank(process)]),
            CRASH => Input::Restart,
            _ => {
                let message = &self.messages[input as usize];
                Input::Deliver(message.from, &message.payload)
            }
        };
        // `false` leaves out the texts and source lines that only the simulator shows.
        let outcome = self
            .program
            .step(state, cause, false)
            .map_err(Halt::Rejected)?;
        if outcome.depends_on_order != 0 {
            return Err(Halt::NeedsOrder(outcome.depends_on_order));
        }
        self.fuel = self
            .fuel
            .saturating_sub(outcome.cost as usize / WORK_PER_CALL);
        self.cost += 1 + outcome.cost / WORK_PER_CALL as u64;
        self.compares_values |= outcome.compares_values;
        self.has_asserted |= outcome.asserts;
        let size = outcome.state.bytes();
        let (after, known) = self.states.insert_full(outcome.state, process);
        // Count a fixed overhead for the effect, and the state's size if it is new.
        self.bytes += 128 + known.map_or(size as u64 + 64, |_| 0);
        let sends = outcome.sends.into_iter().map(|sent| {
            let size = sent.payload.args.len() as u64 + 64;
            let (id, is_new) = self.messages.insert_full(Message {
                from: process,
                to: sent.to,
                payload: sent.payload,
            });
            self.bytes += 4 + u64::from(is_new) * size;
            id as u32
        });
        let learns = outcome.learns.into_iter();
        let effect = Rc::new(Effect {
            state: after as u32,
            sends: sends.collect(),
            learns: learns
                .map(|it| self.values.insert_full(it.json).0 as u32 + 1)
                .collect(),
            failure: outcome.failure.map(|it| it.property),
        });
        self.effects.insert((id, input), effect.clone());
        Ok(effect)
    }

    /// Returns the name of the variable with the most distinct values among these states, if it has more than two.
    pub fn most_varied(&self, states: impl IntoIterator<Item = u32>) -> Option<String> {
        let mut values = IndexMap::<_, BTreeSet<String>>::new();
        for id in states {
            let (state, process) = self.states.get_index(id as usize)?;
            for Variable { name, text, .. } in self.program.variables(state).ok()? {
                values.entry((*process, name)).or_default().insert(text);
            }
        }
        // In a tie, the variable that is declared first is the likeliest cause.
        let ((_, name), texts) = values
            .into_iter()
            .rev()
            .max_by_key(|(_, texts)| texts.len())?;
        (texts.len() > 2).then_some(name)
    }
}

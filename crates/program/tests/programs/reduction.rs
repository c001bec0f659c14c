//! Checks that the exhaustive search agrees with a plain breadth-first search over single steps. The exhaustive search
//! is *reduced*: it visits fewer states, because it merges each delivery that sends nothing new with its process's next
//! step.

use std::collections::{BTreeSet, HashMap, HashSet};

use paxos_program::{Input, Outcome, Payload, Program, ProgramFile, QuickJs, State};
use paxos_sim::base::ProcessId;
use rand_core::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;
use serde_json::json;

use super::seeds::{seeds, tries_all};
use super::{PAXOS, check};

/// Replacements that plant bugs in the Paxos example. Each is applied at one randomly chosen place where its text
/// occurs.
const MUTATIONS: [(&str, &str); 18] = [
    (
        "n, accepted);\n  }",
        "n, accepted); } else send(sender, \"Promise\", n - 1, null);",
    ),
    (
        "n, value);\n  }",
        "n, value); } else send(learners, \"Accepted\", promised, value);",
    ),
    (" > ", " >= "),
    (" > ", " < "),
    (" >= ", " > "),
    (" !== ", " === "),
    (" && ", " || "),
    ("vote && ", ""),
    ("length / 2", "length / 3"),
    ("promised = n;", ""),
    ("highest = null;\n  send", "send"),
    ("highest.value", "highest.n"),
    ("highest ? highest.value : ", ""),
    ("send(learners,", "send([...learners, me],"),
    ("send(learners,", "send([...learners, ...proposers],"),
    ("add(sender)", "add(me)"),
    ("learn(value)", "assert(value === \"x\"), learn(value)"),
    (
        "myValue = value;",
        "myValue = value; if (round > 1) learn(value);",
    ),
];

/// A state of the plain search. Process states and messages are indices into the lists of `plain_search`.
#[derive(Clone, PartialEq, Eq, Hash)]
struct World {
    states: Vec<usize>,
    sent: BTreeSet<usize>,
    learned: Option<String>,
    proposed: BTreeSet<String>,
    /// The number of proposals that are still allowed.
    proposals: u32,
    /// The number of crashes that are still allowed.
    crashes: u32,
}

/// The inputs that are not the index of a message.
const PROPOSE: isize = -1;
const RESTART: isize = -2;

impl World {
    /// Returns every possible step, as a process and its input.
    fn steps(
        &self,
        program: &Program,
        messages: &[(ProcessId, ProcessId, Payload)],
    ) -> Vec<(ProcessId, isize)> {
        let deliveries = self.sent.iter().map(|&id| (messages[id].1, id as isize));
        let proposers = program
            .ids()
            .filter(|id| self.proposals > 0 && program.roles(*id).proposer);
        let restarts = program
            .ids()
            .filter(|_| self.crashes > 0)
            .map(|id| (id, RESTART));
        deliveries
            .chain(proposers.map(|id| (id, PROPOSE)))
            .chain(restarts)
            .collect()
    }
}

/// Returns the index of an item in a list, and appends the item first if it is new.
fn intern<T: PartialEq>(known: &mut Vec<T>, item: T) -> usize {
    known.iter().position(|it| *it == item).unwrap_or_else(|| {
        known.push(item);
        known.len() - 1
    })
}

/// Returns the length of the shortest run that violates safety.
fn plain_search(program: &Program, proposals: u32, crashes: u32) -> Option<usize> {
    let mut states: Vec<State> = program
        .ids()
        .map(|id| program.initial(id).clone())
        .collect();
    let mut messages: Vec<(ProcessId, ProcessId, Payload)> = Vec::new();
    // For each process state and input: the outcome, the next state and the messages sent.
    let mut step_cache = HashMap::<(usize, isize), (Outcome, usize, Vec<usize>)>::new();
    let mut level = vec![World {
        states: (0..states.len()).collect(),
        sent: BTreeSet::new(),
        learned: None,
        proposed: BTreeSet::new(),
        proposals,
        crashes,
    }];
    let mut seen = HashSet::new();
    for depth in 1.. {
        for world in std::mem::take(&mut level) {
            for (process, input) in world.steps(program, &messages) {
                let (mut next, index) = (world.clone(), usize::from(process.0));
                // The proposers are processes 0 and 1.
                let value = ["x", "y"][index.min(1)];
                let (outcome, state, sent) = step_cache
                    .entry((world.states[index], input))
                    .or_insert_with(|| {
                        let cause = match input {
                            PROPOSE => Input::Propose(value),
                            RESTART => Input::Restart,
                            _ => Input::Deliver(
                                messages[input as usize].0,
                                &messages[input as usize].2,
                            ),
                        };
                        let outcome = program
                            .step(&states[world.states[index]], cause, false)
                            .unwrap();
                        let sent = outcome
                            .sends
                            .iter()
                            .map(|it| intern(&mut messages, (process, it.to, it.payload.clone())));
                        (
                            outcome.clone(),
                            intern(&mut states, outcome.state.clone()),
                            sent.collect(),
                        )
                    });
                next.proposals -= u32::from(input == PROPOSE);
                next.crashes -= u32::from(input == RESTART);
                next.proposed
                    .extend((input == PROPOSE).then(|| format!("{value:?}")));
                next.states[index] = *state;
                next.sent.extend(sent.iter());
                let mut learns = outcome.learns.iter().map(|it| &it.json);
                if outcome.failure.is_some()
                    || learns.any(|it| {
                        !next.proposed.contains(it) || next.learned.get_or_insert(it.clone()) != it
                    })
                {
                    return Some(depth);
                }
                if seen.insert(next.clone()) {
                    level.push(next);
                }
            }
        }
        if level.is_empty() {
            break;
        }
    }
    None
}

#[test]
fn both_searches_find_the_same_shortest_violation() {
    let mut lengths = BTreeSet::new();
    for seed in seeds(40) {
        let mut rng = Pcg32::seed_from_u64(seed);
        let mut pick = |count: usize| rng.next_u32() as usize % count;
        // Plant up to three random bugs.
        let mut source = PAXOS.to_owned();
        for _ in 0..=pick(3) {
            let (old, new) = MUTATIONS[pick(MUTATIONS.len())];
            let places = Vec::from_iter(source.match_indices(old).map(|(at, _)| at));
            if let Some(&at) = places.get(pick(places.len().max(1))) {
                source.replace_range(at..at + old.len(), new);
            }
        }
        let (acceptors, learners, proposals, crashes) =
            [(1, 2, 3, 0), (1, 1, 2, 1), (2, 1, 2, 0), (2, 2, 2, 0)][pick(4)];
        let process = |id: &str, role| json!({"id": id, "roles": [role]});
        let processes = ["P", "Q"].iter().map(|id| process(id, "proposer"));
        let processes = processes.chain(
            ["A", "B"][..acceptors]
                .iter()
                .map(|id| process(id, "acceptor")),
        );
        let processes = processes.chain(
            ["L", "M"][..learners]
                .iter()
                .map(|id| process(id, "learner")),
        );
        let text = json!({"version": 1, "processes": Vec::from_iter(processes), "program": source})
            .to_string();
        let program = ProgramFile::parse("my.json", &text)
            .unwrap()
            .load(QuickJs::start())
            .unwrap();
        let report = check(&text, &json!({"proposals": proposals, "crashes": crashes})).unwrap();
        // The plain search checks only safety, so a violation of termination counts as none.
        let reduced = report.steps.filter(|_| report.property != "termination");
        assert_eq!(
            reduced,
            plain_search(&program, proposals, crashes),
            "seed {seed}:\n{source}"
        );
        lengths.insert(reduced);
    }
    // The seeds must cover both safe programs and counterexamples of several lengths.
    if tries_all(40) {
        assert!(lengths.contains(&None) && lengths.len() > 4, "{lengths:?}");
    }
}

//! Validates a decoded share link by writing it as a scenario file and parsing that, so that links and files allow the
//! same contents.

use crate::scenario::{Narration, Scenario, ScenarioError};
use crate::simulation::{Command, Millis, Setup};

/// The approximate number of characters of script to validate at once.
const CHUNK_CHARACTERS: usize = 500_000;

/// Validates a scenario with `script` as its script. The script is split into chunks that are parsed separately.
///
/// A link stores each value once, but a file repeats it in every command that proposes it. Written as a single file, a
/// valid saved session could therefore exceed the size limit and be rejected.
pub fn check(mut scenario: Scenario, script: &[(Millis, Command)]) -> Result<(), ScenarioError> {
    let mut script = script.iter().peekable();
    loop {
        let mut length = 0;
        scenario.script.clear();
        while length < CHUNK_CHARACTERS
            && let Some(entry) = script.next()
        {
            length += length_in_file(&entry.1);
            scenario.script.push(entry.clone());
        }
        Scenario::parse_unfinished(&scenario.to_json())?;
        if script.peek().is_none() {
            return Ok(());
        }
        // Leave out the scenario's notes and expectations from now on: they were validated with the first chunk.
        scenario = Scenario::new(scenario.setup, Vec::new());
    }
}

/// Validates a narration (an author's notes on a run) against the limits of a scenario file.
pub fn check_narration(narration: Option<&Narration>) -> Result<(), ScenarioError> {
    let file = narration.map(|it| it.to_json(&Scenario::new(Setup::default(), Vec::new())));
    file.map_or(Ok(()), |file| Narration::parse(&file).map(drop))
}

/// Estimates the number of characters that a command takes in a scenario file.
fn length_in_file(command: &Command) -> usize {
    // The allowance for a command without its value, and for each process in a list.
    const CHARACTERS_PER_ITEM: usize = 100;
    match command {
        Command::Propose { value, .. } => CHARACTERS_PER_ITEM + value.len(),
        Command::Partition { groups } => {
            CHARACTERS_PER_ITEM * (1 + groups.iter().map(Vec::len).sum::<usize>())
        }
        Command::Reconfigure { change, .. } => {
            CHARACTERS_PER_ITEM * (1 + change.add.len() + change.remove.len())
        }
        _ => CHARACTERS_PER_ITEM,
    }
}

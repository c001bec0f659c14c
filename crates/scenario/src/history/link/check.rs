//! What may stand in a scenario file may stand in a link, and nothing else.

use crate::scenario::{Narration, Scenario, ScenarioError};
use crate::simulation::{Command, Millis, Setup};

/// About so many characters of a scenario file are checked at once.
const PIECE: usize = 500_000;

/// Checks a scenario with these commands as its script, in as many pieces as it takes.
///
/// A value that was proposed a hundred times stands in a link once. In one file it would stand a hundred
/// times, which may be more than a file can have, and the session would be lost.
pub fn check(mut scenario: Scenario, script: &[(Millis, Command)]) -> Result<(), ScenarioError> {
    let mut script = script.iter().peekable();
    loop {
        let mut length = 0;
        scenario.script.clear();
        while length < PIECE
            && let Some(entry) = script.next()
        {
            length += length_in_file(&entry.1);
            scenario.script.push(entry.clone());
        }
        Scenario::parse_unfinished(&scenario.to_json())?;
        if script.peek().is_none() {
            return Ok(());
        }
        // Notes and expectations were looked at with the first piece.
        scenario = Scenario::new(scenario.setup, Vec::new());
    }
}

/// Checks a narration against the limits of a file.
pub fn check_narration(narration: Option<&Narration>) -> Result<(), ScenarioError> {
    let file = narration.map(|it| it.to_json(&Scenario::new(Setup::default(), Vec::new())));
    file.map_or(Ok(()), |file| Narration::parse(&file).map(drop))
}

/// About how many characters a command takes in a file.
fn length_in_file(command: &Command) -> usize {
    const WORDS: usize = 100;
    match command {
        Command::Propose { value, .. } => WORDS + value.len(),
        Command::Partition { groups } => WORDS * (1 + groups.iter().map(Vec::len).sum::<usize>()),
        Command::Reconfigure { change, .. } => WORDS * (1 + change.add.len() + change.remove.len()),
        _ => WORDS,
    }
}

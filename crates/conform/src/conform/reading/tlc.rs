//! Reads the counterexample that TLC, the model checker for TLA+, prints. It may have been run with or without its
//! option `-tool`, which marks up the output for other programs.

use super::builder::{Builder, LineError};
use super::states::{States, is_read};
use super::tla_value;

/// Returns the number in a line such as `State 2: <Next …>`, or `2: <Next …>` with `-tool`.
fn state_number(line: &str) -> Option<u32> {
    let (number, rest) = line
        .strip_prefix("State ")
        .unwrap_or(line)
        .split_once(':')?;
    let rest = rest.trim_start();
    number
        .parse()
        .ok()
        .filter(|_| rest.starts_with('<') || line.starts_with("State "))
}

/// Returns whether a line begins the first state.
pub fn begins_state(line: &str) -> bool {
    state_number(line)
        .is_some_and(|number| line.starts_with("State ") || number == 1 && line.contains("<Init"))
}

/// Reads the states. `first` is the line at which the text begins.
pub fn read(builder: &mut Builder, first: u32, text: &str) -> Result<(), LineError> {
    // TLA+ numbers the items of a list from 1.
    let mut states = States::new(builder, 1);
    let mut lines = (first..).zip(text.lines()).peekable();
    let mut last = 0;
    while let Some((line, head)) = lines.next() {
        let Some(number) = state_number(head) else {
            continue;
        };
        if std::mem::replace(&mut last, number) >= number {
            return Err((
                line,
                "a second trace begins here: check one at a time".into(),
            ));
        }
        // Each variable begins with `/\` and may continue on further lines. With `-tool`, `@!@!@` marks the end of a
        // state.
        let mut variables: Vec<String> = Vec::new();
        let is_part = |(_, text): &(u32, &str)| {
            !text.is_empty() && !text.starts_with("@!@!@") && state_number(text).is_none()
        };
        while let Some((_, text)) = lines.next_if(is_part) {
            match (text.strip_prefix("/\\"), variables.last_mut()) {
                (None, Some(variable)) => *variable += &format!(" {text}"),
                (own, _) => variables.push(own.unwrap_or(text).into()),
            }
        }
        let mut state = Vec::new();
        for (name, value) in variables
            .iter()
            .filter_map(|variable| variable.split_once('='))
            .filter(|(name, _)| is_read(name.trim()))
        {
            let value = tla_value::parse(value)
                .map_err(|why| (line, format!("{} cannot be read: {why}", name.trim())))?;
            state.push((name.trim().into(), value));
        }
        states.state(number, &state).map_err(|why| (line, why))?;
    }
    states.finish().map_err(|why| (first, why))
}

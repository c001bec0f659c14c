//! What commands read from their arguments.

use lexopt::prelude::ValueExt as _;
use paxos_playground::checker::ModelError;
use paxos_playground::scenario::limits;

use super::suggest::hint;

/// A number from 1 to `most`.
pub fn number(option: &str, args: &mut lexopt::Parser, most: u64) -> Result<u64, String> {
    let text = args.value().map_err(|error| error.to_string())?;
    let shown = text.to_string_lossy().into_owned();
    let range = format!("must be a whole number from 1 to {most}");
    let number = text.parse::<u64>();
    let number = number.map_err(|_| format!("--{option} is {shown:?}, but {range}"))?;
    if number == 0 || number > most {
        return Err(format!("--{option} is {number}, but {range}"));
    }
    Ok(number)
}

/// A seed.
pub fn seed(option: &str, args: &mut lexopt::Parser) -> Result<u64, String> {
    let text = args.value().map_err(|error| error.to_string())?;
    let seed = text.to_str().and_then(|text| text.parse().ok());
    seed.filter(|&seed| seed <= limits::SEED).ok_or_else(|| {
        let (shown, most) = (text.to_string_lossy(), limits::SEED);
        format!("--{option} is {shown:?}, but must be a whole number from 0 to {most}")
    })
}

/// A time of the run, in milliseconds.
pub fn time(option: &str, args: &mut lexopt::Parser) -> Result<u64, String> {
    let text = args.value().map_err(|error| error.to_string())?;
    let time = text.to_str().and_then(|text| text.parse::<u64>().ok());
    let shown = text.to_string_lossy();
    time.ok_or_else(|| {
        format!("--{option} is {shown:?}, but must be a whole number of milliseconds")
    })
}

/// A number of the model, which says itself what the range is.
pub fn small(option: &'static str, args: &mut lexopt::Parser) -> Result<u32, String> {
    let text = args.value().map_err(|error| error.to_string())?;
    let shown = text.to_string_lossy().into_owned();
    let number = text.parse::<u64>();
    let number =
        number.map_err(|_| format!("--{option} is {shown:?}, but must be a whole number"))?;
    u32::try_from(number).map_err(|_| format!("--{option} is {number}, which is too large"))
}

/// A word of these.
pub fn named<T>(
    option: &str,
    args: &mut lexopt::Parser,
    find: fn(&str) -> Option<T>,
    known: &[&str],
) -> Result<T, String> {
    let text = args.value().map_err(|error| error.to_string())?;
    let shown = text.to_string_lossy();
    let found = find(&shown);
    found.ok_or_else(|| {
        format!(
            "--{option} is {shown:?}, but must be one of {}{}",
            known.join(", "),
            hint(&shown, known.iter().copied())
        )
    })
}

/// The fields of a model are the options of the same names. What a scenario says is no option.
pub fn option(error: ModelError) -> String {
    match error.names_an_option() {
        true => format!("--{error}"),
        false => error.to_string(),
    }
}

//! Fuzzes the scenario parser with `proptest`. No input may cause a panic. Of the inputs that parse, one in eight is
//! also checked to round-trip through JSON.
//!
//! `PAXOS_FUZZ=1000000 cargo test --release --test native scenario_fuzz::` tries a million inputs. A failing input is
//! shrunk before it is printed.

use crate::support;

use std::cell::Cell;

use paxos_playground::scenario::{BUILT_IN, Scenario};
use proptest::collection::vec;
use proptest::prelude::{Strategy, any, prop_assert, prop_assert_eq, prop_oneof};
use proptest::sample::select;
use support::fuzz::{Input, edited, try_all};
use support::seeds::{number, scaled};

/// Generates built-in scenario files with a few edits, and sometimes random bytes.
fn inputs() -> impl Strategy<Value = Input> {
    let files = BUILT_IN.iter().map(|(_, file)| file.as_bytes().to_vec());
    let token = select(&TOKENS[..]).prop_map(|token| token.as_bytes().to_vec());
    prop_oneof![
        9 => edited(files.collect(), 30, token),
        1 => vec(any::<u8>(), 0..200),
    ]
    .prop_map(Input)
}

#[test]
fn no_input_causes_a_panic_and_parsed_scenarios_round_trip() {
    let count = number("PAXOS_FUZZ").unwrap_or(scaled(20_000));
    let count = u32::try_from(count).expect("PAXOS_FUZZ fits in a u32");
    let (read, refused) = (Cell::new(0_u32), Cell::new(0_u32));
    try_all(count, 0x5eed, &inputs(), |input| {
        match Scenario::from_bytes(&input.0) {
            Err(why) => {
                refused.set(refused.get() + 1);
                let fits = !why.0.is_empty() && why.0.len() < 1_000 && !why.0.contains('\n');
                prop_assert!(fits, "{why}");
            }
            Ok(scenario) => {
                read.set(read.get() + 1);
                if read.get().is_multiple_of(8) {
                    prop_assert_eq!(Scenario::parse(&scenario.to_json()), Ok(scenario));
                }
            }
        }
        Ok(())
    });
    let (read, refused) = (read.get(), refused.get());
    println!("{count} inputs: {read} read, {refused} refused");
    assert!(
        read > count / 100 && refused > count / 100,
        "at least 1% of the inputs must parse and 1% must be refused"
    );
}

/// The fragments that an edit may insert.
const TOKENS: [&str; 24] = [
    "null",
    "true",
    "[",
    "]",
    "{",
    "}",
    ",",
    ":",
    "\"",
    "\\u12",
    "\\ud83d",
    "-1",
    "0.5",
    "1e400",
    "18446744073709551616",
    "\"at\"",
    "\"do\"",
    "\"hold\"",
    "\"message\"",
    "\"P\"",
    "\"Z\"",
    "\"x\": 1,",
    "\u{feff}",
    "🐢",
];

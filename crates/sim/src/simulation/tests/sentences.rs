//! Tests the texts that only the web page uses: descriptions of commands, and shortened names.

use super::*;
use crate::base::{Ballot, Round, Value};

#[test]
fn command_description_names_its_target() {
    let sim = sim("PABC");
    let names = Names::new(&sim.setup, &sim.cluster);
    let describe = |command: Command| names.command(&command).to_string();
    let message = sim.nth(Kind::Accept, 'P', 'A', 1);
    assert_eq!(
        describe(Command::Drop { message }),
        "drop the 1st accept from P to A"
    );
    let message = Some(Selector::Id(MessageId(7)));
    assert_eq!(describe(Command::Hold { message }), "hold message 7");
    let process = sim.id('B');
    assert_eq!(describe(Command::Restart { process }), "restart B");
    let link = sim.both_ways('A', 'B');
    assert_eq!(describe(Command::Cut { link }), "cut between A and B");
    let link = Some(link);
    assert_eq!(describe(Command::Heal { link }), "heal between A and B");
    assert_eq!(describe(Command::Heal { link: None }), "heal");
}

#[test]
fn shortened_names_cut_values_and_ballot_owners() {
    let mut sim = sim_with("PABC", |setup| {
        setup.processes[0].name = "proposer-number-one".into();
    });
    let process = ProcessId(0);
    let value = "abcdefghijklmnopqrstuvwxyz".into();
    sim.apply(Command::Propose { process, value });
    let names = Names::new(&sim.setup, &sim.cluster);
    let (round, proposer) = (Round(1), process);
    let ballot = Ballot { round, proposer };
    let texts = |names: Names| (names.value_text(Value(0)), names.ballot_text(ballot));
    let whole = ("abcdefghijklmnopqrstuvw…", "1.proposer-number-one");
    assert_eq!(texts(names), (whole.0.into(), whole.1.into()));
    let short = ("abcdefghijklm…", "1.pro…one");
    assert_eq!(texts(names.shortened(14)), (short.0.into(), short.1.into()));
}

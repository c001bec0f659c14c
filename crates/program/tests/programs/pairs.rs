//! Tests the web page's comparison of Multi-Paxos and Raft, `examples/programs/pairs/paxos-and-raft.json`, which runs
//! both example programs on one scenario. Each run must do what its *notes* (the captions shown at given times) say.

use serde_json::{Value, json};

use super::catalog::{example, with_program};
use super::playback;

const PAIR: &str = include_str!("../../../../examples/programs/pairs/paxos-and-raft.json");
// The titles of the notes, which mark points in both runs.
const MINORITY: &str = "An entry on a minority";
const ELECTION: &str = "Who may become leader";
const MISSING: &str = "Missing entries";
const OLD_TERM: &str = "The old entry's term";
const NEXT: &str = "The next command";

/// One program's notes, and the events of its run.
struct Side {
    notes: Vec<Value>,
    events: Vec<Value>,
}

impl Side {
    fn play(id: &str) -> Self {
        let pair: Value = serde_json::from_str(PAIR).unwrap();
        let mut sides = pair["sides"].as_array().unwrap().iter();
        let side = sides.find(|it| it["example"] == id).unwrap();
        let mut run = playback(&with_program(&pair["scenario"], &example(id))).unwrap();
        let records = std::iter::from_fn(|| run.step().unwrap()).flatten();
        let events = Vec::from_iter(records.map(|it| json!(it)));
        let end = run.summary();
        assert!(
            end.met && end.commands.iter().all(|it| it.answered),
            "{end:?}"
        );
        Self {
            notes: side["notes"].as_array().unwrap().clone(),
            events,
        }
    }

    /// Returns the events up to the note with this title.
    fn until(&self, title: &str) -> impl Iterator<Item = &Value> {
        let note = self.notes.iter().find(|it| it["title"] == title).unwrap();
        let events = self.events.iter();
        events.take_while(|it| it["at"].as_u64() <= note["at"].as_u64())
    }

    /// Returns the servers that have taken a role before the note with this title, in order.
    fn became(&self, role: &str, title: &str) -> String {
        let role = format!("\"{role}\"");
        let steps = self.until(title).filter(|it| it["changes"]["role"] == role);
        steps.map(|it| it["process"].as_str().unwrap()).collect()
    }

    /// Returns the servers whose log has the second command with this term or ballot, as of the note with this title.
    fn holders(&self, stamp: &str, title: &str) -> String {
        let entry = format!("set x 1>}}, {{{stamp}, command: <#2 set x 2>}}");
        let holds = |server: &&str| {
            let steps = self.until(title).filter(|it| it["process"] == *server);
            let logs = steps.filter_map(|it| it["changes"]["disk.log"].as_str());
            logs.last().is_some_and(|log| log.contains(&entry))
        };
        ["A", "B", "C", "D", "E"]
            .into_iter()
            .filter(holds)
            .collect()
    }

    fn has_committed(&self, slot: &str, title: &str) -> bool {
        self.until(title)
            .any(|it| it["committed"][slot].is_string())
    }
}

#[test]
fn paxos_elects_the_server_without_the_entry_and_proposes_it_again() {
    let paxos = Side::play("multi-paxos");
    assert_eq!(paxos.became("leader", MINORITY), "A");
    assert!(paxos.has_committed("1", MINORITY));
    assert_eq!(paxos.holders("ballot: 1", MINORITY), "AC");
    assert_eq!(paxos.became("leader", ELECTION), "AD");
    assert_eq!(paxos.holders("ballot: 9", OLD_TERM), "BCD");
    assert!(paxos.has_committed("2", OLD_TERM) && !paxos.has_committed("3", NEXT));
    assert_eq!(paxos.became("candidate", NEXT), "AD");
}

#[test]
fn raft_elects_the_server_with_the_entry_and_keeps_its_term() {
    let raft = Side::play("raft");
    assert_eq!(raft.became("leader", MINORITY), "A");
    assert!(raft.has_committed("1", MINORITY));
    assert_eq!(raft.holders("term: 1", MINORITY), "AC");
    assert_eq!(raft.became("candidate", ELECTION), "AD");
    assert_eq!(raft.became("leader", MISSING), "AC");
    assert_eq!(raft.holders("term: 1", MISSING), "AC");
    assert_eq!(raft.holders("term: 1", OLD_TERM), "ABCD");
    assert!(!raft.has_committed("2", OLD_TERM));
    assert!(raft.has_committed("2", NEXT) && raft.has_committed("3", NEXT));
    assert_eq!(raft.became("candidate", NEXT), "ADC");
}

#[test]
fn both_programs_have_the_same_sections() {
    let [paxos, raft] = ["multi-paxos", "raft"].map(example);
    let [paxos, raft] = [&paxos, &raft].map(|source| {
        let below_title = source.lines().skip(1);
        Vec::from_iter(below_title.filter(|line| line.starts_with("//")))
    });
    assert_eq!(paxos, raft);
    assert!(raft.len() >= 6);
}

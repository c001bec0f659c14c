//! Measures the linearizability check with many concurrent clients on one key.
//!
//! ```text
//! cargo run --release --example linearizability
//! ```

use std::time::Instant;

use paxos_playground::clients::History;
use paxos_playground::scenario::Scenario;
use serde_json::json;

/// Returns a scenario in which all clients write `x` at once, and one reads it afterward. With `amnesia`, server B
/// loses its disk and server C misses the writes, and those two form the majority that answers the read. That answer is
/// not linearizable, which is the worst case for the linearizability check.
fn scenario(clients: usize, amnesia: bool) -> Scenario {
    let servers =
        ["A", "B", "C"].map(|id| json!({"id": id, "roles": ["proposer", "acceptor", "learner"]}));
    let (mut processes, mut script) = (servers.to_vec(), Vec::new());
    processes[1]["roles"] = json!(["acceptor"]);
    for n in 0..clients {
        let id = format!("c{n}");
        processes.push(json!({"id": id, "roles": ["client"]}));
        script
            .push(json!({"at": 0, "do": "propose", "process": id, "value": format!("set x {n}")}));
    }
    if amnesia {
        script.extend([
            json!({"at": 0, "do": "crash", "process": "C"}),
            json!({"at": 8000, "do": "crash", "process": "A"}),
            json!({"at": 8000, "do": "crash", "process": "B", "amnesia": "all"}),
            json!({"at": 8500, "do": "restart", "process": "B"}),
            json!({"at": 8500, "do": "restart", "process": "C"}),
        ]);
    }
    script.push(json!({"at": 9000, "do": "propose", "process": "c0", "value": "get x"}));
    let file =
        json!({"version": 1, "protocol": "multi-paxos", "processes": processes, "script": script});
    Scenario::parse(&file.to_string()).expect("the generated scenario is valid")
}

fn main() {
    println!("linearizability of concurrent clients on one key; median of 5 checks");
    println!("clients  run      answers  verdict          ms");
    for (run, amnesia) in [("correct", false), ("amnesia", true)] {
        for clients in [24, 30, 100] {
            let cluster = scenario(clients, amnesia)
                .play(|_, _| {})
                .expect("a parsed scenario runs");
            let mut checks = [(); 5].map(|()| {
                let start = Instant::now();
                (History::checked(&cluster), start.elapsed())
            });
            checks.sort_by_key(|(_, time)| *time);
            let ((history, verdict), time) = &checks[2];
            let answers = history.commands.iter().filter_map(|its| its.answer).count();
            let (verdict, ms) = (verdict.name(), time.as_secs_f64() * 1e3);
            println!("{clients:>7}  {run}  {answers:>7}  {verdict:<9}  {ms:>8.3}");
        }
    }
}

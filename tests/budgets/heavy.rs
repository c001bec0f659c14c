//! Generates the JSON of scenarios that are within the file format's limits but expensive to run.

/// Returns a scenario whose processes have all roles and are named p0, p1, and so on.
pub fn scenario(processes: usize, script: &str, until: u64) -> String {
    let roles = r#"["proposer","acceptor","learner"]"#;
    let process = |number| format!(r#"{{"id":"p{number}","roles":{roles}}}"#);
    let processes: Vec<String> = (0..processes).map(process).collect();
    let processes = processes.join(",");
    format!(r#"{{"version":1,"processes":[{processes}],"script":[{script}],"until":{until}}}"#)
}

/// Returns script entries in which each of the first `count` processes proposes at 0 ms.
pub fn proposals(count: usize) -> String {
    let propose =
        |number| format!(r#"{{"at":0,"do":"propose","process":"p{number}","value":"v{number}"}}"#);
    (0..count).map(propose).collect::<Vec<_>>().join(",")
}

/// Returns a scenario with `count` partitions, each different from the previous one.
pub fn partitions(processes: usize, count: u64) -> String {
    let partition = |at| {
        let groups = [r#"[["p0","p1"]]"#, r#"[["p1","p2"]]"#][at as usize % 2];
        format!(r#"{{"at":{at},"do":"partition","groups":{groups}}}"#)
    };
    let script = (0..count).map(partition).collect::<Vec<_>>();
    scenario(processes, &script.join(","), count)
}

/// Returns a scenario in which all processes propose while messages are held, and `commands` commands then each select
/// a held message and duplicate it.
pub fn duplicates_of_held_messages(processes: usize, commands: usize) -> String {
    let hold = String::from(r#"{"at":0,"do":"hold"}"#);
    let duplicate = |number| {
        let (from, to) = (number % (processes - 1), processes - 1);
        format!(
            r#"{{"at":1,"do":"duplicate","message":{{"kind":"prepare","from":"p{from}","to":"p{to}"}}}}"#
        )
    };
    let script = [hold, proposals(processes)].into_iter();
    let script: Vec<String> = script.chain((0..commands).map(duplicate)).collect();
    scenario(processes, &script.join(","), 2)
}

/// Returns a scenario in which two proposers take turns proposing, with a new value each time. `mutation` is the name
/// of a rule to break, as a quoted JSON string, or empty for none.
pub fn duel(turns: u64, mutation: &str) -> String {
    let process = |id, role| format!(r#"{{"id":"{id}","roles":["{role}"]}}"#);
    let processes = [
        ("P", "proposer"),
        ("Q", "proposer"),
        ("A", "acceptor"),
        ("B", "acceptor"),
        ("C", "acceptor"),
        ("L", "learner"),
    ];
    let processes = processes.map(|(id, role)| process(id, role)).join(",");
    let turn = |turn: u64| {
        let (at, who) = (15 * turn, ["P", "Q"][turn as usize % 2]);
        format!(r#"{{"at":{at},"do":"propose","process":"{who}","value":"v{turn}"}}"#)
    };
    let script = (0..turns).map(turn).collect::<Vec<_>>().join(",");
    let until = 15 * turns + 100;
    format!(
        r#"{{"version":1,"processes":[{processes}],"network":{{"delay":[10,10]}},
        "rules":{{"break":[{mutation}]}},"script":[{script}],"until":{until}}}"#
    )
}

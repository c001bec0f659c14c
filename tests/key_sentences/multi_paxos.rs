//! Text that the transcript of each built-in Multi-Paxos scenario must contain: the descriptions of the events that the
//! scenario exists to show. A leading number is a time in milliseconds.

/// Each scenario's id, and the sentences that its transcript must contain in this order.
pub const KEY_SENTENCES: &[(&str, &[&str])] = &[
    (
        "log-slots",
        &[
            "180  “set x 1” is chosen for slot 1",
            "450  “add x 2” is chosen for slot 2",
        ],
    ),
    (
        "live-cluster",
        &[
            "A becomes leader in 1.A",
            "A sends a heartbeat as leader of 1.A",
            "E executes “add x 1 #3” from slot 3",
        ],
    ),
    (
        "log-one-leader",
        &[
            "A becomes leader in 1.A",
            "150  “set x 1” is chosen for slot 1",
            "400  A proposes “add x 1” in slot 2",
            "500  A tells the client that “add x 1” is done",
        ],
    ),
    (
        "log-pipelining",
        &[
            "“add x 2” is chosen for slot 3",
            "“add x 1” is chosen for slot 2",
            "A executes “add x 1” from slot 2",
            "A executes “add x 2” from slot 3",
        ],
    ),
    (
        "log-gap",
        &[
            "A crashes",
            "C proposes “no-op” in slot 2, ballot 2.C: votes were reported only in later slots",
            "“no-op” is chosen for slot 2",
        ],
    ),
    (
        "log-two-leaders",
        &[
            "B becomes leader in 2.B",
            "B does not vote in 1.A, slot 2: it has promised 2.B",
        ],
    ),
    (
        "log-catch-up",
        &[
            "C is missing slot 2 and asks A",
            "C executes “add x 3” from slot 4",
        ],
    ),
    (
        "log-asked-twice",
        &[
            "A crashes",
            "400  B tells the client that “add x 5” is done",
        ],
    ),
    (
        "log-in-two-slots",
        &[
            "“add x 1” is chosen for slot 2",
            "“add x 1” is chosen for slot 3",
            "skips “add x 1” in slot 3: already executed",
        ],
    ),
    (
        "log-duel",
        &[
            "B tries to become leader to put “set x 2” in the log: it asks for promises in 4.B",
            "“set x 2” is chosen for slot 1",
        ],
    ),
    (
        "log-minority",
        &[
            "“add x 10” is chosen for slot 2",
            "“add x 1” is chosen for slot 3",
        ],
    ),
    (
        "log-election",
        &[
            "A sends a heartbeat as leader of 1.A",
            "A crashes",
            "B times out waiting for a leader",
            "B becomes leader in 2.B",
            "1100  B proposes “add x 1” in slot 2",
            "A tries to become leader: it asks for promises in 3.A",
            "C tries to become leader: it asks for promises in 3.C",
            "A hears that C refuses 3.A: it has promised 3.C",
            "A follows C, the leader of 3.C",
        ],
    ),
    (
        "log-clients",
        &[
            "A tells Ann that “add x 1” is done",
            "“add x 5” is chosen for slot 2",
            "A crashes",
            "Ann asks B to execute “add x 5” (retry)",
            "B tells Ann that “add x 5” is done",
            "B forwards “add x 2” to A, the leader",
            "Ben hears from A that “get x” is done",
        ],
    ),
    ("log-no-sessions", &["exactly-once"]),
    (
        "log-whole-log",
        &[
            "although a vote for “set z 1” in ballot 1.A was reported",
            "Two values are chosen for slot 3!",
        ],
    ),
    (
        "log-early-answer",
        &[
            "A tells the client that “set x 1” is done",
            "B executes “set x 2” from slot 2",
            "B executes “set x 1” from slot 3",
        ],
    ),
    (
        "log-replace",
        &["“replace C with D”", "from slot 4", "D votes"],
    ),
    ("log-window", &["Two values are chosen for slot 2!"]),
    ("log-old-promises", &["Two values are chosen for slot 2!"]),
    ("log-lease", &["from its own state", "B executes “set x 2”"]),
    (
        "log-slow-clock",
        &["clock", "B executes “set x 2”", "violated: fresh-reads"],
    ),
    (
        "log-forgotten-grant",
        &[
            "B restarts",
            "B executes “set x 2”",
            "violated: fresh-reads",
        ],
    ),
    (
        "log-early-read",
        &["B executes “set x 1”", "violated: fresh-reads"],
    ),
];

//! Text that the transcript of each built-in scenario for single-decree Paxos or the first-vote protocol must contain:
//! the descriptions of the events that the scenario exists to show. A leading number is a time in milliseconds.

/// Each scenario's id, and the sentences that its transcript must contain in this order.
pub const KEY_SENTENCES: &[(&str, &[&str])] = &[
    (
        "highest-vote",
        &[
            "350  “Tuesday” is chosen",
            "The highest vote reported is for “Tuesday” in ballot 1.Q",
            "“Tuesday” is chosen again",
        ],
    ),
    ("hello", &["“Hello” is chosen", "L learns “Hello”"]),
    (
        "chosen-is-not-learned",
        &[
            "150  “Hello” is chosen",
            "is held",
            "900  All messages are released",
            "L learns “Hello”",
        ],
    ),
    (
        "late-proposer",
        &[
            "“Hello” is chosen: ",
            "so it must send Accept(1.Q, Hello) instead of “World”",
            "“Hello” is chosen again",
        ],
    ),
    (
        "highest-ballot-wins",
        &[
            "A votes for “Monday” in ballot 1.P",
            "B votes for “Tuesday” in ballot 1.Q",
            "The highest vote reported is for “Tuesday” in ballot 1.Q, so it must send \
             Accept(1.R, Tuesday) instead of “Friday”",
            "“Tuesday” is chosen",
        ],
    ),
    (
        "duel",
        &[
            "refuses to vote in ballot 1.P",
            "refuses to vote in ballot 1.Q",
            "refuses to vote in ballot 4.P",
            "refuses to vote in ballot 4.Q",
        ],
    ),
    (
        "duel-ends",
        &[
            "refuses to vote in ballot 1.P",
            "refuses to vote in ballot 1.Q",
            "refuses to vote in ballot 2.P",
            "is chosen: ",
        ],
    ),
    (
        "delayed-accept",
        &[
            "“World” is chosen",
            "A refuses to vote in ballot 1.P: it has promised 1.Q",
            "C refuses to vote in ballot 1.P",
        ],
    ),
    (
        "late-and-double-promise",
        &[
            "A’s promise reaches P: 1 of 2 needed for 1.P",
            "P ignores a promise for 1.P: it has already counted that acceptor",
            "promises from A and B",
            "P ignores a promise for 1.P: it already had a quorum",
        ],
    ),
    (
        "proposer-dies",
        &[
            "P crashes",
            "A votes for “Hello” in ballot 1.P",
            "so it must send Accept(1.Q, Hello) instead of “World”",
            "“Hello” is chosen: ",
        ],
    ),
    (
        "minority-down",
        &["C crashes", "A and B, 2 of 3, voted", "C restarts"],
    ),
    (
        "majority-down",
        &[
            "Ballot 1.P times out: P tries a higher one",
            "B restarts",
            "A and B, 2 of 3, voted in ballot 4.P",
        ],
    ),
    (
        "crash-with-storage",
        &[
            "A and B, 2 of 3, voted in ballot 1.P",
            "B crashes: only its stored state survives",
            "so it must send Accept(1.Q, Hello) instead of “World”",
        ],
    ),
    (
        "rough-network",
        &[
            "is duplicated by the network",
            "is lost by the network",
            "“Hello” is chosen: ",
            "it must send Accept",
        ],
    ),
    (
        "minority-partition",
        &[
            "promise reaches P: 2 of 3",
            "C, D and E, 3 of 5, voted in ballot 1.Q",
            "All links are healed",
            "so it must send Accept(3.P, World) instead of “Hello”",
            "M learns “World”",
        ],
    ),
    (
        "one-way-link",
        &[
            "is lost: the link is cut",
            "A and B, 2 of 3, voted",
            "L learns “Hello”",
        ],
    ),
    (
        "quorum-loss",
        &[
            "promise reaches B: 2 of 3",
            "C, D and E, 3 of 5, voted in ballot 1.A",
            "A learns “World”",
        ],
    ),
    (
        "chained",
        &[
            "A and B, 2 of 3, voted in ballot 1.A",
            "so it must send Accept(1.C, Hello) instead of “World”",
            "C learns “Hello”",
        ],
    ),
    (
        "flexible-quorums",
        &[
            "promises from A, B and C",
            "A and B, 2 of 4, voted",
            "promise reaches Q: 2 of 3",
            "C restarts",
            "instead of “World”",
        ],
    ),
    (
        "accept-ignores-promise",
        &[
            "“World” is chosen: ",
            "A votes for “Hello” in ballot 1.P",
            "Two values are chosen!",
        ],
    ),
    (
        "why-promise",
        &[
            "A votes for “Hello” in ballot 1.P",
            "No vote was reported, so it is free to send Accept(1.Q, World)",
            "“World” is chosen: B and C",
            "B votes for “Hello” in ballot 1.P",
            "Two values are chosen!",
        ],
    ),
    (
        "own-value-always",
        &[
            "but it sends Accept(1.Q, World) (broken rule)",
            "Two values are chosen!",
        ],
    ),
    (
        "shared-ballots",
        &[
            "“Hello” is chosen: ",
            "B votes for “World” in ballot 1.P",
            "one-value-per-ballot",
            "Two values are chosen!",
        ],
    ),
    (
        "accept-keeps-promise",
        &[
            "B and C, 2 of 3, voted in ballot 1.Q",
            "B votes for “Hello” in ballot 1.P",
            "so it must send Accept(1.R, Hello)",
            "Two values are chosen!",
        ],
    ),
    (
        "amnesia",
        &[
            "A crashes and loses its promise for 1.P and its vote for “Hello” in ballot 1.P",
            "No vote was reported, so it is free to send Accept(1.Q, World)",
            "Two values are chosen!",
        ],
    ),
    (
        "quorums-that-do-not-meet",
        &[
            "“Hello” is chosen: A and B",
            "accept-is-safe",
            "and now “World”: C and D",
            "M learns “World”",
        ],
    ),
    (
        "learner-adds-ballots",
        &[
            "L learns “Hello”: A voted in 1.P, B in 2.P, which are different ballots",
            "learned-implies-chosen",
            "“World” is chosen: ",
            "But it had already learned “Hello”",
        ],
    ),
    (
        "stale-promise",
        &[
            "“World” is chosen: ",
            "a quorum for 2.P, although B promised 1.P (broken rule)",
            "Two values are chosen! “World” earlier, and now “Hello”:",
        ],
    ),
    (
        "forgetful-proposer",
        &[
            "P crashes",
            "P starts ballot 1.P to propose “World”",
            "No vote was reported, so it is free to send Accept(1.P, World)",
            "Two values are chosen!",
        ],
    ),
    (
        "counts-messages",
        &[
            "Promise(1.Q) from C to Q is duplicated",
            "although one was counted more than once (broken rule)",
            "Two values are chosen!",
        ],
    ),
    (
        "promise-as-vote-ballot",
        &[
            "“World” is chosen: ",
            "It reports a vote for “Hello” in ballot 1.R, which it cast in 1.P (broken rule)",
            "Two values are chosen!",
        ],
    ),
    (
        "most-votes",
        &[
            "C, D and E, 3 of 5, voted in ballot 1.Q",
            "accept-is-safe",
            "Two values are chosen! “World” earlier, and now “Hello”:",
        ],
    ),
    (
        "one-vote-learns",
        &[
            "L learns “Hello”: A voted in ballot 1.P",
            "learned-implies-chosen",
            "“World” is chosen: ",
        ],
    ),
    (
        "first-vote-only",
        &[
            "A does not vote in ballot 1.Q: it has voted for “Hello” in ballot 1.P",
            "so it must send Accept(2.P, World) instead of “Hello”",
            "C does not vote in ballot 3.P: it has voted for “World” in ballot 2.P",
        ],
    ),
    (
        "strict-accept",
        &[
            "C does not vote in ballot 1.P, which it has not promised",
            "A and B, 2 of 3, voted in ballot 2.P",
        ],
    ),
    (
        "keeps-highest-vote",
        &[
            "B and C, 2 of 3, voted in ballot 1.Q",
            "It keeps its vote for “World” in ballot 1.Q",
            "so it must send Accept(1.R, World) instead of “again”",
        ],
    ),
    (
        "answers-equal-prepare",
        &[
            "B answers the Prepare for 1.P, which it has already promised",
            "A and B, 2 of 3, voted in ballot 1.P",
        ],
    ),
    (
        "answers-any-prepare",
        &[
            "A answers the Prepare for 1.P, and keeps its promise for 1.Q",
            "A refuses to vote in ballot 1.P: it has promised 1.Q",
            "B and C, 2 of 3, voted in ballot 1.P",
        ],
    ),
    (
        "one-vote-per-ballot",
        &[
            "Q starts ballot 1.P",
            "“Hello” is chosen: ",
            "B does not vote in ballot 1.P: it has voted for “Hello” in ballot 1.P",
        ],
    ),
    (
        "so-29880949",
        &[
            "C votes for “b” in ballot 1.P2: it has no promise",
            "C refuses to vote in ballot 1.P1: it has promised 1.P2",
            "so it must send Accept(1.P3, b) instead of “c”",
        ],
    ),
    (
        "so-29880949-broken",
        &[
            "C votes for “b” in ballot 1.P2",
            "C votes for “a” in ballot 1.P1: it has no promise",
            "Two values are chosen! “b” earlier, and now “a”:",
        ],
    ),
    (
        "ps-five-acceptors",
        &[
            "A3 votes for “y” in ballot 1.Q",
            "A4 votes for “x” in ballot 1.R",
            "so it must send Accept(1.S, y) instead of “s”",
        ],
    ),
    (
        "mypaxos-18",
        &[
            "B and C, 2 of 3, voted in ballot 1.Q",
            "P ignores a promise for 1.P: it has moved on to 2.P",
            "so it must send Accept(3.P, b) instead of “a”",
        ],
    ),
    (
        "cs-104890",
        &[
            "A1 votes for “A” in ballot 1.P",
            "A4 votes for “A” in ballot 1.S",
            "A5 votes for “A” in ballot 1.T",
        ],
    ),
    (
        "cs-104890-adding",
        &[
            "L learns “A”: A1 voted in 1.P, A4 in 1.S, A5 in 1.T, which are different ballots",
            "“C” is chosen: ",
            "But it had already learned “A”",
        ],
    ),
    (
        "ongaro-chosen",
        &[
            "“X” is chosen: S1, S2 and S3, 3 of 5",
            "so it must send Accept(1.Q, X) instead of “Y”",
        ],
    ),
    (
        "ongaro-seen",
        &[
            "S3 votes for “X” in ballot 1.P",
            "so it must send Accept(1.Q, X) instead of “Y”",
            "“X” is chosen: S3, S4 and S5, 3 of 5",
        ],
    ),
    (
        "ongaro-unseen",
        &[
            "S1 votes for “X” in ballot 1.P",
            "No vote was reported, so it is free to send Accept(1.Q, Y)",
            "“Y” is chosen: ",
        ],
    ),
    (
        "mit-homework",
        &[
            "P crashes",
            "“foo” is chosen: A and C, 2 of 3",
            "so it must send Accept(1.Q, foo) instead of “bar”",
        ],
    ),
    (
        "mit-same-value",
        &[
            "A votes for “v10” in ballot 1.P",
            "B votes for “v11” in ballot 1.Q",
            "C votes for “v10” in ballot 1.R",
        ],
    ),
    (
        "scylla-6299-ab",
        &[
            "P crashes",
            "so it must send Accept(1.Q, V) instead of “nothing”",
            "“V” is chosen again",
        ],
    ),
    (
        "scylla-6299-bc",
        &[
            "P crashes",
            "“nothing” is chosen: B and C, 2 of 3",
            "so it must send Accept(1.R, nothing)",
        ],
    ),
    (
        "four-2-3",
        &[
            "A, B and C, 3 of 4, voted in ballot 1.P",
            "Q has promises from C and D",
            "so it must send Accept(1.Q, x) instead of “y”",
        ],
    ),
    (
        "four-2-2",
        &[
            "A and B, 2 of 4, voted in ballot 1.P",
            "Q has promises from C and D",
            "Two values are chosen!",
        ],
    ),
    (
        "four-3-2",
        &[
            "A and B, 2 of 4, voted in ballot 1.P",
            "Q has promises from B, C and D",
            "so it must send Accept(1.Q, x) instead of “y”",
        ],
    ),
    (
        "one-boss",
        &[
            "Boss crashes",
            "Suggest(Hello) from P to Boss is lost: the receiver is down",
            "Suggest(World) from Q to Boss is lost: the receiver is down",
            "Boss restarts",
            "“Hello” is chosen: Boss, 1 of 1, voted for it",
            "Boss does not vote for “World”: it has voted for “Hello” and votes only once",
        ],
    ),
    (
        "first-vote-wins",
        &[
            "B votes for “Tuesday”: the first value it received",
            "A votes for “Monday”: the first value it received",
            "C votes for “Friday”: the first value it received",
            "C does not vote for “Monday”: it has voted for “Friday” and votes only once",
        ],
    ),
];

//! Breaks each rule of single-decree Paxos by editing the JavaScript example, and tests that the check of that program
//! gives the same verdict as the model checker gives the built-in protocol with that rule broken.

use paxos_checker::checker::Limits;
use paxos_scenario::question::Query;
use paxos_sim::protocol::Mutation;
use serde_json::json;

use super::{check, edited};

const ADOPT: &str = "if (vote && (!highest || vote.n > highest.n)) highest = vote;";
const LEARN: &str = "if (votes.get(n).size > acceptors.length / 2) learn(value);";
/// The example keeps nothing across a crash. This list of edits and the next two each move one variable to `disk`. To
/// model a rule that loses some state in a crash, `program` applies the lists for the variables that are not lost.
const ROUND_ON_DISK: [(&str, &str); 3] = [
    ("let round = 0;", "disk.r ??= 0;"),
    ("round += 1", "disk.r += 1"),
    ("round *", "disk.r *"),
];
const PROMISE_ON_DISK: [(&str, &str); 3] = [
    ("let promised = 0;", "let promised = disk.promised ?? 0;"),
    (
        "promised = n;\n    send",
        "disk.promised = promised = n;\n    send",
    ),
    (
        "promised = n;\n    accepted",
        "disk.promised = promised = n;\n    accepted",
    ),
];
const VOTE_ON_DISK: [(&str, &str); 2] = [
    (
        "let accepted = null;",
        "let accepted = disk.accepted ?? null;",
    ),
    (
        "accepted = { n, value }",
        "accepted = disk.accepted = { n, value }",
    ),
];

/// Returns the edits that break a rule, and the number of crashes that the violation needs.
fn program(rule: &str) -> (Vec<(&'static str, &'static str)>, u32) {
    let edits: &[_] = match rule {
        "amnesia" => return (ROUND_ON_DISK.into(), 1),
        "amnesia-promise" => return ([&ROUND_ON_DISK[..], &VOTE_ON_DISK].concat(), 1),
        "amnesia-vote" => return ([ROUND_ON_DISK, PROMISE_ON_DISK].concat(), 1),
        "forgetful-proposer" => return ([&PROMISE_ON_DISK[..], &VOTE_ON_DISK].concat(), 1),
        "shared-ballots" => &[
            (" + proposers.indexOf(me)", ""),
            ("n > promised", "n >= promised"),
        ],
        "accept-ignores-promise" => &[(
            "if (n >= promised) {\n    promised = n;",
            "{\n    promised = Math.max(n, promised);",
        )],
        "accept-keeps-promise" => &[("    promised = n;\n    accepted", "    accepted")],
        "own-value-always" => &[("highest ? highest.value : myValue", "myValue")],
        "lowest-vote" => &[("vote.n > highest.n", "vote.n < highest.n")],
        "any-vote" => &[(ADOPT, "if (vote) highest = vote;")],
        "promise-hides-vote" => &[("n, accepted)", "n, null)")],
        "learner-adds-ballots" => &[
            ("votes.has(n)", "votes.has(value)"),
            ("votes.set(n", "votes.set(value"),
            ("votes.get(n)", "votes.get(value)"),
        ],
        "stale-promise" => &[("n !== ballot", "n > ballot")],
        "counts-messages" => &[("promises.add(sender)", "promises.add(promises.size)")],
        "promise-as-vote-ballot" => &[(
            "promised = n;\n    send(sender, \"Promise\", n, accepted)",
            "send(sender, \"Promise\", n, accepted && { n: promised, value: accepted.value });\n    promised = n",
        )],
        // With quorums of two, the reported votes either agree or tie, and the first one wins a tie. So keeping the
        // first vote is the same as keeping the most frequent.
        "most-votes" => &[(ADOPT, "highest ??= vote;")],
        "one-vote-learns" => &[(LEARN, "learn(value);")],
        "first-vote-only" => &[("n >= promised", "n >= promised && !accepted")],
        _ => panic!("{rule} has no program"),
    };
    (edits.into(), 0)
}

fn built_in_verdict(rule: &str, ballots: u32) -> &'static str {
    let mut query = Query::default();
    (query.broken, query.ballots) = (vec![rule.into()], Some(ballots));
    // A program's agreement is about learned values, and the built-in checker's is about chosen ones. This rule lets
    // two values be learned while only one is chosen, so check the built-in property that notices that.
    query.property = (rule == "one-vote-learns").then(|| "learned-implies-chosen".into());
    let mut check = query.start(None, Limits::default(), 1).unwrap();
    while !check.advance(100_000) {}
    check.report(0.0).unwrap().verdict
}

#[test]
#[ignore = "slow"]
fn a_broken_rule_gets_the_built_in_verdict() {
    for rule in Mutation::ALL
        .into_iter()
        .filter(|it| !it.is_variant())
        .map(Mutation::name)
    {
        let (edits, crashes) = program(rule);
        let report = check(
            &edited(&edits),
            &json!({"crashes": crashes, "property": "agreement"}),
        )
        .unwrap();
        // By default, the check of a program goes up to three proposals.
        assert_eq!(report.verdict, built_in_verdict(rule, 3), "{rule}");
    }
}

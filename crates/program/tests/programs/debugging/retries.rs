//! Tests what a diagnosis says about retries and exchanges that repeat.

use serde_json::json;

use super::{assert_mentions, case, edited, stalled};
use crate::{check, sample, test};

#[test]
fn a_repeating_exchange_is_shown_once_and_ends_at_its_handler() {
    let backoff = "nextIndex[sender] = Math.min(nextIndex[sender], index + 1);\n    return replicate(sender);";
    for (source, handler) in [
        (case("my-raft-typo"), "`receiveAppResp`"),
        (
            edited("raft", backoff, "return;"),
            "`receiveAppendEntriesReply`",
        ),
    ] {
        let report = stalled(&source);
        assert_mentions(
            report.diagnosis.as_deref(),
            &["This kind of exchange repeats", handler],
        );
        let scenario: serde_json::Value = serde_json::from_str(&report.scenario.unwrap()).unwrap();
        let script = scenario["script"].as_array().unwrap();
        assert!(script.len() <= 80, "{handler}: {}", script.len());
        let kind = script[script.len() - 1]["message"]["kind"]
            .as_str()
            .unwrap();
        assert_eq!(format!("`receive{kind}`"), handler);
    }
}

#[test]
fn retries_are_blamed_on_the_phase_that_fails() {
    let source = sample("await-paxos.js").replace("n < disk.promised", "n <= disk.promised");
    assert_mentions(
        stalled(&source).diagnosis.as_deref(),
        &[
            "AcceptResult({ok: false})",
            "from `receiveAccept` (line 40). It returns at line 41.",
        ],
    );
}

#[test]
fn a_rare_reply_is_not_blamed_for_the_usual_one() {
    let source = sample("retry-on-refusal.js").replace("k >= np", "k > np");
    assert_mentions(
        stalled(&source).diagnosis.as_deref(),
        &["P sends Accept(10, ", "sends Reject(10, 10)"],
    );
}

#[test]
fn a_retry_that_returns_at_once_is_named() {
    let source = sample("retry-on-refusal.js").replace("{ na = k;", "{ np = na = k;");
    let bounds = json!({"steps": 12_000, "property": "progress", "proposals": 1});
    assert_mentions(
        test(&source, &bounds).unwrap().diagnosis.as_deref(),
        &[
            "`propose` (line 7) runs",
            "but sends and decides nothing. It returns at line 8.",
        ],
    );
}

#[test]
fn a_change_that_only_the_first_delivery_makes_is_not_said_to_repeat() {
    let source = "const voters = new Set();
        const propose = value => send(acceptors, 'Ask', value);
        const receiveAsk = value => send(learners, 'Vote', value);
        const receiveVote = value => { if (voters.add(sender).size === 3) learn(value); };";
    let bounds = json!({"property": "progress", "proposers": 1});
    let diagnosis = check(source, &bounds).unwrap().diagnosis.unwrap();
    assert!(
        diagnosis.contains("exchange repeats") && !diagnosis.contains("changes"),
        "{diagnosis}"
    );
}

#[test]
fn elections_that_keep_failing_are_a_repeating_exchange() {
    let source = sample("../styles/poll-fixed.js").replace(">= log.length - 1", ">= log.length");
    assert_mentions(
        stalled(&source).diagnosis.as_deref(),
        &["This kind of exchange repeats", "granted: false"],
    );
}

#[test]
fn a_result_is_traced_to_the_called_handler_even_if_that_awaits() {
    let source = "let tries = 0;
        async function propose(value) {
          while (!await call(acceptors[0], 'Ask')) tries++;
          learn(value);
        }
        async function receiveAsk() { return await call(acceptors[1], 'Check'); }
        function receiveCheck() { return false; }";
    assert_mentions(
        stalled(source).diagnosis.as_deref(),
        &["That result comes from `receiveAsk` (line 6). The caller changes `tries` (line 3)."],
    );
}

#[test]
fn an_exchange_that_repeats_without_timers_is_a_stall() {
    for (source, parts) in [
        (
            sample("nack-retry.js").replace("m.n < minN) return send", "m.n > minN) return send"),
            ["The run ends with messages in flight", "returns at line 27"],
        ),
        (
            edited(
                "raft",
                "term < disk.currentTerm",
                "term <= disk.currentTerm",
            ),
            ["has no reply", "returns at line 96"],
        ),
    ] {
        let report = stalled(&source);
        assert_mentions(report.cause.as_deref(), &parts);
        assert_mentions(
            report.diagnosis.as_deref(),
            &["This kind of exchange repeats"],
        );
    }
}

#[test]
fn a_long_exchange_that_ends_is_not_a_stall() {
    let counting = "const propose = value => send(acceptors[0], 'Count', 1000, value);
        const receiveCount = (n, value) => n ? send(sender, 'Count', n - 1, value) : send(learners, 'Done', value);";
    let polling = "let isOpen = false; setTimeout(() => { isOpen = true; }, 5000);
        const propose = value => send(acceptors[0], 'Poll', value);
        const receivePoll = value => isOpen ? send(learners, 'Done', value) : send(sender, 'Poll', value);";
    // At the end of this chain, 3,500 messages are sent, and most of them are delayed.
    let fanning_out = "const propose = value => send(acceptors[0], 'Count', 20, 0, value);
        function receiveCount(n, depth, value) {
          if (n) send(sender, 'Count', n - 1, 0, value);
          else if (depth < 2) for (let i = 0; i < (depth ? 250 : 14); i++) send(sender, 'Count', 0, depth + 1, value);
          else if (++arrived === 1000) send(learners, 'Done', value);
        }
        let arrived = 0;";
    // The timer uses up most of the run's steps before the chain can end.
    let busy = format!(
        "{counting} setInterval(() => {{ for (let i = 0; i < 7; i++) send(me, 'Beat'); }}, 30); const receiveBeat = () => {{}};"
    );
    for source in [counting, polling, fanning_out, &busy] {
        let source = format!("{source} const receiveDone = value => learn(value);");
        let report = test(&source, &json!({"steps": 3_000, "property": "termination"})).unwrap();
        assert_eq!(report.verdict, "passed", "{source}");
    }
}

/// An `Accept` that overtakes its `Prepare` is still accepted, but that is rare.
#[test]
fn a_message_that_few_retries_lead_to_is_not_the_diagnosis() {
    let source = edited("paxos", "if (n >= promised) {", "if (n > promised) {");
    for seed in 1..=3 {
        let options = json!({"steps": 3_000, "property": "progress", "seed": seed});
        let diagnosis = test(&source, &options).unwrap().diagnosis;
        assert_mentions(diagnosis.as_deref(), &["At the receiver, `receiveAccept` "]);
    }
}

#[test]
fn the_cause_names_every_process_that_crashes() {
    let source = "let vote = null;
        const propose = value => send(acceptors[0], 'Ask', value);
        const receiveAsk = value => send(learners, 'Vote', vote ??= value);
        const receiveVote = value => learn(value);";
    let report = check(source, &json!({"property": "progress"})).unwrap();
    assert_mentions(report.cause.as_deref(), &["Q and A crash and stay down"]);
}

/// The only random run of this budget ends long before the failure.
#[test]
fn a_failure_in_the_run_without_faults_is_reported() {
    for (failure, property) in [
        ("if (Date.now() > 15000) null.x", "exception"),
        ("assert(Date.now() <= 15000)", "assertion"),
    ] {
        let source = format!(
            "function request(command) {{ {failure}; if (command.id < 0) reply(command, 1); }}"
        );
        let report = test(&source, &json!({"steps": 1})).unwrap();
        assert_eq!((report.verdict, report.property), ("violated", property));
    }
}

#[test]
fn a_patience_of_less_than_a_second_is_not_rounded() {
    let source = "function request(command) { if (command.id < 0) reply(command, 1); }";
    let report = test(source, &json!({"steps": 100, "patience": 60})).unwrap();
    assert_mentions(report.cause.as_deref(), &["after 60 virtual milliseconds"]);
}

#[test]
fn retries_that_are_ignored_after_the_first_name_their_return() {
    let source = "let isBusy = false;
        function request(command) {
          if (isBusy) return;
          isBusy = true;
          send(servers, 'Ask', command);
        }
        function receiveAsk(command) { if (command.id < 0) reply(command, 1); }";
    let report = test(source, &json!({"steps": 100})).unwrap();
    assert_mentions(
        report.diagnosis.as_deref(),
        &["no retry makes `request` send anything", "at line 3"],
    );
    let gaps = report.about.gaps.join(" ");
    assert_mentions(Some(&gaps), &["because no client was answered."]);
}

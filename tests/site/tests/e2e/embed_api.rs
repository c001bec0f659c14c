//! Tests the scripting API of the `<paxos-playground>` element: its states, events and commands must match those of the
//! JavaScript module `paxos_playground.js`. A "blog" here is any third-party page that hosts the element.

use serde_json::{Value, json};
use site_tests::{Blog, Page, browser_test, repository};

use crate::embed_element::{
    HELLO, RECORD_EVENTS, call, open_blog, recorded_events, wait_for_event,
};

/// Runs a scenario up to `time` in both the element and the module. Returns the element's state, the module's state,
/// the element's events and the module's events.
async fn run_in_both(page: &Page, id: &str, time: u32) -> [Value; 4] {
    let path = repository().join(format!("crates/scenario/src/scenario/library/{id}.json"));
    let scenario = std::fs::read_to_string(path).expect("the scenario file exists");
    let body = format!(
        "const scenario = {scenario};
        const {{ Cluster }} = await import('/own/paxos_playground.js');
        const element = document.querySelector('paxos-playground');
        await element.load(scenario);
        const told = [];
        const hear = ({{ detail }}) => told.push(detail);
        element.addEventListener('paxos:event', hear);
        const state = await element.seek({time});
        element.removeEventListener('paxos:event', hear);
        const cluster = new Cluster(scenario);
        cluster.runUntil({time});
        return [state, cluster.state(), told, cluster.events()]"
    );
    page.eval_async(&body).await
}

/// Asserts that `one` has every field of `other`, recursively and with equal values. `place` is the path so far, for
/// error messages.
fn assert_superset(one: &Value, other: &Value, place: &str) {
    match (one, other) {
        (Value::Object(one), Value::Object(other)) => {
            for (name, value) in other {
                let found = one.get(name);
                let found = found.unwrap_or_else(|| panic!("{place}.{name} is missing"));
                assert_superset(found, value, &format!("{place}.{name}"));
            }
        }
        (Value::Array(one), Value::Array(other)) => {
            assert_eq!(one.len(), other.len(), "{place}");
            for (index, (one, other)) in one.iter().zip(other).enumerate() {
                assert_superset(one, other, &format!("{place}[{index}]"));
            }
        }
        // The same number may be an integer on one side and a float on the other.
        (Value::Number(one), Value::Number(other)) => {
            assert_eq!(one.as_f64(), other.as_f64(), "{place}");
        }
        _ => assert_eq!(one, other, "{place}"),
    }
}

#[test]
fn element_reports_the_same_states_and_events_as_the_module() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        // Any call waits until the element is ready.
        call(&page, "state()").await;
        for (id, time) in [
            ("hello", 120),
            ("late-proposer", 400),
            ("amnesia", 2_000),
            ("minority-partition", 700),
            ("rough-network", 333),
            ("learner-adds-ballots", 5_000),
        ] {
            let [state, mut cluster, element_events, events] = run_in_both(&page, id, time).await;
            // The element's time stops at the last event of a run, while the module's goes on, so ignore the time of a
            // finished run.
            if cluster["nextDue"].is_null() {
                cluster["time"] = state["time"].clone();
            }
            assert_superset(&state, &cluster, id);
            assert!(events.as_array().is_some_and(|all| all.len() > 5), "{id}");
            assert_superset(&element_events, &events, id);
        }
    });
}

#[test]
fn legacy_field_names_still_work() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        let state = call(&page, "seek(1000)").await;
        let process = |id: &str| {
            let all = state["processes"].as_array().expect("a list");
            let found = all.iter().find(|process| process["id"] == id);
            found.expect("the process exists").clone()
        };
        assert_eq!(
            (&state["learned"], &state["violation"], &state["over"]),
            (&json!("Hello"), &Value::Null, &json!(true))
        );
        let a = process("A");
        assert_eq!(
            (&a["promised"], &a["voted"], &a["learned"]),
            (&json!("1.P"), &json!("Hello"), &Value::Null)
        );
        assert_eq!(process("L")["learned"], "Hello");
        let chosen = wait_for_event(&page, "chosen").await;
        assert_eq!(chosen["time"], chosen["at"]);
        assert_eq!(
            (&chosen["event"], &chosen["by"]),
            (&json!("chosen"), &json!(["A", "C"]))
        );
        let first = wait_for_event(&page, "event").await;
        assert_eq!(
            (&first["time"], &first["kind"], &first["process"]),
            (&json!(0), &json!("proposer"), &json!("P"))
        );
        assert_eq!(first["event"], "ballot-started");
    });
}

#[test]
fn commands_apply_at_the_current_time() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        let up = |state: &Value, index: usize| state["processes"][index]["up"].clone();
        call(&page, "seek(100)").await;
        let crashed = call(&page, "do({ do: 'crash', process: 'B' })").await;
        assert_eq!(
            (up(&crashed, 2), &crashed["time"], &crashed["playing"]),
            (json!(false), &json!(100), &json!(false)),
            "the command leaves playback paused"
        );
        let dropped = call(
            &page,
            "do({ do: 'drop', message: { kind: 'accept', from: 'P', to: 'A' } })",
        )
        .await;
        assert!(dropped["time"] == 100, "{dropped}");
        let end = call(&page, "seek(5000)").await;
        assert_eq!(end["chosen"], Value::Null, "only C has voted: {end}");
        let proposed = call(&page, "do({ do: 'propose', process: 'P', value: 'World' })").await;
        assert_eq!(proposed["playing"], false, "{proposed}");
        call(&page, "do({ do: 'restart', process: 'B' })").await;
        assert_eq!(call(&page, "seek(9000)").await["over"], true);

        // A command that would change nothing produces an event that says why.
        call(&page, "do({ do: 'restart', process: 'B' })").await;
        let refused: Vec<Value> = recorded_events(&page, "event").await;
        let last = refused.last().expect("something happened");
        assert_eq!(
            (&last["event"], &last["command"], &last["process"]),
            (&json!("refused"), &json!("restart"), &json!("B"))
        );
    });
}

#[test]
fn invalid_command_is_an_error_that_names_the_field() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        let before = call(&page, "state()").await;
        for (bad, words) in [
            ("do({ do: 'explode' })", "explode"),
            ("do({ do: 'crash', process: 'Z' })", "crash.process"),
            ("do({ do: 'propose', process: 'P' })", "propose.value"),
            (
                "do({ do: 'propose', process: 'P', value: 7 })",
                "propose.value",
            ),
            ("do({ do: 'crash', process: 'A', at: 5 })", "crash.at"),
            (
                "do({ do: 'drop', message: { kind: 'hello', from: 'P', to: 'A' } })",
                "drop.message.kind",
            ),
            ("do({ process: 'A' })", "do:"),
            ("do('crash')", "do:"),
            ("do(null)", "do:"),
            ("do({ do: 'crash', process: 1n })", "do:"),
        ] {
            let answer = call(&page, bad).await;
            let text = answer.as_str().unwrap_or_default();
            // "rror" matches both "Error" and "error".
            assert!(
                text.contains("rror") && text.contains(words),
                "{bad}: {answer}"
            );
        }
        assert_eq!(
            call(&page, "state()").await,
            before,
            "failed calls change nothing"
        );
    });
}

#[test]
fn commands_work_in_an_embed_without_controls() {
    browser_test(async |page| {
        let tag = "<paxos-playground scenario=hello controls=none></paxos-playground>";
        let _blog = open_blog(&page, tag).await;
        let state = call(&page, "do({ do: 'crash', process: 'A' })").await;
        assert_eq!(state["processes"][1]["up"], false);
    });
}

#[test]
fn bundled_script_finds_the_playground_with_the_base_attribute() {
    browser_test(async |page| {
        let inside = "<paxos-playground scenario=duel></paxos-playground>
            <script type=module>
                const text = await (await fetch('/own/embed.js')).text();
                const bundle = URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
                await import(bundle);
            </script>";
        let html = format!(
            "<!doctype html><html lang=en><title>Bundled</title>{}<main>{inside}</main></html>",
            RECORD_EVENTS
        );
        let blog = Blog::serve(html, None).await;
        page.visit(&blog.url()).await;
        let error = wait_for_event(&page, "error").await["message"].to_string();
        assert!(error.contains("base"), "{error}");
        let set =
            "document.querySelector('paxos-playground').setAttribute('base', '/own'); return null";
        page.eval::<()>(set).await;
        let ready = wait_for_event(&page, "ready").await;
        assert_eq!(ready["scenario"]["id"], "duel");
    });
}

//! Tests very large scenarios that are within the file format's limits: the page either shows them or rejects them, and
//! stays responsive.

use serde_json::{Value, json};
use site_tests::{Page, browser_test, key};

/// Returns a scenario with this script and this many processes, each of which has every role.
fn large_scenario(processes: usize, script: Vec<Value>) -> Value {
    let process = |number| {
        let roles = ["proposer", "acceptor", "learner"];
        json!({"id": format!("p{number}"), "roles": roles})
    };
    let processes: Vec<Value> = (0..processes).map(process).collect();
    json!({"version": 1, "processes": processes, "script": script})
}

/// Returns a saved session, in the version 1 format, for `scenario`. Each branch has run for `steps` steps, one per
/// millisecond.
fn session(scenario: &Value, branches: usize, steps: usize) -> String {
    let branch = |id| {
        // The branch's fork, end and cursor, each as a number of steps and a time.
        let end = [0, 0, steps, steps, steps, steps];
        match id {
            0 => json!({"id": id, "places": end}),
            _ => json!({"id": id, "parent": 0, "places": end}),
        }
    };
    let branches: Vec<Value> = (0..branches).map(branch).collect();
    let (scenario, cursor) = (scenario.to_string(), [steps, steps]);
    let run = json!({"scenario": scenario, "branches": branches, "shown": 0, "cursor": cursor});
    json!({"version": 1, "current": 0, "runs": [run]}).to_string()
}

async fn store_session(page: &Page, session: &str) {
    let script = "localStorage.setItem('paxos-session', arguments[0]); return null";
    page.eval_with::<()>(script, vec![session.into()]).await;
}

#[test]
fn saved_session_over_the_replay_limit_is_backed_up_once() {
    browser_test(async |page| {
        page.open("").await;
        let groups = [json!([["p0", "p1"]]), json!([["p1", "p2"]])];
        let part = |at: usize| json!({"at": at, "do": "partition", "groups": groups[at % 2]});
        let scenario = large_scenario(1_000, (1..=9_000).map(part).collect());
        let heavy = session(&scenario, 7, 9_000);
        store_session(&page, &heavy).await;
        page.open("").await;
        let shown_text = page.notices().await.join(" ");
        assert!(
            shown_text.contains("branches[3] exceeds the replay limit of 2000000 events"),
            "{shown_text}"
        );
        let aside = "return localStorage.getItem('paxos-session-broken')";
        assert_eq!(page.eval::<String>(aside).await, heavy, "nothing is lost");
        page.open("").await;
        let shown_text = page.notices().await.join(" ");
        assert!(
            !shown_text.contains("cannot be read"),
            "the error is not repeated: {shown_text}"
        );
    });
}

#[test]
fn large_cluster_draws_only_the_links_of_the_selected_process() {
    browser_test(async |page| {
        page.open("").await;
        let cut = json!({"at": 0, "do": "cut", "from": "p0", "to": "p1"});
        store_session(&page, &session(&large_scenario(1_000, vec![cut]), 1, 0)).await;
        page.open("").await;
        let count = "return document.querySelectorAll('[data-process]').length";
        page.wait_until("all processes are drawn", async |page| {
            page.eval::<usize>(count).await == 1_000
        })
        .await;
        let drawn = async |page: &Page| {
            let lines = "return [...document.querySelectorAll('.links path')].map(path => \
                (path.getAttribute('d').match(/M/g) ?? []).length).reduce((a, b) => a + b, 0)";
            page.eval::<usize>(lines).await
        };
        assert_eq!(drawn(&page).await, 0);
        let says = "return document.querySelector('svg.stage').textContent";
        let says = page.eval::<String>(says).await;
        assert!(says.contains("Too many links to draw"), "{says}");
        let focus = "document.querySelector('[data-process=\"p7\"]').focus(); return null";
        page.eval::<()>(focus).await;
        page.press_key(key::ENTER).await;
        page.wait_until("the selected process's links are drawn", async |page| {
            drawn(page).await == 999
        })
        .await;
    });
}

#[test]
fn large_broadcast_uses_few_dom_nodes_and_stays_clickable() {
    browser_test(async |page| {
        page.open("").await;
        let propose = json!({"at": 0, "do": "propose", "process": "p0", "value": "x"});
        let mut scenario = large_scenario(80, vec![propose]);
        scenario["network"] = json!({"delay": [5000, 5000]});
        scenario["until"] = json!(100_000);
        store_session(&page, &session(&scenario, 1, 0)).await;
        page.open("").await;
        page.click_button("Play").await;
        // With many messages in flight, their markers are parts of a few shared paths instead of one element each.
        let markers = "return [...document.querySelectorAll('.swarm path[d]')]
            .flatMap(path => path.getAttribute('d').match(/M/g) ?? []).length";
        let nodes = "return document.querySelectorAll('[data-flight]').length";
        page.wait_until("the broadcast is under way", async |page| {
            page.eval::<usize>(markers).await > 70
        })
        .await;
        assert!(page.eval::<usize>(nodes).await < 10);
        // One script aims and clicks, so the marker cannot move in between.
        let click = "const path = document.querySelector('.swarm path[d^=M]');
            const [, x, y] = /M(-?\\d+) (-?\\d+)/.exec(path.getAttribute('d')).map(Number);
            const stage = path.ownerSVGElement.getBoundingClientRect();
            path.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, clientX: stage.x + x, clientY: stage.y + y }));
            return null";
        page.eval::<()>(click).await;
        page.button("Drop").await;
        // Once a message is selected, each message has an element of its own.
        assert_eq!(page.eval::<usize>(markers).await, 0);
        assert!(page.eval::<usize>(nodes).await > 70);
    });
}

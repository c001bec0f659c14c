//! Tests the model checker's panel, and `check()` in the JavaScript module.

use std::time::Duration;

use site_tests::{Page, browser_test};

use crate::live_cluster::wait_for_js;

async fn open_check(page: &Page, query: &str) {
    page.open(query).await;
    page.show_tab("Check").await;
}

/// Returns the panel's `data-check` status and its text with the details unfolded.
async fn check_status(page: &Page) -> (String, String) {
    let script = "const panel = document.querySelector('[data-check]');
        panel?.querySelector('details:has(.figures)')?.setAttribute('open', '');
        return panel ? [panel.dataset.check, panel.innerText] : ['closed', '']";
    page.eval(script).await
}

/// Waits until the check has this status, and returns the panel's text.
pub async fn wait_for_check(page: &Page, status: &str) -> String {
    page.wait_until(&format!("the check ends as {status}"), async |page| {
        check_status(page).await.0 == status
    })
    .await;
    check_status(page).await.1
}

#[test]
fn a_safe_cluster_is_found_safe_with_every_state_counted() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        page.click_button("Check every schedule").await;
        assert_eq!(page.focused_name().await, "Check every schedule");
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "holds").await;
        assert!(
            panel_text.contains("Safe: 393 states, every schedule of up to 2 ballots (Paxos, 3 acceptors, 2 values)."),
            "{panel_text}"
        );
        assert!(panel_text.contains("depth\n17"), "{panel_text}");
        for says in [
            "ballot 1: P proposes “Hello”",
            "ballot 2: Q proposes “World”",
            "not checked: the 7 other invariants",
            "symmetry: acceptors; states that differ only in names are merged",
        ] {
            assert!(panel_text.contains(says), "{says}: {panel_text}");
        }
        assert!(!page.has_button("Play it").await);
        page.select_option("Symmetry", 1).await;
        page.click_button("Check").await;
        page.wait_until("every state is counted", async |page| {
            let (status, panel_text) = check_status(page).await;
            status == "holds" && panel_text.contains("Safe: 1,777 states")
        })
        .await;
    });
}

#[test]
fn first_vote_protocol_is_safe_but_can_get_stuck() {
    browser_test(async |page| {
        open_check(&page, "?scenario=first-vote-wins").await;
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "holds").await;
        for says in [
            "Safe: 63 states, every schedule of 3 proposals (first-vote, 3 acceptors).",
            "It can get stuck: after 6 steps nothing is chosen",
            "P proposes “Monday”",
        ] {
            assert!(panel_text.contains(says), "{says}: {panel_text}");
        }
        assert!(
            !panel_text.contains("ballot"),
            "the protocol has no ballots: {panel_text}"
        );
    });
}

/// Breaks these rules in the default cluster, which proposes one value, and starts a check.
async fn break_rules(page: &Page, mutations: &[&str]) {
    page.show_tab("Rules").await;
    for mutation in mutations {
        let script = "const box = document.querySelector(`[data-rule=${arguments[0]}] input`);
            box?.click(); return box !== null;";
        page.wait_until(&format!("{mutation} is broken"), async |page| {
            page.eval_with::<bool>(script, vec![(*mutation).into()])
                .await
        })
        .await;
    }
    page.show_tab("Check").await;
    page.click_button("Check").await;
}

#[test]
fn default_cluster_with_a_broken_rule_violates_agreement() {
    for (mutation, steps) in [("own-value-always", 12), ("amnesia", 13)] {
        browser_test(async move |page| {
            page.open("?speed=50").await;
            break_rules(&page, &[mutation]).await;
            let panel_text = wait_for_check(&page, "violated").await;
            assert!(
                panel_text.contains(&format!("A run of {steps} steps violates agreement.")),
                "{panel_text}"
            );
            let added =
                "added: Q, which proposes “World”, since agreement on a single value is trivial";
            assert!(panel_text.contains(added), "{panel_text}");
        });
    }
}

/// A check is vacuous if it passes but could not have failed.
#[test]
fn vacuous_pass_is_shown_as_inconclusive() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        break_rules(&page, &["learner-adds-ballots"]).await;
        let panel_text = wait_for_check(&page, "vacuous").await;
        let says = "Inconclusive: learner-adds-ballots cannot violate agreement, but it can violate learned-implies-chosen.";
        assert!(
            panel_text.contains(says) && !panel_text.contains("Safe"),
            "{panel_text}"
        );
        let script =
            "return [...document.querySelectorAll('[data-check] .verdict')].map(v => v.className)";
        assert_eq!(page.eval::<Vec<String>>(script).await, ["verdict"]);
        page.select_option("Property", 1).await;
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "violated").await;
        assert!(
            panel_text.contains("learned-implies-chosen"),
            "{panel_text}"
        );
    });
}

#[test]
fn check_with_one_ballot_is_inconclusive() {
    browser_test(async |page| {
        open_check(&page, "?scenario=duel").await;
        page.select_option("Ballots", 1).await;
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "vacuous").await;
        assert!(
            panel_text.contains("Inconclusive: there is only one ballot"),
            "{panel_text}"
        );
    });
}

#[test]
fn default_property_is_the_one_that_the_scenario_expects_to_fail() {
    browser_test(async |page| {
        open_check(&page, "?scenario=learner-adds-ballots").await;
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "violated").await;
        assert!(
            panel_text.contains("A run of 10 steps violates learned-implies-chosen."),
            "{panel_text}"
        );
        let why = "property: learned-implies-chosen, which the scenario expects to fail";
        assert!(panel_text.contains(why), "{panel_text}");
    });
}

#[test]
fn the_verdict_is_still_there_after_its_counterexample() {
    browser_test(async |page| {
        open_check(&page, "?scenario=quorums-that-do-not-meet").await;
        page.click_button("Check").await;
        wait_for_check(&page, "violated").await;
        page.click_button("Play it").await;
        page.click_button("Skip to the end").await;
        wait_for_js(
            &page,
            "the last note is shown",
            "document.querySelector('.story').innerText.includes('Two values are chosen')",
        )
        .await;
        page.click_button("Go to the cause").await;
        page.click_button("Skip to the end").await;
        page.click_button("Back to your cluster").await;
        page.button("Play it").await;
        assert!(
            check_status(&page)
                .await
                .1
                .contains("A run of 12 steps violates")
        );
    });
}

#[test]
fn a_reloaded_counterexample_still_leads_back_to_the_checked_run() {
    browser_test(async |page| {
        open_check(&page, "?scenario=quorums-that-do-not-meet").await;
        page.click_button("Check").await;
        wait_for_check(&page, "violated").await;
        page.click_button("Play it").await;
        page.button("Skip to the end").await;
        page.reload().await;
        page.click_button("Back to your cluster").await;
        let is_shown =
            "document.querySelector('.opens-scenarios')?.innerText.includes('do not intersect')";
        wait_for_js(&page, "the checked run is shown", is_shown).await;
    });
}

#[test]
fn counterexample_plays_as_an_ordinary_run() {
    browser_test(async |page| {
        open_check(&page, "?scenario=quorums-that-do-not-meet&speed=50").await;
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "violated").await;
        assert!(
            panel_text.contains("A run of 12 steps violates agreement."),
            "{panel_text}"
        );
        page.click_button("All 12 steps").await;
        let steps: usize = page
            .eval("return document.querySelectorAll('[data-check] ol li').length")
            .await;
        assert_eq!(steps, 12);

        page.click_button("Play it").await;
        page.click_button("Open in sandbox").await;
        page.wait_until("two values are chosen", async |page| {
            page.has_event("Two values are chosen!").await
        })
        .await;
        assert_eq!(page.run_count().await, 2, "the user's run is retained");
        page.wait_until("playback has stopped", async |page| {
            !page.state().await.playing
        })
        .await;
        let all = page.events().await.len();
        page.click_button("Step back").await;
        page.wait_until("the last event is undone", async |page| {
            page.events().await.len() < all
        })
        .await;
    });
}

#[test]
fn counterexample_has_notes_and_counts_as_the_checked_cluster() {
    browser_test(async |page| {
        open_check(&page, "?scenario=quorums-that-do-not-meet&speed=50").await;
        page.click_button("Check").await;
        wait_for_check(&page, "violated").await;
        let other = "This result is for a different cluster";
        page.click_button("Play it").await;
        page.wait_until("only the caption is shown", async |page| {
            page.eval("return !document.querySelector('.checker').checkVisibility()")
                .await
        })
        .await;
        page.click_button("Open in sandbox").await;
        page.wait_until("playback has stopped", async |page| {
            page.has_event("Two values are chosen!").await && !page.state().await.playing
        })
        .await;
        assert!(
            !check_status(&page).await.1.contains(other),
            "the counterexample counts as the checked cluster"
        );
        let note = "return document.querySelector('.story .now').innerText";
        let text: String = page.eval(note).await;
        assert!(text.starts_with("Two values are chosen"), "{text}");
        assert!(
            text.contains("A and B voted for") && text.contains("C and D voted for"),
            "{text}"
        );
        page.press_key(site_tests::key::HOME).await;
        page.wait_until("the first note is shown", async |page| {
            let text: String = page.eval(note).await;
            text.contains("In 12 steps, two values are chosen. No schedule does it in fewer.")
        })
        .await;
        // The key "a" adds an acceptor.
        page.press_key("a").await;
        page.wait_until("the result is marked as outdated", async |page| {
            check_status(page).await.1.contains(other)
        })
        .await;
    });
}

#[test]
fn unsupported_cluster_is_reported_without_option_names() {
    browser_test(async |page| {
        page.open("").await;
        let acceptors = (0..70).map(|n| format!(r#", {{"id": "A{n}", "roles": ["acceptor"]}}"#));
        let acceptors: String = acceptors.collect();
        let text = format!(
            r#"{{"version": 1, "title": "Many", "processes": [{{"id": "P", "roles": ["proposer"]}}{acceptors}]}}"#
        );
        crate::library::drop_file(&page, "many.json", &text).await;
        page.wait_until("the file is open", async |page| {
            page.title().await.starts_with("Many")
        })
        .await;
        page.show_tab("Check").await;
        page.click_button("Check").await;
        wait_for_check(&page, "failed").await;
        let shown_text = page.alerts().await.join(" ");
        assert!(
            shown_text.contains("This cluster: 70 acceptors, but the model checker supports 1 to "),
            "{shown_text}"
        );
        assert!(!shown_text.contains("options."), "{shown_text}");
    });
}

#[test]
fn bug_that_needs_three_ballots_is_explained_and_found() {
    browser_test(async |page| {
        open_check(&page, "?scenario=accept-keeps-promise").await;
        page.select_option("Ballots", 2).await;
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "vacuous").await;
        assert!(
            panel_text.contains("needs 3 ballots to cause a violation"),
            "{panel_text}"
        );
        page.click_button("Check 3 ballots").await;
        let panel_text = wait_for_check(&page, "violated").await;
        assert!(
            panel_text.contains("A run of 17 steps violates"),
            "{panel_text}"
        );
    });
}

#[test]
fn checking_all_invariants_finds_one_that_is_violated() {
    browser_test(async |page| {
        open_check(&page, "?scenario=accept-keeps-promise").await;
        page.select_option("Ballots", 1).await;
        page.select_option("Property", 1).await;
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "violated").await;
        assert!(panel_text.contains("promise-at-least-vote"), "{panel_text}");
    });
}

#[test]
fn long_check_shows_progress_and_can_be_stopped() {
    browser_test(async |page| {
        open_check(&page, "?scenario=hello").await;
        page.select_option("Ballots", 5).await;
        page.select_option("Symmetry", 1).await;
        page.click_button("Check").await;
        page.wait_until("the check has found thousands of states", async |page| {
            let (status, panel_text) = check_status(page).await;
            // Look for a count with a thousands separator.
            let is_number = |part: &str| part.starts_with(|c: char| c.is_ascii_digit());
            status == "running" && panel_text.split(',').skip(1).any(is_number)
        })
        .await;
        page.click_button("Stop").await;
        let panel_text = wait_for_check(&page, "incomplete").await;
        assert!(
            panel_text.contains("Stopped: no violation in the"),
            "{panel_text}"
        );
        let quiet = page.with_timeout(Duration::from_secs(5));
        quiet
            .assert_stable("the panel", Duration::from_millis(400), async |page| {
                check_status(page).await
            })
            .await;
    });
}

#[test]
fn result_is_marked_outdated_if_the_cluster_changed_during_the_check() {
    browser_test(async |page| {
        open_check(&page, "?scenario=hello").await;
        page.select_option("Ballots", 5).await;
        page.select_option("Symmetry", 1).await;
        page.click_button("Check").await;
        page.wait_until("the check is running", async |page| {
            check_status(page).await.0 == "running"
        })
        .await;
        page.click_button("Add acceptor").await;
        page.wait_until("there are four acceptors", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
        page.click_button("Stop").await;
        let panel_text = wait_for_check(&page, "incomplete").await;
        assert!(
            panel_text.contains("a different cluster from the one on the stage"),
            "{panel_text}"
        );
    });
}

#[test]
fn panel_checks_an_edited_cluster_and_returns_the_focus() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.click_button("Add proposer").await;
        page.show_tab("Check").await;
        page.click_button("Check").await;
        let panel_text = wait_for_check(&page, "holds").await;
        assert!(panel_text.contains("up to 2 ballots"), "{panel_text}");
        page.click_button("Close the panel").await;
        page.wait_until("the panel is closed", async |page| {
            !page.has_button("Check").await
        })
        .await;
        assert_eq!(page.focused_name().await, "Check every schedule");
    });
}

/// A script that imports the module, runs several checks and stores their results in `window.checked`.
const RUN_CHECKS: &str = r#"
    window.checked = null;
    (async () => {
        const { check } = await import(new URL("paxos_playground.js", document.baseURI));
        const out = {};
        out.sizes = [];
        for (const ballots of [1, 2, 3, 4]) {
            const { verdict, distinct, depth } = await check(null, { ballots });
            out.sizes.push([verdict, distinct, depth]);
        }
        let told = 0;
        await check(null, { ballots: 5, maxStates: 3000000 }, progress => { told += progress.distinct > 0; });
        out.told = told > 0;
        const scenario = { version: 1, processes: [
            { id: "P", roles: ["proposer"] }, { id: "Q", roles: ["proposer"] },
            { id: "A", roles: ["acceptor"] }, { id: "B", roles: ["acceptor"] }, { id: "C", roles: ["acceptor"] } ] };
        const bad = await check(scenario, { break: ["amnesia"] });
        out.bad = [bad.verdict, bad.steps, bad.trace.length, bad.counterexample.version];
        const five = { version: 1,
            processes: [1, 2, 3, 4, 5].map(n => ({ id: `n${n}`, roles: ["proposer", "acceptor", "learner"] })),
            script: ["a", "b", "c"].map((value, n) => ({ at: n, do: "propose", process: `n${n + 1}`, value })) };
        const all = await check(five);
        out.five = [all.verdict, all.distinct, all.about.ballots, all.vacuous, all.bytes < 64 * 2 ** 20];
        const one = await check(null, { values: 1 });
        out.one = [one.verdict, one.vacuous];
        const abort = new AbortController();
        const stopped = check(null, { ballots: 6, signal: abort.signal });
        setTimeout(() => abort.abort(), 300);
        out.stopped = (await stopped).limit;
        out.errors = [];
        for (const [scenario, options] of [[null, { acceptors: 0 }], [{ version: 1 }, {}], [null, { speed: 1 }], [null, { symmetry: 'gravity' }]])
            await check(scenario, options).catch(error => out.errors.push(error.message));
        return out;
    })().then(out => { window.checked = out; }, error => { window.checked = { failed: String(error) }; });
    return null;
"#;

#[test]
fn module_check_reports_verdicts_progress_and_errors() {
    browser_test(async |page| {
        page.open("").await;
        page.eval::<()>(RUN_CHECKS).await;
        let patient = page.with_timeout(Duration::from_secs(60));
        patient
            .wait_until("the checks are done", async |page| {
                page.eval::<bool>("return window.checked !== null").await
            })
            .await;
        let out: serde_json::Value = patient.eval("return window.checked").await;
        let sizes = serde_json::json!([
            ["holds", 73, 9],
            ["holds", 3_921, 17],
            ["holds", 185_369, 25],
            ["holds", 8_220_065, 33]
        ]);
        assert_eq!(out["sizes"], sizes, "{out}");
        assert_eq!(out["told"], true, "{out}");
        assert_eq!(out["bad"], serde_json::json!(["violated", 13, 13, 1]));
        let five = serde_json::json!(["holds", 1_868_881, 3, null, true]);
        assert_eq!(out["five"], five, "{out}");
        let one = serde_json::json!([
            "holds",
            "only one value is proposed, so two values cannot be chosen"
        ]);
        assert_eq!(out["one"], one, "{out}");
        assert_eq!(out["stopped"], "stopped");
        let errors = out["errors"].as_array().expect("a list");
        let errors: Vec<&str> = errors.iter().filter_map(|error| error.as_str()).collect();
        assert_eq!(
            errors,
            [
                "options.acceptors is 0, but must be from 1 to 32",
                "processes is missing",
                "options.speed is not a known option",
                "options.symmetry is \"gravity\", which is not a known value",
            ]
        );
    });
}

#[test]
fn safe_verdict_is_withdrawn_after_a_crash_with_amnesia() {
    browser_test(async |page| {
        open_check(&page, "?scenario=log-one-leader").await;
        page.click_button("Check").await;
        wait_for_check(&page, "holds").await;
        page.select_process("A").await;
        page.click_button("Crash with amnesia").await;
        page.click_button("Crash, forgetting everything").await;
        assert!(
            wait_for_check(&page, "vacuous")
                .await
                .contains("Out of date")
        );
        page.click_button("Check").await;
        page.wait_until("the new result names the bug", async |page| {
            let (status, panel_text) = check_status(page).await;
            status == "violated" && panel_text.contains("forget") && !panel_text.contains("Safe")
        })
        .await;
    });
}

#[test]
fn find_a_failing_run_tries_more_ballots_and_shows_the_failure_in_the_sandbox() {
    browser_test(async |page| {
        crate::canvas::open_sandbox(&page, (1280, 800), "Let me build").await;
        page.click_button("Add proposer").await;
        page.click_button("Play").await;
        page.click_button("Add a bug").await;
        let switch = page.center_of("[data-rule=lowest-vote] input").await;
        page.tap(site_tests::Pointer::Mouse, switch).await;
        page.click_button("Find a failing run").await;
        page.button("Go to the cause").await;
        assert!(
            page.eval::<bool>("return document.querySelector('.sheet').hidden")
                .await
        );
        assert!(page.has_button("Crash").await);
    });
}

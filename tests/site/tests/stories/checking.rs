//! Tests the model checker's panel, and `check()` in the JavaScript module.

use std::time::Duration;

use site_tests::{Page, story};

async fn open_check(page: &Page, query: &str) {
    page.open(query).await;
    page.press("Check every schedule").await;
}

/// Returns the panel's `data-check` status and its text.
async fn standing(page: &Page) -> (String, String) {
    let script = "const panel = document.querySelector('[data-check]');
        return panel ? [panel.dataset.check, panel.innerText] : ['closed', '']";
    page.ask(script).await
}

/// Waits until the check has this status, and returns the panel's text.
pub async fn ends(page: &Page, how: &str) -> String {
    page.wait_until(&format!("the check ends as {how}"), async |page| {
        standing(page).await.0 == how
    })
    .await;
    standing(page).await.1
}

#[test]
fn a_safe_cluster_is_found_safe_with_every_state_counted() {
    story(async |page| {
        open_check(&page, "?scenario=duel").await;
        assert_eq!(page.focused_name().await, "Check every schedule");
        page.press("Check").await;
        let words = ends(&page, "holds").await;
        assert!(
            words.contains("Safe: 393 states, every schedule of up to 2 ballots (Paxos, 3 acceptors, 2 values)."),
            "{words}"
        );
        assert!(words.contains("depth\n17"), "{words}");
        for says in [
            "ballot 1: P proposes “Hello”",
            "ballot 2: Q proposes “World”",
            "not checked: the 7 other invariants",
            "symmetry: acceptors; states that differ only in names are merged",
        ] {
            assert!(words.contains(says), "{says}: {words}");
        }
        assert!(!page.has_button("Play it").await);
        page.choose("Symmetry", 1).await;
        page.press("Check").await;
        page.wait_until("every state is counted", async |page| {
            let (how, words) = standing(page).await;
            how == "holds" && words.contains("Safe: 1,777 states")
        })
        .await;
    });
}

#[test]
fn the_first_vote_wins_safely_and_can_get_stuck() {
    story(async |page| {
        open_check(&page, "?scenario=first-vote-wins").await;
        page.press("Check").await;
        let words = ends(&page, "holds").await;
        for says in [
            "Safe: 63 states, every schedule of 3 proposals (first-vote, 3 acceptors).",
            "It can get stuck: after 6 steps nothing is chosen",
            "P proposes “Monday”",
        ] {
            assert!(words.contains(says), "{says}: {words}");
        }
        assert!(
            !words.contains("ballot"),
            "the protocol has no ballots: {words}"
        );
    });
}

/// Breaks these rules in the default cluster, which proposes one value, and starts a check.
async fn break_rules(page: &Page, mutations: &[&str]) {
    page.press("Rules").await;
    for mutation in mutations {
        let script = "const box = document.querySelector(`[data-rule=${arguments[0]}] input`);
            box?.click(); return box !== null;";
        page.wait_until(&format!("{mutation} is broken"), async |page| {
            page.ask_with::<bool>(script, vec![(*mutation).into()])
                .await
        })
        .await;
    }
    page.press("Check every schedule").await;
    page.press("Check").await;
}

#[test]
fn the_first_cluster_with_a_rule_broken_is_not_found_safe() {
    for (mutation, steps) in [("own-value-always", 12), ("amnesia", 13)] {
        story(async move |page| {
            page.open("?speed=50").await;
            break_rules(&page, &[mutation]).await;
            let words = ends(&page, "violated").await;
            assert!(
                words.contains(&format!("Violated in {steps} steps: agreement.")),
                "{words}"
            );
            let added =
                "added: Q, which proposes “World”, since agreement on a single value is trivial";
            assert!(words.contains(added), "{words}");
        });
    }
}

#[test]
fn what_holds_and_says_nothing_is_said_in_the_place_of_the_verdict_and_is_not_green() {
    story(async |page| {
        page.open("?speed=50").await;
        break_rules(&page, &["learner-adds-ballots"]).await;
        let words = ends(&page, "vacuous").await;
        let says = "Inconclusive: learner-adds-ballots cannot violate agreement.";
        assert!(words.contains(says) && !words.contains("Safe"), "{words}");
        let script =
            "return [...document.querySelectorAll('[data-check] .verdict')].map(v => v.className)";
        assert_eq!(page.ask::<Vec<String>>(script).await, ["verdict"]);
        page.choose("Property", 1).await;
        page.press("Check").await;
        let words = ends(&page, "violated").await;
        assert!(words.contains("learned-implies-chosen"), "{words}");
    });
}

#[test]
fn one_ballot_says_nothing() {
    story(async |page| {
        open_check(&page, "?scenario=duel").await;
        page.choose("Ballots", 1).await;
        page.press("Check").await;
        let words = ends(&page, "vacuous").await;
        assert!(
            words.contains("Inconclusive: there is only one ballot"),
            "{words}"
        );
    });
}

#[test]
fn a_scenario_is_asked_about_what_it_expects_to_fail() {
    story(async |page| {
        open_check(&page, "?scenario=learner-adds-ballots").await;
        page.press("Check").await;
        let words = ends(&page, "violated").await;
        assert!(
            words.contains("Violated in 10 steps: learned-implies-chosen."),
            "{words}"
        );
        let why = "property: learned-implies-chosen, which the scenario expects to fail";
        assert!(words.contains(why), "{words}");
    });
}

#[test]
fn a_broken_cluster_is_shown_broken_as_an_ordinary_session() {
    story(async |page| {
        open_check(&page, "?scenario=quorums-that-do-not-meet&speed=50").await;
        page.press("Check").await;
        let words = ends(&page, "violated").await;
        assert!(
            words.contains("Violated in 12 steps: agreement."),
            "{words}"
        );
        page.press("All 12 steps").await;
        let steps: usize = page
            .ask("return document.querySelectorAll('[data-check] ol li').length")
            .await;
        assert_eq!(steps, 12);

        page.press("Play it").await;
        page.wait_until("two values are chosen", async |page| {
            page.log_says("Two values are chosen!").await
        })
        .await;
        assert_eq!(page.runs().await, 2, "the user's run is retained");
        page.wait_until("playback has stopped", async |page| {
            !page.state().await.playing
        })
        .await;
        let all = page.log().await.len();
        page.press("Step back").await;
        page.wait_until("the last event is undone", async |page| {
            page.log().await.len() < all
        })
        .await;
    });
}

#[test]
fn a_counterexample_is_told_in_time_and_is_no_other_cluster() {
    story(async |page| {
        open_check(&page, "?scenario=quorums-that-do-not-meet&speed=50").await;
        page.press("Check").await;
        ends(&page, "violated").await;
        let other = "This result is for a different cluster";
        page.press("Play it").await;
        page.wait_until("playback has stopped", async |page| {
            page.log_says("Two values are chosen!").await && !page.state().await.playing
        })
        .await;
        assert!(
            !standing(&page).await.1.contains(other),
            "the counterexample counts as the checked cluster"
        );
        let note = "return document.querySelector('.story .now').innerText";
        let told: String = page.ask(note).await;
        assert!(told.starts_with("Two values are chosen"), "{told}");
        assert!(told.contains(", 2 of 4, voted in ballot "), "{told}");
        page.strike(site_tests::key::HOME).await;
        page.wait_until("the first note is shown", async |page| {
            let told: String = page.ask(note).await;
            told.contains("In 12 steps, two values are chosen. No schedule does it in fewer.")
        })
        .await;
        page.strike("a").await;
        page.wait_until("the result is marked as outdated", async |page| {
            standing(page).await.1.contains(other)
        })
        .await;
    });
}

#[test]
fn what_cannot_be_checked_is_called_as_the_page_calls_it() {
    story(async |page| {
        page.open("").await;
        let acceptors = (0..70).map(|n| format!(r#", {{"id": "A{n}", "roles": ["acceptor"]}}"#));
        let acceptors: String = acceptors.collect();
        let text = format!(
            r#"{{"version": 1, "title": "Many", "processes": [{{"id": "P", "roles": ["proposer"]}}{acceptors}]}}"#
        );
        crate::library::give(&page, "many.json", &text).await;
        page.wait_until("the file is open", async |page| {
            page.title().await.starts_with("Many")
        })
        .await;
        page.press("Check every schedule").await;
        page.press("Check").await;
        ends(&page, "failed").await;
        let said = page.alerts().await.join(" ");
        assert!(
            said.contains("This cluster: 70 acceptors, but the model checker supports 1 to "),
            "{said}"
        );
        assert!(!said.contains("options."), "{said}");
    });
}

#[test]
fn a_mistake_that_takes_three_ballots_is_explained_and_found() {
    story(async |page| {
        open_check(&page, "?scenario=accept-keeps-promise").await;
        page.choose("Ballots", 2).await;
        page.press("Check").await;
        let words = ends(&page, "vacuous").await;
        assert!(
            words.contains("needs 3 ballots to cause a violation"),
            "{words}"
        );
        page.press("Check 3 ballots").await;
        let words = ends(&page, "violated").await;
        assert!(words.contains("Violated in 17 steps"), "{words}");
    });
}

#[test]
fn every_invariant_can_be_asked_for() {
    story(async |page| {
        open_check(&page, "?scenario=accept-keeps-promise").await;
        page.choose("Ballots", 1).await;
        page.choose("Property", 1).await;
        page.press("Check").await;
        let words = ends(&page, "violated").await;
        assert!(words.contains("promise-at-least-vote"), "{words}");
    });
}

#[test]
fn a_long_check_shows_how_far_it_is_and_stops_at_once() {
    story(async |page| {
        open_check(&page, "?scenario=hello").await;
        page.choose("Ballots", 5).await;
        page.choose("Symmetry", 1).await;
        page.press("Check").await;
        page.wait_until("the check has found thousands of states", async |page| {
            let (how, words) = standing(page).await;
            // Look for a count with a thousands separator.
            let is_number = |part: &str| part.starts_with(|c: char| c.is_ascii_digit());
            how == "running" && words.split(',').skip(1).any(is_number)
        })
        .await;
        page.press("Stop").await;
        let words = ends(&page, "incomplete").await;
        assert!(words.contains("Stopped: no violation in the"), "{words}");
        let quiet = page.with_patience(Duration::from_secs(5));
        quiet
            .stays("the panel", Duration::from_millis(400), async |page| {
                standing(page).await
            })
            .await;
    });
}

#[test]
fn a_check_that_is_stopped_was_about_the_cluster_that_it_began_with() {
    story(async |page| {
        open_check(&page, "?scenario=hello").await;
        page.choose("Ballots", 5).await;
        page.choose("Symmetry", 1).await;
        page.press("Check").await;
        page.wait_until("the check is running", async |page| {
            standing(page).await.0 == "running"
        })
        .await;
        page.press("Add acceptor").await;
        page.wait_until("there are four acceptors", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
        page.press("Stop").await;
        let words = ends(&page, "incomplete").await;
        assert!(
            words.contains("a different cluster from the one on the stage"),
            "{words}"
        );
    });
}

#[test]
fn the_panel_checks_what_the_reader_built() {
    story(async |page| {
        page.open("?speed=50").await;
        page.press("Add proposer").await;
        page.press("Check every schedule").await;
        page.press("Check").await;
        let words = ends(&page, "holds").await;
        assert!(words.contains("up to 2 ballots"), "{words}");
        page.press("Close the model checker").await;
        assert_eq!(standing(&page).await.0, "closed");
        assert_eq!(page.focused_name().await, "Check every schedule");
    });
}

#[test]
fn the_module_checks_for_other_pages() {
    story(async |page| {
        page.open("").await;
        let script = r#"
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
        page.ask::<()>(script).await;
        let patient = page.with_patience(Duration::from_secs(60));
        patient
            .wait_until("the checks are done", async |page| {
                page.ask::<bool>("return window.checked !== null").await
            })
            .await;
        let out: serde_json::Value = patient.ask("return window.checked").await;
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
fn safe_is_withdrawn_after_a_crash_with_amnesia() {
    story(async |page| {
        open_check(&page, "?scenario=log-one-leader").await;
        page.press("Check").await;
        ends(&page, "holds").await;
        page.select_process("A").await;
        page.press("Crash with amnesia").await;
        page.press("Crash, forgetting everything").await;
        assert!(ends(&page, "vacuous").await.contains("Out of date"));
        page.press("Check").await;
        page.wait_until("the new result names amnesia", async |page| {
            let (status, words) = standing(page).await;
            status == "violated" && words.contains("amnesia") && !words.contains("Safe")
        })
        .await;
    });
}

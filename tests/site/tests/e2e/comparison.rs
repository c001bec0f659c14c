//! Tests the comparison view, which shows two runs side by side with one time slider.

use serde_json::json;
use site_tests::{Page, Pointer, browser_test, key};

use crate::accessibility::{assert_accessible, assert_fits};
use crate::embed_display::frame_fit;
use crate::embed_element::{call, open_blog, wait_for_event};
use crate::live_cluster::wait_for_js;

/// The URL query that compares the scenario `own-value-always` with and without its broken rule.
const BROKEN: &str = "?scenario=own-value-always&compare=own-value-always";

/// Returns the titles of the sides from left to right, or an empty list if no comparison is open.
async fn sides(page: &Page) -> Vec<String> {
    page.eval("return [...document.querySelectorAll('.half h2 b')].map(e => e.innerText)")
        .await
}

/// Returns the outcome text of each side.
async fn outcomes(page: &Page) -> Vec<String> {
    page.eval("return [...document.querySelectorAll('.half .ending')].map(e => e.innerText)")
        .await
}

/// Returns the processes of a side that are highlighted because they differ from the other side.
async fn highlighted(page: &Page, side: usize) -> Vec<String> {
    let script = "return [...document.querySelectorAll('.half')[arguments[0]].querySelectorAll('.stage.lit .process:not(.dim)')]
        .map(e => e.dataset.process).sort()";
    page.eval_with(script, vec![side.into()]).await
}

async fn wait_for_comparison(page: &Page) {
    page.wait_until("two runs are side by side", async |page| {
        sides(page).await.len() == 2
    })
    .await;
}

async fn wait_for_single_run(page: &Page) {
    page.wait_until("one run is shown", async |page| {
        sides(page).await.is_empty()
    })
    .await;
}

/// Returns the virtual time of the slider.
async fn time(page: &Page) -> u64 {
    let script = "return Number(document.querySelector('.rails').getAttribute('aria-valuenow'))";
    page.eval(script).await
}

const ONE_VALUE: &str = "One value: “Hello”, chosen twice.";
const TWO_VALUES: &str = "Two values chosen: “Hello” and “World”.";

#[test]
fn url_compares_a_run_with_and_without_a_rule() {
    browser_test(async |page| {
        page.open(BROKEN).await;
        wait_for_comparison(&page).await;
        assert_eq!(sides(&page).await, ["With the rule", "Without it"]);
        assert_eq!(outcomes(&page).await, [ONE_VALUE, TWO_VALUES]);
        let differ = highlighted(&page, 0).await;
        assert!(!differ.is_empty() && differ.len() < 6, "{differ:?}");
        let end = time(&page).await;
        page.press_key(key::HOME).await;
        page.wait_until("both runs are at their start", async |page| {
            time(page).await == 0
        })
        .await;
        assert_eq!(outcomes(&page).await, ["Nothing is chosen yet."; 2]);
        assert_eq!(highlighted(&page, 0).await, [""; 0], "nothing differs yet");
        page.click_button("Play").await;
        page.wait_until("time has passed for both", async |page| {
            time(page).await > 0
        })
        .await;
        page.click_button("Pause").await;
        page.press_key(key::END).await;
        page.wait_until("both runs are at their end", async |page| {
            time(page).await == end
        })
        .await;
        assert_eq!(outcomes(&page).await, [ONE_VALUE, TWO_VALUES]);
        assert_accessible(&page, "two runs beside each other").await;
    });
}

#[test]
fn on_a_phone_each_run_is_one_line_with_labeled_turning_points() {
    browser_test(async |page| {
        page.set_viewport(360, 780).await;
        page.open(BROKEN).await;
        let rival = "[...document.querySelectorAll('.rails .wrong .says')].some(it => it.textContent.includes('World'))";
        wait_for_js(&page, "the second value has a label", rival).await;
        let script = "return document.querySelectorAll('.rails .lane, .rails .strokes').length";
        assert_eq!(page.eval::<usize>(script).await, 0);
    });
}

#[test]
fn both_explanations_and_the_message_labels_fit_on_a_laptop() {
    browser_test(async |page| {
        page.set_viewport(1280, 800).await;
        page.open("?scenario=late-proposer&compare=own-value-always")
            .await;
        wait_for_comparison(&page).await;
        let label = "document.querySelector('.rails .says:not(.outcome)')";
        wait_for_js(&page, "messages have labels", label).await;
        let script = "return document.querySelector('.parted').getBoundingClientRect().bottom";
        let bottom: f64 = page.eval(script).await;
        assert!(bottom <= 801.0, "the explanation ends at {bottom} px");
    });
}

#[test]
fn a_comparison_has_the_theme_of_its_url() {
    browser_test(async |page| {
        page.open(&format!("{BROKEN}&theme=dark")).await;
        let theme: String = page
            .eval("return document.documentElement.dataset.theme")
            .await;
        assert_eq!(theme, "dark");
    });
}

#[test]
fn unknown_rule_is_reported_with_the_valid_names() {
    browser_test(async |page| {
        page.open("?compare=no-such-rule").await;
        page.wait_for_alert("compare=“no-such-rule”").await;
        page.wait_for_alert("accept-ignores-promise").await;
        assert!(sides(&page).await.is_empty());
    });
}

#[test]
fn keyboard_opens_scrubs_and_closes_a_comparison() {
    browser_test(async |page| {
        page.open("?scenario=late-proposer").await;
        page.tab_to("Compare: the same run with and without a rule")
            .await;
        page.press_key(key::ENTER).await;
        wait_for_comparison(&page).await;
        page.tab_to("Time in both runs").await;
        let end = time(&page).await;
        page.press_key(key::LEFT).await;
        page.wait_until("the time has gone back", async |page| {
            time(page).await < end
        })
        .await;
        page.press_key(key::RIGHT).await;
        page.wait_until("the time is at the end again", async |page| {
            time(page).await == end
        })
        .await;
        page.press_key(key::ESCAPE).await;
        wait_for_single_run(&page).await;
        assert_eq!(page.processes().await.len(), 6);
    });
}

#[test]
fn browser_back_closes_the_comparison_and_forward_reopens_it() {
    browser_test(async |page| {
        page.open("?scenario=own-value-always").await;
        page.click_button("Compare: the same run with and without a rule")
            .await;
        wait_for_comparison(&page).await;
        // The history entry is added only after the comparison has rendered, so wait for it before going back.
        page.wait_until(
            "the history has an entry for the comparison",
            async |page| {
                let state = "return String(history.state)";
                page.eval::<String>(state).await.starts_with("compare")
            },
        )
        .await;
        page.eval::<()>("history.back(); return null").await;
        wait_for_single_run(&page).await;
        page.eval::<()>("history.forward(); return null").await;
        wait_for_comparison(&page).await;
    });
}

#[test]
fn two_branches_are_compared_swapped_and_shared() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.click_button("Step back").await;
        // The key "," steps back. Acting in the past then opens a second branch.
        for _ in 0..5 {
            page.press_key(",").await;
        }
        page.select_process("A").await;
        page.click_button("Crash A").await;
        page.wait_until("there are two branches", async |page| {
            page.branches().await.len() == 2
        })
        .await;
        page.show_tab("Diagram").await;
        page.click_button("Compare with another branch or run")
            .await;
        wait_for_comparison(&page).await;
        assert_eq!(sides(&page).await, ["Branch 1", "Branch 2"]);
        assert!(highlighted(&page, 1).await.contains(&"A".to_owned()));
        page.click_button("Swap sides").await;
        page.wait_until("the sides are swapped", async |page| {
            sides(page).await == ["Branch 2", "Branch 1"]
        })
        .await;
        page.click_button("Share").await;
        let field = page.field("Link").await;
        let url = field.value().await.unwrap().unwrap();
        page.click_button("Close share").await;
        page.click_button("Open this one: Branch 2").await;
        wait_for_single_run(&page).await;
        assert!(!page.is_up("A").await, "the branch with the crash is shown");
        // A new visitor who opens the link sees the same comparison.
        page.clear_storage().await;
        page.open(&url[url.find('#').unwrap()..]).await;
        wait_for_comparison(&page).await;
        assert_eq!(sides(&page).await, ["Branch 2", "Branch 1"]);
    });
}

#[test]
fn processes_of_different_runs_are_matched_by_name() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        // Adding an acceptor starts a second run.
        page.click_button("Add acceptor").await;
        page.wait_until("there are two runs", async |page| {
            page.run_count().await == 2
        })
        .await;
        page.show_tab("Diagram").await;
        page.click_button("Compare with another branch or run")
            .await;
        wait_for_comparison(&page).await;
        assert_eq!(sides(&page).await, ["Run 1", "Run 2"]);
        page.press_key(key::HOME).await;
        page.wait_until("the added acceptor is highlighted", async |page| {
            highlighted(page, 1).await.contains(&"D".to_owned())
        })
        .await;
        assert!(!highlighted(&page, 0).await.contains(&"D".to_owned()));
    });
}

#[test]
fn phone_stacks_the_runs_and_a_tap_seeks() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open(BROKEN).await;
        wait_for_comparison(&page).await;
        assert_fits(&page, 390).await;
        let below: bool = page
            .eval("const [a, b] = [...document.querySelectorAll('.half')].map(e => e.getBoundingClientRect());
                return b.top >= a.bottom && a.left === b.left")
            .await;
        assert!(below);
        let end = time(&page).await;
        let handle = page.center_of(".rails .handle circle").await;
        page.tap(
            Pointer::Touch,
            site_tests::Point {
                x: handle.x / 2.0,
                ..handle
            },
        )
        .await;
        page.wait_until("both runs are at an earlier time", async |page| {
            time(page).await < end
        })
        .await;
    });
}

#[test]
fn embed_shows_a_comparison_that_the_host_page_controls() {
    browser_test(async |page| {
        let tag = "<paxos-playground scenario=own-value-always compare=own-value-always></paxos-playground>";
        let _blog = open_blog(&page, tag).await;
        wait_for_event(&page, "ready").await;
        page.enter_embed(0).await;
        wait_for_comparison(&page).await;
        assert_eq!(outcomes(&page).await, [ONE_VALUE, TWO_VALUES]);
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.leave_frame().await;
        assert!(!frame_fit(&page).await.scrolls);
        let state = call(&page, "seek(0)").await;
        assert_eq!(
            (&state["time"], &state["chosen"]),
            (&json!(0), &json!(null))
        );
        page.enter_embed(0).await;
        assert_eq!(outcomes(&page).await, ["Nothing is chosen yet."; 2]);
        page.leave_frame().await;
        let state = call(&page, "load('late-proposer')").await;
        assert_eq!(state["scenario"]["id"], "late-proposer");
        page.enter_embed(0).await;
        wait_for_comparison(&page).await;
        page.leave_frame().await;
    });
}

#[test]
fn escape_closes_the_comparison_while_the_rule_list_has_the_focus() {
    browser_test(async |page| {
        page.open("?scenario=late-proposer&compare=own-value-always")
            .await;
        wait_for_comparison(&page).await;
        page.tab_to("Rule").await;
        page.press_key(key::ESCAPE).await;
        wait_for_single_run(&page).await;
    });
}

#[test]
fn a_run_without_processes_can_be_on_either_side() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.select_process("A").await;
        page.click_button("Crash A").await;
        page.click_button("Scenarios: Hello").await;
        page.click_button("Blank canvas").await;
        page.show_tab("Diagram").await;
        page.click_button("Compare with another branch or run")
            .await;
        wait_for_comparison(&page).await;
        let mut swapped = sides(&page).await;
        swapped.reverse();
        page.click_button("Swap sides").await;
        page.wait_until("the sides are swapped", async |page| {
            sides(page).await == swapped
        })
        .await;
    });
}

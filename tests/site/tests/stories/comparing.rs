//! Tests the comparison view, which shows two runs side by side with one time slider.

use serde_json::json;
use site_tests::{Page, Pointer, key, story};

use crate::embedded::fit;
use crate::embedding::{call, read, wait_for};
use crate::live::until;
use crate::reaching::{fits, is_fine};

const BROKEN: &str = "?scenario=own-value-always&compare=own-value-always";

/// Returns the titles of the sides from left to right, or an empty list if no comparison is open.
async fn sides(page: &Page) -> Vec<String> {
    page.ask("return [...document.querySelectorAll('.half h2 b')].map(e => e.innerText)")
        .await
}

/// Returns the outcome text of each side.
async fn endings(page: &Page) -> Vec<String> {
    page.ask("return [...document.querySelectorAll('.half .ending')].map(e => e.innerText)")
        .await
}

/// Returns the processes of a side that are highlighted because they differ from the other side.
async fn lit(page: &Page, side: usize) -> Vec<String> {
    let script = "return [...document.querySelectorAll('.half')[arguments[0]].querySelectorAll('.stage.lit .process:not(.dim)')]
        .map(e => e.dataset.process).sort()";
    page.ask_with(script, vec![side.into()]).await
}

async fn are_compared(page: &Page) {
    page.wait_until("two runs are side by side", async |page| {
        sides(page).await.len() == 2
    })
    .await;
}

async fn are_left(page: &Page) {
    page.wait_until("one run is shown", async |page| {
        sides(page).await.is_empty()
    })
    .await;
}

/// Returns the virtual time of the slider.
async fn time(page: &Page) -> u64 {
    let script = "return Number(document.querySelector('.rails').getAttribute('aria-valuenow'))";
    page.ask(script).await
}

const ONE: &str = "One value: “Hello”, chosen twice.";
const TWO: &str = "Two values chosen: “Hello” and “World”.";

#[test]
fn an_address_shows_a_run_with_a_rule_and_without_it() {
    story(async |page| {
        page.open(BROKEN).await;
        are_compared(&page).await;
        assert_eq!(sides(&page).await, ["With the rule", "Without it"]);
        assert_eq!(endings(&page).await, [ONE, TWO]);
        let differ = lit(&page, 0).await;
        assert!(!differ.is_empty() && differ.len() < 6, "{differ:?}");
        let end = time(&page).await;
        page.strike(key::HOME).await;
        page.wait_until("both runs are at their start", async |page| {
            time(page).await == 0
        })
        .await;
        assert_eq!(endings(&page).await, ["Nothing is chosen yet."; 2]);
        assert_eq!(lit(&page, 0).await, [""; 0], "nothing differs yet");
        page.press("Play").await;
        page.wait_until("time has passed for both", async |page| {
            time(page).await > 0
        })
        .await;
        page.press("Pause").await;
        page.strike(key::END).await;
        page.wait_until("both runs are at their end", async |page| {
            time(page).await == end
        })
        .await;
        assert_eq!(endings(&page).await, [ONE, TWO]);
        is_fine(&page, "two runs beside each other").await;
    });
}

#[test]
fn both_explanations_and_the_message_labels_fit_on_a_laptop() {
    story(async |page| {
        page.use_screen(1280, 800).await;
        page.open("?scenario=late-proposer&compare=own-value-always")
            .await;
        are_compared(&page).await;
        let label = "document.querySelector('.rails .says:not(.outcome)')";
        until(&page, "messages have labels", label).await;
        let script = "return document.querySelector('.parted').getBoundingClientRect().bottom";
        let bottom: f64 = page.ask(script).await;
        assert!(bottom <= 801.0, "the explanation ends at {bottom} px");
    });
}

#[test]
fn a_comparison_has_the_theme_of_its_url() {
    story(async |page| {
        page.open(&format!("{BROKEN}&theme=dark")).await;
        let theme: String = page
            .ask("return document.documentElement.dataset.theme")
            .await;
        assert_eq!(theme, "dark");
    });
}

#[test]
fn a_wrong_name_of_a_rule_is_answered_with_all_that_there_are() {
    story(async |page| {
        page.open("?compare=no-such-rule").await;
        page.is_alerted("compare=“no-such-rule”").await;
        page.is_alerted("accept-ignores-promise").await;
        assert!(sides(&page).await.is_empty());
    });
}

#[test]
fn by_keyboard_one_comes_goes_through_time_and_leaves() {
    story(async |page| {
        page.open("?scenario=late-proposer").await;
        page.tab_to("Compare: the same run with and without a rule")
            .await;
        page.strike(key::ENTER).await;
        are_compared(&page).await;
        page.tab_to("Time in both runs").await;
        let end = time(&page).await;
        page.strike(key::LEFT).await;
        page.wait_until("the time has gone back", async |page| {
            time(page).await < end
        })
        .await;
        page.strike(key::RIGHT).await;
        page.wait_until("the time is at the end again", async |page| {
            time(page).await == end
        })
        .await;
        page.strike(key::ESCAPE).await;
        are_left(&page).await;
        assert_eq!(page.processes().await.len(), 6);
    });
}

#[test]
fn the_browsers_way_back_leads_out_of_it_and_on_leads_in_again() {
    story(async |page| {
        page.open("?scenario=own-value-always").await;
        page.press("Compare: the same run with and without a rule")
            .await;
        are_compared(&page).await;
        // The history entry is added only after the comparison has rendered.
        page.wait_until(
            "the history has an entry for the comparison",
            async |page| {
                let state = "return String(history.state)";
                page.ask::<String>(state).await.starts_with("compare")
            },
        )
        .await;
        page.ask::<()>("history.back(); return null").await;
        are_left(&page).await;
        page.ask::<()>("history.forward(); return null").await;
        are_compared(&page).await;
    });
}

#[test]
fn two_branches_are_compared_shared_and_one_of_them_kept() {
    story(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.press("Step back").await;
        for _ in 0..5 {
            page.strike(",").await;
        }
        page.select_process("A").await;
        page.press("Crash A").await;
        page.wait_until("there are two branches", async |page| {
            page.branches().await.len() == 2
        })
        .await;
        page.press("Compare with another branch or run").await;
        are_compared(&page).await;
        assert_eq!(sides(&page).await, ["Branch 1", "Branch 2"]);
        assert!(lit(&page, 1).await.contains(&"A".to_owned()));
        page.press("Swap sides").await;
        page.wait_until("the sides are swapped", async |page| {
            sides(page).await == ["Branch 2", "Branch 1"]
        })
        .await;
        page.press("Share").await;
        let field = page.field("Link").await;
        let address = field.value().await.unwrap().unwrap();
        page.press("Close share").await;
        page.press("Keep this one: Branch 2").await;
        are_left(&page).await;
        assert!(!page.is_up("A").await, "the branch with the crash is shown");
        // A new visitor who opens the link sees the same comparison.
        page.forget().await;
        page.open(&address[address.find('#').unwrap()..]).await;
        are_compared(&page).await;
        assert_eq!(sides(&page).await, ["Branch 2", "Branch 1"]);
    });
}

#[test]
fn runs_with_other_processes_are_compared_by_their_names() {
    story(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        // Adding an acceptor starts a second run.
        page.press("Add acceptor").await;
        page.wait_until("there are two runs", async |page| page.runs().await == 2)
            .await;
        page.press("Compare with another branch or run").await;
        are_compared(&page).await;
        assert_eq!(sides(&page).await, ["Run 1", "Run 2"]);
        page.strike(key::HOME).await;
        page.wait_until("the added acceptor is highlighted", async |page| {
            lit(page, 1).await.contains(&"D".to_owned())
        })
        .await;
        assert!(!lit(&page, 0).await.contains(&"D".to_owned()));
    });
}

#[test]
fn on_a_phone_one_is_below_the_other_and_a_finger_moves_the_time() {
    story(async |page| {
        page.use_screen(390, 844).await;
        page.open(BROKEN).await;
        are_compared(&page).await;
        fits(&page, 390).await;
        let below: bool = page
            .ask("const [a, b] = [...document.querySelectorAll('.half')].map(e => e.getBoundingClientRect());
                return b.top >= a.bottom && a.left === b.left")
            .await;
        assert!(below);
        let end = time(&page).await;
        let handle = page.centre_of(".rails .handle circle").await;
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
fn an_embed_shows_both_and_the_page_around_leads_through_them() {
    story(async |page| {
        let tag = "<paxos-playground scenario=own-value-always compare=own-value-always></paxos-playground>";
        let _blog = read(&page, tag).await;
        wait_for(&page, "ready").await;
        page.enter(0).await;
        are_compared(&page).await;
        assert_eq!(endings(&page).await, [ONE, TWO]);
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        page.leave().await;
        assert!(!fit(&page).await.scrolls);
        let state = call(&page, "seek(0)").await;
        assert_eq!(
            (&state["time"], &state["chosen"]),
            (&json!(0), &json!(null))
        );
        page.enter(0).await;
        assert_eq!(endings(&page).await, ["Nothing is chosen yet."; 2]);
        page.leave().await;
        let state = call(&page, "load('late-proposer')").await;
        assert_eq!(state["scenario"]["id"], "late-proposer");
        page.enter(0).await;
        are_compared(&page).await;
        page.leave().await;
    });
}

#[test]
fn escape_closes_it_while_the_list_of_rules_has_the_focus() {
    story(async |page| {
        page.open("?scenario=late-proposer&compare=own-value-always")
            .await;
        are_compared(&page).await;
        page.tab_to("Rule").await;
        page.strike(key::ESCAPE).await;
        are_left(&page).await;
    });
}

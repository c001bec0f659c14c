//! Tests that the sandbox's controls have room, and leave the cluster in sight.

use site_tests::{Pointer, browser_test, key};

use crate::canvas::open_sandbox;
use crate::live_cluster::wait_for_js;

#[test]
fn a_phones_slider_is_wide_and_follows_a_short_drag() {
    browser_test(async |page| {
        open_sandbox(&page, (390, 844), "Let me build").await;
        for _ in 0..12 {
            page.step().await;
        }
        let slider = "document.querySelector('.position')";
        let width: f64 = page.eval(&format!("return {slider}.clientWidth")).await;
        assert!(width > 350.0, "{width} px");
        let from = page.center_of(".position").await;
        page.tap(Pointer::Touch, from).await;
        let tapped: f64 = page.eval(&format!("return {slider}.valueAsNumber")).await;
        page.drag(Pointer::Touch, from, from.offset(-12.0, 0.0))
            .await;
        wait_for_js(
            &page,
            "the run is rewound",
            &format!("{slider}.valueAsNumber < {tapped}"),
        )
        .await;
    });
}

#[test]
fn the_bar_of_a_selected_acceptor_hides_no_other_acceptor_or_proposer() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        for role in ["acceptor", "acceptor", "proposer"] {
            page.click_button(&format!("Add {role}")).await;
        }
        page.click_button("Step").await;
        page.wait_for_animations().await;
        page.tap(Pointer::Mouse, page.position_of("B").await).await;
        page.button("Crash B").await;
        let hidden: Vec<String> = page
            .eval(
                "const bar = document.querySelector('.popover').getBoundingClientRect();
                return [...'ACDEPQ'].filter(name => {
                    const card = document.querySelector(`[data-process=${name}] .outline`).getBoundingClientRect();
                    return card.left < bar.right && bar.left < card.right && card.top < bar.bottom && bar.top < card.bottom;
                })",
            )
            .await;
        assert_eq!(hidden, [""; 0]);
    });
}

#[test]
fn the_stage_shows_its_focus_only_to_users_of_tab() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        let outline = "const stage = document.querySelector('svg.stage');
            stage.focus();
            return getComputedStyle(stage).outlineStyle";
        page.press_key(key::ESCAPE).await;
        assert_eq!(page.eval::<String>(outline).await, "none");
        page.press_key(key::TAB).await;
        assert_eq!(page.eval::<String>(outline).await, "solid");
    });
}

#[test]
fn the_arrow_keys_step_through_a_run_without_notes() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        page.step().await;
        page.step().await;
        let time = "document.querySelector('.position').valueAsNumber";
        let start: f64 = page.eval(&format!("return {time}")).await;
        page.press_key(key::RIGHT).await;
        wait_for_js(&page, "time has passed", &format!("{time} > {start}")).await;
        page.press_key(key::LEFT).await;
        wait_for_js(&page, "the step is undone", &format!("{time} == {start}")).await;
    });
}

#[test]
fn a_new_cluster_does_not_start_behind_a_phones_sheet() {
    browser_test(async |page| {
        open_sandbox(&page, (390, 844), "Let me build").await;
        page.show_tab("Diagram").await;
        page.click_button("Scenarios: Your own cluster").await;
        page.click_button("Multi-Paxos").await;
        let is_lowered =
            "document.querySelector('.log-stage') && document.querySelector('.sheet').hidden";
        wait_for_js(&page, "the log is in sight", is_lowered).await;
    });
}

#[test]
fn the_diagram_labels_a_choice_only_after_it_has_happened() {
    browser_test(async |page| {
        page.open_in_sandbox("?scenario=hello&speed=50").await;
        page.show_timed_diagram().await;
        page.click_button("Play").await;
        let label = "document.querySelector('.diagram .says.outcome')";
        wait_for_js(&page, "the choice has a label", label).await;
        page.eval::<()>(
            "const slider = document.querySelector('.position');
            slider.value = 1;
            slider.dispatchEvent(new Event('input', { bubbles: true }));
            return null",
        )
        .await;
        let is_ahead = format!("document.querySelector('.diagram .mark.chosen') && !{label}");
        wait_for_js(&page, "only its mark is left", &is_ahead).await;
    });
}

/// Imitates a touch screen whose clock stands still, so that all taps are one burst until `tapTime` changes.
const ONE_BURST: &str = "window.matchMedia = query => ({ matches: query.includes('coarse') });
    window.tapTime = Date.now() + 1000; Date.now = () => tapTime; return null";

#[test]
fn a_single_tap_in_a_dialog_is_no_burst() {
    browser_test(async |page| {
        page.open("?test=1").await;
        wait_for_js(
            &page,
            "a question has the focus",
            "document.activeElement.matches('.prompt-text')",
        )
        .await;
        page.press_key("1").await;
        page.eval::<()>(ONE_BURST).await;
        page.click_button("Next").await;
        let is_second = "document.querySelector('.test-progress').textContent.includes('2 of 10')";
        wait_for_js(&page, "the second question is shown", is_second).await;
    });
}

#[test]
fn a_second_tap_does_not_press_the_button_that_replaces_the_first() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        page.click_button("Add proposer").await;
        page.click_button("Play").await;
        page.click_button("Add a bug").await;
        let switch = page.center_of("[data-rule=own-value-always] input").await;
        page.tap(Pointer::Mouse, switch).await;
        page.button("Skip to the failure").await;
        page.eval::<()>(ONE_BURST).await;
        page.click_button("Skip to the failure").await;
        page.click_button("Remove the bug").await;
        assert!(page.has_button("Go to the cause").await);
        page.eval::<()>("tapTime += 1000; return null").await;
        page.click_button("Remove the bug").await;
        wait_for_js(
            &page,
            "the bug is off",
            "!document.querySelector('.rules-off')",
        )
        .await;
    });
}

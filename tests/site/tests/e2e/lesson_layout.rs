//! Tests that a lesson has a large stage (the drawing of the cluster), few controls and a caption that does not move.

use site_tests::{Page, browser_test, course, key, next_lesson};

/// A script that returns the stage's share of the window, the caption's top left corner, and whether the two overlap.
const LAYOUT: &str =
    "const stage = document.querySelector('.table-stage, svg.stage').getBoundingClientRect();
    const caption = document.querySelector('.telling').getBoundingClientRect();
    return [stage.width * stage.height / innerWidth / innerHeight, [caption.left, caption.top],
        caption.left < stage.right - 1 && caption.top < stage.bottom - 1]";

/// A script that returns the names of the visible controls outside the stage, the ballot table and the caption.
const CONTROLS: &str = "return [...document.querySelectorAll('a[href], button, input, select, summary, [role=button], [role=slider]')]
    .filter(e => e.checkVisibility({ visibilityProperty: true }) && e.getBoundingClientRect().width > 1 && !e.closest('svg.stage, .ballots, .term'))
    .map(e => e.ariaLabel ?? e.textContent)";

/// Goes to the lesson step with this zero-based index, and waits until it is shown.
pub async fn show_step(page: &Page, step: usize) {
    page.go_to_step(step + 1).await;
    page.wait_until("the step is shown", async |page| {
        // `data-beat` is the index of the step that is shown.
        let script = "return document.documentElement.dataset.beat ?? ''";
        page.eval::<String>(script).await == step.to_string()
    })
    .await;
}

#[test]
fn a_phone_in_landscape_has_the_caption_beside_the_stage() {
    browser_test(async |page| {
        for (width, height) in [(667, 375), (844, 390), (932, 430)] {
            page.set_viewport(width, height).await;
            page.open_front_page().await;
            page.press_key(" ").await;
            show_step(&page, 1).await;
            let (share, _, overlaps): (f64, [f64; 2], bool) = page.eval(LAYOUT).await;
            assert!(share >= 0.3 && !overlaps, "{width}: {share}");
            page.clear_storage().await;
        }
    });
}

#[test]
fn every_lesson_has_a_large_stage_and_few_controls() {
    browser_test(async |page| {
        page.set_viewport(1366, 650).await;
        page.emulate_media("prefers-reduced-motion", "reduce").await;
        page.open_front_page().await;
        page.click_button(&format!("Play lesson 1 of {}", course().len()))
            .await;
        page.click_button("Scenarios: Lessons").await;
        page.center_of("dialog[open] .fold").await;
        let lessons = "return [...document.querySelectorAll('dialog[open] .fold[open] [data-scenario]')].map(e => e.dataset.scenario)";
        let lessons: Vec<String> = page.eval(lessons).await;
        assert_eq!(lessons, course());
        page.click_button("Close scenarios").await;
        for id in lessons {
            page.open_lesson("Lessons", &id).await;
            page.wait_until("the library closes", async |page| {
                page.eval("return !document.querySelector('dialog[open]')")
                    .await
            })
            .await;
            let steps: usize = page
                .eval("return Number(document.querySelector('.steps input').max)")
                .await;
            let (mut least, mut most, mut corners) = (1.0_f64, 0, Vec::new());
            for step in [0, steps / 2, steps - 1] {
                show_step(&page, step).await;
                let (share, corner, overlaps): (f64, [f64; 2], bool) = page.eval(LAYOUT).await;
                let controls: Vec<String> = page.eval(CONTROLS).await;
                assert!(share >= 0.55 && !overlaps, "{id}, step {step}: {share}");
                // Only the end of a lesson has one more, for the test.
                let offers_test = controls.iter().any(|name| name == "Test me");
                assert_eq!(offers_test, step == steps - 1, "{id}: {controls:?}");
                let others = controls.len() - usize::from(offers_test);
                assert!(others <= 10, "{id}: {controls:?}");
                (least, most) = (least.min(share), most.max(controls.len()));
                corners.push(corner);
            }
            assert!(corners.iter().all(|corner| *corner == corners[0]), "{id}");
            println!("{id}: at least {least:.3} of the window, at most {most} controls");
        }
    });
}

/// An experiment is a lesson that the user has changed, here by crashing a process.
#[test]
fn on_a_phone_an_experiment_is_discarded_with_one_tap() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open("").await;
        page.open_lesson("Hello", "hello").await;
        show_step(&page, 2).await;
        let (_, _, overlaps): (f64, [f64; 2], bool) = page.eval(LAYOUT).await;
        assert!(!overlaps);
        page.select_process("A").await;
        page.click_button("Crash A").await;
        page.button(&next_lesson("hello")).await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.click_button("Back to the lesson").await;
        page.wait_until("A is up again", async |page| page.is_up("A").await)
            .await;
        page.button("Next").await;
    });
}

/// The live cluster runs Multi-Paxos continuously. An experiment here is a button that stages a fault, such as a stale
/// read.
#[test]
fn the_live_cluster_offers_experiments_and_short_panels() {
    browser_test(async |page| {
        page.set_viewport(1366, 650).await;
        page.open("?scenario=live-cluster&speed=20").await;
        page.click_button("Get a stale read").await;
        page.wait_until("a read is stale", async |page| {
            page.eval("return document.querySelector('[data-linearizable=false]') !== null")
                .await
        })
        .await;
        // Playback stops there.
        page.button("Play").await;
        for (panel, content) in [("Settings", ".settings"), ("Rules", ".rules")] {
            page.click_button(panel).await;
            page.center_of(content).await;
            let script = "return document.querySelector(arguments[0]).scrollHeight";
            let height: u32 = page.eval_with(script, vec![content.into()]).await;
            println!("{panel}: {height} px");
            assert!(height <= 700, "{panel} is {height} px high");
            assert_eq!(page.axe_violations().await, [""; 0]);
        }
    });
}

#[test]
fn arrow_keys_step_through_a_lesson() {
    browser_test(async |page| {
        page.open("").await;
        page.open_lesson("Hello", "hello").await;
        show_step(&page, 1).await;
        page.eval::<()>("document.activeElement.blur(); return null")
            .await;
        for (arrow, step) in [(key::RIGHT, "2"), (key::LEFT, "1")] {
            page.press_key(arrow).await;
            page.wait_until("the step changes", async |page| {
                let script = "return document.documentElement.dataset.beat ?? ''";
                page.eval::<String>(script).await == step
            })
            .await;
        }
    });
}

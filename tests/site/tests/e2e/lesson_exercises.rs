//! Tests what a lesson on the log points at, and the exercise at its end.

use site_tests::{Page, Pointer, browser_test, next_lesson};

use crate::lesson_layout::show_step;

async fn texts(page: &Page, selector: &str) -> Vec<String> {
    let script = format!(
        "return [...document.querySelectorAll('{selector}')].filter(e => e.getBoundingClientRect().width).map(e => e.textContent)"
    );
    page.eval(&script).await
}

#[test]
fn a_note_marks_its_cell_and_shows_only_the_message_that_it_cites() {
    browser_test(async |page| {
        for (width, height) in [(1280, 800), (390, 844)] {
            page.set_viewport(width, height).await;
            page.open_in_sandbox("?scenario=hello").await;
            page.open_lesson("Hello", "log-gap").await;
            show_step(&page, 4).await;
            assert_eq!(texts(&page, ".entry.cited .says").await, ["set y 9"]);
            let labels = texts(&page, "[data-flight] .label").await;
            assert!(
                matches!(&labels[..], [one] if one.ends_with("Accept slot 3: set y 9")),
                "{labels:?}"
            );
        }
    });
}

#[test]
fn the_page_notices_when_an_exercise_is_done() {
    browser_test(async |page| {
        page.open("?scenario=hello&speed=20").await;
        page.open_lesson("Hello", "log-gap").await;
        show_step(&page, 6).await;
        assert_eq!(texts(&page, ".now h2").await, ["Takeaway"]);
        page.click_button("Try it").await;
        page.select_process("A").await;
        page.click_button("Restart A").await;
        if page.has_button("Play").await {
            page.click_button("Play").await;
        }
        page.wait_until("the exercise is done", async |page| {
            texts(page, ".now h2").await == ["✓ Exercise done"]
        })
        .await;
        page.button(&next_lesson("log-gap")).await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.reload().await;
        page.wait_until("the exercise is still done", async |page| {
            texts(page, ".now h2").await == ["✓ Exercise done"]
        })
        .await;
    });
}

#[test]
fn a_tap_on_a_server_presses_no_button_of_the_card_that_it_opens() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open_in_sandbox("?scenario=hello").await;
        page.open_lesson("Hello", "log-slots").await;
        show_step(&page, 8).await;
        page.click_button("Try it").await;
        page.tap(Pointer::Touch, page.position_of("C").await).await;
        page.button("Crash C").await;
        assert_eq!(texts(&page, ".now h2").await, ["Your turn"]);
    });
}

//! Tests the harness itself on a small fixture page: it finds controls, sends input, and fails when it should.

use std::path::{Path, PathBuf};
use std::time::Duration;

use site_tests::{Page, Point, Pointer, browser_test_on};

fn fixture() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixture")
}

fn on_fixture(test: impl AsyncFnOnce(Page) + 'static) {
    browser_test_on(&fixture(), test);
}

#[test]
fn controls_are_found_by_their_accessible_names() {
    on_fixture(async |page| {
        page.open("").await;
        let names = ["Play", "Add acceptor", "Propose"];
        assert_eq!(page.button_names().await, names);
        assert!(!page.has_button("Hidden").await);

        page.type_into("Value", "one").await;
        page.type_into("Value", "two").await;
        let field = page.field("Value").await;
        assert_eq!(field.value().await.unwrap().unwrap(), "two");
        page.paste_into("Value", "<three>").await;
        assert_eq!(field.value().await.unwrap().unwrap(), "<three>");

        assert_eq!(page.options("Speed").await, ["1", "10"]);
        assert_eq!(page.select_option("Speed", 1).await, "10");
        let propose = page.button("Propose").await;
        assert_eq!(
            page.accessible_description(&propose).await,
            "It has no effect."
        );
        page.tab_to("Propose").await;
    });
}

#[test]
fn speed_and_scheduled_callbacks_are_measured() {
    on_fixture(async |page| {
        page.open("").await;
        let pace = page
            .measure_speed(async |page| page.click_button("Play").await)
            .await;
        assert!((30.0..50.0).contains(&pace), "40 ms a second, not {pace}");
        let scheduled = page.scheduled_callbacks().await;
        page.wait_until("frames are counted", async |page| {
            page.scheduled_callbacks().await > scheduled
        })
        .await;

        page.click_button("Pause").await;
        let window = Duration::from_millis(300);
        page.assert_stable("the time", window, async |page| page.time().await)
            .await;
        page.assert_stable("the count of frames", window, async |page| {
            page.scheduled_callbacks().await
        })
        .await;
    });
}

#[test]
fn dragging_works_with_mouse_and_touch() {
    on_fixture(async |page| {
        page.open("").await;
        for pointer in [Pointer::Mouse, Pointer::Touch] {
            let from = page.position_of("A").await;
            let to = from.offset(90.0, 30.0);
            page.drag(pointer, from, to).await;
            let now: Point = page.position_of("A").await;
            assert!(
                now.distance(to) < 3.0,
                "{pointer:?} left it at {now:?}, not at {to:?}"
            );
        }
    });
}

#[test]
fn viewport_and_media_features_are_emulated() {
    on_fixture(async |page| {
        page.set_viewport(390, 844).await;
        page.emulate_media("prefers-color-scheme", "dark").await;
        page.open("").await;
        let size: (u32, u32) = page.eval("return [innerWidth, innerHeight]").await;
        assert_eq!(size, (390, 844));
        let dark: bool = page
            .eval("return matchMedia('(prefers-color-scheme: dark)').matches")
            .await;
        assert!(dark);
    });
}

/// In this test and the next two, the queries `?log`, `?throw` and `?fetch` make the fixture page log a message, throw,
/// or request a missing file.
#[test]
#[should_panic(expected = "the console is not empty")]
fn a_console_message_is_a_failure() {
    on_fixture(async |page| page.open("?log").await);
}

#[test]
#[should_panic(expected = "a broken page")]
fn an_uncaught_error_is_a_failure() {
    on_fixture(async |page| page.open("?throw").await);
}

#[test]
#[should_panic(expected = "404")]
fn a_missing_file_is_a_failure() {
    on_fixture(async |page| {
        page.open("?fetch").await;
        // The response may arrive after the page is ready, so wait for it.
        page.wait_until("the request has ended", async |page| {
            page.eval("return performance.getEntriesByType('resource').length > 0")
                .await
        })
        .await;
    });
}

#[test]
#[should_panic(expected = "waited 300ms in vain until there is a Button called \"Crash A\"")]
fn timeout_message_names_the_condition() {
    on_fixture(async |page| {
        let page = page.with_timeout(Duration::from_millis(300));
        page.open("").await;
        page.click_button("Crash A").await;
    });
}

#[test]
#[should_panic(expected = "index.html is missing: run script/test")]
fn a_site_that_is_not_built_is_a_failure() {
    browser_test_on(&fixture().join("no-such-folder"), async |_| {});
}

#[test]
fn axe_violations_are_reported() {
    on_fixture(async |page| {
        page.open("").await;
        let violations = page.axe_violations().await;
        let named = violations
            .iter()
            .any(|line| line.starts_with("landmark-one-main"));
        assert!(named, "the page has no main landmark: {violations:#?}");
        assert_eq!(page.axe_color_violations().await, [""; 0]);
        let pale = "document.body.style = 'color: #ddd; background: #fff'; return null";
        page.eval::<()>(pale).await;
        let violations = page.axe_color_violations().await;
        let named = violations
            .iter()
            .any(|line| line.starts_with("color-contrast"));
        assert!(named, "grey on white: {violations:#?}");
    });
}

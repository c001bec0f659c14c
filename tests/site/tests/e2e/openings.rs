//! Tests the openings, which stand in for the app while it downloads, and the app's takeover.

use serde_json::Value;
use site_tests::{Page, Pointer, browser_test, course};

use crate::live_cluster::wait_for_js;
use crate::robustness::with_script;

/// Holds the WebAssembly's download until `release()`, and shortens the wait after which it counts as stalled.
const HOLD: &str = "{
    const [realFetch, realTimeout] = [fetch, setTimeout];
    const released = new Promise(release => (window.release = release));
    window.fetch = async (url, options) => {
        if (String(url).endsWith('.wasm')) {
            window.isRequested = true;
            await released;
        }
        return realFetch(url, options);
    };
    window.setTimeout = (run, delay) => realTimeout(run, delay === 8000 && window.isImpatient ? 0 : delay);
}";

/// Opens a URL on a phone, and returns once the page waits for the WebAssembly. `setup` runs before its scripts.
async fn open_held(page: &Page, query: &str, setup: &str) -> Page {
    let page = with_script(page, &format!("{HOLD}{setup}")).await;
    page.set_viewport(390, 844).await;
    page.open_static(query).await;
    wait_for_js(&page, "the app is requested", "window.isRequested").await;
    page
}

async fn take_over(page: &Page) {
    page.eval::<()>("release(); return null").await;
    let has_started =
        "document.documentElement.dataset.playing && !document.querySelector('.opening')";
    wait_for_js(page, "the app has taken over", has_started).await;
}

/// Returns the text and the area of each process, caption and button.
async fn picture(page: &Page) -> Vec<Value> {
    page.eval(
        "return [...document.querySelectorAll('#playground :is([data-process], .now, button, td)')]
            .map(it => [it.textContent, it.getBoundingClientRect()])
            .filter(([, box]) => box.width > 0)
            .map(([text, box]) => [text, ...[box.x, box.y, box.width, box.height].map(Math.round)])",
    )
    .await
}

async fn visible_text(page: &Page) -> String {
    page.eval("return document.body.innerText").await
}

#[test]
fn a_lessons_link_shows_what_the_app_then_shows() {
    for (query, words) in [
        ("?scenario=late-proposer&utm_source=x", "A late proposer"),
        ("?scenario=log-gap&theme=dark", "A leader can crash"),
        ("?scenario=hello&lang=zh", "提议者"),
    ] {
        browser_test(async move |page| {
            let page = open_held(&page, query, "").await;
            let (text, before) = (visible_text(&page).await, picture(&page).await);
            assert!(
                text.contains(words) && !text.contains("Five machines"),
                "{text}"
            );
            assert!(page.processes().await.len() >= 3);
            assert_eq!(page.axe_violations().await, [""; 0]);
            take_over(&page).await;
            assert_eq!(picture(&page).await, before, "{query}");
        });
    }
}

#[test]
fn an_early_next_waits_and_then_acts_once() {
    browser_test(async |page| {
        let page = open_held(&page, "?scenario=hello&speed=20", "").await;
        for _ in 0..3 {
            page.click_button("Next").await;
        }
        wait_for_js(
            &page,
            "Next waits",
            "document.querySelector('.next[aria-busy]')",
        )
        .await;
        take_over(&page).await;
        let is_second = "document.documentElement.dataset.beat === '1'";
        wait_for_js(&page, "the second note is shown", is_second).await;
        assert_eq!(page.focused_name().await, "Next");
    });
}

#[test]
fn an_early_drag_moves_its_process() {
    browser_test(async |page| {
        let page = open_held(&page, "?scenario=hello", "").await;
        let from = page.position_of("B").await;
        let to = from.offset(0.0, -90.0);
        page.drag(Pointer::Touch, from, to).await;
        take_over(&page).await;
        page.wait_until("B has moved", async |page| {
            page.position_of("B").await.distance(to) < 30.0
        })
        .await;
    });
}

/// Presses Play on the front page while the app is held back.
async fn play_early(page: &Page) -> Page {
    let page = open_held(page, "", "").await;
    page.click_button(&format!("Play lesson 1 of {}", course().len()))
        .await;
    let is_waiting = "document.querySelector('.opening [aria-busy]')";
    wait_for_js(&page, "the lesson waits", is_waiting).await;
    page
}

#[test]
fn play_shows_the_first_lesson_before_the_app_has_arrived() {
    browser_test(async |page| {
        let page = play_early(&page).await;
        let before = picture(&page).await;
        assert!(visible_text(&page).await.contains("One value"));
        take_over(&page).await;
        assert!(page.state().await.playing);
        assert_eq!(picture(&page).await, before);
        go_back_to_the_front_page(&page).await;
    });
}

#[test]
fn an_early_tap_on_the_menu_opens_it_after_play() {
    browser_test(async |page| {
        let page = play_early(&page).await;
        page.click_button("More").await;
        take_over(&page).await;
        wait_for_js(
            &page,
            "the menu is open",
            "document.querySelector('#playground .menu.open .opener:focus')",
        )
        .await;
    });
}

async fn go_back_to_the_front_page(page: &Page) {
    page.eval::<()>("history.back(); return null").await;
    page.button("Show me").await;
}

#[test]
fn back_and_forward_work_while_a_lesson_waits() {
    browser_test(async |page| {
        let page = open_held(&page, "", "").await;
        page.press_key(" ").await;
        page.button("Next").await;
        go_back_to_the_front_page(&page).await;
        page.eval::<()>("history.forward(); return null").await;
        page.button("Next").await;
        take_over(&page).await;
        assert!(page.state().await.playing);
    });
}

#[test]
fn the_front_page_fetches_nothing_ahead_under_save_data() {
    browser_test(async |page| {
        let saves = "Object.defineProperty(navigator, 'connection', { value: { saveData: true } })";
        let page = with_script(&page, &format!("{HOLD}{saves}")).await;
        page.open_front_page().await;
        let is_requested =
            async |page: &Page| page.eval::<bool>("return !!window.isRequested").await;
        let second = std::time::Duration::from_secs(1);
        page.assert_stable("the requests", second, is_requested)
            .await;
        assert!(!is_requested(&page).await);
        page.click_button("Show me").await;
        page.wait_until("the app is requested", is_requested).await;
    });
}

#[test]
fn a_link_to_a_run_shows_the_frame_and_says_when_the_download_stalls() {
    browser_test(async |page| {
        let page = open_held(&page, "?speed=1#1", "window.isImpatient = true").await;
        page.button("Try again").await;
        let text = visible_text(&page).await;
        assert!(
            text.contains("Partition") && text.contains("The download has stalled."),
            "{text}"
        );
        assert_eq!(page.processes().await, [""; 0]);
        take_over(&page).await;
        let progress: f64 = page
            .eval("return document.querySelector('.loads progress').value")
            .await;
        assert_eq!(progress, 1.0);
        assert!(!page.has_button("Try again").await);
    });
}

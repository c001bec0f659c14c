//! Tests opening the playground: its initial state, the files that it loads, and valid and invalid URL parameters.

use site_tests::{Page, State, browser_test};

/// Returns the state of a newly opened scenario.
fn initial_state() -> State {
    State {
        ready: true,
        time: 0.0,
        chosen: None,
        learned: None,
        playing: false,
    }
}

async fn assert_initial_hello(page: &Page) {
    assert_eq!(page.state().await, initial_state());
    assert_eq!(page.processes().await, ["A", "B", "C", "L", "P"]);
    assert!(page.has_button("Play").await);
}

#[test]
fn opens_on_hello_paused_at_time_zero() {
    browser_test(async |page| {
        page.open("").await;
        assert_initial_hello(&page).await;
        assert_eq!(page.with_role("acceptor").await, ["A", "B", "C"]);
        assert_eq!(page.with_role("proposer").await, ["P"]);
        assert_eq!(page.with_role("learner").await, ["L"]);
        for process in page.processes().await {
            assert!(page.is_up(&process).await, "{process} is up");
        }
        assert_eq!(page.messages().await, []);
        assert_eq!(page.events().await, []);
        assert_eq!(page.alerts().await, [""; 0], "there are no alerts");
        assert_eq!(page.obstacle().await, None);
    });
}

#[test]
fn has_a_title_that_says_paxos() {
    browser_test(async |page| {
        page.open("").await;
        let title = page.title().await;
        assert!(title.contains("Paxos"), "{title:?}");
    });
}

#[test]
fn all_resources_load_from_the_sites_sub_path() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let outside: Vec<String> = page
            .eval(
                "const home = new URL('./', location.href).href;
                return performance.getEntriesByType('resource').map(e => e.name)
                    .filter(name => !name.startsWith(home) && !name.startsWith('data:'))",
            )
            .await;
        assert_eq!(outside, [""; 0]);
    });
}

#[test]
fn nothing_is_loaded_twice() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let twice: Vec<String> = page
            .eval(
                "const loaded = performance.getEntriesByType('resource').filter(e => e.transferSize > 1000)
                    .map(e => e.name);
                return loaded.filter((name, i) => loaded.indexOf(name) < i)",
            )
            .await;
        assert_eq!(twice, [""; 0]);
    });
}

#[test]
fn text_is_painted_before_the_wasm_is_requested() {
    browser_test(async |page| {
        page.open("").await;
        let (painted, asked): (f64, f64) = page
            .eval(
                "const of = entries => entries.at(0).startTime;
                const wasm = performance.getEntriesByType('resource').filter(e => e.name.endsWith('_bg.wasm'));
                return [of(performance.getEntriesByName('first-contentful-paint')), of(wasm)]",
            )
            .await;
        assert!(painted <= asked, "{painted} {asked}");
    });
}

#[test]
fn url_with_index_html_opens_too() {
    browser_test(async |page| {
        page.open("index.html?scenario=hello").await;
        assert_initial_hello(&page).await;
    });
}

#[test]
fn autoplay_starts_playback() {
    browser_test(async |page| {
        page.open("?scenario=hello&autoplay&speed=20").await;
        page.wait_until("\"Hello\" is learned", async |page| {
            page.state().await.learned.as_deref() == Some("Hello")
        })
        .await;
    });
}

#[test]
fn unknown_scenario_is_reported_and_hello_is_shown() {
    browser_test(async |page| {
        for scenario in [
            "no-such-scenario",
            "",
            "%3Cimg%20src%3Dx%20onerror%3Dalert(1)%3E",
            "%FF",
        ] {
            page.open(&format!("?scenario={scenario}")).await;
            wait_for_notice_about(&page, "scenario").await;
            assert_initial_hello(&page).await;
            let images: u32 = page
                .eval("return document.querySelectorAll('img').length")
                .await;
            assert_eq!(images, 0, "text stays text");
        }
    });
}

#[test]
fn invalid_speed_is_reported_and_the_default_is_used() {
    browser_test(async |page| {
        page.open("").await;
        let usual = chosen_speed(&page).await;
        for speed in ["abc", "", "-1", "0", "NaN", "Infinity", "1e9", "101"] {
            page.open(&format!("?speed={speed}")).await;
            wait_for_notice_about(&page, "speed").await;
            assert_initial_hello(&page).await;
            assert_eq!(chosen_speed(&page).await, usual, "speed={speed}");
        }
    });
}

#[test]
fn two_invalid_parameters_are_both_reported() {
    browser_test(async |page| {
        page.open("?scenario=nope&speed=fast").await;
        wait_for_notice_about(&page, "scenario").await;
        wait_for_notice_about(&page, "speed").await;
    });
}

#[test]
fn unknown_parameters_are_ignored() {
    browser_test(async |page| {
        page.open("?utm_source=blog&scenario=hello&fbclid=1").await;
        assert_initial_hello(&page).await;
        assert_eq!(page.alerts().await, [""; 0]);
    });
}

async fn wait_for_notice_about(page: &Page, parameter: &str) {
    let what = format!("a notice names {parameter:?}");
    page.wait_until(&what, async |page| {
        let notices = page.notices().await;
        notices.iter().any(|text| text.contains(parameter))
    })
    .await;
}

async fn chosen_speed(page: &Page) -> String {
    let select = page.select("Speed").await.to_json().expect("an element");
    page.eval_with("return arguments[0].value", vec![select])
        .await
}

//! Tests sharing a run as a link (a URL whose fragment encodes the run), and opening valid and broken links.

use site_tests::{Page, Pointer, State, browser_test, key};

use crate::saved_sessions;

/// The state that a link must reproduce.
#[derive(Debug, PartialEq)]
struct Snapshot {
    state: State,
    processes: Vec<String>,
    events: Vec<String>,
    branches: Vec<String>,
}

async fn snapshot(page: &Page) -> Snapshot {
    Snapshot {
        state: page.state().await,
        processes: page.processes().await,
        events: page
            .events()
            .await
            .into_iter()
            .map(|row| row.text)
            .collect(),
        branches: page.branches().await,
    }
}

/// Opens the Share dialog, closes it again, and returns the link's URL.
async fn share(page: &Page) -> String {
    page.click_button("Share").await;
    let field = page.field("Link").await;
    let url = field.value().await.unwrap().unwrap();
    page.click_button("Close share").await;
    url
}

/// Returns the fragment of a URL, including the `#`.
fn fragment(url: &str) -> &str {
    let at = url.find('#').unwrap();
    &url[at..]
}

/// Opens a link as a new visitor would, with empty storage and a fresh page load.
async fn open_as_new_visitor(page: &Page, link: &str) {
    page.clear_storage().await;
    page.open(link).await;
}

#[test]
fn share_dialog_pauses_playback_and_links_to_the_current_time() {
    browser_test(async |page| {
        page.open("?speed=0.5").await;
        page.play().await;
        page.wait_until("some time has passed", async |page| page.time().await > 5.0)
            .await;
        page.click_button("Share").await;
        let field = page.field("Link").await;
        let url = field.value().await.unwrap().unwrap();
        let shown = page.time().await;
        let window = std::time::Duration::from_millis(600);
        page.assert_stable("the time behind the dialog", window, async |page| {
            page.time().await
        })
        .await;
        page.click_button("Close share").await;
        page.wait_until("time goes on", async |page| page.time().await > shown)
            .await;
        open_as_new_visitor(&page, fragment(&url)).await;
        assert_eq!(page.time().await, shown);
    });
}

#[test]
fn a_link_opens_on_the_screen_that_its_sender_saw() {
    browser_test(async |page| {
        let is_lesson = "return document.querySelector('.middle').matches('.tells')";
        page.open_in_sandbox("?scenario=hello").await;
        let url = share(&page).await;
        for (query, expected) in [("", false), ("?lesson", true)] {
            open_as_new_visitor(&page, &format!("{query}{}", fragment(&url))).await;
            assert_eq!(page.eval::<bool>(is_lesson).await, expected, "{query}");
        }
        let before = page.title().await;
        page.open_in_sandbox("?scenario=duel").await;
        let other = share(&page).await;
        open_as_new_visitor(&page, &format!("?lesson{}", fragment(&other))).await;
        page.set_fragment(fragment(&url)).await;
        page.wait_until("the pasted link is open", async |page| {
            page.title().await == before
        })
        .await;
        assert!(page.eval::<bool>(is_lesson).await);
    });
}

/// Returns the horizontal position of a process, where 0 is P's position and 1 is L's.
async fn relative_x(page: &Page, process: &str) -> f64 {
    let (left, right) = (page.position_of("P").await.x, page.position_of("L").await.x);
    (page.position_of(process).await.x - left) / (right - left)
}

async fn crash(page: &Page, process: &str) {
    page.select_process(process).await;
    page.click_button(&format!("Crash {process}")).await;
    page.wait_until("the process is down", async |page| {
        !page.is_up(process).await
    })
    .await;
}

#[test]
fn link_reproduces_cluster_positions_and_branches() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        // Build a custom cluster with a moved process, and a run with two branches.
        page.click_button("Add acceptor").await;
        page.wait_until("there are four acceptors", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
        let spot = page.free_spot().await;
        let from = page.position_of("B").await;
        page.drag(Pointer::Mouse, from, spot).await;
        page.propose("P", "Hello").await;
        page.play_until_learned("Hello").await;
        for _ in 0..8 {
            page.click_button("Step back").await;
        }
        crash(&page, "A").await;
        page.wait_until("there are two branches", async |page| {
            page.branches().await.len() == 2
        })
        .await;
        page.step().await;
        let before = snapshot(&page).await;
        let place = relative_x(&page, "B").await;
        let url = share(&page).await;
        assert!(url.len() < 500, "{url}");
        assert!(!url.contains('?'), "{url}");

        open_as_new_visitor(&page, fragment(&url)).await;
        assert_eq!(snapshot(&page).await, before);
        assert!(!page.is_up("A").await);
        let there = relative_x(&page, "B").await;
        assert!((there - place).abs() < 0.005, "{there} {place}");
        assert_eq!(page.alerts().await, [""; 0]);
        // The shared run can be continued.
        page.play_until_learned("Hello").await;
    });
}

#[test]
fn opening_a_link_still_reports_an_unreadable_session() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let url = share(&page).await;
        let store = "localStorage.setItem('paxos-session', 'what nobody can read'); return null";
        page.eval::<()>(store).await;
        page.open(fragment(&url)).await;
        page.wait_for_alert("It was moved to Recovered sessions")
            .await;
        page.button("Save it as a file").await;
    });
}

#[test]
fn link_is_copied_or_selected_if_the_clipboard_fails() {
    browser_test(async |page| {
        page.open("").await;
        page.eval::<()>(
            "Object.defineProperty(navigator, 'clipboard', { configurable: true,
                value: { writeText: async text => { window.copied = text; } } }); return null",
        )
        .await;
        page.click_button("Share").await;
        page.wait_until("the link is reported as copied", async |page| {
            page.notices().await.join(" ").contains("Link copied.")
        })
        .await;
        let copied: String = page.eval("return window.copied").await;
        let field = page.field("Link").await;
        assert_eq!(field.value().await.unwrap(), Some(copied));
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.click_button("Close share").await;
        for refusal in [
            "undefined",
            "{ writeText: async () => { throw new Error() } }",
        ] {
            let script = format!(
                "Object.defineProperty(navigator, 'clipboard', {{ configurable: true,
                    value: {refusal} }}); return null"
            );
            page.eval::<()>(&script).await;
            page.click_button("Share").await;
            page.wait_until("the link is reported as selected", async |page| {
                page.notices()
                    .await
                    .join(" ")
                    .contains("The link is selected")
            })
            .await;
            let selected: String = page
                .eval(
                    "const f = document.querySelector('dialog[open] input');
                    return f.value.slice(f.selectionStart, f.selectionEnd)",
                )
                .await;
            assert!(selected.contains("#1"), "{selected}");
            page.click_button("Close share").await;
        }
    });
}

#[test]
fn a_broken_link_leaves_the_page_usable_and_says_why() {
    browser_test(async |page| {
        page.open("").await;
        page.step().await;
        let url = share(&page).await;
        let whole = fragment(&url);
        let newer = whole.replacen("#1", "#4", 1);
        let huge = format!("#1{}", "A".repeat(100_000));
        let cases = [
            (&whole[..whole.len() - 5], "damaged"),
            ("#hello world", "begins with “h”"),
            (&newer, "begins with “4”"),
            (&huge, "100001 characters"),
            (
                "#<img src=x onerror=alert(1)>",
                "the known versions are 1, 2 and 3",
            ),
            ("#1AAAA", "damaged"),
        ];
        for (broken, why) in cases {
            open_as_new_visitor(&page, broken).await;
            let shown_text = page.alerts().await.join(" ");
            assert!(
                shown_text.contains("Cannot open") && shown_text.contains(why),
                "{broken:.40}: {shown_text}"
            );
            assert_eq!(page.processes().await, ["A", "B", "C", "L", "P"]);
            assert!(!page.state().await.playing);
            let images: u32 = page.eval("return document.images.length").await;
            assert_eq!(images, 0);
        }
        page.open("?autoplay#1AAAA").await;
        assert!(
            !page.state().await.playing,
            "a broken link does not autoplay"
        );
        page.step().await;
    });
}

#[test]
fn following_another_link_adds_a_run_and_keeps_the_others() {
    browser_test(async |page| {
        page.open("").await;
        page.step().await;
        crash(&page, "C").await;
        let first = share(&page).await;
        let one = snapshot(&page).await;
        page.open("?scenario=duel").await;
        page.step().await;
        page.step().await;
        let two = snapshot(&page).await;
        let second = share(&page).await;

        open_as_new_visitor(&page, fragment(&first)).await;
        assert_eq!(snapshot(&page).await, one);
        assert_eq!(page.run_count().await, 1);
        page.set_fragment(fragment(&second)).await;
        page.wait_until("the duel is shown", async |page| {
            page.processes().await == two.processes
        })
        .await;
        assert_eq!(snapshot(&page).await, two);
        assert_eq!(page.run_count().await, 2);
        page.set_fragment("#1nonsense").await;
        page.wait_until("the broken link is reported", async |page| {
            !page.alerts().await.is_empty()
        })
        .await;
        assert_eq!(page.run_count().await, 2);
        // Opening the first link again reuses its run.
        page.set_fragment(fragment(&first)).await;
        page.wait_until("the first run is shown", async |page| {
            page.processes().await == one.processes
        })
        .await;
        assert_eq!(snapshot(&page).await, one);
        assert_eq!(page.run_count().await, 2);
    });
}

#[test]
fn opening_a_link_keeps_the_saved_session() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        page.step().await;
        let url = share(&page).await;
        page.open("").await;
        page.step().await;
        crash(&page, "A").await;
        saved_sessions::wait_until_saved(&page).await;
        let saved = snapshot(&page).await;
        page.open("?scenario=duel").await;
        page.open(fragment(&url)).await;
        assert!(page.processes().await.contains(&"Q".into()));
        assert_eq!(page.run_count().await, 2);
        let shown_text = page.notices().await.join(" ");
        assert!(shown_text.contains("Run 1 is saved"), "{shown_text}");
        page.open("").await;
        assert_eq!(
            snapshot(&page).await,
            saved,
            "viewing a link leaves the session unchanged"
        );
        // Acting in the linked run saves both runs.
        page.open("?scenario=duel").await;
        page.open(fragment(&url)).await;
        page.step().await;
        page.wait_until("both runs are saved", async |page| {
            let runs = "return JSON.parse(localStorage.getItem('paxos-session')).runs.length";
            page.eval::<u32>(runs).await == 2
        })
        .await;
        page.open("?scenario=duel").await;
        page.open(fragment(&url)).await;
        assert_eq!(page.run_count().await, 2, "reopening the link adds no run");
        page.show_tab("Diagram").await;
        page.select_option("Run", 0).await;
        page.wait_until("the old run is shown", async |page| !page.is_up("A").await)
            .await;
    });
}

#[test]
fn run_too_long_for_a_link_is_offered_as_a_file() {
    browser_test(async |page| {
        page.open("").await;
        page.eval::<()>(
            "window.texts = new Map(); const real = URL.createObjectURL;
            URL.createObjectURL = blob => { const address = real.call(URL, blob); texts.set(address, blob.text()); return address; };
            return null",
        )
        .await;
        // Compression cannot make these digits fit.
        let digits =
            (1..=1_000_u64).map(|it| it.pow(3).wrapping_mul(0x9e37_79b9_7f4a_7c15).to_string());
        page.propose("P", &format!("long long {}", String::from_iter(digits)))
            .await;
        page.wait_until("the value is proposed", async |page| {
            page.state().await.playing
        })
        .await;
        page.click_button("Share").await;
        page.wait_until("a notice names the limit", async |page| {
            page.notices().await.join(" ").contains("the limit is 8000")
        })
        .await;
        let (name, text): (String, String) = page
            .eval_with_callback(
                "const a = document.querySelector('dialog[open] a[download]');
                const done = arguments[arguments.length - 1];
                texts.get(a.href).then(text => done([a.download, text]))",
            )
            .await;
        assert_eq!(name, "paxos-scenario.json");
        assert!(text.starts_with("{\n  \"version\": 1,"), "{text:.100}");
        assert!(text.contains("long long"));
        page.press_key(key::ESCAPE).await;
    });
}

#[test]
fn a_link_opens_from_the_untouched_front_page() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let link = share(&page).await;
        page.clear_storage().await;
        page.open_front_page().await;
        page.eval::<()>(&format!("location.href = {link:?}; return null"))
            .await;
        let is_shown = "return document.querySelector('#front').hidden";
        page.wait_until("the run is shown", async |page| page.eval(is_shown).await)
            .await;
    });
}

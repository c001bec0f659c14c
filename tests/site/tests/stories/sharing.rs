//! Tests sharing a run as a link, and opening valid and broken links.

use site_tests::{Page, Pointer, State, key, story};

use crate::keeping;

/// The state that a link must reproduce.
#[derive(Debug, PartialEq)]
struct Seen {
    state: State,
    processes: Vec<String>,
    log: Vec<String>,
    branches: Vec<String>,
}

async fn seen(page: &Page) -> Seen {
    Seen {
        state: page.state().await,
        processes: page.processes().await,
        log: page.log().await.into_iter().map(|row| row.text).collect(),
        branches: page.branches().await,
    }
}

/// Opens the Share dialog, closes it again, and returns the link's URL.
async fn share(page: &Page) -> String {
    page.press("Share").await;
    let field = page.field("Link").await;
    let address = field.value().await.unwrap().unwrap();
    page.press("Close share").await;
    address
}

/// Returns the fragment of a URL, including the `#`.
fn link(address: &str) -> &str {
    let at = address.find('#').unwrap();
    &address[at..]
}

/// Opens a link as a new visitor would, with empty storage and a fresh page load.
async fn elsewhere(page: &Page, link: &str) {
    page.forget().await;
    page.open(link).await;
}

#[test]
fn the_link_holds_the_moment_that_the_screen_shows_and_time_goes_on_after_it() {
    story(async |page| {
        page.open("?speed=0.5").await;
        page.play().await;
        page.wait_until("some time has passed", async |page| page.time().await > 5.0)
            .await;
        page.press("Share").await;
        let field = page.field("Link").await;
        let address = field.value().await.unwrap().unwrap();
        let shown = page.time().await;
        let window = std::time::Duration::from_millis(600);
        page.stays("the time behind the dialog", window, async |page| {
            page.time().await
        })
        .await;
        page.press("Close share").await;
        page.wait_until("time goes on", async |page| page.time().await > shown)
            .await;
        elsewhere(&page, link(&address)).await;
        assert_eq!(page.time().await, shown);
    });
}

/// Returns the horizontal position of a process, where 0 is P's position and 1 is L's.
async fn across(page: &Page, process: &str) -> f64 {
    let (left, right) = (page.place_of("P").await.x, page.place_of("L").await.x);
    (page.place_of(process).await.x - left) / (right - left)
}

async fn crash(page: &Page, process: &str) {
    page.select_process(process).await;
    page.press(&format!("Crash {process}")).await;
    page.wait_until("the process is down", async |page| {
        !page.is_up(process).await
    })
    .await;
}

#[test]
fn what_is_shared_is_seen_by_somebody_else() {
    story(async |page| {
        page.open("?speed=50").await;
        // Build a custom cluster with a moved process, and a run with two branches.
        page.press("Add acceptor").await;
        page.wait_until("there are four acceptors", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
        let spot = page.free_spot().await;
        let from = page.place_of("B").await;
        page.drag(Pointer::Mouse, from, spot).await;
        page.propose("P", "Hello").await;
        page.play_until_learned("Hello").await;
        for _ in 0..8 {
            page.press("Step back").await;
        }
        crash(&page, "A").await;
        page.wait_until("there are two branches", async |page| {
            page.branches().await.len() == 2
        })
        .await;
        page.step().await;
        let before = seen(&page).await;
        let place = across(&page, "B").await;
        let address = share(&page).await;
        assert!(address.len() < 500, "{address}");
        assert!(!address.contains('?'), "{address}");

        elsewhere(&page, link(&address)).await;
        assert_eq!(seen(&page).await, before);
        assert!(!page.is_up("A").await);
        let there = across(&page, "B").await;
        assert!((there - place).abs() < 0.005, "{there} {place}");
        assert_eq!(page.alerts().await, [""; 0]);
        // The shared run can be continued.
        page.play_until_learned("Hello").await;
    });
}

#[test]
fn a_link_hides_nothing_that_is_wrong() {
    story(async |page| {
        page.open("?scenario=hello").await;
        let address = share(&page).await;
        let keep = "localStorage.setItem('paxos-session', 'what nobody can read'); return null";
        page.ask::<()>(keep).await;
        page.open(link(&address)).await;
        page.is_alerted("It was moved to Recovered sessions").await;
        page.button("Save it as a file").await;
    });
}

#[test]
fn the_address_is_copied_or_there_to_be_copied() {
    story(async |page| {
        page.open("").await;
        page.ask::<()>(
            "Object.defineProperty(navigator, 'clipboard', { configurable: true,
                value: { writeText: async text => { window.copied = text; } } }); return null",
        )
        .await;
        page.press("Share").await;
        page.wait_until("the link is reported as copied", async |page| {
            page.notices().await.join(" ").contains("Link copied.")
        })
        .await;
        let copied: String = page.ask("return window.copied").await;
        let field = page.field("Link").await;
        assert_eq!(field.value().await.unwrap(), Some(copied));
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        page.press("Close share").await;
        for refusal in [
            "undefined",
            "{ writeText: async () => { throw new Error() } }",
        ] {
            let script = format!(
                "Object.defineProperty(navigator, 'clipboard', {{ configurable: true,
                    value: {refusal} }}); return null"
            );
            page.ask::<()>(&script).await;
            page.press("Share").await;
            page.wait_until("the link is reported as selected", async |page| {
                page.notices()
                    .await
                    .join(" ")
                    .contains("The link is selected")
            })
            .await;
            let selected: String = page
                .ask(
                    "const f = document.querySelector('dialog[open] input');
                    return f.value.slice(f.selectionStart, f.selectionEnd)",
                )
                .await;
            assert!(selected.contains("#1"), "{selected}");
            page.press("Close share").await;
        }
    });
}

#[test]
fn a_broken_link_leaves_the_page_usable_and_says_why() {
    story(async |page| {
        page.open("").await;
        page.step().await;
        let address = share(&page).await;
        let whole = link(&address);
        let newer = whole.replacen("#1", "#3", 1);
        let huge = format!("#1{}", "A".repeat(100_000));
        let cases = [
            (&whole[..whole.len() - 5], "damaged"),
            ("#hello world", "begins with “h”"),
            (&newer, "begins with “3”"),
            (&huge, "100001 characters"),
            (
                "#<img src=x onerror=alert(1)>",
                "the known versions are 1 and 2",
            ),
            ("#1AAAA", "damaged"),
        ];
        for (broken, why) in cases {
            elsewhere(&page, broken).await;
            let said = page.alerts().await.join(" ");
            assert!(
                said.contains("Cannot open") && said.contains(why),
                "{broken:.40}: {said}"
            );
            assert_eq!(page.processes().await, ["A", "B", "C", "L", "P"]);
            assert!(!page.state().await.playing);
            let images: u32 = page.ask("return document.images.length").await;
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
fn another_address_opens_another_run_and_the_old_ones_stay() {
    story(async |page| {
        page.open("").await;
        page.step().await;
        crash(&page, "C").await;
        let first = share(&page).await;
        let one = seen(&page).await;
        page.open("?scenario=duel").await;
        page.step().await;
        page.step().await;
        let two = seen(&page).await;
        let second = share(&page).await;

        elsewhere(&page, link(&first)).await;
        assert_eq!(seen(&page).await, one);
        assert_eq!(page.runs().await, 1);
        page.follow(link(&second)).await;
        page.wait_until("the duel is shown", async |page| {
            page.processes().await == two.processes
        })
        .await;
        assert_eq!(seen(&page).await, two);
        assert_eq!(page.runs().await, 2);
        page.follow("#1nonsense").await;
        page.wait_until("the broken link is reported", async |page| {
            !page.alerts().await.is_empty()
        })
        .await;
        assert_eq!(page.runs().await, 2);
        // Opening the first link again reuses its run.
        page.follow(link(&first)).await;
        page.wait_until("the first run is shown", async |page| {
            page.processes().await == one.processes
        })
        .await;
        assert_eq!(seen(&page).await, one);
        assert_eq!(page.runs().await, 2);
    });
}

#[test]
fn a_link_does_not_cost_the_session_that_was_kept() {
    story(async |page| {
        page.open("?scenario=duel").await;
        page.step().await;
        let address = share(&page).await;
        page.open("").await;
        page.step().await;
        crash(&page, "A").await;
        keeping::kept(&page).await;
        let kept = seen(&page).await;
        page.open("?scenario=duel").await;
        page.open(link(&address)).await;
        assert!(page.processes().await.contains(&"Q".into()));
        assert_eq!(page.runs().await, 2);
        let said = page.notices().await.join(" ");
        assert!(said.contains("Run 1 is saved"), "{said}");
        page.open("").await;
        assert_eq!(
            seen(&page).await,
            kept,
            "viewing a link leaves the session unchanged"
        );
        // Acting in the linked run saves both runs.
        page.open("?scenario=duel").await;
        page.open(link(&address)).await;
        page.step().await;
        page.wait_until("both runs are saved", async |page| {
            let runs = "return JSON.parse(localStorage.getItem('paxos-session')).runs.length";
            page.ask::<u32>(runs).await == 2
        })
        .await;
        page.open("?scenario=duel").await;
        page.open(link(&address)).await;
        assert_eq!(page.runs().await, 2, "reopening the link adds no run");
        page.choose("Run", 0).await;
        page.wait_until("the old run is shown", async |page| !page.is_up("A").await)
            .await;
    });
}

#[test]
fn what_is_too_long_for_an_address_is_a_file() {
    story(async |page| {
        page.open("").await;
        page.ask::<()>(
            "window.texts = new Map(); const real = URL.createObjectURL;
            URL.createObjectURL = blob => { const address = real.call(URL, blob); texts.set(address, blob.text()); return address; };
            return null",
        )
        .await;
        page.propose("P", &"long ".repeat(2_000)).await;
        page.wait_until("the value is proposed", async |page| {
            page.state().await.playing
        })
        .await;
        page.press("Share").await;
        page.wait_until("a notice names the limit", async |page| {
            page.notices().await.join(" ").contains("the limit is 8000")
        })
        .await;
        let (name, text): (String, String) = page
            .ask_later(
                "const a = document.querySelector('dialog[open] a[download]');
                const done = arguments[arguments.length - 1];
                texts.get(a.href).then(text => done([a.download, text]))",
            )
            .await;
        assert_eq!(name, "paxos-scenario.json");
        assert!(text.starts_with("{\n  \"version\": 1,"), "{text:.100}");
        assert!(text.contains("long long"));
        page.strike(key::ESCAPE).await;
    });
}

//! Tests the page as a screen reader presents it: roles, accessible names and live announcements.

use std::collections::BTreeSet;
use std::time::Duration;

use site_tests::{Page, story};

use crate::checking::ends;

/// The roles of interactive controls, which need an accessible name.
const ACTED_ON: [&str; 8] = [
    "button",
    "link",
    "textbox",
    "searchbox",
    "combobox",
    "slider",
    "tab",
    "checkbox",
];

/// Waits for an element with this role and accessible name.
async fn has(page: &Page, role: &str, name: &str) {
    page.wait_until(&format!("there is the {role} {name:?}"), async |page| {
        let heard = page.heard().await;
        heard.iter().any(|(r, n)| r == role && n == name)
    })
    .await;
}

/// Asserts that every control has a name, and that no two controls have the same role and name.
fn are_told_apart(heard: &[(String, String)]) {
    let acted_on = heard
        .iter()
        .filter(|(role, _)| ACTED_ON.contains(&role.as_str()));
    let mut known = BTreeSet::new();
    for control in acted_on {
        assert!(!control.1.is_empty(), "a {} without a name", control.0);
        assert!(known.insert(control), "two are called {control:?}");
    }
}

#[test]
fn every_message_has_a_button_of_its_own() {
    story(async |page| {
        page.open("?scenario=late-proposer").await;
        page.step().await;
        page.press("Messages").await;
        has(&page, "button", "Actions for Prepare(1.P), P → A").await;
        page.press("Actions for Prepare(1.P), P → A").await;
        page.press("Duplicate").await;
        has(
            &page,
            "button",
            "Actions for Prepare(1.P), P → A, a duplicate",
        )
        .await;
        are_told_apart(&page.heard().await);
    });
}

/// A script that records the announcements of all live regions in `window.said`.
const LISTEN: &str = "
    window.said = [];
    const speaks = '[role=status], [role=alert], output, [aria-live]';
    new MutationObserver(changes => {
        const regions = new Set(changes.map(change =>
            (change.target.closest ? change.target : change.target.parentElement)?.closest(speaks)));
        // An alert is announced as soon as it is added.
        for (const { addedNodes } of changes) for (const added of addedNodes)
            if (added.matches?.('[role=alert]')) regions.add(added);
        for (const region of regions) {
            if (region && region.getAttribute('aria-live') !== 'off' && region.checkVisibility())
                window.said.push(region.textContent.trim());
        }
    }).observe(document.body, { childList: true, characterData: true, subtree: true });
    return null";

/// Returns and clears the recorded announcements.
async fn said(page: &Page) -> Vec<String> {
    page.ask("return window.said.splice(0)").await
}

#[test]
fn a_session_is_had_by_roles_and_names_alone() {
    story(async |page| {
        page.open("?scenario=late-proposer&speed=50").await;
        let heard = page.heard().await;
        for (role, name) in [
            ("heading", "Paxos Playground"),
            ("banner", ""),
            ("main", ""),
            ("group", "Cluster"),
            ("group", "Time"),
            ("region", "Space-time diagram"),
            ("complementary", "Details"),
            ("region", "Lesson"),
            ("heading", "A late proposer"),
            ("textbox", "Value for P"),
            ("slider", "Position"),
        ] {
            let is = |(r, n): &(String, String)| r == role && (name.is_empty() || n == name);
            assert!(heard.iter().any(is), "no {role} {name:?} in {heard:#?}");
        }
        are_told_apart(&heard);

        has(&page, "button", "A, acceptor").await;
        page.press("Next").await;
        has(&page, "heading", "Chosen by two").await;
        let voted = "A, acceptor, promised 1.P, voted “Hello”";
        has(&page, "button", voted).await;
        page.press(voted).await;
        has(&page, "heading", "A").await;
        page.press("Crash A").await;
        page.wait_until("A's name says that it is down", async |page| {
            let heard = page.heard().await;
            let mut names = heard.iter().map(|(_, name)| name);
            names.any(|name| name.starts_with("A, ") && name.contains("down"))
        })
        .await;
        page.press("Play").await;
        page.wait_until("a value is chosen and playback has stopped", async |page| {
            page.log_says("chosen").await && !page.state().await.playing
        })
        .await;
        page.press("State").await;
        has(&page, "tab", "State").await;
        page.press("Check every schedule").await;
        page.press("Check").await;
        ends(&page, "holds").await;
    });
}

#[test]
fn what_is_said_while_it_plays_is_neither_nothing_nor_everything() {
    story(async |page| {
        page.open("?scenario=hello&speed=2").await;
        page.ask::<()>(LISTEN).await;
        page.play_until_learned("Hello").await;
        let said = said(&page).await;
        let all = said.join(" / ");
        assert!(
            all.contains("is chosen") && all.contains("learned"),
            "{all}"
        );
        assert!(said.len() <= 6, "{said:#?}");

        // A run that chooses nothing must not flood the announcements either.
        page.open("?scenario=duel&speed=10").await;
        page.ask::<()>(LISTEN).await;
        page.play().await;
        page.wait_until("the duel has run for a while", async |page| {
            page.time().await > 1_000.0
        })
        .await;
        let said = self::said(&page).await;
        assert!(said.len() <= 6, "{said:#?}");
    });
}

#[test]
fn who_goes_to_the_next_note_hears_it_once_and_what_happened_on_the_way() {
    story(async |page| {
        page.open("").await;
        page.open_lesson("Hello", "late-proposer").await;
        has(&page, "heading", "A late proposer").await;
        page.ask::<()>(LISTEN).await;
        page.press("Next").await;
        has(&page, "heading", "Chosen by two").await;
        let said = said(&page).await;
        let times = |words: &str| said.iter().filter(|its| its.contains(words)).count();
        assert_eq!(times("Chosen by two"), 1, "{said:#?}");
        assert_eq!(times("B votes for"), 1, "{said:#?}");
        assert_eq!(times("A late proposer"), 0, "{said:#?}");
    });
}

#[test]
fn a_check_says_that_it_goes_on_and_how_it_ends_and_no_figures() {
    story(async |page| {
        page.open("?scenario=hello").await;
        page.press("Check every schedule").await;
        page.choose("Ballots", 5).await;
        page.ask::<()>(LISTEN).await;
        page.press("Check").await;
        // The time to reach a million states depends on the machine, which is not under test.
        let patient = page.clone().with_patience(Duration::from_secs(60));
        patient.wait_until("the check has passed a million states", async |page| {
            page.ask("return /\\d,\\d{3},\\d{3}/.test(document.querySelector('[data-check=running]')?.innerText)")
                .await
        })
        .await;
        tokio::time::sleep(Duration::from_millis(500)).await;
        let running = said(&page).await;
        assert!(running.len() <= 2, "{running:#?}");
        assert!(running.join(" ").contains("Trying every schedule"));
        page.press("Stop").await;
        page.wait_until("the result is announced", async |page| {
            said(page).await.join(" ").contains("Stopped: no violation")
        })
        .await;

        page.ask::<()>("window.Worker = function () { throw new Error('no'); }; return null")
            .await;
        page.press("Check").await;
        ends(&page, "failed").await;
        let failed = said(&page).await;
        let told = failed
            .iter()
            .filter(|words| words.contains("does not support workers"));
        assert_eq!(told.count(), 1, "{failed:#?}");
    });
}

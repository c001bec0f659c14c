//! Tests the page as a screen reader presents it: roles, accessible names and live announcements.

use std::collections::BTreeSet;
use std::time::Duration;

use site_tests::{Page, browser_test};

use crate::model_checker::wait_for_check;

/// The roles of interactive controls, which need an accessible name.
const CONTROL_ROLES: [&str; 8] = [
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
async fn wait_for_role(page: &Page, role: &str, name: &str) {
    page.wait_until(&format!("there is the {role} {name:?}"), async |page| {
        let elements = page.roles_and_names().await;
        elements.iter().any(|(r, n)| r == role && n == name)
    })
    .await;
}

/// Asserts that every control has a name, and that no two controls have the same role and name.
fn assert_unique_names(elements: &[(String, String)]) {
    let controls = elements
        .iter()
        .filter(|(role, _)| CONTROL_ROLES.contains(&role.as_str()));
    let mut known = BTreeSet::new();
    for control in controls {
        assert!(!control.1.is_empty(), "a {} without a name", control.0);
        assert!(known.insert(control), "two are called {control:?}");
    }
}

#[test]
fn every_message_has_a_uniquely_named_button() {
    browser_test(async |page| {
        page.open("?scenario=late-proposer").await;
        page.step().await;
        page.show_tab("Messages").await;
        wait_for_role(&page, "button", "Actions for Prepare(1.P), P → A").await;
        page.click_button("Actions for Prepare(1.P), P → A").await;
        page.click_button("Duplicate").await;
        wait_for_role(
            &page,
            "button",
            "Actions for Prepare(1.P), P → A, a duplicate",
        )
        .await;
        // Collapse the actions, whose Drop has the name of the tool in the dock.
        page.click_button("Actions for Prepare(1.P), P → A").await;
        page.wait_until("the actions are collapsed", async |page| {
            !page.has_button("Duplicate").await
        })
        .await;
        assert_unique_names(&page.roles_and_names().await);
    });
}

/// A script that records the announcements of all live regions in `window.said`.
const RECORD_ANNOUNCEMENTS: &str = "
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
async fn take_announcements(page: &Page) -> Vec<String> {
    page.eval("return window.said.splice(0)").await
}

#[test]
fn session_can_be_operated_by_roles_and_names_alone() {
    browser_test(async |page| {
        page.open("?scenario=late-proposer&speed=50").await;
        let elements = page.roles_and_names().await;
        for (role, name) in [
            ("heading", "Paxos Playground"),
            ("banner", ""),
            ("main", ""),
            ("group", "Cluster"),
            ("group", "Time"),
            ("tab", "Diagram"),
            ("tablist", "Details"),
            ("region", "Lesson"),
            ("heading", "A late proposer"),
            ("textbox", "Value for P"),
            ("slider", "Position"),
        ] {
            let is_match = |(r, n): &(String, String)| r == role && (name.is_empty() || n == name);
            assert!(
                elements.iter().any(is_match),
                "no {role} {name:?} in {elements:#?}"
            );
        }
        assert_unique_names(&elements);

        wait_for_role(&page, "button", "A, acceptor").await;
        page.click_button("Next").await;
        wait_for_role(&page, "heading", "Chosen by two").await;
        let voted = "A, acceptor, promised 1.P, voted “Hello” in 1.P";
        wait_for_role(&page, "button", voted).await;
        page.click_button(voted).await;
        wait_for_role(&page, "region", "A").await;
        page.click_button("Crash A").await;
        page.wait_until("A's name says that it is down", async |page| {
            let elements = page.roles_and_names().await;
            let mut names = elements.iter().map(|(_, name)| name);
            names.any(|name| name.starts_with("A, ") && name.contains("down"))
        })
        .await;
        page.click_button("Play").await;
        page.wait_until("a value is chosen and playback has stopped", async |page| {
            page.has_event("chosen").await && !page.state().await.playing
        })
        .await;
        page.show_tab("State").await;
        wait_for_role(&page, "tabpanel", "Events").await;
        wait_for_role(&page, "button", "State").await;
        page.show_tab("Check").await;
        page.click_button("Check").await;
        wait_for_check(&page, "holds").await;
    });
}

#[test]
fn playback_announces_the_outcome_but_not_every_event() {
    browser_test(async |page| {
        page.open("?scenario=hello&speed=2").await;
        page.eval::<()>(RECORD_ANNOUNCEMENTS).await;
        page.play_until_learned("Hello").await;
        let announced = take_announcements(&page).await;
        let all = announced.join(" / ");
        assert!(
            all.contains("“Hello” is chosen") && all.contains("L learns “Hello”"),
            "{all}"
        );
        assert!(announced.len() <= 6, "{announced:#?}");

        // A run that chooses nothing must not flood the announcements either.
        page.open("?scenario=duel&speed=10").await;
        page.eval::<()>(RECORD_ANNOUNCEMENTS).await;
        page.play().await;
        page.wait_until("the duel has run for a while", async |page| {
            page.time().await > 1_000.0
        })
        .await;
        let announced = self::take_announcements(&page).await;
        assert!(announced.len() <= 6, "{announced:#?}");
    });
}

#[test]
fn next_announces_the_note_and_the_events_before_it_once() {
    browser_test(async |page| {
        page.open("").await;
        page.open_lesson("Hello", "late-proposer").await;
        wait_for_role(&page, "heading", "A late proposer").await;
        page.eval::<()>(RECORD_ANNOUNCEMENTS).await;
        page.click_button("Next").await;
        wait_for_role(&page, "heading", "Chosen by two").await;
        let announced = take_announcements(&page).await;
        let times = |words: &str| announced.iter().filter(|its| its.contains(words)).count();
        assert_eq!(times("Chosen by two"), 1, "{announced:#?}");
        assert_eq!(times("B votes for"), 1, "{announced:#?}");
        assert_eq!(times("A late proposer"), 0, "{announced:#?}");
    });
}

#[test]
fn check_announces_its_start_and_result_but_not_its_counts() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        page.show_tab("Check").await;
        page.select_option("Ballots", 5).await;
        page.eval::<()>(RECORD_ANNOUNCEMENTS).await;
        page.click_button("Check").await;
        // The time to reach a million states depends on the machine, which is not under test, so use a long timeout.
        let patient = page.clone().with_timeout(Duration::from_secs(60));
        patient.wait_until("the check has passed a million states", async |page| {
            page.eval("return /\\d,\\d{3},\\d{3}/.test(document.querySelector('[data-check=running]')?.innerText)")
                .await
        })
        .await;
        tokio::time::sleep(Duration::from_millis(500)).await;
        let running = take_announcements(&page).await;
        assert!(running.len() <= 2, "{running:#?}");
        assert!(running.join(" ").contains("Trying every schedule"));
        page.click_button("Stop").await;
        page.wait_until("the result is announced", async |page| {
            take_announcements(page)
                .await
                .join(" ")
                .contains("Stopped: no violation")
        })
        .await;

        page.eval::<()>("window.Worker = function () { throw new Error('no'); }; return null")
            .await;
        page.click_button("Check").await;
        wait_for_check(&page, "failed").await;
        let failed = take_announcements(&page).await;
        let matching = failed
            .iter()
            .filter(|words| words.contains("does not support workers"));
        assert_eq!(matching.count(), 1, "{failed:#?}");
    });
}

//! Tests saving and restoring the session (all of the user's runs) in local storage: reloads, competing tabs,
//! unreadable data and crashes.

use std::time::Duration;

use site_tests::{Blog, Page, browser_test, key};

use crate::embed_errors::SIMULATE_CRASH;
use crate::robustness::with_script;

/// Waits until local storage holds the page's current session, and returns it.
pub async fn wait_until_saved(page: &Page) -> String {
    let script = "
        const detail = { session: null };
        dispatchEvent(new CustomEvent('paxos:author', { detail }));
        const stored = localStorage.getItem('paxos-session');
        return stored === detail.session ? stored : null";
    page.wait_for("the session is saved", async |page| {
        Ok(page.eval::<Option<String>>(script).await)
    })
    .await
}

/// Takes a step and crashes A, so that the session differs from a new one.
pub async fn crash_a(page: &Page) {
    page.step().await;
    page.select_process("A").await;
    page.click_button("Crash A").await;
    page.wait_until("A is down", async |page| !page.is_up("A").await)
        .await;
}

#[test]
fn framed_page_neither_restores_nor_saves_a_session() {
    browser_test(async |page| {
        page.open("").await;
        crash_a(&page).await;
        wait_until_saved(&page).await;
        let site = page.base_url().to_owned();
        let html = format!(
            "<!doctype html><title>A frame</title><script>
            const place = document.createElement('paxos-playground');
            place.attachShadow({{ mode: 'open' }}).innerHTML = '<iframe src=\"{site}\" width=1200 height=800></iframe>';
            document.documentElement.append(place)</script>"
        );
        let blog = Blog::serve(html, None).await;
        page.visit(&blog.url()).await;
        page.enter_embed(0).await;
        assert!(
            page.is_up("A").await,
            "the frame does not restore the session"
        );
        let shown_text = page.notices().await.join(" ");
        assert!(
            shown_text.contains("saves and restores nothing inside another page"),
            "{shown_text}"
        );
        let keeps = "return document.documentElement.dataset.keeps";
        assert_eq!(page.eval::<String>(keeps).await, "false");
        page.click_button("Step").await;
        page.click_button("Theme: auto").await;
        page.eval::<()>("dispatchEvent(new Event('pagehide')); return null")
            .await;
        page.leave_frame().await;
        page.open("").await;
        assert!(!page.is_up("A").await, "the saved session is unchanged");
        page.button("Theme: auto").await;
    });
}

#[test]
fn reload_restores_the_session() {
    browser_test(async |page| {
        page.open("").await;
        crash_a(&page).await;
        let (time, events) = (page.time().await, page.events().await);
        wait_until_saved(&page).await;
        page.open("").await;
        assert!(!page.is_up("A").await);
        assert_eq!(page.time().await, time);
        assert_eq!(page.events().await, events);
        assert!(
            page.notices()
                .await
                .join(" ")
                .contains("Restored your last session")
        );
        let focus = "[...document.querySelectorAll('.notice button')].find(b => b.ariaLabel === 'Dismiss').focus(); return null";
        page.eval::<()>(focus).await;
        page.press_key(key::ENTER).await;
        page.wait_until("the notice is dismissed", async |page| {
            !page.has_button("Dismiss").await
        })
        .await;
        assert!(
            page.eval::<bool>(STAGE_HAS_FOCUS).await,
            "the focus moves to the stage"
        );
        page.open("").await;
        page.click_button("Start fresh").await;
        page.wait_until("A is up", async |page| page.is_up("A").await)
            .await;
        assert!(page.eval::<bool>(STAGE_HAS_FOCUS).await);
    });
}

#[test]
fn tab_is_warned_when_another_tab_overwrites_its_session() {
    browser_test(async |page| {
        page.open("").await;
        crash_a(&page).await;
        wait_until_saved(&page).await;
        page.open_tab().await;
        page.open("").await;
        page.wait_until("the second tab restores the session", async |page| {
            !page.is_up("A").await
        })
        .await;
        page.select_process("B").await;
        page.click_button("Rename").await;
        page.type_into("New name for B", "Bob").await;
        page.press_key(key::ENTER).await;
        page.wait_until("B is renamed", async |page| {
            page.processes().await.contains(&"Bob".into())
        })
        .await;
        wait_until_saved(&page).await;
        let is_warned = async |page: &Page| page.alerts().await.join(" ").contains("Another tab");
        assert!(
            !is_warned(&page).await,
            "the tab that saved last has no alert"
        );
        page.switch_to_tab(0).await;
        page.wait_until("the first tab shows an alert", is_warned)
            .await;
    });
}

#[test]
fn session_of_another_tab_is_backed_up_before_it_is_overwritten() {
    browser_test(async |page| {
        page.open("").await;
        page.open_tab().await;
        page.open("").await;
        crash_a(&page).await;
        let other_session = wait_until_saved(&page).await;
        // The first tab was open all along and has not seen the second tab's session.
        page.switch_to_tab(0).await;
        page.step().await;
        page.wait_for_alert("Another tab had saved a session").await;
        assert!(page.is_up("A").await);
        assert_ne!(wait_until_saved(&page).await, other_session);
        let backup = "return localStorage.getItem('paxos-session-other')";
        assert_eq!(page.eval::<String>(backup).await, other_session);
        page.click_button("Open it here too").await;
        page.wait_until("the other tab's session is open", async |page| {
            !page.is_up("A").await
        })
        .await;
        assert_eq!(page.alerts().await, [""; 0]);
        assert!(page.eval::<bool>(STAGE_HAS_FOCUS).await);
        // The saved session now includes the runs of both tabs.
        wait_until_saved(&page).await;
        page.step().await;
        tokio::time::sleep(Duration::from_millis(1_500)).await;
        assert_eq!(
            page.alerts().await,
            [""; 0],
            "the tab's own save causes no alert"
        );
    });
}

/// A script that returns whether the stage (the drawing of the cluster) has the focus.
const STAGE_HAS_FOCUS: &str = "return document.activeElement.matches('svg.stage')";

#[test]
fn scenario_in_the_url_takes_priority_over_the_saved_session() {
    browser_test(async |page| {
        page.open("").await;
        crash_a(&page).await;
        wait_until_saved(&page).await;
        page.open("?scenario=hello").await;
        assert!(page.is_up("A").await);
    });
}

#[test]
fn unreadable_session_is_backed_up_and_reported() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        page.eval::<()>("localStorage.setItem('paxos-session', '{\"version\":99}'); return null")
            .await;
        page.open("").await;
        let shown_text = page.alerts().await.join(" ");
        assert!(
            shown_text.contains("cannot be read") && shown_text.contains("version"),
            "{shown_text}"
        );
        let backup = "return [localStorage.getItem('paxos-session-broken'), localStorage.getItem('paxos-session-broken-2')]";
        assert_eq!(
            page.eval::<[Option<String>; 2]>(backup).await,
            [Some("{\"version\":99}".into()), None]
        );
        page.eval::<()>(
            "URL.createObjectURL = file => { file.text().then(text => { window.saved = text; }); return '#'; };
            HTMLAnchorElement.prototype.click = () => {}; return null",
        )
        .await;
        page.click_button("Save it as a file").await;
        page.wait_until("the file is downloaded", async |page| {
            page.eval("return window.saved === '{\"version\":99}'")
                .await
        })
        .await;
        // A different unreadable session is backed up under a key of its own. A session that is already backed up gets
        // no second key.
        for text in ["what nobody can read", "{\"version\":99}"] {
            let store = "localStorage.setItem('paxos-session', arguments[0]); return null";
            page.eval_with::<()>(store, vec![text.into()]).await;
            page.open("").await;
            page.wait_for_alert("It was moved to Recovered sessions")
                .await;
            assert_eq!(
                page.eval::<[Option<String>; 2]>(backup).await,
                [
                    Some("{\"version\":99}".into()),
                    Some("what nobody can read".into())
                ]
            );
        }
        // The list of scenarios offers the recovered sessions later.
        page.click_button("Scenarios: Hello").await;
        page.click_button("Save paxos-session-broken-2").await;
        page.click_button("Delete paxos-session-broken").await;
        page.wait_until("the backup is deleted", async |page| {
            !page.has_button("Delete paxos-session-broken").await
        })
        .await;
        page.button("Delete paxos-session-broken-2").await;
        let left: [Option<String>; 2] = page.eval(backup).await;
        assert_eq!(left, [None, Some("what nobody can read".into())]);
        assert_eq!(page.focused_name().await, "Open a file");
    });
}

#[test]
fn unreadable_session_is_not_overwritten_if_its_backup_fails() {
    browser_test(async |page| {
        let full = "const set = Storage.prototype.setItem;
            Storage.prototype.setItem = function (name, text) {
                if (name !== 'paxos-session') throw new DOMException('full', 'QuotaExceededError');
                set.call(this, name, text);
            };";
        let page = with_script(&page, full).await;
        page.open("?scenario=hello").await;
        page.eval::<()>(
            "localStorage.setItem('paxos-session', 'what nobody can read'); return null",
        )
        .await;
        page.open("").await;
        page.wait_for_alert("There is no room for a backup").await;
        crash_a(&page).await;
        page.wait_for_alert("Browser storage is unavailable").await;
        let saved = "return localStorage.getItem('paxos-session')";
        assert_eq!(page.eval::<String>(saved).await, "what nobody can read");
    });
}

/// A script that stores the largest unreadable session that fits, in steps of 500,000 characters, and returns its
/// length.
const STORE_LARGEST_SESSION: &str = "
    try { for (let n = 1; ; n++) localStorage.setItem('paxos-session', '{\"version\":99}' + ' '.repeat(n * 5e5)); } catch {}
    return localStorage.getItem('paxos-session').length";

#[test]
fn session_larger_than_half_the_quota_can_be_backed_up() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let length: usize = page.eval(STORE_LARGEST_SESSION).await;
        assert!(length > 1_000_000, "{length}");
        page.open("").await;
        let shown_text = page.alerts().await.join(" ");
        assert!(shown_text.contains("cannot be read"), "{shown_text}");
        let backup = "return localStorage.getItem('paxos-session-broken')?.length ?? 0";
        assert_eq!(page.eval::<usize>(backup).await, length);
        // The crash dialog can back up a session of that size too.
        page.clear_storage().await;
        page.open("").await;
        let length: usize = page.eval(STORE_LARGEST_SESSION).await;
        page.expect_on_console("a fault of the core");
        page.eval::<()>(SIMULATE_CRASH).await;
        page.click_button("Start fresh").await;
        page.wait_until("the page has restarted with a backup", async |page| {
            page.state().await.ready && page.eval::<usize>(backup).await == length
        })
        .await;
    });
}

#[test]
fn session_is_restored_after_a_crash_of_the_core() {
    browser_test(async |page| {
        page.expect_on_console("test crash");
        page.expect_on_console("RuntimeError: unreachable");
        page.expect_on_console("RuntimeError: Unreachable code should not be executed");
        page.open("?crash-test").await;
        crash_a(&page).await;
        wait_until_saved(&page).await;
        // The crash dialog must appear above an open modal dialog.
        page.click_button("Help").await;
        page.button("Close help").await;
        page.eval::<()>("window.dispatchEvent(new Event('paxos:crash-test')); return null")
            .await;
        page.wait_until("the crash dialog is shown", async |page| {
            page.has_button("Copy the report").await
        })
        .await;
        let dialog_text: String = page
            .eval("return document.querySelector('[role=alertdialog]').innerText")
            .await;
        assert!(dialog_text.contains("test crash"), "{dialog_text}");
        page.click_button("Reload with the last session").await;
        page.wait_until("the session is back", async |page| {
            page.eval::<bool>("return location.search === '' && document.documentElement.dataset.ready === 'true'")
                .await
                && !page.is_up("A").await
        })
        .await;
    });
}

/// A script that installs a fake clipboard, which rejects the first write and stores later ones in `window.copied`.
const FAKE_CLIPBOARD: &str = "
    let denied = false;
    Object.defineProperty(navigator, 'clipboard', { value: { writeText: async text => {
        if (!denied) { denied = true; throw new DOMException('no', 'NotAllowedError'); }
        window.copied = text;
    } } });
    return null";

#[test]
fn session_that_crashes_repeatedly_is_backed_up_and_skipped() {
    browser_test(async |page| {
        page.expect_on_console("a fault of the core");
        page.open("").await;
        crash_a(&page).await;
        let session = wait_until_saved(&page).await;
        page.eval::<()>(SIMULATE_CRASH).await;
        page.click_button("Reload with the last session").await;
        page.wait_until("the session is back", async |page| {
            page.eval::<bool>("return !window.old").await
                && page.state().await.ready
                && !page.is_up("A").await
        })
        .await;
        page.eval::<()>(FAKE_CLIPBOARD).await;
        page.eval::<()>(SIMULATE_CRASH).await;
        page.button("Reload").await;
        let dialog_text = "return document.querySelector('[role=alertdialog]').innerText";
        let dialog_text: String = page.eval(dialog_text).await;
        assert!(
            dialog_text.contains("save it from Recovered sessions"),
            "{dialog_text}"
        );
        assert!(!page.has_button("Reload with the last session").await);

        let report = "return window.copied ?? document.activeElement.value ?? ''";
        page.click_button("Copy the report").await;
        page.wait_until("the report is shown for manual copying", async |page| {
            let report: String = page.eval(report).await;
            report.contains("a fault of the core") && report.contains("The last session:\n{")
        })
        .await;
        page.click_button("Copy the report").await;
        page.wait_until("the report is copied", async |page| {
            let copied: Option<String> = page.eval("return window.copied ?? null").await;
            copied.is_some_and(|report| report.contains(&session))
        })
        .await;

        page.click_button("Reload").await;
        page.wait_until("the page has reloaded without the session", async |page| {
            page.eval::<bool>("return !window.old").await
                && page.state().await.ready
                && page.is_up("A").await
        })
        .await;
        let backup = "return localStorage.getItem('paxos-session-broken')";
        assert_eq!(page.eval::<String>(backup).await, session);
    });
}

#[test]
fn the_theme_is_chosen_and_remembered() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let theme = "return document.documentElement.dataset.theme";
        assert_eq!(page.eval::<String>(theme).await, "auto");
        page.click_button("Theme: auto").await;
        page.click_button("Theme: light").await;
        page.wait_until("the page is dark", async |page| {
            page.eval::<String>("return getComputedStyle(document.documentElement).colorScheme")
                .await
                == "dark"
        })
        .await;
        page.open("?scenario=hello").await;
        assert_eq!(page.eval::<String>(theme).await, "dark");
        page.open("?scenario=hello&theme=light").await;
        assert_eq!(page.eval::<String>(theme).await, "light");
    });
}

#[test]
fn edits_to_a_scenario_from_the_url_survive_reloads_but_not_a_new_visit() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        crash_a(&page).await;
        for _ in 0..2 {
            page.reload().await;
            assert!(!page.is_up("A").await);
        }
        page.open("?scenario=hello").await;
        assert!(page.is_up("A").await);
    });
}

#[test]
fn edits_to_a_link_survive_reloads() {
    browser_test(async |page| {
        let link = include_str!("../../../links/hello-in-the-middle.txt");
        page.open(&format!("#{}", link.lines().next().unwrap()))
            .await;
        crash_a(&page).await;
        for _ in 0..2 {
            page.reload().await;
            assert!(!page.is_up("A").await);
        }
    });
}

#[test]
fn undo_after_a_link_returns_to_an_edited_scenario_of_the_same_tab() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        crash_a(&page).await;
        let link = include_str!("../../../links/hello-in-the-middle.txt");
        page.open(&format!("#{}", link.lines().next().unwrap()))
            .await;
        page.wait_until("the link is open", async |page| page.is_up("A").await)
            .await;
        page.click_button("Undo").await;
        page.wait_until("the duel is back", async |page| {
            page.processes().await.contains(&"Q".to_owned())
        })
        .await;
        assert!(!page.is_up("A").await);
    });
}

#[test]
fn sessions_of_three_tabs_are_saved_and_merged() {
    browser_test(async |page| {
        let scenarios = ["duel", "hello", "late-proposer"];
        for (tab, id) in scenarios.into_iter().enumerate() {
            if tab > 0 {
                page.open_tab().await;
            }
            page.open(&format!("?scenario={id}")).await;
        }
        let mut sessions = Vec::new();
        for tab in 0..scenarios.len() {
            page.switch_to_tab(tab).await;
            crash_a(&page).await;
            sessions.push(wait_until_saved(&page).await);
        }
        page.switch_to_tab(0).await;
        page.step().await;
        sessions[0] = wait_until_saved(&page).await;
        let stored = "return Object.entries(localStorage)
            .filter(([key]) => /^paxos-session(-other.*)?$/.test(key)).map(([, text]) => text)";
        let mut stored: Vec<String> = page.eval(stored).await;
        stored.sort();
        sessions.sort();
        assert_eq!(stored, sessions);

        page.open_tab().await;
        page.open("").await;
        let sizes = "return Object.entries(localStorage)
            .filter(([key]) => /^paxos-session(-other.*)?$/.test(key)).map(([, text]) => JSON.parse(text).runs.length)";
        assert_eq!(page.eval::<Vec<usize>>(sizes).await, [3]);
    });
}

//! Tests saving and restoring the session: reloads, competing tabs, unreadable data and crashes.

use std::time::Duration;

use site_tests::{Blog, Page, key, story};

use crate::enduring::hurt;
use crate::failing::FAIL;

/// Waits until local storage holds the page's current session, and returns it.
pub async fn kept(page: &Page) -> String {
    let script = "
        const detail = { session: null };
        dispatchEvent(new CustomEvent('paxos:author', { detail }));
        const stored = localStorage.getItem('paxos-session');
        return stored === detail.session ? stored : null";
    page.wait_for("the session is saved", async |page| {
        Ok(page.ask::<Option<String>>(script).await)
    })
    .await
}

/// Takes a step and crashes A, so that the session differs from a new one.
pub async fn crash_a(page: &Page) {
    page.step().await;
    page.select_process("A").await;
    page.press("Crash A").await;
    page.wait_until("A is down", async |page| !page.is_up("A").await)
        .await;
}

#[test]
fn in_somebody_elses_frame_nothing_kept_is_opened_and_nothing_is_kept() {
    story(async |page| {
        page.open("").await;
        crash_a(&page).await;
        kept(&page).await;
        let site = page.site().to_owned();
        let html = format!(
            "<!doctype html><title>A frame</title><script>
            const place = document.createElement('paxos-playground');
            place.attachShadow({{ mode: 'open' }}).innerHTML = '<iframe src=\"{site}\" width=1200 height=800></iframe>';
            document.documentElement.append(place)</script>"
        );
        let blog = Blog::serve(html, None).await;
        page.visit(&blog.address()).await;
        page.enter(0).await;
        assert!(
            page.is_up("A").await,
            "the frame does not restore the session"
        );
        let said = page.notices().await.join(" ");
        assert!(
            said.contains("saves and restores nothing inside another page"),
            "{said}"
        );
        let keeps = "return document.documentElement.dataset.keeps";
        assert_eq!(page.ask::<String>(keeps).await, "false");
        page.press("Step").await;
        page.press("Theme: auto").await;
        page.ask::<()>("dispatchEvent(new Event('pagehide')); return null")
            .await;
        page.leave().await;
        page.open("").await;
        assert!(!page.is_up("A").await, "the saved session is unchanged");
        page.button("Theme: auto").await;
    });
}

#[test]
fn a_reload_brings_the_session_back() {
    story(async |page| {
        page.open("").await;
        crash_a(&page).await;
        let (time, log) = (page.time().await, page.log().await);
        kept(&page).await;
        page.open("").await;
        assert!(!page.is_up("A").await);
        assert_eq!(page.time().await, time);
        assert_eq!(page.log().await, log);
        assert!(
            page.notices()
                .await
                .join(" ")
                .contains("Restored your last session")
        );
        let focus = "[...document.querySelectorAll('.notice button')].find(b => b.ariaLabel === 'Dismiss').focus(); return null";
        page.ask::<()>(focus).await;
        page.strike(key::ENTER).await;
        page.wait_until("the notice is dismissed", async |page| {
            !page.has_button("Dismiss").await
        })
        .await;
        assert!(
            page.ask::<bool>(ON_STAGE).await,
            "the focus moves to the stage"
        );
        page.open("").await;
        page.press("Start fresh").await;
        page.wait_until("A is up", async |page| page.is_up("A").await)
            .await;
        assert!(page.ask::<bool>(ON_STAGE).await);
    });
}

#[test]
fn who_is_overwritten_by_another_tab_is_told() {
    story(async |page| {
        page.open("").await;
        crash_a(&page).await;
        kept(&page).await;
        page.open_tab().await;
        page.open("").await;
        page.wait_until("the second tab restores the session", async |page| {
            !page.is_up("A").await
        })
        .await;
        page.select_process("B").await;
        page.press("Rename").await;
        page.type_into("New name for B", "Bob").await;
        page.strike(key::ENTER).await;
        page.wait_until("B is renamed", async |page| {
            page.processes().await.contains(&"Bob".into())
        })
        .await;
        kept(&page).await;
        let told = async |page: &Page| page.alerts().await.join(" ").contains("Another tab");
        assert!(!told(&page).await, "the tab that saved last has no alert");
        page.go_to_tab(0).await;
        page.wait_until("the first tab shows an alert", told).await;
    });
}

#[test]
fn what_another_page_has_kept_is_not_lost() {
    story(async |page| {
        page.open("").await;
        page.open_tab().await;
        page.open("").await;
        crash_a(&page).await;
        let others = kept(&page).await;
        // The first tab was open all along and has not seen that session.
        page.go_to_tab(0).await;
        page.step().await;
        page.is_alerted("Another tab had saved a session").await;
        assert!(page.is_up("A").await);
        assert_ne!(kept(&page).await, others);
        let aside = "return localStorage.getItem('paxos-session-other')";
        assert_eq!(page.ask::<String>(aside).await, others);
        page.press("Open it here too").await;
        page.wait_until("the other tab's session is open", async |page| {
            !page.is_up("A").await
        })
        .await;
        assert_eq!(page.alerts().await, [""; 0]);
        assert!(page.ask::<bool>(ON_STAGE).await);
        // The saved session now includes both.
        kept(&page).await;
        page.step().await;
        tokio::time::sleep(Duration::from_millis(1_500)).await;
        assert_eq!(
            page.alerts().await,
            [""; 0],
            "the tab's own save causes no alert"
        );
    });
}

/// A script that returns whether the stage has the focus.
const ON_STAGE: &str = "return document.activeElement.matches('svg.stage')";

#[test]
fn an_address_that_asks_for_something_gets_it() {
    story(async |page| {
        page.open("").await;
        crash_a(&page).await;
        kept(&page).await;
        page.open("?scenario=hello").await;
        assert!(page.is_up("A").await);
    });
}

#[test]
fn what_cannot_be_read_is_put_aside_and_said() {
    story(async |page| {
        page.open("?scenario=hello").await;
        page.ask::<()>("localStorage.setItem('paxos-session', '{\"version\":99}'); return null")
            .await;
        page.open("").await;
        let said = page.alerts().await.join(" ");
        assert!(
            said.contains("cannot be read") && said.contains("version"),
            "{said}"
        );
        let aside = "return [localStorage.getItem('paxos-session-broken'), localStorage.getItem('paxos-session-broken-2')]";
        assert_eq!(
            page.ask::<[Option<String>; 2]>(aside).await,
            [Some("{\"version\":99}".into()), None]
        );
        page.ask::<()>(
            "URL.createObjectURL = file => { file.text().then(text => { window.saved = text; }); return '#'; };
            HTMLAnchorElement.prototype.click = () => {}; return null",
        )
        .await;
        page.press("Save it as a file").await;
        page.wait_until("the file is downloaded", async |page| {
            page.ask("return window.saved === '{\"version\":99}'").await
        })
        .await;
        // A different unreadable session gets its own key, and a repeated one does not.
        for text in ["what nobody can read", "{\"version\":99}"] {
            let keep = "localStorage.setItem('paxos-session', arguments[0]); return null";
            page.ask_with::<()>(keep, vec![text.into()]).await;
            page.open("").await;
            page.is_alerted("It was moved to Recovered sessions").await;
            assert_eq!(
                page.ask::<[Option<String>; 2]>(aside).await,
                [
                    Some("{\"version\":99}".into()),
                    Some("what nobody can read".into())
                ]
            );
        }
        // The library offers the recovered sessions later.
        page.press("Scenarios: Hello").await;
        page.press("Save paxos-session-broken-2").await;
        page.press("Delete paxos-session-broken").await;
        page.wait_until("the backup is deleted", async |page| {
            !page.has_button("Delete paxos-session-broken").await
        })
        .await;
        page.button("Delete paxos-session-broken-2").await;
        let left: [Option<String>; 2] = page.ask(aside).await;
        assert_eq!(left, [None, Some("what nobody can read".into())]);
        assert_eq!(page.focused_name().await, "Open a file");
    });
}

#[test]
fn what_can_be_neither_read_nor_put_aside_stays_where_it_is() {
    story(async |page| {
        let full = "const set = Storage.prototype.setItem;
            Storage.prototype.setItem = function (name, text) {
                if (name !== 'paxos-session') throw new DOMException('full', 'QuotaExceededError');
                set.call(this, name, text);
            };";
        let page = hurt(&page, full).await;
        page.open("?scenario=hello").await;
        page.ask::<()>(
            "localStorage.setItem('paxos-session', 'what nobody can read'); return null",
        )
        .await;
        page.open("").await;
        page.is_alerted("There is no room for a backup").await;
        crash_a(&page).await;
        page.is_alerted("Browser storage is unavailable").await;
        let kept = "return localStorage.getItem('paxos-session')";
        assert_eq!(page.ask::<String>(kept).await, "what nobody can read");
    });
}

/// A script that stores the largest unreadable session that fits, in steps of 500,000 characters, and returns its
/// length.
const LARGEST: &str = "
    try { for (let n = 1; ; n++) localStorage.setItem('paxos-session', '{\"version\":99}' + ' '.repeat(n * 5e5)); } catch {}
    return localStorage.getItem('paxos-session').length";

#[test]
fn what_is_put_aside_may_be_larger_than_half_of_what_fits() {
    story(async |page| {
        page.open("?scenario=hello").await;
        let length: usize = page.ask(LARGEST).await;
        assert!(length > 1_000_000, "{length}");
        page.open("").await;
        let said = page.alerts().await.join(" ");
        assert!(said.contains("cannot be read"), "{said}");
        let aside = "return localStorage.getItem('paxos-session-broken')?.length ?? 0";
        assert_eq!(page.ask::<usize>(aside).await, length);
        // The crash dialog can back up a session of that size too.
        page.forget().await;
        page.open("").await;
        let length: usize = page.ask(LARGEST).await;
        page.expect_on_console("a fault of the core");
        page.ask::<()>(FAIL).await;
        page.press("Start fresh").await;
        page.wait_until("the page has restarted with a backup", async |page| {
            page.state().await.ready && page.ask::<usize>(aside).await == length
        })
        .await;
    });
}

#[test]
fn a_failure_of_the_core_is_survived() {
    story(async |page| {
        page.expect_on_console("test crash");
        page.expect_on_console("RuntimeError: unreachable");
        page.expect_on_console("RuntimeError: Unreachable code should not be executed");
        page.open("?crash-test").await;
        crash_a(&page).await;
        kept(&page).await;
        // The crash dialog must appear above an open modal dialog.
        page.press("Help").await;
        page.button("Close help").await;
        page.ask::<()>("window.dispatchEvent(new Event('paxos:crash-test')); return null")
            .await;
        page.wait_until("the crash dialog is shown", async |page| {
            page.has_button("Copy the report").await
        })
        .await;
        let words: String = page
            .ask("return document.querySelector('[role=alertdialog]').innerText")
            .await;
        assert!(words.contains("test crash"), "{words}");
        page.press("Reload with the last session").await;
        page.wait_until("the session is back", async |page| {
            page.ask::<bool>("return location.search === '' && document.documentElement.dataset.ready === 'true'")
                .await
                && !page.is_up("A").await
        })
        .await;
    });
}

/// A script that installs a fake clipboard, which rejects the first write and stores later ones in `window.copied`.
const CLIPBOARD: &str = "
    let denied = false;
    Object.defineProperty(navigator, 'clipboard', { value: { writeText: async text => {
        if (!denied) { denied = true; throw new DOMException('no', 'NotAllowedError'); }
        window.copied = text;
    } } });
    return null";

#[test]
fn a_session_that_fails_whenever_it_is_opened_is_put_aside() {
    story(async |page| {
        page.expect_on_console("a fault of the core");
        page.open("").await;
        crash_a(&page).await;
        let session = kept(&page).await;
        page.ask::<()>(FAIL).await;
        page.press("Reload with the last session").await;
        page.wait_until("the session is back", async |page| {
            page.ask::<bool>("return !window.old").await
                && page.state().await.ready
                && !page.is_up("A").await
        })
        .await;
        page.ask::<()>(CLIPBOARD).await;
        page.ask::<()>(FAIL).await;
        page.button("Reload").await;
        let words = "return document.querySelector('[role=alertdialog]').innerText";
        let words: String = page.ask(words).await;
        assert!(words.contains("save it from Recovered sessions"), "{words}");
        assert!(!page.has_button("Reload with the last session").await);

        let report = "return window.copied ?? document.activeElement.value ?? ''";
        page.press("Copy the report").await;
        page.wait_until("the report is shown for manual copying", async |page| {
            let report: String = page.ask(report).await;
            report.contains("a fault of the core") && report.contains("The last session:\n{")
        })
        .await;
        page.press("Copy the report").await;
        page.wait_until("the report is copied", async |page| {
            let copied: Option<String> = page.ask("return window.copied ?? null").await;
            copied.is_some_and(|report| report.contains(&session))
        })
        .await;

        page.press("Reload").await;
        page.wait_until("the page has reloaded without the session", async |page| {
            page.ask::<bool>("return !window.old").await
                && page.state().await.ready
                && page.is_up("A").await
        })
        .await;
        let aside = "return localStorage.getItem('paxos-session-broken')";
        assert_eq!(page.ask::<String>(aside).await, session);
    });
}

#[test]
fn the_theme_is_chosen_and_remembered() {
    story(async |page| {
        page.open("?scenario=hello").await;
        let theme = "return document.documentElement.dataset.theme";
        assert_eq!(page.ask::<String>(theme).await, "auto");
        page.press("Theme: auto").await;
        page.press("Theme: light").await;
        page.wait_until("the page is dark", async |page| {
            page.ask::<String>("return getComputedStyle(document.documentElement).colorScheme")
                .await
                == "dark"
        })
        .await;
        page.open("?scenario=hello").await;
        assert_eq!(page.ask::<String>(theme).await, "dark");
        page.open("?scenario=hello&theme=light").await;
        assert_eq!(page.ask::<String>(theme).await, "light");
    });
}

#[test]
fn edits_to_a_scenario_from_the_url_survive_reloads_but_not_a_new_visit() {
    story(async |page| {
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
    story(async |page| {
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
    story(async |page| {
        page.open("?scenario=duel").await;
        crash_a(&page).await;
        let link = include_str!("../../../links/hello-in-the-middle.txt");
        page.open(&format!("#{}", link.lines().next().unwrap()))
            .await;
        page.wait_until("the link is open", async |page| page.is_up("A").await)
            .await;
        page.press("Undo").await;
        page.wait_until("the duel is back", async |page| {
            page.processes().await.contains(&"Q".to_owned())
        })
        .await;
        assert!(!page.is_up("A").await);
    });
}

#[test]
fn the_work_of_three_tabs_is_saved_and_joins_one_session() {
    story(async |page| {
        let scenarios = ["duel", "hello", "late-proposer"];
        for (tab, id) in scenarios.into_iter().enumerate() {
            if tab > 0 {
                page.open_tab().await;
            }
            page.open(&format!("?scenario={id}")).await;
        }
        let mut sessions = Vec::new();
        for tab in 0..scenarios.len() {
            page.go_to_tab(tab).await;
            crash_a(&page).await;
            sessions.push(kept(&page).await);
        }
        page.go_to_tab(0).await;
        page.step().await;
        sessions[0] = kept(&page).await;
        let stored = "return Object.entries(localStorage)
            .filter(([key]) => /^paxos-session(-other.*)?$/.test(key)).map(([, text]) => text)";
        let mut stored: Vec<String> = page.ask(stored).await;
        stored.sort();
        sessions.sort();
        assert_eq!(stored, sessions);

        page.open_tab().await;
        page.open("").await;
        let sizes = "return Object.entries(localStorage)
            .filter(([key]) => /^paxos-session(-other.*)?$/.test(key)).map(([, text]) => JSON.parse(text).runs.length)";
        assert_eq!(page.ask::<Vec<usize>>(sizes).await, [3]);
    });
}

//! Tests the panels that explain a run (events, rules and state), the diagram's time cursor, and undo.

use site_tests::key;
use site_tests::{Page, browser_test};

/// Plays the default scenario to its end, and returns the final time.
async fn play_to_end(page: &Page) -> f64 {
    page.open("?speed=50").await;
    page.play_until_learned("Hello").await;
    page.time().await
}

/// Clicks the first row of the event list that contains `text`.
async fn click_event(page: &Page, text: &str) {
    let script = "for (const b of document.querySelectorAll('ol[aria-label=Events] button'))
        if (b.textContent.includes(arguments[0])) { b.click(); return true } return false";
    assert!(
        page.eval_with::<bool>(script, vec![text.into()]).await,
        "no row says {text:?}"
    );
}

#[test]
fn clicking_an_event_seeks_to_it_and_later_events_stay_listed() {
    browser_test(async |page| {
        let end = play_to_end(&page).await;
        click_event(&page, "“Hello” is chosen").await;
        page.wait_until(
            "the run is back before the value was learned",
            async |page| page.state().await.learned.is_none(),
        )
        .await;
        assert_eq!(page.state().await.chosen.as_deref(), Some("Hello"));
        assert!(page.time().await < end);
        click_event(&page, "learns").await;
        page.wait_until("the value is learned again", async |page| {
            page.state().await.learned.is_some()
        })
        .await;
    });
}

#[test]
fn event_list_is_filtered_by_a_word() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.type_into("Filter events", "votes").await;
        page.wait_until("only votes are listed", async |page| {
            let rows = page.events().await;
            !rows.is_empty() && rows.iter().all(|row| row.text.contains("votes"))
        })
        .await;
        page.type_into("Filter events", "nonsense").await;
        page.wait_until("the list says that nothing matches", async |page| {
            let script = "return document.querySelector('.log').innerText";
            page.eval::<String>(script)
                .await
                .contains("No event matches")
        })
        .await;
    });
}

/// Returns the pseudocode lines that ran in the last step, each with its process.
async fn executed_lines(page: &Page) -> Vec<String> {
    page.eval("return [...document.querySelectorAll('[data-ran]')].map(e => e.dataset.line + ' ' + e.dataset.ran)")
        .await
}

#[test]
fn the_lines_that_ran_are_marked_step_by_step() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.show_tab("Rules").await;
        assert!(executed_lines(&page).await.is_empty());
        page.step().await;
        assert_eq!(executed_lines(&page).await, ["P1 P", "P2 P", "P3 P"]);
        page.step().await;
        let lines = executed_lines(&page).await;
        assert!(
            lines[0].starts_with("A2 ") && lines[1].starts_with("A3 "),
            "{lines:?}"
        );
    });
}

#[test]
fn breaking_a_rule_starts_a_new_run_that_violates_agreement() {
    browser_test(async |page| {
        page.open("?scenario=late-proposer&speed=50&autoplay").await;
        page.wait_until("playback has stopped", async |page| {
            !page.state().await.playing
        })
        .await;
        page.show_tab("Rules").await;
        page.eval::<()>(
            "document.querySelector('[data-rule=own-value-always] input').click(); return null",
        )
        .await;
        page.wait_until("another run begins", async |page| {
            page.run_count().await == 2
        })
        .await;
        page.play().await;
        page.wait_until("agreement breaks", async |page| {
            let script = "return document.documentElement.dataset.violation ?? ''";
            page.eval::<String>(script).await == "agreement"
        })
        .await;
        let broken = "return [...document.querySelectorAll('[data-holds=false]')].map(e => e.dataset.invariant)";
        assert!(
            page.eval::<Vec<String>>(broken)
                .await
                .contains(&"agreement".into())
        );
    });
}

#[test]
fn state_panel_marks_changes_and_counts_message_delays() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        // The key "4" opens the State tab.
        page.press_key("4").await;
        page.step().await;
        page.step().await;
        let new = "return document.querySelector('.holdings .new')?.innerText ?? ''";
        assert!(page.eval::<String>(new).await.contains("promised 1.P"));
        page.play_until_learned("Hello").await;
        page.wait_until("the counts are those of Hello", async |page| {
            let script = "return document.querySelector('.counts').innerText.replace(/\\s+/g, ' ')";
            let counts: String = page.eval(script).await;
            counts.contains("message delays until chosen 3")
                && counts.contains("message delays until learned 4")
        })
        .await;
    });
}

#[test]
fn time_is_scrubbed_by_pointer_and_by_keys() {
    browser_test(async |page| {
        let end = play_to_end(&page).await;
        page.show_timed_diagram().await;
        let script = "document.querySelector('svg.diagram').focus(); return null";
        page.eval::<()>(script).await;
        page.press_key(key::LEFT).await;
        page.wait_until("the time has gone back", async |page| {
            page.time().await < end
        })
        .await;
        page.press_key(key::END).await;
        page.wait_until("the run is at its end", async |page| {
            page.time().await == end
        })
        .await;
        let middle = page.center_of("svg.diagram").await;
        let start = middle.offset(-200.0, 0.0);
        page.drag(site_tests::Pointer::Mouse, middle, start).await;
        page.wait_until("the time has gone back again", async |page| {
            page.time().await < end
        })
        .await;
        page.eval::<()>(script).await;
        page.press_key(key::HOME).await;
        page.wait_until("the run is back at its start", async |page| {
            page.time().await == 0.0
        })
        .await;
    });
}

#[test]
fn crash_is_undone_and_redone() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.step().await;
        page.select_process("A").await;
        page.click_button("Crash A").await;
        page.wait_until("A is down", async |page| !page.is_up("A").await)
            .await;
        page.click_button("Undo").await;
        page.wait_until("A is up", async |page| page.is_up("A").await)
            .await;
        page.click_button("Redo").await;
        page.wait_until("A is down again", async |page| !page.is_up("A").await)
            .await;
    });
}

#[test]
fn first_vote_protocol_shows_only_its_own_rules() {
    browser_test(async |page| {
        page.open("?scenario=first-vote-wins&speed=50").await;
        page.click_button("Play").await;
        let says = "return document.querySelector('.status').innerText";
        page.wait_until("nothing can be chosen any more", async |page| {
            let says = page.eval::<String>(says).await;
            says.contains("Nothing can ever be chosen: the vote is split")
        })
        .await;
        assert_eq!(page.state().await.chosen, None);
        page.show_tab("Rules").await;
        let rules = "return document.querySelector('section.rules')?.textContent ?? ''";
        page.wait_until("the rules are shown", async |page| {
            let rules = page.eval::<String>(rules).await;
            rules.contains("On Suggest(v), if it has not voted: vote ← v")
        })
        .await;
        let rules = page.eval::<String>(rules).await;
        assert!(
            rules.contains("Acceptors forget their vote in a crash"),
            "{rules}"
        );
        for foreign in ["Prepare", "promises", "own-value-always", "accept-is-safe"] {
            assert!(!rules.contains(foreign), "{foreign}: {rules}");
        }
    });
}

/// Waits until `panel` is the only one that is shown, and at least 100 px of it are uncovered and above the playback
/// bar.
async fn wait_for_only(page: &Page, panel: &str) {
    let script = format!(
        "const box = it => document.querySelector(it)?.getBoundingClientRect();
        const shown = ['.acts', '.timeline', '.rules', '.settings'].filter(it => box(it)?.height);
        if (shown.join() != '{panel}') return false;
        const {{ top, bottom }} = box('{panel}');
        const isOnTop = y => document.elementFromPoint(innerWidth / 2, y)?.closest('{panel}') != null;
        return bottom - top >= 100 && isOnTop(top + 1) && isOnTop(top + 99)"
    );
    page.wait_until(panel, async |page| page.eval(&script).await)
        .await;
}

#[test]
fn a_phone_shows_one_panel_at_a_time() {
    browser_test(async |page| {
        for (width, height) in [(390, 844), (360, 740)] {
            page.set_viewport(width, height).await;
            page.open("?speed=5").await;
            page.click_button("Manual delivery").await;
            wait_for_only(&page, ".acts").await;
            for (tab, panel) in [
                ("Diagram", ".timeline"),
                ("Rules", ".rules"),
                ("Diagram", ".timeline"),
                ("Settings", ".settings"),
                ("Diagram", ".timeline"),
                ("Diagram", ".acts"),
            ] {
                page.click_button(tab).await;
                wait_for_only(&page, panel).await;
            }
            page.clear_storage().await;
            page.open("").await;
            page.open_lesson("Hello", "hello").await;
            page.show_tab("Diagram").await;
            wait_for_only(&page, ".timeline").await;
            page.clear_storage().await;
        }
    });
}

#[test]
fn publish_is_in_view_below_the_text() {
    browser_test(async |page| {
        const IS_IN_VIEW: &str =
            "const box = it => document.querySelector(it)?.getBoundingClientRect();
            return box('.script header button:last-child')?.bottom <= box('.sheet')?.bottom";
        for (width, height) in [(680, 800), (360, 740)] {
            page.set_viewport(width, height).await;
            page.open_front_page().await;
            page.click_button("Put a run in your post").await;
            page.wait_until("Publish is in view", async |page| {
                page.eval(IS_IN_VIEW).await
            })
            .await;
            page.clear_storage().await;
        }
    });
}

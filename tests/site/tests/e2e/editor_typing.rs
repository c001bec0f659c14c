//! Tests typing, Undo and Redo in the code editor.

use serde_json::json;
use site_tests::{Page, browser_test, key};

use crate::code_editor::{
    click, edit, open, open_from_menu, seek, stop_timers, text, wait_for_code_without,
    wait_for_text,
};

/// Presses Ctrl and `key` in the editor, with a synthetic event, which works with every driver.
async fn shortcut(page: &Page, key: &str) {
    let script =
        "const init = { key: arguments[0], ctrlKey: true, bubbles: true, cancelable: true };
        document.querySelector('.cm-content').dispatchEvent(new KeyboardEvent('keydown', init));
        return null";
    page.eval_with::<()>(script, vec![key.into()]).await;
}

#[test]
fn typing_beside_an_error_changes_nothing_else() {
    const VIEW: &str = "const { view } = document.querySelector('.cm-content').cmTile.root;";
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        page.field("Code").await.click().await.unwrap();
        // The error stays in place while the user types, as it does until the next pause.
        stop_timers(&page, 400).await;
        // A bar marks the caret.
        for (code, keys, expected) in [
            ("a)|\nb", ["x", "y"], "a)xy\nb"),
            ("a)|\nb", [key::BACKSPACE, "x"], "ax\nb"),
            ("a)|\nb", [key::DELETE, "x"], "a)xb"),
            ("a)|\nb", [key::ENTER, "x"], "a)\nx\nb"),
            ("a)\n|b", ["x", "y"], "a)\nxyb"),
            ("a)\n|", ["x", "y"], "a)\nxy"),
            ("a\nb)|", [key::ENTER, "x"], "a\nb)\nx"),
        ] {
            edit(&page, None, &code.replace('|', "")).await;
            click(&page, ".result footer button").await;
            wait_for_text(&page, ".problem", "Syntax error").await;
            let place =
                format!("{VIEW} view.dispatch({{ selection: {{ anchor: arguments[0] }} }})");
            page.eval_with::<()>(&place, vec![json!(code.find('|'))])
                .await;
            for key in keys {
                page.press_key(key).await;
            }
            let read = format!("{VIEW} return String(view.state.doc)");
            page.wait_until(expected, async |page| {
                page.eval::<String>(&read).await == expected
            })
            .await;
        }
    });
}

#[test]
fn each_undo_takes_effect_before_the_next_key() {
    // Only microtasks run between two key presses on a busy page.
    let script = "const { view } = document.querySelector('.cm-content').cmTile.root, lines = [];
        const microtasks = async () => { for (let i = 0; i < 20; i++) await null; };
        return (async () => {
            for (const insert of ['1', '2', '3']) {
                view.dispatch({ changes: { from: 0, insert }, userEvent: 'input.paste' });
                await microtasks();
            }
            for (const key of ['z', 'z', 'y']) {
                view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key, ctrlKey: true, cancelable: true }));
                await microtasks();
                lines.push(view.state.doc.line(1).text.match(/^\\d*/)[0]);
            }
            return lines;
        })()";
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        assert_eq!(page.eval::<Vec<String>>(script).await, ["21", "1", "21"]);
    });
}

#[test]
fn an_error_leaves_the_last_run_and_undo_brings_the_code_back() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        seek(&page, 1.0).await;
        page.field("Code").await.click().await.unwrap();
        edit(&page, Some("let vote = null"), "let vote = = null").await;
        wait_for_text(&page, ".rules-off", "last run that worked").await;
        assert!(!text(&page, ".problem").await.is_empty());
        assert!(!page.is_up("C").await);
        page.press_key(key::TAB).await;
        assert_ne!(page.focused_name().await, "Code");
        open_from_menu(&page, "Paxos").await;
        wait_for_text(&page, ".cm-content", "Prepare").await;
        page.eval::<()>("history.back(); return null").await;
        wait_for_text(&page, ".cm-content", "= = null").await;
        page.reload().await;
        wait_for_text(&page, ".cm-content", "= = null").await;
        shortcut(&page, "z").await;
        wait_for_text(&page, ".cm-content", "let vote = null").await;
    });
}

#[test]
fn undo_in_the_editor_reverts_a_later_crash_first() {
    browser_test(async |page| {
        let page = open(page, "paxos-on-disk").await;
        edit(&page, Some(""), "/* mine */ ").await;
        page.click_button("Step").await;
        wait_for_text(&page, ".cm-line.runs", "function propose").await;
        page.select_process("P").await;
        page.click_button("Crash P").await;
        page.wait_until("P is down", async |page| !page.is_up("P").await)
            .await;
        page.select_process("P").await;
        wait_for_text(&page, ".inspector", "keeps only what is on disk").await;
        assert_eq!(text(&page, ".inspector .variables").await, "disk.round = 1");
        shortcut(&page, "z").await;
        page.wait_until("P is up", async |page| page.is_up("P").await)
            .await;
        assert!(text(&page, ".cm-content").await.contains("mine"));
        shortcut(&page, "z").await;
        wait_for_code_without(&page, "mine").await;
    });
}

#[test]
fn redo_works_after_undoing_everything_and_reloading() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        edit(&page, Some("let vote"), "/* mine */ let vote").await;
        shortcut(&page, "z").await;
        wait_for_code_without(&page, "mine").await;
        page.reload().await;
        assert!(!text(&page, ".cm-content").await.contains("mine"));
        shortcut(&page, "y").await;
        wait_for_text(&page, ".cm-content", "/* mine */").await;
    });
}

/// The second use changes nothing, so it must not add a step to the undo history.
#[test]
fn one_undo_reverts_a_solution_that_was_used_twice() {
    browser_test(async |page| {
        let page = open(page, "one-acceptor").await;
        edit(&page, Some(""), "/* mine */ ").await;
        for _ in 0..2 {
            page.click_button("Solution").await;
            page.click_button("Use this code").await;
        }
        wait_for_code_without(&page, "mine").await;
        page.click_button("Undo").await;
        wait_for_text(&page, ".cm-content", "/* mine */").await;
    });
}

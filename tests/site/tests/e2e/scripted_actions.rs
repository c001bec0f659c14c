//! Tests viewing and removing a scenario's scripted actions, and that an edited cluster runs without them.

use site_tests::{Page, browser_test};

/// Returns the labels of the scripted actions that are still pending.
async fn pending_actions(page: &Page) -> Vec<String> {
    page.eval("return [...document.querySelectorAll('[data-plan]')].map(e => e.getAttribute('aria-label'))")
        .await
}

const REMOVE_HELLO: &str = "Remove from the script: P will propose “Hello” at 0 ms";

async fn wait_for_pending(page: &Page, wanted: &[&str]) {
    let what = format!("the pending scripted actions are {wanted:?}");
    page.wait_until(&what, async |page| pending_actions(page).await == wanted)
        .await;
}

#[test]
fn scripted_action_is_shown_and_can_be_removed() {
    browser_test(async |page| {
        page.open("").await;
        page.show_tab("Messages").await;
        wait_for_pending(&page, &[REMOVE_HELLO]).await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        let at = page.center_of("[data-plan=P]").await;
        page.tap(site_tests::Pointer::Mouse, at).await;
        wait_for_pending(&page, &[]).await;
        let play = page.button("Play").await;
        assert_eq!(
            play.attr("aria-disabled").await.unwrap().as_deref(),
            Some("true")
        );
        page.click_button("Undo").await;
        wait_for_pending(&page, &[REMOVE_HELLO]).await;
        // Remove the action with Enter, then with Space, and then from the list.
        page.tab_to(REMOVE_HELLO).await;
        page.press_key(site_tests::key::ENTER).await;
        wait_for_pending(&page, &[]).await;
        page.click_button("Undo").await;
        wait_for_pending(&page, &[REMOVE_HELLO]).await;
        page.tab_to(REMOVE_HELLO).await;
        page.press_key(" ").await;
        wait_for_pending(&page, &[]).await;
        page.click_button("Undo").await;
        wait_for_pending(&page, &[REMOVE_HELLO]).await;
        page.click_button("Remove all scripted actions").await;
        wait_for_pending(&page, &[]).await;
    });
}

#[test]
fn removing_a_scripted_action_mid_run_can_be_undone() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        page.step().await;
        page.show_tab("Messages").await;
        let drop = page.wait_for("a scripted action is pending", async |page| {
            Ok(pending_actions(page).await.into_iter().next())
        });
        let name = drop.await;
        assert!(name.contains("Q will propose"), "{name}");
        page.click_button(&name).await;
        page.wait_until("the action is removed", async |page| {
            !pending_actions(page).await.contains(&name)
        })
        .await;
        page.show_tab("Events").await;
        assert!(page.has_event("removed from the script").await);
        page.click_button("Undo").await;
        page.wait_until("the action is back", async |page| {
            pending_actions(page).await.contains(&name)
        })
        .await;
    });
}

#[test]
fn editing_the_cluster_removes_the_scripted_proposal() {
    browser_test(async |page| {
        page.open("").await;
        page.click_button("Add acceptor").await;
        page.wait_until("the acceptor is added", async |page| {
            page.processes().await.len() == 6
        })
        .await;
        // The scripted value moves to the proposer's field and waits for the user.
        let shown_text = page.notices().await.join(" ");
        assert!(
            shown_text.contains("Press Play to propose “Hello”"),
            "{shown_text}"
        );
        wait_for_pending(&page, &[]).await;
        assert_eq!(
            page.eval::<String>("return document.querySelector('.log .nothing').textContent")
                .await,
            "Nothing has happened yet. Propose a value to begin."
        );
        page.click_button("Undo").await;
        wait_for_pending(&page, &[REMOVE_HELLO]).await;
    });
}

#[test]
fn a_scripted_drop_has_a_label_beside_that_of_the_partition() {
    browser_test(async |page| {
        let scenario = r#"{"version": 1, "processes": [{"id": "P", "roles": ["proposer"]},
            {"id": "A", "roles": ["acceptor"]}, {"id": "B", "roles": ["acceptor"]}], "script": [
            {"at": 5, "do": "drop", "message": {"kind": "prepare", "from": "P", "to": "A", "nth": 1}},
            {"at": 9, "do": "partition", "groups": [["P", "A"], ["B"]]}]}"#;
        page.open("").await;
        crate::trace_validation::paste(&page, scenario).await;
        let labels =
            "return [...document.querySelectorAll('.plan')].map(e => e.textContent.split(' ')[0])";
        page.wait_until("both faults have a label", async |page| {
            page.eval::<Vec<String>>(labels).await == ["drop", "partition"]
        })
        .await;
    });
}

#[test]
fn a_label_says_whether_the_script_repairs_its_fault() {
    browser_test(async |page| {
        let scenario = r#"{"version": 1, "processes": [{"id": "P", "roles": ["proposer"]},
            {"id": "A", "roles": ["acceptor"]}, {"id": "B", "roles": ["acceptor"]}], "script": [
            {"at": 5, "do": "crash", "process": "A"}, {"at": 6, "do": "crash", "process": "B"},
            {"at": 7, "do": "partition", "groups": [["P", "A"], ["B"]]},
            {"at": 8, "do": "restart", "process": "B"}, {"at": 9, "do": "heal"}]}"#;
        page.open("").await;
        crate::trace_validation::paste(&page, scenario).await;
        let labels = "return [...document.querySelectorAll('.plan')].map(e => e.textContent.includes('for a while'))";
        page.wait_until("only the crash of A is for good", async |page| {
            page.eval::<Vec<bool>>(labels).await == [false, true, true]
        })
        .await;
    });
}

#[test]
fn a_proposer_has_labels_for_its_proposal_and_its_crash() {
    browser_test(async |page| {
        let scenario = r#"{"version": 1, "processes": [{"id": "P", "roles": ["proposer"]},
            {"id": "A", "roles": ["acceptor"]}], "script": [
            {"at": 0, "do": "propose", "process": "P", "value": "x"}, {"at": 5, "do": "crash", "process": "P"}]}"#;
        page.open("").await;
        crate::trace_validation::paste(&page, scenario).await;
        let labels =
            "return [...document.querySelectorAll('.plan')].map(e => e.textContent.split(' ')[2])";
        page.wait_until("both actions have a label", async |page| {
            page.eval::<Vec<String>>(labels).await == ["propose", "crash"]
        })
        .await;
    });
}

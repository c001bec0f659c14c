//! Tests that the code editor keeps typed code when storage is full or another tab changes it, and that the editor
//! opens the share links and browser storage that earlier releases wrote. `crates/ui-programs` tests the runs and
//! captions that those contain.

use serde_json::Value;
use site_tests::{Page, browser_test, key};

use crate::code_editor::{edit, open, open_from_menu, text, wait_for_text};

const LINKS: &str = include_str!("../../../compat/03d36b2c/page-links.json");
const STORAGE: &str = include_str!("../../../compat/03d36b2c/page-storage.json");
const LINKS_V2: &str = include_str!("../../../compat/971cde02/page-links.json");
const STORAGE_V2: &str = include_str!("../../../compat/971cde02/page-storage.json");
const LINKS_WITH_TEXT: &str = include_str!("../../../compat/0fe6cea6/page-links.json");
const STORAGE_WITH_TEXT: &str = include_str!("../../../compat/0fe6cea6/page-storage.json");
const LINKS_WITH_LABELS: &str = include_str!("../../../compat/af1019e0/page-links.json");
const STORAGE_WITH_LABELS: &str = include_str!("../../../compat/af1019e0/page-storage.json");

/// A script that copies its argument into local storage.
const STORE: &str = "Object.assign(localStorage, arguments[0]); return null";
/// A script that fills local storage completely.
const FILL_STORAGE: &str = "for (let size = 1 << 20, key = 0; size >= 1;) {
        try { localStorage.setItem(key++, 'x'.repeat(size)); } catch { size >>= 1; }
    }
    return null";
/// A script that returns whether the page would warn before it is closed.
const WARNS_BEFORE_LEAVING: &str = "const event = new Event('beforeunload', { cancelable: true });
    dispatchEvent(event);
    return event.defaultPrevented";

async fn start_new_program(page: &Page) {
    page.eval::<()>("document.querySelector('.opens-scenarios').click(); return null")
        .await;
    page.click_button("New program").await;
    wait_for_text(page, ".opens-scenarios", "My program").await;
}

#[test]
fn full_storage_loses_no_program_while_the_tab_is_open() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        page.eval::<()>(FILL_STORAGE).await;
        edit(&page, None, "// first").await;
        start_new_program(&page).await;
        edit(&page, None, "// second").await;
        wait_for_text(&page, ".unsaved", ", edited”, “My program”").await;
        assert!(page.eval::<bool>(WARNS_BEFORE_LEAVING).await);
        page.eval::<()>("history.back(); return null").await;
        wait_for_text(&page, ".cm-content", "// first").await;

        page.eval::<()>("localStorage.clear(); return null").await;
        edit(&page, None, "// first, again").await;
        page.wait_until("the banner is gone", async |page| {
            text(page, ".unsaved").await.is_empty()
        })
        .await;
        assert!(!page.eval::<bool>(WARNS_BEFORE_LEAVING).await);
        page.open("?code=paxos").await;
        open_from_menu(&page, "My program").await;
        wait_for_text(&page, ".cm-content", "// second").await;
    });
}

#[test]
fn title_changed_in_another_tab_survives_an_edit() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        start_new_program(&page).await;
        let own_query: String = page.eval("return location.search").await;
        page.open_tab().await;
        page.open(&own_query).await;
        page.click_button("Programs: My program").await;
        page.type_into("Title", "Renamed").await;
        page.press_key(key::TAB).await;
        page.switch_to_tab(0).await;
        wait_for_text(&page, ".opens-scenarios", "Renamed").await;
        edit(&page, Some(""), "// edited\n").await;
        page.reload().await;
        wait_for_text(&page, ".opens-scenarios", "Renamed").await;
        wait_for_text(&page, ".cm-content", "// edited").await;
    });
}

/// Asserts that the editor's title and code match a recorded case.
async fn assert_document(page: &Page, expected: &Value) {
    let shown = "return {
        title: document.title.replace(' – Paxos Playground', ''),
        code: String(document.querySelector('.cm-content').cmTile.root.view.state.doc),
    }";
    for (field, value) in page.eval::<Value>(shown).await.as_object().unwrap() {
        assert_eq!(*value, expected[field], "{field}");
    }
}

/// Asserts that the editor's title, code and verdict match a recorded case.
async fn assert_editor(page: &Page, expected: &Value) {
    assert_document(page, expected).await;
    page.wait_until("the check gives the recorded verdict", async |page| {
        let verdict = "return document.querySelector('.result').dataset.verdict";
        page.eval::<Value>(verdict).await == expected["verdict"]
    })
    .await;
}

/// Opens the menu of programs, and asserts that it has these entries.
async fn assert_menu(page: &Page, entries: &Value) {
    page.eval::<()>("document.querySelector('.opens-scenarios').click(); return null")
        .await;
    for entry in entries.as_array().unwrap() {
        let entry = entry.as_str().unwrap().replace(" ✓", "✓");
        wait_for_text(page, ".shelf li", &entry).await;
    }
}

/// Opens the list of scenarios, and asserts that it marks these as seen.
async fn assert_seen(page: &Page, ids: &Value) {
    page.open("?scenario=duel").await;
    page.eval::<()>("document.querySelector('.opens-scenarios').click(); return null")
        .await;
    let seen =
        "return [...document.querySelectorAll('.seen')].map(button => button.dataset.scenario)";
    page.wait_until(&format!("{ids} are marked as seen"), async |page| {
        page.eval::<Value>(seen).await == *ids
    })
    .await;
}

#[test]
fn released_links_restore_title_code_and_verdict() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        let cases: Vec<Value> = serde_json::from_str(LINKS).unwrap();
        let cases = Vec::from_iter(cases.iter().filter(|case| case["editor"].is_object()));
        assert_eq!(cases.len(), 4);
        for case in cases {
            let [query, fragment] = ["query", "fragment"].map(|key| case[key].as_str().unwrap());
            page.visit("about:blank").await;
            page.open(&format!("{query}{fragment}")).await;
            if query.contains("embed") {
                page.click_button("Check").await;
            }
            assert_editor(&page, &case["editor"]).await;
        }
    });
}

#[test]
fn released_storage_restores_programs_and_exercises() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        let cases: Vec<Value> = serde_json::from_str(STORAGE).unwrap();
        let case = &cases[0];
        page.eval_with::<()>(STORE, vec![case["localStorage"].clone()])
            .await;
        page.open(case["query"].as_str().unwrap()).await;
        assert_editor(&page, &case["editor"]).await;
        assert_menu(&page, &case["menu"]).await;
        page.open(case["exercise"]["query"].as_str().unwrap()).await;
        assert_editor(&page, &case["exercise"]).await;
    });
}

/// Opens each recorded link or storage in these files, and compares the page with the recording.
fn assert_reopened(files: [&'static str; 2]) {
    browser_test(async move |page| {
        let page = open(page, "first-vote").await;
        let cases = files.map(|json| serde_json::from_str::<Vec<Value>>(json).unwrap());
        for case in cases.concat() {
            page.clear_storage().await;
            page.eval_with::<()>(STORE, vec![case["localStorage"].clone()])
                .await;
            let url = ["query", "fragment"].map(|key| case[key].as_str().unwrap_or(""));
            page.open(&url.concat()).await;
            let attributes = "return Object.fromEntries(Object.keys(arguments[0])
                .map(name => [name, document.documentElement.getAttribute(name)]))";
            let expected = &case["expect"];
            page.wait_until(&format!("the page has {expected}"), async |page| {
                page.eval_with::<Value>(attributes, vec![expected.clone()])
                    .await
                    == *expected
            })
            .await;
            if let Some(editor) = case.get("editor") {
                assert_document(&page, editor).await;
            }
            if let Some(title) = case["title"].as_str() {
                assert!(page.title().await.starts_with(title), "{title}");
            }
            if let Some(stages) = case["stages"].as_u64() {
                let count = "return document.querySelectorAll('svg.stage').length";
                page.wait_until("each run has its stage", async |page| {
                    page.eval::<u64>(count).await == stages
                })
                .await;
            }
            if let Some(menu) = case.get("menu") {
                assert_menu(&page, menu).await;
            }
            if let Some(seen) = case.get("seen") {
                assert_seen(&page, seen).await;
            }
        }
    });
}

#[test]
fn released_v2_links_and_storage_open_where_they_were_left() {
    assert_reopened([STORAGE_V2, LINKS_V2]);
}

#[test]
fn released_text_scripts_rounds_and_origins_open_where_they_were_left() {
    assert_reopened([STORAGE_WITH_TEXT, LINKS_WITH_TEXT]);
}

#[test]
fn released_labels_views_languages_and_progress_open_where_they_were_left() {
    assert_reopened([STORAGE_WITH_LABELS, LINKS_WITH_LABELS]);
}

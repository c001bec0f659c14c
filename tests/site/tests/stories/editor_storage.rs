//! The code editor loses nothing that was typed, and opens what its release stored.

use serde_json::Value;
use site_tests::{Page, key, story};

use crate::code_editor::{edit, open, seek, shows, text};

const LINKS: &str = include_str!("../../../compat/03d36b2c/page-links.json");
const STORAGE: &str = include_str!("../../../compat/03d36b2c/page-storage.json");

const FILL: &str = "for (let size = 1 << 20, key = 0; size >= 1;) {
        try { localStorage.setItem(key++, 'x'.repeat(size)); } catch { size >>= 1; }
    }
    return null";
const ASKS_BEFORE_LEAVING: &str = "const event = new Event('beforeunload', { cancelable: true });
    dispatchEvent(event);
    return event.defaultPrevented";

async fn choose(page: &Page, label: &str, option: &str) {
    let options = page.options(label).await;
    let position = options.iter().position(|known| known == option);
    page.choose(label, position.expect(option)).await;
}

#[test]
fn full_storage_loses_no_program_while_the_tab_is_open() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        page.ask::<()>(FILL).await;
        edit(&page, None, "// first").await;
        page.press_in("More", "New program").await;
        edit(&page, None, "// second").await;
        shows(&page, ".unsaved", ", edited”, “My program”").await;
        assert!(page.ask::<bool>(ASKS_BEFORE_LEAVING).await);
        page.ask::<()>("history.back(); return null").await;
        shows(&page, ".cm-content", "// first").await;

        page.ask::<()>("localStorage.clear(); return null").await;
        edit(&page, None, "// first, again").await;
        assert_eq!(text(&page, ".unsaved").await, "");
        assert!(!page.ask::<bool>(ASKS_BEFORE_LEAVING).await);
        page.open("?code=paxos").await;
        choose(&page, "Program", "My program").await;
        shows(&page, ".cm-content", "// second").await;
    });
}

#[test]
fn escape_keeps_a_note_and_a_second_tab_keeps_a_new_title() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        page.press_in("More", "New program").await;
        shows(&page, ".transport .count", "/4").await;
        seek(&page, 1).await;
        page.press_in("More", "Add note").await;
        let field = page.field("Note on step 1").await;
        field.send_keys("Look here").await.unwrap();
        page.strike(key::ESCAPE).await;
        shows(&page, ".told", "Look here").await;

        let own: String = page.ask("return location.search").await;
        page.open_tab().await;
        page.open(&own).await;
        page.press_in("More", "Rename").await;
        page.type_into("Title", "Renamed").await;
        page.press("Save").await;
        page.go_to_tab(0).await;
        shows(&page, ".bar option:checked", "Renamed").await;
        edit(&page, Some(""), "// edited\n").await;
        page.reload().await;
        shows(&page, ".bar option:checked", "Renamed").await;
    });
}

/// Compares the run on the stage with a recorded one.
async fn assert_run(page: &Page, expected: &Value) {
    let count = format!("/{}", expected["steps"]);
    shows(page, ".transport .count", &count).await;
    for (step, note) in expected["notes"].as_object().unwrap() {
        seek(page, step.parse().unwrap()).await;
        shows(page, ".told", note.as_str().unwrap()).await;
    }
}

async fn assert_editor(page: &Page, expected: &Value) {
    assert_run(page, expected).await;
    let shown = "return {
        title: document.title.replace(' · Paxos Playground', ''),
        code: String(document.querySelector('.cm-content').cmTile.root.view.state.doc),
        branches: [...document.querySelectorAll('.transport option')].map(it => it.textContent),
    }";
    for (field, value) in page.ask::<Value>(shown).await.as_object().unwrap() {
        assert_eq!(*value, expected[field], "{field}");
    }
    page.wait_until("the check gives the recorded verdict", async |page| {
        let verdict = "return document.querySelector('.result').dataset.verdict";
        page.ask::<Value>(verdict).await == expected["verdict"]
    })
    .await;
}

#[test]
fn released_links_open_whole() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        let cases: Vec<Value> = serde_json::from_str(LINKS).unwrap();
        let cases = Vec::from_iter(cases.iter().filter(|case| case["editor"].is_object()));
        assert_eq!(cases.len(), 4);
        for case in cases {
            let [query, fragment] = ["query", "fragment"].map(|key| case[key].as_str().unwrap());
            page.visit("about:blank").await;
            page.open(&format!("{query}{fragment}")).await;
            if query.contains("embed") {
                page.press("Check").await;
            }
            assert_editor(&page, &case["editor"]).await;
        }
    });
}

#[test]
fn released_storage_opens_whole() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        let cases: Vec<Value> = serde_json::from_str(STORAGE).unwrap();
        let case = &cases[0];
        let store = "Object.assign(localStorage, arguments[0]); return null";
        page.ask_with::<()>(store, vec![case["localStorage"].clone()])
            .await;
        page.open(case["query"].as_str().unwrap()).await;
        assert_editor(&page, &case["editor"]).await;
        for entry in case["menu"].as_array().unwrap() {
            shows(&page, ".bar select", entry.as_str().unwrap()).await;
        }
        page.choose("Branch", 0).await;
        assert_run(&page, &case["firstBranch"]).await;
        page.open(case["exercise"]["query"].as_str().unwrap()).await;
        assert_editor(&page, &case["exercise"]).await;
    });
}

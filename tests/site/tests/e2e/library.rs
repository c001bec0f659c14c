//! Tests the scenario library: searching, opening dropped files, editing a scenario as JSON, and exporting a run.

use site_tests::{Host, Page, Pointer, browser_test, key};

/// Returns the ids of the scenarios that the library lists.
async fn listed_scenarios(page: &Page) -> Vec<String> {
    let script =
        "return [...document.querySelectorAll('[data-scenario]')].map(b => b.dataset.scenario)";
    page.eval(script).await
}

async fn open_library(page: &Page) {
    page.click_button("Scenarios: Hello").await;
    page.wait_until("the library is open", async |page| {
        !listed_scenarios(page).await.is_empty()
    })
    .await;
}

/// Drops a file on the page with a synthetic `drop` event.
pub async fn drop_file(page: &Page, name: &str, text: &str) {
    let script = "const data = new DataTransfer();
        data.items.add(new File([arguments[1]], arguments[0], { type: 'application/json' }));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
        return null";
    page.eval_with::<()>(script, vec![name.into(), text.into()])
        .await;
}

/// Drops several files at once, given as names and contents.
async fn drop_files(page: &Page, files: &[(&str, &str)]) {
    let script = "const data = new DataTransfer();
        for (const [name, text] of arguments[0]) data.items.add(new File([text], name, { type: 'application/json' }));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
        return null";
    let files = files
        .iter()
        .map(|(name, text)| serde_json::json!([name, text]));
    page.eval_with::<()>(script, vec![files.collect()]).await;
}

const CUSTOM: &str = r#"{"version": 1, "id": "mine", "title": "Mine", "processes": [
    {"id": "X", "roles": ["proposer"]}, {"id": "Y", "roles": ["acceptor", "learner"]}]}"#;

#[test]
fn a_scenario_is_found_by_a_word_and_opened() {
    browser_test(async |page| {
        page.open("").await;
        open_library(&page).await;
        let all = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../crates/scenario/src/scenario/library"
        );
        let all = std::fs::read_dir(all).expect("the library folder exists");
        assert_eq!(listed_scenarios(&page).await.len(), all.count());
        page.type_into("Search, or ask a question", "DUEL").await;
        page.wait_until("three scenarios are found", async |page| {
            page.eval("return ['duel', 'duel-ends', 'log-duel'].every(id => document.querySelector(`dialog [data-opens=${id}]`))").await
        })
        .await;
        page.tap(
            Pointer::Mouse,
            page.center_of("[data-opens=duel-ends]").await,
        )
        .await;
        page.wait_until("the duel is open", async |page| {
            page.title()
                .await
                .starts_with("Random backoff ends the duel")
        })
        .await;
        // The focused button was removed when the dialog closed, so the focus moves to the drawing of the cluster.
        assert_eq!(page.focused_name().await, "Cluster");
    });
}

#[test]
fn dropped_file_opens_and_an_invalid_one_is_reported() {
    browser_test(async |page| {
        page.open("").await;
        drop_file(&page, "mine.json", CUSTOM).await;
        page.wait_until("the file is open", async |page| {
            page.with_role("proposer").await == ["X"]
        })
        .await;
        drop_file(&page, "odd.json", "{\"version\": 1, \"processes\": 3}").await;
        page.wait_until("the field is named", async |page| {
            let alerts = page.alerts().await.join(" ");
            alerts.contains("odd.json cannot be opened") && alerts.contains("processes")
        })
        .await;
        assert_eq!(page.with_role("proposer").await, ["X"], "nothing is lost");
    });
}

#[test]
fn several_dropped_files_open_and_failures_are_reported() {
    browser_test(async |page| {
        page.open("").await;
        let other = CUSTOM.replace("Mine", "Other");
        let files = [
            ("mine.json", CUSTOM),
            ("odd.json", "{}"),
            ("other.json", &other),
            ("no.json", "no"),
        ];
        drop_files(&page, &files).await;
        page.wait_until("both valid files are open", async |page| {
            page.run_count().await == 3
        })
        .await;
        assert_eq!(page.title().await, "Other, run 3 – Paxos Playground");
        let shown_text = page.notices().await.join(" ");
        for words in [
            "Opened 2 of 4 files",
            "odd.json cannot be opened",
            "no.json cannot be opened",
        ] {
            assert!(shown_text.contains(words), "{words}: {shown_text}");
        }
        let many: Vec<(&str, &str)> = vec![("mine.json", CUSTOM); 23];
        drop_files(&page, &many).await;
        page.wait_until("the skipped files are reported", async |page| {
            page.notices()
                .await
                .join(" ")
                .contains("3 more files were not opened")
        })
        .await;
        assert_eq!(page.run_count().await, 23);
    });
}

#[test]
fn file_dropped_on_a_fresh_page_opens() {
    browser_test(async |page| {
        page.clear_storage().await;
        page.open("").await;
        drop_file(&page, "mine.json", CUSTOM).await;
        page.wait_until("the file is open", async |page| {
            page.title().await == "Mine, run 2 – Paxos Playground"
        })
        .await;
    });
}

#[test]
fn page_title_names_the_current_scenario() {
    browser_test(async |page| {
        page.open("").await;
        assert_eq!(page.title().await, "Hello – Paxos Playground");
        page.open("?scenario=duel").await;
        assert_eq!(page.title().await, "Dueling proposers – Paxos Playground");
        page.open_scenario("Dueling proposers", "hello").await;
        page.wait_until("the title names the new scenario", async |page| {
            page.title().await == "Hello – Paxos Playground"
        })
        .await;
        page.open("?embed&scenario=late-proposer").await;
        page.wait_until("an embed has a title too", async |page| {
            page.title().await == "A late proposer adopts the chosen value – Paxos Playground"
        })
        .await;
    });
}

#[test]
fn scenario_is_edited_as_json_and_an_error_keeps_the_text() {
    browser_test(async |page| {
        page.open("").await;
        open_library(&page).await;
        page.click_button("Edit scenario").await;
        let field = "Scenario as JSON";
        let text: String = page
            .eval("return document.querySelector('.own textarea').value")
            .await;
        assert!(text.contains("\"hello\""), "{text}");
        assert!(
            !text.contains("\"until\""),
            "no time limit is added: {text}"
        );
        let wrong = text.replace("\"proposer\"", "\"king\"");
        page.paste_into(field, &wrong).await;
        page.click_button("Apply changes").await;
        page.wait_until("the mistake is named", async |page| {
            page.alerts().await.join(" ").contains("king")
        })
        .await;
        let field_text: String = page
            .eval("return document.querySelector('.own textarea').value")
            .await;
        assert_eq!(field_text, wrong);
        page.paste_into(field, CUSTOM).await;
        page.click_button("Apply changes").await;
        page.wait_until("the edited scenario is open", async |page| {
            page.with_role("proposer").await == ["X"]
        })
        .await;
    });
}

#[test]
fn missing_scripts_and_failed_downloads_are_reported() {
    browser_test(async |page| {
        let host = Host::serve().await;
        for script in ["export.js", "author.js"] {
            host.rename(script, &format!("away-{script}"));
        }
        for words in [
            "404",
            "export.js",
            "author.js",
            "MIME",
            "resource failed",
            "fetched",
        ] {
            page.expect_on_console(words);
        }
        let page = page.on_host(&host);
        page.open("?scenario=hello").await;
        let shows_fallback = async |page: &Page| {
            page.eval::<bool>("return document.querySelector('dialog[open]')?.innerText.includes('If nothing appears') ?? false").await
        };
        page.share("Export data").await;
        page.wait_until("the Share dialog shows its fallback text", shows_fallback)
            .await;
        page.click_button("Close share").await;
        open_library(&page).await;
        page.eval::<()>("URL.createObjectURL = () => { throw new Error('no'); }; return null")
            .await;
        page.click_button("Save scenario").await;
        page.wait_until("the failed download is reported", async |page| {
            page.alerts()
                .await
                .join(" ")
                .contains("could not save hello.json")
        })
        .await;
        page.click_button("Close scenarios").await;
        page.open_embed_dialog().await;
        page.wait_until("the Embed dialog shows its fallback text", shows_fallback)
            .await;
    });
}

/// A script that intercepts downloads, and records their names and texts in `window.saved`. `window.given` holds the
/// blob URLs that have not been revoked.
const CAPTURE_DOWNLOADS: &str = "window.saved = [];
    window.given = new Set();
    const texts = new Map(), real = URL.createObjectURL, revoke = URL.revokeObjectURL;
    URL.revokeObjectURL = address => { given.delete(address); revoke.call(URL, address); };
    URL.createObjectURL = blob => { const address = real.call(URL, blob); texts.set(address, blob.text()); given.add(address); return address; };
    HTMLAnchorElement.prototype.click = function () {
        const name = this.download, address = this.href;
        saved.push({ name, text: null });
        const one = saved.at(-1);
        texts.get(address).then(text => { one.text = text });
    }; return null";

#[test]
fn run_is_exported_in_every_format() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.eval::<()>(CAPTURE_DOWNLOADS).await;
        open_library(&page).await;
        page.click_button("Save scenario").await;
        let given: usize = page.eval("return given.size").await;
        assert_eq!(
            given, 1,
            "the blob URL stays valid for browsers that read it later"
        );
        page.press_key(key::ESCAPE).await;
        page.share("Save a picture").await;
        for label in [
            "Download SVG",
            "Download PNG",
            "Download Mermaid",
            "Download ShiViz log",
            "Download ITF trace",
            "Download TLA+ model",
            "Download Scenario",
        ] {
            if label == "Download Mermaid" {
                page.click_button("Back").await;
                page.click_button("Export data").await;
            }
            page.click_button(label).await;
            page.wait_until(&format!("{label} is saved"), async |page| {
                let shown_text = page.notices().await.join(" ");
                shown_text.contains("Saved ") && !shown_text.contains("Exporting")
            })
            .await;
        }
        let all = "return saved.every(one => one.text !== null)
            ? saved.map(one => [one.name, one.text.slice(0, 60).trim()]) : null";
        let saved = page
            .wait_for("all downloads are recorded", async |page| {
                Ok(page.eval::<Option<Vec<(String, String)>>>(all).await)
            })
            .await;
        let begins = |name: &str, with: &str| {
            let found = saved.iter().find(|(known, _)| known == name);
            let (_, text) = found.unwrap_or_else(|| panic!("no {name} in {saved:?}"));
            assert!(text.contains(with), "{name}: {text}");
        };
        begins("hello.json", "\"version\": 1");
        begins("hello.svg", "<svg");
        begins("hello.png", "PNG");
        begins("hello.mmd", "sequenceDiagram");
        begins("hello.log", "?<host>");
        begins("hello.itf.json", "#meta");
        begins("PaxosHello.tla", "MODULE PaxosHello");
        begins("PaxosHello.cfg", "");
        assert_eq!(saved.len(), 9);
    });
}

#[test]
fn run_is_exported_from_the_share_dialog_by_keyboard_on_a_phone() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        page.set_viewport(390, 844).await;
        page.eval::<()>(CAPTURE_DOWNLOADS).await;
        page.tab_to("More").await;
        page.press_key(key::ENTER).await;
        page.tab_to("Share").await;
        page.press_key(key::ENTER).await;
        page.tab_to("Save a picture").await;
        page.press_key(key::ENTER).await;
        page.wait_until("the formats are listed", async |page| {
            page.has_button("Download SVG").await
        })
        .await;
        assert_eq!(page.focused_name().await, "Back");
        page.tab_to("Download SVG").await;
        page.press_key(key::ENTER).await;
        let saved = "return saved[0]?.text?.slice(0, 4) ?? null";
        let text = page
            .wait_for("the file is downloaded", async |page| {
                Ok(page.eval::<Option<String>>(saved).await)
            })
            .await;
        assert_eq!(text, "<svg");
        let fits = "return document.documentElement.scrollWidth <= innerWidth
            && [...document.querySelectorAll('dialog.share button')].every(b => b.getBoundingClientRect().right <= innerWidth)";
        assert!(page.eval::<bool>(fits).await, "nothing is cut off");
        assert_eq!(page.axe_violations().await, Vec::<String>::new());
    });
}

/// A script that intercepts a PNG download, and stores the brightness of its top left pixel in `window.corner`.
const CAPTURE_PNG: &str = "window.corner = null;
    const real = URL.createObjectURL;
    URL.createObjectURL = blob => {
        if (blob.type === 'image/png') createImageBitmap(blob).then(picture => {
            const context = new OffscreenCanvas(1, 1).getContext('2d');
            context.drawImage(picture, 0, 0);
            window.corner = context.getImageData(0, 0, 1, 1).data[0];
        });
        return real.call(URL, blob);
    };
    HTMLAnchorElement.prototype.click = () => {}; return null";

/// The image must be light because exported images go into slides and documents, which usually are.
#[test]
fn exported_png_has_the_theme_that_its_author_sees() {
    browser_test(async |page| {
        page.emulate_media("prefers-color-scheme", "dark").await;
        page.open("?scenario=duel").await;
        page.eval::<()>(CAPTURE_PNG).await;
        page.share("Save a picture").await;
        page.click_button("Download PNG").await;
        let corner = page
            .wait_for("the image is downloaded", async |page| {
                Ok(page.eval::<Option<u8>>("return window.corner").await)
            })
            .await;
        assert!(corner < 40, "{corner}");
    });
}

/// A scenario with many messages, most of which are lost.
const LONG: &str = r#"{"version": 1, "id": "long", "title": "Long", "until": 12000, "processes": [
    {"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor"]}, {"id": "B", "roles": ["acceptor"]},
    {"id": "C", "roles": ["acceptor"]}], "network": {"loss": 0.9}, "retry": {"timeout": 20, "backoff": "fixed"},
    "script": [{"at": 0, "do": "propose", "process": "P", "value": "x"}]}"#;

#[test]
fn diagram_too_large_for_mermaid_is_saved_with_a_warning() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        drop_file(&page, "long.json", LONG).await;
        page.wait_until("the file is open", async |page| {
            page.processes().await.len() == 4
        })
        .await;
        page.play().await;
        page.wait_until("playback has stopped at the end", async |page| {
            page.time().await >= 12_000.0 && page.has_button("Play").await
        })
        .await;
        page.eval::<()>(CAPTURE_DOWNLOADS).await;
        page.share("Export data").await;
        page.click_button("Download Mermaid").await;
        page.wait_until("the warning is shown", async |page| {
            let shown_text = page.notices().await.join(" ");
            shown_text.contains(" Note: this diagram has")
                && shown_text.contains("Mermaid rejects more than 50000")
        })
        .await;
    });
}

#[test]
fn cluster_without_acceptors_is_saved_as_a_session_and_reopens() {
    browser_test(async |page| {
        page.open("").await;
        for name in ["A", "B", "C"] {
            page.select_process(name).await;
            page.click_button(&format!("Remove {name}")).await;
            page.wait_until("the acceptor is removed", async |page| {
                !page.processes().await.contains(&name.into())
            })
            .await;
        }
        page.eval::<()>(CAPTURE_DOWNLOADS).await;
        page.click_button("Scenarios: Hello, changed").await;
        page.click_button("Save scenario").await;
        let first = "return saved[0]?.text ? [saved[0].name, saved[0].text] : null";
        let (name, text) = page
            .wait_for("the file is downloaded", async |page| {
                Ok(page.eval::<Option<(String, String)>>(first).await)
            })
            .await;
        assert_eq!(name, "paxos-session.json");
        // A URL that names a scenario does not restore the saved session, so the cluster can only come from the file.
        page.open("?scenario=hello").await;
        drop_file(&page, &name, &text).await;
        page.wait_until("only P and L are there", async |page| {
            page.processes().await == ["L", "P"]
        })
        .await;
    });
}

#[test]
fn the_top_of_share_stays_in_place_when_its_height_changes() {
    browser_test(async |page| {
        page.open("").await;
        page.share("Put it in a post").await;
        page.button("Download figure").await;
        let close = page.center_of("dialog.share header button").await;
        // Return the dialog to its size before the destinations have loaded.
        page.eval::<()>("document.querySelector('paxos-destinations').remove(); return null")
            .await;
        assert_eq!(
            page.center_of("dialog.share header button").await.y,
            close.y
        );
    });
}

#[test]
fn a_reopened_dialog_does_not_say_that_it_is_still_loading() {
    browser_test(async |page| {
        page.open("").await;
        let assert_loaded = async || {
            let text = "return document.querySelector('dialog[open]').innerText";
            let text: String = page.eval(text).await;
            assert!(!text.contains("Loading"), "{text}");
        };
        for _ in 0..2 {
            page.share("Export data").await;
            page.button("Download Mermaid").await;
            assert_loaded().await;
            page.click_button("Back").await;
            page.click_button("Put it in a post").await;
            page.button("Download figure").await;
            assert_loaded().await;
            page.click_button("Embed in your page").await;
            page.wait_until("the Embed dialog has its fields", async |page| {
                page.eval("return document.querySelector('paxos-author textarea') !== null")
                    .await
            })
            .await;
            assert_loaded().await;
            page.click_button("Close embed").await;
        }
    });
}

//! Tests the scenario library: searching, opening dropped files, editing a scenario as JSON, and exporting a run.

use site_tests::{Host, Page, key, story};

/// Returns the ids of the scenarios that the library lists.
async fn offered(page: &Page) -> Vec<String> {
    let script =
        "return [...document.querySelectorAll('[data-scenario]')].map(b => b.dataset.scenario)";
    page.ask(script).await
}

async fn open_library(page: &Page) {
    page.press("Scenarios: Hello").await;
    page.wait_until("the library is open", async |page| {
        !offered(page).await.is_empty()
    })
    .await;
}

/// Drops a file on the page with a synthetic `drop` event.
pub async fn give(page: &Page, name: &str, text: &str) {
    let script = "const data = new DataTransfer();
        data.items.add(new File([arguments[1]], arguments[0], { type: 'application/json' }));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
        return null";
    page.ask_with::<()>(script, vec![name.into(), text.into()])
        .await;
}

/// Drops several files at once, given as names and contents.
async fn give_all(page: &Page, files: &[(&str, &str)]) {
    let script = "const data = new DataTransfer();
        for (const [name, text] of arguments[0]) data.items.add(new File([text], name, { type: 'application/json' }));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
        return null";
    let files = files
        .iter()
        .map(|(name, text)| serde_json::json!([name, text]));
    page.ask_with::<()>(script, vec![files.collect()]).await;
}

const OWN: &str = r#"{"version": 1, "id": "mine", "title": "Mine", "processes": [
    {"id": "X", "roles": ["proposer"]}, {"id": "Y", "roles": ["acceptor", "learner"]}]}"#;

#[test]
fn a_scenario_is_found_by_a_word_and_opened() {
    story(async |page| {
        page.open("").await;
        open_library(&page).await;
        let all = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../crates/scenario/src/scenario/library"
        );
        let all = std::fs::read_dir(all).expect("the library folder exists");
        assert_eq!(offered(&page).await.len(), all.count());
        page.type_into("Search scenarios", "seed of doubt").await;
        page.wait_until("nothing is found", async |page| {
            offered(page).await.is_empty()
        })
        .await;
        page.type_into("Search scenarios", "DUEL").await;
        page.wait_until("three scenarios are found", async |page| {
            offered(page).await == ["duel", "duel-ends", "log-duel"]
        })
        .await;
        page.press("Close scenarios").await;
        page.open_scenario("Hello", "duel").await;
        page.wait_until("the duel is open", async |page| {
            page.has_button("Scenarios: Dueling proposers").await
        })
        .await;
        // The focused element was removed with the lesson, so the focus moves to the stage.
        assert_eq!(page.focused_name().await, "Cluster");
    });
}

#[test]
fn a_file_is_dropped_and_a_wrong_one_is_named() {
    story(async |page| {
        page.open("").await;
        give(&page, "mine.json", OWN).await;
        page.wait_until("the file is open", async |page| {
            page.with_role("proposer").await == ["X"]
        })
        .await;
        give(&page, "odd.json", "{\"version\": 1, \"processes\": 3}").await;
        page.wait_until("the field is named", async |page| {
            let alerts = page.alerts().await.join(" ");
            alerts.contains("odd.json cannot be opened") && alerts.contains("processes")
        })
        .await;
        assert_eq!(page.with_role("proposer").await, ["X"], "nothing is lost");
    });
}

#[test]
fn all_files_that_are_dropped_are_opened_and_what_cannot_be_is_said() {
    story(async |page| {
        page.open("").await;
        let other = OWN.replace("Mine", "Other");
        let files = [
            ("mine.json", OWN),
            ("odd.json", "{}"),
            ("other.json", &other),
            ("no.json", "no"),
        ];
        give_all(&page, &files).await;
        page.wait_until("both valid files are open", async |page| {
            page.runs().await == 3
        })
        .await;
        assert_eq!(page.title().await, "Other, run 3 – Paxos Playground");
        let said = page.notices().await.join(" ");
        for words in [
            "Opened 2 of 4 files",
            "odd.json cannot be opened",
            "no.json cannot be opened",
        ] {
            assert!(said.contains(words), "{words}: {said}");
        }
        let many: Vec<(&str, &str)> = vec![("mine.json", OWN); 23];
        give_all(&page, &many).await;
        page.wait_until("the skipped files are reported", async |page| {
            page.notices()
                .await
                .join(" ")
                .contains("3 more files were not opened")
        })
        .await;
        assert_eq!(page.runs().await, 23);
    });
}

#[test]
fn a_file_that_is_dropped_before_anything_else_is_opened() {
    story(async |page| {
        page.forget().await;
        page.open("").await;
        give(&page, "mine.json", OWN).await;
        page.wait_until("the file is open", async |page| {
            page.title().await == "Mine, run 2 – Paxos Playground"
        })
        .await;
    });
}

#[test]
fn the_title_says_what_is_shown() {
    story(async |page| {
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
fn the_scenario_is_edited_as_text_and_a_mistake_keeps_what_was_written() {
    story(async |page| {
        page.open("").await;
        open_library(&page).await;
        page.press("Edit scenario").await;
        let field = "Scenario as JSON";
        let text: String = page
            .ask("return document.querySelector('.own textarea').value")
            .await;
        assert!(text.contains("\"hello\""), "{text}");
        assert!(
            !text.contains("\"until\""),
            "no time limit is added: {text}"
        );
        let wrong = text.replace("\"proposer\"", "\"king\"");
        page.paste_into(field, &wrong).await;
        page.press("Apply changes").await;
        page.wait_until("the mistake is named", async |page| {
            page.alerts().await.join(" ").contains("king")
        })
        .await;
        let kept: String = page
            .ask("return document.querySelector('.own textarea').value")
            .await;
        assert_eq!(kept, wrong);
        page.paste_into(field, OWN).await;
        page.press("Apply changes").await;
        page.wait_until("the edited scenario is open", async |page| {
            page.with_role("proposer").await == ["X"]
        })
        .await;
    });
}

#[test]
fn what_cannot_be_loaded_or_saved_is_said() {
    story(async |page| {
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
        let page = page.at(&host);
        page.open("?scenario=hello").await;
        let could = async |page: &Page| {
            page.ask::<bool>("return document.querySelector('dialog[open]')?.innerText.includes('If nothing appears') ?? false").await
        };
        page.press("Share").await;
        page.wait_until("the Share dialog shows its fallback text", could)
            .await;
        page.press("Close share").await;
        open_library(&page).await;
        page.ask::<()>("URL.createObjectURL = () => { throw new Error('no'); }; return null")
            .await;
        page.press("Save scenario").await;
        page.wait_until("the failed download is reported", async |page| {
            page.alerts()
                .await
                .join(" ")
                .contains("could not save hello.json")
        })
        .await;
        page.press("Close scenarios").await;
        page.press("Embed").await;
        page.wait_until("the Embed dialog shows its fallback text", could)
            .await;
    });
}

/// A script that intercepts downloads, and records their names and texts in `window.saved`.
const CATCH: &str = "window.saved = [];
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
fn a_run_is_taken_along_in_every_format() {
    story(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.ask::<()>(CATCH).await;
        open_library(&page).await;
        page.press("Save scenario").await;
        let given: usize = page.ask("return given.size").await;
        assert_eq!(
            given, 1,
            "the blob URL stays valid for browsers that read it later"
        );
        page.press("Export this run").await;
        for label in [
            "Diagram, SVG",
            "Diagram, PNG",
            "Mermaid",
            "ShiViz log",
            "ITF trace",
            "TLA+ model",
            "Scenario",
        ] {
            page.press(label).await;
            page.wait_until(&format!("{label} is saved"), async |page| {
                let said = page.notices().await.join(" ");
                said.contains("Saved ") && !said.contains("Exporting")
            })
            .await;
        }
        let all = "return saved.every(one => one.text !== null)
            ? saved.map(one => [one.name, one.text.slice(0, 60).trim()]) : null";
        let saved = page
            .wait_for("all downloads are recorded", async |page| {
                Ok(page.ask::<Option<Vec<(String, String)>>>(all).await)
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
fn a_run_is_taken_along_from_where_one_shares_by_keyboard_and_on_a_phone() {
    story(async |page| {
        page.open("?scenario=duel").await;
        page.use_screen(390, 844).await;
        page.ask::<()>(CATCH).await;
        page.tab_to("More").await;
        page.strike(key::ENTER).await;
        page.tab_to("Share").await;
        page.strike(key::ENTER).await;
        page.wait_until("the formats are listed", async |page| {
            page.has_button("Diagram, SVG").await
        })
        .await;
        page.tab_to("Diagram, SVG").await;
        page.strike(key::ENTER).await;
        let saved = "return saved[0]?.text?.slice(0, 4) ?? null";
        let text = page
            .wait_for("the file is downloaded", async |page| {
                Ok(page.ask::<Option<String>>(saved).await)
            })
            .await;
        assert_eq!(text, "<svg");
        let fits = "return document.documentElement.scrollWidth <= innerWidth
            && [...document.querySelectorAll('dialog.share button')].every(b => b.getBoundingClientRect().right <= innerWidth)";
        assert!(page.ask::<bool>(fits).await, "nothing is cut off");
        assert_eq!(page.accessibility_complaints().await, Vec::<String>::new());
    });
}

/// A script that intercepts a PNG download, and stores the brightness of its top left pixel in `window.corner`.
const CATCH_PICTURE: &str = "window.corner = null;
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

/// Exported images go into slides and documents, which are usually light.
#[test]
fn a_picture_is_light_also_for_a_reader_who_has_it_dark() {
    story(async |page| {
        page.prefer("prefers-color-scheme", "dark").await;
        page.open("?scenario=duel").await;
        page.ask::<()>(CATCH_PICTURE).await;
        page.press("Share").await;
        page.press("Diagram, PNG").await;
        let corner = page
            .wait_for("the image is downloaded", async |page| {
                Ok(page.ask::<Option<u8>>("return window.corner").await)
            })
            .await;
        assert!(corner > 240, "{corner}");
    });
}

/// A scenario with many messages, most of which are lost.
const LONG: &str = r#"{"version": 1, "id": "long", "title": "Long", "until": 12000, "processes": [
    {"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor"]}, {"id": "B", "roles": ["acceptor"]},
    {"id": "C", "roles": ["acceptor"]}], "network": {"loss": 0.9}, "retry": {"timeout": 20, "backoff": "fixed"},
    "script": [{"at": 0, "do": "propose", "process": "P", "value": "x"}]}"#;

#[test]
fn a_diagram_that_mermaid_refuses_is_saved_with_a_word_about_it() {
    story(async |page| {
        page.open("?speed=50").await;
        give(&page, "long.json", LONG).await;
        page.wait_until("the file is open", async |page| {
            page.processes().await.len() == 4
        })
        .await;
        page.play().await;
        page.wait_until("playback has stopped at the end", async |page| {
            page.time().await >= 12_000.0 && page.has_button("Play").await
        })
        .await;
        page.ask::<()>(CATCH).await;
        page.press("Share").await;
        page.press("Mermaid").await;
        page.wait_until("the warning is shown", async |page| {
            let said = page.notices().await.join(" ");
            said.contains(" Note: this diagram has")
                && said.contains("Mermaid rejects more than 50000")
        })
        .await;
    });
}

#[test]
fn what_no_scenario_can_hold_is_saved_as_a_session_and_opens_again() {
    story(async |page| {
        page.open("").await;
        for name in ["A", "B", "C"] {
            page.select_process(name).await;
            page.press(&format!("Remove {name}")).await;
            page.wait_until("the acceptor is removed", async |page| {
                !page.processes().await.contains(&name.into())
            })
            .await;
        }
        page.ask::<()>(CATCH).await;
        page.press("Scenarios: Hello, changed").await;
        page.press("Save scenario").await;
        let first = "return saved[0]?.text ? [saved[0].name, saved[0].text] : null";
        let (name, text) = page
            .wait_for("the file is downloaded", async |page| {
                Ok(page.ask::<Option<(String, String)>>(first).await)
            })
            .await;
        assert_eq!(name, "paxos-session.json");
        // A URL that names a scenario does not restore the session.
        page.open("?scenario=hello").await;
        give(&page, &name, &text).await;
        page.wait_until("only P and L are there", async |page| {
            page.processes().await == ["L", "P"]
        })
        .await;
    });
}

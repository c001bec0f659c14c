//! Tests adding notes (captions that are attached to events) to a run, and the figure that is exported from such a run:
//! a self-contained HTML animation that shows the notes.

use std::time::Duration;

use site_tests::{Blog, Page, browser_test, key};

use crate::animation_export::{CAPTURE_DOWNLOADS, wait_for_notice};
use crate::saved_sessions::wait_until_saved;

/// The start of a script, which binds `root` to the exported figure's shadow root.
const FIGURE: &str = "const root = document.querySelector('paxos-figure')?.shadowRoot;";

async fn caption(page: &Page) -> Option<String> {
    page.eval(&format!(
        "{FIGURE} return root?.querySelector('.drawn .narration')?.textContent ?? null"
    ))
    .await
}

/// Clicks the figure's button with this zero-based index.
async fn press_in_figure(page: &Page, index: usize) {
    page.eval::<()>(&format!(
        "{FIGURE} root.querySelectorAll('.bar button')[{index}].click(); return null"
    ))
    .await;
}

/// Clicks the first button under "Your other runs" in the open list of scenarios.
async fn open_other_run(page: &Page) {
    let press = "const button = document.querySelector('.other-runs button'); button?.click(); return !!button";
    page.wait_until("another run is listed", async |page| page.eval(press).await)
        .await;
}

/// Adds a note to a lesson, after its first event.
async fn narrate(page: &Page) {
    page.set_viewport(1280, 800).await;
    page.open("?scenario=hello").await;
    page.step().await;
    page.click_button("Add note").await;
    page.wait_until("the note has the focus", async |page| {
        page.focused_name().await == "Note"
    })
    .await;
    for letter in "</script>Mine".chars() {
        page.press_key(&letter.to_string()).await;
    }
}

#[test]
fn typed_note_replaces_the_default_text_and_survives_a_reload() {
    browser_test(async |page| {
        narrate(&page).await;
        assert_eq!(page.axe_violations().await, Vec::<String>::new());
        page.reload().await;
        page.click_button("Edit notes").await;
        let notes =
            "return [...document.querySelectorAll('.narration li span')].map(it => it.textContent)";
        let notes: Vec<String> = page.eval(notes).await;
        assert!(notes.contains(&"</script>Mine".into()), "{notes:?}");
    });
}

#[test]
fn notes_on_a_lesson_are_available_in_another_tab() {
    browser_test(async |page| {
        narrate(&page).await;
        wait_until_saved(&page).await;
        page.open_tab().await;
        page.open("?scenario=hello").await;
        page.click_button("Open my notes").await;
        page.wait_until("the note is listed", async |page| {
            let notes = "return document.querySelector('.narration')?.textContent ?? ''";
            page.eval::<String>(notes).await.contains("</script>Mine")
        })
        .await;
    });
}

#[test]
fn keys_handled_by_a_figure_do_not_reach_the_host_page() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let export = "const { exported } = await import('./run-files.js'); return (await exported('html'))[0].text";
        let figure: String = page.eval_async(export).await;
        let book = "<script>window.keys = []; document.onkeydown = document.onkeyup = ({ key }) => { keys.push(key) }</script>";
        let blog = Blog::serve(format!("{figure}{book}"), None).await;
        page.visit(&blog.url()).await;
        page.wait_until("the figure is drawn", async |page| {
            caption(page).await.is_some()
        })
        .await;
        let focus =
            "root.querySelector('.play').click(); root.querySelector('input').focus(); return null";
        page.eval::<()>(&format!("{FIGURE} {focus}")).await;
        page.press_key(key::HOME).await;
        let first = caption(&page).await;
        for key in [key::RIGHT, key::RIGHT, key::RIGHT, key::LEFT, "s"] {
            page.press_key(key).await;
        }
        assert_ne!(caption(&page).await, first);
        assert_eq!(page.eval::<Vec<String>>("return keys").await, ["s", "s"]);
        // A presenter's clicker sends PageDown.
        page.press_key("\u{e00f}").await;
        assert_eq!(page.eval::<String>("return keys[2]").await, "PageDown");
    });
}

#[test]
fn preview_shows_the_figure_with_its_animations_paused() {
    browser_test(async |page| {
        page.emulate_media("prefers-reduced-motion", "reduce").await;
        narrate(&page).await;
        page.eval::<()>(CAPTURE_DOWNLOADS).await;
        page.click_button("Preview and share").await;
        page.wait_until("the figure shows its first caption", async |page| {
            caption(page).await.is_some()
        })
        .await;
        page.wait_until("Next has led to the author's note", async |page| {
            press_in_figure(page, 2).await;
            caption(page).await.as_deref() == Some("P asks </script>Mine")
        })
        .await;
        let label: String = page
            .eval(&format!(
                "{FIGURE} return root.querySelector('.play').textContent"
            ))
            .await;
        assert_eq!(label, "Play");
        page.click_button("Download figure").await;
        wait_for_notice(&page, ".html: ").await;
    });
}

#[test]
fn a_run_is_saved_as_a_gif() {
    browser_test(async |page| {
        narrate(&page).await;
        page.click_button("End here").await;
        page.eval::<()>(CAPTURE_DOWNLOADS).await;
        page.click_button("Preview and share").await;
        // The dialog scrolls to the preview once that is drawn.
        page.wait_until("the preview is drawn", async |page| {
            caption(page).await.is_some()
        })
        .await;
        page.click_button("Back").await;
        page.click_button("Save a picture").await;
        page.click_button("Save as GIF").await;
        let page = page.with_timeout(Duration::from_secs(60));
        page.wait_until("the file is downloaded", async |page| {
            page.eval::<usize>("return saved.length").await == 1
        })
        .await;
        let width: u32 = page
            .eval_with_callback(
                "const done = arguments[arguments.length - 1], image = new Image();
                image.onload = () => done(image.naturalWidth);
                image.onerror = () => done(0);
                image.src = URL.createObjectURL(new Blob([saved[0].bytes], { type: 'image/gif' }));",
            )
            .await;
        assert_eq!(width, 960);
    });
}

#[test]
fn the_scenario_menu_leads_back_to_a_narrated_run_after_a_reload() {
    browser_test(async |page| {
        narrate(&page).await;
        page.click_button("Scenarios: Hello").await;
        page.eval::<()>("document.querySelector('[data-scenario=duel]').click(); return null")
            .await;
        page.reload().await;
        page.click_button("Scenarios: Lessons").await;
        open_other_run(&page).await;
        page.click_button("Close the notes").await;
    });
}

#[test]
fn the_scenario_menu_leads_back_to_a_run_without_notes() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        crate::saved_sessions::crash_a(&page).await;
        crate::saved_sessions::wait_until_saved(&page).await;
        narrate(&page).await;
        assert!(page.is_up("A").await);
        page.click_button("Scenarios: Hello").await;
        open_other_run(&page).await;
        page.wait_until("the duel is back", async |page| {
            page.processes().await.contains(&"Q".to_owned())
        })
        .await;
        assert!(!page.is_up("A").await);
    });
}

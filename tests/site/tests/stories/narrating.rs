//! Tests adding notes to a run, and the figure that is exported from a narrated run.

use std::time::Duration;

use site_tests::{Blog, Page, key, story};

use crate::keeping::kept;
use crate::taking_along::{CATCH, choose_destination, says};

const FIGURE: &str = "const root = document.querySelector('.paxos-figure')?.shadowRoot;";

async fn caption(page: &Page) -> Option<String> {
    page.ask(&format!(
        "{FIGURE} return root?.querySelector('.captions p:not([aria-hidden])')?.textContent ?? null"
    ))
    .await
}

async fn press_in_figure(page: &Page, index: usize) {
    page.ask::<()>(&format!(
        "{FIGURE} root.querySelectorAll('button')[{index}].click(); return null"
    ))
    .await;
}

/// Clicks the first button under "Your other runs".
async fn open_other_run(page: &Page) {
    let press = "const button = document.querySelector('.other-runs button'); button?.click(); return !!button";
    page.wait_until("another run is listed", async |page| page.ask(press).await)
        .await;
}

/// Adds a note to a lesson, after its first event.
async fn narrate(page: &Page) {
    page.use_screen(1280, 800).await;
    page.open("?scenario=hello").await;
    page.step().await;
    page.press("Add note").await;
    page.wait_until("the note has the focus", async |page| {
        page.focused_name().await == "Note"
    })
    .await;
    for letter in "</script>Mine".chars() {
        page.strike(&letter.to_string()).await;
    }
}

#[test]
fn typing_replaces_the_sentence_and_survives_a_reload() {
    story(async |page| {
        narrate(&page).await;
        assert_eq!(page.accessibility_complaints().await, Vec::<String>::new());
        page.reload().await;
        page.press("Edit notes").await;
        let notes =
            "return [...document.querySelectorAll('.narration li span')].map(it => it.textContent)";
        let notes: Vec<String> = page.ask(notes).await;
        assert!(notes.contains(&"</script>Mine".into()), "{notes:?}");
    });
}

#[test]
fn notes_on_a_lesson_are_there_in_another_tab() {
    story(async |page| {
        narrate(&page).await;
        kept(&page).await;
        page.open_tab().await;
        page.open("?scenario=hello").await;
        page.press("Open my notes").await;
        page.wait_until("the note is listed", async |page| {
            let notes = "return document.querySelector('.narration')?.textContent ?? ''";
            page.ask::<String>(notes).await.contains("</script>Mine")
        })
        .await;
    });
}

#[test]
fn a_figures_keys_do_not_reach_the_page_around_it() {
    story(async |page| {
        page.open("?scenario=hello").await;
        let export = "const { exported } = await import('./run-files.js'); return (await exported('html'))[0].text";
        let figure: String = page.promised(export).await;
        let book = "<script>window.keys = []; document.onkeydown = document.onkeyup = ({ key }) => { keys.push(key) }</script>";
        let blog = Blog::serve(format!("{figure}{book}"), None).await;
        page.visit(&blog.address()).await;
        let focus =
            "root.querySelector('.play').click(); root.querySelector('input').focus(); return null";
        page.ask::<()>(&format!("{FIGURE} {focus}")).await;
        page.strike(key::HOME).await;
        let first = caption(&page).await;
        for key in [key::RIGHT, key::RIGHT, key::RIGHT, key::LEFT, "s"] {
            page.strike(key).await;
        }
        assert_ne!(caption(&page).await, first);
        assert_eq!(page.ask::<Vec<String>>("return keys").await, ["s", "s"]);
    });
}

#[test]
fn the_preview_is_the_figure_and_rests_while_it_is_paused() {
    story(async |page| {
        page.prefer("prefers-reduced-motion", "reduce").await;
        narrate(&page).await;
        page.ask::<()>(CATCH).await;
        page.press("Preview and share").await;
        page.wait_until("the figure shows its first caption", async |page| {
            caption(page).await.is_some()
        })
        .await;
        page.wait_until("Next has led to the author's note", async |page| {
            press_in_figure(page, 2).await;
            caption(page).await.as_deref() == Some("P asks </script>Mine")
        })
        .await;
        let states = "return [...new Set(root.getAnimations().map(it => it.playState))]";
        let states: Vec<String> = page.ask(&format!("{FIGURE} {states}")).await;
        assert_eq!(states, ["paused"]);
        page.press("Download figure").await;
        says(&page, ".html: ").await;
    });
}

#[test]
fn a_run_is_saved_as_a_gif() {
    story(async |page| {
        narrate(&page).await;
        page.press("End here").await;
        page.ask::<()>(CATCH).await;
        page.press("Preview and share").await;
        choose_destination(&page, "platform").await;
        page.press("Save as GIF").await;
        let page = page.with_patience(Duration::from_secs(60));
        page.wait_until("the file is downloaded", async |page| {
            page.ask::<usize>("return saved.length").await == 1
        })
        .await;
        let width: u32 = page
            .ask_later(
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
    story(async |page| {
        narrate(&page).await;
        page.press("Scenarios: Hello").await;
        page.ask::<()>("document.querySelector('[data-scenario=duel]').click(); return null")
            .await;
        page.reload().await;
        page.press("Scenarios: Lessons").await;
        open_other_run(&page).await;
        page.press("Close the notes").await;
    });
}

#[test]
fn the_scenario_menu_leads_back_to_a_run_without_notes() {
    story(async |page| {
        page.open("?scenario=duel").await;
        crate::keeping::crash_a(&page).await;
        crate::keeping::kept(&page).await;
        narrate(&page).await;
        assert!(page.is_up("A").await);
        page.press("Scenarios: Hello").await;
        open_other_run(&page).await;
        page.wait_until("the duel is back", async |page| {
            page.processes().await.contains(&"Q".to_owned())
        })
        .await;
        assert!(!page.is_up("A").await);
    });
}

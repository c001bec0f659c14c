//! Tests what a new visitor does first: following the page's hints, and reading it through a translator.

use site_tests::{Blog, Page, Pointer, browser_test, key};

use crate::code_editor::{edit, text, wait_for_text};

async fn type_keys(page: &Page, text: &str) {
    for letter in text.chars() {
        page.press_key(&letter.to_string()).await;
    }
    page.press_key(key::ENTER).await;
}

#[test]
fn the_first_crash_keeps_the_votes_that_were_shown() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.eval::<()>("for (const animation of document.getAnimations()) { animation.pause(); animation.currentTime = 6000; } return null").await;
        page.tap(Pointer::Mouse, page.center_of(".wide [value=A]").await)
            .await;
        wait_for_text(&page, ".live .status", "A crashed. “Hello” stays chosen").await;
        page.click_button("Start over").await;
        wait_for_text(&page, ".live .status", "“Hello” is chosen").await;
    });
}

#[test]
fn every_card_on_the_front_page_follows_one_clock() {
    browser_test(async |page| {
        page.open_front_page().await;
        let opacities = "const clock = document.querySelector('.idle.wide').getAnimations()[0];
            const rows = [...document.querySelectorAll('#idle-card :is(.i-promise, .i-vote)')];
            clock.pause();
            return [1000, 2000, 6000].map(time => {
                clock.currentTime = time;
                return rows.map(row => getComputedStyle(row).opacity).join(' ');
            })";
        let opacities: Vec<String> = page.eval(opacities).await;
        assert_eq!(opacities, ["0 0", "1 0", "1 1"]);
    });
}

#[test]
fn typing_goes_to_the_selected_proposer_and_to_the_name_field() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Let me build").await;
        page.button("Add acceptor").await;
        page.select_process("A").await;
        page.click_button("Rename").await;
        type_keys(&page, "oslo").await;
        page.press_key(key::ESCAPE).await;
        page.double_click(page.position_of("B").await).await;
        // The field takes the focus after the next rendering. Until then, letters are shortcuts.
        page.wait_until("the name field has the focus", async |page| {
            page.eval("return document.activeElement.matches('.rename input')")
                .await
        })
        .await;
        type_keys(&page, "lima").await;
        page.press_key(key::ESCAPE).await;
        page.select_process("P").await;
        // Typing must not depend on where the focus is.
        page.eval::<()>("document.querySelector('[data-process=P]').focus(); return null")
            .await;
        type_keys(&page, "cold pizza place").await;
        wait_for_text(&page, ".status", "“cold pizza place” is chosen").await;
        assert_eq!(page.processes().await, ["C", "L", "P", "lima", "oslo"]);
    });
}

#[test]
fn the_status_says_whether_a_learner_knows_the_chosen_value() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Let me build").await;
        page.propose("P", "tea").await;
        wait_for_text(&page, ".status", "L has learned it.").await;
        page.select_process("L").await;
        page.click_button("Crash L").await;
        wait_for_text(&page, ".status", "No learner knows it.").await;
    });
}

#[test]
fn a_delayed_message_is_marked_and_described() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        page.step().await;
        wait_for_text(&page, ".status", "P starts ballot 1.P").await;
        page.tap(Pointer::Mouse, page.center_of("[data-flight] .label").await)
            .await;
        page.click_button("Delay by 50 ms").await;
        wait_for_text(&page, ".status", "50 ms").await;
        assert_eq!(
            page.eval::<u32>(
                "return document.querySelectorAll('[data-flight]:has(.delayed)').length"
            )
            .await,
            1
        );
    });
}

/// Returns the page's text at each note of the first lesson, forward and then backward.
async fn read_lesson(page: &Page) -> Vec<String> {
    page.open("?scenario=hello&embed").await;
    let mut texts = Vec::new();
    for (key, note) in (1..7)
        .map(|note| ("n", note))
        .chain((0..6).rev().map(|note| ("p", note)))
    {
        page.press_key(key).await;
        page.wait_until("the note is shown", async |page| {
            page.eval(&format!(
                "return document.documentElement.dataset.beat === '{note}'"
            ))
            .await
        })
        .await;
        texts.push(text(page, ".note, .status, button").await);
    }
    texts
}

#[test]
fn a_translated_lesson_has_no_stale_text_and_keeps_its_names() {
    browser_test(async |page| {
        page.emulate_media("prefers-reduced-motion", "reduce").await;
        let english = read_lesson(&page).await;
        page.translate().await;
        assert_eq!(read_lesson(&page).await, english);
        page.press_key("n").await;
        wait_for_text(&page, ".note font", "wants").await;
        wait_for_text(&page, ".note [translate=no]", "P\n“Hello”\n1.P").await;
    });
}

#[test]
fn the_status_shows_a_violation_during_playback() {
    browser_test(async |page| {
        page.open("?scenario=own-value-always&speed=4").await;
        let watch = "new MutationObserver(() => {
                if (document.querySelector('.outcome .obstacle')) window.wasPlaying ??= !!document.querySelector('.stage:not(.still)');
            }).observe(document.body, { subtree: true, childList: true });
            return null";
        page.eval::<()>(watch).await;
        page.play().await;
        wait_for_text(&page, ".status", "Two values are chosen").await;
        assert!(page.eval::<bool>("return window.wasPlaying").await);
    });
}

#[test]
fn an_embed_reports_the_violation_that_an_edit_causes() {
    browser_test(async |page| {
        let html = format!("<!doctype html><title>Post</title><script src='{}embed.js'></script><pre></pre>
            <paxos-playground code><script type='text/plain'>function propose() {{ assert(false) }}</script></paxos-playground>", page.base_url());
        let blog = Blog::serve(html, None).await;
        page.visit(&blog.url()).await;
        let listen = "const element = document.querySelector('paxos-playground');
            element.addEventListener('paxos:violation', event => document.querySelector('pre').append(event.detail.invariant, ' '));
            return (await element.seek(1)).now";
        assert_eq!(page.eval_async::<u32>(listen).await, 1);
        page.enter_embed(0).await;
        edit(&page, Some("assert(false)"), "learn('never')").await;
        page.leave_frame().await;
        wait_for_text(&page, "pre", "assertion validity").await;
    });
}

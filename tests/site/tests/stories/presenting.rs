//! Tests presentation mode, with a clicker (Page Down and Page Up) and with keyboard shortcuts.

use site_tests::{Page, key, story};

async fn read(page: &Page) -> String {
    let script = "return document.querySelector('.telling .note')?.innerText ?? ''";
    page.ask(script).await
}

/// Waits until playback has stopped and no message is moving.
async fn rests(page: &Page) {
    page.wait_until("playback has stopped", async |page| {
        let still = "return document.documentElement.dataset.pose === 'true'";
        !page.state().await.playing && page.ask(still).await
    })
    .await;
}

async fn presents(page: &Page) -> bool {
    page.ask("return document.querySelector('.presents') !== null")
        .await
}

/// Returns the font size and content of every visible text. Sizes are scaled to a screen of 1920 × 1080 pixels, because
/// full screen may have another size.
async fn letters(page: &Page) -> Vec<(f64, String)> {
    let script = "const texts = document.createTreeWalker(document.querySelector('.presents'), NodeFilter.SHOW_TEXT);
        const found = [], scale = Math.min(innerWidth / 1920, innerHeight / 1080);
        while (texts.nextNode()) {
            const { parentElement: e, data } = texts.currentNode;
            if (!data.trim() || e.closest('.unseen, title') || !e.checkVisibility({ visibilityProperty: true })) continue;
            const by = e.getScreenCTM?.().a ?? 1;
            found.push([parseFloat(getComputedStyle(e).fontSize) * by / scale, data.trim()]);
        }
        return found";
    page.ask(script).await
}

#[test]
fn letters_can_be_read_from_the_last_row() {
    story(async |page| {
        page.use_screen(1920, 1080).await;
        page.open("?present&scenario=late-proposer&speed=20").await;
        let mut seen = 0;
        for _ in 0..9 {
            page.strike(key::PAGE_DOWN).await;
            rests(&page).await;
            let letters = letters(&page).await;
            for (size, text) in &letters {
                assert!(*size >= 21.9, "{text:?} has {size} pixels");
            }
            let of = |words: &str| {
                letters
                    .iter()
                    .find(|(_, text)| text == words)
                    .map(|its| its.0)
            };
            assert!(of("Q").is_some_and(|size| size >= 28.0), "{letters:?}");
            let note: f64 = page
                .ask("const scale = Math.min(innerWidth / 1920, innerHeight / 1080);
                return parseFloat(getComputedStyle(document.querySelector('.telling .note p')).fontSize) / scale")
                .await;
            assert!(note >= 30.0, "a note has {note} pixels");
            seen += letters.len();
        }
        assert!(seen > 200, "{seen}");
    });
}

#[test]
fn a_smaller_projector_shows_the_same_as_large_as_it_can() {
    story(async |page| {
        page.use_screen(1280, 800).await;
        page.open("?present&scenario=late-proposer&speed=20").await;
        for _ in 0..3 {
            page.strike(key::PAGE_DOWN).await;
            rests(&page).await;
        }
        page.wait_until("everything is on the screen", async |page| {
            let script = "const seen = document.querySelectorAll('.presents :is([data-process], .telling p, .walk button, .strip)');
                return [...seen].every(e => { const r = e.getBoundingClientRect();
                    return r.left >= -1 && r.top >= -1 && r.right <= innerWidth + 1 && r.bottom <= innerHeight + 1; })
                    && document.documentElement.scrollHeight <= innerHeight";
            page.ask(script).await
        })
        .await;
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
    });
}

#[test]
fn a_clicker_alone_leads_through_the_lessons() {
    story(async |page| {
        page.use_screen(1280, 800).await;
        page.open("?present&speed=100").await;
        let (mut titles, mut guesses) = (Vec::new(), 0);
        while titles.len() < 120 {
            let now = read(&page).await;
            guesses += usize::from(now.starts_with("Your guess"));
            titles.push(now);
            if titles
                .last()
                .is_some_and(|title| title.starts_with("Two rivals"))
            {
                break;
            }
            page.strike(key::PAGE_DOWN).await;
            rests(&page).await;
            let before = titles.last().cloned().unwrap_or_default();
            page.wait_until("the note has changed", async |page| {
                read(page).await != before
            })
            .await;
        }
        let all = titles.join("\n");
        for told in [
            "“Hello” is chosen, permanently",
            "What will Q propose?",
            "Q adopts the value",
        ] {
            assert!(all.contains(told), "{told:?} is not in {all}");
        }
        assert!(guesses >= 5, "{guesses} questions");
    });
}

#[test]
fn a_desk_has_keys_for_all_else_and_the_focus_stays() {
    story(async |page| {
        page.use_screen(1280, 800).await;
        page.open("?scenario=late-proposer&speed=20").await;
        page.strike("f").await;
        page.wait_until("presentation mode is on", presents).await;
        let has_focus = "return document.activeElement !== document.body";
        page.wait_until("something has the focus", async |page| {
            page.ask(has_focus).await
        })
        .await;
        page.strike("c").await;
        page.wait_until("the value is chosen", async |page| {
            page.state().await.chosen.as_deref() == Some("Hello")
        })
        .await;
        page.strike("b").await;
        let blank =
            "return document.elementFromPoint(innerWidth / 2, innerHeight / 2).matches('.blank')";
        page.wait_until("the screen is blank", async |page| page.ask(blank).await)
            .await;
        let before = read(&page).await;
        page.strike(key::PAGE_DOWN).await;
        page.wait_until("the screen is no longer blank", async |page| {
            !page.ask::<bool>(blank).await
        })
        .await;
        assert_eq!(
            read(&page).await,
            before,
            "the key did not advance the lesson"
        );
        page.strike("3").await;
        page.wait_until("the third lesson is open", async |page| {
            read(page).await.starts_with("One value")
        })
        .await;
        page.strike(key::PAGE_DOWN).await;
        rests(&page).await;
        page.strike(key::PAGE_UP).await;
        page.wait_until("the previous note is shown", async |page| {
            read(page).await.starts_with("One value")
        })
        .await;
        page.strike("f").await;
        page.wait_until("presentation mode is off", async |page| {
            !presents(page).await
        })
        .await;
        page.wait_until("the focus is not lost", async |page| {
            page.ask(has_focus).await
        })
        .await;
    });
}

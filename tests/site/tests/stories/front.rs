//! Tests the front page: its live cluster, its entry points to the playground, and navigating back to it.

use site_tests::{Page, Pointer, key, story};

/// Returns whether the front page is visible and the playground behind it is not.
async fn is_first(page: &Page) -> bool {
    page.ask(
        "const seen = selector => document.querySelector(selector)?.checkVisibility({ visibilityProperty: true }) ?? false;
        return seen('#front .doors') && !seen('#playground .middle')",
    )
    .await
}

async fn is_lesson(page: &Page) -> bool {
    page.ask("return document.querySelector('#front').hidden && document.querySelector('.middle.tells') !== null")
        .await
}

async fn is_build(page: &Page) -> bool {
    page.ask("return document.querySelector('#front').hidden && document.querySelector('.middle.builds') !== null")
        .await
}

async fn go_back(page: &Page) {
    page.ask::<()>("history.back(); return null").await;
}

#[test]
fn the_first_screen_has_a_sentence_a_play_four_doors_and_the_article() {
    story(async |page| {
        page.arrive().await;
        assert!(is_first(&page).await);
        let heading: String = page
            .ask("return document.querySelector('#front h1').innerText.replace(/\\s+/g, ' ')")
            .await;
        assert_eq!(heading, "Three machines. One value. Try to break it.");
        for button in ["Show me", "Challenge me", "Let me build"] {
            assert!(page.has_button(button).await, "{button}");
        }
        let article: String = page
            .ask("return document.querySelector('#front > header a').getAttribute('href')")
            .await;
        assert_eq!(article, "./paxos-explained.html");
        let editor: String = page
            .ask("return document.querySelector('#front .doors a').getAttribute('href')")
            .await;
        assert_eq!(editor, "./?code=paxos");
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        page.prefer("prefers-color-scheme", "dark").await;
        assert_eq!(page.colour_complaints().await, [""; 0]);
    });
}

async fn status_says(page: &Page, words: &str) {
    page.wait_until(words, async |page| {
        let script = "return document.querySelector('.live .status')?.innerText ?? ''";
        page.ask::<String>(script).await.contains(words)
    })
    .await;
}

#[test]
fn clicks_before_the_program_has_loaded_crash_processes() {
    story(async |page| {
        let early = "addEventListener('DOMContentLoaded', () => ['A', 'C'].forEach(name => document.querySelector(`.wide [value=${name}]`).click()))";
        let page = crate::enduring::hurt(&page, early).await;
        page.arrive().await;
        status_says(&page, "Nothing can be chosen").await;
    });
}

#[test]
fn a_click_crashes_a_process_of_its_cluster() {
    story(async |page| {
        page.arrive().await;
        let names = "return [...document.querySelectorAll('.idle.wide > text.i-name')].map(e => e.textContent)";
        assert_eq!(page.ask::<Vec<String>>(names).await, ["A", "B", "C"]);
        page.tap(Pointer::Mouse, page.centre_of(".wide [value=B]").await)
            .await;
        status_says(&page, "“Hello” is chosen: A and C").await;
        page.tap(
            Pointer::Mouse,
            page.centre_of(".live [data-process=A]").await,
        )
        .await;
        status_says(&page, "Nothing can be chosen").await;
        assert!(is_first(&page).await);
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
    });
}

#[test]
fn play_begins_the_first_lesson_and_the_browser_leads_back_and_on() {
    story(async |page| {
        page.arrive().await;
        page.press("Play lesson 1 of 15").await;
        page.wait_until("playback has started", async |page| {
            page.state().await.time > 0.0
        })
        .await;
        assert!(is_lesson(&page).await);
        let beside = "return document.querySelector('.details, .palette, .timeline') === null";
        assert!(page.ask::<bool>(beside).await, "no tool is open");
        go_back(&page).await;
        page.wait_until("the front page is shown", is_first).await;
        assert!(!page.state().await.playing);
        page.ask::<()>("history.forward(); return null").await;
        page.wait_until("the lesson is shown again", is_lesson)
            .await;
    });
}

#[test]
fn space_plays() {
    story(async |page| {
        page.arrive().await;
        page.strike(" ").await;
        page.wait_until("playback has started", async |page| {
            page.state().await.time > 0.0
        })
        .await;
        assert!(is_lesson(&page).await);
    });
}

#[test]
fn what_is_pressed_before_the_program_has_come_is_not_lost() {
    story(async |page| {
        let early = "addEventListener('DOMContentLoaded', () => document.querySelector('[data-door=build]').click())";
        let page = crate::enduring::hurt(&page, early).await;
        page.arrive().await;
        page.wait_until("the sandbox is shown", is_build).await;
    });
}

#[test]
fn lessons_stand_in_order_and_the_browser_leads_back_from_each() {
    story(async |page| {
        page.arrive().await;
        page.tab_to("Show me").await;
        page.strike(key::ENTER).await;
        let entries = "return [...document.querySelectorAll('dialog[open] [data-scenario]')]
            .map(e => [e.dataset.scenario, e.querySelector('.picture g.process, .picture circle') !== null, e.classList.contains('next')])";
        page.wait_until("the lessons are listed", async |page| {
            !page
                .ask::<Vec<(String, bool, bool)>>(entries)
                .await
                .is_empty()
        })
        .await;
        let entries: Vec<(String, bool, bool)> = page.ask(entries).await;
        assert_eq!(entries[0], ("one-boss".into(), true, true));
        assert!(
            entries.iter().all(|(_, picture, _)| *picture),
            "{entries:?}"
        );
        assert_eq!(entries.iter().filter(|(.., next)| *next).count(), 1);

        let second = entries[1].0.clone();
        let open = "document.querySelector(`dialog[open] [data-scenario='${arguments[0]}']`).click(); return null";
        page.ask_with::<()>(open, vec![second.into()]).await;
        page.wait_until("the second lesson is open", async |page| {
            page.ask("return document.querySelector('.crumb').innerText.startsWith('Lesson 2 of')")
                .await
        })
        .await;
        let title = page.title().await;
        page.open_lesson("Lessons", "hello").await;
        page.wait_until("another lesson is open", async |page| {
            page.title().await != title
        })
        .await;
        go_back(&page).await;
        page.wait_until("the second lesson is back", async |page| {
            page.title().await == title
        })
        .await;
        go_back(&page).await;
        page.wait_until("the front page is shown", is_first).await;
    });
}

#[test]
fn who_builds_has_tools_and_may_begin_with_nothing() {
    story(async |page| {
        page.arrive().await;
        page.press("Let me build").await;
        page.wait_until("the sandbox is shown", is_build).await;
        assert!(page.has_button("Add acceptor").await);
        go_back(&page).await;
        page.wait_until("the front page is shown", is_first).await;
        page.press("a blank canvas").await;
        page.wait_until("the canvas is empty", async |page| {
            is_build(page).await && page.processes().await.is_empty()
        })
        .await;
        page.press("Add acceptor").await;
        page.wait_until("the canvas has one process", async |page| {
            page.processes().await.len() == 1
        })
        .await;
    });
}

#[test]
fn a_challenge_comes_with_tools_and_its_fewest_moves_are_kept() {
    story(async |page| {
        page.arrive().await;
        page.press("Challenge me").await;
        let choose = "const b = [...document.querySelectorAll('dialog[open] li button')].find(b => b.innerText.startsWith('One crash stops it all'));
            b?.click(); return b !== undefined";
        page.wait_until("the challenge is offered", async |page| {
            page.ask(choose).await
        })
        .await;
        page.wait_until("the sandbox is shown", is_build).await;
        page.select_process("P").await;
        page.press("Crash P").await;
        page.wait_until("the challenge is solved", async |page| {
            page.ask("return document.querySelector('[data-goal]')?.dataset.standing === 'fine'")
                .await
        })
        .await;
        page.press("Challenges").await;
        page.wait_until("the number of moves is listed", async |page| {
            page.ask("return document.querySelector('dialog[open]')?.innerText.includes('✓ Solved in 1 move') ?? false")
                .await
        })
        .await;
    });
}

#[test]
fn what_was_seen_to_its_end_is_marked_and_the_next_one_is_named() {
    story(async |page| {
        page.open("?scenario=one-boss&speed=100").await;
        page.go_to_step(5).await;
        let seen = "return localStorage.getItem('paxos-seen')";
        page.wait_until("the lesson is saved as seen", async |page| {
            page.ask::<Option<String>>(seen).await.as_deref() == Some("one-boss")
        })
        .await;
        page.press("Scenarios: One boss").await;
        let next = "return document.querySelector('dialog[open] .next')?.innerText.startsWith('2. ') ?? false";
        page.wait_until("the second lesson is marked as next", async |page| {
            page.ask(next).await
        })
        .await;
    });
}

#[test]
fn who_comes_with_a_wish_gets_that() {
    story(async |page| {
        for query in ["?scenario=duel", "?speed=2", "?utm_source=blog"] {
            page.open(query).await;
            assert!(is_build(&page).await, "{query}");
        }
        page.forget().await;
        page.arrive().await;
        assert!(is_first(&page).await);
        page.press("Let me build").await;
        page.press("Step").await;
        page.wait_until("the session is saved", async |page| {
            page.ask("return localStorage.getItem('paxos-session') !== null")
                .await
        })
        .await;
        page.arrive().await;
        assert!(is_build(&page).await, "the last session is back");
        page.press("Paxos Playground").await;
        page.wait_until("the front page is shown again", is_first)
            .await;
    });
}

#[test]
fn the_first_screen_fits_every_window_and_every_finger() {
    story(async |page| {
        page.arrive().await;
        for (width, height) in (320..=1920)
            .step_by(80)
            .map(|width| (width, 800))
            .chain([(844, 390), (390, 844)])
        {
            page.use_screen(width, height).await;
            page.wait_until("the page has this size", async |page| {
                page.ask::<u32>("return innerWidth").await == width
            })
            .await;
            let wrong: Vec<String> = page
                .ask(
                    "const front = document.querySelector('#front'), wrong = [];
                    if (front.scrollWidth > front.clientWidth) wrong.push(`wide: ${front.scrollWidth}`);
                    for (const one of front.querySelectorAll('.go, .doors li, header a')) {
                        if (innerWidth <= 860 && one.matches('.writes')) continue;
                        const box = one.getBoundingClientRect();
                        if (box.width < 44 || box.height < 44) wrong.push(`${one.innerText}: ${box.width} by ${box.height}`);
                        if (box.right > innerWidth || box.left < 0) wrong.push(`${one.innerText}: cut`);
                    }
                    return wrong",
                )
                .await;
            assert_eq!(wrong, [""; 0], "{width} by {height}");
        }
    });
}

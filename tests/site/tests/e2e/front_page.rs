//! Tests the front page: its demo cluster, in which a click crashes a process; its entry points to the playground; and
//! navigating back to it.

use site_tests::{Page, Pointer, browser_test, course, key};

/// Returns whether the front page is visible and the playground behind it is not.
async fn is_front_page(page: &Page) -> bool {
    page.eval(
        "const seen = selector => document.querySelector(selector)?.checkVisibility({ visibilityProperty: true }) ?? false;
        return seen('#front .doors') && !seen('#playground .middle')",
    )
    .await
}

async fn is_lesson(page: &Page) -> bool {
    page.eval("return document.querySelector('#front').hidden && document.querySelector('.middle.tells') !== null")
        .await
}

async fn is_sandbox(page: &Page) -> bool {
    page.eval("return document.querySelector('#front').hidden && document.querySelector('.middle.builds') !== null")
        .await
}

async fn go_back(page: &Page) {
    page.eval::<()>("history.back(); return null").await;
}

#[test]
fn front_page_has_its_heading_buttons_and_links_and_passes_axe() {
    browser_test(async |page| {
        page.open_front_page().await;
        assert!(is_front_page(&page).await);
        let heading: String = page
            .eval("return document.querySelector('#front h1').innerText.replace(/\\s+/g, ' ')")
            .await;
        assert_eq!(heading, "Five machines. One value. Try to break it.");
        for button in ["Show me", "Challenge me", "Let me build"] {
            assert!(page.has_button(button).await, "{button}");
        }
        let article: String = page
            .eval("return document.querySelector('#front > header a').getAttribute('href')")
            .await;
        assert_eq!(article, "./paxos-explained.html");
        let editor: String = page
            .eval("return document.querySelector('#front .doors a').getAttribute('href')")
            .await;
        assert_eq!(editor, "./?code=paxos");
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.emulate_media("prefers-color-scheme", "dark").await;
        assert_eq!(page.axe_color_violations().await, [""; 0]);
    });
}

async fn wait_for_status(page: &Page, words: &str) {
    page.wait_until(words, async |page| {
        let script = "return document.querySelector('.live .status')?.innerText ?? ''";
        page.eval::<String>(script).await.contains(words)
    })
    .await;
}

#[test]
fn clicks_before_the_wasm_has_loaded_crash_processes() {
    browser_test(async |page| {
        let early = "addEventListener('DOMContentLoaded', () => ['A', 'C'].forEach(name => document.querySelector(`.wide [value=${name}]`).click()))";
        let page = crate::robustness::with_script(&page, early).await;
        page.open_front_page().await;
        wait_for_status(&page, "Nothing can be chosen").await;
    });
}

#[test]
fn click_crashes_a_process_of_the_live_cluster() {
    browser_test(async |page| {
        page.open_front_page().await;
        let names = "return [...document.querySelectorAll('.idle.wide > text.i-name')].map(e => e.textContent)";
        assert_eq!(page.eval::<Vec<String>>(names).await, ["A", "B", "C"]);
        page.tap(Pointer::Mouse, page.center_of(".wide [value=B]").await)
            .await;
        wait_for_status(&page, "B crashed. “Hello” ").await;
        page.tap(
            Pointer::Mouse,
            page.center_of(".live [data-process=A]").await,
        )
        .await;
        wait_for_status(&page, "A crashed. “Hello” stays chosen").await;
        assert!(is_front_page(&page).await);
        assert_eq!(page.axe_violations().await, [""; 0]);
    });
}

#[test]
fn play_starts_the_first_lesson_and_history_navigates() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button(&format!("Play lesson 1 of {}", course().len()))
            .await;
        page.wait_until("playback has started", async |page| {
            page.state().await.time > 0.0
        })
        .await;
        assert!(is_lesson(&page).await);
        let beside =
            "return document.querySelector('.details:not([hidden]), .palette, .timeline') === null";
        assert!(page.eval::<bool>(beside).await, "no tool is open");
        go_back(&page).await;
        page.wait_until("the front page is shown", is_front_page)
            .await;
        assert!(!page.state().await.playing);
        page.eval::<()>("history.forward(); return null").await;
        page.wait_until("the lesson is shown again", is_lesson)
            .await;
    });
}

#[test]
fn space_starts_the_first_lesson() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.press_key(" ").await;
        page.wait_until("playback has started", async |page| {
            page.state().await.time > 0.0
        })
        .await;
        assert!(is_lesson(&page).await);
    });
}

#[test]
fn button_clicked_before_the_wasm_has_loaded_takes_effect() {
    browser_test(async |page| {
        let early = "addEventListener('DOMContentLoaded', () => document.querySelector('[data-door=build]').click())";
        let page = crate::robustness::with_script(&page, early).await;
        page.open_front_page().await;
        page.wait_until("the sandbox is shown", is_sandbox).await;
    });
}

#[test]
fn lessons_are_listed_in_order_and_back_returns_from_each() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.tab_to("Show me").await;
        page.press_key(key::ENTER).await;
        // A script that returns each lesson's id, whether it has a picture, and whether it is marked as next.
        let entries = "return [...document.querySelectorAll('dialog[open] [data-scenario]')]
            .map(e => [e.dataset.scenario, e.querySelector('.picture g.process, .picture circle') !== null, e.classList.contains('next')])";
        page.wait_until("the lessons are listed", async |page| {
            !page
                .eval::<Vec<(String, bool, bool)>>(entries)
                .await
                .is_empty()
        })
        .await;
        let entries: Vec<(String, bool, bool)> = page.eval(entries).await;
        assert_eq!(entries[0], ("hello".into(), true, true));
        assert!(
            entries.iter().all(|(_, picture, _)| *picture),
            "{entries:?}"
        );
        assert_eq!(entries.iter().filter(|(.., next)| *next).count(), 1);

        let second = entries[1].0.clone();
        let open = "document.querySelector(`dialog[open] [data-scenario='${arguments[0]}']`).click(); return null";
        page.eval_with::<()>(open, vec![second.into()]).await;
        page.wait_until("the second lesson is open", async |page| {
            page.eval("return document.querySelector('.crumb').innerText.startsWith('Lesson 2 of')")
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
        page.wait_until("the front page is shown", is_front_page)
            .await;
    });
}

#[test]
fn sandbox_opens_with_a_cluster_or_a_blank_canvas() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Let me build").await;
        page.wait_until("the sandbox is shown", is_sandbox).await;
        assert!(page.has_button("Add acceptor").await);
        go_back(&page).await;
        page.wait_until("the front page is shown", is_front_page)
            .await;
        page.click_button("a blank canvas").await;
        page.wait_until("the canvas is empty", async |page| {
            is_sandbox(page).await && page.processes().await.is_empty()
        })
        .await;
        page.click_button("Add acceptor").await;
        page.wait_until("the canvas has one process", async |page| {
            page.processes().await.len() == 1
        })
        .await;
    });
}

#[test]
fn challenge_opens_in_the_sandbox_and_records_the_moves() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Challenge me").await;
        let choose = "const b = [...document.querySelectorAll('dialog[open] li button')].find(b => b.innerText.startsWith('One crash stops it all'));
            b?.click(); return b !== undefined";
        page.wait_until("the challenge is offered", async |page| {
            page.eval(choose).await
        })
        .await;
        page.wait_until("the sandbox is shown", is_sandbox).await;
        page.select_process("P").await;
        page.click_button("Crash P").await;
        page.wait_until("the challenge is solved", async |page| {
            page.eval("return document.querySelector('[data-goal]')?.dataset.standing === 'fine'")
                .await
        })
        .await;
        page.click_in_scenarios("Challenges").await;
        page.wait_until("the number of moves is listed", async |page| {
            page.eval("return document.querySelector('dialog[open]')?.innerText.includes('✓ Solved in 1 move') ?? false")
                .await
        })
        .await;
    });
}

#[test]
fn finished_lesson_is_saved_and_the_next_is_marked() {
    browser_test(async |page| {
        page.open("?scenario=hello&speed=100").await;
        page.go_to_step(7).await;
        let seen = "return localStorage.getItem('paxos-seen')";
        page.wait_until("the lesson is saved as seen", async |page| {
            page.eval::<Option<String>>(seen).await.as_deref() == Some("hello")
        })
        .await;
        page.click_button("Scenarios: Hello").await;
        let next = "return document.querySelector('dialog[open] .next')?.innerText.startsWith('2. ') ?? false";
        page.wait_until("the second lesson is marked as next", async |page| {
            page.eval(next).await
        })
        .await;
    });
}

#[test]
fn query_or_saved_session_skips_the_front_page() {
    browser_test(async |page| {
        for query in ["?scenario=duel", "?speed=2", "?utm_source=blog"] {
            page.open(query).await;
            assert!(is_sandbox(&page).await, "{query}");
        }
        page.clear_storage().await;
        page.open_front_page().await;
        assert!(is_front_page(&page).await);
        page.click_button("Let me build").await;
        page.click_button("Step").await;
        page.wait_until("the session is saved", async |page| {
            page.eval("return localStorage.getItem('paxos-session') !== null")
                .await
        })
        .await;
        page.open_front_page().await;
        assert!(is_sandbox(&page).await, "the last session is back");
        page.click_button("Paxos Playground").await;
        page.wait_until("the front page is shown again", is_front_page)
            .await;
    });
}

#[test]
fn front_page_fits_every_window_with_large_touch_targets() {
    browser_test(async |page| {
        page.open_front_page().await;
        for (width, height) in (320..=1920)
            .step_by(80)
            .map(|width| (width, 800))
            .chain([(844, 390), (390, 844)])
        {
            page.set_viewport(width, height).await;
            page.wait_until("the page has this size", async |page| {
                page.eval::<u32>("return innerWidth").await == width
            })
            .await;
            let wrong: Vec<String> = page
                .eval(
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

#[test]
fn the_picture_on_a_card_opens_that_card() {
    browser_test(async |page| {
        page.open_front_page().await;
        let hits = "return [...document.querySelectorAll('.doors svg')].map(picture => {
            picture.scrollIntoView();
            const { x, y, width, height } = picture.getBoundingClientRect();
            return !!document.elementFromPoint(x + width / 2, y + height / 2).closest('h2');
        })";
        assert_eq!(page.eval::<Vec<bool>>(hits).await, [true; 4]);
    });
}

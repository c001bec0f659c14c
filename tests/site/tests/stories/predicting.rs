//! Tests quiz mode, which pauses before a key event and asks the user to predict it.

use std::time::Duration;

use site_tests::{Page, Pointer, key, story};

/// Returns the title and text of the current note or question.
async fn read(page: &Page) -> String {
    let script = "return document.querySelector('.telling :is(h2, .now h2)')?.closest('.note')?.innerText ?? ''";
    page.ask(script).await
}

/// Returns the texts of the offered answers.
async fn answers(page: &Page) -> Vec<String> {
    let script =
        "return [...document.querySelectorAll('.answers button span')].map(e => e.innerText)";
    page.ask(script).await
}

async fn is_asked(page: &Page, words: &str) {
    page.wait_until(&format!("the question contains {words:?}"), async |page| {
        let open: bool = page
            .ask("return document.documentElement.dataset.asks === 'true' && !document.querySelector('.answers .said')")
            .await;
        open && read(page).await.contains(words)
    })
    .await;
}

async fn is_told(page: &Page, words: &str) {
    page.wait_until(&format!("the note contains {words:?}"), async |page| {
        read(page).await.contains(words)
    })
    .await;
}

/// Advances to the next note or question, and returns its text.
async fn go_on(page: &Page) -> String {
    let before = read(page).await;
    page.strike("n").await;
    page.wait_until(
        "playback stops at the next note or question",
        async |page| !page.state().await.playing && read(page).await != before,
    )
    .await;
    read(page).await
}

/// Opens the page with `query`, and then the lesson `late-proposer`.
async fn lesson(page: &Page, query: &str) {
    page.use_screen(1440, 900).await;
    page.open(query).await;
    let shown = match query.contains("predict") {
        true => "How does Paxos agree?",
        false => "Hello",
    };
    page.open_lesson(shown, "late-proposer").await;
}

/// Returns all visible text, tooltips and accessible names, the diagram's labels up to the current time, and the page
/// title.
async fn seen(page: &Page) -> String {
    let script = "const seen = e => e.checkVisibility({ visibilityProperty: true });
        const named = [...document.querySelectorAll('[title], [aria-label]')].filter(seen);
        const lines = [...document.querySelectorAll('.diagram .says')].filter(e => {
            const now = document.querySelector('.diagram .cursor').getBoundingClientRect().left;
            return e.getBoundingClientRect().left < now; });
        return document.querySelector('#playground').innerText
            + named.map(e => `${e.title} ${e.getAttribute('aria-label')}`).join(' ')
            + lines.map(e => e.textContent).join(' ') + document.title";
    page.ask(script).await
}

#[test]
fn the_late_proposer_is_asked_about_twice_and_nothing_gives_it_away() {
    story(async |page| {
        lesson(&page, "?predict&speed=5").await;
        // Go to the end and back first, so that the whole run is recorded and could leak.
        page.go_to_step(7).await;
        page.wait_until("playback has stopped", async |page| {
            let state = page.state().await;
            state.learned.is_some() && !state.playing
        })
        .await;
        page.strike(key::HOME).await;
        page.wait_until("the run is back at its start", async |page| {
            page.time().await == 0.0
        })
        .await;
        let mut asked = 0;
        while asked < 2 {
            let now = go_on(&page).await;
            if !now.starts_with("Your guess") {
                continue;
            }
            asked += 1;
            if asked == 1 {
                assert!(
                    now.contains("Whose promise will decide what Q proposes?"),
                    "{now}"
                );
                assert_eq!(answers(&page).await, ["A", "B", "C"]);
                let acceptor = page.place_of("B").await;
                page.tap(Pointer::Mouse, acceptor).await;
                is_told(&page, "Correct").await;
                continue;
            }
            assert!(now.contains("What will Q propose?"), "{now}");
            let all = seen(&page).await;
            for tells in [
                "must propose “Hello”",
                "adopt",
                "must ask",
                "Accept 1.Q",
                "as before",
                "Q votes",
            ] {
                assert!(!all.contains(tells), "{tells:?} is in {all}");
            }
            let offered = answers(&page).await;
            assert_eq!(offered.len(), 3);
            let wrong = offered.iter().position(|answer| answer.contains("World"));
            page.strike(&(wrong.expect("World is an offered answer") + 1).to_string())
                .await;
            is_told(&page, "Not quite. The answer: “Hello”").await;
            is_told(
                &page,
                "Q wanted “World”, but a reported vote takes priority.",
            )
            .await;
        }
        page.strike("n").await;
        is_told(&page, "Q adopts the value").await;
    });
}

#[test]
fn hello_asks_one_question_and_whoever_has_no_guess_sees_it_too() {
    story(async |page| {
        page.use_screen(1440, 900).await;
        page.open("?scenario=hello&predict&speed=5").await;
        for _ in 0..4 {
            go_on(&page).await;
        }
        is_asked(&page, "Will it then be chosen?").await;
        assert_eq!(page.state().await.chosen, None);
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        page.press("Show me").await;
        is_told(&page, "The answer: Yes, permanently").await;
        assert_eq!(page.state().await.chosen.as_deref(), Some("Hello"));
        page.press("Next").await;
        is_told(&page, "is chosen, permanently").await;
    });
}

#[test]
fn nobody_is_asked_who_reads_alone_until_they_want_it() {
    story(async |page| {
        lesson(&page, "?speed=20").await;
        assert!(!seen(&page).await.contains("What will Q propose?"));
        page.press("Quiz me").await;
        page.press("Play").await;
        is_asked(&page, "Whose promise will decide what Q proposes?").await;
        // The question waits for an answer indefinitely.
        page.stays("the question", Duration::from_millis(600), async |page| {
            read(page).await
        })
        .await;
        page.press("Quiz me").await;
        page.wait_until("the question is gone", async |page| {
            answers(page).await.is_empty()
        })
        .await;
    });
}

#[test]
fn what_was_said_is_neither_kept_nor_told() {
    story(async |page| {
        let page = page.with_patience(Duration::from_secs(40));
        lesson(&page, "?predict&speed=20").await;
        page.press("Play").await;
        is_asked(&page, "Whose promise will decide what Q proposes?").await;
        let before: String = page.ask("return location.href").await;
        page.strike("3").await;
        is_told(&page, "Not quite").await;
        let kept: String = page
            .ask("return JSON.stringify({ ...localStorage }) + JSON.stringify({ ...sessionStorage })")
            .await;
        assert!(
            !kept.contains("guess") && !kept.contains("answer"),
            "{kept}"
        );
        assert_eq!(page.ask::<String>("return location.href").await, before);
    });
}

#[test]
fn a_figure_asks_too_if_its_author_wants_that() {
    story(async |page| {
        page.open("?embed=&scenario=late-proposer&predict&speed=20")
            .await;
        let next = "document.querySelector('.bar [aria-label=Next]').click(); return null";
        let shown = async |page: &Page| -> String {
            page.ask("return document.querySelector('.say .note')?.innerText ?? ''")
                .await
        };
        for _ in 0..3 {
            let before = shown(&page).await;
            page.ask::<()>(next).await;
            page.wait_until(
                "playback stops at the next note or question",
                async |page| !page.state().await.playing && shown(page).await != before,
            )
            .await;
        }
        assert!(
            shown(&page)
                .await
                .contains("Whose promise will decide what Q proposes?")
        );
        page.press("3 C").await;
        page.wait_until("the correct answer is shown", async |page| {
            shown(page).await.contains("The answer: B")
        })
        .await;
    });
}

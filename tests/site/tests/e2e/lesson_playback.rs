//! Tests the playback of a lesson: pausing at each of its captions (called notes), Next and Back, and moving on to the
//! next lesson.

use serde::Deserialize;
use site_tests::{Page, browser_test, course, key, lesson_number, next_lesson};

/// The state of a lesson in one animation frame.
#[derive(Debug, Deserialize)]
struct Sample {
    /// The real time, in milliseconds.
    at: f64,
    /// The index of the note that is shown.
    note: Option<usize>,
    /// The text of the note.
    text: String,
    /// The virtual time.
    time: f64,
    /// Whether all messages have stopped moving.
    is_still: bool,
    /// The number of messages without a label.
    unlabeled: usize,
}

/// A script that samples every animation frame from now on, and records the sample in `window.scenes` if it differs
/// from the previous one. The page's `data-beat` is the note's index, and `data-pose` says whether the messages are at
/// rest.
const RECORD_FRAMES: &str = "
    const scenes = window.scenes = [], root = document.querySelector('[data-time]');
    let last = '';
    const look = () => {
        const seen = root.dataset;
        const note = document.querySelector('.telling .note')?.textContent ?? '';
        const scene = {
            note: seen.beat === undefined ? null : Number(seen.beat),
            text: note.trim(), time: Number(seen.time), is_still: seen.pose === 'true',
            unlabeled: [...document.querySelectorAll('[data-flight]')].filter(e => !e.textContent.trim()).length,
        };
        const now = JSON.stringify(scene);
        if (now !== last) scenes.push({ at: performance.now(), ...scene });
        last = now;
        window.watching = requestAnimationFrame(look);
    };
    look();
    return null";

/// Returns and clears the recorded samples.
async fn take_samples(page: &Page) -> Vec<Sample> {
    page.eval("return window.scenes.splice(0)").await
}

async fn note_index(page: &Page) -> Option<usize> {
    page.eval("const beat = document.querySelector('[data-time]')?.dataset.beat; return beat === undefined ? null : Number(beat)")
        .await
}

async fn wait_for_note(page: &Page, wanted: usize) {
    page.wait_until(&format!("note {wanted} is shown"), async |page| {
        note_index(page).await == Some(wanted)
    })
    .await;
}

/// Opens a built-in scenario as a lesson.
async fn start_lesson(page: &Page, id: &str) {
    page.open("").await;
    page.open_lesson("Hello", id).await;
    wait_for_note(page, 0).await;
}

#[test]
fn play_pauses_at_each_note_for_its_reading_time() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button(&format!("Play lesson 1 of {}", course().len()))
            .await;
        wait_for_note(&page, 0).await;
        page.eval::<()>(RECORD_FRAMES).await;
        wait_for_note(&page, 1).await;
        wait_for_note(&page, 2).await;
        let seen = take_samples(&page).await;
        assert!(seen.iter().all(|sample| sample.unlabeled == 0), "{seen:#?}");
        let shown: Vec<usize> = seen.iter().filter_map(|sample| sample.note).collect();
        assert!(shown.is_sorted(), "notes appear in order: {shown:?}");
        for note in [0, 1] {
            let begins = seen.iter().position(|sample| sample.note == Some(note));
            let begins = begins.expect("the note is shown");
            let ends = begins
                + seen[begins..]
                    .iter()
                    .position(|s| s.note != Some(note))
                    .expect("the note is replaced");
            let duration = seen[ends].at - seen[begins].at;
            let words = seen[begins].text.split_whitespace().count() as f64;
            // A note gets 250 ms per word. Allow a second less, because the first note appeared before the recording
            // began.
            assert!(
                duration + 1_000.0 > 250.0 * words,
                "{duration} ms for {words} words"
            );
            let moment = &seen[begins..ends];
            assert!(
                moment.iter().all(|sample| sample.time == seen[begins].time),
                "time is stopped during a note"
            );
        }
        // Space skips the rest of the reading time.
        page.press_key(key::SPACE).await;
        page.wait_until("playback has left the note", async |page| {
            note_index(page).await != Some(2)
        })
        .await;
        assert!(page.state().await.playing);
    });
}

#[test]
fn next_animates_to_the_next_note_and_back_rewinds() {
    browser_test(async |page| {
        start_lesson(&page, "late-proposer").await;
        page.eval::<()>(RECORD_FRAMES).await;
        page.click_button("Next").await;
        wait_for_note(&page, 1).await;
        assert!(!page.state().await.playing, "playback stops at the note");
        let samples = take_samples(&page).await;
        let times: Vec<f64> = samples.iter().map(|sample| sample.time).collect();
        assert!(times.is_sorted() && times.len() > 8, "{times:?}");
        let still = samples.iter().filter(|sample| sample.is_still);
        assert!(
            still.into_iter().all(|sample| sample.note.is_some()),
            "{samples:#?}"
        );
        page.click_button("Back").await;
        wait_for_note(&page, 0).await;
        let times: Vec<f64> = take_samples(&page)
            .await
            .iter()
            .map(|sample| sample.time)
            .collect();
        assert!(
            times.iter().rev().is_sorted() && times.len() > 4,
            "{times:?}"
        );
        assert_eq!(page.time().await, 0.0);
    });
}

#[test]
fn reduced_motion_jumps_directly_between_notes() {
    browser_test(async |page| {
        page.emulate_media("prefers-reduced-motion", "reduce").await;
        start_lesson(&page, "late-proposer").await;
        page.eval::<()>(RECORD_FRAMES).await;
        page.click_button("Next").await;
        wait_for_note(&page, 1).await;
        page.click_button("Back").await;
        wait_for_note(&page, 0).await;
        let seen = take_samples(&page).await;
        assert!(
            seen.iter()
                .all(|sample| sample.note.is_some() && sample.is_still),
            "{seen:#?}"
        );
    });
}

#[test]
fn nothing_is_scheduled_while_a_note_is_shown() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button(&format!("Play lesson 1 of {}", course().len()))
            .await;
        wait_for_note(&page, 0).await;
        page.click_button("Next").await;
        wait_for_note(&page, 1).await;
        // Messages first glide to their positions. After that, only the note's reading timer is pending.
        let mut before = page.scheduled_callbacks().await;
        page.wait_until("no more callbacks are scheduled", async |page| {
            let now = page.scheduled_callbacks().await;
            std::mem::replace(&mut before, now) == now
        })
        .await;
        assert_eq!(note_index(&page).await, Some(1), "the note is still shown");
    });
}

#[test]
fn the_end_of_a_lesson_leads_to_the_next() {
    browser_test(async |page| {
        start_lesson(&page, "hello").await;
        let is_lesson = async |number: usize| {
            let crumb = format!(
                "return document.querySelector('.crumb').innerText.startsWith('Lesson {number} of')"
            );
            page.wait_until(&format!("lesson {number} begins"), async |page| {
                page.eval(&crumb).await
            })
            .await;
            wait_for_note(&page, 0).await;
        };
        page.go_to_step(7).await;
        wait_for_note(&page, 6).await;
        assert!(page.has_button("Challenge: One crash stops it all").await);
        page.click_button(&next_lesson("hello")).await;
        is_lesson(2).await;
        page.open_lesson("Lessons", "late-proposer").await;
        is_lesson(lesson_number("late-proposer")).await;
        page.go_to_step(7).await;
        wait_for_note(&page, 6).await;
        page.show_timed_diagram().await;
        page.wait_until("the diagram is open", async |page| {
            page.eval("return document.querySelector('svg.diagram text') !== null")
                .await
        })
        .await;
        let diagram: String = page
            .eval("return document.querySelector('svg.diagram').textContent")
            .await;
        assert!(diagram.matches("” is chosen").count() == 2 && diagram.contains("chosen again"));
        // The keyboard can open the next lesson too.
        page.tab_to(&next_lesson("late-proposer")).await;
        page.press_key(key::SPACE).await;
        is_lesson(lesson_number("late-proposer") + 1).await;
    });
}

#[test]
fn processes_outside_a_note_are_dimmed_only_in_a_lesson() {
    browser_test(async |page| {
        start_lesson(&page, "late-proposer").await;
        let dim = "return [...document.querySelectorAll('.process.dim')].map(e => e.dataset.process).sort()";
        assert_eq!(page.eval::<Vec<String>>(dim).await, [""; 0]);
        page.click_button("Next").await;
        wait_for_note(&page, 1).await;
        assert_eq!(page.eval::<Vec<String>>(dim).await, ["C", "L", "P", "Q"]);
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.click_button("Open in sandbox").await;
        page.wait_until("no process is dimmed", async |page| {
            page.eval::<Vec<String>>(dim).await.is_empty()
        })
        .await;
        assert_eq!(note_index(&page).await, Some(1), "the note is in the panel");
    });
}

#[test]
fn learner_view_hides_a_vote_until_the_learner_receives_it() {
    browser_test(async |page| {
        start_lesson(&page, "hello").await;
        let label_script =
            "return document.querySelector('[data-process=C]').getAttribute('aria-label')";
        page.go_to_step(5).await;
        wait_for_note(&page, 4).await;
        let all: String = page.eval(label_script).await;
        assert!(all.contains("voted “Hello”"), "{all}");
        page.select_process("L").await;
        page.click_button("What L knows").await;
        page.wait_until("C's vote is not seen", async |page| {
            !page.eval::<String>(label_script).await.contains("voted")
        })
        .await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        // L receives C's vote in the next step.
        page.click_button("Next").await;
        wait_for_note(&page, 5).await;
        assert!(
            page.eval::<String>(label_script)
                .await
                .contains("voted “Hello”")
        );
        // The way back stays in sight without the process's bar.
        let back = page.center_of(".status button").await;
        page.tap(site_tests::Pointer::Mouse, back).await;
        page.wait_until("the full state is shown again", async |page| {
            page.eval::<bool>("return document.querySelector('.stage.known') === null")
                .await
        })
        .await;
    });
}

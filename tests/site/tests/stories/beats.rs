//! Tests the playback of a lesson: pausing at each note, Next and Back, and moving on to the next lesson.

use serde::Deserialize;
use site_tests::{Page, key, story};

/// The state of a lesson in one animation frame.
#[derive(Debug, Deserialize)]
struct Scene {
    /// The real time, in milliseconds.
    at: f64,
    /// The index of the note that is shown.
    beat: Option<usize>,
    /// The text of the note.
    says: String,
    /// The virtual time.
    time: f64,
    /// Whether all messages have stopped moving.
    rests: bool,
    /// The number of messages without a label.
    mute: usize,
}

/// A script that samples every animation frame from now on, and records it if it differs from the previous one.
const WATCH: &str = "
    const scenes = window.scenes = [], root = document.querySelector('[data-time]');
    let last = '';
    const look = () => {
        const seen = root.dataset;
        const note = document.querySelector('.telling .note')?.textContent ?? '';
        const scene = {
            beat: seen.beat === undefined ? null : Number(seen.beat),
            says: note.trim(), time: Number(seen.time), rests: seen.pose === 'true',
            mute: [...document.querySelectorAll('[data-flight]')].filter(e => !e.textContent.trim()).length,
        };
        const now = JSON.stringify(scene);
        if (now !== last) scenes.push({ at: performance.now(), ...scene });
        last = now;
        window.watching = requestAnimationFrame(look);
    };
    look();
    return null";

/// Returns and clears the recorded frames.
async fn scenes(page: &Page) -> Vec<Scene> {
    page.ask("return window.scenes.splice(0)").await
}

async fn beat(page: &Page) -> Option<usize> {
    page.ask("const beat = document.querySelector('[data-time]')?.dataset.beat; return beat === undefined ? null : Number(beat)")
        .await
}

async fn arrives(page: &Page, wanted: usize) {
    page.wait_until(&format!("note {wanted} is shown"), async |page| {
        beat(page).await == Some(wanted)
    })
    .await;
}

/// Opens a scenario of the library as a lesson.
async fn lesson(page: &Page, id: &str) {
    page.open("").await;
    page.open_lesson("Hello", id).await;
    arrives(page, 0).await;
}

#[test]
fn play_tells_the_story_and_holds_each_note_as_long_as_it_takes_to_read() {
    story(async |page| {
        page.arrive().await;
        page.press("Play lesson 1 of 15").await;
        arrives(&page, 0).await;
        page.ask::<()>(WATCH).await;
        arrives(&page, 1).await;
        arrives(&page, 2).await;
        let seen = scenes(&page).await;
        assert!(seen.iter().all(|scene| scene.mute == 0), "{seen:#?}");
        let shown: Vec<usize> = seen.iter().filter_map(|scene| scene.beat).collect();
        assert!(shown.is_sorted(), "notes appear in order: {shown:?}");
        for beat in [0, 1] {
            let begins = seen.iter().position(|scene| scene.beat == Some(beat));
            let begins = begins.expect("the note is shown");
            let ends = begins
                + seen[begins..]
                    .iter()
                    .position(|s| s.beat != Some(beat))
                    .expect("the note is replaced");
            let stood = seen[ends].at - seen[begins].at;
            let words = seen[begins].says.split_whitespace().count() as f64;
            // Allow a second, because the first note appeared before the recording began.
            assert!(
                stood + 1_000.0 > 250.0 * words,
                "{stood} ms for {words} words"
            );
            let moment = &seen[begins..ends];
            assert!(
                moment.iter().all(|scene| scene.time == seen[begins].time),
                "time is stopped during a note"
            );
        }
        // Space skips the rest of the reading time.
        page.strike(key::SPACE).await;
        page.wait_until("playback has left the note", async |page| {
            beat(page).await != Some(2)
        })
        .await;
        assert!(page.state().await.playing);
    });
}

#[test]
fn next_plays_the_stretch_and_back_rewinds_it() {
    story(async |page| {
        lesson(&page, "late-proposer").await;
        page.ask::<()>(WATCH).await;
        page.press("Next").await;
        arrives(&page, 1).await;
        assert!(!page.state().await.playing, "playback stops at the note");
        let way = scenes(&page).await;
        let times: Vec<f64> = way.iter().map(|scene| scene.time).collect();
        assert!(times.is_sorted() && times.len() > 8, "{times:?}");
        let still = way.iter().filter(|scene| scene.rests);
        assert!(
            still.into_iter().all(|scene| scene.beat.is_some()),
            "{way:#?}"
        );
        page.press("Back").await;
        arrives(&page, 0).await;
        let times: Vec<f64> = scenes(&page).await.iter().map(|scene| scene.time).collect();
        assert!(
            times.iter().rev().is_sorted() && times.len() > 4,
            "{times:?}"
        );
        assert_eq!(page.time().await, 0.0);
    });
}

#[test]
fn with_reduced_motion_nothing_is_between_two_notes() {
    story(async |page| {
        page.prefer("prefers-reduced-motion", "reduce").await;
        lesson(&page, "late-proposer").await;
        page.ask::<()>(WATCH).await;
        page.press("Next").await;
        arrives(&page, 1).await;
        page.press("Back").await;
        arrives(&page, 0).await;
        let seen = scenes(&page).await;
        assert!(
            seen.iter().all(|scene| scene.beat.is_some() && scene.rests),
            "{seen:#?}"
        );
    });
}

#[test]
fn nothing_runs_while_a_note_is_read() {
    story(async |page| {
        page.arrive().await;
        page.press("Play lesson 1 of 15").await;
        arrives(&page, 0).await;
        page.press("Next").await;
        arrives(&page, 1).await;
        // Messages first glide to their positions. After that, only the note's reading timer is pending.
        let mut before = page.scheduled().await;
        page.wait_until("no more callbacks are scheduled", async |page| {
            let now = page.scheduled().await;
            std::mem::replace(&mut before, now) == now
        })
        .await;
        assert_eq!(beat(&page).await, Some(1), "the note is still shown");
    });
}

#[test]
fn the_end_of_a_lesson_leads_to_the_next() {
    story(async |page| {
        lesson(&page, "hello").await;
        let is_lesson = async |number: usize| {
            let crumb = format!(
                "return document.querySelector('.crumb').innerText.startsWith('Lesson {number} of')"
            );
            page.wait_until(&format!("lesson {number} begins"), async |page| {
                page.ask(&crumb).await
            })
            .await;
            arrives(&page, 0).await;
        };
        page.go_to_step(7).await;
        arrives(&page, 6).await;
        assert!(page.has_button("Challenge: One crash stops it all").await);
        page.press("Lesson 4 of 15 →").await;
        is_lesson(4).await;
        page.go_to_step(7).await;
        arrives(&page, 6).await;
        page.press("Diagram").await;
        page.wait_until("the diagram is open", async |page| {
            page.ask("return document.querySelector('svg.diagram text') !== null")
                .await
        })
        .await;
        let diagram: String = page
            .ask("return document.querySelector('svg.diagram').textContent")
            .await;
        assert!(diagram.matches("” is chosen").count() == 2 && diagram.contains("chosen again"));
        // The keyboard can open the next lesson too.
        page.tab_to("Lesson 5 of 15 →").await;
        page.strike(key::SPACE).await;
        is_lesson(5).await;
    });
}

#[test]
fn what_a_note_does_not_speak_of_is_dimmed_but_not_where_one_builds() {
    story(async |page| {
        lesson(&page, "late-proposer").await;
        let dim = "return [...document.querySelectorAll('.process.dim')].map(e => e.dataset.process).sort()";
        assert_eq!(page.ask::<Vec<String>>(dim).await, [""; 0]);
        page.press("Next").await;
        arrives(&page, 1).await;
        assert_eq!(page.ask::<Vec<String>>(dim).await, ["C", "L", "P", "Q"]);
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        page.press("Open in sandbox").await;
        page.wait_until("no process is dimmed", async |page| {
            page.ask::<Vec<String>>(dim).await.is_empty()
        })
        .await;
        assert_eq!(beat(&page).await, Some(1), "the note is in the panel");
    });
}

#[test]
fn seen_as_the_learner_nobody_has_voted_until_it_hears_of_it() {
    story(async |page| {
        lesson(&page, "hello").await;
        let said = "return document.querySelector('[data-process=C]').getAttribute('aria-label')";
        page.go_to_step(5).await;
        arrives(&page, 4).await;
        let all: String = page.ask(said).await;
        assert!(all.contains("voted “Hello”"), "{all}");
        page.select_process("L").await;
        page.press("See what L knows").await;
        page.wait_until("C's vote is not seen", async |page| {
            !page.ask::<String>(said).await.contains("voted")
        })
        .await;
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        // L receives C's vote in the next step.
        page.press("Next").await;
        arrives(&page, 5).await;
        assert!(page.ask::<String>(said).await.contains("voted “Hello”"));
        page.press("See everything").await;
        page.wait_until("the full state is shown again", async |page| {
            page.ask::<bool>("return document.querySelector('.stage.known') === null")
                .await
        })
        .await;
    });
}

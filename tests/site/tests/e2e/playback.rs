//! Tests playback: playing, pausing, stepping, speed and restarting.

use std::collections::BTreeMap;
use std::fs;
use std::time::Duration;

use site_tests::{Message, Page, browser_test, repository};

/// Virtual milliseconds per real second at speed 1.
const BASE_SPEED: f64 = 40.0;
/// The allowed ratio of measured to expected speed. The lower bound is generous because playback does not catch up
/// after late frames, and so falls behind on a busy machine.
const SPEED_TOLERANCE: std::ops::Range<f64> = 0.3..1.4;
/// Long enough to show that something has stopped.
const A_WHILE: Duration = Duration::from_millis(400);

#[test]
fn play_chooses_and_then_learns_hello() {
    browser_test(async |page| {
        page.open("?scenario=hello&speed=20").await;
        page.click_button("Play").await;
        page.wait_until("\"Hello\" is learned", async |page| {
            page.state().await.learned.as_deref() == Some("Hello")
        })
        .await;
        assert_eq!(page.state().await.chosen.as_deref(), Some("Hello"));

        let events = page.events().await;
        let row = |fact: &str| {
            events
                .iter()
                .position(|row| row.fact.as_deref() == Some(fact))
        };
        let chosen = row("chosen").expect("the event list marks the choice");
        let learned = row("learned").expect("the event list marks the learning");
        assert!(
            chosen < learned,
            "chosen in row {chosen}, learned in {learned}"
        );
        assert!(events[chosen].text.contains("“Hello” is chosen"));
        assert!(events[learned].text.contains("L learns “Hello”"));
    });
}

#[test]
fn playback_stops_when_no_event_is_pending() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.click_button("Play").await;
        page.wait_until("time has stopped by itself", async |page| {
            let state = page.state().await;
            state.learned.is_some() && !state.playing
        })
        .await;
        assert_eq!(page.messages().await, []);
        assert!(page.has_button("Play").await);
    });
}

#[test]
fn the_speed_can_be_chosen() {
    browser_test(async |page| {
        page.open("").await;
        page.select("Speed").await;
        let speeds: Vec<f64> = page
            .options("Speed")
            .await
            .iter()
            .map(|text| speed(text))
            .collect();
        assert!(speeds.contains(&1.0), "the usual speed is 1");
        // At speeds up to 2, playback slows down for captions to be read.
        let steady = speeds.iter().position(|&speed| speed > 2.0);
        for position in [steady.expect("a speed is above 2"), speeds.len() - 1] {
            page.open("?scenario=hello").await;
            page.select_option("Speed", position).await;
            assert_speed(&page, speeds[position]).await;
        }
    });
}

/// Parses the number in a label such as `0.5×`.
fn speed(text: &str) -> f64 {
    let digits: String = text
        .chars()
        .filter(|c| c.is_ascii_digit() || *c == '.')
        .collect();
    digits
        .parse()
        .unwrap_or_else(|_| panic!("{text:?} contains no number"))
}

/// Starts playback and asserts that it runs at about this speed.
async fn assert_speed(page: &Page, speed: f64) {
    let pace = page
        .measure_speed(async |page| page.click_button("Play").await)
        .await;
    let share = pace / (speed * BASE_SPEED);
    assert!(
        SPEED_TOLERANCE.contains(&share),
        "speed {speed} should be {} ms a second, and is {pace:.1}",
        speed * BASE_SPEED
    );
}

#[test]
fn pause_stops_time_and_everything_that_moves() {
    browser_test(async |page| {
        page.open("?speed=0.5").await;
        page.click_button("Play").await;
        page.wait_until("messages fly", async |page| {
            page.time().await > 2.0 && !page.message_markers().await.is_empty()
        })
        .await;
        page.click_button("Pause").await;
        page.wait_until("playback has stopped", async |page| {
            !page.state().await.playing
        })
        .await;
        page.assert_stable("the time and the message markers", A_WHILE, async |page| {
            (page.time().await, page.message_markers().await)
        })
        .await;
        assert!(
            !page.message_markers().await.is_empty(),
            "paused messages stay visible"
        );

        let paused_at = page.time().await;
        page.click_button("Play").await;
        page.wait_until("time goes on", async |page| page.time().await > paused_at)
            .await;
    });
}

#[test]
fn messages_move_during_playback() {
    browser_test(async |page| {
        page.open("?speed=0.5").await;
        page.click_button("Play").await;
        let mut seen: BTreeMap<String, Vec<String>> = BTreeMap::new();
        page.wait_until("a message was seen in three places", async |page| {
            for flight in page.message_markers().await {
                let places = seen.entry(flight.id).or_default();
                if places.last() != Some(&flight.transform) {
                    places.push(flight.transform);
                }
            }
            seen.values().any(|places| places.len() >= 3)
        })
        .await;
    });
}

#[test]
fn the_list_of_messages_names_the_three_prepares() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.step().await;
        let prepares = ["A", "B", "C"].map(|to| Message::new("prepare", "P", to));
        assert_eq!(page.messages().await, prepares);
        assert_eq!(
            page.message_markers().await.len(),
            3,
            "each message has a marker"
        );
        // Each message also has a text for screen readers.
        let texts: Vec<String> = page
            .eval("return [...document.querySelectorAll('[data-message]')].map(e => e.textContent)")
            .await;
        for to in ["A", "B", "C"] {
            let listed = texts
                .iter()
                .any(|text| text.contains("Prepare(1.P)") && text.contains(to));
            assert!(listed, "the Prepare to {to} is among {texts:?}");
        }
    });
}

#[test]
fn restart_returns_to_zero() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        for _ in 0..5 {
            page.step().await;
        }
        assert_restarts(&page).await;
        page.play_until_learned("Hello").await;
        assert_restarts(&page).await;
        page.play_until_learned("Hello").await;
    });
}

/// Clicks Restart and asserts that the run is back in its initial state.
async fn assert_restarts(page: &Page) {
    page.click_button("Restart").await;
    page.wait_until("the time is 0", async |page| page.time().await == 0.0)
        .await;
    let state = page.state().await;
    assert_eq!(
        (state.chosen, state.learned, state.playing),
        (None, None, false)
    );
    assert_eq!(page.messages().await, []);
    assert_eq!(page.message_markers().await, []);
    assert_eq!(page.events().await, []);
}

/// Returns the lines of a built-in scenario's golden transcript, except those for the sending and arrival of messages,
/// which the page draws instead of listing.
fn native_events(id: &str) -> Vec<String> {
    let file = repository().join(format!("tests/library/{id}.txt"));
    let text = fs::read_to_string(file).expect("a golden file");
    let events = text.lines().skip(1).map(str::trim_start);
    // A line is a time and a description, such as "P sends …" or "… reaches A".
    let drawn = |event: &&str| {
        let words: Vec<&str> = event.split_whitespace().collect();
        words[2] == "sends" || words[words.len() - 2] == "reaches"
    };
    let listed = events.filter(|event| !drawn(event));
    listed.map(|event| event.replacen("  ", " ", 1)).collect()
}

#[test]
fn event_list_matches_the_native_transcript() {
    browser_test(async |page| {
        page.open("?scenario=rough-network&speed=100&autoplay")
            .await;
        page.wait_until("the run is over", async |page| {
            let state = page.state().await;
            state.time > 0.0 && !state.playing
        })
        .await;
        let rows =
            "return [...document.querySelectorAll('ol[aria-label=Events] > [data-fact]')].map(e =>
            ['.at', '.what'].map(part => e.querySelector(part).textContent).join(' '))";
        let rows: Vec<String> = page.eval(rows).await;
        assert_eq!(rows, native_events("rough-network"));
        assert!(rows.len() > 80, "{}", rows.len());
    });
}

#[test]
fn the_clock_follows_a_multi_paxos_run_and_its_edits() {
    browser_test(async |page| {
        let clock_shows = async |time: f64| {
            let script = "return [document.documentElement.dataset.time ?? '', document.querySelector('output.time').textContent]";
            let expected = [format!("{time}"), format!("{time} ms")];
            page.wait_until(&format!("the clock shows {time} ms"), async |page| {
                page.eval::<[String; 2]>(script).await == expected
            })
            .await;
        };
        page.open("?scenario=log-election").await;
        clock_shows(0.0).await;
        for _ in 0..4 {
            page.step().await;
        }
        let time = page.time().await;
        assert!(time > 0.0);
        clock_shows(time).await;
        page.click_button("Add server").await;
        clock_shows(0.0).await;
        page.click_button("Undo").await;
        clock_shows(time).await;
    });
}

#[test]
fn time_stops_with_a_step_even_if_effects_run_late() {
    browser_test(async |page| {
        page.open("").await;
        // This script makes the UI framework, Yew, consider every render slow, and delays the timers to which Yew then
        // defers its effects. Several frames therefore pass before the effects run.
        let slow = "let now = Date.now();
            Date.now = () => now += 20;
            window.setTimeout = (later => (run, delay) => later(run, delay || 60))(setTimeout);
            return null";
        page.eval::<()>(slow).await;
        page.step().await;
        page.assert_stable("the time", A_WHILE, async |page| page.time().await)
            .await;
        assert_eq!(page.time().await, 0.0);
    });
}

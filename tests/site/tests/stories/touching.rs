//! Tests direct manipulation of the stage: dropping and duplicating messages, cutting links, partitions and zoom.

use std::time::Duration;

use site_tests::{Page, Pointer, key, story};

/// Opens the default scenario and steps until its three Prepare messages are in flight.
async fn sent(page: &Page) {
    page.open("").await;
    page.step().await;
    page.wait_until("three messages are in flight", async |page| {
        page.messages().await.len() == 3
    })
    .await;
}

async fn touch_a_flight(page: &Page, pointer: Pointer) {
    let at = page.centre_of("[data-flight] .touch").await;
    page.tap(pointer, at).await;
    page.wait_until("the card is open", async |page| {
        page.has_button("Drop").await
    })
    .await;
}

#[test]
fn a_message_is_touched_and_dropped() {
    story(async |page| {
        sent(&page).await;
        touch_a_flight(&page, Pointer::Mouse).await;
        page.press("Drop").await;
        page.wait_until("the message is gone", async |page| {
            page.messages().await.len() == 2
        })
        .await;
        assert!(page.log_says("you dropped it").await);
    });
}

#[test]
fn a_message_is_doubled_and_delivered_by_touch() {
    story(async |page| {
        sent(&page).await;
        touch_a_flight(&page, Pointer::Touch).await;
        page.press("Duplicate").await;
        page.wait_until("the message is duplicated", async |page| {
            page.messages().await.len() == 4
        })
        .await;
        touch_a_flight(&page, Pointer::Touch).await;
        page.press("Deliver now").await;
        page.wait_until("an acceptor has promised", async |page| {
            page.log_says("promises").await
        })
        .await;
    });
}

#[test]
fn messages_are_handled_by_keyboard_alone() {
    story(async |page| {
        sent(&page).await;
        page.strike("3").await;
        page.tab_to("Actions for Prepare(1.P), P → A").await;
        page.strike(key::ENTER).await;
        page.tab_to("Deliver now").await;
        page.strike(key::ENTER).await;
        page.wait_until("an acceptor has promised", async |page| {
            page.log_count("promises").await
        })
        .await;
        let messages = page.messages().await;
        let kinds = |kind| {
            messages
                .iter()
                .filter(|message| message.kind == kind)
                .count()
        };
        assert_eq!([kinds("prepare"), kinds("promise")], [2, 1]);
    });
}

#[test]
fn a_line_parts_the_cluster_and_it_heals() {
    story(async |page| {
        page.open("").await;
        page.press("Partition").await;
        page.wait_until("the line can be drawn", async |page| {
            page.ask::<bool>("return document.querySelector('svg.stage.parts') !== null")
                .await
        })
        .await;
        let stage = page.centre_of("svg.stage").await;
        let left = page.place_of("P").await;
        let between = (left.x + page.place_of("A").await.x) / 2.0;
        let from = site_tests::Point {
            x: between,
            y: stage.y - 110.0,
        };
        let to = site_tests::Point {
            x: between,
            y: stage.y + 110.0,
        };
        page.drag(Pointer::Mouse, from, to).await;
        page.wait_until("the partition is drawn", async |page| {
            page.ask::<bool>("return document.querySelectorAll('.islands path').length === 2")
                .await
        })
        .await;
        page.press("Play").await;
        page.wait_until("a message is lost", async |page| {
            page.log_says("lost").await
        })
        .await;
        page.press("Heal").await;
        page.wait_until("the partition is healed", async |page| {
            page.ask::<bool>("return document.querySelectorAll('.islands path').length === 0")
                .await
        })
        .await;
    });
}

#[test]
fn a_finger_picks_one_side_on_the_stage() {
    story(async |page| {
        page.open("").await;
        page.press("Partition").await;
        page.button("Split").await;
        page.tap(Pointer::Touch, page.place_of("P").await).await;
        page.press("Split").await;
        page.press("Play").await;
        page.wait_until("P's message is lost", async |page| {
            page.log_says("from P to C is lost").await
        })
        .await;
    });
}

#[test]
fn a_link_is_cut_one_way_from_the_card_of_a_process() {
    story(async |page| {
        page.open("").await;
        page.select_process("P").await;
        page.press("Links").await;
        page.press("Cut P → A").await;
        page.wait_until("the cut link is drawn", async |page| {
            page.ask::<bool>(
                "return document.querySelector('.links .severed').getAttribute('d') !== ''",
            )
            .await
        })
        .await;
    });
}

#[test]
fn the_network_loses_all_when_told_so() {
    story(async |page| {
        page.open("?speed=50").await;
        page.press("Settings").await;
        let script = "const s = document.querySelector('.slider input'); s.value = '100';
            s.dispatchEvent(new Event('input', { bubbles: true }));
            s.dispatchEvent(new Event('change', { bubbles: true })); return null";
        page.ask::<()>(script).await;
        page.press("Close the settings").await;
        page.press("Play").await;
        page.wait_until("messages are lost", async |page| {
            page.log_says("lost").await
        })
        .await;
        page.wait_until("playback has stopped", async |page| {
            !page.state().await.playing
        })
        .await;
        assert_eq!(page.state().await.chosen, None);
    });
}

#[test]
fn a_process_gets_another_name() {
    story(async |page| {
        page.open("").await;
        page.select_process("A").await;
        page.press("Rename").await;
        page.type_into("New name for A", "Alice").await;
        page.strike(key::ENTER).await;
        page.wait_until("A is renamed", async |page| {
            page.processes().await.contains(&"Alice".to_owned())
        })
        .await;
    });
}

#[test]
fn the_stage_is_seen_closer_and_whole_again() {
    story(async |page| {
        page.open("").await;
        let far = page.place_of("P").await.distance(page.place_of("L").await);
        page.strike("+").await;
        page.wait_until("the stage is zoomed in", async |page| {
            page.place_of("P").await.distance(page.place_of("L").await) > far * 1.2
        })
        .await;
        page.press("Fit: show everything").await;
        page.wait_until("the zoom is reset", async |page| {
            (page.place_of("P").await.distance(page.place_of("L").await) - far).abs() < 2.0
        })
        .await;
    });
}

#[test]
fn why_a_button_is_off_is_said_to_a_finger_too() {
    story(async |page| {
        page.open("").await;
        let button = page.place_of_button("Fit: show everything").await;
        page.tap(Pointer::Touch, button).await;
        page.wait_until("the reason is shown", async |page| {
            let said = page.notices().await.join(" ");
            said.contains("Not possible now: everything is shown.")
        })
        .await;
        assert!(page.alerts().await.is_empty(), "the reason is not an alert");
    });
}

trait Counted {
    async fn log_count(&self, text: &str) -> bool;
}

impl Counted for Page {
    /// Switches from the Messages tab to the event list and back, and returns whether an event contains `text`.
    async fn log_count(&self, text: &str) -> bool {
        self.press("Events").await;
        let said = self.log_says(text).await;
        self.press("Messages").await;
        said
    }
}

/// Swipes a finger across the diagram by this many pixels. It uses synthetic events, because not every driver supports
/// touch.
async fn swipe(page: &Page, across: i32, down: i32) {
    let script = format!(
        "const diagram = document.querySelector('svg.diagram');
        const {{ x, y, width, height }} = diagram.getBoundingClientRect();
        const tell = (name, share) => diagram.dispatchEvent(new PointerEvent(name, {{
            pointerType: 'touch', pointerId: 7, isPrimary: true, bubbles: true,
            clientX: x + width / 2 + {across} * share, clientY: y + height / 2 + {down} * share }}));
        tell('pointerdown', 0);
        for (const share of [0.1, 0.5, 1]) tell('pointermove', share);
        tell('pointerup', 1);
        return null"
    );
    page.ask(&script).await
}

#[test]
fn a_finger_that_scrolls_past_the_diagram_leaves_time_alone() {
    story(async |page| {
        page.use_screen(390, 844).await;
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        let time = page.time().await;
        swipe(&page, 5, -120).await;
        page.stays("the time", Duration::from_millis(300), async |page| {
            page.time().await
        })
        .await;
        assert_eq!(page.time().await, time);
        swipe(&page, -60, 5).await;
        page.wait_until("a horizontal swipe changes the time", async |page| {
            page.time().await != time
        })
        .await;
    });
}

//! Tests direct manipulation of the stage (the drawing of the cluster): dropping and duplicating messages, cutting
//! network links, partitions and zoom. A card is the popover with the details and actions of a selected process or
//! message.

use std::time::Duration;

use site_tests::{Page, Pointer, browser_test, key};

/// Opens the default scenario and steps until its three Prepare messages are in flight.
async fn send_prepares(page: &Page) {
    page.open("").await;
    page.step().await;
    page.wait_until("three messages are in flight", async |page| {
        page.messages().await.len() == 3
    })
    .await;
}

async fn open_message_card(page: &Page, pointer: Pointer) {
    let at = page.center_of("[data-flight] .touch").await;
    page.tap(pointer, at).await;
    page.wait_until("the card is open", async |page| {
        page.has_button("Duplicate").await
    })
    .await;
}

#[test]
fn clicked_message_can_be_dropped() {
    browser_test(async |page| {
        send_prepares(&page).await;
        open_message_card(&page, Pointer::Mouse).await;
        page.click_button("Drop").await;
        page.wait_until("the message is gone", async |page| {
            page.messages().await.len() == 2
        })
        .await;
        assert!(page.has_event("it was dropped on purpose").await);
    });
}

#[test]
fn message_is_duplicated_and_delivered_by_touch() {
    browser_test(async |page| {
        send_prepares(&page).await;
        open_message_card(&page, Pointer::Touch).await;
        page.click_button("Duplicate").await;
        page.wait_until("the message is duplicated", async |page| {
            page.messages().await.len() == 4
        })
        .await;
        open_message_card(&page, Pointer::Touch).await;
        page.click_button("Deliver now").await;
        page.wait_until("an acceptor has promised", async |page| {
            page.has_event("promises").await
        })
        .await;
    });
}

#[test]
fn message_is_delivered_by_keyboard_alone() {
    browser_test(async |page| {
        send_prepares(&page).await;
        // The key "3" opens the Messages tab.
        page.press_key("3").await;
        page.tab_to("Actions for Prepare(1.P), P → A").await;
        page.press_key(key::ENTER).await;
        page.tab_to("Deliver now").await;
        page.press_key(key::ENTER).await;
        page.wait_until("an acceptor has promised", async |page| {
            page.has_event("promises").await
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
fn drawn_line_partitions_the_cluster_and_heal_rejoins_it() {
    browser_test(async |page| {
        page.open("").await;
        page.click_button("Partition").await;
        page.wait_until("the line can be drawn", async |page| {
            page.eval::<bool>("return document.querySelector('svg.stage.parts') !== null")
                .await
        })
        .await;
        let stage = page.center_of("svg.stage").await;
        let left = page.position_of("P").await;
        let between = (left.x + page.position_of("A").await.x) / 2.0;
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
            page.eval::<bool>("return document.querySelectorAll('.islands path').length === 1")
                .await
        })
        .await;
        page.click_button("Play").await;
        page.wait_until("a message is lost", async |page| {
            page.has_event("lost").await
        })
        .await;
        page.click_button("Heal").await;
        page.wait_until("the partition is healed", async |page| {
            page.eval::<bool>("return document.querySelectorAll('.islands path').length === 0")
                .await
        })
        .await;
    });
}

#[test]
fn partition_side_is_picked_by_touch() {
    browser_test(async |page| {
        page.open("").await;
        page.click_button("Partition").await;
        page.button("Split").await;
        page.tap(Pointer::Touch, page.position_of("P").await).await;
        page.click_button("Split").await;
        page.click_button("Play").await;
        page.wait_until("P's message is lost", async |page| {
            page.has_event("from P to C is lost").await
        })
        .await;
    });
}

#[test]
fn a_link_is_cut_one_way_from_the_card_of_a_process() {
    browser_test(async |page| {
        page.open("").await;
        page.select_process("P").await;
        page.click_button("Links").await;
        page.click_button("Cut P → A").await;
        page.wait_until("the cut link is drawn", async |page| {
            page.eval::<bool>(
                "return document.querySelector('.links .severed').getAttribute('d') !== ''",
            )
            .await
        })
        .await;
    });
}

#[test]
fn full_message_loss_prevents_a_choice() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.show_tab("Settings").await;
        let script = "const s = document.querySelector('.slider input'); s.value = '100';
            s.dispatchEvent(new Event('input', { bubbles: true }));
            s.dispatchEvent(new Event('change', { bubbles: true })); return null";
        page.eval::<()>(script).await;
        page.click_button("Close the panel").await;
        page.click_button("Play").await;
        page.wait_until("messages are lost", async |page| {
            page.has_event("lost").await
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
fn process_can_be_renamed() {
    browser_test(async |page| {
        page.open("").await;
        page.select_process("A").await;
        page.click_button("Rename").await;
        page.type_into("New name for A", "Alice").await;
        page.press_key(key::ENTER).await;
        page.wait_until("A is renamed", async |page| {
            page.processes().await.contains(&"Alice".to_owned())
        })
        .await;
    });
}

#[test]
fn stage_zooms_in_and_fits_again() {
    browser_test(async |page| {
        page.open("").await;
        page.show_tab("Settings").await;
        let far = page
            .position_of("P")
            .await
            .distance(page.position_of("L").await);
        page.press_key("+").await;
        page.wait_until("the stage is zoomed in", async |page| {
            page.position_of("P")
                .await
                .distance(page.position_of("L").await)
                > far * 1.2
        })
        .await;
        page.click_button("Fit: show everything").await;
        page.wait_until("the zoom is reset", async |page| {
            (page
                .position_of("P")
                .await
                .distance(page.position_of("L").await)
                - far)
                .abs()
                < 2.0
        })
        .await;
    });
}

#[test]
fn tapping_a_disabled_button_shows_the_reason() {
    browser_test(async |page| {
        page.open("").await;
        page.show_tab("Settings").await;
        let button = page.position_of_button("Fit: show everything").await;
        page.tap(Pointer::Touch, button).await;
        page.wait_until("the reason is shown", async |page| {
            let shown_text = page.notices().await.join(" ");
            shown_text.contains("Not possible now: everything is shown.")
        })
        .await;
        assert!(page.alerts().await.is_empty(), "the reason is not an alert");
    });
}

/// Swipes a finger across the space-time diagram by `across` and `down` pixels. The events are synthetic, because not
/// every driver supports touch.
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
    page.eval(&script).await
}

#[test]
fn only_a_horizontal_swipe_on_the_diagram_changes_the_time() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        let time = page.time().await;
        page.show_timed_diagram().await;
        swipe(&page, 5, -120).await;
        page.assert_stable("the time", Duration::from_millis(300), async |page| {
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

//! Tests the ballot table, which has a row for each acceptor and a column for each ballot. Also tests that the stage
//! (the drawing of the cluster) keeps its layout and keyboard focus as the elements around it change.

use site_tests::{Page, browser_test, key};

async fn open_at_step(page: &Page, id: &str, step: usize) {
    page.emulate_media("prefers-reduced-motion", "reduce").await;
    page.open("").await;
    page.open_lesson("Hello", id).await;
    page.go_to_step(step).await;
}

/// Waits until a JavaScript expression is truthy.
async fn wait_for_js(page: &Page, what: &str, condition: &str) {
    let script = format!("return Boolean({condition})");
    page.wait_until(what, async |page| page.eval(&script).await)
        .await;
}

#[test]
fn cell_shows_its_message_and_seeks_to_it() {
    browser_test(async |page| {
        open_at_step(&page, "late-proposer", 6).await;
        let adopted = "B voted for Hello in 1.P, an earlier vote, highest reported to 1.Q, adopted";
        page.button(adopted).await;
        let heads = "return [...document.querySelectorAll('table.ballots th')].map(e => `${e.scope} ${e.textContent}`)";
        assert_eq!(
            page.eval::<Vec<String>>(heads).await,
            [
                "col acceptor",
                "col 1.P Hello",
                "col 1.Q gave up World for Hello",
                "row A",
                "row B",
                "row C"
            ]
        );
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.tab_to("A voted for Hello in 1.P").await;
        page.press_key(key::DOWN).await;
        assert_eq!(page.focused_name().await, adopted);
        wait_for_js(
            &page,
            "the past message is drawn",
            "document.querySelector('.recalled')?.textContent.startsWith('Promise 1.Q')",
        )
        .await;
        page.click_button(adopted).await;
        page.wait_until("the time is that of the promise", async |page| {
            page.time().await == 400.0
        })
        .await;
        wait_for_js(
            &page,
            "the message in flight is highlighted",
            "document.querySelector('.flight.promise[data-lit]')",
        )
        .await;
    });
}

#[test]
fn table_opens_on_request_and_marks_the_chosen_ballot() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        assert!(
            page.eval::<bool>("return !document.querySelector('.ballots')")
                .await
        );
        page.show_tab("Settings").await;
        page.field("Ballot table with the cluster")
            .await
            .click()
            .await
            .unwrap();
        page.close_panel().await;
        page.play_until_learned("Hello").await;
        wait_for_js(
            &page,
            "the ballot's column is marked as chosen",
            "document.querySelector('.ballots tfoot').innerText.includes('◆ chosen')",
        )
        .await;
    });
}

#[test]
fn a_notice_covers_no_part_of_the_stage() {
    browser_test(async |page| {
        for (width, height) in [(1366, 650), (390, 844)] {
            page.set_viewport(width, height).await;
            page.open_in_sandbox("?scenario=hello").await;
            page.step().await;
            page.click_button("Restart").await;
            page.click_button("Restart").await;
            let below = "document.querySelector('.notice')?.getBoundingClientRect().top
                >= document.querySelector('svg.stage').getBoundingClientRect().bottom";
            wait_for_js(&page, "the notice is below the stage", below).await;
        }
    });
}

#[test]
fn on_a_phone_a_challenge_keeps_its_task_and_next_actions_in_view() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open_front_page().await;
        page.click_button("Challenge me").await;
        let choose = "[...document.querySelectorAll('dialog[open] li button')]
            .filter(e => e.innerText.startsWith('Q finishes')).map(e => e.click()).length";
        wait_for_js(&page, "the challenge is offered", choose).await;
        for action in ["P proposes “X”", "Q proposes “Y”"] {
            page.click_button(action).await;
        }
        let in_view = "['.goal .note p', '[data-process=L]', '.acts ul'].every(selector => {
            const element = document.querySelector(selector), box = element.getBoundingClientRect();
            return element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
        })";
        wait_for_js(&page, "nothing is covered or scrolled away", in_view).await;
    });
}

#[test]
fn narrated_embed_keeps_its_height_through_a_violation() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.emulate_media("prefers-reduced-motion", "reduce").await;
        page.open("?embed&scenario=why-promise").await;
        let below = "return document.querySelector('.below').offsetHeight + document.querySelector('.card-stage').offsetHeight";
        let before: u32 = page.eval(below).await;
        for _ in 0..4 {
            page.click_button("Next").await;
            assert_eq!(page.eval::<u32>(below).await, before);
        }
        wait_for_js(
            &page,
            "the violation names both values",
            "document.querySelector('.failed')?.innerText.includes('“World” and “Hello”')",
        )
        .await;
    });
}

/// On a very narrow screen, a process is drawn as a plain symbol instead of a card that shows its state.
#[test]
fn a_process_keeps_the_focus_when_it_loses_its_card() {
    browser_test(async |page| {
        page.open("?scenario=minority-partition").await;
        page.eval::<()>("document.querySelector('[data-process=A]').focus(); return null")
            .await;
        page.set_viewport(300, 640).await;
        wait_for_js(
            &page,
            "A has the focus and no card",
            "document.activeElement.matches('[data-process=A]:not(.detailed)')",
        )
        .await;
    });
}

#[test]
fn the_focus_leaves_a_message_that_starts_to_move() {
    browser_test(async |page| {
        page.open("?scenario=duel&speed=0.1").await;
        page.click_button("Step").await;
        let message = "document.querySelector('.flights [tabindex]')";
        wait_for_js(&page, "a paused message is focusable", message).await;
        let play = "document.querySelector('.controls .primary').click(); return null";
        page.eval::<()>(&format!("{message}.focus(); {play}")).await;
        let has_moved = "document.activeElement.matches('svg.stage') && document.querySelector('.flights').ariaHidden === 'true'";
        wait_for_js(&page, "the stage has the focus", has_moved).await;
    });
}

#[test]
fn in_a_column_and_on_a_phone_the_table_takes_turns_with_a_stage_that_never_moves() {
    browser_test(async |page| {
        // Firefox includes the stroke in a bounding rectangle, and a learner's stroke changes.
        const BOXES: &str = "return ['P', 'A', 'L'].map(name => document.querySelector(`[data-process=${name}] .outline`)).map(shape => {
            const { x, y, width, height } = shape.getBBox(), { a, d, e, f } = shape.getScreenCTM();
            return [a * x + e, d * y + f, a * (x + width) + e, d * (y + height) + f].map(Math.round);
        })";
        for (width, height, axis, least) in [(680, 640, 0, 150), (390, 700, 1, 130)] {
            page.set_viewport(width, height).await;
            open_at_step(&page, "late-proposer", 1).await;
            page.wait_for_layout().await;
            let boxes: Vec<[i32; 4]> = page.eval(BOXES).await;
            assert!(boxes[1][axis] - boxes[0][axis + 2] >= least, "{boxes:?}");
            for step in 2..=7 {
                page.go_to_step(step).await;
                assert_eq!(
                    page.eval::<bool>("return !!document.querySelector('.turned .ballots')")
                        .await,
                    step == 6,
                    "step {step}"
                );
                assert_eq!(
                    page.eval::<Vec<[i32; 4]>>(BOXES).await,
                    boxes,
                    "step {step}"
                );
            }
            page.click_button("Table").await;
            wait_for_js(
                &page,
                "the table is in front",
                "document.querySelector('.turned .ballots')",
            )
            .await;
            page.clear_storage().await;
        }
    });
}

#[test]
fn on_a_phone_a_notice_covers_neither_the_caption_nor_its_buttons() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open_in_sandbox("?scenario=hello").await;
        page.step().await;
        page.show_tab("Rules").await;
        page.eval::<()>("document.querySelector('.sheet .switch input').click(); return null")
            .await;
        let below = "document.querySelector('.notice')?.getBoundingClientRect().top
            >= document.querySelector('.outcome').getBoundingClientRect().bottom";
        wait_for_js(&page, "the notice is below the status", below).await;
    });
}

#[test]
fn on_a_low_phone_no_countdown_stands_in_the_path_of_messages() {
    browser_test(async |page| {
        page.set_viewport(360, 640).await;
        page.open_in_sandbox("?scenario=hello").await;
        page.click_button("Add proposer").await;
        page.step().await;
        let is_clear = "document.querySelector('[data-flight]') && [...document.querySelectorAll('.timers text')]
            .every(e => e.getBoundingClientRect().top < document.querySelector('[data-process=P]').getBoundingClientRect().top)";
        wait_for_js(
            &page,
            "messages fly, and no countdown is below P",
            &format!("!!({is_clear})"),
        )
        .await;
    });
}

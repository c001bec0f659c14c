//! Tests stepping through a scenario's notes (the captions at which playback pauses) in the sandbox, and solving
//! challenges.

use site_tests::{Page, Point, browser_test};

async fn note_title(page: &Page) -> String {
    let script = "return document.querySelector('.story .now h2')?.textContent ?? ''";
    page.eval(script).await
}

/// Clicks `button` and waits for the note with the title `to`.
async fn go_to_note(page: &Page, button: &str, to: &str) {
    page.click_button(button).await;
    page.wait_until(&format!("the note is {to:?}"), async |page| {
        note_title(page).await == to
    })
    .await;
}

const NEXT: &str = "Next";
const BACK: &str = "Back";

#[test]
fn next_and_back_step_through_notes_and_the_buttons_do_not_move() {
    browser_test(async |page| {
        page.open("").await;
        assert_eq!(note_title(&page).await, "One value");
        let places = async |page: &Page| -> Vec<Point> {
            vec![
                page.position_of_button(BACK).await,
                page.position_of_button(NEXT).await,
            ]
        };
        let before = places(&page).await;
        go_to_note(&page, NEXT, "P asks").await;
        go_to_note(&page, NEXT, "They promise").await;
        go_to_note(&page, NEXT, "P has a majority").await;
        go_to_note(&page, NEXT, "Chosen").await;
        page.wait_until("the value is chosen", async |page| {
            page.state().await.chosen.as_deref() == Some("Hello")
        })
        .await;
        assert_eq!(
            page.state().await.learned,
            None,
            "the value is not learned yet"
        );
        go_to_note(&page, NEXT, "L knows").await;
        page.wait_until("the value is learned", async |page| {
            page.state().await.learned.as_deref() == Some("Hello")
        })
        .await;
        go_to_note(&page, NEXT, "Takeaway").await;
        assert!(!page.state().await.playing, "playback has stopped");
        go_to_note(&page, BACK, "L knows").await;
        go_to_note(&page, BACK, "Chosen").await;
        page.wait_until("the value is no longer learned", async |page| {
            page.state().await.learned.is_none()
        })
        .await;
        assert_eq!(places(&page).await, before);
    });
}

#[test]
fn notes_follow_playback_and_the_n_and_p_keys() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.wait_until("the last note is shown", async |page| {
            note_title(page).await == "Takeaway"
        })
        .await;
        page.press_key("p").await;
        page.wait_until("the previous note is shown", async |page| {
            note_title(page).await == "L knows"
        })
        .await;
        page.press_key("n").await;
        page.wait_until("the next note is shown", async |page| {
            note_title(page).await == "Takeaway"
        })
        .await;
    });
}

/// Returns the title and text in the notes panel.
async fn note_text(page: &Page) -> String {
    let script = "return document.querySelector('.story .now')?.innerText ?? ''";
    page.eval(script).await
}

#[test]
fn two_quick_presses_go_two_notes_back() {
    browser_test(async |page| {
        page.open("").await;
        for to in ["P asks", "They promise", "P has a majority"] {
            go_to_note(&page, NEXT, to).await;
        }
        page.click_button(BACK).await;
        go_to_note(&page, BACK, "P asks").await;
        page.wait_until("playback stops at that note", async |page| {
            let still = "return document.documentElement.dataset.pose === 'true'";
            page.eval::<bool>(still).await && note_title(page).await == "P asks"
        })
        .await;
    });
}

#[test]
fn notes_use_the_value_that_the_user_proposed() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.propose("P", "Ahoy").await;
        page.play_until_learned("Ahoy").await;
        page.click_button(BACK).await;
        go_to_note(&page, BACK, "Chosen").await;
        assert!(
            note_text(&page)
                .await
                .contains("“Ahoy” is chosen, permanently")
        );
        let all: String = page
            .eval("return document.querySelector('.story').textContent")
            .await;
        assert!(!all.contains("Hello"), "{all}");
    });
}

#[test]
fn user_action_replaces_the_notes_until_it_is_rewound() {
    browser_test(async |page| {
        page.open("").await;
        go_to_note(&page, NEXT, "P asks").await;
        go_to_note(&page, NEXT, "They promise").await;
        page.select_process("A").await;
        page.click_button("Crash A").await;
        page.wait_until("the user's experiment replaces the notes", async |page| {
            note_text(page).await.starts_with("Your experiment")
        })
        .await;
        page.click_button(BACK).await;
        page.wait_until("the note before the crash is shown", async |page| {
            note_title(page).await == "They promise"
        })
        .await;
    });
}

#[test]
fn playback_stops_at_the_scenarios_end_and_can_continue() {
    browser_test(async |page| {
        page.open("?scenario=duel&speed=100").await;
        page.click_button("Play").await;
        page.wait_until("playback has started", async |page| page.time().await > 0.0)
            .await;
        page.wait_until("playback has stopped", async |page| {
            !page.state().await.playing
        })
        .await;
        let shown_text = page.notices().await.join(" ");
        assert!(
            shown_text.contains("The scenario ends here, at 1600 ms"),
            "{shown_text}"
        );
        let end = page.time().await;
        assert!(end <= 1600.0);
        page.click_button("Play").await;
        page.wait_until("playback continues", async |page| {
            page.time().await > 1700.0
        })
        .await;
    });
}

async fn start_challenge(page: &Page, challenge: &str) {
    page.click_in_scenarios("Challenges").await;
    let script = "for (const b of document.querySelectorAll('.goals li button'))
        if (b.textContent.includes(arguments[0])) { b.click(); return true } return false";
    page.wait_until(&format!("{challenge:?} is offered"), async |page| {
        page.eval_with(script, vec![challenge.into()]).await
    })
    .await;
    page.wait_until("the challenge has started", async |page| {
        !challenge_status(page).await.is_empty()
    })
    .await;
}

/// Returns the challenge's `data-standing`: `open`, `fine` (solved) or `wrong` (disqualified).
async fn challenge_status(page: &Page) -> String {
    page.eval("return document.querySelector('[data-goal]')?.dataset.standing ?? ''")
        .await
}

#[test]
fn solved_challenge_is_recorded_in_the_list() {
    browser_test(async |page| {
        page.open("").await;
        start_challenge(&page, "One crash stops it all").await;
        assert_eq!(challenge_status(&page).await, "open");
        page.step().await;
        page.select_process("P").await;
        page.click_button("Crash P").await;
        page.wait_until("the challenge is solved", async |page| {
            challenge_status(page).await == "fine"
        })
        .await;
        page.click_in_scenarios("Challenges").await;
        let list: String = page
            .eval("return document.querySelector('.goals').innerText")
            .await;
        assert!(list.contains("✓ Solved in 1 move"), "{list}");
        assert!(list.contains("Not solved yet"), "{list}");
    });
}

#[test]
fn impossible_challenge_is_solved_by_the_model_checker() {
    browser_test(async |page| {
        page.open("").await;
        start_challenge(&page, "Two values, by the rules").await;
        page.click_button("Ask the model checker").await;
        page.wait_until("the check finds no violation", async |page| {
            let script = "return document.querySelector('.checker')?.dataset.check ?? ''";
            page.eval::<String>(script).await == "holds"
        })
        .await;
        page.wait_until("the challenge is solved", async |page| {
            challenge_status(page).await == "fine"
        })
        .await;
        let card = "return document.querySelector('[data-goal]').innerText";
        let card = page.eval::<String>(card).await;
        assert!(card.contains("It is impossible."), "{card}");
    });
}

#[test]
fn challenge_does_not_count_with_a_broken_rule() {
    browser_test(async |page| {
        page.open("").await;
        start_challenge(&page, "The later proposer wins").await;
        page.show_tab("Rules").await;
        let script =
            "document.querySelector('[data-rule=own-value-always] input').click(); return null";
        page.eval::<()>(script).await;
        page.wait_until("the attempt is disqualified", async |page| {
            challenge_status(page).await == "wrong"
        })
        .await;
    });
}

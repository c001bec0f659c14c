//! Tests a scenario's notes in the sandbox, and challenges.

use site_tests::{Page, Point, story};

async fn note(page: &Page) -> String {
    let script = "return document.querySelector('.story .now h2')?.textContent ?? ''";
    page.ask(script).await
}

/// Clicks `button` and waits for the note with the title `to`.
async fn walk(page: &Page, button: &str, to: &str) {
    page.press(button).await;
    page.wait_until(&format!("the note is {to:?}"), async |page| {
        note(page).await == to
    })
    .await;
}

const NEXT: &str = "Next";
const BACK: &str = "Back";

#[test]
fn the_notes_are_walked_at_ones_own_pace_and_the_buttons_stay() {
    story(async |page| {
        page.open("").await;
        assert_eq!(note(&page).await, "One value");
        let places = async |page: &Page| -> Vec<Point> {
            vec![
                page.place_of_button(BACK).await,
                page.place_of_button(NEXT).await,
            ]
        };
        let before = places(&page).await;
        walk(&page, NEXT, "P asks").await;
        walk(&page, NEXT, "They promise").await;
        walk(&page, NEXT, "P has a majority").await;
        walk(&page, NEXT, "Chosen").await;
        page.wait_until("the value is chosen", async |page| {
            page.state().await.chosen.as_deref() == Some("Hello")
        })
        .await;
        assert_eq!(
            page.state().await.learned,
            None,
            "the value is not learned yet"
        );
        walk(&page, NEXT, "L knows").await;
        page.wait_until("the value is learned", async |page| {
            page.state().await.learned.as_deref() == Some("Hello")
        })
        .await;
        walk(&page, NEXT, "Your turn").await;
        assert!(!page.state().await.playing, "playback has stopped");
        walk(&page, BACK, "L knows").await;
        walk(&page, BACK, "Chosen").await;
        page.wait_until("the value is no longer learned", async |page| {
            page.state().await.learned.is_none()
        })
        .await;
        assert_eq!(places(&page).await, before);
    });
}

#[test]
fn the_story_follows_while_it_plays_and_is_walked_by_keys() {
    story(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.wait_until("the last note is shown", async |page| {
            note(page).await == "Your turn"
        })
        .await;
        page.strike("p").await;
        page.wait_until("the previous note is shown", async |page| {
            note(page).await == "L knows"
        })
        .await;
        page.strike("n").await;
        page.wait_until("the next note is shown", async |page| {
            note(page).await == "Your turn"
        })
        .await;
    });
}

/// Returns the title and text in the notes panel.
async fn read(page: &Page) -> String {
    let script = "return document.querySelector('.story .now')?.innerText ?? ''";
    page.ask(script).await
}

#[test]
fn two_quick_presses_go_two_notes_back() {
    story(async |page| {
        page.open("").await;
        for to in ["P asks", "They promise", "P has a majority"] {
            walk(&page, NEXT, to).await;
        }
        page.press(BACK).await;
        walk(&page, BACK, "P asks").await;
        page.wait_until("playback stops at that note", async |page| {
            let still = "return document.documentElement.dataset.pose === 'true'";
            page.ask::<bool>(still).await && note(page).await == "P asks"
        })
        .await;
    });
}

#[test]
fn notes_speak_of_the_value_and_the_names_that_the_reader_gave() {
    story(async |page| {
        page.open("?speed=50").await;
        page.propose("P", "Ahoy").await;
        page.play_until_learned("Ahoy").await;
        page.press(BACK).await;
        walk(&page, BACK, "Chosen").await;
        assert!(read(&page).await.contains("“Ahoy” is chosen, permanently"));
        let all: String = page
            .ask("return document.querySelector('.story').textContent")
            .await;
        assert!(!all.contains("Hello"), "{all}");
    });
}

#[test]
fn notes_give_way_to_what_the_reader_did_and_come_back_before_it() {
    story(async |page| {
        page.open("").await;
        walk(&page, NEXT, "P asks").await;
        walk(&page, NEXT, "They promise").await;
        page.select_process("A").await;
        page.press("Crash A").await;
        page.wait_until("the user's experiment replaces the notes", async |page| {
            read(page).await.starts_with("Your experiment")
        })
        .await;
        page.press(BACK).await;
        page.wait_until("the note before the crash is shown", async |page| {
            note(page).await == "They promise"
        })
        .await;
    });
}

#[test]
fn a_scenario_ends_where_it_says_and_goes_on_if_one_likes() {
    story(async |page| {
        page.open("?scenario=duel&speed=100").await;
        page.press("Play").await;
        page.wait_until("playback has started", async |page| page.time().await > 0.0)
            .await;
        page.wait_until("playback has stopped", async |page| {
            !page.state().await.playing
        })
        .await;
        let said = page.notices().await.join(" ");
        assert!(
            said.contains("The scenario ends here, at 1600 ms"),
            "{said}"
        );
        let end = page.time().await;
        assert!(end <= 1600.0);
        page.press("Play").await;
        page.wait_until("playback continues", async |page| {
            page.time().await > 1700.0
        })
        .await;
    });
}

async fn aim(page: &Page, goal: &str) {
    page.press("Challenges").await;
    let script = "for (const b of document.querySelectorAll('.goals li button'))
        if (b.textContent.includes(arguments[0])) { b.click(); return true } return false";
    page.wait_until(&format!("{goal:?} is offered"), async |page| {
        page.ask_with(script, vec![goal.into()]).await
    })
    .await;
    page.wait_until("the challenge has started", async |page| {
        !standing(page).await.is_empty()
    })
    .await;
}

/// Returns the challenge's `data-standing`: `open`, `fine` (solved) or `wrong` (disqualified).
async fn standing(page: &Page) -> String {
    page.ask("return document.querySelector('[data-goal]')?.dataset.standing ?? ''")
        .await
}

#[test]
fn a_goal_is_reached_by_doing_it_and_remembered() {
    story(async |page| {
        page.open("").await;
        aim(&page, "One crash stops it all").await;
        assert_eq!(standing(&page).await, "open");
        page.step().await;
        page.select_process("P").await;
        page.press("Crash P").await;
        page.wait_until("the challenge is solved", async |page| {
            standing(page).await == "fine"
        })
        .await;
        page.press("Challenges").await;
        let list: String = page
            .ask("return document.querySelector('.goals').innerText")
            .await;
        assert!(list.contains("✓ Solved in 1 move"), "{list}");
        assert!(list.contains("Not solved yet"), "{list}");
    });
}

#[test]
fn the_impossible_goal_is_answered_by_the_checker() {
    story(async |page| {
        page.open("").await;
        aim(&page, "Two values, by the rules").await;
        page.press("Ask the model checker").await;
        page.wait_until("the check finds no violation", async |page| {
            let script = "return document.querySelector('.checker')?.dataset.check ?? ''";
            page.ask::<String>(script).await == "holds"
        })
        .await;
        page.wait_until("the challenge is solved", async |page| {
            standing(page).await == "fine"
        })
        .await;
        let card = "return document.querySelector('[data-goal]').innerText";
        let card = page.ask::<String>(card).await;
        assert!(card.contains("It is impossible."), "{card}");
    });
}

#[test]
fn a_goal_does_not_count_with_a_rule_broken() {
    story(async |page| {
        page.open("").await;
        aim(&page, "The later proposer wins").await;
        page.press("Rules").await;
        let script =
            "document.querySelector('[data-rule=own-value-always] input').click(); return null";
        page.ask::<()>(script).await;
        page.wait_until("the attempt is disqualified", async |page| {
            standing(page).await == "wrong"
        })
        .await;
    });
}

//! Tests operating the page with only a keyboard, and where the focus goes. A card is the popover with the details and
//! actions of a selected process or message.

use std::time::Duration;

use site_tests::{Page, browser_test, key};

use crate::model_checker::wait_for_check;

const A_WHILE: Duration = Duration::from_millis(300);

async fn wait_for_playing(page: &Page, playing: bool) {
    let what = if playing {
        "time runs"
    } else {
        "time stands still"
    };
    page.wait_until(what, async |page| page.state().await.playing == playing)
        .await;
}

async fn wait_for_focus(page: &Page, name: &str) {
    page.wait_until(&format!("{name:?} has the focus"), async |page| {
        page.focused_name().await == name
    })
    .await;
}

/// Moves to a control with Tab, and activates it with Enter.
async fn press_by_key(page: &Page, name: &str) {
    page.tab_to(name).await;
    page.press_key(key::ENTER).await;
}

#[test]
fn the_question_mark_opens_help_at_the_shortcuts() {
    browser_test(async |page| {
        page.open("?speed=1").await;
        page.press_key("?").await;
        page.wait_until("the shortcuts are in view", async |page| {
            page.eval("return document.activeElement.id === 'shortcuts' && document.activeElement.getBoundingClientRect().top < innerHeight / 2").await
        })
        .await;
        page.press_key(key::ESCAPE).await;
        wait_for_focus(&page, "Cluster").await;
        page.press_key(" ").await;
        wait_for_playing(&page, true).await;
    });
}

#[test]
fn tab_leads_to_play_and_enter_presses_it() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        press_by_key(&page, "Play").await;
        page.wait_until("\"Hello\" is learned", async |page| {
            page.state().await.learned.as_deref() == Some("Hello")
        })
        .await;
    });
}

#[test]
fn space_toggles_playback_without_scrolling() {
    browser_test(async |page| {
        page.open("?speed=0.2").await;
        page.press_key(key::SPACE).await;
        wait_for_playing(&page, true).await;
        page.press_key(key::SPACE).await;
        wait_for_playing(&page, false).await;
        let scrolled: f64 = page.eval("return scrollY").await;
        assert_eq!(scrolled, 0.0, "the page does not scroll instead");
    });
}

#[test]
fn space_on_the_play_button_toggles_playback_once() {
    browser_test(async |page| {
        page.open("?speed=0.2").await;
        page.tab_to("Play").await;
        page.press_key(key::SPACE).await;
        wait_for_playing(&page, true).await;
        page.assert_stable("whether playback is running", A_WHILE, async |page| {
            page.state().await.playing
        })
        .await;
        assert_eq!(
            page.focused_name().await,
            "Pause",
            "the focus stays on the button"
        );
        page.press_key(key::SPACE).await;
        wait_for_playing(&page, false).await;
        assert_eq!(
            page.focused_name().await,
            "Play",
            "the focus stays on the button"
        );
    });
}

#[test]
fn space_in_the_value_field_is_a_character() {
    browser_test(async |page| {
        page.open("").await;
        page.tab_to("Value for P").await;
        for character in ["a", key::SPACE, "b"] {
            page.press_key(character).await;
        }
        let field = page.field("Value for P").await;
        assert_eq!(field.value().await.unwrap().as_deref(), Some("a b"));
        assert!(!page.state().await.playing);
    });
}

#[test]
fn cluster_is_edited_crashed_and_run_with_keys_alone() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        press_by_key(&page, "Add acceptor").await;
        page.wait_until("there are four acceptors", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;

        page.tab_until("A has the focus", async |page| {
            focused_process(page).await == "A"
        })
        .await;
        page.press_key(key::ENTER).await;
        page.wait_until("A is selected", async |page| {
            page.has_button("Crash A").await
        })
        .await;
        page.wait_until("its first action has the focus", async |page| {
            page.focused_name().await == "Crash A"
        })
        .await;
        page.press_key(key::ENTER).await;
        page.wait_until("A is down", async |page| !page.is_up("A").await)
            .await;

        page.tab_to("Value for P").await;
        for character in ["K", "e", "y"] {
            page.press_key(character).await;
        }
        page.press_key(key::ENTER).await;
        if !page.state().await.playing {
            press_by_key(&page, "Play").await;
        }
        page.wait_until("something is learned", async |page| {
            page.state().await.learned.is_some()
        })
        .await;
        assert!(
            page.has_event("promise reaches P: 1 of 3").await,
            "the quorum of four acceptors is three"
        );
    });
}

/// Returns the name of the control that has the focus after this button's dialog or panel closes: the button itself, or
/// the "More" menu that contains the button.
fn opener(button: &str) -> &str {
    match button {
        "Help" => "More",
        shown => shown,
    }
}

/// Opens a dialog with this button and closes it with Escape. Asserts that the focus moves into the dialog and back.
async fn assert_dialog_returns_focus(page: &Page, button: &str) {
    press_by_key(page, button).await;
    page.wait_until("the focus is in the dialog", async |page| {
        page.eval("return document.activeElement.closest('dialog:modal') !== null")
            .await
    })
    .await;
    page.press_key(key::ESCAPE).await;
    page.wait_until("the focus is back", async |page| {
        page.focused_name().await == opener(button)
    })
    .await;
}

async fn step_back_in_diagram(page: &Page) {
    page.show_tab_by_key("Diagram").await;
    page.tab_to("Timed").await;
    page.press_key(key::ENTER).await;
    page.tab_to("Time").await;
    let moment = async |page: &Page| -> String {
        page.eval("return document.activeElement.ariaValueText")
            .await
    };
    let end = moment(page).await;
    page.press_key(key::LEFT).await;
    page.wait_until("the cursor is one event earlier", async |page| {
        moment(page).await != end
    })
    .await;
}

#[test]
fn whole_session_works_with_keys_alone() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        press_by_key(&page, "Scenarios: Hello").await;
        page.tab_to("Search, or ask a question").await;
        for character in ["l", "a", "t", "e"] {
            page.press_key(character).await;
        }
        page.wait_until("the lesson is found", async |page| {
            page.eval("return !!document.querySelector('[data-opens=late-proposer]')")
                .await
        })
        .await;
        page.tab_until("the late proposer has the focus", async |page| {
            page.eval("return document.activeElement.dataset.opens === 'late-proposer'")
                .await
        })
        .await;
        page.press_key(key::ENTER).await;
        page.wait_until("the lesson is open", async |page| {
            page.eval(
                "return document.querySelector('.telling h2')?.textContent === 'A late proposer'",
            )
            .await
        })
        .await;
        press_by_key(&page, "Open in sandbox").await;

        // Presses a key and waits until the time satisfies `holds`. "n" goes to the lesson's next caption, "." steps,
        // and "," steps back.
        let press_until_time = async |page: &Page, key: &str, holds: fn(f64) -> bool| {
            page.press_key(key).await;
            page.wait_until(&format!("{key:?} moves time"), async |page| {
                holds(page.time().await)
            })
            .await;
        };
        press_until_time(&page, "n", |time| time > 0.0).await;
        press_until_time(&page, key::HOME, |time| time == 0.0).await;
        press_until_time(&page, ".", |time| time > 0.0).await;
        press_until_time(&page, ",", |time| time == 0.0).await;
        page.tab_to("Play").await;
        page.press_key(key::SPACE).await;
        page.wait_until("the run has ended with Hello learned", async |page| {
            let state = page.state().await;
            state.learned.as_deref() == Some("Hello") && !state.playing
        })
        .await;
        step_back_in_diagram(&page).await;

        for button in [
            "Scenarios: A late proposer adopts the chosen value",
            "Share",
            "Help",
        ] {
            assert_dialog_returns_focus(&page, button).await;
        }
        for button in [
            "Share",
            "Put it in a post",
            "Embed in your page",
            "Close embed",
        ] {
            press_by_key(&page, button).await;
        }
        wait_for_focus(&page, "Share").await;
        page.show_tab_by_key("Check").await;
        press_by_key(&page, "Check").await;
        wait_for_check(&page, "holds").await;
        press_by_key(&page, "Close the panel").await;
        wait_for_focus(&page, "Check every schedule").await;
    });
}

#[test]
fn enter_on_a_process_focuses_its_card_even_with_a_panel_open() {
    browser_test(async |page| {
        page.open("").await;
        for panel in ["Check", "Settings"] {
            page.show_tab_by_key(panel).await;
            page.tab_until("A has the focus", async |page| {
                focused_process(page).await == "A"
            })
            .await;
            page.press_key(key::ENTER).await;
            page.wait_until("the focus is in the card of A", async |page| {
                page.focused_name().await == "Crash A"
            })
            .await;
            page.press_key(key::ESCAPE).await;
            page.wait_until("the focus is back", async |page| {
                focused_process(page).await == "A"
            })
            .await;
        }
    });
}

#[test]
fn closing_a_panel_returns_the_focus_to_its_button() {
    browser_test(async |page| {
        page.open("").await;
        for button in ["Scenarios: Hello", "Challenges", "Close challenges"] {
            press_by_key(&page, button).await;
        }
        wait_for_focus(&page, "Scenarios: Hello").await;
        for (tab, name) in [("Settings", "Settings"), ("Check", "Check every schedule")] {
            page.show_tab_by_key(tab).await;
            press_by_key(&page, "Close the panel").await;
            wait_for_focus(&page, name).await;
        }

        press_by_key(&page, "Scenarios: Hello").await;
        press_by_key(&page, "Challenges").await;
        page.tab_until("the impossible challenge has the focus", async |page| {
            page.focused_name()
                .await
                .contains("Two values, by the rules")
        })
        .await;
        page.press_key(key::ENTER).await;
        // The verdict solves the challenge, which removes the button that opened the panel. The focus goes to the tab.
        press_by_key(&page, "Ask the model checker").await;
        wait_for_check(&page, "holds").await;
        press_by_key(&page, "Close the panel").await;
        wait_for_focus(&page, "Check every schedule").await;
        for is_open in [true, false] {
            page.press_key(key::ENTER).await;
            page.wait_until("the tab toggles the model checker", async |page| {
                let script = "return document.querySelector('[data-check]').checkVisibility()";
                page.eval::<bool>(script).await == is_open
            })
            .await;
        }
    });
}

/// A script that returns whether the body has the focus, and whether the previously focused element looks different now
/// that it has lost the focus. A difference means that the element had a visible focus indicator.
const COMPARE_FOCUS_STYLE: &str = "
    const look = e => [e, ...e.querySelectorAll('*')].map(part => {
        const s = getComputedStyle(part);
        return [s.outline, s.boxShadow, s.stroke, s.strokeWidth, s.fill, s.opacity, s.visibility,
            s.borderColor, s.backgroundColor].join();
    }).join('|');
    const before = window.focusBefore, e = document.activeElement;
    const differs = !before || look(before.element) !== before.look;
    window.focusBefore = { element: e, look: look(e) };
    return [e === document.body, differs];";

#[test]
fn every_tab_stop_has_a_name_and_a_visible_focus() {
    browser_test(async |page| {
        page.emulate_media("prefers-reduced-motion", "reduce").await;
        page.open("").await;
        let mut visited: Vec<String> = vec![];
        for _ in 0..60 {
            page.press_key(key::TAB).await;
            let name = page.focused_name().await;
            let (on_body, differs): (bool, bool) = page.eval(COMPARE_FOCUS_STYLE).await;
            assert!(differs, "the focus on {:?} is not visible", visited.last());
            if on_body || visited.first() == Some(&name) {
                break;
            }
            assert!(
                !name.is_empty(),
                "after {visited:?} comes something without a name"
            );
            visited.push(name);
        }
        for name in [
            "Play",
            "Step",
            "Position",
            "More",
            "Add proposer",
            "Add acceptor",
            "Add learner",
            "Value for P",
        ] {
            assert!(
                visited.iter().any(|seen| seen == name),
                "{name:?} is not among {visited:?}"
            );
        }
        for process in ["A", "B", "C", "L", "P"] {
            let named = visited.iter().any(|name| name.starts_with(process));
            assert!(named, "{process} is not among {visited:?}");
        }
    });
}

async fn focused_process(page: &Page) -> String {
    page.eval("return document.activeElement?.dataset?.process ?? ''")
        .await
}

#[test]
fn delete_drops_the_focused_message() {
    browser_test(async |page| {
        page.open("").await;
        page.step().await;
        page.tab_until("a message", async |page| {
            page.eval("return document.activeElement.matches('[data-flight]')")
                .await
        })
        .await;
        page.press_key(key::DELETE).await;
        page.wait_until("two of three Prepares are left", async |page| {
            page.messages().await.len() == 2
        })
        .await;
        // Selecting a message moves the focus to its bar.
        page.tab_until("another message", async |page| {
            page.eval("return document.activeElement.matches('[data-flight]')")
                .await
        })
        .await;
        page.press_key(key::ENTER).await;
        page.wait_until("its bar has the focus", async |page| {
            page.eval("return document.activeElement.closest('.popover') !== null")
                .await
        })
        .await;
        page.press_key(key::DELETE).await;
        page.wait_until("one Prepare is left", async |page| {
            page.messages().await.len() == 1
        })
        .await;
    });
}

#[test]
fn focus_stays_nearby_after_holding_or_dropping_a_message() {
    browser_test(async |page| {
        page.open("").await;
        page.step().await;
        page.show_tab("Messages").await;
        press_by_key(&page, "Actions for Prepare(1.P), P → A").await;
        press_by_key(&page, "Hold").await;
        page.wait_until("Release has the focus", async |page| {
            page.focused_name().await == "Release"
        })
        .await;
        page.tab_to_action("Drop").await;
        page.press_key(key::ENTER).await;
        page.wait_until("the focus is still in the list", async |page| {
            page.eval("return document.activeElement.closest('.in-flight') !== null")
                .await
        })
        .await;
    });
}

#[test]
fn a_dialog_opens_and_closes_before_the_next_input_even_if_rendering_is_slow() {
    browser_test(async |page| {
        page.open("").await;
        // This script makes `Date.now` jump by 20 ms per call, so Yew considers every render slow and yields before
        // running its effects.
        let script = "const done = arguments[arguments.length - 1];
            let now = Date.now();
            Date.now = () => now += 20;
            const dialog = document.querySelector('dialog.share');
            const isOpenAfter = button => new Promise(resolve => {
              new MutationObserver(async () => {
                for (let microtask = 0; microtask < 20; microtask++) await null;
                resolve(dialog.open);
              }).observe(dialog, { childList: true });
              document.querySelector(button).click();
            });
            (async () => done([await isOpenAfter('.opens-share'), await isOpenAfter('dialog.share header button')]))()";
        assert_eq!(
            page.eval_with_callback::<[bool; 2]>(script).await,
            [true, false]
        );
    });
}

#[test]
fn a_dialog_returns_the_focus_to_its_button_even_if_it_moved_before_the_dialog_appeared() {
    browser_test(async |page| {
        page.open("").await;
        // Look up a button first. Firefox builds its accessibility tree at the first query, and computes no names for a
        // modal that is already open by then.
        page.button("Share").await;
        let script = "document.querySelector('.opens-share').click();
            document.querySelector('.opens-scenarios').focus();
            return null";
        page.eval::<()>(script).await;
        page.click_button("Close share").await;
        page.wait_until("the focus is back", async |page| {
            page.focused_name().await == "Share"
        })
        .await;
    });
}

#[test]
fn escape_and_space_leave_the_value_field() {
    browser_test(async |page| {
        page.open("").await;
        page.tab_to("Value for P").await;
        page.press_key(key::ESCAPE).await;
        page.press_key("o").await;
        wait_for_focus(&page, "Value for Q").await;
        page.press_key(key::SPACE).await;
        wait_for_playing(&page, true).await;
    });
}

#[test]
fn arrows_move_between_the_targets_of_a_tool_and_escape_cancels_it() {
    browser_test(async |page| {
        page.open("").await;
        for (pressed, focused) in [("x", "P"), (key::RIGHT, "A"), (key::LEFT, "P")] {
            page.press_key(pressed).await;
            page.wait_until(focused, async |page| focused_process(page).await == focused)
                .await;
        }
        page.press_key(key::ESCAPE).await;
        page.wait_until("the prompt is gone", async |page| {
            !page.has_button("Split").await
        })
        .await;
    });
}

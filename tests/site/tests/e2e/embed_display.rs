//! Tests an embedded playground (a `<paxos-playground>` element) as the readers of a third-party page, here called a
//! blog, see it: lazy loading, themes, sizes and controls.

use std::time::Duration;

use serde::Deserialize;
use site_tests::{Page, Pointer, browser_test, key};

use crate::accessibility::assert_accessible;
use crate::embed_element::{HELLO, call, open_blog, recorded_events, wait_for_event};
use crate::library::drop_file;

#[derive(Debug, Deserialize)]
pub struct FrameFit {
    /// The frame's height in pixels.
    pub frame: f64,
    pub scrolls: bool,
}

/// Returns the height of the first embed's frame, and whether its content overflows.
pub async fn frame_fit(page: &Page) -> FrameFit {
    page.enter_embed(0).await;
    let script = "const root = document.documentElement;
        return { frame: innerHeight, scrolls: root.scrollHeight > innerHeight || root.scrollWidth > innerWidth }";
    let fit = page.eval(script).await;
    page.leave_frame().await;
    fit
}

/// Returns the HTML of `count` embeds that are far apart.
fn long_page(count: usize) -> String {
    let one = "<paxos-playground scenario=duel speed=0.5 autoplay></paxos-playground><div style='height: 2000px'></div>";
    one.repeat(count)
}

/// Returns the number of embeds that have loaded their frame.
async fn loaded_count(page: &Page) -> usize {
    page.eval("return [...document.querySelectorAll('paxos-playground')].filter(e => e.shadowRoot.querySelector('iframe[src]')).length").await
}

/// Returns whether the embed with this index is playing. If it is not, asserts that its time stands still and that it
/// requests no frames. The converse is not asserted, because a playing embed also stands still while it shows a
/// caption.
async fn is_playing(page: &Page, number: usize) -> bool {
    page.enter_embed(number).await;
    let moves = loop {
        let was = page.state().await.playing;
        let before = page.time().await;
        let scheduled = page.scheduled_callbacks().await;
        tokio::time::sleep(Duration::from_millis(400)).await;
        let (time, frames) = (page.time().await, page.scheduled_callbacks().await);
        let playing = page.state().await.playing;
        // Measure again if playback started or stopped meanwhile.
        if was == playing {
            break (playing, time > before, frames > scheduled);
        }
    };
    page.leave_frame().await;
    // `moves` says whether the embed is playing, whether its time has advanced, and whether it requested frames.
    assert!(moves.0 || !moves.1 && !moves.2, "{moves:?}");
    moves.0
}

#[test]
fn only_visible_embeds_load_and_play() {
    browser_test(async |page| {
        let _blog = open_blog(&page, &long_page(10)).await;
        wait_for_event(&page, "ready").await;
        assert_eq!(loaded_count(&page).await, 1);
        assert!(is_playing(&page, 0).await);
        let show = |n: usize| {
            format!(
                "document.querySelectorAll('paxos-playground')[{n}].scrollIntoView(); return null"
            )
        };
        page.eval::<()>(&show(4)).await;
        page.wait_until("the fifth embed is loaded", async |page| {
            loaded_count(page).await == 2
        })
        .await;
        page.enter_embed(4).await;
        page.leave_frame().await;
        page.wait_until("two embeds are ready", async |page| {
            recorded_events(page, "ready").await.len() == 2
        })
        .await;
        page.wait_until("the first embed pauses and the fifth plays", async |page| {
            !is_playing(page, 0).await && is_playing(page, 4).await
        })
        .await;
        page.eval::<()>(&show(0)).await;
        page.wait_until("the first embed resumes", async |page| {
            is_playing(page, 0).await
        })
        .await;
        assert!(!is_playing(&page, 4).await);
    });
}

/// Returns the background color of the first embed.
async fn background_color(page: &Page) -> String {
    page.enter_embed(0).await;
    let script = "return getComputedStyle(document.querySelector('.figure')).backgroundColor";
    let color = page.eval(script).await;
    page.leave_frame().await;
    color
}

/// A script that makes the host page follow the user's preferred color scheme.
pub const FOLLOW_SYSTEM_THEME: &str =
    "document.documentElement.style.colorScheme = 'light dark'; return null";

/// An embed's background color in the light theme.
const LIGHT: &str = "rgb(255, 255, 255)";
/// An embed's background color in the dark theme.
const DARK: &str = "rgb(27, 31, 39)";

#[test]
fn theme_follows_the_host_page() {
    browser_test(async |page| {
        page.emulate_media("prefers-color-scheme", "dark").await;
        let style = "<style>.dark { background: #111 }</style>";
        let _blog = open_blog(&page, &format!("{style}{HELLO}")).await;
        assert_eq!(
            background_color(&page).await,
            LIGHT,
            "the page is white, whatever the reader prefers"
        );
        page.eval::<()>("document.body.className = 'dark'; return null")
            .await;
        page.wait_until("the embed is dark", async |page| {
            background_color(page).await == DARK
        })
        .await;
        let fixed = "document.querySelector('paxos-playground').setAttribute('theme', 'light'); return null";
        page.eval::<()>(fixed).await;
        page.wait_until("the embed is light", async |page| {
            background_color(page).await == LIGHT
        })
        .await;
        page.eval::<()>("document.body.className = ''; document.documentElement.style.colorScheme = 'light dark';
            document.querySelector('paxos-playground').setAttribute('theme', 'auto'); return null").await;
        page.wait_until("the embed follows the system theme", async |page| {
            background_color(page).await == DARK
        })
        .await;
        page.emulate_media("prefers-color-scheme", "light").await;
        page.wait_until("the embed turns light again", async |page| {
            background_color(page).await == LIGHT
        })
        .await;
        page.eval::<()>("document.documentElement.style.colorScheme = '';
            document.head.insertAdjacentHTML('beforeend', '<meta name=color-scheme content=\"light dark\">'); return null").await;
        page.emulate_media("prefers-color-scheme", "dark").await;
        page.wait_until("a meta tag counts", async |page| {
            background_color(page).await == DARK
        })
        .await;
    });
}

#[test]
fn embed_fits_every_column_with_legible_text_and_no_scrollbars() {
    browser_test(async |page| {
        for (screen, column) in [(320, 304), (390, 350), (700, 560), (1000, 680), (1000, 900)] {
            page.set_viewport(screen, 844).await;
            for scenario in ["late-proposer", "duel-ends", "rough-network"] {
                let one = format!(
                    "<div style='width: {column}px'><paxos-playground scenario={scenario}></paxos-playground></div>"
                );
                let _blog = open_blog(&page, &one).await;
                wait_for_event(&page, "ready").await;
                call(&page, "seek(130)").await;
                let fit = frame_fit(&page).await;
                assert!(
                    !fit.scrolls && fit.frame > 300.0,
                    "{column} {scenario}: {fit:?}"
                );
                page.enter_embed(0).await;
                let small: Vec<String> = page
                    .eval("return [...document.querySelectorAll('.figure *')].filter(e => e.checkVisibility() && !e.closest('.unseen')
                            && [...e.childNodes].some(n => n.nodeType === 3 && n.data.trim()) && parseFloat(getComputedStyle(e).fontSize) < 12)
                        .map(e => e.textContent)")
                    .await;
                assert_eq!(small, [""; 0]);
                let tight: Vec<String> = page
                    .eval("return [...document.querySelectorAll('.figure > .bar button, .figure > .bar a')].map(e => [e, e.getBoundingClientRect()])
                        .filter(([, r]) => r.width < 44 || r.height < 44 || r.right > innerWidth || r.left < 0).map(([e, r]) => `${e.textContent} ${r.width} ${r.right}`)")
                    .await;
                assert_eq!(tight, [""; 0], "{column}");
                page.leave_frame().await;
            }
        }
    });
}

#[test]
fn playing_embed_does_not_take_the_focus_back() {
    if site_tests::skipped_in_webkit("its driver sends no keys to a frame") {
        return;
    }
    browser_test(async |page| {
        let html = "<paxos-playground scenario=duel speed=1></paxos-playground><button id=after>After</button>";
        let _blog = open_blog(&page, html).await;
        page.enter_embed(0).await;
        page.tab_to("Play").await;
        page.press_key(key::ENTER).await;
        page.leave_frame().await;
        let here = "return document.activeElement.id === 'after'";
        page.tab_until("the focus has left the embed", async |page| {
            page.eval(here).await
        })
        .await;
        page.assert_stable("the focus", Duration::from_secs(2), async |page| {
            page.eval::<bool>(here).await
        })
        .await;
        page.enter_embed(0).await;
        assert!(page.time().await > 0.0, "playback continues");
    });
}

#[test]
fn touch_steps_through_notes_and_crashes_a_process() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        let _blog = open_blog(&page, HELLO).await;
        page.enter_embed(0).await;
        page.click_button("Next").await;
        page.wait_until("playback stops at the second note", async |page| {
            let title: String = page
                .eval("return document.querySelector('.note h2')?.textContent ?? ''")
                .await;
            title.starts_with("P asks") && !page.state().await.playing
        })
        .await;
        let place = page.position_of("A").await;
        page.tap(Pointer::Touch, place).await;
        page.click_button("Crash A").await;
        page.wait_until("A is down", async |page| !page.is_up("A").await)
            .await;
        let has_closed = "return !document.querySelector('.popover')";
        assert!(page.eval::<bool>(has_closed).await, "the bar has closed");
        page.play().await;
        page.wait_until("a value is learned without A", async |page| {
            page.state().await.learned.is_some()
        })
        .await;
        page.click_button("Start over").await;
        page.wait_until("A is up again", async |page| page.is_up("A").await)
            .await;
        page.press_key(key::DELETE).await;
        page.press_key("a").await;
        assert_eq!(
            page.processes().await,
            ["A", "B", "C", "L", "P"],
            "keys do not edit the cluster"
        );
    });
}

#[test]
fn embed_without_controls_ignores_input_but_obeys_the_api() {
    browser_test(async |page| {
        let _blog = open_blog(
            &page,
            "<paxos-playground scenario=hello controls=none></paxos-playground>",
        )
        .await;
        call(&page, "seek(120)").await;
        page.enter_embed(0).await;
        assert_eq!(
            page.button_names()
                .await
                .iter()
                .filter(|name| name.contains("Play"))
                .count(),
            0
        );
        assert!(
            !page.messages().await.is_empty(),
            "screen readers still get the list of messages"
        );
        let place = page.position_of("A").await;
        page.tap(Pointer::Mouse, place).await;
        assert!(!page.has_button("Crash A").await);
        let before = page.state().await;
        for key in [key::SPACE, ".", key::END, key::HOME, "n", "h", "3"] {
            page.press_key(key).await;
        }
        let a_while = Duration::from_millis(300);
        page.assert_stable("the state", a_while, async |page| page.state().await)
            .await;
        assert_eq!(page.state().await, before, "keys do nothing either");
        page.leave_frame().await;
        let later = call(&page, "step()").await["time"].as_f64();
        assert!(later > Some(120.0), "{later:?}");
    });
}

/// A scenario file with one proposer, X.
const OTHER: &str = r#"{"version": 1, "processes": [
    {"id": "X", "roles": ["proposer"]}, {"id": "Y", "roles": ["acceptor", "learner"]}]}"#;

#[test]
fn file_dropped_on_an_embed_is_ignored() {
    browser_test(async |page| {
        for controls in ["none", "minimal", "full"] {
            let one =
                format!("<paxos-playground scenario=hello controls={controls}></paxos-playground>");
            let _blog = open_blog(&page, &one).await;
            page.enter_embed(0).await;
            drop_file(&page, "other.json", OTHER).await;
            let a_while = Duration::from_millis(300);
            page.assert_stable("the cluster", a_while, async |page| page.processes().await)
                .await;
            assert_eq!(page.processes().await, ["A", "B", "C", "L", "P"]);
            page.leave_frame().await;
        }
    });
}

#[test]
fn full_controls_are_usable_and_accessible() {
    browser_test(async |page| {
        let _blog = open_blog(
            &page,
            "<paxos-playground scenario=hello controls=full></paxos-playground>",
        )
        .await;
        page.eval::<()>(FOLLOW_SYSTEM_THEME).await;
        page.enter_embed(0).await;
        for name in [
            "Play",
            "Step",
            "Step back",
            "Restart",
            "Add acceptor",
            "Partition",
        ] {
            assert!(page.has_button(name).await, "{name}");
        }
        let place = page.position_of("A").await;
        page.tap(Pointer::Mouse, place).await;
        page.click_button("Crash A").await;
        page.wait_until("A is down", async |page| !page.is_up("A").await)
            .await;
        page.tap(Pointer::Mouse, place).await;
        page.click_button("Crash with amnesia").await;
        page.wait_until(
            "a crashed acceptor can still forget its vote",
            async |page| page.has_button("Crash, forgetting the vote").await,
        )
        .await;
        page.press_key(key::ESCAPE).await;
        assert!(page.has_button("Undo").await);
        page.select_option("Speed", 6).await;
        page.play_until_learned("Hello").await;
        assert_accessible(&page, "an embed with all controls").await;
        page.leave_frame().await;
        assert!(!frame_fit(&page).await.scrolls);
        page.set_viewport(390, 844).await;
        page.enter_embed(0).await;
        assert_accessible(&page, "an embed with all controls on a phone").await;
        page.leave_frame().await;
    });
}

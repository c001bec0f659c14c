//! Tests that an idle page requests no animation frames or timers, and that playback works with reduced motion.

use std::time::Duration;

use site_tests::{Page, browser_test};

/// Long enough for sixty animation frames.
const A_SECOND: Duration = Duration::from_secs(1);

/// The number of consecutive polls with an unchanged callback count after which the page counts as idle. One poll is
/// not enough, because the page renders in several passes, with gaps between them on a slow machine.
const SETTLED_POLLS: u32 = 10;

/// Waits until the page is idle, and asserts that it schedules nothing for a second.
async fn assert_idle(page: &Page) {
    let (mut count, mut same) = (page.scheduled_callbacks().await, 0);
    page.wait_until("the page has settled", async |page| {
        let before = std::mem::replace(&mut count, page.scheduled_callbacks().await);
        same = if before == count { same + 1 } else { 0 };
        same == SETTLED_POLLS
    })
    .await;
    page.assert_stable("the count of frames and timers", A_SECOND, async |page| {
        page.scheduled_callbacks().await
    })
    .await;
}

#[test]
fn an_open_page_schedules_nothing() {
    browser_test(async |page| {
        page.open("").await;
        assert_idle(&page).await;
    });
}

#[test]
fn a_paused_page_schedules_nothing() {
    browser_test(async |page| {
        page.open("?speed=0.2").await;
        page.click_button("Play").await;
        let before = page.scheduled_callbacks().await;
        page.wait_until("playback requests frames", async |page| {
            page.scheduled_callbacks().await > before + 2
        })
        .await;
        page.click_button("Pause").await;
        page.wait_until("playback is paused", async |page| {
            !page.state().await.playing
        })
        .await;
        assert_idle(&page).await;
    });
}

#[test]
fn a_page_whose_run_is_over_schedules_nothing() {
    browser_test(async |page| {
        page.open("?speed=50&autoplay").await;
        page.wait_until("the run is over", async |page| {
            let state = page.state().await;
            state.learned.is_some() && !state.playing
        })
        .await;
        assert_idle(&page).await;
    });
}

#[test]
fn page_schedules_nothing_after_a_step() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.step().await;
        page.step().await;
        assert_idle(&page).await;
    });
}

#[test]
fn with_reduced_motion_the_value_is_still_chosen() {
    browser_test(async |page| {
        page.emulate_media("prefers-reduced-motion", "reduce").await;
        page.open("?speed=50").await;
        page.click_button("Play").await;
        page.wait_until("\"Hello\" is learned", async |page| {
            page.state().await.learned.as_deref() == Some("Hello")
        })
        .await;
        assert_eq!(page.state().await.chosen.as_deref(), Some("Hello"));
        page.wait_until("the run is over", async |page| !page.state().await.playing)
            .await;
        assert_idle(&page).await;
    });
}

#[test]
fn with_reduced_motion_steps_and_pauses_work() {
    browser_test(async |page| {
        page.emulate_media("prefers-reduced-motion", "reduce").await;
        page.open("?speed=1").await;
        page.step().await;
        page.step().await;
        let stepped = page.time().await;
        page.click_button("Play").await;
        page.wait_until("time has passed", async |page| page.time().await > stepped)
            .await;
        page.click_button("Pause").await;
        page.wait_until("playback is paused", async |page| {
            !page.state().await.playing
        })
        .await;
        assert_idle(&page).await;
    });
}

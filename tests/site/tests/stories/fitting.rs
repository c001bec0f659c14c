//! Tests that the page fits windows of all sizes, and printed paper.

use site_tests::{Page, story};

use crate::live::until;

/// A script that returns layout problems: horizontal overflow, and header controls that are cut off or covered. It
/// scrolls the header if that is a scrollable row.
const WRONG: &str = r"
    const wrong = [], root = document.documentElement;
    if (root.scrollWidth > innerWidth) wrong.push(`scrolls sideways to ${root.scrollWidth}`);
    const header = document.querySelector('header.top');
    const controls = [...header.querySelectorAll('h1 button, :scope > button:not(.skip), .build button, .panels button, .menu .opener, .menu .items > button')];
    if (controls.length < 6) wrong.push(`only ${controls.length} controls`);
    for (const control of controls) {
        if (!control.checkVisibility({ visibilityProperty: true })) continue;
        control.scrollIntoView({ block: 'nearest', inline: 'center' });
        const box = control.getBoundingClientRect();
        const name = (control.getAttribute('aria-label') || control.innerText).trim().slice(0, 30);
        if (box.left < -0.5 || box.right > innerWidth + 0.5) wrong.push(`${name}: from ${box.left} to ${box.right}`);
        const there = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
        if (!there || !control.contains(there)) wrong.push(`${name}: covered by ${there?.className ?? 'nothing'}`);
    }
    header.scrollTo(0, 0);
    scrollTo(0, 0);
    return wrong";

/// Asserts that the layout has no problems at any of these window sizes.
async fn fits(page: &Page, sizes: impl Iterator<Item = (u32, u32)>) {
    for (width, height) in sizes {
        page.use_screen(width, height).await;
        page.wait_until("the page has this size", async |page| {
            page.ask::<u32>("return innerWidth").await == width
        })
        .await;
        // WebKit reports its new width before it updates the layout.
        page.promised::<Option<()>>("await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))); return null")
            .await;
        let wrong: Vec<String> = page.ask(WRONG).await;
        assert_eq!(wrong, [""; 0], "{width} by {height}");
    }
}

/// Returns widths from 320 to 1920 pixels, phones in portrait and landscape, and some small windows.
fn sizes() -> impl Iterator<Item = (u32, u32)> {
    let widths = (320..=1920).step_by(20).map(|width| (width, 800));
    let others = [
        (844, 390),
        (390, 844),
        (667, 375),
        (1024, 768),
        (960, 700),
        (1280, 500),
    ];
    widths.chain(others)
}

#[test]
fn a_window_of_any_size_shows_all_of_the_header() {
    story(async |page| {
        page.open("").await;
        fits(&page, sizes()).await;
    });
}

#[test]
fn a_long_title_and_a_broken_invariant_leave_room_for_all_of_the_header() {
    story(async |page| {
        let text = format!(
            r#"{{"version": 1, "title": "{}", "summary": "{}", "processes": [
            {{"id": "P", "roles": ["proposer"]}}, {{"id": "A", "roles": ["acceptor"]}}]}}"#,
            "A title that is as long as any may be "
                .repeat(3)
                .trim_end(),
            "and a summary of some length, ".repeat(40)
        );
        page.open("?scenario=accept-keeps-promise&speed=100&autoplay")
            .await;
        page.wait_until("an invariant is broken", async |page| {
            page.ask::<bool>("return !!document.querySelector('.badge.wrong')")
                .await
        })
        .await;
        fits(&page, sizes().step_by(3)).await;
        page.use_screen(1280, 800).await;
        crate::library::give(&page, "long.json", &text).await;
        page.wait_until("the file is open", async |page| {
            page.title().await.starts_with("A title that is")
        })
        .await;
        fits(&page, sizes().step_by(3)).await;
    });
}

#[test]
fn an_embedded_page_of_any_size_scrolls_nowhere() {
    story(async |page| {
        for controls in ["minimal", "full"] {
            page.open(&format!("?embed&scenario=hello&controls={controls}"))
                .await;
            for width in (320..=1920).step_by(40) {
                page.use_screen(width, 700).await;
                page.wait_until("the page has this size", async |page| {
                    page.ask::<u32>("return innerWidth").await == width
                })
                .await;
                let script = "return document.documentElement.scrollWidth - innerWidth";
                let over: i64 = page.ask(script).await;
                assert!(over <= 0, "{controls}, {width} wide: {over} too many");
            }
        }
    });
}

#[test]
fn the_page_fits_on_paper_light_and_without_what_only_a_screen_can_do() {
    // WebKit ignores a print style sheet until it prints, even if its `media` attribute changes.
    if !crate::printing::prints() {
        return;
    }
    story(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.ask::<()>("document.documentElement.dataset.theme = 'dark'; return null")
            .await;
        // A4 with margins of 12 mm.
        for (width, height) in [(703, 1032), (1032, 703)] {
            page.use_screen(width, height).await;
            page.wait_until("the page has this size", async |page| {
                page.ask::<u32>("return innerWidth").await == width
            })
            .await;
            // Use a single script, because a printing browser does not let the page measure or render again.
            let script = "
                const rules = document.querySelector('link[media=print]');
                dispatchEvent(new Event('beforeprint'));
                rules.media = 'all';
                const wrong = [], root = document.documentElement;
                if (root.scrollWidth > innerWidth) wrong.push(`wide: ${root.scrollWidth}`);
                for (const seen of ['svg.stage', '.diagram', '.status', '.story .now', '.log li', '.top h1', '.opens-scenarios span', '.summary span'])
                    for (const one of [...document.querySelectorAll(seen)].slice(0, 3)) {
                        const box = one.getBoundingClientRect();
                        if (!one.checkVisibility() || box.width < 20 || box.height < 5) wrong.push(`${seen} is not seen`);
                        if (box.left < 0 || box.right > innerWidth + 1) wrong.push(`${seen} is cut: ${box.left} to ${box.right}`);
                    }
                const stage = document.querySelector('svg.stage').getBoundingClientRect();
                for (const process of document.querySelectorAll('[data-process]')) {
                    const box = process.getBoundingClientRect();
                    if (box.left < stage.left || box.right > stage.right || box.top < stage.top || box.bottom > stage.bottom)
                        wrong.push(`${process.dataset.process} is cut`);
                }
                for (const hidden of ['.build', '.value-fields input', '.controls button', '.tabs', '.walk', 'select'])
                    for (const one of document.querySelectorAll(hidden)) if (one.checkVisibility()) wrong.push(`${hidden} is there`);
                const light = getComputedStyle(document.querySelector('.stage .who')).fill.match(/[0-9]+/g);
                if (light[0] > 100) wrong.push('the ink is light');
                rules.media = 'print';
                dispatchEvent(new Event('afterprint'));
                if (document.querySelector('[viewBox].stage, [viewBox].diagram')) wrong.push('it stays as on paper');
                return wrong";
            let wrong: Vec<String> = page.ask(script).await;
            assert_eq!(wrong, [""; 0], "{width} by {height}");
        }
    });
}

async fn comes_into_view(page: &Page, selector: &str) {
    let is_uncovered = format!(
        "(part => {{ const {{ x, y, width, height }} = part.getBoundingClientRect(); \
        return document.elementFromPoint(x + width / 2, y + height / 2) === part }})\
        (document.querySelector('{selector}'))"
    );
    until(page, &format!("{selector} is in view"), &is_uncovered).await;
}

#[test]
fn panels_open_in_view_on_a_phone() {
    story(async |page| {
        page.use_screen(390, 844).await;
        page.open("?scenario=late-proposer").await;
        page.press_in("More", "Settings").await;
        comes_into_view(&page, ".settings h3").await;
        page.press_in("More", "Rules").await;
        // A restored panel starts below the lesson's caption.
        page.reload().await;
        page.ask::<()>("document.querySelector('#tab-Messages').click(); return null")
            .await;
        comes_into_view(&page, "#planned-title").await;
    });
}

//! Tests that the page fits windows of all sizes, and printed paper.

use site_tests::{Page, browser_test};

use crate::live_cluster::wait_for_js;

/// A script that returns layout problems: horizontal overflow, and controls in the header, the dock or the row of tabs
/// that are cut off or covered. It scrolls a row that is scrollable.
const LAYOUT_PROBLEMS: &str = r"
    const wrong = [], root = document.documentElement;
    if (root.scrollWidth > innerWidth) wrong.push(`scrolls sideways to ${root.scrollWidth}`);
    const header = document.querySelector('header.top');
    const controls = [...header.querySelectorAll('h1 button, :scope > button:not(.skip), .history button, .menu .opener, .menu .items > button'),
        ...document.querySelectorAll('.dock button, .tabs button')];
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
async fn assert_fits_sizes(page: &Page, sizes: impl Iterator<Item = (u32, u32)>) {
    // On a phone, the open panel covers the dock.
    page.close_panel().await;
    for (width, height) in sizes {
        page.set_viewport(width, height).await;
        page.wait_until("the page has this size", async |page| {
            page.eval::<u32>("return innerWidth").await == width
        })
        .await;
        // WebKit reports its new width before it updates the layout.
        page.wait_for_layout().await;
        let wrong: Vec<String> = page.eval(LAYOUT_PROBLEMS).await;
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
fn header_is_fully_visible_at_every_window_size() {
    browser_test(async |page| {
        page.open("").await;
        assert_fits_sizes(&page, sizes()).await;
    });
}

#[test]
fn header_fits_with_a_long_title_or_a_violation() {
    browser_test(async |page| {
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
            page.eval::<bool>("return 'violation' in document.documentElement.dataset")
                .await
        })
        .await;
        assert_fits_sizes(&page, sizes().step_by(3)).await;
        page.set_viewport(1280, 800).await;
        crate::library::drop_file(&page, "long.json", &text).await;
        page.wait_until("the file is open", async |page| {
            page.title().await.starts_with("A title that is")
        })
        .await;
        assert_fits_sizes(&page, sizes().step_by(3)).await;
    });
}

#[test]
fn embed_never_scrolls_horizontally() {
    browser_test(async |page| {
        for controls in ["minimal", "full"] {
            page.open(&format!("?embed&scenario=hello&controls={controls}"))
                .await;
            for width in (320..=1920).step_by(40) {
                page.set_viewport(width, 700).await;
                page.wait_until("the page has this size", async |page| {
                    page.eval::<u32>("return innerWidth").await == width
                })
                .await;
                let script = "return document.documentElement.scrollWidth - innerWidth";
                let over: i64 = page.eval(script).await;
                assert!(over <= 0, "{controls}, {width} wide: {over} too many");
            }
        }
    });
}

#[test]
fn printed_page_fits_a4_in_light_colors_without_controls() {
    // WebKit ignores a print style sheet until it really prints, even if the sheet's `media` attribute changes, so this
    // test cannot run there.
    if !crate::printing::can_emulate_print() {
        return;
    }
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        page.eval::<()>("document.documentElement.dataset.theme = 'dark'; return null")
            .await;
        page.show_timed_diagram().await;
        // The size of A4 paper in CSS pixels, with margins of 12 mm, in portrait and landscape.
        let papers = [(703, 1032), (1032, 703)];
        let panels = [("Diagram", "svg.diagram"), ("Events", ".log li")];
        for ((width, height), (tab, content)) in papers
            .into_iter()
            .flat_map(|paper| panels.map(|panel| (paper, panel)))
        {
            page.show_tab(tab).await;
            page.set_viewport(width, height).await;
            page.wait_until("the page has this size", async |page| {
                page.eval::<u32>("return innerWidth").await == width
            })
            .await;
            wait_for_js(
                &page,
                "the cards have glided to their places",
                "document.querySelector('[data-process=C]').getBoundingClientRect().bottom
                    <= document.querySelector('svg.stage').getBoundingClientRect().bottom",
            )
            .await;
            // Do everything in a single script, because a browser that is really printing gives the page no chance to
            // measure or render again.
            let script = "
                const rules = document.querySelector('link[media=print]');
                dispatchEvent(new Event('beforeprint'));
                rules.media = 'all';
                const wrong = [], root = document.documentElement;
                if (root.scrollWidth > innerWidth) wrong.push(`wide: ${root.scrollWidth}`);
                for (const seen of ['svg.stage', arguments[0], '.status', '.story .now', '.top h1', '.opens-scenarios span', '.summary span'])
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
                for (const hidden of ['.dock', '.value-fields input', '.controls button', '.tabs', '.walk', 'select'])
                    for (const one of document.querySelectorAll(hidden)) if (one.checkVisibility()) wrong.push(`${hidden} is there`);
                const light = getComputedStyle(document.querySelector('[data-process=A] .who')).fill.match(/[0-9]+/g);
                if (light[0] > 100) wrong.push('the ink is light');
                rules.media = 'print';
                dispatchEvent(new Event('afterprint'));
                if (document.querySelector('[viewBox].stage, [viewBox].diagram')) wrong.push('it stays as on paper');
                return wrong";
            let wrong: Vec<String> = page.eval_with(script, vec![content.into()]).await;
            assert_eq!(wrong, [""; 0], "{tab}, {width} by {height}");
        }
    });
}

async fn wait_until_in_view(page: &Page, selector: &str) {
    let is_uncovered = format!(
        "(part => {{ const {{ x, y, width, height }} = part.getBoundingClientRect(); \
        return document.elementFromPoint(x + width / 2, y + height / 2) === part }})\
        (document.querySelector('{selector}'))"
    );
    wait_for_js(page, &format!("{selector} is in view"), &is_uncovered).await;
}

#[test]
fn panels_open_in_view_on_a_phone() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open_in_sandbox("?scenario=late-proposer").await;
        page.show_tab("Settings").await;
        wait_until_in_view(&page, ".settings h3").await;
        page.show_tab("Rules").await;
        page.reload().await;
        page.show_tab("Messages").await;
        wait_until_in_view(&page, "#planned-title").await;
    });
}

//! Tests the playground in restrictive frames: short, sandboxed or cross-origin isolated.

use serde_json::{Value, json};
use site_tests::{Blog, Page, story};

use crate::embedding::{HELLO, WITNESS, call};

/// Serves a page with these `<iframe>` tags, which can load the playground from `/own/`.
async fn frames(tags: &str) -> Blog {
    let html = format!("<!doctype html><html lang=en><title>Frames</title>{tags}</html>");
    Blog::serve(html, None).await
}

/// Returns the controls that are outside the frame or covered.
async fn out_of_reach(page: &Page) -> Vec<String> {
    page.ask(
        "const bad = [];
        for (const one of document.querySelectorAll('.figure > .bar button, .figure > .bar a, .controls button')) {
            const { left, top, right, bottom } = one.getBoundingClientRect();
            if (!one.checkVisibility({ visibilityProperty: true })) continue;
            const hit = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
            const seen = top >= 0 && bottom <= innerHeight && (hit === one || one.contains(hit));
            if (!seen) bad.push(`${one.getAttribute('aria-label') ?? one.textContent} ${top} ${bottom}`);
        }
        return bad",
    )
    .await
}

#[test]
fn a_low_frame_shows_its_controls() {
    story(async |page| {
        page.use_screen(1280, 1400).await;
        let sizes = [(680, 150), (680, 260), (680, 500), (360, 200), (360, 420)];
        let tags: String = sizes
            .iter()
            .map(|(width, height)| {
                format!("<iframe src='/own/?embed&scenario=late-proposer' width={width} height={height} title=F></iframe>")
            })
            .collect();
        let blog = frames(&tags).await;
        page.visit(&blog.address()).await;
        for (number, (width, height)) in sizes.into_iter().enumerate() {
            page.enter_plain(number).await;
            assert_eq!(out_of_reach(&page).await, [""; 0], "{width} by {height}");
            let stage: f64 = page
                .ask("return document.querySelector('svg.stage').getBoundingClientRect().height")
                .await;
            assert!(stage >= 200.0, "{width} by {height}: {stage}");
            // Scrolling reveals the end of the caption.
            let reached: bool = page
                .ask(
                    "scrollTo(0, 10_000);
                    const { bottom } = document.querySelector('.say').getBoundingClientRect();
                    const { top } = document.querySelector('.figure > .bar').getBoundingClientRect();
                    return bottom <= top + 1 && bottom > 0",
                )
                .await;
            assert!(reached, "{width} by {height}");
            assert_eq!(out_of_reach(&page).await, [""; 0], "{width} by {height}");
            page.leave().await;
        }
    });
}

#[test]
fn a_low_frame_with_all_controls_shows_those_of_time() {
    story(async |page| {
        let tag = "<iframe src='/own/?embed&controls=full' width=700 height=400 title=F></iframe>";
        let blog = frames(tag).await;
        page.visit(&blog.address()).await;
        page.enter_plain(0).await;
        assert_eq!(out_of_reach(&page).await, [""; 0]);
    });
}

#[test]
fn the_element_is_as_high_as_what_it_shows() {
    story(async |page| {
        let tag = "<paxos-playground scenario=late-proposer></paxos-playground>";
        let _blog = crate::embedding::read(&page, tag).await;
        call(&page, "state()").await;
        page.enter(0).await;
        let script =
            "const stage = document.querySelector('svg.stage').getBoundingClientRect().height;
            const say = document.querySelector('.say');
            return [stage, say.scrollHeight - say.clientHeight]";
        let (stage, hidden): (f64, f64) = page.ask(script).await;
        assert!(stage >= 300.0 && hidden <= 1.0, "{stage} {hidden}");
    });
}

/// CORS headers that allow every origin. A sandboxed frame needs them, because its origin is opaque.
const OPEN: &[(&str, &str)] = &[("access-control-allow-origin", "*")];

#[test]
fn in_a_sandbox_nothing_is_thrown() {
    if site_tests::skipped_in_webkit("it does not match 'self' in a sandboxed frame") {
        return;
    }
    story(async |page| {
        let html = "<!doctype html><html lang=en><title>Sandbox</title>
            <iframe sandbox='allow-scripts' src='/own/?embed&scenario=hello' width=700 height=500 title=F></iframe>";
        let blog = Blog::with_headers(html.into(), OPEN).await;
        page.visit(&blog.address()).await;
        page.enter_plain(0).await;
        // The driver does not report errors from a cross-origin frame, so run its scripts again with a listener.
        let thrown: Vec<String> = page
            .promised(
                "const thrown = [];
                addEventListener('error', ({ message }) => thrown.push(message));
                const own = [...document.querySelectorAll('script[src]')];
                for (const { src } of own) await new Promise(done => {
                    const again = Object.assign(document.createElement('script'), { src, onload: done });
                    again.onerror = () => { thrown.push(`${src} is not there`); done(); };
                    document.head.append(again);
                });
                return own.length < 2 ? ['there are no scripts'] : thrown",
            )
            .await;
        assert_eq!(thrown, [""; 0]);
        let (origin, failed): (String, Value) = page
            .ask("return [window.origin, document.documentElement.dataset.failed ?? null]")
            .await;
        assert_eq!((origin.as_str(), failed), ("null", Value::Null));
        // The driver cannot find elements by role in a sandboxed frame.
        page.ask::<()>("document.querySelector('.bar .primary').click(); return null")
            .await;
        page.wait_until("time passes", async |page| page.state().await.time > 0.0)
            .await;
    });
}

#[test]
fn an_isolated_page_embeds_a_host_that_agrees() {
    story(async |page| {
        let host = Blog::with_headers(
            String::new(),
            &[
                ("cross-origin-resource-policy", "cross-origin"),
                ("cross-origin-embedder-policy", "require-corp"),
            ],
        )
        .await;
        let html = format!(
            "<!doctype html><html lang=en><title>Isolated</title>{WITNESS}
            <script async src='{}own/embed.js'></script>{HELLO}",
            host.address()
        );
        let isolated = [
            ("cross-origin-embedder-policy", "require-corp"),
            ("cross-origin-opener-policy", "same-origin"),
        ];
        let blog = Blog::with_headers(html, &isolated).await;
        page.visit(&blog.foreign_address()).await;
        assert!(page.ask::<bool>("return crossOriginIsolated").await);
        let state = call(&page, "seek(1000)").await;
        assert_eq!(state["learned"], json!("Hello"), "{state}");
        page.enter(0).await;
        page.leave().await;
    });
}

//! Tests the playground in restrictive frames: short, sandboxed or cross-origin isolated.

use serde_json::{Value, json};
use site_tests::{Blog, Page, browser_test};

use crate::embed_element::{HELLO, RECORD_EVENTS, call};

/// Serves a page with these `<iframe>` tags, which can load the playground from `/own/`.
async fn serve_frames(tags: &str) -> Blog {
    let html = format!("<!doctype html><html lang=en><title>Frames</title>{tags}</html>");
    Blog::serve(html, None).await
}

/// Returns the controls that are outside the frame or covered.
async fn unreachable_controls(page: &Page) -> Vec<String> {
    page.eval(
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
fn short_frame_keeps_its_controls_reachable() {
    browser_test(async |page| {
        page.set_viewport(1280, 1400).await;
        let sizes = [(680, 150), (680, 260), (680, 500), (360, 200), (360, 420)];
        let tags: String = sizes
            .iter()
            .map(|(width, height)| {
                format!("<iframe src='/own/?embed&scenario=late-proposer' width={width} height={height} title=F></iframe>")
            })
            .collect();
        let blog = serve_frames(&tags).await;
        page.visit(&blog.url()).await;
        for (number, (width, height)) in sizes.into_iter().enumerate() {
            page.enter_iframe(number).await;
            assert_eq!(
                unreachable_controls(&page).await,
                [""; 0],
                "{width} by {height}"
            );
            let stage: f64 = page
                .eval("return document.querySelector('svg.stage').getBoundingClientRect().height")
                .await;
            assert!(stage >= 200.0, "{width} by {height}: {stage}");
            // Scrolling reveals the end of the caption.
            let reached: bool = page
                .eval(
                    "scrollTo(0, 10_000);
                    const { bottom } = document.querySelector('.say').getBoundingClientRect();
                    const { top } = document.querySelector('.figure > .bar').getBoundingClientRect();
                    return bottom <= top + 1 && bottom > 0",
                )
                .await;
            assert!(reached, "{width} by {height}");
            assert_eq!(
                unreachable_controls(&page).await,
                [""; 0],
                "{width} by {height}"
            );
            page.leave_frame().await;
        }
    });
}

#[test]
fn short_frame_with_full_controls_keeps_playback_controls_reachable() {
    browser_test(async |page| {
        let tag = "<iframe src='/own/?embed&controls=full' width=700 height=400 title=F></iframe>";
        let blog = serve_frames(tag).await;
        page.visit(&blog.url()).await;
        page.enter_iframe(0).await;
        assert_eq!(unreachable_controls(&page).await, [""; 0]);
    });
}

#[test]
fn element_is_as_tall_as_its_content() {
    browser_test(async |page| {
        let tag = "<paxos-playground scenario=late-proposer></paxos-playground>";
        let _blog = crate::embed_element::open_blog(&page, tag).await;
        call(&page, "state()").await;
        page.enter_embed(0).await;
        let script =
            "const stage = document.querySelector('svg.stage').getBoundingClientRect().height;
            const say = document.querySelector('.say');
            return [stage, say.scrollHeight - say.clientHeight]";
        let (stage, hidden): (f64, f64) = page.eval(script).await;
        assert!(stage >= 300.0 && hidden <= 1.0, "{stage} {hidden}");
    });
}

/// CORS headers that allow every origin. A sandboxed frame needs them, because its origin is opaque.
const ALLOW_ALL_ORIGINS: &[(&str, &str)] = &[("access-control-allow-origin", "*")];

#[test]
fn sandboxed_frame_runs_without_errors() {
    if site_tests::skipped_in_webkit("it does not match 'self' in a sandboxed frame") {
        return;
    }
    browser_test(async |page| {
        let html = "<!doctype html><html lang=en><title>Sandbox</title>
            <iframe sandbox='allow-scripts' src='/own/?embed&scenario=hello' width=700 height=500 title=F></iframe>";
        let blog = Blog::with_headers(html.into(), ALLOW_ALL_ORIGINS).await;
        page.visit(&blog.url()).await;
        page.enter_iframe(0).await;
        // The driver does not report errors from a cross-origin frame, so run the frame's scripts again with an error
        // listener.
        let thrown: Vec<String> = page
            .eval_async(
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
            .eval("return [window.origin, document.documentElement.dataset.failed ?? null]")
            .await;
        assert_eq!((origin.as_str(), failed), ("null", Value::Null));
        // The driver cannot find elements by role in a sandboxed frame, so click Play from a script.
        page.eval::<()>("document.querySelector('.bar .primary').click(); return null")
            .await;
        page.wait_until("time passes", async |page| page.state().await.time > 0.0)
            .await;
    });
}

#[test]
fn cross_origin_isolated_page_embeds_a_host_that_opts_in() {
    browser_test(async |page| {
        let host = Blog::with_headers(
            String::new(),
            &[
                ("cross-origin-resource-policy", "cross-origin"),
                ("cross-origin-embedder-policy", "require-corp"),
            ],
        )
        .await;
        let html = format!(
            "<!doctype html><html lang=en><title>Isolated</title>{RECORD_EVENTS}
            <script async src='{}own/embed.js'></script>{HELLO}",
            host.url()
        );
        let isolated = [
            ("cross-origin-embedder-policy", "require-corp"),
            ("cross-origin-opener-policy", "same-origin"),
        ];
        let blog = Blog::with_headers(html, &isolated).await;
        page.visit(&blog.cross_site_url()).await;
        assert!(page.eval::<bool>("return crossOriginIsolated").await);
        let state = call(&page, "seek(1000)").await;
        assert_eq!(state["learned"], json!("Hello"), "{state}");
        page.enter_embed(0).await;
        page.leave_frame().await;
    });
}

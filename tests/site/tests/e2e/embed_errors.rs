//! Tests embeds (`<paxos-playground>` elements on another site) under adverse conditions: forged window messages, a
//! playground that cannot be loaded, and a crash inside the frame.

use std::time::Duration;

use serde_json::{Value, json};
use site_tests::{Blog, Page, browser_test};

use crate::accessibility::assert_accessible;
use crate::embed_display::{FOLLOW_SYSTEM_THEME, frame_fit};
use crate::embed_element::{
    HELLO, RECORD_EVENTS, call, open_blog, recorded_events, wait_for_event,
};

#[test]
fn messages_from_other_windows_are_ignored() {
    browser_test(async |page| {
        let _blog = open_blog(
            &page,
            &format!("{HELLO}<iframe srcdoc='a stranger'></iframe>"),
        )
        .await;
        call(&page, "state()").await;
        let before: usize = page.eval("return seen.length").await;
        // Forge messages to the host page, from its own window and from another frame.
        page.eval::<()>("const forged = { paxos: 1, tell: [['chosen', { value: 'forged' }]], height: 3000 };
            postMessage(forged, '*');
            const stranger = document.querySelector('iframe').contentWindow;
            stranger.eval('parent.postMessage(' + JSON.stringify(forged) + ', \"*\")'); return null").await;
        // Forge messages to the embed from a sibling frame.
        let frame = "document.querySelector('paxos-playground').shadowRoot.querySelector('iframe').contentWindow";
        page.enter_embed(0).await;
        page.eval::<()>("window.strange = 0; addEventListener('message', e => { window.strange += e.source !== parent; }); return null")
            .await;
        page.leave_frame().await;
        page.eval::<()>(&format!("const stranger = document.querySelector('iframe').contentWindow;
            stranger.eval(`for (const what of ['hello', 'play', 'step']) parent.{frame}.postMessage({{ paxos: 1, do: what, id: 1, visible: true }}, '*')`);
            return null")).await;
        page.enter_embed(0).await;
        page.wait_until("the forged messages have arrived", async |page| {
            page.eval::<u32>("return window.strange").await == 3
        })
        .await;
        page.leave_frame().await;
        // Send malformed messages to the embed from the host page.
        page.eval::<()>(&format!("for (const odd of [null, 7, 'play', {{ do: 'play' }}, {{ paxos: 2, do: 'play' }}, {{ paxos: 1, do: {{}} }}]) {frame}.postMessage(odd, '*');
            return null")).await;
        tokio::time::sleep(Duration::from_millis(400)).await;
        assert_eq!(page.eval::<usize>("return seen.length").await, before);
        let state = call(&page, "state()").await;
        assert_eq!(
            (&state["playing"], &state["time"]),
            (&json!(false), &json!(0))
        );
        assert!(frame_fit(&page).await.frame < 1000.0);
    });
}

#[test]
fn malformed_messages_and_a_navigated_frame_are_ignored() {
    /// A script that returns the number of recorded events and the frame's height.
    const EVENTS_AND_HEIGHT: &str = "return [seen.length,
        document.querySelector('paxos-playground').shadowRoot.querySelector('iframe').clientHeight]";
    browser_test(async |page| {
        // Browsers log that a message's target origin does not match.
        page.expect_on_console("recipient window");
        page.expect_on_console("Recipient has origin");
        let blog = open_blog(&page, HELLO).await;
        call(&page, "state()").await;
        let before = page.eval::<(usize, f64)>(EVENTS_AND_HEIGHT).await;
        page.eval::<()>(
            "window.odd = 0; addEventListener('message', () => { window.odd += 1; }); return null",
        )
        .await;
        // Send malformed messages from the embed's own frame.
        page.enter_embed(0).await;
        page.eval::<()>("for (const odd of [null, 7, 'chosen', [], { tell: [['chosen', {}]] }, { paxos: 2, tell: [['chosen', {}]] },
            { paxos: 1, tell: 5 }, { paxos: 1, tell: [5, null, ['forged', 1], ['click', {}]] }, { paxos: 1, tell: { 0: ['chosen', {}] } },
            { paxos: 1, height: NaN }, { paxos: 1, height: -9 }, { paxos: 1, height: '900' }, { paxos: 1, reply: 99, error: {} }, { paxos: 1, here: 1 }])
            parent.postMessage(odd, '*');
            return null").await;
        page.leave_frame().await;
        page.wait_until("all messages have arrived", async |page| {
            page.eval::<u32>("return odd").await >= 14
        })
        .await;
        tokio::time::sleep(Duration::from_millis(200)).await;
        let now = page.eval::<(usize, f64)>(EVENTS_AND_HEIGHT).await;
        assert_eq!(now, before);
        // Navigate the embed's frame to a page on another origin.
        let strange = "<!doctype html><title>Strange</title><script>
            for (const said of [{ here: true }, { height: 3000 }, { tell: [['chosen', { value: 'forged' }]] }])
                parent.postMessage({ paxos: 1, ...said }, '*');
            addEventListener('message', () => parent.postMessage('it was spoken to', '*'));
            </script>";
        let stranger = Blog::serve(strange.to_owned(), None).await;
        page.eval_with::<()>(
            "window.heard = []; addEventListener('message', e => { heard.push([e.origin, e.data]); });
            document.querySelector('paxos-playground').shadowRoot.querySelector('iframe').contentWindow.location = arguments[0];
            return null",
            vec![stranger.url().into()],
        )
        .await;
        page.wait_until("the foreign page's messages have arrived", async |page| {
            page.eval::<usize>("return heard.length").await >= 3
        })
        .await;
        let asked: String = page
            .eval_async("const e = document.querySelector('paxos-playground');
                return await Promise.race([e.state().then(String), new Promise(done => setTimeout(done, 500, 'no answer'))])")
            .await;
        assert_eq!(asked, "no answer");
        let from: Vec<(String, Value)> = page.eval("return heard").await;
        let origin = stranger.url();
        assert!(
            from.iter().all(|(it, _)| format!("{it}/") == origin),
            "{from:?}"
        );
        assert!(
            from.iter().all(|(_, data)| data.is_object()),
            "nothing is sent to the foreign page: {from:?}"
        );
        let now = page.eval::<(usize, f64)>(EVENTS_AND_HEIGHT).await;
        assert_eq!(now, before);
        drop(blog);
    });
}

#[test]
fn missing_playground_rejects_calls_and_shows_the_fallback() {
    browser_test(async |page| {
        page.expect_on_console("404");
        let html = format!(
            "<!doctype html><title>Broken</title>{RECORD_EVENTS}<script async src='/broken/embed.js'></script>
            <paxos-playground scenario=hello><a href='https://play.example/'>A picture of it</a></paxos-playground>"
        );
        let blog = Blog::serve(html, None).await;
        page.visit(&blog.url()).await;
        let shown = "return document.querySelector('a').checkVisibility()";
        page.wait_until("the element hides its fallback", async |page| {
            !page.eval::<bool>(shown).await
        })
        .await;
        let answer = call(&page, "play()").await.to_string();
        assert!(answer.contains("is not responding"), "{answer}");
        assert!(
            wait_for_event(&page, "error").await["message"]
                .to_string()
                .contains("/broken/")
        );
        assert!(
            page.eval::<bool>(shown).await,
            "the fallback content is shown"
        );
        assert!(
            call(&page, "state()")
                .await
                .to_string()
                .contains("is not responding")
        );
        // Changing the scenario makes the element try again.
        let anew: String = page
            .eval_async(
                "const e = document.querySelector('paxos-playground'); e.setAttribute('scenario', 'duel');
                return await Promise.race([e.state(), new Promise(done => setTimeout(done, 500, 'it waits'))])",
            )
            .await;
        assert_eq!(anew, "it waits");
        assert!(!page.eval::<bool>(shown).await);
    });
}

#[test]
fn element_that_cannot_locate_the_playground_shows_the_fallback() {
    browser_test(async |page| {
        let html = format!(
            "<!doctype html><title>Lost</title>{RECORD_EVENTS}
            <paxos-playground scenario=hello></paxos-playground>
            <paxos-playground><p>A picture of it</p></paxos-playground>
            <script>fetch('/own/embed.js').then(file => file.text()).then(text => (0, eval)(text))</script>"
        );
        let blog = Blog::serve(html, None).await;
        page.visit(&blog.url()).await;
        let error = wait_for_event(&page, "error").await["message"].to_string();
        assert!(error.contains("Cannot locate the playground"), "{error}");
        let shown: Vec<String> = page
            .eval("return [...document.querySelectorAll('paxos-playground')].flatMap(e =>
                [e.shadowRoot.querySelector('.fallback > :last-child'), e.querySelector('p')]).filter(e => e?.checkVisibility()).map(e => e.textContent)")
            .await;
        assert_eq!(
            shown,
            ["The playground did not load here.", "A picture of it"]
        );
    });
}

/// A script that simulates a panic of the WebAssembly module, and sets `window.old` so that a reload can be detected.
pub const SIMULATE_CRASH: &str = "
    dispatchEvent(new CustomEvent('paxos:panic', { detail: 'a fault of the core' }));
    dispatchEvent(new ErrorEvent('error', { message: 'a fault of the core' }));
    window.old = true; return null";

#[test]
fn crash_is_reported_and_reload_restores_the_same_scenario() {
    browser_test(async |page| {
        page.expect_on_console("a fault of the core");
        page.open("?scenario=hello").await;
        let store =
            "localStorage.setItem('paxos-session', 'what was built elsewhere'); return null";
        let _blog = open_blog(&page, HELLO).await;
        call(&page, "state()").await;
        page.eval::<()>(FOLLOW_SYSTEM_THEME).await;
        // Write from inside the frame, because some browsers give a frame separate storage from that of a top-level
        // page.
        page.enter_embed(0).await;
        page.eval::<()>(store).await;
        page.leave_frame().await;
        // Crash twice in quick succession, as a saved session does if it crashes whenever it is opened.
        for time in 1..=2 {
            page.enter_embed(0).await;
            page.eval::<()>(SIMULATE_CRASH).await;
            page.wait_until("the crash dialog is shown", async |page| {
                page.has_button("Reload").await
            })
            .await;
            assert!(!page.has_button("Start fresh").await);
            if time == 1 {
                assert_accessible(&page, "a failure in an embed").await;
            }
            let dialog_text: String = page
                .eval("return document.querySelector('[role=alertdialog]').innerText")
                .await;
            assert!(
                !dialog_text.contains("saved"),
                "an embed saves nothing: {dialog_text}"
            );
            page.click_button("Reload").await;
            page.wait_until("the frame has reloaded", async |page| {
                let there =
                    "return !window.old && document.documentElement?.dataset.ready === 'true'";
                page.eval::<Option<bool>>(there).await == Some(true)
            })
            .await;
            let query: String = page.eval("return location.search").await;
            assert!(
                query.contains("embed") && query.contains("scenario=hello"),
                "{query}"
            );
            let saved: Option<String> = page
                .eval("return localStorage.getItem('paxos-session')")
                .await;
            assert_eq!(saved.as_deref(), Some("what was built elsewhere"));
            page.leave_frame().await;
        }
        let errors = recorded_events(&page, "error").await;
        assert_eq!(errors.len(), 2, "{errors:?}");
        assert_eq!(errors[0]["message"], "a fault of the core");
        assert_eq!(call(&page, "state()").await["scenario"]["id"], "hello");
    });
}

#[test]
fn a_crash_rejects_pending_and_later_calls() {
    browser_test(async |page| {
        page.expect_on_console("a fault of the core");
        let _blog = open_blog(&page, HELLO).await;
        call(&page, "state()").await;
        page.enter_embed(0).await;
        // From now on the frame ignores all calls, as if it had crashed while answering.
        let deaf = "Object.defineProperty(MessageEvent.prototype, 'data', { get: () => null }); return null";
        page.eval::<()>(deaf).await;
        page.leave_frame().await;
        let pending = "window.pending = document.querySelector('paxos-playground').seek(100).catch(String); return null";
        page.eval::<()>(pending).await;
        page.enter_embed(0).await;
        page.eval::<()>(SIMULATE_CRASH).await;
        page.leave_frame().await;
        let rejection = json!("Error: The playground has crashed: a fault of the core");
        assert_eq!(
            page.eval_async::<Value>("return await pending").await,
            rejection
        );
        assert_eq!(call(&page, "state()").await, rejection);
    });
}

#[test]
fn crash_is_reported_only_after_the_parent_says_hello() {
    browser_test(async |page| {
        let html = "<!doctype html><html lang=en><title>A page</title>
            <script>window.heard = []; addEventListener('message', e => heard.push(e.data));</script>
            <iframe src='/own/index.html?embed&scenario=hello'></iframe></html>";
        let blog = Blog::serve(html.to_owned(), None).await;
        page.visit(&blog.url()).await;
        let heard = async |page: &Page| page.eval::<Value>("return heard").await;
        page.wait_until("the frame has announced itself", async |page| {
            heard(page).await == json!([{ "paxos": 1, "here": true }])
        })
        .await;
        page.eval::<()>("const inside = frames[0];
            inside.dispatchEvent(new inside.CustomEvent('paxos:panic', { detail: 'a fault of the core' }));
            inside.dispatchEvent(new inside.ErrorEvent('error', { message: 'a fault of the core' }));
            return null").await;
        let has_dialog = "return frames[0].document.querySelector('[role=alertdialog]') !== null";
        page.wait_until("the crash dialog is shown", async |page| {
            page.eval(has_dialog).await
        })
        .await;
        tokio::time::sleep(Duration::from_millis(300)).await;
        let before = heard(&page).await;
        assert_eq!(before, json!([{ "paxos": 1, "here": true }]));
        // The frame sends its parent nothing more until the parent has answered with `hello`.
        let greet =
            "frames[0].postMessage({ paxos: 1, do: 'hello', visible: true }, '*'); return null";
        page.eval::<()>(greet).await;
        let error = json!({ "paxos": 1, "tell": [["error", { "message": "a fault of the core" }]], "crashed": "a fault of the core" });
        page.wait_until("the error is sent to the parent", async |page| {
            heard(page)
                .await
                .as_array()
                .is_some_and(|all| all.contains(&error))
        })
        .await;
    });
}

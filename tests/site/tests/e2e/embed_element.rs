//! Tests `<paxos-playground>` as the author of a third-party page (a "blog") uses it: its script tag, attributes,
//! methods and events. Other embed tests share the helpers in this file.

use serde_json::{Value, json};
use site_tests::{Blog, Page, browser_test};

use crate::embed_display::frame_fit;

/// A script tag that records the elements' `paxos:*` events in `window.seen`. The page's content security policy must
/// allow inline scripts.
pub const RECORD_EVENTS: &str = "<script>window.seen = [];
    for (const name of ['ready', 'event', 'chosen', 'learned', 'violation', 'error'])
      document.addEventListener('paxos:' + name, e => seen.push([name, e.detail]));</script>";

/// Returns the HTML of a blog page that contains `inside` and loads `embed.js` from the site.
pub fn blog_html(page: &Page, inside: &str) -> String {
    let site = page.base_url();
    format!(
        "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'>
        <title>A blog</title>{RECORD_EVENTS}<script async src='{site}embed.js'></script>
        <main>{inside}</main></html>"
    )
}

/// Serves and opens a blog page that contains `inside`.
pub async fn open_blog(page: &Page, inside: &str) -> Blog {
    let blog = Blog::serve(blog_html(page, inside), None).await;
    page.visit(&blog.url()).await;
    blog
}

pub const HELLO: &str = "<paxos-playground scenario=hello speed=50></paxos-playground>";

/// Returns the details of the recorded `paxos:{name}` events.
pub async fn recorded_events(page: &Page, name: &str) -> Vec<Value> {
    let script =
        "return seen.filter(([name]) => name === arguments[0]).map(([, detail]) => detail)";
    page.eval_with(script, vec![name.into()]).await
}

/// Waits for a `paxos:{name}` event, and returns the detail of the first one.
pub async fn wait_for_event(page: &Page, name: &str) -> Value {
    page.wait_for(&format!("paxos:{name} is dispatched"), async |page| {
        Ok(recorded_events(page, name).await.into_iter().next())
    })
    .await
}

/// Calls a method of the first element, such as `seek(0)`, and returns its result or its error as a string.
pub async fn call(page: &Page, method: &str) -> Value {
    let body = format!("return await document.querySelector('paxos-playground').{method}");
    page.eval_async(&body).await
}

#[test]
fn one_script_and_one_tag_show_a_live_scenario() {
    browser_test(async |page| {
        let blog = open_blog(&page, HELLO).await;
        let ready = wait_for_event(&page, "ready").await;
        assert_eq!(ready["scenario"], json!({"id": "hello", "title": "Hello"}));
        page.enter_embed(0).await;
        page.play_until_learned("Hello").await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.leave_frame().await;
        let chosen = wait_for_event(&page, "chosen").await;
        assert_eq!(
            (&chosen["value"], &chosen["ballot"]),
            (&json!("Hello"), &json!("1.P"))
        );
        assert!(chosen["time"].as_f64() > Some(0.0));
        assert_eq!(wait_for_event(&page, "learned").await["process"], "L");
        assert!(recorded_events(&page, "error").await.is_empty());
        assert!(!frame_fit(&page).await.scrolls);
        let title: String = page
            .eval("return document.querySelector('paxos-playground').shadowRoot.querySelector('iframe').title")
            .await;
        assert_eq!(title, "Paxos Playground: Hello");
        drop(blog);
    });
}

#[test]
fn site_with_a_strict_policy_can_embed_the_playground() {
    browser_test(async |page| {
        let origin = page.base_url().split("/blog").next().unwrap_or_default();
        let policy = format!(
            "default-src 'none'; script-src {origin}; frame-src {origin}; style-src 'self'; base-uri 'none'"
        );
        let html = format!(
            "<!doctype html><html lang=en><title>Strict</title><script async src='{}embed.js'></script>{HELLO}</html>",
            page.base_url()
        );
        let blog = Blog::serve(html, Some(policy)).await;
        // The blog's own content security policy blocks its favicon.
        page.expect_on_console("favicon.ico");
        page.visit(&blog.cross_site_url()).await;
        page.enter_embed(0).await;
        page.leave_frame().await;
        let state = call(&page, "seek(200)").await;
        assert_eq!(state["chosen"]["value"], "Hello");
        let wide: bool = page
            .eval("const f = document.querySelector('paxos-playground').shadowRoot.querySelector('iframe');
                return f.clientWidth === f.parentNode.host.clientWidth && getComputedStyle(f).borderTopWidth === '0px'")
            .await;
        assert!(wide, "the element's style applies");
    });
}

#[test]
fn embed_script_also_loads_as_a_module() {
    for script in [
        "<script type=module src='/own/embed.js'></script>",
        "<script type=module>import '/own/embed.js';</script>",
    ] {
        browser_test(async move |page| {
            let html = format!("<!doctype html><title>M</title>{RECORD_EVENTS}{script}{HELLO}");
            let blog = Blog::serve(html, None).await;
            page.visit(&blog.url()).await;
            wait_for_event(&page, "ready").await;
        });
    }
}

const CUSTOM: &str = r#"{"version": 1, "title": "Mine", "processes": [
    {"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor"]}, {"id": "L", "roles": ["learner"]}],
    "script": [{"at": 0, "do": "propose", "process": "P", "value": "<b>mine</b>"}]}"#;

/// Returns the HTML of an element with an inline scenario.
fn inline_scenario(json: &str) -> String {
    format!(
        "<paxos-playground autoplay speed=50><script type='application/json'>{json}</script></paxos-playground>"
    )
}

#[test]
fn inline_scenario_is_loaded_and_played() {
    browser_test(async |page| {
        let _blog = open_blog(&page, &inline_scenario(CUSTOM)).await;
        assert_eq!(
            wait_for_event(&page, "ready").await["scenario"]["title"],
            "Mine"
        );
        assert_eq!(
            wait_for_event(&page, "learned").await["value"],
            "<b>mine</b>"
        );
    });
}

#[test]
fn invalid_scenario_is_reported_in_the_frame_and_to_the_host_page() {
    browser_test(async |page| {
        let wrong = CUSTOM.replace(
            "\"P\", \"roles\": [\"proposer\"]",
            "\"P\", \"roles\": [\"king\"]",
        );
        let _blog = open_blog(&page, &inline_scenario(&wrong)).await;
        let error = wait_for_event(&page, "error").await["message"].to_string();
        assert!(error.contains("processes[0].roles"), "{error}");
        let answer = call(&page, "play()").await.to_string();
        assert!(answer.contains("processes[0].roles"), "{answer}");
        page.enter_embed(0).await;
        let shown = page.alerts().await.join(" ");
        assert!(shown.contains("processes[0].roles"), "{shown}");
        page.leave_frame().await;
        let loaded = call(&page, "load('hello')").await;
        assert_eq!(
            loaded["scenario"]["id"], "hello",
            "another scenario can be loaded"
        );
    });
}

#[test]
fn unknown_scenario_is_an_error() {
    browser_test(async |page| {
        let _blog = open_blog(&page, "<paxos-playground scenario=nope></paxos-playground>").await;
        let error = wait_for_event(&page, "error").await;
        assert_eq!(error["message"], "There is no scenario “nope”.");
        assert_eq!(
            call(&page, "state()").await,
            "Error: There is no scenario “nope”."
        );
    });
}

#[test]
fn methods_control_playback_and_reject_bad_arguments() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        let state = call(&page, "state()").await;
        assert_eq!(
            (&state["time"], &state["playing"]),
            (&json!(0), &json!(false))
        );
        let ids: Vec<_> = state["processes"]
            .as_array()
            .unwrap()
            .iter()
            .map(|p| p["id"].clone())
            .collect();
        assert_eq!(ids, ["P", "A", "B", "C", "L"]);
        let stepped = call(&page, "step()").await;
        assert_eq!(stepped["playing"], false);
        let later = call(&page, "step()").await["time"].as_f64();
        assert!(later > Some(0.0), "{later:?}");
        assert!(call(&page, "stepBack()").await["time"].as_f64() < later);
        let there = call(&page, "seek(120)").await;
        assert_eq!(
            (&there["time"], &there["chosen"]),
            (&json!(120), &Value::Null)
        );
        assert_eq!(call(&page, "seek(1e9)").await["learned"], "Hello");
        assert_eq!(call(&page, "seek(0)").await["learned"], Value::Null);
        assert_eq!(call(&page, "play()").await["playing"], true);
        wait_for_event(&page, "learned").await;
        assert_eq!(call(&page, "pause()").await["playing"], false);
        assert_eq!(call(&page, "load('duel')").await["scenario"]["id"], "duel");
        // The scenario `duel` never ends, so seeking stops at a limit.
        let far = call(&page, "seek(1e12)").await;
        let reached = far["time"].as_f64().expect("a time");
        assert!((1e5..1e6).contains(&reached), "{far}");
        let loaded = call(&page, &format!("load({CUSTOM})")).await;
        assert_eq!(loaded["scenario"]["title"], "Mine");
        for (bad, word) in [
            ("seek('soon')", "seek"),
            ("seek(-1)", "seek"),
            ("load('nope')", "nope"),
            ("load({version: 9, processes: []})", "version"),
            ("load()", "load"),
        ] {
            let answer = call(&page, bad).await;
            assert!(
                answer
                    .as_str()
                    .is_some_and(|text| text.contains("rror") && text.contains(word)),
                "{bad}: {answer}"
            );
        }
        assert_eq!(
            call(&page, "state()").await["scenario"]["title"],
            "Mine",
            "failed calls change nothing"
        );
    });
}

#[test]
fn events_are_dispatched_once_and_in_order() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        call(&page, "seek(300)").await;
        let seen: Vec<(String, Value)> = page.eval("return seen").await;
        let times: Vec<f64> = seen
            .iter()
            .skip(1)
            .map(|(_, detail)| detail["time"].as_f64().unwrap())
            .collect();
        assert!(times.is_sorted(), "{times:?}");
        assert_eq!(seen[0].0, "ready");
        for (index, (name, _)) in seen
            .iter()
            .enumerate()
            .filter(|(_, (name, _))| name == "chosen" || name == "learned")
        {
            let (before, detail) = &seen[index - 1];
            assert_eq!(before, "event", "{name} follows the event that caused it");
            // The first five letters of the name, "chose" or "learn", occur in the text of the preceding event.
            assert!(
                detail["text"]
                    .as_str()
                    .is_some_and(|text| text.contains(&name[..5])),
                "{detail}"
            );
        }
        let first = |kind: &str| seen.iter().position(|(name, _)| name == kind).unwrap();
        assert!(first("chosen") < first("learned"));
        let count = seen.len();
        call(&page, "seek(300)").await;
        assert_eq!(
            page.eval::<usize>("return seen.length").await,
            count,
            "no event is dispatched twice"
        );
    });
}

#[test]
fn broken_rule_dispatches_a_violation_event() {
    browser_test(async |page| {
        let _blog = open_blog(
            &page,
            "<paxos-playground scenario=own-value-always speed=100 autoplay></paxos-playground>",
        )
        .await;
        let violation = wait_for_event(&page, "violation").await;
        assert!(
            violation["invariant"].is_string() && violation["meaning"].is_string(),
            "{violation}"
        );
    });
}

#[test]
fn moving_the_element_keeps_pending_calls_and_removing_rejects_them() {
    browser_test(async |page| {
        let _blog = open_blog(&page, &format!("{HELLO}<aside></aside>")).await;
        call(&page, "step()").await;
        let moved: Value = page
            .eval_async(
                "const e = document.querySelector('paxos-playground'), waits = e.state();
                document.querySelector('aside').append(e); return await waits",
            )
            .await;
        assert_eq!(
            moved["scenario"]["id"], "hello",
            "a pending call survives the move"
        );
        let rejected: String = page
            .eval_async(
                "const e = document.querySelector('paxos-playground'), waits = e.play();
                e.remove(); window.gone = e; return await waits",
            )
            .await;
        assert_eq!(
            rejected,
            "Error: The paxos-playground was removed from the page."
        );
        assert_eq!(
            page.eval::<usize>("return window.length + gone.shadowRoot.childElementCount")
                .await,
            0
        );
        let after: String = page.eval_async("return await gone.state()").await;
        assert_eq!(after, "Error: The paxos-playground is not in the page.");
        let back: Value = page
            .eval_async("document.body.append(gone); return await gone.state()")
            .await;
        assert_eq!(back["time"], 0, "the element works again once reattached");
    });
}

/// The requests of a removed frame never complete. WebKit hangs the whole tab if the frame's module is waiting for such
/// a request in a top-level `await`, so this test removes elements at various stages of loading.
#[test]
fn removing_a_loading_element_does_not_hang_the_page() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        wait_for_event(&page, "ready").await;
        let come_and_go =
            "const pause = milliseconds => new Promise(then => setTimeout(then, milliseconds));
            for (let i = 0; i < 20; i++) {
              const element = document.createElement('paxos-playground');
              document.querySelector('main').prepend(element);
              await pause(i * 15);
              element.remove();
            }
            await pause(100);
            return document.querySelectorAll('paxos-playground').length";
        assert_eq!(page.eval_async::<u32>(come_and_go).await, 1);
        page.enter_embed(0).await;
        page.play_until_learned("Hello").await;
    });
}

#[test]
fn changed_attributes_take_effect() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        call(&page, "state()").await;
        let change = "const e = document.querySelector('paxos-playground'); e.setAttribute('scenario', 'duel'); return await e.state()";
        let state: Value = page.eval_async(change).await;
        assert_eq!(state["scenario"]["id"], "duel");
        let change = "const e = document.querySelector('paxos-playground'); e.setAttribute('controls', 'none'); return await e.state()";
        page.eval_async::<Value>(change).await;
        page.enter_embed(0).await;
        assert!(
            page.button_names()
                .await
                .iter()
                .all(|name| !name.contains("Play"))
        );
    });
}

#[test]
fn autoplay_can_be_set_later() {
    browser_test(async |page| {
        let _blog = open_blog(&page, HELLO).await;
        assert_eq!(call(&page, "state()").await["playing"], false);
        let set = "document.querySelector('paxos-playground').setAttribute('autoplay', arguments[0]); return null";
        page.eval_with::<()>(set, vec!["false".into()]).await;
        assert_eq!(call(&page, "state()").await["playing"], false);
        page.eval_with::<()>(set, vec!["".into()]).await;
        assert_eq!(wait_for_event(&page, "learned").await["value"], "Hello");
    });
}

#[test]
fn with_autoplay_another_scenario_plays_too() {
    browser_test(async |page| {
        let html = "<paxos-playground scenario=hello speed=100 autoplay></paxos-playground>";
        let _blog = open_blog(&page, html).await;
        assert_eq!(wait_for_event(&page, "learned").await["value"], "Hello");
        let change = "window.seen = [];
            document.querySelector('paxos-playground').setAttribute('scenario', 'late-proposer'); return null";
        page.eval::<()>(change).await;
        wait_for_event(&page, "learned").await;
        let state = call(&page, "state()").await;
        assert_eq!(state["scenario"]["id"], "late-proposer");
    });
}

#[test]
fn embed_url_works_without_a_host_page_and_saves_nothing() {
    browser_test(async |page| {
        page.open("?embed&scenario=hello&speed=50").await;
        page.play_until_learned("Hello").await;
        page.open("").await;
        assert!(
            !page.notices().await.join(" ").contains("last session"),
            "an embed saves no session"
        );
    });
}

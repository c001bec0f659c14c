//! Tests the JavaScript module in a browser, imported from the same origin and from another.

use std::fs;
use std::time::Duration;

use serde_json::{Value, json};
use site_tests::{Blog, Page, Site, browser_test, built_site, repository};

/// Runs `body` as an async function, to which `arguments` are passed as the array `given`, and polls for the result for
/// up to a minute. An error is returned as `{ failed }`.
async fn run_script(page: &Page, body: &str, arguments: Vec<Value>) -> Value {
    let script = format!(
        "window.done = null;
        (async (...given) => {{ {body} }})(...arguments).then(
            out => {{ window.done = out; }},
            error => {{ window.done = {{ failed: String(error) }}; }});
        return null;"
    );
    page.eval_with::<()>(&script, arguments).await;
    let patient = page.clone().with_timeout(Duration::from_secs(60));
    patient
        .wait_until("the script is done", async |page| {
            page.eval("return window.done !== null").await
        })
        .await;
    patient.eval("return window.done").await
}

/// Opens an empty third-party page without a content security policy. Its server has a copy of the site under `own/`.
async fn open_third_party_page(page: &Page) -> Blog {
    let html = "<!doctype html><html lang=en><title>A page</title></html>";
    let blog = Blog::serve(html.to_owned(), None).await;
    page.visit(&blog.url()).await;
    blog
}

/// A script that runs a scenario and returns its events in the format of the golden files.
const TRANSCRIPT: &str = "
    const [address, scenario] = given;
    const { Cluster } = await import(address + 'paxos_playground.js');
    const cluster = new Cluster(scenario);
    const told = cluster.run().map(({ at, text }) => `${String(at).padStart(7)}  ${text}\\n`);
    const { chosen, processes } = cluster.state();
    return { told: told.join(''), chosen, learned: processes.at(-1).learner?.learned?.value };";

fn scenario(id: &str) -> String {
    let file = format!("crates/scenario/src/scenario/library/{id}.json");
    fs::read_to_string(repository().join(file)).expect("a built-in scenario")
}

/// Returns the golden transcript of a built-in scenario, without its title line.
fn golden(id: &str) -> String {
    let file = repository().join(format!("tests/library/{id}.txt"));
    let text = fs::read_to_string(file).expect("a golden file");
    let (_, events) = text.split_once('\n').expect("the title is a line");
    events.to_owned()
}

/// Asserts that the module at `url` produces the golden transcripts of four scenarios.
async fn assert_native_transcripts(page: &Page, url: &str) {
    for id in ["hello", "duel-ends", "rough-network", "amnesia"] {
        let out = run_script(page, TRANSCRIPT, vec![url.into(), scenario(id).into()]).await;
        assert_eq!(out["told"], golden(id), "{id}: {out}");
        if id == "hello" {
            let chosen = json!({ "value": "Hello", "ballot": "1.P", "at": 176 });
            assert_eq!(
                (&out["chosen"], &out["learned"]),
                (&chosen, &json!("Hello"))
            );
        }
    }
}

#[test]
fn every_library_scenario_matches_its_native_transcript() {
    browser_test(async |page| {
        page.open("").await;
        let here: String = page
            .eval("return new URL('.', document.baseURI).href")
            .await;
        for file in fs::read_dir(repository().join("tests/library")).expect("golden files") {
            let file = file.expect("the folder entry can be read").path();
            let id = file.file_stem().expect("a name").to_string_lossy();
            let arguments = vec![here.clone().into(), scenario(&id).into()];
            let out = run_script(&page, TRANSCRIPT, arguments).await;
            assert_eq!(out["told"], golden(&id), "{id}: {out}");
        }
    });
}

/// A script that runs the next minute of a scenario, discards each second's events, and measures the WebAssembly
/// memory. Running only one virtual minute per call keeps the page responsive to WebDriver, even in a slow browser.
const RUN_MINUTE: &str = "
    const [address, scenario, minute] = given;
    const { Cluster } = await import(address + 'paxos_playground.js');
    const { default: core } = await import(address + 'paxos_core.js');
    // Firefox loads the modules again for each call.
    const { memory, cluster } = window.duel ??= { memory: (await core()).memory, cluster: new Cluster(scenario) };
    let events = 0;
    for (let second = 1; second <= 60; second += 1) {
        events += cluster.runUntil(1000 * (60 * minute + second)).length;
        cluster.forget();
    }
    return { events, bytes: memory.buffer.byteLength, chosen: cluster.state().chosen };";

#[test]
fn an_hour_of_a_duel_takes_no_more_memory_than_a_minute() {
    browser_test(async |page| {
        page.open("").await;
        let here: String = page
            .eval("return new URL('.', document.baseURI).href")
            .await;
        let (mut events, mut bytes) = (0, Vec::new());
        for minute in 0..60 {
            let given = vec![here.clone().into(), scenario("duel").into(), minute.into()];
            let out = run_script(&page, RUN_MINUTE, given).await;
            assert_eq!(out["chosen"], Value::Null, "{out}");
            events += out["events"].as_u64().expect("a count");
            bytes.push(out["bytes"].as_u64().expect("a size"));
        }
        assert_eq!(events, 1_709_973);
        assert_eq!(bytes, [bytes[0]; 60]);
    });
}

/// A script that runs the model checker, and returns the number of states and the URLs of the workers that it started.
const CHECK: &str = "
    const [address] = given;
    const made = [];
    const Real = window.Worker;
    window.Worker = class extends Real {
        constructor(address, options) { super(address, options); made.push(String(address)); }
    };
    const { check } = await import(address + 'check.js');
    const { distinct } = await check(null);
    window.Worker = Real;
    return { distinct, made };";

#[test]
fn same_origin_page_simulates_and_checks() {
    browser_test(async |page| {
        page.open("").await;
        let here: String = page
            .eval("return new URL('.', document.baseURI).href")
            .await;
        assert_native_transcripts(&page, &here).await;
        let out = run_script(&page, CHECK, vec![here.clone().into()]).await;
        let worker = format!("{here}checker.js");
        assert_eq!(out, json!({ "distinct": 3_921, "made": [worker] }));
    });
}

#[test]
fn cross_origin_page_simulates_and_checks() {
    browser_test(async |page| {
        let other = Site::serve_with_cors(&built_site()).await;
        let _blog = open_third_party_page(&page).await;
        assert_native_transcripts(&page, other.base()).await;
        let out = run_script(&page, CHECK, vec![other.base().into()]).await;
        assert_eq!(out["distinct"], 3_921, "{out}");
        let made = out["made"].as_array().expect("a list");
        let blob = made[0].as_str().is_some_and(|it| it.starts_with("blob:"));
        assert!(
            made.len() == 1 && blob,
            "one worker, from a blob URL: {out}"
        );
    });
}

#[test]
fn import_fails_without_cors_headers() {
    browser_test(async |page| {
        let other = Site::serve(&built_site()).await;
        let _blog = open_third_party_page(&page).await;
        for words in [
            "CORS",
            "net::ERR_FAILED",
            "Cross-Origin",
            "Access-Control-Allow-Origin",
            "access control checks",
        ] {
            page.expect_on_console(words);
        }
        let out = run_script(&page, TRANSCRIPT, vec![other.base().into(), "".into()]).await;
        let failed = out["failed"].as_str().expect("the import failed");
        let known = [
            "Failed to fetch dynamically imported module",
            "error loading dynamically imported module",
            "Load failed",
        ];
        let why = failed.strip_prefix("TypeError: ").unwrap_or_default();
        assert!(known.iter().any(|words| why.starts_with(words)), "{out}");
    });
}

#[test]
fn check_falls_back_to_the_main_thread_without_workers() {
    browser_test(async |page| {
        page.open("").await;
        let body = "
            let warnings = 0;
            console.warn = () => { warnings += 1; };
            const { check } = await import(new URL('check.js', document.baseURI));
            const Real = window.Worker;
            const out = [];
            // A worker that throws, one that fails later as under a content security policy, and no Worker at all.
            for (const no of [
                class { constructor() { throw new DOMException('no', 'SecurityError'); } },
                class extends EventTarget {
                    constructor() { super(); setTimeout(() => this.onerror(new Event('error')), 5); }
                    postMessage() {}
                    terminate() {}
                },
                undefined,
            ]) {
                window.Worker = no;
                const told = [];
                const { distinct } = await check(null, { ballots: 4, maxStates: 4e6 }, ({ distinct }) => told.push(distinct));
                const abort = new AbortController();
                const stopped = check(null, { ballots: 6, signal: abort.signal });
                setTimeout(() => abort.abort(), 100);
                out.push([distinct >= 4e6, told.length > 0, (await stopped).limit]);
            }
            window.Worker = Real;
            // An option that cannot be sent to a worker still gets the core's error message.
            out.push(await check(null, { break: () => {} }).catch(error => error.message));
            return [...out, warnings];";
        let out = run_script(&page, body, vec![]).await;
        let each = json!([true, true, "stopped"]);
        let why = "options.break must be a list of names";
        // Each of the four checks whose worker failed logs a warning.
        assert_eq!(out, json!([each, each, each, why, 4]));
    });
}

#[test]
fn two_concurrent_checks_finish_without_workers() {
    browser_test(async |page| {
        page.open("").await;
        let body = "
            const { check } = await import(new URL('check.js', document.baseURI));
            const Real = window.Worker;
            window.Worker = undefined;
            const both = [3, 3].map(ballots => check(null, { ballots }));
            const found = await Promise.all(both);
            window.Worker = Real;
            return found.map(({ distinct }) => distinct);";
        let out = run_script(&page, body, vec![]).await;
        assert_eq!(out, json!([185_369, 185_369]));
    });
}

#[test]
fn module_works_inside_a_third_party_worker() {
    browser_test(async |page| {
        let _blog = open_third_party_page(&page).await;
        let body = "
            const source = `
                onmessage = async ({ data: [address, scenario] }) => {
                    const { Cluster, check } = await import(address + 'paxos_playground.js');
                    const cluster = new Cluster(scenario);
                    cluster.crash('C');
                    cluster.run();
                    const { distinct } = await check(null);
                    postMessage([cluster.state().chosen.value, distinct]);
                };`;
            const worker = new Worker(URL.createObjectURL(new Blob([source], { type: 'text/javascript' })), { type: 'module' });
            worker.postMessage([new URL('own/', document.baseURI).href, given[0]]);
            return new Promise((resolve, reject) => {
                worker.onmessage = ({ data }) => resolve(data);
                worker.onerror = ({ message }) => reject(message);
            });";
        let out = run_script(&page, body, vec![scenario("hello").into()]).await;
        assert_eq!(out, json!(["Hello", 3_921]));
    });
}

#[test]
fn errors_name_the_field() {
    browser_test(async |page| {
        page.open("").await;
        let body = "
            const { Cluster } = await import(new URL('paxos_playground.js', document.baseURI));
            const cluster = new Cluster(given[0]);
            const acts = [() => cluster.propose('X', 'x'), () => cluster.crash('A', 'never'),
                () => cluster.runUntil(-1), () => new Cluster({ version: 2 })];
            return acts.map(act => { try { act(); } catch (error) { return [error instanceof Error, error.message]; } });";
        let out = run_script(&page, body, vec![scenario("hello").into()]).await;
        let messages = [
            "propose.process is \"X\", but there is no such process",
            "crash.amnesia is \"never\", but must be all, promise or vote",
            "ms must be a whole number from 0 to 1000000000",
            "version is 2, but must be a whole number from 1 to 1",
        ];
        assert_eq!(out, json!(messages.map(|message| (true, message))));
    });
}

#[test]
fn json_schema_is_served_but_not_cached_offline() {
    browser_test(async |page| {
        page.open("").await;
        let body = "
            const { Cluster } = await import(new URL('paxos_playground.js', document.baseURI));
            const answer = await fetch(new URL('scenario.schema.json', document.baseURI));
            const cluster = new Cluster({ $schema: './scenario.schema.json', ...JSON.parse(given[0]) });
            return [await answer.text(), cluster.run().length > 0];";
        let out = run_script(&page, body, vec![scenario("hello").into()]).await;
        let schema = repository().join("schema/scenario.schema.json");
        assert_eq!(out, json!([fs::read_to_string(schema).unwrap(), true]));
        let service_worker = fs::read_to_string(built_site().join("sw.js")).unwrap();
        assert!(service_worker.contains("\"index.html\"") && !service_worker.contains("schema"));
    });
}

/// Opens the example page, which draws a cluster with only the JavaScript module.
async fn open_example(page: &Page) {
    page.open("").await;
    let go = "location.href = 'example.html'; return null";
    page.eval::<()>(go).await;
    page.wait_until("the example has drawn its cluster", async |page| {
        let drawn = "return document.querySelectorAll('#stage button').length === 6";
        page.eval(drawn).await
    })
    .await;
}

#[test]
fn example_page_reaches_agreement_and_then_idles() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        open_example(&page).await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.eval::<()>(
            "const said = document.querySelector('#said');
            window.again = 0;
            let before = said.textContent;
            new MutationObserver(() => {
                again += said.textContent === before;
                before = said.textContent;
            }).observe(said, { childList: true, characterData: true, subtree: true });
            return null",
        )
        .await;
        page.click_button("P proposes “Hello”").await;
        page.wait_until("messages fly", async |page| {
            page.eval("return document.querySelectorAll('#flights span').length > 1")
                .await
        })
        .await;
        page.wait_until("L has learned Hello, and nothing flies", async |page| {
            let ended =
                "return document.querySelector('#stage').innerText.includes('learned Hello')
                && document.querySelectorAll('#flights span').length === 0";
            page.eval(ended).await
        })
        .await;
        let again: u32 = page.eval("return again").await;
        assert_eq!(again, 0, "nothing is announced twice");
        let wide: u32 = page
            .eval("return document.documentElement.scrollWidth")
            .await;
        assert!(wide <= 390, "{wide} pixels wide");
        assert_eq!(page.axe_violations().await, [""; 0]);
        let before = page.scheduled_callbacks().await;
        tokio::time::sleep(Duration::from_millis(500)).await;
        assert_eq!(
            page.scheduled_callbacks().await,
            before,
            "an idle page schedules nothing"
        );
    });
}

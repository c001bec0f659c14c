//! Tests the code editor, in which users write and run their own algorithms in JavaScript ("programs"). Its logic is
//! tested natively, in `crates/ui-programs`.

use std::time::Duration;

use serde_json::json;
use site_tests::{Blog, Host, Page, browser_test, key};

use crate::offline::is_controlled;

/// A program that violates agreement, because each proposer learns its own value.
const LEARNS_AT_ONCE: &str = "function propose(value) { learn(value); }";

/// Opens the editor with `?code={id}`, and returns a handle with a long timeout.
pub async fn open(page: Page, id: &str) -> Page {
    // A program gets its verdict only after the page has searched it for violations, which is slow on a busy machine.
    let page = page.with_timeout(Duration::from_secs(240));
    page.open(&format!("?code={id}")).await;
    page
}

/// Returns the texts of all elements that match `selector`, one per line.
pub async fn text(page: &Page, selector: &str) -> String {
    let script =
        "return [...document.querySelectorAll(arguments[0])].map(it => it.textContent).join('\\n')";
    page.eval_with(script, vec![selector.into()]).await
}

/// Waits until the text of the elements that match `selector` contains `expected`.
pub async fn wait_for_text(page: &Page, selector: &str, expected: &str) {
    let what = format!("{selector} shows {expected:?}");
    page.wait_until(&what, async |page| {
        text(page, selector).await.contains(expected)
    })
    .await;
}

/// Waits for an element that matches `selector`, and sends it a synthetic click.
pub async fn click(page: &Page, selector: &str) {
    let script = "const found = document.querySelector(arguments[0]);
        found?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
        return found !== null";
    page.wait_until(selector, async |page| {
        page.eval_with(script, vec![selector.into()]).await
    })
    .await;
}

/// Replaces the first occurrence of `old` in the editor, or all of the code if `old` is `None`. With `Some("")`, it
/// inserts `new` at the start.
pub async fn edit(page: &Page, old: Option<&str>, new: &str) {
    let script = "const [old, insert] = arguments, { view } = document.querySelector('.cm-content').cmTile.root;
        const code = String(view.state.doc), from = old === null ? 0 : code.indexOf(old);
        view.dispatch({ changes: { from, to: from + (old ?? code).length, insert } });
        return null";
    page.eval_with(script, vec![json!(old), new.into()]).await
}

/// Moves the position slider to this fraction of the run.
pub async fn seek(page: &Page, share: f64) {
    let script = "const slider = document.querySelector('.controls input[type=range]');
        slider.value = slider.max * arguments[0];
        slider.dispatchEvent(new Event('input', { bubbles: true }));
        return null";
    page.eval_with::<()>(script, vec![share.into()]).await;
}

/// Opens a program from the menu.
pub async fn open_from_menu(page: &Page, title: &str) {
    click(page, ".opens-scenarios").await;
    let script = "const found = [...document.querySelectorAll('.shelf strong')].find(it => it.textContent === arguments[0]);
        found?.click();
        return Boolean(found)";
    page.wait_until(title, async |page| {
        page.eval_with(script, vec![title.into()]).await
    })
    .await;
    wait_for_text(page, ".opens-scenarios", title).await;
}

/// Opens the counterexample and seeks to its end.
async fn play_counterexample(page: &Page) {
    page.click_button("Play it").await;
    wait_for_text(page, ".story", "Counterexample").await;
    seek(page, 1.0).await;
    wait_for_text(page, ".story", "The violation").await;
}

/// Turns the open Share dialog to its figure, and waits until that names the violation.
async fn wait_for_violation_in_figure(page: &Page) {
    page.click_button("Put it in a post").await;
    let figure = "return document.querySelector('paxos-figure')?.dataset.drawing ?? ''";
    page.wait_until("the figure names the violation", async |page| {
        page.eval::<String>(figure)
            .await
            .contains("Agreement is violated")
    })
    .await;
}

/// Prevents all future timers with this delay from firing.
pub async fn stop_timers(page: &Page, millis: u32) {
    let script = "const wait = setTimeout, [stopped] = arguments;
        window.setTimeout = (callback, ms) => ms === stopped ? 0 : wait(callback, ms);
        return null";
    page.eval_with::<()>(script, vec![millis.into()]).await;
}

/// Waits until the editor no longer contains `code`.
pub async fn wait_for_code_without(page: &Page, code: &str) {
    page.wait_until(code, async |page| {
        !text(page, ".cm-content").await.contains(code)
    })
    .await;
}

async fn drop_file(page: &Page, name: &str, content: &str) {
    let script = "const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([arguments[1]], arguments[0]));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
        return null";
    page.eval_with::<()>(script, vec![name.into(), content.into()])
        .await;
}

#[test]
fn a_counterexample_plays_and_a_fix_passes_the_exercise() {
    browser_test(async |page| {
        let page = open(page, "one-acceptor").await;
        play_counterexample(&page).await;
        page.wait_until("the play button has the focus", async |page| {
            page.eval("return document.activeElement.matches('.controls .primary')")
                .await
        })
        .await;
        wait_for_text(&page, ".status", "Agreement is violated").await;
        page.button("Back").await;
        assert_eq!(text(&page, ".cm-line.calls").await, "  learn(value);");
        assert!(text(&page, ".cm-line.caused").await.contains("\"Vote\""));
        assert_eq!(page.axe_violations().await, [""; 0]);

        edit(&page, Some("vote = value"), "vote ??= value").await;
        wait_for_text(&page, ".story", "no longer violates agreement").await;
        wait_for_text(&page, ".result", "what if it crashes?").await;
        page.click_button("Next exercise").await;
        wait_for_text(&page, ".brief", "Exercise 2 of").await;
        wait_for_text(&page, ".cm-content", "vote ??= value").await;
        wait_for_text(&page, ".story", "It can get stuck").await;
        page.open("?code=one-acceptor").await;
        wait_for_text(&page, ".cm-content", "vote ??= value").await;
        click(&page, ".opens-scenarios").await;
        wait_for_text(&page, ".shelf .seen", "One acceptor✓ Passed").await;
    });
}

#[test]
fn the_suggested_edit_is_compared_with_the_code_that_passed() {
    browser_test(async |page| {
        let page = open(page, "paxos").await;
        edit(&page, Some("promised = n;\n    accepted"), "accepted").await;
        play_counterexample(&page).await;
        wait_for_text(&page, ".cm-line.changed", "accepted = {").await;
        page.click_button("Compare").await;
        wait_for_text(&page, ".parted", "promised = 3").await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.click_button("Close").await;
        wait_for_text(&page, ".cm-line.changed", "accepted = {").await;
        page.click_button("Share").await;
        wait_for_violation_in_figure(&page).await;
    });
}

#[test]
fn a_program_with_timers_is_tested_and_its_counterexample_plays() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        let source = include_str!("../../../programs/samples/await-paxos.js");
        edit(&page, None, &source.replace("b.n - a.n", "a.n - b.n")).await;
        wait_for_text(&page, ".result", "Two different values").await;
        play_counterexample(&page).await;
        edit(&page, Some("a.n - b.n"), "b.n - a.n").await;
        // The search that goes on after this verdict can take minutes. A native test covers its end.
        wait_for_text(&page, ".result[data-verdict=tested]", "No random run").await;
    });
}

#[test]
fn edit_this_as_code_in_the_menu_keeps_the_cluster() {
    browser_test(async |page| {
        page.open("").await;
        page.click_button("Add acceptor").await;
        page.click_button("More").await;
        let follow_in_this_tab = "const link = document.querySelector('.items a[href*=code]');
            link.removeAttribute('target');
            link.click();
            return null";
        page.eval::<()>(follow_in_this_tab).await;
        wait_for_text(&page, ".cm-content", "receivePrepare").await;
        page.wait_until("the editor has four acceptors", async |page| {
            page.with_role("acceptor").await.len() == 4
        })
        .await;
    });
}

#[test]
fn events_lists_the_output_of_top_level_code() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        edit(&page, Some(""), "console.log('boot', me);").await;
        wait_for_text(&page, ".console", "boot").await;
        page.show_tab("Events").await;
        wait_for_text(&page, ".log samp", "A: boot A\nB: boot B").await;
    });
}

#[test]
fn an_added_acceptor_survives_a_reload() {
    browser_test(async |page| {
        let page = open(page, "paxos").await;
        let has_d = async |page: &Page| page.processes().await.contains(&"D".into());
        page.click_button("Add acceptor").await;
        page.wait_until("D is on the stage", has_d).await;
        page.reload().await;
        page.wait_until("D is on the stage", has_d).await;
    });
}

#[test]
fn a_link_carries_the_code_and_overwrites_nothing() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        let markup = "function propose() { throw '<img src=x>'; }";
        edit(&page, None, markup).await;
        wait_for_text(&page, ".result", "<img src=x>").await;
        page.click_button("Share").await;
        let link = page
            .field("Link")
            .await
            .prop("value")
            .await
            .unwrap()
            .unwrap();
        page.click_button("Close share").await;
        edit(&page, None, LEARNS_AT_ONCE).await;
        let own_query: String = page.eval("return location.search").await;

        page.visit(&link).await;
        wait_for_text(&page, ".cm-content", markup).await;
        // The code appears before the rest of the page, so wait for the result too.
        wait_for_text(&page, ".result", "<img src=x>").await;
        // The shared run is the example's own, whose script crashes a process. But “Add a crash” was not ticked for the
        // check when the link was made, so that box must not be ticked here either.
        assert!(
            !page
                .eval::<bool>("return document.querySelector('.result input').checked")
                .await
        );
        assert_eq!(
            page.eval::<u32>("return document.querySelectorAll('img').length")
                .await,
            0
        );
        edit(&page, None, "function propose() { for (;;); }").await;
        wait_for_text(&page, ".problem", "does not end").await;
        page.open("?code=first-vote").await;
        wait_for_text(&page, ".cm-content", "receiveAsk").await;
        page.open(&own_query).await;
        assert_eq!(text(&page, ".cm-content").await, LEARNS_AT_ONCE);
        page.visit(&link[..link.len() - 20]).await;
        wait_for_text(&page, "[role=alert]", "damaged or cut off").await;
    });
}

/// The lesson `duel` at its start. The link has only what differs from the lesson.
const DUEL: &str = "1BGR1ZWwAAAAAAAYBCQIKCgQDAVABQQFMAAAAADIyAAAAAKABAQIFSGVsbG8FV29ybGQCAAAAAKABAAEBAQAAAAAAAAAAAAAAAAAAAABbhA";

#[test]
fn a_link_may_be_based_on_a_built_in_scenario() {
    browser_test(async |page| {
        let page = open(page, "paxos&scenario=duel").await;
        assert!(!text(&page, "body").await.contains("Unknown scenario"));
        page.open(&format!("?code=paxos&speed=1#{DUEL}")).await;
        page.show_tab("Messages").await;
        wait_for_text(&page, "#playground", "“World” at 80 ms").await;
    });
}

#[test]
fn a_file_dropped_on_the_playground_opens_in_the_editor() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let page = page.with_timeout(Duration::from_secs(60));
        drop_file(&page, "mine.js", LEARNS_AT_ONCE).await;
        wait_for_text(&page, ".result", "Two different values").await;
        drop_file(&page, "wrong.json", "{\"version\": 1}").await;
        wait_for_text(&page, "[role=alert]", "Cannot open wrong.json").await;
        drop_file(&page, "figure.html", "<p>function propose()</p>").await;
        wait_for_text(&page, "[role=alert]", "neither a program nor a scenario").await;
        assert_eq!(text(&page, ".cm-content").await, LEARNS_AT_ONCE);
        page.open("?code=paxos").await;
        open_from_menu(&page, "mine.js").await;
    });
}

#[test]
fn a_step_that_never_ends_does_not_block_the_page() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        edit(
            &page,
            None,
            "function propose() { /(a+)+b/.test('a'.repeat(99)); }",
        )
        .await;
        page.click_button("Run").await;
        open_from_menu(&page, "Paxos").await;
        wait_for_text(&page, "svg.stage", "promised").await;
    });
}

#[test]
fn the_element_shows_a_listing_beside_its_cluster() {
    browser_test(async |page| {
        let page = page.with_timeout(Duration::from_secs(60));
        let html = format!(
            "<!doctype html><title>Post</title><script src='{}embed.js'></script>
            <paxos-playground code><script type='text/plain'>\n    {LEARNS_AT_ONCE}\n</script></paxos-playground>",
            page.base_url()
        );
        let blog = Blog::serve(html, None).await;
        page.visit(&blog.url()).await;
        let found: Vec<String> = page
            .eval_async(
                "const element = document.querySelector('paxos-playground');
                const violation = new Promise(then => element.addEventListener('paxos:violation', then));
                const { source } = await element.step();
                const refusal = await element.do({ do: 'restart', process: 'A' }).catch(error => error.name);
                const { processes } = await element.do({ do: 'propose', process: 'Q', value: 'y' });
                return [source.trimEnd(), refusal, processes[1].learned, (await violation).detail.invariant];",
            )
            .await;
        assert_eq!(found, [LEARNS_AT_ONCE, "Error", "\"y\"", "agreement"]);
        page.enter_embed(0).await;
        page.click_button("Check").await;
        wait_for_text(&page, ".result", "Two different values").await;

        for comment in ["// First.", "// Second."] {
            edit(&page, Some(""), &format!("{comment}\n")).await;
            page.visit(&blog.url()).await;
            page.enter_embed(0).await;
            wait_for_text(&page, ".cm-content", comment).await;
        }
        click(&page, ".opens-scenarios").await;
        assert_eq!(
            text(&page, "[aria-label='Your programs'] li").await,
            "Program"
        );
        page.click_button("Start over").await;
        wait_for_code_without(&page, "First").await;
    });
}

#[test]
fn editor_is_cached_on_first_use_and_then_works_offline() {
    browser_test(async |page| {
        let host = Host::serve().await;
        let page = page.on_host(&host).with_timeout(Duration::from_secs(60));
        let has = async |page: &Page, name: &str| {
            let script = format!("return Boolean(await caches.match('./{name}'))");
            page.eval_async::<bool>(&script).await
        };
        page.open("?scenario=hello").await;
        page.wait_until("the site is cached", is_controlled).await;
        assert!(
            has(&page, "embed.js").await
                && !has(&page, "code.js").await
                && !has(&page, "quickjs.wasm").await
        );
        page.open("?code=first-vote").await;
        for name in [
            "code.js",
            "code.css",
            "code-worker.js",
            "quickjs.wasm",
            "playground_code_bg.wasm",
        ] {
            page.wait_until(name, async |page| has(page, name).await)
                .await;
        }
        host.stop().await;
        page.open("?code=one-acceptor").await;
        wait_for_text(&page, ".result", "Two different values").await;
    });
}

#[test]
fn phone_links_to_the_editor_and_shows_code_and_run_separately() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open_front_page().await;
        let door = "return document.querySelector('.doors a').getBoundingClientRect().bottom <= innerHeight";
        assert!(page.eval::<bool>(door).await);
        let page = open(page, "one-acceptor").await;
        assert!(!page.has_button("Step").await);
        play_counterexample(&page).await;
        assert!(page.has_button("Step back").await && !page.has_button("Check").await);
        assert!(
            page.eval::<bool>("return document.documentElement.scrollWidth <= innerWidth")
                .await
        );
        assert_eq!(page.axe_violations().await, [""; 0]);

        page.show_tab("Diagram").await;
        let is_roomy =
            "const box = document.querySelector('paxos-diagram')?.getBoundingClientRect();
            const controls = document.querySelector('.controls').getBoundingClientRect();
            return box?.height > innerHeight / 2 && box.top >= 0 && box.bottom <= controls.top";
        page.wait_until("the diagram fills half the window", async |page| {
            page.eval(is_roomy).await
        })
        .await;
        page.click_button("Close the panel").await;
        page.click_button("Partition").await;
    });
}

#[test]
fn your_code_link_opens_the_last_program() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        edit(&page, Some(""), "/* mine */ ").await;
        wait_for_text(&page, ".opens-scenarios", "edited").await;
        page.open("?sandbox").await;
        click(&page, ".opens-scenarios").await;
        click(&page, ".entries a").await;
        wait_for_text(&page, ".cm-content", "/* mine */").await;
    });
}

#[test]
fn a_fault_is_saved_when_another_program_is_opened_at_once() {
    browser_test(async |page| {
        let page = open(page, "paxos").await;
        // Disable the timer that saves a run after a second, so that only opening another program can save it.
        stop_timers(&page, 1_000).await;
        edit(&page, Some(""), "/* mine */ ").await;
        page.select_process("A").await;
        page.click_button("Crash A").await;
        let is_down =
            async |page: &Page| page.processes().await.len() == 6 && !page.is_up("A").await;
        page.wait_until("A is down", is_down).await;
        open_from_menu(&page, "First vote wins").await;
        open_from_menu(&page, "Paxos, edited").await;
        page.wait_until("A is still down", is_down).await;
    });
}

#[test]
fn the_slider_keeps_the_focus_when_it_opens_a_branch() {
    browser_test(async |page| {
        let page = open(page, "paxos").await;
        page.select_process("A").await;
        page.click_button("Crash A").await;
        page.click_button("Undo").await;
        page.tab_to("Position").await;
        seek(&page, 1.0).await;
        wait_for_text(&page, ".branch-switch .items", "Branch 1").await;
        assert_eq!(page.focused_name().await, "Position");
    });
}

#[test]
fn a_presentation_names_the_violation() {
    browser_test(async |page| {
        let page = open(page, "one-acceptor").await;
        play_counterexample(&page).await;
        page.click_in_menu("More", "Present").await;
        wait_for_text(&page, ".presents .story", "Counterexample").await;
        page.wait_until("the violation is named", async |page| {
            page.press_key("n").await;
            text(page, ".presents .violated")
                .await
                .contains("Agreement is violated")
        })
        .await;
    });
}

#[test]
fn code_that_another_tab_overwrites_during_typing_is_saved_as_a_copy() {
    browser_test(async |page| {
        let page = open(page, "first-vote").await;
        // Disable the timer that detects a pause in typing, so that the page stays in the middle of an edit.
        stop_timers(&page, 400).await;
        edit(&page, Some(""), "/* mine */ ").await;
        wait_for_text(&page, ".opens-scenarios", "edited").await;
        let script = "const id = new URLSearchParams(location.search).get('code');
            localStorage.setItem(`paxos-code:${id}`, JSON.stringify({ kind: 'own', source: '// theirs' }));
            dispatchEvent(new StorageEvent('storage'));
            return null";
        page.eval::<()>(script).await;
        page.wait_for_alert("Another tab has changed this program")
            .await;
        assert!(text(&page, ".cm-content").await.contains("mine"));
    });
}

#[test]
fn share_offers_the_counterexample_and_escape_closes_the_settings() {
    browser_test(async |page| {
        let page = open(page, "paxos").await;
        edit(&page, Some("promised = n;\n    accepted"), "accepted").await;
        page.button("Play it").await;
        page.click_button("Share").await;
        page.click_button("Share the counterexample").await;
        wait_for_text(&page, ".story", "Counterexample").await;
        assert_eq!(page.focused_name().await, "Close share");
        wait_for_violation_in_figure(&page).await;
        page.click_button("Close share").await;

        page.click_button("Settings").await;
        page.button("Turn off manual delivery").await;
        page.press_key(key::ESCAPE).await;
        page.wait_until("the settings are closed", async |page| {
            text(page, ".settings").await.is_empty()
        })
        .await;
    });
}

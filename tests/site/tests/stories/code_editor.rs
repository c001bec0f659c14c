//! The code editor. Its simulator, checker and exercises are tested natively, in crates/program.

use std::time::Duration;

use serde_json::json;
use site_tests::{Blog, Host, Page, key, story};

use crate::offline::controlled;

const LEARNS_AT_ONCE: &str = "function propose(value) { learn(value); }";

pub async fn open(page: Page, id: &str) -> Page {
    // A pass needs all searches, which take long on a busy machine.
    let page = page.with_patience(Duration::from_secs(240));
    page.open(&format!("?code={id}")).await;
    page
}

pub async fn text(page: &Page, selector: &str) -> String {
    let script =
        "return [...document.querySelectorAll(arguments[0])].map(it => it.textContent).join('\\n')";
    page.ask_with(script, vec![selector.into()]).await
}

pub async fn shows(page: &Page, selector: &str, expected: &str) {
    let what = format!("{selector} shows {expected:?}");
    page.wait_until(&what, async |page| {
        text(page, selector).await.contains(expected)
    })
    .await;
}

async fn click(page: &Page, selector: &str) {
    let script = "const found = document.querySelector(arguments[0]);
        found?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
        return found !== null";
    page.wait_until(selector, async |page| {
        page.ask_with(script, vec![selector.into()]).await
    })
    .await;
}

/// Replaces a text in the editor, or all of the code, and returns the verdict directly afterward.
pub async fn edit(page: &Page, old: Option<&str>, new: &str) -> String {
    let script = "const [old, insert] = arguments, { view } = document.querySelector('.cm-content').cmTile.root;
        const code = String(view.state.doc), from = old === null ? 0 : code.indexOf(old);
        view.dispatch({ changes: { from, to: from + (old ?? code).length, insert } });
        return document.querySelector('.result').dataset.verdict";
    page.ask_with(script, vec![json!(old), new.into()]).await
}

pub async fn seek(page: &Page, step: u32) {
    let script = "const slider = document.querySelector('.transport input');
        slider.value = arguments[0];
        slider.dispatchEvent(new Event('input'));
        return null";
    page.ask_with::<()>(script, vec![step.into()]).await;
}

async fn drop_file(page: &Page, name: &str, content: &str) {
    let script = "const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([arguments[1]], arguments[0]));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
        return null";
    page.ask_with::<()>(script, vec![name.into(), content.into()])
        .await;
}

#[test]
fn a_counterexample_plays_and_a_fix_passes_the_exercise() {
    story(async |page| {
        let page = open(page, "one-acceptor").await;
        page.press("Play it").await;
        shows(&page, ".transport select", "counterexample").await;
        let script = "return document.activeElement.matches('.transport .toggle')";
        assert!(page.ask::<bool>(script).await);
        seek(&page, 99).await;
        shows(&page, ".narrative", "and now L learns").await;
        assert_eq!(text(&page, ".cm-line.calls").await, "  learn(value);");
        assert!(text(&page, ".cm-line.caused").await.contains("\"Vote\""));
        assert_eq!(page.accessibility_complaints().await, [""; 0]);

        edit(&page, Some("learn(value)"), "learn(disk.first ??= value)").await;
        shows(&page, ".result", "and now M learns").await;
        shows(&page, ".result", "added a second learner, M").await;
        edit(&page, Some("disk.first ??= value"), "value").await;
        shows(&page, ".result", "and now L learns").await;

        assert_eq!(
            edit(&page, Some("vote = value"), "vote ??= value").await,
            "none"
        );
        shows(&page, ".narrative", "no longer violates agreement").await;
        shows(
            &page,
            ".result",
            "Next: what if A crashes? Then it can get stuck",
        )
        .await;
        shows(
            &page,
            ".result",
            "more than 3 proposals, more acceptors, or a restart",
        )
        .await;
        page.press("Next exercise").await;
        shows(&page, ".brief", "Exercise 2 of").await;
        page.open("?code=one-acceptor").await;
        shows(&page, ".cm-content", "vote ??= value").await;
        shows(&page, ".bar select", "One acceptor ✓").await;
    });
}

#[test]
fn a_program_with_timers_is_tested_and_its_counterexample_plays() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        let source = include_str!("../../../programs/samples/await-paxos.js");
        edit(&page, None, &source.replace("b.n - a.n", "a.n - b.n")).await;
        shows(&page, "[data-process=A]", "A").await;
        shows(&page, ".result", "Two different values").await;
        page.press("Play it").await;
        shows(&page, ".transport select", "counterexample").await;
        seek(&page, 99).await;
        shows(&page, ".narrative", "and now").await;
        edit(&page, Some("a.n - b.n"), "b.n - a.n").await;
        shows(
            &page,
            ".result[data-verdict=tested]",
            "No random run breaks it",
        )
        .await;
    });
}

#[test]
fn nothing_is_green_while_the_stage_violates_a_property() {
    story(async |page| {
        let page = open(page, "promises").await;
        page.press("Solution").await;
        page.press("Use this code").await;
        shows(
            &page,
            ".result[data-verdict=passed]",
            "Then two different values",
        )
        .await;
        page.press("Play it").await;
        shows(
            &page,
            ".result[data-verdict=contradicted]",
            "stage violates agreement",
        )
        .await;
        assert_eq!(text(&page, ".stages .ok").await, "");
        assert!(page.has_button("Next exercise").await);
    });
}

#[test]
fn a_violation_names_the_restart_before_it() {
    story(async |page| {
        let page = open(page, "disk").await;
        shows(&page, ".result", "restarts and keeps only what is on disk").await;
        page.press("Play it").await;
        shows(&page, ".transport select", "counterexample").await;
        seek(&page, 99).await;
        shows(&page, ".narrative", "restarts in step").await;
        click(&page, ".narrative p:has(> code) > .link").await;
        shows(&page, ".narrative", "restarts and runs the file again").await;
    });
}

#[test]
fn an_error_leaves_the_last_run_and_undo_brings_the_code_back() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        click(&page, "[aria-label='Step']").await;
        page.field("Code").await.click().await.unwrap();
        page.strike(")").await;
        page.strike(key::ENTER).await;
        edit(&page, Some("let vote = null"), "let vote = = null").await;
        shows(&page, ".banner", "last run that worked").await;
        assert!(!text(&page, ".problem").await.is_empty());
        assert_eq!(text(&page, "[data-process=C] .head").await, "C down");
        page.strike(key::TAB).await;
        assert_ne!(page.focused_name().await, "Code");
        page.choose("Program", 0).await;
        shows(&page, ".cm-content", "Prepare").await;
        page.ask::<()>("history.back(); return null").await;
        shows(&page, ".cm-content", "= = null").await;
        page.reload().await;
        shows(&page, ".cm-content", "= = null").await;
        while text(&page, ".cm-content").await.contains("= = null") {
            page.press_in("More", "Undo code edit").await;
        }
        assert!(text(&page, ".cm-content").await.contains("let vote = null"));
    });
}

#[test]
fn the_sandbox_drops_crashes_partitions_and_branches() {
    story(async |page| {
        let page = open(page, "paxos-on-disk").await;
        seek(&page, 1).await;
        click(&page, "[aria-label='Prepare 2 from P to A']").await;
        shows(&page, ".cm-line.caused", "\"Prepare\"").await;
        page.press("Drop").await;
        shows(&page, ".narrative", "Prepare(2) from P to A is lost.").await;
        click(&page, "[data-process=B]").await;
        page.press("Partition").await;
        shows(
            &page,
            ".events",
            "from P to B is lost, because the link is cut",
        )
        .await;
        click(&page, "[data-process=P]").await;
        page.press("Crash").await;
        shows(&page, "[data-process=P] .wiped", "ballot lost").await;
        assert_eq!(text(&page, "[data-process=P] .disk .row").await, "round 1");
        assert_eq!(
            page.options("Branch").await,
            ["1: first run", "2: drop in step 2"]
        );
        page.press("Add acceptor").await;
        shows(&page, "[data-process=D]", "promised").await;
        shows(&page, ".events", "splits into {P, Q, A, C, L, D} and {B}").await;
        page.reload().await;
        shows(&page, "[data-process=D]", "promised").await;
    });
}

#[test]
fn a_link_carries_the_code_and_overwrites_nothing() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        let markup = "function propose() { throw '<img src=x>'; }";
        edit(&page, None, markup).await;
        shows(&page, ".result", "<img src=x>").await;
        page.press("Share").await;
        let link = page
            .field("Link")
            .await
            .prop("value")
            .await
            .unwrap()
            .unwrap();
        page.press("Close").await;
        edit(&page, None, LEARNS_AT_ONCE).await;
        let own: String = page.ask("return location.search").await;

        page.visit(&link).await;
        shows(&page, ".cm-content", markup).await;
        // The run has a crash, but its author's check had none.
        assert!(
            !page
                .ask::<bool>("return document.querySelector('.result input').checked")
                .await
        );
        assert_eq!(
            page.ask::<u32>("return document.querySelectorAll('img').length")
                .await,
            0
        );
        edit(&page, None, "function propose() { for (;;); }").await;
        shows(&page, ".problem", "does not end").await;
        page.open("?code=first-vote").await;
        shows(&page, ".cm-content", "receiveAsk").await;
        page.open(&own).await;
        assert_eq!(text(&page, ".cm-content").await, LEARNS_AT_ONCE);
        page.visit(&link[..link.len() - 20]).await;
        shows(&page, ".alert", "damaged or cut off").await;
    });
}

#[test]
fn a_file_dropped_on_the_playground_opens_in_the_editor() {
    story(async |page| {
        page.open("?scenario=hello").await;
        let page = page.with_patience(Duration::from_secs(60));
        drop_file(&page, "mine.js", LEARNS_AT_ONCE).await;
        shows(&page, ".result", "Two different values").await;
        drop_file(&page, "wrong.json", "{\"version\": 1}").await;
        shows(&page, ".alert", "Cannot open wrong.json").await;
        drop_file(&page, "figure.html", "<p>function propose()</p>").await;
        shows(&page, ".alert", "neither a program nor a scenario").await;
        assert_eq!(text(&page, ".cm-content").await, LEARNS_AT_ONCE);
        page.open("?code=paxos").await;
        shows(&page, "header select", "mine.js").await;
    });
}

#[test]
fn a_cluster_without_a_learner_is_named_as_the_cause() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        click(&page, "[data-process=L]").await;
        page.press("Remove").await;
        shows(&page, ".result", "The cluster has no learners").await;
    });
}

#[test]
fn redo_works_after_undoing_everything_and_reloading() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        edit(&page, Some("let vote"), "/* mine */ let vote").await;
        page.press_in("More", "Undo code edit").await;
        page.reload().await;
        assert!(!text(&page, ".cm-content").await.contains("mine"));
        let redo = "document.querySelector('.cm-content').dispatchEvent(new KeyboardEvent('keydown', { key: 'y', ctrlKey: true }));
            return null";
        page.ask::<()>(redo).await;
        shows(&page, ".cm-content", "/* mine */").await;
    });
}

#[test]
fn one_undo_takes_back_a_solution_that_was_used_twice() {
    story(async |page| {
        let page = open(page, "one-acceptor").await;
        edit(&page, Some(""), "/* mine */ ").await;
        for _ in 0..2 {
            page.press("Solution").await;
            page.press("Use this code").await;
        }
        assert!(!text(&page, ".cm-content").await.contains("mine"));
        page.press_in("More", "Undo code edit").await;
        shows(&page, ".cm-content", "/* mine */").await;
    });
}

#[test]
fn an_exercise_says_that_its_check_ignores_a_removed_process() {
    story(async |page| {
        let page = open(page, "one-acceptor").await;
        click(&page, "[data-process=Q]").await;
        page.press("Remove").await;
        shows(&page, ".studio", "checked with its original processes").await;
    });
}

#[test]
fn one_cut_link_is_not_a_partition() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        click(&page, "[data-link='0 2']").await;
        page.press("Cut").await;
        shows(&page, ".narrative", "between P and A is cut").await;
        click(&page, "[data-process=B]").await;
        shows(&page, ".inspection", "Heal all").await;
        page.press("Partition instead").await;
        shows(&page, ".events", "{P, Q, A, C, L} and {B}. This heals P–A.").await;
    });
}

#[test]
fn a_link_can_be_cut_by_keyboard() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        page.ask::<()>("document.querySelector('[data-process=P]').focus(); return null")
            .await;
        page.strike(key::ENTER).await;
        for name in ["Link to B", "Cut"] {
            page.tab_to(name).await;
            page.strike(key::ENTER).await;
        }
        shows(&page, ".narrative", "between P and B is cut").await;
    });
}

#[test]
fn a_resize_keeps_a_typed_value() {
    story(async |page| {
        let page = open(page, "first-vote").await;
        click(&page, "[data-process=Q]").await;
        page.type_into("Value", "pear").await;
        let script = "const done = arguments[0], link = () => document.querySelector('.links > *'), before = link();
            document.querySelector('.cluster').style.marginBottom = '40px';
            const poll = () => link() === before ? requestAnimationFrame(poll) : done(document.querySelector('.inspection input').value);
            poll()";
        assert_eq!(page.ask_later::<String>(script).await, "pear");
    });
}

#[test]
fn the_element_shows_a_listing_beside_its_cluster() {
    story(async |page| {
        let page = page.with_patience(Duration::from_secs(60));
        let html = format!(
            "<!doctype html><title>Post</title><script src='{}embed.js'></script>
            <paxos-playground code><script type='text/plain'>\n    {LEARNS_AT_ONCE}\n</script></paxos-playground>",
            page.site()
        );
        let blog = Blog::serve(html, None).await;
        page.visit(&blog.address()).await;
        let found: Vec<String> = page
            .promised(
                "const element = document.querySelector('paxos-playground');
                const violation = new Promise(then => element.addEventListener('paxos:violation', then));
                const { source } = await element.step();
                const refusal = await element.do({ do: 'restart', process: 'A' }).catch(error => error.name);
                const { processes } = await element.do({ do: 'propose', process: 'Q', value: 'y' });
                return [source.trimEnd(), refusal, processes[1].learned, (await violation).detail.invariant];",
            )
            .await;
        assert_eq!(found, [LEARNS_AT_ONCE, "Error", "\"y\"", "agreement"]);
        page.enter(0).await;
        page.press("Check").await;
        shows(&page, ".result", "Two different values").await;
    });
}

#[test]
fn it_is_cached_only_once_opened_and_then_works_offline() {
    story(async |page| {
        let host = Host::serve().await;
        let page = page.at(&host).with_patience(Duration::from_secs(60));
        let has = async |page: &Page, name: &str| {
            let script = format!("return Boolean(await caches.match('./{name}'))");
            page.promised::<bool>(&script).await
        };
        page.open("?scenario=hello").await;
        page.wait_until("the site is cached", controlled).await;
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
            "paxos_program_bg.wasm",
        ] {
            page.wait_until(name, async |page| has(page, name).await)
                .await;
        }
        host.stop().await;
        page.open("?code=one-acceptor").await;
        shows(&page, ".result", "Two different values").await;
    });
}

#[test]
fn a_phone_has_two_tabs_and_shows_the_handler_under_the_stage() {
    story(async |page| {
        page.use_screen(390, 844).await;
        let page = open(page, "one-acceptor").await;
        assert!(!page.has_button("Step").await);
        page.press("Play it").await;
        shows(&page, ".transport select", "counterexample").await;
        seek(&page, 1).await;
        shows(&page, ".excerpt", "function propose").await;
        assert!(page.has_button("Step").await && !page.has_button("Check").await);
        assert!(
            page.ask::<bool>("return document.documentElement.scrollWidth <= innerWidth")
                .await
        );
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
    });
}

#[test]
fn on_a_phone_the_event_list_replaces_a_selection() {
    story(async |page| {
        page.use_screen(390, 844).await;
        let page = open(page, "first-vote").await;
        page.press("Stage").await;
        let is_listed = "return document.querySelector('.events').offsetHeight > 0";
        // The second time, the list is already open behind the selection.
        for _ in 0..2 {
            click(&page, "[data-process=P]").await;
            shows(&page, ".inspection:not([hidden])", "P, proposer").await;
            page.press("Events").await;
            assert!(page.ask::<bool>(is_listed).await);
        }
        page.press("Events").await;
        assert!(!page.ask::<bool>(is_listed).await);
    });
}

#[test]
fn a_note_survives_a_second_play_a_removed_process_and_an_edit() {
    story(async |page| {
        let page = open(page, "one-acceptor").await;
        page.press("Play it").await;
        page.press("Pause").await;
        seek(&page, 2).await;
        page.press_in("More", "Add note").await;
        let field = page.field("Note on step 2").await;
        field.send_keys("Look here").await.unwrap();
        page.press("Save").await;
        page.press("Play it").await;
        page.press("Pause").await;
        seek(&page, 2).await;
        shows(&page, ".told", "Look here").await;
        assert_eq!(page.options("Branch").await.len(), 2);

        click(&page, "[data-process=Q]").await;
        page.press("Remove").await;
        shows(&page, ".transport select", "3: without Q").await;
        page.choose("Branch", 1).await;
        shows(&page, "[data-process=Q]", "Q").await;
        seek(&page, 2).await;
        shows(&page, ".told", "Look here").await;

        edit(&page, Some("\"Ask\", value"), "\"Ask\", value, 1").await;
        shows(&page, ".narrative details", "Look here").await;
        page.press("Share").await;
        shows(&page, ".omitted", "Step 2: Look here").await;
        page.press("Keep the note on step 2").await;
        shows(&page, ".told", "Look here").await;
        page.press("Close").await;
        let counts = "let calls = 0; function propose(value) { calls++;";
        edit(&page, Some("function propose(value) {"), counts).await;
        shows(&page, ".narrative details", "Look here").await;
    });
}

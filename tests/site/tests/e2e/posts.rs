//! Tests `markdown.js` and the content of `<paxos-playground>` on small samples of the markup that site generators
//! write. `script/test-generators` tests the real generators.

use serde_json::{Value, json};
use site_tests::{Blog, Page, browser_test};

const LINES: [&str; 4] = [
    "acceptors A B C",
    "P proposes x in round 3",
    "P prepare in ballot 3 -> A B",
    "P accept -> A B",
];

/// Keeps the players after it from loading, which takes most of a test's time.
const FAR_BELOW: &str = "<div style='height: 5000px'></div>";

/// Returns the script, with each line in `template` in place of `LINE`, and its number in place of `NUMBER`.
fn lines(template: &str) -> String {
    let line = |(number, line): (usize, &str)| {
        let numbered = template.replace("NUMBER", &number.to_string());
        numbered.replace("LINE", line)
    };
    (1..).zip(LINES).map(line).collect()
}

fn fence(text: &str) -> String {
    format!("<pre><code class=language-paxos>{text}</code></pre>")
}

/// Opens a post with the tag and `body`, and waits until it has `count` players, which its scripts get from `all()`.
async fn open_post(page: &Page, body: &str, count: usize) -> Blog {
    let html = format!(
        "<!doctype html><meta charset=utf-8><title>Post</title><script defer src='{}markdown.js'></script>
        <script>const shown = one => one.getClientRects().length > 0;
        Object.assign(window, {{ shown, all: () => [...document.querySelectorAll('paxos-playground')] }})</script>{body}",
        page.base_url()
    );
    let blog = Blog::serve(html, None).await;
    page.visit(&blog.url()).await;
    until(
        page,
        &format!("all().filter(one => one.shadowRoot).length === {count}"),
    )
    .await;
    blog
}

/// Waits until a JavaScript expression is true.
async fn until(page: &Page, condition: &str) {
    let script = format!("return Boolean({condition})");
    page.wait_until(condition, async |page| page.eval(&script).await)
        .await;
}

/// Returns for each player its error, or `hello` if it plays the default scenario, or else the chosen value.
async fn outcomes(page: &Page) -> Vec<Value> {
    page.eval_async(
        "return Promise.all(all().map(one => one.seek(1000).then(
            ({ scenario, chosen }) => scenario.id === 'hello' ? 'hello' : chosen?.value ?? null, error => error.message)))",
    )
    .await
}

#[test]
fn fences_are_read_as_they_are_displayed() {
    browser_test(async |page| {
        let plain = lines("LINE\n");
        let gutter = "<td><pre>1\n2\n3\n4</pre>";
        let samples = [
            fence(&plain),
            fence(&format!("paxos\n{plain}")),
            fence(&lines("<span>LINE<br></span>")),
            fence(&lines(
                "<div><div class=gutter>NUMBER</div><div>LINE</div></div>",
            )),
            fence(&lines("<span class=counted>LINE</span>\n")),
            fence(&lines(
                "<span style='user-select: none; -webkit-user-select: none'>NUMBER</span>LINE\n",
            )),
            fence(&lines(
                "<span style='display: flex'><span class=ln>NUMBER</span><span>LINE</span><span>\n</span></span>",
            )),
            fence(&format!(
                "<table>{}</table>",
                lines("<tr><td>NUMBER<td>LINE")
            )),
            fence(&format!(
                "<table><tr>{gutter}<td><pre>{plain}</pre></table>"
            )),
            fence(&plain.replace('3', "<span class=hljs-number>3</span>")),
            format!(
                "<pre data-language=paxos><b>Paxos</b><button>Copy it</button><code>{plain}</code></pre>"
            ),
            format!("<pre class=paxos>{plain}<button>Copy it</button></pre>"),
            format!(
                "<div class=highlight-paxos><table><tr>{gutter}<td><pre>{plain}</pre></table></div>"
            ),
            format!(
                "<div hidden><pre><code class=paxos>{}</code></pre></div>",
                lines("<span class=counted>LINE</span>")
            ),
        ];
        let body = format!(
            "<style>.counted {{ display: block; counter-increment: line }} .counted::before {{ content: counter(line) }}</style>
            {FAR_BELOW}{}<pre><code class=language-text>{plain}</code></pre><paxos-figure>{}</paxos-figure>",
            samples.concat(),
            fence(&plain)
        );
        let _blog = open_post(&page, &body, samples.len()).await;
        let scripts: Vec<String> = page.eval("return all().map(one => one.textContent)").await;
        assert_eq!(scripts.len(), samples.len());
        for (script, sample) in scripts.iter().zip(&samples) {
            assert_eq!(script, &plain, "{sample}");
        }
    });
}

#[test]
fn block_is_shown_until_there_is_a_picture_and_with_an_error() {
    browser_test(async |page| {
        let body = format!(
            "<style>div > * {{ all: revert }}</style>
            {FAR_BELOW}<div class=language-paxos><p>Figure 1</p><button>Copy</button><pre>{}</pre></div>{}",
            lines("LINE\n"),
            fence("acceptors A\ncrsh A")
        );
        let _blog = open_post(&page, &body, 2).await;
        let seen = "return [[...document.querySelectorAll('p, button, pre')].map(shown), all().map(one => one.offsetHeight > 0)]";
        let before = json!([[true, true, true, true], [false, false]]);
        assert_eq!(page.eval::<Value>(seen).await, before);
        let error =
            "Line 2: “crsh” is not a keyword. Did you mean “crash”? This line would work: crash A";
        assert_eq!(outcomes(&page).await, ["x", error]);
        let after = json!([[true, false, false, true], [true, true]]);
        assert_eq!(page.eval::<Value>(seen).await, after);
        until(&page, "all()[0].offsetHeight > 300").await;
    });
}

#[test]
fn players_follow_the_page_and_move_no_block() {
    browser_test(async |page| {
        let _blog = open_post(&page, "<main></main>", 0).await;
        let insert = "document.querySelector('main').innerHTML = arguments[0]; return null";
        page.eval_with::<()>(insert, vec![fence("hello\n").into()])
            .await;
        until(&page, "all().length === 1").await;
        assert_eq!(outcomes(&page).await, ["hello"]);

        let scenario = json!({"version": 1, "processes": [{"id": "P", "roles": ["proposer", "acceptor"]}],
            "script": [{"at": 0, "do": "propose", "process": "P", "value": "<b>"}]});
        let edit = "document.querySelector('main > pre > code').firstChild.data = arguments[0]; return null";
        page.eval_with::<()>(edit, vec![scenario.to_string().into()])
            .await;
        until(&page, "all()[0].textContent.includes('version')").await;
        assert_eq!(outcomes(&page).await, ["<b>"]);

        let restore = "const main = document.querySelector('main');
            main.innerHTML = main.innerHTML; all()[0].id = 'copy'; return null";
        page.eval::<()>(restore).await;
        until(&page, "all().length === 1 && !all()[0].id").await;
        page.eval::<()>("document.querySelector('main > pre').remove(); return null")
            .await;
        until(&page, "all().length === 0").await;
    });
}

#[test]
fn other_content_of_the_element_is_a_fallback() {
    browser_test(async |page| {
        let body = "<paxos-playground><p>Servers agree on one value. Turn on JavaScript to watch.</p></paxos-playground>
            <paxos-playground><pre>A -- B</pre></paxos-playground>
            <paxos-playground>Acceptors answer in the order prepare -> promise</paxos-playground>";
        let _blog = open_post(&page, body, 3).await;
        assert_eq!(outcomes(&page).await, ["hello"; 3]);
        let after_a_wrong_call = "const one = all()[1]; await one.load('nope').catch(() => {});
            return [one.offsetHeight > 300, shown(one.firstChild)]";
        let seen: (bool, bool) = page.eval_async(after_a_wrong_call).await;
        assert_eq!(seen, (true, false));
    });
}

#[test]
fn script_that_markdown_has_changed_plays_as_written_or_is_refused() {
    browser_test(async |page| {
        let (start, last) = (LINES[..3].join("\n"), LINES[3]);
        let samples = [
            format!("<paxos-playground>{start}\n<h1>{last}</h1></paxos-playground>"),
            format!(
                "<p><paxos-playground>\n{}\n</paxos-playground></p>",
                fence(&lines("LINE\n"))
            ),
            format!("<paxos-playground>{}</paxos-playground>", lines("LINE ")),
            format!(
                "<paxos-playground>title: T {}</paxos-playground>",
                lines("LINE ")
            ),
            format!("<p><paxos-playground>{start}</p><p>{last}</paxos-playground></p>"),
            format!(
                "<div><paxos-playground>{start}\n<p>{last}\n</paxos-playground></p><p>More</p></div>"
            ),
        ];
        let _blog = open_post(&page, &samples.concat(), samples.len()).await;
        let advice = "Put the script in a code fence with the language paxos, or in a <pre> inside the element.";
        let joined = format!("This script has lost its line breaks. {advice}");
        let cut = format!("Markdown has ended this script at a blank line or comment. {advice}");
        let open = format!(
            "Markdown has left this element open, because its script has a blank line. {advice}"
        );
        assert_eq!(
            json!(outcomes(&page).await),
            json!([null, "x", joined, joined, cut, open])
        );
        let alert = "const alert = all()[2].shadowRoot.querySelector('[role=alert]'); return shown(alert) && alert.textContent";
        assert_eq!(page.eval::<String>(alert).await, joined);
    });
}

#[test]
fn element_recovers_from_a_wrong_script() {
    browser_test(async |page| {
        let body = "<paxos-playground><pre>acceptors A\ncrsh A</pre></paxos-playground>";
        let _blog = open_post(&page, body, 1).await;
        let script = "const [one] = all(), look = () => [one.shadowRoot.querySelector('iframe').offsetHeight > 300, shown(one.firstChild)];
            await one.state().catch(() => {});
            const refused = look();
            await one.load('duel');
            return [refused, look()]";
        let seen: Value = page.eval_async(script).await;
        assert_eq!(seen, json!([[false, true], [true, false]]));
        let edit = "all()[0].firstChild.textContent = arguments[0]; return null";
        page.eval_with::<()>(edit, vec![lines("LINE\n").into()])
            .await;
        assert_eq!(outcomes(&page).await, ["x"]);
    });
}

#[test]
fn player_fits_a_centered_column_and_follows_any_theme_switch() {
    browser_test(async |page| {
        let body = "<style>main { display: flex; flex-direction: column; align-items: center; width: 500px }
            :checked ~ main { background: #111; color: #aaa }</style>
            <input type=checkbox><main><paxos-playground style='max-height: 400px'></paxos-playground></main>";
        let _blog = open_post(&page, body, 1).await;
        assert_eq!(outcomes(&page).await, ["hello"]);
        let frame = "all()[0].shadowRoot.querySelector('iframe')";
        let fits = format!(
            "all()[0].offsetWidth === 500 && Math.round({frame}.getBoundingClientRect().height) === 400"
        );
        until(&page, &fits).await;
        for theme in ["dark", "light"] {
            page.eval::<()>("document.querySelector('input').click(); return null")
                .await;
            until(&page, &format!("{frame}.style.colorScheme === '{theme}'")).await;
        }
    });
}

#[test]
fn element_plays_a_scenario_inside_a_shadow_root() {
    browser_test(async |page| {
        let body = format!("<div id=host></div>{FAR_BELOW}<paxos-playground></paxos-playground>");
        let _blog = open_post(&page, &body, 1).await;
        let script = "const one = document.createElement('paxos-playground');
            one.setAttribute('base', '/own/');
            one.append(Object.assign(document.createElement('script'), { type: 'application/json', textContent: JSON.stringify({
                version: 1, processes: [{ id: 'P', roles: ['proposer', 'acceptor'] }],
                script: [{ at: 0, do: 'propose', process: 'P', value: 'mine' }] }) }));
            host.attachShadow({ mode: 'open' }).append(one);
            return (await one.seek(1000)).chosen.value";
        assert_eq!(page.eval_async::<String>(script).await, "mine");
    });
}

//! Tests the fallbacks for older browsers, in a current browser. `script/test-clients` uses a real old Firefox.

use site_tests::{Host, Page, story};

/// A script that compares the elements that `legacy.js` has marked with those that the browser's own `:has()` matches.
/// It returns the number of selectors that match something, and the selectors for which the two differ.
const COMPARE: &str = r#"
    await import(new URL('legacy.js', document.baseURI));
    const styles = await Promise.all([...document.styleSheets].map(async ({ href }) => (await fetch(href)).text()));
    const pairs = styles.join('').matchAll(/(:has\((?:[^()]|\([^()]*\))*\)),:where\((\[data-has~=\w+\])\)/g);
    const matching = new Set(), differing = new Set();
    for (const [, native, marked] of pairs) {
        if (document.querySelector(native)) matching.add(native);
        if (document.querySelector(`${native}:not(${marked}), ${marked}:not(${native})`)) differing.add(native);
    }
    return [matching.size, [...differing]]"#;

async fn marks_agree(page: &Page) {
    let (matching, differing): (usize, Vec<String>) = page.promised(COMPARE).await;
    assert_eq!(differing, [""; 0]);
    assert!(matching >= 3, "only {matching} selectors match anything");
}

#[test]
fn the_fallback_for_has_marks_what_has_matches() {
    story(async |page| {
        page.open("?scenario=hello").await;
        marks_agree(&page).await;
        page.select_process("A").await;
        marks_agree(&page).await;
        page.press("Share").await;
        marks_agree(&page).await;
        page.open("?scenario=late-proposer&compare=promise-hides-vote")
            .await;
        marks_agree(&page).await;
    });
}

#[test]
fn an_unsupported_browser_gets_a_message_and_no_program() {
    story(async |page| {
        let host = Host::serve().await;
        host.write("old.js", "delete window.TextDecoderStream;");
        host.change("index.html", |html| {
            html.replacen("<head>", "<head><script src=old.js></script>", 1)
        });
        let page = page.at(&host);
        for path in ["", "?scenario=duel", "?embed"] {
            page.read(path).await;
            let text: String = page.ask("return document.body.innerText").await;
            assert!(text.contains("at least Safari 16"), "{text}");
            assert!(!text.contains("loading"), "{text}");
            assert!(!text.contains("Show me"), "{text}");
        }
        let loads = "return performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.wasm'))";
        let window = std::time::Duration::from_secs(1);
        page.stays("what is loaded", window, async |page| {
            assert!(!page.ask::<bool>(loads).await);
        })
        .await;
    });
}

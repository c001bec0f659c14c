//! Tests the fallbacks for older browsers, in a current browser. `script/test-clients` uses a real old Firefox.

use site_tests::{Host, Page, browser_test};

/// `legacy.js` emulates the CSS selector `:has()` by marking elements. This script compares the marked elements with
/// those that the browser's own `:has()` matches. It returns the number of selectors that match something, and the
/// selectors for which the two sets of elements differ.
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

async fn assert_marks_match(page: &Page) {
    let (matching, differing): (usize, Vec<String>) = page.eval_async(COMPARE).await;
    assert_eq!(differing, [""; 0]);
    assert!(matching >= 3, "only {matching} selectors match anything");
}

#[test]
fn has_selector_fallback_marks_the_same_elements_as_the_browser() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        assert_marks_match(&page).await;
        page.select_process("A").await;
        assert_marks_match(&page).await;
        page.click_button("Share").await;
        assert_marks_match(&page).await;
        page.open("?scenario=late-proposer&compare=promise-hides-vote")
            .await;
        assert_marks_match(&page).await;
    });
}

#[test]
fn an_unsupported_browser_gets_a_message_and_no_wasm() {
    browser_test(async |page| {
        let host = Host::serve().await;
        host.write("old.js", "delete window.TextDecoderStream;");
        host.edit("index.html", |html| {
            html.replacen("<head>", "<head><script src=old.js></script>", 1)
        });
        let page = page.on_host(&host);
        for path in ["", "?scenario=duel", "?embed"] {
            page.open_static(path).await;
            let text: String = page.eval("return document.body.innerText").await;
            assert!(text.contains("at least Safari 16"), "{text}");
            assert!(!text.contains("loading"), "{text}");
            assert!(!text.contains("Show me"), "{text}");
        }
        let loads = "return performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.wasm'))";
        let window = std::time::Duration::from_secs(1);
        page.assert_stable("what is loaded", window, async |page| {
            assert!(!page.eval::<bool>(loads).await);
        })
        .await;
    });
}

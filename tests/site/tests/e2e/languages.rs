//! Tests how the page chooses and loads its language.

use site_tests::{Host, Page, browser_test};

use crate::lazy_loading::fetched;

/// Returns the page's language, and whether the element with this selector has Chinese text.
async fn language_of(page: &Page, selector: &str) -> (String, bool) {
    page.eval(&format!(
        r"return [document.documentElement.lang, /\p{{Script=Han}}/u.test(document.querySelector('{selector}').textContent)]"
    ))
    .await
}

#[test]
fn switching_keeps_the_moment_and_is_remembered() {
    browser_test(async |page| {
        page.open("?scenario=late-proposer").await;
        assert!(
            !fetched(&page)
                .await
                .iter()
                .any(|file| file.contains("playground.txt"))
        );
        page.go_to_step(2).await;
        page.wait_until("the second step is shown", async |page| {
            page.eval(
                "return document.documentElement.matches('[data-beat=\"1\"][data-playing=false]')",
            )
            .await
        })
        .await;
        let time = page.time().await;
        page.eval::<()>(
            "const select = document.querySelector('.menu [name=language]');
             select.value = 'zh';
             setTimeout(() => select.dispatchEvent(new Event('change', { bubbles: true })));",
        )
        .await;
        page.wait_until("the page is in Chinese", async |page| {
            // While the page reloads, its document may have no root element.
            page.eval("return !!document.querySelector(':root[lang=zh][data-ready=true]')")
                .await
        })
        .await;
        assert!(time > 0.0 && page.time().await == time);
        for (query, language) in [
            ("?scenario=amnesia", "zh"),
            ("?scenario=hello&lang=en", "en"),
            ("?embed", "en"),
            ("?embed&lang=zh-CN", "zh"),
        ] {
            page.open(query).await;
            assert_eq!(
                language_of(&page, "title").await,
                (language.into(), language == "zh"),
                "{query}"
            );
        }
    });
}

#[test]
fn the_page_stays_in_english_without_its_catalog() {
    browser_test(async |page| {
        let host = Host::serve().await;
        let page = page.on_host(&host);
        host.write("locales/zh.playground.txt", "<html>A login page</html>");
        page.open("?scenario=hello&lang=zh").await;
        assert_eq!(language_of(&page, "title").await, ("en".into(), false));
    });
}

#[test]
fn only_the_scenarios_stay_in_english_without_their_catalog() {
    browser_test(async |page| {
        let host = Host::serve().await;
        let page = page.on_host(&host);
        host.write("locales/zh.scenarios.txt", "<html>A login page</html>");
        for (id, is_translated) in [("hello", true), ("amnesia", false)] {
            page.open(&format!("?scenario={id}&lang=zh")).await;
            let shown = language_of(&page, ".opens-scenarios").await;
            assert_eq!(shown, ("zh".into(), is_translated), "{id}");
        }
    });
}

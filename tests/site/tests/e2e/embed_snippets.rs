//! Tests the HTML snippets of the Embed dialog by pasting them into a third-party page.

use serde_json::{Value, json};
use site_tests::{Blog, Page, browser_test};

use crate::embed_element::{RECORD_EVENTS, call};

/// Waits for the dialog's snippet and returns it.
async fn snippet(page: &Page) -> String {
    page.wait_for("the snippet is shown", async |page| {
        let text: String = page
            .eval("return document.querySelector('dialog textarea')?.value ?? ''")
            .await;
        Ok((!text.is_empty()).then_some(text))
    })
    .await
}

#[test]
fn dialog_shows_the_snippet_and_a_preview() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        page.open_embed_dialog().await;
        let plain = snippet(&page).await;
        let expected = format!(
            "<script async=\"\" src=\"{0}embed.js\"></script>\n<paxos-playground scenario=\"duel\">\n\
             <a href=\"{0}?scenario=duel\"><img src=\"{0}scenario/duel-still.svg\" alt=\"Dueling proposers: open it in the \
             Paxos Playground\" width=\"600\" loading=\"lazy\" /></a>\n</paxos-playground>\n",
            page.base_url()
        );
        assert_eq!(plain, expected);
        page.select_option("Theme", 2).await;
        let dark = snippet(&page).await;
        assert!(dark.contains("scenario=\"duel\" theme=\"dark\">"), "{dark}");
        page.enter_embed(0).await;
        assert_eq!(page.processes().await.len(), 6);
        page.leave_frame().await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.click_button("Copy").await;
        page.wait_until("the result of copying is shown", async |page| {
            let status: String = page
                .eval("return document.querySelector('dialog .actions [role=status]').textContent")
                .await;
            status == "Copied." || status.starts_with("The browser blocked copying")
        })
        .await;
    });
}

#[test]
fn snippet_falls_back_to_an_image_and_a_link() {
    browser_test(async |page| {
        page.open("?scenario=duel").await;
        page.open_embed_dialog().await;
        let text = snippet(&page).await;
        let html = format!(
            "<!doctype html><title>Without</title>{}",
            text.replace("/embed.js", "/nothing.js")
                .replace("lazy", "eager")
        );
        let blog = Blog::serve(html, None).await;
        page.expect_on_console("404");
        page.visit(&blog.url()).await;
        let script = "const image = document.querySelector('img');
            await image.decode();
            return [image.naturalWidth, image.naturalHeight, document.querySelector('a').href]";
        let (width, height, href): (u32, u32, String) = page.eval_async(script).await;
        assert_eq!(width, 680);
        assert!((460..900).contains(&height), "{height}");
        page.visit(&href).await;
        page.wait_until("the playground is ready", async |page| {
            page.state().await.ready
        })
        .await;
        assert_eq!(page.with_role("proposer").await, ["P", "Q"]);
    });
}

#[test]
fn snippet_carries_a_custom_cluster_and_its_value() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.click_button("Add acceptor").await;
        page.propose("P", "</script><b>&").await;
        page.open_embed_dialog().await;
        let text = snippet(&page).await;
        assert!(text.contains("<paxos-playground link=\"1"), "{text}");
        let blog = Blog::serve(
            format!("<!doctype html><title>Pasted</title>{RECORD_EVENTS}{text}"),
            None,
        )
        .await;
        page.visit(&blog.url()).await;
        let state = call(&page, "seek(1000)").await;
        assert_eq!(
            state["processes"].as_array().map(Vec::len),
            Some(6),
            "{state}"
        );
        assert_eq!(state["learned"], "</script><b>&");

        // The fallback link opens the same cluster.
        let href: String = page.eval("return document.querySelector('a').href").await;
        page.visit(&href).await;
        page.wait_until("the playground is ready", async |page| {
            page.state().await.ready
        })
        .await;
        assert_eq!(page.processes().await.len(), 6);
    });
}

#[test]
fn iframe_snippet_works_without_scripts() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.click_button("Add acceptor").await;
        page.open_embed_dialog().await;
        snippet(&page).await;
        page.select_option("Format", 1).await;
        page.select_option("Theme", 2).await;
        let text = snippet(&page).await;
        assert!(
            text.starts_with("<iframe ") && !text.contains("<script"),
            "{text}"
        );
        let policy = format!("default-src 'none'; frame-src {}", page.base_url());
        let html = format!("<!doctype html><html lang=en><title>Frame</title>{text}</html>");
        let blog = Blog::serve(html, Some(policy)).await;
        page.expect_on_console("favicon.ico");
        page.visit(&blog.url()).await;
        page.enter_iframe(0).await;
        let (theme, hidden): (Value, Value) = page
            .eval("return [document.documentElement.dataset.theme, document.querySelector('.bar') === null]")
            .await;
        assert_eq!((theme, hidden), (json!("dark"), json!(false)));
        assert_eq!(page.processes().await.len(), 6);
    });
}

#[test]
fn scenario_too_large_for_a_link_is_inlined() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        // Links are compressed, so the value needs parts that do not repeat.
        let part = |index: u64| {
            format!(
                "</script>{:x}",
                index.pow(3).wrapping_mul(0x9e37_79b9_7f4a_7c15)
            )
        };
        let value: String = (0..800).map(part).collect();
        page.propose("P", &value).await;
        page.open_embed_dialog().await;
        let text = snippet(&page).await;
        assert_eq!(text.matches("</script>").count(), 2, "{text}");
        assert!(
            text.contains("<img src=") && !text.contains("<a "),
            "the snippet has an image but no link: {text}"
        );
        // Choose the iframe format. An iframe can carry the scenario only in its URL, for which this one is too large,
        // so there is no snippet and Copy is disabled.
        page.select_option("Format", 1).await;
        let script = "return [document.querySelector('dialog textarea').value,
            document.querySelector('paxos-author .actions button').disabled]";
        assert_eq!(
            page.eval::<(String, bool)>(script).await,
            (String::new(), true)
        );
        let blog = Blog::serve(
            format!("<!doctype html><title>Pasted</title>{RECORD_EVENTS}{text}"),
            None,
        )
        .await;
        page.visit(&blog.url()).await;
        let state = call(&page, "seek(1000)").await;
        assert_eq!(state["learned"], value);

        // The element's own fallback has no link either.
        let script = "const element = document.querySelector('paxos-playground');
            return [element.shadowRoot.querySelectorAll('a').length,
                element.shadowRoot.querySelector('.fallback > :last-child').textContent]";
        let fallback: (usize, String) = page.eval(script).await;
        assert_eq!(
            fallback,
            (0, "The playground did not load here.".to_owned())
        );
    });
}

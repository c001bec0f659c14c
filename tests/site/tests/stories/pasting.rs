//! Tests the HTML snippets of the Embed dialog by pasting them into a third-party page.

use serde_json::{Value, json};
use site_tests::{Blog, Page, story};

use crate::embedding::{WITNESS, call};

/// Waits for the dialog's snippet and returns it.
async fn snippet(page: &Page) -> String {
    page.wait_for("the snippet is shown", async |page| {
        let text: String = page
            .ask("return document.querySelector('dialog textarea')?.value ?? ''")
            .await;
        Ok((!text.is_empty()).then_some(text))
    })
    .await
}

#[test]
fn the_dialog_says_what_to_paste_and_shows_it() {
    story(async |page| {
        page.open("?scenario=duel").await;
        page.press("Embed").await;
        let plain = snippet(&page).await;
        let expected = format!(
            "<script async=\"\" src=\"{0}embed.js\"></script>\n<paxos-playground scenario=\"duel\">\n\
             <a href=\"{0}?scenario=duel\"><img src=\"{0}scenario/duel.png\" alt=\"Dueling proposers: open it in the \
             Paxos Playground\" width=\"600\" loading=\"lazy\" /></a>\n</paxos-playground>\n",
            page.site()
        );
        assert_eq!(plain, expected);
        page.choose("Theme", 2).await;
        let dark = snippet(&page).await;
        assert!(dark.contains("scenario=\"duel\" theme=\"dark\">"), "{dark}");
        page.enter(0).await;
        assert_eq!(page.processes().await.len(), 6);
        page.leave().await;
        assert_eq!(page.accessibility_complaints().await, [""; 0]);
        page.press("Copy").await;
        page.wait_until("the result of copying is shown", async |page| {
            let said: String = page
                .ask("return document.querySelector('dialog .actions [role=status]').textContent")
                .await;
            said == "Copied." || said.starts_with("The browser blocked copying")
        })
        .await;
    });
}

#[test]
fn what_an_element_shows_where_it_cannot_be_is_there() {
    story(async |page| {
        page.open("?scenario=duel").await;
        page.press("Embed").await;
        let text = snippet(&page).await;
        let html = format!(
            "<!doctype html><title>Without</title>{}",
            text.replace("/embed.js", "/nothing.js")
                .replace("lazy", "eager")
        );
        let blog = Blog::serve(html, None).await;
        page.expect_on_console("404");
        page.visit(&blog.address()).await;
        let script = "const image = document.querySelector('img');
            await image.decode();
            return [image.naturalWidth, image.naturalHeight, document.querySelector('a').href]";
        let (width, height, leads): (u32, u32, String) = page.promised(script).await;
        assert_eq!((width, height), (1200, 630));
        page.visit(&leads).await;
        page.wait_until("the playground is ready", async |page| {
            page.state().await.ready
        })
        .await;
        assert_eq!(page.with_role("proposer").await, ["P", "Q"]);
    });
}

#[test]
fn ones_own_cluster_is_pasted_with_all_it_says() {
    story(async |page| {
        page.open("?speed=50").await;
        page.press("Add acceptor").await;
        page.propose("P", "</script><b>&").await;
        page.press("Embed").await;
        let text = snippet(&page).await;
        assert!(text.contains("<paxos-playground link=\"1"), "{text}");
        let blog = Blog::serve(
            format!("<!doctype html><title>Pasted</title>{WITNESS}{text}"),
            None,
        )
        .await;
        page.visit(&blog.address()).await;
        let state = call(&page, "seek(1000)").await;
        assert_eq!(
            state["processes"].as_array().map(Vec::len),
            Some(6),
            "{state}"
        );
        assert_eq!(state["learned"], "</script><b>&");

        // The fallback link opens the same cluster.
        let leads: String = page.ask("return document.querySelector('a').href").await;
        page.visit(&leads).await;
        page.wait_until("the playground is ready", async |page| {
            page.state().await.ready
        })
        .await;
        assert_eq!(page.processes().await.len(), 6);
    });
}

#[test]
fn a_frame_shows_the_same_without_a_script() {
    story(async |page| {
        page.open("?speed=50").await;
        page.press("Add acceptor").await;
        page.press("Embed").await;
        snippet(&page).await;
        page.choose("Format", 1).await;
        page.choose("Theme", 2).await;
        let text = snippet(&page).await;
        assert!(
            text.starts_with("<iframe ") && !text.contains("<script"),
            "{text}"
        );
        let policy = format!("default-src 'none'; frame-src {}", page.site());
        let html = format!("<!doctype html><html lang=en><title>Frame</title>{text}</html>");
        let blog = Blog::serve(html, Some(policy)).await;
        page.expect_on_console("favicon.ico");
        page.visit(&blog.address()).await;
        page.enter_plain(0).await;
        let (theme, hidden): (Value, Value) = page
            .ask("return [document.documentElement.dataset.theme, document.querySelector('.bar') === null]")
            .await;
        assert_eq!((theme, hidden), (json!("dark"), json!(false)));
        assert_eq!(page.processes().await.len(), 6);
    });
}

#[test]
fn what_is_too_large_for_a_link_stands_inside() {
    story(async |page| {
        page.open("?speed=50").await;
        page.propose("P", &"</script>".repeat(1_200)).await;
        page.press("Embed").await;
        let text = snippet(&page).await;
        assert_eq!(text.matches("</script>").count(), 2, "{text}");
        assert!(
            text.contains("<img src=") && !text.contains("<a "),
            "the snippet has an image but no link: {text}"
        );
        // An iframe can carry the scenario only in its URL, so there is no snippet and Copy is disabled.
        page.choose("Format", 1).await;
        let script = "return [document.querySelector('dialog textarea').value,
            document.querySelector('paxos-author .actions button').disabled]";
        assert_eq!(
            page.ask::<(String, bool)>(script).await,
            (String::new(), true)
        );
        let blog = Blog::serve(
            format!("<!doctype html><title>Pasted</title>{WITNESS}{text}"),
            None,
        )
        .await;
        page.visit(&blog.address()).await;
        let state = call(&page, "seek(1000)").await;
        assert_eq!(state["learned"], "</script>".repeat(1_200));

        // The element's own fallback has no link either.
        let script = "const element = document.querySelector('paxos-playground');
            return [element.shadowRoot.querySelectorAll('a').length,
                element.shadowRoot.querySelector('.fallback > :last-child').textContent]";
        let fallback: (usize, String) = page.ask(script).await;
        assert_eq!(
            fallback,
            (0, "The playground did not load here.".to_owned())
        );
    });
}

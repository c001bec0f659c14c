//! Tests printing a page that embeds the playground.

use site_tests::{Blog, Page, browser_test};

use crate::embed_element::call;

/// Returns whether the browser can emulate printing, and reports the test as not checked if it cannot.
pub fn can_emulate_print() -> bool {
    !site_tests::skipped_in_webkit("it cannot emulate printing")
}

/// Opens a dark page with one embed at the top, and two that are too far down to load.
async fn open_dark_blog(page: &Page) -> Blog {
    let figure = |id: &str| {
        format!(
            "<paxos-playground scenario={id} theme=dark><a href=/><img src=/own/scenario/{id}.png width=600 loading=lazy alt=P></a></paxos-playground>"
        )
    };
    let html = format!(
        "<!doctype html><html lang=en><title>Dark</title><style>body {{ background: #111; color: #eee }}</style>
        <script async src=/own/embed.js></script>
        {}<div style='height: 5000px'></div>{}<p><paxos-playground id=bare></paxos-playground>",
        figure("duel"),
        figure("hello")
    );
    let blog = Blog::serve(html, None).await;
    page.visit(&blog.url()).await;
    call(page, "seek(200)").await;
    blog
}

/// Returns for each embed whether its frame is rendered, and whether its fallback image is.
async fn rendered_parts(page: &Page) -> Vec<(bool, bool)> {
    page.eval(
        "return [...document.querySelectorAll('paxos-playground')].map(element => {
            const seen = one => one !== null && one.getClientRects().length > 0;
            return [seen(element.shadowRoot.querySelector('iframe')), seen(element.querySelector('img'))];
        })",
    )
    .await
}

#[test]
fn embed_prints_in_light_colors_without_controls() {
    browser_test(async |page| {
        if !can_emulate_print() {
            return;
        }
        let _blog = open_dark_blog(&page).await;
        page.emulate_media("media", "print").await;
        page.enter_embed(0).await;
        let script = "const style = getComputedStyle(document.documentElement);
            const seen = [...document.querySelectorAll('button:not(.ballots *), .leave')].filter(one => one.getClientRects().length);
            return [style.colorScheme, getComputedStyle(document.querySelector('.figure')).backgroundColor,
                seen.map(one => one.textContent)]";
        let (scheme, background, controls): (String, String, Vec<String>) = page.eval(script).await;
        assert_eq!(
            (&*scheme, &*background),
            ("light", "rgb(255, 255, 255)"),
            "a dark embed prints light"
        );
        assert_eq!(controls, [""; 0], "no control is printed");
        assert!(!page.processes().await.is_empty());
        page.leave_frame().await;
        page.emulate_media("media", "screen").await;
        page.enter_embed(0).await;
        let (scheme, _, controls): (String, String, Vec<String>) = page.eval(script).await;
        assert_eq!(scheme, "dark");
        assert!(!controls.is_empty());
    });
}

#[test]
fn unloaded_embed_prints_its_fallback_image() {
    browser_test(async |page| {
        if !can_emulate_print() {
            return;
        }
        let _blog = open_dark_blog(&page).await;
        let on_screen = rendered_parts(&page).await;
        assert_eq!(on_screen, [(true, false), (false, false), (false, false)]);
        page.emulate_media("media", "print").await;
        page.wait_until("the unloaded embed shows its image", async |page| {
            rendered_parts(page).await == [(true, false), (false, true), (false, false)]
        })
        .await;
        let bare: bool = page
            .eval(
                "const link = document.querySelector('#bare').shadowRoot.querySelector('a');
                return link.getClientRects().length > 0 && link.href.includes('/own/')",
            )
            .await;
        assert!(bare, "an embed without an image shows a link");
    });
}

#[test]
fn every_figure_of_the_article_is_printed() {
    browser_test(async |page| {
        if !can_emulate_print() {
            return;
        }
        page.open_static("paxos-explained.html").await;
        page.wait_until("the custom element is defined", async |page| {
            page.eval("return customElements.get('paxos-figure') !== undefined")
                .await
        })
        .await;
        page.emulate_media("media", "print").await;
        // A browser loads lazy images before it prints, but print emulation does not, so load them now.
        page.eval::<()>(
            "for (const image of document.images) image.loading = 'eager'; return null",
        )
        .await;
        let script = "return [...document.querySelectorAll('figure')].filter(one => {
                const image = one.querySelector('img');
                return !(image.getBoundingClientRect().height > 0 && image.naturalWidth > 0);
            }).map(one => one.textContent.trim().slice(0, 40))";
        page.wait_until("no figure is empty", async |page| {
            page.eval::<Vec<String>>(script).await.is_empty()
        })
        .await;
    });
}

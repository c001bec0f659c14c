//! Tests link previews: the Open Graph tags and images that chats and social networks show for a link.

use serde_json::Value;
use site_tests::{Host, Page, browser_test};

/// A script that returns the page's Open Graph and Twitter tags by name.
const META_TAGS: &str = "return Object.fromEntries([...document.querySelectorAll('meta[property], meta[name^=twitter]')]
    .map(meta => [meta.getAttribute('property') ?? meta.name, meta.content]))";

/// Returns the problems with the page's preview: missing tags, or an image of the wrong size.
async fn preview_problems(page: &Page) -> Vec<String> {
    let tags: Value = page.eval(META_TAGS).await;
    let mut faults = Vec::new();
    for name in [
        "og:type",
        "og:site_name",
        "og:title",
        "og:description",
        "og:image",
        "twitter:card",
    ] {
        if tags[name].as_str().is_none_or(str::is_empty) {
            faults.push(format!("{name} is missing"));
        }
    }
    let script = format!(
        "const image = new Image();
        image.src = new URL({}, document.baseURI);
        await image.decode();
        return [image.naturalWidth, image.naturalHeight].join(' by ')",
        tags["og:image"]
    );
    let size: String = page.eval_async(&script).await;
    if size != "1200 by 630" {
        faults.push(format!("the picture: {size}"));
    }
    faults
}

#[test]
fn page_and_article_have_a_preview() {
    browser_test(async |page| {
        page.open("").await;
        assert_eq!(preview_problems(&page).await, [""; 0]);
        page.open_static("paxos-explained.html").await;
        assert_eq!(preview_problems(&page).await, [""; 0]);
    });
}

#[test]
fn every_scenario_has_a_page_with_a_preview() {
    browser_test(async |page| {
        let folder = site_tests::repository().join("crates/scenario/src/scenario/library");
        let files = std::fs::read_dir(folder).expect("the library folder exists");
        let mut count = 0;
        for file in files.flatten() {
            let text = std::fs::read_to_string(file.path()).expect("the scenario file can be read");
            let scenario: Value = serde_json::from_str(&text).expect("the scenario is JSON");
            let id = scenario["id"].as_str().expect("the scenario has an id");
            page.open_static(&format!("scenario/{id}.html")).await;
            assert_eq!(preview_problems(&page).await, [""; 0], "{id}");
            let (title, summary, href, seen): (String, String, String, bool) = page
                .eval("return [document.querySelector('h1').textContent, document.querySelector('.lede').textContent,
                    document.querySelector('a.open').getAttribute('href'), document.querySelector('figure img').naturalWidth > 0]")
                .await;
            assert_eq!(
                title,
                scenario["title"]
                    .as_str()
                    .expect("the scenario has a title")
            );
            assert_eq!(
                summary,
                scenario["summary"]
                    .as_str()
                    .expect("the scenario has a summary")
            );
            assert_eq!(href, format!("../?scenario={id}"));
            assert!(seen, "{id}: the image loads");
            count += 1;
        }
        assert!(count >= 25);
    });
}

#[test]
fn scenario_page_is_accessible_and_links_to_the_playground() {
    browser_test(async |page| {
        for (width, scheme) in [(390, "dark"), (1280, "light")] {
            page.set_viewport(width, 844).await;
            page.emulate_media("prefers-color-scheme", scheme).await;
            page.open_static("scenario/late-proposer.html").await;
            assert_eq!(page.axe_violations().await, [""; 0], "{width}");
            let wide: u32 = page
                .eval("return document.documentElement.scrollWidth")
                .await;
            assert!(wide <= width, "{wide} of {width}");
        }
        let play: String = page
            .eval("return document.querySelector('a.open').href")
            .await;
        page.visit(&play).await;
        page.wait_until("the playground is ready", async |page| {
            page.state().await.ready
        })
        .await;
        assert_eq!(page.with_role("proposer").await, ["P", "Q"]);
    });
}

#[test]
fn offline_cache_has_the_articles_drawings_but_no_previews() {
    browser_test(async |page| {
        page.open("").await;
        let script = "const text = await (await fetch('./sw.js')).text();
            return [...text.split('\\n')[0].matchAll(/\"([^\"]+\\.\\w+)\"/g)].map(([, name]) => name)";
        let cached: Vec<String> = page.eval_async(script).await;
        assert!(cached.contains(&"index.html".to_owned()), "{cached:?}");
        let article = "const read = async name => (await fetch(name)).text();
            return await read('./paxos-explained.html') + await read('./paxos-log.html')";
        let article: String = page.eval_async(article).await;
        let (drawings, others): (Vec<&String>, Vec<&String>) = cached
            .iter()
            .filter(|name| name.ends_with(".png") || name.starts_with("scenario/"))
            .partition(|name| name.ends_with(".svg"));
        assert_eq!(others, Vec::<&String>::new());
        assert!(
            drawings.contains(&&"scenario/proposer-dies.svg".to_owned()),
            "{drawings:?}"
        );
        assert!(
            drawings.iter().all(|name| article.contains(&***name)),
            "{drawings:?}"
        );
    });
}

#[test]
fn build_with_paxos_url_writes_absolute_urls() {
    browser_test(async |_page| {
        let host = Host::serve().await;
        host.rebuild_previews("https://example.org/tools/paxos")
            .expect("the URL is valid");
        for (name, image, page_path) in [
            ("index.html", "preview.png", ""),
            (
                "paxos-explained.html",
                "preview-article.png",
                "paxos-explained.html",
            ),
            (
                "scenario/duel.html",
                "scenario/duel.png",
                "scenario/duel.html",
            ),
        ] {
            let text = host.read(name);
            for (property, path) in [("og:image", image), ("og:url", page_path)] {
                let tag = format!(
                    "<meta property=\"{property}\" content=\"https://example.org/tools/paxos/{path}\" />"
                );
                assert_eq!(text.matches(&tag).count(), 1, "{name}: {tag}");
            }
        }
        for wrong in ["example.org", "file:///x/", "https://example.org/?x"] {
            let error = host.rebuild_previews(wrong).expect_err(wrong);
            assert!(error.contains(&format!("PAXOS_URL is {wrong}")), "{error}");
        }
    });
}

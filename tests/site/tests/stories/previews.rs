//! Tests link previews: the Open Graph tags and images that chats and social networks show for a link.

use serde_json::Value;
use site_tests::{Host, Page, story};

/// A script that returns the page's Open Graph and Twitter tags by name.
const SAYS: &str = "return Object.fromEntries([...document.querySelectorAll('meta[property], meta[name^=twitter]')]
    .map(meta => [meta.getAttribute('property') ?? meta.name, meta.content]))";

/// Returns the problems with the page's preview: missing tags, or an image of the wrong size.
async fn faults(page: &Page) -> Vec<String> {
    let says: Value = page.ask(SAYS).await;
    let mut faults = Vec::new();
    for name in [
        "og:type",
        "og:site_name",
        "og:title",
        "og:description",
        "og:image",
        "twitter:card",
    ] {
        if says[name].as_str().is_none_or(str::is_empty) {
            faults.push(format!("{name} is missing"));
        }
    }
    let script = format!(
        "const image = new Image();
        image.src = new URL({}, document.baseURI);
        await image.decode();
        return [image.naturalWidth, image.naturalHeight].join(' by ')",
        says["og:image"]
    );
    let size: String = page.promised(&script).await;
    if size != "1200 by 630" {
        faults.push(format!("the picture: {size}"));
    }
    faults
}

#[test]
fn the_page_and_the_article_have_a_card() {
    story(async |page| {
        page.open("").await;
        assert_eq!(faults(&page).await, [""; 0]);
        page.read("paxos-explained.html").await;
        assert_eq!(faults(&page).await, [""; 0]);
    });
}

#[test]
fn every_scenario_has_a_page_with_a_card() {
    story(async |page| {
        let folder = site_tests::repository().join("crates/scenario/src/scenario/library");
        let files = std::fs::read_dir(folder).expect("the library folder exists");
        let mut count = 0;
        for file in files.flatten() {
            let text = std::fs::read_to_string(file.path()).expect("the scenario file can be read");
            let scenario: Value = serde_json::from_str(&text).expect("the scenario is JSON");
            let id = scenario["id"].as_str().expect("the scenario has an id");
            page.read(&format!("scenario/{id}.html")).await;
            assert_eq!(faults(&page).await, [""; 0], "{id}");
            let (title, summary, leads, seen): (String, String, String, bool) = page
                .ask("return [document.querySelector('h1').textContent, document.querySelector('.lede').textContent,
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
            assert_eq!(leads, format!("../?scenario={id}"));
            assert!(seen, "{id}: the image loads");
            count += 1;
        }
        assert!(count >= 25);
    });
}

#[test]
fn the_page_of_a_scenario_can_be_read_by_everybody() {
    story(async |page| {
        for (width, scheme) in [(390, "dark"), (1280, "light")] {
            page.use_screen(width, 844).await;
            page.prefer("prefers-color-scheme", scheme).await;
            page.read("scenario/late-proposer.html").await;
            assert_eq!(page.accessibility_complaints().await, [""; 0], "{width}");
            let wide: u32 = page
                .ask("return document.documentElement.scrollWidth")
                .await;
            assert!(wide <= width, "{wide} of {width}");
        }
        let play: String = page
            .ask("return document.querySelector('a.open').href")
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
fn no_card_is_kept_for_use_without_a_network_and_of_drawings_those_of_the_article() {
    story(async |page| {
        page.open("").await;
        let script = "const text = await (await fetch('./sw.js')).text();
            return [...text.split('\\n')[0].matchAll(/\"([^\"]+\\.\\w+)\"/g)].map(([, name]) => name)";
        let kept: Vec<String> = page.promised(script).await;
        assert!(kept.contains(&"index.html".to_owned()), "{kept:?}");
        let article = "const read = async name => (await fetch(name)).text();
            return await read('./paxos-explained.html') + await read('./paxos-log.html')";
        let article: String = page.promised(article).await;
        let (drawings, others): (Vec<&String>, Vec<&String>) = kept
            .iter()
            .filter(|name| name.ends_with(".png") || name.starts_with("scenario/"))
            .partition(|name| name.ends_with(".svg"));
        assert_eq!(others, Vec::<&String>::new());
        assert!(
            drawings.contains(&&"scenario/hello.svg".to_owned()),
            "{drawings:?}"
        );
        assert!(
            drawings.iter().all(|name| article.contains(&***name)),
            "{drawings:?}"
        );
    });
}

#[test]
fn a_build_that_knows_its_address_names_it_whole() {
    story(async |_page| {
        let host = Host::serve().await;
        host.tell_address("https://example.org/tools/paxos")
            .expect("the URL is valid");
        for (name, image, of_its_own) in [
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
            for (property, path) in [("og:image", image), ("og:url", of_its_own)] {
                let tag = format!(
                    "<meta property=\"{property}\" content=\"https://example.org/tools/paxos/{path}\" />"
                );
                assert_eq!(text.matches(&tag).count(), 1, "{name}: {tag}");
            }
        }
        for wrong in ["example.org", "file:///x/", "https://example.org/?x"] {
            let error = host.tell_address(wrong).expect_err(wrong);
            assert!(error.contains(&format!("PAXOS_URL is {wrong}")), "{error}");
        }
    });
}

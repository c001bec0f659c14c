//! Tests lazy loading: what a first visit downloads, and the WebAssembly that loads at the first interaction.

use std::fs;
use std::process::Command;
use std::rc::Rc;
use std::time::Duration;

use site_tests::{Host, Page, built_site, repository, story};

/// Returns the name of the file in the built site that has this prefix and suffix.
fn built(begin: &str, end: &str) -> String {
    let files = fs::read_dir(built_site()).expect("the site is built");
    let mut names = files
        .flatten()
        .map(|file| file.file_name().to_string_lossy().into_owned());
    let file = names.find(|name| name.starts_with(begin) && name.ends_with(end));
    file.unwrap_or_else(|| panic!("script/build makes {begin}…{end}"))
}

/// Returns the name of the page's WebAssembly file.
fn program() -> String {
    built("playground-", "_bg.wasm")
}

/// Returns the paths that the page has fetched, relative to the site.
async fn fetched(page: &Page) -> Vec<String> {
    page.ask(
        "const home = new URL('./', location.href).href;
        return performance.getEntriesByType('resource').map(e => e.name)
            .filter(name => name.startsWith(home)).map(name => name.slice(home.length))",
    )
    .await
}

async fn has_program(page: &Page) -> bool {
    fetched(page).await.contains(&program())
}

/// Returns a host on which the page's WebAssembly file is missing, and a handle for that host.
async fn without_program(page: &Page) -> (Rc<Host>, Page) {
    let host = Host::serve().await;
    host.rename(&program(), "elsewhere.wasm");
    for words in ["404", "wasm", "WebAssembly"] {
        page.expect_on_console(words);
    }
    (host.clone(), page.at(&host))
}

async fn says_that_it_is_missing(page: &Page) {
    page.is_alerted("The playground could not be loaded: ")
        .await;
}

#[test]
fn a_first_visit_is_within_its_budget() {
    story(async |page| {
        page.arrive().await;
        // WebKit lists the service worker as a resource, and the icon may load late or not be listed. Both are added
        // below.
        page.stays(
            "the list of fetched files",
            Duration::from_secs(1),
            async |page| {
                let mut files = fetched(page).await;
                files.retain(|name| name != "sw.js" && name != "icon.svg");
                files
            },
        )
        .await;
        let mut files = fetched(&page).await;
        assert!(!files.contains(&program()), "{files:?}");
        files.extend(["index.html", "icon.svg", "sw.js"].map(Into::into));
        files.sort();
        files.dedup();
        let budget = repository().join("script/site/budget.mjs");
        let run = Command::new("node")
            .arg(budget)
            .arg(built_site())
            .args(&files)
            .output()
            .expect("node runs");
        assert!(run.status.success(), "{files:?}: {run:?}");
    });
}

#[test]
fn the_first_click_and_the_first_key_are_not_lost() {
    story(async |page| {
        page.arrive().await;
        assert!(!has_program(&page).await);
        page.strike(" ").await;
        page.wait_until("playback has started", async |page| {
            page.state().await.time > 0.0
        })
        .await;
        assert!(has_program(&page).await);

        page.forget().await;
        page.arrive().await;
        page.press("Show me").await;
        page.button("Open a file").await;
        assert!(has_program(&page).await);
    });
}

#[test]
fn who_asks_for_something_need_not_make_a_move() {
    story(async |page| {
        page.open("?scenario=duel").await;
        assert!(page.processes().await.len() > 4);
    });
}

#[test]
fn a_page_whose_program_is_missing_says_so_and_can_try_again() {
    story(async |page| {
        let (host, page) = without_program(&page).await;
        page.arrive().await;
        page.press("Play lesson 1 of 15").await;
        says_that_it_is_missing(&page).await;
        page.visit(&format!("{}?scenario=duel", host.base())).await;
        says_that_it_is_missing(&page).await;
        assert!(!page.state().await.ready);

        host.rename("elsewhere.wasm", &program());
        page.press("Try again").await;
        page.wait_until("the duel is open", async |page| {
            page.state().await.ready && page.processes().await.len() > 4
        })
        .await;
        assert_eq!(page.alerts().await, [""; 0]);
    });
}

#[test]
fn who_leaves_before_the_program_is_there_hears_nothing_of_it() {
    story(async |page| {
        let host = Host::serve().await;
        let page = page.at(&host);
        host.never_ends(&program());
        page.arrive().await;
        page.press("Help").await;
        page.wait_until("the click waits for the WebAssembly", has_begun)
            .await;
        page.reload().await;
        let window = Duration::from_millis(300);
        page.stays("the alerts", window, async |page| page.alerts().await)
            .await;
    });
}

/// Returns whether the click on Help is waiting for the WebAssembly to load.
async fn has_begun(page: &Page) -> bool {
    page.ask("return document.documentElement.dataset.door === 'help'")
        .await
}

#[test]
fn an_embed_loads_the_tools_only_if_it_shows_them() {
    story(async |page| {
        for (address, has_tools) in [
            ("?embed", false),
            ("?embed&controls=none&scenario=log-gap", false),
            ("?embed&controls=full", true),
            ("?embed&compare=amnesia", true),
        ] {
            page.open(address).await;
            let files = fetched(&page).await;
            let is_small = files.contains(&"playground_embed_bg.wasm".into());
            assert_eq!(
                (files.contains(&program()), !is_small),
                (has_tools, has_tools),
                "{address}: {files:?}"
            );
        }
    });
}

#[test]
fn an_embed_shows_a_still_picture_until_its_program_has_loaded() {
    story(async |page| {
        let host = Host::serve().await;
        let page = page.at(&host);
        host.never_ends("playground_embed_bg.wasm");
        for (address, picture) in [
            ("scenario=duel", "duel-still.svg"),
            ("scenario=unknown", "preview.svg"),
        ] {
            page.visit(&format!("{}?embed&{address}", host.base()))
                .await;
            let shown = "const still = document.querySelector('.still');
                return still?.naturalWidth && still.offsetHeight > 100 ? still.src : ''";
            page.wait_until("the picture is shown", async |page| {
                page.ask::<String>(shown).await.ends_with(picture)
            })
            .await;
        }
    });
}

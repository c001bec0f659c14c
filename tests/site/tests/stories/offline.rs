//! Tests the service worker: using the site offline, and updating from one build to the next.

use std::rc::Rc;
use std::time::Duration;

use site_tests::{Host, Page, story};

use crate::checking::ends;

/// Serves the site on a new host, and opens it until the service worker has cached it and controls the page.
pub async fn kept(page: &Page) -> (Rc<Host>, Page) {
    let host = Host::serve().await;
    let page = page.at(&host);
    page.open("?scenario=hello").await;
    is_kept(&page).await;
    page.open("?scenario=hello").await;
    assert!(controlled(&page).await);
    (host, page)
}

/// Returns whether a service worker controls the page.
pub async fn controlled(page: &Page) -> bool {
    page.ask("return navigator.serviceWorker.controller !== null")
        .await
}

async fn is_kept(page: &Page) {
    page.wait_until("the site is cached", async |page| {
        page.ask(
            "navigator.serviceWorker.getRegistration().then(r => { window.kept = r?.active?.state; });
            return window.kept === 'activated'",
        )
        .await
    })
    .await;
}

/// Returns the build of the page, the build of the JavaScript module that it fetches, and the HTTP status of its style
/// sheet.
async fn builds(page: &Page) -> (String, String, u16) {
    page.ask::<()>(
        "window.got = null;
        (async () => {
            const module = await (await fetch('./paxos_playground.js')).text();
            const style = await fetch(document.querySelector('link[rel=stylesheet]').href);
            const build = document.querySelector('meta[name=build]')?.content ?? 'first';
            const [, ending] = /\\/\\/ (\\w+)\\n$/.exec(module) ?? [null, 'first'];
            window.got = [build, ending, style.status];
        })();
        return null",
    )
    .await;
    page.wait_for("the files are fetched", async |page| {
        Ok(page.ask("return window.got").await)
    })
    .await
}

/// Returns the result that [`builds`] has if all files come from this build.
fn all_of(build: &str) -> (String, String, u16) {
    (build.to_owned(), build.to_owned(), 200)
}

/// Waits until the page is of the build `second`. It uses only synchronous scripts, because the page is being replaced.
pub async fn is_renewed(page: &Page) {
    let second = "return document.querySelector('meta[name=build]')?.content === 'second'";
    page.wait_until("the new build is loaded", async |page| {
        page.ask(second).await && page.state().await.ready
    })
    .await;
}

/// Makes the browser check for a new service worker now, instead of at the next visit.
pub async fn looks_for_news(page: &Page) {
    page.ask::<()>(
        "window.looked = navigator.serviceWorker.getRegistration().then(r => r.update()).catch(() => {}); return null",
    )
    .await;
}

/// Waits until the check that [`looks_for_news`] started has finished.
pub async fn has_looked(page: &Page) {
    let script = "looked.then(() => arguments[arguments.length - 1](null))";
    page.ask_later::<()>(script).await;
}

/// Waits until the page offers the new build, which first requires downloading and verifying all its files.
pub async fn is_offered(page: &Page) {
    let patient = page.clone().with_patience(Duration::from_secs(40));
    patient
        .wait_until("the new version is offered", offered)
        .await;
}

async fn offered(page: &Page) -> bool {
    page.ask("return document.querySelector('.renewal') !== null")
        .await
}

#[test]
fn what_was_visited_once_works_without_a_network() {
    story(async |page| {
        let (host, page) = kept(&page).await;
        host.stop().await;
        page.expect_on_console("ERR_CONNECTION_REFUSED");

        page.reload().await;
        page.open("?scenario=duel&utm_source=train").await;
        assert_eq!(page.with_role("proposer").await, ["P", "Q"]);
        page.open("index.html?speed=50").await;
        page.play_until_learned("Hello").await;
        page.press("Check every schedule").await;
        page.press("Check").await;
        ends(&page, "holds").await;

        page.read("paxos-explained.html#quorums").await;
        let styled: (String, String) = page
            .ask("return [document.querySelector('h1').textContent, getComputedStyle(document.querySelector('.contents')).position]")
            .await;
        assert_eq!(styled.0, "Paxos, explained by breaking it");
        assert_eq!(styled.1, "sticky", "the article has its style sheet");
    });
}

#[test]
fn the_first_visit_can_go_on_without_a_network() {
    story(async |page| {
        let host = Host::serve().await;
        let page = page.at(&host);
        page.open("?scenario=hello&speed=50").await;
        page.wait_until("the service worker controls the page", controlled)
            .await;
        host.stop().await;
        page.play_until_learned("Hello").await;
        page.press("Check every schedule").await;
        page.press("Check").await;
        ends(&page, "holds").await;
        page.open("scenario/duel.html").await;
        assert!(page.processes().await.contains(&"Q".to_owned()));
    });
}

#[test]
fn a_first_visit_to_another_build_goes_on_with_the_network() {
    story(async |page| {
        let host = Host::serve().await;
        let page = page.at(&host);
        host.write(
            "before.html",
            &host
                .read("index.html")
                .replacen(" data-build=\"", " data-build=\"0", 1),
        );
        page.open("before.html?scenario=hello").await;
        is_kept(&page).await;
        let window = Duration::from_millis(700);
        page.stays(
            "whether the service worker controls the page",
            window,
            controlled,
        )
        .await;
        assert!(!controlled(&page).await);
        assert!(!offered(&page).await);
    });
}

#[test]
fn a_page_keeps_the_build_that_it_began_with() {
    story(async |page| {
        let (host, page) = kept(&page).await;
        host.deploy("second");
        looks_for_news(&page).await;
        is_offered(&page).await;
        assert_eq!(builds(&page).await, all_of("first"));

        page.open_tab().await;
        page.open("").await;
        assert_eq!(
            builds(&page).await,
            all_of("first"),
            "a new tab still gets the old build"
        );
        is_offered(&page).await;

        page.press("Reload").await;
        is_renewed(&page).await;
        assert_eq!(builds(&page).await, all_of("second"));

        page.go_to_tab(0).await;
        assert_eq!(
            builds(&page).await,
            all_of("first"),
            "the first tab has not reloaded"
        );
        page.press("Reload").await;
        is_renewed(&page).await;
        assert_eq!(builds(&page).await, all_of("second"));
    });
}

#[test]
fn a_host_that_denies_a_change_is_not_believed() {
    story(async |page| {
        let (host, page) = kept(&page).await;
        host.deploy("second");
        host.backdate();
        looks_for_news(&page).await;
        is_offered(&page).await;
    });
}

#[test]
fn a_reload_of_the_only_page_brings_the_new_build() {
    story(async |page| {
        let (host, page) = kept(&page).await;
        host.deploy("second");
        looks_for_news(&page).await;
        is_offered(&page).await;
        page.reload().await;
        is_renewed(&page).await;
        assert_eq!(builds(&page).await, all_of("second"));
        assert!(!offered(&page).await);
        page.open("?scenario=duel").await;
        assert_eq!(builds(&page).await, all_of("second"));
    });
}

#[test]
fn a_build_that_is_only_half_there_is_not_taken() {
    story(async |page| {
        let (host, page) = kept(&page).await;
        host.deploy("second");
        host.change("checker.js", |text| {
            format!("{text}// not what the list says\n")
        });
        page.expect_on_console("of another build");
        looks_for_news(&page).await;
        // If the page that requested an update is left before the result arrives, WebKit never finishes it or starts
        // another.
        has_looked(&page).await;
        page.reload().await;
        assert_eq!(builds(&page).await, all_of("first"));
        let window = Duration::from_millis(500);
        page.stays("whether an update is offered", window, offered)
            .await;

        host.list();
        // Keep checking, because a check that starts during another one is merged into it.
        let patient = page.clone().with_patience(Duration::from_secs(40));
        patient
            .wait_until("the new version is offered", async |page| {
                looks_for_news(page).await;
                offered(page).await
            })
            .await;
    });
}

#[test]
fn without_what_was_kept_the_network_does() {
    story(async |page| {
        let (_host, page) = kept(&page).await;
        let forget = "caches.keys().then(async names => {
                for (const name of names) await caches.delete(name);
                window.forgotten = true;
            });
            return null";
        page.ask::<()>(forget).await;
        page.wait_until("all caches are deleted", async |page| {
            page.ask("return window.forgotten === true").await
        })
        .await;
        page.open("").await;
        assert_eq!(builds(&page).await, all_of("first"));
    });
}

#[test]
fn what_is_not_ours_is_left_to_the_network() {
    story(async |page| {
        let (_host, page) = kept(&page).await;
        let script = "window.answers = null;
            Promise.all(['./nothing.json', './paxos_playground.js?fresh', '../'].map(async path =>
                (await fetch(path)).status)).then(all => { window.answers = all; });
            return null";
        page.expect_on_console("404");
        page.ask::<()>(script).await;
        let answers: Vec<u16> = page
            .wait_for("all requests have finished", async |page| {
                Ok(page.ask("return window.answers").await)
            })
            .await;
        assert_eq!(answers, [404, 200, 404]);
    });
}

#[test]
fn what_is_noted_of_pages_does_not_grow_with_each_visit() {
    story(async |page| {
        let (_host, page) = kept(&page).await;
        // Simulate 49 visits two hours ago and one just now.
        let note = "const name = (await caches.keys()).find(name => name.endsWith(' pages'));
            const pages = await caches.open(name);
            const { build } = await (await pages.match('./active')).json();
            for (let n = 0; n < 50; n++) {
                const since = Date.now() - (n === 0 ? 0 : 7_200_000);
                await pages.put(`./gone-${n}`, new Response(JSON.stringify({ build, since })));
            }
            return (await pages.keys()).length";
        assert!(page.promised::<usize>(note).await > 50);
        page.open("?scenario=duel&utm_source=train#1").await;
        let look = "const name = (await caches.keys()).find(name => name.endsWith(' pages'));
            return (await (await caches.open(name)).keys()).map(({ url }) => url.split('/').at(-1))";
        let left: Vec<String> = page
            .wait_for("old visits are removed", async |page| {
                let left: Vec<String> = page.promised(look).await;
                Ok((left.len() < 20).then_some(left))
            })
            .await;
        for needed in ["active", "waiting", "gone-0"] {
            assert!(
                left.iter().any(|name| name == needed),
                "{needed} of {left:?}"
            );
        }
        page.open("").await;
        assert_eq!(builds(&page).await, all_of("first"));
    });
}

#[test]
fn in_a_frame_nothing_is_kept() {
    story(async |page| {
        let host = Host::serve().await;
        let page = page.at(&host);
        let blog =
            "<!doctype html><title>Blog</title><link rel=icon href=data:,><iframe src=./></iframe>";
        host.write("blog.html", blog);
        page.read("blog.html").await;
        page.wait_until("the frame is ready", async |page| {
            page.ask("return frames[0].document.documentElement.dataset.ready === 'true'")
                .await
        })
        .await;
        let window = Duration::from_millis(700);
        page.stays("the service worker registrations", window, async |page| {
            let look = "navigator.serviceWorker.getRegistrations().then(all => { window.all = all.length; });
                return window.all ?? 0";
            assert_eq!(page.ask::<u32>(look).await, 0);
        })
        .await;
    });
}

//! Tests the service worker: using the site offline, and updating from one build to the next.

use std::rc::Rc;
use std::time::Duration;

use crate::questions::first_result;
use site_tests::{Host, Page, browser_test};

use crate::model_checker::wait_for_check;

/// Serves the site on a new host, opens it, waits until the service worker has cached it, and opens it again under that
/// worker's control.
pub async fn open_cached_site(page: &Page) -> (Rc<Host>, Page) {
    let host = Host::serve().await;
    let page = page.on_host(&host);
    page.open("?scenario=hello").await;
    wait_until_cached(&page).await;
    page.open("?scenario=hello").await;
    assert!(is_controlled(&page).await);
    (host, page)
}

/// Returns whether a service worker controls the page.
pub async fn is_controlled(page: &Page) -> bool {
    page.eval("return navigator.serviceWorker.controller !== null")
        .await
}

async fn wait_until_cached(page: &Page) {
    page.wait_until("the site is cached", async |page| {
        page.eval(
            "navigator.serviceWorker.getRegistration().then(r => { window.kept = r?.active?.state; });
            return window.kept === 'activated'",
        )
        .await
    })
    .await;
}

/// Returns the build name of the page, the build name of the JavaScript module that the page fetches, and the HTTP
/// status of the page's style sheet. The original build is called `first`.
async fn builds(page: &Page) -> (String, String, u16) {
    page.eval::<()>(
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
        Ok(page.eval("return window.got").await)
    })
    .await
}

/// Returns what [`builds`] returns if all files come from this build.
fn all_of(build: &str) -> (String, String, u16) {
    (build.to_owned(), build.to_owned(), 200)
}

/// Waits until the page comes from the build named `second`. This uses only synchronous scripts, because the page is
/// being replaced.
pub async fn wait_for_new_build(page: &Page) {
    let second = "return document.querySelector('meta[name=build]')?.content === 'second'";
    page.wait_until("the new build is loaded", async |page| {
        page.eval(second).await && page.state().await.ready
    })
    .await;
}

/// Makes the browser check for a new service worker now, instead of at the next visit.
pub async fn check_for_update(page: &Page) {
    page.eval::<()>(
        "window.looked = navigator.serviceWorker.getRegistration().then(r => r.update()).catch(() => {}); return null",
    )
    .await;
}

/// Waits until the check that [`check_for_update`] started has finished.
pub async fn wait_for_update_check(page: &Page) {
    let script = "looked.then(() => arguments[arguments.length - 1](null))";
    page.eval_with_callback::<()>(script).await;
}

/// Waits until the page offers the new build. The service worker must first download and verify all files of that
/// build, so the timeout is long.
pub async fn wait_for_update_offer(page: &Page) {
    let patient = page.clone().with_timeout(Duration::from_secs(40));
    patient
        .wait_until("the new version is offered", is_update_offered)
        .await;
}

async fn is_update_offered(page: &Page) -> bool {
    page.eval("return document.querySelector('.renewal') !== null")
        .await
}

#[test]
fn site_works_offline_after_one_visit() {
    browser_test(async |page| {
        let (host, page) = open_cached_site(&page).await;
        host.stop().await;
        page.expect_on_console("ERR_CONNECTION_REFUSED");

        page.reload().await;
        page.open("?scenario=duel&utm_source=train").await;
        assert_eq!(page.with_role("proposer").await, ["P", "Q"]);
        page.open("index.html?speed=50").await;
        page.play_until_learned("Hello").await;
        page.show_tab("Check").await;
        page.click_button("Check").await;
        wait_for_check(&page, "holds").await;

        page.open_static("paxos-explained.html#quorums").await;
        let styled: (String, String) = page
            .eval("return [document.querySelector('h1').textContent, getComputedStyle(document.querySelector('.contents')).position]")
            .await;
        assert_eq!(styled.0, "Paxos, explained by breaking it");
        assert_eq!(styled.1, "sticky", "the article has its style sheet");

        page.open_static("questions/?q=snapshot").await;
        assert_eq!(first_result(&page).await, "Snapshot");
    });
}

#[test]
fn first_visit_continues_offline() {
    browser_test(async |page| {
        let host = Host::serve().await;
        let page = page.on_host(&host);
        page.open("?scenario=hello&speed=50").await;
        page.wait_until("the service worker controls the page", is_controlled)
            .await;
        host.stop().await;
        page.play_until_learned("Hello").await;
        page.show_tab("Check").await;
        page.click_button("Check").await;
        wait_for_check(&page, "holds").await;
        page.open("scenario/duel.html").await;
        assert!(page.processes().await.contains(&"Q".to_owned()));
    });
}

#[test]
fn service_worker_does_not_claim_a_page_of_another_build() {
    browser_test(async |page| {
        let host = Host::serve().await;
        let page = page.on_host(&host);
        host.write(
            "before.html",
            &host
                .read("index.html")
                .replacen(" data-build=\"", " data-build=\"0", 1),
        );
        page.open("before.html?scenario=hello").await;
        wait_until_cached(&page).await;
        let window = Duration::from_millis(700);
        page.assert_stable(
            "whether the service worker controls the page",
            window,
            is_controlled,
        )
        .await;
        assert!(!is_controlled(&page).await);
        assert!(!is_update_offered(&page).await);
    });
}

#[test]
fn tab_keeps_its_build_until_it_reloads() {
    browser_test(async |page| {
        let (host, page) = open_cached_site(&page).await;
        host.deploy("second");
        check_for_update(&page).await;
        wait_for_update_offer(&page).await;
        assert_eq!(builds(&page).await, all_of("first"));

        page.open_tab().await;
        page.open("").await;
        assert_eq!(
            builds(&page).await,
            all_of("first"),
            "a new tab still gets the old build"
        );
        wait_for_update_offer(&page).await;

        page.click_button("Reload").await;
        wait_for_new_build(&page).await;
        assert_eq!(builds(&page).await, all_of("second"));

        page.switch_to_tab(0).await;
        assert_eq!(
            builds(&page).await,
            all_of("first"),
            "the first tab has not reloaded"
        );
        page.click_button("Reload").await;
        wait_for_new_build(&page).await;
        assert_eq!(builds(&page).await, all_of("second"));
    });
}

#[test]
fn update_is_found_even_if_the_host_reports_files_as_unmodified() {
    browser_test(async |page| {
        let (host, page) = open_cached_site(&page).await;
        host.deploy("second");
        host.backdate();
        check_for_update(&page).await;
        wait_for_update_offer(&page).await;
    });
}

#[test]
fn reloading_the_only_tab_loads_the_new_build() {
    browser_test(async |page| {
        let (host, page) = open_cached_site(&page).await;
        host.deploy("second");
        check_for_update(&page).await;
        wait_for_update_offer(&page).await;
        page.reload().await;
        wait_for_new_build(&page).await;
        assert_eq!(builds(&page).await, all_of("second"));
        assert!(!is_update_offered(&page).await);
        page.open("?scenario=duel").await;
        assert_eq!(builds(&page).await, all_of("second"));
    });
}

#[test]
fn partly_uploaded_build_is_not_installed() {
    browser_test(async |page| {
        let (host, page) = open_cached_site(&page).await;
        host.deploy("second");
        host.edit("checker.js", |text| {
            format!("{text}// not what the list says\n")
        });
        page.expect_on_console("of another build");
        check_for_update(&page).await;
        // Wait before reloading. If the page that requested an update is left before the result arrives, WebKit never
        // finishes that update or starts another.
        wait_for_update_check(&page).await;
        page.reload().await;
        assert_eq!(builds(&page).await, all_of("first"));
        let window = Duration::from_millis(500);
        page.assert_stable("whether an update is offered", window, is_update_offered)
            .await;

        host.rebuild_file_list();
        // Keep checking, because a check that starts during another one is merged into it, and may then miss the
        // repaired build.
        let patient = page.clone().with_timeout(Duration::from_secs(40));
        patient
            .wait_until("the new version is offered", async |page| {
                check_for_update(page).await;
                is_update_offered(page).await
            })
            .await;
    });
}

#[test]
fn deleted_caches_fall_back_to_the_network() {
    browser_test(async |page| {
        let (_host, page) = open_cached_site(&page).await;
        let forget = "caches.keys().then(async names => {
                for (const name of names) await caches.delete(name);
                window.forgotten = true;
            });
            return null";
        page.eval::<()>(forget).await;
        page.wait_until("all caches are deleted", async |page| {
            page.eval("return window.forgotten === true").await
        })
        .await;
        page.open("").await;
        assert_eq!(builds(&page).await, all_of("first"));
    });
}

#[test]
fn requests_outside_the_file_list_go_to_the_network() {
    browser_test(async |page| {
        let (_host, page) = open_cached_site(&page).await;
        let script = "window.answers = null;
            Promise.all(['./nothing.json', './paxos_playground.js?fresh', '../'].map(async path =>
                (await fetch(path)).status)).then(all => { window.answers = all; });
            return null";
        page.expect_on_console("404");
        page.eval::<()>(script).await;
        let answers: Vec<u16> = page
            .wait_for("all requests have finished", async |page| {
                Ok(page.eval("return window.answers").await)
            })
            .await;
        assert_eq!(answers, [404, 200, 404]);
    });
}

#[test]
fn records_of_old_visits_are_pruned() {
    browser_test(async |page| {
        let (_host, page) = open_cached_site(&page).await;
        // The service worker keeps a record for each visit. Simulate 49 visits two hours ago and one just now.
        let note = "const name = (await caches.keys()).find(name => name.endsWith(' pages'));
            const pages = await caches.open(name);
            const { build } = await (await pages.match('./active')).json();
            for (let n = 0; n < 50; n++) {
                const since = Date.now() - (n === 0 ? 0 : 7_200_000);
                await pages.put(`./gone-${n}`, new Response(JSON.stringify({ build, since })));
            }
            return (await pages.keys()).length";
        assert!(page.eval_async::<usize>(note).await > 50);
        page.open("?scenario=duel&utm_source=train#1").await;
        let look = "const name = (await caches.keys()).find(name => name.endsWith(' pages'));
            return (await (await caches.open(name)).keys()).map(({ url }) => url.split('/').at(-1))";
        let left: Vec<String> = page
            .wait_for("old visits are removed", async |page| {
                let left: Vec<String> = page.eval_async(look).await;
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
fn framed_page_registers_no_service_worker() {
    browser_test(async |page| {
        let host = Host::serve().await;
        let page = page.on_host(&host);
        let blog =
            "<!doctype html><title>Blog</title><link rel=icon href=data:,><iframe src=./></iframe>";
        host.write("blog.html", blog);
        page.open_static("blog.html").await;
        page.wait_until("the frame is ready", async |page| {
            page.eval("return frames[0].document.documentElement.dataset.ready === 'true'")
                .await
        })
        .await;
        let window = Duration::from_millis(700);
        page.assert_stable("the service worker registrations", window, async |page| {
            let look = "navigator.serviceWorker.getRegistrations().then(all => { window.all = all.length; });
                return window.all ?? 0";
            assert_eq!(page.eval::<u32>(look).await, 0);
        })
        .await;
    });
}

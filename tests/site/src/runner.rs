//! Runs one end-to-end test: starts a web server and a browser, calls the test's closure, and prints a report if it
//! fails.

use std::io::{Write, stderr};
use std::panic::resume_unwind;
use std::path::Path;
use std::pin::Pin;
use std::rc::Rc;
use std::sync::LazyLock;
use std::thread;
use std::time::Duration;

use tokio::runtime::{Builder, Runtime};
use tokio::task::LocalSet;
use tokio::time::timeout;

use crate::driver::{built_site, scratch_folder};
use crate::engine::Engine;
use crate::page::Page;
use crate::site::Site;

/// The time limit of a test, generous enough for a slow machine.
const TEST_LIMIT: Duration = Duration::from_secs(400);
/// The time limit of each step after a test: the report, the cleanup and quitting the browser.
pub const CLEANUP_LIMIT: Duration = Duration::from_secs(20);

/// Returns whether the browser is WebKit. In that case it also prints that the current test is not checked, and the
/// caller should return early.
pub fn skipped_in_webkit(reason: &str) -> bool {
    let is_webkit = std::env::var("PAXOS_BROWSER").is_ok_and(|name| name == "webkit");
    if is_webkit {
        let test = thread::current().name().unwrap_or_default().to_owned();
        // Write to standard error directly, because Rust's test runner would capture `eprintln!` in a test that passes.
        writeln!(stderr(), "\nNOT CHECKED in WebKit: {test}: {reason}").expect("stderr is open");
    }
    is_webkit
}

/// Runs a test against the built site. See [`browser_test_on`].
pub fn browser_test(test: impl AsyncFnOnce(Page) + 'static) {
    browser_test_on(&built_site(), test);
}

/// Runs a test against the site in this folder.
///
/// # Panics
/// Panics if the test fails or times out, or if the browser's console has an unexpected message.
pub fn browser_test_on(site: &Path, test: impl AsyncFnOnce(Page) + 'static) {
    block_on(site, Box::new(|page| Box::pin(test(page))));
}

/// A test with its type erased, so that the runner and Tokio's tasks are not compiled again for each test.
type Test = Box<dyn FnOnce(Page) -> Pin<Box<dyn Future<Output = ()>>>>;

fn block_on(site: &Path, test: Test) {
    // All tests share one runtime, because a pooled browser outlives each test.
    static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
        let runtime = Builder::new_multi_thread().enable_all().build();
        runtime.expect("the Tokio runtime starts")
    });
    LocalSet::new().block_on(&RUNTIME, run(site, test));
}

/// Runs the test, checks the console, reports a failure and releases the browser.
async fn run(site: &Path, test: Test) {
    let site = Site::serve(site).await;
    let engine = Engine::start().await;
    let engine = Rc::new(engine.unwrap_or_else(|missing| panic!("{missing}")));
    let page = Page::new(engine.clone(), site.base().to_owned()).await;

    // Run the test in its own task, so that the report can still be made after a panic.
    let ending = timeout(TEST_LIMIT, tokio::task::spawn_local(test(page.clone()))).await;

    let mut console = page.console().await;
    console.retain(|line| !page.is_expected(line));
    let failure = match ending {
        Ok(Ok(())) if console.is_empty() => None,
        Ok(Ok(())) => Some(Failure::Console),
        Ok(Err(failed)) => Some(Failure::Panic(failed.into_panic())),
        Err(_) => Some(Failure::Timeout),
    };
    if failure.is_some()
        && timeout(CLEANUP_LIMIT, report(&page, &console))
            .await
            .is_err()
    {
        eprintln!("the failure report timed out");
    }
    let is_responsive = !matches!(failure, Some(Failure::Timeout));
    let quit = engine.release(is_responsive).await;
    if let (Some(_), Err(error)) = (&failure, &quit) {
        eprintln!("the browser did not quit: {error}");
    }
    match failure {
        // A failed cleanup must fail the test. Otherwise every test would silently start a new browser, and the suite
        // would be slow.
        None => quit.unwrap_or_else(|error| panic!("the browser cannot be reused: {error}")),
        Some(Failure::Console) => panic!("the console is not empty:\n{}", console.join("\n")),
        Some(Failure::Timeout) => panic!("the test did not end within {TEST_LIMIT:?}"),
        Some(Failure::Panic(reason)) => resume_unwind(reason),
    }
}

enum Failure {
    Console,
    Timeout,
    Panic(Box<dyn std::any::Any + Send>),
}

/// Prints the test's actions, the state of the page, the console and the path of a screenshot.
async fn report(page: &Page, console: &[String]) {
    let name = thread::current().name().unwrap_or("test").to_owned();
    let screenshot = scratch_folder().join(format!("{}.png", name.replace("::", "-")));
    let screenshot = match page.screenshot(&screenshot).await {
        Ok(()) => screenshot.display().to_string(),
        Err(error) => format!("none: {error}"),
    };
    let console = match console {
        [] => "empty".to_owned(),
        lines => lines.join("\n  "),
    };
    eprintln!(
        "--- {name} ---\nActions:\n  {}\nPage: {}\nConsole: {console}\nScreenshot: {screenshot}\n",
        page.actions().join("\n  "),
        page.describe().await,
    );
}

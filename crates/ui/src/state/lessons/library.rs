//! Downloads the built-in scenarios that the page does not contain, when it first needs one.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use js_sys::futures::JsFuture;
use js_sys::{Array, Function, Promise};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Response;
use yew::platform::spawn_local;

use crate::base::i18n::{add_catalog, language};
use crate::base::mark;
use crate::scenario::load_library;
use crate::state::{Lessons, Page};

/// The error if the download fails.
pub const NOT_LOADED: &str =
    mark!("The built-in scenarios could not be downloaded. Check the connection and try again.");

/// How long the server may take to answer, in milliseconds.
const PATIENCE: u32 = 12_000;

/// Takes whether the download has succeeded.
type Waiter = Box<dyn FnOnce(bool)>;

thread_local! {
    static WAITING: RefCell<Vec<Waiter>> = const { RefCell::new(Vec::new()) };
}

/// Downloads the scenarios, and returns `None` if that fails. Without their translations, they stay in English.
async fn download() -> Option<()> {
    let window = web_sys::window()?;
    let scenarios = window.fetch_with_str("./library.json");
    let lessons = (!Page::HAS_COURSE).then(|| window.fetch_with_str("./lessons.json"));
    if language() != "en" {
        let url = ["./locales/", language(), ".scenarios.txt"].concat();
        add_catalog(
            &text_of(window.fetch_with_str(&url))
                .await
                .unwrap_or_default(),
        );
    }
    let mut text = text_of(scenarios).await?;
    if let Some(lessons) = lessons {
        text += &text_of(lessons).await?;
    }
    load_library(text).then_some(())
}

async fn text_of(request: Promise) -> Option<String> {
    let timeout = Promise::new(&mut |_, reject: Function| {
        Timeout::new(PATIENCE, move || drop(reject.call0(&JsValue::NULL))).forget();
    });
    let response = JsFuture::from(Promise::race(&Array::of2(&request, &timeout)));
    let text = response.await.ok()?.unchecked_into::<Response>().text();
    JsFuture::from(text.ok()?).await.ok()?.as_string()
}

/// Calls `then` after the download, in the order of the calls to this function.
pub fn after_download(then: impl FnOnce(bool) + 'static) {
    if !is_downloading() {
        spawn_local(async {
            let has_succeeded = download().await.is_some();
            WAITING
                .take()
                .into_iter()
                .for_each(|then| then(has_succeeded));
        });
    }
    WAITING.with_borrow_mut(|all| all.push(Box::new(then)));
}

/// Returns whether a call to [`after_download`] is waiting.
pub fn is_downloading() -> bool {
    WAITING.with_borrow(|all| !all.is_empty())
}

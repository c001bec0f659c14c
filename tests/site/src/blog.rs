//! A third-party page that embeds the playground from another origin, and the methods of [`Page`] that work with such
//! pages and their frames.

use axum::Router;
use axum::handler::Handler;
use axum::http::{HeaderName, HeaderValue, StatusCode, header};
use axum::middleware::map_response;
use axum::response::{Html, Response};
use axum::routing::get;
use tokio::task::JoinHandle;
use tower_http::services::{ServeDir, ServeFile};

use crate::driver::built_site;
use crate::page::Page;
use crate::site::listen;

/// A web server for one HTML page, which runs until this value is dropped. It also serves a copy of the playground's
/// site under `/own/`, and `embed.js` without the rest of the site under `/broken/`.
pub struct Blog {
    port: u16,
    serving: JoinHandle<()>,
}

impl Blog {
    /// Serves `page`, with an optional content security policy.
    pub async fn serve(page: String, policy: Option<String>) -> Self {
        // Without a policy, send a meaningless header instead, so that the response has the same type in both cases.
        let name = match policy {
            Some(_) => header::CONTENT_SECURITY_POLICY,
            None => HeaderName::from_static("x-no-policy"),
        };
        let policy = policy.unwrap_or_default();
        Self::start(move || async move { ([(name, policy)], Html(page)) }, &[]).await
    }

    /// Serves `page`, and adds `headers` to every response, including those for the copy of the site.
    pub async fn with_headers(page: String, headers: &[(&'static str, &'static str)]) -> Self {
        Self::start(move || async move { Html(page) }, headers).await
    }

    async fn start<T: 'static>(
        answer: impl Handler<T, ()>,
        headers: &[(&'static str, &'static str)],
    ) -> Self {
        let (listener, port) = listen().await;
        let site = built_site();
        let headers = headers.to_vec();
        let with_headers = map_response(move |mut response: Response| {
            let headers = headers.clone();
            async move {
                for (name, value) in headers {
                    let value = HeaderValue::from_static(value);
                    response.headers_mut().insert(name, value);
                }
                response
            }
        });
        let app = Router::new()
            .route("/", get(answer))
            .route("/favicon.ico", get(async || StatusCode::NO_CONTENT))
            .route_service("/broken/embed.js", ServeFile::new(site.join("embed.js")))
            .nest_service("/own", ServeDir::new(site))
            .layer(with_headers);
        let serving = tokio::spawn(async move {
            let served = axum::serve(listener, app).await;
            served.expect("axum serves until it is aborted");
        });
        Self { port, serving }
    }

    /// Returns the page's URL. Its origin differs from the site's only by port.
    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}/", self.port)
    }

    /// Returns the page's URL with the host name `localhost`, which the browser treats as cross-site.
    pub fn cross_site_url(&self) -> String {
        format!("http://localhost:{}/", self.port)
    }
}

impl Drop for Blog {
    fn drop(&mut self) {
        self.serving.abort();
    }
}

impl Page {
    /// Returns the URL of the playground's site, with a trailing slash.
    pub fn base_url(&self) -> &str {
        &self.base
    }

    /// Navigates to any URL, without waiting for the playground.
    pub async fn visit(&self, url: &str) {
        self.record_action(format!("visits {url}"));
        let opened = self.session.goto(url).await;
        opened.unwrap_or_else(|error| panic!("the page does not open: {error}"));
    }

    /// Switches to the frame of the `<paxos-playground>` element with this zero-based index, and waits until it is
    /// ready.
    pub async fn enter_embed(&self, number: usize) {
        let script = "const all = document.querySelectorAll('paxos-playground');
            return all[arguments[0]]?.shadowRoot?.querySelector('iframe[src]') ?? null";
        self.enter_frame_found_by(script, number).await;
    }

    /// Switches to the live player of the `<paxos-figure>` with this zero-based index, and waits until it is ready.
    pub async fn enter_live_figure(&self, number: usize) {
        let script = "const figure = document.querySelectorAll('paxos-figure')[arguments[0]];
            return figure?.shadowRoot?.querySelector('paxos-playground')?.shadowRoot?.querySelector('iframe[src]') ?? null";
        self.enter_frame_found_by(script, number).await;
    }

    /// Switches to the plain `<iframe>` with this zero-based index, and waits until it is ready.
    pub async fn enter_iframe(&self, number: usize) {
        let script = "return document.querySelectorAll('iframe')[arguments[0]] ?? null";
        self.enter_frame_found_by(script, number).await;
    }

    /// Switches to the frame that `script` returns for `number`, and waits until it is ready.
    async fn enter_frame_found_by(&self, script: &str, number: usize) {
        let what = format!("embed {number} has a frame");
        let frame = self
            .wait_for(&what, async |page| {
                let found = page.session.execute(script, vec![number.into()]).await?;
                Ok(found.element().ok())
            })
            .await;
        frame.enter_frame().await.expect("a frame can be entered");
        // A cross-site frame may move to another browser process while the script runs. The script then returns null,
        // which counts as not ready.
        let ready = "return document.documentElement?.dataset.ready === 'true'";
        self.wait_until("the frame is ready", async |page| {
            page.eval::<Option<bool>>(ready).await == Some(true)
        })
        .await;
    }

    /// Switches back to the top-level page.
    pub async fn leave_frame(&self) {
        let left = self.session.enter_default_frame().await;
        left.expect("the top-level page exists");
    }

    /// Runs `body` as an async function in the page and returns its result. A thrown error is returned as a string.
    pub async fn eval_async<T: serde::de::DeserializeOwned>(&self, body: &str) -> T {
        let script = format!(
            "const done = arguments[arguments.length - 1];
            (async () => {{ {body} }})().then(done, error => done(String(error)))"
        );
        let answer = self.session.execute_async(script, vec![]).await;
        let answer = answer.unwrap_or_else(|error| panic!("the script failed: {error}"));
        answer
            .convert()
            .unwrap_or_else(|error| panic!("unexpected script result {}: {error}", answer.json()))
    }
}

//! The default web server of a test. It serves the playground's site under a sub-path and nothing else, so that a
//! root-relative URL in the site fails to load.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use axum::Router;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tower_http::cors::{Any, CorsLayer};
use tower_http::services::ServeDir;

/// The URL path of the site on this server.
const SUB_PATH: &str = "/blog/tools/paxos";

/// Binds a local port that no earlier test has used. Browsers separate storage by origin, so a new port has empty
/// storage.
pub async fn listen() -> (TcpListener, u16) {
    static USED: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());
    loop {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await;
        let listener = listener.expect("this machine has a free port");
        let port = listener.local_addr().expect("it was just bound").port();
        if USED.lock().expect("the mutex is not poisoned").insert(port) {
            return (listener, port);
        }
    }
}

/// A web server that serves one folder until it is dropped.
pub struct Site {
    base: String,
    serving: JoinHandle<()>,
}

impl Site {
    /// Serves a folder on a free local port.
    pub async fn serve(folder: &Path) -> Self {
        Self::serve_with(folder, CorsLayer::new()).await
    }

    /// Like [`Site::serve`], but with CORS headers that allow every origin.
    pub async fn serve_with_cors(folder: &Path) -> Self {
        Self::serve_with(folder, CorsLayer::new().allow_origin(Any)).await
    }

    async fn serve_with(folder: &Path, cors: CorsLayer) -> Self {
        let index = folder.join("index.html");
        assert!(
            index.is_file(),
            "{} is missing: run script/test browser instead, which builds a site and tests that",
            index.display()
        );
        let (listener, port) = listen().await;
        let files = ServeDir::new(folder);
        let app = Router::new().nest_service(SUB_PATH, files).layer(cors);
        let serving = tokio::spawn(async move {
            axum::serve(listener, app)
                .await
                .expect("axum serves until it is aborted");
        });
        Self {
            base: format!("http://127.0.0.1:{port}{SUB_PATH}/"),
            serving,
        }
    }

    /// Returns the site's URL, with a trailing slash.
    pub fn base(&self) -> &str {
        &self.base
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        self.serving.abort();
    }
}

/// Returns the root folder of the repository.
pub fn repository() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let top = here.ancestors().nth(2);
    top.expect("this package is in tests/site").to_owned()
}

/// Returns the ids of the lessons in order. Tests take numbers from here, so that a new lesson changes none of them.
pub fn course() -> Vec<&'static str> {
    let list = include_str!("../../../crates/scenario/src/scenario/library.rs");
    let (_, list) = list.split_once("\nlibrary! {").expect("it has the list");
    let lessons = list.lines().map(str::trim);
    let lessons = lessons.take_while(|line| *line != "others {");
    Vec::from_iter(lessons.filter_map(|line| line.strip_prefix('"')?.strip_suffix('"')))
}

/// Returns the number of the lesson with this id, from 1.
pub fn lesson_number(id: &str) -> usize {
    1 + course().iter().position(|it| *it == id).expect("a lesson")
}

/// Returns the name of the button that leads on from the lesson with this id.
pub fn next_lesson(id: &str) -> String {
    format!("Lesson {} of {} →", lesson_number(id) + 1, course().len())
}

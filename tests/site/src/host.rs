//! A web server with a private copy of the site, on which a test can edit files, deploy a new build or go offline. Also
//! has the methods of [`Page`] for reloading and for tabs.

use std::cell::Cell;
use std::convert::Infallible;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime};

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::http::header::CONTENT_TYPE;
use axum::http::{HeaderValue, StatusCode};
use axum::middleware::{Next, from_fn};
use axum::response::{IntoResponse, Response};
use futures_util::stream;
use tokio::task::JoinHandle;
use tokio::time::{sleep, timeout};
use tower_http::services::ServeDir;

use crate::driver::{built_site, scratch_folder};
use crate::page::Page;
use crate::site::{listen, repository};

/// The URL path of the site on this server.
const SUB_PATH: &str = "/lab/paxos";
/// The interval at which the server checks whether it should stop.
const POLL: Duration = Duration::from_millis(20);

/// A web server with a copy of the built site that a test can modify.
pub struct Host {
    base: String,
    folder: PathBuf,
    /// The modification time that changed files get. The server compares it with the date in a browser's conditional
    /// request.
    modified: Cell<SystemTime>,
    /// The name of the file whose download never finishes, if any.
    stalled: Arc<Mutex<Option<String>>>,
    refuses_folders: Arc<AtomicBool>,
    stopping: Arc<AtomicBool>,
    serving: Cell<Option<JoinHandle<()>>>,
}

impl Host {
    /// Serves a copy of the built site on a free local port.
    pub async fn serve() -> Rc<Self> {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        let name = format!("host-{}-{number}", std::process::id());
        let folder = scratch_folder().join(name);
        copy(&built_site(), &folder);
        let (listener, port) = listen().await;
        let stalled = Arc::<Mutex<Option<String>>>::default();
        let stalled_file = stalled.clone();
        let refuses_folders = Arc::<AtomicBool>::default();
        let refuses = refuses_folders.clone();
        let app = Router::new().nest_service(SUB_PATH, ServeDir::new(&folder));
        let app = app.layer(from_fn(move |request: Request, next: Next| {
            let name = stalled_file
                .lock()
                .expect("the mutex is not poisoned")
                .clone();
            let is_stalled = name.is_some_and(|name| request.uri().path().ends_with(&name));
            let refused = refuses.load(Ordering::Relaxed) && request.uri().path().ends_with('/');
            async move {
                if refused {
                    return StatusCode::FORBIDDEN.into_response();
                }
                if is_stalled {
                    let nothing = stream::pending::<Result<Vec<u8>, Infallible>>();
                    let mut answer = Response::new(Body::from_stream(nothing));
                    // Browsers require this content type before they compile WebAssembly from a stream.
                    let kind = HeaderValue::from_static("application/wasm");
                    answer.headers_mut().insert(CONTENT_TYPE, kind);
                    return answer;
                }
                next.run(request).await
            }
        }));
        let stopping = Arc::<AtomicBool>::default();
        let should_stop = stopping.clone();
        let serving = tokio::spawn(async move {
            let serving = axum::serve(listener, app).with_graceful_shutdown(async move {
                while !should_stop.load(Ordering::Relaxed) {
                    sleep(POLL).await;
                }
            });
            serving.await.expect("axum serves until it is stopped");
        });
        Rc::new(Self {
            base: format!("http://127.0.0.1:{port}{SUB_PATH}/"),
            folder,
            modified: Cell::new(SystemTime::now()),
            stalled,
            refuses_folders,
            stopping,
            serving: Cell::new(Some(serving)),
        })
    }

    /// Returns the site's URL, with a trailing slash.
    pub fn base(&self) -> &str {
        &self.base
    }

    /// Stops the server and waits until its connections are closed.
    pub async fn stop(&self) {
        self.stopping.store(true, Ordering::Relaxed);
        if let Some(serving) = self.serving.take() {
            let ended = timeout(Duration::from_secs(20), serving).await;
            ended
                .expect("the server stops in time")
                .expect("the server has not panicked");
        }
    }

    /// Creates or overwrites a file.
    pub fn write(&self, name: &str, text: &str) {
        let file = self.folder.join(name);
        fs::create_dir_all(file.parent().expect("the file is in the site"))
            .expect("the site is writable");
        fs::write(file, text).unwrap_or_else(|error| panic!("{name}: {error}"));
        self.set_modified(name, self.modified.get());
    }

    /// Sets the modification time of every top-level file except the service worker to an hour ago, so that the server
    /// reports the file as unmodified.
    pub fn backdate(&self) {
        for name in self.files().filter(|name| name != "sw.js") {
            self.set_modified(&name, SystemTime::now() - Duration::from_secs(3600));
        }
    }

    /// Makes later downloads of this file start but never finish.
    pub fn stall_download(&self, name: &str) {
        *self.stalled.lock().expect("the mutex is not poisoned") = Some(name.to_owned());
    }

    /// Answers a folder's URL with 403 instead of its `index.html`, as an object store does.
    pub fn refuse_folders(&self) {
        self.refuses_folders.store(true, Ordering::Relaxed);
    }

    /// Renames a file.
    pub fn rename(&self, from: &str, to: &str) {
        let renamed = fs::rename(self.folder.join(from), self.folder.join(to));
        renamed.unwrap_or_else(|error| panic!("{from}: {error}"));
    }

    /// Replaces the text of a file with the result of `change`.
    pub fn edit(&self, name: &str, change: impl FnOnce(String) -> String) {
        self.write(name, &change(self.read(name)));
    }

    /// Returns the text of a file.
    pub fn read(&self, name: &str) -> String {
        let file = self.folder.join(name);
        fs::read_to_string(file).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// Simulates the deployment of a new build called `name`. The name appears in a `<meta>` tag of the page and in a
    /// comment at the end of the JavaScript module, and the style sheet gets a new file name.
    pub fn deploy(&self, name: &str) {
        self.advance_clock();
        self.edit("paxos_playground.js", |text| format!("{text}// {name}\n"));
        let before = self.style_sheet();
        // The length of `name` stands in for the content hash, so two builds need names of different lengths.
        let after = format!("style-{:0>16}.css", name.len());
        fs::rename(self.folder.join(&before), self.folder.join(&after))
            .expect("the style sheet exists");
        let build = format!("<head><meta name=\"build\" content=\"{name}\">");
        self.edit("index.html", |text| {
            text.replace(&before, &after).replacen("<head>", &build, 1)
        });
        self.rebuild_file_list();
    }

    /// Regenerates the service worker's file list, as the last step of a build does.
    pub fn rebuild_file_list(&self) {
        self.advance_clock();
        let script = repository().join("script/site/offline.mjs");
        let run = Command::new("node").arg(script).arg(&self.folder).status();
        assert!(run.expect("node runs").success());
        for name in self.files() {
            if name == "sw.js" || name.ends_with(".html") {
                self.set_modified(&name, self.modified.get());
            }
        }
    }

    /// Regenerates the pages' link previews (the cards that social sites show), as a build with `PAXOS_URL` set to
    /// `url` does. The error is the script's standard error output.
    pub fn rebuild_previews(&self, url: &str) -> Result<(), String> {
        let script = repository().join("script/site/previews.mjs");
        let mut command = Command::new("node");
        command.arg(script).arg(&self.folder);
        let run = command.env("PAXOS_URL", url).output();
        let run = run.expect("node runs");
        let stderr = String::from_utf8_lossy(&run.stderr).into_owned();
        run.status.success().then_some(()).ok_or(stderr)
    }

    /// Advances the modification time for later changes by one second. HTTP dates have a resolution of one second, and
    /// a test may change a file twice within that time.
    pub fn advance_clock(&self) {
        self.modified
            .set(self.modified.get() + Duration::from_secs(1));
    }

    fn set_modified(&self, name: &str, time: SystemTime) {
        let file = File::options().append(true).open(self.folder.join(name));
        let dated = file.and_then(|file| file.set_modified(time));
        dated.unwrap_or_else(|error| panic!("{name}: {error}"));
    }

    fn files(&self) -> impl Iterator<Item = String> {
        let files = fs::read_dir(&self.folder).expect("the folder exists");
        let files = files.flatten().filter(|file| file.path().is_file());
        files.map(|file| file.file_name().to_string_lossy().into_owned())
    }

    fn style_sheet(&self) -> String {
        let mut files = self.files();
        let style = files.find(|name| name.starts_with("style-") && name.ends_with(".css"));
        style.expect("the site has a style sheet")
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        self.stopping.store(true, Ordering::Relaxed);
        // Ignore a failure, because leftover files are harmless.
        let _ = fs::remove_dir_all(&self.folder);
    }
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("the target folder can be written to");
    for file in fs::read_dir(from)
        .unwrap_or_else(|error| panic!("{}: {error}", from.display()))
        .flatten()
    {
        if file.path().is_dir() {
            copy(&file.path(), &to.join(file.file_name()));
        } else {
            fs::copy(file.path(), to.join(file.file_name())).expect("a file can be copied");
        }
    }
}

impl Page {
    /// Opens a page of the site, such as an article, without waiting for the playground. `path` is relative to the
    /// site.
    pub async fn open_static(&self, path: &str) {
        self.record_action(format!("opens {path:?}"));
        let opened = self.session.goto(format!("{}{path}", self.base)).await;
        opened.unwrap_or_else(|error| panic!("the page does not open: {error}"));
    }

    /// Reloads the page as the browser's button does, and waits until it is ready.
    pub async fn reload(&self) {
        self.record_action("reloads".to_owned());
        // Reload from a script, because Firefox's driver would bypass the caches, which the reload button does only
        // with Shift. `window.left` marks the old page.
        let script = "window.left = true; location.reload(); return null";
        self.eval::<()>(script).await;
        // Wait until the new page is ready, and not just loaded: a loaded page stays empty if it is about to be
        // replaced by a newer build.
        let arrived = "return !window.left && document.documentElement?.dataset.ready === 'true'";
        self.wait_for("the page is ready", async |page| {
            let answer = page.session.execute(arrived, vec![]).await?;
            Ok((answer.json().as_bool() == Some(true)).then_some(()))
        })
        .await;
        sleep(Duration::from_millis(50)).await;
    }

    /// Opens another tab and switches to it.
    pub async fn open_tab(&self) {
        self.record_action("opens a tab".to_owned());
        if self.tabs.borrow().is_empty() {
            let first = self.session.window().await.expect("the session has a tab");
            self.tabs.borrow_mut().push(first);
        }
        let tab = self.engine.new_tab().await.expect("a browser has tabs");
        self.tabs.borrow_mut().push(tab.clone());
        self.session
            .switch_to_window(tab)
            .await
            .expect("the new tab is open");
    }

    /// Switches to the tab with this zero-based index.
    pub async fn switch_to_tab(&self, number: usize) {
        self.record_action(format!("goes to tab {number}"));
        let tab = self.tabs.borrow()[number].clone();
        let there = self.session.switch_to_window(tab).await;
        there.expect("the tab is open");
        let shown = self.engine.show_tab(number).await;
        shown.expect("the tab comes to the foreground");
    }
}

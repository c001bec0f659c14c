//! Starts WebKitGTK and its driver on a virtual X display. The browser window is `webkit_window.py`, which implements
//! the operations that WebDriver and MiniBrowser lack. Pages receive touch input as mouse input.

use std::cell::Cell;
use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use thirtyfour::error::WebDriverError;
use thirtyfour::{WebDriver, WindowHandle};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpStream, UnixStream};
use tokio::time::{Duration, sleep};

use crate::driver::{Profile, connect, find_program, held, start_telling};
use crate::engine::Outcome;
use crate::running::Running;
use crate::site::repository;

/// The interval between two checks of the driver's port or the window's size, and the maximum number of checks.
const POLL: Duration = Duration::from_millis(10);
const LOOKS: u32 = 1_000;
/// The Python interpreter for which Debian installs the GTK bindings.
const PYTHON: &str = "/usr/bin/python3";

/// One test's connection to WebKit: the WebDriver session, and the folder with the window's control socket and console
/// file.
pub struct WebKit {
    pub session: WebDriver,
    pub running: Cell<Option<Running>>,
    folder: PathBuf,
    /// The number of bytes of the console file that have been returned.
    read: Cell<usize>,
}

impl WebKit {
    /// Opens a new tab in an idle or newly started browser.
    ///
    /// # Errors
    /// Fails if the driver or Xvfb is missing. The message says how to install it.
    pub async fn start() -> Outcome<Self> {
        let running = Running::take(start).await?;
        let webkit = Self {
            session: running.session.clone(),
            folder: running.profile.0.clone(),
            running: Cell::new(Some(running)),
            read: Cell::new(0),
        };
        // Discard the console messages of earlier tests.
        webkit.console().await?;
        let tab = webkit.new_tab().await?;
        let turned = webkit.session.switch_to_window(tab).await;
        turned.map_err(said)?;
        webkit.screen(1440, 900).await?;
        Ok(webkit)
    }

    /// Removes this test's init scripts, preferences and stored data.
    pub async fn forget(&self) -> Outcome<()> {
        self.order(json!(["forget"])).await
    }

    /// Opens another tab in the foreground. It shares the storage of the other tabs.
    pub async fn new_tab(&self) -> Outcome<WindowHandle> {
        self.session.new_tab().await.map_err(said)
    }

    pub async fn before_load(&self, script: &str) -> Outcome<()> {
        self.order(json!(["before_load", script])).await
    }

    pub async fn console(&self) -> Outcome<Vec<String>> {
        let console = fs::read_to_string(self.folder.join("console"));
        let console = console.map_err(|error| error.to_string())?;
        let end = console.rfind('\n').map_or(0, |last| last + 1);
        let news = &console[self.read.replace(end)..end];
        let of_pages = |line: &&str| line.contains("CONSOLE ") || line.starts_with("LOAD ");
        Ok(news.lines().filter(of_pages).map(str::to_owned).collect())
    }

    pub async fn screen(&self, width: u32, height: u32) -> Outcome<()> {
        self.order(json!(["resize", width, height])).await?;
        let script = "return innerWidth === arguments[0] && innerHeight === arguments[1]";
        for _ in 0..LOOKS {
            let arguments = vec![width.into(), height.into()];
            let fits = self.session.execute(script, arguments).await;
            let fits = fits.map_err(|error| error.to_string())?;
            if fits.json() == &Value::Bool(true) {
                return Ok(());
            }
            sleep(POLL).await;
        }
        Err(format!("the window does not become {width} by {height}"))
    }

    pub async fn prefer(&self, feature: &str, value: &str) -> Outcome<()> {
        self.order(json!(["prefer", feature, value])).await
    }

    pub async fn show_tab(&self, number: usize) -> Outcome<()> {
        // The window's first tab is the empty home tab.
        self.order(json!(["show", number + 1])).await
    }

    /// Takes the screenshot from the X display. The driver would wait for a new frame, which an idle page never draws.
    pub async fn picture(&self, file: &Path) -> Outcome<()> {
        self.order(json!(["picture", file])).await
    }

    /// Sends a command to `webkit_window.py` and waits for it to finish.
    async fn order(&self, order: Value) -> Outcome<()> {
        let done = async {
            let mut window = UnixStream::connect(self.folder.join("control")).await?;
            window.write_all(format!("{order}\n").as_bytes()).await?;
            let mut answer = String::new();
            BufReader::new(window).read_line(&mut answer).await?;
            Ok::<_, std::io::Error>(answer)
        };
        match done.await {
            Ok(answer) if answer == "done\n" => Ok(()),
            Ok(answer) => Err(format!("{order}: {answer}")),
            Err(error) => Err(format!("{order}: {error}")),
        }
    }
}

/// Starts Xvfb, the driver and a browser window with a new profile folder.
async fn start() -> Outcome<Running> {
    let driver = find_program(&["WebKitWebDriver"])?;
    let screen = find_program(&["Xvfb"])?;
    let profile = Profile::new();
    let command = || {
        let mut command = held(&screen, &profile);
        command.args(["-displayfd", "1", "-nolisten", "tcp"]);
        command.args(["-screen", "0", "1600x1200x24"]);
        command
    };
    let (screen, display) = start_telling(command, |line| line.parse::<u32>().ok()).await;
    let port = free_port();
    let mut command = held(&driver, &profile);
    command
        .arg(format!("--port={port}"))
        .env("DISPLAY", format!(":{display}"))
        .env("GDK_BACKEND", "x11")
        .env("GSETTINGS_BACKEND", "memory")
        .env("XDG_RUNTIME_DIR", &profile.0)
        .env("WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS", "1")
        // On Linux x64, WebKit's JIT can make safe WebAssembly trap: see docs/testing.md.
        .env("JSC_useWasmOSR", "0")
        .env("JSC_useConcurrentJIT", "0")
        .env_remove("WAYLAND_DISPLAY");
    let driver = command.spawn().map_err(|error| error.to_string())?;
    listens(port).await?;
    let script = repository().join("tests/site/src/webkit_window.py");
    let args = [script.as_path(), &profile.0];
    let wanted = json!({ "webkitgtk:browserOptions": { "binary": PYTHON, "args": args } });
    let session = connect(port, wanted).await;
    Ok(Running {
        home: session.window().await.map_err(said)?,
        address: String::new(),
        session,
        processes: vec![driver, screen],
        profile,
    })
}

fn said(error: WebDriverError) -> String {
    error.to_string()
}

/// Returns a port that is free now. The driver cannot choose one itself.
fn free_port() -> u16 {
    let listener = TcpListener::bind(("127.0.0.1", 0)).expect("this machine has a free port");
    listener.local_addr().expect("it was just bound").port()
}

/// Waits until the driver accepts connections on `port`.
async fn listens(port: u16) -> Outcome<()> {
    for _ in 0..LOOKS {
        if TcpStream::connect(("127.0.0.1", port)).await.is_ok() {
            return Ok(());
        }
        sleep(POLL).await;
    }
    Err(format!("WebKitWebDriver does not listen on port {port}"))
}

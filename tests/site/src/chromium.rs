//! Starts Chromium and implements the operations that WebDriver lacks with the Chrome DevTools Protocol.

use std::cell::Cell;
use std::fs;

use serde_json::{Value, json};
use thirtyfour::{WebDriver, WindowHandle};

use crate::connection::Connection;
use crate::driver::{Profile, connect, find_program, spawn_and_parse, supervised};
use crate::engine::BrowserResult;
use crate::pool::PooledBrowser;

/// Chromium asks for the icon of a page so late that its test may have stopped the server. That failure is ignored.
const LATE_ICON: &str = "/favicon.ico - Failed to load resource: net::ERR_CONNECTION_REFUSED";

/// The flags for a headless browser without background network traffic.
const FLAGS: [&str; 10] = [
    "--headless=new",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-dev-shm-usage",
    "--window-size=1440,900",
];

/// One test's connection to Chromium: the WebDriver session, and a DevTools socket to the browser itself, because the
/// driver addresses only tabs.
///
/// Tests share one browser context. A context per test would need a window per test, and those windows would use about
/// a sixth of the machine's capacity.
pub struct Chromium {
    pub session: WebDriver,
    pub browser_process: Cell<Option<PooledBrowser>>,
    devtools: Connection,
}

impl Chromium {
    /// Opens a new tab in an idle or newly started browser.
    ///
    /// # Errors
    /// Fails if the browser or its driver is missing. The message says how to install the missing program.
    pub async fn start() -> BrowserResult<Self> {
        let browser_process = PooledBrowser::take(start).await?;
        let devtools = Connection::connect(&browser_process.url).await;
        let chromium = Self {
            session: browser_process.session.clone(),
            browser_process: Cell::new(Some(browser_process)),
            devtools,
        };
        let tab = chromium.new_tab().await?;
        let switched = chromium.session.switch_to_window(tab).await;
        switched.map_err(|error| error.to_string())?;
        // Discard the console messages of earlier tests.
        chromium.console().await?;
        Ok(chromium)
    }

    /// Opens another tab in the foreground. It shares the storage of the other tabs.
    pub async fn new_tab(&self) -> BrowserResult<WindowHandle> {
        let empty = json!({ "url": "about:blank" });
        let tab = self.devtools.command("Target.createTarget", empty).await?;
        let tab = tab["targetId"].as_str().expect("the new tab has an id");
        Ok(WindowHandle::from(tab.to_owned()))
    }

    pub async fn add_init_script(&self, script: &str) -> BrowserResult<()> {
        let params = json!({ "source": script });
        self.command("Page.addScriptToEvaluateOnNewDocument", params)
            .await
    }

    pub async fn console(&self) -> BrowserResult<Vec<String>> {
        let entries = self.session.browser_log().await;
        let entries = entries.map_err(|error| error.to_string())?;
        let lines = entries
            .into_iter()
            .filter(|entry| !entry.message.ends_with(LATE_ICON))
            .map(|entry| format!("{}: {}", entry.level, entry.message));
        Ok(lines.collect())
    }

    pub async fn set_viewport(&self, width: u32, height: u32) -> BrowserResult<()> {
        let phone = width < 600;
        let metrics =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": phone });
        self.command("Emulation.setDeviceMetricsOverride", metrics)
            .await?;
        let touch = json!({ "enabled": phone });
        self.command("Emulation.setTouchEmulationEnabled", touch)
            .await
    }

    pub async fn emulate_media(&self, feature: &str, value: &str) -> BrowserResult<()> {
        let media = match feature {
            "media" => json!({ "media": value }),
            _ => json!({ "features": [{ "name": feature, "value": value }] }),
        };
        self.command("Emulation.setEmulatedMedia", media).await
    }

    /// Double-clicks with explicit counts. The driver would count by time, and see two single clicks on a slow machine.
    pub async fn double_click(&self, x: f64, y: f64) -> BrowserResult<()> {
        for count in [1, 2] {
            for kind in ["mousePressed", "mouseReleased"] {
                let event =
                    json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": count });
                self.command("Input.dispatchMouseEvent", event).await?;
            }
            tokio::time::sleep(std::time::Duration::from_millis(150)).await;
        }
        Ok(())
    }

    async fn command(&self, name: &str, params: Value) -> BrowserResult<()> {
        let done = self.session.cdp().send_raw(name, params).await;
        done.map(drop).map_err(|error| error.to_string())
    }
}

/// Starts the driver and a browser with a new profile.
async fn start() -> BrowserResult<PooledBrowser> {
    let browser = find_program(&["chromium", "google-chrome"])?;
    let driver = find_program(&["chromedriver"])?;
    let folder = Profile::new();
    let command = || {
        let mut command = supervised(&driver, &folder);
        command.arg("--port=0");
        command
    };
    let (driver, port) = spawn_and_parse(command, parse_port).await;
    let profile = format!("--user-data-dir={}", folder.0.display());
    let args: Vec<&str> = FLAGS.into_iter().chain([profile.as_str()]).collect();
    let capabilities = json!({
        "browserName": "chrome",
        "goog:chromeOptions": { "binary": browser, "args": args },
        "goog:loggingPrefs": { "browser": "ALL" },
    });
    let session = connect(port, capabilities).await;
    let contents = fs::read_to_string(folder.0.join("DevToolsActivePort"));
    let contents = contents.map_err(|error| error.to_string())?;
    let (port, path) = contents
        .split_once('\n')
        .expect("DevToolsActivePort has a port and a path");
    let home = session.window().await;
    Ok(PooledBrowser {
        home: home.map_err(|error| error.to_string())?,
        url: format!("ws://127.0.0.1:{port}{path}"),
        session,
        processes: vec![driver],
        profile: folder,
    })
}

/// Parses the port from the line in which the driver announces it.
fn parse_port(line: &str) -> Option<u16> {
    let (_, port) = line.split_once("started successfully on port ")?;
    port.trim_end_matches('.').parse().ok()
}

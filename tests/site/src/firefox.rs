//! Starts Firefox and implements the operations that WebDriver lacks with WebDriver BiDi and privileged scripts.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;

use http::Method;
use serde_json::{Value, json};
use thirtyfour::common::command::FormatRequestData;
use thirtyfour::error::WebDriverError;
use thirtyfour::{RequestData, SessionId, WebDriver, WindowHandle};

use crate::connection::Connection;
use crate::driver::{Profile, connect, find_program, spawn_and_parse, supervised};
use crate::engine::BrowserResult;
use crate::pool::PooledBrowser;

/// The BiDi events that are reported as console lines.
const EVENTS: [&str; 3] = [
    "log.entryAdded",
    "network.responseCompleted",
    "network.fetchError",
];

/// Preferences that start helper processes which no test needs. They are turned off, which halves a test's startup
/// time.
const HELPER_PROCESSES: [&str; 3] = [
    "dom.ipc.processPrelaunch.enabled",
    "browser.tabs.remote.separatePrivilegedContentProcess",
    "extensions.webextensions.remote",
];

/// The frame rate preference, with a low value. Without a GPU, drawing takes most of the CPU time, and no test needs a
/// higher rate.
const FRAME_RATE: (&str, u32) = ("layout.frame_rate", 30);

/// Milliseconds after which a touch is no longer a tap, and becomes a long press. The limits are raised because the
/// driver sends the two halves of a tap separately, and on a busy machine they arrive further apart than the default of
/// 300.
const TAP_LIMITS: [(&str, u32); 2] = [
    ("apz.max_tap_time", 10_000),
    ("ui.click_hold_context_menus.delay", 10_000),
];

/// The preference for overlay scrollbars, which phones have.
const SCROLLBARS: &str = "ui.useOverlayScrollbars";
/// The preference for the color scheme: 0 is dark, and 1 is light.
const COLOR_SCHEME: &str = "layout.css.prefers-color-scheme.content-override";
const MOTION: &str = "ui.prefersReducedMotion";
/// The preferences that tests change, and that are reset after each test.
const CHANGED_PREFERENCES: [&str; 3] = [SCROLLBARS, COLOR_SCHEME, MOTION];

/// The console message for a frame that is removed while the service worker is loading the frame's page. It is ignored.
/// The message for a real failure has a URL between the quotes, so it does not match.
const ABORTED_FRAME: &str = "Failed to load ‘’. A ServiceWorker intercepted the request";

/// One test's connection to Firefox: the WebDriver session, a BiDi socket and a user context (container) with separate
/// storage.
pub struct Firefox {
    pub session: WebDriver,
    pub browser_process: Cell<Option<PooledBrowser>>,
    bidi: Connection,
    container: String,
    /// The ids of this test's init scripts.
    preloaded: RefCell<Vec<Value>>,
}

impl Firefox {
    /// Opens a tab in a new user context of an idle or newly started browser.
    ///
    /// # Errors
    /// Fails if the browser or its driver is missing. The message says how to install the missing program.
    pub async fn start() -> BrowserResult<Self> {
        let browser_process = PooledBrowser::take(start).await?;
        let bidi = Connection::connect(&browser_process.url).await;
        let subscribed = bidi.command("session.subscribe", json!({ "events": EVENTS }));
        subscribed.await?;
        let container = bidi.command("browser.createUserContext", json!({})).await?;
        let container = container["userContext"].as_str();
        let firefox = Self {
            session: browser_process.session.clone(),
            container: container.expect("the user context has an id").to_owned(),
            browser_process: Cell::new(Some(browser_process)),
            bidi,
            preloaded: RefCell::default(),
        };
        let tab = firefox.new_tab().await?;
        let switched = firefox.session.switch_to_window(tab).await;
        switched.map_err(error_text)?;
        Ok(firefox)
    }

    /// Removes this test's init scripts, preferences and user context.
    pub async fn reset(&self) -> BrowserResult<()> {
        for script in self.preloaded.take() {
            self.command("script.removePreloadScript", json!({ "script": script }))
                .await?;
        }
        let script = "for (const it of arguments) Services.prefs.clearUserPref(it)";
        self.run_privileged(script, CHANGED_PREFERENCES.map(Value::from).into())
            .await?;
        let container = json!({ "userContext": self.container });
        self.command("browser.removeUserContext", container).await
    }

    /// Opens another tab of the same user context in the foreground.
    pub async fn new_tab(&self) -> BrowserResult<WindowHandle> {
        let tab = json!({ "type": "tab", "userContext": self.container });
        let tab = self.bidi.command("browsingContext.create", tab).await?;
        let tab = tab["context"].as_str().expect("the new tab has an id");
        Ok(WindowHandle::from(tab.to_owned()))
    }

    pub async fn add_init_script(&self, script: &str) -> BrowserResult<()> {
        let declaration = json!({ "functionDeclaration": format!("() => {{ {script} }}") });
        let added = self.bidi.command("script.addPreloadScript", declaration);
        let script = added.await?["script"].take();
        self.preloaded.borrow_mut().push(script);
        Ok(())
    }

    pub async fn console(&self) -> BrowserResult<Vec<String>> {
        // After this round trip, all earlier events have arrived.
        self.command("session.status", json!({})).await?;
        Ok(self.bidi.events().iter().filter_map(console_line).collect())
    }

    pub async fn set_viewport(&self, width: u32, height: u32) -> BrowserResult<()> {
        let phone = width < 600;
        self.set_preference(SCROLLBARS, i32::from(phone)).await?;
        let window = self.session.window().await.map_err(error_text)?.to_string();
        let params = json!({ "context": window, "viewport": { "width": width, "height": height } });
        self.command("browsingContext.setViewport", params).await
    }

    pub async fn emulate_media(&self, feature: &str, value: &str) -> BrowserResult<()> {
        match feature {
            "prefers-color-scheme" => {
                self.set_preference(COLOR_SCHEME, i32::from(value != "dark"))
                    .await
            }
            "prefers-reduced-motion" => {
                self.set_preference(MOTION, i32::from(value == "reduce"))
                    .await
            }
            "media" => {
                let script =
                    "gBrowser.selectedBrowser.browsingContext.mediumOverride = arguments[0]";
                self.run_privileged(script, vec![value.into()]).await
            }
            _ => Err(format!("{feature} is not known")),
        }
    }

    pub async fn refocus_page(&self) -> BrowserResult<()> {
        let here = self.session.execute("return document.hasFocus()", vec![]);
        match here.await.map_err(error_text)?.json() {
            Value::Bool(true) => Ok(()),
            _ => {
                self.run_privileged("gBrowser.selectedBrowser.focus()", vec![])
                    .await
            }
        }
    }

    /// Sets an integer preference of the browser.
    async fn set_preference(&self, name: &str, value: i32) -> BrowserResult<()> {
        let script = "Services.prefs.setIntPref(...arguments)";
        self.run_privileged(script, vec![name.into(), value.into()])
            .await
    }

    /// Runs a script in the browser's privileged (chrome) context.
    async fn run_privileged(&self, script: &str, arguments: Vec<Value>) -> BrowserResult<()> {
        let script = format!("{script}; return null");
        self.session
            .cmd(SetContext("chrome"))
            .await
            .map_err(error_text)?;
        let done = self.session.execute(&script, arguments).await;
        self.session
            .cmd(SetContext("content"))
            .await
            .map_err(error_text)?;
        done.map(drop).map_err(error_text)
    }

    async fn command(&self, method: &str, params: Value) -> BrowserResult<()> {
        let done = self.bidi.command(method, params).await;
        done.map(drop)
    }
}

/// Starts the driver and a browser with a new profile.
async fn start() -> BrowserResult<PooledBrowser> {
    let browser = find_program(&["firefox-esr", "firefox"])?;
    let driver = find_program(&["geckodriver"])?;
    let profile = Profile::new();
    let command = || {
        let mut command = supervised(&driver, &profile);
        command.args(["--port=0", "--websocket-port=0", "--allow-system-access"]);
        command.envs([
            ("MOZ_HEADLESS_WIDTH", "1440"),
            ("MOZ_HEADLESS_HEIGHT", "900"),
        ]);
        command
    };
    let (driver, port) = spawn_and_parse(command, parse_port).await;
    let mut prefs = HashMap::from(HELPER_PROCESSES.map(|name| (name, json!(false))));
    prefs.insert(FRAME_RATE.0, json!(FRAME_RATE.1));
    prefs.extend(TAP_LIMITS.map(|(name, limit)| (name, json!(limit))));
    let capabilities = json!({
        "browserName": "firefox",
        "webSocketUrl": true,
        "moz:firefoxOptions": {
            "binary": browser,
            "args": ["-headless", "-profile", profile.0],
            "prefs": prefs,
        },
    });
    let session = connect(port, capabilities).await;
    let url = session.handle().capabilities().get("webSocketUrl").cloned();
    let url = url.and_then(|it| it.as_str().map(str::to_owned));
    Ok(PooledBrowser {
        home: session.window().await.map_err(error_text)?,
        url: url.expect("the session has the requested BiDi URL"),
        session,
        processes: vec![driver],
        profile,
    })
}

fn error_text(error: WebDriverError) -> String {
    error.to_string()
}

/// Formats a BiDi event as a console line, if it is a console message or a failed request that matters.
fn console_line(event: &Value) -> Option<String> {
    let params = &event["params"];
    let url = params["request"]["url"].as_str().unwrap_or_default();
    match event["method"].as_str()? {
        "log.entryAdded" => {
            let line = format!("{}: {}", params["level"], params["text"]);
            (!line.contains(ABORTED_FRAME)).then_some(line)
        }
        "network.responseCompleted" => {
            let status = params["response"]["status"].as_u64()?;
            (status >= 400).then(|| format!("{status}: {url}"))
        }
        "network.fetchError" => {
            let why = params["errorText"].as_str()?;
            // Ignore requests that were canceled because the page was left or a worker ended, and the generic failure
            // of the frame of an embedded playground.
            let left = ["NS_BINDING_ABORTED", "NS_BASE_STREAM_CLOSED"].contains(&why);
            let frame = why == "NS_ERROR_FAILURE" && url.contains("/index.html?embed");
            (!left && !frame).then(|| format!("{why}: {url}"))
        }
        _ => None,
    }
}

/// Parses the port from the line in which the driver announces it.
fn parse_port(line: &str) -> Option<u16> {
    let (_, url) = line.split_once("Listening on ")?;
    url.rsplit_once(':')?.1.trim().parse().ok()
}

/// The geckodriver command that selects where scripts run: `content` (the page) or `chrome` (the browser).
#[derive(Debug)]
struct SetContext(&'static str);

impl FormatRequestData for SetContext {
    fn format_request(&self, session: &SessionId) -> RequestData {
        let path = format!("session/{session}/moz/context");
        RequestData::new(Method::POST, path).add_body(json!({ "context": self.0 }))
    }
}

//! Starts Firefox and implements the operations that WebDriver lacks with WebDriver BiDi and privileged scripts.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;

use http::Method;
use serde_json::{Value, json};
use thirtyfour::common::command::FormatRequestData;
use thirtyfour::error::WebDriverError;
use thirtyfour::{RequestData, SessionId, WebDriver, WindowHandle};

use crate::driver::{Profile, connect, find_program, held, start_telling};
use crate::engine::Outcome;
use crate::running::Running;
use crate::wire::Wire;

/// The BiDi events that are reported as console lines.
const HEARD: [&str; 3] = [
    "log.entryAdded",
    "network.responseCompleted",
    "network.fetchError",
];

/// Preferences for helper processes that no test needs. Turning them off halves a test's startup time.
const QUICK: [&str; 3] = [
    "dom.ipc.processPrelaunch.enabled",
    "browser.tabs.remote.separatePrivilegedContentProcess",
    "extensions.webextensions.remote",
];

/// The frame rate preference. Without a GPU, drawing is most of the work, and no test needs a higher rate.
const FRAMES: (&str, u32) = ("layout.frame_rate", 30);

/// Milliseconds after which a touch is no longer a tap, and becomes a long press. The driver sends the two halves of a
/// tap separately, and on a busy machine they arrive further apart than the default of 300.
const TAP_LIMITS: [(&str, u32); 2] = [
    ("apz.max_tap_time", 10_000),
    ("ui.click_hold_context_menus.delay", 10_000),
];

/// The preferences that tests change, and that are reset after each test.
const SCROLLBARS: &str = "ui.useOverlayScrollbars";
const COLOURS: &str = "layout.css.prefers-color-scheme.content-override";
const MOTION: &str = "ui.prefersReducedMotion";
const SET: [&str; 3] = [SCROLLBARS, COLOURS, MOTION];

/// The console message for a frame that is removed while the service worker is loading its page. It is ignored: the
/// message for a real failure includes the URL.
const UNNAMED: &str = "Failed to load ‘’. A ServiceWorker intercepted the request";

/// One test's connection to Firefox: the WebDriver session, a BiDi socket and a user context (container) with separate
/// storage.
pub struct Firefox {
    pub session: WebDriver,
    pub running: Cell<Option<Running>>,
    bidi: Wire,
    container: String,
    preloaded: RefCell<Vec<Value>>,
}

impl Firefox {
    /// Opens a tab in a new user context of an idle or newly started browser.
    ///
    /// # Errors
    /// Fails if the browser or its driver is missing. The message says how to install it.
    pub async fn start() -> Outcome<Self> {
        let running = Running::take(start).await?;
        let bidi = Wire::connect(&running.address).await;
        let subscribed = bidi.command("session.subscribe", json!({ "events": HEARD }));
        subscribed.await?;
        let container = bidi.command("browser.createUserContext", json!({})).await?;
        let container = container["userContext"].as_str();
        let firefox = Self {
            session: running.session.clone(),
            container: container.expect("the user context has an id").to_owned(),
            running: Cell::new(Some(running)),
            bidi,
            preloaded: RefCell::default(),
        };
        let tab = firefox.new_tab().await?;
        let turned = firefox.session.switch_to_window(tab).await;
        turned.map_err(said)?;
        Ok(firefox)
    }

    /// Removes this test's init scripts, preferences and user context.
    pub async fn forget(&self) -> Outcome<()> {
        for script in self.preloaded.take() {
            self.command("script.removePreloadScript", json!({ "script": script }))
                .await?;
        }
        let script = "for (const it of arguments) Services.prefs.clearUserPref(it)";
        self.within(script, SET.map(Value::from).into()).await?;
        let container = json!({ "userContext": self.container });
        self.command("browser.removeUserContext", container).await
    }

    /// Opens another tab of the same user context in the foreground.
    pub async fn new_tab(&self) -> Outcome<WindowHandle> {
        let tab = json!({ "type": "tab", "userContext": self.container });
        let tab = self.bidi.command("browsingContext.create", tab).await?;
        let tab = tab["context"].as_str().expect("the new tab has an id");
        Ok(WindowHandle::from(tab.to_owned()))
    }

    pub async fn before_load(&self, script: &str) -> Outcome<()> {
        let declaration = json!({ "functionDeclaration": format!("() => {{ {script} }}") });
        let added = self.bidi.command("script.addPreloadScript", declaration);
        let script = added.await?["script"].take();
        self.preloaded.borrow_mut().push(script);
        Ok(())
    }

    pub async fn console(&self) -> Outcome<Vec<String>> {
        // After this round trip, all earlier events have arrived.
        self.command("session.status", json!({})).await?;
        Ok(self.bidi.events().iter().filter_map(complaint).collect())
    }

    pub async fn screen(&self, width: u32, height: u32) -> Outcome<()> {
        let phone = width < 600;
        self.set(SCROLLBARS, i32::from(phone)).await?;
        let window = self.session.window().await.map_err(said)?.to_string();
        let params = json!({ "context": window, "viewport": { "width": width, "height": height } });
        self.command("browsingContext.setViewport", params).await
    }

    pub async fn prefer(&self, feature: &str, value: &str) -> Outcome<()> {
        match feature {
            "prefers-color-scheme" => self.set(COLOURS, i32::from(value != "dark")).await,
            "prefers-reduced-motion" => self.set(MOTION, i32::from(value == "reduce")).await,
            "media" => {
                let script =
                    "gBrowser.selectedBrowser.browsingContext.mediumOverride = arguments[0]";
                self.within(script, vec![value.into()]).await
            }
            _ => Err(format!("{feature} is not known")),
        }
    }

    pub async fn come_back(&self) -> Outcome<()> {
        let here = self.session.execute("return document.hasFocus()", vec![]);
        match here.await.map_err(said)?.json() {
            Value::Bool(true) => Ok(()),
            _ => {
                self.within("gBrowser.selectedBrowser.focus()", vec![])
                    .await
            }
        }
    }

    /// Sets an integer preference of the browser.
    async fn set(&self, name: &str, value: i32) -> Outcome<()> {
        let script = "Services.prefs.setIntPref(...arguments)";
        self.within(script, vec![name.into(), value.into()]).await
    }

    /// Runs a script in the browser's privileged (chrome) context.
    async fn within(&self, script: &str, arguments: Vec<Value>) -> Outcome<()> {
        let script = format!("{script}; return null");
        self.session.cmd(Context("chrome")).await.map_err(said)?;
        let done = self.session.execute(&script, arguments).await;
        self.session.cmd(Context("content")).await.map_err(said)?;
        done.map(drop).map_err(said)
    }

    async fn command(&self, method: &str, params: Value) -> Outcome<()> {
        let done = self.bidi.command(method, params).await;
        done.map(drop)
    }
}

/// Starts the driver and a browser with a new profile.
async fn start() -> Outcome<Running> {
    let browser = find_program(&["firefox-esr", "firefox"])?;
    let driver = find_program(&["geckodriver"])?;
    let profile = Profile::new();
    let command = || {
        let mut command = held(&driver, &profile);
        command.args(["--port=0", "--websocket-port=0", "--allow-system-access"]);
        command.envs([
            ("MOZ_HEADLESS_WIDTH", "1440"),
            ("MOZ_HEADLESS_HEIGHT", "900"),
        ]);
        command
    };
    let (driver, port) = start_telling(command, port).await;
    let mut prefs = HashMap::from(QUICK.map(|name| (name, json!(false))));
    prefs.insert(FRAMES.0, json!(FRAMES.1));
    prefs.extend(TAP_LIMITS.map(|(name, limit)| (name, json!(limit))));
    let wanted = json!({
        "browserName": "firefox",
        "webSocketUrl": true,
        "moz:firefoxOptions": {
            "binary": browser,
            "args": ["-headless", "-profile", profile.0],
            "prefs": prefs,
        },
    });
    let session = connect(port, wanted).await;
    let address = session.handle().capabilities().get("webSocketUrl").cloned();
    let address = address.and_then(|it| it.as_str().map(str::to_owned));
    Ok(Running {
        home: session.window().await.map_err(said)?,
        address: address.expect("the session has the requested BiDi URL"),
        session,
        processes: vec![driver],
        profile,
    })
}

fn said(error: WebDriverError) -> String {
    error.to_string()
}

/// Formats a BiDi event as a console line, if it is a console message or a failed request that matters.
fn complaint(event: &Value) -> Option<String> {
    let params = &event["params"];
    let address = params["request"]["url"].as_str().unwrap_or_default();
    match event["method"].as_str()? {
        "log.entryAdded" => {
            let line = format!("{}: {}", params["level"], params["text"]);
            (!line.contains(UNNAMED)).then_some(line)
        }
        "network.responseCompleted" => {
            let status = params["response"]["status"].as_u64()?;
            (status >= 400).then(|| format!("{status}: {address}"))
        }
        "network.fetchError" => {
            let why = params["errorText"].as_str()?;
            // The request was canceled because the page was left or the worker ended.
            let left = ["NS_BINDING_ABORTED", "NS_BASE_STREAM_CLOSED"].contains(&why);
            let frame = why == "NS_ERROR_FAILURE" && address.contains("/index.html?embed");
            (!left && !frame).then(|| format!("{why}: {address}"))
        }
        _ => None,
    }
}

/// Parses the port from the line in which the driver announces it.
fn port(line: &str) -> Option<u16> {
    let (_, address) = line.split_once("Listening on ")?;
    address.rsplit_once(':')?.1.trim().parse().ok()
}

/// The geckodriver command that selects where scripts run: `content` (the page) or `chrome` (the browser).
#[derive(Debug)]
struct Context(&'static str);

impl FormatRequestData for Context {
    fn format_request(&self, session: &SessionId) -> RequestData {
        let path = format!("session/{session}/moz/context");
        RequestData::new(Method::POST, path).add_body(json!({ "context": self.0 }))
    }
}

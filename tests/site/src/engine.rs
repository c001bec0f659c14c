//! Selects the browser that `PAXOS_BROWSER` names, and dispatches the operations that differ between browsers.

use std::env;
use std::path::Path;

use thirtyfour::{WebDriver, WindowHandle};
use tokio::time::timeout;

use crate::chromium::Chromium;
use crate::firefox::Firefox;
use crate::story::END_LIMIT;
use crate::webkit::WebKit;

/// The result of a browser operation, with a readable message as its error.
pub type Outcome<T> = Result<T, String>;

/// The browser of one test, with the operations that standard WebDriver lacks.
pub enum Engine {
    Chromium(Box<Chromium>),
    Firefox(Box<Firefox>),
    WebKit(Box<WebKit>),
}

impl Engine {
    /// Opens a clean tab in the browser that `PAXOS_BROWSER` names. The default is Chromium.
    pub async fn start() -> Outcome<Self> {
        let name = env::var("PAXOS_BROWSER").unwrap_or_default();
        match name.as_str() {
            "" | "chromium" => {
                let it = Chromium::start().await?;
                Ok(Self::Chromium(Box::new(it)))
            }
            "firefox" => {
                let it = Firefox::start().await?;
                Ok(Self::Firefox(Box::new(it)))
            }
            "webkit" => {
                let it = WebKit::start().await?;
                Ok(Self::WebKit(Box::new(it)))
            }
            _ => Err(format!(
                "PAXOS_BROWSER is {name:?}: it can be chromium, firefox or webkit"
            )),
        }
    }

    /// Returns the browser's name as `PAXOS_BROWSER` spells it.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Chromium(_) => "chromium",
            Self::Firefox(_) => "firefox",
            Self::WebKit(_) => "webkit",
        }
    }

    /// Cleans up after a test and returns the browser to the pool. Quits the browser instead if `well` is false or the
    /// cleanup fails.
    pub async fn quit(&self, well: bool) -> Outcome<()> {
        let running = match self {
            Self::Chromium(it) => &it.running,
            Self::Firefox(it) => &it.running,
            Self::WebKit(it) => &it.running,
        };
        let running = running.take().expect("a test releases its browser once");
        let forget = async {
            if !well {
                return Err("the test timed out".to_owned());
            }
            match self {
                Self::Chromium(_) => running.close_tabs().await,
                // Removing the user context also closes its tabs.
                Self::Firefox(it) => it.forget().await,
                Self::WebKit(it) => {
                    running.close_tabs().await?;
                    it.forget().await
                }
            }
        };
        let forgot = timeout(END_LIMIT, forget).await;
        let forgot = forgot.unwrap_or_else(|late| Err(late.to_string()));
        running.leave(forgot).await
    }

    pub fn session(&self) -> &WebDriver {
        match self {
            Self::Chromium(it) => &it.session,
            Self::Firefox(it) => &it.session,
            Self::WebKit(it) => &it.session,
        }
    }

    /// Adds a script that runs in every page before the page's own scripts.
    pub async fn before_load(&self, script: &str) -> Outcome<()> {
        match self {
            Self::Chromium(it) => it.before_load(script).await,
            Self::Firefox(it) => it.before_load(script).await,
            Self::WebKit(it) => it.before_load(script).await,
        }
    }

    /// Returns the console messages, uncaught errors and failed requests since the last call.
    pub async fn console(&self) -> Outcome<Vec<String>> {
        match self {
            Self::Chromium(it) => it.console().await,
            Self::Firefox(it) => it.console().await,
            Self::WebKit(it) => it.console().await,
        }
    }

    /// Sets the viewport size, which may be narrower than a real window can be. A width below 600 pixels emulates a
    /// phone.
    pub async fn screen(&self, width: u32, height: u32) -> Outcome<()> {
        match self {
            Self::Chromium(it) => it.screen(width, height).await,
            Self::Firefox(it) => it.screen(width, height).await,
            Self::WebKit(it) => it.screen(width, height).await,
        }
    }

    /// Emulates a media feature, such as `prefers-color-scheme: dark`.
    pub async fn prefer(&self, feature: &str, value: &str) -> Outcome<()> {
        match self {
            Self::Chromium(it) => it.prefer(feature, value).await,
            Self::Firefox(it) => it.prefer(feature, value).await,
            Self::WebKit(it) => it.prefer(feature, value).await,
        }
    }

    /// Opens another tab, which shares the storage of the other tabs.
    pub async fn new_tab(&self) -> Outcome<WindowHandle> {
        match self {
            Self::Chromium(it) => it.new_tab().await,
            Self::Firefox(it) => it.new_tab().await,
            Self::WebKit(it) => it.new_tab().await,
        }
    }

    /// Brings the tab with this zero-based index to the foreground. Only WebKit needs this after switching to a tab.
    pub async fn show_tab(&self, number: usize) -> Outcome<()> {
        match self {
            Self::WebKit(it) => it.show_tab(number).await,
            _ => Ok(()),
        }
    }

    /// Returns the focus to the page after Tab has moved it to the browser's toolbar. In Firefox, the driver's Tab key
    /// never leads back.
    pub async fn come_back(&self) -> Outcome<()> {
        match self {
            Self::Firefox(it) => it.come_back().await,
            _ => Ok(()),
        }
    }

    /// Saves a screenshot as a PNG file.
    pub async fn picture(&self, file: &Path) -> Outcome<()> {
        match self {
            Self::WebKit(it) => it.picture(file).await,
            _ => {
                let taken = self.session().screenshot(file).await;
                taken.map_err(|error| error.to_string())
            }
        }
    }
}

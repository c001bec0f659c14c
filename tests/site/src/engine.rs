//! Selects the browser that `PAXOS_BROWSER` names, and dispatches the operations that differ between browsers.

use std::env;
use std::path::Path;

use thirtyfour::{WebDriver, WindowHandle};
use tokio::time::timeout;

use crate::chromium::Chromium;
use crate::firefox::Firefox;
use crate::runner::CLEANUP_LIMIT;
use crate::webkit::WebKit;

/// The result of a browser operation, with a readable message as its error.
pub type BrowserResult<T> = Result<T, String>;

/// The browser of one test, with the operations that standard WebDriver lacks.
pub enum Engine {
    Chromium(Box<Chromium>),
    Firefox(Box<Firefox>),
    WebKit(Box<WebKit>),
}

impl Engine {
    /// Opens a clean tab in the browser that `PAXOS_BROWSER` names. The default is Chromium.
    pub async fn start() -> BrowserResult<Self> {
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

    /// Cleans up after a test and returns the browser to the pool. Quits the browser instead if `is_responsive` is
    /// false or the cleanup fails.
    pub async fn release(&self, is_responsive: bool) -> BrowserResult<()> {
        let browser_process = match self {
            Self::Chromium(it) => &it.browser_process,
            Self::Firefox(it) => &it.browser_process,
            Self::WebKit(it) => &it.browser_process,
        };
        let browser_process = browser_process
            .take()
            .expect("a test releases its browser once");
        let cleanup = async {
            if !is_responsive {
                return Err("the test timed out".to_owned());
            }
            match self {
                Self::Chromium(_) => browser_process.close_tabs().await,
                // This removes the test's user context (its isolated storage), which also closes the test's tabs.
                Self::Firefox(it) => it.reset().await,
                Self::WebKit(it) => {
                    browser_process.close_tabs().await?;
                    it.reset().await
                }
            }
        };
        let cleaned_up = timeout(CLEANUP_LIMIT, cleanup).await;
        let cleaned_up = cleaned_up.unwrap_or_else(|late| Err(late.to_string()));
        browser_process.release(cleaned_up).await
    }

    pub fn session(&self) -> &WebDriver {
        match self {
            Self::Chromium(it) => &it.session,
            Self::Firefox(it) => &it.session,
            Self::WebKit(it) => &it.session,
        }
    }

    /// Adds a script that runs in every page before the page's own scripts.
    pub async fn add_init_script(&self, script: &str) -> BrowserResult<()> {
        match self {
            Self::Chromium(it) => it.add_init_script(script).await,
            Self::Firefox(it) => it.add_init_script(script).await,
            Self::WebKit(it) => it.add_init_script(script).await,
        }
    }

    /// Returns the console messages, uncaught errors and failed requests since the last call.
    pub async fn console(&self) -> BrowserResult<Vec<String>> {
        match self {
            Self::Chromium(it) => it.console().await,
            Self::Firefox(it) => it.console().await,
            Self::WebKit(it) => it.console().await,
        }
    }

    /// Sets the viewport size, which may be narrower than a real window can be. A width below 600 pixels emulates a
    /// phone.
    pub async fn set_viewport(&self, width: u32, height: u32) -> BrowserResult<()> {
        match self {
            Self::Chromium(it) => it.set_viewport(width, height).await,
            Self::Firefox(it) => it.set_viewport(width, height).await,
            Self::WebKit(it) => it.set_viewport(width, height).await,
        }
    }

    /// Emulates a media feature, such as `prefers-color-scheme: dark`.
    pub async fn emulate_media(&self, feature: &str, value: &str) -> BrowserResult<()> {
        match self {
            Self::Chromium(it) => it.emulate_media(feature, value).await,
            Self::Firefox(it) => it.emulate_media(feature, value).await,
            Self::WebKit(it) => it.emulate_media(feature, value).await,
        }
    }

    /// Opens another tab, which shares the storage of the other tabs.
    pub async fn new_tab(&self) -> BrowserResult<WindowHandle> {
        match self {
            Self::Chromium(it) => it.new_tab().await,
            Self::Firefox(it) => it.new_tab().await,
            Self::WebKit(it) => it.new_tab().await,
        }
    }

    /// Brings the tab with this zero-based index to the foreground. Only WebKit needs this after switching to a tab.
    pub async fn show_tab(&self, number: usize) -> BrowserResult<()> {
        match self {
            Self::WebKit(it) => it.show_tab(number).await,
            _ => Ok(()),
        }
    }

    /// Moves the focus back to the page after Tab has moved it to the browser's toolbar. Only Firefox needs this:
    /// there, the driver's Tab key never leads back.
    pub async fn refocus_page(&self) -> BrowserResult<()> {
        match self {
            Self::Firefox(it) => it.refocus_page().await,
            _ => Ok(()),
        }
    }

    /// Saves a screenshot as a PNG file.
    pub async fn screenshot(&self, file: &Path) -> BrowserResult<()> {
        match self {
            Self::WebKit(it) => it.screenshot(file).await,
            _ => {
                let taken = self.session().screenshot(file).await;
                taken.map_err(|error| error.to_string())
            }
        }
    }
}

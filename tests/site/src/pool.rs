//! A pool of running browsers. Tests reuse them, because starting a browser takes longer than many tests do.

use std::sync::Mutex;

use thirtyfour::error::WebDriverError;
use thirtyfour::{WebDriver, WindowHandle};
use tokio::process::Child;
use tokio::time::timeout;

use crate::driver::{Profile, terminate};
use crate::engine::BrowserResult;
use crate::runner::CLEANUP_LIMIT;

/// A running browser with its WebDriver session. Tests that reuse it do not share storage, because storage belongs to
/// an origin and each test's server has its own port.
pub struct PooledBrowser {
    pub session: WebDriver,
    /// The URL of the DevTools or BiDi socket. Empty for WebKit.
    pub url: String,
    /// An empty tab that stays open between tests.
    pub home: WindowHandle,
    pub processes: Vec<Child>,
    /// The browser's profile folder.
    pub profile: Profile,
}

/// The browsers that no test is using.
static IDLE: Mutex<Vec<PooledBrowser>> = Mutex::new(vec![]);

impl PooledBrowser {
    /// Takes an idle browser from the pool, or calls `start` if there is none.
    pub async fn take(start: impl AsyncFnOnce() -> BrowserResult<Self>) -> BrowserResult<Self> {
        let idle = IDLE.lock().expect("the mutex is not poisoned").pop();
        match idle {
            Some(idle) => Ok(idle),
            None => start().await,
        }
    }

    /// Closes every tab except `home`.
    pub async fn close_tabs(&self) -> BrowserResult<()> {
        let error_text = |error: WebDriverError| error.to_string();
        for tab in self.session.windows().await.map_err(error_text)? {
            // The list may still include a tab that is already closed, so skip a tab that cannot be switched to.
            if tab != self.home && self.session.switch_to_window(tab).await.is_ok() {
                self.session.close_window().await.map_err(error_text)?;
            }
        }
        Ok(())
    }

    /// Returns the browser to the pool if the cleanup after its test succeeded, and quits it otherwise.
    pub async fn release(self, cleaned_up: BrowserResult<()>) -> BrowserResult<()> {
        if cleaned_up.is_ok() {
            let home = self.session.switch_to_window(self.home.clone()).await;
            home.map_err(|error| error.to_string())?;
            IDLE.lock().expect("the mutex is not poisoned").push(self);
        } else {
            let quit = timeout(CLEANUP_LIMIT, self.session.quit()).await;
            for process in self.processes {
                terminate(process).await;
            }
            let quit = quit.map_err(|late| late.to_string())?;
            quit.map_err(|error| error.to_string())?;
        }
        cleaned_up
    }
}

//! [`Page`], the handle that a test uses to open the playground, evaluate scripts and wait for conditions. Other
//! modules add methods for controls, gestures, frames and the stage (the drawing of the cluster).

use std::cell::RefCell;
use std::path::Path;
use std::rc::Rc;
use std::time::Duration;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use thirtyfour::error::{WebDriverErrorInner, WebDriverResult};
use thirtyfour::{WebDriver, WindowHandle};
use tokio::time::{Instant, sleep};

use crate::driver;
use crate::engine::Engine;
use crate::host::Host;

/// The interval between two checks of a condition.
const POLL: Duration = Duration::from_millis(50);

/// A URL query that sets only the default speed. Any query skips the front page and opens the sandbox.
const SANDBOX_QUERY: &str = "?speed=1";

/// An init script that defines `window.witness`. It records uncaught errors, counts the timers and animation frames
/// that the page requests, and lets a test run the effects that Yew has deferred.
const INSTRUMENTATION: &str = r"
  window.witness = { errors: [], scheduled: 0, deferred: new Map() };
  addEventListener('error', e => witness.errors.push(String(e.message || 'a resource failed')), true);
  addEventListener('unhandledrejection', e => witness.errors.push(String(e.reason)));
  // The browser reports a panic only as a trap. The console keeps the message after the page is left.
  addEventListener('paxos:panic', e => /^panicked at/.test(e.detail) && console.error(e.detail.replaceAll('\n', ' ')));
  for (const name of ['requestAnimationFrame', 'setTimeout', 'setInterval', 'requestIdleCallback']) {
    const schedule = window[name];
    if (schedule) window[name] = (...args) => {
      // Do not count the timer that WebKit's driver sets for each script. Its stack frame has no URL.
      if (new Error().stack.split('\n')[1] !== '@') witness.scheduled += 1;
      if (name !== 'setTimeout' || args[1] !== 0 || !/playground(-[0-9a-f]+|_embed)\.js/.test(new Error().stack)) return schedule(...args);
      const id = schedule(() => { witness.deferred.delete(id); args[0](); }, 0);
      witness.deferred.set(id, args[0]);
      return id;
    };
  }
  window.clearTimeout = (clear => id => { witness.deferred.delete(id); clear(id); })(clearTimeout);
  // After a slow rendering Yew defers its effects to a timer. A test must not read the page in between.
  witness.flush = () => {
    for (const [id, run] of witness.deferred) {
      clearTimeout(id);
      try { run(); } catch (error) { reportError(error); }
    }
  };
";

/// An init script that opens the event list, as if a returning user had left it open, so that tests can read it. It
/// applies only to URLs with a query or fragment, and so not to [`Page::open_front_page`], and only to windows in which
/// the panel does not cover the stage.
const OPEN_PANELS: &str = r"
  try {
    // An emulated phone is 980 pixels wide until the page's viewport tag is parsed.
    const isWide = innerWidth > 860 && navigator.maxTouchPoints === 0;
    if (window === top && isWide && (location.search || location.hash) && localStorage.getItem('paxos-panels') === null) {
      localStorage.setItem('paxos-panels', 'Events');
    }
  } catch {}
";

/// The browser page of one test. Clones share the same browser session.
#[derive(Clone)]
pub struct Page {
    pub(crate) session: WebDriver,
    pub(crate) engine: Rc<Engine>,
    pub(crate) base: String,
    /// The tabs in the order in which they were opened. Empty until a second tab is opened.
    pub(crate) tabs: Rc<RefCell<Vec<WindowHandle>>>,
    timeout: Duration,
    /// What the test has done so far, for the failure report.
    actions: Rc<RefCell<Vec<String>>>,
    hosts: Rc<RefCell<Vec<Rc<Host>>>>,
    /// A console message that contains one of these texts is expected, and does not fail the test.
    expected: Rc<RefCell<Vec<String>>>,
}

/// The playground's state, read from the `data-` attributes of the root element.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct State {
    /// Whether the playground has started and accepts input.
    pub ready: bool,
    /// The virtual time in milliseconds.
    pub time: f64,
    /// The chosen value, once there is one.
    pub chosen: Option<String>,
    /// The learned value, once a learner knows it.
    pub learned: Option<String>,
    /// Whether playback is running.
    pub playing: bool,
}

impl Page {
    pub(crate) async fn new(engine: Rc<Engine>, base: String) -> Self {
        let added = engine
            .add_init_script(&format!("{OPEN_PANELS}{INSTRUMENTATION}"))
            .await;
        added.expect("the browser accepts an init script");
        let page = Self {
            session: engine.session().clone(),
            engine,
            base,
            tabs: Rc::default(),
            timeout: default_timeout(),
            actions: Rc::default(),
            hosts: Rc::default(),
            expected: Rc::default(),
        };
        if std::env::var_os("PAXOS_TRANSLATE").is_some() {
            page.translate().await;
        }
        page
    }

    /// Runs an imitation of a browser's translator in every page that is opened from now on.
    pub async fn translate(&self) {
        let added = self
            .engine
            .add_init_script(include_str!("translator.js"))
            .await;
        added.expect("the browser accepts an init script");
    }

    /// Returns a handle that opens pages on `host`. The host stays alive until the test ends, so that late requests do
    /// not fail.
    #[must_use]
    pub fn on_host(&self, host: &Rc<Host>) -> Self {
        self.hosts.borrow_mut().push(host.clone());
        let mut page = self.clone();
        host.base().clone_into(&mut page.base);
        page
    }

    /// Returns the browser's name: `chromium`, `firefox` or `webkit`.
    pub fn browser(&self) -> &'static str {
        self.engine.name()
    }

    /// Sets how long this handle waits for a condition. The default of 30 seconds allows for the unoptimized
    /// build on a slow machine.
    #[must_use]
    pub fn with_timeout(mut self, timeout: Duration) -> Self {
        self.timeout = timeout;
        self
    }

    /// Opens the playground with a query such as `?scenario=hello`, and waits until it is ready.
    ///
    /// An empty query opens the sandbox, with the saved session or the default scenario. Use [`Page::open_front_page`]
    /// for the front page.
    pub async fn open(&self, query: &str) {
        self.navigate(if query.is_empty() {
            SANDBOX_QUERY
        } else {
            query
        })
        .await;
    }

    /// Like [`Page::open`], but goes on to the sandbox if the link opens as a lesson, as it does on a phone.
    pub async fn open_in_sandbox(&self, query: &str) {
        self.open(query).await;
        let is_sandbox = "return !!document.querySelector('main.builds')";
        if !self.eval::<bool>(is_sandbox).await {
            self.click_in_menu("More", "Open in sandbox").await;
            self.wait_until("the sandbox is open", async |page| {
                page.eval(is_sandbox).await
            })
            .await;
        }
    }

    /// Opens the site without a query, which shows the front page unless a session is saved.
    pub async fn open_front_page(&self) {
        self.navigate("").await;
    }

    async fn navigate(&self, query: &str) {
        self.record_action(format!("opens the page with {query:?}"));
        let url = format!("{}{query}", self.base);
        // Browsers may treat a second visit to the same URL as a reload, which would restore the user's edits. Visit a
        // blank page in between, so that the URL's scenario or challenge opens in its original state.
        let names_content = ["scenario=", "goal=", "compare=", "present"]
            .iter()
            .any(|name| query.contains(name));
        if names_content
            && self
                .session
                .current_url()
                .await
                .is_ok_and(|current| current.as_str() == url)
        {
            self.session
                .goto("about:blank")
                .await
                .expect("a blank page opens");
        }
        let opened = self.session.goto(url).await;
        opened.unwrap_or_else(|error| panic!("the page does not open: {error}"));
        self.wait_until("the page is ready", async |page| page.state().await.ready)
            .await;
    }

    /// Clears the site's local storage.
    pub async fn clear_storage(&self) {
        // First open a URL that names a scenario. Such a page does not save its session when it is left, so the storage
        // stays empty.
        self.open("?scenario=hello").await;
        self.eval::<()>("localStorage.clear(); return null").await;
    }

    /// Navigates to another fragment of the same page, as a link would.
    pub async fn set_fragment(&self, fragment: &str) {
        self.record_action(format!("follows {fragment:.60}"));
        let script = "location.hash = arguments[0]; return null";
        self.eval_with::<()>(script, vec![fragment.into()]).await;
    }

    /// Returns the playground's state. During a navigation, all fields are empty or false.
    pub async fn state(&self) -> State {
        self.eval(
            "const d = document.documentElement?.dataset ?? {};
             return { ready: d.ready === 'true', time: Number(d.time ?? 0),
                      chosen: d.chosen ?? null, learned: d.learned ?? null,
                      playing: d.playing === 'true' };",
        )
        .await
    }

    /// Returns the virtual time in milliseconds.
    pub async fn time(&self) -> f64 {
        self.state().await.time
    }

    /// Returns the document's title.
    pub async fn title(&self) -> String {
        self.session.title().await.expect("a page has a title")
    }

    /// Runs a script in the page and returns its result. Effects that Yew has deferred run first.
    pub async fn eval<T: DeserializeOwned>(&self, script: &str) -> T {
        self.eval_with(script, vec![]).await
    }

    /// Like [`Page::eval`], but passes `arguments` to the script.
    pub async fn eval_with<T: DeserializeOwned>(&self, script: &str, arguments: Vec<Value>) -> T {
        let script = format!("window.witness?.flush(); {script}");
        let begin = Instant::now();
        loop {
            let answer = self
                .session
                .execute(script.as_str(), arguments.clone())
                .await;
            let answer = answer.unwrap_or_else(|error| panic!("the script failed: {error}"));
            match answer.convert() {
                Ok(answer) => return answer,
                // Firefox returns null if the page navigates away during the script. Try again on the next page.
                Err(_) if answer.json().is_null() && begin.elapsed() < self.timeout => {}
                Err(error) => panic!("unexpected script result {}: {error}", answer.json()),
            }
            sleep(POLL).await;
        }
    }

    /// Runs a script that passes its result to a callback, which is its last argument.
    pub async fn eval_with_callback<T: DeserializeOwned>(&self, script: &str) -> T {
        let answer = self.session.execute_async(script, vec![]).await;
        let answer = answer.unwrap_or_else(|error| panic!("the script failed: {error}"));
        answer
            .convert()
            .unwrap_or_else(|error| panic!("unexpected script result {}: {error}", answer.json()))
    }

    /// Waits until `condition` returns true. `what` describes the condition in the timeout message.
    pub async fn wait_until(&self, what: &str, mut condition: impl AsyncFnMut(&Page) -> bool) {
        self.wait_for(what, async |page| Ok(condition(page).await.then_some(())))
            .await;
    }

    /// Waits until `probe` returns a value. Tries again if an element goes stale during the lookup.
    pub async fn wait_for<T>(
        &self,
        what: &str,
        mut probe: impl AsyncFnMut(&Page) -> WebDriverResult<Option<T>>,
    ) -> T {
        let begin = Instant::now();
        loop {
            match probe(self).await {
                Ok(Some(found)) => return found,
                Ok(None) => {}
                Err(error) if is_stale(&error) => {}
                Err(error) => panic!("while waiting until {what}: {error}"),
            }
            assert!(
                begin.elapsed() < self.timeout,
                "waited {:?} in vain until {what}",
                self.timeout
            );
            sleep(POLL).await;
        }
    }

    /// Asserts that `probe` keeps returning the same value for `duration`.
    pub async fn assert_stable<T: PartialEq + std::fmt::Debug>(
        &self,
        what: &str,
        duration: Duration,
        mut probe: impl AsyncFnMut(&Page) -> T,
    ) {
        let before = probe(self).await;
        let begin = Instant::now();
        while begin.elapsed() < duration {
            sleep(POLL).await;
            let now = probe(self).await;
            assert_eq!(before, now, "{what} must not change");
        }
    }

    /// Returns how many animation frames, timers and idle callbacks the page has requested.
    pub async fn scheduled_callbacks(&self) -> u64 {
        self.eval("return witness.scheduled").await
    }

    /// Calls `begin` to start playback, and returns its speed in virtual milliseconds per real second. The page takes
    /// the timestamps itself, so a slow driver does not affect the result.
    pub async fn measure_speed(&self, begin: impl AsyncFnOnce(&Page)) -> f64 {
        self.eval::<()>(
            "const now = () => [performance.now(), Number(document.documentElement.dataset.time)];
            window.pace = null;
            new MutationObserver(() => { window.pace ??= { begin: now() }; window.pace.end = now(); })
                .observe(document.documentElement, { attributeFilter: ['data-time'] });
            return null",
        )
        .await;
        begin(self).await;
        let script = "if (!window.pace) return null;
            const passed = [0, 1].map(i => window.pace.end[i] - window.pace.begin[i]);
            return passed[0] > 400 ? passed[1] / passed[0] * 1000 : null";
        self.wait_for("playback has run for 400 ms", async |page| {
            Ok(page.eval::<Option<f64>>(script).await)
        })
        .await
    }

    /// Sets the viewport size. A width below 600 pixels emulates a phone.
    pub async fn set_viewport(&self, width: u32, height: u32) {
        self.record_action(format!("uses a screen of {width} by {height}"));
        let resized = self.engine.set_viewport(width, height).await;
        resized.expect("the browser emulates screens");
    }

    /// Emulates a media feature such as `prefers-reduced-motion`. The special feature `media` sets the media type to
    /// `print` or `screen`, except in WebKit.
    pub async fn emulate_media(&self, feature: &str, value: &str) {
        self.record_action(format!("sets {feature} to {value}"));
        let set = self.engine.emulate_media(feature, value).await;
        set.expect("the browser emulates preferences");
    }

    /// Runs axe-core and returns one line for each element that violates a rule.
    pub async fn axe_violations(&self) -> Vec<String> {
        // The imitated translator leaves `aria-label` in English, so it cannot match the visible text.
        self.axe("{ resultTypes: ['violations'], rules: window.translator ? { 'label-content-name-mismatch': { enabled: false } } : {} }").await
    }

    /// Runs only axe-core's color rules, the only ones whose result depends on the theme.
    pub async fn axe_color_violations(&self) -> Vec<String> {
        let rules = "{ type: 'rule', values: ['color-contrast', 'link-in-text-block'] }";
        self.axe(&format!(
            "{{ resultTypes: ['violations'], runOnly: {rules} }}"
        ))
        .await
    }

    /// Waits for all animations shorter than a second. While an element fades in, its colors are not final and it may
    /// ignore clicks. Longer animations, such as the reading timer of a lesson's caption, affect neither colors nor
    /// clicks.
    pub async fn wait_for_animations(&self) {
        // In Firefox and WebKit, a transition inside a closed `<details>` never ends.
        let script = "const isShort = ({ effect }) => effect.getComputedTiming().endTime < 1000;
            const isSeen = ({ effect, playState }) => playState === 'running' && effect.target.checkVisibility();
            return !document.getAnimations().some(it => isShort(it) && isSeen(it))";
        self.wait_until("the short animations have ended", async |page| {
            page.eval(script).await
        })
        .await
    }

    /// Waits for two frames, by which the page has been told of any change in an element's size.
    pub async fn wait_for_layout(&self) {
        let script = "const done = arguments[arguments.length - 1];
            requestAnimationFrame(() => requestAnimationFrame(() => done(null)))";
        self.eval_with_callback(script).await
    }

    /// Runs axe-core with these options, and returns one line per violation.
    async fn axe(&self, options: &str) -> Vec<String> {
        if !self.eval::<bool>("return 'axe' in window").await {
            let loaded = self.session.execute(driver::axe(), vec![]).await;
            loaded.expect("axe-core loads");
        }
        self.wait_for_animations().await;
        // To preload the style sheets of a shadow root, axe-core copies them into `<style>` elements, which the
        // page's content security policy blocks. Only its experimental rules need the copies.
        let script = format!(
            "const done = arguments[arguments.length - 1];
            axe.run(document, {{ ...{options}, preload: {{ assets: ['media'] }} }}).then(
              r => done(r.violations.flatMap(v => v.nodes.map(
                n => `${{v.id}} (${{v.help}}): ${{n.target.join(' ')}}: ${{n.failureSummary}}`))),
              e => done([`axe-core failed: ${{e}}`]));"
        );
        self.eval_with_callback(&script).await
    }

    /// Returns the console messages and uncaught errors since the last call.
    pub(crate) async fn console(&self) -> Vec<String> {
        let script = "return window.witness ? witness.errors.splice(0) : []";
        let errors = self.session.execute(script, vec![]).await;
        let errors = errors.and_then(|errors| errors.convert::<Vec<String>>());
        let console = self.engine.console().await;
        let mut lines =
            console.unwrap_or_else(|error| vec![format!("cannot read the console: {error}")]);
        lines.extend(errors.unwrap_or_default());
        lines
    }

    /// Saves a screenshot as a PNG file.
    pub async fn screenshot(&self, file: &Path) -> Result<(), String> {
        self.engine.screenshot(file).await
    }

    /// Returns the page's URL, state, focused element and text, for the failure report.
    pub(crate) async fn describe(&self) -> String {
        let script = "return { url: location.href, root: { ...document.documentElement.dataset },
            focus: document.activeElement?.outerHTML.slice(0, 200).toWellFormed(),
            text: document.body?.innerText.slice(0, 3000).toWellFormed() }";
        match self.session.execute(script, vec![]).await {
            Ok(answer) => format!("{:#}", answer.json()),
            Err(error) => format!("the page does not respond: {error}"),
        }
    }

    /// Records an action for the failure report.
    pub(crate) fn record_action(&self, action: String) {
        self.actions.borrow_mut().push(action);
    }

    /// Allows console messages that contain `words`, which would otherwise fail the test.
    pub fn expect_on_console(&self, words: &str) {
        self.expected.borrow_mut().push(words.to_owned());
    }

    pub(crate) fn is_expected(&self, line: &str) -> bool {
        let expected = self.expected.borrow();
        expected.iter().any(|words| line.contains(words))
    }

    pub(crate) fn actions(&self) -> Vec<String> {
        self.actions.borrow().clone()
    }

    /// Performs a sequence of WebDriver input actions.
    pub(crate) async fn perform_actions(&self, sources: Value) {
        use thirtyfour::common::command::{Actions, Command};
        let actions = Actions::from(json!(sources));
        let acted = self.session.cmd(Command::PerformActions(actions)).await;
        acted.unwrap_or_else(|error| panic!("the input actions failed: {error}"));
    }
}

/// Returns whether the error means that an element or its page went away during a command. A re-render removes
/// elements, and Firefox returns null if the page navigates away.
pub(crate) fn is_stale(error: &thirtyfour::error::WebDriverError) -> bool {
    match error.as_inner() {
        WebDriverErrorInner::StaleElementReference(_) | WebDriverErrorInner::NoSuchElement(_) => {
            true
        }
        WebDriverErrorInner::Json(why) => why.contains("invalid type: null"),
        _ => false,
    }
}

/// Returns how long a test waits for something. `PAXOS_WAIT` sets other seconds, so that failures show sooner.
fn default_timeout() -> Duration {
    let seconds = std::env::var("PAXOS_WAIT")
        .ok()
        .and_then(|text| text.parse().ok());
    Duration::from_secs(seconds.unwrap_or(30))
}

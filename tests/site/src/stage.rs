//! Reads and operates the playground: the stage (the drawing of the processes and their messages), the event list, the
//! notices and playback.

use serde::Deserialize;
use serde_json::json;

use crate::gestures::Pointer;
use crate::page::Page;

/// A point in the viewport, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    /// Returns the distance to another point.
    pub fn distance(self, other: Point) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    /// Returns this point moved right by `x` and down by `y`.
    #[must_use]
    pub fn offset(self, x: f64, y: f64) -> Point {
        Point {
            x: self.x + x,
            y: self.y + y,
        }
    }
}

/// An entry of the list of messages in flight.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub struct Message {
    pub kind: String,
    pub from: String,
    pub to: String,
}

impl Message {
    /// Creates a message, as in `Message::new("prepare", "P", "A")`.
    pub fn new(kind: &str, from: &str, to: &str) -> Self {
        Self {
            kind: kind.into(),
            from: from.into(),
            to: to.into(),
        }
    }
}

/// The marker that shows a message in flight on the stage.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct MessageMarker {
    pub id: String,
    pub transform: String,
}

/// A row of the event list.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct EventRow {
    pub text: String,
    /// The kind of event, such as `chosen` or `learned`, from the row's `data-fact` attribute.
    pub fact: Option<String>,
}

impl Page {
    /// Returns the names of all processes on the stage, sorted.
    pub async fn processes(&self) -> Vec<String> {
        self.eval("return [...document.querySelectorAll('[data-process]')].map(e => e.dataset.process).sort()")
            .await
    }

    /// Returns the names of the processes with this role, sorted.
    pub async fn with_role(&self, role: &str) -> Vec<String> {
        let script =
            "return [...document.querySelectorAll(`[data-process][data-roles~=${arguments[0]}]`)]
            .map(e => e.dataset.process).sort()";
        self.eval_with(script, vec![role.into()]).await
    }

    /// Returns whether a process is shown as running.
    pub async fn is_up(&self, process: &str) -> bool {
        self.eval_on_process(process, "e.dataset.state").await == json!("up")
    }

    /// Scrolls a process into view, waits until it stops moving, and returns the center of its shape, excluding its
    /// labels.
    pub async fn position_of(&self, process: &str) -> Point {
        let middle = "(e => {
            const body = e.querySelector('circle, rect, ellipse, path, polygon') ?? e;
            const outside = r => r.top < 0 || r.left < 0 || r.bottom > innerHeight || r.right > innerWidth;
            if (outside(body.getBoundingClientRect())) body.scrollIntoView({ block: 'center' });
            const r = body.getBoundingClientRect();
            return { x: r.x + r.width / 2, y: r.y + r.height / 2 } })(e)";
        let mut before = None;
        // A newly loaded page measures its stage and then moves everything once more, so wait for two equal readings.
        let what = format!("{process} has stopped moving");
        let place = self.wait_for(&what, async |page| {
            let now = page.eval_on_process(process, middle).await;
            let last = before.replace(now.clone());
            Ok(last.filter(|last| *last == now))
        });
        serde_json::from_value(place.await).expect("the script returns a point")
    }

    /// Scrolls a button into view and returns its center.
    pub async fn position_of_button(&self, name: &str) -> Point {
        let button = self.button(name).await;
        let script = "arguments[0].scrollIntoView({ block: 'nearest' });
            const r = arguments[0].getBoundingClientRect();
            return { x: r.x + r.width / 2, y: r.y + r.height / 2 }";
        let button = button.to_json().expect("an element is JSON");
        self.eval_with(script, vec![button]).await
    }

    /// Returns the visible point of the stage that is farthest from all processes and from the edge.
    pub async fn free_spot(&self) -> Point {
        let script = "
            const processes = [...document.querySelectorAll('[data-process]')];
            const stage = processes[0].ownerSVGElement.getBoundingClientRect();
            const taken = processes.map(e => e.getBoundingClientRect())
                .map(r => [r.x + r.width / 2, r.y + r.height / 2]);
            let best = null, room = -1;
            for (let i = 1; i < 20; i++) for (let j = 1; j < 20; j++) {
                const x = stage.x + stage.width * i / 20, y = stage.y + stage.height * j / 20;
                const under = document.elementFromPoint(x, y);
                if (!under || !(under.closest('svg') || under.querySelector('[data-process]'))) continue;
                const edge = Math.min(x - stage.left, stage.right - x, y - stage.top, stage.bottom - y);
                const free = Math.min(2 * edge, ...taken.map(([a, b]) => Math.hypot(a - x, b - y)));
                if (free > room) { room = free; best = { x, y }; }
            }
            return best;";
        let spot: Option<Point> = self.eval(script).await;
        spot.expect("the stage has a free spot in view")
    }

    /// Clicks a process and waits for its card, the popover with its details and actions, to open.
    pub async fn select_process(&self, process: &str) {
        self.record_action(format!("selects {process}"));
        // Close any open card, which might cover the process.
        let close = "document.querySelector('.popover')?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true })); return null";
        self.eval::<()>(close).await;
        let mut place = self.position_of(process).await;
        // The center of a proposer is its value field, so click the process's name instead, if it shows one.
        let name = "(r => r && { x: r.x + r.width / 2, y: r.y + r.height / 2 })(e.querySelector('.who')?.getBoundingClientRect()) ?? false";
        place = serde_json::from_value(self.eval_on_process(process, name).await).unwrap_or(place);
        self.tap(Pointer::Mouse, place).await;
        let what = format!("the card of {process} is open");
        let is_open = "return document.querySelector('.popover') !== null
            && document.querySelector('.process.selected')?.dataset.process === arguments[0]";
        self.wait_until(&what, async |page| {
            page.eval_with(is_open, vec![process.into()]).await
        })
        .await;
    }

    /// Returns the entries of the accessible list of messages in flight, sorted.
    pub async fn messages(&self) -> Vec<Message> {
        let script = "return [...document.querySelectorAll(
                'ul[aria-label=\"Messages in flight\"] [data-message]')]
            .map(e => ({ kind: e.dataset.message, from: e.dataset.from, to: e.dataset.to }))";
        let mut messages: Vec<Message> = self.eval(script).await;
        messages.sort();
        messages
    }

    /// Returns the message markers on the stage.
    pub async fn message_markers(&self) -> Vec<MessageMarker> {
        self.eval(
            "return [...document.querySelectorAll('[data-flight]')]
            .map(e => ({ id: e.dataset.flight, transform: e.getAttribute('transform') ?? '' }))",
        )
        .await
    }

    /// Returns the rows of the event list up to the current time, in order.
    pub async fn events(&self) -> Vec<EventRow> {
        self.eval_in_tab(
            "Events",
            "return [...document.querySelectorAll('ol[aria-label=\"Events\"] > li:not(.ahead, .fold)')]
            .map(e => ({ text: e.textContent.replace(/\\s+/g, ' ').trim(), fact: e.dataset.fact ?? null }))",
        )
        .await
    }

    /// Opens a tab of the panel, unless it is open. A lesson shows its tabs only after "Events and rules" in its menu.
    pub async fn show_tab(&self, name: &str) {
        self.record_action(format!("opens the tab {name}"));
        let script = "if (document.querySelector('main.middle')?.dataset.tab === arguments[0]) return true;
            if (document.querySelector('section.details[hidden]')) {
                const items = [...document.querySelectorAll('.top.lesson .items button')];
                items.find(item => item.textContent.replaceAll('ŧ', '').trim() === 'Events and rules')?.click();
                return false;
            }
            const views = [...document.querySelectorAll('.panel > .segments button')];
            const view = views.find(button => button.textContent.replaceAll('ŧ', '') === arguments[0].replace('Events', 'History'));
            const tab = document.getElementById(`tab-${arguments[0]}`) ?? document.getElementById('tab-Events');
            if (view) view.click(); else if (tab?.getAttribute('aria-selected') === 'false') tab.click();
            return false";
        self.wait_until(&format!("the tab {name} is open"), async |page| {
            page.eval_with(script, vec![name.into()]).await
        })
        .await;
    }

    /// Opens the Diagram tab at its timed view.
    pub async fn show_timed_diagram(&self) {
        self.show_tab("Diagram").await;
        self.click_button("Timed").await;
    }

    /// Closes the panel, if it is open.
    pub async fn close_panel(&self) {
        let script = "document.querySelector('.sheet:not([hidden]) > header button')?.click();
            return !document.querySelector('main.middle[data-tab]')";
        self.wait_until("the panel is closed", async |page| page.eval(script).await)
            .await;
    }

    /// Evaluates a script with a tab of the sandbox open, and leaves the panel and the focus as they were.
    async fn eval_in_tab<T: serde::de::DeserializeOwned>(&self, tab: &str, script: &str) -> T {
        let shown = "const main = document.querySelector('main.builds');
            return main && !document.querySelector('dialog:modal') ? main.dataset.tab ?? '' : null";
        let before = match self.eval::<Option<String>>(shown).await {
            Some(before) if before != tab => before,
            _ => return self.eval(script).await,
        };
        self.eval::<()>("window.focusBeforeTab = document.activeElement; return null")
            .await;
        self.show_tab(tab).await;
        let result = self.eval(script).await;
        if before.is_empty() {
            self.close_panel().await;
        } else {
            self.show_tab(&before).await;
        }
        let refocus = "document.activeElement.blur(); window.focusBeforeTab.focus({ preventScroll: true }); return null";
        self.eval::<()>(refocus).await;
        result
    }

    /// Returns the branches in their menu. A run gets a new branch whenever the user rewinds it and then acts.
    pub async fn branches(&self) -> Vec<String> {
        self.eval("return [...document.querySelectorAll('.branch-switch [aria-pressed]')].map(e => e.textContent)").await
    }

    /// Returns the center of the first element that matches `selector`.
    pub async fn center_of(&self, selector: &str) -> Point {
        // A message that is still gliding to its resting place would be elsewhere by the time it is tapped, so wait for
        // it to stop.
        let glides = "const flight = document.querySelector(arguments[0])?.closest('[data-flight]');
            return !!flight?.getAnimations().some(animation => animation.transitionProperty === 'transform')";
        self.wait_until("the message has stopped gliding", async |page| {
            !page.eval_with::<bool>(glides, vec![selector.into()]).await
        })
        .await;
        let script = "const box = document.querySelector(arguments[0])?.getBoundingClientRect();
            return box && { x: box.x + box.width / 2, y: box.y + box.height / 2 }";
        let found: Option<Point> = self.eval_with(script, vec![selector.into()]).await;
        found.unwrap_or_else(|| panic!("no element matches {selector:?}"))
    }

    /// Returns whether a row of the event list contains `text`.
    pub async fn has_event(&self, text: &str) -> bool {
        self.events()
            .await
            .iter()
            .any(|row| row.text.contains(text))
    }

    /// Returns the texts of all visible alerts, status messages and notices.
    pub async fn notices(&self) -> Vec<String> {
        self.visible_texts("[role=alert], [role=status], .notice")
            .await
    }

    /// Returns the texts of all visible alerts.
    pub async fn alerts(&self) -> Vec<String> {
        self.visible_texts("[role=alert]").await
    }

    /// Waits for an alert that contains `words`.
    pub async fn wait_for_alert(&self, words: &str) {
        self.wait_until(&format!("an alert contains {words:?}"), async |page| {
            let alerts = page.alerts().await;
            alerts.iter().any(|text| text.contains(words))
        })
        .await;
    }

    async fn visible_texts(&self, selector: &str) -> Vec<String> {
        let script = "return [...document.querySelectorAll(arguments[0])]
            .filter(e => e.checkVisibility()).map(e => e.innerText.trim()).filter(t => t)";
        self.eval_with(script, vec![selector.into()]).await
    }

    /// Returns the page's explanation of why no value can be chosen, if it shows one.
    pub async fn obstacle(&self) -> Option<String> {
        self.eval(
            "const e = document.querySelector('[data-obstacle]');
            return e && e.checkVisibility() && e.innerText.trim() || null",
        )
        .await
    }

    /// Returns the number of runs in the session.
    pub async fn run_count(&self) -> usize {
        self.eval("return Number(document.querySelector('main.middle')?.dataset.runs ?? 1)")
            .await
    }

    /// Clicks Step, and waits until the event list has grown and playback has stopped.
    pub async fn step(&self) {
        let before = self.events().await.len();
        self.click_button("Step").await;
        self.wait_until(
            "the step is listed and playback has stopped",
            async |page| page.events().await.len() > before && !page.state().await.playing,
        )
        .await;
    }

    /// Clicks Play, unless playback is already running.
    pub async fn play(&self) {
        if !self.state().await.playing {
            self.click_button("Play").await;
        }
    }

    /// Plays until `value` is learned and playback has stopped. The wait for the stop matters because, during playback,
    /// the event list has only its last rows.
    pub async fn play_until_learned(&self, value: &str) {
        self.play().await;
        self.wait_until(&format!("{value:?} is learned"), async |page| {
            let state = page.state().await;
            state.learned.as_deref() == Some(value) && !state.playing
        })
        .await;
    }

    /// Evaluates `expression` with `e` bound to a process's element, and waits for a result other than null.
    async fn eval_on_process(&self, process: &str, expression: &str) -> serde_json::Value {
        let script = format!(
            "const e = [...document.querySelectorAll('[data-process]')]
                .find(e => e.dataset.process === arguments[0]);
            return e && !e.closest('.gliding') ? {expression} : null"
        );
        let what = format!("process {process} is on the stage");
        self.wait_for(&what, async |page| {
            let found: serde_json::Value = page.eval_with(&script, vec![process.into()]).await;
            Ok((!found.is_null()).then_some(found))
        })
        .await
    }
}

//! Finds and operates controls by role and accessible name, as a screen reader does. The browser computes the names.

use thirtyfour::RequestData;
use thirtyfour::common::command::FormatRequestData;
use thirtyfour::error::WebDriverResult;
use thirtyfour::prelude::{By, WebElement};
use thirtyfour::{ElementId, SessionId};

use crate::gestures::{Pointer, key};
use crate::page::{Page, is_stale};
use crate::stage::Point;

/// A kind of control that tests look for.
#[derive(Clone, Copy, Debug)]
enum Role {
    Button,
    Select,
    TextBox,
}

impl Role {
    /// Returns the selector for the elements that may have this role.
    fn candidates(self) -> &'static str {
        match self {
            Role::Button => {
                "button, [role=button], summary, input[type=button], input[type=submit]"
            }
            Role::Select => "select, [role=combobox]",
            Role::TextBox => "input, textarea, [role=textbox]",
        }
    }
}

impl Page {
    /// Waits for a visible button with this accessible name.
    pub async fn button(&self, name: &str) -> WebElement {
        self.control(Role::Button, name).await
    }

    /// Waits for a visible `<select>` with this label.
    pub async fn select(&self, label: &str) -> WebElement {
        self.control(Role::Select, label).await
    }

    /// Waits for a visible text field with this label.
    pub async fn field(&self, label: &str) -> WebElement {
        self.control(Role::TextBox, label).await
    }

    /// Returns whether a button with this name is visible now.
    pub async fn has_button(&self, name: &str) -> bool {
        ignore_stale(self.find_control(Role::Button, name).await).is_some()
    }

    /// Clicks the button with this accessible name.
    pub async fn click_button(&self, name: &str) {
        self.record_action(format!("clicks {name:?}"));
        let button = self.button(name).await;
        let pressed = self.click(&button).await;
        pressed.unwrap_or_else(|error| panic!("{name:?} cannot be clicked: {error}"));
    }

    /// Clicks a button, and first opens `menu` if the button is not visible, as on a narrow screen.
    pub async fn click_in_menu(&self, menu: &str, name: &str) {
        if !self.has_button(name).await && self.has_button(menu).await {
            self.click_button(menu).await;
        }
        self.click_button(name).await;
    }

    /// Opens Share, and then the page with this title.
    pub async fn share(&self, topic: &str) {
        self.click_in_menu("More", "Share").await;
        self.click_button(topic).await;
    }

    /// Opens the dialog with the snippet that embeds the live cluster.
    pub async fn open_embed_dialog(&self) {
        self.share("Put it in a post").await;
        self.click_button("Embed in your page").await;
    }

    /// Opens the list of scenarios, and clicks one of its buttons, such as "Challenges".
    pub async fn click_in_scenarios(&self, name: &str) {
        let opener = self.center_of(".opens-scenarios").await;
        self.tap(Pointer::Mouse, opener).await;
        self.click_button(name).await;
    }

    /// Enters a value in a proposer's field and presses Enter.
    pub async fn propose(&self, proposer: &str, value: &str) {
        self.paste_into(&format!("Value for {proposer}"), value)
            .await;
        self.press_key(key::ENTER).await;
    }

    /// Returns whether the control with this name is hidden in the sandbox's closed menu.
    pub(crate) async fn is_in_menu(&self, name: &str) -> bool {
        let script = "const named = [...document.querySelectorAll('button, select')]
                .filter(e => !e.closest('dialog') && (e.ariaLabel ?? e.textContent.trim()) === arguments[0]);
            return !document.querySelector('dialog:modal') && !named.some(e => e.checkVisibility({ visibilityProperty: true }))
                && named.some(e => e.closest('.popup:not(.open) .items')) && document.querySelector('.popup').checkVisibility({ visibilityProperty: true })";
        self.eval_with(script, vec![name.into()]).await
    }

    /// Opens the collapsed `<details>` group that hides the control with this name, if there is one.
    async fn unfold(&self, name: &str) {
        let script = "for (const control of document.querySelectorAll('details:is(.fold, .asks, .rest):not([open]) :is(button, select, summary, input)'))
                if ((control.ariaLabel ?? control.textContent.trim()) === arguments[0]) control.closest('details:is(.fold, .asks, .rest):not([open])')?.setAttribute('open', '');
            return null";
        self.eval_with::<()>(script, vec![name.into()]).await;
    }

    /// Moves a lesson's slider to a step, counted from 1.
    pub async fn go_to_step(&self, step: usize) {
        self.record_action(format!("goes to step {step}"));
        // Until a new lesson is rendered, the slider has the range of the previous one, and would clamp the value.
        let script = "const slider = document.querySelector('.steps input');
            if (!slider || slider.max < arguments[0]) return false;
            slider.value = arguments[0];
            slider.dispatchEvent(new Event('input', { bubbles: true }));
            return true";
        self.wait_until(&format!("there is a step {step}"), async |page| {
            page.eval_with(script, vec![step.into()]).await
        })
        .await;
    }

    /// Selects the option at this zero-based position, and returns its text.
    pub async fn select_option(&self, label: &str, position: usize) -> String {
        let select = self.select(label).await;
        let options = select.find_all(By::Tag("option")).await;
        let options = options.expect("a select has options");
        let option = options
            .get(position)
            .unwrap_or_else(|| panic!("{label:?} has only {} options", options.len()));
        let text = option.text().await.expect("an option has a text");
        self.record_action(format!("chooses {text:?} as {label}"));
        // WebKit selects an option only if the `<select>` is in view, and reports a change only relative to the value
        // that the `<select>` had when it last got the focus. So scroll to it and focus it first. The scrolling must be
        // instant, or the page would still be moving at the next click.
        let script = "const [select] = arguments;
            select.scrollIntoView({ block: 'center', behavior: 'instant' });
            select.focus();
            return null";
        let select = select.to_json().expect("an element is JSON");
        self.eval_with::<()>(script, vec![select]).await;
        option.click().await.expect("an option can be chosen");
        // Close the menu if the `<select>` was in it.
        if self
            .eval("return document.querySelector('.popup.open') !== null")
            .await
        {
            self.click_button("More").await;
        }
        text
    }

    /// Opens the built-in scenario `id` in the sandbox. `shown` is the title of the current scenario, which is part of
    /// the name of the button that opens the list of scenarios.
    pub async fn open_scenario(&self, shown: &str, id: &str) {
        self.open_lesson(shown, id).await;
        self.click_button("Open in sandbox").await;
    }

    /// Opens the built-in scenario `id` as a lesson. `shown` is as for [`Page::open_scenario`].
    pub async fn open_lesson(&self, shown: &str, id: &str) {
        self.click_button(&format!("Scenarios: {shown}")).await;
        // The scenario's entry may exist before its dialog is open, so wait for an entry in an open dialog.
        let script =
            "const b = document.querySelector(`dialog[open] [data-scenario='${arguments[0]}']`);
            b?.click(); return b !== null";
        self.wait_until(&format!("there is the scenario {id}"), async |page| {
            page.eval_with(script, vec![id.into()]).await
        })
        .await;
    }

    /// Returns the texts of a `<select>`'s options, or an empty list if it is not visible.
    pub async fn options(&self, label: &str) -> Vec<String> {
        let Some(select) = ignore_stale(self.find_control(Role::Select, label).await) else {
            return vec![];
        };
        let script = "return [...arguments[0].options].map(o => o.text.trim())";
        let select = select.to_json().expect("an element is JSON");
        self.eval_with(script, vec![select]).await
    }

    /// Replaces the text of a field by typing each key.
    pub async fn type_into(&self, label: &str, text: &str) {
        self.record_action(format!("types {text:?} into {label:?}"));
        self.clear_field(label).await;
        if text.is_empty() {
            return;
        }
        // WebKit's driver leaves out a newline.
        let keys = text.replace('\n', crate::key::ENTER);
        let typed = self.field(label).await.send_keys(&keys).await;
        typed.expect("a field takes text");
    }

    /// Replaces the text of a field with a single insertion, as pasting does.
    pub async fn paste_into(&self, label: &str, text: &str) {
        self.record_action(format!(
            "pastes {} characters into {label:?}",
            text.chars().count()
        ));
        self.clear_field(label).await;
        let script = "document.execCommand('insertText', false, arguments[0]); return null";
        self.eval_with::<()>(script, vec![text.into()]).await;
    }

    /// Clears a field and leaves it focused.
    pub async fn clear_field(&self, label: &str) {
        let field = self.field(label).await;
        let clicked = self.click(&field).await;
        clicked.expect("a field can be clicked");
        self.press_with_modifier(key::CONTROL, "a").await;
        self.press_key(key::BACKSPACE).await;
    }

    /// Scrolls an element into view and clicks it. Not every driver scrolls nested containers by itself.
    async fn click(&self, element: &WebElement) -> WebDriverResult<()> {
        let script = "const [element] = arguments;
            element.scrollIntoView({ block: 'nearest', behavior: 'instant' });
            // The button at the end of a lesson ignores the pointer for a moment. Only Chromium's driver waits by itself.
            const settling = element.getAnimations().find(it => it.animationName === 'settles');
            if (settling) return settling.finished.then(() => null, () => null);
            if (!(element instanceof SVGElement)) return null;
            const box = element.getBoundingClientRect();
            return { x: box.x + box.width / 2, y: box.y + box.height / 2 }";
        let middle = self
            .session
            .execute(script, vec![element.to_json()?])
            .await?;
        match middle.convert::<Option<Point>>()? {
            // Firefox's driver cannot scroll to an SVG group, so click at the element's center instead.
            Some(middle) => self.tap(Pointer::Mouse, middle).await,
            None => element.click().await?,
        }
        Ok(())
    }

    /// Returns the visible text that a control's `aria-describedby` refers to.
    pub async fn accessible_description(&self, control: &WebElement) -> String {
        let script = "return (arguments[0].getAttribute('aria-describedby') ?? '').split(/\\s+/)
            .map(id => id && document.getElementById(id)).filter(e => e && e.checkVisibility())
            .map(e => e.innerText.trim()).join(' ')";
        let control = control.to_json().expect("an element is JSON");
        self.eval_with(script, vec![control]).await
    }

    /// Returns the accessible names of all visible buttons.
    pub async fn button_names(&self) -> Vec<String> {
        let mut names = vec![];
        let shown = self.visible_candidates(Role::Button, "").await.map(Some);
        for button in ignore_stale(shown).unwrap_or_default() {
            names.extend(ignore_stale(self.accessible_name(&button).await.map(Some)));
        }
        names
    }

    /// Returns the computed role and accessible name of each visible heading, landmark and control, in document order.
    pub async fn roles_and_names(&self) -> Vec<(String, String)> {
        let script = "return [...document.querySelectorAll(`h1, h2, h3, header, main, aside, form[aria-label],
            section[aria-label], [role], button, a[href], input, select, textarea, summary`)]
            .filter(e => e.checkVisibility({ visibilityProperty: true }) && !e.closest('[aria-hidden=true], [inert]'))";
        // WebKit's driver fails the whole query if the page removes one of the elements meanwhile, so retry until it
        // succeeds.
        let found = self.wait_for("the page can be read", async |page| {
            page.session
                .execute(script, vec![])
                .await?
                .elements()
                .map(Some)
        });
        let mut named = vec![];
        for element in found.await {
            let role = self.session.cmd(GetComputed("role", element.element_id()));
            let role = role.await.and_then(|role| role.value());
            let name = self.accessible_name(&element).await;
            named.extend(role.ok().zip(name.ok()));
        }
        named
    }

    /// Returns the accessible name of the focused element.
    pub async fn focused_name(&self) -> String {
        let focused = self.session.active_element().await;
        let focused = focused.expect("an element has the focus, if only the body");
        self.accessible_name(&focused).await.unwrap_or_default()
    }

    /// Waits for a control, and opens the menu or the collapsed group that hides it.
    async fn control(&self, role: Role, name: &str) -> WebElement {
        let what = format!("there is a {role:?} called {name:?}");
        self.wait_for(&what, async |page| {
            let found = page.find_control(role, name).await?;
            if found.is_none()
                && page.is_in_menu(name).await
                && let Some(menu) = page.find_control(Role::Button, "More").await?
            {
                page.click(&menu).await?;
            } else if found.is_none() {
                page.unfold(name).await;
            }
            Ok(found)
        })
        .await
    }

    /// Returns the visible control with this role and name. Panics if there are two.
    async fn find_control(&self, role: Role, name: &str) -> WebDriverResult<Option<WebElement>> {
        let mut found = None;
        for element in self.visible_candidates(role, name).await? {
            if self.accessible_name(&element).await? == name {
                assert!(found.is_none(), "two {role:?}s are called {name:?}");
                found = Some(element);
            }
        }
        Ok(found)
    }

    /// Returns the visible elements of a role whose accessible name could be `name`. Filtering them in one script saves
    /// time, because the browser computes names one request at a time.
    async fn visible_candidates(&self, role: Role, name: &str) -> WebDriverResult<Vec<WebElement>> {
        let script = "const byId = id => document.getElementById(id)?.textContent;
            const sources = e => [e.ariaLabel, e.textContent, e.title, e.value, e.placeholder, e.alt,
                ...(e.getAttribute('aria-labelledby') ?? '').split(/\\s+/).map(byId),
                ...[...(e.labels ?? [])].map(label => label.textContent)];
            const plain = text => String(text ?? '').replace(/\\s+/g, '');
            const modal = document.querySelector('dialog:modal') ?? document;
            // A tool in the dock may have the name of an action on a selected message. Prefer the action.
            const actions = [...modal.querySelectorAll(':is(.popover, .in-flight) button')].map(action => action.textContent.trim());
            return [...modal.querySelectorAll(arguments[0])]
                .filter(e => !e.closest('.dock') || !actions.includes(e.ariaLabel))
                .filter(e => e.checkVisibility({ visibilityProperty: true }) && !e.closest('[inert]'))
                .filter(e => sources(e).map(plain).join('').includes(plain(arguments[1])))";
        let arguments = vec![role.candidates().into(), name.into()];
        let found = self.session.execute(script, arguments).await?;
        found.elements()
    }

    async fn accessible_name(&self, element: &WebElement) -> WebDriverResult<String> {
        let label = GetComputed("label", element.element_id());
        let label: String = self.session.cmd(label).await?.value()?;
        // Leave out the letters that `translator.js` adds.
        Ok(label.replace('ŧ', ""))
    }
}

/// Unwraps the result of a lookup, and treats an element that has gone stale as not found.
fn ignore_stale<T>(looked: WebDriverResult<Option<T>>) -> Option<T> {
    looked.unwrap_or_else(|error| {
        assert!(is_stale(&error), "the lookup failed: {error}");
        None
    })
}

/// The WebDriver command that gets an element's computed `role` or `label` (its accessible name).
#[derive(Debug)]
struct GetComputed(&'static str, ElementId);

impl FormatRequestData for GetComputed {
    fn format_request(&self, session: &SessionId) -> RequestData {
        let Self(what, element) = self;
        let path = format!("session/{session}/element/{element}/computed{what}");
        RequestData::new(http::Method::GET, path)
    }
}

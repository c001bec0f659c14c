//! The messages between an embed and its host page.
//!
//! The embed posts `here` to its parent, and nothing more until it is greeted. From then on it talks only to that
//! window and origin. Every message is an object with `paxos: 1`.
//!
//! | to the embed | meaning |
//! |---|---|
//! | `do: "hello"`, `visible`, `inFigure` | the greeting; `inFigure` says that a figure draws the frame and the legend |
//! | `do: "visible"`, `visible` | whether the embed is visible; a hidden one does not play |
//! | `do`, `id`, and arguments | a command; the answer is `reply: id` with `value` or `error` |
//!
//! The commands are `play`, `pause`, `step`, `stepBack`, `seek` with a `time` in milliseconds, `speed` with a `speed`
//! as text, `theme` with a `theme`, `load` with a `scenario` as JSON or the name of a built-in one, `command` with the
//! `name` of a script command and its fields as JSON in `needs`, and `state`. The `value` of an answer is the current
//! state.
//!
//! | from the embed | meaning |
//! |---|---|
//! | `here: true` | the embed is listening |
//! | `tell: [[name, detail], …]` | new events, in order |
//! | `height` | the height that the embed needs, in CSS pixels |
//!
//! After a crash, `www/rescue.js` sends the parent that greeted it an `error` event, with the message also in
//! `crashed`.
//!
//! An *embed* is this page inside a frame of another site, the *host page*. A *program* is a user's JavaScript, whose
//! steps a worker computes.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use js_sys::Array;
use wasm_bindgen::prelude::*;
use web_sys::{Element, MessageEvent, ResizeObserver, Window};
use yew::prelude::*;

use crate::app::browser::dom::{
    find, get, is_framed, number, object, on_window, set_on_root, text,
};
use crate::app::browser::focus::focus_stage;
use crate::app::parts::PARTS;
use crate::app::state::{
    Action, Build, Dispatch, Mode, NoticeAction, OpenAction, Page, TimeAction, has_tools,
};
use crate::app::timeline::{CHART_EVENT, answer_chart};
use crate::base::{hundredths, t};
use crate::history::RunId;
use crate::simulation::shorten;
use crate::view::address::{FASTEST, SLOWEST, THEMES, Wanted};

use super::dialog;
use super::document::{fit_to_paper, load_print_styles, show_title};

/// Creates an event of the embed element, as the pair of its name and its detail.
pub fn element_event(name: &str, detail: JsValue) -> JsValue {
    Array::of2(&name.into(), &detail).into()
}

/// Creates an `error` event for the host page.
fn error(message: &str) -> JsValue {
    element_event("error", object([("message", message.into())]))
}

/// Returns the computed value of a CSS length.
fn pixels(element: &Element, property: &str) -> Option<f64> {
    let style = web_sys::window()?.get_computed_style(element).ok()??;
    let length = style.get_property_value(property).ok()?;
    crate::base::decimal(length.strip_suffix("px")?)
}

/// The connection to the host page.
struct Host {
    window: Option<Window>,
    /// The host page's origin, once the host page has sent its greeting.
    origin: RefCell<Option<String>>,
    /// The page as of the last rendering.
    page: RefCell<Page>,
    dispatch: Dispatch,
    /// Commands that have not been carried out yet.
    commands: RefCell<VecDeque<(String, JsValue)>>,
    /// The ids of commands that are not answered yet, each with whether it must wait for a step's animation.
    pending_replies: RefCell<Vec<(JsValue, bool)>>,
    /// Whether the `ready` event, or the error in its place, was sent.
    introduced: Cell<bool>,
    /// The number of simulation events that have been reported to the host page, and the run that they belong to.
    reported: Cell<(usize, Option<RunId>)>,
    /// Whether the embed is out of view.
    hidden: Cell<bool>,
    /// Whether playback resumes as soon as the embed is visible.
    resumes: Cell<bool>,
    /// The frame height that was last reported to the host page.
    height: Cell<f64>,
    /// The document's current title.
    title: RefCell<String>,
}

/// The props of [`HostBridge`].
#[derive(Clone, Properties, PartialEq)]
pub struct HostBridgeProps {
    pub page: Page,
    pub dispatch: Dispatch,
    /// The options from the URL.
    pub wanted: Rc<Wanted>,
}

/// Connects the page to its surroundings: an embed to its host page, and the full playground to the scripts of the
/// Embed and export dialogs. Draws nothing.
#[component]
pub fn HostBridge(props: &HostBridgeProps) -> Html {
    let host = use_mut_ref(|| None::<Rc<Host>>);
    let props = props.clone();
    use_effect(move || {
        let (page, wanted) = (props.page, props.wanted);
        let mut host = host.borrow_mut();
        let first = host.is_none();
        let host = host.get_or_insert_with(|| Rc::new(Host::new(&page, props.dispatch)));
        let before = host.page.replace(page.clone()).stage.selected;
        if first {
            host.listen(&wanted);
        }
        // Start reading any files that the user has given. That is asynchronous, so the reducer has left it to this
        // effect.
        if let Some(input) = page.imports.unread.take()
            && has_tools()
        {
            (PARTS.input.open_files)(input, &page, &host.dispatch);
        }
        // In quiz mode, use a generic title, because a scenario's title would often give away the answer.
        let title = match page.is_quiz_on() {
            true => t!("Paxos Playground").into(),
            false => page.title(),
        };
        if host.title.replace(title.clone()) != title {
            show_title(&title);
        }
        if wanted.embed.is_some() {
            host.report(&wanted.complaints);
            // The popover has closed, so return the focus to the cluster's picture.
            if before.is_some() && page.stage.selected.is_none() {
                focus_stage();
            }
        }
    });
    Html::default()
}

impl Host {
    fn new(page: &Page, dispatch: Dispatch) -> Self {
        let parent = web_sys::window().and_then(|own| own.parent().ok()?);
        Self {
            window: if is_framed() { parent } else { None },
            origin: RefCell::new(None),
            page: RefCell::new(page.clone()),
            dispatch,
            commands: RefCell::default(),
            pending_replies: RefCell::default(),
            introduced: Cell::new(false),
            reported: Cell::new((0, None)),
            hidden: Cell::new(false),
            resumes: Cell::new(false),
            height: Cell::new(0.0),
            title: RefCell::default(),
        }
    }

    /// Adds the window's listeners for the lifetime of the page.
    fn listen(self: &Rc<Self>, wanted: &Wanted) {
        on_window("beforeprint", |_| fit_to_paper(true));
        on_window("afterprint", |_| fit_to_paper(false));
        let host = self.clone();
        on_window(CHART_EVENT, move |event| {
            // A seek renders the page, which replaces `host.page`.
            let page = host.page.borrow().clone();
            answer_chart(&page, &host.dispatch, event);
        });
        let host = self.clone();
        if has_tools() && wanted.embed.is_none() {
            load_print_styles();
            return on_window(dialog::REQUEST_EVENT, move |event| {
                (PARTS.sharing.answer_author)(&host.page.borrow(), event.unchecked_ref());
            });
        }
        // In an embed, the host page picks the theme, and the reader's saved choice does not apply.
        set_on_root("data-theme", wanted.theme.or(Some("auto")));
        let Some(around) = &self.window else { return };
        on_window("message", move |event| {
            host.on_message(event.unchecked_ref())
        });
        let host = self.clone();
        // The content can grow without a rendering, as when a diagram has loaded.
        let resized = Closure::<dyn Fn()>::new(move || host.send_height()).into_js_value();
        if let Ok(observer) = ResizeObserver::new(resized.unchecked_ref())
            && let Some(content) = find("#playground")
        {
            observer.observe(&content);
        }
        // This message has nothing private, so any origin may receive it.
        let here = object([("paxos", 1.into()), ("here", true.into())]);
        let _ = around.post_message(&here, "*");
    }

    /// Posts a message with two fields to the host page. Does nothing before the host page's greeting.
    fn send(&self, field: &str, value: JsValue, more: (&str, JsValue)) {
        if let (Some(window), Some(origin)) = (&self.window, &*self.origin.borrow()) {
            let message = object([("paxos", 1.into()), (field, value), more]);
            let _ = window.post_message(&message, origin);
        }
    }

    fn send_events(&self, events: &Array) {
        if events.length() > 0 {
            self.send("tell", events.into(), ("time", self.time()));
        }
    }

    fn time(&self) -> JsValue {
        self.page.borrow().time.instant.get().into()
    }

    fn reply(&self, id: JsValue, answer: Result<(), String>) {
        let reply = match answer {
            Ok(()) => (
                "value",
                (PARTS.element.state)(&self.page.borrow(), self.resumes.get()),
            ),
            Err(why) => ("error", why.into()),
        };
        self.send("reply", id, reply);
    }

    /// Sends the host page the events, replies and height that are new since the last rendering. `complaints` are the
    /// errors in the URL's parameters, which are sent once.
    fn report(&self, complaints: &[String]) {
        // Wait until the host page has greeted, and until a program's pending steps are computed.
        if self.origin.borrow().is_none() || self.page.borrow().is_stalled() {
            return;
        }
        let events = Array::new();
        {
            let page = self.page.borrow();
            // The reason why there is no run to show, if there is none. An empty text means that the scenario is still
            // to come.
            let waiting = (!page.is_loaded()).then_some("");
            let absent = page.unavailable.as_deref().or(waiting);
            if !self.introduced.get() && absent != Some("") {
                self.introduced.set(true);
                for complaint in complaints.iter().filter(|_| absent.is_none()) {
                    events.push(&error(complaint));
                }
                let state = || (PARTS.element.ready_state)(&page, self.resumes.get());
                events.push(&absent.map_or_else(|| element_event("ready", state()), error));
            }
            let run = &*page.run();
            let (reported, reported_run) = self.reported.get();
            let this = Some(run.id());
            let seen = run.events();
            // After a seek backward, continue from the new position, so that events are reported again as they recur.
            let from = if reported_run == this {
                reported.min(seen.len())
            } else {
                0
            };
            if absent.is_none() {
                (PARTS.element.report_events)(run, from, &events);
                self.reported.set((seen.len(), this));
            }
        }
        self.send_events(&events);
        // Send replies after the events that they caused.
        let stepping = self.page.borrow().time.mode == Mode::Stepping;
        let all = self.pending_replies.take();
        // A `step` command is answered only after its animation has ended.
        let (wait, done): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|&(_, step)| step && stepping);
        self.pending_replies.replace(wait);
        for (id, _) in done {
            self.reply(id, Ok(()));
        }
        self.send_height();
        self.execute_commands();
    }

    /// Reports the height that the embed needs: its current height, with the cluster's picture shrunk to its minimum
    /// and no spare room below the caption.
    fn send_height(&self) {
        let lowest = || {
            let whole = find::<Element>(".figure")?;
            // A diagram does not stretch.
            let stretch = match find::<Element>(".figure :is(.log-stage, svg.stage, .absent)") {
                Some(stage) => {
                    stage.get_bounding_client_rect().height() - pixels(&stage, "min-height")?
                }
                None => 0.0,
            };
            let spare = find(".figure > .below, .figure.none > paxos-diagram")
                .and_then(|last| pixels(&last, "margin-bottom"))
                .unwrap_or_default();
            let all = f64::from(whole.scroll_height()) + 2.0;
            Some((all - stretch - spare).ceil())
        };
        if let Some(height) = lowest().filter(|&height| height != self.height.get()) {
            // Before the greeting nothing is sent, so do not remember the height as reported.
            if self.origin.borrow().is_some() {
                self.height.set(height);
            }
            self.send("height", height.into(), ("time", self.time()));
        }
    }

    fn on_message(&self, event: &MessageEvent) {
        let data = event.data();
        let from = event.source().map(JsValue::from);
        // Any page with a reference to this window can post to it, so accept only our own messages from the parent.
        if from != self.window.as_ref().map(JsValue::from) || number(&data, "paxos") != Some(1.0) {
            return;
        }
        let Some(verb) = text(&data, "do") else {
            return;
        };
        let known = self.origin.borrow().clone();
        // A page with an opaque origin, such as a local file, can only be addressed as `*`.
        let origin = match event.origin() {
            origin if origin == "null" => "*".into(),
            origin => origin,
        };
        match known {
            None if verb == "hello" => {
                self.origin.replace(Some(origin));
                // From now on the host page sizes the frame as the embed requests.
                set_on_root("data-sized", Some(""));
                if get(&data, "inFigure").is_truthy() {
                    set_on_root("data-in-figure", Some(""));
                }
                self.set_visible(&data);
                // Dispatch an empty announcement, only to trigger the rendering that sends the first report.
                return self
                    .dispatch
                    .dispatch(Action::Notice(NoticeAction::Announce(String::new())));
            }
            Some(known) if known == origin => {}
            _ => return,
        }
        if verb == "visible" {
            return self.set_visible(&data);
        }
        self.commands.borrow_mut().push_back((verb, data));
        self.execute_commands();
    }

    /// Executes the queued commands.
    fn execute_commands(&self) {
        while !(PARTS.element.takes_turns
            && (self.page.borrow().is_stalled() || !self.pending_replies.borrow().is_empty()))
        {
            let Some((verb, data)) = self.commands.borrow_mut().pop_front() else {
                return;
            };
            self.execute(&verb, &data);
        }
    }

    /// Executes a command, or reports why it is invalid.
    fn execute(&self, verb: &str, data: &JsValue) {
        let id = get(data, "id");
        match self.action_for(verb, data) {
            Ok(Some(action)) => {
                let steps = matches!(action, Action::Time(TimeAction::Step));
                // Queue the reply first, because the rendering after the action sends it.
                self.pending_replies.borrow_mut().push((id, steps));
                self.dispatch.dispatch(action);
            }
            Ok(None) => self.reply(id, Ok(())),
            Err(why) => {
                if verb == "load" {
                    self.send_events(&Array::of1(&error(&why)));
                    // If the embed was waiting for this scenario, show the error in its place.
                    if self.page.borrow().unavailable.is_some() {
                        self.introduced.set(true);
                        self.dispatch
                            .dispatch(Action::Open(OpenAction::Nothing(why.clone())));
                    }
                }
                self.reply(id, Err(why));
            }
        }
    }

    /// Pauses playback while the embed is hidden, and resumes it when the embed is visible again.
    fn set_visible(&self, data: &JsValue) {
        let Some(visible) = get(data, "visible").as_bool() else {
            return;
        };
        self.hidden.set(!visible);
        let playing = self.page.borrow().time.mode.is_playing();
        if !visible && playing {
            self.resumes.set(true);
            self.dispatch.dispatch(Action::Time(TimeAction::Pause));
        } else if visible && self.resumes.take() {
            self.dispatch.dispatch(Action::Time(TimeAction::Play));
        }
    }

    /// Returns the action for a command, or `None` if the command is already complete.
    fn action_for(&self, verb: &str, data: &JsValue) -> Result<Option<Action>, String> {
        if verb == "load" {
            let scenario = text(data, "scenario").unwrap_or_default();
            let action = (PARTS.element.load)(&self.page.borrow(), &scenario)?;
            self.resumes.set(false);
            return Ok(Some(action));
        }
        if let Some(why) = self.page.borrow().unavailable.as_deref() {
            return Err(match why {
                "" => "There is no scenario yet.".into(),
                why => why.into(),
            });
        }
        let hidden = self.hidden.get();
        Ok(Some(match verb {
            "play" if hidden => {
                self.resumes.set(true);
                return Ok(None);
            }
            "play" => Action::Time(TimeAction::Play),
            "pause" => {
                self.resumes.set(false);
                Action::Time(TimeAction::Pause)
            }
            // A hidden page gets no animation frames, so skip the step's animation.
            "step" if hidden => (PARTS.element.step)(&self.page.borrow(), TimeAction::FinishStep),
            "step" => (PARTS.element.step)(&self.page.borrow(), TimeAction::Step),
            "stepBack" => (PARTS.element.step)(&self.page.borrow(), TimeAction::StepBack),
            "seek" => {
                (PARTS.element.seek)(number(data, "time").filter(|it| (0.0..=1e12).contains(it)))?
            }
            "command" if self.page.borrow().side_by_side().is_some() => {
                return Err("do: a comparison of two runs is read-only.".into());
            }
            "command" => {
                let [name, needs] =
                    ["name", "needs"].map(|field| text(data, field).unwrap_or_default());
                (PARTS.element.command)(&self.page.borrow(), &name, &needs)?
            }
            "speed" => match text(data, "speed").and_then(|text| crate::base::decimal(&text)) {
                Some(speed) if (SLOWEST..=FASTEST).contains(&speed) => {
                    Action::Time(TimeAction::SetSpeed(speed))
                }
                _ => {
                    let (least, most) = (hundredths(SLOWEST), hundredths(FASTEST));
                    return Err(format!("speed: must be a number from {least} to {most}."));
                }
            },
            "theme" => {
                let wanted = text(data, "theme");
                let known = THEMES.iter().find(|theme| wanted.as_deref() == Some(theme));
                let theme = known.ok_or("theme: must be auto, light or dark.")?;
                set_on_root("data-theme", Some(theme));
                return Ok(None);
            }
            "state" => return Ok(None),
            _ => return Err(format!("There is no command “{}”.", shorten(verb, 40))),
        }))
    }
}

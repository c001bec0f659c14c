//! The messages between an embedded page and the page around it.
//!
//! This page says `here` to whoever is around it, and nothing more until it is greeted: from then
//! on it knows with whom it speaks, and takes commands from that window and origin alone. Every
//! message is an object with `paxos: 1`.
//!
//! | to this page | means |
//! |---|---|
//! | `do: "hello"`, `visible` | the greeting |
//! | `do: "visible"`, `visible` | whether it is seen; hidden, nothing plays |
//! | `do`, `id`, and what that needs | a command; its answer is `reply: id` with `value` or `error` |
//!
//! Commands are `play`, `pause`, `step`, `stepBack`, `seek` with a `time` in milliseconds, `speed`
//! with a `speed` as text, `theme` with a `theme`, `load` with a `scenario` as JSON or the name of a
//! built-in one, `command` with the `name` of what a script can do and what it `needs` as JSON, and
//! `state`. The value of an answer is how things stand.
//!
//! | from this page | means |
//! |---|---|
//! | `here: true` | it listens |
//! | `tell: [[name, detail], …]` | what happened, in its order |
//! | `height` | how high it has to be, in CSS pixels |
//!
//! After a crash, `www/rescue.js` sends the parent that greeted it an `error` event, with the message also in `crashed`.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use js_sys::Array;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement, MessageEvent, Window};
use yew::prelude::*;

use crate::app::browser::dom::{find, get, number, object, on_window, root, text};
use crate::app::browser::focus::focus_stage;
use crate::app::specific::{answer_author, element, open_files};
use crate::app::state::{
    Action, Dispatch, Mode, NoticeAction, OpenAction, Page, Thing, TimeAction, has_tools,
};
use crate::base::hundredths;
use crate::history::RunId;
use crate::simulation::shorten;
use crate::view::address::{FASTEST, SLOWEST, THEMES, Wanted};

use super::dialog;
use super::document::{fit_paper, know_paper, show_title};

/// An event of the element, as its name and its detail.
pub fn element_event(name: &str, detail: JsValue) -> JsValue {
    Array::of2(&name.into(), &detail).into()
}

/// That something went wrong.
fn error(message: &str) -> JsValue {
    element_event("error", object([("message", message.into())]))
}

/// The page around this one.
struct Host {
    window: Option<Window>,
    /// Its origin, once it has greeted.
    origin: RefCell<Option<String>>,
    /// The page as of the last rendering.
    page: RefCell<Page>,
    dispatch: Dispatch,
    /// Commands that have not been carried out yet.
    commands: RefCell<VecDeque<(String, JsValue)>>,
    /// Commands that are not answered yet; for each, whether it ends with a step.
    pending_replies: RefCell<Vec<(JsValue, bool)>>,
    /// Whether it was said that the page is there, or why it is not.
    introduced: Cell<bool>,
    /// How many events of which run were reported.
    reported: Cell<(usize, Option<RunId>)>,
    /// Whether nobody sees this page.
    hidden: Cell<bool>,
    /// Whether it plays as soon as it is seen.
    resumes: Cell<bool>,
    /// How high this page asked to be.
    height: Cell<f64>,
    /// The title that the document has.
    title: RefCell<String>,
}

/// What is tied together.
#[derive(Properties, PartialEq)]
pub struct AroundProps {
    /// The page.
    pub page: Page,
    /// Takes the commands.
    pub dispatch: Dispatch,
    /// What the address asks for.
    pub wanted: Rc<Wanted>,
}

/// Ties the page to what is around it: in a frame to the page there, elsewhere to the dialog for
/// authors.
#[component]
pub fn Around(props: &AroundProps) -> Html {
    let host = use_mut_ref(|| None::<Rc<Host>>);
    let AroundProps {
        page,
        dispatch,
        wanted,
    } = props;
    let (page, dispatch, wanted) = (page.clone(), dispatch.clone(), wanted.clone());
    use_effect(move || {
        let mut host = host.borrow_mut();
        let first = host.is_none();
        let host = host.get_or_insert_with(|| Rc::new(Host::new(&page, dispatch)));
        let before = host.page.replace(page.clone()).stage.selected;
        if first {
            host.listen(&wanted);
        }
        // Reading takes a while, and a reducer has to answer at once: it has left them here.
        if let Some(brought) = page.imports.unread.take()
            && has_tools()
        {
            open_files(brought, &page, &host.dispatch);
        }
        // The name of a scenario often says how it ends.
        let title = match page.teaching.asks() {
            true => "Paxos Playground".into(),
            false => page.title(),
        };
        if host.title.replace(title.clone()) != title {
            show_title(&title);
        }
        if wanted.embed.is_some() {
            host.report(&wanted.complaints);
            keep_focus(before, page.stage.selected);
        }
    });
    Html::default()
}

/// Where the focus goes when a card opens and closes: it must not be lost with what had it.
fn keep_focus(before: Option<Thing>, now: Option<Thing>) {
    if before == now {
        return;
    }
    match now {
        None => focus_stage(),
        Some(_) => {
            let first = find::<HtmlElement>(".over .actions button");
            let _ = first.map(|first| first.focus());
        }
    }
}

impl Host {
    fn new(page: &Page, dispatch: Dispatch) -> Self {
        let own = web_sys::window();
        let parent = own.as_ref().and_then(|own| own.parent().ok().flatten());
        Self {
            window: parent.filter(|parent| Some(parent) != own.as_ref()),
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

    /// From now on, for as long as this window is there.
    fn listen(self: &Rc<Self>, wanted: &Wanted) {
        on_window("beforeprint", |_| fit_paper(true));
        on_window("afterprint", |_| fit_paper(false));
        let host = self.clone();
        if has_tools() && wanted.embed.is_none() {
            know_paper();
            return on_window(dialog::ASKS, move |event| {
                answer_author(&host.page.borrow(), event.unchecked_ref());
            });
        }
        // Here the page around decides, and not what the reader has chosen for the playground.
        let theme = wanted.theme.unwrap_or("auto");
        let _ = root().map(|root| root.set_attribute("data-theme", theme));
        let Some(around) = &self.window else { return };
        on_window("message", move |event| {
            host.on_message(event.unchecked_ref())
        });
        let host = self.clone();
        on_window("resize", move |_| host.send_height());
        // Everybody may know that.
        let here = object([("paxos", 1.into()), ("here", true.into())]);
        let _ = around.post_message(&here, "*");
    }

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
                element::standing(&self.page.borrow(), self.resumes.get()),
            ),
            Err(why) => ("error", why.into()),
        };
        self.send("reply", id, reply);
    }

    /// Reports what is new since the last rendering.
    fn report(&self, complaints: &[String]) {
        // Before that, nobody is known to whom it could be told.
        if self.origin.borrow().is_none() || self.page.borrow().is_stalled() {
            return;
        }
        let events = Array::new();
        {
            let page = self.page.borrow();
            let absent = page
                .unavailable
                .as_deref()
                .or((!page.is_loaded()).then_some(""));
            if !self.introduced.get() && absent != Some("") {
                self.introduced.set(true);
                for complaint in complaints.iter().filter(|_| absent.is_none()) {
                    events.push(&error(complaint));
                }
                events.push(&absent.map_or_else(
                    || {
                        element_event(
                            "ready",
                            element::standing(&page, self.resumes.get() && crate::PROGRAMS),
                        )
                    },
                    error,
                ));
            }
            let session = page.session.borrow();
            let run = session.run();
            let (told, of) = self.reported.get();
            let this = Some(run.id());
            let seen = run.events();
            // Where the picture went back, what comes again is told again.
            let from = if of == this { told.min(seen.len()) } else { 0 };
            if absent.is_none() {
                element::report_events(run, from, &events);
                self.reported.set((seen.len(), this));
            }
        }
        self.send_events(&events);
        // Answers follow the events that they are about.
        let stepping = self.page.borrow().time.mode == Mode::Stepping;
        let all = self.pending_replies.take();
        // A step is answered once it has happened, and the way to it is drawn first.
        let (wait, done): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|&(_, step)| step && stepping);
        self.pending_replies.replace(wait);
        for (id, _) in done {
            self.reply(id, Ok(()));
        }
        self.send_height();
        self.obey_commands();
    }

    /// Says how high the page has to be: all but the stage as it is, and the stage at its lowest.
    fn send_height(&self) {
        let lowest = || {
            let stage = find::<Element>(".figure :is(.log-stage, svg.stage, .absent)")?;
            let whole = find::<Element>(".figure")?;
            let style = web_sys::window()?.get_computed_style(&stage).ok()??;
            let least = style.get_property_value("min-height").ok()?;
            let least = crate::base::decimal(least.strip_suffix("px")?)?;
            let height = stage.get_bounding_client_rect().height();
            let all = f64::from(whole.scroll_height()) + 2.0;
            Some((all - height + least).ceil())
        };
        if let Some(height) = lowest().filter(|&height| height != self.height.get()) {
            // Until somebody has greeted, this goes nowhere, and has to be said again.
            if self.origin.borrow().is_some() {
                self.height.set(height);
            }
            self.send("height", height.into(), ("time", self.time()));
        }
    }

    fn on_message(&self, event: &MessageEvent) {
        let data = event.data();
        let from = event.source().map(JsValue::from);
        // Any page that knows this window may send it messages.
        if from != self.window.as_ref().map(JsValue::from) || number(&data, "paxos") != Some(1.0) {
            return;
        }
        let Some(verb) = text(&data, "do") else {
            return;
        };
        let known = self.origin.borrow().clone();
        // A page without an origin of its own, such as a file, cannot be named.
        let origin = match event.origin() {
            origin if origin == "null" => "*".into(),
            origin => origin,
        };
        match known {
            None if verb == "hello" => {
                self.origin.replace(Some(origin));
                // From now on the frame is as high as this page asks for.
                let _ = root().map(|root| root.set_attribute("data-sized", ""));
                self.set_visible(&data);
                // Nothing has to be announced: it is the rendering after it that says how things
                // stand.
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
        self.obey_commands();
    }

    /// A program's command may wait for the worker, and the next one depends on its result.
    fn obey_commands(&self) {
        while !(crate::PROGRAMS
            && (self.page.borrow().is_stalled() || !self.pending_replies.borrow().is_empty()))
        {
            let Some((verb, data)) = self.commands.borrow_mut().pop_front() else {
                return;
            };
            self.obey(&verb, &data);
        }
    }

    fn obey(&self, verb: &str, data: &JsValue) {
        let id = get(data, "id");
        match self.action_for(verb, data) {
            Ok(Some(action)) => {
                let steps = matches!(action, Action::Time(TimeAction::Step));
                // The rendering that follows the action answers it, so it must be known by then.
                self.pending_replies.borrow_mut().push((id, steps));
                self.dispatch.dispatch(action);
            }
            Ok(None) => self.reply(id, Ok(())),
            Err(why) => {
                if verb == "load" {
                    self.send_events(&Array::of1(&error(&why)));
                    // The page was waiting for this scenario, and has to say that none will come.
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

    /// Whether this page is seen. Unseen, it does not play, and goes on where it was.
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

    /// What a command asks for; nothing, if it is done already.
    fn action_for(&self, verb: &str, data: &JsValue) -> Result<Option<Action>, String> {
        if verb == "load" {
            let action = element::load(
                &self.page.borrow(),
                &text(data, "scenario").unwrap_or_default(),
            )?;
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
            // Unseen there are no frames that would draw the way to the next event.
            "step" if hidden => element::step(&self.page.borrow(), TimeAction::FinishStep),
            "step" => element::step(&self.page.borrow(), TimeAction::Step),
            "stepBack" => element::step(&self.page.borrow(), TimeAction::StepBack),
            "seek" => element::seek(number(data, "time").filter(|it| (0.0..=1e12).contains(it)))?,
            "command" if self.page.borrow().beside().is_some() => {
                return Err("do: a comparison of two runs is read-only.".into());
            }
            "command" => {
                let [name, needs] =
                    ["name", "needs"].map(|field| text(data, field).unwrap_or_default());
                element::command(&self.page.borrow(), &name, &needs)?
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
                let _ = root().map(|root| root.set_attribute("data-theme", theme));
                return Ok(None);
            }
            "state" => return Ok(None),
            _ => return Err(format!("There is no command “{}”.", shorten(verb, 40))),
        }))
    }
}

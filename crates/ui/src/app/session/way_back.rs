//! The browser's way back: each screen, and each scenario that was opened, is an entry of its history.

use gloo_events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{History, PopStateEvent};
use yew::prelude::*;

use crate::history::RunId;

use crate::app::state::{Action, Page, Screen, ScreenAction, Stop};

impl Stop {
    fn of(page: &Page) -> Self {
        let session = page.session.borrow();
        let run = session.run();
        Self {
            screen: page.screen,
            run: run.id(),
            scenario: run.scenario().id.clone(),
            goal: page
                .goal
                .as_ref()
                .map_or("", |started| started.goal.id)
                .into(),
        }
    }

    fn write(&self) -> JsValue {
        let screen = self.screen.name();
        format!("{screen} {} {} {}", self.run.0, self.goal, self.scenario).into()
    }

    /// What an entry says; nothing, if it is of another page.
    fn read(state: &JsValue) -> Option<Self> {
        let text = state.as_string()?;
        let mut parts = text.splitn(4, ' ');
        Some(Self {
            screen: Screen::named(parts.next()?)?,
            run: RunId(parts.next()?.parse().ok()?),
            goal: parts.next()?.to_owned(),
            scenario: parts.next()?.to_owned(),
        })
    }
}

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

/// Where this entry was left, when the page is loaded again.
pub fn stop_before() -> Option<Stop> {
    Stop::read(&history()?.state().ok()?)
}

/// The address, if it names a goal and the reader is after another one by now: who copies it would hand in the wrong
/// thing.
fn address_of(stop: &Stop) -> Option<String> {
    let location = web_sys::window()?.location();
    let search = location.search().ok()?;
    let (_, named) = search.split_once("goal=")?;
    let named = named.split('&').next();
    let other = named != Some(&stop.goal);
    other.then(|| match stop.goal.as_str() {
        "" => location.pathname().unwrap_or_default(),
        goal => format!("?goal={goal}"),
    })
}

/// What the browser's history stands on.
#[derive(Default)]
struct Noted {
    stop: Option<Stop>,
    /// Whether the reader has just gone there, and so it is not to grow.
    arrived: bool,
}

impl Noted {
    /// Another screen or scenario is an entry of its own; another run of the same is not.
    fn note(&mut self, history: &History, stop: &Stop) {
        let before = self.stop.replace(stop.clone());
        let arrived = std::mem::take(&mut self.arrived);
        // The first stop is no new entry, but says what it is to the one that the browser has made.
        let is_new = before
            .as_ref()
            .is_some_and(|before| before.screen != stop.screen || before.scenario != stop.scenario);
        let address = address_of(stop);
        let address = address.as_deref();
        // Where a browser refuses, its way back leads out of the page, as it would without this.
        let _ = match is_new && !arrived {
            true => history.push_state_with_url(&stop.write(), "", address),
            // A browser refuses a page that writes this too often.
            false if before.as_ref() == Some(stop) => Ok(()),
            false => history.replace_state_with_url(&stop.write(), "", address),
        };
    }
}

/// Keeps the history of the browser, if `on`, and follows it.
#[hook]
pub fn use_way_back(page: &UseReducerHandle<Page>, on: bool) {
    let noted = use_mut_ref(Noted::default);
    {
        let noted = noted.clone();
        use_effect_with((Stop::of(page), page.revision), move |(stop, _)| {
            if let Some(history) = history().filter(|_| on) {
                noted.borrow_mut().note(&history, stop);
            }
        });
    }
    let dispatch = page.dispatcher();
    use_effect_with((), move |()| {
        let window = web_sys::window().filter(|_| on);
        let follows = window.map(|window| {
            EventListener::new(&window, "popstate", move |event| {
                let event = event.dyn_ref::<PopStateEvent>();
                if let Some(stop) = event.and_then(|event| Stop::read(&event.state())) {
                    noted.borrow_mut().stop = Some(stop.clone());
                    noted.borrow_mut().arrived = true;
                    dispatch.dispatch(Action::Screen(ScreenAction::Return(stop)));
                }
            })
        });
        move || drop(follows)
    });
}

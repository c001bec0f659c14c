//! Tracks which panel is open beside the picture of the cluster. `OpenPanel` holds at most one, so that it has room. In
//! the sandbox, the panel with the tabs is tracked separately (`Page::panels`), and can be open beside the model
//! checker.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::tabs::TABS;
use crate::app::browser::dom::{ONE_COLUMN, closest, find, reveal, window_size};
use crate::app::browser::focus::focus_stage;
use crate::app::browser::storage::{read, write};
use crate::app::parts::PARTS;
use crate::app::state::{Action, Dispatch, ManualDelivery, Page, Runs, ViewAction};
use crate::app::widgets::menu::opener;

/// The storage key for which panels are open on the sandbox screen, saved as words such as `Events Diagram Check`.
const SAVED: &str = "paxos-panels";

/// Returns whether the user left the panel with this name open.
pub fn was_open(word: &str) -> bool {
    read(SAVED).is_some_and(|words| words.split(' ').any(|saved| saved == word))
}

/// A panel beside the picture of the cluster.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Panel {
    /// The panel with the tabs Events, Rules, Messages and State. The sandbox uses `page.panels.details` instead.
    Details,
    /// The model checker.
    Check,
    /// The model checker, in a mode that starts checking as soon as the panel opens.
    Proof,
    /// The model checker, hidden while its counterexample plays. It keeps its result.
    HiddenCheck,
    /// The settings for quorums, the network and timers.
    Settings,
}

impl Panel {
    /// Returns whether both panels are toggled by the same button.
    fn is_like(self, other: Self) -> bool {
        let button = |panel| match panel {
            Self::Proof => Self::Check,
            panel => panel,
        };
        button(self) == button(other)
    }
}

/// The panel that is open, and the button that opened it.
#[derive(Clone)]
pub struct OpenPanel {
    panel: UseStateHandle<Option<Panel>>,
    opener: std::rc::Rc<std::cell::RefCell<Option<HtmlElement>>>,
}

/// Returns the panel state, in which the model checker is open if the user left it open. In the sandbox, this hook also
/// saves which panels are open whenever that changes.
#[hook]
pub fn use_panel(page: &Page) -> OpenPanel {
    let is_saved = PARTS.side.saves_panels && page.is_sandbox() && page.embed.is_none();
    let panel = OpenPanel {
        panel: use_state_eq(|| (is_saved && was_open("Check")).then_some(Panel::Check)),
        opener: use_mut_ref(|| None),
    };
    let tab = TABS
        .iter()
        .find(|(tab, _)| page.panels.details && *tab == page.panels.tab);
    let words = [
        tab.map(|(_, name)| *name),
        page.panels.diagram.then_some("Diagram"),
        panel.is(Panel::Check).then_some("Check"),
    ];
    let is_first = use_mut_ref(|| true);
    use_effect_with(words, move |words| {
        if !is_first.replace(false) && is_saved {
            write(SAVED, &words.map(Option::unwrap_or_default).join(" "));
        }
    });
    use_hiding_for_counterexample(page, panel.panel.clone());
    let close = panel.close();
    use_effect_with(panel.is(Panel::Settings), move |is_open| {
        let settings = find(".side .settings").filter(|_| *is_open);
        // On a phone, the settings open below the lesson's caption, so scroll to them.
        settings.as_ref().inspect(|it| reveal(it));
        let listener = settings.and_then(|_| on_escape(close));
        move || drop(listener)
    });
    panel
}

/// In a window with one column, closes the other panels when one opens. The list of next actions stays open, and the
/// style sheet hides it behind any other panel.
#[hook]
pub fn use_one_panel(page: &Page, panel: &OpenPanel, dispatch: &Dispatch) {
    let open = [
        page.shows_diagram(),
        page.panels.text,
        page.panels.details,
        panel.get().is_some_and(|open| open != Panel::HiddenCheck),
        page.lists_next_actions(),
    ];
    let before = use_mut_ref(|| open);
    let (panel, dispatch) = (panel.panel.setter(), dispatch.clone());
    let is_embedded = page.embed.is_some();
    use_effect_with(open, move |open| {
        let before = before.replace(*open);
        let Some(newest) = (0..open.len()).find(|&index| open[index] && !before[index]) else {
            return;
        };
        // A line of a script can open the diagram, which must not take the text away from its writer.
        if is_embedded
            || window_size().0 > ONE_COLUMN
            || find::<HtmlElement>(".script textarea:focus").is_some()
        {
            return;
        }
        let closes = |index: usize| index != newest && before[index];
        let views = [
            ViewAction::ShowDiagram,
            ViewAction::ShowText,
            ViewAction::ShowDetails,
        ];
        for (_, show) in views.iter().enumerate().filter(|(index, _)| closes(*index)) {
            dispatch.dispatch(Action::View(show(false)));
        }
        if closes(views.len()) && open[views.len()] {
            panel.set(None);
        }
    });
}

/// Hides the model checker when its counterexample opens as a lesson, and shows it again in the sandbox.
#[hook]
fn use_hiding_for_counterexample(page: &Page, panel: UseStateHandle<Option<Panel>>) {
    use_effect_with(
        (page.checked_run(), page.is_sandbox()),
        move |&shown| match (*panel, shown) {
            (Some(Panel::Check | Panel::Proof), (Some(_), false)) => {
                panel.set(Some(Panel::HiddenCheck))
            }
            (Some(Panel::HiddenCheck), (_, true)) => panel.set(Some(Panel::Check)),
            (Some(Panel::HiddenCheck), (None, _)) => panel.set(None),
            _ => {}
        },
    );
}

/// Calls back when Escape is pressed and no menu, popover, tool, dialog or code editor has handled it.
fn on_escape(callback: Callback<()>) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "keydown", move |event| {
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
        let is_taken = event.default_prevented() || closest(event, "dialog, .cm-editor").is_some();
        if key.as_deref() == Some("Escape") && !is_taken {
            callback.emit(());
        }
    }))
}

impl OpenPanel {
    /// Returns the open panel.
    pub fn get(&self) -> Option<Panel> {
        *self.panel
    }

    /// Returns whether this panel is open.
    pub fn is(&self, wanted: Panel) -> bool {
        self.get().is_some_and(|open| open.is_like(wanted))
    }

    /// Returns a click handler that toggles this panel.
    pub fn toggle(&self, wanted: Panel) -> Callback<MouseEvent> {
        self.set((!self.is(wanted)).then_some(wanted))
    }

    /// Returns a click handler that opens this panel, replacing any other.
    pub fn open(&self, wanted: Panel) -> Callback<MouseEvent> {
        self.set(Some(wanted))
    }

    fn set(&self, next: Option<Panel>) -> Callback<MouseEvent> {
        let (panel, opener) = (self.panel.setter(), self.opener.clone());
        Callback::from(move |event: MouseEvent| {
            opener.replace(pressed(&event));
            panel.set(next);
        })
    }

    /// Returns a callback that closes the settings, to make room for the panel with the tabs. It leaves the model
    /// checker open.
    pub fn make_room(&self) -> Callback<()> {
        let panel = self.panel.clone();
        Callback::from(move |()| {
            if *panel == Some(Panel::Settings) {
                panel.set(None);
            }
        })
    }

    /// Returns a callback that closes the panel, and focuses the button that opened it.
    pub fn close(&self) -> Callback<()> {
        let (panel, opener) = (self.panel.setter(), self.opener.clone());
        Callback::from(move |()| {
            panel.set(None);
            // The button may be gone if the screen has changed. Then focus the picture of the cluster.
            match opener.take().filter(|opener| opener.is_connected()) {
                Some(opener) => {
                    let _ = opener.focus();
                }
                None => focus_stage(),
            }
        })
    }
}

/// Returns the clicked button. For a menu item, which is about to be hidden, returns the menu's button.
fn pressed(event: &MouseEvent) -> Option<HtmlElement> {
    opener(event).or_else(|| closest(event, "button")?.dyn_into().ok())
}

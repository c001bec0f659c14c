//! Buttons that dispatch an action. A button whose action is not possible is disabled, and says why.

use std::cell::Cell;

use yew::prelude::*;

use crate::history::RunId;
use crate::simulation::{Cluster, Command, refusal};

use super::icon::{Icon, icon};
use crate::app::browser::dom::{is_touch_screen, on_typed};
use crate::app::browser::focus::focusing;
use crate::app::state::{
    Action, ClusterAction, Dispatch, HistoryAction, NarrateAction, NoticeAction,
};

/// Draws a button for a command. It is disabled if the cluster would refuse the command.
pub fn command_button(
    cluster: &Cluster,
    dispatch: &Dispatch,
    command: Command,
    label: impl Into<AttrValue>,
) -> Html {
    let why = cluster.check(&command).err().map(refusal);
    let action = Action::Cluster(ClusterAction::Do(command));
    button_unless(dispatch, action, why, label.into(), None)
}

/// Draws a button for an action that is always possible.
pub fn button(dispatch: &Dispatch, action: Action, label: impl Into<AttrValue>) -> Html {
    button_unless(dispatch, action, None, label.into(), None)
}

/// Draws a button for any action. If `off` gives a reason, the button is disabled and shows that reason when pressed.
/// `name` overrides its accessible name.
pub fn button_unless(
    dispatch: &Dispatch,
    action: Action,
    off: Option<&'static str>,
    label: AttrValue,
    name: Option<AttrValue>,
) -> Html {
    let onclick = press_unless(dispatch, action, off);
    html! {
        // Use `aria-disabled`, because a `disabled` button loses the focus and cannot explain itself when pressed.
        <button type="button" aria-disabled={off.is_some().to_string()} title={off} aria-label={name} {onclick}>
            { label }
        </button>
    }
}

/// Returns a click handler that dispatches the action.
pub fn press(dispatch: &Dispatch, action: Action) -> Callback<MouseEvent> {
    press_all(dispatch, [action])
}

/// Returns a click handler that dispatches the action, or shows the reason if `off` gives one.
pub fn press_unless(
    dispatch: &Dispatch,
    action: Action,
    off: Option<&'static str>,
) -> Callback<MouseEvent> {
    // Show the reason as a notice, because only a mouse can reveal the tooltip.
    let explain = |why| Action::Notice(NoticeAction::Explain(why));
    press(dispatch, off.map_or(action, explain))
}

/// Returns a click handler that dispatches several actions.
pub fn press_all(dispatch: &Dispatch, actions: impl Into<Vec<Action>>) -> Callback<MouseEvent> {
    let (dispatch, actions) = (dispatch.clone(), actions.into());
    Callback::from(move |_| {
        for action in &actions {
            dispatch.dispatch(action.clone());
        }
    })
}

/// Returns a handler that dispatches the action that its input stands for, if there is one.
pub fn sender<T>(
    dispatch: &Dispatch,
    action: impl Fn(T) -> Option<Action> + 'static,
) -> Callback<T> {
    let dispatch = dispatch.clone();
    Callback::from(move |input| action(input).map_or((), |action| dispatch.dispatch(action)))
}

/// Returns an input handler that dispatches the action that the field's text stands for, if there is one.
pub fn send_typed(
    dispatch: &Dispatch,
    action: impl Fn(String) -> Option<Action> + 'static,
) -> Callback<InputEvent> {
    let send = sender(dispatch, action);
    on_typed(move |text| send.emit(text))
}

/// Returns a click handler that flips a flag.
pub fn toggle(flag: &UseStateHandle<bool>) -> Callback<MouseEvent> {
    let flag = flag.clone();
    Callback::from(move |_| flag.set(!*flag))
}

/// Ignores all but the first click of a burst, for a button that can appear in the place of the one that was meant.
pub fn first_click(onclick: Callback<MouseEvent>) -> Callback<MouseEvent> {
    /// The most milliseconds between the taps of a burst.
    const BURST: f64 = 350.0;
    thread_local! {
        static LAST_CLICK: Cell<f64> = const { Cell::new(f64::NEG_INFINITY) };
    }
    Callback::from(move |event: MouseEvent| {
        let now = js_sys::Date::now();
        // Not every browser counts taps as it counts clicks.
        let is_repeated_tap = now - LAST_CLICK.replace(now) < BURST && is_touch_screen();
        if event.detail() < 2 && !is_repeated_tap {
            onclick.emit(event);
        }
    })
}

/// A button with an icon. The style sheet decides whether its label is visible.
pub struct IconButton {
    pub icon: Icon,
    /// Its accessible name.
    pub label: AttrValue,
    pub class: &'static str,
    /// Its tooltip, if that says more than the label.
    pub hint: Option<AttrValue>,
    /// Whether it is on, if it is a switch.
    pub is_pressed: Option<bool>,
    /// Why it is disabled.
    pub off: Option<&'static str>,
}

impl IconButton {
    /// Creates an enabled button that shows its label.
    pub fn new(icon: Icon, label: impl Into<AttrValue>) -> Self {
        Self {
            icon,
            label: label.into(),
            class: "",
            hint: None,
            is_pressed: None,
            off: None,
        }
    }

    /// Creates an enabled button that shows only its icon.
    pub fn bare(icon: Icon, label: impl Into<AttrValue>) -> Self {
        Self {
            class: "icon",
            ..Self::new(icon, label)
        }
    }

    /// Draws the button, which dispatches an action or says why it is disabled.
    pub fn sending(self, dispatch: &Dispatch, action: Action) -> Html {
        let onclick = press_unless(dispatch, action, self.off);
        self.draw(onclick)
    }

    /// Draws the button with its own handler.
    pub fn draw(self, onclick: Callback<MouseEvent>) -> Html {
        let title = self.off.map(AttrValue::from).or(self.hint);
        let title = title.unwrap_or(self.label.clone());
        html! {
            <button type="button" class={self.class} aria-label={&self.label} {title} aria-disabled={self.off.is_some().to_string()}
                aria-pressed={self.is_pressed.map(|is_pressed| is_pressed.to_string())} {onclick}>
                { icon(self.icon) }<span>{ &self.label }</span>
            </button>
        }
    }
}

/// Returns a click handler that shows a run, and opens the editor for its notes (captions).
pub fn edit_notes(dispatch: &Dispatch, run: RunId) -> Callback<MouseEvent> {
    let show = Action::History(HistoryAction::ShowRun(run));
    let edit = Action::Narrate(NarrateAction::Edit(true));
    press_all(dispatch, [show, edit]).reform(focusing(".add-note"))
}

/// Renders a link to a page of the manual, which opens in a new tab.
pub fn manual_link(page: &str, label: &'static str) -> Html {
    html! { <a href={format!("./manual/{page}")} target="_blank">{ label }</a> }
}

/// Renders a button that has only a label.
pub fn plain_button(label: AttrValue, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {onclick}>{ label }</button> }
}

/// Renders a button that shows a cross, and has `name` as its accessible name.
pub fn close_button(name: AttrValue, onclick: Callback<MouseEvent>) -> Html {
    IconButton::bare(icondata_lu::LuX, name).draw(onclick)
}

//! The global keyboard shortcuts. They work wherever the focus is, unless the focused control uses the key itself.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::parts::PARTS;
use crate::app::playback::controls::{SPEEDS, toggle_manual_delivery};
use crate::base::mark;
use crate::history::Run;
use crate::simulation::{Command, Roles, Selector};

use crate::app::browser::dom::{closest, find, has_focus, listen, set_on_root};
use crate::app::browser::focus::{
    VALUE_FIELD, after_rendering, focus_neighbor, focus_new, focus_soon, focus_stage, start_typing,
};
use crate::app::dock::palette::VALUE_FIELDS;
use crate::app::dock::{TARGETS, toggle_tool};
use crate::app::sandbox::next_actions;
use crate::app::session::shortcuts::are_on;
use crate::app::stage::{ZOOM_STEP, zoom};
use crate::app::state::{
    Action, ClusterAction, CompareAction, CoursePosition, Dialog, Dispatch, Editing, HistoryAction,
    LessonAction, Mode, Page, Screen, StageItem, Tab, TeachAction, TimeAction, Tool, ViewAction,
};
use crate::app::widgets::dialog;
use crate::view::address::Controls;

/// The keys and their meanings, for the Help dialog.
pub const KEYS: [(&str, &str); 20] = [
    (mark!("Space"), mark!("play, pause, or continue a lesson")),
    (
        mark!(". and ,"),
        mark!("one step forward, one step back; without notes also → and ←"),
    ),
    ("Home, End", mark!("jump to the start or the end")),
    (mark!("< and >"), mark!("slower, faster")),
    (
        "n, p",
        mark!("next note, previous note; in a lesson also → and ←"),
    ),
    ("u, r", mark!("undo, redo")),
    ("o, a, l", mark!("add a proposer, an acceptor, a learner")),
    ("x", mark!("start or cancel a partition")),
    ("m", mark!("heal all links")),
    ("h", mark!("turn manual delivery on or off")),
    (
        mark!("[ and ]"),
        mark!("in manual delivery: select an action; Enter does it, Delete drops the message"),
    ),
    ("+, −, 0", mark!("zoom in, zoom out, fit everything")),
    (mark!("1 to 4"), mark!("events, rules, messages, state")),
    (
        "f",
        mark!("presentation mode: a clicker goes forward and back, 1 to 9 open a lesson"),
    ),
    ("?", mark!("this help")),
    (
        "Tab",
        mark!("focus a process, or a message while paused, and then:"),
    ),
    (
        mark!("Enter, Space"),
        mark!("select it, or apply the active tool; Escape cancels"),
    ),
    (
        mark!("Arrows"),
        mark!("move a process; hold Shift for larger steps"),
    ),
    (
        "c, t",
        mark!("crash or restart a process, make it retry now"),
    ),
    ("Delete", mark!("remove a process, or drop a message")),
];

/// The elements that handle their own keys.
const TAKES_KEYS: &str =
    "input:not([type=checkbox], .position, .steps *), textarea, dialog, .cm-editor";

/// Installs the listener for the global shortcuts.
#[hook]
pub fn use_keys(page: &UseReducerHandle<Page>) {
    let dispatch = page.dispatcher();
    let latest = use_mut_ref(|| Page::clone(page));
    latest.replace(Page::clone(page));
    use_effect_with((), move |()| {
        // Listen on the body, so that the focused element gets the key first and can stop it.
        let listener = find::<Element>("body").map(|body| {
            // A browser shows the focus as soon as a key is pressed, so ask when the focus arrives.
            let is_unseen = Rc::new(Cell::new(false));
            let focus = listen(&body, "focusin", {
                let is_unseen = is_unseen.clone();
                move |_| is_unseen.set(find::<Element>(":focus-visible").is_none())
            });
            let shortcuts = move |event: &Event| on_key(event.unchecked_ref(), &latest, &dispatch);
            let capture = EventListenerOptions {
                passive: false,
                ..EventListenerOptions::run_in_capture_phase()
            };
            let early = EventListener::new_with_options(&body, "keydown", capture, {
                let shortcuts = shortcuts.clone();
                move |event| {
                    redirect_typing(event.unchecked_ref());
                    if is_unseen.get() {
                        leave_clicked_button(event.unchecked_ref(), &shortcuts);
                    }
                }
            });
            [focus, early, listen(&body, "keydown", shortcuts)]
        });
        move || drop(listener)
    });
}

/// Moves the focus to the shortcuts in Help, which is about to open.
fn focus_shortcuts() {
    // Help gives the focus back. If nothing had it, the menu would get it, and Space would no longer play.
    if !has_focus() {
        focus_stage();
    }
    after_rendering(Box::new(|| {
        if let Some(heading) = find::<HtmlElement>("#shortcuts") {
            let _ = heading.focus();
            heading.scroll_into_view();
        }
    }));
}

/// Sends typing to the value of the selected process, before any shortcut sees it.
fn redirect_typing(event: &KeyboardEvent) {
    let key = event.key();
    let is_text = key.chars().count() == 1 && key != " " || key == "Backspace";
    let is_in_field = closest(event, TAKES_KEYS).is_some() || closest(event, "select").is_some();
    let is_taken = event.ctrl_key() || event.meta_key() || is_in_field;
    if is_text && !is_taken && start_typing(VALUE_FIELD).is_some() {
        event.stop_propagation();
    }
}

/// Keeps Space and Escape from a button or card that has the focus only because it was clicked. They go to the
/// `shortcuts`, and the focus to the stage.
fn leave_clicked_button(event: &KeyboardEvent, shortcuts: &dyn Fn(&Event)) {
    let is_on_button = closest(event, "button, [role=button]").is_some();
    let is_in_popup = closest(event, "dialog, .menu.open, .popover").is_some();
    if is_on_button && !is_in_popup && matches!(event.key().as_str(), " " | "Escape") {
        event.stop_propagation();
        focus_stage();
        shortcuts(event);
    }
}

/// Handles a key press that has reached the body.
fn on_key(event: &KeyboardEvent, latest: &RefCell<Page>, dispatch: &Dispatch) {
    if event.key() == "Tab" {
        // From now on, the stage too shows when it has the focus.
        set_on_root("data-tabbed", Some(""));
    }
    let inside = |selector: &str| closest(event, selector).is_some();
    let command = event.ctrl_key() || event.meta_key();
    // Alt combinations belong to the browser and the system, and keys in a field or a dialog belong to that element.
    if event.alt_key()
        || inside(TAKES_KEYS)
        // Ignore keys in a dropdown too, except Escape: a closed dropdown has no use for it, and an open one does not
        // pass it on.
        || inside("select") && event.key() != "Escape"
    {
        return;
    }
    let key = event.key();
    if !command && key.chars().count() == 1 && key != " " && !are_on() {
        return;
    }
    let page = latest.borrow();
    // An embed without controls obeys only its host page. The host's commands become the same actions as keys do, so
    // the reducer cannot tell them apart, and keys must be ignored here.
    if page.embed == Some(Controls::None) {
        return;
    }
    if command {
        let action = match (key.as_str(), event.shift_key()) {
            ("z", false) => Action::History(HistoryAction::Undo),
            ("Z" | "z", true) | ("y", false) => Action::History(HistoryAction::Redo),
            _ => return,
        };
        event.prevent_default();
        return dispatch.dispatch(action);
    }
    if key.starts_with("Arrow") && page.stage.tool != Tool::Drag && inside("svg.stage, .prompt") {
        event.prevent_default();
        return focus_neighbor(TARGETS, matches!(key.as_str(), "ArrowRight" | "ArrowDown"));
    }
    // Only the step keys may auto-repeat, so that holding a key does not add dozens of processes.
    if is_for_control(event, &key) || (event.repeat() && !matches!(key.as_str(), "." | ",")) {
        return;
    }
    if (PARTS.input.intercepts_key)(&page, dispatch, event) {
        return;
    }
    if matches!(key.as_str(), "[" | "]") && page.is_manual() {
        event.prevent_default();
        return focus_neighbor(next_actions::BUTTONS, key == "]");
    }
    // The arrows step only if they cannot scroll the focused element instead.
    if key.starts_with("Arrow") && !page.shows_notes() && inside("[tabindex='0']:not(.stage *)") {
        return;
    }
    let Some(action) = action_for_key(&page, &key) else {
        return;
    };
    event.prevent_default();
    // Move the focus to what the key opens or adds.
    match key.as_str() {
        "x" => focus_soon(TARGETS),
        "?" => focus_shortcuts(),
        "o" if page.is_sandbox() && page.profile().offers(Roles::PROPOSER) => {
            focus_new(VALUE_FIELDS)
        }
        "o" | "a" | "l" if page.is_sandbox() => focus_soon(".processes > :last-child"),
        // The focused Heal button is about to disappear. Focus the picture of the cluster, so that Space then starts
        // playback.
        "m" if inside(".status") => focus_stage(),
        "Delete" | "Backspace" => focus_stage(),
        _ => {}
    }
    dispatch.dispatch(action);
}

/// Returns whether the focused control uses this key itself.
fn is_for_control(event: &KeyboardEvent, key: &str) -> bool {
    let inside = |selector: &str| closest(event, selector).is_some();
    match key {
        " " => inside(
            ":is(button, [type=checkbox], summary, [role=button], [role=slider], a[href]):focus",
        ),
        "Home" | "End" => inside("input, [role=slider], [role=tab], [tabindex='0']:not(.stage *)"),
        "Delete" | "Backspace" => event.default_prevented(),
        "ArrowLeft" | "ArrowRight" => {
            event.default_prevented() || inside("input, [role=slider], .menu.open")
        }
        _ => false,
    }
}

/// Returns whether the lesson is at its last note (caption), and no event is pending.
fn is_over(page: &Page, run: &Run) -> bool {
    !run.is_changed() && page.note_after(run).is_none() && run.next_due().is_none()
}

/// Returns the action that jumps to the end of the slider, which may not be simulated yet.
fn to_end(page: &Page, run: &Run) -> TimeAction {
    let end = page.forecast().end;
    if end > run.end().time {
        TimeAction::RunTo(end)
    } else {
        TimeAction::SeekEvent(usize::MAX)
    }
}

/// Returns the action for a key, if it has one now.
fn action_for_key(page: &Page, key: &str) -> Option<Action> {
    let run = &*page.run();
    let add = |roles| Action::Cluster(ClusterAction::Add(roles, None));
    let set_speed = |speed| Action::Time(TimeAction::SetSpeed(speed));
    let possible = |command: Command| {
        let may = run.cluster().check(&command).is_ok();
        may.then_some(Action::Cluster(ClusterAction::Do(command)))
    };
    let history = |action| page.undo_label(&action).and(Some(Action::History(action)));
    if let Some(action) = page.quiz_key(run, key) {
        return Some(action);
    }
    Some(match key {
        "f" => Action::Teach(TeachAction::Present(true)),
        " " if page.time.mode == Mode::Playing => Action::Time(TimeAction::Pause),
        " " if page.time.mode == Mode::Reading => Action::Lesson(LessonAction::Next),
        // A user who is stepping from note to note continues that way.
        " " if page.screen == Screen::Lesson
            && !page.notes.auto_advances
            && page.note_after(run).is_some() =>
        {
            Action::Lesson(LessonAction::Next)
        }
        // At the end of a lesson, Space opens the next one, like the main button.
        " " if page.screen == Screen::Lesson && is_over(page, run) => {
            CoursePosition::of(run)?.action()
        }
        " " => Action::Time(TimeAction::Play),
        "Home" => Action::Time(TimeAction::Seek(crate::simulation::Millis(0))),
        "End" => Action::Time(to_end(page, run)),
        "<" => set_speed(*SPEEDS.iter().rfind(|&&speed| speed < page.time.speed)?),
        ">" => set_speed(*SPEEDS.iter().find(|&&speed| speed > page.time.speed)?),
        "n" => Action::Lesson(LessonAction::Next),
        "p" => Action::Lesson(LessonAction::Back),
        // Presentation mode handles the arrows itself.
        "ArrowLeft" | "ArrowRight" if page.teaching.presents => return None,
        "ArrowRight" if page.shows_notes() => Action::Lesson(LessonAction::Next),
        "ArrowLeft" if page.shows_notes() => Action::Lesson(LessonAction::Back),
        "." | "ArrowRight" => Action::Time(TimeAction::Step),
        "," | "ArrowLeft" => Action::Time(TimeAction::StepBack),
        "u" => history(HistoryAction::Undo)?,
        "r" => history(HistoryAction::Redo)?,
        "o" => add(Roles::PROPOSER),
        "a" => add(Roles::ACCEPTOR),
        "l" => add(Roles::LEARNER),
        "x" => toggle_tool(page, Tool::Partition),
        "m" => possible(Command::Heal { link: None })?,
        "Delete" | "Backspace" => match page.stage.selected? {
            StageItem::Process(id) => Action::Cluster(ClusterAction::Remove(id)),
            StageItem::Message(id) => possible(Command::Drop {
                message: Selector::Id(id),
            })?,
            StageItem::Link(..) => return None,
        },
        "h" => toggle_manual_delivery(page),
        "+" | "=" => zoom(page, ZOOM_STEP),
        "-" | "−" => zoom(page, 1.0 / ZOOM_STEP),
        // The zoom is clamped, so a tiny factor shows everything.
        "0" => zoom(page, 0.01),
        // These keys also answer quiz questions. While a question is shown, a late or repeated answer must not open a
        // panel.
        "1" | "2" | "3" | "4" if page.teaching.asked.is_some() => return None,
        "1" => Action::View(ViewAction::ShowTab(Tab::Events)),
        "2" => Action::View(ViewAction::ShowTab(Tab::Rules)),
        "3" => Action::View(ViewAction::ShowTab(Tab::Messages)),
        "4" => Action::View(ViewAction::ShowTab(Tab::State)),
        "?" => dialog::open(Dialog::Help),
        "Escape" if page.side_by_side().is_some() => Action::Compare(CompareAction::Close),
        "Escape" if page.stage.tool != Tool::Drag => Action::View(ViewAction::SetTool(Tool::Drag)),
        "Escape" if page.stage.selected.is_some() => Action::View(ViewAction::Select(None)),
        "Escape" if page.tab().is_some() => Action::View(ViewAction::ClosePanel),
        _ => return None,
    })
}

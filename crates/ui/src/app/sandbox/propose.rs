//! The field for a value to propose: on the proposer itself, and in its *card*, the popover that opens when it is
//! selected. The *stage* is the picture of the cluster.

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::app::browser::dom::{ONE_COLUMN, closest, set_lengths, window_size};
use crate::app::browser::focus::focus_stage;
use crate::app::browser::layout_effect::use_layout_effect;
use crate::app::state::{Action, ClusterAction, Dispatch, Editing, Page, TimeAction, ViewAction};
use crate::app::widgets::buttons::{send_typed, sender};
use crate::app::widgets::icon::icon;
use crate::base::i18n::translate;
use crate::base::{ProcessId, t};
use crate::view::area::Area;
use crate::view::letters::bold_width;

/// Half the width, in pixels, from which a value field has room for its button beside it.
const ROOM_FOR_LABEL: f64 = 66.0;
/// The same for a button that has only an icon.
const ROOM_FOR_ICON: f64 = 44.0;
/// The width that the button needs beside a name or a field.
const BUTTON_WIDTH: f64 = 80.0;
/// The height that the button needs outside its field.
const BUTTON_ROW: f64 = 32.0;

/// Draws the form in the card of a process. Large clusters and Multi-Paxos have no field on the stage, so this form is
/// their only way to propose. Like the button beside such a field, it starts only this process.
pub fn propose_form(page: &Page, dispatch: &Dispatch, id: ProcessId) -> Html {
    let input = page.profile().input;
    let obstacle = page.proposal(id).err();
    let onsubmit = match obstacle {
        // Ignore the submission, because the form already shows why the value cannot be proposed.
        Some(_) => Callback::from(|event: SubmitEvent| event.prevent_default()),
        None => submit(
            dispatch,
            ClusterAction::ProposeAlone(id),
            !input.is_sequence,
        ),
    };
    html! {
        <form class="propose" {onsubmit} aria-label={t!("Propose a value")}>
            <input type="text" aria-label={translate(input.label)} autocomplete="off" spellcheck="false" enterkeyhint="go" placeholder={translate(input.placeholder)}
                value={page.draft(id).to_owned()} oninput={draft(dispatch, id)} />
            <button type="submit" class="primary" aria-disabled={obstacle.is_some().to_string()} aria-describedby="propose-why">{ t!("Propose") }</button>
            <p id="propose-why" class="why" aria-live="polite">{ obstacle }</p>
        </form>
    }
}

/// Returns the input handler that stores the typed text, without proposing it.
fn draft(dispatch: &Dispatch, id: ProcessId) -> Callback<InputEvent> {
    send_typed(dispatch, move |text| {
        Some(Action::View(ViewAction::Draft(id, text)))
    })
}

/// Returns the handler that makes a `proposal` of the typed text. `is_done` says that no further input is expected.
fn submit(dispatch: &Dispatch, proposal: ClusterAction, is_done: bool) -> Callback<SubmitEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        // Moving the focus out of the field uncovers the proposer's own value display, and closes a phone's keyboard.
        // Read the field itself, because Enter can come before the typed text is rendered.
        if is_done
            && closest(&event, "form").is_some_and(|form| {
                matches!(form.query_selector("input:placeholder-shown"), Ok(None))
            })
        {
            focus_stage();
        }
        dispatch.dispatch(Action::Cluster(proposal.clone()));
        // On a phone, a bar that stays open for the next command would cover the cluster.
        if !is_done && closest(&event, ".popover").is_some() && window_size().0 <= ONE_COLUMN {
            focus_stage();
            dispatch.dispatch(Action::View(ViewAction::Select(None)));
        }
    })
}

/// Returns the handler for the keys that leave a field: Escape, and Space, which plays instead of erasing the value.
fn leaving_keys(dispatch: &Dispatch) -> Callback<KeyboardEvent> {
    sender(dispatch, |event: KeyboardEvent| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        let selection = (field.selection_start(), field.selection_end());
        let is_selected = matches!(selection, (Ok(Some(0)), Ok(Some(1..))));
        let plays = event.key() == " " && is_selected && !event.is_composing();
        if plays || event.key() == "Escape" {
            focus_stage();
        }
        if plays {
            event.prevent_default();
        }
        plays.then_some(Action::Time(TimeAction::Play))
    })
}

/// The props of [`ValueField`].
#[derive(Properties, PartialEq)]
pub struct ValueFieldProps {
    /// The proposer.
    pub id: ProcessId,
    /// The proposer's full name, for the `data-owner` attribute by which the stage's gestures find this field.
    pub owner: AttrValue,
    /// The proposer's name as displayed.
    pub name: AttrValue,
    /// The area in which the stage draws the proposer's value, and which the field covers. It is measured from the
    /// lower left corner of the stage.
    pub area: Area,
    /// The typed text.
    pub text: AttrValue,
    /// Whether the text can be proposed.
    pub is_valid: bool,
    /// Whether the proposer has no value to show. Otherwise that value shows through until the user types.
    pub is_idle: bool,
    /// Whether the proposer is selected, which sends typing here.
    pub is_selected: bool,
    /// Whether only the name stands above the field.
    pub has_free_title: bool,
    pub dispatch: Dispatch,
}

/// The input field on a proposer. Enter, like Play, proposes the values of all fields together, and its
/// button only this one.
#[component]
pub fn ValueField(props: &ValueFieldProps) -> Html {
    let ValueFieldProps { id, dispatch, .. } = props;
    let node = use_node_ref();
    let placed = node.clone();
    let Area { at, w, h } = props.area;
    // An ordinary effect could leave the field behind its card for a frame.
    use_layout_effect(
        props.area,
        Box::new(move || {
            if let Some(form) = placed.cast::<HtmlElement>() {
                set_lengths(&form, &[("left", at.x - w), ("top", at.y - h)]);
                set_lengths(&form, &[("width", 2.0 * w), ("height", 2.0 * h)]);
                // A button that would hang below the stage, whose bottom is at 0, stands beside the field.
                let (left, top) = if at.y + h + BUTTON_ROW <= 0.0 {
                    (w, 2.0 * h + 6.0)
                } else if at.x - w >= BUTTON_WIDTH {
                    (-BUTTON_WIDTH / 2.0, 0.0)
                } else {
                    (2.0 * w + BUTTON_WIDTH / 2.0, 0.0)
                };
                set_lengths(&form, &[("--left", left), ("--top", top)]);
            }
        }),
    );
    let onfocus = Callback::from(|event: FocusEvent| {
        event.target_unchecked_into::<HtmlInputElement>().select()
    });
    // A drag from the field moves the proposer, not the selected text.
    let ondragstart = Callback::from(|event: DragEvent| event.prevent_default());
    let is_wrong = !props.is_valid && !props.text.is_empty();
    let proposer = *id;
    let onclick = sender(dispatch, move |event: MouseEvent| {
        // Without a value, a notice asks for one.
        match closest(&event, "form")?.query_selector("input:placeholder-shown") {
            Ok(Some(empty)) => drop(empty.unchecked_into::<HtmlElement>().focus()),
            _ => focus_stage(),
        }
        Some(Action::Cluster(ClusterAction::ProposeAlone(proposer)))
    });
    let button_place = if props.area.w >= ROOM_FOR_LABEL {
        "button-beside"
    } else if props.has_free_title
        && 2.0 * props.area.w - bold_width(&props.name, 15.0) >= BUTTON_WIDTH
    {
        "button-above"
    } else if props.area.w >= ROOM_FOR_ICON {
        "button-icon"
    } else {
        "button-below"
    };
    let is_vacant = props.is_idle || !props.text.is_empty();
    let class = classes!(
        is_vacant.then_some("vacant"),
        button_place,
        props.is_selected.then_some("selected")
    );
    html! {
        <form ref={node} {class} onsubmit={submit(dispatch, ClusterAction::ProposeDraft(*id), !is_wrong)}>
            <input type="text" data-owner={&props.owner} aria-label={t!("Value for {name}", name = props.name)} aria-invalid={is_wrong.to_string()}
                title={t!("Enter proposes the values of all proposers together")} placeholder={t!("Value")} autocomplete="off" autocapitalize="off" spellcheck="false"
                enterkeyhint="go" value={&props.text} oninput={draft(dispatch, *id)} {onfocus} onkeydown={leaving_keys(dispatch)} {ondragstart} />
            <button type="button" class="primary" aria-label={t!("Propose for {name}", name = props.name)} {onclick}>
                { icon(icondata_lu::LuSendHorizontal) }<span>{ t!("Propose") }</span>
            </button>
        </form>
    }
}

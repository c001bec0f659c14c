//! The list of next actions in manual delivery, where nothing happens until the user picks it, with a preview of each.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::browser::focus::{focus_nth, focused_among};
use crate::app::look::Look;
use crate::app::playback::painter::{Painter, PainterProps};
use crate::app::rich_text::with_label;
use crate::app::state::{
    Action, Build, ClusterAction, DeliveryAction, Dispatch, NoticeAction, Page,
};
use crate::app::widgets::buttons::{button_unless, sender, toggle};
use crate::base::i18n::translate;
use crate::base::{mark, t};
use crate::simulation::MessageId;
use crate::view::acts::{Act, HeldBack};
use crate::view::broadcasts::{Broadcast, Exchange, broadcasts, summary};

use super::action_rows::{Gesture, MAX_LISTED, Message, Rows};

/// The selector of the actions' buttons.
pub const BUTTONS: &str = ".acts ul button:enabled";
const HINT: &str =
    mark!("You are the network. Pick who starts, and then who receives each message.");

#[component]
pub fn NextActions(props: &PainterProps) -> Html {
    let (page, dispatch) = (&props.page, &props.dispatch);
    let pointed = use_state_eq(|| None::<Gesture>);
    let (has_replies, is_unfolded) = (use_state_eq(|| true), use_state_eq(|| false));
    let slots = use_mut_ref(Vec::new);
    let (onpoint, onpick) = use_gestures(pointed.setter(), &props.painter.0, dispatch);
    let run = &*page.run();
    let look = Look::of(run);
    let actions = use_memo(page.clone(), Page::next_actions);
    let waiting = use_memo(page.clone(), |_| broadcasts(run));
    let rows = Rows {
        look: &look,
        actions: &actions,
        has_replies: *has_replies,
        onpoint,
        onpick,
    };
    let (folded, current): (Vec<_>, Vec<_>) = waiting
        .iter()
        .partition(|broadcast| broadcast.is_left_behind);
    let listed = [&current[..], if *is_unfolded { &folded } else { &[] }].concat();
    let row = |slot: &Slot| {
        let is_its = |broadcast: &&Broadcast<Message>| broadcast.first.id == slot.first;
        if let Some(broadcast) = listed.iter().copied().find(is_its) {
            return rows.broadcast(broadcast, &slot.title);
        }
        let is_folded = folded.iter().copied().any(|it| is_its(&it));
        let state = if is_folded {
            t!("still waiting")
        } else {
            t!("nothing left to deliver")
        };
        let onclick = is_folded.then(|| toggle(&is_unfolded));
        html! { <li key={format!("free {}", slot.first.0)} class={is_folded.then_some("folded")} aria-hidden="true" {onclick}><span><b>{ &slot.title }</b></span><small>{ state }</small></li> }
    };
    arrange(&mut slots.borrow_mut(), &listed, &rows);
    let listed = Vec::from_iter(slots.borrow().iter().map(row));
    let left_behind: usize = folded.iter().map(|it| it.waiting().len()).sum();
    let (when, says) = preview(page, pointed.as_ref());
    let off = actions.is_empty().then_some(t!("no action is possible"));
    html! {
        <section class="acts" aria-label={t!("Next actions")}>
            <p class="future"><span><b>{ when }</b>{ look.prose(&says) }</span></p>
            <div>
                <ul>{ rows.starts(page, dispatch) }<>{ listed }</></ul>
                <div class="ways">
                    { page.held_back().map(|held| release_button(held, &look, dispatch)) }
                    <button type="button" aria-expanded={is_unfolded.to_string()} disabled={left_behind == 0} onclick={toggle(&is_unfolded)}>
                        { t!("{count} more waiting" | "{count} more waiting", count = left_behind) }
                    </button>
                    <label class="check" title={t!("A button in this list also delivers the replies to its messages.")}><input type="checkbox" checked={*has_replies} onclick={toggle(&has_replies)} /><span>{ t!("With replies") }</span></label>
                    <button type="button" onclick={pick_at_random(&actions, off, dispatch)} aria-disabled={off.is_some().to_string()}
                        title={t!("Pick one at random")}>{ t!("Surprise me") }</button>
                </div>
            </div>
        </section>
    }
}

/// Returns the callbacks for pointing at a gesture and for picking one. After a key press, the focus keeps its place.
#[hook]
fn use_gestures(
    pointed: UseStateSetter<Option<Gesture>>,
    painter: &Rc<Painter>,
    dispatch: &Dispatch,
) -> (Callback<Option<Gesture>>, Callback<(Gesture, bool)>) {
    let place = use_mut_ref(|| None);
    let restored = place.clone();
    use_effect(move || _ = restored.take().map(|index| focus_nth(BUTTONS, index)));
    let preview = Callback::from(move |gesture| pointed.set(gesture));
    let alone = |id| {
        Gesture::Deliver(Exchange {
            messages: vec![id],
            has_replies: false,
        })
    };
    let onpreview = preview.reform(move |id: Option<MessageId>| id.map(alone));
    painter.onpreview.replace(onpreview);
    let (painter, dispatch) = (painter.clone(), dispatch.clone());
    let onpoint = preview.reform(move |gesture: Option<Gesture>| {
        painter.light(gesture.as_ref().and_then(Gesture::message));
        gesture
    });
    let onpick = onpoint.reform(move |(gesture, is_by_keys): (Gesture, bool)| {
        place.replace(focused_among(BUTTONS).filter(|_| is_by_keys));
        dispatch.dispatch(gesture.action());
        None
    });
    (onpoint, onpick)
}

/// A row of the list, and the broadcast that had it last.
struct Slot {
    first: MessageId,
    title: String,
}

/// Assigns broadcasts to rows. Each keeps its row, and a new one takes the first that is free.
fn arrange(slots: &mut Vec<Slot>, listed: &[&Broadcast<Message>], rows: &Rows) {
    let listed = &listed[..listed.len().min(MAX_LISTED)];
    let is_free = |slot: &Slot| listed.iter().all(|it| it.first.id != slot.first);
    for broadcast in listed {
        let first = broadcast.first.id;
        let slot = Slot {
            first,
            title: rows.title(broadcast),
        };
        let own = slots.iter().position(|slot| slot.first == first);
        match own.or_else(|| slots.iter().position(is_free)) {
            Some(index) => slots[index] = slot,
            None => slots.push(slot),
        }
    }
    while slots.pop_if(|slot| is_free(slot)).is_some() {}
}

/// Describes what the gesture under the pointer would do, or else what the last one did.
fn preview(page: &Page, pointed: Option<&Gesture>) -> (String, String) {
    let run = &*page.run();
    let foresee = || match pointed? {
        Gesture::Command(command) if run.cluster().check(command).is_err() => None,
        Gesture::Command(command) => Some(page.foreseen(command)),
        Gesture::Deliver(exchange) => Some(exchange.foresee(run).1).filter(|says| !says.is_empty()),
    };
    match page.without_waiting(foresee) {
        (Some(says), true) => (with_label(t!("If you pick this"), ""), says),
        _ if run.events().is_empty() => (String::new(), translate(HINT).into()),
        _ => {
            let events = run.events().range(page.gesture_start()..usize::MAX);
            let says = summary(run, run.cluster(), events.to_vec());
            (with_label(t!("Just now"), ""), says)
        }
    }
}

/// Returns the click handler that performs a random action. If no action is possible, the handler shows the reason
/// `off`.
fn pick_at_random(
    all: &Rc<Vec<Act<Message>>>,
    off: Option<&'static str>,
    dispatch: &Dispatch,
) -> Callback<MouseEvent> {
    let all = all.clone();
    sender(dispatch, move |_| {
        let index = (js_sys::Math::random() * all.len() as f64) as usize;
        Some(match (all.get(index), off) {
            (Some(act), _) => Action::Cluster(ClusterAction::Do(act.command.clone())),
            (None, why) => Action::Notice(NoticeAction::Explain(why.unwrap_or_default())),
        })
    })
}

/// Draws the button that stops holding these messages back.
fn release_button(held: HeldBack, look: &Look, dispatch: &Dispatch) -> Html {
    let messages = held.says(&look.names);
    let (says, name) = (t!("Held: {messages} ×"), t!("Stop holding {messages}"));
    let release = Action::Delivery(DeliveryAction::HoldOnly(None));
    button_unless(dispatch, release, None, says.into(), Some(name.into()))
}

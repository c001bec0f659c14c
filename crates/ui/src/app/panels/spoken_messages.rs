//! The messages in flight, as a visually hidden list for screen readers.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use crate::base::t;
use crate::view::flights::CROWD;

use super::message_entries::Entries;
use super::message_list::sync;
use crate::app::state::{Mode, Page, Playback};

/// Draws the list.
pub fn spoken_messages(page: &Page) -> Html {
    html! { <SpokenMessages playback={page.playback()} /> }
}

#[derive(Properties, PartialEq)]
struct SpokenMessagesProps {
    playback: Playback,
}

/// The list. There may be a thousand messages, of which a few change at a time, so its nodes are updated directly
/// instead of rendered by Yew.
#[component]
fn SpokenMessages(props: &SpokenMessagesProps) -> Html {
    let list = use_node_ref();
    let entries = use_mut_ref(Entries::default);
    let later = use_mut_ref(|| None);
    let pending = use_memo((), |()| Cell::new(false));
    let session = props.playback.session.borrow();
    let run = session.run();
    let cluster = run.cluster();
    let count = cluster.count_under_way();
    {
        let (list, playback) = (list.clone(), props.playback.clone());
        use_effect(move || {
            let playing = playback.mode == Mode::Playing;
            let write = move || {
                if let Some(list) = list.cast::<Element>() {
                    let session = playback.session.borrow();
                    sync(session.run(), &list, &entries.borrow());
                }
            };
            if !playing {
                return write();
            }
            // During playback, update after the frame. Throttle a long list, which changes faster than anyone can
            // listen.
            let delay = if count > CROWD { 500 } else { 0 };
            if !pending.replace(true) {
                let pending = pending.clone();
                let write = move || {
                    pending.set(false);
                    write();
                };
                later.replace(Some(Timeout::new(delay, write)));
            }
        });
    }
    html! {
        <section class="in-flight unseen" aria-labelledby="in-flight-title">
            <h2 id="in-flight-title">{ t!("In flight: {count}") }</h2>
            <ul ref={list} aria-label={t!("Messages in flight")}></ul>
        </section>
    }
}

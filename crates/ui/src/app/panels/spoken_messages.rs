//! The messages in flight, as a visually hidden list for screen readers.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use crate::app::browser::identity::ByScenario;
use crate::app::browser::keyed::{Keyed, set_all};
use crate::app::stage::flights::MAX_DRAWN_MESSAGES;
use crate::base::t;
use crate::history::{LineId, Run};
use crate::simulation::{Envelope, Names, Phrase};

use super::message_list::arrival;
use crate::app::state::{Mode, Page, PlaybackProps};

/// The interval between updates during playback, in milliseconds. The messages change faster than anyone can listen.
const INTERVAL: u32 = 500;

/// Draws the list.
pub fn spoken_messages(page: &Page) -> Html {
    html! { <SpokenMessages playback={page.playback()} /> }
}

/// The list. There may be a thousand messages, of which a few change at a time, so its nodes are updated directly
/// instead of rendered by Yew.
#[component]
fn SpokenMessages(props: &PlaybackProps) -> Html {
    let list = use_node_ref();
    let entries = use_mut_ref(Entries::default);
    let later = use_mut_ref(|| None);
    let pending = use_memo((), |()| Cell::new(false));
    let session = props.playback.session.borrow();
    let count = session.run().cluster().count_under_way();
    {
        let (list, playback) = (list.clone(), props.playback.clone());
        use_effect(move || {
            let playing = playback.mode == Mode::Playing;
            let write = move || {
                if let Some(list) = list.cast::<Element>() {
                    let session = playback.session.borrow();
                    entries.borrow_mut().sync(session.run(), &list);
                }
            };
            if !playing {
                return write();
            }
            if !pending.replace(true) {
                let pending = pending.clone();
                let write = move || {
                    pending.set(false);
                    write();
                };
                later.replace(Some(Timeout::new(INTERVAL, write)));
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

/// The list's entries, keyed by message id, which are retained between renderings.
#[derive(Default)]
struct Entries {
    /// A node is recreated when its signature changes: whether the message is held, and when it arrives.
    nodes: Keyed<(bool, u64)>,
    /// The branch (one alternative history of the run) and the scenario that the nodes belong to. On another branch,
    /// the same id may mean another message, so the nodes are then discarded.
    of: Option<(LineId, ByScenario)>,
}

impl Entries {
    /// Updates the list to match the messages in flight.
    fn sync(&mut self, run: &Run, list: &Element) {
        let (setup, cluster) = (&run.scenario().setup, run.cluster());
        let names = Names::new(setup, cluster);
        let messages = cluster.by_number(MAX_DRAWN_MESSAGES);
        let of = Some((run.line_id(), ByScenario(run.scenario().clone())));
        if self.of != of {
            self.nodes.forget();
            self.of = of;
        }
        let signature = |envelope: &&Envelope| (envelope.id.0, (envelope.held, envelope.arrives.0));
        let wanted: Vec<_> = messages.iter().map(signature).collect();
        self.nodes.sync(list, &wanted, |document, index| {
            let envelope = messages[index];
            let [from, to] = [envelope.from, envelope.to].map(|id| &*setup.spec(id).name);
            let entry = document.create_element("li").ok()?;
            let kind = names.kind(envelope.message.kind());
            let attributes = [("data-message", kind), ("data-from", from), ("data-to", to)];
            set_all(&entry, &attributes);
            let what = Phrase(vec![names.message(&envelope.message)]);
            let when = arrival(envelope);
            entry.set_text_content(Some(&format!("{from} → {to} {what} {when}")));
            Some(entry)
        });
    }
}

//! Groups the waiting messages of manual delivery by broadcast, and delivers messages together with their replies.

use litemap::LiteMap;

use crate::base::{ProcessId, ProcessSet};
use crate::history::Run;
use crate::protocol::{HasKind, Kind, ProtocolName};
use crate::scenario::text;
use crate::simulation::{Cluster, Command, Envelope, Event, Fact, MessageId, Names, Selector};
use crate::view::description::Described;

use super::acts::describe;
use super::events::{changed_nothing, has_row};

/// Up to this many broadcasts fit in the list, so none is left behind.
const MAX_WITHOUT_FOLDING: usize = 3;

/// The copies of one request, or the replies of one kind that they caused for one receiver.
#[derive(Clone, Debug, PartialEq)]
pub struct Broadcast<M> {
    /// The first message, which stands for all.
    pub first: Envelope<M>,
    /// Whether the messages are replies.
    pub is_reply: bool,
    /// The receiver of each request or the sender of each reply, with the message while it is waiting.
    pub peers: Vec<(ProcessId, Option<MessageId>)>,
    /// The peers whose messages were lost.
    pub lost: Vec<ProcessId>,
    /// The peers that have replied with a Nack.
    pub rejecting: Vec<ProcessId>,
    /// Whether the user has moved on, after delivering a part of it or after its sender has started a newer ballot.
    pub is_left_behind: bool,
    /// The index of the broadcast that these messages answer, or else this one's own.
    exchange: usize,
}

impl<M> Broadcast<M> {
    fn new(first: Envelope<M>, is_reply: bool, exchange: usize) -> Self {
        Self {
            first,
            is_reply,
            peers: Vec::new(),
            lost: Vec::new(),
            rejecting: Vec::new(),
            is_left_behind: false,
            exchange,
        }
    }

    /// Returns the messages that are still waiting.
    pub fn waiting(&self) -> Vec<MessageId> {
        self.peers
            .iter()
            .filter_map(|(_, message)| *message)
            .collect()
    }
}

/// Returns whether a message answers `request`, the one that its sender was handling.
fn is_reply<P: Described>(
    run: &Run<P>,
    request: Option<&Envelope<P::Message>>,
    message: &Envelope<P::Message>,
) -> bool {
    // Only programs lack a loopback. They do not declare which of their messages are replies.
    P::style_of(&run.scenario().setup, message).is_answer
        || !P::has_loopback() && request.is_some_and(|request| request.from == message.to)
}

/// Returns the broadcasts that have waiting messages, oldest first.
pub fn broadcasts<P: Described>(run: &Run<P>) -> Vec<Broadcast<P::Message>> {
    let mut all: Vec<Broadcast<P::Message>> = Vec::new();
    // The broadcast of each message and its place there, by message id.
    let mut places = LiteMap::<u64, (usize, usize)>::new();
    // The time of the current action, its first new broadcast, and the message that it delivered.
    let (mut now, mut first_new, mut handled) = (None, 0, None);
    let mut latest_exchange = None;
    for event in run.events().iter() {
        if now.replace(event.at) != Some(event.at) {
            (first_new, handled) = (all.len(), None);
        }
        match &event.fact {
            Fact::Sent(message)
            | Fact::Duplicated {
                envelope: message, ..
            } if message.held => {
                let request = handled.filter(|&(_, index): &(_, usize)| !all[index].is_reply);
                let is_reply = is_reply(run, request.map(|(request, _)| request), message);
                let answered = request.filter(|_| is_reply).map(|(_, index)| index);
                if let Some(index) = answered
                    && message.message.kind() == Kind::Nack
                {
                    all[index].rejecting.push(message.from);
                }
                let ends = |message: &Envelope<_>| {
                    if is_reply {
                        (message.to, message.from)
                    } else {
                        (message.from, message.to)
                    }
                };
                let (owner, peer) = ends(message);
                let fits = |&index: &usize| {
                    let known = &all[index];
                    (known.is_reply, ends(&known.first).0, known.exchange)
                        == (is_reply, owner, answered.unwrap_or(index))
                        && known.first.message.kind() == message.message.kind()
                        && known.peers.iter().all(|&(other, _)| other != peer)
                };
                let index = (answered.unwrap_or(first_new)..all.len())
                    .find(fits)
                    .unwrap_or(all.len());
                if index == all.len() {
                    let exchange = answered.unwrap_or(index);
                    all.push(Broadcast::new(message.clone(), is_reply, exchange));
                }
                places.insert(message.id.0, (index, all[index].peers.len()));
                all[index].peers.push((peer, Some(message.id)));
            }
            Fact::Delivered(message)
            | Fact::Lost {
                envelope: message, ..
            } => {
                let Some((index, place)) = places.remove(&message.id.0) else {
                    continue;
                };
                let (peer, _) = all[index].peers[place];
                all[index].peers[place] = (peer, None);
                if matches!(event.fact, Fact::Lost { .. }) {
                    all[index].lost.push(peer);
                }
                all[index].is_left_behind |= matches!(event.fact, Fact::Delivered(_));
                (handled, latest_exchange) = (Some((message, index)), Some(all[index].exchange));
            }
            _ => {}
        }
    }
    mark_left_behind::<P>(&mut all, latest_exchange);
    all.retain(|broadcast| !broadcast.waiting().is_empty());
    if all.len() <= MAX_WITHOUT_FOLDING {
        all.iter_mut().for_each(|it| it.is_left_behind = false);
    }
    all
}

/// Adds the requests of abandoned ballots to the partly delivered broadcasts, and exempts the one in progress.
fn mark_left_behind<P: Described>(
    all: &mut [Broadcast<P::Message>],
    latest_exchange: Option<usize>,
) {
    let mut restarted = ProcessSet::new();
    for broadcast in all.iter_mut().rev() {
        let Envelope {
            from,
            ref message,
            copy,
            ..
        } = broadcast.first;
        broadcast.is_left_behind |= !broadcast.is_reply && restarted.contains(from);
        broadcast.is_left_behind &= latest_exchange != Some(broadcast.exchange);
        if P::has_loopback() && message.kind() == Kind::Prepare && !copy {
            restarted.insert(from);
        }
    }
}

/// Returns the messages that the user has left behind in manual delivery.
pub fn left_behind<P: Described>(run: &Run<P>) -> Vec<MessageId> {
    if !run.cluster().is_in_hand() {
        return Vec::new();
    }
    broadcasts(run)
        .iter()
        .filter(|broadcast| broadcast.is_left_behind)
        .flat_map(Broadcast::waiting)
        .collect()
}

/// Messages that one gesture delivers.
#[derive(Clone, Debug, PartialEq)]
pub struct Exchange {
    /// The messages, in order of arrival.
    pub messages: Vec<MessageId>,
    /// Whether their replies follow.
    pub has_replies: bool,
}

impl Exchange {
    /// Tries the deliveries on a copy of the cluster, and returns their commands and a description.
    pub fn foresee<P: Described + 'static>(&self, run: &Run<P>) -> (Vec<Command>, String) {
        let (mut cluster, mut events, mut commands) =
            (run.cluster().clone(), Vec::new(), Vec::new());
        let mut deliver = |id, events: &mut Vec<Event<P>>| {
            let command = Command::Deliver {
                message: Selector::Id(id),
            };
            if cluster.check(&command).is_ok() {
                cluster.apply(command.clone(), events);
                commands.push(command);
            }
        };
        self.messages
            .iter()
            .for_each(|&id| deliver(id, &mut events));
        let (mut request, mut replies) = (None, Vec::new());
        for event in events.iter().filter(|_| self.has_replies) {
            match &event.fact {
                Fact::Delivered(message) => request = Some(message),
                Fact::Sent(message) if is_reply(run, request, message) => replies.push(message.id),
                _ => {}
            }
        }
        replies.into_iter().for_each(|id| deliver(id, &mut events));
        (commands, summary(run, &cluster, events))
    }
}

/// Describes the events of one gesture, given the cluster after them.
pub fn summary<P: Described + 'static>(
    run: &Run<P>,
    cluster: &Cluster<P>,
    events: Vec<Event<P>>,
) -> String {
    let setup = &run.scenario().setup;
    let built_in = cluster
        .built_in()
        .zip((&events as &dyn std::any::Any).downcast_ref::<Vec<Event>>());
    let deliveries = events
        .iter()
        .filter(|event| matches!(event.fact, Fact::Delivered(_)));
    let is_wave = deliveries.count() > 1;
    let is_news = |event: &&Event<P>| !is_wave || !changed_nothing(&event.fact);
    let brief = built_in
        // Only programs lack a loopback, and their page is smaller without these captions.
        .filter(|_| P::has_loopback() && setup.protocol == ProtocolName::Paxos && is_wave)
        .map(|(cluster, events)| text::describe(&Names::new(setup, cluster), events, false));
    brief.filter(|text| !text.is_empty()).unwrap_or_else(|| {
        // The last events of a wave have its outcome.
        let news = Vec::from_iter(
            events
                .iter()
                .filter(is_news)
                .filter(|event| has_row(&event.fact)),
        );
        let skipped = if is_wave {
            news.len().saturating_sub(2)
        } else {
            0
        };
        describe(run, cluster, news.into_iter().skip(skipped))
    })
}

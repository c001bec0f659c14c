//! Writes a run's deliveries and losses as arrows.

use crate::base::{ProcessId, t};
use crate::simulation::{Envelope, Fact, LossReason, Nth};

use super::super::statement::{Action, Arrow, Fault};
use super::Writer;
use super::pending::Pending;
use super::transcript::Written;

/// What an arrow does to its messages.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Manner {
    WithReplies,
    WithoutReplies,
    Lost,
}

fn slot_of(envelope: &Envelope) -> u64 {
    envelope.message.slot().unwrap_or(0).into()
}

fn distinct(processes: impl Iterator<Item = ProcessId>) -> Vec<ProcessId> {
    let mut all = Vec::new();
    for id in processes {
        if !all.contains(&id) {
            all.push(id);
        }
    }
    all
}

impl Writer<'_> {
    pub(super) fn add_traffic(&mut self, fact: &Fact) -> Written<()> {
        let envelope = match fact {
            Fact::Delivered(envelope)
            | Fact::Lost {
                envelope,
                why: LossReason::ReceiverDown,
            } => envelope,
            // The partition in the text loses this reply too, so its request can deliver it.
            Fact::Lost { envelope, .. }
                if envelope.message.kind().is_answer()
                    && self.rehearsal.cluster.is_cut(envelope.from, envelope.to) =>
            {
                envelope
            }
            Fact::Lost { envelope, .. } => {
                self.pending.losses.push(envelope.clone());
                return Ok(());
            }
            Fact::Sent(envelope) if envelope.message.kind().is_answer() => {
                if let Some((_, replies)) = self.pending.requests.last_mut() {
                    replies.push(Nth::of(envelope));
                }
                return Ok(());
            }
            _ => return Ok(()),
        };
        if !self.pending.continues_with(envelope) {
            self.flush()?;
        }
        match envelope.message.kind().is_answer() {
            true => self.pending.replies.push(envelope.clone()),
            false => self.pending.requests.push((envelope.clone(), Vec::new())),
        }
        Ok(())
    }

    /// Writes the pending messages. Acceptors are independent, so only the order of their replies matters.
    pub(super) fn flush(&mut self) -> Written<()> {
        let emptied = Pending {
            merges: self.pending.merges,
            ..Pending::default()
        };
        let Pending {
            requests,
            mut replies,
            mut losses,
            ..
        } = std::mem::replace(&mut self.pending, emptied);
        let arrival = |reply: &Nth| replies.iter().position(|it| Nth::of(it) == *reply);
        let is_answered = |(_, caused): &&(Envelope, Vec<Nth>)| {
            caused.iter().all(|reply| arrival(reply).is_some())
        };
        let (mut answered, mut unanswered): (Vec<_>, Vec<_>) =
            requests.iter().partition(is_answered);
        let caused = answered.iter().flat_map(|(_, caused)| caused);
        let mut implied = self.count_on_time(caused.clone().map(|reply| reply.to));
        if caused.count() == replies.len() {
            answered.sort_by_cached_key(|(request, caused)| {
                let answer = caused.iter().find(|reply| reply.to == request.from);
                answer
                    .and_then(arrival)
                    .map_or(u64::MAX, |place| place as u64)
            });
            replies.clear();
        } else {
            (answered, unanswered, implied) = (Vec::new(), requests.iter().collect(), 0);
        }
        let [answered, unanswered] =
            [answered, unanswered].map(|all| Vec::from_iter(all.iter().map(|it| it.0.clone())));
        if self.arrows(&answered, Manner::WithReplies)? != implied {
            return Err(
                t!("text cannot express" @ "a duplicate whose replies differ from its original’s")
                    .into(),
            );
        }
        self.arrows(&unanswered, Manner::WithoutReplies)?;
        // A reply on a line of its own would read as if it had arrived.
        let cluster = &self.rehearsal.cluster;
        losses.splice(
            ..0,
            replies.extract_if(.., |it| cluster.is_cut(it.from, it.to)),
        );
        if self.run.setup.protocol.has_log() {
            replies.sort_by_cached_key(|reply| u64::from(reply.to.0));
        }
        let key = |it: &Envelope| (it.message.kind(), it.message.ballot());
        for group in replies.chunk_by(|one, next| key(one) == key(next) && one.to == next.to) {
            self.arrows(group, Manner::WithReplies)?;
        }
        for group in losses.chunk_by(|one, next| key(one) == key(next)) {
            self.arrows(group, Manner::Lost)?;
        }
        Ok(())
    }

    /// Counts the receivers that are there from the start. In text, the others get replies that they never had.
    fn count_on_time(&self, receivers: impl Iterator<Item = ProcessId>) -> usize {
        receivers
            .filter(|&id| !self.run.setup.late.contains(id))
            .count()
    }

    /// Writes messages of one kind and ballot in as few lines as possible. Returns how many replies these deliver.
    fn arrows(&mut self, messages: &[Envelope], manner: Manner) -> Written<usize> {
        let mut messages = messages.to_vec();
        messages.sort_by_cached_key(slot_of);
        let (Some(first), Some(last)) = (messages.first(), messages.last()) else {
            return Ok(0);
        };
        if let Some(arrow) = self.arrow_for(&messages, manner) {
            let events = self.perform(&Action::Deliver(arrow))?.events;
            return Ok(
                self.count_on_time(events.iter().filter_map(|event| match &event.fact {
                    Fact::Delivered(it) | Fact::Lost { envelope: it, .. } => {
                        (it.message.kind() != first.message.kind()).then_some(it.to)
                    }
                    _ => None,
                })),
            );
        }
        let is_one_route = messages
            .iter()
            .all(|it| (it.from, it.to) == (first.from, first.to));
        let shares_line = |one: &Envelope, next: &Envelope| match slot_of(first) == slot_of(last) {
            true => !is_one_route && (one.from, one.to) == (next.from, next.to),
            false => slot_of(one) == slot_of(next),
        };
        match messages.len() {
            // A duplicate that never arrives changes nothing.
            1 if manner == Manner::Lost => Ok(0),
            1 => Err(t!(
                "text cannot express"
                    @ "a message that overtakes a different one of the same kind and round"
            )
            .into()),
            _ => messages
                .chunk_by(shares_line)
                .map(|part| self.arrows(part, manner))
                .sum(),
        }
    }

    /// Returns the shortest arrow that names exactly these messages, in this order.
    fn arrow_for(&self, messages: &[Envelope], manner: Manner) -> Option<Arrow> {
        let first = &messages[0].message;
        let label = first.ballot().map(|ballot| self.rehearsal.label_of(ballot));
        let faults: &[_] = match manner {
            Manner::Lost => &[Some(Fault::Lost)],
            _ => &[None, Some(Fault::Twice)],
        };
        let qualifiers = [
            (None, None),
            (None, first.slot()),
            (label.clone(), None),
            (label, first.slot()),
        ];
        let mut candidates = faults.iter().flat_map(|&fault| {
            qualifiers.iter().map(move |(label, slot)| Arrow {
                senders: Some(self.names(&distinct(messages.iter().map(|it| it.from)))),
                kind: first.kind(),
                label: label.clone(),
                slot: *slot,
                receivers: Some(self.names(&distinct(messages.iter().map(|it| it.to)))),
                fault,
                has_replies: manner != Manner::WithoutReplies,
            })
        });
        candidates.find(|arrow| {
            self.rehearsal.select(arrow).is_ok_and(|selection| {
                let selected = selection.originals.iter().chain(&selection.duplicates);
                let mut selected =
                    Vec::from_iter(selected.map(|&which| self.rehearsal.envelope(which)));
                selected.sort_by_cached_key(|it| slot_of(it));
                let content = |it: &Envelope| (it.from, it.to, it.message.clone());
                selected
                    .into_iter()
                    .map(content)
                    .eq(messages.iter().map(content))
            })
        })
    }
}

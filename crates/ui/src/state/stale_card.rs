//! What the open card is about, so that it never becomes the card of something else.

use crate::Active;
use crate::history::{LineId, Sent};
use crate::simulation::MessageId;
use crate::view::description::Described as _;

use super::{Page, Thing};

/// The message whose card is open, before something is done.
pub(super) struct Subject {
    id: MessageId,
    line: LineId,
    sent: Option<Sent>,
}

impl Page {
    /// What the open card is about, if it is a message.
    pub(super) fn subject(&self) -> Option<Subject> {
        let Some(Thing::Message(id)) = self.stage.selected else {
            return None;
        };
        let session = self.session.borrow();
        let run = session.run();
        Some(Subject {
            id,
            line: run.line_id(),
            sent: run.sent(id),
        })
    }

    /// On another line the message may be another one: then its card is closed, as is that of a
    /// process that is not there any more.
    pub(super) fn close_stale_card(&mut self, before: Option<Subject>) {
        let stays = match (self.stage.selected, before) {
            (Some(Thing::Message(id)), Some(before)) if before.id == id => {
                let session = self.session.borrow();
                let run = session.run();
                // Two lines have a message in common if it was sent before they parted.
                let sent = || before.sent.is_some() && run.sent(id) == before.sent;
                run.line_id() == before.line || sent()
            }
            (Some(Thing::Process(id)), _) => self.has(id),
            (Some(Thing::Link(one, other)), _) => self.has(one) && self.has(other),
            _ => true,
        };
        if !stays {
            self.stage.selected = None;
        }
    }

    /// Whether a process is on the stage.
    pub fn has(&self, id: crate::base::ProcessId) -> bool {
        let session = self.session.borrow();
        let cluster = session.run().cluster();
        cluster.process(id).is_some() && !Active::has_left(cluster, id)
    }
}

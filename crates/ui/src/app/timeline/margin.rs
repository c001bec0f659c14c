//! The static parts of the space-time diagram: a lane for each process, their names, and the options of the message
//! filter.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::{ProcessId, t};
use crate::diagram::Filter;
use crate::diagram::lanes::Lanes;
use crate::diagram::strip::{lane_name, lanes};
use crate::simulation::{Setup, shorten_name};
use crate::view::element::Element;
use crate::view::profile::Bound;
use crate::view::registry::profile;
use crate::view::time_scale::TimeScale;

/// The maximum number of processes that the filter offers.
const MAX_LISTED: usize = 40;

/// The number of slots of a replicated log that the filter offers.
const SLOTS: u32 = 12;

/// The option value that shows all messages.
pub(super) const ALL: &str = "a";

/// Parses the value of a filter option: `s` and a slot number, `b` and a proposer's name (for its ballots), or `p` and
/// a process's name (for its messages). Falls back to all messages if that process no longer exists.
pub(super) fn filter(chosen: &str, setup: &Setup) -> Filter {
    let (kind, name) = chosen.split_at_checked(1).unwrap_or_default();
    if let ("s", Ok(slot)) = (kind, name.parse()) {
        return Filter::Slot(slot);
    }
    match (kind, setup.id_of(name)) {
        ("b", Some(id)) if setup.spec(id).roles.proposer => Filter::Ballots(id),
        ("p", Some(id)) if usize::from(id.0) < MAX_LISTED => Filter::Process(id),
        _ => Filter::All,
    }
}

/// The parts of the diagram that do not change with time.
pub(super) struct Margin {
    pub(super) order: Rc<Lanes>,
    pub(super) lanes: Rc<Element>,
    pub(super) names: Rc<Element>,
    pub(super) options: Vec<(AttrValue, AttrValue)>,
}

impl Margin {
    pub(super) fn new(setup: &Setup, compact: bool, scale: &TimeScale) -> Self {
        let most = if compact { 5 } else { 9 };
        let name = |id| shorten_name(&setup.spec(id).name, most);
        let option = |kind: &str, id: ProcessId, label: String| {
            let value = format!("{kind}{}", setup.spec(id).name);
            (value.into(), label.into())
        };
        let proposers = setup.ids().filter(|&id| setup.spec(id).roles.proposer);
        let label = |name: String| match setup.protocol.has_ballots() {
            true => t!("ballots of {name}"),
            false => t!("proposals of {name}"),
        };
        let ballots = proposers.map(|id| option("b", id, label(name(id))));
        let messages = setup.ids().take(MAX_LISTED);
        let messages =
            messages.map(|id| option("p", id, t!("messages of {name}", name = name(id))));
        let all = std::iter::once((ALL.into(), t!("all messages").into()));
        let slots = (1..=SLOTS).filter(|_| profile(setup.protocol).bounds.contains(&Bound::Slots));
        let slots = slots.map(|slot| (format!("s{slot}").into(), t!("slot {slot}").into()));
        let order = Rc::new(Lanes::of(setup));
        let names = setup
            .ids()
            .map(|id| lane_name(setup, &order, scale, id, most));
        Self {
            lanes: lanes(setup, scale).into(),
            names: Element::default().with_all(names).into(),
            options: all.chain(slots).chain(ballots).chain(messages).collect(),
            order,
        }
    }
}

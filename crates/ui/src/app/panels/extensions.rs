//! The settings of membership changes and of leases.

use yew::prelude::*;

use crate::app::shell::choice::Choice;
use crate::app::state::{Action, ClusterAction, Dispatch};
use crate::protocol::{Extensions, LeaseTerms};

/// One setting: what it is now, what else is offered, and how a number is written.
struct Setting {
    label: &'static str,
    now: Option<u32>,
    offered: &'static [u32],
    unit: &'static str,
    /// The text of the option that switches it off, if there is one.
    off: Option<&'static str>,
    set: fn(&mut Extensions, Option<u32>),
}

impl Setting {
    fn choice(self, extensions: Extensions, dispatch: &Dispatch) -> Html {
        let own = self.now.filter(|now| !self.offered.contains(now));
        let numbers = own.iter().chain(self.offered).map(|number| {
            (
                number.to_string().into(),
                format!("{number}{}", self.unit).into(),
            )
        });
        let options: Vec<_> = self
            .off
            .map(|off| ("".into(), off.into()))
            .into_iter()
            .chain(numbers)
            .collect();
        let (dispatch, set) = (dispatch.clone(), self.set);
        let onchoose = Callback::from(move |chosen: String| {
            let mut changed = extensions;
            set(&mut changed, chosen.parse().ok());
            dispatch.dispatch(Action::Cluster(ClusterAction::SetExtensions(changed)));
        });
        html! { <Choice label={self.label} value={self.now.map_or(String::new(), |now| now.to_string())} {options} {onchoose} /> }
    }
}

/// The window of membership changes.
pub(super) fn window_choice(extensions: Extensions, dispatch: &Dispatch) -> Html {
    let window = Setting {
        label: "Window α",
        now: extensions.window,
        offered: &[1, 2, 3, 4, 8],
        unit: "",
        off: Some("off: fixed acceptors"),
        set: |extensions, window| extensions.window = window,
    };
    window.choice(extensions, dispatch)
}

/// The duration of a lease and, if there is one, the largest clock error.
pub(super) fn lease_choices(extensions: Extensions, dispatch: &Dispatch) -> Html {
    let duration = Setting {
        label: "Lease",
        now: extensions.lease.map(|terms| terms.duration),
        offered: &[200, 400, 800, 1_600],
        unit: " ms",
        off: Some("off: reads use the log"),
        set: |extensions, duration| {
            let error = extensions.lease.map(|terms| terms.clock_error);
            extensions.lease = duration.map(|duration| LeaseTerms {
                duration,
                clock_error: error.unwrap_or(duration / 10),
            });
        },
    };
    let error = extensions.lease.map(|terms| Setting {
        label: "Clock error",
        now: Some(terms.clock_error),
        offered: &[0, 40, 100, 200, 400],
        unit: " ms",
        off: None,
        set: |extensions, error| {
            extensions
                .lease
                .iter_mut()
                .for_each(|terms| terms.clock_error = error.unwrap_or(0))
        },
    });
    html! { <>{ duration.choice(extensions, dispatch) }{ error.map(|error| error.choice(extensions, dispatch)) }</> }
}

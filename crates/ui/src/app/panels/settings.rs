//! The settings panel: quorums, the network, timers, leases and membership changes.

use yew::prelude::*;

use super::network::network;
use super::quorums::quorums;
use crate::app::state::{Action, ClusterAction, Dispatch, Page, Timing};
use crate::app::widgets::choice::Choice;
use crate::protocol::{Extensions, LeaseTerms};
use crate::simulation::{Backoff, Millis, Setup};

/// The panel.
pub fn settings(page: &Page, dispatch: &Dispatch, onclose: &Callback<()>) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let setup = &run.scenario().setup;
    let onclose = onclose.reform(|_: MouseEvent| ());
    html! {
        <section class="card inspector settings" aria-labelledby="settings-title">
            <header>
                <h2 id="settings-title">{ "Settings" }</h2>
                <button type="button" class="icon" aria-label="Close the settings" onclick={onclose}>{ "×" }</button>
            </header>
            <div class="choices">
                { timers(setup, dispatch) }
                if setup.protocol.has_log() { { extensions(setup.extensions, dispatch) } }
            </div>
            { quorums(run.cluster(), setup, dispatch) }
            <h3>{ "Network" }</h3>
            { network(page, run.cluster(), dispatch) }
        </section>
    }
}

/// A list of numbers for one setting.
struct Setting {
    label: &'static str,
    now: Option<u32>,
    offered: &'static [u32],
    unit: &'static str,
    /// The text of the option that switches it off, if there is one.
    off: Option<&'static str>,
}

impl Setting {
    fn millis(label: &'static str, now: Option<Millis>, offered: &'static [u32]) -> Self {
        let now = now.map(|now| now.0 as u32);
        Self {
            label,
            now,
            offered,
            unit: " ms",
            off: None,
        }
    }

    fn or(self, off: Option<&'static str>) -> Self {
        Self { off, ..self }
    }

    fn choice(self, dispatch: &Dispatch, set: Box<dyn Fn(Option<u32>) -> ClusterAction>) -> Html {
        let own = self.now.filter(|now| !self.offered.contains(now));
        let numbers = own.iter().chain(self.offered).map(|number| {
            (
                number.to_string().into(),
                format!("{number}{}", self.unit).into(),
            )
        });
        let off = self.off.map(|off| ("".into(), off.into()));
        let options: Vec<_> = off.into_iter().chain(numbers).collect();
        let dispatch = dispatch.clone();
        let onchoose = Callback::from(move |chosen: String| {
            dispatch.dispatch(Action::Cluster(set(chosen.parse().ok())));
        });
        html! { <Choice label={self.label} value={self.now.map_or(String::new(), |now| now.to_string())} {options} {onchoose} /> }
    }
}

/// Heartbeats, the election or retry timeout, and the pace of the clients, as far as the cluster has them.
fn timers(setup: &Setup, dispatch: &Dispatch) -> Html {
    let timing = Timing {
        heartbeat: setup.heartbeat,
        timeout: setup.retry.timeout,
        workload: setup.workload,
    };
    let choice = |setting: Setting, set: fn(&mut Timing, Option<Millis>)| {
        let change = move |chosen: Option<u32>| {
            let mut timing = timing;
            set(&mut timing, chosen.map(|chosen| Millis(chosen.into())));
            ClusterAction::SetTiming(timing)
        };
        setting.choice(dispatch, Box::new(change))
    };
    let is_log = setup.protocol.has_log();
    let has_clients = setup.processes.iter().any(|spec| spec.roles.client);
    let has_timeout = timing.heartbeat.is_some() || setup.retry.backoff != Backoff::None;
    let timeout = if timing.heartbeat.is_some() {
        "Election timeout"
    } else {
        "Retry timeout"
    };
    let timeout = Setting::millis(timeout, Some(timing.timeout), &[150, 300, 600, 1_200]);
    // Heartbeats renew a lease.
    let heartbeat = Setting::millis("Heartbeat", timing.heartbeat, &[50, 100, 200, 400]).or(setup
        .extensions
        .lease
        .is_none()
        .then_some("off"));
    let workload =
        Setting::millis("Client sends after", timing.workload, &[40, 200, 800]).or(Some("paused"));
    html! {
        <>
            if is_log { { choice(heartbeat, |timing, chosen| timing.heartbeat = chosen) } }
            if has_timeout { { choice(timeout, |timing, chosen| timing.timeout = chosen.unwrap_or(timing.timeout)) } }
            if has_clients { { choice(workload, |timing, chosen| timing.workload = chosen) } }
        </>
    }
}

/// The window of membership changes, the duration of a lease and, if there is one, the largest clock error.
fn extensions(extensions: Extensions, dispatch: &Dispatch) -> Html {
    let choice = |setting: Setting, set: fn(&mut Extensions, Option<u32>)| {
        let change = move |chosen| {
            let mut extensions = extensions;
            set(&mut extensions, chosen);
            ClusterAction::SetExtensions(extensions)
        };
        setting.choice(dispatch, Box::new(change))
    };
    let window = Setting {
        label: "Window α",
        now: extensions.window,
        offered: &[1, 2, 3, 4, 8],
        unit: "",
        off: Some("off"),
    };
    let term =
        |read: fn(LeaseTerms) -> u32| extensions.lease.map(|terms| Millis(read(terms).into()));
    let lease = Setting::millis(
        "Lease",
        term(|terms| terms.duration),
        &[200, 400, 800, 1_600],
    )
    .or(Some("off"));
    let error = Setting::millis(
        "Clock error",
        term(|terms| terms.clock_error),
        &[0, 40, 100, 200, 400],
    );
    html! {
        <>
            { choice(window, |extensions, window| extensions.window = window) }
            { choice(lease, set_lease) }
            if extensions.lease.is_some() { { choice(error, set_clock_error) } }
        </>
    }
}

fn set_lease(extensions: &mut Extensions, duration: Option<u32>) {
    let error = extensions.lease.map(|terms| terms.clock_error);
    extensions.lease = duration.map(|duration| LeaseTerms {
        duration,
        clock_error: error.unwrap_or(duration / 10),
    });
}

fn set_clock_error(extensions: &mut Extensions, error: Option<u32>) {
    if let Some(terms) = &mut extensions.lease {
        terms.clock_error = error.unwrap_or(0);
    }
}

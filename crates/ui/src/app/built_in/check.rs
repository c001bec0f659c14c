//! The model checker's panel, which checks every schedule of the shown cluster.
//!
//! The search runs in a worker, so that the page stays responsive. Stopping the search terminates the worker at once.
//! An `Outline` summarizes the model that the checker builds from a scenario. A scenario with an `Extension` (leases or
//! membership changes) is checked on a fixed model instead.

mod about;
mod choices;
mod outcome;
mod questions;
mod worker;

use std::rc::Rc;

use yew::prelude::*;

use crate::app::browser::focus::{focus_next_button, focus_soon};
use paxos_scenario::question::{Extension, outline};

use crate::app::browser::dom::{reveal, root, scroll_to_top};
use crate::app::state::{
    Action, ChallengeAction, Dispatch, OpenAction, Page, PageProps, Screen, ScreenAction,
    ViewAction,
};
use crate::base::t;
use about::{about, about_extension};
use choices::choices;
use outcome::{Outcome, Statistics, progress, result};
use questions::questions;
use worker::{Bounds, Running, Status, start};

/// The model checker's panel.
#[component]
pub fn Check(props: &PageProps) -> Html {
    let PageProps { page, dispatch } = props;
    let bounds = use_state_eq(Bounds::default);
    let (search, begin, stop) = use_search(page, dispatch);
    let says = use_verdict_in_view(&search);
    let chosen = (*bounds).clone();
    let check = begin.reform(move |()| chosen.clone());
    let onclick = check.reform(|_: MouseEvent| ());
    use_effect_with(page.panels.check_requests, move |&requests| {
        if requests > 0 {
            check.emit(());
        }
    });
    // Checks again with more ballots.
    let wider = {
        let (bounds, begin) = (bounds.clone(), begin.clone());
        Callback::from(move |more: u32| {
            let wider = Bounds {
                ballots: Some(more),
                ..(*bounds).clone()
            };
            // The `bounds` handle returns the new value only after the next rendering, so pass that value to the search
            // directly.
            bounds.set(wider.clone());
            begin.emit(wider);
        })
    };
    use_failing_run(props, &search, &wider);
    let scenario = page.as_played();
    let (outline, extension) = (outline(&scenario), Extension::of_scenario(&scenario));
    let state = match &*search {
        // Show nothing for a failure. It is shown below as an alert, and screen readers would otherwise announce it
        // twice.
        Status::Idle | Status::Failed(_) => Html::default(),
        Status::Running(statistics) => progress(statistics),
        Status::Ended(outcome) => result(outcome, page, &play(dispatch), &wider),
    };
    let status = match &*search {
        Status::Ended(outcome) if outcome.contradiction(page).is_some() => "vacuous".into(),
        other => other.name(),
    };
    html! {
        <section class="checker" lang="en" aria-labelledby="check-title" data-check={status}>
            <h2 id="check-title" lang={root().map(|it| it.lang())}>{ t!("opens English" @ "Check every schedule") }</h2>
            <p class="soft about">{ extension.map_or_else(|| about(&scenario, &outline, &bounds), about_extension) }</p>
            if matches!(*search, Status::Running(_)) {
                <button type="button" class="primary" onclick={stop}>{ "Stop" }</button>
            } else {
                <button type="button" class="primary" {onclick}>{ "Check" }</button>
            }
            <div role="status" ref={says}>{ state }</div>
            if let Status::Failed(why) = &*search {
                <p class="verdict bad" role="alert">{ why }</p>
            }
            if extension.is_none() {
                <details class="asks">
                    <summary>{ "Bounds and property" }</summary>
                    <div class="fields">{ choices(scenario.setup.protocol, outline.as_ref().ok(), &bounds) }</div>
                </details>
            }
            if let Some(outline) = outline.as_ref().ok().filter(|_| scenario.setup.protocol.has_ballots() && extension.is_none()) {
                { questions(outline, &begin) }
            }
        </section>
    }
}

/// Returns a callback that opens a counterexample as a lesson, whose caption replaces this panel and the tools.
fn play(dispatch: &Dispatch) -> Callback<OpenAction> {
    let dispatch = dispatch.clone();
    Callback::from(move |open| {
        dispatch.dispatch(Action::Open(open));
        dispatch.dispatch(Action::Screen(ScreenAction::Enter(Screen::Lesson)));
        dispatch.dispatch(Action::View(ViewAction::ClosePanel));
        focus_next_button();
        scroll_to_top(&[".side", ".middle"]);
    })
}

/// If the user has asked for a failing run, shows the one that a search has found, or tries more ballots.
#[hook]
fn use_failing_run(props: &PageProps, search: &Status, wider: &Callback<u32>) {
    let outcome = match search {
        Status::Ended(outcome) if props.page.panels.seeks_failure => Some(outcome.clone()),
        _ => None,
    };
    let (dispatch, wider) = (props.dispatch.clone(), wider.clone());
    use_effect_with(search.name(), move |_| {
        let Some(outcome) = outcome else { return };
        if let Some(found) = outcome.failing_run() {
            dispatch.dispatch(Action::Open(OpenAction::Failure(found)));
            focus_soon(".conflict button");
        } else if let Some(more) = outcome.more_ballots() {
            wider.emit(more);
        }
    });
}

/// Returns a reference for the result's element, and scrolls that into view when a search ends.
#[hook]
fn use_verdict_in_view(search: &Status) -> NodeRef {
    let says = use_node_ref();
    let verdict = says.clone();
    use_effect_with(search.name(), move |name| {
        if let Some(verdict) = verdict.cast::<web_sys::Element>()
            && !matches!(name.as_str(), "idle" | "running")
        {
            verdict.scroll_into_view_with_bool(false);
            // If the result is taller than the panel, show its first line, which matters most.
            if let Some(first) = verdict.first_element_child() {
                reveal(&first);
            }
        }
    });
    says
}

/// Returns the status of the search, a callback that starts one with given bounds, and a callback that stops it.
#[hook]
fn use_search(
    page: &Page,
    dispatch: &Dispatch,
) -> (
    UseStateHandle<Status>,
    Callback<Bounds>,
    Callback<MouseEvent>,
) {
    let search = use_state_eq(|| Status::Idle);
    let running = use_mut_ref(|| None::<Running>);
    {
        // Clear a counterexample when the user navigates to an unrelated cluster.
        let search = search.clone();
        use_effect_with(page.checks.visits, move |_| {
            if matches!(&*search, Status::Ended(outcome) if outcome.counterexample.is_some()) {
                search.set(Status::Idle);
            }
        });
    }
    let report = {
        // A weak reference, so that the worker does not keep itself alive after the panel closes.
        let (search, running) = (search.setter(), Rc::downgrade(&running));
        let dispatch = dispatch.clone();
        Callback::from(move |now: Status| {
            if let Status::Ended(outcome) = &now
                && let Some(says) = outcome.proof()
            {
                let proved = ChallengeAction::Proved(outcome.setup.clone().into(), says);
                dispatch.dispatch(Action::Challenge(proved));
            }
            let ended = !matches!(now, Status::Running(_));
            search.set(now);
            if ended && let Some(running) = running.upgrade() {
                // Defer the drop, because the worker owns the closure that is running now.
                let finished = running.take();
                gloo_timers::callback::Timeout::new(0, move || drop(finished)).forget();
            }
        })
    };
    let begin = {
        let (page, search, running) = (page.clone(), search.setter(), running.clone());
        Callback::from(move |bounds: Bounds| {
            search.set(Status::Running(Statistics::default()));
            match start(&page.as_played(), &bounds, report.clone()) {
                Ok(worker) => {
                    // This terminates any search that is still running.
                    running.replace(Some(worker));
                }
                Err(_) => search.set(Status::Failed(
                    "This browser does not support workers.".into(),
                )),
            }
        })
    };
    let stop = {
        let search = search.clone();
        Callback::from(move |_: MouseEvent| {
            let stopped = running.replace(None).map(|running| running.setup.clone());
            if let (Status::Running(statistics), Some(setup)) = (&*search, stopped) {
                search.set(Status::Ended(Rc::new(Outcome::stopped(*statistics, setup))));
            }
        })
    };
    (search, begin, stop)
}

//! The clients' view of a replicated log: a timeline of their operations, and whether the replies are linearizable.
//!
//! The `Ledger` has the operations. Its `conflict` lists those that no order of the commands can explain.

use std::ops::Range;

use yew::prelude::*;

use crate::app::rich_text::with_space;
use crate::base::i18n::add_sentence;
use crate::base::{ProcessId, hundredths, shorten, shorten_name, t};
use crate::history::Run;
use crate::simulation::Millis;
use crate::view::ledger::{Ledger, Operation, window_of};
use crate::view::letters::width;
use paxos_sim::clients::{Answer, Linearizability};

/// The maximum number of operations that are described in words, per client or per conflict.
const MAX_DESCRIBED: usize = 4;
/// The maximum number of operations that are drawn.
const MAX_DRAWN: usize = 300;
/// The width of the clients' names, in pixels.
const NAMES: f64 = 64.0;

/// Returns the result of an operation, as a word or a number.
fn outcome(operation: &Operation) -> String {
    match (operation.answer, operation.ended) {
        (Some(Answer::Number(Some(number))), _) => number.to_string(),
        (Some(Answer::Number(None)), _) => t!("result" @ "nothing").into(),
        (Some(Answer::Done), _) => t!("done").into(),
        (None, Some(_)) => t!("failed").into(),
        (None, None) => t!("pending").into(),
    }
}

fn describe(run: &Run, operation: &Operation) -> String {
    let command = shorten(run.cluster().text(operation.command), 40);
    format!("{command} → {}", outcome(operation))
}

fn has_clients(run: &Run) -> bool {
    let processes = &run.scenario().setup.processes;
    processes.iter().any(|spec| spec.roles.client)
}

/// Draws a lane for each client, `room` pixels wide. A bar is an operation's last attempt, and a dotted line covers the
/// attempts that timed out.
pub(super) fn timeline(run: &Run, ledger: &Ledger, room: f64) -> Html {
    let (setup, cluster, window) = (&run.scenario().setup, run.cluster(), window_of(run));
    let latest = ledger.operations.iter().enumerate().rev().take(MAX_DRAWN);
    let is_shown = |its: &Operation| its.ended.is_none_or(|ended| ended.0 > window.start);
    // An operation of the conflict that is older than the shown time window is drawn at the window's left edge.
    let shown = latest.filter(|(index, its)| is_shown(its) || ledger.conflict.contains(index));
    let shown: Vec<(usize, &Operation)> = shown.collect();
    // A server that was given a command directly gets a lane if there are clients, or else only to show a violation.
    let was_asked = |id| {
        shown.iter().any(|(index, its)| {
            its.client == id && (has_clients(run) || ledger.conflict.contains(index))
        })
    };
    let ids = cluster.processes().map(|(id, _)| id);
    let clients: Vec<ProcessId> = ids
        .filter(|&id| cluster.roles(id).client || was_asked(id))
        .collect();
    let bar = |&(index, operation): &(usize, &Operation)| {
        let latest = shown.iter().find(|(_, its)| its.client == operation.client);
        let is_latest = latest.is_some_and(|(latest, _)| *latest == index);
        operation_bar(run, ledger, index, is_latest, &window, room)
    };
    let lane = |&client: &ProcessId| {
        let of_client = || shown.iter().filter(|(_, its)| its.client == client);
        let described = of_client().take(MAX_DESCRIBED);
        let described = Vec::from_iter(described.map(|(_, its)| describe(run, its)));
        let name = &setup.spec(client).name;
        html! {
            <li data-client={name.to_string()} data-heading={t!("replies")}>
                <b>{ shorten_name(name, 6) }</b>
                <svg role="img" aria-label={t!("Operations, latest first: {operations}", operations = described.join("; "))}>{ for of_client().map(bar) }</svg>
            </li>
        }
    };
    let has_retries = shown.iter().any(|(_, its)| its.last_asked != its.asked);
    html! {
        if !clients.is_empty() {
            <div class={classes!("clients", (clients.len() > 4).then_some("many"))}>
                <p aria-hidden="true">
                    <b>{ t!("Requests and their results") }</b>
                    if has_retries { <span class="wrong">{ "┄ " }{ t!("timed out") }</span> }
                    { t!("time →") }
                </p>
                <ul aria-label={t!("Clients")}>{ for clients.iter().map(lane) }</ul>
            </div>
        }
    }
}

/// Draws the operation with this index as a labeled bar. `is_latest` says that this is the client's latest operation,
/// `window` is the shown time range, and `room` is the width in pixels.
fn operation_bar(
    run: &Run,
    ledger: &Ledger,
    index: usize,
    is_latest: bool,
    window: &Range<u64>,
    room: f64,
) -> Html {
    let (cluster, operation) = (run.cluster(), &ledger.operations[index]);
    // The position of a time in the window, from 0 to 1.
    let share =
        |at: Millis| at.0.saturating_sub(window.start) as f64 / (window.end - window.start) as f64;
    let percent = |share: f64| format!("{}%", hundredths(100.0 * share));
    let end = share(operation.ended.unwrap_or(cluster.now()));
    // The latest start of a bar that can hold this text.
    let start_for = |text: &String| end - (width(text, 12.0) + 2.0) / (room - NAMES).max(1.0);
    let (asked, mut start) = (share(operation.asked), share(operation.last_asked));
    if operation.answer.is_some() {
        // A short last attempt reaches back over the earlier ones, so that its result fits.
        start = start.min(start_for(&outcome(operation))).max(asked);
    }
    let state = match (operation.answer, operation.ended) {
        _ if ledger.conflict.contains(&index) => "conflict",
        (Some(_), _) => "answered",
        (None, Some(_)) => "failed",
        (None, None) => "pending",
    };
    let whole = describe(run, operation);
    let fits = |text: &String| start <= start_for(text);
    let mut words = whole.split(' ');
    let is_read = words.next() == Some("get");
    // A number is the value of the command's key, and is written as in the log's column of states.
    let result = match (operation.answer, words.next()) {
        (Some(Answer::Number(Some(number))), Some(key)) => format!("{key}={number}"),
        _ => outcome(operation),
    };
    // A read often returns the same number as the operation before it. Its short label therefore says “get”, so that it
    // does not look like a repeated command.
    let verb = if is_read { "get " } else { "" };
    let brief = format!("{verb}{result}");
    // Take the longest label that fits in the bar.
    let label = [whole.clone(), brief.clone(), result, outcome(operation)]
        .into_iter()
        .find(fits);
    // A server answers a local read at once, so the bar is too short for a label. For the server's latest operation,
    // put the label beside the bar, on the side that has room.
    let is_beside = label.is_none() && is_latest && !cluster.roles(operation.client).client;
    let (x, anchor, dx) = match is_beside {
        true if start > 0.3 => (start, "end", "-4"),
        true => (end, "start", "6"),
        false => ((start + end) / 2.0, "middle", "0"),
    };
    let label = label.or(is_beside.then_some(brief));
    html! {
        <g key={index} class={classes!(state, is_read.then_some("read"))}>
            <title>{ t!("{operation}, sent at {time}", operation = whole, time = cluster.moment(operation.asked)) }</title>
            <line x1={percent(asked)} x2={percent(start)} y1="50%" y2="50%" />
            <rect x={percent(start)} width={percent((end - start).max(0.004))} y="8%" height="84%" rx="6" />
            <text x={percent(x)} text-anchor={anchor} {dx} y="50%" dy="4">{ label }</text>
        </g>
    }
}

/// Draws the line that says whether the replies are linearizable, which means that a single server could have given
/// them. `trouble` has whether safety is violated, and a description of any conflicting commands in the log.
pub(super) fn verdict(run: &Run, ledger: &Ledger, trouble: (bool, Option<String>)) -> Html {
    let mut conflict = ledger
        .conflict
        .iter()
        .filter_map(|&index| ledger.operations.get(index))
        // An operation without a reply may never take effect, so it contradicts nothing.
        .filter(|operation| operation.answer.is_some())
        .map(|operation| {
            let client = shorten_name(&run.scenario().setup.spec(operation.client).name, 12);
            let operation = describe(run, operation);
            t!("{client}’s “{operation}”")
        });
    let (linearizable, mut says) = match ledger.verdict {
        Linearizability::Violated => {
            let operation = conflict.next().unwrap_or_default();
            let others = conflict
                .take(MAX_DESCRIBED)
                .reduce(|list, last| t!("{list} and {last}"));
            let says = match others {
                None => t!("✗ Not linearizable: no order of the commands explains {operation}."),
                Some(others) => t!("✗ Not linearizable: {operation} conflicts with {others}."),
            };
            (Some("false"), says)
        }
        _ if !has_clients(run) => (None, String::new()),
        Linearizability::Holds if trouble.0 => (
            Some("so-far"),
            t!("No reply has revealed the violation yet.").into(),
        ),
        Linearizability::Holds => (
            Some("true"),
            t!("✓ The replies are linearizable, as if from one server.").into(),
        ),
        Linearizability::Unknown => (
            Some("unknown"),
            t!("Linearizability unknown: too many concurrent commands.").into(),
        ),
        Linearizability::Unchecked if ledger.has_bare_replies => {
            (None, t!("Linearizability unchecked.").into())
        }
        // Show this line from the first operation on, so that the first reply does not shift the layout.
        Linearizability::Unchecked if !ledger.operations.is_empty() => {
            (None, t!("Linearizability: no result to check yet.").into())
        }
        Linearizability::Unchecked => (None, String::new()),
    };
    if ledger.verdict != Linearizability::Violated && ledger.has_bare_replies && has_clients(run) {
        let remark = t!("Replies that say only “done” have no result to check.");
        add_sentence(&mut says, remark);
    }
    for command in ledger.overflows.iter().rev().take(MAX_DESCRIBED) {
        let command = shorten(run.cluster().text(*command), 60);
        add_sentence(&mut says, &t!("“{command}” overflowed and had no effect."));
    }
    html! {
        <p class="sees" data-linearizable={linearizable}>
            if let Some(conflict) = trouble.1 { <b class="wrong">{ "✗ " }{ with_space(&conflict) }</b> }
            { says }
        </p>
    }
}

//! The clients of a log, over its table: what they asked for, and what they were told.

use std::ops::Deref;
use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;

use crate::base::ProcessId;
use crate::clients::{Answer, Asked, History, Linearizability, longest_log, overflows};
use crate::history::{LineId, Run};
use crate::protocol::multi::Operation;

/// So many commands of a client are shown, the last ones.
const COMMANDS: usize = 4;

/// A history with its verdict.
pub struct Checked {
    history: History,
    verdict: Linearizability,
    /// The commands that overflowed.
    overflows: Vec<Arc<str>>,
}

impl Deref for Checked {
    type Target = History;

    fn deref(&self) -> &History {
        &self.history
    }
}

/// What clients were told, worked out anew when they ask or hear something.
#[hook]
pub fn use_history(run: &Run) -> Rc<Checked> {
    let cluster = run.cluster();
    // On another line of the run the same questions may have other answers.
    let heard: (LineId, Vec<Operation>) = (run.line_id(), cluster.operations().to_vec());
    use_memo((heard, longest_log(cluster).len()), |_| {
        let (history, verdict) = History::checked(cluster);
        Checked {
            history,
            verdict,
            overflows: overflows(cluster),
        }
    })
}

/// The last commands of a client, with what it was told.
pub fn commands(history: &History, client: ProcessId) -> Html {
    let all = history.commands.iter().filter(|its| its.client == client);
    let all: Vec<&Asked> = all.collect();
    let line = |asked: &&Asked| {
        let (class, told) = match asked.answer {
            None => ("waits", "…".into()),
            Some(Answer::Done) => ("done", "done".into()),
            Some(Answer::Number(Some(number))) => ("done", number.to_string()),
            Some(Answer::Number(None)) => ("done", "nothing".into()),
        };
        let spoken = match asked.answer {
            None => "has no answer yet",
            Some(_) => "was answered",
        };
        html! {
            <li {class} title={asked.command.to_string()}>
                <span>{ asked.command.to_string() }</span>
                <span class="unseen">{ spoken }</span>
                <b>{ told }</b>
            </li>
        }
    };
    html! { <ol>{ for all[all.len().saturating_sub(COMMANDS)..].iter().map(line) }</ol> }
}

/// Whether what clients were told fits one server that does one command after the other.
pub fn verdict(checked: &Checked, name: impl Fn(ProcessId) -> String) -> Option<Html> {
    let wrong = checked.wrong.and_then(|place| checked.commands.get(place));
    let (linearizable, mut says) = match (wrong, checked.verdict) {
        (Some(wrong), _) => {
            let (client, command) = (name(wrong.client), &wrong.command);
            let says = format!(
                "✗ Not linearizable: no order of the commands explains the answers up to {client}’s “{command}”."
            );
            (Some("false"), says)
        }
        (_, Linearizability::Holds) => (
            Some("true"),
            "✓ Linearizable: a single server could have given the same answers.".into(),
        ),
        (_, Linearizability::Unknown) => (
            Some("unknown"),
            "Linearizability unknown: too many concurrent commands to try every order.".into(),
        ),
        _ => (None, String::new()),
    };
    if checked.verdict == Linearizability::Holds
        && checked
            .commands
            .iter()
            .any(|its| its.answer == Some(Answer::Done))
    {
        says += " Answers that say only “done” have no result to check.";
    }
    for command in checked.overflows.iter().rev().take(COMMANDS) {
        says += &format!(" “{command}” overflowed and had no effect.");
    }
    let class = if wrong.is_some() { "sees bad" } else { "sees" };
    (!says.is_empty()).then(|| html! { <p {class} data-linearizable={linearizable}>{ says }</p> })
}

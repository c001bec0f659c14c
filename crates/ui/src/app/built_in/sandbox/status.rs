//! The status line: what is chosen and who has learned it, or why nothing can be chosen.

use yew::prelude::*;

use crate::base::{Ballot, ProcessId, Value, Vote};
use crate::history::Run;
use crate::protocol::Tally;
use crate::simulation::{Cluster, Obstacle, Phrase, Token};
use crate::view::log_status::{chosen_slots, leadership, minorities, upcoming_change};
use crate::view::title::changed_rules;

use crate::app::look::Look;
use crate::app::sandbox::suggestions::{step_line, suggestions};
use crate::app::state::{Action, Advice, Dispatch, Mode, Page, Screen, ViewAction};
use crate::app::widgets::buttons::button;

/// The maximum number of characters of a value that the status line shows.
const MAX_VALUE_CHARS: usize = 60;

/// Draws the status line.
pub fn status(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    if let Some(id) = page.seen_as(run) {
        return process_view_line(run, id, dispatch);
    }
    let cluster = run.cluster();
    let look = Look::new(&run.scenario().setup, cluster).shortened(MAX_VALUE_CHARS);
    let is_log = run.scenario().setup.protocol.has_log();
    let Advice {
        obstacle,
        why,
        moves,
    } = page.advice();
    let obstacle = obstacle.map(|obstacle| obstacle_line(page, run, obstacle));
    let conflicts = match is_log {
        true => Vec::new(),
        false => conflicts(cluster, &look),
    };
    let step = step_line(page, &look);
    let line = match cluster.chosen() {
        _ if step.is_some() && !page.is_at_rest() => Html::default(),
        None if !why.is_empty() => {
            html! { <p class="open">{ look.prose(&format!("Nothing is chosen yet. {why}")) }</p> }
        }
        None if obstacle.is_some() => Html::default(),
        _ if is_log => log_progress(page, run, &look, obstacle.is_some()),
        None => html! { <p class="open">{ "Nothing is chosen yet." }</p> },
        Some(vote) => chosen_line(cluster, &look, vote, !conflicts.is_empty()),
    };
    let mut conflicts = conflicts.into_iter().peekable();
    let broken = match conflicts.peek() {
        Some(_) => Some(html! { <p class="obstacle">{ for conflicts }</p> }),
        // Do not show other violations while the user follows a lesson, whose captions explain them.
        None if page.follows_notes() => None,
        None => cluster.invariants().find_map(|(invariant, failure)| {
            let at = failure?.at;
            let says = format!(
                "An invariant was violated at {}. {}",
                cluster.moment(at),
                invariant.violation()
            );
            Some(html! { <p class="obstacle">{ says }</p> })
        }),
    };
    // In a lesson this is not a live region, because screen readers announce the lesson's captions instead.
    let role = (page.screen != Screen::Lesson).then_some("status");
    html! { <div class="status" {role}>{ step }{ line }{ for broken }{ for obstacle }{ suggestions(page, dispatch, moves) }</div> }
}

/// Draws the line that says what an obstacle, such as too few acceptors being up, prevents, and why.
fn obstacle_line(page: &Page, run: &Run, obstacle: Obstacle) -> Html {
    let (cluster, is_log) = (run.cluster(), run.scenario().setup.protocol.has_log());
    // A cluster that is still being built has nothing wrong with it.
    if matches!(obstacle, Obstacle::NoAcceptor | Obstacle::NoProposer)
        && run.is_fresh()
        && page.is_sandbox()
    {
        let missing = if obstacle == Obstacle::NoAcceptor {
            "acceptors, which vote on values. Three can survive a crash"
        } else {
            "a proposer, which suggests a value"
        };
        return html! { <p class="open" data-obstacle="">{ format!("A cluster needs {missing}.") }</p> };
    }
    let effect = match (cluster.chosen(), obstacle) {
        (Some(_), _) if is_log => "No further slot can be chosen",
        (Some(_), _) => "No further ballot can succeed",
        (None, Obstacle::SplitVote { .. }) => "Nothing can ever be chosen",
        (None, Obstacle::NoAcceptor | Obstacle::TooFewAcceptors { .. }) => "Nothing can be chosen",
        (None, Obstacle::NoProposer | Obstacle::NoProposerUp) => "Nothing can be proposed",
    };
    // Avoid the word “quorum” for the protocol without ballots, which needs no such term.
    let is_early = !run.scenario().setup.protocol.has_ballots();
    let cause = match obstacle {
        Obstacle::TooFewAcceptors { of: 1, .. } if is_early => {
            "the only machine that decides is down".into()
        }
        Obstacle::TooFewAcceptors { up, need, of } if is_early => {
            format!("it takes {need} of {of} acceptors, and {up} can vote")
        }
        _ => obstacle.to_string(),
    };
    let says = format!("{effect}: {cause}.");
    html! { <p class="obstacle" data-obstacle="">{ says }</p> }
}

/// Says who leads a replicated log, or which of its slots are chosen.
fn log_progress(page: &Page, run: &Run, look: &Look, is_blocked: bool) -> Html {
    let cluster = run.cluster();
    // Leave out the progress if a violation is shown, which matters more and needs the room.
    let is_violated =
        !page.follows_notes() && cluster.invariants().any(|(_, failure)| failure.is_some());
    let progress = match run.scenario().setup.workload {
        _ if is_blocked || is_violated => String::new(),
        Some(_) if run.is_fresh() && page.time.mode == Mode::Paused => {
            "Press Play to start the cluster.".into()
        }
        Some(_) => format!(
            "{} {}",
            leadership(cluster, &look.names),
            minorities(cluster, &look.names)
        ),
        None => format!(
            "{} {}",
            chosen_slots(cluster),
            minorities(cluster, &look.names)
        ),
    };
    let progress = match is_violated {
        true => progress,
        false => upcoming_change(cluster, &look.names) + &progress,
    };
    html! { if !progress.is_empty() { <p class="open">{ progress.trim_end() }</p> } }
}

/// Says which value is chosen and who voted for it. Unless another value is chosen too (`has_conflict`), also says who
/// has learned it.
fn chosen_line(cluster: &Cluster, look: &Look, vote: Vote, has_conflict: bool) -> Html {
    let tally = cluster.votes_cast().iter().find(|tally| tally.vote == vote);
    let who = tally.map_or_else(Phrase::default, |tally| match tally.voted_by.len() {
        // Too many names to read, so count them.
        many if many > 8 => Phrase(vec![format!("{many} acceptors").into()]),
        _ => look.names.list(&tally.voted_by),
    });
    let value = look.names.value(vote.value);
    // The acceptors are drawn with their latest votes, which may be from a later ballot. Name that ballot too, so that
    // the line does not seem to contradict the picture.
    let votes = cluster.votes_cast().iter().map(|tally| tally.vote);
    let later = votes.filter(|other| other.value == vote.value && other.ballot > vote.ballot);
    let again = later
        .map(|vote| vote.ballot)
        .max()
        .map(|ballot| look.names.ballot(ballot));
    html! {
        <p class="chosen">
            <span class="mark" aria-hidden="true">{ "◆" }</span>
            <strong>{ look.phrase(&Phrase(vec![value, " is chosen".into()])) }</strong>
            { ": " }{ look.phrase(&who) }
            { look.phrase(&Phrase(voted(look, vote.ballot))) }
            { again.map(|ballot| look.phrase(&Phrase(vec!["; ".into(), ballot, " carries the same value".into()]))) }
            { ". " }
            // Leave out the learners if a conflict needs the room.
            if !has_conflict { { who_has_learned(cluster, look, vote.value) } }
        </p>
    }
}

/// Draws the banner that lists the broken rules and the safe variants in use, if any.
pub fn changed_rules_banner(page: &Page) -> Html {
    let setup = &page.scenario().setup;
    let list = |class: &'static str, are_variants: bool| {
        let (heading, labels) = changed_rules(setup, are_variants)?;
        Some(html! { <span {class}><b>{ heading }{ ": " }</b>{ labels }{ ". " }</span> })
    };
    html! {
        if !setup.rules().is_empty() {
            <p class="rules-off">{ list("wrong", false) }{ list("fine", true) }</p>
        }
    }
}

/// Draws the status line while the page shows only what one process knows. Unless the protocol has a replicated log,
/// the line says whether that process can tell that a value is chosen.
fn process_view_line(run: &Run, id: ProcessId, dispatch: &Dispatch) -> Html {
    let setup = &run.scenario().setup;
    if setup.protocol.has_log() {
        let says = format!(
            "You see only what {} has done and heard.",
            setup.spec(id).shown()
        );
        let back = button(
            dispatch,
            Action::View(ViewAction::SeeAs(None)),
            None,
            "See everything".into(),
            None,
        );
        return html! { <div class="status" role="status"><p class="open">{ says }</p>{ back }</div> };
    }
    let known = run.known_by(id);
    let look = Look::new(setup, &known);
    let mut says = vec![look.names.process(id)];
    match known.chosen() {
        Some(vote) => says.extend([
            " knows that ".into(),
            look.names.value(vote.value),
            " is chosen.".into(),
        ]),
        None => says.push(" does not know yet whether a value is chosen.".into()),
    }
    html! { <div class="status" role="status"><p class="open">{ look.phrase(&Phrase(says)) }</p></div> }
}

/// Returns the phrase " voted in" with the ballot, or " voted for it" if the protocol has no ballots.
fn voted(look: &Look, ballot: Ballot) -> Vec<Token> {
    match ballot.is_none() {
        true => vec![" voted for it".into()],
        false => vec![" voted in ".into(), look.names.ballot(ballot)],
    }
}

/// Describes each chosen value that conflicts with the first one, with its voters.
fn conflicts(cluster: &Cluster, look: &Look) -> Vec<Html> {
    let first = cluster.chosen().map(|vote| vote.value);
    let quorum = cluster.quorums().votes();
    let tallies = cluster.votes_cast().iter();
    // Skip the first value: choosing it again in a later ballot contradicts nothing.
    let conflicts = tallies
        .filter(|tally| quorum.is_filled_by(&tally.voted_by) && Some(tally.vote.value) != first);
    let says = |tally: &Tally| {
        let mut phrase = vec![look.names.value(tally.vote.value)];
        phrase.push(" is chosen too: ".into());
        phrase.extend(look.names.list(&tally.voted_by).0);
        phrase.extend(voted(look, tally.vote.ballot));
        phrase.push(". ".into());
        look.phrase(&Phrase(phrase))
    };
    conflicts.map(says).collect()
}

/// Says which learners know that this value is chosen.
fn who_has_learned(cluster: &Cluster, look: &Look, value: Value) -> Html {
    let learners = || {
        cluster
            .processes()
            .filter_map(|(id, p)| Some((id, p.node.learner()?)))
    };
    let knowing: Vec<ProcessId> = learners()
        .filter(|(_, learner)| learner.learned().is_some_and(|known| known.value == value))
        .map(|(id, _)| id)
        .collect();
    if learners().next().is_none() {
        return html! { { "This cluster has no learner." } };
    }
    if knowing.is_empty() {
        return html! { { "No learner has heard enough votes." } };
    }
    let verb = if knowing.len() == 1 {
        " has learned it."
    } else {
        " have learned it."
    };
    html! { <>{ look.phrase(&look.names.list(&knowing.into_iter().collect())) }{ verb }</> }
}

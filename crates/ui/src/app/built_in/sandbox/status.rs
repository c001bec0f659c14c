//! The status line: what is chosen and who has learned it, or why nothing can be chosen. In the sandbox, a caption above
//! it explains the latest turning point.

use yew::prelude::*;

use crate::app::rich_text::{th, with_label, with_space};
use crate::base::i18n::{full_stop, sentences};
use crate::base::{Ballot, ProcessId, Value, Vote, t, tp};
use crate::history::Run;
use crate::protocol::{Invariant, Tally};
use crate::simulation::{Cluster, Obstacle, Phrase};
use crate::view::letters::columns;
use crate::view::log_status::{chosen_slots, leadership, minorities, upcoming_change};
use crate::view::title::changed_rules;

use super::conflict::conflict_card;
use crate::app::look::Look;
use crate::app::sandbox::suggestions::{step_line, suggestions};
use crate::app::state::{Action, Advice, Dispatch, Mode, Page, Runs, Screen, Tab, ViewAction};
use crate::app::widgets::buttons::{button, press};

/// The maximum number of characters of a value that the status line shows.
const MAX_VALUE_CHARS: usize = 60;
/// The same for the row below the sandbox's caption, which it shares with a button on a phone.
const MAX_OUTCOME_VALUE_CHARS: usize = 14;
/// The width of the longest caption that fits in two lines on a phone, in Latin letters.
const MAX_LARGE_COLUMNS: usize = 80;

/// Draws the status line.
pub fn status(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    if let Some(id) = page.seen_as(run) {
        return process_view_line(run, id, dispatch);
    }
    if page.explains_play() {
        return sandbox_status(page, run, dispatch);
    }
    let cluster = run.cluster();
    let look = Look::new(&run.scenario().setup, cluster).shortened(MAX_VALUE_CHARS);
    let is_log = run.scenario().setup.protocol.has_log();
    let advice = page.advice();
    let obstacle = advice.obstacle.map(|it| obstacle_line(page, run, it));
    let conflicts = match is_log {
        true => Vec::new(),
        false => conflicts(cluster, &look),
    };
    let step = step_line(page, &look);
    let line = (step.is_none() || page.is_at_rest()).then(|| outcome(page, run, &look, &advice));
    let mut conflicts = conflicts.into_iter().peekable();
    let broken = match conflicts.peek() {
        Some(_) => Some(html! { <p class="obstacle">{ for conflicts }</p> }),
        // Do not show other violations while the user follows a lesson, whose captions explain them.
        None if page.follows_notes() => None,
        None => cluster.invariants().find_map(|(invariant, failure)| {
            let at = failure?.at;
            let says = t!(
                "An invariant was violated at {time}. {violation}",
                time = cluster.moment(at),
                violation = invariant.violation()
            );
            Some(html! { <p class="obstacle">{ says }</p> })
        }),
    };
    // In a lesson this is not a live region, because screen readers announce the lesson's captions instead.
    let role = (page.screen != Screen::Lesson).then_some("status");
    html! { <div class="status" {role}>{ step }{ line }{ for broken }{ for obstacle }{ suggestions(dispatch, advice.moves) }</div> }
}

/// Says what is chosen so far, unless an obstacle says enough.
fn outcome(page: &Page, run: &Run, look: &Look, advice: &Advice) -> Html {
    let (is_blocked, is_log) = (
        advice.obstacle.is_some(),
        run.scenario().setup.protocol.has_log(),
    );
    match run.cluster().chosen() {
        None if advice.why.is_empty() && is_blocked => Html::default(),
        None if !advice.why.is_empty() || !is_log => {
            let why = html! { <span class="detail">{ look.prose(&advice.why) }</span> };
            html! { <p class="open">{ th!("Nothing is chosen yet. {why}") }</p> }
        }
        Some(vote) if !is_log => chosen_line(run.cluster(), look, vote),
        _ => log_progress(page, run, look, is_blocked),
    }
}

/// Draws the sign for the first violated invariant, if there is one.
fn violation_sign(cluster: &Cluster) -> Option<Html> {
    let (invariant, _) = cluster
        .invariants()
        .find(|(_, failure)| failure.is_some())?;
    let says = match invariant {
        Invariant::Agreement => t!("Two values are chosen"),
        _ => t!("No longer safe"),
    };
    Some(html! { <p class="obstacle" title={invariant.violation()}>{ says }</p> })
}

/// Draws the sandbox's caption, and below it one row with the outcome so far and the suggested actions.
fn sandbox_status(page: &Page, run: &Run, dispatch: &Dispatch) -> Html {
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let look = Look::new(setup, cluster).shortened(Page::MAX_CAPTION_VALUE_CHARS);
    if !page.time.mode.is_playing()
        && let Some(card) = conflict_card(page, run, &look, dispatch)
    {
        return html! { <div class="status explains" role="status">{ card }</div> };
    }
    let mut advice = page.advice();
    let mut obstacle = advice.obstacle.map(|it| obstacle_line(page, run, it));
    let caption = match page.caption(run, &look.names) {
        Some(mut caption) => {
            if caption.is_before_note {
                caption.sentence = tp!("Earlier: {event}", event = caption.sentence);
            }
            let is_long = columns(&caption.sentence.to_string()) > MAX_LARGE_COLUMNS;
            let class = classes!(
                is_long.then_some("long"),
                caption.is_violation.then_some("wrong"),
                caption.is_step.then_some("step")
            );
            html! { <p {class} aria-hidden={caption.is_step.then_some("true")}>{ look.phrase(&caption.sentence) }</p> }
        }
        // Before anything has happened, the caption says how to begin.
        None if obstacle.is_some() => obstacle.take().unwrap_or_default(),
        None if advice.why.is_empty() && run.is_fresh() && !page.is_at_rest() => {
            html! { if !page.time.mode.is_playing() { <p>{ t!("Press Play to start the cluster.") }</p> } }
        }
        None => html! { <p>{ look.prose(&std::mem::take(&mut advice.why)) }</p> },
    };
    // The row has room for only one statement.
    let is_replaced =
        Page::has_stopping_violation(run) || obstacle.is_some() && cluster.chosen().is_none();
    let outcome = (!is_replaced).then(|| {
        if let Some(hint) = opening_hint(page, run) {
            return html! { <p class="open">{ hint }</p> };
        }
        let look = Look::new(setup, cluster).shortened(MAX_OUTCOME_VALUE_CHARS);
        html! { <>{ outcome(page, run, &look, &advice) }{ what_can_be(page, run, dispatch) }</> }
    });
    advice.moves.extend(page.next_toward_conflict(run, &advice));
    // The row is aligned to its end, so the first suggestion stands there, and stays put when others come and go.
    advice.moves.reverse();
    // During playback, screen readers get the page's announcements of important events instead.
    let live = if page.time.mode.is_playing() {
        "off"
    } else {
        "polite"
    };
    html! {
        <div class="status explains" role="status" aria-live={live} aria-atomic="false">
            <div class="caption">{ caption }</div>
            <div class="outcome">{ outcome }{ violation_sign(cluster) }{ obstacle }<div class="moves" aria-live="off">{ suggestions(dispatch, advice.moves) }</div></div>
        </div>
    }
}

/// Returns what else the user can do: while the caption asks for the first press of Play, or until the first action in
/// a live cluster.
fn opening_hint(page: &Page, run: &Run) -> Option<&'static str> {
    let is_untouched = || run.commands().next().is_none() && page.experiment_caption().is_none();
    if page.offers_experiments() && is_untouched() {
        return Some(t!("Pick an experiment, or crash a server."));
    }
    if !run.is_fresh() || page.is_manual() {
        return None;
    }
    match page.prepared().len() {
        0 => None,
        1 => Some(t!("Add or drag processes, and break things as it plays.")),
        _ => Some(t!("Or select one proposer, and press Propose.")),
    }
}

/// Draws the button that opens the list of the values that can still be chosen.
fn what_can_be(page: &Page, run: &Run, dispatch: &Dispatch) -> Option<Html> {
    let is_open = run.cluster().chosen().is_none() && !run.is_fresh();
    let has_answer = || {
        let forecast = page.forecast();
        let mut labels = forecast.bands.iter().filter_map(|band| band.label.as_ref());
        labels.any(|label| label.is_known)
    };
    (is_open && page.is_sandbox() && page.tells_possible() && has_answer()).then(|| {
        let onclick = press(dispatch, Action::View(ViewAction::ShowTab(Tab::Events)));
        html! { <button type="button" class="asks" {onclick}>{ t!("Possible values") }</button> }
    })
}

/// Draws the line that says what an obstacle, such as too few acceptors being up, prevents, and why.
fn obstacle_line(page: &Page, run: &Run, obstacle: Obstacle) -> Html {
    let (cluster, is_log) = (run.cluster(), run.scenario().setup.protocol.has_log());
    // A cluster that is still being built has nothing wrong with it.
    if matches!(obstacle, Obstacle::NoAcceptor | Obstacle::NoProposer)
        && run.is_fresh()
        && page.is_sandbox()
    {
        let says = if obstacle == Obstacle::NoAcceptor {
            t!("A cluster needs acceptors, which vote on values. Three can survive a crash.")
        } else {
            t!("A cluster needs a proposer, which suggests a value.")
        };
        return html! { <p class="open" data-obstacle="">{ says }</p> };
    }
    let effect = match (cluster.chosen(), obstacle) {
        (Some(_), _) if is_log => t!("No further slot can be chosen"),
        (Some(_), _) => t!("No ballot can succeed now"),
        (None, Obstacle::SplitVote { .. }) => t!("Nothing can ever be chosen"),
        (None, Obstacle::NoAcceptor | Obstacle::TooFewAcceptors { .. }) => {
            t!("Nothing can be chosen now")
        }
        (None, Obstacle::NoProposer | Obstacle::NoProposerUp) => t!("Nothing can be proposed"),
    };
    // Avoid the word “quorum” for the protocol without ballots, which needs no such term.
    let is_early = !run.scenario().setup.protocol.has_ballots();
    let cause = match obstacle {
        Obstacle::TooFewAcceptors { of: 1, .. } if is_early => {
            t!("the only machine that decides is down").into()
        }
        Obstacle::TooFewAcceptors { up, need, of } if is_early => {
            t!(
                "it takes {need} of {total} acceptors, and {up} can vote",
                total = of
            )
        }
        _ => obstacle.to_string(),
    };
    let says = th!(
        "{label}: {text}.",
        label = html! { <strong>{ effect }</strong> },
        text = Html::from(cause)
    );
    html! { <p class="obstacle" data-obstacle=""><span class="brief">{ says }</span></p> }
}

/// Says who leads a replicated log, or which of its slots are chosen.
fn log_progress(page: &Page, run: &Run, look: &Look, is_blocked: bool) -> Html {
    let cluster = run.cluster();
    // Leave out the progress if a violation is shown, which matters more and needs the room.
    let is_violated = Page::has_stopping_violation(run)
        || !page.follows_notes() && cluster.invariants().any(|(_, failure)| failure.is_some());
    let progress = match run.scenario().setup.workload {
        _ if is_blocked || is_violated => String::new(),
        Some(_) if run.is_fresh() && page.explains_play() => String::new(),
        Some(_) if run.is_fresh() && page.time.mode == Mode::Paused => {
            t!("Press Play to start the cluster.").into()
        }
        Some(_) => sentences([
            leadership(cluster, &look.names),
            minorities(cluster, &look.names),
        ]),
        None => sentences([chosen_slots(cluster), minorities(cluster, &look.names)]),
    };
    let progress = match is_violated {
        true => progress,
        false => sentences([
            upcoming_change(cluster, &look.names).trim_end().into(),
            progress,
        ]),
    };
    html! { if !progress.is_empty() { <p class="open">{ progress }</p> } }
}

/// Says which value is chosen and who voted for it. Unless another value is chosen too, also says who has learned it.
fn chosen_line(cluster: &Cluster, look: &Look, vote: Vote) -> Html {
    let tally = cluster.votes_cast().iter().find(|tally| tally.vote == vote);
    let count = tally.map_or(0, |tally| usize::from(tally.voted_by.len()));
    let who = tally.map_or_else(Phrase::default, |tally| match count {
        // Too many names to read, so count them.
        9.. => tp!("{count} acceptor" | "{count} acceptors"),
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
    let chosen = html! { <strong>{ look.phrase(&tp!("{value} is chosen")) }</strong> };
    let votes = look.phrase(&voted(look, who, count, vote.ballot));
    let text = match again {
        Some(ballot) => th!(
            "{chosen}: {votes}; {ballot} carries the same value.",
            ballot = look.phrase(&Phrase(vec![ballot]))
        ),
        None => th!("{label}: {text}.", label = chosen, text = votes),
    };
    // Leave out the learners if a conflict needs the room.
    let is_safe = cluster.failure(Invariant::Agreement).is_none();
    let next = is_safe.then(|| who_has_learned(cluster, look, vote.value));
    html! {
        <p class="chosen">
            <span class="mark" aria-hidden="true">{ "◆" }</span>
            <span class="brief"><span>{ text }</span>{ with_space("") }<span>{ next }</span></span>
        </p>
    }
}

/// Draws the banner that lists the broken rules and the safe variants in use, if any. The sandbox also warns of
/// unsafe quorums there.
pub fn changed_rules_banner(page: &Page) -> Html {
    let setup = &page.scenario().setup;
    let list = |class: &'static str, are_variants: bool| {
        let (heading, labels) = changed_rules(setup, are_variants)?;
        Some(
            html! { <span {class}><b>{ with_label(&heading, "") }</b>{ with_space(&full_stop(&labels)) }</span> },
        )
    };
    html! {
        if !setup.rules().is_empty() {
            <p class="rules-off">{ list("wrong", false) }{ list("fine", true) }</p>
        } else if page.explains_play() && !page.run().cluster().quorums().intersect() {
            <p class="rules-off"><span class="wrong">{ t!("Two quorums might not overlap.") }</span></p>
        }
    }
}

/// Draws the status line while the page shows only what one process knows. Unless the protocol has a replicated log,
/// the line says whether that process can tell that a value is chosen.
fn process_view_line(run: &Run, id: ProcessId, dispatch: &Dispatch) -> Html {
    let setup = &run.scenario().setup;
    let known = (!setup.protocol.has_log()).then(|| run.known_by(id));
    let look = Look::new(setup, known.as_ref().unwrap_or(run.cluster()));
    let name = look.names.process(id);
    let says = match known.as_ref().map(|known| known.chosen()) {
        None => tp!("You see only what {name} has done and heard."),
        Some(Some(vote)) => tp!(
            "{name} knows that {value} is chosen.",
            value = look.names.value(vote.value)
        ),
        Some(None) => tp!("{name} does not know yet whether a value is chosen."),
    };
    let back = Action::View(ViewAction::SeeAs(None));
    let back = button(dispatch, back, t!("See everything"));
    html! { <div class="status" role="status"><p class="open">{ look.phrase(&says) }</p>{ back }</div> }
}

/// Says that `count` voters voted, and in which ballot if the protocol has ballots.
fn voted(look: &Look, voters: Phrase, count: usize, ballot: Ballot) -> Phrase {
    match ballot.is_none() {
        true => tp!("{voters} voted for it" | "{voters} voted for it"),
        false => tp!(
            "a quorum" @ "{voters} voted in {ballot}" | "{voters} voted in {ballot}",
            ballot = look.names.ballot(ballot)
        ),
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
        let (voters, value) = (&tally.voted_by, look.names.value(tally.vote.value));
        let votes = voted(
            look,
            look.names.list(voters),
            usize::from(voters.len()),
            tally.vote.ballot,
        );
        let text = tp!("{value} is chosen too: {votes}.");
        look.phrase(&tp!("sentences" @ "{text} {next}", next = ""))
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
        return t!("This cluster has no learner.").into();
    }
    if knowing.is_empty() {
        return t!("No learner knows it.").into();
    }
    let count = knowing.len();
    let learners = look.names.list(&knowing.into_iter().collect());
    look.phrase(&tp!(
        "{learners} has learned it." | "{learners} have learned it."
    ))
}

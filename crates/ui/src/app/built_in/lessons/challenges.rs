//! Challenges: the box that shows the active one, the list of all, and the saved record of which are solved.
//!
//! A `Goal` is a challenge, and a `Standing` is the status of an attempt at it. A challenge that is `by_hand` uses
//! manual delivery, in which the user delivers each message.

use yew::prelude::*;

use crate::app::rich_text::th;
use crate::app::widgets::buttons::{button, press};
use crate::base::i18n::translate;
use crate::base::t;
use crate::goals::{Attempt, GOALS, Goal, Standing, StartedGoal};
use crate::history::Run;
use crate::simulation::{Command, Event};

use crate::app::browser::storage::{read, write};
use crate::app::lessons::card::next_lesson;
use crate::app::state::{
    Action, ChallengeAction, CoursePosition, Dialog, Dispatch, Page, ViewAction,
};
use crate::app::widgets::dialog::{hidden_dialog, open};

/// The storage key of the solved challenges.
const STORAGE_KEY: &str = "paxos-goals";

/// Returns the status of the challenge in the shown run.
fn standing(page: &Page, started: &StartedGoal) -> Standing {
    let run = &*page.run();
    let events: Vec<&Event> = run.events().iter().collect();
    let commands = moves(run);
    started.standing(&Attempt {
        setup: &run.scenario().setup,
        cluster: run.cluster(),
        events: &events,
        commands: &commands,
    })
}

/// Returns the user's commands in a run, up to the displayed moment.
fn moves(run: &Run) -> Vec<&Command> {
    let given = run.commands().filter(|(at, _)| *at < run.cursor());
    given.map(|(_, command)| command).collect()
}

/// Returns the saved record of solved challenges, each with its fewest moves (the user's commands), such as `overtake:5
/// unheard:1`. Entries that an earlier release has saved have no number.
fn solved_record() -> String {
    read(STORAGE_KEY).unwrap_or_default()
}

/// Returns the fewest moves with which a challenge was solved: 0 if they were not counted, and `None` if it is
/// unsolved.
fn fewest(record: &str, id: &str) -> Option<usize> {
    let mut entries = record
        .split(' ')
        .map(|entry| entry.split_once(':').unwrap_or((entry, "0")));
    let (_, moves) = entries.find(|&(known, _)| known == id)?;
    Some(moves.parse().unwrap_or_default())
}

#[derive(Properties, PartialEq)]
struct ReachedProps {
    id: &'static str,
    /// The number of moves in the solution.
    moves: usize,
}

/// Saves that a challenge was solved. Draws nothing.
#[component]
fn Reached(props: &ReachedProps) -> Html {
    use_effect_with((props.id, props.moves), |&(id, moves)| {
        let record = solved_record();
        let before = fewest(&record, id);
        // Keep an existing record unless this solution is shorter. A record of 0 was not counted, so any number
        // replaces it.
        if before.is_some_and(|before| before != 0 && before <= moves) {
            return;
        }
        // Keep the entries of all other challenges.
        let mut all = Vec::from_iter(record.split(' ').filter(|it| fewest(it, id).is_none()));
        let own = format!("{id}:{moves}");
        all.push(&own);
        write(STORAGE_KEY, all.join(" ").trim_start());
    });
    Html::default()
}

/// Draws the box that shows the active challenge.
pub fn challenge_card(page: &Page, dispatch: &Dispatch) -> Html {
    let Some(started) = &page.challenge else {
        return Html::default();
    };
    let (challenge, standing) = (started.goal, standing(page, started));
    let (class, text) = match &standing {
        Standing::Reached(how) => ("fine", solved(moves(&page.run()).len(), how)),
        Standing::Open(how) => ("open", how.clone()),
        Standing::Void(why) => ("wrong", translate(why).to_owned()),
    };
    let is_solved = matches!(standing, Standing::Reached(_));
    let again = Action::Challenge(ChallengeAction::Start(Some(challenge)));
    html! {
        <section class="story goal" aria-labelledby="goal-title" data-goal={challenge.id} data-standing={class}>
            <div class="notes">
                <div class="note shown">
                    <h2 id="goal-title">{ t!("Challenge: {title}", title = translate(challenge.title)) }</h2>
                    <p>{ translate(challenge.task) }</p>
                    <p class={classes!("standing", class)} role="status">{ text }</p>
                    if is_solved {
                        <p class="explanation">{ translate(challenge.explanation) }</p>
                    } else {
                        <details><summary>{ t!("Hint") }</summary><p>{ translate(challenge.hint) }</p></details>
                    }
                </div>
            </div>
            <div class="walk">
                { button(dispatch, Action::Challenge(ChallengeAction::Start(None)), t!("Leave the challenge")) }
                if challenge.impossible && !is_solved {
                    { button(dispatch, Action::View(ViewAction::StartCheck), t!("opens English" @ "Ask the model checker")) }
                }
                { button(dispatch, again, t!("Retry")) }
            </div>
            { next_buttons(challenge, is_solved, dispatch) }
            if is_solved {
                <Reached key={challenge.id} id={challenge.id} moves={moves(&page.run()).len()} />
            }
        </section>
    }
}

/// Says that a challenge is solved in `count` moves, and how.
fn solved(count: usize, how: &str) -> String {
    match count {
        0 => t!("✓ Solved: {how}"),
        _ => t!("✓ Solved in {count} move: {how}" | "✓ Solved in {count} moves: {how}"),
    }
}

/// Says whether a challenge has been solved, and in how few moves. Zero means that the number is unknown.
fn best_result(fewest: Option<usize>) -> Html {
    let Some(count) = fewest else {
        return t!("Not solved yet").into();
    };
    let solved = html! { <b>{ t!("✓ Solved") }</b> };
    match count {
        0 => solved,
        _ => th!(
            "{solved} in {moves} move" | "{solved} in {moves} moves",
            moves = Html::from(count)
        ),
    }
}

/// Draws the button for the next lesson and, once the challenge is solved, those for the next challenge and for
/// sharing.
fn next_buttons(challenge: &'static Goal, is_solved: bool, dispatch: &Dispatch) -> Html {
    let share = open(Dialog::Share);
    let following = GOALS.iter().skip_while(|its| *its != challenge).nth(1);
    let (next, label) = match following {
        Some(next) => (
            Action::Challenge(ChallengeAction::Start(Some(next))),
            t!("Next challenge"),
        ),
        None => (open(Dialog::Challenges), t!("All challenges")),
    };
    let lesson = CoursePosition::after_challenge(challenge);
    html! {
        <div class="alternatives">
            if is_solved { { button(dispatch, next, label) } }
            { for lesson.map(|lesson| next_lesson(lesson, dispatch, None)) }
            if is_solved && challenge.by_hand { { button(dispatch, share, t!("Share solution")) } }
        </div>
    }
}

/// Draws the Challenges dialog, which the library opens.
pub fn challenges_dialog(page: &Page, dispatch: &Dispatch) -> Html {
    hidden_dialog(Dialog::Challenges, page, dispatch, || {
        challenge_list(page, dispatch)
    })
}

/// Draws the list of all challenges.
pub fn challenge_list(page: &Page, dispatch: &Dispatch) -> Html {
    let record = solved_record();
    let entry = |challenge: &'static Goal| {
        let start = Action::Challenge(ChallengeAction::Start(Some(challenge)));
        let onclick = press(dispatch, start);
        let fewest = fewest(&record, challenge.id);
        let is_open = page.challenge_id() == challenge.id;
        html! {
            <li key={challenge.id}>
                <button type="button" {onclick} class={classes!(fewest.is_some().then_some("seen"))} aria-current={is_open.then_some("true")}>
                    <strong>{ translate(challenge.title) }</strong>
                    <span>{ translate(challenge.task) }</span>
                    <span class="state">{ best_result(fewest) }</span>
                </button>
            </li>
        }
    };
    html! {
        <>
            <p>{ t!("Solve each challenge in as few moves as you can. A move is anything you do to the cluster.") }</p>
            <div class="shelf">
                <ol>{ for GOALS.iter().filter(|challenge| !challenge.by_hand).map(entry) }</ol>
                <h3>{ t!("Manual delivery: you are the network") }</h3>
                <ol>{ for GOALS.iter().filter(|challenge| challenge.by_hand).map(entry) }</ol>
            </div>
        </>
    }
}

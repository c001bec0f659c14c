//! The goals: puzzles to be solved on the stage, and whether they have been.

use yew::prelude::*;

use crate::goals::{Attempt, GOALS, Goal, Standing, StartedGoal};
use crate::simulation::{Command, Event};

use crate::app::session::storage::{read, write};
use crate::app::shell::buttons::button;
use crate::app::shell::dialog::dialog;
use crate::app::state::{Action, Dialog, DialogAction, Dispatch, GoalAction, Page};

/// Where those that were reached are kept.
const KEPT: &str = "paxos-goals";

/// How the goal stands in the run that is shown.
fn standing(page: &Page, started: &StartedGoal) -> Standing {
    let session = page.session.borrow();
    let run = session.run();
    let events: Vec<&Event> = run.events().iter().collect();
    // What lies ahead of the moment that is shown was not done yet.
    let given = |&(at, _): &(crate::history::Position, &Command)| at < run.cursor();
    let commands: Vec<&Command> = run
        .commands()
        .filter(given)
        .map(|(_, command)| command)
        .collect();
    started.standing(&Attempt {
        setup: &run.scenario().setup,
        cluster: run.cluster(),
        events: &events,
        commands: &commands,
    })
}

/// How many moves the reader has made in the run that is shown.
fn moves(page: &Page) -> usize {
    let session = page.session.borrow();
    let run = session.run();
    run.commands().filter(|(at, _)| *at < run.cursor()).count()
}

/// Which goals were ever reached, each with the fewest moves that it took: `overtake:5 unheard:1`. Those
/// of earlier versions have no number.
fn reached() -> String {
    read(KEPT).unwrap_or_default()
}

/// The fewest moves that it took to reach this goal; 0 if nobody counted.
fn fewest(kept: &str, id: &str) -> Option<usize> {
    let mut entries = kept
        .split(' ')
        .map(|entry| entry.split_once(':').unwrap_or((entry, "0")));
    let (_, moves) = entries.find(|&(known, _)| known == id)?;
    Some(moves.parse().unwrap_or_default())
}

#[derive(Properties, PartialEq)]
struct ReachedProps {
    id: &'static str,
    /// How many moves it took.
    moves: usize,
}

/// Keeps that this goal was reached; nothing is seen of it.
#[component]
fn Reached(props: &ReachedProps) -> Html {
    use_effect_with((props.id, props.moves), |&(id, moves)| {
        let kept = reached();
        let before = fewest(&kept, id);
        // 0 is from a version that did not count, so any number is better.
        if before.is_some_and(|before| before != 0 && before <= moves) {
            return;
        }
        let others = kept.split(' ').filter(|entry| fewest(entry, id).is_none());
        let all: Vec<String> = others
            .map(str::to_owned)
            .chain([format!("{id}:{moves}")])
            .collect();
        write(KEPT, all.join(" ").trim_start());
    });
    Html::default()
}

/// The card of the goal that the reader is after.
pub fn goal_card(page: &Page, dispatch: &Dispatch, oncheck: &Callback<MouseEvent>) -> Html {
    let Some(started) = &page.goal else {
        return Html::default();
    };
    let (goal, standing) = (started.goal, standing(page, started));
    let (class, text) = match &standing {
        Standing::Reached(how) => ("fine", format!("✓ Solved: {how}")),
        Standing::Open(how) => ("open", how.clone()),
        Standing::Void(why) => ("wrong", (*why).to_owned()),
    };
    let again = Action::Goal(GoalAction::Pursue(Some(goal)));
    html! {
        <section class="story goal" aria-labelledby="goal-title" data-goal={goal.id} data-standing={class}>
            <div class="notes">
                <div class="note shown">
                    <h2 id="goal-title">{ format!("Challenge: {}", goal.title) }</h2>
                    <p>{ goal.task }</p>
                    <p class={classes!("standing", class)} role="status">{ text }</p>
                    <details><summary>{ "Hint" }</summary><p>{ goal.hint }</p></details>
                </div>
            </div>
            <div class="walk">
                { button(dispatch, Action::Goal(GoalAction::Pursue(None)), None, "Leave the challenge".into(), None) }
                if goal.impossible {
                    <button type="button" onclick={oncheck.clone()}>{ "Ask the model checker" }</button>
                }
                { button(dispatch, again, None, "Retry".into(), None) }
            </div>
            if goal.by_hand && matches!(standing, Standing::Reached(_)) { { hand_in(goal, dispatch) } }
            if matches!(standing, Standing::Reached(_)) {
                <Reached key={goal.id} id={goal.id} moves={moves(page)} />
            }
        </section>
    }
}

/// What comes after an exercise: handing it in, and the next one.
fn hand_in(goal: &'static Goal, dispatch: &Dispatch) -> Html {
    let share = Action::Dialog(DialogAction::Open(Dialog::Share));
    let mut rest = GOALS.iter().skip_while(|its| *its != goal).skip(1);
    let next = rest.next().map(|next| {
        let pursue = Action::Goal(GoalAction::Pursue(Some(next)));
        button(dispatch, pursue, None, "Next challenge".into(), None)
    });
    html! {
        <div class="hand-in">
            <p class="nothing">{ "Anyone who opens the link sees your run and that it solves the challenge." }</p>
            { button(dispatch, share, None, "Share solution".into(), None) }
            { next }
        </div>
    }
}

/// The button and all goals.
pub fn goals(page: &Page, dispatch: &Dispatch) -> Html {
    dialog(Dialog::Goals, None, page, dispatch, || {
        goal_list(page, dispatch)
    })
}

/// All goals, to be chosen from.
pub fn goal_list(page: &Page, dispatch: &Dispatch) -> Html {
    let kept = reached();
    let entry = |goal: &'static Goal| {
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.dispatch(Action::Goal(GoalAction::Pursue(Some(goal))));
        });
        let fewest = fewest(&kept, goal.id);
        let is_open = page.goal.as_ref().is_some_and(|now| now.goal == goal);
        html! {
            <li key={goal.id}>
                <button type="button" {onclick} class={classes!(fewest.is_some().then_some("seen"))} aria-current={is_open.then_some("true")}>
                    <strong>{ goal.title }</strong>
                    <span>{ goal.task }</span>
                    <span class="state">{ match fewest {
                        None => html! { "Not solved yet" },
                        Some(0) => html! { <b>{ "✓ Solved" }</b> },
                        Some(1) => html! { <><b>{ "✓ Solved" }</b>{ " in 1 move" }</> },
                        Some(moves) => html! { <><b>{ "✓ Solved" }</b>{ format!(" in {moves} moves") }</> },
                    } }</span>
                </button>
            </li>
        }
    };
    html! {
        <>
            <p>{ "Solve each challenge in as few moves as you can. A move is anything you do to the cluster." }</p>
            <div class="shelf">
                <ol>{ for GOALS.iter().filter(|goal| !goal.by_hand).map(entry) }</ol>
                <h3>{ "Manual delivery: you are the network" }</h3>
                <ol>{ for GOALS.iter().filter(|goal| goal.by_hand).map(entry) }</ol>
            </div>
        </>
    }
}

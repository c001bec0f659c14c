//! One question of a test, with its picture, and the run that shows the harm of a wrong answer.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::app::browser::dom::prefers_reduced_motion;
use crate::app::browser::focus::focus;
use crate::app::lessons::card::lesson_card;
use crate::app::lessons::note::note_aloud;
use crate::app::lessons::quiz::{answers, question_caption};
use crate::app::log_table::TablePlace;
use crate::app::log_table::log_stage::stage_of;
use crate::app::look::Look;
use crate::app::playback::clock::use_painter;
use crate::app::state::{Action, Page, TeachAction};
use crate::app::widgets::buttons::{first_click, plain_button, sender, toggle};
use crate::base::t;
use crate::prediction::test_me::{Mistake, Question};

#[derive(Properties, PartialEq)]
pub struct AskingProps {
    pub seed: AttrValue,
    pub index: usize,
    /// Receives whether the answer was right.
    pub onanswer: Callback<bool>,
    pub onnext: Callback<MouseEvent>,
}

/// Focuses an element after the dialog has opened, which moves the focus too.
pub fn focus_after_dialog(selector: &'static str) {
    Timeout::new(0, || _ = focus(selector)).forget();
}

/// Returns a page's picture, and runs its clock.
#[hook]
fn use_picture(page: &UseReducerHandle<Page>) -> Html {
    let (painter, svg, dispatch) = (use_painter(page), use_node_ref(), page.dispatcher());
    stage_of(page, &painter, &dispatch, &svg, TablePlace::SideColumn)
}

#[component]
pub fn Asking(props: &AskingProps) -> Html {
    let question = use_memo((), |()| Question::of(&props.seed, props.index));
    let page = use_reducer_eq(|| Page::asking(&question));
    let (dispatch, picture) = (page.dispatcher(), use_picture(&page));
    let given = page.teaching.asked.as_ref().and_then(|it| it.given_answer);
    let verdict = question.prediction.verdict(given);
    let shows_harm = use_state_eq(|| false);
    let onanswer = props.onanswer.clone();
    use_effect_with(verdict.right, move |&is_right| {
        is_right.map_or((), |it| onanswer.emit(it))
    });
    use_effect_with((given, *shows_harm), |&(given, shows_harm)| {
        if shows_harm {
            focus_after_dialog(".test-me .prompt-text");
        } else if given.is_some() {
            focus_after_dialog(".test-me .next");
        }
    });
    let mistake = given.and_then(|index| question.mistakes[index]);
    if *shows_harm && let Some(mistake) = mistake {
        return html! { <Harm {mistake} onback={toggle(&shows_harm)} /> };
    }
    let count = question.mistakes.len();
    let onkeydown = sender(&dispatch, move |event: KeyboardEvent| {
        let index = event.key().parse::<usize>().ok()?.checked_sub(1)?;
        let is_plain = !event.ctrl_key() && !event.meta_key() && !event.alt_key();
        (is_plain && index < count).then_some(Action::Teach(TeachAction::Answer(Some(index))))
    });
    let run = &*page.run();
    let (look, caption) = (Look::of(run), given.and(question_caption(&page)));
    html! {
        <div class={classes!("asked", given.is_none().then_some("unanswered"))} {onkeydown}>
            <div class="pictured">{ picture }</div>
            <div class="words-beside">
                <p class="prompt-text" tabindex="-1">{ look.prose(&question.prediction.asks) }</p>
                { answers(&page, &dispatch) }
                <div role="status" class={if verdict.right == Some(true) { "fine" } else { "wrong" }}>
                    if let Some((title, why)) = caption { <h3>{ look.prose(&title) }</h3><p>{ look.prose(&why) }</p> }
                </div>
                if given.is_some() {
                    <div class="walk">
                        if mistake.is_some() { { plain_button(t!("Show me").into(), toggle(&shows_harm)) } }
                        <button type="button" class="next" onclick={first_click(props.onnext.clone())}>{ t!("Next") }</button>
                    </div>
                }
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct HarmProps {
    mistake: Mistake,
    onback: Callback<MouseEvent>,
}

/// Plays the run in which a mistake violates safety.
#[component]
fn Harm(props: &HarmProps) -> Html {
    let page = use_reducer_eq(|| Page::showing(props.mistake, prefers_reduced_motion));
    let (dispatch, picture) = (page.dispatcher(), use_picture(&page));
    html! {
        <div class="asked">
            <div class="pictured" inert=true>{ picture }</div>
            <div class="words-beside">
                <div class="harm">
                    <p class="prompt-text" tabindex="-1">{ t!("In this other run, that mistake breaks Paxos.") }</p>
                    { plain_button(t!("Back to the test").into(), props.onback.clone()) }
                </div>
                { note_aloud(&page) }
                { lesson_card(&page, &dispatch) }
            </div>
        </div>
    }
}

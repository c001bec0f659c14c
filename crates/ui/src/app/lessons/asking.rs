//! What the reader is asked before it happens: the question stands where notes do, and its answers where the
//! row of beats is, whose titles would say too much.

use yew::prelude::*;

use crate::simulation::visible;

use crate::app::browser::dom::root;
use crate::app::state::{Action, Asked, Dispatch, Page, Progress, StoryAction, TeachAction};
use crate::app::widgets::buttons::press;

/// What stands in the place of a note: a title and a text.
pub fn asked_note(page: &Page) -> Option<(String, String)> {
    let Asked {
        question,
        progress,
        said,
        ..
    } = page.teaching.asked.as_ref()?;
    if *progress != Progress::Decided {
        return Some(("Your guess".into(), visible(&question.asks)));
    }
    let verdict = question.verdict(*said);
    let title = match verdict.right {
        Some(true) => "Correct".into(),
        Some(false) => format!("Not quite. The answer: {}", verdict.answer),
        None => format!("The answer: {}", verdict.answer),
    };
    Some((visible(&title), visible(&verdict.why)))
}

/// The answers, each with its key; once it is decided, with what was right.
pub fn answers(page: &Page, dispatch: &Dispatch) -> Option<Html> {
    let asked = page.teaching.asked.as_ref()?;
    let decided = asked.progress == Progress::Decided;
    let off = match asked.progress {
        Progress::Open => None,
        Progress::Awaited => Some("the run is playing up to the answer"),
        Progress::Decided => Some("the answer is already shown"),
    };
    let answer = |(index, answer): (usize, &crate::prediction::Answer)| {
        let said = asked.said == Some(index);
        let right = decided && answer.right;
        let class = classes!(said.then_some("said"), right.then_some("right"));
        let action = Action::Teach(TeachAction::Answer(Some(index)));
        html! {
            <button type="button" key={index} {class} aria-pressed={said.to_string()}
                aria-disabled={off.is_some().to_string()} onclick={press(dispatch, action, off)}>
                <kbd>{ index + 1 }</kbd>
                <span>{ visible(&answer.text) }</span>
                if right { <b role="img" aria-label="right">{ "✓" }</b> }
            </button>
        }
    };
    let answers = asked.question.answers.iter().enumerate().map(answer);
    Some(html! { <div class="answers" role="group" aria-label="Answers">{ for answers }</div> })
}

/// The answers for those who listen, after the question.
pub fn spoken_answers(page: &Page) -> Option<Html> {
    let asked = page.teaching.asked.as_ref();
    let open = asked.filter(|asked| asked.progress == Progress::Open)?;
    let answers = open.question.answers.iter().enumerate();
    let answers = answers.map(|(index, answer)| format!("{}: {}. ", index + 1, answer.text));
    Some(html! { <p>{ visible(&answers.collect::<String>()) }</p> })
}

/// The way on while something is asked.
pub fn onward(page: &Page, dispatch: &Dispatch) -> Option<Html> {
    let asked = page.teaching.asked.as_ref()?;
    let (word, title) = match asked.progress {
        Progress::Open => ("Show me", "Skip the question and see what happens (N)"),
        _ => ("Next", "Continue (N)"),
    };
    let onclick = press(dispatch, Action::Story(StoryAction::Next), None);
    Some(html! { <button type="button" class="next" {title} {onclick}>{ word }</button> })
}

/// The switch for quiz mode.
pub fn ask_first(page: &Page, dispatch: &Dispatch) -> Html {
    let asks = page.teaching.asks();
    let onclick = press(dispatch, Action::Teach(TeachAction::AskFirst(!asks)), None);
    html! {
        <button type="button" aria-pressed={asks.to_string()}
            title="Pause before each key event and ask me to predict it" {onclick}>{ "Quiz me" }</button>
    }
}

/// The root of the document says whether the future is hidden, and whether the page is shown to a hall: what
/// gives it away is not drawn then.
#[hook]
pub fn use_teaching_attributes(page: &Page) {
    let all = [
        ("data-asks", page.teaching.hides_future()),
        (
            "data-presents",
            page.teaching.presents && page.embed.is_none(),
        ),
    ];
    use_effect_with(all, |all| {
        let Some(root) = root() else { return };
        for (name, is) in all {
            let _ = match is {
                true => root.set_attribute(name, "true"),
                false => root.remove_attribute(name),
            };
        }
    });
}

//! The library dialog: the built-in scenarios, new clusters, the user's other runs and files, and an editor for the
//! scenario's JSON.

use icondata_lu as lu;
use yew::prelude::*;

use crate::app::browser::dom::store_typed;
use crate::app::browser::focus::focus;
use crate::app::rich_text::th;
use crate::app::widgets::buttons::{edit_notes, plain_button, press, sender, toggle};
use crate::base::t;
use crate::history::Run;
use crate::scenario::text::example;
use crate::scenario::{COURSE, IDS, built_in};

use super::scenario_list::scenario_list;
use crate::app::browser::storage::{self, LAST_PROGRAM, tab_storage};
use crate::app::built_in::session::storage::recovered_sessions;
use crate::app::built_in::sharing::{file_of_run, parse_authored};
use crate::app::import::file_picker::file_button;
use crate::app::session::file::save;
use crate::app::state::{
    Action, CoursePosition, Dialog, Dispatch, HistoryAction, NoticeAction, OpenAction, Page,
    PageProps, Runs,
};
use crate::app::widgets::dialog::{self, dialog};
use crate::app::widgets::icon::{Icon, icon};
use crate::app::widgets::search::search_field;
use crate::protocol::ProtocolName;
use crate::simulation::shorten;
use crate::view::title::of_scenario as title;

/// Draws the library and its button, which shows the title of the open scenario.
pub fn library(page: &Page, dispatch: &Dispatch) -> Html {
    button(page, dispatch, shown_title(page, &page.run()).into())
}

/// Returns the title to show for a run. In quiz mode it is the lesson's question, because the title may give away the
/// answer.
pub fn shown_title(page: &Page, run: &Run) -> String {
    let scenario = run.scenario();
    if run.narration().is_some() && !run.title().is_empty() {
        return run.shown_title();
    }
    let is_shown = run.id() == page.run().id();
    let mut lessons = COURSE.iter();
    let lesson = lessons.find(|lesson| page.is_quiz_on() && lesson.id == scenario.id);
    match lesson {
        Some(lesson) => lesson.shown_question().into(),
        None if is_shown && page.teaching.hides_future() => t!("Your guess").into(),
        None => title(scenario),
    }
}

/// Draws the library with a button labeled “Lessons”, for a lesson's header.
pub fn lessons_button(page: &Page, dispatch: &Dispatch) -> Html {
    button(page, dispatch, t!("Lessons").into())
}

fn button(page: &Page, dispatch: &Dispatch, label: AttrValue) -> Html {
    dialog(Dialog::Scenarios, Some(label), page, dispatch, || {
        html! { <Library page={page.clone()} dispatch={dispatch.clone()} /> }
    })
}

/// The content of the library dialog.
#[component]
pub fn Library(props: &PageProps) -> Html {
    let PageProps { page, dispatch } = props;
    let all = use_memo((), |()| {
        Vec::from_iter(IDS.iter().filter_map(|id| built_in(id)))
    });
    let (own, exercises) = other_runs(page, dispatch);
    let (above, below) = if page.is_sandbox() {
        (own, Html::default())
    } else {
        (Html::default(), own)
    };
    html! {
        <>
            { search_field("", dispatch) }
            { above }
            <div class={classes!("catalog", (!page.is_sandbox()).then_some("lessons-first"))}>
                { starting_points(dispatch) }
                <div>
                    { scenario_list(&all, page, dispatch) }
                    <p class="nothing">{ th!("Each lesson builds on the previous one. Prefer to read? {article} and {sequel}", article = paxos_article(), sequel = log_article()) }</p>
                </div>
            </div>
            { below }{ exercises }
            <FilesSection page={page.clone()} dispatch={dispatch.clone()} />
        </>
    }
}

/// Returns the details that distinguish a run from others with the same title.
fn run_details(run: &Run) -> String {
    let setup = &run.scenario().setup;
    let acceptors = setup.processes.iter().filter(|spec| spec.roles.acceptor);
    let has_log = setup.protocol.has_log();
    let count = acceptors.count();
    let mut details = vec![match has_log {
        true => t!("{count} server" | "{count} servers"),
        false => t!("{count} acceptor" | "{count} acceptors"),
    }];
    // In a replicated log's run, the first value is the built-in no-op, so skip it.
    let values = run.values().iter().skip(has_log.into()).take(3);
    details.extend(values.map(|value| format!("“{}”", shorten(value, 16))));
    details.extend(setup.rules().iter().map(|rule| rule.label().to_string()));
    details.extend(run.has_notes().then(|| t!("with notes").into()));
    details.join(" · ")
}

/// Draws buttons for the user's other runs, newest first. A run with notes opens in the note editor. Runs that only
/// change a lesson, as its exercise asks, are returned second, folded away.
fn other_runs(page: &Page, dispatch: &Dispatch) -> (Html, Html) {
    let session = page.session.borrow();
    let others = session.runs().iter().enumerate().rev();
    let others = others.filter(|(_, run)| run.id() != session.run().id() && Page::is_own_run(run));
    let (exercises, own): (Vec<_>, Vec<_>) = others
        .partition(|(_, run)| CoursePosition::is_in_course(&run.scenario().id) && !run.has_notes());
    let entry = |&(index, run): &(usize, &Run)| {
        let show = Action::History(HistoryAction::ShowRun(run.id()));
        let onclick = match run.has_notes() {
            true => edit_notes(dispatch, run.id()),
            false => press(dispatch, show),
        };
        let title = t!(
            "Run {number}: {title}",
            number = index + 1,
            title = shorten(&shown_title(page, run), 60)
        ) + " ";
        html! { <button type="button" class="row" {onclick}><span>{ title }<small>{ run_details(run) }</small></span></button> }
    };
    let own = html! {
        if !own.is_empty() {
            <section class="own" aria-label={t!("Your other runs")}>
                <h3>{ t!("Your other runs") }</h3>
                <div class="other-runs">{ for own.iter().map(entry) }</div>
            </section>
        }
    };
    let exercises = html! {
        if !exercises.is_empty() {
            <details class="fold">
                <summary><h3>{ t!("Lessons that you changed") }</h3><small>{ exercises.len() }</small></summary>
                <div class="other-runs">{ for exercises.iter().map(entry) }</div>
            </details>
        }
    };
    (own, exercises)
}

/// The library's section for opening, saving and editing files.
#[component]
fn FilesSection(props: &PageProps) -> Html {
    let PageProps { page, dispatch } = props;
    let editing = use_state_eq(|| false);
    let shown = page.clone();
    let onsave = sender(dispatch, move |_| {
        Some(Action::Notice(save_scenario(&shown)))
    });
    html! {
        <section class="own" aria-label={t!("Your files")}>
            <h3>{ t!("Your files") }</h3>
            <div class="actions">
                { file_button(t!("Open a file"), dispatch) }
                { plain_button(t!("Save scenario").into(), onsave) }
                <button type="button" aria-expanded={editing.to_string()} onclick={toggle(&editing)}>{ t!("Edit scenario") }</button>
            </div>
            if *editing {
                <Editor page={page.clone()} dispatch={dispatch.clone()} />
            } else {
                <p>{ t!("A scenario is a JSON file with the processes, a script and notes. You can also drop or paste scenarios, saved sessions and traces of your implementation anywhere on the page.") }</p>
            }
            <RecoveredSessions />
        </section>
    }
}

/// Saves the shown run as a file, and returns the notice that says whether that worked.
fn save_scenario(page: &Page) -> NoticeAction {
    let scenario = page.as_scenario();
    let name = match scenario.id.as_str() {
        "" => "scenario".to_owned(),
        id => id.to_owned(),
    };
    let (file, text) = file_of_run(&name, Some(scenario), page.run().clone());
    if !save(&file, "application/json", &text) {
        return NoticeAction::Warn(t!("This browser could not save {file}."));
    }
    NoticeAction::Announce(t!("Saved {file}."))
}

/// A text editor for the JSON of the scenario that was shown when it opened.
#[component]
fn Editor(props: &PageProps) -> Html {
    let PageProps { page, dispatch } = props;
    let text = use_state_eq(|| page.run().authoring().to_json(&page.as_scenario()));
    let wrong = use_state_eq(String::new);
    let apply = {
        let (text, wrong) = (text.clone(), wrong.setter());
        sender(dispatch, move |_: MouseEvent| match parse_authored(&text) {
            Ok((scenario, authoring)) => Some(Action::Open(OpenAction::Own(scenario, authoring))),
            Err(why) => {
                wrong.set(why);
                focus(".own textarea");
                None
            }
        })
    };
    html! {
        <>
            <textarea aria-label={t!("Scenario as JSON")} aria-invalid={(!wrong.is_empty()).to_string()} aria-describedby="scenario-wrong"
                rows="14" spellcheck="false" autocomplete="off" value={(*text).clone()} oninput={store_typed(&text)} />
            <p id="scenario-wrong" class="wrong" role="alert">{ &*wrong }</p>
            <div class="actions"><button type="button" class="primary" onclick={apply}>{ t!("Apply changes") }</button></div>
        </>
    }
}

/// The list of recovered sessions in this browser, each of which can be saved as a file or deleted. These are sessions
/// that the page could not read, or that another tab replaced.
#[component]
fn RecoveredSessions() -> Html {
    let names = use_state(recovered_sessions);
    let entry = |name: &String| {
        let (saved, gone, names) = (name.clone(), name.clone(), names.setter());
        let onsave = Callback::from(move |_: MouseEvent| {
            if let Some(text) = storage::read(&saved) {
                save(&format!("{saved}.json"), "application/json", &text);
            }
        });
        let ondelete = Callback::from(move |_: MouseEvent| {
            storage::delete(&gone);
            names.set(recovered_sessions());
            // The clicked button disappears, so move the focus.
            focus(".own button");
        });
        html! {
            <div key={name.clone()} class="actions">
                { plain_button(t!("Save {name}").into(), onsave) }
                { plain_button(t!("Delete {name}").into(), ondelete) }
            </div>
        }
    };
    if names.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h3>{ t!("Recovered sessions") }</h3>
            <p>{ t!("This page could not read these sessions, or another tab replaced them. You can save each one as a file. The runs of another tab also join this session when the page next loads, if they fit.") }</p>
            { for names.iter().map(entry) }
        </>
    }
}

/// Draws the ways to start a new cluster, and the tools that are not about one lesson.
fn starting_points(dispatch: &Dispatch) -> Html {
    let entry = |symbol: Icon, label: &'static str, action: Action| {
        html! { <button type="button" onclick={press(dispatch, action)}>{ icon(symbol) }{ label }</button> }
    };
    let start = |symbol, label, action| entry(symbol, label, Action::Open(action));
    let last = tab_storage().and_then(|storage| storage.get_item(LAST_PROGRAM).ok()?);
    let href = format!("./?code={}", last.as_deref().unwrap_or("paxos"));
    html! {
        <div class="entries">
            <div role="group" aria-labelledby="new-cluster">
                <h3 id="new-cluster">{ t!("New cluster") }</h3>
                { start(lu::LuCircleDot, "Paxos", OpenAction::Starter(ProtocolName::Paxos)) }
                { start(lu::LuRows3, "Multi-Paxos", OpenAction::Starter(ProtocolName::MultiPaxos)) }
                { start(lu::LuServer, t!("Five servers"), OpenAction::Servers) }
                { start(lu::LuSquareDashed, t!("Blank canvas"), OpenAction::Blank) }
                { start(lu::LuType, t!("From text"), OpenAction::Script(example())) }
                <a {href}>{ icon(lu::LuCode) }{ t!("opens English" @ "Your code") }</a>
            </div>
            <div role="group" aria-labelledby="go-further">
                <h3 id="go-further">{ t!("Go further") }</h3>
                <a href="./questions/">{ icon(lu::LuCircleHelp) }{ t!("Questions") }</a>
                { entry(lu::LuTrophy, t!("Challenges"), dialog::open(Dialog::Challenges)) }
                { entry(lu::LuFileCheck, t!("opens English" @ "Check your implementation"), dialog::open(Dialog::Trace)) }
            </div>
        </div>
    }
}

/// Links to the article about single-decree Paxos.
pub fn paxos_article() -> Html {
    html! { <a href="./paxos-explained.html">{ t!("opens English" @ "Paxos, explained by breaking it") }</a> }
}

/// Links to the article about Multi-Paxos.
pub fn log_article() -> Html {
    html! { <a href="./paxos-log.html">{ t!("opens English" @ "From one value to a log") }</a> }
}

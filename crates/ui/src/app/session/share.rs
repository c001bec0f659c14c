//! The Share dialog: a link to the shown run, or a file if the link would be too long, and one page each for posts,
//! pictures and data. `www/export.js` is loaded on demand, and fills those pages.

use std::rc::Rc;

use icondata_lu as lu;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlInputElement, Url};
use yew::prelude::*;

use crate::app::browser::dom::get;
use crate::app::browser::focus::focus;
use crate::app::rich_text::th;
use crate::app::widgets::buttons::{manual_link, press};
use crate::app::widgets::icon::{Icon, icon};
use crate::base::i18n::translate;
use crate::base::t;
use crate::simulation::Millis;

use super::file::object_url;
use crate::app::parts::PARTS;
use crate::app::state::{Build, Dialog, Dispatch, Page, PageProps};
use crate::app::widgets::dialog::{dialog, loading_placeholder, open};

/// The length of a link, in characters, above which some email and chat apps cut it off.
const COMFORTABLE: usize = 2_000;

/// Draws the dialog and its button.
pub fn share(page: &Page, dispatch: &Dispatch) -> Html {
    dialog(Dialog::Share, None, page, dispatch, || {
        let key = format!("{:?}", page.run().id());
        html! { <>{ (PARTS.sharing.sharing_hint)(page, dispatch) }<Share {key} page={page.clone()} dispatch={dispatch.clone()} /></> }
    })
}

/// The form in which a run is shared.
enum Shared {
    /// A URL.
    Link(String),
    /// A file, with the reason that a link is not possible.
    File {
        why: String,
        name: String,
        url: Option<String>,
    },
}

impl Shared {
    /// Shares the shown run at the displayed moment.
    fn of(page: &Page) -> Self {
        let mut run = page.run().clone();
        let instant = Millis(page.time.instant.get() as u64);
        page.without_waiting(|| {
            // The displayed time may be ahead of the run's last event, so advance the copy to it.
            if run.next_due().is_some_and(|due| due > instant) {
                run.run_until(instant);
            }
            // A link cannot hold the contents of text fields, so include values that are typed but not yet proposed as
            // proposals.
            for command in page.prepared().into_iter().flat_map(|id| page.proposal(id)) {
                run.apply(command);
            }
        });
        match (PARTS.sharing.share_link)(page, run) {
            Ok(link) => Self::Link(here() + &link),
            Err((why, name, text)) => Self::File {
                why,
                name,
                url: object_url("application/json", &text),
            },
        }
    }
}

/// Returns this page's URL without its query and fragment.
pub fn here() -> String {
    let href = web_sys::window().and_then(|window| window.location().href().ok());
    let href = href.unwrap_or_default();
    String::from(href.split(['?', '#']).next().unwrap_or_default())
}

/// Copies a text to the clipboard, and tells `then` whether that worked. It fails if there is no clipboard, as in a
/// frame or without HTTPS.
pub fn copy(text: &str, then: Callback<bool>) {
    let navigator = web_sys::window().map(|window| window.navigator());
    let Some(navigator) = navigator.filter(|it| get(it, "clipboard").is_object()) else {
        return then.emit(false);
    };
    let clipboard = navigator.clipboard();
    let refused = then.clone();
    let done = Closure::once(move |_: JsValue| then.emit(true));
    let refused = Closure::once(move |_: JsValue| refused.emit(false));
    let _ = clipboard.write_text(text).then2(&done, &refused);
    done.forget();
    refused.forget();
}

/// The content of the dialog: the link or file, and the other formats in which the run can be exported.
#[component]
pub fn Share(props: &PageProps) -> Html {
    // Capture the moment at which the dialog opened.
    let shared = use_memo((), |()| Shared::of(&props.page));
    let copied = use_state_eq(|| None);
    // An author who is writing notes has asked for the figure's preview.
    let topic = use_state_eq(|| props.page.notes.is_editing.then_some(Topic::Post));
    use_focus_on_turn(*topic);
    let field = use_node_ref();
    let again = {
        let (shared, copied, field) = (shared.clone(), copied.setter(), field.clone());
        let report = Callback::from(move |is_copied| copied.set(Some(is_copied)));
        Callback::from(move |()| {
            if let Shared::Link(link) = &*shared {
                if let Some(field) = field.cast::<HtmlInputElement>() {
                    field.select();
                }
                copy(link, report.clone());
            }
        })
    };
    {
        let (shared, again) = (shared.clone(), again.clone());
        // Do not copy the link automatically if the user has written captions for the run. Such a user probably wants
        // to export the run as a figure, and may have that HTML on the clipboard.
        let wants_link = !props.page.is_narrated();
        use_effect_with((), move |()| {
            // Copy at once, because browsers allow that only just after a click.
            if wants_link {
                again.emit(());
            }
            move || revoke(&shared)
        });
    }
    let compares = props.page.side_by_side().is_some() && PARTS.sharing.links_comparisons;
    let moment = match &*shared {
        Shared::Link(link) => link_section(link, compares, *copied, field, &again),
        Shared::File { why, name, url } => html! {
            <>
                <p role="status">{ t!("This run does not fit in a link: {why}.") }</p>
                <p><a href={url.clone()} download={name.clone()}>{ t!("Save {name}") }</a></p>
            </>
        },
    };
    html! {
        <>
            if topic.is_none() { { moment } }
            // A comparison of two runs cannot be exported, because the formats hold only one run.
            if !compares {
                { topics(&topic, &props.dispatch) }
                <script type="module" src="./export.js"></script>
            }
        </>
    }
}

/// A page of the dialog.
#[derive(Clone, Copy, PartialEq)]
enum Topic {
    Post,
    Picture,
    Data,
}

impl Topic {
    /// Returns its class, icon, title and explanation.
    fn parts(self) -> (&'static str, Icon, &'static str, &'static str) {
        match self {
            Self::Post => (
                "post",
                lu::LuNewspaper,
                t!("Put it in a post"),
                t!("A figure that plays, or the live cluster"),
            ),
            Self::Picture => (
                "pictures",
                lu::LuImage,
                t!("Save a picture"),
                t!("Diagram, GIF or video"),
            ),
            Self::Data => (
                "data",
                lu::LuFileJson,
                t!("Export data"),
                t!("Scenario, Mermaid and more"),
            ),
        }
    }
}

/// Moves the focus to the way back when a page opens, and to that page's row when it closes.
#[hook]
fn use_focus_on_turn(topic: Option<Topic>) {
    let previous = use_mut_ref(|| topic);
    use_effect_with(topic, move |&topic| {
        let selector = match (previous.replace(topic), topic) {
            (None, Some(_)) => ".share .back".to_owned(),
            (Some(left), None) => format!("[data-topic={}]", left.parts().0),
            _ => return,
        };
        focus(&selector);
    });
}

/// Draws a row that leads to another page. The style sheet stretches its button over the whole row.
fn row(
    (id, symbol, title, explanation): (&'static str, Icon, &'static str, &'static str),
    onclick: Callback<MouseEvent>,
) -> Html {
    let about = format!("about-{id}");
    html! {
        <div class="row">
            { icon(symbol) }
            <span>
                <button type="button" data-topic={id} aria-describedby={about.clone()} {onclick}>{ title }</button>
                <small id={about}>{ explanation }</small>
            </span>
            { icon(lu::LuChevronRight) }
        </div>
    }
}

/// Draws the rows that open the pages, or the open page with the way back.
fn topics(shown: &UseStateHandle<Option<Topic>>, dispatch: &Dispatch) -> Html {
    let go = |topic: Option<Topic>| {
        let shown = shown.setter();
        Callback::from(move |_: MouseEvent| shown.set(topic))
    };
    let Some(topic) = **shown else {
        let entry = |topic: Topic| row(topic.parts(), go(Some(topic)));
        return html! { <div class="topics">{ for [Topic::Post, Topic::Picture, Topic::Data].map(entry) }</div> };
    };
    let (id, _, title, _) = topic.parts();
    let content = match topic {
        Topic::Post => {
            let live = (
                "live",
                lu::LuCode,
                t!("Embed in your page"),
                t!("The live cluster lets readers change the run, and needs a hosted playground."),
            );
            html! {
                <>
                    <@{"paxos-destinations"} kind="post">{ loading_placeholder() }</@>
                    <div class="live-element">{ row(live, press(dispatch, open(Dialog::Embed))) }<p class="nothing">{ manual_links() }</p></div>
                </>
            }
        }
        Topic::Picture => {
            html! { <@{"paxos-destinations"} kind="picture">{ loading_placeholder() }</@> }
        }
        Topic::Data => html! { <@{"paxos-export"}>{ loading_placeholder() }</@> },
    };
    html! {
        <section class="destinations" data-page={id} aria-labelledby="share-topic">
            <div class="topic">
                <button type="button" class="icon back" aria-label={t!("Back")} onclick={go(None)}>{ icon(lu::LuArrowLeft) }</button>
                <h3 id="share-topic">{ title }</h3>
            </div>
            { content }
        </section>
    }
}

/// Draws the link with its Copy button. `copied` is the result of the last attempt to copy it.
fn link_section(
    link: &str,
    compares: bool,
    copied: Option<bool>,
    field: NodeRef,
    again: &Callback<()>,
) -> Html {
    let length = link.len();
    let copy_status = match copied {
        None => "",
        Some(true) => t!("Link copied."),
        Some(false) => {
            t!("The browser blocked copying. The link is selected, so you can copy it yourself.")
        }
    };
    html! {
        <>
            <p class="address">
                <input ref={field} type="text" readonly=true aria-label={t!("URL" @ "Link")} value={link.to_owned()} />
                <button type="button" class="primary" onclick={again.reform(|_: MouseEvent| ())}>
                    if copied == Some(true) { { icon(lu::LuCheck) }{ t!("Copied") } } else { { icon(lu::LuCopy) }{ t!("Copy") } }
                </button>
            </p>
            <p class="nothing">{ if compares { t!("Anyone who opens this link sees these two runs side by side.") } else { translate(PARTS.sharing.link_contents) } }</p>
            <p role="status" class={classes!((copied != Some(false)).then_some("unseen"))}>{ copy_status }</p>
            if length > COMFORTABLE {
                <p>{ t!("The link has {length} characters. Some email and chat apps cut off links longer than {limit}, so check that it arrives intact.", limit = COMFORTABLE) }</p>
            }
        </>
    }
}

fn revoke(shared: &Rc<Shared>) {
    if let Shared::File { url: Some(url), .. } = &**shared {
        let _ = Url::revoke_object_url(url);
    }
}

/// Links to the pages of the manual about posts.
fn manual_links() -> Html {
    let figures = manual_link("figures.html", t!("opens English" @ "figures"));
    let embedding = manual_link("embedding.html", t!("opens English" @ "embedding"));
    let scripts = manual_link("posts.html", t!("opens English" @ "scripts in Markdown"));
    th!("The manual explains {figures}, {embedding} and {scripts}.")
}

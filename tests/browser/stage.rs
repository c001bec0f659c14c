//! Tests, in a browser, that a protocol written against the public API plays on the page's stage, the area in which the
//! processes and their messages are drawn.

use gloo_timers::future::TimeoutFuture;
use paxos_playground::app::play;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Document, Element, Event, EventInit};

#[allow(dead_code, unreachable_pub)]
#[path = "../../examples/two_phase_commit.rs"]
mod example;

fn document() -> Document {
    web_sys::window().unwrap().document().unwrap()
}

fn all(selector: &str) -> Vec<Element> {
    let nodes = document().query_selector_all(selector).unwrap();
    let nodes = (0..nodes.length()).filter_map(|index| nodes.get(index));
    nodes.map(JsCast::unchecked_into).collect()
}

/// Counts the elements that match the selector and contain the text.
fn count(selector: &str, text: &str) -> usize {
    let texts = all(selector).into_iter().filter_map(|it| it.text_content());
    texts.filter(|it| it.contains(text)).count()
}

/// Waits up to 15 seconds for `holds`, and otherwise panics with the description `what`.
async fn until(what: &str, holds: impl Fn() -> bool) {
    for _ in 0..300 {
        if holds() {
            return;
        }
        TimeoutFuture::new(50).await;
    }
    panic!("{what}: {:?}", all(".player")[0].text_content());
}

fn click(element: &Element) {
    let options = EventInit::new();
    options.set_bubbles(true);
    let event = Event::new_with_event_init_dict("click", &options).unwrap();
    element.dispatch_event(&event).unwrap();
}

/// Waits for the player's button with this label, and clicks it.
async fn press(label: &str) {
    let has_label = |it: &Element| it.text_content().unwrap() == label;
    let find = || all(".player button").into_iter().find(has_label);
    until(label, || find().is_some()).await;
    click(&find().unwrap());
}

#[wasm_bindgen_test]
async fn an_actor_protocol_plays_takes_faults_and_rewinds() {
    let style = document().create_element("style").unwrap();
    style.set_text_content(Some(concat!(
        include_str!("../../www/styles/tokens.css"),
        include_str!("../../www/styles/base.css"),
        include_str!("../../www/styles/widgets.css"),
        include_str!("../../www/styles/stage.css"),
        include_str!("../../www/styles/embed.css"),
    )));
    all("head")[0].append_child(&style).unwrap();
    play(example::begin().unwrap());
    until("four cards", || {
        count(".stage .detailed", "outcome") > 0 && all("[data-process]").len() == 4
    })
    .await;

    press("Step").await;
    until("three Prepares", || {
        count(".stage [data-flight]", "Prepare order") == 3
    })
    .await;
    click(&all("[data-process=T]")[0]);
    press("Crash T").await;
    until("T is down", || all("[data-process=T].down").len() == 1).await;
    press("Play").await;
    until("the votes are lost", || {
        all(".ghost-of").len() == 3 && count("button", "Play") == 1
    })
    .await;
    until("all are ready", || count(".processes .says", "order") == 3).await;

    press("Restart T").await;
    press("Play").await;
    until("all abort", || {
        count(".processes .says", "abort") == 4 && count("button", "Play") == 1
    })
    .await;
    press("Step back").await;
    until("one has not aborted", || {
        count(".processes .says", "abort") == 3
    })
    .await;
    until("its Abort is in flight", || {
        count(".stage [data-flight]", "Abort") == 1
    })
    .await;
    press("Reset").await;
    until("the start", || {
        count(".player > p", "Two-phase commit") == 1 && all("[data-flight]").is_empty()
    })
    .await;
}

//! Tests the self-contained HTML figure export, and how it shows a scenario file's narration: the title and notes that
//! a user attached to a run, and the events at which it starts and ends.

use std::collections::BTreeSet;

use paxos_playground::export::{Assets, Figure, Format, figure};
use paxos_playground::history::Run;
use paxos_playground::scenario::{Narration, Played, Scenario};
use serde_json::Value;

use super::{export_text, play, sampled_runs};

const AWKWARD: &str = "</script><b>{{ x }} {% y %} & {P} 👩\u{200d}🚀 שלום";

/// Returns a short run with one crash. `narration` is the JSON of the scenario file's field of that name.
fn narrated(narration: &str) -> Played {
    let file = format!(
        r#"{{"version": 1, "title": "Mine", "narration": {narration},
        "processes": [{{"id": "P", "roles": ["proposer"]}}, {{"id": "A", "roles": ["acceptor"]}},
            {{"id": "B", "roles": ["acceptor"]}}, {{"id": "C", "roles": ["acceptor"]}}],
        "script": [{{"at": 0, "do": "propose", "process": "P", "value": "x"}}, {{"at": 5, "do": "crash", "process": "C"}}]}}"#
    );
    let played = Played::of(Scenario::parse(&file).unwrap()).unwrap();
    played.narrated(Narration::parse(&file).unwrap())
}

/// Returns a figure without the markup that is only for translators.
fn html(played: &Played) -> String {
    figure(played, None)
        .unwrap()
        .text
        .replace("<bdi translate=\"no\">", "")
        .replace("</bdi>", "")
}

fn drawing(played: &Played) -> Value {
    serde_json::from_str(Figure::of(played, None, true).unwrap().drawing()).unwrap()
}

/// Returns the text of a caption in a drawing.
fn text_of(line: &Value) -> String {
    let html = format!("<p>{}</p>", line["html"].as_str().unwrap());
    let parsed = roxmltree::Document::parse(&html).unwrap();
    let texts = parsed.descendants().filter(|node| node.is_text());
    texts.filter_map(|node| node.text()).collect()
}

fn captions(html: &str) -> Vec<&str> {
    let items = html.split("<li ").skip(1);
    let inner = items.filter_map(|item| item.split_once('>')?.1.split_once("</li>"));
    inner.map(|(caption, _)| caption).collect()
}

#[test]
fn a_figure_is_two_lines_with_no_requests_ids_or_template_syntax() {
    for (id, played) in sampled_runs() {
        let html = html(&played);
        assert_eq!(html.lines().count(), 2, "{id}");
        // Frameworks reject scripts and styles, and template engines interpret braces.
        for forbidden in [" id=\"", " href=\"", "url(", "{", "}", "<script", "<style"] {
            assert!(!html.contains(forbidden), "{id}: {forbidden}");
        }
        assert_eq!(html.matches(" src=\"").count(), 1, "{id}");
        assert!(html.contains(" src=\"data:"), "{id}");
        assert!(!captions(&html).is_empty(), "{id}");
    }
}

#[test]
fn the_controls_share_no_class_with_the_picture() {
    let classes = |markup: &str| {
        let values = markup
            .split("class='")
            .skip(1)
            .filter_map(|rest| rest.split_once('\''));
        BTreeSet::from_iter(values.flat_map(|(value, _)| value.split(' ').map(String::from)))
    };
    let mut controls = classes(&Figure::controller());
    assert!(controls.remove("paper") && controls.contains("play"));
    for (id, played) in sampled_runs() {
        let picture = classes(Figure::of(&played, None, false).unwrap().drawing());
        assert_eq!(picture.intersection(&controls).next(), None, "{id}");
    }
}

#[test]
fn the_plain_content_is_the_title_the_outcome_and_the_captions() {
    let figure = Figure::of(&play("hello"), None, false).unwrap();
    let html = figure.element(Assets::Inline, None).replace(" v-pre", "");
    let parsed = roxmltree::Document::parse(&html).unwrap();
    let element = parsed.root_element().first_child().unwrap();
    let children = Vec::from_iter(element.children().filter(roxmltree::Node::is_element));
    let names = Vec::from_iter(children.iter().map(|child| child.tag_name().name()));
    assert_eq!(names, ["div", "img", "ol"]);
    assert_eq!(element.attribute("data-drawing"), Some(figure.drawing()));
    assert!(
        children[1]
            .attribute("alt")
            .unwrap()
            .contains("“Hello” is chosen")
    );
    let picture = roxmltree::Document::parse(figure.picture()).unwrap();
    assert!(
        picture
            .descendants()
            .filter_map(|node| node.text())
            .any(|text| text.contains("“Hello” is chosen"))
    );
}

#[test]
fn the_caption_of_a_scripts_line_appears_when_its_messages_move() {
    let script = "acceptors A B C\nP proposes x\nP prepare -> A B\nP accept -> A B";
    let drawing = drawing(&Played::of(Scenario::parse(script).unwrap()).unwrap());
    let [stops, remarks] = ["stops", "remarks"].map(|name| drawing[name].as_array().unwrap());
    let time = |line: &Value, name: &str| line[name].as_u64().unwrap();
    for (previous, stop) in [(&stops[1], &stops[2]), (&stops[2], &stops[3])] {
        let remark = remarks
            .iter()
            .find(|remark| remark["html"] == stop["html"])
            .unwrap();
        // A message takes 700 ms from its resting position to its receiver.
        assert!((0..700).contains(&(time(remark, "from") - time(previous, "until"))));
    }
}

#[test]
fn the_live_player_gets_the_same_run_and_its_times() {
    assert_eq!(drawing(&play("duel"))["scenario"], "duel");
    let played = narrated(r#"{"notes": [{"text": "start"}]}"#);
    let drawing = drawing(&played);
    let file = drawing["scenario"].as_str().unwrap();
    assert_eq!(&Scenario::parse(file).unwrap(), played.scenario());
    assert_eq!(Narration::parse(file).unwrap().as_ref(), played.narration());
    let clock = drawing["clock"].as_array().unwrap();
    assert_eq!(
        clock.last().unwrap()[1],
        played.events().last().unwrap().at.0
    );
}

#[test]
fn a_run_without_notes_narrates_its_key_events() {
    let html = html(&narrated("{}"));
    let captions = captions(&html).join("\n");
    for key_event in ["P starts ballot", "C crashes", "“x” is chosen"] {
        assert!(captions.contains(key_event), "{key_event}: {captions}");
    }
}

#[test]
fn markup_in_notes_and_titles_is_escaped() {
    let played = narrated(&format!(
        r#"{{"title": "{AWKWARD}", "notes": [{{"on": {{"event": "chosen", "value": "x"}}, "text": "{AWKWARD}"}}]}}"#
    ));
    let html = html(&played);
    assert!(!html.contains("</script>") && !html.contains(['{', '}']));
    let caption = format!("<li>{}</li>", captions(&html)[0]);
    let parsed = roxmltree::Document::parse(&caption).unwrap();
    let text = parsed.root_element().text().unwrap();
    // Ignore the Unicode isolates that keep right-to-left text from reordering its surroundings.
    assert_eq!(text.replace(['\u{2068}', '\u{2069}'], ""), AWKWARD);
    let svg = export_text(&played, Format::SvgAnimated);
    let svg = roxmltree::Document::parse(&svg).unwrap();
    let is_caption = |node: roxmltree::Node| node.attribute("class") == Some("prose");
    let captions = svg.descendants().filter(|&node| is_caption(node));
    let mut texts = captions.filter_map(|node| node.text());
    assert!(texts.any(|text| text.replace(['\u{2068}', '\u{2069}'], "") == AWKWARD));
}

#[test]
fn trimming_leaves_out_the_notes_beyond_it() {
    let notes = r#""notes": [{"text": "start"}, {"on": {"event": "crashed", "process": "C"}, "text": "crash"},
        {"on": {"event": "chosen", "value": "x"}, "text": "choice"}]"#;
    let crash = r#"{"event": "crashed", "process": "C"}"#;
    for (trim, shown) in [("start", ["crash", "choice"]), ("end", ["start", "crash"])] {
        let html = html(&narrated(&format!(r#"{{"{trim}": {crash}, {notes}}}"#)));
        assert_eq!(captions(&html), shown);
    }
}

#[test]
fn an_export_warns_of_a_note_whose_event_does_not_happen() {
    let played =
        narrated(r#"{"notes": [{"on": {"event": "crashed", "process": "A"}, "text": "a"}]}"#);
    let note = figure(&played, None).unwrap().note.unwrap();
    assert!(
        note.starts_with("these notes are left out") && note.contains(" “"),
        "{note}"
    );
}

#[test]
fn a_figure_links_to_the_same_run_and_notes() {
    let played = narrated(r#"{"notes": [{"text": "start"}]}"#);
    let file = figure(&played, Some("https://example.org/paxos/?x#y")).unwrap();
    let (_, link) = file
        .text
        .split_once("href=\"https://example.org/paxos/#")
        .unwrap();
    let run = Run::from_link(link.split('"').next().unwrap()).unwrap();
    assert_eq!(run.narration(), played.narration());
    let refused = figure(&played, Some("javascript:alert(1)")).unwrap();
    assert!(
        !refused.text.contains(" href=")
            && !refused.text.contains("javascript:")
            && refused.note.is_some()
    );
}

#[test]
fn an_invalid_narration_names_its_field() {
    for (narration, field) in [
        (r#"{"notes": [{}]}"#, "narration.notes[0].text"),
        (r#"{"start": {"process": "A"}}"#, "narration.start.event"),
        (
            r#"{"end": {"event": "chosen", "nth": 0}}"#,
            "narration.end.nth",
        ),
        (r#"{"titel": ""}"#, "narration.titel"),
        ("[]", "narration is"),
    ] {
        let error = Narration::parse(&format!(r#"{{"narration": {narration}}}"#)).unwrap_err();
        assert!(error.to_string().starts_with(field), "{error}");
    }
}

#[test]
fn automatic_commentary_surrounds_notes_unless_it_is_turned_off() {
    let notes = r#""notes": [{"on": {"event": "crashed", "process": "C"}, "text": "crash"}]"#;
    let remarks = |played: &Played| {
        let drawing = drawing(played);
        Vec::from_iter(drawing["remarks"].as_array().unwrap().iter().map(text_of))
    };
    let all = remarks(&narrated(&format!("{{{notes}}}")));
    assert_eq!(all[0], "The run begins.");
    assert!(all.iter().any(|it| it.contains("“x” is chosen")), "{all:?}");

    let silent = narrated(&format!(r#"{{"commentary": false, {notes}}}"#));
    assert_eq!(remarks(&silent), ["Mine"]);
    let narration = silent.narration();
    let file = narration.unwrap().to_json(silent.scenario());
    assert_eq!(Narration::parse(&file).unwrap().as_ref(), narration);
    let mut run = Run::new(silent.scenario().clone().into()).unwrap();
    run.set_narration(narration.cloned());
    assert_eq!(
        Run::from_link(&run.to_link()).unwrap().narration(),
        narration
    );
}

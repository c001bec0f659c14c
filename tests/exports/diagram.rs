//! Checks that the exported space-time diagram of any run is legible, by parsing its SVG: the time scale adapts to the
//! run, and message labels do not overlap.

use paxos_playground::export::Format;
use paxos_playground::protocol::ProtocolName;
use paxos_playground::scenario::Played;
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::Fact;
use roxmltree::{Document, Node};

use super::{all_runs, export_text};

type Point = (f64, f64);

/// The label of a message line, with its center and the unit vector of its direction.
struct Label {
    text: String,
    middle: Point,
    along: Point,
    /// A lower bound on half the label's width.
    half_width: f64,
}

/// Half the height of a label, in pixels.
const HALF_HEIGHT: f64 = 4.5;

/// A message's tooltip and line segments.
struct Message {
    title: String,
    lines: Vec<[Point; 2]>,
}

struct Drawing {
    labels: Vec<Label>,
    messages: Vec<Message>,
    /// The number of messages without a label, according to the legend.
    unlabeled: usize,
    size: Point,
}

fn numbers(text: &str) -> Vec<f64> {
    let parts = text.split(|c: char| !(c.is_ascii_digit() || matches!(c, '.' | '-')));
    parts.filter_map(|part| part.parse().ok()).collect()
}

fn read(svg: &str) -> Drawing {
    let tree = Document::parse(svg).unwrap();
    let root = tree.root_element();
    let number = |name: &str| root.attribute(name).unwrap().parse::<f64>().unwrap();
    let class = |node: &Node| node.attribute("class").unwrap_or_default().to_owned();
    let texts = tree.descendants().filter(|node| node.has_tag_name("text"));
    let labels = texts
        .clone()
        .filter(|node| class(node).starts_with("says hue-"));
    let labels = labels.map(|node| {
        let matrix = numbers(node.attribute("transform").unwrap());
        let text = node.text().unwrap().to_owned();
        // A character is assumed to be at least 5.2 pixels wide. The `transform` matrix holds the label's direction and
        // center.
        Label {
            half_width: text.chars().count() as f64 * 2.6,
            text,
            middle: (matrix[4], matrix[5]),
            along: (matrix[0], matrix[1]),
        }
    });
    let groups = tree.descendants().filter(|node| node.has_tag_name("g"));
    let messages = groups.filter_map(|group| {
        let title = group.first_element_child()?.text()?.to_owned();
        (class(&group) == "strokes").then_some(())?;
        group
            .first_element_child()?
            .has_tag_name("title")
            .then_some(())?;
        let path = group.children().find(|node| node.has_tag_name("path"))?;
        let path = numbers(path.attribute("d")?);
        let lines = path
            .chunks(4)
            .map(|its| [(its[0], its[1]), (its[2], its[3])]);
        let lines = lines.collect();
        Some(Message { title, lines })
    });
    let unlabeled_in_legend = texts.filter_map(|node| node.text()).find_map(|text| {
        let (count, _) = text
            .split_once(" lines have no room")
            .or(text.split_once(" line has no room"))?;
        // For a single line, the legend has a word in place of the number.
        Some(count.parse().unwrap_or(1))
    });
    Drawing {
        labels: labels.collect(),
        messages: messages.collect(),
        unlabeled: unlabeled_in_legend.unwrap_or(0),
        size: (number("width"), number("height")),
    }
}

fn dot(a: Point, b: Point) -> f64 {
    a.0 * b.0 + a.1 * b.1
}

/// Returns whether two labels overlap, using the separating axis theorem.
fn overlap(a: &Label, b: &Label) -> bool {
    let across = |label: &Label| (-label.along.1, label.along.0);
    let reach = |label: &Label, side: Point| {
        dot(label.along, side).abs() * label.half_width
            + dot(across(label), side).abs() * HALF_HEIGHT
    };
    let offset = (b.middle.0 - a.middle.0, b.middle.1 - a.middle.1);
    let sides = [a.along, across(a), b.along, across(b)];
    sides
        .into_iter()
        .all(|side| dot(offset, side).abs() < reach(a, side) + reach(b, side))
}

/// Returns the distance from a point to a line segment.
fn distance_to_segment(point: Point, [from, to]: [Point; 2]) -> f64 {
    let offset = (to.0 - from.0, to.1 - from.1);
    let here = (point.0 - from.0, point.1 - from.1);
    let share = (dot(here, offset) / dot(offset, offset).max(1e-9)).clamp(0.0, 1.0);
    let miss = (here.0 - share * offset.0, here.1 - share * offset.1);
    dot(miss, miss).sqrt()
}

/// Returns a run in which P proposes "Hello". `more` holds the scenario's other JSON fields.
fn hello(more: &str) -> Played {
    let text = format!(
        r#"{{"version": 1, "title": "A run", {more},
            "script": [{{"at": 0, "do": "propose", "process": "P", "value": "Hello"}}]}}"#
    );
    Played::of(Scenario::parse(&text).unwrap()).unwrap()
}

const FIVE_PROCESSES: &str = r#""processes": [{"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor"]},
    {"id": "B", "roles": ["acceptor"]}, {"id": "C", "roles": ["acceptor"]}, {"id": "L", "roles": ["learner"]}]"#;

/// Returns the diagram of a run whose message delays range from `least` to `most` milliseconds.
fn delayed(least: u32, most: u32) -> Drawing {
    let network =
        format!(r#"{FIVE_PROCESSES}, "network": {{"delay": [{least}, {most}]}}, "until": 1000000"#);
    read(&export_text(&hello(&network), Format::Svg))
}

#[test]
fn labels_do_not_overlap_and_stay_near_their_lines() {
    let mut texts = 0;
    for (id, played) in all_runs() {
        let drawing = read(&export_text(&played, Format::Svg));
        let lines = drawing.messages.len();
        assert_eq!(drawing.labels.len() + drawing.unlabeled, lines, "{id}");
        texts += drawing.labels.len();
        for (index, label) in drawing.labels.iter().enumerate() {
            let (x, y) = label.middle;
            assert!(
                x > 90.0 && x < drawing.size.0 && y > 60.0 && y < drawing.size.1,
                "{id}"
            );
            let later = &drawing.labels[index + 1..];
            let covers = later.iter().find(|other| overlap(label, other));
            assert!(
                covers.is_none(),
                "{id}: {} and {}",
                label.text,
                covers.unwrap().text
            );
            let kind = label.text.split(' ').next().unwrap();
            let same_kind = drawing
                .messages
                .iter()
                .filter(|its| its.title.starts_with(kind));
            let near = same_kind
                .flat_map(|its| &its.lines)
                .map(|&line| distance_to_segment(label.middle, line));
            let near = near.fold(f64::INFINITY, f64::min);
            // A label may be placed beyond the end of its line, so allow a distance of about the label's width.
            assert!(
                near < 1.6 * label.half_width + 12.0,
                "{id}: {} is {near} from its line",
                label.text
            );
        }
    }
    assert!(texts > 1_000, "{texts}");
}

#[test]
fn almost_all_message_lines_have_a_label() {
    // Fewer than one line in `one_in` may lack a label. Multi-Paxos votes on several slots at once, so its lines are
    // close together and more labels are dropped.
    for (is_multi_paxos, one_in) in [(false, 50), (true, 6)] {
        let (mut lines, mut unlabeled) = (0, 0);
        let protocol = |played: &Played| played.scenario().setup.protocol;
        let runs = all_runs()
            .filter(|(_, it)| (protocol(it) == ProtocolName::MultiPaxos) == is_multi_paxos);
        for (_, played) in runs {
            let drawing = read(&export_text(&played, Format::Svg));
            lines += drawing.messages.len();
            unlabeled += drawing.unlabeled;
        }
        assert!(
            unlabeled * one_in < lines,
            "{unlabeled} of {lines} have no label"
        );
    }
}

/// The scale must adapt, because a fixed one would make the diagram either a scribble or far too wide.
#[test]
fn the_time_scale_adapts_to_the_message_delays() {
    for (least, most) in [(0, 0), (0, 2), (1, 1), (2, 9), (40, 80), (1_000, 60_000)] {
        let drawing = delayed(least, most);
        let lines = drawing.messages.iter().flat_map(|its| &its.lines);
        let mut across: Vec<f64> = lines.map(|[from, to]| to.0 - from.0).collect();
        across.sort_by(f64::total_cmp);
        let usual = across[across.len() / 2];
        assert!(
            (70.0..450.0).contains(&usual),
            "{least} to {most} ms: {usual}"
        );
        assert!(
            across[0] > 1.0,
            "{least} to {most} ms: no line may be vertical"
        );
        // If delays differ widely, the broadcasts overlap, and keeping them in one strip can cost a label.
        let allowed = usize::from(most > 50 * least.max(1));
        assert!(drawing.unlabeled <= allowed, "{least} to {most} ms");
        assert!(
            drawing.size.0 <= 680.0,
            "{least} to {most} ms: {:?}",
            drawing.size
        );
    }
}

#[test]
fn labels_show_the_full_message_when_there_is_room() {
    let drawing = delayed(40, 80);
    let texts: Vec<&str> = drawing.labels.iter().map(|label| &*label.text).collect();
    assert_eq!(
        texts.iter().filter(|&&text| text == "Prepare 1.P").count(),
        3
    );
    assert_eq!(
        texts
            .iter()
            .filter(|&&text| text == "Accept 1.P Hello")
            .count(),
        3
    );
    let later = read(&export_text(&super::play("late-proposer"), Format::Svg));
    let reported = later
        .labels
        .iter()
        .filter(|label| label.text.starts_with("Promise 1.Q, Hello"));
    assert!(reported.count() >= 2);
}

#[test]
fn diagrams_of_large_clusters_and_long_runs_fit_browser_size_limits() {
    let roles = |index: u32| if index == 0 { "proposer" } else { "acceptor" };
    let processes = (0..101).map(|index| {
        let name = if index == 0 {
            "P".to_owned()
        } else {
            format!("A{index}")
        };
        format!(r#"{{"id": "{name}", "roles": ["{}"]}}"#, roles(index))
    });
    let processes: Vec<String> = processes.collect();
    let many = hello(&format!(r#""processes": [{}]"#, processes.join(", ")));
    let drawing = read(&export_text(&many, Format::Svg));
    assert!(
        drawing.size.0 < 4_000.0 && drawing.size.1 < 5_000.0,
        "{:?}",
        drawing.size
    );
    assert!(drawing.labels.len() > 60, "{}", drawing.labels.len());

    let lossy = format!(
        r#"{FIVE_PROCESSES}, "network": {{"loss": 0.6}}, "retry": {{"timeout": 100, "backoff": "fixed"}}, "until": 120000"#
    );
    let long = hello(&lossy);
    let drawing = read(&export_text(&long, Format::Svg));
    assert!(drawing.messages.len() > 2_000, "{}", drawing.messages.len());
    assert!(
        drawing.size.0 < 2_000.0 && drawing.size.1 < 32_000.0,
        "{:?}",
        drawing.size
    );
}

#[test]
fn a_value_chosen_without_ballots_mentions_no_ballot() {
    let svg = export_text(&super::play("one-boss"), Format::Svg);
    let tree = Document::parse(&svg).unwrap();
    let texts = tree.descendants().filter_map(|node| node.text());
    let chosen: Vec<&str> = texts.filter(|text| text.contains("is chosen")).collect();
    assert!(!chosen.is_empty());
    assert!(
        !chosen.iter().any(|text| text.trim_end().ends_with(" in")),
        "{chosen:?}"
    );
}

const HELLO_SCRIPT: &str = "acceptors A B C
learners L
P proposes Hello
P prepare -> A B C
P accept -> A B C";

const SEEN_SCRIPT: &str = "servers S1 S2 S3 S4 S5
S1 proposes X in round 3
S1 prepare -> S1 S2 S3
S1 accept -> S3
S5 proposes Y in round 4
S5 prepare -> S3 S4 S5
S5 accept -> S3 S4 S5";

/// Each proposer's `Accept` is in flight during the other's phase 1.
const DUEL_SCRIPT: &str = "acceptors A B C
P proposes tea
P prepare -> all
Q proposes coffee
Q prepare -> all
P accept -> all
P retries
P prepare -> all
Q accept -> all";

fn of_script(script: &str) -> String {
    let played = Played::of(Scenario::parse(script).unwrap()).unwrap();
    export_text(&played, Format::Svg)
}

#[test]
fn a_short_script_is_one_strip_with_every_label() {
    let svg = of_script(HELLO_SCRIPT);
    assert_eq!(svg.matches("class=\"lanes\"").count(), 1);
    let timed = export_text(&super::play("hello"), Format::Svg);
    assert_eq!(timed.matches("class=\"lanes\"").count(), 1);
    let drawing = read(&svg);
    assert_eq!((drawing.labels.len(), drawing.size.0), (15, 680.0));
}

#[test]
fn a_script_has_no_times_and_no_line_in_two_strips() {
    for script in [HELLO_SCRIPT, SEEN_SCRIPT, DUEL_SCRIPT] {
        let svg = of_script(script);
        assert!(!svg.contains(" ms") && !svg.contains(" roles"), "{script}");
        let messages = read(&svg).messages;
        assert!(messages.iter().all(|it| it.lines.len() == 1), "{script}");
    }
}

#[test]
fn each_delivered_message_has_one_arrowhead_at_its_end() {
    for script in [SEEN_SCRIPT, DUEL_SCRIPT] {
        let svg = of_script(script);
        let tree = Document::parse(&svg).unwrap();
        let is_head = |it: &Node| {
            it.attribute("class")
                .is_some_and(|it| it.ends_with(" head"))
        };
        let heads = tree.descendants().filter(is_head);
        let corners = Vec::from_iter(heads.flat_map(|it| numbers(it.attribute("d").unwrap())));
        let mut tips = Vec::from_iter(corners.chunks(6).map(|it| (it[0], it[1])));
        let messages = read(&svg).messages.into_iter();
        let delivered = messages.filter(|it| it.title.ends_with(", delivered"));
        let mut ends = Vec::from_iter(delivered.map(|it| it.lines[0][1]));
        for points in [&mut tips, &mut ends] {
            points.sort_by(|a, b| a.partial_cmp(b).unwrap());
        }
        assert!(!tips.is_empty());
        assert_eq!(tips, ends);
    }
}

#[test]
fn the_legend_explains_messages_that_do_not_arrive() {
    let keys = ["a message is lost", "sent, but not delivered"];
    let has_keys = |script: &str| keys.map(|key| of_script(script).contains(key));
    assert_eq!(has_keys(HELLO_SCRIPT), [false, false]);
    assert_eq!(has_keys(SEEN_SCRIPT), [false, true]);
    let lossy = "acceptors A B C\nP proposes x\nP prepare -> all lost";
    assert_eq!(has_keys(lossy), [true, false]);
}

#[test]
fn the_phases_of_a_duel_are_named_in_a_row_for_each_ballot() {
    let file = r#"{"version": 1, "processes": [
        {"id": "P", "roles": ["proposer"]}, {"id": "Q", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor"]}],
        "script": [{"at": 0, "do": "propose", "process": "P", "value": "tea"},
            {"at": 10, "do": "propose", "process": "Q", "value": "coffee"}]}"#;
    let played = Played::of(Scenario::parse(file).unwrap()).unwrap();
    let svg = export_text(&played, Format::Svg);
    let document = Document::parse(&svg).unwrap();
    let row = |name: &str| {
        let mut texts = document.descendants().filter(|it| it.has_tag_name("text"));
        let text = texts.find(|it| it.text() == Some(name)).expect(name);
        text.attribute("y").unwrap()
    };
    assert_eq!(row("1.Q asks"), row("1.Q votes"));
    assert_ne!(row("1.P asks"), row("1.Q asks"));
}

#[test]
fn every_promise_that_reports_a_vote_shows_it() {
    let mut total = 0;
    for (id, played) in all_runs() {
        let reports = played.events().iter().filter(|event| {
            let (Fact::Sent(envelope) | Fact::Duplicated { envelope, .. }) = &event.fact else {
                return false;
            };
            envelope.from != envelope.to && envelope.message.reported().is_some()
        });
        if played.scenario().setup.protocol == ProtocolName::MultiPaxos {
            continue;
        }
        let labels = read(&export_text(&played, Format::Svg)).labels;
        let has_vote = |it: &&Label| it.text.starts_with("Promise ") && it.text.contains(", ");
        let shown = labels.iter().filter(has_vote).count();
        assert_eq!(shown, reports.count(), "{id}");
        total += shown;
    }
    assert!(total > 50, "{total}");
}

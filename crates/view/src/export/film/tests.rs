//! Samples the frames of exported animations and of the web page's picture of the cluster (the *stage*), and measures
//! how often text covers text or a caption is missing.
//!
//! The `w` and `h` of an `Area` are half of its width and height. A *card* is a box that lists a process's state.

use roxmltree::{Document, Node};

use crate::export::figure::drawing::LAYOUTS;
use crate::export::markup::markup;
use crate::history::Run;
use crate::protocol::Invariant;
use crate::scenario::{COURSE, Played, Scenario, built_in};
use crate::simulation::{Command, Fact, Millis, Names, Selector};
use crate::view::area::Area;
use crate::view::arrange::arranged;
use crate::view::description::Moment;
use crate::view::element::class_if;
use crate::view::flights::Flight;
use crate::view::frame::{Frame, View};
use crate::view::geometry::Point;
use crate::view::letters::{bold_width, width};
use crate::view::scene::{Extent, Focus, Layout, Stage};
use crate::view::style::Style;
use crate::view::traffic::{Label, choose};

use super::stage::message;
use super::{DEFAULT_OPENING, Recording, SIZE, Script, frame};

/// Returns the last frame of the stage, together with a table that takes turns with it.
fn last_with_table(mut recording: Recording) -> String {
    recording
        .pieces
        .extend(recording.table.take().unwrap_or_default().0);
    frame(&recording, recording.duration)
}

const FRAMES: u32 = 60;
/// The seed for which `seeded` gives the acceptors long names.
const LONG_NAMES_SEED: usize = 5;

/// Returns a scenario in which two proposers compete, while an acceptor crashes and the network splits.
fn seeded(acceptors: usize, seed: usize) -> Scenario {
    let names = match seed {
        LONG_NAMES_SEED => [
            "Oslo", "Lisbon", "Nairobi", "Tokyo", "Santiago", "Cairo", "Lima", "Perth", "Quito",
        ],
        _ => ["A", "B", "C", "D", "E", "F", "G", "H", "J"],
    };
    let names = &names[..acceptors];
    let process = |id: &str, role: &str| format!(r#"{{"id": "{id}", "roles": ["{role}"]}}"#);
    let mut processes = vec![process("P", "proposer"), process("Q", "proposer")];
    processes.extend(names.iter().map(|id| process(id, "acceptor")));
    let (one, other) = names.split_at(acceptors / 2);
    let (one, mut other) = ([&["P"], one].concat(), [&["Q"], other].concat());
    if seed % 2 == 1 {
        processes.push(process("L", "learner"));
        other.push("L");
    }
    let (processes, crashed) = (processes.join(","), names[seed % acceptors]);
    let file = format!(
        r#"{{"version": 1, "id": "{acceptors}-acceptors-{seed}", "seed": {seed}, "processes": [{processes}],
        "retry": {{"timeout": 300, "backoff": "random"}}, "script": [
            {{"at": 0, "do": "propose", "process": "P", "value": "pizza"}},
            {{"at": 20, "do": "propose", "process": "Q", "value": "sushi"}},
            {{"at": 150, "do": "crash", "process": "{crashed}"}},
            {{"at": 170, "do": "partition", "groups": [{one:?}, {other:?}]}},
            {{"at": 600, "do": "heal"}}]}}"#
    );
    Scenario::parse(&file).unwrap()
}

/// Records the animated SVG and both layouts of the figure.
fn recordings(scenario: Scenario) -> [Recording; 3] {
    let script = Script::of("html", &Played::of(scenario).unwrap(), usize::MAX).unwrap();
    [SIZE, LAYOUTS[0], LAYOUTS[1]]
        .map(|size| script.record(size, [String::new(), DEFAULT_OPENING.into()], 0))
}

fn has_class(node: Node, wanted: &str) -> bool {
    let mut classes = node.ancestors().filter_map(|it| it.attribute("class"));
    classes.any(|class| class.split(' ').any(|it| it == wanted))
}

/// Estimates the bounding box of a text, using the font sizes of the style sheet.
fn text_box(node: Node, text: &str) -> Area {
    let number = |name| {
        node.attribute(name)
            .map(|it: &str| it.parse::<f64>().unwrap())
    };
    let sizes = [
        ("flight", 13.0),
        ("caption", 12.5),
        ("doing", 12.5),
        ("small", 12.0),
        ("who", 16.0),
    ];
    let by_class = sizes.into_iter().find(|(class, _)| has_class(node, class));
    let size = number("font-size").unwrap_or(by_class.map_or(12.0, |(_, size)| size));
    let is_bold = has_class(node, "who") || has_class(node, "status");
    let w = if is_bold {
        bold_width(text, size)
    } else {
        width(text, size)
    } / 2.0;
    let shift = match node.attribute("text-anchor") {
        Some("end") => -w,
        Some("start") => w,
        _ if has_class(node, "prose") => w,
        _ => 0.0,
    };
    let at = Point {
        x: number("x").unwrap_or(0.0) + shift,
        y: number("y").unwrap_or(0.0) - 0.3 * size,
    };
    let mut area = Area {
        at,
        w,
        h: 0.45 * size,
    };
    for transform in node.ancestors().filter_map(|it| it.attribute("transform")) {
        let arguments = |name: &str| {
            let (list, _) = transform.split_once(name)?.1.split_once(')')?;
            Some(Vec::from_iter(
                list.split(' ').map(|it| it.parse::<f64>().unwrap()),
            ))
        };
        let scale = arguments("scale(").map_or(1.0, |it| it[0]);
        let (x, y) = arguments("translate(").map_or((0.0, 0.0), |it| (it[0], it[1]));
        let at = Point {
            x: x + area.at.x * scale,
            y: y + area.at.y * scale,
        };
        area = Area {
            at,
            w: area.w * scale,
            h: area.h * scale,
        };
    }
    area
}

fn texts(markup: &str) -> Vec<(String, Area)> {
    let svg = format!("<svg>{markup}</svg>");
    let tree = Document::parse(&svg).unwrap();
    let text = |node: Node| {
        let parts = node.descendants().filter(Node::is_text);
        let text: String = parts.filter_map(|it| it.text()).collect();
        let area = text_box(node, &text);
        (!text.is_empty()).then_some((text, area))
    };
    let nodes = tree.descendants().filter(|it| it.has_tag_name("text"));
    nodes.filter_map(text).collect()
}

fn first_overlap(texts: &[(String, Area)]) -> Option<String> {
    texts.iter().enumerate().find_map(|(index, (one, area))| {
        let (other, _) = texts[..index]
            .iter()
            .find(|(_, it)| area.covers(it) > 0.0)?;
        Some(format!("“{one}” over “{other}”"))
    })
}

fn lessons_and_clusters() -> impl Iterator<Item = Scenario> {
    let lessons = COURSE.iter().map(|lesson| built_in(lesson.id).unwrap());
    let clusters = [3, 5, 7, 9]
        .into_iter()
        .flat_map(|count| [2, 3, LONG_NAMES_SEED].map(|seed| seeded(count, seed)));
    lessons.chain(clusters)
}

fn assert_rare(faults: &[String], frames: usize) {
    println!(
        "{} of {frames} frames have text over text:\n{}",
        faults.len(),
        faults.join("\n")
    );
    assert!(faults.len() * 100 <= frames);
}

/// Returns five sizes that the web page's stage has when it shares the window with a table: in a lesson and in the
/// sandbox on a 1366×650 screen, embedded at a width of 680 px, and in a lesson and in the sandbox on a 390×844 phone.
fn canvases(scenario: &Scenario) -> [(Extent, Frame); 5] {
    let acceptors = scenario
        .setup
        .processes
        .iter()
        .filter(|it| it.roles.acceptor);
    let table = 92.0 + 24.0 * acceptors.count() as f64;
    let [lesson, sandbox, embed] = match scenario.setup.protocol.has_log() {
        true => [541.0, 738.0, 366.0],
        false => [736.0, 997.0, 412.0],
    };
    [
        (Extent::Processes, Frame::new(lesson, 520.0)),
        (Extent::Plane, Frame::new(sandbox, 470.0)),
        (Extent::Processes, Frame::new(embed, 400.0)),
        (
            Extent::Processes,
            Frame::new(390.0, (520.0 - table).max(320.0)),
        ),
        (Extent::Plane, Frame::new(390.0, (590.0 - table).max(320.0))),
    ]
}

/// Draws the stage at a run's current position, with the labels that the web page shows when paused (`is_still`) or
/// playing.
fn live_frame(run: &Run, (extent, size): (Extent, Frame), instant: f64, is_still: bool) -> String {
    let (scenario, cluster) = (run.scenario(), run.cluster());
    let layout = Layout::of(scenario, cluster, size, extent, View::default());
    let placement = layout.placement(&[]);
    let mut moment = Moment::new(&scenario.setup, cluster, layout.frame);
    moment.key_ballot = run.key_ballot();
    let scene = Stage::default().scene(&moment, placement, Focus::default());
    let mut flights = scene.flights(&moment, placement, usize::MAX, is_still);
    flights.retain(|it| {
        if is_still {
            it.labelled
        } else {
            !it.envelope.message.is_quiet
        }
    });
    let label = |(index, it): (usize, &Flight<Style>)| Label {
        area: Area {
            at: if is_still || it.envelope.held {
                it.pose.at
            } else {
                it.at(instant, None)
            },
            w: it.half.0,
            h: it.half.1,
        },
        group: if is_still { index } else { it.group() },
        shown: true,
    };
    let mut labels = Vec::from_iter(flights.iter().enumerate().map(label));
    let mut taken = Vec::from_iter(placement.figures.iter().map(|&it| Area::around(it)));
    taken.extend(&scene.written);
    choose(&mut labels, &taken, (size.width, size.height));
    let items = scene.items.iter().map(|it| markup(&it.drawing));
    let shown = flights.iter().zip(labels).filter(|(_, label)| label.shown);
    let messages = shown.map(|(it, label)| {
        format!(
            "<g transform=\"translate({})\">{}</g>",
            label.area.at,
            message(it, true)
        )
    });
    let class = class_if(layout.frame.is_small(), "small");
    format!(
        "<g class=\"{class}\">{}</g>",
        String::from_iter(items.chain(messages))
    )
}

#[test]
#[ignore = "slow"]
fn at_most_one_live_frame_in_a_hundred_has_text_over_text() {
    let (mut frames, mut faults) = (0, Vec::new());
    for scenario in lessons_and_clusters() {
        let end = scenario.play(|_, _| {}).unwrap().now().0;
        let mut run = Run::new(scenario.clone().into()).unwrap();
        for index in 0..u64::from(FRAMES) {
            let at = end * index / u64::from(FRAMES);
            run.run_until(Millis(at));
            for canvas in canvases(&scenario) {
                frames += 1;
                let fault =
                    first_overlap(&texts(&live_frame(&run, canvas, at as f64, index % 2 == 0)));
                let (id, Frame { width, height, .. }) = (&scenario.id, canvas.1);
                faults.extend(fault.map(|it| format!("{id} at {width}×{height}, {at} ms: {it}")));
            }
        }
    }
    assert_rare(&faults, frames);
}

#[test]
#[ignore = "slow"]
fn at_most_one_exported_frame_in_a_hundred_has_text_over_text_and_none_lacks_a_caption() {
    let (mut frames, mut faults) = (0, Vec::new());
    for scenario in lessons_and_clusters() {
        let id = scenario.id.clone();
        for recording in recordings(scenario) {
            // A caption stays until the next one, so only the first can be missing.
            let starts = recording.cues.iter().map(|cue| cue.from);
            let first = starts
                .chain(recording.remarks.iter().map(|(from, _)| *from))
                .min();
            assert_eq!(first, Some(0), "{id}");
            for at in (0..FRAMES).map(|index| recording.duration * index / FRAMES) {
                frames += 1;
                let fault = first_overlap(&texts(&frame(&recording, at)));
                faults.extend(
                    fault.map(|it| format!("{id} at {} px, {at} ms: {it}", recording.size.0)),
                );
            }
        }
    }
    assert_rare(&faults, frames);
}

#[test]
fn a_phone_shows_every_vote_and_uses_the_whole_stage() {
    for acceptors in [3, 5, 7, 9] {
        let scenario = seeded(acceptors, 2);
        let cluster = scenario.play(|_, _| {}).unwrap();
        let chosen = cluster.chosen().unwrap();
        let tally = cluster
            .votes_cast()
            .iter()
            .find(|it| it.vote == chosen)
            .unwrap();
        let [.., phone] = recordings(scenario);
        let (stage, bottom) = (
            texts(&frame(&phone, phone.duration)),
            phone.table.as_ref().unwrap().1,
        );
        let texts = texts(&last_with_table(Recording {
            pieces: Vec::new(),
            ..phone
        }));
        let find = |wanted: &str| texts.iter().find(|(text, _)| text == wanted).unwrap().1.at;
        let column = find("◆ chosen");
        // The table's rows are below the column headers.
        let rows = find("A").y - 8.0;
        let is_vote = |(text, area): &&(String, Area)| {
            *text == **cluster.text(chosen.value) && area.at.x == column.x && area.at.y > rows
        };
        assert_eq!(
            texts.iter().filter(is_vote).count(),
            usize::from(tally.voted_by.len())
        );
        let on_stage = stage
            .iter()
            .map(|(_, area)| area.at.y)
            .filter(|y| *y < bottom);
        let lowest = on_stage.fold(0.0, f64::max);
        assert!(
            lowest > 2.0 / 3.0 * bottom,
            "{acceptors} acceptors: {lowest}"
        );
    }
}

#[test]
fn last_frame_shows_a_violation_in_red_and_in_text() {
    for recording in recordings(built_in("own-value-always").unwrap()) {
        let last = last_with_table(recording);
        assert!(
            last.contains("class=\"note status bad\"") && last.contains("✗ Two values are chosen")
        );
        assert!(last.contains("◆ also chosen") && last.contains("class=\"split\""));
        for once in [
            "members rival\"",
            ">highest reported to 1.Q, ignored<",
            ">Bug: Proposers insist",
        ] {
            assert_eq!(last.matches(once).count(), 1, "{once}");
        }
    }
}

#[test]
fn every_fault_has_a_caption_and_a_violation_has_the_last_one() {
    let captions = |mut scenario: Scenario| {
        // A built-in lesson has no commentary.
        scenario.id.clear();
        scenario.notes.truncate(1);
        let [recording, ..] = recordings(scenario);
        Vec::from_iter(recording.remarks.into_iter().map(|(_, [_, text])| text))
    };
    let mut scenario = seeded(5, 2);
    scenario.notes = built_in("hello").unwrap().notes;
    let all = captions(scenario).join(" ");
    for fault in [
        "C crashes",
        "A partition separates P, A and B from Q, C, D and E",
        "healed",
    ] {
        assert!(all.contains(fault), "{fault}: {all}");
    }
    let all = captions(built_in("amnesia").unwrap());
    assert!(
        all.iter()
            .any(|it| it.contains("crashes") && it.ends_with("promise has decreased.")),
        "{all:?}"
    );
    let last = captions(built_in("why-promise").unwrap()).pop().unwrap();
    assert!(
        last.starts_with("Two values are chosen") && last.ends_with("violates agreement."),
        "{last}"
    );
}

#[test]
fn a_lost_message_has_no_caption_after_a_violation() {
    let played = Played::of(built_in("why-promise").unwrap()).unwrap();
    let mut run = Script::of("html", &played, usize::MAX).unwrap().run;
    while run.cluster().failure(Invariant::Agreement).is_some() {
        run.step_back();
    }
    run.step();
    let (steps, lost) = (
        run.cursor().steps,
        run.cluster().in_flight().next().unwrap().id,
    );
    run.apply(Command::Drop {
        message: Selector::Id(lost),
    });
    assert!(matches!(
        run.events().iter().next_back().unwrap().fact,
        Fact::Lost { .. }
    ));
    let names = Names::new(&run.scenario().setup, run.cluster());
    assert_eq!(run.caption_since(steps, &names, &|_| false), None);
}

#[test]
fn five_cards_on_a_phone_distinguish_values_with_a_common_prefix() {
    let mut scenario = seeded(5, 1);
    for width in [326.0, 341.0, 356.0, 388.0] {
        let frame =
            Frame::new(width, 1.04 * width).of(&scenario.setup.processes, &arranged(&scenario));
        assert!(frame.cards().is_some(), "{width}");
    }
    for (_, command) in &mut scenario.script {
        if let Command::Propose { process, value } = command {
            *value = format!("leader=node-{}", process.0).into();
        }
    }
    for recording in recordings(scenario) {
        let texts = texts(&frame(&recording, recording.duration));
        assert!(
            texts.iter().all(|(text, _)| !text.ends_with("leader…")),
            "{texts:?}"
        );
    }
}

#[test]
fn cards_in_an_animation_have_room_for_ordinary_names() {
    for recording in recordings(seeded(5, LONG_NAMES_SEED)) {
        let width = recording.size.0;
        let texts = texts(&last_with_table(recording));
        // The name appears once on its card, and once in the table.
        let count = texts.iter().filter(|(text, _)| text == "Lisbon").count();
        assert_eq!(count, 2, "at {width} px");
    }
}

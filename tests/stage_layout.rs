//! Checks the layout of the stage, the area in which the cluster is drawn, after every step of the single-decree
//! scenarios and at several window sizes. Each message must be on its link (the line between its sender and receiver),
//! and no text may be covered or stick out of the stage.
//!
//! A card is the box that shows a process and its state. An outline surrounds the acceptors that have promised or voted
//! in a ballot, and a tag is an outline's label. A thread is a line from a proposer to the vote that it adopts. An
//! `Area` is a center with a half width and a half height.

// Some of the imported functions are deprecated, but they run the same layout code as the page, and return the parts
// that the tests need.
#![allow(deprecated)]

use paxos_playground::protocol::ProtocolName;
use paxos_playground::scenario::{BUILT_IN, Scenario, built_in};
use paxos_playground::simulation::{Cluster, Names};
use paxos_playground::view::area::Area;
use paxos_playground::view::arrange::arranged;
use paxos_playground::view::face::{Face, below, face};
use paxos_playground::view::flights::flights;
use paxos_playground::view::frame::{Frame, View};
use paxos_playground::view::geometry::{Point, Shape, Way};
use paxos_playground::view::outlines::{OutlineKind, crack, outlines};
use paxos_playground::view::partial_quorums::partial_quorums;
use paxos_playground::view::thread::{GivesWay, gives_way, threads};

/// Stage sizes in pixels: in windows of 1280×800, 1440×900 and 1920×1080, and on a 390×844 phone.
const STAGES: [(f64, f64); 4] = [
    (908.0, 396.0),
    (1068.0, 478.0),
    (1548.0, 656.0),
    (390.0, 466.0),
];
/// The stage on that phone when a long lesson caption and a space-time diagram of many processes take up room.
const LOW_STAGE: (f64, f64) = (390.0, 372.0);

/// The named bounding boxes of the processes and texts on the paused stage, and the number of messages that are off
/// their links.
struct Picture {
    nodes: Vec<(String, Area)>,
    texts: Vec<(String, Area)>,
    labels: Vec<(String, Area)>,
    tags: Vec<(String, Area)>,
    off_link: usize,
}

impl Picture {
    /// Lays out the stage. Returns `None` if it is so crowded that processes are drawn without text.
    fn of(scenario: &Scenario, cluster: &Cluster, (width, height): (f64, f64)) -> Option<Self> {
        let setup = &scenario.setup;
        let places = arranged(scenario);
        let frame = Frame::new(width, height)
            .of(&setup.processes, &places)
            .showing(View::default(), &places);
        let cards = frame.cards()?;
        let names = Names::new(setup, cluster).shortened(frame.shown());
        let figures: Vec<(Point, Shape)> = setup
            .processes
            .iter()
            .zip(&places)
            .map(|(spec, &place)| (frame.point(place), frame.shape(spec.roles)))
            .collect();
        let mut nodes = Vec::new();
        let mut texts = Vec::new();
        let mut written = Vec::new();
        for (id, &figure) in setup.ids().zip(&figures) {
            let spec = setup.spec(id);
            nodes.push((spec.name.to_string(), Area::around(figure)));
            let process = cluster.process(id).expect("no process joins late");
            let quorums = cluster.quorums();
            let Face { texts: all, .. } = match frame.caption(figure) {
                Some(caption) => {
                    written.push(caption);
                    below(&cards, &names, quorums, spec, process, caption.w)
                }
                None => face(&cards, &names, quorums, spec, process, None),
            };
            texts.extend(all.iter().map(|text| {
                let area = on_stage(text.area(), figure.0, cards.scale);
                (format!("“{}” on {}", text.says, spec.name), area)
            }));
        }
        let nodes_taken: Vec<Area> = figures.iter().map(|&figure| Area::around(figure)).collect();
        let taken: Vec<Area> = nodes_taken.iter().chain(&written).copied().collect();
        let (_, tags) = outlines(&names, &partial_quorums(cluster), &figures, frame, &taken);
        written.extend(tags.iter().map(|tag| tag.area));
        let taken: Vec<Area> = nodes_taken.iter().chain(&written).copied().collect();
        for thread in threads(&names, cluster, frame, &figures, &taken) {
            written.push(thread.area);
            texts.push((format!("“{}”", thread.says), thread.area));
        }
        let flights = flights(&names, cluster, usize::MAX, frame, &figures, &written, true);
        let tags: Vec<(String, Area)> = tags
            .into_iter()
            .map(|tag| (format!("“{}”", tag.text), tag.area))
            .collect();
        texts.extend(tags.iter().cloned());
        // A message shows its label if `below` is 0. Otherwise it is only a marker.
        let read = flights.iter().filter(|flight| flight.pose.below == 0);
        let labels = read.map(|flight| {
            let area = flight.label_area(flight.pose.at);
            (
                format!("“{}” to {}", flight.label, flight.envelope.to.0),
                area,
            )
        });
        Some(Self {
            nodes,
            texts,
            labels: labels.collect(),
            tags,
            off_link: flights
                .iter()
                .filter(|flight| !is_on(flight.way, flight.pose.at))
                .count(),
        })
    }

    /// Describes each overlap, each item outside the stage, and any messages that are off their links.
    fn problems(&self, (width, height): (f64, f64)) -> Vec<String> {
        let mut wrong = Vec::new();
        // Reports overlaps between two lists. `same` says that both are the same list, so that each pair is compared
        // only once.
        let mut apart = |ones: &[(String, Area)], others: &[(String, Area)], same: bool| {
            for (index, (one, area)) in ones.iter().enumerate() {
                let others = if same { &others[..index] } else { others };
                let covers = others.iter().filter(|(_, other)| area.covers(other) > 0.0);
                wrong.extend(covers.map(|(other, _)| format!("{one} and {other}")));
            }
        };
        apart(&self.labels, &self.labels, true);
        apart(&self.labels, &self.nodes, false);
        apart(&self.labels, &self.texts, false);
        apart(&self.texts, &self.texts, true);
        apart(&self.nodes, &self.nodes, true);
        apart(&self.tags, &self.nodes, false);
        for (what, Area { at, w, h }) in self.labels.iter().chain(&self.texts).chain(&self.nodes) {
            if at.x < *w || at.x + w > width || at.y < *h || at.y + h > height {
                wrong.push(format!("{what} leaves the stage"));
            }
        }
        if self.off_link > 0 {
            wrong.push(format!("{} messages are off their links", self.off_link));
        }
        wrong
    }
}

/// Converts an area from the coordinates of a card to those of the stage.
fn on_stage(Area { at, w, h }: Area, center: Point, scale: f64) -> Area {
    let at = Point {
        x: center.x + at.x * scale,
        y: center.y + at.y * scale,
    };
    Area {
        at,
        w: w * scale,
        h: h * scale,
    }
}

/// Returns whether a point lies on a line segment.
pub fn is_on(Way { start, end }: Way, at: Point) -> bool {
    let far = |one: Point, other: Point| (one.x - other.x).hypot(one.y - other.y);
    far(start, at) + far(at, end) - far(start, end) < 1e-6
}

/// Returns the built-in scenarios other than Multi-Paxos, which has its own layout.
fn single_decree_scenarios() -> impl Iterator<Item = Scenario> {
    let all = BUILT_IN.iter().filter_map(|(id, _)| built_in(id));
    all.filter(|scenario| scenario.setup.protocol != ProtocolName::MultiPaxos)
}

#[test]
fn nothing_overlaps_at_any_step_of_a_built_in_scenario() {
    let mut wrong = Vec::new();
    let mut stills = 0;
    for scenario in single_decree_scenarios() {
        for stage in STAGES.into_iter().chain([LOW_STAGE]) {
            let look = |cluster: &Cluster, _: &[_]| {
                let Some(picture) = Picture::of(&scenario, cluster, stage) else {
                    return;
                };
                stills += 1;
                for fault in picture.problems(stage) {
                    let now = cluster.now();
                    wrong.push(format!("{} {stage:?} {now}: {fault}", scenario.id));
                }
            };
            scenario.play(look).expect("the scenario is valid");
        }
    }
    assert!(stills > 4_000, "{stills}");
    wrong.dedup();
    assert!(
        wrong.is_empty(),
        "{} faults:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}

/// Returns a scenario with the given numbers of processes. `name` is part of each process name, and `value` of each
/// proposed value.
pub fn scenario_with(
    proposers: usize,
    acceptors: usize,
    learners: usize,
    name: &str,
    value: &str,
) -> Scenario {
    let processes = |role: &str, letter: &str, count: usize| -> Vec<String> {
        let process = |index| format!(r#"{{"id": "{letter}{name}{index}", "roles": ["{role}"]}}"#);
        (0..count).map(process).collect()
    };
    let all = [
        processes("proposer", "P", proposers),
        processes("acceptor", "A", acceptors),
        processes("learner", "L", learners),
    ];
    let propose = |index: usize| {
        let at = 130 * index;
        format!(
            r#"{{"at": {at}, "do": "propose", "process": "P{name}{index}", "value": "{value}{index}"}}"#
        )
    };
    let script: Vec<String> = (0..proposers).map(propose).collect();
    let text = format!(
        r#"{{"version": 1, "id": "crowd", "title": "Crowd", "processes": [{}], "script": [{}]}}"#,
        all.concat().join(","),
        script.join(",")
    );
    Scenario::parse(&text).expect("the scenario is valid")
}

#[test]
fn nothing_overlaps_with_up_to_nine_acceptors_or_long_names() {
    let mut wrong = Vec::new();
    let long = (
        "acceptor-eu-west-",
        "a value that is longer than one would think ",
    );
    let right_to_left = ("שרת", "ערך חדש");
    for (acceptors, (name, value)) in (1..=9).map(|count| (count, ("", "Hello"))).chain([
        (3, long),
        (5, long),
        (3, right_to_left),
    ]) {
        let scenario = scenario_with(2, acceptors, 1, name, value);
        for stage in STAGES {
            // On a phone, more than five acceptors in a row are drawn as symbols instead of cards, so skip those cases.
            if acceptors > 5 && stage.0 < stage.1 {
                continue;
            }
            let look = |cluster: &Cluster, _: &[_]| {
                let picture = Picture::of(&scenario, cluster, stage)
                    .expect("the cluster is small enough for cards");
                for fault in picture.problems(stage) {
                    wrong.push(format!(
                        "{acceptors} “{name}” {stage:?} {}: {fault}",
                        cluster.now()
                    ));
                }
            };
            scenario.play(look).expect("the scenario is valid");
        }
    }
    wrong.dedup();
    assert!(
        wrong.is_empty(),
        "{} faults:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}

#[test]
fn a_proposer_that_adopts_a_value_is_linked_to_the_reported_vote() {
    let scenario = built_in("late-proposer").expect("the scenario is built in");
    let mut adoptions = Vec::new();
    let look = |cluster: &Cluster, _: &[_]| {
        let name = |id| scenario.setup.spec(id).name.to_string();
        for GivesWay {
            proposer,
            acceptor,
            vote,
        } in gives_way(cluster)
        {
            adoptions.push((
                name(proposer),
                name(acceptor),
                cluster.text(vote.value).to_string(),
            ));
        }
    };
    scenario.play(look).expect("the scenario is valid");
    adoptions.dedup();
    assert_eq!(adoptions, [("Q".into(), "B".into(), "Hello".into())]);
}

#[test]
fn the_line_of_an_adoption_stays_with_a_counted_promise() {
    let text = "acceptors A B C\nP proposes x\nP prepare -> all\nP accept -> all\nQ proposes y\nQ prepare -> B C\nQ prepare -> A";
    let scenario = paxos_playground::scenario::Scenario::parse(text).expect("the script is valid");
    let mut acceptors = Vec::new();
    let look = |cluster: &Cluster, _: &[_]| {
        acceptors.extend(gives_way(cluster).iter().map(|it| Some(it.acceptor)));
    };
    scenario.play(look).expect("the scenario is valid");
    acceptors.dedup();
    assert_eq!(acceptors, [scenario.setup.id_of("B")]);
}

#[test]
fn two_chosen_values_have_two_outlines_and_a_crack() {
    let scenario = built_in("own-value-always").expect("the scenario is built in");
    let stage = STAGES[1];
    let places = arranged(&scenario);
    let frame = Frame::new(stage.0, stage.1).of(&scenario.setup.processes, &places);
    let mut cracks = Vec::new();
    let look = |cluster: &Cluster, _: &[_]| {
        let figures: Vec<(Point, Shape)> = scenario
            .setup
            .processes
            .iter()
            .zip(&places)
            .map(|(spec, &place)| (frame.point(place), frame.shape(spec.roles)))
            .collect();
        let all = partial_quorums(cluster);
        let names = Names::new(&scenario.setup, cluster);
        let (drawn, _) = outlines(&names, &all, &figures, frame, &[]);
        let rivals = drawn
            .iter()
            .filter(|outline| outline.kind == OutlineKind::Rival);
        cracks.push((rivals.count(), crack(&all, &figures).is_some()));
    };
    scenario.play(look).expect("the scenario is valid");
    cracks.dedup();
    assert_eq!(cracks, [(0, false), (2, true)]);
}

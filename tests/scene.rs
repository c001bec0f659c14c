//! Tests the scene, the tree of SVG elements from which both the web page and exported pictures draw the cluster. The
//! tests lay out runs at several sizes and inspect the elements.
//!
//! The stage is the drawing area. A card is the box that shows a process and its state; a process without room for a
//! card has a caption instead. The boundary is the straight line between the sides of a partition, and a cross marks a lost message.

use std::rc::Rc;
use std::sync::Arc;

use paxos_playground::base::{Amnesia, ProcessId, Roles};
use paxos_playground::export::Film;
use paxos_playground::history::Run;
use paxos_playground::scenario::{Place, Scenario, built_in};
use paxos_playground::simulation::{Command, Millis, Names, Selector};
use paxos_playground::view::area::Area;
use paxos_playground::view::description::Moment;
use paxos_playground::view::element::Element;
use paxos_playground::view::frame::{Frame, View};
use paxos_playground::view::geometry::Point;
use paxos_playground::view::scene::{Extent, Focus, Item, Layer, Layout, Scene, Stage};

mod routes;
mod signs;

fn run_until(id: &str, until: u64) -> Run {
    let mut run = Run::new(Arc::new(built_in(id).unwrap())).unwrap();
    run.run_until(Millis(until));
    run
}

fn laid_out(run: &Run, (width, height): (f64, f64)) -> (Layout, Scene) {
    let (scenario, cluster) = (run.scenario(), run.cluster());
    let size = Frame::new(width, height);
    let layout = Layout::of(scenario, cluster, size, Extent::Processes, View::default());
    let mut moment = Moment::new(&scenario.setup, cluster, layout.frame);
    moment.key_ballot = run.key_ballot();
    let scene = Stage::default().scene(&moment, layout.placement(&[]), Focus::default());
    (layout, scene)
}

fn scene(run: &Run, size: (f64, f64)) -> Scene {
    laid_out(run, size).1
}

/// Returns the element and its descendants, except those that only the page draws.
fn parts(element: &Element) -> Vec<&Element> {
    let children = element.children.iter().filter(|it| !it.is_page_only);
    [element]
        .into_iter()
        .chain(children.flat_map(parts))
        .collect()
}

fn attribute<'a>(element: &'a Element, name: &str) -> Option<&'a str> {
    let found = element.attributes.iter().find(|(known, _)| *known == name);
    found.map(|(_, value)| &**value)
}

fn has_class(element: &Element, class: &str) -> bool {
    attribute(element, "class").is_some_and(|all| all.split(' ').any(|own| own == class))
}

/// Returns all elements of one layer, except those that only the page draws.
fn drawn(scene: &Scene, layer: Layer) -> Vec<&Element> {
    let items = scene.items.iter().filter(|item| item.layer == layer);
    items.flat_map(|item| parts(&item.drawing)).collect()
}

/// Returns the contents of the text elements with this CSS class.
fn texts(scene: &Scene, class: &str) -> Vec<String> {
    let all = [Layer::Processes, Layer::Words].map(|layer| drawn(scene, layer));
    let all = all.into_iter().flatten();
    let text = |it| parts(it).iter().map(|part| &*part.text).collect();
    all.filter(|it| it.tag == "text" && attribute(it, "class") == Some(class))
        .map(text)
        .collect()
}

#[test]
fn the_last_frame_of_an_export_has_every_part_of_the_scene() {
    for (id, until, height) in [("late-proposer", 700, 376.0), ("log-lease", 600, 330.0)] {
        let run = run_until(id, until);
        let (scene, film) = (scene(&run, (680.0, height)), Film::of_run(&run).unwrap());
        let still = film.still(film.duration());
        let tree = roxmltree::Document::parse(&still).unwrap();
        let timers: Vec<Element> = scene.timers.iter().map(|timer| timer.draw()).collect();
        let items = scene.items.iter().flat_map(|item| parts(&item.drawing));
        let shapes = items
            .chain(timers.iter().flat_map(parts))
            .filter(|it| !["", "g"].contains(&it.tag) && attribute(it, "d") != Some(""));
        let is_in_frame = |shape: &&Element| {
            tree.descendants().any(|node| {
                let mut attributes = shape.attributes.iter();
                node.has_tag_name(shape.tag)
                    && attributes.all(|(name, value)| node.attribute(*name) == Some(value))
            })
        };
        let (found, missing): (Vec<_>, Vec<_>) = shapes.partition(is_in_frame);
        assert!(missing.is_empty() && found.len() > 20, "{id}: {missing:?}");
        assert_eq!(
            still.contains("class=\"countdown lease\""),
            id == "log-lease"
        );
    }
}

#[test]
fn small_cards_show_their_labels_and_the_displaced_value() {
    let run = run_until("late-proposer", 5_000);
    for size in [
        (1040.0, 470.0),
        (680.0, 340.0),
        (390.0, 430.0),
        (340.0, 400.0),
    ] {
        let scene = scene(&run, size);
        let labels = texts(&scene, "label");
        for word in ["promised", "voted"] {
            assert_eq!(
                labels
                    .iter()
                    .filter(|it| it.split(' ').next() == Some(word))
                    .count(),
                3,
                "{size:?}: {labels:?}"
            );
        }
        assert_eq!(texts(&scene, "old"), ["World"], "{size:?}");
    }
}

#[test]
fn a_long_ballot_is_not_truncated_on_a_card() {
    let mut scenario = built_in("late-proposer").unwrap();
    for spec in scenario
        .setup
        .processes
        .iter_mut()
        .filter(|it| it.roles.proposer)
    {
        spec.name = format!("{}17", spec.name).into();
    }
    let mut run = Run::new(Arc::new(scenario)).unwrap();
    run.run_until(Millis(5_000));
    let says = texts(&scene(&run, (680.0, 340.0)), "says");
    assert_eq!(
        says.iter().filter(|it| *it == "1.Q17").count(),
        3,
        "{says:?}"
    );
}

#[test]
fn a_phone_shows_an_adopted_value_in_full() {
    let run = run_until("highest-ballot-wins", 60_000);
    let says = texts(&scene(&run, (390.0, 470.0)), "says");
    assert!(says.iter().any(|it| it == "Tuesday"), "{says:?}");
    assert!(!says.iter().any(|it| it.contains('…')), "{says:?}");
}

#[test]
fn a_replacement_takes_the_position_of_its_predecessor_and_the_others_stay() {
    // Returns the position of each process, by name.
    let seats = |run: &Run| {
        let scene = scene(run, (690.0, 620.0));
        let seat = |it| {
            Some((
                attribute(it, "data-process")?.to_owned(),
                attribute(it, "transform")?.to_owned(),
            ))
        };
        drawn(&scene, Layer::Processes)
            .into_iter()
            .filter_map(seat)
            .collect::<std::collections::BTreeMap<_, _>>()
    };
    let mut run = run_until("live-cluster", 2_000);
    let mut expected = seats(&run);
    for (old, new) in [("A", "F"), ("B", "G"), ("C", "H"), ("D", "J"), ("F", "K")] {
        let (id, now) = (run.scenario().setup.id_of(old), run.cursor().time);
        let roles: Roles = run.cluster().roles(id.unwrap());
        run.add_server(roles, Place { x: 0.0, y: 0.0 }, id).unwrap();
        run.tidy();
        let mut during = seats(&run);
        let waiting = during.remove(new).unwrap();
        assert!(during == expected && expected.values().all(|seat| *seat != waiting));
        run.run_until(now.after(Millis(4_000)));
        let seat = expected.remove(old).unwrap();
        expected.insert(new.into(), seat);
        assert_eq!(seats(&run), expected);
    }
}

#[test]
fn a_candidate_shows_who_has_promised() {
    let mut run = run_until("live-cluster", 0);
    let mut seen = Vec::new();
    while run.cursor().time < Millis(1_000) && run.step() {
        seen.extend(texts(&scene(&run, (690.0, 620.0)), "detail"));
    }
    let promisers = |text: &String| {
        let names = text.strip_prefix("promised: ").or(text.strip_prefix("✓ "));
        Some(names?.split(' ').count())
    };
    assert_eq!(seen.iter().filter_map(promisers).max(), Some(2), "{seen:?}");
}

/// Parses the points of an SVG path, or the single point of a `translate`.
fn points(data: &str) -> Vec<Point> {
    let numbers = data.split(|it: char| !it.is_ascii_digit() && !".-".contains(it));
    let numbers: Vec<f64> = numbers.filter_map(|it| it.parse().ok()).collect();
    let point = |pair: &[f64]| Point {
        x: pair[0],
        y: pair[1],
    };
    numbers.chunks(2).map(point).collect()
}

#[test]
fn crosses_cover_no_text() {
    let mut crosses = 0;
    for inside in [
        &["A"][..],
        &["A", "Ann"],
        &["C", "Ann"],
        &["B", "C"],
        &["E", "Ben"],
    ] {
        let mut run = run_until("live-cluster", 2_000);
        let setup = run.scenario().setup.clone();
        let (one, other) = setup
            .ids()
            .partition(|id| inside.contains(&&*setup.spec(*id).name));
        run.apply(Command::Partition {
            groups: vec![one, other],
        });
        for time in (2_050..3_000).step_by(95) {
            run.run_until(Millis(time));
            for size in [(690.0, 620.0), (540.0, 424.0), (390.0, 300.0)] {
                let (layout, mut scene) = laid_out(&run, size);
                let written = scene.written.clone();
                let is_clear = |at, half| {
                    let area = Area {
                        at,
                        w: half,
                        h: half,
                    };
                    written.iter().all(|text| area.covers(text) == 0.0)
                };
                for cross in scene
                    .crosses(layout.placement(&[]), &run, &|_, _| None)
                    .children
                {
                    crosses += 1;
                    let at = points(attribute(&cross, "transform").unwrap())[0];
                    assert!(
                        is_clear(
                            at,
                            if layout.frame.has_captions() {
                                9.0
                            } else {
                                5.0
                            }
                        ),
                        "{inside:?} at {time} on {size:?}"
                    );
                }
            }
        }
    }
    assert!(crosses > 100, "{crosses}");
}

#[test]
fn five_processes_with_combined_roles_have_cards_on_a_phone() {
    let text = r#"{"version": 1, "processes": [{"id": "P", "roles": ["proposer", "learner"]},
        {"id": "A", "roles": ["acceptor"]}, {"id": "B", "roles": ["acceptor"]},
        {"id": "C", "roles": ["acceptor", "learner"]}, {"id": "D", "roles": ["proposer", "acceptor", "learner"]}]}"#;
    let scenario = Scenario::parse(text).unwrap();
    let cluster = scenario.cluster().unwrap();
    let mut without = Vec::new();
    for extent in [Extent::Plane, Extent::Processes] {
        for height in (300..620).step_by(20) {
            let size = Frame::new(390.0, f64::from(height));
            let layout = Layout::of(&scenario, &cluster, size, extent, View::default());
            without.extend(layout.frame.cards().is_none().then_some((extent, height)));
        }
    }
    assert_eq!(without, []);
}

#[test]
fn a_waiting_replacement_covers_no_other_server() {
    for old in ["A", "B", "C", "D", "E"] {
        let mut run = run_until("live-cluster", 2_000);
        let id = run.scenario().setup.id_of(old);
        let roles = run.cluster().roles(id.unwrap());
        run.add_server(roles, Place { x: 0.0, y: 0.0 }, id).unwrap();
        run.tidy();
        for size in [
            (690.0, 620.0),
            (690.0, 340.0),
            (390.0, 300.0),
            (390.0, 240.0),
        ] {
            let (layout, _) = laid_out(&run, size);
            let (new, others) = layout.placement(&[]).figures.split_last().unwrap();
            let areas = |figure| {
                Vec::from_iter(
                    [Area::around(figure)]
                        .into_iter()
                        .chain(layout.frame.text_below(figure)),
                )
            };
            let covers = |other: &Area| areas(*new).iter().any(|it| it.covers(other) > 0.0);
            let covered = others.iter().flat_map(|it| areas(*it)).find(covers);
            assert_eq!(covered, None, "{old} on {size:?}");
        }
    }
}

#[test]
fn a_new_value_redraws_only_what_it_changes() {
    let mut run = run_until("duel", 0);
    let (layout, _) = laid_out(&run, (900.0, 500.0));
    let mut stage = Stage::default();
    let mut links = Vec::new();
    for until in (0..400).step_by(20) {
        run.run_until(Millis(until));
        let mut moment = Moment::new(&run.scenario().setup, run.cluster(), layout.frame);
        moment.key_ballot = run.key_ballot();
        let cached = stage.scene(&moment, layout.placement(&[]), Focus::default());
        assert_eq!(cached.items, scene(&run, (900.0, 500.0)).items, "{until}");
        links.extend(cached.items.into_iter().find(|it| it.layer == Layer::Links));
    }
    assert_eq!(run.cluster().values().len(), 2);
    assert!(Rc::ptr_eq(&links[0].drawing, &links[19].drawing));
}

#[test]
fn a_value_is_shortened_anew_when_a_similar_one_is_proposed() {
    let mut run = run_until("duel", 0);
    let (layout, _) = laid_out(&run, (900.0, 500.0));
    let mut stage = Stage::default();
    for (name, value) in [("P", "set leader=node-17"), ("Q", "set leader=node-42")] {
        let (process, value) = (run.scenario().setup.id_of(name).unwrap(), value.into());
        run.apply(Command::Propose { process, value });
        let mut moment = Moment::new(&run.scenario().setup, run.cluster(), layout.frame);
        moment.key_ballot = run.key_ballot();
        let cached = stage.scene(&moment, layout.placement(&[]), Focus::default());
        assert_eq!(cached.items, scene(&run, (900.0, 500.0)).items, "{name}");
    }
}

#[test]
fn messages_fly_under_the_captions_of_processes_without_cards() {
    let (layout, scene) = laid_out(&run_until("duel", 960), (390.0, 240.0));
    assert!(layout.frame.cards().is_none());
    let captions = |layer| {
        let all = drawn(&scene, layer).into_iter();
        all.filter(|it| attribute(it, "class") == Some("caption"))
            .count()
    };
    assert_eq!(captions(Layer::Processes), 0);
    assert!(captions(Layer::Words) >= 5);
}

#[test]
fn a_role_is_named_below_a_process_only_if_it_fits() {
    let acceptors = ["A", "B", "C", "D", "E", "F", "G"];
    let acceptors = acceptors.map(|id| format!(r#"{{"id": "{id}", "roles": ["acceptor"]}}"#));
    let text = format!(
        r#"{{"version": 1, "processes": [{{"id": "P", "roles": ["proposer"]}},
        {{"id": "Q", "roles": ["proposer"]}}, {}, {{"id": "L", "roles": ["learner"]}}]}}"#,
        acceptors.join(", ")
    );
    let run = Run::new(Arc::new(Scenario::parse(&text).unwrap())).unwrap();
    let (layout, scene) = laid_out(&run, (390.0, 420.0));
    assert!(layout.frame.cards().is_none() && layout.frame.upright());
    assert_eq!(texts(&scene, "caption"), ["learner"]);
}

#[test]
fn the_stage_has_one_emphasis_at_a_time() {
    for id in [
        "late-proposer",
        "duel",
        "own-value-always",
        "ps-five-acceptors",
    ] {
        let (mut run, mut emphasized) = (run_until(id, 0), 0);
        while run.cursor().time < Millis(3_000) && run.step() {
            let scene = scene(&run, (1040.0, 470.0));
            let count = |layer, class: &str| {
                let paths = drawn(&scene, layer)
                    .into_iter()
                    .filter(|it| it.tag == "path");
                paths.filter(|it| has_class(it, class)).count()
            };
            // An emphasis is an outline around a quorum, or a line from a proposer to the vote that it adopts.
            let emphases = count(Layer::Quorums, "members") + count(Layer::Threads, "line");
            // Two chosen values are one emphasis with two outlines.
            let most = 1 + usize::from(scene.is_split);
            assert!(emphases <= most, "{id} at {}", run.cursor().time);
            emphasized += emphases;
        }
        // A duel chooses nothing and never stalls.
        assert_eq!(emphasized > 5, id != "duel", "{id}");
    }
}

#[test]
fn a_crashed_card_says_down() {
    let says_down = |run: &Run| {
        let scene = scene(run, (1040.0, 470.0));
        // This layer is painted over messages.
        drawn(&scene, Layer::Words)
            .iter()
            .any(|it| it.text == "down")
    };
    assert!(!says_down(&run_until("one-boss", 10)));
    assert!(says_down(&run_until("one-boss", 100)));
    let mut run = run_until("live-cluster", 100);
    assert!(!says_down(&run));
    run.apply(Command::Crash {
        process: ProcessId(0),
        amnesia: Amnesia::NONE,
    });
    assert!(says_down(&run));
}

#[test]
fn switching_manual_delivery_brings_back_no_cross() {
    let crosses = |run: &Run| {
        let (layout, mut scene) = laid_out(run, (900.0, 500.0));
        scene
            .crosses(layout.placement(&[]), run, &|_, _| None)
            .children
            .len()
    };
    let drop_one = |run: &mut Run| {
        let message = Selector::Id(run.cluster().under_way().next().unwrap().id);
        run.apply(Command::Drop { message });
    };
    let mut run = run_until("hello", 1);
    drop_one(&mut run);
    assert_eq!(crosses(&run), 1);
    run.run_until(Millis(100));
    let mut run = run.in_hand().unwrap();
    assert_eq!(crosses(&run), 0);
    drop_one(&mut run);
    assert_eq!(crosses(&run), 1);
    run.apply(Command::Release { message: None });
    assert_eq!(crosses(&run), 0);
}

#[test]
fn a_vote_shows_its_ballot_at_every_size() {
    let mut forms = Vec::new();
    for (acceptors, value) in [
        (3, "Tuesday"),
        (5, "a value that is rather long"),
        (9, "banana"),
        (16, "tea"),
    ] {
        let scenario = crate::stage_layout::scenario_with(2, acceptors, 1, "", value);
        let mut run = Run::new(Arc::new(scenario)).unwrap();
        while run.step() {
            for size in [
                (1280.0, 620.0),
                (680.0, 400.0),
                (900.0, 300.0),
                (390.0, 470.0),
            ] {
                let (layout, scene) = laid_out(&run, size);
                forms.extend(
                    layout
                        .frame
                        .cards()
                        .map(|cards| cards.form)
                        .filter(|it| !forms.contains(it)),
                );
                let names = Names::new(&run.scenario().setup, run.cluster());
                for (id, process) in run.cluster().processes() {
                    let Some(vote) = process.node.acceptor().and_then(|it| it.vote()) else {
                        continue;
                    };
                    let is_own =
                        |item: &&Item| item.index == id.0 && item.layer >= Layer::Processes;
                    let own = scene
                        .items
                        .iter()
                        .filter(is_own)
                        .flat_map(|item| parts(&item.drawing));
                    let text: String = own.map(|it| &*it.text).collect();
                    let (ballot, has_card) = (
                        names.ballot_text(vote.ballot),
                        layout.frame.cards().is_some(),
                    );
                    // A card shows the ballot after the promise. A caption may share it with the promise.
                    let promised = process.node.acceptor().unwrap().promised();
                    let least = 1 + usize::from(has_card && promised == Some(vote.ballot));
                    let shows_vote = has_card || text.contains(&value[..1]) && text.len() > 3;
                    assert!(
                        !shows_vote || text.matches(&ballot).count() >= least,
                        "{size:?}: {text}"
                    );
                }
            }
        }
    }
    assert_eq!(forms.len(), 5, "{forms:?}");
}

//! Checks the geometry of the sandbox's drawing for generated clusters at several canvas sizes: messages and their
//! labels, outlines around sets of acceptors, the walls that mark a partition, and cards (the boxes that show a process
//! and its state).
//!
//! A link here is the line between two processes, along which messages move. An `Area` is a center with a half width
//! and a half height.

// Some of the imported functions are deprecated, but they run the same layout code as the page, and return the parts
// that the tests need.
#![allow(deprecated)]

use paxos_playground::base::ProcessId;
use paxos_playground::scenario::{Scenario, built_in};
use paxos_playground::simulation::{Cluster, Command, Names, Roles};
use paxos_playground::view::area::Area;
use paxos_playground::view::arrange::arranged;
use paxos_playground::view::cards::{Cards, Form};
use paxos_playground::view::face::face;
use paxos_playground::view::flights::{Flight, flights};
use paxos_playground::view::frame::{Frame, View};
use paxos_playground::view::geometry::{Point, Shape};
use paxos_playground::view::scene::{Extent, Layout};
use paxos_playground::view::traffic::{Label, choose};
use paxos_playground::view::wall::Split;

use crate::stage_layout::{is_on, scenario_with};

/// Canvas sizes in pixels: in a 1280×800 window, in a 1366×650 window, beside the event list, in a 680 px embed, and on
/// a phone.
const CANVASES: [(f64, f64); 5] = [
    (1280.0, 626.0),
    (1366.0, 476.0),
    (908.0, 410.0),
    (678.0, 420.0),
    (390.0, 556.0),
];

/// The center and shape of each process, indexed by process id.
type Figures = Vec<(Point, Shape)>;

fn figures(scenario: &Scenario, frame: Frame) -> Figures {
    let figure = |(id, place)| {
        let shape = frame.shape(scenario.setup.spec(id).roles);
        (frame.kept_inside(frame.point(place), shape), shape)
    };
    scenario
        .setup
        .ids()
        .zip(arranged(scenario))
        .map(figure)
        .collect()
}

/// Returns the layouts of clusters with up to three proposers, nine acceptors and two learners, at every canvas size.
fn layouts() -> Vec<(Scenario, Frame, Figures)> {
    let mut all = Vec::new();
    for (proposers, acceptors, learners) in
        (1..=3).flat_map(|p| (1..=9).map(move |a| (p, a, (p + a) % 3)))
    {
        let value = if acceptors % 2 == 0 {
            "a value that is rather long"
        } else {
            "cats"
        };
        let scenario = scenario_with(proposers, acceptors, learners, "", value);
        for (width, height) in CANVASES {
            let frame = Frame::new(width, height).canvas(&scenario.setup.processes);
            let frame = frame.showing(View::default(), &arranged(&scenario));
            all.push((scenario.clone(), frame, figures(&scenario, frame)));
        }
    }
    all
}

fn assert_no_overlap(areas: &[Area], about: &str) {
    for (index, area) in areas.iter().enumerate() {
        assert!(
            areas[..index].iter().all(|other| area.covers(other) == 0.0),
            "{about}: {area:?}"
        );
    }
}

/// Describes a layout for assertion messages.
fn about(scenario: &Scenario, frame: Frame) -> String {
    format!(
        "{} processes on {}×{}",
        scenario.setup.processes.len(),
        frame.width,
        frame.height
    )
}

#[test]
fn messages_stay_on_their_links_and_no_label_covers_a_label_or_a_node() {
    let (mut moments, mut labelled) = (0, 0);
    for (scenario, frame, figures) in layouts() {
        let nodes: Vec<Area> = figures.iter().copied().map(Area::around).collect();
        let about = about(&scenario, frame);
        let look = |cluster: &Cluster, _: &[_]| {
            let names = Names::new(&scenario.setup, cluster).shortened(frame.shown());
            let all = |still| flights(&names, cluster, usize::MAX, frame, &figures, &[], still);
            // The messages as drawn when playback is paused, and when it is running.
            let (resting, moving) = (all(true), all(false));
            assert!(
                resting
                    .iter()
                    .all(|flight| is_on(flight.way, flight.pose.at)),
                "{about}"
            );
            let shown = resting.iter().filter(|flight| flight.labelled);
            let shown: Vec<Area> = shown
                .map(|flight| flight.label_area(flight.pose.at))
                .collect();
            moments += usize::from(!resting.is_empty());
            labelled += usize::from(!shown.is_empty());
            assert_no_overlap(&[&shown[..], &nodes].concat(), &about);

            let label = |flight: &Flight| Label {
                area: flight.label_area(flight.at(cluster.now().0 as f64, None)),
                group: flight.group(),
                shown: flight.envelope.id.0.is_multiple_of(2),
            };
            let mut labels: Vec<Label> = moving.iter().map(label).collect();
            // `choose` decides which labels are shown. At most one label per group may be shown.
            choose(&mut labels, &nodes, (frame.width, frame.height));
            labels.retain(|label| label.shown);
            assert_no_overlap(
                &labels
                    .iter()
                    .map(|label| label.area)
                    .chain(nodes.clone())
                    .collect::<Vec<_>>(),
                &about,
            );
            assert!(labels.iter().all(|one| {
                labels
                    .iter()
                    .filter(|other| other.group == one.group)
                    .count()
                    == 1
            }));
        };
        scenario.play(look).expect("the scenario is valid");
    }
    assert!(
        labelled * 10 > moments * 9,
        "{labelled} of {moments} paused moments have a label"
    );
}

#[test]
fn a_position_maps_to_the_same_point_regardless_of_the_cluster() {
    for (scenario, frame, _) in layouts() {
        let blank = Frame::new(frame.width, frame.height).canvas(&[]);
        for (x, y) in [(0.2, 0.2), (0.5, 0.8), (0.8, 0.5)] {
            let (x, y) = (x * frame.width, y * frame.height);
            let landed = frame.point(blank.place(Point { x, y }));
            assert!(
                (landed.x - x).hypot(landed.y - y) < 0.01,
                "{}",
                about(&scenario, frame)
            );
        }
    }
}

/// Returns the shortest gap between a proposer and an acceptor, along the direction of the stage.
fn free_path(scenario: &Scenario, layout: &Layout) -> f64 {
    let figures = layout.placement(&[]).figures;
    let with = |roles| {
        scenario
            .setup
            .processes
            .iter()
            .zip(figures)
            .filter(move |(spec, _)| spec.roles == roles)
            .map(|(_, &figure)| Area::around(figure))
    };
    let gap = |from: Area, to: Area| {
        if layout.frame.upright() {
            to.at.y - to.h - from.at.y - from.h
        } else {
            to.at.x - to.w - from.at.x - from.w
        }
    };
    with(Roles::PROPOSER)
        .flat_map(|from| with(Roles::ACCEPTOR).map(move |to| gap(from, to)))
        .fold(f64::MAX, f64::min)
}

fn layout(scenario: &Scenario, (width, height): (f64, f64), extent: Extent) -> Layout {
    Layout::of(
        scenario,
        &scenario.cluster().unwrap(),
        Frame::new(width, height),
        extent,
        View::default(),
    )
}

#[test]
fn messages_have_a_free_path_on_a_desktop_in_a_column_and_on_a_phone() {
    let stages = [
        ((908.0, 620.0), 220.0),
        ((994.0, 476.0), 220.0),
        ((678.0, 400.0), 150.0),
        ((646.0, 382.0), 150.0),
        ((680.0, 700.0), 150.0),
        ((390.0, 540.0), 130.0),
        ((390.0, 470.0), 130.0),
        ((388.0, 440.0), 130.0),
        ((366.0, 410.0), 130.0),
        ((356.0, 440.0), 130.0),
    ];
    let generated = (1..=9).flat_map(|acceptors| {
        [1, 2].map(|proposers| scenario_with(proposers, acceptors, 1, "", "cats"))
    });
    let lessons = ["hello", "one-boss", "late-proposer"].map(|id| built_in(id).unwrap());
    let mut faults = Vec::new();
    for scenario in generated.chain(lessons) {
        let is_large = scenario
            .setup
            .processes
            .iter()
            .filter(|spec| spec.roles.acceptor)
            .count()
            > 5;
        for (size, least) in stages {
            for extent in [Extent::Processes, Extent::Plane] {
                let layout = layout(&scenario, size, extent);
                let path = free_path(&scenario, &layout);
                let has_cards = layout.frame.cards().is_some_and(|cards| cards.scale >= 1.0);
                let has_room = if is_large {
                    path >= least * 2.0 / 3.0
                } else {
                    path >= least && has_cards
                };
                assert_eq!(layout.frame.upright(), size.0 < 400.0);
                faults.extend((!has_room).then(|| {
                    format!(
                        "{} {}, {extent:?}: {path:.0}",
                        scenario.id,
                        about(&scenario, layout.frame)
                    )
                }));
            }
        }
    }
    assert_eq!(faults, [""; 0]);
}

#[test]
fn five_acceptors_keep_their_cards_in_a_low_frame() {
    let scenario = scenario_with(2, 5, 1, "", "cats");
    for width in (570..1_000).step_by(10) {
        for height in [240.0, 300.0, 340.0] {
            for extent in [Extent::Processes, Extent::Plane] {
                let frame = layout(&scenario, (width.into(), height), extent).frame;
                assert!(frame.cards().is_some(), "{}", about(&scenario, frame));
            }
        }
    }
}

#[test]
fn a_ring_of_servers_never_turns_and_has_room_for_labels_on_a_desktop() {
    let servers = Vec::from_iter((1..=5).map(|number| {
        format!(r#"{{"id": "S{number}", "roles": ["proposer", "acceptor", "learner"]}}"#)
    }));
    let scenario = Scenario::parse(&format!(
        r#"{{"version": 1, "processes": [{}]}}"#,
        servers.join(",")
    ))
    .unwrap();
    for size in [(980.0, 620.0), (646.0, 382.0), (366.0, 410.0)] {
        for extent in [Extent::Processes, Extent::Plane] {
            let layout = layout(&scenario, size, extent);
            let cards = Vec::from_iter(
                layout
                    .placement(&[])
                    .figures
                    .iter()
                    .copied()
                    .map(Area::around),
            );
            assert!(
                layout.frame.cards().is_some()
                    && cards[1..].iter().all(|card| card.at.y > cards[0].at.y),
                "{size:?}"
            );
            let with_label = Vec::from_iter(cards.iter().map(|card| Area {
                w: card.w + 60.0,
                h: card.h + 20.0,
                ..*card
            }));
            assert_no_overlap(
                if size.0 > 900.0 { &with_label } else { &cards },
                &about(&scenario, layout.frame),
            );
        }
    }
}

#[test]
fn every_partition_has_a_wall() {
    for (scenario, frame, figures) in layouts() {
        for sides in [2, 3] {
            let side = |side| {
                scenario
                    .setup
                    .ids()
                    .filter(|id| id.0 % sides == side)
                    .collect::<Vec<_>>()
            };
            let groups = (0..sides)
                .map(side)
                .filter(|side| !side.is_empty())
                .collect();
            let mut cluster = scenario.cluster().expect("the scenario is valid");
            cluster.apply(Command::Partition { groups }, &mut Vec::new());
            let figure = |id: ProcessId| figures[usize::from(id.0)];
            let wall = Split::of(&cluster, figure, frame).path(&figure, frame);
            let (path, _) = wall.expect("the network is split");
            assert!(path.starts_with('M') && !path.contains("NaN"), "{path}");
        }
    }
}

#[test]
fn an_acceptor_card_always_labels_its_promise_and_its_vote() {
    for (scenario, frame, _) in layouts() {
        let Some(cards) = frame.cards() else { continue };
        let look = |cluster: &Cluster, _: &[_]| {
            let names = Names::new(&scenario.setup, cluster).shortened(frame.shown());
            for (id, process) in cluster
                .processes()
                .filter(|&(id, _)| cluster.roles(id) == Roles::ACCEPTOR)
            {
                let face = face(
                    &cards,
                    &names,
                    cluster.quorums(),
                    scenario.setup.spec(id),
                    process,
                    None,
                );
                let labels = face.texts.iter().filter(|text| text.kind == "label");
                assert_eq!(labels.count(), 2, "{:?}", face.texts);
            }
        };
        scenario.play(look).expect("the scenario is valid");
    }
}

#[test]
fn the_quorum_bar_touches_neither_a_slot_nor_the_border() {
    let scenario = Scenario::parse(
        r#"{"version": 1, "processes": [{"id": "S", "roles": ["proposer", "acceptor", "learner"]},
            {"id": "T", "roles": ["proposer", "acceptor"]}, {"id": "P", "roles": ["proposer"]}],
            "script": [{"at": 0, "do": "propose", "process": "S", "value": "x"},
            {"at": 0, "do": "propose", "process": "T", "value": "y"},
            {"at": 0, "do": "propose", "process": "P", "value": "z"}]}"#,
    )
    .unwrap();
    let mut bars = 0;
    let look = |cluster: &Cluster, _: &[_]| {
        let names = Names::new(&scenario.setup, cluster);
        for form in [
            Form::Wide,
            Form::Compact,
            Form::Small,
            Form::Flat,
            Form::Tall,
        ] {
            let cards = Cards { form, scale: 1.0 };
            for (id, process) in cluster.processes() {
                let spec = scenario.setup.spec(id);
                let face = face(&cards, &names, cluster.quorums(), spec, process, None);
                let Some(meter) = face.meter else { continue };
                let clear = meter.area.grown(2.0);
                assert!(
                    face.slots
                        .iter()
                        .all(|slot| slot.area.covers(&clear) == 0.0),
                    "{form:?}"
                );
                let (_, bottom) = cards.natural(spec.roles);
                assert!(clear.at.y + clear.h <= bottom, "{form:?}");
                bars += 1;
            }
        }
    };
    scenario.play(look).expect("the scenario is valid");
    assert!(bars > 0);
}

#[test]
fn a_short_name_is_not_truncated() {
    ["Boss", "A14", "A9"]
        .into_iter()
        .for_each(assert_name_is_not_truncated);
}

fn assert_name_is_not_truncated(name: &str) {
    let mut scenario = built_in("one-boss").expect("the scenario is built in");
    let boss = scenario
        .setup
        .id_of("Boss")
        .expect("the scenario has a process named Boss");
    scenario.setup.processes[usize::from(boss.0)].name = name.into();
    let cluster = scenario.cluster().expect("the scenario is valid");
    for (width, height) in CANVASES.into_iter().chain([(678.0, 340.0)]) {
        let frame = Frame::new(width, height).of(&scenario.setup.processes, &arranged(&scenario));
        let (names, process) = (
            Names::new(&scenario.setup, &cluster),
            cluster.process(boss).unwrap(),
        );
        let face = face(
            &frame.cards().unwrap(),
            &names,
            cluster.quorums(),
            scenario.setup.spec(boss),
            process,
            None,
        );
        assert_eq!(face.texts[0].says.to_string(), name, "at {width}");
    }
}

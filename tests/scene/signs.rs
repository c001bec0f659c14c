//! Tests the signs of quorums and partitions, and the cards of servers and of five acceptors on a phone.

use paxos_playground::view::geometry::Shape;

use super::*;

const SIZES: [(f64, f64); 4] = [
    (920.0, 660.0),
    (680.0, 410.0),
    (390.0, 450.0),
    (360.0, 400.0),
];

fn with_class<'a>(scene: &'a Scene, layer: Layer, class: &str) -> Vec<&'a Element> {
    let mut all = drawn(scene, layer);
    all.retain(|element| has_class(element, class));
    all
}

fn content(element: &Element) -> String {
    let text: String = parts(element).iter().map(|part| &*part.text).collect();
    text.trim().to_owned()
}

/// Returns the least distance between two of these processes, or from one to the edge of the stage.
fn clearance(figures: &[(Point, Shape)], (width, height): (f64, f64)) -> f64 {
    let areas = Vec::from_iter(figures.iter().copied().map(Area::around));
    let mut least = f64::MAX;
    for (index, &Area { at, w, h }) in areas.iter().enumerate() {
        let edges = [at.x - w, at.y - h, width - at.x - w, height - at.y - h];
        let gaps = areas[..index].iter().map(|other| {
            let across = (at.x - other.at.x).abs() - w - other.w;
            across.max((at.y - other.at.y).abs() - h - other.h)
        });
        least = gaps.chain(edges).fold(least, f64::min);
    }
    least
}

#[test]
fn both_quorums_of_two_chosen_values_have_a_label_with_a_spoke_to_each_member() {
    let run = run_until("why-promise", 60_000);
    for size in SIZES {
        let scene = scene(&run, size);
        for (class, value, ballot) in [("chosen", "World", "1.Q"), ("rival", "Hello", "1.P")] {
            let own = |layer, kind| {
                let mut all = with_class(&scene, layer, kind);
                all.retain(|element| has_class(element, class));
                all
            };
            let spokes = attribute(own(Layer::Quorums, "members")[0], "d").unwrap();
            // Each spoke is one curve.
            assert_eq!(spokes.matches('C').count(), 2, "{size:?}");
            // A phone has no room for the ballot.
            let mut label = format!("{value} chosen");
            if !Frame::new(size.0, size.1).compact() {
                label += &format!(" in {ballot}");
            } else if class == "chosen" {
                label += " first";
            }
            assert_eq!(content(own(Layer::Tags, "tag")[0]), label, "{size:?}");
        }
        assert!(with_class(&scene, Layer::Tags, "seal").is_empty());
    }
}

#[test]
fn two_chosen_values_have_free_labels_and_only_servers_have_signs_instead_of_spokes() {
    let processes = |names: &str, roles: &[&str]| {
        let process = |id| serde_json::json!({ "id": id, "roles": roles });
        Vec::from_iter(names.split_whitespace().map(process))
    };
    let apart = |acceptors| {
        let proposers = processes("P Q", &["proposer"]);
        [proposers, processes(acceptors, &["acceptor"])].concat()
    };
    let servers = processes("P Q R S T", &["proposer", "acceptor", "learner"]);
    for all in [
        apart("A"),
        apart("A B C"),
        apart("A B C D E"),
        apart("A B C D E F G H J"),
        servers,
    ] {
        let file = serde_json::json!({
            "version": 1, "processes": all, "rules": { "break": ["own-value-always"] },
            "script": [
                { "at": 0, "do": "propose", "process": "P", "value": "pizza" },
                { "at": 400, "do": "propose", "process": "Q", "value": "sushi" },
            ],
        });
        let scenario = Scenario::parse(&file.to_string()).unwrap();
        let mut run = Run::new(Arc::new(scenario)).unwrap();
        run.run_until(Millis(2_000));
        for size in SIZES {
            let (layout, scene) = laid_out(&run, size);
            let number = |plate, name| attribute(plate, name).unwrap().parse::<f64>().unwrap();
            let plates = with_class(&scene, Layer::Tags, "plate");
            assert_eq!(plates.len(), 2, "{all:?} at {size:?}");
            let signs = with_class(&scene, Layer::Tags, "seal");
            let center = |sign: &&Element| {
                ["cx", "cy"].map(|name| attribute(&sign.children[0], name).unwrap().to_owned())
            };
            // A member of both quorums has two signs, and neither hides the other.
            let centers = std::collections::BTreeSet::from_iter(signs.iter().map(center));
            assert_eq!(centers.len(), signs.len(), "{all:?} at {size:?}");
            let has_spokes = signs.is_empty();
            let is_servers = all[0]["roles"].as_array().unwrap().len() > 1;
            assert_eq!(has_spokes, !is_servers, "{all:?} at {size:?}");
            let mut taken = Vec::from_iter(
                layout
                    .placement(&[])
                    .figures
                    .iter()
                    .copied()
                    .map(Area::around),
            );
            for plate in plates {
                let (w, h) = (number(plate, "width") / 2.0, number(plate, "height") / 2.0);
                let (x, y) = (number(plate, "x") + w, number(plate, "y") + h);
                let label = Area {
                    at: Point { x, y },
                    w,
                    h,
                };
                let is_free = taken.iter().all(|area| label.covers(area) == 0.0);
                assert!(is_free && label.is_inside(size), "{all:?} at {size:?}");
                taken.push(label);
            }
        }
    }
}

#[test]
fn a_process_that_knows_only_its_own_vote_does_not_judge_the_ballot() {
    for time in (0..600).step_by(20) {
        let run = run_until("late-proposer", time);
        let (layout, _) = laid_out(&run, SIZES[0]);
        let setup = &run.scenario().setup;
        let id = setup.id_of("B").unwrap();
        let known = run.known_by(id);
        let mut moment = Moment::new(setup, &known, layout.frame);
        (moment.viewer, moment.key_ballot) = (Some(id), run.key_ballot());
        let scene = Stage::default().scene(&moment, layout.placement(&[]), Focus::default());
        assert!(with_class(&scene, Layer::Tags, "tag").is_empty(), "{time}");
    }
}

#[test]
fn every_partition_has_a_divider_or_signs_that_tell_its_sides_apart() {
    let (mut dividers, mut cut_off, mut numbered) = (0, 0, 0);
    for id in ["live-cluster", "minority-partition"] {
        let sides_of: [fn(u16) -> u16; 4] = [|id| id.min(1), |id| id % 2, |id| id % 3, |id| id / 4];
        for side_of in sides_of {
            let mut run = run_until(id, 0);
            let ids = Vec::from_iter(run.scenario().setup.ids());
            let side =
                |side| Vec::from_iter(ids.iter().copied().filter(|id| side_of(id.0) == side));
            let groups = Vec::from_iter((0..3).map(side).filter(|side| !side.is_empty()));
            let minority = match &groups[..] {
                [one, other] if one.len() != other.len() => Some(one.len().min(other.len())),
                _ => None,
            };
            run.apply(Command::Partition { groups });
            for size in SIZES {
                let scene = scene(&run, size);
                let signs = with_class(&scene, Layer::Tags, "parted");
                let numbers = Vec::from_iter(signs.into_iter().map(content));
                if !with_class(&scene, Layer::Boundary, "wall").is_empty() {
                    assert_eq!(numbers, [""], "{id} on {size:?}");
                    dividers += 1;
                    continue;
                }
                if let Some(count) = minority {
                    assert_eq!(numbers, vec!["cut off"; count], "{id} on {size:?}");
                    cut_off += 1;
                    continue;
                }
                let mut expected =
                    Vec::from_iter(ids.iter().map(|id| (side_of(id.0) + 1).to_string()));
                expected.sort();
                let sizes = |numbers: &[String]| {
                    let mut sizes = Vec::from_iter(numbers.chunk_by(String::eq).map(<[_]>::len));
                    sizes.sort_unstable();
                    sizes
                };
                assert_eq!(sizes(&numbers), sizes(&expected), "{id} on {size:?}");
                numbered += 1;
            }
        }
    }
    assert!(
        dividers > 0 && cut_off > 0 && numbered > 0,
        "{dividers}, {cut_off} and {numbered}"
    );
}

#[test]
fn a_server_card_shows_its_role_its_ballot_and_its_lease() {
    let run = run_until("log-lease", 425);
    for size in SIZES {
        let scene = scene(&run, size);
        assert_eq!(
            texts(&scene, "doing"),
            ["leader", "follower", "follower"],
            "{size:?}"
        );
        assert_eq!(texts(&scene, "says"), ["1.A"; 3], "{size:?}");
        let mut labels = texts(&scene, "label");
        labels.retain(|label| label != "ballot");
        assert_eq!(labels, ["lease", "grant", "grant"], "{size:?}");
    }
}

#[test]
fn a_long_name_does_not_hide_the_role_of_an_idle_server() {
    let mut scenario = built_in("log-one-leader").unwrap();
    for spec in &mut scenario.setup.processes {
        spec.name = format!("frankfurt-{}", spec.name).into();
    }
    let mut run = Run::new(Arc::new(scenario)).unwrap();
    // B has taken over by then, and waits for nothing that its card would show instead.
    run.run_until(Millis(60_000));
    for size in SIZES {
        // A role stands beside the name, or else in the slot below it.
        let scene = scene(&run, size);
        let mut roles = [texts(&scene, "doing"), texts(&scene, "detail")].concat();
        roles.sort();
        assert_eq!(roles, ["follower", "follower", "leader"], "{size:?}");
    }
}

#[test]
fn the_servers_of_the_lessons_touch_nothing() {
    for id in [
        "log-one-leader",
        "log-gap",
        "log-replace",
        "log-lease",
        "live-cluster",
    ] {
        let run = run_until(id, 0);
        for width in [328.0, 360.0, 390.0, 540.0, 760.0] {
            for height in (200..700).step_by(20).map(f64::from) {
                let (layout, _) = laid_out(&run, (width, height));
                let placement = layout.placement(&[]);
                let shown = run
                    .scenario()
                    .setup
                    .ids()
                    .filter(|&id| placement.is_on_stage(id));
                let figures = Vec::from_iter(shown.map(|id| placement.figures[usize::from(id.0)]));
                let gap = clearance(&figures, (width, height));
                assert!(gap >= 2.0, "{id} on {width} by {height}: {gap}");
            }
        }
    }
}

#[test]
fn five_acceptors_on_a_phone_have_full_size_cards_that_touch_nothing() {
    let scenario = crate::stage_layout::scenario_with(2, 5, 1, "", "tea");
    let cluster = scenario.cluster().unwrap();
    for extent in [Extent::Plane, Extent::Processes] {
        for size in [
            (360.0, 400.0),
            (360.0, 520.0),
            (375.0, 480.0),
            (390.0, 600.0),
        ] {
            let frame = Frame::new(size.0, size.1);
            let layout = Layout::of(&scenario, &cluster, frame, extent, View::default());
            assert_eq!(layout.frame.cards().map(|cards| cards.scale), Some(1.0));
            let gap = clearance(layout.placement(&[]).figures, size);
            assert!(gap >= 5.0, "{extent:?} on {size:?}: {gap}");
        }
    }
}

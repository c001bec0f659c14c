//! Tests how a Multi-Paxos cluster is drawn: its status line, the roles shown for servers, the layout, and the marks in
//! the table of the replicated log.
//!
//! `live()` returns the built-in cluster with the servers A to E (ids 0 to 4) and the client Ann. A is the first
//! leader.

use paxos_playground::base::ProcessId;
use paxos_playground::history::Run;
use paxos_playground::protocol::multi::Mutation;
use paxos_playground::scenario::{Scenario, built_in};
use paxos_playground::simulation::{Command, Millis, Names, Roles};
use paxos_playground::view::area::Area;
use paxos_playground::view::arrange::arranged;
use paxos_playground::view::frame::Frame;
use paxos_playground::view::geometry::{Point, Shape};
use paxos_playground::view::log_status::{chosen_slots, leadership, minorities};
use paxos_playground::view::log_table::LogTable;
use paxos_playground::view::server::{Role, Status, caption_area};
use paxos_playground::view::wall::Split;

use super::live_cluster::{A, ANN, crash, live, until};

/// Returns the status line's two sentences: about the leader, and about servers without a quorum.
fn status_sentences(run: &Run) -> [String; 2] {
    let names = Names::new(&run.scenario().setup, run.cluster());
    [
        leadership(run.cluster(), &names),
        minorities(run.cluster(), &names),
    ]
}

/// Returns the role shown for each server: its true role, or the role that the process `viewer` believes that server to
/// have.
fn roles(run: &Run, viewer: Option<ProcessId>) -> Vec<Role> {
    let known = viewer.map(|id| run.known_by(id));
    let cluster = known.as_ref().unwrap_or(run.cluster());
    (0..5)
        .map(|id| Status::of(cluster, ProcessId(id), viewer).unwrap().role)
        .collect()
}

#[test]
fn an_election_goes_from_timers_to_a_candidate_to_a_leader() {
    let mut run = until(live(), 700);
    assert_eq!(chosen_slots(run.cluster()), "Slots 1 to 3 are chosen.");
    let mut seen = vec![status_sentences(&run)[0].clone()];
    run.apply(crash(A));
    while run.cluster().now() < Millis(2_000) {
        seen.push(status_sentences(&run)[0].clone());
        run.step();
    }
    seen.dedup();
    assert_eq!(
        seen[..3],
        [
            "A is the leader.",
            "Waiting for an election timer to run out.",
            "An election is under way."
        ]
    );
    assert!(
        seen[3].ends_with(" is the leader.") && seen.len() == 4,
        "{seen:?}"
    );
}

#[test]
fn a_leader_in_a_minority_is_shown_as_lacking_votes() {
    let mut run = until(live(), 700);
    let groups = vec![vec![A, ProcessId(1), ANN], (2..5).map(ProcessId).collect()];
    run.apply(Command::Partition { groups });
    assert_eq!(
        status_sentences(&run)[1],
        "A can get only 2 of the 3 votes it needs."
    );
    assert!(Status::of(run.cluster(), A, None).unwrap().is_stale());
    run.run_until(Millis(4_000));
    let [leader, stuck] = status_sentences(&run);
    assert!(
        leader.starts_with(['C', 'D', 'E']) && stuck.contains("can get only 2 of the 3 promises"),
        "{leader} {stuck}"
    );
}

#[test]
fn a_follower_does_not_know_that_its_leader_has_crashed() {
    let mut run = until(live(), 700);
    run.apply(crash(A));
    assert_eq!(
        roles(&run, None)[..3],
        [Role::Down, Role::Follower, Role::Follower]
    );
    assert_eq!(
        roles(&run, Some(ProcessId(1)))[..3],
        [Role::Leader, Role::Follower, Role::Unknown]
    );
}

fn cluster(servers: usize, clients: usize) -> Scenario {
    let mut scenario = live();
    let (server, place) = (scenario.setup.spec(A).roles, scenario.places[0]);
    scenario.setup.processes.clear();
    for roles in [vec![server; servers], vec![Roles::CLIENT; clients]].concat() {
        scenario.add(roles, place);
    }
    Scenario::new(scenario.setup, Vec::new())
}

#[test]
fn no_process_or_caption_covers_another_process_or_leaves_the_stage() {
    // The size in pixels of the area in which the cluster is drawn (the stage) on two laptops, on a phone, and in a 680
    // px embed.
    for size in [
        (690.0, 620.0),
        (737.0, 470.0),
        (390.0, 350.0),
        (366.0, 340.0),
    ] {
        for (servers, clients) in
            (1..=9).flat_map(|servers| [0, 1, 3, 8, 16].map(|clients| (servers, clients)))
        {
            let scenario = cluster(servers, clients);
            let frame = Frame::new(size.0, size.1).for_log(&scenario.setup.processes);
            let figures = scenario.setup.processes.iter().zip(arranged(&scenario));
            let figures: Vec<_> = figures
                .map(|(spec, place)| (frame.point(place), frame.shape(spec.roles)))
                .collect();
            let case = format!("{servers} servers and {clients} clients in {size:?}");
            assert!(figures[0].1.half_width() >= 11.0, "{case}");
            for (index, figure) in figures.iter().enumerate() {
                for area in [Area::around(*figure), caption_area(figure)] {
                    assert!(area.is_inside(size), "{case}");
                    let others = figures
                        .iter()
                        .enumerate()
                        .filter(|(other, _)| *other != index);
                    assert!(
                        others
                            .map(|(_, other)| Area::around(*other))
                            .all(|other| area.covers(&other) == 0.0),
                        "{case}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_client_that_reaches_both_sides_does_not_join_them() {
    let mut run = until(live(), 700);
    // Ann is process 5, so this client is in both groups.
    let groups = vec![vec![A, ProcessId(1), ANN], (2..=5).map(ProcessId).collect()];
    run.apply(Command::Partition { groups });
    let figure = |_| (Point { x: 0.0, y: 0.0 }, Shape::Circle(1.0));
    assert_eq!(
        Split::of(run.cluster(), figure, Frame::UNMEASURED)
            .sides
            .len(),
        2
    );
}

#[test]
fn only_the_entries_that_show_a_violation_are_marked() {
    let marked = |scenario: Scenario| {
        let cluster = scenario.play(|_, _| ()).unwrap();
        let table = LogTable::newest(&cluster, 8).unwrap();
        let is_marked = |place: &usize| {
            table
                .rows
                .iter()
                .any(|row| table.is_wrong(row, *place, &cluster))
        };
        (0..table.slots.len()).filter(is_marked).count()
    };
    let mut twice = built_in("log-asked-twice").unwrap();
    assert_eq!(marked(twice.clone()), 0);
    twice.setup.set_rule(Mutation::NoSessions.into(), true);
    assert_eq!(marked(twice), 2);
    assert_eq!(marked(built_in("log-gap").unwrap()), 0);
    assert_eq!(marked(built_in("log-whole-log").unwrap()), 1);
}

#[test]
fn a_small_server_shows_its_fault_instead_of_its_role() {
    for (id, server, role, fault) in [
        ("log-replace", ProcessId(2), "down", "disk\u{a0}lost"),
        ("log-slow-clock", A, "leader 1.A", "slow\u{a0}clock"),
    ] {
        let run = until(built_in(id).unwrap(), 450);
        let names = Names::new(&run.scenario().setup, run.cluster());
        let status = Status::of(run.cluster(), server, None).unwrap();
        let captions = |radius| -> Vec<String> {
            #[allow(deprecated)]
            let texts = status.face(&names, "A", Shape::Circle(radius)).texts;
            texts
                .iter()
                .skip(1)
                .map(|text| text.says.to_string())
                .collect()
        };
        assert_eq!(captions(28.0), [role, fault]);
        assert_eq!(captions(18.0), [fault]);
    }
}

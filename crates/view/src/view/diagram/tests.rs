//! Tests of the space-time diagram: its messages (*strokes*), marks, filters, chunks and labels.

use std::collections::BTreeSet;

use super::*;
use crate::base::{Ballot, Round};
use crate::protocol::single::Message;
use crate::scenario::built_in;
use crate::simulation::{Envelope, Millis, Names};
use crate::view::geometry::length;
use crate::view::time_scale::TimeScale;

fn diagram(id: &str) -> Diagram {
    let mut diagram = Diagram::default();
    let scenario = built_in(id).unwrap();
    let play = scenario.play(|_, events| events.iter().for_each(|event| diagram.push(event)));
    play.unwrap();
    diagram
}

#[test]
fn hello_has_the_expected_messages_and_marks() {
    let diagram = diagram("hello");
    let kinds = |kind| diagram.strokes().iter().filter(|s| s.kind == kind).count();
    assert_eq!([kinds(Kind::Prepare), kinds(Kind::Promise)], [3, 3]);
    assert!(diagram.strokes().iter().all(|s| s.fate == Fate::Arrived));
    let sign = |sign| diagram.marks().iter().filter(|m| m.sign == sign).count();
    assert_eq!(sign(Sign::Chosen), 1);
    assert!(sign(Sign::Learned) >= 1);
    let chosen = diagram.marks().iter().find(|m| m.sign == Sign::Chosen);
    let learned = diagram.marks().iter().find(|m| m.sign == Sign::Learned);
    assert!(
        chosen.unwrap().at < learned.unwrap().at,
        "chosen before learned"
    );
    assert_eq!(
        chosen.unwrap().process,
        built_in("hello").unwrap().setup.id_of("A"),
        "at the vote that made the quorum"
    );
    assert!(diagram.strokes().iter().all(|s| s.start < s.end));
}

#[test]
fn lost_or_held_message_ends_before_the_receivers_lane() {
    let [rough, delayed] = ["rough-network", "delayed-accept"].map(|id| {
        let mut diagram = Diagram::default();
        let scenario = built_in(id).unwrap();
        let until = Millis(300);
        let play = scenario.play(|_, events| {
            let early = events.iter().filter(|event| event.at <= until);
            early.for_each(|event| diagram.push(event));
        });
        play.unwrap();
        diagram
    });
    for (diagram, fate) in [(rough, Fate::Lost), (delayed, Fate::Held)] {
        let stroke = diagram.strokes().iter().find(|s| s.fate == fate);
        let stroke = stroke.unwrap_or_else(|| panic!("no message is {fate:?}"));
        let (from, to) = (lane(stroke.from), lane(stroke.to));
        let (time, down) = end_of(stroke);
        assert!((down - from).abs() < (to - from).abs(), "{stroke:?}");
        assert_eq!(time, stroke.end as f64);
        let written = format!("L{} {}", stroke.end, hundredths(down));
        assert!(path([stroke].into_iter()).ends_with(&written));
    }
}

#[test]
fn filter_keeps_only_matching_messages() {
    let diagram = diagram("late-proposer");
    let all = diagram.chunk(0, Filter::All).count();
    let first = &diagram.strokes()[0];
    let own = Filter::Ballots(first.proposer);
    assert!(diagram.chunk(0, own).all(|s| s.proposer == first.proposer));
    assert!(diagram.chunk(0, own).count() < all);
    let one = Filter::Process(first.to);
    assert!(
        diagram
            .chunk(0, one)
            .all(|s| s.from == first.to || s.to == first.to)
    );
}

#[test]
fn click_finds_a_nearby_event_in_its_lane() {
    let diagram = diagram("hello");
    let chosen = diagram
        .marks()
        .iter()
        .find(|m| m.sign == Sign::Chosen)
        .unwrap();
    let lane = usize::from(chosen.process.unwrap().0);
    let found = diagram.near(chosen.at as f64 + 0.4, lane, 2.0, Filter::All);
    assert!(found.is_some());
    assert_eq!(diagram.near(1e9, lane, 2.0, Filter::All), None);
}

/// Returns a message from process 0 to process 1 with a delay of 30 ms.
fn envelope(id: u64, sent: u64) -> Envelope {
    let (round, proposer) = (Round(1), ProcessId(4));
    let ballot = Ballot { round, proposer };
    Envelope {
        id: MessageId(id),
        from: ProcessId(0),
        to: ProcessId(1),
        nth: 1,
        message: Message::Prepare { ballot }.into(),
        sent: Millis(sent),
        arrives: Millis(sent + 30),
        since: Millis(sent),
        moved: 0,
        held: false,
        copy: false,
    }
}

fn diagram_of(facts: impl IntoIterator<Item = (u64, Fact)>) -> Diagram {
    let mut diagram = Diagram::default();
    for (at, fact) in facts {
        let at = Millis(at);
        diagram.push(&Event { at, fact });
    }
    diagram
}

#[test]
fn stroke_has_the_end_time_and_fate_of_its_message() {
    let message = envelope(7, 100);
    let held = Envelope {
        held: true,
        ..message.clone()
    };
    let later = Envelope {
        arrives: Millis(190),
        ..message.clone()
    };
    let lost = |why| Fact::Lost {
        envelope: message.clone(),
        why,
    };
    let hold = || Fact::Held {
        envelope: held.clone(),
    };
    let delay = |envelope: &Envelope| Fact::Delayed {
        envelope: envelope.clone(),
        by: 60,
    };
    let release = Fact::Released {
        envelope: later.clone(),
    };
    let cases = [
        (vec![], (130, Fate::Open, 0)),
        (
            vec![(130, Fact::Delivered(message.clone()))],
            (130, Fate::Arrived, 1),
        ),
        // A message that is lost when it is sent ends after a third of its delay.
        (vec![(100, lost(LossReason::Chance))], (110, Fate::Lost, 1)),
        (
            vec![(100, lost(LossReason::CutWhenSent))],
            (110, Fate::Lost, 1),
        ),
        (vec![(115, lost(LossReason::ByHand))], (115, Fate::Lost, 1)),
        (vec![(115, hold())], (115, Fate::Held, 0)),
        (vec![(115, delay(&later))], (190, Fate::Open, 0)),
        (
            vec![(115, hold()), (120, delay(&held))],
            (115, Fate::Held, 0),
        ),
        (vec![(115, hold()), (175, release)], (190, Fate::Open, 0)),
    ];
    for (then, end) in cases {
        let what = format!("{then:?}");
        let diagram = diagram_of([(100, Fact::Sent(message.clone()))].into_iter().chain(then));
        let [stroke] = diagram.strokes() else {
            panic!("one message");
        };
        assert_eq!((stroke.end, stroke.fate, stroke.event), end, "{what}");
        assert_eq!((stroke.start, stroke.proposer), (100, ProcessId(4)));
        assert_eq!((stroke.from, stroke.to), (ProcessId(0), ProcessId(1)));
    }
}

#[test]
fn crashes_and_restarts_are_marked_and_events_counted() {
    let (process, lost, stored) = (ProcessId(2), Default::default(), Default::default());
    let restarted = Fact::Restarted { process, stored };
    let stored = Default::default();
    #[rustfmt::skip]
    let crashed = Fact::Crashed { process, lost, stored };
    let diagram = diagram_of([
        (5, crashed),
        (9, Fact::Healed { link: None }),
        (12, restarted),
    ]);
    let mark = |mark: &Mark| (mark.at, mark.process, mark.sign, mark.event);
    let expected = [(5, Sign::Crash, 0), (12, Sign::Restart, 2)];
    let expected = expected.map(|(at, sign, event)| (at, Some(process), sign, event));
    assert_eq!(
        diagram.marks().iter().map(mark).collect::<Vec<_>>(),
        expected
    );
    assert_eq!(diagram.events(), 3);
}

#[test]
fn a_chunk_is_settled_once_it_is_full_and_all_its_messages_have_ended() {
    let sent = (0..850).map(|id| (id, Fact::Sent(envelope(id, id))));
    let mut diagram = diagram_of(sent);
    assert_eq!(diagram.chunks(), 3);
    let shown = |index| diagram.chunk(index, Filter::All).count();
    assert_eq!([shown(0), shown(1), shown(2), shown(3)], [400, 400, 50, 0]);
    let end = |diagram: &mut Diagram, ids: std::ops::Range<u64>| {
        for id in ids {
            let at = Millis(2_000);
            let fact = Fact::Delivered(envelope(id, id));
            diagram.push(&Event { at, fact });
        }
    };
    let settled = |diagram: &Diagram| [0, 1, 2].map(|index| diagram.is_settled(index));
    end(&mut diagram, 0..399);
    assert_eq!(settled(&diagram), [false, false, false]);
    end(&mut diagram, 401..850);
    assert_eq!(settled(&diagram), [false, false, false]);
    end(&mut diagram, 400..401);
    assert_eq!(settled(&diagram), [false, true, false]);
    end(&mut diagram, 399..400);
    assert_eq!(settled(&diagram), [true, true, false]);
}

#[test]
fn near_returns_the_nearest_visible_event_in_the_lane() {
    let (process, stored) = (ProcessId(1), Default::default());
    let diagram = diagram_of([
        (0, Fact::Sent(envelope(0, 0))),
        (30, Fact::Delivered(envelope(0, 0))),
        (35, Fact::Restarted { process, stored }),
        (36, Fact::Sent(envelope(1, 36))),
    ]);
    let near = |at, lane| diagram.near(at, lane, 5.0, Filter::All);
    assert_eq!(near(30.0, 1), Some(1));
    assert_eq!(near(32.0, 1), Some(1), "nearer than the restart");
    assert_eq!(near(33.0, 1), Some(2), "nearer than the message");
    assert_eq!(near(25.0, 1), Some(1), "just within reach");
    assert_eq!(near(24.9, 1), None);
    assert_eq!(near(30.0, 0), None, "it ends in the other lane");
    assert_eq!(near(66.0, 1), None, "it has not arrived");
    let others = Filter::Ballots(ProcessId(3));
    assert_eq!(diagram.near(30.0, 1, 1.0, others), None);
}

#[test]
fn process_filter_shows_sent_and_received_messages() {
    let diagram = diagram_of([(0, Fact::Sent(envelope(0, 0)))]);
    let shown = |id| diagram.chunk(0, Filter::Process(ProcessId(id))).count();
    assert_eq!([shown(0), shown(1), shown(2), shown(4)], [1, 1, 0, 0]);
}

#[test]
fn partial_chunk_is_not_settled_and_ticks_are_round() {
    let diagram = diagram("hello");
    assert_eq!(diagram.chunks(), 1);
    assert!(!diagram.is_settled(0), "a chunk that is not full may grow");
    assert_eq!(
        [tick(0.2), tick(3.0), tick(41.0), tick(700.0)],
        [1, 5, 50, 1000]
    );
}

#[test]
fn each_ballot_has_two_phases_and_they_do_not_overlap() {
    let diagram = diagram("late-proposer");
    assert_eq!(bands(diagram.strokes().iter(), 1), None);
    let bands = bands(diagram.strokes().iter(), 16).unwrap();
    let of = |votes| bands.iter().filter(move |band| band.votes == votes);
    assert_eq!([of(false).count(), of(true).count()], [2, 2], "{bands:?}");
    for (phase_one, votes) in of(false).zip(of(true)) {
        assert_eq!(phase_one.ballot, votes.ballot);
        assert!(
            phase_one.start < phase_one.end && phase_one.end <= votes.start,
            "{bands:?}"
        );
    }
}

#[test]
fn every_overlapping_ballot_gets_a_row_and_keeps_it() {
    let phase = |proposer, votes, start, end| Band {
        ballot: Ballot {
            round: Round(1),
            proposer: ProcessId(proposer),
        },
        votes,
        start,
        end,
    };
    let phases = [
        phase(0, false, 0, 50),
        phase(1, false, 0, 60),
        phase(2, false, 10, 70),
        phase(2, true, 70, 90),
        phase(3, false, 80, 95),
    ];
    assert_eq!(super::bands::rows(&phases), [0, 1, 2, 2, 0]);
}

#[test]
fn causal_past_of_a_proposer_includes_what_its_acceptors_received() {
    let diagram = diagram("late-proposer");
    let strokes = diagram.strokes();
    let second = strokes.iter().filter(|its| its.kind == Kind::Accept);
    let second = second.max_by_key(|its| its.sent).expect("Q asks for votes");
    let led = past(strokes, second.from, second.sent);
    assert!(
        led.iter()
            .all(|its| its.event <= second.sent && its.fate == Fate::Arrived)
    );
    let has = |kind: Kind, proposer| {
        led.iter()
            .any(|its| its.kind == kind && its.proposer == proposer)
    };
    // The past has Q's own promises, and through them the Accepts of the earlier ballot.
    assert!(has(Kind::Promise, second.proposer));
    let other = strokes[0].proposer;
    assert_ne!(other, second.proposer);
    assert!(has(Kind::Accept, other));
    assert!(
        !has(Kind::Accepted, second.proposer),
        "nobody has voted in its ballot yet"
    );
    // The first message has an empty past.
    assert!(past(strokes, strokes[0].from, strokes[0].sent).is_empty());
}

#[test]
#[allow(deprecated)]
fn labels_do_not_overlap_and_are_next_to_their_lines() {
    let scale = TimeScale {
        left: 84.0,
        right: 1_400.0,
        start: 0.0,
        across: 3.0,
        top: 20.0,
        down: 34.0,
    };
    for id in ["hello", "late-proposer", "duel", "minority-partition"] {
        let scenario = built_in(id).unwrap();
        let mut diagram = Diagram::default();
        let mut push = |events: &[Event]| events.iter().for_each(|event| diagram.push(event));
        let cluster = scenario.play(|_, events| push(events)).unwrap();
        let names = Names::new(&scenario.setup, &cluster);
        let words = |stroke: &Stroke| brief(&names, &stroke.message);
        let written = lines(diagram.strokes().iter(), &scale, words, Vec::new());
        let kinds: BTreeSet<&str> = written
            .iter()
            .filter_map(|line| line.text.split(' ').next())
            .collect();
        assert!(
            kinds.contains("Prepare") && kinds.contains("Accept"),
            "{id}: {kinds:?}"
        );
        for (index, one) in written.iter().enumerate() {
            assert!(one.turn.abs() < 90.0, "{id}: {one:?} is upside down");
            let near = nearest([&one.stroke].into_iter(), &scale, one.at, 13.0);
            assert_eq!(near, Some(&one.stroke), "{id}");
            let apart = |other: &Line| length(one.at.x - other.at.x, one.at.y - other.at.y);
            assert!(
                written[index + 1..].iter().all(|other| apart(other) > 12.0),
                "{id}"
            );
        }
    }
}

#[test]
fn a_partition_and_its_end_are_marked_and_each_cross_is_just_before_its_receiver() {
    let diagram = diagram("minority-partition");
    let network = diagram
        .all_marks()
        .iter()
        .filter(|it| !diagram.marks().contains(it));
    assert_eq!(
        Vec::from_iter(network.map(|it| it.sign)),
        [Sign::Crash, Sign::Restart]
    );
    let lost = diagram.strokes().iter().filter(|it| it.fate == Fate::Lost);
    let offsets = Vec::from_iter(lost.map(|it| (end_of(it).1 - lane(it.to)).abs()));
    assert!(
        offsets.len() > 5 && offsets.iter().all(|it| (0.15..0.5).contains(it)),
        "{offsets:?}"
    );
}

#[test]
fn a_lane_is_dotted_while_its_process_is_down_even_if_the_crash_is_out_of_view() {
    let scenario = built_in("hello").unwrap();
    let (cluster, order) = (
        scenario.cluster().unwrap(),
        lanes::Lanes::of(&scenario.setup),
    );
    let scale = TimeScale {
        left: 0.0,
        right: 100.0,
        start: 100.0,
        across: 1.0,
        top: 0.0,
        down: 10.0,
    };
    let fact = Fact::Healed { link: None };
    let mut marks = [
        (10, 1, Sign::Crash),
        (20, 2, Sign::Crash),
        (30, 2, Sign::Restart),
        (140, 1, Sign::Restart),
        (170, 3, Sign::Crash),
    ]
    .into_iter()
    .map(|(at, id, sign)| {
        let process = Some(ProcessId(id));
        (
            Mark {
                at,
                process,
                sign,
                event: 0,
            },
            &fact,
        )
    });
    let names = Names::new(&scenario.setup, &cluster);
    let strip = strip::Strip::new(names, &order, scale, &mut [].into_iter(), &mut marks);
    let drawn = strip.marks();
    let dotted = ("d", "M0 15H40M70 35H100".to_owned());
    assert!(drawn.children[0].attributes.contains(&dotted), "{drawn:?}");
}

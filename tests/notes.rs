//! Tests the notes of the built-in scenarios, which are the captions at which playback pauses: no note appears before
//! its moment, makes a false claim or vanishes too soon to be read.
//!
//! A `Beat` in the API is one step of a lesson: a note together with the moment at which it is shown. The last argument
//! of `go_to_beat` and `play_to_beat` limits the run's total cost (`Run::work`, roughly its number of events), and
//! `u64::MAX` means no limit.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use paxos_playground::base::ProcessId;
use paxos_playground::history::Run;
use paxos_playground::protocol::single::{Amnesia, Invariant};
use paxos_playground::scenario::{BUILT_IN, Note, Scenario, When, built_in};
use paxos_playground::simulation::{Command, Fact, MessageId, Millis};
use paxos_playground::view::log_table::slots_in_use;
use paxos_playground::view::pace::{SHORTEST_FLIGHT, pace};

fn run(scenario: Scenario) -> Run {
    Run::new(Arc::new(scenario)).unwrap()
}

/// Returns a new run of each built-in scenario that has notes.
fn library() -> impl Iterator<Item = (&'static str, Run)> {
    let ids = BUILT_IN.iter().map(|(id, _)| *id);
    let runs = ids.map(|id| (id, run(built_in(id).unwrap())));
    runs.filter(|(_, run)| !run.scenario().notes.is_empty())
}

/// Returns whether the note's moment has come, without using the code under test.
fn has_come(run: &Run, note: &Note) -> bool {
    match note.when {
        When::At(Millis(0)) => true,
        // The note is due once all events at its time have happened.
        When::At(time) => {
            run.cluster().now() >= time && run.next_due().is_none_or(|due| due > time)
        }
        When::On(occasion) => run.events().iter().any(|event| occasion.is(&event.fact)),
    }
}

/// Returns the note's title and text, with placeholders filled in.
fn note_text(run: &Run, note: usize) -> String {
    let scenario = run.scenario();
    let note = &scenario.notes[note];
    format!(
        "{}. {}",
        scenario.filled_in(&note.title),
        scenario.filled_in(&note.text)
    )
}

fn proposed_values(run: &Run) -> Vec<Arc<str>> {
    run.scenario()
        .commands()
        .filter_map(|(_, command)| match command {
            Command::Propose { value, .. } => Some(value.clone()),
            _ => None,
        })
        .collect()
}

/// Returns the claims in `text` about chosen values, votes and crashes that are false in the run's current state.
fn false_claims(run: &Run, text: &str) -> Vec<String> {
    let cluster = run.cluster();
    let mut wrong = Vec::new();
    let mut claim = |is_true: bool, what: String| {
        if !is_true {
            wrong.push(what);
        }
    };
    let chosen = |value: &str| {
        let quorum = cluster.quorums().phase2();
        let mut tallies = cluster.votes_cast().iter();
        // A note that names slots must name the one in which the value is chosen.
        let text = text.to_lowercase();
        let named = Vec::from_iter((1..=99).filter(|slot| text.contains(&format!("slot {slot}"))));
        let slots = (1..=slots_in_use(cluster)).filter(|it| named.is_empty() || named.contains(it));
        let mut log = slots.filter_map(|slot| cluster.chosen_in(slot));
        log.any(|vote| **cluster.text(vote.value) == *value)
            || tallies.any(|tally| {
                tally.voted_by.len() >= quorum && **cluster.text(tally.vote.value) == *value
            })
    };
    for value in &proposed_values(run) {
        // Whether the text states this about the value, as opposed to asking it or waiting "until" it holds.
        let says = |what: &str| {
            let sentence = format!("“{value}” {what}");
            let question = format!("{sentence}?");
            let later = format!("until {sentence}");
            text.contains(&sentence) && !text.contains(&question) && !text.contains(&later)
        };
        claim(
            !says("is chosen") || chosen(value),
            format!("“{value}” is chosen"),
        );
        claim(
            !says("stays chosen") || chosen(value),
            format!("“{value}” stays chosen"),
        );
        for (id, process) in cluster.processes() {
            let name = &run.scenario().setup.spec(id).name;
            let vote = process
                .node
                .acceptor()
                .as_ref()
                .and_then(|acceptor| acceptor.vote());
            let voted = vote.is_some_and(|vote| **cluster.text(vote.value) == **value);
            for verb in ["votes for", "voted for", "has voted for"] {
                let sentence = format!("{name} {verb} “{value}”");
                claim(!text.contains(&sentence) || voted, sentence.clone());
            }
        }
    }
    if text.contains("Two values. ") || text.contains("both values are chosen") {
        let broken = cluster
            .invariants()
            .any(|(invariant, failure)| invariant == Invariant::Agreement && failure.is_some());
        claim(broken, "two values are chosen".into());
    }
    for (id, process) in cluster.processes() {
        let name = &run.scenario().setup.spec(id).name;
        let has = text.contains(&format!("{name} has voted for"));
        let voted = process
            .node
            .acceptor()
            .as_ref()
            .is_some_and(|its| its.vote().is_some());
        claim(!has || voted, format!("{name} has voted"));
        let down = [format!("{name} is down"), format!("{name} is gone")];
        claim(
            !down.iter().any(|down| text.contains(down)) || !process.up,
            format!("{name} is down"),
        );
    }
    wrong
}

#[test]
fn no_note_is_shown_early_or_makes_a_false_claim() {
    for (id, mut run) in library() {
        let mut seen = Vec::new();
        loop {
            let step = run.beat();
            let notes = &run.scenario().notes;
            if let Some(note) = step.map(|step| run.beats()[step].note) {
                assert!(
                    has_come(&run, &notes[note]),
                    "{id}: {} at {}",
                    notes[note].title,
                    run.cursor().time
                );
                assert_eq!(
                    false_claims(&run, &note_text(&run, note)),
                    [""; 0],
                    "{id}: {}",
                    notes[note].title
                );
            } else {
                let come = notes.iter().any(|note| has_come(&run, note));
                assert!(!come, "{id}: a note is missing at {}", run.cursor().time);
            }
            if seen.last() != Some(&step) {
                seen.push(step);
            }
            // Advance as the page does: to the next event, or to the time of the next note.
            let until = run.scenario().until;
            match (run.next_beat(), run.next_due()) {
                (Some(note), _) => run.run_until(note),
                (None, Some(due)) if due <= until => drop(run.step()),
                (None, _) => break,
            }
        }
        // If two notes had the same instant, playback would skip the first, so their times must differ.
        let times: Vec<_> = (0..run.scenario().notes.len())
            .map(|note| {
                assert!(run.go_to_beat(note, u64::MAX));
                run.cursor().time
            })
            .collect();
        let apart = times.windows(2).all(|two| two[0] < two[1]);
        assert!(apart, "{id}: two notes at one time: {times:?}");
        let in_order = seen.windows(2).all(|two| two[0] < two[1]);
        assert!(in_order, "{id}: {seen:?}");
        assert_eq!(
            seen.last(),
            Some(&Some(run.scenario().notes.len() - 1)),
            "{id}"
        );
    }
}

/// The time between two animation frames, in real milliseconds.
const FRAME: f64 = 16.0;

/// Plays a run frame by frame, as the page does. Returns each note with the time for which it pauses the run, and the
/// time that each message was in flight, in real milliseconds.
fn play_frame_by_frame(run: &mut Run) -> (Vec<(usize, f64)>, Vec<f64>) {
    let (mut read, mut flights) = (Vec::new(), Vec::new());
    let mut flying: BTreeMap<MessageId, f64> = BTreeMap::new();
    for step in 0..run.beats().len() {
        let mut instant = run.cluster().now().0 as f64;
        while !run.play_to_beat(step, Millis(instant as u64), u64::MAX) {
            assert!(run.beat() < Some(step), "a note was skipped");
            instant += FRAME * pace(run);
            let now = run.cluster().in_flight().filter(|its| !its.is_own());
            let now: BTreeSet<MessageId> = now.map(|its| its.id).collect();
            for id in &now {
                *flying.entry(*id).or_default() += FRAME;
            }
            flying.retain(|id, time| {
                // A held message continues its flight later, so its time keeps adding up once it is released.
                let flies = now.contains(id) || run.cluster().held().any(|its| its.id == *id);
                if !flies {
                    flights.push(*time);
                }
                flies
            });
        }
        assert_eq!(run.beat(), Some(step), "a note is shown at its moment");
        read.push((
            run.beats()[step].note,
            run.beats()[step].reading.as_millis() as f64,
        ));
    }
    (read, flights)
}

#[test]
fn playback_shows_every_note_long_enough_to_read() {
    for (id, mut run) in library() {
        let scenario = run.scenario().clone();
        assert_eq!(run.story().left_out, [], "{id}");
        let (read, flights) = play_frame_by_frame(&mut run);
        let notes: Vec<usize> = read.iter().map(|(note, _)| *note).collect();
        assert!(
            notes.into_iter().eq(0..scenario.notes.len()),
            "{id}: none is skipped"
        );
        for (note, time) in read {
            let words = note_text(&run, note).split_whitespace().count() as f64;
            assert!(
                time >= 250.0 * words && time >= 2_500.0,
                "{id}: {time} ms for {words} words"
            );
        }
        for time in flights {
            assert!(
                time + FRAME >= SHORTEST_FLIGHT,
                "{id}: a message flies for {time} ms"
            );
        }
    }
}

#[test]
fn playback_slows_down_when_many_messages_are_in_flight() {
    let processes = |letter: &str, role: &str, count: usize| -> Vec<String> {
        let process = |i| format!(r#"{{"id":"{letter}{i}","roles":["{role}"]}}"#);
        (0..count).map(process).collect()
    };
    let proposals = (0..10).map(|i| {
        format!(
            r#"{{"at":{},"do":"propose","process":"P{i}","value":"v{i}"}}"#,
            i * 7
        )
    });
    let file = format!(
        r#"{{"version":1,"id":"crowd","title":"Crowd","seed":3,"processes":[{}],"script":[{}],"until":100000,
            "network":{{"delay":[300,600],"duplicate":1}},"retry":{{"timeout":500,"backoff":"fixed"}}}}"#,
        [
            processes("P", "proposer", 10),
            processes("A", "acceptor", 14)
        ]
        .concat()
        .join(","),
        proposals.collect::<Vec<_>>().join(",")
    );
    let mut run = run(Scenario::parse(&file).unwrap());
    run.run_until(Millis(2_000));
    let flying = run
        .cluster()
        .in_flight()
        .filter(|its| !its.is_own())
        .count();
    assert!(flying > 200, "{flying}");
    let before = run.events().len();
    let mut instant = 2_000.0;
    for _ in 0..10 * 60 {
        instant += 1_000.0 / 60.0 * pace(&run);
        run.run_until(Millis(instant as u64));
    }
    let events = run.events().iter().skip(before);
    let arrived = events
        .filter(|event| matches!(event.fact, Fact::Delivered(_)))
        .count();
    // In ten seconds at 60 frames per second, at most one message per frame arrives on average.
    assert!((1..=10 * 60).contains(&arrived), "{arrived} in ten seconds");
}

#[test]
fn stepping_forward_and_back_visits_every_note_at_its_moment() {
    for (id, mut run) in library() {
        let count = run.scenario().notes.len();
        let walk: Vec<usize> = (0..count).chain((0..count).rev()).chain(0..count).collect();
        for note in walk {
            assert!(run.go_to_beat(note, u64::MAX), "{id}: note {note}");
            let notes = run.scenario().notes.clone();
            let when = notes[note].when;
            assert!(has_come(&run, &notes[note]), "{id}: {}", notes[note].title);
            assert_eq!(
                run.beat(),
                Some(note),
                "{id}: another note has the same moment"
            );
            assert_eq!(
                false_claims(&run, &note_text(&run, note)),
                [""; 0],
                "{id}: {}",
                notes[note].title
            );
            match when {
                When::At(time) => assert_eq!(run.cursor().time, time, "{id}"),
                When::On(occasion) => {
                    let before = run.last_step();
                    let events = run.events();
                    let (old, new) = (events.range(0..before), events.range(before..events.len()));
                    assert!(new.iter().any(|event| occasion.is(&event.fact)), "{id}");
                    assert!(!old.iter().any(|event| occasion.is(&event.fact)), "{id}");
                }
            }
        }
    }
}

#[test]
fn going_to_an_unreachable_note_does_not_move_the_cursor() {
    let mut run = run(built_in("hello").unwrap());
    run.run_until(Millis(100));
    run.apply(Command::Crash {
        process: ProcessId(0),
        amnesia: Amnesia::NONE,
    });
    let was = run.cursor();
    assert!(!run.go_to_beat(4, u64::MAX), "nothing is chosen");
    assert!(!run.go_to_beat(99, u64::MAX), "there is no such note");
    assert_eq!(run.cursor(), was);
    assert_eq!(run.beat_before_change(), Some(2));
    assert!(run.go_to_beat(2, u64::MAX) && run.beat() == Some(2));
    assert_eq!(
        run.beat_before_change(),
        None,
        "the cursor is before the change"
    );
}

/// The budget limits only the simulation of new events; notes that were reached before can always be revisited.
#[test]
fn going_to_a_note_respects_the_work_budget() {
    let mut run = run(built_in("duel").unwrap());
    let last = run.beats().len() - 1;
    assert!(!run.go_to_beat(last, run.work() + 20));
    assert_eq!(run.cursor().steps, 0);
    assert!(run.go_to_beat(last, u64::MAX));
    assert!(
        run.go_to_beat(0, 0) && run.go_to_beat(last, 0),
        "revisiting a note costs no work"
    );
}

#[test]
fn notes_out_of_order_are_shown_in_the_order_of_their_moments() {
    let mut hello = built_in("hello").unwrap();
    hello.notes.reverse();
    let mut run = run(hello);
    let notes: Vec<_> = run.beats().iter().map(|step| step.note).collect();
    assert_eq!(notes, [6, 5, 4, 3, 2, 1, 0]);
    let mut seen = vec![run.beat()];
    while run.step() {
        if seen.last() != Some(&run.beat()) {
            seen.push(run.beat());
        }
    }
    assert_eq!(seen, [0, 1, 2, 3, 4, 5, 6].map(Some));
}

#[test]
fn a_user_command_marks_the_run_as_changed_from_then_on() {
    for (id, mut run) in library() {
        let last = run.scenario().notes.len() - 1;
        assert!(
            run.go_to_beat(last, u64::MAX) && !run.is_changed(),
            "{id}: no command was given"
        );
        assert!(run.go_to_beat(1, u64::MAX));
        let process = ProcessId(0);
        run.apply(Command::Crash {
            process,
            amnesia: Amnesia::NONE,
        });
        assert!(run.is_changed(), "{id}");
        run.run_until(Millis(3_000));
        assert!(run.is_changed(), "{id}");
        run.seek(Millis(0));
        let nothing = run.cursor().steps == 0 || !run.is_changed();
        assert!(nothing, "{id}: the run is unchanged before the command");
        run.seek_event(usize::MAX);
        run.undo();
        assert!(!run.is_changed(), "{id}: undo restores the notes");
    }
}

#[test]
fn a_user_command_still_counts_as_a_change_after_saving_as_a_scenario() {
    let mut run = run(built_in("hello").unwrap());
    run.run_until(Millis(100));
    run.apply(Command::Crash {
        process: ProcessId(1),
        amnesia: Amnesia::NONE,
    });
    run.run_until(Millis(400));
    let saved = run.played().unwrap().scenario().to_json();
    let mut again = self::run(Scenario::parse(&saved).unwrap());
    again.run_until(Millis(99));
    assert!(!again.is_changed());
    again.run_until(Millis(400));
    assert!(again.is_changed());
}

/// Splits a text into alphanumeric words.
fn words(text: &str) -> Vec<&str> {
    let parts = text.split(|c: char| !c.is_alphanumeric());
    parts.filter(|word| !word.is_empty()).collect()
}

#[test]
fn built_in_notes_follow_renamed_processes_and_changed_values() {
    for (id, run) in library() {
        let mut scenario = Scenario::clone(run.scenario());
        let names: Vec<_> = scenario
            .setup
            .processes
            .iter()
            .map(|spec| spec.name.clone())
            .collect();
        for (index, name) in names.iter().enumerate() {
            scenario
                .rename(ProcessId(index as u16), &format!("new{name}"))
                .unwrap();
        }
        for (_, command) in &mut scenario.script {
            if let Command::Propose { value, process } = command {
                // Two proposals of the same value by one process stay equal.
                *value = format!("other{}{value}", process.0).into();
            }
        }
        for note in &scenario.notes {
            let text = scenario.filled_in(&note.title) + ". " + &scenario.filled_in(&note.text);
            assert!(!text.contains(['{', '}']), "{id}: {text}");
            for name in &names {
                // No old name may remain. "A" is exempt if it is never between two spaces, because it is then probably
                // the English article. If a sentence or clause starts with "A " (`first`), no name is checked in this
                // text.
                let is_article = **name == *"A" && !text.contains(" A ");
                let first =
                    text.starts_with("A ") || text.contains(". A ") || text.contains(": A ");
                let is_mentioned = words(&text).contains(&&**name);
                assert!(
                    !is_mentioned || is_article || first,
                    "{id}: {name} in “{text}”"
                );
            }
            for value in ["“Hello”", ", Hello)"] {
                assert!(!text.contains(value), "{id}: {value} in “{text}”");
            }
        }
    }
}

#[test]
fn notes_stay_true_when_a_proposed_value_is_replaced() {
    for (id, _) in BUILT_IN {
        let mut scenario = built_in(id).unwrap();
        let proposers: Vec<_> = scenario
            .script
            .iter()
            .filter_map(|(_, command)| match command {
                Command::Propose { process, .. } => Some(*process),
                _ => None,
            })
            .collect();
        for process in proposers {
            let old = scenario.proposes(process).unwrap().clone();
            let keeps_notes = scenario.propose_instead(process, &"another one".into());
            let mut run = run(scenario.clone());
            let count = run.scenario().notes.len();
            assert!(keeps_notes || count == 0, "{id}");
            for note in 0..count {
                assert!(
                    run.go_to_beat(note, u64::MAX),
                    "{id}: note {note} with another value"
                );
                let text = note_text(&run, note);
                assert_eq!(false_claims(&run, &text), [""; 0], "{id}: {text}");
                assert!(
                    !text.contains(&format!("“{old}” is chosen")),
                    "{id}: {text}"
                );
                assert!(!text.contains(&format!("for “{old}”")), "{id}: {text}");
            }
            scenario = built_in(id).unwrap();
        }
    }
}

#[test]
fn a_link_of_a_renamed_run_is_short_and_its_notes_have_the_new_names() {
    let mut plain = run(built_in("late-proposer").unwrap());
    let without = plain.to_link();
    plain.rename(ProcessId(0), "leader").unwrap();
    let link = plain.to_link();
    assert!(
        link.len() < without.len() + 20,
        "{} and {}",
        link.len(),
        without.len()
    );
    let opened = Run::from_link(&link).unwrap();
    assert_eq!(opened.scenario().notes, plain.scenario().notes);
    assert_eq!(
        note_text(&opened, 0).split('.').next(),
        Some("A late proposer")
    );
}

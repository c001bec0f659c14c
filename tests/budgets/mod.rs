//! Tests inputs that are within the file format's size limits but could still freeze the page or exhaust its memory.
//!
//! Each must either be cheap to run or be refused for exceeding a budget. Cost is measured by `Cluster::work`, which
//! counts events and adds a surcharge for expensive operations, so the tests do not depend on the machine's speed.

mod heavy;

use std::sync::Arc;

use paxos_playground::base::ProcessId;
use paxos_playground::export::{Format, export};
use paxos_playground::history::{Run, Session};
use paxos_playground::scenario::Played;
use paxos_playground::scenario::{Limit, PlayError, Scenario, limits};
use paxos_playground::simulation::{Cluster, Command, Event, Fact, Millis};

/// A scenario in which every message is lost and a proposer keeps retrying.
const ENDLESS: &str = include_str!("endless.json");
/// A share link whose partitions make it too expensive to replay.
const HEAVY_LINK: &str = include_str!("heavy-link.txt");

fn read(text: &str) -> Scenario {
    Scenario::parse(text).unwrap()
}

/// Runs a scenario to its end and asserts that it reached no limit.
fn play_to_end(text: &str) -> Cluster {
    let (cluster, reached) = read(text).play_within(Limit::default(), |_, _| ()).unwrap();
    assert_eq!(reached, None);
    cluster
}

/// Returns the work that a run has done in addition to recording its events.
fn extra_work(cluster: &Cluster) -> u64 {
    cluster.work() - cluster.recorded()
}

/// Runs the scenario, saves it as a session, and restores that session.
fn save_and_restore(scenario: Scenario) -> Result<Session, String> {
    let scenario = Arc::new(scenario);
    let mut run = Run::new(scenario.clone()).unwrap();
    run.run_until(scenario.until);
    let text = Session::from_run(run).save();
    Session::restore(&text).map_err(|error| error.to_string())
}

#[test]
fn an_endless_run_stops_at_the_event_limit() {
    let endless = read(ENDLESS);
    let mut events = 0;
    let (cluster, reached) = endless
        .play_within(Limit::of_events(10_000), |_, more| events += more.len())
        .unwrap();
    let reached = reached.unwrap();
    assert_eq!(reached.events, events as u64);
    assert!((10_000..10_010).contains(&events), "{events}");
    assert_eq!(reached.at, cluster.now());
    let (at, next) = (reached.at.0, reached.next.0);
    assert_eq!(
        reached.to_string(),
        format!(
            "at {at} ms the run has {events} events; the limit is 10000, and the next event is due at {next} ms"
        )
    );
}

#[test]
fn exporting_an_endless_run_is_refused_at_the_event_limit() {
    let endless = read(ENDLESS);
    let Err(PlayError::Limit(reached)) = Played::of(endless.clone()) else {
        panic!("an endless run must reach the limit");
    };
    assert_eq!(reached.limit.events, limits::EVENTS);
    let few = Played::within(Limit::of_events(100), endless).unwrap_err();
    assert!(
        few.to_string()
            .contains(" ms the run has 103 events; the limit is 100,"),
        "{few}"
    );
}

/// Each event in a ShiViz log has a vector clock with an entry per process, and so does each message in flight. The
/// export therefore grows quickly with the number of processes.
#[test]
fn an_oversized_shiviz_export_is_refused() {
    let played = |count| Played::of(read(&heavy::scenario(count, &heavy::proposals(1), 1_000)));
    let log = |count| export(Format::ShiViz, &played(count).unwrap());
    assert!(log(20).unwrap()[0].text.len() > 100_000);
    let why = log(200).unwrap_err().to_string();
    let limit = "the run is too long for shiviz: the limit is 67108864 bytes";
    assert_eq!(why, limit);
}

#[test]
fn retained_messages_and_votes_are_limited() {
    // Each message is in flight for eleven days, and another is sent every millisecond.
    let slow = ENDLESS.replace(r#""loss":1"#, r#""delay":[1000000000,1000000000]"#);
    // `kept` counts the retained items that grow with a run, such as messages in flight and vote tallies.
    let kept = 5_000;
    let limit = Limit {
        kept,
        ..Limit::default()
    };
    let (cluster, reached) = read(&slow).play_within(limit, |_, _| ()).unwrap();
    assert!(
        (kept..kept + 1_000).contains(&cluster.kept()),
        "{}",
        cluster.kept()
    );
    let why = reached.unwrap().to_string();
    assert!(
        why.contains(" messages and votes; the limit is 5000, and the next event"),
        "{why}"
    );
}

#[test]
fn a_session_over_the_replay_limit_names_the_run() {
    let mut endless = read(ENDLESS);
    endless.until.0 = 2_000_000;
    let why = save_and_restore(endless).unwrap_err();
    assert_eq!(
        why,
        "runs[0] cannot be opened: the link's branch 1 exceeds the replay limit of 2000000 events (line 2, column 1)"
    );
}

#[test]
fn session_work_is_exactly_the_budget_needed_to_restore_it() {
    let scenario = Arc::new(read(&heavy::duel(50, "")));
    let mut run = Run::new(scenario.clone()).unwrap();
    for number in 0..5 {
        run.run_until(Millis(300 + 100 * number));
        run.seek(Millis(100));
        run.apply(Command::Hold { message: None });
    }
    let mut session = Session::from_run(run);
    // With `true`, the new run is added beside the first instead of replacing it.
    session.begin(scenario, true).unwrap();
    session.run_mut().run_until(Millis(500));
    let cost = session.work();
    let text = session.save();
    assert!(Session::restore_within(cost, &text).is_ok());
    let why = Session::restore_within(cost - 1, &text).unwrap_err();
    assert!(
        why.to_string()
            .starts_with("runs[1] cannot be opened: the link's branch 1 exceeds the replay limit"),
        "{why}"
    );
    assert_eq!(Session::restore(&text).unwrap().work(), cost);
}

#[test]
fn empty_branches_count_toward_the_replay_limit() {
    let scenario = heavy::scenario(1_000, "", 0);
    let branch = |id| format!("{{\"id\":{id},\"places\":[0,0,0,0,0,0]}}");
    let branches: Vec<String> = (0..3_000).map(branch).collect();
    // The version 1 session format, in which a branch needs only these fields.
    let many = format!(
        "{{\"version\":1,\"current\":0,\"runs\":[{{\"scenario\":{scenario:?},\"branches\":[{}],\
         \"shown\":0,\"cursor\":[0,0]}}]}}",
        branches.join(",")
    );
    let why = Session::restore(&many).unwrap_err().to_string();
    assert!(
        why.starts_with("runs[0].branches[1991] exceeds the replay limit"),
        "{why}"
    );
}

#[test]
fn partitions_in_a_link_count_toward_the_replay_limit() {
    let why = Run::from_link(HEAVY_LINK.trim()).unwrap_err().to_string();
    // Split after the branch's one-digit number, which does not matter here.
    let (which, why) = why.split_at("the link's branch ".len() + 1);
    assert!(which.starts_with("the link's branch "), "{which}");
    assert_eq!(why, " exceeds the replay limit of 50000 events");
}

#[test]
fn the_cost_of_a_partition_grows_with_the_number_of_processes() {
    let cluster = play_to_end(&heavy::partitions(1_000, 9_000));
    assert_eq!(cluster.recorded(), 9_000);
    let each = extra_work(&cluster) / 9_000;
    assert!(
        (50..150).contains(&each),
        "work per partition of 1,000 processes: {each}"
    );
    let few = play_to_end(&heavy::partitions(10, 9_000));
    assert!(extra_work(&few) <= 9_000, "{}", extra_work(&few));
}

#[test]
fn selecting_a_held_message_does_not_scan_all_messages() {
    let scenario = read(&heavy::duplicates_of_held_messages(500, 5_000));
    let (cluster, _) = scenario.play_within(Limit::default(), |_, _| ()).unwrap();
    assert_eq!(cluster.held().count(), 500 * 499 + 5_000);
    // The index for looking up messages is built once, not for each of the 5,000 commands.
    assert!(
        extra_work(&cluster) <= 500 * 500,
        "{}",
        extra_work(&cluster)
    );
    assert!(save_and_restore(scenario).is_ok());
}

#[test]
fn holding_and_releasing_all_messages_takes_linear_work() {
    let mut script = heavy::proposals(300);
    script.push_str(r#",{"at":1,"do":"hold"},{"at":2,"do":"release"}"#);
    let cluster = play_to_end(&heavy::scenario(300, &script, 3));
    assert!(cluster.recorded() > 3 * 300 * 299, "{}", cluster.recorded());
    assert!(
        extra_work(&cluster) <= 300 * 300,
        "{}",
        extra_work(&cluster)
    );
}

#[test]
fn a_duel_of_twice_the_length_costs_twice_as_much() {
    let mutations = [
        "",
        "\"accept-ignores-promise\"",
        "\"accept-keeps-promise\"",
        "\"any-vote\"",
    ];
    for mutation in mutations {
        let [short, long] =
            [1_000, 2_000].map(|turns| play_to_end(&heavy::duel(turns, mutation)).work());
        // Allow a factor of 2.3. Quadratic work would give a factor of 4.
        assert!(long * 10 <= short * 23, "{mutation}: {short} and {long}");
    }
}

#[test]
fn a_run_lists_the_same_values_as_its_cluster_also_on_a_branch() {
    let duel = Arc::new(read(&heavy::duel(2_000, "")));
    let mut run = Run::new(duel.clone()).unwrap();
    run.run_until(duel.until);
    assert_eq!(run.values().len(), 2_000);
    assert_eq!(run.values(), run.cluster().values());
    run.seek(Millis(500));
    let other = Command::Propose {
        process: duel.setup.id_of("P").unwrap(),
        value: "another".into(),
    };
    run.apply(other);
    assert_eq!(run.values(), run.cluster().values(), "on a branch");
    assert!(run.values().len() < 100);
}

#[test]
fn a_long_script_is_not_copied_into_each_branch() {
    let [short, long] = [10, 9_000].map(|count| {
        // A long script, due long after the run ends.
        let script: Vec<String> = (0..count)
            .map(|_| r#"{"at":60000,"do":"heal"}"#.to_owned())
            .collect();
        let text = heavy::scenario(
            3,
            &format!("{},{}", heavy::proposals(3), script.join(",")),
            100,
        );
        let scenario = Arc::new(read(&text));
        let mut run = Run::new(scenario.clone()).unwrap();
        run.run_until(scenario.until);
        let branches = 100;
        for number in 0..branches {
            run.run_until(Millis(200));
            run.seek(Millis(50));
            run.apply(Command::Propose {
                process: ProcessId(0),
                value: format!("v{number}").into(),
            });
        }
        assert_eq!(run.branches().len(), branches + 1);
        run.memory()
    });
    // Copying even one byte per script entry into each branch would exceed this bound.
    assert!(long < short + 9_000 * 100, "{short} and {long}");
}

#[test]
fn all_commands_that_wait_for_the_same_message_are_executed() {
    let wait = r#"{"at":0,"do":"duplicate","message":{"kind":"prepare","from":"p0","to":"p1"}}"#;
    let script: Vec<&str> = vec![wait; 3_000];
    let script = format!(
        "{},{}",
        script.join(","),
        heavy::proposals(1).replace(":0,", ":1,")
    );
    let scenario = read(&heavy::scenario(2, &script, 2));
    let mut duplicated = 0;
    let count = |_: &Cluster, events: &[_]| {
        let is_duplication = |event: &&Event| matches!(event.fact, Fact::Duplicated { .. });
        duplicated += events.iter().filter(is_duplication).count();
    };
    scenario.play(count).unwrap();
    assert_eq!(duplicated, 3_000);
}

/// Returns a Multi-Paxos scenario whose servers have all roles and send a heartbeat every `every` ms.
fn heartbeats(servers: usize, every: u32, until: u32) -> Scenario {
    let server =
        |id: usize| format!(r#"{{"id":"S{id}","roles":["proposer","acceptor","learner"]}}"#);
    let servers: Vec<String> = (0..servers).map(server).collect();
    read(&format!(
        r#"{{"version":1,"protocol":"multi-paxos","heartbeat":{every},"until":{until},"processes":[{}]}}"#,
        servers.join(",")
    ))
}

#[test]
fn endless_heartbeats_stop_at_the_event_limit() {
    let scenario = heartbeats(100, 1, limits::MILLIS);
    let limit = Limit::of_events(100_000);
    let (cluster, reached) = scenario.play_within(limit, |_, _| ()).unwrap();
    let reached = reached.unwrap();
    assert!((100_000..100_500).contains(&reached.work), "{reached}");
    assert!(cluster.kept() < 100 * 200, "{}", cluster.kept());
}

#[test]
fn a_minute_of_heartbeats_round_trips_through_a_link() {
    let scenario = Arc::new(heartbeats(7, 100, 60_000));
    let mut run = Run::new(scenario.clone()).unwrap();
    run.run_until(scenario.until);
    assert!(run.cluster().recorded() > 10_000);
    let again = Run::from_link(&run.to_link()).unwrap();
    assert_eq!(again.cluster(), run.cluster());
}

//! Tests the export for ShiViz, a viewer of distributed logs, against its published rules for host names and vector
//! clocks.

use std::collections::{BTreeMap, BTreeSet};

use paxos_playground::export::Format;

use super::{all_runs, export_text};

type Clock = BTreeMap<String, u64>;

/// Parses a log into the host, vector clock and text of each event, as the regular expression in its first line would.
fn read(log: &str) -> Vec<(String, Clock, String)> {
    let mut lines = log.lines();
    assert_eq!(
        lines.next(),
        Some(r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)")
    );
    assert_eq!(lines.next(), Some(""), "a single run needs no delimiter");
    let lines: Vec<&str> = lines.collect();
    assert!(lines.len().is_multiple_of(2));
    let pairs = lines.chunks(2).map(|pair| {
        let (host, clock) = pair[0].split_once(' ').expect("a host and a clock");
        let clock = serde_json::from_str(clock).expect("a clock is JSON");
        (host.to_owned(), clock, pair[1].to_owned())
    });
    pairs.collect()
}

#[test]
fn vector_clocks_count_local_events_and_merge_on_delivery() {
    for (id, played) in all_runs() {
        let mut history: BTreeMap<String, Vec<Clock>> = BTreeMap::new();
        for (host, clock, event) in read(&export_text(&played, Format::ShiViz)) {
            assert!(!event.is_empty());
            let host_clocks = history.entry(host.clone()).or_default();
            assert_eq!(clock[&host], host_clocks.len() as u64 + 1, "{id}: {event}");
            let empty = Clock::new();
            let before = host_clocks.last().unwrap_or(&empty).clone();
            let mut heard = 0;
            for (other, &count) in &clock {
                let known = before.get(other).copied().unwrap_or(0);
                assert!(count >= known, "{id}: a clock only rises");
                if *other == host || count == known {
                    continue;
                }
                heard += 1;
                // If a clock includes another host's event, each of its entries must be at least as high as in that
                // event's clock.
                let event_clock = &history[other][count as usize - 1];
                for (process, count) in event_clock {
                    assert!(clock[process] >= *count, "{id}: {event}");
                }
            }
            assert!(before.keys().all(|known| clock.contains_key(known)));
            let reaches = event.contains(" reaches ");
            assert!(
                heard == 0 || reaches,
                "{id}: only a delivery may advance another host's entry: {event}"
            );
            history.get_mut(&host).unwrap().push(clock);
        }
    }
}

#[test]
fn host_names_are_unique_and_have_no_spaces() {
    for (id, played) in all_runs() {
        let hosts: BTreeSet<String> = read(&export_text(&played, Format::ShiViz))
            .into_iter()
            .map(|(host, ..)| host)
            .collect();
        let processes = &played.scenario().setup.processes;
        assert!(hosts.len() <= processes.len());
        assert!(hosts.iter().all(|host| !host.contains(char::is_whitespace)));
        if id == "awkward" {
            assert!(
                hosts.contains("a_b__c") && hosts.contains("a_b__c_2"),
                "{hosts:?}"
            );
        }
    }
}

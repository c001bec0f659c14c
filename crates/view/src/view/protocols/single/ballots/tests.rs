//! Tests the ballot tables of the built-in scenarios.

use super::*;
use crate::scenario::{BUILT_IN, built_in};
use crate::view::frame::Frame;

/// Calls `check` with the table after each step of a built-in scenario.
fn tables(id: &str, most: usize, mut check: impl FnMut(&Cluster, Table)) {
    let (scenario, mut ballots) = (built_in(id).unwrap(), Ballots::default());
    let played = scenario.play(|cluster, events| {
        events.iter().for_each(|event| ballots.record(event));
        let moment = Moment::new(&scenario.setup, cluster, Frame::UNMEASURED);
        check(cluster, ballots.table(&moment, most));
    });
    played.unwrap();
}

/// Returns the last table as text: the headers, a row for each acceptor, and the summaries.
fn last(id: &str) -> Vec<String> {
    let mut last = Table::default();
    tables(id, 3, |_, table| last = table);
    let head = |it: &Column| {
        let displaced = it
            .displaced
            .as_ref()
            .map_or(String::new(), |old| format!("~{old}~ "));
        format!("{} {displaced}{}", it.title, it.value.as_ref().unwrap())
    };
    let cell = |it: &Cell| {
        format!(
            "{:?} {}{}",
            it.mark,
            it.text,
            if it.is_source { "!" } else { "" }
        )
        .trim()
        .to_owned()
    };
    let mut lines = vec![Vec::from_iter(last.columns.iter().map(head))];
    lines.extend(
        last.rows
            .iter()
            .map(|row| row.cells.iter().map(cell).collect()),
    );
    lines.push(last.columns.iter().map(|it| it.summary.clone()).collect());
    lines.push(Vec::from_iter(last.source));
    lines.iter().map(|line| line.join(" | ")).collect()
}

#[test]
fn an_adopted_vote_is_marked_and_the_own_value_is_displaced() {
    assert_eq!(
        last("late-proposer"),
        [
            "1.P Hello | 1.Q ~World~ Hello",
            "Pale Hello | Filled Hello",
            "Pale Hello! | Filled Hello",
            "Ring | Filled Hello",
            "◆ chosen | ◆ chosen",
            "highest reported to 1.Q, adopted"
        ]
    );
}

#[test]
fn an_ignored_vote_is_marked_beside_two_chosen_values() {
    assert_eq!(
        last("own-value-always"),
        [
            "1.P Hello | 1.Q World",
            "Pale Hello! | Filled World",
            "Pale Hello | Filled World",
            "Pale Hello | Filled World",
            "◆ chosen | ◆ also chosen",
            "highest reported to 1.Q, ignored"
        ]
    );
}

#[test]
fn values_with_a_common_prefix_show_where_they_differ() {
    for (text, other, shown) in [
        ("Lisbon in May", "Lisbon in June", Some("…May")),
        ("release-2026-10", "release-2026-11", Some("…10")),
        ("configurationA", "configurationB", Some("…onA")),
        ("Lisbon in May", "Lisbon in May too", Some("…May")),
        ("Lisbon in May too", "Lisbon in May", Some("…May too")),
        ("größer als drei", "größer als vier", Some("…drei")),
        ("value 1", "value 2", None),
        ("pizza with ham", "pasta with ham", None),
    ] {
        assert_eq!(distinct_end(text, [other].into_iter()).as_deref(), shown);
    }
}

#[test]
fn a_forgotten_vote_is_marked() {
    let table = last("amnesia");
    assert_eq!(table[5], "lost in a crash, not told to 1.Q");
    assert_eq!(
        table.iter().filter(|it| it.contains("Pale Hello!")).count(),
        1,
        "{table:?}"
    );
}

#[test]
fn a_vote_that_breaks_a_promise_is_marked() {
    let table = last("why-promise");
    assert_eq!(table[2], "Filled Hello! | Pale World");
    assert_eq!(table[5], "voted after promising 1.Q");
}

#[test]
fn a_cell_names_the_event_of_its_promise_or_vote() {
    let played = crate::scenario::Played::of(built_in("highest-ballot-wins").unwrap()).unwrap();
    tables("highest-ballot-wins", 3, |_, table| {
        for (id, cell) in table
            .rows
            .iter()
            .flat_map(|row| row.cells.iter().map(|it| (row.id, it)))
        {
            let step = cell.event.map(|index| match &played.events()[index].fact {
                Fact::Step { process, step } => (*process, step.summary().name),
                other => panic!("{other:?}"),
            });
            let expected = match cell.mark {
                Mark::Blank => None,
                _ if cell.is_source => Some((id, "promised")),
                Mark::Ring => Some((id, "promised")),
                _ => Some((id, "voted")),
            };
            assert_eq!(step, expected);
        }
    });
}

#[test]
fn the_table_has_every_vote_that_was_cast_and_keeps_the_chosen_ballot_in_view() {
    for (id, _) in BUILT_IN {
        let protocol = built_in(id).unwrap().setup.protocol;
        if protocol.has_log() || !protocol.has_ballots() {
            continue;
        }
        tables(id, usize::MAX, |cluster, table| {
            let cells = table.rows.iter().flat_map(|row| &row.cells);
            let shown = cells.filter(|it| matches!(it.mark, Mark::Filled | Mark::Pale));
            let cast = cluster
                .votes_cast()
                .iter()
                .map(|it| usize::from(it.voted_by.len()));
            assert_eq!(shown.count(), cast.sum(), "{id} at {}", cluster.now());
        });
        tables(id, 2, |cluster, table| {
            let has_chosen = table.columns.iter().any(|it| it.tone == Tone::Chosen);
            assert_eq!(has_chosen, cluster.chosen().is_some(), "{id}");
        });
    }
}

#[test]
fn a_refusal_leaves_a_cross_and_joins_the_legend() {
    let mut most = 0;
    tables("delayed-accept", 3, |_, table| {
        let crosses = table
            .rows
            .iter()
            .flat_map(|row| &row.cells)
            .filter(|cell| cell.mark == Mark::Cross)
            .count();
        assert_eq!(
            table.legend.contains(&(Mark::Cross, "refused")),
            crosses > 0
        );
        most = crosses.max(most);
    });
    assert!(most >= 2);
}

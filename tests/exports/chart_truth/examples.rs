//! Tests the wording of runs whose diagrams could mislead.

use expect_test::expect;
use paxos_playground::export::Format;
use paxos_playground::scenario::View;

use super::super::charts::{script, svg, text};
use super::super::export_text;
use super::reading::Picture;

const LEADER: &str =
    "protocol multi-paxos\nservers A B C\nA proposes a\nA prepare -> all\nA accept -> all\n";

/// Returns the texts of the log view, from top to bottom.
fn log(source: &str) -> String {
    Picture::read(&svg(&script(source), View::Log, 680.0).unwrap())
        .texts
        .join("|")
}

#[test]
fn a_message_leaves_above_its_senders_crash() {
    let run = script(
        "acceptors A B C\nP proposes x\nP prepare -> all, no reply\ncrash B C\nA B promise -> P\ncrash P\nP accept -> A",
    );
    expect![[r#"
        P     A     B     C
        +     |     |     |  P proposes x
        o----->----->----->  Prepare(1.P)
        |     |     +     |  B sends Promise(1.P), no vote
        ? - - - - - - - - o  Promise(1.P), no vote (not yet arrived)
        |     |     X     |  B crashes
        |     |     :     X  C crashes
        < - - o     :     :  Promise(1.P), no vote
        < - - - - -~:     :  Promise(1.P), no vote (sent before the crash)
        +     |     :     :  P sends Accept(1.P, x)
        X     |     :     :  P crashes
        :~---->     :     :  Accept(1.P, x) (sent before the crash)
        x - - o     :     :  Accepted(1.P, x) (lost)
        x lost
        ? not yet arrived
        2 messages to crashed processes are not drawn.
        Nothing is chosen yet
    "#]]
    .assert_eq(&text(&run, View::Sequence));
    expect![[r#"
           P proposes x  B crashes  C crashes  P sends x (not yet arrived)  P crashes  P’s Accept, later
        A  promise 1.P                                                                 vote 1.P: x
        B  promise 1.P   down
        C  promise 1.P              down
        Nothing is chosen yet
    "#]].assert_eq(&text(&run, View::Lanes));
    let mermaid = export_text(&run, Format::Mermaid);
    let (above, below) = mermaid.split_once("P crashes").unwrap();
    assert_eq!(above.matches("P sends Accept(1.P, x)").count(), 1);
    assert!(below.contains("Accept(1.P, x), sent before the crash"));
}

#[test]
fn a_command_in_flight_is_in_every_view() {
    let source = format!("{LEADER}A proposes b\ncrash A");
    assert!(text(&script(&source), View::Sequence).contains("slot 2, b) (not yet arrived)"));
    assert!(
        export_text(&script(&source), Format::Mermaid).contains("slot 2, b) (not yet arrived)")
    );
    assert!(log(&source).contains("|b|"));
    let replaced = format!(
        "{source}\nB proposes c\nB prepare -> B C\nB accept -> B C\nrestart A\nB accept -> A"
    );
    assert!(log(&replaced).contains("Sent, but not yet arrived: b in slot 2."));
}

#[test]
fn replies_to_an_abandoned_ballot_are_ignored() {
    for protocol in ["", "protocol multi-paxos\n"] {
        let start =
            format!("{protocol}proposers P\nacceptors A B C\nP proposes x\nP prepare -> all");
        let run = script(&format!("{start}, no reply\nP retries\nA B promise -> P"));
        assert!(text(&run, View::Sequence).contains("(ignored)"));
        assert!(export_text(&run, Format::Mermaid).contains("Promise(1.P), ignored"));
        if protocol.is_empty() {
            assert_eq!(
                text(&run, View::Lanes)
                    .matches("promise 1.P, ignored")
                    .count(),
                2
            );
        }
        // The third promise is only surplus.
        assert!(!text(&script(&start), View::Sequence).contains("ignored"));
    }
    let votes = "acceptors A B\nP proposes x\nP prepare -> all\nP accept -> all, no reply\nP retries\nA accepted -> P";
    assert!(text(&script(votes), View::Sequence).contains("Accepted(1.P, x) (ignored)"));
}

#[test]
fn a_lost_message_is_sent_again_unless_its_sender_has_crashed() {
    let lost = format!("{LEADER}A proposes b\nA accept -> all lost\n");
    let run = script(&format!("{lost}A accept -> B C twice"));
    assert!(text(&run, View::Sequence).contains("slot 2, b) (sent again)\n"));
    assert!(
        !svg(&run, View::Sequence, 680.0)
            .unwrap()
            .contains("then delayed")
    );
    assert!(
        !run.scenario()
            .notes
            .last()
            .unwrap()
            .text
            .contains("duplicate")
    );
    let run = script(&format!("{lost}crash A\nA accept -> B C twice"));
    assert!(text(&run, View::Sequence).contains("(duplicate, sent before the crash)"));
}

#[test]
fn a_note_stands_below_the_log_that_it_is_about() {
    let log = log(&format!(
        "{LEADER}A proposes b\nA proposes c\nA accept slot 3 -> all\nnote: A hole.\nA accept -> all\nnote: Filled.\nnote: Done."
    ));
    let (before, after) = log.split_once("A hole.").unwrap();
    assert!(before.contains("|gap|") && !before.contains("◆ b"), "{log}");
    assert!(
        !after.contains("|gap|") && after.matches("◆ b").count() == 1,
        "{log}"
    );
    assert!(!after.contains("voted"), "{log}");
}

#[test]
fn a_new_leader_does_not_doubt_a_slot_that_it_has_learned() {
    let source = format!(
        "{LEADER}A proposes b\nA proposes c\nA accept slot 2 -> C\nA accept slot 3 -> all\ncrash A\nB retries\nB prepare -> B C"
    );
    let run = script(&source);
    let says = |start: &str| {
        let mut sentences = run
            .events()
            .iter()
            .map(|event| run.names().fact(&event.fact).to_string());
        sentences
            .find(|sentence| sentence.starts_with(start))
            .unwrap()
    };
    assert!(says("B proposes “b”").ends_with("so it may already be chosen"));
    assert!(says("B proposes “c”").ends_with("it already knows that this value is chosen"));
    let caption = &run.scenario().notes.last().unwrap().text;
    assert!(
        caption.contains("adopts “b” in slot 2 and repeats the chosen “c”"),
        "{caption}"
    );
    assert!(text(&run, View::Sequence).contains("B already knows that c is chosen in slot 3"));
    let log = svg(&run, View::Log, 680.0).unwrap();
    assert!(log.contains("slot 2, recovered") && log.contains("slot 3, known to be chosen"));
}

#[test]
fn a_loss_stays_below_the_notes_that_precede_it() {
    let run = script(
        "acceptors A B C\nP proposes x\nP prepare -> all\nP accept -> A\nnote: On its way.\nP accept -> B lost\nnote: Lost.",
    );
    let sequence = text(&run, View::Sequence);
    let (_, below) = sequence.split_once("[1]").unwrap();
    assert!(below.contains("Accept(1.P, x) (lost) [2]"), "{sequence}");
    let lanes = text(&run, View::Lanes);
    assert!(
        lanes.contains("P sends x [1]  P’s Accept, later [2]"),
        "{lanes}"
    );
}

#[test]
fn the_copy_that_comes_second_is_the_duplicate() {
    let start = "acceptors A B C\nP proposes x\nP prepare -> all\n";
    let run = script(&format!(
        "{start}P accept -> A twice\nP accept -> B lost\nP accept -> B twice"
    ));
    for diagram in [
        text(&run, View::Sequence),
        export_text(&run, Format::Mermaid),
    ] {
        for remark in [
            "Accept(1.P, x) (duplicate)",
            "Accepted(1.P, x) (duplicate)",
            "Accept(1.P, x) (sent again)",
        ] {
            assert_eq!(diagram.matches(remark).count(), 1, "{remark}: {diagram}");
        }
    }
    // On a real network, a copy can overtake its original.
    let mermaid = export_text(&super::super::play("rough-network"), Format::Mermaid);
    let mut seen = Vec::new();
    for line in mermaid.lines().filter(|line| line.contains("Prepare(")) {
        let message = &line[..line.rfind("Prepare(").unwrap() + "Prepare(1.P)".len()];
        let message = message.replace("-x", "-)");
        assert_eq!(
            line.contains("(duplicate)"),
            seen.contains(&message) && !line.contains("is lost"),
            "{line}"
        );
        seen.push(message);
    }
}

#[test]
fn a_rejected_command_stays_in_flight_and_the_last_log_is_named() {
    let source = format!(
        "{LEADER}A proposes b\nnote: Sent.\nC retries\nC prepare -> C\nA accept slot 2 -> C\nA accept slot 2 -> B lost"
    );
    let texts = log(&source);
    let (_, end) = texts.split_once("At the end").unwrap();
    assert!(end.contains("b|in flight"), "{texts}");
}

#[test]
fn a_proposer_that_insists_on_the_reported_value_ignores_nothing() {
    let insists = |own: &str| {
        let start = "acceptors A B C\nbreak own-value-always\nP proposes x\nP prepare -> all\nP accept -> A";
        let run = script(&format!(
            "{start}\nQ proposes {own}\nQ prepare -> A B\nQ accept -> A B"
        ));
        text(&run, View::Sequence).contains("ignores the vote")
    };
    assert_eq!([insists("x"), insists("y")], [false, true]);
}

#[test]
fn lanes_show_a_start_at_its_note_and_mark_an_overtaken_request() {
    let start = "acceptors A B C\nP proposes x\n";
    let noted = script(&format!(
        "{start}P prepare -> A B\nQ proposes y\nnote: Q starts.\nQ prepare -> B C"
    ));
    assert!(text(&noted, View::Lanes).contains("Q proposes y [1]"));
    let overtaken = script(&format!(
        "{start}Q proposes y\nQ prepare -> A\nP prepare -> A"
    ));
    assert!(text(&overtaken, View::Lanes).contains("Q proposes y  P proposes x (late)"));
}

#[test]
fn a_later_crash_does_not_hide_the_messages_to_a_process() {
    let run = script(
        "acceptors A B C\nP proposes x\nP prepare -> all\nP accept -> A B, no reply\ncrash P",
    );
    assert!(text(&run, View::Sequence).contains("Accepted(1.P, x) (not yet arrived)"));
}

#[test]
fn no_command_is_in_flight_in_a_chosen_slot() {
    let texts = log(&format!(
        "{LEADER}A proposes b\nC proposes c\nC prepare -> B C\nC accept -> B C, no reply"
    ));
    assert!(
        !texts.contains("in flight") && texts.contains("not yet arrived: b in slot 2"),
        "{texts}"
    );
}

//! Tests the views `sequence`, `lanes` and `log`: what they say, and that no label is cut or covers another.

use std::sync::Arc;

use expect_test::expect;
use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::export::{ExportError, Format, Options, Target, export_as, figure};
use paxos_playground::history::Run;
use paxos_playground::scenario::{Authoring, Played, Scenario, View};
use paxos_playground::simulation::{Command, Event, Fact, Millis};
use paxos_playground::view::letters::{bold_width, width};
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

use super::{export_text, play, sampled_runs};
use crate::support::seeds::seeds;

const SEEN: &str = include_str!("../text_scripts/seen.paxos");
const DUEL: &str = include_str!("../text_scripts/duel.paxos");
const HELLO: &str = include_str!("../text_scripts/hello.paxos");
const FAULTS: &str = include_str!("../text_scripts/faults.paxos");
const GAP: &str = include_str!("../text_scripts/gap.paxos");

pub fn script(text: &str) -> Played {
    let played = Played::of(Scenario::parse(text).unwrap()).unwrap();
    played.authored(Authoring::of_script(text))
}

fn export(played: &Played, target: Target, view: View, width: f64) -> Result<String, ExportError> {
    let options = Options {
        width: Some(width),
        ..Options::default()
    };
    let files = export_as(target, &played.clone().with_view(Some(view)), &options)?;
    Ok(files[0].text.clone())
}

pub fn svg(played: &Played, view: View, width: f64) -> Result<String, ExportError> {
    export(played, Target::Svg, view, width)
}

pub fn text(played: &Played, view: View) -> String {
    export(played, Target::Text, view, 680.0).unwrap()
}

fn number(node: roxmltree::Node, name: &str) -> f64 {
    node.attribute(name).unwrap().parse().unwrap()
}

/// Checks the labels in DejaVu Sans, the widest of the usual fonts.
fn check_labels(svg: &str, what: &str) {
    let document = roxmltree::Document::parse(svg).unwrap();
    let root = document.root_element();
    let mut placed: Vec<([f64; 4], String)> = Vec::new();
    for node in root.descendants().filter(|it| it.has_tag_name("text")) {
        let texts = node.descendants().filter(roxmltree::Node::is_text);
        let words = String::from_iter(texts.filter_map(|it| it.text()));
        let has = |class| {
            node.attribute("class")
                .unwrap_or("")
                .split(' ')
                .any(|it| it == class)
        };
        let size = node
            .attribute("font-size")
            .map_or(13.0, |it| it.parse().unwrap());
        let length = if has("who") {
            bold_width(&words, size)
        } else {
            width(&words, size)
        };
        let before = match (has("prose"), has("flush")) {
            (true, _) => 0.0,
            (_, true) => length,
            _ => length / 2.0,
        };
        let (left, y) = (number(node, "x") - before, number(node, "y"));
        let own = [left, y - 0.85 * size, left + length, y + 0.25 * size];
        if words.is_empty() {
            continue;
        }
        assert!(size >= 12.0, "{what}: “{words}” has {size} px");
        let is_inside = own[0] >= 0.0
            && own[1] >= 0.0
            && own[2] <= number(root, "width")
            && own[3] <= number(root, "height");
        assert!(is_inside, "{what}: “{words}” is cut off");
        let meets = |it: &&([f64; 4], String)| {
            own[0] + 1.0 < it.0[2] && it.0[0] + 1.0 < own[2] && own[1] < it.0[3] && it.0[1] < own[3]
        };
        assert_eq!(placed.iter().find(meets), None, "{what}: “{words}”");
        placed.push((own, words));
    }
}

#[test]
fn short_stories_are_short() {
    for (source, view, most) in [
        (SEEN, View::Lanes, 320.0),
        (DUEL, View::Lanes, 320.0),
        (HELLO, View::Sequence, 360.0),
    ] {
        let svg = svg(&script(source), view, 680.0).unwrap();
        let document = roxmltree::Document::parse(&svg).unwrap();
        assert!(number(document.root_element(), "height") <= most);
    }
}

#[test]
fn lanes_show_the_adoption_the_quorum_and_the_notes() {
    expect![[r#"
            S1 proposes X  S1 sends X [1]  S5 proposes Y [2]  S5 adopts X instead of Y
        S1  promise 3
        S2  promise 3
        S3  promise 3      vote 3: X       promise 4          vote 4: X *
        S4                                 promise 4          vote 4: X *
        S5                                 promise 4          vote 4: X *
        * X is chosen
        [1] Only S3 has voted, so nothing is chosen yet.
        [2] S5 cannot tell whether X is chosen, so it adopts X.
    "#]]
    .assert_eq(&text(&script(SEEN), View::Lanes));
    assert!(
        svg(&script(SEEN), View::Lanes, 680.0)
            .unwrap()
            .contains("wire thread")
    );
    expect![[r#"
        [1]  P proposes Hello  P sends Hello [2]  A crashes and loses its vote  L learns Hello [3]
        A    promise 1.P       vote 1.P: Hello *  down
        B    promise 1.P       vote 1.P: Hello *
        C    promise 1.P       × lost

             A restarts  Q proposes World [4]  Q sends World [5]
        A    up          promise 1.Q           vote 1.Q: World *
        B                × lost                vote 1.Q: World *
        C                promise 1.Q           vote 1.Q: World
        * Hello is chosen
        * World is also chosen
        Two values are chosen: “Hello” and “World”
        [1] A bad disk: An acceptor’s promise and vote must survive a crash. A’s will not.
        [2] “Hello” is chosen: A and B have voted for it. C never got the message.
        [3] A forgets: A crashes and loses its promise and its vote. It would be safer if it never restarted.
        [4] Q asks A and C: They form a majority, and neither reports a vote. B would, but its Prepare was lost.
        [5] Two values: Q was free to propose “World”, and now both values are chosen.
    "#]].assert_eq(&text(&play("amnesia"), View::Lanes));
}

#[test]
fn a_sequence_shows_faults_reports_and_late_messages() {
    expect![[r#"
        P     A     B     C     Q
        +     |     |     |     |  P proposes x
        o----->----->-----x     |  Prepare(1)
        < - - o - - o     |     |  Promise(1), no vote
        o----->-----?-----?     |  Accept(1, x)
        o----->     |     |     |  Accept(1, x) (duplicate)
        < - - o     |     |     |  Accepted(1, x)
        < - - o     |     |     |  Accepted(1, x) (duplicate)
        =========================  Partition: P,A | B,C,Q
        |     |     |     |     +  Q proposes y
        |     ?-----<-----<-----o  Prepare(2)
        |     |     o - - o - - >  Promise(2), no vote
        |     ?-----<-----<-----o  Accept(2, y)
        |     |     *     *     |  y is chosen: B and C voted
        |     |     o - - o - - >  Accepted(2, y)
        =========================  All links are healed
        +     |     |     |     |  P retries
        o----->----->-----?     |  Prepare(3)
        < - - o     |     |     |  Promise(3), voted (1, x)
        < - - - - - o     |     |  Promise(3), voted (2, y)
        +     |     |     |     |  P adopts the highest vote: y instead of x
        o----->----->----->     |  Accept(3, y)
        |     *     *     |     |  y is chosen again: A and B voted
        < - - o - - o - - o     |  Accepted(3, y)
        x lost
        ? not yet arrived
    "#]]
    .assert_eq(&text(&script(FAULTS), View::Sequence));
    expect![[r#"
        P     A, B, C  Q
        +     |        |  P proposes tea
        o----->        |  Prepare(1.P)
        < - - o        |  Promise(1.P), no vote
        |     |        +  Q proposes iced coffee
        |     <--------o  Prepare(1.Q)
        |     o - - - ->  Promise(1.Q), no vote
        o----->        |  Accept(1.P, tea) (late)
        < - - o        |  Nack(1.P), promised 1.Q
        +     |        |  P retries
        o----->        |  Prepare(2.P)
        < - - o        |  Promise(2.P), no vote
        o-----?        |  Accept(2.P, tea) (not yet arrived)
        |     <--------o  Accept(1.Q, iced coffee) (late)
        |     o - - - ->  Nack(1.Q), promised 2.P
        ? not yet arrived
        Nothing is chosen yet
    "#]]
    .assert_eq(&text(&script(DUEL), View::Sequence));
}

#[test]
fn a_sequence_shows_a_change_of_leader() {
    expect![[r#"
        S1    S2    S3
        +     |     |  S1 proposes a
        @----->----->  Prepare(1.S1)
        @ - - o - - o  Promise(1.S1), nothing to report
        +     |     |  S1 leads
        @----->----->  Accept(1.S1, slot 1, a)
        *     *     |  a is chosen in slot 1
        @ - - o - - o  Accepted(1.S1, slot 1, a)
        @-----?-----?  Accept(1.S1, slot 2, b)
        @     |     |  Accepted(1.S1, slot 2, b)
        @----->-----?  Accept(1.S1, slot 3, c)
        *     *     |  c is chosen in slot 3
        @ - - o     |  Accepted(1.S1, slot 3, c)
        X     |     |  S1 crashes
        :     |     +  S3 proposes d
        :     <-----@  Prepare(2.S3, from slot 2)
        :     o - - >  Promise(2.S3), voted (1.S1, slot 3, c)
        :     |     @  Promise(2.S3), nothing to report
        :     |     +  S3 leads
        :     |     +  S3 fills slot 2 with a no-op: no vote is reported
        :     |     +  S3 already knows that c is chosen in slot 3
        :     <-----@  Accept(2.S3, slot 2, no-op)
        :     *     *  no-op is chosen in slot 2
        :     <-----@  Accept(2.S3, slot 3, c)
        :     *     *  c is chosen again in slot 3
        :     <-----@  Accept(2.S3, slot 4, d)
        :     *     *  d is chosen in slot 4
        :     o - - @  Accepted(2.S3, slot 2, no-op)
        :     o - - @  Accepted(2.S3, slot 3, c)
        :     o - - @  Accepted(2.S3, slot 4, d)
        @ to itself
        ? not yet arrived
        24 votes sent to followers are not drawn.
        4 messages to crashed processes are not drawn.
    "#]]
    .assert_eq(&text(&script(GAP), View::Sequence));
}

#[test]
fn merging_hides_neither_a_late_report_nor_acting_too_early() {
    let late = "acceptors A B C\nP proposes x\nP prepare -> all\nP accept -> C\nQ proposes y\nQ prepare -> A B C\nQ accept -> A B";
    assert!(text(&script(late), View::Sequence).contains("voted (1.P, x) (not counted)"));
    assert!(text(&script(late), View::Lanes).contains("promise 1.Q, not counted"));
    assert!(export_text(&script(late), Format::Mermaid).contains("), not counted"));
    assert!(!text(&script(FAULTS), View::Lanes).contains("not counted"));
    expect![[r#"
        P     A     B     C     Q     L [1]
        +     |     |     |     |     |  P proposes Hello
        o----->----->----->     |     |  Prepare(1.P)
        < - - o - - o     |     |     |  Promise(1.P), no vote
        o----->-----x-----x     |     |  Accept(1.P, Hello)
        < - - - - - - - - o     |     |  Promise(1.P), no vote [2]
        X     |     |     |     |     |  P crashes
        x - - o - - - - - - - - - - - >  Accepted(1.P, Hello)
        :     |     |     |     |     +  L learns Hello [3]
        :     |     |     |     +     |  Q proposes World
        :     x-----<-----<-----o     |  Prepare(1.Q) [4]
        :     |     o - - o - - >     |  Promise(1.Q), no vote
        :     <-----<-----------o     |  Accept(1.Q, World)
        :     *     *     |     |     |  World is chosen: A and B voted [5]
        :     |     |     <-----o     |  Accept(1.Q, World)
        :     o - - - - - - - - > - - >  Accepted(1.Q, World)
        :     |     |     |     |     +  L sees World chosen too
        :     |     o - - o - - > - - >  Accepted(1.Q, World)
        x lost
        A process has learned a value that is not chosen
        Bug: Learners believe the first vote.
        [1] A missing rule: A learner must wait for votes from a majority. L believes the first vote it receives.
        [2] One vote: A has voted for “Hello”. The messages to B and C are lost.
        [3] L is too early: L tells its client “Hello”. But one vote of three is not a majority.
        [4] Q may choose freely: B and C are a majority and have no vote to report.
        [5] “World” is chosen: L has learned a different value, and its client may have acted on it.
    "#]].assert_eq(&text(&play("one-vote-learns"), View::Sequence));
}

#[test]
fn lanes_keep_a_loss_after_its_cause_and_the_votes_before_a_trim() {
    let cut = "proposers P\nacceptors A B C\nP proposes x\nP prepare -> all\nP accept -> B\npartition P B C | A\nP accept -> A";
    let lanes = text(&script(cut), View::Lanes);
    assert!(
        lanes.lines().nth(1).unwrap().find("× lost") > lanes.find("Partition"),
        "{lanes}"
    );
    let part = play("late-proposer").part(Millis(340)..=Millis(900));
    assert!(
        svg(&part, View::Lanes, 680.0)
            .unwrap()
            .contains("wire thread")
    );
}

#[test]
fn trimmed_lanes_head_a_column_with_what_it_shows() {
    let run = script(
        "acceptors A B C\nP proposes tea\nP prepare -> all\nP accept -> A\nQ proposes coffee\nQ prepare -> A B\nQ accept -> A B\nP accept -> B",
    );
    let mut headings = Vec::new();
    for from in (0..=400).step_by(10) {
        let lanes = text(&run.clone().part(Millis(from)..=Millis(900)), View::Lanes);
        let heading = lanes.lines().next().unwrap();
        let columns = heading.split("  ").map(str::trim);
        headings.extend(
            columns
                .filter(|it| !it.is_empty() && !it.starts_with("Earlier"))
                .take(1)
                .map(String::from),
        );
    }
    headings.dedup();
    expect![[r#"
        [
            "P proposes tea",
            "P sends tea",
            "Q proposes coffee",
            "Q adopts tea instead of coffee",
            "tea was chosen by A, B",
        ]
    "#]]
    .assert_debug_eq(&headings);
}

#[test]
fn a_trimmed_run_keeps_what_explains_its_start() {
    let run = script(
        "acceptors A B C\nbreak amnesia\nP proposes x\nP prepare -> A B\nP accept -> A B\ncrash B\nrestart B\n\
        Q proposes y\nQ prepare -> B C\nP accept -> C",
    );
    let is_delivery = |it: &&Event| matches!(it.fact, Fact::Delivered(_));
    let arrivals = Vec::from_iter(run.events().iter().filter(is_delivery).map(|it| it.at));
    let part = run
        .clone()
        .part(arrivals[arrivals.len() - 2]..=Millis(9000));
    expect![[r#"
           x was chosen by A, B  B has lost its vote  Earlier votes  Earlier promises  P’s Accept, later
        A                                               vote 1.P: x
        B                                                              promise 1.Q
        C                                                              promise 1.Q       reject 1.P < 1.Q
        An acceptor's promise has decreased
        Bug: Acceptors forget everything in a crash.
    "#]]
    .assert_eq(&text(&part, View::Lanes));
    assert!(text(&part, View::Sequence).contains("Accept(1.P, x) (late)"));
    assert!(export_text(&part, Format::Mermaid).contains("Bug"));
}

#[test]
fn lanes_mark_lost_promises_and_name_unusual_quorums() {
    let run = "acceptors A B C\nquorums prepare 3, accept 1\nP proposes x\nP prepare -> all, no reply\nA promise -> P\nB promise -> P lost";
    expect![[r#"
           P proposes x
        A  promise 1.P
        B  promise 1.P, lost
        C  promise 1.P, not received
        Nothing is chosen yet
        A quorum is 3 in phase 1 and 1 in phase 2.
    "#]]
    .assert_eq(&text(&script(run), View::Lanes));
}

#[test]
fn long_values_that_differ_in_the_middle_stay_distinct() {
    let run = "acceptors A\nP proposes \"set balance of account 1 to 100 dollars now\"\nP prepare -> A\nP accept -> A\n\
        Q proposes \"set balance of account 2 to 100 dollars now\"\nQ prepare -> A";
    let mermaid = export_text(&script(run), Format::Mermaid);
    assert!(mermaid.contains("…account 1 to 100"), "{mermaid}");
}

#[test]
fn a_log_names_what_a_new_leader_knows_and_both_commands_of_a_conflict() {
    assert!(
        svg(&script(GAP), View::Log, 680.0)
            .unwrap()
            .contains("slot 3, known to be chosen")
    );
    let conflict = "protocol multi-paxos\nservers A B\nquorums prepare 1, accept 1\nA proposes a\nA prepare -> A\nA accept -> A, no reply\n\
        B proposes b\nB prepare -> B\nB accept -> B\nexpect violation agreement";
    assert!(
        svg(&script(conflict), View::Log, 680.0)
            .unwrap()
            .contains("✗ a and b")
    );
}

#[test]
fn wide_characters_align_in_text() {
    let source = "acceptors 北京 B\n甲 proposes 茶\n甲 prepare -> all\n甲 accept -> all";
    expect![[r#"
              甲 proposes 茶  甲 sends 茶
        北京  promise 1.甲    vote 1.甲: 茶 *
        B     promise 1.甲    vote 1.甲: 茶 *
        * 茶 is chosen
    "#]]
    .assert_eq(&text(&script(source), View::Lanes));
    expect![[r#"
        甲    北京  B
        +     |     |  甲 proposes 茶
        o----->----->  Prepare(1.甲)
        < - - o - - o  Promise(1.甲), no vote
        o----->----->  Accept(1.甲, 茶)
        |     *     *  茶 is chosen: 北京 and B voted
        < - - o - - o  Accepted(1.甲, 茶)
    "#]]
    .assert_eq(&text(&script(source), View::Sequence));
}

#[test]
fn every_run_has_legible_views_or_is_refused_with_advice() {
    for (id, played) in sampled_runs() {
        let votes = View::of_votes(played.scenario().setup.protocol);
        for (view, width) in [
            (View::Sequence, 680.0),
            (View::Sequence, 366.0),
            (votes, 680.0),
            (votes, 366.0),
        ] {
            match svg(&played, view, width) {
                Ok(svg) => check_labels(&svg, &format!("{id}, {view:?} at {width}")),
                Err(why) => assert!(why.to_string().contains("trim the run"), "{id}: {why}"),
            }
        }
    }
}

/// Plays random actions and faults in a cluster of up to seven acceptors and three proposers.
fn random_run(seed: u64) -> Played {
    let mut random = Pcg32::seed_from_u64(seed);
    let mut below = |count: usize| random.next_u32() as usize % count;
    let stem = ["S", "acceptor-eu-we-", "WWWWWMMMMMWWWWW", "北京数据中心"][below(4)];
    let values = ["x", "a longer value", "把所有的数据写入日志"];
    let (acceptors, proposers, has_log) = (3 + below(5), 1 + below(3), below(3) == 0);
    let names = |range: std::ops::Range<usize>| {
        String::from_iter(range.map(|it| format!(" \"{stem}{it}\"")))
    };
    let header = match has_log {
        true => format!("protocol multi-paxos\nservers{}", names(0..acceptors)),
        false => format!(
            "proposers{}\nacceptors{}",
            names(0..proposers),
            names(proposers..proposers + acceptors)
        ),
    };
    let scenario = Arc::new(Scenario::parse(&header).unwrap());
    let mut run = Run::new(scenario).unwrap().in_hand().unwrap();
    for step in 0..20 + below(40) {
        let (process, possible) = (ProcessId(below(acceptors) as u16), run.cluster().possible());
        let any = (!possible.is_empty()).then(|| possible[below(possible.len())].clone());
        let command = match (below(30), any.as_ref().and_then(Command::message), any) {
            (0, ..) => Command::Crash {
                process,
                amnesia: Amnesia::NONE,
            },
            (1..=3, ..) => Command::Restart { process },
            (4, Some(message), _) => Command::Drop { message },
            (5, Some(message), _) => Command::Duplicate { message },
            (8.., _, Some(command)) => command,
            _ => Command::Propose {
                process: ProcessId(below(proposers) as u16),
                value: format!("{}{step}", values[below(3)]).into(),
            },
        };
        if run.cluster().check(&command).is_ok() {
            run.apply(command);
        }
    }
    run.played().unwrap()
}

#[test]
fn random_runs_have_no_cut_or_overlapping_labels() {
    for seed in seeds(1_000) {
        let played = random_run(seed);
        let votes = View::of_votes(played.scenario().setup.protocol);
        for (view, width) in [
            (View::Sequence, 680.0),
            (View::Sequence, 366.0),
            (votes, 680.0),
            (votes, 366.0),
        ] {
            let (svg, what) = (
                svg(&played, view, width).unwrap(),
                format!("seed {seed}, {view:?} at {width}"),
            );
            check_labels(&svg, &what);
            // A table has one line for each name, so it shortens the widest names on a phone.
            let may_shorten = view == View::Log && width < 400.0;
            assert!(may_shorten || !svg.contains('…'), "{what}");
        }
    }
}

#[test]
fn a_long_run_can_be_trimmed_by_time() {
    let duel = play("duel");
    let part = duel.clone().part(Millis(200)..=Millis(400));
    let shown = text(&part, View::Sequence);
    assert!(
        shown.contains("Prepare(2.P)") && !shown.contains("Prepare(1.P)") && !shown.contains("4.P")
    );
    let long = "acceptors A\nP proposes x\n".to_owned() + &"P prepare -> A\nP retries\n".repeat(70);
    for view in [View::Sequence, View::Lanes] {
        let why = svg(&script(&long), view, 680.0).unwrap_err();
        assert!(why.to_string().contains("trim the run"), "{why}");
    }
}

#[test]
fn a_view_is_chosen_by_a_script_and_survives_files_and_links() {
    let source = format!("view: lanes\n{SEEN}");
    let played = script(&source);
    assert_eq!(
        export_text(&played, Format::Svg),
        svg(&script(SEEN), View::Lanes, 680.0).unwrap()
    );
    let authoring = Authoring::parse(&export_text(&played, Format::Scenario)).unwrap();
    assert_eq!(authoring.view, Some(View::Lanes));
    let mut run = Run::new(Arc::new(played.scenario().clone())).unwrap();
    run.set_authoring(authoring);
    assert_eq!(
        Run::from_link(&run.to_link()).unwrap().view(),
        Some(View::Lanes)
    );
    let error = Scenario::parse(&format!("view: log\n{SEEN}")).unwrap_err();
    assert!(
        error
            .to_string()
            .starts_with("Line 1: the view log needs a replicated log")
    );
}

#[test]
fn a_figure_of_a_view_lists_only_the_notes_that_its_picture_marks() {
    let html = figure(&script(&format!("view: lanes\n{SEEN}")), None)
        .unwrap()
        .text;
    assert_eq!(html.matches("<li dir").count(), 2);
    assert!(html.contains("data-diagram"));
}

#[test]
fn mermaid_has_a_scripts_notes_and_losses_but_no_times() {
    let mermaid = export_text(
        &script(&format!("{FAULTS}\nnote: The end.")),
        Format::Mermaid,
    );
    assert!(mermaid.contains("p0-xp4: Prepare(1) is lost\n") && mermaid.ends_with(": The end.\n"));
    assert!(!mermaid.contains(" ms"), "{mermaid}");
}

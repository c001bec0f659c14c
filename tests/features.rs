//! Runs each feature in `TABLE` against every protocol. The feature must either work or be refused with a message that
//! says why.

use paxos_playground::checker::Limits;
use paxos_playground::compare::{Comparison, Side};
use paxos_playground::conform::{Answer, Judging, Reader, Verdict};
use paxos_playground::export::{Format, export};
use paxos_playground::history::{Run, Session};
use paxos_playground::prediction::predictions;
use paxos_playground::protocol::{Mutation, ProtocolName};
use paxos_playground::question::Query;
use paxos_playground::scenario::{Played, Scenario, built_in};
use paxos_playground::view::pseudocode;

/// Exercises a feature. It panics if the result is wrong, and returns the error message if the feature is refused.
type Feature = fn(Scenario) -> Result<(), String>;

/// Marks a cell in which the feature works. Any other text is a substring of the expected error message.
const WORKS: &str = "";
const NO_BALLOTS: &str = "the protocol first-vote has no ballots";
const NO_RULE: &str = "has no such rule";
/// The refusal of formats that export the variables of Paxos, such as ballots, which the protocol first-vote lacks.
const NO_VARIABLES: &str = "this run uses the protocol first-vote";

/// Each row has a feature's name, its test, and the expected result for each protocol in `ProtocolName::ALL`: paxos,
/// first-vote, multi-paxos.
#[rustfmt::skip]
const TABLE: &[(&str, Feature, [&str; ProtocolName::ALL.len()])] = &[
    ("play", play, [WORKS, WORKS, WORKS]),
    ("scenario file", file, [WORKS, WORKS, WORKS]),
    ("link", link, [WORKS, WORKS, WORKS]),
    ("saved session", session, [WORKS, WORKS, WORKS]),
    ("rule switches", switches, [WORKS, WORKS, WORKS]),
    ("quiz", quiz, [WORKS, WORKS, WORKS]),
    ("compare two runs", compare_runs, [WORKS, WORKS, WORKS]),
    ("compare with a rule", compare_rule, [WORKS, WORKS, WORKS]),
    ("check", |it| check(it, |_| (), "holds"), [WORKS, WORKS, WORKS]),
    ("check all", |it| check(it, |q| q.property = Some("all".into()), "holds"), [WORKS, WORKS, WORKS]),
    ("check decides", |it| check(it, |q| q.property = Some("decides".into()), "holds"), [WORKS, WORKS, WORKS]),
    ("check fair", fair, [WORKS, NO_BALLOTS, WORKS]),
    ("check reach", |it| check(it, |q| q.reach = Some("chosen=x".into()), "reachable"), [WORKS, NO_BALLOTS, WORKS]),
    ("check amnesia", |it| check(it, |q| q.broken.push("amnesia".into()), "violated"), [WORKS, WORKS, WORKS]),
    ("check forgets", forgets, [WORKS, WORKS, WORKS]),
    ("check variant", |it| check(it, |q| q.variants.push("strict-accept".into()), "holds"), [WORKS, NO_RULE, WORKS]),
    ("check weights", |it| check(it, |q| q.quorums.weights.push(("A".into(), 3)), "holds"), [WORKS, NO_BALLOTS, WORKS]),
    ("check sets", |it| check(it, |q| q.quorums.phase2 = Some("A|B".into()), "violated"), [WORKS, NO_BALLOTS, WORKS]),
    ("check slots", |it| check(it, |q| q.slots = Some(1), "holds"), ["slots does not apply", "slots does not apply", WORKS]),
    ("export mermaid", |it| exported(it, Format::Mermaid), [WORKS, WORKS, WORKS]),
    ("export svg", |it| exported(it, Format::Svg), [WORKS, WORKS, WORKS]),
    ("export svg-animated", |it| exported(it, Format::SvgAnimated), [WORKS, WORKS, WORKS]),
    ("export itf", |it| exported(it, Format::Itf), [WORKS, NO_VARIABLES, WORKS]),
    ("export shiviz", |it| exported(it, Format::ShiViz), [WORKS, WORKS, WORKS]),
    ("export tla", |it| exported(it, Format::Tla), [WORKS, NO_VARIABLES, WORKS]),
    ("export scenario", |it| exported(it, Format::Scenario), [WORKS, WORKS, WORKS]),
    ("validate its trace", |it| validated(it).map(drop), [WORKS, NO_VARIABLES, WORKS]),
];

/// Returns a scenario with two proposers and three acceptors, in which the second proposal comes after the first is
/// chosen.
fn scenario(protocol: ProtocolName) -> Scenario {
    let json = built_in("late-proposer").unwrap().to_json();
    let mut scenario =
        Scenario::parse(&json.replace("Hello", "set x 1").replace("World", "set x 2")).unwrap();
    scenario.setup.protocol = protocol;
    scenario.expect = Default::default();
    scenario.notes.clear();
    scenario.id = "features".into();
    scenario
}

#[test]
fn every_feature_works_or_is_refused_for_every_protocol() {
    for (name, feature, cells) in TABLE {
        for (protocol, expected) in ProtocolName::ALL.into_iter().zip(cells) {
            let found = feature(scenario(protocol));
            let is_expected = found.as_ref().map_or_else(
                |why| *expected != WORKS && why.contains(expected),
                |()| *expected == WORKS,
            );
            assert!(is_expected, "{name}, {protocol:?}: {found:?}");
        }
    }
    for format in Format::ALL {
        assert!(
            TABLE
                .iter()
                .any(|(name, ..)| *name == format!("export {}", format.name())),
            "{format:?}"
        );
    }
}

fn run(scenario: Scenario) -> Run {
    let mut run = Run::new(scenario.into()).unwrap();
    while run.step() {}
    run
}

fn play(scenario: Scenario) -> Result<(), String> {
    let run = run(scenario);
    assert!(run.cluster().chosen().is_some());
    assert!(
        run.cluster()
            .invariants()
            .all(|(_, failure)| failure.is_none())
    );
    Ok(())
}

/// Checks that the scenario round-trips through its JSON file.
fn file(scenario: Scenario) -> Result<(), String> {
    assert_eq!(Scenario::parse(&scenario.to_json()), Ok(scenario));
    Ok(())
}

fn link(scenario: Scenario) -> Result<(), String> {
    let run = run(scenario);
    assert_eq!(
        Run::from_link(&run.to_link()).unwrap().cluster(),
        run.cluster()
    );
    Ok(())
}

fn session(scenario: Scenario) -> Result<(), String> {
    let session = Session::from_run(run(scenario));
    assert_eq!(
        Session::restore(&session.save()).unwrap().run().cluster(),
        session.run().cluster()
    );
    Ok(())
}

/// Checks that every rule that the user can break or vary belongs to a line of pseudocode, and that the changed rule
/// round-trips through a file and a share link.
fn switches(scenario: Scenario) -> Result<(), String> {
    let protocol = scenario.setup.protocol;
    let lines: Vec<_> = pseudocode::of(protocol)
        .into_iter()
        .flat_map(|(_, lines)| lines)
        .collect();
    for rule in protocol
        .mutations()
        .into_iter()
        .filter(|rule| protocol.has(*rule))
    {
        assert!(lines.iter().any(|line| line.id == rule.line()), "{rule:?}");
        let mut changed = scenario.clone();
        changed.setup.set_rule(rule, true);
        assert_eq!(changed.setup.rules(), [rule]);
        file(changed.clone())?;
        link(changed)?;
    }
    Ok(())
}

fn quiz(scenario: Scenario) -> Result<(), String> {
    assert!(!predictions(&scenario, &[]).is_empty());
    Ok(())
}

fn compare_runs(scenario: Scenario) -> Result<(), String> {
    let mut other = scenario.clone();
    other.script.pop();
    let sides = [scenario, other].map(|its| Side::new(run(its), String::new(), String::new()));
    // `parting` is the point at which the runs diverge.
    assert!(Comparison::new(sides).parting.is_some());
    Ok(())
}

fn compare_rule(scenario: Scenario) -> Result<(), String> {
    let comparison =
        Comparison::of_rule(&run(scenario), Mutation::Amnesia).map_err(|why| why.to_string())?;
    assert_eq!(
        comparison
            .sides
            .map(|side| side.run.scenario().setup.rules().len()),
        [0, 1]
    );
    Ok(())
}

/// Model-checks the scenario with the edited query. Asserts the verdict, and that a counterexample, if any, replays in
/// the simulator without error.
fn check(scenario: Scenario, edit_query: fn(&mut Query), verdict: &str) -> Result<(), String> {
    let mut query = Query::default();
    edit_query(&mut query);
    // Search on one thread.
    let mut check = query
        .start(Some(scenario), Limits::default(), 1)
        .map_err(|why| why.to_string())?;
    while !check.advance(usize::MAX) {}
    // The argument is the elapsed time to report. `vacuous`, if set, says why a pass proves nothing.
    let report = check.report(0.0).unwrap();
    assert_eq!(
        (report.verdict, &report.vacuous),
        (verdict, &None),
        "{query:?}"
    );
    let played = check
        .counterexample()
        .map(|found| found.unwrap().play(|_, _| ()).unwrap());
    assert_eq!(played.is_some(), verdict != "holds");
    Ok(())
}

/// Checks liveness when only acceptor A and the proposer of ballot 2 must keep taking steps. One acceptor is not a
/// quorum, so liveness is violated.
fn fair(scenario: Scenario) -> Result<(), String> {
    check(
        scenario,
        |query| {
            (query.property, query.fair) = (Some("decides".into()), vec!["A".into(), "2".into()])
        },
        "violated",
    )
}

/// Checks that agreement is violated when acceptor B may lose its state once.
fn forgets(scenario: Scenario) -> Result<(), String> {
    check(
        scenario,
        |query| (query.broken, query.forgets) = (vec!["amnesia".into()], vec![("B".into(), 1)]),
        "violated",
    )
}

/// Exports the scenario's run, and returns the text of the first file.
fn text(scenario: Scenario, format: Format) -> Result<String, String> {
    let files = export(format, &Played::of(scenario).unwrap()).map_err(|why| why.to_string())?;
    Ok(files[0].text.clone())
}

fn exported(scenario: Scenario, format: Format) -> Result<(), String> {
    assert!(text(scenario, format)?.contains("set x 1"), "{format:?}");
    Ok(())
}

/// Exports the run as a trace, and asserts that trace validation accepts it.
fn validated(scenario: Scenario) -> Result<Answer, String> {
    let mut reader = Reader::default();
    reader
        .bytes(text(scenario, Format::Itf)?.as_bytes())
        .unwrap();
    let answer = Answer::of(&reader.finish().unwrap(), Judging::default());
    assert_eq!(answer.verdict, Verdict::Conforms);
    Ok(answer)
}

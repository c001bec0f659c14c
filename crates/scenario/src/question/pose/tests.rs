//! Tests of building a single-decree model from a model-checker query (a `Question`) and a scenario, which the API
//! calls *posing*.

use super::*;
use crate::protocol::Mutation;
use crate::question::{AboutProposal, Forgets};
use crate::scenario::{Place, built_in};
use crate::simulation::Command;
use crate::simulation::NAME_LIMIT;

/// Returns a scenario with proposers P and Q, acceptors A to E and learner L. E also proposes, and D also learns.
fn scenario(script: &str) -> Scenario {
    let text = format!(
        r#"{{"version": 1, "processes": [
            {{"id": "P", "roles": ["proposer"]}}, {{"id": "Q", "roles": ["proposer"]}},
            {{"id": "A", "roles": ["acceptor"]}}, {{"id": "B", "roles": ["acceptor"]}},
            {{"id": "C", "roles": ["acceptor"]}}, {{"id": "D", "roles": ["acceptor", "learner"]}},
            {{"id": "E", "roles": ["proposer", "acceptor"]}}, {{"id": "L", "roles": ["learner"]}}],
            "quorum": {{"phase1": 4, "phase2": 2}}, "rules": {{"break": ["lowest-vote"]}},
            "script": [{script}]}}"#
    );
    Scenario::parse(&text).unwrap_or_else(|why| panic!("{why}"))
}

const PROPOSALS: &str = r#"{"at": 50, "do": "propose", "process": "Q", "value": "World"},
    {"at": 0, "do": "propose", "process": "P", "value": "Hello"},
    {"at": 90, "do": "propose", "process": "P", "value": "World"},
    {"at": 95, "do": "propose", "process": "Q", "value": "World"}"#;

fn texts(names: &[Arc<str>]) -> Vec<&str> {
    names.iter().map(|name| &**name).collect()
}

/// Returns the sentences that describe the model.
fn description(scenario: &Scenario, question: &Question) -> Vec<String> {
    question.pose(Some(scenario)).unwrap().about.says
}

fn one_ballot() -> Question {
    Question {
        ballots: Some(1),
        ..Question::default()
    }
}

#[test]
fn a_scenario_has_a_ballot_for_each_proposal_in_the_order_of_its_script() {
    let (model, names) = scenario(PROPOSALS).model(None);
    assert_eq!((model.acceptors, model.ballots, model.values), (5, 3, 2));
    assert_eq!((model.phase1, model.phase2), (4, 2));
    assert_eq!(model.own_values, Some(vec![0, 1, 1]));
    assert_eq!(model.mutations, Mutations::of([Mutation::LowestVote]));
    // E proposes nothing, and no value is added for it.
    assert_eq!(texts(&names.values), ["Hello", "World"]);
    assert_eq!(texts(&names.acceptors), ["A", "B", "C", "D", "E"]);
    assert_eq!(texts(&names.learners), ["L"]);
    // Each ballot has its own proposer name.
    assert_eq!(texts(&names.proposers), ["P", "Q", "P·1"]);
    let asked = Question::default();
    assert_eq!(
        description(&scenario(PROPOSALS), &asked)[..3],
        [
            "ballot 1: P proposes “Hello”",
            "ballot 2: Q proposes “World”",
            "ballot 3: P·1 (P again) proposes “World”",
        ]
    );
}

#[test]
fn ballots_are_limited_by_default_and_two_values_come_first() {
    let more = |values: &str| {
        let one = |n| format!(r#"{{"at": {n}, "do": "propose", "process": "P", "value": "{n}"}}"#);
        let script: Vec<String> = values.chars().map(one).collect();
        scenario(&script.join(", "))
    };
    let model_for = |values, ballots| more(values).model(ballots).0;
    assert_eq!(model_for("12", None).own_values, Some(vec![0, 1]));
    assert_eq!(model_for("12", Some(3)).own_values, Some(vec![0, 1, 0]));
    assert_eq!(
        model_for("123456", None).ballots,
        3,
        "there are five acceptors"
    );
    assert_eq!(model_for("123456", Some(6)).values, 6);
    let left = description(&more("123456"), &Question::default());
    let sentence = "left out: “4” from P, “5” from P and “6” from P, since there are 3 ballots for 6 proposals; \
     set ballots to 6 to include as many as possible";
    assert!(left.iter().any(|says| says == sentence), "{left:?}");
    // A second value gets a ballot even if three proposals of the first value come before it.
    let mut alike = scenario("");
    for (name, value, at) in [("P", "a", 1), ("Q", "a", 2), ("E", "a", 3), ("P", "b", 4)] {
        let process = alike.setup.id_of(name).unwrap();
        let value = value.into();
        let propose = Command::Propose { process, value };
        alike.script.push((crate::simulation::Millis(at), propose));
    }
    let (model, names) = alike.model(Some(2));
    assert_eq!(model.own_values, Some(vec![0, 1]));
    assert_eq!(texts(&names.proposers), ["P", "P·1"]);
}

#[test]
fn a_second_value_is_added_by_an_idle_proposer_or_by_one_that_is_invented() {
    let hello = r#"{"at": 5, "do": "propose", "process": "P", "value": "World"}"#;
    let mut few = scenario(hello);
    let added = |scenario: &Scenario| {
        let posed = Question::default().pose(Some(scenario)).unwrap();
        assert_eq!((posed.model.values, posed.model.ballots), (2, 2));
        let added = posed.about.added.into_iter();
        let added = added.map(|AboutProposal { proposer, value }| (proposer, value));
        added.collect::<Vec<_>>()
    };
    let one = |who: &str, what: &str| (String::from(who), String::from(what));
    assert_eq!(added(&few), [one("Q", "Hello")]);
    few.remove(few.setup.id_of("Q").unwrap());
    assert_eq!(added(&few), [one("E", "Hello")], "though it votes");
    let asked = Question::default();
    let stand_in = "ballot 2: E·1 (a stand-in for E, which also votes) proposes “Hello”";
    assert!(
        description(&few, &asked)
            .iter()
            .any(|says| says == stand_in)
    );
    few.remove(few.setup.id_of("E").unwrap());
    assert_eq!(added(&few), [one("Q", "Hello")], "whose name is free again");
    let why = "added: Q, which proposes “Hello”, since agreement on a single value is trivial";
    assert!(description(&few, &asked).iter().any(|says| says == why));
    few.script.clear();
    assert_eq!(added(&few), [one("P", "Hello"), one("Q", "World")]);
    // A single ballot leaves no room for a second value.
    let alone = description(&few, &one_ballot());
    let (does, why) = ("P proposes “Hello”", "since the scenario proposes nothing");
    assert_eq!(
        alone[..2],
        [format!("ballot 1: {does}"), format!("added: {does}, {why}")]
    );
}

#[test]
fn long_names_leave_room_for_a_number() {
    let mut long = scenario(PROPOSALS);
    let name = "é".repeat(NAME_LIMIT);
    long.setup.processes[0].name = name.as_str().into();
    let (_, names) = long.model(Some(5));
    let short: String = name.chars().take(NAME_LIMIT - 5).collect();
    assert_eq!(&*names.proposers[0], name);
    assert_eq!(&*names.proposers[2], format!("{short}·1"));
}

#[test]
fn without_a_proposer_every_ballot_may_propose_either_value() {
    let mut nobody = scenario("");
    for name in ["P", "Q", "E"] {
        nobody.remove(nobody.setup.id_of(name).unwrap());
    }
    let (model, names) = nobody.model(None);
    assert_eq!(
        (model.values, model.ballots, model.own_values),
        (2, 2, None)
    );
    assert_eq!(texts(&names.values), ["Hello", "World"]);
    assert_eq!(texts(&names.proposers), ["P·1", "P·2"]);
}

#[test]
fn crashes_with_amnesia_become_broken_rules() {
    for (amnesia, mutation) in [
        (r#", "amnesia": "all""#, Some(Mutation::Amnesia)),
        (r#", "amnesia": "promise""#, Some(Mutation::AmnesiaPromise)),
        (r#", "amnesia": "vote""#, Some(Mutation::AmnesiaVote)),
        ("", None),
    ] {
        let crash = format!(r#"{{"at": 5, "do": "crash", "process": "A"{amnesia}}}"#);
        let mutations = scenario(&crash).model(None).0.mutations;
        let wanted = Mutations::of([Mutation::LowestVote].into_iter().chain(mutation));
        assert_eq!(mutations, wanted, "{amnesia}");
    }
}

#[test]
fn a_question_overrides_the_scenario_except_for_its_acceptors() {
    let asked = Question {
        values: Some(2),
        ballots: Some(3),
        phase1: Some(3),
        phase2: Some(5),
        mutations: vec![Mutation::OwnValueAlways],
        property: Some(Property::All),
        symmetry: Symmetry::named("acceptors"),
        ..Question::default()
    };
    let (model, names) = asked.model(Some(&scenario(PROPOSALS))).unwrap();
    assert_eq!((model.acceptors, model.values, model.ballots), (5, 2, 3));
    assert_eq!((model.phase1, model.phase2), (3, 5));
    assert_eq!(model.own_values, None, "any ballot may propose any of them");
    let broken = [Mutation::LowestVote, Mutation::OwnValueAlways];
    assert_eq!(model.mutations, Mutations::of(broken));
    assert_eq!(
        (model.property, Some(model.symmetry)),
        (Property::All, asked.symmetry)
    );
    assert_eq!(texts(&names.proposers), ["P", "Q", "P·1"]);

    let acceptors = Some(3);
    let two = Question {
        acceptors,
        ..Question::default()
    };
    let field = "acceptors";
    let refused = two.model(Some(&scenario(""))).unwrap_err();
    assert_eq!(refused, ModelError::Given { field });
    let (model, names) = two.model(None).unwrap();
    assert_eq!((model.acceptors, model.values, model.ballots), (3, 2, 2));
    assert_eq!(names, ModelNames::usual(&model));
}

#[test]
fn default_property_is_the_expected_violation() {
    let adds = built_in("learner-adds-ballots").unwrap();
    let mut question = Question::default();
    let posed = question.pose(Some(&adds)).unwrap();
    let learned = Invariant::LearnedImpliesChosen;
    assert_eq!(posed.model.property, Property::One(learned));
    assert_eq!(posed.about.property_because, "expected");
    assert_eq!(posed.about.not_asked.len(), 7);
    let says = "property: learned-implies-chosen, which the scenario expects to fail";
    assert!(posed.about.says.contains(&says.into()), "{:?}", posed.about);
    question.property = Some(Property::All);
    let posed = question.pose(Some(&adds)).unwrap();
    assert_eq!(posed.model.property, Property::All);
    assert_eq!(
        (posed.about.property_because, posed.about.not_asked.len()),
        ("asked", 0)
    );
    let usual = Question::default().pose(Some(&scenario(""))).unwrap().about;
    assert_eq!(
        (usual.property, usual.property_because),
        ("agreement", "usual")
    );
    let says = "not checked: the 7 other invariants; to check them, set the property to “all”";
    assert!(usual.says.contains(&says.into()), "{usual:?}");
}

#[test]
fn symmetry_is_used_only_where_it_is_sound() {
    let symmetry = |asked: Option<&str>, values, scenario: Option<&Scenario>| {
        let question = Question {
            symmetry: asked.map(|name| Symmetry::named(name).unwrap()),
            values,
            ..Question::default()
        };
        let about = question.pose(scenario).unwrap().about;
        let unused = about
            .says
            .iter()
            .any(|says| says.contains("are not interchangeable"));
        (about.symmetry, unused)
    };
    let own = scenario(PROPOSALS);
    assert_eq!(symmetry(None, None, None), ("none", false));
    assert_eq!(symmetry(Some("both"), None, None), ("both", false));
    assert_eq!(symmetry(None, None, Some(&own)), ("acceptors", false));
    assert_eq!(symmetry(None, Some(2), Some(&own)), ("both", false));
    assert_eq!(
        symmetry(None, Some(4), Some(&own)),
        ("acceptors", false),
        "it costs time"
    );
    assert_eq!(symmetry(Some("none"), None, Some(&own)), ("none", false));
    // Value symmetry is unsound if each ballot has its own value.
    assert_eq!(symmetry(Some("values"), None, Some(&own)), ("none", true));
    assert_eq!(
        symmetry(Some("both"), None, Some(&own)),
        ("acceptors", true)
    );
    let shared = built_in("shared-ballots").unwrap();
    assert_eq!(symmetry(None, None, Some(&shared)), ("both", false));
}

#[test]
fn amnesia_is_described_and_can_be_limited_per_acceptor() {
    let amnesia = built_in("amnesia").unwrap();
    let pose = |forgets: &[(&str, u32)]| {
        let forgets = forgets
            .iter()
            .map(|(who, times)| (String::from(*who), *times));
        let forgets = forgets.collect();
        Question {
            forgets,
            ..Question::default()
        }
        .pose(Some(&amnesia))
    };
    let any = pose(&[]).unwrap();
    assert_eq!(
        (any.model.forgets, any.about.forgets),
        (None, Some(Forgets::Any))
    );
    let says = "forgetting: each acceptor may forget its promise and its vote any number of times";
    assert!(
        any.about.says.contains(&says.into()),
        "{:?}",
        any.about.says
    );
    // Acceptors are given by name, or by number if no acceptor has that name.
    let some = pose(&[("B", 1), ("0", 2)]).unwrap();
    assert_eq!(some.model.forgets, Some(vec![2, 1, 0]));
    let says = "forgetting: an acceptor may forget its promise and its vote: A at most 2 times and B at most once, and no other";
    assert!(
        some.about.says.contains(&says.into()),
        "{:?}",
        some.about.says
    );
    for nobody in ["X", "3", "P"] {
        let refused = pose(&[(nobody, 1)]).unwrap_err();
        let sentence = format!("forgets names {nobody:?}, which is not an acceptor");
        assert_eq!(refused.to_string(), sentence);
    }
    let question = Question {
        forgets: vec![("A".into(), 1)],
        ..Question::default()
    };
    assert_eq!(question.pose(None).unwrap_err(), ModelError::NobodyForgets);
}

#[test]
fn too_many_acceptors_is_an_error_of_the_scenario_not_of_an_option() {
    let acceptors = (0..90).map(|n| format!(r#"{{"id": "A{n}", "roles": ["acceptor"]}}"#));
    let acceptors: Vec<String> = acceptors.collect();
    let text = format!(
        r#"{{"version": 1, "processes": [{}]}}"#,
        acceptors.join(", ")
    );
    let many = Scenario::parse(&text).unwrap();
    let refused = Question::default().pose(Some(&many)).unwrap_err();
    assert!(!refused.names_an_option());
    let sentence = "processes: 90 acceptors, but the model checker supports 1 to 32";
    assert_eq!(refused.to_string(), sentence);
}

#[test]
fn a_counterexample_reuses_the_places_of_the_scenario() {
    let mut own = scenario(PROPOSALS);
    own.places[2] = Place { x: 123.0, y: 45.0 };
    let (model, names) = Question::default().model(Some(&own)).unwrap();
    let found = own.counterexample(&model, &[], Invariant::Agreement, &names);
    let found = found.unwrap();
    let place = |name| {
        let id = found.setup.id_of(name).unwrap();
        found.places[usize::from(id.0)]
    };
    assert_eq!(place("A"), Place { x: 123.0, y: 45.0 });
    assert_eq!(found.id, "agreement-in-0-steps");
    assert_eq!(found.expect.violation, Expected::Just(Invariant::Agreement));
}

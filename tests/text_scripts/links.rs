//! Tests the share links of text scripts.

use paxos_playground::history::{Run, Session};
use paxos_playground::scenario::{Authoring, Scenario};

fn run_of(script: &str, source: &str) -> Run {
    let mut run = Run::new(Scenario::parse(script).unwrap().into()).unwrap();
    run.set_authoring(Authoring::parse(source).unwrap());
    run.completed()
}

#[test]
fn a_script_of_100_lines_fits_in_a_link() {
    let ballot = |n| {
        format!(
            "S{0} proposes v{n} in round {n}.{0}\nS{0} prepare -> all\nS{0} accept -> S2 S4\n",
            n % 7 + 1
        )
    };
    let slot = |n| format!("S1 proposes cmd{n}\nS1 accept -> all\n");
    for script in [
        format!("servers S1-S7\n{}", String::from_iter((1..=33).map(ballot))),
        format!(
            "protocol multi-paxos\nservers S1-S7\nS1 retries\nS1 prepare -> all\n{}",
            String::from_iter((1..=48).map(slot))
        ),
    ] {
        let run = run_of(&script, &script);
        let link = run.to_link();
        assert!(
            script.lines().count() == 100 && link.len() < 4_000,
            "{}",
            link.len()
        );
        let saved = Session::restore(&Session::from_run(run.clone()).save()).unwrap();
        for opened in [&Run::from_link(&link).unwrap(), saved.run()] {
            assert!(opened.is_same_choice(&run));
            assert_eq!(
                (opened.source(), opened.events().len()),
                (run.source(), run.events().len())
            );
        }
    }
}

#[test]
fn a_link_stores_the_run_and_does_not_compile_its_text() {
    let run = run_of(super::FAULTS, "acceptors Z");
    assert_eq!(
        Run::from_link(&run.to_link()).unwrap().scenario().script,
        run.scenario().script
    );
}

#[test]
fn a_link_that_inflates_beyond_the_limit_is_refused() {
    let mut run = run_of("acceptors A", "acceptors A");
    run.set_authoring(Authoring {
        source: Some(" ".repeat(2_000_000).into()),
        ..Authoring::default()
    });
    assert!(
        Run::from_link(&run.to_link())
            .unwrap_err()
            .0
            .contains("too large")
    );
}

#[test]
fn a_link_keeps_the_language_and_a_process_may_be_called_lang() {
    let script = "acceptors A\nlang proposes x\nlang retries\nLang: zh-CN # Chinese\nlang: en";
    let opened = Run::from_link(&run_of(script, script).to_link()).unwrap();
    assert_eq!(opened.authoring().language().as_deref(), Some("zh-CN"));
}

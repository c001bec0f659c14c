//! The titles of a run: the title of the browser tab, the title of a branch, and the list of protocol rules that are
//! broken or replaced with a safe variant.

use crate::base::t;
use crate::history::{Branch, Run, Session};
use crate::scenario::Scenario;
use crate::simulation::Setup;
use crate::view::description::Described;

/// Returns the name that the user gave a branch, or else "Branch" and its number.
pub fn of_branch(branch: &Branch) -> String {
    let number = || t!("Branch {number}", number = branch.id().0 + 1);
    branch.name().map_or_else(number, String::from)
}

/// Returns a branch's name. An unnamed branch also has the command that opened it, which tells it from the others.
#[doc(hidden)]
pub fn branch_label<P: Described + 'static>(run: &Run<P>, branch: &Branch) -> String {
    let label = of_branch(branch);
    match branch_cause(run, branch) {
        Some(text) => t!("{label}: {text}"),
        None => label,
    }
}

/// Describes the command that opened a branch, unless the branch has a name.
#[doc(hidden)]
pub fn branch_cause<P: Described + 'static>(run: &Run<P>, branch: &Branch) -> Option<String> {
    if branch.name().is_some() {
        return None;
    }
    let names = P::names(&run.scenario().setup, run.cluster());
    Some(names.brief_command(branch.opening_command()?).to_string())
}

/// Returns a scenario's title in the reader's language, or a default if it has none.
#[doc(hidden)]
pub fn of_scenario(scenario: &Scenario) -> String {
    match scenario.title.is_empty() {
        true => t!("Your own cluster").into(),
        false => scenario.shown_title(),
    }
}

/// Returns the document's title: the shown scenario, and the run's number if there are several.
pub fn title<P: Described + 'static>(session: &Session<P>) -> String {
    let title = of_scenario(session.run().scenario());
    match session.runs().len() {
        1 => t!("{title} – Paxos Playground"),
        _ => t!(
            "{title}, run {number} – Paxos Playground",
            number = session.number()
        ),
    }
}

/// Returns a heading and a list of a cluster's safe variants, or of its broken rules if `are_variants` is false.
#[doc(hidden)]
pub fn changed_rules(setup: &Setup, are_variants: bool) -> Option<(String, String)> {
    let rules = setup.rules();
    let rules = rules
        .iter()
        .filter(|rule| rule.is_variant() == are_variants);
    let labels = Vec::from_iter(rules.map(|rule| rule.label()));
    let count = labels.len();
    let heading = match are_variants {
        true => t!("Safe variant" | "Safe variants"),
        false => t!("Bug" | "Bugs"),
    };
    (count > 0).then(|| (heading, labels.join("; ")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{built_in, first};

    #[test]
    fn a_title_says_which_scenario_and_which_run_of_several() {
        let mut session = Session::new(first().into()).unwrap();
        let hello = session.run().id();
        assert_eq!(title(&session), "Hello – Paxos Playground");
        session
            .begin(built_in("duel").unwrap().into(), true)
            .unwrap();
        assert_eq!(
            title(&session),
            "Dueling proposers, run 2 – Paxos Playground"
        );
        session.show(hello);
        assert_eq!(title(&session), "Hello, run 1 – Paxos Playground");
        let own = Scenario::new(first().setup, Vec::new());
        let session = Session::new(own.into()).unwrap();
        assert_eq!(title(&session), "Your own cluster – Paxos Playground");
    }
}

//! What names a run: the title of the document, its branch, and its changed rules.

use crate::history::{Branch, Session};
use crate::simulation::Setup;
use crate::view::description::Described;

/// Says what a branch is called: as its reader has named it, or by its number.
pub fn of_branch(branch: &Branch) -> String {
    let number = || format!("Branch {}", branch.id().0 + 1);
    branch.name().map_or_else(number, String::from)
}

/// Says which scenario is shown, and which run of several.
pub fn title<P: Described + 'static>(session: &Session<P>) -> String {
    let name = match session.run().scenario().title.as_str() {
        "" => "Your own cluster",
        title => title,
    };
    let run = match session.runs().len() {
        1 => String::new(),
        _ => format!(", run {}", session.number()),
    };
    format!("{name}{run} – Paxos Playground")
}

/// A heading and a list of the safe variants, or else the broken rules, that a cluster has.
#[doc(hidden)]
pub fn changed_rules(setup: &Setup, are_variants: bool) -> Option<(String, String)> {
    let rules = setup.rules();
    let rules = rules
        .iter()
        .filter(|rule| rule.is_variant() == are_variants);
    let labels = Vec::from_iter(rules.map(|rule| rule.label()));
    let heading = if are_variants {
        "Safe variant"
    } else {
        "Broken rule"
    };
    let plural = if labels.len() > 1 { "s" } else { "" };
    (!labels.is_empty()).then(|| (format!("{heading}{plural}"), labels.join("; ")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{Scenario, built_in, first};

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

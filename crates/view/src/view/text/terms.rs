//! Rewords the model checker's errors for the web page, by replacing option names with the labels of the page's form.

/// Each field that an error can start with, and the page's term for it.
const TERMS: [(&str, &str); 8] = [
    ("processes", "This cluster"),
    ("options.acceptors", "The number of acceptors"),
    ("options.ballots", "Ballots"),
    ("options.values", "The number of different values"),
    ("options.own_values", "The number of proposals"),
    ("options.phase1", "The promise quorum"),
    ("options.phase2", "The vote quorum"),
    ("options.property", "The property"),
];

/// Rewords an error of the model checker in the page's terms.
pub fn of_check(error: &str) -> String {
    for (option, term) in TERMS {
        // Do not match the prefix of a longer name.
        let rest = error.strip_prefix(option);
        let whole = rest.filter(|rest| !rest.starts_with(char::is_alphanumeric));
        if let Some(rest) = whole {
            return with_period(format!("{term}{rest}"));
        }
    }
    with_period(error.replace("options.", ""))
}

/// Adds a period, unless the text already ends a sentence.
fn with_period(mut text: String) -> String {
    if !text.ends_with(['.', '!', '?']) {
        text.push('.');
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::question::Question;
    use crate::scenario::built_in;

    /// Returns the page's error for checking a scenario with 100 more acceptors.
    fn error_for(question: &Question, scenario: &str) -> String {
        let mut scenario = built_in(scenario).unwrap();
        for _ in 0..100 {
            scenario.add(crate::simulation::Roles::ACCEPTOR, scenario.places[0]);
        }
        // This error is about the scenario's processes, not about an option.
        of_check(&question.model(Some(&scenario)).unwrap_err().to_string())
    }

    #[test]
    fn errors_use_the_terms_of_the_page() {
        let text = error_for(&Question::default(), "hello");
        assert!(
            text.starts_with("This cluster: 103 acceptors, but the model checker supports 1 to "),
            "{text}"
        );
        assert!(text.ends_with('.'));
        for (option, term) in TERMS {
            let text = of_check(&format!("{option} is 9, and must be from 1 to 3"));
            assert_eq!(text, format!("{term} is 9, and must be from 1 to 3."));
        }
    }

    #[test]
    fn options_prefix_is_removed_from_other_errors() {
        let unknown = of_check("options.symmetry cannot be combined with options.break");
        assert_eq!(unknown, "symmetry cannot be combined with break.");
        assert_eq!(of_check("It is over."), "It is over.");
        assert_eq!(of_check("options.valuesque is 3"), "valuesque is 3.");
    }
}

//! What the page calls the things that the checker names by their options.

/// The options of a check, and what the page calls them. Of a cluster the processes are meant.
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

/// An error of the checker as the page says it: about what is on the page.
pub fn of_check(error: &str) -> String {
    for (option, term) in TERMS {
        // Not the beginning of a longer name.
        let rest = error.strip_prefix(option);
        let whole = rest.filter(|rest| !rest.starts_with(char::is_alphanumeric));
        if let Some(rest) = whole {
            return ended(format!("{term}{rest}"));
        }
    }
    ended(error.replace("options.", ""))
}

/// A sentence has an end.
fn ended(mut text: String) -> String {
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

    /// As the module says it.
    fn says(question: &Question, scenario: &str) -> String {
        let mut scenario = built_in(scenario).unwrap();
        for _ in 0..100 {
            scenario.add(crate::simulation::Roles::ACCEPTOR, scenario.places[0]);
        }
        // What a scenario says is no option.
        of_check(&question.model(Some(&scenario)).unwrap_err().to_string())
    }

    #[test]
    fn what_is_wrong_is_called_as_the_page_calls_it() {
        let text = says(&Question::default(), "hello");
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
    fn no_option_of_a_module_is_named_in_the_page() {
        let unknown = of_check("options.symmetry cannot be combined with options.break");
        assert_eq!(unknown, "symmetry cannot be combined with break.");
        assert_eq!(of_check("It is over."), "It is over.");
        assert_eq!(of_check("options.valuesque is 3"), "valuesque is 3.");
    }
}

//! Display names for a model's acceptors, proposers, ballots and values, which the model itself only numbers.

use std::sync::Arc;

use super::model::Model;

/// The names of a model's processes and values, indexed by their numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ModelNames {
    /// The acceptors' names.
    pub acceptors: Vec<Arc<str>>,
    /// The name of each ballot's proposer, lowest ballot first.
    pub proposers: Vec<Arc<str>>,
    /// The learners' names.
    pub learners: Vec<Arc<str>>,
    /// The text of each value.
    pub values: Vec<Arc<str>>,
}

impl ModelNames {
    /// Returns the default names: acceptors A, B, C; proposers P, Q, R; values Hello and World.
    pub fn usual(model: &Model) -> Self {
        let mut names = Self::default();
        names.fill(model);
        names
    }

    /// Gives each unnamed acceptor, proposer and value of the model the first default name that is free.
    pub fn fill(&mut self, model: &Model) {
        let mut taken: Vec<Arc<str>> = self.names().cloned().collect();
        let mut fill = |names: &mut Vec<Arc<str>>, letters: &str, count: u32| {
            let letters = letters.chars().map(String::from);
            let first = letters.clone().next().unwrap_or_default();
            let numbered = (2..).map(|number| format!("{first}{number}"));
            let series = letters.chain(numbered);
            let mut series = series.map(Arc::<str>::from);
            while names.len() < count as usize {
                let name = first_free(&mut series, |name| taken.contains(name));
                taken.push(name.clone());
                names.push(name);
            }
        };
        fill(&mut self.acceptors, "ABCDEFGH", model.acceptors);
        fill(&mut self.proposers, "PQRSTU", model.ballots);
        // In a model with a single proposer, give every ballot the first proposer's name.
        if model.has_one_proposer()
            && let Some((first, others)) = self.proposers.split_first_mut()
        {
            others.fill(first.clone());
        }
        let texts = ["Hello", "World"].map(Arc::<str>::from).into_iter();
        let numbered = (3..).map(|number| Arc::from(format!("value {number}")));
        let mut texts = texts.chain(numbered);
        while self.values.len() < model.values as usize {
            let word = first_free(&mut texts, |word| self.values.contains(word));
            self.values.push(word);
        }
    }

    /// Returns a ballot's name: a round and a proposer, such as `1.P`. A proposer's lowest ballot is round 1, its next
    /// is round 2, and so on.
    pub fn ballot(&self, ballot: u32) -> String {
        let proposer = &self.proposers[ballot as usize];
        let before = self.proposers[..ballot as usize].iter();
        let round = 1 + before.filter(|name| *name == proposer).count();
        format!("{round}.{proposer}")
    }

    /// Returns the names of all processes.
    #[doc(hidden)]
    pub fn names(&self) -> impl Iterator<Item = &Arc<str>> {
        let all = [&self.acceptors, &self.proposers, &self.learners];
        all.into_iter().flatten()
    }
}

/// Returns the first name of an infinite series that is not taken.
#[doc(hidden)]
pub fn first_free(
    series: impl IntoIterator<Item = Arc<str>>,
    taken: impl Fn(&Arc<str>) -> bool,
) -> Arc<str> {
    let mut free = series.into_iter().filter(|name| !taken(name));
    free.next().expect("the series does not end")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(names: &str) -> Vec<Arc<str>> {
        names.split(' ').map(Arc::from).collect()
    }

    #[test]
    fn missing_names_get_the_first_free_default() {
        let model = Model::new(3, 4, 2);
        let usual = ModelNames::usual(&model);
        assert_eq!(usual.acceptors, list("A B C"));
        assert_eq!(usual.proposers, list("P Q"));
        assert_eq!(usual.learners, []);
        assert_eq!(usual.values.join(", "), "Hello, World, value 3, value 4");

        let mut some = ModelNames {
            acceptors: list("Q"),
            proposers: vec![],
            learners: list("B S"),
            values: list("World"),
        };
        some.fill(&model);
        assert_eq!(some.acceptors, list("Q A C"));
        assert_eq!(some.proposers, list("P R"));
        assert_eq!(some.learners, list("B S"));
        assert_eq!(some.values.join(", "), "World, Hello, value 3, value 4");
    }

    #[test]
    fn names_are_numbered_once_the_letters_run_out() {
        let mut names = ModelNames {
            learners: list("P Q R S T U P3 A B C D E F G"),
            ..ModelNames::default()
        };
        names.fill(&Model::new(3, 2, 2));
        assert_eq!(names.proposers, list("P2 P4"));
        assert_eq!(names.acceptors, list("H A2 A3"));
    }
}

//! Finds likely typos, which JavaScript does not report: a misspelled property is `undefined`, and a misspelled string
//! is never equal. They are mentioned only beside a violation, because a correct program can have such names too.

use serde::Deserialize;

/// The most typos that are mentioned.
const MAX_TYPOS: usize = 3;
/// Shorter names are too often one letter apart.
const MIN_LENGTH: usize = 4;

#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(rename_all = "lowercase")]
enum Kind {
    Property,
    Variable,
    String,
}

/// A word of the program, as `harness/spelling.js` lists it. Line 0 stands for the language or the contract.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Word {
    kind: Kind,
    name: String,
    used: Option<u32>,
    defined: Option<u32>,
    #[serde(default)]
    is_assigned: bool,
}

impl Word {
    /// Returns how many edits turn this word into another, if they are few. Names such as `phase1` and `phase2` differ
    /// on purpose.
    fn distance(&self, other: &Self) -> Option<usize> {
        if self.kind != other.kind || self.name == other.name {
            return None;
        }
        let [mine, theirs] = [self, other].map(|word| word.name.to_lowercase());
        let (shorter, longer) = (mine.len().min(theirs.len()), mine.len().max(theirs.len()));
        let digits = |name: &str| String::from_iter(name.chars().filter(char::is_ascii_digit));
        if digits(&mine) != digits(&theirs) {
            return None;
        }
        let distance = strsim::osa_distance(&mine, &theirs);
        let is_near = if distance == 0 {
            true
        } else if mine.starts_with(&theirs) || theirs.starts_with(&mine) {
            // A key of an object literal is often there only to be shown, so it may well extend another name.
            shorter + 1 >= MIN_LENGTH
                && (self.defined.is_none()
                    || self.is_assigned
                    || self.kind == Kind::String && distance == 1)
        } else {
            longer >= MIN_LENGTH
                && distance <= 1 + longer / 7
                && mine.chars().next() == theirs.chars().next()
        };
        is_near.then_some(distance)
    }

    fn nearest<'a>(&self, words: impl Iterator<Item = &'a Self>) -> Option<&'a Self> {
        let near = words.filter_map(|word| Some((self.distance(word)?, word)));
        // A word that nothing uses is the likelier counterpart.
        near.min_by_key(|(distance, word)| (word.used.is_some(), *distance))
            .map(|(_, word)| word)
    }

    fn quoted(&self) -> String {
        match self.kind {
            // The dot distinguishes a property from a variable of the same name.
            Kind::Property => format!("`.{}`", self.name),
            Kind::Variable => format!("`{}`", self.name),
            Kind::String => format!("`{:?}`", self.name),
        }
    }

    /// Describes this word if it is likely a typo.
    fn suspicion(&self, words: &[Self]) -> Option<String> {
        let (line, fact, meant) = match (self.used, self.defined) {
            (Some(line), None) => {
                let meant = self.nearest(words.iter().filter(|word| word.defined.is_some()));
                let fact = match self.kind {
                    Kind::Property => "is read, but nothing sets it",
                    Kind::Variable => meant.and(Some("is not declared"))?,
                    Kind::String => meant.and(Some("appears only in comparisons"))?,
                };
                (line, fact, meant)
            }
            (None, Some(line)) => {
                // A word that is only used has its own entry, which names this one.
                let is_sound =
                    |word: &&Self| word.used.is_some() && word.defined.is_some_and(|line| line > 0);
                let fact = match self.kind {
                    Kind::Property => "is set, but nothing reads it",
                    Kind::Variable => return None,
                    Kind::String => "is never compared with anything",
                };
                (
                    line,
                    fact,
                    Some(self.nearest(words.iter().filter(is_sound))?),
                )
            }
            _ => return None,
        };
        // If nothing uses the similar word, either of the two can be the typo.
        let hint = meant.map(|meant| match (meant.used, meant.defined) {
            (None, Some(line)) if self.kind != Kind::Variable => {
                format!(", while line {line} has {}", meant.quoted())
            }
            _ => format!(", and may be a typo for {}", meant.quoted()),
        });
        Some(format!(
            "{} (line {line}) {fact}{}",
            self.quoted(),
            hint.unwrap_or_default()
        ))
    }
}

/// Returns a clause for each likely typo among a program's words.
pub fn likely_typos(words: &[Word]) -> impl Iterator<Item = String> {
    words
        .iter()
        .filter_map(|word| word.suspicion(words))
        .take(MAX_TYPOS)
}

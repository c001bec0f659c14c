//! Reads a ballot as an author writes it: `5`, a pair such as `3.1` or `(3,P2)`, or a name such as `n`.

use std::cmp::Ordering;

use crate::base::{Round, is_showable, t};
use crate::protocol::{Labels, Rounds};

use super::advice::shown;
use super::words::{BRACKETS, Checked};

/// A ballot as it is written.
#[derive(Clone)]
pub(super) struct Label {
    pub text: String,
    /// The round, or `None` for a name.
    pub round: Option<Round>,
    /// The other part of a pair, which breaks ties between equal rounds.
    pub tie: Option<String>,
}

impl Label {
    pub fn number(round: Round) -> Self {
        Self {
            text: round.0.to_string(),
            round: Some(round),
            tie: None,
        }
    }

    pub fn parse(text: &str) -> Checked<Self> {
        let invalid = || {
            t!(
                "{word} is not a ballot. Write a round from 1 to {highest} in ASCII digits, a pair such as 3.1 or (3,P), or a name such as n, in at most {limit} bytes.",
                word = shown(text),
                highest = Rounds::HIGHEST,
                limit = Labels::BYTES
            )
        };
        // In `n=5`, the number is the ballot.
        let body = text
            .split_once('=')
            .map_or(text, |(_, number)| number.trim());
        let inside = BRACKETS
            .iter()
            .find_map(|&(open, close)| body.strip_prefix(open)?.strip_suffix(close));
        let body = inside.unwrap_or(body).trim();
        let (digits, tie) = match body.rsplit_once([',', '，']) {
            // The round may come second, as in `(P2,3)`.
            Some((name, last))
                if !name.starts_with(char::is_numeric) && last.trim().parse::<u32>().is_ok() =>
            {
                (last.trim(), name)
            }
            _ => body.split_at(
                body.find(|it: char| !it.is_ascii_digit())
                    .unwrap_or(body.len()),
            ),
        };
        let tie = tie.trim_matches(|it: char| it.is_whitespace() || ".,，:-_/".contains(it));
        let round = match digits.parse() {
            _ if text.len() > Labels::BYTES || !is_showable(text) => return Err(invalid()),
            Ok(round @ 1..=Rounds::HIGHEST)
                if tie.is_empty() || tie.starts_with(char::is_alphanumeric) =>
            {
                Some(Round(round))
            }
            _ if digits.is_empty() && body.starts_with(char::is_alphabetic) => None,
            _ => return Err(invalid()),
        };
        Ok(Self {
            text: text.into(),
            round,
            tie: (round.is_some() && !tie.is_empty()).then(|| tie.into()),
        })
    }

    /// Returns the label of the same proposer's next ballot, in the same notation: `4.1` after `3.1`, or `n′` after `n`.
    pub fn successor(&self, round: Round) -> Self {
        let Some(old) = self.round.map(|old| old.0.to_string()) else {
            return Self {
                text: self.text.clone() + "′",
                ..self.clone()
            };
        };
        let candidates = [self.text.find(&*old), self.text.rfind(&*old)]
            .into_iter()
            .flatten();
        let mut labels = candidates.filter_map(|at| {
            Self::parse(&format!(
                "{}{}{}",
                &self.text[..at],
                round.0,
                &self.text[at + old.len()..]
            ))
            .ok()
        });
        labels
            .find(|label| label.round == Some(round))
            .unwrap_or(Self::number(round))
    }

    pub fn is_number(&self) -> bool {
        self.round.is_some() && self.tie.is_none()
    }

    /// Returns the order in which a reader would put two labels, if they imply one.
    pub fn evident_order(&self, other: &Self) -> Option<Ordering> {
        let order = match (self.round, other.round, &self.tie, &other.tie) {
            (None, None, ..) => compare(&self.text, &other.text)?,
            (Some(one), Some(next), ..) if one != next => one.cmp(&next),
            (.., Some(one), Some(next)) => compare(one, next)
                .unwrap_or_else(|| one.to_ascii_lowercase().cmp(&next.to_ascii_lowercase())),
            // As a decimal, 3.1 is above 3.
            (Some(_), Some(_), Some(tie), None) if tie.starts_with(char::is_numeric) => {
                Ordering::Greater
            }
            (Some(_), Some(_), None, Some(_)) => other.evident_order(self)?.reverse(),
            _ => return None,
        };
        order.is_ne().then_some(order)
    }
}

/// Compares names by their numbers, such as `n1` and `n2`, or by their offsets, such as `n`, `n'` and `n+2`.
fn compare(one: &str, other: &str) -> Option<Ordering> {
    if let (Some((stem, one)), Some((other_stem, other))) = (offset(one), offset(other)) {
        return (stem == other_stem).then(|| one.cmp(&other));
    }
    let [one, other] = [one, other]
        .map(|name| Some(numbers(name)).filter(|all| !all.is_empty() && offset(name).is_none()));
    Some(one?.cmp(&other?))
}

/// Splits a name without an index into its stem and what it adds to that.
fn offset(name: &str) -> Option<(&str, i64)> {
    let rest = name.trim_start_matches(|it: char| it.is_alphabetic() && digit(it).is_none());
    let offset = match rest.starts_with(['+', '-']) {
        true => rest.parse().ok()?,
        false => rest
            .chars()
            .map(|it| "'’′".contains(it).then_some(1))
            .sum::<Option<i64>>()?,
    };
    Some((&name[..name.len() - rest.len()], offset))
}

fn numbers(name: &str) -> Vec<u64> {
    let runs = name
        .split(|it| digit(it).is_none())
        .filter(|run| !run.is_empty());
    let number = |run: &str| {
        run.chars().filter_map(digit).fold(0_u64, |sum, next| {
            sum.saturating_mul(10).saturating_add(next)
        })
    };
    runs.map(number).collect()
}

fn digit(letter: char) -> Option<u64> {
    let digits = [
        "0123456789",
        "₀₁₂₃₄₅₆₇₈₉",
        "０１２３４５６７８９",
        "〇一二三四五六七八九",
    ];
    digits
        .iter()
        .find_map(|all| all.chars().position(|it| it == letter))
        .map(|value| value as u64)
}

//! Compiles a text script to a scenario, and checks its expectations.

use std::fmt;

use crate::scenario::{Expect, Expected, Note, Scenario, ScenarioError, When, limits};
use crate::simulation::{Millis, Network};

use super::caption::{opening, shortfall};
use super::rehearsal::{DELAY, Rehearsal};
use super::setup::SetupBuilder;
use super::syntax::{Checked, Expectation, Statement, parse, shown};
use super::words::{KEYWORDS, head, lines};

/// What is wrong with a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineError {
    /// The line, from 1.
    pub line: usize,
    why: String,
}

impl LineError {
    /// Returns the explanation without the line.
    #[doc(hidden)]
    pub fn why(&self) -> &str {
        &self.why
    }
}

impl fmt::Display for LineError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Line {}: {}", self.line, self.why)
    }
}

/// A script, compiled up to its first error.
#[derive(Clone, Debug, PartialEq)]
pub struct Compiled {
    /// The run.
    pub scenario: Scenario,
    /// The line that each of the scenario's notes belongs to.
    pub lines: Vec<usize>,
    /// The first line that is invalid or cannot happen.
    pub error: Option<LineError>,
    /// The expectations that do not hold where they stand.
    pub missed: Vec<LineError>,
}

/// Returns whether a text is meant as a script, even if its first line has a typo.
pub fn is_script(text: &str) -> bool {
    let mut lines = lines(text).map(|(_, line)| line);
    let is_statement = |line: &str| line.len() <= limits::TEXT_FILE && parse(line).is_ok();
    lines.next().is_some_and(|first| {
        let (word, rest) = head(first);
        let is_plain =
            first.starts_with(char::is_alphabetic) && !first.contains(['=', '(', '{', ';']);
        KEYWORDS.contains(&&*word) && !rest.starts_with('=')
            || is_plain && (is_statement(first) || lines.next().is_some_and(is_statement))
    })
}

/// Checks a script's size.
///
/// # Errors
/// Names the line at which it exceeds a limit.
pub fn check_size(text: &str) -> Result<(), LineError> {
    let line = if text.len() > limits::TEXT_FILE {
        let breaks = text
            .bytes()
            .take(limits::TEXT_FILE)
            .filter(|&byte| byte == b'\n');
        breaks.take(limits::TEXT_LINES).count() + 1
    } else if let Some((line, _)) = lines(text).nth(limits::TEXT_LINES) {
        line
    } else {
        return Ok(());
    };
    let why = format!(
        "the script exceeds the limit of {} lines or {} bytes.",
        limits::TEXT_LINES,
        limits::TEXT_FILE
    );
    Err(LineError { line, why })
}

/// Parses lines into `statements` and `builder`, up to the first error.
fn read(
    text: &str,
    builder: &mut SetupBuilder,
    statements: &mut Vec<(usize, Statement)>,
) -> Result<(), LineError> {
    check_size(text)?;
    for (line, text) in lines(text) {
        let statement =
            parse(text).and_then(|statement| builder.add(&statement).map(|()| statement));
        statements.push((line, statement.map_err(|why| LineError { line, why })?));
    }
    builder
        .acceptors()
        .map(drop)
        .map_err(|why| LineError { line: 1, why })
}

impl Compiled {
    /// Compiles a script.
    pub fn of(text: &str) -> Self {
        let (mut builder, mut statements) = (SetupBuilder::default(), Vec::new());
        let error = read(text, &mut builder, &mut statements).err();
        let mut setup = builder.setup;
        setup.network = Network {
            hold: true,
            ..Network::with_delay(DELAY, DELAY).unwrap_or_default()
        };
        setup.extensions.is_scripted = true;
        setup.extensions.is_loopback_off = true;
        setup.extensions.starts_above_promise = true;
        let mut compiled = Self {
            scenario: Scenario::new(setup, Vec::new()),
            lines: Vec::new(),
            error: None,
            missed: Vec::new(),
        };
        compiled.error = compiled.rehearse(statements).err().or(error);
        compiled
    }

    /// Returns the error, or else the first missed expectation.
    pub fn problem(&self) -> Option<&LineError> {
        self.error.as_ref().or(self.missed.first())
    }

    /// Returns the scenario of a script that happens as it is told.
    ///
    /// # Errors
    /// Fails with [`Compiled::problem`].
    pub fn checked(self) -> Result<Scenario, ScenarioError> {
        match self.problem() {
            Some(problem) => Err(ScenarioError(problem.to_string())),
            None => Ok(self.scenario),
        }
    }

    fn rehearse(&mut self, statements: Vec<(usize, Statement)>) -> Result<(), LineError> {
        let Some(&(line, _)) = statements.first() else {
            return Ok(());
        };
        let setup = self.scenario.setup.clone();
        let mut rehearsal = Rehearsal::new(&setup).map_err(|why| LineError { line, why })?;
        self.add_note(line, Millis(0), &opening(&rehearsal.cluster));
        let mut is_generated = true;
        for (line, statement) in statements {
            match statement {
                Statement::Setting(_) => {}
                Statement::Title(title) => {
                    self.scenario.notes[0].title.clone_from(&title);
                    self.scenario.title = title;
                }
                Statement::Note(text) => match self.scenario.notes.last_mut() {
                    Some(note) if std::mem::take(&mut is_generated) => note.text = text,
                    _ => self.add_note(line, rehearsal.now, &text),
                },
                Statement::Action(action) => {
                    let caption = rehearsal
                        .perform(line, &action)
                        .map_err(|why| LineError { line, why })?;
                    self.add_note(line, rehearsal.now, &caption);
                    is_generated = true;
                    let scenario = &mut self.scenario;
                    scenario
                        .script
                        .extend_from_slice(&rehearsal.script[scenario.script.len()..]);
                    scenario.until = scenario.until.max(rehearsal.now);
                    // A choice or a violation lasts to the end of the run, but its absence need not.
                    expire(&mut scenario.expect.chosen);
                    expire(&mut scenario.expect.violation);
                }
                Statement::Expect(expectation) => {
                    let checked = check(&expectation, &rehearsal, &mut self.scenario.expect);
                    self.missed
                        .extend(checked.err().map(|why| LineError { line, why }));
                }
            }
        }
        Ok(())
    }

    fn add_note(&mut self, line: usize, at: Millis, text: &str) {
        self.lines.push(line);
        self.scenario.notes.push(Note {
            when: When::At(at),
            title: String::new(),
            text: text.chars().take(limits::TEXT).collect(),
            about: Vec::new(),
        });
    }
}

fn expire<T>(expected: &mut Expected<T>) {
    if matches!(expected, Expected::Nothing) {
        *expected = Expected::Anything;
    }
}

/// Checks an expectation now, and adds it to the scenario's if it holds.
fn check(expectation: &Expectation, rehearsal: &Rehearsal, expect: &mut Expect) -> Checked<()> {
    let cluster = &rehearsal.cluster;
    match expectation {
        Expectation::Chosen(expected) => {
            check_chosen(expected.as_deref(), rehearsal)?;
            expect.chosen = cluster.chosen().map_or(Expected::Nothing, |vote| {
                Expected::Just(cluster.text(vote.value).clone())
            });
        }
        Expectation::Violation(None) => {
            match cluster.invariants().find(|(_, failure)| failure.is_some()) {
                Some((invariant, _)) => {
                    return Err(format!(
                        "expected no violation, but {} is violated.",
                        invariant.name()
                    ));
                }
                None => expect.violation = Expected::Nothing,
            }
        }
        Expectation::Violation(Some(invariant)) => match cluster.failure(*invariant) {
            None => {
                return Err(format!(
                    "expected a violation of {}, but it holds here.",
                    invariant.name()
                ));
            }
            Some(_) => expect.violation = Expected::Just(*invariant),
        },
    }
    Ok(())
}

fn check_chosen(expected: Option<&str>, rehearsal: &Rehearsal) -> Checked<()> {
    let (cluster, names) = (&rehearsal.cluster, rehearsal.names());
    let tallies = cluster
        .votes_cast()
        .iter()
        .filter(|tally| expected == Some(cluster.text(tally.vote.value)));
    let best = tallies
        .map(|tally| cluster.quorums().votes().count(&tally.voted_by))
        .max();
    let actual = match (cluster.chosen(), best) {
        (None, _) if expected.is_none() => return Ok(()),
        (_, Some((have, need))) if have >= need => return Ok(()),
        (Some(vote), _) => format!(
            "{} is chosen in {}",
            shown(cluster.text(vote.value)),
            names.ballot_text(vote.ballot)
        ),
        (None, Some(count)) => format!("nothing is: its best ballot {}", shortfall("vote", count)),
        (None, None) => "no acceptor has voted for it".into(),
    };
    let mut why = format!(
        "expected {} to be chosen, but {actual}.",
        expected.map_or("nothing".into(), shown)
    );
    if let Some((line, late)) = rehearsal
        .late_reports
        .as_ref()
        .filter(|_| expected.is_some())
    {
        why += &format!(
            " A proposer acts on the first quorum of promises, so in line {line}, list {} first.",
            names.list(late)
        );
    }
    Err(why)
}

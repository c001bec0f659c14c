//! Compiles a text script to a scenario.

use crate::base::i18n::add_sentence;
use crate::base::t;
use crate::scenario::{Authoring, Note, Scenario, ScenarioError, When, limits};
use crate::simulation::{Millis, Setup};

use super::caption::{describe, opening};
use super::expectation::{check, expire};
use super::lines::{LineError, check_size, lines, typed_lines};
use super::rehearsal::{Performance, Rehearsal, is_request};
use super::repair::{Repair, RepairKind, punctuation, rewordings};
use super::script::Script;
use super::statement::{Action, Statement};

/// The line of a note that is yet to be typed.
pub const EMPTY_NOTE: &str = "note: ";

/// The most replacements that are tried for a wrong line. Each compiles the script again.
const MAX_REPAIRS: usize = 20;
/// The most bytes in a line that is worth repeating in an error.
const MAX_REPAIRED: usize = 500;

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
    /// The lines that work, but may not be read as they were meant.
    pub warnings: Vec<LineError>,
}

/// A caption. Generated ones are written last, because a later line can change how a ballot is shown.
enum Caption<'a> {
    Opening,
    Action(&'a Action, Performance),
    Written(&'a str),
}

/// Writes the caption of an action.
type Describe = fn(&Action, &Performance, &Rehearsal) -> String;

impl Compiled {
    /// Compiles a script.
    pub fn of(text: &str) -> Self {
        let script = Script::read(text);
        let mut compiled = Self::of_script(&script, caption_of);
        // A false expectation that works without its punctuation was misread, so it becomes an error too.
        if let Some(problem) = compiled.problem()
            && let Some(repair) = working_line(problem, &script, text)
        {
            let (line, why) = (problem.line, repair.explain(&problem.why));
            compiled.missed.retain(|miss| miss.line != line);
            compiled.error = Some(LineError { line, why });
        }
        compiled
    }

    fn of_script(script: &Script, describe: Describe) -> Self {
        let mut compiled = Self {
            scenario: Scenario::new(Setup::default(), Vec::new()),
            lines: Vec::new(),
            error: None,
            missed: Vec::new(),
            warnings: script.warnings.clone(),
        };
        compiled.error = compiled
            .compile(script, describe)
            .err()
            .or(script.error.clone());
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

    /// Returns this script's `text` with an [empty note](EMPTY_NOTE) after what happens in `line`, and no other.
    pub fn with_note_after(&self, text: &str, line: usize) -> String {
        let later = self
            .lines
            .iter()
            .copied()
            .chain(self.error.as_ref().map(|it| it.line));
        let next = later
            .filter(|&other| other > line)
            .min()
            .unwrap_or(usize::MAX);
        let last = lines(text)
            .map(|line| line.number)
            .take_while(|&number| number < next)
            .last();
        let mut extended = String::new();
        for (number, line) in [(0, EMPTY_NOTE)].into_iter().chain(typed_lines(text)) {
            let kept = Some(line).filter(|&line| line != EMPTY_NOTE);
            for line in kept
                .into_iter()
                .chain((number == last.unwrap_or(0)).then_some(EMPTY_NOTE))
            {
                extended.extend([line, "\n"]);
            }
        }
        extended
    }

    fn compile(&mut self, script: &Script, describe: Describe) -> Result<(), LineError> {
        let has_partition = script
            .actions()
            .any(|(_, action)| matches!(action, Action::Partition(_)));
        let mut rehearsal = Rehearsal::new(&script.setup, has_partition)
            .map_err(|why| LineError { line: 1, why })?;
        let labels = Vec::from_iter(script.actions().filter_map(|(_, action)| match action {
            Action::Start { label, .. } => label.as_ref(),
            _ => None,
        }));
        rehearsal.counts_in_numbers =
            !labels.is_empty() && labels.iter().all(|label| label.is_number());
        self.scenario = Scenario::new(rehearsal.setup.clone(), Vec::new());
        let first_line = script.statements.first().map(|(line, _)| *line);
        let opens = first_line.or((!script.setup.processes.is_empty()).then_some(1));
        let mut captions = Vec::from_iter(opens.map(|line| (line, Millis(0), Caption::Opening)));
        let result = script
            .statements
            .iter()
            .try_for_each(|&(line, ref statement)| {
                self.rehearse(line, statement, &mut rehearsal, &mut captions)
                    .map_err(|why| LineError { line, why })
            });
        for (line, at, caption) in captions {
            let text = match caption {
                Caption::Opening => opening(&rehearsal.cluster),
                Caption::Action(action, performance) => describe(action, &performance, &rehearsal),
                Caption::Written(text) => text.into(),
            };
            let is_first = self.lines.is_empty();
            self.lines.push(line);
            self.scenario.until = self.scenario.until.max(at);
            self.scenario.notes.push(Note {
                when: When::At(at),
                title: if is_first {
                    self.scenario.title.clone()
                } else {
                    String::new()
                },
                text: text.chars().take(limits::TEXT).collect(),
                about: Vec::new(),
            });
        }
        self.scenario.script = rehearsal.commands();
        self.scenario.setup = rehearsal.setup;
        result
    }

    fn rehearse<'a>(
        &mut self,
        line: usize,
        statement: &'a Statement,
        rehearsal: &mut Rehearsal,
        captions: &mut Vec<(usize, Millis, Caption<'a>)>,
    ) -> Result<(), String> {
        match statement {
            Statement::Setting(_) | Statement::Nothing => {}
            Statement::Title(title) => self.scenario.title.clone_from(title),
            Statement::Note(text) => match captions.last_mut() {
                Some((.., generated @ (Caption::Opening | Caption::Action(..)))) => {
                    *generated = Caption::Written(text)
                }
                _ => captions.push((line, rehearsal.now, Caption::Written(text))),
            },
            Statement::Action(action) => {
                let performance = rehearsal.perform(line, action)?;
                captions.push((line, rehearsal.now, Caption::Action(action, performance)));
                expire(&mut self.scenario.expect);
            }
            Statement::Expect(expectation) => {
                let verdict = check(expectation, rehearsal, &mut self.scenario.expect)?;
                self.missed
                    .extend(verdict.err().map(|why| LineError { line, why }));
            }
        }
        Ok(())
    }
}

/// Looks for a line that works in place of a wrong one, without a warning.
fn working_line(problem: &LineError, script: &Script, text: &str) -> Option<Repair> {
    check_size(text).ok()?;
    let number = problem.line;
    let wrong =
        lines(text).find(|line| line.number == number && line.text.len() <= MAX_REPAIRED)?;
    let mut repairs = punctuation(&wrong.text);
    if script.error.as_ref() == Some(problem) {
        repairs.extend(rewordings(&wrong.text, &script.setup));
    }
    // Returns whether a line that can happen is also true, as an expectation has to be.
    let attempt = |line: &str| {
        let lines = typed_lines(text).map(|(at, typed)| if at == number { line } else { typed });
        let script = Script::read(&Vec::from_iter(lines).join("\n"));
        if script
            .error
            .iter()
            .chain(&script.warnings)
            .any(|remark| remark.line == number)
        {
            return None;
        }
        let Compiled { error, missed, .. } = Compiled::of_script(&script, no_caption);
        let can_happen = error.is_none_or(|error| error.line > number);
        can_happen.then(|| missed.iter().all(|miss| miss.line != number))
    };
    // A false expectation is more likely what the author meant than an example is.
    let mut false_correction = None;
    for repair in repairs.into_iter().take(MAX_REPAIRS) {
        match attempt(&repair.line) {
            Some(true) if repair.kind == RepairKind::Example => {
                return false_correction.or(Some(repair));
            }
            Some(true) => return Some(repair),
            Some(false) if repair.kind == RepairKind::Correction => {
                _ = false_correction.get_or_insert(repair)
            }
            _ => {}
        }
    }
    false_correction
}

fn no_caption(_: &Action, _: &Performance, _: &Rehearsal) -> String {
    String::new()
}

fn caption_of(action: &Action, performance: &Performance, rehearsal: &Rehearsal) -> String {
    let are_replies = matches!(action, Action::Deliver(arrow) if !is_request(arrow.kind));
    let mut text = describe(&rehearsal.names(), &performance.events, are_replies);
    let count = performance.delayed;
    if count > 0 {
        add_sentence(
            &mut text,
            &t!("The reply is delayed." | "The replies are delayed."),
        );
    }
    text
}

/// Generates the captions of a stored text script again, in the reader's language. The stored commands still define
/// the run, so nothing changes unless the script compiles to them.
pub fn recaption(scenario: &mut Scenario, authoring: &mut Authoring) {
    let Some(source) = authoring
        .source
        .as_ref()
        .filter(|_| !scenario.notes.is_empty())
    else {
        return;
    };
    let fresh = Compiled::of(source).scenario;
    if fresh.script != scenario.script || fresh.notes.len() != scenario.notes.len() {
        return;
    }
    for (stored, fresh) in scenario.notes.iter_mut().zip(&fresh.notes) {
        // The note editor works on copies of the captions.
        for copy in authoring.narration.iter_mut().flat_map(|it| &mut it.notes) {
            if copy.origin.is_generated() && copy.text == stored.text {
                copy.text.clone_from(&fresh.text);
            }
        }
        stored.text.clone_from(&fresh.text);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::i18n::{key, set_catalog};
    use crate::history::{Run, Session};

    #[test]
    fn stored_captions_follow_the_reader_and_notes_stay() {
        let (english, chinese) = ("P starts ballot 1.P for “x”.", "P 发起 1.P");
        let text = "acceptors A B C\nP proposes x\nP prepare -> A B\nnote: Mine.";
        let key = key("{name} starts ballot {ballot} for “{value}”.");
        let catalog = format!(
            "zh\n{}\n{key:07x}\n{{name}} 发起 {{ballot}}\n",
            "0".repeat(200)
        );
        for (writer, reader, caption) in [("", &*catalog, chinese), (&*catalog, "", english)] {
            for is_narrated in [false, true] {
                set_catalog(writer);
                let mut run = Run::new(Compiled::of(text).scenario.into()).unwrap();
                run.set_authoring(Authoring::of_script(text));
                run.set_narration(is_narrated.then(|| run.editable_narration()));
                let (link, saved) = (run.to_link(), Session::from_run(run).save());
                set_catalog(reader);
                let session = Session::restore(&saved).unwrap();
                for opened in [&Run::from_link(&link).unwrap(), session.run()] {
                    let captions = &opened.stops().captions;
                    assert_eq!([&captions[1][1], &captions[2][1]], [caption, "Mine."]);
                }
            }
        }
    }
}

//! Keeps the script that a run began as. Its lines stay as typed as far as the run follows them. After that, notes and
//! comments stay with the actions that still happen, and the other lines become comments.

use crate::base::{ProcessId, Roles};
use crate::protocol::AnyStep;
use crate::simulation::{Event, Fact, Nth, Setup, as_read};

use super::super::lines::{is_wrapper, typed_lines};
use super::super::rehearsal::Rehearsal;
use super::super::script::Script;
use super::super::statement::{Action, Statement};
use super::super::words::is_comment;
use super::Writer;
use super::header::{declaration, settings};
use super::line::gist;
use super::transcript::Written;

/// What an event has in common with its counterpart in another playing of the same lines.
#[derive(PartialEq)]
enum Essence<'a> {
    Message(Nth, bool),
    Step(ProcessId, &'a AnyStep),
    Fault(&'a Fact),
}

fn essence(event: &Event) -> Option<Essence<'_>> {
    Some(match &event.fact {
        Fact::Delivered(envelope) => Essence::Message(Nth::of(envelope), true),
        Fact::Lost { envelope, .. } => Essence::Message(Nth::of(envelope), false),
        Fact::Step { process, step } => Essence::Step(*process, step),
        fault @ (Fact::Crashed { .. }
        | Fact::Restarted { .. }
        | Fact::Partitioned { .. }
        | Fact::Healed { .. }
        | Fact::TimedOut { .. }) => Essence::Fault(fault),
        _ => return None,
    })
}

/// Returns whether a script describes this cluster, except for proposers that have joined.
fn describes(script: &Setup, cluster: &Setup) -> bool {
    let joined = cluster.processes.strip_prefix(&script.processes[..]);
    joined.is_some_and(|joined| joined.iter().all(|spec| spec.roles == Roles::PROPOSER))
        && (script.protocol, script.rules(), script.quorums())
            == (cluster.protocol, cluster.rules(), cluster.quorums())
}

impl<'a> Writer<'a> {
    /// Writes the start of the script. Returns the number of events that it covers, and the typed lines that are left.
    pub(super) fn resume(
        &mut self,
        script: &Script,
        cluster: &Setup,
    ) -> Written<(usize, Vec<(usize, &'a str)>)> {
        let mut typed = Vec::from_iter(typed_lines(self.run.source.unwrap_or_default()));
        let typed_title =
            script
                .statements
                .iter()
                .rev()
                .find_map(|(_, statement)| match statement {
                    Statement::Title(title) => Some(&**title),
                    _ => None,
                });
        let title = as_read(
            typed_title
                .filter(|_| !self.run.is_titled_by_author)
                .unwrap_or(self.run.title),
        );
        let title_line = (!title.is_empty()).then(|| format!("title: {title}"));
        if typed.is_empty() || !describes(&script.setup, cluster) {
            self.lines
                .extend(title_line.into_iter().chain(settings(cluster)));
            return Ok((0, typed));
        }
        let ends = self.followed(script, cluster)?;
        let first_left = script.actions().nth(ends.len()).map(|(line, _)| line);
        let first_left = first_left.or(script.error.as_ref().map(|error| error.line));
        let leftover = typed.split_off(first_left.map_or(typed.len(), |line| line - 1));
        let has_title = |(_, it): &(usize, Statement)| matches!(it, Statement::Title(its) if as_read(its) == title);
        let keeps_title = script
            .statements
            .iter()
            .any(|it| it.0 <= typed.len() && has_title(it));
        self.lines.extend(title_line.filter(|_| !keeps_title));
        // A proposer that joins by proposing may have done so only in the lines that are left.
        let proposers = Vec::from_iter(cluster.ids().filter(|&id| cluster.spec(id).roles.proposer));
        let is_complete = Script::read(&Vec::from_iter(typed.iter().map(|it| it.1)).join("\n"))
            .setup
            .processes
            == cluster.processes;
        let mut proposers = declaration("proposers", &proposers, cluster).filter(|_| !is_complete);
        let (mut statements, mut ends) = (script.statements.iter().peekable(), ends.into_iter());
        let mut covered = 0;
        for (number, line) in typed {
            match statements.next_if(|it| it.0 == number).map(|it| &it.1) {
                // The run's notes replace the typed ones. One that was deleted or rewritten stays as a comment.
                Some(Statement::Note(typed)) if self.run.notes.is_some() => {
                    let mut notes = self.run.notes.iter().flatten();
                    let is_kept = notes.any(|(_, text)| as_read(text).contains(&as_read(typed)));
                    self.lines.extend((!is_kept).then(|| format!("# {line}")));
                }
                Some(Statement::Title(_)) if !keeps_title => {}
                Some(Statement::Action(action)) => {
                    self.lines.extend(proposers.take());
                    self.add_notes(covered)?;
                    self.rehearsal.perform(number, action)?;
                    covered = ends.next().unwrap_or(covered);
                    self.lines.push(line.into());
                    self.add_notes(covered)?;
                }
                _ if is_wrapper(line.trim()) => {}
                _ => self.lines.push(line.into()),
            }
        }
        self.lines.extend(proposers);
        Ok((covered, leftover))
    }

    /// For each of the script's actions that the run follows, returns the number of the run's events up to its end.
    fn followed(&self, script: &Script, cluster: &Setup) -> Written<Vec<usize>> {
        let mut trial = Rehearsal::new(cluster, true)?;
        let events = self.run.events.iter().enumerate();
        let mut events = events
            .filter_map(|(index, event)| Some((index, essence(event)?)))
            .peekable();
        let ends = script.actions().map_while(|(line, action)| {
            let next = events.peek().map(|(index, _)| *index);
            (!self.proposes_another_value(next, action)).then_some(())?;
            let performance = trial.perform(line, action).ok()?;
            let mut wanted = performance.events.iter().filter_map(essence);
            wanted
                .all(|wanted| events.next().is_some_and(|(_, actual)| actual == wanted))
                .then_some(())?;
            Some(
                events
                    .peek()
                    .map_or(self.run.events.len(), |(index, _)| *index),
            )
        });
        Ok(ends.collect())
    }

    /// Returns whether the run proposes another value than this action at the event with this index. Their steps would
    /// not show that, because they number values in the order of their first use.
    fn proposes_another_value(&self, index: Option<usize>, action: &Action) -> bool {
        let proposal = self.run.proposals.iter().find(|it| Some(it.0) == index);
        match (action, proposal) {
            (Action::Start { value, .. }, Some((_, _, own))) => value.as_deref() != Some(own),
            _ => false,
        }
    }

    /// Puts the notes and comments among these typed lines back beside their actions. Appends the rest as comments,
    /// with the run's notes that have no place.
    pub(super) fn add_leftover(&mut self, script: &Script, typed: Vec<(usize, &str)>) {
        let (mut comments, mut returning) = (Vec::new(), Vec::new());
        // Where a line after the latest typed action belongs, if that action happens.
        let start = self
            .actions
            .first()
            .map_or(self.lines.len(), |&(line, _)| line);
        let mut place = matches!(typed.first(), Some((1, _))).then_some(start);
        let mut later = &self.actions[..];
        for (number, line) in typed
            .into_iter()
            .map(|(number, line)| (number, line.trim()))
        {
            let statement = script
                .statements
                .iter()
                .find(|it| it.0 == number)
                .map(|it| &it.1);
            if let Some(Statement::Action(action)) = statement {
                let gist = gist(action);
                let found = later.iter().position(|(_, other)| other.starts_with(&gist));
                place = found.map(|found| later[found].0 + 1);
                later = &later[found.map_or(0, |found| found + 1)..];
            }
            let is_note = matches!(statement, Some(Statement::Note(_)));
            match place {
                Some(place) if is_comment(line) || is_note && self.run.notes.is_none() => {
                    returning.push((place, line))
                }
                _ if line.is_empty()
                    || is_wrapper(line)
                    || self.lines.iter().any(|other| other == line) => {}
                _ => comments.push(line.to_owned()),
            }
        }
        for (place, line) in returning.into_iter().rev() {
            self.lines.insert(place, line.into());
        }
        for (_, text) in self.run.notes.iter().flatten().skip(self.notes) {
            let text = as_read(text);
            if !comments.iter().any(|line| line.ends_with(&text)) {
                comments.push(format!("note: {text}"));
            }
        }
        if !comments.is_empty() {
            self.lines.extend([
                String::new(),
                "# The run above does not have these lines as they were typed.".into(),
            ]);
            let comment = |line: String| {
                if is_comment(&line) {
                    line
                } else {
                    format!("# {line}")
                }
            };
            self.lines.extend(comments.into_iter().map(comment));
        }
    }
}

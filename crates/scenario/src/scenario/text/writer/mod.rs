//! Writes a run as a text script, or explains what text cannot express.
//!
//! Each line is performed on a rehearsal as it is written, so the compiler's own rules decide what it has to say.

mod arrows;
mod header;
mod line;
mod pending;
mod source;
mod transcript;

use crate::base::{ProcessId, t};
use crate::clients::chosen_log;
use crate::protocol::Invariant;
use crate::scenario::wording::without_full_stop;
use crate::simulation::{Fact, Setup, as_read};

use super::dialect::act_in;
use super::label::Label;
use super::rehearsal::{Performance, Rehearsal, first_ballot};
use super::script::Script;
use super::statement::Action;
use super::words::quote;
use line::{gist, line_of};
use pending::Pending;
pub(crate) use transcript::Transcript;
use transcript::Written;

struct Writer<'a> {
    run: &'a Transcript<'a>,
    rehearsal: Rehearsal,
    lines: Vec<String>,
    /// The index of each line that was written for an action, and its [`gist`].
    actions: Vec<(usize, String)>,
    pending: Pending,
    /// The number of notes that are written.
    notes: usize,
}

impl Transcript<'_> {
    pub fn write(&self) -> Written<String> {
        let cluster = header::cluster(self)?;
        let script = Script::read(self.source.unwrap_or_default());
        // Merging deliveries reorders them, which in rare runs changes a message.
        self.write_with(&cluster, &script, Pending::merging())
            .or_else(|_| self.write_with(&cluster, &script, Pending::default()))
    }

    fn write_with(&self, cluster: &Setup, script: &Script, pending: Pending) -> Written<String> {
        let mut writer = Writer {
            run: self,
            rehearsal: Rehearsal::new(cluster, true)?,
            lines: Vec::new(),
            actions: Vec::new(),
            pending,
            notes: 0,
        };
        let (start, leftover) = writer.resume(script, cluster)?;
        let typed = writer.lines.len();
        for index in start..self.events.len() {
            writer.add_notes(index)?;
            writer.add(index)?;
        }
        writer.add_notes(usize::MAX)?;
        writer.flush()?;
        if start == 0
            || writer.lines[typed..]
                .iter()
                .any(|line| !line.starts_with("note:"))
        {
            writer.add_outcome();
        }
        writer.add_leftover(script, leftover);
        if writer.lines.iter().any(|line| line.contains(['\n', '\r'])) {
            return Err(t!("text cannot express" @ "a value with a line break").into());
        }
        Ok(writer.lines.join("\n") + "\n")
    }
}

impl Writer<'_> {
    /// Writes the notes that are due before the event with this index.
    fn add_notes(&mut self, index: usize) -> Written<()> {
        let notes = self.run.notes.iter().flatten().skip(self.notes);
        for (_, text) in
            notes.take_while(|(events, _)| events.is_some_and(|events| events <= index))
        {
            self.flush()?;
            self.lines.push(format!("note: {}", as_read(text)));
            self.notes += 1;
        }
        Ok(())
    }

    fn add(&mut self, index: usize) -> Written<()> {
        let run = self.run;
        if let Ok(found) = run
            .proposals
            .binary_search_by_key(&index, |proposal| proposal.0)
        {
            let (_, process, value) = &run.proposals[found];
            // A server that has already executed a command only answers it again.
            if act_in(&run.events[index]).is_some() {
                self.start(*process, Some(value), index)?;
            }
        }
        let action = match &run.events[index].fact {
            Fact::TimedOut { process, .. } => return self.start(*process, None, index),
            Fact::Crashed { process, .. } => Action::Crash(self.names(&[*process])),
            Fact::Restarted { process, .. } => Action::Restart(self.names(&[*process])),
            Fact::Partitioned { groups } => self.partition(groups),
            // Text heals all links at once. The messages on those that stay cut are written as lost.
            Fact::Healed { .. } => Action::Heal,
            fact => return self.add_traffic(fact),
        };
        self.flush()?;
        match (self.perform(&action), action) {
            // The links in the text may already be as they should.
            (_, Action::Partition(_) | Action::Heal) => Ok(()),
            (done, _) => done.map(drop),
        }
    }

    fn names(&self, processes: &[ProcessId]) -> Vec<String> {
        processes
            .iter()
            .map(|&id| self.run.setup.spec(id).name.to_string())
            .collect()
    }

    /// Gives each process that is in no group a side of its own.
    fn partition(&self, groups: &[Vec<ProcessId>]) -> Action {
        let isolated = self
            .run
            .setup
            .ids()
            .filter(|id| !groups.iter().any(|group| group.contains(id)));
        let groups = groups.iter().filter(|group| !group.is_empty()).cloned();
        match Vec::from_iter(
            groups
                .chain(isolated.map(|id| vec![id]))
                .map(|side| self.names(&side)),
        ) {
            sides if sides.len() > 1 => Action::Partition(sides),
            _ => Action::Heal,
        }
    }

    /// Writes a proposal or a retry, whose events start at `index`.
    fn start(&mut self, process: ProcessId, value: Option<&str>, index: usize) -> Written<()> {
        self.flush()?;
        let (setup, rehearsal) = (self.run.setup, &self.rehearsal);
        let is_new = value.and(rehearsal.ongoing(process)).is_none();
        let ballot = first_ballot(&self.run.events[index..]).filter(|_| is_new);
        let is_picked = setup
            .extensions
            .rounds
            .get(process, rehearsal.cluster.ballots_started(process))
            .is_some();
        let may_be_lower = setup.spec(process).roles.acceptor
            && setup.extensions.starts_above_promise
                != rehearsal.setup.extensions.starts_above_promise;
        let label = ballot.filter(|_| is_picked || may_be_lower).map(|ballot| {
            let own = setup
                .extensions
                .labels
                .get(ballot)
                .and_then(|text| Label::parse(text).ok());
            own.filter(|own| rehearsal.round_for(own) == ballot.round)
                .unwrap_or(Label::number(ballot.round))
        });
        let (proposer, value) = (
            setup.spec(process).name.to_string(),
            value.map(String::from),
        );
        let performed = self.perform(&Action::Start {
            proposer,
            value,
            label,
        })?;
        match is_new && first_ballot(&performed.events) != ballot {
            true => {
                Err(t!("text cannot express" @ "a ballot whose round depends on timing").into())
            }
            false => Ok(()),
        }
    }

    /// Writes a line if it can happen.
    fn perform(&mut self, action: &Action) -> Written<Performance> {
        let line = line_of(action);
        let performance = self.rehearsal.perform(self.lines.len() + 1, action);
        let performance = performance.map_err(|why| {
            let reason = without_full_stop(&why);
            t!("text cannot express" @ "“{line}” here: {reason}")
        })?;
        self.actions.push((self.lines.len(), gist(action)));
        self.lines.push(line);
        Ok(performance)
    }

    fn add_outcome(&mut self) {
        let cluster = &self.rehearsal.cluster;
        let chosen = cluster
            .chosen()
            .map(|vote| format!("chosen {}", quote(cluster.text(vote.value))));
        let log = chosen_log(cluster)
            .into_iter()
            .map(|command| command.map_or("nothing".into(), |it| quote(&it)));
        let outcome = match Vec::from_iter(log) {
            log if log.is_empty() => chosen,
            log => Some(format!("log {}", log.join(" "))),
        };
        let violated =
            Vec::from_iter(self.run.events.iter().filter_map(|event| match event.fact {
                Fact::Violated { invariant } => Some(invariant),
                _ => None,
            }));
        let worst = violated
            .iter()
            .find(|&&it| it == Invariant::Agreement)
            .or(violated.first());
        let violation = worst.map(|invariant| format!("violation {}", invariant.name()));
        for claim in outcome.into_iter().chain(violation) {
            let line = format!("expect {claim}");
            self.lines
                .extend((!self.lines.contains(&line)).then_some(line));
        }
    }
}

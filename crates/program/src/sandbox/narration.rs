//! Tells each step of a run in sentences, and says which lines of the code it concerns.

use std::collections::BTreeMap;

use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::simulation::{Cluster, Envelope, Event, Fact, LossReason, Names, Setup};
use serde::Serialize;
use serde_json::Value;

use super::cards::{card, shown_name};
use crate::program::Program;
use crate::property::Property;
use crate::protocol::{Cause, Message, Programmed, Step};
use crate::reply::Variable;
use crate::words::list;

/// The most characters of a value, and the most items of a list, in a sentence.
const LENGTH: usize = 80;
const ITEMS: usize = 8;

/// One step of a run.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Narrated {
    pub action: Value,
    pub is_skipped: bool,
    /// What happens.
    pub title: String,
    /// What is unusual about it.
    remark: Option<String>,
    /// What it does to the variables.
    changes: Option<String>,
    /// What it sends, learns and logs.
    pub effects: Vec<String>,
    /// Says that what it sends repeats an earlier message.
    repetition: Option<String>,
    /// Says that a value is chosen here, in a run that violates agreement.
    pub choice: Option<String>,
    /// The violations that first occur here.
    pub violation: Option<String>,
    pub violated: Vec<Property>,
    pub process: Option<u16>,
    card: Value,
    changed: Vec<String>,
    pub learned: Option<String>,
    /// The step that has sent its message.
    #[serde(skip)]
    pub sent_in: Option<usize>,
    /// The message that arrives, or is lost.
    message: Option<u64>,
    handler: Option<(String, u32)>,
    /// The line of the `send` that has caused the step.
    cause: Option<u32>,
    /// The lines of its own calls of `send` and `learn`.
    calls: Vec<u32>,
    /// The line that throws or asserts.
    failure: Option<u32>,
}

/// Follows a run, to know which of its messages are late.
pub struct Narrator<'a> {
    program: &'a Program,
    setup: &'a Setup,
    /// The number of the current step.
    number: usize,
    /// The step in which each message was sent.
    sent_in: BTreeMap<u64, usize>,
    /// The step of each process's latest proposal or restart, and which of the two it was.
    fresh_start: BTreeMap<ProcessId, (usize, &'static str)>,
    /// The messages that have arrived, which duplicates share.
    received: Vec<(ProcessId, ProcessId, u32, Message)>,
    /// The step and the text of each process's first message with each name and number.
    first_sent: BTreeMap<(ProcessId, String), (usize, String)>,
    /// Each process's first message with the highest number that it has sent.
    highest_sent: BTreeMap<ProcessId, Message>,
    /// The step of each process's latest restart.
    restarted_in: BTreeMap<ProcessId, usize>,
    /// The links that were cut, in either direction, before the current step.
    cuts: Vec<(ProcessId, ProcessId)>,
}

fn some_of(items: impl Iterator<Item = String>) -> String {
    let mut items = Vec::from_iter(items);
    if items.len() > ITEMS {
        let more = format!("{} more", items.len() - ITEMS + 1);
        items.splice(ITEMS - 1.., [more]);
    }
    list(&items)
}

/// A message's first argument, if that is a whole number.
fn number(message: &Message) -> Option<i64> {
    message.args.split(',').next()?.parse().ok()
}

fn assignment(name: &str, text: &str) -> String {
    format!("{} = {}", shorten(name, LENGTH), shorten(text, LENGTH))
}

impl<'a> Narrator<'a> {
    pub fn new(program: &'a Program, setup: &'a Setup) -> Self {
        Self {
            program,
            setup,
            number: 0,
            sent_in: BTreeMap::new(),
            fresh_start: BTreeMap::new(),
            received: Vec::new(),
            first_sent: BTreeMap::new(),
            highest_sent: BTreeMap::new(),
            restarted_in: BTreeMap::new(),
            cuts: Vec::new(),
        }
    }

    /// A step that cannot be taken.
    pub fn skip(&mut self, why: &str) -> Narrated {
        self.number += 1;
        Narrated {
            is_skipped: true,
            title: format!("Skipped: {}.", why.trim_end_matches('.')),
            ..Narrated::default()
        }
    }

    /// A step with these events, which has led to this cluster.
    pub fn tell(
        &mut self,
        events: &[Event<Programmed>],
        cluster: &Cluster<Programmed>,
    ) -> Narrated {
        self.number += 1;
        let (program, mut told, mut blocked) = (self.program, Narrated::default(), Vec::new());
        let route = |it: &Envelope<Message>| {
            let (from, to) = (program.name(it.from), program.name(it.to));
            format!("{} from {from} to {to}", it.message.label(LENGTH))
        };
        let pairs = program
            .ids()
            .flat_map(|a| program.ids().map(move |b| (a, b)));
        let cuts = pairs.filter(|&(a, b)| a < b && (cluster.is_cut(a, b) || cluster.is_cut(b, a)));
        let mut healed = std::mem::replace(&mut self.cuts, cuts.collect());
        healed.retain(|link| !self.cuts.contains(link));
        for Event { fact, .. } in events {
            match fact {
                Fact::Sent(envelope) => {
                    self.sent_in.insert(envelope.id.0, self.number);
                    told.repetition = self.repeats(envelope).or(told.repetition);
                    let highest = self.highest_sent.get(&envelope.from).and_then(number);
                    if number(&envelope.message) > highest {
                        self.highest_sent
                            .insert(envelope.from, envelope.message.clone());
                    }
                }
                Fact::Delivered(envelope) => {
                    let (from, to) = (program.name(envelope.from), program.name(envelope.to));
                    told.title = format!(
                        "{to} receives {} from {from}.",
                        envelope.message.label(LENGTH)
                    );
                    (told.message, told.cause) = (Some(envelope.id.0), envelope.message.line);
                    told.sent_in = self
                        .sent_in
                        .get(&envelope.id.0)
                        .copied()
                        .filter(|it| *it > 0);
                    told.remark = self.remark(envelope, cluster);
                }
                Fact::Lost {
                    envelope,
                    why: LossReason::CutWhenSent,
                } => blocked.push(program.name(envelope.to).to_owned()),
                Fact::Lost { envelope, why } => {
                    let because = match why {
                        LossReason::ReceiverDown => {
                            format!(", because {} is down", program.name(envelope.to))
                        }
                        LossReason::CutOnTheWay => ", because the link is cut".into(),
                        _ => String::new(),
                    };
                    told.title = format!("{} is lost{because}.", route(envelope));
                    (told.message, told.cause) = (Some(envelope.id.0), envelope.message.line);
                }
                Fact::Duplicated { envelope, of, .. } => {
                    told.title = format!("The network duplicates {}.", route(envelope));
                    told.cause = envelope.message.line;
                    let sent = self.sent_in.get(&of.0).copied().unwrap_or_default();
                    self.sent_in.insert(envelope.id.0, sent);
                }
                Fact::Step { process, step } => self.tell_call(&mut told, *process, step, cluster),
                Fact::Crashed { process, .. } => self.tell_crash(&mut told, *process, cluster),
                Fact::Partitioned { groups } => {
                    let side = |group: &Vec<ProcessId>| {
                        format!(
                            "{{{}}}",
                            Vec::from_iter(group.iter().map(|id| program.name(*id))).join(", ")
                        )
                    };
                    told.title = format!(
                        "The network splits into {}.",
                        some_of(groups.iter().map(side))
                    );
                    if !healed.is_empty() {
                        let link = |&(a, b): &_| format!("{}–{}", program.name(a), program.name(b));
                        told.title += &format!(" This heals {}.", some_of(healed.iter().map(link)));
                    }
                }
                _ if told.title.is_empty() => {
                    let text = Names::of_protocol(self.setup, cluster)
                        .fact(fact)
                        .to_string();
                    told.is_skipped = matches!(fact, Fact::Refused { .. });
                    let prefix = if told.is_skipped { "Skipped: " } else { "" };
                    told.title = format!("{prefix}{}.", text.trim_end_matches('.'));
                }
                _ => {}
            }
        }
        if !blocked.is_empty() {
            blocked.dedup();
            told.effects.push(format!(
                "Nothing gets through to {}.",
                some_of(blocked.into_iter())
            ));
        }
        told
    }

    /// Says if a proposer sends a message again after a crash, or another one with the same number.
    fn repeats(&mut self, envelope: &Envelope<Message>) -> Option<String> {
        let (from, message) = (envelope.from, &envelope.message);
        let (label, roles) = (message.label(LENGTH), self.program.roles(from));
        let key = number(message).map_or(label.clone(), |it| format!("{} {it}", message.name));
        let (step, first) = self
            .first_sent
            .entry((from, key))
            .or_insert((self.number, label.clone()));
        if !roles.proposer || roles.acceptor || *step == self.number {
            return None;
        }
        if *first != label {
            return Some(format!(
                "It already used that number for {first}, in step {step}."
            ));
        }
        (*step < *self.restarted_in.get(&from)?)
            .then(|| format!("It already sent {label} in step {step}, before its crash."))
    }

    /// Says if an acceptor has already received a message that starts with a higher number, which is usually a ballot.
    fn is_outbid(&self, envelope: &Envelope<Message>) -> Option<String> {
        let own = number(&envelope.message).filter(|_| self.program.roles(envelope.to).acceptor)?;
        let earlier = self
            .received
            .iter()
            .filter(|(_, to, ..)| *to == envelope.to);
        let (.., highest) = earlier.max_by_key(|(.., it)| number(it))?;
        let to = self.program.name(envelope.to);
        (number(highest)? > own).then(|| {
            format!(
                "{to} has already received {}, which is higher.",
                highest.label(LENGTH)
            )
        })
    }

    /// Says if a proposer has already sent a message with a higher number than the reply that arrives.
    fn is_outdated(&self, envelope: &Envelope<Message>) -> Option<String> {
        let roles = self.program.roles(envelope.to);
        let own = number(&envelope.message).filter(|_| roles.proposer && !roles.acceptor)?;
        let highest = self.highest_sent.get(&envelope.to)?;
        let (to, label) = (self.program.name(envelope.to), highest.label(LENGTH));
        (number(highest)? > own)
            .then(|| format!("{to} has already moved on to {label}, which is higher."))
    }

    /// Says if a message that arrives is a duplicate, is stale, or has overtaken another one.
    fn remark(
        &mut self,
        envelope: &Envelope<Message>,
        cluster: &Cluster<Programmed>,
    ) -> Option<String> {
        let (from, to) = (
            self.program.name(envelope.from),
            self.program.name(envelope.to),
        );
        let identity = (
            envelope.from,
            envelope.to,
            envelope.nth,
            envelope.message.clone(),
        );
        if self.received.contains(&identity) {
            return Some(format!("It is a duplicate: {to} has received it before."));
        }
        self.received.push(identity);
        if let Some(remark) = self.is_outbid(envelope) {
            return Some(remark);
        }
        let sent_in =
            |it: &Envelope<Message>| self.sent_in.get(&it.id.0).copied().unwrap_or_default();
        let sent = sent_in(envelope);
        if let Some((_, event)) = self
            .fresh_start
            .get(&envelope.to)
            .filter(|(step, _)| *step > sent)
        {
            return Some(format!(
                "It was sent in step {sent}, before {to}'s latest {event}."
            ));
        }
        if let Some(remark) = self.is_outdated(envelope) {
            return Some(remark);
        }
        let same_link = cluster
            .under_way()
            .filter(|it| (it.from, it.to) == (envelope.from, envelope.to));
        let overtaken = same_link
            .filter(|it| sent_in(it) < sent && !it.copy)
            .max_by_key(|it| it.id)?;
        Some(format!(
            "It has overtaken {from}'s {}.",
            overtaken.message.label(LENGTH)
        ))
    }

    fn tell_call(
        &mut self,
        told: &mut Narrated,
        id: ProcessId,
        step: &Step,
        cluster: &Cluster<Programmed>,
    ) {
        let name = self.program.name(id);
        match step.cause {
            Cause::Timer => told.title = format!("{name} {}.", step.action(self.program)),
            Cause::Proposal(..) => {
                told.title = format!(
                    "{name} {}.",
                    step.action(self.program).replacen("runs", "calls", 1)
                );
                self.fresh_start.insert(id, (self.number, "proposal"));
            }
            Cause::Restart => {
                told.title = format!("{name} restarts and runs the file again.");
                self.fresh_start.insert(id, (self.number, "restart"));
                self.restarted_in.insert(id, self.number);
            }
            Cause::Delivery(..) | Cause::Client(..) => {}
        }
        let outcome = &step.outcome;
        let changes = step
            .changes
            .iter()
            .map(|(name, text)| assignment(name, text));
        told.changes = (!step.changes.is_empty()).then(|| format!("Now {}.", some_of(changes)));
        for same in step
            .messages
            .chunk_by(|(_, one), (_, other)| one == other)
            .take(ITEMS)
        {
            let recipients = some_of(same.iter().map(|(to, _)| self.program.name(*to).to_owned()));
            told.effects.push(format!(
                "{name} sends {} to {recipients}.",
                same[0].1.label(LENGTH)
            ));
            told.calls.extend(same[0].1.line);
        }
        for learned in outcome.learns.iter().take(ITEMS) {
            told.effects
                .push(format!("{name} learns {}.", shorten(&learned.text, LENGTH)));
            told.calls.extend(learned.line);
        }
        told.effects.extend(
            step.decisions()
                .take(ITEMS)
                .map(|it| format!("{name} {it}.")),
        );
        let has_failed = outcome.failure.is_some() || step.error.is_some();
        if told.changes.is_none()
            && told.effects.is_empty()
            && !has_failed
            && step.handler.is_some()
        {
            told.effects
                .push(format!("{name} changes nothing and sends nothing."));
        }
        let logs = outcome.logs.iter().take(ITEMS);
        told.effects
            .extend(logs.map(|line| format!("{name} logs: {}", shorten(line, 4 * LENGTH))));
        told.changed = step
            .changes
            .iter()
            .take(100)
            .map(|(name, _)| shown_name(name))
            .collect();
        told.learned = outcome.learns.last().map(|it| shorten(&it.value(), 1_000));
        told.handler = step
            .handler
            .as_ref()
            .map(|(name, line)| (shown_name(name), *line));
        told.failure = outcome.failure.as_ref().map(|it| it.line);
        (told.process, told.card) = (Some(id.0), card(cluster, id));
    }

    fn tell_crash(&self, told: &mut Narrated, id: ProcessId, cluster: &Cluster<Programmed>) {
        let Some(node) = cluster.process(id).map(|it| &it.node) else {
            return;
        };
        let used = node
            .variables
            .iter()
            .filter(|it| node.changed.contains(&it.name));
        let (kept, lost): (Vec<_>, Vec<_>) = used.partition(|it| it.name.starts_with("disk."));
        let sentence = |(start, variables): (&str, Vec<&Variable>)| {
            let assignments = variables.iter().map(|it| assignment(&it.name, &it.text));
            (!variables.is_empty()).then(|| format!("{start} {}.", some_of(assignments)))
        };
        let sentences = [("It loses", lost), ("It keeps", kept)]
            .into_iter()
            .filter_map(sentence);
        told.title = format!("{} crashes.", self.program.name(id));
        told.changes = sentences.reduce(|lost, kept| format!("{lost} {kept}"));
        (told.process, told.card) = (Some(id.0), card(cluster, id));
    }
}

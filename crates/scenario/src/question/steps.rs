//! Writes a *note* (a caption) for each step of a counterexample's scenario, and says where correct Paxos would have
//! acted differently.
//!
//! Before each step, the cluster is copied with all rules intact. If the copy takes a different step, a broken rule
//! made the difference.

use crate::base::{ProcessId, ProcessSet};
use crate::protocol::Mutations;
use crate::scenario::{Note, Scenario, Subject, When};
use crate::simulation::{
    Cluster, Command, Envelope, Event, Fact, Millis, Names, Nth, Phrase, Selector, Setup,
    SetupError, Token,
};

/// A step of a counterexample.
pub(super) struct Step {
    /// The note that describes the step.
    pub(super) note: Note,
    /// A sentence about what correct Paxos would have done, if that differs.
    in_correct_paxos: Option<String>,
}

impl Step {
    /// Returns the sentence to append to the note if a broken rule affected the step, or else an empty string.
    pub(super) fn why(&self) -> String {
        let why = self.in_correct_paxos.as_ref();
        why.map_or_else(String::new, |expected| {
            format!(" In correct Paxos: {expected}")
        })
    }
}

/// Simulates the scenario, and returns each crash and each step that sends a message. `steps` is the number of steps in
/// the model checker's counterexample, which may differ from the number returned.
pub(super) fn steps(scenario: &Scenario, steps: usize) -> Vec<Step> {
    let (Ok(mut cluster), Ok(intact)) = (scenario.cluster(), intact(&scenario.setup)) else {
        return Vec::new();
    };
    let mut described = Vec::new();
    let mut events = Vec::new();
    while cluster.next_due().is_some_and(|due| due <= scenario.until) {
        let mut correct = cluster.under_rules_of(&intact);
        cluster.step(&mut events);
        described.extend(step(scenario, &cluster, &events, &mut correct));
        events.clear();
    }
    // The script may start unused ballots before the counterexample's first step. Those steps get no note. They share
    // their time with that first step and precede it, so drop all but the last step of that time, but never so many
    // that fewer than `steps` remain.
    let at_start = described
        .iter()
        .take_while(|step| step.note.when == When::At(Millis(1)));
    described.drain(
        ..at_start
            .count()
            .saturating_sub(1)
            .min(described.len().saturating_sub(steps)),
    );
    // One step of a Multi-Paxos leader can cover several steps of the model. A title shows the total only if the two
    // counts agree.
    let all = described.len();
    for (index, step) in described.iter_mut().enumerate() {
        let number = index + 1;
        step.note.title = match step.in_correct_paxos {
            Some(_) => format!("Why is step {number} allowed?"),
            None if all == steps => format!("Step {number} of {steps}"),
            None => format!("Step {number}"),
        };
    }
    described
}

/// Returns a cluster with the same processes and no broken rule.
fn intact(setup: &Setup) -> Result<Cluster, SetupError> {
    let mut extensions = setup.extensions;
    extensions.broken = Default::default();
    Cluster::new(&Setup {
        extensions,
        mutations: Mutations::NONE,
        log_mutations: Default::default(),
        ..setup.clone()
    })
}

/// Describes the step that produced `events`, if it was a crash or sent a message. `correct` is the cluster before that
/// step, with all rules intact.
fn step(
    scenario: &Scenario,
    cluster: &Cluster,
    events: &[Event],
    correct: &mut Cluster,
) -> Option<Step> {
    let is_step = |event: &&Event| matches!(event.fact, Fact::Step { .. } | Fact::Crashed { .. });
    let step = events.iter().find(is_step)?;
    let sent = events.iter().filter_map(|event| match &event.fact {
        Fact::Sent(envelope) => Some(envelope),
        _ => None,
    });
    let name = |id| scenario.setup.spec(id).name.clone();
    let is_lost = |envelope: &Envelope| {
        let drop = Command::Drop {
            message: Selector::Nth(Nth::of(envelope)),
        };
        scenario.script.iter().any(|(_, command)| *command == drop)
    };
    let gets_nothing = |&id: &ProcessId| {
        let mut own = sent.clone().filter(|envelope| envelope.to == id);
        scenario.setup.spec(id).roles.acceptor && own.all(is_lost)
    };
    let missed = ProcessSet::from_iter(
        sent.clone()
            .map(|envelope| envelope.to)
            .filter(gets_nothing),
    );
    let mut about: Vec<Subject> = sent
        .map(|envelope| Subject::Message {
            kind: envelope.message.kind(),
            from: name(envelope.from),
            to: name(envelope.to),
            nth: envelope.nth,
        })
        .collect();
    let process = match step.fact {
        Fact::Step { process, .. } if !about.is_empty() => process,
        Fact::Crashed { process, .. } => process,
        _ => return None,
    };
    about.insert(0, Subject::Process(name(process)));

    let names = Names::new(&scenario.setup, cluster);
    let says = |event: &Event| with_references(scenario, &names.fact(&event.fact)) + ".";
    // Take the same step with all rules intact. Any difference is due to a broken rule.
    let mut correct_events = Vec::new();
    correct.step(&mut correct_events);
    let expected = correct_events.iter().filter(is_step);
    let mut both = events.iter().filter(is_step).zip(expected);
    let differ = both.find(|(done, expected)| done.fact != expected.fact);
    let mut text = says(step);
    // The difference may be in a later event of the step: a proposer that completes its quorum also picks its value.
    if let Some((done, _)) = differ.filter(|(done, _)| done.fact != step.fact) {
        text += &format!(" {}", says(done));
    }
    // The note on a step that a broken rule affects is long enough without the losses.
    if !missed.is_empty() && differ.is_none() {
        let acceptors = names.list(&missed);
        text += &format!(
            " The network will not deliver that to {}.",
            with_references(scenario, &acceptors)
        );
    }
    Some(Step {
        note: Note {
            // Use at least 1 ms, because a note at time 0 would be shown before the step.
            when: When::At(step.at.max(Millis(1))),
            title: String::new(),
            text,
            about,
        },
        in_correct_paxos: differ.map(|(done, expected)| {
            let expected = Names::new(&scenario.setup, correct).fact(&expected.fact);
            let expected = without_shared_sentence(expected, &names.fact(&done.fact));
            with_references(scenario, &expected) + "."
        }),
    })
}

/// Removes the first sentence of a phrase if `other` starts with it too.
fn without_shared_sentence(mut phrase: Phrase, other: &Phrase) -> Phrase {
    for (index, pair) in phrase.0.iter().zip(&other.0).enumerate() {
        if let (Token::Words(words), Token::Words(others)) = pair
            && let Some((end, next)) = words.split_once(". ")
            && others.starts_with(end)
        {
            let next = Token::Words(next.to_owned().into());
            phrase.0.splice(..=index, [next]);
            break;
        }
        if pair.0 != pair.1 {
            break;
        }
    }
    phrase
}

/// Formats a sentence as the text of a note, with references such as `{P}` in place of process names.
pub(super) fn with_references(scenario: &Scenario, phrase: &Phrase) -> String {
    let name = |name: &str| format!("{{{name}}}");
    let parts = phrase.0.iter().map(|part| match part {
        Token::Words(words) => words.to_string(),
        Token::Process(process) => name(process),
        Token::Ballot(ballot, _) => {
            let spec = scenario.setup.spec(ballot.proposer);
            format!("{}.{}", ballot.round.0, name(&spec.name))
        }
        Token::Value(text) | Token::Message(_, text) => text.clone(),
    });
    parts.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::{Limits, Model, ModelNames, Property, Verdict, check};
    use crate::protocol::{Invariant, Mutation};
    use crate::question::counterexample;

    const WHY: &str = " In correct Paxos: ";

    /// Returns the notes of the shortest counterexample to agreement with this rule broken.
    fn described(mutation: Mutation) -> Vec<String> {
        let mut model = Model::new(3, 2, 2);
        model.mutations = Mutations::of([mutation]);
        model.property = Property::One(Invariant::Agreement);
        let outcome = check(&model, Limits::default()).unwrap();
        let Verdict::Violated { invariant, trace } = outcome.verdict else {
            panic!("{} causes no violation", mutation.name());
        };
        let names = ModelNames::usual(&model);
        let scenario = counterexample(&model, &trace, invariant, &names).unwrap();
        assert_eq!(
            scenario.notes.len(),
            trace.len() + 1,
            "a note for each step"
        );
        assert_eq!(scenario.story().left_out, [], "each has its moment");
        let texts = scenario
            .notes
            .iter()
            .map(|note| scenario.filled_in(&note.text));
        texts.collect()
    }

    #[test]
    fn a_step_names_the_acceptors_that_its_broadcast_never_reaches() {
        let described = described(Mutation::OwnValueAlways);
        let first = "to every acceptor. The network will not deliver that to C.";
        assert!(described[1].ends_with(first), "{described:#?}");
        assert!(!described[2].contains("not deliver"), "{described:#?}");
    }

    #[test]
    fn only_the_forbidden_step_says_what_correct_paxos_does() {
        let cases = [
            (Mutation::OwnValueAlways, "it must send Accept(1.Q, Hello)"),
            (
                Mutation::AcceptIgnoresPromise,
                "A refuses to vote in ballot 1.P",
            ),
            (
                Mutation::PromiseHidesVote,
                "It reports its vote for “Hello”",
            ),
        ];
        for (mutation, in_correct_paxos) in cases {
            let described = described(mutation);
            let whys: Vec<&String> = described.iter().filter(|text| text.contains(WHY)).collect();
            assert_eq!(whys.len(), 1, "{described:#?}");
            let (_, by) = whys[0].split_once(WHY).unwrap();
            assert!(by.contains(in_correct_paxos), "{by}");
            let (first, _) = whys[0].split_once(". ").unwrap();
            assert!(!by.contains(first), "{by}");
        }
    }
}

//! The steps of a counterexample as notes: what each is, and where it takes a broken rule.

use crate::protocol::Mutations;
use crate::scenario::{Note, Scenario, Subject, When};
use crate::simulation::{Cluster, Event, Fact, Millis, Names, Phrase, Setup, SetupError, Token};

/// A step of a counterexample.
pub(super) struct Step {
    /// What is done.
    pub(super) note: Note,
    /// What all the rules would have had done, if that is something else: a sentence.
    by_the_rules: Option<String>,
}

impl Step {
    /// Where a broken rule made the difference, this is said after the text.
    pub(super) fn why(&self) -> String {
        let why = self.by_the_rules.as_ref();
        why.map_or_else(String::new, |rightly| {
            format!(" In correct Paxos: {rightly}")
        })
    }
}

/// The crashes, and the steps by which something is sent. The model has about so many.
pub(super) fn steps(scenario: &Scenario, steps: usize) -> Vec<Step> {
    let (Ok(mut cluster), Ok(intact)) = (scenario.cluster(), intact(&scenario.setup)) else {
        return Vec::new();
    };
    let mut told = Vec::new();
    let mut events = Vec::new();
    while cluster.next_due().is_some_and(|due| due <= scenario.until) {
        let mut kept = cluster.under_rules_of(&intact);
        cluster.step(&mut events);
        told.extend(step(scenario, &cluster, &events, &mut kept));
        events.clear();
    }
    // Ballots that only have to be there begin before the first step of the model.
    let at_start = told
        .iter()
        .take_while(|step| step.note.when == When::At(Millis(1)));
    told.drain(
        ..at_start
            .count()
            .saturating_sub(1)
            .min(told.len().saturating_sub(steps)),
    );
    // A leader of a log does at once what is several steps of its model.
    let all = told.len();
    for (index, step) in told.iter_mut().enumerate() {
        let number = index + 1;
        step.note.title = match step.by_the_rules {
            Some(_) => format!("Why is step {number} allowed?"),
            None if all == steps => format!("Step {number} of {steps}"),
            None => format!("Step {number}"),
        };
    }
    told
}

/// A cluster of the same processes that breaks no rule.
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

/// What just happened, if it was a crash or something was sent by it; in the second cluster it is still to come.
fn step(
    scenario: &Scenario,
    cluster: &Cluster,
    events: &[Event],
    kept: &mut Cluster,
) -> Option<Step> {
    let is_step = |event: &&Event| matches!(event.fact, Fact::Step { .. } | Fact::Crashed { .. });
    let step = events.iter().find(is_step)?;
    let sent = events.iter().filter_map(|event| match &event.fact {
        Fact::Sent(envelope) => Some(envelope),
        _ => None,
    });
    let name = |id| scenario.setup.spec(id).name.clone();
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

    let says = |cluster: &Cluster, event: &Event| {
        let names = Names::new(&scenario.setup, cluster);
        referring(scenario, &names.fact(&event.fact)) + "."
    };
    // The same by all the rules: where that is another step, a broken rule made the difference.
    let mut others = Vec::new();
    kept.step(&mut others);
    let both = events
        .iter()
        .filter(is_step)
        .zip(others.iter().filter(is_step));
    let differ = both
        .into_iter()
        .find(|(done, rightly)| done.fact != rightly.fact);
    let mut text = says(cluster, step);
    // It may be a later one: who has its promises asks for votes at once.
    if let Some((done, _)) = differ.filter(|(done, _)| done.fact != step.fact) {
        text += &format!(" {}", says(cluster, done));
    }
    Some(Step {
        note: Note {
            // At 0 nothing has happened yet.
            when: When::At(step.at.max(Millis(1))),
            title: String::new(),
            text,
            about,
        },
        by_the_rules: differ.map(|(_, rightly)| says(kept, rightly)),
    })
}

/// A sentence as the text of a note: it refers to the processes.
pub(super) fn referring(scenario: &Scenario, phrase: &Phrase) -> String {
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

    /// What is said at each step of the shortest way to two chosen values.
    fn told(mutation: Mutation) -> Vec<String> {
        let mut model = Model::new(3, 2, 2);
        model.mutations = Mutations::of([mutation]);
        model.property = Property::One(Invariant::Agreement);
        let outcome = check(&model, Limits::default()).unwrap();
        let Verdict::Violated { invariant, trace } = outcome.verdict else {
            panic!("{} does no harm", mutation.name());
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
    fn the_step_that_a_rule_forbids_says_what_the_rules_ask_for() {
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
        for (mutation, by_the_rules) in cases {
            let told = told(mutation);
            let whys: Vec<&String> = told.iter().filter(|text| text.contains(WHY)).collect();
            assert_eq!(whys.len(), 1, "{told:#?}");
            let (_, by) = whys[0].split_once(WHY).unwrap();
            assert!(by.contains(by_the_rules), "{by}");
        }
    }
}

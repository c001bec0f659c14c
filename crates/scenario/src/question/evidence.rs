//! Writes the *notes* (captions) of a scenario that replays a model checker's counterexample: an opening that announces
//! the violation, a note for each step, and a closing note with the evidence.

use crate::base::{Phrase, Vote, phrase};
use crate::protocol::single::Invariant;
use crate::simulation::{Command, Event, Fact, Millis, Names};

use crate::scenario::{Note, Scenario, When, limits};

use super::steps::{self, with_references};

/// Returns the notes for a scenario that violates `invariant` in `steps` steps of the model.
pub(super) fn notes(scenario: &Scenario, invariant: Invariant, steps: usize) -> Vec<Note> {
    let violation = invariant.violation();
    let agreement = invariant == Invariant::Agreement;
    let what = match agreement {
        true => "two values are chosen.".into(),
        false => format!("an invariant is violated. {violation}"),
    };
    let opening = Note {
        when: When::At(Millis(0)),
        title: "What to watch for".into(),
        // "No schedule does it in fewer" is true because the search is breadth-first.
        text: format!(
            "In {steps} steps, {what} No schedule does it in fewer.{}",
            cause(scenario)
        ),
        about: Vec::new(),
    };
    let mut broken = violating_event(scenario, invariant).map(|(at, evidence)| Note {
        when: When::At(at),
        title: match agreement {
            true => "Two values are chosen".into(),
            false => "An invariant is violated".into(),
        },
        text: match agreement {
            true => evidence,
            false => format!("{evidence} {violation}"),
        } + &cause(scenario),
        about: Vec::new(),
    });
    let mut steps = steps::steps(scenario, steps);
    // The last step causes the violation, so it gets no note of its own. Its remark on what correct Paxos would do
    // moves to the closing note.
    if let Some(broken) = &mut broken
        && let Some(last) = steps.pop_if(|last| last.note.when == broken.when)
    {
        broken.text += &last.why();
        broken.about = last.note.about;
    }
    let step_notes = steps.into_iter().map(|step| Note {
        text: step.note.text.clone() + &step.why(),
        ..step.note
    });
    let notes = [opening].into_iter().chain(step_notes).chain(broken);
    // Drop notes that are too long for a scenario file.
    notes
        .filter(|note| note.text.chars().count() <= limits::TEXT)
        .collect()
}

/// Names the broken rules and the quorums that allow a violation. Each sentence starts with a space.
pub(super) fn cause(scenario: &Scenario) -> String {
    let mut rules = scenario.setup.rules();
    rules.retain(|rule| !rule.is_variant());
    // Add the amnesia rules separately. A counterexample's setup does not list them, because each crash command
    // specifies what it loses.
    for rule in scenario.storage_faults().map(Into::into) {
        if !rules.contains(&rule) {
            rules.push(rule);
        }
    }
    let mut cause: String = rules
        .iter()
        .map(|rule| format!(" Broken rule: {}.", rule.label()))
        .collect();
    for (_, command) in scenario.commands() {
        if let Command::Crash { process, amnesia } = command
            && !amnesia.is_none()
        {
            // In a note, a name in braces is a reference to the process, so the note is updated if the process is
            // renamed.
            cause += &format!(
                " {{{}}} loses stored state in a crash.",
                scenario.setup.spec(*process).name
            );
        }
    }
    if scenario
        .setup
        .quorums()
        .is_ok_and(|quorums| quorums.apart().is_some())
    {
        cause += if scenario.setup.protocol.has_ballots() {
            " A quorum of promises can miss every member of a quorum of votes."
        } else {
            " The quorums do not intersect."
        };
    }
    cause
}

/// Returns the notes for a scenario that reaches a state in `steps` steps. `destination` describes that state.
pub(super) fn notes_of_path(scenario: &Scenario, destination: &str, steps: usize) -> Vec<Note> {
    let opening = Note {
        when: When::At(Millis(0)),
        title: "Where this leads".into(),
        text: format!("After {steps} steps, {destination}. No schedule gets there sooner."),
        about: Vec::new(),
    };
    let step_notes = steps::steps(scenario, steps).into_iter().map(|step| Note {
        text: step.note.text.clone() + &step.why(),
        ..step.note
    });
    let notes = [opening].into_iter().chain(step_notes);
    notes
        .filter(|note| note.text.chars().count() <= limits::TEXT)
        .collect()
}

/// Returns the time of the first violation of `invariant`, and the text of a note about the event that caused it.
fn violating_event(scenario: &Scenario, invariant: Invariant) -> Option<(Millis, String)> {
    let mut last: Option<Event> = None;
    let mut found = None;
    let play = scenario.play(|_, events| {
        for event in events {
            match &event.fact {
                Fact::Violated { invariant: it } if *it == invariant && found.is_none() => {
                    found = last.clone();
                }
                // A step may violate several invariants. The cause is the event before all of those violations.
                Fact::Violated { .. } => {}
                _ => last = Some(event.clone()),
            }
        }
    });
    let cluster = play.ok()?;
    let Event { at, fact } = found?;
    let names = Names::new(&scenario.setup, &cluster);
    let sentence = match (&fact, invariant) {
        // For agreement, also list the votes for the value that was chosen first.
        (
            &Fact::Chosen {
                slot,
                vote,
                ref voted_by,
                before: Some(before),
            },
            Invariant::Agreement,
        ) => {
            // For a replicated log, the cluster stores only the votes of slot 1, so no votes are listed for other
            // slots.
            let mut tallies = cluster
                .votes_cast()
                .iter()
                .filter(|_| slot.is_none_or(|slot| slot == 1));
            let first = tallies
                .find(|tally| tally.vote == before)
                .map_or(phrase!["One quorum"], |tally| names.list(&tally.voted_by));
            let voted = |voters: Phrase, vote: Vote| {
                let ballot = if vote.ballot.is_none() {
                    Phrase::default()
                } else {
                    phrase![" in ", names.ballot(vote.ballot)]
                };
                with_references(
                    scenario,
                    &voters
                        .and(phrase![" voted for ", names.value(vote.value)])
                        .and(ballot),
                )
            };
            let place = slot
                .map(|slot| format!(" in slot {slot}"))
                .unwrap_or_default();
            format!(
                "{}, and {}. Both values have a quorum{place}.",
                voted(first, before),
                voted(names.list(voted_by), vote)
            )
        }
        _ => with_references(scenario, &names.fact(&fact)) + ".",
    };
    Some((at, sentence))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::{Limits, Model, ModelNames, Property, Verdict, check};
    use crate::protocol::single::{Mutation, Mutations};
    use crate::question::counterexample;

    fn found(mutation: Mutation, invariant: Invariant, ballots: u32) -> Scenario {
        let mut model = Model::new(3, 2, ballots);
        model.mutations = Mutations::of([mutation]);
        model.property = Property::One(invariant);
        let Verdict::Violated { invariant, trace } =
            check(&model, Limits::default()).unwrap().verdict
        else {
            panic!("{} does not break {}", mutation.name(), invariant.name());
        };
        counterexample(&model, &trace, invariant, &ModelNames::usual(&model)).unwrap()
    }

    const CASES: [(Mutation, Invariant, u32); 6] = [
        (Mutation::OwnValueAlways, Invariant::Agreement, 2),
        (Mutation::AcceptIgnoresPromise, Invariant::Agreement, 2),
        (Mutation::SharedBallots, Invariant::OneValuePerBallot, 1),
        (
            Mutation::AcceptKeepsPromise,
            Invariant::PromiseAtLeastVote,
            2,
        ),
        (
            Mutation::PromiseHidesVote,
            Invariant::ReportedVotesWereCast,
            2,
        ),
        (Mutation::OwnValueAlways, Invariant::AcceptIsSafe, 2),
    ];

    #[test]
    fn last_note_appears_at_the_time_of_the_violation() {
        for (mutation, invariant, ballots) in CASES {
            let scenario = found(mutation, invariant, ballots);
            let [opening, steps @ .., broken] = scenario.notes.as_slice() else {
                panic!("{:?}", scenario.notes);
            };
            assert!(steps.len() > 1, "{}", invariant.name());
            assert_eq!(opening.when, When::At(Millis(0)), "{}", invariant.name());
            let When::At(moment) = broken.when else {
                panic!("{:?}", broken.when);
            };
            assert!(moment > Millis(0), "{}", invariant.name());
            scenario
                .play(|cluster, events| {
                    let mut all = cluster.invariants();
                    let is_broken = all.any(|(its, failure)| its == invariant && failure.is_some());
                    let at = events.last().map_or(Millis(0), |event| event.at);
                    assert!(at >= moment || !is_broken, "{}", invariant.name());
                    assert!(at <= moment || is_broken, "{}", invariant.name());
                })
                .unwrap();
            let again = Scenario::parse(&scenario.to_json()).unwrap();
            assert_eq!(again.notes, scenario.notes);
        }
    }

    #[test]
    fn agreement_note_lists_the_votes_for_both_values() {
        let mut scenario = found(Mutation::OwnValueAlways, Invariant::Agreement, 2);
        let steps = "In 12 steps, two values are chosen. No schedule does it in fewer. \
                     Broken rule: Proposers insist on their own value.";
        assert_eq!(scenario.filled_in(&scenario.notes[0].text), steps);
        let text = scenario.notes[12].text.clone();
        assert_eq!(
            scenario.filled_in(&text),
            "A and B voted for “World” in 1.Q, and B and C voted for “Hello” in 1.P. Both values have a quorum. \
             Broken rule: Proposers insist on their own value."
        );
        scenario
            .rename(scenario.setup.id_of("A").unwrap(), "first")
            .unwrap();
        assert!(
            scenario
                .filled_in(&scenario.notes[12].text)
                .contains("first and B voted")
        );
    }

    #[test]
    fn note_on_another_invariant_names_the_violating_step() {
        let step_notes = |mutation, invariant, ballots| {
            let scenario = found(mutation, invariant, ballots);
            scenario.filled_in(&scenario.notes.last().unwrap().text)
        };
        let text = step_notes(Mutation::SharedBallots, Invariant::OneValuePerBallot, 1);
        assert!(text.contains(" votes for “World” in ballot 1.P"), "{text}");
        assert!(
            text.contains(
                ". One ballot has votes for two different values. Broken rule: Proposers share"
            ),
            "{text}"
        );
    }
}

//! Encodes a run as the payload of a share link. `wire.rs` describes the layout.
//!
//! `library` is the built-in scenario with the run's id, if there is one. A link omits the texts and process positions
//! (`places`) that are the same as in that scenario. A scenario's *notes* are its captions.

use std::sync::Arc;

use crate::base::ProcessId;
use crate::history::branch::{Branch, Recorded};
use crate::history::{BranchId, Position, Run};
use crate::protocol::Extensions;
use crate::protocol::Protocol;
use crate::scenario::Authoring;
use crate::scenario::{Asked, Expect, Expected, Place, Scenario, When, built_in};
use crate::simulation::{Command, Millis, PrepareTo, ProcessSpec, Roles, Setup, Uneven};

use super::bytes::{Writer, packed, place};
use super::command::{CommandContext, write as command, write_chance, write_delay};
use super::limits::Version;
use super::narration;
use super::ordinals;
use super::read::default_places;
use super::wire::{BACKOFFS, INVARIANTS, OCCASIONS, PROTOCOLS, next_name};

pub fn run(run: &Run<impl Protocol>, version: Version) -> Vec<u8> {
    let scenario = &**run.scenario();
    // Put this run's process names into the built-in notes, so that renaming a process does not make the notes differ.
    let mut library = built_in(&scenario.id);
    if let Some(library) = &mut library {
        library.rename_in_notes(&scenario.setup);
    }
    let defaults = default_places(library.as_ref(), &scenario.setup);
    // Collect each proposed value once, in order of first use.
    let branches = run.branches();
    let mut values = Vec::new();
    let scripted = scenario.commands().map(|(_, command)| command);
    let given = |branch: &'_ Branch| branch.commands.len();
    let given = branches.iter().flat_map(|branch| {
        let all = branch.commands.range(0..given(branch));
        all.map(|recorded| &recorded.command)
    });
    for command in scripted.chain(given) {
        if let Command::Propose { value, .. } = command
            && !values.contains(value)
        {
            values.push(value.clone());
        }
    }
    let out = &mut Writer::default();
    // Version 1 has no protocol byte, and implies single-decree Paxos.
    if version != Version::One {
        out.byte(place(&PROTOCOLS, &scenario.setup.protocol));
    }
    description(out, scenario, library.as_ref());
    processes(out, scenario, &defaults);
    settings(out, &scenario.setup);
    out.list(values.iter(), |out, value| out.text(value));
    let context = CommandContext::new(values, &scenario.setup);
    script(out, scenario.script.clone(), version, &context);
    out.list(0..branches.len(), |out, index| {
        branch(out, branches, index, &context);
    });
    let end = run.branch().end();
    let mut shown = branches.iter().map(Branch::id);
    let shown = shown.position(|id| id == run.branch().id());
    out.number(shown.unwrap_or(0) as u64);
    position(out, run.cursor(), end);
    out.option(run.cut(), |out, cut| position(out, cut, end));
    // `own` is true if the notes are not the built-in ones. `expects` is true if the expectations about the replicated
    // log must be written: because there are some, or because a narration follows them.
    let own = library.is_none_or(|library| library.notes != scenario.notes);
    let Expect { log, answered, .. } = &scenario.expect;
    let mut authoring = run.authoring();
    authoring.table = authoring.changed_table(scenario);
    let is_authored = authoring != Authoring::default();
    let expects = log.is_some() || answered.is_some() || is_authored;
    let has_subjects = expects || own && scenario.notes.iter().any(|note| !note.about.is_empty());
    // The trailing parts are optional, but a later part needs all earlier ones to be present.
    if has_subjects || !scenario.asked.is_empty() {
        asked(out, &scenario.asked, &context);
    }
    if has_subjects {
        for note in &scenario.notes {
            out.list(note.about.iter(), narration::write_subject);
        }
    }
    if expects {
        log_expectations(out, &scenario.expect);
    }
    if is_authored {
        narration::write(out, &authoring);
    }
    std::mem::take(&mut out.0)
}

fn script(
    out: &mut Writer,
    mut script: Vec<(Millis, Command)>,
    version: Version,
    context: &CommandContext,
) {
    if version == Version::Three {
        ordinals::to_differences(&mut script);
    }
    let mut before = 0;
    out.list(script.iter(), |out, (at, entry)| {
        out.signed(at.0.wrapping_sub(before) as i64);
        before = at.0;
        command(out, entry, context);
    });
}

/// Writes the scenario's recorded user commands ([`Scenario::asked`]).
fn asked(out: &mut Writer, asked: &[Asked], context: &CommandContext) {
    let (mut time, mut events) = (0, 0);
    out.list(asked.iter(), |out, asked| {
        out.signed(asked.at.0.wrapping_sub(time) as i64);
        out.signed(asked.after.wrapping_sub(events) as i64);
        (time, events) = (asked.at.0, asked.after);
        command(out, &asked.command, context);
    });
}

/// Writes the id, and each of title, summary, notes, expectations and end time that differs from the built-in scenario.
fn description(out: &mut Writer, scenario: &Scenario, library: Option<&Scenario>) {
    // Returns the scenario if the field that `same` compares must be written, and `None` otherwise.
    let if_changed = |same: fn(&Scenario, &Scenario) -> bool| {
        let is_changed = library.is_none_or(|library| !same(library, scenario));
        is_changed.then_some(scenario)
    };
    out.text(&scenario.id);
    out.option(if_changed(|a, b| a.title == b.title), |out, its| {
        out.text(&its.title);
    });
    out.option(if_changed(|a, b| a.summary == b.summary), |out, its| {
        out.text(&its.summary);
    });
    out.option(if_changed(|a, b| a.notes == b.notes), |out, its| {
        out.list(its.notes.iter(), |out, note| {
            match note.when {
                When::At(at) => {
                    out.byte(0);
                    out.number(at.0);
                }
                When::On(occasion) => {
                    out.byte(1);
                    out.byte(place(&OCCASIONS, &occasion));
                }
            }
            out.text(&note.title);
            out.text(&note.text);
        });
    });
    out.option(if_changed(|a, b| a.expect == b.expect), |out, its| {
        let text = |out: &mut Writer, text: &Arc<str>| out.text(text);
        expected(out, &its.expect.chosen, text);
        expected(out, &its.expect.learned, text);
        expected(out, &its.expect.violation, |out, its| {
            out.byte(place(&INVARIANTS, its));
        });
    });
    out.option(if_changed(|a, b| a.until == b.until), |out, its| {
        out.number(its.until.0);
    });
}

/// Writes an expectation as two nested options: whether there is one, and whether it names a value.
fn expected<T>(out: &mut Writer, what: &Expected<T>, write: impl FnOnce(&mut Writer, &T)) {
    let nested = match what {
        Expected::Anything => None,
        Expected::Nothing => Some(None),
        Expected::Just(what) => Some(Some(what)),
    };
    out.option(nested, |out, nested| out.option(nested, write));
}

fn processes(out: &mut Writer, scenario: &Scenario, usual: &[Place]) {
    let Scenario { setup, places, .. } = scenario;
    let mut names = Vec::new();
    let mut next = None;
    out.list(0..setup.processes.len(), |out, index| {
        let ProcessSpec { name, roles } = &setup.processes[index];
        // Most names are implied by the previous one (A, B, C or P1, P2, P3) and take no space.
        let follows = next.as_deref() == Some(&**name);
        let late = setup.late.contains(ProcessId(index as u16));
        let Roles {
            proposer,
            acceptor,
            learner,
            client,
        } = *roles;
        let bits = [proposer, acceptor, learner, follows, late, client];
        out.byte(packed(bits));
        if !follows {
            names.push(name);
        }
        next = next_name(name);
    });
    out.list(names.iter(), |out, name| out.text(name));
    // Write only the processes that are not at their default place.
    let mut moved = Vec::new();
    let mut skipped = 0_u16;
    let rounded = |at: &Place| [at.x, at.y].map(tenths);
    for (index, one) in places.iter().map(rounded).enumerate() {
        if usual.get(index).map(rounded) == Some(one) {
            skipped += 1;
        } else {
            moved.push([skipped, one[0], one[1]]);
            skipped = 0;
        }
    }
    out.list(moved.into_iter(), |out, numbers| {
        numbers.into_iter().for_each(|number| out.number(number));
    });
}

fn tenths(number: f64) -> u16 {
    // Tenths are precise enough: the drawing area is 1,000 units wide, so a tenth is less than a pixel on common
    // screens.
    (number * 10.0).round() as u16
}

fn settings(out: &mut Writer, setup: &Setup) {
    let network = &setup.network;
    out.number(setup.seed);
    out.option(setup.phase1, Writer::number);
    out.option(setup.phase2, Writer::number);
    write_delay(out, network.delay);
    write_chance(out, network.loss);
    write_chance(out, network.duplicate);
    out.byte(packed([
        network.hold,
        !setup.nack,
        setup.prepare_to == PrepareTo::Majority,
        network.hand,
        !setup.uneven.is_none(),
        setup.heartbeat.is_some(),
        setup.workload.is_some(),
        setup.extensions != Extensions::default(),
    ]));
    // Write one bit for each rule that can be broken, with the first rule in the lowest bit.
    let rules = setup.protocol.mutations().into_iter().rev();
    out.number(rules.fold(0_u32, |bits, rule| {
        bits << 1 | u32::from(setup.has_rule(rule))
    }));
    out.number(setup.retry.timeout.0);
    out.byte(place(&BACKOFFS, &setup.retry.backoff));
    if !setup.uneven.is_none() {
        uneven(out, &setup.uneven);
    }
    for time in [setup.heartbeat, setup.workload].into_iter().flatten() {
        out.number(time.0);
    }
    if setup.extensions != Extensions::default() {
        extensions(out, &setup.extensions);
    }
}

fn extensions(out: &mut Writer, extensions: &Extensions) {
    out.option(extensions.window, Writer::number);
    out.option(extensions.lease, |out, terms| {
        out.number(terms.duration);
        out.number(terms.clock_error);
    });
    let rules: u32 = extensions.broken.iter().map(|rule| 1 << rule as u32).sum();
    let rounds = extensions.rounds.entries();
    let flags = packed([
        extensions.starts_above_promise,
        extensions.is_loopback_off,
        extensions.is_scripted,
        !rounds.is_empty(),
        extensions.is_textbook,
        !extensions.labels.is_empty(),
    ]);
    out.number(rules | u32::from(flags) << 16);
    if !rounds.is_empty() {
        out.list(rounds.iter(), |out, &(proposer, index, round)| {
            out.number(proposer.0);
            out.number(index);
            out.number(round.0);
        });
    }
    if !extensions.labels.is_empty() {
        out.list(extensions.labels.iter(), |out, (ballot, label)| {
            out.number(ballot.proposer.0);
            out.number(ballot.round.0);
            out.text(label);
        });
    }
}

/// Writes custom quorums: the acceptors' weights, then the explicit sets of phase 1 and of phase 2.
fn uneven(out: &mut Writer, uneven: &Uneven) {
    out.list(uneven.weights.iter(), |out, (id, weight)| {
        out.number(id.0);
        out.number(*weight);
    });
    for sets in [&uneven.promises, &uneven.votes] {
        out.list(sets.iter(), |out, set| {
            let members: Vec<ProcessId> = set.iter().collect();
            out.list(members.iter(), |out, id| out.number(id.0));
        });
    }
}

/// Writes the branch at `index`. A reference to an earlier branch is written as their distance in the list, with 0 for
/// no branch.
fn branch(out: &mut Writer, branches: &[Branch], index: usize, context: &CommandContext) {
    let branch = &branches[index];
    let (before, commands) = (&branches[..index], &branch.commands);
    let back = |place: usize| (index - place) as u64;
    out.number(match before.last() {
        Some(other) => branch.id.0 - other.id.0 - 1,
        None => branch.id.0,
    });
    out.option(branch.name(), Writer::text);
    let parent = before.iter().position(|its| Some(its.id) == branch.parent);
    out.number(parent.map_or(0, back));
    let all_same = |a: &Recorded, b: &Recorded| a.is_same(b) && a.opened_from == b.opened_from;
    let (mut shared_distance, mut shared_count) = (0, 0);
    for (place, other) in before.iter().enumerate() {
        let alike = commands.common_prefix_len(&other.commands, all_same);
        // Refer to the earlier branch that shares the most commands. In a tie, prefer the nearest, whose distance takes
        // the fewest bytes.
        if alike > 0 && alike >= shared_count {
            (shared_distance, shared_count) = (back(place), alike);
        }
    }
    out.number(shared_distance);
    out.number(shared_count as u64);
    let shared = shared_count
        .checked_sub(1)
        .and_then(|last| commands.get(last));
    let mut last = shared.map_or_else(Position::default, |shared| shared.at);
    out.number((commands.len() - shared_count) as u64);
    for recorded in commands.range(shared_count..commands.len()) {
        let at = recorded.at;
        out.number(at.steps.wrapping_sub(last.steps));
        out.number(at.time.0.wrapping_sub(last.time.0));
        out.number(recorded.opened_from.map_or(0, |BranchId(id)| id + 1));
        command(out, &recorded.command, context);
        last = at;
    }
    position(out, branch.end, last);
    position(out, branch.fork, branch.end);
    position(out, branch.left_at, branch.end);
}

/// Writes the position `at` relative to `from`.
fn position(out: &mut Writer, at: Position, from: Position) {
    out.signed(at.steps.wrapping_sub(from.steps) as i64);
    out.signed(at.time.0.wrapping_sub(from.time.0) as i64);
}

fn log_expectations(out: &mut Writer, Expect { log, answered, .. }: &Expect) {
    out.option(log.as_ref(), |out, log| {
        out.list(log.iter(), |out, command| {
            out.option(command.as_deref(), Writer::text)
        });
    });
    out.option(*answered, |out, answered| out.byte(answered.into()));
}

#[cfg(test)]
mod tests {
    use super::super::wire::KINDS;
    use super::*;
    use crate::protocol::{Invariant, Kind, ProtocolName};
    use crate::scenario::Occasion;

    #[test]
    fn wire_tables_list_every_variant() {
        // A link stores a protocol's broken rules as the bits of a `u32`.
        assert!(
            ProtocolName::ALL
                .iter()
                .all(|its| its.mutations().len() <= 32)
        );
        assert!(Kind::ALL.iter().all(|kind| KINDS.contains(kind)));
        let mut protocols = ProtocolName::ALL.into_iter();
        assert!(protocols.all(|its| PROTOCOLS.contains(&its)));
        assert!(Invariant::ALL.iter().all(|its| INVARIANTS.contains(its)));
        let mut occasions = Occasion::NAMES.iter().map(|(_, occasion)| occasion);
        assert!(occasions.all(|its| OCCASIONS.contains(its)));
    }
}

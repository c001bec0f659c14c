//! Writes the lines that describe a run's cluster.

use crate::base::{ProcessId, Roles, t};
use crate::protocol::ProtocolName;
use crate::scenario::limits;
use crate::simulation::{Fact, PrepareTo, Setup};

use super::super::names::quote_name;
use super::super::script::warnings_in;
use super::super::statement::declarations;
use super::super::words::quoted;
use super::transcript::{Transcript, Written};

/// Returns the setup that the text describes: the run's own, with a broken rule for any crashes that erase a disk.
pub(super) fn cluster(run: &Transcript) -> Written<Setup> {
    let mut setup = run.setup.clone();
    let variant = setup.rules().into_iter().find(|rule| rule.is_variant());
    let obstacles = [
        (
            setup.protocol == ProtocolName::FirstVote,
            t!("text cannot express" @ "a protocol other than Paxos and Multi-Paxos"),
        ),
        (
            setup.processes.iter().any(|spec| spec.roles.client),
            t!("text cannot express" @ "clients"),
        ),
        (
            setup.heartbeat.is_some(),
            t!("text cannot express" @ "heartbeats"),
        ),
        (
            setup.extensions.window.is_some(),
            t!("text cannot express" @ "membership changes"),
        ),
        (
            setup.processes.len() > limits::TEXT_PROCESSES,
            t!("text cannot express" @ "a cluster of this size"),
        ),
        (
            !setup.uneven.is_none(),
            t!("text cannot express" @ "weighted or custom quorums"),
        ),
        (
            setup.prepare_to != PrepareTo::All,
            t!("text cannot express" @ "a Prepare that is sent only to a majority"),
        ),
        (
            !setup.nack,
            t!("text cannot express" @ "acceptors that reject without a Nack"),
        ),
        (
            variant.is_some(),
            &t!("text cannot express" @ "the variant “{rule}”", rule = variant.map_or("", |rule| rule.label())),
        ),
    ];
    if let Some((_, what)) = obstacles.iter().find(|(applies, _)| *applies) {
        return Err((*what).into());
    }
    let mut erased = run.events.iter().filter_map(|event| match &event.fact {
        Fact::Crashed { lost, stored, .. } if stored.before.promised().is_some() => Some(*lost),
        _ => None,
    });
    let first = erased.next().unwrap_or(setup.amnesia());
    if erased.any(|lost| lost != first) {
        return Err(t!(
            "text cannot express"
                @ "crashes that erase a disk beside ones that do not, because “break amnesia” applies to every crash"
        ).into());
    }
    if first != setup.amnesia() {
        let with = |rule| {
            let mut setup = setup.clone();
            setup.set_rule(rule, true);
            (setup.amnesia() == first).then_some(setup)
        };
        setup = setup
            .protocol
            .mutations()
            .into_iter()
            .find_map(with)
            .ok_or(t!("text cannot express" @ "this kind of disk loss"))?;
    }
    Ok(setup)
}

pub(super) fn settings(setup: &Setup) -> Vec<String> {
    let has_log = setup.protocol.has_log();
    let mut lines = Vec::from_iter(has_log.then(|| format!("protocol {}", setup.protocol.name())));
    let having = |wanted: &dyn Fn(Roles) -> bool| {
        Vec::from_iter(setup.ids().filter(|&id| wanted(setup.spec(id).roles)))
    };
    let [servers, only_proposers, acceptors, learners] =
        declarations(setup.protocol).map(|(keyword, _)| keyword);
    // Proposers come first and keep their order, which breaks ties between ballots.
    let is_server = |id: &ProcessId| setup.spec(*id).roles.acceptor;
    for group in
        having(&|roles| roles.proposer).chunk_by(|one, next| is_server(one) == is_server(next))
    {
        lines.extend(declaration(
            if is_server(&group[0]) {
                servers
            } else {
                only_proposers
            },
            group,
            setup,
        ));
    }
    lines.extend(declaration(
        acceptors,
        &having(&|roles| roles.acceptor && !roles.proposer),
        setup,
    ));
    lines.extend(declaration(
        learners,
        &having(&|roles| roles.learner && !(has_log && roles.proposer)),
        setup,
    ));
    if let (Ok(quorums), Some(_)) = (setup.quorums(), setup.phase1.or(setup.phase2)) {
        lines.push(format!(
            "quorums prepare {}, accept {}",
            quorums.phase1(),
            quorums.phase2()
        ));
    }
    lines.extend(
        setup
            .rules()
            .into_iter()
            .map(|rule| format!("break {}", rule.name())),
    );
    lines
}

/// Declares processes, unless there are none.
pub(super) fn declaration(keyword: &str, processes: &[ProcessId], setup: &Setup) -> Option<String> {
    if processes.is_empty() {
        return None;
    }
    let line = |quote: fn(&str) -> String| {
        let names = processes.iter().map(|&id| quote(&setup.spec(id).name));
        format!("{keyword} {}", Vec::from_iter(names).join(" "))
    };
    let plain = line(quote_name);
    let is_clear = warnings_in(&plain).is_empty();
    Some(if is_clear { plain } else { line(quoted) })
}

//! Implements `Described` for the built-in protocols, by dispatching to the modules `single` and `multi`. The drawing
//! code sees a protocol only through that trait.
//!
//! Ids such as `P9` and `A1` name lines of the pseudocode in those modules' `steps.rs`. A *thread* is the line that is
//! drawn from a vote to the proposer that adopts it, which the code calls "giving way".

use crate::base::i18n::translate;
use crate::base::{Ballot, Phrase, ProcessId, Roles, Value, phrase, t, tp};
use crate::protocol::multi::Message;
use crate::protocol::{Any, AnyMessage, AnyStep, Invariant, Kind, Unfinished};
use crate::scenario::wording::without_full_stop;
use crate::scenario::{About, View};
use crate::simulation::{Cluster, Command, Envelope, Fact, Names, Process, Setup};
use crate::view::area::Area;
use crate::view::description::{Described, Moment, Placement, Tabulator, power_switch};
use crate::view::diagram::class;
use crate::view::gist::{Arrow, Background, Gist};
use crate::view::hues::Hues;
use crate::view::letters::columns;
use crate::view::log_status::chosen_slots;
use crate::view::node::{Countdown, Node};
use crate::view::outlines;
use crate::view::partial_quorums::{PartialQuorum, partial_quorums};
use crate::view::profile::Symbol;
use crate::view::style::{Outline, Style, Weight};
use crate::view::table::Tone;
use crate::view::thread::{GivesWay, Thread, gives_way, threads};

use super::registry::profile;
use super::{multi, single};

/// The speed of a slowed clock, in percent: slow enough for a lease to outlast an election.
const SLOW_CLOCK: u8 = 25;

impl Described for Any {
    const HAS_LANES: bool = true;

    fn names<'a>(setup: &'a Setup, cluster: &'a Cluster) -> Names<'a> {
        Names::new(setup, cluster)
    }

    fn describe_node(moment: &Moment<Self>, id: ProcessId, process: &Process) -> Node {
        let Moment { cluster, names, .. } = moment;
        multi::node(names, cluster, id, moment.viewer).unwrap_or_else(|| {
            let (roles, planned) = (cluster.roles(id), cluster.planned_value(id));
            let planned = planned.map(|text| &**text);
            let mut node = single::node(names, cluster.quorums(), roles, process, planned);
            if roles == Roles::LEARNER && single::is_learner_stuck(moment, id) {
                node.activity = single::stuck_activity(names, process);
            }
            // Another process cannot know how many replies this one has counted, or that a field is empty.
            if moment.is_remote(id) {
                node.meter = None;
                for field in node.fields.iter_mut().filter(|it| it.texts.is_empty()) {
                    field.texts.push(phrase!["?"]);
                }
            }
            node
        })
    }

    fn lines(moment: &Moment<Self>, id: ProcessId, process: &Process) -> Vec<Phrase> {
        let names = &moment.names;
        let mut lines = Vec::from_iter((!process.up).then(|| tp!("down")));
        lines.extend(single::lines(moment, id, process));
        lines.extend(
            process
                .node
                .multi()
                .into_iter()
                .flat_map(|it| multi::lines(names, it)),
        );
        lines
    }

    fn is_stuck(moment: &Moment<Self>, id: ProcessId) -> bool {
        single::is_proposer_stuck(moment, id) || single::is_learner_stuck(moment, id)
    }

    fn style(setup: &Setup, message: &AnyMessage, _: ProcessId, to: ProcessId) -> Style {
        let kind = message.kind();
        Style {
            kind: kind.name(),
            outline: Outline::of(kind),
            hue: Hues(setup).of_message(message),
            is_filled: kind.is_answer() && !matches!(kind, Kind::Nack | Kind::Grant),
            is_answer: kind.is_answer(),
            reports_vote: match message {
                AnyMessage::Multi(it) => multi::reports_vote(it),
                _ => message.reported().is_some(),
            },
            is_delayed: false,
            recedes: false,
            is_aside: false,
            is_quiet: matches!(message, AnyMessage::Multi(it) if multi::is_quiet(it, to)),
            slot: message.slot(),
        }
    }

    fn label(names: &Names, message: &AnyMessage, is_brief: bool) -> Phrase {
        match message {
            AnyMessage::Single(message) => single::label(names, message, is_brief),
            AnyMessage::Naive(message) => single::first_vote_label(names, message),
            AnyMessage::Multi(message) => multi::label(names, message, is_brief),
        }
    }

    fn arrow(names: &Names, _: &Cluster, envelope: &Envelope) -> Option<Arrow> {
        let message = &envelope.message;
        let reports = match message {
            AnyMessage::Multi(it) if multi::is_quiet(it, envelope.to) => return None,
            AnyMessage::Multi(Message::Promise { votes, .. }) => {
                Vec::from_iter(votes.iter().map(|it| (Some(it.slot), it.vote)))
            }
            _ => Vec::from_iter(message.reported().map(|vote| (None, vote))),
        };
        let ballot = names.ballot_text(message.ballot().unwrap_or(Ballot::NONE));
        let label = match (message.kind(), message.promised()) {
            // It reports only the slots that the leader does not know to be chosen.
            (Kind::Promise, _) if reports.is_empty() && matches!(message, AnyMessage::Multi(_)) => {
                t!("Promise({ballot}), nothing to report")
            }
            (Kind::Promise, _) if reports.is_empty() => t!("Promise({ballot}), no vote"),
            (Kind::Promise, _) => format!("Promise({ballot})"),
            (Kind::Nack, Some(promised)) => {
                t!(
                    "Nack({ballot}), promised {promised}",
                    promised = names.ballot_text(promised)
                )
            }
            _ => match *message {
                AnyMessage::Multi(Message::Prepare {
                    from: from @ 2.., ..
                }) => {
                    t!("Prepare({ballot}, from slot {from})")
                }
                _ => phrase![names.message(message)].to_string(),
            },
        };
        Some(Arrow { label, reports })
    }

    fn background(message: &AnyMessage) -> Background {
        match message.kind() {
            Kind::Accepted => Background::Vote,
            Kind::Grant => Background::Grant,
            _ => Background::Heartbeat,
        }
    }

    fn gist(names: &Names, id: ProcessId, step: &AnyStep) -> Option<Gist> {
        match step {
            AnyStep::Single(step) => single::gist(names, id, step),
            AnyStep::Naive(step) => single::first_vote_gist(names, id, step),
            AnyStep::Multi(step) => multi::gist(names, id, step),
        }
    }

    fn view_of_votes(setup: &Setup, _: &Cluster) -> Option<View> {
        Some(View::of_votes(setup.protocol))
    }

    fn line_class(message: &AnyMessage) -> &'static str {
        class(message.kind())
    }

    fn subject(message: &AnyMessage) -> (Option<Ballot>, Option<Value>) {
        (message.ballot(), message.value())
    }

    fn weight(step: &AnyStep) -> Weight {
        match step {
            AnyStep::Single(step) => single::weight(step),
            AnyStep::Naive(_) => Weight::Notable,
            AnyStep::Multi(step) => multi::weight(step),
        }
    }

    fn lines_run(fact: &Fact) -> Option<(ProcessId, &'static [&'static str])> {
        Some(match fact {
            Fact::Step { process, step } => match step {
                AnyStep::Single(step) => (*process, single::ran(step)),
                AnyStep::Naive(step) => (*process, single::first_vote_ran(step)),
                AnyStep::Multi(step) => (*process, multi::ran(step)),
            },
            Fact::TimedOut {
                process,
                left: Unfinished::Leader,
                ..
            } => (*process, &["P12"]),
            Fact::TimedOut { process, .. } | Fact::BacksOff { process, .. } => (*process, &["P9"]),
            // A crash highlights the line about durable state, because only a crash shows whether the state was on
            // disk.
            Fact::Crashed { process, .. } => (*process, &["A1"]),
            _ => return None,
        })
    }

    fn actions(setup: &Setup, cluster: &Cluster, process: ProcessId) -> Vec<(String, Command)> {
        let roles = setup.spec(process).roles;
        let mut actions = vec![power_switch(setup, cluster, process)];
        if roles.can_be_asked() && setup.protocol.has_ballots() {
            let server = cluster.process(process).and_then(|it| it.node.multi());
            let label = server
                .and_then(multi::timeout_label)
                .unwrap_or(t!("Retry now"));
            actions.push((label.into(), Command::Timeout { process }));
        }
        if setup.extensions.lease.is_some() && !roles.client {
            let (speed, label) = match cluster.clock_speed(process) {
                100 => (SLOW_CLOCK, t!("Slow its clock")),
                _ => (100, t!("Fix its clock")),
            };
            actions.push((label.into(), Command::Clock { process, speed }));
        }
        actions
    }

    fn has_left(cluster: &Cluster, id: ProcessId) -> bool {
        multi::has_left(cluster, id)
    }

    fn countdown(moment: &Moment<Self>, id: ProcessId) -> Option<Countdown> {
        multi::countdown(moment.cluster, id).filter(|_| !moment.is_remote(id))
    }

    fn marked_quorums(moment: &Moment<Self>, it: Placement) -> Vec<(PartialQuorum, String)> {
        let Moment { cluster, names, .. } = moment;
        // No quorum is outlined for a replicated log (drawn as a ring), because it has a quorum in every slot and its
        // table shows them. Nor is one outlined while a thread is drawn.
        let all = match it.frame.has_ring() || has_threads(moment, it) {
            true => Vec::new(),
            false if it.subject.is_empty() => single::quorums::around(cluster, moment.key_ballot),
            false => partial_quorums(cluster),
        };
        let marked = single::quorums::marked(&all, it.subject, moment.key_ballot);
        // While messages move, the proposer's card already shows how many replies are missing. A single process cannot
        // tell that none do.
        let is_stalled = || {
            moment.viewer.is_none()
                && cluster
                    .under_way()
                    .all(|envelope| envelope.held && !cluster.is_in_hand())
        };
        let marked = marked.filter(|quorum| {
            quorum.chosen || quorum.missing() == 0 && !it.subject.is_empty() || is_stalled()
        });
        // A value stays chosen while later ballots run.
        let marked = marked.or(all
            .iter()
            .find(|quorum| quorum.chosen && it.subject.is_empty()));
        // Two chosen values are one fact, so both of their quorums are outlined, whatever the subject is.
        let rival = all.iter().skip(1).rfind(|quorum| quorum.chosen);
        let quorums = match rival {
            Some(rival) => vec![&all[0], rival],
            None => Vec::from_iter(marked),
        };
        let labeled =
            |quorum: &PartialQuorum| (quorum.clone(), outlines::label(names, quorum, it.frame));
        quorums.into_iter().map(labeled).collect()
    }

    fn threads(moment: &Moment<Self>, it: Placement, taken: &[Area]) -> Vec<Thread> {
        match has_threads(moment, it) {
            true => threads(&moment.names, moment.cluster, it.frame, it.figures, taken),
            false => Vec::new(),
        }
    }

    fn tabulator(setup: &Setup) -> Option<Box<dyn Tabulator<Self>>> {
        match (setup.protocol.has_log(), setup.protocol.has_ballots()) {
            (true, _) => Some(Box::new(multi::LogTabulator)),
            (false, true) => Some(Box::<single::Ballots>::default()),
            (false, false) => None,
        }
    }

    fn legend(setup: &Setup) -> Vec<(Symbol, &'static str)> {
        (profile(setup.protocol).legend)(setup)
    }

    fn status(
        Moment {
            setup,
            cluster,
            names,
            ..
        }: &Moment<Self>,
    ) -> Option<(String, Tone)> {
        let first = cluster.chosen().map(|vote| names.value(vote.value));
        let violated = cluster.invariants().find(|(_, failure)| failure.is_some());
        let has_log = setup.protocol.has_log();
        let rival = single::quorums::rival(cluster).filter(|_| !has_log);
        let (text, tone) = match (first, rival, violated) {
            (Some(one), Some(rival), _) => {
                let other = names.value(rival);
                (
                    t!("Two values are chosen: {one} and {other}"),
                    Tone::Violation,
                )
            }
            _ if cluster.failure(Invariant::Agreement).is_some() => {
                (t!("Two values are chosen").into(), Tone::Violation)
            }
            (.., Some((invariant, _))) => {
                // A sentence longer than 48 columns would be cut off on a phone, so show only the invariant's name
                // instead.
                let text = match without_full_stop(invariant.violation()) {
                    text if columns(text) <= 48 => text.into(),
                    _ => t!(
                        "Invariant violated: {name}",
                        name = translate(invariant.name())
                    ),
                };
                (text, Tone::Violation)
            }
            (None, ..) => return Some((t!("Nothing is chosen yet").into(), Tone::Plain)),
            _ if has_log => (chosen_slots(cluster), Tone::Chosen),
            (Some(value), ..) => (t!("{value} is chosen"), Tone::Chosen),
        };
        let sign = if tone == Tone::Chosen { "◆ " } else { "✗ " };
        Some(([sign, &text].concat(), tone))
    }
}

/// Returns whether to draw a line from a vote to the proposer that adopts it.
fn has_threads(moment: &Moment<Any>, it: Placement) -> bool {
    let is_subject = |its: &GivesWay| {
        it.subject.is_empty() || it.subject.contains(&About::Process(its.proposer))
    };
    it.frame.cards().is_some() && gives_way(moment.cluster).iter().any(is_subject)
}

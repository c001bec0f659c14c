//! Tests that the diagrams of random scripts are true. The expectations come from the runs' events alone, and the
//! diagrams are read back from the exported text and SVG.

mod examples;
mod reading;
mod scripts;

use paxos_playground::protocol::Kind;
use paxos_playground::scenario::{Played, View};
use paxos_playground::simulation::{Envelope, Fact, MessageId};

use super::charts::{script, svg, text};
use crate::support::seeds::seeds;
use reading::{Arrow, Diagram, Fate, Picture};

/// A message of a run, with the indexes of the events that send it and end it.
struct Message<'a> {
    envelope: &'a Envelope,
    sent: usize,
    ended: usize,
    fate: Fate,
}

type Drawn<'a> = (Message<'a>, &'a Arrow);
type Checked = Result<(), String>;

fn require(is_true: bool, fault: impl Fn() -> String) -> Checked {
    if is_true { Ok(()) } else { Err(fault()) }
}

fn messages(played: &Played) -> Vec<Message<'_>> {
    let mut all: Vec<Message> = Vec::new();
    for (index, event) in played.events().iter().enumerate() {
        let place = |id: MessageId| {
            all.iter()
                .position(|message| message.envelope.id == id)
                .unwrap()
        };
        let (envelope, sent) = match &event.fact {
            Fact::Sent(envelope) => (envelope, index),
            Fact::Duplicated { envelope, of, .. } => (envelope, all[place(*of)].sent),
            Fact::Delivered(envelope) | Fact::Lost { envelope, .. } => {
                let (place, is_lost) =
                    (place(envelope.id), matches!(event.fact, Fact::Lost { .. }));
                all[place].fate = if is_lost { Fate::Lost } else { Fate::Arrived };
                all[place].ended = index;
                continue;
            }
            _ => continue,
        };
        all.push(Message {
            envelope,
            sent,
            ended: usize::MAX,
            fate: Fate::Waiting,
        });
    }
    all.sort_by_key(|message| message.ended);
    all
}

/// Returns the part of a label that identifies a message, such as `Promise(1.P` or `Accept(1.P, slot 2, x`.
fn identity(label: &str) -> &str {
    let ends: &[char] = if label.starts_with("Accept") {
        &[')']
    } else {
        &[',', ')']
    };
    label.split(ends).next().unwrap()
}

/// Pairs each arrow with a message, and checks that the key counts the other messages.
fn pair<'a>(played: &'a Played, diagram: &'a Diagram) -> Result<Vec<Drawn<'a>>, String> {
    let names = played.names();
    let (mut arrows, mut drawn) = (Vec::from_iter(&diagram.arrows), Vec::new());
    let (mut votes, mut waiting, mut received) = (0, 0, Vec::new());
    for message in messages(played) {
        let Envelope {
            from,
            to,
            copy,
            message: content,
            ..
        } = message.envelope;
        let label = paxos_playground::base::Phrase(vec![names.message(content)]).to_string();
        let is_grant = [Kind::Promise, Kind::Accepted].contains(&content.kind());
        let is_repeated = *copy || is_grant && received.contains(&(from, to, content));
        if message.fate == Fate::Arrived {
            received.push((from, to, content));
        }
        let is_it = |arrow: &&Arrow| {
            let is_copy = arrow.label.contains("duplicate") || arrow.label.contains("sent again");
            (&*arrow.from, &*arrow.to) == (&*names.name(*from), &*names.name(*to))
                && (identity(&arrow.label), arrow.fate, is_copy)
                    == (identity(&label), message.fate, is_repeated)
        };
        let is_for_follower = content.slot().is_some()
            && content.kind() == Kind::Accepted
            && content.ballot().unwrap().proposer != *to;
        match arrows.iter().position(is_it) {
            Some(place) => drawn.push((message, arrows.remove(place))),
            None if is_for_follower => votes += 1,
            None if message.fate == Fate::Waiting => waiting += 1,
            None => return Err(format!("{} is not drawn", names.travels(message.envelope))),
        }
    }
    require(arrows.is_empty(), || format!("never sent: {arrows:?}"))?;
    let counted = |noun: &str| -> usize {
        let lines = diagram.key.iter().filter(|line| line.contains(noun));
        lines
            .flat_map(|line| line.split(' ').next().unwrap().parse::<usize>())
            .sum()
    };
    require(
        (counted("vote"), counted("message")) == (votes, waiting),
        || format!("the key must count {votes} votes and {waiting} other messages"),
    )?;
    Ok(drawn)
}

/// Returns the line in which the broadcast of an arrow first leaves its sender.
fn first_line(drawn: &[Drawn], arrow: &Arrow) -> usize {
    let is_part = |other: &&Arrow| {
        other.from == arrow.from && identity(&other.label) == identity(&arrow.label)
    };
    let parts = drawn.iter().map(|&(_, other)| other).filter(is_part);
    parts.map(|part| part.line).min().unwrap()
}

/// Checks each two arrows of a process. Only a remark on its delay lets an arrow leave below a later one.
fn check_order(drawn: &[Drawn]) -> Checked {
    for (message, arrow) in drawn {
        let remarks = [
            "late",
            "sent earlier",
            "sent before the crash",
            "sent again",
        ];
        let is_marked = remarks.iter().any(|remark| arrow.label.contains(remark));
        for (other, its) in drawn {
            let fault = |what| format!("{arrow:?} {what} {its:?}");
            let differs = identity(&arrow.label) != identity(&its.label);
            let has_arrived = other.fate == Fate::Arrived;
            if has_arrived && message.fate == Fate::Arrived && arrow.to == its.to && differs {
                require(message.ended < other.ended || arrow.line > its.line, || {
                    fault("arrives above")
                })?;
            }
            if has_arrived && arrow.from == its.to && other.ended < message.sent {
                require(arrow.line > its.line, || fault("leaves above its cause"))?;
            }
            if is_marked || arrow.line <= its.line {
                continue;
            }
            let is_later = arrow.from == its.from && other.sent > message.sent && differs;
            require(!is_later || first_line(drawn, arrow) < its.line, || {
                fault("leaves below the later")
            })?;
            let [own, received] = [message, other].map(|both| both.envelope.message.ballot());
            let is_outdone = has_arrived
                && arrow.from == its.to
                && other.ended > message.sent
                && own.is_some()
                && received > own;
            require(!is_outdone, || fault("leaves below the higher"))?;
        }
    }
    Ok(())
}

/// Checks that each arrow is on the same side of each crash and restart as its event.
fn check_crashes(played: &Played, diagram: &Diagram, drawn: &[Drawn]) -> Checked {
    let is_switch = |text: &str| text.contains(" crashes") || text.contains(" restarts");
    let mut lines = diagram.remarks.iter().filter(|(_, text)| is_switch(text));
    for (index, event) in played.events().iter().enumerate() {
        let (Fact::Crashed { process, .. } | Fact::Restarted { process, .. }) = event.fact else {
            continue;
        };
        let (line, switch) = lines.next().ok_or("a crash or restart is missing")?;
        for (message, arrow) in drawn {
            let (is_below, fault) = (arrow.line > *line, || {
                format!("{arrow:?} is on the wrong side of “{switch}”")
            });
            if message.envelope.to == process && message.fate == Fate::Arrived {
                require(is_below == (message.ended > index), fault)?;
            }
            if message.envelope.from != process {
                continue;
            }
            let departure = format!("{} sends {}", arrow.from, identity(&arrow.label));
            let leaves_above =
                |(above, text): &(usize, String)| above < line && text.starts_with(&departure);
            let is_sent_above =
                !is_below || !arrow.touches_sender && diagram.remarks.iter().any(leaves_above);
            require(
                if message.sent < index {
                    is_sent_above
                } else {
                    is_below
                },
                fault,
            )?;
        }
    }
    Ok(())
}

/// Checks that the SVG has the arrows of the text, and that both keys have exactly the symbols that are drawn.
fn check_symbols(diagram: &Diagram, picture: &Picture) -> Checked {
    let count = |ends: &[Fate], fate| ends.iter().filter(|&&end| end == fate).count();
    for fate in [Fate::Arrived, Fate::Lost, Fate::Waiting] {
        require(
            count(&diagram.ends, fate) == count(&picture.ends, fate),
            || format!("the SVG differs in {fate:?}"),
        )?;
    }
    for &(x, y) in &picture.senders {
        let is_down = |&(at, top, bottom): &(f64, f64, f64)| at == x && top < y && y < bottom;
        require(!picture.downtimes.iter().any(is_down), || {
            format!("a crashed process sends at {x}, {y}")
        })?;
    }
    let (has_loss, has_waiting) = (
        picture.ends.contains(&Fate::Lost),
        picture.ends.contains(&Fate::Waiting),
    );
    for (entry, is_drawn) in [
        ("lost", has_loss),
        ("not yet arrived", has_waiting),
        ("to itself", picture.has_ring),
        ("sent here, then delayed", picture.has_tail),
        ("in the choosing quorum", picture.has_quorum),
    ] {
        require(
            picture.texts.iter().any(|text| text == entry) == is_drawn,
            || format!("the SVG’s key is wrong on “{entry}”"),
        )?;
    }
    for (entry, is_drawn) in [
        ("x lost", has_loss),
        ("? not yet arrived", has_waiting),
        ("@ to itself", picture.has_ring),
    ] {
        require(
            diagram.key.iter().any(|text| text == entry) == is_drawn,
            || format!("the key is wrong on “{entry}”"),
        )?;
    }
    let key = diagram.key.concat().to_lowercase();
    require(!key.contains("heartbeat") && !key.contains("grant"), || {
        "a script has no heartbeats or grants".into()
    })
}

/// Checks that each lane has its acceptor's answers in order, and that each ballot has a column.
fn check_lanes(played: &Played) -> Checked {
    let (lanes, names) = (text(played, View::Lanes), played.names());
    let steps = || {
        played
            .events()
            .iter()
            .filter_map(|event| match &event.fact {
                Fact::Step { process, step } => Some((names.name(*process), step.summary())),
                _ => None,
            })
    };
    for name in ["A", "B", "C"] {
        let expected = steps()
            .filter(|(process, _)| &**process == name)
            .filter_map(|(_, step)| {
                let verb = match step.name {
                    "promised" => "promise",
                    "voted" => "vote",
                    "prepare-refused" | "accept-refused" => "reject",
                    _ => return None,
                };
                Some(format!("{verb} {}", names.ballot_text(step.ballot?)))
            });
        let lines = lanes
            .lines()
            .filter_map(|line| line.strip_prefix(name)?.strip_prefix("  "));
        let cells = lines.flat_map(|line| line.split("  ")).map(str::trim);
        let answers = cells.filter(|cell| {
            ["promise", "vote", "reject"]
                .iter()
                .any(|verb| cell.starts_with(verb))
        });
        let answers = answers.map(|cell| cell.split([',', ':', '<']).next().unwrap().trim());
        require(expected.eq(answers), || {
            format!("the lane of {name} is wrong:\n{lanes}")
        })?;
    }
    let mut rest = lanes.as_str();
    let mut seen = Vec::new();
    for event in played.events() {
        let heading = match &event.fact {
            Fact::Crashed { process, .. } => format!("{} crashes", names.name(*process)),
            Fact::Step { process, step } if step.summary().name == "ballot-started" => {
                seen.push(names.name(*process));
                continue;
            }
            _ => continue,
        };
        // Every ballot that the process has started must stand before its crash.
        let at = rest.find(&heading).ok_or("a crash is missing")?;
        rest = &rest[at + heading.len()..];
        let (before, name) = (
            &lanes[..lanes.len() - rest.len()],
            heading.split(' ').next().unwrap(),
        );
        let shown = before.matches(&format!("{name} proposes")).count()
            + before.matches(&format!("{name} retries")).count();
        let started = seen.iter().filter(|other| &***other == name).count();
        require(shown == started, || {
            format!("a ballot of {name} is misplaced:\n{lanes}")
        })?;
    }
    let shown = lanes.matches(" proposes").count() + lanes.matches(" retries").count();
    require(shown == seen.len(), || {
        format!("a ballot is missing:\n{lanes}")
    })
}

/// Checks that the log names each command that was sent and has reached no acceptor, and that its key is used.
fn check_log(played: &Played) -> Checked {
    let log = svg(played, View::Log, 2000.0).unwrap();
    let all = messages(played);
    for message in all
        .iter()
        .filter(|message| message.envelope.message.kind() == Kind::Accept)
    {
        let content = &message.envelope.message;
        let is_open =
            |other: &Message| other.envelope.message != *content || other.fate == Fate::Waiting;
        let value = played.names().value_text(content.value().unwrap());
        let is_named =
            log.contains(&format!(">{value}<")) || log.contains(&format!(" {value} in slot"));
        require(is_named || !all.iter().all(is_open), || {
            format!("the log lacks {value}")
        })?;
    }
    // The key has one sample of its own.
    let is_listed = log.contains(">known to be chosen<");
    require(is_listed == (log.matches(" framed\"").count() > 1), || {
        "the log’s key is wrong".into()
    })
}

fn check(played: &Played) -> Checked {
    let diagram = Diagram::read(&text(played, View::Sequence));
    let drawn = pair(played, &diagram)?;
    check_order(&drawn)?;
    check_crashes(played, &diagram, &drawn)?;
    check_symbols(
        &diagram,
        &Picture::read(&svg(played, View::Sequence, 680.0).unwrap()),
    )?;
    if played.scenario().setup.protocol.has_log() {
        return check_log(played);
    }
    check_lanes(played)
}

#[test]
fn the_diagrams_of_random_scripts_are_true() {
    for seed in seeds(400) {
        let source = scripts::random_script(seed);
        let played = script(&source);
        if let Err(fault) = check(&played) {
            panic!(
                "seed {seed}: {fault}\n\n{source}\n{}",
                text(&played, View::Sequence)
            );
        }
    }
}

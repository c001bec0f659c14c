//! Describes what the verdict on a trace covers: the rules that were and were not checked, the assumptions, and
//! warnings.

use super::changes::CHANGE;
use super::finding::Why;
use super::header::Basis;
use super::judge::Judge;
use super::log::{Step, Votes};
use super::says::{LISTED, Words, and, count};
use super::variant::Variant;

/// How many steps of each kind a trace has.
#[derive(Clone, Copy, Debug, Default)]
pub struct Counts {
    promises: usize,
    unreported: usize,
    votes: usize,
    learns: usize,
    /// Promises, votes and `learn` steps without a usable timestamp.
    untimed: usize,
}

impl Counts {
    pub fn of(judge: &Judge) -> Self {
        let mut counts = Self::default();
        for entry in &judge.log.entries {
            match entry.step {
                _ if judge.log.is_by_standby(entry) => continue,
                Step::Promise { votes, .. } => {
                    counts.promises += 1;
                    counts.unreported += usize::from(votes == Votes::UNLOGGED);
                }
                Step::Accept { .. } => counts.votes += 1,
                Step::Learn { .. } => counts.learns += 1,
                _ => continue,
            }
            counts.untimed += usize::from(entry.time.is_nan());
        }
        counts
    }
}

/// Returns the rules that the trace's steps exercised.
pub fn checked(judge: &Judge, counts: Counts) -> Vec<&'static str> {
    let (promises, votes) = (counts.promises > 0, counts.votes > 0);
    let is_timed = judge.log.header.has_shared_clock && counts.untimed == 0;
    let rules = [
        ("no vote below a promise", promises && votes),
        (
            "promises report the last vote",
            counts.promises > counts.unreported,
        ),
        ("one value per ballot", votes),
        (
            "a quorum of promises per ballot",
            promises && votes && judge.findings.assumed == 0,
        ),
        (
            "proposers adopt the highest reported vote",
            promises && votes,
        ),
        ("at most one value is chosen", votes),
        ("only chosen values are learned", counts.learns > 0),
        (
            "no value is learned before it is chosen",
            counts.learns > 0 && is_timed,
        ),
        (
            "no vote before its quorum of promises",
            promises && votes && judge.findings.assumed == 0 && is_timed,
        ),
    ];
    rules
        .into_iter()
        .filter(|(_, is_checked)| *is_checked)
        .map(|(rule, _)| rule)
        .collect()
}

/// Returns the fields that were unknown or missing, as sentences.
pub fn unseen(judge: &Judge, counts: Counts) -> Vec<String> {
    let (log, mut all) = (judge.log, Vec::new());
    if !log.source.ignored.is_empty() {
        let names = and(log.source.ignored.iter().cloned());
        all.push(format!(
            "unknown fields ({names}); if one is a key, a slot or a vote, name it with --map"
        ));
    }
    if counts.unreported > 0 && !log.source.is_whole_run {
        all.push(format!(
            "the votes that promises report, because {} of {} have no vote field",
            counts.unreported, counts.promises
        ));
    }
    all
}

/// Returns the rules that the trace's steps did not exercise, as sentences.
pub fn unchecked(judge: &Judge, counts: Counts) -> Vec<String> {
    let (log, mut all) = (judge.log, Vec::new());
    if counts.unreported > 0 && log.source.is_whole_run {
        all.push("the votes that promises report, because this format does not have them".into());
    }
    if counts.promises > 0 && counts.votes == 0 {
        all.push("phase 2, because the trace has no accept lines".into());
    }
    if counts.promises + counts.votes > 0 && counts.learns == 0 {
        all.push("what is learned or committed, because the trace has no learn lines".into());
    }
    if log.header.has_shared_clock && counts.untimed > 0 {
        all.push(format!(
            "the timing of {} without a numeric or RFC 3339 timestamp",
            count(counts.untimed, "step", "steps")
        ));
    } else if !log.header.has_shared_clock
        && (counts.learns > 0 || counts.votes > 0 && !log.source.is_whole_run)
    {
        all.push("whether a value is voted for or learned too early, which needs timestamps and --shared-clock".into());
    }
    all
}

/// Returns the variants that the trace shows, as sentences.
pub fn variants(judge: &Judge) -> Vec<String> {
    let describe = |&(variant, at): &(Variant, u32)| {
        let (who, line) = (
            Words(judge).node(at),
            judge.log.source.cite(judge.log.entry(at).line),
        );
        format!(
            "safe variant {}: {who} {} ({line})",
            variant.name(),
            variant.meaning()
        )
    };
    let is_allowed = |(variant, _): &&(Variant, u32)| {
        !judge.log.header.is_strict || judge.log.header.allowed.contains(variant)
    };
    judge
        .findings
        .variants
        .iter()
        .filter(is_allowed)
        .map(describe)
        .collect()
}

/// Returns what was assumed or skipped, as sentences.
pub fn notes(judge: &Judge) -> Vec<String> {
    let (header, source, mut all) = (&judge.log.header, &judge.log.source, Vec::new());
    if judge.log.is_multi() && !header.is_protocol_declared {
        all.push("read as Multi-Paxos, because its promises span slots".into());
    }
    if header.basis == Basis::Majorities {
        let acceptors = Words(judge).acceptors(header.quorums.acceptors().iter());
        all.push(format!("assumed majorities of {acceptors}; --acceptors, --phase1 and --phase2 declare other quorums"));
    }
    let mut standbys: Vec<String> = Vec::new();
    for (at, entry) in (0..).zip(&judge.log.entries) {
        if judge.log.is_by_standby(entry) && standbys.len() <= LISTED {
            let name = Words(judge).node(at);
            if !standbys.contains(&name) {
                standbys.push(name);
            }
        }
    }
    if !standbys.is_empty() {
        all.push(format!(
            "promises and votes of {} do not count, because only declared acceptors form quorums; \
             if the acceptors change, declare it, as in {CHANGE}",
            and(standbys.into_iter())
        ));
    }
    if !header.changes.is_empty() {
        let changes = count(
            header.changes.len() as _,
            "membership change",
            "membership changes",
        );
        all.push(format!(
            "took {changes} as declared, without checking the log"
        ));
    }
    all.extend(
        judge
            .log
            .ties
            .describe()
            .map(|how| format!("the acceptors break ties between ballots {how}")),
    );
    let unrelated = (source.unrelated > 0)
        .then(|| count(source.unrelated, "unrelated line", "unrelated lines"));
    let names = and(source
        .skipped_names
        .iter()
        .filter(|name| !name.is_empty())
        .cloned());
    let steps = (source.skipped > 0).then(|| {
        format!(
            "{} ({names})",
            count(source.skipped, "other step", "other steps")
        )
    });
    all.extend(
        unrelated
            .into_iter()
            .chain(steps)
            .reduce(|one, other| format!("{one} and {other}"))
            .map(|what| format!("skipped {what}")),
    );
    all
}

/// Returns what may be wrong although it is not a violation, as sentences.
pub fn warnings(judge: &Judge, conforms: bool) -> Vec<String> {
    let (log, mut all) = (judge.log, Vec::new());
    if !log.source.cut.is_empty() {
        all.push(format!(
            "skipped what is cut off in {}",
            and(log.source.cut.iter().map(|&line| log.source.cite(line)))
        ));
    }
    if conforms && !log.header.quorums.intersect() {
        all.push(
            "the declared quorums do not all intersect, so another run could choose two values"
                .into(),
        );
    }
    if let Some((at, why)) = conforms.then(|| judge.too_early()).flatten() {
        let cite = |at| log.source.cite(log.entry(at).line);
        let needed = match why {
            Why::Early(vote) => format!("the vote that chooses it ({})", cite(vote)),
            _ => "the promises that allow it".into(),
        };
        all.push(format!(
            "by the timestamps, {} ({}) before {needed}. Clock skew can explain that; \
             if all timestamps come from one clock, pass --shared-clock",
            Words(judge).step(at, 1),
            cite(at)
        ));
    }
    all
}

//! The caption that replaces a lesson's own captions once the user has given a command, which may have made them
//! untrue. It says what the user did, and what followed from it.

use crate::base::i18n::add_sentence;
use crate::base::t;
use crate::history::Run;
use crate::scenario::wording::as_sentences;
use crate::simulation::{Command, Event, Fact, Names};
use crate::view::description::Described;

use crate::view::events::{changed_nothing, has_row, sentence};

/// Only this many of the latest events are searched, because this runs for every rendering.
const MAX_SEARCHED: usize = 400;

/// Returns the caption: the user's last command, the loss, restart or refusal that followed, and the outcome or else
/// the latest step.
pub fn narrate<P: Described + 'static>(run: &Run<P>) -> String {
    describe_change(run, true)
}

/// Like [`narrate`], but suggests pressing Play only if playback `is_paused`.
#[doc(hidden)]
pub fn describe_change<P: Described + 'static>(run: &Run<P>, is_paused: bool) -> String {
    let names = Names::new(&run.scenario().setup, run.cluster());
    let done = run
        .commands()
        .take_while(|(at, _)| at.steps < run.cursor().steps);
    let done = Vec::from_iter(done);
    let last_time = done.last().map(|(at, _)| at.time);
    let crashed = done.iter().rev().map_while(|(at, command)| match command {
        Command::Crash { process, .. } if Some(at.time) == last_time => Some(*process),
        _ => None,
    });
    let (since, mut text) = match done.last() {
        Some((at, Command::Crash { .. })) => (
            at.time,
            t!("You crashed {who}.", who = names.list(&crashed.collect())),
        ),
        Some((at, command)) => (at.time, action(&names, command)),
        None => Default::default(),
    };
    let events = run.events();
    let recent = events.iter().rev().take(MAX_SEARCHED).take_while(|event| {
        // Stop at the user's crash or restart: what came before it in the same millisecond is not a consequence.
        let is_action = matches!(event.fact, Fact::Crashed { .. } | Fact::Restarted { .. });
        event.at > since || event.at == since && !is_action
    });
    // The latest event comes first.
    let notable: Vec<&Event<P>> = recent
        .filter(|event| {
            has_row(&event.fact)
                && !run.cluster().is_scripting(&event.fact)
                && !changed_nothing(&event.fact)
        })
        .collect();
    let latest =
        |is_wanted: fn(&Fact<P>) -> bool| notable.iter().find(|event| is_wanted(&event.fact));
    let loss = notable
        .iter()
        .rfind(|event| matches!(event.fact, Fact::Lost { .. }));
    // A restart by the script matters more than a loss: without it, a crashed process would seem to act.
    let loss = latest(|fact| matches!(fact, Fact::Restarted { .. })).or(loss);
    let outcome = latest(|fact| matches!(fact, Fact::Violated { .. }))
        .or_else(|| latest(|fact| matches!(fact, Fact::Chosen { .. })))
        .or_else(|| {
            latest(|fact| matches!(fact, Fact::Step { .. })).filter(|event| event.at > since)
        });
    // Without a command, the user has changed a rule. Its effect shows in a refusal, and not in the script's losses.
    let refusal = || {
        latest(
            |fact| matches!(fact, Fact::Step { step, .. } if P::summary(step).name == "accept-refused"),
        )
    };
    let mut told = Vec::from_iter(
        if done.is_empty() { refusal() } else { loss }
            .into_iter()
            .chain(outcome),
    );
    told.sort_by_cached_key(|event| event.at.0);
    told.dedup_by(|one, other| std::ptr::eq(**one, **other));
    let mut rows = told.iter().map(|event| sentence(&names, run, event));
    add_sentence(&mut text, &as_sentences(&mut rows));
    if is_paused && told.is_empty() && run.next_due().is_some() {
        add_sentence(&mut text, t!("Press Play to continue."));
    }
    text
}

fn action<P: Described + 'static>(names: &Names<P>, command: &Command) -> String {
    let name = command
        .process()
        .map(|id| names.name(id).to_string())
        .unwrap_or_default();
    match command {
        Command::Restart { .. } => t!("You restarted {name}."),
        Command::Clock { speed, .. } => t!("You set {name}’s clock to {speed}% speed."),
        Command::Propose { value, .. } => t!(
            "You gave {name} “{value}”.",
            value = crate::simulation::shorten_value(value)
        ),
        Command::Partition { .. } => t!("You partitioned the network.").into(),
        // Say nothing here, because the description of the lost message already says that the user dropped it.
        Command::Drop { .. } => String::new(),
        _ => t!("Your move: {command}.", command = names.command(command)),
    }
}

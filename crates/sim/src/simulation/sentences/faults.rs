//! The sentences that describe faults, commands and refusals.
//!
//! The *script* is the list of commands that are scheduled for later. A *link* is the network connection between two
//! processes.

use crate::base::i18n::{self, list_of_phrases};
use crate::base::{
    Amnesia, Durable, Phrase, ProcessId, ProcessSet, Token, Vocabulary as _, mark, phrase, shorten,
    t, tp,
};

use super::names::Names;
use crate::protocol::{Change, Mutation, Protocol};
use crate::simulation::reconfigure::change_text;
use crate::simulation::{Command, DelayRange, Link, Network, Nth, Refusal, Selector, Stored};

fn ordinal(number: u32) -> String {
    // Numbers that end in 11, 12 or 13 take "th".
    match (number % 100 / 10 == 1, number % 10) {
        (false, 1) => t!("{number}st"),
        (false, 2) => t!("{number}nd"),
        (false, 3) => t!("{number}rd"),
        _ => t!("{number}th"),
    }
}

impl<P: Protocol> Names<'_, P> {
    /// Describes a link, such as "between A and B".
    pub(super) fn link(&self, link: Link) -> Phrase {
        let (from, to) = (self.process(link.from), self.process(link.to));
        match link.one_way {
            true => tp!("link" @ "from {from} to {to}"),
            false => tp!("link" @ "between {from} and {to}"),
        }
    }

    pub(super) fn partitioned(&self, groups: &[Vec<ProcessId>]) -> Phrase {
        // With no process in any group, there is nothing to list.
        if groups.iter().all(Vec::is_empty) {
            return tp!("Partition: every process is isolated");
        }
        let mut sides = Vec::new();
        for (index, group) in groups.iter().enumerate() {
            if index > 0 {
                sides.extend([" ".into(), "/".into()]);
            }
            // List the members in id order, whatever order the command used.
            for process in group.iter().copied().collect::<ProcessSet>().iter() {
                sides.extend([" ".into(), self.process(process)]);
            }
        }
        sides.remove(0);
        tp!("Partition: {sides}", sides = Phrase(sides))
    }

    /// Describes the message that a command selects.
    fn selector(&self, selector: Selector) -> Phrase {
        match selector {
            Selector::Id(id) => tp!("message {number}", number = id.0),
            Selector::Nth(Nth {
                kind,
                from,
                to,
                nth,
            }) => {
                let (from, to) = (self.process(from), self.process(to));
                tp!(
                    "the {nth} {kind} from {from} to {to}",
                    nth = ordinal(nth),
                    kind = self.kind(kind)
                )
            }
        }
    }

    /// Describes a membership change, such as "replace A with D".
    fn change(&self, change: &Change) -> Phrase {
        phrase![change_text(change, &|id| shorten(
            &self.name(id),
            usize::MAX
        ))]
    }

    /// Names the message, process or link that a command acts on.
    fn target(&self, command: &Command) -> Phrase {
        match (command.message(), command.process(), command.link()) {
            (Some(message), ..) => self.selector(message),
            (_, Some(process), _) => phrase![self.process(process)],
            (.., Some(link)) => self.link(link),
            _ => Phrase::default(),
        }
    }

    fn quoted(&self, value: &str) -> Token {
        Token::Value(format!("“{}”", shorten(value, self.value_limit)))
    }

    /// Describes a command, such as "drop the 1st accept from P to A".
    pub fn command(&self, command: &Command) -> Phrase {
        self.command_on(command, self.target(command))
    }

    /// Like [`Names::command`], without a message's number, which means nothing outside its branch.
    #[doc(hidden)]
    pub fn brief_command(&self, command: &Command) -> Phrase {
        match command.message() {
            Some(Selector::Id(_)) => self.command_on(command, tp!("a message")),
            _ => self.command(command),
        }
    }

    fn command_on(&self, command: &Command, target: Phrase) -> Phrase {
        let source = match command {
            Command::Reconfigure { change, .. } => return self.change(change),
            Command::Propose { .. } => mark!("propose {process}"),
            Command::Crash { .. } => mark!("crash {process}"),
            Command::Restart { .. } => mark!("restart {process}"),
            Command::Timeout { .. } => mark!("timeout {process}"),
            Command::Join { .. } => mark!("join {process}"),
            Command::Clock { .. } => mark!("clock {process}"),
            Command::Cancel { .. } => mark!("cancel"),
            Command::Cut { .. } => mark!("cut {link}"),
            Command::Heal { link: None } => mark!("heal"),
            Command::Heal { .. } => mark!("heal {link}"),
            Command::Partition { .. } => mark!("partition"),
            Command::Drop { .. } => mark!("drop {message}"),
            Command::Duplicate { .. } => mark!("duplicate {message}"),
            Command::Hold { message: None } => mark!("hold"),
            Command::Hold { .. } => mark!("hold {message}"),
            Command::Release { message: None } => mark!("release"),
            Command::Release { .. } => mark!("release {message}"),
            Command::Deliver { .. } => mark!("deliver {message}"),
            Command::Delay { .. } => mark!("delay {message}"),
            Command::Network { .. } => mark!("network"),
            Command::Link { .. } => mark!("link {link}"),
        };
        i18n::phrase(source, 1, &[&target])
    }

    /// Describes a scheduled command, such as "P will propose “Hello”".
    pub fn plan(&self, command: &Command) -> Phrase {
        let action = self.doing(command);
        match command.process() {
            Some(process) => tp!("{me} will {action}", me = self.process(process)),
            None => tp!("The script will {action}"),
        }
    }

    /// Describes a command that was removed from the script.
    pub(super) fn cancelled(&self, command: &Command) -> Phrase {
        let action = self.doing(command);
        match command.process() {
            Some(process) => tp!(
                "{me} will not {action}: removed from the script",
                me = self.process(process)
            ),
            None => tp!("The script will not {action}: removed from the script"),
        }
    }

    /// Describes a command as a verb phrase without its subject, such as "propose “Hello”" or "crash".
    pub fn doing(&self, command: &Command) -> Phrase {
        match command {
            Command::Propose { value, .. } => tp!("propose {value}", value = self.quoted(value)),
            Command::Crash { amnesia, .. } if !amnesia.is_none() => tp!("crash and forget"),
            Command::Crash { .. } => tp!("crash"),
            Command::Restart { .. } => tp!("restart"),
            Command::Timeout { .. } => tp!("time out"),
            Command::Join { .. } => tp!("join"),
            Command::Partition { .. } => tp!("partition the cluster"),
            Command::Clock { speed, .. } => tp!("run its clock at {speed}% speed"),
            _ => self.command(command),
        }
    }

    pub(super) fn refused(&self, command: &Command, why: Refusal) -> Phrase {
        let (target, reason) = (self.target(command), refusal(why));
        let source = match command {
            Command::Propose { value, .. } => {
                return tp!(
                    "{me} cannot propose {value}: {reason}",
                    me = target,
                    value = self.quoted(value)
                );
            }
            Command::Reconfigure { change, .. } => {
                return tp!(
                    "The cluster cannot {change}: {reason}",
                    change = self.change(change)
                );
            }
            Command::Crash { .. } => mark!("{me} cannot crash"),
            Command::Restart { .. } => mark!("{me} cannot restart"),
            Command::Timeout { .. } => mark!("{me} cannot retry"),
            Command::Join { .. } => mark!("{me} cannot join"),
            Command::Clock { .. } => mark!("{me} cannot change its clock"),
            Command::Cancel { .. } => mark!("Nothing can be removed from the script"),
            Command::Cut { .. } => mark!("The link {link} cannot be cut"),
            Command::Heal { link: Some(_) } => mark!("The link {link} cannot be healed"),
            Command::Heal { link: None } => mark!("No link can be healed"),
            Command::Partition { .. } => mark!("The cluster cannot be partitioned that way"),
            Command::Drop { .. } => mark!("{message} cannot be dropped"),
            Command::Duplicate { .. } => mark!("{message} cannot be duplicated"),
            Command::Hold { message: Some(_) } => mark!("{message} cannot be held"),
            Command::Hold { message: None } => mark!("The messages cannot be held"),
            Command::Release { message: Some(_) } => mark!("{message} cannot be released"),
            Command::Release { message: None } => mark!("The messages cannot be released"),
            Command::Deliver { .. } => mark!("{message} cannot be delivered"),
            Command::Delay { .. } => mark!("{message} cannot be delayed"),
            Command::Network { .. } => mark!("The network cannot be changed"),
            Command::Link { .. } => mark!("The link {link} cannot be changed"),
        };
        tp!(
            "{event}: {reason}",
            event = i18n::phrase(source, 1, &[&target])
        )
    }
}

/// Sentences about crashes and restarts, and the stored state that they lost.
impl<P: Protocol> Names<'_, P> {
    pub(super) fn crashed(&self, process: ProcessId, lost: Amnesia, stored: &Stored) -> Phrase {
        let me = self.process(process);
        if lost.is_none() {
            let forgets = self.cluster.mutations().has(Mutation::ForgetfulProposer);
            let process = self.cluster.process(process);
            let proposes = process.is_some_and(|process| P::attempt(&process.node).is_some());
            return match forgets && proposes {
                true => tp!("{me} crashes and forgets which ballots it has used (broken rule)"),
                false if !P::has_storage(self.cluster.config()) => {
                    tp!("{me} crashes and loses all of its state")
                }
                false => tp!("{me} crashes: only its stored state survives"),
            };
        }
        // A storage fault loses nothing if the storage was empty, or if the remaining state implies the erased part.
        if !stored.is_unharmed() {
            let (lost, kept) = self.lost_and_kept(stored);
            tp!("{me} crashes and loses {lost}; {kept}")
        } else if stored.before == Durable::default() {
            tp!("{me} crashes. Its storage is lost, but it was empty")
        } else if lost.promise {
            tp!("{me} crashes. Its stored promise is lost, but its vote implies it")
        } else {
            tp!("{me} crashes. It had no stored vote to lose")
        }
    }

    pub(super) fn restarted(&self, process: ProcessId, stored: &Stored) -> Phrase {
        let me = self.process(process);
        if !P::has_storage(self.cluster.config()) {
            return tp!("{me} restarts from its initial state");
        }
        let forgets = !self.setup.amnesia().is_none() && self.cluster.roles(process).acceptor;
        if forgets && stored.before == Durable::default() {
            return tp!("{me} restarts. It had no promise or vote to forget");
        }
        if stored.is_unharmed() {
            return tp!("{me} restarts from its stored state");
        }
        let (lost, kept) = self.lost_and_kept(stored);
        tp!("{me} restarts without {lost}; {kept}")
    }

    /// Lists what a crash erased, and says what remains.
    fn lost_and_kept(&self, stored: &Stored) -> (Phrase, Phrase) {
        let promise = |ballot| tp!("its promise for {ballot}", ballot = self.ballot(ballot));
        let vote = |vote| tp!("its vote for {vote}", vote = self.vote(vote));
        let mut lost = Vec::from_iter(stored.lost_promise().map(promise));
        lost.extend(stored.lost_vote().map(vote));
        // If a vote remains, the promise has fallen back to its ballot, so naming the vote is enough.
        let kept = match stored
            .after
            .vote()
            .map(vote)
            .or(stored.after.promised().map(promise))
        {
            Some(state) => tp!("{state} remains"),
            None => tp!("nothing remains"),
        };
        (list_of_phrases(lost), kept)
    }
}

/// Describes the reason why a command was refused.
pub fn refusal(why: Refusal) -> &'static str {
    i18n::translate(match why {
        Refusal::UnknownProcess => mark!("there is no such process"),
        Refusal::NotJoined => mark!("it has not joined yet"),
        Refusal::NotAProposer => mark!("it is not a proposer"),
        Refusal::NoServer => mark!("there is no server to ask"),
        Refusal::Down => mark!("it is down"),
        Refusal::Up => mark!("it is running"),
        Refusal::EmptyValue => mark!("the value is empty"),
        Refusal::OutOfRounds => mark!("it has no higher ballot left"),
        Refusal::NothingToRetry => mark!("it has nothing to retry"),
        Refusal::SameProcess => mark!("a process always reaches itself"),
        Refusal::AlreadyCut => mark!("it is already cut"),
        Refusal::NotCut => mark!("nothing is cut"),
        Refusal::MessageGone => mark!("it is no longer in flight"),
        Refusal::NoSuchMessage => mark!("there is no such message"),
        Refusal::MessageNotSent => mark!("it has not been sent yet"),
        Refusal::OwnMessage => mark!("a message to self arrives at once and cannot fail"),
        Refusal::AlreadyHeld => mark!("already on hold"),
        Refusal::NotHeld => mark!("not on hold"),
        Refusal::NoChange => mark!("that would change nothing"),
        Refusal::AlreadyThere => mark!("it has already joined"),
        Refusal::NotPlanned => mark!("the script has no such command"),
        Refusal::InHand => mark!("messages have no delay under manual delivery"),
        Refusal::FixedMembership => mark!("membership changes are off in this run"),
        Refusal::ChangePending => mark!("the previous membership change has not taken effect yet"),
        Refusal::EmptyConfiguration => mark!("a configuration needs at least one acceptor"),
        Refusal::ReusedName => mark!("a removed server cannot return under its old name"),
        Refusal::NotAMember => mark!("it is not a member"),
        Refusal::AlreadyAMember => mark!("it is already a member"),
        Refusal::NotAnAcceptor => mark!("it is not an acceptor"),
        Refusal::NoLeases => mark!("only leases read the clock, and they are off in this run"),
        Refusal::FastClock => mark!("a clock cannot run faster than real time"),
    })
}

pub(super) fn network_changed(network: &Network) -> Phrase {
    let percent = |chance: crate::simulation::Chance| {
        let parts = chance.per_million();
        // Use integers, because a float could show rounding digits.
        let (whole, rest) = (parts / 10_000, parts % 10_000);
        let digits = format!("{whole}.{rest:04}");
        let digits = digits.trim_end_matches('0').trim_end_matches('.');
        format!("{digits} %")
    };
    let (delay, loss, duplication) = (
        range(network.delay),
        percent(network.loss),
        percent(network.duplicate),
    );
    tp!("From now on messages take {delay}, {loss} are lost and {duplication} are duplicated")
}

/// Formats a range of delays, such as "40 to 80 ms".
pub(super) fn range(delay: DelayRange) -> String {
    let (shortest, longest) = (delay.shortest(), delay.longest());
    if shortest == longest {
        return format!("{shortest} ms");
    }
    t!("{shortest} to {longest} ms")
}

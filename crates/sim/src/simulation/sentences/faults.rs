//! The English sentences that describe faults, commands and refusals.
//!
//! The *script* is the list of commands that are scheduled for later. A *link* is the network connection between two
//! processes.

use crate::base::{
    Amnesia, Durable, Phrase, ProcessId, ProcessSet, Token, Vocabulary as _, phrase, shorten,
};

use super::names::Names;
use crate::protocol::{Change, Mutation, Protocol};
use crate::simulation::reconfigure::change_text;
use crate::simulation::{
    Command, DelayRange, Link, LossReason, Network, Nth, Refusal, Selector, Stored,
};

fn ordinal_suffix(number: u32) -> &'static str {
    // Numbers that end in 11, 12 or 13 take "th".
    match (number % 100 / 10 == 1, number % 10) {
        (false, 1) => "st",
        (false, 2) => "nd",
        (false, 3) => "rd",
        _ => "th",
    }
}

impl<P: Protocol> Names<'_, P> {
    /// Describes a link, such as "between A and B".
    pub(super) fn link(&self, link: Link) -> Phrase {
        let (prefix, and) = if link.one_way {
            ("from ", " to ")
        } else {
            ("between ", " and ")
        };
        phrase![prefix, self.process(link.from), and, self.process(link.to)]
    }

    /// Returns a sentence about a link that ends with `what`, such as "The link from A to B is cut".
    pub(super) fn of_link(&self, link: Link, what: impl Into<Token>) -> Phrase {
        let what: Token = what.into();
        phrase!["The link "].and(self.link(link)).and(phrase![what])
    }

    pub(super) fn partitioned(&self, groups: &[Vec<ProcessId>]) -> Phrase {
        // With no process in any group, there is nothing to list.
        if groups.iter().all(Vec::is_empty) {
            return phrase!["Partition: every process is isolated"];
        }
        let mut phrase = phrase!["Partition:"];
        for (index, group) in groups.iter().enumerate() {
            if index > 0 {
                phrase.0.push(" /".into());
            }
            // List the members in id order, whatever order the command used.
            for process in group.iter().copied().collect::<ProcessSet>().iter() {
                phrase.0.extend([" ".into(), self.process(process)]);
            }
        }
        phrase
    }

    /// Describes the message that a command selects.
    fn selector(&self, selector: Selector) -> Phrase {
        match selector {
            Selector::Id(id) => phrase![format!("message {}", id.0)],
            Selector::Nth(Nth {
                kind,
                from,
                to,
                nth,
            }) => phrase![
                format!(
                    "the {nth}{} {} from ",
                    ordinal_suffix(nth),
                    P::kind_name(self.cluster.config(), kind)
                ),
                self.process(from),
                " to ",
                self.process(to)
            ],
        }
    }

    /// Describes a membership change, such as "replace A with D".
    fn change(&self, change: &Change) -> Phrase {
        phrase![change_text(change, &|id| shorten(
            &self.name(id),
            usize::MAX
        ))]
    }

    /// Describes a command, such as "drop the 1st accept from P to A".
    pub fn command(&self, command: &Command) -> Phrase {
        if let Command::Reconfigure { change, .. } = command {
            return self.change(change);
        }
        match command.message() {
            Some(message) => phrase![command.name(), " "].and(self.selector(message)),
            None => match (command.process(), command.link()) {
                (Some(process), _) => phrase![command.name(), " ", self.process(process)],
                (_, Some(link)) => phrase![command.name(), " "].and(self.link(link)),
                _ => phrase![command.name()],
            },
        }
    }

    /// Describes a scheduled command, such as "P will propose “Hello”".
    pub fn plan(&self, command: &Command) -> Phrase {
        self.subject(command, " will ").and(self.doing(command))
    }

    /// Describes a command that was removed from the script.
    pub(super) fn cancelled(&self, command: &Command) -> Phrase {
        let subject = self.subject(command, " will not ");
        let dropped = phrase![": removed from the script"];
        subject.and(self.doing(command)).and(dropped)
    }

    fn subject(&self, command: &Command, will: &'static str) -> Phrase {
        match command.process() {
            Some(process) => phrase![self.process(process), will],
            None => phrase!["The script", will],
        }
    }

    /// Describes a command as a verb phrase without its subject, such as "propose “Hello”" or "crash".
    pub fn doing(&self, command: &Command) -> Phrase {
        match command {
            Command::Propose { value, .. } => phrase![
                "propose ",
                Token::Value(format!("“{}”", shorten(value, self.value_limit)))
            ],
            Command::Crash { amnesia, .. } if !amnesia.is_none() => phrase!["crash and forget"],
            Command::Crash { .. } => phrase!["crash"],
            Command::Restart { .. } => phrase!["restart"],
            Command::Timeout { .. } => phrase!["time out"],
            Command::Join { .. } => phrase!["join"],
            Command::Clock { speed, .. } => phrase![format!("run its clock at {speed}% speed")],
            _ => self.command(command),
        }
    }

    pub(super) fn refused(&self, command: &Command, why: Refusal) -> Phrase {
        let of_process = |process: ProcessId, cannot| phrase![self.process(process), cannot];
        let of_message = |which, cannot| self.selector(which).and(phrase![cannot]);
        let clause = match *command {
            Command::Propose { process, ref value } => phrase![
                self.process(process),
                " cannot propose ",
                Token::Value(format!("“{}”", shorten(value, self.value_limit)))
            ],
            Command::Crash { process, .. } => of_process(process, " cannot crash"),
            Command::Restart { process } => of_process(process, " cannot restart"),
            Command::Timeout { process } => of_process(process, " cannot retry"),
            Command::Join { process } => of_process(process, " cannot join"),
            Command::Reconfigure { ref change, .. } => {
                phrase!["The cluster cannot "].and(self.change(change))
            }
            Command::Clock { process, .. } => of_process(process, " cannot change its clock"),
            Command::Cancel { .. } => phrase!["Nothing can be removed from the script"],
            Command::Cut { link } => self.of_link(link, " cannot be cut"),
            Command::Heal { link: Some(link) } => self.of_link(link, " cannot be healed"),
            Command::Heal { link: None } => phrase!["No link can be healed"],
            Command::Partition { .. } => phrase!["The cluster cannot be partitioned that way"],
            Command::Drop { message } => of_message(message, " cannot be dropped"),
            Command::Duplicate { message } => of_message(message, " cannot be duplicated"),
            Command::Hold {
                message: Some(message),
            } => of_message(message, " cannot be held"),
            Command::Hold { message: None } => phrase!["The messages cannot be held"],
            Command::Release {
                message: Some(message),
            } => of_message(message, " cannot be released"),
            Command::Release { message: None } => phrase!["The messages cannot be released"],
            Command::Deliver { message } => of_message(message, " cannot be delivered"),
            Command::Delay { message, .. } => of_message(message, " cannot be delayed"),
            Command::Network { .. } => phrase!["The network cannot be changed"],
            Command::Link { link, .. } => self.of_link(link, " cannot be changed"),
        };
        clause.and(phrase![": ", refusal(why)])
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
                true => phrase![
                    me,
                    " crashes and forgets which ballots it has used (broken rule)"
                ],
                false if !P::has_storage(self.cluster.config()) => {
                    phrase![me, " crashes and loses all of its state"]
                }
                false => phrase![me, " crashes: only its stored state survives"],
            };
        }
        if stored.is_unharmed() {
            // A storage fault loses nothing if the storage was empty, or if the remaining state implies the erased
            // part.
            let predicate = if stored.before == Durable::default() {
                " crashes. Its storage is lost, but it was empty"
            } else if lost.promise {
                " crashes. Its stored promise is lost, but its vote implies it"
            } else {
                " crashes. It had no stored vote to lose"
            };
            return phrase![me, predicate];
        }
        self.describe_loss(process, " crashes and loses ", stored)
    }

    pub(super) fn restarted(&self, process: ProcessId, stored: &Stored) -> Phrase {
        if !P::has_storage(self.cluster.config()) {
            return phrase![self.process(process), " restarts from its initial state"];
        }
        if stored.is_unharmed() {
            return phrase![self.process(process), " restarts from its stored state"];
        }
        self.describe_loss(process, " restarts without ", stored)
    }

    /// Describes what a crash erased and what remains, such as "A crashes and loses its promise for 2.P; its vote for
    /// “Hello” in ballot 1.P remains".
    fn describe_loss(&self, process: ProcessId, does: &'static str, stored: &Stored) -> Phrase {
        let mut sentence = phrase![self.process(process), does];
        let promise = stored.lost_promise();
        if let Some(ballot) = promise {
            sentence
                .0
                .extend(["its promise for ".into(), self.ballot(ballot)]);
        }
        if let Some(vote) = stored.lost_vote() {
            let and = if promise.is_some() { " and " } else { "" };
            sentence = sentence
                .and(phrase![and, "its vote for "])
                .and(self.vote(vote));
        }
        // If a vote remains, the promise has fallen back to its ballot, so naming the vote is enough.
        let left = match (stored.after.vote(), stored.after.promised()) {
            (Some(vote), _) => phrase!["; its vote for "].and(self.vote(vote)),
            (None, Some(ballot)) => phrase!["; its promise for ", self.ballot(ballot)],
            (None, None) => phrase!["; nothing"],
        };
        sentence.and(left).and(phrase![" remains"])
    }
}

/// Describes the reason why a command was refused.
pub fn refusal(why: Refusal) -> &'static str {
    match why {
        Refusal::UnknownProcess => "there is no such process",
        Refusal::NotJoined => "it has not joined yet",
        Refusal::NotAProposer => "it is not a proposer",
        Refusal::NoServer => "there is no server to ask",
        Refusal::Down => "it is down",
        Refusal::Up => "it is running",
        Refusal::EmptyValue => "the value is empty",
        Refusal::OutOfRounds => "it has no higher ballot left",
        Refusal::NothingToRetry => "it has nothing to retry",
        Refusal::SameProcess => "a process always reaches itself",
        Refusal::AlreadyCut => "it is already cut",
        Refusal::NotCut => "nothing is cut",
        Refusal::MessageGone => "it is no longer in flight",
        Refusal::NoSuchMessage => "there is no such message",
        Refusal::MessageNotSent => "it has not been sent yet",
        Refusal::OwnMessage => "a message to self arrives at once and cannot fail",
        Refusal::AlreadyHeld => "already on hold",
        Refusal::NotHeld => "not on hold",
        Refusal::NoChange => "that would change nothing",
        Refusal::AlreadyThere => "it has already joined",
        Refusal::NotPlanned => "the script has no such command",
        Refusal::InHand => "messages have no delay under manual delivery",
        Refusal::FixedMembership => "membership changes are off in this run",
        Refusal::ChangePending => "the previous membership change has not taken effect yet",
        Refusal::EmptyConfiguration => "a configuration needs at least one acceptor",
        Refusal::ReusedName => "a removed server cannot return under its old name",
        Refusal::NotAMember => "it is not a member",
        Refusal::AlreadyAMember => "it is already a member",
        Refusal::NotAnAcceptor => "it is not an acceptor",
        Refusal::NoLeases => "only leases read the clock, and they are off in this run",
        Refusal::FastClock => "a clock cannot run faster than real time",
    }
}

pub(super) fn lost(why: LossReason) -> &'static str {
    match why {
        LossReason::ReceiverDown => " is lost: the receiver is down",
        LossReason::CutWhenSent => " is lost: the link is cut",
        LossReason::CutOnTheWay => " is lost: the link was cut before it arrived",
        LossReason::Chance => " is lost by the network",
        LossReason::ByHand => " is dropped",
    }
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
    phrase![format!(
        "From now on messages take {}, {} are lost and {} are duplicated",
        range(network.delay),
        percent(network.loss),
        percent(network.duplicate)
    )]
}

pub(super) fn delay_changed(delay: Option<DelayRange>) -> String {
    match delay {
        Some(delay) => format!(" takes {} from now on", range(delay)),
        None => " has the default delay again".into(),
    }
}

/// Formats a range of delays, such as "40 to 80 ms".
fn range(delay: DelayRange) -> String {
    if delay.shortest() == delay.longest() {
        return format!("{} ms", delay.shortest());
    }
    format!("{} to {} ms", delay.shortest(), delay.longest())
}

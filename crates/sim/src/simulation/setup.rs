//! What a run starts from.

use std::sync::Arc;

use crate::base::{Amnesia, ProcessId, ProcessSet, Quorums, Roles, is_blank, is_showable, shorten};
use crate::protocol::{
    AnyMutation, Extensions, Mutations, Parameters, PrepareTo, ProtocolName, multi,
};

use super::setup_error::{ExtensionError, NAME_LIMIT, PROCESS_LIMIT, SetupError, WINDOW_LIMIT};
use super::uneven::Uneven;
use super::{Millis, Network};

/// What a run starts from. The acceptors and their quorums are the configuration, which is fixed unless
/// [`Extensions::window`] is set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setup {
    /// Which protocol the processes follow.
    pub protocol: ProtocolName,
    /// Where the one generator starts.
    pub seed: u64,
    /// The processes; a [`ProcessId`] is a position in this list.
    pub processes: Vec<ProcessSpec>,
    /// Who is not there at first, and joins when a [`Command::Join`](super::Command::Join) says so:
    /// proposers and learners, and acceptors if the membership can change.
    pub late: ProcessSet,
    /// How many promises phase 1 needs; a majority of the acceptors if `None`.
    pub phase1: Option<u16>,
    /// How many votes phase 2 needs; a majority of the acceptors if `None`.
    pub phase2: Option<u16>,
    /// What makes quorums other than that.
    pub uneven: Uneven,
    /// How messages travel.
    pub network: Network,
    /// Which rules are broken.
    pub mutations: Mutations,
    /// Which rules of a log are.
    pub log_mutations: multi::Mutations,
    /// Whether acceptors say so when they refuse. Without it a proposer only waits in vain.
    pub nack: bool,
    /// To whom a `Prepare` goes.
    pub prepare_to: PrepareTo,
    /// When a proposer tries again.
    pub retry: Retry,
    /// How long it is from one heartbeat of a leader to the next, if leaders send any. Whoever hears none for
    /// [`Retry::timeout`] and a random time more wants to lead.
    pub heartbeat: Option<Millis>,
    /// If set, every client keeps sending commands, each this long after the reply to its previous one.
    pub workload: Option<Millis>,
    /// Membership changes and leases.
    pub extensions: Extensions,
}

/// No processes, majorities, Paxos with all its rules, `Nack` on, no retry.
impl Default for Setup {
    fn default() -> Self {
        Self {
            protocol: ProtocolName::default(),
            seed: 0,
            processes: Vec::new(),
            late: ProcessSet::new(),
            phase1: None,
            phase2: None,
            uneven: Uneven::default(),
            network: Network::default(),
            mutations: Mutations::NONE,
            log_mutations: multi::Mutations::default(),
            nack: true,
            prepare_to: PrepareTo::All,
            retry: Retry::default(),
            heartbeat: None,
            workload: None,
            extensions: Extensions::default(),
        }
    }
}

/// When a proposer tries again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retry {
    /// How long a ballot has to be finished, which is until the proposer knows that its value is
    /// chosen.
    pub timeout: Millis,
    /// What follows then.
    pub backoff: Backoff,
}

/// 400 ms, and no retry.
impl Default for Retry {
    fn default() -> Self {
        Self {
            timeout: Millis(400),
            backoff: Backoff::None,
        }
    }
}

/// What follows when a ballot's time is over.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Backoff {
    /// Nothing, ever.
    #[default]
    None,
    /// The next ballot, always exactly the timeout after the last one began, whatever the
    /// proposer hears of other ballots. Two proposers can so keep each other from ever finishing
    /// (PMS §2.4).
    Fixed,
    /// The next ballot, after the timeout and a random time more: at first up to one timeout, and
    /// up to twice as much with each retry, 64 times at most. If refusals leave no quorum for a
    /// ballot, the random time begins at once. So one of two proposers gets its turn in the end.
    Random,
}

/// A process of the configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProcessSpec {
    /// Its name, unique in the cluster.
    pub name: Arc<str>,
    /// Its roles, at least one.
    pub roles: Roles,
}

impl ProcessSpec {
    /// Its name as it is shown: what is not seen in it by its number.
    pub fn shown(&self) -> String {
        shorten(&self.name, usize::MAX)
    }
}

/// Whether a process can be given this name: from 1 to [`NAME_LIMIT`] characters, of which
/// something is seen, and none that is a control, invisible or turns the direction of writing.
pub fn is_name(name: &str) -> bool {
    is_showable(name) && name.chars().count() <= NAME_LIMIT
}

/// A name as it is read: blanks around it are not seen, and several are one.
pub fn as_read(name: &str) -> String {
    let words: Vec<&str> = name.split_whitespace().collect();
    words.join(" ")
}

/// Whether a process may bear this name: one that links and kept sessions have, from before some
/// were refused. It is shown with the numbers of what is not seen in it.
fn was_name(name: &str) -> bool {
    let length = name.chars().count();
    !is_blank(name) && length <= NAME_LIMIT && !name.chars().any(char::is_control)
}

impl Setup {
    /// Whether this is the same cluster to whoever tries every schedule: as many processes with the
    /// same roles, the same quorums and the same rules, whatever they are called and however long
    /// messages take.
    pub fn is_like(&self, other: &Self) -> bool {
        let roles = |setup: &Self| {
            setup
                .processes
                .iter()
                .map(|spec| spec.roles)
                .collect::<Vec<_>>()
        };
        self.protocol == other.protocol
            && self.quorums() == other.quorums()
            && self.mutations == other.mutations
            && self.log_mutations == other.log_mutations
            && self.extensions == other.extensions
            && roles(self) == roles(other)
    }

    /// Whether this broken rule or variant is switched on.
    pub fn has_rule(&self, rule: AnyMutation) -> bool {
        match rule {
            AnyMutation::Single(rule) => self.mutations.has(rule),
            AnyMutation::Multi(rule) => self.log_mutations.has(rule),
            AnyMutation::Extension(rule) => self.extensions.broken.has(rule),
        }
    }

    /// The broken rules and variants that can be switched on.
    pub fn possible_rules(&self) -> Vec<AnyMutation> {
        let mut rules = self.protocol.all_rules();
        rules.retain(|rule| match *rule {
            AnyMutation::Extension(rule) => self.extensions.allows(rule),
            rule => self.protocol.has(rule),
        });
        rules
    }

    /// The broken rules and variants that are switched on.
    pub fn rules(&self) -> Vec<AnyMutation> {
        let mut rules = self.protocol.all_rules();
        rules.retain(|rule| self.has_rule(*rule));
        rules
    }

    /// Switches a broken rule or variant on or off.
    pub fn set_rule(&mut self, rule: AnyMutation, on: bool) {
        match rule {
            AnyMutation::Single(rule) => self.mutations = self.mutations.with(rule, on),
            AnyMutation::Extension(rule) => {
                self.extensions.broken = self.extensions.broken.with(rule, on)
            }
            AnyMutation::Multi(rule) => {
                let others = self.log_mutations.iter().filter(|other| *other != rule);
                self.log_mutations = multi::Mutations::of(others.chain(on.then_some(rule)));
            }
        }
    }

    /// What an acceptor loses in every crash because a storage rule is broken.
    pub fn amnesia(&self) -> Amnesia {
        self.mutations.amnesia().or(self.log_mutations.amnesia())
    }

    /// The quorums of the first configuration.
    ///
    /// # Errors
    /// If a size cannot be filled.
    pub fn quorums(&self) -> Result<Quorums, SetupError> {
        let acceptors: ProcessSet = self
            .ids()
            .filter(|&id| self.spec(id).roles.acceptor && !self.late.contains(id))
            .collect();
        // A cluster without acceptors is allowed, and no size would fit it.
        if self.phase1.is_none() && self.phase2.is_none() && self.uneven.is_none() {
            return Ok(Quorums::majority(acceptors));
        }
        let quorums = self.uneven.quorums(acceptors, self.phase1, self.phase2);
        quorums.map_err(SetupError::Quorum)
    }

    /// What of this the protocol has to know.
    ///
    /// # Errors
    /// If a quorum cannot be filled.
    pub(super) fn parameters(&self) -> Result<Parameters, SetupError> {
        Ok(Parameters {
            protocol: self.protocol,
            roles: self.processes.iter().map(|spec| spec.roles).collect(),
            quorums: self.quorums()?,
            mutations: self.mutations,
            log_mutations: self.log_mutations,
            nack: self.nack,
            prepare_to: self.prepare_to,
            extensions: self.extensions,
            patience: self.heartbeat.map(|every| {
                let patience = self.retry.timeout.0.div_ceil(every.0.max(1));
                u32::try_from(patience).unwrap_or(u32::MAX)
            }),
        })
    }

    /// All process ids, in order.
    pub fn ids(&self) -> impl Iterator<Item = ProcessId> + use<> {
        // A setup may be asked before it is found to have too many.
        let count = u16::try_from(self.processes.len()).unwrap_or(u16::MAX);
        (0..count).map(ProcessId)
    }

    /// A process by its id, which must be one of [`Setup::ids`].
    pub fn spec(&self, id: ProcessId) -> &ProcessSpec {
        &self.processes[usize::from(id.0)]
    }

    /// The process with this name.
    pub fn id_of(&self, name: &str) -> Option<ProcessId> {
        self.ids().find(|&id| &*self.spec(id).name == name)
    }

    /// Whether a cluster can be made of this.
    ///
    /// # Errors
    /// The first thing that is wrong, with the name of its field.
    pub fn validate(&self) -> Result<(), SetupError> {
        let count = self.processes.len();
        if count > PROCESS_LIMIT {
            return Err(SetupError::TooManyProcesses { count });
        }
        let mut names = std::collections::BTreeSet::new();
        for (index, ProcessSpec { name, roles }) in self.processes.iter().enumerate() {
            // More names than may be given today: links and files from before have them.
            if !was_name(name) {
                return Err(SetupError::Name { index });
            }
            if !names.insert(name) {
                let name = name.clone();
                return Err(SetupError::DoubleName { index, name });
            }
            if roles.is_empty() {
                return Err(SetupError::NoRole { index });
            }
            if roles.client && !self.protocol.has_log() {
                return Err(SetupError::NoClients { index });
            }
            if roles.client && *roles != Roles::CLIENT {
                return Err(SetupError::ClientAndServer { index });
            }
        }
        let late = |id: &ProcessId| self.late.contains(*id) && self.spec(*id).roles.acceptor;
        // Majorities of different sets need not intersect, so an acceptor can only join through the log.
        if let Some(ProcessId(index)) = self
            .ids()
            .find(late)
            .filter(|_| self.extensions.window.is_none())
        {
            let index = index.into();
            return Err(SetupError::LateAcceptor { index });
        }
        // A switch that does nothing would look like a rule that nobody needs.
        let rules = self.protocol.check(self.mutations);
        rules.map_err(SetupError::NoSuchRule)?;
        let mut log_rules = self.log_mutations.iter();
        if let Some(rule) = log_rules.find(|rule| !self.protocol.has((*rule).into())) {
            return Err(SetupError::LogRule(rule));
        }
        // A proposer that tries again at once would do so for ever, and no time would pass.
        if self.retry.timeout == Millis(0) && self.retry.backoff != Backoff::None {
            return Err(SetupError::RetryTimeout);
        }
        self.check_heartbeat()?;
        if self
            .workload
            .is_some_and(|pause| pause == Millis(0) || !self.protocol.has_log())
        {
            return Err(SetupError::Workload);
        }
        self.check_extensions().map_err(SetupError::Extension)?;
        self.quorums().map(drop)
    }

    fn check_extensions(&self) -> Result<(), ExtensionError> {
        let Extensions {
            window,
            lease,
            broken,
            ..
        } = self.extensions;
        if let Some(rule) = broken.iter().find(|rule| !self.extensions.allows(*rule)) {
            return Err(ExtensionError::Rule(rule));
        }
        let has_majorities =
            self.phase1.is_none() && self.phase2.is_none() && self.uneven.is_none();
        Err(match (window, lease) {
            (Some(_), _) | (_, Some(_)) if !self.protocol.has_log() => ExtensionError::Protocol,
            (Some(window), _) if !(1..=WINDOW_LIMIT).contains(&window) => {
                ExtensionError::Window(window)
            }
            (Some(_), _) if !has_majorities => ExtensionError::Quorums,
            (_, Some(terms)) if terms.clock_error >= terms.duration => {
                ExtensionError::ClockError(terms)
            }
            (_, Some(_)) if self.heartbeat.is_none() => ExtensionError::NoHeartbeat,
            (_, Some(_)) if self.network.hand => ExtensionError::NoClocks,
            _ => return Ok(()),
        })
    }

    /// Whether leaders can send heartbeats like this.
    ///
    /// # Errors
    /// If the protocol has no leaders, or others lose patience before the next one.
    #[doc(hidden)]
    pub fn check_heartbeat(&self) -> Result<(), SetupError> {
        let timeout = self.retry.timeout;
        match self.heartbeat {
            None => Ok(()),
            Some(_) if !self.protocol.has_log() => Err(SetupError::NoLeaders),
            // Without a time between them no time would pass.
            Some(every) if every == Millis(0) || every >= timeout => {
                Err(SetupError::Heartbeat { every, timeout })
            }
            Some(_) => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn setup(names: &[&str]) -> Setup {
        Setup {
            processes: names
                .iter()
                .map(|&name| ProcessSpec {
                    name: name.into(),
                    roles: Roles::ACCEPTOR,
                })
                .collect(),
            ..Setup::default()
        }
    }

    fn error(setup: &Setup) -> String {
        setup.validate().unwrap_err().to_string()
    }

    #[test]
    fn a_cluster_is_like_another_whatever_its_names_and_delays_are() {
        let one = setup(&["A", "B", "C"]);
        let mut other = setup(&["X", "Y", "Z"]);
        other.seed = 9;
        other.network.hold = true;
        other.phase1 = Some(2);
        assert!(one.is_like(&other), "a majority is two of three");
        let differs = |change: fn(&mut Setup)| {
            let mut changed = one.clone();
            change(&mut changed);
            assert!(!one.is_like(&changed));
        };
        differs(|setup| setup.phase2 = Some(3));
        differs(|setup| setup.processes[0].roles.learner = true);
        differs(|setup| drop(setup.processes.pop()));
        differs(|setup| {
            setup.mutations = Mutations::of([crate::protocol::single::Mutation::Amnesia])
        });
    }

    #[test]
    fn a_sound_setup_is_accepted_and_one_without_processes_too() {
        assert_eq!(setup(&["A", "B", "C"]).validate(), Ok(()));
        assert_eq!(setup(&[]).validate(), Ok(()));
        let longest = "x".repeat(NAME_LIMIT);
        assert_eq!(setup(&[&longest]).validate(), Ok(()));
    }

    #[test]
    fn the_quorum_that_is_not_given_is_a_majority() {
        let mut four = setup(&["A", "B", "C", "D"]);
        four.phase1 = Some(2);
        let quorums = four.quorums().unwrap();
        assert_eq!((quorums.phase1(), quorums.phase2()), (2, 3));
    }

    #[test]
    fn errors_name_the_field() {
        assert_eq!(
            error(&setup(&["A", ""])),
            "processes[1].id must have 1 to 40 characters, at least one visible, and no control, \
             invisible or bidirectional formatting characters"
        );
        for bad in [" ", "\u{200b}", "A\t", "\u{7}"] {
            assert_eq!(
                setup(&["A", bad]).validate(),
                Err(SetupError::Name { index: 1 })
            );
        }
        assert_eq!(
            error(&setup(&["A", "B", "A"])),
            "processes[2].id is \"A\", which is already in use"
        );
        let mut none = setup(&["A"]);
        none.processes[0].roles = Roles::default();
        assert_eq!(
            error(&none),
            "processes[0].roles must name a proposer, acceptor, learner or client"
        );
        let mut large = setup(&["A"]);
        large.phase1 = Some(2);
        assert_eq!(
            error(&large),
            "quorum.phase1 is 2 but must be from 1 to the number of acceptors, 1"
        );
        let mut hasty = setup(&["A"]);
        hasty.retry.timeout = Millis(0);
        assert_eq!(hasty.validate(), Ok(()), "it never retries");
        hasty.retry.backoff = Backoff::Fixed;
        assert_eq!(
            error(&hasty),
            "retry.timeout is 0 but must be at least 1 ms"
        );
        let mut beats = setup(&["A"]);
        beats.heartbeat = Some(Millis(100));
        assert_eq!(error(&beats), "heartbeat requires multi-paxos");
        beats.protocol = ProtocolName::MultiPaxos;
        assert_eq!(beats.validate(), Ok(()));
        beats.retry.timeout = Millis(100);
        assert_eq!(
            error(&beats),
            "heartbeat is 100 but must be at least 1 and less than retry.timeout (100)"
        );
        assert_eq!(Network::with_delay(8, 9).unwrap().delay(), (8, 9));
        assert_eq!(
            Network::with_delay(9, 8).unwrap_err().to_string(),
            "network.delay is [9, 8], but the minimum must not exceed the maximum"
        );
    }

    #[test]
    fn the_limits_are_kept() {
        let names: Vec<String> = (0..=PROCESS_LIMIT).map(|n| n.to_string()).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        assert_eq!(setup(&names[..PROCESS_LIMIT]).validate(), Ok(()));
        assert!(error(&setup(&names)).contains("1001 entries"));
        let long = "x".repeat(NAME_LIMIT + 1);
        assert!(error(&setup(&[&long])).contains("processes[0].id"));
    }
}

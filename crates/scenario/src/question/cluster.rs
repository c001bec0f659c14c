//! Sets up the parts of a model checker's model that are the same for every protocol: acceptors, quorums and storage
//! faults.

use std::sync::Arc;

use crate::base::{Amnesia, ProcessId, ProcessSet, Quorum, Quorums};
use crate::checker::{Model, ModelError, ModelNames, Sets, WEIGHED_LIMIT};
use crate::protocol::Mutation;
use crate::scenario::Scenario;
use crate::simulation::{Command, Setup, read_quorums, read_shape};

/// Quorums that a size cannot describe, in the notation that the user writes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QuorumSets {
    /// The phase 1 quorums, as in `A,B|C,D` or `2 of A,B,C`.
    pub phase1: Option<String>,
    /// The phase 2 quorums, in the same notation.
    pub phase2: Option<String>,
    /// The quorums of both phases, as in `grid: A,B|C,D` or `2 of each: A,B,C|D,E,F`.
    pub shape: Option<String>,
    /// The weights of acceptors, by name; the default is 1. With weights, a quorum size means a total weight.
    pub weights: Vec<(String, u32)>,
}

impl QuorumSets {
    /// Replaces a model's quorums with the requested sizes. Does nothing if there are weights, which `set_sets`
    /// handles.
    pub(super) fn set_sizes(&self, [phase1, phase2]: [Option<u32>; 2], model: &mut Model) {
        if let Some(size) = phase1.filter(|_| self.weights.is_empty()) {
            (model.phase1, model.promise_sets) = (size, Sets::default());
        }
        if let Some(size) = phase2.filter(|_| self.weights.is_empty()) {
            (model.phase2, model.vote_sets) = (size, Sets::default());
        }
    }

    /// Replaces a model's quorums with these sets or weights, if there are any.
    #[cold]
    pub(super) fn set_sets(
        &self,
        sizes: [Option<u32>; 2],
        model: &mut Model,
        names: &ModelNames,
    ) -> Result<(), ModelError> {
        let QuorumSets {
            phase1,
            phase2,
            shape,
            weights,
        } = self;
        let place = |name: &str| names.acceptors.iter().position(|its| **its == *name);
        let find = |name: &str| place(name).map(|place| ProcessId(place as u16));
        let wrong = |field, why| ModelError::Quorums { field, why };
        // The model stores each quorum as a bit set of acceptor numbers.
        let sets = |sets: Vec<ProcessSet>| {
            let bits = |set: &ProcessSet| set.iter().fold(0, |all, id| all | 1 << id.0);
            Sets(sets.iter().map(bits).collect())
        };
        let has_sizes_or_weights = sizes.iter().any(Option::is_some) || !weights.is_empty();
        if shape.is_some() && (has_sizes_or_weights || phase1.is_some() || phase2.is_some()) {
            let why = "a shape defines both phases: omit phase1, phase2 and weight";
            return Err(wrong("quorums", why.into()));
        }
        if !weights.is_empty() && (phase1.is_some() || phase2.is_some()) {
            let why = "weights cannot be combined with explicit quorum sets";
            return Err(wrong("weight", why.into()));
        }
        if !weights.is_empty() {
            let mut all = vec![1; names.acceptors.len()];
            if all.len() > WEIGHED_LIMIT as usize {
                let why = format!("at most {WEIGHED_LIMIT} acceptors can be weighted");
                return Err(wrong("weight", why));
            }
            for (name, weight) in weights {
                let place = place(name);
                let place =
                    place.ok_or_else(|| wrong("weight", format!("{name:?} is not an acceptor")))?;
                all[place] = *weight;
            }
            let total: u32 = all.iter().sum();
            for (field, asked, sets) in [
                ("phase1", sizes[0], &mut model.promise_sets),
                ("phase2", sizes[1], &mut model.vote_sets),
            ] {
                let need = asked.unwrap_or(total / 2 + 1);
                if need == 0 || need > total {
                    let value = need.into();
                    let most = total;
                    return Err(ModelError::OutOfRange { field, value, most });
                }
                *sets = Sets::weighing(need, &all);
            }
        }
        if let Some(shape) = shape {
            let both = read_shape(shape, &find).map_err(|why| wrong("quorums", why))?;
            [model.promise_sets, model.vote_sets] = both.map(sets);
        }
        if let Some(text) = phase1 {
            let read = read_quorums(text, &find).map_err(|why| wrong("phase1", why))?;
            model.promise_sets = sets(read);
        }
        if let Some(text) = phase2 {
            let read = read_quorums(text, &find).map_err(|why| wrong("phase2", why))?;
            model.vote_sets = sets(read);
        }
        Ok(())
    }
}

/// Returns how many times each acceptor may lose its storage, or `None` if there is no limit.
#[cold]
pub(super) fn budgets(
    forgets: &[(String, u32)],
    model: &Model,
    names: &ModelNames,
) -> Result<Option<Vec<u32>>, ModelError> {
    if forgets.is_empty() {
        return Ok(None);
    }
    if model.mutations.amnesia().is_none() {
        return Err(ModelError::NobodyForgets);
    }
    // An acceptor that is not listed never loses its storage.
    let mut budgets = vec![0; model.acceptors as usize];
    for (name, times) in forgets {
        // Try names before numbers, because an acceptor may be named "2".
        let named = names
            .acceptors
            .iter()
            .position(|acceptor| **acceptor == **name);
        let place = named.or_else(|| name.parse().ok());
        let budget = place.and_then(|place| budgets.get_mut(place));
        *budget.ok_or_else(|| ModelError::NoSuchAcceptor { name: name.clone() })? = *times;
    }
    Ok(Some(budgets))
}

impl Scenario {
    /// Returns a model with this scenario's acceptors and quorums.
    pub(super) fn quorum_model(&self, values: u32, ballots: u32) -> Model {
        let acceptors = self.names(|roles| roles.acceptor).len() as u32;
        let mut model = Model::new(acceptors, values, ballots);
        if let Ok(quorums) = self.setup.quorums() {
            (model.phase1, model.phase2) = (quorums.phase1().into(), quorums.phase2().into());
        }
        model.promise_sets = self.sets(Quorums::promises);
        model.vote_sets = self.sets(Quorums::votes);
        model
    }

    /// Returns whether the scenario removes a server and never restarts it, which is the safe way to deal with a lost
    /// disk.
    pub(super) fn retires(&self, server: ProcessId) -> bool {
        let commands = || self.commands().map(|(_, command)| command);
        commands().any(|its| matches!(its, Command::Reconfigure { change, .. } if change.remove.contains(&server)))
            && !commands().any(|its| *its == Command::Restart { process: server })
    }

    /// Switches on an amnesia rule of the `checked` setup instead of having each crash specify that same loss. The run
    /// stays the same, but now shows its bug, and is safe without it.
    #[doc(hidden)]
    pub fn adopt_amnesia_rule(&mut self, checked: &Setup) {
        for rule in checked.rules() {
            let mut alone = Setup::default();
            alone.set_rule(rule, true);
            let lost = alone.amnesia();
            let differs = |command: &Command| matches!(command, Command::Crash { amnesia, .. } if *amnesia != lost);
            if lost.is_none() || self.commands().any(|(_, command)| differs(command)) {
                continue;
            }
            self.setup.set_rule(rule, true);
            for (_, command) in &mut self.script {
                if let Command::Crash { amnesia, .. } = command {
                    *amnesia = Amnesia::NONE;
                }
            }
        }
    }

    /// For each crash in the scenario that loses stored state, returns the amnesia rule that it breaks. Crashes of
    /// servers that are removed and never restarted do not count.
    pub(super) fn storage_faults(&self) -> impl Iterator<Item = Mutation> {
        self.commands().filter_map(|(_, command)| match command {
            Command::Crash { process, amnesia }
                if !amnesia.is_none() && !self.retires(*process) =>
            {
                match (amnesia.promise, amnesia.vote) {
                    (true, true) => Some(Mutation::Amnesia),
                    (true, false) => Some(Mutation::AmnesiaPromise),
                    (false, true) => Some(Mutation::AmnesiaVote),
                    (false, false) => None,
                }
            }
            _ => None,
        })
    }

    /// Returns the quorums of one phase as bit sets of acceptor numbers. The result is empty if the quorum is just a
    /// size.
    fn sets(&self, phase: fn(&Quorums) -> &Quorum) -> Sets {
        let Ok(quorums) = self.setup.quorums() else {
            return Sets::default();
        };
        let place = |id: ProcessId| {
            let before = quorums.acceptors().iter().take_while(|other| *other != id);
            before.count()
        };
        match phase(&quorums) {
            Quorum::Size(_) => Sets::default(),
            Quorum::Sets(sets) => {
                let bits = |set: &ProcessSet| set.iter().fold(0, |all, id| all | 1 << place(id));
                Sets(sets.iter().map(bits).collect())
            }
            Quorum::Weight { need, .. } => {
                // An acceptor's weight is what it counts for on its own.
                let alone = |id| phase(&quorums).count(&[id].into_iter().collect()).0;
                let weights: Vec<u32> = quorums
                    .acceptors()
                    .iter()
                    .map(|id| alone(id).into())
                    .collect();
                match weights.len() > WEIGHED_LIMIT as usize {
                    // Above `WEIGHED_LIMIT` acceptors, weights cannot be expanded to sets. Return none here: such a
                    // model is rejected elsewhere.
                    true => Sets::default(),
                    false => Sets::weighing((*need).into(), &weights),
                }
            }
        }
    }

    /// Returns the names of the processes whose roles are `wanted`.
    pub(super) fn names(&self, wanted: fn(&crate::simulation::Roles) -> bool) -> Vec<Arc<str>> {
        // Leave out acceptors that join later, because they are not part of the first configuration.
        let ids = self
            .setup
            .ids()
            .filter(|&id| !(self.setup.late.contains(id) && self.setup.spec(id).roles.acceptor));
        let specs = ids
            .map(|id| self.setup.spec(id))
            .filter(|spec| wanted(&spec.roles));
        specs.map(|spec| spec.name.clone()).collect()
    }
}

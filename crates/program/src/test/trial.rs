//! One random run, which depends only on the seed and on its number: a part with faults, and sometimes a fault-free
//! *calm* after it, which tests liveness.

use super::activity::Activity;
use super::calm::{Calm, Ending, Proposing, TIMEOUTS};
use super::gaps::Gaps;
use super::limits::Limits;
use super::random::Random;
use super::recovery::within_minority;
use super::setting::Setting;
use super::sizes::Sizes;
use super::strategy::Strategy;
use super::tempo::Tempo;
use super::workload::Workload;
use super::world::{Action, Labeled, World};
use crate::bounds::AgreementIn;
use crate::counterexample::{Act, Move, Schedule};
use crate::error::ProgramError;
use crate::program::Program;
use crate::property::Property;

/// One in this many runs tests termination.
const TERMINATION_EVERY: u64 = 16;
/// One in this many runs ends with a test of progress, as does each run with reigns.
const PROGRESS_EVERY: u64 = 4;
/// One in this many runs tests the *steady state*, if the limits ask for that: an established leader must answer each
/// command in one round trip.
const STEADY_EVERY: u64 = 64;
/// The maximum number of steps of a calm in a saved counterexample, without and with its ticks.
const MAX_SAVED_CALM: [usize; 2] = [300, 1_500];

/// A run that violates a property.
#[derive(Clone)]
pub struct Finding {
    pub property: Property,
    /// The seed of the program's own random numbers.
    pub seed: u64,
    /// The number of processes, which tells the cluster.
    pub size: usize,
    agreement: AgreementIn,
    pub steps: Vec<Labeled>,
    /// For a liveness violation, the calm that fails after `steps`.
    pub calm: Option<Calm>,
}

/// The result of one part of a run: the part with faults, or the calm.
#[derive(Default)]
pub struct Part {
    pub activity: Activity,
    pub cost: u64,
    pub finding: Option<Finding>,
}

/// The result of a run. Any thread can compute it.
pub struct Trial {
    pub(super) faults: Part,
    pub(super) calm: Part,
    pub(super) gaps: Gaps,
}

impl Trial {
    pub(super) fn run(
        sizes: &Sizes,
        tempo: Tempo,
        limits: &Limits,
        number: u64,
        wants_calm: bool,
    ) -> Result<Self, ProgramError> {
        let (strategy, is_larger) = Strategy::of(number, sizes.usual.traits, limits);
        let (program, mut random) = (&**sizes.get(is_larger), Random::new(limits.seed, number));
        let seed = random.seed();
        if limits.steady_state && number.is_multiple_of(STEADY_EVERY) {
            return Self::steady(program, limits, seed, tempo);
        }
        let mut world = World::start(program, seed, limits.agreement)?;
        let workload = Workload::draw(&world, limits, &mut random);
        let liveness = match strategy {
            // Reigns leave the logs diverged, which is when a protocol is likeliest to stall.
            Strategy::Reigns => Some(Property::Progress),
            _ if number % PROGRESS_EVERY == 1 => Some(Property::Progress),
            _ if number.is_multiple_of(TERMINATION_EVERY) => Some(Property::Termination),
            _ => None,
        }
        .filter(|property| limits.properties.contains(property));
        // The maximum number of the nemesis's steps. Termination is tested without any.
        let longest = match liveness {
            Some(Property::Termination) => 0,
            // Sometimes skip the faults, because a program can also be stuck from the start.
            Some(_) if random.percent(10) => 0,
            Some(_) => 5 + random.below(60),
            None => usize::MAX,
        };
        let mut setting = Setting {
            limits,
            tempo,
            random,
            workload,
        };
        let played = strategy.excuse(strategy.play(&mut world, &mut setting, longest))?;
        let mut gaps = Gaps::of(&world);
        gaps.bursts = played.is_none().into();
        let mut faults = Part {
            activity: std::mem::take(&mut world.activity),
            cost: world.charge(),
            finding: Finding::of_safety(&world, limits, seed),
        };
        faults.activity.runs = 1;
        let calm = liveness.filter(|_| wants_calm && faults.finding.is_none() && played.is_some());
        let calm = calm.map(|property| draw_calm(&world, property, &mut setting));
        let Some(calm) = calm.and_then(|calm| match sizes.counts_restarts {
            true => within_minority(calm, &world),
            false => Some(calm),
        }) else {
            return Ok(Self {
                faults,
                calm: Part::default(),
                gaps,
            });
        };
        // A proposer that must retry by itself needs a proposal before the calm.
        if calm.proposing == Proposing::Never && !world.is_proposing(calm.asked[0]) {
            world.take(Action::Propose(calm.asked[0], calm.value.clone()))?;
        }
        let mut calm = strategy
            .excuse(Part::of_calm(world, calm, limits, seed))?
            .unwrap_or_default();
        calm.cost = calm.cost.saturating_sub(faults.cost);
        Ok(Self { faults, calm, gaps })
    }

    /// Tests the steady state, without faults. Any server may be the leader, so it is enough that one of them answers
    /// commands quickly.
    fn steady(
        program: &Program,
        limits: &Limits,
        seed: u64,
        tempo: Tempo,
    ) -> Result<Self, ProgramError> {
        let (mut faults, mut calm) = (Part::default(), Part::default());
        faults.activity.runs = 1;
        for server in program.ids() {
            let world = World::start(program, seed, limits.agreement)?;
            let part = Part::of_calm(world, Calm::steady(server, seed, tempo), limits, seed)?;
            let is_fast = part.activity.recoveries > 0;
            faults.cost += part.cost;
            faults.activity.add(Activity {
                recoveries: 0,
                ..part.activity
            });
            // A finding with a calm means that this server is slow. A finding without one is a safety violation.
            match part.finding {
                Some(slow) if slow.calm.is_some() => calm.finding = calm.finding.or(Some(slow)),
                finding => faults.finding = finding,
            }
            if is_fast || faults.finding.is_some() {
                calm.finding = None;
                break;
            }
        }
        Ok(Self {
            faults,
            calm,
            gaps: Gaps::default(),
        })
    }
}

impl Part {
    /// Ends a run with a calm. The returned cost is that of the whole run.
    fn of_calm(
        mut world: World,
        calm: Calm,
        limits: &Limits,
        seed: u64,
    ) -> Result<Self, ProgramError> {
        let length = world.steps.len();
        let ending = calm.play(&mut world, &limits.properties)?;
        let recoveries = if calm.property == Property::Progress {
            &mut world.activity.recoveries
        } else {
            &mut world.activity.terminations
        };
        *recoveries += u64::from(ending == Ending::Succeeds);
        let stall = (ending == Ending::Stalls).then(|| Finding {
            property: calm.property,
            seed,
            agreement: limits.agreement,
            size: world.processes.len(),
            steps: world.steps[..length].to_vec(),
            calm: Some(calm),
        });
        Ok(Self {
            finding: Finding::of_safety(&world, limits, seed).or(stall),
            cost: world.charge(),
            activity: world.activity,
        })
    }
}

/// Draws the parameters of a calm: which processes are down, and which propose.
fn draw_calm(world: &World, property: Property, setting: &mut Setting) -> Calm {
    let program = world.program;
    let &mut Setting {
        limits,
        tempo,
        ref mut random,
        ref mut workload,
    } = setting;
    // A test of progress takes down a minority of the acceptors, usually as large as possible. A test of termination
    // takes down at most one learner.
    let mut down = program.having(|roles| {
        if property == Property::Progress {
            roles.acceptor
        } else {
            roles.learner && !roles.proposer
        }
    });
    random.shuffle(&mut down);
    down.truncate(match property {
        Property::Progress if random.percent(75) => down.len().saturating_sub(1) / 2,
        Property::Progress => random.below(down.len().div_ceil(2)),
        _ => usize::from(limits.independent_learners && down.len() > 1),
    });
    let mut asked = program.having(|roles| roles.proposer);
    random.shuffle(&mut asked);
    // At least one proposer must stay up.
    let survivor = asked
        .iter()
        .find(|id| !down.contains(id))
        .unwrap_or(&asked[0])
        .to_owned();
    down.retain(|id| *id != survivor);
    if !program.traits.takes_requests {
        // One proposer retries alone. For progress, the other processes that are only proposers are down.
        let others = asked.iter().filter(|id| {
            property == Property::Progress && program.roles(**id).names().count() == 1
        });
        down.extend(others.filter(|id| **id != survivor));
        asked = vec![survivor];
    }
    asked.retain(|id| !down.contains(id));
    down.sort_unstable();
    Calm {
        property,
        proposing: match property {
            Property::Progress if limits.proposes_once => Proposing::Never,
            _ => Proposing::Usual,
        },
        value: workload.last(world, survivor, random),
        down,
        asked,
        needs_all_learners: limits.independent_learners,
        seed: random.seed(),
        tempo,
        patience: limits.patience,
        timeouts: TIMEOUTS,
    }
}

impl Finding {
    /// Plays a run that is only a calm, and returns it if it violates a property.
    pub fn of_calm(
        program: &Program,
        calm: Calm,
        limits: &Limits,
    ) -> Result<Option<Self>, ProgramError> {
        let world = World::start(program, 0, limits.agreement)?;
        Ok(Part::of_calm(world, calm, limits, 0)?.finding)
    }

    fn of_safety(world: &World, limits: &Limits, seed: u64) -> Option<Self> {
        Some(Self {
            property: world.violation(&limits.properties)?,
            seed,
            agreement: limits.agreement,
            size: world.processes.len(),
            steps: world.steps.clone(),
            calm: None,
        })
    }

    /// Replays `steps` with this finding's seed. Returns the run and, if the same property is violated, the number of
    /// steps that lead to the violation.
    pub fn retry<'a>(
        &self,
        program: &'a Program,
        steps: &[Labeled],
    ) -> Result<(World<'a>, Option<usize>), ProgramError> {
        let mut world = World::start(program, self.seed, self.agreement)?;
        let violated = self.replay(&mut world, steps)?;
        let length = world.steps.len();
        let recurs = match &self.calm {
            Some(calm) => {
                world.monitor.violations.is_empty()
                    && calm.play(&mut world, Property::ALL)? == Ending::Stalls
            }
            None => violated == Some(self.property),
        };
        Ok((world, recurs.then_some(length)))
    }

    /// Takes `steps` up to the first violation that matters, and returns that.
    fn replay(
        &self,
        world: &mut World,
        steps: &[Labeled],
    ) -> Result<Option<Property>, ProgramError> {
        // An exception or a failed assertion also ends the replay, because the process cannot go on after it.
        let ends = [self.property, Property::Exception, Property::Assertion];
        for (label, action) in steps {
            world.repeat(*label, action.clone())?;
            if world.violation(&ends).is_some() {
                break;
            }
        }
        Ok(world.violation(&ends))
    }

    /// Converts the run to a schedule for the simulator.
    pub fn schedule(&self, program: &Program) -> Result<Schedule, ProgramError> {
        let mut world = World::start(program, self.seed, self.agreement)?;
        world.moves = Some(Vec::new());
        self.replay(&mut world, &self.steps)?;
        let mut length = world.moves.as_ref().map_or(0, Vec::len);
        if let Some(calm) = &self.calm {
            calm.play(&mut world, Property::ALL)?;
        }
        let mut moves = world.moves.unwrap_or_default();
        let has_faults = length > 0 || self.calm.as_ref().is_some_and(|calm| !calm.down.is_empty());
        // A test of the steady state has no faults, and all its moves are the counterexample. Any other calm begins
        // with the loss of the messages in flight, and the crashes of the processes that are down.
        if self
            .calm
            .as_ref()
            .is_some_and(|it| it.proposing == Proposing::Steady)
        {
            length = moves.len();
        } else if let Some(calm) = &self.calm {
            let is_tick =
                |step: &Move| matches!(step.act, Act::Timeout(_)) && step.sends.is_empty();
            let end = (length..moves.len())
                .filter(|&index| !is_tick(&moves[index]))
                .take(MAX_SAVED_CALM[0])
                .last();
            moves.truncate(
                end.map_or(length, |end| end + 1)
                    .min(length + MAX_SAVED_CALM[1]),
            );
            let faults = has_faults
                .then_some(Act::DropAll)
                .into_iter()
                .chain(calm.down.iter().map(|id| Act::Crash(*id)));
            let total = moves.len();
            moves.splice(length..length, faults.map(Move::from));
            if self.property == Property::Termination {
                length = total;
            }
        }
        let cause = self
            .calm
            .as_ref()
            .and_then(|calm| calm.stall(program, has_faults));
        Ok(Schedule {
            property: self.property,
            seed: self.seed,
            moves,
            length,
            cause,
            is_endless: self.calm.is_some(),
        })
    }
}

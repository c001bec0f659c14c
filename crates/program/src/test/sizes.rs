//! Decides on how many servers a program is tested, unless the user has decided.
//!
//! With three servers, a leader and any one other form a majority, which hides mistakes in counting. So some runs have
//! five. But a program with a fixed quorum is not wrong for failing on another size. Such a program shows in runs without
//! faults: on five servers, two of them decide alone, or on three servers, it needs all three.

use std::rc::Rc;

use super::calm::{Calm, Ending};
use super::tempo::Tempo;
use super::world::World;
use crate::bounds::AgreementIn;
use crate::file::servers;
use crate::program::Program;
use crate::property::Property;

/// The clusters of a test.
#[derive(Clone)]
pub struct Sizes {
    pub usual: Rc<Program>,
    pub larger: Option<Rc<Program>>,
    /// Why a size is left out, as a sentence.
    pub left_out: Option<&'static str>,
    /// Whether a restarted server counts among the failed ones.
    pub counts_restarts: bool,
}

/// Returns whether the first `up` servers decide while the others are down.
fn decides(program: &Program, up: usize, tempo: Tempo) -> bool {
    let calm = Calm::among(program, up, tempo);
    World::start(program, 0, AgreementIn::Always).is_ok_and(|mut world| {
        // A program that never replies decides by committing.
        calm.play(&mut world, Property::ALL).is_ok_and(|ending| {
            ending == Ending::Succeeds
                || !program.traits.uses_reply && world.activity.longest_log > 0
        })
    })
}

impl Sizes {
    pub fn only(usual: Rc<Program>) -> Self {
        Self {
            usual,
            larger: None,
            left_out: None,
            counts_restarts: false,
        }
    }

    /// Adds five servers to three, as far as the program suits each.
    pub fn suiting(three: Rc<Program>, tempo: Tempo) -> Self {
        let without = |program, why| Self {
            left_out: Some(why),
            ..Self::only(program)
        };
        let Some(five) = three
            .on_cluster(servers(5))
            .ok()
            .filter(|five| decides(five, 5, tempo))
        else {
            return without(
                three,
                "Five servers were not tested, because they decide nothing even without faults (use --servers 5).",
            );
        };
        // A quorum that grows with the cluster is not fixed, but wrong.
        let is_fixed = || {
            three
                .on_cluster(servers(9))
                .is_ok_and(|nine| decides(&nine, 2, tempo))
        };
        if decides(&five, 2, tempo) && is_fixed() {
            return without(
                three,
                "Five servers were not tested, because two of them decide alone, as if the program were written for three (use --servers 5).",
            );
        }
        if !three.traits.counts_servers && !decides(&three, 2, tempo) && decides(&five, 3, tempo) {
            return without(
                five.into(),
                "Three servers were not tested, because two of them cannot decide, as if the program were written for five (use --servers 3).",
            );
        }
        Self {
            larger: Some(five.into()),
            ..Self::only(three)
        }
    }

    /// Returns the larger cluster if that is wanted and there is one.
    pub fn get(&self, is_larger: bool) -> &Rc<Program> {
        self.larger
            .as_ref()
            .filter(|_| is_larger)
            .unwrap_or(&self.usual)
    }
}

//! Selects the variables of a user's program that the picture of the cluster shows for a process, and formats their
//! values.

use paxos_sim::base::{Ballot, Phrase, ProcessId, Roles, Token, Value, Vote, phrase, shorten};
use paxos_sim::simulation::Cluster;

use crate::program::Program;
use crate::protocol::Programmed;
use crate::reply::Variable;

/// The maximum length of a shown value, in characters.
pub const LONG: usize = 40;
/// The maximum length of a value where space is tight, in characters.
pub const BRIEF: usize = 10;

/// Returns a placeholder vote that is drawn in this hue (color index). A vote without a ballot takes its hue from the
/// number of its value.
pub fn vote(hue: usize) -> Vote {
    Vote {
        ballot: Ballot::NONE,
        value: Value(hue as u32),
    }
}

pub fn value(text: &str) -> Phrase {
    phrase![Token::Value(shorten(text, LONG))]
}

/// Returns the names of the variables that processes with these roles have used in a sample run (see `find_rows`).
fn rows(program: &Program, roles: Roles) -> &[String] {
    let mut all = program.rows.get().into_iter().flatten();
    all.find(|it| it.0 == roles).map_or(&[], |it| &it.1)
}

/// Returns the variables that a process uses, starting with those typical of its role. A large record is listed by its
/// fields. A crashed process has only those on `disk`.
pub fn used_variables(cluster: &Cluster<Programmed>, id: ProcessId) -> Vec<&Variable> {
    let (Some(process), rows) = (
        cluster.process(id),
        rows(&cluster.config().program, cluster.roles(id)),
    ) else {
        return Vec::new();
    };
    let all = process
        .node
        .variables
        .iter()
        .flat_map(|it| it.rows())
        .filter(|it| process.up || it.is_on_disk());
    let others = all
        .clone()
        .filter(|it| !rows.contains(&it.name) && process.node.changed.contains(&it.name));
    all.filter(|it| rows.contains(&it.name))
        .chain(others)
        .collect()
}

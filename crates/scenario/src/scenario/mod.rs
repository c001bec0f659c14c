//! Scenarios: a cluster, where its processes stand, and what happens to it.
//!
//! A scenario is a JSON file; the built-in ones are such files too. Reading checks everything
//! before anything runs, and an error is one sentence that names the field by its path, with line
//! and column. What a file may not exceed is in [`limits`].
//!
//! | field | what it says | unless given |
//! |---|---|---|
//! | `version` | 1 | an error |
//! | `id`, `title`, `summary` | what it is called and shows | empty |
//! | `protocol` | `paxos`; `first-vote`: each acceptor votes once, for the first value that it gets; or `multi-paxos`: a log, whose values are commands such as `set x 1`, `get x`, `add x 1` and `cas x 1 2` (the same text is the same command, asked for again, unless `#2` or so is behind it) | `paxos` |
//! | `seed` | where the one generator starts | 0 |
//! | `processes` | `id`, `roles`, and maybe `x` (0 to 1,000) and `y` (0 to 600) of each; `late`: whether it joins only when the script says so, which an acceptor can only with a `window` | an error; it is there from the start |
//! | `quorum` | `phase1`, `phase2`: sizes, lists of sets, or text such as `A,B\|C,D`; `weights` of acceptors; or the `shape` of both phases, such as `grid: A,B\|C,D` | majorities |
//! | `network` | `delay` in ms as `[40, 80]`, `loss` and `duplicate` from 0 to 1, `hold` | 40 to 80 ms, nothing lost, doubled or held |
//! | `rules` | `break`, `variants`: names of [`Mutation`](crate::protocol::single::Mutation)s, of a log those of [its own](crate::protocol::multi::Mutation); `nack`; `prepareTo`: `all` or `majority` | Paxos; `true`; `all` |
//! | `retry` | `timeout` in ms, `backoff`: `none`, `fixed` or `random` | 400 ms; `none` |
//! | `heartbeat` | of `multi-paxos`: the time between two heartbeats of a leader, in ms, less than the `timeout` of `retry`; whoever hears none for that long and a random time more wants to lead | nobody leads before it is asked for something |
//! | `workload` | of `multi-paxos`: every client keeps sending commands, each this many ms after the reply to its previous one | clients send only what they are given |
//! | `window` | of `multi-paxos`: the membership can change, and a change takes effect this many slots after its own | the acceptors are fixed |
//! | `lease` | of `multi-paxos` with `heartbeat`: a leaseholder answers reads itself; `duration` and `clockError` in ms | reads go through the log |
//! | `script` | what is done: `at`, `do`, and what that needs; `join` lets a `late` process in, `cancel` drops an `entry` of the script, counted from 0, or all that is left | nothing is done |
//! | `asked` | what somebody did while it ran: as `script`, and each `after` so many events | nothing was done |
//! | `notes` | `at` or `on` (`chosen`, `adopted`, `learned`, `violation`), `title`, `text`; in both `{P}` is the name of `P`, `{P.value}` the value that the script has it propose; `about`: what the note speaks of, processes by `id` and messages by `kind`, `from`, `to` and `nth` | none |
//! | `narration` | notes that stay with their events, a title and a trimmed start and end; [`Narration::parse`] reads it | the timed `notes` apply |
//! | `expect` | what comes out: `chosen`, `learned`, `violation`, where `null` is none; of `multi-paxos` also `log`, the chosen command of each slot, and `answered`, whether clients have all their replies | nothing fails |
//! | `until` | when the run ends, in ms | 60,000 |
//! | `$schema` | where `schema/scenario.schema.json` is, for editors; nothing is read from there | |

mod beats;
mod changes;
#[doc(hidden)]
pub mod fields;
mod file;
#[doc(hidden)]
pub mod json;
mod layout;
mod library;
pub mod limits;
mod narration;
mod play;
mod played;
mod quorums;
mod refer;
mod replace_value;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod schema;
mod script;
mod settings;
#[doc(hidden)]
pub mod sniff;
mod story;
mod write;

use std::fmt;

use crate::protocol::Protocol;
use crate::simulation::{Cluster, Command, Millis, Setup, SetupError};

pub use crate::simulation::Asked;
pub use beats::{About, Beat, LeftOut, Story, Watch, reading};
#[doc(hidden)]
pub use layout::sine;
pub use layout::{PLANE_HEIGHT, PLANE_WIDTH, Place, tidy};
#[doc(hidden)]
pub use library::COURSE;
pub use library::{BUILT_IN, FIRST, GROUPS, LESSONS, LIVE, Lesson, built_in, first};
pub use narration::{Anchor, EventNote, Narration};
pub use play::{Limit, Meter, PlayError, Reached};
pub use played::Played;
#[doc(hidden)]
pub use quorums::read as read_quorum;
pub use story::{Expect, Expected, Missed, Note, Occasion, Subject, When};

/// The id of a scenario that plays a validated trace.
pub const TRACE: &str = "judged-log";

/// A scenario that was read and found sound.
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// A short name, as in `?scenario=hello`.
    pub id: String,
    /// What it is called.
    pub title: String,
    /// What it shows, in a sentence or two.
    pub summary: String,
    /// The cluster.
    pub setup: Setup,
    /// Where each process stands, in the order of `setup.processes`.
    pub places: Vec<Place>,
    /// What is done to the cluster, and when.
    pub script: Vec<(Millis, Command)>,
    /// What somebody asked for while it ran, in that order.
    pub asked: Vec<Asked>,
    /// What there is to read, and when.
    pub notes: Vec<Note>,
    /// What is to come out.
    pub expect: Expect,
    /// When the run ends, if something is left to happen then.
    pub until: Millis,
}

/// Why a text is no scenario: one sentence that names the field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError(pub String);

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for ScenarioError {}

impl Scenario {
    /// Drops the notes and expectations: the cluster is another one from now on. The title says so.
    pub fn forget_story(&mut self) {
        const CHANGED: &str = ", changed";
        self.expect = Expect::default();
        // Where no story was told, the title promises none, and stays.
        if self.notes.is_empty() {
            return;
        }
        self.notes.clear();
        // A title that grew beyond the limit could not be read again.
        let title = self.title.chars();
        self.title = title.take(limits::TITLE - CHANGED.len()).collect();
        self.title += CHANGED;
    }

    /// A cluster at time 0, with the script still to come.
    ///
    /// # Errors
    /// If the setup is unsound, which a scenario that was read is not.
    pub fn cluster(&self) -> Result<Cluster, SetupError> {
        self.cluster_of()
    }

    /// The same with the protocol `P`, whichever one the scenario names.
    pub(crate) fn cluster_of<P: Protocol>(&self) -> Result<Cluster<P>, SetupError> {
        Ok(self.scripted(Cluster::of_protocol(&self.setup)?))
    }

    /// Schedules the script in a new cluster.
    pub(crate) fn scripted<P: Protocol>(&self, mut cluster: Cluster<P>) -> Cluster<P> {
        cluster.schedule_all(self.script.iter().cloned());
        for asked in &self.asked {
            cluster.schedule_after(asked.clone());
        }
        cluster
    }

    /// All commands of the script, and then all that was asked for.
    pub fn commands(&self) -> impl Iterator<Item = (Millis, &Command)> {
        let script = self.script.iter().map(|(at, command)| (*at, command));
        script.chain(self.asked.iter().map(|asked| (asked.at, &asked.command)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_scenario_can_be_read_again_however_long_its_title_is() {
        let mut scenario = built_in("hello").unwrap();
        scenario.title = "ż".repeat(limits::TITLE);
        scenario.forget_story();
        assert!(scenario.title.ends_with("ż, changed"));
        assert_eq!(scenario.title.chars().count(), limits::TITLE);
        assert_eq!(Scenario::parse(&scenario.to_json()).as_ref(), Ok(&scenario));
        let before = scenario.clone();
        scenario.forget_story();
        assert_eq!(scenario, before, "once");
    }

    #[test]
    fn a_command_by_itself_says_what_is_wrong_with_it() {
        let hello = built_in("hello").unwrap();
        let wrong = |name, needs| hello.command(name, needs).unwrap_err().to_string();
        let crash = wrong("crash", r#"{"process": "Z"}"#);
        assert_eq!(
            crash,
            "crash.process is \"Z\", but there is no such process"
        );
        let known = wrong("dance", "{}");
        assert!(
            known.starts_with("the command is \"dance\", but must be propose, "),
            "{known}"
        );
        assert!(wrong("heal", "{").starts_with("heal is not valid JSON: "));
    }
}

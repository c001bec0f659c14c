//! Scenarios: JSON files that describe a cluster, its layout on the screen, and a script of commands to run on it.
//!
//! The built-in scenarios are such files too. [`Scenario::parse`] validates everything before anything runs. An error
//! is one sentence that names the field by its path, with line and column. [`limits`] has the maximum sizes.
//!
//! | field | meaning | default |
//! |---|---|---|
//! | `version` | 1 | required |
//! | `id`, `title`, `summary` | the scenario's name, and what it demonstrates | empty |
//! | `protocol` | `paxos`; `first-vote`, in which each acceptor votes only for the first value that it receives; or `multi-paxos`, a replicated log of commands such as `set x 1`, `get x`, `add x 1` and `cas x 1 2` (equal texts are retries of one command, unless a suffix such as `#2` distinguishes them) | `paxos` |
//! | `seed` | the seed of the random generator | 0 |
//! | `processes` | for each, `id`, `roles`, and optionally `x` (0 to 1,000), `y` (0 to 600) and `late`; a late process is absent until the script adds it, which for an acceptor needs a `window` | required |
//! | `quorum` | `phase1` and `phase2` as sizes, lists of sets, or text such as `A,B\|C,D`; `weights` of acceptors; or the `shape` of both phases, such as `grid: A,B\|C,D` | majorities |
//! | `network` | `delay` in ms, as in `[40, 80]`; the probabilities `loss` and `duplicate`; `hold` to hold every message; `hand` for manual delivery | 40 to 80 ms, no faults |
//! | `rules` | `break` and `variants`, which list names of [single-decree](crate::protocol::single::Mutation) or [Multi-Paxos](crate::protocol::multi::Mutation) mutations; `nack`; `prepareTo`, which is `all` or `majority` | none; `true`; `all` |
//! | `retry` | `timeout` in ms; `backoff`, which is `none`, `fixed` or `random` | 400 ms; `none` |
//! | `heartbeat` | Multi-Paxos only: the interval of a leader's heartbeats in ms, which must be less than `retry.timeout`; a server that hears none for the timeout plus a random time starts an election | a server tries to lead only when it gets a command |
//! | `workload` | Multi-Paxos only: every client keeps sending commands, and waits this many ms after each reply | clients send only the commands that they are given |
//! | `window` | Multi-Paxos only: allows membership changes, which take effect this many slots after the slot in which they are chosen | the acceptors are fixed |
//! | `lease` | Multi-Paxos with `heartbeat` only: a leaseholder answers reads locally; `duration` and `clockError` in ms | reads go through the log |
//! | `script` | commands, each with a time `at`, a kind `do` and that kind's arguments; `join` adds a `late` process, and `cancel` drops one `entry` of the script (counted from 0) or all remaining ones | none |
//! | `asked` | commands that a user gave during a run: like `script`, and each comes `after` a number of events | none |
//! | `notes` | captions, each with a time `at` or a trigger `on` (`chosen`, `adopted`, `learned`, `violation`), a `title` and a `text`, in which `{P}` is the name of `P` and `{P.value}` its scripted value; `about` lists processes to highlight by `id`, and messages by `kind`, `from`, `to` and `nth` | none |
//! | `narration` | notes that are attached to events, a title, and a trimmed start and end; [`Narration::parse`] reads it | the timed `notes` apply |
//! | `expect` | the expected outcome: `chosen`, `learned` and `violation`, where `null` means none; for Multi-Paxos also `log`, the chosen command of each slot, and `answered`, whether all client commands have replies | no invariant is violated |
//! | `until` | the time at which the run ends, in ms | 60,000 |
//! | `lesson` | the exercise of a built-in scenario; like a note's `show`, it has no effect in other files | none |
//! | `$schema` | the location of `schema/scenario.schema.json`, for editors; it is never fetched | |

mod authoring;
mod ballots;
mod changes;
mod course;
mod expect;
#[doc(hidden)]
pub mod fields;
mod file;
#[doc(hidden)]
pub mod guide;
#[doc(hidden)]
pub mod json;
mod layout;
mod library;
pub mod limits;
mod lookup;
mod narration;
mod notes;
mod placeholders;
mod play;
mod played;
mod quorums;
mod replace_value;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod schema;
mod script;
mod settings;
#[doc(hidden)]
pub mod sniff;
mod stops;
#[doc(hidden)]
pub mod suggest;
#[doc(hidden)]
pub mod text;
mod view;
#[doc(hidden)]
pub mod wording;
mod write;

use std::fmt;

use crate::protocol::Protocol;
use crate::simulation::{Cluster, Command, Millis, Setup, SetupError};

pub use crate::simulation::Asked;
#[doc(hidden)]
pub use authoring::Authoring;
#[doc(hidden)]
pub use changes::free_name;
pub use course::Lesson;
pub use expect::{Expect, Expected, Missed};
#[doc(hidden)]
pub use layout::sine;
pub use layout::{PLANE_HEIGHT, PLANE_WIDTH, Place, tidy};
pub use library::{BUILT_IN, FIRST, GROUPS, LESSONS, LIVE};
#[doc(hidden)]
pub use library::{COURSE, IDS};
pub use lookup::{built_in, first};
pub use narration::{Anchor, EventNote, Narration, Origin};
pub use notes::{Note, Occasion, Subject, When};
pub use play::{Limit, Meter, PlayError, Reached};
pub use played::Played;
#[doc(hidden)]
pub use quorums::read as read_quorum;
pub use stops::{About, Beat, LeftOut, Story, Watch, reading};
#[doc(hidden)]
pub use view::View;

/// The id of a scenario that replays a *trace*: a log of protocol events from the user's own implementation.
pub const TRACE: &str = "judged-log";

/// A cluster's setup and layout, a script of commands, and captions and expectations for the resulting run.
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// A short identifier, as in `?scenario=hello`.
    pub id: String,
    /// The title that the user sees.
    pub title: String,
    /// A sentence or two about what the scenario demonstrates.
    pub summary: String,
    /// The cluster's protocol, processes, quorums, network and rules.
    pub setup: Setup,
    /// The screen position of each process, in the order of `setup.processes`.
    pub places: Vec<Place>,
    /// The scheduled commands, with their times.
    pub script: Vec<(Millis, Command)>,
    /// The commands that a user gave during a recorded run, in order. Besides its time, each has the number of events
    /// before it, which orders it within its millisecond.
    pub asked: Vec<Asked>,
    /// The captions that explain the run.
    pub notes: Vec<Note>,
    /// The expected outcome of the run.
    pub expect: Expect,
    /// The time at which the run ends, even if steps are still pending.
    pub until: Millis,
}

/// The reason why a scenario, share link or saved session is invalid, as one sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError(pub String);

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for ScenarioError {}

/// The start of a challenge's title.
pub(crate) const CHALLENGE: &str = "Challenge: ";
/// The end of the title of a lesson that the user has changed.
const CHANGED: &str = ", changed";

impl Scenario {
    /// Drops the notes and expectations, for use when a change has made them untrue. If there were notes, appends ",
    /// changed" to the title.
    pub fn forget_story(&mut self) {
        self.expect = Expect::default();
        // Without notes, the title describes no particular run and can stay.
        if self.notes.is_empty() {
            return;
        }
        self.notes.clear();
        // Truncate the title first, because the scenario could not be parsed again if the title exceeded the limit.
        let title = self.title.chars();
        self.title = title.take(limits::TITLE - CHANGED.len()).collect();
        self.title += CHANGED;
    }

    /// Creates the scenario's cluster at time 0, with the script scheduled.
    ///
    /// # Errors
    /// Fails if the setup is invalid, which cannot happen for a scenario from [`Scenario::parse`].
    pub fn cluster(&self) -> Result<Cluster, SetupError> {
        self.cluster_of()
    }

    /// Like [`Scenario::cluster`], but with the protocol `P`, whichever protocol the scenario names.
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

    /// Returns the script's commands followed by the recorded user commands, with their times.
    pub fn commands(&self) -> impl Iterator<Item = (Millis, &Command)> {
        let script = self.script.iter().map(|(at, command)| (*at, command));
        script.chain(self.asked.iter().map(|asked| (asked.at, &asked.command)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marking_a_long_title_as_changed_stays_within_the_limit() {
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
    fn an_invalid_single_command_gets_a_specific_error() {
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

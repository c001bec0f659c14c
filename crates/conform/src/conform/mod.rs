//! Trace validation: checks whether a trace of someone's implementation is a safe run of Paxos or Multi-Paxos.
//!
//! A *trace* is a file in which each process records its steps, at least its promises and votes. (A *vote* is an
//! accepted proposal, and a *ballot* is a proposal number.) Feed the file to a [`Reader`], which returns the parsed
//! trace as a [`Log`]. Then call [`Answer::of`] for the verdict. `docs/conform.md` describes the formats.
//!
//! # What is checked
//!
//! Implementations differ from Lamport's rules in many safe ways, so the validator does not replay the trace on a
//! reference implementation. It checks the four facts that the safety proof of Paxos uses:
//!
//! 1. A promise is true. If it is for ballot *p* and reports a vote in ballot *c*, the acceptor cast that vote and
//!    never votes between *c* and *p*.
//! 2. A ballot carries one value per slot.
//! 3. That value is the one of the highest vote that a quorum of earlier promises reports, if they report any.
//! 4. A learned value has a quorum of votes in one ballot.
//!
//! Together they imply that once a value is chosen, every higher ballot carries the same value.
//!
//! # Ordering the steps
//!
//! Processes share no clock, so only the order of each process's own lines counts. For "earlier" in the third fact, the
//! validator must find an interleaving in which every step follows the steps that justify it. Trace validation with TLC
//! searches for one (Cirstea, Kuppe, Loillier and Merz, *Validating Traces of Distributed Programs Against TLA+
//! Specifications*, 2024). Paxos needs no search. A message stays sent, so a justified step stays justified, and each
//! process can simply take its next step as soon as it is justified. If all processes get stuck, no other order would
//! have helped.
//!
//! # Missing lines
//!
//! A trace may be rotated or truncated. A step that the trace does not justify is a *finding*. The [`Verdict`] is a
//! violation only if no missing line could explain the finding, or the user has declared the trace complete. Otherwise
//! it is undecided, and the answer says what to record or declare.
//!
//! # The three stages
//!
//! - `reading` parses the supported formats into one list of steps, and numbers the ballots, slots and values.
//! - `checking` indexes the steps, checks the rules of acceptors, proposers and learners, orders the steps, and picks
//!   the finding to report.
//! - `reporting` describes that finding, names the [`Mutation`](crate::protocol::Mutation) (broken rule) that is its
//!   likely cause, and turns the trace into a scenario that the simulator can play.
//!
//! # Not checked
//!
//! Liveness and the order in which replicas execute commands are not checked. Declared membership changes are taken on
//! trust. Registers that change their value, such as CASPaxos, are not supported.

mod checking;
mod reading;
mod reporting;

pub use reading::detect::is_log;
pub use reading::reader::{FileError, LINE_LIMIT, LINES, ReadError, Reader, SIZE_LIMIT};
pub use reading::trace::Log;
pub use reporting::answer::{Answer, Choice, HarmShape, Judging, Related, Verdict};
pub use reporting::play::SCENARIO;

//! The sentences, labels and counts that the web page shows about a run. A *note* is a caption that a lesson's author
//! wrote for one point of the run.
//!
//! | file | purpose |
//! |---|---|
//! | `events` | which events get a row in the event list, and its text |
//! | `acts` | in manual delivery, where the user picks each message that arrives: the possible actions and their effects |
//! | `commentary` | generated captions about the latest event, which are shown while no note is |
//! | `turning_points` | the sandbox's caption: one short sentence about the latest event that changed the run's course |
//! | `conflict` | finds the step that caused two values to be chosen |
//! | `narration` | the caption that replaces a lesson's notes once the user has intervened: what they did, and what followed |
//! | `counts` | the cost of a run: its messages, their bytes, and the message delays until a value is chosen |
//! | `pseudocode` | each protocol's pseudocode, and the lines that an event executed |
//! | `terms` | rewords the model checker's errors, by replacing option names with the page's labels |
//! | `ticks` | treats consecutive idle timers as one step |
//! | `title` | the titles of the browser tab and of a run's branches, and the list of broken or varied protocol rules |
//! | `wrong_line` | finds the event at which a trace from the user's own implementation violates Paxos |

pub mod acts;
pub mod broadcasts;
#[doc(hidden)]
pub mod commentary;
#[doc(hidden)]
pub mod conflict;
pub mod counts;
pub mod events;
pub mod narration;
pub(crate) mod progress;
pub mod pseudocode;
pub mod terms;
pub mod ticks;
pub mod title;
#[doc(hidden)]
pub mod turning_points;
pub mod verbatim;
pub mod wrong_line;

//! The sentences, labels and counts that the page shows about a run.
//!
//! | file | purpose |
//! |---|---|
//! | `events` | the rows of the event list |
//! | `acts` | the possible actions in manual delivery, and their outcomes |
//! | `commentary` | the automatic captions before and between a run's notes |
//! | `narration` | a lesson's caption after the user has changed its run |
//! | `counts` | the numbers of messages, bytes and message delays |
//! | `pseudocode` | each protocol's pseudocode, and the lines that an event ran |
//! | `terms` | the model checker's errors in the page's words |
//! | `title` | the titles of the document and of branches, and the list of changed rules |
//! | `wrong_line` | the event at which a validated trace violates Paxos |

pub mod acts;
#[doc(hidden)]
pub mod commentary;
pub mod counts;
pub mod events;
pub mod narration;
pub mod pseudocode;
pub mod terms;
pub mod title;
pub mod wrong_line;

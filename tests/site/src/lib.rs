//! The harness of the end-to-end tests, which drive the built site in a real browser.
//!
//! A test passes a closure to [`browser_test`] and gets a [`Page`]. It then acts like a user (clicks a button by its
//! accessible name, drags a process, types) and waits for what a user would see. Each test has its own web server and
//! starts with empty browser storage. Any unexpected console message fails the test. A failing test prints the actions
//! that it performed, the state of the page and the path of a screenshot.
//!
//! Browser-specific code is in `chromium`, `firefox` and `webkit`, and `engine` selects one of them. Everything else
//! uses W3C WebDriver.

mod blog;
mod chromium;
mod connection;
mod controls;
mod driver;
mod engine;
mod firefox;
mod gestures;
mod host;
mod page;
mod pool;
mod runner;
mod serve;
mod site;
mod stage;
mod webkit;

pub use blog::Blog;
pub use driver::built_site;
pub use gestures::{Pointer, key};
pub use host::Host;
pub use page::{Page, State};
pub use runner::{browser_test, browser_test_on, skipped_in_webkit};
pub use serve::Serve;
pub use site::{Site, course, lesson_number, next_lesson, repository};
pub use stage::{EventRow, Message, MessageMarker, Point};

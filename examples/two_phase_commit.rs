//! Two-phase commit, written with the `Actor` trait for custom protocols. The coordinator crashes at the worst moment,
//! so the participants block until it returns.
//!
//! `cargo run --example two_phase_commit > commit.svg` writes the run as an animated SVG. Built for
//! `wasm32-unknown-unknown`, the example animates the run in a web page instead.

use std::error::Error;
use std::sync::Arc;

use paxos_playground::base::{Amnesia, ProcessId, Roles, Value, Vocabulary};
use paxos_playground::history::Run;
use paxos_playground::protocol::TimerName;
use paxos_playground::protocol::actor::{Actor, Actors, Step};
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Command, Millis, Network, ProcessSpec, Setup};

const COORDINATOR: ProcessId = ProcessId(0);
const PARTICIPANT: Roles = Roles::ACCEPTOR;
const TIMEOUT: TimerName = TimerName("timeout");

/// The messages of both phases.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// Asks whether a participant can commit a transaction.
    Prepare(Value),
    /// The participant can commit, and gives up its right to abort.
    Yes,
    /// Whether the transaction commits.
    Decision(bool),
}

/// The coordinator or a participant. Only `votes` is lost in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Site {
    is_coordinator: bool,
    transaction: Option<Value>,
    votes: Vec<ProcessId>,
    /// Whether the transaction commits, once that is known.
    pub commits: Option<bool>,
}

impl Site {
    fn decide(&mut self, commits: bool, step: &mut Step<Message>) {
        self.commits = Some(commits);
        step.cancel_timer(TIMEOUT);
        step.broadcast(PARTICIPANT, &Message::Decision(commits));
    }
}

impl Actor for Site {
    type Message = Message;

    fn new(roles: Roles) -> Self {
        Self {
            is_coordinator: roles.proposer,
            ..Self::default()
        }
    }

    fn on_start(&mut self, step: &mut Step<Message>) {
        if self.is_coordinator && self.transaction.is_some() {
            step.say("sends the decision on its disk, or aborts if there is none");
            self.decide(self.commits == Some(true), step);
        }
    }

    fn on_request(&mut self, transaction: Value, step: &mut Step<Message>) {
        if self.transaction.is_none() {
            self.transaction = Some(transaction);
            step.say("asks every participant to prepare");
            step.broadcast(PARTICIPANT, &Message::Prepare(transaction));
            step.set_timer(TIMEOUT, 300);
        }
    }

    fn on_message(&mut self, from: ProcessId, message: &Message, step: &mut Step<Message>) {
        match *message {
            Message::Prepare(transaction) => {
                self.transaction = Some(transaction);
                step.send(from, Message::Yes);
            }
            Message::Yes if self.commits.is_none() && !self.votes.contains(&from) => {
                self.votes.push(from);
                if self.votes.len() == step.peers(PARTICIPANT).len() {
                    step.say("has every vote, and commits");
                    self.decide(true, step);
                }
            }
            Message::Yes => {}
            Message::Decision(commits) => self.commits = Some(commits),
        }
    }

    fn on_timer(&mut self, _: TimerName, step: &mut Step<Message>) {
        if self.is_coordinator && self.commits.is_none() {
            step.say("lacks a vote, and aborts");
            self.decide(false, step);
        }
    }

    fn on_crash(&mut self) {
        self.votes.clear();
    }

    fn fields(&self, names: &dyn Vocabulary) -> Vec<(&'static str, Option<String>)> {
        let outcome = self
            .commits
            .map(|it| if it { "commit" } else { "abort" }.into());
        let prepared = self.transaction.map(|it| names.value_text(it));
        match self.is_coordinator {
            true => vec![("outcome", outcome)],
            false => vec![("ready", prepared), ("outcome", outcome)],
        }
    }

    fn label(message: &Message, names: &dyn Vocabulary) -> String {
        match message {
            Message::Prepare(transaction) => format!("Prepare {}", names.value_text(*transaction)),
            Message::Yes => "Yes".into(),
            Message::Decision(true) => "Commit".into(),
            Message::Decision(false) => "Abort".into(),
        }
    }
}

/// Starts a run with a coordinator and three participants, in which a transaction begins at once. Messages take 50 ms.
///
/// # Errors
/// Fails if the setup is invalid.
pub fn begin() -> Result<Run<Actors<Site>>, Box<dyn Error>> {
    let process = |name: &str| ProcessSpec {
        name: name.into(),
        roles: if name == "T" {
            Roles::PROPOSER
        } else {
            PARTICIPANT
        },
    };
    let setup = Setup {
        processes: ["T", "A", "B", "C"].map(process).into(),
        network: Network::with_delay(50, 50)?,
        ..Setup::default()
    };
    let (process, value) = (COORDINATOR, "order".into());
    let mut scenario = Scenario::new(
        setup,
        vec![(Millis(0), Command::Propose { process, value })],
    );
    scenario.title = "Two-phase commit".into();
    Ok(Run::of_protocol(Arc::new(scenario))?)
}

/// Crashes the coordinator while the votes are in flight, and restarts it a second later.
pub fn block(run: &mut Run<Actors<Site>>) {
    let (process, amnesia) = (COORDINATOR, Amnesia::NONE);
    run.run_until(Millis(75));
    run.apply(Command::Crash { process, amnesia });
    run.run_until(Millis(1_075));
    run.apply(Command::Restart { process });
    while run.step() {}
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut run = begin()?;
    block(&mut run);
    #[cfg(target_arch = "wasm32")]
    paxos_playground::app::play(run);
    #[cfg(not(target_arch = "wasm32"))]
    print!(
        "{}",
        paxos_playground::export::Film::of_run(&run)?.animated()
    );
    Ok(())
}

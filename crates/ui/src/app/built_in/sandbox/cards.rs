//! The parts of a process's or message's popover that depend on the rules of Paxos.

use yew::prelude::*;

use crate::app::state::Dispatch;
use crate::app::widgets::buttons::command_button;
use crate::base::{Amnesia, ProcessId, t};
use crate::protocol::Kind;
use crate::simulation::{Cluster, Command, Setup};

/// Draws the section with the buttons that crash an acceptor and erase its stored state.
pub fn amnesia(setup: &Setup, cluster: &Cluster, dispatch: &Dispatch, process: ProcessId) -> Html {
    let crash = |amnesia, label: &'static str| {
        let crash = Command::Crash { process, amnesia };
        command_button(cluster, dispatch, crash, label)
    };
    html! {
        <details>
            <summary>{ t!("Crash with amnesia") }</summary>
            <p class="nothing">{ t!("It loses its stored state.") }</p>
            // A protocol without ballots has no promise to forget, so offer only the vote.
            if setup.protocol.has_ballots() {
                { crash(Amnesia::ALL, t!("Crash, forgetting everything")) }
                { crash(Amnesia::PROMISE, t!("Crash, forgetting the promise")) }
            }
            { crash(Amnesia::VOTE, t!("Crash, forgetting the vote")) }
        </details>
    }
}

/// Explains a kind of message, in its sender's words.
pub fn meaning(kind: Kind) -> &'static str {
    match kind {
        Kind::Prepare => t!("Phase 1a: will you promise to ignore every lower ballot?"),
        Kind::Promise => t!("Phase 1b: I promise. Here is my last vote, if I have one."),
        Kind::Accept => t!("Phase 2a: vote for this value."),
        Kind::Accepted => t!("Phase 2b: I voted."),
        Kind::Nack => t!("No: I have promised a higher ballot."),
        Kind::Suggest => t!("Vote for this value."),
        Kind::Voted => t!("I voted for this value and will not vote again."),
        Kind::Ask => t!("I am missing the log from this slot on. What was chosen?"),
        Kind::Tell => t!("This command is chosen for this slot."),
        Kind::Request => t!("Please execute this command."),
        Kind::Reply => t!("Your command is done."),
        Kind::Heartbeat => t!("I am the leader, and the log is chosen up to here."),
        Kind::Grant => t!("Until this grant expires, I will not promise or vote for anyone else."),
    }
}

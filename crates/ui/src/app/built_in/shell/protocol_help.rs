//! The part of the help that explains the protocol on screen.

use yew::prelude::*;

use crate::app::built_in::lessons::library::{log_article, paxos_article};
use crate::app::log_table::legend::symbol;
use crate::app::rich_text::th;
use crate::app::widgets::icon::icon;
use crate::base::t;
use crate::protocol::ProtocolName;
use crate::simulation::Roles;
use crate::view::profile::Symbol;
use crate::view::style::Outline;

/// Explains the roles and messages of a protocol.
pub fn explanation(protocol: ProtocolName) -> Html {
    match protocol {
        ProtocolName::Paxos => single_decree(),
        ProtocolName::FirstVote => first_vote(),
        ProtocolName::MultiPaxos => multi_paxos(),
    }
}

fn message(outline: Outline, is_filled: bool, word: &'static str, means: &'static str) -> Html {
    html! { <><dt>{ symbol(Symbol::Message(outline, is_filled)) }{ word }</dt><dd>{ means }</dd></> }
}

fn term(word: &'static str, means: &'static str) -> Html {
    html! { <><dt>{ word }</dt><dd>{ means }</dd></> }
}

fn role(roles: Roles, word: &'static str, means: &'static str) -> Html {
    let shape = match roles {
        Roles::LEARNER => icondata_lu::LuDiamond,
        _ if roles.acceptor => icondata_lu::LuCircle,
        _ => icondata_lu::LuSquare,
    };
    html! { <><dt>{ icon(shape) }{ word }</dt><dd>{ means }</dd></> }
}

fn single_decree() -> Html {
    html! {
        <>
            <p>{ th!("Several machines must agree on one value, even if messages are lost and machines crash. {article} explains it from scratch.", article = paxos_article()) }</p>
            <dl>
                { role(Roles::PROPOSER, t!("Proposer"), t!("asks the acceptors to choose a value. Each attempt has a unique ballot (a proposal number), such as 1.P: round 1 of proposer P. Ballots are compared by round first. In a tie, the proposer with the later place in the list of processes wins.")) }
                { role(Roles::ACCEPTOR, t!("Acceptor"), t!("makes promises and casts votes (a vote is an accepted proposal), and remembers both. The ring shows its promise and the disc shows its vote, each in the color of the ballot’s proposer.")) }
                { role(Roles::LEARNER, t!("Learner"), t!("counts votes. It learns a value once it receives a quorum of votes from one ballot. The value was chosen earlier, when the last vote of that quorum was cast.")) }
                { term(t!("Quorum"), t!("is enough acceptors to complete a phase, by default any majority. Any two majorities share an acceptor.")) }
            </dl>
            <h3>{ t!("Messages") }</h3>
            <dl>
                { message(Outline::Round, false, "Prepare(n)", t!("Phase 1 request: will you promise to ignore every ballot below n?")) }
                { message(Outline::Round, true, "Promise(n)", t!("Phase 1 reply: yes, and here is my last vote.")) }
                { message(Outline::Square, false, "Accept(n, v)", t!("Phase 2 request: will you vote for v? The value v comes from the highest vote reported in phase 1. If no vote was reported, it is the proposer’s own value.")) }
                { message(Outline::Square, true, "Accepted(n, v)", t!("Phase 2 reply: I voted for v.")) }
                { message(Outline::Pointed, false, "Nack(n, m)", t!("No: I have promised a higher ballot, m.")) }
            </dl>
            <p>{ t!("Round markers are phase 1 and square markers are phase 2. Hollow markers are requests and filled markers are replies. The color is the ballot’s, and the arrowhead points to the receiver.") }</p>
        </>
    }
}

fn first_vote() -> Html {
    html! {
        <>
            <p>{ t!("This is not Paxos yet: it has no ballots and only one phase. It is safe, but split votes block it forever.") }</p>
            <dl>
                { role(Roles::PROPOSER, t!("Proposer"), t!("sends its value to every acceptor.")) }
                { role(Roles::ACCEPTOR, t!("Acceptor"), t!("votes once, for the first value that it receives.")) }
                { role(Roles::LEARNER, t!("Learner"), t!("counts votes, and learns a value once a quorum has voted for it.")) }
                { term(t!("Quorum"), t!("is enough acceptors to choose a value, by default any majority.")) }
            </dl>
        </>
    }
}

fn multi_paxos() -> Html {
    html! {
        <>
            <p>{ th!("Multi-Paxos agrees on a log of commands by running Paxos in each slot. {article} explains it step by step.", article = log_article()) }</p>
            <dl>
                { term(t!("Server"), t!("votes, executes chosen commands in slot order, and can become leader. The gray bar is its election timer.")) }
                { term(t!("Leader"), t!("wears the crown. It has promises for its ballot (a proposal number) in all slots, so a command needs only phase 2.")) }
                { term(t!("Client"), t!("sends a command and retries until it gets a reply.")) }
                { term(t!("Quorum"), t!("is enough servers to elect a leader or choose a command, by default any majority.")) }
                { term(t!("Log"), t!("is the table: a row for each server and a column for each slot. A new leader fills gaps with no-ops.")) }
                { term(t!("Window"), t!("is how many slots later a membership change takes effect.")) }
                { term(t!("Lease"), t!("lets the leader answer reads without the log. It is safe only while clock error stays within its bound.")) }
            </dl>
            <h3>{ t!("Messages") }</h3>
            <dl>
                { message(Outline::Round, false, "Prepare(n)", t!("A candidate asks for promises in all slots that it has not learned.")) }
                { message(Outline::Round, true, "Promise(n)", t!("Yes, and here are my votes in those slots.")) }
                { message(Outline::Square, false, "Accept(n, s, c)", t!("The leader asks for votes for command c in slot s.")) }
                { message(Outline::Square, true, "Accepted(n, s, c)", t!("I voted for c in slot s.")) }
                { term("Heartbeat", t!("The leader is alive: restart your election timer. With leases, a Grant answers it.")) }
                { term("Request, Reply", t!("A client’s command, and its result.")) }
                { term("Ask, Tell", t!("A server fetches the slots that it missed.")) }
            </dl>
        </>
    }
}

/// Explains how to break rules, validate traces and use the model checker.
pub fn checks_help() -> Html {
    html! {
        <>
            <p>{ t!("Rings in a ballot’s color mark the acceptors that have answered a stalled ballot; gold rings mark a quorum that has chosen a value. Rules breaks a rule; Settings has quorums, timers and the network.") }</p>
            <h3>{ t!("Check your implementation") }</h3>
            <p>{ t!("Drop or paste a trace of your implementation to see whether any step violates Paxos, and why. The list of scenarios has a sample. Scenario files open the same way.") }</p>
            <h3>{ t!("Check every schedule") }</h3>
            <p>{ t!("Play shows one schedule: one order in which messages arrive. The model checker tries every schedule, with every delay, loss and duplicate, up to the number of ballots you choose. Either the property holds, or you see the shortest counterexample. If only one value is proposed, the checker adds a proposer with a second value. If a check proves nothing, for example because a broken rule needs more ballots to cause a violation, the result says so.") }</p>
            <p>{ t!("You can also ask your own questions. “Find a run in which …” plays the shortest run that reaches a state you describe. “Does it always terminate?” checks the liveness of a small single-decree cluster, and plays the livelock if there is one.") }</p>
        </>
    }
}

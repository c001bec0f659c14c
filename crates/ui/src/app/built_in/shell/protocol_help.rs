//! The part of the help that explains the protocol on screen.

use yew::prelude::*;

use crate::app::toolbar::palette::sign;
use crate::protocol::ProtocolName;
use crate::simulation::Roles;

/// Explains the roles and messages of a protocol.
pub fn explanation(protocol: ProtocolName) -> Html {
    match protocol {
        ProtocolName::Paxos => single_decree(),
        ProtocolName::FirstVote => first_vote(),
        ProtocolName::MultiPaxos => multi_paxos(),
    }
}

fn message(kind: &'static str, word: &'static str, means: &'static str) -> Html {
    html! { <><dt><span class={classes!("pill", "hue-0", kind)}>{ word }</span></dt><dd>{ means }</dd></> }
}

fn term(word: &'static str, means: &'static str) -> Html {
    html! { <><dt>{ word }</dt><dd>{ means }</dd></> }
}

fn single_decree() -> Html {
    html! {
        <>
            <p>{ "Several machines must agree on one value, even if messages are lost and machines crash. " }<a href="./paxos-explained.html">{ "Paxos, explained by breaking it" }</a>{ " explains it from scratch." }</p>
            <dl>
                <dt>{ sign(Roles::PROPOSER) }{ "Proposer" }</dt>
                <dd>{ "asks the acceptors to choose a value. Each attempt has a unique ballot (a proposal number), such as 1.P: round 1 of proposer P. Ballots are compared by round first. In a tie, the proposer with the later place in the list of processes wins." }</dd>
                <dt>{ sign(Roles::ACCEPTOR) }{ "Acceptor" }</dt>
                <dd>{ "makes promises and casts votes (a vote is an accepted proposal), and remembers both. The ring shows its promise and the disc shows its vote, each in the color of the ballot’s proposer." }</dd>
                <dt>{ sign(Roles::LEARNER) }{ "Learner" }</dt>
                <dd>{ "counts votes. It learns a value once it receives a quorum of votes from one ballot. The value was chosen earlier, when the last vote of that quorum was cast." }</dd>
                { term("Quorum", "is enough acceptors to complete a phase, by default any majority. Any two majorities share an acceptor.") }
            </dl>
            <h3>{ "Messages" }</h3>
            <dl>
                { message("prepare", "Prepare(n)", "Phase 1 request: will you promise to ignore every ballot below n?") }
                { message("promise", "Promise(n)", "Phase 1 reply: yes, and here is my last vote.") }
                { message("accept", "Accept(n, v)", "Phase 2 request: will you vote for v? The value v comes from the highest vote reported in phase 1. If no vote was reported, it is the proposer’s own value.") }
                { message("accepted", "Accepted(n, v)", "Phase 2 reply: I voted for v.") }
                <dt>
                    <svg class="sign" viewBox="-10 -10 20 20" aria-hidden="true"><polygon points="-9,0 -5,-7 5,-7 9,0 5,7 -5,7" /></svg>
                    <span translate="no" class="ballot">{ "Nack(n, m)" }</span>
                </dt>
                <dd>{ "No: I have promised a higher ballot, m." }</dd>
            </dl>
            <p>{ "Round markers are phase 1 and square markers are phase 2. Hollow markers are requests and filled markers are replies. The color is the ballot’s, and the arrowhead points to the receiver." }</p>
        </>
    }
}

fn first_vote() -> Html {
    html! {
        <>
            <p>{ "This is not Paxos yet: it has no ballots and only one phase. It is safe, but split votes block it forever." }</p>
            <dl>
                <dt>{ sign(Roles::PROPOSER) }{ "Proposer" }</dt>
                <dd>{ "sends its value to every acceptor." }</dd>
                <dt>{ sign(Roles::ACCEPTOR) }{ "Acceptor" }</dt>
                <dd>{ "votes once, for the first value that it receives." }</dd>
                <dt>{ sign(Roles::LEARNER) }{ "Learner" }</dt>
                <dd>{ "counts votes, and learns a value once a quorum has voted for it." }</dd>
                { term("Quorum", "is enough acceptors to choose a value, by default any majority.") }
            </dl>
        </>
    }
}

fn multi_paxos() -> Html {
    html! {
        <>
            <p>{ "Multi-Paxos agrees on a log of commands by running Paxos in each slot. " }<a href="./paxos-log.html">{ "From one value to a log" }</a>{ " explains it step by step." }</p>
            <dl>
                { term("Server", "votes, executes chosen commands in slot order, and can become leader. The arc around it is its election timer.") }
                { term("Leader", "wears the crown. It has promises for its ballot (a proposal number) in all slots, so a command needs only phase 2.") }
                { term("Client", "sends a command and retries until it gets a reply.") }
                { term("Quorum", "is enough servers to elect a leader or choose a command, by default any majority.") }
                { term("Log", "is the table: a row for each server and a column for each slot. A new leader fills gaps with no-ops.") }
                { term("Window", "is how many slots later a membership change takes effect.") }
                { term("Lease", "lets the leader answer reads without the log. It is safe only while clock error stays within its bound.") }
            </dl>
            <h3>{ "Messages" }</h3>
            <dl>
                { message("prepare", "Prepare(n)", "A candidate asks for promises in all slots that it has not learned.") }
                { message("promise", "Promise(n)", "Yes, and here are my votes in those slots.") }
                { message("accept", "Accept(n, s, c)", "The leader asks for votes for command c in slot s.") }
                { message("accepted", "Accepted(n, s, c)", "I voted for c in slot s.") }
                { term("Heartbeat", "The leader is alive: restart your election timer. With leases, a Grant answers it.") }
                { term("Request, Reply", "A client’s command, and its result.") }
                { term("Ask, Tell", "A server fetches the slots that it missed.") }
            </dl>
        </>
    }
}

/// Explains how to break rules, validate traces and use the model checker.
pub fn checks_help() -> Html {
    html! {
        <>
            <p>{ "A dotted outline around acceptors marks those that have answered a stalled ballot; a gold one marks a quorum that has chosen a value. Rules breaks a rule; Settings has quorums, timers and the network." }</p>
            <h3>{ "Check your implementation" }</h3>
            <p>{ "Drop or paste a trace of your implementation to see whether any step violates Paxos, and why. The sandbox’s ⋯ menu has a sample. Scenario files open the same way." }</p>
            <h3>{ "Check every schedule" }</h3>
            <p>{ "Play shows one schedule: one order in which messages arrive. The model checker tries every schedule, with every delay, loss and duplicate, up to the number of ballots you choose. Either the property holds, or you see the shortest counterexample. If only one value is proposed, the checker adds a proposer with a second value. If a check proves nothing, for example because a broken rule needs more ballots to cause a violation, the result says so." }</p>
            <p>{ "You can also ask your own questions. “Find a run in which …” plays the shortest run that reaches a state you describe. “Does it always terminate?” checks the liveness of a small single-decree cluster, and plays the livelock if there is one." }</p>
        </>
    }
}

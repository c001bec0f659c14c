//! The Paxos Playground web page: `state` holds its logic, and `app` draws it with Yew.
//!
//! This source is compiled twice: as `paxos-ui` for the built-in protocols, and as `paxos-ui-programs`, with the
//! feature `programs`, for consensus algorithms that users write in JavaScript. The private modules below fill in the
//! protocol parameter of the simulator's generic types, so that the rest of the crate can write `Run` for
//! `Run<Active>`.
//!
//! `state` also compiles natively, so that tests can drive it without a browser.

#[cfg(target_arch = "wasm32")]
pub mod app;
pub mod state;

#[cfg(target_arch = "wasm32")]
use paxos_scenario::record;
use paxos_scenario::{goals, prediction, scenario};
use paxos_sim::{base, protocol};
use paxos_view::view;

pub use state::Active;

mod simulation {
    use paxos_sim::simulation as generic;
    pub use paxos_sim::simulation::*;

    use crate::Active;

    pub type Cluster = generic::Cluster<Active>;
    #[cfg(target_arch = "wasm32")]
    pub type Envelope = generic::Envelope<<Active as crate::protocol::Protocol>::Message>;
    pub type Event = generic::Event<Active>;
    pub type Fact = generic::Fact<Active>;
    pub type Names<'a> = generic::Names<'a, Active>;
    #[cfg(target_arch = "wasm32")]
    pub type Process = generic::Process<Active>;
}

mod history {
    use paxos_scenario::history as generic;
    pub use paxos_scenario::history::*;

    use crate::Active;

    pub type Run = generic::Run<Active>;
    pub type Sent = generic::Sent<<Active as crate::protocol::Protocol>::Message>;
    pub type Session = generic::Session<Active>;
}

mod compare {
    use paxos_scenario::compare as generic;
    pub use paxos_scenario::compare::*;

    pub type Comparison = generic::Comparison<crate::Active>;
    pub type Side = generic::Side<crate::Active>;
}

#[cfg(target_arch = "wasm32")]
mod diagram {
    use paxos_view::view::diagram as generic;
    pub use paxos_view::view::diagram::*;

    pub type Diagram = generic::Diagram<crate::Active>;
    pub type Stroke = generic::Stroke<<crate::Active as crate::protocol::Protocol>::Message>;
}

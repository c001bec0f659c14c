//! The JavaScript binding of the livelock check, or *duel*: whether two competing proposers always get a value chosen.

use paxos_playground::checker::{DUEL_ACCEPTORS, Patience, duel};
use paxos_playground::question::{DuelReport, play_duel};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use super::to_js;

/// The report, with the livelock if there is one.
#[derive(Serialize)]
struct Answer {
    result: DuelReport,
    /// The livelock as a scenario in JSON.
    counterexample: Option<String>,
    /// The start and end of the last repetition of the livelock's cycle in that scenario, in milliseconds.
    round: Option<[u64; 2]>,
}

/// Explores every run of two proposers that retry after a rejection. `model` says when they retry: `duel`, `one-leader`
/// or `patience`.
#[wasm_bindgen(js_name = duel)]
pub fn try_duel(model: &str, acceptors: u32) -> Result<JsValue, JsError> {
    // `model` names the retry policy. In `duel`, both proposers may retry at any time. In `one-leader`, only the first
    // may retry. In `patience`, a proposer starts a ballot only while the other is idle.
    let patience = Patience::of_model(model);
    let patience = patience.ok_or_else(|| {
        let known = Patience::MODELS.map(|(name, _)| name).join(", ");
        JsError::new(&format!("model is {model:?}, but must be one of {known}"))
    })?;
    if acceptors == 0 || acceptors > DUEL_ACCEPTORS {
        return Err(JsError::new(&format!(
            "acceptors is {acceptors}, but must be from 1 to {DUEL_ACCEPTORS} in a duel"
        )));
    }
    let found = duel(acceptors, patience);
    let played = play_duel(&found, acceptors);
    to_js(&Answer {
        // The last argument is the search's duration in seconds, which is not measured here.
        result: DuelReport::of(&found, acceptors, patience, 0.0),
        round: played.as_ref().and_then(|(_, rounds)| {
            let (begin, end) = rounds.last()?;
            Some([begin.0, end.0])
        }),
        counterexample: played.map(|(scenario, _)| scenario.to_json()),
    })
}

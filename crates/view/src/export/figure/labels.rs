//! The labels of a figure's controls. The controller is English, because all figures of a page share it, so each figure
//! brings its own translations.

use crate::base::i18n::translate;
use crate::base::mark;
use crate::scenario::json::quote;

/// The texts that `element.js` and `player.js` look up.
pub const LABELS: [&str; 16] = [
    mark!("Table"),
    mark!("Playback"),
    mark!("Back"),
    mark!("Next"),
    mark!("Position"),
    mark!("Play"),
    mark!("Pause"),
    mark!("Replay"),
    mark!("Start"),
    mark!("Note {number} of {count}"),
    mark!("Try it"),
    mark!("Loading…"),
    mark!("Select a process to crash it."),
    mark!("Back to the figure"),
    mark!("A run of Paxos"),
    mark!("The live player did not load. {reason}"),
];

/// Returns a JSON object that maps each label to its translation, unless none has one.
pub fn translations() -> Option<String> {
    let mut json = String::new();
    for label in LABELS
        .into_iter()
        .filter(|label| translate(label) != *label)
    {
        json.push(if json.is_empty() { '{' } else { ',' });
        quote(&mut json, label);
        json.push(':');
        quote(&mut json, translate(label));
    }
    (!json.is_empty()).then(|| json + "}")
}

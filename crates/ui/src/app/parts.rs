//! What the components need from a *build*: the page for the built-in protocols, or the one for users' programs.

use js_sys::Array;
use wasm_bindgen::JsValue;
use web_sys::CustomEvent;
use yew::prelude::*;

use super::browser::identity::ByAddress;
use super::playback::painter::Painter;
use super::state::{Action, Dispatch, Notice, Page, SideBySide, Tab, TimeAction, UserInput};
use crate::base::ProcessId;
use crate::history::Run;
use crate::protocol::{Kind, ProtocolName};
use crate::simulation::{Cluster, Process, Setup};
use crate::view::address::Wanted;

/// Draws a part of the page, or nothing if the build lacks it.
type Draw = fn(&Page, &Dispatch) -> Html;

/// A run's link, or else why it has none, with the name and text of a file that holds the run.
type LinkOrFile = Result<String, (String, String, String)>;

/// Each build implements this for `Page`, so that no shared module imports a build.
pub trait HasParts {
    const PARTS: Parts;
}

/// The parts of the build that is being compiled.
pub const PARTS: Parts = <Page as HasParts>::PARTS;

/// The markup and behavior that differ between the builds. Each build also implements `Reducible` for `Page`, and
/// defines the hook `use_session`, which connects the page to the URL and the browser's storage.
pub struct Parts {
    pub input: InputParts,
    pub header: HeaderParts,
    pub stage: StageParts,
    pub card: CardParts,
    pub side: SideColumnParts,
    pub pair: PairParts,
    pub sharing: SharingParts,
    pub element: ElementApi,
}

/// How the page starts, and takes files and keys.
pub struct InputParts {
    /// Runs before the first rendering.
    pub begin_start: fn(),
    /// Creates the page that the URL requests.
    pub open: fn(&Wanted) -> Page,
    /// Runs when the user picks, drops or pastes input, before it is read.
    pub before_import: fn(),
    /// Reads that input and opens it.
    pub open_files: fn(UserInput, &Page, &Dispatch),
    /// Handles a key before the shared shortcuts, and returns whether those must ignore it.
    pub intercepts_key: fn(&Page, &Dispatch, &KeyboardEvent) -> bool,
}

/// The header, and the dialogs that it opens.
pub struct HeaderParts {
    /// Draws the header that replaces the sandbox's in a lesson. It takes the theme that the URL requests.
    pub lesson_header: fn(&Page, &Dispatch, Option<&'static str>) -> Html,
    /// The name of the site, which leads to the front page.
    pub brand: fn(&Dispatch) -> Html,
    /// The dialog that lists what can be opened.
    pub library: Draw,
    /// The menu's links to the other build.
    pub menu_links: fn(&Page) -> Html,
    /// The accessible name of the Compare button.
    pub compare_label: &'static str,
    /// The part of Help that explains the protocol.
    pub explanation: fn(ProtocolName) -> Html,
    /// The part of Help that explains the checks.
    pub checks_help: fn() -> Html,
}

/// The stage, and what stands above and below it.
pub struct StageParts {
    /// The class of a stage without a log.
    pub stage_class: &'static str,
    /// The most messages that are drawn and listed. More DOM nodes would make the page too slow.
    pub max_drawn_messages: usize,
    /// Creates a cluster at its start, if the build can do that at once.
    pub new_cluster: fn(&Setup) -> Option<Cluster>,
    /// The stage of a replicated log.
    pub log_stage: fn(&Page, &ByAddress<Painter>, &Dispatch, &NodeRef) -> Html,
    /// The ballot table.
    pub ballot_panel: fn(&Page, &ByAddress<Painter>, &Dispatch) -> Html,
    /// The one-click experiments above the stage.
    pub experiments: Draw,
    /// The banner above the stage.
    pub banner: fn(&Page) -> Html,
    /// The status line below the stage.
    pub status: Draw,
    /// The notice about work in progress.
    pub progress_notice: Draw,
    /// The button of a notice about a saved session.
    pub recovery_offer: fn(&Notice, &Dispatch) -> Html,
}

/// The cards of processes and messages.
pub struct CardParts {
    /// The state of a process, on its card.
    pub condition: fn(&Setup, &Cluster, ProcessId, &Process) -> Html,
    /// The button that shows only what a process knows.
    pub see_as: fn(&Page, &Run, &Dispatch, ProcessId) -> Html,
    /// The buttons that crash an acceptor and erase its stored state.
    pub amnesia: fn(&Setup, &Cluster, &Dispatch, ProcessId) -> Html,
    /// Returns whether the user can change the roles of a process.
    pub edits_roles: fn(&Page) -> bool,
    /// The explanation of a kind of message, on its card.
    pub message_meaning: fn(Kind) -> Html,
}

/// The panel, and the cards beside it.
pub struct SideColumnParts {
    /// The panel's tabs.
    pub tabs: &'static [Tab],
    /// The class that puts the panel beside the stage in a wide window.
    pub class: Option<&'static str>,
    /// Whether the open tab is saved for the next visit.
    pub saves_panels: bool,
    /// The Text tab.
    pub text: Draw,
    /// The cards that come first in the side column.
    pub cards: Draw,
    /// The button at the end of a lesson that follows its suggestion.
    pub follow_suggestion: fn(&Page, &Dispatch) -> Option<Html>,
    /// The step that caused two values to be chosen, below the last note of a counterexample.
    pub cause_of_conflict: Draw,
    /// The Check tab.
    pub checker: Draw,
    /// The Rules tab.
    pub rules: Draw,
    /// The settings for quorums.
    pub quorums: fn(&Cluster, &Setup, &Dispatch) -> Html,
}

/// A comparison of two example programs.
pub struct PairParts {
    /// The title of a *pair*, which is a comparison of two example programs.
    pub pair_title: fn(&Page) -> Option<String>,
    /// The caption of one side of a pair.
    pub pair_caption: fn(&Page, &SideBySide, usize) -> Option<Html>,
    /// The controls of a pair.
    pub pair_tools: fn(&Page, &SideBySide, &Dispatch) -> Option<Html>,
}

/// Links, exports and embeds of a run.
pub struct SharingParts {
    /// Returns the link that shares a run.
    pub share_link: fn(&Page, Run) -> LinkOrFile,
    /// Says what that link opens.
    pub link_contents: &'static str,
    /// Whether a link can hold both runs of a comparison.
    pub links_comparisons: bool,
    /// The rest of the Share dialog's text.
    pub sharing_hint: Draw,
    /// Returns the URL that opens the shown run in the full playground.
    pub playground_url: fn(&Page) -> String,
    /// Answers a request of the dialogs that export and embed a run.
    pub answer_author: fn(&Page, &CustomEvent),
    /// Answers a request from `www/diagram.js` with the name and the value of a field.
    pub chart: fn(&Run, &JsValue) -> (&'static str, String),
}

/// What the embed element's methods do, and what its events report.
pub struct ElementApi {
    /// Returns the element's state. The flag says that playback starts as soon as the embed is visible.
    pub state: fn(&Page, bool) -> JsValue,
    /// Returns the state that the event `ready` reports.
    pub ready_state: fn(&Page, bool) -> JsValue,
    /// Appends the element's events for the run's events from an index on.
    pub report_events: fn(&Run, usize, &Array),
    /// Returns the action for the method `load`.
    pub load: fn(&Page, &str) -> Result<Action, String>,
    /// Returns the action for the method `seek`.
    pub seek: fn(Option<f64>) -> Result<Action, String>,
    /// Returns the action for the method `step` or `stepBack`.
    pub step: fn(&Page, TimeAction) -> Action,
    /// Returns the action for the method `do`, from a command's name and its fields as JSON.
    pub command: fn(&Page, &str, &str) -> Result<Action, String>,
    /// Whether a method starts only once the previous one is answered, because it may have to wait for a worker.
    pub takes_turns: bool,
}

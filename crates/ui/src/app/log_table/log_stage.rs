//! A log on the stage: a slot is a column, and a server a row. Messages stand between, with whom they concern.

use yew::prelude::*;

use crate::base::{Ballot, ProcessId};
use crate::clients::History;
use crate::history::Run;
use crate::protocol::Kind;
use crate::scenario::About;
use crate::simulation::Cluster;
use crate::view::log_table::{Cell, Chip, Client, Column, LogTable, Row, State};

use super::log_clients::{commands, use_history, verdict};
use crate::app::browser::focus::enter_card;
use crate::app::browser::identity::ByAddress;
use crate::app::browser::size::use_size;
use crate::app::lessons::note::{is_on_stage, note_in_place};
use crate::app::look::Look;
use crate::app::playback::painter::Painter;
use crate::app::sandbox::popover::popover;
use crate::app::sandbox::process_keys::on_button;
use crate::app::shell::buttons::press;
use crate::app::stage::Stage;
use crate::app::state::{Action, Clock, Dispatch, Page, Thing, ViewAction};

/// What names and numbers take beside the slots, and what a slot takes, in pixels.
const MARGIN: f64 = 330.0;
const SLOT: f64 = 92.0;

/// What the table needs.
#[derive(Properties, PartialEq)]
pub struct LogStageProps {
    /// The page.
    pub page: Page,
    /// Writes the time. It has no messages to move here.
    pub painter: ByAddress<Painter>,
    /// Takes the gestures.
    pub dispatch: Dispatch,
}

/// The stage of a page: a log is a table, and all else stands on a plane.
pub fn stage_of(
    page: &Page,
    painter: &ByAddress<Painter>,
    dispatch: &Dispatch,
    svg: &NodeRef,
) -> Html {
    let (page, painter, dispatch) = (page.clone(), painter.clone(), dispatch.clone());
    match page.scenario().setup.protocol.has_log() {
        true => html! { <LogStage {page} {painter} {dispatch} /> },
        false => html! { <Stage {page} {painter} {dispatch} svg={svg.clone()} /> },
    }
}

/// The log of all servers.
#[component]
pub fn LogStage(props: &LogStageProps) -> Html {
    let LogStageProps {
        page,
        painter,
        dispatch,
    } = props;
    let place = use_node_ref();
    let width = use_size(&place).width;
    let session = page.session.borrow();
    let run = session.run();
    let cluster = run.cluster();
    let (painter, instant) = (painter.0.clone(), page.instant.get());
    let still = page.clock() != Clock::Frames;
    painter.network.set(cluster.network());
    use_effect(move || {
        painter.flights.borrow_mut().clear();
        painter.tell(instant, still);
    });
    let history = use_history(run);
    // On a phone names stand above their rows, so that slots have the whole width.
    let room = if width < 640.0 { width } else { width - MARGIN };
    let most = (room / SLOT).clamp(3.0, 24.0) as usize;
    let Some(table) = LogTable::of(cluster, most) else {
        return Html::default();
    };
    let drawn = Drawn {
        page,
        run,
        cluster,
        look: Look::new(&run.scenario().setup, cluster),
        about: page.spotlight(run),
        dispatch,
    };
    let note = is_on_stage(page).then(|| note_in_place(page, run, dispatch));
    html! {
        <>
        <div class={classes!("log-stage", (!drawn.about.is_empty()).then_some("lit"))} ref={place} role="group"
            aria-label="Cluster" tabindex="-1">
            { for note }
            if !table.clients.is_empty() {
                <ul class="clients" aria-label="Clients">
                    { for table.clients.iter().map(|client| drawn.client(client, &history)) }
                </ul>
            }
            <table>
                <thead>
                    <tr>
                        <th scope="col"><span class="unseen">{ "Server" }</span></th>
                        { for table.slots.iter().map(|column| drawn.head(column)) }
                        <th scope="col" class="numbers">{ "State" }</th>
                    </tr>
                </thead>
                <tbody>{ for table.rows.iter().map(|row| drawn.row(row, &table.slots)) }</tbody>
            </table>
            { for verdict(&history, |id| run.scenario().setup.spec(id).shown()) }
            <ul class="legend" aria-label="Legend">
                { for [State::Voted, State::Chosen, State::Executed].map(|state| html! {
                    <li><i class={state.name()}>{ sign(state) }</i>{ state.name() }</li>
                }) }
                <li><i class="chip asks" />{ "requests a vote" }</li>
                <li><i class="chip answers" />{ "has voted" }</li>
            </ul>
        </div>
        { popover(page, dispatch, None) }
        </>
    }
}

/// The sign of how far a slot is.
fn sign(state: State) -> &'static str {
    match state {
        State::Empty => "",
        State::Voted => "●",
        State::Chosen => "◆",
        State::Executed => "✓",
    }
}

struct Drawn<'a> {
    page: &'a Page,
    run: &'a Run,
    cluster: &'a Cluster,
    look: Look<'a>,
    about: &'a [About],
    dispatch: &'a Dispatch,
}

impl Drawn<'_> {
    /// A slot's number, and whether something is chosen there.
    fn head(&self, column: &Column) -> Html {
        let (class, says) = match (column.chosen, column.is_gap) {
            (Some(value), _) => ("chosen", format!("{} is chosen", self.text(value))),
            (None, true) => ("gap", "a gap: a later slot is chosen".into()),
            (None, false) => ("open", "nothing is chosen yet".into()),
        };
        html! {
            <th scope="col" {class} title={says.clone()} data-slot={column.slot.to_string()} data-chosen={column.chosen.map(|it| self.text(it))}>
                { column.slot }<span class="unseen">{ format!(": {says}") }</span>
            </th>
        }
    }

    fn text(&self, value: crate::base::Value) -> String {
        self.cluster.text(value).to_string()
    }

    fn client(&self, client: &Client, history: &History) -> Html {
        let id = client.id;
        let state = if client.up { "up" } else { "down" };
        let thing = Thing::Process(id);
        let spec = self.run.scenario().setup.spec(id);
        html! {
            <li key={id.0} class={classes!(state, self.is_dim(id).then_some("dim"))}>
                <button class="client" aria-pressed={(self.page.selected == Some(thing)).to_string()}
                    onclick={self.opens(thing)} onkeydown={on_button(self.dispatch, self.cluster, id)}
                    data-process={spec.name.to_string()} data-roles="client" data-state={state}>{ spec.shown() }</button>
                { commands(history, id) }
                <span class="under">{ for client.messages.iter().map(|chip| self.chip(chip, id)) }</span>
            </li>
        }
    }

    /// Whether the note speaks of others.
    fn is_dim(&self, id: ProcessId) -> bool {
        !self.about.is_empty() && !self.about.contains(&About::Process(id))
    }

    fn row(&self, row: &Row, columns: &[Column]) -> Html {
        let spec = self.run.scenario().setup.spec(row.id);
        let thing = Thing::Process(row.id);
        let (state, does) = match (row.up, row.leads) {
            (false, _) => ("down", "down".to_owned()),
            (true, Some((ballot, true))) => ("up", format!("leader in {}", self.ballot(ballot))),
            (true, Some((ballot, false))) => ("up", format!("preparing {}", self.ballot(ballot))),
            (true, None) => ("up", String::new()),
        };
        let promised = row.promised.map(|ballot| {
            html! { <span class={classes!("ballot", self.look.hue(ballot))}>{ self.ballot(ballot) }</span> }
        });
        let leads = row.up && row.leads.is_some_and(|(_, leads)| leads);
        let dim = self.is_dim(row.id);
        let roles: Vec<&str> = spec.roles.names().collect();
        let waits = row
            .waits_for
            .map(|slot| format!(", waiting for slot {slot}"));
        html! {
            <tr key={row.id.0} class={classes!(state, leads.then_some("leads"), dim.then_some("dim"))}>
                <th scope="row">
                    <button class={classes!("server", row.promised.map(|ballot| self.look.hue(ballot)))}
                        aria-pressed={(self.page.selected == Some(thing)).to_string()} onclick={self.opens(thing)}
                        onkeydown={on_button(self.dispatch, self.cluster, row.id)}
                        data-process={spec.name.to_string()} data-roles={roles.join(" ")} data-state={state}>
                        { spec.shown() }
                    </button>
                    <span class="standing">
                        if !does.is_empty() { <b>{ does }</b> }
                        if let Some(promised) = promised { <span>{ "promised " }{ promised }</span> }
                        { for row.messages.iter().map(|chip| self.chip(chip, row.id)) }
                    </span>
                </th>
                { for row.cells.iter().zip(columns).map(|(cell, column)| self.cell(cell, column, row.id)) }
                <td class="numbers">
                    { for row.numbers.iter().map(|(key, number)| html! { <span>{ key }<b>{ *number }</b></span> }) }
                    if let Some(executed) = row.executed {
                        <small>{ format!("executed {executed}") }{ waits }</small>
                    }
                </td>
            </tr>
        }
    }

    fn cell(&self, cell: &Cell, column: &Column, id: ProcessId) -> Html {
        let vote = cell.vote.map(|vote| {
            html! {
                <>
                    <span class="says">{ self.text(vote.value) }</span>
                    <span class="ballot">{ self.ballot(vote.ballot) }</span>
                    <i aria-hidden="true">{ sign(cell.state) }</i>
                    <span class="unseen">{ cell.state.name() }</span>
                </>
            }
        });
        let hue = cell.vote.map(|vote| self.look.hue(vote.ballot));
        html! {
            <td class={classes!(column.is_gap.then_some("gap"))}>
                <div class={classes!("entry", cell.state.name(), hue)} data-slot={column.slot.to_string()}>{ vote }</div>
                <div class="under">{ for cell.messages.iter().map(|chip| self.chip(chip, id)) }</div>
            </td>
        }
    }

    /// A message under way. Who asks several, or tells them, does so with one.
    fn chip(&self, chip: &Chip, row: ProcessId) -> Html {
        let thing = Thing::Message(chip.id);
        let name = |id: ProcessId| self.run.scenario().setup.spec(id).shown();
        let others: Vec<String> = chip.to.iter().map(|id| name(*id)).collect();
        let kind = chip.kind.title();
        // In the row of who is asked that says enough; an answer says to whom.
        let says = match chip.from == row {
            true => format!("{kind} from {} to {}", name(row), others.join(" and ")),
            false => format!("{kind} from {}", name(chip.from)),
        };
        let hue = chip.ballot.map(|ballot| self.look.hue(ballot));
        // There is always one on its way, and nobody waits for it.
        let is_quiet = chip.kind == Kind::Heartbeat;
        let class = classes!(
            "chip",
            is_quiet.then_some("quiet"),
            if chip.kind.is_answer() {
                "answers"
            } else {
                "asks"
            },
            hue
        );
        html! {
            <button {class} title={says.clone()} aria-label={says} aria-pressed={(self.page.selected == Some(thing)).to_string()}
                data-flight={chip.id.0.to_string()} onclick={self.opens(thing)}>{ if is_quiet { "♥\u{fe0e}".into() } else { kind } }</button>
        }
    }

    /// Opens a card. By keyboard the focus follows, because the card comes after the whole table.
    fn opens(&self, thing: Thing) -> Callback<MouseEvent> {
        let select = press(
            self.dispatch,
            Action::View(ViewAction::Select(Some(thing))),
            None,
        );
        Callback::from(move |event: MouseEvent| {
            if event.detail() == 0 {
                enter_card();
            }
            select.emit(event);
        })
    }

    fn ballot(&self, ballot: Ballot) -> String {
        self.look.names.ballot_text(ballot)
    }
}

//! Shows the upcoming commands of the scenario's script: as a label at the affected process, and as a list.
//! `is_in_hand` means manual delivery, in which the user triggers each command.

use yew::prelude::*;

use crate::app::browser::focus::focus_stage;
use crate::app::look::Look;
use crate::app::state::{Action, ClusterAction, Dispatch, Page};
use crate::app::widgets::buttons::{button, button_unless, press};
use crate::base::{ProcessId, shorten_name, t, tp};
use crate::history::Run;
use crate::simulation::{Cluster, Command, Millis, Selector, Setup};
use crate::view::area::Area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, px, within};
use crate::view::letters::columns;

/// The most faults that have a label at once. More would hide the cluster.
const MAX_FAULTS: usize = 3;
/// The gap between a process and its label, in pixels.
const ABOVE: f64 = 20.0;
/// The approximate width of a character.
const CHARACTER: f64 = 6.2;
/// Half the height of a label.
const HALF: f64 = 12.0;
/// The padding at either end of a label.
const ENDS: f64 = 10.0;

/// Returns the action that cancels the script's entry with this index, or all entries if it is `None`.
fn cancel_action(entry: Option<u32>) -> Action {
    Action::Cluster(ClusterAction::Do(Command::Cancel { entry }))
}

/// The label for the script's next command on a process.
pub struct Plan {
    says: String,
    /// The accessible name, which says what clicking the label does.
    name: String,
    action: Action,
    /// The process that the command affects, unless that is the network.
    process: Option<ProcessId>,
    /// The area that the label covers.
    pub area: Area,
}

/// Returns labels for the next commands of each process and of the network, and for the next dropped message,
/// if it fits without covering a process or an area in `written`. A lesson has no labels, because its captions
/// say what comes next.
pub fn plans(
    page: &Page,
    run: &Run,
    frame: Frame,
    figures: &[(Point, Shape)],
    written: &[Area],
) -> Vec<Plan> {
    let is_narrated = page.follows_notes() || run.cluster().is_scripted();
    if is_narrated || page.seen_as(run).is_some() || !frame.has_captions() {
        return Vec::new();
    }
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let look = Look::new(setup, cluster).shortened(frame.shown());
    let is_manual = cluster.is_in_hand();
    let labels_network = !is_manual && page.lesson().is_none();
    let mut known: Vec<(_, _, bool)> = Vec::new();
    let mut plans: Vec<Plan> = Vec::new();
    for (at, entry, command) in cluster.planned() {
        let process = command.process();
        // A command without an `entry` is triggered by an event count. It cannot be canceled on its own, so it gets no
        // label and appears only in the list.
        if entry.is_none() || process.is_none() && !(labels_network && loses_messages(command)) {
            continue;
        }
        // Label only a process's first proposal and its first other command. A value that the user has typed is about
        // to replace the script's.
        let beside = process.or(sender_of_dropped(command));
        let is_proposal = !is_manual && matches!(command, Command::Propose { .. });
        let kind = (process, beside.is_some(), is_proposal);
        if known.contains(&kind) || process.is_some_and(|id| !page.draft(id).is_empty()) {
            continue;
        }
        let faults = known.iter().filter(|(.., is_proposal)| !is_proposal);
        if !is_manual && !is_proposal && faults.count() == MAX_FAULTS {
            continue;
        }
        known.push(kind);
        let Some(figure @ (Point { y, .. }, _)) = labeled_figure(beside, figures, frame) else {
            continue;
        };
        let says = label_text(&look, cluster, frame, at, command);
        let is_free = |area: &Area| {
            let nodes = figures.iter().map(|&figure| Area::around(figure));
            let labels = plans.iter().map(|plan| plan.area);
            let mut taken = nodes.chain(written.iter().copied()).chain(labels);
            (0.0..frame.height).contains(&y)
                && area.is_inside((frame.width, frame.height))
                && taken.all(|other| area.covers(&other) == 0.0)
        };
        let mut places = Vec::from(places(&says, figure, frame));
        // The label of a fault names its target, so any free row will do.
        if !is_manual && !is_proposal {
            places.extend(rows(places[0], frame));
        }
        let Some(area) = places.into_iter().find(is_free) else {
            continue;
        };
        plans.push(Plan {
            name: match process {
                Some(id) if is_manual => t!(
                    "Let {name} {action}",
                    name = look.names.name(id),
                    action = look.names.doing(command)
                ),
                _ => t!(
                    "Remove from the script: {plan}",
                    plan = timed(&look, command, at)
                ),
            },
            action: match is_manual {
                true => Action::Cluster(ClusterAction::Do(command.clone())),
                false => cancel_action(entry),
            },
            process,
            area,
            says,
        });
    }
    plans
}

/// Returns the text of the label for a command that is due at the time `at`.
fn label_text(
    look: &Look,
    cluster: &Cluster,
    frame: Frame,
    at: Millis,
    command: &Command,
) -> String {
    let is_manual = cluster.is_in_hand();
    // The cluster does not know a planned value yet, so it cannot tell similar ones apart. Their ends usually differ.
    let mut brief = command.clone();
    if let Command::Propose { value, .. } = &mut brief {
        *value = shorten_name(value, frame.shown()).into();
    }
    let mut action = look.names.doing(&brief);
    if !is_manual && is_repaired_later(cluster, at, command) {
        action = tp!("{action} for a while");
    }
    match command.process() {
        // In manual delivery, a click executes the command instead of canceling it.
        _ if is_manual => t!("let it {action}"),
        // A proposal's label may stand between two cards.
        Some(id) if frame.compact() && matches!(command, Command::Propose { .. }) => {
            t!("{name} will {action} ×", name = look.names.name(id))
        }
        Some(id) => t!(
            "{name} will {action} at {time} ms ×",
            name = look.names.name(id),
            time = at
        ),
        None => t!("{action} at {time} ms ×", time = at),
    }
}

/// Returns a label's area at each height of the stage, the nearest first.
fn rows(label: Area, frame: Frame) -> impl Iterator<Item = Area> {
    let offsets = (1..(frame.height / HALF) as i32).flat_map(|rows| [-rows, rows]);
    offsets.map(move |rows| {
        let y = label.at.y + f64::from(rows) * HALF;
        Area {
            at: Point { y, ..label.at },
            ..label
        }
    })
}

/// Returns where a label may stand beside a figure, best first.
fn places(says: &str, (Point { x, y }, shape): (Point, Shape), frame: Frame) -> [Area; 4] {
    let half = columns(says) as f64 * CHARACTER / 2.0 + ENDS;
    let (across, down) = (shape.half_width() + half + 8.0, shape.half_height() + ABOVE);
    // A leader wears its crown above, so below comes first for servers.
    let down = if frame.has_ring() { -down } else { down };
    let beside = |(dx, dy): (f64, f64)| Area {
        at: Point {
            x: within(x + dx, half + 6.0, frame.width - half - 6.0),
            y: within(y + dy, HALF + 0.5, frame.height - HALF - 0.5),
        },
        w: half,
        h: HALF,
    };
    [(0.0, -down), (0.0, down), (across, 0.0), (-across, 0.0)].map(beside)
}

fn loses_messages(command: &Command) -> bool {
    matches!(
        command,
        Command::Partition { .. } | Command::Cut { .. } | Command::Drop { .. }
    )
}

/// Returns whether the script repairs a fault that happens at the time `at`.
fn is_repaired_later(cluster: &Cluster, at: Millis, fault: &Command) -> bool {
    let mut later = cluster.planned().filter(|&(time, ..)| time >= at);
    later.any(|(_, _, repair)| match (fault, repair) {
        (Command::Crash { .. }, Command::Restart { .. }) => fault.process() == repair.process(),
        (Command::Cut { link }, Command::Heal { link: Some(healed) }) => link == healed,
        (Command::Cut { .. } | Command::Partition { .. }, Command::Heal { link: None }) => true,
        _ => false,
    })
}

fn sender_of_dropped(command: &Command) -> Option<ProcessId> {
    match command {
        Command::Drop {
            message: Selector::Nth(nth),
        } => Some(nth.from),
        _ => None,
    }
}

/// Returns the figure above or below which a label stands. That of the network runs along the stage's left edge.
fn labeled_figure(
    process: Option<ProcessId>,
    figures: &[(Point, Shape)],
    frame: Frame,
) -> Option<(Point, Shape)> {
    let y = frame.height / 2.0;
    match process {
        Some(id) => figures.get(usize::from(id.0)).copied(),
        None => Some((Point { x: 0.0, y }, Shape::Box(0.0, y - 2.0 * ABOVE))),
    }
}

/// Draws each label as a button.
pub fn draw(plans: Vec<Plan>, setup: &Setup, dispatch: &Dispatch) -> Html {
    let draw = |plan: Plan| {
        let Plan {
            says,
            name,
            action,
            process,
            area: Area { at, w, h },
        } = plan;
        let onclick = press(dispatch, action.clone());
        let dispatch = dispatch.clone();
        // An SVG group is not a real button, so handle Enter and Space here.
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            event.stop_propagation();
            if matches!(event.key().as_str(), "Enter" | " ") {
                // Keep Space from scrolling the page.
                event.prevent_default();
                // The label disappears, so move the focus.
                focus_stage();
                dispatch.dispatch(action.clone());
            }
        });
        // Otherwise the SVG element around the label would capture the pointer and swallow the click.
        let onpointerdown = Callback::from(|event: PointerEvent| event.stop_propagation());
        html! {
            <g key={name.clone()} class="plan" role="button" tabindex="0" data-plan={process.map(|id| setup.spec(id).name.to_string())}
                aria-label={name} transform={format!("translate({at})")} {onclick} {onkeydown} {onpointerdown}>
                <rect x={px(-w)} y={px(-h)} width={px(2.0 * w)} height={px(2.0 * h)} rx="12" />
                <text y="4.5">{ says }</text>
            </g>
        }
    };
    html! { <g class="plans">{ for plans.into_iter().map(draw) }</g> }
}

/// Draws the list of the script's remaining commands, each with a button that cancels it.
pub fn plan_list(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    let cluster = run.cluster();
    let look = Look::new(&run.scenario().setup, cluster);
    let planned: Vec<_> = cluster.planned().collect();
    if planned.is_empty() {
        return Html::default();
    }
    let row = |&(at, entry, command): &(Millis, Option<u32>, &Command)| {
        let says = match cluster.is_in_hand() {
            true => look.names.plan(command).to_string(),
            false => timed(&look, command, at),
        };
        let name = t!("Remove: {plan}", plan = says);
        html! {
            <li>
                <span class="route">{ says }</span>
                if entry.is_some() {
                    { button_unless(dispatch, cancel_action(entry), None, t!("Remove").into(), Some(name.into())) }
                }
            </li>
        }
    };
    html! {
        <section class="in-flight" aria-labelledby="planned-title">
            <h2 id="planned-title">{ t!("Still in the script: {count}", count = planned.len()) }</h2>
            <ul aria-label={t!("Scripted actions")}>{ for planned.iter().map(row) }</ul>
            <div class="actions">{ button(dispatch, cancel_action(None), t!("Remove all scripted actions")) }</div>
        </section>
    }
}

/// Describes a scripted command with its time.
fn timed(look: &Look, command: &Command, time: Millis) -> String {
    t!("{plan} at {time} ms", plan = look.names.plan(command))
}

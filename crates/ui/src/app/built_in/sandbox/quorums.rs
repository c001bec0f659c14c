//! The quorum settings: sizes, weights or sets, and whether the quorums intersect.
//!
//! An `Uneven` holds the acceptors' weights and the explicit quorum sets. A *shape* is a predefined arrangement of
//! sets, such as a grid.

use web_sys::SubmitEvent;
use yew::prelude::*;

use crate::app::widgets::buttons::{button_unless, plain_button};
use crate::base::i18n::full_stop;
use crate::base::{ProcessId, ProcessSet, Quorum, Quorums, t};
use crate::simulation::{Cluster, Setup, Uneven, read_quorums, read_shape, write_quorums};

use crate::app::browser::dom::on_typed;
use crate::app::state::{Action, ClusterAction, Dispatch};

/// Draws the sizes with their buttons, whether the quorums intersect, and the form for custom quorums.
pub fn quorums(cluster: &Cluster, setup: &Setup, dispatch: &Dispatch) -> Html {
    let quorums = cluster.quorums();
    let has_ballots = setup.protocol.has_ballots();
    let sized = [quorums.promises(), quorums.votes()].map(|its| match its {
        Quorum::Size(size) => Some(*size),
        Quorum::Weight { .. } | Quorum::Sets(_) => None,
    });
    let flaw = disjoint_quorums(quorums, setup);
    let sound = if has_ballots {
        t!("✓ Every quorum of promises overlaps every quorum of votes.")
    } else {
        t!("✓ Any two quorums have an acceptor in common.")
    };
    let promises = [
        t!("promises"),
        t!("Decrease the quorum of promises"),
        t!("Increase the quorum of promises"),
    ];
    let votes = [
        t!("votes"),
        t!("Decrease the quorum of votes"),
        t!("Increase the quorum of votes"),
    ];
    html! {
        <>
            <h3>{ t!("Quorums") }</h3>
            if let [Some(one), Some(two)] = sized {
                if has_ballots {
                    { size(quorums, promises, one, dispatch, |to| (to, two)) }
                }
                { size(quorums, votes, two, dispatch, |to| (one, to)) }
            }
            if let Some(flaw) = flaw { <p class="wrong">{ flaw }</p> } else { <p class="fine">{ sound }</p> }
            if has_ballots {
                <CustomQuorums setup={setup.clone()} quorums={quorums.clone()} dispatch={dispatch.clone()} />
            }
        </>
    }
}

/// Draws one quorum size, `now`, with its − and + buttons. `sizes` turns a new value into the sizes of both phases.
fn size(
    quorums: &Quorums,
    [label, decrease, increase]: [&'static str; 3],
    now: u16,
    dispatch: &Dispatch,
    sizes: impl Fn(u16) -> (u16, u16),
) -> Html {
    let count = quorums.acceptors().len();
    let more = (now >= count).then_some(t!("there are no more acceptors"));
    let less = (now <= 1).then_some(t!("a quorum needs at least one member"));
    let change = |to: u16| {
        let (one, two) = sizes(to);
        Action::Cluster(ClusterAction::SetQuorums(one, two))
    };
    html! {
        <div class="size" role="group" aria-label={label}>
            <span>{ label }</span>
            { button_unless(dispatch, change(now.saturating_sub(1)), less, "−".into(), Some(decrease.into())) }
            <output>{ t!("{number} of {count}", number = now) }</output>
            { button_unless(dispatch, change(now + 1), more, "+".into(), Some(increase.into())) }
        </div>
    }
}

/// Describes two quorums that must intersect but do not, if there are any.
fn disjoint_quorums(quorums: &Quorums, setup: &Setup) -> Option<String> {
    // With ballots, phase 1 quorums must intersect phase 2 quorums. Without them, any two quorums of votes must
    // intersect, as majorities do.
    if !setup.protocol.has_ballots() {
        let flaw = t!("✗ Two quorums might not overlap, so two values can be chosen.");
        return (2 * quorums.phase2() <= quorums.acceptors().len()).then(|| flaw.into());
    }
    let list = |set: ProcessSet| Vec::from_iter(set.iter().map(|id| setup.spec(id).shown()));
    let (promisers, voters) = quorums.apart()?;
    let (promisers, voters) = (list(promisers).join(", "), list(voters).join(", "));
    Some(t!(
        "✗ Two quorums might not overlap, so a proposer can miss a chosen value: {promisers} can promise after {voters} voted."
    ))
}

/// The props of [`CustomQuorums`].
#[derive(Properties, PartialEq)]
pub struct CustomQuorumsProps {
    setup: Setup,
    quorums: Quorums,
    dispatch: Dispatch,
}

/// The form for custom quorums: weights, sets and shapes.
#[component]
fn CustomQuorums(props: &CustomQuorumsProps) -> Html {
    let CustomQuorumsProps {
        setup,
        quorums,
        dispatch,
    } = props;
    let written = field_texts(setup, quorums);
    let texts = use_state_eq(|| written.clone());
    let wrong = use_state_eq(String::new);
    {
        // Reset the form when the cluster's quorums change.
        let (texts, wrong) = (texts.setter(), wrong.setter());
        use_effect_with(written, move |written| {
            texts.set(written.clone());
            wrong.set(String::new());
        });
    }
    let onsubmit = {
        let (setup, texts, wrong) = (setup.clone(), texts.clone(), wrong.clone());
        let dispatch = dispatch.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match read(&setup, &texts) {
                Ok(action) => {
                    wrong.set(String::new());
                    dispatch.dispatch(Action::Cluster(action));
                }
                Err(why) => wrong.set(why),
            }
        })
    };
    let field = |place: usize, label: &'static str, hint: &'static str| {
        let texts = texts.clone();
        let value = texts[place].clone();
        let oninput = on_typed(move |typed| {
            let mut now = (*texts).clone();
            now[place] = typed;
            texts.set(now);
        });
        html! {
            <label class="field above">
                <span>{ label }</span>
                <input {value} {oninput} placeholder={hint} spellcheck="false" autocomplete="off" />
            </label>
        }
    };
    let shapes = shapes(setup);
    let shape = |(label, text): &(&'static str, String)| shape_button(label, text, setup, &texts);
    html! {
        <details class="others">
            <summary>{ t!("Weights, sets and shapes") }</summary>
            <form {onsubmit}>
                <p>{ t!("Enter a size or sets. “A,B | C,D” means either pair; “2 of A,B,C + 1 of D,E” means two from the first group and one from the second.") }</p>
                { field(0, t!("Phase 1 quorums"), t!("2, or A,B | C,D")) }
                { field(1, t!("Phase 2 quorums"), t!("2, or A,B | C,D")) }
                { field(2, t!("Weights"), "A=2") }
                if !wrong.is_empty() {
                    <p class="wrong" role="alert">{ &*wrong }</p>
                }
                <p class="fields">
                    <button type="submit" class="primary">{ t!("Use these quorums") }</button>
                    { for shapes.iter().map(shape) }
                </p>
            </form>
        </details>
    }
}

/// Returns the cluster's quorums as the texts of the form's fields: phase 1, phase 2 and the weights.
fn field_texts(setup: &Setup, quorums: &Quorums) -> [String; 3] {
    let name = |id: ProcessId| setup.spec(id).name.to_string();
    let phase = |quorum: &Quorum| match quorum {
        Quorum::Size(size) => size.to_string(),
        Quorum::Weight { need, .. } => need.to_string(),
        Quorum::Sets(sets) => write_quorums(sets, &name),
    };
    let weights = setup.uneven.weights.iter();
    let weights = weights.map(|(id, weight)| format!("{}={weight}", name(*id)));
    [
        phase(quorums.promises()),
        phase(quorums.votes()),
        weights.collect::<Vec<_>>().join(", "),
    ]
}

/// Draws the button that fills the form with the quorums of a predefined shape.
fn shape_button(
    label: &'static str,
    text: &str,
    setup: &Setup,
    texts: &UseStateHandle<[String; 3]>,
) -> Html {
    let (setup, text, texts) = (setup.clone(), text.to_owned(), texts.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let name = |id: ProcessId| setup.spec(id).name.to_string();
        if let Ok(both) = read_shape(&text, &|name| setup.id_of(name)) {
            let [promises, votes] = both.map(|sets| write_quorums(&sets, &name));
            texts.set([promises, votes, String::new()]);
        }
    });
    plain_button(label.into(), onclick)
}

/// Returns the labels and definitions of the predefined quorum shapes, if there are enough acceptors for them.
fn shapes(setup: &Setup) -> Vec<(&'static str, String)> {
    let acceptors = setup.ids().filter(|&id| setup.spec(id).roles.acceptor);
    let names = Vec::from_iter(acceptors.map(|id| setup.spec(id).name.to_string()));
    let half = names.len().div_ceil(2);
    if names.len() < 4 {
        return Vec::new();
    }
    let rows: Vec<String> = names.chunks(half).map(|row| row.join(",")).collect();
    let rows = rows.join("|");
    let mut shapes = vec![(t!("Grid"), format!("grid: {rows}"))];
    if names.len() >= 6 {
        shapes.push((t!("Any 2 of each half"), format!("2 of each: {rows}")));
    }
    shapes
}

/// Parses the form's fields into an action, or returns an error message.
fn read(setup: &Setup, texts: &[String; 3]) -> Result<ClusterAction, String> {
    let acceptor = |name: &str| {
        let id = setup.id_of(name)?;
        setup.spec(id).roles.acceptor.then_some(id)
    };
    let phase = |text: &str, what: &str| match text.trim().parse::<u16>() {
        Ok(size) => Ok((Some(size), Vec::new())),
        Err(_) => match read_quorums(text, &acceptor) {
            Ok(sets) => Ok((None, sets)),
            Err(why) => Err(t!("{label}: {text}.", label = what, text = why)),
        },
    };
    let (phase1, promises) = phase(&texts[0], t!("Phase 1 quorums"))?;
    let (phase2, votes) = phase(&texts[1], t!("Phase 2 quorums"))?;
    let mut weights = Vec::new();
    let weight = |entry: &str| {
        let (name, weight) = entry.rsplit_once('=')?;
        Some((acceptor(name.trim())?, weight.trim().parse::<u16>().ok()?))
    };
    let entries = texts[2].split(',').map(str::trim);
    for entry in entries.filter(|entry| !entry.is_empty()) {
        let Some(weight) = weight(entry) else {
            let entry = format!("{entry:?}");
            return Err(t!(
                "Weights: {entry} must be an acceptor and a number, as in A=2."
            ));
        };
        weights.push(weight);
    }
    weights.retain(|(_, weight)| *weight != 1);
    weights.sort_by_cached_key(|(id, _)| u64::from(id.0));
    let uneven = Uneven {
        weights,
        promises,
        votes,
    };
    let mut wanted = setup.clone();
    (wanted.phase1, wanted.phase2) = (phase1, phase2);
    wanted.uneven = uneven.clone();
    match wanted.quorums() {
        Ok(_) => Ok(ClusterAction::SetCustomQuorums(phase1, phase2, uneven)),
        Err(why) => Err(full_stop(&why)),
    }
}

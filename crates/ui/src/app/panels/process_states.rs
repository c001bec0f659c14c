//! The State tab: the state of every process, with the changes of the latest step marked, and the run's statistics.

use yew::prelude::*;

use crate::app::look::Look;
use crate::app::rich_text::with_label;
use crate::app::state::Page;
use crate::base::i18n::translate;
use crate::base::t;
use crate::simulation::Phrase;
use crate::view::counts::Counts;

/// Draws the tab.
pub fn process_states(page: &Page) -> Html {
    let run = &*page.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let look = Look::new(setup, cluster);
    let before = run.before_last_step();
    let row = |(id, process): (_, &crate::simulation::Process)| {
        let lines = look.condition(id, process);
        let old = before.as_ref().and_then(|before| before.process(id));
        let old = old.map_or_default(|old| look.condition(id, old));
        let old: Vec<String> = old.iter().map(Phrase::to_string).collect();
        let texts: Vec<String> = lines.iter().map(Phrase::to_string).collect();
        let line = |(line, text): (&Phrase, &String)| {
            // Compare the texts rather than the values, because a change that reads the same is not worth marking.
            let new = before.is_some() && !old.contains(text);
            html! {
                <li class={new.then_some("new")}>
                    { look.phrase(line) }
                    if new { <span class="by">{ " ◂ " }{ t!("new") }</span> }
                </li>
            }
        };
        let gone = old.iter().filter(|text| !texts.contains(text));
        let gone = gone.map(|text| html! { <li class="gone"><span class="unseen">{ with_label(t!("removed"), "") }</span><s translate="no">{ text }</s></li> });
        let roles: Vec<&str> = setup.spec(id).roles.names().map(translate).collect();
        html! {
            <tr key={id.0} data-holds={setup.spec(id).name.to_string()}>
                <th scope="row">
                    { look.phrase(&Phrase(vec![look.names.process(id)])) }
                    <span class="roles">{ roles.join(", ") }</span>
                </th>
                <td>
                    if lines.is_empty() && old.is_empty() { <span class="roles">{ t!("nothing yet") }</span> }
                    <ul>{ for lines.iter().zip(&texts).map(line) }{ for gone }</ul>
                </td>
            </tr>
        }
    };
    html! {
        <section class="holdings" aria-label={t!("State")} tabindex="0">
            <table>
                <caption class="unseen">{ t!("The state of every process") }</caption>
                <thead class="unseen"><tr><th scope="col">{ t!("Process") }</th><th scope="col">{ t!("State") }</th></tr></thead>
                <tbody>{ for cluster.processes().map(row) }</tbody>
            </table>
            { run.built_in().map(statistics) }
        </section>
    }
}

fn statistics(run: &paxos_scenario::history::Run) -> Html {
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let counts = Counts::of(cluster, run.events().iter());
    let chain = |chain: Option<u32>| chain.map_or("–".to_owned(), |chain| chain.to_string());
    let count = |name: &str, number: String| html! { <><dt>{ name }</dt><dd>{ number }</dd></> };
    let kinds = setup.protocol.kinds().iter();
    let kinds = kinds.map(|&kind| count(kind.name(), counts.sent[kind as usize].to_string()));
    html! {
        <>
            <h2>{ t!("Statistics") }</h2>
            <dl class="counts">
                { for kinds }
                { count(t!("delivered"), counts.delivered.to_string()) }
                { count(t!("lost"), counts.lost.to_string()) }
                { count(t!("duplicated"), counts.doubled.to_string()) }
                { count(t!("message delays until chosen"), chain(counts.to_choice)) }
                { count(t!("message delays until learned"), chain(counts.to_knowledge)) }
            </dl>
            <p class="roles">{ t!("Message delays count the longest chain of messages in which each one caused the next.") }</p>
        </>
    }
}

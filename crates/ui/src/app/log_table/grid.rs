//! The markup that the tables of ballots and of the replicated log share: a row for each acceptor, a legend, and the
//! replicated log's cells.

use yew::prelude::*;

use crate::base::t;

/// The parts of a table. `draw` adds a first column, for the acceptors' names.
#[derive(Default)]
pub struct Grid {
    /// The `col` elements.
    pub columns: Html,
    /// The heading of the column of names, and the headings of the other columns.
    pub head: (Html, Html),
    /// A second row of headings.
    pub subhead: Option<Html>,
    pub rows: Html,
    pub foot: Option<Html>,
    pub legend: Html,
}

impl Grid {
    /// Draws the children of the `table` element.
    pub fn draw(self) -> Html {
        html! {
            <>
                <colgroup><col class="names" />{ self.columns }</colgroup>
                <thead><tr><th scope="col">{ self.head.0 }</th>{ self.head.1 }</tr>{ self.subhead }</thead>
                <tbody>{ self.rows }</tbody>
                if let Some(foot) = self.foot { <tfoot><tr>{ foot }</tr></tfoot> }
                <caption>{ self.legend }</caption>
            </>
        }
    }
}

/// Draws the row of an acceptor.
pub fn row(name: String, is_up: bool, class: Classes, cells: Html) -> Html {
    html! {
        <tr class={classes!(class, (!is_up).then_some("down"))}>
            <th scope="row" aria-label={(!is_up).then(|| t!("{name}, down"))}><span translate="no">{ &name }</span></th>
            { cells }
        </tr>
    }
}

#[derive(Properties, PartialEq)]
pub struct EntryProps {
    pub slot: u32,
    pub class: Classes,
    /// The symbol of the entry's state, and its meaning.
    pub sign: (&'static str, &'static str),
    pub title: Option<String>,
    pub words: String,
    /// The " #n" suffix that distinguishes equal commands. It follows `words`, which give way to it in a narrow cell.
    #[prop_or_default]
    pub number: String,
    pub ballot: String,
}

/// A cell of the replicated log. It is a component because most events change no cell, and Yew then skips it.
#[component]
pub fn Entry(props: &EntryProps) -> Html {
    html! {
        <td data-slot={props.slot.to_string()}>
            <div class={props.class.clone()} title={props.title.clone()}>
                <span translate="no" class="says"><span>{ &props.words }</span><small>{ &props.number }</small></span>
                <span translate="no" class="ballot">{ &props.ballot }</span>
                <i role="img" aria-label={props.sign.1}>{ props.sign.0 }</i>
            </div>
        </td>
    }
}

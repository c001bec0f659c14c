//! The markup that the tables of ballots and of the replicated log share: a row for each acceptor, a legend, and the
//! replicated log's cells.

use yew::prelude::*;

/// The parts of a table. `draw` adds a first column, for the acceptors' names.
#[derive(Default)]
pub(super) struct Grid {
    /// The `col` elements.
    pub(super) columns: Html,
    /// The heading of the column of names, and the headings of the other columns.
    pub(super) head: (Html, Html),
    /// A second row of headings.
    pub(super) subhead: Option<Html>,
    pub(super) rows: Html,
    pub(super) foot: Option<Html>,
    pub(super) legend: Html,
}

impl Grid {
    /// Draws the children of the `table` element.
    pub(super) fn draw(self) -> Html {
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
pub(super) fn row(name: String, is_up: bool, class: Classes, cells: Html) -> Html {
    html! {
        <tr class={classes!(class, (!is_up).then_some("down"))}>
            <th scope="row" aria-label={(!is_up).then(|| format!("{name}, down"))}><span translate="no">{ &name }</span></th>
            { cells }
        </tr>
    }
}

/// The width of a slot, in pixels.
pub(super) const SLOT: f64 = 60.0;

/// The space that the replicated log's table shares with the clients' timeline, in pixels.
#[derive(Clone, Copy)]
pub(super) struct Room {
    pub(super) width: f64,
    pub(super) height: f64,
}

impl Room {
    /// Returns whether this many rows leave no height for a second line in each.
    pub(super) fn is_tight(self, rows: usize) -> bool {
        // In pixels, the height of a row with two lines, and the height of everything but the rows.
        const ROW: f64 = 42.0;
        const REST: f64 = 110.0;
        rows as f64 * ROW + REST > self.height
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct EntryProps {
    pub(super) slot: u32,
    pub(super) class: Classes,
    /// The symbol of the entry's state, and its meaning.
    pub(super) sign: (&'static str, &'static str),
    pub(super) title: Option<String>,
    pub(super) words: String,
    /// The " #n" suffix that distinguishes equal commands. It follows `words`, and only screen readers get it.
    #[prop_or_default]
    pub(super) number: String,
    pub(super) ballot: String,
}

/// A cell of the replicated log. It is a component because most events change no cell, and Yew then skips it.
#[component]
pub(super) fn Entry(props: &EntryProps) -> Html {
    html! {
        <td data-slot={props.slot.to_string()}>
            <div class={props.class.clone()} title={props.title.clone()}>
                <span translate="no" class="says">{ &props.words }<span class="unseen">{ &props.number }</span></span>
                <span translate="no" class="ballot">{ &props.ballot }</span>
                <i role="img" aria-label={props.sign.1}>{ props.sign.0 }</i>
            </div>
        </td>
    }
}

//! The frame that the ballot table and the log share: a row for each acceptor, and a legend.

use yew::prelude::*;

/// The parts of a table, after the column of names.
#[derive(Default)]
pub(super) struct Grid {
    /// The `col` elements.
    pub(super) columns: Html,
    /// The heading of the names, and those of the columns.
    pub(super) head: (Html, Html),
    /// A second row of headings.
    pub(super) subhead: Option<Html>,
    pub(super) rows: Html,
    pub(super) foot: Option<Html>,
    pub(super) legend: Html,
}

impl Grid {
    /// The children of the `table` element.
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

/// The row of an acceptor.
pub(super) fn row(name: String, is_up: bool, class: Classes, cells: Html) -> Html {
    html! {
        <tr class={classes!(class, (!is_up).then_some("down"))}>
            <th scope="row" aria-label={(!is_up).then(|| format!("{name}, down"))}>{ &name }</th>
            { cells }
        </tr>
    }
}

//! `--model`, and the options of the models for leases and reconfiguration.

use paxos_playground::checker::Patience;
use paxos_playground::question::{Extension, Query};

use crate::options::{Parser, one_of, small, text};

/// A model that replaces the protocol's own.
#[derive(Clone, Copy)]
pub enum NamedModel {
    /// The livelock check of two competing proposers with unbounded ballots. The [`Patience`] says when they retry.
    Duel(Patience),
    /// An extension of Multi-Paxos.
    Extension(Extension),
}

/// Returns the parser for the value of `--model`.
pub fn named_model() -> Parser<NamedModel> {
    let find = |name: &str| {
        let duel = Patience::of_model(name).map(NamedModel::Duel);
        duel.or(Extension::named(name).map(NamedModel::Extension))
    };
    let duels = Patience::MODELS.map(|(name, _)| name);
    one_of(
        find,
        duels.into_iter().chain(Extension::ALL.map(Extension::name)),
    )
}

/// The options that only `--model lease` and `--model reconfiguration` take.
#[derive(clap::Args, Default, PartialEq)]
pub struct ExtensionOptions {
    /// for --model lease: how long a grant lasts (default: 2)
    #[arg(long, value_name = "ticks", value_parser = Parser::new(small))]
    lease: Option<u32>,
    /// for --model lease: how many ticks the holder's clock may miss, which the
    /// holder subtracts from its lease (default: 1)
    #[arg(long, value_name = "ticks", value_parser = Parser::new(small), verbatim_doc_comment)]
    clock_error: Option<u32>,
    /// for --model reconfiguration: the acceptors before the change, as in A,B,C
    /// (default: A)
    #[arg(long, value_name = "names", value_parser = text(), verbatim_doc_comment)]
    old: Option<String>,
    /// the acceptors after the change (default: B)
    #[arg(long, value_name = "names", value_parser = text())]
    new: Option<String>,
    /// the window: a change in slot s takes effect in slot s + n (default: 1)
    #[arg(long, value_name = "n", value_parser = Parser::new(small))]
    alpha: Option<u32>,
}

impl ExtensionOptions {
    /// Copies the options into a query.
    pub fn add_to(&self, query: &mut Query) {
        let names = |list: &str| {
            let names = list.split(|letter: char| letter == ',' || letter.is_whitespace());
            names
                .filter(|name| !name.is_empty())
                .map(String::from)
                .collect()
        };
        (query.lease, query.clock_error, query.alpha) = (self.lease, self.clock_error, self.alpha);
        query.old = self.old.as_deref().map(names);
        query.new = self.new.as_deref().map(names);
    }
}

//! The TLA+ modules of leases and of membership changes. The modules are fixed files, and only their configurations
//! vary.

use crate::checker::{LeaseModel, LeaseProperty, ModelError, ReconfigurationModel};
use crate::protocol::{ExtensionRule, ExtensionRules};
use crate::question::ExtensionModel;

use super::module::Module;

/// Returns the module for a model. `vacuous` is the reason, if any, why a passing run of TLC would prove nothing.
pub fn write(model: &ExtensionModel, vacuous: Option<String>) -> Result<Module, ModelError> {
    let (name, text, cfg) = match model {
        ExtensionModel::Lease(model) if model.breaks(ExtensionRule::ReadsBeforeRecovery) => {
            let why = "reads-before-recovery can be checked, but has no exported module".into();
            return Err(ModelError::Quorums {
                field: "break",
                why,
            });
        }
        ExtensionModel::Lease(model) => ("Lease", include_str!("Lease.tla"), lease(model)),
        ExtensionModel::Reconfiguration(model) => (
            "Reconfig",
            include_str!("Reconfig.tla"),
            reconfiguration(model),
        ),
    };
    Ok(Module {
        module: text.into(),
        ..Module::of(
            name.into(),
            "",
            format!("SPECIFICATION Spec\n{cfg}"),
            vacuous,
        )
    })
}

fn set(members: impl Iterator<Item = String>) -> String {
    format!("{{{}}}", members.collect::<Vec<_>>().join(", "))
}

fn rules(broken: ExtensionRules) -> String {
    set(broken.iter().map(|rule| format!("\"{}\"", rule.name())))
}

fn lease(model: &LeaseModel) -> String {
    let invariant = match model.property {
        LeaseProperty::LeaseExcludes => "LeaseExcludes",
        _ => "ReadsAreFresh",
    };
    format!(
        "CONSTANTS\n  N = {}\n  L = {}\n  D = {}\n  Guard = {}\n  Broken = {}\nINVARIANT {invariant}\n",
        model.acceptors,
        model.lease,
        model.clock_error,
        model.guard(),
        rules(model.broken)
    )
}

fn reconfiguration(model: &ReconfigurationModel) -> String {
    let acceptors = |bits: u32| {
        set((0..model.acceptors())
            .filter(|place| bits >> place & 1 == 1)
            .map(|place| format!("a{}", place + 1)))
    };
    format!(
        "CONSTANTS\n  Acceptor = {}\n  C1 = {}\n  C2 = {}\n  Command = {}\n  R = change\n  MaxSlot = {}\n  MaxBallot = {}\n  \
         Alpha = {}\n  Broken = {}\nINVARIANT Agreement\n",
        acceptors(model.old | model.new),
        acceptors(model.old),
        acceptors(model.new),
        set((1..=model.commands).map(|number| format!("c{number}"))),
        model.slots,
        model.ballots - 1,
        model.alpha,
        rules(model.broken)
    )
}

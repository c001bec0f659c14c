//! The options of a check: an object, or nothing.

use js_sys::{JsString, Object, Reflect};
use paxos_playground::checker::{Limits, ModelError, Property, Symmetry};
use paxos_playground::protocol::{Mutation, ProtocolName, multi};
use paxos_playground::question::{LogQuestion, Question};
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::*;

/// The most memory of one tab's check, in MiB, unless told otherwise: a browser gives a module
/// 4 GiB at most, and a phone less.
const MEMORY: u64 = 1_024;

/// The most workers of a check.
const THREADS: u32 = 32;

/// What is wrong with an option, which it names.
pub(super) fn wrong(error: impl std::fmt::Display) -> JsError {
    JsError::new(&format!("options.{error}"))
}

/// The fields of a model are the options of the same names. What a scenario says is no option.
pub(super) fn of_model(error: ModelError) -> JsError {
    match error.names_an_option() {
        true => wrong(error),
        false => JsError::new(&error.to_string()),
    }
}

/// The protocol that is named, if one is.
pub(super) fn protocol(options: &JsValue) -> Result<Option<ProtocolName>, JsError> {
    let value = match options.is_object() {
        true => Reflect::get(options, &"protocol".into()).unwrap_or_default(),
        false => JsValue::UNDEFINED,
    };
    if value.is_undefined() {
        return Ok(None);
    }
    let name: String = field("protocol", value, "a name")?;
    let mut all = ProtocolName::ALL.into_iter();
    known("protocol", &name, all.find(|known| known.name() == name)).map(Some)
}

/// A question about one decision.
#[cold]
pub(super) fn of_decree(options: &JsValue) -> Result<(Question, Limits), JsError> {
    let mut question = Question::default();
    let limits = read(options, |name, value| {
        match name {
            "acceptors" => question.acceptors = Some(number(name, value)?),
            "values" => question.values = Some(number(name, value)?),
            "ballots" => question.ballots = Some(number(name, value)?),
            "phase1" | "phase2" => {
                let (size, sets) = match name {
                    "phase1" => (&mut question.phase1, &mut question.quorums.phase1),
                    _ => (&mut question.phase2, &mut question.quorums.phase2),
                };
                match value.as_string() {
                    Some(text) => *sets = Some(text),
                    None => *size = Some(number(name, value)?),
                }
            }
            "quorums" => question.quorums.shape = Some(field(name, value, "a shape")?),
            "weights" => question.quorums.weights = budgets(name, &value)?,
            "reach" => question.reach = Some(field(name, value, "a state")?),
            "fair" => question.fair = field(name, value, "a list of names")?,
            "break" => question
                .mutations
                .extend(names(name, value, Mutation::broken_rule)?),
            "variants" => question
                .mutations
                .extend(names(name, value, Mutation::variant)?),
            "property" => question.property = Some(one(name, value, Property::named)?),
            "symmetry" => question.symmetry = Some(one(name, value, Symmetry::named)?),
            "forgets" => question.forgets = budgets(name, &value)?,
            _ => return Ok(false),
        }
        Ok(true)
    })?;
    Ok((question, limits))
}

/// A question about a log.
#[cold]
pub(super) fn of_log(options: &JsValue) -> Result<(LogQuestion, Limits), JsError> {
    let mut question = LogQuestion::default();
    let limits = read(options, |name, value| {
        match name {
            "acceptors" => question.acceptors = Some(number(name, value)?),
            "values" => question.values = Some(number(name, value)?),
            "slots" => question.slots = Some(number(name, value)?),
            "ballots" => question.ballots = Some(number(name, value)?),
            "phase1" => question.phase1 = Some(number(name, value)?),
            "phase2" => question.phase2 = Some(number(name, value)?),
            "style" => question.style = one(name, value, multi::Style::named)?,
            "break" => {
                let broken = names(name, value, multi::Mutation::named)?;
                question.mutations = multi::Mutations::of(broken);
            }
            "property" => question.property = Some(one(name, value, multi::Property::named)?),
            "symmetry" => question.symmetry = Some(one(name, value, Symmetry::named)?),
            _ => return Ok(false),
        }
        Ok(true)
    })?;
    Ok((question, limits))
}

/// Reads what all questions have in common, and hands the rest to `set`, which says whether there is such an option.
fn read(
    options: &JsValue,
    mut set: impl FnMut(&str, JsValue) -> Result<bool, JsError>,
) -> Result<Limits, JsError> {
    let mut limits = Limits {
        bytes: MEMORY << 20,
        ..Limits::default()
    };
    if options.is_undefined() || options.is_null() {
        return Ok(limits);
    }
    let object = options.dyn_ref::<Object>();
    let object = object.ok_or_else(|| JsError::new("options must be an object"))?;
    for key in Object::keys(object).iter() {
        let name = String::from(key.unchecked_ref::<JsString>());
        let value = Reflect::get(object, &key).unwrap_or_default();
        // In JavaScript an option that is undefined is as good as not given.
        if value.is_undefined() {
            continue;
        }
        match name.as_str() {
            "maxStates" => limits.states = number(&name, value)?.into(),
            "maxMemory" => limits.bytes = u64::from(number(&name, value)?) << 20,
            // The first was read before all others, and the second is for who calls, not for the check.
            "protocol" | "signal" => {}
            "threads" => {
                let threads = number(&name, value)?;
                if !(1..=THREADS).contains(&threads) {
                    let why = format_args!("{name} is {threads}, but must be from 1 to {THREADS}");
                    return Err(wrong(why));
                }
            }
            // Passed over, a slip in a name would check something else than was asked for.
            _ if !set(&name, value)? => {
                return Err(wrong(format_args!("{name} is not a known option")));
            }
            _ => {}
        }
    }
    Ok(limits)
}

/// Who may forget, and how often.
fn budgets(name: &str, value: &JsValue) -> Result<Vec<(String, u32)>, JsError> {
    let object = value.dyn_ref::<Object>();
    let object = object.ok_or_else(|| {
        wrong(format_args!(
            "{name} must be an object that maps names to numbers"
        ))
    })?;
    let mut budgets = Vec::new();
    for key in Object::keys(object).iter() {
        let who = String::from(key.unchecked_ref::<JsString>());
        let times = Reflect::get(object, &key).unwrap_or_default();
        budgets.push((who, number(name, times)?));
    }
    Ok(budgets)
}

/// A whole number; the model says itself how large it may be.
fn number(name: &str, value: JsValue) -> Result<u32, JsError> {
    // JavaScript has no other numbers.
    let number: f64 = field(name, value, "a whole number")?;
    if number.fract() != 0.0 || !(0.0..=f64::from(u32::MAX)).contains(&number) {
        return Err(wrong(format_args!(
            "{name} is {number}, but must be a whole number"
        )));
    }
    Ok(number as u32)
}

/// What has this name.
fn one<T>(name: &str, value: JsValue, find: fn(&str) -> Option<T>) -> Result<T, JsError> {
    let text: String = field(name, value, "a name")?;
    known(name, &text, find(&text))
}

/// What has these names.
fn names<T>(name: &str, value: JsValue, find: fn(&str) -> Option<T>) -> Result<Vec<T>, JsError> {
    let names: Vec<String> = field(name, value, "a list of names")?;
    let found = names.iter().map(|text| known(name, text, find(text)));
    found.collect()
}

fn field<T: DeserializeOwned>(name: &str, value: JsValue, what: &str) -> Result<T, JsError> {
    let found = serde_wasm_bindgen::from_value(value);
    found.map_err(|_| wrong(format_args!("{name} must be {what}")))
}

fn known<T>(name: &str, text: &str, found: Option<T>) -> Result<T, JsError> {
    found.ok_or_else(|| {
        wrong(format_args!(
            "{name} is {text:?}, which is not a known value"
        ))
    })
}

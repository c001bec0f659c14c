//! Parses the JavaScript options object of a check.

use js_sys::{JsString, Object, Reflect};
use paxos_playground::checker::{Limits, ModelError, Symmetry};
use paxos_playground::protocol::{ProtocolName, multi};
use paxos_playground::question::{Extension, Query};
use wasm_bindgen::prelude::*;

/// The default memory limit of a check, in MiB. A browser gives a module at most 4 GiB, and a phone less.
const MAX_MEMORY_MIB: u64 = 1_024;

/// The maximum number of workers.
const MAX_THREADS: u32 = 32;

/// Returns an error about an option. `error` starts with the option's name.
fn option_error(error: impl std::fmt::Display) -> JsError {
    JsError::new(&format!("options.{error}"))
}

/// Converts a model's error. If it is about one of the model's fields, the message names the option for that field. An
/// error about the scenario is passed on unchanged.
pub(super) fn model_error(error: ModelError) -> JsError {
    match error.names_an_option() {
        true => option_error(error.to_string().replacen("clock-error:", "clockError:", 1)),
        false => JsError::new(&error.to_string()),
    }
}

/// Reads the options into a query and the limits of its search.
pub(super) fn read(options: &JsValue) -> Result<(Query, Limits), JsError> {
    let mut query = Query::default();
    let mut limits = Limits {
        bytes: MAX_MEMORY_MIB << 20,
        ..Limits::default()
    };
    if options.is_undefined() || options.is_null() {
        return Ok((query, limits));
    }
    let object = options.dyn_ref::<Object>();
    let object = object.ok_or_else(|| JsError::new("options must be an object"))?;
    for key in Object::keys(object).iter() {
        let name = String::from(key.unchecked_ref::<JsString>());
        let value = Reflect::get(object, &key).unwrap_or_default();
        // In JavaScript, an undefined option counts as omitted.
        if value.is_undefined() {
            continue;
        }
        let name = name.as_str();
        match name {
            "protocol" => query.protocol = Some(named_value(name, value, ProtocolName::named)?),
            "acceptors" => query.acceptors = Some(number(name, value)?),
            "values" => query.values = Some(number(name, value)?),
            "ballots" => query.ballots = Some(number(name, value)?),
            "slots" => query.slots = Some(number(name, value)?),
            "style" => query.style = Some(named_value(name, value, multi::Style::named)?),
            "phase1" if value.is_string() => query.quorums.phase1 = value.as_string(),
            "phase2" if value.is_string() => query.quorums.phase2 = value.as_string(),
            "phase1" => query.phase1 = Some(number(name, value)?),
            "phase2" => query.phase2 = Some(number(name, value)?),
            "quorums" => query.quorums.shape = Some(text(name, value, "a shape")?),
            "weights" => query.quorums.weights = numbers_by_name(name, &value)?,
            "reach" => query.reach = Some(text(name, value, "a state")?),
            "fair" => query.fair = names(name, &value)?,
            "break" => query.broken = names(name, &value)?,
            "variants" => query.variants = names(name, &value)?,
            "property" => query.property = Some(text(name, value, "a name")?),
            "symmetry" => query.symmetry = Some(named_value(name, value, Symmetry::named)?),
            "forgets" => query.forgets = numbers_by_name(name, &value)?,
            "model" => query.extension = Some(named_value(name, value, Extension::named)?),
            "lease" => query.lease = Some(number(name, value)?),
            "clockError" => query.clock_error = Some(number(name, value)?),
            "old" => query.old = Some(names(name, &value)?),
            "new" => query.new = Some(names(name, &value)?),
            "alpha" => query.alpha = Some(number(name, value)?),
            "maxStates" => limits.states = number(name, value)?.into(),
            "maxMemory" => limits.bytes = u64::from(number(name, value)?) << 20,
            // Skip this `AbortSignal`, which the JavaScript wrapper handles.
            "signal" => {}
            // The wrapper starts the workers, so the number is only validated here.
            "threads" => {
                let threads = number(name, value)?;
                if !(1..=MAX_THREADS).contains(&threads) {
                    let why =
                        format_args!("{name} is {threads}, but must be from 1 to {MAX_THREADS}");
                    return Err(option_error(why));
                }
            }
            // Reject unknown options. If a misspelled one were ignored, the check would silently cover another model.
            _ => return Err(option_error(format_args!("{name} is not a known option"))),
        }
    }
    Ok((query, limits))
}

/// Reads an object that maps process names to numbers.
fn numbers_by_name(name: &str, value: &JsValue) -> Result<Vec<(String, u32)>, JsError> {
    let object = value.dyn_ref::<Object>();
    let object = object.ok_or_else(|| {
        option_error(format_args!(
            "{name} must be an object that maps names to numbers"
        ))
    })?;
    let mut pairs = Vec::new();
    for key in Object::keys(object).iter() {
        let who = String::from(key.unchecked_ref::<JsString>());
        let times = Reflect::get(object, &key).unwrap_or_default();
        pairs.push((who, number(name, times)?));
    }
    Ok(pairs)
}

/// Reads a whole number. The model checks its range.
fn number(name: &str, value: JsValue) -> Result<u32, JsError> {
    let number = value
        .as_f64()
        .ok_or_else(|| must_be(name, "a whole number"))?;
    if number.fract() != 0.0 || !(0.0..=f64::from(u32::MAX)).contains(&number) {
        // JavaScript formats the number, which keeps Rust's float formatting out of the download.
        let number = String::from(js_sys::JsString::from("").concat(&number.into()));
        return Err(option_error(format_args!(
            "{name} is {number}, but must be a whole number"
        )));
    }
    Ok(number as u32)
}

/// Reads a name, and looks it up with `find`.
fn named_value<T>(name: &str, value: JsValue, find: fn(&str) -> Option<T>) -> Result<T, JsError> {
    let text = text(name, value, "a name")?;
    find(&text).ok_or_else(|| {
        option_error(format_args!(
            "{name} is {text:?}, which is not a known value"
        ))
    })
}

fn must_be(name: &str, what: &str) -> JsError {
    option_error(format_args!("{name} must be {what}"))
}

fn text(name: &str, value: JsValue, what: &str) -> Result<String, JsError> {
    value.as_string().ok_or_else(|| must_be(name, what))
}

/// Reads the strings of an array or of another iterable object, such as a `Set`.
fn names(name: &str, value: &JsValue) -> Result<Vec<String>, JsError> {
    let items = js_sys::try_iter(value)
        .ok()
        .flatten()
        .filter(|_| value.is_object());
    let names = items.and_then(|items| items.map(|item| item.ok()?.as_string()).collect());
    names.ok_or_else(|| must_be(name, "a list of names"))
}

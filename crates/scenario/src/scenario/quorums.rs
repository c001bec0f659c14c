//! Reads and writes the `quorum` field of a scenario file: sizes, weights, sets and shapes.
//!
//! A *shape*, such as a grid, gives the sets of both phases at once. The setup stores weights and explicit sets in
//! `uneven`, whose `promises` are the phase 1 sets and whose `votes` are the phase 2 sets.

use crate::base::{ProcessId, ProcessSet};
use crate::simulation::{SET_LIMIT, Setup, WEIGHT_LIMIT, read_quorums, read_shape};

use super::fields::{Field, Read};
use super::json::{list, quote};
use super::limits;

/// Reads the `quorum` field into `setup`, which must already have its processes.
pub fn read(field: &Field, setup: &mut Setup) -> Read<()> {
    let quorum = field.object(&["phase1", "phase2", "weights", "shape"])?;
    let acceptor = |name: &str| {
        let id = setup.id_of(name)?;
        setup.spec(id).roles.acceptor.then_some(id)
    };
    let mut uneven = setup.uneven.clone();
    if let Some(weights) = quorum.get("weights") {
        for (name, weight) in weights.numbers(1..=WEIGHT_LIMIT.into())? {
            let Some(id) = acceptor(name) else {
                return weights.wrong(format_args!("names {name:?}, which is not an acceptor"));
            };
            if weight != 1 {
                uneven.weights.push((id, weight as u16));
            }
        }
        // Sort the weights, so that their order in the file does not affect equality.
        uneven.weights.sort_by_cached_key(|(id, _)| u64::from(id.0));
    }
    if let Some(shape) = quorum.get("shape") {
        if quorum.len() > 1 {
            return shape.wrong("defines both phases, so it must be the only field");
        }
        let text = shape.text(limits::TEXT)?;
        match read_shape(text, &acceptor) {
            Ok([promises, votes]) => (uneven.promises, uneven.votes) = (promises, votes),
            Err(why) => return shape.wrong(format_args!("is invalid: {why}")),
        }
    }
    let acceptors = setup.processes.iter().filter(|spec| spec.roles.acceptor);
    let acceptors = acceptors.count() as u32;
    // `weights` lists only the acceptors that weigh more than 1. The total weight is the number of acceptors plus what
    // those weigh beyond 1.
    let extra_weight: u32 = uneven
        .weights
        .iter()
        .map(|(_, its)| u32::from(*its) - 1)
        .sum();
    let phase = |name| -> Read<(Option<u16>, Vec<ProcessSet>)> {
        let Some(its) = quorum.get(name) else {
            return Ok((None, Vec::new()));
        };
        if let Some(text) = its.as_text() {
            return match read_quorums(text, &acceptor) {
                Ok(sets) => Ok((None, sets)),
                Err(why) => its.wrong(format_args!("is invalid: {why}")),
            };
        }
        if its.is_list() {
            return Ok((None, sets(&its, &acceptor)?));
        }
        Ok((
            Some(size(&its, acceptors, acceptors + extra_weight)?),
            Vec::new(),
        ))
    };
    let (phase1, phase2) = (phase("phase1")?, phase("phase2")?);
    (setup.phase1, setup.phase2) = (phase1.0, phase2.0);
    uneven.promises.extend(phase1.1);
    uneven.votes.extend(phase2.1);
    setup.uneven = uneven;
    Ok(())
}

/// Reads a quorum size, which must not exceed the acceptors' total weight.
fn size(field: &Field, acceptors: u32, total_weight: u32) -> Read<u16> {
    match field.small(1..=u32::MAX) {
        Ok(whole) if whole > total_weight => {
            let what = match total_weight == acceptors {
                true => "the number of acceptors",
                false => "the acceptors' total weight",
            };
            field.wrong(format_args!(
                "is {whole}, but must not exceed {what}, {total_weight}"
            ))
        }
        Ok(whole) => Ok(whole as u16),
        // Read the field again, so that the error names the real maximum.
        Err(_) => Ok(field.small(1..=total_weight.max(1))? as u16),
    }
}

fn sets(list: &Field, acceptor: &dyn Fn(&str) -> Option<ProcessId>) -> Read<Vec<ProcessSet>> {
    let mut sets = Vec::new();
    for item in list.items(SET_LIMIT)? {
        let field = item.of(list);
        let mut set = ProcessSet::new();
        for member in field.items(limits::PROCESSES)? {
            let member = member.of(&field);
            let name = member.text(limits::NAME)?;
            match acceptor(name) {
                Some(id) if !set.insert(id) => return member.wrong("is listed twice"),
                Some(_) => {}
                None => return member.wrong(format_args!("is {name:?}, which is not an acceptor")),
            }
        }
        if set.is_empty() {
            return field.wrong("must name at least one acceptor");
        }
        sets.push(set);
    }
    if sets.is_empty() {
        return list.wrong("must list at least one quorum");
    }
    Ok(sets)
}

/// Returns the name and JSON value of each field of the `quorum` object.
pub fn write(setup: &Setup) -> Vec<(&'static str, String)> {
    let name = |into: &mut String, id: ProcessId| quote(into, &setup.spec(id).name);
    let mut fields = Vec::new();
    let phases = [
        ("phase1", setup.phase1, &setup.uneven.promises),
        ("phase2", setup.phase2, &setup.uneven.votes),
    ];
    for (field, size, sets) in phases {
        if !sets.is_empty() {
            let mut json = String::new();
            list(&mut json, sets, |into, set| list(into, set.iter(), name));
            fields.push((field, json));
        } else if let Some(size) = size {
            fields.push((field, size.to_string()));
        }
    }
    if !setup.uneven.weights.is_empty() {
        let mut json = String::from("{");
        for (place, (id, weight)) in setup.uneven.weights.iter().enumerate() {
            json.push_str(if place > 0 { ", " } else { "" });
            name(&mut json, *id);
            json += &format!(": {weight}");
        }
        fields.push(("weights", json + "}"));
    }
    fields
}

#[cfg(test)]
mod tests {
    use crate::base::ProcessId;
    use crate::scenario::Scenario;

    fn scenario(quorum: &str) -> Result<Scenario, String> {
        let text = format!(
            r#"{{"version": 1, "processes": [{{"id": "P", "roles": ["proposer"]}},
                {{"id": "A", "roles": ["acceptor"]}}, {{"id": "B", "roles": ["acceptor"]}},
                {{"id": "C", "roles": ["acceptor"]}}, {{"id": "D", "roles": ["acceptor"]}}],
                "quorum": {quorum}}}"#
        );
        Scenario::parse(&text).map_err(|why| why.to_string())
    }

    #[test]
    fn quorums_round_trip_through_json() {
        for quorum in [
            r#"{"phase1": 3, "phase2": 2}"#,
            r#"{"phase1": [["A", "B"], ["C", "D"]], "phase2": "1 of A,B + 1 of C,D"}"#,
            r#"{"shape": "grid: A,B|C,D"}"#,
            r#"{"weights": {"A": 2}}"#,
            r#"{"phase1": 4, "phase2": [["A"]], "weights": {"B": 3}}"#,
        ] {
            let read = scenario(quorum).unwrap();
            let again = Scenario::parse(&read.to_json()).unwrap();
            assert_eq!(again.setup, read.setup, "{quorum}");
        }
        let weighed = scenario(r#"{"weights": {"A": 2, "B": 1}}"#).unwrap();
        assert_eq!(weighed.setup.uneven.weights, [(ProcessId(1), 2)]);
        // `phase1` is the fewest acceptors that form a quorum, not their weight.
        assert_eq!(
            weighed.setup.quorums().unwrap().phase1(),
            2,
            "A and another are 3 of 5"
        );
    }

    #[test]
    fn errors_name_the_invalid_field() {
        for (quorum, why) in [
            (
                r#"{"phase1": [["A", "P"]]}"#,
                "quorum.phase1[0][1] is \"P\", which is not an acceptor",
            ),
            (
                r#"{"phase2": [[]]}"#,
                "quorum.phase2[0] must name at least one acceptor",
            ),
            (
                r#"{"phase2": []}"#,
                "quorum.phase2 must list at least one quorum",
            ),
            (
                r#"{"phase1": "A,Z"}"#,
                "quorum.phase1 is invalid: \"Z\" is not an acceptor",
            ),
            (
                r#"{"weights": {"A": 0}}"#,
                "quorum.weights.A is 0, but must be",
            ),
            (r#"{"weights": {"Z": 2}}"#, "quorum.weights names \"Z\""),
            (
                r#"{"phase1": 6, "weights": {"A": 2}}"#,
                "quorum.phase1 is 6, but must not exceed the acceptors' total weight",
            ),
            (r#"{"shape": "star: A"}"#, "quorum.shape is invalid"),
        ] {
            let error = scenario(quorum).unwrap_err();
            assert!(error.starts_with(why), "{quorum}: {error}");
        }
    }
}

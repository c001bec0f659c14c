//! Compares a result with a recorded one. Added fields pass; removed fields and changed values fail.
//!
//! A recording has `"<string>"` in place of prose and `"<number>"` in place of a measurement. It abbreviates a long
//! array as `{"<length>": 40, "0": …, "17": …}`. `tests/module/compat.mjs` follows the same rules.

use serde_json::{Value, json};

#[track_caller]
pub fn assert_compatible(recorded: &Value, actual: &Value, context: &str) {
    let found = differences(recorded, Some(actual), "");
    assert!(found.is_empty(), "{context}\n{}", found.join("\n"));
}

fn differences(recorded: &Value, actual: Option<&Value>, path: &str) -> Vec<String> {
    let Some(actual) = actual else {
        return vec![format!("{path} is missing")];
    };
    match (recorded, actual) {
        (Value::Object(old), Value::Object(new)) => old
            .iter()
            .flat_map(|(key, old)| differences(old, new.get(key), &format!("{path}.{key}")))
            .collect(),
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => (0..old.len())
            .flat_map(|index| differences(&old[index], new.get(index), &format!("{path}.{index}")))
            .collect(),
        (Value::Object(old), Value::Array(new)) if old.contains_key("<length>") => {
            let mut indexed = json!({ "<length>": new.len() });
            for (index, item) in new.iter().enumerate() {
                indexed[index.to_string()] = item.clone();
            }
            differences(recorded, Some(&indexed), path)
        }
        (_, Value::String(_)) if recorded == "<string>" => Vec::new(),
        (_, Value::Number(_)) if recorded == "<number>" => Vec::new(),
        _ if recorded == actual => Vec::new(),
        _ => vec![format!("{path} was {recorded} and is now {actual}")],
    }
}

#[test]
fn only_additions_and_rewording_are_compatible() {
    for (recorded, actual, compatible) in [
        (json!({"a": 1}), json!({"a": 1, "b": 2}), true),
        (json!({"a": 1}), json!({"a": 2}), false),
        (json!({"a": null}), json!({}), false),
        (json!("<string>"), json!("reworded"), true),
        (json!("<string>"), json!(null), false),
        (json!("<number>"), json!("1"), false),
        (json!([1]), json!([1, 2]), false),
        (json!([1]), json!([2]), false),
        (json!({"<length>": 2, "1": 5}), json!([4, 5]), true),
        (json!({"<length>": 2, "1": 5}), json!([5, 4]), false),
        (json!({"<length>": 2, "1": 5}), json!([4, 5, 6]), false),
    ] {
        let found = differences(&recorded, Some(&actual), "");
        assert_eq!(found.is_empty(), compatible, "{recorded} against {actual}");
    }
}

//! Generates the lists of rules in the schema and the TypeScript types from the table of rules. `UPDATE_EXPECT=1`
//! rewrites the files; otherwise the tests fail if they are out of date.

use expect_test::expect_file;
use paxos_playground::protocol::rule::Rule;

fn rules(are_variants: bool) -> Vec<Rule> {
    Vec::from_iter(
        Rule::ALL
            .into_iter()
            .filter(|rule| rule.is_variant() == are_variants),
    )
}

/// Replaces the text after the last of `starts`, which follow one another, up to `end`.
fn splice(text: &mut String, starts: &[&str], end: &str, new: &str) {
    let find = |from: usize, part: &str| {
        from + text[from..]
            .find(part)
            .unwrap_or_else(|| panic!("no {part}"))
    };
    let start = starts
        .iter()
        .fold(0, |from, part| find(from, part) + part.len());
    text.replace_range(start..find(start, end), new);
}

fn lines(rules: &[Rule], line: impl Fn(Rule) -> String, separator: &str) -> String {
    Vec::from_iter(rules.iter().map(|&rule| line(rule))).join(separator)
}

fn generate(path: &str, edit: impl Fn(&mut String)) {
    let path = format!("{}/{path}", env!("CARGO_MANIFEST_DIR"));
    let mut text = std::fs::read_to_string(&path).unwrap();
    edit(&mut text);
    expect_file![path].assert_eq(&text);
}

#[test]
fn the_schema_lists_every_rule() {
    generate("schema/scenario.schema.json", |text| {
        splice(
            text,
            &["\"variants\": {", "\"maxItems\": "],
            ",",
            &rules(true).len().to_string(),
        );
        for (name, rules) in [
            ("\n    \"rule\": {", rules(false)),
            ("\n    \"variant\": {", rules(true)),
        ] {
            let columns = [
                ("\"enum\": [", Rule::name as fn(Rule) -> &'static str),
                ("\"enumDescriptions\": [", Rule::meaning),
            ];
            for (key, column) in columns {
                let items = lines(
                    &rules,
                    |rule| format!("\n        {}", serde_json::json!(column(rule))),
                    ",",
                );
                splice(text, &[name, key], "\n      ]", &items);
            }
        }
    });
}

#[test]
fn the_types_list_every_rule() {
    for (name, constant, rules) in [
        ("Rule", "rule", rules(false)),
        ("Variant", "variant", rules(true)),
    ] {
        generate("www/paxos_playground.d.ts", |text| {
            let items = lines(&rules, |rule| format!("\n  | \"{}\"", rule.name()), "");
            splice(text, &[&format!("export type {name} =")], ";", &items);
        });
        generate("tests/module/shapes.ts", |text| {
            let items = lines(&rules, |rule| format!("\n  \"{}\": true,", rule.name()), "");
            splice(
                text,
                &[&format!("const {constant} = word<{name}>({{")],
                "\n});",
                &items,
            );
        });
    }
}

//! Tests that the figure markup which release `af1019e0` wrote still plays.

use std::fs;

use serde_json::{Value, json};
use site_tests::{Host, browser_test, repository};

/// The files that the plugin wrote beside its markup.
const FOLDER: &str = "paxos-playground";

const SHOWN: &str = "const figure = document.querySelector('paxos-figure');
    return {
        title: figure.querySelector('[slot=title]').textContent,
        captions: [...figure.querySelectorAll('li')].map(item => item.textContent),
        started: Boolean(figure.shadowRoot?.querySelector('svg')),
    }";

#[test]
fn pasted_and_generated_figures_play() {
    browser_test(async |page| {
        let files = repository().join("tests/compat/af1019e0/files");
        let read = |name: &str| fs::read_to_string(files.join(name)).unwrap();
        let host = Host::serve().await;
        let page = page.on_host(&host);
        for entry in fs::read_dir(files.join(FOLDER)).unwrap() {
            let name = format!("{FOLDER}/{}", entry.unwrap().file_name().display());
            host.write(&name, &read(&name));
        }
        let cases: Vec<Value> = serde_json::from_str(&read("figures.json")).unwrap();
        assert_eq!(cases.len(), 2);
        for case in cases {
            let file = case["file"].as_str().unwrap();
            let head = "<!doctype html><meta charset=utf-8><title>Post</title><link rel=icon href=icon.svg>";
            host.write(file, &format!("{head}{}", read(file)));
            page.visit(&format!("{}{file}", host.base())).await;
            let expected = json!({
                "title": case["title"],
                "captions": case["captions"],
                "started": case["expect"]["started"],
            });
            page.wait_until(&format!("{file} shows {expected}"), async |page| {
                page.eval::<Value>(SHOWN).await == expected
            })
            .await;
        }
    });
}

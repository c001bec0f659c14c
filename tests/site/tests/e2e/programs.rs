//! Tests model-checking a user's program (an algorithm in JavaScript) in a worker, under the page's content security
//! policy.

use std::time::Duration;

use serde_json::json;
use site_tests::browser_test;

const PAXOS: &str = include_str!("../../../../examples/programs/paxos.js");

#[test]
fn a_worker_checks_a_program_and_survives_a_bad_one() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let page = page.with_timeout(Duration::from_secs(60));
        let programs = json!([
            "function propose() { for (;;); }",
            "function propose() { propose(); }",
            "function propose() { let text = 'ab'; for (;;) text += text; }",
            "function propose() { const text = 'a'.repeat(900000); ''.includes.call({ toString: () => text }, text.slice(500000) + 'b'); }",
            PAXOS.replace("highest ? highest.value : ", ""),
        ]);
        let results: Vec<String> = page
            .eval_with_callback(&format!(
                "const done = arguments[arguments.length - 1];
                import(new URL('program.js', document.baseURI)).then(({{ checkProgram }}) => Promise.all({programs}.map(
                    source => checkProgram(source).then(it => `${{it.property}} ${{it.steps}}`, error => error.message),
                ))).then(done, error => done([String(error)]));"
            ))
            .await;
        let expected = [
            "does not end",
            "recursion is too deep",
            "out of memory",
            "inside a built-in function",
            "agreement 18",
        ];
        for (result, expected) in results.iter().zip(expected) {
            assert!(result.contains(expected), "{results:?}");
        }
    });
}

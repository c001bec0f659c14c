//! Tests trace validation in the page: a user drops or pastes a trace (a log of protocol steps) of their own Paxos
//! implementation.

use site_tests::{Page, browser_test, key};

use crate::library::drop_file;

const GOOD: &str = include_str!("../../../conform/cases/good.jsonl");
/// A trace in which, on line 6, an acceptor's promise does not report its earlier vote.
const HIDES_VOTE: &str = include_str!("../../../conform/cases/hides.jsonl");

/// Waits until the trace has this verdict, and returns the text of the result.
async fn wait_for_verdict(page: &Page, verdict: &str) -> String {
    let text = format!("return document.querySelector('[data-log={verdict}]')?.innerText ?? null");
    page.wait_for(&format!("the verdict is {verdict}"), async |page| {
        Ok(page.eval::<Option<String>>(&text).await)
    })
    .await
}

pub async fn paste(page: &Page, text: &str) {
    let script = "const data = new DataTransfer();
        data.setData('text/plain', arguments[0]);
        document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, data: arguments[0], dataType: 'text/plain', bubbles: true }));
        return null";
    page.eval_with::<()>(script, vec![text.into()]).await;
}

#[test]
fn dropped_trace_shows_and_plays_its_violating_line() {
    browser_test(async |page| {
        page.open("?speed=10").await;
        drop_file(&page, "app.log", HIDES_VOTE).await;
        let says = wait_for_verdict(&page, "violated").await;
        for words in [
            "app.log",
            "line 6: A promises ballot 1.Q and reports no vote",
            "line 4: A votes for",
            "promise-hides-vote",
            "answer Promise(n, vote)",
        ] {
            assert!(says.contains(words), "{words}: {says}");
        }
        assert_eq!(page.run_count().await, 2, "the previous run is retained");
        for (tab, is_marked) in [
            (
                "Diagram",
                "return document.querySelector('.diagram .mark.violated') !== null",
            ),
            (
                "Events",
                "return document.querySelector('.log li.violated')?.innerText.includes('Violation at line 6') ?? false",
            ),
        ] {
            page.show_tab(tab).await;
            page.wait_until(&format!("{tab} marks the violation"), async |page| {
                page.eval(is_marked).await
            })
            .await;
        }
        // A3 is the line of the pseudocode that the trace violates.
        page.click_button("Show A3 in the pseudocode").await;
        page.wait_until("the rule names the trace's line", async |page| {
            let rule = "return document.querySelector('[data-line=A3]')?.innerText ?? ''";
            page.eval::<String>(rule)
                .await
                .contains("violated at line 6")
        })
        .await;
        assert_eq!(page.axe_violations().await, Vec::<String>::new());
        // Playback starts at the beginning and pauses at the violating line, with a caption (a "note") about it.
        // `data-beat` is the index of the note that is shown.
        page.click_button("Play the trace").await;
        page.wait_until("playback has started", async |page| {
            page.time().await < 300.0
        })
        .await;
        page.wait_until("playback stops at the note", async |page| {
            let note = "return document.documentElement.dataset.beat ?? null";
            page.eval::<Option<String>>(note).await.as_deref() == Some("0")
        })
        .await;
        // A user action at that point opens a branch, and leaves the trace's own run unchanged.
        page.select_process("B").await;
        page.click_button("Crash B").await;
        page.wait_until("there is another branch", async |page| {
            page.branches().await.len() == 2
        })
        .await;
    });
}

#[test]
fn shortest_counterexample_of_the_likely_cause_opens() {
    browser_test(async |page| {
        page.open("").await;
        drop_file(&page, "app.log", HIDES_VOTE).await;
        wait_for_verdict(&page, "violated").await;
        page.click_button("Shortest counterexample: 12 steps").await;
        page.wait_until("the counterexample is open", async |page| {
            page.title()
                .await
                .contains("Shortest counterexample to agreement: 12 steps")
        })
        .await;
        assert_eq!(page.run_count().await, 3);
    });
}

#[test]
fn pasted_trace_conforms_and_other_text_is_rejected() {
    browser_test(async |page| {
        page.open("").await;
        paste(&page, GOOD).await;
        let says = wait_for_verdict(&page, "conforms").await;
        assert!(
            says.contains("8 steps of 4 processes; chosen: \"x\""),
            "{says}"
        );
        assert_eq!(page.state().await.chosen.as_deref(), Some("x"));
        paste(&page, "no log at all").await;
        page.wait_until("the pasted text is rejected", async |page| {
            page.alerts()
                .await
                .join(" ")
                .contains("Pasted text cannot be opened")
        })
        .await;
        assert_eq!(page.state().await.chosen.as_deref(), Some("x"));
    });
}

#[test]
fn sample_trace_is_validated_by_keyboard_on_a_phone() {
    browser_test(async |page| {
        page.open("").await;
        page.set_viewport(390, 844).await;
        page.click_button("Scenarios: Hello").await;
        page.tab_to("Check your implementation").await;
        page.press_key(key::ENTER).await;
        page.wait_until("the trace form is open", async |page| {
            page.has_button("Try the sample").await
        })
        .await;
        assert_eq!(page.axe_violations().await, Vec::<String>::new());
        page.tab_to("Try the sample").await;
        page.press_key(key::ENTER).await;
        wait_for_verdict(&page, "violated").await;
        let fits = "return document.documentElement.scrollWidth <= innerWidth";
        assert!(page.eval::<bool>(fits).await, "nothing is cut off");
    });
}

#[test]
fn malformed_trace_is_reported_and_a_partial_one_needs_an_option() {
    browser_test(async |page| {
        page.open("").await;
        let odd = GOOD.replace("\"node\":\"L\"", "\"nod\":\"L\"");
        drop_file(&page, "odd.txt", &odd).await;
        page.wait_until("line and field are named", async |page| {
            let shown_text = page.alerts().await.join(" ");
            shown_text.contains("odd.txt cannot be read: line 9: node is missing")
        })
        .await;
        assert_eq!(page.run_count().await, 1);
        // Keep only the header and the first vote. Without the promises, the validator cannot tell whether that vote is
        // allowed, so the verdict is "undecided".
        let votes = GOOD.lines().filter(|line| !line.contains("promise"));
        let votes: Vec<&str> = votes.take(2).collect();
        drop_file(&page, "votes.jsonl", &votes.join("\n")).await;
        let says = wait_for_verdict(&page, "undecided").await;
        assert!(says.contains("--partial"), "{says}");
        page.click_button("Change options").await;
        page.type_into("Options of paxos conform", "--partial")
            .await;
        page.click_button("Check this trace").await;
        assert!(
            wait_for_verdict(&page, "conforms")
                .await
                .contains("options: --partial")
        );
    });
}

#[test]
fn one_file_per_node_is_one_trace_even_if_compressed_or_in_utf16() {
    browser_test(async |page| {
        page.open("").await;
        let script = "const lines = arguments[0].trim().split('\\n');
            const of = nodes => [lines[0], ...lines.filter(line => nodes.includes(JSON.parse(line).node))].join('\\n');
            const gzip = new Response(new Blob([of(['A'])]).stream().pipeThrough(new CompressionStream('gzip')));
            gzip.blob().then(compressed => {
                const data = new DataTransfer();
                data.items.add(new File([compressed], 'a.gz'));
                data.items.add(new File([Uint16Array.from('\\ufeff' + of(['B', 'C', 'L']), c => c.charCodeAt(0))], 'b.txt'));
                document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
            });
            return null";
        page.eval_with::<()>(script, vec![HIDES_VOTE.into()]).await;
        let says = wait_for_verdict(&page, "violated").await;
        assert!(
            says.contains("2 files") && says.contains("a.gz, line 4: A promises"),
            "{says}"
        );
    });
}

#[test]
fn long_trace_can_be_stopped_and_plays_only_its_latest_lines() {
    browser_test(async |page| {
        page.open("").await;
        // A trace of a single decision with 100,000 lines (8 MB).
        let script = "const lines = ['{\"paxos\":1,\"acceptors\":[\"A\",\"B\",\"C\"]}'];
            for (let ballot = 1; ballot <= 25000; ballot++) {
                const vote = ballot === 1 ? 'null' : `{\"ballot\":[${ballot - 1},\"P\"],\"value\":\"x\"}`;
                for (const node of 'AB') lines.push(`{\"t\":${lines.length},\"node\":\"${node}\",\"step\":\"promise\",\"ballot\":[${ballot},\"P\"],\"vote\":${vote}}`);
                for (const node of 'AB') lines.push(`{\"t\":${lines.length},\"node\":\"${node}\",\"step\":\"accept\",\"ballot\":[${ballot},\"P\"],\"value\":\"x\"}`);
            }
            const data = new DataTransfer();
            data.items.add(new File([lines.join('\\n')], 'long.jsonl'));
            window.drop = () => document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
            drop(); return null";
        page.eval::<()>(script).await;
        page.wait_until("the Stop button is shown", async |page| {
            page.has_button("Stop").await
        })
        .await;
        page.click_button("Stop").await;
        page.wait_until("validation has stopped", async |page| {
            !page.has_button("Stop").await
        })
        .await;
        assert_eq!(page.run_count().await, 1);
        page.eval::<()>("drop(); return null").await;
        let says = wait_for_verdict(&page, "conforms").await;
        assert!(says.contains("100000 steps"), "{says}");
        // The replay keeps the latest 2,500 lines, and the 4 before them that determine the acceptors' state.
        assert!(says.contains("97496 earlier lines"), "{says}");
        assert_eq!(page.state().await.chosen.as_deref(), Some("x"));
    });
}

#[test]
fn trace_pasted_on_the_front_page_is_validated() {
    browser_test(async |page| {
        page.open_front_page().await;
        paste(&page, HIDES_VOTE).await;
        assert!(wait_for_verdict(&page, "violated").await.contains("line 6"));
    });
}

#[test]
fn invalid_trace_stays_in_the_field() {
    browser_test(async |page| {
        page.open("").await;
        page.click_in_scenarios("Check your implementation").await;
        let typed = "{\"paxos\":1,\"acceptors\":[\"A\"]}\n{\"node\":\"A\",\"step\":\"vote\"}";
        let types = "const field = document.querySelector('.your-trace textarea');
            field.value = arguments[0];
            field.dispatchEvent(new Event('input', { bubbles: true }));
            return null";
        page.eval_with::<()>(types, vec![typed.into()]).await;
        page.click_button("Check this trace").await;
        page.wait_for_alert("line 2: step is \"vote\"").await;
        let field_text = "return document.querySelector('.your-trace textarea').value";
        assert_eq!(page.eval::<String>(field_text).await, typed);
    });
}

#[test]
fn phone_recovers_from_an_error_and_resets_options_for_the_next_trace() {
    browser_test(async |page| {
        page.set_viewport(375, 667).await;
        page.open_front_page().await;
        page.click_button("Check your implementation").await;
        page.paste_into("Trace", &HIDES_VOTE.replace("\"node\"", "\"host\""))
            .await;
        page.click_button("Check this trace").await;
        page.wait_for_alert("--map node=").await;
        page.type_into("Options of paxos conform", "--map node=host")
            .await;
        page.click_button("Check this trace").await;
        wait_for_verdict(&page, "violated").await;
        page.wait_until("the verdict has the focus and is in view", async |page| {
            page.eval::<bool>("const it = document.activeElement, box = it.getBoundingClientRect();
                return it.matches('.verdict') && it.contains(document.elementFromPoint(box.left + 8, box.top + 8))").await
        })
        .await;
        paste(
            &page,
            include_str!("../../../conform/traces/multi-no-learn.jsonl"),
        )
        .await;
        wait_for_verdict(&page, "conforms").await;
        assert!(page.title().await.contains("A trace, slot "));
    });
}

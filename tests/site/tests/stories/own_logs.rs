//! Tests trace validation in the page: a user drops or pastes a trace of their own Paxos implementation.

use site_tests::{Page, key, story};

use crate::library::give;

const GOOD: &str = include_str!("../../../conform/cases/good.jsonl");
const HIDES: &str = include_str!("../../../conform/cases/hides.jsonl");

/// Waits until the trace has this verdict, and returns the text of the result.
async fn answer(page: &Page, verdict: &str) -> String {
    let text = format!("return document.querySelector('[data-log={verdict}]')?.innerText ?? null");
    page.wait_for(&format!("the verdict is {verdict}"), async |page| {
        Ok(page.ask::<Option<String>>(&text).await)
    })
    .await
}

async fn paste(page: &Page, text: &str) {
    let script = "const data = new DataTransfer();
        data.setData('text/plain', arguments[0]);
        document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, data: arguments[0], dataType: 'text/plain', bubbles: true }));
        return null";
    page.ask_with::<()>(script, vec![text.into()]).await;
}

#[test]
fn a_log_is_dropped_and_its_wrong_line_is_shown_and_played() {
    story(async |page| {
        page.open("?speed=10").await;
        give(&page, "app.log", HIDES).await;
        let says = answer(&page, "violated").await;
        for words in [
            "app.log",
            "line 6: A promises ballot 1.Q and reports no vote",
            "line 4: A votes for",
            "promise-hides-vote",
            "answer Promise(n, vote)",
        ] {
            assert!(says.contains(words), "{words}: {says}");
        }
        assert_eq!(page.runs().await, 2, "the previous run is retained");
        let marked = "return [
            document.querySelector('.diagram .mark.violated') !== null,
            document.querySelector('.log li.violated')?.innerText.includes('Violation at line 6') ?? false]";
        assert_eq!(page.ask::<[bool; 2]>(marked).await, [true, true]);
        page.press("Show A3 in the pseudocode").await;
        page.wait_until("the rule names the trace's line", async |page| {
            let rule = "return document.querySelector('[data-line=A3]')?.innerText ?? ''";
            page.ask::<String>(rule)
                .await
                .contains("violated at line 6")
        })
        .await;
        assert_eq!(page.accessibility_complaints().await, Vec::<String>::new());
        // Playback starts at the beginning and stops at the note for the violating line.
        page.press("Play the trace").await;
        page.wait_until("playback has started", async |page| {
            page.time().await < 300.0
        })
        .await;
        page.wait_until("playback stops at the note", async |page| {
            let beat = "return document.documentElement.dataset.beat ?? null";
            page.ask::<Option<String>>(beat).await.as_deref() == Some("0")
        })
        .await;
        // A user action from there opens a branch, and leaves the trace unchanged.
        page.select_process("B").await;
        page.press("Crash B").await;
        page.wait_until("there is another branch", async |page| {
            page.branches().await.len() == 2
        })
        .await;
    });
}

#[test]
fn the_worst_that_the_broken_rule_can_do_is_played() {
    story(async |page| {
        page.open("").await;
        give(&page, "app.log", HIDES).await;
        answer(&page, "violated").await;
        page.press("Shortest counterexample: 12 steps").await;
        page.wait_until("the counterexample is open", async |page| {
            page.title()
                .await
                .contains("Shortest counterexample to agreement: 12 steps")
        })
        .await;
        assert_eq!(page.runs().await, 3);
    });
}

#[test]
fn a_log_is_pasted_and_conforms() {
    story(async |page| {
        page.open("").await;
        paste(&page, GOOD).await;
        let says = answer(&page, "conforms").await;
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
fn whoever_has_no_log_at_hand_tries_the_sample_by_keyboard_on_a_phone() {
    story(async |page| {
        page.open("").await;
        page.use_screen(390, 844).await;
        page.press("Scenarios: Hello").await;
        page.tab_to("Check your implementation").await;
        page.strike(key::ENTER).await;
        page.wait_until("the trace form is open", async |page| {
            page.has_button("Try the sample").await
        })
        .await;
        assert_eq!(page.accessibility_complaints().await, Vec::<String>::new());
        page.tab_to("Try the sample").await;
        page.strike(key::ENTER).await;
        answer(&page, "violated").await;
        let fits = "return document.documentElement.scrollWidth <= innerWidth";
        assert!(page.ask::<bool>(fits).await, "nothing is cut off");
    });
}

#[test]
fn what_is_wrong_with_a_log_is_named_and_nothing_is_lost() {
    story(async |page| {
        page.open("").await;
        let odd = GOOD.replace("\"node\":\"L\"", "\"nod\":\"L\"");
        give(&page, "odd.txt", &odd).await;
        page.wait_until("line and field are named", async |page| {
            let said = page.alerts().await.join(" ");
            said.contains("odd.txt cannot be read: line 9: node is missing")
        })
        .await;
        assert_eq!(page.runs().await, 1);
        // Without the promises, the trace cannot be decided.
        let votes = GOOD.lines().filter(|line| !line.contains("promise"));
        let votes: Vec<&str> = votes.take(2).collect();
        give(&page, "votes.jsonl", &votes.join("\n")).await;
        let says = answer(&page, "undecided").await;
        assert!(says.contains("--partial"), "{says}");
        page.press("Change options").await;
        page.type_into("Options of paxos conform", "--partial")
            .await;
        page.press("Check this trace").await;
        assert!(
            answer(&page, "conforms")
                .await
                .contains("options: --partial")
        );
    });
}

#[test]
fn one_file_per_node_is_one_trace_even_if_compressed_or_in_utf16() {
    story(async |page| {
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
        page.ask_with::<()>(script, vec![HIDES.into()]).await;
        let says = answer(&page, "violated").await;
        assert!(
            says.contains("2 files") && says.contains("a.gz, line 4: A promises"),
            "{says}"
        );
    });
}

#[test]
fn a_long_log_is_read_in_a_worker_and_its_latest_lines_are_played() {
    story(async |page| {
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
        page.ask::<()>(script).await;
        page.wait_until("the Stop button is shown", async |page| {
            page.has_button("Stop").await
        })
        .await;
        page.press("Stop").await;
        page.wait_until("validation has stopped", async |page| {
            !page.has_button("Stop").await
        })
        .await;
        assert_eq!(page.runs().await, 1);
        page.ask::<()>("drop(); return null").await;
        let says = answer(&page, "conforms").await;
        assert!(says.contains("100000 steps"), "{says}");
        assert!(says.contains("97496 earlier lines"), "{says}");
        assert_eq!(page.state().await.chosen.as_deref(), Some("x"));
    });
}

#[test]
fn a_log_that_is_pasted_on_the_first_screen_is_not_lost() {
    story(async |page| {
        page.arrive().await;
        paste(&page, HIDES).await;
        assert!(answer(&page, "violated").await.contains("line 6"));
    });
}

#[test]
fn a_log_with_a_mistake_is_still_there_to_be_mended() {
    story(async |page| {
        page.open("").await;
        page.press_in("More", "Check your implementation").await;
        let typed = "{\"paxos\":1,\"acceptors\":[\"A\"]}\n{\"node\":\"A\",\"step\":\"vote\"}";
        let types = "const field = document.querySelector('.your-trace textarea');
            field.value = arguments[0];
            field.dispatchEvent(new Event('input', { bubbles: true }));
            return null";
        page.ask_with::<()>(types, vec![typed.into()]).await;
        page.press("Check this trace").await;
        page.is_alerted("line 2: step is \"vote\"").await;
        let kept = "return document.querySelector('.your-trace textarea').value";
        assert_eq!(page.ask::<String>(kept).await, typed);
    });
}

#[test]
fn a_phone_goes_from_the_front_page_through_an_error_to_the_verdict_and_the_next_trace_starts_clean()
 {
    story(async |page| {
        page.use_screen(375, 667).await;
        page.arrive().await;
        page.press("Check your implementation").await;
        page.paste_into("Trace", &HIDES.replace("\"node\"", "\"host\""))
            .await;
        page.press("Check this trace").await;
        page.is_alerted("--map node=").await;
        page.type_into("Options of paxos conform", "--map node=host")
            .await;
        page.press("Check this trace").await;
        answer(&page, "violated").await;
        page.wait_until("the verdict has the focus and is in view", async |page| {
            page.ask::<bool>("const it = document.activeElement, box = it.getBoundingClientRect();
                return it.matches('.verdict') && it.contains(document.elementFromPoint(box.left + 8, box.top + 8))").await
        })
        .await;
        paste(
            &page,
            include_str!("../../../conform/traces/multi-no-learn.jsonl"),
        )
        .await;
        answer(&page, "conforms").await;
        assert!(page.title().await.contains("A trace, slot "));
    });
}

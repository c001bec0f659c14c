//! Tests textbook runs in the page and in a post.

use site_tests::{Blog, browser_test, key};

#[test]
fn a_lecture_is_reproduced_by_hand_on_a_phone() {
    browser_test(async |page| {
        page.set_viewport(390, 844).await;
        page.open_front_page().await;
        page.click_button("five servers").await;
        page.click_button("Manual delivery").await;
        page.type_into("Round of the next ballot", "3").await;
        for (proposer, value, prepared, accepted) in
            [(1, "X", 1..=3, 3..=3), (5, "Y", 3..=5, 3..=4)]
        {
            page.click_button(&format!("S{proposer} proposes “{value}”"))
                .await;
            for (kind, to) in prepared
                .map(|to| ("Prepare", to))
                .chain(accepted.map(|to| ("Accept", to)))
            {
                page.click_button(&format!("Deliver S{proposer}’s {kind} to S{to}"))
                    .await;
            }
        }
        page.click_button("Deliver S5’s Accept to S5, which chooses a value")
            .await;
        page.wait_until("X is chosen", async |page| {
            page.state().await.chosen.as_deref() == Some("X")
        })
        .await;
        assert_eq!(page.axe_violations().await, [""; 0]);
    });
}

#[test]
fn typed_text_and_its_error_survive_a_reload() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Put a run in your post").await;
        page.clear_field("The run as text").await;
        page.type_into(
            "The run as text",
            "servers A\nA proposes t.\nA prepare -> A\nA accept -> A\ncrsh A",
        )
        .await;
        assert_eq!(page.axe_violations().await, [""; 0]);
        page.reload().await;
        page.field("The run as text").await;
        let status: String = page
            .eval("return document.querySelector('#script-status').textContent")
            .await;
        assert_eq!(
            status,
            "Line 5: “crsh” is not a keyword. Did you mean “crash”? This line would work: crash A"
        );
        let warnings: String = page
            .eval("return document.querySelector('#script-warnings').textContent")
            .await;
        assert!(
            warnings.contains("Line 2: “t.” is read as “t”"),
            "{warnings}"
        );
        assert_eq!(page.state().await.chosen.as_deref(), Some("t"));
    });
}

#[test]
fn a_note_is_typed_into_the_script_and_the_script_is_published() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Put a run in your post").await;
        page.click_button("Add note").await;
        page.wait_until("the text has the focus", async |page| {
            page.focused_name().await == "The run as text"
        })
        .await;
        // An e and a combining accent, which the browser composes.
        for letter in "Cafe\u{301} time".chars() {
            page.press_key(&letter.to_string()).await;
        }
        page.wait_until("the caption is the note", async |page| {
            page.eval(
                "return document.querySelector('.telling .now').textContent.endsWith('Caf\u{e9} time')",
            )
            .await
        })
        .await;
        page.click_button("Publish").await;
        let link = page
            .field("Link")
            .await
            .prop("value")
            .await
            .unwrap()
            .unwrap();
        page.visit("about:blank").await;
        page.visit(&link).await;
        let text = page
            .field("The run as text")
            .await
            .prop("value")
            .await
            .unwrap()
            .unwrap();
        assert!(
            text.contains("S5\nnote: Cafe\u{301} time\nS1 proposes"),
            "{text}"
        );
    });
}

#[test]
fn the_text_keeps_the_focus_when_the_table_comes_and_goes() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Put a run in your post").await;
        page.field("The run as text").await.click().await.unwrap();
        page.press_with_modifier(key::CONTROL, "a").await;
        for line in ["servers A B", "A proposes x", "B proposes y"] {
            for letter in line.chars() {
                page.press_key(&letter.to_string()).await;
            }
            page.press_key(key::ENTER).await;
        }
        assert_eq!(page.focused_name().await, "The run as text");
    });
}

#[test]
fn fenced_blocks_and_text_in_the_element_become_players() {
    browser_test(async |page| {
        let text = "acceptors A\nP proposes &lt;b&gt;\nP prepare -&gt; A\nP accept -&gt; A";
        let post = format!(
            r#"<!doctype html><title>Post</title><script defer src="{}markdown.js"></script>
            <pre><code class="language-paxos">{text}</code></pre>
            <div class="language-paxos"><div class="highlight"><pre><code>{text}</code></pre></div></div>
            <pre><code class="language-js">{text}</code></pre><paxos-playground>{text}</paxos-playground>"#,
            page.base_url()
        );
        let blog = Blog::serve(post, None).await;
        page.visit(&blog.url()).await;
        let players = "[...document.querySelectorAll('paxos-playground')]";
        page.wait_until("the blocks are players", async |page| {
            page.eval(&format!("return {players}.length === 3")).await
        })
        .await;
        let chosen = "async player => { await player.seek(1000); return (await player.state()).chosen.value; }";
        let chosen: Vec<String> = page
            .eval_async(&format!("return Promise.all({players}.map({chosen}))"))
            .await;
        assert_eq!(chosen, ["<b>"; 3]);
    });
}

//! Tests the views `sequence`, `lanes` and `log` in the page, in an embed and in a figure.

use site_tests::{Blog, Page, browser_test, key};

use crate::code_editor;

const SCRIPT: &str = "acceptors A B C\nP proposes x\nP prepare -> A B\nP accept -> A B";
const CHART: &str = "document.querySelector('paxos-diagram')?.shadowRoot";

async fn wait_for(page: &Page, condition: &str) {
    let script = format!("return Boolean({condition})");
    page.wait_until(condition, async |page| page.eval(&script).await)
        .await;
}

#[test]
fn the_panel_starts_with_the_sequence_of_a_script_and_seeks() {
    browser_test(async |page| {
        page.open_front_page().await;
        page.click_button("Put a run in your post").await;
        page.show_tab("Diagram").await;
        wait_for(
            &page,
            &format!(
                "{CHART}?.querySelector('.ahead') && {CHART}.textContent.includes('Prepare(3.1)')"
            ),
        )
        .await;
        page.click_button("Lanes").await;
        wait_for(
            &page,
            &format!("{CHART}.textContent.includes('promise 3.1')"),
        )
        .await;
        let click = format!(
            "const text = [...{CHART}.querySelectorAll('text')].find(it => it.textContent === '◆ X is chosen');
            const {{ x, y }} = text.getBoundingClientRect();
            text.dispatchEvent(new MouseEvent('click', {{ bubbles: true, clientX: x + 9, clientY: y + 5 }}));
            document.querySelector('paxos-diagram').focus(); return null"
        );
        page.eval::<()>(&click).await;
        page.wait_until("X is chosen", async |page| {
            page.state().await.chosen.is_some()
        })
        .await;
        page.press_key(key::LEFT).await;
        page.wait_until("the choice is ahead", async |page| {
            page.state().await.chosen.is_none()
        })
        .await;
        assert_eq!(page.axe_violations().await, [""; 0]);
    });
}

#[test]
fn the_sequence_follows_its_rows_and_not_its_list_of_notes() {
    browser_test(async |page| {
        page.set_viewport(1280, 600).await;
        page.open_in_sandbox("?scenario=late-proposer").await;
        page.show_tab("Diagram").await;
        wait_for(&page, &format!("{CHART}?.querySelector('.footnote')")).await;
        let focus = "document.querySelector('svg.stage').focus(); return null";
        page.eval::<()>(focus).await;
        page.press_key(key::END).await;
        wait_for(&page, &format!("!{CHART}.querySelector('.ahead')")).await;
        let shows_rows = format!(
            "const box = document.querySelector('paxos-diagram').getBoundingClientRect();
            return {CHART}.querySelector('.footnote').getBoundingClientRect().top > box.top + box.height / 2"
        );
        assert!(page.eval::<bool>(&shows_rows).await);
    });
}

#[test]
fn the_picked_view_outlasts_edits_but_not_a_change_to_manual_delivery() {
    browser_test(async |page| {
        page.open_in_sandbox("?scenario=late-proposer").await;
        page.show_tab("Diagram").await;
        wait_for(&page, CHART).await;
        page.click_button("Timed").await;
        page.show_tab("Rules").await;
        page.show_tab("Diagram").await;
        page.click_button("Add acceptor").await;
        let has_new_lane = "[...document.querySelectorAll('svg.diagram .lane')].some(it => it.textContent === 'D')";
        wait_for(&page, has_new_lane).await;
        page.click_button("Manual delivery").await;
        page.show_tab("Diagram").await;
        wait_for(&page, CHART).await;
    });
}

#[test]
fn the_right_arrow_key_reaches_steps_that_a_program_has_not_played() {
    browser_test(async |page| {
        let page = code_editor::open(page, "one-acceptor").await;
        page.click_button("Play it").await;
        page.click_button("Pause").await;
        wait_for(&page, CHART).await;
        let focus = "document.querySelector('paxos-diagram').focus(); return null";
        page.eval::<()>(focus).await;
        page.wait_until("the violation", async |page| {
            page.press_key(key::RIGHT).await;
            code_editor::text(page, ".status")
                .await
                .contains("Agreement is violated")
        })
        .await;
    });
}

#[test]
fn an_element_with_a_view_shows_the_whole_diagram() {
    browser_test(async |page| {
        let post = format!(
            "<!doctype html><title>Post</title><script src='{}embed.js'></script>
            <paxos-playground view=lanes>{SCRIPT}</paxos-playground>",
            page.base_url()
        );
        let blog = Blog::serve(post, None).await;
        page.visit(&blog.url()).await;
        page.enter_embed(0).await;
        wait_for(
            &page,
            &format!(
                "{CHART}?.textContent.includes('x is chosen') && !{CHART}.querySelector('.ahead')"
            ),
        )
        .await;
    });
}

#[test]
fn an_element_grows_to_fit_a_tall_diagram_and_its_controls() {
    browser_test(async |page| {
        let ballots = "\nP retries\nP prepare -> all\nP accept -> A".repeat(5);
        let script = SCRIPT.replace("accept -> A B", "accept -> A") + ballots.as_str();
        for controls in ["minimal", "none"] {
            let post = format!(
                "<!doctype html><title>Post</title><script src='{}embed.js'></script>
                <paxos-playground view=sequence controls={controls}>{script}</paxos-playground>",
                page.base_url()
            );
            let blog = Blog::serve(post, None).await;
            page.visit(&blog.url()).await;
            page.enter_embed(0).await;
            let fits = "[...document.querySelectorAll('paxos-diagram, .figure > .bar')].every(part =>
                part.getBoundingClientRect().bottom <= innerHeight && part.scrollHeight <= part.clientHeight + 1)";
            wait_for(
                &page,
                &format!("{CHART}?.querySelector('svg') && innerHeight > 700 && {fits}"),
            )
            .await;
            page.leave_frame().await;
        }
    });
}

#[test]
fn a_figure_with_a_view_is_complete_and_then_steps() {
    browser_test(async |page| {
        page.open("?scenario=hello").await;
        let export = format!(
            "const {{ Cluster }} = await import('./paxos_playground.js');
            return new Cluster({SCRIPT:?}).export('html', {{ view: 'sequence' }})[0].text"
        );
        let blog = Blog::serve(page.eval_async(&export).await, None).await;
        page.visit(&blog.url()).await;
        let figure = "document.querySelector('paxos-figure').shadowRoot";
        wait_for(
            &page,
            &format!("{figure}?.querySelector('.drawn') && !{figure}.querySelector('.ghost')"),
        )
        .await;
        page.eval::<()>(&format!(
            "{figure}.querySelector('.next').click(); return null"
        ))
        .await;
        wait_for(&page, &format!("{figure}.querySelector('.ghost') && {figure}.querySelector('.count').textContent === '1 / 4'")).await;
    });
}

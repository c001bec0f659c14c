//! Tests the two articles, on Paxos and on Multi-Paxos: accessibility, layout, links and interactive figures. A figure
//! becomes a live player only when the reader acts.

use std::time::Duration;

use site_tests::{Host, Page, browser_test, key};

use crate::offline::{is_controlled, open_cached_site};

const ARTICLE: &str = "paxos-explained.html";

/// The article about Multi-Paxos.
const MULTI_PAXOS_ARTICLE: &str = "paxos-log.html";

async fn open_article(page: &Page, width: u32, height: u32, scheme: &str) {
    open_named_article(page, ARTICLE, width, height, scheme).await;
}

/// Opens an article at this size and color scheme.
async fn open_named_article(page: &Page, article: &str, width: u32, height: u32, scheme: &str) {
    page.set_viewport(width, height).await;
    page.emulate_media("prefers-color-scheme", scheme).await;
    page.open_static(article).await;
    page.wait_until("the custom element is defined", async |page| {
        page.eval("return customElements.get('paxos-playground') !== undefined")
            .await
    })
    .await;
}

/// Asserts that `script` returns an empty list of problems.
async fn assert_none_found(page: &Page, what: &str, script: &str) {
    let found: Vec<String> = page.eval(script).await;
    assert_eq!(found, [""; 0], "{what}");
}

#[test]
fn axe_passes_on_a_light_desktop() {
    browser_test(async |page| assert_accessible(&page, 1440, 900, "light").await);
}

#[test]
fn axe_passes_on_a_dark_phone() {
    browser_test(async |page| assert_accessible(&page, 390, 844, "dark").await);
}

async fn assert_accessible(page: &Page, width: u32, height: u32, scheme: &str) {
    open_article(page, width, height, scheme).await;
    let violations = page.axe_violations().await;
    assert_eq!(violations, [""; 0]);
    page.click_button("Restart").await;
    let paper: String = page
        .eval("return getComputedStyle(document.body).backgroundColor")
        .await;
    page.enter_live_figure(0).await;
    // The frame is transparent, and axe cannot see the article behind it.
    let paint = "document.body.style.background = arguments[0]; return null";
    page.eval_with::<()>(paint, vec![paper.into()]).await;
    let violations = page.axe_violations().await;
    assert_eq!(violations, [""; 0], "in a figure");
    page.leave_frame().await;
}

#[test]
fn multi_paxos_article_passes_axe_and_fits_the_screen() {
    browser_test(async |page| {
        for (width, height, scheme) in [(390, 844, "dark"), (1440, 900, "light")] {
            open_named_article(&page, MULTI_PAXOS_ARTICLE, width, height, scheme).await;
            assert_eq!(page.axe_violations().await, [""; 0]);
            let wide = "return document.documentElement.scrollWidth - innerWidth";
            assert!(page.eval::<f64>(wide).await <= 0.0, "{width} wide");
        }
    });
}

#[test]
fn multi_paxos_article_finds_and_embeds_a_counterexample() {
    browser_test(async |page| {
        open_named_article(&page, MULTI_PAXOS_ARTICLE, 1440, 900, "light").await;
        let choose = "const rule = document.querySelector('.check select[name=rule]');
            rule.value = 'takes-one-whole-log'; rule.scrollIntoView({ behavior: 'instant' }); return null";
        page.eval::<()>(choose).await;
        page.click_button("Check every schedule").await;
        page.wait_until("two commands in a slot are found", async |page| {
            let says: String = page
                .eval("return document.querySelector('.check .verdict').innerText")
                .await;
            says == "After 14 steps, two commands are chosen for one slot. This is the shortest counterexample."
        })
        .await;
        page.wait_until("the counterexample is embedded", async |page| {
            page.eval("return document.querySelector('.played paxos-playground') !== null")
                .await
        })
        .await;
    });
}

#[test]
fn article_fits_every_screen_width() {
    browser_test(async |page| {
        for (width, height) in [(320, 568), (390, 844), (900, 900), (1440, 900)] {
            open_article(&page, width, height, "light").await;
            let script = "const wide = document.documentElement.scrollWidth;
                const sticking = [...document.querySelectorAll('main *')].filter(e => !e.closest('i'))
                    .filter(e => e.getBoundingClientRect().right > innerWidth + 1)
                    .map(e => e.outerHTML.slice(0, 80));
                return wide > innerWidth ? [`it is ${wide} wide`, ...sticking] : sticking";
            assert_none_found(&page, &format!("{width} wide"), script).await;
        }
    });
}

#[test]
fn headings_are_nested_in_order_and_match_the_contents() {
    browser_test(async |page| {
        open_article(&page, 1440, 900, "light").await;
        let script = "const all = [...document.querySelectorAll('h1, h2, h3, h4')];
            const levels = all.map(e => Number(e.tagName[1]));
            return all.filter((_, i) => levels[i] > (levels[i - 1] ?? 0) + 1 || (levels[i] === 1 && i > 0))
                .map(e => e.outerHTML)";
        assert_none_found(&page, "headings", script).await;
        let sections: Vec<String> = page
            .eval("return [...document.querySelectorAll('main > section')].map(e => e.id)")
            .await;
        let contents: Vec<String> = page
            .eval("return [...document.querySelectorAll('.contents a')].map(e => e.hash.slice(1))")
            .await;
        assert_eq!(contents, sections, "the contents name every section");
    });
}

#[test]
fn no_internal_link_is_broken() {
    browser_test(async |page| {
        open_article(&page, 1440, 900, "light").await;
        let script = "window.lost = null;
            (async () => {
                const own = [...document.querySelectorAll('[href], [src]')]
                    .map(e => new URL(e.getAttribute('href') ?? e.getAttribute('src'), location))
                    .filter(url => url.origin === location.origin);
                const lost = own.filter(url => url.pathname === location.pathname && url.hash)
                    .filter(url => !document.getElementById(url.hash.slice(1))).map(String);
                for (const url of new Set(own.map(url => url.origin + url.pathname))) {
                    const { status } = await fetch(url);
                    if (status !== 200) lost.push(`${status} ${url}`);
                }
                window.lost = lost;
            })();
            return null";
        page.eval::<()>(script).await;
        let lost: Vec<String> = page
            .wait_for("all links are followed", async |page| {
                Ok(page.eval("return window.lost").await)
            })
            .await;
        assert_eq!(lost, [""; 0]);
    });
}

#[test]
fn every_referenced_scenario_opens_without_an_alert() {
    browser_test(async |page| {
        open_article(&page, 1440, 900, "light").await;
        let sources: Vec<String> = page
            .eval_async(
                "const read = async e => (await (await fetch(e.dataset.file)).json()).scenario;
                return [...new Set(await Promise.all([...document.querySelectorAll('paxos-figure')].map(read)))]",
            )
            .await;
        let (inside, named): (Vec<_>, Vec<_>) = sources.iter().partition(|it| it.starts_with('{'));
        assert!(named.len() > 10, "{named:?}");
        assert_eq!(inside.len(), 7);
        for scenario in named {
            page.open(&format!("?scenario={scenario}")).await;
            assert_eq!(page.alerts().await, [""; 0], "{scenario}");
        }
    });
}

/// Scrolls to each figure, moves the pointer over it, and waits until it is drawn. Returns their number.
async fn read_article(page: &Page) -> usize {
    let count = page
        .eval("return document.querySelectorAll('paxos-figure').length")
        .await;
    for number in 0..count {
        page.wait_until("the figure is drawn", async |page| {
            let script = "const one = document.querySelectorAll('paxos-figure')[arguments[0]];
                one.scrollIntoView({ block: 'center', behavior: 'instant' });
                one.dispatchEvent(new PointerEvent('pointermove', { bubbles: true }));
                return one.shadowRoot.querySelector('.drawn') !== null";
            page.eval_with(script, vec![usize::into(number)]).await
        })
        .await;
    }
    count
}

#[test]
fn reading_loads_no_webassembly() {
    browser_test(async |page| {
        let host = Host::serve().await;
        let page = page.on_host(&host);
        for (article, figures) in [(MULTI_PAXOS_ARTICLE, 9), (ARTICLE, 22)] {
            open_named_article(&page, article, 1440, 900, "light").await;
            assert_eq!(read_article(&page).await, figures);
            // Frames and service workers make requests that the page does not list.
            let script = "const requests = performance.getEntriesByType('resource');
                const workers = await navigator.serviceWorker.getRegistrations();
                return [...requests.filter(it => it.name.endsWith('.wasm') || it.initiatorType === 'iframe').map(it => it.name),
                    ...workers.map(it => it.scope)]";
            let found: Vec<String> = page.eval_async(script).await;
            assert_eq!(found, [""; 0], "{article}");
            assert_eq!(page.axe_violations().await, [""; 0], "{article}");
        }
        page.click_button("Restart").await;
        page.wait_until("a live player has the site cached", is_controlled)
            .await;
    });
}

#[test]
fn figures_of_a_cached_article_work_offline() {
    browser_test(async |page| {
        let (host, page) = open_cached_site(&page).await;
        host.stop().await;
        page.expect_on_console("CONNECTION_REFUSED");
        open_named_article(&page, MULTI_PAXOS_ARTICLE, 1440, 900, "light").await;
        assert_eq!(read_article(&page).await, 9);
        let script = "return Boolean(await document.querySelector('paxos-figure').goLive())";
        assert!(page.eval_async::<bool>(script).await);
    });
}

#[test]
fn every_figure_goes_live_without_an_error() {
    browser_test(async |page| {
        let page = page.with_timeout(Duration::from_secs(60));
        open_article(&page, 1440, 900, "light").await;
        page.eval::<()>(
            "window.wrong = [];
            addEventListener('paxos:error', e => wrong.push(e.detail.message));
            return null",
        )
        .await;
        let count: usize = page
            .eval("return document.querySelectorAll('paxos-figure').length")
            .await;
        assert!(count > 15, "{count}");
        for number in 0..count {
            // Load one player at a time, because each is a whole playground.
            page.wait_until("the live player is shown", async |page| {
                let script = "const one = document.querySelectorAll('paxos-figure')[arguments[0]];
                    one.scrollIntoView({ block: 'center', behavior: 'instant' });
                    const find = selector => one.shadowRoot.querySelector(selector);
                    if (!find('.swapped')) find('.try').click();
                    return find('.swapped') !== null || wrong.length > 0";
                page.eval_with(script, vec![number.into()]).await
            })
            .await;
        }
        assert_none_found(&page, "errors of the figures", "return wrong").await;
    });
}

#[test]
fn nothing_is_collapsed_and_figures_are_at_most_four_screens_apart() {
    browser_test(async |page| {
        open_article(&page, 390, 844, "light").await;
        let script = "const edges = [...document.querySelectorAll('figure')].map(e => e.getBoundingClientRect());
            const far = edges.slice(1).filter((next, i) => next.top - edges[i].bottom > 4 * innerHeight);
            return [...document.querySelectorAll('details')].map(e => e.outerHTML)
                .concat(far.map(next => `no picture above ${next.top}`))";
        assert_none_found(
            &page,
            "collapsed sections or long stretches without a figure",
            script,
        )
        .await;
    });
}

#[test]
fn first_figure_chooses_one_value_despite_faults() {
    browser_test(async |page| {
        let page = page.with_timeout(Duration::from_secs(60));
        open_article(&page, 1280, 800, "light").await;
        let above = "return document.querySelector('#attack paxos-figure').getBoundingClientRect().bottom <= innerHeight";
        assert!(
            page.eval::<bool>(above).await,
            "the first figure is above the fold"
        );
        // Returns the figure's three counters: crashes, lost messages and chosen values.
        let tally = async |page: &Page| -> Vec<String> {
            page.eval(
                "return [...document.querySelectorAll('#attack .tally b')].map(e => e.textContent)",
            )
            .await
        };
        // Messages are in flight at this time. Both presses come before the live player has loaded.
        page.eval::<()>("document.querySelector('#attack paxos-figure').seek(0); return null")
            .await;
        page.click_button("Drop messages").await;
        page.click_button("Crash a machine").await;
        page.wait_until("the faults are counted", async |page| {
            let [crashes, lost, _] = &tally(page).await[..] else {
                return false;
            };
            crashes == "1" && lost != "0"
        })
        .await;
        page.click_button("Restart").await;
        page.wait_until("exactly one value is chosen", async |page| {
            tally(page).await[2].starts_with("1 ")
        })
        .await;
    });
}

/// Scrolls a paragraph that controls a figure to the middle of the window.
async fn scroll_to_paragraph(page: &Page, selector: &str) {
    let script = "document.querySelector(arguments[0]).scrollIntoView({ block: 'center', behavior: 'instant' }); return null";
    page.eval_with::<()>(script, vec![selector.into()]).await;
}

/// Returns the time of the last event in the figure beside the section “One run”.
async fn figure_time(page: &Page) -> u64 {
    page.eval("return document.querySelector('#hello paxos-figure').time")
        .await
}

#[test]
fn figure_follows_the_scroll_position_unless_switched_off() {
    browser_test(async |page| {
        let page = page.with_timeout(Duration::from_secs(60));
        open_article(&page, 1280, 800, "light").await;
        // The paragraphs ask for 140, 248, 30 and 90 ms.
        for (paragraph, time) in [(3, 118), (5, 248), (1, 0), (2, 71)] {
            scroll_to_paragraph(&page, &format!("#hello .beats > :nth-child({paragraph})")).await;
            page.wait_until("the figure shows the paragraph's time", async |page| {
                figure_time(page).await == time
            })
            .await;
        }
        let script = "document.querySelector('#hello .follows input').click(); return null";
        page.eval::<()>(script).await;
        scroll_to_paragraph(&page, "#hello .beats > :nth-child(4)").await;
        page.assert_stable(
            "the time of an unlinked figure",
            Duration::from_secs(1),
            figure_time,
        )
        .await;
        page.eval::<()>(script).await;
        page.wait_until("the figure follows the text again", async |page| {
            figure_time(page).await == 193
        })
        .await;
    });
}

#[test]
fn figures_are_not_sticky_on_a_phone() {
    browser_test(async |page| {
        open_article(&page, 390, 844, "light").await;
        let sticky = "return [...document.querySelectorAll('figure')].filter(e => getComputedStyle(e).position !== 'static').map(e => e.outerHTML.slice(0, 80))";
        assert_none_found(&page, "sticky figures", sticky).await;
    });
}

#[test]
fn breaking_each_rule_by_keyboard_shows_a_comparison() {
    browser_test(async |page| {
        let page = page.with_timeout(Duration::from_secs(60));
        open_article(&page, 1280, 800, "light").await;
        let rules: Vec<String> = page
            .eval("return [...document.querySelectorAll('.ruled input')].map(e => e.closest('label').innerText.trim())")
            .await;
        assert_eq!(rules.len(), 9);
        for (number, rule) in rules.iter().enumerate() {
            let focus =
                "document.querySelectorAll('.ruled input')[arguments[0]].focus(); return null";
            page.eval_with::<()>(focus, vec![number.into()]).await;
            assert_eq!(&page.focused_name().await, rule);
            page.press_key(key::SPACE).await;
            let script = "const all = [...document.querySelectorAll('paxos-playground')];
                return all.indexOf(document.querySelectorAll('.ruled')[arguments[0]].querySelector('paxos-playground'))";
            let figure: usize = page.eval_with(script, vec![number.into()]).await;
            page.enter_embed(figure).await;
            page.wait_until("only the right side has a violation", async |page| {
                let wrong: Vec<bool> = page
                    .eval("return [...document.querySelectorAll('.half')].map(e => e.classList.contains('wrong'))")
                    .await;
                wrong == [false, true]
            })
            .await;
            page.leave_frame().await;
        }
    });
}

#[test]
fn final_check_finds_the_shortest_counterexample() {
    browser_test(async |page| {
        let page = page.with_timeout(Duration::from_secs(60));
        open_article(&page, 390, 844, "dark").await;
        let verdict = "return document.querySelector('.verdict').textContent";
        page.click_button("Check every schedule").await;
        page.wait_until("unmodified Paxos is safe", async |page| {
            page.eval::<String>(verdict).await == "No schedule chooses two values."
        })
        .await;
        let states: String = page
            .eval("return document.querySelector('.check .tally b').textContent")
            .await;
        assert_eq!(states, "185,369");
        page.select_option("Paxos", 2).await;
        assert_eq!(page.eval::<String>(verdict).await, "");
        page.click_button("Check every schedule").await;
        page.wait_until("the broken rule causes a violation", async |page| {
            page.eval::<String>(verdict)
                .await
                .starts_with("After 12 steps, two values are chosen.")
        })
        .await;
        let steps: usize = page
            .eval("return document.querySelectorAll('.check .steps li').length")
            .await;
        assert_eq!(steps, 12);
        let script = "return (await document.querySelector('.played paxos-playground').state()).scenario.title";
        let played: String = page.eval_async(script).await;
        assert_eq!(played, "Shortest counterexample to agreement: 12 steps");
        let violations = page.axe_violations().await;
        assert_eq!(violations, [""; 0]);
    });
}

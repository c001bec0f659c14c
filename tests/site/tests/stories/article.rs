//! Tests the two articles, on Paxos and on Multi-Paxos: accessibility, layout, links and interactive figures.

use std::time::Duration;

use site_tests::{Page, key, story};

const ARTICLE: &str = "paxos-explained.html";

/// The article about Multi-Paxos.
const LOG: &str = "paxos-log.html";

async fn read(page: &Page, width: u32, height: u32, scheme: &str) {
    read_one(page, ARTICLE, width, height, scheme).await;
}

/// Opens an article at this size and color scheme, and lets its first figure load.
async fn read_one(page: &Page, article: &str, width: u32, height: u32, scheme: &str) {
    page.use_screen(width, height).await;
    page.prefer("prefers-color-scheme", scheme).await;
    page.read(article).await;
    page.wait_until("the custom element is defined", async |page| {
        page.ask("return customElements.get('paxos-playground') !== undefined")
            .await
    })
    .await;
    // The first figure loads only after the first user input.
    page.ask::<()>("dispatchEvent(new Event('pointermove')); return null")
        .await;
}

/// Asserts that `script` returns an empty list of problems.
async fn none(page: &Page, what: &str, script: &str) {
    let found: Vec<String> = page.ask(script).await;
    assert_eq!(found, [""; 0], "{what}");
}

#[test]
fn axe_has_no_complaint_on_a_light_desk() {
    story(async |page| is_accessible(&page, 1440, 900, "light").await);
}

#[test]
fn axe_has_no_complaint_on_a_dark_phone() {
    story(async |page| is_accessible(&page, 390, 844, "dark").await);
}

async fn is_accessible(page: &Page, width: u32, height: u32, scheme: &str) {
    read(page, width, height, scheme).await;
    let complaints = page.accessibility_complaints().await;
    assert_eq!(complaints, [""; 0]);
    // A figure loads only when it is near the viewport.
    page.ask::<()>("document.querySelector('paxos-playground').scrollIntoView(); return null")
        .await;
    page.enter(0).await;
    let complaints = page.accessibility_complaints().await;
    assert_eq!(complaints, [""; 0], "in a figure");
    page.leave().await;
}

#[test]
fn the_one_about_a_log_is_for_everybody_too() {
    story(async |page| {
        for (width, height, scheme) in [(390, 844, "dark"), (1440, 900, "light")] {
            read_one(&page, LOG, width, height, scheme).await;
            assert_eq!(page.accessibility_complaints().await, [""; 0]);
            let wide = "return document.documentElement.scrollWidth - innerWidth";
            assert!(page.ask::<f64>(wide).await <= 0.0, "{width} wide");
        }
    });
}

#[test]
fn the_one_about_a_log_checks_one_and_plays_what_it_finds() {
    story(async |page| {
        read_one(&page, LOG, 1440, 900, "light").await;
        let choose = "const rule = document.querySelector('.check select[name=rule]');
            rule.value = 'takes-one-whole-log'; rule.scrollIntoView({ behavior: 'instant' }); return null";
        page.ask::<()>(choose).await;
        page.press("Check every schedule").await;
        page.wait_until("two commands in a slot are found", async |page| {
            let says: String = page
                .ask("return document.querySelector('.check .verdict').innerText")
                .await;
            says == "After 14 steps, two commands are chosen for one slot. This is the shortest counterexample."
        })
        .await;
        page.wait_until("the counterexample is embedded", async |page| {
            page.ask("return document.querySelector('.played paxos-playground') !== null")
                .await
        })
        .await;
    });
}

#[test]
fn it_fits_every_screen() {
    story(async |page| {
        for (width, height) in [(320, 568), (390, 844), (900, 900), (1440, 900)] {
            read(&page, width, height, "light").await;
            let script = "const wide = document.documentElement.scrollWidth;
                const sticking = [...document.querySelectorAll('main *')].filter(e => !e.closest('i'))
                    .filter(e => e.getBoundingClientRect().right > innerWidth + 1)
                    .map(e => e.outerHTML.slice(0, 80));
                return wide > innerWidth ? [`it is ${wide} wide`, ...sticking] : sticking";
            none(&page, &format!("{width} wide"), script).await;
        }
    });
}

#[test]
fn its_headings_are_in_order() {
    story(async |page| {
        read(&page, 1440, 900, "light").await;
        let script = "const all = [...document.querySelectorAll('h1, h2, h3, h4')];
            const levels = all.map(e => Number(e.tagName[1]));
            return all.filter((_, i) => levels[i] > (levels[i - 1] ?? 0) + 1 || (levels[i] === 1 && i > 0))
                .map(e => e.outerHTML)";
        none(&page, "headings", script).await;
        let sections: Vec<String> = page
            .ask("return [...document.querySelectorAll('main > section')].map(e => e.id)")
            .await;
        let contents: Vec<String> = page
            .ask("return [...document.querySelectorAll('.contents a')].map(e => e.hash.slice(1))")
            .await;
        assert_eq!(contents, sections, "the contents name every section");
    });
}

#[test]
fn every_link_within_the_site_leads_somewhere() {
    story(async |page| {
        read(&page, 1440, 900, "light").await;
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
        page.ask::<()>(script).await;
        let lost: Vec<String> = page
            .wait_for("all links are followed", async |page| {
                Ok(page.ask("return window.lost").await)
            })
            .await;
        assert_eq!(lost, [""; 0]);
    });
}

#[test]
fn its_scenarios_are_known_and_play() {
    story(async |page| {
        read(&page, 1440, 900, "light").await;
        let named: Vec<String> = page
            .ask(
                "const links = [...document.querySelectorAll('a[href^=\"./?scenario=\"]')];
                const elements = [...document.querySelectorAll('paxos-playground[scenario]')];
                return [...new Set([...links.map(e => new URL(e.href).searchParams.get('scenario')),
                    ...elements.map(e => e.getAttribute('scenario'))])]",
            )
            .await;
        assert!(named.len() > 10, "{named:?}");
        let inside: Vec<String> = page
            .ask(
                "return [...document.querySelectorAll('paxos-playground > script')].map(e => e.textContent)",
            )
            .await;
        assert_eq!(inside.len(), 6);
        for scenario in named {
            page.open(&format!("?scenario={scenario}")).await;
            assert_eq!(page.alerts().await, [""; 0], "{scenario}");
        }
    });
}

#[test]
fn its_figures_come_to_life() {
    story(async |page| {
        let page = page.with_patience(Duration::from_secs(60));
        read(&page, 1440, 900, "light").await;
        page.ask::<()>(
            "window.alive = []; window.wrong = [];
            addEventListener('paxos:ready', e => alive.push(e.target));
            addEventListener('paxos:error', e => wrong.push(e.detail.message));
            return null",
        )
        .await;
        let count: usize = page
            .ask("return document.querySelectorAll('paxos-playground').length")
            .await;
        assert!(count > 15, "{count}");
        for number in 0..count {
            // Load one figure at a time, because each is a whole playground.
            page.wait_until("the figure is ready", async |page| {
                let script =
                    "const one = document.querySelectorAll('paxos-playground')[arguments[0]];
                    one.scrollIntoView({ block: 'center', behavior: 'instant' });
                    if (!alive.includes(one) && wrong.length === 0) return false;
                    return true";
                page.ask_with(script, vec![number.into()]).await
            })
            .await;
        }
        none(&page, "errors of the figures", "return wrong").await;
    });
}

#[test]
fn nothing_is_folded_and_a_picture_is_never_far() {
    story(async |page| {
        read(&page, 390, 844, "light").await;
        let script = "const edges = [...document.querySelectorAll('figure')].map(e => e.getBoundingClientRect());
            const far = edges.slice(1).filter((next, i) => next.top - edges[i].bottom > 4 * innerHeight);
            return [...document.querySelectorAll('details')].map(e => e.outerHTML)
                .concat(far.map(next => `no picture above ${next.top}`))";
        none(
            &page,
            "collapsed sections or long stretches without a figure",
            script,
        )
        .await;
    });
}

#[test]
fn the_first_figure_can_be_attacked_and_does_not_break() {
    story(async |page| {
        let page = page.with_patience(Duration::from_secs(60));
        read(&page, 1280, 800, "light").await;
        let above = "return document.querySelector('#attack paxos-playground').getBoundingClientRect().bottom <= innerHeight";
        assert!(
            page.ask::<bool>(above).await,
            "the first figure is above the fold"
        );
        let tally = async |page: &Page| -> Vec<String> {
            page.ask(
                "return [...document.querySelectorAll('#attack .tally b')].map(e => e.textContent)",
            )
            .await
        };
        page.wait_until("messages are in flight", async |page| {
            let script = "return (await document.querySelector('#attack paxos-playground').state()).inFlight.length > 0";
            page.promised(script).await
        })
        .await;
        page.press("Drop messages").await;
        page.press("Crash a machine").await;
        page.wait_until("the faults are counted", async |page| {
            let [crashes, lost, _] = &tally(page).await[..] else {
                return false;
            };
            crashes == "1" && lost != "0"
        })
        .await;
        page.press("Restart").await;
        page.wait_until("exactly one value is chosen", async |page| {
            tally(page).await[2].starts_with("1 ")
        })
        .await;
    });
}

/// Scrolls a paragraph that controls a figure to the middle of the window.
async fn read_on_to(page: &Page, selector: &str) {
    let script = "document.querySelector(arguments[0]).scrollIntoView({ block: 'center', behavior: 'instant' }); return null";
    page.ask_with::<()>(script, vec![selector.into()]).await;
}

/// Returns the virtual time of the figure beside the section “One run”.
async fn time_beside(page: &Page) -> u64 {
    page.promised("return (await document.querySelector('#hello paxos-playground').state()).time")
        .await
}

#[test]
fn a_figure_follows_the_text_beside_it_until_the_reader_takes_it() {
    story(async |page| {
        let page = page.with_patience(Duration::from_secs(60));
        read(&page, 1280, 800, "light").await;
        for (paragraph, time) in [(1, 30), (3, 140), (5, 248), (2, 90)] {
            read_on_to(&page, &format!("#hello .beats > :nth-child({paragraph})")).await;
            page.wait_until("the figure shows the paragraph's time", async |page| {
                time_beside(page).await == time
            })
            .await;
        }
        let script = "document.querySelector('#hello .follows input').click(); return null";
        page.ask::<()>(script).await;
        read_on_to(&page, "#hello .beats > :nth-child(4)").await;
        page.stays(
            "the time of an unlinked figure",
            Duration::from_secs(1),
            time_beside,
        )
        .await;
        page.ask::<()>(script).await;
        page.wait_until("the figure follows the text again", async |page| {
            time_beside(page).await == 199
        })
        .await;
    });
}

#[test]
fn on_a_phone_a_figure_stays_where_it_is() {
    story(async |page| {
        read(&page, 390, 844, "light").await;
        let sticky = "return [...document.querySelectorAll('figure')].filter(e => getComputedStyle(e).position !== 'static').map(e => e.outerHTML.slice(0, 80))";
        none(&page, "sticky figures", sticky).await;
    });
}

#[test]
fn a_rule_that_is_switched_off_by_keyboard_brings_two_stages() {
    story(async |page| {
        let page = page.with_patience(Duration::from_secs(60));
        read(&page, 1280, 800, "light").await;
        let rules: Vec<String> = page
            .ask("return [...document.querySelectorAll('.ruled input')].map(e => e.closest('label').innerText.trim())")
            .await;
        assert_eq!(rules.len(), 9);
        for (number, rule) in rules.iter().enumerate() {
            let focus =
                "document.querySelectorAll('.ruled input')[arguments[0]].focus(); return null";
            page.ask_with::<()>(focus, vec![number.into()]).await;
            assert_eq!(&page.focused_name().await, rule);
            page.strike(key::SPACE).await;
            let script = "const all = [...document.querySelectorAll('paxos-playground')];
                return all.indexOf(document.querySelectorAll('.ruled')[arguments[0]].querySelector('paxos-playground'))";
            let figure: usize = page.ask_with(script, vec![number.into()]).await;
            page.enter(figure).await;
            page.wait_until("only the right side has a violation", async |page| {
                let wrong: Vec<bool> = page
                    .ask("return [...document.querySelectorAll('.half')].map(e => e.classList.contains('wrong'))")
                    .await;
                wrong == [false, true]
            })
            .await;
            page.leave().await;
        }
    });
}

#[test]
fn it_ends_with_a_check_that_finds_the_shortest_way() {
    story(async |page| {
        let page = page.with_patience(Duration::from_secs(60));
        read(&page, 390, 844, "dark").await;
        let verdict = "return document.querySelector('.verdict').textContent";
        page.press("Check every schedule").await;
        page.wait_until("unmodified Paxos is safe", async |page| {
            page.ask::<String>(verdict).await == "No schedule chooses two values."
        })
        .await;
        let states: String = page
            .ask("return document.querySelector('.check .tally b').textContent")
            .await;
        assert_eq!(states, "185,369");
        page.choose("Paxos", 2).await;
        assert_eq!(page.ask::<String>(verdict).await, "");
        page.press("Check every schedule").await;
        page.wait_until("the broken rule causes a violation", async |page| {
            page.ask::<String>(verdict)
                .await
                .starts_with("After 12 steps, two values are chosen.")
        })
        .await;
        let steps: usize = page
            .ask("return document.querySelectorAll('.check .steps li').length")
            .await;
        assert_eq!(steps, 12);
        let script = "return (await document.querySelector('.played paxos-playground').state()).scenario.title";
        let played: String = page.promised(script).await;
        assert_eq!(played, "Shortest counterexample to agreement: 12 steps");
        let complaints = page.accessibility_complaints().await;
        assert_eq!(complaints, [""; 0]);
    });
}

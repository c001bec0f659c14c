//! Tests the sandbox's canvas: its layout targets, and a reference task by mouse, touch and keyboard.

use std::cell::Cell;

use site_tests::{Page, Point, Pointer, key, story};

use crate::live::until;

/// Opens the sandbox at this window size with a button of the front page.
pub async fn enter(page: &Page, (width, height): (u32, u32), door: &str) {
    page.use_screen(width, height).await;
    page.arrive().await;
    page.press(door).await;
    page.button("Partition").await;
    page.settle().await;
}

#[test]
fn the_canvas_fills_the_window_and_few_controls_show() {
    story(async |page| {
        for size in [(1280, 800), (1366, 650)] {
            enter(&page, size, "Let me build").await;
            let (share, controls): (f64, Vec<String>) = page
                .ask(
                    "const stage = document.querySelector('svg.stage').getBoundingClientRect();
                    const controls = [...document.querySelectorAll('a[href], button, input, select, summary, [role=button], [role=slider]')]
                        .filter(e => e.checkVisibility({ visibilityProperty: true }) && e.getBoundingClientRect().width > 1);
                    return [stage.width * stage.height / innerWidth / innerHeight, controls.map(e => e.ariaLabel ?? e.textContent)]",
                )
                .await;
            println!(
                "{size:?}: {share:.3} of the window, {} controls",
                controls.len()
            );
            assert!(share >= 0.65, "{share} at {size:?}");
            assert!(controls.len() <= 22, "{controls:?}");
            until(
                &page,
                "there is no lesson card",
                "!document.querySelector('.story, .side')",
            )
            .await;
            page.forget().await;
        }
    });
}

#[test]
fn nodes_land_where_they_are_dropped_on_a_blank_canvas_and_nothing_else_moves() {
    story(async |page| {
        enter(&page, (1280, 800), "a blank canvas").await;
        let mut placed: Vec<(&str, Point)> = vec![];
        for (role, name, x, y) in [
            ("acceptor", "A", 640.0, 160.0),
            ("proposer", "P", 150.0, 560.0),
            ("acceptor", "B", 1100.0, 620.0),
            ("learner", "L", 1180.0, 130.0),
            ("acceptor", "C", 640.0, 400.0),
            ("proposer", "Q", 200.0, 130.0),
        ] {
            let palette = page.place_of_button(&format!("Add {role}")).await;
            page.drag(Pointer::Mouse, palette, Point { x, y }).await;
            placed.push((name, Point { x, y }));
            for &(name, spot) in &placed {
                let off = page.place_of(name).await.distance(spot);
                assert!(off <= 2.0, "{name} is {off} px from {spot:?}");
            }
        }
        let (from, onto) = (page.place_of("P").await, page.place_of("C").await);
        page.drag(Pointer::Mouse, from, onto).await;
        let beside = page.place_of("P").await.distance(onto);
        assert!((80.0..200.0).contains(&beside), "{beside} px from C");
        page.press("Undo").await;
        assert!(page.place_of("P").await.distance(from) <= 2.0);
    });
}

/// Builds a cluster of five acceptors and two proposers, proposes twice, crashes a process, drops a message,
/// partitions, heals and rewinds. Returns the number of gestures, where typing a value and dragging count as one each.
async fn reference_task(page: &Page, pointer: Pointer) -> u32 {
    let gestures = Cell::new(0);
    let tap = async |at: Point| {
        gestures.set(gestures.get() + 1);
        page.tap(pointer, at).await;
    };
    let press = async |name: &str| tap(page.place_of_button(name).await).await;
    let write = async |field: &str, text: &str| {
        gestures.set(gestures.get() + 1);
        page.wait_until(&format!("{field} has the focus"), async |page| {
            page.focused_name().await == field
        })
        .await;
        for letter in text.chars() {
            page.strike(&letter.to_string()).await;
        }
    };
    for name in ["Add acceptor", "Add acceptor", "Add proposer"] {
        press(name).await;
    }
    write("Value for Q", "dogs").await;
    tap(page.centre_of("[data-owner=P]").await).await;
    write("Value for P", "cats").await;
    let acceptors = [page.place_of("B").await, page.place_of("C").await];
    // Slow playback down, because the driver's pointer cannot follow a moving message.
    page.ask::<()>("document.querySelector('svg.stage').focus(); return null")
        .await;
    for _ in 0..3 {
        page.strike("<").await;
    }
    press("Play").await;
    until(
        page,
        "both proposers have begun",
        "document.querySelectorAll('[data-flight]').length === 10",
    )
    .await;
    tap(page.place_of("E").await).await;
    press("Crash E").await;
    until(
        page,
        "playback resumes",
        "document.documentElement.dataset.playing === 'true'",
    )
    .await;
    tap(page.centre_of("[data-flight]:last-child .touch").await).await;
    press("Drop").await;
    press("Partition").await;
    until(
        page,
        "the line can be drawn",
        "document.querySelector('.stage.parts')",
    )
    .await;
    let [b, c] = acceptors;
    let middle = Point {
        x: (b.x + c.x) / 2.0,
        y: (b.y + c.y) / 2.0,
    };
    let (dx, dy) = if (b.x - c.x).abs() > (b.y - c.y).abs() {
        (0.0, 120.0)
    } else {
        (200.0, 0.0)
    };
    page.drag(pointer, middle.offset(-dx, -dy), middle.offset(dx, dy))
        .await;
    gestures.set(gestures.get() + 1);
    until(page, "there is a wall", "document.querySelector('.wall')").await;
    press("Heal").await;
    for _ in 0..6 {
        page.strike(">").await;
    }
    page.wait_until("a value is chosen", async |page| {
        page.state().await.chosen.is_some()
    })
    .await;
    let start = "const r = document.querySelector('.position').getBoundingClientRect(); return { x: r.x + 4, y: r.y + r.height / 2 }";
    tap(page.ask(start).await).await;
    page.wait_until("the run is rewound", async |page| {
        page.state().await.chosen.is_none()
    })
    .await;
    gestures.get()
}

#[test]
fn the_reference_task_takes_few_gestures_with_a_mouse() {
    story(async |page| {
        enter(&page, (1366, 650), "Let me build").await;
        let gestures = reference_task(&page, Pointer::Mouse).await;
        page.press("Share").await;
        page.field("Link").await;
        println!("{} gestures", gestures + 1);
        assert!(gestures < 16, "{gestures} gestures, and Share");
    });
}

#[test]
fn the_reference_task_takes_few_gestures_on_a_phone() {
    story(async |page| {
        enter(&page, (390, 844), "Let me build").await;
        let gestures = reference_task(&page, Pointer::Touch).await;
        page.press("Share").await;
        page.field("Link").await;
        assert!(gestures < 20, "{gestures} gestures, and Share");
    });
}

#[test]
fn the_reference_task_works_in_an_embed() {
    story(async |page| {
        page.use_screen(680, 900).await;
        page.open("?embed&controls=full&scenario=hello").await;
        page.press("Add learner").await;
        until(
            &page,
            "the link carries the edit",
            "document.querySelector('a.leave').hash",
        )
        .await;
        page.press("Undo").await;
        reference_task(&page, Pointer::Mouse).await;
        until(
            &page,
            "the link carries the run",
            "document.querySelector('a.leave').hash.length > 40",
        )
        .await;
    });
}

#[test]
fn a_keyboard_crashes_an_acceptor_drops_a_message_and_partitions() {
    story(async |page| {
        enter(&page, (1280, 800), "Let me build").await;
        until(
            &page,
            "the stage has the focus",
            "document.activeElement.matches('svg.stage')",
        )
        .await;
        for key in [key::TAB, key::TAB, key::ENTER] {
            page.strike(key).await;
        }
        page.wait_until("the card has the focus", async |page| {
            page.focused_name().await == "Crash A"
        })
        .await;
        page.strike(key::ENTER).await;
        until(
            &page,
            "A is down and has the focus",
            "document.activeElement.matches('[data-process=A][data-state=down]')",
        )
        .await;

        page.tab_to("Step").await;
        page.strike(key::ENTER).await;
        page.tab_to("Prepare 1.P from P to B").await;
        page.strike(key::ENTER).await;
        page.tab_to("Drop").await;
        page.strike(key::ENTER).await;
        until(
            &page,
            "two messages are left",
            "document.querySelectorAll('[data-flight]').length === 2",
        )
        .await;

        page.tab_to("Partition").await;
        page.strike(key::ENTER).await;
        until(
            &page,
            "the sides can be picked",
            "document.activeElement.matches('.sides button')",
        )
        .await;
        page.strike(key::ENTER).await;
        page.tab_to("Split").await;
        page.strike(key::ENTER).await;
        page.wait_until("Heal has the focus", async |page| {
            page.focused_name().await == "Heal"
        })
        .await;
        page.strike(key::ENTER).await;
        page.choose("Speed", 6).await;
        page.play_until_learned("Hello").await;
    });
}

#[test]
fn panels_open_on_demand_stay_open_beside_a_card_and_are_remembered() {
    story(async |page| {
        enter(&page, (1280, 800), "Let me build").await;
        for panel in ["Events", "Diagram", "Check every schedule"] {
            page.press(panel).await;
        }
        let all = "['.log', 'svg.diagram', '.checker'].every(part => document.querySelector(part)?.checkVisibility())";
        let node = page.place_of("B").await;
        page.right_click(node).await;
        let crash = page.place_of_button("Crash B").await;
        assert!(crash.distance(node) < 260.0, "the card is at its node");
        until(&page, "all panels are open", all).await;
        page.open("").await;
        until(&page, "all panels are open again", all).await;
        page.press("Close the details").await;
        page.press("Diagram").await;
        page.open("?scenario=duel").await;
        until(
            &page,
            "the closed panels stay closed",
            "!document.querySelector('.log, svg.diagram')",
        )
        .await;
    });
}

#[test]
fn a_moving_message_waits_for_the_pointer_and_no_label_covers_another() {
    story(async |page| {
        for size in [(1280, 800), (390, 844)] {
            enter(&page, size, "Let me build").await;
            for name in ["Add acceptor", "Add acceptor", "Add proposer"] {
                page.press(name).await;
            }
            page.type_into("Value for Q", "dogs").await;
            page.press("Play").await;
            let (frames, labelled, covered, waited): (u32, u32, u32, bool) = page
                .promised(
                    "const frame = () => new Promise(requestAnimationFrame), root = document.documentElement;
                    let frames = 0, labelled = 0, covered = 0;
                    for (; Number(root.dataset.time) < 200; frames++) {
                        await frame();
                        const boxes = [...document.querySelectorAll('[data-labelled] .label > .body')].map(e => e.getBoundingClientRect());
                        const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2;
                        labelled += boxes.length > 0;
                        covered += boxes.some((a, i) => boxes.slice(0, i).some(b => meet(a, b)));
                    }
                    document.querySelector('[data-flight] .touch').dispatchEvent(new PointerEvent('pointermove', { bubbles: true }));
                    const caught = root.dataset.time;
                    for (let i = 0; i < 8; i++) await frame();
                    return [frames, labelled, covered, root.dataset.time === caught]",
                )
                .await;
            println!(
                "{size:?}: {frames} frames, {labelled} with a label, {covered} with a covered one"
            );
            assert!(labelled * 2 > frames, "{labelled} of {frames}");
            assert_eq!((covered, waited), (0, true), "{size:?}");
            page.forget().await;
        }
    });
}

#[test]
fn a_lesson_narrates_the_users_crash_and_its_share_leads_to_embed() {
    story(async |page| {
        page.open("?speed=50").await;
        page.open_lesson("Hello", "hello").await;
        page.press("Next").await;
        until(
            &page,
            "the second note is shown",
            "document.documentElement.dataset.beat === '1'",
        )
        .await;
        page.select_process("A").await;
        page.press("Crash A").await;
        page.press("Play").await;
        let said = "/You crashed A.*is lost.*is chosen: B and C/.test(document.querySelector('.telling .note')?.textContent)";
        until(&page, "the note describes the crash", said).await;
        page.press("Share").await;
        page.press("Embed in your page").await;
        page.button("Close embed").await;
    });
}

#[test]
fn a_typed_value_survives_a_reload_and_is_in_the_link() {
    story(async |page| {
        enter(&page, (1280, 800), "Let me build").await;
        page.press("Add proposer").await;
        page.type_into("Value for Q", "dogs").await;
        page.reload().await;
        let typed = "document.querySelector('[aria-label=\"Value for Q\"]')?.value === 'dogs'";
        until(&page, "the value is back", typed).await;
        page.press("Share").await;
        let link = page.field("Link").await.value().await.unwrap().unwrap();
        page.forget().await;
        page.open(&link[link.find('#').unwrap()..]).await;
        let proposed = "document.querySelector('svg.stage').textContent.includes('dogs')";
        until(&page, "Q proposes the value", proposed).await;
    });
}

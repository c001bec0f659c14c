//! Tests the sandbox's canvas, on which users build a cluster: how much of the window it gets, and how many gestures a
//! fixed reference task takes by mouse and by touch. Also tests its keyboard controls.
//!
//! A card is the popover with the details and actions of a selected process or message.

use std::cell::Cell;

use site_tests::{Page, Point, Pointer, browser_test, key};

use crate::live_cluster::wait_for_js;

/// Opens the sandbox at this window size by clicking `button` on the front page.
pub async fn open_sandbox(page: &Page, (width, height): (u32, u32), button: &str) {
    page.set_viewport(width, height).await;
    page.open_front_page().await;
    page.click_button(button).await;
    page.button("Partition").await;
    page.wait_for_animations().await;
}

#[test]
fn the_canvas_fills_the_window_and_few_controls_show() {
    browser_test(async |page| {
        for size in [(1280, 800), (1366, 650)] {
            open_sandbox(&page, size, "Let me build").await;
            let (share, controls): (f64, Vec<String>) = page
                .eval(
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
            assert!(controls.len() <= 35, "{controls:?}");
            wait_for_js(
                &page,
                "there is no lesson card",
                "!document.querySelector('.story, .side')",
            )
            .await;
            page.clear_storage().await;
        }
    });
}

#[test]
fn dropped_processes_land_at_the_pointer_and_move_no_others() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "a blank canvas").await;
        let mut placed: Vec<(&str, Point)> = vec![];
        for (role, name, x, y) in [
            ("acceptor", "A", 640.0, 180.0),
            ("proposer", "P", 150.0, 560.0),
            ("acceptor", "B", 1100.0, 560.0),
            ("learner", "L", 1180.0, 170.0),
            ("acceptor", "C", 640.0, 400.0),
            ("proposer", "Q", 200.0, 180.0),
        ] {
            let palette = page.position_of_button(&format!("Add {role}")).await;
            page.drag(Pointer::Mouse, palette, Point { x, y }).await;
            placed.push((name, Point { x, y }));
            for &(name, spot) in &placed {
                let off = page.position_of(name).await.distance(spot);
                assert!(off <= 2.0, "{name} is {off} px from {spot:?}");
            }
        }
        let (from, onto) = (page.position_of("P").await, page.position_of("C").await);
        page.drag(Pointer::Mouse, from, onto).await;
        // A process that is dropped onto another one lands beside it.
        let beside = page.position_of("P").await.distance(onto);
        assert!((80.0..200.0).contains(&beside), "{beside} px from C");
        page.click_button("Undo").await;
        assert!(page.position_of("P").await.distance(from) <= 2.0);
    });
}

/// Drags along a horizontal or vertical line that separates two points.
async fn drag_between(page: &Page, pointer: Pointer, [b, c]: [Point; 2]) {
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
}

async fn press_repeatedly(page: &Page, key: &str, times: usize) {
    for _ in 0..times {
        page.press_key(key).await;
    }
}

/// Builds a cluster of five acceptors and two proposers, proposes twice, crashes a process, drops a message,
/// partitions, heals and rewinds. Returns the number of gestures. A click, a drag and typing a whole value count as one
/// each.
async fn reference_task(page: &Page, pointer: Pointer) -> u32 {
    let gestures = Cell::new(0);
    let tap = async |at: Point| {
        gestures.set(gestures.get() + 1);
        page.tap(pointer, at).await;
    };
    let press = async |name: &str| tap(page.position_of_button(name).await).await;
    let until = async |what: &str, script: &str| wait_for_js(page, what, script).await;
    let write = async |field: &str, text: &str| {
        gestures.set(gestures.get() + 1);
        page.wait_until(&format!("{field} has the focus"), async |page| {
            page.focused_name().await == field
        })
        .await;
        for letter in text.chars() {
            page.press_key(&letter.to_string()).await;
        }
    };
    for name in ["Add acceptor", "Add acceptor", "Add proposer"] {
        press(name).await;
    }
    // A finger does not focus the new field, because the keyboard would cover the cluster.
    if matches!(pointer, Pointer::Touch) {
        tap(page.center_of("[data-owner=Q]").await).await;
    }
    write("Value for Q", "dogs").await;
    tap(page.center_of("[data-owner=P]").await).await;
    write("Value for P", "cats").await;
    let acceptors = [page.position_of("B").await, page.position_of("C").await];
    // Slow playback down with the key "<", because the driver's pointer cannot follow a moving message.
    page.eval::<()>("document.querySelector('svg.stage').focus(); return null")
        .await;
    press_repeatedly(page, "<", 3).await;
    press("Play").await;
    until(
        "both proposers have begun",
        "document.querySelectorAll('[data-flight]').length === 10",
    )
    .await;
    tap(page.position_of("E").await).await;
    press("Crash E").await;
    let is_playing = "document.documentElement.dataset.playing === 'true'";
    until("playback resumes", is_playing).await;
    press("Drop").await;
    tap(page.center_of("[data-flight]:last-child .touch").await).await;
    press("Partition").await;
    until("the tool is active", "document.querySelector('.parts')").await;
    drag_between(page, pointer, acceptors).await;
    gestures.set(gestures.get() + 1);
    until("the sign shows", "document.querySelector('.parted')").await;
    press("Heal").await;
    press_repeatedly(page, ">", 6).await;
    page.wait_until("a value is chosen", async |page| {
        page.state().await.chosen.is_some()
    })
    .await;
    let start = "const r = document.querySelector('.position').getBoundingClientRect(); return { x: r.x + 4, y: r.y + r.height / 2 }";
    tap(page.eval(start).await).await;
    page.wait_until("the run is rewound", async |page| {
        page.state().await.chosen.is_none()
    })
    .await;
    gestures.get()
}

#[test]
fn the_reference_task_takes_few_gestures_with_a_mouse() {
    browser_test(async |page| {
        open_sandbox(&page, (1366, 650), "Let me build").await;
        let gestures = reference_task(&page, Pointer::Mouse).await;
        page.click_button("Share").await;
        page.field("Link").await;
        println!("{} gestures", gestures + 1);
        assert!(gestures < 16, "{gestures} gestures, and Share");
    });
}

#[test]
fn the_reference_task_takes_few_gestures_on_a_phone() {
    browser_test(async |page| {
        open_sandbox(&page, (390, 844), "Let me build").await;
        let gestures = reference_task(&page, Pointer::Touch).await;
        page.click_button("Share").await;
        page.field("Link").await;
        assert!(gestures < 20, "{gestures} gestures, and Share");
    });
}

#[test]
fn a_narrow_phone_has_one_row_of_playback_buttons() {
    browser_test(async |page| {
        open_sandbox(&page, (360, 740), "Let me build").await;
        let tops = "return new Set([...document.querySelectorAll('.controls button')].filter(it => it.checkVisibility()).map(it => it.offsetTop)).size";
        assert_eq!(page.eval::<u32>(tops).await, 1);
    });
}

#[test]
fn the_reference_task_works_in_an_embed() {
    browser_test(async |page| {
        page.set_viewport(680, 900).await;
        page.open("?embed&controls=full&scenario=hello").await;
        page.click_button("Add learner").await;
        wait_for_js(
            &page,
            "the link carries the edit",
            "document.querySelector('a.leave').hash",
        )
        .await;
        page.click_button("Undo").await;
        reference_task(&page, Pointer::Mouse).await;
        wait_for_js(
            &page,
            "the link carries the run",
            "document.querySelector('a.leave').hash.length > 40",
        )
        .await;
    });
}

#[test]
fn keyboard_crashes_an_acceptor_drops_a_message_and_partitions() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        wait_for_js(
            &page,
            "the stage has the focus",
            "document.activeElement.matches('svg.stage')",
        )
        .await;
        for key in [key::TAB, key::TAB, key::ENTER] {
            page.press_key(key).await;
        }
        page.wait_until("the card has the focus", async |page| {
            page.focused_name().await == "Crash A"
        })
        .await;
        page.press_key(key::ENTER).await;
        wait_for_js(
            &page,
            "A is down and has the focus",
            "document.activeElement.matches('[data-process=A][data-state=down]')",
        )
        .await;

        page.tab_to("Step").await;
        page.press_key(key::ENTER).await;
        page.tab_to("Prepare 1.P from P to B").await;
        page.press_key(key::ENTER).await;
        page.tab_to_action("Drop").await;
        page.press_key(key::ENTER).await;
        wait_for_js(
            &page,
            "two messages are left",
            "document.querySelectorAll('[data-flight]').length === 2",
        )
        .await;

        page.tab_to("Partition").await;
        page.press_key(key::ENTER).await;
        wait_for_js(
            &page,
            "a process can be picked",
            "document.activeElement.matches('.targets-processes .process')",
        )
        .await;
        page.press_key(key::ENTER).await;
        page.tab_to("Split").await;
        page.press_key(key::ENTER).await;
        page.wait_until("Heal has the focus", async |page| {
            page.focused_name().await == "Heal"
        })
        .await;
        page.press_key(key::ENTER).await;
        page.select_option("Speed", 6).await;
        page.play_until_learned("Hello").await;
    });
}

#[test]
fn the_panel_stays_open_beside_a_card_and_is_remembered() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        page.click_button("Diagram").await;
        let only_diagram = "document.querySelector('.timeline')?.checkVisibility() && !document.querySelector('.log')";
        let node = page.position_of("B").await;
        page.right_click(node).await;
        let crash = page.position_of_button("Crash B").await;
        assert!(crash.distance(node) < 260.0, "the card is at its node");
        wait_for_js(&page, "the diagram is open", only_diagram).await;
        page.open("").await;
        wait_for_js(&page, "the diagram is open again", only_diagram).await;
        page.click_button("Close the panel").await;
        page.open("?scenario=duel").await;
        wait_for_js(
            &page,
            "the closed panel stays closed",
            "!document.querySelector('.log, .timeline')",
        )
        .await;
        page.click_button("Diagram").await;
        wait_for_js(&page, "the diagram is open", only_diagram).await;
        page.set_viewport(390, 844).await;
        page.open_in_sandbox("?scenario=duel").await;
        let is_closed = "document.querySelector('main.builds:not([data-tab])')";
        wait_for_js(&page, "no sheet covers a phone's stage", is_closed).await;
    });
}

#[test]
fn keys_do_not_act_on_what_the_mouse_has_focused() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        let has_focus = "document.activeElement.matches('svg.stage')";
        let (from, to) = (page.position_of("B").await, page.free_spot().await);
        page.drag(Pointer::Mouse, from, to).await;
        wait_for_js(&page, "a drag focuses the stage", has_focus).await;

        page.tap(Pointer::Mouse, page.position_of("A").await).await;
        page.button("Crash A").await;
        page.press_key(key::ESCAPE).await;
        let is_released = format!("{has_focus} && !document.querySelector('.process.selected')");
        wait_for_js(&page, "Escape releases the card", &is_released).await;

        page.click_button("Add acceptor").await;
        page.press_key(" ").await;
        page.button("Pause").await;
        let processes = "return document.querySelectorAll('[data-process]').length";
        assert_eq!(page.eval::<u32>(processes).await, 6);
    });
}

/// Drags B, and asserts that its card is under the pointer before it is released.
async fn assert_card_follows(page: &Page, pointer: Pointer) {
    let record = "addEventListener('pointerup', () => {
            const box = document.querySelector('[data-process=B] .outline').getBoundingClientRect();
            window.held = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
        }, { capture: true, once: true });
        return null";
    let (from, to) = (page.position_of("B").await, page.free_spot().await);
    page.eval::<()>(record).await;
    page.drag(pointer, from, to).await;
    let held: Point = page.eval("return window.held").await;
    assert!(held.distance(to) <= 3.0, "{held:?} is not at {to:?}");
}

/// Returns the area of each control of the transport bar, except the branch switch.
async fn transport_areas(page: &Page) -> Vec<[f64; 4]> {
    page.eval(
        "return [...document.querySelectorAll('.controls :is(button, input, select)')]
            .filter(control => !control.closest('.branch-switch') && control.checkVisibility())
            .map(control => control.getBoundingClientRect()).map(box => [box.x, box.y, box.width, box.height])",
    )
    .await
}

#[test]
fn a_pointer_drags_crashes_and_drops_and_a_new_branch_moves_no_control() {
    browser_test(async |page| {
        for (size, pointer) in [
            ((1280, 800), Pointer::Mouse),
            ((390, 844), Pointer::Touch),
            ((360, 640), Pointer::Touch),
        ] {
            open_sandbox(&page, size, "Let me build").await;
            let press = async |name| page.tap(pointer, page.position_of_button(name).await).await;
            assert_card_follows(&page, pointer).await;

            page.step().await;
            press("Drop").await;
            let message = page.center_of("[data-flight] .touch").await;
            page.tap(pointer, message.offset(0.0, 26.0)).await;
            let two_left = "document.querySelectorAll('[data-flight]').length === 2";
            wait_for_js(&page, "a message is dropped", two_left).await;

            page.step().await;
            page.press_key(key::HOME).await;
            page.wait_until("the run is rewound", async |page| page.time().await == 0.0)
                .await;
            let before = transport_areas(&page).await;
            assert!(before.len() >= 5, "{before:?}");
            press("Crash").await;
            page.tap(pointer, page.position_of("A").await).await;
            page.wait_until("A is down", async |page| !page.is_up("A").await)
                .await;
            assert_eq!(page.branches().await.len(), 2);
            assert_eq!(transport_areas(&page).await, before, "at {size:?}");
            page.clear_storage().await;
        }
    });
}

#[test]
fn the_second_click_of_a_double_click_undoes_nothing() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        page.click_button("Crash").await;
        page.double_click(page.position_of("A").await).await;
        page.button("Restart A").await;
        assert!(
            !page
                .eval::<bool>("return !!document.querySelector('.rename[open]')")
                .await
        );

        page.double_click(page.position_of_button("Share").await)
            .await;
        page.button("Close share").await;
        page.tap(Pointer::Mouse, page.position_of("P").await).await;
        wait_for_js(
            &page,
            "a click outside closes it",
            "!document.querySelector('dialog[open]')",
        )
        .await;
    });
}

#[test]
fn hovering_a_message_pauses_time_and_labels_do_not_overlap() {
    browser_test(async |page| {
        for size in [(1280, 800), (390, 844)] {
            open_sandbox(&page, size, "Let me build").await;
            for name in ["Add acceptor", "Add acceptor", "Add proposer"] {
                page.click_button(name).await;
            }
            page.type_into("Value for Q", "dogs").await;
            page.click_button("Play").await;
            let (frames, labelled, covered, waited): (u32, u32, u32, bool) = page
                .eval_async(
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
            page.clear_storage().await;
        }
    });
}

#[test]
fn lesson_narrates_a_user_crash_and_share_offers_embedding() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.open_lesson("Hello", "hello").await;
        page.click_button("Next").await;
        wait_for_js(
            &page,
            "the second note is shown",
            "document.documentElement.dataset.beat === '1'",
        )
        .await;
        page.select_process("A").await;
        page.click_button("Crash A").await;
        page.click_button("Play").await;
        let narrates_crash = "/You crashed A.*is lost.*is chosen: B and C/.test(document.querySelector('.telling .note')?.textContent)";
        wait_for_js(&page, "the note describes the crash", narrates_crash).await;
        page.open_embed_dialog().await;
        page.button("Close embed").await;
    });
}

#[test]
fn a_typed_value_survives_a_reload_and_is_in_the_link() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        page.click_button("Add proposer").await;
        page.type_into("Value for Q", "dogs").await;
        page.reload().await;
        let typed = "document.querySelector('[aria-label=\"Value for Q\"]')?.value === 'dogs'";
        wait_for_js(&page, "the value is back", typed).await;
        page.open("").await;
        wait_for_js(&page, "the saved session has it too", typed).await;
        page.click_button("Share").await;
        let link = page.field("Link").await.value().await.unwrap().unwrap();
        page.clear_storage().await;
        page.open(&link[link.find('#').unwrap()..]).await;
        let proposed = "document.querySelector('svg.stage').textContent.includes('dogs')";
        wait_for_js(&page, "Q proposes the value", proposed).await;
    });
}

#[test]
fn tab_visits_added_processes_with_those_of_their_role() {
    browser_test(async |page| {
        open_sandbox(&page, (1280, 800), "Let me build").await;
        page.click_button("Add acceptor").await;
        page.click_button("Add proposer").await;
        let order = "[...document.querySelectorAll('[data-process]')].map(it => it.dataset.process).join('') === 'PQABCDL'";
        wait_for_js(
            &page,
            "the processes are in the order of their roles",
            order,
        )
        .await;
    });
}

#[test]
fn on_a_phone_a_bug_leaves_the_sheet_open_and_says_where_the_old_run_is() {
    browser_test(async |page| {
        open_sandbox(&page, (390, 750), "Let me build").await;
        page.step().await;
        page.show_tab("Rules").await;
        page.wait_for_animations().await;
        let switch = page.center_of(".featured input").await;
        page.tap(Pointer::Mouse, switch).await;
        let is_told = "!document.querySelector('.sheet').hidden && document.querySelector('.notice')?.textContent.includes('Undo brings back the old run')";
        wait_for_js(&page, "the notice is shown", is_told).await;
        let is_clear = "(([notice, button]) => notice.bottom <= button.top || button.bottom <= notice.top)(['.notice', '.moves button'].map(it => document.querySelector(it).getBoundingClientRect()))";
        wait_for_js(&page, "the next step is in view", is_clear).await;
    });
}

#[test]
fn a_phones_menu_has_at_most_ten_items() {
    browser_test(async |page| {
        open_sandbox(&page, (360, 680), "Let me build").await;
        page.click_button("More").await;
        page.button("Manual delivery").await;
        let script = "return [...document.querySelectorAll('.popup .items :is(button, a, select)')].filter(it => it.checkVisibility()).length";
        assert_eq!(page.eval::<usize>(script).await, 10);
    });
}

#[test]
fn two_chosen_values_stop_playback_and_lead_to_their_cause() {
    browser_test(async |page| {
        for size in [(1280, 800), (360, 640)] {
            page.set_viewport(size.0, size.1).await;
            page.open_in_sandbox("?scenario=own-value-always&speed=50")
                .await;
            page.click_button("Play").await;
            page.button("Go to the cause").await;
            let conflict = page.time().await;
            wait_for_js(
                &page,
                "both quorums are marked",
                "document.querySelector('.tag.chosen') && document.querySelector('.tag.rival')",
            )
            .await;
            page.click_button("Go to the cause").await;
            page.wait_until("an earlier moment is shown", async |page| {
                page.time().await < conflict
            })
            .await;
            page.clear_storage().await;
        }
    });
}

//! Tests that no text is clipped or wrapped in the middle of a word, on the main screens at several sizes.

use site_tests::{Page, browser_test};

/// A script that finds words that span two lines, and words that a box cuts off without an ellipsis or a scrollbar.
const FIND_BROKEN_WORDS: &str = r"
    const wrong = [], texts = document.createTreeWalker(document.querySelector('dialog:modal') ?? document.body, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    for (let node; node = texts.nextNode();) {
        const owner = node.parentElement;
        if (!owner.checkVisibility({ visibilityProperty: true }) || owner.closest('title, option, textarea, .unseen, .summary')) continue;
        // A band hides a label that does not fit by moving all of it below the band's edge.
        if (owner.getBoundingClientRect().top >= (owner.closest('.band')?.getBoundingClientRect().bottom ?? Infinity) - 1) continue;
        const boxes = [];
        let hidden = getComputedStyle(owner).fontSize === '0px';
        for (let box = owner; box !== document.body; box = box.parentElement) {
            const style = getComputedStyle(box);
            hidden ||= style.clipPath !== 'none';
            if (/auto|scroll/.test(style.overflow) || style.textOverflow === 'ellipsis') break;
            if (style.overflow !== 'visible' || box.matches('button')) boxes.push(box.getBoundingClientRect());
            if (style.position === 'fixed') break;
        }
        for (const word of hidden ? [] : node.data.matchAll(/[\p{L}\p{N}]{2,20}/gu)) {
            range.setStart(node, word.index);
            range.setEnd(node, word.index + word[0].length);
            const parts = [...range.getClientRects()].filter(part => part.width > 0.5);
            const where = `“${word[0]}” in “${node.data.slice(0, 30)}”`;
            if (!(owner instanceof SVGElement) && parts.some(part => part.top >= parts[0].bottom - 2)) wrong.push(`${where} wraps`);
            const cuts = box => parts.some(part => part.left < box.left - 1 || part.right > box.right + 1 || part.top < box.top - 3 || part.bottom > box.bottom + 3);
            if (boxes.some(cuts)) wrong.push(`${where} is clipped`);
        }
    }
    return wrong";

async fn broken_words(page: &Page) -> Vec<String> {
    page.wait_for_animations().await;
    page.eval(FIND_BROKEN_WORDS).await
}

#[test]
fn detector_finds_wrapped_and_clipped_words() {
    browser_test(async |page| {
        page.open("").await;
        let script = "for (const [text, rule] of [['Wrapped', ['overflowWrap', 'anywhere']], ['Clipped', ['overflow', 'hidden']]]) {
                const p = document.body.appendChild(document.createElement('p'));
                Object.assign(p.style, { width: '20px', [rule[0]]: rule[1] });
                p.textContent = text;
            }
            return null";
        page.eval::<()>(script).await;
        assert_eq!(
            broken_words(&page).await,
            [
                "“Wrapped” in “Wrapped” wraps",
                "“Clipped” in “Clipped” is clipped"
            ]
        );
    });
}

#[test]
fn no_text_is_clipped_or_split_on_a_phone() {
    assert_legible(&[(390, 844)]);
}

#[test]
fn no_text_is_clipped_or_split_in_larger_windows() {
    assert_legible(&[(1280, 800), (1366, 650), (680, 760)]);
}

fn assert_legible(sizes: &'static [(u32, u32)]) {
    browser_test(async move |page| {
        let mut wrong = vec![];
        // Each screen, and the keys that lead to its most crowded state: mostly "n" for a lesson's next caption and "."
        // for a step.
        let screens = [
            ("?scenario=hello&predict", "nnnnnnnnnn"),
            ("?scenario=late-proposer&present", "nnnnnn"),
            ("?scenario=minority-partition", "............"),
            ("?scenario=one-boss&embed", "nnnn"),
            (
                "?scenario=late-proposer&embed&controls=full&predict",
                "nnnnnn",
            ),
            ("?scenario=late-proposer&compare=own-value-always", ""),
            ("?scenario=log-clients", "............"),
            ("?goal=outvoted", "...."),
            ("?scenario=duel", "2x"),
            ("?scenario=duel", "?"),
        ];
        for &(width, height) in sizes {
            page.set_viewport(width, height).await;
            for (query, keys) in screens {
                page.open(query).await;
                for key in keys.chars() {
                    // Press no more keys once a quiz question is open, because the question is the state to check.
                    if !page
                        .eval::<bool>("return document.querySelector('.answers') !== null")
                        .await
                    {
                        page.press_key(&key.to_string()).await;
                    }
                }
                let found = broken_words(&page).await.into_iter();
                wrong.extend(found.map(|fault| format!("{query} at {width}×{height}: {fault}")));
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    });
}

//! Checks the contrast of the design tokens, in the light and the dark scheme: at least 4.5:1 for text and
//! 3:1 for graphics (WCAG 2.2, 1.4.3 and 1.4.11). Accessibility tools check HTML text, but not text in drawings.

use std::collections::BTreeMap;

/// Returns the light and dark RGB values of each CSS color variable. A variable of a `.hue-N` rule has N appended to
/// its name.
fn colors() -> BTreeMap<String, [u32; 2]> {
    let mut found = BTreeMap::new();
    for line in include_str!("../www/styles/tokens.css").lines() {
        // Each proposer has one of six hues, and the rule `.hue-N` defines the colors of hue N.
        let hue = line
            .strip_prefix(".hue-")
            .and_then(|rest| rest.chars().next());
        for part in line.split("--").skip(1) {
            let Some((name, value)) = part.split_once(": light-dark(#") else {
                continue;
            };
            let variants = value.split_once(')').unwrap().0.split(", #");
            let variants: Vec<u32> = variants
                .map(|form| u32::from_str_radix(form, 16).unwrap())
                .collect();
            let name = name.to_owned() + &hue.map_or(String::new(), String::from);
            let before = found.insert(name.clone(), [variants[0], variants[1]]);
            assert!(before.is_none(), "{name} is defined twice");
        }
    }
    found
}

/// Returns the relative luminance, as WCAG defines it.
fn luminance(color: u32) -> f64 {
    let part = |shift: u32| {
        let part = f64::from(color >> shift & 0xff) / 255.0;
        match part <= 0.04045 {
            true => part / 12.92,
            false => ((part + 0.055) / 1.055).powf(2.4),
        }
    };
    0.2126 * part(16) + 0.7152 * part(8) + 0.0722 * part(0)
}

fn contrast(one: u32, other: u32) -> f64 {
    let (one, other) = (luminance(one) + 0.05, luminance(other) + 0.05);
    one.max(other) / one.min(other)
}

#[test]
fn every_foreground_has_enough_contrast_with_its_backgrounds() {
    let colors = colors();
    let hues: Vec<String> = (0..6).map(|number| number.to_string()).collect();
    let mut pairs: Vec<(String, String, f64)> = Vec::new();
    let mut pair = |foreground: &str, background: &str, least| {
        pairs.push((foreground.to_owned(), background.to_owned(), least));
    };
    for background in ["paper", "card", "raised"] {
        for text in ["ink", "soft", "ok", "bad", "gold", "focus"] {
            pair(text, background, 4.5);
        }
        for hue in &hues {
            pair(&format!("hue{hue}"), background, 4.5);
        }
        pair("edge", background, 3.0);
    }
    for kind in ["gold", "ok", "bad"] {
        pair("ink", &format!("{kind}-bg"), 4.5);
        pair(kind, &format!("{kind}-bg"), 4.5);
    }
    for hue in &hues {
        // The color pairs used on a proposer and on its messages.
        pair(&format!("hue{hue}"), &format!("hue-bg{hue}"), 4.5);
        pair("ink", &format!("hue-bg{hue}"), 4.5);
        pair("card", &format!("hue{hue}"), 4.5);
    }
    for (foreground, background, least) in pairs {
        for (scheme, form) in ["light", "dark"].into_iter().enumerate() {
            let ratio = contrast(colors[&foreground][scheme], colors[&background][scheme]);
            assert!(
                ratio >= least,
                "{foreground} on {background}, {form}: {ratio:.2}"
            );
        }
    }
}

#[test]
fn the_contrast_formula_gives_the_wcag_reference_values() {
    assert!((contrast(0x00_00_00, 0xff_ff_ff) - 21.0).abs() < 1e-9);
    assert!((contrast(0x77_77_77, 0xff_ff_ff) - 4.48).abs() < 0.005);
}

#[test]
fn the_text_of_a_crashed_card_has_enough_contrast_with_its_slots() {
    let css = include_str!("../www/styles/stage.css");
    let after = |text: &'static str, start: &str| text.split_once(start).unwrap().1;
    let color = |name: &str, scheme: usize| {
        let pair = after(
            after(css, ".detailed.down {"),
            &format!("--{name}: light-dark(#"),
        );
        u32::from_str_radix(&pair[9 * scheme..][..6], 16).unwrap()
    };
    let opacity = after(css, ".detailed.down .slot { opacity: ");
    let opacity: f64 = opacity.split_once(';').unwrap().0.parse().unwrap();
    for (scheme, hue) in (0..2).flat_map(|scheme| (0..6).map(move |hue| (scheme, hue))) {
        let (card, tint) = (
            color("card", scheme),
            colors()[&format!("hue-bg{hue}")][scheme],
        );
        let mix = |shift: u32| {
            let [card, tint] = [card, tint].map(|it| f64::from(it >> shift & 0xff));
            ((card + (tint - card) * opacity) as u32) << shift
        };
        for text in ["ink", "soft"] {
            let ratio = contrast(color(text, scheme), mix(16) | mix(8) | mix(0));
            assert!(
                ratio >= 4.5,
                "{text} on hue {hue}, scheme {scheme}: {ratio:.2}"
            );
        }
    }
    // Dimming the whole card would turn it gray on gray.
    assert!(css.contains(".process.dim:not(.detailed.down) {"));
}

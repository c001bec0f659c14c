//! Reads and writes the few fractional numbers that the page has: positions, probabilities and speeds.
//!
//! The standard library converts every `f64` exactly, with tables that would add 20 KB to each download.

use std::fmt;

/// A number that is shown to at most two decimal places, and never as negative zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hundredths(i64);

/// Rounds a number for display. One that is not finite becomes 0.
pub fn hundredths(number: f64) -> Hundredths {
    Hundredths(if number.is_finite() {
        (number * 100.0).round() as i64
    } else {
        0
    })
}

impl fmt::Display for Hundredths {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (sign, size) = (if self.0 < 0 { "-" } else { "" }, self.0.unsigned_abs());
        let (whole, part) = (size / 100, size % 100);
        match (part, part % 10) {
            (0, _) => write!(f, "{sign}{whole}"),
            (_, 0) => write!(f, "{sign}{whole}.{}", part / 10),
            _ => write!(f, "{sign}{whole}.{part:02}"),
        }
    }
}

/// Reads a decimal number such as `-1.5` or `2e-3`. With up to 15 digits and a power of ten of at most 22 either way,
/// the result is the nearest `f64`; otherwise its last bits may differ from that.
pub fn decimal(text: &str) -> Option<f64> {
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let unsigned = digits.strip_prefix(['-', '+']).unwrap_or(digits);
    let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
    let (mut mantissa, mut power) = (
        0_u64,
        i64::from(exponent.parse::<i32>().ok()?) - fraction.len() as i64,
    );
    for digit in whole.chars().chain(fraction.chars()) {
        let digit = u64::from(digit.to_digit(10)?);
        match mantissa < u64::MAX / 10 {
            true => mantissa = mantissa * 10 + digit,
            false => power += 1,
        }
    }
    let scale = (0..power.unsigned_abs().min(308)).fold(1.0, |scale, _| scale * 10.0);
    let size = if power < 0 {
        mantissa as f64 / scale
    } else {
        mantissa as f64 * scale
    };
    (whole.len() + fraction.len() > 0).then_some(if digits.starts_with('-') { -size } else { size })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_shown_to_hundredths() {
        let shown =
            [-0.001, 1.5, -12.25, 0.05, 99.999, f64::NAN].map(|it| hundredths(it).to_string());
        assert_eq!(shown, ["0", "1.5", "-12.25", "0.05", "100", "0"]);
    }

    #[test]
    fn both_directions_agree_with_the_standard_library() {
        for count in -100_000..100_000 {
            let number = f64::from(count) / 100.0;
            let text = hundredths(number).to_string();
            assert_eq!((decimal(&text), &text), (Some(number), &number.to_string()));
        }
        for text in [
            "1e-6",
            "+.5",
            "5.",
            "1E3",
            "0.000001",
            "0e999",
            "1e999999",
            "123456.789012345",
            "",
            ".",
            "-",
            "e1",
            "1e",
            "1.2.3",
            "--1",
            " 1",
            "٣",
        ] {
            let expected = text.parse::<f64>().ok().map(|number| number.min(1e300));
            assert_eq!(
                decimal(text).map(|number| number.min(1e300)),
                expected,
                "{text}"
            );
        }
        let long = decimal("333.333333333333333333333333333333").unwrap();
        assert!((long - 1000.0 / 3.0).abs() < 1e-12);
    }
}

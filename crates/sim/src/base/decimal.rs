//! A small parser for decimal numbers, such as the positions, probabilities and speeds that the web page reads.
//!
//! The standard library parses every `f64` exactly, with a table that would add more than 15 KB to each WebAssembly
//! download.

/// Parses a decimal number such as `-1.5` or `2e-3`.
///
/// With up to 15 digits and a power of ten between -22 and 22, the result is the nearest `f64`. Otherwise its last bits
/// may differ.
pub fn decimal(text: &str) -> Option<f64> {
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let unsigned = digits.strip_prefix(['-', '+']).unwrap_or(digits);
    let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
    // The number is `mantissa * 10^power`. Digits that no longer fit in the mantissa are dropped, and raise the power.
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
    // 10^308 is the largest power of ten that an `f64` can hold.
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
    fn parsing_agrees_with_the_standard_library() {
        for count in -100_000..100_000 {
            let number = f64::from(count) / 100.0;
            assert_eq!(decimal(&number.to_string()), Some(number));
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

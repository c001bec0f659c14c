//! Wraps text to lines, for all exports. Chinese and Japanese have no spaces, and break between most characters.

use unicode_linebreak::linebreaks;

use crate::base::visible;
use crate::view::letters::is_wide;

/// The most characters between two spaces that always stay together, because they may be a name.
const MAX_NAME: usize = 4;

/// Wraps a text to lines that are at most `room` wide.
#[inline(never)]
pub fn wrapped(text: &str, room: f64, width: &dyn Fn(&str) -> f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        for (index, piece) in unbreakable_pieces(word).into_iter().enumerate() {
            let space = if index == 0 { " " } else { "" };
            match lines.last_mut() {
                Some(last) if width(last) + width(space) + width(piece) <= room => {
                    last.extend([space, piece]);
                }
                _ => start_line(&mut lines, piece, room, width),
            }
        }
    }
    // Redo the Unicode bidirectional isolates for each line, so that right-to-left text keeps its direction after
    // wrapping.
    let isolated = |line: &String| visible(&line.replace(['\u{2068}', '\u{2069}'], ""));
    lines.iter().map(isolated).collect()
}

/// Splits a text without spaces wherever a line may break next to a wide character. Latin text stays whole.
pub fn unbreakable_pieces(word: &str) -> Vec<&str> {
    if word.chars().count() <= MAX_NAME || !word.contains(is_wide) {
        return vec![word];
    }
    // Unicode does not say which way a curly quotation mark faces. These brackets have the same length in bytes.
    let bracketed = word.replace(['“', '‘'], "「").replace('”', "」");
    let (mut pieces, mut start) = (Vec::new(), 0);
    for (at, _) in linebreaks(&bracketed) {
        let (before, after) = word.split_at(at);
        // The period is that of a ballot whose proposer has a name in wide characters.
        let is_allowed =
            before.ends_with(is_wide) || after.starts_with(is_wide) && !before.ends_with('.');
        if is_allowed || after.is_empty() {
            pieces.push(&word[start..at]);
            start = at;
        }
    }
    pieces
}

/// Starts a line with a piece. One that is wider than a line is split, after a hyphen if it has one.
fn start_line(lines: &mut Vec<String>, piece: &str, room: f64, width: &dyn Fn(&str) -> f64) {
    let mut line = String::new();
    for letter in piece.chars() {
        line.push(letter);
        if width(&line) > room {
            // Closing punctuation takes the character before it to the next line.
            let carried = usize::from("，。、；：！？）」』”".contains(letter));
            let mut starts = line.char_indices().rev().map(|(at, _)| at);
            let last = starts
                .nth(carried)
                .filter(|&at| at > 0)
                .unwrap_or(line.len() - letter.len_utf8());
            let hyphen = line[..last].rfind(['-', '_']).filter(|&at| at > 0);
            let rest = line.split_off(hyphen.map_or(last, |at| at + 1));
            lines.push(std::mem::replace(&mut line, rest));
        }
    }
    lines.push(line);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::letters::columns;

    fn lines(text: &str, room: u8) -> Vec<String> {
        wrapped(text, room.into(), &|text| columns(text) as f64)
    }

    #[test]
    fn latin_text_wraps_at_spaces_unless_a_word_is_too_long() {
        assert_eq!(lines("one two three", 7), ["one two", "three"]);
        assert_eq!(lines("a no-op/x", 7), ["a", "no-op/x"]);
        assert_eq!(lines("incomprehensible", 7), ["incompr", "ehensib", "le"]);
        assert_eq!(lines("us-east-1", 7), ["us-", "east-1"]);
        assert_eq!(lines("", 7), [""; 0]);
    }

    #[test]
    fn chinese_fills_the_line_after_a_space() {
        assert_eq!(
            lines("P 收到了多数派的承诺", 10),
            ["P 收到了多", "数派的承诺"]
        );
        assert_eq!(lines("一二三四五六七，八", 14), ["一二三四五六", "七，八"]);
    }

    #[test]
    fn punctuation_words_and_ballots_stay_together_at_every_width() {
        let text = "接受者A在选票12.P中投给“Hello”，所以（见Multi-Paxos）“你好”被选定。节点 北京一 用1.甲。";
        for room in 14..80 {
            let lines = lines(text, room);
            assert_eq!(lines.concat().replace(' ', ""), text.replace(' ', ""));
            for line in &lines {
                assert!(columns(line) <= room.into(), "{lines:?}");
                assert!(!line.starts_with(['，', '。', '）', '”']), "{lines:?}");
                assert!(!line.ends_with(['（', '“']), "{lines:?}");
            }
            for whole in ["12.P", "“Hello”", "Multi-Paxos", "北京一", "1.甲"] {
                assert!(lines.iter().any(|line| line.contains(whole)), "{lines:?}");
            }
        }
    }

    #[test]
    fn a_line_may_break_outside_quotation_marks() {
        assert_eq!(
            unbreakable_pieces("值“你好”被选"),
            ["值", "“你", "好”", "被", "选"]
        );
    }
}

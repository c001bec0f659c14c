//! The source code below the figure of a user's program.

use std::ops::Range;

use crate::base::t;

use super::escaping::text;

/// Returns the listing as one line of HTML. Each of the `edits` has the indices of some new lines, and the lines that
/// they replace.
pub fn listing(source: &str, edits: &[(Range<usize>, Vec<&str>)]) -> String {
    format!(
        "<details open class=\"paxos-code\" style=\"max-width:900px;margin:0 auto 1em\"><summary>{}</summary>\
         <pre translate=\"no\" tabindex=\"0\" style=\"max-height:28em;overflow:auto;white-space:pre-wrap;overflow-wrap:anywhere;font-size:13px\"><code>{}</code></pre></details>",
        text(t!("The code")),
        rows(source, edits)
    )
}

/// Returns the code as HTML, with its edits and the line numbers that captions refer to. The result has no line breaks,
/// so that Markdown leaves it alone.
fn rows(source: &str, edits: &[(Range<usize>, Vec<&str>)]) -> String {
    // These highlights are translucent, because the page around the figure may be light or dark.
    const DELETED: &str = "background:#e5484d40;color:inherit";
    const ADDED: &str = "background:#30a46c40;color:inherit";
    let code = |line: &str| text(&line.replace('\t', "  "));
    let mut rows = Vec::new();
    // The final `None` is one more iteration, for lines that were deleted from the end of the code.
    for (index, line) in source
        .trim_end()
        .lines()
        .map(Some)
        .chain([None])
        .enumerate()
    {
        let deleted = edits
            .iter()
            .filter(|it| it.0.start == index)
            .flat_map(|it| &it.1);
        rows.extend(deleted.map(|it| {
            format!(
                "<mark style=\"{DELETED}\">   - <del>{}</del></mark>",
                code(it)
            )
        }));
        let is_new = edits.iter().any(|it| it.0.contains(&index));
        rows.extend(line.map(code).map(|line| match is_new {
            true => format!(
                "<span><mark style=\"{ADDED}\">{:>3}+ {line}</mark></span>",
                index + 1
            ),
            false => format!("<span>{:>3}  {line}</span>", index + 1),
        }));
    }
    rows.join("&#10;")
}

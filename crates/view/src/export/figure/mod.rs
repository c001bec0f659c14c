//! The HTML figure: one file with an animated picture of the cluster (the *stage*), its captions and playback controls,
//! for a blog post.
//!
//! The stage is in a declarative shadow root, so that its styles and those of the surrounding page never interfere,
//! even without scripts. The captions are an ordinary list, which feeds and search engines can read.

use std::fmt::Write as _;
use std::ops::Range;
use std::sync::Arc;

use crate::base::visible;
use crate::history::{LINK_LIMIT, Run};
use crate::scenario::{Played, Scenario, built_in};
use crate::view::description::{Described, legend_of};
use crate::view::element::class_if;
use crate::view::verbatim::split_for;

use super::film::{DARK, DEFAULT_OPENING, Recording, STYLE, Script, Size, animate};
use super::format::{ExportError, ExportFile};
use super::markup::{escape, markup};
use super::names::{put, stem_of};
use super::style::{BASE, BASE_DARK};

/// The CSS class and size of the stage in a blog's column and on a phone. The style sheet shows one of the two.
pub(super) const LAYOUTS: [(&str, Size); 2] = [
    ("wide", Size::figure(646.0, 410.0)),
    ("narrow", Size::figure(366.0, 438.0)),
];

const CONTROLS: &str = "\
<button aria-label=\"Back\"><svg viewBox=\"0 0 20 20\"><path d=\"M15 4L7 10l8 6zM4 4v12\"/></svg></button>\
<button class=\"play\">Play</button>\
<button aria-label=\"Next\"><svg viewBox=\"0 0 20 20\"><path d=\"M5 4l8 6-8 6zM16 4v12\"/></svg></button>\
<span class=\"rail\"><input type=\"range\" aria-label=\"Position\"></span><span class=\"count\"></span>";

/// Exports a run as a self-contained HTML figure. If `playground` has the URL of this project's web page, the figure
/// gets a link that opens the run on that page.
///
/// # Errors
/// Fails if the run has too many events, even after its author has trimmed it.
pub fn figure(played: &Played, playground: Option<&str>) -> Result<ExportFile, ExportError> {
    let script = Script::of("html", played, usize::MAX)?;
    let (link, note) = match playground.map(|playground| link(played, playground)) {
        Some(Ok(url)) => (anchor(&url, "Open", "Open the live run"), None),
        Some(Err(why)) => (String::new(), Some(why.to_owned())),
        None => Default::default(),
    };
    let text = html(&script, played.title(), &link);
    let note = [script.warning(), note]
        .into_iter()
        .flatten()
        .reduce(|one, other| format!("{one}; {other}"));
    Ok(ExportFile {
        name: format!("{}.html", stem_of(played)),
        media_type: "text/html",
        text,
        note,
    })
}

/// Exports the run of a user's JavaScript program as a figure, with the source code below it, and a link to `url` if
/// there is one. Each of the `edits` has the indices of some new lines, and the lines that they replace.
///
/// # Errors
/// Fails if the run is too long.
pub fn figure_of_program<P: Described + 'static>(
    run: &Run<P>,
    source: &str,
    edits: &[(Range<usize>, Vec<&str>)],
    url: Option<&str>,
) -> Result<String, ExportError> {
    let link = url.map(|url| anchor(url, "Edit", "Edit the code"));
    let file = html(
        &Script::of_program("html", run)?,
        run.title(),
        &link.unwrap_or_default(),
    );
    Ok(format!(
        "{}<details open class=\"paxos-code\" style=\"max-width:900px;margin:0 auto 1em\"><summary>The code</summary>\
         <pre translate=\"no\" tabindex=\"0\" style=\"max-height:28em;overflow:auto;white-space:pre-wrap;overflow-wrap:anywhere;font-size:13px\"><code>{}</code></pre></details>\n",
        file.trim_end(),
        listing(source, edits)
    ))
}

/// Returns the code as HTML, with its edits and the line numbers that captions refer to. The result has no line breaks,
/// so that Markdown leaves it alone.
fn listing(source: &str, edits: &[(Range<usize>, Vec<&str>)]) -> String {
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

/// Returns a caption as HTML, in which a translator leaves the names, values and ballots alone.
fn caption<P: Described>(run: &Run<P>, words: &str) -> String {
    let draw = |(part, is_verbatim)| {
        if is_verbatim {
            format!("<bdi translate=\"no\">{}</bdi>", text(part))
        } else {
            text(part)
        }
    };
    split_for(words, &run.scenario().setup, run.cluster())
        .into_iter()
        .map(draw)
        .collect()
}

/// Returns the link to the playground, with a short visible `verb` and its whole `name`.
fn anchor(url: &str, verb: &str, name: &str) -> String {
    format!(
        "<a href=\"{}\" target=\"_blank\" rel=\"noopener\" aria-label=\"{name}\">{verb} ↗</a>",
        text(url)
    )
}

/// Returns the animated picture of one layout. It keeps its natural size in a column, so that its text does too.
fn picture(class: &str, recording: &Recording, keyframes: &mut Vec<String>) -> String {
    let ((width, height), mut body) = (
        recording.size,
        animate(&recording.pieces, recording.duration, keyframes),
    );
    if let Some((pieces, height)) = &recording.table {
        let table = animate(pieces, recording.duration, keyframes);
        let _ = write!(
            body,
            "<g class=\"table\"><path class=\"paper\" d=\"M-9 0H999V{height}H-9z\"/>{table}</g>"
        );
    }
    format!(
        "<svg class=\"{class}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\" \
         aria-label=\"The processes and messages of the run\">{body}</svg>"
    )
}

/// Returns the row with the legend, and with the switch to the ballot table if there is one.
fn legend<P: Described>(run: &Run<P>, has_table: bool) -> String {
    let mut entries = String::new();
    for (symbol, means) in legend_of(run) {
        put(
            &mut entries,
            &[
                "<span><svg aria-hidden=\"true\">",
                &markup(&symbol.draw()),
                "</svg>",
                means,
                "</span>",
            ],
        );
    }
    let switch = class_if(has_table, "<button aria-pressed=\"false\">Table</button>");
    format!("<div class=\"legend\"><p>{entries}</p>{switch}</div>")
}

/// Returns the figure as a complete HTML file.
fn html<P: Described>(script: &Script<P>, title: &str, link: &str) -> String {
    // If the author has turned off automatic captions (`notes_only`), the opening caption stays until the author's
    // first caption, so use it to show the title.
    let stays = script.run.narration().is_some_and(|it| it.notes_only) && !title.trim().is_empty();
    let opening = [
        String::new(),
        if stays { title } else { DEFAULT_OPENING }.into(),
    ];
    let title = text(title);
    let (mut stages, mut keyframes, mut recording) =
        (String::new(), Vec::new(), Recording::default());
    // The stage is recorded once per layout. The controls and captions below use the times of the last recording for
    // both layouts.
    for (class, size) in LAYOUTS {
        recording = script.record(size, opening.clone(), 0);
        stages += &picture(class, &recording, &mut keyframes);
    }
    let legend = legend(&script.run, recording.table.is_some());
    let duration = recording.duration;
    let mut style = format!(
        "{BASE}{STYLE}{}.live .f,.live .s{{animation-duration:{duration}ms}}",
        compact(include_str!("figure.css"))
    );
    for (name, keys) in keyframes.iter().enumerate() {
        let _ = write!(style, "@keyframes k{name:x}{{{keys}}}");
    }
    let mut captions = String::new();
    for cue in &recording.cues {
        let [heading, says] = script.stops.captions[cue.note]
            .each_ref()
            .map(|part| caption(&script.run, part));
        let table = class_if(
            recording.table.is_some() && script.run.is_about_table(cue.note),
            " data-table",
        );
        let (from, rest, until) = (cue.from, cue.rest, cue.until);
        let _ = write!(
            captions,
            "<li dir=\"auto\" data-times=\"{from} {rest} {until}\"{table}>"
        );
        if !heading.is_empty() {
            put(&mut captions, &["<b>", &heading, "</b> "]);
        }
        put(&mut captions, &[&says, "</li>"]);
    }
    let mut remarks = String::new();
    for (from, [_, says]) in &recording.remarks {
        let _ = write!(
            remarks,
            "<span data-from=\"{from}\">{}</span>",
            caption(&script.run, says)
        );
    }
    let (dark, controller) = (
        compact(include_str!("dark.css")),
        compact(include_str!("controller.js")),
    );
    let html = format!(
        "<div class=\"paxos-figure\" data-duration=\"{duration}\"><template shadowrootmode=\"open\">\
         <style>{style}</style><style media=\"(prefers-color-scheme:dark)\">{BASE_DARK}{DARK}{dark}</style>\
         <section aria-label=\"{title}\"><header><slot name=\"title\"></slot></header>{stages}{legend}\
         <div class=\"captions\"><slot></slot></div><span hidden>{remarks}</span>\
         <div class=\"bar\" role=\"group\" aria-label=\"Playback\">{CONTROLS}{link}</div></section></template>\
         <b slot=\"title\" dir=\"auto\">{title}</b><ol>{captions}</ol><script>{controller}</script></div>"
    );
    // Markdown does not process a line that starts with `<div`, so the figure is one such line. DOCTYPE is in uppercase
    // because the site generator Hugo recognizes no other form.
    format!(
        "<!DOCTYPE html><html lang=\"en\"><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width,initial-scale=1\"><title>{title}</title>\n{}\n",
        html.replace('\n', "")
    )
}

/// Escapes a user's text for HTML. It also escapes `{`, some uses of which Hugo and Jekyll would treat as commands.
fn text(text: &str) -> String {
    // First remove the bidirectional isolates (U+2068 and U+2069) that an earlier call of `visible` may have added.
    escape(&visible(&text.replace(['\u{2068}', '\u{2069}'], ""))).replace('{', "&#123;")
}

/// Joins source code into one line, without indentation and comment lines.
fn compact(source: &str) -> String {
    let lines = source.lines().map(str::trim);
    lines.filter(|line| !line.starts_with('/')).collect()
}

/// Returns the URL that opens the run in a playground, or the reason why there is none.
fn link(played: &Played, playground: &str) -> Result<String, &'static str> {
    if !["https://", "http://"]
        .iter()
        .any(|it| playground.starts_with(it))
    {
        return Err(
            "the figure has no link, because the playground's URL must start with https:// or http://",
        );
    }
    let page = playground.split(['?', '#']).next().unwrap_or_default();
    let scenario = played.scenario();
    if played.authoring().adds_nothing_to(scenario)
        && built_in(&scenario.id).as_ref() == Some(scenario)
    {
        return Ok(format!("{page}?scenario={}", scenario.id));
    }
    let link = Run::new(Arc::new(Scenario::clone(scenario))).map(|mut run| {
        run.set_authoring(played.authoring().clone());
        run.to_link()
    });
    let link = link.ok().filter(|link| link.len() <= LINK_LIMIT);
    link.map(|link| format!("{page}#{link}")).ok_or(
        "the figure has no link to the live run, because the run does not fit in one; export the scenario to share it",
    )
}

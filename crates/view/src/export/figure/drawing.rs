//! Records a run for a figure: the JSON that its controller plays, and its plain content. `stage.js` and `player.js`
//! declare the fields of the JSON.

use std::fmt::Write as _;

use crate::base::i18n::{sentences, translate};
use crate::base::{hundredths, t};
use crate::export::chart::{Chart, Notes, Request};
use crate::export::film::{
    DARK, DEFAULT_OPENING, FOREVER, Piece, Recording, STYLE, Script, Size, frame,
};
use crate::export::format::ExportError;
use crate::export::language::lang_attribute;
use crate::export::markup::{escape, markup};
use crate::export::names::{one_line, put};
use crate::export::style::{BASE, BASE_DARK};
use crate::history::{Caption, Run};
use crate::scenario::View;
use crate::scenario::json::{list, quote};
use crate::view::description::{Described, Moment, legend_of};
use crate::view::frame::Frame;
use crate::view::geometry::Point;
use crate::view::letters::width;
use crate::view::verbatim::split_for;

use super::escaping::{text, with_apostrophes};
use super::steps;

/// The size of the stage in a blog's column and on a phone.
pub const LAYOUTS: [Size; 2] = [
    Size::figure(WIDTHS[0], 410.0),
    Size::figure(WIDTHS[1], 438.0),
];
const WIDTHS: [f64; 2] = [646.0, 366.0];

/// The recorded parts of a figure.
pub struct Drawing {
    /// The animation.
    pub json: String,
    /// The picture for readers without scripts, as an SVG file.
    pub picture: String,
    /// The text alternative of that picture.
    pub outcome: String,
    /// The captions at which the animation stops, as `<li>` elements.
    pub captions: String,
    /// For each layout, the stage's width and height and the lines to reserve for a caption. The element takes its
    /// height from these before the drawing has loaded.
    pub size: String,
    /// Whether the figure is a chart, which keeps its height in a low window.
    pub is_diagram: bool,
}

impl Drawing {
    /// Draws a run in the view that its author has chosen. `scenario` is what the live player loads.
    pub fn of<P: Described>(
        script: &Script<P>,
        title: &str,
        scenario: Option<&str>,
    ) -> Result<Self, ExportError> {
        match script.run.view().filter(|view| view.is_diagram()) {
            Some(view) => Self::stepped(script, view, title, scenario),
            None => Ok(Self::animated(script, title, scenario)),
        }
    }

    /// Draws a chart that is complete at first, and that readers can step through.
    fn stepped<P: Described>(
        script: &Script<P>,
        view: View,
        title: &str,
        scenario: Option<&str>,
    ) -> Result<Self, ExportError> {
        let (run, timing) = (&script.run, steps::timing(script));
        let captions = captions(script, title);
        let mut json = open_json(Chart::sheets(), "", scenario);
        let _ = write!(json, ",\"diagram\":true,\"ghosts\":{}", view != View::Log);
        write_captions(&mut json, run, &timing, &captions);
        let mut layouts = Vec::new();
        for width in WIDTHS {
            let request = Request {
                has_history: true,
                ..Request::new(view, width)
            };
            layouts.push(steps::recording(
                script,
                &timing,
                &Chart::of(script, request)?,
            ));
        }
        let shown = Vec::from_iter(timing.cues.iter().map(|cue| &captions[cue.note]));
        // The list of notes follows the picture, and has the same numbers.
        let request = Request {
            notes: Notes::Marks,
            ..Request::new(view, WIDTHS[0])
        };
        let chart = Chart::of(script, request)?;
        let notes = Vec::from_iter(
            script
                .notes()
                .into_iter()
                .map(|(_, text)| [String::new(), text]),
        );
        Ok(Self {
            json: close_json(json, &layouts),
            picture: chart.svg(title),
            outcome: chart.summary,
            captions: items(run, &Vec::from_iter(&notes)),
            size: size(&layouts, &shown),
            is_diagram: true,
        })
    }

    /// Records the animated cluster. Its picture is a chart, or the last frame if the run is too long for one.
    fn animated<P: Described>(script: &Script<P>, title: &str, scenario: Option<&str>) -> Self {
        let run = &script.run;
        // If the author has turned off automatic captions (`notes_only`), the opening caption stays until the author's
        // first caption, so use it to show the title.
        let stays = run.narration().is_some_and(|it| it.notes_only) && !title.trim().is_empty();
        let opening = [
            String::new(),
            if stays {
                title
            } else {
                translate(DEFAULT_OPENING)
            }
            .into(),
        ];
        let recordings = LAYOUTS.map(|size| script.record(size, opening.clone(), 0));
        let (captions, wide) = (captions(script, title), &recordings[0]);
        let shown = Vec::from_iter(wide.cues.iter().map(|cue| &captions[cue.note]));
        let sheets = [[BASE, STYLE].concat(), [BASE_DARK, DARK].concat()];
        let mut json = open_json(sheets, &legend(run), scenario);
        write_captions(&mut json, run, wide, &captions);
        let (picture, outcome) = match Chart::in_brief(script, WIDTHS[0]) {
            Some(chart) => (chart.svg(title), chart.summary),
            None => (last_frame(wide), outcome(run)),
        };
        Self {
            json: close_json(json, &recordings),
            picture,
            outcome,
            captions: items(run, &shown),
            size: size(&recordings, &shown),
            is_diagram: false,
        }
    }
}

/// Returns a run's captions without its title, which the figure shows already.
fn captions<P: Described>(script: &Script<P>, title: &str) -> Vec<Caption> {
    let captions = script.stops.captions.iter().map(|[heading, says]| {
        let heading = if heading == title { "" } else { heading };
        [heading.to_owned(), says.clone()]
    });
    captions.collect()
}

fn open_json([light, dark]: [String; 2], legend: &str, scenario: Option<&str>) -> String {
    let mut json = String::from("{\"light\":");
    quote(&mut json, &light);
    json.push_str(",\"dark\":");
    quote(&mut json, &dark);
    json.push_str(",\"legend\":");
    quote_markup(&mut json, legend);
    if let Some(scenario) = scenario {
        json.push_str(",\"scenario\":");
        quote(&mut json, scenario);
    }
    json
}

fn close_json(mut json: String, layouts: &[Recording]) -> String {
    json.push_str(",\"layouts\":");
    list(&mut json, layouts, write_layout);
    json + "}"
}

/// Returns [`Drawing::size`].
fn size(layouts: &[Recording], captions: &[&Caption]) -> String {
    let numbers = layouts.iter().flat_map(|layout| {
        let (width, height) = layout.size;
        [width, height, reserved_lines(captions, width)]
    });
    Vec::from_iter(numbers.map(|number| hundredths(number).to_string())).join(" ")
}

fn items<P: Described>(run: &Run<P>, captions: &[&Caption]) -> String {
    let mut items = String::new();
    for caption in captions {
        put(
            &mut items,
            &["<li dir=\"auto\">", &caption_html(run, caption), "</li> "],
        );
    }
    items
}

/// Returns the text alternative of the last frame.
fn outcome<P: Described>(run: &Run<P>) -> String {
    let moment = Moment::new(&run.scenario().setup, run.cluster(), Frame::UNMEASURED);
    let status = P::status(&moment).map_or(String::new(), |(status, _)| one_line(&status));
    // A screen reader would spell out the sign before a status.
    let status = status.trim_start_matches(|sign: char| !sign.is_alphanumeric() && sign != '“');
    let subject = t!("The cluster at the end of the run.");
    sentences([subject.into(), status.trim_end().into()])
}

/// Returns the number of lines to reserve below a stage of this width: enough for an average caption. A longer one
/// takes room from the stage, but at most two lines.
fn reserved_lines(captions: &[&Caption], room: f64) -> f64 {
    let lines = captions.iter().map(|[heading, says]| {
        (width(says, 14.0) / (room - 32.0)).ceil() + f64::from(u8::from(!heading.is_empty()))
    });
    let (total, most) = lines.fold((0.0, 0.0_f64), |(total, most), one| {
        (total + one, most.max(one))
    });
    let average = (total / captions.len().max(1) as f64).ceil();
    average.max(most - 2.0).clamp(1.0, 8.0)
}

/// Returns the last frame as an SVG file, which follows the color scheme of the page that shows it.
fn last_frame(recording: &Recording) -> String {
    let (width, height) = (hundredths(recording.size.0), hundredths(recording.size.1));
    let lang = lang_attribute();
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\"\
         {lang}><style>{BASE}{STYLE}@media (prefers-color-scheme:dark){{{BASE_DARK}{DARK}}}</style>\
         <rect class=\"paper\" width=\"{width}\" height=\"{height}\" rx=\"12\"/>{}</svg>",
        frame(recording, recording.duration)
    )
}

fn legend<P: Described>(run: &Run<P>) -> String {
    let mut entries = String::new();
    for (symbol, means) in legend_of(run) {
        let symbol = markup(&symbol.draw());
        put(
            &mut entries,
            &[
                "<span><svg aria-hidden=\"true\">",
                &symbol,
                "</svg>",
                &escape(translate(means)),
                "</span>",
            ],
        );
    }
    entries
}

/// Returns a caption as HTML, in which a translator leaves the names, values and ballots alone.
fn caption_html<P: Described>(run: &Run<P>, [heading, says]: &Caption) -> String {
    let draw = |(part, is_verbatim): (&str, bool)| {
        if is_verbatim {
            format!("<bdi translate=\"no\">{}</bdi>", text(part))
        } else {
            text(part)
        }
    };
    let html = |words: &str| -> String {
        let parts = split_for(words, &run.scenario().setup, run.cluster());
        parts.into_iter().map(draw).collect()
    };
    match heading.as_str() {
        "" => html(says),
        _ => format!("<b>{}</b> {}", html(heading), html(says)),
    }
}

fn quote_markup(json: &mut String, markup: &str) {
    quote(json, &with_apostrophes(markup));
}

/// Appends the fields that say when each caption is shown. Both layouts have the same times.
fn write_captions<P: Described>(
    json: &mut String,
    run: &Run<P>,
    recording: &Recording,
    captions: &[Caption],
) {
    let _ = write!(json, ",\"duration\":{},\"stops\":", recording.duration);
    list(json, &recording.cues, |json, cue| {
        let table = recording.table.is_some() && run.is_about_table(cue.note);
        let (from, rest, until) = (cue.from, cue.rest, cue.until);
        let _ = write!(
            json,
            "{{\"from\":{from},\"rest\":{rest},\"until\":{until},\"table\":{table},\"html\":"
        );
        quote_markup(json, &caption_html(run, &captions[cue.note]));
        json.push('}');
    });
    json.push_str(",\"remarks\":");
    list(json, &recording.remarks, |json, (from, caption)| {
        let _ = write!(json, "{{\"from\":{from},\"html\":");
        quote_markup(json, &caption_html(run, caption));
        json.push('}');
    });
    json.push_str(",\"clock\":");
    list(json, &recording.clock, |json, (at, time)| {
        let _ = write!(json, "[{at},{}]", time.0);
    });
}

fn write_layout(json: &mut String, recording: &Recording) {
    json.push_str("{\"pieces\":");
    list(json, &recording.pieces, write_piece);
    if let Some((pieces, height)) = &recording.table {
        let _ = write!(json, ",\"tableHeight\":{},\"table\":", hundredths(*height));
        list(json, pieces, write_piece);
    }
    json.push('}');
}

/// Appends a piece. Each time is the difference from the one before, in hundredths of a second, and positions are whole
/// pixels. That compresses to half the size.
fn write_piece(
    json: &mut String,
    Piece {
        markup,
        spans,
        trip,
    }: &Piece,
) {
    let numbers = |json: &mut String, rows: Vec<(u32, Option<Point>)>| {
        let (mut previous, mut separator) = (0, "");
        json.push_str(",[");
        for (at, place) in rows.into_iter().filter(|(at, _)| *at != FOREVER) {
            let at = (at / 10) as i32;
            let _ = write!(json, "{separator}{}", at - previous);
            if let Some(Point { x, y }) = place {
                let _ = write!(json, ",{},{}", x.round() as i32, y.round() as i32);
            }
            (previous, separator) = (at, ",");
        }
        json.push(']');
    };
    json.push('[');
    quote_markup(json, markup);
    let ends = spans
        .iter()
        .flat_map(|span| [(span.start, None), (span.end, None)]);
    numbers(json, ends.collect());
    if let Some(trip) = trip {
        let waypoints = trip.waypoints.iter().map(|&(at, place)| (at, Some(place)));
        numbers(json, waypoints.chain([(trip.end, None)]).collect());
    }
    json.push(']');
}

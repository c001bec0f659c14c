//! *Charts*: the diagrams that are ordered by events rather than by time. They are the views `sequence`, `lanes` and
//! `log` of SVG files, plain text, figures and the page.
//!
//! Lengths are pixels. A layout keeps its font size at every width, and grows downward instead.

mod block;
mod lanes;
mod log;
mod sequence;
mod sheet;
mod source;
mod style;

use std::fmt::Write as _;
use std::ops::RangeInclusive;

use crate::base::i18n::full_stop;
use crate::base::i18n::sentence_gap;
use crate::base::t;
use crate::history::Run;
use crate::scenario::json::{list, quote};
use crate::scenario::{Played, View};
use crate::view::description::Described;
use crate::view::geometry::px;

use super::film::Script;
use super::format::ExportError;
use super::language::{ends_sentence, lang_attribute};
use super::markup::{escape, markup};
use super::names::{one_line, visible};
use lanes::Lanes;
use log::Log;
use sequence::Sequence;
use sheet::{Footer, MARGIN, Part, Sheet};
use source::Source;
use style::sheets;

/// The width of a chart, unless another is asked for: that of a blog's column.
pub const WIDTH: f64 = 680.0;
/// The widths at which a chart can be drawn.
pub const WIDTHS: RangeInclusive<f64> = 280.0..=2000.0;
/// The most rows of a sequence diagram.
const MAX_ROWS: usize = 120;
/// The most columns of the lanes.
const MAX_COLUMNS: usize = 60;
/// The most processes in a chart.
const MAX_PROCESSES: usize = 24;

/// What to draw.
#[derive(Clone, Copy)]
pub(super) struct Request {
    pub view: View,
    pub width: f64,
    pub notes: Notes,
    /// Whether the chart also gets the parts that are outdated by the end, for readers who step through it.
    pub has_history: bool,
    /// Whether the run's title is drawn, because nothing around the chart shows it.
    pub has_title: bool,
}

/// How much of the notes a chart has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Notes {
    None,
    /// Only the numbered marks, because a list follows the picture.
    Marks,
    Text,
}

/// A drawn chart.
pub struct Chart {
    pub(super) parts: Vec<Part>,
    pub(super) size: (f64, f64),
    /// The height of the names above a sequence diagram, or 0.
    head: f64,
    /// The kind of diagram and the run's outcome.
    pub(super) summary: String,
    /// Everything that the picture shows, in sentences.
    description: String,
}

impl Request {
    pub fn new(view: View, width: f64) -> Self {
        Self {
            view,
            width: width.max(*WIDTHS.start()).min(*WIDTHS.end()).floor(),
            notes: Notes::Text,
            has_history: false,
            has_title: false,
        }
    }
}

/// Fails unless a view can show this run.
fn check<P: Described>(source: &Source<P>, view: View) -> Result<(), ExportError> {
    if !view.suits(P::view_of_votes(source.setup, source.cluster)) {
        return Err(unsuitable(source, view));
    }
    check_length(
        view,
        source.setup.processes.len(),
        MAX_PROCESSES,
        "processes",
    )
}

fn unsuitable<P: Described>(source: &Source<P>, view: View) -> ExportError {
    ExportError::Protocol {
        format: view.name(),
        protocol: source.setup.protocol,
    }
}

fn check_length(
    view: View,
    length: usize,
    limit: usize,
    unit: &'static str,
) -> Result<(), ExportError> {
    let format = view.name();
    match length > limit {
        true => Err(ExportError::TooLong {
            format,
            limit,
            unit,
        }),
        false => Ok(()),
    }
}

fn sequence<P: Described>(source: &Source<P>) -> Result<Sequence, ExportError> {
    let sequence = Sequence::of(source);
    check_length(View::Sequence, sequence.length(), MAX_ROWS, "rows").map(|()| sequence)
}

fn lanes<P: Described>(source: &Source<P>) -> Result<Lanes, ExportError> {
    let lanes = Lanes::of(source);
    check_length(View::Lanes, lanes.length(), MAX_COLUMNS, "columns").map(|()| lanes)
}

impl Chart {
    /// Draws a run. The view `cluster` gives a sequence diagram.
    pub(super) fn of<P: Described>(
        script: &Script<P>,
        request: Request,
    ) -> Result<Self, ExportError> {
        let mut source = Source::of(script);
        check(&source, request.view)?;
        if request.notes == Notes::None {
            source.notes.clear();
        }
        let mut sheet = Sheet::new(request.width);
        if request.has_title {
            sheet.add_title(script.run.title());
        }
        let (kind, key, sentences, shows_choice) = match request.view {
            View::Sequence | View::Cluster => {
                let it = sequence(&source)?;
                (
                    t!("A sequence diagram of the run."),
                    it.draw(&mut sheet),
                    it.sentences(),
                    it.shows_choice(),
                )
            }
            View::Lanes if !P::HAS_LANES => return Err(unsuitable(&source, View::Lanes)),
            View::Lanes => {
                let it = lanes(&source)?;
                it.draw(&mut sheet);
                (
                    t!("What each acceptor does, in order."),
                    Vec::new(),
                    it.sentences(),
                    it.shows_choice(),
                )
            }
            View::Log => {
                let it = Log::of(&source, script).ok_or_else(|| unsuitable(&source, View::Log))?;
                it.draw(&mut sheet, request);
                (
                    t!("The servers’ logs, slot by slot."),
                    Vec::new(),
                    it.sentences(),
                    it.shows_choice(),
                )
            }
        };
        let mut footer = source.footer(shows_choice);
        if request.view == View::Log {
            // Each of its notes stands below the state that it is about.
            footer.notes.clear();
        }
        sheet.add_key(&footer, key);
        if request.notes == Notes::Text {
            sheet.add_notes(footer.notes.iter().enumerate());
        }
        let outcome = source.status().map(|(text, _)| text);
        let notes = footer.notes.into_iter().map(|note| note.1);
        Ok(Self {
            size: (sheet.width, (sheet.y + MARGIN).ceil()),
            head: sheet.head,
            parts: sheet.parts,
            summary: spoken([kind.into()].into_iter().chain(outcome).collect()),
            description: spoken(
                sentences
                    .into_iter()
                    .chain(footer.warning)
                    .chain(footer.quorums)
                    .chain(notes)
                    .collect(),
            ),
        })
    }

    /// Draws the chart that stands for an animation: the view of the votes, or else the sequence diagram, without notes.
    /// Returns `None` if the run is too long for both.
    pub(super) fn in_brief<P: Described>(script: &Script<P>, width: f64) -> Option<Self> {
        let votes = P::view_of_votes(&script.run.scenario().setup, script.run.cluster());
        votes.into_iter().chain([View::Sequence]).find_map(|view| {
            let request = Request {
                notes: Notes::None,
                ..Request::new(view, width)
            };
            Self::of(script, request).ok()
        })
    }

    /// Returns that chart as an SVG file.
    pub fn picture(played: &Played) -> Option<String> {
        let script = Script::of("svg", played, usize::MAX).ok()?;
        Some(Self::in_brief(&script, WIDTH)?.svg(&played.shown_title()))
    }

    /// Draws a run of a built-in protocol for the page, with what is still to come. The result is JSON.
    ///
    /// # Errors
    /// Fails if the view does not suit the protocol, or the run is too long.
    pub fn of_built_in(run: &Run, view: View, width: f64) -> Result<String, ExportError> {
        let mut run = run.completed();
        if let Some(notes) = run.notes_of_text() {
            run.set_narration(Some(notes));
        }
        run.narrate_itself();
        Self::for_page(&Script::narrated(view.name(), run)?, view, width)
    }

    /// Like [`Chart::of_built_in`], for the recorded part of a program's run.
    ///
    /// # Errors
    /// Fails if the view does not suit the program, or the run is too long.
    pub fn of_program<P: Described + 'static>(
        run: &Run<P>,
        view: View,
        width: f64,
    ) -> Result<String, ExportError> {
        Self::for_page(&Script::of_program(view.name(), run)?, view, width)
    }

    /// Returns the JSON that `www/diagram.js` declares.
    fn for_page<P: Described>(
        script: &Script<P>,
        view: View,
        width: f64,
    ) -> Result<String, ExportError> {
        let chart = Self::of(
            script,
            Request {
                has_history: true,
                ..Request::new(view, width)
            },
        )?;
        let [width, height, head] = [chart.size.0, chart.size.1, chart.head].map(px);
        let mut json =
            format!("{{\"width\":{width},\"height\":{height},\"head\":{head},\"description\":");
        quote(&mut json, &chart.description);
        json.push_str(",\"parts\":");
        list(&mut json, &chart.parts, |json, part| {
            let event = part
                .from
                .checked_sub(1)
                .and_then(|it| script.run.events().get(it));
            json.push('[');
            quote(json, &markup(&part.element));
            let _ = write!(json, ",{},{}", part.from, event.map_or(0, |it| it.at.0));
            let _ = part.until.map(|until| write!(json, ",{until}"));
            json.push(']');
        });
        Ok(json + "}")
    }

    /// Returns the style sheet of the light theme, and the rules that the dark theme overrides.
    pub fn sheets() -> [String; 2] {
        sheets()
    }

    /// Returns the complete chart as an SVG file, which follows the reader's color scheme.
    pub(super) fn svg(&self, title: &str) -> String {
        let ([light, dark], (w, h)) = (sheets(), (px(self.size.0), px(self.size.1)));
        let (lang, gap) = (lang_attribute(), sentence_gap());
        let current = self.parts.iter().filter(|part| part.until.is_none());
        let body = String::from_iter(current.map(|part| markup(&part.element)));
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{w}\" height=\"{h}\" viewBox=\"0 0 {w} {h}\" role=\"img\" \
             aria-labelledby=\"t d\"{lang}>\n<title id=\"t\">{}</title>\n<desc id=\"d\">{}{gap}{}</desc>\n\
             <style>\n{light}@media (prefers-color-scheme: dark) {{\n{dark}}}\n</style>\n\
             <rect class=\"paper\" width=\"{w}\" height=\"{h}\" rx=\"8\"/>\n{body}\n</svg>\n",
            escape(&visible(title)),
            escape(&self.summary),
            escape(&self.description)
        )
    }
}

/// Writes the lanes or else the sequence diagram as plain text.
pub(super) fn text<P: Described>(script: &Script<P>, view: View) -> Result<String, ExportError> {
    let source = Source::of(script);
    check(&source, view)?;
    let (mut lines, shows_choice) = match view {
        View::Lanes if P::HAS_LANES => lanes(&source).map(|it| (it.text(), it.shows_choice()))?,
        _ => sequence(&source).map(|it| (it.text(), it.shows_choice()))?,
    };
    let Footer {
        outcome,
        warning,
        quorums,
        notes,
        ..
    } = source.footer(shows_choice);
    lines.extend(
        outcome
            .map(|it| it.0)
            .into_iter()
            .chain(warning)
            .chain(quorums),
    );
    let notes = (1..).zip(notes);
    lines.extend(
        notes.map(|(number, (_, text))| format!("[{number}] {}", visible(&one_line(&text)))),
    );
    // Terminals disagree on the width of the signs before a verdict.
    let line = |line: &String| {
        line.replace("◆ ", "")
            .replace("✗ ", "")
            .trim_end()
            .to_owned()
            + "\n"
    };
    Ok(lines.iter().map(line).collect())
}

/// Joins sentences for a screen reader, which would spell out the signs before verdicts.
fn spoken(sentences: Vec<String>) -> String {
    let sentence = |text: &String| {
        let text = text.trim_start_matches(['◆', '✗', ' ']);
        match ends_sentence(text) {
            true => text.into(),
            false => full_stop(&text),
        }
    };
    Vec::from_iter(sentences.iter().map(sentence)).join(&sentence_gap())
}

//! Animates a run: the *stage* (the picture of the cluster) with its moving messages, a caption below it, and a
//! progress bar.
//!
//! A [`Film`] is exported either as one SVG that animates itself with CSS, or as a still SVG for each instant, from
//! which a browser encodes a GIF or a video. The module `script` selects the events and captions, `recorder` assigns
//! their times, and `stage` draws them. The result is a list of [`Piece`]s: fragments of SVG with the
//! times at which they are shown.
//!
//! Times are milliseconds of the animation, not of the run, and lengths are pixels.

mod caption;
mod footer;
mod keyframes;
mod labels;
mod piece;
mod recorder;
mod script;
mod stage;
mod style;
mod table;
#[cfg(test)]
mod tests;

use std::fmt::Write as _;

pub use script::is_animation_decided;

use crate::base::i18n::sentence_gap;
use crate::base::i18n::translate;
use crate::base::{hundredths, mark};
use crate::history::{Caption, Run};
use crate::scenario::{Played, reading};
use crate::simulation::visible;
use crate::view::description::Described;

use super::format::ExportError;
use super::language::lang_attribute;
use super::markup::escape;
use super::style::{BASE, BASE_DARK};
use super::summary::key_sentences;
use keyframes::animate;
use piece::Timeline;
use stage::Part;

pub(super) use footer::{broken_rules, unusual_quorums};
pub(super) use piece::{FOREVER, Piece};
pub(super) use recorder::{Cue, Recording};
pub(super) use script::Script;
pub(super) use stage::Size;
pub(super) use style::{DARK, STYLE, TABLE, TABLE_DARK};
pub(super) use table::{Grid, final_table};

/// The width of the picture, which is that of a blog's column. Its height depends on the table and the captions.
const WIDTH: u32 = 680;
/// The margin to the left and right of the captions.
const MARGIN: f64 = 20.0;
/// The size of the stage.
const SIZE: Size = Size::film(WIDTH as f64, 376.0);
/// Keeps ballots as large as the text around them, which may have the smallest legible size already.
const LARGE_BALLOTS: &str = ".ballot{font-size:1em}\n";
/// The first caption of a run that has no title, unless the run's own captions start right away.
pub(super) const DEFAULT_OPENING: &str = mark!("The run begins.");
const DESCRIPTION: &str = mark!("An animation of the run's processes and their messages.");

/// The interval at which the progress bar grows in still frames.
const PROGRESS_INTERVAL: u32 = 240;

/// An animation of a run, which can be written as an animated SVG or as still frames.
pub struct Film {
    title: String,
    description: String,
    recording: Recording,
    /// The height of the whole picture, with the captions.
    height: f64,
}

impl Film {
    /// Animates the first `events` events of a run. `format` names the output format in error messages.
    ///
    /// # Errors
    /// Fails if there are too many events.
    pub fn of(format: &'static str, played: &Played, events: usize) -> Result<Self, ExportError> {
        let script = Script::of(format, played, events)?;
        let mut description = String::from(translate(DESCRIPTION));
        if played.narration().is_some() {
            for stop in &script.stops.story.beats {
                let says = visible(&script.stops.captions[stop.note][1]);
                description.extend([sentence_gap(), says]);
            }
        } else {
            for (_, says) in key_sentences(played, events) {
                description.extend([sentence_gap(), says]);
            }
        }
        Ok(Self::of_script(&script, &played.shown_title(), description))
    }

    /// Animates all recorded events on the current branch of a run. The run may use a custom
    /// [`Actors`](crate::protocol::actor::Actors) protocol.
    ///
    /// # Errors
    /// Fails if the run has too many events.
    pub fn of_run<P: Described>(run: &Run<P>) -> Result<Self, ExportError> {
        let script = Script::of_run("svg-animated", run)?;
        Ok(Self::of_script(
            &script,
            run.title(),
            translate(DESCRIPTION).into(),
        ))
    }

    /// Like [`Film::of_run`], but for the run of a user's JavaScript program, which may have captions by an author.
    #[doc(hidden)]
    pub fn of_program<P: Described + 'static>(run: &Run<P>) -> Result<Self, ExportError> {
        let script = Script::of_program("svg-animated", run)?;
        Ok(Self::of_script(
            &script,
            run.title(),
            translate(DESCRIPTION).into(),
        ))
    }

    fn of_script<P: Described>(script: &Script<P>, title: &str, description: String) -> Self {
        let opening = match title.trim() {
            "" => [String::new(), translate(DEFAULT_OPENING).into()],
            _ => [title.to_owned(), String::new()],
        };
        let lead = reading(&opening).as_millis() as u32;
        let mut recording = script.record(SIZE, opening, lead);
        let height = add_captions(&mut recording, &script.stops.captions);
        Self {
            title: visible(title),
            description,
            recording,
            height,
        }
    }

    /// Returns the text alternative for screen readers.
    pub fn description(&self) -> &str {
        &self.description
    }

    /// Returns the length of the animation, in milliseconds.
    pub fn duration(&self) -> u32 {
        self.recording.duration
    }

    /// Returns an SVG that plays in a loop. It shows the last frame if the viewer does not support animation or the
    /// reader prefers reduced motion.
    #[inline(never)]
    pub fn animated(&self) -> String {
        let mut moves = Vec::new();
        let body = animate(&self.recording.pieces, self.recording.duration, &mut moves);
        let seconds = hundredths(f64::from(self.recording.duration) / 1_000.0);
        let mut rules = format!(
            ".f,.s,.past{{animation:{seconds}s linear infinite}}.s{{animation-timing-function:step-end}}.past{{animation-name:past}}\n\
             @keyframes past{{0%{{transform:scaleX(0)}}}}\n"
        );
        for (name, keys) in moves.iter().enumerate() {
            let _ = writeln!(
                rules,
                ".k{name:x}{{animation-name:k{name:x}}}@keyframes k{name:x}{{{keys}}}"
            );
        }
        let style = format!(
            "{STYLE}.paper{{rx:12px}}\n@media (prefers-color-scheme:dark){{\n{BASE_DARK}{DARK}}}\n\
             @media (prefers-reduced-motion:no-preference){{\n{rules}}}\n"
        );
        self.drawing(&style, &body, 1.0)
    }

    /// Returns the frame at this time, in milliseconds, as an SVG in the light theme.
    #[inline(never)]
    pub fn still(&self, at: u32) -> String {
        let body = frame(&self.recording, at);
        // The progress bar grows in steps, so that consecutive frames are equal while nothing else moves, and need to
        // be drawn only once.
        let progress = f64::from(at - at % PROGRESS_INTERVAL) / f64::from(self.recording.duration);
        self.drawing(STYLE, &body, progress.min(1.0))
    }

    /// Wraps `body` in an SVG document, whose progress bar is filled to the fraction `progress`.
    #[inline(never)]
    fn drawing(&self, style: &str, body: &str, progress: f64) -> String {
        let (title, description) = (escape(&self.title), escape(&self.description));
        let lengths = [
            self.recording.size.1,
            self.height,
            progress * f64::from(WIDTH),
        ];
        let [stage, height, progress] = lengths.map(hundredths);
        let lang = lang_attribute();
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{WIDTH}\" height=\"{height}\" \
             viewBox=\"0 0 {WIDTH} {height}\" role=\"img\" aria-labelledby=\"t d\"{lang}>\n\
             <title id=\"t\">{title}</title>\n<desc id=\"d\">{description}</desc>\n\
             <style>\n{BASE}{style}{LARGE_BALLOTS}</style>\n\
             <rect class=\"paper\" width=\"{WIDTH}\" height=\"{height}\"/>\n{body}\
             <path class=\"time\" d=\"M0 {stage}h{WIDTH}v3H0z\"/><path class=\"past\" d=\"M0 {stage}h{progress}v3H0z\"/>\n\
             </svg>\n"
        )
    }
}

/// Returns the markup of the pieces that are visible at this time.
pub(super) fn frame(recording: &Recording, at: u32) -> String {
    let mut body = String::new();
    for piece in &recording.pieces {
        let opacity = piece.opacity(at);
        if opacity <= 0.0 {
            continue;
        }
        body.push_str("<g");
        if opacity < 1.0 {
            let _ = write!(body, " opacity=\"{}\"", hundredths(opacity));
        }
        if let Some(trip) = &piece.trip {
            let _ = write!(body, " transform=\"translate({})\"", trip.place(at));
        }
        let _ = writeln!(body, ">{}</g>", piece.markup);
    }
    body
}

/// Adds the captions below the stage: those for which the animation pauses (cues) and those shown while it runs
/// (remarks). A caption ends at the latest when the next begins, and a long one is split into pages. Returns the
/// height of the picture with the tallest page.
fn add_captions(recording: &mut Recording, captions: &[Caption]) -> f64 {
    let cues = recording
        .cues
        .iter()
        .map(|cue| (cue.from, cue.until, &captions[cue.note]));
    // Of captions that begin together, the last is shown: the cue, or else the first remark.
    let remarks = recording.remarks.iter().rev();
    let remarks = remarks.map(|(from, caption)| (*from, recording.duration, caption));
    let mut all = Vec::from_iter(remarks.chain(cues));
    all.sort_by_key(|&(from, ..)| from);
    let (width, top) = recording.size;
    let (mut timeline, mut lines) = (Timeline::new(), 1);
    for (index, &(from, until, caption)) in all.iter().enumerate() {
        let until = all
            .get(index + 1)
            .map_or(until, |(next, ..)| until.min(*next));
        let pages = caption::pages(caption, (MARGIN, top + 30.0), width - 2.0 * MARGIN);
        let each = (until - from) / pages.len().max(1) as u32;
        for (index, (page, count)) in (0..).zip(pages) {
            lines = lines.max(count);
            timeline.show(from + index * each, vec![(Part::Annotation, page)]);
        }
    }
    recording
        .pieces
        .extend(timeline.pieces().map(|(_, piece)| piece));
    top + 24.0 + caption::LINE_HEIGHT * lines as f64
}

//! A run as a moving picture: the stage on which messages fly, what is said of it, and how far it has got.
//!
//! It is one drawing that moves by itself, or a still one of each of its instants, which a browser makes a video of:
//! both are made of the same [`Piece`]s.

mod caption;
mod piece;
mod script;
mod shooting;
mod stage;
mod style;

use std::fmt::Write as _;

use crate::base::hundredths;
use crate::history::{Caption, Run};
use crate::scenario::{Played, reading};
use crate::simulation::visible;
use crate::view::description::Described;
use crate::view::geometry::px;

use super::format::ExportError;
use super::markup::escape;
use super::names::put;
use super::style::{BASE, BASE_DARK};
use super::told::told;
use piece::{FADE, Piece, Track};

pub(super) use piece::TIMING;
pub(super) use script::Script;
pub(super) use shooting::Shot;
pub(super) use stage::Size;
pub(super) use style::{DARK, STYLE};

/// Its size: as wide as a README shows a picture, and in the form of a screen.
const WIDTH: u32 = 960;
/// Its height.
const HEIGHT: u32 = 540;
/// The part of it that the stage has.
const STAGE: f64 = 424.0;
/// Room beside what is written below.
const MARGIN: f64 = 24.0;
/// The size of the stage, and where captions begin and how wide they are.
const SIZE: Size = Size::beside(WIDTH as f64, STAGE);
const BELOW: ((f64, f64), f64) = ((MARGIN, STAGE + 32.0), WIDTH as f64 - 2.0 * MARGIN);
const DESCRIPTION: &str = "An animation of the run's processes and their messages.";

/// How often the line of time grows in still drawings, in milliseconds.
const TICK: u32 = 240;

/// A run as a moving picture.
pub struct Film {
    title: String,
    description: String,
    shot: Shot,
}

impl Film {
    /// Of the first so many events of a run; `format` is what errors call it.
    ///
    /// # Errors
    /// If they are too many.
    pub fn of(format: &'static str, played: &Played, events: usize) -> Result<Self, ExportError> {
        let script = Script::of(format, played, events)?;
        let mut description = String::from(DESCRIPTION);
        if played.narration().is_some() {
            for beat in &script.stops.story.beats {
                let _ = write!(
                    description,
                    " {}",
                    visible(&script.stops.captions[beat.note][1])
                );
            }
        } else {
            for (_, says) in told(played, events) {
                let _ = write!(description, " {says}");
            }
        }
        Ok(Self::of_script(&script, played.title(), description))
    }

    /// Of everything that is recorded on the shown branch of a run, which may be of an
    /// [`Actors`](crate::protocol::actor::Actors) protocol.
    ///
    /// # Errors
    /// If it has too many events.
    pub fn of_run<P: Described>(run: &Run<P>) -> Result<Self, ExportError> {
        let script = Script::of_run("svg-animated", run)?;
        Ok(Self::of_script(&script, run.title(), DESCRIPTION.into()))
    }

    fn of_script<P: Described>(script: &Script<P>, title: &str, description: String) -> Self {
        let opening = [title.to_owned(), String::new()];
        let lead = match script.opens_with_caption() {
            true => 0,
            false => reading(&opening).as_millis() as u32,
        };
        let mut shot = script.shoot(SIZE, lead);
        write_below(&mut shot, (&opening, lead), &script.stops.captions);
        Self {
            title: visible(title),
            description,
            shot,
        }
    }

    /// What happens in it, for those who cannot see it.
    pub fn description(&self) -> &str {
        &self.description
    }

    /// How long it takes, in milliseconds.
    pub fn duration(&self) -> u32 {
        self.shot.duration
    }

    /// A drawing that moves by itself, again and again; where nothing moves, or nobody wants that, it shows the end.
    #[inline(never)]
    pub fn animated(&self) -> String {
        let mut moves = Vec::new();
        let body = animate(&self.shot, &mut moves);
        let seconds = hundredths(f64::from(self.shot.duration) / 1_000.0);
        let mut rules = format!(
            ".f,.past{{animation:{seconds}s {TIMING} infinite}}.past{{animation-name:past;animation-timing-function:linear}}\n\
             @keyframes past{{0%{{transform:scaleX(0)}}}}\n"
        );
        for (name, keys) in moves.iter().enumerate() {
            let _ = writeln!(
                rules,
                ".k{name}{{animation-name:k{name}}}@keyframes k{name}{{{keys}}}"
            );
        }
        let style = format!(
            "{STYLE}.paper{{rx:12px}}\n@media (prefers-color-scheme:dark){{\n{BASE_DARK}{DARK}}}\n\
             @media (prefers-reduced-motion:no-preference){{\n{rules}}}\n"
        );
        self.drawing(&style, &body, 1.0)
    }

    /// What is seen at this time, in milliseconds, as a drawing in light colours.
    #[inline(never)]
    pub fn still(&self, at: u32) -> String {
        let mut body = String::new();
        for piece in &self.shot.pieces {
            let opacity = piece.opacity(at);
            if opacity <= 0.0 {
                continue;
            }
            body.push_str("<g");
            if opacity < 1.0 {
                let _ = write!(body, " opacity=\"{}\"", hundredths(opacity));
            }
            if let Some(place) = piece.place(at) {
                let _ = write!(body, " transform=\"translate({place})\"");
            }
            let _ = writeln!(body, ">{}</g>", piece.markup);
        }
        // In steps: while nothing else moves, many instants look alike, and are drawn once.
        let past = f64::from(at - at % TICK) / f64::from(self.shot.duration);
        self.drawing(STYLE, &body, past.min(1.0))
    }

    /// The drawing around all that, when this part of its time has passed.
    #[inline(never)]
    fn drawing(&self, style: &str, body: &str, past: f64) -> String {
        let (title, description) = (escape(&self.title), escape(&self.description));
        let (stage, past) = (hundredths(STAGE), hundredths(past * f64::from(WIDTH)));
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{WIDTH}\" height=\"{HEIGHT}\" \
             viewBox=\"0 0 {WIDTH} {HEIGHT}\" role=\"img\" aria-labelledby=\"t d\">\n\
             <title id=\"t\">{title}</title>\n<desc id=\"d\">{description}</desc>\n\
             <style>\n{BASE}{style}</style>\n\
             <rect class=\"paper\" width=\"{WIDTH}\" height=\"{HEIGHT}\"/>\n{body}\
             <path class=\"time\" d=\"M0 {stage}h{WIDTH}v3H0z\"/><path class=\"past\" d=\"M0 {stage}h{past}v3H0z\"/>\n\
             </svg>\n"
        )
    }
}

/// Adds the captions and the outcome below the stage. The title is read during the lead, if there is one.
fn write_below(shot: &mut Shot, (opening, lead): (&Caption, u32), captions: &[Caption]) {
    let [mut told, mut state] = [(); 2].map(|()| Track {
        waits: FADE,
        ..Track::default()
    });
    let ((x, y), room) = BELOW;
    let cues = shot
        .cues
        .iter()
        .map(|cue| (&captions[cue.note], cue.from, cue.until));
    for (caption, from, until) in (lead > 0)
        .then_some((opening, 0, lead))
        .into_iter()
        .chain(cues)
    {
        let pages = caption::pages(caption, (x, y), room);
        let each = (until - from) / pages.len().max(1) as u32;
        told.show(from, pages.first().cloned().unwrap_or_default());
        for (index, page) in (0..).zip(pages).skip(1) {
            told.show(from + index * each, page);
        }
    }
    for (at, outcome) in &shot.outcomes {
        let markup = outcome.as_ref().map(|(says, is_violation)| {
            let class = if *is_violation { "bad" } else { "gives-way" };
            let (x, y, says) = (hundredths(x + room), hundredths(y), escape(says));
            format!(
                "<text class=\"outcome {class}\" x=\"{x}\" y=\"{y}\" font-size=\"15\">{says}</text>"
            )
        });
        state.show(*at, markup.unwrap_or_default());
    }
    shot.pieces
        .extend(told.pieces.into_iter().chain(state.pieces));
}

/// The markup of a shot. A piece that changes has the class `k<n>`, where `moves[n]` has its keyframes.
#[inline(never)]
pub(super) fn animate(shot: &Shot, moves: &mut Vec<String>) -> String {
    let mut body = String::new();
    for piece in &shot.pieces {
        let keys = keys(piece, shot.duration);
        if keys.is_empty() {
            body += &piece.markup;
            body.push('\n');
            continue;
        }
        let known = moves.iter().position(|known| *known == keys);
        let name = known.unwrap_or_else(|| {
            moves.push(keys);
            moves.len() - 1
        });
        let _ = write!(body, "<g class=\"f k{name}\"");
        if !piece.stays() {
            body.push_str(" opacity=\"0\"");
        }
        if let Some((_, place)) = piece.way.last() {
            let _ = write!(body, " transform=\"translate({place})\"");
        }
        let _ = writeln!(body, ">{}</g>", piece.markup);
    }
    body
}

/// The key frames of a piece, in a film of this length; none if it never changes.
#[inline(never)]
fn keys(piece: &Piece, duration: u32) -> String {
    // To thousandths of a hundredth: of a minute that is less than a frame.
    let parts = |at: u32| u64::from(at.min(duration)) * 100_000 / u64::from(duration.max(1));
    let mut keys: Vec<(u64, String)> = Vec::new();
    let mut add = |at: u32, what: &str| {
        let at = parts(at);
        let index = keys.partition_point(|(other, _)| *other < at);
        match keys.get_mut(index).filter(|(other, _)| *other == at) {
            Some((_, known)) => put(known, &[";", what]),
            None => keys.insert(index, (at, what.to_owned())),
        }
    };
    let mut opacity = |at, is_seen| add(at, if is_seen { "opacity:1" } else { "opacity:0" });
    if piece.from > 0 {
        // It is there at the end, and so it would be from the beginning on.
        if piece.stays() {
            opacity(0, false);
        }
        opacity(piece.from, false);
        opacity(piece.from + FADE, true);
    } else if !piece.stays() {
        opacity(0, true);
    }
    if !piece.stays() {
        opacity(piece.to, true);
        opacity(piece.to + FADE, false);
    }
    for (at, place) in &piece.way {
        let (x, y) = (px(place.x), px(place.y));
        add(
            *at,
            &["transform:translate(", &x, "px,", &y, "px)"].concat(),
        );
    }
    let mut rule = String::new();
    for (at, what) in keys {
        let fraction = format!("{:03}", at % 1_000);
        let whole = (at / 1_000).to_string();
        let dot = if at % 1_000 == 0 { "" } else { "." };
        put(
            &mut rule,
            &[
                &whole,
                dot,
                fraction.trim_end_matches('0'),
                "%{",
                &what,
                "}",
            ],
        );
    }
    rule
}

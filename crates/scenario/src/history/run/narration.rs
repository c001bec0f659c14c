//! The methods of [`Run`] for a [`Narration`]: an author's *notes* (captions), each attached to an event.
//!
//! These methods find each note's event on the current branch, which gives the *stops* at which playback pauses. The
//! API calls a stop a `Beat`, and the list of stops a `Story`. A scenario's own notes are *timed* instead, and apply
//! only to the run that its author saw. The *cursor* is the position that the user sees.

use std::cell::LazyCell;
use std::sync::{Arc, OnceLock};

use crate::base::i18n::add_sentence;
use crate::base::t;
use crate::protocol::{HasKind as _, Protocol};
use crate::record::event_name;
use crate::scenario::Authoring;
use crate::scenario::guide::{Guide, Show};
use crate::scenario::text::{is_note_in, view_in};
use crate::scenario::wording::sentence;
use crate::scenario::{
    About, Anchor, EventNote, IDS, LeftOut, Narration, Origin, Subject, View, limits,
};
use crate::simulation::{Envelope, Fact, Names};

use super::super::hash;
use super::super::stops::Stops;
use super::key_events::{importance, is_fault};
use super::{Position, Run};

impl<P: Protocol> Run<P> {
    /// Returns the author's notes, if the run has any in place of its scenario's.
    pub fn narration(&self) -> Option<&Narration> {
        self.narration.as_deref()
    }

    /// Returns what the author has added to the scenario.
    #[doc(hidden)]
    pub fn authoring(&self) -> Authoring {
        Authoring {
            narration: self.narration().cloned(),
            table: Some(self.shows_table),
            view: self.view,
            lang: self.lang.clone(),
            source: self.source.clone(),
        }
    }

    /// Replaces the notes, and whatever else `authoring` has.
    #[doc(hidden)]
    pub fn set_authoring(&mut self, authoring: Authoring) {
        self.shows_table = authoring.table.unwrap_or(self.shows_table);
        self.view = authoring.view.or(self.view);
        self.lang = authoring.lang.or(self.lang.take());
        self.source = authoring.source.or(self.source.take());
        self.set_narration(authoring.narration);
    }

    /// Returns the view that the author has chosen.
    #[doc(hidden)]
    pub fn view(&self) -> Option<View> {
        self.view.or_else(|| view_in(self.source.as_deref()?))
    }

    /// Overrides the author's view, if `view` is given.
    #[doc(hidden)]
    pub fn choose_view(&mut self, view: Option<View>) {
        self.view = view.or(self.view);
    }

    /// Returns a test for whether a caption, given by its index and text, is more than a description of the events that
    /// was generated for a text script or a run without notes.
    #[doc(hidden)]
    pub fn is_note(&self) -> impl Fn(usize, &str) -> bool {
        let is_typed = self.source.as_deref().map(is_note_in);
        move |index, text| match self.narration() {
            Some(narration) => narration
                .notes
                .get(index)
                .is_some_and(|note| !(note.origin.is_generated() && self.has_source())),
            None => {
                !self.scenario.notes.is_empty()
                    && is_typed.as_ref().is_none_or(|is_typed| is_typed(text))
            }
        }
    }

    /// Returns whether the run began as a text script.
    #[doc(hidden)]
    pub fn has_source(&self) -> bool {
        self.source.is_some()
    }

    /// Returns the run's text script, unless the run has commands, notes or changes that the script does not.
    #[doc(hidden)]
    pub fn source(&self) -> Option<&Arc<str>> {
        // A compiled cluster has at least its opening caption, which any change of the scenario removes.
        let is_changed =
            self.scenario.notes.is_empty() && !self.scenario.setup.processes.is_empty();
        self.source.as_ref().filter(|_| {
            self.narration.is_none()
                && !is_changed
                && self.scenario.asked.is_empty()
                && self.commands().next().is_none()
        })
    }

    /// Returns whether the ballot table is on.
    #[doc(hidden)]
    pub fn shows_table(&self) -> bool {
        self.shows_table
    }

    /// Switches the ballot table on or off.
    #[doc(hidden)]
    pub fn show_table(&mut self, is_on: bool) {
        self.shows_table = is_on;
    }

    /// Returns whether the note with this index among the captions is about the ballot table.
    #[doc(hidden)]
    pub fn is_about_table(&self, note: usize) -> bool {
        match self.narration() {
            Some(narration) => narration
                .notes
                .get(note)
                .is_some_and(|note| note.is_about_table),
            None => self.shown_by(note).is_some_and(|it| it.table),
        }
    }

    /// Returns what the note with this index points at, if the run shows the notes of a built-in scenario.
    #[doc(hidden)]
    pub fn shown_by(&self, note: usize) -> Option<&'static Show> {
        let guide = Guide::of(&self.scenario.id).filter(|_| self.is_lesson())?;
        guide.shows.get(note)
    }

    /// Returns whether the author has written at least one note.
    #[doc(hidden)]
    pub fn has_notes(&self) -> bool {
        self.narration().is_some_and(|it| !it.notes.is_empty())
    }

    /// Returns whether the run shows the notes of a built-in scenario.
    #[doc(hidden)]
    pub fn is_lesson(&self) -> bool {
        self.narration.is_none()
            && !self.scenario.notes.is_empty()
            && IDS.contains(&&*self.scenario.id)
    }

    /// Replaces the author's notes. With `None`, the scenario's timed notes apply again.
    pub fn set_narration(&mut self, narration: Option<Narration>) {
        self.narration = narration.map(Arc::new);
        self.stops = OnceLock::new();
    }

    /// Returns the author's title, or else the scenario's.
    pub fn title(&self) -> &str {
        self.authored_title().unwrap_or(&self.scenario.title)
    }

    /// Like [`Run::title`], in the reader's language if the scenario is built in.
    #[doc(hidden)]
    pub fn shown_title(&self) -> String {
        self.authored_title()
            .map_or_else(|| self.scenario.shown_title(), String::from)
    }

    pub(in crate::history) fn authored_title(&self) -> Option<&str> {
        let title = self.narration().map(|narration| &*narration.title);
        title.filter(|title| !title.trim().is_empty())
    }

    /// Discards a narration's cached stops, because the events of the current branch have changed.
    pub(super) fn on_events_changed(&mut self) {
        if self.narration.is_some() {
            self.stops = OnceLock::new();
        }
    }
}

impl<P: Protocol + 'static> Run<P> {
    /// Returns the stops of the current branch. The first call after a change may be slow, because it may simulate a
    /// copy of the run beyond the recording.
    #[doc(hidden)]
    pub fn stops(&self) -> &Stops {
        self.stops.get_or_init(|| {
            Arc::new(match self.narration() {
                Some(narration) => self.stops_of(narration),
                // Only a built-in protocol has timed notes.
                None => self
                    .built_in()
                    .map(|_| Stops::timed(&self.scenario))
                    .unwrap_or_default(),
            })
        })
    }

    /// Returns whether the scenario has timed notes that still describe the current branch.
    fn has_own_notes(&self) -> bool {
        let story = self.story();
        !story.beats.is_empty()
            && self.commands().next().is_none()
            && (self.scenario.asked.is_empty() || story.left_out.is_empty())
    }

    /// Returns whether the last stop is a built-in lesson's suggestion of an experiment, which the reader of an
    /// exported figure cannot try. Such a stop comes after the start and is about no process or message.
    #[doc(hidden)]
    pub fn ends_with_suggestion(&self) -> bool {
        let last = self.beats().last();
        self.is_lesson() && last.is_some_and(|beat| beat.steps > 0 && beat.about.is_empty())
    }

    /// Gives a run without notes an empty narration, so that its key events (such as proposals, choices and faults)
    /// become its stops. Returns whether that changed anything.
    #[doc(hidden)]
    pub fn narrate_itself(&mut self) -> bool {
        let is_silent = self.narration.is_none() && !self.has_own_notes();
        if is_silent {
            self.set_narration(Some(Narration::default()));
        }
        is_silent
    }

    /// Returns the narration to edit. If the run has none, creates one from the scenario's timed notes if they still
    /// apply, or else from its text script, or else an empty one.
    #[doc(hidden)]
    pub fn editable_narration(&self) -> Narration {
        match self.narration() {
            Some(narration) => narration.clone(),
            None if self.has_own_notes() => self.timed_notes(),
            None => self
                .built_in()
                .and_then(Run::notes_of_text)
                .unwrap_or_default(),
        }
    }

    /// Attaches each of the scenario's timed notes to its event.
    pub(in crate::history) fn timed_notes(&self) -> Narration {
        let mut ahead = self.clone();
        let mut narration = Narration::default();
        let count = self.beats().len() - usize::from(self.ends_with_suggestion());
        for (index, beat) in self.beats()[..count].iter().enumerate() {
            ahead.go_to_beat(index, u64::MAX);
            let [title, text] = &self.stops().captions[beat.note];
            narration.notes.push(EventNote {
                title: title.chars().take(limits::TITLE).collect(),
                text: text.chars().take(limits::TEXT).collect(),
                about: self.scenario.notes[beat.note].about.clone(),
                is_about_table: self.is_about_table(beat.note),
                ..ahead.note_here()
            });
        }
        if let Some(is_written) = self.source.as_deref().map(is_note_in) {
            for note in &mut narration.notes {
                match is_written(&note.text) {
                    // The first note's heading is the script's title.
                    true => note.title.clear(),
                    false => note.origin = Origin::Explanation,
                }
            }
        }
        narration
    }

    /// Creates a note on the main event of the last step before the cursor. Its text is the sentence that describes the
    /// event.
    #[doc(hidden)]
    pub fn note_here(&self) -> EventNote {
        let (events, names) = (self.events(), self.names());
        // Sending or delivering a message matters less than its effect.
        let rank = |fact: &Fact<P>| {
            let is_transit = matches!(fact, Fact::Sent(_) | Fact::Delivered(_));
            (importance(fact), !is_transit)
        };
        let step = events.iter().enumerate().skip(self.last_step());
        let main = step.reduce(|best, next| match rank(&next.1.fact) > rank(&best.1.fact) {
            true => next,
            false => best,
        });
        let history = self.histories().nth(events.len());
        let Some((index, event)) = main else {
            return EventNote {
                history,
                ..EventNote::new(None, t!("Nothing has happened yet.").into())
            };
        };
        // Identify the event by its content, and by how many earlier events have the same content.
        let mut anchor = Anchor::for_event(&event.fact, &names, &self.values);
        let earlier = events.iter().take(index);
        let earlier = earlier.filter(|it| anchor.is_like(&it.fact, &names, &self.values));
        anchor.nth += earlier.count() as u32;
        let text = sentence(&names, &event.fact);
        EventNote {
            history,
            ..EventNote::new(Some(anchor), text.chars().take(limits::TEXT).collect())
        }
    }

    /// Returns a hash of each prefix of the recorded events, starting with the empty one. It covers steps and faults,
    /// but no names, times or sentences, which can change while the run stays the same.
    fn histories(&self) -> impl Iterator<Item = u32> {
        let hashes = self.recorded().iter().scan(hash::EMPTY, |sum, event| {
            let fact = &event.fact;
            let step = match fact {
                Fact::Step { step, .. } => Some(P::summary(step)),
                Fact::Lost { .. } => None,
                _ if is_fault(fact) => None,
                _ => return Some(*sum),
            };
            let has_milestone = step.as_ref().is_some_and(|step| step.milestone.is_some());
            let value = step.and_then(|step| self.values.get(step.value?.0 as usize));
            let parts = [
                event_name(fact).as_bytes(),
                &[has_milestone.into()],
                &fact
                    .actor()
                    .map_or(u16::MAX, |process| process.0)
                    .to_le_bytes(),
                value.map_or(&[], |text| text.as_bytes()),
            ];
            *sum = parts.into_iter().fold(*sum, hash::extend);
            Some(*sum)
        });
        [hash::EMPTY].into_iter().chain(hashes)
    }

    /// Makes a note its author's, for the events that lead to it on the current branch.
    #[doc(hidden)]
    pub fn claim_note(&self, note: &mut EventNote) {
        let moment = note
            .event
            .as_ref()
            .map_or(Some(Position::default()), |anchor| self.find(anchor));
        let history =
            moment.and_then(|moment| self.histories().nth(self.recording.events_at(moment.steps)));
        (note.origin, note.history) = (Origin::Author, history.or(note.history));
    }

    /// Returns how a note refers to this message: by its kind, the names of its sender and receiver, and its ordinal.
    #[doc(hidden)]
    pub fn subject_of(&self, envelope: &Envelope<P::Message>) -> Subject {
        let names = self.names();
        Subject::Message {
            kind: envelope.message.kind(),
            from: names.name(envelope.from),
            to: names.name(envelope.to),
            nth: envelope.nth,
        }
    }

    /// Returns a copy of the run that is simulated to the scenario's end, or until `work` more has been spent. Work
    /// counts events, plus a surcharge for expensive operations.
    #[doc(hidden)]
    pub fn played_ahead(&self, work: u64) -> Self {
        let mut ahead = self.clone();
        ahead.seek_to(self.end());
        let (until, max_work) = (
            self.scenario.until,
            ahead.cluster.work() + self.affordable(work),
        );
        while ahead.cluster.work() < max_work && ahead.next_due().is_some_and(|due| due <= until) {
            ahead.step();
        }
        ahead
    }

    /// Moves the cursor to a stop, taking new steps if it lies beyond the recording.
    #[doc(hidden)]
    pub fn play_to(&mut self, moment: Position) {
        self.seek_to(moment);
        while self.cursor.steps < moment.steps && self.step() {}
    }

    /// Returns a copy of the run whose cursor is where an exported figure of it should end.
    ///
    /// That is the end of the scenario if the run terminates, has not started, or has neither user commands nor clients
    /// that keep sending requests. Otherwise it is the end of the recording, or the last note if that is later.
    #[doc(hidden)]
    pub fn completed(&self) -> Self {
        let ahead = self.played_ahead(limits::STORY_EVENTS);
        let is_untouched = self.scenario.setup.workload.is_none() && !self.is_touched();
        let ends = ahead.next_due().is_none() && !self.cluster.is_in_hand();
        if ends || is_untouched || self.is_fresh() {
            return ahead;
        }
        // A note may be attached to an event that lies beyond the recording.
        let stops = self.stops();
        let last = stops.moments.iter().chain([&stops.end]).flatten().max();
        let mut run = self.clone();
        run.play_to(last.map_or(self.end(), |&last| last.max(self.end())));
        run
    }

    fn names(&self) -> Names<'_, P> {
        self.foreseeing(Names::new(&self.scenario.setup, &self.cluster))
    }

    /// Finds the stops of a narration. If they may lie beyond the recording, simulates a copy of the run further.
    fn stops_of(&self, narration: &Narration) -> Stops {
        let events = narration.notes.iter().map(|note| &note.event);
        let mut anchors = events.chain([&narration.start, &narration.end]).flatten();
        // Without notes, the stops are the key events, which may be anywhere up to the end, so the whole run is needed.
        let needs_all = narration.notes.is_empty() && narration.end.is_none();
        if !needs_all && anchors.all(|anchor| self.find(anchor).is_some()) {
            return self.recorded_stops(narration);
        }
        self.played_ahead(limits::STORY_EVENTS)
            .recorded_stops(narration)
    }

    /// Finds the stops of a narration among the events that are already recorded.
    fn recorded_stops(&self, narration: &Narration) -> Stops {
        let [start, end] = [&narration.start, &narration.end].map(|it| self.find(it.as_ref()?));
        let mut stops = Stops {
            start,
            end: end.filter(|&end| start <= Some(end)),
            ..Stops::default()
        };
        let histories = LazyCell::new(|| Vec::from_iter(self.histories()));
        for (index, note) in narration.notes.iter().enumerate() {
            let moment = match &note.event {
                Some(anchor) => self.find(anchor),
                None => Some(Position::default()),
            };
            if moment.is_none() {
                Arc::make_mut(&mut stops.story).left_out.push(LeftOut {
                    note: index,
                    why: t!("its event does not happen in this run").into(),
                });
            }
            let about = note.about.iter().filter_map(|it| self.find_subject(it));
            let mut caption = [note.title.clone(), note.text.clone()];
            if let Some((history, moment)) = note.history.zip(moment)
                && note.event.is_some()
                && histories.get(self.recording.events_at(moment.steps)) != Some(&history)
            {
                stops.from_other_branch.push(index);
                let warning = t!("(⚠ This note was written for a different sequence of events.)");
                add_sentence(&mut caption[1], warning);
            }
            stops.add(caption, moment, about.collect());
            stops.moments.push(moment);
        }
        if narration.notes.is_empty() {
            return self.with_key_events(stops, &self.names());
        }
        stops
    }

    /// Returns the number of events up to the end of the step that has this event, if that is recorded.
    #[doc(hidden)]
    pub fn events_through(&self, anchor: &Anchor) -> Option<usize> {
        Some(self.recording.events_at(self.find(anchor)?.steps))
    }

    /// Returns the position directly after the recorded event that `anchor` identifies.
    fn find(&self, anchor: &Anchor) -> Option<Position> {
        let names = self.names();
        let events = self.recorded().iter().enumerate();
        let mut alike = events.filter(|(_, it)| anchor.is_like(&it.fact, &names, &self.values));
        let (index, _) = alike.nth(anchor.nth.checked_sub(1)? as usize)?;
        Some(self.recording.at_event(index, self.end()))
    }

    fn find_subject(&self, subject: &Subject) -> Option<About> {
        if let Subject::Process(name) = subject {
            return self.scenario.setup.id_of(name).map(About::Process);
        }
        self.recorded().iter().find_map(|event| match &event.fact {
            Fact::Sent(envelope) if self.subject_of(envelope) == *subject => {
                Some(About::Message(envelope.id))
            }
            _ => None,
        })
    }
}

//! Finds the *stops* of a scenario: the points in its run at which its *notes* (captions) are shown. The API calls a
//! stop a [`Beat`], and the list of stops a [`Story`].
//!
//! Only simulating the scenario reveals when a value is chosen, or which message is an acceptor's second promise. A
//! [`Watch`] therefore observes each step. At the end it knows where each note belongs, and which notes refer to
//! something that does not exist.

use std::fmt;
use std::time::Duration;

use crate::base::{ProcessId, t};
use crate::protocol::single::Kind;
use crate::simulation::{Cluster, Event, Fact, MessageId, Millis, shorten};

use super::{Limit, Meter, Occasion, Scenario, Subject, When, limits};

/// The time that it takes to read one word.
const READING_PER_WORD: Duration = Duration::from_millis(250);
/// The time that it takes to read one character of Chinese or Japanese, which have no spaces between words.
const READING_PER_CHARACTER: Duration = Duration::from_millis(150);
/// The minimum reading time of a note.
const MIN_READING: Duration = Duration::from_millis(2_500);

/// A scenario's notes, resolved against its run: the stops at which playback pauses, and the notes that have none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    /// The stops, in run order. Notes at the same point keep their order from the file.
    pub beats: Vec<Beat>,
    /// The notes that never come due, or that refer to a process or message that does not exist.
    pub left_out: Vec<LeftOut>,
}

/// A stop: the point in a run at which playback pauses to show a note. To the user, it is one step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beat {
    /// The index of the note.
    pub note: usize,
    /// The number of steps that the cluster has taken at this stop.
    pub steps: u64,
    /// The time of the stop.
    pub time: Millis,
    /// The processes and messages that the note refers to.
    pub about: Vec<About>,
    /// The estimated time to read the note.
    pub reading: Duration,
}

/// A process or message of a run that a note refers to, so that the page can highlight it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// A process.
    Process(ProcessId),
    /// A message, which may have arrived already.
    Message(MessageId),
}

/// A note that cannot be shown, with an explanation for the scenario's author.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftOut {
    /// The index of the note.
    pub note: usize,
    /// The reason, as a clause such as "“violation” does not happen in this run".
    pub why: String,
}

impl fmt::Display for LeftOut {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&t!(
            "notes[{index}] is left out: {reason}",
            index = self.note,
            reason = self.why
        ))
    }
}

/// A point in the run: the step count, time and event count.
#[derive(Clone, Copy)]
struct Moment {
    steps: u64,
    time: Millis,
    events: u64,
}

/// A message that a note refers to. `sent` has its id and step count once it has been sent.
struct ReferencedMessage {
    key: Key,
    sent: Option<(MessageId, u64)>,
}

/// A message's sender, receiver, kind and ordinal.
type Key = (ProcessId, ProcessId, Kind, u32);

/// Observes the steps of a scenario's run to find the stop of each note.
pub struct Watch<'s> {
    scenario: &'s Scenario,
    /// The time and index of each timed note that is not due yet, with the earliest last.
    ahead: Vec<(Millis, usize)>,
    /// The point of each timed note that has come due, by the note's index.
    moments: Vec<Option<Moment>>,
    /// The point at which each kind of event that can trigger a note first happened, in the order of
    /// [`Occasion::NAMES`].
    occasions: [Option<Moment>; Occasion::NAMES.len()],
    /// The messages that notes refer to, sorted by key.
    wanted: Vec<ReferencedMessage>,
    now: Moment,
}

impl<'s> Watch<'s> {
    /// Starts observing a run that has taken no step yet.
    pub fn new(scenario: &'s Scenario) -> Self {
        let notes = &scenario.notes;
        let begin = Moment {
            steps: 0,
            time: Millis(0),
            events: 0,
        };
        let mut ahead = Vec::new();
        let mut moments = vec![None; notes.len()];
        for (index, note) in notes.iter().enumerate() {
            match note.when {
                // A note at time 0 is shown before the steps of that millisecond.
                When::At(Millis(0)) => moments[index] = Some(begin),
                When::At(time) => ahead.push((time, index)),
                When::On(_) => {}
            }
        }
        ahead.sort_by_cached_key(|&(time, index)| (time.0, index as u64));
        ahead.reverse();
        let subjects = notes.iter().flat_map(|note| &note.about);
        // Sort the keys for binary search, because every message of the run is looked up among them.
        let mut keys: Vec<Key> = subjects.filter_map(|its| key(scenario, its)).collect();
        keys.sort_by_cached_key(|&(from, to, kind, nth)| {
            let link = u64::from(from.0) << 16 | u64::from(to.0);
            (link, (kind as u64) << 32 | u64::from(nth))
        });
        keys.dedup();
        let wanted = keys
            .into_iter()
            .map(|key| ReferencedMessage { key, sent: None });
        Self {
            scenario,
            ahead,
            moments,
            occasions: [None; Occasion::NAMES.len()],
            wanted: wanted.collect(),
            now: begin,
        }
    }

    /// Observes one step, given the cluster after it and its events.
    pub fn see(&mut self, cluster: &Cluster, events: &[Event]) {
        // A timed note is shown after all steps of its millisecond, so it is resolved by the first later step.
        let now = cluster.now();
        while let Some((time, note)) = self.ahead.pop_if(|(time, _)| *time < now) {
            self.moments[note] = Some(Moment { time, ..self.now });
        }
        self.now = Moment {
            steps: self.now.steps + 1,
            time: now,
            events: self.now.events + events.len() as u64,
        };
        for Event { fact, .. } in events {
            for (moment, (_, occasion)) in self.occasions.iter_mut().zip(Occasion::NAMES) {
                if moment.is_none() && occasion.is(fact) {
                    *moment = Some(self.now);
                }
            }
            if let Fact::Sent(envelope) = fact {
                let kind = envelope.message.kind();
                let key = (envelope.from, envelope.to, kind, envelope.nth);
                if let Ok(index) = self.wanted.binary_search_by_key(&key, |its| its.key) {
                    self.wanted[index].sent = Some((envelope.id, self.now.steps));
                }
            }
        }
    }

    /// Returns whether the stop of every note is known.
    fn is_done(&self) -> bool {
        let mut notes = self.scenario.notes.iter();
        self.ahead.is_empty()
            && notes.all(|note| match note.when {
                When::At(_) => true,
                When::On(occasion) => self.first(occasion).is_some(),
            })
    }

    fn first(&self, wanted: Occasion) -> Option<Moment> {
        let mut all = self.occasions.iter().zip(Occasion::NAMES);
        *all.find(|(_, (_, occasion))| *occasion == wanted)?.0
    }

    /// Finishes observing and returns the stops. `whole` is false if the simulation was cut short by a limit.
    pub fn end(mut self, whole: bool) -> Story {
        // Time keeps passing after the last step, so the remaining timed notes still come due, up to the end of the
        // scenario.
        for (time, note) in std::mem::take(&mut self.ahead) {
            if whole && time <= self.scenario.until {
                self.moments[note] = Some(Moment { time, ..self.now });
            }
        }
        let mut story = Story::default();
        for note in 0..self.scenario.notes.len() {
            match self.stop(note, whole) {
                Ok(stop) => story.beats.push(stop),
                Err(why) => story.left_out.push(LeftOut { note, why }),
            }
        }
        // Sort by step count first, since many steps can share one time.
        story
            .beats
            .sort_by_cached_key(|stop| (stop.steps, stop.time.0));
        story
    }

    /// Returns the stop of the note with this index, or the reason why it has none.
    fn stop(&self, index: usize, whole: bool) -> Result<Beat, String> {
        let note = &self.scenario.notes[index];
        let moment = match note.when {
            When::At(_) => self.moments[index],
            When::On(occasion) => self.first(occasion),
        };
        let Some(moment) = moment else {
            return Err(match (whole, note.when) {
                (false, _) => t!(
                    "it is not due within the first {count} event"
                        | "it is not due within the first {count} events",
                    count = self.now.events
                ),
                (true, When::At(time)) => t!(
                    "the run ends at {end} ms, but the note is due at {time} ms",
                    end = self.scenario.until
                ),
                (true, When::On(occasion)) => t!(
                    "“{event}” does not happen in this run",
                    event = occasion.name()
                ),
            });
        };
        // The note was written for a run without user commands, so leave it out if a recorded user command (in `asked`)
        // precedes it.
        let asked = self.scenario.asked.first();
        if asked.is_some_and(|its| its.at <= moment.time && its.after < moment.events) {
            return Err(t!("a user command changed the run before the note was due").into());
        }
        let about = note.about.iter().map(|its| self.find(its, moment));
        let text = [&note.title, &note.text].map(|text| self.scenario.filled_in(text));
        Ok(Beat {
            note: index,
            steps: moment.steps,
            time: moment.time,
            about: about.collect::<Result<_, _>>()?,
            reading: reading(&text),
        })
    }

    /// Resolves a note's subject to a process, or to a message that has been sent by `moment`.
    fn find(&self, subject: &Subject, moment: Moment) -> Result<About, String> {
        let setup = &self.scenario.setup;
        let process = |name: &str| {
            let id = setup.id_of(name);
            id.ok_or_else(|| {
                let name = shorten(name, limits::NAME);
                t!("it refers to “{name}”, but there is no such process")
            })
        };
        let (kind, from, to, nth) = match subject {
            Subject::Process(name) => return process(name).map(About::Process),
            Subject::Message {
                kind,
                from,
                to,
                nth,
            } => (*kind, from, to, *nth),
        };
        let key = (process(from)?, process(to)?, kind, nth);
        let found = self.wanted.binary_search_by_key(&key, |its| its.key);
        match found.ok().and_then(|index| self.wanted[index].sent) {
            Some((id, steps)) if steps <= moment.steps => Ok(About::Message(id)),
            _ => Err(t!(
                "it refers to {message} from {from} to {to}, which has not been sent by then",
                message = numbered(kind, nth)
            )),
        }
    }
}

fn numbered(kind: Kind, nth: u32) -> String {
    match nth {
        1 => kind.name().to_owned(),
        _ => format!("{} #{nth}", kind.name()),
    }
}

fn key(scenario: &Scenario, subject: &Subject) -> Option<Key> {
    let Subject::Message {
        kind,
        from,
        to,
        nth,
    } = subject
    else {
        return None;
    };
    let [from, to] = [from, to].map(|name| scenario.setup.id_of(name));
    Some((from?, to?, *kind, *nth))
}

/// Estimates the time that it takes to read these texts.
pub fn reading(texts: &[impl AsRef<str>]) -> Duration {
    let (mut words, mut characters) = (0, 0);
    for word in texts
        .iter()
        .flat_map(|text| text.as_ref().split_whitespace())
    {
        words += 1;
        characters += word
            .chars()
            .filter(|it| matches!(it, '\u{3040}'..='\u{9fff}'))
            .count() as u32;
    }
    (READING_PER_WORD * words + READING_PER_CHARACTER * characters).max(MIN_READING)
}

impl Scenario {
    /// Returns the stop of each note, by simulating the scenario up to its last note.
    pub fn story(&self) -> Story {
        let mut watch = Watch::new(self);
        // Without notes, there is no need to simulate the run.
        if self.notes.is_empty() {
            return Story::default();
        }
        let Ok(mut cluster) = self.cluster() else {
            return Story::default();
        };
        let mut meter = Meter::new(Limit::of_events(limits::STORY_EVENTS), &cluster);
        let mut events = Vec::new();
        while !watch.is_done() && cluster.next_due().is_some_and(|due| due <= self.until) {
            if meter.reached(&cluster, self.until).is_some() {
                return watch.end(false);
            }
            cluster.step(&mut events);
            watch.see(&cluster, &events);
            events.clear();
        }
        watch.end(true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    fn left_out(scenario: &Scenario) -> Vec<String> {
        let story = scenario.story();
        assert_eq!(
            story.beats.len() + story.left_out.len(),
            scenario.notes.len()
        );
        story.left_out.iter().map(LeftOut::to_string).collect()
    }

    fn message(from: &str, to: &str, nth: u32) -> Subject {
        Subject::Message {
            kind: Kind::Promise,
            from: from.into(),
            to: to.into(),
            nth,
        }
    }

    #[test]
    fn an_unresolvable_note_is_left_out_with_a_reason() {
        let mut late = built_in("late-proposer").unwrap();
        assert_eq!(left_out(&late), [""; 0]);
        late.notes[0].about = vec![Subject::Process("Z".into())];
        late.notes[1].about = vec![message("A", "Q", 1)];
        late.notes[2].about = vec![message("A", "P", 2)];
        late.notes[3].when = When::On(Occasion::Violation);
        late.notes[4].when = When::At(Millis(late.until.0 + 1));
        assert_eq!(
            left_out(&late),
            [
                "notes[0] is left out: it refers to “Z”, but there is no such process",
                "notes[1] is left out: it refers to promise from A to Q, which has not been sent by then",
                "notes[2] is left out: it refers to promise #2 from A to P, which has not been sent by then",
                "notes[3] is left out: “violation” does not happen in this run",
                "notes[4] is left out: the run ends at 60000 ms, but the note is due at 60001 ms",
            ]
        );
    }

    #[test]
    fn a_note_may_refer_to_a_delivered_message() {
        let mut late = built_in("late-proposer").unwrap();
        late.notes.truncate(2);
        late.notes[1].about = vec![message("A", "P", 1), Subject::Process("Q".into())];
        let story = late.story();
        let q = late.setup.id_of("Q").unwrap();
        let [About::Message(_), About::Process(process)] = story.beats[1].about[..] else {
            panic!("{story:?}");
        };
        assert_eq!(process, q);
    }

    #[test]
    fn an_endless_run_is_played_only_up_to_the_limit() {
        let mut duel = built_in("duel").unwrap();
        duel.until = Millis(limits::MILLIS.into());
        duel.notes.truncate(1);
        duel.notes[0].when = When::On(Occasion::Learned);
        let why = "notes[0] is left out: it is not due within the first ";
        assert!(left_out(&duel)[0].starts_with(why));
    }

    #[test]
    fn reading_time_grows_with_the_word_count() {
        let reads = |text: &str| reading(&[text.to_owned(), String::new()]).as_millis();
        assert_eq!(reads("Three short words."), 2_500);
        assert_eq!(reads(&"word ".repeat(20)), 5_000);
        assert_eq!(reads(&"字".repeat(30)), 4_750);
    }
}

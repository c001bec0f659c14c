//! Async tasks that open a run of a user's JavaScript program, and that carry a run over to another version of the
//! code.
//!
//! The code runs in a worker, which `Remote` stands for. A task suspends whenever it needs a step that the worker has
//! not computed yet. To *play* a run is to simulate it. `passed` is always the last version of the code that passed the
//! checks. A *note* is a caption for one moment of a run. A *pair* is two example programs that run the same script
//! side by side.

use std::rc::Rc;
use std::task::Poll;

use paxos_program::playground::{
    Difference, Remote, check_supported, default_file, explain, first_change, hunks, start_run,
    translate, violated_by,
};
use paxos_program::{Program, ProgramError, ProgramFile};

use super::catalog::Catalog;
use super::document::{RunOrigin, Stored};
use super::origins::{origin_of, violated_property};
use crate::history::{Position, Run, Unplayed};
use crate::scenario::{EventNote, Narration, Note, Origin, Scenario, When, limits};
use crate::simulation::{Command, Millis, ProcessSpec};
use crate::state::playback::forecast::violation;
use crate::state::runs::capacity::exceeded_message_limit;
use crate::view::acts::next_act;

/// The budget for replaying a stored run, in events.
const MAX_WORK: u64 = 200_000;

/// The maximum number of steps that are played ahead to write or verify a run's notes.
const SCRIPT: u64 = 2_000;

/// The maximum number of deliveries that are added to the script of a [`Stored::Continued`] run.
const MAX_DELIVERIES: usize = 400;

/// The last version of the code that passed, and why the current one differs.
pub(super) type Baseline = (Rc<str>, Difference);

/// The result of a task.
pub(super) enum Loaded {
    /// A stored run of the document, with its index. If the run could not be restored, this is the code's default run,
    /// with the reason.
    Opened(usize, Result<(Run, Option<String>), ProgramError>),
    /// The shown run, replayed with the edited code. If that code needs another cluster, this is a new run, with
    /// another id.
    CarriedOver(Result<Run, ProgramError>),
    /// A counterexample or the code's default run, and whether to compare it with the last code that passed instead of
    /// starting playback.
    Scenario(Result<Run, ProgramError>, bool),
    /// The shown run twice: with the last code that passed, and with the current code.
    Compared(Result<Box<[Run; 2]>, ProgramError>),
    /// The runs of a pair, the moment to show, and whether to start playback from that moment.
    Paired(Result<Box<[Run; 2]>, ProgramError>, Millis, bool),
}

/// Returns a run's program.
pub(super) fn program_of(run: &Run) -> &Rc<Program> {
    &run.cluster().config().program
}

/// Repeats an operation after each answer from the worker, until it has all the steps that it needs.
async fn retry<T>(remote: &Remote, mut operation: impl FnMut() -> T) -> T {
    std::future::poll_fn(|_| match operation() {
        _ if remote.is_missing() => Poll::Pending,
        result => Poll::Ready(result),
    })
    .await
}

/// Loads the code for a scenario's processes.
async fn load(
    remote: &Remote,
    source: &Rc<str>,
    scenario: Option<&Scenario>,
) -> Result<Rc<Program>, ProgramError> {
    let processes = scenario.map(|scenario| &*scenario.setup.processes);
    retry(remote, || remote.load(source, processes)).await
}

/// Records up to `steps` more steps of a run, within its scenario's time.
async fn play_ahead(remote: &Remote, run: &mut Run, steps: u64) {
    run.seek_to(run.end());
    let (last, until) = (run.end().steps + steps, run.scenario().until);
    retry(remote, || {
        while run.end().steps < last
            && exceeded_message_limit(run).is_none()
            && run.next_due().is_some_and(|due| due <= until)
            && run.step()
        {}
    })
    .await;
}

/// Has the worker compute the next steps of a run, so that they are cached.
pub(super) async fn play_on(remote: Rc<Remote>, mut run: Run, steps: u64) -> Option<Loaded> {
    play_ahead(&remote, &mut run, steps).await;
    None
}

/// Plays the run to `at`, a position taken from a similar run. Returns `false` if the program has too many messages in
/// flight before then.
async fn reach(remote: &Remote, run: &mut Run, at: Position) -> bool {
    retry(remote, || {
        // Raise the budget by only one event at a time, so that the message limit is checked in between. Stop once the
        // cursor no longer moves.
        let mut before = None;
        while exceeded_message_limit(run).is_none()
            && before.replace(run.cursor()) != Some(run.cursor())
        {
            run.reach(at, MAX_WORK.min(run.work() + 1));
        }
        exceeded_message_limit(run).is_none()
    })
    .await
}

/// Applies the numbered commands of a branch at their moments, and plays on to `end`. Also returns the numbers of the
/// commands that were possible.
async fn follow(
    remote: &Remote,
    mut run: Run,
    commands: impl Iterator<Item = (usize, (Position, Command))>,
    end: Position,
) -> (Run, Vec<usize>) {
    let mut followed = Vec::new();
    for (index, (at, command)) in commands {
        if !reach(remote, &mut run, at).await {
            break;
        }
        retry(remote, || run.follow(at, command.clone(), MAX_WORK)).await;
        if run.commands_done() > followed.len() {
            followed.push(index);
        }
    }
    reach(remote, &mut run, end).await;
    (run, followed)
}

fn invalid(why: impl std::fmt::Display) -> ProgramError {
    ProgramError::new("", None, why)
}

/// Opens a stored run. If it does not suit the code, returns the code's default run instead. The reason is returned
/// too, unless the code merely needs other processes.
pub(super) async fn open(
    remote: &Remote,
    stored: Stored,
    source: &Rc<str>,
    passed: Option<&Baseline>,
    catalog: &Catalog,
) -> Result<(Run, Option<String>), ProgramError> {
    let opened = match &stored {
        Stored::Link { link, code, origin } => {
            open_link(remote, link, code.as_ref().unwrap_or(source), *origin).await
        }
        Stored::File(text) => open_file(remote, text, source, false, catalog).await,
        Stored::Continued(text) => open_file(remote, text, source, true, catalog).await,
    };
    let (mut run, lost) = match opened {
        Ok(run) => (run, None),
        // An error with a line number is in the code itself, so the default run would fail too.
        Err(why) if why.line.is_some() => return Err(why),
        Err(why) => (
            open_default(remote, source).await?,
            (!why.needs_other_cluster()).then_some(why.cause),
        ),
    };
    assign_origins(remote, &mut run, passed, catalog).await;
    // A link already has its explanation.
    if !matches!(stored, Stored::Link { .. }) {
        run = explained(remote, run, passed).await;
    }
    find_stops(remote, &mut run).await;
    Ok((run, lost))
}

/// Gives an origin to each note that was stored without one.
async fn assign_origins(
    remote: &Remote,
    run: &mut Run,
    passed: Option<&Baseline>,
    catalog: &Catalog,
) {
    let mut narration = run.narration().cloned().unwrap_or_default();
    if narration.notes.iter().all(EventNote::has_origin) {
        return;
    }
    run.set_narration(None);
    // Such notes call every difference an edit.
    let passed = passed.map(|(source, _)| (source.clone(), Difference::Edit));
    let fresh = explained(remote, run.clone(), passed.as_ref()).await;
    let generated = fresh.narration().map_or(&[][..], |it| &it.notes);
    for note in narration.notes.iter_mut().filter(|note| !note.has_origin()) {
        note.origin = origin_of(note, generated, catalog);
    }
    run.set_narration(Some(narration));
}

/// Has the worker compute the steps that lead to the run's notes, whose moments are its `stops`.
async fn find_stops(remote: &Remote, run: &mut Run) {
    let narration = run.narration().cloned();
    retry(remote, || {
        run.set_narration(narration.clone());
        run.stops();
    })
    .await;
}

/// Replays the run of a share link with this code, within the budget `MAX_WORK`.
async fn open_link(
    remote: &Remote,
    link: &str,
    source: &Rc<str>,
    origin: Option<RunOrigin>,
) -> Result<Run, ProgramError> {
    let link = Unplayed::of(link).map_err(invalid)?;
    // Merge the commands of all branches into one script, only to check that programs support them.
    let (mut whole, branches) = (link.scenario().clone(), link.branches());
    for (at, command) in branches.iter().flat_map(|(commands, _)| commands) {
        whole.script.push((at.time, command.clone()));
    }
    check_supported(&whole).map_err(invalid)?;
    let program = load(remote, source, Some(&whole)).await?;
    let violates = violated_property(origin, link.scenario());
    let start = || start_run(&program, link.scenario().clone(), violates);
    let start = retry(remote, start).await?;
    // Replay each branch's commands first, so that the worker computes their steps. The link can then be played without
    // waiting.
    let mut work = 0;
    for (commands, end) in branches {
        let (run, _) = follow(remote, start.clone(), commands.into_iter().enumerate(), end).await;
        work += run.work();
        if work > MAX_WORK {
            return Err(invalid(format!("it has more than {MAX_WORK} events")));
        }
    }
    retry(remote, || link.clone().play(&start, MAX_WORK))
        .await
        .map_err(invalid)
}

/// Opens the code's default run.
async fn open_default(remote: &Remote, source: &Rc<str>) -> Result<Run, ProgramError> {
    start_file(remote, &ProgramFile::parse("program", "")?, source).await
}

/// Opens the default run of a loaded program, which keeps its cluster and gets these clients.
pub(super) async fn open_default_of(
    remote: &Remote,
    program: &Program,
    clients: Vec<ProcessSpec>,
) -> Result<Run, ProgramError> {
    start_file(remote, &default_file(program, clients)?, program.source()).await
}

/// Starts a file's scenario with this code in place of its own. Without a scenario, the code gets its default one.
async fn start_file(
    remote: &Remote,
    file: &ProgramFile,
    source: &Rc<str>,
) -> Result<Run, ProgramError> {
    let program = load(remote, source, file.written_scenario()).await?;
    retry(remote, || file.start(&program)).await
}

/// Opens a scenario file. `continues` says that it is [`Stored::Continued`].
async fn open_file(
    remote: &Remote,
    text: &str,
    source: &Rc<str>,
    continues: bool,
    catalog: &Catalog,
) -> Result<Run, ProgramError> {
    let run = start_file(remote, &ProgramFile::parse("program", text)?, source).await?;
    if run.narration().is_some() {
        return Ok(run);
    }
    let mut scenario = Scenario::clone(run.scenario());
    if continues && run.cluster().is_in_hand() && violated_by(&run).is_none() {
        scenario.script = completed_script(remote, run.clone()).await;
    }
    let origin = |note: &EventNote| origin_of(note, &[], catalog);
    anchor_notes(remote, &run, scenario, &origin).await
}

/// Returns the script of a run in manual delivery, followed by the deliveries that playback would make.
async fn completed_script(remote: &Remote, mut run: Run) -> Vec<(Millis, Command)> {
    play_ahead(remote, &mut run, SCRIPT).await;
    for _ in 0..MAX_DELIVERIES {
        let is_over = violation(&run).is_some() || exceeded_message_limit(&run).is_some();
        let Some(command) = next_act(run.cluster(), None).filter(|_| !is_over) else {
            break;
        };
        let at = run.cursor();
        retry(remote, || run.follow(at, command.clone(), MAX_WORK)).await;
    }
    retry(remote, || run.actions_as_script().script).await
}

/// Opens a check's counterexample. It gets `title`, because its own title names a violation that an edit may fix.
pub(super) async fn open_counterexample(
    remote: &Remote,
    (file, stall): (ProgramFile, Option<(Note, Origin)>),
    title: String,
    source: &Rc<str>,
    passed: Option<&Baseline>,
) -> Result<Run, ProgramError> {
    let run = start_file(remote, &file, source).await?;
    let (note, origin) = stall.unzip();
    let scenario = Scenario {
        title,
        notes: Vec::from_iter(note),
        ..Scenario::clone(run.scenario())
    };
    let run = anchor_notes(remote, &run, scenario, &|_| origin.unwrap_or_default()).await?;
    Ok(explained(remote, run, passed).await)
}

/// Starts `run` again with `scenario`, and attaches each timed note to the last event before it, so that it follows
/// that event through edits and faults.
async fn anchor_notes(
    remote: &Remote,
    run: &Run,
    mut scenario: Scenario,
    origin: &dyn Fn(&EventNote) -> Origin,
) -> Result<Run, ProgramError> {
    let mut ahead = run.clone();
    let mut narration = Narration::default();
    for note in std::mem::take(&mut scenario.notes) {
        let When::At(time) = note.when else { continue };
        let steps = u64::MAX;
        reach(remote, &mut ahead, Position { steps, time }).await;
        ahead.seek(time);
        let mut anchored = ahead.note_here();
        anchored.text = scenario.filled_in(&note.text);
        let title = scenario.filled_in(&note.title);
        anchored.title = title.chars().take(limits::TITLE).collect();
        anchored.origin = origin(&anchored);
        narration.notes.push(anchored);
    }
    let mut run = start_run(program_of(run), scenario, violated_by(run))?;
    run.set_narration(Some(narration).filter(|narration| !narration.notes.is_empty()));
    Ok(run)
}

/// Adds explanatory notes to the run, if it is a counterexample.
async fn explained(remote: &Remote, mut run: Run, passed: Option<&Baseline>) -> Run {
    if violated_by(&run).is_none() {
        return run;
    }
    let mut whole = run.clone();
    let steps = SCRIPT.max(run.scenario().script.len() as u64);
    play_ahead(remote, &mut whole, steps).await;
    let is_violated = violation(&whole).is_some();
    let passed = passed.filter(|(source, _)| is_violated && source != program_of(&run).source());
    let earlier = match passed {
        Some((source, _)) => with_code(remote, &whole, source).await.ok(),
        None => None,
    };
    let difference = passed.map(|&(_, difference)| difference);
    run.set_narration(explain(&whole, earlier.as_ref().zip(difference)));
    find_stops(remote, &mut run).await;
    run
}

/// Replays the run's script and commands, on every branch, with another version of the code.
async fn with_code(remote: &Remote, run: &Run, source: &Rc<str>) -> Result<Run, ProgramError> {
    let (old, mut scenario) = (program_of(run), Scenario::clone(run.scenario()));
    let new = load(remote, source, Some(&scenario)).await?;
    // A script delivers only the messages of the code that it was made for, so a liveness counterexample cannot show
    // whether changed code gets stuck. It becomes an ordinary run.
    let is_obsolete = violated_by(run).is_some_and(|it| it.is_liveness())
        && !hunks(old.source(), source).is_empty();
    let violates = violated_by(run).filter(|_| !is_obsolete);
    scenario.keep_entries(&mut |_, command| translate(command, old, &new));
    scenario
        .asked
        .retain_mut(|it| translate(&mut it.command, old, &new));
    let start = retry(remote, || start_run(&new, scenario.clone(), violates)).await?;
    let mut branches = Vec::new();
    for branch in run.branches() {
        let mut whole = run.clone();
        whole.switch(branch.id()).map_err(invalid)?;
        whole.seek_to(whole.end());
        let commands = whole
            .commands()
            .enumerate()
            .filter_map(|(index, (at, command))| {
                let mut command = whole.with_message_by_ordinal(command.clone());
                translate(&mut command, old, &new).then_some((index, (at, command)))
            });
        // The new code may take more steps, so play to the branch's end time rather than its step count, unless the
        // branch has not started.
        let mut end = whole.end();
        if end.steps > 0 {
            end.steps = u64::MAX;
        }
        branches.push(follow(remote, start.clone(), commands, end).await);
    }
    let carried = retry(remote, || run.carried_over(&start, &branches)).await;
    let mut carried =
        carried.ok_or_else(|| invalid("the run cannot be replayed with this code"))?;
    if is_obsolete {
        retain_notes(&mut carried, |note| !note.origin.is_generated());
    }
    Ok(carried)
}

/// Keeps only the notes that `keeps` accepts, and removes the run's narration if nothing is left of it.
fn retain_notes(run: &mut Run, keeps: impl FnMut(&EventNote) -> bool) {
    let mut narration = run.narration().cloned().unwrap_or_default();
    narration.notes.retain(keeps);
    run.set_narration(Some(narration).filter(|it| *it != Narration::default()));
}

/// Returns whether two programs can run on the same processes.
pub(super) fn shares_cluster(old: &Program, new: &Program) -> bool {
    (old.takes_requests(), old.uses_servers()) == (new.takes_requests(), new.uses_servers())
}

/// Replays a run up to `cursor` with another version of the code. If that code needs another cluster, returns its
/// default run instead.
pub(super) async fn carry_over(
    remote: &Remote,
    mut old: Run,
    cursor: Position,
    source: &Rc<str>,
    passed: Option<&Baseline>,
) -> Result<Run, ProgramError> {
    if old.cursor() != cursor {
        reach(remote, &mut old, cursor).await;
        old.seek(cursor.time);
    }
    match with_code(remote, &old, source).await {
        Ok(run) if shares_cluster(program_of(&old), program_of(&run)) => {
            let mut run = explained(remote, run, passed).await;
            find_stops(remote, &mut run).await;
            drop_outdated_notes(remote, old, &mut run).await;
            Ok(run)
        }
        Err(why) if !why.needs_other_cluster() => Err(why),
        _ => open_default(remote, source).await,
    }
}

/// Removes those of an example's notes that come at or after the first moment at which the edited code behaves
/// differently, because they may be untrue.
async fn drop_outdated_notes(remote: &Remote, mut old: Run, run: &mut Run) {
    let has_such_notes =
        |it: &Narration| it.notes.iter().any(|note| note.origin == Origin::Example);
    if !run.narration().is_some_and(has_such_notes) {
        return;
    }
    let mut new = run.clone();
    play_ahead(remote, &mut old, SCRIPT).await;
    play_ahead(remote, &mut new, SCRIPT).await;
    let Some(change) = first_change([&old, &new]) else {
        return;
    };
    let mut moments = run.stops().moments.clone().into_iter();
    retain_notes(run, |note| {
        let is_earlier = moments.next().flatten().is_some_and(|it| it.time < change);
        is_earlier || note.origin != Origin::Example
    });
    find_stops(remote, run).await;
}

/// Returns the run twice: with the last code that passed and with the current code, both played ahead.
pub(super) async fn compare(
    remote: &Remote,
    mut run: Run,
    passed: &Rc<str>,
) -> Result<Box<[Run; 2]>, ProgramError> {
    const AHEAD: u64 = 400;
    play_ahead(remote, &mut run, AHEAD).await;
    let mut earlier = with_code(remote, &run, passed).await?;
    earlier.set_narration(None);
    run.set_narration(None);
    Ok(Box::new([earlier, run]))
}

/// Plays one scenario to its end with each of two programs.
pub(super) async fn play_both(
    remote: &Remote,
    scenario: &Scenario,
    sources: [Rc<str>; 2],
) -> Result<Box<[Run; 2]>, ProgramError> {
    let play = async |source: &Rc<str>| {
        let program = load(remote, source, Some(scenario)).await?;
        let mut run = retry(remote, || start_run(&program, scenario.clone(), None)).await?;
        play_ahead(remote, &mut run, 10 * SCRIPT).await;
        Ok::<_, ProgramError>(run)
    };
    let [left, right] = &sources;
    Ok(Box::new([play(left).await?, play(right).await?]))
}

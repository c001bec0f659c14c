//! The `protocol` module that the shared `user` and `flows` modules of `paxos-ui` expect, here for programs (users'
//! algorithms in JavaScript). It also adds the user's actions in the code editor, and does the web workers' jobs in
//! this process.

use std::cell::RefCell;
use std::rc::Rc;

use paxos_program::{Check, Engine, ProgramError, ProgramFile, QuickJs, Test};
use paxos_sim::simulation::Millis;
use paxos_ui::state::program::{Catalog, CodeAction, Document, Problem};
use paxos_ui::state::{Action, Build, Page, Runs, TimeAction};
use paxos_view::view::address::Wanted;
use serde_json::{Value, json};

use crate::user::User;

pub const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/programs");

/// Reads the catalog entries in a subfolder of `FOLDER`, in their listed order. A `.js` file has its metadata in a
/// trailing `playground` comment, and a `.json` file has only metadata.
fn entries(folder: &str) -> Vec<Value> {
    let entry = |file: std::fs::DirEntry| {
        let name = file.file_name().into_string().unwrap();
        let (id, extension @ ("js" | "json")) = name.split_once('.')? else {
            return None;
        };
        let text = std::fs::read_to_string(file.path()).unwrap();
        let (source, json) = match extension {
            "js" => text.split_once("\n/* playground ").unwrap(),
            _ => ("", &*text),
        };
        let mut fields: Value =
            serde_json::from_str(json.trim_end().trim_end_matches("*/")).unwrap();
        let start = std::fs::read_to_string(file.path().with_extension("start.js")).ok();
        (fields["id"], fields["source"], fields["start"]) =
            (id.into(), source.into(), start.into());
        Some(fields)
    };
    let mut entries = Vec::from_iter(
        std::fs::read_dir(format!("{FOLDER}/{folder}"))
            .unwrap()
            .flatten()
            .filter_map(entry),
    );
    entries.sort_by_key(|it| it["order"].as_u64());
    entries
}

pub fn catalog() -> Catalog {
    let folders = json!({"examples": entries(""), "pairs": entries("pairs"), "bugs": entries("bugs"), "course": entries("course")});
    Catalog::parse(&folders.to_string()).unwrap()
}

pub fn open(wanted: &Wanted, reduced_motion: fn() -> bool) -> Page {
    Page::open(wanted, catalog(), reduced_motion)
}

/// Applies an action, and then answers the page's requests to the JavaScript engine, as a worker would, until there are
/// none left.
pub fn reduce(page: Rc<Page>, action: Action) -> Rc<Page> {
    thread_local! {
        static ENGINE: RefCell<Option<Box<dyn Engine>>> = const { RefCell::new(None) };
    }
    let mut page = page.reduce(action);
    while let Some(batch) = page.take_batch() {
        if batch.is_first {
            ENGINE.set(Some(QuickJs::start()));
        }
        let call =
            |_, request: &String| ENGINE.with_borrow(|it| it.as_ref().unwrap().call(request));
        let reply = batch.requests.iter().try_fold(String::new(), call);
        page = page.reduce(Action::Code(CodeAction::Answered(reply)));
    }
    assert!(!page.is_stalled());
    page
}

/// Opens the Paxos example in a new run without a script.
pub fn unscripted_paxos() -> User {
    let mut user = paxos();
    user.code(CodeAction::NewRun);
    user
}

pub fn paxos() -> User {
    example("paxos")
}

pub fn example(id: &str) -> User {
    with_document(catalog().get(id).unwrap().document(false))
}

pub fn with_document(document: Document) -> User {
    let mut user = User::open("");
    user.code(CodeAction::Open(document.into(), false));
    user
}

pub fn with_code(source: &str) -> User {
    with_document(Document::of_file("my.js", source, false).unwrap())
}

/// Runs a search job, which is an exhaustive check or a random test, as `www/program-jobs.js` does. Returns its report
/// as JSON.
fn search(job: &Value) -> Result<String, ProgramError> {
    let file = ProgramFile::parse("program", job["text"].as_str().unwrap())?;
    let bounds = serde_json::from_value(job["options"].clone()).unwrap();
    let (mut report, scenario) = if job["kind"] == "check" {
        let mut check = Check::start(file, bounds, QuickJs::start())?;
        while !check.advance(5_000)? {}
        check.report(0.0).map(|it| (json!(it), it.scenario))?
    } else {
        let mut test = Test::start(file, &bounds, QuickJs::start())?;
        while !test.advance(5_000)? {}
        test.report(0.0).map(|it| (json!(it), it.scenario))?
    };
    report["counterexample"] =
        scenario.map_or(Value::Null, |it| serde_json::from_str(&it).unwrap());
    Ok(report.to_string())
}

impl User {
    pub fn code(&mut self, action: CodeAction) {
        self.act(Action::Code(action));
    }

    pub fn source(&self) -> String {
        self.page.editor.document.source.to_string()
    }

    /// Replaces a text in the code, and then pauses typing so that the code runs.
    #[track_caller]
    pub fn retype(&mut self, old: &str, new: &str) {
        assert!(self.source().contains(old), "{old}");
        self.code(CodeAction::Edited(
            self.source().replacen(old, new, 1).into(),
            None,
        ));
        self.code(CodeAction::Settle);
    }

    /// Returns the sequence number and the JSON description of the search job that the page is waiting for.
    pub fn job(&self) -> Option<(u32, Value)> {
        let (_, job) = self.page.editor.checks.as_ref()?.running.as_ref()?;
        Some((job.number, serde_json::from_str(&job.json).unwrap()))
    }

    /// Runs a search job to its end and gives the page the result.
    pub fn finish_job(&mut self, number: u32, job: &Value) {
        self.code(CodeAction::Finished(
            number,
            search(job).map_err(Problem::from),
        ));
    }

    /// Finishes the running job with a smaller step budget.
    pub fn test_briefly(&mut self, steps: u32) {
        let (number, mut job) = self.job().unwrap();
        job["options"]["steps"] = steps.into();
        self.finish_job(number, &job);
    }

    /// Runs the search jobs, except for the long random test that follows in the background, and returns the verdict's
    /// kind and its whole text.
    pub fn check(&mut self) -> (&'static str, String) {
        // The background test is recognized by its budget of 500,000 steps.
        while self
            .job()
            .is_some_and(|it| it.1["options"]["steps"] != 500_000)
        {
            let (number, job) = self.job().unwrap();
            self.finish_job(number, &job);
        }
        let verdict = self.page.verdict();
        (
            verdict.kind,
            [verdict.headline, verdict.text, verdict.remark].join(" "),
        )
    }

    /// Checks the code, and shows its counterexample.
    pub fn open_counterexample(&mut self) {
        self.check();
        self.code(CodeAction::Play(
            self.page
                .verdict()
                .counterexample
                .expect("there is a counterexample"),
        ));
    }

    /// Goes to the end of the run.
    pub fn finish(&mut self) {
        self.act(Action::Time(TimeAction::RunTo(Millis(
            self.page.forecast().end.0 + 1,
        ))));
    }

    /// Returns each note (a caption shown during playback) of the shown run as "heading: text".
    pub fn captions(&self) -> Vec<String> {
        let run = self.run();
        run.beats()
            .iter()
            .map(|it| run.stops().captions[it.note].join(": "))
            .collect()
    }

    /// Returns the name of the property that the shown run has violated, if any.
    pub fn violation(&self) -> Option<&'static str> {
        Some(Page::violation(&self.run())?.0)
    }
}

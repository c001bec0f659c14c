//! How `user` and `flows` drive a program, and what a user does in the editor.

use std::cell::RefCell;
use std::rc::Rc;

use paxos_program::{Check, Engine, ProgramError, ProgramFile, QuickJs, Test};
use paxos_sim::simulation::Millis;
use paxos_ui::state::program::{Catalog, CodeAction, Document, Problem};
use paxos_ui::state::{Action, Page, TimeAction};
use paxos_view::view::address::Wanted;
use serde_json::{Value, json};

use crate::user::User;

pub const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/programs");

fn entries(folder: &str) -> Vec<Value> {
    let entry = |file: std::fs::DirEntry| {
        let name = file.file_name().into_string().unwrap();
        let id = name.strip_suffix(".js").filter(|id| !id.contains('.'))?;
        let text = std::fs::read_to_string(file.path()).unwrap();
        let (source, comment) = text.split_once("\n/* playground ").unwrap();
        let mut fields: Value =
            serde_json::from_str(comment.trim_end().trim_end_matches("*/")).unwrap();
        let solution = std::fs::read_to_string(file.path().with_extension("solution.js")).ok();
        (fields["id"], fields["source"], fields["solution"]) =
            (id.into(), source.into(), solution.into());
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
    serde_json::from_value(json!({"examples": entries(""), "course": entries("course")})).unwrap()
}

pub fn open(wanted: &Wanted, reduced_motion: fn() -> bool) -> Page {
    Page::open(wanted, catalog(), reduced_motion)
}

/// Applies an action, and answers every batch that follows from it.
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

/// Paxos in a new run, with the usual processes.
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

/// Does a job as `www/program-jobs.js` does.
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

    /// Replaces a text in the code, and pauses.
    #[track_caller]
    pub fn retype(&mut self, old: &str, new: &str) {
        assert!(self.source().contains(old), "{old}");
        self.code(CodeAction::Edited(
            self.source().replacen(old, new, 1).into(),
            None,
        ));
        self.code(CodeAction::Settle);
    }

    /// Runs the checks to their end, and returns the verdict's kind and all of its words.
    pub fn check(&mut self) -> (&'static str, String) {
        while let Some((_, job)) = self
            .page
            .editor
            .checks
            .as_ref()
            .and_then(|it| it.running.clone())
        {
            let result = search(&serde_json::from_str(&job.json).unwrap());
            self.code(CodeAction::Finished(
                job.number,
                result.map_err(Problem::from),
            ));
        }
        let verdict = self.page.verdict();
        let (question, answer) = verdict.outlook.unwrap_or_default();
        (
            verdict.kind,
            [
                verdict.headline,
                verdict.text,
                verdict.remark,
                question,
                answer,
            ]
            .join(" "),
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
            self.page.outlook().end.0 + 1,
        ))));
    }

    /// The heading and the text of each note.
    pub fn captions(&self) -> Vec<String> {
        let run = self.run();
        run.beats()
            .iter()
            .map(|it| run.stops().captions[it.note].join(": "))
            .collect()
    }

    pub fn violation(&self) -> Option<&'static str> {
        Some(Page::violation(&self.run())?.0)
    }
}

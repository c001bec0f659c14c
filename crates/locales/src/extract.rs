//! Collects the messages from the repository's Rust, JavaScript, front page and built-in scenarios.

use std::collections::BTreeSet;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

use polib::catalog::Catalog;
use polib::message::{Message, MessageMutView as _};
use polib::metadata::CatalogMetadata;
use proc_macro2::{TokenStream, TokenTree};
use serde_json::Value;

type Outcome<T = ()> = Result<T, Box<dyn Error>>;

const MACROS: [&str; 4] = ["t", "tp", "th", "mark"];
const SCENARIOS: &str = "crates/scenario/src/scenario/library";

/// A template, and the file that is being read.
struct Collector<'a> {
    catalog: &'a mut Catalog,
    file: &'a str,
}

/// Returns the templates for the repository at `root`, in the order of [`DOMAINS`](crate::DOMAINS).
///
/// # Errors
/// Fails if a source file cannot be read or parsed.
pub fn templates(root: &Path) -> Outcome<[Catalog; 2]> {
    let metadata = CatalogMetadata {
        project_id_version: "Paxos Playground".into(),
        mime_version: "1.0".into(),
        content_type: "text/plain; charset=UTF-8".into(),
        content_transfer_encoding: "8bit".into(),
        ..CatalogMetadata::parse("Plural-Forms: nplurals=2; plural=n != 1;")?
    };
    let [mut main, mut scenarios] = [metadata.clone(), metadata].map(Catalog::new);
    let mut paths = vec![root.join("index.html")];
    add_files(&root.join(SCENARIOS), &mut paths)?;
    // Translators get the scenarios in the order of the course.
    let course = fs::read_to_string(root.join(format!("{SCENARIOS}.rs")))?;
    paths[1..]
        .sort_by_key(|path| course.find(&format!("{:?}", path.file_stem().unwrap_or_default())));
    for folder in ["crates", "src", "www"] {
        add_files(&root.join(folder), &mut paths)?;
    }
    for path in paths {
        let file = &path
            .strip_prefix(root)?
            .to_string_lossy()
            .replace('\\', "/");
        let mut collector = Collector {
            catalog: &mut main,
            file,
        };
        let text = || fs::read_to_string(&path);
        match file.rsplit('.').next() {
            Some("rs") => collector.rust(
                text()?
                    .parse()
                    .map_err(|_| format!("{file} is not valid Rust"))?,
            ),
            Some("js") => collector.javascript(&text()?),
            Some("html") if file == "index.html" => collector.front_page(&text()?)?,
            Some("json") if file.starts_with(SCENARIOS) => {
                let scenario: Value = serde_json::from_str(&text()?)?;
                // As in `library.rs`, a page has the lessons and the live cluster from the start.
                if scenario["lesson"]["question"].is_null() && scenario["id"] != "live-cluster" {
                    collector.catalog = &mut scenarios;
                }
                collector.scenario(&scenario);
            }
            _ => {}
        }
    }
    let mut ids = BTreeSet::new();
    if let Some(twice) = main
        .messages()
        .find(|it| !ids.insert((it.msgctxt(), it.msgid())))
    {
        return Err(format!(
            "{:?} has different plurals, which gettext forbids; give one a context",
            twice.msgid()
        )
        .into());
    }
    Ok([main, scenarios])
}

/// Adds the files below a folder, except tests.
fn add_files(folder: &Path, all: &mut Vec<PathBuf>) -> Outcome {
    let mut paths =
        Result::<Vec<_>, _>::from_iter(fs::read_dir(folder)?.map(|it| it.map(|it| it.path())))?;
    paths.sort();
    for path in paths {
        match path.file_stem().and_then(|it| it.to_str()) {
            Some("tests" | "node_modules" | "target") => {}
            _ if path.is_dir() => add_files(&path, all)?,
            _ if !all.contains(&path) => all.push(path),
            _ => {}
        }
    }
    Ok(())
}

/// Creates a message with a translation, or with its plural forms.
pub(crate) fn entry(
    context: Option<&str>,
    id: &str,
    plural: Option<&str>,
    forms: Vec<String>,
) -> Message {
    let mut message = plural.map_or_else(Message::build_singular, |_| Message::build_plural());
    if let Some(context) = context {
        message.with_msgctxt(context.into());
    }
    match plural {
        Some(plural) => message
            .with_msgid_plural(plural.into())
            .with_msgstr_plural(forms),
        None => message.with_msgstr(forms.concat()),
    };
    message.with_msgid(id.into()).done()
}

impl Collector<'_> {
    fn add(&mut self, context: Option<&str>, id: &str, plural: Option<&str>) {
        if let Some(mut known) = self.catalog.find_message_mut(context, id, plural) {
            let files = known.source_mut();
            if !files.contains(self.file) {
                *files += &format!("\n{}", self.file);
            }
            return;
        }
        let mut message = entry(context, id, plural, vec![String::new(); 2]);
        *message.source_mut() = self.file.into();
        *message.extracted_comments_mut() = match id {
            "translator-credits" => {
                "Shown beside the language switch: who translated this, and whether it is reviewed."
            }
            _ if id.contains("{1}") => {
                "A number stands for a link, button or text, which has its own message below."
            }
            _ => "",
        }
        .into();
        self.catalog.append_or_update(message);
    }

    /// Reads the calls of the macros, outside a module `tests`.
    fn rust(&mut self, code: TokenStream) {
        let tokens = Vec::from_iter(code);
        for (index, token) in tokens.iter().enumerate() {
            let TokenTree::Group(group) = token else {
                continue;
            };
            match &tokens[..index] {
                [.., TokenTree::Ident(keyword), TokenTree::Ident(name)]
                    if keyword == "mod" && name == "tests" =>
                {
                    continue;
                }
                [.., TokenTree::Ident(name), TokenTree::Punct(bang)]
                    if bang.as_char() == '!' && MACROS.iter().any(|it| name == it) =>
                {
                    self.rust_message(group.stream());
                }
                _ => {}
            }
            self.rust(group.stream());
        }
    }

    fn rust_message(&mut self, arguments: TokenStream) {
        let (mut context, mut texts) = (None, Vec::new());
        for token in arguments {
            match token {
                TokenTree::Literal(it) => texts.extend(
                    litrs::StringLit::parse(it.to_string()).map(|it| it.value().to_owned()),
                ),
                TokenTree::Punct(it) if it.as_char() == '@' => context = texts.pop(),
                TokenTree::Punct(it) if it.as_char() == '|' => {}
                _ => break,
            }
        }
        if let Some(id) = texts.first() {
            self.add(context.as_deref(), id, texts.get(1).map(|it| &**it));
        }
    }

    /// Reads each `t('…')` and `mark('…')`. A message is one literal in single quotes, without escapes.
    fn javascript(&mut self, code: &str) {
        for (at, _) in code.match_indices('(') {
            let name = code[..at]
                .rsplit(|it: char| !it.is_alphanumeric() && it != '_')
                .next();
            let literal = code[at + 1..]
                .trim_start()
                .strip_prefix('\'')
                .and_then(|it| it.split_once('\''));
            if let (Some("t" | "mark"), Some((id, _))) = (name, literal) {
                self.add(None, id, None);
            }
        }
    }

    /// Reads the labels and the text of each element as `www/front-language.js` does, with `{1}` for its first child.
    fn front_page(&mut self, html: &str) -> Outcome {
        let body = html
            .find("<body>")
            .zip(html.find("</html>"))
            .map(|(start, end)| &html[start..end]);
        let body = body.ok_or("index.html has no body")?.replace("&nbsp;", " ");
        let document = roxmltree::Document::parse(&body)?;
        for element in document.descendants().filter(|it| it.is_element()) {
            if element
                .ancestors()
                .any(|it| it.attribute("translate") == Some("no") || it.has_tag_name("noscript"))
            {
                continue;
            }
            let mut numbers = 1..;
            let part = |child: roxmltree::Node| match child.is_element() {
                true => format!("{{{}}}", numbers.next().unwrap_or_default()),
                false => child
                    .text()
                    .filter(|_| child.is_text())
                    .unwrap_or_default()
                    .into(),
            };
            let text = String::from_iter(element.children().map(part));
            for text in [Some(&*text), element.attribute("aria-label")]
                .into_iter()
                .flatten()
            {
                if text.contains(char::is_alphabetic) {
                    self.add(
                        None,
                        &Vec::from_iter(text.split_whitespace()).join(" "),
                        None,
                    );
                }
            }
        }
        Ok(())
    }

    fn scenario(&mut self, scenario: &Value) {
        let notes = scenario["notes"].as_array().into_iter().flatten();
        let texts = [
            &scenario["title"],
            &scenario["summary"],
            &scenario["lesson"]["question"],
        ]
        .into_iter();
        let texts = texts.chain(notes.flat_map(|note| [&note["title"], &note["text"]]));
        let texts = texts.chain(["takeaway", "result"].map(|name| &scenario["lesson"][name]));
        for text in texts.filter_map(Value::as_str).filter(|it| !it.is_empty()) {
            self.add(scenario["id"].as_str(), text, None);
        }
    }
}

//! The tool behind `script/translations` and the site's catalogs.
//!
//! - `translations compile FOLDER` writes the compiled catalogs there.
//! - `translations update ROOT [TAG]` updates the templates and the catalogs, and starts those of a new language.
//! - `translations pseudo ROOT FOLDER` writes a compiled pseudo-language there, in place of Chinese.

use std::error::Error;
use std::path::Path;
use std::process::ExitCode;
use std::{env, fs};

use paxos_locales::{DOMAINS, LANGUAGES, compile};

type Outcome = Result<(), Box<dyn Error>>;

fn main() -> ExitCode {
    let arguments = Vec::from_iter(env::args().skip(1));
    let outcome = match Vec::from_iter(arguments.iter().map(|it| &**it))[..] {
        ["compile", folder] => compile_all(Path::new(folder)),
        #[cfg(feature = "extract")]
        ["update", root, ref tags @ ..] => update(Path::new(root), tags),
        #[cfg(feature = "extract")]
        ["pseudo", root, folder] => compile_pseudo(Path::new(root), Path::new(folder)),
        _ => Err("usage: script/translations [TAG]".into()),
    };
    outcome.map_or_else(
        |error| {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        },
        |()| ExitCode::SUCCESS,
    )
}

fn compile_all(folder: &Path) -> Outcome {
    fs::create_dir_all(folder)?;
    for (tag, texts) in LANGUAGES {
        for (domain, po) in DOMAINS.iter().zip(texts) {
            let text = compile(tag, po)
                .map_err(|error| format!("crates/locales/po/{tag}/{domain}.po: {error}"))?;
            fs::write(folder.join(format!("{tag}.{domain}.txt")), text)?;
        }
    }
    Ok(())
}

#[cfg(feature = "extract")]
fn update(root: &Path, new_tags: &[&str]) -> Outcome {
    use paxos_locales::merge::{merge, parse};
    use polib::catalog::Catalog;
    use polib::po_file::write_to_file;

    let is_part = |part: &str| {
        (2..=8).contains(&part.len()) && part.bytes().all(|it| it.is_ascii_alphanumeric())
    };
    if let Some(tag) = new_tags
        .iter()
        .find(|tag| **tag == "en" || !tag.split('-').all(is_part))
    {
        return Err(format!(
            "{tag:?} is not the tag of a language other than English, such as de or pt-BR"
        )
        .into());
    }
    let tags = LANGUAGES
        .iter()
        .map(|it| it.0)
        .chain(new_tags.iter().copied());
    let tags = std::collections::BTreeSet::from_iter(tags);
    let folder = root.join("crates/locales/po");
    for (domain, template) in DOMAINS.iter().zip(paxos_locales::extract::templates(root)?) {
        write_to_file(&template, &folder.join(format!("{domain}.pot")))?;
        for &tag in &tags {
            let (name, path) = (
                format!("crates/locales/po/{tag}/{domain}.po"),
                folder.join(tag).join(format!("{domain}.po")),
            );
            let in_file = |error| format!("{name}: {error}");
            let mut catalog = match path.exists() {
                true => merge(
                    &template,
                    &parse(&fs::read_to_string(&path)?).map_err(in_file)?,
                ),
                false => merge(&template, &Catalog::new(template.metadata.clone())),
            };
            catalog.metadata.language = tag.into();
            fs::create_dir_all(folder.join(tag))?;
            write_to_file(&catalog, &path)?;
            let compiled = compile(tag, &fs::read_to_string(&path)?).map_err(in_file)?;
            println!(
                "{name}: {} of {} messages are translated",
                compiled.lines().count() - 3,
                catalog.count()
            );
        }
    }
    Ok(())
}

#[cfg(feature = "extract")]
fn compile_pseudo(root: &Path, folder: &Path) -> Outcome {
    for (domain, template) in DOMAINS.iter().zip(paxos_locales::extract::templates(root)?) {
        let path = folder.join(format!("zh.{domain}.txt"));
        polib::po_file::write_to_file(&paxos_locales::merge::pseudo(&template), &path)?;
        fs::write(&path, compile("zh", &fs::read_to_string(&path)?)?)?;
    }
    Ok(())
}

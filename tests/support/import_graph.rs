//! Builds the import graph of the source files by scanning their text. A file is named by its path within its crate,
//! such as `src/base/ballot.rs`.
//!
//! Each Rust path (`a::b::C`) in a file's code is followed through re-exports to the file that defines the item. Unit
//! tests are ignored.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

/// Returns, for each file, the other files that it uses.
pub fn uses() -> BTreeMap<String, BTreeSet<String>> {
    // A scan takes seconds, and several tests need its result.
    static USES: LazyLock<BTreeMap<String, BTreeSet<String>>> = LazyLock::new(scan);
    USES.clone()
}

fn scan() -> BTreeMap<String, BTreeSet<String>> {
    let mut modules = Modules::new();
    for layer in fs::read_dir("crates").unwrap() {
        read(&layer.unwrap().path(), Path::new("src"), &mut modules);
    }
    read(Path::new("."), Path::new("src"), &mut modules);
    // A crate's root imports the modules of lower crates under their own names. Dropping those imports lets all crates
    // be treated as one module tree.
    modules.get_mut(&Vec::new()).unwrap().imports.clear();
    let mut uses = BTreeMap::<String, BTreeSet<String>>::new();
    // The user interface is compiled twice, for the built-in protocols and for users' programs. `app::specific` names a
    // different module in each build, so collect the imports of both.
    for build in ["built_in", "program"] {
        let app = modules.get_mut(&vec!["app".to_owned()]).unwrap();
        app.imports
            .insert("specific".into(), (vec![build.into()], true));
        for (name, module) in &modules {
            let imports = module
                .imports
                .values()
                .filter(|(_, is_reexport)| !is_reexport);
            let imports = imports.map(|(path, _)| path.clone());
            let used = imports.chain(inline_paths(&module.code));
            let used = used.filter_map(|path| defined_in(&modules, name, &path));
            let others = used.filter(|file| *file != module.file);
            uses.entry(module.file.clone())
                .or_default()
                .extend(others.map(String::from));
        }
    }
    let edges: usize = uses.values().map(BTreeSet::len).sum();
    assert!(edges > 700, "too few imports were resolved: {edges}");
    uses
}

/// All modules, keyed by their paths, such as `["simulation", "world"]` or `["bin", "paxos", "run"]`.
type Modules = BTreeMap<Vec<String>, Module>;

struct Module {
    file: String,
    /// The source without `use` items, comments and unit tests.
    code: String,
    /// Each imported name, with its path and whether it is a re-export.
    imports: BTreeMap<String, (Vec<String>, bool)>,
}

/// Adds the modules in a folder of a package, recursively.
fn read(package: &Path, folder: &Path, modules: &mut Modules) {
    for entry in fs::read_dir(package.join(folder)).unwrap() {
        let path = folder.join(entry.unwrap().file_name());
        let stem = path.file_stem().unwrap().to_str().unwrap();
        // Skip unit tests, and `compat`, which only holds deprecated names for compatibility.
        if stem == "tests" || stem == "compat" {
            continue;
        }
        if package.join(&path).is_dir() {
            read(package, &path, modules);
            continue;
        }
        let inside = path.strip_prefix("src").unwrap();
        let folders = inside.parent().unwrap().iter();
        let mut name: Vec<String> = folders.map(|part| part.to_str().unwrap().into()).collect();
        if !["lib", "main", "mod"].contains(&stem) {
            name.push(stem.into());
        }
        // `src/main.rs` would have the same module path as `src/lib.rs`, so it is skipped.
        if path != Path::new("src/main.rs") {
            modules.insert(name, module(package, &path));
        }
    }
}

/// Reads a file, and separates its imports from its other code.
fn module(package: &Path, path: &Path) -> Module {
    let text = fs::read_to_string(package.join(path)).unwrap();
    let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let mut module = Module {
        file: path.to_str().unwrap().into(),
        code: String::new(),
        imports: BTreeMap::new(),
    };
    let mut lines = text.lines().map(str::trim);
    while let Some(line) = lines.next() {
        let public = line.starts_with("pub") && line.contains(" use ");
        if line.starts_with("use ") || public {
            let mut tree = line.split_once("use ").unwrap().1.to_owned();
            while !tree.ends_with(';') {
                tree += lines.next().expect("a `use` ends");
            }
            import(&[], tree.trim_end_matches(';'), public, &mut module.imports);
        } else if !line.starts_with("//") {
            // The path in a visibility restriction is not a dependency.
            let line = line.strip_prefix("pub(in crate::").unwrap_or(line);
            module.code += line;
            module.code.push('\n');
        }
    }
    module
}

/// Adds the names that one `use` tree imports: `a::{b, c::d as e}` imports `b` and `e`. `before` is the path that leads
/// to the tree.
fn import(
    before: &[String],
    tree: &str,
    public: bool,
    imports: &mut BTreeMap<String, (Vec<String>, bool)>,
) {
    let (path, inner) = tree.split_once('{').unwrap_or((tree, ""));
    let (path, name) = path.split_once(" as ").unwrap_or((path, ""));
    let parts = path.split("::").map(str::trim);
    let parts = parts.filter(|part| !part.is_empty() && *part != "self");
    let path: Vec<String> = before
        .iter()
        .cloned()
        .chain(parts.map(String::from))
        .collect();
    if inner.is_empty() {
        let name = if name.is_empty() {
            path.last().unwrap()
        } else {
            name
        };
        imports.insert(name.to_owned(), (path.clone(), public));
    }
    // Split the contents of the braces at the top-level commas, and recurse into each part.
    let (mut depth, mut start) = (0, 0);
    for (at, sign) in inner.char_indices() {
        let ends = depth == 0 && (sign == ',' || sign == '}');
        if ends && !inner[start..at].trim().is_empty() {
            import(&path, inner[start..at].trim(), public, imports);
        }
        match sign {
            '{' => depth += 1,
            '}' => depth -= 1,
            _ => {}
        }
        if ends {
            start = at + 1;
        }
    }
}

/// Returns the paths written directly in code, such as `super::limits::LINK`.
fn inline_paths(code: &str) -> impl Iterator<Item = Vec<String>> {
    let words = code.split(|sign: char| !sign.is_alphanumeric() && sign != '_' && sign != ':');
    let paths = words.filter(|word| word.contains(':')).map(|word| {
        word.trim_matches(':')
            .split("::")
            .map(String::from)
            .collect()
    });
    paths.filter(|path: &Vec<String>| path.len() > 1)
}

/// Resolves `path` from within `module` to the file that defines it, or `None` if it is external.
fn defined_in<'a>(modules: &'a Modules, module: &[String], path: &[String]) -> Option<&'a str> {
    let (first, mut rest) = path.split_first()?;
    // Find the module at which the path starts. If the first name is not a child module, it must have been imported, so
    // follow that import.
    let mut at = match first.as_str() {
        "crate" if module.first().is_some_and(|first| first == "bin") => module[..2].to_vec(),
        "crate" | "paxos_playground" => Vec::new(),
        "super" => module.split_last()?.1.to_vec(),
        child => {
            let child = [module, &[child.to_owned()]].concat();
            if !modules.contains_key(&child) {
                let (import, _) = modules[module]
                    .imports
                    .get(first)
                    .filter(|(path, _)| path[0] != *first)?;
                return defined_in(modules, module, &[import, rest].concat());
            }
            child
        }
    };
    // Descend as long as the path names modules.
    while let Some((name, more)) = rest.split_first() {
        if name == "super" {
            at.pop();
        } else {
            let child = [&at[..], std::slice::from_ref(name)].concat();
            if !modules.contains_key(&child) {
                break;
            }
            at = child;
        }
        rest = more;
    }
    let found = modules.get(&at)?;
    // If that module only imports the item, follow the import.
    match rest.first().and_then(|name| found.imports.get(name)) {
        Some((path, _)) if at != module => defined_in(modules, &at, &[path, &rest[1..]].concat()),
        _ => Some(&found.file),
    }
}

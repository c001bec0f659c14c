//! Writes an export to the path given with `--out`, without losing a file that the user did not name.

use std::path::{Path, PathBuf};
use std::{fs, io};

use paxos_playground::export::{ExportFile, is_earlier_export, with_checksum};

use super::file::is_input;
use super::status::Status;

/// Writes one file to `out`, or into it if it is a directory. Several files always go into a directory.
pub fn write(out: &Path, files: &[ExportFile], source: &Path) -> Result<Status, String> {
    let paths = Vec::from_iter(files.iter().map(|file| out.join(&file.name)));
    let mut all = paths.iter().map(PathBuf::as_path).chain([out]);
    if let Some(path) = all.find(|path| is_input(path, source)) {
        let path = path.display();
        return Err(format!(
            "--out would overwrite the input, {path}: choose another path"
        ));
    }
    if let [file] = files
        && !out.is_dir()
    {
        fs::write(out, &file.text).map_err(error_at(out))?;
        return Ok(Status::AsExpected);
    }
    refuse_others_files(&paths, files)?;
    fs::create_dir_all(out).map_err(error_at(out))?;
    for (path, file) in paths.iter().zip(files) {
        fs::write(path, with_checksum(&file.name, &file.text)).map_err(error_at(path))?;
    }
    Ok(Status::AsExpected)
}

/// Fails with a list of the paths that have anything but an earlier export.
fn refuse_others_files(paths: &[PathBuf], files: &[ExportFile]) -> Result<(), String> {
    let mut obstacles = Vec::new();
    for (path, file) in paths.iter().zip(files) {
        if !may_write(path, file).map_err(error_at(path))? {
            obstacles.push(path.display().to_string());
        }
    }
    if obstacles.is_empty() {
        return Ok(());
    }
    let remedy = if files.len() == 1 {
        "name the file itself with --out"
    } else {
        "choose another directory"
    };
    Err(format!(
        "--out wrote nothing, because it would overwrite what is not recognized as an unedited export: {}; move or delete that, or {remedy}",
        obstacles.join(", ")
    ))
}

fn may_write(path: &Path, file: &ExportFile) -> io::Result<bool> {
    let Ok(metadata) = path.symlink_metadata() else {
        // Nothing is there, or writing will report why the path cannot be reached.
        return Ok(true);
    };
    // Only users make links and directories.
    if !metadata.is_file() {
        return Ok(false);
    }
    let found = fs::read(path)?;
    Ok(is_earlier_export(
        &String::from_utf8_lossy(&found),
        &file.name,
        &file.text,
    ))
}

fn error_at(path: &Path) -> impl Fn(io::Error) -> String {
    move |why| format!("--out: {}: {why}", path.display())
}

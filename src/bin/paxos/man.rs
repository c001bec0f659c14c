//! `paxos man`: renders the help of every command as one man page.

use clap::builder::StyledStr;
use clap::{Args, Command};
use clap_mangen::Man;
use paxos_playground::scenario::suggest::hint;
use roff::{Roff, bold, roman};

use super::options::Parser;

const USAGE: &str = "paxos man [page]
       paxos man | man -l -
       paxos man > /usr/local/share/man/man1/paxos.1";

const ENVIRONMENT: &str =
    "  NO_COLOR  if set and not empty, disables color unless you pass `--color always`
  CLICOLOR_FORCE  if set and not 0, enables color even when the output is not a terminal";

/// The arguments of `paxos man`.
#[derive(Args)]
#[command(
    before_help = "Print the man page, which combines the help of every command, or a page of the manual."
)]
#[command(override_usage = USAGE, after_help = format!("Pages:\n  {}", page_names().join(", ")))]
pub struct Request {
    /// a page of the manual to print instead, as Markdown
    #[arg(value_name = "page", value_parser = Parser::new(manual_page).offering(page_names()))]
    pub page: Option<&'static str>,
}

/// The pages of the manual that are about the command.
const MANUAL: [(&str, &str); 8] = [
    (
        "command-line",
        include_str!("../../../docs/command-line.md"),
    ),
    ("programs", include_str!("../../../docs/programs.md")),
    (
        "text-scripts",
        include_str!("../../../docs/text-scripts.md"),
    ),
    (
        "scenario-format",
        include_str!("../../../docs/scenario-format.md"),
    ),
    (
        "model-checker",
        include_str!("../../../docs/model-checker.md"),
    ),
    ("conform", include_str!("../../../docs/conform.md")),
    ("exports", include_str!("../../../docs/exports.md")),
    ("limits", include_str!("../../../docs/limits.md")),
];

fn page_names() -> [&'static str; MANUAL.len()] {
    MANUAL.map(|(name, _)| name)
}

fn manual_page(_: &str, name: &str) -> Result<&'static str, String> {
    let page = MANUAL.iter().find(|page| page.0 == name);
    page.map(|page| page.1).ok_or_else(|| {
        let (names, hint) = (page_names().join(", "), hint(name, page_names()));
        format!("the page is {name:?}, but must be one of {names}{hint}")
    })
}

/// Renders one page with a section for each command.
pub fn page(paxos: &Command) -> String {
    // Leave the date empty, so that the same version always gives the same page. Roff needs the quotes for an empty
    // argument.
    let man = Man::new(paxos.clone())
        .title("PAXOS")
        .date("\"\"")
        .manual("User Commands");
    let mut page = render(
        &man,
        &[
            Man::render_title,
            Man::render_name_section,
            Man::render_synopsis_section,
        ],
    );
    let commands = paxos
        .get_subcommands()
        .map(|command| format!("  {}  {}\n", command.get_name(), text(command.get_about())));
    page += &section("DESCRIPTION", &text(paxos.get_before_help()));
    page += &prose(&text(paxos.get_after_help()));
    page += &section("COMMANDS", &commands.collect::<String>());
    page += &render(&man, &[Man::render_options_section]);
    for command in paxos.get_subcommands() {
        let title = format!("PAXOS {}", command.get_name().to_uppercase());
        let man = Man::new(command.clone().disable_help_flag(true));
        let usage = render(
            &man,
            &[Man::render_synopsis_section, Man::render_options_section],
        );
        page += &section(&title, &text(command.get_before_help()));
        // Demote the command's own sections to subsections.
        page += &usage.replace("\n.SH ", "\n.SS ");
        page += &prose(&text(command.get_after_help()));
    }
    page + &section("ENVIRONMENT", ENVIRONMENT)
}

/// A method of [`Man`] that writes one part of a page.
type Part = fn(&Man, &mut dyn std::io::Write) -> std::io::Result<()>;

fn render(man: &Man, parts: &[Part]) -> String {
    let mut bytes = Vec::new();
    for part in parts {
        part(man, &mut bytes).expect("writing to memory cannot fail");
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

fn text(help: Option<&StyledStr>) -> String {
    help.map(ToString::to_string).unwrap_or_default()
}

fn section(title: &str, text: &str) -> String {
    Roff::new().control("SH", [title]).to_roff() + &prose(text)
}

/// Renders paragraphs, headings and two-column lists. This is not left to clap_mangen, which would run a list's rows
/// together.
fn prose(text: &str) -> String {
    let mut roff = Roff::new();
    roff.control("PP", []);
    for line in text.lines() {
        // A list's row is indented by exactly two spaces, and becomes a tagged paragraph (`TP`). A line that ends with
        // a colon becomes a subheading (`SS`).
        let row = line.strip_prefix("  ").filter(|row| !row.starts_with(' '));
        match (row, line.strip_suffix(':')) {
            (Some(row), _) => {
                let (term, meaning) = row.split_once("  ").unwrap_or((row, ""));
                roff.control("TP", [])
                    .text([bold(term)])
                    .text([roman(meaning.trim())])
            }
            (None, Some(heading)) => roff.control("SS", [heading]),
            (None, None) if line.is_empty() => roff.control("PP", []),
            (None, None) => roff.text([roman(line.trim())]),
        };
    }
    roff.to_roff()
}

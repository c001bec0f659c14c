//! The parts that all exported TLA+ modules share: the first and last line of the file, names as TLA+ strings, quorums,
//! and the start of the configuration for the model checker TLC.

use std::fmt::Write as _;
use std::sync::Arc;

use crate::checker::Sets;

use super::super::itf::NO_VALUE;
use super::super::names::unique;

/// A TLA+ module and its TLC configuration. Both files are named after the module.
pub struct Module {
    pub name: String,
    pub module: String,
    pub cfg: String,
    /// A warning, if a passing TLC run would prove nothing.
    pub warning: Option<String>,
}

impl Module {
    /// Creates the files by wrapping a module's body in its first and last line.
    pub(super) fn of(name: String, body: &str, mut cfg: String, vacuous: Option<String>) -> Self {
        let warning =
            vacuous.map(|why| format!("if TLC finds no error, that proves nothing: {why}"));
        if let Some(warning) = &warning {
            let _ = writeln!(cfg, "\\* Warning: {warning}.");
        }
        let (dashes, end) = ("-".repeat(24), "=".repeat(64));
        let module = format!("{dashes} MODULE {name} {dashes}\n{body}{end}\n");
        Self {
            // Remove the extra blank lines that empty parts of a template leave behind.
            module: module.replace("\n\n\n", "\n\n"),
            cfg,
            warning,
            name,
        }
    }

    /// Returns the name of the module for a scenario: `hello-world` becomes `PaxosHelloWorld`.
    pub(super) fn name_of(id: &str) -> String {
        let mut name = String::from("Paxos");
        let words = id.split(|c: char| !c.is_ascii_alphanumeric());
        for word in words {
            let mut letters = word.chars();
            name.extend(letters.next().map(|c| c.to_ascii_uppercase()));
            name.extend(letters);
        }
        name
    }
}

/// Returns the first lines of a configuration.
pub(super) fn head_of_cfg(name: &str) -> String {
    format!(
        "\\* {name}.tla, checked by TLC:\n\
         \\* java -XX:+UseParallelGC -cp tla2tools.jar tlc2.TLC -workers 4 {name}.tla\n\
         SPECIFICATION Spec\nINVARIANT TypeOK\n"
    )
}

/// Replaces each `%name%` in a template with its fragment, in the order of `parts`. A fragment may therefore contain
/// the names of later parts.
pub(super) fn fill(text: &str, parts: &[(&str, &str)]) -> String {
    let parts = parts.iter();
    parts.fold(text.to_owned(), |text, (name, part)| {
        text.replace(name, part)
    })
}

/// Returns a TLA+ set of strings.
pub(super) fn set(items: &[String]) -> String {
    let items: Vec<String> = items.iter().map(|item| format!("\"{item}\"")).collect();
    format!("{{{}}}", items.join(", "))
}

/// Returns the TLA+ set of the acceptors in a bit set.
pub(super) fn members(bits: u32, acceptors: &[String]) -> String {
    let members = (0..)
        .zip(acceptors)
        .filter(|(place, _)| bits >> place & 1 == 1);
    set(&members.map(|(_, name)| name.clone()).collect::<Vec<_>>())
}

/// Returns the quorums of a phase: the supersets of `sets`, or if there are none, all sets of this size.
pub(super) fn quorums(size: u32, sets: &Sets, acceptors: &[String]) -> String {
    if sets.is_empty() {
        return format!("{{Q \\in SUBSET Acceptors : Cardinality(Q) = {size}}}");
    }
    let sets: Vec<String> = sets
        .0
        .iter()
        .map(|bits| members(*bits, acceptors))
        .collect();
    format!(
        "{{Q \\in SUBSET Acceptors : \\E S \\in {{{}}} : S \\subseteq Q}}",
        sets.join(", ")
    )
}

/// Ends the definition of `Next` and defines `Spec`. Each of the `crashes` is an action in which an acceptor `a` loses
/// stored state. If `forgets` limits how often each acceptor may do so, these actions need a counter, so they become
/// part of `Spec` instead of `Next`.
pub(super) fn specification(
    crashes: &[String],
    forgets: Option<&[u32]>,
    acceptors: &[String],
) -> String {
    let Some(forgets) = forgets else {
        let steps = crashes
            .iter()
            .map(|action| format!("    \\/ \\E a \\in Acceptors : {action}\n"));
        return steps.collect::<String>() + "\nSpec == Init /\\ [][Next]_vars\n";
    };
    let limits = acceptors
        .iter()
        .zip(forgets)
        .map(|(name, most)| format!("a = \"{name}\" -> {most}"));
    let limits = limits.collect::<Vec<_>>().join(" [] ");
    fill(
        LIMITED_AMNESIA,
        &[
            ("%crashes%", &crashes.join("\n       \\/ ")),
            ("%limits%", &limits),
        ],
    )
}

const LIMITED_AMNESIA: &str = r"
\* Each acceptor loses its state a limited number of times.
VARIABLE crashes
MostCrashes(a) == CASE %limits%
Crash(a) ==
    /\ crashes[a] < MostCrashes(a)
    /\ \/ %crashes%
    /\ vars' # vars
    /\ crashes' = [crashes EXCEPT ![a] = @ + 1]

Spec ==
    /\ Init /\ crashes = [a \in Acceptors |-> 0]
    /\ [][(Next /\ UNCHANGED crashes) \/ \E a \in Acceptors : Crash(a)]_<<vars, crashes>>
";

/// Converts names to TLA+ strings. A name that is not a valid string is replaced with `letter` and a number. Also
/// returns the TLA+ comments that explain those replacements.
pub(super) fn strings(letter: char, names: &[Arc<str>]) -> (Vec<String>, String) {
    let named = names
        .iter()
        .enumerate()
        .map(|(index, name)| match is_string(name) {
            true => name.to_string(),
            false => format!("{letter}{}", index + 1),
        });
    let strings = unique(named);
    let mut comments = String::new();
    for (string, name) in strings.iter().zip(names) {
        if **string != **name {
            let _ = writeln!(comments, "\\* {string} is {}", in_comment(name));
        }
    }
    (strings, comments)
}

/// Returns whether a name can be used as a TLA+ string. TLC's parser allows only ASCII in strings, and no backtick. The
/// delimiters of comments, modules and algorithms are also rejected, because tools that read a module line by line
/// would misread them.
fn is_string(name: &str) -> bool {
    const DELIMITERS: [&str; 4] = ["(*", "*)", "--", "=="];
    // Also reject a long name, and a user's value that has the same text as the module's "no value".
    let short = name.len() <= 40 && name != NO_VALUE;
    let fit = |c: char| (c.is_ascii_graphic() || c == ' ') && !matches!(c, '"' | '\\' | '`');
    short && name.chars().all(fit) && !DELIMITERS.iter().any(|sign| name.contains(sign))
}

/// Returns the first 40 characters of a name, escaped so that they have no meaning in a TLA+ comment.
fn in_comment(name: &str) -> String {
    let mut shown = String::new();
    for c in name.chars().take(40) {
        match c {
            ' ' | '.' | ',' | '_' => shown.push(c),
            _ if c.is_ascii_alphanumeric() => shown.push(c),
            _ => shown.extend(c.escape_unicode()),
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_that_are_invalid_tla_strings_are_replaced() {
        let long = "x".repeat(41);
        let names = [
            "A",
            "two words",
            "żółw",
            "a\"b",
            "a\\b",
            NO_VALUE,
            &long,
            &long[1..],
            "",
        ];
        let (strings, comments) = strings('v', &names.map(Arc::from));
        assert_eq!(
            strings,
            [
                "A",
                "two words",
                "v3",
                "v4",
                "v5",
                "v6",
                "v7",
                &long[1..],
                ""
            ]
        );
        assert_eq!(comments.lines().count(), 5);
        assert!(comments.starts_with("\\* v3 is \\u{17c}"), "{comments}");
    }
}

//! What every module has, whatever it is about: names as TLA+ writes them, quorums, and the head of a configuration.

use std::fmt::Write as _;
use std::sync::Arc;

use crate::checker::Sets;

use super::super::itf::NO_VALUE;
use super::super::names::unique;

/// The two files, and the module's name, which is theirs.
pub struct Module {
    pub name: String,
    pub module: String,
    pub cfg: String,
    /// Why a passing TLC run would prove nothing.
    pub warning: Option<String>,
}

impl Module {
    /// The files for what a module says, without its first line and its last.
    pub(super) fn of(name: String, says: &str, mut cfg: String, vacuous: Option<String>) -> Self {
        let warning =
            vacuous.map(|why| format!("if TLC finds no error, that proves nothing: {why}"));
        if let Some(warning) = &warning {
            let _ = writeln!(cfg, "\\* Warning: {warning}.");
        }
        let (dashes, end) = ("-".repeat(24), "=".repeat(64));
        let module = format!("{dashes} MODULE {name} {dashes}\n{says}{end}\n");
        Self {
            // Where nothing had to be said.
            module: module.replace("\n\n\n", "\n\n"),
            cfg,
            warning,
            name,
        }
    }

    /// The name of the module for a scenario: `hello-world` is `PaxosHelloWorld`.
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

/// How a configuration begins.
pub(super) fn head_of_cfg(name: &str) -> String {
    format!(
        "\\* {name}.tla, checked by TLC:\n\
         \\* java -XX:+UseParallelGC -cp tla2tools.jar tlc2.TLC -workers 4 {name}.tla\n\
         SPECIFICATION Spec\nINVARIANT TypeOK\n"
    )
}

/// A text with these in the place of the names between two signs of `%`, one after the other. Not a copy of it for each:
/// a page has to load it.
#[inline(never)]
pub(super) fn fill(text: &str, parts: &[(&str, &str)]) -> String {
    let parts = parts.iter();
    parts.fold(text.to_owned(), |text, (name, part)| {
        text.replace(name, part)
    })
}

/// A set of strings.
pub(super) fn set(items: &[String]) -> String {
    let items: Vec<String> = items.iter().map(|item| format!("\"{item}\"")).collect();
    format!("{{{}}}", items.join(", "))
}

/// The acceptors in a set of bits.
pub(super) fn members(bits: u32, acceptors: &[String]) -> String {
    let members = (0..)
        .zip(acceptors)
        .filter(|(place, _)| bits >> place & 1 == 1);
    set(&members.map(|(_, name)| name.clone()).collect::<Vec<_>>())
}

/// The quorums of a phase: the supersets of these sets, or else all sets of this size.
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

/// Ends the definition of `Next` and defines `Spec`. Each of the `crashes` is an action of an acceptor `a`. If amnesia
/// is limited, they need a counter, so they become a part of `Spec` instead of `Next`.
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

/// The names as strings of TLA+; any name that cannot be one becomes a letter and a number, and a
/// comment says whose it is.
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

/// Whether a name can stand between quotation marks. TLC's parser knows only ASCII there and no
/// backtick. Nor does a string have what begins or ends a comment, a module or an algorithm:
/// programs that read a module line by line take it for one.
fn is_string(name: &str) -> bool {
    const SIGNS: [&str; 4] = ["(*", "*)", "--", "=="];
    // A value may be called like what the module has for none.
    let short = name.len() <= 40 && name != NO_VALUE;
    let fit = |c: char| (c.is_ascii_graphic() || c == ' ') && !matches!(c, '"' | '\\' | '`');
    short && name.chars().all(fit) && !SIGNS.iter().any(|sign| name.contains(sign))
}

/// The beginning of a name, with nothing in it that could mean something in a comment.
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
    fn names_that_are_no_strings_of_tla_become_letters_and_numbers() {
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

//! Tests the argument parser of `paxos`: equivalent spellings of options, and usage errors.

use super::run;

#[test]
fn equivalent_forms_give_the_same_output() {
    let expected = run(&["run", "rough-network", "--seed", "4"], "");
    for args in [
        "run --seed=4 rough-network",
        "run --seed 9 rough-network --seed 4",
        "run --seed 4 -- rough-network",
        "--color never run --seed --color=never 4 rough-network",
    ] {
        assert_eq!(
            run(&args.split(' ').collect::<Vec<_>>(), ""),
            expected,
            "{args}"
        );
    }
    let expected = run(&["run", "--help"], "");
    for args in [
        "run -h",
        "help --color never run",
        "help run hello",
        "-- help run",
    ] {
        assert_eq!(
            run(&args.split(' ').collect::<Vec<_>>(), ""),
            expected,
            "{args}"
        );
    }
}

#[test]
fn usage_errors_name_the_argument_in_one_line() {
    for (args, why) in [
        (
            "run hello --json=1",
            "unexpected argument for option '--json': \"1\"",
        ),
        ("run hello --seed", "missing argument for option '--seed'"),
        (
            "man program",
            "the page is \"program\", but must be one of command-line, programs, text-scripts, scenario-format, \
             model-checker, conform, exports, limits; did you mean programs?",
        ),
        ("conform", "no trace given; see `paxos conform --help`"),
        ("completions", "no shell given; use bash, zsh or fish"),
    ] {
        let expected = (2, String::new(), format!("paxos: {why}\n"));
        assert_eq!(run(&args.split(' ').collect::<Vec<_>>(), ""), expected);
    }
}

//! `proptest` helpers for fuzzing parsers: valid inputs with a few random edits, which shrink to the edits that cause a
//! failure.

use std::fmt;

use proptest::collection::vec;
use proptest::prelude::{Strategy, any, prop_oneof};
use proptest::sample::Index;
use proptest::strategy::Just;
use proptest::test_runner::{Config, RngSeed, TestCaseResult, TestRunner};

/// A parser's input. Its `Debug` form shows the bytes as text, so that a failing case is readable.
#[derive(Clone, PartialEq, Eq)]
pub struct Input(pub Vec<u8>);

impl fmt::Debug for Input {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}\n(bytes: {:?})",
            String::from_utf8_lossy(&self.0),
            self.0
        )
    }
}

/// An edit to a byte or a range of bytes.
#[derive(Clone, Debug)]
enum Edit {
    Remove,
    Truncate,
    Repeat,
    Set(u8),
    Flip(u8),
    Insert(Vec<u8>),
}

/// Generates one of the `good` inputs with up to three edits, each on a range shorter than `longest` bytes. Inserted
/// bytes come from `inserted` or from a piece of a `good` input.
pub fn edited(
    good: Vec<Vec<u8>>,
    longest: usize,
    inserted: impl Strategy<Value = Vec<u8>> + 'static,
) -> impl Strategy<Value = Vec<u8>> {
    let pieces = good.clone();
    let piece =
        (any::<Index>(), any::<Index>(), 0..60_usize).prop_map(move |(which, from, length)| {
            let bytes = which.get(&pieces);
            let from = from.index(bytes.len());
            bytes[from..(from + length).min(bytes.len())].to_vec()
        });
    let edit = prop_oneof![
        Just(Edit::Remove),
        Just(Edit::Truncate),
        Just(Edit::Repeat),
        any::<u8>().prop_map(Edit::Set),
        (0..8_u8).prop_map(Edit::Flip),
        inserted.prop_map(Edit::Insert),
        piece.prop_map(Edit::Insert),
    ];
    let edits = vec((any::<Index>(), 0..longest, edit), 0..4);
    (any::<Index>(), edits).prop_map(move |(which, edits)| {
        let mut bytes = which.get(&good).clone();
        for (at, length, edit) in edits {
            if !bytes.is_empty() {
                edit.apply(&mut bytes, at, length);
            }
        }
        bytes
    })
}

impl Edit {
    fn apply(self, bytes: &mut Vec<u8>, at: Index, length: usize) {
        let at = at.index(bytes.len());
        let end = (at + length).min(bytes.len());
        match self {
            Edit::Remove => drop(bytes.drain(at..end)),
            Edit::Truncate => bytes.truncate(at),
            Edit::Set(byte) => bytes[at] = byte,
            Edit::Flip(bit) => bytes[at] ^= 1 << bit,
            Edit::Insert(more) => drop(bytes.splice(at..end, more)),
            Edit::Repeat => {
                let copy = bytes[at..end].to_vec();
                drop(bytes.splice(at..at, copy));
            }
        }
    }
}

/// Runs `test` on `count` inputs, which depend only on `seed`. If `test` fails or panics, this panics with the shrunk
/// input.
pub fn try_all<S: Strategy>(
    count: u32,
    seed: u64,
    inputs: &S,
    test: impl Fn(S::Value) -> TestCaseResult,
) {
    let mut runner = TestRunner::new(Config {
        cases: count,
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: None,
        ..Config::default()
    });
    if let Err(failure) = runner.run(inputs, test) {
        panic!("{failure}");
    }
}

//! Whatever link the page is given, it does not panic.
//!
//! `PAXOS_LINKS=1000000 cargo test --release --test native link_fuzz::` tries a million links. One that fails is
//! printed as the smallest like it.

use crate::links::made;
use crate::support;

use std::cell::Cell;
use std::thread;

use data_encoding::BASE64URL_NOPAD;
use paxos_playground::history::Run;
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::{Strategy, any, prop_assert, prop_oneof};
use proptest::sample::{Index, select};
use proptest::strategy::Just;

use support::edits::{edited, try_all};
use support::seeds::number;

/// The tries are divided among threads, each with a seed of its own.
const PARTS: u64 = 4;
const SEED: u64 = 0x5eed;

/// Good links with a few edits, most of them with a checksum that fits; links with a character
/// changed; and bytes from nowhere.
fn links(sound: Vec<Vec<u8>>) -> impl Strategy<Value = String> {
    // A number that is as large as can be.
    let number = [&[0xff; 9][..], &[1]].concat();
    let bytes = prop_oneof![
        19 => edited(sound, 12, Just(number)),
        1 => vec(any::<u8>(), 0..200),
    ];
    let signs = select(vec!["", "<", "%", "=", "ż", "0", "2", " "]);
    let change = option::weighted(0.1, (any::<Index>(), signs));
    (bytes, change).prop_map(|(bytes, change)| {
        let link = link(&bytes);
        let Some((at, sign)) = change else {
            return link;
        };
        let at = at.index(link.len());
        format!("{}{sign}{}", &link[..at], &link[at + 1..])
    })
}

#[test]
fn no_link_makes_the_reader_panic_and_what_is_read_is_a_run_like_any_other() {
    let count = number("PAXOS_LINKS").unwrap_or(10_000);
    let count = u32::try_from(count).expect("PAXOS_LINKS is less than four thousand million");
    let each = count / PARTS as u32;
    let sound = &sound();
    let read: u32 = thread::scope(|scope| {
        let parts: Vec<_> = (0..PARTS)
            .map(|part| scope.spawn(move || how_many_are_read(each, SEED + part, sound)))
            .collect();
        parts.into_iter().map(|part| part.join().unwrap()).sum()
    });
    println!("{count} links: {read} read");
    assert!(
        read > count / 100 && read < count - count / 100,
        "the links are too tame or too wild"
    );
}

fn how_many_are_read(count: u32, seed: u64, sound: &[Vec<u8>]) -> u32 {
    let read = Cell::new(0_u32);
    try_all(count, seed, &links(sound.to_vec()), |link| {
        match Run::from_link(&link) {
            Err(why) => {
                let fits = why.0.starts_with("the link") && why.0.len() < 500;
                prop_assert!(fits && !why.0.contains('\n'), "{why}");
            }
            Ok(run) => {
                read.set(read.get() + 1);
                if read.get().is_multiple_of(16) {
                    is_a_run_like_any_other(run, &link);
                }
            }
        }
        Ok(())
    });
    read.get()
}

/// It is written as a link that opens as the same, every branch can be shown, and it can go on.
fn is_a_run_like_any_other(run: Run, what: &str) {
    let again = run.to_link();
    let back = Run::from_link(&again).unwrap_or_else(|why| panic!("{what}: {why}"));
    assert_eq!(back.to_link(), again, "{what}");
    made::same(&back, &run);
    for branch in run.branches() {
        let mut shown = run.clone();
        shown.switch(branch.id()).unwrap();
        while shown.undo() {}
        while shown.redo() {}
        shown.seek_event(usize::MAX);
        for _ in 0..20 {
            shown.step();
        }
        assert!(shown.cursor() <= shown.end(), "{what}");
    }
}

/// What good links say.
fn sound() -> Vec<Vec<u8>> {
    let alone = |run: Run| run.to_link();
    let links = [
        alone(made::own()),
        alone(made::hello()),
        alone(made::broken()),
        alone(made::uneven()),
        alone(made::branches()),
        alone(made::messages()),
        alone(made::crowd(30)),
        alone(made::hundred_deeds("duel")),
        alone(made::hundred_deeds("rough-network")),
    ];
    let said = |link: &String| {
        let bytes = BASE64URL_NOPAD.decode(&link.as_bytes()[1..]).unwrap();
        bytes[..bytes.len() - 2].to_vec()
    };
    links.iter().map(said).collect()
}

/// A link that says this, true or not.
fn link(bytes: &[u8]) -> String {
    let sum = bytes.iter().fold(0x811c_9dc5_u32, |sum, byte| {
        (sum ^ u32::from(*byte)).wrapping_mul(0x0100_0193)
    });
    let sum = ((sum >> 16) as u16 ^ sum as u16).to_be_bytes();
    format!("1{}", BASE64URL_NOPAD.encode(&[bytes, &sum].concat()))
}

//! Fuzzes the parser of share links with `proptest`. No link may cause a panic. Of the links that open, one in sixteen
//! is also checked to give a usable run.
//!
//! `PAXOS_LINKS=1000000 cargo test --release --test native link_fuzz::` tries a million links. A failing link is shrunk
//! before it is printed.

use crate::links::sample_runs;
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

use support::fuzz::{edited, try_all};
use support::seeds::{number, scaled};

/// The number of threads that share the cases. Each has its own seed.
const THREADS: u64 = 4;
const SEED: u64 = 0x5eed;

/// Generates links from edited valid payloads, and sometimes from random bytes. Each link gets a correct checksum, but
/// one link in ten then has a character changed.
fn links(valid_payloads: Vec<Vec<u8>>) -> impl Strategy<Value = String> {
    // The varint encoding of `u64::MAX`, which an edit may insert.
    let number = [&[0xff; 9][..], &[1]].concat();
    let bytes = prop_oneof![
        19 => edited(valid_payloads, 12, Just(number)),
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
fn no_link_causes_a_panic_and_a_sample_of_the_opened_runs_is_usable() {
    let count = number("PAXOS_LINKS").unwrap_or(scaled(10_000));
    let count = u32::try_from(count).expect("PAXOS_LINKS fits in a u32");
    let each = count / THREADS as u32;
    let valid_payloads = &valid_payloads();
    let read: u32 = thread::scope(|scope| {
        let parts: Vec<_> = (0..THREADS)
            .map(|part| scope.spawn(move || fuzz(each, SEED + part, valid_payloads)))
            .collect();
        parts.into_iter().map(|part| part.join().unwrap()).sum()
    });
    println!("{count} links: {read} read");
    assert!(
        read > count / 100 && read < count - count / 100,
        "between 1% and 99% of the links must open"
    );
}

/// Tries `count` generated links and returns how many of them opened.
fn fuzz(count: u32, seed: u64, valid_payloads: &[Vec<u8>]) -> u32 {
    let read = Cell::new(0_u32);
    try_all(count, seed, &links(valid_payloads.to_vec()), |link| {
        match Run::from_link(&link) {
            Err(why) => {
                let fits = why.0.starts_with("the link") && why.0.len() < 500;
                prop_assert!(fits && !why.0.contains('\n'), "{why}");
            }
            Ok(run) => {
                read.set(read.get() + 1);
                if read.get().is_multiple_of(16) {
                    assert_usable(run, &link);
                }
            }
        }
        Ok(())
    });
    read.get()
}

/// Asserts that the run round-trips through a link, and that every branch can be shown and continued.
fn assert_usable(run: Run, what: &str) {
    let again = run.to_link();
    let back = Run::from_link(&again).unwrap_or_else(|why| panic!("{what}: {why}"));
    assert_eq!(back.to_link(), again, "{what}");
    sample_runs::assert_same_run(&back, &run);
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

/// Returns the payloads of valid links, without their version and checksum.
fn valid_payloads() -> Vec<Vec<u8>> {
    let link_of = |run: Run| run.to_link();
    let links = [
        link_of(sample_runs::custom_cluster()),
        link_of(sample_runs::hello()),
        link_of(sample_runs::broken_rules()),
        link_of(sample_runs::uneven_quorums()),
        link_of(sample_runs::branches()),
        link_of(sample_runs::messages()),
        link_of(sample_runs::crowd(30)),
        link_of(sample_runs::hundred_commands("duel")),
        link_of(sample_runs::hundred_commands("rough-network")),
    ];
    let payload = |link: &String| {
        let bytes = BASE64URL_NOPAD.decode(&link.as_bytes()[1..]).unwrap();
        bytes[..bytes.len() - 2].to_vec()
    };
    links.iter().map(payload).collect()
}

/// Encodes any payload as a version 1 link with a correct checksum.
fn link(bytes: &[u8]) -> String {
    // The checksum is the 32-bit FNV-1a hash, folded to 16 bits.
    let sum = bytes.iter().fold(0x811c_9dc5_u32, |sum, byte| {
        (sum ^ u32::from(*byte)).wrapping_mul(0x0100_0193)
    });
    let sum = ((sum >> 16) as u16 ^ sum as u16).to_be_bytes();
    format!("1{}", BASE64URL_NOPAD.encode(&[bytes, &sum].concat()))
}

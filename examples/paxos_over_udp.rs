//! A small Paxos of its own, over UDP on this machine, that logs what it does for `paxos conform`.
//!
//! ```sh
//! cargo run --example paxos_over_udp > log.jsonl
//! cargo run -- conform log.jsonl
//! cargo run --example paxos_over_udp -- --bug hides-vote | cargo run -- conform -
//! ```
//!
//! It uses nothing of this package. Three acceptors and two proposers decide one key after the other, and a third of
//! all datagrams is lost. Each of three bugs can be planted.

use std::collections::HashMap;
use std::io::{self, Write};
use std::net::{SocketAddr, UdpSocket};
use std::sync::Mutex;
use std::thread;
use std::time::Duration;

/// How many decisions are made.
const KEYS: u32 = 60;
/// How often a proposer tries at most to get one made.
const TRIES: u32 = 6;
/// How long a proposer waits for answers.
const PATIENCE: Duration = Duration::from_millis(4);

/// What can be wrong.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Bug {
    /// An acceptor promises, and does not say what it voted for.
    HidesVote,
    /// An acceptor votes in any ballot.
    IgnoresPromise,
    /// A proposer asks for its own value, whatever acceptors report.
    Insists,
}

impl Bug {
    /// The bug with this name.
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "hides-vote" => Some(Bug::HidesVote),
            "ignores-promise" => Some(Bug::IgnoresPromise),
            "insists" => Some(Bug::Insists),
            _ => None,
        }
    }
}

/// A round and who proposes in it; the first decides, and then the name.
type Ballot = (u32, String);

fn main() -> io::Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let bug = match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [] => None,
        ["--bug", name] if Bug::named(name).is_some() => Bug::named(name),
        _ => {
            eprintln!("usage: paxos_over_udp [--bug hides-vote|ignores-promise|insists]");
            std::process::exit(2);
        }
    };
    run(bug, &Mutex::new(io::stdout()))
}

/// Decides all keys, and writes the log.
pub fn run(bug: Option<Bug>, log: &Mutex<impl Write + Send>) -> io::Result<()> {
    writeln!(
        log.lock().unwrap(),
        r#"{{"paxos":1,"acceptors":["A","B","C"],"complete":true,"protocol":"paxos"}}"#
    )?;
    let mut acceptors = Vec::new();
    for name in ["A", "B", "C"] {
        acceptors.push((name, UdpSocket::bind("127.0.0.1:0")?));
    }
    let addresses: Vec<SocketAddr> = acceptors
        .iter()
        .map(|(_, socket)| socket.local_addr())
        .collect::<io::Result<_>>()?;
    thread::scope(|scope| {
        let servers: Vec<_> = acceptors
            .into_iter()
            .map(|(name, socket)| scope.spawn(move || accept(name, &socket, bug, log)))
            .collect();
        let clients: Vec<_> = ["P", "Q"]
            .map(|name| {
                let addresses = &addresses;
                scope.spawn(move || propose(name, addresses, bug, log))
            })
            .into_iter()
            .collect();
        let ended = clients
            .into_iter()
            .try_for_each(|client| client.join().unwrap());
        // An acceptor ends when it is told to.
        let socket = UdpSocket::bind("127.0.0.1:0")?;
        for address in &addresses {
            socket.send_to(b"end", address)?;
        }
        let served = servers
            .into_iter()
            .try_for_each(|server| server.join().unwrap());
        ended.and(served)
    })
}

/// An acceptor: for each key it keeps what it has promised, and its last vote.
fn accept(
    name: &str,
    socket: &UdpSocket,
    bug: Option<Bug>,
    log: &Mutex<impl Write>,
) -> io::Result<()> {
    let mut promised: HashMap<String, Ballot> = HashMap::new();
    let mut votes: HashMap<String, (Ballot, String)> = HashMap::new();
    let mut buffer = [0; 200];
    loop {
        let (length, from) = socket.recv_from(&mut buffer)?;
        let text = String::from_utf8_lossy(&buffer[..length]).into_owned();
        let words: Vec<&str> = text.split(' ').collect();
        let [kind, key, round, proposer, ref value @ ..] = words[..] else {
            return Ok(());
        };
        let ballot = (round.parse().unwrap(), proposer.to_owned());
        let known = promised.get(key);
        let shown = format!(r#""key":"{key}","ballot":[{round},"{proposer}"]"#);
        if kind == "prepare" && known.is_none_or(|known| ballot > *known) {
            let vote = votes.get(key).filter(|_| bug != Some(Bug::HidesVote));
            let reported = vote.map_or("null".into(), |((round, proposer), value)| {
                format!(r#"{{"ballot":[{round},"{proposer}"],"value":"{value}"}}"#)
            });
            // Before it is said: what was said and not logged would look like a bug.
            writeln!(
                log.lock().unwrap(),
                r#"{{"node":"{name}","step":"promise",{shown},"vote":{reported}}}"#
            )?;
            let vote = vote.map_or(String::new(), |((round, proposer), value)| {
                format!(" {round} {proposer} {value}")
            });
            socket.send_to(
                format!("promise {key} {} {}{vote}", ballot.0, ballot.1).as_bytes(),
                from,
            )?;
            promised.insert(key.into(), ballot);
        } else if kind == "accept"
            && (known.is_none_or(|known| ballot >= *known) || bug == Some(Bug::IgnoresPromise))
        {
            let value = value[0];
            writeln!(
                log.lock().unwrap(),
                r#"{{"node":"{name}","step":"accept",{shown},"value":"{value}"}}"#
            )?;
            socket.send_to(
                format!("accepted {key} {} {}", ballot.0, ballot.1).as_bytes(),
                from,
            )?;
            votes.insert(key.into(), (ballot.clone(), value.into()));
            promised.insert(key.into(), ballot);
        }
    }
}

/// A proposer: it tries to get a value of its own chosen for each key.
fn propose(
    name: &str,
    acceptors: &[SocketAddr],
    bug: Option<Bug>,
    log: &Mutex<impl Write>,
) -> io::Result<()> {
    let socket = UdpSocket::bind("127.0.0.1:0")?;
    socket.set_read_timeout(Some(PATIENCE))?;
    let mut chance = u64::from(name.as_bytes()[0]) * 0x9e37_79b9;
    let mut ask = |message: String| -> io::Result<Vec<Vec<String>>> {
        for address in acceptors {
            // Xorshift: a third of the datagrams is lost.
            chance ^= chance << 13;
            chance ^= chance >> 7;
            chance ^= chance << 17;
            if chance % 3 != 0 {
                socket.send_to(message.as_bytes(), address)?;
            }
        }
        // What answers the question is about its key and its ballot.
        let about = message
            .split(' ')
            .skip(1)
            .take(3)
            .collect::<Vec<_>>()
            .join(" ");
        let kind = if message.starts_with("prepare") {
            "promise"
        } else {
            "accepted"
        };
        let (mut answers, mut buffer) = (Vec::new(), [0; 200]);
        while answers.len() < acceptors.len() {
            let Ok((length, _)) = socket.recv_from(&mut buffer) else {
                break;
            };
            let text = String::from_utf8_lossy(&buffer[..length]).into_owned();
            if text.starts_with(&format!("{kind} {about}")) {
                answers.push(text.split(' ').skip(4).map(str::to_owned).collect());
            }
        }
        Ok(answers)
    };
    for key in 0..KEYS {
        for round in 1..=TRIES {
            let promises = ask(format!("prepare k{key} {round} {name}"))?;
            if promises.len() < 2 {
                continue;
            }
            // The vote of the highest ballot binds whoever comes later.
            let votes = promises
                .iter()
                .filter(|vote| vote.len() == 3 && bug != Some(Bug::Insists));
            let highest =
                votes.max_by_key(|vote| (vote[0].parse::<u32>().unwrap(), vote[1].clone()));
            let value = highest.map_or(format!("{name}{key}"), |vote| vote[2].clone());
            if ask(format!("accept k{key} {round} {name} {value}"))?.len() >= 2 {
                writeln!(
                    log.lock().unwrap(),
                    r#"{{"node":"{name}","step":"learn","key":"k{key}","value":"{value}"}}"#
                )?;
                break;
            }
        }
    }
    Ok(())
}

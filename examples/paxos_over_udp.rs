//! A small, independent Paxos over UDP on this machine, which writes a trace of its steps for `paxos conform` to
//! validate.
//!
//! ```sh
//! cargo run --example paxos_over_udp > log.jsonl
//! cargo run -- conform log.jsonl
//! cargo run --example paxos_over_udp -- --bug hides-vote | cargo run -- conform -
//! ```
//!
//! It uses no code from this package. Three acceptors and two proposers choose a value for one key after another, and a
//! third of all requests are lost. `--bug` plants one of three bugs. The proposers alternate phase by phase, so they
//! compete for every key in the same way on every machine.

use std::collections::HashMap;
use std::io::{self, Write};
use std::net::{SocketAddr, UdpSocket};
use std::sync::Mutex;
use std::thread;
use std::time::Duration;

/// The number of keys to decide.
const KEYS: u32 = 60;
/// The maximum number of ballots that a proposer tries for one key.
const TRIES: u32 = 6;
/// How long a proposer waits for a reply. Acceptors also send refusals, so this expires only if the system drops a
/// packet.
const TIMEOUT: Duration = Duration::from_secs(1);

/// A bug that can be planted.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Bug {
    /// An acceptor promises without reporting its vote.
    HidesVote,
    /// An acceptor votes in any ballot.
    IgnoresPromise,
    /// A proposer proposes its own value, whatever the acceptors report.
    Insists,
}

impl Bug {
    /// Looks up a bug by its name on the command line.
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "hides-vote" => Some(Bug::HidesVote),
            "ignores-promise" => Some(Bug::IgnoresPromise),
            "insists" => Some(Bug::Insists),
            _ => None,
        }
    }
}

/// A round and a proposer's name. Ballots compare by round first.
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

/// Runs Paxos for all keys, and writes the trace.
pub fn run(bug: Option<Bug>, trace: &Mutex<impl Write + Send>) -> io::Result<()> {
    writeln!(
        trace.lock().unwrap(),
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
            .map(|(name, socket)| scope.spawn(move || accept(name, &socket, bug, trace)))
            .collect();
        let ended = compete(&addresses, bug, trace);
        // Stop the acceptors, each of which returns on any message that is not a request.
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

/// Runs an acceptor, which stores a promise and its last vote for each key.
fn accept(
    name: &str,
    socket: &UdpSocket,
    bug: Option<Bug>,
    trace: &Mutex<impl Write>,
) -> io::Result<()> {
    let mut promised: HashMap<String, Ballot> = HashMap::new();
    let mut votes: HashMap<String, (Ballot, String)> = HashMap::new();
    let mut buffer = [0; 200];
    loop {
        let (length, from) = socket.recv_from(&mut buffer)?;
        let text = String::from_utf8_lossy(&buffer[..length]).into_owned();
        let words: Vec<&str> = text.split(' ').collect();
        // A request is `prepare KEY ROUND PROPOSER` or `accept KEY ROUND PROPOSER VALUE`.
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
            // Write the trace before sending: a message that was sent but not traced would look like a bug.
            writeln!(
                trace.lock().unwrap(),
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
                trace.lock().unwrap(),
                r#"{{"node":"{name}","step":"accept",{shown},"value":"{value}"}}"#
            )?;
            socket.send_to(
                format!("accepted {key} {} {}", ballot.0, ballot.1).as_bytes(),
                from,
            )?;
            votes.insert(key.into(), (ballot.clone(), value.into()));
            promised.insert(key.into(), ballot);
        } else {
            socket.send_to(format!("refusal {key} {round} {proposer}").as_bytes(), from)?;
        }
    }
}

/// Runs two proposers, which each try to get their own value chosen for every key.
fn compete(
    acceptors: &[SocketAddr],
    bug: Option<Bug>,
    trace: &Mutex<impl Write>,
) -> io::Result<()> {
    let mut proposers = [
        Proposer::new("P", acceptors)?,
        Proposer::new("Q", acceptors)?,
    ];
    for key in 0..KEYS {
        let mut undecided: Vec<&mut Proposer> = proposers.iter_mut().collect();
        for round in 1..=TRIES {
            let values = undecided.iter_mut().map(|it| it.prepare(key, round, bug));
            let values = values.collect::<io::Result<Vec<_>>>()?;
            for (proposer, value) in std::mem::take(&mut undecided).into_iter().zip(values) {
                match value {
                    Some(value) if proposer.accept(key, round, &value)? => writeln!(
                        trace.lock().unwrap(),
                        r#"{{"node":"{}","step":"learn","key":"k{key}","value":"{value}"}}"#,
                        proposer.name
                    )?,
                    _ => undecided.push(proposer),
                }
            }
        }
    }
    Ok(())
}

struct Proposer<'a> {
    name: &'a str,
    acceptors: &'a [SocketAddr],
    socket: UdpSocket,
    /// The state of the xorshift generator that decides which requests are lost.
    chance: u64,
}

impl<'a> Proposer<'a> {
    fn new(name: &'a str, acceptors: &'a [SocketAddr]) -> io::Result<Self> {
        let socket = UdpSocket::bind("127.0.0.1:0")?;
        socket.set_read_timeout(Some(TIMEOUT))?;
        let chance = u64::from(name.as_bytes()[0]) * 0x9e37_79b9;
        Ok(Self {
            name,
            acceptors,
            socket,
            chance,
        })
    }

    /// Phase 1. Returns the value to propose, if a majority promises.
    fn prepare(&mut self, key: u32, round: u32, bug: Option<Bug>) -> io::Result<Option<String>> {
        let promises = self.ask(&format!("prepare k{key} {round} {}", self.name))?;
        // Adopt the value of the highest reported vote, if there is one. A reported vote has three words: its round,
        // its proposer and its value.
        let votes = promises
            .iter()
            .filter(|vote| vote.len() == 3 && bug != Some(Bug::Insists));
        let highest = votes.max_by_key(|vote| (vote[0].parse::<u32>().unwrap(), vote[1].clone()));
        let value = highest.map_or(format!("{}{key}", self.name), |vote| vote[2].clone());
        Ok((promises.len() >= 2).then_some(value))
    }

    /// Phase 2. Returns whether a majority votes.
    fn accept(&mut self, key: u32, round: u32, value: &str) -> io::Result<bool> {
        let votes = self.ask(&format!("accept k{key} {round} {} {value}", self.name))?;
        Ok(votes.len() >= 2)
    }

    /// Broadcasts a request, and waits for the replies. For each reply that is not a refusal, returns the words that
    /// follow its ballot.
    fn ask(&mut self, request: &str) -> io::Result<Vec<Vec<String>>> {
        let mut awaited = 0;
        for address in self.acceptors {
            self.chance ^= self.chance << 13;
            self.chance ^= self.chance >> 7;
            self.chance ^= self.chance << 17;
            if !self.chance.is_multiple_of(3) {
                self.socket.send_to(request.as_bytes(), address)?;
                awaited += 1;
            }
        }
        let request: Vec<&str> = request.split(' ').collect();
        let grant = match request[0] {
            "prepare" => "promise",
            _ => "accepted",
        };
        let (mut replies, mut buffer) = (Vec::new(), [0; 200]);
        for _ in 0..awaited {
            let Ok((length, _)) = self.socket.recv_from(&mut buffer) else {
                break;
            };
            let text = String::from_utf8_lossy(&buffer[..length]);
            let reply: Vec<&str> = text.split(' ').collect();
            // A reply repeats the key and the ballot of its request.
            if reply[0] == grant && reply[1..4] == request[1..4] {
                replies.push(reply[4..].iter().map(|&word| word.to_owned()).collect());
            }
        }
        Ok(replies)
    }
}

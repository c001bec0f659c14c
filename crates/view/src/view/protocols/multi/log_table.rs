//! The replicated log as a table, with a column for each slot and a row for each server.

use std::sync::Arc;

use crate::base::i18n::sentences;
use crate::base::{Ballot, ProcessId, Value, Vote, t};
use crate::protocol::multi::{NOOP, Node, Phase, Replica, Request, Slot, Store};
use crate::protocol::{AnyMessage, Invariant, Kind};
use crate::simulation::{Cluster, Envelope, MessageId};

/// The table of a replicated log at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct LogTable {
    /// The columns, one per slot. If there are too many, only the last ones are included, except that `newest` may show
    /// an older slot in the first column.
    pub slots: Vec<Column>,
    /// The rows, one per server, except for the servers that left the cluster before the first slot shown.
    pub rows: Vec<Row>,
    /// The clients.
    pub clients: Vec<Client>,
}

/// A client.
#[derive(Clone, Debug, PartialEq)]
pub struct Client {
    /// The client's id.
    pub id: ProcessId,
    /// Whether it is running.
    pub up: bool,
    /// The messages in flight from it and to it.
    pub messages: Vec<Chip>,
}

/// The column of a slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The slot's number, from 1.
    pub slot: u32,
    /// The command that is chosen in it, whether or not any server knows that.
    pub chosen: Option<Value>,
    /// Whether nothing is chosen in it although a later slot is chosen.
    pub is_gap: bool,
}

/// The row of a server.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The server's id.
    pub id: ProcessId,
    /// Whether it is running.
    pub up: bool,
    /// The ballot in which the server leads or is a candidate, and whether it has a quorum of promises. This is `None`
    /// for any other server, and once it has heard of a higher ballot.
    pub leads: Option<(Ballot, bool)>,
    /// The ballot that it has promised, which covers all slots.
    pub promised: Option<Ballot>,
    /// The server's state in each slot that is shown.
    pub cells: Vec<Cell>,
    /// The keys and values of its store.
    pub numbers: Vec<(String, i64)>,
    /// The number of slots that it has executed, or `None` if it is not a replica.
    pub executed: Option<u32>,
    /// The first slot that it does not know to be chosen, if it knows that a later one is.
    pub waits_for: Option<u32>,
    /// The messages in flight between servers that concern no slot: requests to it and replies from it.
    pub messages: Vec<Chip>,
}

/// One server's state of one slot.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cell {
    /// The slot's progress at this server.
    pub state: State,
    /// The vote that it knows to be chosen, or else its own vote.
    pub vote: Option<Vote>,
    /// The messages in flight about this slot: requests to this server and replies from it.
    pub messages: Vec<Chip>,
}

/// The progress of a slot at one server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    /// The server has neither voted nor learned a command.
    #[default]
    Empty,
    /// The server has voted.
    Voted,
    /// The server knows the chosen command.
    Chosen,
    /// The server has executed the chosen command.
    Executed,
}

impl State {
    /// Returns its symbol in a cell.
    pub fn sign(self) -> &'static str {
        match self {
            State::Empty => "",
            State::Voted => "◇",
            State::Chosen => "◆",
            State::Executed => "✓",
        }
    }

    /// Returns its name, which is also its CSS class.
    pub fn name(self) -> &'static str {
        match self {
            State::Empty => "empty",
            State::Voted => "voted",
            State::Chosen => "chosen",
            State::Executed => "executed",
        }
    }
}

/// A *chip*: a small label in the table that stands for the messages in flight with the same kind, ballot and sender.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    /// The id of the first of these messages.
    pub id: MessageId,
    /// Their kind.
    pub kind: Kind,
    /// Their ballot.
    pub ballot: Option<Ballot>,
    /// Their sender.
    pub from: ProcessId,
    /// Their receivers.
    pub to: Vec<ProcessId>,
}

/// Abbreviates one of a workload's commands, which are all alike, to its number and its operation: "#2 add". After the
/// operation, the number would read as its argument. Reads are counted apart from writes, so a read stays whole: a
/// number in front would seem out of order.
#[doc(hidden)]
pub fn numbered(command: &str, number: &str) -> String {
    if matches!(Request::parse(command), Ok(Request::Get(_))) {
        return match number {
            "1" => command.into(),
            _ => format!("{command} #{number}"),
        };
    }
    format!(
        "#{number} {}",
        command.split(' ').next().unwrap_or_default()
    )
}

/// Returns the vote that a server's cell shows, given the one that it has `learned` or cast, and whether that is the
/// server's own. A conflict is between votes, so there a learned command must not hide one.
#[doc(hidden)]
pub fn shown_vote(cluster: &Cluster, id: ProcessId, slot: u32, learned: Vote) -> (Vote, bool) {
    let node = cluster.process(id).and_then(|it| it.node.multi());
    let own = node.and_then(|node| node.acceptor.as_ref()?.vote(slot));
    let own = own.filter(|own| own.value == learned.value || cluster.has_conflict_in(slot));
    (own.unwrap_or(learned), own.is_some())
}

/// Returns whether a server is down and has lost its votes. Its row is then empty.
#[doc(hidden)]
pub fn has_lost_disk(cluster: &Cluster, id: ProcessId) -> bool {
    cluster.process(id).is_some_and(|process| {
        let acceptor = process.node.multi().and_then(|it| it.acceptor.as_ref());
        !process.up && process.has_lost_state() && acceptor.is_some_and(|it| it.votes().is_empty())
    })
}

/// Splits a command into the text that a cell shows, and the " #n" suffix that distinguishes equal commands. A
/// membership change is abbreviated: "A → D", "+ D" or "− A".
#[doc(hidden)]
pub fn in_cell(cluster: &Cluster, value: Value) -> (String, &str) {
    const SHORT: [(&str, &str); 4] = [
        ("replace ", ""),
        (" with ", " → "),
        ("add server", "+"),
        ("remove server", "−"),
    ];
    let command = &**cluster.text(value);
    let is_number = |at: &usize| command[at + 2..].bytes().all(|it| it.is_ascii_digit());
    let end = command.rfind(" #").filter(is_number);
    let (words, number) = command.split_at(end.unwrap_or(command.len()));
    let is_change = cluster.membership().is_some_and(|all| all.is_change(value));
    let short = SHORT.iter().filter(|_| is_change);
    let abbreviate = |text: String, (long, short): &(&str, &str)| text.replacen(long, short, 1);
    (short.fold(words.into(), abbreviate), number)
}

/// Returns a command as one text, for a cell of an exported picture.
pub(super) fn in_picture(cluster: &Cluster, value: Value) -> String {
    let (words, number) = in_cell(cluster, value);
    if cluster.is_workload_command(&words) {
        return numbered(&words, number.strip_prefix(" #").unwrap_or("1"));
    }
    words
}

impl LogTable {
    /// Builds the table with at most `most` columns. Returns `None` if the cluster has no replicated log.
    pub fn of(cluster: &Cluster, most: usize) -> Option<Self> {
        // Include the first unused slot, where the next command will go.
        let mut table = Self::of_slots(cluster, ending(slots_in_use(cluster) + 1, most))?;
        let done = table.rows.iter().map(|row| {
            let node = cluster.process(row.id).and_then(|its| its.node.multi());
            node.and_then(|node| node.replica.as_ref())
                .map_or(&[][..], Replica::done)
        });
        let numbers = numbers(cluster.values(), &done.collect::<Vec<_>>());
        for (row, numbers) in table.rows.iter_mut().zip(numbers) {
            row.numbers = numbers;
        }
        Some(table)
    }

    /// Builds the table of the newest slots, with every [`Row::numbers`] empty.
    ///
    /// The first column shows an older slot instead if one matters more: the first slot with two chosen commands, or
    /// else the first slot that is not chosen, because all later slots wait for it.
    pub fn newest(cluster: &Cluster, most: usize) -> Option<Self> {
        // Add a column for the next, empty slot only if the table has more than four columns, or if a new set of
        // acceptors starts in that slot.
        let used = slots_in_use(cluster);
        let starts_configuration = cluster
            .membership()
            .is_some_and(|all| used > 0 && all.at(used + 1).from > used);
        let mut slots = ending(used + u32::from(most > 4 || starts_configuration), most);
        let open = (1..slots[0]).find(|slot| cluster.chosen_in(*slot).is_none());
        let conflict = cluster
            .failure(Invariant::Agreement)
            .and_then(|_| (1..slots[0]).find(|slot| cluster.has_conflict_in(*slot)));
        slots[0] = conflict.or(open).unwrap_or(slots[0]);
        Self::of_slots(cluster, slots)
    }

    fn of_slots(cluster: &Cluster, slots: Vec<u32>) -> Option<Self> {
        let all = cluster
            .processes()
            .filter_map(|(id, process)| Some((id, process.up, process.node.multi()?)));
        let (clients, mut nodes): (Vec<_>, Vec<_>) =
            all.partition(|(.., node)| node.client.is_some());
        if nodes.is_empty() {
            return None;
        }
        let columns = slots.into_iter().map(|slot| Column {
            slot,
            chosen: cluster.chosen_in(slot).map(|vote| vote.value),
            is_gap: false,
        });
        let mut slots: Vec<Column> = columns.collect();
        let behind = slots.iter().rposition(|column| column.chosen.is_some());
        for column in slots.iter_mut().take(behind.unwrap_or(0)) {
            column.is_gap = column.chosen.is_none();
        }
        nodes.retain(|&(id, ..)| {
            !cluster
                .membership()
                .is_some_and(|all| all.has_left(id, slots[0].slot))
        });
        let row = |(id, up, node)| {
            let mut row = row(id, up, node, &slots);
            if has_lost_disk(cluster, id) {
                row.cells.fill(Cell::default());
                row.executed = row.executed.map(|_| 0);
            }
            row
        };
        let mut rows: Vec<Row> = nodes.into_iter().map(row).collect();
        let clients = clients.into_iter().map(|(id, up, _)| Client {
            id,
            up,
            messages: Vec::new(),
        });
        let mut clients: Vec<Client> = clients.collect();
        for envelope in cluster.under_way() {
            let ends = [envelope.from, envelope.to];
            match clients.iter_mut().find(|client| ends.contains(&client.id)) {
                Some(client) => add_to_chips(&mut client.messages, envelope),
                None => place(&mut rows, envelope, &slots),
            }
        }
        Some(Self {
            slots,
            rows,
            clients,
        })
    }
}

impl LogTable {
    /// Returns whether a cell shows a violation: a command that its replica executed twice, or a slot that has two
    /// commands. `place` is the index of the cell's column.
    pub fn is_wrong(&self, row: &Row, place: usize, cluster: &Cluster) -> bool {
        if cluster.has_conflict_in(self.slots[place].slot) {
            return row.cells[place].vote.is_some();
        }
        // Compare only commands that a server knows to be chosen, because mere votes may differ without a violation.
        let decided = |cell: &Cell| Some(cell.vote.filter(|_| cell.state != State::Voted)?.value);
        let Some(command) = decided(&row.cells[place]) else {
            return false;
        };
        let mut known = self
            .rows
            .iter()
            .filter_map(|row| decided(&row.cells[place]));
        let runs = |cell: &&Cell| cell.state == State::Executed && decided(cell) == Some(command);
        let is_repeated = cluster.failure(Invariant::ExactlyOnce).is_some()
            && command != NOOP
            && row.cells.iter().filter(runs).count() > 1;
        is_repeated
            || known.any(|other| other != command)
            || self.slots[place]
                .chosen
                .is_some_and(|first| first != command)
    }

    /// Returns one or two sentences that say which of its slots are chosen.
    pub fn says(&self) -> String {
        progress(
            self.slots
                .iter()
                .map(|column| (column.slot, column.chosen.is_some())),
        )
    }
}

/// Returns at most `most` consecutive slots that end with `last`. A short log is padded to four slots.
#[doc(hidden)]
pub fn ending(last: u32, most: usize) -> Vec<u32> {
    let most = u32::try_from(most.max(1)).unwrap_or(u32::MAX);
    let last = last.max(most.min(4));
    (last.saturating_sub(most) + 1..=last).collect()
}

/// Describes some slots of a log, given in order, each with whether it is chosen.
pub(super) fn progress(slots: impl Iterator<Item = (u32, bool)>) -> String {
    let (mut slots, mut whole) = (slots.peekable(), 0);
    let first = slots.peek().map_or(1, |(slot, _)| *slot);
    while slots.next_if_eq(&(first + whole, true)).is_some() {
        whole += 1;
    }
    let begins = match whole {
        0 if first == 1 => t!("Nothing is chosen yet.").into(),
        0 => t!("Slot {first} is not chosen yet."),
        1 => t!("Slot {first} is chosen."),
        _ => t!(
            "Slots {first} to {last} are chosen.",
            last = first + whole - 1
        ),
    };
    let Some((gap, _)) = slots.find(|(_, is_chosen)| !is_chosen) else {
        return begins;
    };
    let Some((slot, _)) = slots.find(|(_, is_chosen)| *is_chosen) else {
        return begins;
    };
    let waits = t!("Slot {slot} is chosen but must wait for slot {gap}.");
    if whole == 0 {
        waits
    } else {
        sentences([begins, waits])
    }
}

/// Returns the highest slot that any server has heard of.
pub fn slots_in_use(cluster: &Cluster) -> u32 {
    let nodes = cluster
        .processes()
        .filter_map(|(_, process)| process.node.multi());
    let known = nodes.map(|node| {
        let voted = node.acceptor.as_ref().map_or(0, |its| its.votes().len());
        voted.max(node.replica.as_ref().map_or(0, |its| its.slots().len()))
    });
    known.max().unwrap_or(0) as u32
}

fn row(id: ProcessId, up: bool, node: &Node, slots: &[Column]) -> Row {
    let replica = node.replica.as_ref();
    let leads = node
        .leader
        .as_ref()
        .filter(|leader| !leader.is_outdone())
        .and_then(|leader| match leader.phase() {
            Phase::Idle => None,
            Phase::Preparing { ballot, .. } => Some((*ballot, false)),
            Phase::Leading { ballot, .. } => Some((*ballot, true)),
        });
    let chosen = replica.map_or(0, Replica::chosen);
    let behind = replica.map_or(&[][..], |replica| &replica.slots()[chosen as usize..]);
    let waits = behind.iter().any(|slot| matches!(slot, Slot::Chosen(..)));
    Row {
        id,
        up,
        leads,
        promised: node
            .acceptor
            .as_ref()
            .and_then(|acceptor| acceptor.promised()),
        cells: slots.iter().map(|column| cell(node, column.slot)).collect(),
        numbers: Vec::new(),
        executed: replica.map(Replica::executed),
        waits_for: waits.then_some(chosen + 1),
        messages: Vec::new(),
    }
}

fn cell(node: &Node, slot: u32) -> Cell {
    let vote = node
        .acceptor
        .as_ref()
        .and_then(|acceptor| acceptor.vote(slot));
    let known = node.replica.as_ref().map(Replica::slots);
    let (state, vote) = match known.and_then(|slots| slots.get(slot as usize - 1)) {
        Some(Slot::Chosen(vote, true)) => (State::Executed, Some(*vote)),
        Some(Slot::Chosen(vote, false)) => (State::Chosen, Some(*vote)),
        _ if vote.is_some() => (State::Voted, vote),
        _ => (State::Empty, None),
    };
    Cell {
        state,
        vote,
        messages: Vec::new(),
    }
}

/// Returns each replica's store, given the commands that it has executed. One replica's commands are usually a prefix
/// of another's, so the replicas are processed from shortest to longest, and each continues from the previous store if
/// it can.
fn numbers(values: &[Arc<str>], done: &[&[Value]]) -> Vec<Vec<(String, i64)>> {
    let mut by_length: Vec<usize> = (0..done.len()).collect();
    by_length.sort_by_cached_key(|place| done[*place].len() as u64);
    let mut numbers = vec![Vec::new(); done.len()];
    let (mut store, mut before) = (Store::default(), &[][..]);
    for place in by_length {
        let rest = done[place].strip_prefix(before).unwrap_or_else(|| {
            store = Store::default();
            done[place]
        });
        for value in rest {
            let text = values.get(value.0 as usize);
            // A value that is not a valid command has no effect.
            if let Some(Ok(request)) = text.map(|text| Request::parse(text)) {
                store.apply(&request);
            }
        }
        before = done[place];
        let all = store.all();
        numbers[place] = all.map(|(key, number)| (key.to_owned(), number)).collect();
    }
    numbers
}

/// Adds a message to the row of the server that it concerns: the receiver of a request, or the sender of a reply.
fn place(rows: &mut [Row], envelope: &Envelope, slots: &[Column]) {
    let answers = envelope.message.kind().is_answer();
    let server = if answers { envelope.from } else { envelope.to };
    let Some(row) = rows.iter_mut().find(|row| row.id == server) else {
        return;
    };
    let chips = match envelope.message.slot() {
        None => &mut row.messages,
        Some(slot) => match slots.iter().position(|column| column.slot == slot) {
            Some(place) => &mut row.cells[place].messages,
            None => return,
        },
    };
    add_to_chips(chips, envelope);
}

/// Adds a message to the chip with the same kind, ballot and sender, or to a new one.
fn add_to_chips(chips: &mut Vec<Chip>, envelope: &Envelope) {
    let ballot = AnyMessage::ballot(&envelope.message);
    let kind = envelope.message.kind();
    let like =
        |chip: &&mut Chip| (chip.kind, chip.ballot, chip.from) == (kind, ballot, envelope.from);
    match chips.iter_mut().find(like) {
        Some(chip) => chip.to.push(envelope.to),
        None => chips.push(Chip {
            id: envelope.id,
            kind,
            ballot,
            from: envelope.from,
            to: vec![envelope.to],
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;
    use crate::simulation::Millis;

    fn table(id: &str, at: u64) -> LogTable {
        let mut cluster = built_in(id).unwrap().cluster().unwrap();
        cluster.run_until(Millis(at), &mut Vec::new());
        LogTable::of(&cluster, 8).unwrap()
    }

    fn states(row: &Row) -> Vec<&'static str> {
        row.cells.iter().map(|cell| cell.state.name()).collect()
    }

    #[test]
    fn a_part_of_a_log_is_described_by_its_own_slots() {
        assert_eq!(
            progress((5..=8).map(|slot| (slot, true))),
            "Slots 5 to 8 are chosen."
        );
        assert_eq!(
            progress((5..=7).map(|slot| (slot, slot != 6))),
            "Slot 5 is chosen. Slot 7 is chosen but must wait for slot 6."
        );
    }

    #[test]
    fn table_shows_a_gap_and_the_replica_that_waits_for_it() {
        let table = table("log-gap", 420);
        assert_eq!(
            states(&table.rows[0]),
            ["executed", "voted", "voted", "empty"]
        );
        assert_eq!(
            states(&table.rows[1]),
            ["executed", "empty", "chosen", "empty"]
        );
        assert!(!table.rows[0].up);
        assert_eq!(table.rows[1].waits_for, Some(2));
        let gaps: Vec<bool> = table.slots.iter().map(|slot| slot.is_gap).collect();
        assert_eq!(gaps, [false, true, false, false]);
        let says = "Slot 1 is chosen. Slot 3 is chosen but must wait for slot 2.";
        assert_eq!(table.says(), says);
    }

    #[test]
    fn request_is_shown_in_its_receivers_row() {
        let table = table("log-one-leader", 420);
        let cell = &table.rows[1].cells[1];
        assert_eq!(cell.messages[0].kind, Kind::Accept);
        assert!(
            table.rows[0]
                .leads
                .is_some_and(|(_, has_promises)| has_promises)
        );
        let table = self::table("log-one-leader", 20);
        assert_eq!(table.rows[2].messages[0].kind, Kind::Prepare);
    }

    #[test]
    fn replicas_end_with_the_same_store() {
        let table = table("log-pipelining", 10_000);
        for row in &table.rows {
            assert_eq!(row.numbers, [(String::from("x"), 7)]);
            assert_eq!((row.executed, row.waits_for), (Some(4), None));
        }
    }

    #[test]
    fn long_log_shows_its_last_slots() {
        let cluster = built_in("log-pipelining").unwrap().cluster();
        let mut cluster = cluster.unwrap();
        cluster.run_until(Millis(10_000), &mut Vec::new());
        let table = LogTable::of(&cluster, 2).unwrap();
        assert_eq!(table.slots[0].slot, 4);
        let paxos = built_in("hello").unwrap().cluster().unwrap();
        assert_eq!(LogTable::of(&paxos, 8), None);
    }

    #[test]
    fn a_gap_stays_in_view_until_it_is_filled() {
        let mut cluster = built_in("log-gap").unwrap().cluster().unwrap();
        let mut shown = |at| {
            cluster.run_until(Millis(at), &mut Vec::new());
            let slots = LogTable::newest(&cluster, 2).unwrap().slots;
            slots.iter().map(|column| column.slot).collect::<Vec<_>>()
        };
        assert_eq!([shown(0), shown(620), shown(700)], [[1, 2], [2, 4], [3, 4]]);
    }
}

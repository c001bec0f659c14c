//! Parses one line of a text script. The processes that earlier lines have declared decide whether a word is a name.

use crate::base::i18n::{full_stop, translate};
use crate::base::{Roles, is_blank, t};
use crate::protocol::{Kind, ProtocolName};
use crate::scenario::{View, limits};
use crate::simulation::Setup;

use super::advice::{
    NEEDS_LOG, NO_FAST_ROUNDS, Term, advised, left_out, position, shown, unknown_line,
};
use super::label::Label;
use super::lines::lines;
use super::names::{doubtful, name, names, process};
use super::statement::{
    Action, Arrow, Claim, Expectation, Fault, Setting, Statement, declarations,
};
use super::words::{ARROW, BAR, Checked, KEYWORDS, VERBS, Word, head, keys, split};

const CLAIMS: [&str; 4] = ["promised", "voted", "accepted", "rejected"];

/// Returns whether a text is meant as a script, even if its first line has a typo.
pub fn is_script(text: &str) -> bool {
    let mut lines = lines(text).map(|(_, line)| line);
    let setup = Setup::default();
    let is_statement = |line: &str| {
        line.len() <= limits::TEXT_FILE && (parse(line, &setup).is_ok() || is_arrow(line))
    };
    lines.next().is_some_and(|first| {
        let (word, rest) = head(&first);
        if KEYWORDS.contains(&&*word) {
            return !rest.starts_with('=') || is_statement(&first);
        }
        let is_plain =
            first.starts_with(char::is_alphanumeric) && !first.contains(['=', '(', '{', ';']);
        is_plain && (is_statement(&first) || lines.next().is_some_and(|next| is_statement(&next)))
    })
}

/// Returns whether a line has a message and an arrow, whichever processes it names.
fn is_arrow(line: &str) -> bool {
    let is_start = |pair: &[&str]| VERBS.contains(&pair[0]) && pair[1] == ARROW;
    split(line).is_ok_and(|words| keys(&words).windows(2).any(is_start))
}

pub(super) fn parse(line: &str, setup: &Setup) -> Checked<Statement> {
    let (keyword, rest) = head(line);
    let prose = |limit: usize, statement: fn(String) -> Statement| match rest.chars().count() {
        0 => Ok(Statement::Nothing),
        length if length > limit => Err(t!(
            "the {keyword} has {length} characters, but the limit is {limit}."
        )),
        _ => Ok(statement(rest.into())),
    };
    let words = match &*keyword {
        "title" => return prose(limits::TITLE, Statement::Title),
        "note" => return prose(limits::TEXT, Statement::Note),
        _ => split(rest.strip_prefix('=').unwrap_or(rest))?,
    };
    let roles = declarations(setup.protocol)
        .into_iter()
        .find(|it| it.0 == keyword);
    if let Some((_, roles)) = roles {
        return processes(roles, &words, setup).map(Statement::Setting);
    }
    let has_verb = words.iter().any(|word| VERBS.contains(&&*word.key));
    Ok(match &*keyword {
        "quorums" | "quorum" => Statement::Setting(quorums(&words)?),
        "break" => Statement::Setting(broken_rules(&words, setup.protocol)?),
        "crash" => Statement::Action(Action::Crash(names(&words, setup)?)),
        "restart" => Statement::Action(Action::Restart(names(&words, setup)?)),
        "expect" => Statement::Expect(expectation(words, setup)?),
        "protocol" if !has_verb => Statement::Setting(protocol(&words)?),
        "view" if !has_verb => match view(&words)? {
            view if view.suits(Some(View::of_votes(setup.protocol))) => Statement::Nothing,
            view => return Err(full_stop(&view.requirement())),
        },
        "lang" if !has_verb => language(words)
            .map(|_| Statement::Nothing)
            .ok_or(t!("write one language tag, as in “lang: zh”."))?,
        "partition" if !has_verb => Statement::Action(partition(&words, setup)?),
        _ => {
            let explain = |why| {
                let is_name = |word: &str| setup.id_of(word).is_some();
                split(line)
                    .ok()
                    .and_then(|words| left_out(&words, &is_name))
                    .unwrap_or(why)
            };
            Statement::Action(action(split(line)?, setup).map_err(explain)?)
        }
    })
}

fn view(words: &[Word]) -> Checked<View> {
    let names = View::ALL.map(View::name);
    position(&keys(words).join(" "), Term::View, &names).map(|index| View::ALL[index])
}

/// Returns the view that a script's last valid `view` line names.
pub(crate) fn view_in(script: &str) -> Option<View> {
    let named = lines(script).filter_map(|(_, line)| {
        let (keyword, rest) = head(&line);
        let rest = (keyword == "view").then(|| rest.strip_prefix('=').unwrap_or(rest))?;
        view(&split(rest).ok()?).ok()
    });
    named.last()
}

fn language(mut words: Vec<Word>) -> Option<String> {
    let is_tag = |word: &Word| {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        (2..=limits::LANGUAGE).contains(&word.text.len())
            && word.text.bytes().all(is_allowed)
            && !VERBS.contains(&&*word.key)
    };
    let word = words.pop().filter(|word| words.is_empty() && is_tag(word));
    Some(word?.text)
}

/// Returns the tag in a script's first valid `lang` line. `www/embed.js` finds the same.
pub(crate) fn language_in(script: &str) -> Option<String> {
    lines(script).find_map(|(_, line)| {
        let (keyword, rest) = head(&line);
        let rest = (keyword == "lang").then(|| rest.strip_prefix('=').unwrap_or(rest))?;
        language(split(rest).ok()?)
    })
}

fn processes(roles: Roles, words: &[Word], setup: &Setup) -> Checked<Setting> {
    let names = names(words, setup)?;
    let doubtful = doubtful(words, &names, setup);
    Ok(Setting::Processes {
        roles,
        names,
        doubtful,
    })
}

fn protocol(words: &[Word]) -> Checked<Setting> {
    let name = String::from_iter(words.iter().map(|word| word.text.to_ascii_lowercase()));
    match &*name.replace(|letter: char| !letter.is_alphanumeric(), "") {
        "paxos" | "basicpaxos" | "singledecreepaxos" => Ok(Setting::Protocol(ProtocolName::Paxos)),
        "multipaxos" => Ok(Setting::Protocol(ProtocolName::MultiPaxos)),
        "fastpaxos" => Err(translate(NO_FAST_ROUNDS).into()),
        _ => Err(t!(
            "text has the protocols “paxos” and “multi-paxos”. Raft and others run as programs in the code editor."
        ).into()),
    }
}

fn quorums(words: &[Word]) -> Checked<Setting> {
    let sizes = match keys(words)[..] {
        [both] => [both; 2],
        [promises, votes]
        | ["prepare", promises, "accept", votes]
        | ["accept", votes, "prepare", promises] => [promises, votes],
        _ => [""; 2],
    };
    match sizes.map(str::parse) {
        [Ok(promises), Ok(votes)] => Ok(Setting::Quorums([promises, votes])),
        _ if keys(words).contains(&"fast") => Err(translate(NO_FAST_ROUNDS).into()),
        _ => Err(t!("write the sizes as in “quorums prepare 4, accept 2”.").into()),
    }
}

fn broken_rules(words: &[Word], protocol: ProtocolName) -> Checked<Setting> {
    let mut known = protocol.mutations();
    known.retain(|rule| !rule.is_variant());
    let known_names = Vec::from_iter(known.iter().map(|rule| rule.name()));
    let rule = |name: &str| Ok(known[position(name, Term::Rule, &known_names)?]);
    let rules = words
        .iter()
        .filter(|word| word.key != "and")
        .map(|word| rule(&word.text));
    match rules.collect::<Checked<Vec<_>>>()? {
        rules if rules.is_empty() => Err(t!(
            "name a rule to break: {rules}.",
            rules = known_names.join(", ")
        )),
        rules => Ok(Setting::Break(rules)),
    }
}

fn partition(words: &[Word], setup: &Setup) -> Checked<Action> {
    let sides = words.split(|word| [BAR, "/"].contains(&&*word.key));
    let sides = sides.map(|side| names(side, setup)).collect::<Checked<_>>();
    let advice = t!("Write the sides as in “partition P A | B C”.");
    sides
        .map(Action::Partition)
        .map_err(|why| advised(why, advice))
}

fn names_or_all(words: &[Word], setup: &Setup) -> Checked<Option<Vec<String>>> {
    (keys(words) != ["all"])
        .then(|| names(words, setup))
        .transpose()
}

fn value(words: &[Word]) -> Checked<String> {
    match words {
        [word] if !is_blank(&word.text) => Ok(word.text.clone()),
        [] | [_] => Err(t!("the value is missing.").into()),
        [_, extra, ..] => Err(t!(
            "unexpected {word} after the value. Put a value with spaces in quotation marks, and write a round as “in round 3”.",
            word = shown(&extra.text)
        )),
    }
}

/// Removes “in round 3” from the words after a verb, and returns the ballot.
fn take_label(words: &mut Vec<Word>) -> Checked<Option<Label>> {
    let Some(at) = keys(words)
        .windows(2)
        .position(|pair| matches!(pair, ["in", "round" | "ballot"]))
    else {
        return Ok(None);
    };
    let label = Label::parse(&words.get(at + 2).ok_or(t!("the round is missing."))?.text)?;
    words.drain(at..at + 3);
    Ok(Some(label))
}

/// Removes “slot 2” or “in slot 2” from the words, and returns the slot.
fn take_slot(words: &mut Vec<Word>, setup: &Setup) -> Checked<Option<u32>> {
    let is_slot = |pair: &[&str]| {
        ["slot", "slots"].contains(&pair[0]) && pair[1].starts_with(char::is_numeric)
    };
    let found = keys(words).windows(2).position(is_slot);
    let Some(at) = found.filter(|&at| setup.id_of(&words[at].text).is_none()) else {
        return Ok(None);
    };
    if !setup.protocol.has_log() {
        return Err(translate(NEEDS_LOG).into());
    }
    let (Ok(slot @ 1..), "slot") = (words[at + 1].text.parse(), &*words[at].key) else {
        return Err(t!(
            "name one slot, counted from 1, as in “slot 2”. Without a slot, an arrow delivers all that wait."
        ).into());
    };
    let has_preposition = at > 0 && ["in", "for"].contains(&&*words[at - 1].key);
    words.drain(at - usize::from(has_preposition)..at + 2);
    Ok(Some(slot))
}

fn expectation(mut words: Vec<Word>, setup: &Setup) -> Checked<Expectation> {
    let slot = take_slot(&mut words, setup)?;
    let chosen = |value| Expectation::Chosen { slot, value };
    let claim = keys(&words)
        .iter()
        .skip(1)
        .position(|key| CLAIMS.contains(key));
    Ok(match (&keys(&words)[..], claim) {
        (["nothing", "chosen"] | ["chosen", "nothing"], _) => chosen(None),
        (["chosen", _, "in", ..], _) => {
            return Err(t!(
                "“expect chosen” takes no round. To check one, write “expect A B voted x in round 3”."
            ).into());
        }
        (["chosen", ..], _) => chosen(Some(value(&words[1..])?)),
        ([_, "chosen"], _) => chosen(Some(value(&words[..1])?)),
        (["no", "violation"], _) if slot.is_none() => Expectation::Violation(None),
        (["violation", _], _) if slot.is_none() => {
            let known = Vec::from_iter(setup.protocol.invariants().iter());
            let names = Vec::from_iter(known.iter().map(|invariant| invariant.name()));
            Expectation::Violation(Some(
                known[position(&words[1].text, Term::Invariant, &names)?],
            ))
        }
        (_, Some(at)) => {
            let rest = words.split_off(at + 1);
            Expectation::Acceptors(names(&words, setup)?, acceptor_claim(rest, slot)?)
        }
        (["log", ..], _) if !setup.protocol.has_log() => return Err(translate(NEEDS_LOG).into()),
        (["log", ..], _) if slot.is_none() => {
            let is_gap = |word: &Word| ["nothing", "-", "_"].contains(&&*word.key);
            Expectation::Log(
                words[1..]
                    .iter()
                    .map(|word| (!is_gap(word)).then(|| word.text.clone()))
                    .collect(),
            )
        }
        _ => {
            let why = t!(
                "after “expect”, write “chosen X”, “nothing chosen”, “A promised 3”, “A voted X”, “A rejected 3”, “log X Y”, “violation agreement” or “no violation”."
            );
            return Err(why.into());
        }
    })
}

/// Parses a claim about an acceptor, from its verb on.
fn acceptor_claim(mut words: Vec<Word>, slot: Option<u32>) -> Checked<Claim> {
    let verb = words.remove(0).key;
    if ["voted", "accepted"].contains(&&*verb) {
        let label = take_label(&mut words)?;
        let value = match keys(&words)[..] {
            ["nothing"] | ["for", "nothing"] if label.is_none() => None,
            ["for", _, ..] => Some(value(&words[1..])?),
            _ => Some(value(&words)?),
        };
        return Ok(Claim::Voted { slot, value, label });
    }
    let label = match (&keys(&words)[..], slot) {
        (["nothing" | "0"], None) => None,
        ([_] | ["round" | "ballot", _] | ["in", "round" | "ballot", _], None) => {
            Some(Label::parse(&words[words.len() - 1].text)?)
        }
        _ => {
            return Err(t!(
                "write one ballot after “{verb}”, as in “expect A {verb} 3”, or “nothing”."
            ));
        }
    };
    Ok(match &*verb {
        "promised" => Claim::Promised(label),
        _ => Claim::Rejected(label),
    })
}

/// Returns the kind of message that a word names. Only a log has the messages for catching up.
fn kind(word: &Word, setup: &Setup) -> Option<Kind> {
    let catching_up = [Kind::Ask, Kind::Tell].into_iter();
    let catching_up =
        catching_up.filter(|_| setup.protocol.has_log() && setup.id_of(&word.text).is_none());
    let mut kinds = ProtocolName::Paxos
        .kinds()
        .iter()
        .copied()
        .chain(catching_up);
    kinds.find(|kind| kind.name() == word.key.strip_suffix('s').unwrap_or(&word.key))
}

fn action(mut subject: Vec<Word>, setup: &Setup) -> Checked<Action> {
    let is_verb = |word: &Word| VERBS.contains(&&*word.key) || kind(word, setup).is_some();
    let Some(at) = subject.iter().position(is_verb) else {
        return match keys(&subject)[..] {
            ["heal"] | ["heal", "all" | "partition"] => Ok(Action::Heal),
            ["heal", ..] => Err(t!(
                "“heal” ends the whole partition. To change its sides, write another “partition”."
            )
            .into()),
            _ => Err(unknown_line(&subject)),
        };
    };
    let mut rest = subject.split_off(at);
    let verb = rest.remove(0);
    if subject.is_empty() {
        return Err(t!(
            "put the name of a process before {word}.",
            word = shown(&verb.key)
        ));
    }
    if let Some(kind) = kind(&verb, setup) {
        return arrow(&subject, kind, rest, setup).map(Action::Deliver);
    }
    let label = take_label(&mut rest)?;
    if take_slot(&mut rest, setup)?.is_some() {
        return Err(t!(
            "the leader picks the slot, so leave it out here. An arrow can name it, as in “S1 accept slot 2 -> S2”."
        ).into());
    }
    let value = match (&*verb.key, rest.first()) {
        ("proposes" | "propose", _) => Some(value(&rest)?),
        (_, Some(extra)) => {
            return Err(t!(
                "unexpected {word} after {verb}.",
                word = shown(&extra.text),
                verb = shown(&verb.key)
            ));
        }
        ("crashes", _) => return names(&subject, setup).map(Action::Crash),
        ("restarts", _) => return names(&subject, setup).map(Action::Restart),
        _ => None,
    };
    let proposer = match &subject[..] {
        [word] if word.key.is_empty() || setup.id_of(&word.text).is_some() => word.text.clone(),
        [word] => name(&word.text, false)?,
        _ => return Err(t!("a line starts one ballot, so name one proposer.").into()),
    };
    Ok(Action::Start {
        proposer,
        value,
        label,
    })
}

fn arrow(subject: &[Word], kind: Kind, mut rest: Vec<Word>, setup: &Setup) -> Checked<Arrow> {
    let (label, slot) = (take_label(&mut rest)?, take_slot(&mut rest, setup)?);
    if slot.is_some() && ![Kind::Accept, Kind::Accepted, Kind::Tell].contains(&kind) {
        return Err(t!(
            "a {message} covers all slots, so leave the slot out.",
            message = kind.title()
        ));
    }
    let senders = names_or_all(subject, setup)?;
    for sender in senders.iter().flatten() {
        let advice = if kind.is_answer() {
            ""
        } else {
            t!("A proposer joins with a line such as “P proposes x”.")
        };
        process(setup, sender).map_err(|why| advised(why, advice))?;
    }
    let (mut fault, mut has_replies) = (None, true);
    while let Some(last) = rest.last().filter(|last| setup.id_of(&last.text).is_none()) {
        let has_comma = last.follows_comma;
        let length = match (&keys(&rest)[..], fault) {
            ([.., "no", "reply" | "replies"], _) => {
                has_replies = false;
                2
            }
            ([.., "reply" | "replies", "lost" | "twice"], _) => {
                return Err(t!(
                    "end this line with “no reply”, and give the reply a line such as “A promise -> P lost”."
                ).into());
            }
            ([.., "lost" | "twice"], Some(_)) => {
                return Err(t!("a line has either “lost” or “twice”.").into());
            }
            ([.., "no", _] | [.., "no"], _) => return Err(t!("did you mean “no reply”?").into()),
            ([.., key @ ("lost" | "twice")], None) => {
                fault = Some(if *key == "lost" {
                    Fault::Lost
                } else {
                    Fault::Twice
                });
                check_one_group(&rest[..rest.len() - 1], has_comma, key)?;
                1
            }
            _ => break,
        };
        rest.truncate(rest.len() - length);
    }
    let receivers = after_arrow(&rest, kind)?;
    if let Some(word) = receivers
        .iter()
        .find(|it| ["lost", "twice"].contains(&&*it.key) && setup.id_of(&it.text).is_none())
    {
        return Err(two_groups(&word.key));
    }
    Ok(Arrow {
        senders,
        kind,
        label,
        slot,
        receivers: names_or_all(receivers, setup)?,
        fault,
        has_replies,
    })
}

/// Refuses a list such as `A B, C lost`, in which the fault seems to apply to only some receivers.
fn check_one_group(words: &[Word], follows_comma: bool, fault: &str) -> Checked<()> {
    let later = words.get(2..).unwrap_or_default();
    match later.iter().any(|word| word.follows_comma) && !follows_comma {
        true => Err(two_groups(fault)),
        false => Ok(()),
    }
}

fn two_groups(fault: &str) -> String {
    t!(
        "“{fault}” applies to all receivers of a line. List them without commas before it, and give any others a line of their own."
    )
}

fn after_arrow(words: &[Word], kind: Kind) -> Checked<&[Word]> {
    match keys(words)[..] {
        [ARROW, ..] => Ok(&words[1..]),
        [_, ARROW, ..] => {
            let why = t!(
                "the protocol fills in each message. Give the value and the round where the ballot starts, as in “P proposes x in round 3”."
            );
            Err(why.into())
        }
        _ => {
            let [from, to] = if kind.is_answer() {
                ["A", "P"]
            } else {
                ["P", "A B"]
            };
            let kind = kind.name();
            Err(t!(
                "an arrow and the receivers must follow “{kind}”, as in “{from} {kind} -> {to}”."
            ))
        }
    }
}

//! Parses one line of a text script.

use crate::base::i18n::{full_stop, translate};
use crate::base::{Roles, is_blank, t};
use crate::protocol::{Kind, ProtocolName};
use crate::scenario::{View, limits};
use crate::simulation::Setup;

use super::advice::{
    NEEDS_LOG, NO_FAST_ROUNDS, Term, advised, left_out, position, shown, unknown_line,
};
use super::label::Label;
use super::lines::{Line, lines};
use super::names::{Reading, Scope, Spelling, names_of, process};
use super::statement::{
    Action, Arrow, Claim, Expectation, ExpectedValue, Fault, Setting, Statement, declarations,
};
use super::warnings;
use super::words::{
    ARROW, BAR, CLAIMS, Checked, Form, KEYWORDS, LOG_VERBS, VERBS, Word, arguments, as_values,
    head, keys, split,
};

/// What a line says about the names and the value that it introduces.
#[derive(Default)]
pub(super) struct Remarks {
    pub warnings: Vec<String>,
    pub spellings: Vec<Spelling>,
}

impl Remarks {
    /// Lets later lines repeat a word as it was typed.
    fn remember(&mut self, word: &Word, read: &str) {
        if word.typed != read {
            let (typed, read) = (word.typed.clone(), read.into());
            self.spellings.push(Spelling { typed, read });
        }
    }

    /// Remembers how a word was read, and warns if that is not how it was typed.
    fn introduce(&mut self, word: &Word, read: &str) {
        self.remember(word, read);
        self.warnings
            .extend(warnings::respelled(word, &[read.into()]));
    }
}

/// Parses a line as if it were the first of its script.
pub(super) fn parse_alone(line: &Line, remarks: &mut Remarks) -> Checked<Statement> {
    let scope = Scope {
        setup: &Setup::default(),
        spellings: &[],
    };
    parse(line, scope, remarks)
}

/// Returns whether a text is meant as a script, even if its first line has a typo.
pub fn is_script(text: &str) -> bool {
    let mut lines = lines(text);
    let is_statement = |line: &Line| {
        line.text.len() <= limits::TEXT_FILE
            && (parse_alone(line, &mut Remarks::default()).is_ok() || is_arrow(&line.text))
    };
    lines.next().is_some_and(|first| {
        let (word, rest) = head(&first.text);
        if KEYWORDS.contains(&&*word) {
            return !rest.starts_with('=') || is_statement(&first);
        }
        let is_plain = first.text.starts_with(char::is_alphanumeric)
            && !(first.text.trim_end_matches(';')).contains(['=', '(', '{', ';']);
        is_plain && (is_statement(&first) || lines.next().is_some_and(|next| is_statement(&next)))
    })
}

/// Returns whether a line has a message and an arrow, whichever processes it names.
fn is_arrow(line: &str) -> bool {
    let is_start = |pair: &[&str]| VERBS.contains(&pair[0]) && pair[1] == ARROW;
    split(line, Form::Action).is_ok_and(|words| keys(&words).windows(2).any(is_start))
}

pub(super) fn parse(line: &Line, scope: Scope, remarks: &mut Remarks) -> Checked<Statement> {
    let ((keyword, rest), protocol_name) = (head(&line.text), scope.setup.protocol);
    let prose = |limit: usize, statement: fn(String) -> Statement| match rest.chars().count() {
        0 => Ok(Statement::Nothing),
        length if length > limit => Err(t!(
            "the {keyword} has {length} characters, but the limit is {limit}."
        )),
        _ => Ok(statement(rest.into())),
    };
    let words = |form| arguments(&line.text, form);
    let mut declarations = declarations(protocol_name).into_iter();
    if let Some((_, roles)) = declarations.find(|(name, _)| *name == keyword) {
        return processes(roles, &words(Form::Names)?, scope, remarks).map(Statement::Setting);
    }
    // The later keywords are names if a verb follows.
    let has_verb = || {
        let words = split(&line.text, Form::Action).unwrap_or_default();
        words.iter().any(|word| VERBS.contains(&&*word.key))
    };
    Ok(match &*keyword {
        "title" => prose(limits::TITLE, Statement::Title)?,
        "note" => prose(limits::TEXT, Statement::Note)?,
        "quorums" | "quorum" => Statement::Setting(quorums(&words(Form::Clause)?)?),
        "break" => Statement::Setting(broken_rules(&words(Form::Names)?, protocol_name)?),
        "crash" => Statement::Action(Action::Crash(scope.names(&words(Form::Names)?)?)),
        "restart" => Statement::Action(Action::Restart(scope.names(&words(Form::Names)?)?)),
        "expect" => Statement::Expect(expectation(words(Form::Clause)?, scope)?),
        "protocol" if !has_verb() => Statement::Setting(protocol(&words(Form::Names)?)?),
        "view" if !has_verb() => match view(&line.text)? {
            view if view.suits(Some(View::of_votes(protocol_name))) => Statement::Nothing,
            view => return Err(full_stop(&view.requirement())),
        },
        "lang" if !has_verb() => language(&line.text)
            .map(|_| Statement::Nothing)
            .ok_or(t!("write one language tag, as in “lang: zh”."))?,
        "partition" if !has_verb() => Statement::Action(partition(&words(Form::Sides)?, scope)?),
        _ => {
            let words = action_words(line, scope)?;
            let advice = || {
                let words = split(&line.text, Form::Action).ok()?;
                left_out(&words, &|word| scope.setup.id_of(word).is_some())
            };
            Statement::Action(action(words, scope, remarks).map_err(|why| advice().unwrap_or(why))?)
        }
    })
}

/// Splits a line that has no keyword. Its list marker is a word too if a process has that name.
fn action_words(line: &Line, scope: Scope) -> Checked<Vec<Word>> {
    let is_spaced = line.marker.ends_with(char::is_whitespace);
    if is_spaced && scope.setup.id_of(line.marker.trim_end()).is_some() {
        return split(&format!("{}{}", line.marker, line.text), Form::Action);
    }
    let mut words = split(&line.text, Form::Action)?;
    if !is_spaced && let Some(first) = words.first_mut() {
        first.add_prefix(&line.marker);
    }
    Ok(words)
}

fn view(line: &str) -> Checked<View> {
    let words = arguments(line, Form::Names)?;
    let name = Vec::from_iter(words.iter().map(|word| &*word.text)).join(" ");
    position(&name, Term::View, &View::ALL.map(View::name)).map(|index| View::ALL[index])
}

/// Returns the view that a script's last valid `view` line names.
pub(crate) fn view_in(script: &str) -> Option<View> {
    let named = lines(script).filter(|line| head(&line.text).0 == "view");
    named.filter_map(|line| view(&line.text).ok()).last()
}

fn language(line: &str) -> Option<String> {
    let [word] = <[Word; 1]>::try_from(arguments(line, Form::Names).ok()?).ok()?;
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    let is_tag = (2..=limits::LANGUAGE).contains(&word.text.len())
        && word.text.bytes().all(is_allowed)
        && !VERBS.contains(&&*word.key);
    is_tag.then_some(word.text)
}

/// Returns the number of a script's first valid `lang` line, and its tag. `www/embed.js` finds the same.
pub fn language_in(script: &str) -> Option<(usize, String)> {
    let mut named = lines(script).filter(|line| head(&line.text).0 == "lang");
    named.find_map(|line| Some((line.number, language(&line.text)?)))
}

fn processes(
    roles: Roles,
    words: &[Word],
    scope: Scope,
    remarks: &mut Remarks,
) -> Checked<Setting> {
    if let [first, ..] = words
        && first.key == "are"
    {
        return Err(t!(
            "{word} is not a name. List only names here, and start a comment with #.",
            word = shown(&first.text)
        ));
    }
    let items = scope.items(words, true)?;
    for item in items.iter().filter(|item| item.reading == Reading::New) {
        remarks.remember(&item.words[0], &item.names[0]);
    }
    remarks.warnings = warnings::declaration(words, &items, roles);
    let names = names_of(&items);
    Ok(Setting::Processes { roles, names })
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

fn partition(words: &[Word], scope: Scope) -> Checked<Action> {
    let sides = words.split(|word| [BAR, "/"].contains(&&*word.key));
    let sides = sides.map(|side| scope.names(side));
    sides.collect::<Checked<_>>().map(Action::Partition)
}

fn names_or_all(words: &[Word], scope: Scope) -> Checked<Option<Vec<String>>> {
    (keys(words) != ["all"])
        .then(|| scope.names(words))
        .transpose()
}

fn value(words: &[Word]) -> Checked<&Word> {
    match words {
        [word] if !is_blank(&word.text) => Ok(word),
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

/// Reads a value in an expectation. It means a proposal that was typed or read as it is typed or read.
fn expected(word: &Word, scope: Scope) -> ExpectedValue {
    let respelled = scope
        .spellings
        .iter()
        .filter(|spelling| spelling.typed == word.typed);
    let alternatives = respelled
        .map(|spelling| &spelling.read)
        .chain([&word.typed]);
    ExpectedValue {
        text: word.text.clone(),
        alternatives: alternatives.cloned().collect(),
    }
}

fn expectation(mut words: Vec<Word>, scope: Scope) -> Checked<Expectation> {
    let setup = scope.setup;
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
        (["chosen", ..], _) => chosen(Some(expected(value(&words[1..])?, scope))),
        ([_, "chosen"], _) => chosen(Some(expected(value(&words[..1])?, scope))),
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
            Expectation::Acceptors(scope.names(&words)?, acceptor_claim(rest, slot, scope)?)
        }
        (["log", ..], _) if !setup.protocol.has_log() => return Err(translate(NEEDS_LOG).into()),
        (["log", ..], _) if slot.is_none() => {
            let is_gap = |word: &Word| ["nothing", "-", "_"].contains(&&*word.key);
            let command = |word: &Word| (!is_gap(word)).then(|| expected(word, scope));
            Expectation::Log {
                whole: as_values(&words[1..]).iter().map(command).collect(),
                split: words[1..].iter().map(command).collect(),
            }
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
fn acceptor_claim(mut words: Vec<Word>, slot: Option<u32>, scope: Scope) -> Checked<Claim> {
    let verb = words.remove(0).key;
    if ["voted", "accepted"].contains(&&*verb) {
        let label = take_label(&mut words)?;
        let value = match keys(&words)[..] {
            ["nothing"] | ["for", "nothing"] if label.is_none() => None,
            ["for", _, ..] => Some(value(&words[1..])?),
            _ => Some(value(&words)?),
        };
        let value = value.map(|word| expected(word, scope));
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

/// Returns the kind of message that a verb names.
fn kind(verb: &Word) -> Option<Kind> {
    let mut kinds = ProtocolName::Paxos
        .kinds()
        .iter()
        .chain(&[Kind::Ask, Kind::Tell]);
    kinds
        .find(|kind| kind.name() == verb.key.strip_suffix('s').unwrap_or(&verb.key))
        .copied()
}

/// Returns the position of a line's verb. The verbs of a log can also be names, so the last before the arrow counts.
fn verb_position(words: &[Word]) -> Option<usize> {
    let keys = keys(words);
    keys.iter().position(|key| VERBS.contains(key)).or_else(|| {
        let before_arrow = keys.split(|key| *key == ARROW).next()?;
        before_arrow.iter().rposition(|key| LOG_VERBS.contains(key))
    })
}

fn action(mut subject: Vec<Word>, scope: Scope, remarks: &mut Remarks) -> Checked<Action> {
    let Some(at) = verb_position(&subject) else {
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
    if LOG_VERBS.contains(&&*verb.key) && !scope.setup.protocol.has_log() {
        return Err(translate(NEEDS_LOG).into());
    }
    if let Some(kind) = kind(&verb) {
        return arrow(&subject, kind, rest, scope).map(Action::Deliver);
    }
    let label = take_label(&mut rest)?;
    if take_slot(&mut rest, scope.setup)?.is_some() {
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
        ("crashes", _) => return scope.names(&subject).map(Action::Crash),
        ("restarts", _) => return scope.names(&subject).map(Action::Restart),
        _ => None,
    };
    let [word] = &subject[..] else {
        return Err(t!("a line starts one ballot, so name one proposer.").into());
    };
    let proposer = scope.name(word)?;
    if scope.known(word).is_none() {
        remarks.introduce(word, &proposer);
    }
    if let Some(value) = value {
        remarks.introduce(value, &value.text);
    }
    Ok(Action::Start {
        proposer,
        value: value.map(|word| word.text.clone()),
        label,
    })
}

fn arrow(subject: &[Word], kind: Kind, mut rest: Vec<Word>, scope: Scope) -> Checked<Arrow> {
    let setup = scope.setup;
    let (label, slot) = (take_label(&mut rest)?, take_slot(&mut rest, setup)?);
    if slot.is_some() && ![Kind::Accept, Kind::Accepted, Kind::Tell].contains(&kind) {
        return Err(t!(
            "a {message} covers all slots, so leave the slot out.",
            message = kind.title()
        ));
    }
    let senders = names_or_all(subject, scope)?;
    for sender in senders.iter().flatten() {
        let advice = if kind.is_answer() {
            ""
        } else {
            t!("A proposer joins with a line such as “P proposes x”.")
        };
        process(setup, sender).map_err(|why| advised(why, advice))?;
    }
    let (mut fault, mut has_replies) = (None, true);
    while let Some(last) = rest.last() {
        let has_comma = last.follows_comma();
        let length = match (&keys(&rest)[..], fault) {
            ([.., "no", "reply" | "replies", "yet"], _) => {
                has_replies = false;
                3
            }
            ([.., "no", "reply" | "replies"], _) => {
                has_replies = false;
                2
            }
            _ if scope.known(last).is_some() => break,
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
        .find(|word| ["lost", "twice"].contains(&&*word.key) && scope.known(word).is_none())
    {
        return Err(two_groups(&word.key));
    }
    Ok(Arrow {
        senders,
        kind,
        label,
        slot,
        receivers: names_or_all(receivers, scope)?,
        fault,
        has_replies,
    })
}

/// Refuses a list such as `A B, C lost`, in which the fault seems to apply to only some receivers.
fn check_one_group(words: &[Word], follows_comma: bool, fault: &str) -> Checked<()> {
    let later = words.get(2..).unwrap_or_default();
    match later.iter().any(Word::follows_comma) && !follows_comma {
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

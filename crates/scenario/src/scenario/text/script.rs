//! Reads a whole text script, and derives its cluster from its settings and proposals.

use crate::base::{ProcessId, Roles, t};
use crate::scenario::limits;
use crate::simulation::{ProcessSpec, Setup, as_read, is_name};

use super::advice::{advised, shown};
use super::lines::{LineError, check_size, lines};
use super::names::{check_process_count, process};
use super::statement::{Action, Setting, Statement};
use super::syntax::parse;
use super::words::{ARROW, BAR, Checked, head, split};

/// A script, read up to its first invalid line.
#[derive(Default)]
pub(super) struct Script {
    pub setup: Setup,
    /// The statements, with their lines.
    pub statements: Vec<(usize, Statement)>,
    pub error: Option<LineError>,
    has_actions: bool,
    /// Whether the script declares who may propose. Otherwise a process joins by proposing.
    declares_proposers: bool,
}

impl Script {
    pub fn read(text: &str) -> Self {
        let mut script = Self::default();
        script.error = check_size(text)
            .and_then(|()| script.read_lines(text))
            .err();
        script
    }

    /// Iterates over the actions, with their lines.
    pub fn actions(&self) -> impl Iterator<Item = (usize, &Action)> {
        self.statements
            .iter()
            .filter_map(|(line, statement)| match statement {
                Statement::Action(action) => Some((*line, action)),
                _ => None,
            })
    }

    fn read_lines(&mut self, text: &str) -> Result<(), LineError> {
        let lines = Vec::from_iter(lines(text));
        // The protocol decides how the other lines are read, wherever it stands among them.
        for (_, line) in lines.iter().filter(|(_, line)| head(line).0 == "protocol") {
            if let Ok(Statement::Setting(Setting::Protocol(protocol))) = parse(line, &self.setup) {
                self.setup.protocol = protocol;
            }
        }
        let is_used = |name: &str| lines.iter().any(|(_, line)| uses(line, name));
        for &(line, ref text) in &lines {
            let statement = parse(text, &self.setup)
                .and_then(|statement| self.add(&statement, &is_used).map(|()| statement));
            self.statements
                .push((line, statement.map_err(|why| LineError { line, why })?));
        }
        self.acceptors()
            .map(drop)
            .map_err(|why| LineError { line: 1, why })
    }

    fn add(&mut self, statement: &Statement, is_used: &dyn Fn(&str) -> bool) -> Checked<()> {
        match statement {
            Statement::Setting(_) if self.has_actions => {
                Err(t!(
                    "processes, quorums and rules are fixed within a run, so move this line above the first action."
                ).into())
            }
            Statement::Setting(setting) => self.set(setting, is_used),
            Statement::Action(action) => {
                self.acceptors()?;
                self.has_actions = true;
                match action {
                    Action::Start { proposer, value, .. } => self.start(proposer, value.is_some()),
                    _ => Ok(()),
                }
            }
            _ => Ok(()),
        }
    }

    /// Returns the number of acceptors, of which there must be at least one.
    fn acceptors(&self) -> Checked<usize> {
        match self
            .setup
            .processes
            .iter()
            .filter(|spec| spec.roles.acceptor)
            .count()
        {
            0 => Err(t!(
                "name the acceptors first, as in “acceptors A B C” or “servers S1 S2 S3”."
            )
            .into()),
            count => Ok(count),
        }
    }

    fn set(&mut self, setting: &Setting, is_used: &dyn Fn(&str) -> bool) -> Checked<()> {
        match setting {
            Setting::Protocol(protocol) if *protocol == self.setup.protocol => {}
            Setting::Protocol(_) => return Err(t!("a script has one protocol.").into()),
            Setting::Processes {
                roles,
                names,
                doubtful,
            } => {
                if let Some(word) = doubtful
                    .first()
                    .filter(|_| !doubtful.iter().any(|word| is_used(word)))
                {
                    return Err(t!(
                        "{word} does not look like a name. List each process by name, as in “acceptors A B C”, and start a comment with #. If it is a name or a part of one, put the name in quotation marks.",
                        word = shown(word)
                    ));
                }
                self.declares_proposers |= roles.proposer;
                for name in names {
                    self.grant(name, *roles)?;
                }
            }
            Setting::Break(rules) => rules
                .iter()
                .for_each(|&rule| self.setup.set_rule(rule, true)),
            Setting::Quorums(sizes) => {
                let count = self.acceptors()?;
                if sizes
                    .iter()
                    .any(|&size| !(1..=count).contains(&size.into()))
                {
                    return Err(t!(
                        "a quorum has from 1 to {limit} acceptors.",
                        limit = count
                    ));
                }
                [self.setup.phase1, self.setup.phase2] = sizes.map(Some);
            }
        }
        Ok(())
    }

    /// Adds roles to a process, which is created if it is new.
    fn grant(&mut self, name: &str, roles: Roles) -> Checked<()> {
        if let Some(ProcessId(index)) = self.setup.id_of(name) {
            let spec = &mut self.setup.processes[usize::from(index)];
            spec.roles = spec.roles.and(roles);
            return Ok(());
        }
        if !is_name(name) || as_read(name) != name {
            return Err(t!(
                "{word} is not a name: use up to {limit} visible characters and single spaces.",
                word = shown(name),
                limit = limits::NAME
            ));
        }
        check_process_count(self.setup.processes.len() + 1)?;
        self.setup.processes.push(ProcessSpec {
            name: name.into(),
            roles,
        });
        Ok(())
    }

    fn start(&mut self, name: &str, has_value: bool) -> Checked<()> {
        let resembles_process = self
            .setup
            .processes
            .iter()
            .any(|spec| spec.name.eq_ignore_ascii_case(name));
        if self.declares_proposers || resembles_process || !has_value {
            process(&self.setup, name)
                .map_err(|why| advised(why, t!("The keyword “proposers” declares others.")))?;
        }
        self.grant(name, Roles::PROPOSER)
    }
}

/// Returns whether a line has a word where only a process can stand.
fn uses(line: &str, name: &str) -> bool {
    let is_prose = ["title", "note"].contains(&&*head(line).0);
    let words = if is_prose || !line.contains(name) {
        Vec::new()
    } else {
        split(line).unwrap_or_default()
    };
    let has_arrow = words.iter().any(|word| word.key == ARROW);
    let mut places = (0..words.len()).filter(|&at| words[at].text == name);
    places.any(|at| {
        at == 0
            || [ARROW, BAR, "crash", "restart", "partition", "expect"]
                .contains(&&*words[at - 1].key)
            || has_arrow
                && at + 1 == words.len()
                && !["round", "slot"].contains(&&*words[at - 1].key)
    })
}

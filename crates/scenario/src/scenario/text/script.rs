//! Reads a whole text script, and derives its cluster from its settings and proposals.

use crate::base::{ProcessId, Roles, t};
use crate::scenario::limits;
use crate::simulation::{ProcessSpec, Setup, is_name};

use super::advice::{advised, shown};
use super::lines::{Line, LineError, check_size, lines};
use super::names::{Scope, Spelling, process};
use super::range::check_process_count;
use super::statement::{Action, Setting, Statement};
use super::syntax::{Remarks, parse, parse_alone};
use super::words::{Checked, head, quoted};

/// A script, read up to its first invalid line.
#[derive(Default)]
pub(super) struct Script {
    pub setup: Setup,
    /// The statements, with their lines.
    pub statements: Vec<(usize, Statement)>,
    pub error: Option<LineError>,
    pub warnings: Vec<LineError>,
    spellings: Vec<Spelling>,
    has_actions: bool,
    /// Whether the script declares who may propose. Otherwise a process joins by proposing.
    declares_proposers: bool,
}

/// Returns a script's warnings without running it.
pub fn warnings_in(text: &str) -> Vec<LineError> {
    Script::read(text).warnings
}

impl Script {
    pub fn read(text: &str) -> Self {
        let mut script = Self::default();
        script.error = check_size(text)
            .and_then(|()| script.read_lines(text))
            .err();
        script.check_names();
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
        // The protocol decides which lines are valid, wherever it stands among them.
        for line in lines.iter().filter(|line| head(&line.text).0 == "protocol") {
            let statement = parse_alone(line, &mut Remarks::default());
            if let Ok(Statement::Setting(Setting::Protocol(protocol))) = statement {
                self.setup.protocol = protocol;
            }
        }
        for line in &lines {
            self.read_line(line).map_err(|why| LineError {
                line: line.number,
                why,
            })?;
        }
        self.acceptors()
            .map(drop)
            .map_err(|why| LineError { line: 1, why })
    }

    fn read_line(&mut self, line: &Line) -> Checked<()> {
        let scope = Scope {
            setup: &self.setup,
            spellings: &self.spellings,
        };
        let mut remarks = Remarks::default();
        let statement = parse(line, scope, &mut remarks)?;
        self.add(&statement)?;
        if self.setup.protocol.has_log() {
            remarks.warnings.extend(self.repeated_command(&statement));
        }
        let line = line.number;
        self.statements.push((line, statement));
        self.spellings.extend(remarks.spellings);
        self.warnings.extend(
            remarks
                .warnings
                .into_iter()
                .map(|why| LineError { line, why }),
        );
        Ok(())
    }

    /// Ends the script at the first line that names an unknown process. A proposer may join after such a line.
    fn check_names(&mut self) {
        let unknown = self.statements.iter().find_map(|&(line, ref statement)| {
            let why = statement
                .names()
                .iter()
                .find_map(|name| process(&self.setup, name).err())?;
            Some(LineError { line, why })
        });
        if let Some(error) = unknown {
            self.statements.retain(|&(line, _)| line < error.line);
            self.error = Some(error);
        }
    }

    /// Warns of a command that an earlier line has proposed, because servers identify a command by its text.
    fn repeated_command(&self, statement: &Statement) -> Option<String> {
        let command = statement.proposal()?;
        let mut statements = self.statements.iter();
        let (earlier, _) = statements.find(|(_, other)| other.proposal() == Some(command))?;
        Some(t!(
            "{command} repeats the command of line {earlier}, so the servers treat it as a retry. To issue it again, add a suffix, as in {renamed}.",
            command = shown(command),
            renamed = quoted(&format!("{command} #2"))
        ))
    }

    fn add(&mut self, statement: &Statement) -> Checked<()> {
        match statement {
            Statement::Setting(_) if self.has_actions => {
                Err(t!(
                    "processes, quorums and rules are fixed within a run, so move this line above the first action."
                ).into())
            }
            Statement::Setting(setting) => self.set(setting),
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

    fn set(&mut self, setting: &Setting) -> Checked<()> {
        match setting {
            Setting::Protocol(protocol) if *protocol == self.setup.protocol => {}
            Setting::Protocol(_) => return Err(t!("a script has one protocol.").into()),
            Setting::Processes { roles, names } => {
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
        if !is_name(name) {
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

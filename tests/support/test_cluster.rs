//! A small cluster for example-based tests, which give it commands by process name, one at a time.

use paxos_playground::base::{Amnesia, Durable, ProcessId};
use paxos_playground::simulation::{Cluster, Command, Event, Millis, Network, Setup};

use super::play::{processes, transcript};

/// A cluster in which every message takes 10 ms, with all its events so far.
pub struct TestCluster {
    pub setup: Setup,
    pub cluster: Cluster,
    pub events: Vec<Event>,
}

impl TestCluster {
    pub fn new(process_list: &str) -> Self {
        let setup = Setup {
            processes: processes(process_list).unwrap(),
            network: Network::with_delay(10, 10).unwrap(),
            ..Setup::default()
        };
        let cluster = Cluster::new(&setup).unwrap();
        let events = Vec::new();
        Self {
            setup,
            cluster,
            events,
        }
    }

    pub fn id(&self, name: &str) -> ProcessId {
        self.setup.id_of(name).unwrap()
    }

    pub fn acceptor(&self, name: &str) -> Durable {
        let process = self.cluster.process(self.id(name)).unwrap();
        process.node.acceptor().unwrap()
    }

    pub fn propose(&mut self, name: &str, value: &str) {
        let process = self.id(name);
        let value = value.into();
        self.apply(Command::Propose { process, value });
    }

    pub fn crash(&mut self, name: &str) {
        let process = self.id(name);
        self.apply(Command::Crash {
            process,
            amnesia: Amnesia::NONE,
        });
    }

    pub fn restart(&mut self, name: &str) {
        let process = self.id(name);
        self.apply(Command::Restart { process });
    }

    pub fn apply(&mut self, command: Command) {
        self.cluster.apply(command, &mut self.events);
    }

    pub fn until(&mut self, time: u64) {
        self.cluster.run_until(Millis(time), &mut self.events);
    }

    pub fn finish(&mut self) {
        while self.cluster.step(&mut self.events) {}
    }

    /// Returns the text of the chosen value.
    pub fn chosen(&self) -> Option<&str> {
        let vote = self.cluster.chosen()?;
        Some(self.cluster.text(vote.value))
    }

    /// Returns whether the description of any event contains `sentence`.
    pub fn has_sentence(&self, sentence: &str) -> bool {
        transcript(&self.setup, &self.cluster, &self.events).contains(sentence)
    }
}

//! Imports every public path of release `3deb79d`, as listed by rustdoc.

#![allow(unused_imports)]

mod base {
    use paxos_playground::base::{
        Amnesia, Ballot, Durable, Phrase, ProcessId, ProcessSet, Quorum, QuorumError, Quorums,
        Roles, Round, Token, Value, Vocabulary, Vote, shorten, shorten_name, visible,
    };
}

mod checker {
    use paxos_playground::checker::{
        ACCEPTOR_LIMIT, Action, BALLOT_LIMIT, Bounded, DUEL_ACCEPTORS, Duel, DuelStep,
        FORGET_LIMIT, Fair, Key, LOG_LIMIT, Lead, Limits, LogAction, LogModel, Model, ModelError,
        ModelNames, Outcome, Part, Patience, Progress, Property, SYMMETRIC_VALUE_LIMIT, Search,
        Sets, Stop, Symmetry, Term, VALUE_LIMIT, Vacuous, Verdict, WEIGHED_LIMIT, Wanted, Wide,
        check, duel, lead, part, search, search_on,
    };
}

mod clients {
    use paxos_playground::clients::{Answer, Asked, History};
}

mod compare {
    use paxos_playground::compare::{Comparison, Parting, Side, Standing, differing};
}

mod conform {
    use paxos_playground::conform::{
        Answer, Choice, HarmShape, Judging, LINE_LIMIT, LINES, Log, ReadError, Reader, SCENARIO,
        Verdict, is_log,
    };
}

mod export {
    use paxos_playground::export::{
        ExportError, ExportFile, Film, Format, export, log_model, model, stem,
    };
}

mod export_lamport {
    use paxos_playground::export::lamport::{Acceptor, Message, State, Vote, pair};
}

mod goals {
    use paxos_playground::goals::{Attempt, GOALS, Goal, Standing, StartedGoal};
}

mod history {
    use paxos_playground::history::{
        BRANCH_NAME_LIMIT, Branch, BranchError, BranchId, Events, EventsIter, GivenCommand,
        JoinError, KeyframePolicy, LINK_LIMIT, LINK_PROCESSES, LineId, Position, Run, RunId, Sent,
        Session,
    };
}

mod prediction {
    use paxos_playground::prediction::{Answer, Prediction, Subject, Verdict, predictions};
}

mod protocol {
    use paxos_playground::protocol::{
        Any, AnyConfig, AnyMessage, AnyNode, AnyObserver, AnyStep, Attempt, CannotTry, Choice,
        HasKind, Invariant, InvariantSet, Kind, Milestone, Mutation, Mutations, NoSuchRule, Nodes,
        Obstacle, One, Parameters, PrepareTo, Protocol, ProtocolName, Pulse, Received, Seen, Sent,
        StepSummary, Tally, Timing, Tried, Unfinished, ballot_of,
    };
}

mod protocol_multi {
    use paxos_playground::protocol::multi::{
        Acceptor, AcceptorStep, Client, ClientStep, Config, KEY_LIMIT, Leader, LeaderStep, Message,
        Multi, Mutation, Mutations, NOOP, NoCommand, Node, Observer, Operation, Phase, Property,
        Replica, ReplicaStep, Request, Slot, SlotVote, Source, Step, Store, Style, Told,
    };
}

mod protocol_naive {
    use paxos_playground::protocol::naive::{
        Config, Message, Naive, Node, Observer, Step, on_suggest,
    };
}

mod protocol_single {
    use paxos_playground::protocol::single::{
        Acceptor, AcceptorStep, Amnesia, Audience, Config, Ignored, Invariant, InvariantSet, Kind,
        Learner, LearnerStep, Message, Monitor, Mutation, Mutations, Node, Observer, Obstacle,
        Phase, PrepareTo, Promised, Proposer, ProposerStep, Report, Single, Step, Tally, Undecided,
        ValueSource, ballot_of,
    };
}

mod question {
    use paxos_playground::question::{
        About, AboutBallot, AboutProposal, AboutScenario, DuelReport, EVENTS, Forgets, LogQuestion,
        Posed, PosedLog, Question, QuorumSets, Replay, ReplayError, Report, Step, counterexample,
        most_ballots, play_duel, replay,
    };
}

mod record {
    use paxos_playground::record::{
        AcceptorState, Choice, Configuration, Count, Flight, LATEST, LearnerState, LinkShape,
        ProcessState, ProposerState, QuorumShape, Record, Settings, SlotVoteShape, Snapshot,
        Violation, VoteShape, counts, event_kind,
    };
}

mod scenario {
    use paxos_playground::scenario::{
        About, Asked, BUILT_IN, Beat, Expect, Expected, FIRST, GROUPS, LESSONS, LeftOut, Lesson,
        Limit, Meter, Missed, Note, Occasion, PLANE_HEIGHT, PLANE_WIDTH, Place, PlayError, Played,
        Reached, Scenario, ScenarioError, Story, Subject, Watch, When, built_in, first, reading,
        tidy,
    };
}

mod scenario_limits {
    use paxos_playground::scenario::limits::{
        ABOUT, ALL_EVENTS, EVENTS, FILE, ID, KEPT, KEPT_EVENTS, KEPT_STATE, LATEST, LINK_EVENTS,
        MILLIS, NAME, NOTES, NTH, PROCESSES, SCRIPT, SEED, STORY_EVENTS, TEXT, TITLE, VALUE,
    };
}

mod simulation {
    use paxos_playground::simulation::{
        Asked, Backoff, Chance, Cluster, Command, DelayRange, Envelope, Event, Fact, Failure, Link,
        LossReason, MessageId, Millis, NAME_LIMIT, Names, Network, NetworkChange, Nth, Obstacle,
        PROCESS_LIMIT, Phrase, PrepareTo, Process, ProcessSpec, Refusal, Retry, Roles, SET_LIMIT,
        Selector, Setup, SetupError, Stored, Token, Uneven, WEIGHT_LIMIT, as_read, is_name,
        read_quorums, read_shape, refusal, shorten, shorten_name, shorten_value, visible,
        write_quorums,
    };
}

mod view_acts {
    use paxos_playground::view::acts::{
        Act, HeldBack, acts, foreseen, is_at_rest, just_done, next_act,
    };
}

mod view_address {
    use paxos_playground::view::address::{
        BETWEEN, Controls, FASTEST, SLOWEST, THEMES, Wanted, link, read,
    };
}

mod view_area {
    use paxos_playground::view::area::Area;
}

mod view_arrange {
    use paxos_playground::view::arrange::{arranged, in_bow, is_tidy};
}

mod view_barriers {
    use paxos_playground::view::barriers::{barred, talk};
}

mod view_captions {
    use paxos_playground::view::captions::{CAPTION, FIRST, LINE, SIDES, lines, reach};
}

mod view_cards {
    use paxos_playground::view::cards::{
        Cards, Edge, Form, MOST, NARROW, cards, inside, is_upright, parts,
    };
}

mod view_counts {
    use paxos_playground::view::counts::Counts;
}

mod view_diagram {
    use paxos_playground::view::diagram::{
        Band, Diagram, Fate, Filter, Line, Mark, Sign, Stroke, bands, brief, class, end_of, lane,
        lines, nearest, past, path, tick,
    };
}

mod view_events {
    use paxos_playground::view::events::{changed_nothing, has_row, sentence};
}

mod view_face {
    use paxos_playground::view::face::{Anchor, Badge, Face, Meter, Slot, Text, Tint, below, face};
}

mod view_flights {
    use paxos_playground::view::flights::{CROWD, Flight, HALF_HEIGHT, SIGN, flights};
}

mod view_floor {
    use paxos_playground::view::floor::Floor;
}

mod view_frame {
    use paxos_playground::view::frame::{CLOSEST, Frame, View};
}

mod view_free_place {
    use paxos_playground::view::free_place::free_place;
}

mod view_geometry {
    use paxos_playground::view::geometry::{
        Point, Shape, Way, hull_path, length, px, share, within,
    };
}

mod view_hues {
    use paxos_playground::view::hues::{HUES, Hues};
}

mod view_lecture {
    use paxos_playground::view::lecture::{LAYOUT, Phase, magnification, strip};
}

mod view_letters {
    use paxos_playground::view::letters::{bold_width, phrase_width, width};
}

mod view_log_table {
    use paxos_playground::view::log_table::{Cell, Chip, Client, Column, LogTable, Row, State};
}

mod view_note_place {
    use paxos_playground::view::note_place::{NARROWEST, NotePlace, NoteText, around_note, spans};
}

mod view_outlines {
    use paxos_playground::view::outlines::{CAPTIONS, Outline, OutlineKind, Tag, crack, outlines};
}

mod view_pace {
    use paxos_playground::view::pace::{LONGEST_FLIGHT, SHORTEST_FLIGHT, pace};
}

mod view_partial_quorums {
    use paxos_playground::view::partial_quorums::{
        PartialQuorum, QuorumKind, in_both, partial_quorums,
    };
}

mod view_pose {
    use paxos_playground::view::pose::{Pose, Resting, SHIFT, poses};
}

mod view_pseudocode {
    use paxos_playground::view::pseudocode::{Line, of, ran};
}

mod view_rails {
    use paxos_playground::view::rails::{Rails, Room, ends_in_trunk};
}

mod view_terms {
    use paxos_playground::view::terms::of_check;
}

mod view_thread {
    use paxos_playground::view::thread::{GivesWay, Thread, gives_way, threads};
}

mod view_time_scale {
    use paxos_playground::view::time_scale::TimeScale;
}

mod view_title {
    use paxos_playground::view::title::{of_branch, title};
}

mod view_wall {
    use paxos_playground::view::wall::{Split, Wall};
}

mod view_wrong_line {
    use paxos_playground::view::wrong_line::{WrongLine, wrong_line};
}

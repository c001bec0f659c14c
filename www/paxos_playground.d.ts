// Types of paxos_playground.js.
//
// Importing the module loads the core, a WebAssembly file. Who only checks imports check.js instead,
// which loads it in a worker at the first check.

/// <reference lib="esnext.disposable" />

/** A rule of Paxos that can be broken. */
export type Rule =
  | "shared-ballots"
  | "accept-ignores-promise"
  | "accept-keeps-promise"
  | "own-value-always"
  | "lowest-vote"
  | "any-vote"
  | "promise-hides-vote"
  | "amnesia"
  | "amnesia-promise"
  | "amnesia-vote"
  | "learner-adds-ballots"
  | "stale-promise"
  | "forgetful-proposer"
  | "counts-messages"
  | "promise-as-vote-ballot"
  | "most-votes"
  | "one-vote-learns"
  | "first-vote-only";

/** A rule of a log that can be broken. */
export type LogRule =
  | "no-phase-1"
  | "own-value-always"
  | "leader-reads-one-slot"
  | "promise-reports-last-slot"
  | "takes-one-whole-log"
  | "leader-mixes-views"
  | "lowest-vote"
  | "any-vote"
  | "promise-as-vote-ballot"
  | "one-vote-ballot-for-all"
  | "accept-ignores-promise"
  | "promise-for-first-slot-only"
  | "executes-out-of-order"
  | "no-sessions"
  | "ack-at-first-vote"
  | "gap-left-open"
  | "gap-gets-command"
  | "ack-when-chosen";

/** Another way to keep a rule of Paxos, as safe as the usual one. */
export type Variant =
  | "strict-accept"
  | "keeps-highest-vote"
  | "answers-equal-prepare"
  | "answers-any-prepare"
  | "one-vote-per-ballot";

/** What is always true of Paxos. */
export type Invariant =
  | "agreement"
  | "validity"
  | "one-value-per-ballot"
  | "promise-never-falls"
  | "promise-at-least-vote"
  | "reported-votes-were-cast"
  | "accept-is-safe"
  | "learned-implies-chosen"
  | "prefix-consistency"
  | "exactly-once"
  | "acked-is-chosen"
  | "real-time-order";

/**
 * What a check is to do. Everything is optional. A log (`multi-paxos`) has no `quorums`, `weights`, `variants`,
 * `forgets`, `reach` and `fair`.
 */
export interface CheckOptions {
  /** What to check without a scenario; `paxos` unless given. */
  protocol?: "paxos" | "multi-paxos";
  /** How many slots of a log, 1 to 6; 2 unless given. */
  slots?: number;
  /**
   * How much the leaders of a log keep to: `free` (any command into any slot that no vote binds), `log` (one slot after
   * the other, and no-ops into gaps), or `view` (and one quorum's promises for all slots), which is usual.
   */
  style?: "free" | "log" | "view";
  /** How many acceptors, 1 to 32; 3 unless given. A scenario has its own. */
  acceptors?: number;
  /**
   * How many values, 1 to 16; 2 unless given. Of a scenario: any ballot may propose any of them then. Of a log, how
   * many commands, 1 to 6.
   */
  values?: number;
  /**
   * How many ballots, 1 to 16; 2 unless given. Of a scenario one for each proposal, from 2 to 4; to 3 for five or six
   * acceptors, and 2 for more.
   */
  ballots?: number;
  /** How many promises phase 1 needs, or whose, as in `A,B|C,D` or `2 of A,B,C`; a majority unless given. */
  phase1?: number | string;
  /** The same of votes in phase 2. */
  phase2?: number | string;
  /** Both at once, as in `grid: A,B|C,D` or `2 of each: A,B,C|D,E,F`. */
  quorums?: string;
  /** How much acceptors weigh who do not weigh 1, by their names: sizes are then what quorums weigh. */
  weights?: Record<string, number>;
  /** Rules to break, beside those that the scenario breaks. */
  break?: (Rule | LogRule)[];
  /** Rules to keep in another way, beside those of the scenario. */
  variants?: Variant[];
  /**
   * What is to hold. Unless given, what the scenario expects to fail, or else agreement; for Multi-Paxos, a broken
   * rule selects the property that it threatens. `decides`: a value is chosen in the end.
   * `commands-once`, of a log alone: no command is chosen in two slots.
   */
  property?: Invariant | "commands-once" | "all" | "decides";
  /**
   * For `decides`: who goes on as long as there is something to do, acceptors by their names and proposers by
   * their ballots (`2` or `1.Q`, or `2:starts` if it need not go on). Unless given, the last ballot's and a quorum.
   */
  fair?: string[];
  /**
   * A state to look for instead, as in `A=1:x, B=-, C^2, chosen=-`: the vote of A is x in ballot 1, B has none, C has
   * promised ballot 2, nothing is chosen. Or an event: `chosen-twice`, `gives-way`, `split` or `stuck`.
   */
  reach?: string;
  /**
   * States that differ only in such names count as one. Unless given, none do; of a scenario, as many as
   * is sound.
   */
  symmetry?: "none" | "acceptors" | "values" | "both";
  /**
   * Where a rule of storage is broken: how often acceptors may forget, by their names or numbers from 0,
   * from 1 to 15 times; nobody else may. Unless given, each may any number of times.
   */
  forgets?: Record<string, number>;
  /** Give up after so many distinct states. */
  maxStates?: number;
  /** Give up before using more memory than this, in MiB; 1024 unless given. */
  maxMemory?: number;
  /**
   * How many threads a check may have that takes long, 1 to 32; unless given, one for each core, up to 4. Where the
   * browser lets no worker start others it has one.
   */
  threads?: number;
  /** Ends the check early: it is then incomplete, with the limit "stopped". */
  signal?: AbortSignal;
}

/** How far a check is. */
export interface CheckProgress {
  /** States, each counted once. */
  distinct: number;
  /** The initial state, and every step that changes a state. */
  generated: number;
  /** States on the longest shortest path so far, the initial one included. */
  depth: number;
  /** States that are still to be expanded. */
  frontier: number;
  /** The most bytes in use at once. */
  bytes: number;
  /** How many distinct states there will be in all, roughly; null as long as nobody can tell. */
  expected: number | null;
  /** Since it began. */
  seconds: number;
  /** How many threads search: one at first. */
  threads: number;
}

/** One step of a counterexample. Everything is numbered from 0. */
export interface CheckStep {
  /**
   * Lamport's name of the action, or `Forget` for a crash that loses what should be durable. Of the protocol
   * `first-vote`: a proposer's `Suggest`, an acceptor's `Vote`, or `Forget`. Of a log also a replica's `Execute`, and
   * a leader's `Answer` to a client.
   */
  action:
    | "Phase1a"
    | "Phase1b"
    | "Phase2a"
    | "Phase2b"
    | "Suggest"
    | "Vote"
    | "Forget"
    | "Execute"
    | "Answer";
  acceptor?: number;
  /** Of a log: who executes it, which is the leader of the ballot with this number. */
  replica?: number;
  ballot?: number;
  /** Of a log. */
  slot?: number;
  /** Of a log it is missing where the command is a no-op. */
  value?: number;
  /** The step as a sentence. */
  says: string;
}

/** Somebody proposes something. */
export interface CheckProposal {
  proposer: string;
  value: string;
}

/** A ballot of a check. */
export interface CheckBallot {
  /** Its number, from 0. */
  ballot: number;
  /** Who proposes in it. */
  proposer: string;
  /** The scenario's process, if the proposer has another name: that one votes too, or has a lower ballot. */
  standsFor: string | null;
  /** What it proposes if no vote binds it; null if it may propose any value. */
  proposes: string | null;
}

/** What was checked. */
export interface CheckModel {
  /** The scenario; null without one. */
  scenario: { id: string; title: string; file?: string } | null;
  protocol: Protocol;
  acceptors: number;
  values: number;
  /** How many ballots; of the protocol `first-vote`, which has none, how many proposals. */
  ballots: number;
  /** Of a log: how many slots, and how much its leaders keep to. */
  slots?: number;
  style?: "free" | "log" | "view";
  phase1: number;
  phase2: number;
  /** Who promises and who votes, if that is more than a number; else null. */
  quorums: [string, string] | null;
  broken: (Rule | LogRule)[];
  /** Which rules are kept in another way. */
  variants: Variant[];
  property: Invariant | "commands-once" | "all" | "decides" | "reach";
  /** The state that is looked for, as it was asked for; else null. */
  reach: string | null;
  /** Why this property: somebody asked, the scenario expects it to fail, or it is the default for these rules. */
  propertyBecause: "asked" | "expected" | "usual";
  /** The invariants that the answer says nothing about. */
  notAsked: Invariant[];
  /** Which states counted as one. */
  symmetry: "none" | "acceptors" | "values" | "both";
  /** The proposer of each ballot, lowest ballot first. */
  proposers: string[];
  /** What each of them proposes, and for whom it stands. */
  proposals: CheckBallot[];
  /** The values and the acceptors, by their numbers. */
  valueNames: string[];
  acceptorNames: string[];
  /** Proposals that the scenario does not have, so that there are two values. */
  added: CheckProposal[];
  /** Proposals of the scenario that got no ballot. */
  leftOut: CheckProposal[];
  /** How often acceptors may forget: any number of times, or those so often; null if none forgets. */
  forgets: "any" | Record<string, number> | null;
  /** With so many ballots a broken rule can do harm that it cannot with these; else null. */
  takesMoreBallots: number | null;
  /** When it gives up: distinct states, and memory in MiB. */
  maxStates: number | null;
  maxMemory: number | null;
  /** What is not plain from the numbers, in sentences. */
  says: string[];
}

/** What came out. */
export interface CheckResult {
  verdict: "holds" | "violated" | "reachable" | "unreachable" | "incomplete";
  /**
   * Why it proves nothing that the property holds (only one value is proposed, a broken rule cannot break
   * it or needs more ballots, the property does not apply to the protocol, the model leaves out a fault or a
   * violation of the scenario), or null. A check has passed only if `verdict` is "holds" and this is null.
   */
  vacuous: string | null;
  /** The property, or the invariant that is violated; `reach` if a state was looked for. */
  property: Invariant | "commands-once" | "all" | "decides" | "reach";
  distinct: number;
  generated: number;
  depth: number;
  /**
   * States that were found and not expanded; none if it holds. A level that was not gone through to its
   * end is counted whole: no number depends on the order of the search.
   */
  frontier: number;
  /** Steps to the violation; no way there is shorter. */
  steps: number | null;
  seconds: number;
  /** How many threads have searched at the end. */
  threads: number;
  bytes: number;
  /** The steps to the violation. */
  trace: CheckStep[];
  /**
   * The shortest way to get stuck, or null: nothing is chosen then, and nothing more can happen. Paxos never
   * gets stuck, since there is always a higher ballot; the protocol `first-vote` may. It breaks no invariant.
   */
  stuck: CheckStep[] | null;
  /** Which limit was reached, if it is incomplete. */
  limit: "max-states" | "max-memory" | "stopped" | null;
  symmetry: "none" | "acceptors" | "values" | "both";
  /** What would help, if it is incomplete: sentences. */
  advice: string[];
  about: CheckModel;
  /** A scenario that plays the way that was found, to a violation or a state, or null. */
  counterexample: Scenario | null;
}

/** What is said about a log. */
export interface LogAnswer {
  verdict: "conforms" | "violated" | "undecided";
  /** What `line` counts: lines, the states of a TLC or ITF trace, or the items of a JSON array on one line. */
  unit: "line" | "state" | "item";
  /** The line that the verdict is about, from 1, or null. */
  line: number | null;
  /** The name of its file, if there are several. */
  file: string | null;
  /** The process that logged it. */
  node: string | null;
  /** The finding, in a sentence. */
  says: string;
  /** The other lines that the finding rests on. */
  related: { file: string | null; unit: "line" | "state" | "item"; line: number; says: string }[];
  /** For an undecided trace, what to log or declare. */
  help: string | null;
  /** How many lines were skipped: unrelated output, nacks and the like. */
  skipped: number;
  /** The safe variants that the trace shows. */
  variants: string[];
  /** For a trace that conforms, the rules that it had steps to test. */
  checked: string[];
  /** For a trace that conforms, the rules that it had no steps to test, and why. */
  unchecked: string[];
  /** Sentences about variants, assumptions and skipped lines. */
  notes: string[];
  /** Sentences about what may be wrong although it is not a violation. */
  warnings: string[];
  /** Help, warnings, notes, and what was and was not checked, as the command line prints them. Not in `--json`. */
  remarks: string[];
  /** The line of the pseudocode that was not kept to, such as `A3`. */
  rule: string | null;
  /** The broken rule that explains it best. */
  mutation: string | null;
  /** All that would, each by itself. */
  mutations: string[];
  /** The same in a sentence. */
  explained: string | null;
  steps: number;
  processes: number;
  /** What is chosen, each value as JSON; at most 100 choices. */
  chosen: { about: string | null; slot: number | null; value: string }[];
  /** How many promises were supposed. */
  supposed: number;
  /** How many lines the scenario leaves out, because the log is long and they change nothing in what it plays. */
  leftOut: number;
  /** Fields that were unknown or missing, and so not checked. */
  unseen: string[];
  /** Two values that are chosen, in a sentence. */
  disagreement: string | null;
  /** The shortest harm that the broken rule can do; `link` is what follows the `#` of the page's address. */
  harm: { steps: number; link: string | null } | null;
  /** A scenario that plays the log up to that line, or null. */
  scenario: Scenario | null;
}

/** The options of `conform`, which mean what the flags of `paxos conform` do. */
export interface ConformOptions {
  /** What the trace calls steps and fields, as in `{ promise: "Promised", node: "fields.host" }`. */
  map?: Record<string, string | string[]>;
  /** Assume promises that are not in the trace. */
  partial?: boolean;
  acceptors?: string[];
  /** A quorum's size, or its sets, as in `"A,B|C,D"`. */
  phase1?: number | string;
  phase2?: number | string;
  protocol?: "paxos" | "multi-paxos";
  /** No promise or vote is missing from the trace. */
  complete?: boolean;
  /** All timestamps come from one clock. */
  sharedClock?: boolean;
  /** Allow only Lamport's exact rules and `variants`. */
  strict?: boolean;
  variants?: string[];
}

/**
 * Validates a trace of your own Paxos or Multi-Paxos implementation. If the trace cannot be read, the promise is
 * rejected with an `Error` that names the line and the field.
 *
 * @param log The trace: text, bytes, a file, a list of one run's files, a response, or an iterable of lines. Bytes may
 *   be compressed with gzip or in UTF-16.
 */
export function conform(
  log:
    | string
    | Uint8Array
    | Blob
    | Blob[]
    | Response
    | ReadableStream<Uint8Array>
    | Iterable<string | object>
    | AsyncIterable<string | Uint8Array | object>,
  options?: ConformOptions,
  onProgress?: (progress: { lines: number }) => void,
): Promise<LogAnswer>;

/**
 * Tries every schedule of a cluster, in a worker; where there is none, as in Node, in short slices
 * that let others get their turn. The promise is rejected with an `Error` that names the field if
 * the scenario or an option is wrong.
 *
 * @param scenario A scenario as an object or as JSON, or null for as many acceptors, values and
 *   ballots as the options say.
 */
export function check(
  scenario: Scenario | string | null,
  options?: CheckOptions,
  onProgress?: (progress: CheckProgress) => void,
): Promise<CheckResult>;

/**
 * What the processes follow: single-decree Paxos, or a naive way, in which each acceptor votes once, for the first
 * value that it gets. That one has no ballots: where a vote, a message or an event names its ballot, that is empty.
 */
export type Protocol = "paxos" | "first-vote" | "multi-paxos";

/** A client of a log has no other role, and there is none in the other protocols. */
export type Role = "proposer" | "acceptor" | "learner" | "client";

/** A cluster and what happens to it, version 1. Only `version` and `processes` must be there. */
export interface Scenario {
  /** Where scenario.schema.json is, for editors; it changes nothing. */
  $schema?: string;
  version: 1;
  /** A short name. */
  id?: string;
  title?: string;
  summary?: string;
  /** What the processes follow; Paxos unless given. */
  protocol?: Protocol;
  /** Where the generator starts that draws delays and losses; 0 unless given. */
  seed?: number;
  /**
   * Ballots are compared by their round, and in the same round by the proposer's place in this list:
   * the later one is higher.
   */
  processes: ScenarioProcess[];
  /** How many promises and votes it takes; majorities unless given. */
  quorum?: {
    /** So many; or one of these sets; or either as text, as in `2 of A,B,C`. */
    phase1?: number | string[][] | string;
    phase2?: number | string[][] | string;
    /** How much acceptors weigh who do not weigh 1: sizes are then what quorums weigh. */
    weights?: Record<string, number>;
    /** Both phases at once, as in `grid: A,B|C,D`. */
    shape?: string;
  };
  network?: NetworkSettings & {
    /** Whether every message is held until it is released. */
    hold?: boolean;
    /**
     * Whether somebody has the network in hand: each act takes one unit of time, and nothing happens by itself. The
     * other settings mean nothing then.
     */
    hand?: boolean;
  };
  rules?: {
    /** Rules to break. */
    break?: (Rule | LogRule)[];
    /** Rules to keep in another way. */
    variants?: Variant[];
    /** Whether acceptors say that they refuse; true unless given. */
    nack?: boolean;
    /** Whom a Prepare goes to; all unless given. */
    prepareTo?: "all" | "majority";
  };
  retry?: {
    /** How long a proposer waits for its ballot, in milliseconds; 400 unless given. */
    timeout?: number;
    /** What it does then: nothing, unless given. */
    backoff?: "none" | "fixed" | "random";
  };
  /**
   * Of `multi-paxos`: the time between two heartbeats of a leader, in milliseconds, less than the timeout of `retry`.
   * Whoever hears none for that long and a random time more wants to lead. Unless given there are none.
   */
  heartbeat?: number;
  script?: ScriptEntry[];
  /** What somebody did while it ran: each when there had been so many events. */
  asked?: (ScriptEntry & { after: number })[];
  /**
   * What there is to read, and when: at a time once all of that time has happened, or on an occasion. In title and
   * text `{P}` is the name of the process P, and `{P.value}` the value that the script has it propose first: they
   * follow when a reader renames it or proposes something else. `about` is what the note speaks of: processes by their
   * ids, and messages. Where something of it is not there at the note's moment, the note is left out.
   */
  notes?: ({ title?: string; text: string; about?: (string | MessageName)[] } & (
    | { at: number }
    | { on: "chosen" | "adopted" | "learned" | "violation" }
  ))[];
  /** What is to come out; null is none. For Multi-Paxos, a `chosen` or `learned` value refers to slot 1. */
  expect?: { chosen?: string | null; learned?: string | null; violation?: Invariant | null };
  /** When the run ends, in milliseconds; 60,000 unless given. */
  until?: number;
}

export interface ScenarioProcess {
  /** Its name. */
  id: string;
  roles: Role[];
  /** Whether it is not there at first, and joins when the script or a command says so. Not for acceptors. */
  late?: boolean;
  /** Its place, from 0, left, to 1,000. */
  x?: number;
  /** From 0, top, to 600. */
  y?: number;
}

/** One thing that is done, and when. */
export type ScriptEntry = {
  /** In milliseconds. */
  at: number;
} & (
  | { do: "propose"; process: string; value: string }
  | { do: "crash"; process: string; amnesia?: Amnesia }
  | { do: "restart" | "timeout" | "join"; process: string }
  /** Drops an entry of the script, counted from 0, or all that is left of it. */
  | { do: "cancel"; entry?: number }
  | { do: "cut"; from: string; to: string; oneWay?: boolean }
  | { do: "heal"; from?: string; to?: string; oneWay?: boolean }
  | { do: "partition"; groups: string[][] }
  | { do: "drop" | "duplicate" | "deliver"; message: ScriptMessage }
  | { do: "hold" | "release"; message?: ScriptMessage }
  | { do: "delay"; message: ScriptMessage; by: number }
  | ({ do: "network" } & NetworkSettings)
  | { do: "link"; from: string; to: string; delay: [number, number] | null; oneWay?: boolean }
);

/** What a crash loses although it should be durable. */
export type Amnesia = false | "all" | "promise" | "vote";

export interface NetworkSettings {
  /** The shortest and the longest delay in milliseconds. */
  delay?: [number, number];
  /** The chance of a message to be lost, from 0 to 1. */
  loss?: number;
  /** The chance of a message to be doubled, from 0 to 1. */
  duplicate?: number;
}

/**
 * `suggest` and `voted` are those of the protocol `first-vote`, `ask`, `tell`, `request`, `reply` and `heartbeat` those
 * of `multi-paxos` alone.
 */
export type MessageKind =
  | "prepare"
  | "promise"
  | "accept"
  | "accepted"
  | "nack"
  | "suggest"
  | "voted"
  | "ask"
  | "tell"
  | "request"
  | "reply"
  | "heartbeat";

/** A message that may not be sent yet: the nth of its kind from one process to another. */
export interface MessageName {
  kind: MessageKind;
  from: string;
  to: string;
  /** From 1, which it is unless given. */
  nth?: number;
}

/** Which message a script means: its name, or its number in the run. */
export type ScriptMessage = MessageName | { id: number };

/** Which message is meant: its number, the message as a state lists it, or its name. */
export type MessageChoice = number | { id: number } | MessageName;

/** A vote. */
export interface Vote {
  /** The ballot, as in `1.P`. */
  ballot: string;
  value: string;
}

/** What a learner has counted for one value in one ballot. */
export interface Count extends Vote {
  /** Who voted. */
  votes: string[];
  /** With `learner-adds-ballots` broken: the ballots of the votes, in their order, if they are not all of `ballot`. */
  ballots?: string[];
}

/** A message. Fields that its kind does not have are not there. */
export interface Message {
  /** Its number in the run. */
  id: number;
  kind: MessageKind;
  from: string;
  to: string;
  /** Which message of its kind between these two it is, from 1. */
  nth: number;
  /** The ballot, as in `1.P`. */
  ballot: string;
  /** Of a log: the slot that it is about, from 1; of a prepare the first of them. */
  slot?: number;
  /** The value; of a promise that of the vote that it reports. */
  value?: string;
  /** The vote that a promise reports. */
  vote?: Vote;
  /** Of a log: the votes that a promise reports, slot by slot. */
  votes?: (Vote & { slot: number })[];
  /** The ballot that the sender of a nack has promised. */
  promised?: string;
  /** When it left, in milliseconds. */
  sent: number;
  /** When it arrives; of a held one, when it would have. */
  arrives: number;
  /** Whether it is held until it is released. */
  held: boolean;
  /** Whether it is the second one of a message. */
  copy: boolean;
}

/** A link, one way or both. */
export interface Link {
  from: string;
  to: string;
  oneWay: boolean;
}

/** What each kind of event says beside its time and its sentence. */
export interface EventFields {
  /** A message left. What becomes of it may follow at once: lost, doubled, held. */
  sent: { message: Message };
  /** A message arrived. What the receiver made of it follows. */
  delivered: { message: Message };
  /** A message is gone. */
  lost: {
    message: Message;
    why: "receiver-down" | "cut-when-sent" | "cut-on-the-way" | "chance" | "by-hand";
  };
  /** There is a second one of a message, this one. */
  duplicated: { message: Message };
  /** A message is held until it is released. */
  held: { message: Message };
  /** A message goes on with the rest of its way. */
  released: { message: Message };
  /** A message takes longer than it would have. */
  delayed: { message: Message };
  /**
   * A proposer begins phase 1 of a new ballot, for the value that it would like to see chosen; or a server for none,
   * since it has heard from no leader.
   */
  "ballot-started": { process: string; ballot: string; value?: string };
  /** One more promise, not yet enough. */
  "promise-counted": { process: string; ballot: string; have: number; need: number };
  /** The last promise that was missing, and the value of the ballot from now on. */
  "promise-quorum": { process: string; ballot: string; value: string; by: string[] };
  "promise-ignored": { process: string; ballot: string };
  /** One more vote that the proposer knows of, not yet enough. */
  "vote-counted": { process: string; ballot: string; have: number; need: number };
  /** The last vote that was missing: the proposer knows that its value is chosen. */
  "vote-quorum": { process: string; ballot: string; value: string; by: string[] };
  "vote-ignored": { process: string; ballot: string };
  /** The proposer hears of a refusal. */
  "nack-noted": { process: string; ballot: string };
  "nack-ignored": { process: string; ballot: string };
  /** A proposer asks for votes, in the protocol `first-vote`. */
  suggested: { process: string; value: string };
  /** An acceptor promises a ballot. */
  promised: { process: string; ballot: string };
  /** It answers a Prepare that is not higher than its promise, by a variant. */
  "promised-again": { process: string; ballot: string };
  "already-promised": { process: string; ballot: string };
  "prepare-refused": { process: string; ballot: string };
  /** An acceptor votes. */
  voted: { process: string; ballot: string; value: string };
  "voted-again": { process: string; ballot: string; value: string };
  "accept-refused": { process: string; ballot: string };
  /** It does not vote in a ballot that it has not promised, by `strict-accept`. */
  "not-promised": { process: string; ballot: string };
  /** It has voted, and does not vote again, by `first-vote-only` or `one-vote-per-ballot`. */
  "has-voted": { process: string; ballot: string };
  /** One more vote that a learner has heard of, not yet enough. */
  "learner-counted": { process: string; ballot: string; value: string; have: number; need: number };
  /**
   * A learner knows that the value is chosen. With `learner-adds-ballots` broken the votes may be of
   * several ballots: `ballots` are theirs then, in the order of `by`, and `ballot` is that of the last.
   */
  learned: { process: string; ballot: string; value: string; by: string[]; ballots?: string[] };
  /** The votes of another ballot are complete too, for the value that the learner knows. */
  "learner-confirmed": { process: string; ballot: string; value: string };
  /** The votes of another ballot are complete for another value: only a broken Paxos lets this be. */
  "learner-contradicted": { process: string; ballot: string; value: string; by: string[]; ballots?: string[] };
  "learner-ignored": { process: string; ballot: string; value: string };
  /** A server was asked for a command of a log, and has no quorum of promises yet. */
  "command-queued": { process: string; ballot: string; value: string };
  /** It leads: a quorum has promised, once for all slots. */
  "leader-elected": { process: string; ballot: string; by: string[] };
  /** A leader asks for votes in a slot. Slots are counted from 1. */
  "slot-asked": { process: string; ballot: string; slot: number; value: string };
  "slot-voted": { process: string; ballot: string; slot: number; value: string };
  "slot-voted-again": { process: string; ballot: string; slot: number; value: string };
  "slot-refused": { process: string; ballot: string; slot: number };
  /** One more vote that a replica has heard of, not yet enough. */
  "slot-counted": { process: string; ballot: string; slot: number; value: string; have: number; need: number };
  /** A replica knows what is chosen for a slot. */
  "slot-learned": { process: string; ballot: string; slot: number; value: string; by: string[] };
  "slot-known": { process: string; ballot: string; slot: number; value: string };
  /** A replica that lacks slots asks another one for them. */
  "slots-asked": { process: string };
  "slot-told": { process: string; ballot: string; slot: number; value: string };
  "slot-heard": { process: string; ballot: string; slot: number; value: string };
  /** A replica carries out the command of the next slot. */
  executed: { process: string; slot: number; value: string };
  /** It has done so before, since the client has asked twice. */
  "execution-skipped": { process: string; slot: number; value: string };
  "no-op-passed": { process: string; slot: number };
  /** A leader tells the client that its command is done. */
  "client-answered": { process: string; value: string };
  /** A server passes a client's command on to who leads. */
  "command-passed-on": { process: string; value: string };
  /** A leader lets the other servers know that it leads. */
  "heartbeat-sent": { process: string; ballot: string };
  /** A server hears from who leads. */
  "leader-heard": { process: string; ballot: string };
  /** It hears from who led before, and knows of a higher ballot. */
  "leader-ignored": { process: string; ballot: string };
  /** A client asks a server for a command. */
  "command-asked": { process: string; value: string };
  /** It wants one more, and waits for an answer first. */
  "command-waits": { process: string; value: string };
  /** It hears that its command is done. */
  "command-done": { process: string; value: string };
  "answer-ignored": { process: string; value: string };
  /** A quorum has now voted for one value in one ballot, before any process knows; of a log in this slot. */
  chosen: { ballot: string; value: string; by: string[]; slot?: number };
  /**
   * A proposer leaves its ballot behind and tries the next one; or a client waits no longer for its command, or a server
   * to hear from a leader.
   */
  "timed-out": { process: string; ballot?: string; value?: string };
  /** Too few have not refused a ballot for a quorum: its proposer waits only a random while longer. */
  "backs-off": { process: string; ballot: string };
  /** `lost` is what the crash took of what is stored, if it took any. */
  crashed: { process: string; lost?: ("promise" | "vote")[] };
  /** `lost` is what the crash before it took. */
  restarted: { process: string; lost?: ("promise" | "vote")[] };
  /** A process that was not there before is there from now on. */
  joined: { process: string };
  /** What the script was going to do is dropped. */
  cancelled: { command: string; process?: string };
  cut: { link: Link };
  /** A link is healed; all of them are if there is none. */
  healed: { link?: Link };
  partitioned: { groups: string[][] };
  /** From now on every message is held. Those on their way follow. */
  "all-held": {};
  /** From now on messages pass. Those that were held follow. */
  "all-released": {};
  "network-changed": {};
  /** A link's delays changed. */
  "link-changed": { link: Link };
  /** A command names a message that has not been sent yet, and waits for it. */
  waits: { command: string; process?: string };
  /** A command that could not be followed or would change nothing: the sentence says why. */
  refused: { command: string; process?: string };
  /** An invariant does not hold any more. */
  violated: { invariant: Invariant };
}

export type EventKind = keyof EventFields;

/** Something that happened; `paxos run --json` writes the same objects. */
export type PaxosEvent<Kind extends EventKind = EventKind> = {
  [K in Kind]: {
    /** Virtual time in milliseconds. */
    at: number;
    event: K;
    /** A sentence with its reason. */
    text: string;
  } & EventFields[K];
}[Kind];

/** A cluster at one instant. */
export interface State {
  /** Virtual time in milliseconds. */
  time: number;
  /** In the order of the scenario. */
  processes: ProcessState[];
  /** The messages on their way, in the order in which they will arrive, then those that are held. */
  inFlight: (Message & {
    /** How far it is, from 0 to 1. */
    progress: number;
  })[];
  /** What was chosen first; null as long as nothing is. */
  chosen: (Vote & { at: number }) | null;
  /** The invariants that were violated, and when first. */
  violations: { invariant: Invariant; at: number }[];
  /** The network as it is now. */
  network: Required<NetworkSettings> & { hold: boolean; hand: boolean };
  /** When the next thing happens by itself; null if nothing is left. */
  nextDue: number | null;
}

/** A process. Roles that it does not have are null. */
export interface ProcessState {
  name: string;
  roles: Role[];
  up: boolean;
  /** Its place, from 0, left, to 1,000; the scenario's, or one that looks tidy. */
  x: number;
  /** From 0, top, to 600. */
  y: number;
  acceptor: {
    /** The ballot that it has promised. */
    promised: string | null;
    /** The vote that it cast last. */
    vote: Vote | null;
  } | null;
  proposer: {
    phase: "idle" | "preparing" | "accepting" | "done";
    /** Its current ballot. */
    ballot: string | null;
    /** What it would like to see chosen. */
    wish: string | null;
    /** The value of its ballot, once that is fixed; without ballots, what it asks for. */
    value: string | null;
    /** Who has promised, while it prepares. */
    promises: string[];
    /** Whose votes it knows of, after that. */
    votes: string[];
    /** When it tries again unless this ballot is finished by then. */
    retriesAt: number | null;
  } | null;
  learner: {
    /**
     * The votes that it has heard of: at most 100 counts, those of the highest ballots. A run may have
     * had far more ballots, and a state takes the same time however many there were.
     */
    counts: Count[];
    /** How many counts come before those: `Cluster.counts` has them all. */
    earlier: number;
    /** What it knows to be chosen. */
    learned: Vote | null;
  } | null;
}

/**
 * A format of an export; docs/exports.md says where each opens. A picture of points, PNG, is made of
 * the SVG by the page only.
 */
export type ExportFormat = "mermaid" | "svg" | "svg-animated" | "itf" | "shiviz" | "tla" | "scenario";

/** A file of an export. */
export interface ExportFile {
  /** A name for it, safe on any system. */
  name: string;
  mediaType: string;
  /** What is in it. */
  text: string;
  /** What whoever takes it should know, such as that Mermaid refuses a text so long; else null. */
  note: string | null;
}

/**
 * A cluster without a picture: processes, a network with faults, a virtual clock. The same scenario
 * and the same calls give the same events, everywhere.
 *
 * Every command returns the events that it brought. One that cannot be followed, or would change
 * nothing, brings an event `refused` that says why. What is no command at all, such as an unknown
 * process, throws an `Error` that names the field, and changes nothing.
 */
export class Cluster {
  /**
   * The cluster at time 0, with the script of the scenario still to come.
   *
   * @param scenario An object, or JSON.
   */
  constructor(scenario: Scenario | string);

  /** A client asks a proposer to get this value chosen. */
  propose(process: string, value: string): PaxosEvent[];
  /** The process stops. With amnesia it loses what should be durable. */
  crash(process: string, amnesia?: Amnesia): PaxosEvent[];
  /** The process comes back with what it had stored. */
  restart(process: string): PaxosEvent[];
  /** The proposer's retry timer fires now. */
  timeout(process: string): PaxosEvent[];
  /** A process that the scenario has as `late` is there from now on. */
  join(process: string): PaxosEvent[];
  /** Everything that the script was still going to do is dropped. */
  cancel(): PaxosEvent[];
  /** This entry of the script is dropped, counted from 0. */
  cancel(entry: number): PaxosEvent[];
  /** Processes reach each other within their groups only; in no group, nobody. */
  partition(groups: string[][]): PaxosEvent[];
  /** Nothing gets through this link any more. */
  cut(from: string, to: string, oneWay?: boolean): PaxosEvent[];
  /** Mends every link, partitions included. */
  heal(): PaxosEvent[];
  /** Mends this link. */
  heal(from: string, to: string, oneWay?: boolean): PaxosEvent[];
  /** The message is lost. */
  drop(message: MessageChoice): PaxosEvent[];
  /** There is a second one of the message. */
  duplicate(message: MessageChoice): PaxosEvent[];
  /** Every message is held until it is released, those to come included. */
  hold(): PaxosEvent[];
  /** The message is held until it is released. */
  hold(message: MessageChoice): PaxosEvent[];
  /** All messages go on, and those to come pass. */
  release(): PaxosEvent[];
  /** The message goes on with the rest of its way. */
  release(message: MessageChoice): PaxosEvent[];
  /** The message arrives now. */
  deliver(message: MessageChoice): PaxosEvent[];
  /** The message arrives so many milliseconds later. */
  delay(message: MessageChoice, by: number): PaxosEvent[];
  /** Changes the network for the messages sent from now on. */
  network(settings: NetworkSettings): PaxosEvent[];
  /** Gives a link delays of its own, or with null those of the network. */
  link(from: string, to: string, delay: [number, number] | null, oneWay?: boolean): PaxosEvent[];

  // A run may have no end. A cluster keeps at most 1,000,000 events and those of a page 8,000,000
  // together; and no cluster has more than 1,000,000 messages under way and votes known. Where that
  // would be exceeded, what follows throws an Error that says how far it got; what happened until then
  // is there, no other cluster is harmed, and after `forget()` it goes on.

  /** Lets the next thing happen, at its time. Null if nothing is left to happen. */
  step(): PaxosEvent[] | null;
  /** Lets everything happen up to this time, in whole milliseconds, and time pass until then. */
  runUntil(ms: number): PaxosEvent[];
  /** Plays to the end: until nothing is left to happen, or the scenario's `until`. */
  run(): PaxosEvent[];

  /** How the cluster is now. */
  state(): State;
  /**
   * All that happened; or what happened from this event on, counted from 0, and before that one.
   */
  events(from?: number, to?: number): PaxosEvent[];
  /** What a learner has counted, in the order of ballots; or from this one on, and before that one. */
  counts(process: string, from?: number, to?: number): Count[];
  /**
   * The run so far for another tool, as `paxos export` writes it: one file, or of `tla` two, the
   * module and its configuration. An `Error` says if the run is too long for the format.
   */
  export(format: ExportFormat): ExportFile[];
  /**
   * The run so far as a scenario that plays it again, event by event: what was done to the cluster
   * is in `asked`, and what has come out in `expect`. A run that stands between two things of the
   * same instant is played to the end of that instant. An `Error` says if no scenario can hold it:
   * the limit is 10,000 commands.
   */
  scenario(): Scenario;
  /**
   * Forgets the events so far, for runs so long that they would fill the memory. Those to come are
   * counted as if it had not; `events` leaves out what was forgotten, and `state` stays the same. An
   * export has the whole run all the same, which is played again for it.
   */
  forget(): void;

  /** Gives its memory back at once; if not called, that happens some time after its last use. */
  free(): void;
  [Symbol.dispose](): void;
}

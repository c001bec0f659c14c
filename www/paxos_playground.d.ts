// Types of paxos_playground.js.
//
// Importing this module loads the WebAssembly core. If you only need the model checker, import check.js instead,
// which loads the core in a worker on the first check.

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
  | "first-vote-only"
  | "prepare-lowers-promise";

/** A rule of Multi-Paxos that can be broken. */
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
  | "ack-when-chosen"
  | "amnesia"
  | "amnesia-promise"
  | "amnesia-vote";

/** A rule of leases that can be broken. */
export type LeaseRule =
  | "reads-without-lease"
  | "reads-before-recovery"
  | "no-guard"
  | "promise-ignores-lease"
  | "restart-forgets-grant"
  | "counts-from-the-answer";

/** A property of the model `lease`. */
export type LeaseProperty = "fresh-reads" | "lease-excludes";

/** A rule of membership changes that can be broken. */
export type ReconfigurationRule =
  | "takes-effect-at-once"
  | "window-ignored"
  | "old-config-for-one-more-slot"
  | "phase-1-in-old-config";

/** A safe alternative to a standard rule of Paxos or Multi-Paxos. */
export type Variant =
  | "strict-accept"
  | "keeps-highest-vote"
  | "answers-equal-prepare"
  | "answers-any-prepare"
  | "one-vote-per-ballot";

/** A safety property that correct Paxos never violates. */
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
  | "real-time-order"
  | "fresh-reads";

/** Options for the model checker, all optional. */
export interface CheckOptions {
  /** The protocol to check when there is no scenario. Default: `paxos`. */
  protocol?: "paxos" | "multi-paxos";
  /**
   * Checks an extension of Multi-Paxos instead. `lease` takes `acceptors`, `lease` and `clockError`;
   * `reconfiguration` takes `old`, `new`, `alpha`, `values`, `slots` and `ballots`. Both take `break` and `property`.
   * Default: the extension that the scenario's run uses, if any.
   */
  model?: "lease" | "reconfiguration";
  /** How many ticks a grant lasts, 1 to 63. Default: 2. */
  lease?: number;
  /** How many ticks the leaseholder's clock may miss; less than `lease`. Default: 1. */
  clockError?: number;
  /** The names of the acceptors before the change. Default: `["A"]`. */
  old?: string[];
  /** The names of the acceptors after it. Default: `["B"]`. */
  new?: string[];
  /** The window: a change in slot s takes effect in slot s + `alpha`. 1 to 6. Default: 1. */
  alpha?: number;
  /** The number of Multi-Paxos log slots, 1 to 6. Default: 2. */
  slots?: number;
  /**
   * How Multi-Paxos leaders fill slots that have no reported vote: `free` (any command in any slot), `log` (in order,
   * with no-ops in gaps) or `view` (like `log`, with one quorum of promises for all slots). Default: `view`.
   */
  style?: "free" | "log" | "view";
  /** The number of acceptors, 1 to 32. Default: 3. A scenario sets its own. */
  acceptors?: number;
  /**
   * The number of values, 1 to 16. Default: 2. With a scenario, this lets any ballot propose any value. In Multi-Paxos,
   * it is the number of commands, 1 to 6.
   */
  values?: number;
  /**
   * The number of ballots (proposal numbers), 1 to 16. Default: 2. With a scenario, the default is one per proposal: at
   * least 2 and at most 4 (3 with five or six acceptors, 2 with more).
   */
  ballots?: number;
  /** The phase 1 quorum: a size, or sets such as `A,B|C,D` or `2 of A,B,C`. Default: a majority. */
  phase1?: number | string;
  /** The phase 2 quorum, in the same notation. */
  phase2?: number | string;
  /** Both quorums at once, such as `grid: A,B|C,D` or `2 of each: A,B,C|D,E,F`. */
  quorums?: string;
  /** Acceptor weights, by name. Default: 1. Quorum sizes then mean total weight. */
  weights?: Record<string, number>;
  /** Rules to break, in addition to those that the scenario breaks. */
  break?: (Rule | LogRule | LeaseRule | ReconfigurationRule)[];
  /** Safe variants to use, in addition to the scenario's. */
  variants?: Variant[];
  /**
   * The property to check. Default: the one the scenario expects to fail, or else agreement. In Multi-Paxos, a broken
   * rule selects the property that it threatens. `decides` is liveness: a value is eventually chosen. `commands-once`
   * (Multi-Paxos only) means that no command is chosen in two slots.
   */
  property?: Invariant | LeaseProperty | "commands-once" | "all" | "decides";
  /**
   * For `decides`: the processes assumed to keep taking steps while they can. Give acceptors by name and proposers by
   * ballot (`2` or `1.Q`, or `2:starts` if the proposer may stop after phase 1). Default: the last ballot's proposer
   * and a quorum.
   */
  fair?: string[];
  /**
   * A state to search for instead of checking a property. `A=1:x, B=-, C^2, chosen=-` means that A's latest vote is for
   * x in ballot 1, B has no vote, C has promised ballot 2, and nothing is chosen. You can also name an event:
   * `chosen-twice`, `gives-way`, `split` or `stuck`. In Multi-Paxos, a term or event may name a slot (default: 1), as in
   * `A[2]=1:x` or `chosen[2]=no-op`.
   */
  reach?: string;
  /** Merges states that differ only in these names. Default: `none`; with a scenario, as much as is sound. */
  symmetry?: "none" | "acceptors" | "values" | "both";
  /**
   * With an amnesia rule: how many times (1 to 15) each listed acceptor may lose its state. Keys are names or indexes
   * from 0, and unlisted acceptors never forget. Default: any acceptor, any number of times.
   */
  forgets?: Record<string, number>;
  /** Stops after this many distinct states. */
  maxStates?: number;
  /** Stops before using more memory than this, in MiB. Default: 1024. */
  maxMemory?: number;
  /**
   * The most threads that a long check may use, 1 to 32. Default: one per core, up to 4. Browsers without nested
   * workers use one thread.
   */
  threads?: number;
  /** Stops the check early. The verdict is then "incomplete", with the limit "stopped". */
  signal?: AbortSignal;
}

/** The progress of a running check. */
export interface CheckProgress {
  /** The number of distinct states found. */
  distinct: number;
  /** The number of states generated: the initial state, plus one for each step that changes a state. */
  generated: number;
  /** The depth of the search so far, counting the initial state. */
  depth: number;
  /** The number of states waiting to be expanded. */
  frontier: number;
  /** Peak memory use, in bytes. */
  bytes: number;
  /** An estimate of the total number of distinct states, or null if there is none yet. */
  expected: number | null;
  /** The elapsed time. */
  seconds: number;
  /** The number of threads in use. A check starts with one. */
  threads: number;
}

/** One step of a counterexample. Everything is numbered from 0. */
export interface CheckStep {
  /**
   * Lamport's name for the action, or `Forget` for a crash that loses durable state. The `first-vote` protocol uses
   * `Suggest` (proposer), `Vote` (acceptor) and `Forget`. Multi-Paxos adds `Execute` (replica), and `Answer` and
   * `LeaseRead` (leader to client). The models `lease` and `reconfiguration` use the names in their TLA+ modules.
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
    | "Answer"
    | "LeaseRead"
    | "Decide"
    | "Request"
    | "Grant"
    | "Tick"
    | "SlowTick"
    | "Restart"
    | "Promise2"
    | "Vote2"
    | "Ack2"
    | "Read1";
  acceptor?: number;
  /** Multi-Paxos only: the executing replica, which is the leader of the ballot with this number. */
  replica?: number;
  ballot?: number;
  /** Multi-Paxos only. */
  slot?: number;
  /** Missing for a Multi-Paxos no-op. */
  value?: number;
  /** The step as a sentence. */
  says: string;
}

/** A proposer and its value. */
export interface CheckProposal {
  proposer: string;
  value: string;
}

/** A ballot in the model. */
export interface CheckBallot {
  /** Its number, from 0. */
  ballot: number;
  /** The ballot's proposer. */
  proposer: string;
  /**
   * The scenario process that this proposer stands in for, or null. The model uses a stand-in when the process is also
   * an acceptor or already has a lower ballot.
   */
  standsFor: string | null;
  /** The value it proposes if no promise reports a vote, or null if it may propose any value. */
  proposes: string | null;
}

/** The model that was checked. */
export interface CheckModel {
  /** The scenario, or null if there was none. */
  scenario: { id: string; title: string; file?: string } | null;
  protocol: Protocol;
  /** The parameters of the `model` option, if it was given. `guard` is what the holder subtracts from its lease. */
  model?:
    | { name: "lease"; lease: number; clockError: number; guard: number }
    | { name: "reconfiguration"; old: string[]; new: string[]; alpha: number };
  acceptors: number;
  values: number;
  /** The number of ballots. For `first-vote`, which has no ballots, the number of proposals. */
  ballots: number;
  /** Multi-Paxos only: the number of slots, and how leaders fill them. */
  slots?: number;
  style?: "free" | "log" | "view";
  phase1: number;
  phase2: number;
  /** The phase 1 and phase 2 quorums, or null if both are plain sizes. */
  quorums: [string, string] | null;
  broken: (Rule | LogRule | LeaseRule | ReconfigurationRule)[];
  /** The safe variants in use. */
  variants: Variant[];
  property: Invariant | LeaseProperty | "commands-once" | "all" | "decides" | "reach";
  /** The `reach` option as it was given, or null. */
  reach: string | null;
  /** Why this property was checked: you asked for it, the scenario expects it to fail, or it is the default. */
  propertyBecause: "asked" | "expected" | "usual";
  /** The invariants that were not checked. */
  notAsked: Invariant[];
  /** The symmetry reduction that was used. */
  symmetry: "none" | "acceptors" | "values" | "both";
  /** The proposer of each ballot, lowest ballot first. */
  proposers: string[];
  /** Each ballot's proposer and value. */
  proposals: CheckBallot[];
  /** The names of the values and acceptors, by index. */
  valueNames: string[];
  acceptorNames: string[];
  /** Proposals that the checker added so that two values compete. */
  added: CheckProposal[];
  /** The scenario's proposals that did not get a ballot. */
  leftOut: CheckProposal[];
  /** How often acceptors may lose their state: "any", a limit per acceptor, or null for never. */
  forgets: "any" | Record<string, number> | null;
  /** The number of ballots that a broken rule needs to cause a violation, if the model has fewer; otherwise null. */
  takesMoreBallots: number | null;
  /** The search limits: distinct states, and memory in MiB. */
  maxStates: number | null;
  maxMemory: number | null;
  /** Sentences that explain the model's assumptions. */
  says: string[];
  /** The bounds that limit the search and the model, in words, such as "up to 2 ballots (Paxos, 3 acceptors, 2 values)". */
  scope: string;
}

/** The result of a check. */
export interface CheckResult {
  verdict: "holds" | "violated" | "reachable" | "unreachable" | "incomplete";
  /**
   * Why a "holds" or "unreachable" verdict proves nothing, or null. For example, only one value is proposed, a broken rule cannot
   * violate the property or needs more ballots, the property does not apply to the protocol, or the model omits one of
   * the scenario's settings, faults or violations. A check has passed only if `verdict` is "holds" and this is null.
   */
  vacuous: string | null;
  /** The property that was checked or the invariant that was violated, or `reach` for a state search. */
  property: Invariant | LeaseProperty | "commands-once" | "all" | "decides" | "reach";
  distinct: number;
  generated: number;
  depth: number;
  /**
   * The number of states found but not expanded; 0 if the property holds. A partly explored level counts in full, so no
   * count depends on the search order.
   */
  frontier: number;
  /** The length of the shortest counterexample. */
  steps: number | null;
  seconds: number;
  /** The number of threads in use at the end. */
  threads: number;
  bytes: number;
  /** The steps of the counterexample. */
  trace: CheckStep[];
  /**
   * The shortest path to a terminal state with nothing chosen, or null. This violates no invariant. The `first-vote`
   * protocol can get stuck; Paxos cannot, because a proposer can always start a higher ballot.
   */
  stuck: CheckStep[] | null;
  /** The limit that stopped an incomplete check. */
  limit: "max-states" | "max-memory" | "stopped" | null;
  symmetry: "none" | "acceptors" | "values" | "both";
  /** Suggestions for finishing an incomplete check. */
  advice: string[];
  about: CheckModel;
  /**
   * A scenario that replays the counterexample or the path to the requested state. It is null if there is none, or if
   * the simulator cannot follow it, as with some traces of the Multi-Paxos styles `free` and `log`.
   */
  counterexample: Scenario | null;
}

/** The result of trace validation. */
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
  /** Other lines that support the finding. */
  related: { file: string | null; unit: "line" | "state" | "item"; line: number; says: string }[];
  /** For an undecided trace, what to log or declare. */
  help: string | null;
  /** How many lines were skipped: unrelated output, nacks and the like. */
  skipped: number;
  /** The safe variants that the trace shows. */
  variants: string[];
  /** For a conforming trace, the rules that it exercised. */
  checked: string[];
  /** For a conforming trace, the rules that it did not exercise, and why. */
  unchecked: string[];
  /** Sentences about variants, assumptions and skipped lines. */
  notes: string[];
  /** Sentences about what may be wrong although it is not a violation. */
  warnings: string[];
  /** Help, warnings, notes, and what was and was not checked, as the command line prints them. Not in `--json`. */
  remarks: string[];
  /** The pseudocode line that was violated, such as `A3`. */
  rule: string | null;
  /** The likely cause: the broken rule that best explains the violation. */
  mutation: string | null;
  /** Every broken rule that would explain the violation on its own. */
  mutations: string[];
  /** The likely cause, in a sentence. */
  explained: string | null;
  steps: number;
  processes: number;
  /** The chosen values, each as JSON; at most 100. */
  chosen: { about: string | null; slot: number | null; value: string }[];
  /** How many missing promises were assumed. */
  supposed: number;
  /** How many lines of a long trace `scenario` omits because they do not affect the replay. */
  leftOut: number;
  /** Fields that were unknown or missing, and so not checked. */
  unseen: string[];
  /** A sentence that names two conflicting chosen values, or null. */
  disagreement: string | null;
  /** The shortest counterexample for the likely cause. `link` is the part of a playground URL after the `#`. */
  harm: { steps: number; link: string | null } | null;
  /** A scenario that replays the trace up to that line, or null. */
  scenario: Scenario | null;
}

/** Options for `conform`. They match the flags of `paxos conform`. */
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
 * Model-checks every schedule of a cluster. The search runs in a web worker. Without web workers, as in Node, it runs
 * in short slices that yield to the event loop. If the scenario or an option is invalid, the promise is rejected with
 * an `Error` that names the field.
 *
 * @param scenario A scenario as an object or a JSON string, or null to build the model from the options alone.
 */
export function check(
  scenario: Scenario | string | null,
  options?: CheckOptions,
  onProgress?: (progress: CheckProgress) => void,
): Promise<CheckResult>;

/**
 * The protocol that the processes run: single-decree Paxos, Multi-Paxos (a replicated log), or the naive `first-vote`,
 * in which each acceptor votes once, for the first value it receives. `first-vote` has no ballots, so the `ballot` of
 * its votes, messages and events is empty.
 */
export type Protocol = "paxos" | "first-vote" | "multi-paxos";

/** Clients exist only in Multi-Paxos and cannot have another role. */
export type Role = "proposer" | "acceptor" | "learner" | "client";

/** A cluster and a script of what happens to it (format version 1). Only `version` and `processes` are required. */
export interface Scenario {
  /** The location of scenario.schema.json, for editors. It does not affect the run. */
  $schema?: string;
  version: 1;
  /** A short name. */
  id?: string;
  title?: string;
  summary?: string;
  /** Default: `paxos`. */
  protocol?: Protocol;
  /** The random seed for delays and losses. Default: 0. */
  seed?: number;
  /** Ballots are compared by round first. In a tie, the proposer with the later place in this list wins. */
  processes: ScenarioProcess[];
  /** The quorums for the two phases. Default: majorities. */
  quorum?: {
    /** A size, a list of sets of which any one is a quorum, or a string such as `2 of A,B,C`. */
    phase1?: number | string[][] | string;
    phase2?: number | string[][] | string;
    /** Acceptor weights, by name. Default: 1. Quorum sizes then mean total weight. */
    weights?: Record<string, number>;
    /** Both quorums at once, such as `grid: A,B|C,D`. */
    shape?: string;
  };
  network?: NetworkSettings & {
    /** Whether every message is held until it is released. */
    hold?: boolean;
    /**
     * Whether to use manual delivery: each action takes one unit of time, and nothing happens automatically. The other
     * network settings are then ignored.
     */
    hand?: boolean;
    /** Whether a process's message to itself bypasses the network. */
    loopback?: boolean;
    /** Whether the scenario is compiled from a text script. */
    scripted?: boolean;
  };
  rules?: {
    /** Rules to break. */
    break?: (Rule | LogRule | LeaseRule | ReconfigurationRule)[];
    /** Safe variants to use. */
    variants?: Variant[];
    /** Whether an acceptor sends a Nack when it rejects a ballot. Default: true. */
    nack?: boolean;
    /** Whether a server starts its ballots above its own promise. */
    aboveOwnPromise?: boolean;
    /** Set by a text script that has a log or a partition. */
    textbook?: boolean;
    /** Which acceptors a proposer sends Prepare to. Default: `all`. */
    prepareTo?: "all" | "majority";
  };
  retry?: {
    /** How long a proposer waits for a ballot to succeed, in milliseconds. Default: 400. */
    timeout?: number;
    /** When to retry: never, after the timeout, or after a growing random delay. Default: `none`. */
    backoff?: "none" | "fixed" | "random";
  };
  /**
   * Multi-Paxos only: the interval between a leader's heartbeats, in milliseconds. It must be less than
   * `retry.timeout`. A server that hears no heartbeat for that timeout plus a random delay tries to become leader.
   * Default: no heartbeats.
   */
  heartbeat?: number;
  /**
   * Multi-Paxos only: every client keeps sending commands, each this many milliseconds after the reply to its previous
   * one. Default: clients send only the commands that they are given.
   */
  workload?: number;
  /**
   * Multi-Paxos only: allows membership changes. A change that is chosen in slot s takes effect in slot s + `window`.
   * 1 to 100. Quorums must be majorities.
   */
  window?: number;
  /** Multi-Paxos only: a leader that holds a lease answers reads without using the log. Needs `heartbeat`. */
  lease?: {
    /** How long a grant lasts by the granter's clock, in milliseconds. */
    duration: number;
    /** How many milliseconds the holder's clock may lose during one lease; less than `duration`. */
    clockError: number;
  };
  script?: ScriptEntry[];
  /** Commands that a user gave during the run. `after` is the number of events before each one. */
  asked?: (ScriptEntry & { after: number })[];
  /**
   * Notes for the reader. A note appears after all events at time `at`, or when the event `on` first happens. In the
   * title and text, `{P}` stands for the name of process P and `{P.value}` for its first proposal in the script; both
   * update when the reader changes them. `about` lists the processes (by id) and messages that the note refers to. If
   * one of them does not exist when the note is due, the note is left out.
   */
  notes?: ({ title?: string; text: string; about?: (string | MessageName)[]; show?: unknown } & (
    | { at: number }
    | { on: "chosen" | "adopted" | "learned" | "violation" }
  ))[];
  /** The exercise of a built-in scenario. Like a note's `show`, it has no effect in other scenarios. */
  lesson?: unknown;
  /** Whether the ballot table is on. By default it is if the scenario asks for a second ballot. */
  table?: boolean;
  /** The picture that figures, embeds and SVG exports show. */
  view?: View;
  /** The language of figures, embeds and exports, as a tag such as `zh`. */
  lang?: string;
  /** Notes that stay with their events, in place of `notes`. `start` and `end` trim what figures and embeds show. */
  narration?: {
    title?: string;
    start?: EventAnchor;
    end?: EventAnchor;
    notes?: { on?: EventAnchor; title?: string; text: string; about?: (string | MessageName)[]; table?: boolean }[];
  };
  /** The expected outcome; null means none. In Multi-Paxos, a `chosen` or `learned` value refers to slot 1. */
  expect?: {
    chosen?: string | null;
    learned?: string | null;
    violation?: Invariant | null;
    /** Multi-Paxos only: the command that is chosen in each slot, from slot 1, or null in a gap. */
    log?: (string | null)[];
    /** Multi-Paxos only: whether every command of every client has a reply. */
    answered?: boolean;
  };
  /** When the run ends, in milliseconds. Default: 60,000. */
  until?: number;
}

export interface ScenarioProcess {
  /** Its name. */
  id: string;
  roles: Role[];
  /**
   * Whether the process is absent until a `join` command adds it. An acceptor can be late only with a `window`, and
   * votes once `reconfigure` has added it.
   */
  late?: boolean;
  /** The rounds of the proposer's first ballots; `null` leaves one to the proposer. */
  rounds?: (number | null)[];
  /** How the proposer's ballots are shown, by round. */
  labels?: { round: number; text: string }[];
  /** The horizontal position, from 0 (left) to 1,000. */
  x?: number;
  /** The vertical position, from 0 (top) to 600. */
  y?: number;
}

/** A timed command. */
export type ScriptEntry = {
  /** In milliseconds. */
  at: number;
} & (
  | { do: "propose"; process: string; value: string }
  | { do: "crash"; process: string; amnesia?: Amnesia }
  | { do: "restart" | "timeout" | "join"; process: string }
  /** Cancels the script entry with this index, or all remaining entries. */
  | { do: "cancel"; entry?: number }
  | { do: "cut"; from: string; to: string; oneWay?: boolean }
  | { do: "heal"; from?: string; to?: string; oneWay?: boolean }
  | { do: "partition"; groups: string[][] }
  | { do: "drop" | "duplicate" | "deliver"; message: ScriptMessage }
  | { do: "hold" | "release"; message?: ScriptMessage }
  | { do: "delay"; message: ScriptMessage; by: number }
  | ({ do: "network" } & NetworkSettings)
  | { do: "link"; from: string; to: string; delay: [number, number] | null; oneWay?: boolean }
  | ({ do: "reconfigure" } & MembershipChange)
  | { do: "clock"; process: string; speed: number }
);

/** A membership change. It must add or remove at least one server. */
export interface MembershipChange {
  /** Servers that the scenario marks as `late`. */
  add?: string[];
  remove?: string[];
  /** The server to ask. Default: the leader. */
  process?: string;
}

/** The durable state that a crash erases. */
export type Amnesia = false | "all" | "promise" | "vote";

export interface NetworkSettings {
  /** The shortest and the longest delay in milliseconds. */
  delay?: [number, number];
  /** The probability that a message is lost, from 0 to 1. */
  loss?: number;
  /** The probability that a message is duplicated, from 0 to 1. */
  duplicate?: number;
}

/**
 * Only `first-vote` uses `suggest` and `voted`. Only Multi-Paxos uses `ask`, `tell`, `request`, `reply`,
 * `heartbeat` and `grant`.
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
  | "heartbeat"
  | "grant";

/** The nth message of a kind from one process to another, even if it has not been sent yet. */
export interface MessageName {
  kind: MessageKind;
  from: string;
  to: string;
  /** Counted from 1. Default: 1. */
  nth?: number;
}

/** Identifies a message in a script, by name or by id. */
export type ScriptMessage = MessageName | { id: number };

/** Identifies a message by id, by an entry of `State.inFlight`, or by name. */
export type MessageChoice = number | { id: number } | MessageName;

/** A vote: a proposal that an acceptor has accepted. */
export interface Vote {
  /** The ballot, as in `1.P`. */
  ballot: string;
  value: string;
}

/** The votes that a learner has counted for one value in one ballot. */
export interface Count extends Vote {
  /** The acceptors that voted. */
  votes: string[];
  /** With `learner-adds-ballots`: the ballot of each vote, in order, if any differs from `ballot`. */
  ballots?: string[];
}

/** A message. Fields that do not apply to its kind are absent. */
export interface Message {
  /** Its id in the run. */
  id: number;
  kind: MessageKind;
  from: string;
  to: string;
  /** Its position, from 1, among the messages of this kind from this sender to this receiver. */
  nth: number;
  /** The ballot, as in `1.P`. */
  ballot: string;
  /** Multi-Paxos only: the slot, from 1. For a Prepare, the first slot that it covers. */
  slot?: number;
  /** The value. For a promise, the value of the reported vote. */
  value?: string;
  /** The vote that a promise reports. */
  vote?: Vote;
  /** Multi-Paxos only: the votes that a promise reports, by slot. */
  votes?: (Vote & { slot: number })[];
  /** The ballot that the sender of a nack has promised. */
  promised?: string;
  /** When it was sent, in milliseconds. */
  sent: number;
  /** When it arrives. For a held message, when it would have arrived. */
  arrives: number;
  /** Whether it is held until it is released. */
  held: boolean;
  /** Whether it is a duplicate. */
  copy: boolean;
}

/** A one-way or two-way network link. */
export interface Link {
  from: string;
  to: string;
  oneWay: boolean;
}

/** The fields that each kind of event has in addition to its time and text. */
export interface EventFields {
  /** A message was sent. A `lost`, `duplicated` or `held` event may follow immediately. */
  sent: { message: Message };
  /** A message arrived. The receiver's reaction follows. */
  delivered: { message: Message };
  /** A message was lost. */
  lost: {
    message: Message;
    why: "receiver-down" | "cut-when-sent" | "cut-on-the-way" | "chance" | "by-hand";
  };
  /** A message was duplicated. `message` is the copy. */
  duplicated: { message: Message };
  /** A message is held until it is released. */
  held: { message: Message };
  /** A held message was released. */
  released: { message: Message };
  /** A message was delayed. */
  delayed: { message: Message };
  /**
   * A proposer starts phase 1 of a new ballot. `value` is its own value, which is absent when a server starts a ballot
   * because it has not heard from a leader.
   */
  "ballot-started": { process: string; ballot: string; value?: string };
  /** A proposer counts a promise but has no quorum yet. */
  "promise-counted": { process: string; ballot: string; have: number; need: number };
  /** A proposer has a quorum of promises, which fixes the ballot's value. */
  "promise-quorum": { process: string; ballot: string; value: string; by: string[] };
  "promise-ignored": { process: string; ballot: string };
  /** A proposer counts a vote but has no quorum yet. */
  "vote-counted": { process: string; ballot: string; have: number; need: number };
  /** A proposer has a quorum of votes and knows that its value is chosen. */
  "vote-quorum": { process: string; ballot: string; value: string; by: string[] };
  "vote-ignored": { process: string; ballot: string };
  /** A proposer receives a Nack. */
  "nack-noted": { process: string; ballot: string };
  "nack-ignored": { process: string; ballot: string };
  /** A `first-vote` proposer proposes a value. */
  suggested: { process: string; value: string };
  /** An acceptor promises a ballot. */
  promised: { process: string; ballot: string };
  /** Under a variant, an acceptor answers a Prepare that is not above its promise. */
  "promised-again": { process: string; ballot: string };
  "already-promised": { process: string; ballot: string };
  "prepare-refused": { process: string; ballot: string };
  /** An acceptor votes. */
  voted: { process: string; ballot: string; value: string };
  "voted-again": { process: string; ballot: string; value: string };
  "accept-refused": { process: string; ballot: string };
  /** Under `strict-accept`, an acceptor does not vote in a ballot that it has not promised. */
  "not-promised": { process: string; ballot: string };
  /** Under `first-vote-only` or `one-vote-per-ballot`, an acceptor does not vote again. */
  "has-voted": { process: string; ballot: string };
  /** A learner counts a vote but has no quorum yet. */
  "learner-counted": { process: string; ballot: string; value: string; have: number; need: number };
  /**
   * A learner learns the chosen value. With `learner-adds-ballots`, the votes may come from several ballots: `ballots`
   * then lists them in the order of `by`, and `ballot` is the last vote's ballot.
   */
  learned: { process: string; ballot: string; value: string; by: string[]; ballots?: string[] };
  /** Another ballot reaches a quorum for the value that the learner already knows. */
  "learner-confirmed": { process: string; ballot: string; value: string };
  /** Another ballot reaches a quorum for a different value. This cannot happen in correct Paxos. */
  "learner-contradicted": { process: string; ballot: string; value: string; by: string[]; ballots?: string[] };
  "learner-ignored": { process: string; ballot: string; value: string };
  /** A server queues a command because it has no quorum of promises yet. */
  "command-queued": { process: string; ballot: string; value: string };
  /** A server becomes leader: a quorum has promised its ballot for all slots. */
  "leader-elected": { process: string; ballot: string; by: string[] };
  /** A leader proposes a value for a slot. Slots are numbered from 1. */
  "slot-asked": { process: string; ballot: string; slot: number; value: string };
  "slot-voted": { process: string; ballot: string; slot: number; value: string };
  "slot-voted-again": { process: string; ballot: string; slot: number; value: string };
  "slot-refused": { process: string; ballot: string; slot: number };
  /** A replica counts a vote but has no quorum yet. */
  "slot-counted": { process: string; ballot: string; slot: number; value: string; have: number; need: number };
  /** A replica learns the value chosen for a slot. */
  "slot-learned": { process: string; ballot: string; slot: number; value: string; by: string[] };
  "slot-known": { process: string; ballot: string; slot: number; value: string };
  /** A replica asks another replica for the slots it is missing. */
  "slots-asked": { process: string };
  "slot-told": { process: string; ballot: string; slot: number; value: string };
  "slot-heard": { process: string; ballot: string; slot: number; value: string };
  /** A replica executes the command in the next slot. */
  executed: { process: string; slot: number; value: string };
  /** A replica skips a repeated command that it has already executed. */
  "execution-skipped": { process: string; slot: number; value: string };
  "no-op-passed": { process: string; slot: number };
  /** A leader tells the client that its command is done. */
  "client-answered": { process: string; value: string };
  /** A server forwards a client's command to the leader. */
  "command-passed-on": { process: string; value: string };
  /** A leader sends a heartbeat to the other servers. */
  "heartbeat-sent": { process: string; ballot: string };
  /** A server hears from the leader. */
  "leader-heard": { process: string; ballot: string };
  /** A server ignores a former leader because it knows of a higher ballot. */
  "leader-ignored": { process: string; ballot: string };
  /** A leader holds a command back because the window does not reach this slot yet. */
  "command-deferred": { process: string; slot: number; value: string };
  /** A server does not count a vote from outside the slot's configuration. */
  "vote-uncounted": { process: string; ballot: string; slot: number; value: string };
  /** A leader gives up its ballot because the configuration of that ballot has ended. */
  "ballot-outlived": { process: string; ballot: string };
  /** A server learns that it has been removed. */
  "server-left": { process: string };
  /** A server that is not a member declines a command. */
  "command-declined": { process: string; value: string };
  /** A membership change is chosen, and so is every slot before it. `members` vote from `slot` on. */
  reconfigured: { slot: number; members: string[] };
  /** An acceptor grants a lease to the leader of this ballot. */
  "lease-granted": { process: string; ballot: string };
  /** An acceptor refuses to grant a lease. */
  "lease-withheld": { process: string; ballot: string };
  /** A leader counts a grant that does not extend its lease. */
  "grant-counted": { process: string; ballot: string };
  /** A quorum of grants starts or extends the leader's lease. */
  "lease-acquired": { process: string; ballot: string };
  /** A running grant keeps a server from promising, voting or starting an election. */
  "bound-by-grant": { process: string; ballot?: string };
  /** A leader answers a read from its own state. */
  "read-locally": { process: string; value: string };
  /** A process's clock now runs at this percentage of real time. */
  "clock-changed": { process: string; speed: number };
  /** A client sends a command to a server. */
  "command-asked": { process: string; value: string };
  /** A client queues a command until its previous command is answered. */
  "command-waits": { process: string; value: string };
  /** A client learns that its command is done. */
  "command-done": { process: string; value: string };
  "answer-ignored": { process: string; value: string };
  /** A quorum has voted for one value in one ballot, though no process knows it yet. Multi-Paxos adds `slot`. */
  chosen: { ballot: string; value: string; by: string[]; slot?: number };
  /**
   * A timer fires: a proposer abandons its ballot for a higher one, a client stops waiting for an answer, or a server
   * stops waiting for the leader.
   */
  "timed-out": { process: string; ballot?: string; value?: string };
  /** Too many acceptors rejected a ballot for it to reach a quorum. Its proposer retries after a random delay. */
  "backs-off": { process: string; ballot: string };
  /** `lost` lists any durable state that the crash erased. */
  crashed: { process: string; lost?: ("promise" | "vote")[] };
  /** `lost` lists any durable state that the preceding crash erased. */
  restarted: { process: string; lost?: ("promise" | "vote")[] };
  /** A `late` process joins the cluster. */
  joined: { process: string };
  /** A scripted command is canceled. */
  cancelled: { command: string; process?: string };
  cut: { link: Link };
  /** A link is restored. If `link` is absent, all links are. */
  healed: { link?: Link };
  partitioned: { groups: string[][] };
  /** All messages are held from now on. Events for the messages in flight follow. */
  "all-held": {};
  /** Messages are no longer held. Events for the released messages follow. */
  "all-released": {};
  "network-changed": {};
  /** A link's delays changed. */
  "link-changed": { link: Link };
  /** A command names a message that has not been sent yet, and waits for it. */
  waits: { command: string; process?: string };
  /** A command was impossible or would have had no effect. The text says why. */
  refused: { command: string; process?: string };
  /** An invariant is violated. */
  violated: { invariant: Invariant };
}

export type EventKind = keyof EventFields;

/** An event in a run. `paxos run --json` prints the same objects. */
export type PaxosEvent<Kind extends EventKind = EventKind> = {
  [K in Kind]: {
    /** Virtual time in milliseconds. */
    at: number;
    event: K;
    /** A sentence that says what happened and why. */
    text: string;
  } & EventFields[K];
}[Kind];

/** A cluster at one instant. */
export interface State {
  /** Virtual time in milliseconds. */
  time: number;
  /** In the order of the scenario. */
  processes: ProcessState[];
  /** The messages in flight, in order of arrival, followed by held messages. */
  inFlight: (Message & {
    /** How far the message has traveled, from 0 to 1. */
    progress: number;
  })[];
  /** The first value chosen, or null if there is none yet. */
  chosen: (Vote & { at: number }) | null;
  /** Multi-Paxos only: the replicated log. Its cost grows with the number of slots. */
  log?: LogState;
  /** The violated invariants, each with the time of its first violation. */
  violations: { invariant: Invariant; at: number }[];
  /** The current network settings. */
  network: Required<NetworkSettings> & { hold: boolean; hand: boolean };
  /** When the next event is due, or null if none is pending. */
  nextDue: number | null;
}

/** A replicated log, its replicas and its clients. */
export interface LogState {
  /** The command that is chosen in each slot, from slot 1, or null in a gap. */
  slots: (string | null)[];
  /**
   * Each replica: how many slots it has executed, its store, and whether it believes that it leads. A leaseholder also
   * has `lease`, the milliseconds left by its own clock. A former member has `membership`: "leaving" while its
   * successors still need its log, and "removed" once it can be switched off.
   */
  servers: {
    process: string;
    executed: number;
    numbers: Record<string, number>;
    leads: boolean;
    lease?: number;
    membership?: "leaving" | "removed";
  }[];
  /** With a `window`: the acceptors of each configuration and its first slot, oldest first. */
  configurations?: { from: number; members: string[] }[];
  /** The clients' commands in the order in which they were sent. `told` is the number in the reply, if any. */
  clients: { client: string; command: string; answered: boolean; told: number | null }[];
  /** The answered commands that were proposed directly to a server, which is named as their client. */
  direct?: LogState["clients"];
  /** How many of the clients' commands have no reply, including those that are still queued. */
  unanswered: number;
  /** Whether a single server could have given those replies, or null if that is unchecked or unknown. */
  linearizable: boolean | null;
  linearizability: "holds" | "violated" | "unchecked" | "unknown";
  /** The `add` commands that had no effect because the sum was out of range. */
  overflows: string[];
}

/** A process. Roles that it does not have are null. */
export interface ProcessState {
  name: string;
  roles: Role[];
  up: boolean;
  /** The horizontal position, from 0 (left) to 1,000, taken from the scenario or laid out automatically. */
  x: number;
  /** The vertical position, from 0 (top) to 600. */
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
    /** Its own value, which it proposes unless it must adopt another. */
    wish: string | null;
    /** The value of its ballot, once fixed. In `first-vote`, the value it proposes. */
    value: string | null;
    /** During phase 1, the acceptors that have promised. */
    promises: string[];
    /** After phase 1, the acceptors whose votes it has received. */
    votes: string[];
    /** When it will retry if this ballot has not succeeded. */
    retriesAt: number | null;
  } | null;
  learner: {
    /**
     * The vote counts for the highest ballots. The list is capped at 100 entries so that `state()` stays fast in long
     * runs.
     */
    counts: Count[];
    /** How many earlier counts are omitted. `Cluster.counts` returns all of them. */
    earlier: number;
    /** The value it has learned, or null. */
    learned: Vote | null;
  } | null;
}

/** The `nth` event with exactly these fields; see docs/scenario-format.md. */
export interface EventAnchor {
  event: string;
  process?: string;
  kind?: string;
  from?: string;
  to?: string;
  ballot?: string;
  value?: string;
  nth?: number;
}

/** An export format; see docs/exports.md. PNG is available only in the web page, which renders it from the SVG. */
export type ExportFormat = "mermaid" | "svg" | "svg-animated" | "itf" | "shiviz" | "tla" | "scenario";

/** A picture of a run. `cluster` is the animation in a figure, and the timed diagram in an SVG. */
export type View = "cluster" | "sequence" | "lanes" | "log";

/** The options of the formats `svg`, `html` and `text`. */
export interface ViewOptions {
  /** Overrides the scenario's view. `lanes` needs single-decree Paxos, and `log` a replicated log. */
  view?: View;
  /** The width of a view as `svg`, from 280 to 2,000 pixels. 680 by default. */
  width?: number;
}

/** The option of all formats but `itf`, `shiviz` and `tla`. */
export interface LanguageOptions {
  /** The language of captions and labels, such as `zh` or `zh-CN`. Default: the scenario's `lang`, or else English. */
  lang?: string;
}

/**
 * Downloads a language, which a browser must do before `Cluster.export` can use it. Node.js loads it on demand. Rejects
 * if there is no such translation.
 */
export function loadLanguage(tag: string): Promise<void>;

/** An exported file. */
export interface ExportFile {
  /** A file name that is safe on any system. */
  name: string;
  mediaType: string;
  /** The file's contents. */
  text: string;
  /** A warning, such as that the diagram is too long for Mermaid, or null. */
  note: string | null;
}

/**
 * A headless simulation of a cluster: processes, a faulty network and a virtual clock. It is deterministic: the same
 * scenario and calls produce the same events on every platform.
 *
 * Each command returns the events that it caused. A command that is impossible or would have no effect returns a
 * `refused` event that says why. Invalid input, such as an unknown process, throws an `Error` that names the field and
 * leaves the cluster unchanged.
 */
export class Cluster {
  /**
   * Creates the cluster at time 0, before the scenario's script has started.
   *
   * @param scenario An object or a JSON string.
   */
  constructor(scenario: Scenario | string);

  /** What may not be read as it was meant, such as a value that lost its final period in a text script. */
  readonly warnings: string[];

  /** Asks a proposer to propose this value. */
  propose(process: string, value: string): PaxosEvent[];
  /** Crashes the process. With amnesia, it also loses durable state. */
  crash(process: string, amnesia?: Amnesia): PaxosEvent[];
  /** Restarts the process from its stored state. */
  restart(process: string): PaxosEvent[];
  /** Fires the proposer's retry timer now. */
  timeout(process: string): PaxosEvent[];
  /** Adds a process that the scenario marks as `late`. */
  join(process: string): PaxosEvent[];
  /** Asks a server to change the membership through the log. The scenario must have a `window`. */
  reconfigure(change: MembershipChange): PaxosEvent[];
  /** Sets the speed of the process's clock, from 0 to 100 percent of real time. The scenario must have a `lease`. */
  clock(process: string, speed: number): PaxosEvent[];
  /** Cancels all remaining script entries. */
  cancel(): PaxosEvent[];
  /** Cancels the script entry with this index, from 0. */
  cancel(entry: number): PaxosEvent[];
  /** Partitions the network into groups. A process that is in no group is isolated. */
  partition(groups: string[][]): PaxosEvent[];
  /** Cuts this link. */
  cut(from: string, to: string, oneWay?: boolean): PaxosEvent[];
  /** Restores all links and ends any partition. */
  heal(): PaxosEvent[];
  /** Restores this link. */
  heal(from: string, to: string, oneWay?: boolean): PaxosEvent[];
  /** Drops the message. */
  drop(message: MessageChoice): PaxosEvent[];
  /** Duplicates the message. */
  duplicate(message: MessageChoice): PaxosEvent[];
  /** Holds all current and future messages until they are released. */
  hold(): PaxosEvent[];
  /** Holds the message until it is released. */
  hold(message: MessageChoice): PaxosEvent[];
  /** Releases all messages and stops holding new ones. */
  release(): PaxosEvent[];
  /** Releases the message, which continues with its remaining delay. */
  release(message: MessageChoice): PaxosEvent[];
  /** Delivers the message now. */
  deliver(message: MessageChoice): PaxosEvent[];
  /** Delays the message by this many milliseconds. */
  delay(message: MessageChoice, by: number): PaxosEvent[];
  /** Changes the network for the messages sent from now on. */
  network(settings: NetworkSettings): PaxosEvent[];
  /** Sets the delay range of one link. Null restores the network's default. */
  link(from: string, to: string, delay: [number, number] | null, oneWay?: boolean): PaxosEvent[];

  // A run may never end, so there are limits. A cluster stores at most 1,000,000 events, and all clusters on a page
  // store at most 8,000,000 in total. A cluster also holds at most 1,000,000 in-flight messages and known votes. At a
  // limit, the methods below throw an Error that says how far the run got. Earlier events remain available, other
  // clusters are unaffected, and `forget()` frees the stored events so that the run can continue.

  /** Advances the simulation by one step. Returns null if nothing is pending. */
  step(): PaxosEvent[] | null;
  /** Advances the clock to this time, in whole milliseconds, running everything that is due. */
  runUntil(ms: number): PaxosEvent[];
  /** Runs until nothing is pending or the scenario's `until` time is reached. */
  run(): PaxosEvent[];

  /** Returns the current state. */
  state(): State;
  /** Returns all events, or those from index `from` up to but not including `to`. */
  events(from?: number, to?: number): PaxosEvent[];
  /** Returns a learner's vote counts in ballot order, or those from index `from` up to but not including `to`. */
  counts(process: string, from?: number, to?: number): Count[];
  /**
   * Exports the run so far, as `paxos export` does. `tla` returns two files, the module and its configuration; other
   * formats return one. Throws an `Error` if the run is too long for the format. An `html` figure links to the run
   * in the `playground` at that URL, if one is given. If the cluster has not started, `html`, `svg-animated`, `text` and
   * the views of `svg` show the whole scenario.
   */
  export(format: ExportFormat | "html" | "text", options?: { playground?: string | URL } & ViewOptions & LanguageOptions): ExportFile[];
  /**
   * Returns a scenario that replays the run so far, event by event. Your commands go in `asked` and the outcome in
   * `expect`. If the run is paused partway through an instant, the replay finishes that instant. Throws an `Error` if
   * the run does not fit in a scenario, which holds at most 10,000 commands.
   */
  scenario(): Scenario;
  /**
   * Discards the stored events to free memory in long runs. `events` omits them afterward, but event indexes and
   * `state` do not change. Exports still cover the whole run, because they replay it.
   */
  forget(): void;

  /** Frees the cluster's memory now. Otherwise it is freed by garbage collection. */
  free(): void;
  [Symbol.dispose](): void;
}

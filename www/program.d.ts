// Types of program.js, which runs and checks your own algorithm. docs/programs.md says how to write one.
//
// An error in a program rejects with an `Error` that has the program's `line`.

import type { ExportFile, Scenario } from "./paxos_playground.js";

export type ProgramProperty = "agreement" | "validity" | "exception" | "assertion" | "termination" | "progress";

/** A scenario whose processes run a program. In its script, a message's `kind` is the name that `send` gets. */
export interface ProgramScenario extends Pick<Scenario, "version" | "id" | "title" | "summary" | "seed" | "processes" | "network" | "until"> {
  /** The source code, or its lines. */
  program: string | string[];
  script?: { at: number; do: string; [field: string]: unknown }[];
  expect?: { chosen?: string | null; learned?: string | null; violation?: ProgramProperty | null };
}

/** Source code, or a scenario as an object or as JSON. */
export type Program = string | ProgramScenario;

export interface ProgramOptions {
  /** What errors call the file. */
  name?: string;
  /** Ends a check with what it has covered, and rejects a run or an export. */
  signal?: AbortSignal;
}

export interface ProgramCheckOptions extends ProgramOptions {
  acceptors?: number;
  proposers?: number;
  learners?: number;
  /** The calls of `propose` in all. By default, the check tries 2 and then 3. */
  proposals?: number;
  crashes?: number;
  /** By default, every property except `progress`. */
  property?: ProgramProperty | "all";
  maxStates?: number;
  /** In MiB. */
  maxMemory?: number;
}

export interface ProgramProgress {
  distinct: number;
  generated: number;
  depth: number;
  bytes: number;
  seconds: number;
}

export interface ProgramStep {
  action: "Propose" | "Deliver" | "Crash";
  process: string;
  from?: string;
  handler?: string;
  /** The handler's line. */
  line?: number;
  says: string;
  logs?: string[];
}

export interface ProgramCheckResult extends ProgramProgress {
  verdict: "holds" | "violated" | "incomplete";
  property: ProgramProperty | "all";
  frontier: number;
  /** The calls of handlers. */
  calls: number;
  /** The length of the counterexample, which is a shortest one unless there is a `limit`. */
  steps: number | null;
  trace: ProgramStep[];
  /** What goes wrong at the end of the trace. */
  cause: string | null;
  /** The trace as a scenario, for `runProgram` and `exportProgram`. */
  counterexample: ProgramScenario | null;
  limit: "stopped" | "max-states" | "max-memory" | "max-calls" | "growth" | "recovery" | null;
  /** The limit in words, such as which variable grows without bound. */
  limitSays: string | null;
  /** The length up to which an incomplete check has tried every run, if that is known. */
  within: number | null;
  /** Why "holds" proves nothing, or null. */
  vacuous: string | null;
  /** Whether that reason is a lone learner that keeps its first value. */
  needsSecondLearner: boolean;
  advice: string[];
  about: {
    program: string;
    acceptors: number;
    proposers: number;
    learners: number;
    proposals: number;
    crashes: number;
    scope: string;
    /** Each search that has passed. */
    covered: string[];
    /** What the check leaves out. */
    says: string[];
    /** Says if the program may rely on the order of insertion. */
    warning: string | null;
  };
}

export interface ProgramRunOptions extends ProgramOptions {
  seed?: number;
  /** 100,000 by default. */
  maxEvents?: number;
}

export interface ProgramEvent {
  at: number;
  /** `proposed`, `handled`, `ignored`, `started` and `logged` come from the program. The others are the simulator's. */
  event: string;
  text: string;
  process?: string;
  message?: { id: number; kind: string; from: string; to: string; nth: number; args: string; line: number | null };
  why?: string;
  handler?: string;
  line?: number;
  /** The new text of each variable that has changed. */
  changes?: Record<string, string>;
  learned?: string;
  invariant?: ProgramProperty;
}

export interface ProgramRun {
  events: ProgramEvent[];
  end: {
    scenario: string;
    seed: number;
    at: number;
    events: number;
    /** The first value that any process has learned. */
    chosen: string | null;
    learned: { process: string; value: string | null }[];
    violations: { invariant: ProgramProperty; at: number; text: string; line: number | null }[];
    next?: number;
    limit?: string;
    neverSent: string[];
    missed: string[];
    /** Whether the run has ended and met every expectation. */
    met: boolean;
  };
}

/** Checks every schedule within the bounds, as `paxos check` does. In a browser, it runs in a worker. */
export function checkProgram(program: Program, options?: ProgramCheckOptions, onProgress?: (progress: ProgramProgress) => void): Promise<ProgramCheckResult>;

/** Simulates one run, as `paxos run` does. */
export function runProgram(program: Program, options?: ProgramRunOptions): Promise<ProgramRun>;

/** Exports one run, as `paxos export` does. */
export function exportProgram(program: Program, format: "html" | "svg" | "svg-animated" | "mermaid" | "shiviz" | "scenario", options?: ProgramRunOptions): Promise<ExportFile>;

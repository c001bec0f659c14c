// The data of the code editor. crates/program/src/sandbox produces `Played`, `Scene` and `Imported`.

import type { ProgramCheckOptions, ProgramCheckResult, ProgramTestResult } from "../program.js";

/** With `test`, a stage has only random runs. */
export type Bounds = ProgramCheckOptions & { test?: boolean; independentLearners?: boolean };
export type Report = ProgramCheckResult | ProgramTestResult;

export interface Process { id: string; roles: string[] }
export interface Selector { kind?: string; from?: string; to?: string; nth?: number; id?: number }

/** An entry of a scenario's script, without its time. */
export interface Action {
  do: string;
  process?: string;
  value?: string;
  message?: Selector;
  from?: string;
  to?: string;
  groups?: string[][];
  note?: string;
  /** What happened in this step when the note was written. If that no longer happens, the note is outdated. */
  noteFor?: string;
}

/** A cluster and its schedule. */
export interface Run {
  name?: string;
  processes: Process[];
  script: Action[];
  /** The note before the first step. */
  opening?: string;
  /** The property that it violated when it was found. */
  violates?: string | null;
  /** The seed of `Math.random`; 0 by default. */
  seed?: number;
}

export interface Imported { title: string; source: string; run: Run; warning?: string | null }

/** An example or an exercise. The comment at the end of its file in examples/programs has these fields. */
export interface Entry {
  id: string;
  title: string;
  summary: string;
  source: string;
  script?: Action[];
  acceptors?: number;
  /** Whether the check starts with a crash. */
  crashes?: number;
  /** The rest is for exercises. */
  solution?: string;
  hints?: string[];
  checks?: Bounds[];
  passed?: string;
  /** What follows the last exercise. */
  next?: string;
  /** The check that motivates the next exercise. */
  outlook?: { question: string; check: Bounds };
}

/** What the editor has open. A `shared` document is not saved: its first change makes it the user's `own`. */
export interface Doc {
  id: string;
  kind: "own" | "exercise" | "shared";
  title: string;
  source: string;
  /** The branches, and the index of the one on the stage. */
  runs: Run[];
  branch: number;
  hasCrash: boolean;
  /** What its file has lost on the way in. It is shown once. */
  warning?: string | null;
}

export interface Variable { name: string; text: string; brief: string }
export interface Card { isUp: boolean; hasTimer: boolean; learned: string | null; contradicted?: string; variables: Variable[] }
export interface Problem { message: string; line?: number | null; needsServers?: boolean }

export interface Step {
  action: Action;
  isSkipped: boolean;
  title: string;
  remark: string | null;
  changes: string | null;
  effects: string[];
  repetition: string | null;
  choice: string | null;
  violation: string | null;
  violated: string[];
  /** The index of the process that acts, and its card afterward. */
  process: number | null;
  card: Card | null;
  changed: string[];
  learned: string | null;
  message: number | null;
  handler: [name: string, line: number] | null;
  cause: number | null;
  calls: number[];
  failure: number | null;
}

export interface Played {
  takesRequests: boolean;
  steps: Step[];
  /** The cards at the start, and the names of the variables that each shows. */
  cards: Card[];
  rows: string[][];
  violations: string[];
  learned: string | null;
  /** The learners that have not learned at the end. */
  uninformed: string[];
  /** If two values are learned, the step in which a proposer sent each on its way. */
  origins: { value: string; step: number; text: string }[];
  error: Problem | null;
  limit: string | null;
}

export type Tree = string | [tag: string, attributes: Record<string, string>, children: Tree[]];
export type Point = [x: number, y: number];
export interface Geometry { width: number; height: number; cards: number[][] }

export interface Message {
  id: number;
  selector: Selector;
  text: string;
  route: string;
  line: number | null;
  drawing: Tree;
  /** Whether its label fits where it rests. */
  hasRoom: boolean;
  start: Point;
  at: Point;
  end: Point;
}

export interface Scene { boundary: Tree; links: Tree; messages: Message[]; cuts: [from: number, to: number][] }

export type Selection = { process: number } | { message: number } | { link: [number, number] };

/** The lines that the editor highlights. */
export interface Marks { handler?: number; cause?: number | null; calls?: number[]; failure?: number | null }

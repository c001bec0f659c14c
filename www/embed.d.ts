// Types for the <paxos-playground> element, which embed.js defines. See docs/embedding.md for usage.
//
// With this file in your project, `document.querySelector("paxos-playground")` and `addEventListener` are typed with
// the element's methods and events. For JSX, use react.d.ts or preact.d.ts.

import type {
  Amnesia, EventFields, Invariant, LogRule, NetworkSettings, PaxosEvent, ProcessState, Rule, Scenario, ScriptMessage,
  State,
} from "./paxos_playground.js";

/** The element's attributes. In HTML, all values are strings. */
export interface PaxosPlaygroundAttributes {
  /** The id of a built-in scenario. Default: `hello`. */
  scenario?: string;
  /** Shows the code editor: with this example or exercise, or with the `<script type="text/plain">` inside the tag. */
  code?: string;
  /** A link from *Share*: the full URL, or the part after the `#`. */
  link?: string;
  /** A rule to compare: shows the same run side by side, with the rule intact and broken. */
  compare?: Rule | LogRule;
  /** The URL of the playground's folder. Default: the location of embed.js. Set it if a bundler moves that file. */
  base?: string;
  /** The controls below the stage. Default: `minimal`. */
  controls?: "full" | "minimal" | "none";
  /** Default: `auto`, which matches the surrounding page. */
  theme?: "auto" | "light" | "dark";
  /** The playback speed, from 0.1 to 100. Default: 1. */
  speed?: string | number;
  /** Starts playing when the element scrolls into view. `"false"` turns this off. */
  autoplay?: boolean | "" | "true" | "false";
  /** Shows a diagram in place of the cluster, whatever the script says. */
  view?: "cluster" | "sequence" | "lanes" | "log";
  /** The language, such as `zh`, unless the script names one. Default: that of the surrounding page. */
  lang?: string | undefined;
  /** Turns on quiz mode, which asks the reader to predict key events. `"false"` turns this off. */
  predict?: boolean | "" | "true" | "false";
}

/** A command for a running cluster: a script entry without its time. */
export type PaxosCommand =
  | { do: "propose"; process: string; value: string }
  | { do: "crash"; process: string; amnesia?: Amnesia }
  | { do: "restart" | "timeout"; process: string }
  | { do: "cut"; from: string; to: string; oneWay?: boolean }
  | { do: "heal"; from?: string; to?: string; oneWay?: boolean }
  | { do: "partition"; groups: string[][] }
  | { do: "drop" | "duplicate" | "deliver"; message: ScriptMessage }
  | { do: "hold" | "release"; message?: ScriptMessage }
  | { do: "delay"; message: ScriptMessage; by: number }
  | ({ do: "network" } & NetworkSettings)
  | { do: "link"; from: string; to: string; delay: [number, number] | null; oneWay?: boolean }
  | { do: "reconfigure"; add?: string[]; remove?: string[]; process?: string }
  | { do: "clock"; process: string; speed: number };

/** A process. */
export interface PlaygroundProcess extends ProcessState {
  /** @deprecated Use `name`. */
  id: string;
  /** @deprecated Use `acceptor.promised`. */
  promised: string | null;
  /** @deprecated Use `acceptor.vote.value`. */
  voted: string | null;
  /** @deprecated Use `learner.learned.value`. */
  learned: string | null;
}

/** The module's `State`, plus the playback state. */
export interface PlaygroundState extends State {
  processes: PlaygroundProcess[];
  /** Whether the run is playing. */
  playing: boolean;
  /** Whether the run has no pending events. */
  over: boolean;
  /** The current scenario. */
  scenario: { id: string; title: string };
  /** @deprecated Use `learner.learned.value` of the first process that has one. */
  learned: string | null;
  /** @deprecated Use `violations[0].invariant`. */
  violation: Invariant | null;
}

/**
 * What the methods of an element that shows code resolve to, in place of `PlaygroundState`. Its events have only `at`
 * and: `event`, `text` and `process` (paxos:event); `process` and `value` (paxos:learned); `invariant` and `meaning`
 * (paxos:violation).
 */
export interface ProgramState extends Pick<PlaygroundState, "playing" | "over" | "scenario"> {
  /** The number of steps taken. */
  now: number;
  /** The code in the editor. */
  source: string;
  /** Values are given as text. */
  processes: { name: string; up: boolean; learned: string | null; variables: Record<string, string> }[];
}

/** An event, in the module's format. */
export type PlaygroundEvent = PaxosEvent & {
  /** @deprecated Use `at`. */
  time: number;
  /** @deprecated Use `event`, which distinguishes more kinds. */
  kind: string;
  /** The process involved: the event's own `process`, or the sender or receiver of its message. Otherwise null. */
  process: string | null;
};

/** The detail of an event kind that has its own DOM event. */
type Told<Kind extends keyof EventFields> = PaxosEvent<Kind> & {
  /** @deprecated Use `at`. */
  time: number;
};

/** The element's DOM events. All of them bubble and cross shadow DOM boundaries. */
export interface PaxosPlaygroundEventMap {
  /** The playground has loaded. */
  "paxos:ready": CustomEvent<PlaygroundState>;
  /** An event happened. It fires again if the reader rewinds and replays it. */
  "paxos:event": CustomEvent<PlaygroundEvent>;
  /** A value is chosen for the first time, or a different value is chosen. */
  "paxos:chosen": CustomEvent<Told<"chosen">>;
  /** A learner learns a value. */
  "paxos:learned": CustomEvent<Told<"learned">>;
  /** An invariant is violated. */
  "paxos:violation": CustomEvent<Told<"violated"> & {
    /** The invariant as a sentence. */
    meaning: string;
  }>;
  /** Loading failed, or a scenario or command was invalid. */
  "paxos:error": CustomEvent<{ message: string }>;
}

/**
 * A live Paxos cluster. Every method waits for the playground to load. On invalid input, its promise is rejected with
 * an `Error` that names the field.
 */
export interface PaxosPlaygroundElement extends HTMLElement {
  play(): Promise<PlaygroundState>;
  pause(): Promise<PlaygroundState>;
  /** Advances by one step. */
  step(): Promise<PlaygroundState>;
  /** Goes back one step. */
  stepBack(): Promise<PlaygroundState>;
  /** Jumps to this time, in milliseconds, simulating ahead if necessary. */
  seek(ms: number): Promise<PlaygroundState>;
  /** Loads a scenario: the id of a built-in one, or your own as an object or a JSON string. */
  load(scenario: Scenario | string): Promise<PlaygroundState>;
  /**
   * Runs a command now, without starting or pausing playback. A command that has no effect causes a `refused` event.
   */
  do(command: PaxosCommand): Promise<PlaygroundState>;
  state(): Promise<PlaygroundState>;

  addEventListener<Kind extends keyof PaxosPlaygroundEventMap>(
    type: Kind,
    listener: (this: PaxosPlaygroundElement, event: PaxosPlaygroundEventMap[Kind]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<Kind extends keyof HTMLElementEventMap>(
    type: Kind,
    listener: (this: HTMLElement, event: HTMLElementEventMap[Kind]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
  removeEventListener<Kind extends keyof PaxosPlaygroundEventMap>(
    type: Kind,
    listener: (this: PaxosPlaygroundElement, event: PaxosPlaygroundEventMap[Kind]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | EventListenerOptions,
  ): void;
}

declare global {
  interface HTMLElementTagNameMap {
    "paxos-playground": PaxosPlaygroundElement;
  }
  /** The element's events bubble, so you can also listen on the document. */
  interface DocumentEventMap extends PaxosPlaygroundEventMap {}
  interface WindowEventMap extends PaxosPlaygroundEventMap {}
}

// @ts-check
// The run on the stage: replays it when the code or the schedule changes, and moves through its steps.

import { bare, toScenario } from './formats.js';

/**
 * @typedef {import('./types.js').Action} Action
 * @typedef {import('./types.js').Doc} Doc
 * @typedef {import('./types.js').Played} Played
 * @typedef {import('./types.js').Problem} Problem
 * @typedef {import('./types.js').Run} Run
 * @typedef {import('./types.js').Step} Step
 * @typedef {object} Listeners
 * @property {() => void} onRun the run has other steps; `onStep` follows
 * @property {(isNext: boolean) => void} onStep the cursor has moved, perhaps to the next step
 * @property {() => void} onPlaying playback has started or stopped
 * @property {(step: Step, duration: number) => void} onApproach playback reaches this step after the duration
 * @property {() => void} onEdit the document's runs have changed
 */

/** How long a message flies during playback, in milliseconds. */
const FLIGHT = 450;

const scheduleOf = (/** @type {Run} */ { processes, script, seed = 0 }) => JSON.stringify([processes, script.map(bare), seed]);
/** Earlier releases sorted the items of a Set, a Map or an object, so a note does not rely on their order. */
const unordered = (text = '') => text.replace(/\{.*\}/, items => [...items].sort().join(''));
const SERVERS = ['A', 'B', 'C'].map(id => ({ id, roles: ['proposer', 'acceptor', 'learner'] }));
const sleep = (/** @type {number} */ duration) => new Promise(resolve => setTimeout(resolve, duration));

export class Player {
  /** @type {Doc} */
  doc = /** @type {any} */ (undefined);
  /** @type {Played | undefined} */
  played;
  /** The code and the processes that `played` is a run of. The code is the last one that could be loaded. */
  source = '';
  /** @type {import('./types.js').Process[]} */
  processes = [];
  /** @type {Problem | null} Why the document's code cannot be loaded. */
  problem = null;
  /** The number of steps taken. */
  cursor = 0;
  speed = 1;
  isPlaying = false;
  isReplaying = false;
  /** The furthest step that was shown on this branch. */
  #seen = 0;
  /** Each replay and each playback has a number, and gives up when it is no longer the latest. */
  #replays = 0;
  #playbacks = 0;

  /**
   * @param {import('./remote.js').Remote} remote
   * @param {Listeners} listeners
   */
  constructor(remote, listeners) {
    this.remote = remote;
    this.listeners = listeners;
  }

  get run() { return this.doc.runs[this.doc.branch]; }
  get steps() { return this.played?.steps ?? []; }
  /** @returns {Step | undefined} */
  get step() { return this.steps[this.cursor - 1]; }
  /** Whether the run on the stage is one of the code in the editor. */
  get isCurrent() { return Boolean(this.played) && this.source === this.doc.source; }
  /** Whether the run still fails to learn, if it was found as a counterexample to progress or termination. */
  get isStuck() {
    const { violates } = this.run, { learned, uninformed = [] } = this.played ?? {};
    return violates === 'progress' ? !learned : violates === 'termination' && (!learned || uninformed.length > 0);
  }

  open(/** @type {Doc} */ doc) {
    this.pause();
    [this.doc, this.played, this.problem, this.cursor, this.#seen] = [doc, undefined, null, 0, 0];
    this.listeners.onRun();
    this.listeners.onStep(false);
    return this.replay(0);
  }

  /**
   * Plays the schedule with the document's code, or else with the last good code.
   * @param {number} cursor where to go afterward; by default it stays at its step, or at the end
   * @returns {Promise<boolean>} false if a later replay has replaced this one
   */
  async replay(cursor = this.cursor > 0 && this.cursor === this.steps.length ? Infinity : this.cursor) {
    const number = ++this.#replays, { processes, script, seed } = this.run;
    const play = async (/** @type {string} */ source) => {
      const scenario = JSON.stringify(toScenario(source, { processes, script: [], seed }));
      return { source, played: /** @type {Played} */ (await this.remote.call('play', [scenario, script.map(bare)])) };
    };
    this.pause();
    this.remote.cancel();
    this.isReplaying = true;
    let problem = /** @type {Problem | null} */ (null);
    const result = await play(this.doc.source).catch(error => {
      problem = error;
      return this.played && number === this.#replays ? play(this.source).catch(() => undefined) : undefined;
    });
    if (number !== this.#replays) return false;
    if (problem?.needsServers) return this.switchTo({ name: 'servers', processes: SERVERS, script: [] });
    [this.isReplaying, this.problem, this.processes, this.played, this.source] = [false, problem, processes, result?.played, result?.source ?? ''];
    script.forEach((action, index) => {
      if (action.note && this.steps[index]) action.noteFor ??= this.#signature(this.steps[index]);
    });
    const before = this.cursor;
    this.cursor = Math.min(cursor, this.steps.length);
    this.listeners.onRun();
    this.listeners.onStep(this.cursor === before + 1);
    return true;
  }

  /** What a note on a step can rely on. The number of acceptors decides what a majority is. */
  #signature(/** @type {Step} */ { title, changes, effects }) {
    const acceptors = this.processes.filter(it => it.roles.includes('acceptor')).length;
    return [acceptors, title, changes, ...effects.filter(it => !it.includes(' logs: '))].join(' ');
  }

  /** The note after so many steps, even if it is outdated. */
  writtenNote(cursor = this.cursor) {
    return cursor === 0 ? this.run.opening : this.run.script[cursor - 1]?.note;
  }

  /** Whether the step with this number happens, so that it can have a note. */
  happens(number = this.cursor) {
    return number === 0 || this.steps[number - 1]?.isSkipped === false;
  }

  /** The note after so many steps, unless it is outdated: its step has changed, or no longer happens. */
  note(cursor = this.cursor) {
    const holds = cursor === 0 || !this.played || this.happens(cursor) && unordered(this.run.script[cursor - 1]?.noteFor) === unordered(this.#signature(this.steps[cursor - 1]));
    return holds ? this.writtenNote(cursor) : undefined;
  }

  /** The numbers of the steps with outdated notes. */
  get outdatedNotes() {
    return this.run.script.map((_, index) => index + 1).filter(number => this.writtenNote(number) && !this.note(number));
  }

  /** Takes the author's word that an outdated note is still true. */
  keepNote(/** @type {number} */ number) {
    const { script } = this.run;
    script[number - 1] = { ...script[number - 1], noteFor: this.#signature(this.steps[number - 1]) };
    this.listeners.onEdit();
    this.listeners.onStep(false);
  }

  setNote(/** @type {string} */ note) {
    const { run, step } = this;
    if (step) {
      run.script = [...this.#past(), ...run.script.slice(this.cursor)];
      run.script[this.cursor - 1] = { ...step.action, note, noteFor: this.#signature(step) };
    } else {
      run.opening = note;
    }
    this.listeners.onEdit();
    this.listeners.onStep(false);
  }

  /** The card of each process at the cursor. */
  cards() {
    const cards = [...this.played?.cards ?? []];
    for (const { process, card, violation } of this.steps.slice(0, this.cursor)) {
      if (process === null || !card) continue;
      const earlier = violation && cards[process].learned;
      cards[process] = earlier && earlier !== card.learned ? { ...card, contradicted: earlier } : card;
    }
    return cards;
  }

  /** The whole run as it has happened, for files: with the final deliveries, and without skipped steps. */
  resolved() {
    const script = this.steps.flatMap((step, index) => step.isSkipped ? [] : [{ ...step.action, note: this.note(index + 1) }]);
    return { ...this.run, script, violates: this.played?.violations[0] ?? (this.isStuck ? this.run.violates : null) };
  }

  seek(/** @type {number} */ cursor) {
    this.pause();
    this.#move(Math.max(0, Math.min(cursor, this.steps.length)));
  }

  #move(/** @type {number} */ cursor) {
    const isNext = cursor === this.cursor + 1;
    [this.cursor, this.#seen] = [cursor, Math.max(this.#seen, cursor)];
    this.listeners.onStep(isNext);
  }

  async play() {
    if (this.isPlaying || this.steps.length === 0) return;
    if (this.cursor === this.steps.length) this.#move(0);
    const number = ++this.#playbacks;
    const wait = async (/** @type {number} */ duration) => (await sleep(duration / this.speed), number === this.#playbacks);
    this.isPlaying = true;
    this.listeners.onPlaying();
    for (let rest = this.cursor === 0 ? 400 : 0; this.cursor < this.steps.length; rest = this.#readingTime()) {
      if (!await wait(rest)) return;
      this.listeners.onApproach(this.steps[this.cursor], FLIGHT / this.speed);
      if (!await wait(FLIGHT)) return;
      this.#move(this.cursor + 1);
    }
    this.pause();
  }

  #readingTime() {
    const { changes, remark, choice, repetition, effects = [] } = this.step ?? {};
    return 300 + 10 * Math.min([changes, ...effects].join('').length, 150) + 45 * `${remark ?? ''}${choice ?? repetition ?? ''}${this.note() ?? ''}`.length;
  }

  pause() {
    this.#playbacks += 1;
    if (!this.isPlaying) return;
    this.isPlaying = false;
    this.listeners.onPlaying();
  }

  /** The actions up to the cursor, with the deliveries that follow the schedule. */
  #past() {
    return this.steps.slice(0, this.cursor).map((step, index) => this.run.script[index] ?? step.action);
  }

  /** Takes an action at the cursor. If that changes a future that the user knows, it opens a branch. Resolves to false while there is no run to act on. */
  async act(/** @type {Action} */ action) {
    if (this.isReplaying || !this.played) return false;
    const { cursor, run } = this, script = [...this.#past(), action];
    const future = run.script.slice(cursor);
    // A fault before the first proposal should not cancel that proposal.
    const pending = script.some(it => it.do === 'propose') ? undefined : future.find(it => it.do === 'propose');
    const next = { processes: run.processes, seed: run.seed, script: pending ? [...script, pending] : script };
    if (this.#seen > cursor || future.some(it => it !== pending)) {
      this.#addBranch({ ...next, name: `${action.do} in step ${cursor + 1}` });
    } else {
      Object.assign(run, next, { violates: null });
    }
    this.#seen = cursor + 1;
    this.listeners.onEdit();
    await this.replay(cursor + 1);
    return true;
  }

  /** Makes a run the current one. A branch that already has its schedule is used instead, so that its notes stay. */
  #addBranch(/** @type {Run} */ run) {
    const { doc } = this, schedule = scheduleOf(run), known = doc.runs.findIndex(it => scheduleOf(it) === schedule);
    doc.branch = known >= 0 ? known : doc.runs.push(run) - 1;
    if (run.violates) Object.assign(this.run, { name: run.name, violates: run.violates });
  }

  /** Shows another run from its start: a branch by its index, or a new one. */
  switchTo(/** @type {Run | number} */ run) {
    if (typeof run === 'number') this.doc.branch = run;
    else this.#addBranch(run);
    this.#seen = 0;
    this.listeners.onEdit();
    return this.replay(0);
  }

  /** Runs the same schedule on other processes. If that leaves out actions, it opens a branch. */
  setProcesses(/** @type {import('./types.js').Process[]} */ processes) {
    const has = (/** @type {string | undefined} */ name) => name === undefined || processes.some(it => it.id === name);
    const script = this.run.script.filter(it => [it.process, it.from, it.to, it.message?.from, it.message?.to].every(has));
    // A process that is in no group would be isolated, so a new one joins the first.
    const regroup = (/** @type {string[][]} */ groups) => groups
      .map((group, index) => [...group.filter(has), ...index === 0 ? processes.map(it => it.id).filter(id => !this.run.processes.some(it => it.id === id)) : []])
      .filter(group => group.length > 0);
    const next = { processes, seed: this.run.seed, opening: this.run.opening, violates: null, script: script.map(it => it.groups ? { ...it, groups: regroup(it.groups) } : it) };
    if (script.length < this.run.script.length) this.#addBranch({ ...next, name: `without ${this.run.processes.find(it => !has(it.id))?.id ?? 'some steps'}` });
    else Object.assign(this.run, next);
    this.listeners.onEdit();
    return this.replay();
  }
}

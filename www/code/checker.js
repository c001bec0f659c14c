// @ts-check
// Runs the checks of one version of the code, one after another, until one does not pass.

import { toScenario } from './formats.js';
import { freeName } from './library.js';
import { Remote } from './remote.js';

/**
 * @typedef {import('./types.js').Bounds} Bounds
 * @typedef {import('./types.js').Report} Report
 * @typedef {{ bounds: Bounds, report?: Report, states?: number, addedLearner?: string }} Stage
 * @typedef {{ stages: Stage[], problem?: import('./types.js').Problem, isDone: boolean }} Result
 */

/** The limit on a check's memory, and the use after which its worker is replaced to give the memory back, in MiB. */
const MEMORY = 512;
const LARGE = 64;

/** @returns {Bounds[]} */
export const usualChecks = (/** @type {boolean} */ hasCrash) =>
  /** @type {Bounds[]} */ ([{ proposals: 2 }, { proposals: 3 }, { proposals: 2, property: 'progress' }]).map(it => ({ ...it, crashes: Number(hasCrash) }));

export const holds = (/** @type {Stage} */ { report }) => report?.verdict === 'holds' && !report.vacuous;

export class Checker {
  /** @type {Result | undefined} The result so far. Any change of what is checked removes it. */
  result;
  #remote = new Remote();

  constructor(/** @type {() => void} */ onChange) {
    this.onChange = onChange;
  }

  cancel() {
    this.#remote.cancel();
    if (!this.result) return;
    this.result = undefined;
    this.onChange();
  }

  /**
   * @param {string} source
   * @param {import('./types.js').Process[]} processes
   * @param {Bounds[]} checks
   */
  async start(source, processes, checks) {
    this.#remote.cancel();
    /** @type {Result} */
    const result = this.result = { stages: checks.map(bounds => ({ bounds })), isDone: false };
    const changed = () => result === this.result && this.onChange();
    const run = async (/** @type {Stage} */ stage, /** @type {typeof processes} */ cluster) => {
      [stage.report, stage.states] = [undefined, 0];
      changed();
      const text = JSON.stringify(toScenario(source, { processes: cluster, script: [] }));
      const job = { kind: 'check', name: 'program', text, options: { ...stage.bounds, maxMemory: MEMORY } };
      stage.report = await this.#remote.call('job', [job], ({ distinct }) => {
        stage.states = distinct;
        changed();
      });
      if ((stage.report?.bytes ?? 0) > LARGE << 20) this.#remote.restart();
    };
    try {
      for (const stage of result.stages) {
        await run(stage, processes);
        // A lone learner that keeps its first value hides a disagreement, which a second learner reveals.
        const id = freeName('learner', processes);
        if (result === this.result && stage.report?.needsSecondLearner && id) {
          stage.addedLearner = id;
          await run(stage, [...processes, { id, roles: ['learner'] }]);
        }
        if (result !== this.result || !holds(stage)) break;
      }
    } catch (error) {
      result.problem = /** @type {Error} */ (error);
    }
    result.isDone = true;
    changed();
  }
}

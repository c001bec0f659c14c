// @ts-check
// Runs the checks and tests of one version of the code, one after another, until one does not pass.

import { toScenario } from './formats.js';
import { freeName } from './library.js';
import { Remote } from './remote.js';

/**
 * @typedef {import('./types.js').Bounds} Bounds
 * @typedef {import('./types.js').Report} Report
 * @typedef {object} Stage
 * @property {Bounds} bounds
 * @property {Report} [report]
 * @property {{ distinct?: number, activity?: { runs: number }, found?: string | null }} [progress]
 * @property {string} [addedLearner]
 * @typedef {{ stages: Stage[], problem?: import('./types.js').Problem, isDone: boolean }} Result
 */

/** The limit on a check's memory, and the use after which its worker is replaced to give the memory back, in MiB. */
const MEMORY = 512;
const LARGE = 64;

/** The steps of a stage's random runs, and of one whose bounds the last stage's runs mostly cover. */
const STEPS = 60_000;
const FEW_STEPS = 12_000;

/**
 * The random runs of the last stage have crashes in any case if the program uses `disk`.
 * @returns {Bounds[]}
 */
export const usualChecks = (/** @type {boolean} */ hasCrash) => [
  .../** @type {Bounds[]} */ ([{ proposals: 2 }, { proposals: 3 }, { proposals: 2, property: 'progress' }]).map(it => ({ ...it, crashes: Number(hasCrash) })),
  { test: true, ...hasCrash && { crashes: 4 } },
];

/** The report of a stage that was a check. */
export const checked = (/** @type {Stage | undefined} */ stage) => stage?.report && 'tests' in stage.report ? stage.report : undefined;

/** Whether a stage has found no violation, in every schedule or else in random runs that have achieved something. */
export function passes(/** @type {Stage} */ stage) {
  const { verdict, vacuous } = stage.report ?? {};
  return verdict === 'incomplete' ? Boolean(checked(stage)?.tests.passed) : verdict === 'passed' || (verdict === 'holds' && !vacuous);
}

/**
 * The job for a stage. Its bounds on processes apply to the cluster, which a program with `servers` replaces.
 * @param {string} source
 * @param {import('./types.js').Process[]} processes
 * @param {Bounds} bounds
 * @param {boolean} isTested whether random runs replace the stage's check
 */
function jobOf(source, processes, { test, proposers, property, ...bounds }, isTested) {
  const idle = proposers ? processes.filter(it => it.roles.includes('proposer')).slice(proposers) : [];
  const text = JSON.stringify(toScenario(source, { processes: processes.filter(it => !idle.includes(it)), script: [] }));
  // Unlike `progress`, `all` suits every program. With three proposals, the shortest counterexample takes too long.
  const isCheck = !test && !isTested, isSmall = Number(bounds.proposals) < 3;
  const steps = test || (isCheck && !isSmall) ? STEPS : FEW_STEPS;
  const options = { ...bounds, property: property && 'all', steps, ...isCheck && { maxMemory: MEMORY, shortest: isSmall } };
  return { kind: isCheck ? 'check' : 'test', name: 'program', text, options };
}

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
      [stage.report, stage.progress] = [undefined, {}];
      changed();
      // Once one search could not finish, the later and larger ones cannot either.
      const isTested = result.stages.some(it => it.report?.verdict === 'incomplete');
      stage.report = await this.#remote.call('job', [jobOf(source, cluster, stage.bounds, isTested)], progress => {
        stage.progress = progress;
        changed();
      });
      if ((checked(stage)?.bytes ?? 0) > LARGE << 20) this.#remote.restart();
    };
    const runWithLearner = (/** @type {Stage} */ stage) => {
      const id = stage.addedLearner = processes.filter(it => it.roles.includes('learner')).length === 1 ? freeName('learner', processes) : undefined;
      return run(stage, id ? [...processes, { id, roles: ['learner'] }] : processes);
    };
    try {
      for (const stage of result.stages) {
        // A lone learner that keeps its first value hides a disagreement, which a second learner reveals.
        await (stage.bounds.test ? runWithLearner(stage) : run(stage, processes));
        if (result === this.result && checked(stage)?.needsSecondLearner) await runWithLearner(stage);
        if (result !== this.result || !passes(stage)) break;
      }
    } catch (error) {
      result.problem = /** @type {Error} */ (error);
    }
    result.isDone = true;
    changed();
  }
}

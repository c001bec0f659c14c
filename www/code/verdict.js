// @ts-check
// Shows the result of the checks, and grades an exercise by it.

import { holds } from './checker.js';
import { button, fill, h, plural, prose, sentence } from './dom.js';

/**
 * @typedef {import('./checker.js').Stage} Stage
 * @typedef {import('./types.js').Report} Report
 * @typedef {object} Listeners
 * @property {() => void} onCheck
 * @property {(hasCrash: boolean) => void} onCrash
 * @property {(run: import('./types.js').Run) => void} onPlay
 * @property {(id: string) => void} onOpen
 * @property {(line: number) => void} onReveal
 */

/** @type {Record<string, string>} */
const HEADLINES = {
  agreement: 'Two different values can be learned.',
  validity: 'A value that was never proposed can be learned.',
  exception: 'A handler can throw.',
  assertion: 'An assertion can fail.',
  termination: 'Even without faults, a value may never be learned.',
  progress: 'It can get stuck, although a majority is up.',
};

function label(/** @type {import('./types.js').Bounds} */ { property, proposals = 0, proposers, crashes }) {
  const what = property !== 'progress' ? plural(proposals, 'proposal') : proposers === 1 ? 'progress of one proposer' : 'progress';
  return crashes ? `${what} + crash` : what;
}

/** @returns {import('./types.js').Run} */
function counterexample(/** @type {Report} */ { counterexample: scenario, property, steps, cause }) {
  /** @type {import('./types.js').Action[]} */
  const script = (scenario?.script ?? []).map(({ at: _at, ...action }) => action);
  const run = { name: `counterexample to ${property}`, processes: /** @type {any} */ (scenario?.processes), script, violates: property, opening: '' };
  if (property !== 'progress' || !cause) return run;
  // The checker's steps end where the failures and retries start. It counts neither duplication nor the crash before a restart.
  const last = script.filter(action => action.do !== 'duplicate' && action.do !== 'crash')[Number(steps) - 1];
  if (last) last.note = cause;
  else run.opening = cause;
  return run;
}

export class Verdict {
  #message = h('div', { class: 'message', role: 'status', tabindex: -1 });
  #stages = h('ul', { class: 'stages', 'aria-label': 'Checks' });
  /** What the message shows. Progress alone does not change it, so screen readers hear each verdict once. */
  #shown = '';

  constructor(/** @type {Listeners} */ listeners) {
    this.listeners = listeners;
    this.crash = h('input', { type: 'checkbox', change: () => listeners.onCrash(this.crash.checked) });
    this.switch = h('label', { class: 'check', title: 'Also crash and restart any one process, at any moment' }, this.crash, 'Add a crash');
    this.element = h('section', { class: 'result', 'aria-label': 'Model checker' },
      this.#message, h('footer', {}, this.#stages, this.switch, button('Check', listeners.onCheck)));
  }

  /**
   * @param {import('./checker.js').Result | undefined} result
   * @param {string} idle what to say without a result
   * @param {import('./types.js').Entry} [exercise]
   * @param {import('./types.js').Entry} [next]
   */
  show(result, idle, exercise, next) {
    const graded = result?.stages.slice(0, exercise?.checks?.length) ?? [];
    const item = (/** @type {Stage} */ stage) => {
      const { report, states, bounds } = stage;
      const [look, sign] = holds(stage) ? ['ok', '✓ '] : report?.verdict === 'violated' ? ['bad', '✗ '] : ['soft', report ? '? ' : ''];
      const isRunning = !report && states !== undefined && !result?.isDone;
      const suffix = isRunning ? `: ${plural(states, 'state')}…` : '';
      return (report || isRunning) && h('li', { class: look, title: report && `${plural(report.distinct, 'state')}. ${report.about.covered.map(sentence).join(' ')}` }, sign + label(bounds) + suffix);
    };
    fill(this.#stages, ...graded.map(item));
    const hasPassed = graded.length > 0 && graded.every(holds);
    const [verdict, ...children] = !result ? ['none', h('p', { class: 'soft' }, idle)]
      : exercise && hasPassed ? this.#passed(exercise, result.stages[graded.length], next)
        : this.#outcome(result, hasPassed, Boolean(exercise));
    const key = `${verdict} ${children.map(child => child ? child.textContent : '')}`;
    if (key !== this.#shown) fill(this.#message, ...children);
    [this.#shown, this.element.dataset.verdict] = [key, verdict];
    return hasPassed;
  }

  #playButton(/** @type {Report} */ report) {
    return button('Play it', () => this.listeners.onPlay(counterexample(report)), { class: 'primary' });
  }

  /** @returns {[string, ...(Node | false | undefined)[]]} */
  #outcome(/** @type {import('./checker.js').Result} */ { stages, problem, isDone }, /** @type {boolean} */ hasPassed, /** @type {boolean} */ isExercise) {
    if (problem) {
      const { line, message } = problem;
      return ['error', h('p', {}, line ? button(`Line ${line}`, () => this.listeners.onReveal(line), { class: 'where fails' }) : undefined, ...prose(sentence(message)))];
    }
    const stage = stages.find(it => !holds(it)) ?? stages[stages.length - 1], { report } = stage;
    if (!report || !isDone) {
      const last = stages.filter(holds).pop();
      const delay = Number(stage.states) > 1e6 && ' A search this large can take minutes, and may end without a verdict.';
      return ['checking', h('p', {}, last ? `Safe so far, with ${label(last.bounds)}. Still checking…` : 'Checking every schedule…', delay)];
    }
    const remarks = [stage.addedLearner && `Your learner keeps its first value, so the check added a second learner, ${stage.addedLearner}.`, report.about.warning].filter(Boolean).join(' ');
    const warning = remarks && h('small', {}, remarks);
    const text = (/** @type {string} */ headline, /** @type {string} */ rest) => h('p', {}, h('b', {}, headline), ' ', ...prose(rest), warning);
    if (hasPassed) {
      const { scope, crashes } = report.about;
      return ['holds', text('No schedule breaks it', `with ${scope}, up to 3 proposals and ${crashes ? 'one crash' : 'no crash'}.`)];
    }
    if (report.verdict === 'violated') {
      const cause = report.property === 'termination' && report.about.learners === 0 ? 'The cluster has no learners.'
        : report.property === 'progress' ? 'A proposer retries alone and never succeeds.' : sentence(report.cause ?? '');
      const restart = report.property !== 'progress' && report.counterexample?.script?.find(action => action.do === 'restart');
      const example = !isExercise && ' The example “Paxos on disk” shows what Paxos must store.';
      const loss = restart ? [` Before that, ${restart.process} restarts`, ...prose(' and keeps only what is on `disk`.'), example] : [];
      return ['violated', h('p', {}, h('b', {}, HEADLINES[report.property]), ` ${cause}`, ...loss, warning), this.#playButton(report)];
    }
    const { acceptors, proposers, learners } = report.about;
    const advice = report.vacuous ? (proposers === 1 ? 'Add a proposer.' : '') : report.limit !== 'growth' && acceptors + proposers + learners > 6 ? 'Remove a process, so that there are fewer.'
      : report.advice.filter(it => !it.includes('max-')).slice(0, 2).map(sentence).join(' ');
    const why = report.limit?.startsWith('max-') ? 'there are too many states for a browser' : report.limitSays ?? report.vacuous;
    return ['incomplete', text(`No verdict for ${label(stage.bounds)}:`, `${why}. ${advice}`)];
  }

  /**
   * @param {import('./types.js').Entry} exercise
   * @param {Stage | undefined} outlook
   * @param {import('./types.js').Entry | undefined} next
   * @returns {[string, ...(Node | false | undefined)[]]}
   */
  #passed(exercise, outlook, next) {
    const report = outlook?.report, breaks = report?.verdict === 'violated';
    const most = (/** @type {'proposals' | 'crashes'} */ name) => Math.max(...(exercise.checks ?? []).map(it => it[name] ?? 0));
    const bound = h('small', {}, `A bug that needs more than ${plural(most('proposals'), 'proposal')}, or ${most('crashes') ? 'a second crash' : 'a restart after a crash'}, would pass too.`);
    const answer = breaks ? `Then ${HEADLINES[report.property].replace(/^./, letter => letter.toLowerCase())}` : outlook && holds(outlook) ? 'Your code already survives that.' : '';
    return ['passed',
      h('p', {}, h('b', {}, 'Passed.'), ` ${exercise.passed} `, bound, answer && h('span', { class: 'outlook' }, h('b', {}, `Next: ${exercise.outlook?.question}`), ` ${answer}`)),
      breaks && this.#playButton(report),
      next && button(next.checks ? 'Next exercise' : `Try ${next.title}`, () => this.listeners.onOpen(next.id), { class: !breaks && 'primary' })];
  }
}

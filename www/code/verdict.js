// @ts-check
// Shows the result of the checks, and grades an exercise by it.

import { checked, passes } from './checker.js';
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
  linearizability: 'A client can get a wrong reply.',
  validity: 'A value that was never proposed can be learned.',
  exception: 'A handler can throw.',
  assertion: 'An assertion can fail.',
  termination: 'Even without faults, a value may never be learned.',
  progress: 'It can get stuck, although a majority is up.',
};

function label(/** @type {import('./types.js').Bounds} */ { test, property, proposals = 0, proposers, acceptors, crashes }) {
  const what = acceptors ? plural(acceptors, 'acceptor') : test ? 'random runs' : property !== 'progress' ? plural(proposals, 'proposal') : proposers === 1 ? 'progress of one proposer' : 'progress';
  return crashes ? `${what} + crash` : what;
}

/** @returns {import('./types.js').Run} */
function counterexample(/** @type {Report} */ { counterexample: scenario, property, steps, cause }) {
  /** @type {import('./types.js').Action[]} */
  const script = (scenario?.script ?? []).map(({ at: _at, ...action }) => action);
  const run = { name: `counterexample to ${property}`, processes: /** @type {any} */ (scenario?.processes), script, violates: property, opening: '', seed: scenario?.seed };
  if (property !== 'progress' || !cause) return run;
  // The checker's steps end where the failures and retries start. It counts neither duplication nor the crash before a restart.
  const last = script.filter(action => action.do !== 'duplicate' && action.do !== 'crash')[Number(steps) - 1];
  if (last) last.note = cause;
  else run.opening = cause;
  return run;
}

/** What a stage has covered. */
function coverage(/** @type {Report} */ report) {
  if ('tests' in report && report.verdict === 'holds') return `${plural(report.distinct, 'state')}. ${report.about.covered.map(sentence).join(' ')}`;
  return `Tried ${'tests' in report ? report.tests.says : report.says}.`;
}

/** Why not every schedule was searched, if that is so. */
function whyOnlyTested(/** @type {Stage[]} */ stages) {
  const { limit, limitSays } = stages.map(checked).find(it => it?.verdict === 'incomplete') ?? {};
  if (!limit) return undefined;
  return sentence(limit === 'unsupported' ? String(limitSays)
    : `not every schedule can be searched, because ${limit.startsWith('max-') ? 'there are too many states for a browser' : limitSays}`);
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
   * @param {string | undefined} onStage the property that the run on the stage violates
   * @param {import('./types.js').Entry} [exercise]
   * @param {import('./types.js').Entry} [next]
   */
  show(result, idle, onStage, exercise, next) {
    const graded = result?.stages.slice(0, exercise?.checks?.length) ?? [];
    const isSilent = Boolean(exercise) && checked(graded[0])?.about.decides === false && passes(graded[0]);
    const hasPassed = graded.length > 0 && graded.every(passes) && !isSilent, isGreen = hasPassed && !onStage;
    const item = (/** @type {Stage} */ stage) => {
      const { report, progress, bounds } = stage, isRunning = !report && progress && !result?.isDone;
      const [look, sign] = passes(stage) ? [isGreen ? 'passed ok' : 'passed soft', '✓ '] : report?.verdict === 'violated' ? ['bad', '✗ '] : ['soft', report ? '? ' : ''];
      const figure = progress?.distinct && progress.distinct > 1 ? plural(progress.distinct, 'state') : plural(progress?.activity?.runs ?? 0, 'run');
      const suffix = isRunning ? `: ${figure}…` : !bounds.test && passes(stage) && report?.verdict !== 'holds' ? ' (tested)' : '';
      return (report || isRunning) && h('li', { class: look, title: report && coverage(report) }, sign + label(bounds) + suffix);
    };
    fill(this.#stages, ...graded.map(item));
    const [verdict, ...children] = !result ? ['none', h('p', { class: 'soft' }, idle)]
      : isSilent ? ['incomplete', h('p', {}, h('b', {}, 'Nothing is learned:'), ...prose(' the code never calls `learn`.'))]
        : exercise && hasPassed ? this.#passed(exercise, graded, result.stages[graded.length], next)
          : this.#outcome(result, hasPassed, Boolean(exercise));
    if (hasPassed && onStage) children.unshift(h('p', {}, h('b', {}, `The run on the stage violates ${onStage}.`), ' It goes beyond what was checked:'));
    const key = `${verdict} ${children.map(child => child ? child.textContent : '')}`;
    if (key !== this.#shown) fill(this.#message, ...children);
    [this.#shown, this.element.dataset.verdict] = [key, hasPassed && onStage ? 'contradicted' : verdict];
    return hasPassed;
  }

  #playButton(/** @type {Report} */ report) {
    return button('Play it', () => this.listeners.onPlay(counterexample(report)), { class: 'primary' });
  }

  /** @returns {[string, ...(Node | false | undefined)[]]} */
  #outcome(/** @type {import('./checker.js').Result} */ { stages, problem }, /** @type {boolean} */ hasPassed, /** @type {boolean} */ isExercise) {
    if (problem) {
      const { line, message } = problem;
      return ['error', h('p', {}, line ? button(`Line ${line}`, () => this.listeners.onReveal(line), { class: 'where fails' }) : undefined, ...prose(sentence(message)))];
    }
    const text = (/** @type {string} */ headline, /** @type {string} */ rest) => h('p', {}, h('b', {}, headline), ' ', ...prose(rest));
    const stage = stages.find(it => !passes(it)), last = stages[stages.length - 1].report;
    if (hasPassed || !stage) {
      const why = whyOnlyTested(stages), first = checked(stages[0])?.about;
      return why ? ['tested', text('No random run breaks it.', `${why} ${last ? coverage(last) : ''}`)]
        : ['holds', text('No schedule breaks it', `with ${first?.scope}, up to 3 proposals and ${first?.crashes ? 'one crash' : 'no crash'}. Neither do random runs with more proposals.`)];
    }
    const { report, progress } = stage, check = checked(stage);
    if (!report) {
      if (progress?.found) return ['violated', text(HEADLINES[progress.found], 'Looking for a short run that shows it…')];
      const delay = Number(progress?.distinct) > 1e6 && ' A search this large can take minutes, and may end without a verdict.';
      return ['checking', h('p', {}, 'Checking…', delay)];
    }
    if (report.verdict === 'violated') return ['violated', this.#violation(stage, report, isExercise), this.#playButton(report)];
    const advice = check?.about.proposers === 1 && check.vacuous ? 'Add a proposer.' : '';
    return ['incomplete', text(`No verdict for ${label(stage.bounds)}:`, `${report.vacuous ?? check?.tests.vacuous ?? 'the check was stopped'}. ${advice}`)];
  }

  #violation(/** @type {Stage} */ stage, /** @type {Report} */ report, /** @type {boolean} */ isExercise) {
    const { property, counterexample: scenario } = report, takesRequests = report.trace.concat(report.retries).some(step => step.action === 'Request');
    const actions = scenario?.script ?? [], down = property === 'termination' && actions.find(action => action.do === 'crash');
    const cause = property === 'termination' && checked(stage)?.about.learners === 0 ? 'The cluster has no learners.'
      : down ? `While ${down.process} is down, the other learner learns nothing.`
        : property === 'progress' ? (takesRequests ? 'A client keeps trying and gets no reply.' : 'A proposer retries alone and never succeeds.') : sentence(report.cause ?? '');
    const restart = property !== 'progress' && actions.find(action => action.do === 'restart');
    const example = !isExercise && ' The example “Paxos on disk” shows what Paxos must store.';
    const loss = restart ? [` Before that, ${restart.process} restarts`, ...prose(' and keeps only what is on `disk`.'), example] : [];
    const hasAdded = scenario?.processes?.some(it => it.id === stage.addedLearner), { acceptors } = stage.bounds;
    const added = hasAdded && `${stage.bounds.test ? 'The random runs have' : 'Your learner keeps its first value, so the check'} added a second learner, ${stage.addedLearner}.`;
    const remarks = [acceptors && `This run has ${acceptors} acceptors.`, added, ...report.advice.map(sentence)].filter(Boolean).join(' ');
    return h('p', {}, h('b', {}, down ? 'One learner decides for the others.' : HEADLINES[property]), ` ${cause}`, ...loss, remarks && h('small', {}, ...prose(remarks)));
  }

  /**
   * @param {import('./types.js').Entry} exercise
   * @param {Stage[]} graded
   * @param {Stage | undefined} outlook
   * @param {import('./types.js').Entry | undefined} next
   * @returns {[string, ...(Node | false | undefined)[]]}
   */
  #passed(exercise, graded, outlook, next) {
    const report = outlook?.report, breaks = report?.verdict === 'violated', why = whyOnlyTested(graded);
    const most = (/** @type {'proposals' | 'crashes'} */ name) => Math.max(...(exercise.checks ?? []).map(it => it[name] ?? 0));
    const bound = h('small', {}, ...prose(why ?? `A bug that needs more than ${plural(most('proposals'), 'proposal')}, more acceptors, or ${most('crashes') ? 'a second crash' : 'a restart after a crash'}, could pass too.`));
    const answer = breaks ? `Then ${HEADLINES[report.property].replace(/^./, letter => letter.toLowerCase())}` : outlook && passes(outlook) ? 'Your code already survives that.' : '';
    return ['passed',
      h('p', {}, h('b', {}, why ? 'Passed on random tests.' : 'Passed.'), ` ${exercise.passed} `, bound, answer && h('span', { class: 'outlook' }, h('b', {}, `Next: ${exercise.outlook?.question}`), ` ${answer}`)),
      breaks && this.#playButton(report),
      next && button(next.checks ? 'Next exercise' : `Try ${next.title}`, () => this.listeners.onOpen(next.id), { class: !breaks && 'primary' })];
  }
}

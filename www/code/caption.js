// @ts-check
// Describes the current step, with the code that it runs.

import { button, h, plural, prose, sentence } from './dom.js';

/**
 * @typedef {import('./editor.js').Editor} Editor
 * @typedef {import('./player.js').Player} Player
 */

/**
 * How the run ends, and the class of that sentence.
 * @param {Player} player
 * @returns {[text: string, look: string] | undefined}
 */
function ending({ played, run: { violates }, step, isStuck }) {
  if (!played) return undefined;
  const { error, limit, violations, learned, uninformed, steps } = played;
  if (error) return [`The run stops at line ${error.line}: ${sentence(error.message)}`, 'bad'];
  if (limit) return [`The run stops here, because ${limit}.`, 'bad'];
  if (violations.length > 0) return step?.violation ? undefined : [`This run has violated ${violations.join(' and ')}.`, 'bad'];
  if (!steps.some(it => it.action.do === 'propose')) return ['Select a proposer’s card to propose a value.', ''];
  const missing = uninformed.length > 0 ? `${uninformed.join(' and ')} ${uninformed.length > 1 ? 'have' : 'has'} learned nothing` : 'nothing is learned';
  if (isStuck) return [violates === 'progress' ? 'The retries have not helped: nothing is learned.' : `Every message has arrived, but ${missing}.`, 'bad'];
  const result = learned ? `${learned} is learned.` : `No message is in flight, and ${missing}.`;
  if (!violates) return [result, learned ? 'ok' : ''];
  const skipped = steps.filter(it => it.isSkipped).length;
  return [`This schedule no longer violates ${violates}. ${result}${skipped ? ` The new code skips ${plural(skipped, 'step')} of it.` : ''}`, 'ok'];
}

/**
 * A button that shows a line in the editor.
 * @param {string} label
 * @param {string} look
 * @param {number} line
 * @param {(line: number) => void} onReveal
 */
export const lineButton = (label, look, line, onReveal) => button(`${label}, line ${line}`, () => onReveal(line), { class: `where ${look}` });

/**
 * @param {Player} player
 * @param {Editor} editor
 * @param {(line: number) => void} onReveal
 */
export function caption(player, editor, onReveal) {
  const { step, cursor, steps, isCurrent } = player, note = player.note(), outdated = !note && player.writtenNote();
  const [end, look] = cursor === steps.length && ending(player) || [];
  const { handler, cause, calls = [], failure } = isCurrent && step || {};
  const line = (/** @type {{ number: number, text: string }} */ { number, text }) =>
    h('span', { class: number === failure ? 'fails' : calls.includes(number) ? 'calls' : '' }, `${text}\n`);
  const stepButton = (/** @type {number} */ number) => button(`step ${number}`, () => player.seek(number), { class: 'link' });
  return [
    step?.violation && h('p', { class: 'bad' }, h('b', {}, step.violation)),
    ...(step?.violation && player.played?.origins || []).filter(origin => origin.step < cursor).map(({ value, step: number, text }) =>
      h('p', {}, `“${value}” comes from `, stepButton(number), `: ${text}`)),
    ...steps.slice(0, step?.violation ? cursor : 0).map(({ action, isSkipped }, index) => action.do === 'restart' && !isSkipped
      && h('p', {}, `${action.process} restarts in `, stepButton(index + 1), ...prose(', and keeps only what is on `disk`.'))),
    end && h('p', { class: look }, h('b', {}, end)),
    note && h('p', { class: 'told', dir: 'auto' }, note),
    !step && !end && player.played && h('p', { class: 'soft' }, 'Press Play or step through. Select a card, a message or a link to interfere.'),
    step && h('p', {}, h('b', {}, step.title), ' ', step.remark && h('em', {}, step.remark), ' ', [step.changes, ...step.effects].join(' '), ' ', h('em', {}, step.choice ?? step.repetition)),
    (handler || cause) && h('p', {}, handler && lineButton(handler[0], 'runs', handler[1], onReveal), cause && lineButton('sent', 'caused', cause, onReveal)),
    outdated && h('details', { class: 'soft' }, h('summary', {}, 'Note from an earlier version of this run'), h('p', { dir: 'auto' }, outdated)),
    // Only a phone shows this, where the editor is on the other tab.
    handler && h('pre', { class: 'excerpt', 'aria-hidden': 'true' }, ...editor.statement(handler[1]).slice(0, 40).map(line)),
  ];
}

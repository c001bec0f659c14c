// @ts-check
// What stands above the editor: an example's summary, or an exercise's task with its hints and solution.

import { openHelp } from './contract.js';
import { button, h, openDialog, prose } from './dom.js';
import { course, passed } from './library.js';

/**
 * @param {import('./types.js').Entry} entry
 * @param {{ onOpen(id: string): void, onReplace(source: string): void }} listeners
 */
export function brief(entry, { onOpen, onReplace }) {
  const { hints = [], solution } = entry, summary = h('p', {}, ...prose(entry.summary));
  if (!solution) {
    const next = course.find(it => !passed().includes(it.id)) ?? course[0];
    summary.append(' Or take the course: ', button('Build Paxos yourself', () => onOpen(next.id), { class: 'link' }), '.');
    return [summary];
  }
  const list = h('div', { class: 'hints', 'aria-live': 'polite' });
  let shown = 0;
  const hint = button('Hint', () => {
    const index = shown++ % hints.length;
    list.replaceChildren(h('p', {}, h('b', {}, `Hint ${index + 1} of ${hints.length}. `), ...prose(hints[index])));
    hint.textContent = shown % hints.length === 0 ? 'First hint' : 'Next hint';
    list.parentElement?.scrollTo(0, list.parentElement.scrollHeight);
  }, { class: 'link' });
  const showSolution = () => {
    const starter = new Set(entry.source.split('\n'));
    const lines = solution.trimEnd().split('\n').map(line => h('span', { class: !starter.has(line) && 'calls' }, `${line}\n`));
    const dialog = openDialog('A solution', h('pre', { class: 'excerpt', tabindex: 0 }, ...lines),
      h('p', {}, button('Use this code', () => [onReplace(solution), dialog.close()]), ' It replaces yours. Undo in the ⋯ menu brings yours back.'));
    dialog.querySelector('.calls')?.scrollIntoView({ block: 'center' });
  };
  const title = h('h2', {}, `Exercise ${course.indexOf(entry) + 1} of ${course.length}`);
  return [h('header', {}, title, hint, button('Solution', showSolution, { class: 'link' }), button('Help', openHelp, { class: 'link' })), summary, list];
}

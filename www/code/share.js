// @ts-check
// The Share dialog: a link, a snippet for a post, and files.

import { save } from '../save.js';
import { button, h, openDialog, sentence } from './dom.js';
import { fileStem, toFragment, toScenario } from './formats.js';

/** @typedef {import('./player.js').Player} Player */

export const downloadCode = (/** @type {import('./types.js').Doc} */ { title, source }) =>
  save(`${fileStem(title)}.js`, new Blob([source], { type: 'text/javascript' }));

/** The code and the schedule, without the notes that no longer apply. */
function scenarioOf(/** @type {Player} */ player) {
  const { doc, run } = player;
  const script = run.script.map((action, index) => ({ ...action, note: player.note(index + 1) }));
  return toScenario(doc.source, { ...run, script }, doc.title);
}

/** The URL that opens the code and its run, if they fit in one. */
export function linkTo(/** @type {Player} */ player) {
  const fragment = toFragment(scenarioOf(player));
  return fragment && new URL(`./?code=link#${fragment}`, location.href).href;
}

export function openShare(/** @type {Player} */ player) {
  player.pause();
  const { doc } = player, link = linkTo(player), status = h('p', { role: 'status' });
  const script = `<script async src="${new URL('embed.js', location.href)}"></script>`;
  // In a script element, `<` could end it, and `{{` or `{%` would be a command to a site generator.
  const inline = JSON.stringify(scenarioOf(player)).replaceAll('<', '\\u003c').replace(/\{(?=[{%])/g, '\\u007b');
  const snippet = link
    ? `${script}\n<paxos-playground link="${link}"></paxos-playground>`
    : `${script}\n<paxos-playground><script type="application/json">${inline}</script></paxos-playground>`;

  const copyable = (/** @type {string} */ name, /** @type {string} */ text) => {
    const field = h('textarea', { readonly: true, rows: 2, 'aria-label': name, focus: () => field.select() }, text);
    const copy = async () => {
      try {
        await navigator.clipboard.writeText(text);
        status.textContent = `${name} copied.`;
      } catch {
        field.focus();
        status.textContent = 'The browser does not allow copying. The text is selected for you to copy.';
      }
    };
    return h('div', { class: 'copyable' }, field, button(`Copy ${name.toLowerCase()}`, copy));
  };

  const download = (/** @type {string} */ format) => async () => {
    try {
      if (format !== 'scenario' && !player.isCurrent) throw new Error('fix the error in the code first');
      const scenario = player.isCurrent ? toScenario(doc.source, player.resolved(), doc.title) : scenarioOf(player);
      const job = { kind: 'export', name: 'program', text: JSON.stringify(scenario), options: { format, url: link } };
      const { name, mediaType, text } = format === 'scenario'
        ? { name: `${fileStem(doc.title)}.json`, mediaType: 'application/json', text: `${JSON.stringify(scenario, null, 2)}\n` }
        : await player.remote.call('job', [job]);
      save(name, new Blob([text], { type: mediaType }));
      status.textContent = `Downloaded ${name}.`;
    } catch (error) {
      status.textContent = sentence(/** @type {Error} */ (error).message);
    }
  };

  const { outdatedNotes } = player;
  const keep = (/** @type {number} */ number) => [player.keepNote(number), dialog.close(), openShare(player)];
  const omitted = (/** @type {number} */ number) => h('li', {}, h('span', { dir: 'auto' }, h('b', {}, `Step ${number}: `), player.writtenNote(number)),
    player.happens(number) ? button('Keep', () => keep(number), { 'aria-label': `Keep the note on step ${number}` }) : h('i', {}, 'skipped'));
  const dialog = openDialog('Share',
    h('p', {}, link ? 'The link has the code and this run, with its notes.' : 'The code and this run do not fit in a link. Download the scenario and share that file.',
      doc.runs.length > 1 && ' Other branches and their notes stay here.'),
    !player.played && player.run.script.some(it => it.note) && h('p', { class: 'omitted' }, 'The code does not run, so its notes may no longer be true.'),
    outdatedNotes.length > 0 && h('div', { class: 'omitted' },
      h('p', {}, 'Links and files leave out these notes, because their steps have changed. Keep those that are still true.'), h('ul', {}, ...outdatedNotes.map(omitted))),
    link && copyable('Link', link),
    h('h3', {}, 'In a post'),
    h('p', {}, 'The snippet shows an editor beside the running cluster. A figure is one small HTML file with the animation and the listing, and needs no server. Both need a site that lets you post scripts; elsewhere, post the link.'),
    copyable('Snippet', snippet),
    h('h3', {}, 'Files'),
    h('div', { class: 'actions' }, button('Download figure', download('html')), button('Download scenario', download('scenario')), button('Download code', () => downloadCode(doc))),
    status);
}

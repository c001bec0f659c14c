// @ts-check
// The selected process, message or link, and what can be done to it.

import { lineButton } from './caption.js';
import { button, h } from './dom.js';

/**
 * @typedef {import('./types.js').Action} Action
 * @typedef {object} Context
 * @property {import('./player.js').Player} player
 * @property {import('./types.js').Scene} scene
 * @property {(selection: import('./types.js').Selection) => void} select
 * @property {(action: Action) => void} act
 * @property {(index: number) => void} remove
 * @property {(line: number) => void} reveal
 * @typedef {{ title: string, controls: import('./dom.js').Child[], details?: Node }} Inspection
 */

const isCutIn = (/** @type {import('./types.js').Scene} */ scene, /** @type {number[]} */ [from, to]) =>
  from !== to && scene.cuts.some(cut => cut.includes(from) && cut.includes(to));

/** The stage draws links only from an acceptor to a proposer or a learner. */
const serves = (/** @type {string[]} */ roles, /** @type {string[]} */ others) => roles.includes('acceptor') && others.some(role => role !== 'acceptor');

/** @returns {Inspection} */
function ofProcess(/** @type {number} */ index, /** @type {Context} */ { player, scene, select, act, remove }) {
  const { processes } = player, { id, roles } = processes[index], card = player.cards()[index];
  const proposers = processes.filter(it => it.roles.includes('proposer'));
  const previous = player.steps.slice(0, player.cursor).reverse().find(({ action }) => action.do === 'propose' && action.process === id);
  const value = h('input', { 'aria-label': 'Value', required: true, pattern: '.*\\S.*', maxlength: 200, value: previous?.action.value ?? (player.played?.takesRequests ? 'set x 1' : 'xyzw'[proposers.indexOf(processes[index]) % 4]) });
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    act({ do: 'propose', process: id, value: value.value });
  };

  // A partition has two sides: that of the first process, and the other one.
  const isCut = (/** @type {number} */ from, /** @type {number} */ to) => isCutIn(scene, [from, to]);
  const hasCuts = scene.cuts.length > 0;
  const isSplit = hasCuts && processes.every((_, from) => processes.every((_it, to) => isCut(from, to) === (isCut(0, from) !== isCut(0, to))));
  const isAcross = (/** @type {number} */ other) => (isSplit && isCut(0, other)) !== (other === index);
  const groups = [false, true].map(side => processes.filter((_, other) => isAcross(other) === side).map(it => it.id));
  const isLastOfRole = roles.some(role => role !== 'learner' && processes.filter(it => it.roles.includes(role)).length === 1);

  const shown = card.variables.filter(it => card.isUp || it.name.startsWith('disk.')), rows = player.played?.rows[index] ?? [];
  const variables = [...shown.filter(it => rows.includes(it.name)), ...shown.filter(it => !rows.includes(it.name))];
  const linkButtons = processes.map((peer, other) => other !== index && (serves(roles, peer.roles) || serves(peer.roles, roles))
    && button(`Link to ${peer.id}${isCut(index, other) ? ' (cut)' : ''}`, () => select({ link: [Math.min(index, other), Math.max(index, other)] }), { class: 'link' }));
  return {
    title: `${id}, ${roles.join(' and ')}`,
    controls: [
      card.isUp && roles.includes('proposer') && h('form', { submit }, value, h('button', {}, 'Propose')),
      card.hasTimer && button('Fire timer', () => act({ do: 'timeout', process: id })),
      button(card.isUp ? 'Crash' : 'Restart', () => act({ do: card.isUp ? 'crash' : 'restart', process: id })),
      groups.every(group => group.length > 0) && button(isSplit ? 'Switch sides' : hasCuts ? 'Partition instead' : 'Partition', () => act({ do: 'partition', groups }),
        { title: isSplit ? `Move ${id} to the other side of the partition` : `Cut ${id} off from all others${hasCuts ? ', and heal the other links' : ''}` }),
      hasCuts && button('Heal all', () => act({ do: 'heal' })),
      !isLastOfRole && button('Remove', () => remove(index)),
    ],
    details: h('div', {},
      h('p', { class: 'variables' }, ...variables.map(({ name, text }) => h('code', { class: rows.includes(name) ? '' : 'soft' }, `${name} = ${text}`))),
      h('p', { class: 'peers' }, ...linkButtons)),
  };
}

/**
 * Describes a selection, or returns nothing if it is gone.
 * @param {import('./types.js').Selection} selection
 * @param {Context} context
 * @returns {Inspection | undefined}
 */
export function inspect(selection, context) {
  const { player, scene, act, reveal } = context;
  if ('process' in selection) return player.played?.cards[selection.process] && ofProcess(selection.process, context);
  if ('link' in selection) {
    const [from, to] = selection.link.map(index => player.processes[index]?.id);
    const isCut = isCutIn(scene, selection.link);
    return from && to ? { title: `Link between ${from} and ${to}`, controls: [button(isCut ? 'Heal' : 'Cut', () => act({ do: isCut ? 'heal' : 'cut', from, to }))] } : undefined;
  }
  const message = scene.messages.find(it => it.id === selection.message);
  return message && {
    title: `${message.text} ${message.route}`,
    controls: ['Deliver', 'Drop', 'Duplicate'].map(label => button(label, () => act({ do: label.toLowerCase(), message: message.selector }))),
    details: message.line && player.isCurrent ? h('p', {}, lineButton('sent', 'caused', message.line, reveal)) : undefined,
  };
}

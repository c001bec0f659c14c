// @ts-check
// The names that a program can use, for completion and for the help dialog.

import { h, openDialog, prose } from './dom.js';

/** @type {[name: string, signature: string, meaning: string][]} */
export const CONTRACT = [
  ['propose', '(value)', 'You define it. A proposal or a retry calls it on a proposer.'],
  ['receiveName', '(...args)', 'You define it. The message "Name" calls it.'],
  ['send', '(to, "Name", ...args)', 'Sends a copy of the arguments to a process, or to an array of them.'],
  ['learn', '(value)', 'This process concludes that the value is chosen.'],
  ['me', '', 'The name of this process.'],
  ['sender', '', 'The name of the current message’s sender.'],
  ['proposers', '', 'The names of all proposers, as an array.'],
  ['acceptors', '', 'The names of all acceptors, as an array.'],
  ['learners', '', 'The names of all learners, as an array.'],
  ['disk', '', 'An object that survives a crash. A restart resets everything else.'],
  ['assert', '(condition, text)', 'An invariant of your own.'],
  ['console.log', '(...values)', 'Adds a line to the description of the step.'],
];

export function openHelp() {
  const paragraph = (/** @type {string} */ text) => h('p', {}, ...prose(text));
  openDialog('How programs work',
    paragraph('Every process runs its own copy of the file, and its top-level variables are its state. Handlers are atomic. There is no clock, randomness, `await` or import. Sets, maps and object keys are sorted after each step.'),
    h('dl', { tabindex: 0 }, ...CONTRACT.flatMap(([name, signature, meaning]) => [h('dt', {}, h('code', {}, name + signature)), h('dd', {}, meaning)])),
    h('h3', {}, 'The check'),
    paragraph('It tries every order, loss and duplication of messages, first with two calls of `propose` and then with three. No two learned values may differ, each must have been proposed, and one proposal without faults must be learned. Progress means that a proposer that retries alone always succeeds, even with a minority of acceptors down.'),
    h('h3', {}, 'The stage'),
    paragraph('Select a card to propose, crash or partition, a message to deliver, drop or duplicate it, or a link to cut it. Other messages arrive in the order they were sent. Acting in the past opens a branch. After an edit, the same schedule runs with the new code.'),
    h('h3', {}, 'Keys'),
    paragraph('`Ctrl+Enter` (or `⌘+Enter`) runs the code, `Ctrl+Space` completes a name, and `Tab` leaves the editor. On the stage, `←` and `→` step.'),
    h('p', {}, h('a', { href: './THIRD-PARTY-NOTICES.txt', target: '_blank' }, 'Third-party licenses')));
}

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
  ['call', '(to, "Name", ...args)', 'Sends a message, and returns a promise of its handler’s result. It may never settle.'],
  ['servers', '', 'The names of all servers. A program that uses it runs on servers that have every role.'],
  ['request', '(command)', 'You define it in place of propose, for a log. A client’s command calls it.'],
  ['commit', '(key, value)', 'States a fact, such as a slot’s command. All calls with one key must agree.'],
  ['apply', '(store, command)', 'Executes a command on a plain object, and returns its result.'],
  ['reply', '(command, result)', 'Answers the client. Replies must be linearizable.'],
  ['assert', '(condition, text)', 'An invariant of your own.'],
  ['console.log', '(...values)', 'Adds a line to the description of the step.'],
];

export function openHelp() {
  const paragraph = (/** @type {string} */ text) => h('p', {}, ...prose(text));
  openDialog('How programs work',
    paragraph('Every process runs its own copy of the file, and its top-level variables are its state. Timers, `await`, `Math.random()` and `Date.now()` work, in virtual time and from a seed. There is no import or network.'),
    h('dl', { tabindex: 0 }, ...CONTRACT.flatMap(([name, signature, meaning]) => [h('dt', {}, h('code', {}, name + signature)), h('dd', {}, meaning)])),
    h('h3', {}, 'The check'),
    paragraph('It tries random runs, and then every order, loss and duplication of messages, with two calls of `propose` and with three. A program with timers, promises or random numbers gets only the random runs. No two learned values may differ, each must have been proposed, and one proposal without faults must be learned. Progress means that a proposer that retries alone always succeeds, even with a minority of acceptors down.'),
    h('h3', {}, 'The stage'),
    paragraph('Select a card to propose, fire a timer, crash or partition, a message to deliver, drop or duplicate it, or a link to cut it. Other messages arrive in the order they were sent. Acting in the past opens a branch. After an edit, the same schedule runs with the new code.'),
    h('h3', {}, 'Keys'),
    paragraph('`Ctrl+Enter` (or `⌘+Enter`) runs the code, `Ctrl+Space` completes a name, and `Tab` leaves the editor. On the stage, `←` and `→` step.'),
    h('p', {}, h('a', { href: './THIRD-PARTY-NOTICES.txt', target: '_blank' }, 'Third-party licenses')));
}

// @ts-check
// Share's page for data. Loaded when the dialog is opened, and the core when the first format is asked for.

import { button, row } from './destinations.js';
import { take } from './downloads.js';
import { mark, t } from './i18n.js';
import { make, shown } from './run-files.js';

const FORMATS = [
  ['scenario', mark('Scenario'), mark('Opens in the playground and on the command line.')],
  ['mermaid', 'Mermaid', mark('A sequence diagram for Markdown.')],
  ['shiviz', mark('ShiViz log'), mark('Events with vector clocks.')],
  ['itf', mark('ITF trace'), mark('The states of the run, for Apalache and Quint.')],
  ['tla', mark('TLA+ model'), mark('This cluster, for the TLC model checker.')],
];

/** Formats that speak of ballots, which first-vote-wins and programs do not have. */
const WITH_BALLOTS = ['itf', 'tla'];

customElements.define(
  'paxos-export',
  class extends HTMLElement {
    connectedCallback() {
      const said = make('p', { role: 'status' });
      const say = (/** @type {string} */ text) => {
        said.textContent = text;
      };
      const hasBallots = !['first-vote', 'program'].includes(shown().protocol);
      const offered = FORMATS.filter(([format]) => hasBallots || !WITH_BALLOTS.includes(format));
      const rows = offered.map(([format, name, purpose]) => {
        const save = button(t('Download'), say, async () => (await take(format)).says);
        save.setAttribute('aria-label', t('Download {format}', { format: t(name) }));
        return row(t(name), t(purpose), save);
      });
      this.replaceChildren(...rows, said);
    }
  },
);

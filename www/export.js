// Taking the run along in other formats. Loaded when the dialog Share is opened, and the core when
// the first format is asked for.

import './destinations.js';
import { take } from './downloads.js';
import { mark, t } from './i18n.js';
import { shown } from './run-files.js';

const FORMATS = [
  ['svg', mark('Timed diagram, SVG')],
  ['png', mark('Timed diagram, PNG')],
  ['mermaid', 'Mermaid'],
  ['shiviz', mark('ShiViz log')],
  ['itf', mark('ITF trace')],
  ['tla', mark('TLA+ model')],
  ['scenario', mark('Scenario')],
];

/** Formats that speak of ballots, which first-vote-wins and programs do not have. */
const WITH_BALLOTS = ['itf', 'tla'];

customElements.define('paxos-export', class extends HTMLElement {
  connectedCallback() {
    const said = document.createElement('p');
    said.setAttribute('role', 'status');
    const actions = document.createElement('div');
    actions.className = 'actions';
    const { protocol } = shown();
    for (const [format, label] of FORMATS) {
      if (['first-vote', 'program'].includes(protocol) && WITH_BALLOTS.includes(format)) continue;
      const button = document.createElement('button');
      button.type = 'button';
      button.textContent = t(label);
      button.addEventListener('click', async () => {
        said.textContent = t('Exporting…');
        try {
          said.textContent = (await take(format, ['svg', 'png'].includes(format) ? 'cluster' : undefined)).says;
        } catch (error) {
          said.textContent = t('The export failed: {reason}.', { reason: error.message });
        }
      });
      actions.append(button);
    }
    this.replaceChildren(actions, said);
  }
});

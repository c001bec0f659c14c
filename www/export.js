// Taking the run along in other formats. Loaded when the dialog Share is opened, and the core when
// the first format is asked for.

import './destinations.js';
import { exported, shown } from './run-files.js';
import { save } from './save.js';

const FORMATS = [
  ['svg', 'Diagram, SVG'],
  ['png', 'Diagram, PNG'],
  ['mermaid', 'Mermaid'],
  ['shiviz', 'ShiViz log'],
  ['itf', 'ITF trace'],
  ['tla', 'TLA+ model'],
  ['scenario', 'Scenario'],
];

/** Formats that speak of ballots, which first-vote-wins and programs do not have. */
const WITH_BALLOTS = ['itf', 'tla'];

/** Pixels for each unit of the drawing: sharp also when it is printed. */
const SHARP = 2;

/** Pixels of a side, and of all, that browsers draw. */
const SIDE = 16_384;
const ALL = 2 ** 26;

/** What makes a drawing dark where its reader has that. No text of a user has the end of a line. */
const DARK = '\n@media (prefers-color-scheme: dark) {\n';

/** Fixes a drawing's theme. An image cannot see the colors of the page around it. */
const themed = (svg, theme) => svg.replace(DARK, `\n@media ${theme === 'dark' ? 'all' : 'not all'} {\n`);

/** A drawing as a PNG. A large one is less sharp. */
async function picture(svg) {
  const address = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();
    const canvas = document.createElement('canvas');
    const { naturalWidth: width, naturalHeight: height } = image;
    const sharp = Math.min(SHARP, SIDE / width, SIDE / height, Math.sqrt(ALL / (width * height)));
    canvas.width = width * sharp;
    canvas.height = height * sharp;
    const context = canvas.getContext('2d');
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    const blob = await new Promise(done => canvas.toBlob(done, 'image/png'));
    if (!blob) throw new Error('the diagram is too large for a PNG: choose the SVG');
    return blob;
  } finally {
    URL.revokeObjectURL(address);
  }
}

/** Saves the run in this format, and says so, with what there is to know about it. */
async function take(format) {
  const files = await exported(format === 'png' ? 'svg' : format);
  const names = [];
  const notes = [];
  const picked = document.documentElement.dataset.theme;
  const isFixed = picked === 'light' || picked === 'dark';
  const theme = isFixed ? picked : matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const isDiagram = format === 'png' || format === 'svg';
  const hasTheme = isDiagram && (isFixed || format === 'png');
  if (isDiagram) notes.push(` It ${hasTheme ? `is ${theme}` : 'follows the reader’s system theme'}. To match your post, set Theme in the ⋯ menu first.`);
  for (const { name, mediaType, text, note } of files) {
    const png = format === 'png';
    const shown = png ? name.replace(/\.svg$/, '.png') : name;
    const content = hasTheme ? themed(text, theme) : text;
    save(shown, png ? await picture(content) : new Blob([content], { type: mediaType }));
    names.push(shown);
    if (note) notes.push(` Note: ${note}.`);
  }
  return `Saved ${names.join(' and ')}.${notes.join('')}`;
}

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
      button.textContent = label;
      button.addEventListener('click', async () => {
        said.textContent = 'Exporting…';
        try {
          said.textContent = await take(format);
        } catch (error) {
          said.textContent = `The export failed: ${error.message}.`;
        }
      });
      actions.append(button);
    }
    this.replaceChildren(actions, said);
  }
});

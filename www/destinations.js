// @ts-check
// Share's pages for posts and pictures.

import { take } from './downloads.js';
import { showPreview } from './figure-preview.js';
import { mark, t } from './i18n.js';
import { exported, make, sentences, shown, withFilm } from './run-files.js';
import { save } from './save.js';
import { videoControls } from './video.js';

/** @typedef {(text: string) => void} Say */

/** @type {Record<string, string>} */
const VIEWS = {
  cluster: mark('Animated cluster'),
  sequence: mark('Sequence diagram'),
  lanes: mark('Lanes'),
  log: mark('Log'),
};
const WIDTHS = [
  [mark('Blog preview'), '680px'],
  [mark('Phone preview'), '358px'],
];

/**
 * Runs a task and reports its result or its failure.
 * @param {Say} say
 * @param {() => Promise<string>} task
 */
async function report(say, task) {
  say(t('Exporting…'));
  try {
    say(await task());
  } catch (error) {
    // The code editor's errors have no such flag, but are always in English.
    const { message, isTooLong = message.includes('too long') } = /** @type {Error & { isTooLong?: true }} */ (error);
    const advice = t(
      'To trim it, close Text and choose Add note, then Start here and End here. Or export it as a Scenario file.',
    );
    say(sentences(t('The export failed: {reason}.', { reason: message }), isTooLong ? advice : ''));
  }
}

/**
 * @param {string} label
 * @param {Say} say
 * @param {() => Promise<string>} task
 */
export function button(label, say, task) {
  const node = make('button', { type: 'button' }, label);
  node.addEventListener('click', () => report(say, task));
  return node;
}

/**
 * A format, what it is good for, and the controls that save it.
 * @param {string} title
 * @param {string} purpose
 * @param {HTMLElement[]} controls
 */
export function row(title, purpose, ...controls) {
  const text = make('span', {}, make('b', {}, title), make('small', {}, purpose));
  return make('div', { class: 'row' }, text, make('div', { class: 'actions' }, ...controls));
}

/**
 * Saves the run in a format with one file.
 * @param {string} format
 * @param {string} [view]
 */
async function download(format, view) {
  const [file] = await exported(format, view);
  const blob = new Blob([file.text], { type: file.mediaType });
  save(file.name, blob);
  const saved = t('Saved {name}: {size} KB.', { name: file.name, size: Math.ceil(blob.size / 1000) });
  return { name: file.name, says: sentences(saved, file.note ? t('Note: {note}.', { note: file.note }) : '') };
}

/**
 * A text to copy, which is hidden while it is empty.
 * @param {string} label
 */
function output(label) {
  const field = /** @type {HTMLTextAreaElement} */ (
    make('textarea', { readonly: '', hidden: '', rows: '3', spellcheck: 'false', 'aria-label': label })
  );
  field.addEventListener('focus', () => field.select());
  return { field, show: (/** @type {string} */ text) => Object.assign(field, { value: text, hidden: false }) };
}

/**
 * Copies the text of an output, and returns what to tell the user.
 * @param {HTMLTextAreaElement} field
 * @param {string} success
 */
async function copyFrom(field, success) {
  const copied = await navigator.clipboard?.writeText(field.value).then(
    () => true,
    () => false,
  );
  if (!copied) field.focus();
  return copied ? success : t('The browser blocked copying. The text is selected, so you can copy it yourself.');
}

/** Returns the Markdown that shows an image file of the run. */
const image = (/** @type {string} */ name) => `![${shown().title.replace(/[[\]\\<]/g, '\\$&')}](${name})`;

/**
 * @param {Say} say
 * @param {Say} warn reports what the author should fix
 * @param {string} view
 */
function figureForPost(say, warn, view) {
  const { field, show } = output('HTML');
  const stage = make('div', { class: 'figure-preview' });
  const figure = async () => {
    const [{ text, note }] = await exported('html', view);
    warn(note ? t('Before you publish: {note}.', { note }) : '');
    return text;
  };
  /** @type {(width: string, top: Element | null) => Promise<string>} Shows the preview, and scrolls to `top`. */
  const preview = async (width, top) => {
    if (!stage.firstChild) await showPreview(stage, await figure());
    stage.style.width = width;
    top?.scrollIntoView();
    return '';
  };
  const saveFigure = button(t('Download figure'), say, async () => {
    const { name, says } = await download('html', view);
    const title = shown().title.replace(/[&"<{]/g, sign => `&#${sign.charCodeAt(0)};`);
    show(`<iframe src="${name}" title="${title}" width="100%" height="680" frameborder="0" loading="lazy"></iframe>`);
    return sentences(
      says,
      t('Publish it beside your post and use this frame, or choose Copy HTML and paste the figure into the post.'),
    );
  });
  saveFigure.className = 'primary';
  const copy = button(t('Copy HTML'), say, async () => {
    const text = await figure();
    show(text.slice(text.indexOf('<div')));
    return copyFrom(field, t('Copied. Paste it into your post on a line of its own.'));
  });
  const previews = WIDTHS.map(([name, width]) => button(t(name), say, () => preview(width, stage)));
  const purpose = t('One small HTML file with captions and controls. It needs no server.');
  const actions = row(t('Figure'), purpose, saveFigure, copy, ...previews);
  // The user has not asked for this preview, so its failure is not reported. Each button reports the cause if it persists.
  if (shown().narrated || view !== 'cluster')
    preview(WIDTHS[0][1], document.querySelector('.narration') && actions).catch(() => {});
  const advice = t(
    'On WordPress, paste it into a Custom HTML block. For Medium, Substack, a README or another site without scripts, save a picture instead.',
  );
  return [actions, field, make('p', { class: 'nothing' }, advice), stage];
}

/** @param {Say} say */
function readme(say) {
  const { field, show } = output('Markdown');
  const saveSvg = button(t('Download animated SVG'), say, async () => {
    const { name, says } = await download('svg-animated');
    show(image(name));
    return sentences(says, t('Commit it beside your README, and add this line.'));
  });
  return [row(t('Animated SVG'), t('Plays in a README on GitHub and GitLab.'), saveSvg), field];
}

/** @param {Say} say */
function timedDiagram(say) {
  const formats = [
    ['svg', t('Download SVG')],
    ['png', t('Download PNG')],
  ];
  const buttons = formats.map(([format, label]) =>
    button(label, say, async () => (await take(format, 'cluster')).says),
  );
  return row(t('Timed diagram'), t('The run so far, for slides.'), ...buttons);
}

/**
 * Returns the formats of a view that is a still picture.
 * @param {Say} say
 * @param {string} view
 */
function stills(say, view) {
  const { field, show } = output('Markdown');
  const saveSvg = button(t('Download SVG'), say, async () => {
    const { name, says } = await take('svg', view);
    show(image(name));
    return sentences(says, t('Commit it beside your README, and add this line.'));
  });
  const copy = button(t('Copy as text'), say, async () => {
    const [{ text }] = await exported('text', view);
    show(`\`\`\`text\n${text}\`\`\`\n`);
    return copyFrom(field, t('Copied. Paste it into a README or a comment.'));
  });
  const savePng = button(t('Download PNG'), say, async () => (await take('png', view)).says);
  return [
    row('PNG', t('For slides, Medium, Substack and dev.to.'), savePng),
    row('SVG', t('An SVG shows on GitHub and GitLab, in the reader’s theme.'), saveSvg),
    ...(view === 'log' ? [] : [row(t('Text'), t('For a README or a comment.'), copy)]),
    field,
  ];
}

/**
 * @param {Say} say
 * @param {AbortSignal} closed
 */
function animations(say, closed) {
  let isBusy = false;
  const gif = button(t('Save as GIF'), say, async () => {
    if (isBusy) return t('The GIF is still being encoded.');
    isBusy = true;
    try {
      const { encodeGif } = await import('./gif.js');
      return await withFilm(async film => {
        let remark = '';
        const onPlan = (/** @type {number | undefined} */ rate) => {
          remark = rate
            ? t(
                'To fit upload limits, it has {rate} frames per second. For smoother motion, trim the run: close Text and choose Add note, then Start here and End here.',
                { rate: Number(rate.toPrecision(2)) },
              )
            : '';
          say(sentences(t('Encoding the GIF. Closing this dialog cancels it.'), remark));
        };
        const { blob, frames } = await encodeGif(film, closed, onPlan, share => {
          progress.value = share;
        });
        const [name, seconds, size] = [
          `${film.stem}.gif`,
          Math.round(film.duration / 1000),
          (blob.size / 1e6).toFixed(1),
        ];
        save(name, blob);
        const saved = t('Saved {name}: {seconds} seconds, {frames} frames, {size} MB.', {
          name,
          seconds,
          frames,
          size,
        });
        return sentences(saved, remark);
      });
    } finally {
      isBusy = false;
      progress.hidden = true;
    }
  });
  const progress = /** @type {HTMLProgressElement} */ (
    make('progress', { hidden: '', max: '1', value: '0', 'aria-label': 'GIF' })
  );
  gif.addEventListener('click', () => {
    progress.hidden = false;
  });
  const { controls, stop } = videoControls(say);
  closed.addEventListener('abort', stop);
  return [
    row('GIF', t('For Medium, Substack and dev.to.'), gif, progress),
    row(t('Video'), t('For slides and social media.'), controls),
  ];
}

customElements.define(
  'paxos-destinations',
  class extends HTMLElement {
    #closed = new AbortController();

    connectedCallback() {
      const said = make('p', { role: 'status' });
      const say = (/** @type {string} */ text) => {
        said.textContent = text;
      };
      const warning = make('p', { class: 'advice', 'aria-live': 'polite' });
      const warn = (/** @type {string} */ text) => {
        warning.textContent = text;
      };
      const { view: authors, votes } = shown();
      const views = ['cluster', 'sequence', votes].filter(Boolean);
      const options = views.map(value => make('option', { value }, t(VIEWS[value])));
      const picture = /** @type {HTMLSelectElement} */ (make('select', {}, ...options));
      // A diagram that the user is looking at is most likely what they want to publish.
      picture.value = document.querySelector('paxos-diagram')?.getAttribute('view') ?? (authors || 'cluster');
      const formats = make('div');
      const fill = () => {
        const view = picture.value || 'cluster';
        this.#closed.abort();
        const { signal } = (this.#closed = new AbortController());
        say('');
        if (this.getAttribute('kind') === 'post') formats.replaceChildren(...figureForPost(say, warn, view));
        else if (view !== 'cluster') formats.replaceChildren(...stills(say, view));
        else formats.replaceChildren(timedDiagram(say), ...animations(say, signal), ...readme(say));
      };
      picture.addEventListener('change', fill);
      fill();
      const choice = make('label', { class: 'field' }, make('span', {}, t('Picture')), picture);
      this.replaceChildren(choice, warning, formats, said);
    }

    disconnectedCallback() {
      this.#closed.abort();
    }
  },
);

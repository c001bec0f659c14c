// The dialog for authors: what to paste into a page, how it is to be, and what it will look like.
// Loaded when the dialog is opened.

import './embed.js';
import { mark, t } from './i18n.js';
import { make, pageLanguage, withFilm } from './run-files.js';
import { address, choices, snippet, USUAL, which } from './snippet.js';

const CHOICES = [
  ['as', mark('Format'), [mark('element'), mark('frame')]],
  ['controls', mark('Controls'), [mark('minimal'), mark('full'), mark('none')]],
  ['theme', mark('Theme'), [mark('auto'), mark('light'), mark('dark')]],
  ['speed', mark('Speed'), ['0.25', '0.5', '1', '2', '5', '10']],
];
const ADVICE = {
  element: mark('Paste this into your page. It loads the playground from this address.'),
  frame: mark('For pages that allow frames but not scripts. Paste this into your page and adjust its height.'),
  json: mark('Paste this into your page as HTML. The cluster is too large for a link, so the snippet contains it, which MDX does not accept.'),
  none: mark('This cluster is too large for a link, and a frame needs one. Choose the element instead.'),
};

/** What is shown in the playground: its title, and `id`, `link` or `json`, and the `lang` of its script. */
function shown() {
  const detail = {};
  window.dispatchEvent(new CustomEvent('paxos:author', { detail }));
  return detail;
}

/** What the snippet would make of itself. */
function preview(what, chosen) {
  if (chosen.as === 'frame') {
    const src = address(what, document.baseURI, [['embed', ''], ...choices(chosen)]);
    const [, height] = / height="(\d+)"/.exec(snippet(what, chosen, document.baseURI));
    return make('iframe', { src, height, width: '100%', title: what.title });
  }
  const element = make('paxos-playground', Object.fromEntries([...which(what), ...choices(chosen)]));
  if (what.json) element.append(make('script', { type: 'application/json' }, what.json));
  return element;
}

customElements.define('paxos-author', class extends HTMLElement {
  connectedCallback() {
    const what = shown();
    // On an English page, the snippet leaves the language to the post.
    const lang = what.lang || (pageLanguage() === 'en' ? '' : pageLanguage());
    const chosen = { ...USUAL, as: 'element', lang };
    const advice = make('p');
    const field = make('textarea', { readonly: '', rows: what.id ? '4' : '8', spellcheck: 'false', 'aria-label': t('Snippet') });
    const said = make('span', { role: 'status' });
    const place = make('div', { class: 'preview' });

    const show = () => {
      const none = chosen.as === 'frame' && Boolean(what.json);
      advice.textContent = t(ADVICE[none ? 'none' : what.json ? 'json' : chosen.as]);
      field.value = none ? '' : snippet(what, chosen, document.baseURI);
      said.textContent = '';
      copy.disabled = none;
      place.replaceChildren(...none ? [] : [preview(what, chosen)]);
    };

    const choice = ([name, label, options]) => {
      const text = option => name === 'speed' ? `${option}×` : t(option);
      const list = make('select', { 'aria-label': t(label) }, ...options.map(option => make('option', { value: option }, text(option))));
      list.value = chosen[name];
      list.addEventListener('change', () => {
        chosen[name] = list.value;
        show();
      });
      return make('label', { class: 'field' }, make('span', {}, t(label)), list);
    };
    const box = ([name, label]) => {
      const input = make('input', { type: 'checkbox' });
      input.addEventListener('change', () => {
        chosen[name] = input.checked;
        show();
      });
      return make('label', { class: 'check' }, input, make('span', {}, t(label)));
    };

    const copy = make('button', { type: 'button', class: 'primary' }, t('Copy'));
    copy.addEventListener('click', async () => {
      try {
        await navigator.clipboard.writeText(field.value);
        said.textContent = t('Copied.');
      } catch {
        // Not every browser lets a page copy, and none where the address is not secure.
        field.select();
        said.textContent = t('The browser blocked copying. The text is selected, so you can copy it yourself.');
      }
    });

    this.replaceChildren(
      advice,
      make('div', { class: 'fields' }, ...CHOICES.map(choice), ...[['autoplay', mark('Autoplay')], ['predict', mark('Quiz mode')]].slice(0, what.protocol === 'program' ? 1 : 2).map(box)),
      field,
      make('div', { class: 'actions' }, copy, said),
      make('h3', {}, t('Preview')),
      place,
    );
    show();
    if (what.id) return;
    // If the run is too long for a picture, the snippet keeps the playground's own.
    withFilm(async film => {
      what.picture = `data:image/svg+xml;base64,${btoa(String.fromCharCode(...new TextEncoder().encode(film.still(film.duration))))}`;
      what.description = film.description;
      if (field.value) field.value = snippet(what, chosen, document.baseURI);
    }).catch(() => {});
  }
});

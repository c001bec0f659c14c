// What an author pastes into a page. It has to be good HTML, and to come through MDX, and through the
// Markdown of Hugo, of Jekyll and their like, unharmed: so every tag is closed, every attribute has a
// value in quotes, no line is empty, and there are no braces; a scenario of one's own is the text of a
// link. script/test-snippets tries it.

import { t } from './i18n.js';

const TITLE = 'Paxos Playground';

/** How high a frame is that says nothing of itself, in CSS pixels, for a column of 680. */
const HEIGHTS = { minimal: 640, full: 890, none: 420 };

/** How an embed is unless its author says otherwise. */
export const USUAL = { controls: 'minimal', theme: 'auto', speed: '1', lang: '', autoplay: false, predict: false };

// A title may be somebody else's: an empty line would end the tag in Markdown, and with two braces, or one and a
// percent sign, Hugo and Jekyll's Liquid would run it as a command of theirs.
const quoted = text => text.replace(/\s+/g, ' ').replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('{', '&#123;');

/** A tag with these attributes. */
const tag = (name, attributes) =>
  `<${name}${attributes.map(([key, value]) => ` ${key}="${quoted(value)}"`).join('')}`;

/** What is not as it is anyway, as attributes of the element and as parameters of the page. */
export function choices(chosen) {
  const list = ['controls', 'theme', 'speed', 'lang'].filter(name => chosen[name] !== USUAL[name]).map(name => [name, chosen[name]]);
  return [...list, ...['autoplay', 'predict'].filter(name => chosen[name]).map(name => [name, ''])];
}

/** The attributes that say which scenario it is; one that is too long for a link stands inside. */
export function which({ id, link }) {
  return id ? [['scenario', id]] : link ? [['link', link]] : [];
}

/** The page of this scenario, with these parameters. */
export function address({ id, link }, base, parameters = []) {
  // An author who had to name the file is on a host without folder indexes.
  const url = new URL(new URL(base).pathname.endsWith('/index.html') ? 'index.html' : './', base);
  for (const [name, value] of id ? [...parameters, ['scenario', id]] : parameters) url.searchParams.set(name, value);
  if (link?.startsWith('js.')) url.searchParams.set('code', 'link');
  if (link) url.hash = link;
  return url.href;
}

/**
 * The text that stands for the element's picture. The picture of a scenario in JSON is not a link.
 * @param {{ title: string, description?: string, json?: string }} what
 */
function altText({ title, description, json }) {
  if (!description) return json ? title : t('{title}: open it in the Paxos Playground', { title });
  const sentence = /[.?!。？！]$/.test(title) ? title : t('{sentence}.', { sentence: title });
  return t('{sentence} {next}', { sentence, next: description });
}

/** The element, and what is shown where it cannot be. */
function element(what, chosen, base) {
  const { id, json } = what;
  const picture = what.picture ?? new URL(id ? `./scenario/${encodeURIComponent(id)}-still.svg` : './preview.svg', base).href;
  const image = `${tag('img', [['src', picture], ['alt', altText(what)], ['width', '600'], ['loading', 'lazy']])} />`;
  // No address shows what stands inside.
  const inside = json ? [
    '<script type="application/json">',
    // In JSON these signs stand in strings only, where they may be written so: nothing ends the script, and nothing is
    // a command.
    json.trim().replaceAll('<', '\\u003c').replace(/\{(?=[{%])/g, '\\u007b'),
    '</script>',
    image,
  ] : [`${tag('a', [['href', address(what, base, chosen.lang ? [['lang', chosen.lang]] : [])]])}>${image}</a>`];
  return [
    `${tag('script', [['async', ''], ['src', new URL('./embed.js', base).href]])}></script>`,
    `${tag('paxos-playground', [...which(what), ...choices(chosen)])}>`,
    ...inside,
    '</paxos-playground>',
    '',
  ].join('\n');
}

/** A frame, for pages that may have no scripts. */
function frame(what, chosen, base) {
  const attributes = [
    ['src', address(what, base, [['embed', ''], ...choices(chosen)])],
    ['title', `${TITLE}: ${what.title}`],
    ['width', '100%'],
    ['height', String(Math.max(HEIGHTS[chosen.controls], what.link?.startsWith('js.') ? 680 : 0))],
    ['frameborder', '0'],
    ['loading', 'lazy'],
    ['allow', 'clipboard-write'],
  ];
  return `${tag('iframe', attributes)}></iframe>\n`;
}

/**
 * What to paste. `what` is shown: a `title`, and the `id` of a built-in scenario, the `link` of one's
 * own, or its `json`; `base` is the address of the playground.
 */
export function snippet(what, chosen, base) {
  return chosen.as === 'frame' ? frame(what, chosen, base) : element(what, chosen, base);
}

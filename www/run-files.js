// @ts-check
// Asks the page for its run, and has the core export it. The core is loaded on first use.

import { t } from './i18n.js';

/** @typedef {{name: string, mediaType: string, text: string, note: string | null}} File */
/** @typedef {{stem: string, duration: number, description: string, still: (at: number) => string}} Film */

/**
 * @param {string} name
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function make(name, attributes = {}, ...children) {
  const node = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) node.setAttribute(key, value);
  node.append(...children);
  return node;
}

/** Joins sentences, and skips empty ones. Not every language puts a space between them. */
export const sentences = (/** @type {string[]} */ ...all) =>
  all.reduce((sentence, next) => (sentence && next ? t('{sentence} {next}', { sentence, next }) : sentence + next), '');

/** The tag of the page's catalog. A browser's translator changes the `lang` attribute, so that is not used. */
export const pageLanguage = () => /^\S+/.exec(Reflect.get(window, 'paxosCatalog') ?? '')?.[0] ?? 'en';

/** The page's session as text, or for a program an exporter, and what there is to know about the run that is shown. */
export function shown() {
  const detail = {
    session: '',
    protocol: '',
    title: '',
    narrated: '',
    view: '',
    votes: '',
    lang: '',
    exporter: /** @type {any} */ (undefined),
  };
  window.dispatchEvent(new CustomEvent('paxos:author', { detail }));
  return detail;
}

/** Readers of a post cannot reach the author's own computer. */
export const isLocal = /^(localhost|127\.|\[::1\]|$)/.test(location.hostname);

/**
 * Returns the core, and the function that calls into it in a language.
 * @param {string} [lang] the language that the run's script names, which overrides the page's
 * @param {string} [format] the format to export, if it may be one that is only in English
 */
export async function loadCore(lang, format = '') {
  const [{ load, guarded }, core, { exportLanguage, inLanguage, loadLanguage }] = await Promise.all([
    import('./core.js'),
    // @ts-expect-error The build generates this module.
    import('./paxos_core.js'),
    import('./catalogs.js'),
  ]);
  const language = exportLanguage(format, undefined, lang || pageLanguage());
  await Promise.all([load(), loadLanguage(language)]);
  /** @type {<T>(call: () => T) => T} */
  const translated = call => guarded(() => inLanguage(core.set_catalog, language, call));
  return { guarded: translated, core };
}

/**
 * The run that is shown, in this format.
 * @param {string} format
 * @param {string} [view]
 * @returns {Promise<File[]>}
 */
export async function exported(format, view) {
  const { session, exporter, lang } = shown(),
    playground = isLocal ? undefined : location.href;
  if (exporter) return exporter.files(format, playground, view);
  const { guarded, core } = await loadCore(lang, format);
  return guarded(() => core.export_session(session, new core.Export(format, playground, view)));
}

/**
 * Lends the animation of the run to a task: all of it, or only up to the moment that is shown.
 * @template T
 * @param {(film: Film) => Promise<T>} task
 */
export async function withFilm(task, whole = true) {
  const { session, exporter, lang } = shown();
  const { guarded, core } = exporter
    ? { guarded: (/** @type {() => any} */ call) => call(), core: undefined }
    : await loadCore(lang);
  const film = exporter?.film(whole) ?? guarded(() => new core.Film(session, whole));
  try {
    const { stem, duration, description } = film;
    return await task({ stem, duration, description, still: at => guarded(() => film.still(at)) });
  } finally {
    film.free();
  }
}

/**
 * The height of a film's picture as a multiple of its width. It depends on the run's table and captions.
 * @param {Film} film
 */
export function heightRatio(film) {
  const [, width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(film.still(0)) ?? [];
  return Number(height) / Number(width);
}

/**
 * Paints an SVG. An image loads even in a hidden tab, where it would not be decoded.
 * @param {CanvasDrawImage} context
 * @param {string} svg
 * @param {number} width
 * @param {number} height
 */
export async function paint(context, svg, width, height) {
  const address = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image(width, height);
    await new Promise((loaded, failed) => {
      image.onload = loaded;
      image.onerror = () => failed(new Error(t('the browser cannot draw the run')));
      image.src = address;
    });
    context.drawImage(image, 0, 0, width, height);
  } finally {
    URL.revokeObjectURL(address);
  }
}

// @ts-check
// Compiles the catalogs into locales/, and gives them to the scripts. A wrong placeholder fails the build.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { key, parseCatalog } from '../../www/i18n.js';
import { LABELS } from '../../www/site-search/labels.js';
import { folder } from './folder.mjs';

/** Compiles the catalogs, and returns the tags of their languages, which exclude English. */
export function compileCatalogs() {
  const output = join(folder, 'locales');
  // The site's build sets these for WebAssembly, but this tool runs natively.
  const { CARGO_ENCODED_RUSTFLAGS: _flags, RUSTC_WORKSPACE_WRAPPER: _wrapper, ...env } = process.env;
  const cargo = 'source script/env && cargo run --quiet --locked -p paxos-locales -- compile "$0"';
  execFileSync('bash', ['-c', cargo, output], { stdio: 'inherit', env });
  return [...new Set(readdirSync(output).map(name => name.split('.')[0]))].sort();
}

const filesOf = (/** @type {string} */ tag) => ['playground', 'scenarios'].map(it => `locales/${tag}.${it}.txt`);

/** Returns all catalogs of a language as one text. */
export const catalogOf = (/** @type {string} */ tag) =>
  filesOf(tag)
    .map(name => readFileSync(join(folder, name), 'utf8'))
    .join('');

/** Returns the function that translates a message. A scenario's texts have its id as their `context`. */
export function translator(/** @type {string} */ tag) {
  const catalogs = tag === 'en' ? [] : filesOf(tag).map(name => parseCatalog(readFileSync(join(folder, name), 'utf8')));
  return (/** @type {string} */ text, context = '') => {
    const wanted = key(context ? `${context}\u0004${text}` : text);
    return catalogs.find(catalog => catalog.has(wanted))?.get(wanted) ?? text;
  };
}

/** Returns the labels of the search and the page of questions. */
export function labelsIn(/** @type {string} */ tag) {
  const translate = translator(tag);
  const entries = Object.entries(LABELS).map(([name, text]) => [name, translate(text)]);
  return /** @type {typeof LABELS} */ (Object.fromEntries(entries));
}

/** Returns a language's name in that language. */
export const languageName = (/** @type {string} */ tag) => new Intl.DisplayNames(tag, { type: 'language' }).of(tag);

/** Returns `ltr` or `rtl`. */
export function directionOf(/** @type {string} */ tag) {
  /** @type {any} */
  const locale = new Intl.Locale(tag);
  return /** @type {string} */ (locale.getTextInfo().direction);
}

/** Returns the source of an object that has a function for each tag, which returns the expression `value`. */
export const tableOf = (/** @type {string[]} */ tags, /** @type {(tag: string) => string} */ value) =>
  `{ ${tags.map(tag => `'${tag}': () => ${value(tag)}`).join(', ')} }`;

/** Returns the source of a table of each language's URLs. Bundlers recognize a file only in this exact form. */
export const catalogUrls = (/** @type {string[]} */ tags) =>
  tableOf(tags, tag => `[${filesOf(tag).map(file => `new URL('${file}', import.meta.url)`)}]`);

/** Returns the tag, text and translation of each message of embed.js, which needs them when nothing else loads. */
export function embedTranslations(/** @type {string[]} */ tags) {
  const embed = readFileSync(new URL('../../www/embed.js', import.meta.url), 'utf8');
  const messages = Array.from(embed.matchAll(/\bt\('([^']+)'/g), ([, text]) => text);
  return tags.flatMap(tag => {
    const t = translator(tag);
    return messages.map(text => [tag, text, t(text)]).filter(([, text, own]) => own !== text);
  });
}

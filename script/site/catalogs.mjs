// @ts-check
// Gives the compiled catalogs to the JavaScript module, to Node.js, and to embed.js, which also gets the figures' theme
// detector. script/site/node.mjs imports this.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { setCatalog, t } from '../../www/i18n.js';
import { folder } from './folder.mjs';

const read = (/** @type {string} */ name) => readFileSync(join(folder, name), 'utf8');
/** @type {(name: string, placeholder: RegExp, code: string) => void} */
function fill(name, placeholder, code) {
  const parts = read(name).split(placeholder);
  if (parts.length !== 2) throw new Error(`${name} must have ${placeholder} once`);
  writeFileSync(join(folder, name), parts.join(code));
}

const tags = [...new Set(readdirSync(join(folder, 'locales')).map(name => name.split('.')[0]))].sort();
const files = (/** @type {string} */ tag) => ['playground', 'scenarios'].map(domain => `locales/${tag}.${domain}.txt`);
const table = (/** @type {(tag: string) => string} */ value) =>
  `{ ${tags.map(tag => `'${tag}': () => ${value(tag)}`).join(', ')} }`;

// Bundlers recognize a file only in this exact form.
const url = (/** @type {string} */ file) => `new URL('${file}', import.meta.url)`;
const urls = table(tag => `[${files(tag).map(url).join(', ')}]`);
fill('catalogs.js', /\{\/\* %CATALOGS% \*\/\}/, urls);

for (const tag of tags) {
  const code = `module.exports = ${JSON.stringify(files(tag).map(read).join(''))};\n`;
  writeFileSync(join(folder, 'node', `catalog-${tag}.cjs`), code);
}
const modules = table(tag => `require('./catalog-${tag}.cjs')`);
writeFileSync(join(folder, 'node/languages.cjs'), `module.exports = ${modules};\n`);

// embed.js needs its few texts when nothing else loads. The first tag that matches wins, so `pt-BR` precedes `pt`.
const embed = readFileSync(new URL('../../www/embed.js', import.meta.url), 'utf8');
const messages = Array.from(embed.matchAll(/\bt\('([^']+)'/g), ([, text]) => text);
const translations = [...tags].reverse().flatMap(tag => {
  setCatalog(read(files(tag)[0]));
  return messages.map(text => [tag.toLowerCase(), text, t(text)]).filter(([, text, own]) => own !== text);
});
fill('embed.js', /\[["']%TRANSLATIONS%["']\]/, JSON.stringify(translations));

// embed.js also runs as a classic script, so it cannot import.
const theme = readFileSync(new URL('../../crates/view/src/export/figure/theme.js', import.meta.url), 'utf8');
fill('embed.js', /\[["']%THEME%["']\]/, `(() => {\n${theme.replace('export function', 'return function')}})()`);

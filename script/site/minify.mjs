// Takes out of the built site what only people read: comments, indentation, long names of what is
// local to a file. Every visitor would get it. It stands before script/site/policy.mjs, which hashes what is
// inline, and script/site/offline.mjs, which hashes everything.
//
// Scripts are given to esbuild, whose folder is NPM_BUILD; script/bootstrap installs it, and
// script/env says where. Without it files stay as they are, as with `trunk build` alone.
//
// node script/site/minify.mjs [FOLDER]

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

import { TARGET } from './browsers.mjs';
import { folder } from './folder.mjs';

/** Files that others read: their names are what a stack trace shows, and a bundler makes them small itself. */
const MODULE = /^(paxos_playground|catalogs|check|checker|core|loader|search|program|program-jobs|program-worker)\.js$/;

const esbuild = process.env.NPM_BUILD
  ? createRequire(join(process.env.NPM_BUILD, 'package.json'))('esbuild')
  : null;

/** A script, smaller. `more` are options of esbuild. */
function smaller(text, more = {}) {
  const { code, warnings } = esbuild.transformSync(text, { minify: true, target: TARGET, charset: 'utf8', legalComments: 'none', ...more });
  if (warnings.length) throw new Error(warnings.map(({ text, location }) => `${location?.line}: ${text}`).join('\n'));
  return code;
}

/** What stands in a page and is not to be touched, or is not HTML. */
const KEPT = /<(script|style|pre|textarea)\b([^>]*)>([^]*?)<\/\1>/g;

/** A page without its comments and its indentation. */
function page(text) {
  let result = '', from = 0;
  const plain = text => text.replace(/<!--[^]*?-->/g, '').replace(/\s*\n\s*/g, '\n');
  for (const found of text.matchAll(KEPT)) {
    const [whole, name, attributes, inside] = found;
    result += plain(text.slice(from, found.index));
    from = found.index + whole.length;
    const code = name === 'script' && !attributes.includes('json');
    const short = code && inside.trim() ? smaller(inside, attributes.includes('data-es5') ? { target: 'es5' } : {}).trim() : inside;
    result += `<${name}${attributes}>${short}</${name}>`;
  }
  return result + plain(text.slice(from));
}

/** script/site/offline.mjs fills in the first line. */
function worker(text) {
  const first = text.indexOf('\n') + 1;
  return text.slice(0, first) + smaller(text.slice(first), { format: 'iife' });
}

/** The smaller file; null for what stays as it is. */
function made(name, text) {
  if (name === 'sw.js') return worker(text);
  // It shows people how it is done.
  if (name === 'example.html') return null;
  if (name === 'embed.js') return smaller(text.replace(/(?<=const STYLE = `)[^`]+/, css => smaller(css, { loader: 'css' }).trim()));
  if (name.endsWith('.html')) return page(text);
  if (name.endsWith('.js') && !MODULE.test(name)) return smaller(text);
  return null;
}

if (!esbuild) console.log('Skipping minification: esbuild was not found in NPM_BUILD, which script/build sets.');
else for (const name of readdirSync(folder)) {
  const file = join(folder, name);
  if (!/\.(js|html)$/.test(name)) continue;
  const text = readFileSync(file, 'utf8');
  let short;
  try {
    short = made(name, text);
  } catch (error) {
    throw new Error(`${name}: ${error.message}`);
  }
  if (short !== null && short.length < text.length) writeFileSync(file, short);
}

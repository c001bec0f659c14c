// @ts-check
// Rewrites the style sheets for the oldest supported browsers and minifies them.
// Lightning CSS does most of it, but cannot lower `dvh` or `:has()`.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { OLDEST } from './browsers.mjs';
import { folder } from './folder.mjs';
import { tool } from './tools.mjs';

/** @type {Record<string, string>} The argument of each `:has()`, by the token that stands for it in `data-has`. */
const relatives = {};

/**
 * Lets each `:has()` also match the elements that www/legacy.js marks. `:is()` ignores a selector that the browser
 * does not know, and its last argument matches nothing but preserves the specificity.
 * @param {string} css
 */
function lowerHas(css) {
  let left = css.split(':has(').length - 1;
  const lowered = css.replace(/:has\(((?:[^()]|\([^()]*\))*)\)/g, (_, /** @type {string} */ relative) => {
    if (/,|^[+~]\s*\S+\s/.test(relative.replace(/\(.*?\)/g, ''))) {
      throw new Error(`:has(${relative}) cannot be lowered: put a list in :is(), and one compound after + or ~`);
    }
    const tokens = Object.keys(relatives);
    const token = tokens.find(known => relatives[known] === relative) ?? `h${tokens.length}`;
    relatives[token] = relative;
    left -= 1;
    return `:is(:has(${relative}), :where([data-has~="${token}"]), :not(*) ${relative})`;
  });
  if (left > 0) throw new Error('a :has() is nested too deeply to be lowered');
  return lowered;
}

/**
 * Replaces `dvh` with `vh` where it is unknown, which is in Chrome before 108.
 * @param {string} css
 */
function lowerDvh(css) {
  const lowered = css.replace(/([\d.]+)dvh\b/g, 'calc($1 * var(--dvh, 1vh))');
  return lowered === css ? css : `${lowered}\n@supports (height: 1dvh) { :root { --dvh: 1dvh; } }`;
}

/** Rewrites the style sheets, and returns what www/legacy.js needs to know of them. */
export function lowerStyles() {
  const targets = Object.fromEntries(Object.entries(OLDEST).map(([name, version]) => [name, version << 16]));
  targets.ios_saf = targets.safari;
  for (const filename of readdirSync(folder)
    .filter(name => name.endsWith('.css'))
    .sort()) {
    const file = join(folder, filename);
    const code = Buffer.from(lowerDvh(lowerHas(readFileSync(file, 'utf8'))));
    const result = tool('lightningcss').transform({ filename, code, targets, minify: true });
    if (result.warnings.length) throw new Error(`${filename}: ${JSON.stringify(result.warnings)}`);
    writeFileSync(file, result.code);
  }
  return relatives;
}

// @ts-check
// Renders figures for the site's own pages, with the npm package of a built site.

import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join, resolve } from 'node:path';

/** The folder with the pictures and drawings, beside the pages that show them. */
const FOLDER = 'figures';

/**
 * Writes the files of a figure, and returns its markup. The page must load `figure.js` before its first figure.
 * @param {string} source a text script, a scenario's JSON, or the id of a built-in scenario
 * @param {object} options
 * @param {string} options.site the folder of the built site
 * @param {string} options.pages the folder of the page
 * @param {string} options.playground the URL of the site, relative to the page
 * @param {string} options.file the page's source, for error messages
 */
export function writeFigure(source, { site, pages, playground, file }) {
  /** @type {typeof import('../../www/node/markdown/render.d.cts')} */
  const { renderFigure } = createRequire(import.meta.url)(resolve(site, 'node/markdown/render.cjs'));
  const { html, files } = renderFigure(source, { live: true, base: './', first: false, file });
  mkdirSync(join(pages, FOLDER), { recursive: true });
  for (const [path, content] of Object.entries(files)) {
    if (!path.endsWith('.js')) writeFileSync(join(pages, FOLDER, basename(path)), content);
  }
  // The site already has the script, and its content security policy forbids the inline handler. Without a script
  // beside it, a figure resolves its URLs against the page.
  return html
    .replace(/<script [^>]*><\/script>/, '')
    .replace(/ onload="[^"]*"/, '')
    .replace(' live="./"', ` live="${playground}"`)
    .replace(' data-file="', `$&${FOLDER}/`)
    .replace(/ src="[^"]*\//, ` src="${FOLDER}/`);
}

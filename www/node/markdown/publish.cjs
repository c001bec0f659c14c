// @ts-check
// Writes the files of figures into the folder that a site publishes.

const { existsSync, mkdirSync, readFileSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

const { copySite, SITE } = require('../site.cjs');

/** The folder of all our files, in the root of a site. */
const FOLDER = 'paxos-playground';

/**
 * Writes only what is missing, because each write makes a development server reload the page.
 * @param {string} outDir
 * @param {Omit<import('./render.d.cts').RenderedFigure, 'html'>} figure
 */
function publish(outDir, { files, needsPlayground }) {
  const folder = join(outDir, FOLDER);
  // The name of each file has the hash of its content.
  for (const [path, text] of Object.entries(files).filter(([path]) => !existsSync(join(outDir, path)))) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(outDir, path), text);
  }
  // The service worker lists the hashes of its build.
  const build = (/** @type {string} */ site) =>
    existsSync(join(site, 'sw.js')) && readFileSync(join(site, 'sw.js'), 'utf8');
  if (needsPlayground && build(folder) !== build(SITE)) copySite(folder);
}

module.exports = { FOLDER, publish };

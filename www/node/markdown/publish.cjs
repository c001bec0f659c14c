// @ts-check
// Writes the files of figures into the folder that a site publishes.

const { readFileSync } = require('node:fs');
const { join } = require('node:path');

const { contentOf, isTaken, obstacleTo, refuse, writeWhole } = require('../files.cjs');
const { copySite, planCopy, SITE } = require('../site.cjs');

/** The folder of all our files, in the root of a site. */
const FOLDER = 'paxos-playground';
const REMEDY = 'use a hosted playground with the option "playground"';

/**
 * Writes only what is missing, because each write makes a development server reload the page.
 * @param {string} outDir
 * @param {Omit<import('./render.d.cts').RenderedFigure, 'html'>} figure
 */
function publish(outDir, { files, needsPlayground }) {
  const folder = join(outDir, FOLDER);
  // The name of each file has the hash of its content.
  const missing = Object.keys(files).filter(path => !isTaken(join(outDir, path)));
  const obstacles = missing.map(path => obstacleTo(join(outDir, path), () => true));
  refuse(obstacles, 'choose another folder with the option "outDir"');
  // The service worker lists the hashes of its build.
  if (needsPlayground && !contentOf(join(folder, 'sw.js'))?.equals(readFileSync(join(SITE, 'sw.js')))) {
    copySite(folder, REMEDY);
  }
  for (const path of missing) writeWhole(join(outDir, path), files[path]);
}

/**
 * Throws if the playground would take the place of a user's file. This is for generators that write the playground
 * themselves, together with the files of a static folder.
 * @param {string} staticDir
 */
function checkStaticFiles(staticDir) {
  planCopy(join(staticDir, FOLDER), REMEDY);
}

module.exports = { FOLDER, checkStaticFiles, publish };

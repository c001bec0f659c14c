// @ts-check
// The files of the playground's site, which the package contains.

const { copyFileSync, mkdirSync, readdirSync } = require('node:fs');
const { dirname, join } = require('node:path');

const SITE = join(__dirname, '..');
/** Only Node.js and npm use these. A `package.json` would also change how a generator reads the scripts beside it. */
const PACKAGE_ONLY = /^(node|node_modules|package\.json|README\.md)$/;

/**
 * Returns the paths of the site's files, relative to it and with forward slashes.
 * @returns {string[]}
 */
function siteFiles(folder = '') {
  return readdirSync(join(SITE, folder), { withFileTypes: true })
    .filter(entry => !PACKAGE_ONLY.test(folder + entry.name))
    .flatMap(entry => (entry.isFile() ? folder + entry.name : siteFiles(`${folder}${entry.name}/`)));
}

/**
 * Copies the site into a folder, and returns the number of files. Other files there stay.
 * @param {string} folder
 */
function copySite(folder) {
  const files = siteFiles();
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    copyFileSync(join(SITE, file), join(folder, file));
  }
  return files.length;
}

module.exports = { SITE, siteFiles, copySite };

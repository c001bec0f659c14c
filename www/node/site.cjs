// @ts-check
// The files of the playground's site, which the package contains.

const { readdirSync, readFileSync } = require('node:fs');
const { join } = require('node:path');

const { contentOf, isTaken, obstacleTo, refuse, writeWhole } = require('./files.cjs');
const { RECORD, formatRecord, hasHash, hashOf, parseRecord, recordedHashes } = require('./record.cjs');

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
 * Returns the site's files, those that the folder lacks or has in another version, and the hashes of earlier copies.
 * Throws if a copy would replace anything but an unedited file of an earlier copy.
 * @param {string} folder
 * @param {string} remedy what the user can do then, apart from moving the files
 */
function planCopy(folder, remedy) {
  const recorded = recordedHashes(folder);
  const files = siteFiles().map(name => {
    const content = readFileSync(join(SITE, name));
    return { name, path: join(folder, name), content, hash: hashOf(content) };
  });
  const outdated = files.filter(({ path, content }) => !contentOf(path)?.equals(content));
  const obstacles = outdated.map(({ name, path, hash }) =>
    obstacleTo(path, found => hasHash(found, recorded[name]) || hasHash(found, [hash])),
  );
  refuse([...obstacles, obstacleTo(join(folder, RECORD), found => parseRecord(found) !== undefined)], remedy);
  return { files, outdated, recorded };
}

/**
 * Copies the site into a folder, and returns the number of files. Other files there stay. It throws as `planCopy` does,
 * before it writes anything.
 * @param {string} folder
 * @param {string} remedy
 */
function copySite(folder, remedy) {
  const { files, outdated, recorded } = planCopy(folder, remedy);
  const record = (/** @type {(name: string, hash: string) => string[]} */ hashesOf) => {
    const current = Object.fromEntries(files.map(({ name, hash }) => [name, hashesOf(name, hash)]));
    const left = Object.entries(recorded).filter(([name]) => !current[name] && isTaken(join(folder, name)));
    writeWhole(join(folder, RECORD), formatRecord({ ...current, ...Object.fromEntries(left) }));
  };
  // While the copy is under way, a file may have either version, so that an interrupted copy can be repeated.
  record((name, hash) => [hash, ...(recorded[name] ?? [])]);
  // The plugins tell by sw.js whether a copy is up to date, so it comes last.
  outdated.sort((one, other) => Number(one.name === 'sw.js') - Number(other.name === 'sw.js'));
  for (const { path, content } of outdated) writeWhole(path, content);
  record((_, hash) => [hash]);
  return files.length;
}

module.exports = { SITE, siteFiles, planCopy, copySite };

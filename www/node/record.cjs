// @ts-check
// Recognizes the files of an earlier copy of the site by their hashes, which each copy records in its folder.

const { createHash } = require('node:crypto');
const { join } = require('node:path');

const { contentOf } = require('./files.cjs');

/** @typedef {Record<string, string[]>} Hashes the hashes that each file of a copy may have, by its path */

/** The name of the record. */
const RECORD = 'paxos-playground-files.json';
const HASH_LENGTH = 16;
/** The first line of `sw.js`, which lists the SHA-256 hashes of the files that the site caches. */
const CACHED_FILES = /^const BUILD = '\w+', FILES = (\[.*\]);\r?\n/;
/** The bindings that `sw.js` does not list, and whose bytes depend on the compiler. */
const GENERATED = ['paxos_program.js', 'program-worker-classic.js'];

const hashOf = (/** @type {Buffer} */ content) =>
  createHash('sha256').update(content).digest('base64').slice(0, HASH_LENGTH);

/** Returns whether content has one of these hashes, whatever Git has done to its line endings. */
function hasHash(/** @type {Buffer} */ content, /** @type {unknown} */ hashes) {
  if (!Array.isArray(hashes)) return false;
  const withLineFeeds = () => Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  return hashes.includes(hashOf(content)) || hashes.includes(hashOf(withLineFeeds()));
}

function parse(/** @type {unknown} */ json) {
  try {
    return JSON.parse(String(json));
  } catch {
    return undefined;
  }
}

/**
 * Returns the hashes in a record, or undefined if the content is not a record.
 * @param {Buffer | undefined} content
 * @returns {Hashes | undefined}
 */
const parseRecord = content => parse(content)?.copiedByPaxosPlayground ?? undefined;

const formatRecord = (/** @type {Hashes} */ hashes) => `${JSON.stringify({ copiedByPaxosPlayground: hashes })}\n`;

/**
 * Returns the hashes of a copy by the release af1019e0, which wrote no record. af1019e0.json has those of its release
 * build, and of `sw.js` without its first line. That line lists the files that differ in another compiler's build.
 * @param {string} folder
 * @returns {Hashes}
 */
function hashesWithoutRecord(folder) {
  /** @type {Hashes} */
  const hashes = parse(contentOf(join(__dirname, 'af1019e0.json')));
  const worker = contentOf(join(folder, 'sw.js')) ?? Buffer.alloc(0);
  const [line = '', list] = CACHED_FILES.exec(worker.toString('latin1')) ?? [];
  const cached = parse(list);
  if (!cached) return hashes;
  for (const [file, hash] of cached) (hashes[file] ??= []).push(String(hash).slice(0, HASH_LENGTH));
  if (hasHash(worker.subarray(line.length), hashes['sw.js'])) hashes['sw.js'] = [hashOf(worker)];
  for (const file of GENERATED) {
    const content = contentOf(join(folder, file));
    if (content?.includes('__wbg_')) hashes[file] = [hashOf(content)];
  }
  return hashes;
}

/** Returns the hashes of the files that earlier copies have written into a folder, also after a downgrade. */
function recordedHashes(/** @type {string} */ folder) {
  const hashes = hashesWithoutRecord(folder);
  for (const [file, recorded] of Object.entries(parseRecord(contentOf(join(folder, RECORD))) ?? {})) {
    hashes[file] = [...new Set([recorded, hashes[file] ?? []].flat())];
  }
  return hashes;
}

module.exports = { RECORD, formatRecord, hasHash, hashOf, parseRecord, recordedHashes };

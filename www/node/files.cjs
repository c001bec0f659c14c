// @ts-check
// Writes files without losing any of the user's: checks what is in the way, and replaces a file whole or not at all.

const { randomUUID } = require('node:crypto');
const { lstatSync, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } = require('node:fs');
const { dirname, join } = require('node:path');

/**
 * Returns the status of a path, or undefined if nothing is there.
 * @param {string} path
 * @param {(path: string) => import('node:fs').Stats} stat
 */
function statusOf(path, stat = lstatSync) {
  try {
    return stat(path);
  } catch (error) {
    const { code = '' } = /** @type {NodeJS.ErrnoException} */ (error);
    if (['ENOENT', 'ENOTDIR', 'ELOOP'].includes(code)) return undefined;
    throw error;
  }
}

/** Returns whether anything has this path, even a dangling link. */
const isTaken = (/** @type {string} */ path) => statusOf(path) !== undefined;

/** Returns the content of a file, or undefined if the path does not lead to one. */
const contentOf = (/** @type {string} */ path) => (statusOf(path, statSync)?.isFile() ? readFileSync(path) : undefined);

/**
 * Returns the closest path that exists: this one, or one above it.
 * @param {string} path
 * @returns {string}
 */
const closestTaken = path => (isTaken(path) || dirname(path) === path ? path : closestTaken(dirname(path)));

/**
 * Returns the path of what the user would lose, or what would be in the way, if a file were written.
 * @param {string} path
 * @param {(content: Buffer) => boolean} isOurs whether an existing file may be replaced
 */
function obstacleTo(path, isOurs) {
  const taken = closestTaken(path);
  if (taken !== path) return statusOf(taken, statSync)?.isDirectory() ? undefined : taken;
  // Only users make links.
  return lstatSync(path).isFile() && isOurs(readFileSync(path)) ? undefined : path;
}

/**
 * Throws an error that lists the obstacles, if there are any.
 * @param {(string | undefined)[]} obstacles
 * @param {string} remedy what else the user can do
 */
function refuse(obstacles, remedy) {
  const paths = [...new Set(obstacles)].filter(path => path !== undefined);
  if (paths.length === 0) return;
  throw new Error(
    'nothing was written, because these files would be overwritten, and they are not recognized as unedited output ' +
      `of paxos-playground:\n${paths.map(path => `  ${path}\n`).join('')}Move or delete them, or ${remedy}.`,
  );
}

/**
 * Writes a file under a temporary name first, so that an interruption leaves the old file or the new one.
 * @param {string} path
 * @param {string | Buffer} content
 */
function writeWhole(path, content) {
  mkdirSync(dirname(path), { recursive: true });
  const temporary = join(dirname(path), `.paxos-playground-${randomUUID()}.tmp`);
  try {
    writeFileSync(temporary, content);
    renameSync(temporary, path);
  } finally {
    rmSync(temporary, { force: true });
  }
}

module.exports = { closestTaken, contentOf, isTaken, obstacleTo, refuse, writeWhole };

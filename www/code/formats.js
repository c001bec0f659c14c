// @ts-check
// A program and its run as a scenario file, and that file in a link.

// @ts-expect-error: the package is installed only for the build.
import { deflateSync, inflateSync } from 'fflate';

/** @typedef {import('./types.js').Action} Action */

/** The most characters of a link's fragment, as for built-in protocols, and the most bytes of a file. */
export const LINK_LIMIT = 8_000;
export const FILE_LIMIT = 1_000_000;
/** The first character after the prefix is the version of the format. */
export const LINK_PREFIX = 'js.';

/** An action as the simulator takes it. */
export const bare = (/** @type {Action} */ { note: _note, noteFor: _noteFor, ...action }) => action;

/**
 * A scenario with manual delivery, in which the number of a step is its time.
 * @param {string} source
 * @param {import('./types.js').Run} run
 * @param {string} [title]
 */
export function toScenario(source, { processes, script, opening, violates, seed = 0 }, title) {
  const notes = [opening, ...script.map(action => action.note)].flatMap((text, at) => text ? [{ at, text }] : []);
  return {
    version: 1,
    ...title && { id: fileStem(title), title },
    ...seed !== 0 && { seed },
    processes,
    network: { hand: true },
    script: script.map((action, index) => ({ at: index + 1, ...bare(action) })),
    ...notes.length > 0 && { notes },
    ...violates && { expect: { violation: violates } },
    program: source.split('\n'),
  };
}

export const fileStem = (/** @type {string} */ title) =>
  title.toLowerCase().replace(/\.js$/, '').replace(/[^a-z\d]+/g, '-').slice(0, 50).replace(/^-|-$/g, '') || 'program';

/** The fragment of a link, or nothing if the scenario does not fit in one. */
export function toFragment(/** @type {object} */ scenario) {
  const bytes = deflateSync(new TextEncoder().encode(JSON.stringify(scenario)), { level: 9 });
  if (bytes.length > LINK_LIMIT) return undefined;
  const fragment = `${LINK_PREFIX}1${btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
  return fragment.length <= LINK_LIMIT ? fragment : undefined;
}

/** The scenario in a link, as JSON. */
export function fromFragment(/** @type {string} */ fragment) {
  if (fragment.length > LINK_LIMIT) throw new Error(`it exceeds the limit of ${LINK_LIMIT} characters`);
  if (!fragment.startsWith(`${LINK_PREFIX}1`)) throw new Error('it is cut off, or comes from a newer version of the playground');
  try {
    // Chat programs let a link swallow the punctuation after it.
    const binary = atob(fragment.slice(LINK_PREFIX.length + 1).replace(/[.,;:!?)\]>]+$/, '').replaceAll('-', '+').replaceAll('_', '/'));
    const text = new TextDecoder().decode(inflateSync(Uint8Array.from(binary, character => character.charCodeAt(0))));
    JSON.parse(text);
    return text;
  } catch {
    throw new Error('it is damaged or cut off');
  }
}

/** A file's text, in UTF-8 or with a byte order mark in UTF-16. */
export async function readFile(/** @type {File} */ file) {
  if (file.size > FILE_LIMIT) throw new Error(`it exceeds the limit of ${FILE_LIMIT} bytes`);
  const bytes = new Uint8Array(await file.arrayBuffer());
  return new TextDecoder({ 0xff: 'utf-16le', 0xfe: 'utf-16be' }[bytes[0]] ?? 'utf-8').decode(bytes);
}

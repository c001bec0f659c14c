// @ts-check
// The examples, the course, and the programs that the browser has saved.

// @ts-expect-error: script/code.mjs makes it from examples/programs.
import catalog from 'catalog';

/**
 * @typedef {import('./types.js').Doc} Doc
 * @typedef {import('./types.js').Entry} Entry
 */

/** @type {{ examples: Entry[], course: Entry[] }} */
export const { examples, course } = catalog;

const PREFIX = 'paxos-code:';
const UNDO = 'paxos-code-undo:';
const UNSAVED = 'paxos-code-unsaved';
const PASSED = 'paxos-code-passed';
/** crates/ui/src/app/import/program.rs puts a file here: its name on the first line, and then its text. */
const HANDOVER = 'paxos-code-file';

/** The names that each role's processes get, which also limits their number. */
export const NAMES = { proposer: [...'PQRS'], acceptor: [...'ABCDEFG'], learner: [...'LMN'] };

/** The first unused name for a process with this role, if one is left. */
export const freeName = (/** @type {keyof typeof NAMES} */ role, /** @type {import('./types.js').Process[]} */ processes) =>
  NAMES[role].find(name => processes.every(it => it.id !== name));

export const BLANK = `// Every process runs this file. Help, in the ⋯ menu, lists what it can call.

function propose(value) {
  send(acceptors, "Hello", value);
}

function receiveHello(value) {
  console.log(sender, "proposes", value);
}
`;

/**
 * Uses the browser's storage, which may be blocked or full. An embed has none.
 * @template T
 * @param {(storage: Storage) => T} use
 */
function stored(use) {
  try {
    return parent === window ? use(localStorage) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The documents that the browser has refused to save, as JSON by id. They last as long as the tab, and every save
 * tries them again.
 * @type {Map<string, string>}
 */
const pending = stored(() => new Map(JSON.parse(sessionStorage.getItem(UNSAVED) ?? '[]'))) ?? new Map();

function savePending() {
  for (const [id, json] of pending) stored(storage => [storage.setItem(PREFIX + id, json), pending.delete(id)]);
  // An older copy must not return after a reload.
  stored(() => sessionStorage.removeItem(UNSAVED));
  if (pending.size > 0) stored(() => sessionStorage.setItem(UNSAVED, JSON.stringify([...pending])));
}

export const entryOf = (/** @type {string} */ id) => [...examples, ...course].find(entry => entry.id === id);

/** @returns {import('./types.js').Run} */
export function firstRun(/** @type {Partial<Entry>} */ { acceptors = 3, script }) {
  const group = (/** @type {keyof typeof NAMES} */ role, /** @type {number} */ count) => NAMES[role].slice(0, count).map(id => ({ id, roles: [role] }));
  return {
    processes: [...group('proposer', 2), ...group('acceptor', acceptors), ...group('learner', 1)],
    script: structuredClone(script) ?? [{ do: 'propose', process: 'P', value: 'x' }],
  };
}

/**
 * A document that is not saved. Its check has a crash only if its run is a counterexample that needs one.
 * @returns {Doc}
 */
export const shared = (/** @type {import('./types.js').Imported} */ { title, source, run, warning }, id = '') =>
  ({ id, kind: 'shared', warning, title: title || 'Untitled program', source, runs: [run], branch: 0, hasCrash: Boolean(run.violates) && run.script.some(action => action.do === 'restart') });

/** @returns {Doc | undefined} */
export function saved(/** @type {string} */ id) {
  const json = pending.get(id), doc = json ? JSON.parse(json) : stored(storage => JSON.parse(storage.getItem(PREFIX + id) ?? 'null'));
  if (typeof doc?.source !== 'string') return undefined;
  const { processes, script } = doc.runs?.[doc.branch] ?? {};
  // The code matters most, so a damaged run is replaced.
  return { ...doc, id, title: String(doc.title), ...!(Array.isArray(processes) && Array.isArray(script)) && { runs: [firstRun({})], branch: 0 } };
}

/**
 * The document with this id. An example is always the original.
 * @returns {Doc | undefined}
 */
export function find(/** @type {string} */ id) {
  const entry = entryOf(id);
  if (!entry) return saved(id);
  const doc = { ...shared({ ...entry, run: firstRun(entry) }, id), hasCrash: Boolean(entry.crashes) };
  return entry.checks ? saved(id) ?? { ...doc, kind: 'exercise' } : doc;
}

export function own() {
  const ids = (stored(Object.keys) ?? []).filter(key => key.startsWith(PREFIX)).map(key => key.slice(PREFIX.length));
  return [...new Set([...ids, ...pending.keys()])].filter(id => id.startsWith('my-')).sort().flatMap(id => saved(id) ?? []);
}

/** The documents whose latest changes will be lost with the tab. */
export const unsaved = () => [...pending.keys()].flatMap(id => saved(id) ?? []);

/** Makes a shared document the user's own, under a new id and a title that no other one has. */
export function adopt(/** @type {Doc} */ doc) {
  const titles = own().map(it => it.title), base = entryOf(doc.id) ? `${doc.title}, edited` : doc.title.slice(0, 110);
  let title = base;
  for (let number = 2; titles.includes(title); number++) title = `${base} ${number}`;
  let time = Date.now();
  while (saved(`my-${time.toString(36)}`)) time++;
  Object.assign(doc, { id: `my-${time.toString(36)}`, kind: 'own', title });
}

/** Saves a document. If the browser refuses, `unsaved` lists it. */
export function save(/** @type {Doc} */ doc) {
  pending.set(doc.id, JSON.stringify({ version: 1, ...doc }));
  savePending();
}

/** Lets a reload and the Back button return to a document that is not saved. */
export const keepInHistory = (/** @type {Doc} */ doc) => void stored(() => history.replaceState({ doc }, ''));

/** An undo history lasts as long as its tab. */
export const keepUndo = (/** @type {string} */ id, /** @type {object} */ snapshot) => void stored(() => sessionStorage.setItem(UNDO + id, JSON.stringify(snapshot)));

export const undoOf = (/** @type {string} */ id) => stored(() => JSON.parse(sessionStorage.getItem(UNDO + id) ?? 'null')) ?? undefined;

export function remove(/** @type {string} */ id) {
  pending.delete(id);
  stored(storage => storage.removeItem(PREFIX + id));
  savePending();
}

/** Whether a storage event is about the editor. Its key is null when the whole storage is cleared. */
export const isEditorKey = (/** @type {string | null} */ key) => key === null || key === PASSED || key.startsWith(PREFIX);

export const isKeyOf = (/** @type {string | null} */ key, /** @type {string} */ id) => key === PREFIX + id;

export const passed = () => stored(storage => storage.getItem(PASSED))?.split(' ') ?? [];

export const markPassed = (/** @type {string} */ id) => stored(storage => storage.setItem(PASSED, [...new Set([...passed(), id])].join(' ')));

export const savedTheme = () => stored(storage => storage.getItem('paxos-theme'));

/** The file that was dropped on another page of the playground. */
export function handedOver() {
  const [, name, text] = /^(.*)\n([^]*)$/.exec(stored(() => sessionStorage.getItem(HANDOVER)) ?? '') ?? [];
  return name === undefined ? undefined : { name, text };
}

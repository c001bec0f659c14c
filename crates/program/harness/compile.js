// @ts-check
// Parses a program, rejects what cannot run here, and wraps it in a function that exposes its top-level variables.

import { refuse } from './budget.js';
import { instrument } from './instrument.js';
import { evaluate, isGlobal, whyUnavailable } from './realm.js';
import { resolve } from './scopes.js';
import { Words } from './spelling.js';
import { tracingHooks } from './tracing.js';

/**
 * @typedef {import('./scopes.js').Binding} Binding
 * @typedef {ReturnType<typeof compile>} Compiled
 * @typedef {{ all(): any[], get(): any[], handler(binding: number): unknown, set(values: any[]): void, setSender(sender: string | null): void }} Scope
 */

/** The names that a program cannot declare, and those that its own declaration hides. */
const RESERVED = ['me', 'sender', 'proposers', 'acceptors', 'learners', 'disk', 'send', 'learn'];
const PROVIDED = [
  'assert',
  'console',
  'structuredClone',
  'servers',
  'call',
  'commit',
  'reply',
  'apply',
  'setTimeout',
  'setInterval',
  'clearTimeout',
  'clearInterval',
];

const isPredefined = (/** @type {string} */ name) =>
  RESERVED.includes(name) || PROVIDED.includes(name) || isGlobal(name);

const COMMENTS_AND_STRINGS = /\/\/.*|\/\*.*?(\*\/|$)|"[^"]*("|$)|'[^']*('|$)|`[^`]*(`|$)/g;
const TYPE_ALIAS = /^\s*(export\s+)?type\s+\w+\s*[=<]/;
const GENERICS = /\w<[\w\s[\]<>,|{}:;?"']+>\s*([({=;]|$)/;
const TYPE_SYNTAX =
  /^\s*(export\s+)?(interface|enum|declare|abstract|namespace|private|public|protected|readonly)\b|\b(implements|as|satisfies)\s+\w|\((private|public|readonly)\s/;
const ANNOTATION = /^(\??:\s*(number|string|boolean|void|any|unknown|null|[A-Z{[])|![.;)])/;

/** Whether most lines start with the number after that of the line before. */
function hasLineNumbers(/** @type {string} */ source) {
  const numbers = source
    .split('\n')
    .filter(line => line.trim())
    .map(line => parseInt(line));
  return (
    numbers.filter((number, index) => number > numbers[index - 1] && number <= numbers[index - 1] + 3).length >=
    Math.max(numbers.length / 2, 1)
  );
}

/**
 * @param {string} remedy
 * @param {number} line
 * @returns {never}
 */
function refuseTypeScript(remedy, line) {
  refuse(`this looks like TypeScript, but a program is plain JavaScript. ${remedy}`, line);
}
const WITHOUT_GENERICS = 'Remove the generics: write `new Map()` for `new Map<string, number>()`';

/** @param {string} source */
function parseProgram(source) {
  try {
    // @ts-expect-error: vendor/acorn.js, which precedes the harness, declares it.
    return acorn.parse(source, { ecmaVersion: 2023, sourceType: 'module', locations: true });
  } catch (error) {
    const { loc, pos, message } = /** @type {any} */ (error);
    if (!loc) refuse('the code is nested too deeply. Split it into functions', 1);
    const text = source.split('\n')[loc.line - 1].replace(COMMENTS_AND_STRINGS, '""');
    const rest = source.slice(pos).replace(/^\?(?=:)/, '');
    const cause = message.replace(/ \(\d+:\d+\)$/, '');
    if (hasLineNumbers(source))
      refuse('the lines start with line numbers, which are not part of the code. Copy it again without them', loc.line);
    if (/\bawait\b/.test(cause))
      refuse('`await` works only inside an `async` function. Write `async function`', loc.line);
    if (TYPE_ALIAS.test(text)) refuseTypeScript('Remove this `type` alias', loc.line);
    if (TYPE_SYNTAX.test(text) || ANNOTATION.test(rest) || /\w\?$/.test(source.slice(0, pos))) {
      refuseTypeScript('Remove the types: write `let n = 0` for `let n: number = 0`', loc.line);
    }
    if (GENERICS.test(text)) refuseTypeScript(WITHOUT_GENERICS, loc.line);
    const where = rest.trim()
      ? `at \`${rest.trim().split('\n')[0].slice(0, 24)}\``
      : 'at the end of the file. Check that every bracket is closed';
    refuse(`syntax error: ${cause} ${where}`, loc.line);
  }
}

/**
 * Rejects syntax that needs a host, and returns why the exhaustive search cannot run it, if that is so.
 * @param {import('./scopes.js').Node} node
 */
function checkSyntax(node) {
  const { line } = node.loc.start;
  if (node.type.startsWith('Import') || node.meta?.name === 'import') {
    refuse('`import` is not available: a program is one file. Paste the code that you need into it', line);
  } else if (node.type.startsWith('Export')) {
    refuse('`export` is not needed: top-level functions are found by name. Remove it', line);
  } else if (node.type === 'Identifier' && node.name.startsWith('__paxos')) {
    refuse('names that start with `__paxos` are reserved. Choose another name', line);
  } else if (node.operator === '<' && node.left.type === 'NewExpression' && node.left.end === node.left.callee.end) {
    refuseTypeScript(WITHOUT_GENERICS, line);
  }
  if (node.async) return 'an `async` function cannot be stored while it waits';
  if (node.type === 'PrivateIdentifier') return `\`#${node.name}\` is private, so it cannot be stored`;
  if ((node.property?.name ?? node.property?.value) === '__proto__') return '`__proto__` is an ordinary key here';
  if (node.type === 'TaggedTemplateExpression') return 'the strings of a tagged template cannot be stored';
  if (node.type === 'Property' && node.kind !== 'init')
    return `an object literal with \`${node.kind}\` cannot be stored`;
  return undefined;
}

/** Whether a node is a text or a key that names one of the values that the exhaustive search proposes. */
function namesValue(/** @type {import('./scopes.js').Node} */ { type, value, key, property, computed }) {
  const text =
    type === 'Literal' ? value : type === 'TemplateElement' ? value.cooked : !computed && (key ?? property)?.name;
  return typeof text === 'string' && /(^|[^a-zA-Z])[w-z]+([^a-zA-Z]|$)/.test(text);
}

/**
 * Rejects misuse of the contract's names and of unavailable ones.
 * @param {ReturnType<typeof resolve>} names
 */
function checkNames({ bindings, free }) {
  for (const { name, line } of bindings) {
    if (RESERVED.includes(name))
      refuse(`\`${name}\` is provided to every program. Remove this declaration, or rename it`, line);
  }
  for (const {
    node: { name, loc },
    isWrite,
  } of free) {
    const why = whyUnavailable(name);
    if (why) refuse(why, loc.start.line);
    if (isWrite && [...RESERVED, ...PROVIDED].includes(name)) {
      refuse(
        `\`${name}\` cannot be assigned. ${name === 'disk' ? 'Write `disk.name = value`' : 'Use a variable of your own'}`,
        loc.start.line,
      );
    }
  }
}

/**
 * What the source says about the program. src/program.rs reads it.
 * @param {ReturnType<typeof resolve>} names
 * @param {string} entry
 */
function traitsOf({ bindings, free }, entry) {
  const uses = (/** @type {string[]} */ ...names) => free.some(({ node }) => names.includes(node.name));
  const hasEntry = bindings.some(({ name }) => name === entry);
  return {
    hasEntry,
    takesRequests: entry === 'request',
    usesServers: entry === 'request' || uses('servers'),
    usesCall: uses('call'),
    usesDisk: uses('disk'),
    usesTimers: uses('setTimeout', 'setInterval'),
    usesLearn: uses('learn'),
    usesCommit: uses('commit'),
    usesReply: uses('reply'),
    usesAssert: uses('assert'),
    hasUndefinedNames: free.some(({ node }) => !isPredefined(node.name)),
    hidesReply: bindings.some(({ name }) => name === 'reply'),
    hidesCommit: bindings.some(({ name }) => name === 'commit'),
  };
}

/**
 * Describes a call for the error that it causes if its callee is not a function.
 * @param {import('./scopes.js').Node} node
 * @param {string} source
 */
function describeCall({ callee, loc }, source) {
  const text = (/** @type {import('./scopes.js').Node} */ { start, end }) =>
    end - start > 40 ? `…${source.slice(end - 40, end)}` : source.slice(start, end);
  return {
    first: loc.start.line,
    last: callee.loc.end.line,
    callee: text(callee),
    method: callee.property?.name ?? '',
    object: callee.object ? text(callee.object) : '',
  };
}

/**
 * Describes a property access for the error that it causes if its object is undefined. A computed `key` is undefined.
 * @param {import('./scopes.js').Node} node
 */
function describeAccess(node) {
  const keyOf = (/** @type {import('./scopes.js').Node} */ { computed, property }) =>
    computed ? undefined : String(property.name);
  const { object, loc } = node;
  return { line: loc.start.line, key: keyOf(node), onDisk: object.object?.name === 'disk' && keyOf(object) };
}

/** @param {string} source */
export function compile(source) {
  const tree = parseProgram(source);
  const names = resolve(tree),
    { bindings, free } = names;
  /** @type {{ cause: string, line: number } | undefined} Why the exhaustive search cannot run the program. */
  let unstorable,
    mentionsValues = false,
    countsServers = false;
  /** @type {ReturnType<typeof describeCall>[]} The calls whose callee may not be a function. */
  const calls = [];
  /** @type {ReturnType<typeof describeAccess>[]} The property accesses whose object may be undefined. */
  const accesses = [];
  const isFunctionName = (/** @type {string} */ name) =>
    isPredefined(name) || bindings.some(binding => binding.name === name && binding.kind === 'function');
  const words = new Words();
  for (const { name, line } of bindings) words.add('variable', name, 'defined', line);
  for (const { node } of free)
    if (!isPredefined(node.name)) words.add('variable', node.name, 'used', node.loc.start.line);
  const { text, functions, sent, isAsync, hasObjectRest } = instrument(source, tree, names, node => {
    if (node.type === 'CallExpression' && !isFunctionName(node.callee.name)) calls.push(describeCall(node, source));
    if (node.type === 'MemberExpression' && !node.optional && node.object.name !== 'disk')
      accesses.push(describeAccess(node));
    const cause = checkSyntax(node);
    words.note(node);
    mentionsValues ||= namesValue(node);
    countsServers ||= node.object?.name === 'servers' && node.property?.name === 'length';
    if (cause) unstorable ??= { cause, line: node.loc.start.line };
    return [];
  });
  checkNames(names);
  const find = (/** @type {string[]} */ ...wanted) => free.find(({ node }) => wanted.includes(node.name))?.node;
  const declared = (/** @type {string} */ wanted) => bindings.find(({ name }) => name === wanted);
  // A program may have a `request` of its own beside `propose`, or the other way around.
  const request = declared('request'),
    entry = request && (find('reply') || !declared('propose')) ? 'request' : 'propose';
  const hidden = find('Proxy', 'Reflect');
  if (hidden) unstorable ??= { cause: `\`${hidden.name}\` can hide state`, line: hidden.loc.start.line };
  if (request && entry === 'request')
    unstorable = { cause: 'the program takes commands from clients', line: request.line };

  /** @type {(info: import('./instrument.js').FunctionInfo) => boolean} A search never calls `status`. */
  const isForPicture = ({ name, outer }) => (outer === undefined ? name === 'status' : isForPicture(functions[outer]));
  const usesPromises = isAsync || Boolean(find('Promise', 'call', 'queueMicrotask'));
  const variables = bindings.filter(binding => binding.isAssigned);
  const list = (/** @type {Binding[]} */ some) => some.map(({ name }) => name).join();
  const isConstructor = (/** @type {string} */ name) =>
    /^[A-Z]/.test(name) || source.includes(`new ${name}`) || source.includes(`${name}.prototype`);
  const hoisted = bindings
    .filter(({ kind, name }) => kind === 'function' && isConstructor(name))
    .map(({ name }) => `__paxos.noteClass("${name}", ${name});`);
  const assignments = variables.map(({ name }, index) => `${name} = __paxosValues[${index}];`);
  const cases = bindings.map(({ name }, index) =>
    name === entry || name.startsWith('receive') ? `case ${index}: return ${name};` : '',
  );
  const parameters = [...RESERVED, ...PROVIDED].filter(name => name !== 'disk');
  /** @type {(code: string) => (hooks: object, usage: object, reached: (boolean | number)[], contract: object, disk: object) => Scope} */
  const load = code =>
    evaluate(
      `"use strict"; (function (__paxos, __paxosUsage, __paxosReached, { ${parameters} }, disk) { { ${hoisted.join('')} ${code}
    ; return { all: () => [${list(bindings)}], get: () => [${list(variables)}], handler: __paxosIndex => { switch (__paxosIndex) { ${cases.join('')} } },
      set: __paxosValues => { ${assignments.join('')} }, setSender: __paxosSender => { sender = __paxosSender; } }; } })`,
    );
  /** @type {ReturnType<typeof load> | undefined} */
  let traced;
  return {
    run: load(text),
    /** Returns the equivalent of `run` for detailed steps. */
    traced: () =>
      (traced ??= load(instrument(source, tree, names, (node, parent) => tracingHooks(node, parent, source)).text)),
    bindings,
    variables,
    functions,
    calls,
    accesses,
    words,
    sent,
    entry,
    /** @type {(boolean | number)[]} Whether each function has run, or the line at which its last call has returned. */
    reached: functions.map(info => !info.isCallable || isForPicture(info)),
    unstorable,
    hasObjectRest,
    mentionsValues,
    traits: { ...traitsOf(names, entry), countsServers, isAsync: usesPromises },
    isAsync: usesPromises,
    usesSymbols: Boolean(find('Symbol')),
  };
}

// @ts-check
// Parses a program, rejects what cannot run here, and wraps it in a function that exposes its top-level variables.
// Insertions never add a line, so stack traces show the program's own line numbers.

import { refuse } from './budget.js';
import { evaluate, whyUnavailable } from './realm.js';
import { children, isClass, isFunction, resolve } from './scopes.js';

/**
 * @typedef {import('./scopes.js').Node} Node
 * @typedef {import('./scopes.js').Binding} Binding
 * @typedef {{ line: number, captured?: Binding }} FunctionInfo
 * @typedef {ReturnType<typeof compile>} Compiled
 */

const CONTRACT = ['me', 'sender', 'proposers', 'acceptors', 'learners', 'disk', 'send', 'learn'];
const REPLY = 'Write `send(acceptors, "Prepare", n)`, and handle each reply in a function such as `receivePromise(n, vote)`';
const TYPE_SYNTAX = /^\s*(export\s+)?(interface|enum|declare|abstract|namespace|type\s+\w+\s*[=<]|private|public|protected|readonly)\b|\b(implements|as|satisfies)\s+\w|\w<[\w[\], |]+>\s*[({]|\((private|public|readonly)\s/;
const ANNOTATION = /^(\??:\s*(number|string|boolean|void|any|unknown|null|[A-Z{[])|![.;)])/;

/** @param {string} source */
function parseProgram(source) {
  try {
    // @ts-expect-error: vendor/acorn.js, which precedes the harness, declares it.
    return acorn.parse(source, { ecmaVersion: 2023, sourceType: 'module', locations: true });
  } catch (error) {
    const { loc, pos, message } = /** @type {any} */ (error);
    if (!loc) refuse('the code is nested too deeply. Split it into functions', 1);
    const [text, rest] = [source.split('\n')[loc.line - 1], source.slice(pos).replace(/^\?(?=:)/, '')];
    const cause = message.replace(/ \(\d+:\d+\)$/, '');
    if (/\bawait\b/.test(cause)) refuse(`\`await\` is not available: handlers cannot wait. ${REPLY}`, loc.line);
    if (TYPE_SYNTAX.test(text) || ANNOTATION.test(rest) || /\w\?$/.test(source.slice(0, pos))) {
      refuse('this looks like TypeScript, but a program is plain JavaScript. Remove the types: write `let n = 0` for `let n: number = 0`', loc.line);
    }
    const where = rest.trim() ? `at \`${rest.trim().split('\n')[0].slice(0, 24)}\`` : 'at the end of the file. Check that every bracket is closed';
    refuse(`syntax error: ${cause} ${where}`, loc.line);
  }
}

/**
 * Rejects syntax that needs a host, or that hides state.
 * @param {Node} node
 */
function checkSyntax(node) {
  const { line } = node.loc.start;
  if (node.async || node.await || node.type === 'AwaitExpression') {
    refuse(`\`async\` and \`await\` are not available: handlers cannot wait. ${REPLY}`, line);
  } else if (node.type.startsWith('Import') || node.meta?.name === 'import') {
    refuse('`import` is not available: a program is one file. Paste the code that you need into it', line);
  } else if (node.type.startsWith('Export')) {
    refuse('`export` is not needed: top-level functions are found by name. Remove it', line);
  } else if (node.type === 'PrivateIdentifier') {
    refuse(`\`#${node.name}\` is private, so it cannot be stored between steps. Write \`${node.name}\` without the #`, line);
  } else if (node.type === 'Property' && node.kind !== 'init') {
    refuse(`an object literal with \`${node.kind}\` cannot be stored between steps. Use a method or a class`, line);
  } else if (node.type === 'Identifier' && node.name.startsWith('__paxos')) {
    refuse('names that start with `__paxos` are reserved. Choose another name', line);
  }
}

/**
 * Whether code may see the order within a Set, a Map or an object.
 * @param {Node} node
 * @param {Node} parent
 * @param {boolean} hasCollections whether the program mentions Set or Map
 */
function revealsOrder(node, parent, hasCollections) {
  const method = node.callee?.property?.name, owner = node.callee?.object?.name;
  if (node.type === 'ForInStatement' || (owner === 'JSON' && method === 'stringify')) return true;
  if (/^(length|every|some|includes|filter|max|min)$/.test((parent.property ?? parent.callee?.property)?.name)) return false;
  if (owner === 'Object') return /^(keys|values|entries)$/.test(method);
  if (!hasCollections) return false;
  const listed = node.type === 'ForOfStatement' ? node.right
    : node.id?.type === 'ArrayPattern' ? node.init
      : node.type === 'ArrayExpression' ? node.elements.find((/** @type {Node} */ item) => item?.type === 'SpreadElement')?.argument
        : method === 'from' ? node.arguments[0] : /^(forEach|next)$/.test(method) && node.callee.object;
  return Boolean(listed) && !CONTRACT.includes(listed.name);
}

/**
 * Rejects misuse of the contract's names and of unavailable ones.
 * @param {ReturnType<typeof resolve>} names
 */
function checkNames({ bindings, free }) {
  for (const { name, line } of bindings) {
    if (CONTRACT.includes(name)) refuse(`\`${name}\` is provided to every program. Remove this declaration, or rename it`, line);
  }
  for (const { node: { name, loc }, parent, isWrite } of free) {
    const why = whyUnavailable(name) ?? whyUnavailable(`${name}.${parent.property?.name}`);
    if (why) refuse(why, loc.start.line);
    if (isWrite && [...CONTRACT, 'assert', 'console'].includes(name)) {
      refuse(`\`${name}\` cannot be assigned. ${name === 'disk' ? 'Write `disk.name = value`' : 'Use a variable of your own'}`, loc.start.line);
    }
  }
}

/**
 * Returns the source with its loops counted and its functions numbered, and what is known about each function.
 * @param {string} source
 * @param {Node} tree
 * @param {ReturnType<typeof resolve>} names
 */
function instrument(source, tree, { captured, free }) {
  /** @type {{ at: number, text: string }[]} */
  const insertions = [];
  /** @type {FunctionInfo[]} */
  const functions = [];
  /** @type {number | undefined} */
  let orderLine;
  const hasCollections = free.some(({ node }) => node.name === 'Set' || node.name === 'Map');
  const sends = new Set(free.filter(({ node, parent }) => node.name === 'send' && parent.callee === node).map(({ parent }) => parent));
  /** @type {(at: number, text: string) => { text: string }} */
  const insert = (at, text) => insertions[insertions.push({ at, text }) - 1];

  /** @type {(node: Node, parent: Node) => boolean} Returns whether the node uses the enclosing `this`. */
  const visit = (node, parent) => {
    const { line } = node.loc.start;
    checkSyntax(node);
    if (revealsOrder(node, parent, hasCollections)) orderLine ??= line;
    if (sends.has(node) && (parent.init === node || parent.object === node || (parent.type === 'AssignmentExpression' && parent.right === node))) {
      refuse(`\`send\` returns nothing, because a reply is another message. ${REPLY}`, line);
    }
    const isArrow = node.type === 'ArrowFunctionExpression';
    const isLoopBody = parent.body === node && /^(For|While|DoWhile)/.test(parent.type);
    const isBareBody = parent.body === node && parent.expression === true;
    if (isLoopBody) insert(node.start, `{__paxos.countIteration(${parent.loc.start.line});`);
    if (isBareBody) insert(node.start, '(');
    if (parent.type === 'ThrowStatement') insert(node.start, ` __paxos.noteThrow(${line}, (`);
    const opening = isArrow ? insert(node.start, '') : undefined;
    const usesThis = children(node).map(child => visit(child, node)).includes(true);
    if (isFunction(node) || isClass(node)) {
      const mark = `/*@${functions.push({ line, captured: captured.get(node) }) - 1}*/`;
      if (node.expression === true) insert(node.body.end, `${mark})`);
      else insert(node.end - 1, mark);
    }
    if (opening && usesThis) {
      opening.text = '__paxos.noteReceiver(() => this, ';
      insert(node.end, ')');
    }
    if (isLoopBody) insert(node.end, '}');
    if (parent.type === 'ThrowStatement') insert(node.end, '))');
    if (parent === tree) {
      const classes = (node.declarations ?? [node]).filter((/** @type {Node} */ part) => isClass(part.init ?? part) && part.id.name);
      for (const { id } of classes) insert(node.end, `;__paxos.noteClass("${id.name}", ${id.name});`);
    }
    return /^(ThisExpression|Super)$/.test(node.type) || (usesThis && (isArrow || !isFunction(node)));
  };
  for (const statement of tree.body) visit(statement, tree);

  let [text, copied] = ['', 0];
  for (const insertion of insertions.sort((a, b) => a.at - b.at)) {
    text += source.slice(copied, insertion.at) + insertion.text;
    copied = insertion.at;
  }
  const literals = [...sends].map(call => call.arguments[1]).filter(name => typeof name?.value === 'string');
  return { text: text + source.slice(copied), functions, orderLine, sent: literals.map(({ value, loc }) => ({ name: value, line: loc.start.line })) };
}

/** @param {string} source */
export function compile(source) {
  const tree = parseProgram(source);
  const names = resolve(tree);
  const { text, functions, orderLine, sent } = instrument(source, tree, names);
  checkNames(names);
  const { bindings } = names;
  const variables = bindings.filter(binding => binding.isAssigned);
  const list = (/** @type {Binding[]} */ some) => some.map(({ name }) => name).join();
  const hoisted = bindings.filter(({ kind }) => kind === 'function').map(({ name }) => `__paxos.noteClass("${name}", ${name});`);
  const assignments = variables.map(({ name }, index) => `${name} = __paxosValues[${index}];`);
  /** @type {(hooks: object, contract: object) => { all(): any[], get(): any[], set(values: any[], sender: string | null): void }} */
  const run = evaluate(
    `"use strict"; (function (__paxos, { ${CONTRACT}, assert, console, structuredClone }) { { ${hoisted.join('')} ${text}
    ; return { all: () => [${list(bindings)}], get: () => [${list(variables)}],
      set: (__paxosValues, __paxosSender) => { sender = __paxosSender; ${assignments.join('')} } }; } })`,
  );
  return { run, bindings, variables, functions, orderLine, sent, usesSymbols: names.free.some(({ node }) => node.name === 'Symbol') };
}

// @ts-check
// Lists where a program defines and uses each property, variable and string. src/typos.rs compares them.

import { builtInNamesAnd } from './realm.js';

/**
 * @typedef {object} Word
 * @property {'property' | 'variable' | 'string'} kind
 * @property {string} name
 * @property {number} [used] the first line that reads it, or that compares a value with the string
 * @property {number} [defined] the first line that sets or declares it, or that has the string outside a comparison
 * @property {boolean} [isAssigned] whether an assignment sets the property, and not only an object literal
 */

/** The properties of commands and of the contract's objects, and those that the page reads from `status()`. */
const CONTRACT_PROPERTIES = 'id op key value expected role term log command stack done cause errors index groups';

/** Every pair of words is compared, so only this many are listed, and only those that look like names. */
const MAX_WORDS = 2_000;
const NAME = /^[\w$. -]{1,40}$/;

export class Words {
  /** @type {Map<string, Word>} */
  words = new Map();
  /** @type {Set<unknown>} The nodes that their parent has already classified. */
  classified = new Set();

  /** Where the latest call of `console` ends. What it prints is not part of the algorithm. */
  logEnd = 0;

  /** @type {(kind: Word['kind'], name: string, role: 'used' | 'defined', line: number) => Word} */
  add(kind, name, role, line) {
    const word = this.words.get(kind + name) ?? { kind, name };
    word[role] ??= line;
    this.words.set(kind + name, word);
    return word;
  }

  /** Notes a node. Its parent must have been noted before. */
  note(/** @type {import('./scopes.js').Node} */ node) {
    const { type, operator, loc } = node,
      isString = (/** @type {any} */ part) => typeof part?.value === 'string' && part.type === 'Literal',
      isMember = (/** @type {any} */ part) => part.type === 'MemberExpression' && !part.computed;
    if (node.callee?.object?.name === 'console') this.logEnd = Math.max(this.logEnd, node.end);
    if (this.classified.has(node) || node.start < this.logEnd) return;
    if (type === 'AssignmentExpression' && isMember(node.left) && operator.length !== 2) {
      this.add('property', node.left.property.name, 'defined', loc.start.line).isAssigned = true;
      if (operator === '=') this.classified.add(node.left);
    } else if (isMember(node)) {
      // If the object is an undeclared variable, that is the mistake.
      const owner = this.words.get(`variable${node.object.name}`);
      if (!owner || owner.defined) this.add('property', node.property.name, 'used', node.property.loc.start.line);
    } else if (/^(ObjectExpression|ObjectPattern|ClassBody)$/.test(type)) {
      const role = type === 'ObjectPattern' ? 'used' : 'defined';
      for (const { key, computed } of node.properties ?? node.body)
        if (key?.name && !computed) this.add('property', key.name, role, key.loc.start.line);
    } else if (type === 'SwitchCase' || /^[=!]==?$/.test(operator)) {
      for (const part of [node.test, node.left, node.right].filter(isString)) {
        this.add('string', part.value, 'used', part.loc.start.line);
        this.classified.add(part);
      }
    } else if (/^(send|call)$/.test(node.callee?.name) && isString(node.arguments[1])) {
      // The contract compares a message's name with those of the handlers.
      for (const role of /** @type {const} */ (['used', 'defined']))
        this.add('string', node.arguments[1].value, role, 0);
    } else if (type === 'BinaryExpression' && operator === '+') {
      // A part of a longer text need not equal anything.
      this.classified.add(node.left.type === 'Literal' && node.left).add(node.right.type === 'Literal' && node.right);
    } else if (isString(node)) {
      this.add('string', node.value, 'defined', loc.start.line);
    }
  }

  /** Returns the words, except properties that the language or the contract provides, or that a string may name. */
  list() {
    const provided = builtInNamesAnd(CONTRACT_PROPERTIES.split(' '));
    const isIndirect = (/** @type {Word} */ { kind, name }) =>
      kind === 'property' && (provided.has(name) || this.words.has(`string${name}`));
    const words = [...this.words.values()].filter(({ name }) => NAME.test(name));
    return words.slice(0, MAX_WORDS).map(word => (isIndirect(word) ? { ...word, used: 0, defined: 0 } : word));
  }
}

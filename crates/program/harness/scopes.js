// @ts-check
// Resolves the identifiers of a syntax tree to their declarations.

/**
 * @typedef {any} Node an ESTree node
 * @typedef {{ name: string, kind: string, line: number, isAssigned: boolean, assigns?: Set<string> }} Binding
 *   `assigns` has the top-level variables that the declaration of a top-level binding assigns
 * @typedef {{ node: Node, parent?: Scope, bindings: Map<string, Binding> }} Scope
 * @typedef {{ node: Node, parent: Node, scope: Scope, isWrite: boolean, assigns: Set<string> }} Reference
 */

/** @param {Node} node */
export const isFunction = node => /^(Arrow)?Function(Declaration|Expression)$/.test(node.type);
/** @param {Node} node */
export const isClass = node => /^Class(Declaration|Expression)$/.test(node.type);
/** @param {Node} node */
const opensScope = node =>
  isFunction(node) ||
  isClass(node) ||
  /^(Program|BlockStatement|StaticBlock|For(In|Of)?Statement|SwitchStatement|CatchClause)$/.test(node.type);

/**
 * The nodes directly below a node, in source order.
 * @param {Node} node
 * @returns {Node[]}
 */
export function children(node) {
  return Object.values(node)
    .flat()
    .filter(child => typeof child?.type === 'string')
    .sort((a, b) => a.start - b.start);
}

/**
 * The identifiers that a pattern declares or assigns.
 * @param {Node} pattern
 * @returns {Node[]}
 */
export function targets(pattern) {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern];
    case 'ObjectPattern':
      return pattern.properties.flatMap((/** @type {Node} */ part) => targets(part.value ?? part));
    case 'ArrayPattern':
      return pattern.elements.flatMap(targets);
    case 'RestElement':
      return targets(pattern.argument);
    case 'AssignmentPattern':
      return targets(pattern.left);
    default:
      return [];
  }
}

/**
 * Whether an identifier names a property or a label, and not a variable.
 * @param {Node} node
 * @param {Node} parent
 */
function isPlainName(node, parent) {
  if (parent.type === 'MetaProperty' || parent.label === node) return true;
  return !parent.computed && (parent.property === node || (parent.key === node && parent.value !== node));
}

/**
 * Finds the top-level bindings, the references to undeclared names, and a local variable that each closure captures.
 * @param {Node} tree
 */
export function resolve(tree) {
  /** @type {Reference[]} */
  const references = [];
  const [declared, written] = [new Set(), new Set()];
  /** @type {Set<string>} What the current top-level statement assigns. */
  let assigns;
  /** @type {(scope: Scope, pattern: Node, kind: string) => void} */
  const declare = (scope, pattern, kind) => {
    for (const id of targets(pattern)) {
      declared.add(id);
      scope.bindings.set(id.name, { name: id.name, kind, line: id.loc.start.line, isAssigned: false, assigns });
    }
  };

  /** @type {(node: Node, parent: Node, outer: Scope) => void} */
  const visit = (node, parent, outer) => {
    const scope = opensScope(node) ? { node, parent: outer, bindings: new Map() } : outer;
    if (isFunction(node) || isClass(node)) {
      if (node.type.endsWith('Declaration')) declare(outer, node.id, isClass(node) ? 'class' : 'function');
      else declare(scope, node.id, 'self');
      if (node.type.startsWith('Function'))
        declare(scope, { type: 'Identifier', name: 'arguments', loc: node.loc }, 'var');
      for (const parameter of node.params ?? []) declare(scope, parameter, 'let');
    } else if (node.type === 'VariableDeclarator') {
      let owner = scope;
      while (parent.kind === 'var' && owner.parent && !isFunction(owner.node) && owner.node.type !== 'StaticBlock')
        owner = owner.parent;
      declare(owner, node.id, parent.kind);
    } else if (node.type === 'CatchClause') {
      declare(scope, node.param, 'let');
    } else if (/^(AssignmentExpression|UpdateExpression|For(In|Of)Statement)$/.test(node.type)) {
      for (const id of targets(node.left ?? node.argument)) written.add(id);
    } else if (node.type === 'Identifier' && !declared.has(node) && !isPlainName(node, parent)) {
      references.push({ node, parent, scope, isWrite: written.has(node), assigns });
    }
    for (const child of children(node)) visit(child, node, scope);
  };
  /** @type {Scope} */
  const top = { node: tree, bindings: new Map() };
  for (const statement of tree.body) {
    assigns = new Set();
    visit(statement, tree, top);
  }

  /** @type {Map<Node, Binding>} */
  const captured = new Map();
  const free = references.filter(({ node, scope: innermost, isWrite, assigns: assigned }) => {
    const closures = [];
    for (let /** @type {Scope | undefined} */ scope = innermost; scope; scope = scope.parent) {
      const binding = scope.bindings.get(node.name);
      if (binding) {
        binding.isAssigned ||= isWrite && binding.kind !== 'const';
        if (scope === top && isWrite) assigned.add(node.name);
        if (scope !== top && binding.kind !== 'self') for (const closure of closures) captured.set(closure, binding);
        return false;
      }
      if (isFunction(scope.node) || isClass(scope.node)) closures.push(scope.node);
    }
    return true;
  });
  return { bindings: [...top.bindings.values()], free, captured };
}

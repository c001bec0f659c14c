// @ts-check
// Lets Yew render into a page that a translator edits. Translators replace, merge and reorder text nodes, while Yew
// keeps references to them. So before Yew changes an element that has text, its children are put back as Yew left
// them, and the translator then translates them again.
//
// script/site/scripts.mjs adds this file to the generated bindings, and routes their DOM changes through it.

/** @type {WeakMap<Node, Node[]>} The children that Yew expects, for each element into which it has put text. */
const expected = new WeakMap();
/** @type {WeakMap<Node, Node>} The parent of each of those children. */
const parents = new WeakMap();
/** @type {WeakMap<Node, { copy: Text, text: string }>} What stands for each of Yew's text nodes, and its English text. */
const texts = new WeakMap();

const shown = (/** @type {Node} */ node) => texts.get(node)?.copy ?? node;

/** @type {(parent: Node, children: Node[]) => boolean} */
function isIntact(parent, children) {
  let actual = parent.firstChild;
  for (const child of children) {
    if (!actual || actual !== shown(child) || actual.nodeValue !== (texts.get(child)?.text ?? child.nodeValue))
      return false;
    actual = actual.nextSibling;
  }
  return !actual;
}

/** Undoes the translation of an element and its inline children. Elements in place stay, and so keep the focus. */
function restore(/** @type {Node} */ parent) {
  const children = expected.get(parent);
  if (!children || isIntact(parent, children)) return;
  for (const child of children) {
    const entry = texts.get(child);
    // A translator may skip a node that it has seen before.
    if (entry) entry.copy = new Text(entry.text);
    else restore(child);
  }
  const wanted = children.map(shown);
  for (const child of Array.from(parent.childNodes)) if (!wanted.includes(child)) child.remove();
  wanted.forEach((child, index) => {
    if (parent.childNodes[index] !== child) parent.insertBefore(child, parent.childNodes[index] ?? null);
  });
}

/** Restores an element and the sentence around it. */
function prepare(/** @type {Node | undefined} */ element) {
  for (; element; element = parents.get(element)) restore(element);
}

/** Records that a node is leaving its parent. */
function release(/** @type {Node} */ node) {
  const parent = parents.get(node);
  const siblings = parent && expected.get(parent);
  prepare(parent);
  siblings?.splice(siblings.indexOf(node), 1);
  parents.delete(node);
}

Object.defineProperties(Node.prototype, {
  yewInsertBefore: {
    /** @this {Node} */
    value(/** @type {Node} */ node, /** @type {Node | undefined} */ next) {
      prepare(this);
      release(node);
      if (node instanceof Text && !texts.has(node)) texts.set(node, { copy: node, text: node.data });
      if (texts.has(node) && !expected.has(this)) {
        expected.set(this, [...this.childNodes]);
        for (const child of this.childNodes) parents.set(child, this);
      }
      const children = expected.get(this);
      if (children) {
        children.splice(next ? children.indexOf(next) : children.length, 0, node);
        parents.set(node, this);
      }
      return this.insertBefore(shown(node), next ? shown(next) : null);
    },
  },
  yewRemoveChild: {
    /** @this {Node} */
    value(/** @type {Node} */ node) {
      release(node);
      return this.removeChild(shown(node));
    },
  },
  yewNodeValue: {
    /** @this {Node} */
    set(/** @type {string} */ text) {
      prepare(parents.get(this));
      shown(this).nodeValue = text;
      const entry = texts.get(this);
      if (entry) entry.text = text;
    },
  },
});

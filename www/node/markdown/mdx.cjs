// @ts-check
// Builds the syntax tree of a figure in MDX.

const { randomUUID } = require('node:crypto');

/** Stands for a site's base URL, which only the compiled page knows. No author's text can contain it. */
const BASE = randomUUID();

/** @type {(value: string | number) => object} */
const literal = value =>
  typeof value === 'number' && value < 0
    ? { type: 'UnaryExpression', operator: '-', prefix: true, argument: literal(-value) }
    : { type: 'Literal', value };
/** @type {(node: string | object) => object} */
const named = node => (typeof node === 'string' ? { type: 'Identifier', name: node } : node);
/** @type {(object: string | object, ...names: string[]) => object} */
const member = (object, ...names) =>
  names.reduce((inner, name) => ({ type: 'MemberExpression', object: inner, property: named(name) }), named(object));
/** @type {(callee: string | object, ...values: (string | number)[]) => object} */
const call = (callee, ...values) => ({ type: 'CallExpression', callee: named(callee), arguments: values.map(literal) });
/** @type {(left: object, right: object) => object} */
const plus = (left, right) => ({ type: 'BinaryExpression', operator: '+', left, right });

/**
 * Returns an element with the figure as its inner HTML, which React neither compares nor gives to a theme's components.
 * @param {string} html
 * @param {object} [base] the expression that replaces `BASE`
 * @param {object[]} [effects] expressions to evaluate first
 */
function figureElement(html, base = literal(''), effects = []) {
  const text = html
    .split(BASE)
    .map(literal)
    .reduce((left, right) => plus(plus(left, base), right));
  const value = effects.length > 0 ? { type: 'SequenceExpression', expressions: [...effects, text] } : text;
  const expression = {
    type: 'ObjectExpression',
    properties: [{ type: 'Property', kind: 'init', key: named('__html'), value }],
  };
  const estree = { type: 'Program', sourceType: 'module', body: [{ type: 'ExpressionStatement', expression }] };
  const attribute = {
    type: 'mdxJsxAttribute',
    name: 'dangerouslySetInnerHTML',
    value: { type: 'mdxJsxAttributeValueExpression', value: '', data: { estree } },
  };
  return { type: 'mdxJsxFlowElement', name: 'div', attributes: [attribute], children: [] };
}

module.exports = { BASE, call, figureElement, literal, member };

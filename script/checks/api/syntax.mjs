// @ts-check
// Prints rustdoc's types, bounds and generics as Rust source.

import { variantOf } from './crates.mjs';

/** @typedef {import('./crates.mjs').Json} Json */

/** Stands for a type or trait that has no documented path. */
export const UNNAMED = '<unnamed>';

/**
 * @param {string[]} items
 * @returns {string} `<a, b>`, or nothing for an empty list.
 */
export const angled = items => (items.length > 0 ? `<${items.join(', ')}>` : '');

export class Syntax {
  /**
   * @param {import('./crates.mjs').Workspace} workspace
   * @param {Json} crate The crate whose ids the printed values use.
   * @param {string} self What to print for `Self`.
   * @param {string} elided What to print for an elided lifetime.
   */
  constructor(workspace, crate, self = 'Self', elided = "'_") {
    this.workspace = workspace;
    this.crate = crate;
    this.self = self;
    this.elided = elided;
  }

  /** @param {{ self?: string, elided?: string }} changes */
  with({ self = this.self, elided = this.elided }) {
    return new Syntax(this.workspace, this.crate, self, elided);
  }

  /** @param {string | null} name */
  lifetime(name) {
    return name && name !== "'_" ? name : this.elided;
  }

  /**
   * @param {Json} type
   * @returns {string}
   */
  type(type) {
    const [kind, it] = variantOf(type);
    switch (kind) {
      case 'resolved_path':
        return this.path(it);
      case 'generic':
        return it === 'Self' ? this.self : it;
      case 'primitive':
        return it === 'never' ? '!' : it;
      case 'tuple':
        return `(${this.types(it)}${it.length === 1 ? ',' : ''})`;
      case 'slice':
        return `[${this.type(it)}]`;
      case 'array':
        return `[${this.type(it.type)}; ${it.len}]`;
      case 'borrowed_ref': {
        const [lifetime, target] = [`${this.lifetime(it.lifetime)} `.replace("'_ ", ''), this.type(it.type)];
        const isSum = (it.type.dyn_trait || it.type.impl_trait) && target.includes(' + ');
        return `&${lifetime}${it.is_mutable ? 'mut ' : ''}${isSum ? `(${target})` : target}`;
      }
      case 'impl_trait':
        return `impl ${this.bounds(it)}`;
      case 'dyn_trait': {
        const traits = it.traits.map((/** @type {Json} */ its) => this.trait(its));
        return `dyn ${[...traits, ...(it.lifetime ? [this.lifetime(it.lifetime)] : [])].join(' + ')}`;
      }
      case 'function_pointer': {
        const inputs = it.sig.inputs.map((/** @type {Json} */ input) => input[1]);
        return `${this.binder(it.generic_params)}fn${this.call(inputs, it.sig.output)}`;
      }
      case 'qualified_path': {
        const owner = this.type(it.self_type);
        const isShort = !it.trait?.path && it.self_type.generic && /^\w+$/.test(owner);
        return `${isShort ? owner : `<${owner} as ${this.path(it.trait)}>`}::${it.name}${this.args(it.args)}`;
      }
      default:
        throw new Error(`unsupported type: ${JSON.stringify(type)}`);
    }
  }

  /** @param {Json[]} types */
  types(types) {
    return types.map(type => this.type(type)).join(', ');
  }

  /**
   * Prints `(A, B) -> C`, which has its own elided lifetimes.
   *
   * @param {Json[]} inputs
   * @param {Json} output
   */
  call(inputs, output) {
    const inner = this.with({ elided: "'_" });
    return `(${inner.types(inputs)})${output ? ` -> ${inner.type(output)}` : ''}`;
  }

  /**
   * @param {Json} path
   * @param {string[]} [more] Further generic arguments.
   * @returns {string}
   */
  path({ id, args }, more) {
    return (this.workspace.pathOf(this.crate, id) ?? UNNAMED) + this.args(args, more);
  }

  /**
   * @param {Json} args
   * @param {string[]} more
   * @returns {string}
   */
  args(args, more = []) {
    if (args?.parenthesized) return this.call(args.parenthesized.inputs, args.parenthesized.output);
    /** @type {{ args: Json[], constraints: Json[] }} */
    const { args: given, constraints } = args?.angle_bracketed ?? { args: [], constraints: [] };
    return angled([
      ...given.map(arg => (arg.type ? this.type(arg.type) : (arg.const?.expr ?? this.lifetime(arg.lifetime)))),
      ...constraints.map(({ name, binding }) =>
        binding.equality
          ? `${name} = ${this.type(binding.equality.type)}`
          : `${name}: ${this.bounds(binding.constraint)}`,
      ),
      ...more,
    ]);
  }

  /** @param {Json[]} params */
  binder(params) {
    return params.length > 0 ? `for${angled(params.map(({ name }) => name))} ` : '';
  }

  /** @param {Json} bound */
  trait({ trait, generic_params, modifier }) {
    return `${this.binder(generic_params)}${modifier === 'maybe' ? '?' : ''}${this.path(trait)}`;
  }

  /**
   * @param {Json[]} bounds
   * @returns {string}
   */
  bounds(bounds) {
    const print = (/** @type {Json} */ bound) => {
      if (bound.use)
        return `use<${bound.use.map((/** @type {Json} */ it) => it.param ?? this.lifetime(it.lifetime)).join(', ')}>`;
      return bound.outlives ? this.lifetime(bound.outlives) : this.trait(bound.trait_bound);
    };
    return bounds.map(print).join(' + ');
  }

  /**
   * Returns the declared parameters, lifetimes first, and the `where` clause of several nested scopes.
   *
   * @param {Json[]} scopes
   * @returns {{ params: string[], names: string[], where: string }}
   */
  generics(...scopes) {
    const all = scopes
      .flatMap(({ params }) => params)
      .filter(({ name, kind }) => name !== "'_" && !kind.type?.is_synthetic);
    const sorted = [...all.filter(({ kind }) => kind.lifetime), ...all.filter(({ kind }) => !kind.lifetime)];
    const params = sorted.map(({ name, kind }) => {
      if (kind.const) return `const ${name}: ${this.type(kind.const.type)}`;
      const bounds = kind.lifetime ? kind.lifetime.outlives.join(' + ') : this.bounds(kind.type.bounds);
      return bounds ? `${name}: ${bounds}` : name;
    });
    const predicates = scopes
      .flatMap(scope => scope.where_predicates)
      .map(({ bound_predicate: its, lifetime_predicate: other }) =>
        its
          ? `${this.binder(its.generic_params)}${this.type(its.type)}: ${this.bounds(its.bounds)}`
          : `${other.lifetime}: ${other.outlives.join(' + ')}`,
      );
    const where = predicates.length > 0 ? ` where ${predicates.join(', ')}` : '';
    return { params, names: sorted.map(({ name }) => name), where };
  }
}

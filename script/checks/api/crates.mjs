// @ts-check
// Reads rustdoc's JSON for a workspace, and lists the documented paths of its root crate across re-exports.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {any} Json A part of rustdoc's JSON, whose types are in the crate rustdoc-types. */
/** @typedef {{ crate: Json, item: Json }} Located An item with the crate whose ids it uses. */

const ROOT = 'paxos_playground';
const FORMAT = 61;

/** @param {Json} item */
export const isHidden = item => item.attrs.some((/** @type {Json} */ attr) => attr.other === '#[doc(hidden)]');

/**
 * Returns the variant and the contents of one of rustdoc's enums.
 *
 * @param {Json} value
 * @returns {[string, Json]}
 */
export const variantOf = value => (typeof value === 'string' ? [value, null] : Object.entries(value)[0]);

/** @param {Json} summary */
const keyOf = ({ kind, path }) => `${kind} ${path.join('::')}`;

export class Workspace {
  /** @type {Map<string, Json>} */
  crates = new Map();
  /** @type {Map<string, Located>} The items by their kind and the path of their definition. */
  definitions = new Map();
  /** @type {Map<Json, { crate: Json, paths: string[] }>} The documented items, each with its shortest path first. */
  documented = new Map();

  /** @param {string} folder */
  constructor(folder) {
    for (const file of readdirSync(folder).filter(name => name.endsWith('.json'))) {
      const crate = JSON.parse(readFileSync(join(folder, file), 'utf8'));
      if (crate.format_version !== FORMAT) {
        throw new Error(`${file} has format ${crate.format_version}, but must have ${FORMAT}: use Rust 1.100`);
      }
      this.crates.set(crate.index[crate.root].name, crate);
      for (const [id, summary] of Object.entries(crate.paths)) {
        if (summary.crate_id === 0 && crate.index[id])
          this.definitions.set(keyOf(summary), { crate, item: crate.index[id] });
      }
    }
    const crate = this.crates.get(ROOT);
    this.visit({ crate, item: crate.index[crate.root] }, []);
    for (const { paths } of this.documented.values()) {
      paths.sort((one, other) => one.split('::').length - other.split('::').length || (one < other ? -1 : 1));
    }
  }

  /**
   * @param {Json} crate
   * @param {number} id
   * @returns {Located | undefined}
   */
  find(crate, id) {
    if (crate.index[id]?.crate_id === 0) return { crate, item: crate.index[id] };
    return crate.paths[id] && this.definitions.get(keyOf(crate.paths[id]));
  }

  /**
   * @param {Located} module
   * @param {string[]} path
   */
  visit({ crate, item: module }, path) {
    for (const item of module.inner.module.items.map((/** @type {number} */ id) => crate.index[id])) {
      if (isHidden(item)) continue;
      const { use } = item.inner;
      const target = use ? this.find(crate, use.id) : { crate, item };
      if (!target) throw new Error(`cannot follow the re-export of ${use.source}`);
      if (isHidden(target.item)) continue;
      if (use?.is_glob) {
        this.visit(target, path);
        continue;
      }
      const own = [...path, use?.name ?? item.name];
      const entry = this.documented.get(target.item) ?? { crate: target.crate, paths: /** @type {string[]} */ ([]) };
      entry.paths.push(own.join('::'));
      this.documented.set(target.item, entry);
      if (target.item.inner.module) this.visit(target, own);
    }
  }

  /**
   * Returns the path by which a client names an item, unless it has no documented one.
   *
   * @param {Json} crate
   * @param {number} id
   * @returns {string | undefined}
   */
  pathOf(crate, id) {
    const found = this.find(crate, id);
    if (found) return this.documented.get(found.item)?.paths[0];
    const path = crate.paths[id]?.path ?? [];
    // The definition may be in a private module, such as core::iter::traits::iterator.
    if (['core', 'alloc', 'std'].includes(path[0])) {
      return ['std', ...path.slice(1, path[2] === 'atomic' ? 3 : 2), path.at(-1)].join('::');
    }
    return path[0]?.startsWith('serde') ? `serde::${path.at(-1)}` : undefined;
  }
}

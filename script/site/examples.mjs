// @ts-check
// Reads the programs in examples/programs, which the code editor offers.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ROOT } from './tools.mjs';

/**
 * The entries in a folder of examples/programs, with the fields of `Entry` in crates/ui/src/state/program/catalog.rs.
 * Each is a JSON file, or a program that ends with them in a comment.
 */
function entries(/** @type {string} */ path) {
  const folder = join(ROOT, 'examples/programs', path),
    names = readdirSync(folder);
  const read = (/** @type {string} */ name) => readFileSync(join(folder, name), 'utf8').replaceAll('\r\n', '\n');
  return names
    .filter(name => /^[\w-]+\.js(on)?$/.test(name))
    .map(name => {
      const [id, extension] = name.split('.'),
        start = `${id}.start.js`;
      if (extension === 'json') return { id, ...JSON.parse(read(name)) };
      const [, source, json] = /^([^]*)\n\/\* playground (\{[^]*\}) \*\/\s*$/.exec(read(name)) ?? [];
      if (!json) throw new Error(`${join(folder, name)} must end with a comment /* playground { … } */`);
      const { broken: _, ...fields } = JSON.parse(json);
      return { id, source, ...fields, ...(names.includes(start) && { start: read(start) }) };
    })
    .sort((a, b) => a.order - b.order);
}

export const examples = () => ({
  examples: entries('.'),
  pairs: entries('pairs'),
  bugs: entries('bugs'),
  course: entries('course'),
});

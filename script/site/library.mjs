// @ts-check
// Writes library.json: the built-in scenarios that are not lessons, which the page loads when it first needs one.
// crates/scenario/src/scenario/lookup.rs reads it, and relies on one scenario per line.
//
// node script/site/library.mjs [FOLDER]

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const source = new URL('../../crates/scenario/src/scenario/library/', import.meta.url);
const lines = readdirSync(source)
  .filter(name => name.endsWith('.json'))
  .sort()
  .map(name => JSON.parse(readFileSync(new URL(name, source), 'utf8')))
  .filter(scenario => !scenario.lesson?.question)
  .map(scenario => `${JSON.stringify(scenario.id)}:${JSON.stringify(scenario)}`);
writeFileSync(join(folder, 'library.json'), `{\n${lines.join(',\n')}\n}\n`);

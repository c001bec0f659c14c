// @ts-check
// Writes the built-in scenarios that a page loads when it first needs one: library.json, and for the editor also
// lessons.json. crates/scenario/src/scenario/lookup.rs reads them, and relies on one scenario per line.
// Also puts the number of lessons on the front page.
//
// node script/site/library.mjs [FOLDER]

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const source = new URL('../../crates/scenario/src/scenario/library/', import.meta.url);
const scenarios = readdirSync(source)
  .filter(name => name.endsWith('.json'))
  .sort()
  .map(name => JSON.parse(readFileSync(new URL(name, source), 'utf8')));
const lessons = scenarios.filter(scenario => scenario.lesson?.question);
const others = scenarios.filter(scenario => !lessons.includes(scenario));

for (const [name, listed] of Object.entries({ 'library.json': others, 'lessons.json': lessons })) {
  const lines = listed.map(scenario => `${JSON.stringify(scenario.id)}:${JSON.stringify(scenario)}`);
  writeFileSync(join(folder, name), `{\n${lines.join(',\n')}\n}\n`);
}

const page = join(folder, 'index.html');
writeFileSync(page, readFileSync(page, 'utf8').replace(/ data-lesson-count(="")?>/g, `>${lessons.length}`));

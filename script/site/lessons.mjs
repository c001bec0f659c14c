// @ts-check
// Puts the number of lessons on the front page.
//
// node script/site/lessons.mjs [FOLDER]

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const source = new URL('../../crates/scenario/src/scenario/library/', import.meta.url);
const lessons = readdirSync(source)
  .filter(name => name.endsWith('.json'))
  .filter(name => JSON.parse(readFileSync(new URL(name, source), 'utf8')).lesson?.question);

const page = join(folder, 'index.html');
writeFileSync(page, readFileSync(page, 'utf8').replace(/ data-lesson-count(="")?>/g, `>${lessons.length}`));

// @ts-check
// Copies the site's font, the Latin part of Inter, from its package.

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const FONT = 'node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2';

const { NPM_BUILD } = process.env;
if (NPM_BUILD) copyFileSync(join(NPM_BUILD, FONT), join(folder, 'inter.woff2'));
else console.log('Skipping the font: it was not found in NPM_BUILD, which script/build sets.');

// @ts-check
// Loads the npm packages that build the site. script/bootstrap installs them outside the repository.

import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '../..');

// A plain `trunk build` has not read script/env.
const INSTALL = 'script/bootstrap >&2 && source script/env && printf %s "$NPM_BUILD"';
export const TOOLS = process.env.NPM_BUILD ?? execFileSync('bash', ['-c', INSTALL], { cwd: ROOT, encoding: 'utf8' });
export const MODULES = join(TOOLS, 'node_modules');

export const tool = createRequire(join(TOOLS, 'package.json'));

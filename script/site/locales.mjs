// @ts-check
// Compiles the catalogs into locales/, and lists their languages in index.html. A wrong placeholder fails the build.
//
// node script/site/locales.mjs [FOLDER]

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const output = join(folder, 'locales');
// The site's build sets these for WebAssembly, but this tool runs natively.
const { CARGO_ENCODED_RUSTFLAGS: _flags, RUSTC_WORKSPACE_WRAPPER: _wrapper, ...env } = process.env;
const cargo = 'source script/env && native cargo run --quiet --locked -p paxos-locales -- compile "$0"';
execFileSync('bash', ['-c', cargo, output], { stdio: 'inherit', env });

// The first tag that matches wins, so `pt-BR` must come before `pt`.
const tags = [...new Set(['en', ...readdirSync(output).map(name => name.split('.')[0])])].sort().reverse();
const option = (/** @type {string} */ tag) =>
  `<option translate="no" value="${tag}" lang="${tag}">${new Intl.DisplayNames(tag, { type: 'language' }).of(tag)}</option>`;
const options = ['en', ...tags.filter(tag => tag !== 'en').reverse()].map(option).join('');
const file = join(folder, 'index.html');
const page = readFileSync(file, 'utf8').replace("['%LANGUAGES%']", JSON.stringify(tags));
writeFileSync(file, page.replace('<option translate="no">English</option>', options));

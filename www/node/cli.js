#!/usr/bin/env node
// @ts-check
// The command of the npm package. The build bundles its static file handler.

import { existsSync, fstatSync, mkdirSync, readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join, sep } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { gunzipSync } from 'node:zlib';
// @ts-expect-error: only the build has this package.
import sirv from 'sirv';

import { FORMAT_NAMES as FORMATS, exportLanguage, inLanguage, warningsOf } from './catalogs.js';
import loadCore from './core.cjs';
import { closestTaken, obstacleTo, refuse } from './files.cjs';
import { copySite, SITE } from './site.cjs';

const NATIVE = 'the native command `paxos`, which manual/command-line.html in the playground describes';
const HELP = `Usage:
  paxos-playground [--port N]     serve the playground and its manual on 127.0.0.1 (default port: 8080)
  paxos-playground copy DIR       write the playground into a folder, for any static host
  paxos-playground export FILE --as FORMAT [--view VIEW] [--width PX] [--lang TAG] [--out PATH] [--seed N]
                                  [--playground URL]
                                  export a text script, a scenario, a program (.js), standard input (-)
                                  or a built-in scenario, to standard output or to PATH

Formats: ${FORMATS.join(', ')}
Views, for html, svg and text: sequence, lanes, log, cluster
The second line of an html file is the figure to paste. For a GIF or a video, use Share in the playground.

To run, test or model-check a scenario, to validate a trace, and for more export options, use
${NATIVE}.`;
/** The size in bytes beyond which no scenario or program is valid. */
const MAX_INPUT = 16_000_000;

/** @typedef {Record<string, string | undefined>} Values */

/** @param {Values} values */
async function serve({ port }) {
  if (port !== undefined && !(/^\d+$/.test(port) && Number(port) <= 65535)) {
    throw new Error(`--port is "${port}", but must be a number from 0 to 65535`);
  }
  const files = sirv(SITE, { dev: true, etag: true });
  const server = createServer((request, response) => {
    // Without its final slash, a folder's page would look for its files one level up.
    const [, path = '', query = ''] = /^((?:\/[\w-]+)+)(\?.*)?$/.exec(request.url ?? '') ?? [];
    if (!path || !existsSync(join(SITE, path, 'index.html'))) return files(request, response);
    response.writeHead(301, { location: `${path}/${query}` }).end();
  });
  await new Promise((listening, failed) => {
    server.on('error', (/** @type {NodeJS.ErrnoException} */ error) => {
      if (error.code !== 'EADDRINUSE') failed(error);
      else if (port === undefined) server.listen(0, '127.0.0.1');
      else failed(new Error(`port ${port} is in use; choose another with --port`));
    });
    server.on('listening', listening).listen(Number(port ?? 8080), '127.0.0.1');
  });
  const address = /** @type {import('node:net').AddressInfo} */ (server.address());
  console.log(`The playground is at http://127.0.0.1:${address.port}/, and its manual at manual/. Ctrl-C stops it.`);
}

/** @type {(values: Values, folder: string) => void} */
function copy(_, folder) {
  if (folder === '') throw new Error('the name of the folder is empty');
  const closest = closestTaken(folder);
  if (existsSync(closest) && (realpathSync(closest) + sep).startsWith(realpathSync(SITE) + sep)) {
    throw new Error(`${folder} is inside the package; choose another folder`);
  }
  const count = copySite(folder, `choose another folder, such as ${join(folder, 'paxos')}`);
  console.log(`Copied ${count} files to ${folder}.`);
}

/**
 * Returns the text of a file, whatever its compression and encoding. Any other word may be a built-in scenario.
 * @param {string} file
 */
async function read(file) {
  if (file !== '-' && !existsSync(file)) {
    if (/^[\w-]+$/.test(file)) return file;
    throw new Error('no such file or built-in scenario');
  }
  if (file !== '-' && statSync(file).size > MAX_INPUT) throw new Error('the file is too large for a scenario');
  let bytes = file === '-' ? await buffer(process.stdin) : readFileSync(file);
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) bytes = gunzipSync(bytes, { maxOutputLength: MAX_INPUT });
  // Without a byte order mark, UTF-16 is recognized by the zero byte of an ASCII character.
  const encoding =
    bytes[0] === 0xff || bytes[1] === 0 ? 'utf-16le' : bytes[0] === 0xfe || bytes[0] === 0 ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding, { fatal: true }).decode(bytes);
}

/**
 * @param {string} file
 * @param {Values} values
 * @returns {Promise<{ name: string, text: string, note?: string | null }[]>}
 */
async function exported(file, { as, seed, playground, view, width: typed, lang }) {
  const [text, core] = [await read(file), loadCore()];
  const width = typed === undefined ? undefined : Number(typed.replace(/px$/, ''));
  for (const { line, message } of warningsOf(core, text)) {
    console.error(`paxos-playground: warning: ${file}: ${line ? `Line ${line}: ` : ''}${message}`);
  }
  if (!core.is_program(file, text)) {
    return inLanguage(core.set_catalog, exportLanguage(String(as), lang, core.language_of(text)), () =>
      core.export_source(text, new core.Export(as, playground, view, width), seed && BigInt(seed)),
    );
  }
  if (playground) throw new Error('--playground does not support programs');
  const { exportProgram } = await import('./program.js');
  const options = {
    name: file,
    lang,
    ...(seed && { seed: Number(seed) }),
    ...(view && { view }),
    ...(typed && { width }),
  };
  return [await exportProgram(text, /** @type {any} */ (as), /** @type {any} */ (options))];
}

/** Returns whether a path leads to the input file, by whatever name or link. `-` is standard input. */
function isInput(/** @type {string} */ path, /** @type {string} */ input) {
  if (!existsSync(path) || (input !== '-' && !existsSync(input))) return false;
  const source = input === '-' ? fstatSync(0, { bigint: true }) : statSync(input, { bigint: true });
  const target = statSync(path, { bigint: true });
  return target.isFile() && target.dev === source.dev && target.ino === source.ino;
}

/**
 * Writes one file to `out`, or into it if it is a folder. Several files always go into a folder.
 * @param {{ name: string, text: string }[]} files
 * @param {string} out
 * @param {string} input
 */
function write(files, out, input) {
  const targets = files.map(file => ({ ...file, path: join(out, file.name) }));
  const overwritten = [out, ...targets.map(({ path }) => path)].find(path => isInput(path, input));
  if (overwritten) throw new Error(`--out would overwrite the input, ${overwritten}: choose another path`);
  if (files.length === 1 && !(existsSync(out) && statSync(out).isDirectory())) return writeFileSync(out, files[0].text);
  const core = loadCore();
  const obstacles = targets.map(({ path, name, text }) =>
    obstacleTo(path, found => core.is_earlier_export(found.toString(), name, text)),
  );
  refuse(obstacles, files.length === 1 ? 'name the file itself with --out' : 'choose another folder');
  mkdirSync(out, { recursive: true });
  for (const { path, name, text } of targets) writeFileSync(path, core.with_checksum(name, text));
}

/** @type {(values: Values, file: string) => Promise<void>} */
async function exportFile(values, file) {
  const { as, out, seed, playground } = values;
  if (!FORMATS.includes(String(as))) throw new Error(`--as must be one of ${FORMATS.join(', ')}`);
  if (seed !== undefined && !(/^\d+$/.test(seed) && BigInt(seed) < 2n ** 64n)) {
    throw new Error(`--seed is "${seed}", but must be a whole number below 2^64`);
  }
  if (playground !== undefined && (as !== 'html' || !/^https?:\/\//.test(playground))) {
    throw new Error('--playground requires --as html, and a URL that starts with https:// or http://');
  }
  const files = await exported(file, values).catch(({ line, message }) => {
    // The errors of a program name their file already.
    throw new Error(message.startsWith(`${file}:`) ? message : `${file}: ${line ? `Line ${line}: ` : ''}${message}`);
  });
  for (const { note } of files) if (note) console.error(`paxos-playground: ${note}`);
  if (out === undefined) return void process.stdout.write(files[0].text);
  write(files, out, file);
}

/** @type {Record<string, { run: (values: Values, operand: string) => unknown, operand?: string, options: string[] }>} */
const COMMANDS = {
  serve: { run: serve, options: ['port'] },
  copy: { run: copy, operand: 'folder', options: [] },
  export: { run: exportFile, operand: 'file', options: ['as', 'view', 'width', 'lang', 'out', 'seed', 'playground'] },
};

async function main(/** @type {string[]} */ args) {
  if (args[0] === 'help' || args.includes('--help') || args.includes('-h')) return console.log(HELP);
  if (args[0] === '--version') return console.log(JSON.parse(readFileSync(join(SITE, 'package.json'), 'utf8')).version);
  const [name, ...rest] = /^[^-]/.test(args[0] ?? '') ? args : ['serve', ...args];
  if (!Object.hasOwn(COMMANDS, name)) {
    throw new Error(`there is no command "${name}" here, only copy and export; for the others, use ${NATIVE}`);
  }
  const { run, operand, options } = COMMANDS[name];
  const types = Object.fromEntries(options.map(option => [option, { type: /** @type {const} */ ('string') }]));
  const { values, positionals } = parseArgs({ args: rest, options: types, allowPositionals: true });
  if (positionals.length !== (operand ? 1 : 0)) {
    throw new Error(`${name} takes ${operand ? `one ${operand}` : 'no file'}; see --help`);
  }
  await run(/** @type {Values} */ (values), positionals[0]);
}

// A reader such as `head` may close the pipe early.
process.stdout.on('error', (/** @type {NodeJS.ErrnoException} */ { code }) => process.exit(code === 'EPIPE' ? 0 : 2));
main(process.argv.slice(2)).catch(({ code, message }) => {
  const isUnknown = code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION';
  console.error(`paxos-playground: ${isUnknown ? `${message.split('. ')[0]}; see --help` : message}`);
  process.exitCode = 2;
});

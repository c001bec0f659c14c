// No command or plugin replaces its own input, or a file that the user did not name and that it did not write.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import test from 'node:test';
import { pathToFileURL } from 'node:url';

import astro from 'paxos-playground/astro';
import hexo from 'paxos-playground/hexo';
import { renderFigure } from 'paxos-playground/render';

const SITE = resolve('node_modules/paxos-playground');
const RECORD = 'paxos-playground-files.json';
const SCRIPT = 'acceptors A B C\nP proposes x\nP prepare -> A B\nP accept -> A B\n';
const command = (args, options) =>
  spawnSync(process.execPath, [join(SITE, 'node/cli.js'), ...args], { encoding: 'utf8', ...options });
const read = (...path) => fs.readFileSync(join(...path), 'utf8');
const hash = text => createHash('sha256').update(text).digest('base64');
const record = files => {
  const hashes = Object.entries(files).map(([name, text]) => [name, [hash(text).slice(0, 16)]]);
  return JSON.stringify({ copiedByPaxosPlayground: Object.fromEntries(hashes) });
};

/** Creates a folder with these files. */
function folderWith(files) {
  const folder = fs.mkdtempSync('files-');
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
    fs.writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Returns each path below a folder, with the content of files. */
const snapshot = folder =>
  fs.readdirSync(folder, { recursive: true }).map(name => {
    return [name, fs.lstatSync(join(folder, name)).isFile() && hash(fs.readFileSync(join(folder, name)))];
  });

/** Asserts that a command lists exactly these files, and changes nothing. */
function assertRefused(args, folder, names) {
  const before = snapshot(folder);
  const { status, stderr } = command([...args, folder]);
  assert.equal(status, 2, stderr);
  const listed = [...stderr.matchAll(/^ {2}(.*)/gm)].map(([, path]) => path);
  assert.deepEqual(listed.sort(), names.map(name => join(folder, name)).sort());
  assert.deepEqual(snapshot(folder), before);
}

function assertUpdated(folder, names) {
  const { status, stderr } = command(['copy', folder]);
  assert.equal(status, 0, stderr);
  for (const name of names) assert.equal(read(folder, name), read(SITE, name), name);
}

test('copy lists everything in its way, and writes nothing', () => {
  const files = { 'icon.svg': 'Mine', 'sw.js': 'Mine', [RECORD]: '{}', scenario: 'A file', 'embed.js/a': '', own: '' };
  const folder = folderWith(files);
  fs.symlinkSync('absent', join(folder, 'index.html'));
  fs.symlinkSync('absent', join(folder, 'locales'));
  fs.symlinkSync('own', join(folder, 'check.js'));
  const names = ['icon.svg', 'sw.js', RECORD, 'scenario', 'embed.js', 'index.html', 'locales', 'check.js'];
  assertRefused(['copy'], folder, names);
  assert.match(command(['copy', join(SITE, 'new/folder')]).stderr, /inside the package/);
  assert.ok(!fs.existsSync(join(SITE, 'new')));
  assert.equal(command(['copy', ''], { cwd: folderWith({}) }).status, 2);
});

test('copy updates an earlier copy, unless the user has edited a file', () => {
  const old = { 'icon.svg': 'Old\n', 'sw.js': 'Old\n', 'gone.js': 'Old\n' };
  const folder = folderWith({ ...old, 'icon.svg': 'Old\r\n', 'own.txt': 'Mine', [RECORD]: record(old) });
  fs.linkSync(join(folder, 'sw.js'), join(folder, 'backup.js'));
  assertUpdated(folder, ['icon.svg', 'sw.js']);
  assert.deepEqual(
    ['own.txt', 'gone.js', 'backup.js'].map(name => read(folder, name)),
    ['Mine', 'Old\n', 'Old\n'],
  );
  fs.appendFileSync(join(folder, 'index.html'), '<!-- Mine -->');
  assertRefused(['copy'], folder, ['index.html']);
});

test('an interrupted update can be repeated', () => {
  const old = { 'author.js': 'Old', 'video.js': 'Old', 'sw.js': 'Old' };
  const folder = folderWith({ ...old, [RECORD]: record(old) });
  const interrupted = `const fs = require('node:fs'), { renameSync } = fs;
    fs.renameSync = (from, to) => (to.endsWith('icon.svg') ? process.exit(9) : renameSync(from, to));
    require(${JSON.stringify(join(SITE, 'node/site.cjs'))}).copySite(${JSON.stringify(folder)});`;
  assert.equal(spawnSync(process.execPath, ['-e', interrupted]).status, 9);
  assert.deepEqual(
    Object.keys(old).map(name => read(folder, name) === 'Old'),
    [false, true, true],
  );
  assertUpdated(folder, Object.keys(old));
});

test('copy updates a copy by af1019e0, whichever compiler built that, unless the user has edited a file', () => {
  const released = name => read(process.env.PAXOS_REPOSITORY, 'tests/compat/af1019e0/copy', name);
  const cached = { 'index.html': 'Any build', 'paxos_core.js': 'Any build' };
  const list = JSON.stringify(Object.entries(cached).map(([name, text]) => [name, hash(text)]));
  const old = {
    ...cached,
    'sw.js': `const BUILD = '0123456789abcdef', FILES = ${list};\n${released('sw-without-list.txt')}`,
    'paxos_program.js': '__wbg_any_build',
  };
  assertUpdated(folderWith(old), ['index.html', 'paxos_core.js', 'sw.js', 'paxos_program.js']);
  const downgraded = { ...old, [RECORD]: record({ 'index.html': 'Newer' }) };
  assertUpdated(folderWith(downgraded), ['index.html', 'paxos_core.js']);
  const edited = { 'index.html': 'Mine', 'sw.js': `${old['sw.js']}// Mine`, 'LICENSE-MIT': 'Mine', 'program.js': '' };
  assertRefused(['copy'], folderWith({ ...old, ...edited }), Object.keys(edited));
});

test('export replaces an earlier model, but not an edited one or another file', () => {
  const folder = folderWith({ 'hello.svg': 'Mine', 'PaxosHello.cfg': 'Mine' });
  const model = ['export', 'hello', '--as', 'tla', '--out'];
  assertRefused(['export', 'hello', '--as', 'svg', '--out'], folder, ['hello.svg']);
  assertRefused(model, folder, ['PaxosHello.cfg']);
  fs.rmSync(join(folder, 'PaxosHello.cfg'));
  for (const args of [
    [...model, folder],
    [...model, folder],
    ['export', 'hello', '--as', 'svg', '--out', join(folder, 'hello.svg')],
    ['export', 'hello', '--as', 'svg', '--seed', '2', '--out', folder],
  ]) {
    assert.equal(command(args).status, 0, args.join(' '));
  }
  fs.appendFileSync(join(folder, 'PaxosHello.cfg'), 'INVARIANT Validity\n');
  assertRefused(model, folder, ['PaxosHello.cfg']);
});

test('export refuses its own input under any name', () => {
  const folder = folderWith({ 'hello.json': command(['export', 'hello', '--as', 'scenario']).stdout });
  const input = join(folder, 'hello.json');
  fs.symlinkSync('hello.json', join(folder, 'soft'));
  fs.linkSync(input, join(folder, 'hard'));
  const before = snapshot(folder);
  const results = [resolve(input), join(folder, 'soft'), join(folder, 'hard'), folder].map(out =>
    command(['export', input, '--as', 'scenario', '--seed', '2', '--out', out]),
  );
  results.push(
    command(['export', '-', '--as', 'svg', '--out', input], { stdio: [fs.openSync(input), 'pipe', 'pipe'] }),
  );
  for (const { status, stderr } of results) assert.deepEqual([status, /overwrite the input/.test(stderr)], [2, true]);
  assert.deepEqual(snapshot(folder), before);
});

const IN_THE_WAY = { message: /overwritten[^]*\n {2}\S*paxos-playground.icon\.svg\n/ };

test('a live figure refuses before it writes any file', () => {
  const outDir = folderWith({ 'paxos-playground/icon.svg': 'Mine' });
  const before = snapshot(outDir);
  assert.throws(() => renderFigure(SCRIPT, { outDir, live: true }), IN_THE_WAY);
  assert.deepEqual(snapshot(outDir), before);
  const [name] = Object.keys(renderFigure(SCRIPT, { base: '/' }).files);
  fs.symlinkSync('absent', join(outDir, name));
  renderFigure(SCRIPT, { outDir });
  assert.ok(!fs.existsSync(join(outDir, name)));
});

test('Astro publishes its cached files, but not over those of the user', () => {
  const url = folder => pathToFileURL(`${folder}/`);
  const { hooks } = astro();
  const processor = { name: 'unified', options: { remarkPlugins: [] } };
  const config = { cacheDir: url(folderWith({})), base: '/', markdown: { processor } };
  hooks['astro:config:setup']({ command: 'build', config });
  const [[, { outDir }]] = processor.options.remarkPlugins;
  const { files } = renderFigure(SCRIPT, { outDir, live: true });
  const [clean, taken] = [folderWith({}), folderWith({ 'paxos-playground/icon.svg': 'Mine' })];
  assert.throws(() => hooks['astro:build:done']({ dir: url(taken) }), IN_THE_WAY);
  hooks['astro:build:done']({ dir: url(clean) });
  for (const [name, text] of Object.entries(files)) assert.equal(read(clean, name), text);
  assert.deepEqual(snapshot(clean).sort(), snapshot(outDir).sort());
});

test("Hexo and Docusaurus do not publish the playground in place of a site's static files", () => {
  const site = folderWith({ 'static/paxos-playground/icon.svg': 'Mine' });
  const hooks = {};
  const register = (name, hook) => (hooks[name] = hook);
  hexo({ source_dir: join(site, 'static'), config: {}, extend: { filter: { register }, generator: { register } } });
  const posts = { toArray: () => [{ paxos_playground: { files: {}, needsPlayground: true } }] };
  assert.throws(() => hooks['paxos-playground']({ posts, pages: posts }), IN_THE_WAY);
  const loader = createRequire(import.meta.url)(join(SITE, 'node/markdown/emit-loader.cjs'));
  const resourceQuery = `?${Buffer.from('{}').toString('base64url')}`;
  assert.throws(() => loader.call({ rootContext: site, resourceQuery }), IN_THE_WAY);
});

// @ts-check
// Bundles the glue in www/code with its libraries and the programs in examples/programs, and the classic workers
// that run programs.
//
// node script/site/code.mjs [FOLDER]

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { TARGET } from './browsers.mjs';
import { folder } from './folder.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * The entries in a folder of examples/programs, with the fields of `Entry` in crates/ui/src/state/program/catalog.rs.
 * Each is a JSON file, or a program that ends with them in a comment.
 */
function entries(/** @type {string} */ path) {
  const folder = join(root, 'examples/programs', path),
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

async function bundle(/** @type {string} */ tools) {
  const catalog = { examples: entries('.'), pairs: entries('pairs'), bugs: entries('bugs'), course: entries('course') };
  /** @param {Record<string, string>} renamed */
  const plugin = (renamed = {}) => ({
    name: 'generated',
    setup(/** @type {any} */ build) {
      build.onResolve({ filter: /^catalog$/ }, () => ({ path: 'catalog', namespace: 'generated' }));
      build.onLoad({ filter: /^catalog$/, namespace: 'generated' }, () => ({
        contents: JSON.stringify(catalog),
        loader: 'json',
      }));
      // The build has generated or bundled these.
      build.onResolve(
        { filter: /\/(paxos_program|playground_code|program-engine)\.js$/ },
        (/** @type {{ path: string }} */ { path }) => ({
          path: resolve(folder, renamed[basename(path)] ?? basename(path)),
        }),
      );
    },
  });
  const { build } = createRequire(join(tools, 'package.json'))('esbuild');
  const options = {
    bundle: true,
    minify: true,
    target: TARGET,
    charset: 'utf8',
    legalComments: 'none',
    logLevel: 'warning',
    nodePaths: [join(tools, 'node_modules')],
    plugins: [plugin()],
  };
  await build({
    ...options,
    entryPoints: [join(root, 'www/code/main.js')],
    outfile: join(folder, 'code.js'),
    format: 'esm',
    banner: { js: '/*! With CodeMirror, MIT: https://codemirror.net */' },
  });
  // Firefox has module workers only from version 114.
  const classic = {
    ...options,
    format: 'iife',
    // A worker of another origin starts from a blob, so www/program.js tells it where its script is.
    define: { 'import.meta.url': 'self.scriptURL' },
    banner: {
      js: '/*! With quickjs-emscripten-core, MIT: https://github.com/justjake/quickjs-emscripten */self.scriptURL??=location.href;',
    },
  };
  await build({
    ...classic,
    entryPoints: [join(root, 'www/program-worker.js')],
    outfile: join(folder, 'program-worker-classic.js'),
  });
  // The page's own module has the searches too, so its workers need no second one. They never use `ProgramRun`.
  const plugins = [plugin({ 'paxos_program.js': 'playground_code.js' })];
  await build({
    ...classic,
    plugins,
    entryPoints: [join(root, 'www/code/worker.js')],
    outfile: join(folder, 'code-worker.js'),
    logOverride: { 'import-is-undefined': 'silent' },
  });
  rmSync(join(folder, 'playground_code.js'));
}

const { NPM_BUILD } = process.env;
if (NPM_BUILD) await bundle(NPM_BUILD);
else console.log('Skipping the code editor: its tools were not found in NPM_BUILD, which script/build sets.');

// @ts-check
// Builds the site's JavaScript from www/ and from the bindings that Trunk has generated. www/build.d.ts describes the
// constants that the sources may use.

import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';

import { TARGET } from './browsers.mjs';
import { examples } from './examples.mjs';
import { folder } from './folder.mjs';
import { catalogUrls, directionOf, embedTranslations, labelsIn } from './locales.mjs';
import { WINDOWS } from './openings.mjs';
import { termPatterns } from './questions/terms.mjs';
import { lessons, scenarios } from './scenarios.mjs';
import { MODULES, ROOT, tool } from './tools.mjs';

const esbuild = tool('esbuild');
const WWW = join(ROOT, 'www');

/** The JavaScript module is published as it is written, because users read it and their bundlers minify it. */
const VERBATIM = /^(paxos_playground|check|checker|core|loader|search|program|program-jobs|program-worker)\.js$/;
/** This part of the module needs generated data. Minifying it would remove the comments that users' bundlers read. */
const UNMINIFIED = /^catalogs\.js$/;
/** These also run without `type="module"`. */
const CLASSIC = /^(embed|offline|questions|rescue|sw)\.js$/;
/** These are only parts of other files. */
const UNPUBLISHED = /^(translation|playground_code)\.js$/;

/** @type {(library: string, source: string) => string} A license asks to name the source. */
function credit(library, source) {
  const { version, license } = JSON.parse(readFileSync(join(MODULES, library.toLowerCase(), 'package.json'), 'utf8'));
  return `/*! With ${library} ${version}, ${license}: ${source} */\n`;
}
const QUICKJS = credit('quickjs-emscripten-core', 'https://github.com/justjake/quickjs-emscripten');
// A worker of another origin starts from a blob, so www/program.js tells it where its script is.
const WORKER = 'self.scriptURL??=location.href;';
const BANNERS = new Map([
  ['film.js', credit('Mediabunny', 'https://github.com/Vanilagy/mediabunny')],
  ['gif.js', credit('gifenc', 'https://github.com/mattdesl/gifenc')],
  ['site-search.js', credit('MiniSearch', 'https://github.com/lucaong/minisearch')],
  ['program-engine.js', QUICKJS],
  ['program-worker-classic.js', QUICKJS + WORKER],
  ['code-worker.js', QUICKJS + WORKER],
  ['legacy-checker.js', WORKER],
  ['code.js', '/*! With CodeMirror, MIT: https://codemirror.net */\n'],
  // script/site/offline.mjs fills this line in, since it depends on every other file.
  ['sw.js', 'const BUILD = null, FILES = [];\n'],
]);

/** Routes Yew's DOM changes through www/translation.js. Yew has no hook for them. */
function guardTranslation(/** @type {string} */ bindings) {
  for (const native of ['insertBefore', 'removeChild', 'nodeValue']) {
    const parts = bindings.split(`.${native}`);
    if (parts.length !== 2) throw new Error(`the bindings use ${native} ${parts.length - 1} times instead of once`);
    bindings = parts.join(`.yew${native[0].toUpperCase()}${native.slice(1)}`);
  }
  // The editor's workers use the same bindings, and have no DOM.
  return `if (globalThis.document) {\n${readFileSync(join(WWW, 'translation.js'), 'utf8')}}\n${bindings}`;
}

const minifyStyle = (/** @type {string} */ css) =>
  esbuild.transformSync(css, { loader: 'css', minify: true }).code.trim();

/** @type {[file: RegExp, change: (source: string) => string][]} */
const TRANSFORMS = [
  [/[\\/]playground[-_]\w+\.js$/, guardTranslation],
  [/[\\/]www[\\/]embed\.js$/, source => source.replace(/(?<=const STYLE = `)[^`]+/, minifyStyle)],
  // The parser's debug log is for Node.js, so it never runs in a browser.
  [/[\\/]@lezer[\\/]lr[\\/]dist[\\/]index\.js$/, source => source.replaceAll('if (verbose', 'if (false')],
  // The bindings never load this file, but a user's bundler looks for it.
  [/[\\/]emscripten-module[\w.]*\.mjs$/, source => source.replaceAll('emscripten-module.wasm', 'quickjs.wasm')],
];

/**
 * Returns the plugin that finds the site's files.
 * @param {Record<string, string>} generated the source of each module that is imported as `site:NAME`
 * @param {(name: string) => string | undefined} inline the path of a published file that is bundled instead of imported
 */
const sitePlugin = (generated, inline) => ({
  name: 'site',
  setup(/** @type {any} */ build) {
    /** @typedef {{ path: string, resolveDir: string }} Request */
    build.onResolve({ filter: /^site:/ }, (/** @type {Request} */ { path }) => ({ path, namespace: 'site' }));
    build.onLoad({ filter: /./, namespace: 'site' }, (/** @type {Request} */ { path }) => ({
      contents: `export default ${generated[path.slice('site:'.length)]}`,
    }));
    build.onResolve({ filter: /^\.\.?\// }, (/** @type {Request} */ { path, resolveDir }) => {
      const name = basename(path);
      if (resolve(resolveDir, path) !== join(WWW, name)) return undefined;
      const file = inline(name);
      return file ? { path: file } : { path: `./${name}`, external: true };
    });
    for (const [filter, change] of TRANSFORMS) {
      build.onLoad({ filter }, (/** @type {Request} */ { path }) => ({ contents: change(readFileSync(path, 'utf8')) }));
    }
  },
});

const sourceOf = (/** @type {string} */ name) =>
  existsSync(join(WWW, name)) ? join(WWW, name) : resolve(folder, name);

/** @type {(stem: string) => { bindings: string, wasm: string, bytes: number }} */
const executable = stem => ({
  bindings: `./${stem}.js`,
  wasm: `./${stem}_bg.wasm`,
  bytes: statSync(join(folder, `${stem}_bg.wasm`)).size,
});

/**
 * Writes every script of the site. Returns the source of the entry point, which index.html holds, and the app's files.
 * @param {string[]} tags the languages that have a catalog
 * @param {Record<string, string>} relatives the argument of each `:has()` in the styles, by token
 */
export async function buildScripts(tags, relatives) {
  const names = [...new Set([...readdirSync(WWW), ...readdirSync(folder)])].filter(name => name.endsWith('.js'));
  const app = executable(basename(names.find(name => name.startsWith('playground-')) ?? '', '.js'));
  const byLanguage = (/** @type {(tag: string) => unknown} */ value) =>
    Object.fromEntries(['en', ...tags].map(tag => [tag, value(tag)]));
  const constants = {
    LANGUAGES: ['en', ...tags],
    DIRECTIONS: byLanguage(directionOf),
    SCENARIOS: scenarios.map(({ id }) => id),
    LESSONS: lessons,
    EXECUTABLES: { full: app, embed: executable('playground_embed') },
    WINDOWS: Object.fromEntries(WINDOWS.map(({ name, widest }) => [name, widest])),
    RELATIVES: relatives,
    TRANSLATIONS: embedTranslations(tags),
    SEARCH_FAILURE: byLanguage(tag => labelsIn(tag).failure),
    TERMS: byLanguage(termPatterns),
  };
  const generated = { examples: JSON.stringify(examples()), 'catalog-urls': catalogUrls(tags) };

  /**
   * @param {Record<string, string>} entries the source of each file
   * @param {{ format: string, minify?: boolean, define?: object }} options
   * @param {(name: string) => string | undefined} inline
   * @returns {Promise<{ path: string, text: string }[]>}
   */
  async function build(entries, options, inline = () => undefined) {
    const define = Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, JSON.stringify(value)]));
    const { outputFiles } = await esbuild.build({
      entryPoints: Object.entries(entries).map(([name, source]) => ({ in: source, out: basename(name, '.js') })),
      absWorkingDir: ROOT,
      outdir: resolve(folder),
      write: false,
      allowOverwrite: true,
      bundle: true,
      minify: true,
      target: TARGET,
      charset: 'utf8',
      legalComments: 'none',
      logLevel: 'warning',
      // The editor's worker never uses `ProgramRun`, which its bindings lack.
      logOverride: { 'import-is-undefined': 'silent' },
      nodePaths: [MODULES],
      plugins: [sitePlugin(generated, inline)],
      ...options,
      define: { ...define, ...options.define },
    });
    return outputFiles;
  }
  const sources = (/** @type {(name: string) => boolean} */ test) =>
    Object.fromEntries(names.filter(test).map(name => [name, sourceOf(name)]));
  const isModule = (/** @type {string} */ name) =>
    ![VERBATIM, UNMINIFIED, CLASSIC, UNPUBLISHED].some(kind => kind.test(name));
  // Firefox has module workers only from version 114, so these hold all that they import.
  const worker = { format: 'iife', define: { 'import.meta.url': 'self.scriptURL' } };
  const workers = {
    'program-worker-classic.js': join(WWW, 'program-worker.js'),
    'legacy-checker.js': join(WWW, 'checker.js'),
  };
  const [[entry], ...outputs] = await Promise.all([
    build({ 'start.js': join(WWW, 'start/main.js') }, { format: 'iife' }),
    build({ ...sources(isModule), 'code.js': join(WWW, 'code/main.js') }, { format: 'esm' }),
    build(
      sources(name => CLASSIC.test(name)),
      { format: 'iife' },
    ),
    build(
      sources(name => UNMINIFIED.test(name)),
      { format: 'esm', minify: false },
    ),
    build(workers, worker, sourceOf),
    // The page's own executable has the searches too, so the editor's workers need no second one.
    build({ 'code-worker.js': join(WWW, 'code/worker.js') }, worker, name =>
      sourceOf(name === 'paxos_program.js' ? 'playground_code.js' : name),
    ),
  ]);
  for (const { path, text } of outputs.flat()) writeFileSync(path, (BANNERS.get(basename(path)) ?? '') + text);
  for (const name of names.filter(name => VERBATIM.test(name))) copyFileSync(join(WWW, name), join(folder, name));
  rmSync(join(folder, 'playground_code.js'));
  return { entry: entry.text.trim(), app };
}

// @ts-check
// Fails if the built site uses a feature that one of the oldest supported browsers lacks, according to MDN's
// compatibility data. It matches names, so it misses a new member that shares its name with an old one.
//
// node script/checks/browsers.mjs FOLDER

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

import { OLDEST, TARGET } from '../site/browsers.mjs';
import { folder } from '../site/folder.mjs';

const { NPM_BUILD = '', NPM_TEST = '' } = process.env;
const esbuild = createRequire(join(NPM_BUILD, 'package.json'))('esbuild');
const data = createRequire(join(NPM_TEST, 'package.json'))('@mdn/browser-compat-data');

/** Newer features that the site may use, by the reason why. */
const ALLOWED = new Set(
  Object.values({
    'www/legacy.js supplies it': 'has',
    'only the look differs without it': `scrollbar-color scrollbar-gutter scrollbar-width text-wrap hanging-punctuation
    overflow-anchor forced-color-adjust print-color-adjust:exact -webkit-touch-callout break-after:avoid page
    font-family:ui-monospace`,
    'each browser has one of them':
      '-webkit-slider-thumb -moz-range-thumb -webkit-progress-bar -webkit-progress-value -moz-progress-bar',
    'the code tests for it first':
      'adoptedStyleSheets checkVisibility replaceSync DecompressionStream isReloadNavigation saveData setImmediate',
    'video export tests for VideoEncoder first': `VideoEncoder isConfigSupported EncodedVideoChunk EncodedAudioChunk
    OffscreenCanvas VideoFrame fullRange copyTo codedWidth codedHeight colorSpace transferToFixedLength aspectRatio
    frameRate encodeQueueSize resize`,
    'an old feature has the same name': 'colorScheme error grow mediaType pause setStatus',
    'the bindings of QuickJS supply it': 'dispose',
    'only Node.js runs it': 'createContext',
    'Mediabunny has a field of that name': 'sampleCount',
  }).flatMap(names => names.split(/\s+/)),
);

/** CodeMirror tests for the new ones among these names, and the others are its own. */
const IN_CODEMIRROR = new Set(
  `editContext updateSelection targetTouches getComposedRanges updateRangeStart updateRangeEnd rangeStart
  rangeEnd updateCharacterBounds getTextFormats underlineStyle underlineThickness updateSelectionBounds updateText isInputPending
  timeRemaining captureStackTrace requestIdleCallback cancelIdleCallback minWidth minHeight marginLeft marginRight marginTop
  marginBottom getViewport addElement closedBy isError getName move scrollParent`.split(/\s+/),
);

/** The WebAssembly extensions that all of the oldest browsers have. */
const WASM = [
  'bulk-memory',
  'multivalue',
  'mutable-globals',
  'nontrapping-float-to-int',
  'reference-types',
  'sign-ext',
];

/**
 * @typedef {{ version_added: string | false, version_removed?: string, flags?: unknown }} Support
 * @typedef {{ __compat?: { support: Record<string, Support | Support[]> } }} Feature
 */

/**
 * Returns whether all of the oldest browsers have a feature, possibly with a prefix.
 * @param {Feature} feature
 */
function isSupported({ __compat }) {
  return Object.entries(OLDEST).every(([browser, oldest]) =>
    [__compat?.support[browser] ?? []]
      .flat()
      .some(
        ({ version_added: added, version_removed: removed = 'Infinity', flags }) =>
          added && !flags && Number(added.replace('≤', '')) <= oldest && Number(removed) > oldest,
      ),
  );
}

/**
 * Returns the names in these groups of features that are not supported in any of them.
 * @param {Record<string, Feature>[]} groups
 */
function tooNew(...groups) {
  const all = groups
    .flatMap(group => Object.entries(group))
    .filter(([, feature]) => feature.__compat)
    .map(([name, feature]) => ({ name: name.replace(/_static$/, ''), supported: isSupported(feature) }));
  const names = new Set(all.map(({ name }) => name));
  for (const { name, supported } of all) if (supported) names.delete(name);
  return names;
}

const {
  api,
  css,
  javascript: { builtins },
} = data;
const GLOBALS = tooNew(api, builtins);
const MEMBERS = tooNew(api, ...Object.values(api), builtins, ...Object.values(builtins));
const BUILT_IN_MEMBERS = tooNew(...Object.values(builtins));
const PROPERTIES = tooNew(css.properties);
const FUNCTIONS = tooNew(css.types, ...Object.values(css.types), css.selectors);
const SELECTORS = tooNew(css.selectors);
const RULES = tooNew(css['at-rules']);
// The data lists these units by family, not by name.
const UNITS = new Set([
  ...tooNew(css.types.length),
  ...['dv', 'sv', 'lv', 'cq'].flatMap(family => [`${family}h`, `${family}w`]),
]);
const KEYWORDS = new Map(Object.entries(css.properties).map(([name, values]) => [name, tooNew(values)]));

/** @type {(text: string, pattern: RegExp, names?: Set<string>) => string[]} */
const used = (text, pattern, names) =>
  [...text.matchAll(pattern)].map(([, name]) => name).filter(name => names?.has(name));

/** @param {string} source */
function inStyle(source) {
  // What a feature query guards may be newer.
  const style = source.replace(/@supports[^{]*\{(?:[^{}]*\{[^{}]*\})*\s*\}/g, '');
  const declarations = [...style.matchAll(/[{;]\s*([\w-]+)\s*:([^;{}]*)(?=[;}])/g)];
  return [
    ...declarations.flatMap(([, property, value]) =>
      PROPERTIES.has(property)
        ? [property]
        : [
            ...used(value, /(?<![\w-])([a-z][\w-]*)/g, KEYWORDS.get(property)).map(keyword => `${property}:${keyword}`),
            ...used(value, /([\w-]+)\(/g, FUNCTIONS),
            ...used(value, /\b\d+([a-z]+)\b/g, UNITS),
          ],
    ),
    ...used(style, /:([\w-]+)(?=[^;{}]*\{)/g, SELECTORS),
    ...used(style, /@([\w-]+)/g, RULES),
  ];
}

/** @param {string} script */
function inScript(script) {
  // esbuild distrusts `\p{…}` in every browser that lacks the newest Unicode properties.
  const supported = { 'regexp-unicode-property-escapes': true };
  /** @param {string | string[]} target */
  const compiled = target => esbuild.transformSync(script, { target, supported, minifyWhitespace: true }).code;
  const code = compiled('esnext');
  return [
    ...(code === compiled(TARGET) ? [] : ['syntax that esbuild would lower']),
    ...(code.match(/\(\?<[=!]/g) ?? []),
    ...used(code, /\bnew ([A-Z]\w+)/g, GLOBALS),
    ...used(code, /\b([A-Z]\w+)\./g, GLOBALS),
    ...used(code, /\.([a-z]+[A-Z]\w+)/g, MEMBERS),
    ...used(code, /\b([a-z]+[A-Z]\w+)\(/g, MEMBERS),
    // Browser interfaces use too many plain words, such as `run` and `seek`, to match those by name.
    ...used(code, /\.([a-z]+)\(/g, BUILT_IN_MEMBERS),
  ];
}

/** @param {string} file */
function inWasm(file) {
  const options = [file, '--quiet', '--mvp-features', ...WASM.map(name => `--enable-${name}`)];
  const { status, stderr } = spawnSync('wasm-opt', options, { encoding: 'utf8' });
  return status === 0 ? [] : [`WebAssembly that wasm-opt rejects: ${stderr?.slice(0, 200)}`];
}

/** @param {string} file */
function inFile(file) {
  if (file.endsWith('.wasm')) return inWasm(file);
  const text = readFileSync(file, 'utf8');
  if (file.endsWith('.css')) return inStyle(text);
  if (file.endsWith('.js')) return inScript(text);
  return [...text.matchAll(/<(script|style)\b(?![^>]*json)[^>]*>([^]*?)<\/\1>/g)].flatMap(([, tag, inside]) =>
    tag === 'style' ? inStyle(inside) : inScript(inside),
  );
}

// The manual's scripts and styles are mdBook's, and its text needs none of them.
const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
  name => /\.(css|html|js|svg|wasm)$/.test(name) && !/^(node|manual)\//.test(name),
);
for (const name of names) {
  const features = new Set(
    inFile(join(folder, name)).filter(
      feature => !ALLOWED.has(feature) && !(name === 'code.js' && IN_CODEMIRROR.has(feature)),
    ),
  );
  if (features.size === 0) continue;
  console.error(`error: ${name} uses what one of ${TARGET.join(', ')} lacks: ${[...features].join(', ')}`);
  process.exitCode = 1;
}
if (process.exitCode)
  console.error('Avoid each feature, or give it a fallback and add it to ALLOWED in script/checks/browsers.mjs.');
else console.log(`ok    ${names.length} files need nothing newer than ${TARGET.join(', ')}`);

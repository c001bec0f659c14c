// @ts-check
// Usage: node function-order.mjs WASM_OPT --output=FILE ARGUMENT…
//
// Runs wasm-opt, and then puts similar functions next to each other. gzip looks back only 32 KB, so this saves about 3%
// of a download. wasm-opt can sort functions by name, so each gets its place as its name.

import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync } from 'node:fs';

import { Reader, encodeName, leb128, sectionOf, withSize } from './wasm.mjs';

/** The lengths of the *grams*, the sequences of bytes by which functions are compared. A long match counts twice. */
const GRAM_LENGTHS = [5, 8];
/** A gram that is in more functions than this says nothing about their similarity. */
const MAX_HOLDERS = 1_000;
/** The next function is the one most similar to this many bytes before it. */
const WINDOW = 28_000;
/** Added to each function's size, so that a tiny one is not placed for a single shared gram. */
const OVERHEAD = 200;
const CODE_SECTION = 10;

/** @type {(module: Buffer) => Buffer[]} */
function bodiesOf(module) {
  const reader = new Reader(sectionOf(module, CODE_SECTION).content);
  return Array.from({ length: reader.number() }, () => reader.sized());
}

/** @type {(body: Buffer) => string[]} */
function gramsOf(body) {
  const text = body.toString('latin1');
  const ofLength = (/** @type {number} */ length) =>
    Array.from({ length: text.length - length + 1 }, (_, at) => text.slice(at, at + length));
  return [...new Set(GRAM_LENGTHS.flatMap(ofLength))];
}

/**
 * Returns the place of each function.
 * @type {(bodies: Buffer[]) => number[]}
 */
function placesOf(bodies) {
  const grams = bodies.map(gramsOf);
  /** @type {Map<string, { holders: number[], inWindow: number }>} */
  const uses = new Map();
  for (const [index, own] of grams.entries()) {
    for (const gram of own) {
      const use = uses.get(gram) ?? { holders: [], inWindow: 0 };
      use.holders.push(index);
      uses.set(gram, use);
    }
  }
  // For each function, how much it shares with the window. Rare grams weigh more.
  const shared = new Float64Array(bodies.length);
  /** @type {number[]} */
  const window = [];
  let bytes = 0;
  const count = (/** @type {number} */ index, /** @type {1 | -1} */ change) => {
    bytes += change * bodies[index].length;
    for (const gram of grams[index]) {
      const use = uses.get(gram);
      if (!use || use.holders.length > MAX_HOLDERS) continue;
      const step = Math.sign(use.inWindow + change) - Math.sign(use.inWindow);
      use.inWindow += change;
      if (step === 0) continue;
      for (const holder of use.holders) shared[holder] += step / Math.sqrt(use.holders.length);
    }
  };
  const sizes = bodies.map(body => body.length + OVERHEAD);
  const left = [...bodies.keys()];
  const places = bodies.map(() => 0);
  for (const place of bodies.keys()) {
    const next = left.reduce((best, other) =>
      shared[other] / sizes[other] > shared[best] / sizes[best] ? other : best,
    );
    left.splice(left.indexOf(next), 1);
    places[next] = place;
    window.push(next);
    count(next, 1);
    while (bytes > WINDOW && window.length > 1) count(window.shift() ?? next, -1);
  }
  return places;
}

/** Returns the section that names the functions after the first `imports` by their places. */
function nameSection(/** @type {number} */ imports, /** @type {number[]} */ places) {
  const entries = places.flatMap((place, index) => [...leb128(imports + index), ...encodeName(String(1e6 + place))]);
  return Buffer.from([0, ...withSize([...encodeName('name'), 1, ...withSize([...leb128(places.length), ...entries])])]);
}

const [wasmOpt, output, ...options] = process.argv.slice(2);
execFileSync(wasmOpt, [output, ...options], { stdio: 'inherit' });
const file = output.replace('--output=', '');
const module = readFileSync(file);
const imports = WebAssembly.Module.imports(new WebAssembly.Module(module)).filter(({ kind }) => kind === 'function');
appendFileSync(file, nameSection(imports.length, placesOf(bodiesOf(module))));
const features = options.filter(option => option.startsWith('--enable-'));
// Without these levels, wasm-opt would write the code less compactly than it has read it.
const levels = ['--optimize-level=2', '--shrink-level=2'];
execFileSync(wasmOpt, [output, file, ...features, ...levels, '--reorder-functions-by-name'], { stdio: 'inherit' });

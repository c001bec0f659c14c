// Makes a table of what script/bench has measured, and puts it into docs/benchmarks.md between its marks.
//
// node script/benchmarks/table.mjs [--write] PART FOLDER
//
// FOLDER has what the programs printed: PART.this.1, PART.this.2, …, and PART.other.1, … of the commit AGAINST.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus, totalmem } from 'node:os';
import { join } from 'node:path';

const DOCUMENT = process.env.BENCHMARKS ?? 'docs/benchmarks.md';
/** The parts that have no table in the document. For any other, a missing mark is an error. */
const PRINTED_ONLY = ['simulation', 'linearizability', 'seek', 'wasm', 'embeds', 'lighthouse'];
const write = process.argv[2] === '--write';
const [part, folder] = process.argv.slice(write ? 3 : 2);

const grouped = number => String(number).replace(/\B(?=(\d{3})+$)/g, ',');
const threads = count => (count === '1' ? '1 thread' : `${count} threads`);
const millions = number => (number / 1e6).toFixed(2);

/** A row is what was measured, and its values by their columns, as they were printed. */
const row = (what, values) => ({ what, values });
const spread = ([, what, median, p95, longest]) => row(what, { 'median, ms': median, 'p95, ms': p95, 'longest, ms': longest });

const SPREADS = [[/^(.+): median ([\d.]+), p95 ([\d.]+), longest ([\d.]+) ms$/, spread]];

/** For each part: what a line of it looks like, and the row that it is. A heading may come before some rows. */
const LINES = {
  checker: [
    [/^ *(\d+) +(\d+) +(\d+) +(\S+) +(\d+) \| +(\d+) +(\d+) \| +([\d.]+) +([\d.]+) +([\d.]+)/,
      ([, a, v, b, property, count, states, depth, seconds, rate, bytes]) =>
        row(`${a}, ${v}, ${b}: ${grouped(states)} states, depth ${depth}, ${property}, ${threads(count)}`,
          { seconds, 'million states/s': rate, 'bytes/state': bytes })],
    [/^ *(lease|reconfiguration) \| +(\d+) +\| +([\d.]+) +([\d.]+) +([\d.]+)/,
      ([, model, states, seconds, rate, bytes]) =>
        row(`${model}: ${grouped(states)} states`, { seconds, 'million states/s': rate, 'bytes/state': bytes })],
    [/^ *(a plain search|Multi-Paxos|stateright) \| +(\d+) +\| +([\d.]+) +([\d.]+)/,
      ([, who, states, seconds, rate]) => row(`${who}: ${grouped(states)} states`, { seconds, 'million states/s': rate })],
  ],
  simulation: [
    [/^ *(\d+) +(on|off) +(\d+) +\d+$/,
      ([, events, monitor, rate]) => row(`${grouped(events)} events a run${monitor === 'on' ? '' : ', invariants not watched'}`,
        { 'million events/s': millions(rate) })],
  ],
  linearizability: [
    [/^ *(\d+) +(\w+) +\d+ +(\w+) +([\d.]+)$/,
      ([, clients, run, verdict, median]) => row(`${clients} clients, ${run} run`, { verdict, 'median, ms': median })],
  ],
  traces: [
    [/^(.+): ([\d.]+) s, (\d+) MB, exit (\w+)$/, ([, what, seconds, memory, status]) => row(what, { seconds, 'peak MB': memory, 'exit status': status })],
  ],
  seek: [
    [/^(\w+): (\S+) processes, (\d+) events/, ([, name, , events], now) => { now.heading = `${name}, ${grouped(events)} events`; }],
    [/^ +memory ([\d.]+) MiB by estimate/, ([, memory], now) => row(`${now.heading}: memory`, { MiB: memory })],
    [/^ +(.+?) +p50 +([\d.]+) ms +p95 +([\d.]+) ms +max +([\d.]+) ms/,
      ([all, what, ...times], now) => spread([all, `${now.heading}: ${what}`, ...times])],
  ],
  wasm: [
    [/(\d+) events a run, monitor +(on|off): +(\d+) events\/s/,
      ([, events, monitor, rate]) => row(`${grouped(events)} events a run${monitor === 'on' ? '' : ', invariants not watched'}`,
        { 'million events/s': millions(rate) })],
    [/(\d+) events: seek p50 ([\d.]+) ms, p95 ([\d.]+) ms, max ([\d.]+) ms; ([\d.]+) MiB/,
      ([, events, median, p95, longest, memory]) => row(`${grouped(events)} events: seek to a time`,
        { 'median, ms': median, 'p95, ms': p95, 'longest, ms': longest, MiB: memory })],
  ],
  size: [
    [/^(.+): (\d+) raw, (\d+) gzip$/, ([, what, raw, gzip]) => row(what, { raw: grouped(raw), 'gzip -9': grouped(gzip) })],
  ],
  opening: [
    [/^(.+): response (\d+), lesson (\d+), interactive (\d+) ms, shift ([\d.]+)$/,
      ([, what, response, lesson, interactive, shift]) => row(what, {
        'response, ms': response, 'lesson shown, ms': lesson, 'interactive, ms': interactive, 'layout shift': shift,
      })],
  ],
  frames: [
    [/^(.+), ([\d ]+) messages in flight: (\d+) frames\/s, script a frame: median ([\d.]+) ms, p95 ([\d.]+) ms, longest ([\d.]+) ms(?:, (\d+) MB)?/,
      ([, what, counts, frames, median, p95, longest, memory]) => row(what, {
        'messages in flight': String(Math.round(counts.split(' ').reduce((sum, one) => sum + Number(one), 0) / counts.split(' ').length)),
        'frames/s': frames, 'median, ms': median, 'p95, ms': p95, 'longest, ms': longest, ...memory && { 'renderer, MB': memory },
      })],
  ],
  tab: [
    [/^(\S+) +(\d+) +(\d+) \| +([\d.]+) +([\d.]+) +([\d.]+)/,
      ([, property, states, depth, seconds, rate, bytes]) => row(`${property}: ${grouped(states)} states, depth ${depth}`,
        { seconds, 'million states/s': rate, 'bytes/state': bytes })],
    [/^(playing[ a-z]*): +([\d.]+) frames\/s, between frames: median ([\d.]+) ms, p95 ([\d.]+) ms, longest ([\d.]+) ms/,
      ([, what, frames, median, p95, longest]) => row(what, { 'frames/s': frames, 'median, ms': median, 'p95, ms': p95, 'longest, ms': longest })],
  ],
  embeds: [
    [/^at 1.6 Mbit\/s, (.*) after (\d+) ms/, ([, what, took]) => row(`at 1.6 Mbit/s and 150 ms latency: ${what}`, { measured: `${took} ms` })],
    [/^the first of ten is there after (\d+) ms/, ([, took]) => row('the first of ten is there', { measured: `${took} ms` })],
    [/^with ten (.*): tasks ([\d.]+) %, script ([\d.]+) %/,
      ([, when, tasks, script]) => row(`ten ${when}: main thread at work; of that script`, { measured: `${tasks} %; ${script} %` })],
    [/^memory of the browser: ([\d.]+) MiB without, ([\d.]+) MiB with one, ([\d.]+) MiB with ten loaded: ([\d.]+) MiB/,
      ([, none, one, ten, each]) => row('memory of the browser without, with one, with ten; each further one',
        { measured: `${none}, ${one}, ${ten} MiB; ${each} MiB` })],
  ],
  figures: [[/^(.+): ([\d.]+) (bytes|ms)$/, ([, what, number, unit]) => row(what, { measured: `${grouped(number)} ${unit}` })]],
  posts: [[/^(.+?): (.+) \| (.*)$/, ([, what, figures, mermaid]) => row(what, { figures, Mermaid: mermaid })]],
  editor: SPREADS,
  text: SPREADS,
  programs: [
    [/^(.+): ([\d.]+) s(?:, (\d+) MB)?$/, ([, what, seconds, memory]) => row(what, { seconds, ...memory && { 'peak MB': memory } })],
    [/^(.+): (\d+) steps\/s$/, ([, what, rate]) => row(what, { 'steps/s': grouped(rate) })],
  ],
  bugs: [[/^(.+): found (\d+ of \d+), steps (\d+), length (\d+), longest (\d+)$/, ([, bug, found, steps, length, longest]) =>
    row(bug, { found, ...!found.startsWith('0') && { 'median steps': grouped(steps), 'median length': length, longest } })]],
  lighthouse: [
    [/^(phone|desktop|lesson|article|log) +(\d+) (\d+) (\d+) (\d+) +LCP ([\d.]+)\s*s, TBT ([\d.,]+)\s*ms, CLS ([\d.]+)/,
      ([, what, performance, accessibility, practices, seo, largest, blocked, shift]) => row(what, {
        performance, accessibility, 'best practices': practices, SEO: seo, 'LCP, s': largest, 'TBT, ms': blocked, CLS: shift,
      })],
  ],
};

/** What one run has printed, in rows. */
function read(file) {
  const now = {}, rows = [];
  for (const line of readFileSync(join(folder, file), 'utf8').split('\n')) {
    for (const [pattern, make] of LINES[part]) {
      const found = pattern.exec(line);
      const made = found && make(found, now);
      if (made) rows.push(made);
    }
  }
  if (rows.length === 0) throw new Error(`${file}: no line matches the output format of ${part}`);
  return rows;
}

/** All runs of a side: for each row and column what was measured, in the order of the first run. */
function side(name) {
  const rows = new Map();
  for (const file of readdirSync(folder).filter(file => file.startsWith(`${part}.${name}.`)).sort()) {
    for (const { what, values } of read(file)) {
      const known = rows.get(what) ?? {};
      for (const [column, value] of Object.entries(values)) (known[column] ??= []).push(value);
      rows.set(what, known);
    }
  }
  return rows;
}

const number = text => Number(text.replaceAll(',', ''));
/** The lowest and the highest; all of them where they are no numbers. */
function range(values) {
  if (!values) return '';
  if (values.some(value => Number.isNaN(number(value)))) return [...new Set(values)].join(' / ');
  const sorted = [...values].sort((a, b) => number(a) - number(b));
  const [low, high] = [sorted[0], sorted[sorted.length - 1]];
  return low === high ? low : `${low} to ${high}`;
}

const { SOURCES: here = 'sources', AGAINST: against, LOAD: load, RUST: rust, CHROMIUM: chromium } = process.env;

const ours = side('this');
const theirs = against ? side('other') : null;
const columns = [...new Set([...ours.values()].flatMap(Object.keys))];
const whats = [...new Set([...(theirs?.keys() ?? []), ...ours.keys()])];
const headings = theirs ? columns.flatMap(column => [`${column}: ${against}`, here]) : columns;
const cells = what => columns.flatMap(column => {
  const mine = range(ours.get(what)?.[column]);
  return theirs ? [range(theirs.get(what)?.[column]), mine] : [mine];
});
const system = process.platform !== 'linux' ? process.platform : readFileSync('/etc/os-release', 'utf8').match(/^PRETTY_NAME="(.*)"/m)?.[1];
const runs = readdirSync(folder).filter(file => file.startsWith(`${part}.this.`)).length;
const told = [
  `${new Date().toISOString().slice(0, 10)}, ${here}${theirs ? ` and ${against} in turn` : ''}`,
  runs === 1 ? 'one run' : `${runs} runs`,
  `${cpus()[0].model.trim()}, ${cpus().length} cores, ${Math.round(totalmem() / 2 ** 30)} GiB`,
  system, rust && `Rust ${rust}`, chromium && `Chromium ${chromium}, headless`, load && `load average before: ${load}`,
].filter(Boolean).join('; ');

const table = [
  `Measured ${told}.`, '',
  `| what | ${headings.join(' | ')} |`,
  `|---|${'---|'.repeat(headings.length)}`,
  ...whats.map(what => `| ${what} | ${cells(what).join(' | ')} |`),
].join('\n');
console.log(table);

if (write && !PRINTED_ONLY.includes(part)) {
  const [begin, end] = [`<!-- script/bench ${part} -->\n`, '<!-- end -->'];
  const text = readFileSync(DOCUMENT, 'utf8');
  const from = text.indexOf(begin) + begin.length;
  const to = text.indexOf(end, from);
  if (from < begin.length || to < 0) throw new Error(`${DOCUMENT} must have ${begin.trim()} and ${end} to mark where the table goes`);
  writeFileSync(DOCUMENT, `${text.slice(0, from)}\n${wrapped(table)}\n\n${text.slice(to)}`);
}

/** Its first line, which is prose, in lines of at most 120 characters. */
function wrapped(text) {
  const [first, ...others] = text.split('\n');
  const lines = [''];
  for (const word of first.split(' ')) {
    const line = lines.pop();
    if (line && line.length + 1 + word.length > 120) lines.push(line, word);
    else lines.push(line ? `${line} ${word}` : word);
  }
  return [...lines, ...others].join('\n');
}

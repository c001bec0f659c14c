// Reports the download sizes of the built site (gzip -9), and fails if one exceeds its budget.
//
// node script/site/budget.mjs FOLDER            everything that has a budget
// node script/site/budget.mjs FOLDER FILE…      these files, as a first visit

import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

const BUDGETS = [
  ['a first visit', 42_000, /^(index\.html|(style|sandbox|log|front)-.+\.css|(rescue|offline|sw)\.js|icon\.svg)$/],
  ['the app, loaded on first interaction', 1_000_000, /^playground-[0-9a-f]+(\.js|_bg\.wasm)$/],
  ['a minimal embed, until ready', 700_000, /^(index\.html|(style|sandbox|log|front)-.+\.css|(rescue|offline|embed)\.js|playground_embed(\.js|_bg\.wasm))$/],
  ['the scenarios that are not lessons, loaded when one is needed', 25_000, /^library\.json$/],
  ['the lessons, loaded by the editor for a link that is based on one', 15_000, /^lessons\.json$/],
  ['Chinese', 51_000, /^(locales\/zh\.playground\.txt|(i18n|front-language)\.js)$/],
  ['Chinese for the scenarios that are not lessons', 25_000, /^locales\/zh\.scenarios\.txt$/],
  ['the model checker, loaded on first check', 540_000, /^(paxos_check(\.js|_bg\.wasm)|(checker|check|loader|search|team|team-member)\.js)$/],
  ['the core module, loaded on first export or diagram', 800_000, /^(paxos_core(\.js|_bg\.wasm)|(conform|paxos_trace|trace-input|core|loader|catalogs|paxos_playground)\.js)$/],
  ['trace validation, loaded with the first trace', 670_000, /^(paxos_trace(\.js|_bg\.wasm)|(conform|trace-input|loader)\.js)$/],
  ['the JavaScript engine, loaded with a program', 300_000, /^(quickjs\.wasm|program-engine\.js)$/],
  ['the code editor with the engine', 500_000, /^(code\.(js|css)|code-worker\.js|quickjs\.wasm)$/],
  ['the editor, until its first verdict', 1_780_000, /^(index\.html|(style|sandbox|log|front)-.+\.css|(rescue|offline)\.js|code\.(js|css)|code-worker\.js|(quickjs|playground_code_bg)\.wasm)$/],
  ['the embed script and preview', 8_000, /^(embed\.js|preview\.svg)$/],
  ['the article', 20_000, /^paxos-explained\./],
  ['the Multi-Paxos article', 8_000, /^paxos-log\./],
];

/** The most bytes in the packed npm package. */
const PACKAGE = 10_000_000;

const [folder, ...visited] = process.argv.slice(2);
const weighed = visited.length ? [[BUDGETS[0][0], BUDGETS[0][1], visited]]
  : BUDGETS.map(([what, most, files]) => [what, most, readdirSync(folder, { recursive: true }).filter(name => files.test(name))]);
for (const [what, most, names] of weighed) {
  const bytes = names.reduce((sum, name) => sum + execFileSync('gzip', ['-9c', join(folder, name)], { maxBuffer: Infinity }).length, 0);
  const right = names.length > 0 && bytes <= most;
  console.log(`${right ? 'ok   ' : 'over '} ${what}: ${bytes} of ${most} bytes`);
  if (!right) process.exitCode = 1;
}
if (!visited.length) {
  const [{ size }] = JSON.parse(execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], { cwd: folder, encoding: 'utf8' }));
  console.log(`${size <= PACKAGE ? 'ok   ' : 'over '} the npm package: ${size} of ${PACKAGE} bytes`);
  if (size > PACKAGE) process.exitCode = 1;
}

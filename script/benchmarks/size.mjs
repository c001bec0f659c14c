// Says what the files of a built site weigh, in the groups in which they are waited for: node script/benchmarks/size.mjs FOLDER

import { execFileSync } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const GROUPS = [
  ['the playground: WebAssembly', /^playground-[0-9a-f]+_bg\.wasm$/],
  ['its JavaScript bindings', /^playground-[0-9a-f]+\.js$/],
  ['styles', /^(style|sandbox|log|front)-.+\.css$/],
  ['rescue.js, offline.js, sw.js, index.html, icon', /^((rescue|offline|sw)\.js|index\.html|icon\.svg)$/],
  ['everything on a first visit', /^(index\.html|(style|sandbox|log|front)-.+\.css|(rescue|offline|sw)\.js|icon\.svg)$/],
  ['on first interaction: the playground', /^playground-[0-9a-f]+(\.js|_bg\.wasm)$/],
  ['a minimal embed, until ready', /^(index\.html|(style|sandbox|log|front)-.+\.css|(rescue|offline|embed)\.js|playground_embed(\.js|_bg\.wasm))$/],
  ['when one is needed: the scenarios that are not lessons', /^library\.json$/],
  ['in the editor, for a link that is based on one: the lessons', /^lessons\.json$/],
  ['on the first check: the model checker and its worker', /^(paxos_check(\.js|_bg\.wasm)|(checker|check|loader|search|team|team-member)\.js)$/],
  ['on the first export or diagram: the core module', /^(paxos_core(\.js|_bg\.wasm)|(conform|paxos_trace|trace-input|core|loader|paxos_playground)\.js)$/],
  ['on the first trace: trace validation', /^(paxos_trace(\.js|_bg\.wasm)|(conform|trace-input|loader)\.js)$/],
  ['with a program: the engine, and the simulator and checker for programs', /^(quickjs\.wasm|paxos_program(\.js|_bg\.wasm)|program(-\w+)?\.js)$/],
  ['the code editor with the engine', /^(code\.(js|css)|code-worker\.js|quickjs\.wasm)$/],
  ['the editor, until its first verdict', /^(index\.html|(style|sandbox|log|front)-.+\.css|(rescue|offline)\.js|code\.(js|css)|code-worker\.js|(quickjs|playground_code_bg)\.wasm)$/],
  ['for embedding: embed.js, preview.svg', /^(embed\.js|preview\.svg)$/],
  ['the article', /^paxos-explained\./],
  ['Chinese', /^(locales\/zh\.playground\.txt|(i18n|front-language)\.js)$/],
  ['Chinese for the scenarios that are not lessons', /^locales\/zh\.scenarios\.txt$/],
];

const folder = process.argv[2];
for (const [what, files] of GROUPS) {
  const paths = readdirSync(folder, { recursive: true }).filter(name => files.test(name)).map(name => join(folder, name));
  if (paths.length === 0) throw new Error(`${folder} has no files for: ${what}`);
  const raw = paths.reduce((sum, path) => sum + statSync(path).size, 0);
  const gzip = paths.reduce((sum, path) => sum + execFileSync('gzip', ['-9c', path], { maxBuffer: 1 << 26 }).length, 0);
  console.log(`${what}: ${raw} raw, ${gzip} gzip`);
}

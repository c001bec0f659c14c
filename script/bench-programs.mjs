// @ts-check
// Checks Paxos as a program, with the command and in Chromium, and prints how long that takes.
//
// node script/bench-programs.mjs COMMAND

import { readFileSync } from 'node:fs';

import { address, ask, close, inWindow, run } from './bench-browser.mjs';
import { measure } from './bench-process.mjs';

const FILE = 'examples/programs/paxos.js';

/**
 * @template {{ seconds: number }} T
 * @param {() => Promise<T>} once
 */
async function median(once) {
  const runs = [await once(), await once(), await once()];
  return runs.sort((a, b) => a.seconds - b.seconds)[1];
}

try {
  for (const proposals of [2, 3]) {
    const { seconds, bytes, status } = await median(() => measure(process.argv[2], ['check', FILE, '--proposals', String(proposals)]));
    if (status !== 0) throw new Error(`the check exits with ${status}`);
    console.log(`${proposals} proposals, natively: ${seconds.toFixed(2)} s, ${Math.round(bytes / 1e6)} MB`);
  }
  await inWindow(async (/** @type {string} */ window) => {
    await ask('POST', `${window}/url`, { url: `${address}paxos-explained.css` });
    for (const proposals of [2, 3]) {
      const { seconds, verdict } = await median(() => run(window, `const done = arguments[0], begun = performance.now();
        import('${address}program.js')
          .then(({ checkProgram }) => checkProgram(${JSON.stringify(readFileSync(FILE, 'utf8'))}, { proposals: ${proposals} }))
          .then(({ verdict }) => done({ verdict, seconds: (performance.now() - begun) / 1000 }), error => done({ verdict: String(error) }));`));
      if (verdict !== 'holds') throw new Error(verdict);
      console.log(`${proposals} proposals, in a tab: ${seconds.toFixed(2)} s`);
    }
  });
} finally {
  close();
}

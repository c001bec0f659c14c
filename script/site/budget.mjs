// @ts-check
// Reports the download sizes of the built site (gzip -9), and fails if one exceeds its budget in downloads.mjs.
//
// node script/site/budget.mjs FOLDER            every download, and the npm package
// node script/site/budget.mjs FOLDER FILE…      these files, as a first visit

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { DOWNLOADS, FIRST_VISIT, gzipSize, PACKAGE_BUDGET, pathsOf } from './downloads.mjs';

/** @type {(download: { what: string, budget?: number }, bytes: number) => void} */
function report({ what, budget }, bytes) {
  if (budget === undefined) return console.log(`      ${what}: ${bytes} bytes`);
  console.log(`${bytes <= budget ? 'ok   ' : 'over '} ${what}: ${bytes} of ${budget} bytes`);
  if (bytes > budget) process.exitCode = 1;
}

const [folder, ...visited] = process.argv.slice(2);
if (visited.length > 0) {
  report(FIRST_VISIT, gzipSize(visited.map(name => join(folder, name))));
} else {
  for (const download of DOWNLOADS) report(download, gzipSize(pathsOf(folder, download)));
  const pack = ['pack', '--dry-run', '--json', '--ignore-scripts'];
  const [{ size }] = JSON.parse(execFileSync('npm', pack, { cwd: folder, encoding: 'utf8' }));
  report({ what: 'the npm package', budget: PACKAGE_BUDGET }, size);
}

// Runs Lighthouse on dist/, from a host that compresses: the page as on a slow phone and on a desk, a
// lesson's link and the articles. Prints what it gives for performance, accessibility, best practices and SEO.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { address, close } from './browser.mjs';

/** How often the page is opened as on a phone: what it gives there differs from time to time. */
const TIMES = 3;
const program = join(process.env.NPM_FULL, 'node_modules/lighthouse/cli/index.js');

async function scores(path, ...more) {
  const { stdout } = await promisify(execFile)(process.execPath, [
    program, address + path, '--quiet', '--output=json', '--chrome-flags=--headless=new --no-sandbox', ...more,
  ], { maxBuffer: 1 << 28 });
  const { categories, audits } = JSON.parse(stdout);
  const all = ['performance', 'accessibility', 'best-practices', 'seo'].map(it => Math.round(categories[it].score * 100));
  const seen = ['largest-contentful-paint', 'total-blocking-time', 'cumulative-layout-shift'].map(it => audits[it].displayValue);
  return `${all.join(' ')}   LCP ${seen[0]}, TBT ${seen[1]}, CLS ${seen[2]}`;
}

try {
  for (let time = 0; time < TIMES; time += 1) console.log(`phone    ${await scores('')}`);
  console.log(`desktop  ${await scores('', '--preset=desktop')}`);
  console.log(`lesson   ${await scores('?scenario=late-proposer')}`);
  console.log(`article  ${await scores('paxos-explained.html')}`);
  console.log(`log      ${await scores('paxos-log.html')}`);
} finally {
  close();
}

// @ts-check
// Opens dist/, or the folder SITE, on a phone with a slow line and nothing cached. Prints when a lesson is shown and
// when the app is interactive. With FILMSTRIP set to a folder, it also saves each frame there.

import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { SCREENS } from '../screenshots/visit.mjs';
import { serveSlowly } from './slow-host.mjs';

const { SITE = 'dist', NPM_TEST = '', CHROMIUM, FILMSTRIP } = process.env;
/** The time for which the reader looks at the front page, in milliseconds. */
const READING = 3_000;

/** Runs in the page, and records the time of the first frame in which each thing is visible. */
function watch() {
  const seen = { tap: 0, response: 0, lesson: 0, interactive: 0, shift: 0 };
  Object.assign(window, { seen });
  const isVisible = (/** @type {string} */ selector) =>
    [...document.querySelectorAll(selector)].some(it => it.checkVisibility({ visibilityProperty: true }));
  addEventListener('pointerdown', ({ timeStamp }) => (seen.tap ||= timeStamp), true);
  new PerformanceObserver(list => {
    for (const entry of list.getEntries()) seen.shift += Reflect.get(entry, 'value');
  }).observe({ type: 'layout-shift' });
  const look = () => {
    const now = performance.now();
    if (isVisible('.telling .now p') && isVisible('[data-process]')) seen.lesson ||= now;
    if (seen.tap && (seen.lesson || isVisible('.loads'))) seen.response ||= now;
    if (seen.lesson && document.documentElement.dataset.playing) seen.interactive ||= now;
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** @type {(page: any, folder: string) => Promise<void>} */
async function film(page, folder) {
  mkdirSync(folder, { recursive: true });
  const session = await page.context().newCDPSession(page);
  const start = Date.now();
  session.on('Page.screencastFrame', (/** @type {{ data: string, sessionId: number }} */ { data, sessionId }) => {
    writeFileSync(join(folder, `${String(Date.now() - start).padStart(5, '0')}.png`), Buffer.from(data, 'base64'));
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => {});
  });
  await session.send('Page.startScreencast');
}

const VISITS = [
  { name: 'a link to a lesson', query: '?scenario=late-proposer' },
  { name: 'the same in Chinese', query: '?scenario=late-proposer&lang=zh' },
  { name: 'a link to a Multi-Paxos lesson', query: '?scenario=log-gap' },
  { name: 'from a tap on Play', query: '', taps: true },
];

const { chromium } = createRequire(join(NPM_TEST, 'package.json'))('playwright-core');
const browser = await chromium.launch({ executablePath: CHROMIUM });
try {
  for (const { name, query, taps } of VISITS) {
    const host = await serveSlowly(SITE);
    const page = await browser.newPage(SCREENS.phone);
    try {
      await page.addInitScript(watch);
      if (FILMSTRIP) await film(page, join(FILMSTRIP, name.replaceAll(' ', '-')));
      await page.goto(host.url + query, { waitUntil: 'commit' });
      if (taps) {
        const { x, y, width, height } = await page.locator('[data-door=play]').boundingBox();
        await sleep(READING);
        await page.touchscreen.tap(x + width / 2, y + height / 2);
      }
      await page.waitForFunction(() => Reflect.get(window, 'seen').interactive, null, { timeout: 120_000 });
      await sleep(500);
      const { tap, response, lesson, interactive, shift } = await page.evaluate(() => Reflect.get(window, 'seen'));
      const [first, shown, ready] = [response || lesson, lesson, interactive].map(time => Math.round(time - tap));
      console.log(`${name}: response ${first}, lesson ${shown}, interactive ${ready} ms, shift ${shift.toFixed(3)}`);
    } finally {
      await page.close();
      host.stop();
    }
  }
} finally {
  await browser.close();
}

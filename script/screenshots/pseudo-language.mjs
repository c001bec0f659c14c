// @ts-check
// Makes seeded random gestures on a site in the pseudo-language, and reports text that is not marked, or is cut off.
//
// node script/screenshots/pseudo-language.mjs SITE [GESTURES]

import { createRequire } from 'node:module';
import { join } from 'node:path';

import { SCREENS, Visit } from './visit.mjs';

const STARTS = [
  '',
  'scenario=hello',
  'scenario=late-proposer&predict',
  'scenario=log-lease',
  'scenario=live-cluster&speed=4',
  'speed=4',
  'goal=two-values',
  'scenario=own-value-always&compare=own-value-always',
  'scenario=log-replace&embed&controls=full',
  'scenario=amnesia&embed',
];

/** Runs in the page, and returns its problems. */
function problems() {
  /** What stays as it is: code, users' text, and the parts that are only in English. */
  const VERBATIM = '[translate=no], [lang=en], code, kbd, pre, textarea, script, style, noscript';
  /** Two English words in a row, which do not start a command. */
  const ENGLISH = /\b(?!(?:set|get|add|cas|replace|remove|with|Request|Reply) )[A-Za-z][a-z]+ [a-z]{2,}\b/;
  const found = [];
  /** @type {(node: Node) => string} */
  const textOf = node => {
    if (!(node instanceof Element)) return node instanceof Text ? node.data : '';
    if (node.matches(VERBATIM)) return node.textContent?.replace(/[^⟦⟧]+/g, '·') ?? '';
    return `\n${[...node.childNodes].map(textOf).join('')}\n`;
  };
  const texts = [textOf(document.body), document.title.replace('Paxos Playground', '')];
  for (const element of document.body.querySelectorAll('*')) {
    if (element.closest(VERBATIM)) continue;
    texts.push(
      ...['aria-label', 'aria-valuetext', 'title', 'placeholder'].map(name => element.getAttribute(name) ?? ''),
    );
    const { overflowX, textOverflow } = getComputedStyle(element);
    // A summary or a band hides a whole text that has no room, and a legend may be only for screen readers.
    const hides = element.matches('.summary, .band, legend');
    const isCut = ['hidden', 'clip'].includes(overflowX) && textOverflow !== 'ellipsis' && !hides;
    if (
      isCut &&
      element.clientWidth > 2 &&
      element.scrollWidth > element.clientWidth + 2 &&
      element.textContent?.includes('⟦')
    )
      found.push(`cut off: <${element.localName} class="${element.classList}">`);
  }
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth) {
    const outside = [...document.querySelectorAll('body *')].find(
      it => it.getBoundingClientRect().right > clientWidth + 1,
    );
    found.push(
      `the page is too wide: <${outside?.localName} class="${outside?.className}"> in ${outside?.parentElement?.className}`,
    );
  }
  for (let text of texts) {
    // A long text may end in an ellipsis before its closing bracket.
    for (let before; before !== text;) [before, text] = [text, text.replace(/⟦[^⟦⟧]*⟧/g, '·')];
    const lines = text.replace(/⟦.*…/g, '·').split('\n');
    found.push(...lines.filter(line => ENGLISH.test(line)).map(line => `not translatable: ${line.trim()}`));
  }
  return found;
}

/** Runs in the page, and returns the center of the control that a fraction from 0 to 1 picks among the reachable ones. */
function pick(/** @type {number} */ fraction) {
  const points = [...document.querySelectorAll('button, summary, label, [data-process], [data-flight]')].flatMap(
    control => {
      const { x, y, width, height } = control.getBoundingClientRect();
      const point = { x: x + width / 2, y: y + height / 2 };
      return width && control.contains(document.elementFromPoint(point.x, point.y)) ? [point] : [];
    },
  );
  return points[Math.floor(fraction * points.length)];
}

const [site, gestures = '40'] = process.argv.slice(2);
const { chromium } = createRequire(join(process.env.NPM_TEST ?? '', 'package.json'))('playwright-core');
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
/** @type {Map<string, string>} Where each problem first appeared. */
const seen = new Map();

async function explore(/** @type {'desktop' | 'phone'} */ screen) {
  let seed = screen.length;
  for (const start of STARTS) {
    const page = await browser.newPage({ ...SCREENS[screen], serviceWorkers: 'block' });
    const report = (/** @type {string} */ problem) => seen.has(problem) || seen.set(problem, `${screen}, ?${start}`);
    page.on('pageerror', (/** @type {Error} */ error) => report(`error: ${error.message}`));
    const visit = new Visit(page, site);
    await visit.start();
    await visit.open(`?lang=zh&${start}`);
    await visit.until(page.locator('html[lang=zh]:not([data-translating])'));
    for (let count = 0; count < Number(gestures); count += 1) {
      (await page.evaluate(problems)).forEach(report);
      seed = (seed * 48271) % 2147483647;
      const point = await page.evaluate(pick, (seed % 1000) / 1000);
      if (point) await page.mouse.click(point.x, point.y);
      await visit.wait(count % 5 ? 100 : 800);
    }
    await page.close();
  }
}

await Promise.all([explore('desktop'), explore('phone')]);
await browser.close();
for (const [problem, place] of seen) console.error(`${problem} (${place})`);
console.log(`${seen.size} problems in ${2 * STARTS.length * Number(gestures)} gestures`);
process.exitCode = seen.size ? 1 : 0;

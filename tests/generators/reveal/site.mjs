import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { hasTheme, players, plays, refuses } from '../players.mjs';
import { FIRST, SECOND } from '../runs.mjs';

export function build({ copyPlayground, folder, packages }) {
  copyPlayground('paxos');
  cpSync(join(packages, 'reveal.js/dist'), join(folder, 'reveal'), { recursive: true });
  const slides = readFileSync(join(folder, 'index.html'), 'utf8');
  writeFileSync(join(folder, 'without-setting.html'), slides.replace(/.*notesSeparator.*/, ''));
  return '.';
}

/** Waits until all of the current slide is in the window. */
const slideFits = page =>
  page.waitForFunction(() =>
    [...document.querySelectorAll('section.present > *')]
      .map(part => part.getBoundingClientRect())
      .every(({ top, bottom, right }) => top >= 0 && bottom <= innerHeight && right <= innerWidth),
  );

export async function visit(page) {
  await page.goto('without-setting.html');
  await refuses((await players(page, 2))[0], 'notesSeparator');

  await page.goto('./');
  const [first, second] = await players(page, 2);
  await plays(first, FIRST);
  await hasTheme(first, 'dark');
  await slideFits(page);
  assert.equal(await second.locator('iframe').count(), 0, 'a distant slide loads nothing');
  await first.frameLocator('iframe').getByRole('button', { name: 'Table' }).click();
  await page.keyboard.press('PageDown');
  await page.waitForFunction(() => window.Reveal.getIndices().h === 1);
  await page.evaluate(() => window.Reveal.slide(4));
  await slideFits(page);
  await plays(second, SECOND);
  await slideFits(page);
}

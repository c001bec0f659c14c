import assert from 'node:assert/strict';

import { hasTheme, players, plays } from '../players.mjs';
import { BUILT_IN, FIRST, SECOND } from '../runs.mjs';

export function build({ copyPlayground, python, url }) {
  copyPlayground('docs/paxos');
  python(['mkdocs', 'build'], { SITE_URL: url });
  return 'site';
}

export async function visit(page) {
  await page.goto('./');
  const [first] = await players(page, 1);
  await plays(first, FIRST);
  await hasTheme(first, 'light');
  await page.getByTitle('Switch to dark mode').click();
  await hasTheme(first, 'dark');

  await page.evaluate(() => (window.isSameDocument = true));
  await page.getByRole('link', { name: 'Second' }).click();
  const [element, inTab] = await players(page, 2);
  await plays(element, SECOND);
  await hasTheme(element, 'dark');
  await page.locator('label', { hasText: 'Run' }).click();
  await plays(inTab, BUILT_IN);

  await page.goBack();
  await plays(...(await players(page, 1)), FIRST);
  assert.ok(await page.evaluate(() => window.isSameDocument), 'the navigation was instant');
}

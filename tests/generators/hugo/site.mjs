import { players, plays } from '../players.mjs';
import { BUILT_IN, FIRST, SECOND } from '../runs.mjs';

export function build({ copyPlayground, run }) {
  copyPlayground('static/paxos');
  run('hugo', []);
  return 'public';
}

export async function visit(page) {
  await page.goto('./');
  await plays(...(await players(page, 1)), FIRST);
  await page.getByRole('link', { name: 'Second' }).click();
  const [script, id] = await players(page, 2);
  await plays(script, SECOND);
  await plays(id, BUILT_IN);

  await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
  await page.locator('pre:visible', { hasText: 'Q accept' }).waitFor();
  await script.waitFor({ state: 'hidden' });
  await page.evaluate(() => window.dispatchEvent(new Event('afterprint')));
  await plays(script, SECOND);
}

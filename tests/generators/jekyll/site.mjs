import { players, plays } from '../players.mjs';
import { FIRST, SECOND } from '../runs.mjs';

export function build({ copyPlayground, run }) {
  copyPlayground('paxos');
  run('jekyll', ['build']);
  return '_site';
}

export async function visit(page) {
  await page.goto('./');
  await plays(...(await players(page, 1)), FIRST);
  await page.getByRole('link', { name: 'Second' }).click();
  await page.waitForURL('**/second.html');
  await plays(...(await players(page, 1)), SECOND);
}

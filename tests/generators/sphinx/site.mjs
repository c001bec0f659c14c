import { hasTheme, players, plays } from '../players.mjs';
import { FIRST, SECOND } from '../runs.mjs';

export function build({ copyPlayground, python }) {
  copyPlayground('_static/paxos');
  python(['sphinx', '--fail-on-warning', '.', '_build']);
  return '_build';
}

export async function visit(page) {
  await page.goto('./');
  const [first] = await players(page, 1);
  await plays(first, FIRST);
  await hasTheme(first, 'light');
  await page.locator('.theme-toggle:visible').click();
  await hasTheme(first, 'dark');

  await page.getByRole('main').getByRole('link', { name: 'Second' }).click();
  await page.waitForURL('**/second.html');
  await plays(...(await players(page, 1)), SECOND);
  await page.getByText('The author’s caption').waitFor();
}

import { existsSync } from 'node:fs';

import { hasTheme, players, plays, refuses } from '../players.mjs';
import { FIRST, SECOND } from '../runs.mjs';

/** The themes' fonts. */
export const external = ['fonts.googleapis.com'];

export function build({ copyPlayground, run }) {
  copyPlayground('paxos');
  // conda-forge's Quarto finds its parts only in an activated environment.
  const { QUARTO_DIR } = process.env;
  if (existsSync(QUARTO_DIR)) run('micromamba', ['run', '--prefix', QUARTO_DIR, 'quarto', 'render']);
  else run('quarto', ['render']);
  return '_site';
}

export async function visit(page) {
  await page.goto('./');
  const [first] = await players(page, 1);
  await plays(first, FIRST);
  await hasTheme(first, 'light');
  await page.getByTitle('Toggle dark mode').click();
  await hasTheme(first, 'dark');

  await page.getByRole('link', { name: 'Second' }).click();
  const [fence, joined, cut] = await players(page, 3);
  await page.getByText("The author's caption").waitFor();
  await refuses(joined, 'lost its line breaks');
  await refuses(cut, 'Put the script in a code fence');
  await plays(fence, SECOND);
}

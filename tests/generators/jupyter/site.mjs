import { join } from 'node:path';

import { players, plays } from '../players.mjs';
import { FIRST } from '../runs.mjs';

/** Every exported notebook loads RequireJS and MathJax from there. */
export const external = ['cdnjs.cloudflare.com'];

export function build({ copyPlayground, python }) {
  copyPlayground('paxos');
  const templates = join(process.env.PIP_GENERATORS, 'share/jupyter');
  python(['nbconvert', '--to', 'html', 'index.ipynb'], { JUPYTER_PATH: templates });
  return '.';
}

export async function visit(page) {
  await page.goto('./');
  await plays(...(await players(page, 1)), FIRST);
}

// The tag on pages that React and Vue hydrate well after it has run. Both report a foreign node on the console.

import { symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

import { players, plays } from '../players.mjs';
import { BUILT_IN, FIRST, SECOND } from '../runs.mjs';

const esbuild = createRequire(join(process.env.NPM_BUILD, 'package.json'))('esbuild');

const APPS = {
  react: {
    imports: `import { createElement } from 'react'; import { Post } from './react.js';`,
    render: `require('react-dom/server').renderToString(createElement(Post, { scripts, isServer: true }))`,
    hydrate: `require('react-dom/client').hydrateRoot(document.querySelector('#app'), createElement(Post, { scripts }))`,
  },
  vue: {
    imports: `import { createPost } from './vue.js';`,
    render: `require('vue/server-renderer').renderToString(createPost(scripts))`,
    hydrate: `createPost(scripts).mount('#app')`,
  },
};

export function build({ copyPlayground, folder, packages, run }) {
  copyPlayground('paxos');
  symlinkSync(packages, join(folder, 'node_modules'));
  for (const [name, { imports, render, hydrate }] of Object.entries(APPS)) {
    const bundle = (platform, code) =>
      esbuild.buildSync({
        stdin: {
          contents: `${imports} const scripts = ${JSON.stringify([FIRST.script, SECOND.script])}; ${code}`,
          resolveDir: folder,
        },
        bundle: true,
        platform,
        external: platform === 'node' ? Object.keys(APPS).concat('react-dom') : [],
        outfile: join(folder, `${name}-${platform}.js`),
      });
    bundle('node', `Promise.resolve(${render}).then(html => process.stdout.write(html))`);
    bundle('browser', `setTimeout(() => ${hydrate}, 500)`);
    writeFileSync(
      join(folder, `${name}.html`),
      `<!doctype html><meta charset="utf-8"><title>${name}</title><script defer src="paxos/markdown.js"></script>
      <div id="app">${run('node', [`${name}-node.js`])}</div><script defer src="${name}-browser.js"></script>`,
    );
  }
  return '.';
}

export async function visit(page) {
  for (const name of Object.keys(APPS)) {
    await page.goto(`${name}.html`);
    const [first, late] = await players(page, 2);
    await plays(first, FIRST);
    await plays(late, BUILT_IN);

    // The framework changes the text of the same block, and then removes it.
    const old = await first.elementHandle();
    await page.getByRole('button', { name: 'Next' }).click();
    await page.waitForFunction(player => !player.isConnected, old);
    await plays(first, SECOND);
    await page.getByRole('button', { name: 'Next' }).click();
    await plays(...(await players(page, 1)), BUILT_IN);
  }
}

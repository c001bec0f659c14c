import { pluginSite } from '../figures.mjs';

export const { build, visit } = pluginSite({
  post: 'src/content/docs/index.md',
  build: 'astro build',
  develop: 'astro dev --host 127.0.0.1 --port PORT',
  output: 'dist',
  darken: page => page.locator('starlight-theme-select select').first().selectOption('dark'),
});

import { pluginSite } from '../figures.mjs';

export const { build, visit } = pluginSite({
  post: 'index.md',
  build: 'vitepress build',
  develop: 'vitepress dev --host 127.0.0.1 --port PORT',
  output: '.vitepress/dist',
  isSinglePage: true,
  darken: page => page.getByRole('switch').first().click(),
});

import { pluginSite } from '../figures.mjs';

export const { build, visit } = pluginSite({
  post: 'index.md',
  build: 'eleventy',
  develop: 'eleventy --serve --port=PORT',
  output: '_site',
});

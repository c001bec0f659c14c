import { pluginSite } from '../figures.mjs';

export const { build, visit } = pluginSite({
  post: 'src/pages/index.md',
  build: 'astro build',
  develop: 'astro dev --host 127.0.0.1 --port PORT',
  output: 'dist',
  isSinglePage: true,
});

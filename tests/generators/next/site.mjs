import { pluginSite } from '../figures.mjs';

export const { build, visit } = pluginSite({
  post: 'app/page.mdx',
  build: 'next build',
  develop: 'next dev --hostname 127.0.0.1 --port PORT',
  output: 'out',
  isSinglePage: true,
});

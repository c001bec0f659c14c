import { pluginSite } from '../figures.mjs';

export const { build, visit } = pluginSite({
  post: 'source/index.md',
  build: 'hexo generate',
  develop: 'hexo server --ip 127.0.0.1 --port PORT',
  output: 'public',
});

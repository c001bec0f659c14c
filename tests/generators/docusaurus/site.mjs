import { pluginSite } from '../figures.mjs';

export const { build, visit } = pluginSite({
  post: 'docs/index.md',
  build: 'docusaurus build',
  develop: 'docusaurus start --no-open --host 127.0.0.1 --port PORT',
  output: 'build',
  isSinglePage: true,
  darken: page => page.getByRole('button', { name: /dark and light mode/ }).click(),
});

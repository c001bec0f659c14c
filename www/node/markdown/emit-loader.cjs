// @ts-check
// A webpack loader that adds files to a site: those of the figure in its query, or else the playground.

const { readFileSync } = require('node:fs');
const { join } = require('node:path');

const { SITE, siteFiles } = require('../site.cjs');
const { FOLDER, checkStaticFiles } = require('./publish.cjs');
const { renderFigure } = require('./render.cjs');

/** @this {any} */
module.exports = function emit() {
  const { source, options } = JSON.parse(Buffer.from(this.resourceQuery.slice(1), 'base64url').toString());
  if (!source) checkStaticFiles(join(this.rootContext, 'static'));
  const files = source
    ? Object.entries(renderFigure(source, options).files)
    : siteFiles().map(file => [`${FOLDER}/${file}`, readFileSync(join(SITE, file))]);
  for (const [path, content] of files) this.emitFile(path, content, undefined, { minimized: true });
  return '';
};

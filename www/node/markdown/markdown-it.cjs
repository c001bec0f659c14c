// @ts-check
// `paxos-playground/markdown-it`: turns each `paxos` fence into a figure, also in VitePress and VuePress.

const { join } = require('node:path');

const { documentRenderer, isDevelopment, isFigure } = require('./fences.cjs');
const { publish } = require('./publish.cjs');

/** @typedef {import('./render.d.cts').RenderedFigure} RenderedFigure */

/**
 * Returns the options for a VitePress site. A build empties its output after it has read the pages, so the files of
 * the `figures` are written at its end.
 * @param {any} config
 * @param {RenderedFigure[]} figures
 */
function vitePress(config, figures) {
  const { base } = config.site;
  if (isDevelopment()) return { base, outDir: join(config.srcDir, 'public'), inline: true };
  const { buildEnd } = config;
  config.buildEnd = (/** @type {any} */ site) => {
    for (const figure of figures) publish(site.outDir, figure);
    return buildEnd?.(site);
  };
  return { base };
}

/**
 * Vue rejects a `<script>` in a template, and takes an image's lowercase `src` for a module to import.
 * @param {string} html
 */
const forVue = html =>
  html
    .replace(/<script( [^>]*)><\/script>/, '<component is="script"$1></component>')
    .replace(/(<img [^>]*? )src=/, '$1SRC=');

/**
 * @param {any} md
 * @param {import('./render.d.cts').Options} [options]
 */
module.exports = function paxos(md, options = {}) {
  const config = /** @type {any} */ (globalThis).VITEPRESS_CONFIG;
  /** @type {RenderedFigure[]} */
  const figures = [];
  const defaults = config && !options.outDir ? vitePress(config, figures) : { inline: isDevelopment() };
  // A token of its own keeps highlighters from adding their frames and buttons.
  md.core.ruler.push('paxos', (/** @type {any} */ { tokens, env }) => {
    // Eleventy passes a page's data, and VitePress its locale.
    const site = config?.site.locales?.[env?.localeIndex]?.lang ?? config?.site.lang ?? env?.page?.lang;
    const render = documentRenderer({
      languages: { post: env?.frontmatter?.lang ?? env?.lang, site },
      ...defaults,
      ...options,
      file: env?.page?.inputPath ?? env?.filePath ?? env?.path,
    });
    // Vue's Markdown plugins, which VuePress also uses, collect the blocks of a component there.
    const isVue = config || env?.sfcBlocks;
    for (const token of tokens.filter((/** @type {any} */ it) => it.type === 'fence' && isFigure(it.info))) {
      const figure = render({
        info: token.info,
        source: token.content,
        line: token.map?.[0] + 1,
        isNested: token.level > 0,
      });
      if (config && !isDevelopment()) figures.push(figure);
      Object.assign(token, { type: 'paxos_figure', content: isVue ? forVue(figure.html) : figure.html });
    }
  });
  md.renderer.rules.paxos_figure = (/** @type {any[]} */ tokens, /** @type {number} */ at) => `${tokens[at].content}\n`;
};

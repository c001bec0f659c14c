// @ts-check
// `paxos-playground/astro`: adds figures to the Markdown processor of an Astro or Starlight site.

const { existsSync, readdirSync, readFileSync } = require('node:fs');
const { join } = require('node:path');
const { fileURLToPath } = require('node:url');

const { version } = require('../../package.json');
const { documentRenderer, isFigure } = require('./fences.cjs');
const { FOLDER, publish } = require('./publish.cjs');
const remark = require('./remark.cjs');

/**
 * Returns the plugin for Sätteri, the default processor since Astro 7.
 * @param {import('./render.d.cts').RenderOptions} options
 */
const satteri = options => ({
  // Astro renders its cached pages again when this changes.
  name: `paxos-playground ${version} ${JSON.stringify(options)}`,
  options: { position: true },
  code(/** @type {any} */ node, /** @type {any} */ context) {
    const info = `${node.lang} ${node.meta ?? ''}`;
    if (!isFigure(info)) return;
    const file = context.fileURL && fileURLToPath(context.fileURL);
    const render = (context.data.paxos ??= documentRenderer({ ...options, file }));
    const isNested = context.parent(node).type !== 'root';
    const { html } = render({ info, source: node.value, line: node.position?.start.line, isNested });
    const attributes = [{ type: 'mdxJsxAttribute', name: 'set:html', value: html }];
    return context.sourceFormat === 'mdx'
      ? { type: 'mdxJsxFlowElement', name: 'Fragment', attributes, children: [] }
      : { type: 'html', value: html };
  },
});

/** Returns the languages in Astro's option `i18n`, which Starlight also sets. */
function languagesOf(/** @type {any} */ { locales = [], defaultLocale } = {}) {
  const folders = Object.fromEntries(locales.map((/** @type {any} */ it) => [it.path ?? it, it.codes?.[0] ?? it]));
  return { folders, site: folders[defaultLocale] ?? defaultLocale };
}

/** The names that `renderFigure` gives to the files of a figure. */
const FIGURE_FILE = /^(figure-)?[0-9a-f]{16}\.(svg|json|js)$/;

/** Returns what the figures have published in this folder. */
function publishedIn(/** @type {string} */ outDir) {
  const folder = join(outDir, FOLDER);
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const files = names
    .filter(name => FIGURE_FILE.test(name))
    .map(name => [`${FOLDER}/${name}`, readFileSync(join(folder, name), 'utf8')]);
  return { files: Object.fromEntries(files), needsPlayground: names.includes('sw.js') };
}

/** @param {import('./render.d.cts').Options} [options] */
module.exports = function paxos(options = {}) {
  let staged = '';
  return {
    name: 'paxos-playground',
    hooks: {
      'astro:config:setup'(/** @type {any} */ { command, config, updateConfig }) {
        // The files wait in Astro's cache, because a page that comes from there is not rendered again.
        staged = fileURLToPath(new URL('paxos-playground/', config.cacheDir));
        const place =
          command === 'dev' ? { outDir: fileURLToPath(config.publicDir), inline: true } : { outDir: staged };
        const all = { ...place, base: config.base, languages: languagesOf(config.i18n), ...options };
        const { processor } = config.markdown;
        if (processor?.name === 'satteri') processor.options.mdastPlugins.push(satteri(all));
        else if (processor?.name === 'unified') processor.options.remarkPlugins.push([remark, all]);
        else if (!processor) updateConfig({ markdown: { remarkPlugins: [[remark, all]] } });
        else throw new Error(`paxos-playground does not support the Markdown processor "${processor.name}".`);
      },
      'astro:build:done'(/** @type {{ dir: URL }} */ { dir }) {
        publish(fileURLToPath(dir), publishedIn(staged));
      },
    },
  };
};

// Gives snippets to MDX, Hugo, Jekyll, Pandoc, Liquid and Nunjucks, and compares what they make of them with what HTML does.
//
// node script/checks/snippets.mjs FOLDER      an empty folder; script/test-snippets calls it

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { Cluster } from '../../dist/paxos_playground.js';
import { snippet, USUAL } from '../../www/snippet.js';

const [folder] = process.argv.slice(2);
const from = (dir, name) => createRequire(join(process.env[dir], 'package.json')).resolve(name);
const { JSDOM } = createRequire(import.meta.url)(from('NPM_FULL', 'jsdom'));
const mdx = join(process.env.NPM_FULL, 'node_modules/@mdx-js/mdx/index.js');
const { evaluate } = await import(pathToFileURL(mdx));

const BASE = 'https://example.org/a b/paxos/';
const WILD = { id: 'a"b&<c', title: 'A “wild” <b>title</b> & {its} "quotes" *and* _more_,\n\n{{ site }} {{% a %}} {{< b >}} {% c %}' };
const OWN = { link: '1AbC-_9z', title: 'My cluster' };
const JSON_INSIDE = { json: JSON.stringify({ version: 1, title: '</script> *x* {y} _z_ {{{ site }}} {{% a %}} {% c %}', processes: [] }, null, 2), title: 'Large' };
const OTHER = { controls: 'full', theme: 'dark', speed: '0.5', autoplay: true, predict: true };

/** What there is to paste, and whether MDX has to take it. */
const CASES = [
  ['a built-in scenario', { id: 'duel', title: 'Duel' }, {}, true],
  ['one’s own', OWN, {}, true],
  ['every choice', { id: 'duel', title: 'Duel' }, OTHER, true],
  ['names with signs', WILD, OTHER, true],
  ['a frame', { id: 'duel', title: 'Duel' }, { ...OTHER, as: 'frame' }, true],
  ['a frame of one’s own', OWN, { as: 'frame' }, true],
  ['a frame with signs', WILD, { as: 'frame', autoplay: true }, true],
  ['one that stands inside', JSON_INSIDE, {}, false],
].map(([what, shown, chosen, mdx]) => ({ what, mdx, text: snippet(shown, { as: 'element', ...USUAL, ...chosen }, BASE) }));

const cluster = new Cluster({
  ...JSON.parse(readFileSync('crates/scenario/src/scenario/library/hello.json', 'utf8')),
  narration: { title: WILD.title, notes: [{ text: `${WILD.title} </script>` }, { text: '1. One #} two -- three @four, $5 and $6 [a](b) ^c^ ~d~ \\e `f` ...' }] },
});
cluster.run();
const [{ text: figure }] = cluster.export('html', { playground: BASE });
CASES.push({ what: 'a figure’s file', mdx: false, text: figure }, { what: 'a figure', mdx: true, text: figure.slice(figure.indexOf('<div')) });

// Jekyll gives a page to Liquid before it is Markdown.
for (const { what, text } of CASES) assert.doesNotMatch(text, /\{[{%]|\n\s*\n/, `a command or an empty line in ${what}`);

/** A document around snippets, as somebody writes it. */
const document = texts => `# A post\n\nBefore it, with *words*.\n\n${texts.join('\nAnd then:\n\n')}\nAfter it, with *words*.\n`;

/** JSX as HTML, as a server renders it. */
const FRAGMENT = Symbol('fragment');
const quoted = text => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
function jsx(type, { children = [], ...attributes }) {
  const inside = [children].flat(Infinity).map(child => typeof child === 'string' ? quoted(child) : child?.html ?? '').join('');
  if (typeof type === 'function') return type({ children, ...attributes });
  if (type === FRAGMENT) return { html: inside };
  const said = Object.entries(attributes).map(([key, value]) => ` ${key}="${quoted(value === true ? '' : String(value))}"`).join('');
  return { html: `<${type}${said}>${/^(img|br|hr)$/.test(type) ? '' : `${inside}</${type}>`}` };
}

const engine = name => createRequire(import.meta.url)(from('NPM_PLUGINS', name));

const TOOLS = {
  async MDX(texts) {
    const { default: Content } = await evaluate(document(texts), { Fragment: FRAGMENT, jsx, jsxs: jsx });
    return Content({}).html;
  },
  async Hugo(texts) {
    const site = join(folder, 'hugo');
    for (const name of ['content', 'layouts/_default']) mkdirSync(join(site, name), { recursive: true });
    // Without this Hugo leaves all HTML out.
    writeFileSync(join(site, 'config.toml'), '[markup.goldmark.renderer]\nunsafe = true\n');
    writeFileSync(join(site, 'layouts/_default/single.html'), '{{ .Content }}');
    writeFileSync(join(site, 'content/post.md'), `---\ntitle: A post\n---\n${document(texts)}`);
    execFileSync('hugo', ['--quiet', '--source', site, '--disableKinds', 'home,section,taxonomy,term,RSS,sitemap'], { stdio: 'inherit' });
    return readFileSync(join(site, 'public/post/index.html'), 'utf8');
  },
  async Jekyll(texts) {
    const program = 'require "kramdown"; require "kramdown-parser-gfm"; print Kramdown::Document.new(STDIN.read, input: "GFM", hard_wrap: false).to_html';
    return execFileSync('ruby', ['-e', program], { input: document(texts), encoding: 'utf8', env: { ...process.env, LANG: 'C.UTF-8' } });
  },
  Pandoc: texts => execFileSync('pandoc', ['--wrap=none'], { input: document(texts), encoding: 'utf8' }),
  Liquid: texts => TOOLS.Jekyll(texts.map(text => new (engine('liquidjs').Liquid)().parseAndRenderSync(text))),
  Nunjucks: texts => TOOLS.Jekyll(texts.map(text => engine('nunjucks').renderString(text))),
};

/** Nothing but what is seen and done: elements with their attributes, and text without its margins. */
function tree(node) {
  if (node.nodeType === 3) return node.textContent.trim().replace(/\s+/g, ' ');
  // Paragraphs of a Markdown around what was pasted mean nothing to it.
  const children = [...(node.localName === 'template' ? node.content : node).childNodes].map(tree).flat().filter(child => child !== '');
  if (node.localName === 'p') return children;
  const attributes = [...node.attributes].map(({ name, value }) => [name, value]).sort();
  return [[node.localName, attributes, children]];
}

/** What was pasted, in a page. */
const pasted = html => [...new JSDOM(html).window.document.querySelectorAll('script[src], paxos-playground, iframe, .paxos-figure')].flatMap(tree);

for (const [tool, convert] of Object.entries(TOOLS)) {
  const cases = CASES.filter(({ mdx, text }) => tool === 'MDX' ? mdx : !['Pandoc', 'Nunjucks'].includes(tool) || text.includes('<paxos-figure'));
  for (const { what, text } of cases) {
    let html;
    try {
      html = await convert([text]);
    } catch (error) {
      throw new Error(`${tool} rejects ${what}: ${error.message}\n${text}`);
    }
    assert.deepEqual(pasted(html), pasted(text), `${tool} changes ${what}:\n${text}\nIts output:\n${html}`);
    const { textContent } = new JSDOM(html).window.document.body;
    assert.match(textContent, /Before it, with words\.[^]*After it, with words\./, `${tool}, ${what}: the text around it:\n${html}`);
  }
  const texts = cases.map(({ text }) => text);
  assert.deepEqual(pasted(await convert(texts)), pasted(texts.join('')), `${tool} changes a snippet when all are in one document`);
  console.log(`ok ${tool}: ${cases.length} snippets, and all in one document`);
}

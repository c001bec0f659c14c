// What other sites show with a link: for each built-in scenario a page of its own, which can be read without
// JavaScript and leads to the playground, a picture of its run, and a card; and for the playground and the
// article a card, and the data that name it (Open Graph, and Twitter's).
//
// An address there has to be whole, and the site does not know where it will lie: PAXOS_URL says it. Without
// it the addresses are relative, which some sites understand and some do not.
//
// The pictures are the export of the core that was just built.
//
// node script/site/previews.mjs [FOLDER]

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

import { card, diagram, HEIGHT, light, WIDTH } from './card.mjs';
import { folder } from './folder.mjs';
import { scenarioPage, quoted } from './scenario-page.mjs';
import { scenarios } from './scenarios.mjs';
import { MODULES, TOOLS, tool } from './tools.mjs';

const PLACE = 'Paxos Playground';
const read = name => readFileSync(join(folder, name), 'utf8');
const write = (name, content) => writeFileSync(join(folder, name), content);

/** Where the site will lie, with a slash at its end; null if that is not known. */
function whereItLies() {
  const said = process.env.PAXOS_URL;
  if (!said) return null;
  const url = URL.canParse(said) ? new URL(said) : null;
  if (!url || !/^https?:$/.test(url.protocol) || url.search || url.hash) {
    throw new Error(`PAXOS_URL is ${said}, but must be the URL of the page, as in https://example.org/paxos/`);
  }
  return url.href.endsWith('/') ? url : new URL(`${url.href}/`);
}
const lies = whereItLies();
/** The address of a file of the site, from a page that lies `below` its folder. */
const address = (name, below = './') => lies ? new URL(name, lies).href : below + name;

/** The data about a page that are not there already. */
function about({ title, text, kind, file, image, below }) {
  const data = [
    ['property', 'og:type', kind],
    ['property', 'og:site_name', PLACE],
    ['property', 'og:title', title],
    ['property', 'og:description', text],
    ...lies ? [['property', 'og:url', address(file, below)]] : [],
    ...image ? [
      ['property', 'og:image', address(image, below)],
      ['property', 'og:image:width', String(WIDTH)],
      ['property', 'og:image:height', String(HEIGHT)],
      ['name', 'twitter:card', 'summary_large_image'],
    ] : [],
  ];
  return data.map(([key, name, content]) => `<meta ${key}="${name}" content="${quoted(content)}" />`);
}

/** Puts the data into a page, after its description. */
function tell(name, image, kind) {
  let page = read(name);
  const find = (what, pattern) => {
    const found = pattern.exec(page);
    if (!found) throw new Error(`${name} has no ${what}`);
    return found;
  };
  const plain = text => text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&amp;', '&');
  const [, title] = find('title', /<title>([^<]*)<\/title>/);
  const [description, text] = find('description', /<meta name="description" content="([^"]*)" \/>/);
  const file = name === 'index.html' ? '' : name;
  const data = about({ title: plain(title), text: plain(text), kind, file, image });
  // The order that trunk writes attributes in is its own matter.
  page = page.replace(/ *<meta (?:property="og:|name="twitter:)[^>]*>\n/g, '');
  write(name, page.replace(description, () => `${description}\n${data.join('\n')}`));
  return { title: plain(title), text: plain(text) };
}

const { PAXOS_LOOPBACK } = process.env;

function artist() {
  // No other site can fetch a card from script/server.
  if (PAXOS_LOOPBACK) return null;
  const { Resvg } = tool('@resvg/resvg-js');
  const letters = ['DejaVuSans', 'DejaVuSans-Bold', 'DejaVuSansCondensed', 'DejaVuSansCondensed-Bold', 'DejaVuSansMono'];
  const font = {
    fontFiles: letters.map(name => join(MODULES, 'dejavu-fonts-ttf/ttf', `${name}.ttf`)),
    loadSystemFonts: false,
    defaultFontFamily: 'DejaVu Sans',
    monospaceFamily: 'DejaVu Sans Mono',
  };
  // Rendering every card would take a third of each rebuild, and most edits change none.
  const cache = join(TOOLS, 'cards');
  mkdirSync(cache, { recursive: true });
  return svg => {
    const file = join(cache, createHash('sha256').update(JSON.stringify([font, svg])).digest('hex'));
    if (!existsSync(file)) {
      writeFileSync(`${file}.${process.pid}`, new Resvg(svg, { font }).render().asPng());
      renameSync(`${file}.${process.pid}`, file);
    }
    return readFileSync(file);
  };
}
const draw = artist();

const built = name => import(pathToFileURL(resolve(folder, name)));
const [{ load }, core] = await Promise.all([built('core.js'), built('paxos_core.js')]);
await load();

const [chartStyle, chartDarkStyle] = core.chart_styles();
write('chart.css', chartStyle);
write('chart-dark.css', chartDarkStyle);

mkdirSync(join(folder, 'scenario'), { recursive: true });
for (const [index, scenario] of scenarios.entries()) {
  const { id, title, summary: text, json } = scenario;
  const brief = light(core.brief_picture(json) ?? core.picture(json));
  write(`scenario/${id}.svg`, brief);
  // A still takes a whole animation to lay out, which would delay each of script/server's builds.
  write(`scenario/${id}-still.svg`, PAXOS_LOOPBACK ? brief : core.still(json));
  const image = draw && `scenario/${id}.png`;
  if (image) write(image, draw(card({ title, text, picture: diagram(core.picture(json)) })));
  const data = about({ title: `${title} · ${PLACE}`, text, kind: 'article', file: `scenario/${id}.html`, image, below: '../' });
  write(`scenario/${id}.html`, scenarioPage(scenario, data, scenarios[index - 1], scenarios[index + 1]));
}

for (const [name, image, kind] of [['index.html', 'preview.png', 'website'], ['paxos-explained.html', 'preview-article.png', 'article'], ['paxos-log.html', 'preview-log.png', 'article']]) {
  const { title, text } = tell(name, draw && image, kind);
  // A picture of its own, on the cards' ground.
  const [, width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(read('preview.svg'));
  const inside = plainColours(read('preview.svg').replace(/^<svg [^>]*>|<\/svg>\s*$/g, '').replace(/<rect x="\.5"[^>]*>/, ''));
  if (draw) write(image, draw(card({ title, text, picture: { inside, width: Number(width), height: Number(height), top: 20 } })));
}

/** The drawing with its light colours in place of their names, which resvg does not know. */
function plainColours(svg) {
  const colours = Object.fromEntries([.../svg\{([^}]*)\}/.exec(svg)[1].matchAll(/--(\w+):(#\w+)/g)].map(([, name, colour]) => [name, colour]));
  return svg
    .replace(/svg\{[^}]*\}\n?|@media\([^{]*\{svg\{[^}]*\}\}\n?/g, '')
    .replace(/var\(--(\w+)\)/g, (_, name) => colours[name]);
}

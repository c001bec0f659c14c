// @ts-check
// Takes the screenshots of script/gallery, and writes the sheet as a web page and as one picture.

import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';

import { MOMENTS } from './moments.mjs';
import { SCREENS, Visit } from './visit.mjs';

const TARGET = join(import.meta.dirname, '../../target');
const OUTPUT = join(TARGET, 'gallery');
const STYLE = `html { width: fit-content }
  body { margin: 16px; background: #888; font: 16px sans-serif; display: flex; flex-wrap: wrap; gap: 24px }
  h1 { width: 0; min-width: 100%; overflow-wrap: anywhere; margin: 0; font-size: 20px } figure { margin: 0 } img { height: 420px; margin: 4px 4px 0 0 }
  .changed figcaption, .failed figcaption { background: gold; font-weight: bold }`;

function readArguments() {
  const { values, positionals } = parseArgs({ options: { only: { type: 'string' } }, allowPositionals: true });
  if (positionals.length > 2) throw new Error('give at most two sites');
  const sites = (positionals.length ? positionals : [join(TARGET, 'site')]).map(site => resolve(site));
  const missing = sites.find(site => !existsSync(join(site, 'paxos_core_bg.wasm')));
  if (missing)
    throw new Error(`there is no built site in ${missing}; script/test builds target/site, and script/build dist`);
  const moments = MOMENTS.filter(({ name }) => name.includes(values.only ?? ''));
  if (!moments.length) throw new Error(`--only must be part of one of: ${MOMENTS.map(({ name }) => name).join(', ')}`);
  return { sites, moments };
}

/**
 * Screenshots one moment. If the site does not get there, the picture shows where it stopped.
 * @param {any} browser
 * @param {typeof MOMENTS[number]} moment
 * @param {string} site
 */
async function capture(browser, { name, screen, colorScheme, reach }, site) {
  const page = await browser.newPage({ ...SCREENS[screen], colorScheme, serviceWorkers: 'block' });
  let failed = false;
  const report = (/** @type {Error} */ error) => {
    console.error(`error: ${name} in ${site}: ${error.message.split('\n')[0]}`);
    failed = true;
  };
  page.on('pageerror', report);
  const visit = new Visit(page, site);
  await visit.start();
  await reach(visit).catch(report);
  const png = await visit.screenshot();
  await page.close();
  return { png, failed };
}

/**
 * Saves one moment of each site, and returns its part of the sheet.
 * @param {any} browser
 * @param {typeof MOMENTS[number]} moment
 * @param {string[]} sites
 */
async function compare(browser, moment, sites) {
  const shots = await Promise.all(sites.map(site => capture(browser, moment, site)));
  const images = shots.map(({ png }, index) => {
    const file = `${moment.name}-${index + 1}.png`;
    writeFileSync(join(OUTPUT, file), png);
    return `<a href="${file}"><img src="${file}" alt="${moment.name} in site ${index + 1}"></a>`;
  });
  let status = '';
  if (shots.some(({ failed }) => failed)) status = 'failed';
  else if (shots.some(({ png }) => !png.equals(shots[0].png))) status = 'changed';
  const caption = status ? `${moment.name}: ${status}` : moment.name;
  console.log(caption);
  return { status, html: `<figure class="${status}"><figcaption>${caption}</figcaption>${images.join('')}</figure>` };
}

async function main() {
  const { sites, moments } = readArguments();
  const { chromium } = createRequire(join(process.env.NPM_TEST ?? '', 'package.json'))('playwright-core');
  // Without these, antialiasing would differ from one visit to the next.
  const args = ['--disable-partial-raster', '--disable-threaded-animation'];
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args });
  rmSync(OUTPUT, { recursive: true, force: true });
  mkdirSync(OUTPUT, { recursive: true });
  /** @type {{ status: string, html: string }[]} */
  const rows = [];
  for (const moment of moments) rows.push(await compare(browser, moment, sites));
  rows.sort((one, other) => other.status.localeCompare(one.status));
  const [changed, failed] = ['changed', 'failed'].map(status => rows.filter(row => row.status === status).length);
  const summary = `${sites.length > 1 ? `${changed} changed and ` : ''}${failed} failed, of ${rows.length}`;

  const sheet = join(OUTPUT, 'index.html');
  const title = sites.join(' → ').replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  const head = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Gallery</title><style>${STYLE}</style>`;
  writeFileSync(sheet, [head, `<h1>${title}: ${summary}</h1>`, ...rows.map(({ html }) => html)].join('\n'));
  const page = await browser.newPage({ viewport: { width: 2000, height: 500 } });
  await page.goto(pathToFileURL(sheet).href);
  await page.locator('html').screenshot({ path: join(OUTPUT, 'sheet.png') });
  await browser.close();
  console.log(`==> ${summary}. The sheet is ${sheet}, and sheet.png beside it`);
  if (failed > 0) process.exitCode = 1;
}

await main().catch(error => {
  // After its first sentence, an error of parseArgs gives advice that does not apply here.
  const isUsage = String(error.code).startsWith('ERR_PARSE_ARGS');
  console.error(`error: ${isUsage ? `${error.message.split('. ')[0]}; see script/gallery --help` : error.message}`);
  process.exit(2);
});

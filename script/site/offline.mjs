// Writes into sw.js, which keeps the site for use without a network, which build it is of and which files
// that has, and into the pages which build they are of: trunk calls it after each build. The same files
// give the same text.
//
// node script/site/offline.mjs [FOLDER]

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const hash = (algorithm, content, encoding) => createHash(algorithm).update(content).digest(encoding);

/** No page of the playground asks for these: they are for who takes the files, for other sites, and the manual. */
const LEFT = /^sw\.js$|\.d\.ts$|\.md$|^package\.json$|\.schema\.json$|^LICENSE|\.png$|^(scenario|openings|node|manual)\/|^program|^paxos_program\.js$/;
/** The articles show the pictures of some scenarios. */
const articles = ['paxos-explained.html', 'paxos-log.html'].map(name => readFileSync(join(folder, name), 'utf8'));
const isShown = name => name.endsWith('.svg') && articles.some(article => article.includes(name));
const names = readdirSync(folder, { recursive: true, withFileTypes: true })
  .filter(entry => entry.isFile())
  .map(entry => join(entry.parentPath ?? entry.path, entry.name).slice(join(folder, '/').length).replaceAll('\\', '/'))
  .filter(name => !LEFT.test(name) || isShown(name))
  .sort();
const read = name => readFileSync(join(folder, name));
const listed = () => names.map(name => [name, hash('sha256', read(name), 'base64').slice(0, 8)]);

/** Says in each page which build it is of, as an attribute of its root. */
function mark(build) {
  for (const name of names.filter(name => name.endsWith('.html'))) {
    const page = read(name).toString();
    const marked = page.replace(/(<html\b[^>]*?)(?: data-build="\w*")?>/, `$1 data-build="${build}">`);
    if (marked !== page) writeFileSync(join(folder, name), marked);
  }
}

const [first, ...rest] = read('sw.js').toString().split('\n');
if (!/^const BUILD = .*, FILES = \[.*\];$/.test(first)) {
  throw new Error('the first line of sw.js must be const BUILD = null, FILES = [];');
}
const text = rest.join('\n');
mark('');
const build = hash('sha256', text + JSON.stringify(listed()), 'hex').slice(0, 16);
mark(build);
writeFileSync(join(folder, 'sw.js'), `const BUILD = '${build}', FILES = ${JSON.stringify(listed())};\n${text}`);

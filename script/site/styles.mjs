// @ts-check
// Joins the files that www/style.css imports, so that the page has one style sheet and Trunk names it by its content.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';

const joined = readFileSync('www/style.css', 'utf8').replace(/@import "(.+)";/g, (_, /** @type {string} */ path) =>
  readFileSync(`www/${path}`, 'utf8'),
);
mkdirSync('target/styles', { recursive: true });
writeFileSync('target/styles/style.css', joined);

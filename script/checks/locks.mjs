// @ts-check
// Checks that npm lock files pin every package by its hash and name no registry.
//
// node script/checks/locks.mjs FILE…

import { readFileSync } from 'node:fs';

for (const file of process.argv.slice(2)) {
  /** @type {{ packages: Record<string, { integrity?: string, resolved?: string }> }} */
  const { packages } = JSON.parse(readFileSync(file, 'utf8'));
  for (const [name, { integrity, resolved }] of Object.entries(packages)) {
    if (name && (!integrity || resolved)) {
      console.error(`error: ${file}: ${name} must have "integrity" and no "resolved"`);
      process.exitCode = 1;
    }
  }
}

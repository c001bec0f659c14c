// What trunk calls after each build, one after the other: sw.js knows all files by their hashes, and what
// is inline has to be final before it is hashed.

for (const step of ['start', 'translation', 'previews', 'lessons', 'locales', 'font', 'lower', 'minify', 'bundle', 'code', 'node', 'policy', 'offline', 'manual/link']) {
  await import(`./${step}.mjs`);
}

// The folder with the built site: the first argument, or what trunk says.

import { relative } from 'node:path';

export const folder = process.argv[2] ?? process.env.TRUNK_STAGING_DIR;
if (!folder) {
  console.error(`error: no folder given; usage: node ${relative('.', process.argv[1])} FOLDER`);
  process.exit(2);
}

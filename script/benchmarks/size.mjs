// Says what the files of a built site weigh, in the groups in which they are waited for: node script/benchmarks/size.mjs FOLDER

import { statSync } from 'node:fs';

import { DOWNLOADS, gzipSize, pathsOf } from '../site/downloads.mjs';

for (const download of DOWNLOADS) {
  const paths = pathsOf(process.argv[2], download);
  const raw = paths.reduce((sum, path) => sum + statSync(path).size, 0);
  console.log(`${download.what}: ${raw} raw, ${gzipSize(paths)} gzip`);
}

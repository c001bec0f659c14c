// @ts-check
// Renders the openings on a thread of their own, because they take as long as the rest of finish.mjs.

import { workerData } from 'node:worker_threads';

import { renderOpenings } from './openings.mjs';

await renderOpenings(workerData.app, workerData.tags);

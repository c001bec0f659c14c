// @ts-check
// The worker that does one job for program.js.
//
// To it:    { job }, and later perhaps { stop: true }
// From it:  any number of { progress } and of empty signs of life, and then { result } or { error: { message, line } }

import { perform, pulse } from './program-jobs.js';

let isStopped = false;
pulse.onBeat = () => postMessage({});

addEventListener('message', ({ data }) => {
  if (data.stop) isStopped = true;
  if (!data.job) return;
  perform(data.job, { isStopped: () => isStopped, onProgress: progress => postMessage({ progress }) }).then(
    result => postMessage({ result }),
    ({ message, line }) => postMessage({ error: { message, line } }),
  );
});

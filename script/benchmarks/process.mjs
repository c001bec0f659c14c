// @ts-check
// Measures a command for the benchmarks.

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * Runs a command, and returns its time, its exit status and, on Linux, its peak memory.
 * @param {string} command
 * @param {string[]} args
 * @returns {Promise<{ seconds: number, bytes: number, status: number | null }>}
 */
export function measure(command, args) {
  const start = performance.now();
  const child = spawn(command, args, { stdio: 'ignore' });
  let bytes = 0;
  const watch = setInterval(() => {
    try {
      bytes = Math.max(
        bytes,
        1024 * Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1] ?? 0),
      );
    } catch {
      clearInterval(watch);
    }
  }, 10);
  return new Promise(resolve =>
    child.on('exit', status => {
      clearInterval(watch);
      resolve({ seconds: (performance.now() - start) / 1000, bytes, status });
    }),
  );
}

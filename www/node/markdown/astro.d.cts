import type { Options } from './render.cjs';

/** An Astro integration that turns each `paxos` fence into a figure. */
declare function paxos(options?: Options): { name: string; hooks: {} };
export = paxos;

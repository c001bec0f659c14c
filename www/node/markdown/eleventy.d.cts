import type { Options } from './render.cjs';

/** An Eleventy plugin that turns each `paxos` fence into a figure. */
declare function paxos(config: any, options?: Options): void;
export = paxos;

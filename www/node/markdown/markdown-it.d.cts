import type { Options } from './render.cjs';

/** A markdown-it plugin that turns each `paxos` fence into a figure. */
declare function paxos(md: any, options?: Options): void;
export = paxos;

import type { Options } from './render.cjs';

/** Turns each `paxos` fence of a Hexo site into a figure. */
declare function paxos(hexo: any, options?: Options): void;
export = paxos;

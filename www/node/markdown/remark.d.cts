import type { Options } from './render.cjs';

/** A remark plugin that turns each `paxos` fence into a figure. */
declare function paxos(options?: Options): (tree: any, file: any) => undefined;
export = paxos;

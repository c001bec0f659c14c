// @ts-check
// The oldest browsers that the site supports, all current in September 2022. index.html tells the readers of older
// ones, and docs/hosting.md lists them.

/** Major versions, by the names that esbuild, Lightning CSS and MDN's compatibility data share. */
export const OLDEST = { chrome: 105, firefox: 105, safari: 16 };

/** The same as an esbuild `target`. */
export const TARGET = Object.entries(OLDEST).map(([name, version]) => name + version);

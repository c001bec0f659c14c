// @ts-check
// Loads the WebAssembly core synchronously, for the plugins and the command: Markdown processors cannot wait, and
// configuration loaders use `require`.

/** @type {any} */
let core;

/** Returns the bindings of `src/api/source.rs`. The first call takes some tens of milliseconds. */
module.exports = function loadCore() {
  if (core) return core;
  // @ts-expect-error: script/site/node.mjs generates this file during the build.
  const bindings = require('./paxos_core.cjs');
  // @ts-expect-error: and this one.
  bindings.initSync({ module: require('./paxos_core_bg.cjs') });
  return (core = bindings);
};

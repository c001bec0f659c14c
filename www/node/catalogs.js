// @ts-check
// ../catalogs.js in Node.js, where a catalog loads synchronously. wasm.js says why it comes as JavaScript.
// The build also converts this file to catalogs.cjs, for the plugins.

import { embedded } from '../catalogs.js';
// @ts-expect-error: script/site/node.mjs generates this file during the build.
import languages from './languages.cjs';

Object.assign(embedded, languages);

export * from '../catalogs.js';

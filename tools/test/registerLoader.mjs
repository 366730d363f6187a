/** Passed to `node --import` to let Node load TypeScript through `typeScriptLoader.mjs`. */

import nodeModule from 'node:module';

// `register` asks another thread about every import. Node 20 lacks its successor.
if (Number.parseInt(process.versions.node, 10) >= 24)
  nodeModule.registerHooks(await import('./typeScriptLoader.mjs'));
else nodeModule.register('./typeScriptLoader.mjs', import.meta.url);

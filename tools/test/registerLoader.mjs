/** Passed to `node --import` to let Node load TypeScript through `typeScriptLoader.mjs`. */

import { register } from 'node:module';

register('./typeScriptLoader.mjs', import.meta.url);

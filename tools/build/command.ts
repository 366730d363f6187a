/** Bundles the command into the folder that `commandCache.mjs` names. */

import { bundleCommand } from './bundle';

const [dir] = process.argv.slice(2);
if (dir === undefined) throw new Error('usage: tools/build/command.ts FOLDER');
await bundleCommand(dir);

/** The entry point of `orrery` and of the npm scripts that stand for its commands. */

import { setFlagsFromString } from 'node:v8';
import { runAsProcess } from './io';
import { runOrrery } from './orrery';
import { enterCallerFolder } from './paths';

const args = process.argv.slice(2);
// A large run discards its events as it goes. By default V8 lets them pile up to four times the live heap.
if (args[0] === 'sim') setFlagsFromString('--heap-growing-percent=20');
// A young generation that stays small saves a large run a quarter of its memory, for more collections.
if (args[0] === 'sim' && args[1] !== 'check' && args[1] !== 'explain')
  setFlagsFromString('--semi-space-growth-factor=1');
enterCallerFolder(args[0] ?? '');
await runAsProcess(runOrrery, args);

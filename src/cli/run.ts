/** The entry point of `orrery` and of the npm scripts that stand for its commands. */

import { runAsProcess } from './io';
import { runOrrery } from './orrery';
import { enterCallerFolder } from './paths';
import { tuneForSim } from './v8Flags';

const args = process.argv.slice(2);
if (args[0] === 'sim') tuneForSim(args[1]);
enterCallerFolder(args[0] ?? '');
await runAsProcess(runOrrery, args);

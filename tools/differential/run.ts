/** Entry point of `npm run differential`. */

import { runAsProcess } from '../../src/cli/io';
import { enterCallerFolder } from '../../src/cli/paths';
import { runDifferentialCommand } from './command';

enterCallerFolder('differential');
await runAsProcess(runDifferentialCommand, process.argv.slice(2));

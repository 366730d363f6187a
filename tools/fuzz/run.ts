/** Entry point of `npm run fuzz`. */

import { runAsProcess } from '../../src/cli/io';
import { runFuzzCommand } from './fuzz';

await runAsProcess(runFuzzCommand, process.argv.slice(2));

/** Entry point of `npm run bench`. */

import { runAsProcess } from '../../src/cli/io';
import { runBenchCommand } from './bench';

await runAsProcess(runBenchCommand, process.argv.slice(2));

/** Entry point of `npm run conformance`. */

import { processIo } from '../../src/cli/io';
import { runConformance } from './command';

process.exitCode = await runConformance(process.argv.slice(2), processIo);

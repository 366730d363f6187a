/** `npm start`: bundles the site if it has changed, serves it, and then adds the precomputed files. */

import { runAsProcess } from '../../src/cli/io';
import { enterCallerFolder } from '../../src/cli/paths';
import { runStartCommand } from '../../src/cli/start';
import { bundleSite, isBundleCurrent, isPrecomputed, precomputeSite } from './site';

await runAsProcess(async (args, io) => {
  const asksForHelp = args.includes('--help') || args.includes('-h');
  if (!asksForHelp && !isBundleCurrent()) {
    io.out('Building the site. This is needed only the first time, and after a change.\n');
    if (!(await bundleSite())) return 1;
  }
  enterCallerFolder('start');
  const exitCode = await runStartCommand(args, io);
  if (exitCode !== 0 || asksForHelp || isPrecomputed()) return exitCode;
  io.out('\nEverything plays now. Computing faster starts and link previews in the background…\n');
  const succeeded = await precomputeSite({ inBackground: true });
  if (succeeded) io.out('The site is complete.\n');
  else io.err('That has failed. The site still plays, and the next start tries again.\n');
  return 0;
}, process.argv.slice(2));

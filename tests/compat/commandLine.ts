/** Runs the commands behind `npm run` in this process, because a process or a worker would load the simulation again. */

import { runFindCommand } from '../../src/cli/find';
import type { CliCommand } from '../../src/cli/io';
import { runServeCommand } from '../../src/cli/serve';
import { runSimCommand } from '../../src/cli/sim';
import { runStartCommand } from '../../src/cli/start';
import { runBatch } from '../../src/search/batch';
import { resolveSearch } from '../../src/search/request';

const findInProcess: CliCommand = (args, io) =>
  runFindCommand(args, io, (request) => {
    const search = resolveSearch(request);
    return { runBatch: (number, onRun) => runBatch(search, number, onRun), close: async () => {} };
  });

const COMMANDS: ReadonlyMap<string, CliCommand> = new Map([
  ['sim', runSimCommand],
  ['find', findInProcess],
  ['serve', runServeCommand],
  ['start', runStartCommand],
]);

export async function runScript(script: string, args: readonly string[], stdin = Buffer.alloc(0)) {
  const command = COMMANDS.get(script);
  if (command === undefined) throw new Error(`there is no script ${script}`);
  let [stdout, stderr] = ['', ''];
  const exit = await command(args, {
    out: (text) => {
      stdout += text;
    },
    err: (text) => {
      stderr += text;
    },
    readStdin: () => stdin.toString(),
    readStdinBytes: () => stdin,
  });
  return { exit, stdout, stderr };
}

import { find } from '../../src/cli/find';
import type { Command } from '../../src/cli/io';
import { serve } from '../../src/cli/serve';
import { sim } from '../../src/cli/sim';
import { start } from '../../src/cli/start';
import { explore } from '../../src/search/expedition';
import { searchOf } from '../../src/search/question';

/** Runs the commands behind `npm run` in this process, because a process or a worker would load the simulation again. */

const findInProcess: Command = (args, io) =>
  find(args, io, (request) => {
    const search = searchOf(request);
    return { explore: (number, onRun) => explore(search, number, onRun), close: async () => {} };
  });

const COMMANDS: ReadonlyMap<string, Command> = new Map([
  ['sim', sim],
  ['find', findInProcess],
  ['serve', serve],
  ['start', start],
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
    input: () => stdin.toString(),
    bytes: () => stdin,
  });
  return { exit, stdout, stderr };
}

/** Lists every key path of some JSON lines or of one JSON document, such as `nodes.[].name`. */
export function listKeyPaths(text: string): string[] {
  const paths = new Set<string>();
  function visit(value: unknown, prefix: string): void {
    if (typeof value !== 'object' || value === null) return;
    for (const [key, field] of Object.entries(value)) {
      const path = prefix + (Array.isArray(value) ? '[]' : key);
      if (!Array.isArray(value)) paths.add(path);
      visit(field, `${path}.`);
    }
  }
  for (const document of text.trim().split(/(?<=\})\n(?=\{)/)) visit(JSON.parse(document), '');
  return [...paths].sort();
}

import { type Command, processIo } from './io';

/** `tsx src/cli/run.ts COMMAND …`: the one file here that is a process; see README.md for the commands. */
const COMMANDS: Readonly<Record<string, () => Promise<Command>>> = {
  start: async () => (await import('./start')).start,
  sim: async () => (await import('./sim')).sim,
  serve: async () => (await import('./serve')).serve,
  fuzz: async () => (await import('./fuzz')).fuzz,
  bench: async () => (await import('./bench')).bench,
};

const [name = '', ...args] = process.argv.slice(2);
const load = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
if (load === undefined) {
  processIo.err(`usage: tsx src/cli/run.ts ${Object.keys(COMMANDS).join('|')} …\n`);
  process.exitCode = 2;
} else process.exitCode = await (await load())(args, processIo);

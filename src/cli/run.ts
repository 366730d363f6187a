import { type Command, processIo } from './io';

/** `tsx src/cli/run.ts COMMAND …`: the one file here that is a process; see README.md for the commands. */
const COMMANDS: Readonly<Record<string, () => Promise<Command>>> = {
  start: async () => (await import('./start')).start,
  sim: async () => (await import('./sim')).sim,
  find: async () => (await import('./find')).find,
  serve: async () => (await import('./serve')).serve,
  fuzz: async () => (await import('./fuzz')).fuzz,
  bench: async () => (await import('./bench')).bench,
};

// Whoever reads through `head` leaves early, and that is no error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
});

const [name = '', ...args] = process.argv.slice(2);
const load = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
if (load === undefined) {
  processIo.err(`usage: tsx src/cli/run.ts ${Object.keys(COMMANDS).join('|')} …\n`);
  process.exitCode = 2;
} else process.exitCode = await (await load())(args, processIo);

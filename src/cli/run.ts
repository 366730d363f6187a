import { type CliCommand, processIo } from './io';

/** The CLI's entry point: `tsx src/cli/run.ts COMMAND …`. See README.md for the commands. */
const COMMANDS: Readonly<Record<string, () => Promise<CliCommand>>> = {
  start: async () => (await import('./start')).runStartCommand,
  sim: async () => (await import('./sim')).runSimCommand,
  find: async () => (await import('./find')).runFindCommand,
  serve: async () => (await import('./serve')).runServeCommand,
  fuzz: async () => (await import('./fuzz')).runFuzzCommand,
  bench: async () => (await import('./bench')).runBenchCommand,
};

// A reader such as `head` closes the pipe early, which is not an error.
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

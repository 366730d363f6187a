/** Chooses the command. Each one is loaded only when it runs, which keeps `--version` fast. */

import { findClosestMatch } from '../sim/base/text/suggest';
import { createCommand, parseCommandLine, reportErrors } from './commandLine';
import { UsageError } from './errors';
import type { CliCommand, Io } from './io';
import { readVersion } from './packageFiles';
import { addStartOptions, START_USAGE } from './startOptions';

interface CommandEntry {
  readonly summary: string;
  readonly load: () => Promise<CliCommand>;
}

const loadStart = async () => (await import('./start')).runStartCommand;

export const COMMANDS: ReadonlyMap<string, CommandEntry> = new Map(
  Object.entries({
    start: { summary: 'serve the site (the default)', load: loadStart },
    sim: {
      summary: 'run a scenario without a browser',
      load: async () => (await import('./sim')).runSimCommand,
    },
    explain: {
      summary: 'say why a pod is Pending',
      load: async () => (await import('./explain')).runExplainCommand,
    },
    check: {
      summary: 'check a recorded history for linearizability',
      load: async () => (await import('./check')).runCheckCommand,
    },
    serve: {
      summary: 'serve a simulated cluster to a real kubectl',
      load: async () => (await import('./serve')).runServeCommand,
    },
    find: {
      summary: 'search for a run in which a condition holds',
      load: async () => (await import('./find')).runFindCommand,
    },
    grade: {
      summary: 'grade the hand-ins of an assignment',
      load: async () => (await import('./grade')).runGradeCommand,
    },
    export: {
      summary: 'copy the static site to a folder',
      load: async () => (await import('./export')).runExportCommand,
    },
    statechart: {
      summary: 'print a state machine as JSON for XState',
      load: async () => (await import('./statechart')).runStatechartCommand,
    },
  }),
);

export async function runOrrery(args: readonly string[], io: Io): Promise<number> {
  const [name, ...rest] = args;
  if (name === 'help') return runOrrery([...rest.slice(0, 1), '--help'], io);
  const entry = COMMANDS.get(name ?? '');
  if (entry !== undefined) return (await entry.load())(rest, io);
  return reportErrors('orrery', io, async () => {
    if (name !== undefined && !name.startsWith('-')) throw createUnknownCommandError(name);
    const [extra] = parseCommandLine(createProgram(), args, io).positionals;
    if (extra !== undefined)
      throw new UsageError(`unexpected argument "${extra}"; a command goes before its options`);
    return (await loadStart())(args, io);
  });
}

function createProgram() {
  const commandLines = [...COMMANDS].map(([name, { summary }]) => `  ${name.padEnd(12)}${summary}`);
  const program = createCommand('orrery', {
    details: `Commands:\n${commandLines.join('\n')}`,
    examples: [
      ['orrery --open', 'Open the lessons in your browser'],
      ['orrery sim minority-leader', 'Run a lesson in the terminal'],
      ['kubectl describe pod web | orrery explain -', 'Find out why a pod is Pending'],
    ],
    footer: 'Run "orrery COMMAND --help" for the options of a command.',
  });
  return addStartOptions(program)
    .description('A deterministic simulation of the Kubernetes control plane.')
    .usage(`${START_USAGE}\n       orrery COMMAND [options]`)
    .version(readVersion(), '-v, --version', 'print the version')
    .allowExcessArguments();
}

function createUnknownCommandError(name: string): UsageError {
  const closest = findClosestMatch(name, COMMANDS.keys(), name.length > 4 ? 2 : 1);
  const advice =
    closest === null
      ? `the commands are ${[...COMMANDS.keys()].join(', ')}. To run a scenario, use "orrery sim SCENARIO"`
      : `did you mean "${closest}"?`;
  return new UsageError(`unknown command "${name}"; ${advice}`);
}

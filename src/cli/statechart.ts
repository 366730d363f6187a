/** `orrery statechart`, which prints the simulation's statecharts for XState. */

import { findClosestMatch } from '../sim/base/text/suggest';
import {
  findStatechart,
  formatStatechart,
  STATECHARTS,
} from '../sim/cluster/inspection/statecharts';
import { createCommand, parseCommandLine, reportErrors } from './commandLine';
import { UsageError } from './errors';
import type { Io } from './io';

const NAME = 'orrery statechart';

function createStatechartCommand() {
  return createCommand(NAME, {
    examples: [
      ['orrery statechart', 'List the machines'],
      ['orrery statechart raft > raft.json', "Save Raft's roles"],
    ],
    footer: 'Exit codes: 0 printed, 2 invalid call.',
  })
    .description(
      "Print one of the simulation's state machines as JSON for XState 5, with guards and actions only by name.",
    )
    .argument('[MACHINE]', "the machine's id; without it, the machines are listed");
}

export function runStatechartCommand(args: readonly string[], io: Io): number {
  return reportErrors(NAME, io, () => {
    const [id] = parseCommandLine(createStatechartCommand(), args, io).positionals;
    io.out(id === undefined ? formatList() : formatMachine(id));
    return 0;
  });
}

function formatList(): string {
  const width = Math.max(...STATECHARTS.map(({ id }) => id.length)) + 2;
  return STATECHARTS.map(({ id, area }) => `${id.padEnd(width)}${area}\n`).join('');
}

function formatMachine(id: string): string {
  const chart = findStatechart(id);
  if (chart !== undefined) return formatStatechart(chart);
  const ids = STATECHARTS.map((other) => other.id);
  const closest = findClosestMatch(id, ids, 2);
  const advice = closest === null ? `"${NAME}" lists them` : `did you mean "${closest}"?`;
  throw new UsageError(`there is no machine "${id}"; ${advice}`);
}

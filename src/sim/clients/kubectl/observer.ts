/** Timeline descriptions, views and outcome values for kubectl. */

import { memoizeByIdentity } from '../../base/kernel/memoize';
import type { SimEvent } from '../../base/kernel/types';
import { describeApiEvent, describeApiMessage } from '../../kube/contract/apiMessageLabels';
import type { ComponentObserver, EventDescription } from '../../kube/contract/contract';
import type { KubectlCommand, KubectlState, KubectlView, RunningCommand } from './types';

export const kubectlObserver: ComponentObserver = {
  kinds: ['kubectl'],
  describe: describeEvent,
  describeMessage: describeApiMessage,
};

/** An event that prints output is labeled with that output. */
function describeEvent(event: SimEvent): EventDescription {
  const printed = event.notes.filter(({ reason }) => reason === 'printed');
  if (printed.length === 0) return describeApiEvent(event, 'you');
  // The cast is safe: `printed` notes always have these fields.
  const lines = printed.map(
    ({ data }) => data as { readonly line: string; readonly isError: boolean },
  );
  return {
    lane: 'you',
    shape: lines.some(({ isError }) => isError) ? 'error' : 'response',
    label: lines.map(({ line }) => line).join('\n'),
    visible: true,
  };
}

const viewCache = new WeakMap<KubectlState['commands'], KubectlView>();

export function toKubectlView(id: string, { commands, location }: KubectlState): KubectlView {
  const cached = viewCache.get(commands);
  if (cached !== undefined) return cached;
  const view: KubectlView = {
    kind: 'kubectl',
    id,
    name: 'kubectl',
    commands: commands.map(toCommandView),
    ...(location && { location }),
  };
  viewCache.set(commands, view);
  return view;
}

/** Drops the fields that only the simulation needs. */
export function toCommandView(command: RunningCommand): KubectlCommand {
  const { number, line, since, endedAt, output, failed, said, exit, hasChanged, location, editor } =
    command;
  const { hasTriedChange, showed, isStreaming, unsimulated } = command;
  return {
    number,
    line,
    since,
    endedAt,
    output,
    failed,
    ...(said && { said, exit, hasChanged, hasTriedChange, showed, isStreaming, unsimulated }),
    ...(location && { location }),
    ...(editor && { editor }),
  };
}

export interface KubectlOutcome {
  readonly kubectl: {
    readonly commands: readonly CommandOutcome[];
    /** Number of failed commands. */
    readonly failed: number;
    /** The latest command. */
    readonly last: CommandOutcome;
  };
}

/** `output` is the command's lines joined into one string. */
interface CommandOutcome {
  readonly line: string;
  readonly output: string;
  readonly failed: boolean;
  /** Absent once the command has ended. */
  readonly isRunning?: true;
}

const EMPTY_OUTCOME: CommandOutcome = { line: '', output: '', failed: false };

export function getKubectlOutcome(state: KubectlState): KubectlOutcome {
  return summarizeCommands(state.commands);
}

/** A condition may ask after every event. This saves 2 % of opening an app of 1,000 objects. */
const summarizeCommands = memoizeByIdentity((all: KubectlState['commands']): KubectlOutcome => {
  const commands = all.map(({ line, output, failed, endedAt }) => ({
    line,
    output: output.join('\n'),
    failed,
    ...(endedAt === null && { isRunning: true as const }),
  }));
  const failed = commands.filter((command) => command.failed).length;
  return { kubectl: { commands, failed, last: commands.at(-1) ?? EMPTY_OUTCOME } };
});

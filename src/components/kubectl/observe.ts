import type { SimEvent } from '../../kernel/types';
import type { Described, Seen } from '../contract';
import { describeApi, flightOfApi } from '../kubeTalk';
import type { Command, KubectlState, KubectlView, Running } from './types';

export const kubectlSeen: Seen = { kinds: ['kubectl'], describe, flight: flightOfApi };

/** What it prints is what one sees of it. */
function describe(event: SimEvent): Described {
  const printed = event.notes.filter(({ reason }) => reason === 'printed');
  if (printed.length === 0) return describeApi(event, 'you');
  // Notes of this kind have these fields.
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

const views = new WeakMap<KubectlState['commands'], KubectlView>();

export function viewKubectl(id: string, { commands }: KubectlState): KubectlView {
  const known = views.get(commands);
  if (known !== undefined) return known;
  const view: KubectlView = {
    kind: 'kubectl',
    id,
    name: 'kubectl',
    commands: commands.map(commandOf),
  };
  views.set(commands, view);
  return view;
}

/** Without what only kubectl itself needs. */
export function commandOf(command: Running): Command {
  const { number, line, since, endedAt, output, failed, said, exit, hasChanged } = command;
  return { number, line, since, endedAt, output, failed, ...(said && { said, exit, hasChanged }) };
}

export interface KubectlOutcome {
  readonly kubectl: {
    readonly commands: readonly CommandOutcome[];
    /** How many have failed. */
    readonly failed: number;
    /** The newest one. */
    readonly last: CommandOutcome;
  };
}

/** `output` in one text, line by line. */
interface CommandOutcome {
  readonly line: string;
  readonly output: string;
  readonly failed: boolean;
}

const NONE: CommandOutcome = { line: '', output: '', failed: false };

export function outcomeOfKubectl(state: KubectlState): KubectlOutcome {
  const commands = state.commands.map(({ line, output, failed }) => ({
    line,
    output: output.join('\n'),
    failed,
  }));
  const failed = commands.filter((one) => one.failed).length;
  return { kubectl: { commands, failed, last: commands.at(-1) ?? NONE } };
}

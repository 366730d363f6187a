/** Runs terminal lines in a cell of the failure table, and reports only what they print. */

import type { UserAction } from '../../scenario/format/types';
import { compileRun } from '../../scenario/run/compile';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros } from '../../sim/base/kernel/types';
import type { KubectlCommand, KubectlState } from '../../sim/clients/kubectl/types';
import { loadComponents } from '../../sim/cluster/assembly/registry';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { listStates } from '../../sim/kube/contract/entities';
import { listCellActions } from './cellActions';
import type { FailureTable } from './failureTable';
import { runInSlices } from './runInSlices';
import { type Examination, type ExaminedCommand, type Findings, getPlannedCheck } from './types';

/** The cluster goes on for this long before each line, as it would while someone types. */
const TYPING_MICROS = 5 * SECOND;
/** The API server gives up on a request after 60 s, and kubectl may make several. */
const MAX_COMMAND_SECONDS = 200;

interface Progress extends Omit<Findings, 'node'> {
  readonly world: ClusterWorld;
}

export class Examiner {
  /** The latest examination, which the next one usually continues by a line. */
  private latest: { readonly key: string; readonly progress: Promise<Progress> } | undefined;

  constructor(private readonly table: FailureTable) {}

  async examine(examination: Examination): Promise<Findings> {
    const { world, ...findings } = await this.getProgress(examination);
    return { ...findings, node: getKubectl(world)?.location?.node ?? null };
  }

  private getProgress({ column, check, lines }: Examination): Promise<Progress> {
    const key = JSON.stringify([column, check, lines]);
    if (this.latest?.key === key) return this.latest.progress;
    const line = lines.at(-1);
    const progress =
      line === undefined
        ? this.runCheck({ column, check, lines })
        : this.getProgress({ column, check, lines: lines.slice(0, -1) }).then((before) =>
            this.runLine(before, line),
          );
    this.latest = { key, progress };
    return progress;
  }

  private async runCheck({ column, check }: Examination): Promise<Progress> {
    const { plan, world: start } = this.table;
    const actions = listCellActions(plan, { column, check });
    const result = check && (await this.table.getResult({ column, check }));
    const at = plan.checkAt + (result && 'seconds' in result ? result.seconds * SECOND : 0);
    const world = await (await this.continueFrom(start, actions))(at);
    const commands = listCommandsSince(world, plan.checkAt).map(toExamined);
    const progress = { actions, at, world, commands };
    const planned = check && getPlannedCheck(plan, { column, check });
    const shownBy = planned && !('missing' in planned) ? planned.shownBy : undefined;
    const hasFailed = listCommandsSince(world, plan.checkAt).some(({ failed }) => failed);
    return shownBy && !hasFailed ? this.runLine(progress, `kubectl get ${shownBy}`) : progress;
  }

  private async runLine(before: Progress, line: string): Promise<Progress> {
    const since = before.at + TYPING_MICROS;
    const typed: UserAction = { at: since, action: { do: 'kubectl', command: line } };
    const actions = [...before.actions, typed];
    const runTo = await this.continueFrom(before.world, actions);
    for (let seconds = 1; ; seconds += 1) {
      const at = since + seconds * SECOND;
      const world = await runTo(at);
      const [command] = listCommandsSince(world, since);
      const examined = { output: [], hasEnded: false, ...(command && toExamined(command)), line };
      const commands = [...before.commands, examined];
      if (examined.hasEnded) return { actions, at, world, commands };
      if (seconds === MAX_COMMAND_SECONDS) return { ...before, commands };
    }
  }

  private async continueFrom(world: ClusterWorld, actions: readonly UserAction[]) {
    const input = { ...this.table.input, actions };
    const modules = await loadComponents(input.scenario.cluster, input);
    return runInSlices(compileRun(input, modules, world).system, world);
  }
}

function getKubectl(world: ClusterWorld): KubectlState | undefined {
  return listStates<KubectlState>(world, 'kubectl')[0];
}

function listCommandsSince(world: ClusterWorld, at: Micros): KubectlCommand[] {
  const commands = getKubectl(world)?.commands ?? [];
  return commands.filter(({ since }) => since >= at);
}

function toExamined({ line, output, endedAt }: KubectlCommand): ExaminedCommand {
  return { line, output, hasEnded: endedAt !== null };
}

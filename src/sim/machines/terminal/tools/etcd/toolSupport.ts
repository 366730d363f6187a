/** Helpers shared by the simulated etcdctl and etcdutl commands that run on a machine. */

import type { CtlCall } from '../../../../clients/etcdctl/ctl/types';
import type { Program } from '../../../../clients/kubectl/cli/program';
import { findHost } from '../../../../nodes/host/hostLookup';
import type { Vantage } from '../../../programs/etcd/peers/peerDial';
import { getTime } from '../../../tool/machine';
import { inspect, type ToolIo } from '../../../tool/tool';

/** Printed after `Error: `. */
export class EtcdToolError extends Error {}

/** Rejects a command in which a member's name is not its machine's. */
export function requireMachineNames({ offMachineProblem }: CtlCall): void {
  if (offMachineProblem)
    throw new EtcdToolError(`${offMachineProblem.problem}\nOrrery: ${offMachineProblem.fix}`);
}

/** Lets a tool read the world as `machine` sees it, for example with that machine's /etc/hosts. */
export function* inspectFrom<T>(
  io: ToolIo,
  machine: string,
  read: (from: Vantage) => T,
): Program<T> {
  const date = getTime(io);
  return yield* inspect((entities) => {
    const epoch = findHost(entities, machine)?.epoch ?? 0;
    return read({ entities, machine, epoch, now: date - epoch });
  });
}

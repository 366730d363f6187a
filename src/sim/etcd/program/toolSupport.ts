/** Helpers shared by the simulated etcdctl and etcdutl commands that run on a machine. */

import { findHost } from '../../kube-proxy/hostLookup';
import { getTime } from '../../kubeadm/tools/machine';
import type { Program } from '../../kubectl/cli/program';
import { inspect, type ToolIo } from '../../terminal/tool';
import type { CtlCall } from '../ctl/types';
import type { Vantage } from '../peers/peerDial';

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

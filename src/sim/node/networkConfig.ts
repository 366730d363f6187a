/**
 * A machine that began without a cluster has a pod network while a CNI configuration lies in
 * /etc/cni/net.d. An agent writes one as it starts, and so can the user.
 */

import { setHostState } from '../kubelet/kubeletContext';
import { isNetworkAgent } from '../kubelet/networkAgent';
import { scheduleNodeStatusUpdate } from '../kubelet/nodeStatus';
import type { KubeletState } from '../kubelet/types';
import { copyKubelet } from '../kubelet/updates';
import { getHostFiles } from './access';
import { AGENT_FILES, readNetworkConfig } from './cniFiles';
import { getSystem, type MachineContext, updateSystem, writeHostFiles } from './context';
import { findMissingPlugin, findMissingRuntime } from './sandboxPrograms';

function hasAgentStarted({ state, now }: MachineContext): boolean {
  return [...state.machine.pods.values()].some(({ containers }) =>
    containers.some(
      ({ startedAt, name, instance: { snapshot } }) =>
        startedAt === now &&
        isNetworkAgent(snapshot.pod) &&
        snapshot.pod.spec.containers.some((container) => container.name === name),
    ),
  );
}

function followSandboxPrograms(ctx: MachineContext): void {
  const files = getHostFiles(ctx.state);
  updateSystem(ctx, {
    pluginError: findMissingPlugin(files),
    runtimeError: findMissingRuntime(files),
  });
}

export function followNetworkConfig(ctx: MachineContext, before: KubeletState): void {
  if (!ctx.state.os?.wasEmpty || ctx.state.machine === before.machine) return;
  if (hasAgentStarted(ctx)) writeHostFiles(ctx, AGENT_FILES);
  if (getHostFiles(ctx.state) === getHostFiles(before)) return;
  if (getSystem(ctx).wasBare) followSandboxPrograms(ctx);
  const config = readNetworkConfig(getHostFiles(ctx.state));
  const podRange = config?.podRange ?? '';
  const { machine, status } = ctx.state;
  const needsNetworkAgent = config === null;
  if (podRange === ctx.state.podRange && needsNetworkAgent === Boolean(machine.needsNetworkAgent))
    return;
  ctx.state = copyKubelet(ctx.state, { podRange });
  setHostState(ctx, { ...machine, needsNetworkAgent });
  if (status === 'running') scheduleNodeStatusUpdate(ctx);
}

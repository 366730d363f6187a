/**
 * Tracks the pod network of a host on which the user builds the cluster (`wasEmpty`). Its network
 * is ready only while /etc/cni/net.d contains a CNI configuration. The agent of a network add-on
 * writes that file when it starts, or the user can write it by hand.
 */

import { getHostFiles } from '../../nodes/host/access';
import { AGENT_FILES, readNetworkConfig } from '../../nodes/host/cniFiles';
import { IP_FORWARD_PATH } from '../../nodes/host/kernelFiles';
import { setHostState } from '../../nodes/host/kubeletContext';
import type { KubeletState } from '../../nodes/host/kubeletTypes';
import { copyKubelet } from '../../nodes/host/updates';
import { isNetworkAgent } from '../../nodes/kubelet/networkAgent';
import { scheduleNodeStatusUpdate } from '../../nodes/kubelet/nodeStatus';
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

/** Records which of the CNI plugins, the shim and runc are missing. */
function followSandboxPrograms(ctx: MachineContext): void {
  const files = getHostFiles(ctx.state);
  updateSystem(ctx, {
    pluginError: findMissingPlugin(files),
    runtimeError: findMissingRuntime(files),
  });
}

/**
 * Enables IP forwarding when a new pod sandbox is set up, if the CNI plugin does so. The plugins
 * bridge and ptp call EnableIP4Forward, which is why tutorials need not set the sysctl.
 */
function enableForwarding(ctx: MachineContext, before: KubeletState): void {
  const { machine, address } = ctx.state;
  const files = getHostFiles(ctx.state);
  if (files[IP_FORWARD_PATH]?.text?.trim() !== '0') return;
  const hasNewSandbox = [...machine.pods.values()].some(
    ({ uid, sandbox }) =>
      sandbox && sandbox.address !== address && !before.machine.pods.get(uid)?.sandbox,
  );
  if (hasNewSandbox && readNetworkConfig(files)?.enablesForwarding)
    writeHostFiles(ctx, { [IP_FORWARD_PATH]: { kind: 'file', text: '1\n' } });
}

/** After an event, updates the node's pod range and network readiness from its CNI files. */
export function followNetworkConfig(ctx: MachineContext, before: KubeletState): void {
  if (!ctx.state.os?.wasEmpty || ctx.state.machine === before.machine) return;
  if (hasAgentStarted(ctx)) writeHostFiles(ctx, AGENT_FILES);
  enableForwarding(ctx, before);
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

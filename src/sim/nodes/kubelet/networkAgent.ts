/**
 * A node without a network plugin gets one from an agent: a pod that writes a CNI configuration to
 * the host. The file outlives the pod and a reboot, so the node stays Ready.
 */

import type { Pod } from '../../kube/api/types';
import { getRuntimePod, type KubeletContext, setHostState } from '../host/kubeletContext';
import { getHostPaths } from './hostFiles';
import { scheduleNodeStatusUpdate } from './nodeStatus';

const AGENT_IMAGE =
  /flannel|calico\/node|cilium\/cilium[:@]|weave-kube|kindnetd|kube-router|antrea-agent/;

/** Without the host's network, an agent would wait for the plugin that it has yet to install. */
export function isNetworkAgent(pod: Pod): boolean {
  return (
    pod.spec.hostNetwork === true &&
    (getHostPaths(pod).some(({ path }) => /^\/etc\/cni(\/net\.d)?\/?$/.test(path)) ||
      pod.spec.containers.some(({ image = '' }) => AGENT_IMAGE.test(image)))
  );
}

/** Installs the plugin once an agent has finished its init containers and started another one. */
export function detectNetworkAgent(ctx: KubeletContext): void {
  const { machine, workers } = ctx.state;
  if (!machine.needsNetworkAgent || ctx.state.os?.wasEmpty) return;
  const hasStarted = ({ metadata, spec }: Pod) =>
    getRuntimePod(ctx, metadata.uid)?.containers.some(({ name }) =>
      spec.containers.some((container) => container.name === name),
    );
  if (![...workers.values()].some(({ pod }) => isNetworkAgent(pod) && hasStarted(pod))) return;
  setHostState(ctx, { ...machine, needsNetworkAgent: false });
  scheduleNodeStatusUpdate(ctx);
}

/**
 * A machine that began without a cluster has a pod network while a CNI configuration lies in
 * /etc/cni/net.d. An agent writes one as it starts, and so can the user.
 */

import { setHostState } from '../kubelet/kubeletContext';
import { isNetworkAgent } from '../kubelet/networkAgent';
import { scheduleNodeStatusUpdate } from '../kubelet/nodeStatus';
import type { KubeletState } from '../kubelet/types';
import { copyKubelet } from '../kubelet/updates';
import type { FileTree } from '../shell/types';
import { getHostFiles } from './access';
import { type MachineContext, writeHostFiles } from './context';

export const CNI_FOLDER = '/etc/cni/net.d';

export const AGENT_FILES: FileTree = {
  [`${CNI_FOLDER}/10-pod-network.conflist`]: {
    kind: 'file',
    text: '{ "cniVersion": "1.0.0", "name": "pod-network", "plugins": [{ "type": "orrery" }] }\n',
  },
};

/** containerd takes the first file by name. Returns undefined unless that names a plugin. */
function readConfiguration(files: FileTree): string | undefined {
  const [path = ''] = Object.keys(files)
    .filter((name) => /^\/etc\/cni\/net\.d\/[^/]+\.(conf|conflist|json)$/.test(name))
    .sort();
  try {
    const text = JSON.stringify(JSON.parse(files[path]?.text ?? ''));
    return text.includes('"type":') ? text : undefined;
  } catch {
    return undefined;
  }
}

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

export function followNetworkConfig(ctx: MachineContext, before: KubeletState): void {
  if (!ctx.state.os?.wasEmpty || ctx.state.machine === before.machine) return;
  if (hasAgentStarted(ctx)) writeHostFiles(ctx, AGENT_FILES);
  if (getHostFiles(ctx.state) === getHostFiles(before)) return;
  const text = readConfiguration(getHostFiles(ctx.state));
  const podRange = /"subnet":"([\d.]+\/\d+)"/.exec(text ?? '')?.[1] ?? '';
  const { machine, status } = ctx.state;
  const needsNetworkAgent = text === undefined;
  if (podRange === ctx.state.podRange && needsNetworkAgent === Boolean(machine.needsNetworkAgent))
    return;
  ctx.state = copyKubelet(ctx.state, { podRange });
  setHostState(ctx, { ...machine, needsNetworkAgent });
  if (status === 'running') scheduleNodeStatusUpdate(ctx);
}

/** What the terminal's tools read of a node, and how they change it. */

import type { Entities, Micros } from '../kernel/types';
import { findContainer } from '../kube/pods';
import type { ProcessState } from '../kube/processLifecycle';
import type { Program } from '../kubectl/cli/program';
import type { KubectlState } from '../kubectl/types';
import { isRunning } from '../kubelet/containerd';
import type { KubeletState, RuntimeContainer } from '../kubelet/types';
import { readKubelet } from '../node/access';
import type { ProbeAnswer, ProbeRequest } from '../node/program';
import { PROGRAMS } from '../node/programs';
import { COMPONENT_NAMES, getComponentId } from '../node/topology';
import type { MachineChange, MachineChangeBody } from '../node/types';
import type { ClusterSpec } from '../settings/spec';
import { callEntity, inspect, type ToolIo } from './tool';

const KUBELET_HEALTH_PORT = 10_248;
const KUBELET_PORT = 10_250;

/** Only for a tool that needs a node. */
export function readOwnNode({ node }: ToolIo): Program<KubeletState> {
  return inspect((entities) => readKubelet(entities, node ?? '') as KubeletState);
}

export function changeOwnNode({ node }: ToolIo, changes: readonly MachineChange[]): Program {
  const body: MachineChangeBody = { type: 'MACHINE_CHANGE', changes };
  return callEntity(`kubelet/${node}`, body);
}

/** Newest first. */
export function listContainers({ machine }: KubeletState) {
  return [...machine.pods.values()]
    .flatMap((pod) => pod.containers.map((container) => ({ ...container, pod })))
    .sort((a, b) => b.startedAt - a.startedAt);
}

/** Without a command in its spec, a container's process is shown under the name of its image. */
export function getProcess({ id, name, image, instance }: RuntimeContainer) {
  const { command = [], args = [] } = findContainer(instance.snapshot.pod, name) ?? {};
  const program = command.length > 0 ? command : [image.replace(/^.*\/|[:@].*$/g, '')];
  return {
    pid: 2_000 + (Number.parseInt(id.slice(0, 8), 16) % 27_000),
    argv: [...program, ...args],
  };
}

export function listProcesses(kubelet: KubeletState, now: Micros) {
  return [
    { pid: 1, argv: ['/sbin/init'] },
    ...Object.values(kubelet.os?.units ?? {}).filter(({ state }) => state === 'active'),
    ...listContainers(kubelet)
      .filter((container) => isRunning(container, now))
      .map(getProcess),
  ];
}

export function getHostMounts({ name, instance }: RuntimeContainer) {
  const { pod } = instance.snapshot;
  const trim = (path: string) => path.replace(/\/$/, '');
  return (findContainer(pod, name)?.volumeMounts ?? []).flatMap((mount) => {
    const volume = pod.spec.volumes?.find((other) => other.name === mount.name);
    const hostPath = (volume?.hostPath as { readonly path?: string } | undefined)?.path;
    return hostPath === undefined ? [] : { path: trim(mount.mountPath), hostPath: trim(hostPath) };
  });
}

/** The mounts of a pod's newest container. */
export function listHostMounts(kubelet: KubeletState | null, podName: string) {
  const container = kubelet && listContainers(kubelet).find(({ pod }) => pod.name === podName);
  return container ? getHostMounts(container) : [];
}

/** Returns the component that listens at the request's port, and its answer. */
export function probePort(
  entities: Entities,
  node: string,
  request: ProbeRequest,
  now: Micros,
): { component: string; answer: Exclude<ProbeAnswer, 'refused'> } | null {
  const { os: machine, epoch = 0, status } = readKubelet(entities, node) ?? {};
  if (machine === undefined) return null;
  const isLocal = request.host.startsWith('127.');
  if (status === 'running' && request.port === KUBELET_HEALTH_PORT && isLocal && !request.isTls)
    return { component: 'kubelet', answer: request.path === '/healthz' ? 200 : 404 };
  if (status === 'running' && request.port === KUBELET_PORT)
    return { component: 'kubelet', answer: request.isTls ? 401 : 400 };
  const cluster = (entities.get('kubectl/kubectl')?.state as KubectlState | undefined)
    ?.cluster as ClusterSpec;
  const local = { ...request, host: isLocal ? request.host : machine.address };
  for (const component of COMPONENT_NAMES) {
    const self = getComponentId(component, node);
    const state = entities.get(self)?.state as ProcessState | undefined;
    if (state === undefined || state.status === 'stopped') continue;
    const context = { self, state, machine, cluster, entities, now, epoch };
    const answer = PROGRAMS[component].probe(local, context);
    if (answer !== 'refused')
      return { component, answer: state.status === 'paused' ? 'timeout' : answer };
  }
  return null;
}

/**
 * The status that the recordings' node script reports. For a Node that `setup` gives with its
 * `nodeInfo` it reports what a kubelet would, and for a bare Node only what controllers read.
 */

import { createHash } from 'node:crypto';
import type { Container, Node, Pod } from '../../../../src/sim/kube/api/types';

const NODE_CONDITIONS = [
  ['MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'has sufficient memory available'],
  ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'has no disk pressure'],
  ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'has sufficient PID available'],
  ['Ready', 'True', 'KubeletReady', 'is posting ready status'],
];
const BARE_NODE_INFO = {
  machineID: 'm',
  systemUUID: 's',
  bootID: 'b',
  kernelVersion: '6.12.0',
  osImage: 'Debian GNU/Linux 13 (trixie)',
  operatingSystem: 'linux',
  architecture: 'amd64',
  containerRuntimeVersion: 'containerd://2.1.4',
  kubeletVersion: 'v1.34.9',
};

export function isDetailedNode({ status }: Node): boolean {
  const { machineID = '' } = (status?.nodeInfo ?? {}) as { readonly machineID?: string };
  return machineID !== '' && machineID !== BARE_NODE_INFO.machineID;
}

export function buildNodeStatus(node: Node, time: string): object {
  const isDetailed = isDetailedNode(node);
  const conditions = NODE_CONDITIONS.map(([type, status, reason, message]) => ({
    type,
    status,
    reason,
    ...(isDetailed && { message: `kubelet ${message}` }),
    lastHeartbeatTime: time,
    lastTransitionTime: time,
  }));
  return { conditions, ...(!isDetailed && { nodeInfo: BARE_NODE_INFO }) };
}

export type PodStage =
  | { readonly kind: 'creating' }
  | { readonly kind: 'running' }
  | { readonly kind: 'ended'; readonly exitCode: number };

export interface PodReport {
  readonly node: Node;
  readonly stage: PodStage;
  readonly podIP: string;
  readonly time: string;
}

export function buildPodStatus(pod: Pod, report: PodReport): object {
  const { node, stage, podIP, time } = report;
  const { containers, initContainers } = pod.spec;
  const isDetailed = isDetailedNode(node);
  const address = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
  const hostIP = address ?? '127.0.0.1';
  const hasRun = stage.kind !== 'creating';
  const initStage: PodStage = hasRun ? { kind: 'ended', exitCode: 0 } : stage;
  return {
    phase: getPhase(stage),
    hostIP,
    ...(isDetailed && { hostIPs: [{ ip: hostIP }], observedGeneration: pod.metadata.generation }),
    ...(hasRun && { podIP, podIPs: [{ ip: podIP }] }),
    startTime: pod.status.startTime ?? time,
    conditions: buildPodConditions(pod, report),
    containerStatuses: containers.map((container) => buildContainerStatus(pod, container, report)),
    ...(initContainers && {
      initContainerStatuses: initContainers.map((container) =>
        container.restartPolicy === 'Always'
          ? buildContainerStatus(pod, container, report)
          : {
              ...buildContainerStatus(pod, container, { ...report, stage: initStage }),
              ready: hasRun,
            },
      ),
    }),
  };
}

function getPhase(stage: PodStage): string {
  if (stage.kind === 'ended') return stage.exitCode === 0 ? 'Succeeded' : 'Failed';
  return stage.kind === 'running' ? 'Running' : 'Pending';
}

function buildPodConditions(pod: Pod, { node, stage, time }: PodReport): object[] {
  const before = pod.status.conditions ?? [];
  const endReason = getPhase(stage) === 'Succeeded' ? 'PodCompleted' : 'PodFailed';
  const reason = stage.kind === 'ended' ? endReason : 'ContainersNotReady';
  const readiness = stage.kind === 'running' ? { status: 'True' } : { status: 'False', reason };
  const hasSandbox = !isDetailedNode(node) || stage.kind === 'running';
  const own = [
    { type: 'PodReadyToStartContainers', status: hasSandbox ? 'True' : 'False' },
    { type: 'Initialized', status: 'True' },
    { type: 'Ready', ...readiness },
    { type: 'ContainersReady', ...readiness },
  ].map((condition) => {
    const old = before.find(({ type }) => type === condition.type);
    const lastTransitionTime = old?.status === condition.status ? old.lastTransitionTime : time;
    return { ...condition, lastTransitionTime };
  });
  const others = before.filter(({ type }) => !own.some((condition) => condition.type === type));
  if (!isDetailedNode(node)) return [...others, ...own];
  const { generation: observedGeneration } = pod.metadata;
  return [...own, ...others].map((condition) => ({ ...condition, observedGeneration }));
}

function buildContainerStatus(pod: Pod, container: Container, { node, stage, time }: PodReport) {
  const { name, image = '', resources = {} } = container;
  const isRunning = stage.kind === 'running';
  const status = { name, image, ready: isRunning, started: isRunning, restartCount: 0 };
  if (stage.kind === 'creating')
    return { ...status, imageID: '', state: { waiting: { reason: 'ContainerCreating' } } };
  const before = pod.status.containerStatuses?.find((other) => other.name === name);
  const startedAt = before?.state?.running?.startedAt ?? time;
  const state =
    stage.kind === 'running'
      ? { running: { startedAt } }
      : {
          terminated: {
            exitCode: stage.exitCode,
            reason: stage.exitCode === 0 ? 'Completed' : 'Error',
            startedAt,
            finishedAt: time,
          },
        };
  if (!isDetailedNode(node)) return { ...status, imageID: 'x', state };
  const fullImage = image.includes('/') ? image : `docker.io/library/${image}`;
  return {
    ...status,
    containerID: `containerd://${sha256(pod.metadata.uid + name)}`,
    image: fullImage,
    imageID: `${fullImage.replace(/:[^/]*$/, '')}@sha256:${sha256(image)}`,
    resources,
    state,
  };
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

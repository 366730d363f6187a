/**
 * Maintains the Node object: the kubelet registers it and reports status changes
 * (pkg/kubelet/kubelet_node_status.go).
 */

import { isSameJsonText } from '../../base/kernel/json';
import { randomFraction, randomUint32 } from '../../base/kernel/random';
import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import { type Ipv4Range, parseIpv4Cidr } from '../../base/network/addresses';
import {
  PROVIDER_NODE_LABELS,
  UNINITIALIZED_TAINT,
} from '../../control-plane/cloud-controller-manager/types';
import { buildApiPath } from '../../kube/api/api';
import { isConditionTrue } from '../../kube/api/conditions';
import { getDeclaredFeatures } from '../../kube/api/declaredFeatures';
import { canKubeletSetLabel } from '../../kube/api/labelSelectors';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import { formatReleaseVersion, KERNEL_VERSION } from '../../kube/api/release';
import { formatTimestamp } from '../../kube/api/time';
import type { Node, NodeCondition } from '../../kube/api/types';
import { type ApiResult, sendRequest } from '../../kube/client/apiClient';
import { getCached } from '../../kube/client/informer';
import { getImageDigest } from '../host/imageRegistry';
import {
  getNodeName,
  isRuntimeDown,
  type KubeletContext,
  recordKubeletEvent,
} from '../host/kubeletContext';
import type { KubeletState, NodeStatusState } from '../host/kubeletTypes';
import { copyKubelet, copyNodeState } from '../host/updates';
import { handleLeaseResponse, renewLease } from './nodeLease';

const NODES = { apiVersion: 'v1', resource: 'nodes' };
/** nodeStatusUpdateFrequency: how often the kubelet checks for a status change. */
const STATUS_UPDATE_PERIOD_MICROS: Micros = 10 * SECOND;
/** nodeStatusReportFrequency: how often it reports even without a change. */
const STATUS_REPORT_PERIOD_MICROS: Micros = 300 * SECOND;
/** nodeStatusMaxImages. */
const MAX_REPORTED_IMAGES = 50;

export const INITIAL_NODE_STATUS_STATE: NodeStatusState = {
  isRegistered: false,
  failures: 0,
  lease: null,
  reportedAt: null,
  reportDelay: 0,
};

export function startNode(ctx: KubeletContext): void {
  recordKubeletEvent(ctx, getNodeReference(ctx), 'Normal', 'Starting', 'Starting kubelet.');
  retryRegistration(ctx);
  setProcessTimer(ctx, 'lease', 0, { type: 'LEASE' });
  const { readyAfter } = ctx.state.spec;
  if (readyAfter === undefined) return;
  updateNodeState(ctx, { isNetworkPluginMissing: true });
  setProcessTimer(ctx, 'plugin', readyAfter, { type: 'NETWORK_PLUGIN' });
}

/** Events about a node use its name as the UID. */
export function getNodeReference({ state }: KubeletContext) {
  const name = getNodeName(state);
  return { kind: 'Node', name, uid: name };
}

/** Starts at 100 ms and doubles each time, up to 7 s. */
function getRetryDelay(failures: number): Micros {
  return Math.min(100_000 * 2 ** failures, 7 * SECOND);
}

function retryRegistration(ctx: KubeletContext): void {
  setProcessTimer(ctx, 'register', getRetryDelay(ctx.state.node.failures), { type: 'REGISTER' });
}

/** Handles this module's timers. Returns whether the event was one of them. */
export function handleNodeTimer(ctx: KubeletContext, type: string): boolean {
  if (type === 'REGISTER') registerNode(ctx);
  else if (type === 'LEASE') renewLease(ctx);
  else if (type === 'NODE_STATUS') patchNodeStatus(ctx);
  else if (type === 'NETWORK_PLUGIN') {
    updateNodeState(ctx, { isNetworkPluginMissing: false });
    scheduleNodeStatusUpdate(ctx);
  } else return false;
  return true;
}

export function handleNodeResponse(ctx: KubeletContext, response: ApiResult): boolean {
  const { what, code, error } = response;
  const { node } = ctx.state;
  switch (what.type) {
    case 'NODE_REGISTERED':
      if (error !== '' && code !== 409) {
        updateNodeState(ctx, { failures: node.failures + 1 });
        retryRegistration(ctx);
        return true;
      }
      updateNodeState(ctx, { isRegistered: true, failures: 0 });
      if (code !== 409) recordInitialEvents(ctx);
      scheduleNodeStatusUpdate(ctx);
      return true;
    case 'NODE_REPORTED':
      // The next check will find the same difference and retry.
      if (error !== '')
        setProcessTimer(ctx, 'nodeStatus', STATUS_UPDATE_PERIOD_MICROS, { type: 'NODE_STATUS' });
      return true;
    default:
      return handleLeaseResponse(ctx, response);
  }
}

function updateNodeState(ctx: KubeletContext, change: Partial<NodeStatusState>): void {
  ctx.state = copyKubelet(ctx.state, { node: copyNodeState(ctx.state.node, change) });
}

const ADMIN_CREDENTIALS = {
  certificate: { commonName: 'kubernetes-super-admin', organizations: ['system:masters'] },
};

/** `--cloud-provider=external`. A managed cluster's kubelets have it if there is a cloud. */
function hasCloudProvider({ os, isInCloud }: KubeletState): boolean {
  return os?.kubelet?.hasCloudProvider ?? isInCloud === true;
}

function registerNode(ctx: KubeletContext): void {
  const { spec, isInCloud, os } = ctx.state;
  const name = getNodeName(ctx.state);
  // kubeadm and the administrator mark a Node once. A later one has only what the kubelet gives it.
  const marks = os?.wasMarked ? { labels: {}, taints: [] } : spec;
  const taints = [
    ...marks.taints,
    ...(os?.kubelet?.taints ?? []),
    ...(hasCloudProvider(ctx.state) ? [UNINITIALIZED_TAINT] : []),
  ];
  const cloudOwnedLabels: readonly string[] = isInCloud
    ? Object.values(PROVIDER_NODE_LABELS).flat()
    : [];
  const systemLabels = { 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': 'amd64' };
  const betaLabels = Object.entries(systemLabels).map(([key, value]) => [`beta.${key}`, value]);
  const body = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        ...Object.fromEntries(betaLabels),
        ...systemLabels,
        'kubernetes.io/hostname': name,
        ...Object.fromEntries(
          Object.entries({ ...marks.labels, ...os?.kubelet?.labels }).filter(
            ([key]) => !cloudOwnedLabels.includes(key),
          ),
        ),
      },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: {
      ...(taints.length > 0 && { taints }),
      ...(os?.kubelet?.providerId && { providerID: os.kubelet.providerId }),
    },
    status: buildNodeStatus(ctx, null),
  };
  // A kubelet may not give itself a role label, so such a Node is created with the credentials of
  // the host's administrator.
  const auth = Object.keys(marks.labels).every(canKubeletSetLabel)
    ? {}
    : { credentials: ADMIN_CREDENTIALS };
  sendRequest(
    ctx,
    { method: 'POST', path: buildApiPath(NODES), body, ...auth },
    { type: 'NODE_REGISTERED' },
  );
}

const HEALTHY_CONDITIONS = [
  [
    'MemoryPressure',
    'False',
    'KubeletHasSufficientMemory',
    'kubelet has sufficient memory available',
  ],
  ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
  ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
  ['Ready', 'True', 'KubeletReady', 'kubelet is posting ready status'],
] as const;

/**
 * Status, reason and message while the eviction manager reports pressure
 * (pkg/kubelet/nodestatus/setters.go).
 */
const PRESSURE_CONDITIONS: Readonly<Record<string, readonly ['True', string, string]>> = {
  MemoryPressure: [
    'True',
    'KubeletHasInsufficientMemory',
    'kubelet has insufficient memory available',
  ],
  DiskPressure: ['True', 'KubeletHasDiskPressure', 'kubelet has disk pressure'],
};

export const NETWORK_NOT_READY_MESSAGE =
  'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';
const NETWORK_NOT_READY_CONDITION = [
  'False',
  'KubeletNotReady',
  NETWORK_NOT_READY_MESSAGE,
] as const;
const RUNTIME_DOWN_CONDITION = ['False', 'KubeletNotReady', 'container runtime is down'] as const;

/**
 * Returns null while the node has no pod range. containerd writes its network configuration once it
 * gets the range (conf_template).
 */
export function getPodCidr(state: KubeletState): Ipv4Range | null {
  if (state.node.isNetworkPluginMissing || state.machine.needsNetworkAgent) return null;
  const range = state.podRange || (getCachedNode(state)?.spec?.podCIDR ?? '');
  if (range !== '' || !state.os?.wasEmpty) return parseIpv4Cidr(range);
  // Like Calico, the modeled network has a pool of its own.
  return parseIpv4Cidr(`192.168.${state.reachableNodes.indexOf(state.spec.name)}.0/24`);
}

function recordInitialEvents(ctx: KubeletContext): void {
  for (const [, , reason] of HEALTHY_CONDITIONS.slice(0, 3))
    recordStatusEvent(ctx, reason.replace('Kubelet', 'Node'));
}

function recordStatusEvent(ctx: KubeletContext, reason: string): void {
  const message = `Node ${getNodeName(ctx.state)} status is now: ${reason}`;
  recordKubeletEvent(ctx, getNodeReference(ctx), 'Normal', reason, message);
}

/** Builds the node's status. Unchanged conditions keep their transition times. */
function buildNodeStatus({ state, now }: KubeletContext, before: Node | null): Node['status'] {
  const { spec, epoch, machine, address, release } = state;
  const heartbeatTime = formatTimestamp(epoch, now);
  const old = before?.status?.conditions ?? [];
  const kubeletConditions = HEALTHY_CONDITIONS.map(([type, ...healthy]): NodeCondition => {
    const [status, reason, message] =
      (type in state.pressure.conditions && PRESSURE_CONDITIONS[type]) ||
      (type === 'Ready' && isRuntimeDown(state) && RUNTIME_DOWN_CONDITION) ||
      (type === 'Ready' && getPodCidr(state) === null ? NETWORK_NOT_READY_CONDITION : healthy);
    const last = old.find((condition) => condition.type === type);
    const lastTransitionTime = last?.status === status ? last.lastTransitionTime : heartbeatTime;
    return {
      type,
      status,
      lastHeartbeatTime: heartbeatTime,
      lastTransitionTime: lastTransitionTime ?? heartbeatTime,
      reason,
      message,
    };
  });
  const others = old.filter(({ type }) =>
    HEALTHY_CONDITIONS.every(([knownType]) => knownType !== type),
  );
  const images = [...machine.images]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_REPORTED_IMAGES)
    .map(([name, sizeBytes]) => ({ names: [getImageDigest(name), name], sizeBytes }));
  const disks = Object.values(state.disks ?? {}).flatMap(({ names }) => names);
  const declaredFeatures = getDeclaredFeatures(release);
  const serverSocket = state.os?.kubelet?.sockets.find(({ isTls }) => isTls);
  return {
    capacity: spec.capacity,
    allocatable: spec.capacity,
    conditions: [...others, ...kubeletConditions],
    ...(!hasCloudProvider(state) && {
      addresses: [
        { type: 'InternalIP', address },
        { type: 'Hostname', address: getNodeName(state) },
      ],
    }),
    daemonEndpoints: { kubeletEndpoint: { Port: serverSocket?.port ?? 10_250 } },
    nodeInfo: {
      machineID: generateUuid(`${spec.name}/machine`, 0).replaceAll('-', ''),
      systemUUID: generateUuid(`${spec.name}/system`, 0),
      bootID: generateUuid(`${spec.name}/boot`, machine.boots),
      kernelVersion: KERNEL_VERSION,
      osImage: 'Debian GNU/Linux 13 (trixie)',
      containerRuntimeVersion: 'containerd://2.1.4',
      kubeletVersion: formatReleaseVersion(release),
      kubeProxyVersion: '',
      operatingSystem: 'linux',
      architecture: 'amd64',
    },
    ...(images.length > 0 && { images }),
    ...(declaredFeatures.length > 0 && { declaredFeatures }),
    ...(disks.length > 0 && { volumesInUse: [...new Set(disks)].sort() }),
  } as Node['status'];
}

function generateUuid(stream: string, n: number): string {
  const digits = [0, 1, 2, 3].map((i) =>
    randomUint32(0, `${stream}/${i}`, n).toString(16).padStart(8, '0'),
  );
  const [a = '', b = '', c = '', d = ''] = digits;
  return `${a}-${b.slice(0, 4)}-4${b.slice(5)}-8${c.slice(1, 4)}-${c.slice(4)}${d}`;
}

function getCachedNode(state: KubeletState): Node | null {
  return getCached<Node>(state, 'nodes', getNodeName(state));
}

/** Schedules the next status write, after the Node or its desired status has changed. */
export function scheduleNodeStatusUpdate(ctx: KubeletContext): void {
  const { state, now } = ctx;
  const node = getCachedNode(state);
  if (node === null || !state.node.isRegistered) return;
  const { reportedAt, reportDelay } = state.node;
  const nextCheck = getNextStatusCheck(ctx, node);
  const due = hasStatusChanged(node, buildNodeStatus(ctx, node))
    ? // A kubelet that has just started does not wait for its next check (fastStatusUpdateOnce).
      reportedAt === null && Object.keys(state.pressure.conditions).length === 0
      ? now
      : nextCheck
    : Math.max(nextCheck, (reportedAt ?? now) + STATUS_REPORT_PERIOD_MICROS + reportDelay);
  setProcessTimer(ctx, 'nodeStatus', due - now, { type: 'NODE_STATUS' });
}

/**
 * The real loop waits up to 4% longer each time (kubelet.go, Run), so its phase relative to the
 * eviction manager is arbitrary. That is visible only in pressure changes, which get a random phase
 * that drifts by the mean jitter.
 */
function getNextStatusCheck({ state, now, self }: KubeletContext, { status }: Node): Micros {
  const { startedAt, seed, pressure } = state;
  const getNextTick = (from: Micros, period: Micros) =>
    from + Math.ceil((now - from + 1) / period) * period;
  const isReported = (type: string) =>
    isConditionTrue(status?.conditions, type) === type in pressure.conditions;
  if (Object.keys(PRESSURE_CONDITIONS).every(isReported))
    return getNextTick(startedAt, STATUS_UPDATE_PERIOD_MICROS);
  const phase = Math.round(
    randomFraction(seed, `${self}/look`, startedAt) * STATUS_UPDATE_PERIOD_MICROS,
  );
  return getNextTick(
    startedAt + phase,
    STATUS_UPDATE_PERIOD_MICROS + STATUS_UPDATE_PERIOD_MICROS / 50,
  );
}

const COMPARED_FIELDS = ['images', 'nodeInfo', 'capacity', 'allocatable'] as const;

/** Whether the statuses differ in anything other than heartbeat times. */
function hasStatusChanged({ status }: Node, desired: Node['status']): boolean {
  const getStatus = (nodeStatus: Node['status'] | undefined, type: string) =>
    nodeStatus?.conditions?.find((condition) => condition.type === type)?.status;
  return (
    HEALTHY_CONDITIONS.some(([type]) => getStatus(status, type) !== getStatus(desired, type)) ||
    COMPARED_FIELDS.some(
      (field) => !isSameJsonText(status?.[field] ?? null, desired[field] ?? null),
    ) ||
    (desired.addresses !== undefined && !isSameJsonText(status?.addresses, desired.addresses)) ||
    status?.volumesInUse?.join() !== desired.volumesInUse?.join()
  );
}

function patchNodeStatus(ctx: KubeletContext): void {
  const { state, now, self } = ctx;
  const node = getCachedNode(state);
  if (node === null) return;
  const status = buildNodeStatus(ctx, node);
  const hasChanged = hasStatusChanged(node, status);
  const { bootID = '' } = node.status?.nodeInfo ?? {};
  const { bootID: currentBootId = '' } = status.nodeInfo ?? {};
  if (bootID !== '' && bootID !== currentBootId) {
    const message = `Node ${getNodeName(state)} has been rebooted, boot id: ${currentBootId}`;
    recordKubeletEvent(ctx, getNodeReference(ctx), 'Warning', 'Rebooted', message);
  }
  for (const { type, status: conditionStatus, reason = '' } of status.conditions ?? [])
    if (
      type in PRESSURE_CONDITIONS &&
      (conditionStatus === 'True') !== isConditionTrue(node.status?.conditions, type)
    )
      recordStatusEvent(ctx, reason.replace('Kubelet', 'Node'));
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready !== undefined && ready.status !== 'True' && isConditionTrue(status.conditions, 'Ready'))
    recordStatusEvent(ctx, 'NodeReady');
  // After a change the next report is jittered by up to ±50% (calculateDelay).
  const jitter = randomFraction(state.seed, `${self}/report`, now) - 0.5;
  updateNodeState(ctx, {
    reportedAt: now,
    reportDelay: hasChanged ? Math.round(jitter * STATUS_REPORT_PERIOD_MICROS) : 0,
  });
  const path = buildApiPath(NODES, { name: getNodeName(state), sub: 'status' });
  const headers = { 'content-type': 'application/strategic-merge-patch+json' };
  const removedFields = {
    ...(node.status?.images && !status.images && { images: null }),
    ...(node.status?.volumesInUse && !status.volumesInUse && { volumesInUse: null }),
  };
  const request = {
    method: 'PATCH',
    path,
    headers,
    body: { status: { ...status, ...removedFields } },
  } as const;
  sendRequest(ctx, request, { type: 'NODE_REPORTED' });
}

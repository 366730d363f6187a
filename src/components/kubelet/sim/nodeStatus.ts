import { draw, drawFraction } from '../../../kernel/draw';
import type { Micros } from '../../../kernel/types';
import { type Span, spanOf } from '../../../kube/addresses';
import { pathOf } from '../../../kube/api';
import { type Answer, call } from '../../../kube/client/apiClient';
import { cachedOne } from '../../../kube/client/informer';
import { wake } from '../../../kube/daemon';
import { isOpenToKubelets } from '../../../kube/labelSelectors';
import { versionOf } from '../../../kube/release';
import { microTime, timestamp } from '../../../kube/time';
import type { Lease, Node, NodeCondition } from '../../../kube/types';
import { isTrue } from '../../apiserver/objects';
import { UNINITIALIZED, ZONAL } from '../../cloud/types';
import type { KubeletState, NodeKeeping } from '../types';
import { type KubeletTurn, say } from './kubeletTurn';
import { digestOf } from './registry';

/**
 * A node in the API: the kubelet registers it, says how it is when that changes, and renews a Lease so that everybody
 * knows that it is alive (pkg/kubelet/kubelet_node_status.go; component-helpers apimachinery/lease/controller.go).
 */

const SECOND = 1_000_000;
const NODES = { apiVersion: 'v1', resource: 'nodes' };
const LEASES = { apiVersion: 'coordination.k8s.io/v1', resource: 'leases' };
const LEASE_NAMESPACE = 'kube-node-lease';
/** nodeLeaseDurationSeconds; it is renewed four times as often. */
const LEASE_SECONDS = 40;
const RENEWAL: Micros = 10 * SECOND;
/** nodeStatusUpdateFrequency: how often it looks whether its status has changed. */
const CHECK: Micros = 10 * SECOND;
/** nodeStatusReportFrequency: it says so even when nothing has. */
const REPORT: Micros = 300 * SECOND;
/** Of images it names no more (nodeStatusMaxImages). */
const MOST_IMAGES = 50;

export const NEW_NODE: NodeKeeping = {
  isRegistered: false,
  failures: 0,
  lease: null,
  reportedAt: null,
  reportDelay: 0,
};

export function startNode(turn: KubeletTurn): void {
  say(turn, referenceOf(turn), 'Normal', 'Starting', 'Starting kubelet.');
  retryRegistration(turn);
  wake(turn, 'lease', 0, { type: 'LEASE' });
  const { readyAfter } = turn.state.spec;
  if (readyAfter === undefined) return;
  set(turn, { lacksPlugin: true });
  wake(turn, 'plugin', readyAfter, { type: 'NETWORK_PLUGIN' });
}

/** Events about nodes name them by their names alone. */
export function referenceOf({ state }: KubeletTurn) {
  const { name } = state.spec;
  return { kind: 'Node', name, uid: name };
}

/** Waits 100 ms, then twice as long each time, up to 7 s. */
function patience(failures: number): Micros {
  return Math.min(100_000 * 2 ** failures, 7 * SECOND);
}

function retryRegistration(turn: KubeletTurn): void {
  wake(turn, 'register', patience(turn.state.node.failures), { type: 'REGISTER' });
}

/** Its own timers. Returns whether this was one. */
export function tickNode(turn: KubeletTurn, type: string): boolean {
  if (type === 'REGISTER') register(turn);
  else if (type === 'LEASE') renew(turn);
  else if (type === 'NODE_STATUS') reportNode(turn);
  else if (type === 'NETWORK_PLUGIN') {
    set(turn, { lacksPlugin: false });
    tendNode(turn);
  } else return false;
  return true;
}

export function hearNode(turn: KubeletTurn, answer: Answer): boolean {
  const { what, code, error, body } = answer;
  const { node } = turn.state;
  switch (what.type) {
    case 'NODE_REGISTERED':
      if (error !== '' && code !== 409) {
        set(turn, { failures: node.failures + 1 });
        retryRegistration(turn);
        return true;
      }
      set(turn, { isRegistered: true, failures: 0 });
      if (code !== 409) announce(turn);
      tendNode(turn);
      return true;
    case 'NODE_REPORTED':
      // What is wrong now is wrong at the next look, too.
      if (error !== '') wake(turn, 'nodeStatus', CHECK, { type: 'NODE_STATUS' });
      return true;
    case 'LEASE_FOUND':
      if (error === '') writeLease(turn, body as Lease);
      else if (code === 404) writeLease(turn, null);
      else wake(turn, 'lease', patience(Number.POSITIVE_INFINITY), { type: 'LEASE' });
      return true;
    case 'NODE_LEASE_WRITTEN':
      set(turn, { lease: error === '' ? (body as Lease) : null });
      // Somebody else may have changed it: it looks, and tries once more.
      if (error !== '') findLease(turn);
      else renewLater(turn);
      return true;
    default:
      return false;
  }
}

function set(turn: KubeletTurn, change: Partial<NodeKeeping>): void {
  turn.state = { ...turn.state, node: { ...turn.state.node, ...change } };
}

const INSTALLER = {
  certificate: { commonName: 'kubernetes-super-admin', organizations: ['system:masters'] },
};

function register(turn: KubeletTurn): void {
  const { spec, isInCloud } = turn.state;
  const { name } = spec;
  const taints = isInCloud ? [...spec.taints, UNINITIALIZED] : spec.taints;
  const unknown: readonly string[] = isInCloud ? Object.values(ZONAL).flat() : [];
  const system = { 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': 'amd64' };
  const beta = Object.entries(system).map(([key, value]) => [`beta.${key}`, value]);
  const body = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        ...Object.fromEntries(beta),
        ...system,
        'kubernetes.io/hostname': name,
        ...Object.fromEntries(
          Object.entries(spec.labels).filter(([key]) => !unknown.includes(key)),
        ),
      },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: taints.length === 0 ? {} : { taints },
    status: statusOf(turn, null),
  };
  // No kubelet can give itself a role: such a Node is made in the name of whoever has set up the machine.
  const signed = Object.keys(spec.labels).every(isOpenToKubelets) ? {} : { credentials: INSTALLER };
  call(turn, { method: 'POST', path: pathOf(NODES), body, ...signed }, { type: 'NODE_REGISTERED' });
}

const HEALTHY = [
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

/** Status, reason and message while the eviction manager says so (pkg/kubelet/nodestatus/setters.go). */
const PRESSED: Readonly<Record<string, readonly ['True', string, string]>> = {
  MemoryPressure: [
    'True',
    'KubeletHasInsufficientMemory',
    'kubelet has insufficient memory available',
  ],
  DiskPressure: ['True', 'KubeletHasDiskPressure', 'kubelet has disk pressure'],
};

export const NO_NETWORK =
  'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';
const UNWIRED = ['False', 'KubeletNotReady', NO_NETWORK] as const;

/** null = it waits for one: containerd writes its network's configuration when it is told the range (conf_template). */
export function podRangeOf(state: KubeletState): Span | null {
  if (state.node.lacksPlugin) return null;
  return spanOf(state.podRange || (nodeIn(state)?.spec?.podCIDR ?? ''));
}

function announce(turn: KubeletTurn): void {
  for (const [, , reason] of HEALTHY.slice(0, 3))
    tellStatus(turn, reason.replace('Kubelet', 'Node'));
}

function tellStatus(turn: KubeletTurn, reason: string): void {
  const message = `Node ${turn.state.spec.name} status is now: ${reason}`;
  say(turn, referenceOf(turn), 'Normal', reason, message);
}

/** How the node is; times of what has not changed stay as they are. */
function statusOf({ state, now }: KubeletTurn, before: Node | null): Node['status'] {
  const { spec, epoch, machine, address, release } = state;
  const heard = timestamp(epoch, now);
  const old = before?.status?.conditions ?? [];
  const own = HEALTHY.map(([type, ...well]): NodeCondition => {
    const [status, reason, message] =
      (type in state.pressure.conditions && PRESSED[type]) ||
      (type === 'Ready' && podRangeOf(state) === null ? UNWIRED : well);
    const last = old.find((one) => one.type === type);
    const lastTransitionTime = last?.status === status ? last.lastTransitionTime : heard;
    return {
      type,
      status,
      lastHeartbeatTime: heard,
      lastTransitionTime: lastTransitionTime ?? heard,
      reason,
      message,
    };
  });
  const others = old.filter(({ type }) => HEALTHY.every(([known]) => known !== type));
  const images = [...machine.images]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MOST_IMAGES)
    .map(([name, sizeBytes]) => ({ names: [digestOf(name), name], sizeBytes }));
  const disks = Object.values(state.disks ?? {}).flatMap(({ names }) => names);
  return {
    capacity: spec.capacity,
    allocatable: spec.capacity,
    conditions: [...others, ...own],
    ...(!state.isInCloud && {
      addresses: [
        { type: 'InternalIP', address },
        { type: 'Hostname', address: spec.name },
      ],
    }),
    daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
    nodeInfo: {
      machineID: uuid(`${spec.name}/machine`, 0).replaceAll('-', ''),
      systemUUID: uuid(`${spec.name}/system`, 0),
      bootID: uuid(`${spec.name}/boot`, machine.boots),
      kernelVersion: '6.12.41',
      osImage: 'Debian GNU/Linux 13 (trixie)',
      containerRuntimeVersion: 'containerd://2.1.4',
      kubeletVersion: versionOf(release),
      kubeProxyVersion: '',
      operatingSystem: 'linux',
      architecture: 'amd64',
    },
    ...(images.length > 0 && { images }),
    ...(disks.length > 0 && { volumesInUse: [...new Set(disks)].sort() }),
  } as Node['status'];
}

function uuid(stream: string, n: number): string {
  const digits = [0, 1, 2, 3].map((i) =>
    draw(0, `${stream}/${i}`, n).toString(16).padStart(8, '0'),
  );
  const [a = '', b = '', c = '', d = ''] = digits;
  return `${a}-${b.slice(0, 4)}-4${b.slice(5)}-8${c.slice(1, 4)}-${c.slice(4)}${d}`;
}

function nodeIn(state: KubeletState): Node | null {
  return cachedOne<Node>(state, 'nodes', state.spec.name);
}

/** The object has changed, or what it should say: when it has to be written next. */
export function tendNode(turn: KubeletTurn): void {
  const { state, now } = turn;
  const node = nodeIn(state);
  if (node === null || !state.node.isRegistered) return;
  const { reportedAt, reportDelay } = state.node;
  const look = nextLook(turn, node);
  const due = differs(node, statusOf(turn, node))
    ? // A kubelet that has just started does not wait for its next look (fastStatusUpdateOnce).
      reportedAt === null && Object.keys(state.pressure.conditions).length === 0
      ? now
      : look
    : Math.max(look, (reportedAt ?? now) + REPORT + reportDelay);
  wake(turn, 'nodeStatus', due - now, { type: 'NODE_STATUS' });
}

/**
 * The real loop waits up to 4% longer each time (kubelet.go, Run), so it stands anywhere against that of the eviction
 * manager. Only news of pressure can tell: it gets a phase of its own, which drifts by the mean of that jitter.
 */
function nextLook({ state, now, self }: KubeletTurn, { status }: Node): Micros {
  const { startedAt, seed, pressure } = state;
  const next = (from: Micros, every: Micros) => from + Math.ceil((now - from + 1) / every) * every;
  const isTold = (type: string) => isTrue(status?.conditions, type) === type in pressure.conditions;
  if (Object.keys(PRESSED).every(isTold)) return next(startedAt, CHECK);
  const phase = Math.round(drawFraction(seed, `${self}/look`, startedAt) * CHECK);
  return next(startedAt + phase, CHECK + CHECK / 50);
}

/** Whether there is news in a status besides that it was written. */
function differs({ status }: Node, own: Node['status']): boolean {
  const said = (one: Node['status'] | undefined) =>
    JSON.stringify(
      ['conditions', 'images', 'nodeInfo', 'capacity', 'allocatable', 'addresses'].map((field) =>
        field === 'conditions'
          ? HEALTHY.map(([type]) => one?.conditions?.find((each) => each.type === type)?.status)
          : (one as Record<string, unknown> | undefined)?.[field],
      ),
    );
  return (
    said(status) !== said({ addresses: status?.addresses, ...own } as typeof own) ||
    status?.volumesInUse?.join() !== own.volumesInUse?.join()
  );
}

function reportNode(turn: KubeletTurn): void {
  const { state, now, self } = turn;
  const node = nodeIn(state);
  if (node === null) return;
  const status = statusOf(turn, node);
  const isNews = differs(node, status);
  const { bootID = '' } = node.status?.nodeInfo ?? {};
  const { bootID: own = '' } = status.nodeInfo ?? {};
  if (bootID !== '' && bootID !== own) {
    const message = `Node ${state.spec.name} has been rebooted, boot id: ${own}`;
    say(turn, referenceOf(turn), 'Warning', 'Rebooted', message);
  }
  for (const { type, status: holds, reason = '' } of status.conditions ?? [])
    if (type in PRESSED && (holds === 'True') !== isTrue(node.status?.conditions, type))
      tellStatus(turn, reason.replace('Kubelet', 'Node'));
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready !== undefined && ready.status !== 'True' && isTrue(status.conditions, 'Ready'))
    tellStatus(turn, 'NodeReady');
  // After a change up to half the time more or less (calculateDelay).
  const luck = drawFraction(state.seed, `${self}/report`, now) - 0.5;
  set(turn, { reportedAt: now, reportDelay: isNews ? Math.round(luck * REPORT) : 0 });
  const path = pathOf(NODES, { name: state.spec.name, sub: 'status' });
  const headers = { 'content-type': 'application/strategic-merge-patch+json' };
  const gone = {
    ...(node.status?.images && !status.images && { images: null }),
    ...(node.status?.volumesInUse && !status.volumesInUse && { volumesInUse: null }),
  };
  const ask = { method: 'PATCH', path, headers, body: { status: { ...status, ...gone } } } as const;
  call(turn, ask, { type: 'NODE_REPORTED' });
}

/** Writes over what it wrote last; without that it has to look first. */
function renew(turn: KubeletTurn): void {
  const { lease } = turn.state.node;
  if (lease === null) findLease(turn);
  else writeLease(turn, lease);
}

function leasePath({ state }: KubeletTurn): string {
  return pathOf(LEASES, { namespace: LEASE_NAMESPACE, name: state.spec.name });
}

function findLease(turn: KubeletTurn): void {
  call(turn, { method: 'GET', path: leasePath(turn) }, { type: 'LEASE_FOUND' });
}

function renewLater(turn: KubeletTurn): void {
  const { state, now, self } = turn;
  const luck = drawFraction(state.seed, `${self}/lease`, now);
  wake(turn, 'lease', Math.round(RENEWAL * (1 + 0.04 * luck)), { type: 'LEASE' });
}

/** `over` = the record that it replaces; null = there is none. */
function writeLease(turn: KubeletTurn, over: Lease | null): void {
  const { state, now } = turn;
  const { name } = state.spec;
  const renewTime = microTime(state.epoch, now);
  const what = { type: 'NODE_LEASE_WRITTEN' };
  if (over !== null) {
    const body = { ...over, spec: { ...over.spec, renewTime } };
    call(turn, { method: 'PUT', path: leasePath(turn), body }, what);
    return;
  }
  const node = nodeIn(state);
  if (node === null) {
    // The lease belongs to the node, which has to be there first.
    renewLater(turn);
    return;
  }
  const owner = { apiVersion: 'v1', kind: 'Node', name, uid: node.metadata.uid };
  const body = {
    apiVersion: LEASES.apiVersion,
    kind: 'Lease',
    metadata: { name, namespace: LEASE_NAMESPACE, ownerReferences: [owner] },
    spec: { holderIdentity: name, leaseDurationSeconds: LEASE_SECONDS, renewTime },
  };
  const path = pathOf(LEASES, { namespace: LEASE_NAMESPACE });
  call(turn, { method: 'POST', path, body }, what);
}

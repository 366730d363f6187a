/**
 * The cloud node and cloud node lifecycle controllers, which keep Nodes in sync with their machines
 * (k8s.io/cloud-provider, controllers/node and nodelifecycle).
 */

import { assert } from '../../base/kernel/assert';
import { isSameJson } from '../../base/kernel/json';
import { getObjectKey } from '../../kube/api/api';
import { isReady } from '../../kube/api/conditions';
import type { Labels, Node } from '../../kube/api/types';
import { getCached, listCached } from '../../kube/controller-runtime/caches';
import {
  callApi,
  callApiWithBackoff,
  defineController,
  failSync,
  PERIODIC_KEY,
  type SyncContext,
  type SyncTask,
} from '../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildPatchRequest,
  buildUpdateRequest,
} from '../../kube/controller-runtime/controllerRef';
import { setupReconcile } from '../../kube/controller-runtime/reconcileChart';
import { createCloudFlagGetter } from './cloudFlags';
import { callCloud } from './provider';
import { checkInstanceExists } from './takenOver';
import { type CloudMachine, PROVIDER_NODE_LABELS, UNINITIALIZED_TAINT } from './types';

const SHUTDOWN_TAINT = { key: 'node.cloudprovider.kubernetes.io/shutdown', effect: 'NoSchedule' };

function hasTaint({ spec }: Node, { key }: { readonly key: string }): boolean {
  return spec?.taints?.some((taint) => taint.key === key) === true;
}

function getInstanceRef({ metadata, spec }: Node) {
  return { name: metadata.name, providerID: spec?.providerID ?? '' };
}

/** A node takes no pods until this controller has recorded its machine's metadata. */
export const cloudNodeController = defineController({
  name: 'cloud-node-controller',
  account: 'node-controller',
  period: createCloudFlagGetter('node-status-update-frequency'),
  workers: createCloudFlagGetter('concurrent-node-syncs'),
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: {
    nodes({ type, object }, ctx) {
      if (
        type !== 'deleted' &&
        (hasTaint(object, UNINITIALIZED_TAINT) || getLabelsToReconcile(object))
      )
        ctx.enqueue(getObjectKey(object));
    },
  },
  sync(ctx) {
    const node = getCached(ctx.caches, 'nodes', ctx.key);
    const isFound = node !== null || ctx.key === PERIODIC_KEY;
    return cloudNodeChart.run(ctx, isFound ? ({ ctx, node } as CloudNodeSync) : null);
  },
});

/** A periodic sync has only `ctx`. `getInstanceMetadata` sets `machine`. */
interface CloudNodeSync {
  readonly ctx: SyncContext<null>;
  readonly node: Node;
  machine: CloudMachine;
}

/** The cloud node controller's reconcile (node_controller.go, syncNode and UpdateNodeStatus). */
export const cloudNodeChart = setupReconcile<CloudNodeSync>().createMachine({
  id: 'cloudNode',
  controllers: ['cloud-node-controller'],
  initial: 'takeKey',
  states: {
    takeKey: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'isPeriodic', target: 'refreshAddresses' },
          { guard: 'isUninitialized', target: 'getInstanceMetadata' },
          { guard: 'hasStaleLabels', target: 'reconcileNodeLabels' },
          { target: 'done' },
        ],
      },
    },
    refreshAddresses: { tags: 'act', on: { DONE: 'done' } },
    getInstanceMetadata: { tags: 'act', on: { DONE: 'initializeNode' } },
    initializeNode: { tags: 'status', on: { DONE: 'updateNodeAddress' } },
    updateNodeAddress: { tags: 'status', on: { DONE: 'done' } },
    reconcileNodeLabels: { tags: 'status', on: { DONE: 'done' } },
  },
  steps: {
    refreshAddresses: ({ ctx }) => refreshAddresses(ctx),
    getInstanceMetadata,
    initializeNode,
    *updateNodeAddress({ ctx, node, machine }) {
      yield* updateNodeAddresses(node, machine);
      ctx.recordEvent(node, 'Normal', 'Synced', 'Node synced successfully');
    },
    *reconcileNodeLabels({ node }) {
      const metadata = { labels: getLabelsToReconcile(node) ?? {} };
      const { error } = yield* callApi(buildPatchRequest('nodes', node, { metadata }));
      if (error !== '') yield* failSync(error);
    },
  },
  guards: {
    isPeriodic: ({ ctx }) => ({ answer: ctx.key === PERIODIC_KEY }),
    isUninitialized: ({ node }) => ({ answer: hasTaint(node, UNINITIALIZED_TAINT) }),
    hasStaleLabels: ({ node }) => {
      const labels = Object.keys(getLabelsToReconcile(node) ?? {}).join(', ');
      return { answer: labels !== '', labels };
    },
  },
});

/** The beta label is still the source of truth (labelReconcileInfo); null = all labels agree. */
function getLabelsToReconcile({ metadata: { labels = {} } }: Node): Labels | null {
  const mismatched = Object.values(PROVIDER_NODE_LABELS).flatMap(([stable, beta]) =>
    beta in labels && labels[stable] !== labels[beta] ? [[stable, labels[beta]]] : [],
  );
  return mismatched.length > 0 ? Object.fromEntries(mismatched) : null;
}

/** UpdateNodeSpecBackoff, which waits 50 to 100 ms. */
const MAX_UPDATE_ATTEMPTS = 20;
const UPDATE_PAUSE_MICROS = 75_000;
/** updateTaintBackoff waits 100 to 200 ms. */
const TAINT_PAUSE_MICROS = 150_000;

function* getInstanceMetadata(sync: CloudNodeSync): SyncTask {
  const { name, providerID } = getInstanceRef(sync.node);
  const { error, body: machine } = yield* callCloud('InstanceMetadata', { name, providerID });
  if (error !== '' || !(providerID || machine.providerID)) {
    const reason = error || `cloud provider does not set node provider ID for node ${name}`;
    yield* failSync(`failed to get instance metadata for node ${name}: ${reason}`);
  }
  if (getNodeAddresses(sync.node, machine) === null)
    yield* failSync(`provided node ip for node "${name}" is not valid`);
  sync.machine = machine;
}

function* initializeNode({ ctx, machine }: CloudNodeSync): SyncTask {
  const { key: name } = ctx;
  for (let tries = 1; ; tries += 1) {
    const node =
      getCached(ctx.latestCaches, 'nodes', name) ?? (yield* failSync(`node "${name}" not found`));
    const updateResponse = yield* callApiWithBackoff(
      buildUpdateRequest('nodes', withProviderMetadata(node, machine)),
      tries - 1,
      UPDATE_PAUSE_MICROS,
    );
    if (updateResponse.error === '') break;
    if (updateResponse.code !== 409 || tries === MAX_UPDATE_ATTEMPTS)
      yield* failSync(updateResponse.error);
  }
  ctx.note('nodeInitialized', { node: name });
}

function withProviderMetadata(node: Node, machine: CloudMachine): Node {
  const labels = Object.entries(PROVIDER_NODE_LABELS).flatMap(([field, keys]) => {
    const value = machine[field as keyof typeof PROVIDER_NODE_LABELS];
    return value ? keys.map((key) => [key, value]) : [];
  });
  const { taints: all = [], providerID, ...spec } = node.spec;
  const taints = all.filter(({ key }) => key !== UNINITIALIZED_TAINT.key);
  return {
    ...node,
    metadata: {
      ...node.metadata,
      labels: { ...node.metadata.labels, ...Object.fromEntries(labels) },
    },
    spec: {
      ...spec,
      providerID: providerID || machine.providerID,
      ...(taints.length > 0 && { taints }),
    },
  };
}

/**
 * The kubelet's --node-ip comes first and replaces other addresses of its type; null = the machine
 * does not have that address.
 */
function getNodeAddresses(
  { metadata, status }: Node,
  { addresses }: CloudMachine,
): CloudMachine['addresses'] | null {
  const isHostname = ({ type }: { readonly type: string }) => type === 'Hostname';
  const all = addresses.some(isHostname)
    ? addresses
    : [...addresses, ...(status?.addresses?.filter(isHostname) ?? [])];
  const providedIps =
    metadata.annotations?.['alpha.kubernetes.io/provided-node-ip']?.split(',') ?? [];
  const matchesByIp = providedIps.map((ip) => all.filter(({ address }) => address === ip));
  if (matchesByIp.some(({ length }) => length === 0)) return null;
  const preferred = matchesByIp.flat();
  return [
    ...preferred,
    ...all.filter(({ type }) => preferred.every((other) => other.type !== type)),
  ];
}

function* updateNodeAddresses(node: Node, machine: CloudMachine): SyncTask {
  const addresses = machine.addresses.length > 0 ? getNodeAddresses(node, machine) : null;
  if (addresses === null || isSameJson(addresses, node.status?.addresses)) return;
  // Addresses merge by type, which would collapse two of the same type, so the list is replaced.
  const status = { addresses: [...addresses, { $patch: 'replace' }] };
  yield* callApi(buildPatchRequest('nodes', node, { status }, 'status'));
}

function* refreshAddresses({ caches }: SyncContext<null>): SyncTask {
  for (const node of listCached(caches, 'nodes').filter(
    (candidate) => !hasTaint(candidate, UNINITIALIZED_TAINT),
  )) {
    const { error, body } = yield* callCloud('InstanceMetadata', getInstanceRef(node));
    if (error === '') yield* updateNodeAddresses(node, body);
  }
}

/**
 * Checks only nodes that are not ready. It trusts a "does not exist" response, and does nothing
 * after an error.
 */
export const cloudNodeLifecycleController = defineController({
  name: 'cloud-node-lifecycle-controller',
  account: 'node-controller',
  period: 'node-monitor-period',
  workers: 1,
  retries: 0,
  memory: null,
  eventHandlers: {},
  readOnlyCaches: ['nodes'],
  sync(ctx) {
    const nodes = listCached(ctx.caches, 'nodes').filter(
      (node) => !isReady(node) || hasTaint(node, SHUTDOWN_TAINT),
    );
    return cloudNodeLifecycleChart.run(ctx, {
      ctx,
      nodes,
      index: -1,
      reply: { error: '', body: false },
    });
  },
});

interface MonitorSync {
  readonly ctx: SyncContext<null>;
  /** The nodes that are not ready or still have the shutdown taint. */
  readonly nodes: readonly Node[];
  index: number;
  /** The provider's latest reply about the current node. */
  reply: { readonly error: string; readonly body: unknown };
}

/** One pass over the nodes (node_lifecycle_controller.go, MonitorNodes). */
export const cloudNodeLifecycleChart = setupReconcile<MonitorSync>().createMachine({
  id: 'cloudNodeLifecycle',
  controllers: ['cloud-node-lifecycle-controller'],
  initial: 'nextNode',
  states: {
    nextNode: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isPassComplete', target: 'done' },
          { guard: 'isReady', target: 'removeShutdownTaint' },
          { target: 'instanceExists' },
        ],
      },
    },
    removeShutdownTaint: { tags: 'compare', on: { DONE: 'nextNode' } },
    instanceExists: {
      tags: 'act',
      on: {
        DONE: [
          { guard: 'hasFailed', target: 'nextNode' },
          { guard: 'isInstanceGone', target: 'deleteNode' },
          { target: 'instanceShutdown' },
        ],
      },
    },
    deleteNode: { tags: 'status', on: { DONE: 'nextNode' } },
    instanceShutdown: {
      tags: 'act',
      on: {
        DONE: [{ guard: 'needsShutdownTaint', target: 'addShutdownTaint' }, { target: 'nextNode' }],
      },
    },
    addShutdownTaint: { tags: 'status', on: { DONE: 'nextNode' } },
  },
  steps: {
    nextNode(sync) {
      sync.index += 1;
    },
    removeShutdownTaint: (sync) => setShutdownTaint(getCurrentNode(sync), false),
    *instanceExists(sync) {
      const node = getCurrentNode(sync);
      sync.reply = yield* checkInstanceExists(sync.ctx, node, getInstanceRef(node));
      const { error } = sync.reply;
      if (error !== '') sync.ctx.note('machineUnknown', { node: node.metadata.name, error });
    },
    deleteNode,
    *instanceShutdown(sync) {
      sync.reply = yield* callCloud('InstanceShutdown', getInstanceRef(getCurrentNode(sync)));
    },
    addShutdownTaint(sync) {
      const node = getCurrentNode(sync);
      sync.ctx.note('machineShutDown', { node: node.metadata.name });
      return setShutdownTaint(node, true);
    },
  },
  guards: {
    isPassComplete: ({ nodes, index }) => ({
      answer: index >= nodes.length,
      node: nodes[index]?.metadata.name ?? '',
    }),
    isReady: (sync) => ({ answer: isReady(getCurrentNode(sync)) }),
    hasFailed: ({ reply: { error } }) => ({ answer: error !== '', error }),
    isInstanceGone: ({ reply }) => ({ answer: !reply.body }),
    needsShutdownTaint: (sync) => {
      const isShutDown = sync.reply.error === '' && Boolean(sync.reply.body);
      return { answer: isShutDown && !hasTaint(getCurrentNode(sync), SHUTDOWN_TAINT), isShutDown };
    },
  },
});

function getCurrentNode({ nodes, index }: MonitorSync): Node {
  const node = nodes[index];
  assert(node !== undefined, 'the pass ends after the last node');
  return node;
}

function* deleteNode(sync: MonitorSync): SyncTask {
  const { ctx } = sync;
  const { name, uid } = getCurrentNode(sync).metadata;
  ctx.note('machineMissing', { node: name });
  const message = `Deleting node ${name} because it does not exist in the cloud provider`;
  const reference = { kind: 'Node', name, uid };
  ctx.recordEvent(reference, 'Normal', 'DeletingNode', message);
  const { error } = yield* callApi({ ...buildGetRequest('nodes', name), method: 'DELETE' });
  if (error !== '')
    ctx.recordEvent(
      reference,
      'Warning',
      'DeletingNodeFailed',
      `Failed deleting node ${name}: ${error}`,
    );
}

/**
 * Other components write taints too, so the node is read again before each attempt
 * (node/helpers/taints.go).
 */
function* setShutdownTaint(node: Node, isOff: boolean): SyncTask {
  for (let tries = 0; tries < 5 && hasTaint(node, SHUTDOWN_TAINT) !== isOff; tries += 1) {
    const read = buildGetRequest('nodes', getObjectKey(node));
    const { error, body } = yield* callApiWithBackoff(read, tries, TAINT_PAUSE_MICROS);
    if (error !== '') return;
    const { metadata, spec } = body as Node;
    const others = spec?.taints?.filter(({ key }) => key !== SHUTDOWN_TAINT.key) ?? [];
    const taints = isOff ? [...others, SHUTDOWN_TAINT] : others;
    const patch = {
      metadata: { resourceVersion: metadata.resourceVersion },
      spec: { taints: taints.length > 0 ? taints : null },
    };
    if ((yield* callApi(buildPatchRequest('nodes', node, patch))).code !== 409) return;
  }
}

import { cidrToPrefix } from '../../base/network/addressBits';
import { hasChange } from '../../kube/api/release';
import { formatTimestamp } from '../../kube/api/time';
import type { Node } from '../../kube/api/types';
import { listCached } from '../../kube/controller-runtime/caches';
import {
  callApi,
  defineController,
  failSync,
  PERIODIC_KEY,
  runConcurrently,
  type SyncContext,
  type SyncTask,
} from '../../kube/controller-runtime/controller';
import { buildPatchRequest } from '../../kube/controller-runtime/controllerRef';
import { setupReconcile } from '../../kube/controller-runtime/reconcileChart';
import { createCloudFlagGetter } from './cloudFlags';
import { callCloud } from './provider';
import type { CloudRoute } from './types';

const getReconcilePeriod = createCloudFlagGetter('route-reconciliation-period');

/**
 * The route controller tells the cloud network which machine has which pod range
 * (k8s.io/cloud-provider, controllers/route).
 */
export const routeController = defineController({
  name: 'node-route-controller',
  account: 'route-controller',
  eventSource: 'route_controller',
  period: getReconcilePeriod,
  workers: 1,
  retries: 0,
  memory: null,
  eventHandlers: {},
  readOnlyCaches: ['nodes'],
  sync: (ctx) =>
    routeChart.run(ctx, { ctx, routes: [], nodes: [], stale: [], missing: [], failedNodes: [] }),
});

interface RouteSync {
  readonly ctx: SyncContext<null>;
  routes: readonly CloudRoute[];
  nodes: readonly Node[];
  stale: readonly CloudRoute[];
  readonly missing: (readonly [Node, CloudRoute])[];
  failedNodes: readonly (Node | null)[];
}

/** One pass over all routes (route_controller.go, reconcile). */
export const routeChart = setupReconcile<RouteSync>().createMachine({
  id: 'route',
  controllers: ['node-route-controller'],
  initial: 'listRoutes',
  states: {
    listRoutes: { tags: 'compare', on: { DONE: 'compareRoutes' } },
    compareRoutes: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'hasStaleRoutes', target: 'deleteRoutes' },
          { guard: 'hasMissingRoutes', target: 'createRoutes' },
          { target: 'updateNetworkingCondition' },
        ],
      },
    },
    deleteRoutes: {
      tags: 'act',
      on: {
        DONE: [
          { guard: 'hasMissingRoutes', target: 'createRoutes' },
          { target: 'updateNetworkingCondition' },
        ],
      },
    },
    createRoutes: { tags: 'act', on: { DONE: 'updateNetworkingCondition' } },
    updateNetworkingCondition: { tags: 'status', on: { DONE: 'done' } },
  },
  steps: {
    listRoutes,
    compareRoutes,
    deleteRoutes: ({ stale }) =>
      runInBatches(stale.map((route) => callCloud('DeleteRoute', route))),
    *createRoutes(sync) {
      sync.failedNodes = yield* runInBatches(
        sync.missing.map(([node, route]) => createRoute(sync.ctx, node, route)),
      );
    },
    updateNetworkingCondition: updateNodes,
  },
  guards: {
    hasStaleRoutes: ({ stale }) => ({ answer: stale.length > 0, count: stale.length }),
    hasMissingRoutes: ({ missing }) => ({ answer: missing.length > 0, count: missing.length }),
  },
});

function* listRoutes(sync: RouteSync): SyncTask {
  const { ctx } = sync;
  // The period counts from the start of a reconcile (NonSlidingUntil).
  ctx.enqueue(PERIODIC_KEY, getReconcilePeriod(ctx.flags));
  const { error, body } = yield* callCloud('ListRoutes', {});
  if (error !== '') yield* failSync(`error listing routes: ${error}`);
  sync.routes = body;
}

function compareRoutes(sync: RouteSync): undefined {
  const { ctx, routes } = sync;
  sync.nodes = listCached(ctx.latestCaches, 'nodes');
  const routesByKey = new Map(routes.map((route) => [getRouteKey(route), route]));
  const validRoutes = new Set<CloudRoute>();
  for (const node of sync.nodes)
    for (const desired of getDesiredRoutes(node)) {
      const existing = routesByKey.get(getRouteKey(desired));
      if (existing && hasSameAddresses(existing, desired)) validRoutes.add(existing);
      else sync.missing.push([node, desired]);
    }
  sync.stale = routes.filter(
    (route) => (route.blackhole || !validRoutes.has(route)) && isResponsibleForRoute(ctx, route),
  );
}

function* updateNodes({ ctx, nodes, routes, failedNodes }: RouteSync): SyncTask {
  const nodesToUpdate = nodes.filter(
    (node) => hasPodCidr(node) || routes.some((route) => route.targetNode === node.metadata.name),
  );
  yield* runConcurrently(
    nodesToUpdate.map((node) =>
      updateNetworkingCondition(ctx, node, hasPodCidr(node) && !failedNodes.includes(node)),
    ),
  );
}

const getRouteKey = ({ targetNode, destinationCIDR }: CloudRoute) =>
  `${destinationCIDR} ${targetNode}`;
const hasPodCidr = ({ spec }: Node) => Boolean(spec?.podCIDRs?.length);

function getDesiredRoutes({ metadata, spec, status }: Node): CloudRoute[] {
  const targetNodeAddresses = status?.addresses?.map(({ address }) => address) ?? [];
  return (spec?.podCIDRs ?? []).map((destinationCIDR) => ({
    targetNode: metadata.name,
    destinationCIDR,
    targetNodeAddresses,
  }));
}

function hasSameAddresses(
  { targetNodeAddresses: currentAddresses }: CloudRoute,
  { targetNodeAddresses = [] }: CloudRoute,
): boolean {
  return (
    currentAddresses === undefined ||
    currentAddresses.toSorted().join() === targetNodeAddresses.toSorted().join()
  );
}

/** True if the route's first or last address is in --cluster-cidr. Other routes are left alone. */
function isResponsibleForRoute(
  { flags }: SyncContext<null>,
  { destinationCIDR }: CloudRoute,
): boolean {
  const route = cidrToPrefix(destinationCIDR);
  return createCloudFlagGetter('cluster-cidr')(flags)
    .split(',')
    .map(cidrToPrefix)
    .some((range) => ['0', '1'].some((bit) => route.padEnd(range.length, bit).startsWith(range)));
}

/** maxConcurrentRouteOperations. */
const MAX_CONCURRENT_OPERATIONS = 200;

function* runInBatches<T>(operations: readonly SyncTask<T>[]): SyncTask<T[]> {
  const results: T[] = [];
  while (results.length < operations.length)
    results.push(
      ...(yield* runConcurrently(
        operations.slice(results.length, results.length + MAX_CONCURRENT_OPERATIONS),
      )),
    );
  return results;
}

/** Returns the node if the route could not be created. */
function* createRoute(
  ctx: SyncContext<null>,
  node: Node,
  route: CloudRoute,
): SyncTask<Node | null> {
  const { now: since } = ctx;
  const { error } = yield* callCloud('CreateRoute', route);
  if (error === '') return null;
  const { name, uid } = node.metadata;
  const elapsed = ctx.now - since;
  const elapsedText = elapsed < 1e6 ? `${elapsed / 1e3}ms` : `${elapsed / 1e6}s`;
  const message = `Could not create route ${uid} ${route.destinationCIDR} for node ${name} after ${elapsedText}: ${error}`;
  // In cloud-provider v0.34, route_controller.go puts the node's name in place of its UID.
  ctx.recordEvent(
    hasChange(ctx.release, 'routeEventNodeUid')
      ? { apiVersion: 'v1', kind: 'Node', name, uid }
      : { kind: 'Node', name, uid: name },
    'Warning',
    'FailedToCreateRoute',
    message,
  );
  return node;
}

function* updateNetworkingCondition(
  ctx: SyncContext<null>,
  node: Node,
  isRouted: boolean,
): SyncTask {
  const type = 'NetworkUnavailable';
  const [status, reason, message] = isRouted
    ? ['False', 'RouteCreated', 'RouteController created a route']
    : ['True', 'NoRouteCreated', 'RouteController failed to create a route'];
  const current = node.status?.conditions?.find((condition) => condition.type === type);
  const isReasonAccepted =
    current?.reason === reason || !hasChange(ctx.release, 'routeConditionReason');
  if (current?.status === status && isReasonAccepted) return;
  const now = formatTimestamp(ctx.epoch, ctx.now);
  const conditions = [
    { type, status, lastHeartbeatTime: now, lastTransitionTime: now, reason, message },
  ];
  yield* callApi(buildPatchRequest('nodes', node, { status: { conditions } }, 'status'));
}

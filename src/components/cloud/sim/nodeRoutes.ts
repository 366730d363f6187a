import { timestamp } from '../../../kube/time';
import type { Node } from '../../../kube/types';
import { networkOf } from '../../apiserver/kinds/addressRules';
import { allKnown } from '../../controllers/sim/machinery/caches';
import { patching } from '../../controllers/sim/machinery/owning';
import {
  ask,
  controller,
  fail,
  ROUND,
  type Sync,
  type SyncContext,
  together,
} from '../../controllers/sim/machinery/syncing';
import { flag } from '../cloudFlags';
import type { Route } from '../types';
import { askCloud } from './provider';

const period = flag('route-reconciliation-period');

/** The cloud's network learns which machine has which range of pods (k8s.io/cloud-provider, controllers/route). */
export const routeController = controller({
  name: 'node-route-controller',
  account: 'route-controller',
  signs: 'route_controller',
  period,
  workers: 1,
  retries: 0,
  memory: null,
  hears: {},
  reads: ['nodes'],
  *sync(job) {
    // Its period counts from the beginning of a round (NonSlidingUntil).
    job.queue(ROUND, period(job.flags));
    const { error, body: routes } = yield* askCloud('ListRoutes', {});
    if (error !== '') yield* fail(`error listing routes: ${error}`);
    const nodes = allKnown(job.newest, 'nodes');
    const listed = new Map(routes.map((one) => [wayOf(one), one]));
    const kept = new Set<Route>();
    const missing: (readonly [Node, Route])[] = [];
    for (const node of nodes)
      for (const wanted of routesTo(node)) {
        const there = listed.get(wayOf(wanted));
        if (there && hasAddressesOf(there, wanted)) kept.add(there);
        else missing.push([node, wanted]);
      }
    const wrong = routes.filter((one) => (one.blackhole || !kept.has(one)) && isOwn(job, one));
    yield* inBatches(wrong.map((one) => askCloud('DeleteRoute', one)));
    const failed = yield* inBatches(missing.map(([node, route]) => create(job, node, route)));
    const judged = nodes.filter(
      (node) => hasRange(node) || routes.some((one) => one.targetNode === node.metadata.name),
    );
    yield* together(
      judged.map((node) => tellNode(job, node, hasRange(node) && !failed.includes(node))),
    );
  },
});

const wayOf = ({ targetNode, destinationCIDR }: Route) => `${destinationCIDR} ${targetNode}`;
const hasRange = ({ spec }: Node) => Boolean(spec?.podCIDRs?.length);

function routesTo({ metadata, spec, status }: Node): Route[] {
  const targetNodeAddresses = status?.addresses?.map(({ address }) => address) ?? [];
  return (spec?.podCIDRs ?? []).map((destinationCIDR) => ({
    targetNode: metadata.name,
    destinationCIDR,
    targetNodeAddresses,
  }));
}

function hasAddressesOf(
  { targetNodeAddresses: own }: Route,
  { targetNodeAddresses = [] }: Route,
): boolean {
  return own === undefined || own.toSorted().join() === targetNodeAddresses.toSorted().join();
}

/** Its first or its last address lies in --cluster-cidr; other routes are somebody else's (isResponsibleForRoute). */
function isOwn({ flags }: SyncContext<null>, { destinationCIDR }: Route): boolean {
  const route = networkOf(destinationCIDR);
  return flag('cluster-cidr')(flags)
    .split(',')
    .map(networkOf)
    .some((range) => ['0', '1'].some((bit) => route.padEnd(range.length, bit).startsWith(range)));
}

/** maxConcurrentRouteOperations. */
const AT_ONCE = 200;

function* inBatches<T>(parts: readonly Sync<T>[]): Sync<T[]> {
  const results: T[] = [];
  while (results.length < parts.length)
    results.push(...(yield* together(parts.slice(results.length, results.length + AT_ONCE))));
  return results;
}

/** Gives the node back if it is still without that route. */
function* create(job: SyncContext<null>, node: Node, route: Route): Sync<Node | null> {
  const { now: since } = job;
  const { error } = yield* askCloud('CreateRoute', route);
  if (error === '') return null;
  const { name, uid } = node.metadata;
  const took = job.now - since;
  const after = took < 1e6 ? `${took / 1e3}ms` : `${took / 1e6}s`;
  const message = `Could not create route ${uid} ${route.destinationCIDR} for node ${name} after ${after}: ${error}`;
  job.report(
    { apiVersion: 'v1', kind: 'Node', name, uid },
    'Warning',
    'FailedToCreateRoute',
    message,
  );
  return node;
}

function* tellNode(job: SyncContext<null>, node: Node, isRouted: boolean): Sync {
  const type = 'NetworkUnavailable';
  const [status, reason, message] = isRouted
    ? ['False', 'RouteCreated', 'RouteController created a route']
    : ['True', 'NoRouteCreated', 'RouteController failed to create a route'];
  if (node.status?.conditions?.some((one) => one.type === type && one.status === status)) return;
  const now = timestamp(job.epoch, job.now);
  const conditions = [
    { type, status, lastHeartbeatTime: now, lastTransitionTime: now, reason, message },
  ];
  yield* ask(patching('nodes', node, { status: { conditions } }, 'status'));
}

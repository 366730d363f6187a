import { canonicalJson, isSameJson } from '../../../../kernel/json';
import { keyOf } from '../../../../kube/api';
import type { Change } from '../../../../kube/client/informer';
import type { EndpointPort, Endpoints } from '../../../../kube/endpoints';
import { isSince } from '../../../../kube/release';
import type { Pod, Service } from '../../../../kube/types';
import { known } from '../machinery/caches';
import { getting, updating } from '../machinery/owning';
import { isReady } from '../machinery/pods';
import { ask, fail, isTerminating, must, type Sync, type SyncContext } from '../machinery/syncing';
import {
  addressOf,
  creating,
  isListed,
  labelsFrom,
  portsOf,
  publisher,
  type Records,
  TRIGGER_TIME,
  triggered,
  whereabouts,
} from './backing';

/** The version that it has written over: a cache that still has it is behind. */
type Memory = Records<string>;

const MANAGED_BY = 'endpoints.kubernetes.io/managed-by';
const SIGNATURE = 'endpoint-controller';

/** Keeps one Endpoints object for each Service, under its name (pkg/controller/endpoint). */
export const endpointsController = publisher<string>({
  name: 'endpoints-controller',
  workers: 'concurrent-endpoint-syncs',
  account: SIGNATURE,
  signs: SIGNATURE,
  hears: {
    endpoints: ({ type, object }: Change, desk) => {
      const key = keyOf(object);
      // Its Service may have gone while nobody led (checkLeftoverEndpoints).
      const isLeft =
        object.metadata.labels?.[MANAGED_BY] === SIGNATURE &&
        known(desk.caches, 'services', key) === null;
      if (type === 'deleted' || isLeft) desk.queue(key);
    },
  },
  publish,
  *withdraw(key) {
    const answer = yield* ask({ ...getting('endpoints', key), method: 'DELETE' });
    if (answer.code !== 404) yield* must(answer);
  },
});

/** Addresses in one object (maxCapacity). */
const CAPACITY = 1000;
const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';

function* publish(job: SyncContext<Memory>, service: Service, pods: readonly Pod[]): Sync {
  const { key, caches } = job;
  const before = known(caches, 'endpoints', key);
  const version = before?.metadata.resourceVersion ?? '';
  if (job.memory.written.get(key) === version)
    yield* fail(
      `endpoints informer cache is out of date, resource version ${version} already processed for endpoints ${key}`,
    );
  const next = wanted(job, service, pods, before);
  const counting = ({ subsets = [], metadata: { labels = {}, annotations } }: Endpoints) => [
    subsets,
    labels,
    annotations?.[OVER_CAPACITY],
  ];
  if (before !== null && isSameJson(counting(before), counting(next))) return;
  const { error, body } = yield* ask(
    before === null ? creating('endpoints', next) : updating('endpoints', next),
  );
  if (isTerminating(body)) return;
  if (error !== '') {
    const [reason, words] =
      before === null
        ? ['FailedToCreateEndpoint', 'create endpoint for service']
        : ['FailedToUpdateEndpoint', 'update endpoint'];
    job.report(next, 'Warning', reason, `Failed to ${words} ${key}: ${error}`);
    yield* fail(error);
  }
  if (before !== null && (body as Endpoints).metadata.resourceVersion !== version)
    job.remember((memory) => ({ ...memory, written: memory.written.with(key, version) }));
}

function wanted(
  job: SyncContext<Memory>,
  service: Service,
  pods: readonly Pod[],
  before: Endpoints | null,
): Endpoints {
  const { name, namespace } = service.metadata;
  const all = subsetsOf(service, pods);
  const isOver = total(all, 'addresses') + total(all, 'notReadyAddresses') > CAPACITY;
  const { [TRIGGER_TIME]: _, [OVER_CAPACITY]: __, ...kept } = before?.metadata.annotations ?? {};
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: {
      ...before?.metadata,
      name,
      namespace,
      labels: {
        ...labelsFrom(service),
        ...(isSince(job.release, 33) && { [MANAGED_BY]: SIGNATURE }),
      },
      annotations: {
        ...kept,
        ...triggered(job, service, pods),
        ...(isOver && { [OVER_CAPACITY]: 'truncated' }),
      },
    } as Endpoints['metadata'], // the server fills in the rest
    subsets: (isOver ? truncated(all) : all).map((subset) =>
      Object.fromEntries(Object.entries(subset).filter(([, list]) => list.length > 0)),
    ),
  };
}

type Side = 'addresses' | 'notReadyAddresses';
type Subset = Record<Side, { readonly ip: string }[]> & { readonly ports: EndpointPort[] };

/** Ports that the same pods offer stand together (RepackSubsets). */
function subsetsOf(service: Service, pods: readonly Pod[]): Subset[] {
  const { publishNotReadyAddresses: takesAll = false, ports = [] } = service.spec;
  const byPort = new Map<string, Subset>();
  for (const pod of pods.toSorted((a, b) => (addressOf(a) < addressOf(b) ? -1 : 1))) {
    if (!isListed(pod, takesAll)) continue;
    const address = { ip: addressOf(pod), ...whereabouts(pod, service) };
    // Only a headless Service can be without ports.
    for (const own of ports.length === 0 ? [[]] : portsOf(pod, service).map((one) => [one])) {
      const key = canonicalJson(own);
      const subset = byPort.get(key) ?? { addresses: [], notReadyAddresses: [], ports: own };
      subset[takesAll || isReady(pod) ? 'addresses' : 'notReadyAddresses'].push(address);
      byPort.set(key, subset);
    }
  }
  const byPods = new Map<string, Subset>();
  for (const { ports: own, ...sides } of byPort.values()) {
    const key = JSON.stringify(sides);
    byPods.set(key, { ...sides, ports: [...(byPods.get(key)?.ports ?? []), ...own] });
  }
  return [...byPods.values()];
}

function total(subsets: readonly Subset[], side: Side): number {
  return subsets.reduce((sum, subset) => sum + subset[side].length, 0);
}

/** Those that are not ready go first, and each subset keeps its share (truncateEndpoints). */
function truncated(subsets: readonly Subset[]): Subset[] {
  const ready = total(subsets, 'addresses');
  const side = ready > CAPACITY ? 'addresses' : 'notReadyAddresses';
  const room = ready > CAPACITY ? CAPACITY : CAPACITY - ready;
  let left = room;
  return subsets.map((subset) => {
    const share = Math.min(left, Math.ceil((subset[side].length / total(subsets, side)) * room));
    left -= share;
    return { ...subset, notReadyAddresses: [], [side]: subset[side].slice(0, share) };
  });
}

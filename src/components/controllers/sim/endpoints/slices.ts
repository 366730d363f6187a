import { canonicalJson, isSameJson } from '../../../../kernel/json';
import { SortedMap } from '../../../../kernel/sortedMap';
import { keyOf } from '../../../../kube/api';
import type { Ask } from '../../../../kube/client/apiClient';
import type { Change } from '../../../../kube/client/informer';
import {
  type Endpoint,
  type EndpointPort,
  type EndpointSlice,
  type Endpoints,
  SERVICE_NAME,
} from '../../../../kube/endpoints';
import type { KubeObject, Labels, Pod, Service } from '../../../../kube/types';
import { controllerOf, known, knownIn } from '../machinery/caches';
import { aggregated, getting, referenceOf, updating } from '../machinery/owning';
import { isReady } from '../machinery/pods';
import {
  ask,
  controller,
  type Desk,
  fail,
  isTerminating,
  type Sync,
  type SyncContext,
} from '../machinery/syncing';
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

/** By uid: the generation of a slice that it has written last (EndpointSliceTracker). */
type Generations = Readonly<Record<string, number>>;
type Memory = Records<Generations>;
/** No cache is new enough while it has a slice that was deleted. */
const DELETED = Number.MAX_SAFE_INTEGER;

const SECOND = 1_000_000;
/** --max-endpoints-per-slice. */
const MOST = 100;
const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';
const MANAGER = 'endpointslice-controller.k8s.io';

/** Lists the pods of each Service in slices, and writes as few of them as it can (k8s.io/endpointslice). */
export const endpointSliceController = publisher<Generations>({
  name: 'endpointslice-controller',
  workers: 'concurrent-service-endpoint-syncs',
  signs: 'endpoint-slice-controller',
  // Each write goes to every node, so it is slower to try again than others (defaultSyncBackOff).
  limiter: {
    type: 'maxOf',
    of: [
      { type: 'itemExponential', base: SECOND, max: 1000 * SECOND },
      { type: 'bucket', burst: 100, every: 100_000 },
    ],
  },
  hears: { endpointslices: (change, desk) => hearSlice(change, desk, MANAGER) },
  reads: ['nodes'],
  publish,
});

const MIRROR = 'endpointslicemirroring-controller.k8s.io';
/** --mirroring-max-endpoints-per-subset. */
const MOST_MIRRORED = 1000;

/** Copies Endpoints that somebody has written for a Service without a selector into slices (pkg/controller/endpointslicemirroring). */
export const mirroringController = controller<Memory>({
  name: 'endpointslice-mirroring-controller',
  account: 'endpointslicemirroring-controller',
  signs: 'endpoint-slice-mirroring-controller',
  workers: 5,
  retries: 15,
  memory: { triggers: SortedMap.of(), written: SortedMap.of() },
  hears: {
    endpoints: hearMirrored,
    services: hearMirrored,
    endpointslices: (change, desk) => hearSlice(change, desk, MIRROR),
  },
  *sync(job) {
    const slices = yield* slicesOf(job, MIRROR);
    const source = mirrored(job, job.key);
    const labels = { ...source?.metadata.labels, [MANAGED_BY]: MIRROR };
    const plan = source
      ? planned(source, labels, groupsOf(source), slices, [], MOST_MIRRORED)
      : { create: [], update: [], delete: slices };
    const errors = yield* carryOut(job, plan, {});
    if (errors.length > 0) yield* fail(aggregated(errors));
  },
});

function hearMirrored({ object }: Change, desk: Desk<Memory>): void {
  const key = keyOf(object);
  if (mirrored(desk, key) !== null || desk.memory.written.has(key)) desk.queue(key);
}

/** null = there is nothing to copy (shouldMirror). */
function mirrored({ caches }: Pick<Desk, 'caches'>, key: string): Endpoints | null {
  const [source, service] = [known(caches, 'endpoints', key), known(caches, 'services', key)];
  const { labels = {}, annotations = {} } = source?.metadata ?? {};
  const isSkipped =
    labels['endpointslice.kubernetes.io/skip-mirror'] === 'true' ||
    'control-plane.alpha.kubernetes.io/leader' in annotations;
  return service === null || Object.keys(service.spec.selector ?? {}).length > 0 || isSkipped
    ? null
    : source;
}

function groupsOf({ subsets = [] }: Endpoints): Map<string, Group> {
  const groups = new Map<string, Group>();
  for (const { addresses = [], notReadyAddresses = [], ports: told = [] } of subsets) {
    const ports = told.map((port) => ({ name: '', ...port }));
    const endpoints = [...addresses, ...notReadyAddresses]
      .slice(0, MOST_MIRRORED)
      .map(({ ip, ...rest }, i) => ({
        addresses: [ip],
        conditions: { ready: i < addresses.length },
        ...rest,
      }))
      .filter(({ addresses: [ip] }) => !ip?.includes(':'));
    const before = groups.get(portsKey(ports))?.endpoints ?? [];
    if (endpoints.length > 0)
      groups.set(portsKey(ports), { ports, endpoints: [...before, ...endpoints] });
  }
  return groups;
}

/** '' = it is somebody else's slice. */
function serviceOf({ metadata: { namespace, labels } }: EndpointSlice, manager: string): string {
  return labels?.[MANAGED_BY] === manager ? `${namespace}/${labels[SERVICE_NAME]}` : '';
}

function track(desk: Desk<Memory>, key: string, uid: string, generation: number | null): void {
  desk.remember((memory) => {
    const { [uid]: _, ...others } = memory.written.get(key) ?? {};
    const own = generation === null ? others : { ...others, [uid]: generation };
    return { ...memory, written: memory.written.with(key, own) };
  });
}

/** What others do to its slices is undone a second later (endpointSliceChangeMinSyncDelay). */
function hearSlice(
  { type, object, before }: Change<EndpointSlice>,
  desk: Desk<Memory>,
  manager: string,
): void {
  const { uid, generation = 1 } = object.metadata;
  const was = before === null ? '' : serviceOf(before, manager);
  const is = type === 'deleted' ? '' : serviceOf(object, manager);
  const expected = desk.memory.written.get(was)?.[uid];
  if (was !== is && expected !== undefined) {
    track(desk, was, uid, null);
    if (expected !== DELETED) desk.queue(was, SECOND);
  }
  if (is !== '' && generation > (desk.memory.written.get(is)?.[uid] ?? 0)) desk.queue(is, SECOND);
}

/** Those of this key; the sync fails while the cache lacks one of its own writes. */
function* slicesOf(job: SyncContext<Memory>, manager: string): Sync<EndpointSlice[]> {
  const { key, caches, memory } = job;
  const slices = knownIn(caches, 'endpointslices', key.split('/')[0]).filter(
    (slice) => serviceOf(slice, manager) === key,
  );
  const seen = new Map(slices.map(({ metadata: { uid, generation = 1 } }) => [uid, generation]));
  for (const [uid, generation] of Object.entries(memory.written.get(key) ?? {}))
    if (generation === DELETED ? seen.has(uid) : generation > (seen.get(uid) ?? 0))
      yield* fail('EndpointSlice informer cache is out of date');
  for (const [uid, generation] of seen) track(job, key, uid, generation);
  return slices.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

function* publish(job: SyncContext<Memory>, service: Service, pods: readonly Pod[]): Sync {
  const { key } = job;
  const slices = yield* slicesOf(job, MANAGER);
  const { groups, errors } = grouped(job, service, pods);
  // Without pods one empty slice says so.
  const plan = planned(service, { ...labelsFrom(service), [MANAGED_BY]: MANAGER }, groups, slices, [
    { ports: [], endpoints: [] },
  ]);
  errors.push(...(yield* carryOut(job, plan, triggered(job, service, pods))));
  if (errors.length === 0) return;
  const message = `Error updating Endpoint Slices for Service ${key}: ${aggregated(errors)}`;
  job.report(service, 'Warning', 'FailedToUpdateEndpointSlices', message);
  yield* fail(aggregated(errors));
}

/** Pods share a slice only if they have the same ports. */
interface Group {
  readonly ports: readonly EndpointPort[];
  readonly endpoints: Endpoint[];
}

function portsKey(ports: EndpointSlice['ports']): string {
  return (ports ?? [])
    .map((port) => canonicalJson({ name: '', ...port }))
    .sort()
    .join();
}

function grouped({ caches, key }: SyncContext<Memory>, service: Service, pods: readonly Pod[]) {
  const groups = new Map<string, Group>();
  const errors: string[] = [];
  for (const pod of pods.filter((one) => isListed(one, true))) {
    const { nodeName = '' } = pod.spec;
    const node = known(caches, 'nodes', nodeName);
    if (node === null && service.spec.publishNotReadyAddresses !== true) {
      errors.push(
        `skipping Pod ${pod.metadata.name} for Service ${key}: Node ${nodeName} Not Found`,
      );
      continue;
    }
    const ports = portsOf(pod, service).map((port) => ({ name: '', ...port }));
    const group = groups.get(portsKey(ports)) ?? { ports, endpoints: [] };
    group.endpoints.push(
      endpointOf(pod, service, node?.metadata.labels?.['topology.kubernetes.io/zone']),
    );
    groups.set(portsKey(ports), group);
  }
  return { groups, errors };
}

export function endpointOf(pod: Pod, service: Service, zone: string | undefined): Endpoint {
  const { publishNotReadyAddresses = false, trafficDistribution } = service.spec;
  const serving = isReady(pod);
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const hints = {
    ...(trafficDistribution && zone && { forZones: [{ name: zone }] }),
    ...(trafficDistribution === 'PreferSameNode' && { forNodes: [{ name: pod.spec.nodeName }] }),
  };
  return {
    addresses: [addressOf(pod)],
    conditions: {
      ready: publishNotReadyAddresses || (serving && !terminating),
      serving,
      terminating,
    },
    ...whereabouts(pod, service),
    ...(zone && { zone }),
    ...(Object.keys(hints).length > 0 && { hints }),
  };
}

interface Packed {
  readonly endpoints: Endpoint[];
  isChanged: boolean;
}

/** What each slice shall hold, and behind them new ones; nothing is moved for the sake of order (reconcileByPortMapping). */
export function packed(slices: readonly Packed[], wanted: readonly Endpoint[], most: number) {
  const idOf = ({ addresses, targetRef }: Endpoint) => `${addresses}/${targetRef?.name}`;
  const open = new Map(wanted.map((one) => [idOf(one), one]));
  const all = slices.map((slice): Packed => {
    const endpoints = slice.endpoints.flatMap((one) => {
      const found = open.get(idOf(one));
      open.delete(idOf(one));
      return found ?? [];
    });
    return { endpoints, isChanged: slice.isChanged || !isSameJson(endpoints, slice.endpoints) };
  });
  const rest = [...open.values()];
  const fill = (slice: Packed) => {
    slice.endpoints.push(...rest.splice(0, most - slice.endpoints.length));
    slice.isChanged = true;
  };
  const fullest = all.toSorted((a, b) => b.endpoints.length - a.endpoints.length);
  for (const slice of fullest) if (slice.isChanged && slice.endpoints.length > 0) fill(slice);
  while (rest.length > 0) {
    const roomy = fullest.find(
      ({ isChanged, endpoints }) => !isChanged && endpoints.length + rest.length <= most,
    );
    if (roomy === undefined) all.push({ endpoints: rest.splice(0, most), isChanged: true });
    else fill(roomy);
  }
  return all;
}

type Plan = Record<'create' | 'update' | 'delete', EndpointSlice[]>;

/** `owner` = a Service, or Endpoints of its name; `placeholders` = what stands there when no group does. */
function planned(
  owner: KubeObject,
  ownLabels: Labels,
  groups: ReadonlyMap<string, Group>,
  slices: readonly EndpointSlice[],
  placeholders: readonly Group[],
  most = MOST,
): Plan {
  const { name, namespace, uid, deletionTimestamp } = owner.metadata;
  const labels = { ...ownLabels, [SERVICE_NAME]: name };
  const fresh = { generateName: `${name}-`, namespace, ownerReferences: [referenceOf(owner)] };
  const slice = (metadata: object, group: Group): EndpointSlice => ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { ...metadata, labels } as never, // the server fills in the rest
    addressType: 'IPv4',
    ...group,
  });
  const own = slices.filter((one) => controllerOf(one)?.uid === uid);
  const spare = new Set(slices);
  const update: EndpointSlice[] = [];
  const added: Group[] = groups.size === 0 ? [...placeholders] : [];
  const isRelabelled = ({ metadata }: EndpointSlice) => !isSameJson(metadata.labels, labels);
  for (const [key, { ports, endpoints: wanted }] of groups) {
    const alike = own.filter((one) => portsKey(one.ports) === key);
    const given = alike.map((one) => ({
      endpoints: [...(one.endpoints ?? [])],
      isChanged: isRelabelled(one),
    }));
    packed(given, wanted, most).forEach(({ endpoints, isChanged }, i) => {
      const old = alike[i];
      if (old === undefined) added.push({ ports, endpoints });
      else if (endpoints.length > 0 && spare.delete(old) && isChanged)
        update.push(slice(old.metadata, { ports, endpoints }));
    });
  }
  // One update is less than a deletion and a creation.
  const create = added.flatMap((group) => {
    const old = own.find((one) => spare.has(one));
    if (old === undefined) return deletionTimestamp === undefined ? slice(fresh, group) : [];
    spare.delete(old);
    const held = { ports: old.ports ?? [], endpoints: old.endpoints ?? [] };
    if (isRelabelled(old) || !isSameJson(held, group)) update.push(slice(old.metadata, group));
    return [];
  });
  return { create, update, delete: [...spare] };
}

const ASKS: Readonly<Record<keyof Plan, (slice: EndpointSlice) => Ask>> = {
  create: (slice) => creating('endpointslices', slice),
  update: (slice) => updating('endpointslices', slice),
  delete: (slice) => ({ ...getting('endpointslices', keyOf(slice)), method: 'DELETE' }),
};

/** Gives the error at which it has stopped. */
function* carryOut(job: SyncContext<Memory>, plan: Plan, trigger: Labels): Sync<string[]> {
  for (const verb of ['create', 'update', 'delete'] as const)
    for (const slice of plan[verb]) {
      const { [TRIGGER_TIME]: _, ...kept } = slice.metadata.annotations ?? {};
      const metadata = { ...slice.metadata, annotations: { ...kept, ...trigger } };
      // The watch may tell of a deletion before its answer does.
      if (verb === 'delete') track(job, job.key, metadata.uid, DELETED);
      const { error, body } = yield* ask(ASKS[verb]({ ...slice, metadata }));
      if (isTerminating(body)) return [];
      if (error !== '') {
        if (verb === 'delete') track(job, job.key, metadata.uid, null);
        const what = verb === 'create' ? verb : `${verb} ${metadata.name}`;
        return [`failed to ${what} EndpointSlice for Service ${job.key}: ${error}`];
      }
      if (verb === 'delete') continue;
      const { uid, generation = 1 } = (body as EndpointSlice).metadata;
      track(job, job.key, uid, generation);
    }
  return [];
}
